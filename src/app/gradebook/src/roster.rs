//! Decides which student an entry belongs to.
//!
//! Students who share a name are told apart by their IDs. An entry without an ID belongs to the student who
//! handed in the same attempt with one. Otherwise it belongs to the only student of that name, unless that
//! student has other work for the same assignment, which suggests a namesake.

use super::Entry;
use units::{Arrange, sentences};

sentences! {
    /// Why the teacher should check who handed in a submission.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum NameWarning;

    Assumed(id: String)
        "has no student ID, and counts for the student of this name with the ID {id}",
        "没有学号，已计入学号为 {id} 的同名学生";
    Separate
        "has no student ID, and has its own row, because it may belong to another student of this name",
        "没有学号，可能属于另一位同名学生，所以单独占一行";
}

/// Returns the form of a name or an ID that ignores case and spaces.
pub fn student_key(name: &str) -> String {
    name.to_lowercase().split_whitespace().collect()
}

/// The students who have one name, of whom at least one gave an ID.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Namesakes {
    name: String,
    /// The ID and the attempt of each entry with an ID, sorted.
    attempts: Vec<(String, Option<u64>)>,
    are_several: bool,
}

impl Namesakes {
    fn id_of(&self, entry: &Entry) -> Option<String> {
        let has_attempt =
            |(_, id): &&(String, _)| entry.attempt_id.is_some() && *id == entry.attempt_id;
        match entry.student_id.is_empty() {
            true => self
                .attempts
                .iter()
                .find(has_attempt)
                .map(|attempt| attempt.0.clone()),
            false => Some(student_key(&entry.student_id)),
        }
    }
}

/// Sorted by name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Roster(Vec<Namesakes>);

impl Roster {
    pub(super) fn new(entries: &[Entry], column_of: &dyn Fn(&Entry) -> u64) -> Self {
        let mut by_name = Vec::from_iter(
            entries
                .iter()
                .map(|entry| (student_key(&entry.student), entry)),
        );
        by_name.arrange_by(|a, b| a.0.cmp(&b.0));
        let namesakes = |group: &[(String, &Entry)]| {
            let entries = || group.iter().map(|(_, entry)| *entry);
            let with_id = || entries().filter(|entry| !entry.student_id.is_empty());
            let mut attempts = Vec::from_iter(
                with_id().map(|entry| (student_key(&entry.student_id), entry.attempt_id)),
            );
            attempts.arrange();
            attempts.dedup();
            let mut namesakes = Namesakes {
                name: group[0].0.clone(),
                are_several: attempts.first()?.0 != attempts.last()?.0,
                attempts,
            };
            let has_rival = entries()
                .filter(|entry| namesakes.id_of(entry).is_none())
                .any(|entry| with_id().any(|other| column_of(other) == column_of(entry)));
            namesakes.are_several |= has_rival;
            Some(namesakes)
        };
        let groups = by_name.chunk_by(|a, b| a.0 == b.0);
        Self(groups.filter_map(namesakes).collect())
    }

    fn namesakes(&self, name: &str) -> Option<&Namesakes> {
        let index = self
            .0
            .binary_search_by(|namesakes| namesakes.name.as_str().cmp(name));
        self.0.get(index.ok()?)
    }

    pub(super) fn key_of(&self, entry: &Entry) -> String {
        let name = student_key(&entry.student);
        match self.namesakes(&name).filter(|all| all.are_several) {
            Some(all) => format!("{name} {}", all.id_of(entry).unwrap_or_default()),
            None => name,
        }
    }

    pub(super) fn warning(&self, entry: &Entry) -> Option<NameWarning> {
        let all = self.namesakes(&student_key(&entry.student))?;
        match all.id_of(entry) {
            Some(_) => None,
            None if all.are_several => Some(NameWarning::Separate),
            None => entry
                .was_asked_for_id
                .then(|| NameWarning::Assumed(all.attempts[0].0.clone())),
        }
    }
}
