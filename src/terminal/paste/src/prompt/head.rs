//! What stands in front of a line, weighed as a prompt: by its words, its sign and what follows.

use crate::look::{Known, Look, is_prose};

/// From so much on a line's beginning is a prompt.
pub(super) const ENOUGH: i32 = 4;

/// Bytes that a prompt may take.
const LENGTH_MAX: usize = 120;

/// Places where one can end: each is weighed.
const ENDS_MAX: usize = 10;

/// What no prompt has, whatever else speaks for it.
const NEVER: i32 = -100;

/// What a place says for a head: a user at a host, a folder.
const PLACE: i32 = 3;

/// What a command behind a head says for it.
const COMMAND: i32 = 3;

/// A beginning of a line that may be its prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Head {
    /// Its bytes, without the blanks behind it.
    pub(super) length: usize,
    /// What its own look says for it.
    shape: i32,
    /// What the rest of the line says for it.
    rest: i32,
}

impl Head {
    /// What speaks for it where so many other lines begin alike and go on with a command.
    pub(super) fn worth(&self, kin: usize) -> i32 {
        // Beyond doubt, what follows no longer matters: a program may have any name.
        let rest = if self.shape < ENOUGH { self.rest } else { 0 };
        let kin = i32::try_from(kin.min(2)).unwrap_or_default();
        self.shape + rest + if kin > 0 { kin + 3 } else { 0 }
    }

    /// How well it parts the line.
    pub(super) fn fit(&self, kin: usize) -> i32 {
        if kin > 0 { COMMAND } else { self.rest }
    }

    /// Whether it stands before a command, so that others like it are prompts as well.
    pub(super) const fn teaches(&self) -> bool {
        self.rest == COMMAND
    }
}

/// The beginnings of a line that may be its prompt, the shortest first.
pub(super) fn heads(line: &str, known: &Known) -> Vec<Head> {
    let text = line.trim_start();
    let indent = line.len() - text.len();
    let mut heads = Vec::new();
    if is_marked(text) {
        return heads;
    }
    for end in ends(text) {
        let Some(head) = weighed(text, end, known) else {
            continue;
        };
        // What follows a plain shell's prompt is the command, signs and all.
        let over = head.shape >= ENOUGH && text[..end].ends_with(['$', '#', '%', '>']);
        heads.push(Head {
            length: end + indent,
            ..head
        });
        if over {
            break;
        }
    }
    heads
}

/// Where a prompt can end: behind a sign, and behind a place where the sign stands first, as in
/// `➜  ~ etcdctl …`.
fn ends(text: &str) -> Vec<usize> {
    let led = text.starts_with(is_glyph) && !text.starts_with(is_bullet);
    let stop = text.find(['\'', '"', '=', ';', '`', '<']);
    let last = stop.unwrap_or(text.len()).min(LENGTH_MAX);
    let letters = text
        .char_indices()
        .map(|(at, letter)| (at + letter.len_utf8(), letter));
    let letters = letters.take_while(|(end, _)| *end <= last);
    let can = letters.filter(|(end, letter)| {
        let rest = &text[*end..];
        let apart = rest.is_empty() || rest.starts_with(char::is_whitespace);
        let word = led && !letter.is_whitespace();
        apart && (word || is_sign(*letter)) || is_sign(*letter) && is_glued(&text[..*end], rest)
    });
    can.map(|(end, _)| end).take(ENDS_MAX).collect()
}

/// Whether a line begins with a mark of a page, a list, a table or a comment.
fn is_marked(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    // A root's `#` alone is looked at elsewhere.
    first.starts_with(['|', '>', '{', '}', '│', '├', '┌', '╭', '#'])
        || first.starts_with("//")
        || ["-", "*", "+", "└──"].contains(&first)
}

/// Whether what was typed can stand right behind a prompt.
fn is_glued(head: &str, rest: &str) -> bool {
    let typed = [
        "etcdctl",
        "etcdutl",
        "./etcdctl",
        "ETCDCTL_API=",
        "sudo ",
        "curl ",
        "kubectl ",
        "docker ",
    ];
    let drive = head.ends_with('>') && has_drive(head.trim_start_matches("PS "));
    drive || typed.iter().any(|prefix| rest.starts_with(prefix))
}

/// The beginning of a text up to there, if anything speaks for it.
fn weighed(text: &str, end: usize, known: &Known) -> Option<Head> {
    let (head, rest) = text.split_at(end);
    let shape = shape(head, rest);
    let command = || head.split_whitespace().count() > 1 && known.look(head) > Look::Text;
    if shape < -1 || command() {
        return None;
    }
    let rest = rest.trim_start();
    let rest = match known.look(rest) {
        _ if rest.is_empty() => 0,
        Look::Command => COMMAND,
        _ if is_prose(rest) => -3,
        Look::Likely | Look::Elsewhere => 1,
        Look::Text => 0,
    };
    Some(Head {
        length: end,
        shape,
        rest,
    })
}

/// What the look of a prompt says for it.
fn shape(head: &str, rest: &str) -> i32 {
    let place = head.trim_end_matches(is_sign);
    let sign = &head[place.len()..];
    let glued = place.ends_with(|letter: char| !letter.is_whitespace());
    let worths: Vec<i32> = place.split_whitespace().map(word).collect();
    let words: i32 = worths.iter().sum();
    let plain = worths.iter().any(|worth| *worth < 0);
    let alone = worths.len() == 1 && glued;
    let shell = ["bash-", "sh-"]
        .iter()
        .any(|prefix| place.trim_start_matches('-').starts_with(prefix));
    // The host or the user before the sign.
    let name = match worths.last() {
        Some(-1) if alone && shell => 4,
        Some(-1) if alone => 2,
        Some(-1) if glued => 1,
        _ => 0,
    };
    let sign = match sign {
        "" => 0,
        _ if sign.contains('$') && !plain => 4,
        _ if sign.contains('$') => 2,
        "%" => 1,
        ">" if place.trim_end() == "PS" => 5,
        ">" if glued && words >= PLACE => 1,
        "#" | ">" => 0,
        _ if sign.starts_with(is_bullet) && worths.is_empty() => NEVER,
        _ => 2,
    };
    // The theme that most people know parts its arrow with two blanks.
    let arrow =
        i32::from(head.starts_with('➜') && (head.contains("➜  ") || rest.starts_with("  ")));
    words + name + sign + arrow
}

/// What a word before a prompt's sign says for it.
fn word(word: &str) -> i32 {
    let inner = word.trim_matches(['[', ']', '(', ')', '{', '}']);
    let framed = word.starts_with(['[', '(', '{']) && word.ends_with([']', ')', '}']);
    let user = inner.split_once('@');
    let within = [":~", ":/"].iter().any(|sign| inner.contains(sign));
    let digits = inner.bytes().any(|byte| byte.is_ascii_digit());
    let counts = inner
        .bytes()
        .all(|byte| byte.is_ascii_digit() || b":.-/,".contains(&byte));
    let measured = inner.starts_with(|letter: char| letter.is_ascii_digit()) && inner.contains('.');
    let name = |letter: char| letter.is_ascii_alphanumeric() || "-_.:*!?+\\".contains(letter);
    match inner {
        "" => 0,
        _ if inner.contains("://") || word.starts_with("--") => NEVER,
        _ if user.is_some_and(|(user, host)| !user.is_empty() && !host.is_empty()) => {
            if within {
                PLACE + PLACE
            } else {
                PLACE
            }
        }
        _ if within || inner.starts_with(['~', '/']) || has_drive(inner) => PLACE,
        _ if word.starts_with("git:(") => 2,
        _ if framed => 1,
        // The time.
        _ if digits && counts && inner.contains(':') => 1,
        _ if inner.chars().all(is_sign) => 1,
        _ if word.ends_with([':', ',']) => NEVER,
        // How themes join their parts.
        "PS" | "in" | "on" | "at" | "via" => 0,
        // Numbers, measured times, sentences.
        _ if inner.ends_with(['.', '?']) || !inner.chars().all(name) || counts || measured => -4,
        _ => -1,
    }
}

fn has_drive(text: &str) -> bool {
    matches!(text.as_bytes(), [letter, b':', b'\\' | b'/', ..] if letter.is_ascii_alphabetic())
}

/// A sign that ends a prompt, or stands among its words.
pub(super) fn is_sign(letter: char) -> bool {
    "$#%>".contains(letter) || is_glyph(letter)
}

/// A sign that no keyboard has: the themes of shells like them.
fn is_glyph(letter: char) -> bool {
    let quotes = "“”‘’„‟‚‛«…—–‐‑‒―−";
    let wide =
        ('\u{3000}'..='\u{303f}').contains(&letter) || ('\u{ff00}'..='\u{ffef}').contains(&letter);
    letter == 'λ'
        || !(letter.is_ascii()
            || letter.is_alphanumeric()
            || letter.is_whitespace()
            || wide
            || quotes.contains(letter))
}

/// A glyph that begins an item of a list.
fn is_bullet(letter: char) -> bool {
    "•·●○◦▪■□◆◇※★☆✓✔✅✗✘×❌│├".contains(letter)
}

/// Whether a line only says where one is: `me@box MINGW64 ~/etcd (main)`.
pub(super) fn is_place(line: &str) -> bool {
    let worths = line.split_whitespace().map(word);
    let (least, most) = worths.fold((0, 0), |(least, most), number| {
        (number.min(least), number.max(most))
    });
    line.len() <= LENGTH_MAX && least >= -1 && most >= PLACE
}
