//! Moves the sessions of releases up to `f0e717eb` into the store. An old item is removed only after the
//! copies of all its sessions have been read back.
//!
//! An old item has one or more *entries*. An entry has a line with the URL's cluster settings, a line with
//! its fragment, and the scripts of a tab's sessions, of which the first was shown. A script's `select` line
//! has its UI state, as records with fields.

use super::document::{self, encode_contents, input_lines, script_of};
use crate::lecture_items::items_in_lectures;
use session::script::Playback;
use ui_base::platform::{
    browser,
    storage::{
        Key,
        saved_work::{SavedWork, WorkKind},
        sessions::{self, Summary, TabRecord},
    },
};
use ui_host::host::{
    Drafts, PlaybackClock, SessionOrigin, Speed, has_unsent_commands, link_id,
    list_unlisted_programs, read_state,
};

const ENTRY_TERMINATOR: char = '\u{1c}';
const SCRIPT_TERMINATOR: char = '\u{1d}';
const RECORD_SEPARATOR: char = '\u{1e}';
const FIELD_SEPARATOR: char = '\u{1f}';

const THIS_TAB: Key<'_> = Key::OldTabSessions("visit");
/// The latest save of any open tab. Its first line names that tab's lock.
const OPEN_TAB: Key<'_> = Key::OldSharedSessions("open");

/// The old items, newest first.
const KEYS: [Key<'_>; 8] = [
    THIS_TAB,
    OPEN_TAB,
    Key::OldSharedSessions("closed"),
    Key::OldTabSessions("earlier"),
    Key::OldSharedSessions("closed-2"),
    Key::OldSharedSessions("closed-3"),
    Key::OldSharedSessions("closed-4"),
    Key::OldTabSessions("before"),
];

/// Returns the old items that belong to this page. An iframe has only its own.
fn old_items() -> impl Iterator<Item = (Key<'static>, String)> {
    let is_own = |key: &Key<'_>| matches!(key, Key::OldTabSessions(_)) || !browser::is_in_iframe();
    let keys = KEYS.into_iter().filter(is_own);
    keys.filter_map(|key| Some((key, key.get()?)))
}

/// Returns the saved clusters that no lecture uses as a demonstration.
fn earlier_clusters() -> Vec<SavedWork> {
    let mut clusters = WorkKind::Cluster.list();
    if !clusters.is_empty() {
        let used = items_in_lectures();
        clusters.retain(|cluster| !used.contains(cluster) && !browser::is_in_iframe());
    }
    clusters
}

pub(super) fn has_old_sessions() -> bool {
    old_items().next().is_some() || !earlier_clusters().is_empty()
}

/// Deletes what a full storage has kept from being migrated.
pub(crate) fn remove_old_sessions() {
    KEYS.into_iter().for_each(Key::remove);
    earlier_clusters().iter().for_each(SavedWork::remove);
}

pub(super) async fn migrate() {
    let (mut time_ms, mut scripts) = (browser::unix_time_ms(), Vec::new());
    for (key, text) in old_items() {
        let text = match key == OPEN_TAB {
            true => text.split_once('\n').map_or("", |(_, entry)| entry),
            false => &text,
        };
        let mut is_copied = true;
        for entry in text.split_terminator(ENTRY_TERMINATOR) {
            let (mut tab, documents) = read_entry(entry);
            for (summary, contents) in documents {
                time_ms -= 1;
                let (id, has_copy) = copy(Summary { time_ms, ..summary }, &contents).await;
                is_copied &= has_copy;
                tab.sessions.push(id);
                scripts.push(script_of(&contents).to_owned());
            }
            if key == THIS_TAB && TabRecord::load().is_none() {
                tab.save();
            }
        }
        if is_copied {
            key.remove();
        }
    }
    for cluster in earlier_clusters() {
        let (script, details) = (cluster.load().unwrap_or_default(), cluster.details());
        // *Start over* kept a cluster both here and with its tab.
        let is_same = |other: &String| input_lines(other).eq(input_lines(&script));
        let is_known =
            details.title.is_empty() && old_items().next().is_none() && scripts.iter().any(is_same);
        let (summary, contents) = document::from_script(&script, &details);
        if is_known || copy(summary, &contents).await.1 {
            cluster.remove();
        }
    }
}

/// Adds a session to the store. Returns its ID, and whether the database has it.
async fn copy(summary: Summary, contents: &str) -> (String, bool) {
    let (id, _) = document::add(summary, contents).await;
    let stored = sessions::read_back(&id).await.unwrap_or_default();
    let has_copy = input_lines(script_of(&stored)).eq(input_lines(script_of(contents)));
    (id, has_copy && !stored.is_empty())
}

/// Returns an entry's URL, and the summary and contents of each of its sessions, latest first.
fn read_entry(entry: &str) -> (TabRecord, Vec<(Summary, String)>) {
    let mut parts = entry.splitn(3, '\n');
    let [url_settings, fragment, scripts] = [(); 3].map(|()| parts.next().unwrap_or_default());
    let mut scripts: Vec<&str> = scripts.split_terminator(SCRIPT_TERMINATOR).collect();
    if let Some(inactive) = scripts.get_mut(1..) {
        inactive.reverse();
    }
    let mut was_foreign_shown = false;
    let documents = scripts.into_iter().map(|script| {
        let (summary, contents) = read_session(script, &mut was_foreign_shown);
        let url_settings = url_settings.to_owned();
        (
            Summary {
                url_settings,
                ..summary
            },
            contents,
        )
    });
    let tab = TabRecord {
        url_settings: url_settings.to_owned(),
        link: match fragment {
            "" => String::new(),
            _ => link_id(fragment),
        },
        ..TabRecord::default()
    };
    (tab, documents.collect())
}

fn read_session(script: &str, was_foreign_shown: &mut bool) -> (Summary, String) {
    let playback = Playback::new_stopping_at_first_error(script);
    let mut records = playback.script().selection.split(RECORD_SEPARATOR);
    let role: Vec<&str> = (records.next().unwrap_or_default().split(FIELD_SEPARATOR)).collect();
    let drafts = Drafts::default();
    for (name, text) in records.filter_map(|record| record.split_once(FIELD_SEPARATOR)) {
        text.clone_into(drafts.borrow_mut().entry(name));
    }
    let speed_if = |is_playing| (is_playing == "true").then(|| PlaybackClock::default().speed);
    let (is_foreign, speed) = match role[..] {
        ["shown", is_foreign, speed, ..] => {
            *was_foreign_shown = is_foreign == "true";
            let speed = speed.parse().ok().filter(|speed| *speed > 0);
            (*was_foreign_shown, speed.map(Speed))
        }
        ["aside", is_playing, ..] => (!*was_foreign_shown, speed_if(is_playing)),
        [_, is_playing, ..] => (false, speed_if(is_playing)),
        _ => (false, None),
    };
    // Releases up to `2926b7da` saved only which of two sessions was not the user's own.
    if is_foreign && SessionOrigin::load(&drafts) == SessionOrigin::Own {
        let is_tour = read_state(&drafts, "learn") == "tour"
            && !document::outline(playback.script()).is_guided();
        match is_tour {
            true => SessionOrigin::Tour.store(&drafts),
            false => SessionOrigin::Link.store(&drafts),
        }
    }
    list_unlisted_programs(&drafts);
    let has_inputs = playback.script().inputs().next().is_some();
    let summary = Summary {
        is_work: !browser::is_in_iframe()
            && (has_inputs || playback.error().is_some() || has_unsent_commands(&drafts)),
        ..document::summarize_text(script, &drafts)
    };
    (summary, encode_contents(script, &drafts, speed))
}

/// Moves the two drafts of releases up to `206b9e22` into the list.
pub(super) fn migrate_drafts() {
    for key in [Key::PreviousLessonDraft, Key::LessonDraft] {
        if let Some(text) = key.get().filter(|text| !text.trim().is_empty())
            && WorkKind::Draft.add("", &text).save(&text)
        {
            key.remove();
        }
    }
}

/// Turns the question that an earlier release kept for a session's share link into a caption.
pub(super) fn move_question(drafts: &ui_host::host::Drafts, session: &mut session::Session) {
    const KEY: &str = "link/question";
    let question = drafts.borrow().get(KEY).cloned();
    if let Some(question) = question {
        drafts.borrow_mut().remove(KEY);
        session::stored::question::add_as_caption(session, &question);
    }
}
