//! Counterfactual tests for the reasons that Raft gives for rejections. Each rejected input is
//! replayed with only the stated cause changed ("flipped"), and must then be accepted.

mod effect;
mod flip_cause;
mod helpers;
mod random_walk;

use std::collections::{BTreeMap, BTreeSet};

use raft::Decision;

use effect::blocked_effect_occurred;
use flip_cause::flip_rejection_cause;
use random_walk::{RandomWalk, RejectedInput};

/// The kinds of Raft rejection that these tests skip because they have no cause that could be
/// removed. Each entry is the kind's name and the reason for skipping it.
const EXEMPT_KINDS: &[(&str, &str)] = &[];

/// For each kind of Raft rejection, the minimum number of cases in which removing the stated cause
/// ("flipping" it) must make the input succeed.
const MIN_FLIPS_PER_KIND: u32 = 5;
const MAX_FLIPS_PER_KIND: u32 = 60;

/// The outcomes of retrying one kind of Raft rejection with its stated cause removed ("flipped").
#[derive(Clone, Copy, Debug, Default)]
struct FlipCounts {
    flipped: u32,
    /// The number of cases in which removing the stated cause revealed another rejection, whose
    /// cause could not be removed.
    masked: u32,
    /// The number of cases in which no input without the stated cause could be built.
    skipped: u32,
}

/// Retries a rejected input with the cause stated in `reason` removed. If Raft then rejects it for
/// another reason, removes that cause too, until the operation takes effect. Records the outcome in
/// `counts`.
///
/// # Errors
/// Fails if the first retry gives the same rejection again, or gives neither the effect nor another
/// rejection.
fn check_flipped_rejection(
    rejected: &RejectedInput,
    reason: &Decision,
    counts: &mut FlipCounts,
) -> Result<(), String> {
    let Some(mut case) = flip_rejection_cause(&rejected.before, &rejected.input, reason) else {
        counts.skipped += 1;
        return Ok(());
    };
    let mut flipped_kinds = BTreeSet::from([reason.name()]);
    loop {
        let (raft, input) = case;
        let mut after = raft.clone();
        let _output = after.step(input.clone());
        let reasons = after.take_decisions();
        if blocked_effect_occurred(reason, &raft, &input, (&after, &reasons)) {
            counts.flipped += 1;
            return Ok(());
        }
        let rejections = reasons.iter().filter(|reason| reason.is_refusal());
        let next: Vec<_> = rejections
            .filter(|rejection| !flipped_kinds.contains(rejection.name()))
            .collect();
        let is_repeated = reasons
            .iter()
            .any(|decision| decision.name() == reason.name());
        if flipped_kinds.len() == 1 && (is_repeated || next.is_empty()) {
            let original_input = &rejected.input;
            return Err(format!(
                "{reason:?} by {original_input:?}: {input:?} gives {reasons:?}"
            ));
        }
        let next = next.iter().find_map(|decision| {
            flipped_kinds.insert(decision.name());
            flip_rejection_cause(&raft, &input, decision)
        });
        let Some(next) = next else {
            counts.masked += 1;
            return Ok(());
        };
        case = next;
    }
}

/// Runs the random walks and retries each rejected input with the stated cause removed. Returns the
/// counts by rejection kind, and one failure message for each kind that failed.
fn run_random_walks() -> (CountsByKind, BTreeMap<&'static str, String>) {
    let (mut kinds, mut failures) = (CountsByKind::new(), BTreeMap::new());
    for seed in 0..WALK_COUNT {
        let mut walk = RandomWalk::new(seed);
        for rejected in (0..STEPS_PER_WALK).flat_map(|_| walk.run_random_event()) {
            for reason in rejected
                .decisions
                .iter()
                .filter(|decision| decision.is_refusal())
            {
                if !reason.is_consistent() {
                    failures.insert(reason.name(), format!("is not true: {reason:?}"));
                }
                let counts = kinds.entry(reason.name()).or_default();
                if counts.flipped < MAX_FLIPS_PER_KIND
                    && let Err(error) = check_flipped_rejection(&rejected, reason, counts)
                {
                    failures.entry(reason.name()).or_insert(error);
                }
            }
        }
    }
    (kinds, failures)
}

type CountsByKind = BTreeMap<&'static str, FlipCounts>;

const WALK_COUNT: u64 = 250;
const STEPS_PER_WALK: usize = 800;

#[test]
fn rejected_input_succeeds_once_the_stated_reason_is_removed() {
    let (kinds, failures) = run_random_walks();
    assert!(failures.is_empty(), "{failures:#?} {kinds:#?}");
    let flipped: u32 = kinds.values().map(|kind| kind.flipped).sum();
    assert!(flipped >= 1000, "{flipped} of {kinds:#?}");
    let known = crate::raft_scenarios::all_scenario_decisions();
    let known: BTreeSet<_> = known
        .iter()
        .filter(|decision| decision.is_refusal())
        .map(Decision::name)
        .collect();
    let often = kinds
        .iter()
        .filter(|(_, counts)| counts.flipped >= MIN_FLIPS_PER_KIND);
    let mut covered: BTreeSet<_> = often.map(|(name, _)| *name).collect();
    for (name, _) in EXEMPT_KINDS {
        assert!(covered.insert(name), "{name} is listed, but can be turned");
    }
    assert_eq!(covered, known, "{kinds:#?}");
    for (name, counts) in &kinds {
        assert!(counts.masked <= counts.flipped, "{name}: {counts:?}");
    }
}
