//! Tests for captions, and for playing a recorded session one step at a time.

use proof::harness::visits::run_random_session;
use session::{
    Caption, Seek,
    play::{self, Demonstration, StepText},
};

use super::*;
use crate::tier::by_tier;

/// A line that starts with `#` is a caption, and a number is a pause in milliseconds. Each command gets 100 ms.
fn record(lines: &[&str]) -> Session {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "export ETCDCTL_ENDPOINTS=127.0.0.1:22379",
    );
    for line in lines {
        match (Caption::text_in(line), line.parse()) {
            (Some(text), _) => caption(&mut session, text),
            (_, Ok(pause)) => session.advance(Micros::from_ms(pause)),
            _ => {
                submit(&mut session, SHELL, line);
                session.advance(Micros::from_ms(100));
            }
        }
    }
    session
}

fn caption(session: &mut Session, text: &str) {
    let added = session.add_caption(session.position(), text);
    added.expect("the caption fits");
}

const LEASE_DEMO: [&str; 9] = [
    "# A key with a lease",
    "etcdctl lease grant 20",
    "etcdctl put a 1 --lease=$LEASE",
    "15000",
    "# The leader dies. When does the key vanish?",
    "sim kill infra1",
    "30000",
    "# The new leader restarted the countdown",
    "60000",
];

fn has_key(session: &Session) -> bool {
    let node = session.world().node(session.best_informed_member());
    node.is_some_and(|node| node.state().store.pairs(b"a", b"").count() == 1)
}

/// Plays a step in pieces of `span`.
fn play_step(demonstration: &Demonstration, live: &mut Session, step: usize, span: Micros) {
    let transition = demonstration.begin(live, step).expect("there is room");
    while !transition.advance(live, span) {}
}

fn states(demonstration: &Demonstration) -> Vec<Session> {
    Vec::from_iter((0..=demonstration.last_step()).map(|step| demonstration.open(step)))
}

#[test]
fn a_question_stops_after_its_wait_and_before_anything_that_answers_it() {
    let demonstration = Demonstration::new(&record(&LEASE_DEMO));
    let describe = |(step, session): (usize, Session)| {
        let text = match demonstration.text(step, true) {
            StepText::Caption(caption) => caption.text.chars().take(10).collect(),
            _ => String::new(),
        };
        assert!(!session.is_in_past() && session.captions().is_empty());
        let leader = session.health().leader.map(|leader| leader > 0);
        (text, demonstration.asks(step), has_key(&session), leader)
    };
    let steps = Vec::from_iter(states(&demonstration).into_iter().enumerate().map(describe));
    let expected = [
        ("", false, false, Some(false)),
        ("", false, false, Some(false)),
        ("A key with", false, false, Some(false)),
        ("A key with", false, true, Some(false)),
        ("The leader", true, true, Some(false)),
        ("The leader", false, true, Some(true)),
        ("", false, false, Some(true)),
        ("The new le", false, false, Some(true)),
    ];
    assert_eq!(
        steps,
        expected.map(|(text, a, b, c)| (text.to_owned(), a, b, c))
    );
    let waited = demonstration
        .open(4)
        .now()
        .since(demonstration.open(3).now());
    assert_eq!(waited.as_secs(), 15);
}

#[test]
fn each_pasted_command_is_a_step_whose_write_reaches_every_member() {
    let paste =
        "etcdctl put tea green\n# only a comment\netcdctl put milk white\n\netcdctl del tea";
    let demonstration = Demonstration::new(&record(&[paste]));
    let mut live = demonstration.open(1);
    assert_eq!(demonstration.last_step(), 4);
    for step in 2..=4 {
        play_step(&demonstration, &mut live, step, Micros(700));
        let revisions = live
            .world()
            .nodes()
            .map(|node| node.state().store.revision());
        assert_eq!(Vec::from_iter(revisions), [step as u64; 3]);
        assert_eq!(live.console_text().matches("$ etcdctl").count(), step - 1);
        assert!(!live.is_any_shell_busy() && live.branch_names().len() == 1);
    }
    assert!(live.captions().is_empty() && demonstration.recorded().captions().is_empty());
}

#[test]
fn a_command_that_was_typed_ahead_gets_its_response_in_its_own_step() {
    let mut recorded = ready_session();
    submit(&mut recorded, SHELL, "etcdctl put a 1");
    submit(&mut recorded, SHELL, "etcdctl put a 2");
    let responses = states(&Demonstration::new(&recorded)).into_iter();
    let responses = responses.map(|session| session.console_text().matches("OK").count());
    assert_eq!(Vec::from_iter(responses), [0, 1, 2]);
}

#[test]
fn a_question_can_be_added_above_an_event_and_inside_a_paste() {
    let mut recorded = record(&[
        "etcdctl lease grant 5\netcdctl put a 1 --lease=$LEASE",
        "9000",
    ]);
    let expiry = recorded.next_entry_id() - 1;
    for entry in [expiry, expiry - 1] {
        let at = recorded.caption_position(entry).expect("the entry exists");
        recorded.add_caption(at, "And now?").expect("it fits");
    }
    let demonstration = Demonstration::new(&recorded);
    let questions = (0..=demonstration.last_step()).filter(|step| demonstration.asks(*step));
    let seen = questions.map(|step| demonstration.open(step));
    let seen = seen.map(|session| {
        (
            has_key(&session),
            session.leases().leases.len(),
            session.now().as_secs(),
        )
    });
    let start = demonstration.open(0).now().as_secs();
    assert_eq!(Vec::from_iter(seen), [(false, 1, start), (true, 1, start)]);
}

#[test]
fn the_viewers_commands_stay_on_a_branch_that_a_script_keeps() {
    let demonstration = Demonstration::new(&record(&LEASE_DEMO));
    let mut live = demonstration.open(3);
    submit(&mut live, SHELL, "etcdctl put mine 1");
    live.advance(Micros::from_secs(40));
    let own = live.hash();
    for step in [3, 0, 6] {
        demonstration.show(&mut live, step).expect("there is room");
        assert_eq!(live.hash(), demonstration.open(step).hash());
        let mut restored = Session::from_script(&live.script()).expect("the script replays");
        assert_eq!(Vec::from_iter(restored.branch_names()), ["main", "fork A"]);
        let name = "fork A".to_owned();
        restored
            .navigate(Navigation::Switch { name })
            .expect("it exists");
        assert_eq!(restored.hash(), own);
    }
}

#[test]
fn undo_takes_back_a_final_caption_by_itself() {
    let mut session = record(&["etcdctl put a 1", "# Done"]);
    assert!(play::undo(&mut session));
    assert!(session.captions().is_empty() && has_key(&session));
    assert!(play::redo(&mut session));
    assert_eq!(&*session.captions()[0].text, "Done");
}

#[test]
fn captions_have_limits_also_in_a_script() {
    let mut session = ready_session();
    let too_long = session.add_caption(session.position(), &"长".repeat(301));
    assert_eq!(too_long, Err(Refusal::CaptionTooLong(300)));
    (0..500).for_each(|_| caption(&mut session, &"长".repeat(300)));
    let script = format!("{}caption-at 0 1s one more\n", session.script());
    let error = Session::from_script(&script).expect_err("it has too many");
    assert!(
        error.to_string().contains("at most 500 captions"),
        "{error}"
    );
}

#[test]
fn any_sentence_can_make_a_caption_a_question() {
    let asks = |text: &str| {
        Caption {
            at: session::Position::default(),
            text: text.into(),
        }
        .is_question()
    };
    let texts = [
        "Why?",
        "What is read? Guess.",
        "会怎样？猜一猜。",
        "Open /a?b=1",
    ];
    assert_eq!(texts.map(asks), [true, true, true, false]);
}

#[test]
fn only_a_comment_that_stands_alone_is_a_caption() {
    for (typed, expected) in [
        (" #  It dies ", Some("It dies")),
        ("＃会怎样？", Some("会怎样？")),
        ("#", None),
        ("put a 1 # set", None),
        ("# one\nput a 1", None),
    ] {
        assert_eq!(Caption::text_in(typed), expected, "{typed}");
    }
}

/// Adds captions above random entries, and checks that only they are new in the session's script.
fn add_random_captions(session: &mut Session, rng: &mut Rng) {
    let before = session.to_script().expect("the history is whole");
    for text in ["A \"caption\"", "Why?", "为什么？"] {
        let entry = rng.below(session.next_entry_id() + 1);
        let at = session
            .caption_position(entry)
            .unwrap_or(session.position());
        session.add_caption(at, text).expect("it fits");
    }
    let mut after = session.to_script().expect("the history is whole");
    let text = after
        .clone()
        .with_files_inlined()
        .to_text(session::script::Style::Short);
    let restored = Session::from_script(&text).expect("the script replays");
    assert_eq!(
        (restored.hash(), restored.captions()),
        (session.hash(), session.captions())
    );
    after
        .branches
        .iter_mut()
        .for_each(|branch| branch.captions.clear());
    assert_eq!(after, before);
}

/// Checks a step against a replay of the recording's own script, cut after the inputs that the step has.
fn assert_is_recorded(recorded: &Session, state: &Session, context: &str) {
    let (at, mut expected) = (state.position(), recorded.clone());
    let next_input = recorded.position_before_input(at.inputs);
    let end = next_input.unwrap_or(recorded.position());
    expected
        .seek(Seek::At(at.min(end)))
        .expect("it is in the history");
    if at > end {
        let overrun = state.now().since(end.stamp.time);
        assert!(
            next_input.is_none() || overrun <= Micros::from_ms(200),
            "{context}"
        );
        expected = recorded.ending_at(end);
        expected.advance(overrun);
    }
    let is_part_of_paste = !state.inputs().eq(recorded.inputs().take(at.inputs));
    assert!(
        is_part_of_paste || expected.hash() == state.hash(),
        "{context}"
    );
}

#[test]
fn random_sessions_play_to_their_end_and_back_in_the_recorded_states() {
    let mut steps = 0;
    for seed in (1..by_tier(8, 60)).filter(|seed| seed % 4 != 0) {
        let (mut session, mut rng) = (run_random_session(seed, None, None), Rng::new(seed));
        add_random_captions(&mut session, &mut rng);
        let demonstration = Demonstration::new(&session);
        let (mut live, recorded) = (demonstration.open(0), demonstration.recorded());
        let mut seen = vec![(live.hash(), live.console_text())];
        for step in 1..=demonstration.last_step() {
            play_step(
                &demonstration,
                &mut live,
                step,
                Micros(1 + rng.below(900_000)),
            );
            assert_is_recorded(recorded, &live, &format!("seed {seed}, step {step}"));
            seen.push((live.hash(), live.console_text()));
        }
        assert!(
            live.console_text()
                .starts_with(&recorded.ending_at(live.position()).console_text()),
            "seed {seed}"
        );
        let commands = |session: &Session| {
            session
                .inputs()
                .filter(|input| matches!(input, Input::Run { .. } | Input::Fault(_)))
                .count()
        };
        assert_eq!(commands(&live), commands(recorded), "seed {seed}");
        for (step, state) in seen.iter().enumerate().rev() {
            demonstration.show(&mut live, step).expect("there is room");
            assert_eq!(
                &(live.hash(), live.console_text()),
                state,
                "seed {seed}, step {step}"
            );
            assert_eq!(live.branch_names().len(), 1, "seed {seed}, step {step}");
        }
        steps += demonstration.last_step();
    }
    assert!(steps > 40, "{steps}");
}
