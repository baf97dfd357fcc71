//! Tests for drafting a lesson from a session. Every draft must pass the lesson validator.

use lesson::parse;
use proof::validator::validate;
use session::{FIRST_SHELL, Input, Session, script::parse_config};
use sim::Config;
use units::Micros;

fn submit(session: &mut Session, shell: &str, line: &str, seconds: u64) {
    let submit = Input::Submit {
        shell: shell.to_owned(),
        line: line.to_owned(),
    };
    session
        .apply_input(submit)
        .expect("the session accepts the input");
    session.advance(Micros::from_secs(seconds));
}

/// Types commands with a pause after each, as a person would.
fn session_after(config: Config, commands: &[&str]) -> Session {
    let mut session = Session::with_ready_cluster(config);
    for line in commands {
        submit(&mut session, FIRST_SHELL, line, 8);
    }
    session
}

fn validated_draft(session: &Session) -> String {
    let text = session
        .draft_lesson(false)
        .expect("the session has effects");
    let result = parse("lesson", &text).and_then(|lesson| validate(&lesson));
    assert_eq!(result.err(), None, "\n{text}");
    text
}

fn expectations(text: &str) -> Vec<&str> {
    text.lines()
        .filter_map(|line| line.strip_prefix("expect "))
        .collect()
}

#[test]
fn captions_become_the_texts_of_the_steps() {
    let mut session = session_after(
        Config::tutorial(),
        &["etcdctl put tea green", "etcdctl del tea"],
    );
    for (input, text) in [
        (0, "This makes revision 2, not {r9}."),
        (1, "Is it gone?"),
        (2, "It is."),
    ] {
        let at = session
            .position_before_input(input)
            .unwrap_or(session.position());
        session.add_caption(at, text).expect("the caption fits");
    }
    let lesson = parse("lesson", &validated_draft(&session)).expect("it is valid");
    let texts = lesson.steps.iter().map(|step| {
        let texts = step.says.iter().chain(&step.then);
        Vec::from_iter(texts.map(|text| text.en.as_str())).join(" / ")
    });
    assert_eq!(
        Vec::from_iter(texts),
        ["This makes revision 2, not {r9}.", "Is it gone? / It is."]
    );
}

#[test]
fn writes_reads_and_deletes_become_steps() {
    let commands = [
        "etcdctl put tea green",
        "etcdctl putt tea",
        "etcdctl put tea 'earl grey'",
        "etcdctl get tea --rev=2",
        "etcdctl del tea",
    ];
    let text = validated_draft(&session_after(Config::tutorial(), &commands));
    assert_eq!(
        expectations(&text),
        [
            "put tea = green",
            "put tea = \"earl grey\" after r2",
            "printed tea green",
            "deleted tea after r3"
        ]
    );
    assert!(
        text.contains("# Left out: etcdctl putt tea (Error: unknown command"),
        "{text}"
    );
}

#[test]
fn waiting_for_an_election_becomes_a_sleep() {
    let commands = [
        "sim kill infra1",
        "etcdctl put a 1",
        "etcdctl put a 2 --endpoints=127.0.0.1:22379",
    ];
    let text = validated_draft(&session_after(Config::tutorial(), &commands));
    let expected = expectations(&text);
    assert_eq!(
        expected[..2],
        ["happened \"infra1 killed\"", "led * after t2"],
        "{text}"
    );
    assert!(expected[2].contains("deadline exceeded"), "{text}");
    assert_eq!(expected[3..], ["put a = 2"]);
}

#[test]
fn typed_lease_id_becomes_the_placeholder_and_the_lease_expires() {
    let mut session = session_after(Config::tutorial(), &["etcdctl lease grant 20"]);
    let lease = session.last_lease(Micros::ZERO).expect("a live lease");
    submit(
        &mut session,
        FIRST_SHELL,
        &format!("etcdctl put job 1 --lease={lease}"),
        30,
    );
    let text = validated_draft(&session);
    assert!(text.contains("put job 1 --lease=$LEASE"), "{text}");
    assert_eq!(
        expectations(&text),
        ["put job = 1 leased", "deleted job after r2"]
    );
}

#[test]
fn watches_interactive_input_and_compaction_give_a_valid_draft() {
    let mut session = session_after(Config::tutorial(), &["etcdctl watch a"]);
    session
        .apply_input(Input::OpenShell {
            name: "shell 2".to_owned(),
        })
        .expect("a new shell");
    for line in [
        "etcdctl put a 1",
        "etcdctl txn",
        "value(\"a\") = \"1\"",
        "",
        "put a 2",
        "",
        "",
        "etcdctl compact 3",
        "etcdctl get a --rev=2",
    ] {
        submit(&mut session, "shell 2", line, 1);
    }
    let text = validated_draft(&session);
    assert!(text.contains("$ [background] etcdctl watch a"), "{text}");
    for expected in ["put a = 2 after r2", "compacted r3"] {
        assert!(expectations(&text).contains(&expected), "{text}");
    }
}

#[test]
fn cluster_settings_become_the_world_line() {
    let config = parse_config("release=3.7 members=5").expect("valid settings");
    let text = validated_draft(&session_after(config, &["etcdctl put a 1"]));
    assert!(text.contains("\nworld members=5\n"), "{text}");
}

#[test]
fn session_without_effects_has_no_draft() {
    assert_eq!(
        session_after(Config::tutorial(), &["true"]).draft_lesson(false),
        None
    );
}

#[test]
fn draft_has_the_leaders_that_the_session_had() {
    let mut corrected = 0;
    for seed in 1..=4 {
        let mut session = Session::with_ready_cluster(Config {
            seed,
            ..Config::tutorial()
        });
        let leader = |session: &Session| session.cluster().leader.expect("there is a leader");
        let first = leader(&session);
        for round in 0..3 {
            // The draft has no such pause, in which the members' timers move on.
            session.advance(Micros::from_ms(7_030));
            let member = format!("infra{}", leader(&session) + 1);
            submit(&mut session, FIRST_SHELL, &format!("put a {round}"), 1);
            submit(&mut session, FIRST_SHELL, &format!("sim kill {member}"), 8);
            submit(
                &mut session,
                FIRST_SHELL,
                &format!("sim restart {member}"),
                3,
            );
        }
        let draft = validated_draft(&session);
        corrected += usize::from(draft.contains("move-leader"));
        let lesson = lesson::parse("lesson", &draft).expect("the draft parses");
        let mut drafted = session::play::open_custom(&lesson, "").expect("the draft opens");
        assert_eq!(leader(&drafted), first, "seed {seed}");
        for step in &lesson.steps {
            session::play::play_step(&mut drafted, step).expect("the step plays");
        }
        assert_eq!(leader(&drafted), leader(&session), "seed {seed}: {draft}");
    }
    assert!(corrected > 0, "no draft had another leader");
}

#[test]
fn a_shell_that_uses_all_members_lists_them_only_if_a_fault_needs_that() {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    let (shell, endpoint) = (FIRST_SHELL.to_owned(), session::ALL_MEMBERS.to_owned());
    session
        .apply_input(Input::Endpoint { shell, endpoint })
        .expect("the shell exists");
    submit(&mut session, FIRST_SHELL, "etcdctl put a 1", 1);
    let text = validated_draft(&session);
    assert!(text.contains("$ etcdctl put a 1\n"), "{text}");

    submit(&mut session, FIRST_SHELL, "etcdctl watch b", 1);
    let (copy, shell) = session.shell_copy(FIRST_SHELL);
    session.apply_input(copy).expect("the shell can be copied");
    submit(&mut session, &shell, "sim kill infra1", 8);
    submit(&mut session, &shell, "etcdctl put a 2", 8);
    let text = validated_draft(&session);
    let list = "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";
    assert!(text.contains("$ etcdctl put a 1\n"), "{text}");
    assert!(text.contains(&format!("{list} watch b\n")), "{text}");
    assert!(text.contains(&format!("{list} put a 2\n")), "{text}");
    assert!(
        expectations(&text).contains(&"put a = 2 after r2"),
        "{text}"
    );
}

#[test]
fn draft_keeps_the_pauses_in_which_a_lease_counts_down_or_a_link_is_cut() {
    let mut session = session_after(Config::tutorial(), &["etcdctl put idle 1"]);
    for (line, seconds) in [
        ("etcdctl lease grant 20", 0),
        ("etcdctl put job 1 --lease=$LEASE", 15),
        ("etcdctl lease timetolive $LEASE", 1),
        ("etcdctl lease revoke $LEASE", 9),
        ("sim isolate infra3", 70),
        ("sim heal", 1),
    ] {
        submit(&mut session, FIRST_SHELL, line, seconds);
        session.advance(Micros::from_ms(100));
    }
    let text = validated_draft(&session);
    let sleeps: Vec<&str> = text
        .lines()
        .filter_map(|line| line.strip_prefix("$ sleep "))
        .collect();
    assert_eq!(sleeps, ["15", "1", "50", "20"], "{text}");
}
