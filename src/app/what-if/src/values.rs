//! The values that the sentences of comparisons contain, and how each is drawn.

use explanation::{Quoted, quote};
use units::{Say, Speech};

/// The number of characters of a command that a sentence quotes.
const COMMAND_CHARS_MAX: usize = 48;

/// The longest common start that is quoted whole, and how much of a longer one is kept.
const COMMON_CHARS_MAX: usize = 28;
const CONTEXT_CHARS: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// Its run ID in the original.
    pub run: u64,
    pub(crate) name: String,
}

impl Say for Command {
    fn say(&self, _: Speech<'_>) -> String {
        let line = self.name.lines().next().unwrap_or_default();
        let ellipsis = line.chars().nth(COMMAND_CHARS_MAX).map(|_| '…');
        quote(String::from_iter(line.chars().take(COMMAND_CHARS_MAX).chain(ellipsis)).as_bytes())
    }
}

/// A text of the replay, and its counterpart in the original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contrast {
    pub new: Quoted,
    pub old: Quoted,
}

impl Contrast {
    /// Leaves out a long common start, because it would hide the difference.
    fn part_of(&self, text: &Quoted) -> String {
        let [new, old, text] =
            [&self.new, &self.old, text].map(|quoted| String::from_utf8_lossy(&quoted.0));
        let common = new
            .chars()
            .zip(old.chars())
            .take_while(|(new, old)| new == old)
            .count();
        match common {
            _ if text.is_empty() => "\"\"".to_owned(),
            ..=COMMON_CHARS_MAX => quote(text.as_bytes()),
            _ => quote(
                String::from_iter(
                    ['…']
                        .into_iter()
                        .chain(text.chars().skip(common - CONTEXT_CHARS)),
                )
                .as_bytes(),
            ),
        }
    }

    pub(crate) fn new_part(&self) -> String {
        self.part_of(&self.new)
    }

    pub(crate) fn old_part(&self) -> String {
        self.part_of(&self.old)
    }
}
