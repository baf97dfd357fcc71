//! The registry of what the app keeps in `localStorage` and `sessionStorage`, which no other Rust code
//! touches. Sessions are in IndexedDB: see [`sessions`].
//!
//! The names are released, and some are also read by `choice.js`, `first.js`, `boot.js` and `site.js`.

pub mod saved_work;
pub mod sessions;

use std::cell::{Cell, RefCell};

use js_sys::Reflect;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::Storage;

use super::browser;
use crate::name_map::NameMap;

/// An item in browser storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key<'a> {
    Language,
    Theme,
    /// Whether single-key shortcuts are enabled.
    Shortcuts,
    /// How much is announced to screen readers.
    Verbosity,
    /// Whether lessons show etcdctl commands or Go code.
    CodeLanguage,
    /// The default of the URL parameter `mode`. Only earlier releases let the user choose `workbench`.
    Mode,
    PanelSizes,
    /// Present if the user turned off the suggestions at the prompt.
    Suggestions,
    CommandHistory,
    LastLesson,
    StudentName,
    StudentId,
    /// The number of completed steps of each lesson.
    LessonProgress,
    /// The record of the puzzle with this name.
    Puzzle(&'a str),
    /// The text of the custom puzzle that was opened last.
    CustomPuzzle,
    /// A part of a student's homework record.
    Homework(&'a str),
    /// The lab sheet with this name.
    Sheet(&'a str),
    /// The teacher's table of submissions.
    Submissions,
    /// Written by releases up to `206b9e22`, and moved into [`saved_work`].
    LessonDraft,
    /// Likewise.
    PreviousLessonDraft,
    /// The index of [`saved_work`].
    SavedIndex,
    /// The contents of the item that has this line in the index.
    SavedItem(&'a str),
    /// When that item was saved, and the title that the user gave it.
    SavedDetails(&'a str),
    /// The text in this tab's lesson editor.
    EditorText,
    /// The open puzzle's name, and which of its screens is shown.
    PuzzleScreen,
    /// Present if the user hid the notice about an opened session. Identifies the link in the URL.
    HiddenNotice,
    /// Present while a session is being replayed, and after a crash. Such a session is not restored
    /// automatically.
    CrashFlag,
    /// Sessions that releases up to `f0e717eb` kept for this tab under this name.
    OldTabSessions(&'a str),
    /// Sessions that those releases left for other tabs under this name.
    OldSharedSessions(&'a str),
}

/// Where an item is kept, and what a failed write means.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Kept in `localStorage`, or else in memory.
    Setting,
    /// Like a setting, but the user is told about a failed write.
    Work,
    /// Kept in `sessionStorage`. A failed write leaves the old value.
    Tab,
}

thread_local! {
    /// The settings and work that `localStorage` did not accept.
    static UNSAVED: RefCell<NameMap<String>> = RefCell::default();
    static HAS_LOST_WORK: Cell<bool> = const { Cell::new(false) };
    static HAS_REQUESTED_PERSISTENCE: Cell<bool> = const { Cell::new(false) };
}

impl Key<'_> {
    fn name_and_kind(self) -> (String, Kind) {
        let (stem, suffix, kind) = match self {
            Self::Language => ("language", "", Kind::Setting),
            Self::Theme => ("theme", "", Kind::Setting),
            Self::Shortcuts => ("keys", "", Kind::Setting),
            Self::Verbosity => ("telling", "", Kind::Setting),
            Self::CodeLanguage => ("code", "", Kind::Setting),
            Self::Mode => ("mode", "", Kind::Setting),
            Self::PanelSizes => ("sizes", "", Kind::Setting),
            Self::Suggestions => ("next", "", Kind::Setting),
            Self::CommandHistory => ("history", "", Kind::Setting),
            Self::LastLesson => ("last-lesson", "", Kind::Setting),
            Self::StudentName => ("student", "", Kind::Setting),
            Self::StudentId => ("student-id", "", Kind::Setting),
            Self::LessonProgress => ("lessons", "", Kind::Work),
            Self::Puzzle(name) => ("puzzle.", name, Kind::Work),
            Self::CustomPuzzle => ("custom-puzzle", "", Kind::Work),
            Self::Homework(name) => ("homework.", name, Kind::Work),
            Self::Sheet(name) => ("sheet.", name, Kind::Work),
            Self::Submissions => ("class", "", Kind::Work),
            Self::LessonDraft => ("lesson-draft", "", Kind::Work),
            Self::PreviousLessonDraft => ("lesson-draft.previous", "", Kind::Work),
            Self::SavedIndex => ("saved-1", "", Kind::Work),
            Self::SavedItem(line) => ("saved-1.", line, Kind::Work),
            Self::SavedDetails(line) => ("saved-details-1.", line, Kind::Work),
            Self::EditorText => ("editor-text", "", Kind::Tab),
            Self::PuzzleScreen => ("puzzle-screen", "", Kind::Tab),
            Self::HiddenNotice => ("hidden-notice", "", Kind::Tab),
            Self::CrashFlag => ("trouble", "", Kind::Tab),
            Self::OldTabSessions(name) => (name, "", Kind::Tab),
            Self::OldSharedSessions(name) => (name, "", Kind::Setting),
        };
        let name = format!("etcdscope.{stem}{suffix}");
        // All iframes of a tab share its storage, but each has its own items.
        match (kind == Kind::Tab).then(frame_index).flatten() {
            Some(index) => (format!("{name}.{index}"), kind),
            None => (name, kind),
        }
    }

    pub fn get(self) -> Option<String> {
        let (name, kind) = self.name_and_kind();
        let unsaved = UNSAVED.with_borrow(|unsaved| unsaved.get(&name).cloned());
        unsaved.or_else(|| kind.storage()?.get_item(&name).ok()?)
    }

    /// Returns what follows this key's name in the names of all items that begin with it.
    pub fn suffixes(self) -> Vec<String> {
        let (prefix, kind) = self.name_and_kind();
        let mut names = UNSAVED.with_borrow(NameMap::names);
        if let Some(storage) = kind.storage() {
            names.extend((0..).map_while(|index| storage.key(index).ok()?));
        }
        let suffixes = names.iter().filter_map(|name| name.strip_prefix(&prefix));
        suffixes.map(str::to_owned).collect()
    }

    /// Returns the item's text, or an empty string if there is none.
    pub fn text(self) -> String {
        self.get().unwrap_or_default()
    }

    /// Stores a text. Returns `false` if it will be lost at the next reload.
    pub fn set(self, text: &str) -> bool {
        // Until it has reloaded, the page still runs the previous student's lesson.
        if sessions::has_turn_ended() {
            return false;
        }
        let (name, kind) = self.name_and_kind();
        let storage = kind.storage();
        let is_saved = storage
            .as_ref()
            .is_some_and(|storage| storage.set_item(&name, text).is_ok());
        if kind != Kind::Tab {
            UNSAVED.with_borrow_mut(|unsaved| match is_saved {
                true => unsaved.remove(&name),
                false => text.clone_into(unsaved.entry(&name)),
            });
        }
        HAS_LOST_WORK.set(HAS_LOST_WORK.get() || (kind == Kind::Work && !is_saved));
        is_saved
    }

    /// Like [`Self::set`], for work that is hard to redo: also asks the browser not to evict it.
    pub fn set_persistently(self, text: &str) -> bool {
        request_persistence();
        self.set(text)
    }

    pub fn remove(self) {
        let (name, kind) = self.name_and_kind();
        UNSAVED.with_borrow_mut(|unsaved| unsaved.remove(&name));
        if let Some(storage) = kind.storage() {
            drop(storage.remove_item(&name));
        }
    }
}

impl Kind {
    fn storage(self) -> Option<Storage> {
        let window = browser::window()?;
        match self {
            Self::Tab => window.session_storage().ok()?,
            Self::Setting | Self::Work => window.local_storage().ok()?,
        }
    }
}

/// Whether any of the user's work could not be stored. The autosave loop shows a notice about that.
pub fn has_lost_work() -> bool {
    HAS_LOST_WORK.get() || sessions::has_failed()
}

/// Returns this iframe's index in its parent, or `None` outside an iframe.
fn frame_index() -> Option<u32> {
    let window = browser::window()?;
    let parent = window.parent().ok()??;
    let here: &JsValue = window.as_ref();
    let is_this_frame =
        |number: &u32| Reflect::get_u32(&parent, *number).is_ok_and(|value| value == *here);
    (parent != window).then(|| (0..parent.length()).find(is_this_frame))?
}

/// Asks the browser, once, not to evict the site's storage, as Safari does after seven days without a visit.
/// Firefox asks the user, so an embed does not.
fn request_persistence() -> Option<()> {
    if HAS_REQUESTED_PERSISTENCE.replace(true) || browser::is_in_iframe() {
        return None;
    }
    let manager = Reflect::get(&browser::window()?.navigator(), &"storage".into()).ok()?;
    let request = browser::call_method(&manager, "persist", &JsValue::UNDEFINED)?;
    spawn_local(async { drop(browser::await_promise(request).await) });
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_storage_work_stays_in_memory_and_is_reported() {
        assert!(!Key::Theme.set("dark") && !Key::EditorText.set("text"));
        assert_eq!(
            (Key::Theme.text().as_str(), Key::EditorText.get()),
            ("dark", None)
        );
        assert!(!has_lost_work());
        assert!(!Key::Sheet("stale").set("answers"));
        assert_eq!(
            (
                Key::Sheet("stale").text().as_str(),
                Key::Sheet("other").get()
            ),
            ("answers", None)
        );
        assert!(has_lost_work());
    }
}
