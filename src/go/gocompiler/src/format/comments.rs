//! Where comments stand among the tokens that are written.

use std::borrow::Cow;

use super::{
    doc,
    layout::{Printer, Space},
    source::{Comment, Place},
    stars,
};

impl Printer<'_> {
    /// Writes all comments before the next token, and what waits around them; whether there was a
    /// line's end, and whether one was left out that ended columns.
    pub(super) fn comments(&mut self, next: Place, token: &str) -> (bool, bool) {
        let mut last: Option<Comment<'_>> = None;
        while self.comes_before(next) {
            let source = self.source;
            let group = &source.groups[self.group];
            self.group += 1;
            // What explains a declaration has a form of its own, unless it is C.
            let is_doc = self.last != "import"
                && group.start().column == 1
                && group.end.offset + 1 == next.offset;
            let written = if is_doc {
                doc::tidied(&group.comments)
            } else {
                Cow::Borrowed(&group.comments[..])
            };
            if written.is_empty() {
                self.before_comment(&group.comments[0], next, last.as_ref(), token);
                (self.pos, self.last_end) = (next, next);
                return self.behind_comments(false);
            }
            for comment in written.iter() {
                self.before_comment(comment, next, last.as_ref(), token);
                self.comment(comment);
                last = Some(comment.clone());
            }
            if is_doc {
                last = group.comments.last().cloned();
                (self.pos, self.last_end) = (group.end, group.end);
            }
        }
        let Some(last) = last else {
            return (false, false);
        };
        let closes = match token {
            "," => true,
            ")" => self.open != "(",
            "]" => self.open != "[",
            _ => false,
        };
        let mut needs_line = false;
        if !self.tight && !last.is_line() && last.start.line == next.line && !closes {
            let breaks = |space: &Space| matches!(space, Space::Line | Space::Section);
            if self.waiting.iter().any(breaks) && !self.joins && self.literals == 0 {
                needs_line = true;
            } else {
                self.write_blank(" ");
            }
        }
        needs_line |= last.is_line() || token.is_empty() || token == "}" && !self.joins;
        self.behind_comments(needs_line)
    }

    /// How long the comments before a place are.
    pub(super) fn comments_length(&self, next: Place) -> usize {
        let groups = self.source.groups.get(self.group..).unwrap_or_default();
        let groups = groups.iter().take_while(|group| {
            let is_before = group.start().offset < next.offset;
            is_before && (!self.ends || !group.breaks)
        });
        let comments = groups.flat_map(|group| &group.comments);
        comments.map(|comment| comment.text.len()).sum()
    }

    /// Writes what stands before a comment: as much of what waits as belongs there.
    fn before_comment(
        &mut self,
        comment: &Comment<'_>,
        next: Place,
        last: Option<&Comment<'_>>,
        token: &str,
    ) {
        if self.sheet.is_empty() {
            return;
        }
        if comment.start.line == self.last_end.line && last.is_none_or(|last| !last.is_line()) {
            let mut is_apart = false;
            if last.is_none() {
                let stays =
                    |space: &&Space| !matches!(space, Space::Line | Space::Section | Space::Out);
                let rest = self.waiting.iter().take_while(stays).count();
                let rest = self.waiting.split_off(rest);
                self.waiting.retain(|space| *space != Space::Blank);
                is_apart = self.waiting.contains(&Space::Column);
                if !rest.is_empty() {
                    self.write_spaces(self.waiting.len());
                }
                self.waiting.extend(rest);
            }
            if !is_apart && comment.start.line == next.line {
                self.write_blank(" ");
            } else if !is_apart {
                self.write_column(true);
            }
            return;
        }
        let dropped = self.before_own_line(comment, next, last.is_none(), token);
        let mut lines = comment.start.line.saturating_sub(self.last_end.line);
        // Outside of all, the empty line before what explains a declaration stays.
        lines += usize::from(self.indent == 0 && dropped);
        if lines == 0 && last.is_some_and(Comment::is_line) {
            lines = 1;
        }
        if lines > 0 {
            self.break_lines(lines.min(2), true);
        }
    }

    /// Writes what waits before a comment on a line of its own; whether a line's end was dropped
    /// before the first one.
    fn before_own_line(
        &mut self,
        comment: &Comment<'_>,
        next: Place,
        is_first: bool,
        token: &str,
    ) -> bool {
        let (mut own, mut at, mut dropped) = (Vec::new(), 0, false);
        let mut stopped = false;
        while let Some(space) = self.waiting.get(at) {
            match space {
                Space::Blank | Space::Column => {}
                Space::In => own.push(Space::In),
                // The last one closes a block, unless the comment stands with what follows.
                Space::Out => {
                    let is_last = self.waiting.get(at + 1) != Some(&Space::Out);
                    let is_with_next = token != "}" && comment.start.column == next.column;
                    if is_last && !is_with_next {
                        stopped = true;
                        break;
                    }
                    own.push(Space::Out);
                }
                Space::Line | Space::Section => {
                    (dropped, stopped) = (is_first, true);
                    at += 1;
                    break;
                }
            }
            at += 1;
        }
        let count = own.len();
        self.waiting.splice(..at, own);
        if stopped {
            self.write_spaces(count);
        }
        dropped
    }

    fn comment(&mut self, comment: &Comment<'_>) {
        if comment.is_line() {
            return self.write(comment.start, comment.text.trim_end());
        }
        let is_moved = comment.start.column == 1 && self.indent > 0;
        let mut pos = comment.start;
        for (nth, line) in stars::lines(&comment.text, is_moved).iter().enumerate() {
            if nth > 0 {
                self.break_lines(1, true);
                pos = self.pos;
            }
            if !line.is_empty() {
                self.write(pos, line.trim_end());
            }
        }
    }

    /// Writes what waits behind comments, with one line's end if there must be one.
    fn behind_comments(&mut self, mut needs_line: bool) -> (bool, bool) {
        let (mut breaks, mut ended_columns) = (false, false);
        self.waiting.retain(|space| match space {
            Space::Blank | Space::Column => false,
            Space::In | Space::Out => true,
            Space::Line | Space::Section => {
                let stays = std::mem::take(&mut needs_line);
                breaks |= stays;
                ended_columns |= !stays && *space == Space::Section;
                stays
            }
        });
        self.write_spaces(self.waiting.len());
        if needs_line {
            self.break_lines(1, false);
            breaks = true;
        }
        (breaks, ended_columns)
    }
}
