//! Fuzz tests: no input may make a parser panic or hang.
//!
//! Each target has tokens, from which inputs are built, and examples, which are mutated. A failing
//! input is saved in `tests/data/fuzz-corpus/TARGET` and replayed on every run. To fuzz for longer than
//! CI does:
//!
//! ```sh
//! HOSTILE_SECONDS=1800 cargo test --release --test native malformed_input -- --nocapture
//! ```

mod generate;
mod go_and_snapshot_targets;
mod targets;

use std::{
    fs,
    panic::{AssertUnwindSafe, catch_unwind},
    path::PathBuf,
    time::{Duration, Instant},
};

use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestError, TestRng, TestRunner};
use session::Session;
use units::StateHash;

use targets::{FuzzTarget, TARGETS};

/// The number of inputs that are generated for each target and seed.
const INPUTS_PER_SEED: u32 = 60;

fn corpus_dir(target: &FuzzTarget) -> PathBuf {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    root.join("tests/data/fuzz-corpus").join(target.name)
}

/// Replays the inputs that once caused a failure. Every corpus also has one valid input, so that a
/// missing directory is noticed.
#[test]
fn corpus_inputs_do_not_panic() {
    for target in TARGETS {
        let entries = fs::read_dir(corpus_dir(target));
        let entries = entries.unwrap_or_else(|error| panic!("inputs of {}: {error}", target.name));
        let mut input_count = 0;
        for entry in entries {
            let path = entry.expect("the directory is readable").path();
            (target.run)(&fs::read(&path).expect("the corpus file is readable"));
            input_count += 1;
        }
        assert!(input_count > 0, "{} keeps no input", target.name);
    }
}

/// Runs `target` on the inputs generated from `seed`. On a panic, returns the shrunk input and the
/// panic message.
fn fuzz_target_with_seed(target: &FuzzTarget, seed: u64) -> Result<(), (Vec<u8>, String)> {
    let config = Config {
        cases: INPUTS_PER_SEED,
        failure_persistence: None,
        max_shrink_iters: 2_000,
        ..Config::default()
    };
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &bytes);
    let mut runner = TestRunner::new_with_rng(config, rng);
    let result = runner.run(&generate::input_strategy(target), |input| {
        catch_unwind(AssertUnwindSafe(|| (target.run)(&input))).map_err(|panic| {
            let text = panic.downcast_ref::<String>().cloned();
            let text = text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned()));
            TestCaseError::fail(text.unwrap_or_default())
        })
    });
    match result {
        Ok(()) => Ok(()),
        Err(TestError::Fail(message, input)) => Err((input, message.to_string())),
        Err(TestError::Abort(message)) => Err((Vec::new(), message.to_string())),
    }
}

/// No user input, link or file may crash the web app. By default this test uses a fixed seed. With
/// `HOSTILE_SECONDS`, it tries further seeds for that long.
#[test]
fn generated_inputs_do_not_panic_any_parser() {
    let seconds = std::env::var("HOSTILE_SECONDS").ok();
    let seconds: Option<u64> = seconds.and_then(|second| second.parse().ok());
    let end = seconds.map(|second| Instant::now() + Duration::from_secs(second));
    let (mut seed, mut input_count, mut failures) = (0, 0_u64, Vec::new());
    loop {
        for target in TARGETS {
            if let Err((input, message)) = fuzz_target_with_seed(target, seed) {
                let mut hash = StateHash::new();
                let path = corpus_dir(target).join(format!("{:016x}", hash.bytes(&input).finish()));
                fs::create_dir_all(corpus_dir(target))
                    .expect("the corpus directory can be created");
                fs::write(&path, &input).expect("the corpus directory is writable");
                failures.push(format!("{}: {message}", path.display()));
            }
            input_count += u64::from(INPUTS_PER_SEED);
        }
        seed += 1;
        if end.is_none_or(|end| Instant::now() >= end) || failures.len() > 20 {
            break;
        }
    }
    println!("{input_count} inputs, {} broke something", failures.len());
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The examples must be valid session scripts, or their mutations would only be noise.
#[test]
fn script_examples_are_valid_before_mutation() {
    let script = TARGETS.iter().find(|target| target.name == "script");
    for example in script.expect("the script target exists").examples {
        let played = Session::from_script(example).map(|session| session.now());
        assert!(played.is_ok(), "{played:?}: {example}");
    }
}

/// Checks that the fuzzer can fail, with a target that panics when a token occurs twice.
#[test]
fn fuzzer_finds_and_shrinks_a_failing_input() {
    let target = FuzzTarget {
        name: "glass",
        tokens: &["stone", "feather"],
        examples: &["feather feather"],
        run: |input| {
            let stones = input.windows(5).filter(|bytes| bytes == b"stone").count();
            assert!(stones < 2, "it broke");
        },
    };
    let found = (0..50).find_map(|seed| fuzz_target_with_seed(&target, seed).err());
    let (input, message) = found.expect("some seed finds the failure");
    assert_eq!(
        input.windows(5).filter(|bytes| bytes == b"stone").count(),
        2
    );
    assert!(input.len() <= 12, "{input:?}");
    assert!(message.contains("it broke"), "{message}");
}
