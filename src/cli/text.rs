//! Reads text from files and standard input, in the encodings that editors save.

use std::{
    collections::VecDeque,
    fs::File,
    io::{self, BufRead, Read},
    path::Path,
};

use anyhow::{Context as _, Result, bail};

use session::{MAX_SNAPSHOT_BYTES, Session, script::Playback};
use units::{Say as _, Speech, decode_text_file, strip_ansi_escapes};

/// The size limit of an article, a lesson, a shell script or a submission. It is also the app's.
pub(super) const MAX_TEXT_BYTES: u64 = 16 << 20;

/// The size limit of a session script. Earlier servers wrote far larger ones than the app opens.
const MAX_SCRIPT_BYTES: u64 = 1 << 30;

fn too_large(limit: u64) -> io::Error {
    let message = format!(
        "the input is larger than {} MiB, which is the limit",
        limit >> 20
    );
    io::Error::new(io::ErrorKind::FileTooLarge, message)
}

/// Reads all of `input`, or fails as soon as it exceeds `limit` bytes.
pub(super) fn read_limited(input: impl Read, limit: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if input.take(limit + 1).read_to_end(&mut bytes)? as u64 > limit {
        return Err(too_large(limit));
    }
    Ok(bytes)
}

/// Reads a file of at most `limit` bytes. A larger regular file is rejected without being read.
pub(super) fn read_bytes(path: impl AsRef<Path>, limit: u64) -> io::Result<Vec<u8>> {
    let file = File::open(path)?;
    if file.metadata()?.len() > limit {
        return Err(too_large(limit));
    }
    read_limited(file, limit)
}

/// Reads a nonempty text file, without its BOM and ANSI color codes.
pub(super) fn read_file(path: &str) -> Result<String> {
    decode(&read_bytes(path, MAX_TEXT_BYTES)?)
}

/// Like [`read_file`], for a session script.
pub(super) fn read_script(path: &str) -> Result<String> {
    decode(&read_bytes(path, MAX_SCRIPT_BYTES)?)
}

fn decode(bytes: &[u8]) -> Result<String> {
    let text = decode_text_file(bytes)?;
    if text.trim().is_empty() {
        bail!("the file is empty");
    }
    Ok(strip_ansi_escapes(&text).into_owned())
}

/// Replays a session script. Snapshot files that it refers to are looked up in its directory.
pub(super) fn replay_script(path: &str, text: &str) -> Result<Session> {
    let mut playback = Playback::new(text)?;
    let borrowed = playback.script().borrowed_files();
    let names = borrowed.filter_map(|file| Path::new(&file.path).file_name());
    let paths = names.map(|name| Path::new(path).with_file_name(name));
    for path in paths.collect::<Vec<_>>() {
        match read_bytes(&path, MAX_SNAPSHOT_BYTES) {
            Ok(file) => drop(playback.supply_file(&file.into())),
            // The replay reports the missing file with its line number.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => bail!("{}: {error}", path.display()),
        }
    }
    warn_about_script(path, &playback);
    while !playback.play_next_events(u64::MAX)? {}
    let session = playback.into_session();
    if let Some(earlier) = session.earlier_release() {
        super::output::errln!("{path}: note: {}", earlier.say(Speech::ENGLISH));
    }
    Ok(session)
}

pub(super) fn warn_about_script(path: &str, playback: &Playback) {
    if let Some(line) = playback.unfinished_at() {
        super::output::errln!(
            "{path}: warning: the script has no end line, so it may have been cut off at line {line}. \
             If it is complete, add a last line such as: end +1000"
        );
    }
}

/// Yields each line of standard input as soon as it arrives, or an error if the input is not text.
pub(super) struct TextLines<R> {
    input: R,
    pending: VecDeque<String>,
    has_read_input: bool,
}

impl<R: BufRead> TextLines<R> {
    pub(super) const fn new(input: R) -> Self {
        Self {
            input,
            pending: VecDeque::new(),
            has_read_input: false,
        }
    }

    pub(super) fn warn_if_empty(&self) {
        if !self.has_read_input {
            super::output::error("standard input is empty, so there is nothing to run");
        }
    }

    fn fill_pending(&mut self) -> Result<()> {
        let mut bytes = Vec::new();
        // UTF-16 cannot be split at newline bytes, so it is read all at once.
        let first = self.input.fill_buf()?;
        let has_bom = first.starts_with(b"\xff\xfe") || first.starts_with(b"\xfe\xff");
        if !self.has_read_input && has_bom {
            bytes = read_limited(&mut self.input, MAX_TEXT_BYTES)?;
        } else if (&mut self.input)
            .take(MAX_TEXT_BYTES + 1)
            .read_until(b'\n', &mut bytes)? as u64
            > MAX_TEXT_BYTES
        {
            bail!(
                "a line is longer than {} MiB, which is the limit",
                MAX_TEXT_BYTES >> 20
            );
        }
        self.has_read_input |= !bytes.is_empty();
        let text = decode_text_file(&bytes).context("standard input")?;
        self.pending.extend(text.lines().map(str::to_owned));
        Ok(())
    }
}

impl<R: BufRead> Iterator for TextLines<R> {
    type Item = Result<String>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.pending.is_empty()
            && let Err(error) = self.fill_pending()
        {
            return Some(Err(error));
        }
        self.pending.pop_front().map(Ok)
    }
}
