//! Tests for a lesson's screen: its clock, questions and tasks, and the reader's own commands.

use session::play::Player;
use ui_base::platform::route::PlaygroundOptions;
use ui_host::host::Session;
use units::Micros;

use super::user::{User, lesson_text};
use crate::tier::by_tier;

fn is_step_finished(user: &User) -> bool {
    user.lesson_progress()
        .expect("a lesson is open")
        .is_finished()
}

/// Presses the main button until the step is finished.
pub(super) fn finish_step(user: &User) {
    user.wait_until(|| {
        if !user.clock().is_running() && !is_step_finished(user) {
            user.with_player(Player::press).expect("a command starts");
        }
        !user.clock().is_running() && is_step_finished(user)
    });
}

#[test]
fn time_to_think_between_steps_does_not_change_the_outcome() {
    let [hurried, thoughtful] = [Micros::ZERO, Micros::from_secs(2)].map(|pause| {
        let user = User::with_all_options();
        let lesson = user.open_lesson(include_str!("../../data/figure-8.story"), 0);
        for (index, step) in lesson.steps.iter().enumerate() {
            user.show_step(index);
            user.wait(pause);
            user.run_lesson_command(0, &step.lines[0])
                .expect("the command starts");
            user.wait_for_clock_to_stop();
            assert!(is_step_finished(&user), "step {}", index + 1);
        }
        user.read(Session::hash)
    });
    assert_eq!(hurried, thoughtful);
}

#[test]
fn first_command_of_a_step_closes_its_question_without_revealing_the_answer() {
    for options in [PlaygroundOptions::default(), PlaygroundOptions::ALL] {
        let user = User::open(options);
        let lesson = user.open_lesson(&lesson_text("core-leases"), 1);
        let question = || user.screen().first(".question");
        let open_choices = || {
            let choices = question().all("input");
            choices.iter().filter(|input| !input.is_disabled()).count()
        };
        assert_eq!(open_choices(), 3, "{options:?}");
        user.run_lesson_command(0, &lesson.steps[1].lines[0])
            .expect("the command starts");
        assert!(user.transcript().contains("sleep 8"));
        assert_eq!(open_choices(), 0, "{options:?}");
        user.wait_for_clock_to_stop();
        assert_eq!(open_choices(), 0, "{options:?}");
        assert!(question().all("[data-right]").is_empty(), "{options:?}");
    }
}

#[test]
fn step_that_only_asks_is_not_skipped_and_keeps_its_explanation_until_it_is_answered() {
    let ask = "step\ntitle Quiz\nask Which?\nchoice Right\nchoice Wrong\nthen Because.\n";
    let put = |key| format!("step\ntitle Put\n$ put {key} 1\nexpect put {key}\n");
    let text = format!("format 8\ntitle T\n{ask}{}{ask}{}{ask}", put("a"), put("b"));
    let lesson = lesson::parse("lesson", &text).expect("the lesson parses");
    assert_eq!(proof::validator::validate(&lesson).err(), None);

    let user = User::on_tour();
    user.open_lesson(&text, 0);
    let opens_at = || user.read(|session| Player::new(lesson.clone().into(), session).step());
    for step in [0, 2, 4] {
        assert_eq!(opens_at(), step);
        user.show_step(step);
        let progress = user.lesson_progress().expect("a lesson is open");
        assert!(!progress.standing.needs_return(), "step {step}");
        assert_eq!(progress.steps_done.last(), Some(&(step == 4)));
        let screen = user.screen();
        assert_eq!(screen.first(".question").all("input").len(), 2);
        assert!(screen.all(".then").is_empty(), "step {step}");
        if step < 4 {
            user.show_step(step + 1);
            finish_step(&user);
        }
    }
}

#[test]
fn skip_stands_out_in_its_place_once_a_task_needs_time() {
    let elections: &[&str] = &[
        "sim kill infra2",
        "put a 1",
        "sim kill infra1",
        "sim restart infra2",
    ];
    let leases = &[
        "lease grant 3",
        "put api/addr host2 --lease=$LEASE",
        "put api/load 7 --lease=$LEASE",
    ];
    for (name, commands, skip) in [
        ("core-elections", elections, "Skip 5 s"),
        ("core-leases", leases, "Skip to expiry"),
    ] {
        let user = User::on_tour();
        user.open_lesson(&lesson_text(name), 3);
        for command in commands {
            assert_eq!(user.text_of("player-button"), "Hint 1/2", "{command}");
            user.enter(command);
        }
        assert_eq!(user.text_of("player-button"), "Hint 1/2", "{name}");
        assert_eq!(
            user.screen().first(r#"[data-urged="true"]"#).text(),
            skip,
            "{name}"
        );

        user.run_line("sleep 5");
        user.wait_for_clock_to_stop();
        assert_eq!(user.text_of("task-solved"), "Solved!", "{name}");
    }
}

const COLORS: &str = include_str!("../../data/colors.story");

#[test]
fn own_commands_can_reach_the_goal_and_renumber_later_steps() {
    let mut user = User::on_tour();
    let lesson = user.open_lesson(COLORS, 3);
    user.enter("put mine 1");
    assert_eq!(user.output_of("del col --prefix"), "1\n");
    let explanation = |user: &User| user.screen().first(r#"[id="step-then"]"#);
    let note = user.screen().by_test_id("detour");
    note.assert_contains("You got there yourself");
    explanation(&user).assert_contains("the delete as revision 8");

    let has_moved = user.with_player(|player, session| player.go_to_step(session, 4));
    assert_eq!(has_moved, Some(true));
    user.reload();
    user.ensure_step_player(&lesson);
    assert_eq!(user.player_step(), Some(4));
    let commands = user.screen().first(".command-card");
    commands.assert_contains("--rev=7");
    finish_step(&user);
    explanation(&user).assert_contains("Your put created revision 9");
}

#[test]
fn each_return_to_the_script_keeps_the_detour_as_a_branch() {
    let mut user = User::on_tour();
    let lesson = user.open_lesson(COLORS, 4);
    let detours = by_tier(3, 200);
    for _ in 0..detours {
        user.enter("compaction 7");
        let note = user.screen().by_test_id("detour");
        note.assert_contains("Old revisions have been compacted, so step 5");
        user.with_player(Player::return_to_script)
            .expect("a branch is free");
        let note = user.screen().by_test_id("detour");
        note.assert_contains("You are back");
    }
    user.reload();
    user.ensure_step_player(&lesson);
    finish_step(&user);
    let branches = user.read(Session::format_branches);
    assert_eq!(branches.matches("forked from").count(), detours);
}

#[test]
fn entries_name_their_clients_and_the_setup_is_hidden() {
    let user = User::on_tour();
    user.open_lesson(&lesson_text("core-watches"), 0);
    finish_step(&user);
    let signs = user.screen().first(".console").all(".prompt-sign");
    let names: Vec<_> = signs
        .iter()
        .filter_map(|sign| sign.attribute("data-name"))
        .collect();
    assert_eq!(names, ["admin", "app", "you"]);

    user.open_lesson(&lesson_text("core-keys"), 3);
    assert!(user.revision() > 1, "the task has keys");
    assert_eq!(user.screen().first(".console").texts(".row"), [""; 0]);
}
