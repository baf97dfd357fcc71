//! A saved draft, lecture, program or demonstration, and how each kind is described and opened.

use serde_json::{Value, json};

use crate::{
    i18n::FeatureStrings as _,
    screens::{editor, files, lecture, navigation},
    tab::Tab,
};
use lesson::lecture::Lecture;
use session::{Input, script::Script};
use ui_base::{
    drawing::prose::strip_markup,
    i18n::Strings,
    platform::{
        route::Screen,
        storage::saved_work::{Details, SavedWork, WorkKind},
    },
};
use ui_host::host::{Host, links};

/// An item outside of storage: in an export, in a lecture's link, or deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::screens) struct Item {
    pub work: SavedWork,
    pub details: Details,
    pub contents: String,
}

impl Item {
    pub(in crate::screens) fn load(work: SavedWork) -> Option<Self> {
        Some(Self {
            contents: work.load()?,
            details: work.details(),
            work,
        })
    }

    pub(in crate::screens) fn to_json(&self) -> Value {
        json!({
            "kind": self.work.kind.name(),
            "name": self.work.name,
            "time": self.details.time,
            "title": self.details.title,
            "contents": self.contents,
        })
    }

    /// Returns `None` unless every element of the array is an item.
    pub(in crate::screens) fn all_from_json(items: &Value) -> Option<Vec<Self>> {
        let item = |json: &Value| {
            let text = |field: &str| json[field].as_str().map(str::to_owned);
            Some(Self {
                work: SavedWork {
                    kind: WorkKind::from_name(&text("kind")?)?,
                    name: text("name").filter(|name| !name.is_empty())?,
                },
                details: Details {
                    time: json["time"].as_u64()?,
                    title: text("title")?,
                },
                contents: text("contents")?,
            })
        };
        items.as_array()?.iter().map(item).collect()
    }

    /// Stores the item without replacing another. Returns where it is, and whether it was new.
    pub(in crate::screens) fn store(&self) -> (SavedWork, bool) {
        let kind = self.work.kind;
        if let Some(same) = kind.find(|text| text == self.contents) {
            return (same, false);
        }
        let work = SavedWork::unused(kind, &self.work.name);
        work.save(&self.contents);
        work.set_details(&self.details);
        (work, true)
    }
}

fn last_command(script: &Script) -> Option<String> {
    let inputs = &script.branches.last()?.inputs;
    inputs
        .iter()
        .rev()
        .find_map(|recorded| match &recorded.input {
            Input::Submit { line, .. } => line.lines().next().map(str::to_owned),
            _ => None,
        })
}

/// A draft with an error still has a title line.
fn draft_title(text: &str, words: &Strings) -> Option<String> {
    match lesson::parse("lesson", text) {
        Ok(lesson) => Some(strip_markup((words.labels.text)(&lesson.title))),
        Err(_) => text
            .lines()
            .find_map(|line| Some(line.strip_prefix("title ")?.to_owned())),
    }
}

impl Item {
    /// Returns the title and a summary.
    pub(in crate::screens) fn describe(&self, words: &Strings) -> (String, String) {
        let (strings, text) = (words.my_work(), &self.contents);
        let lines = || (strings.lines)(text.lines().count());
        let (title, summary) = match self.work.kind {
            WorkKind::Draft => (draft_title(text, words), lines()),
            WorkKind::Program => (Some(self.work.name.clone()), lines()),
            WorkKind::Lecture => Lecture::parse(text).map_or_else(
                |_| Default::default(),
                |plan| {
                    (
                        lecture::title_of(&plan, words),
                        (strings.lecture)(plan.parts.len(), plan.minutes()),
                    )
                },
            ),
            WorkKind::Cluster => Script::parse(text).map_or_else(
                |_| Default::default(),
                |script| {
                    let title =
                        (strings.cluster)(script.config.members.len(), script.command_count());
                    (Some(title), last_command(&script).unwrap_or_default())
                },
            ),
        };
        let own = Some(self.details.title.clone()).filter(|title| !title.is_empty());
        (
            own.or(title).unwrap_or_else(|| strings.untitled.to_owned()),
            summary,
        )
    }

    pub(super) fn open(&self, host: &Host) {
        let text = self.contents.clone();
        match self.work.kind {
            WorkKind::Draft => editor::open_with(host, &text, false),
            WorkKind::Lecture => navigation::open(host, Screen::Plan(lecture::url_value(&text))),
            WorkKind::Program => {
                // A file name has no spaces, so this only removes the number of a second version.
                let name = self.work.name.split(' ').next().unwrap_or_default();
                Tab::Playground.select(host);
                files::open_go_program(host, name, text);
            }
            WorkKind::Cluster => {
                let host = host.clone();
                wasm_bindgen_futures::spawn_local(async move {
                    let Some(session) = links::replay_in_background(&host, &text).await else {
                        return host.set_screen_error(Some(
                            navigation::words().my_work().cannot_open.to_owned(),
                        ));
                    };
                    Tab::Playground.select(&host);
                    host.open_prepared_cluster(session);
                    Tab::Playground.select(&host);
                });
            }
        }
    }
}
