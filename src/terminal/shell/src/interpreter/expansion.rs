//! Parameter, arithmetic and pathname expansion.

use std::borrow::Cow;

use super::{
    builtins::to_string_lossy,
    memory::glob_matches,
    process::Process,
    shared::SharedState,
    transform::{ValueTransform, slice_array},
};
use crate::{
    grammar::{
        Field, FieldBuilder, Glob, Names, Quoting, RESOLVED_PARAMETER, ReplaceMode, evaluate,
    },
    variables::{Variable, split_subscript},
};
use units::{Arrange, Files};

/// The field separators used when `IFS` is unset.
const DEFAULT_IFS: &[u8] = b" \t\n";

/// A [`ValueTransform`] whose operands are still on the word stack.
#[derive(Clone, Copy)]
pub(super) enum TransformKind {
    Trim([bool; 2]),
    Replace(ReplaceMode),
    ChangeCase([bool; 2]),
    /// A substring or array slice, `${X:offset:length}`. The flag is true if a length follows the
    /// offset.
    Slice(bool),
    Operator(u8),
}

/// An adapter that lets the arithmetic evaluator read and assign shell variables.
struct ArithmeticVariables<'a> {
    process: &'a mut Process,
    shared: &'a mut SharedState,
    /// Whether the expression read an unset variable under `set -u`.
    unbound: bool,
}

impl Names for ArithmeticVariables<'_> {
    fn value(&mut self, name: &str) -> String {
        let name = &self.resolve_subscript(name);
        self.process.stop_if_unsupported(name, self.shared);
        let value = self.process.variable_value(name, self.shared);
        consume_if_random(name, self.shared);
        value.unwrap_or_default()
    }

    fn check_set(&mut self, name: &str) -> Result<(), String> {
        let memory = &self.process.memory;
        let nounset = memory.state.nounset;
        // An unset element of an array that exists counts as 0.
        let name = split_subscript(name).0;
        if nounset && !memory.variables.contains_key(name) && !memory.has_value(name) {
            self.unbound = true;
            return Err(format!("{name}: unbound variable"));
        }
        Ok(())
    }

    fn set(&mut self, name: &str, value: i64) {
        let name = self.resolve_subscript(name);
        self.process.memory.set(&name, value.to_string());
    }
}

impl ArithmeticVariables<'_> {
    /// Evaluates the subscript in a name such as `a[i+1]`. Names without a subscript and keys of
    /// associative arrays are returned unchanged.
    fn resolve_subscript(&mut self, name: &str) -> String {
        let (base_name, key) = split_subscript(name);
        let memory = &self.process.memory;
        let existing = memory.variables.get(&*memory.resolve_nameref(base_name));
        let is_associative = existing.is_some_and(|variable| variable.is_associative());
        match key.filter(|_| !is_associative) {
            Some(key) => format!("{base_name}[{}]", evaluate(key, self).unwrap_or_default()),
            None => name.to_owned(),
        }
    }
}

/// Advances the RNG if `name` has just been expanded to a random number.
fn consume_if_random(name: &str, shared: &mut SharedState) {
    if name == "RANDOM" || name == "SRANDOM" {
        shared.rng.next_u64();
    }
}

impl Process {
    /// Returns the value of a special variable or of one of its elements.
    pub(super) fn special_element(&self, name: &str, shared: &SharedState) -> Option<String> {
        let name = self.memory.resolve_nameref(name);
        let (name, key) = split_subscript(&name);
        let Cow::Owned(special) = self.variable(name, shared)? else {
            return None;
        };
        special.element(key.unwrap_or("0")).map(str::to_owned)
    }

    /// Returns the value of a variable, including those that the shell provides, such as `RANDOM`
    /// and `SECONDS`. Returns `None` if it is unset.
    pub(super) fn variable_value(&self, name: &str, shared: &SharedState) -> Option<String> {
        let seconds = shared.launch.unix.since(shared.launch.began).0 / 1_000_000;
        if let Some(line) = name.strip_prefix("LINENO+") {
            return Some(line.to_owned());
        }
        if let Some(value) = self.special_element(name, shared) {
            return Some(value);
        }
        match (name, self.memory.get(name)) {
            ("RANDOM", _) => {
                // Use a copy of the RNG. The caller that consumes the value advances the real one.
                let mut rng = shared.rng;
                Some((rng.next_u64() % 32_768).to_string())
            }
            ("SECONDS", Some(text)) => {
                let since = seconds
                    - self
                        .memory
                        .state
                        .seconds_assigned_at
                        .unwrap_or(seconds)
                        .min(seconds);
                let from = text.parse::<u64>().unwrap_or_default();
                Some(from.saturating_add(since).to_string())
            }
            (_, text) => text.map(str::to_owned),
        }
    }

    /// Evaluates an arithmetic expression. Reading an unset variable under `set -u` also exits the
    /// process.
    pub(super) fn evaluate_arithmetic(
        &mut self,
        text: &str,
        shared: &mut SharedState,
    ) -> Result<i64, String> {
        let mut names = ArithmeticVariables {
            process: self,
            shared,
            unbound: false,
        };
        let result = evaluate(text, &mut names);
        if names.unbound {
            // Unlike other errors in `((…))` and `let`, this one ends the script.
            self.quit(1);
            self.ended_by_error = true;
        }
        result
    }

    /// Assigns a variable, evaluating the value as arithmetic if the variable was declared with
    /// `-i`. An error aborts the current line.
    pub(super) fn set_variable(
        &mut self,
        name: &str,
        value: String,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        shared.report_if_ignored(name);
        if name == "SECONDS" {
            let seconds = shared.launch.unix.since(shared.launch.began).0 / 1_000_000;
            self.memory.state.seconds_assigned_at = Some(seconds);
        }
        let variable = self
            .memory
            .variables
            .get(split_subscript(&self.memory.resolve_nameref(name)).0);
        let value = if variable.is_some_and(|variable| variable.integer) {
            self.evaluate_arithmetic(&value, shared)
                .map(|number| number.to_string())
        } else {
            Ok(value)
        };
        if let Err(text) = value.and_then(|value| self.memory.try_set(name, value)) {
            self.abort_line(&text, shared, files);
        }
    }

    /// Returns the word list on top of the word stack, pushing an empty one if the stack is empty.
    pub(super) fn current_words(&mut self) -> &mut FieldBuilder {
        if self.word_stack.is_empty() {
            self.word_stack.push(FieldBuilder::default());
        }
        let last = self.word_stack.len() - 1;
        &mut self.word_stack[last]
    }

    pub(super) fn field_separators(&self) -> Vec<u8> {
        let assigned = self.memory.get("IFS").map(|text| text.as_bytes().to_vec());
        assigned.unwrap_or_else(|| DEFAULT_IFS.to_vec())
    }

    /// Pops the top word list from the word stack and applies pathname expansion to it.
    pub(super) fn pop_expanded_words(&mut self, files: &Files) -> Vec<Vec<u8>> {
        let fields = self.word_stack.pop().unwrap_or_default().into_fields();
        let mut words = Vec::new();
        for field in fields {
            let state = &self.memory.state;
            if field.signs.is_empty() || state.noglob {
                words.push(field.text);
                continue;
            }
            let has_shopt = |name: &str| state.shopt_overrides.contains(name);
            let found = expand_glob(&field, files, &has_shopt);
            if found.is_empty() && !has_shopt("nullglob") {
                words.push(field.text);
            } else {
                words.extend(found);
            }
        }
        words
    }

    /// Returns the value of a special parameter, positional parameter or variable, or `None` if it
    /// is unset.
    pub(super) fn parameter_value(&self, name: &str, shared: &SharedState) -> Option<Vec<u8>> {
        let state = &self.memory.state;
        let text = match name {
            "?" => self.status.to_string(),
            "#" => state.arguments.len().to_string(),
            "$" => state.shell.pid().to_string(),
            "!" => state.last_background_pid?.to_string(),
            "-" => state.option_letters(),
            "0" => self.memory.get("0").unwrap_or("bash").to_owned(),
            _ => match name.parse::<usize>() {
                Ok(index) => return state.arguments.get(index.wrapping_sub(1)).cloned(),
                Err(_) => self.variable_value(name, shared)?,
            },
        };
        Some(text.into_bytes())
    }

    /// Returns `name`, or the most recently resolved `x[i]` or `${!x}` name if `name` is the
    /// `RESOLVED_PARAMETER` placeholder.
    pub(super) fn resolve_parameter_name(&self, name: &str) -> String {
        let found = if name == RESOLVED_PARAMETER {
            self.resolved_names.last()
        } else {
            None
        };
        found.map_or_else(|| name.to_owned(), Clone::clone)
    }

    /// Returns the values of a list parameter such as `@` or `x[*]`, and whether they join into one
    /// word when quoted (the `*` form). Returns `None` for any other parameter.
    fn list_values(&self, name: &str, shared: &SharedState) -> Option<(Vec<Vec<u8>>, bool)> {
        if matches!(name, "@" | "*") {
            return Some((self.memory.state.arguments.to_vec(), name == "*"));
        }
        let name = self.memory.resolve_nameref(name);
        let (base_name, key) = split_subscript(&name);
        let joined = match key? {
            "@" => false,
            "*" => true,
            _ => return None,
        };
        let variable = self.variable(base_name, shared);
        let all = variable.as_deref().map_or_else(Vec::new, Variable::values);
        let all = all.into_iter().map(|value| value.as_bytes().to_vec());
        Some((all.collect(), joined))
    }

    /// Returns the number of values of a list parameter, or `None` for any other parameter.
    fn list_length(&self, name: &str, shared: &SharedState) -> Option<usize> {
        if matches!(name, "@" | "*") {
            return Some(self.memory.state.arguments.len());
        }
        let name = self.memory.resolve_nameref(name);
        let (base_name, key) = split_subscript(&name);
        let variable = matches!(key?, "@" | "*").then(|| self.variable(base_name, shared))?;
        Some(variable.map_or(0, |variable| variable.element_count()))
    }

    /// Appends the values of a list parameter to the current word list, joined or as separate words
    /// depending on the quoting.
    fn append_values(&mut self, values: &[Vec<u8>], joined: bool, quoting: Quoting) {
        let ifs = self.field_separators();
        if quoting == Quoting::Whole || (quoting == Quoting::Quoted && joined) {
            let separator = &ifs[..ifs.len().min(1)];
            return self
                .current_words()
                .push_value(&values.join(separator), quoting, b"");
        }
        for (index, value) in values.iter().enumerate() {
            if index > 0 {
                self.current_words().finish_word();
            }
            if quoting == Quoting::Quoted {
                self.current_words().push_text(value, true);
            } else {
                self.current_words().push_value(value, quoting, &ifs);
            }
        }
    }

    /// Appends the value of a parameter to the current word list. Exits with an error if it is
    /// unset under `set -u`.
    pub(super) fn append_parameter(
        &mut self,
        name: &str,
        quoting: Quoting,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        if let Some((all, joined)) = self.list_values(name, shared) {
            return self.append_values(&all, joined, quoting);
        }
        let value = self.parameter_value(name, shared);
        consume_if_random(name, shared);
        if value.is_none() && self.memory.state.nounset {
            return self.exit_with_error(&format!("{name}: unbound variable"), 1, shared, files);
        }
        let (value, ifs) = (value.unwrap_or_default(), self.field_separators());
        self.current_words().push_value(&value, quoting, &ifs);
    }

    /// Ends the script and returns `true` if a parameter is unset under `set -u`.
    fn exit_if_unbound(&mut self, name: &str, shared: &mut SharedState, files: &mut Files) -> bool {
        let nounset = self.memory.state.nounset;
        let unbound = nounset && self.parameter_value(name, shared).is_none();
        if unbound {
            self.exit_with_error(&format!("{name}: unbound variable"), 1, shared, files);
        }
        unbound
    }

    /// Whether a parameter is set. With `require_nonempty`, an empty value counts as unset, as in
    /// `${X:-…}`.
    pub(super) fn has_value(
        &self,
        name: &str,
        require_nonempty: bool,
        shared: &SharedState,
    ) -> bool {
        // Several values are joined with spaces, so they are never empty.
        if self.list_length(name, shared) > Some(1) {
            return true;
        }
        let value = match self.list_values(name, shared) {
            Some((all, _)) => (!all.is_empty()).then(|| all.concat()),
            None => self.parameter_value(name, shared),
        };
        value.is_some_and(|value| !(require_nonempty && value.is_empty()))
    }

    /// Appends text that undergoes word splitting to the current word list.
    pub(super) fn append_split_text(&mut self, text: &[u8]) {
        let ifs = self.field_separators();
        self.current_words().push_value(text, Quoting::Split, &ifs);
    }

    /// Expands `${#X}`.
    pub(super) fn append_length(
        &mut self,
        name: &str,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let name = self.resolve_parameter_name(name);
        let length = match self.list_length(&name, shared) {
            Some(length) => length,
            None => {
                // bash accepts `${#a[9]}` for an unset element, even under `set -u`.
                if !name.ends_with(']') && self.exit_if_unbound(&name, shared, files) {
                    return;
                }
                let value = self.parameter_value(&name, shared).unwrap_or_default();
                String::from_utf8_lossy(&value).chars().count()
            }
        };
        self.current_words()
            .push_text(length.to_string().as_bytes(), true);
    }

    /// If the parameter is set, appends its value and jumps to `to`, as in `${X:-…}`.
    pub(super) fn jump_if_set(
        &mut self,
        name: &str,
        require_nonempty: bool,
        quoting: Quoting,
        to: usize,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let name = self.resolve_parameter_name(name);
        if self.has_value(&name, require_nonempty, shared) {
            self.append_parameter(&name, quoting, shared, files);
            self.pc = to;
        }
    }

    /// Jumps to `to` if the parameter is unset, as in `${X:+…}`.
    pub(super) fn jump_if_unset(
        &mut self,
        name: &str,
        require_nonempty: bool,
        to: usize,
        shared: &SharedState,
    ) {
        if !self.has_value(&self.resolve_parameter_name(name), require_nonempty, shared) {
            self.pc = to;
        }
    }

    /// Pops the default of `${X:=…}`, assigns it and appends it to the current word list.
    pub(super) fn assign_default(
        &mut self,
        name: &str,
        quoting: Quoting,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let (value, ifs) = (self.pop_text(), self.field_separators());
        let name = self.resolve_parameter_name(name);
        self.set_variable(&name, value.clone(), shared, files);
        self.current_words()
            .push_value(value.as_bytes(), quoting, &ifs);
    }

    /// Pops the error message of `${X:?…}` from the word stack, prints it and exits the process.
    pub(super) fn exit_with_unset_parameter_error(
        &mut self,
        name: &str,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let text = match self.pop_text() {
            text if text.is_empty() => "parameter null or not set".to_owned(),
            text => text,
        };
        let name = self.resolve_parameter_name(name);
        self.exit_with_error(&format!("{name}: {text}"), 1, shared, files);
    }

    /// Expands `${!x[@]}`, or `${!x[*]}` if `separate` is false.
    pub(super) fn append_keys(
        &mut self,
        name: &str,
        separate: bool,
        quoting: Quoting,
        shared: &SharedState,
    ) {
        let list = self.variable(&self.memory.resolve_nameref(name), shared);
        let keys = list.as_deref().map_or_else(Vec::new, Variable::entries);
        let keys: Vec<_> = keys.into_iter().map(|key| key.0.into_bytes()).collect();
        self.append_values(&keys, !separate, quoting);
    }

    /// Expands `${!prefix@}`, or `${!prefix*}` if `separate` is false.
    pub(super) fn append_variable_names(&mut self, prefix: &str, separate: bool, quoting: Quoting) {
        let names = self.memory.variables.keys();
        let names = names.filter(|name| name.starts_with(prefix));
        let names: Vec<_> = names.map(|name| name.clone().into_bytes()).collect();
        self.append_values(&names, !separate, quoting);
    }

    /// Pops a subscript and pushes the parameter name that `x[i]` resolves to.
    pub(super) fn push_subscripted_name(
        &mut self,
        name: &str,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let key = self.pop_text();
        match self.evaluate_subscript(name, &key, shared) {
            Ok(key) => self.resolved_names.push(format!("{name}[{key}]")),
            Err(text) => self.exit_with_error(&text, 1, shared, files),
        }
    }

    /// Pushes the parameter name that `${!x}` resolves to.
    pub(super) fn push_indirect_name(&mut self, name: &str, shared: &SharedState) {
        let is_reference = self
            .memory
            .variables
            .get(name)
            .is_some_and(|variable| variable.is_reference);
        let found = self
            .parameter_value(&self.resolve_parameter_name(name), shared)
            .unwrap_or_default();
        if name == RESOLVED_PARAMETER {
            self.resolved_names.pop();
        }
        let found = if is_reference {
            format!("!{name}")
        } else {
            to_string_lossy(&found)
        };
        self.resolved_names.push(found);
    }

    /// Evaluates an array subscript to a key. For an indexed array it is an arithmetic expression,
    /// and a negative index counts from the end.
    pub(super) fn evaluate_subscript(
        &mut self,
        name: &str,
        key: &str,
        shared: &mut SharedState,
    ) -> Result<String, String> {
        let array = self.variable(&self.memory.resolve_nameref(name), shared);
        let array = array.as_deref();
        if name.is_empty()
            || matches!(key, "@" | "*")
            || array.is_some_and(|variable| variable.is_associative())
        {
            return Ok(key.to_owned());
        }
        let end = array.map_or(0, Variable::next_index);
        let index = self.evaluate_arithmetic(key, shared)?;
        let index = if index < 0 {
            index.saturating_add_unsigned(end)
        } else {
            index
        };
        if index < 0 {
            return Err(format!("{name}[{key}]: bad array subscript"));
        }
        Ok(index.to_string())
    }

    /// Trims, replaces, slices or converts a parameter's value and appends the result. For a list
    /// parameter, slicing selects elements and the other operations apply to each element.
    pub(super) fn append_transformed(
        &mut self,
        name: &str,
        kind: TransformKind,
        quoting: Quoting,
        shared: &mut SharedState,
        files: &mut Files,
    ) {
        let name = self.resolve_parameter_name(name);
        let list = self.list_values(&name, shared);
        let joined = list.as_ref().is_some_and(|list| list.1);
        let mut values = match &list {
            Some((all, _)) => all.clone(),
            None if self.exit_if_unbound(&name, shared, files) => return,
            None => vec![self.parameter_value(&name, shared).unwrap_or_default()],
        };
        consume_if_random(&name, shared);
        if matches!(kind, TransformKind::Slice(_)) && matches!(name.as_str(), "@" | "*") {
            // In `${@:offset}`, offset 0 is `$0` and the arguments start at 1.
            values.splice(0..0, self.parameter_value("0", shared));
        }
        let transform = match self.pop_transform(kind, shared) {
            Ok(transform) => transform,
            Err(text) => return self.exit_with_error(&text, 1, shared, files),
        };
        let values = match (&transform, list.is_some()) {
            (ValueTransform::Slice(from, length), true) => slice_array(&values, *from, *length),
            _ => {
                let changed = values
                    .iter()
                    .map(|value| transform.apply(&to_string_lossy(value)));
                changed.collect::<Result<Vec<_>, _>>()
            }
        };
        match values {
            Ok(values) if list.is_some() => self.append_values(&values, joined, quoting),
            Ok(values) => {
                let ifs = self.field_separators();
                self.current_words()
                    .push_value(&values.concat(), quoting, &ifs);
            }
            Err(text) => self.exit_with_error(&text, 1, shared, files),
        }
    }

    /// Builds the transformation that `kind` describes, popping its operands from the word stack.
    fn pop_transform(
        &mut self,
        kind: TransformKind,
        shared: &mut SharedState,
    ) -> Result<ValueTransform, String> {
        Ok(match kind {
            TransformKind::Trim(ends) => ValueTransform::Trim(Glob::new(&self.pop_field()), ends),
            TransformKind::Replace(mode) => {
                let replacement = self.pop_text();
                ValueTransform::Replace(Glob::new(&self.pop_field()), mode, replacement)
            }
            TransformKind::ChangeCase(flags) => {
                let pattern = self.pop_field();
                let pattern = (!pattern.text.is_empty()).then(|| Glob::new(&pattern));
                ValueTransform::ChangeCase(pattern, flags)
            }
            TransformKind::Slice(has_length) => {
                let last = self.pop_text();
                let first = if has_length {
                    self.pop_text()
                } else {
                    last.clone()
                };
                let from = self.evaluate_arithmetic(&first, shared)?;
                let length = has_length
                    .then(|| self.evaluate_arithmetic(&last, shared))
                    .transpose()?;
                ValueTransform::Slice(from, length)
            }
            TransformKind::Operator(letter) => ValueTransform::Operator(letter),
        })
    }
}

/// Adds the directory `prefix` and all its non-hidden subdirectories, recursively, to `found`. This
/// is the expansion of `**/`.
fn collect_directories(prefix: Vec<u8>, files: &Files, found: &mut Vec<Vec<u8>>) {
    let directory: &[u8] = if prefix.is_empty() { b"." } else { &prefix };
    for name in files.list(directory).unwrap_or_default() {
        let path = [&prefix, &name[..]].concat();
        if !name.starts_with(b".") && files.is_dir(&path) {
            collect_directories([&path[..], b"/"].concat(), files, found);
        }
    }
    found.push(prefix);
}

/// Returns the sorted paths that match a glob pattern. `has_shopt` tells whether a `shopt` option
/// is enabled.
fn expand_glob(field: &Field, files: &Files, has_shopt: &dyn Fn(&str) -> bool) -> Vec<Vec<u8>> {
    let (mut found, mut from) = (vec![Vec::new()], 0);
    let parts: Vec<&[u8]> = field.text.split(|byte| *byte == b'/').collect();
    for (index, part) in parts.iter().enumerate() {
        let end = from + part.len();
        let wildcards = field
            .signs
            .iter()
            .filter(|offset| (from..end).contains(*offset));
        let wildcards: Vec<usize> = wildcards.map(|offset| offset - from).collect();
        from = end + 1;
        let slash: &[u8] = if index + 1 < parts.len() { b"/" } else { b"" };
        let mut next = Vec::new();
        for prefix in found {
            if wildcards.is_empty() {
                next.push([&prefix, *part, slash].concat());
                continue;
            }
            if *part == b"**" && !slash.is_empty() && has_shopt("globstar") {
                collect_directories(prefix, files, &mut next);
                continue;
            }
            let pattern = Field {
                text: part.to_vec(),
                signs: wildcards.clone(),
            };
            let directory: &[u8] = if prefix.is_empty() { b"." } else { &prefix };
            for name in files.list(directory).unwrap_or_default() {
                let hidden =
                    !has_shopt("dotglob") && name.starts_with(b".") && !part.starts_with(b".");
                if !hidden && glob_matches(&pattern, &name, has_shopt("nocaseglob")) {
                    next.push([&prefix, &name[..], slash].concat());
                }
            }
        }
        found = next;
    }
    found.retain(|bytes| files.exists(bytes));
    found.arrange();
    found
}
