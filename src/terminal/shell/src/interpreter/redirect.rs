//! Where streams are turned to: files, texts, other streams, commands of their own.

use super::{
    builtins::lossy,
    hub::{End, Hub, Pipe, Source, Streams, Target},
    open::complaint,
    process::{Doing, Process},
};
use crate::grammar::{NAMED, Redirect, STREAMS};
use units::Files;

/// Bytes that one reads of a file without an end.
const ENDLESS_BYTES: usize = 64 * 1024;

/// Where bash shows what it reads of others.
const LENT: &str = "/dev/fd/";

impl Process {
    /// Does redirections, one after the other.
    pub(super) fn redirected(
        &mut self,
        hub: &mut Hub,
        files: &mut Files,
    ) -> Result<Streams, String> {
        let mut streams = self.streams;
        let mut picked = None;
        for (turn, text) in std::mem::take(&mut self.turns) {
            let number = |byte: u8| picked.filter(|_| byte == NAMED).unwrap_or(byte);
            match turn {
                // `{NAME}>`
                Redirect::Named(NAMED) => {
                    let free = streams.free().ok_or("too many open files")?;
                    picked = Some(free);
                    self.set(&lossy(&text), free.to_string(), hub, files);
                }
                Redirect::Named(stream) => {
                    let text = lossy(&text);
                    if text == "-" {
                        streams.set_end(number(stream), End::Closed);
                        continue;
                    }
                    let from = text.parse().ok().filter(|number| *number < STREAMS);
                    let end = from.map_or(End::Closed, |byte| streams.end(byte));
                    if end == End::Closed {
                        return Err(format!("{text}: Bad file descriptor"));
                    }
                    streams.set_end(number(stream), end);
                }
                Redirect::Text(stream) => {
                    let pipe = hub.pipe(Pipe::of(text, None));
                    streams.set_end(number(stream), End::Read(Source::Pipe(pipe)));
                }
                Redirect::Read(stream) => {
                    let end = self.source(&text, hub, files)?;
                    streams.set_end(number(stream), end);
                }
                Redirect::Update(stream) => {
                    if !files.exists(&text) {
                        hub.open(&text, false, files)
                            .map_err(|why| complaint(&text, why))?;
                    }
                    let end = self.source(&text, hub, files)?;
                    streams.set_end(number(stream), end);
                }
                Redirect::Write(stream, append) => {
                    let end = match self.aimed.take() {
                        Some(end) => end,
                        None => {
                            let opened = hub.open(&text, append, files);
                            End::Write(opened.map_err(|why| complaint(&text, why))?)
                        }
                    };
                    streams.set_end(number(stream), end);
                }
                Redirect::Same(one, other) => {
                    let end = streams.end(other);
                    if end == End::Closed {
                        return Err(format!("{other}: Bad file descriptor"));
                    }
                    streams.set_end(number(one), end);
                }
                Redirect::Close(stream) => streams.set_end(number(stream), End::Closed),
            }
        }
        Ok(streams)
    }

    /// What a file holds, to be read from its beginning.
    fn source(&mut self, path: &[u8], hub: &mut Hub, files: &mut Files) -> Result<End, String> {
        if let Some(end) = self.aimed.take() {
            return Ok(end);
        }
        let pipe = match path {
            b"/dev/null" => return Ok(End::Read(Source::Nothing)),
            b"/dev/stdin" | b"/dev/tty" => return Ok(End::Read(self.streams.input)),
            b"/dev/urandom" => {
                let chance = (0..ENDLESS_BYTES / 8).map(|_| hub.chance.next_u64());
                Pipe::of(chance.flat_map(u64::to_le_bytes).collect(), None)
            }
            _ => {
                hub.flush(files);
                let bytes = files.read(path).map_err(|why| complaint(path, why))?;
                Pipe::of(bytes.to_vec(), Some(bytes.len()))
            }
        };
        Ok(End::Read(Source::Pipe(hub.pipe(pipe))))
    }

    /// `<(…)` and `>(…)`, whose steps go up to there.
    pub(super) fn lend(
        &mut self,
        end: usize,
        [written, named]: [bool; 2],
        hub: &mut Hub,
        files: &mut Files,
    ) {
        let begin = std::mem::replace(&mut self.at, end);
        let path = format!("{LENT}{}", 63_usize.saturating_sub(self.lent.len()));
        let pipe = hub.pipe(Pipe::default());
        let mut streams = self.streams;
        match (written, named) {
            (true, _) => streams.to[0] = Target::Pipe(pipe),
            (false, false) => streams.input = Source::Pipe(pipe),
            (false, true) => {
                // It reads once the program has written.
                files.write(path.as_bytes(), Vec::new()).ok();
                self.drains.push((path.clone().into_bytes(), begin));
            }
        }
        if named {
            self.lent.push((path.clone().into_bytes(), false));
            if written {
                let child = self.fork(hub, begin, streams);
                let quoting = None;
                self.doing = Doing::Capture {
                    child,
                    pipe,
                    quoting,
                };
                return;
            }
        } else {
            self.fork(hub, begin, streams);
            self.aimed = Some(match written {
                true => End::Read(Source::Pipe(pipe)),
                false => End::Write(Target::Pipe(pipe)),
            });
        }
        self.top().add(path.as_bytes(), true);
    }

    /// What a command of `<(…)` printed becomes a file, whose name is the word.
    pub(super) fn lent_file(&mut self, text: Vec<u8>, files: &mut Files) {
        if let Some((path, _)) = self.lent.last().cloned() {
            files.write(&path, text).ok();
            self.top().add(&path, true);
        }
    }

    /// What was written into `>(…)` is read by its steps.
    pub(super) fn drain(&mut self, hub: &mut Hub, files: &mut Files) {
        hub.flush(files);
        let mut children = Vec::new();
        for (path, begin) in std::mem::take(&mut self.drains) {
            let text = files.read(&path).unwrap_or_default();
            let pipe = hub.pipe(Pipe::of(text.to_vec(), None));
            let streams = Streams {
                input: Source::Pipe(pipe),
                ..self.streams
            };
            children.push(self.fork(hub, begin, streams));
        }
        self.doing = Doing::Children(children);
    }

    /// Takes back the files whose program has run.
    pub(super) fn close_lent(&mut self, all: bool, files: &mut Files) {
        self.lent.retain_mut(|(path, used)| {
            let gone = all || std::mem::replace(used, true);
            if gone {
                files.remove(path).ok();
            }
            !gone
        });
    }
}
