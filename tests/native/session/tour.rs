//! The tour is a valid lesson, and its guide reaches the end whatever the reader does in between.

use std::sync::Arc;

use super::*;
use etcdscope::{
    proof::lessons::prove,
    session::{
        lesson::{Guide, Lesson, TOUR, Wrong, parse},
        view::Power,
    },
};

fn tour() -> Arc<Lesson> {
    Arc::new(parse("tour", TOUR).expect("the tour parses"))
}

/// Starts the tour after the first screen has been open for a while.
fn start(idle: Micros) -> (Guide, Session) {
    let mut session = Session::ready(Config::tutorial());
    advance(&mut session, idle);
    (Guide::new(tour(), &session), session)
}

fn play(guide: &mut Guide, session: &mut Session) {
    guide.press(session).expect("there are few branches");
    guide.skip(session).expect("there are few branches");
}

fn play_to(title: &str, guide: &mut Guide, session: &mut Session) {
    while guide.stage().title.en != title {
        assert!(!guide.is_at_end(), "there is no stage {title}");
        play(guide, session);
        assert!(!guide.has_rewound(), "{}", guide.stage().title.en);
    }
}

/// Types a command as the reader would, and waits for it.
fn type_line(session: &mut Session, line: &str) {
    submit(session, SHELL, line);
    for _ in 0..1_000 {
        if !session.busy() {
            break;
        }
        advance(session, Micros::from_ms(10));
    }
}

fn value(session: &Session, key: &str) -> Option<String> {
    let node = session.world().node(session.informed())?;
    let pair = node.state().store.get(key.as_bytes())?;
    Some(String::from_utf8_lossy(&pair.value).into_owned())
}

fn assert_caption_is_filled(guide: &Guide) {
    for text in &guide.stage().says {
        for text in [&text.en, &text.zh] {
            let filled = guide.variables().fill(text);
            assert!(!filled.contains('$'), "{filled}");
        }
    }
}

#[test]
fn the_tour_is_a_valid_lesson_in_both_languages() {
    assert_eq!(prove(&tour()).map(|proven| proven.steps), Ok(8));
    for (_, stage) in tour().stages() {
        for text in stage.says.iter().chain([&stage.title]).chain(&stage.button) {
            assert_ne!(text.en, text.zh);
        }
    }
}

#[test]
fn the_tour_tells_the_same_story_however_long_the_reader_takes() {
    for seed in 0..30 {
        let mut rng = Rng::new(seed);
        let (mut guide, mut session) = start(Micros(rng.below(20_000_000)));
        while !guide.is_at_end() {
            assert_caption_is_filled(&guide);
            if guide.stage().flows {
                advance(&mut session, Micros(rng.below(12_000_000)));
            }
            let step = guide.step();
            play(&mut guide, &mut session);
            assert!(!guide.has_rewound(), "seed {seed}, step {step}");
        }
        assert_eq!(session.progress(&tour()), [true; 8], "seed {seed}");
        assert_eq!(value(&session, "hello").as_deref(), Some("right"));
        // Seven puts before the expiry, the expiry, and two more puts.
        assert_eq!(session.cluster().revision, 10, "seed {seed}");
    }
}

#[test]
fn a_stage_ends_in_the_same_state_at_any_frame_rate() {
    let (mut skipped, mut skipped_session) = start(Micros::ZERO);
    let (mut guide, mut session) = start(Micros::ZERO);
    while !guide.is_at_end() {
        play(&mut skipped, &mut skipped_session);
        guide.press(&mut session).expect("there are few branches");
        while guide.is_playing() {
            guide
                .advance(&mut session, Micros(777))
                .expect("there are few branches");
        }
        assert_eq!(
            session.hash(),
            skipped_session.hash(),
            "{}",
            guide.stage().title.en
        );
    }
}

#[test]
fn back_restores_each_earlier_stage_and_leaves_no_branch() {
    let (mut guide, mut session) = start(Micros::ZERO);
    let mut hashes = Vec::new();
    while !guide.is_at_end() {
        hashes.push(session.hash());
        play(&mut guide, &mut session);
    }
    while let Some(hash) = hashes.pop() {
        let after = session.hash();
        if guide.index() == hashes.len() + 1
            && tour()
                .stages()
                .nth(hashes.len())
                .expect("it was played")
                .1
                .plays()
        {
            guide.replay(&mut session).expect("there are few branches");
            guide.skip(&mut session).expect("there are few branches");
            assert_eq!(session.hash(), after, "replay of stage {}", hashes.len());
        }
        guide.back(&mut session).expect("there are few branches");
        assert_eq!((guide.index(), session.hash()), (hashes.len(), hash));
        assert_caption_is_filled(&guide);
    }
    assert_eq!((session.branch_names().len(), session.past()), (1, false));
}

#[test]
fn harmless_commands_of_the_reader_stay() {
    let (mut guide, mut session) = start(Micros::ZERO);
    play_to("Five seconds left", &mut guide, &mut session);
    type_line(&mut session, "etcdctl put mine 1");
    type_line(&mut session, "etcdctl lease grant 600");
    play_to("That is etcd", &mut guide, &mut session);
    assert_eq!(value(&session, "mine").as_deref(), Some("1"));
}

#[test]
fn a_fault_that_would_break_a_later_step_is_set_aside_on_a_branch() {
    let (mut guide, mut session) = start(Micros::ZERO);
    play_to("Read the past", &mut guide, &mut session);
    type_line(&mut session, "sim kill infra3");
    play(&mut guide, &mut session);
    assert!(guide.has_rewound());
    assert_eq!(guide.stage().title.en, "Read the past");
    assert_eq!(session.cluster().members[2].power, Power::Up);
    session
        .apply(Action::Switch {
            name: "main".to_owned(),
        })
        .expect("there are few branches");
    assert_eq!(session.cluster().members[2].power, Power::Down);
}

#[test]
fn the_tour_ends_whatever_the_reader_types() {
    let lines = [
        "etcdctl del '' --prefix",
        "etcdctl put hello mine",
        "etcdctl get hello",
        "etcdctl compaction 3",
        "etcdctl lease grant 3",
        "etcdctl watch hello",
        "etcdctl txn",
        "sleep 12",
        "sim kill infra2",
        "sim freeze infra1",
        "sim isolate infra3",
        "sim heal",
        "export ETCDCTL_ENDPOINTS=127.0.0.1:1",
    ];
    for seed in 0..24 {
        let mut rng = Rng::new(seed);
        let (mut guide, mut session) = start(Micros::ZERO);
        play(&mut guide, &mut session);
        for _ in 0..3 {
            (0..rng.below(11)).for_each(|_| play(&mut guide, &mut session));
            // Every other command comes in the middle of an animation.
            if rng.below(2) == 0 {
                guide.press(&mut session).expect("there are few branches");
                guide
                    .advance(&mut session, Micros(500))
                    .expect("there are few branches");
            }
            if !guide.is_at_end() {
                type_line(&mut session, lines[rng.below(lines.len() as u64) as usize]);
            }
        }
        for _ in 0..2 * tour().stages().count() {
            play(&mut guide, &mut session);
            assert_caption_is_filled(&guide);
        }
        assert!(guide.is_at_end(), "seed {seed}: {}", guide.stage().title.en);
        assert_eq!(value(&session, "web/addr"), None, "seed {seed}");
    }
}

#[test]
fn a_stored_guide_resumes_at_the_start_of_the_stage_that_was_playing() {
    let (mut guide, mut session) = start(Micros::ZERO);
    play_to("Silence", &mut guide, &mut session);
    let before = session.hash();
    guide.press(&mut session).expect("there are few branches");
    (0..5).for_each(|_| {
        guide
            .advance(&mut session, Micros::from_ms(20))
            .expect("there are few branches");
    });
    assert!(guide.is_playing());
    let mut restored = Session::replay(Config::tutorial(), &session.journal());
    let mut resumed =
        Guide::decode(tour(), &guide.encode(), &mut restored).expect("it was encoded");
    assert_eq!(
        (resumed.stage().title.en.as_str(), restored.hash()),
        ("Silence", before)
    );
    play_to("That is etcd", &mut resumed, &mut restored);
    assert_eq!(Guide::decode(tour(), "waiting 1.x.3", &mut restored), None);
}

#[test]
fn mistakes_in_stages_are_reported_with_their_lines() {
    let check = |steps: &str| {
        let lesson = parse(
            "own",
            &format!("title T\nstep\ntitle S\nexpect put a\n{steps}"),
        );
        let mistake = lesson
            .and_then(|lesson| prove(&lesson))
            .expect_err("it has a mistake");
        (mistake.line, mistake.wrong)
    };
    assert_eq!(check("$ put a 1\nuntil quiet"), (6, Wrong::NoStage));
    assert_eq!(check("stage\n$ put a 1"), (2, Wrong::StageUntitled));
    assert_eq!(check("stage\ntitle A\nlabel x"), (7, Wrong::NoHighlight));
    assert_eq!(
        check("say x\nstage\ntitle A\n$ put a 1"),
        (2, Wrong::MixedStages)
    );
    assert_eq!(
        check("stage\ntitle A\n$ put a 1\nuntil vote-request"),
        (5, Wrong::StageFails)
    );
    assert!(matches!(
        check("stage\ntitle A\nshow log"),
        (7, Wrong::Form(_))
    ));
}
