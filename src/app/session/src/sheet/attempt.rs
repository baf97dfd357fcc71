//! What a student did in a task: the visit as its script. Whoever reads that plays it, and judges
//! the cluster that it leaves.

use bytes::Bytes;

use crate::{
    Session,
    script::{Playback, Style, Visit},
    task::{Harm, OPENS, Task, Verdict},
};
use units::{Micros, StateHash};

/// The highest number of things that are missing or were lost; as many are missing where a script
/// leads to no cluster of the task.
pub(super) const MISSING_MAX: u64 = 1_000;

/// Nobody sits at a task for longer; whoever plays it again has to wait for all its branches.
pub(super) const SECONDS_MAX: u64 = 4 * 3_600;

/// What somebody did in a task.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The visit that was in the task's world, up to the moment looked at.
    pub script: String,
    /// The file that [`Task::database`] names.
    pub database: Option<Bytes>,
}

impl Attempt {
    /// Bytes of a script: some thousand lines.
    pub const BYTES_MAX: usize = 100_000;

    /// The script of a visit; none if it is too long to be handed in.
    pub fn script(session: &Session) -> Option<String> {
        let visit = session.visit().filter(is_short)?;
        let script = visit.write(Style::Readable);
        (script.len() <= Self::BYTES_MAX).then(|| script.trim_end().to_owned())
    }

    /// Over what was done.
    pub(super) fn digest(&self) -> u64 {
        StateHash::new().bytes(self.script.as_bytes()).finish()
    }

    /// The verdict in numbers: what is missing, seconds, keys lost, members thrown out, seconds in
    /// which nobody could write.
    pub(super) fn measure(&self, task: Task) -> Vec<u64> {
        let session = self.play(task);
        let verdict = session.and_then(|session| session.verdict());
        let Some(Verdict {
            open, harm, taken, ..
        }) = verdict
        else {
            return vec![MISSING_MAX, 0, 0, 0, 0];
        };
        let [mut keys, mut removed, mut silent] = [0; 3];
        for harm in harm {
            match harm {
                Harm::Keys(lost, _) => keys += lost as u64,
                Harm::Removed(_) => removed += 1,
                Harm::Silent(seconds) => silent += seconds,
                // A sheet has no column for it.
                Harm::StartedEmpty => {}
            }
        }
        vec![open.len() as u64, taken.as_secs(), keys, removed, silent]
    }

    /// Where the script leads, if it begins with what broke the task's cluster.
    fn play(&self, task: Task) -> Option<Session> {
        let mut playback = Playback::new(&self.script).ok()?;
        if !is_short(playback.visit()) {
            return None;
        }
        if let Some(file) = &self.database {
            playback.lend(file);
        }
        while !playback.go_on(u64::MAX).ok()? {}
        let session = playback.session();
        let opened = task.open(self.database.clone()).ok()?;
        begins(&session, &opened).then_some(session)
    }
}

fn is_short(visit: &Visit) -> bool {
    let mut ends = visit.branches.iter().map(|branch| branch.end.time);
    ends.all(|end| end <= Micros::from_secs(SECONDS_MAX))
}

/// Whether all that was done in the one visit was done first in the other, and the rest once the
/// task was open.
fn begins(session: &Session, opened: &Session) -> bool {
    let [done, first] = [session, opened].map(|visit| &visit.branches[visit.looked].entries);
    let same = first.iter().zip(done.iter());
    session.world().config() == opened.world().config()
        && done.len() >= first.len()
        && same
            .into_iter()
            .all(|(one, other)| one.action == other.action)
        && done
            .get(first.len())
            .is_none_or(|next| next.stamp.time >= OPENS)
}
