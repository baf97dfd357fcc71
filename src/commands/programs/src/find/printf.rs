//! What `find -printf` makes of a place.

use crate::{
    USER,
    format::escaped,
    list::links,
    moments,
    paths::{WalkedPath, folder, last},
    rights, shown,
    size::{FOLDER, taken},
};
use units::{Entry, Files};

/// A format with what its letters stand for.
pub(super) fn told(files: &Files, begun: &[u8], place: &WalkedPath, format: &[u8]) -> Vec<u8> {
    let mut text = Vec::new();
    let mut rest = format;
    while let Some(at) = rest.iter().position(|byte| *byte == b'%') {
        escaped(&rest[..at], &mut text);
        rest = &rest[at + 1..];
        let left = rest.starts_with(b"-");
        rest = rest.strip_prefix(b"-").unwrap_or(rest);
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let width: usize = shown(&rest[..digits]).parse().unwrap_or_default();
        let width = width.min(1_000);
        rest = &rest[digits..];
        let Some((letter, after)) = rest.split_first() else {
            break;
        };
        rest = after;
        let part = if *letter == b'T' {
            let sign = rest.first().copied().unwrap_or(b'c');
            rest = rest.get(1..).unwrap_or_default();
            date(files, &place.path, char::from(sign))
        } else {
            field(files, begun, place, *letter)
        };
        let part = if left {
            format!("{part:width$}")
        } else {
            format!("{part:>width$}")
        };
        text.extend(part.into_bytes());
    }
    escaped(rest, &mut text);
    text
}

/// One part of the time; find has ten digits behind the seconds.
fn date(files: &Files, path: &[u8], sign: char) -> String {
    let format = match sign {
        '@' => "%s.%N0".to_owned(),
        'S' => "%S.%N0".to_owned(),
        'T' => "%H:%M:%S.%N0".to_owned(),
        '+' => "%F+%H:%M:%S.%N0".to_owned(),
        'c' => "%a %b %e %H:%M:%S.%N0 %Y".to_owned(),
        sign => format!("%{sign}"),
    };
    moments::written(&format, files.changed(path).unwrap_or_default())
}

fn field(files: &Files, begun: &[u8], place: &WalkedPath, letter: u8) -> String {
    let path = &place.path;
    let size = match files.entry(path) {
        Ok(Entry::File(bytes)) => bytes.len(),
        _ => FOLDER,
    };
    let given = files.rights(path).unwrap_or_default();
    match letter {
        b'p' => shown(path),
        b'f' => shown(last(path)),
        b'h' => shown(folder(path)),
        b'H' => shown(begun),
        b'P' => {
            let rest = path.get(begun.len()..).unwrap_or_default();
            shown(rest.strip_prefix(b"/").unwrap_or(rest))
        }
        b's' => size.to_string(),
        b'k' => (taken(size) / 1_024).to_string(),
        b'b' => (taken(size) / 512).to_string(),
        b'd' => place.depth.to_string(),
        b'm' => format!("{given:o}"),
        b'M' => rights::text(given, place.folder),
        b'n' => links(files, path).to_string(),
        b'u' | b'g' => USER.to_owned(),
        b'y' => if place.folder { "d" } else { "f" }.to_owned(),
        b't' => date(files, path, 'c'),
        b'l' => String::new(),
        b'%' => "%".to_owned(),
        other => format!("%{}", char::from(other)),
    }
}
