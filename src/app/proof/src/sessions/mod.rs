//! Random sessions: a seed becomes the text of a case that a real etcd and ours can both play.
//!
//! Most lines mean something, because a small model says what exists; some are wrong on purpose.
//! What etcd leaves open (the order of a map, chance in an id) is left out or masked, so that two
//! recordings of one session are equal. It must not know who plays a session, or what came out.

mod auth;
mod bulk;
mod cluster;
mod dice;
mod environment;
mod faults;
mod gateway;
mod known;
mod kv;
mod lease;
mod locks;
mod slots;
mod strain;
mod text;
mod topics;
mod txn;
mod watch;
mod wire;
mod wrong;

use text::SessionText;
use topics::Topics;

/// How many command lines a session has, about.
const LINES: usize = 30;

/// The session of a seed, in the language of recorded cases; `faults` gives it three members that
/// are killed, paused and started again.
pub fn session(seed: u64, faults: bool) -> String {
    let mut tale = SessionText::new(seed, faults);
    let topics = Topics::new(&mut tale.dice);
    while tale.lines() < LINES {
        if faults && tale.dice.percent(25) {
            faults::scene(&mut tale, &topics);
        } else {
            topics.step(&mut tale);
        }
    }
    close(&mut tale);
    tale.finish()
}

/// Ends what still runs, and looks at all that is left.
fn close(tale: &mut SessionText) {
    while let Some(job) = tale.known.jobs.pop() {
        watch::stop(tale, &job);
    }
    tale.surely("get --prefix '' -w json");
}

#[cfg(test)]
mod tests {
    use super::{LINES, session};
    use crate::recorded::{Action, Case};

    /// Goal: a session can be recorded and played. Method: many are read as cases.
    #[test]
    fn every_session_is_a_case() {
        for seed in 0..500 {
            for faults in [false, true] {
                let text = session(seed, faults);
                let case = Case::parse(&text).unwrap_or_else(|p| panic!("seed {seed}: {p}"));
                assert_eq!(case.shape().members, if faults { 3 } else { 1 });
                let runs = case.steps.iter();
                let runs = runs.filter(|s| matches!(s.action, Action::Run { .. }));
                assert!(runs.count() >= LINES / 2, "seed {seed}\n{text}");
                assert_eq!(text, session(seed, faults), "seed {seed}");
            }
        }
    }
}
