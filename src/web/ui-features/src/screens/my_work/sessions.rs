//! How a saved session is described, and shown once it is open.

use crate::{
    i18n::FeatureStrings as _,
    persistence::document::Activity,
    screens::{library, navigation},
    tab::Tab,
};
use session::task::Task;
use ui_base::{
    drawing::prose::strip_markup,
    i18n::Strings,
    platform::{route::Screen, storage::sessions::Summary},
};
use ui_host::host::{Host, Session};

/// Returns a session's title and caption.
pub(in crate::screens) fn describe(summary: &Summary, words: &Strings) -> (String, String) {
    let (strings, text) = (words.my_work(), words.labels.text);
    let lesson_title = |name: &str| {
        let built_in = library::summary(name).map(|lesson| strip_markup(text(&lesson.title)));
        built_in.unwrap_or_else(|| strip_markup(&summary.opening))
    };
    let labeled = |kind: &str, title: String| format!("{kind} · {title}");
    let title = match Activity::parse(&summary.activity) {
        _ if !summary.title.is_empty() => summary.title.clone(),
        Activity::Tour => words.learn().tour.to_owned(),
        Activity::Lesson(name) => labeled(words.lecture().lesson, lesson_title(&name)),
        Activity::Homework(name) => labeled(words.teaching().homework, lesson_title(&name)),
        Activity::Sheet(name) => labeled(words.sheet().heading, name),
        Activity::Challenge(name) => Task::from_name(&name)
            .map_or(name, |task| text(&task.kind.title().to_model()).to_owned()),
        _ if summary.opening.is_empty() => strings.untitled.to_owned(),
        Activity::Playground | Activity::Opened | Activity::Article => summary.opening.clone(),
    };
    let size = (strings.cluster)(summary.members, summary.commands);
    let caption = match summary.last_command.is_empty() || summary.last_command == title {
        true => size,
        false => format!("{size} · {}", summary.last_command),
    };
    (title, caption)
}

/// Detaches the tour's player before another session becomes active.
pub(crate) fn stop_tour(host: &Host) {
    if host.staged_player().is_some() {
        Tab::Playground.select(host);
    }
}

/// Shows the screen that the active session belongs to.
pub(crate) fn show_active_session(host: &Host) {
    match host.read(|session: &Session| Activity::of(session, &host.drafts())) {
        Activity::Tour => Tab::Tour.select(host),
        Activity::Sheet(name) => navigation::open(host, Screen::Sheet(name)),
        _ => navigation::show_opened_script(host),
    }
}

pub(crate) fn report_unreadable_session(host: &Host) {
    host.set_screen_error(Some(navigation::words().my_work().cannot_open.to_owned()));
}
