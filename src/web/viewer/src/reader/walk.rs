//! One database on its way: opened, estimated, read whole, and at last held against its digest.

use bytes::Bytes;
use database::{Answer, Ask, Digest, Folder, Reading, Report, Span, Stage, Tail, from_text};
use js_sys::Date;

use super::{
    open::{Files, Opened, PIECE},
    source::{Gone, Source},
};
use crate::wire::LISTED_LEASES;

/// So often the page hears how far it is.
pub(super) const NEWS_MS: f64 = 250.0;

/// For each report all sums are drawn up: reading gets so many times as long.
const READS: f64 = 16.0;

pub(super) struct Walk {
    source: Source,
    folder: Folder,
    /// The files of its member's log, until they are read.
    logs: Files,
    reading: Reading,
    /// What was told last: how far it was then, and until when that will do.
    told: Option<(Stage, Digest, f64)>,
    digest: Digest,
    /// Nobody wants it read on, or it can't be.
    stopped: bool,
}

impl Walk {
    pub(super) fn new(opened: Opened) -> Self {
        Self {
            source: opened.source,
            folder: opened.folder,
            logs: opened.logs,
            reading: Reading::default(),
            told: None,
            digest: Digest::Unchecked,
            stopped: false,
        }
    }

    /// Reads no further, which the page should hear.
    pub(super) const fn stop(&mut self) {
        self.stopped = true;
        self.told = None;
    }

    /// The database, if it was read whole.
    pub(super) fn read(&self) -> Option<&Reading> {
        Some(&self.reading).filter(|reading| reading.stage() == Stage::Complete)
    }

    /// Whether there is more to read.
    pub(super) fn goes_on(&self) -> bool {
        !self.stopped
            && (self.reading.stage() != Stage::Complete
                || self.digest == Digest::Unchecked
                || !self.logs.is_empty())
    }

    /// Reads on; whether that brought something worth telling at once.
    pub(super) fn step(&mut self) -> bool {
        let before = self.reading.stage();
        if before == Stage::Complete && !self.logs.is_empty() {
            // Without its log a database is still what it is.
            let _unread = self.add_log();
            self.told = None;
            return true;
        }
        let reading = &mut self.reading;
        if before == Stage::Complete {
            match self.source.ask(|file| reading.check(file)) {
                Ok((digest, _)) => self.digest = digest,
                Err(_) => self.stop(),
            }
            return self.digest != Digest::Unchecked;
        }
        match self.source.ask(|file| reading.step(file)) {
            Ok(stage) => stage != before,
            Err(_) => {
                self.stop();
                true
            }
        }
    }

    /// Adds the last writes, which a killed member's database lacks.
    fn add_log(&mut self) -> Result<(), Gone> {
        let index = self.reading.consistent_index();
        let (mut log, files) = (Tail::after(index), std::mem::take(&mut self.logs));
        for path in self.folder.logs_behind(index) {
            let blob = files.iter().find(|(known, _)| known == path).ok_or(Gone)?;
            let file = Source::new(blob.1.clone());
            log.begin_file();
            let (mut from, mut goes_on) = (0, true);
            while from < file.file.bytes() && goes_on {
                let bytes = PIECE.min(file.file.bytes() - from);
                goes_on = log.add(&file.read(Span { from, bytes })?);
                from += bytes;
            }
        }
        let reading = &mut self.reading;
        self.source.ask(|file| reading.add_log(file, &log))
    }

    /// What is known by now, if the page should hear of it.
    pub(super) fn news(&mut self, now: f64) -> Option<Report> {
        let here = (self.reading.stage(), self.digest);
        if here.0 == Stage::Closed {
            return None;
        }
        if let Some((stage, digest, until)) = self.told {
            let is_same = (stage, digest) == here;
            if is_same && (here.0 == Stage::Complete || now < until) {
                return None;
            }
        }
        let mut report = self.reading.report();
        if report.digest == Digest::Unchecked && self.goes_on() {
            report.digest = Digest::Checking;
        }
        let leases = &mut report.leases;
        leases.sort_by_key(|lease| (lease.ends_at.unwrap_or(u64::MAX), lease.ttl_seconds));
        leases.truncate(LISTED_LEASES);
        let end = Date::now();
        let until = end + NEWS_MS.max((end - now) * READS);
        self.told = Some((here.0, here.1, until));
        Some(report)
    }

    /// The part below a prefix, as a snapshot of its own.
    pub(super) fn excerpt(&mut self, prefix: &str) -> Result<Bytes, Gone> {
        let Self {
            source, reading, ..
        } = self;
        let mut excerpt = reading.excerpt(&from_text(prefix));
        while !source.ask(|file| excerpt.step(reading, file))? {}
        source.ask(|file| excerpt.snapshot(reading, file))
    }

    /// None where the file is gone.
    pub(super) fn answer(&mut self, ask: &Ask) -> Option<Answer> {
        let reading = &mut self.reading;
        while !self.source.ask(|file| reading.prepare(file, ask)).ok()? {}
        self.source.ask(|file| reading.answer(file, ask)).ok()
    }
}
