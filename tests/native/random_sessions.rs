//! Tests that random sessions reach the same state after time travel and after replay from each of
//! their saved forms.

use proof::harness::visits::{check, check_determinism_with_script_transform};

/// The number of random sessions to check. `etcdscope time-travel --seeds 300` runs the full check.
const SEED_COUNT: u64 = 15;

#[test]
fn random_sessions_reach_the_same_state_after_rewind_and_replay() {
    let (mut branches, mut moments) = (0, 0);
    for seed in 0..SEED_COUNT {
        let compared = check(seed, None).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        branches += compared.branches;
        moments += compared.moments.len();
    }
    assert!(branches > 20, "some of them fork: {branches}");
    assert!(moments > 500, "there is something to compare: {moments}");
}

/// The comparison must notice even a small edit to the script, such as one changed value or one
/// extra Ctrl-C.
#[test]
fn replay_check_detects_a_modified_script() {
    for (number, from, to) in [(1, "put a 1", "put a 2"), (2, " $ ", " ^C\n+0 $ ")] {
        let mut changed = 0;
        for seed in 0..4 {
            let result = check_determinism_with_script_transform(seed, None, |text| {
                let modified = text.replacen(from, to, 1);
                changed += u32::from(modified != text);
                modified
            });
            assert_eq!(result.is_err(), changed > 0, "mutant {number}, seed {seed}");
            changed = 0;
        }
    }
}
