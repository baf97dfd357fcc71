//! `stat` and `du`, which report file metadata and disk usage.

use super::{
    USER, Work,
    format::expand_format_escapes,
    lossy_text,
    ls::hard_link_count,
    options,
    paths::{report_access_error, to_post_order, walk_tree},
    permissions, quote_path,
    size::{BLOCK_BYTES, disk_usage, format_short_size},
    strerror, timestamps,
};
use units::{Entry, FileError, Files, StateHash};

/// The format that `stat` uses without `-c` or `--printf`.
const DEFAULT_FORMAT: &str = "  File: %n\n  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\n\
                     Device: %Hd,%Ld\tInode: %-10i  Links: %h\n\
                     Access: (%04a/%10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\n\
                     Access: %x\nModify: %y\nChange: %z\n Birth: %w";

/// Runs `stat [-c FORMAT | --printf=FORMAT] PATH…`.
pub(super) fn stat(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "c:format ~:printf | L=dereference";
    let Some(options) = options::parse_options(work, "stat", table, args) else {
        return 1;
    };
    if options.operands.is_empty() {
        work.print_usage_error("stat", "missing operand");
        return 1;
    }
    let (escapes, format) = match options
        .given
        .iter()
        .rev()
        .find(|(letter, _)| *letter != b'L')
    {
        Some((letter, format)) => (*letter == b'~', *format),
        None => (false, DEFAULT_FORMAT.as_bytes()),
    };
    let mut format = format.to_vec();
    if escapes {
        let mut expanded = Vec::new();
        expand_format_escapes(&format, &mut expanded);
        format = expanded;
    } else {
        format.push(b'\n');
    }
    work.reached_limit = crate::Limit::exceeded_by_format(&format);
    let mut status = 0;
    for path in &options.operands {
        match expand_stat_format(work.files, path, &format) {
            Ok(text) => work.out.extend(text),
            Err(error) => {
                let text = format!("cannot statx {}: {}", quote_path(path), strerror(error));
                work.print_error("stat", &text);
                status = 1;
            }
        }
    }
    status
}

/// Replaces the `%` directives in `format` with the metadata of the file at `path`.
fn expand_stat_format(files: &Files, path: &[u8], format: &[u8]) -> Result<Vec<u8>, FileError> {
    files.entry(path)?;
    let (mut text, mut rest) = (Vec::new(), format);
    while let Some(at) = rest.iter().position(|byte| *byte == b'%') {
        text.extend_from_slice(&rest[..at]);
        rest = &rest[at + 1..];
        let flags = rest.iter().take_while(|byte| b"-0".contains(byte)).count();
        let (flags, after) = rest.split_at(flags);
        let digits = after
            .iter()
            .take_while(|byte| byte.is_ascii_digit())
            .count();
        let width: usize = lossy_text(&after[..digits]).parse().unwrap_or_default();
        let width = width.min(crate::limit::DIRECTIVE_WIDTH_MAX);
        rest = &after[digits..];
        // Skip the `H` or `L` modifier, which selects the major or minor device number.
        if rest.len() > 1 && b"HL".contains(&rest[0]) {
            rest = &rest[1..];
        }
        let Some((letter, after)) = rest.split_first() else {
            text.push(b'%');
            break;
        };
        rest = after;
        let part = format_stat_field(files, path, *letter)?;
        text.extend(match flags.last() {
            Some(b'-') => format!("{part:width$}").into_bytes(),
            Some(_) => format!("{part:0>width$}").into_bytes(),
            None => format!("{part:>width$}").into_bytes(),
        });
    }
    text.extend_from_slice(rest);
    Ok(text)
}

fn format_stat_field(files: &Files, path: &[u8], letter: u8) -> Result<String, FileError> {
    let (entry, mode, modified) = (files.entry(path)?, files.mode(path)?, files.modified(path)?);
    let is_directory = entry == Entry::Folder;
    let size = match &entry {
        Entry::Folder => BLOCK_BYTES,
        Entry::File(bytes) => bytes.len(),
    };
    let kind = match size {
        _ if is_directory => "directory",
        0 => "regular empty file",
        _ => "regular file",
    };
    Ok(match letter {
        b'n' => lossy_text(path),
        b'N' => quote_path(path),
        b's' => size.to_string(),
        b'a' => format!("{mode:o}"),
        b'A' => permissions::format_mode(mode, is_directory),
        b'f' => format!("{:x}", mode | if is_directory { 0o40000 } else { 0o100000 }),
        b'F' => kind.to_owned(),
        b'U' | b'G' => USER.to_owned(),
        b'u' | b'g' => "1000".to_owned(),
        b'x' | b'y' | b'z' | b'w' => timestamps::format_timestamp("%F %T.%N %z", modified),
        b'X' | b'Y' | b'Z' | b'W' => modified.as_secs().to_string(),
        b'h' => hard_link_count(files, path).to_string(),
        b'b' => (disk_usage(size) / 512).to_string(),
        b'B' => "512".to_owned(),
        b'o' => "4096".to_owned(),
        b'm' => "/".to_owned(),
        b'd' => "0".to_owned(),
        b'i' => {
            // Hash the absolute path, so that a file always has the same inode number.
            let mut hash = StateHash::new();
            hash.bytes(&files.absolute_path(path)?);
            (hash.finish() % 10_000_000).to_string()
        }
        b'%' => "%".to_owned(),
        _ => "?".to_owned(),
    })
}

/// Runs `du [-abchkms] [-d DEPTH] [PATH…]`.
pub(super) fn du(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a=all b=bytes c=total h=human-readable m= s=summarize d:max-depth ~=apparent-size \
                 | k= x=one-file-system";
    let Some(mut options) = options::parse_options(work, "du", table, args) else {
        return 1;
    };
    let depth = options.value(b'd').map(lossy_text);
    let depth = match depth.as_ref().map(|depth| depth.parse::<usize>()) {
        Some(Err(_)) => {
            let text = format!("invalid maximum depth ‘{}’", depth.unwrap_or_default());
            work.print_usage_error("du", &text);
            return 1;
        }
        Some(Ok(depth)) => depth,
        None if options.has_any("s") => 0,
        None => usize::MAX,
    };
    let unit = options.last_of("bhkm");
    let format_size = |bytes: usize| match unit {
        Some(b'b') => bytes.to_string(),
        Some(b'h') => format_short_size(bytes),
        Some(b'm') => bytes.div_ceil(1 << 20).to_string(),
        _ => bytes.div_ceil(1 << 10).to_string(),
    };
    let apparent = options.has_any("b~");
    if options.operands.is_empty() {
        options.operands.push(b".");
    }
    let (mut status, mut total) = (0, 0);
    for path in &options.operands {
        if let Err(error) = work.files.entry(path) {
            report_access_error(work, "du", path, error);
            status = 1;
            continue;
        }
        // For each depth, the total size of the entries that have not been added to their parent
        // directory yet.
        let mut sums: Vec<usize> = Vec::new();
        for entry in to_post_order(walk_tree(work.files, path)) {
            let size = match work.files.entry(&entry.path) {
                Ok(Entry::File(bytes)) => bytes.len(),
                _ => BLOCK_BYTES,
            };
            let own_size = if apparent { size } else { disk_usage(size) };
            sums.resize(sums.len().max(entry.depth + 2), 0);
            let sum = own_size + std::mem::take(&mut sums[entry.depth + 1]);
            sums[entry.depth] += sum;
            let is_listed = entry.is_directory || options.has_any("a") || entry.depth == 0;
            if is_listed && entry.depth <= depth {
                work.out
                    .extend(format!("{}\t", format_size(sum)).into_bytes());
                work.out.extend_from_slice(&entry.path);
                work.out.push(b'\n');
            }
        }
        total += sums.first().copied().unwrap_or_default();
    }
    if options.has_any("c") {
        work.out
            .extend(format!("{}\ttotal\n", format_size(total)).into_bytes());
    }
    status
}
