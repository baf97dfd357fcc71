//! The lesson player, driven by the web app's frame loop with a fake wall clock.

use std::sync::{Arc, LazyLock};

use crate::tier::sample;
use etcdscope::cli::lesson::load;
use lesson::{CaptionCondition, FILES, Lesson, LessonErrorKind, TOUR, parse};
use proof::validator;
use session::{
    Input, Session,
    play::{self, Player},
};
use ui_host::host::{Host, PlaybackClock};
use units::Micros;

/// A frame at 60 Hz, which is not a multiple of the player's polling interval.
const FRAME: Micros = Micros(16_667);
/// Five of those, as on a slow device.
const SLOW_FRAME: Micros = Micros(5 * FRAME.0);
const FRAMES_PER_MINUTE: usize = 3_600;

pub(super) fn load_lesson(file: &str) -> Lesson {
    load(&format!("src/app/lesson/src/course/{file}")).expect(file)
}

pub(super) fn all_lessons() -> Vec<Lesson> {
    static LESSONS: LazyLock<Vec<Lesson>> =
        LazyLock::new(|| FILES.iter().map(|(file, _)| load_lesson(file)).collect());
    LESSONS.clone()
}

fn open_in_learn(lesson: &Lesson, session: Session) -> Host {
    let host = Host::new(session);
    host.set_clock(PlaybackClock::wait_for_reader);
    host.open_player(Arc::new(lesson.clone()));
    host
}

fn draw_frames_while(host: &Host, condition: impl Fn() -> bool) {
    for _ in 0..10 * FRAMES_PER_MINUTE {
        if !condition() {
            return;
        }
        host.advance_for_elapsed_wall_time(FRAME, f64::MAX);
    }
    panic!("the playback does not end");
}

/// Returns the lines of the conditions that are false now, or after a minute of reading.
fn read_caption(host: &Host, conditions: &[CaptionCondition], is_result: bool) -> Vec<usize> {
    let false_lines = || {
        let shown = conditions
            .iter()
            .filter(|condition| condition.is_result == is_result);
        let unmet = shown.filter(|condition| {
            !host.read(|session| play::has_happened(session, &condition.expect))
        });
        unmet.map(|condition| condition.at.0).collect::<Vec<_>>()
    };
    let at_first = false_lines();
    for _ in 0..FRAMES_PER_MINUTE / 5 {
        host.advance_for_elapsed_wall_time(SLOW_FRAME, f64::MAX);
    }
    [at_first, false_lines()].concat()
}

#[test]
fn lesson_captions_hold_when_they_appear_and_a_minute_later() {
    let (mut faults, mut conditions) = (Vec::new(), 0);
    for lesson in sample(all_lessons()) {
        let mut starts = vec![play::open(&lesson).expect("the lesson opens")];
        for (name, text) in &lesson.programs {
            let file = Input::File {
                path: name.clone(),
                bytes: text.clone().into(),
            };
            starts[0].apply_input(file).expect("the program is small");
        }
        for (index, step) in lesson.steps.iter().enumerate() {
            let mut expected = starts[step.after.unwrap_or(index)].clone();
            if let Some(task) = &step.task {
                play::set_up_task(&mut expected, task).expect("the setup runs");
            }
            let host = open_in_learn(&lesson, expected.clone());
            host.with_player(|player, _| {
                player.show_step(index);
                Ok(())
            });
            let mut lines = read_caption(&host, &step.conditions, false);
            for _ in 0..step.lines.len().max(1) {
                host.with_player(Player::press).expect("the command starts");
                draw_frames_while(&host, || host.clock().is_running());
            }
            lines.extend(read_caption(&host, &step.conditions, true));
            play::play_step(&mut expected, step).expect("the step plays");
            let is_finished = host
                .lesson_progress()
                .is_some_and(|progress| progress.is_finished());
            if !lines.is_empty() || !is_finished || host.read(Session::hash) != expected.hash() {
                faults.push(format!(
                    "{} step {}: false lines {lines:?}, stopped at {:?} for {:?}",
                    lesson.name,
                    index + 1,
                    host.now(),
                    expected.now()
                ));
            }
            conditions += step.conditions.len();
            starts.push(expected);
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(conditions > 0);
}

#[test]
fn tour_captions_hold_when_they_appear_and_a_minute_later() {
    let tour = parse("tour", TOUR).expect("the tour parses");
    let host = open_in_learn(&tour, ui_host::host::initial_session::new_session());
    for (index, (_, stage)) in tour.stages().enumerate() {
        let player = || host.staged_player().expect("the player is open");
        assert_eq!(player().index(), index);
        assert_eq!(read_caption(&host, &stage.conditions, false), [0_usize; 0]);
        host.with_player(Player::press);
        draw_frames_while(&host, || player().is_playing());
    }
}

#[test]
fn no_frame_of_the_tour_runs_faster_than_its_top_speed() {
    let tour = parse("tour", TOUR).expect("the tour parses");
    let host = open_in_learn(&tour, ui_host::host::initial_session::new_session());
    for (index, _) in tour.stages().enumerate() {
        host.with_player(Player::press);
        while host
            .staged_player()
            .is_some_and(|player| player.is_playing())
        {
            let before = host.now();
            host.advance_for_elapsed_wall_time(FRAME, f64::MAX);
            assert!(host.now().since(before).0 <= 2 * FRAME.0, "stage {index}");
        }
    }
}

#[test]
fn step_is_not_complete_before_it_is_opened() {
    let lesson = Arc::new(load_lesson("election.story"));
    let mut session = play::open_at_step(&lesson, 1).expect("the lesson opens");
    let mut player = Player::new(lesson.clone(), &session);
    player.press(&mut session).expect("the leader is killed");
    super::run(&mut session, "sleep 5");
    assert!(
        play::progress(&session, &lesson)[2],
        "there is a new leader"
    );
    assert_eq!(
        player.progress(&session).steps_done[..3],
        [true, true, false]
    );
    player.show_step(2);
    assert!(player.progress(&session).steps_done[2]);
}

fn lesson_ending_with(lines: &str) -> String {
    format!("format 2\ntitle T\nstep\ntitle S\n$ sim kill infra1\nexpect stopped infra1\n{lines}")
}

#[test]
fn validator_reports_a_false_caption() {
    let error = |lines| {
        let lesson = parse("a", &lesson_ending_with(lines)).expect("the lesson parses");
        validator::check_main_solution(&lesson)
            .err()
            .map(|error| (error.line, error.wrong))
    };
    assert_eq!(
        error("while role infra1 leader\nthen Gone.\nwhile not role * leader"),
        None
    );
    for wrong in [
        "then T\nwhile role * leader",
        "say T\nwhile behind *",
        "say T\nwhile uncommitted *",
        "say T\nwhile running *",
        "say T\nwhile lease-left 1",
        "say T\nwhile term * t3",
        "say T\nwhile sending infra2 infra3",
        "say T\nwhile revoking",
        "say T\nwhile primary *",
    ] {
        assert_eq!(
            error(wrong),
            Some((8, LessonErrorKind::CaptionIsFalse)),
            "{wrong}"
        );
    }
}

#[test]
fn newer_format_is_rejected() {
    let error = parse("a", "format 99\ntitle T").expect_err("the format is unknown");
    assert_eq!(error.wrong, LessonErrorKind::UnknownFormat("99".to_owned()));
}

#[test]
fn clock_runs_until_the_readers_watch_has_replayed_its_history() {
    let lesson = load_lesson("core-watches.story");
    let host = open_in_learn(
        &lesson,
        play::open_at_step(&lesson, 4).expect("the lesson opens"),
    );
    host.run_line("etcdctl watch jobs/ --prefix --rev=6");
    draw_frames_while(&host, || host.clock().is_running());
    let event = lesson::Expect::parse("printed DELETE jobs/47").expect("the condition is valid");
    assert!(host.read(|session| play::has_happened(session, &event)));
}
