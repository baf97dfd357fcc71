//! Properties of edits, over random sessions.

use session::{Rebase, model::EntryContent, script::Playback};

use super::*;
use crate::tier::by_tier;

const SEQUENTIAL: [&str; 9] = [
    "put a 1",
    "put b 2 --endpoints=127.0.0.1:22379",
    "get a",
    "del a",
    "lease grant 600",
    "put c 3 --lease=$LEASE",
    "lease revoke $LEASE",
    "compaction 2\nget a --rev=1",
    "watch a --prefix",
];

const DISRUPTIVE: [&str; 8] = [
    "put c 3 & put d 4 --endpoints=127.0.0.1:32379",
    "lock m -- sleep 1",
    "lease grant 2; timeout 3 etcdctl lease keep-alive $LEASE",
    "sim kill infra#",
    "sim restart infra#",
    "sim isolate infra#",
    "sim heal",
    "sim loss 1 2 20%",
];

fn random_session(seed: u64, has_faults: bool) -> Session {
    let mut rng = Rng::new(seed);
    let mut pick = |count: usize| usize::try_from(rng.below(count as u64)).expect("it is small");
    let mut session = cluster(&format!("seed={seed}"));
    for _ in 0..14 {
        if has_faults && pick(2) == 0 {
            let line = DISRUPTIVE[pick(DISRUPTIVE.len())].replace('#', &(1 + pick(3)).to_string());
            enter(&mut session, &line, [0, 3, 900, 2_500][pick(4)]);
            // An input can also arrive between two events of one moment.
            (0..pick(3)).for_each(|_| drop(session.step()));
            if pick(5) == 0 {
                let shell = session.prompt_shell().to_owned();
                assert_eq!(session.apply_input(Input::Interrupt { shell }), Ok(()));
            }
        } else {
            enter(
                &mut session,
                SEQUENTIAL[pick(SEQUENTIAL.len())],
                [60, 700][pick(2)],
            );
        }
    }
    session
}

/// Returns the entry and the text of each command.
fn commands(session: &Session) -> Vec<(u64, String)> {
    let own = entries(session)
        .into_iter()
        .filter(|entry| session.editable_entry(entry.id) == Some(entry.id));
    own.filter_map(|entry| Some((entry.id, session.editable_text(entry.id)?)))
        .collect()
}

#[test]
fn an_edit_that_changes_nothing_gives_the_same_hash() {
    for seed in 0..by_tier(8, 150) {
        let session = random_session(seed, true);
        for (entry, text) in commands(&session) {
            let replay = Replay::of_edit(&session, entry, &text)
                .expect("it can be edited")
                .finish();
            assert_eq!(
                replay.session().hash(),
                session.hash(),
                "seed {seed}, {text}"
            );
            assert_eq!(
                summary(&replay).len(),
                1,
                "seed {seed}: {:#?}",
                summary(&replay)
            );
        }
    }
}

#[test]
fn a_kept_branch_survives_a_script_and_leaves_the_original_alone() {
    for seed in 0..by_tier(8, 150) {
        let original = random_session(seed, true);
        for (index, (entry, _)) in commands(&original).into_iter().enumerate().step_by(3) {
            let text = [
                "",
                "put a 9",
                "sim kill infra1",
                "watch b",
                "sleep 4\nput a",
            ][(index + seed as usize) % 5];
            let (replay, mut session) = (
                Replay::of_edit(&original, entry, text)
                    .expect("it can be edited")
                    .finish(),
                original.clone(),
            );
            assert_eq!(
                session.adopt_branch(replay.session(), &replay.change().to_string()),
                Ok(())
            );
            assert_eq!(session.hash(), replay.session().hash());
            enter(&mut session, "get a", 100);
            let mut playback = Playback::new(&session.script()).expect("the script is valid");
            assert_eq!(playback.play_next_events(u64::MAX), Ok(true));
            assert!(
                !playback.has_hash_mismatch(),
                "seed {seed}: {}",
                session.script()
            );
            let mut reloaded = playback.into_session();
            assert_eq!(reloaded.branch_name(), session.branch_name());
            for session in [&mut session, &mut reloaded] {
                assert_eq!(
                    session.navigate(Navigation::Switch {
                        name: "main".to_owned()
                    }),
                    Ok(())
                );
                assert_eq!(
                    (session.hash(), session.branch_script()),
                    (original.hash(), original.branch_script()),
                    "seed {seed}"
                );
            }
        }
    }
}

fn exit_codes(session: &Session, run_of: &dyn Fn(u64) -> Option<u64>) -> Vec<(u64, i32)> {
    let ended = entries(session)
        .into_iter()
        .filter_map(|entry| match entry.content {
            EntryContent::Output(output) => run_of(output.run).zip(output.command.did?.exit),
            _ => None,
        });
    ended.collect()
}

#[test]
fn an_inserted_read_changes_no_exit_code() {
    for seed in 0..by_tier(8, 150) {
        let mut session = random_session(seed, false);
        // A typed lease ID changes with every read before its grant.
        enter(&mut session, "lease grant 600", 60);
        let id = session
            .console_text()
            .split_whitespace()
            .rfind(|word| word.len() == 16)
            .expect("a lease was granted")
            .to_owned();
        enter(&mut session, &format!("lease revoke {id}"), 60);
        for (index, input) in session.inputs().enumerate() {
            let Input::Submit { shell, .. } = input else {
                continue;
            };
            let at = session.position_before_input(index).expect("it is stored");
            let read = Input::Submit {
                shell: shell.clone(),
                line: "get a".to_owned(),
            };
            let mut rebase = Rebase::at(&session, at)
                .expect("it is stored")
                .with_input(read);
            while !rebase.is_finished() && rebase.advance() {}
            let replayed = exit_codes(rebase.session(), &|run| rebase.pairing().original_run(run));
            assert_eq!(
                replayed,
                exit_codes(&session, &Some),
                "seed {seed}, input {index}"
            );
        }
    }
}
