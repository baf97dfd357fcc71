//! What the slots of a pattern can hold: `%k` is a key, `%v` a value, and so on.

use super::{
    text::SessionText,
    wire::{base64, quoted, shell},
};

/// Values that have something to them.
const VALUES: [&[u8]; 12] = [
    b"",
    b"1",
    b"2",
    b"v",
    b"two words",
    b"-1",
    b"--x",
    b"\xfe\xff",
    b"a\nb",
    b"tab\there",
    "\u{e9}t\u{e9}".as_bytes(),
    b"{\"a\":1}",
];

/// How answers are written, by how often it is asked for.
const FORMATS: [&str; 20] = [
    "",
    "",
    "",
    "",
    "",
    "",
    "",
    "",
    "",
    " -w json",
    " -w json",
    " -w json",
    " -w fields",
    " -w fields",
    " --write-out=simple",
    " -w table",
    " --hex",
    " -w protobuf",
    " -w yaml",
    " --write-out json",
];

impl SessionText {
    /// A pattern with its slots filled; `%%` is a per cent sign.
    ///
    /// | slot | holds |
    /// |---|---|
    /// | `%k` `%q` `%b` | a key, as a word, in a transaction's text, in JSON |
    /// | `%e` | the end of the last key's prefix, in JSON |
    /// | `%v` `%Q` `%B` | a value, likewise |
    /// | `%r` `%n` | a revision, about now; a small number |
    /// | `%L` `%D` | a lease in hex; in decimal |
    /// | `%u` `%R` | a user, a role |
    /// | `%f` | a format flag with its blank, or nothing |
    /// | `%j` | the same, of those that every command knows |
    pub(super) fn fill(&mut self, pattern: &str) -> String {
        let mut out = String::new();
        let mut rest = pattern.chars();
        while let Some(char) = rest.next() {
            if char == '%' {
                let slot = rest.next().unwrap_or('%');
                out.push_str(&self.slot(slot));
            } else {
                out.push(char);
            }
        }
        out
    }

    fn slot(&mut self, slot: char) -> String {
        match slot {
            'k' => word(self.key()),
            'q' => quoted(self.key()),
            'b' => base64(self.key()),
            'e' => base64(&end_of_prefix(self.known.last)),
            'v' => word(&self.value()),
            'Q' => quoted(&self.value()),
            'B' => base64(&self.value()),
            'r' => self.revision(),
            'n' => self.dice.below(5).to_string(),
            'L' => self.lease(),
            'D' => self.dice.one(&["77", "78", "\"77\"", "5", "0"]).to_owned(),
            'u' => self
                .dice
                .one(&["ann", "ann", "bob", "root", "eve"])
                .to_owned(),
            'R' => self
                .dice
                .one(&["r1", "r1", "r2", "root", "none"])
                .to_owned(),
            'f' => self.format().to_owned(),
            'j' => self.dice.one(&["", "", " -w json"]).to_owned(),
            other => other.to_string(),
        }
    }

    fn key(&mut self) -> &'static [u8] {
        let keys = &self.known.keys;
        let key = keys[self.dice.below(keys.len())];
        self.known.last = key;
        key
    }

    /// Mostly one that no other key has.
    fn value(&mut self) -> Vec<u8> {
        if self.dice.percent(25) {
            return self.dice.one(&VALUES).to_vec();
        }
        format!("v{}", self.lines()).into_bytes()
    }

    fn revision(&mut self) -> String {
        let now = self.known.revision;
        match self.dice.below(12) {
            0 => "1".to_owned(),
            1 => "0".to_owned(),
            2 => "-1".to_owned(),
            3 => "999".to_owned(),
            4 => self.known.compacted.to_string(),
            5 if self.known.noted => "$R".to_owned(),
            _ => now
                .saturating_sub(self.dice.below(6) as u64)
                .max(1)
                .to_string(),
        }
    }

    /// One that was granted, mostly.
    fn lease(&mut self) -> String {
        let leases = &self.known.leases;
        if leases.is_empty() || self.dice.percent(10) {
            return self.dice.one(&["4d", "1234", "7f", "0"]).to_owned();
        }
        leases[self.dice.below(leases.len())].clone()
    }

    fn format(&mut self) -> &'static str {
        loop {
            let format = self.dice.one(&FORMATS);
            // Ids of chance and of terms would stand in such bytes, and in a lock's key in hex.
            let raw = format.contains("protobuf") || format.contains("hex");
            if !(raw && (self.known.marked || self.faults)) {
                return format;
            }
        }
    }
}

/// As a word that is no flag.
fn word(bytes: &[u8]) -> String {
    if bytes.starts_with(b"-") {
        return format!("-- {}", shell(bytes));
    }
    shell(bytes)
}

/// The first key behind all that begin with this one.
fn end_of_prefix(key: &[u8]) -> Vec<u8> {
    let mut end = key.to_vec();
    while let Some(last) = end.pop() {
        if last < 0xff {
            end.push(last + 1);
            return end;
        }
    }
    vec![0]
}
