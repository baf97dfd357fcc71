//! Scores the prefixes of a line as possible prompts, based on their words, their final symbol and
//! the text that follows.

use crate::classify::{LineClass, LineClassifier, is_prose};

/// The minimum score at which a prefix counts as a prompt.
pub(super) const MIN_PROMPT_SCORE: i32 = 4;

/// The maximum length of a prompt, in bytes.
const MAX_PROMPT_BYTES: usize = 120;

/// The maximum number of prefixes scored per line.
const MAX_CANDIDATES: usize = 10;

/// The score for a trait that never occurs in a shell prompt, such as a URL. It outweighs all other
/// evidence.
const DISQUALIFYING_SCORE: i32 = -100;

/// The score for a word that names a location, such as `user@host` or a directory.
const LOCATION_SCORE: i32 = 3;

/// The score for a prefix that is followed by a command.
const COMMAND_SCORE: i32 = 3;

/// A prefix of a line that may be its prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct PromptCandidate {
    /// The length of the prefix in bytes, excluding the whitespace after it.
    pub(super) length: usize,
    /// The score for how much the prefix itself looks like a prompt.
    shape_score: i32,
    /// The score for how much the rest of the line looks like a command.
    rest_score: i32,
}

impl PromptCandidate {
    /// Returns the candidate's total score. `similar_lines` is the number of other lines that have
    /// a similar prefix followed by a command.
    pub(super) fn total_score(&self, similar_lines: usize) -> i32 {
        // If the shape alone is convincing, ignore the rest of the line: a program may have any
        // name.
        let rest = if self.shape_score < MIN_PROMPT_SCORE {
            self.rest_score
        } else {
            0
        };
        let similar_lines = i32::try_from(similar_lines.min(2)).unwrap_or_default();
        self.shape_score
            + rest
            + if similar_lines > 0 {
                similar_lines + 3
            } else {
                0
            }
    }

    /// Returns a score for how well this candidate splits the line into prompt and command, used to
    /// choose between candidates.
    pub(super) fn prompt_boundary_score(&self, similar_lines: usize) -> i32 {
        if similar_lines > 0 {
            COMMAND_SCORE
        } else {
            self.rest_score
        }
    }

    /// Returns whether a command follows the prefix, which is evidence that similar prefixes are
    /// prompts too.
    pub(super) const fn precedes_command(&self) -> bool {
        self.rest_score == COMMAND_SCORE
    }
}

/// Returns the prefixes of a line that may be its prompt, shortest first.
pub(super) fn prompt_candidates(line: &str, classifier: &LineClassifier) -> Vec<PromptCandidate> {
    let text = line.trim_start();
    let indent = line.len() - text.len();
    let mut candidates = Vec::new();
    if starts_with_markup(text) {
        return candidates;
    }
    for end in candidate_end_offsets(text) {
        let Some(candidate) = score_candidate(text, end, classifier) else {
            continue;
        };
        // Everything after a conventional prompt is the command, even if it contains prompt
        // symbols.
        let is_final = candidate.shape_score >= MIN_PROMPT_SCORE
            && text[..end].ends_with(['$', '#', '%', '>']);
        candidates.push(PromptCandidate {
            length: end + indent,
            ..candidate
        });
        if is_final {
            break;
        }
    }
    candidates
}

/// Returns the byte offsets at which a prompt could end: after a prompt symbol, or after any word
/// if the line starts with a glyph, as in `➜  ~ etcdctl …`.
fn candidate_end_offsets(text: &str) -> Vec<usize> {
    let starts_with_glyph = text.starts_with(is_theme_glyph) && !text.starts_with(is_bullet);
    let stop = text.find(['\'', '"', '=', ';', '`', '<']);
    let last = stop.unwrap_or(text.len()).min(MAX_PROMPT_BYTES);
    let chars = text
        .char_indices()
        .map(|(offset, ch)| (offset + ch.len_utf8(), ch));
    let chars = chars.take_while(|(end, _)| *end <= last);
    let possible = chars.filter(|(end, ch)| {
        let rest = &text[*end..];
        let ends_word = rest.is_empty() || rest.starts_with(char::is_whitespace);
        let word = starts_with_glyph && !ch.is_whitespace();
        ends_word && (word || is_prompt_symbol(*ch))
            || is_prompt_symbol(*ch) && may_omit_space(&text[..*end], rest)
    });
    possible.map(|(end, _)| end).take(MAX_CANDIDATES).collect()
}

/// Returns whether a line starts like a quotation, list item, table row, JSON or comment.
fn starts_with_markup(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    // Root's lone `#` prompt is handled by `detect_ambiguous_prompt`.
    first.starts_with(['|', '>', '{', '}', '│', '├', '┌', '╭', '#'])
        || first.starts_with("//")
        || ["-", "*", "+", "└──"].contains(&first)
}

/// Returns whether `remainder` may follow a prompt without a space. This is accepted after a
/// Windows prompt and for a few common commands.
fn may_omit_space(prompt: &str, remainder: &str) -> bool {
    let common_commands = [
        "etcdctl",
        "etcdutl",
        "./etcdctl",
        "ETCDCTL_API=",
        "sudo ",
        "curl ",
        "kubectl ",
        "docker ",
    ];
    let drive = prompt.ends_with('>') && starts_with_drive_letter(prompt.trim_start_matches("PS "));
    drive
        || common_commands
            .iter()
            .any(|prefix| remainder.starts_with(prefix))
}

/// Scores `text[..end]` as a prompt. Returns `None` if it clearly isn't one.
fn score_candidate(text: &str, end: usize, classifier: &LineClassifier) -> Option<PromptCandidate> {
    let (prefix, rest) = text.split_at(end);
    let shape = shape_score(prefix, rest);
    // In `/etc/etcd #`, the symbol is not a comment after the program `etcd`.
    let words = prefix.trim_end_matches('#').split_whitespace();
    let is_command = || words.count() > 1 && classifier.classify(prefix) > LineClass::Text;
    if shape < -1 || is_command() {
        return None;
    }
    let rest = rest.trim_start();
    let rest = match classifier.classify(rest) {
        _ if rest.is_empty() => 0,
        LineClass::Command => COMMAND_SCORE,
        _ if is_prose(rest) => -3,
        LineClass::LikelyCommand | LineClass::HostCommand => 1,
        LineClass::Text => 0,
    };
    Some(PromptCandidate {
        length: end,
        shape_score: shape,
        rest_score: rest,
    })
}

/// Returns a score for how much a prefix looks like a prompt.
fn shape_score(head: &str, rest: &str) -> i32 {
    let location = head.trim_end_matches(is_prompt_symbol);
    let symbol = &head[location.len()..];
    let glued = location.ends_with(|ch: char| !ch.is_whitespace());
    let scores: Vec<i32> = location.split_whitespace().map(score_word).collect();
    let words: i32 = scores.iter().sum();
    let has_ordinary_word = scores.iter().any(|score| *score < 0);
    let alone = scores.len() == 1 && glued;
    let shell = ["bash-", "sh-"]
        .iter()
        .any(|prefix| location.trim_start_matches('-').starts_with(prefix));
    // A plain word directly before the symbol is probably a host or user name.
    let name = match scores.last() {
        Some(-1) if alone && shell => 4,
        Some(-1) if alone => 2,
        Some(-1) if glued => 1,
        _ => 0,
    };
    let symbol = match symbol {
        "" => 0,
        _ if symbol.contains('$') && !has_ordinary_word => 4,
        _ if symbol.contains('$') => 2,
        "%" => 1,
        ">" if location.trim_end() == "PS" => 5,
        ">" if glued && words >= LOCATION_SCORE => 1,
        "#" | ">" => 0,
        _ if symbol.starts_with(is_bullet) && scores.is_empty() => DISQUALIFYING_SCORE,
        _ => 2,
    };
    // The default Oh My Zsh theme puts two spaces after its arrow.
    let arrow =
        i32::from(head.starts_with('➜') && (head.contains("➜  ") || rest.starts_with("  ")));
    words + name + symbol + arrow
}

/// Returns a score for how likely a word is to be part of a prompt. Negative scores count against
/// it.
fn score_word(word: &str) -> i32 {
    let inner = word.trim_matches(['[', ']', '(', ')', '{', '}']);
    let is_bracketed = word.starts_with(['[', '(', '{']) && word.ends_with([']', ')', '}']);
    let user = inner.split_once('@');
    let has_path = [":~", ":/"].iter().any(|marker| inner.contains(marker));
    let digits = inner.bytes().any(|byte| byte.is_ascii_digit());
    let is_numeric = inner
        .bytes()
        .all(|byte| byte.is_ascii_digit() || b":.-/,".contains(&byte));
    let is_measurement = inner.starts_with(|ch: char| ch.is_ascii_digit()) && inner.contains('.');
    let is_name_char = |ch: char| ch.is_ascii_alphanumeric() || "-_.:*!?+\\".contains(ch);
    match inner {
        "" => 0,
        _ if inner.contains("://") || word.starts_with("--") => DISQUALIFYING_SCORE,
        _ if user.is_some_and(|(user, host)| !user.is_empty() && !host.is_empty()) => {
            if has_path {
                LOCATION_SCORE + LOCATION_SCORE
            } else {
                LOCATION_SCORE
            }
        }
        _ if has_path || inner.starts_with(['~', '/']) || starts_with_drive_letter(inner) => {
            LOCATION_SCORE
        }
        _ if word.starts_with("git:(") => 2,
        _ if is_bracketed => 1,
        // A time of day.
        _ if digits && is_numeric && inner.contains(':') => 1,
        _ if inner.chars().all(is_prompt_symbol) => 1,
        _ if word.ends_with([':', ',']) => DISQUALIFYING_SCORE,
        // Connecting words that prompt themes use.
        "PS" | "in" | "on" | "at" | "via" => 0,
        // Numbers, durations and sentences are unlikely in a prompt.
        _ if inner.ends_with(['.', '?'])
            || !inner.chars().all(is_name_char)
            || is_numeric
            || is_measurement =>
        {
            -4
        }
        _ => -1,
    }
}

fn starts_with_drive_letter(text: &str) -> bool {
    matches!(text.as_bytes(), [ch, b':', b'\\' | b'/', ..] if ch.is_ascii_alphabetic())
}

/// Returns whether a character can end a prompt or separate its words.
pub(super) fn is_prompt_symbol(ch: char) -> bool {
    "$#%>".contains(ch) || is_theme_glyph(ch)
}

/// Returns whether a character is a non-ASCII symbol of the kind that shell themes use, such as `❯`
/// or `λ`.
fn is_theme_glyph(ch: char) -> bool {
    let quotes = "“”‘’„‟‚‛«…—–‐‑‒―−";
    let wide = ('\u{3000}'..='\u{303f}').contains(&ch) || ('\u{ff00}'..='\u{ffef}').contains(&ch);
    ch == 'λ'
        || !(ch.is_ascii()
            || ch.is_alphanumeric()
            || ch.is_whitespace()
            || wide
            || quotes.contains(ch))
}

/// Returns whether a character is commonly used to start a list item.
fn is_bullet(ch: char) -> bool {
    "•·●○◦▪■□◆◇※★☆✓✔✅✗✘×❌│├".contains(ch)
}

/// Returns whether a line contains only a location, such as `me@box MINGW64 ~/etcd (main)`.
pub(super) fn is_location_line(line: &str) -> bool {
    let scores = line.split_whitespace().map(score_word);
    let (min, max) = scores.fold((0, 0), |(min, max), score| (score.min(min), score.max(max)));
    line.len() <= MAX_PROMPT_BYTES && min >= -1 && max >= LOCATION_SCORE
}
