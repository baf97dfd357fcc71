//! Tests that the guided tour is a valid lesson, and that it reaches the end whatever the user does
//! between its stages (the captioned scenes that it plays one at a time).

use std::sync::Arc;

use super::*;
use lesson::{Lesson, LessonErrorKind, TOUR, parse};
use proof::validator::validate;
use session::{
    play::{self, Player},
    view::Power,
};

use crate::tier::by_tier;

fn parse_tour() -> Arc<Lesson> {
    Arc::new(parse("tour", TOUR).expect("the tour parses"))
}

fn stage_of(player: &Player) -> &lesson::Stage {
    let mut stages = player.lesson().stages();
    stages
        .nth(player.index())
        .expect("the tour has this stage")
        .1
}

/// Starts the tour on a session that has already been running for the `idle` duration.
fn start_tour(idle: Micros) -> (Player, Session) {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    advance(&mut session, idle);
    (Player::new(parse_tour(), &session), session)
}

fn play_current_tour_scene(guide: &mut Player, session: &mut Session) {
    guide
        .press(session)
        .expect("the branch limit is not reached");
    guide
        .skip(session)
        .expect("the branch limit is not reached");
}

fn play_tour_until_scene(title: &str, guide: &mut Player, session: &mut Session) {
    while stage_of(guide).title.en != title {
        assert!(!guide.is_at_end(), "there is no stage {title}");
        play_current_tour_scene(guide, session);
        assert!(!guide.has_rewound(), "{}", stage_of(guide).title.en);
    }
}

/// Types a command into the first shell, as a user would, and waits up to 10 simulated seconds for
/// it to finish.
fn run_user_command(session: &mut Session, line: &str) {
    submit(session, SHELL, line);
    for _ in 0..1_000 {
        if !session.is_any_shell_busy() {
            break;
        }
        advance(session, Micros::from_ms(10));
    }
}

fn stored_value(session: &Session, key: &str) -> Option<String> {
    let node = session.world().node(session.best_informed_member())?;
    let pair = node.state().store.get(key.as_bytes())?;
    Some(String::from_utf8_lossy(&pair.value).into_owned())
}

fn assert_caption_has_no_placeholders(guide: &Player) {
    for text in &stage_of(guide).says {
        for text in [&text.en, &text.zh] {
            let filled = guide.variables().substitute(text);
            assert!(!filled.contains('$'), "{filled}");
        }
    }
}

#[test]
fn the_tour_is_a_valid_lesson_in_both_languages() {
    assert_eq!(validate(&parse_tour()).map(|proven| proven.steps), Ok(8));
    for (_, stage) in parse_tour().stages() {
        for text in stage.says.iter().chain([&stage.title]).chain(&stage.button) {
            assert_ne!(text.en, text.zh);
        }
    }
}

#[test]
fn tour_reaches_the_same_result_however_long_the_user_pauses() {
    for seed in 0..30 {
        let mut rng = Rng::new(seed);
        let (mut guide, mut session) = start_tour(Micros(rng.below(20_000_000)));
        while !guide.is_at_end() {
            assert_caption_has_no_placeholders(&guide);
            if stage_of(&guide).flows {
                advance(&mut session, Micros(rng.below(12_000_000)));
            }
            let step = guide.step();
            play_current_tour_scene(&mut guide, &mut session);
            assert!(!guide.has_rewound(), "seed {seed}, step {step}");
        }
        assert_eq!(
            play::progress(&session, &parse_tour()),
            [true; 8],
            "seed {seed}"
        );
        assert_eq!(stored_value(&session, "hello").as_deref(), Some("milk"));
        // Revision 1, plus six puts, the lease expiry, and two more puts.
        assert_eq!(session.cluster().revision, 10, "seed {seed}");
    }
}

#[test]
fn each_tour_scene_ends_in_the_same_state_at_any_frame_rate() {
    let (mut skipped, mut skipped_session) = start_tour(Micros::ZERO);
    let (mut guide, mut session) = start_tour(Micros::ZERO);
    while !guide.is_at_end() {
        play_current_tour_scene(&mut skipped, &mut skipped_session);
        guide
            .press(&mut session)
            .expect("the branch limit is not reached");
        while guide.is_playing() {
            guide
                .advance(&mut session, Micros(777))
                .expect("the branch limit is not reached");
        }
        assert_eq!(
            session.hash(),
            skipped_session.hash(),
            "{}",
            stage_of(&guide).title.en
        );
    }
}

#[test]
fn going_back_in_the_tour_restores_each_earlier_state_and_leaves_no_extra_branch() {
    let (mut guide, mut session) = start_tour(Micros::ZERO);
    let mut hashes = Vec::new();
    while !guide.is_at_end() {
        hashes.push(session.hash());
        play_current_tour_scene(&mut guide, &mut session);
    }
    while let Some(hash) = hashes.pop() {
        let after = session.hash();
        if guide.index() == hashes.len() + 1
            && parse_tour()
                .stages()
                .nth(hashes.len())
                .expect("the stage exists")
                .1
                .has_playback()
        {
            guide
                .replay(&mut session)
                .expect("the branch limit is not reached");
            guide
                .skip(&mut session)
                .expect("the branch limit is not reached");
            assert_eq!(session.hash(), after, "replay of stage {}", hashes.len());
        }
        guide
            .back(&mut session)
            .expect("the branch limit is not reached");
        assert_eq!((guide.index(), session.hash()), (hashes.len(), hash));
        assert_caption_has_no_placeholders(&guide);
    }
    assert_eq!(
        (session.branch_names().len(), session.is_in_past()),
        (1, false)
    );
}

#[test]
fn tour_does_not_undo_harmless_user_commands() {
    let (mut guide, mut session) = start_tour(Micros::ZERO);
    play_tour_until_scene("Five seconds left", &mut guide, &mut session);
    run_user_command(&mut session, "etcdctl put mine 1");
    run_user_command(&mut session, "etcdctl lease grant 600");
    play_tour_until_scene("That is etcd", &mut guide, &mut session);
    assert_eq!(stored_value(&session, "mine").as_deref(), Some("1"));
}

#[test]
fn user_fault_that_would_break_the_tour_is_rewound_and_kept_on_a_branch() {
    let (mut guide, mut session) = start_tour(Micros::ZERO);
    play_tour_until_scene("Read the past", &mut guide, &mut session);
    run_user_command(&mut session, "sim kill infra3");
    play_current_tour_scene(&mut guide, &mut session);
    assert!(guide.has_rewound());
    assert_eq!(stage_of(&guide).title.en, "Read the past");
    assert_eq!(session.cluster().members[2].power, Power::Up);
    session
        .navigate(Navigation::Switch {
            name: "main".to_owned(),
        })
        .expect("the branch limit is not reached");
    assert_eq!(session.cluster().members[2].power, Power::Down);
}

#[test]
fn tour_finishes_whatever_the_user_types() {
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
    for seed in 0..by_tier(2, 24) {
        let mut rng = Rng::new(seed);
        let (mut guide, mut session) = start_tour(Micros::ZERO);
        play_current_tour_scene(&mut guide, &mut session);
        for _ in 0..3 {
            (0..rng.below(11)).for_each(|_| play_current_tour_scene(&mut guide, &mut session));
            // About half of the commands are typed in the middle of an animation.
            if rng.below(2) == 0 {
                guide
                    .press(&mut session)
                    .expect("the branch limit is not reached");
                guide
                    .advance(&mut session, Micros(500))
                    .expect("the branch limit is not reached");
            }
            if !guide.is_at_end() {
                run_user_command(&mut session, lines[rng.below(lines.len() as u64) as usize]);
            }
        }
        for _ in 0..2 * parse_tour().stages().count() {
            play_current_tour_scene(&mut guide, &mut session);
            assert_caption_has_no_placeholders(&guide);
        }
        assert!(
            guide.is_at_end(),
            "seed {seed}: {}",
            stage_of(&guide).title.en
        );
        assert_eq!(stored_value(&session, "web/addr"), None, "seed {seed}");
    }
}

#[test]
fn saved_tour_resumes_at_the_start_of_the_scene_that_was_playing() {
    let (mut guide, mut session) = start_tour(Micros::ZERO);
    play_tour_until_scene("Silence", &mut guide, &mut session);
    let before = session.hash();
    guide
        .press(&mut session)
        .expect("the branch limit is not reached");
    (0..5).for_each(|_| {
        guide
            .advance(&mut session, Micros::from_ms(20))
            .expect("the branch limit is not reached");
    });
    assert!(guide.is_playing());
    let mut restored = replay_branch(&session);
    let mut resumed = Player::decode(parse_tour(), &guide.encode(), &mut restored)
        .expect("the encoded guide decodes");
    assert_eq!(
        (stage_of(&resumed).title.en.as_str(), restored.hash()),
        ("Silence", before)
    );
    play_tour_until_scene("That is etcd", &mut resumed, &mut restored);
    assert_eq!(
        Player::decode(parse_tour(), "waiting 1.x.3", &mut restored),
        None
    );
}

/// Returns the guide and the session as a reload restores them.
fn reload(lesson: Arc<Lesson>, guide: &Player, session: &Session) -> (Player, Session) {
    let mut restored = replay_branch(session);
    let resumed =
        Player::decode(lesson, &guide.encode(), &mut restored).expect("the encoded guide decodes");
    (resumed, restored)
}

#[test]
fn reload_during_any_stage_keeps_the_readers_commands_and_finishes_the_stage() {
    let (mut guide, mut session) = start_tour(Micros::ZERO);
    let mut reloads = 0;
    while !guide.is_at_end() {
        for &steps in by_tier(&[1][..], &[0, 1, 5, 20]) {
            let (mut guide, mut session) = (guide.clone(), session.clone());
            guide.press(&mut session).expect("the stage starts");
            for _ in 0..steps {
                guide
                    .advance(&mut session, Micros::from_ms(20))
                    .expect("the stage plays");
            }
            if !guide.is_playing() {
                continue;
            }
            submit(&mut session, SHELL, "etcdctl put mine 1");
            let (mut resumed, mut restored) = reload(parse_tour(), &guide, &session);
            let moment = format!("{} after {steps} steps", stage_of(&guide).title.en);
            assert_eq!(restored.hash(), session.hash(), "{moment}");
            guide.skip(&mut session).expect("the stage ends");
            resumed.skip(&mut restored).expect("the stage ends");
            assert_eq!(
                (resumed.index(), restored.hash()),
                (guide.index(), session.hash()),
                "{moment}"
            );
            reloads += 1;
        }
        play_current_tour_scene(&mut guide, &mut session);
    }
    assert!(reloads >= 10, "only {reloads} reloads were tried");
}

#[test]
fn reload_keeps_a_write_that_the_tour_has_postponed() {
    // The tour renumbers its revisions after a reader's write. Only with literal numbers must it rewind.
    let mut tour = Arc::unwrap_or_clone(parse_tour());
    for step in &mut tour.steps {
        (step.conditions, step.citations) = Default::default();
    }
    let (tour, (_, mut session)) = (Arc::new(tour), start_tour(Micros::ZERO));
    let mut guide = Player::new(Arc::clone(&tour), &session);
    let mut reloads = 0;
    while !guide.is_at_end() {
        let (mut trial, mut copy) = (guide.clone(), session.clone());
        run_user_command(&mut copy, "etcdctl put mine 1");
        let was_written = stored_value(&copy, "mine").is_some();
        trial.press(&mut copy).expect("the stage starts");
        if was_written && stored_value(&copy, "mine").is_none() {
            let (mut resumed, mut restored) = reload(Arc::clone(&tour), &trial, &copy);
            play_tour_until_scene("That is etcd", &mut resumed, &mut restored);
            assert_eq!(
                stored_value(&restored, "mine").as_deref(),
                Some("1"),
                "{}",
                stage_of(&guide).title.en
            );
            reloads += 1;
        }
        play_current_tour_scene(&mut guide, &mut session);
    }
    assert!(reloads > 0, "no stage postponed the write");
}

#[test]
fn errors_in_tour_scene_definitions_are_reported_with_line_numbers() {
    let check = |steps: &str| {
        let lesson = parse(
            "own",
            &format!("title T\nstep\ntitle S\nexpect put a\n{steps}"),
        );
        let error = lesson
            .and_then(|lesson| validate(&lesson))
            .expect_err("the lesson is invalid");
        (error.line, error.wrong)
    };
    assert_eq!(
        check("$ put a 1\nuntil quiet"),
        (6, LessonErrorKind::NoStage)
    );
    assert_eq!(
        check("stage\n$ put a 1"),
        (2, LessonErrorKind::StageUntitled)
    );
    assert_eq!(
        check("stage\ntitle A\nlabel x"),
        (7, LessonErrorKind::NoHighlight)
    );
    assert_eq!(
        check("say x\nstage\ntitle A\n$ put a 1"),
        (2, LessonErrorKind::MixedStages)
    );
    assert_eq!(
        check("stage\ntitle A\n$ put a 1\nuntil vote-request"),
        (5, LessonErrorKind::StageFails)
    );
    assert!(matches!(
        check("stage\ntitle A\nshow log"),
        (7, LessonErrorKind::Form(_))
    ));
}
