//! A watcher's axis: what its client has, what is on its way, where its member goes on.

use yew::prelude::*;

use crate::{geometry::number, i18n::Words, terms::FieldTerm};
use session::view::{Brought, WatchMark, Watcher};

/// Height of the drawing, and of its line.
const HEIGHT: f64 = 44.0;
const LINE: f64 = 18.0;

/// Room at both ends.
const END: f64 = 14.0;

/// Room of a revision's number.
const LABEL: f64 = 36.0;

/// Where revisions stand.
struct Scale {
    first: u64,
    column: f64,
}

impl Scale {
    fn x(&self, main: u64) -> f64 {
        // Revisions in sight, not times: exact in a float.
        END + main.saturating_sub(self.first) as f64 * self.column
    }
}

pub(super) fn axis(watcher: &Watcher, width: f64, words: &'static Words) -> Html {
    let (first, last) = watcher.axis;
    let span = (last - first).max(1);
    let scale = Scale {
        first,
        column: (width - 2.0 * END) / span as f64,
    };
    // A round number of revisions between two labels.
    let every = [
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 50_000,
    ];
    let wide = |revisions: &&u64| **revisions as f64 * scale.column >= LABEL;
    let every = every.iter().find(wide).copied().unwrap_or(span);
    let labels = (first.div_ceil(every)..=last / every).map(|nth| nth * every);
    let line = |from: u64, to: u64| {
        let (from, to) = (scale.x(from.max(first)), scale.x(to.clamp(first, last)));
        format!("M{} {LINE}H{}", number(from), number(to.max(from)))
    };
    let compacted = watcher.compacted.min(last);
    html! {
        <svg class="watcher-axis" role="img" aria-label={(words.watchers.axis)(watcher)}
            width={number(width)} height={number(HEIGHT)}
            viewBox={format!("0 0 {} {HEIGHT}", number(width))}>
            <path class="axis-line" d={line(first, last)} />
            if compacted > first {
                <path class="axis-compacted" d={line(first, compacted)} />
            }
            if watcher.wants > watcher.first {
                <path class="axis-got" d={line(watcher.first, watcher.wants - 1)} />
            }
            { for labels.map(|main| label(main, &scale)) }
            { for watcher.marks.iter().map(|watch_mark| mark(watch_mark, &scale)) }
            { for notices(watcher).map(|main| notice(main, &scale)) }
            <path class="axis-next"
                d={format!("M{} 2h10l-5 7z", number(scale.x(watcher.next) - 5.0))} />
        </svg>
    }
}

/// The revisions that progress notices told of, those on the axis.
fn notices(watcher: &Watcher) -> impl Iterator<Item = u64> {
    let (first, last) = watcher.axis;
    let told = watcher
        .heard
        .iter()
        .filter(|heard| heard.what == Brought::Progress);
    let told = told.map(|heard| heard.revision.max(0).cast_unsigned());
    told.filter(move |main| (first..=last).contains(main))
}

fn notice(main: u64, scale: &Scale) -> Html {
    html! {
        <path class="axis-notice" d={format!("M{} 9v18", number(scale.x(main)))}
            data-explains={FieldTerm::Progress.name()} />
    }
}

fn label(main: u64, scale: &Scale) -> Html {
    html! {
        <text key={main} x={number(scale.x(main))} y="40" text-anchor="middle">
            { format!("r{main}") }
        </text>
    }
}

/// A put is a dot, a deletion a square with a cross, as among the revisions.
fn mark(watch_mark: &WatchMark, scale: &Scale) -> Html {
    let x = number(scale.x(watch_mark.main));
    let transform = format!("translate({x} {LINE})");
    html! {
        <g class="axis-mark" data-got={watch_mark.got.to_string()} {transform}>
            if watch_mark.tombstone {
                <path class="axis-deleted" d="M-4.5-4.5h9v9h-9zM-2-2l4 4M-2 2l4-4" />
            } else {
                <circle r="4.5" />
            }
        </g>
    }
}
