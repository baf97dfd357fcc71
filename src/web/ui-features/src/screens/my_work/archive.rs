//! Exports all of the user's work to one file, and imports it. `src/app/session/README.md` describes the format.

use serde_json::{Value, json};
use yew::prelude::*;

use crate::{
    class::merge_stored_submissions,
    i18n::FeatureStrings as _,
    screens::{puzzle, saved_progress::SavedProgress},
};
use session::script::{Script, Style};
use ui_base::{
    components::{Button, Size, Target, Variant},
    i18n::Strings,
    platform::{
        browser,
        storage::{
            Key,
            saved_work::{Details, SavedWork, WorkKind},
        },
    },
};
use ui_host::host::Host;

const HEADER: &str = r#"{"etcdscope-work":"#;
const VERSION: u64 = 1;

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

pub(in crate::screens) fn export_progress() -> String {
    format!("{}{}", SavedProgress::load(), puzzle::export_progress())
}

/// Returns whether the text is a progress file.
pub(in crate::screens) fn import_progress(text: &str) -> bool {
    let progress = SavedProgress::parse(text);
    if let Some(progress) = &progress {
        SavedProgress::load().merge(progress);
        puzzle::import_progress(text);
    }
    progress.is_some()
}

fn export(host: &Host) -> String {
    let has_commands =
        |script: &String| Script::parse(script).is_ok_and(|script| script.command_count() > 0);
    let playground = host
        .playground_session()
        .and_then(|session| Some(session.to_script()?.to_text(Style::Short)))
        .filter(has_commands)
        .map(|contents| Item {
            work: SavedWork::unused(WorkKind::Cluster, "playground"),
            details: Details {
                time: browser::unix_time(),
                title: String::new(),
            },
            contents,
        });
    let saved = WorkKind::ALL
        .into_iter()
        .flat_map(WorkKind::list)
        .filter_map(Item::load);
    let items: Value = playground
        .into_iter()
        .chain(saved)
        .map(|item| item.to_json())
        .collect();
    let (progress, submissions) = (
        Value::from(export_progress()),
        Value::from(Key::Submissions.text()),
    );
    format!(
        "{HEADER}{VERSION},\n\"progress\":{progress},\n\"submissions\":{submissions},\n\"items\":{items}}}\n"
    )
}

pub(in crate::screens) fn is_export(text: &str) -> bool {
    let start = text.split_whitespace().flat_map(str::chars);
    start.take(HEADER.len()).eq(HEADER.chars())
}

/// Returns the number of new items, or `None` if the file is damaged. Then nothing has been imported.
pub(in crate::screens) fn import(text: &str) -> Option<usize> {
    let json: Value = serde_json::from_str(text).ok()?;
    let items =
        Item::all_from_json(&json["items"]).filter(|_| json["etcdscope-work"] == VERSION)?;
    let (progress, submissions) = (json["progress"].as_str()?, json["submissions"].as_str()?);
    // Lectures come last, because the items that they refer to may have other names here.
    let (lectures, others): (Vec<Item>, Vec<Item>) = items
        .into_iter()
        .rev()
        .partition(|item| item.work.kind == WorkKind::Lecture);
    let stored: Vec<_> = others
        .iter()
        .map(|item| (item.work.clone(), item.store()))
        .collect();
    let mut count = stored.iter().filter(|(_, (_, is_new))| *is_new).count();
    let moved: Vec<_> = stored
        .into_iter()
        .map(|(from, (to, _))| (from, to))
        .collect();
    for mut lecture in lectures {
        lecture.contents = crate::screens::lecture::with_moved_items(&lecture.contents, &moved);
        count += usize::from(lecture.store().1);
    }
    import_progress(progress);
    Some(count + merge_stored_submissions(submissions))
}

pub fn render_export_button(host: &Host, words: &Strings, variant: Variant, size: Size) -> Html {
    let host = host.clone();
    html! {
        <Button {variant} {size} target={Target::generated_file("etcdscope-work.json")}
            onclick={move |event| browser::download_text_on_click(&event, &export(&host))}>{ words.my_work().export }</Button>
    }
}
