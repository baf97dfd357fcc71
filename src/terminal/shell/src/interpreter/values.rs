//! What a script makes of the values of its parameters.

use super::{
    builtins::lossy,
    change::{Change, part_of},
    hub::Hub,
    memory::{Memory, fits},
    process::Process,
};
use crate::{
    grammar::{FOUND, Field, Glob, Names, Op, Quoting, Words, evaluate},
    variables::{always, parted},
};
use units::Files;

/// What parts words where `IFS` is not set.
const BLANKS: &[u8] = b" \t\n";

/// The names that a sum knows: those of the shell.
struct Known<'a> {
    memory: &'a mut Memory,
    hub: &'a mut Hub,
    /// An unset variable was read under `set -u`.
    unbound: bool,
}

impl Names for Known<'_> {
    fn value(&mut self, name: &str) -> String {
        let name = &self.whole(name);
        let value = self.memory.parameter(name, self.hub);
        if name == "RANDOM" {
            self.hub.chance.next_u64();
        }
        value.unwrap_or_default()
    }

    fn check_set(&mut self, name: &str) -> Result<(), String> {
        let nounset = self.memory.state.nounset && !self.hub.launch.legacy;
        // An unset element of an array that exists counts as 0.
        let name = parted(name).0;
        if nounset && !self.memory.variables.contains_key(name) && !self.memory.has_value(name) {
            self.unbound = true;
            return Err(format!("{name}: unbound variable"));
        }
        Ok(())
    }

    fn set(&mut self, name: &str, value: i64) {
        let name = self.whole(name);
        self.memory.set(&name, value.to_string());
    }
}

impl Known<'_> {
    /// A name whose key is worked out, if it has one.
    fn whole(&mut self, name: &str) -> String {
        let (list, key) = parted(name);
        let known = self.memory.variables.get(&*self.memory.meant(list));
        let table = known.is_some_and(|variable| variable.is_associative());
        match key.filter(|_| !table) {
            Some(key) => format!("{list}[{}]", evaluate(key, self).unwrap_or_default()),
            None => name.to_owned(),
        }
    }
}

impl Memory {
    /// The value of a name: one that was set, or one that a shell always has.
    fn parameter(&self, name: &str, hub: &Hub) -> Option<String> {
        let seconds = hub.launch.unix.since(hub.launch.began).0 / 1_000_000;
        if let Some(line) = name.strip_prefix("LINENO+") {
            let line: u64 = line.parse().unwrap_or_default();
            return Some((self.line + line).to_string());
        }
        match (name, self.get(name)) {
            ("RANDOM", _) => {
                // Whoever adds it to a word moves chance on.
                let mut chance = hub.chance;
                Some((chance.next_u64() % 32_768).to_string())
            }
            ("SECONDS", Some(text)) => {
                let since = seconds - self.state.seconds_since.unwrap_or(seconds).min(seconds);
                let from = text.parse::<u64>().unwrap_or_default();
                Some(from.saturating_add(since).to_string())
            }
            (_, Some(text)) => Some(text.to_owned()),
            (_, None) => always(name, seconds),
        }
    }
}

impl Process {
    /// Works out a sum.
    pub(super) fn sum(&mut self, text: &str, hub: &mut Hub) -> Result<i64, String> {
        let mut names = Known {
            memory: &mut self.memory,
            hub,
            unbound: false,
        };
        let result = evaluate(text, &mut names);
        if names.unbound {
            // Unlike other errors in `((…))` and `let`, this one ends the script.
            self.quit(1);
            self.mistaken = true;
        }
        result
    }

    /// Sets a variable; one that counts gets what its text comes to.
    pub(super) fn set(&mut self, name: &str, value: String, hub: &mut Hub, files: &mut Files) {
        if name == "SECONDS" {
            let seconds = hub.launch.unix.since(hub.launch.began).0 / 1_000_000;
            self.memory.state.seconds_since = Some(seconds);
        }
        let variable = self
            .memory
            .variables
            .get(parted(&self.memory.meant(name)).0);
        let value = if variable.is_some_and(|variable| variable.integer) {
            self.sum(&value, hub).map(|number| number.to_string())
        } else {
            Ok(value)
        };
        if let Err(text) = value.and_then(|value| self.memory.put(name, value)) {
            self.discard(&text, hub, files);
        }
    }

    /// The words that are put together.
    pub(super) fn top(&mut self) -> &mut Words {
        if self.pile.is_empty() {
            self.pile.push(Words::default());
        }
        let last = self.pile.len() - 1;
        &mut self.pile[last]
    }

    pub(super) fn ifs(&self) -> Vec<u8> {
        let own = self.memory.get("IFS").map(|text| text.as_bytes().to_vec());
        own.unwrap_or_else(|| BLANKS.to_vec())
    }

    /// The words on the pile, with the names of files that fit them.
    pub(super) fn words(&mut self, files: &Files) -> Vec<Vec<u8>> {
        let fields = self.pile.pop().unwrap_or_default().all();
        let mut words = Vec::new();
        for field in fields {
            let state = &self.memory.state;
            if field.signs.is_empty() || state.noglob {
                words.push(field.text);
                continue;
            }
            let has = |name: &str| state.options.contains(name);
            let found = paths(&field, files, &has);
            if found.is_empty() && !has("nullglob") {
                words.push(field.text);
            } else {
                words.extend(found);
            }
        }
        words
    }

    /// The value of a parameter, if it has one.
    pub(super) fn parameter(&self, name: &str, hub: &Hub) -> Option<Vec<u8>> {
        let state = &self.memory.state;
        let text = match name {
            "?" => self.status.to_string(),
            "#" => state.arguments.len().to_string(),
            "$" => "1000".to_owned(),
            "!" => state.last_background?.to_string(),
            "-" => state.letters(),
            "0" => self.memory.get("0").unwrap_or("bash").to_owned(),
            _ => match name.parse::<usize>() {
                Ok(place) => return state.arguments.get(place.wrapping_sub(1)).cloned(),
                Err(_) => self.memory.parameter(name, hub)?,
            },
        };
        Some(text.into_bytes())
    }

    /// The parameter that a step means.
    pub(super) fn named(&self, name: &str) -> String {
        let found = if name == FOUND {
            self.names.last()
        } else {
            None
        };
        found.map_or_else(|| name.to_owned(), Clone::clone)
    }

    /// All values that a name such as `@` or `x[*]` means, and whether it stands for one word in
    /// quotes; none for a single parameter.
    fn several(&self, name: &str) -> Option<(Vec<Vec<u8>>, bool)> {
        if matches!(name, "@" | "*") {
            return Some((self.memory.state.arguments.to_vec(), name == "*"));
        }
        let name = self.memory.meant(name);
        let (list, key) = parted(&name);
        let one = match key? {
            "@" => false,
            "*" => true,
            _ => return None,
        };
        let all = self
            .memory
            .variables
            .get(list)
            .map_or_else(Vec::new, |variable| variable.all());
        let all = all.into_iter().map(|(_, value)| value.as_bytes().to_vec());
        Some((all.collect(), one))
    }

    /// Adds several values to the words on the pile.
    fn add_all(&mut self, values: &[Vec<u8>], one: bool, quoting: Quoting) {
        let ifs = self.ifs();
        if quoting == Quoting::Whole || (quoting == Quoting::Quoted && one) {
            let sign = &ifs[..ifs.len().min(1)];
            return self.top().value(&values.join(sign), quoting, b"");
        }
        for (place, value) in values.iter().enumerate() {
            if place > 0 {
                self.top().next();
            }
            if quoting == Quoting::Quoted {
                self.top().add(value, true);
            } else {
                self.top().value(value, quoting, &ifs);
            }
        }
    }

    /// Adds the value of a parameter to the words on the pile.
    fn add_value(&mut self, name: &str, quoting: Quoting, hub: &mut Hub, files: &mut Files) {
        if let Some((all, one)) = self.several(name) {
            return self.add_all(&all, one, quoting);
        }
        let value = self.parameter(name, hub);
        if name == "RANDOM" {
            hub.chance.next_u64();
        }
        if value.is_none() && self.memory.state.nounset {
            return self.fail(&format!("{name}: unbound variable"), 1, hub, files);
        }
        let (value, ifs) = (value.unwrap_or_default(), self.ifs());
        self.top().value(&value, quoting, &ifs);
    }

    /// Ends the script and returns `true` if a parameter is unset under `set -u`.
    fn fails_as_unbound(&mut self, name: &str, hub: &mut Hub, files: &mut Files) -> bool {
        let nounset = self.memory.state.nounset && !hub.launch.legacy;
        let unbound = nounset && self.parameter(name, hub).is_none();
        if unbound {
            self.fail(&format!("{name}: unbound variable"), 1, hub, files);
        }
        unbound
    }

    /// Whether a parameter has a value, if need be one that is not empty.
    fn has_value(&self, name: &str, empty: bool, hub: &Hub) -> bool {
        let value = match self.several(name) {
            Some((all, _)) => (!all.is_empty()).then(|| all.concat()),
            None => self.parameter(name, hub),
        };
        value.is_some_and(|value| !(empty && value.is_empty()))
    }

    /// Steps about the values of parameters.
    pub(super) fn value(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        match op {
            Op::Value(name, quoting) => self.add_value(&self.named(name), *quoting, hub, files),
            Op::SplitText(text) => {
                let ifs = self.ifs();
                self.top().value(text, Quoting::Split, &ifs);
            }
            Op::Length(name) => {
                let name = self.named(name);
                let length = match self.several(&name) {
                    Some((all, _)) => all.len(),
                    None => {
                        // bash lets `${#a[9]}` pass.
                        if !name.ends_with(']') && self.fails_as_unbound(&name, hub, files) {
                            return;
                        }
                        let value = self.parameter(&name, hub).unwrap_or_default();
                        String::from_utf8_lossy(&value).chars().count()
                    }
                };
                self.top().add(length.to_string().as_bytes(), true);
            }
            Op::JumpIfSet(name, empty, quoting, to) => {
                let name = self.named(name);
                if self.has_value(&name, *empty, hub) {
                    self.add_value(&name, *quoting, hub, files);
                    self.at = *to;
                }
            }
            Op::JumpIfUnset(name, empty, to) => {
                if !self.has_value(&self.named(name), *empty, hub) {
                    self.at = *to;
                }
            }
            Op::AssignDefault(name, quoting) => {
                let (value, ifs) = (self.popped_text(), self.ifs());
                let name = self.named(name);
                self.set(&name, value.clone(), hub, files);
                self.top().value(value.as_bytes(), *quoting, &ifs);
            }
            Op::FailUnset(name) => {
                let text = match self.popped_text() {
                    text if text.is_empty() => "parameter null or not set".to_owned(),
                    text => text,
                };
                let name = self.named(name);
                let status = if hub.launch.legacy { 127 } else { 1 };
                self.fail(&format!("{name}: {text}"), status, hub, files);
            }
            Op::Subscript(_) | Op::Indirect(_) | Op::EndSubscript => self.find_name(op, hub, files),
            Op::Keys(name, all, quoting) => {
                let list = self.memory.variables.get(&*self.memory.meant(name));
                let keys = list.map_or_else(Vec::new, |variable| variable.all());
                let keys: Vec<_> = keys.into_iter().map(|key| key.0.into_bytes()).collect();
                self.add_all(&keys, !all, *quoting);
            }
            Op::Names(begin, all, quoting) => {
                let names = self.memory.variables.keys();
                let names = names.filter(|name| name.starts_with(begin.as_str()));
                let names: Vec<_> = names.map(|name| name.clone().into_bytes()).collect();
                self.add_all(&names, !all, *quoting);
            }
            _ => self.change(op, hub, files),
        }
    }

    /// `x[i]`, `${!x}`: which parameter is meant.
    fn find_name(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        match op {
            Op::Subscript(name) => {
                let key = self.popped_text();
                match self.key(name, &key, hub) {
                    Ok(key) => self.names.push(format!("{name}[{key}]")),
                    Err(text) => self.fail(&text, 1, hub, files),
                }
            }
            Op::Indirect(name) => {
                let is_reference = self
                    .memory
                    .variables
                    .get(name)
                    .is_some_and(|variable| variable.is_reference);
                let found = self.parameter(&self.named(name), hub).unwrap_or_default();
                if name == FOUND {
                    self.names.pop();
                }
                let found = if is_reference {
                    format!("!{name}")
                } else {
                    lossy(&found)
                };
                self.names.push(found);
            }
            _ => drop(self.names.pop()),
        }
    }

    /// The key of an element: a number, but for tables. Numbers below 0 count from the end.
    pub(super) fn key(&mut self, name: &str, key: &str, hub: &mut Hub) -> Result<String, String> {
        let list = self.memory.variables.get(&*self.memory.meant(name));
        if name.is_empty()
            || matches!(key, "@" | "*")
            || list.is_some_and(|variable| variable.is_associative())
        {
            return Ok(key.to_owned());
        }
        let end = list.and_then(|variable| variable.all().last()?.0.parse::<i64>().ok());
        let number = self.sum(key, hub)?;
        let number = if number < 0 {
            number + end.map_or(0, |end| end + 1)
        } else {
            number
        };
        if number < 0 {
            return Err(format!("{name}[{key}]: bad array subscript"));
        }
        Ok(number.to_string())
    }

    /// A value with something cut off or replaced; of several each.
    fn change(&mut self, op: &Op, hub: &mut Hub, files: &mut Files) {
        let (name, quoting) = match op {
            Op::Trim(name, _, quoting)
            | Op::Replace(name, _, quoting)
            | Op::Slice(name, _, quoting)
            | Op::ChangeCase(name, _, quoting)
            | Op::Transform(name, _, quoting) => (self.named(name), *quoting),
            _ => return,
        };
        let several = self.several(&name);
        let one = several.as_ref().is_some_and(|several| several.1);
        let mut values = match &several {
            Some((all, _)) => all.clone(),
            None if self.fails_as_unbound(&name, hub, files) => return,
            None => vec![self.parameter(&name, hub).unwrap_or_default()],
        };
        if matches!(op, Op::Slice(..)) && matches!(name.as_str(), "@" | "*") {
            // The arguments count from 1.
            values.splice(0..0, self.parameter("0", hub));
        }
        let change = match self.change_of(op, hub) {
            Ok(change) => change,
            Err(text) => return self.fail(&text, 1, hub, files),
        };
        let values = match (&change, several.is_some()) {
            (Change::Slice(from, length), true) => part_of(&values, *from, *length),
            _ => {
                let changed = values.iter().map(|value| change.of(&lossy(value)));
                changed.collect::<Result<Vec<_>, _>>()
            }
        };
        match values {
            Ok(values) if several.is_some() => self.add_all(&values, one, quoting),
            Ok(values) => {
                let ifs = self.ifs();
                self.top().value(&values.concat(), quoting, &ifs);
            }
            Err(text) => self.fail(&text, 1, hub, files),
        }
    }

    /// What a step does to a value; its texts are taken from the pile.
    fn change_of(&mut self, op: &Op, hub: &mut Hub) -> Result<Change, String> {
        Ok(match op {
            Op::Trim(_, ends, _) => Change::Trim(Glob::new(&self.popped()), *ends),
            Op::Replace(_, place, _) => {
                let by = self.popped_text();
                Change::Replace(Glob::new(&self.popped()), *place, by)
            }
            Op::ChangeCase(_, kind, _) => {
                let pattern = self.popped();
                let pattern = (!pattern.text.is_empty()).then(|| Glob::new(&pattern));
                Change::Letters(pattern, *kind)
            }
            Op::Slice(_, both, _) => {
                let last = self.popped_text();
                let first = if *both {
                    self.popped_text()
                } else {
                    last.clone()
                };
                let from = self.sum(&first, hub)?;
                let length = both.then(|| self.sum(&last, hub)).transpose()?;
                Change::Slice(from, length)
            }
            Op::Transform(_, letter, _) => Change::Shape(*letter),
            _ => return Err("no value".to_owned()),
        })
    }
}

/// All folders in one, and itself: what `**/` stands for.
fn folders(before: Vec<u8>, files: &Files, found: &mut Vec<Vec<u8>>) {
    let folder: &[u8] = if before.is_empty() { b"." } else { &before };
    for name in files.list(folder).unwrap_or_default() {
        let path = [&before, &name[..]].concat();
        if !name.starts_with(b".") && files.is_folder(&path) {
            folders([&path[..], b"/"].concat(), files, found);
        }
    }
    found.push(before);
}

/// The paths that a pattern fits, in their order; `has` knows the settings of `shopt`.
fn paths(field: &Field, files: &Files, has: &dyn Fn(&str) -> bool) -> Vec<Vec<u8>> {
    let (mut found, mut from) = (vec![Vec::new()], 0);
    let parts: Vec<&[u8]> = field.text.split(|byte| *byte == b'/').collect();
    for (place, part) in parts.iter().enumerate() {
        let end = from + part.len();
        let signs = field
            .signs
            .iter()
            .filter(|sign| (from..end).contains(*sign));
        let signs: Vec<usize> = signs.map(|sign| sign - from).collect();
        from = end + 1;
        let slash: &[u8] = if place + 1 < parts.len() { b"/" } else { b"" };
        let mut next = Vec::new();
        for before in found {
            if signs.is_empty() {
                next.push([&before, *part, slash].concat());
                continue;
            }
            if *part == b"**" && !slash.is_empty() && has("globstar") {
                folders(before, files, &mut next);
                continue;
            }
            let pattern = Field {
                text: part.to_vec(),
                signs: signs.clone(),
            };
            let folder: &[u8] = if before.is_empty() { b"." } else { &before };
            for name in files.list(folder).unwrap_or_default() {
                let hidden = !has("dotglob") && name.starts_with(b".") && !part.starts_with(b".");
                if !hidden && fits(&pattern, &name, has("nocaseglob")) {
                    next.push([&before, &name[..], slash].concat());
                }
            }
        }
        found = next;
    }
    found.retain(|bytes| files.exists(bytes));
    found.sort();
    found
}
