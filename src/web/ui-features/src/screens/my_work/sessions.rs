//! How a saved session is described.

use crate::{
    i18n::FeatureStrings as _, persistence::document::Activity, screens::library,
    sheet::sheet_title,
};
use session::{sheet::Sheet, task::Task};
use ui_base::{drawing::prose::strip_markup, i18n::Strings, platform::storage::sessions::Summary};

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
        Activity::Sheet(name) => {
            let title = Sheet::from_name(&name).map_or(name, |sheet| sheet_title(words, sheet));
            labeled(strings.lab_sheet, title)
        }
        Activity::Challenge(name) => {
            let title = |task: Task| text(&task.kind.title().to_model()).to_owned();
            labeled(
                strings.challenge,
                Task::from_name(&name).map_or(name, title),
            )
        }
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
