//! Which components a change renders again. A component renders when its host handle changes.

use playground_logic::Subject;
use session::PaneData;
use ui_base::command::UiCommand;
use ui_host::host::{Host, PlaybackClock, Speed};
use units::Micros;

use super::host_after;

/// Returns the names of the handles that `change` invalidates.
fn invalidated_by(change: impl FnOnce(&Host)) -> Vec<&'static str> {
    let host = host_after(&["put a 1"]);
    host.report_playground(true);
    let handles = || {
        [
            ("screen", host.screen_handle()),
            ("log", host.handle_for(PaneData::Log)),
            ("shells", host.handle_for(PaneData::Shells)),
            ("cluster", host.handle_for(PaneData::Cluster)),
        ]
    };
    let before = handles();
    change(&host);
    let changed = handles()
        .into_iter()
        .filter(|handle| !before.contains(handle));
    changed.map(|(name, _)| name).collect()
}

#[test]
fn passing_time_does_not_render_the_screen() {
    let changed = invalidated_by(|host| host.advance(Micros::from_secs(2)));
    assert!(changed.contains(&"cluster") && !changed.contains(&"screen"));
}

#[test]
fn typing_and_the_speed_render_neither_the_shells_nor_the_log() {
    let slow_down = |host: &Host| host.set_clock(|clock| clock.speed = Speed::SLOW);
    assert_eq!(invalidated_by(slow_down), ["screen", "cluster"]);
    assert_eq!(
        invalidated_by(|host| host.set_typing(true)),
        ["screen", "cluster"]
    );
}

#[test]
fn pausing_renders_the_shells_because_they_show_a_notice() {
    assert_eq!(
        invalidated_by(|host| host.set_clock(PlaybackClock::pause)),
        ["screen", "shells", "cluster"]
    );
}

#[test]
fn selecting_renders_only_the_screen() {
    let select = UiCommand::Select(Some(Subject::Member(0)));
    assert_eq!(invalidated_by(|host| host.dispatch(select)), ["screen"]);
}
