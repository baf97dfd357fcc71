//! `cp` and `mv`: files and folders to other places.

use super::{
    Work,
    options::{self, Options},
    paths::{join, last, walk},
    quoted, reason,
};
use units::{Entry, FileError};

/// Which way each source goes.
struct Plan<'a> {
    program: &'static str,
    options: Options<'a>,
    target: &'a [u8],
    /// The target is a folder that they go into.
    inside: bool,
}

impl<'a> Plan<'a> {
    /// Reads the words of `cp` and `mv`, which are alike.
    fn read(
        work: &mut Work<'_>,
        program: &'static str,
        table: &'static str,
        args: &'a [Vec<u8>],
    ) -> Option<Self> {
        let mut options = options::read(work, program, table, args)?;
        let given = options.value(b't');
        let target = given.or_else(|| options.words.pop());
        let Some(target) = target.filter(|_| given.is_none() || !options.words.is_empty()) else {
            work.misused(program, "missing file operand");
            return None;
        };
        if options.words.is_empty() {
            let text = format!("missing destination file operand after {}", quoted(target));
            work.misused(program, &text);
            return None;
        }
        if options.has("T") && options.words.len() > 1 {
            work.misused(program, &format!("extra operand {}", quoted(target)));
            return None;
        }
        let inside = work.files.is_folder(target) && !options.has("T");
        if !inside && (given.is_some() || options.words.len() > 1) {
            let error = work.files.entry(target).err();
            let why = reason(error.unwrap_or(FileError::NotFolder));
            let what = if given.is_some() {
                "target directory"
            } else {
                "target"
            };
            work.complain(program, &format!("{what} {}: {why}", quoted(target)));
            return None;
        }
        Some(Self {
            program,
            options,
            target,
            inside,
        })
    }

    /// Lets each source go its way; the status.
    fn each(
        &self,
        work: &mut Work<'_>,
        go: fn(&Self, &mut Work<'_>, &[u8], &[u8]) -> FileResult,
    ) -> u8 {
        let mut status = 0;
        for from in &self.options.words {
            let to = if self.inside {
                join(self.target, last(from))
            } else {
                self.target.to_vec()
            };
            if self.keeps(work, from, &to) {
                continue;
            }
            if let Err(text) = go(self, work, from, &to) {
                work.complain(self.program, &text);
                status = 1;
            }
        }
        status
    }

    /// Whether what is there stays: `-n`, and `-u` where it is as new.
    fn keeps(&self, work: &Work<'_>, from: &[u8], to: &[u8]) -> bool {
        let changed = |path: &[u8]| work.files.changed(path).ok();
        let newer = || changed(from) <= changed(to);
        let there = work.files.exists(to) && !work.files.is_folder(to);
        there && (self.options.has("n") || (self.options.has("u") && newer()))
    }
}

/// What went wrong, for the program to say.
type FileResult = Result<(), String>;

/// What both programs say of a target that does not fit.
fn fits(work: &Work<'_>, from: &[u8], to: &[u8]) -> FileResult {
    let unknown = |error| format!("cannot stat {}: {}", quoted(from), reason(error));
    let source = work.files.entry(from).map_err(unknown)?;
    let (one, other) = (quoted(from), quoted(to));
    match (source, work.files.entry(to)) {
        (_, Err(FileError::NotFolder)) if !to.ends_with(b"/") => {
            Err(format!("cannot stat {other}: Not a directory"))
        }
        (Entry::Folder, Ok(Entry::File(_))) => Err(format!(
            "cannot overwrite non-directory {other} with directory {one}"
        )),
        (Entry::File(_), Ok(Entry::Folder)) => Err(format!(
            "cannot overwrite directory {other} with non-directory"
        )),
        (Entry::File(_), Ok(Entry::File(_))) if work.files.same(from, to) => {
            Err(format!("{one} and {other} are the same file"))
        }
        _ => Ok(()),
    }
}

/// `mv [-fnuvT] [-t FOLDER] SOURCE… TARGET`.
pub(super) fn mv(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table =
        "n=no-clobber u=update v=verbose T=no-target-directory t:target-directory | f=force";
    let plan = Plan::read(work, "mv", table, args);
    plan.map_or(1, |plan| plan.each(work, Plan::move_one))
}

/// `cp [-afnpruvT] [-t FOLDER] SOURCE… TARGET`.
pub(super) fn cp(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "a=archive r=recursive R=recursive p?preserve n=no-clobber u=update v=verbose \
                 T=no-target-directory t:target-directory f=force | d= P=no-dereference \
                 L=dereference x=one-file-system";
    let plan = Plan::read(work, "cp", table, args);
    plan.map_or(1, |plan| plan.each(work, Plan::copy))
}

impl Plan<'_> {
    fn move_one(&self, work: &mut Work<'_>, from: &[u8], to: &[u8]) -> FileResult {
        fits(work, from, to)?;
        let (one, other) = (quoted(from), quoted(to));
        work.files.rename(from, to).map_err(|error| match error {
            FileError::Within => {
                format!("cannot move {one} to a subdirectory of itself, {other}")
            }
            error => format!("cannot move {one} to {other}: {}", reason(error)),
        })?;
        if self.options.has("v") {
            let text = format!("renamed {one} -> {other}\n");
            work.out.extend(text.into_bytes());
        }
        Ok(())
    }

    fn copy(&self, work: &mut Work<'_>, from: &[u8], to: &[u8]) -> FileResult {
        if from == b"/dev/null" {
            return self.copy_one(work, from, to, &Entry::File(bytes::Bytes::new()));
        }
        if work.files.is_folder(from) && !self.options.has("arR") {
            let from = quoted(from);
            return Err(format!("-r not specified; omitting directory {from}"));
        }
        fits(work, from, to)?;
        if work.files.is_folder(from) && work.files.within(to, from) {
            let (from, to) = (quoted(from), quoted(to));
            return Err(format!(
                "cannot copy a directory, {from}, into itself, {to}"
            ));
        }
        let places = walk(work.files, from);
        for place in &places {
            let rest = &place.path[from.len()..];
            let rest = rest.strip_prefix(b"/").unwrap_or(rest);
            let to = if rest.is_empty() {
                to.to_vec()
            } else {
                join(to, rest)
            };
            let denied = |error| {
                let path = quoted(&place.path);
                format!("cannot open {path} for reading: {}", reason(error))
            };
            let entry = if place.folder {
                Entry::Folder
            } else {
                Entry::File(work.files.read(&place.path).map_err(denied)?)
            };
            self.copy_one(work, &place.path, &to, &entry)?;
        }
        // What comes into a folder changes its time.
        if self.options.has("ap") {
            for place in places.iter().filter(|place| place.folder) {
                let to = [to, &place.path[from.len()..]].concat();
                let changed = work.files.changed(&place.path);
                let _dated = changed.and_then(|changed| work.files.touch(&to, changed));
            }
        }
        Ok(())
    }

    fn copy_one(&self, work: &mut Work<'_>, from: &[u8], to: &[u8], entry: &Entry) -> FileResult {
        let new = !work.files.exists(to);
        let (what, made) = match entry {
            Entry::Folder if !new => ("", Ok(())),
            Entry::Folder => ("create directory", work.files.make_folder(to)),
            Entry::File(bytes) => {
                let mut written = work.files.write(to, bytes.clone());
                if written == Err(FileError::Denied) && self.options.has("f") {
                    // `-f` takes away what may not be written, and begins anew.
                    let gone = work.files.remove(to);
                    written = gone.and_then(|()| work.files.write(to, bytes.clone()));
                }
                ("create regular file", written)
            }
        };
        made.map_err(|error| {
            let error = match error {
                FileError::IsFolder if to.ends_with(b"/") => FileError::NotFolder,
                error => error,
            };
            format!("cannot {what} {}: {}", quoted(to), reason(error))
        })?;
        let keeps = self.options.has("ap");
        if let (true, Ok(rights)) = (new || keeps, work.files.rights(from)) {
            // Those that others may write stay with `-p` alone.
            let mask = if keeps { 0o7777 } else { 0o755 };
            let _set = work.files.set_rights(to, rights & mask);
        }
        if let (true, Ok(changed)) = (keeps, work.files.changed(from)) {
            let _dated = work.files.touch(to, changed);
        }
        if self.options.has("v") && (new || !matches!(entry, Entry::Folder)) {
            let text = format!("{} -> {}\n", quoted(from), quoted(to));
            work.out.extend(text.into_bytes());
        }
        Ok(())
    }
}
