//! Formats the output of `find -printf`.

use crate::{
    USER,
    format::expand_format_escapes,
    lossy_text,
    ls::hard_link_count,
    paths::{WalkedPath, last_component, parent_directory},
    permissions,
    size::{BLOCK_BYTES, disk_usage},
    timestamps,
};
use units::{Entry, Files};

/// Expands a `-printf` format string for one path. `root` is the starting path of the search.
pub(super) fn format_path(files: &Files, root: &[u8], item: &WalkedPath, format: &[u8]) -> Vec<u8> {
    let mut text = Vec::new();
    let mut rest = format;
    while let Some(at) = rest.iter().position(|byte| *byte == b'%') {
        expand_format_escapes(&rest[..at], &mut text);
        rest = &rest[at + 1..];
        let left_align = rest.starts_with(b"-");
        rest = rest.strip_prefix(b"-").unwrap_or(rest);
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let width: usize = lossy_text(&rest[..digits]).parse().unwrap_or_default();
        let width = width.min(crate::limit::DIRECTIVE_WIDTH_MAX);
        rest = &rest[digits..];
        let Some((directive, after)) = rest.split_first() else {
            break;
        };
        rest = after;
        let part = if *directive == b'T' {
            let conversion = rest.first().copied().unwrap_or(b'c');
            rest = rest.get(1..).unwrap_or_default();
            format_mtime(files, &item.path, char::from(conversion))
        } else {
            format_directive(files, root, item, *directive)
        };
        let part = if left_align {
            format!("{part:width$}")
        } else {
            format!("{part:>width$}")
        };
        text.extend(part.into_bytes());
    }
    expand_format_escapes(rest, &mut text);
    text
}

/// Formats a file's modification time for a `%T` directive. As in GNU `find`, seconds have ten
/// decimal places.
fn format_mtime(files: &Files, path: &[u8], conversion: char) -> String {
    let format = match conversion {
        '@' => "%s.%N0".to_owned(),
        'S' => "%S.%N0".to_owned(),
        'T' => "%H:%M:%S.%N0".to_owned(),
        '+' => "%F+%H:%M:%S.%N0".to_owned(),
        'c' => "%a %b %e %H:%M:%S.%N0 %Y".to_owned(),
        conversion => format!("%{conversion}"),
    };
    timestamps::format_timestamp(&format, files.modified(path).unwrap_or_default())
}

fn format_directive(files: &Files, root: &[u8], item: &WalkedPath, directive: u8) -> String {
    let path = &item.path;
    let size = match files.entry(path) {
        Ok(Entry::File(bytes)) => bytes.len(),
        _ => BLOCK_BYTES,
    };
    let mode = files.mode(path).unwrap_or_default();
    match directive {
        b'p' => lossy_text(path),
        b'f' => lossy_text(last_component(path)),
        b'h' => lossy_text(parent_directory(path)),
        b'H' => lossy_text(root),
        b'P' => {
            let rest = path.get(root.len()..).unwrap_or_default();
            lossy_text(rest.strip_prefix(b"/").unwrap_or(rest))
        }
        b's' => size.to_string(),
        b'k' => (disk_usage(size) / 1_024).to_string(),
        b'b' => (disk_usage(size) / 512).to_string(),
        b'd' => item.depth.to_string(),
        b'm' => format!("{mode:o}"),
        b'M' => permissions::format_mode(mode, item.is_directory),
        b'n' => hard_link_count(files, path).to_string(),
        b'u' | b'g' => USER.to_owned(),
        b'y' => if item.is_directory { "d" } else { "f" }.to_owned(),
        b't' => format_mtime(files, path, 'c'),
        b'l' => String::new(),
        b'%' => "%".to_owned(),
        other => format!("%{}", char::from(other)),
    }
}
