//! vi, as far as one edits a manifest with it: a value that keys and lines change.
//!
//! It gets the text with the cursor, and changes both. Text itself is typed into the browser's own
//! field; what it must not know is how that looks.

mod keys;
mod line;
mod moves;
#[cfg(test)]
mod tests;

use keys::{Act, Read};
use moves::Reach;

/// A text, and the cursor's place in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Page {
    pub(super) text: Vec<char>,
    pub(super) at: usize,
}

/// What comes of a key or a line, beside what it does to the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Then {
    Stays,
    /// `:w`
    Writes,
    /// `:wq`
    WritesAndLeaves,
    /// `:q!`
    Leaves,
}

/// What stands at the foot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Foot {
    /// Keys are commands.
    #[default]
    Commands,
    /// Keys are text.
    Insert,
    /// These keys are no command.
    Unknown(String),
    /// vi's own words.
    Says(String),
}

/// Changes that can be taken back.
const PAST_MAX: usize = 200;

/// What vi remembers between two keys.
#[derive(Debug, Default)]
pub(super) struct Vi {
    pub(super) foot: Foot,
    /// The text as it was written last.
    pub(super) saved: Vec<char>,
    /// Keys of a command that lacks others.
    begun: String,
    /// The page as the last command left it.
    left: Page,
    past: Vec<Page>,
    future: Vec<Page>,
    /// What was deleted or copied last, and whether it is whole lines.
    copied: (Vec<char>, bool),
    /// What `n` looks for.
    sought: Vec<char>,
    /// Where in its lines the cursor goes up and down.
    column: Option<usize>,
}

impl Vi {
    pub(super) fn new(page: Page) -> Self {
        Self {
            saved: page.text.clone(),
            left: page,
            ..Self::default()
        }
    }

    pub(super) fn inserts(&self) -> bool {
        self.foot == Foot::Insert
    }

    /// A key while keys are commands.
    pub(super) fn key(&mut self, key: &str, page: &mut Page) -> Then {
        self.begun.push_str(key);
        let then = match keys::read(&self.begun) {
            Read::More => return Then::Stays,
            Read::Unknown => {
                self.foot = Foot::Unknown(std::mem::take(&mut self.begun));
                return Then::Stays;
            }
            Read::Whole(count, act) => {
                self.begun.clear();
                self.foot = Foot::Commands;
                self.act(count, act, page)
            }
        };
        if !self.inserts() {
            page.at = moves::on_letter(&page.text, page.at);
        }
        self.left.clone_from(page);
        then
    }

    /// Text came though keys are commands: it was pasted, or typed where there are no keys.
    pub(super) fn takes_text(&mut self) {
        if !self.inserts() {
            let before = self.left.clone();
            self.insert(before);
        }
    }

    /// Keys are text from here on.
    pub(super) fn insert(&mut self, before: Page) {
        self.note(before);
        self.begun.clear();
        self.foot = Foot::Insert;
    }

    /// Esc: keys are commands again, and what was typed is one change.
    pub(super) fn escape(&mut self, page: &mut Page) {
        if self.inserts() {
            self.past.pop_if(|past| past.text == page.text);
            page.at = page
                .at
                .saturating_sub(1)
                .max(moves::start(&page.text, page.at));
        }
        self.begun.clear();
        self.foot = Foot::Commands;
        self.left.clone_from(page);
    }

    /// Ctrl+R: does again what `u` took back.
    pub(super) fn redo(&mut self, page: &mut Page) {
        if let Some(next) = self.future.pop() {
            self.past.push(std::mem::replace(page, next));
        }
    }

    fn note(&mut self, page: Page) {
        if self.past.len() == PAST_MAX {
            self.past.remove(0);
        }
        self.past.push(page);
        self.future.clear();
    }

    fn act(&mut self, count: Option<usize>, act: Act, page: &mut Page) -> Then {
        match act {
            Act::Leave(then) => return then,
            Act::Insert(key) => self.begin(key, page),
            Act::Put(before) => self.put(before, page),
            Act::Undo => {
                if let Some(past) = self.past.pop() {
                    self.future.push(std::mem::replace(page, past));
                }
            }
            Act::Replace(letter) => {
                if page.text.get(page.at).is_some_and(|old| *old != '\n') {
                    self.note(page.clone());
                    page.text[page.at] = letter;
                }
            }
            Act::Move(motion) => {
                let column = self.column.take();
                let column = column.unwrap_or_else(|| page.at - moves::start(&page.text, page.at));
                let Some((to, _)) = moves::go(page, motion, count, &self.sought) else {
                    return Then::Stays;
                };
                page.at = to;
                if matches!(motion, 'j' | 'k') {
                    page.at = (to + column).min(moves::end(&page.text, to));
                    self.column = Some(column);
                }
                return Then::Stays;
            }
            Act::Change(verb, motion) => self.change(verb, (motion, count), page),
        }
        self.column = None;
        Then::Stays
    }

    /// `i`, `a`, `o` and their like.
    fn begin(&mut self, key: char, page: &mut Page) {
        self.insert(page.clone());
        let (start, end) = (
            moves::start(&page.text, page.at),
            moves::end(&page.text, page.at),
        );
        page.at = match key {
            'I' => moves::indented(&page.text, start),
            'a' => (page.at + 1).min(end),
            'A' | 'o' => end,
            'O' => start,
            _ => page.at,
        };
        if matches!(key, 'o' | 'O') {
            page.text.insert(page.at, '\n');
            page.at += usize::from(key == 'o');
        }
    }

    /// `p` and `P`.
    fn put(&mut self, before: bool, page: &mut Page) {
        let (copied, lines) = self.copied.clone();
        if copied.is_empty() {
            return;
        }
        self.note(page.clone());
        let end = moves::end(&page.text, page.at);
        let place = match (lines, before) {
            (true, true) => moves::start(&page.text, page.at),
            (true, false) => end + 1,
            (false, true) => page.at,
            (false, false) => (page.at + 1).min(end),
        };
        if place > page.text.len() {
            page.text.push('\n');
        }
        let long = copied.len();
        page.text.splice(place..place, copied);
        page.at = if lines {
            moves::indented(&page.text, place)
        } else {
            place + long - 1
        };
    }

    /// `d`, `c` and `y` with what they are about.
    fn change(&mut self, verb: char, (motion, count): (char, Option<usize>), page: &mut Page) {
        let Some((to, reach)) = moves::go(page, motion, count, &self.sought) else {
            return;
        };
        let (from, mut to) = (page.at.min(to), page.at.max(to));
        let text = &page.text;
        if motion == 'w' {
            // The line's last word is all that goes of it, and blanks behind a new word stay.
            to = to.min(moves::end(text, from));
            while verb == 'c' && to > from + 1 && text[to - 1] == ' ' {
                to -= 1;
            }
        }
        let (from, to) = match reach {
            Reach::Before => (from, to),
            Reach::With => (from, (to + 1).min(text.len())),
            Reach::Lines => (
                moves::start(text, from),
                (moves::end(text, to) + 1).min(text.len()),
            ),
        };
        if from == to && verb != 'c' {
            return;
        }
        let lines = reach == Reach::Lines;
        let mut copied = text[from..to].to_vec();
        if lines && copied.last() != Some(&'\n') {
            copied.push('\n');
        }
        self.copied = (copied, lines);
        if verb == 'y' {
            page.at = if lines { page.at } else { from };
            return;
        }
        if verb == 'c' {
            self.insert(page.clone());
        } else {
            self.note(page.clone());
        }
        // A line that is written anew stays one.
        let stays = verb == 'c' && lines && page.text[from..to].ends_with(&['\n']);
        page.text.drain(from..to - usize::from(stays));
        page.at = from;
        if verb == 'd' && lines {
            page.at = moves::indented(&page.text, moves::on_letter(&page.text, from));
        }
    }
}
