//! The builtins that manage variables and their attributes: `declare`, `local`, `readonly`,
//! `export` and `unset`.

use std::borrow::Cow;

use super::{
    builtins::{BuiltinOutput, stderr_and_status},
    options::has_option,
    process::Process,
    shared::SharedState,
};
use crate::{
    grammar::is_assignment,
    variables::{Value, Variable, double_quote, split_subscript},
};
use units::Files;

impl Process {
    /// Runs `declare [-aAgiluprx] NAME[=VALUE]…`, or one of `typeset`, `local`, `readonly` and
    /// `export`.
    pub(super) fn declare_builtin(
        &mut self,
        builtin: &str,
        flags: &[(char, &str)],
        args: &[String],
        shared: &mut SharedState,
        files: &mut Files,
    ) -> BuiltinOutput {
        let has = |letter: char| has_option(flags, letter);
        if has('f') || has('F') {
            let functions = &self.memory.state.functions;
            let missing = args.iter().any(|arg| !functions.contains_key(arg));
            return (String::new(), String::new(), i32::from(missing));
        }
        if has('p') || (args.is_empty() && builtin != "local") {
            return self.list_variables(builtin, args, shared);
        }
        for arg in args {
            let (name, value) = match arg.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => (arg.as_str(), None),
            };
            let (name, append) = match name.strip_suffix('+') {
                Some(name) if value.is_some() => (name, true),
                _ => (name, false),
            };
            let (base_name, _) = split_subscript(name);
            if !is_assignment(format!("{base_name}=").as_bytes()) {
                let status = 1 + i32::from(arg.starts_with('+'));
                return stderr_and_status(
                    format!("{builtin}: `{arg}': not a valid identifier"),
                    status,
                );
            }
            let is_local = !matches!(builtin, "readonly" | "export") && !has('g');
            if is_local {
                self.make_local(base_name);
                if builtin == "local" && value.is_none() {
                    self.memory.variables.remove(base_name);
                }
            }
            if has('n') && builtin != "export" {
                self.declare_nameref(base_name, value.unwrap_or_default());
                continue;
            }
            if self.memory.is_readonly(base_name) && value.is_some() {
                return stderr_and_status(format!("{builtin}: {base_name}: readonly variable"), 1);
            }
            self.apply_attributes(base_name, &has);
            if let Some(value) = value {
                let old = self.memory.get(name).filter(|_| append).unwrap_or_default();
                let value = old.to_owned() + value;
                self.set_variable(name, value, shared, files);
            }
            let readonly = builtin == "readonly" || has('r');
            let exported = has('x') || builtin == "export";
            // `export UID` passes on the shell's own value.
            if exported
                && !self.memory.variables.contains_key(base_name)
                && let Some(special) = self.variable(base_name, shared).map(Cow::into_owned)
            {
                self.memory.variables.insert(base_name.to_owned(), special);
            }
            if let Some(variable) = self.memory.variables.get_mut(base_name) {
                variable.readonly |= readonly;
                variable.exported = (variable.exported || exported) && !has('n');
            } else if readonly {
                let variable = Variable {
                    exported,
                    readonly,
                    ..Variable::default()
                };
                self.memory.variables.insert(base_name.to_owned(), variable);
            }
        }
        for (name, append, elements) in std::mem::take(&mut self.deferred_arrays) {
            self.set_array(&name, append, elements, shared, files);
        }
        (String::new(), String::new(), 0)
    }

    /// Makes `name` a reference to another variable, as `declare -n NAME=TARGET` does.
    fn declare_nameref(&mut self, name: &str, target: &str) {
        let variable = Variable {
            is_reference: true,
            ..Variable::text(target.to_owned(), false)
        };
        self.memory.variables.insert(name.to_owned(), variable);
    }

    /// Applies the `declare` options `-a`, `-A`, `-i`, `-l` and `-u` to a variable. `has` tells
    /// whether an option was given.
    fn apply_attributes(&mut self, name: &str, has: &dyn Fn(char) -> bool) {
        if !['a', 'A', 'i', 'l', 'u'].into_iter().any(has) {
            return;
        }
        let variable = self.memory.variables.get_or_insert_default(name.to_owned());
        variable.integer |= has('i');
        if has('l') || has('u') {
            variable.uppercase = Some(has('u'));
        }
        let text = variable.scalar_value().unwrap_or_default().to_owned();
        if has('A') && !variable.is_associative() {
            variable.clear_elements(true);
        } else if has('a') && matches!(variable.value, Value::Text(_)) {
            variable.clear_elements(false);
            if !text.is_empty() {
                variable.set_element(Some("0"), text);
            }
        }
    }

    /// Lists variables as `declare` commands that would recreate them, for `declare -p` and for
    /// `export` or `readonly` without arguments.
    fn list_variables(
        &self,
        builtin: &str,
        args: &[String],
        shared: &SharedState,
    ) -> BuiltinOutput {
        let (mut out, mut err, mut status) = (String::new(), String::new(), 0);
        let variables = &self.memory.variables;
        for arg in args {
            if let Some(variable) = self.variable(arg, shared) {
                out.push_str(&format_declaration(arg, &variable));
            }
        }
        for (name, variable) in variables {
            let include = match builtin {
                _ if !args.is_empty() => false,
                "export" => variable.exported,
                "readonly" => variable.readonly,
                _ => true,
            };
            if include {
                out.push_str(&format_declaration(name, variable));
            }
        }
        for name in args
            .iter()
            .filter(|arg| self.variable(arg, shared).is_none())
        {
            (err, status) = (format!("{builtin}: {name}: not found"), 1);
        }
        (out, err, status)
    }

    /// Runs `unset [-fnv] NAME…`, which removes variables, array elements or functions.
    pub(super) fn unset_builtin(
        &mut self,
        flags: &[(char, &str)],
        args: &[String],
        shared: &mut SharedState,
    ) -> BuiltinOutput {
        let functions = has_option(flags, 'f');
        for arg in args {
            let resolved = self.memory.resolve_nameref(arg).into_owned();
            let (name, key) = split_subscript(if has_option(flags, 'n') {
                arg
            } else {
                &resolved
            });
            if !is_assignment(format!("{name}=").as_bytes()) && !functions {
                return stderr_and_status(format!("unset: `{arg}': not a valid identifier"), 1);
            }
            if self.memory.is_readonly(name) {
                return stderr_and_status(
                    format!("unset: {name}: cannot unset: readonly variable"),
                    1,
                );
            }
            let key = key.filter(|key| !matches!(*key, "@" | "*"));
            let key = key.map(|key| self.evaluate_subscript(name, key, shared));
            if key.is_none() && !functions {
                self.memory.unset_special(name);
            }
            let variable = self.memory.variables.get_mut(name);
            match (key, variable) {
                (Some(Ok(key)), Some(variable)) => variable.remove_element(&key),
                (Some(Err(text)), _) => return stderr_and_status(text, 1),
                (None, Some(_)) if !functions => drop(self.memory.variables.remove(name)),
                _ => drop(self.memory.state.functions.remove(name)),
            }
        }
        (String::new(), String::new(), 0)
    }
}

/// Formats a variable as a line of `declare -p` output.
fn format_declaration(name: &str, variable: &Variable) -> String {
    let attributes = [
        ('a', matches!(variable.value, Value::Array(_))),
        ('A', variable.is_associative()),
        ('i', variable.integer),
        ('l', variable.uppercase == Some(false)),
        ('n', variable.is_reference),
        ('r', variable.readonly),
        ('u', variable.uppercase == Some(true)),
        ('x', variable.exported),
    ];
    let attributes: String = attributes
        .iter()
        .filter(|letter| letter.1)
        .map(|letter| letter.0)
        .collect();
    let attributes = if attributes.is_empty() {
        "-"
    } else {
        &attributes
    };
    let value = match &variable.value {
        Value::Text(text) => double_quote(text),
        _ => {
            let elements = variable.entries().into_iter().map(|(key, text)| {
                let is_bare = key
                    .chars()
                    .all(|letter| letter.is_alphanumeric() || "_./-".contains(letter));
                let key = if is_bare { key } else { double_quote(&key) };
                format!("[{key}]={}", double_quote(text))
            });
            let end = if variable.is_associative() { " )" } else { ")" };
            let elements = elements.collect::<Vec<_>>().join(" ");
            if elements.is_empty() {
                "()".to_owned()
            } else {
                format!("({elements}{end}")
            }
        }
    };
    format!("declare -{attributes} {name}={value}\n")
}
