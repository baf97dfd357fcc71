//! A matcher of regular expressions over the letters of a text. Its time grows with the text times
//! the pattern, whatever both hold; only what names a group again is left to `captures`.

use super::{
    captures,
    letters::{Set, letter},
    syntax::{Edge, Node, parse},
};

/// Steps of a compiled pattern, at most: each may be under way at once.
const OPS_MAX: usize = 2_000;

/// One step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Op {
    /// One letter of a set, then the next step.
    Letter(Set),
    /// Goes on here, or else there.
    Fork(usize, usize),
    /// Goes on if the place is right.
    Edge(Edge),
    /// Notes the place.
    Save(usize),
    /// Goes on if something was taken since the place was noted.
    Moved(usize),
    /// What a group took, once more.
    Back(usize),
    Match,
}

/// What a pattern is read as.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Style {
    /// `-E`
    pub(super) extended: bool,
    /// `-F`
    pub(super) fixed: bool,
    /// `-i`
    pub(super) folds: bool,
    /// `-w`
    pub(super) words: bool,
    /// `-x`
    pub(super) lines: bool,
}

/// A compiled pattern.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pattern {
    ops: Vec<Op>,
    /// Places to note: two for each group, then one for each repetition.
    slots: usize,
    groups: usize,
    /// Whether a group is named again.
    back: bool,
    /// Bytes that a match can begin with, unless it can be empty.
    first: Option<[u128; 2]>,
}

/// Places that were noted; none is `usize::MAX`.
pub(super) type Slots = Vec<usize>;

impl Pattern {
    /// Any of several patterns; the error is grep's.
    pub(super) fn new(
        texts: &[&[u8]],
        style: Style,
        warned: &mut Vec<&'static str>,
    ) -> Result<Self, &'static str> {
        let ways = texts.iter().map(|text| parse(text, style, warned));
        let ways: Result<Vec<Node>, _> = ways.collect();
        let mut row = vec![Node::Alternation(ways?)];
        let around = match style {
            Style { lines: true, .. } => Some([Edge::LineStart, Edge::LineEnd]),
            Style { words: true, .. } => Some([Edge::NotBehindWord, Edge::NotBeforeWord]),
            _ => None,
        };
        if let Some([before, behind]) = around {
            row.insert(0, Node::Edge(before));
            row.push(Node::Edge(behind));
        }
        Self::of(&Node::Concat(row))
    }

    /// Compiles what was read.
    pub(super) fn of(node: &Node) -> Result<Self, &'static str> {
        let mut pattern = Self {
            groups: groups(node),
            ..Self::default()
        };
        pattern.slots = 2 * pattern.groups;
        pattern.add(node)?;
        pattern.push(Op::Match)?;
        pattern.first = pattern.first_bytes();
        Ok(pattern)
    }

    /// What stands at the beginning of all ways.
    fn first_bytes(&self) -> Option<[u128; 2]> {
        let (mut bytes, mut stack) = ([0; 2], vec![0]);
        let mut seen = vec![false; self.ops.len()];
        while let Some(op) = stack.pop() {
            if std::mem::replace(&mut seen[op], true) {
                continue;
            }
            match &self.ops[op] {
                Op::Match | Op::Back(_) => return None,
                Op::Fork(here, there) => stack.extend([*here, *there]),
                Op::Letter(set) => {
                    bytes[0] |= set.ascii();
                    // Letters of several bytes are not told apart.
                    bytes[1] = u128::MAX;
                }
                Op::Edge(_) | Op::Save(_) | Op::Moved(_) => stack.push(op + 1),
            }
        }
        Some(bytes)
    }

    /// The next place where a match can begin.
    fn next_place(&self, text: &[u8], at: usize) -> usize {
        let Some(first) = &self.first else {
            return at;
        };
        let can = |byte: &u8| first[usize::from(byte / 128)] >> (byte % 128) & 1 == 1;
        let rest = text[at.min(text.len())..].iter();
        at + rest.take_while(|byte| !can(byte)).count()
    }

    pub(super) const fn groups(&self) -> usize {
        self.groups
    }

    fn push(&mut self, op: Op) -> Result<usize, &'static str> {
        if self.ops.len() == OPS_MAX {
            return Err("Regular expression too big");
        }
        self.ops.push(op);
        Ok(self.ops.len() - 1)
    }

    fn add(&mut self, node: &Node) -> Result<(), &'static str> {
        match node {
            Node::Letter(set) => drop(self.push(Op::Letter(set.clone()))?),
            Node::Edge(edge) => drop(self.push(Op::Edge(*edge))?),
            Node::Concat(row) => return row.iter().try_for_each(|node| self.add(node)),
            Node::Alternation(ways) => {
                let mut ends = Vec::new();
                for (place, way) in ways.iter().enumerate() {
                    let last = place + 1 == ways.len();
                    let fork = if last {
                        None
                    } else {
                        Some(self.push(Op::Match)?)
                    };
                    self.add(way)?;
                    if let Some(fork) = fork {
                        ends.push(self.push(Op::Match)?);
                        self.ops[fork] = Op::Fork(fork + 1, self.ops.len());
                    }
                }
                let end = self.ops.len();
                for at in ends {
                    self.ops[at] = Op::Fork(end, end);
                }
            }
            Node::Group(group, inner) => {
                self.push(Op::Save(2 * group))?;
                self.add(inner)?;
                self.push(Op::Save(2 * group + 1))?;
            }
            Node::Backreference(group) => {
                self.back = true;
                self.push(Op::Back(*group))?;
            }
            Node::Repeat(inner, least, most, seldom) => {
                return self.add_repeat(inner, *least, *most, *seldom);
            }
        }
        Ok(())
    }

    fn add_repeat(
        &mut self,
        inner: &Node,
        least: usize,
        most: Option<usize>,
        seldom: bool,
    ) -> Result<(), &'static str> {
        let fork = |at: usize, end: usize| {
            if seldom {
                Op::Fork(end, at + 1)
            } else {
                Op::Fork(at + 1, end)
            }
        };
        for _ in 0..least {
            self.add(inner)?;
        }
        let Some(most) = most else {
            let from = self.push(Op::Match)?;
            let simple = matches!(inner, Node::Letter(_));
            let slot = self.slots;
            if !simple {
                self.slots += 1;
                self.push(Op::Save(slot))?;
            }
            self.add(inner)?;
            if !simple {
                self.push(Op::Moved(slot))?;
            }
            self.push(Op::Fork(from, from))?;
            self.ops[from] = fork(from, self.ops.len());
            return Ok(());
        };
        let mut forks = Vec::new();
        for _ in least..most {
            forks.push(self.push(Op::Match)?);
            self.add(inner)?;
        }
        let end = self.ops.len();
        for at in forks {
            self.ops[at] = fork(at, end);
        }
        Ok(())
    }

    /// The first match that begins at `from` or later, the longest of those that begin there.
    pub(super) fn find(&self, text: &[u8], from: usize) -> Option<(usize, usize)> {
        if self.back {
            return captures::find(&self.ops, self.slots, text, from);
        }
        let mut found: Option<(usize, usize)> = None;
        // Steps under way, each with the place where its match began; earlier ones stand first.
        let (mut now, mut next): (Vec<(usize, usize)>, Vec<_>) = (Vec::new(), Vec::new());
        let (mut seen, mut stack) = (vec![usize::MAX; self.ops.len()], Vec::new());
        let mut at = from;
        while at <= text.len() {
            if found.is_none() {
                if now.is_empty() {
                    at = self.next_place(text, at);
                }
                now.push((0, at));
            }
            let here = letter(text, at);
            for (op, start) in now.drain(..) {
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
                        Op::Fork(here, there) => stack.extend([*there, *here]),
                        Op::Edge(edge) if edge.is_at(text, at) => stack.push(op + 1),
                        Op::Letter(set) if here.is_some_and(|(letter, _)| set.has(letter)) => {
                            next.push((op + 1, start));
                        }
                        Op::Save(_) | Op::Moved(_) => stack.push(op + 1),
                        Op::Edge(_) | Op::Letter(_) | Op::Back(_) => {}
                    }
                }
            }
            std::mem::swap(&mut now, &mut next);
            if now.is_empty() && found.is_some() {
                break;
            }
            at += here.map_or(1, |(_, length)| length);
        }
        found
    }

    /// What the groups took of a match that begins at `start`, and where it ends. Of all ways to
    /// `end` it is the one that repeats most and takes earlier branches, as glibc has it; without
    /// an end it is the first such way at all, as Perl has it.
    pub(super) fn groups_of(
        &self,
        text: &[u8],
        start: usize,
        end: Option<usize>,
    ) -> Option<(usize, Slots)> {
        if self.back {
            return captures::groups(&self.ops, self.slots, text, start, end);
        }
        let none = vec![usize::MAX; self.slots];
        let (mut now, mut next) = (vec![(0, none)], Vec::new());
        let (mut seen, mut stack) = (vec![usize::MAX; self.ops.len()], Vec::new());
        let (mut found, mut at) = (None, start);
        while !now.is_empty() && at <= end.unwrap_or(text.len()) {
            let here = letter(text, at);
            'ways: for (op, slots) in now.drain(..) {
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
                        Op::Fork(here, there) if here == there => stack.push((*here, slots)),
                        Op::Fork(here, there) => {
                            stack.push((*there, slots.clone()));
                            stack.push((*here, slots));
                        }
                        Op::Edge(edge) if edge.is_at(text, at) => stack.push((op + 1, slots)),
                        Op::Letter(set) if here.is_some_and(|(letter, _)| set.has(letter)) => {
                            next.push((op + 1, slots));
                        }
                        Op::Save(slot) => {
                            slots[*slot] = at;
                            stack.push((op + 1, slots));
                        }
                        Op::Moved(_) => stack.push((op + 1, slots)),
                        Op::Match | Op::Edge(_) | Op::Letter(_) | Op::Back(_) => {}
                    }
                }
            }
            std::mem::swap(&mut now, &mut next);
            next.clear();
            at += here.map_or(1, |(_, length)| length);
        }
        found
    }
}

/// How many groups a pattern has.
fn groups(node: &Node) -> usize {
    match node {
        Node::Group(group, inner) => (group + 1).max(groups(inner)),
        Node::Concat(nodes) | Node::Alternation(nodes) => {
            nodes.iter().map(groups).max().unwrap_or(0)
        }
        Node::Repeat(inner, ..) => groups(inner),
        Node::Letter(_) | Node::Edge(_) | Node::Backreference(_) => 0,
    }
}
