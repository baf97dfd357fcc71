//! Variables that are set by a line, texts and lists.

use super::{
    hub::Hub,
    process::{Items, Process},
    run::quoted,
};
use crate::{grammar::Op, variables::Value};
use units::{Files, Map};

impl Process {
    /// `NAME=…`, `NAME+=…`
    pub(super) fn assign(&mut self, name: &str, append: bool, hub: &mut Hub, files: &mut Files) {
        let (mut value, name) = (self.popped_text(), self.named(name));
        let sign = if append { "+=" } else { "=" };
        let shown = || match value.as_str() {
            "" => format!("{name}{sign}"),
            value => format!("{name}{sign}{}", quoted(value.as_bytes())),
        };
        self.trace(shown, hub, files);
        let variable = self.memory.variables.get(&name);
        if append && variable.is_some_and(|variable| variable.integer) {
            value = format!("{name}+({value})");
        } else if append {
            value = self.memory.get(&name).unwrap_or_default().to_owned() + &value;
        }
        self.set(&name, value, hub, files);
    }

    /// A list, piece by piece.
    pub(super) fn build_array(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        match op {
            Op::BeginArray => self.lists.push(Items::new()),
            Op::ArrayWords => {
                let words = self.words(files);
                let words = words
                    .iter()
                    .map(|word| (None, super::builtins::lossy(word)));
                if let Some(list) = self.lists.last_mut() {
                    list.extend(words);
                }
            }
            Op::ArrayElement => {
                let value = self.popped_text();
                let key = self.names.pop().unwrap_or_default();
                let key = key
                    .strip_prefix('[')
                    .and_then(|text| text.strip_suffix(']'));
                let item = (key.map(str::to_owned), value);
                if let Some(list) = self.lists.last_mut() {
                    list.push(item);
                }
            }
            Op::SetArray(name, [append, waits]) => {
                let list = self.lists.pop().unwrap_or_default();
                if *waits {
                    self.given.push((name.clone(), *append, list));
                } else {
                    self.set_array(name, *append, list, hub, files);
                }
            }
            _ => {}
        }
    }

    /// `NAME=(…)`, `NAME+=(…)`
    pub(super) fn set_array(
        &mut self,
        name: &str,
        append: bool,
        items: Items,
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let name = &*self.memory.meant(name).into_owned();
        if self.memory.is_readonly(name) {
            return self.discard(&format!("{name}: readonly variable"), hub, files);
        }
        let is_new = !self.memory.variables.contains_key(name);
        let variable = self.memory.variables.or_default(name.to_owned());
        if !append || is_new {
            variable.value = if variable.is_associative() {
                Value::Associative(Map::new())
            } else {
                Value::Array(Map::new())
            };
        }
        let last = variable
            .all()
            .last()
            .and_then(|(key, _)| key.parse::<u64>().ok());
        let mut next = last.map_or(0, |last| last + 1);
        for (key, value) in items {
            let key = match key {
                None => next.to_string(),
                Some(key) => match self.key(name, &key, hub) {
                    Ok(key) => key,
                    Err(text) => return self.fail(&text, 1, hub, files),
                },
            };
            next = key
                .parse::<u64>()
                .map_or(next, |number| number.saturating_add(1));
            self.memory.set(&format!("{name}[{key}]"), value);
        }
    }
}
