//! Tests for the player of a demonstration, and for the captions that its author writes.

use playground_logic::scene::PlaygroundScene;
use session::play::Demonstration;
use sim::Config;
use ui_base::{command::UiCommand, i18n::Language};
use ui_features::{i18n::FeatureStrings as _, tab::Tab};
use ui_host::host::{CaptionTarget, Session};
use units::Micros;

use super::user::User;

fn caption(user: &User, text: &str) {
    let written = user.write_caption(CaptionTarget::Here, text);
    written.expect("the caption fits");
}

/// Records a demonstration with a long wait, and opens its preview.
fn preview() -> User {
    let user = User::in_playground();
    user.pause();
    user.enter("etcdctl lease grant 600");
    user.enter("etcdctl put a 1 --lease=$LEASE");
    user.advance(Micros::from_secs(300));
    caption(&user, "Does `a` survive the leader?");
    user.enter("sim kill infra1");
    user.open_demonstration(&user.read(Session::clone), false);
    Tab::Playground.select(&user);
    user
}

/// Plays the next step, and returns the wall-clock time that it took, in tenths of a second.
fn play_next(user: &User) -> usize {
    user.next_demonstration_step();
    let tenths = std::iter::repeat_with(|| user.wait(Micros::from_ms(100)));
    tenths
        .take(200)
        .take_while(|passed| *passed > Micros::ZERO)
        .count()
}

#[test]
fn a_long_wait_is_sped_up_and_the_question_gives_nothing_away() {
    let user = preview();
    assert_eq!(user.text_of("demo-position"), "0 of 4");
    assert!((2..30).contains(&play_next(&user)) && (2..30).contains(&play_next(&user)));
    let before = user.now();
    assert!((10..20).contains(&play_next(&user)));
    assert_eq!(user.now().since(before).as_secs(), 300);
    assert_eq!(user.text_of("demo-caption"), "Does a survive the leader?");
    assert!(!user.screen().text().contains("kill infra1"));
    user.assert_time_stands_still();
    play_next(&user);
    assert_eq!(
        (
            user.text_of("demo-position"),
            user.cluster().leader.is_some()
        ),
        ("4 of 4".to_owned(), true)
    );
    user.screen().assert_contains("infra1 killed");
}

#[test]
fn what_if_compares_later_steps_up_to_the_open_question() {
    let user = preview();
    let compared = [1, 3, 4].map(|step| {
        user.show_demonstration_step(step);
        let text = user.session_to_compare().console_text();
        (text.contains("put a"), text.contains("sim kill"))
    });
    assert_eq!(compared, [(true, false), (true, false), (true, true)]);
}

#[test]
fn a_press_during_a_step_goes_on_to_the_next() {
    let user = preview();
    user.next_demonstration_step();
    play_next(&user);
    assert_eq!(
        (user.text_of("demo-position"), user.revision()),
        ("2 of 4".to_owned(), 2)
    );
}

#[test]
fn the_viewer_tries_a_command_and_returns_to_the_same_step() {
    let user = preview();
    user.show_demonstration_step(2);
    let hash = user.read(Session::hash);
    user.enter("etcdctl put b 1");
    assert!(user.text_of("demonstration").contains("Back to the demo"));
    assert!(user.can_undo() && !user.allows_captions());
    play_next(&user);
    assert_eq!(user.read(Session::hash), hash);
    user.switch_branch(&user.left_detour().expect("the command is kept"));
    assert_eq!(user.revision(), 3);
}

#[test]
fn leaving_a_preview_returns_to_the_authors_session() {
    let mut user = preview();
    play_next(&user);
    user.leave_demonstration();
    assert_eq!(user.text_of("caption"), "Does a survive the leader?");
    assert!(!user.has_demonstration() && !user.try_dispatch(UiCommand::NextSlide));
    assert_eq!(user.saved_work().len(), 1);
}

#[test]
fn a_caption_that_is_typed_ahead_waits_for_the_commands_before_it() {
    let user = User::in_playground();
    user.submit("sleep 2");
    user.submit("etcdctl put a 1");
    user.type_caption(super::user::SHELL, "# Is it gone?");
    user.enter("etcdctl del a");
    user.wait_until(|| user.revision() == 3);
    let before = user.read(|session| session.ending_at(session.captions()[0].at).console_text());
    assert_eq!(before, "$ sleep 2\n$ etcdctl put a 1\nOK\n");
}

#[test]
fn a_caption_alone_is_work_that_a_reload_keeps() {
    let mut user = User::in_playground();
    caption(&user, "First");
    user.reload();
    user.write_caption(CaptionTarget::Existing(0), "Second")
        .expect("it fits");
    assert!(user.saved_work()[0].contains("\"Second\""));
    user.select_tab(Tab::Playground);
    user.enter("etcdctl put a 1");
    assert!(user.read(|session| session.uses_all_members(super::user::SHELL)));
}

#[test]
fn every_scene_has_a_caption_for_each_of_its_places_in_both_languages() {
    for scene in PlaygroundScene::ALL {
        let places = scene
            .build(Config::tutorial(), &["-"; 9])
            .expect("it builds");
        let steps = Demonstration::new(&places).last_step();
        assert_eq!(
            steps,
            places.inputs().filter(|input| input.is_command()).count(),
            "{scene:?}"
        );
        for language in [Language::En, Language::Zh] {
            let captions = (language.strings().scenes().captions)(scene);
            assert_eq!(captions.len(), places.captions().len(), "{scene:?}");
        }
    }
}
