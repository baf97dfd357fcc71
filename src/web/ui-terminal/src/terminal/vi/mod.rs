//! A minimal vi, enough to edit a manifest, written as a state machine driven by keys and command
//! lines.
//!
//! It receives the text and the cursor, and updates both. In insert mode, text is typed directly
//! into the browser's textarea. This module must not depend on the DOM or on rendering.

mod command_line;
mod keys;
mod motions;
#[cfg(test)]
mod tests;

use keys::{KeyParse, NormalCommand};
use motions::MotionKind;

/// The text being edited and the cursor's character offset in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Buffer {
    pub(super) text: Vec<char>,
    pub(super) cursor: usize,
}

/// The action that the editor must take after a key or command, apart from updating the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Continue,
    /// Save the file (`:w`).
    Write,
    /// Save the file and close the editor (`:wq`).
    WriteAndQuit,
    /// Close the editor without saving (`:q!`).
    Quit,
}

/// The mode or message shown in vi's status line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Status {
    /// Normal mode, in which keys are commands.
    #[default]
    Normal,
    /// Insert mode, in which keys are text.
    Insert,
    /// The given keys are not a supported command.
    Unknown(String),
    /// An error message, usually in vim's wording.
    Message(String),
}

/// The maximum number of changes that can be undone.
const MAX_UNDO_STEPS: usize = 200;

/// The state that vi keeps between key presses.
#[derive(Debug, Default)]
pub(super) struct Vi {
    pub(super) status: Status,
    /// The text as of the last save.
    pub(super) saved: Vec<char>,
    /// The keys typed so far of an incomplete command.
    pending_keys: String,
    /// The buffer as the last command left it.
    last_buffer: Buffer,
    undo_stack: Vec<Buffer>,
    redo_stack: Vec<Buffer>,
    /// The most recently deleted or yanked text, and whether it consists of whole lines.
    register: (Vec<char>, bool),
    /// The last search pattern, which `n` and `N` repeat.
    search_pattern: Vec<char>,
    /// The column that the cursor tries to stay in during `j` and `k`.
    preferred_column: Option<usize>,
}

impl Vi {
    pub(super) fn new(buffer: Buffer) -> Self {
        Self {
            saved: buffer.text.clone(),
            last_buffer: buffer,
            ..Self::default()
        }
    }

    pub(super) fn is_inserting(&self) -> bool {
        self.status == Status::Insert
    }

    /// Handles a key press in normal mode.
    pub(super) fn handle_key(&mut self, key: &str, buffer: &mut Buffer) -> Effect {
        self.pending_keys.push_str(key);
        let effect = match keys::parse_keys(&self.pending_keys) {
            KeyParse::Incomplete => return Effect::Continue,
            KeyParse::Unknown => {
                self.status = Status::Unknown(std::mem::take(&mut self.pending_keys));
                return Effect::Continue;
            }
            KeyParse::Complete(count, command) => {
                self.pending_keys.clear();
                self.status = Status::Normal;
                self.execute(count, command, buffer)
            }
        };
        if !self.is_inserting() {
            buffer.cursor = motions::clamp_cursor(&buffer.text, buffer.cursor);
        }
        self.last_buffer.clone_from(buffer);
        effect
    }

    /// Enters insert mode if text arrived in normal mode, which happens on paste and with on-screen
    /// keyboards.
    pub(super) fn on_text_input(&mut self) {
        if !self.is_inserting() {
            let before = self.last_buffer.clone();
            self.enter_insert_mode(before);
        }
    }

    /// Enters insert mode, saving `before` as the undo point.
    pub(super) fn enter_insert_mode(&mut self, before: Buffer) {
        self.push_undo(before);
        self.pending_keys.clear();
        self.status = Status::Insert;
    }

    /// Handles Esc by returning to normal mode. Everything typed in insert mode counts as one
    /// change for undo.
    pub(super) fn escape(&mut self, buffer: &mut Buffer) {
        if self.is_inserting() {
            self.undo_stack
                .pop_if(|previous| previous.text == buffer.text);
            buffer.cursor = buffer
                .cursor
                .saturating_sub(1)
                .max(motions::line_start(&buffer.text, buffer.cursor));
        }
        self.pending_keys.clear();
        self.status = Status::Normal;
        self.last_buffer.clone_from(buffer);
    }

    /// Handles Ctrl+R by reapplying the last change that `u` undid.
    pub(super) fn redo(&mut self, buffer: &mut Buffer) {
        if let Some(next) = self.redo_stack.pop() {
            self.undo_stack.push(std::mem::replace(buffer, next));
        }
    }

    fn push_undo(&mut self, buffer: Buffer) {
        if self.undo_stack.len() == MAX_UNDO_STEPS {
            self.undo_stack.remove(0);
        }
        self.undo_stack.push(buffer);
        self.redo_stack.clear();
    }

    fn execute(
        &mut self,
        count: Option<usize>,
        command: NormalCommand,
        buffer: &mut Buffer,
    ) -> Effect {
        match command {
            NormalCommand::Exit(effect) => return effect,
            NormalCommand::Insert(key) => self.start_insert(key, buffer),
            NormalCommand::Put(before) => self.paste_from_register(before, buffer),
            NormalCommand::Undo => {
                if let Some(previous) = self.undo_stack.pop() {
                    self.redo_stack.push(std::mem::replace(buffer, previous));
                }
            }
            NormalCommand::Replace(ch) => {
                if buffer
                    .text
                    .get(buffer.cursor)
                    .is_some_and(|old| *old != '\n')
                {
                    self.push_undo(buffer.clone());
                    buffer.text[buffer.cursor] = ch;
                }
            }
            NormalCommand::Move(motion) => {
                let column = self.preferred_column.take();
                let column = column.unwrap_or_else(|| {
                    buffer.cursor - motions::line_start(&buffer.text, buffer.cursor)
                });
                let Some((to, _)) =
                    motions::resolve_motion(buffer, motion, count, &self.search_pattern)
                else {
                    return Effect::Continue;
                };
                buffer.cursor = to;
                if matches!(motion, 'j' | 'k') {
                    buffer.cursor = (to + column).min(motions::line_end(&buffer.text, to));
                    self.preferred_column = Some(column);
                }
                return Effect::Continue;
            }
            NormalCommand::Change(verb, motion) => {
                self.apply_operator(verb, (motion, count), buffer);
            }
        }
        self.preferred_column = None;
        Effect::Continue
    }

    /// Handles `i`, `I`, `a`, `A`, `o` and `O`: enters insert mode and positions the cursor.
    fn start_insert(&mut self, key: char, buffer: &mut Buffer) {
        self.enter_insert_mode(buffer.clone());
        let (start, end) = (
            motions::line_start(&buffer.text, buffer.cursor),
            motions::line_end(&buffer.text, buffer.cursor),
        );
        buffer.cursor = match key {
            'I' => motions::first_non_blank(&buffer.text, start),
            'a' => (buffer.cursor + 1).min(end),
            'A' | 'o' => end,
            'O' => start,
            _ => buffer.cursor,
        };
        if matches!(key, 'o' | 'O') {
            buffer.text.insert(buffer.cursor, '\n');
            buffer.cursor += usize::from(key == 'o');
        }
    }

    /// Handles `p` and `P` by inserting the last deleted or yanked text after or before the cursor.
    fn paste_from_register(&mut self, before: bool, buffer: &mut Buffer) {
        let (copied, is_linewise) = self.register.clone();
        if copied.is_empty() {
            return;
        }
        self.push_undo(buffer.clone());
        let end = motions::line_end(&buffer.text, buffer.cursor);
        let position = match (is_linewise, before) {
            (true, true) => motions::line_start(&buffer.text, buffer.cursor),
            (true, false) => end + 1,
            (false, true) => buffer.cursor,
            (false, false) => (buffer.cursor + 1).min(end),
        };
        if position > buffer.text.len() {
            buffer.text.push('\n');
        }
        let length = copied.len();
        buffer.text.splice(position..position, copied);
        buffer.cursor = if is_linewise {
            motions::first_non_blank(&buffer.text, position)
        } else {
            position + length - 1
        };
    }

    /// Applies the `d`, `c` or `y` operator to the text that a motion covers.
    fn apply_operator(
        &mut self,
        operator: char,
        (motion, count): (char, Option<usize>),
        buffer: &mut Buffer,
    ) {
        let Some((to, reach)) =
            motions::resolve_motion(buffer, motion, count, &self.search_pattern)
        else {
            return;
        };
        let (from, mut to) = (buffer.cursor.min(to), buffer.cursor.max(to));
        let text = &buffer.text;
        if motion == 'w' {
            // A `w` motion stops at the end of the line, and `cw` keeps the spaces after the word.
            to = to.min(motions::line_end(text, from));
            while operator == 'c' && to > from + 1 && text[to - 1] == ' ' {
                to -= 1;
            }
        }
        let (from, to) = match reach {
            MotionKind::Exclusive => (from, to),
            MotionKind::Inclusive => (from, (to + 1).min(text.len())),
            MotionKind::Linewise => (
                motions::line_start(text, from),
                (motions::line_end(text, to) + 1).min(text.len()),
            ),
        };
        if from == to && operator != 'c' {
            return;
        }
        let is_linewise = reach == MotionKind::Linewise;
        let mut copied = text[from..to].to_vec();
        if is_linewise && copied.last() != Some(&'\n') {
            copied.push('\n');
        }
        self.register = (copied, is_linewise);
        if operator == 'y' {
            buffer.cursor = if is_linewise { buffer.cursor } else { from };
            return;
        }
        if operator == 'c' {
            self.enter_insert_mode(buffer.clone());
        } else {
            self.push_undo(buffer.clone());
        }
        // A linewise change keeps the final newline, leaving an empty line to type in.
        let keeps_newline =
            operator == 'c' && is_linewise && buffer.text[from..to].ends_with(&['\n']);
        buffer.text.drain(from..to - usize::from(keeps_newline));
        buffer.cursor = from;
        if operator == 'd' && is_linewise {
            buffer.cursor =
                motions::first_non_blank(&buffer.text, motions::clamp_cursor(&buffer.text, from));
        }
    }
}
