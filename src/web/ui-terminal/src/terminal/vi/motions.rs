//! vi's cursor motions. A newline terminates a line, so there is no extra line after the final
//! newline.

use super::Buffer;

/// The extent of the text that an operator covers with a motion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MotionKind {
    /// Excludes the character at the end of the range.
    Exclusive,
    /// Includes the character at the end of the range.
    Inclusive,
    /// Covers every line that the range touches.
    Linewise,
}

/// Returns the offset of the start of the line that contains `offset`.
pub(super) fn line_start(text: &[char], offset: usize) -> usize {
    let end = text[..offset].iter().rposition(|ch| *ch == '\n');
    end.map_or(0, |end| end + 1)
}

/// Returns the offset of the newline that ends the line containing `offset`, or the end of the
/// text.
pub(super) fn line_end(text: &[char], offset: usize) -> usize {
    let rest = text[offset..].iter().position(|ch| *ch == '\n');
    rest.map_or(text.len(), |rest| offset + rest)
}

/// Returns the offset of the first non-space character in the line that contains `offset`.
pub(super) fn first_non_blank(text: &[char], offset: usize) -> usize {
    let start = line_start(text, offset);
    let spaces = text[start..].iter().take_while(|ch| **ch == ' ');
    start + spaces.count()
}

/// Moves an offset onto a character, as vi's normal mode requires. It stays on a newline only if
/// the line is empty.
pub(super) fn clamp_cursor(text: &[char], offset: usize) -> usize {
    let offset = offset.min(text.len().saturating_sub(1));
    let is_on_newline = text.get(offset) == Some(&'\n') && offset > line_start(text, offset);
    offset - usize::from(is_on_newline)
}

/// Returns the start offset of the 0-based line `nth`, or of the last line if there are fewer.
pub(super) fn nth_line_start(text: &[char], nth: usize) -> usize {
    let mut offset = 0;
    for _ in 0..nth {
        let next = line_end(text, offset) + 1;
        if next >= text.len() {
            break;
        }
        offset = next;
    }
    offset
}

/// Returns the 0-based index of the line that contains `offset`.
pub(super) fn line_index(text: &[char], offset: usize) -> usize {
    text[..offset].iter().filter(|ch| **ch == '\n').count()
}

/// Returns the offset of the next match after `offset`, wrapping around at the end of the text.
pub(super) fn find_forward(text: &[char], pattern: &[char], offset: usize) -> Option<usize> {
    let positions = (offset + 1..text.len()).chain(0..text.len().min(offset + 1));
    let mut found = positions.filter(|position| text[*position..].starts_with(pattern));
    found.next().filter(|_| !pattern.is_empty())
}

/// Returns the offset of the previous match before `offset`, wrapping around at the start of the
/// text.
fn find_backward(text: &[char], pattern: &[char], offset: usize) -> Option<usize> {
    let positions = (0..text.len().min(offset))
        .rev()
        .chain((offset..text.len()).rev());
    let mut found = positions.filter(|position| text[*position..].starts_with(pattern));
    found.next().filter(|_| !pattern.is_empty())
}

/// Returns a motion's target offset and its kind. Returns `None` for an unknown motion or a failed
/// search.
pub(super) fn resolve_motion(
    buffer: &Buffer,
    motion: char,
    count: Option<usize>,
    pattern: &[char],
) -> Option<(usize, MotionKind)> {
    let (text, offset) = (&buffer.text[..], buffer.cursor);
    let repeat = count.unwrap_or(1);
    let current_line = line_index(text, offset);
    let words = |step: fn(&[char], usize) -> usize| {
        // Each step moves at least one character or has reached the end, so the text length bounds
        // the count.
        (0..repeat.min(text.len())).fold(offset, |offset, _| step(text, offset))
    };
    Some(match motion {
        'h' => (
            offset.saturating_sub(repeat).max(line_start(text, offset)),
            MotionKind::Exclusive,
        ),
        'l' | ' ' => (
            (offset + repeat).min(line_end(text, offset)),
            MotionKind::Exclusive,
        ),
        '0' => (line_start(text, offset), MotionKind::Exclusive),
        '^' => (first_non_blank(text, offset), MotionKind::Exclusive),
        '$' => (line_end(text, offset), MotionKind::Exclusive),
        'w' => (words(next_word), MotionKind::Exclusive),
        'b' => (words(previous_word), MotionKind::Exclusive),
        'e' => (words(word_end), MotionKind::Inclusive),
        'j' => (
            nth_line_start(text, current_line + repeat),
            MotionKind::Linewise,
        ),
        'k' => (
            nth_line_start(text, current_line.saturating_sub(repeat)),
            MotionKind::Linewise,
        ),
        '_' => (
            nth_line_start(text, current_line + repeat - 1),
            MotionKind::Linewise,
        ),
        'g' => (
            first_non_blank(text, nth_line_start(text, repeat - 1)),
            MotionKind::Linewise,
        ),
        'G' => {
            let nth = count.map_or(text.len(), |repeat| repeat - 1);
            (
                first_non_blank(text, nth_line_start(text, nth)),
                MotionKind::Linewise,
            )
        }
        'n' => (find_forward(text, pattern, offset)?, MotionKind::Exclusive),
        'N' => (find_backward(text, pattern, offset)?, MotionKind::Exclusive),
        _ => return None,
    })
}

/// Classifies a character for word motions: 0 for whitespace, 1 for word characters, 2 for
/// punctuation.
fn char_class(ch: char) -> u8 {
    match ch {
        ch if ch.is_whitespace() => 0,
        ch if ch.is_alphanumeric() || ch == '_' => 1,
        _ => 2,
    }
}

/// Returns the offset after the run of characters of one class that starts at `offset`.
fn skip_chars_of_class(text: &[char], offset: usize, class: u8) -> usize {
    let same = text[offset..]
        .iter()
        .take_while(|ch| char_class(**ch) == class);
    offset + same.count()
}

fn next_word(text: &[char], offset: usize) -> usize {
    let word = text.get(offset).map_or(0, |ch| char_class(*ch));
    skip_chars_of_class(text, skip_chars_of_class(text, offset, word), 0)
}

fn word_end(text: &[char], offset: usize) -> usize {
    let next = skip_chars_of_class(text, (offset + 1).min(text.len()), 0);
    let word = text.get(next).map_or(0, |ch| char_class(*ch));
    skip_chars_of_class(text, next, word)
        .saturating_sub(1)
        .max(offset)
}

fn previous_word(text: &[char], offset: usize) -> usize {
    let skip_back = |offset: usize, class: u8| {
        let same = text[..offset].iter().rev();
        offset - same.take_while(|ch| char_class(**ch) == class).count()
    };
    let end = skip_back(offset, 0);
    let word = end.checked_sub(1).map_or(0, |last| char_class(text[last]));
    skip_back(end, word)
}
