//! Tests that the released `Action`, `Journal` and `Recording` still drive and describe a session.

use etcdscope::{
    article::{Adapter, Article, Instruction, Mode, Runner},
    proof::harness::visits::Inputs,
    session::{
        Action, FIRST_SHELL, Input, Seek, Session,
        script::{Keyword, Playback, Recording, SavedSession, Style},
    },
    sim::Config,
    units::{Micros, Rng},
};

const WAIT: Micros = Micros::from_ms(300);

/// Applies each released kind of input twice, with random values.
fn random_session(seed: u64) -> Session {
    let mut inputs = Inputs {
        rng: Rng::new(seed),
        of_traps: false,
    };
    let mut session = Session::with_ready_cluster(inputs.random_config(seed));
    for keyword in Keyword::ALL.iter().chain(Keyword::ALL) {
        let action = inputs.random_input(*keyword, &session);
        assert_eq!(Keyword::for_action(&action), Some(*keyword));
        let is_accepted = session.apply(action.clone()).is_ok();
        let last = session
            .journal()
            .entries
            .last()
            .map(|entry| entry.action.clone());
        assert!(!is_accepted || last == Some(action));
        assert_eq!(session.apply(Action::Advance(WAIT)), Ok(()));
    }
    session
}

#[test]
fn a_journal_replays_to_the_same_state() {
    for session in (0..4).map(random_session) {
        let journal = session.journal();
        assert!(journal.entries.len() > Keyword::ALL.len());
        let replayed = Session::replay(session.world().config().clone(), &journal);
        assert_eq!(
            (replayed.hash(), replayed.journal()),
            (session.hash(), journal)
        );
    }
}

#[test]
fn a_recording_writes_and_reads_the_same_script() {
    for mut session in (0..4).map(random_session) {
        let (from, to) = ("fork A".to_owned(), "other".to_owned());
        for action in [
            Action::Seek(Seek::To(Micros::from_secs(3))),
            Action::Fork { name: None },
            Action::RenameBranch { from, to },
            Action::Step,
            Action::Switch {
                name: "main".to_owned(),
            },
        ] {
            assert_eq!(session.apply(action), Ok(()));
        }
        assert_eq!(
            session.branch_names().collect::<Vec<_>>(),
            ["main", "other"]
        );
        let recording = session.to_recording().expect("the history is whole");
        assert_eq!(recording.to_script(Style::Readable), session.script());

        let whole = recording.clone().with_files_inlined();
        assert_eq!(whole.borrowed_files().count(), 0);
        let saved = SavedSession::parse(&whole.to_script(Style::Short)).expect("it parses");
        assert_eq!(saved.recording(), &whole);

        let mut parsed = Recording::parse(&session.script()).expect("it parses");
        let mut playback = Playback::new(&session.script()).expect("it parses");
        assert_ne!(playback.recording(), &recording, "the files are missing");
        for file in recording
            .borrowed_files()
            .filter_map(|file| file.content.as_ref())
        {
            assert_eq!(parsed.supply_file(file), playback.supply_file(file));
        }
        assert_eq!((&parsed, playback.recording()), (&recording, &recording));
    }
}

#[test]
fn a_shell_copy_is_an_open_shell_action_with_two_names() {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    let action = Action::OpenShell {
        name: format!("two\0{FIRST_SHELL}"),
    };
    assert_eq!(session.apply(action.clone()), Ok(()));
    let (name, original) = ("two".to_owned(), FIRST_SHELL.to_owned());
    assert_eq!(
        session.inputs().next(),
        Some(&Input::CopyShell { name, original })
    );
    assert_eq!(session.journal().entries[0].action, action);
}

#[test]
fn the_article_runner_returns_actions() {
    let article = Article::parse("```sh\n$ etcdctl put a 1\nOK\n```\n");
    let session = Session::with_ready_cluster(Config::tutorial());
    let mut runner = Runner::new(&article, "new", Mode::Embed);
    let instruction = runner.poll(&mut Adapter::default(), &session);
    assert!(
        matches!(&instruction, Instruction::Apply(Action::OpenShell { name }) if name == "new"),
        "{instruction:?}"
    );
}
