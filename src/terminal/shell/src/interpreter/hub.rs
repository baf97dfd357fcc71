//! What the processes of a script share: pipes, files that are written to, the numbers of what they
//! asked the world.

use std::collections::{BTreeMap, BTreeSet};

use super::open::Open;
use super::process::Process;
use crate::grammar::STREAMS;
use ctl::job::{Effect, Event, Launch, Output, Signal};
use units::{FileError, Files, Rng, StateHash};

/// Bytes that wait in a pipe before its writer waits too.
const WAITING_MAX: usize = 1 << 20;

/// Bytes that one pipe carries in all: what gathers them would take all memory.
const CARRIED_MAX: usize = 64 << 20;

/// Where a process reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Screen,
    Pipe(u32),
    Nothing,
}

/// Where a process writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Screen(Output),
    Pipe(u32),
    File(u32),
    Nowhere,
}

/// What a stream's number stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Closed,
    Read(Source),
    Write(Target),
}

/// The streams of a process: standard input, output and error, and those above.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Streams {
    pub(super) input: Source,
    pub(super) to: [Target; 2],
    pub(super) more: [End; STREAMS as usize - 3],
}

impl Streams {
    pub(super) const SCREEN: Self = Self {
        input: Source::Screen,
        to: [Target::Screen(Output::Out), Target::Screen(Output::Err)],
        more: [End::Closed; STREAMS as usize - 3],
    };

    pub(super) fn end(&self, stream: u8) -> End {
        match stream {
            0 => End::Read(self.input),
            1 | 2 => End::Write(self.to[usize::from(stream) - 1]),
            _ => {
                let more = self.more.get(usize::from(stream) - 3);
                more.copied().unwrap_or(End::Closed)
            }
        }
    }

    pub(super) fn set_end(&mut self, stream: u8, end: End) {
        match (stream, end) {
            (0, End::Read(source)) => self.input = source,
            (0, _) => self.input = Source::Nothing,
            (1 | 2, End::Write(target)) => self.to[usize::from(stream) - 1] = target,
            (1 | 2, _) => self.to[usize::from(stream) - 1] = Target::Nowhere,
            _ => {
                if let Some(more) = self.more.get_mut(usize::from(stream) - 3) {
                    *more = end;
                }
            }
        }
    }

    /// A number that is free, from 10 on as bash has it.
    pub(super) fn free(&self) -> Option<u8> {
        (10..STREAMS).find(|byte| self.end(*byte) == End::Closed)
    }

    fn ends(&self) -> impl Iterator<Item = End> {
        (0..STREAMS).map(|byte| self.end(byte))
    }
}

/// Where what is read ends: behind this byte, or after so many letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Until {
    pub(super) end: Option<u8>,
    pub(super) letters: usize,
}

impl Until {
    pub(super) const LINE: Self = Self {
        end: Some(b'\n'),
        letters: usize::MAX,
    };

    /// How much of a text that is, and how much is used up, if it is there.
    fn of(self, text: &[u8]) -> Option<(usize, usize)> {
        let end = self
            .end
            .and_then(|end| text.iter().position(|byte| *byte == end));
        let mut length = 0;
        for _ in 0..self.letters.min(text.len() + 1) {
            if end.is_some_and(|end| length >= end) {
                return end.map(|end| (end, end + 1));
            }
            length += match text.get(length)? {
                0xc0..0xe0 => 2,
                0xe0..0xf0 => 3,
                0xf0.. => 4,
                _ => 1,
            };
        }
        (length <= text.len()).then_some((length, length))
    }
}

/// Bytes on their way.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pipe {
    bytes: Vec<u8>,
    /// Where what was not read begins.
    from: usize,
    /// Up to where no newline stands.
    seen: usize,
    carried: usize,
    /// The size of the file that it is.
    pub(super) size: Option<usize>,
}

impl Pipe {
    pub(super) fn of(bytes: Vec<u8>, size: Option<usize>) -> Self {
        Self {
            bytes,
            size,
            ..Self::default()
        }
    }

    pub(super) fn add(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
        self.carried += bytes.len();
    }

    const fn waiting(&self) -> usize {
        self.bytes.len() - self.from
    }

    /// What is wanted, or the end if nothing more comes.
    fn take(&mut self, until: Until, over: bool) -> Option<Event> {
        if until != Until::LINE {
            let Some((length, taken)) = until.of(&self.bytes[self.from..]) else {
                return over.then(|| Event::EndOfInput { rest: self.rest() });
            };
            let text = self.bytes[self.from..self.from + length].to_vec();
            self.from += taken;
            return Some(Event::Line(text));
        }
        let from = self.seen.max(self.from);
        let newline = self.bytes[from..].iter().position(|byte| *byte == b'\n');
        let Some(length) = newline else {
            self.seen = self.bytes.len();
            return over.then(|| Event::EndOfInput { rest: self.rest() });
        };
        let line = self.bytes[self.from..from + length].to_vec();
        self.from = from + length + 1;
        if self.from > WAITING_MAX {
            self.bytes.drain(..self.from);
            (self.from, self.seen) = (0, 0);
        }
        Some(Event::Line(line))
    }

    /// All that was not read.
    pub(super) fn rest(&mut self) -> Vec<u8> {
        let rest = self.bytes.split_off(self.from);
        self.bytes.clear();
        (self.from, self.seen) = (0, 0);
        rest
    }
}

/// Who asked for what.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Routes {
    last: u32,
    /// The world's number to the process and its job's own.
    known: BTreeMap<u32, (u32, u32)>,
    numbers: BTreeMap<(u32, u32), u32>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Hub {
    pub(super) pipes: BTreeMap<u32, Pipe>,
    files: BTreeMap<u32, Open>,
    routes: Routes,
    last: u32,
    /// What was typed and not read yet, and whether that is all.
    pub(super) typed: Pipe,
    pub(super) typed_all: bool,
    /// Pipes that somebody reads, and those that somebody writes.
    readers: BTreeSet<u32>,
    writers: BTreeSet<u32>,
    /// What the world is asked for.
    pub(super) wanted: Vec<Effect>,
    pub(super) born: Vec<Process>,
    /// How children ended that somebody may ask for.
    pub(super) ended: BTreeMap<u32, i32>,
    /// What programs are started with.
    pub(super) launch: Launch,
    pub(super) chance: Rng,
    /// All programs begin with the same chance, that of their line.
    pub(super) alike: bool,
    /// Processes at work.
    pub(super) count: usize,
    /// What `kill` asked for.
    pub(super) kills: Vec<(u64, Signal)>,
    /// The number of the run, which tells its processes from those of others.
    run: u64,
}

/// Where `exec` has turned a stream to, from one line to the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Kept {
    Closed,
    Screen(Output),
    /// What is left to read.
    Text(Vec<u8>),
    File(Vec<u8>),
}

impl Hub {
    /// The streams that are not where a shell has them at first.
    pub(super) fn keep(&self, streams: &Streams) -> Vec<(u8, Kept)> {
        let turned = (0..STREAMS).filter(|byte| streams.end(*byte) != Streams::SCREEN.end(*byte));
        let kept = turned.map(|stream| {
            let end = match streams.end(stream) {
                End::Write(Target::Screen(output)) => Kept::Screen(output),
                End::Write(Target::File(file)) => match self.files.get(&file) {
                    Some(open) => Kept::File(open.path.clone()),
                    None => Kept::Closed,
                },
                End::Read(Source::Pipe(pipe)) => match self.pipes.get(&pipe) {
                    Some(pipe) => Kept::Text(pipe.bytes[pipe.from..].to_vec()),
                    None => Kept::Closed,
                },
                _ => Kept::Closed,
            };
            (stream, end)
        });
        kept.collect()
    }

    /// The streams as lines before have turned them.
    pub(super) fn streams(&mut self, kept: &[(u8, Kept)], files: &mut Files) -> Streams {
        let mut streams = Streams::SCREEN;
        for (stream, kept) in kept {
            let end = match kept {
                Kept::Closed => End::Closed,
                Kept::Screen(output) => End::Write(Target::Screen(*output)),
                Kept::Text(text) => {
                    let pipe = self.pipe(Pipe::of(text.clone(), None));
                    End::Read(Source::Pipe(pipe))
                }
                Kept::File(path) => match self.open(path, true, files) {
                    Ok(target) => End::Write(target),
                    Err(_) => End::Closed,
                },
            };
            streams.set_end(*stream, end);
        }
        streams
    }

    pub(super) fn new(launch: Launch, run: u64) -> Self {
        Self {
            pipes: BTreeMap::new(),
            files: BTreeMap::new(),
            routes: Routes::default(),
            last: 0,
            typed: Pipe::default(),
            typed_all: false,
            readers: BTreeSet::new(),
            writers: BTreeSet::new(),
            wanted: Vec::new(),
            born: Vec::new(),
            ended: BTreeMap::new(),
            chance: Rng::new(launch.chance),
            alike: false,
            launch,
            count: 1,
            kills: Vec::new(),
            run,
        }
    }

    /// A number that nothing here has had.
    pub(super) const fn number(&mut self) -> u32 {
        self.last += 1;
        self.last
    }

    /// What `$!` shows of a process.
    pub(super) fn shown(&self, process: u32) -> u64 {
        (self.run + 1) * 100_000 + u64::from(process % 100_000)
    }

    /// The process that it shows, if it is one of this script's.
    pub(super) fn own(&self, shown: u64) -> Option<u32> {
        (shown / 100_000 == self.run + 1).then_some((shown % 100_000) as u32)
    }

    pub(super) fn pipe(&mut self, pipe: Pipe) -> u32 {
        let number = self.number();
        self.pipes.insert(number, pipe);
        number
    }

    /// Looks who reads and writes what, and closes what nobody knows any more.
    pub(super) fn look(&mut self, processes: &[Process], files: &mut Files) {
        (self.readers, self.writers) = (BTreeSet::new(), BTreeSet::new());
        let mut opened = BTreeSet::new();
        for process in processes.iter().chain(&self.born) {
            self.readers.extend(process.captures());
            for end in process
                .streams()
                .flat_map(|stream| stream.ends().collect::<Vec<_>>())
            {
                match end {
                    End::Read(Source::Pipe(pipe)) => drop(self.readers.insert(pipe)),
                    End::Write(Target::Pipe(pipe)) => drop(self.writers.insert(pipe)),
                    End::Write(Target::File(file)) => drop(opened.insert(file)),
                    End::Read(_) | End::Write(_) | End::Closed => {}
                }
            }
        }
        let (readers, writers) = (&self.readers, &self.writers);
        self.pipes
            .retain(|pipe, _| readers.contains(pipe) || writers.contains(pipe));
        if self.files.len() > opened.len() {
            self.flush(files);
            self.files.retain(|file, _| opened.contains(file));
        }
        self.count = processes.len();
    }

    /// Writes out what waits to be written to files.
    pub(super) fn flush(&mut self, files: &mut Files) {
        let failures = self.files.values_mut().filter_map(|file| file.flush(files));
        self.wanted.extend(failures);
    }

    /// Opens a file to write to.
    pub(super) fn open(
        &mut self,
        path: &[u8],
        append: bool,
        files: &mut Files,
    ) -> Result<Target, FileError> {
        match path {
            b"/dev/null" => return Ok(Target::Nowhere),
            b"/dev/tty" => return Ok(Target::Screen(Output::Out)),
            _ => {}
        }
        self.flush(files);
        let open = Open::new(path, append, files)?;
        let number = self.number();
        self.files.insert(number, open);
        Ok(Target::File(number))
    }

    /// Writes; false where nobody reads any more, or too much has gathered.
    pub(super) fn write(&mut self, to: Target, text: Vec<u8>, files: &mut Files) -> bool {
        match to {
            _ if text.is_empty() => {}
            Target::Nowhere => {}
            Target::Screen(to) => match self.wanted.last_mut() {
                Some(Effect::Print {
                    to: last,
                    text: all,
                }) if *last == to => all.extend(text),
                _ => self.wanted.push(Effect::Print { to, text }),
            },
            Target::File(file) => {
                let file = self.files.get_mut(&file);
                self.wanted
                    .extend(file.and_then(|file| file.write(&text, files)));
            }
            Target::Pipe(number) => {
                let read = self.readers.contains(&number);
                let Some(pipe) = self.pipes.get_mut(&number).filter(|_| read) else {
                    return false;
                };
                pipe.add(&text);
                return pipe.carried <= CARRIED_MAX;
            }
        }
        true
    }

    /// Whether a writer has to wait until somebody has read.
    pub(super) fn is_full(&self, streams: &Streams) -> bool {
        let full = |to: &Target| match to {
            Target::Pipe(pipe) => {
                let pipe = self.pipes.get(pipe);
                pipe.is_some_and(|pipe| pipe.waiting() > WAITING_MAX)
            }
            _ => false,
        };
        streams.to.iter().any(full)
    }

    /// The next line from a source, if it is there.
    pub(super) fn read(&mut self, source: Source) -> Option<Event> {
        self.read_until(source, Until::LINE)
    }

    /// What comes next from a source, if it is there.
    pub(super) fn read_until(&mut self, source: Source, until: Until) -> Option<Event> {
        match source {
            Source::Screen => self.typed.take(until, self.typed_all),
            Source::Pipe(number) => {
                let over = !self.writers.contains(&number);
                match self.pipes.get_mut(&number) {
                    Some(pipe) => pipe.take(until, over),
                    None => Some(Event::EndOfInput { rest: Vec::new() }),
                }
            }
            Source::Nothing => Some(Event::EndOfInput { rest: Vec::new() }),
        }
    }

    /// The world's number for what a job asks.
    pub(super) fn route(&mut self, process: u32, own: u32) -> u32 {
        let routes = &mut self.routes;
        if let Some(number) = routes.numbers.get(&(process, own)) {
            return *number;
        }
        routes.last = routes.last.wrapping_add(1);
        routes.known.insert(routes.last, (process, own));
        routes.numbers.insert((process, own), routes.last);
        routes.last
    }

    /// Whose number that is; `once` it is used up.
    pub(super) fn routed(&mut self, number: u32, once: bool) -> Option<(u32, u32)> {
        let found = *self.routes.known.get(&number)?;
        if once {
            self.routes.known.remove(&number);
            self.routes.numbers.remove(&found);
        }
        Some(found)
    }

    /// A job is over, and with it all that it asked.
    pub(super) fn forget(&mut self, process: u32) {
        self.routes.known.retain(|_, pair| pair.0 != process);
        self.routes.numbers.retain(|number, _| number.0 != process);
    }

    pub(super) fn fold(&self, hash: &mut StateHash) {
        for (number, pipe) in &self.pipes {
            hash.u64(u64::from(*number)).bytes(&pipe.bytes[pipe.from..]);
        }
        hash.bytes(&self.typed.bytes[self.typed.from..]);
        hash.u64(self.chance.state()).u64(u64::from(self.last));
        hash.u64(u64::from(self.routes.last));
    }
}
