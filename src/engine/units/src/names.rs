//! Typed references to members, and the names that they and leases get when a sentence is drawn.

use std::{
    fmt,
    ops::{BitAnd, BitOr, Sub},
    sync::Arc,
};

use crate::{LeaseId, NodeId, Say, Speech};

/// A member's index in the simulated cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MemberIndex(pub usize);

/// A set of member indexes, each below 64.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct MemberSet(u64);

impl MemberSet {
    pub const EMPTY: Self = Self(0);

    pub const fn of(member: usize) -> Self {
        Self(1 << member)
    }

    pub const fn contains(self, member: usize) -> bool {
        self.0 >> member & 1 == 1
    }

    pub const fn insert(&mut self, member: usize) {
        self.0 |= 1 << member;
    }

    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the size of a majority of these members.
    pub const fn majority(self) -> usize {
        self.len() / 2 + 1
    }

    pub fn iter(self) -> impl Iterator<Item = usize> + Clone {
        (0..self.0.bit_width() as usize).filter(move |member| self.contains(*member))
    }
}

impl fmt::Debug for MemberSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

impl FromIterator<usize> for MemberSet {
    fn from_iter<I: IntoIterator<Item = usize>>(members: I) -> Self {
        let sets = members.into_iter().map(Self::of);
        sets.fold(Self::EMPTY, BitOr::bitor)
    }
}

impl BitOr for MemberSet {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for MemberSet {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl Sub for MemberSet {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

/// What members and leases were called at one moment. A later member may reuse an index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    /// In the order of the members' indexes.
    pub members: Arc<[(NodeId, String)]>,
    pub leases: Vec<(LeaseId, String)>,
}

impl Names {
    pub fn member(&self, index: usize) -> Option<&str> {
        Some(&self.members.get(index)?.1)
    }

    /// Returns `speech` with these names.
    pub const fn speech(&self, speech: Speech<'_>) -> Speech<'_> {
        Speech {
            chinese: speech.chinese,
            names: Some(self),
        }
    }

    /// Attaches these names to a claim.
    pub fn name<T>(&self, claim: T) -> Named<T> {
        let names = self.clone();
        Named { claim, names }
    }
}

/// A sentence that holds IDs, together with the names to draw for them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Named<T> {
    pub claim: T,
    pub names: Names,
}

impl<T: Say> Say for Named<T> {
    fn say(&self, speech: Speech<'_>) -> String {
        self.claim.say(self.names.speech(speech))
    }
}

impl<T: Say> fmt::Display for Named<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.say(Speech::ENGLISH))
    }
}

fn name_or_id<Id: PartialEq + fmt::Display>(id: &Id, known: Option<&[(Id, String)]>) -> String {
    let found = known.into_iter().flatten().find(|(known, _)| known == id);
    found.map_or_else(|| id.to_string(), |(_, name)| name.clone())
}

impl Say for NodeId {
    fn say(&self, speech: Speech<'_>) -> String {
        name_or_id(self, speech.names.map(|names| &*names.members))
    }
}

impl Say for LeaseId {
    fn say(&self, speech: Speech<'_>) -> String {
        name_or_id(self, speech.names.map(|names| &*names.leases))
    }
}

impl Say for MemberIndex {
    fn say(&self, speech: Speech<'_>) -> String {
        let name = speech.names.and_then(|names| names.member(self.0));
        name.map_or_else(|| format!("#{}", self.0 + 1), str::to_owned)
    }
}

impl Say for MemberSet {
    fn say(&self, speech: Speech<'_>) -> String {
        Vec::from_iter(self.iter().map(MemberIndex)).say(speech)
    }
}
