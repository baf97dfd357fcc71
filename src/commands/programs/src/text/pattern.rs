//! The regex compiler and matcher. It simulates an NFA, so its running time is proportional to the
//! text length times the pattern size. Only patterns with backreferences or lookaround use the
//! backtracking matcher in the `backtrack` module.

use super::{
    backtrack::Backtracker,
    char_set::{CharSet, decode_char},
    perl,
    syntax::{Assertion, Node, parse},
};

/// The maximum number of instructions in a compiled pattern. All of them can be active at once, so
/// this bounds the work per character.
const OPS_MAX: usize = 2_000;

/// An instruction of a compiled regex.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Op {
    /// Consumes one character from the set.
    Char(CharSet),
    /// Continues at both instruction indices, preferring the first. Equal indices make a plain
    /// jump.
    Split(usize, usize),
    /// Continues only if the zero-width assertion holds.
    Assert(Assertion),
    /// Stores the current text offset in this slot.
    Save(usize),
    /// Continues only if text was consumed since this slot was saved, which stops empty
    /// repetitions.
    RequireProgress(usize),
    /// Matches the text that this group captured.
    Backreference(usize),
    /// Runs the next instructions up to their `Match` without consuming text, and continues at this
    /// index if they match, or if they don't and the flag is set.
    Lookaround(usize, bool),
    /// Moves back by this number of characters.
    StepBack(usize),
    Match,
}

/// The options that control how a pattern is parsed and matched.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct PatternOptions {
    /// Whether the pattern uses extended syntax (`-E`).
    pub(super) extended: bool,
    /// Whether the pattern uses Perl's syntax (`-P`).
    pub(super) perl: bool,
    /// Whether the pattern is a literal string (`-F`).
    pub(super) fixed: bool,
    /// Whether case is ignored (`-i`).
    pub(super) ignore_case: bool,
    /// Whether a match must form whole words (`-w`).
    pub(super) whole_words: bool,
    /// Whether a match must span the whole line (`-x`).
    pub(super) whole_lines: bool,
}

/// A compiled pattern.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pattern {
    ops: Vec<Op>,
    /// The number of slots for saved offsets: two per capture group, then one per unbounded
    /// repetition that needs a progress check.
    slot_count: usize,
    group_count: usize,
    /// Whether the pattern contains a backreference or lookaround.
    needs_backtracking: bool,
    /// Whether the first matching alternative wins, as in Perl, instead of the longest match.
    prefers_first: bool,
    /// The slot in which `\K` saves the start of the match.
    start_slot: Option<usize>,
    /// A bitmap of the bytes that can start a match, or `None` if a match can be empty or start
    /// with a backreference.
    start_bytes: Option<[u128; 2]>,
}

/// The text offsets saved during a match. `usize::MAX` marks an unset slot.
pub(super) type Slots = Vec<usize>;

impl Pattern {
    /// Compiles a pattern that matches any of `texts`. If one of them is invalid, returns grep's
    /// error message.
    pub(super) fn new(
        texts: &[&[u8]],
        options: PatternOptions,
        warnings: &mut Vec<&'static str>,
    ) -> Result<Self, &'static str> {
        if options.perl && texts.len() > 1 {
            return Err("the -P option only supports a single pattern");
        }
        let flags = if options.ignore_case { "i" } else { "" };
        let alternatives = texts.iter().map(|text| match options.perl {
            true => Ok(perl::parse(text, flags, perl::Dialect::Pcre)?.0),
            false => parse(text, options, warnings),
        });
        let alternatives: Result<Vec<Node>, _> = alternatives.collect();
        let mut sequence = vec![Node::Alternation(alternatives?)];
        let around = match options {
            PatternOptions {
                whole_lines: true, ..
            } => Some([Assertion::TextStart, Assertion::TextEnd]),
            PatternOptions {
                whole_words: true, ..
            } => Some([Assertion::NotAfterWord, Assertion::NotBeforeWord]),
            _ => None,
        };
        if let Some([before, after]) = around {
            sequence.insert(0, Node::Assertion(before));
            sequence.push(Node::Assertion(after));
        }
        Ok(Self {
            prefers_first: options.perl,
            ..Self::compile(&Node::Concat(sequence))?
        })
    }

    /// Compiles a parsed regex, in which the first matching alternative wins.
    pub(super) fn compile_perl(node: &Node) -> Result<Self, &'static str> {
        Ok(Self {
            prefers_first: true,
            ..Self::compile(node)?
        })
    }

    /// Compiles a parsed regex.
    pub(super) fn compile(node: &Node) -> Result<Self, &'static str> {
        let mut pattern = Self {
            group_count: group_count(node),
            ..Self::default()
        };
        pattern.slot_count = 2 * pattern.group_count;
        pattern.compile_node(node)?;
        pattern.push_op(Op::Match)?;
        pattern.start_bytes = pattern.compute_start_bytes();
        Ok(pattern)
    }

    /// Returns a bitmap of the bytes that can start a match, or `None` if a match can be empty or
    /// start with a backreference.
    fn compute_start_bytes(&self) -> Option<[u128; 2]> {
        let (mut bytes, mut stack) = ([0; 2], vec![0]);
        let mut seen = vec![false; self.ops.len()];
        while let Some(op) = stack.pop() {
            if std::mem::replace(&mut seen[op], true) {
                continue;
            }
            match &self.ops[op] {
                Op::Match | Op::Backreference(_) | Op::StepBack(_) => return None,
                Op::Lookaround(after, _) => stack.push(*after),
                Op::Split(preferred, fallback) => stack.extend([*preferred, *fallback]),
                Op::Char(set) => {
                    bytes[0] |= set.ascii_bits();
                    // Conservatively assume that any non-ASCII byte can start a match.
                    bytes[1] = u128::MAX;
                }
                Op::Assert(_) | Op::Save(_) | Op::RequireProgress(_) => stack.push(op + 1),
            }
        }
        Some(bytes)
    }

    /// Returns the first offset at or after `at` where a match could start.
    fn next_candidate_offset(&self, text: &[u8], at: usize) -> usize {
        let Some(first) = &self.start_bytes else {
            return at;
        };
        let can_start = |byte: &u8| first[usize::from(byte / 128)] >> (byte % 128) & 1 == 1;
        let rest = text[at.min(text.len())..].iter();
        at + rest.take_while(|byte| !can_start(byte)).count()
    }

    pub(super) const fn group_count(&self) -> usize {
        self.group_count
    }

    fn push_op(&mut self, op: Op) -> Result<usize, &'static str> {
        if self.ops.len() == OPS_MAX {
            return Err("Regular expression too big");
        }
        self.ops.push(op);
        Ok(self.ops.len() - 1)
    }

    fn compile_node(&mut self, node: &Node) -> Result<(), &'static str> {
        match node {
            Node::Char(set) => drop(self.push_op(Op::Char(set.clone()))?),
            Node::Assertion(assertion) => drop(self.push_op(Op::Assert(*assertion))?),
            Node::Concat(sequence) => {
                return sequence.iter().try_for_each(|node| self.compile_node(node));
            }
            Node::Alternation(alternatives) => {
                let mut ends = Vec::new();
                for (index, alternative) in alternatives.iter().enumerate() {
                    let last = index + 1 == alternatives.len();
                    let fork = if last {
                        None
                    } else {
                        Some(self.push_op(Op::Match)?)
                    };
                    self.compile_node(alternative)?;
                    if let Some(fork) = fork {
                        ends.push(self.push_op(Op::Match)?);
                        self.ops[fork] = Op::Split(fork + 1, self.ops.len());
                    }
                }
                let end = self.ops.len();
                for at in ends {
                    self.ops[at] = Op::Split(end, end);
                }
            }
            Node::Group(group, inner) => {
                self.push_op(Op::Save(2 * group))?;
                self.compile_node(inner)?;
                self.push_op(Op::Save(2 * group + 1))?;
            }
            Node::Backreference(group) => {
                self.needs_backtracking = true;
                self.push_op(Op::Backreference(*group))?;
            }
            Node::Lookaround(inner, is_negated) => {
                self.needs_backtracking = true;
                let start = self.push_op(Op::Match)?;
                self.compile_node(inner)?;
                self.ops[start] = Op::Lookaround(self.push_op(Op::Match)? + 1, *is_negated);
            }
            Node::StepBack(count) => drop(self.push_op(Op::StepBack(*count))?),
            Node::ResetStart => {
                let slot = *self.start_slot.get_or_insert(self.slot_count);
                self.slot_count = self.slot_count.max(slot + 1);
                self.push_op(Op::Save(slot))?;
            }
            Node::Repeat(inner, min, max, lazy) => {
                return self.compile_repeat(inner, *min, *max, *lazy);
            }
        }
        Ok(())
    }

    fn compile_repeat(
        &mut self,
        inner: &Node,
        min: usize,
        max: Option<usize>,
        lazy: bool,
    ) -> Result<(), &'static str> {
        let fork = |at: usize, end: usize| {
            if lazy {
                Op::Split(end, at + 1)
            } else {
                Op::Split(at + 1, end)
            }
        };
        for _ in 0..min {
            self.compile_node(inner)?;
        }
        let Some(max) = max else {
            let from = self.push_op(Op::Match)?;
            let simple = matches!(inner, Node::Char(_));
            let slot = self.slot_count;
            if !simple {
                self.slot_count += 1;
                self.push_op(Op::Save(slot))?;
            }
            self.compile_node(inner)?;
            if !simple {
                self.push_op(Op::RequireProgress(slot))?;
            }
            self.push_op(Op::Split(from, from))?;
            self.ops[from] = fork(from, self.ops.len());
            return Ok(());
        };
        let mut forks = Vec::new();
        for _ in min..max {
            forks.push(self.push_op(Op::Match)?);
            self.compile_node(inner)?;
        }
        let end = self.ops.len();
        for at in forks {
            self.ops[at] = fork(at, end);
        }
        Ok(())
    }

    /// Records a limit if a search of `text` would give up, and so could miss a match.
    pub(super) fn check_step_limit(&self, text: &[u8], work: &mut crate::Work<'_>) {
        if self.needs_backtracking && self.backtracker(text).gives_up() {
            work.reached_limit = Some(crate::Limit::Backreference);
        }
    }

    fn backtracker<'a>(&'a self, text: &'a [u8]) -> Backtracker<'a> {
        Backtracker::new(&self.ops, self.slot_count, self.prefers_first, text)
    }

    /// Returns the range of the first match at or after `from`, as `grep -o` prints it.
    pub(super) fn find_match(&self, text: &[u8], from: usize) -> Option<(usize, usize)> {
        let (start, end) = self.find(text, from)?;
        if !self.prefers_first {
            return Some((start, end));
        }
        let (end, slots) = self.match_groups(text, start, None)?;
        Some((self.reported_start(start, &slots), end))
    }

    /// Returns where a match that was tried at `start` begins, which `\K` can change.
    pub(super) fn reported_start(&self, start: usize, slots: &Slots) -> usize {
        let saved = self.start_slot.and_then(|slot| slots.get(slot).copied());
        saved.filter(|at| *at != usize::MAX).unwrap_or(start)
    }

    pub(super) const fn prefers_first(&self) -> bool {
        self.prefers_first
    }

    /// Returns the first offset at or after `from` where the pattern matches, and the end of a match
    /// from there. Unless the first alternative wins, that is the longest one.
    pub(super) fn find(&self, text: &[u8], from: usize) -> Option<(usize, usize)> {
        if self.needs_backtracking {
            return self.backtracker(text).find(from);
        }
        let mut found: Option<(usize, usize)> = None;
        // The active NFA threads, as (instruction, match start), with the earliest start first.
        let (mut threads, mut next_threads): (Vec<(usize, usize)>, Vec<_>) =
            (Vec::new(), Vec::new());
        let (mut seen, mut stack) = (vec![usize::MAX; self.ops.len()], Vec::new());
        let mut at = from;
        while at <= text.len() {
            if found.is_none() {
                if threads.is_empty() {
                    at = self.next_candidate_offset(text, at);
                }
                threads.push((0, at));
            }
            let here = decode_char(text, at);
            for (op, start) in threads.drain(..) {
                if found.is_some_and(|(first, _)| first < start) {
                    break;
                }
                stack.push(op);
                while let Some(op) = stack.pop() {
                    if std::mem::replace(&mut seen[op], at) == at {
                        continue;
                    }
                    match &self.ops[op] {
                        Op::Match => found = Some((start, at)),
                        Op::Split(here, there) => stack.extend([*there, *here]),
                        Op::Assert(assertion) if assertion.holds_at(text, at) => stack.push(op + 1),
                        Op::Char(set) if here.is_some_and(|(ch, _)| set.contains(ch)) => {
                            next_threads.push((op + 1, start));
                        }
                        Op::Save(_) | Op::RequireProgress(_) => stack.push(op + 1),
                        _ => {}
                    }
                }
            }
            std::mem::swap(&mut threads, &mut next_threads);
            if threads.is_empty() && found.is_some() {
                break;
            }
            at += here.map_or(1, |(_, length)| length);
        }
        found
    }

    /// Returns the end and the capture slots of a match that starts at `start`.
    ///
    /// If `end` is given, picks the match ending there that prefers greedy repetitions and earlier
    /// alternatives, as glibc does. Otherwise picks the most preferred match of any length, as Perl
    /// does.
    pub(super) fn match_groups(
        &self,
        text: &[u8],
        start: usize,
        end: Option<usize>,
    ) -> Option<(usize, Slots)> {
        if self.needs_backtracking {
            return self.backtracker(text).match_groups(start, end);
        }
        let unset_slots = vec![usize::MAX; self.slot_count];
        let (mut threads, mut next_threads) = (vec![(0, unset_slots)], Vec::new());
        let (mut seen, mut stack) = (vec![usize::MAX; self.ops.len()], Vec::new());
        let (mut found, mut at) = (None, start);
        while !threads.is_empty() && at <= end.unwrap_or(text.len()) {
            let here = decode_char(text, at);
            'ways: for (op, slots) in threads.drain(..) {
                stack.push((op, slots));
                while let Some((op, mut slots)) = stack.pop() {
                    if std::mem::replace(&mut seen[op], at) == at {
                        continue;
                    }
                    match &self.ops[op] {
                        Op::Match if end.is_none_or(|end| end == at) => {
                            found = Some((at, slots));
                            stack.clear();
                            break 'ways;
                        }
                        Op::Split(here, there) if here == there => stack.push((*here, slots)),
                        Op::Split(here, there) => {
                            stack.push((*there, slots.clone()));
                            stack.push((*here, slots));
                        }
                        Op::Assert(assertion) if assertion.holds_at(text, at) => {
                            stack.push((op + 1, slots));
                        }
                        Op::Char(set) if here.is_some_and(|(ch, _)| set.contains(ch)) => {
                            next_threads.push((op + 1, slots));
                        }
                        Op::Save(slot) => {
                            slots[*slot] = at;
                            stack.push((op + 1, slots));
                        }
                        Op::RequireProgress(_) => stack.push((op + 1, slots)),
                        _ => {}
                    }
                }
            }
            std::mem::swap(&mut threads, &mut next_threads);
            next_threads.clear();
            at += here.map_or(1, |(_, length)| length);
        }
        found
    }
}

/// Returns the number of capture groups in a parsed regex.
fn group_count(node: &Node) -> usize {
    match node {
        Node::Group(group, inner) => (group + 1).max(group_count(inner)),
        Node::Concat(nodes) | Node::Alternation(nodes) => {
            nodes.iter().map(group_count).max().unwrap_or(0)
        }
        Node::Repeat(inner, ..) | Node::Lookaround(inner, _) => group_count(inner),
        _ => 0,
    }
}
