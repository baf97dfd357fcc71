//! `stat` and `du`: what is known of a file, and how much there is.

use super::{
    USER, Work,
    format::escaped,
    list::links,
    moments, options,
    paths::{inside_out, no_access, walk},
    quoted, reason, rights, shown,
    size::{FOLDER, scaled, taken},
};
use units::{Entry, FileError, Files, StateHash};

/// What is printed without a format.
const PLAIN: &str = "  File: %n\n  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\n\
                     Device: %Hd,%Ld\tInode: %-10i  Links: %h\n\
                     Access: (%04a/%10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\n\
                     Access: %x\nModify: %y\nChange: %z\n Birth: %w";

/// `stat [-c FORMAT | --printf=FORMAT] PATH…`.
pub(super) fn stat(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "c:format ~:printf | L=dereference";
    let Some(options) = options::read(work, "stat", table, args) else {
        return 1;
    };
    if options.words.is_empty() {
        work.misused("stat", "missing operand");
        return 1;
    }
    let (escapes, format) = match options
        .given
        .iter()
        .rev()
        .find(|(letter, _)| *letter != b'L')
    {
        Some((letter, format)) => (*letter == b'~', *format),
        None => (false, PLAIN.as_bytes()),
    };
    let mut format = format.to_vec();
    if escapes {
        let mut plain = Vec::new();
        escaped(&format, &mut plain);
        format = plain;
    } else {
        format.push(b'\n');
    }
    let mut status = 0;
    for path in &options.words {
        match told(work.files, path, &format) {
            Ok(text) => work.out.extend(text),
            Err(error) => {
                let text = format!("cannot statx {}: {}", quoted(path), reason(error));
                work.complain("stat", &text);
                status = 1;
            }
        }
    }
    status
}

/// A format with what its letters stand for.
fn told(files: &Files, path: &[u8], format: &[u8]) -> Result<Vec<u8>, FileError> {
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
        let width: usize = shown(&after[..digits]).parse().unwrap_or_default();
        let width = width.min(1_000);
        rest = &after[digits..];
        // High and low parts of a device.
        if rest.len() > 1 && b"HL".contains(&rest[0]) {
            rest = &rest[1..];
        }
        let Some((letter, after)) = rest.split_first() else {
            text.push(b'%');
            break;
        };
        rest = after;
        let part = field(files, path, *letter)?;
        text.extend(match flags.last() {
            Some(b'-') => format!("{part:width$}").into_bytes(),
            Some(_) => format!("{part:0>width$}").into_bytes(),
            None => format!("{part:>width$}").into_bytes(),
        });
    }
    text.extend_from_slice(rest);
    Ok(text)
}

fn field(files: &Files, path: &[u8], letter: u8) -> Result<String, FileError> {
    let (entry, given, changed) = (
        files.entry(path)?,
        files.rights(path)?,
        files.changed(path)?,
    );
    let folder = entry == Entry::Folder;
    let size = match &entry {
        Entry::Folder => FOLDER,
        Entry::File(bytes) => bytes.len(),
    };
    let kind = match size {
        _ if folder => "directory",
        0 => "regular empty file",
        _ => "regular file",
    };
    Ok(match letter {
        b'n' => shown(path),
        b'N' => quoted(path),
        b's' => size.to_string(),
        b'a' => format!("{given:o}"),
        b'A' => rights::text(given, folder),
        b'f' => format!("{:x}", given | if folder { 0o40000 } else { 0o100000 }),
        b'F' => kind.to_owned(),
        b'U' | b'G' => USER.to_owned(),
        b'u' | b'g' => "1000".to_owned(),
        b'x' | b'y' | b'z' | b'w' => moments::written("%F %T.%N %z", changed),
        b'X' | b'Y' | b'Z' | b'W' => changed.as_secs().to_string(),
        b'h' => links(files, path).to_string(),
        b'b' => (taken(size) / 512).to_string(),
        b'B' => "512".to_owned(),
        b'o' => "4096".to_owned(),
        b'm' => "/".to_owned(),
        b'd' => "0".to_owned(),
        b'i' => {
            // One place, one number.
            let mut hash = StateHash::new();
            hash.bytes(&files.absolute(path)?);
            (hash.finish() % 10_000_000).to_string()
        }
        b'%' => "%".to_owned(),
        _ => "?".to_owned(),
    })
}

/// `du [-abchkms] [-d DEPTH] [PATH…]`.
pub(super) fn du(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a=all b=bytes c=total h=human-readable m= s=summarize d:max-depth ~=apparent-size \
                 | k= x=one-file-system";
    let Some(mut options) = options::read(work, "du", table, args) else {
        return 1;
    };
    let depth = options.value(b'd').map(shown);
    let depth = match depth.as_ref().map(|depth| depth.parse::<usize>()) {
        Some(Err(_)) => {
            let text = format!("invalid maximum depth ‘{}’", depth.unwrap_or_default());
            work.misused("du", &text);
            return 1;
        }
        Some(Ok(depth)) => depth,
        None if options.has("s") => 0,
        None => usize::MAX,
    };
    let unit = options.last("bhkm");
    let told = |bytes: usize| match unit {
        Some(b'b') => bytes.to_string(),
        Some(b'h') => scaled(bytes),
        Some(b'm') => bytes.div_ceil(1 << 20).to_string(),
        _ => bytes.div_ceil(1 << 10).to_string(),
    };
    let apparent = options.has("b~");
    if options.words.is_empty() {
        options.words.push(b".");
    }
    let (mut status, mut total) = (0, 0);
    for path in &options.words {
        if let Err(error) = work.files.entry(path) {
            no_access(work, "du", path, error);
            status = 1;
            continue;
        }
        // What lies so deep, not yet counted to its folder.
        let mut sums: Vec<usize> = Vec::new();
        for place in inside_out(walk(work.files, path)) {
            let size = match work.files.entry(&place.path) {
                Ok(Entry::File(bytes)) => bytes.len(),
                _ => FOLDER,
            };
            let own = if apparent { size } else { taken(size) };
            sums.resize(sums.len().max(place.depth + 2), 0);
            let sum = own + std::mem::take(&mut sums[place.depth + 1]);
            sums[place.depth] += sum;
            let wanted = place.folder || options.has("a") || place.depth == 0;
            if wanted && place.depth <= depth {
                work.out.extend(format!("{}\t", told(sum)).into_bytes());
                work.out.extend_from_slice(&place.path);
                work.out.push(b'\n');
            }
        }
        total += sums.first().copied().unwrap_or_default();
    }
    if options.has("c") {
        work.out
            .extend(format!("{}\ttotal\n", told(total)).into_bytes());
    }
    status
}
