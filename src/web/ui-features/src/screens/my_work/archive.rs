//! Exports work to one file, and imports it. The file has either everything, or what belongs to a student.
//! `src/app/session/README.md` describes the format.

use serde_json::{Value, json};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    item::Item,
    stored::{self, VERSION},
    student_records::{self, Record},
};
use crate::{
    class::merge_stored_submissions,
    i18n::FeatureStrings as _,
    lecture_items,
    persistence::{self, document},
    screens::{navigation, puzzle, saved_progress::SavedProgress},
};
use ui_base::{
    components::{Button, Size, Target, Variant},
    i18n::Strings,
    platform::{
        browser,
        storage::{
            Key,
            saved_work::WorkKind,
            sessions::{self, Summary},
        },
    },
};
use ui_host::host::Host;
use units::StateHash;

const HEADER: &str = r#"{"etcdscope-work":"#;
const FILE_NAME: &str = "etcdscope-work.json";

/// The size limit of a file to import.
pub(in crate::screens) const MAX_FILE_BYTES: usize = 256 << 20;

/// The contents of a file.
#[derive(Default)]
struct Archive {
    /// Whether *Next student* wrote the file.
    is_student: bool,
    progress: String,
    submissions: String,
    records: Vec<Record>,
    items: Vec<Item>,
    sessions: Vec<(Summary, String)>,
}

/// Why nothing was imported.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum ImportError {
    Damaged,
    /// The file is a student's, and this browser has another student's work or other answers.
    Conflict,
}

pub(super) struct Imported {
    /// The number of new items, sessions and submissions.
    pub count: usize,
    pub is_student: bool,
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

impl Archive {
    /// Returns the student's work and the items of these kinds, without the sessions.
    fn load(kinds: &[WorkKind]) -> Self {
        let items = kinds.iter().flat_map(|kind| kind.list());
        Self {
            progress: export_progress(),
            records: student_records::load(),
            items: items.filter_map(Item::load).collect(),
            ..Self::default()
        }
    }

    /// Returns `None` if a session can't be read.
    async fn with_sessions(mut self) -> Option<Self> {
        for summary in sessions::work() {
            let contents = sessions::read(&summary.id).await?;
            self.sessions.push((summary, contents));
        }
        Some(self)
    }

    fn to_text(&self) -> String {
        let session = |(summary, contents): &(Summary, String)| json!({ "summary": summary.encode(), "contents": contents });
        let record = |(name, text): &Record| (name.clone(), Value::from(text.as_str()));
        let fields = [
            ("student", self.is_student.into()),
            ("progress", self.progress.as_str().into()),
            ("submissions", self.submissions.as_str().into()),
            (
                "records",
                Value::Object(self.records.iter().map(record).collect()),
            ),
            ("items", self.items.iter().map(Item::to_json).collect()),
            ("sessions", self.sessions.iter().map(session).collect()),
        ];
        let fields = fields.map(|(name, value)| format!("\"{name}\":{value}"));
        format!("{HEADER}{VERSION},\n{}}}\n", fields.join(",\n"))
    }

    fn parse(text: &str) -> Option<Self> {
        let json = stored::upgrade(serde_json::from_str(text).ok()?)?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        let session = |json: &Value| {
            Some((
                Summary::decode(json["summary"].as_str()?),
                text(&json["contents"])?,
            ))
        };
        let record = |(name, value): (&String, &Value)| Some((name.clone(), text(value)?));
        Some(Self {
            is_student: json["student"] == true,
            progress: text(&json["progress"])?,
            submissions: text(&json["submissions"])?,
            records: json["records"]
                .as_object()?
                .iter()
                .map(record)
                .collect::<Option<_>>()?,
            items: Item::all_from_json(&json["items"])?,
            sessions: json["sessions"]
                .as_array()?
                .iter()
                .map(session)
                .collect::<Option<_>>()?,
        })
    }
}

fn student_work() -> Archive {
    Archive {
        is_student: true,
        ..Archive::load(&[WorkKind::Program])
    }
}

/// Returns the file of everything that *Next student* clears, or `None` if some of it can't be read.
pub(super) async fn export_student() -> Option<String> {
    Some(student_work().with_sessions().await?.to_text())
}

/// Returns a hash that changes when a student adds to their work, but not when only a clock runs.
pub(super) fn student_fingerprint() -> u64 {
    let (mut work, mut hash) = (student_work(), StateHash::new());
    for (_, text) in &mut work.records {
        *text = document::input_lines(text).collect();
    }
    let session_hash = |session: &Summary| {
        StateHash::new()
            .bytes(session.id.as_bytes())
            .len(session.commands)
            .finish()
    };
    let sessions = sessions::work()
        .iter()
        .map(session_hash)
        .fold(0, u64::wrapping_add);
    hash.bytes(work.to_text().as_bytes()).u64(sessions).finish()
}

/// Returns a student's file that has only these records.
pub(super) fn export_records(records: &[Record]) -> String {
    let archive = Archive {
        is_student: true,
        records: records.to_vec(),
        ..Archive::default()
    };
    archive.to_text()
}

pub(in crate::screens) fn is_export(text: &str) -> bool {
    let start = text.split_whitespace().flat_map(str::chars);
    start.take(HEADER.len()).eq(HEADER.chars())
}

/// Adds a file's contents to this browser's work, and replaces nothing.
pub(super) async fn import(text: &str) -> Result<Imported, ImportError> {
    let mut archive = Archive::parse(text).ok_or(ImportError::Damaged)?;
    match student_records::conflict_with_stored(&archive.records) {
        true if archive.is_student => return Err(ImportError::Conflict),
        true => {}
        false => student_records::store(&archive.records),
    }
    // Lectures come last, because the items that they refer to may have other names here.
    let (lectures, mut others): (Vec<Item>, Vec<Item>) =
        (archive.items.into_iter().rev()).partition(|item| item.work.kind == WorkKind::Lecture);
    // A cluster that no lecture uses as a demonstration is a session.
    let used: Vec<_> = lectures
        .iter()
        .flat_map(|item| lecture_items::items_in(&item.contents))
        .collect();
    let is_session =
        |item: &mut Item| item.work.kind == WorkKind::Cluster && !used.contains(&item.work);
    for item in others.extract_if(.., is_session) {
        archive
            .sessions
            .push(document::from_script(&item.contents, &item.details));
    }
    let (mut count, mut moved) = (0, Vec::new());
    for item in others {
        let (work, is_new) = item.store();
        count += usize::from(is_new);
        moved.push((item.work, work));
    }
    for mut item in lectures {
        item.contents = lecture_items::with_moved_items(&item.contents, &moved);
        count += usize::from(item.store().1);
    }
    for (summary, contents) in archive.sessions {
        let (id, is_new) = document::add(
            Summary {
                is_work: true,
                ..summary
            },
            &contents,
        )
        .await;
        count += usize::from(is_new);
        // The page may reload next, which must not interrupt the write.
        sessions::read_back(&id).await;
    }
    import_progress(&archive.progress);
    Ok(Imported {
        count: count + merge_stored_submissions(&archive.submissions),
        is_student: archive.is_student,
    })
}

pub fn render_export_button(host: &Host, words: &Strings, variant: Variant, size: Size) -> Html {
    let host = host.clone();
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        let host = host.clone();
        spawn_local(async move {
            persistence::save_now(&host);
            let everything = Archive {
                submissions: Key::Submissions.text(),
                ..Archive::load(&WorkKind::ALL)
            };
            match everything.with_sessions().await {
                Some(archive) => _ = browser::download_text(FILE_NAME, &archive.to_text()),
                None => host
                    .set_screen_error(Some(navigation::words().my_work().cannot_export.to_owned())),
            }
        });
    };
    html! {
        <Button {variant} {size} target={Target::generated_file(FILE_NAME)} {onclick}>{ words.my_work().export }</Button>
    }
}
