//! Checks every claim of the console, the explanations, the comparisons and the crash columns of seeded random
//! sessions. See `docs/testing.md`.
//!
//! The checker calls no code that chooses a sentence. It reads only the simulator's own [`record::Record`]: the
//! members' states and disks, and the messages between them and their clients. Each `match` on a sentence is
//! exhaustive, so a new sentence does not compile until it has a check.

/// Returns an error that names the condition, unless it holds.
macro_rules! require {
    ($($condition:expr),+ $(,)?) => {{
        $(if !$condition {
            return Err(format!("not true: {}", stringify!($condition)));
        })+
    }};
}

mod answers;
mod comparisons;
mod crashes;
mod elections;
mod events;
mod planted;
mod record;
mod rows;
mod sessions;
mod story;

use std::{collections::BTreeMap, ops::Range};

use explanation::{Explanation, Subject, explain, subjects};
use session::Session;
use units::{Rng, Say as _, Speech};
use what_if::{Crashes, Replay, Task as _, Timings};

use record::Record;
use sessions::{entries, pick, random_line, random_session};
use story::Story;

/// The reason why a claim is false.
type Check = Result<(), String>;

fn render(explanation: &Explanation) -> String {
    let speech = explanation.names.speech(Speech::ENGLISH);
    let rows = explanation
        .rows
        .iter()
        .map(|row| format!("\n  {} {}", row.at.0, row.step.say(speech)));
    explanation.answer.say(speech) + &String::from_iter(rows)
}

/// The false claims, and how many claims of each kind were checked.
#[derive(Default)]
struct Report {
    seed: u64,
    failures: Vec<String>,
    counts: BTreeMap<String, usize>,
}

impl Report {
    fn count(&mut self, kind: &str, claim: &dyn std::fmt::Debug) {
        let variant: String = format!("{claim:?}")
            .chars()
            .take_while(char::is_ascii_alphabetic)
            .collect();
        *self.counts.entry(format!("{kind}::{variant}")).or_default() += 1;
    }

    fn add(&mut self, check: Check, context: impl FnOnce() -> String) {
        self.failures.extend(
            check
                .err()
                .map(|error| format!("seed {}: {error}\n{}", self.seed, context())),
        );
    }

    fn check_explanation(
        &mut self,
        session: &Session,
        record: &Record,
        subject: Subject,
    ) -> Explanation {
        let explanation = explain(session, &subject);
        self.count("Answer", &explanation.answer);
        explanation
            .rows
            .iter()
            .for_each(|row| self.count("Step", &row.step));
        let check = Story::new(record, subject).check(&explanation);
        self.add(check, || format!("{subject:?}\n{}", render(&explanation)));
        explanation
    }

    fn check_comparison(&mut self, session: &Session, record: &Record, replay: &Replay) -> Record {
        let replayed = Record::of(replay.session());
        let comparison = replay.comparison().expect("the replay has finished");
        comparison
            .effects
            .iter()
            .for_each(|effect| self.count("Effect", effect));
        let check = comparisons::check((session, record), (replay, &replayed), comparison);
        self.add(check, || {
            format!("{}: {:?}", replay.change(), comparison.effects)
        });
        replayed
    }

    fn check_crashes(&mut self, session: &Session, record: &Record, subject: Subject) {
        let crashes = Crashes::new(session, &subject, &explain(session, &subject))
            .expect("the write can be replayed")
            .finish();
        for (index, crash) in crashes.crashes().iter().enumerate() {
            let Some(result) = &crash.result else {
                continue;
            };
            self.count("Survival", &result.survival);
            let replay = crashes
                .replay(session, index)
                .expect("the crash exists")
                .finish();
            let replayed = self.check_comparison(session, record, &replay);
            let Some(played) = replay
                .focus()
                .map(|(entry, request)| subjects(replay.session(), entry)[request])
            else {
                self.add(Err("the played write has no entry".to_owned()), || {
                    format!("{crash:?}")
                });
                continue;
            };
            let explanation = self.check_explanation(replay.session(), &replayed, played);
            let check = crashes::check(
                &Story::new(&replayed, played),
                (record, crashes.leader().claim.0),
                (crash.step, result),
            );
            self.add(check, || format!("{crash:?}\n{}", render(&explanation)));
        }
    }

    fn check_timings(&mut self, session: &Session, record: &Record, subject: Subject) {
        let mut timings = Timings::new(session, &subject).expect("the subject can be replayed");
        while timings.count() < 2 && timings.advance() {}
        let tally = timings
            .tallies()
            .into_iter()
            .find(|tally| tally.count > 0)
            .expect("replays have finished");
        self.count("Outcome", &tally.outcome);
        let replay = timings
            .replay(session, tally.example.expect("it has happened"))
            .finish();
        let replayed = self.check_comparison(session, record, &replay);
        let played = replay
            .focus()
            .map(|(entry, request)| subjects(replay.session(), entry)[request]);
        self.add(
            crashes::check_outcome((&replayed, replay.pairing().fork()), played, &tally.outcome),
            || format!("{subject:?}: {tally:?}"),
        );
    }

    fn check_seed(&mut self, seed: u64) {
        let (session, mut rng) = random_session(seed);
        let (record, hash) = (Record::of(&session), session.hash());
        let (mut writes, mut varied, mut editable) = (Vec::new(), Vec::new(), Vec::new());
        self.seed = seed;
        for entry in entries(&session) {
            let all = subjects(&session, entry.id);
            if let Some(event) = entry.content.event() {
                self.count("Event", event);
                self.add(events::check(&record, &entry, all.last()), || {
                    format!("{event:?} at {:?}", entry.at)
                });
            }
            for subject in all {
                let explanation = self.check_explanation(&session, &record, subject);
                writes.extend(Crashes::applies_to(&subject, &explanation).then_some(subject));
                varied.extend(Timings::applies_to(&session, &subject).then_some(subject));
                if let Some(cause) = explanation.rows.iter().rev().find_map(|row| row.cause) {
                    self.check_explanation(&session, &record, cause);
                }
            }
            editable.extend(
                session
                    .editable_entry(entry.id)
                    .filter(|id| *id == entry.id),
            );
        }
        let choose = |rng: &mut Rng, all: &[Subject]| (!all.is_empty()).then(|| *pick(rng, all));
        for text in [
            String::new(),
            random_line(&mut rng, session.world().nodes().len()),
        ] {
            let replay = Replay::of_edit(&session, *pick(&mut rng, &editable), &text)
                .expect("the entry can be edited");
            self.check_comparison(&session, &record, &replay.finish());
        }
        choose(&mut rng, &writes)
            .into_iter()
            .for_each(|write| self.check_crashes(&session, &record, write));
        choose(&mut rng, &varied)
            .into_iter()
            .for_each(|subject| self.check_timings(&session, &record, subject));
        assert_eq!(session.hash(), hash, "seed {seed}");
    }
}

/// Returns the range in `TRUTH_SEEDS`, such as `0..2000`, or else that of the tier.
#[expect(
    clippy::disallowed_methods,
    reason = "the environment only selects seeds"
)]
fn seeds() -> Range<u64> {
    let is_full = std::env::var("TEST_TIER").is_ok_and(|tier| tier != "default");
    let text = std::env::var("TRUTH_SEEDS")
        .unwrap_or_else(|_| if is_full { "0..100" } else { "0..7" }.to_owned());
    let (first, end) = text.split_once("..").expect("TRUTH_SEEDS is a range");
    first.parse().expect("the start is a number")..end.parse().expect("the end is a number")
}

#[test]
#[expect(
    clippy::disallowed_macros,
    reason = "--no-capture shows what was checked"
)]
fn every_claim_of_a_random_session_is_true() {
    let mut report = Report::default();
    seeds().for_each(|seed| report.check_seed(seed));
    println!("{:?}", report.counts);
    assert!(
        report.failures.is_empty(),
        "{} false claims:\n\n{}",
        report.failures.len(),
        report.failures.join("\n\n")
    );
    assert!(
        report.counts.len() > 60 || seeds().count() < 7,
        "only {} kinds of claim were made",
        report.counts.len()
    );
}
