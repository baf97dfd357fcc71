//! `mkdir`, `rmdir` and `rm`: folders made, and what is in them removed.

use super::{
    Work, options,
    paths::{bare, folder, inside_out, last, walk},
    quoted, reason, rights, shown,
};
use units::{Entry, FileError};

/// `mkdir [-pv] [-m MODE] FOLDER…`.
pub(super) fn mkdir(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "mkdir", "p=parents v=verbose m:mode", args) else {
        return 1;
    };
    if options.words.is_empty() {
        work.misused("mkdir", "missing operand");
        return 1;
    }
    let mode = options.value(b'm');
    let rights = mode.map(|mode| rights::changed(0o777, mode, true));
    if let (Some(mode), Some(None)) = (mode, rights) {
        work.complain("mkdir", &format!("invalid mode ‘{}’", shown(mode)));
        return 1;
    }
    let mut status = 0;
    for path in &options.words {
        let mut ways = vec![*path];
        while options.has("p") && !work.files.exists(ways[ways.len() - 1]) {
            let up = folder(ways[ways.len() - 1]);
            if up == b"." || up == b"/" || ways.contains(&up) {
                break;
            }
            ways.push(up);
        }
        // From the outermost on.
        while let Some(way) = ways.pop() {
            let made = match work.files.make_folder(way) {
                Err(FileError::Exists) if options.has("p") && work.files.is_folder(way) => continue,
                Err(FileError::Exists) if !ways.is_empty() => Err(FileError::NotFolder),
                made => made,
            };
            if let Err(error) = made {
                let text = format!(
                    "cannot create directory ‘{}’: {}",
                    shown(way),
                    reason(error)
                );
                work.complain("mkdir", &text);
                status = 1;
                break;
            }
            if options.has("v") {
                let text = format!("mkdir: created directory {}\n", quoted(way));
                work.out.extend(text.into_bytes());
            }
            if let Some(rights) = rights.flatten().filter(|_| ways.is_empty()) {
                let _set = work.files.set_rights(way, rights);
            }
        }
    }
    status
}

/// `rmdir [-pv] FOLDER…`.
pub(super) fn rmdir(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "p=parents v=verbose ~=ignore-fail-on-non-empty";
    let Some(options) = options::read(work, "rmdir", table, args) else {
        return 1;
    };
    if options.words.is_empty() {
        work.misused("rmdir", "missing operand");
        return 1;
    }
    let mut status = 0;
    for path in &options.words {
        let (mut way, mut what) = (*path, "");
        loop {
            if options.has("v") {
                let text = format!("rmdir: removing directory, {}\n", quoted(way));
                work.out.extend(text.into_bytes());
            }
            let removed = match last(way) {
                b"." => Err("Invalid argument".to_owned()),
                _ => match work.files.remove_folder(way) {
                    Err(FileError::NotEmpty) if options.has("~") => break,
                    removed => removed.map_err(reason),
                },
            };
            if let Err(why) = removed {
                let text = format!("failed to remove {what}{}: {why}", quoted(way));
                work.complain("rmdir", &text);
                status = 1;
                break;
            }
            (way, what) = (folder(way), "directory ");
            if !options.has("p") || way == b"." || way == b"/" {
                break;
            }
        }
    }
    status
}

/// `rm [-dfrv] PATH…`.
pub(super) fn rm(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "d=dir f=force r=recursive R=recursive v=verbose | ~=preserve-root";
    let Some(options) = options::read(work, "rm", table, args) else {
        return 1;
    };
    if options.words.is_empty() && !options.has("f") {
        work.misused("rm", "missing operand");
        return 1;
    }
    let (recursive, verbose) = (options.has("rR"), options.has("v"));
    let mut status = 0;
    for path in &options.words {
        let text = match work.files.entry(path) {
            Err(FileError::NotFound | FileError::NotFolder) if options.has("f") => continue,
            Err(error) => format!("cannot remove {}: {}", quoted(path), reason(error)),
            Ok(Entry::Folder) if !recursive && !options.has("d") => {
                format!("cannot remove {}: Is a directory", quoted(path))
            }
            Ok(Entry::Folder) if b"..".starts_with(last(path)) => {
                let path = quoted(bare(path));
                format!("refusing to remove '.' or '..' directory: skipping {path}")
            }
            Ok(Entry::Folder) if work.files.same(path, b"/") => {
                let path = quoted(path);
                work.complain(
                    "rm",
                    &format!("it is dangerous to operate recursively on {path}"),
                );
                "use --no-preserve-root to override this failsafe".to_owned()
            }
            Ok(_) => {
                status |= remove(work, path, recursive, verbose);
                continue;
            }
        };
        work.complain("rm", &text);
        status = 1;
    }
    status
}

/// Removes a path, and all that lies in it if that is wanted.
fn remove(work: &mut Work<'_>, path: &[u8], recursive: bool, verbose: bool) -> u8 {
    let mut places = walk(work.files, path);
    if !recursive {
        places.truncate(1);
    }
    let mut status = 0;
    for place in inside_out(places) {
        let (what, removed) = if place.folder {
            ("directory ", work.files.remove_folder(&place.path))
        } else {
            ("", work.files.remove(&place.path))
        };
        match removed {
            Ok(()) if verbose => {
                let text = format!("removed {what}{}\n", quoted(&place.path));
                work.out.extend(text.into_bytes());
            }
            Ok(()) => {}
            // What is left in it was complained of.
            Err(FileError::NotEmpty) if status > 0 => {}
            Err(error) => {
                let text = format!("cannot remove {}: {}", quoted(&place.path), reason(error));
                work.complain("rm", &text);
                status = 1;
            }
        }
    }
    status
}
