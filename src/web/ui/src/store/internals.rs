//! What the Internals switch adds under the store picture, and the drawing of its Raft log. Each
//! entry that created a revision points up to it.

use yew::prelude::*;

use super::{
    Picture,
    heap::{ENTRIES_MAX, HeapEntry},
    labels,
};
use crate::{
    geometry::Point,
    svg::{self, band},
};
use session::{
    Session,
    view::{EntryAction, LogEntry, LogTail},
};

const ENTRY_WIDTH: f64 = 88.0;
/// The room for the members' names.
const NAMES_WIDTH: f64 = 100.0;
/// The room above the entries for their pointers.
const LOG_TOP: f64 = 28.0;
const ROW_HEIGHT: f64 = 18.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Internals {
    /// One log if all members agree, or else each member's with its name.
    logs: Vec<(String, LogTail)>,
    member_count: usize,
    /// In the heap's array order.
    pub(super) heap: Vec<HeapEntry>,
    /// The number of heap entries that are not drawn.
    pub(super) deeper: usize,
}

impl Internals {
    /// Reads as many log entries as fit into `width`.
    pub fn read(session: &Session, width: f64) -> Self {
        let mut tails = session.log_tails(((width - NAMES_WIDTH) / ENTRY_WIDTH).max(1.0) as u64);
        let member_count = tails.len();
        let agree = tails
            .windows(2)
            .all(|pair| pair[0].entries == pair[1].entries);
        tails.truncate(if agree { 1 } else { tails.len() });
        let name = |tail: &LogTail| {
            let node = session.world().node(tail.member).filter(|_| !agree);
            node.map_or_else(String::new, |node| node.member().name.clone())
        };
        let leases = session.leases();
        let heap = leases
            .heap
            .iter()
            .filter(|_| leases.primary)
            .take(ENTRIES_MAX);
        let heap = heap.map(|node| HeapEntry {
            lease: node.lease,
            letter: session.lease_letter(node.lease),
            expires: (!leases.is_retry(node)).then_some(node.expires),
        });
        Self {
            member_count,
            deeper: match leases.primary {
                true => leases
                    .heap
                    .len()
                    .max(leases.count)
                    .saturating_sub(ENTRIES_MAX),
                false => 0,
            },
            heap: heap.collect(),
            logs: tails.into_iter().map(|tail| (name(&tail), tail)).collect(),
        }
    }

    /// The same whether the logs agree or not, so that the picture keeps still during a write.
    fn log_height(&self) -> f64 {
        self.member_count.max(3) as f64 * ROW_HEIGHT
    }

    pub(super) fn height(&self) -> f64 {
        LOG_TOP + self.log_height() + 40.0
    }
}

impl Picture<'_> {
    /// Draws the Internals.
    pub fn below(&self, internals: &Internals) -> Html {
        let mut parts = vec![svg::group("store-log", self.raft_log(internals))];
        if let Some(scale) = self.layout.scale {
            parts.extend([
                self.lease_area(scale, internals.height()),
                self.heap(internals),
            ]);
        }
        svg::group("store-internals", parts)
    }

    fn raft_log(&self, internals: &Internals) -> Vec<Html> {
        let (logs, words, margin) = (&internals.logs, self.words, self.layout.margin);
        let title = Point::new(margin, 15.0);
        let mut parts = vec![svg::text("store-title", title, 12.5, words.raft_log)];
        let entries = logs.iter().flat_map(|(_, log)| &log.entries);
        let last = entries.map(|entry| entry.index.0).max().unwrap_or(0);
        // The newest entry ends at the now line.
        let left = |entry: &LogEntry| {
            self.layout.now_x - 4.0 - (last + 1 - entry.index.0) as f64 * ENTRY_WIDTH
        };
        let height = internals.log_height() / logs.len().max(1) as f64;
        for (row, (name, log)) in logs.iter().enumerate() {
            let y = LOG_TOP + (row as f64 + 0.5) * height;
            let name = match name.is_empty() {
                true => words.logs_agree.to_owned(),
                false => labels::fit_name(name, NAMES_WIDTH - margin - 8.0, 12.0),
            };
            parts.push(svg::text("store-note", Point::new(margin, y), 12.0, name));
            let entry = |entry| self.log_entry(entry, Point::new(left(entry), y), height);
            parts.extend(log.entries.iter().map(entry));
        }
        // The term bands and the revisions are those of the log that is most up to date.
        let newest = logs
            .iter()
            .max_by_key(|(_, log)| log.entries.last().map(|entry| (entry.term, entry.index)));
        let newest = newest.map_or(&[][..], |(_, log)| &log.entries);
        let bottom = LOG_TOP + internals.log_height();
        for run in newest.chunk_by(|one, next| one.term == next.term) {
            let (start, term, y) = (left(&run[0]), run[0].term.0, bottom + 27.0);
            let area = band(start, start + run.len() as f64 * ENTRY_WIDTH - 4.0, y, 17.0);
            let class = if term % 2 == 0 {
                "store-term even"
            } else {
                "store-term"
            };
            parts.extend([
                svg::rect(class, area, 4.0),
                svg::text(
                    "store-term-text",
                    Point::new(start + 6.0, y),
                    12.0,
                    (words.term)(term),
                ),
            ]);
        }
        for entry in newest {
            let at = Point::new(left(entry) + ENTRY_WIDTH / 2.0 - 2.0, bottom + 8.0);
            parts.push(match entry.revision {
                Some(revision) => {
                    svg::text("store-made middle", at, 12.0, format!("rev {revision}"))
                }
                None if entry.is_committed => {
                    svg::text("store-note middle", at, 12.0, words.no_revision)
                }
                None => svg::text("store-note middle", at, 12.0, words.uncommitted),
            });
            parts.extend(
                entry
                    .revision
                    .and_then(|revision| self.pointer(at.x, revision)),
            );
        }
        parts
    }

    /// An arrow from the top of an entry to its revision's column, if that is in the window.
    fn pointer(&self, x: f64, revision: u64) -> Option<Html> {
        let (first, last) = self.view.window;
        let tip = (first..=last)
            .contains(&revision)
            .then(|| self.layout.x(revision))?;
        let [from, bend, turn, to] = [(x, LOG_TOP + 1.0), (x, 14.0), (tip, 22.0), (tip, 7.0)]
            .map(|(x, y)| Point::new(x, y).words());
        let class = if revision == self.read_revision() {
            "store-pointer read"
        } else {
            "store-pointer"
        };
        Some(svg::path(
            class,
            format!("M{from}C{bend} {turn} {to}v-5m-3.5 4l3.5 -4l3.5 4"),
        ))
    }

    fn log_entry(&self, entry: &LogEntry, at: Point, height: f64) -> Html {
        let (verb, object) = labels::describe(&entry.action, self.words);
        let tint = match &entry.action {
            EntryAction::Put { key, .. } | EntryAction::Delete { key } => labels::tint(key),
            _ => "tint-none",
        };
        let class = if entry.is_committed {
            "store-entry"
        } else {
            "store-entry uncommitted"
        };
        let center = at.moved(ENTRY_WIDTH / 2.0 - 2.0, 0.0);
        let line = |class, text: &str, dy: f64| {
            let text = labels::fit_name(text.trim_end(), ENTRY_WIDTH - 6.0, 12.0);
            svg::text(class, center.moved(0.0, dy), 12.0, text)
        };
        let mut parts = vec![
            html! { <title>{ format!("{} {verb} {object}", entry.index) }</title> },
            svg::rect(
                class,
                band(at.x, at.x + ENTRY_WIDTH - 4.0, at.y, height - 2.0),
                (height / 4.0).min(8.0),
            ),
        ];
        if height > 40.0 && !object.is_empty() {
            parts.push(line("store-entry-text verb middle", verb, -8.0));
            parts.push(line("store-entry-text middle", &object, 8.0));
        } else {
            parts.push(line(
                "store-entry-text middle",
                &format!("{verb} {object}"),
                0.0,
            ));
        }
        svg::group(tint, parts)
    }
}
