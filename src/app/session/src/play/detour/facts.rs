//! Checks a caption against a session, by comparing the session with the reference run. Only what the
//! caption declares, draws or names in a command is compared, so that the reader remains free to change
//! everything else.

use crate::{
    Session,
    analysis::newest_state,
    play,
    view::{LineKind, Power},
};
use lesson::{CaptionCondition, Dependencies, Lesson, LessonLine, Picture};
use units::Micros;

/// The reason why a caption does not fit a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    /// This key has another value, is missing, or should not exist.
    Key(String),
    /// Other members are down or cut off.
    Members,
    /// The leader or its term differs.
    Leader,
    /// The history was compacted further.
    Compaction,
    /// A command has another result, or an awaited event does not happen.
    Result,
}

/// What a stage or a step relies on.
pub(crate) struct Caption<'a> {
    dependencies: &'a Dependencies,
    commands: &'a [LessonLine],
    shows_members: bool,
    conditions: &'a [CaptionCondition],
}

/// Returns whether `text` contains `word`, other than as part of a longer word.
fn mentions(text: &str, word: &str) -> bool {
    let is_letter = |ch: char| ch.is_ascii_alphanumeric();
    !word.is_empty()
        && text.match_indices(word).any(|(at, _)| {
            !text[..at].ends_with(is_letter) && !text[at + word.len()..].starts_with(is_letter)
        })
}

fn is_listed(list: &[String], text: &str) -> bool {
    list.iter().any(|listed| listed == text)
}

fn printed_since(session: &Session, since: Micros) -> Vec<&str> {
    let mut printed = Vec::new();
    for (_, transcript) in session.scene.transcripts() {
        let lines = transcript
            .lines_from(0)
            .filter(|line| line.time >= since && line.kind == LineKind::Out);
        printed.extend(lines.map(|line| line.text.as_str()));
    }
    printed
}

impl<'a> Caption<'a> {
    pub(crate) fn of(lesson: &'a Lesson, index: usize) -> Self {
        let (dependencies, commands, pictures, conditions) = match lesson.stages().nth(index) {
            Some((_, stage)) => (
                &stage.dependencies,
                &[][..],
                std::slice::from_ref(&stage.picture),
                &stage.conditions,
            ),
            None => {
                let step = &lesson.steps[index];
                (
                    &step.dependencies,
                    &step.lines[..],
                    &step.shown[..],
                    &step.conditions,
                )
            }
        };
        let shows_members = dependencies.members
            || pictures
                .iter()
                .any(|picture| matches!(picture, Picture::Cluster | Picture::Log));
        Self {
            dependencies,
            commands,
            shows_members,
            conditions,
        }
    }

    /// Makes [`Self::compare`] check the members, whether or not the caption depends on them.
    pub(crate) fn with_members(self) -> Self {
        Self {
            shows_members: true,
            ..self
        }
    }

    /// Returns whether the `while` conditions of the introduction, or of the result, are true.
    pub(crate) fn holds(&self, session: &Session, is_result: bool) -> bool {
        self.conditions.iter().all(|condition| {
            condition.is_result != is_result || play::has_happened(session, &condition.expect)
        })
    }

    /// Finds something that the caption depends on, and that differs from each of the `expected` states.
    pub(crate) fn compare(
        &self,
        session: &Session,
        expected: &[Session],
    ) -> Result<(), Difference> {
        let differs = |fact: &dyn Fn(&Session) -> u64| {
            expected.iter().all(|state| fact(state) != fact(session))
        };
        let faults = |state: &Session| {
            let cluster = state.cluster();
            let down = cluster
                .members
                .iter()
                .filter(|member| member.power != Power::Up)
                .count();
            let cut = cluster
                .links
                .iter()
                .filter(|link| link.cut_since.is_some())
                .count();
            u64::from_le_bytes([
                cluster.members.len() as u8,
                down as u8,
                cut as u8,
                0,
                0,
                0,
                0,
                0,
            ])
        };
        if self.shows_members && differs(&faults) {
            return Err(Difference::Members);
        }
        let leader = |state: &Session| state.cluster().leader.map_or(0, |index| index as u64 + 1);
        let term = |state: &Session| {
            state
                .cluster()
                .members
                .iter()
                .map(|member| member.term.0)
                .max()
                .unwrap_or(0)
        };
        if (self.dependencies.leader && differs(&leader))
            || (self.dependencies.term && differs(&term))
        {
            return Err(Difference::Leader);
        }
        let Some(last) = expected.last().and_then(|state| newest_state(&state.scene)) else {
            return Ok(());
        };
        for key in last.store.keys(b"") {
            let name = String::from_utf8_lossy(key);
            let value =
                |state: &Session| Some(newest_state(&state.scene)?.store.get(key)?.value.clone());
            let fits = |state: &Session| match (value(state), value(session)) {
                (Some(wanted), Some(found)) => {
                    wanted == found
                        || !is_listed(&self.dependencies.values, &String::from_utf8_lossy(&wanted))
                }
                (wanted, found) => wanted == found,
            };
            if !expected.iter().any(fits)
                && (is_listed(&self.dependencies.keys, &name)
                    || self.commands.iter().any(|line| mentions(&line.text, &name)))
            {
                return Err(Difference::Key(name.into_owned()));
            }
        }
        Ok(())
    }

    /// Returns whether the session has printed, since `since`, each line that the script prints and
    /// that the caption depends on.
    pub(crate) fn has_quoted_output(
        &self,
        session: &Session,
        since: Micros,
        [before, after]: &[Session; 2],
    ) -> bool {
        let (printed, wanted) = (
            printed_since(session, since),
            printed_since(after, before.now() + Micros(1)),
        );
        wanted
            .iter()
            .all(|line| !is_listed(&self.dependencies.output, line) || printed.contains(line))
    }
}
