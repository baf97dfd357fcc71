//! A shell's transcript: a bounded list of lines with stable IDs that is cheap to clone.

use std::{ops::Range, sync::Arc};

use crate::commands::Notice;
use crate::view::{CommandSummary, Diagnostic, FaultEvent, Line, LineKind, OutputRole};
use ctl::Note;
use units::{List, Micros, StateHash};

/// The maximum number of lines in a transcript. The oldest lines are dropped first.
pub(crate) const LINES_MAX: usize = 5_000;

/// The maximum number of bytes shown of one line. The excess is only counted, but command reports
/// contain the full output.
pub(crate) const LINE_BYTES_MAX: usize = 16 * 1024;

/// The lines that a shell displays: commands, their output, and notices.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transcript {
    lines: List<Arc<Line>>,
    next_id: u64,
    /// Whether the last line has not been terminated by a newline yet.
    last_line_open: bool,
    /// The cursor's character position in the last line after a carriage return. `None` means the
    /// end of the line.
    column: Option<usize>,
    /// The number of bytes cut from the last line because it is too long.
    truncated_bytes: usize,
    hash: u64,
    /// During [`Self::capture`], the ID of its first line and those of its lines that no longer fit.
    overflow: Option<(u64, Vec<Arc<Line>>)>,
}

/// What one write added to a transcript.
#[derive(Clone, Debug, Default)]
pub(crate) struct Written {
    pub(crate) lines: Vec<Arc<Line>>,
    /// How the first line relates to the line before it.
    pub(crate) joint: Joint,
    /// Whether the last line has no newline yet.
    pub(crate) is_open: bool,
}

/// How a piece of output relates to the line before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Joint {
    #[default]
    NewLine,
    /// The piece continues the line.
    Append,
    /// The piece is the whole line after a carriage return has overwritten it.
    Replace,
}

impl Transcript {
    /// Calls `write`, and returns its result with everything that it has added.
    pub(crate) fn capture<R>(&mut self, write: impl FnOnce(&mut Self) -> R) -> (R, Written) {
        let open = self.lines.last().filter(|_| self.last_line_open).cloned();
        let first = open.as_ref().map_or(self.next_id, |line| line.id);
        self.overflow = Some((first, Vec::new()));
        let result = write(self);
        let (_, mut lines) = self.overflow.take().unwrap_or_default();
        let start = self.index_of_line(first).unwrap_or(0);
        lines.extend((start..self.lines.len()).map(|index| Arc::clone(&self.lines[index])));
        let mut joint = Joint::NewLine;
        if let Some(open) = open {
            match lines[0].text.strip_prefix(&open.text).map(str::to_owned) {
                Some(added) if added.is_empty() => drop(lines.remove(0)),
                Some(added) => (Arc::make_mut(&mut lines[0]).text, joint) = (added, Joint::Append),
                None => joint = Joint::Replace,
            }
        }
        let is_open = self.last_line_open;
        (
            result,
            Written {
                lines,
                joint,
                is_open,
            },
        )
    }

    /// Adds a complete line and returns its ID.
    pub(crate) fn push(&mut self, time: Micros, kind: LineKind, text: &str) -> u64 {
        self.update_hash(kind, text.as_bytes());
        self.start_line(time, kind);
        self.append(text.as_bytes());
        self.finish_line();
        self.next_id - 1
    }

    /// Adds a separator line that announces a fault or another change to the cluster.
    pub(crate) fn push_fault_event(&mut self, time: Micros, event: &FaultEvent) {
        self.push(time, LineKind::World, &event.to_string());
        if let Some(line) = self.lines.back_mut() {
            Arc::make_mut(line).happening = Some(Box::new(event.clone()));
        }
    }

    /// Adds a line with an explanatory note that is not part of any program's output.
    pub(crate) fn push_note(&mut self, time: Micros, note: Note) {
        self.push(time, LineKind::Note, &note.to_string());
        if let Some(line) = self.lines.back_mut() {
            Arc::make_mut(line).note = Some(note);
        }
    }

    pub(crate) fn push_notice(&mut self, time: Micros, notice: &Notice) {
        self.push(time, LineKind::Note, &notice.to_string());
        if let Some(line) = self.lines.back_mut() {
            Arc::make_mut(line).notice = Some(Box::new(notice.clone()));
        }
    }

    /// Prints an error that explains why a command did not run, and attaches the diagnostic to the
    /// printed lines.
    pub(crate) fn push_diagnostic(&mut self, time: Micros, diagnostic: &Diagnostic) {
        let from = self.next_id;
        self.print(
            time,
            LineKind::Err,
            format!("{diagnostic}\n").as_bytes(),
            &[],
        );
        for (nth, id) in (from..self.next_id).enumerate() {
            if let Some(line) = self
                .index_of_line(id)
                .and_then(|index| self.lines.get_mut(index))
            {
                Arc::make_mut(line).objection = Some(Box::new((diagnostic.clone(), nth)));
            }
        }
    }

    /// Returns the ID that the next line will get.
    pub(crate) const fn next_id(&self) -> u64 {
        self.next_id
    }

    /// Appends program output. A line may arrive in several parts, and has the role of its first byte.
    pub(crate) fn print(
        &mut self,
        time: Micros,
        kind: LineKind,
        bytes: &[u8],
        roles: &[(Range<usize>, OutputRole)],
    ) {
        self.update_hash(kind, bytes);
        let (mut roles, mut offset) = (roles.iter().peekable(), 0);
        for part in bytes.split_inclusive(|byte| *byte == b'\n') {
            let continues_line =
                self.last_line_open && self.lines.last().is_some_and(|line| line.kind == kind);
            if !continues_line {
                self.finish_line();
                self.start_line(time, kind);
                while roles.next_if(|(range, _)| range.end <= offset).is_some() {}
                if let Some((_, role)) = roles.peek().filter(|(range, _)| range.start <= offset)
                    && let Some(line) = self.lines.back_mut()
                {
                    Arc::make_mut(line).role = *role;
                }
            }
            offset += part.len();
            self.write_to_last_line(part.strip_suffix(b"\n").unwrap_or(part));
            if part.ends_with(b"\n") {
                self.finish_line();
            }
        }
    }

    /// Writes output to the last line. Text after a carriage return overwrites the line from its
    /// start.
    fn write_to_last_line(&mut self, text: &[u8]) {
        let mut parts = text.split(|byte| *byte == b'\r');
        self.write_at_cursor(parts.next().unwrap_or_default());
        for part in parts {
            self.column = Some(0);
            self.write_at_cursor(part);
        }
    }

    fn write_at_cursor(&mut self, text: &[u8]) {
        let (Some(column), Some(line)) = (self.column, self.lines.back_mut()) else {
            return self.append(text);
        };
        let line = &mut Arc::make_mut(line).text;
        let byte_offset = |column| line.char_indices().nth(column).map(|(at, _)| at);
        let Some(from) = byte_offset(column) else {
            self.column = None;
            return self.append(text);
        };
        let text = replace_control_chars(&String::from_utf8_lossy(text));
        let column = column + text.chars().count();
        let to = byte_offset(column).unwrap_or(line.len());
        line.replace_range(from..to, &text);
        self.column = Some(column);
    }

    fn start_line(&mut self, time: Micros, kind: LineKind) {
        if self.lines.len() == LINES_MAX
            && let Some(oldest) = self.lines.pop_front()
            && let Some((first, overflow)) = &mut self.overflow
            && oldest.id >= *first
        {
            overflow.push(oldest);
        }
        let id = self.next_id;
        self.next_id += 1;
        self.last_line_open = true;
        self.column = None;
        self.truncated_bytes = 0;
        self.lines.push_back(Arc::new(Line {
            id,
            time,
            kind,
            ..Line::default()
        }));
    }

    fn append(&mut self, bytes: &[u8]) {
        let Some(line) = self.lines.back_mut() else {
            return;
        };
        let line = Arc::make_mut(line);
        let capacity = LINE_BYTES_MAX.saturating_sub(line.text.len());
        let shown = &bytes[..floor_char_boundary(bytes, capacity)];
        self.truncated_bytes += bytes.len() - shown.len();
        line.text
            .push_str(&replace_control_chars(&String::from_utf8_lossy(shown)));
    }

    /// Ends the last line. If the line was truncated, appends the number of omitted bytes.
    fn finish_line(&mut self) {
        if self.last_line_open
            && self.truncated_bytes > 0
            && let Some(line) = self.lines.back_mut()
        {
            let note = format!("… (and {} bytes more)", self.truncated_bytes);
            Arc::make_mut(line).text.push_str(&note);
        }
        self.last_line_open = false;
        self.truncated_bytes = 0;
    }

    /// Attaches a summary of a command's effects to the transcript line that shows the command.
    pub(crate) fn set_command_summary(&mut self, id: u64, summary: CommandSummary) {
        if let Some(index) = self.index_of_line(id)
            && let Some(line) = self.lines.get_mut(index)
        {
            Arc::make_mut(line).did = Some(Box::new(summary));
        }
    }

    /// Tags the first line of each watch event with the event's revision, starting at line `from`.
    /// `events` holds (revision, line count) pairs. For output formats other than the simple one,
    /// only the first line is tagged.
    pub(crate) fn annotate_watch_events(&mut self, from: u64, events: &[(u64, u64)]) {
        let mut at = from;
        for (main, lines) in events {
            let Some(line) = self
                .index_of_line(at)
                .and_then(|index| self.lines.get_mut(index))
            else {
                return;
            };
            let plain = matches!(line.text.as_str(), "PUT" | "DELETE");
            if plain || at == from {
                Arc::make_mut(line).did = Some(Box::new(CommandSummary {
                    revision: Some(*main),
                    ..CommandSummary::default()
                }));
            }
            if !plain {
                return;
            }
            at += lines;
        }
    }

    pub(super) fn line(&self, id: u64) -> Option<&Line> {
        Some(self.lines.get(self.index_of_line(id)?)?)
    }

    fn index_of_line(&self, id: u64) -> Option<usize> {
        let first = self.lines.front()?.id;
        usize::try_from(id.checked_sub(first)?).ok()
    }

    /// Returns the lines whose ID is `from` or higher.
    pub(crate) fn lines_from(&self, from: u64) -> impl DoubleEndedIterator<Item = &Line> {
        let skip = self
            .lines
            .front()
            .map_or(0, |first| from.saturating_sub(first.id));
        let skip = usize::try_from(skip).unwrap_or(usize::MAX);
        let skip = skip.min(self.lines.len());
        self.lines.iter().skip(skip).map(AsRef::as_ref)
    }

    fn update_hash(&mut self, kind: LineKind, bytes: &[u8]) {
        let mut hash = StateHash::new();
        hash.u64(self.hash).u64(kind as u64).bytes(bytes);
        self.hash = hash.finish();
    }

    /// Returns a hash of everything that has been added to the transcript.
    pub(crate) const fn hash(&self) -> u64 {
        self.hash
    }
}

/// Returns the largest length up to `max_len` at which `bytes` can be cut without splitting a UTF-8
/// character.
fn floor_char_boundary(bytes: &[u8], max_len: usize) -> usize {
    if bytes.len() <= max_len {
        return bytes.len();
    }
    let continues = |at: &usize| bytes[*at] & 0b1100_0000 == 0b1000_0000;
    (max_len.saturating_sub(3)..=max_len)
        .rev()
        .find(|at| !continues(at))
        .unwrap_or(max_len)
}

/// Makes text safe to display. ASCII control characters other than tabs become Unicode control
/// pictures, and C1 and bidirectional controls become U+FFFD.
pub fn replace_control_chars(text: &str) -> String {
    let picture = |character| match character {
        '\t' => '\t',
        '\0'..='\u{1f}' => char::from_u32(0x2400 + u32::from(character)).unwrap_or('\u{fffd}'),
        '\u{7f}' => '\u{2421}',
        '\u{80}'..='\u{9f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => '\u{fffd}',
        other => other,
    };
    text.chars().map(picture).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn carriage_return_overwrites_the_current_line() {
        let table: [(&[&str], &str); 7] = [
            (&["\r 1 / 60", "\r 12 / 60", "\n"], " 12 / 60"),
            (&["abcdef\rxy\n"], "xycdef"),
            (&["ab\r", "xyz", "w", "v\n"], "xyzwv"),
            (&["abcd\rx", "y", "z\n"], "xyzd"),
            (&["h\u{e9}llo\r\u{4e2d}\u{6587}\n"], "\u{4e2d}\u{6587}llo"),
            (&["HTTP/1.1 200 OK\r\n"], "HTTP/1.1 200 OK"),
            (&["\r\r\n"], ""),
        ];
        for (parts, expected) in table {
            let mut transcript = Transcript::default();
            for part in parts {
                transcript.print(Micros::ZERO, LineKind::Out, part.as_bytes(), &[]);
            }
            transcript.print(Micros::ZERO, LineKind::Out, b"next", &[]);
            let lines: Vec<&str> = transcript
                .lines_from(0)
                .map(|line| &line.text[..])
                .collect();
            assert_eq!(lines, [expected, "next"], "{parts:?}");
        }
    }
}
