//! Turns the pauses of a session into `sleep` commands. A lesson's clock stops between commands, so a
//! pause is kept wherever the time can change a result.

use crate::{Session, model::JobKind, time::LeaseEvent};
use units::Micros;

/// A lesson's command may run for a minute at most.
const MAX_SLEEP_SECONDS: u64 = 50;

/// The longest pause that is kept for a fault or a running program. By then, every connection has timed out.
const MAX_PAUSE: Micros = Micros::from_secs(180);

/// The extra time for an election or expiry, because the lesson's cluster may be slower.
const MARGIN: Micros = Micros::from_secs(2);

/// The time from one input of a session to the next.
#[derive(Clone, Copy)]
pub(super) struct Wait {
    length: Micros,
    /// The time that the lesson needs for the elections and expiries that happened meanwhile.
    at_least: Micros,
}

impl Wait {
    /// Returns the wait from `from` until the next input, or else until the playhead.
    pub(super) fn new(session: &Session, from: Micros, next_input: Option<Micros>) -> Self {
        let (chronicle, until) = (
            &session.branches[session.current_branch].chronicle,
            next_input.unwrap_or(session.now()),
        );
        let elections = chronicle
            .elections
            .iter()
            .filter(|change| change.leader_term_and_index.is_some());
        let expiries = chronicle
            .leases
            .iter()
            .filter(|event| event.what == LeaseEvent::Expired);
        let events = elections
            .map(|change| change.at.stamp.time)
            .chain(expiries.map(|event| event.at.stamp.time));
        let needed = events
            .filter(|time| from < *time && *time <= until)
            .map(|time| time.since(from) + MARGIN);
        Self {
            length: next_input.unwrap_or(from).since(from),
            at_least: needed.max().unwrap_or_default(),
        }
    }
}

/// Keeps a lesson's clock in step with the session's, although it sleeps only for whole seconds.
pub(super) struct Pacer {
    /// The lesson's time at the latest input.
    input_at: Micros,
    /// The part of earlier waits that has not been slept yet.
    remainder: Micros,
}

impl Pacer {
    pub(super) fn new(lesson: &Session) -> Self {
        Self {
            input_at: lesson.now(),
            remainder: Micros::ZERO,
        }
    }

    /// Returns the `sleep` commands for a wait. `lesson` has just run the command before it.
    pub(super) fn sleeps(
        &mut self,
        lesson: &Session,
        wait: Wait,
    ) -> impl Iterator<Item = String> + use<> {
        let spent = lesson.now().since(self.input_at);
        let kept = (wait.length + self.remainder)
            .since(spent)
            .min(longest_relevant_pause(lesson));
        let rounded = (kept + Micros::from_ms(500)).as_secs();
        let seconds = rounded.max(wait.at_least.since(spent).0.div_ceil(1_000_000));
        self.remainder = kept.since(Micros::from_secs(seconds));
        self.input_at = lesson.now() + Micros::from_secs(seconds);
        (0..seconds)
            .step_by(MAX_SLEEP_SECONDS as usize)
            .map(move |slept| format!("sleep {}", (seconds - slept).min(MAX_SLEEP_SECONDS)))
    }
}

/// Returns the time after which a longer pause changes nothing in this cluster.
fn longest_relevant_pause(lesson: &Session) -> Micros {
    let has_fault = !lesson.health().troubles.is_empty()
        || lesson.world().links().any(|(.., link)| !link.is_healthy());
    let has_program = lesson
        .jobs()
        .iter()
        .any(|job| !matches!(job.kind, JobKind::Watching { .. }));
    let ttls = lesson
        .leases()
        .leases
        .into_iter()
        .map(|lease| Micros::from_secs(lease.ttl_seconds));
    ttls.chain((has_fault || has_program).then_some(MAX_PAUSE))
        .max()
        .unwrap_or_default()
}
