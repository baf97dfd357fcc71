//! Tests that any session can be written as a script and replayed, and that an invalid script
//! reports the line of the error.

use super::{
    random_input::{apply_random_action, random_command_line},
    *,
};
use session::{
    Command, Seek,
    script::{INPUTS_MAX, Playback, Script, ScriptError, ScriptErrorKind, ScriptTime, Style},
};
use sim::Delay;

/// Builds a session from random inputs of many kinds. Some inputs fall between events that share a
/// timestamp, so the time alone does not identify their position.
fn random_session(seed: u64) -> Session {
    let mut rng = Rng::new(seed);
    let mut session = ready_session();
    for _ in 0..40 {
        apply_random_action(&mut session, &mut rng);
        match rng.below(8) {
            0 => drop(session.step()),
            1 => drop(session.apply_input(Input::Fault(random_fault(&mut rng)))),
            2 => drop(session.apply_input(Input::Run {
                shell: SHELL.to_owned(),
                command: random_command(&mut rng),
            })),
            3 => freeze_thaw_and_step(&mut session),
            _ => {}
        }
    }
    session
}

/// Freezes and thaws a member so that many events are due at the same instant, and then handles
/// only one of them.
fn freeze_thaw_and_step(session: &mut Session) {
    drop(session.apply_input(Input::Fault(Fault::Process(1, ProcessFault::Freeze))));
    advance(session, Micros::from_ms(300));
    drop(session.apply_input(Input::Fault(Fault::Process(1, ProcessFault::Thaw))));
    drop(session.step());
}

fn random_fault(rng: &mut Rng) -> Fault {
    let random_member = |rng: &mut Rng| usize::try_from(rng.below(3)).expect("the value is small");
    let (from, to) = (random_member(rng), random_member(rng));
    let ppm = |rng: &mut Rng| u32::try_from(rng.below(1_000_001)).expect("the value is small");
    let span = |rng: &mut Rng| Micros(rng.below(100_000));
    match rng.below(21) {
        6 => Fault::Process(from, ProcessFault::LoseTail),
        19 => Fault::Process(from, ProcessFault::ForceNewCluster),
        20 => Fault::Machine(from, MachineFault::DamageLog),
        7 => Fault::Process(from, ProcessFault::TimeoutNow),
        8 => Fault::Machine(from, MachineFault::TearRecord),
        9 => Fault::Machine(from, MachineFault::WipeDisk),
        10 => Fault::Machine(from, MachineFault::Heal),
        11 => Fault::Machine(from, MachineFault::FullDisk(rng.below(2) == 0)),
        12 => Fault::Machine(
            from,
            MachineFault::Skew(rng.below(10_000_000).cast_signed() - 5_000_000),
        ),
        13 => Fault::Machine(from, MachineFault::Drift(ppm(rng).cast_signed() - 500_000)),
        14 => Fault::Machine(
            from,
            MachineFault::SlowDisk(Delay {
                base: span(rng),
                spread: span(rng),
            }),
        ),
        15 => Fault::Link {
            from,
            to,
            what: LinkFault::Duplication(ppm(rng)),
        },
        16 => Fault::Link {
            from,
            to,
            what: LinkFault::Reordering(ppm(rng)),
        },
        17 => Fault::Process(from, ProcessFault::Stop),
        18 => Fault::Process(from, ProcessFault::StopAndStart),
        0 => Fault::Process(from, ProcessFault::Kill),
        1 => Fault::Process(from, ProcessFault::Restart),
        2 => Fault::Link {
            from,
            to,
            what: LinkFault::Loss(ppm(rng)),
        },
        3 => Fault::Link {
            from,
            to,
            what: LinkFault::Cut,
        },
        4 => Fault::Partition(vec![vec![from]]),
        _ => Fault::HealAll,
    }
}

fn random_command(rng: &mut Rng) -> Command {
    let argument = |rng: &mut Rng| random_command_line(rng).into_bytes();
    Command {
        text: random_command_line(rng),
        words: vec![
            b"put".to_vec(),
            argument(rng),
            argument(rng),
            vec![0xff, 0, b'\n'],
        ],
        environment: vec![("ETCDCTL_X".to_owned(), random_command_line(rng))],
        stdin: rng.chance(500_000).then(|| argument(rng)),
    }
}

#[test]
fn script_round_trips_random_sessions() {
    let mut inputs_with_event_count = 0;
    for seed in 0..60 {
        let session = random_session(seed);
        let recording = session
            .to_script()
            .expect("the session has its full history");
        inputs_with_event_count += recording.branches[0]
            .inputs
            .iter()
            .filter(|input| input.place.events.is_some())
            .count();
        for style in [Style::Readable, Style::Short] {
            let text = recording.to_text(style);
            let read = Script::parse(&text).unwrap_or_else(|error| panic!("{error} in\n{text}"));
            assert_eq!(read, recording, "seed {seed}:\n{text}");
        }
        let replayed =
            Session::from_script(&session.script()).expect("the session's own script is valid");
        assert_eq!(replayed.hash(), session.hash(), "seed {seed}");
        assert_eq!(
            replayed.branch_script(),
            session.branch_script(),
            "seed {seed}"
        );
    }
    assert!(
        inputs_with_event_count > 20,
        "some moments need their events: {inputs_with_event_count}"
    );
}

#[test]
fn playback_in_small_steps_reaches_the_same_state() {
    let session = random_session(7);
    let text = session.script();
    let mut rng = Rng::new(1);
    let mut playback = Playback::new(&text).expect("the session's own script is valid");
    let mut steps = 0;
    while !playback
        .play_next_events(rng.below(30))
        .expect("the script replays")
    {
        let (done, all) = playback.progress();
        assert!(done <= all);
        steps += 1;
    }
    assert!(steps > 5);
    assert!(!playback.has_hash_mismatch());
    assert_eq!(playback.into_session().hash(), session.hash());
}

#[test]
fn handwritten_script_parses_and_replays() {
    let text = "\
etcdscope 10 seed=10 members=3
# a comment
5s $ etcdctl put hello world
open two
two $ watch hello
+500 endpoint 127.0.0.1:22379
^C
\"shell 1\" $ put hello <<EOF
|a text
|EOF
+0.250 sim cut infra1 infra2
end 7s
";
    let session = Session::from_script(text).expect("the script describes a valid session");
    assert_eq!(session.now(), Micros::from_secs(7));
    assert_eq!(session.inputs().len(), 8, "a cut both ways is two");
    let recording = session
        .to_script()
        .expect("the script describes a valid session");
    assert_eq!(
        recording.branches[0].inputs[6].place.time,
        Micros(5_500_250)
    );
    assert_eq!(session.cluster().revision, 3);
    let last = recording.branches[0].inputs[5].place;
    assert_eq!(
        last,
        ScriptTime {
            time: Micros(5_500_000),
            events: None
        }
    );
    let text = session.script();
    assert!(
        text.starts_with("etcdscope 10 release=3.7 seed=10 members=3\n5.000s $ etcdctl put"),
        "{text}"
    );
    assert!(
        text.contains("\n5.500s \"shell 1\" $ put hello <<EOF\n|a text\n|EOF\n"),
        "{text}"
    );
    assert!(text.contains("\nend 7.000s\nresult-checksums "), "{text}");
}

#[test]
fn invalid_script_reports_the_line_and_reason() {
    let parse_error = |text: &str| match Script::parse(text) {
        Err(ScriptError {
            line,
            why: ScriptErrorKind::Unread(expected),
        }) => (line, expected),
        other => panic!("{text}: {other:?}"),
    };
    for (text, line, expected) in [
        ("+1 $ a\n+1 dance", 2, "expected an action"),
        ("\"open", 1, "unterminated quote"),
        ("5s", 1, "expected an action"),
        ("5s $ a\n4s $ b", 2, "earlier than the previous line's"),
        ("|more", 1, "| must follow a command"),
        ("^C\n|more", 2, "| must follow a command"),
        ("+1 sim kill infra9", 1, "there is no member infra9"),
        ("+1 sim status", 1, "a fault"),
        ("+1 signal HUP", 1, "the signal must be"),
        ("+1 run a 1 b", 1, "missing"),
        ("+1 run a x", 1, "a number"),
        ("+1 open", 1, "missing argument"),
        ("typed-ids 3:ff", 1, "expected IDs"),
        ("end soon", 1, "end needs a time"),
        (
            "etcdscope 1 sed=7",
            1,
            "sed=7 is not a valid cluster setting",
        ),
        (
            "branch b nowhere 0 5s",
            1,
            "unknown branch; define it on an earlier line",
        ),
        ("branch b main 0", 1, "expected a time"),
        ("branch main main 0 5s", 1, "a branch with this name"),
        ("at b", 1, "unknown branch"),
        ("select \"\\xff\"", 1, "invalid UTF-8"),
    ] {
        let (error_line, message) = parse_error(text);
        assert_eq!(error_line, line, "{text}");
        assert!(message.contains(expected), "{text}: {message}");
    }
    let error_kind = |text: &str| Script::parse(text).map_err(|error| error.why);
    assert_eq!(
        error_kind("etcdscope 11"),
        Err(ScriptErrorKind::Version("11".to_owned()))
    );
    assert_eq!(
        error_kind("99999999999s $ a"),
        Err(ScriptErrorKind::TooLong)
    );
    assert_eq!(
        error_kind(&"^C\n".repeat(INPUTS_MAX + 1)),
        Err(ScriptErrorKind::TooLong)
    );
    let branches: String = (1..=256)
        .map(|number| format!("branch {number} main 0 0s\n"))
        .collect();
    let many = Refusal::TooManyBranches(256);
    assert_eq!(error_kind(&branches), Err(ScriptErrorKind::Refused(many)));
    let error = Session::from_script("5s $ a\n\n+1 nobody ^C").expect_err("there is no such shell");
    assert_eq!(
        error.to_string(),
        "line 3: there is no shell named nobody. Open it first"
    );
}

/// A session with a Go shell must replay from its script to the same state. The test opens the
/// shell with the same action as the web app's button.
#[test]
fn session_with_a_go_shell_round_trips() {
    let mut session = random_session(1);
    let name = "Go 1".to_owned();
    let open = Input::OpenGoShell { name };
    session.apply_input(open).expect("the name is unused");
    submit(&mut session, "Go 1", "cli.Put(ctx, \"a\", \"1\")");
    advance(&mut session, Micros::from_secs(1));
    let replayed =
        Session::from_script(&session.script()).expect("the session's own script is valid");
    assert_eq!(replayed.to_script(), session.to_script());
    assert_eq!(replayed.hash(), session.hash());
}

/// A session must replay from its script even with the maximum number of recorded inputs and 100
/// years of virtual time.
#[test]
fn session_at_the_input_limit_round_trips() {
    let mut session = Session::new(Config::tutorial());
    for member in 0..3 {
        let kill = Input::Fault(Fault::Process(member, ProcessFault::Kill));
        session.apply_input(kill).expect("the member is running");
    }
    let bytes = vec![0xff; 5 << 20].into();
    let path = "big".to_owned();
    session
        .apply_input(Input::File { path, bytes })
        .expect("the file fits");
    let shell = SHELL.to_owned();
    let endpoint = "127.0.0.1:22379".to_owned();
    let input = Input::Endpoint { shell, endpoint };
    let count = session.inputs().len();
    for _ in count..INPUTS_MAX {
        session
            .apply_input(input.clone())
            .expect("the shell exists");
    }
    advance(&mut session, Micros::from_secs(100 * 365 * 86_400));
    let replayed =
        Session::from_script(&session.script()).expect("the session's own script is valid");
    assert_eq!(replayed.hash(), session.hash());
    let refused = Err(Refusal::TooManyInputs);
    assert_eq!(session.apply_input(input.clone()), refused);
    assert_eq!(session.hash(), replayed.hash());
    // The limit is for all branches together.
    session
        .seek(Seek::To(Micros(1)))
        .expect("the moment exists");
    let fork = Navigation::Fork { name: None };
    session.navigate(fork).expect("there is only one branch");
    assert_eq!(session.apply_input(input), refused);
    assert!(Script::parse(&session.script()).is_ok());
}

#[test]
fn every_cut_that_loses_part_of_an_input_is_noticed() {
    let mut session = ready_session();
    run(&mut session, "put a 1");
    let (path, bytes) = ("f".to_owned(), "two words".into());
    session
        .apply_input(Input::File { path, bytes })
        .expect("the file fits");
    run(&mut session, "put b hello");
    let whole = session.script();
    let unfinished_at = |text| Playback::new(text).map(|playback| playback.unfinished_at());
    assert_eq!(unfinished_at(&whole), Ok(None));
    let (first, last) = (whole.find('\n'), whole.find("\nend "));
    for end in first.expect("a header")..=last.expect("an end line") {
        match unfinished_at(&whole[..end]) {
            Ok(line) => assert_eq!(line, Some(whole[..end].lines().count())),
            Err(error) => assert!(
                error.to_string().ends_with("may have been cut off"),
                "{error}"
            ),
        }
    }
    assert_eq!(
        unfinished_at("5s $ put a 1\nend 6s\nbranch b main 0 1s\n"),
        Ok(Some(3))
    );
}

#[test]
fn mistyped_time_is_named_but_a_shell_may_have_such_a_name() {
    for time in ["+5x0", "5.2", "500ms", "-3s", "1,5s"] {
        let error = Script::parse(&format!("1s $ put a 1\n{time} $ put b 2\n")).err();
        let message = error.map(|error| error.to_string()).unwrap_or_default();
        assert!(
            message.starts_with(&format!("line 2: {time} is not a valid time")),
            "{message}"
        );
    }
    assert!(Session::from_script("open 2nd\n2nd $ put a 1\n").is_ok());
}

/// The lines before an invalid line are still replayed, and the web app's saved selection is
/// retained.
#[test]
fn playback_up_to_error_keeps_the_inputs_before_the_invalid_line() {
    let play_until_error = |text: &str| {
        let mut playback = Playback::new_stopping_at_first_error(text);
        while !playback
            .play_next_events(100)
            .expect("playback stops before the invalid line")
        {}
        let wrong = playback.error().map(|error| error.line);
        let selection = playback.script().selection.clone();
        (wrong, playback.into_session().inputs().len(), selection)
    };
    let text = "5s $ put a 1\n+9 open two\n+1 LINE\n+5 two $ get a\nend 9s\nselect it\n";
    let with = |line| text.replace("LINE", line);
    assert_eq!(play_until_error(&with("^C")), (None, 4, "it".to_owned()));
    for wrong in ["dance", "open two", "\"", "sim kill nobody"] {
        assert_eq!(
            play_until_error(&with(wrong)),
            (Some(3), 2, "it".to_owned()),
            "{wrong}"
        );
    }
    assert_eq!(
        play_until_error("etcdscope 11\n5s $ put a 1"),
        (Some(1), 0, String::new())
    );
}

#[test]
fn script_preserves_branches_and_the_playhead() {
    let mut session = random_session(3);
    let end = session.end_time();
    let fork = |session: &mut Session, tenths: u64, name: &str| {
        let to = Micros(end.0 * tenths / 10);
        session
            .seek(Seek::To(to))
            .expect("the time is in the history");
        let name = Some(name.to_owned());
        session
            .navigate(Navigation::Fork { name })
            .expect("the name is unused");
    };
    fork(&mut session, 5, "what if");
    let kill = Input::Fault(Fault::Process(0, ProcessFault::Restart));
    session.apply_input(kill).expect("the member restarts");
    advance(&mut session, Micros(1_234_567));
    fork(&mut session, 4, "and then");
    session.step().expect("an event is scheduled");
    let name = "what if".to_owned();
    session
        .navigate(Navigation::Switch { name })
        .expect("the branch exists");
    session.seek(Seek::Back).expect("there is an earlier event");
    let recording = session
        .to_script()
        .expect("the session has its full history");
    for style in [Style::Readable, Style::Short] {
        let text = recording.to_text(style);
        assert_eq!(Script::parse(&text).as_ref(), Ok(&recording), "{text}");
    }
    let mut replayed =
        Session::from_script(&session.script()).expect("the session's own script is valid");
    assert_eq!(replayed.to_script(), Some(recording));
    assert_eq!(replayed.position(), session.position());
    for name in ["main", "what if", "and then"] {
        let name = name.to_owned();
        for shown in [&mut replayed, &mut session] {
            shown
                .navigate(Navigation::Switch { name: name.clone() })
                .expect("the branch exists");
        }
        assert_eq!(replayed.hash(), session.hash(), "{name}");
        assert_eq!(replayed.branch_script(), session.branch_script(), "{name}");
    }
}
