//! Where a move of vi leads. A line's end ends it: what stands behind the last one is no line.

use super::Page;

/// How far what lies between two places goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    /// Up to the second place.
    Before,
    /// With the letter there.
    With,
    /// All lines that they are in.
    Lines,
}

/// Where a place's line begins.
pub(super) fn start(text: &[char], at: usize) -> usize {
    let end = text[..at].iter().rposition(|letter| *letter == '\n');
    end.map_or(0, |end| end + 1)
}

/// Where it ends: at its line break, or the text's end.
pub(super) fn end(text: &[char], at: usize) -> usize {
    let rest = text[at..].iter().position(|letter| *letter == '\n');
    rest.map_or(text.len(), |rest| at + rest)
}

/// Where the first letter of a line stands that is no blank.
pub(super) fn indented(text: &[char], at: usize) -> usize {
    let start = start(text, at);
    let blanks = text[start..].iter().take_while(|letter| **letter == ' ');
    start + blanks.count()
}

/// On a letter, as vi's cursor is, unless its line has none.
pub(super) fn on_letter(text: &[char], at: usize) -> usize {
    let at = at.min(text.len().saturating_sub(1));
    let behind = text.get(at) == Some(&'\n') && at > start(text, at);
    at - usize::from(behind)
}

/// Where a line begins, counted from 0; the last one if there are fewer.
pub(super) fn line(text: &[char], nth: usize) -> usize {
    let mut at = 0;
    for _ in 0..nth {
        let next = end(text, at) + 1;
        if next >= text.len() {
            break;
        }
        at = next;
    }
    at
}

/// How many lines stand above a place.
pub(super) fn above(text: &[char], at: usize) -> usize {
    text[..at].iter().filter(|letter| **letter == '\n').count()
}

/// Where a text stands next, behind a place or, beyond the end, from the beginning on.
pub(super) fn find(text: &[char], sought: &[char], at: usize) -> Option<usize> {
    let places = (at + 1..text.len()).chain(0..text.len().min(at + 1));
    let mut found = places.filter(|place| text[*place..].starts_with(sought));
    found.next().filter(|_| !sought.is_empty())
}

/// The same towards the beginning.
fn find_back(text: &[char], sought: &[char], at: usize) -> Option<usize> {
    let places = (0..text.len().min(at)).rev().chain((at..text.len()).rev());
    let mut found = places.filter(|place| text[*place..].starts_with(sought));
    found.next().filter(|_| !sought.is_empty())
}

/// Where a move ends, and what a change between here and there takes.
pub(super) fn go(
    page: &Page,
    motion: char,
    count: Option<usize>,
    sought: &[char],
) -> Option<(usize, Reach)> {
    let (text, at) = (&page.text[..], page.at);
    let many = count.unwrap_or(1);
    let here = above(text, at);
    let words = |step: fn(&[char], usize) -> usize| {
        // Each goes on by a letter at least, or is at the end.
        (0..many.min(text.len())).fold(at, |at, _| step(text, at))
    };
    Some(match motion {
        'h' => (at.saturating_sub(many).max(start(text, at)), Reach::Before),
        'l' | ' ' => ((at + many).min(end(text, at)), Reach::Before),
        '0' => (start(text, at), Reach::Before),
        '^' => (indented(text, at), Reach::Before),
        '$' => (end(text, at), Reach::Before),
        'w' => (words(next_word), Reach::Before),
        'b' => (words(word_before), Reach::Before),
        'e' => (words(word_end), Reach::With),
        'j' => (line(text, here + many), Reach::Lines),
        'k' => (line(text, here.saturating_sub(many)), Reach::Lines),
        '_' => (line(text, here + many - 1), Reach::Lines),
        'g' => (indented(text, line(text, many - 1)), Reach::Lines),
        'G' => {
            let nth = count.map_or(text.len(), |many| many - 1);
            (indented(text, line(text, nth)), Reach::Lines)
        }
        'n' => (find(text, sought, at)?, Reach::Before),
        'N' => (find_back(text, sought, at)?, Reach::Before),
        _ => return None,
    })
}

/// What belongs together in a word: nothing, letters, signs.
fn kind(letter: char) -> u8 {
    match letter {
        letter if letter.is_whitespace() => 0,
        letter if letter.is_alphanumeric() || letter == '_' => 1,
        _ => 2,
    }
}

/// Behind all letters of a kind.
fn past(text: &[char], at: usize, of: u8) -> usize {
    let same = text[at..].iter().take_while(|letter| kind(**letter) == of);
    at + same.count()
}

fn next_word(text: &[char], at: usize) -> usize {
    let word = text.get(at).map_or(0, |letter| kind(*letter));
    past(text, past(text, at, word), 0)
}

fn word_end(text: &[char], at: usize) -> usize {
    let next = past(text, (at + 1).min(text.len()), 0);
    let word = text.get(next).map_or(0, |letter| kind(*letter));
    past(text, next, word).saturating_sub(1).max(at)
}

fn word_before(text: &[char], at: usize) -> usize {
    let behind = |at: usize, of: u8| {
        let same = text[..at].iter().rev();
        at - same.take_while(|letter| kind(**letter) == of).count()
    };
    let end = behind(at, 0);
    let word = end.checked_sub(1).map_or(0, |last| kind(text[last]));
    behind(end, word)
}
