//! What is saved for each puzzle, in browser storage and in the progress file.
//! `src/app/session/README.md` describes the format.

use serde_json::{Value, json};

use lesson::puzzle::LEVELS;
use ui_base::platform::storage::Key;

const FORMAT: u64 = 1;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Record {
    /// The most stars that a win has earned.
    pub(super) win_stars: usize,
    pub(super) has_patch_star: bool,
    /// The index of the patch that was applied first.
    pub(super) first_pick: Option<usize>,
    /// The number of hints revealed.
    pub(super) hints: usize,
    /// The encoded moves on the board.
    pub(super) board: String,
    /// The encoded moves of the latest win.
    pub(super) attack: String,
    /// The learner's own fix.
    pub(super) code: Option<String>,
}

impl Record {
    pub(super) fn load(name: &str) -> Self {
        Self::parse(&Key::Puzzle(name).text())
    }

    pub(super) fn clear(name: &str) {
        Key::Puzzle(name).set("");
    }

    fn parse(text: &str) -> Self {
        let value: Value = serde_json::from_str(text).unwrap_or_default();
        let number = |name: &str| {
            value[name]
                .as_u64()
                .and_then(|number| u8::try_from(number).ok())
                .map(usize::from)
        };
        let text = |name: &str| value[name].as_str().map(str::to_owned);
        Self {
            win_stars: number("stars").unwrap_or(0),
            has_patch_star: value["patchStar"] == true,
            first_pick: number("firstPick"),
            hints: number("hints").unwrap_or(0),
            board: text("board").unwrap_or_default(),
            attack: text("attack").unwrap_or_default(),
            code: text("code"),
        }
    }

    /// Saves the board. Stars that another browser tab has saved meanwhile are kept.
    pub(super) fn save(&self, name: &str) {
        let saved = Self::load(name);
        let value = json!({
            "format": FORMAT,
            "stars": self.win_stars.max(saved.win_stars),
            "patchStar": self.has_patch_star || saved.has_patch_star,
            "firstPick": saved.first_pick.or(self.first_pick),
            "hints": self.hints.max(saved.hints),
            "board": self.board,
            "attack": if self.attack.is_empty() { &saved.attack } else { &self.attack },
            "code": self.code.as_ref().or(saved.code.as_ref()),
        });
        Key::Puzzle(name).set(&value.to_string());
    }

    pub(super) fn stars(&self) -> usize {
        (self.win_stars + usize::from(self.has_patch_star)).min(3)
    }
}

/// Whether a stored record has no move, hint or fix.
pub(crate) fn is_blank_record(text: &str) -> bool {
    Record::parse(text) == Record::default()
}

/// Returns a line of the progress file for each puzzle that was begun. The lines have no `=`, so earlier
/// versions skip them.
pub(crate) fn export_progress() -> String {
    let records = LEVELS
        .iter()
        .map(|level| (level.name, Key::Puzzle(level.name).text()));
    let lines: Vec<_> = records
        .filter(|(_, text)| !text.is_empty())
        .map(|(name, text)| format!("puzzle:{name}:{}\n", js_sys::encode_uri_component(&text)))
        .collect();
    lines.concat()
}

/// Clears the stars and boards of the built-in puzzles. A fix that the user wrote is kept.
pub(crate) fn reset_progress() {
    for level in LEVELS {
        let code = Record::load(level.name).code;
        Key::Puzzle(level.name).remove();
        if code.is_some() {
            Record {
                code,
                ..Record::default()
            }
            .save(level.name);
        }
    }
}

/// Merges a progress file. A board or a fix that this browser already has is kept.
pub(crate) fn import_progress(file: &str) {
    for (name, text) in file
        .split_whitespace()
        .filter_map(|token| token.strip_prefix("puzzle:")?.split_once(':'))
    {
        let (own, other) = (
            Record::load(name),
            Record::parse(
                &js_sys::decode_uri_component(text)
                    .map(String::from)
                    .unwrap_or_default(),
            ),
        );
        let board = if own.board.is_empty() {
            other.board
        } else {
            own.board
        };
        Record {
            board,
            code: own.code.or(other.code),
            ..other
        }
        .save(name);
    }
}
