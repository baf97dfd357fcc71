//! Computes text widths from the metrics of the shipped fonts, without measuring in the DOM, and shortens
//! text to fit.
//!
//! All advances are in thousandths of an em. `tests/browser/font-metrics.spec.mjs` compares them with the fonts.

/// The advances of Inter's printable ASCII characters at weight 600, the heaviest that a label has.
const SANS_ADVANCES: [u16; 95] = [
    252, 321, 523, 644, 650, 1004, 663, 326, 373, 373, 540, 673, 319, 465, 319, 379, 660, 423, 623,
    636, 666, 612, 640, 576, 640, 640, 319, 329, 673, 673, 673, 543, 999, 728, 659, 737, 722, 605,
    588, 749, 746, 277, 580, 703, 565, 922, 759, 769, 645, 773, 652, 650, 660, 736, 728, 1020, 720,
    713, 652, 373, 379, 373, 481, 469, 351, 574, 624, 583, 624, 591, 389, 625, 612, 262, 262, 569,
    262, 900, 612, 609, 624, 624, 397, 549, 353, 612, 587, 839, 569, 588, 566, 455, 359, 455, 673,
];
/// The advance of every character of JetBrains Mono.
const MONO_ADVANCE: u16 = 600;
/// The advance that is assumed for any other half-width character, such as an accented letter.
const OTHER_ADVANCE: u16 = 680;
const FULL_ADVANCE: u16 = 1_000;
/// Added to a half-width character's advance, which some systems round to whole pixels.
const ROUNDING: u16 = 10;

fn width(text: &str, size: f64, advance: fn(char) -> u16) -> f64 {
    let advances = text.chars().map(|ch| match is_full_width(ch) {
        true => f64::from(FULL_ADVANCE),
        false => f64::from(advance(ch) + ROUNDING),
    });
    advances.map(|advance| advance / 1_000.0).sum::<f64>() * size
}

/// Returns the width of a text in the app's sans-serif font at `size` pixels. All digits count as wide
/// as a zero, so that a label that counts keeps its size.
pub fn sans_width(text: &str, size: f64) -> f64 {
    width(text, size, |ch| match ch {
        '0'..='9' => SANS_ADVANCES['0' as usize - ' ' as usize],
        ' '..='~' => SANS_ADVANCES[ch as usize - ' ' as usize],
        '…' | '→' => FULL_ADVANCE,
        '·' => SANS_ADVANCES['.' as usize - ' ' as usize],
        _ => OTHER_ADVANCE,
    })
}

/// Returns the width of a text in the app's monospace font at `size` pixels.
pub fn mono_width(text: &str, size: f64) -> f64 {
    width(text, size, |_| MONO_ADVANCE)
}

/// Whether a character is full width: Han, kana, hangul, full-width forms or emoji.
fn is_full_width(ch: char) -> bool {
    matches!(u32::from(ch),
        0x1100..=0x115f | 0x2e80..=0xa4cf | 0xac00..=0xd7a3 | 0xf900..=0xfaff
        | 0xfe30..=0xfe6f | 0xff00..=0xff60 | 0xffe0..=0xffe6 | 0x1f300..=0x1faff
        | 0x20000..=0x3fffd)
}

/// Shortens a key to at most `max_chars` characters with an ellipsis. It keeps the first path
/// segment if that is short enough, and as much as possible of the end, which usually distinguishes
/// keys.
pub fn elide_key(key: &str, max_chars: usize) -> String {
    if key.chars().count() <= max_chars {
        return elide_middle(key, max_chars);
    }
    let head = key
        .char_indices()
        .skip(1)
        .find(|index| index.1 == '/')
        .map_or(0, |index| index.0 + 1);
    let head = if key[..head].chars().count() * 3 > max_chars * 2 {
        ""
    } else {
        &key[..head]
    };
    let remaining = max_chars.saturating_sub(head.chars().count() + 1);
    let from = key.chars().count() - remaining;
    let at = key
        .char_indices()
        .nth(from)
        .map_or(key.len(), |index| index.0);
    let tail = &key[at..];
    // Prefer to start the tail at a segment boundary.
    let tail = match tail.find('/') {
        Some(slash) if slash + 1 < tail.len() && slash < tail.len() / 2 => &tail[slash..],
        Some(_) | None => tail,
    };
    format!("{head}…{tail}")
}

/// Shortens a text to at most `max_width` half-width characters by replacing its middle with an
/// ellipsis.
pub fn elide_middle(text: &str, max_width: usize) -> String {
    let char_width = |ch: char| if is_full_width(ch) { 2 } else { 1 };
    if text.chars().map(char_width).sum::<usize>() <= max_width {
        return text.to_owned();
    }
    let tail_width = max_width.saturating_sub(1) / 2;
    let head_width = max_width.saturating_sub(1) - tail_width;
    let mut used = 0;
    let mut fits = |ch: &char, max_width: usize| {
        used += char_width(*ch);
        used <= max_width
    };
    let head: String = text.chars().take_while(|ch| fits(ch, head_width)).collect();
    used = 0;
    let mut fits = |ch: &char, max_width: usize| {
        used += char_width(*ch);
        used <= max_width
    };
    let tail: Vec<char> = text
        .chars()
        .rev()
        .take_while(|ch| fits(ch, tail_width))
        .collect();
    head + "…" + &tail.into_iter().rev().collect::<String>()
}
