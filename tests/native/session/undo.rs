//! Tests for undo and redo, and for what a shared session leaves out.

use session::{Seek, play};

use super::*;
use crate::tier::by_tier;

fn enter(session: &mut Session, line: &str) {
    submit(session, SHELL, line);
    advance(session, Micros::from_ms(700));
}

fn assert_script_replays(session: &mut Session) {
    let mut reopened = Session::from_script(&session.script()).expect("the script replays");
    assert_eq!(
        (reopened.hash(), reopened.format_branches()),
        (session.hash(), session.format_branches())
    );
    let mut original = session.clone();
    for name in session.branch_names() {
        for copy in [&mut original, &mut reopened] {
            let name = name.to_owned();
            copy.navigate(Navigation::Switch { name })
                .expect("the branch exists");
        }
        assert_eq!(reopened.hash(), original.hash(), "{name}");
    }
}

#[test]
fn undo_takes_back_one_command_and_redo_restores_it() {
    let mut session = ready_session();
    assert!(!play::undo(&mut session));
    let commands = [
        "put a 1",
        "for i in 1 2 3; do put k$i x; done",
        "sim kill infra1",
    ];
    let mut hashes = vec![session.hash()];
    for command in commands {
        enter(&mut session, command);
        hashes.push(session.hash());
    }
    for (index, command) in commands.iter().enumerate().rev() {
        assert!(play::undo(&mut session));
        assert_eq!(
            (session.hash(), session.is_in_past()),
            (hashes[index], false)
        );
        assert_eq!(play::undone_command(&session).as_deref(), Some(*command));
        advance(&mut session, Micros::from_secs(1));
    }
    assert!(!play::can_undo(&session));
    while play::redo(&mut session) {}
    assert_eq!(session.hash(), hashes[3]);
    assert_eq!(session.cluster().revision, 5);
}

#[test]
fn redo_lasts_until_the_next_input() {
    let mut session = ready_session();
    enter(&mut session, "put a 1");
    play::undo(&mut session);
    session
        .seek(Seek::To(Micros::ZERO))
        .expect("the history is whole");
    assert!(!play::redo(&mut session) && !play::undo(&mut session));
    session.seek(Seek::Now).expect("the branch has an end");
    assert!(play::can_redo(&session));
    enter(&mut session, "put b 2");
    assert!(!play::redo(&mut session));
    assert_eq!(stdout_of(&mut session, "get '' --prefix"), "b\n2\n");
}

#[test]
fn undo_keeps_the_files_that_the_user_saved() {
    let mut session = ready_session();
    enter(&mut session, "put a 1");
    let (path, bytes) = (session.resolve_path(SHELL, "notes.txt"), "mine".into());
    session
        .apply_input(Input::File { path, bytes })
        .expect("the file is small");
    assert!(play::undo(&mut session) && play::can_redo(&session));
    assert_eq!(session.cluster().revision, 1);
    assert_eq!(stdout_of(&mut session, "cat notes.txt"), "mine");
    assert_script_replays(&mut session);
}

#[test]
fn many_undone_writes_leave_nothing_in_the_script() {
    let mut session = ready_session();
    enter(&mut session, "put a 1");
    let script = session.script();
    for round in 0..by_tier(100, 1_000) {
        submit(&mut session, SHELL, &format!("put password secret-{round}"));
        advance(&mut session, Micros::from_ms(20));
        assert!(play::undo(&mut session));
    }
    assert_eq!(session.script(), script);
}

#[test]
fn undo_across_fork_points_keeps_every_branch_replayable() {
    for seed in 0..12 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        for step in 0..25 {
            match rng.below(8) {
                0..=2 => enter(&mut session, &format!("put k{step} v")),
                3 | 4 => _ = play::undo(&mut session),
                5 => _ = play::redo(&mut session),
                6 => {
                    let time = Micros(rng.below(session.end_time().0));
                    session.seek(Seek::To(time)).expect("the history is whole");
                    session
                        .navigate(Navigation::Fork { name: None })
                        .expect("there is room");
                }
                _ => {
                    let index = rng.below(session.branch_names().len() as u64) as usize;
                    let name = session
                        .branch_names()
                        .nth(index)
                        .expect("the index is in range")
                        .to_owned();
                    session
                        .navigate(Navigation::Switch { name })
                        .expect("the branch exists");
                }
            }
        }
        assert_script_replays(&mut session);
        assert_script_replays(&mut session.without_other_branches());
    }
}

#[test]
fn session_without_other_branches_keeps_the_playhead_and_drops_rewound_commands() {
    let mut session = ready_session();
    enter(&mut session, "put a 1");
    let fork_point = session.position();
    enter(&mut session, "put password secret");
    session
        .seek(Seek::At(fork_point))
        .expect("the history is whole");
    session
        .navigate(Navigation::Fork { name: None })
        .expect("there is room");
    enter(&mut session, "put b 2");
    session
        .seek(Seek::At(fork_point))
        .expect("the history is whole");

    let script = session.without_other_branches().script();
    assert!(session.script().contains("secret") && !script.contains("secret"));
    let reopened = Session::from_script(&script).expect("the script replays");
    assert_eq!(
        (reopened.hash(), reopened.is_in_past(), reopened.end_time()),
        (session.hash(), true, session.end_time())
    );
}

#[test]
fn undo_takes_back_a_stop_and_nothing_else() {
    let shell = || SHELL.to_owned();
    for stop in [
        Input::Interrupt { shell: shell() },
        Input::Signal {
            shell: shell(),
            signal: Signal::Kill,
        },
        Input::CloseShell { name: shell() },
    ] {
        let mut session = ready_session();
        enter(&mut session, "watch cfg");
        stdout_of(&mut session, "etcdctl put important 1");
        let hash = session.hash();
        session.apply_input(stop).expect("the shell exists");
        let stopped = session.hash();
        // While time waits, the next command has the same time as the stop.
        submit(&mut session, "api", "etcdctl put later 1");
        assert!(play::undo(&mut session));
        assert_eq!((session.hash(), session.jobs().len()), (stopped, 0));
        assert!(play::undo(&mut session));
        assert_eq!((session.hash(), session.jobs().len()), (hash, 1));
        assert_eq!(play::undone_command(&session), None);
    }
}
