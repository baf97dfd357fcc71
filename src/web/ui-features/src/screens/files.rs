//! Opens a chosen or dropped file, or pasted text, on the screen that suits its content.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    editor,
    my_work::{self, archive},
    navigation::{self, words},
};
use crate::{i18n::FeatureStrings as _, persistence::database_copy};
use article::ArticleChecker;
use database::{FileKind, PartialFile};
use ui_base::platform::file_upload;
use ui_host::{
    host::{Host, Session, links},
    snapshot_viewer,
};
use ui_terminal::program;
use units::{Release, decode_text_file, normalize_text, strip_ansi_escapes};

/// The size limit of a text file other than a session script.
const MAX_TEXT_FILE_BYTES: usize = 16 << 20;

/// The number of bytes from which the kind of a large file is decided.
const SNIFFED_BYTES: usize = 4_096;

/// Handles `dragover` so that the browser allows dropping on the panel.
pub(super) fn allow_drop(event: DragEvent) {
    event.prevent_default();
}

/// Returns the `drop` handler that opens text dropped on the panel.
pub(super) fn text_drop_handler(host: &Host) -> Callback<DragEvent> {
    let host = host.clone();
    Callback::from(move |event: DragEvent| {
        let transfer = event.data_transfer();
        let text = transfer.and_then(|transfer| transfer.get_data("text").ok());
        if let Some(text) = text.filter(|text| !text.is_empty()) {
            event.prevent_default();
            open_text(&host, "", &text);
        }
    })
}

/// Returns the `change` handler that opens the file chosen with a file input.
pub(super) fn chosen_file_handler(host: &Host) -> Callback<Event> {
    let host = host.clone();
    Callback::from(move |event: Event| {
        let input: web_sys::HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = file_upload::first_file(&input) {
            open_file(&host, file);
        }
        input.set_value("");
    })
}

/// Opens files that are dropped anywhere on the page.
#[hook]
pub(super) fn use_dropped_files(host: &Host) {
    let host = host.clone();
    use_effect_with((), move |()| {
        let listener = file_upload::listen_for_dropped_files(move |files| open_file(&host, files));
        move || drop(listener)
    });
}

async fn read_start_as_text(file: &JsValue) -> String {
    let start = file_upload::read_start(file, SNIFFED_BYTES).await;
    let start = String::from_utf8_lossy(start.as_deref().unwrap_or_default()).into_owned();
    start.trim_start_matches('\u{feff}').to_owned()
}

/// Opens a file that the user chose. Text is opened according to its content, and databases and
/// archives go to the snapshot viewer.
pub fn open_file(host: &Host, file: JsValue) {
    let host = host.clone();
    spawn_local(async move {
        let start = read_start_as_text(&file).await;
        let is_script = is_session_script(&start);
        let limit = if is_script {
            session::script::MAX_FILE_BYTES
        } else if archive::is_export(&start) {
            archive::MAX_FILE_BYTES
        } else {
            MAX_TEXT_FILE_BYTES
        };
        let Some((name, bytes)) = file_upload::read_file(&file, limit).await else {
            // Every database and archive has a zero byte near its start, except by chance a gzip file.
            if start.is_empty() || start.contains(['\0', '\x1f']) || is_ascii_armored(&start) {
                return open_binary_file(&host, file).await;
            }
            return host.set_screen_error(Some((words().lesson().too_large)(limit >> 20)));
        };
        let text = decode_text_file(&bytes);
        match text {
            Ok(text) if is_ascii_armored(&text) && !is_session_script(&text) => {
                return open_binary_file(&host, file).await;
            }
            Ok(text) => open_text(&host, &name, &text),
            Err(_) if is_for_snapshot_viewer(bytes) => return open_binary_file(&host, file).await,
            Err(reason) => {
                let reason = words().language.localize(&reason);
                host.set_screen_error(Some(format!("{name}: {reason}")));
            }
        }
        snapshot_viewer::close_snapshot_viewer();
    });
}

/// Whether the snapshot viewer recognizes the file, and can open it or explain what it is.
fn is_for_snapshot_viewer(bytes: Vec<u8>) -> bool {
    !matches!(
        database::kind(&PartialFile::from_bytes(bytes.into())),
        Ok(FileKind::Other)
    )
}

/// Supplies a binary file to a saved or shared session that needs that file in order to open.
/// If no session needs it, opens the file in the database viewer.
async fn open_binary_file(host: &Host, file: JsValue) {
    if !database_copy::read_and_supply_file(host.clone(), file.clone()).await {
        snapshot_viewer::open_snapshot_viewer(host, &file);
    }
}

/// Opens text according to its content: a session script, exported work, a Go program, exported
/// progress, a lesson, or else an article. `name` is the file name, if any.
pub(super) fn open_text(host: &Host, name: &str, text: &str) {
    let text = &*normalize_text(&strip_ansi_escapes(text));
    if text.trim().is_empty() {
        return host.set_screen_error(Some(words().lesson().empty.to_owned()));
    }
    host.set_screen_error(None);
    if is_session_script(text) {
        let (host, script) = (host.clone(), text.to_owned());
        // `links::open_link` reports errors in a notice.
        spawn_local(async move {
            if links::open_link(&host, &script).await == Ok(true) {
                host.keep_view_for_opened_session();
                navigation::show_opened_script(&host);
            }
        });
    } else if archive::is_export(text) {
        spawn_local(my_work::import(host.clone(), text.to_owned()));
    } else if let Some(source) = paste::extract_go_program(text) {
        open_go_program(
            host,
            if name.ends_with(".go") {
                name
            } else {
                program::DEFAULT_FILE_NAME
            },
            source,
        );
    } else if archive::import_progress(text) {
        host.notify_changed();
    } else if looks_like_lesson(name, text) || lesson::parse(name, text).is_ok() {
        editor::open_with(host, text, true);
    } else {
        open_article(host, text);
    }
}

/// Opens a program in the playground's editor.
pub(super) fn open_go_program(host: &Host, name: &str, source: String) {
    crate::tab::Tab::Playground.select(host);
    program::import_program(host, name, &source);
    program::reveal_editor(host);
}

/// Opens an article in a session of its own, where its commands are checked against the
/// simulated etcd.
fn open_article(host: &Host, text: &str) {
    let Ok(session) = ArticleChecker::open_session(text, Release::default()) else {
        return host.set_screen_error(Some(words().article().too_long.to_owned()));
    };
    let shows_article = |session: &Session| {
        ArticleChecker::article_text_of(session).is_some_and(|bytes| bytes == text.as_bytes())
    };
    navigation::switch_session(host, shows_article, || Some(session));
    navigation::show_session(host);
}

/// Returns the first line that is neither blank nor a `#` comment, trimmed.
fn first_content_line(text: &str) -> Option<&str> {
    let mut lines = text.lines().map(str::trim);
    lines.find(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Whether the text looks like binary data encoded as ASCII, such as an encrypted backup: most
/// lines are long and have no spaces.
fn is_ascii_armored(text: &str) -> bool {
    const MIN_ARMORED_LINE_LEN: usize = 60;
    let is_wide = |line: &&str| {
        line.len() >= MIN_ARMORED_LINE_LEN && line.bytes().all(|byte| byte.is_ascii_graphic())
    };
    text.lines().filter(is_wide).count() * 2 > text.lines().count()
}

/// Whether the text starts with the `etcdscope <version>` header of a session script.
fn is_session_script(text: &str) -> bool {
    let version = first_content_line(text).and_then(|text| text.strip_prefix("etcdscope "));
    version.is_some_and(|version| version.starts_with(|digit: char| digit.is_ascii_digit()))
}

/// Whether the file name or the first keyword marks the text as a lesson, even if it doesn't parse.
fn looks_like_lesson(name: &str, text: &str) -> bool {
    let first = first_content_line(text).and_then(|text| text.split_whitespace().next());
    name.ends_with(".story")
        || matches!(first, Some("format" | "title" | "about" | "world" | "step"))
}
