//! Paths as words: joined, cut, walked; and the programs that do only that.

use super::{Work, options, quoted, reason, shown};
use units::{FileError, Files};

/// A name behind a folder.
pub(super) fn join(folder: &[u8], name: &[u8]) -> Vec<u8> {
    let slash: &[u8] = if folder.ends_with(b"/") { b"" } else { b"/" };
    [folder, slash, name].concat()
}

/// Without the slashes at its end; the root stays.
pub(super) fn bare(path: &[u8]) -> &[u8] {
    match path.iter().rposition(|byte| *byte != b'/') {
        Some(at) => &path[..=at],
        None => &path[..path.len().min(1)],
    }
}

/// The last part of a path.
pub(super) fn last(path: &[u8]) -> &[u8] {
    let path = bare(path);
    match path.iter().rposition(|byte| *byte == b'/') {
        Some(at) if path.len() > 1 => &path[at + 1..],
        _ => path,
    }
}

/// What stands before the last part of a path.
pub(super) fn folder(path: &[u8]) -> &[u8] {
    let path = bare(path);
    match path.iter().rposition(|byte| *byte == b'/') {
        Some(0) => b"/",
        Some(at) => bare(&path[..at]),
        None => b".",
    }
}

/// A place on a walk through folders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct WalkedPath {
    /// It begins as the path that the walk began with.
    pub(super) path: Vec<u8>,
    /// Folders between the beginning and it.
    pub(super) depth: usize,
    pub(super) folder: bool,
}

/// A path with all that lies in it, each folder before what it holds.
pub(super) fn walk(files: &Files, path: &[u8]) -> Vec<WalkedPath> {
    let place = |path: Vec<u8>, depth: usize| WalkedPath {
        folder: files.is_folder(&path),
        path,
        depth,
    };
    let first = place(path.to_vec(), 0);
    let below = if first.folder {
        files.below(path)
    } else {
        Vec::new()
    };
    let slashes = |path: &[u8]| path.iter().filter(|byte| **byte == b'/').count();
    let below = below
        .iter()
        .map(|bytes| place(join(path, bytes), slashes(bytes) + 1));
    std::iter::once(first).chain(below).collect()
}

/// The same places, each folder behind what it holds.
pub(super) fn inside_out(places: Vec<WalkedPath>) -> Vec<WalkedPath> {
    let (mut turned, mut open) = (Vec::with_capacity(places.len()), Vec::<WalkedPath>::new());
    for place in places {
        while let Some(folder) = open.pop_if(|folder| folder.depth >= place.depth) {
            turned.push(folder);
        }
        open.push(place);
    }
    turned.extend(open.into_iter().rev());
    turned
}

/// What ends each line: `-z` has a NUL.
fn line(work: &mut Work<'_>, text: &[u8], nul: bool) {
    work.out.extend_from_slice(text);
    work.out.push(if nul { 0 } else { b'\n' });
}

/// `basename [-az] [-s SUFFIX] PATH [SUFFIX]`.
pub(super) fn basename(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "basename", "a=multiple s:suffix z=zero", args) else {
        return 1;
    };
    let many = options.has("as");
    let (paths, suffix) = match options.words.as_slice() {
        [] => {
            work.misused("basename", "missing operand");
            return 1;
        }
        paths if many => (paths, options.value(b's')),
        [_, _, extra, ..] => {
            work.misused("basename", &format!("extra operand ‘{}’", shown(extra)));
            return 1;
        }
        [path @ .., suffix] if path.len() == 1 => (path, Some(*suffix)),
        path => (path, None),
    };
    for path in paths {
        let name = last(path);
        let cut = suffix.and_then(|suffix| name.strip_suffix(suffix));
        let name = cut.filter(|cut| !cut.is_empty()).unwrap_or(name);
        line(work, name, options.has("z"));
    }
    0
}

/// `dirname [-z] PATH…`.
pub(super) fn dirname(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "dirname", "z=zero", args) else {
        return 1;
    };
    if options.words.is_empty() {
        work.misused("dirname", "missing operand");
        return 1;
    }
    for path in &options.words {
        line(work, folder(path), options.has("z"));
    }
    0
}

/// How much of a path has to be there.
#[derive(Clone, Copy, PartialEq, Eq)]
enum There {
    All,
    /// All but the last part.
    Folder,
    Nothing,
}

impl There {
    fn of(letter: Option<u8>) -> Self {
        match letter {
            Some(b'e') => Self::All,
            Some(b'm') => Self::Nothing,
            _ => Self::Folder,
        }
    }
}

/// The absolute path without dots.
fn resolve(files: &Files, path: &[u8], there: There) -> Result<Vec<u8>, FileError> {
    if there == There::All {
        files.entry(path)?;
    }
    match files.absolute(path) {
        Err(_) if there == There::Nothing && !path.is_empty() => {}
        found => return found,
    }
    let whole = if path.starts_with(b"/") {
        path.to_vec()
    } else {
        join(files.working(), path)
    };
    let mut parts: Vec<&[u8]> = Vec::new();
    for part in whole.split(|byte| *byte == b'/') {
        match part {
            b"" | b"." => {}
            b".." => drop(parts.pop()),
            _ => parts.push(part),
        }
    }
    Ok([b"/", parts.join(&b'/').as_slice()].concat())
}

/// The way from one absolute path to another.
fn relative(from: &[u8], to: &[u8]) -> Vec<u8> {
    let parts = |path: &'_ [u8]| -> Vec<Vec<u8>> {
        let parts = path.split(|byte| *byte == b'/');
        let parts = parts.filter(|part| !part.is_empty());
        parts.map(<[u8]>::to_vec).collect()
    };
    let (from, to) = (parts(from), parts(to));
    let same = from.iter().zip(&to).take_while(|(one, other)| one == other);
    let same = same.count();
    let up = std::iter::repeat_n(b"..".to_vec(), from.len() - same);
    let way: Vec<Vec<u8>> = up.chain(to[same..].iter().cloned()).collect();
    if way.is_empty() {
        return b".".to_vec();
    }
    way.join(&b'/')
}

/// `realpath [-emqsz] [--relative-to=FOLDER] PATH…`.
pub(super) fn realpath(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "e=canonicalize-existing m=canonicalize-missing q=quiet z=zero ~:relative-to \
                 | s=strip s=no-symlinks P=physical L=logical";
    let Some(options) = options::read(work, "realpath", table, args) else {
        return 1;
    };
    if options.words.is_empty() {
        work.misused("realpath", "missing operand");
        return 1;
    }
    let there = There::of(options.last("em"));
    let from = options
        .value(b'~')
        .map(|bytes| resolve(work.files, bytes, there));
    let mut status = 0;
    for path in &options.words {
        match (resolve(work.files, path, there), &from) {
            (Ok(to), Some(Ok(from))) => line(work, &relative(from, &to), options.has("z")),
            (Ok(to), _) => line(work, &to, options.has("z")),
            (Err(error), _) => {
                status = 1;
                if !options.has("q") {
                    let text = format!("{}: {}", shown(path), reason(error));
                    work.complain("realpath", &text);
                }
            }
        }
    }
    status
}

/// `readlink [-efmnvz] PATH…`: there are no links, so that only the whole path is of use.
pub(super) fn readlink(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "e=canonicalize-existing f=canonicalize m=canonicalize-missing n=no-newline \
                 v=verbose z=zero | q=quiet s=silent";
    let Some(options) = options::read(work, "readlink", table, args) else {
        return 1;
    };
    if options.words.is_empty() {
        work.misused("readlink", "missing operand");
        return 1;
    }
    let mut status = 0;
    for path in &options.words {
        let found = if options.has("efm") {
            resolve(work.files, path, There::of(options.last("efm"))).map_err(reason)
        } else {
            let there = work.files.entry(path).map_err(reason);
            there.and_then(|_| Err("Invalid argument".to_owned()))
        };
        match found {
            Ok(found) if options.has("n") && options.words.len() == 1 => work.out.extend(found),
            Ok(found) => line(work, &found, options.has("z")),
            Err(why) => {
                status = 1;
                if options.has("v") {
                    work.complain("readlink", &format!("{}: {why}", shown(path)));
                }
            }
        }
    }
    status
}

/// `mktemp [-dqu] [-p FOLDER] [--suffix=TEXT] [TEMPLATE]`.
pub(super) fn mktemp(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "d=directory q=quiet u=dry-run p:tmpdir t= ~:suffix";
    // Alone, the long name wants no value.
    let args = args.iter().map(|arg| match arg.as_slice() {
        b"--tmpdir" => b"--tmpdir=/tmp".to_vec(),
        _ => arg.clone(),
    });
    let args: Vec<Vec<u8>> = args.collect();
    let Some(options) = options::read(work, "mktemp", table, &args) else {
        return 1;
    };
    if options.words.len() > 1 {
        work.misused("mktemp", "too many templates");
        return 1;
    }
    match temporary(work, &options) {
        Ok(path) => {
            line(work, &path, false);
            0
        }
        Err(text) => {
            if !options.has("q") {
                work.complain("mktemp", &text);
            }
            1
        }
    }
}

fn temporary(work: &mut Work<'_>, options: &options::Options<'_>) -> Result<Vec<u8>, String> {
    let given = options.words.first().copied();
    let template = given.unwrap_or(b"tmp.XXXXXXXXXX");
    let name = shown(template);
    let end = template.iter().rposition(|byte| *byte == b'X');
    let end = end.map_or(0, |at| at + 1);
    let (head, suffix) = template.split_at(end);
    let letters = head.iter().rev().take_while(|byte| **byte == b'X').count();
    if letters < 3 {
        return Err(format!("too few X's in template ‘{name}’"));
    }
    let suffix = [suffix, options.value(b'~').unwrap_or_default()].concat();
    if suffix.contains(&b'/') {
        let suffix = shown(&suffix);
        return Err(format!(
            "invalid suffix ‘{suffix}’, contains directory separator"
        ));
    }
    if options.has("t") && template.contains(&b'/') {
        return Err(format!(
            "invalid template, ‘{name}’, contains directory separator"
        ));
    }
    let folder = options.value(b'p').filter(|bytes| !bytes.is_empty());
    let folder = folder.or((given.is_none() || options.has("t")).then_some(b"/tmp"));
    let place = |name: &[u8]| folder.map_or_else(|| name.to_vec(), |folder| join(folder, name));
    const SIGNS: &[u8; 62] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    loop {
        let mut sign = || SIGNS[work.chance.below(62) as usize];
        let chosen: Vec<u8> = (0..letters).map(|_| sign()).collect();
        let path = place(&[&head[..end - letters], &chosen, &suffix].concat());
        if work.files.exists(&path) {
            continue;
        }
        if options.has("u") {
            return Ok(path);
        }
        let (what, made, rights) = if options.has("d") {
            ("directory", work.files.make_folder(&path), 0o700)
        } else {
            ("file", work.files.write(&path, Vec::new()), 0o600)
        };
        let done = made.and_then(|()| work.files.set_rights(&path, rights));
        return done.map(|()| path).map_err(|error| {
            let template = shown(&place(template));
            let why = reason(error);
            format!("failed to create {what} via template ‘{template}’: {why}")
        });
    }
}

/// Says that a path cannot be looked at.
pub(super) fn no_access(work: &mut Work<'_>, program: &str, path: &[u8], error: FileError) {
    let text = format!("cannot access {}: {}", quoted(path), reason(error));
    work.complain(program, &text);
}
