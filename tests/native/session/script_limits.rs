//! Tests that a limit refuses what would cross it, and keeps the session that exists.

use super::*;
use session::play::Player;

fn fork(session: &mut Session, name: &str) {
    let name = Some(name.to_owned());
    assert_eq!(session.navigate(Navigation::Fork { name }), Ok(()));
}

#[test]
fn input_that_would_make_the_script_too_large_is_refused() {
    let mut session = Session::new(Config::tutorial());
    // Each of these bytes takes four in a script, which can have 128 MiB.
    let file = Input::File {
        path: "big".to_owned(),
        bytes: vec![1; 16 << 20].into(),
    };
    assert_eq!(session.apply_input(file.clone()), Ok(()));
    assert_eq!(session.apply_input(file), Err(Refusal::ScriptTooLarge));
    submit(&mut session, SHELL, "echo small");
    assert_eq!(session.inputs().len(), 2);
}

#[test]
fn deleting_a_branch_keeps_the_branches_that_forked_from_it() {
    let mut session = ready_session();
    fork(&mut session, "parent");
    run(&mut session, "put a 1");
    fork(&mut session, "child");
    run(&mut session, "put b 2");
    let mut delete = |name: &str| {
        let name = name.to_owned();
        session.navigate(Navigation::DeleteBranch { name })
    };
    for name in ["main", "child"] {
        assert_eq!(delete(name), Err(Refusal::BranchInUse(name.to_owned())));
    }
    assert_eq!(delete("parent"), Ok(()));
    let mut reopened = Session::from_script(&session.script()).expect("the script replays");
    assert!(reopened.branch_names().eq(["main", "child"]));
    assert_eq!(stdout_of(&mut reopened, "get a c"), "a\n1\nb\n2\n");
}

#[test]
fn lesson_at_the_branch_limit_refuses_to_go_back_and_drops_no_branch() {
    let text = "format 4\ntitle T\nstep\ntitle One\nsay Write.\n$ etcdctl put a 1\nexpect put a = 1\nstep\ntitle Two\nsay Again.\n$ etcdctl put b 2\nexpect put b = 2\n";
    let lesson = lesson::parse("lesson", text).expect("the lesson is valid");
    let mut session = session::play::open_at_step(&lesson, 1).expect("the lesson opens");
    while session.navigate(Navigation::Fork { name: None }).is_ok() {}
    let (before, mut player) = (session.script(), Player::new(lesson.into(), &session));
    // The first press only returns to the end of the previous step.
    assert_eq!(player.back(&mut session), Ok(()));
    assert_eq!(
        player.back(&mut session),
        Err(Refusal::TooManyBranches(256))
    );
    assert_eq!(session.script(), before);
}

#[test]
fn ended_recording_keeps_all_branches_and_can_be_shared_without_the_others() {
    let mut session = ready_session();
    let start = session.position();
    run(&mut session, "put rewound 1");
    assert_eq!(session.seek(session::Seek::At(start)), Ok(()));
    fork(&mut session, "second");
    run(&mut session, "put recorded 1");
    session.discard_history();
    run(&mut session, "put later 1");
    let keys = |script: String| ["rewound", "recorded", "later"].map(|key| script.contains(key));
    assert_eq!(keys(session.script()), [true, true, false]);
    let shared = session.without_other_branches();
    assert_eq!(keys(shared.script()), [false, true, false]);
}
