//! Tests that the tour, lessons, shared links and the playground each keep their own session.

use futures::executor::block_on;
use session::play::Player;
use ui_base::i18n::Language;
use ui_features::{
    link_notice::switch_session_label,
    tab::{self, Tab},
};
use ui_host::host::{PlaybackClock, Session, initial_session, links::open_link};

use super::user::{User, lesson_text};

/// Presses the tour's button, and skips the animation.
fn skip_stage(user: &User) {
    if user.staged_player().is_none() {
        user.select_tab(Tab::Tour);
        user.open_player(tab::built_in_tour());
    }
    user.with_player(Player::press).expect("the stage starts");
    user.with_player(Player::skip).expect("the stage ends");
}

fn tour_stage(user: &User) -> String {
    let tour = user.screen().by_test_id("tour");
    tour.attribute("data-stage").unwrap_or_default().to_owned()
}

/// Returns the text of the notices below the header.
fn notices(user: &User) -> String {
    let bars = user.screen().all(".notice-bar").into_iter();
    bars.filter(|bar| bar.attribute("data-shown") == Some("true"))
        .map(|bar| bar.text())
        .collect()
}

#[test]
fn tour_and_playground_do_not_change_each_others_cluster() {
    let mut user = User::on_tour();
    let title = |user: &User| Some(user.staged_player()?.stage().title.en.clone());
    while title(&user).as_deref() != Some("Attach two keys") {
        skip_stage(&user);
    }
    user.select_tab(Tab::Playground);
    user.enter("put mine 1; put hello changed");
    user.reload();

    user.select_tab(Tab::Tour);
    assert_eq!(user.screen().first("h1").text(), "Attach two keys");
    skip_stage(&user);
    assert_eq!(user.output_of("get hello"), "hello\netcd\n");
    user.select_tab(Tab::Playground);
    assert_eq!(user.output_of("get mine"), "mine\n1\n");
}

#[test]
fn tour_starts_on_a_new_cluster_after_a_command_on_its_first_screen() {
    let user = User::on_tour();
    tab::stay_on_first_screen(&user);
    user.enter("etcdctl put mine 1");
    user.select_tab(Tab::Tour);
    assert_eq!(tour_stage(&user), "0");
    skip_stage(&user);
    let keys_of_revision_2 = || {
        let rows = user.screen().by_test_id("store").all("[data-key]");
        rows.iter()
            .filter(|row| !row.all(r#"[data-testid="rev-2-0"]"#).is_empty())
            .filter_map(|row| Some(row.attribute("data-key")?.to_owned()))
            .collect::<Vec<_>>()
    };
    assert_eq!(keys_of_revision_2(), ["hello"]);

    user.select_tab(Tab::Playground);
    assert_eq!(keys_of_revision_2(), ["mine"]);
}

#[test]
fn tour_lesson_and_playground_coexist_without_a_notice() {
    let mut user = User::in_playground();
    user.enter("put mine 1");
    user.select_tab(Tab::Tour);
    assert_eq!(tour_stage(&user), "0");
    skip_stage(&user);
    user.reload();
    user.select_tab(Tab::Tour);
    assert_eq!(tour_stage(&user), "1");
    assert_eq!(notices(&user), "");

    user.open_lesson(&lesson_text("core-elections"), 0);
    user.select_tab(Tab::Playground);
    assert_eq!(user.output_of("get mine"), "mine\n1\n");
    user.select_tab(Tab::Tour);
    assert_eq!(tour_stage(&user), "1");
}

#[test]
fn tour_shows_no_clock() {
    let user = User::on_tour();
    skip_stage(&user);
    let tour = user.screen().by_test_id("tour");
    tour.assert_contains("Your write is safe");
    let time = regex_lite::Regex::new(r"\d:\d\d").expect("the pattern is valid");
    assert!(!time.is_match(&tour.text()), "{}", tour.text());
}

#[test]
fn lesson_has_its_own_clock() {
    for was_playing in [false, true] {
        let user = User::with_all_options();
        if !was_playing {
            user.set_clock(PlaybackClock::pause);
        }
        user.open_lesson(&lesson_text("partition"), 0);
        assert!(user.text_of("time-label").starts_with("Paused "));
        user.assert_time_stands_still();

        user.submit("etcdctl put typed 1");
        user.wait_for_clock_to_stop();
        assert_eq!(user.last_output(), "OK\n");

        Tab::Playground.select(&user);
        assert!(!user.read(Session::is_guided));
        assert_eq!(user.clock().playing, was_playing);
    }
}

#[test]
fn notice_about_a_shared_session_appears_only_with_that_session() {
    let author = User::in_playground();
    author.enter("etcdctl put shared 1");
    let user = User::in_playground();
    let open = || {
        assert_eq!(
            block_on(open_link(&user, &author.read(Session::script))),
            Ok(true)
        );
    };
    open();
    assert_eq!(
        notices(&user),
        "",
        "the user has no session of their own yet"
    );
    user.swap_with_set_aside_session();
    user.enter("echo mine");
    open();
    assert!(notices(&user).contains("Shared session"));
    for tab in [Tab::Lessons, Tab::Puzzles] {
        user.select_tab(tab);
        assert_eq!(notices(&user), "", "{tab:?}");
    }

    user.select_tab(Tab::Playground);
    assert!(notices(&user).contains("Back to my session"));
    user.swap_with_set_aside_session();
    assert_eq!((user.revision(), notices(&user)), (1, String::new()));
    assert_eq!(
        switch_session_label(&user, Language::En.strings()),
        Some("Back to the shared session")
    );
    user.swap_with_set_aside_session();
    assert_eq!(user.revision(), 2);
    assert!(notices(&user).contains("Shared session"));
}

#[test]
fn script_of_an_earlier_release_says_so_until_the_notice_is_dismissed() {
    let user = User::with_all_options();
    let script = "etcdscope 6\n5s $ etcdctl put a 1\nend 6s\n";
    assert_eq!(block_on(open_link(&user, script)), Ok(true));
    let notice = user.screen().first(r#"[data-calm="true"]"#);
    notice.assert_contains("from an earlier release");
    user.dismiss_session_notice();
    assert!(!notices(&user).contains("earlier release"));
}

#[test]
fn link_that_the_user_added_to_is_kept_when_another_one_opens() {
    let script = "etcdscope 9 release=3.7\n5s $ etcdctl put shared 1\nend 6s\n";
    let mut user = User::in_playground();
    for line in [Some("put first 1"), None, Some("put second 2"), None] {
        assert_eq!(block_on(open_link(&user, script)), Ok(true));
        line.map(|line| user.call_api(line));
    }
    let work = user.saved_work();
    assert_eq!(work.len(), 2, "{work:?}");
    assert!(work[0].contains("put first 1") && work[1].contains("put second 2"));
}

#[test]
fn replaced_session_is_saved_once_more() {
    let mut user = User::in_playground();
    user.enter("put mine 1");
    user.replace_session(initial_session::new_session());
    assert!(user.saved_work().concat().contains("put mine 1"));
}

#[test]
fn reload_returns_to_the_playground_after_many_lessons() {
    let mut user = User::in_playground();
    user.enter("put mine 1");
    for _ in 0..15 {
        user.open_lesson(&lesson_text("core-elections"), 0);
    }
    user.reload();
    user.select_tab(Tab::Playground);
    assert_eq!(user.output_of("get mine"), "mine\n1\n");
    assert_eq!(user.saved_work().len(), 1);
}

#[test]
fn the_tour_never_mentions_a_pre_vote() {
    let user = User::on_tour();
    for _ in 1..tab::built_in_tour().stages().count() {
        skip_stage(&user);
    }
    let console = user.screen().first(".console").text();
    assert!(console.contains("stepped down"), "{console}");
    assert!(!console.contains("pre-vote"), "{console}");
}
