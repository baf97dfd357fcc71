//! Draws what the Internals switch adds under the store picture: the Raft log under the revisions,
//! and the leader's lease heap under the bars, on their scale.

use yew::prelude::*;

use super::{
    Picture, labels,
    layout::{LeaseScale, MARGIN},
};
use crate::{
    figures,
    geometry::{
        Point,
        heap::{level, parent},
        number,
    },
    i18n::store::Store as Words,
    svg::{self, band},
};
use session::{
    Session,
    view::{EntryAction, LogEntry, LogTail},
};
use units::{LeaseId, Micros};

const ENTRY_WIDTH: f64 = 92.0;
/// The heap's levels that are drawn.
const LEVELS: u32 = 4;
const LOG_TOP: f64 = 54.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Internals {
    /// One log if all members agree, or else each member's with its name.
    logs: Vec<(String, LogTail)>,
    /// In the heap's array order.
    heap: Vec<HeapEntry>,
}

#[derive(Clone, Debug, PartialEq)]
struct HeapEntry {
    lease: LeaseId,
    letter: String,
    /// `None` if the entry only remains to retry a revocation.
    expires: Option<Micros>,
}

impl Internals {
    /// Reads as many log entries as fit into `width`.
    pub(super) fn read(session: &Session, width: f64) -> Self {
        let mut tails = session.log_tails(((width - 90.0) / ENTRY_WIDTH).max(1.0) as u64);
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
            .take((1 << LEVELS) - 1);
        let heap = heap.map(|node| HeapEntry {
            lease: node.lease,
            letter: session.lease_letter(node.lease),
            expires: (!leases.is_retry(node)).then_some(node.expires),
        });
        Self {
            heap: heap.collect(),
            logs: tails.into_iter().map(|tail| (name(&tail), tail)).collect(),
        }
    }

    fn row_height(&self) -> f64 {
        if self.logs.len() > 1 { 26.0 } else { 46.0 }
    }

    pub(super) fn height(&self) -> f64 {
        (LOG_TOP + self.logs.len() as f64 * self.row_height() + 24.0).max(128.0)
    }
}

/// An entry's verb and object: `put` and `hello`.
pub(crate) fn describe(action: &EntryAction, words: &Words) -> (&'static str, String) {
    match action {
        EntryAction::Put { key, .. } => ("put", figures::key(key)),
        EntryAction::Delete { key } => ("del", figures::key(key)),
        EntryAction::Txn => ("txn", String::new()),
        EntryAction::Grant { letter, .. } => ("grant", (words.lease)(letter)),
        EntryAction::Revoke { letter } | EntryAction::Expire { letter } => {
            ("revoke", (words.lease)(letter))
        }
        EntryAction::Compact { revision } => ("compact", revision.to_string()),
        EntryAction::NewLeader => (words.new_leader, String::new()),
        EntryAction::Membership => (words.membership, String::new()),
        EntryAction::Other => (words.bookkeeping, String::new()),
    }
}

impl Picture<'_> {
    pub(super) fn internals(&self, internals: &Internals) -> Html {
        let mut parts = self.raft_log(internals);
        if let Some(scale) = self.layout.scale {
            parts.push(self.lease_area(scale, internals.height()));
            parts.push(self.heap(internals, scale));
        }
        svg::group("store-internals", parts)
    }

    fn raft_log(&self, internals: &Internals) -> Vec<Html> {
        let (logs, words) = (&internals.logs, self.words);
        let is_shared = logs.len() == 1;
        let note = if is_shared {
            words.logs_agree
        } else {
            words.logs_differ
        };
        let mut parts = vec![
            svg::text(
                "store-title",
                Point::new(MARGIN, 17.0),
                13.0,
                words.raft_log,
            ),
            svg::text("store-note", Point::new(MARGIN + 76.0, 17.0), 12.0, note),
        ];
        let entries = || logs.iter().flat_map(|(_, log)| &log.entries);
        let first = entries().map(|entry| entry.index.0).min().unwrap_or(0);
        let left = if is_shared { MARGIN } else { MARGIN + 60.0 };
        let x = |entry: &LogEntry| left + (entry.index.0 - first) as f64 * ENTRY_WIDTH;
        let height = internals.row_height();
        for (row, (name, log)) in logs.iter().enumerate() {
            let y = LOG_TOP + (row as f64 + 0.5) * height;
            parts.push(svg::text(
                "store-note",
                Point::new(MARGIN, y),
                12.0,
                labels::fit_name(name, 58.0, 12.0),
            ));
            parts.extend(
                log.entries
                    .iter()
                    .map(|entry| self.log_entry(entry, Point::new(x(entry), y), height)),
            );
        }
        // The term bands and the revisions are those of the log that is most up to date.
        let newest = logs
            .iter()
            .max_by_key(|(_, log)| log.entries.last().map(|entry| (entry.term, entry.index)));
        let newest = newest.map_or(&[][..], |(_, log)| &log.entries);
        for run in newest.chunk_by(|one, next| one.term == next.term) {
            let (start, term) = (x(&run[0]), run[0].term.0);
            let area = band(
                start,
                start + run.len() as f64 * ENTRY_WIDTH - 4.0,
                42.0,
                18.0,
            );
            parts.push(svg::rect(
                if term % 2 == 0 {
                    "store-term even"
                } else {
                    "store-term"
                },
                area,
                4.0,
            ));
            parts.push(svg::text(
                "store-term-text",
                Point::new(start + 6.0, 42.0),
                12.0,
                (words.term)(term),
            ));
        }
        for entry in newest.iter().filter(|entry| entry.is_committed) {
            let at = Point::new(
                x(entry) + ENTRY_WIDTH / 2.0 - 2.0,
                LOG_TOP + logs.len() as f64 * height + 10.0,
            );
            parts.push(match entry.revision {
                Some(revision) => {
                    svg::text("store-made middle", at, 12.0, format!("→ rev {revision}"))
                }
                None => svg::text("store-note middle", at, 12.0, words.no_revision),
            });
        }
        parts
    }

    fn log_entry(&self, entry: &LogEntry, at: Point, height: f64) -> Html {
        let (verb, object) = describe(&entry.action, self.words);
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
        let line = |text: &str, dy: f64| {
            let text = labels::fit_name(text.trim_end(), ENTRY_WIDTH - 10.0, 12.0);
            svg::text("store-entry-text middle", center.moved(0.0, dy), 12.0, text)
        };
        let mut parts = vec![
            html! { <title>{ format!("{} {verb} {object}", entry.index) }</title> },
            svg::rect(
                class,
                band(at.x, at.x + ENTRY_WIDTH - 4.0, at.y, height - 4.0),
                6.0,
            ),
        ];
        if height > 40.0 && !object.is_empty() {
            parts.extend([line(verb, -8.0), line(&object, 8.0)]);
        } else {
            parts.push(line(&format!("{verb} {object}"), 0.0));
        }
        svg::group(tint, parts)
    }

    fn heap(&self, internals: &Internals, scale: LeaseScale) -> Html {
        let pitch = ((internals.height() - 62.0) / f64::from(LEVELS - 1)).min(26.0);
        let position = |index: usize| {
            let left = internals.heap[index]
                .expires
                .map_or(Micros::ZERO, |at| at.since(self.now));
            Point::new(
                scale.left + scale.length(left),
                20.0 + f64::from(level(index)) * pitch,
            )
        };
        let edge = |index: usize| {
            Some(svg::line(
                "store-heap-edge",
                position(parent(index)?),
                position(index),
            ))
        };
        let node = |(index, entry): (usize, &HeapEntry)| {
            let (at, origin) = (position(index), Point::new(0.0, 0.0));
            let class = match (entry.expires, index) {
                (None, _) => "store-heap-node retry",
                (_, 0) => "store-heap-node root",
                _ => "store-heap-node",
            };
            let note = if entry.expires.is_none() {
                self.words.retry
            } else if index == 0 {
                self.words.root
            } else {
                ""
            };
            // Keyed by lease, so that the style sheet animates a node that sifts up or down.
            html! {
                <g key={entry.lease.0} {class} transform={format!("translate({} {})", number(at.x), number(at.y))}>
                    { svg::vertical("store-heap-drop", 0.0, -at.y, -11.0) }
                    { svg::circle("store-heap-disc", origin, 11.0) }
                    { svg::text("store-heap-text middle", origin, 12.0, entry.letter.clone()) }
                    if at.x - scale.left > 30.0 {
                        { svg::text("store-note end", origin.moved(-16.0, 0.0), 12.0, note) }
                    } else {
                        { svg::text("store-note", origin.moved(16.0, -6.0), 12.0, note) }
                    }
                </g>
            }
        };
        let caption = Point::new(self.layout.now_x + 12.0, internals.height() - 14.0);
        html! {
            <g class="store-heap">
                { svg::text("store-note", caption, 12.0, self.words.min_heap) }
                <g>{ for (1..internals.heap.len()).filter_map(edge) }</g>
                <g>{ for internals.heap.iter().enumerate().map(node) }</g>
            </g>
        }
    }
}
