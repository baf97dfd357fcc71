//! Property tests that any session replays from its script. They cover every kind of input, with
//! text that could be mistaken for script syntax.

use super::*;
use proof::harness::visits::Inputs;
use proptest::{
    collection::vec,
    prelude::{TestCaseError, any, prop_assert, prop_assert_eq},
    sample::select,
    test_runner::{Config, RngAlgorithm, TestRng, TestRunner},
};
use session::script::{InputKeyword, Playback, Script, Style};

/// The number of random sessions to test. Each has fewer than 12 inputs.
const PROPTEST_CASES: u32 = 200;

/// An input kind and the seed from which its values are generated.
type InputSeed = (InputKeyword, u64);

/// Applies `inputs` to a cluster generated from the seed `world_seed`, without waiting for
/// responses. For even seeds, a `cat` command is reading stdin when the inputs start.
fn session_from_inputs(world_seed: u64, inputs: &[InputSeed]) -> Session {
    let generator = |seed| Inputs {
        rng: Rng::new(seed),
        of_traps: true,
    };
    let mut session = Session::new(generator(world_seed).random_config(world_seed));
    if world_seed.is_multiple_of(2) {
        submit(&mut session, SHELL, "cat");
        advance(&mut session, Micros::from_ms(5));
    }
    for (keyword, seed) in inputs {
        let input = generator(*seed).generate_input(*keyword, &session);
        // Rejected inputs are not recorded, so the result can be ignored.
        let _result = session.apply_input(input);
        advance(&mut session, Micros(seed % 3 * 700));
    }
    session
}

fn check_round_trip(session: &Session) -> Result<(), TestCaseError> {
    let recording = session
        .to_script()
        .expect("the session has its full history");
    for style in [Style::Readable, Style::Short] {
        let text = recording.to_text(style);
        let mut parsed = Script::parse(&text);
        let mut playback = Playback::new(&text).expect("the script parses");
        for file in recording
            .borrowed_files()
            .filter_map(|file| file.content.as_ref())
        {
            let was_accepted = parsed.as_mut().is_ok_and(|parsed| parsed.supply_file(file));
            prop_assert_eq!(was_accepted, playback.supply_file(file));
        }
        prop_assert_eq!(parsed.as_ref(), Ok(&recording), "{}", text);
        while !playback
            .play_next_events(u64::MAX)
            .expect("the recorded inputs replay")
        {}
        prop_assert!(!playback.has_hash_mismatch(), "{}", text);
        let replayed = playback.into_session();
        prop_assert_eq!(replayed.hash(), session.hash(), "{}", text);
    }
    Ok(())
}

fn deterministic_runner(cases: u32) -> TestRunner {
    let config = Config {
        cases,
        failure_persistence: None,
        ..Config::default()
    };
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &[7; 32]);
    TestRunner::new_with_rng(config, rng)
}

#[test]
fn random_input_sequences_round_trip_through_scripts() {
    let input = (select(InputKeyword::ALL), any::<u64>());
    let strategy = (any::<u64>(), vec(input, 0..12));
    let run = deterministic_runner(PROPTEST_CASES).run(&strategy, |(world, inputs)| {
        check_round_trip(&session_from_inputs(world, &inputs))
    });
    run.unwrap_or_else(|failure| panic!("{failure}"));
}

/// Tests each kind of input separately, so that none goes untested because the random test never
/// picks it or the session always rejects it.
#[test]
fn every_input_kind_round_trips_through_scripts() {
    for keyword in InputKeyword::ALL {
        let sessions = (0..100).map(|seed| session_from_inputs(seed, &[(*keyword, seed)]));
        let has_input = |session: &Session| {
            session
                .inputs()
                .any(|input| InputKeyword::for_input(input) == *keyword)
        };
        let accepted: Vec<Session> = sessions.filter(has_input).take(10).collect();
        assert!(!accepted.is_empty(), "{keyword:?} is always refused");
        for session in accepted {
            check_round_trip(&session).unwrap_or_else(|failure| panic!("{keyword:?}: {failure}"));
        }
    }
}
