//! Which lines of a transcript are drawn: the newest, and earlier ones on request.
//!
//! A transcript may have thousands, and lines of the page's own stand between the session's.

use crate::{
    host::{Host, OwnLine},
    i18n::Words,
};
use session::view::{Line, LineKind, ShellState};

/// Lines drawn at first, and more at each request.
pub(super) const WINDOW: u64 = 500;
/// Lines drawn while many commands wait, or one prints on and on: nobody reads what rushes by.
const WINDOW_RUSH: u64 = 60;
/// The longest output that is drawn whole, so that it can be shown from its top.
const WHOLE_OUTPUT_MAX: u64 = 2_000;
/// Lines of one output that are read aloud; the others are there to be read.
const ALOUD: usize = 12;
/// So many waiting commands are a rush.
const RUSH: usize = 20;

/// What the key of a line begins with that the page itself says.
pub(super) const OWN: &str = "own ";

/// A line and its key among its neighbours.
pub(super) type Keyed = (String, Line);

/// The lines to draw.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Lines {
    /// Oldest first.
    pub rows: Vec<Keyed>,
    /// Whether there are earlier ones.
    pub earlier: bool,
    /// Whether lines rush by.
    pub rushes: bool,
    /// The id after the session's last line.
    pub next: u64,
}

/// What part is asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct LineRange {
    /// The id after the last line when it was read last.
    pub next: u64,
    /// Earlier lines asked for.
    pub asked: u64,
    /// Whether all are wanted.
    pub all: bool,
    /// Lines before this id are put aside, unless they are asked for.
    pub cleared: u64,
    /// The ID of a finished command whose output is wanted whole.
    pub whole_from: Option<u64>,
}

/// Reads a part of a shell's transcript.
pub(super) fn read(host: &Host, shell: &str, part: LineRange) -> Lines {
    let rushes = host.typed(shell) >= RUSH;
    let window = if rushes { WINDOW_RUSH } else { WINDOW };
    let from = part.next.saturating_sub(window + part.asked);
    let is_drawable = |id: &u64| part.next.saturating_sub(*id) <= WHOLE_OUTPUT_MAX;
    let whole_from = part.whole_from.filter(is_drawable);
    // "Show earlier lines" counts from the first line that is drawn.
    let from = whole_from.map_or(from, |id| from.min(id.saturating_sub(part.asked)));
    let from = if part.asked == 0 {
        from.max(part.cleared)
    } else {
        from
    };
    let from = if part.all { 0 } else { from };
    let lines = host.read(|session| session.lines(shell, from));
    let own = host.own_lines(shell);
    let mut lines = merge(from, lines, own, part.next);
    lines.rushes = rushes;
    if part.asked == 0 && !part.all {
        lines.after_clear();
        if host.read(|session| session.shell_state(shell)) == Some(ShellState::Running) {
            lines.newest();
        }
    }
    lines
}

impl Lines {
    /// The ID of the last command that the session ran.
    pub(super) fn last_command(&self) -> Option<u64> {
        let is_command = |row: &&Keyed| row.1.kind == LineKind::Command && !row.0.starts_with(OWN);
        self.rows.iter().rfind(is_command).map(|row| row.1.id)
    }

    /// The place of each line in what was printed with it at once, from 1; 0 for any other.
    fn printed(&self) -> impl Iterator<Item = usize> {
        let prints = |line: &Line| matches!(line.kind, LineKind::Out | LineKind::Err);
        let mut before = (None, 0);
        self.rows.iter().map(move |(_, line)| {
            let time = Some(line.time).filter(|_| prints(line));
            let nth = if before.0 == time { before.1 + 1 } else { 1 };
            before = (time, nth);
            if time.is_some() { nth } else { 0 }
        })
    }

    /// Which lines are not read aloud.
    pub(super) fn quiet(&self) -> Vec<bool> {
        self.printed().map(|nth| nth > ALOUD).collect()
    }

    /// The last line and how many before it are not read aloud, if any.
    pub(super) fn unread(&self) -> Option<(&str, usize)> {
        let unread = self.printed().last()?.checked_sub(ALOUD)?;
        let (key, _) = self.rows.last()?;
        (unread > 0).then_some((key, unread))
    }

    /// What the page says in place of the text of the line at a place, if anything.
    pub(super) fn told(&self, at: usize, go: bool, words: &Words) -> Option<String> {
        let before = at.checked_sub(1).map(|before| &self.rows[before].1);
        let typed = before.filter(|line| line.kind == LineKind::Command && !go);
        let typed = typed.map_or("", |line| line.text.as_str());
        words.language.told(&self.rows[at].1, typed)
    }

    /// Puts aside the first lines of a command that prints more and more.
    fn newest(&mut self) {
        let window = WINDOW_RUSH as usize;
        let last = self.rows.len().saturating_sub(window);
        let typed = |pair: &Keyed| pair.1.kind == LineKind::Command;
        if last > 0 && !self.rows[last - 1..].iter().any(typed) {
            drop(self.rows.drain(..last));
            (self.earlier, self.rushes) = (true, true);
        }
    }

    /// Puts aside what stands before the last `clear`.
    fn after_clear(&mut self) {
        let clears = |line: &Line| line.kind == LineKind::Command && line.text.trim() == "clear";
        if let Some(place) = self.rows.iter().rposition(|(_, line)| clears(line)) {
            drop(self.rows.drain(..=place));
            self.earlier = true;
        }
    }
}

/// Sets the page's own lines between the session's.
fn merge(from: u64, lines: Vec<Line>, own: Vec<OwnLine>, next: u64) -> Lines {
    let next = lines.last().map_or(next, |line| line.id + 1);
    let earlier = from > 0 && lines.first().is_none_or(|line| line.id == from);
    let mut own = own
        .into_iter()
        .filter(|(after, _)| *after >= from)
        .peekable();
    let mut rows = Vec::with_capacity(lines.len());
    let keyed_own = |line: Line| (format!("{OWN}{}", line.id), line);
    for line in lines {
        while let Some((_, own_line)) = own.next_if(|(after, _)| *after <= line.id) {
            rows.push(keyed_own(own_line));
        }
        rows.push((line.id.to_string(), line));
    }
    rows.extend(own.map(|(_, line)| keyed_own(line)));
    Lines {
        rows,
        earlier,
        next,
        rushes: false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(id: u64) -> Line {
        Line {
            id,
            ..Line::default()
        }
    }

    #[test]
    fn own_lines_stand_where_they_were_said() {
        let own = vec![(1, line(0)), (3, line(1)), (9, line(2))];
        let merged = merge(0, (0..5).map(line).collect(), own, 0);
        let keys: Vec<String> = merged.rows.into_iter().map(|row| row.0).collect();
        assert_eq!(keys, ["0", "own 0", "1", "2", "own 1", "3", "4", "own 2"]);
        assert_eq!((merged.next, merged.earlier), (5, false));
    }

    #[test]
    fn a_command_that_prints_without_end_shows_its_newest_lines() {
        let shown = |count: u64| {
            let mut lines: Vec<Line> = (0..count).map(line).collect();
            lines[0].kind = LineKind::Command;
            let mut merged = merge(0, lines, Vec::new(), 0);
            merged.newest();
            (merged.rows.len(), merged.earlier)
        };
        assert_eq!(shown(60), (60, false));
        assert_eq!(shown(61), (61, false));
        assert_eq!(shown(62), (60, true));
    }

    #[test]
    fn clear_puts_aside_what_stands_before_it() {
        let mut lines: Vec<Line> = (0..5).map(line).collect();
        lines[2].kind = LineKind::Command;
        lines[2].text = "clear".to_owned();
        let mut merged = merge(0, lines, Vec::new(), 0);
        merged.after_clear();
        let keys: Vec<String> = merged.rows.into_iter().map(|row| row.0).collect();
        assert_eq!(
            (keys, merged.earlier),
            (vec!["3".to_owned(), "4".to_owned()], true)
        );
    }

    #[test]
    fn a_part_knows_whether_something_is_before_it() {
        assert!(merge(3, (3..5).map(line).collect(), Vec::new(), 5).earlier);
        // The session has dropped everything before 4: asking again would bring nothing.
        assert!(!merge(3, (4..5).map(line).collect(), Vec::new(), 5).earlier);
        assert!(merge(5, Vec::new(), Vec::new(), 5).earlier);
    }
}
