//! Checks determinism with random sessions. A session must have the same state at the same
//! position, whether it runs live or is replayed from its script, whatever the size of the time
//! steps, and however the user seeks through it. This module must not depend on files or real
//! clocks.

mod faults;
mod inputs;

pub use faults::FaultKind;
pub use inputs::Inputs;

use bytes::Bytes;
use session::{
    Navigation, Position, Refusal, Seek, Session, link,
    script::{Playback, Style},
};
use sim::Config;
use units::{Micros, Rng};

/// The number of random actions in one session.
const ACTIONS_PER_SESSION: u64 = 45;

/// The number of events between hash comparisons. The hash is also compared after every input.
const HASH_INTERVAL_EVENTS: u64 = 100;

/// The number of randomly chosen positions whose state hash is checked twice: after seeking there,
/// and again after seeking away and back.
const RANDOM_SEEK_COUNT: usize = 30;

/// One in this many sessions runs long enough to save several checkpoints, which are the copies of
/// the simulation state that seeking starts from.
const LONG_SESSION_INTERVAL: u64 = 4;

/// A position in a session and the state hash at that position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The name of the branch.
    pub branch: String,
    /// The position within the branch.
    pub at: Position,
    pub hash: u64,
}

/// A random session that passed the determinism checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckedSession {
    /// The session's script in the compact format used for share links, with all file contents
    /// included.
    pub text: String,
    /// The positions and hashes sampled while first replaying the script.
    pub moments: Vec<Moment>,
    pub branches: usize,
    /// The state hash at the session's final playhead position.
    pub hash: u64,
}

/// Runs the random session for `seed` in several ways and checks that the states match. `nodes`
/// sets the number of members, which is otherwise derived from the seed.
///
/// # Errors
/// Returns a message that describes the first mismatch.
pub fn check(seed: u64, nodes: Option<u32>) -> Result<CheckedSession, String> {
    check_determinism_with_script_transform(seed, nodes, |text| text)
}

/// Like `check`, but passes the session's script through `transform` before replaying it.
///
/// # Errors
/// Returns a message that describes the first mismatch.
pub fn check_determinism_with_script_transform(
    seed: u64,
    nodes: Option<u32>,
    transform: impl FnOnce(String) -> String,
) -> Result<CheckedSession, String> {
    let mut session = run_random_session(seed, nodes, None);
    let stepped = run_random_session(seed, nodes, Some(Rng::new(seed ^ 0xc07)));
    ensure_same_hash(
        "state hash with smaller time steps",
        session.hash(),
        stepped.hash(),
    )?;
    let saved = session
        .to_script()
        .ok_or("the session's history was unexpectedly discarded")?;
    if stepped.to_script().as_ref() != Some(&saved) {
        return Err("running with smaller time steps recorded different inputs".to_owned());
    }
    let text = transform(saved.to_text(Style::Short));
    let text = link::validate_script(text.into_bytes()).map_err(|error| error.to_string())?;
    let files = saved
        .borrowed_files()
        .filter_map(|file| file.content.as_ref());
    let (moments, replayed) = replay_with_hashes(&text, files)?;
    ensure_same_hash(
        "state hash after replaying the script",
        session.hash(),
        replayed.hash(),
    )?;
    if replayed.to_script().as_ref() != Some(&saved) {
        return Err("replaying the script produced a different session".to_owned());
    }
    let hash = session.hash();
    let ends = branch_end_hashes(&mut session)?;
    check_hashes_after_seeking(&mut session, &moments, &mut Rng::new(seed ^ 0x7e1))?;
    for (name, expected) in &ends {
        ensure_same_hash(
            name,
            *expected,
            seek_and_hash(&mut session, name, Seek::Now)?,
        )?;
    }
    Ok(CheckedSession {
        text: saved.with_files_inlined().to_text(Style::Short),
        moments,
        branches: ends.len(),
        hash,
    })
}

fn ensure_same_hash(label: &str, expected: u64, actual: u64) -> Result<(), String> {
    if expected == actual {
        return Ok(());
    }
    Err(format!(
        "{label}: expected {expected:016x}, got {actual:016x}"
    ))
}

/// Replays a script and samples the state hash after every input and every `HASH_INTERVAL_EVENTS`
/// events. Returns the samples and the replayed session.
fn replay_with_hashes<'a>(
    text: &str,
    files: impl Iterator<Item = &'a Bytes>,
) -> Result<(Vec<Moment>, Session), String> {
    let mut moments: Vec<Moment> = Vec::new();
    let mut playback = Playback::new(text).map_err(|error| error.to_string())?;
    files.for_each(|file| _ = playback.supply_file(file));
    while !playback
        .play_next_events(1)
        .map_err(|error| error.to_string())?
    {
        let session = playback.current_session();
        let (branch, at) = (session.branch_name(), session.position());
        let near = moments.last().is_some_and(|last| {
            let same = last.branch == branch && last.at.inputs == at.inputs;
            same && at.stamp.events.abs_diff(last.at.stamp.events) < HASH_INTERVAL_EVENTS
        });
        if !near {
            moments.push(Moment {
                branch: branch.to_owned(),
                at,
                hash: session.hash(),
            });
        }
    }
    Ok((moments, playback.into_session()))
}

/// Returns the name and final state hash of each branch.
fn branch_end_hashes(session: &mut Session) -> Result<Vec<(String, u64)>, String> {
    let names: Vec<String> = session.branch_names().map(str::to_owned).collect();
    let end = |name: String| Ok((name.clone(), seek_and_hash(session, &name, Seek::Now)?));
    names.into_iter().map(end).collect()
}

/// Seeks to each sampled position in `moments`, in order, and checks the state hash there. Then
/// checks random positions twice: after seeking there, and again after seeking away and back.
fn check_hashes_after_seeking(
    session: &mut Session,
    moments: &[Moment],
    rng: &mut Rng,
) -> Result<(), String> {
    let check_moment = |session: &mut Session, moment: &Moment| {
        let Moment { branch, at, hash } = moment;
        let label = format!("state hash at event {} of branch {branch}", at.stamp.events);
        ensure_same_hash(
            &label,
            *hash,
            seek_and_hash(session, branch, Seek::At(*at))?,
        )
    };
    if let Some(Moment { branch, .. }) = moments.first() {
        seek_and_hash(session, branch, Seek::To(Micros::ZERO))?;
    }
    moments
        .iter()
        .try_for_each(|moment| check_moment(session, moment))?;
    for _ in 0..RANDOM_SEEK_COUNT.min(moments.len()) {
        let moment = &moments[random_index(rng, moments.len())];
        check_moment(session, moment)?;
        let seek =
            [Seek::Back, Seek::Forward, Seek::To(moment.at.stamp.time)][random_index(rng, 3)];
        // A seek past either end of the history fails, which is fine here.
        let _result = session.seek(seek);
        check_moment(session, moment)?;
    }
    Ok(())
}

fn seek_and_hash(session: &mut Session, branch: &str, seek: Seek) -> Result<u64, String> {
    if session.branch_name() != branch {
        let name = branch.to_owned();
        let result = session.navigate(Navigation::Switch { name });
        result.map_err(|error| error.to_string())?;
    }
    let result = session.seek(seek);
    result.map_err(|error| error.to_string())?;
    Ok(session.hash())
}

/// Runs the random session for `seed`. With `step_rng`, time advances in random small steps, which
/// must not affect the result.
pub fn run_random_session(seed: u64, nodes: Option<u32>, mut step_rng: Option<Rng>) -> Session {
    let mut inputs = Inputs {
        rng: Rng::new(seed ^ 0x0b5e_55ed),
        of_traps: false,
    };
    let mut config = inputs.random_config(seed);
    if let Some(nodes) = nodes {
        config.members = (1..=nodes).map(Config::tutorial_member).collect();
    }
    let mut session = Session::with_ready_cluster(crate::config_for_seed(config, seed));
    for number in 0..ACTIONS_PER_SESSION {
        if seed.is_multiple_of(LONG_SESSION_INTERVAL) && number % 15 == 10 {
            advance_time(&mut session, Micros::from_secs(150), &mut step_rng);
        }
        // A rejected action is also a deterministic outcome.
        let _result = apply_random_action(&mut session, &mut inputs);
        let rng = &mut inputs.rng;
        let span = [0, 40, 3_000, 90_000, 400_000, 1_800_000][random_index(rng, 6)];
        advance_time(&mut session, Micros(rng.below(span + 1)), &mut step_rng);
    }
    session
}

/// Advances the session by `span`, in random steps if `step_rng` is set. If the playhead is in the
/// past, this first plays through the recorded history.
fn advance_time(session: &mut Session, span: Micros, step_rng: &mut Option<Rng>) {
    let to = session.now() + span;
    while session.now() < to {
        let remaining = to.since(session.now());
        let step = step_rng.as_mut().map_or(remaining, |rng| {
            let scale = [10, 1_000, 50_000, 500_000][random_index(rng, 4)];
            Micros(1 + rng.below(scale)).min(remaining)
        });
        session.advance(step);
    }
}

/// Applies a random input, step, seek, fork or branch switch.
fn apply_random_action(session: &mut Session, inputs: &mut Inputs) -> Result<(), Refusal> {
    let rng = &mut inputs.rng;
    match rng.below(24) {
        0 => session.step(),
        1 | 2 => {
            let to = Micros(rng.below(session.end_time().0 + 1));
            session.seek(Seek::To(to))?;
            match rng.below(3) {
                0 => session.seek(Seek::Now),
                1 => session.step(),
                _ => session.navigate(Navigation::Fork { name: None }),
            }
        }
        3 => {
            let names: Vec<&str> = session.branch_names().collect();
            let name = names[random_index(rng, names.len())].to_owned();
            session.navigate(Navigation::Switch { name })
        }
        _ => {
            let input = inputs.next_random_input(session);
            session.apply_input(input)
        }
    }
}

fn random_index(rng: &mut Rng, count: usize) -> usize {
    usize::try_from(rng.below(count as u64)).expect("the value is less than a usize")
}
