//! Translates the descriptions in the completion list, which come from etcdctl's English help.
//! The table is fetched when the first list opens in Chinese.

use std::cell::OnceCell;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use ui_base::{assets, i18n::Language};

thread_local! {
    static TABLE: OnceCell<String> = const { OnceCell::new() };
}

/// Fetches the table once it is needed, and redraws. After a failure, the next list tries again.
#[hook]
pub(super) fn use_chinese_notes(is_needed: bool, redraw: &UseForceUpdateHandle) {
    let redraw = redraw.clone();
    use_effect_with(is_needed, move |is_needed| {
        if *is_needed && TABLE.with(|table| table.get().is_none()) {
            spawn_local(async move {
                if let Some(text) = assets::fetch_text("./lessons/completions-zh.txt").await {
                    drop(TABLE.with(|table| table.set(text)));
                    redraw.force_update();
                }
            });
        }
    });
}

pub(super) fn localize_note(note: &str, language: Language) -> String {
    TABLE.with(|table| {
        let table = table.get().filter(|_| language == Language::Zh);
        table
            .and_then(|table| translate(table, note))
            .unwrap_or(note)
            .to_owned()
    })
}

/// Each line has the start of an English description, a tab and the translation. The longest
/// match wins.
fn translate<'a>(table: &'a str, note: &str) -> Option<&'a str> {
    let rows = table.lines().filter_map(|line| line.split_once('\t'));
    let matches = rows.filter(|(english, _)| note.starts_with(english));
    Some(matches.max_by_key(|(english, _)| english.len())?.1)
}

#[cfg(test)]
mod tests {
    use ctl::table::{HELP, Program};
    use units::Release;

    #[test]
    fn every_command_and_flag_has_a_chinese_description() {
        let table = include_str!("completions-zh.txt");
        let programs = [Release::V3_5, Release::V3_7]
            .map(|release| [Program::ctl(release), Program::utl(release)]);
        let mut missing = Vec::new();
        for command in programs.into_iter().flatten().flat_map(Program::commands) {
            let flags = command
                .all_flags()
                .iter()
                .filter(|flag| flag.long != HELP.long);
            let notes = flags.map(|flag| flag.about).chain([command.about]);
            missing.extend(notes.filter(|note| super::translate(table, note).is_none()));
        }
        assert_eq!(missing, [""; 0]);
    }
}
