//! The reader worker's request loop. It works in short time slices, so that no request waits long.

use std::{cell::RefCell, mem, rc::Rc};

use database::{ByteRange, DatabaseReader, compare};
use gloo::timers::callback::Timeout;
use js_sys::{Array, Date, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::spawn_local;
use web_sys::Blob;

use super::{
    open::{BilingualMessage, OpenedDatabase, OpenedInput, in_both_languages, open_input},
    scan::{DatabaseScan, PROGRESS_INTERVAL_MS},
    source::read_ranges,
    unpack::{Extraction, to_blob},
};
use crate::{
    strings::ViewerText,
    wire::{ReaderMessage, ReaderRequest},
};

/// The wall-clock length of one slice of background work.
const TIME_SLICE_MS: f64 = 60.0;

/// The state of one opened input.
enum DatabaseSlot {
    /// The input was not a database, or its extraction was canceled.
    Rejected,
    Extracting {
        unpacking: Box<Extraction>,
        /// The wall-clock time of the last progress message, in milliseconds.
        last_progress_ms: f64,
    },
    Scanning(Box<DatabaseScan>),
}

impl DatabaseSlot {
    const fn scan_mut(&mut self) -> Option<&mut DatabaseScan> {
        match self {
            Self::Scanning(scan) => Some(scan),
            _ => None,
        }
    }
}

/// The worker's state: all opened databases, indexed from 0.
#[derive(Default)]
struct ReaderState {
    slots: Vec<DatabaseSlot>,
    /// Whether the next time slice is already scheduled.
    is_work_scheduled: bool,
    /// The indexes of the databases that were compared last.
    last_compared: Option<[usize; 2]>,
}

impl ReaderState {
    fn handle_request(&mut self, request: ReaderRequest, files: &Array) {
        match request {
            ReaderRequest::Open { paths } => {
                let database = self.slots.len();
                self.slots.push(match open_input(&paths, files) {
                    Ok(OpenedInput::Database(opened)) => start_scan(database, opened),
                    Ok(OpenedInput::Archive(unpacking)) => DatabaseSlot::Extracting {
                        unpacking,
                        last_progress_ms: 0.0,
                    },
                    Err(reason) => reject_input(database, reason),
                });
            }
            ReaderRequest::Ask {
                id,
                database,
                ask: query,
            } => {
                let scan = self
                    .slots
                    .get_mut(database)
                    .and_then(DatabaseSlot::scan_mut);
                if let Some(answer) = scan.and_then(|scan| scan.answer_query(&query)) {
                    post_message(&ReaderMessage::Answer { id, answer }, &JsValue::NULL);
                }
            }
            ReaderRequest::Excerpt {
                id,
                database,
                prefix,
            } => {
                let scan = self
                    .slots
                    .get_mut(database)
                    .and_then(DatabaseSlot::scan_mut);
                let excerpt = scan.and_then(|scan| scan.build_excerpt_snapshot(&prefix).ok());
                let excerpt = excerpt.map_or(JsValue::NULL, |bytes| to_blob(&bytes));
                post_message(&ReaderMessage::Excerpt { id }, &excerpt);
            }
            ReaderRequest::Stop { database } => match self.slots.get_mut(database) {
                Some(DatabaseSlot::Scanning(scan)) => {
                    scan.stop();
                    post_report(database, scan);
                }
                Some(slot @ DatabaseSlot::Extracting { .. }) => {
                    *slot =
                        reject_input(database, in_both_languages(&ViewerText::ExtractionCanceled));
                }
                Some(DatabaseSlot::Rejected) | None => {}
            },
        }
    }

    /// Starts hashing the values of the last two fully read databases. Returns whether that is still to do.
    fn prepare_comparison(&mut self) -> bool {
        let scans = self
            .slots
            .iter_mut()
            .rev()
            .filter_map(DatabaseSlot::scan_mut);
        let mut read = scans.filter(|scan| scan.reader_if_complete().is_some());
        match (read.next(), read.next()) {
            (Some(one), Some(other)) => one.prepare_comparison() | other.prepare_comparison(),
            _ => false,
        }
    }

    /// Compares the last two fully read databases and posts the result, unless they have already
    /// been compared.
    fn compare_last_two_databases(&mut self) {
        let all = self.slots.iter().enumerate();
        let read = all.filter_map(|(database, slot)| match slot {
            DatabaseSlot::Scanning(scan) => Some((database, scan.reader_if_complete()?)),
            _ => None,
        });
        let read: Vec<(usize, &DatabaseReader)> = read.collect();
        let [.., one, other] = &read[..] else {
            return;
        };
        // The database with the lower revision is the baseline, whichever was opened first.
        let is_older = one.1.report().revision <= other.1.report().revision;
        let (old, new) = if is_older { (one, other) } else { (other, one) };
        let databases = [old.0, new.0];
        if self.last_compared == Some(databases) {
            return;
        }
        let comparison = Box::new(compare(old.1, new.1));
        self.last_compared = Some(databases);
        let message = ReaderMessage::Compared {
            databases,
            comparison,
        };
        post_message(&message, &JsValue::NULL);
    }

    /// Extracts an archive for one time slice. Returns `false` if there is nothing to extract.
    fn run_extraction_slice(&mut self) -> bool {
        let mut all = self.slots.iter_mut().enumerate();
        let is_extracting = |slot: &DatabaseSlot| matches!(slot, DatabaseSlot::Extracting { .. });
        let Some((database, slot)) = all.find(|(_, slot)| is_extracting(slot)) else {
            return false;
        };
        let DatabaseSlot::Extracting {
            unpacking,
            last_progress_ms,
        } = slot
        else {
            return false;
        };
        let deadline = Date::now() + TIME_SLICE_MS;
        let mut step = Ok(false);
        while step == Ok(false) && Date::now() < deadline {
            step = unpacking.step();
        }
        match step {
            Ok(true) => {
                if let DatabaseSlot::Extracting { unpacking, .. } =
                    mem::replace(slot, DatabaseSlot::Rejected)
                {
                    *slot = match unpacking.finish() {
                        Ok(unpacked) => {
                            if let Some(reason) = unpacked.damage {
                                post_message(
                                    &ReaderMessage::Damaged {
                                        database,
                                        why: reason,
                                    },
                                    &JsValue::NULL,
                                );
                            }
                            start_scan(database, unpacked.opened)
                        }
                        Err(reason) => reject_input(database, reason),
                    };
                }
            }
            Ok(false) if *last_progress_ms + PROGRESS_INTERVAL_MS < deadline => {
                *last_progress_ms = deadline;
                let (read, total) = unpacking.progress();
                let progress = ReaderMessage::Unpacks {
                    database,
                    read,
                    of: total,
                };
                post_message(&progress, &JsValue::NULL);
            }
            Ok(false) => {}
            Err(reason) => *slot = reject_input(database, reason),
        }
        true
    }

    /// Extracts or reads for one time slice and posts the progress. Returns `false` if no work was
    /// left.
    fn run_time_slice(&mut self) -> bool {
        if self.run_extraction_slice() {
            return true;
        }
        let next = self.slots.iter_mut().enumerate();
        let mut next = next.filter_map(|(database, slot)| Some((database, slot.scan_mut()?)));
        let Some((database, scan)) = next.find(|(_, scan)| scan.has_more_work()) else {
            if self.prepare_comparison() {
                return true;
            }
            self.compare_last_two_databases();
            return false;
        };
        let deadline = Date::now() + TIME_SLICE_MS;
        while scan.has_more_work() && !scan.step() && Date::now() < deadline {}
        post_report(database, scan);
        true
    }

    /// Returns the index of a database whose scan waits for ranges, with its file and the ranges.
    fn take_wanted_ranges(&mut self) -> Option<(usize, (Blob, Vec<ByteRange>))> {
        let mut slots = self.slots.iter_mut().enumerate();
        slots.find_map(|(database, slot)| Some((database, slot.scan_mut()?.take_wanted_ranges()?)))
    }
}

/// Posts a database's report to the main thread, if one is due.
fn post_report(database: usize, scan: &mut DatabaseScan) {
    if let Some(report) = scan.report_if_due(Date::now()) {
        let report = Box::new(report);
        post_message(&ReaderMessage::Report { database, report }, &JsValue::NULL);
    }
}

/// Sends the database's file to the main thread and starts scanning it.
fn start_scan(database: usize, opened: OpenedDatabase) -> DatabaseSlot {
    post_message(&ReaderMessage::Holds { database }, opened.source.blob());
    DatabaseSlot::Scanning(Box::new(DatabaseScan::new(opened)))
}

/// Posts the reason why an input cannot be opened, and returns the rejected state.
fn reject_input(database: usize, reason: BilingualMessage) -> DatabaseSlot {
    post_message(
        &ReaderMessage::Refused {
            database,
            why: reason,
        },
        &JsValue::NULL,
    );
    DatabaseSlot::Rejected
}

/// Schedules time slices until no work is left. Requests are handled between slices.
fn schedule_work(state: Rc<RefCell<ReaderState>>) {
    if mem::replace(&mut state.borrow_mut().is_work_scheduled, true) {
        return;
    }
    Timeout::new(0, move || spawn_local(run_time_slice_and_reads(state))).forget();
}

/// Runs one time slice, loads the ranges that it needs, and schedules the next slice.
async fn run_time_slice_and_reads(state: Rc<RefCell<ReaderState>>) {
    let deadline = Date::now() + TIME_SLICE_MS;
    let has_more_work = loop {
        let has_more_work = state.borrow_mut().run_time_slice();
        let Some((database, (blob, ranges))) = state.borrow_mut().take_wanted_ranges() else {
            break has_more_work;
        };
        let chunks = read_ranges(&blob, &ranges).await;
        if let Some(scan) = state.borrow_mut().slots[database].scan_mut() {
            scan.add_chunks(&blob, chunks);
            post_report(database, scan);
        }
        if Date::now() >= deadline {
            break true;
        }
    };
    state.borrow_mut().is_work_scheduled = false;
    if has_more_work {
        schedule_work(state);
    }
}

/// Installs the worker's message handler and posts `Ready`.
pub(crate) fn serve_requests() {
    let state = Rc::<RefCell<ReaderState>>::default();
    let on_message: Closure<dyn Fn(JsValue)> = Closure::new(move |event: JsValue| {
        let data = Array::from(&Reflect::get(&event, &"data".into()).unwrap_or_default());
        let request = data.get(0).as_string();
        let request = request.and_then(|text| serde_json::from_str(&text).ok());
        if let Some(request) = request {
            state
                .borrow_mut()
                .handle_request(request, &Array::from(&data.get(1)));
            schedule_work(state.clone());
        }
    });
    // Setting a property on the global object cannot fail.
    drop(Reflect::set(
        &js_sys::global(),
        &"onmessage".into(),
        &on_message.into_js_value(),
    ));
    post_message(&ReaderMessage::Ready, &JsValue::NULL);
}

/// Posts a message to the main thread, with a file or `null` attached.
fn post_message(message: &ReaderMessage, attachment: &JsValue) {
    let global = js_sys::global();
    let post = Reflect::get(&global, &"postMessage".into()).ok();
    let post = post.and_then(|post| post.dyn_into::<Function>().ok());
    if let (Some(post), Ok(text)) = (post, serde_json::to_string(message)) {
        // If posting fails, the main thread is gone.
        drop(post.call1(&global, &Array::of2(&text.into(), attachment)));
    }
}
