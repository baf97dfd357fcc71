//! `declare`, `local`, `readonly`, `export` and `unset`: variables, and what they are.

use super::{
    builtins::{BuiltinOutput, wrong},
    hub::Hub,
    options::has,
    process::Process,
};
use crate::{
    grammar::is_assignment,
    variables::{Value, Variable, parted, quoted},
};
use units::{Files, Map};

impl Process {
    /// `declare [-aAgiluprx] NAME[=VALUE]…`, and its brothers.
    pub(super) fn declare(
        &mut self,
        word: &str,
        given: &[(char, &str)],
        args: &[String],
        hub: &mut Hub,
        files: &mut Files,
    ) -> BuiltinOutput {
        let has = |letter: char| has(given, letter);
        if has('f') || has('F') {
            let functions = &self.memory.state.functions;
            let missing = args.iter().any(|arg| !functions.contains_key(arg));
            return (String::new(), String::new(), i32::from(missing));
        }
        if has('p') || (args.is_empty() && word != "local") {
            return self.shown_variables(word, args);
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
            let (plain, _) = parted(name);
            if !is_assignment(format!("{plain}=").as_bytes()) {
                let status = 1 + i32::from(arg.starts_with('+'));
                return wrong(format!("{word}: `{arg}': not a valid identifier"), status);
            }
            let locals = !matches!(word, "readonly" | "export") && !has('g');
            if locals {
                self.own_variable(plain);
                if word == "local" && value.is_none() {
                    self.memory.variables.remove(plain);
                }
            }
            if has('n') && word != "export" {
                self.refer_to(plain, value.unwrap_or_default());
                continue;
            }
            if self.memory.is_readonly(plain) && value.is_some() {
                return wrong(format!("{word}: {plain}: readonly variable"), 1);
            }
            self.shape(plain, &has);
            if let Some(value) = value {
                let old = self.memory.get(name).filter(|_| append).unwrap_or_default();
                let value = old.to_owned() + value;
                self.set(name, value, hub, files);
            }
            let readonly = word == "readonly" || has('r');
            let exported = has('x') || word == "export";
            if let Some(variable) = self.memory.variables.get_mut(plain) {
                variable.readonly |= readonly;
                variable.exported = (variable.exported || exported) && !has('n');
            } else if readonly {
                let variable = Variable {
                    exported,
                    readonly,
                    ..Variable::default()
                };
                self.memory.variables.insert(plain.to_owned(), variable);
            }
        }
        for (name, append, list) in std::mem::take(&mut self.given) {
            self.set_array(&name, append, list, hub, files);
        }
        (String::new(), String::new(), 0)
    }

    /// `declare -n NAME=OTHER`
    fn refer_to(&mut self, name: &str, other: &str) {
        let variable = Variable {
            is_reference: true,
            ..Variable::text(other.to_owned(), false)
        };
        self.memory.variables.insert(name.to_owned(), variable);
    }

    /// Makes a variable what the letters say.
    fn shape(&mut self, name: &str, has: &dyn Fn(char) -> bool) {
        if !['a', 'A', 'i', 'l', 'u'].into_iter().any(has) {
            return;
        }
        let variable = self.memory.variables.or_default(name.to_owned());
        variable.integer |= has('i');
        if has('l') || has('u') {
            variable.uppercase = Some(has('u'));
        }
        let text = variable.plain().unwrap_or_default().to_owned();
        if has('A') && !variable.is_associative() {
            variable.value = Value::Associative(Map::new());
        } else if has('a') && matches!(variable.value, Value::Text(_)) {
            variable.value = Value::Array(Map::new());
            if !text.is_empty() {
                variable.put(Some("0"), text);
            }
        }
    }

    /// `declare -p`, `export`, `readonly`: lines that would make the variables again.
    fn shown_variables(&self, word: &str, args: &[String]) -> BuiltinOutput {
        let (mut out, mut err, mut status) = (String::new(), String::new(), 0);
        let known = &self.memory.variables;
        for arg in args {
            if let Some(variable) = known.get(arg) {
                out.push_str(&shown(arg, variable));
            }
        }
        for (name, variable) in known {
            let wanted = match word {
                _ if !args.is_empty() => false,
                "export" => variable.exported,
                "readonly" => variable.readonly,
                _ => true,
            };
            if wanted {
                out.push_str(&shown(name, variable));
            }
        }
        for name in args.iter().filter(|arg| !known.contains_key(arg.as_str())) {
            (err, status) = (format!("{word}: {name}: not found"), 1);
        }
        (out, err, status)
    }

    /// `unset [-fnv] NAME…`
    pub(super) fn unset(
        &mut self,
        given: &[(char, &str)],
        args: &[String],
        hub: &mut Hub,
    ) -> BuiltinOutput {
        let functions = has(given, 'f');
        for arg in args {
            let meant = self.memory.meant(arg).into_owned();
            let (name, key) = parted(if has(given, 'n') { arg } else { &meant });
            if !is_assignment(format!("{name}=").as_bytes()) && !functions {
                return wrong(format!("unset: `{arg}': not a valid identifier"), 1);
            }
            if self.memory.is_readonly(name) {
                return wrong(format!("unset: {name}: cannot unset: readonly variable"), 1);
            }
            let key = key.filter(|key| !matches!(*key, "@" | "*"));
            let key = key.map(|key| self.key(name, key, hub));
            let variable = self.memory.variables.get_mut(name);
            match (key, variable) {
                (Some(Ok(key)), Some(variable)) => variable.drop_element(&key),
                (Some(Err(text)), _) => return wrong(text, 1),
                (None, Some(_)) if !functions => drop(self.memory.variables.remove(name)),
                _ => drop(self.memory.state.functions.remove(name)),
            }
        }
        (String::new(), String::new(), 0)
    }
}

/// A variable as `declare -p` shows it.
fn shown(name: &str, variable: &Variable) -> String {
    let uppercase = [
        ('a', matches!(variable.value, Value::Array(_))),
        ('A', variable.is_associative()),
        ('i', variable.integer),
        ('l', variable.uppercase == Some(false)),
        ('n', variable.is_reference),
        ('r', variable.readonly),
        ('u', variable.uppercase == Some(true)),
        ('x', variable.exported),
    ];
    let uppercase: String = uppercase
        .iter()
        .filter(|letter| letter.1)
        .map(|letter| letter.0)
        .collect();
    let uppercase = if uppercase.is_empty() {
        "-"
    } else {
        &uppercase
    };
    let value = match &variable.value {
        Value::Text(text) => quoted(text),
        _ => {
            let all = variable.all().into_iter().map(|(key, text)| {
                let plain = key
                    .chars()
                    .all(|letter| letter.is_alphanumeric() || "_./-".contains(letter));
                let key = if plain { key } else { quoted(&key) };
                format!("[{key}]={}", quoted(text))
            });
            let end = if variable.is_associative() { " )" } else { ")" };
            let all = all.collect::<Vec<_>>().join(" ");
            if all.is_empty() {
                "()".to_owned()
            } else {
                format!("({all}{end}")
            }
        }
    };
    format!("declare -{uppercase} {name}={value}\n")
}
