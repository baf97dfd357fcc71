//! What the user has submitted in a challenge, and whether they gave up. Both outlive a reload.

use std::rc::Rc;

use crate::screens::{saved_progress::SavedProgress, session_local::SessionLocal};
use session::{
    Navigation, Position, Seek, Stamp,
    task::{Task, TaskResult},
};
use ui_host::host::{Host, Session};
use units::Micros;

/// The panel state with the position and the state hash of the latest submission.
const SUBMISSION_KEY: &str = "challenge-submission";

/// A graded moment of the session.
pub(super) struct Submission {
    pub(super) session: Session,
    pub(super) result: Rc<TaskResult>,
}

thread_local! {
    /// The submission that the panel state describes, with that state. Finding it takes a replay.
    static FOUND: SessionLocal<(String, Option<Rc<Submission>>)> = SessionLocal::default();
}

impl Submission {
    fn of(session: Session) -> Option<Rc<Self>> {
        let result = Rc::new(session.task_result()?);
        Some(Rc::new(Self { session, result }))
    }

    /// Grades the active session at its playhead, and saves that moment with the session.
    pub(super) fn make(host: &Host) -> Option<Rc<Self>> {
        let submission = Self::of(host.read(Session::clone))?;
        let Position { stamp, inputs } = submission.session.position();
        let hash = submission.session.hash();
        let state = format!("{} {} {inputs} {hash}", stamp.time.0, stamp.events);
        host.set_panel_state(SUBMISSION_KEY, state.clone());
        FOUND.with(|found| found.update(host, |found| *found = (state, Some(submission.clone()))));
        Some(submission)
    }

    pub(super) fn withdraw(host: &Host) {
        host.set_panel_state(SUBMISSION_KEY, String::new());
    }

    pub(super) fn latest(host: &Host) -> Option<Rc<Self>> {
        let state = host.panel_state(SUBMISSION_KEY);
        FOUND.with(|found| {
            if found.get(host).0 != state {
                let submission = host.read(|session| Self::find(session, &state));
                found.update(host, |found| *found = (state, submission));
            }
            found.get(host).1
        })
    }

    /// The hash identifies the branch, which the user may have left or renamed since.
    fn find(session: &Session, state: &str) -> Option<Rc<Self>> {
        let mut numbers = state.split(' ').map(|number| number.parse::<u64>().ok());
        let mut next = || numbers.next().flatten();
        let stamp = Stamp {
            time: Micros(next()?),
            events: next()?,
        };
        let (inputs, hash) = (usize::try_from(next()?).ok()?, next()?);
        let mut names = [session.branch_name()]
            .into_iter()
            .chain(session.branch_names());
        names.find_map(|name| {
            let (mut copy, name) = (session.clone(), name.to_owned());
            copy.navigate(Navigation::Switch { name }).ok()?;
            copy.seek(Seek::At(Position { stamp, inputs })).ok()?;
            (copy.hash() == hash).then(|| Self::of(copy))?
        })
    }
}

/// This is in the user's progress rather than the session, because the solution also works in a new session.
fn gave_up_key(task: Task) -> String {
    format!("gave-up-{task}")
}

pub(super) fn record_giving_up(task: Task) {
    SavedProgress::load().record_step_count(&gave_up_key(task), 1);
}

pub(super) fn has_given_up(task: Task) -> bool {
    SavedProgress::load().stored_step_count(&gave_up_key(task)) > 0
}
