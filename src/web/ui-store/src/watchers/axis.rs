//! A watcher's revision axis: the events that its client has received, those still pending, and the
//! next revision that its member will send.

use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use session::view::{WatchMark, WatchMessageKind, Watcher};
use ui_base::{
    drawing::{geometry::svg_number, glossary::FieldTerm},
    i18n::Strings,
};

/// The height of the axis diagram, in pixels.
const HEIGHT: f64 = 44.0;
const LINE_Y: f64 = 18.0;

/// The padding at each end of the axis, in pixels.
const END_PADDING: f64 = 14.0;

/// The width reserved for a revision label, in pixels.
const LABEL_WIDTH: f64 = 36.0;

/// Maps revisions to x coordinates.
struct Scale {
    first: u64,
    revision_width: f64,
}

impl Scale {
    fn x(&self, main: u64) -> f64 {
        // Revision differences on the axis are small enough to be exact in an `f64`.
        END_PADDING + main.saturating_sub(self.first) as f64 * self.revision_width
    }
}

pub(super) fn render_watcher_axis(
    watcher: &Watcher,
    width: f64,
    strings: &'static Strings,
) -> Html {
    let (first, last) = watcher.axis;
    let span = (last - first).max(1);
    let scale = Scale {
        first,
        revision_width: (width - 2.0 * END_PADDING) / span as f64,
    };
    // Choose a round number of revisions between labels.
    let label_step = [
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 50_000,
    ];
    let is_wide_enough =
        |revisions: &&u64| **revisions as f64 * scale.revision_width >= LABEL_WIDTH;
    let label_step = label_step
        .iter()
        .find(is_wide_enough)
        .copied()
        .unwrap_or(span);
    let labels = (first.div_ceil(label_step)..=last / label_step).map(|index| index * label_step);
    let line = |from: u64, to: u64| {
        let (from, to) = (scale.x(from.max(first)), scale.x(to.clamp(first, last)));
        format!(
            "M{} {LINE_Y}H{}",
            svg_number(from),
            svg_number(to.max(from))
        )
    };
    let compacted = watcher.compacted.min(last);
    html! {
        <svg class="watcher-axis" role="img" aria-label={(strings.watchers().axis)(watcher)}
            width={svg_number(width)} height={svg_number(HEIGHT)}
            viewBox={format!("0 0 {} {HEIGHT}", svg_number(width))}>
            <path class="axis-line" d={line(first, last)} />
            if compacted > first {
                <path class="axis-compacted" d={line(first, compacted)} />
            }
            if watcher.wants > watcher.first {
                <path class="axis-got" d={line(watcher.first, watcher.wants - 1)} />
            }
            { for labels.map(|main| render_revision_label(main, &scale)) }
            { for watcher.marks.iter().map(|watch_mark| render_event_mark(watch_mark, &scale)) }
            { for progress_notification_revisions(watcher).map(|main| render_progress_notification_tick(main, &scale)) }
            <path class="axis-next"
                d={format!("M{} 2h10l-5 7z", svg_number(scale.x(watcher.next) - 5.0))} />
        </svg>
    }
}

/// Returns the revisions of the progress notifications that fall on the axis.
fn progress_notification_revisions(watcher: &Watcher) -> impl Iterator<Item = u64> {
    let (first, last) = watcher.axis;
    let revisions = watcher
        .heard
        .iter()
        .filter(|response| response.what == WatchMessageKind::Progress);
    let revisions = revisions.map(|response| response.revision.max(0).cast_unsigned());
    revisions.filter(move |main| (first..=last).contains(main))
}

fn render_progress_notification_tick(main: u64, scale: &Scale) -> Html {
    html! {
        <path class="axis-notice" d={format!("M{} 9v18", svg_number(scale.x(main)))}
            data-explains={FieldTerm::Progress.name()} />
    }
}

fn render_revision_label(main: u64, scale: &Scale) -> Html {
    html! {
        <text key={main} x={svg_number(scale.x(main))} y="40" text-anchor="middle">
            { format!("r{main}") }
        </text>
    }
}

/// Renders a put as a dot and a deletion as a crossed square, as in the Revisions tab.
fn render_event_mark(watch_mark: &WatchMark, scale: &Scale) -> Html {
    let x = svg_number(scale.x(watch_mark.main));
    let transform = format!("translate({x} {LINE_Y})");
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
