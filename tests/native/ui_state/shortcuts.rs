//! The single-key shortcuts.

use session::view::Landmark;
use ui_base::command::UiCommand;

#[test]
fn every_shortcut_is_in_the_help_dialog() {
    for shortcut in UiCommand::shortcuts() {
        let key = shortcut.trim_start_matches("Shift+");
        let mut listed = ui_base::i18n::menu::SHORTCUT_HELP
            .iter()
            .flat_map(|row| row.0.split(' '));
        assert!(
            listed.any(|listed| listed == key),
            "add {key} to SHORTCUT_HELP"
        );
    }
}

#[test]
fn keys_map_to_the_documented_shortcuts() {
    for (key, shift, expected) in [
        (" ", false, Some(UiCommand::TogglePlayback)),
        ("?", true, Some(UiCommand::ShowShortcuts)),
        ("c", false, Some(UiCommand::JumpToNext(Landmark::Commit))),
        ("C", false, Some(UiCommand::JumpToNext(Landmark::Commit))),
        ("L", true, Some(UiCommand::JumpToPrevious(Landmark::Expiry))),
        ("F", true, Some(UiCommand::Fork)),
        ("f", false, None),
        ("8", false, Some(UiCommand::SelectTabAt(7))),
        ("0", false, None),
        ("[", false, Some(UiCommand::ChangeSpeed(-1))),
        ("Enter", false, None),
    ] {
        assert_eq!(UiCommand::from_key(key, shift), expected, "{key} {shift}");
    }
}
