//! A student's attempt at a challenge, stored as a script. To verify a submission, the script is
//! replayed and the resulting cluster is evaluated.

use bytes::Bytes;

use crate::{
    Session,
    script::{Playback, Script, Style},
    task::{Harm, START_TIME, Task, TaskResult},
};
use units::{Micros, StateHash};

/// The upper bound for counts of unmet goals, lost keys and removed members. It is also the number
/// of unmet goals reported for a script that does not reproduce the challenge's cluster.
pub(super) const COUNT_MAX: u64 = 1_000;

/// The maximum virtual time of an attempt in seconds. It limits the cost of verification, which
/// replays every branch.
pub(super) const SECONDS_MAX: u64 = 4 * 3_600;

/// A student's attempt at a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Attempt {
    /// The script of the student's session in the challenge's cluster, including the playhead
    /// position to evaluate.
    pub script: String,
    /// The contents of the file that [`Task::database_file_name`] names, if the challenge needs
    /// one.
    pub database: Option<Bytes>,
}

impl Attempt {
    /// The maximum size of an attempt's script in bytes, which allows a few thousand lines.
    pub const BYTES_MAX: usize = 100_000;

    /// Returns the session's script for submission, or `None` if the session is too long to submit.
    pub fn script_for_submission(session: &Session) -> Option<String> {
        let saved = session
            .without_passwords()
            .to_script()
            .filter(is_within_time_limit)?;
        let script = saved.to_text(Style::Readable);
        (script.len() <= Self::BYTES_MAX).then(|| script.trim_end().to_owned())
    }

    /// Returns a hash of the attempt's script.
    pub(super) fn script_hash(&self) -> u64 {
        StateHash::new().bytes(self.script.as_bytes()).finish()
    }

    /// Replays the attempt and returns its result as five numbers: unmet goals, seconds taken, keys
    /// lost, members removed, and seconds without a leader.
    pub(super) fn measure(&self, task: Task) -> Vec<u64> {
        let session = self.replay(task);
        let result = session.and_then(|session| session.task_result());
        let Some(TaskResult {
            open, harm, taken, ..
        }) = result
        else {
            return vec![COUNT_MAX, 0, 0, 0, 0];
        };
        let [mut keys, mut removed, mut leaderless_seconds] = [0; 3];
        for harm in harm {
            match harm {
                Harm::Keys(lost, _) => keys += lost as u64,
                Harm::Removed(_) => removed += 1,
                Harm::Silent(seconds) => leaderless_seconds += seconds,
                // Lab sheets have no measurement for this kind of damage.
                Harm::StartedEmpty => {}
            }
        }
        vec![
            open.len() as u64,
            taken.as_secs(),
            keys,
            removed,
            leaderless_seconds,
        ]
    }

    /// Replays the script. Returns `None` if the script is invalid, is too long, or does not start
    /// with the challenge's setup.
    fn replay(&self, task: Task) -> Option<Session> {
        let mut playback = Playback::new(&self.script).ok()?;
        if !is_within_time_limit(playback.script()) {
            return None;
        }
        if let Some(file) = &self.database {
            playback.supply_file(file);
        }
        while !playback.play_next_events(u64::MAX).ok()? {}
        let session = playback.into_session();
        let opened = task.open(self.database.clone()).ok()?;
        starts_with_task_setup(&session, &opened).then_some(session)
    }
}

fn is_within_time_limit(script: &Script) -> bool {
    let mut ends = script.branches.iter().map(|branch| branch.end.time);
    ends.all(|end| end <= Micros::from_secs(SECONDS_MAX))
}

/// Returns whether `session` has the same settings as `setup`, starts with the same inputs, and has
/// no further input before the challenge's start time.
fn starts_with_task_setup(session: &Session, setup: &Session) -> bool {
    let [inputs, setup_inputs] =
        [session, setup].map(|recording| &recording.branches[recording.current_branch].entries);
    let same = setup_inputs.iter().zip(inputs.iter());
    session.world().config().clone() == setup.world().config().clone()
        && inputs.len() >= setup_inputs.len()
        && same
            .into_iter()
            .all(|(one, other)| one.input == other.input)
        && inputs
            .get(setup_inputs.len())
            .is_none_or(|next| next.stamp.time >= START_TIME)
}
