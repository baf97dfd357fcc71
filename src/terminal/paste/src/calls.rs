//! What a script asks etcdctl to do, as far as it can be told without running it.

use std::ops::Range;

use super::figures::masked;
use ctl::{
    table::{Command, Program},
    tree,
};
use shell::grammar::{self, is_assignment};
use units::Release;

/// One call of a program.
pub(super) struct Call<'a> {
    text: &'a str,
    /// The variables that are set in front of it.
    pub(super) assigned: Vec<Range<usize>>,
    /// Its words, the program's name first.
    pub(super) words: Vec<Range<usize>>,
    /// How many of them name the program: etcdctl's may be left out.
    pub(super) named: usize,
    /// The command of etcdctl, if it is one, and the words that are left for it.
    pub(super) command: Option<(Command, Vec<Vec<u8>>)>,
}

/// The calls in a script.
pub(super) fn calls(text: &str) -> Vec<Call<'_>> {
    let call = |mut words: Vec<Range<usize>>| {
        let of = |range: &Range<usize>| &text[range.clone()];
        let set = words
            .iter()
            .take_while(|word| is_assignment(of(word).as_bytes()));
        let rest = words.split_off(set.count());
        let (assigned, words) = (words, rest);
        let program = words.first().map_or("", of);
        let named = usize::from(["etcdctl", "etcdutl"].contains(&program));
        let plain = words[named..]
            .iter()
            .map(|word| of(word).as_bytes().to_vec());
        let found = tree::find(Program::ctl(Release::V3_7), &plain.collect::<Vec<_>>()).ok();
        let command = found.filter(|(command, _)| !command.path.is_empty());
        Call {
            text,
            assigned,
            words,
            named,
            command,
        }
    };
    let found = grammar::commands(&masked(text));
    found.into_iter().map(call).collect()
}

impl Call<'_> {
    /// The name of its program, if it has one.
    pub(super) fn program(&self) -> &str {
        self.words
            .first()
            .map_or("", |word| &self.text[word.clone()])
    }

    /// The command's path, such as `lease grant`.
    pub(super) fn path(&self) -> &'static str {
        self.command.as_ref().map_or("", |command| command.0.path)
    }

    fn has(&self, flag: &str) -> bool {
        let words = self.words.iter().map(|word| &self.text[word.clone()]);
        words.into_iter().any(|word| word == flag)
    }

    /// Words that are no flags.
    pub(super) fn arguments(&self) -> impl Iterator<Item = &[u8]> {
        let words = self.command.iter().flat_map(|(_, words)| words);
        words
            .map(Vec::as_slice)
            .filter(|bytes| !bytes.starts_with(b"-"))
    }

    /// Whether it runs beside the script.
    fn is_beside(&self) -> bool {
        let from = self.words.last().map_or(0, |word| word.end);
        let rest = &self.text.as_bytes()[from..];
        let at = (0..rest.len()).find(|at| {
            let turns = *at > 0 && rest[at - 1] == b'>' || rest.get(at + 1) == Some(&b'>');
            b"\n;|".contains(&rest[*at]) || rest[*at] == b'&' && !turns
        });
        at.is_some_and(|at| rest[at] == b'&' && rest.get(at + 1) != Some(&b'&'))
    }

    /// Whether it never ends by itself.
    fn holds(&self) -> bool {
        let holds = match self.path() {
            "watch" | "elect" | "make-mirror" => true,
            "lock" => self.arguments().count() < 2,
            "lease keep-alive" => !self.has("--once"),
            _ => {
                let word = |at: usize| {
                    self.words
                        .get(at)
                        .map_or("", |word| &self.text[word.clone()])
                };
                let watches = |at: usize| word(at).trim_matches(['\'', '"']).ends_with("/watch");
                word(0) == "curl" && (1..self.words.len()).any(watches)
            }
        };
        holds && !self.has("--help") && !self.has("-h") && !self.is_beside()
    }
}

/// Whether a script never ends by itself.
pub(super) fn holds(text: &str) -> bool {
    let signs = [
        "watch",
        "lock",
        "elect",
        "keep-alive",
        "make-mirror",
        "while",
        "until",
        "for ((",
    ];
    if !signs.iter().any(|sign| text.contains(sign)) {
        return false;
    }
    let turns = ["while true", "while :", "for ((;;))", "until false"];
    let endless = turns.iter().any(|turn| text.contains(turn)) && !text.contains("break");
    let beside = text.trim_end().ends_with('&');
    (endless && !beside) || calls(text).iter().any(Call::holds)
}
