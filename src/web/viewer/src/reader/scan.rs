//! Scans one database in stages: open it, estimate its contents, read it fully, and finally verify
//! its checksum.

use bytes::Bytes;
use database::{
    ByteRange, DatabaseReader, Digest, MissingBytes, Query, QueryResult, Report, SelectedFiles,
    Stage, Tail, unescape_key,
};
use js_sys::Date;
use web_sys::Blob;

use super::{
    open::{Files, OpenedDatabase, READ_CHUNK_BYTES},
    source::{BlobSource, FileUnreadable},
};
use crate::wire::LISTED_LEASES;

/// The minimum interval between progress messages to the main thread.
pub(super) const PROGRESS_INTERVAL_MS: f64 = 250.0;

/// The minimum ratio of reading time to the time spent building a report. Each report recomputes
/// all totals, so slow reports are sent less often.
const READ_TO_REPORT_TIME_RATIO: f64 = 16.0;

/// Values are hashed only for a comparison, because that reads the file again.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValueHashing {
    Unneeded,
    Running,
    Done,
}

pub(super) struct DatabaseScan {
    source: BlobSource,
    folder: SelectedFiles,
    /// The member's WAL files that have not been read yet.
    wal_files: Files,
    reading: DatabaseReader,
    /// The stage and checksum state in the last report, and the wall-clock time when the next
    /// report is due.
    last_report: Option<(Stage, Digest, f64)>,
    digest: Digest,
    value_hashing: ValueHashing,
    /// Whether the user stopped the scan, or the file became unreadable.
    stopped: bool,
    /// The ranges that must be loaded before the next step.
    wanted: Vec<ByteRange>,
}

impl DatabaseScan {
    pub(super) fn new(opened: OpenedDatabase) -> Self {
        Self {
            source: opened.source,
            folder: opened.folder,
            wal_files: opened.wal_files,
            reading: DatabaseReader::default(),
            last_report: None,
            digest: Digest::Unchecked,
            value_hashing: ValueHashing::Unneeded,
            stopped: false,
            wanted: Vec::new(),
        }
    }

    /// Stops the scan, so that the next call to `report_if_due` returns the final report.
    pub(super) const fn stop(&mut self) {
        self.stopped = true;
        self.last_report = None;
    }

    /// Returns the scan's result, or `None` if the database has not been read fully.
    pub(super) fn reader_if_complete(&self) -> Option<&DatabaseReader> {
        Some(&self.reading).filter(|reading| reading.stage() == Stage::Complete)
    }

    /// Adds the work that a comparison needs. Returns whether there is any.
    pub(super) fn prepare_comparison(&mut self) -> bool {
        if self.value_hashing == ValueHashing::Unneeded {
            self.value_hashing = ValueHashing::Running;
        }
        self.has_more_work()
    }

    /// Whether the scan still has pages, WAL files, a checksum or values to process.
    pub(super) fn has_more_work(&self) -> bool {
        !self.stopped
            && (self.reading.stage() != Stage::Complete
                || self.digest == Digest::Unchecked
                || self.value_hashing == ValueHashing::Running
                || !self.wal_files.is_empty())
    }

    /// Performs one step of the scan. Returns whether the time slice should end, because there is
    /// a result to report or there are ranges to load.
    pub(super) fn step(&mut self) -> bool {
        let before = self.reading.stage();
        if before == Stage::Complete && !self.wal_files.is_empty() {
            // The database is still usable if its WAL cannot be read.
            let _unread = self.replay_wal();
            self.last_report = None;
            return true;
        }
        let file = &mut self.source.file;
        let has_news = if before == Stage::Complete && self.digest != Digest::Unchecked {
            self.reading.hash_values(file).inspect(|is_done| {
                if *is_done {
                    self.value_hashing = ValueHashing::Done;
                }
            })
        } else if before == Stage::Complete {
            self.reading.check_digest(file).map(|(digest, _)| {
                self.digest = digest;
                digest != Digest::Unchecked
            })
        } else {
            self.reading.step(file).map(|stage| stage != before)
        };
        match has_news {
            Ok(has_news) => {
                file.clear_chunks();
                return has_news;
            }
            Err(MissingBytes::Wanted(ranges)) => self.wanted = ranges,
            Err(MissingBytes::Beyond) => self.stop(),
        }
        true
    }

    /// Returns the file and the ranges to pass to `source::read_ranges`, if the last step needs any.
    pub(super) fn take_wanted_ranges(&mut self) -> Option<(Blob, Vec<ByteRange>)> {
        let ranges = std::mem::take(&mut self.wanted);
        (!ranges.is_empty()).then(|| (self.source.blob().clone(), ranges))
    }

    /// Stores the ranges that were loaded from `blob` for the next step, or stops the scan if they
    /// were unreadable. Ignores them if the user has opened another file in the meantime.
    pub(super) fn add_chunks(
        &mut self,
        blob: &Blob,
        chunks: Result<Vec<(u64, Bytes)>, FileUnreadable>,
    ) {
        if blob != self.source.blob() {
            return;
        }
        match chunks {
            Ok(chunks) if !self.stopped => {
                for (from, chunk) in chunks {
                    self.source.file.add_chunk(from, chunk);
                }
            }
            Ok(_) => {}
            Err(_) => self.stop(),
        }
    }

    /// Applies the writes that are in the WAL but not yet in the database file. This happens, for
    /// example, when a member was killed.
    fn replay_wal(&mut self) -> Result<(), FileUnreadable> {
        let index = self.reading.consistent_index();
        let (mut log, files) = (Tail::after(index), std::mem::take(&mut self.wal_files));
        for path in self.folder.wal_files_after(index) {
            let blob = files
                .iter()
                .find(|(known, _)| known == path)
                .ok_or(FileUnreadable)?;
            let file = BlobSource::new(blob.1.clone());
            log.begin_file();
            let (mut from, mut wants_more) = (0, true);
            while from < file.file.bytes() && wants_more {
                let bytes = READ_CHUNK_BYTES.min(file.file.bytes() - from);
                wants_more = log.feed(&file.read(ByteRange { from, bytes })?);
                from += bytes;
            }
        }
        let reading = &mut self.reading;
        self.source
            .run_with_on_demand_reads(|file| reading.apply_wal(file, &log))
    }

    /// Returns a report if the stage or checksum state has changed, or if a periodic update is due.
    pub(super) fn report_if_due(&mut self, now: f64) -> Option<Report> {
        let progress = (self.reading.stage(), self.digest);
        if progress.0 == Stage::Closed {
            return None;
        }
        if let Some((stage, digest, until)) = self.last_report {
            let is_same = (stage, digest) == progress;
            if is_same && (progress.0 == Stage::Complete || now < until) {
                return None;
            }
        }
        let mut report = self.reading.report();
        if report.digest == Digest::Unchecked && self.has_more_work() {
            report.digest = Digest::Checking;
        }
        let leases = &mut report.leases;
        leases.sort_by_key(|lease| (lease.ends_at.unwrap_or(u64::MAX), lease.ttl_seconds));
        leases.truncate(LISTED_LEASES);
        let end = Date::now();
        let until = end + PROGRESS_INTERVAL_MS.max((end - now) * READ_TO_REPORT_TIME_RATIO);
        self.last_report = Some((progress.0, progress.1, until));
        Some(report)
    }

    /// Builds a standalone snapshot from the keys under a prefix.
    pub(super) fn build_excerpt_snapshot(&mut self, prefix: &str) -> Result<Bytes, FileUnreadable> {
        let Self {
            source, reading, ..
        } = self;
        let mut excerpt = reading.start_excerpt(&unescape_key(prefix));
        while !source.run_with_on_demand_reads(|file| excerpt.step(reading, file))? {}
        source.run_with_on_demand_reads(|file| excerpt.to_snapshot(reading, file))
    }

    /// Answers a query. Returns `None` if the file has become unreadable.
    pub(super) fn answer_query(&mut self, query: &Query) -> Option<QueryResult> {
        let reading = &mut self.reading;
        while !self
            .source
            .run_with_on_demand_reads(|file| reading.prepare_query(file, query))
            .ok()?
        {}
        self.source
            .run_with_on_demand_reads(|file| reading.run_query(file, query))
            .ok()
    }
}
