//! Assignments to scalar and array variables.

use super::{
    process::{ArrayElements, Process},
    run::quote_if_needed,
    shared::SharedState,
};
use crate::variables::DEFAULT_PATH;
use units::Files;

impl Process {
    /// Executes `NAME=…` or `NAME+=…`, popping the value from the word stack.
    pub(super) fn assign_variable(
        &mut self,
        name: &str,
        append: bool,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let (mut value, name) = (self.pop_text(), self.resolve_parameter_name(name));
        let operator = if append { "+=" } else { "=" };
        let trace_text = || match value.as_str() {
            "" => format!("{name}{operator}"),
            value => format!("{name}{operator}{}", quote_if_needed(value.as_bytes())),
        };
        self.print_xtrace(trace_text, shared, files);
        let variable = self.memory.variables.get(&name);
        if append && variable.is_some_and(|variable| variable.integer) {
            value = format!("{name}+({value})");
        } else if append {
            let default = if name == "PATH" { DEFAULT_PATH } else { "" };
            let special = self.special_element(&name, shared);
            let before = self.memory.get(&name).or(special.as_deref());
            value = before.unwrap_or(default).to_owned() + &value;
        }
        self.set_variable(&name, value, shared, files);
    }

    /// Pops a word list and adds its words to the array literal being built, `NAME=(…)`.
    pub(super) fn add_array_words(&mut self, files: &Files) {
        let words = self.pop_expanded_words(files);
        let words = words
            .iter()
            .map(|word| (None, super::builtins::to_string_lossy(word)));
        if let Some(elements) = self.array_stack.last_mut() {
            elements.extend(words);
        }
    }

    /// Pops a `[key]=value` element and adds it to the array literal being built.
    pub(super) fn add_array_element(&mut self) {
        let value = self.pop_text();
        let key = self.resolved_names.pop().unwrap_or_default();
        let key = key
            .strip_prefix('[')
            .and_then(|text| text.strip_suffix(']'));
        let item = (key.map(str::to_owned), value);
        if let Some(elements) = self.array_stack.last_mut() {
            elements.push(item);
        }
    }

    /// Pops the finished array literal and assigns it, or saves it for the next command if
    /// `deferred` is true.
    pub(super) fn finish_array(
        &mut self,
        name: &str,
        append: bool,
        deferred: bool,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let elements = self.array_stack.pop().unwrap_or_default();
        if deferred {
            self.deferred_arrays
                .push((name.to_owned(), append, elements));
        } else {
            self.set_array(name, append, elements, shared, files);
        }
    }

    /// Replaces the elements of an array variable (`NAME=(…)`) or appends to them (`NAME+=(…)`).
    pub(super) fn set_array(
        &mut self,
        name: &str,
        append: bool,
        elements: ArrayElements,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let name = &*self.memory.resolve_nameref(name).into_owned();
        shared.report_if_ignored(name);
        if self.memory.is_readonly(name) {
            return self.abort_line(&format!("{name}: readonly variable"), shared, files);
        }
        let is_new = !self.memory.variables.contains_key(name);
        let variable = self.memory.variables.get_or_insert_default(name.to_owned());
        if !append || is_new {
            variable.clear_elements(variable.is_associative());
        }
        let mut next_index = variable.next_index();
        for (key, value) in elements {
            let key = match key {
                None => next_index.to_string(),
                Some(key) => match self.evaluate_subscript(name, &key, shared) {
                    Ok(key) => key,
                    Err(text) => return self.exit_with_error(&text, 1, shared, files),
                },
            };
            next_index = key
                .parse::<u64>()
                .map_or(next_index, |number| number.saturating_add(1));
            self.memory.set(&format!("{name}[{key}]"), value);
        }
    }
}
