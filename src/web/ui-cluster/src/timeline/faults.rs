//! The timeline's Faults row, with a bar for the duration of each injected fault.

use yew::prelude::*;

use super::{
    diagram::{TimelineDiagram, render_row_of_marks},
    mark::{Mark, MarkTarget, render_mark},
};
use crate::i18n::ClusterStrings as _;
use session::view::FaultSpan;
use ui_base::drawing::geometry::{Point, labels::RowPlacer, svg_number, text, time::Lane};

/// The font size of a fault's label, in pixels.
const LABEL_FONT_SIZE: f64 = 11.5;

/// The x coordinates at which a fault's bar starts and ends.
type Bar = (f64, f64);

/// A label's x coordinate and its text.
type Label = (f64, String);

/// Places the label of `bars[index]` inside that bar, or else before or after it, where no other bar is.
fn place_label(row: &mut RowPlacer, bars: &[Bar], index: usize, text: String) -> Option<Label> {
    let ((start, end), width) = (bars[index], text::sans_width(&text, LABEL_FONT_SIZE));
    let inside = Some(start.max(0.0) + 6.0).filter(|x| *x < end);
    let is_outside = |x: &f64| bars.iter().all(|(start, end)| x < start || end < x);
    let outside = [start - 5.0 - width, end + 5.0]
        .into_iter()
        .filter(is_outside);
    Some((row.place(width, inside.into_iter().chain(outside))?, text))
}

/// Returns the label of each fault that has room for one. Ongoing faults overlap, so those without
/// room are listed, or at least counted, in the label of another ongoing fault.
fn fault_labels(
    diagram: &TimelineDiagram<'_>,
    shown: &[&FaultSpan],
    bars: &[Bar],
) -> Vec<Option<Label>> {
    let name = |index: usize| diagram.strings.language.localize(&shown[index].what);
    // No label crosses an end of a bar.
    let mut empty_row = RowPlacer::new(0.0, diagram.time_to_x(diagram.view.end).min(diagram.width));
    for x in bars.iter().flat_map(|(start, end)| [*start, *end]) {
        empty_row.reserve(x - 1.0, x + 1.0);
    }
    // A later bar is drawn over the earlier ones, so its label comes first.
    let place_others = |mut row: RowPlacer, placed: Option<usize>| {
        let mut labels = vec![None; bars.len()];
        for index in (0..bars.len()).rev().filter(|index| Some(*index) != placed) {
            labels[index] = place_label(&mut row, bars, index, name(index));
        }
        labels
    };
    let labels = place_others(empty_row.clone(), None);
    let ongoing = (0..shown.len()).filter(|index| shown[*index].to.is_none());
    let (labeled, unlabeled): (Vec<usize>, Vec<usize>) =
        ongoing.partition(|index| labels[*index].is_some());
    if unlabeled.is_empty() {
        return labels;
    }
    let with_combined_label = |carrier: usize, brevity: usize| {
        let others = unlabeled.iter().copied().filter(|index| *index != carrier);
        let all: Vec<String> = std::iter::once(carrier).chain(others).map(name).collect();
        let text = match brevity {
            0 => all.join(diagram.strings.stage().comma),
            1 => format!("{} +{}", all[0], all.len() - 1),
            _ => all.len().to_string(),
        };
        let mut row = empty_row.clone();
        let label = place_label(&mut row, bars, carrier, text)?;
        let mut labels = place_others(row, Some(carrier));
        labels[carrier] = Some(label);
        Some(labels)
    };
    let carriers = || labeled.iter().rev().chain(&unlabeled);
    (0..3)
        .find_map(|brevity| carriers().find_map(|carrier| with_combined_label(*carrier, brevity)))
        .unwrap_or(labels)
}

fn render_fault_mark(
    diagram: &TimelineDiagram<'_>,
    span: &FaultSpan,
    y: f64,
    (label, (start, end)): (Option<Label>, Bar),
) -> Html {
    let name = diagram.strings.language.localize(&span.what);
    let full_name = match span.to {
        Some(to) if to > span.from => (diagram.strings.timeline().until)(&name, to),
        Some(_) | None => name,
    };
    // An ongoing fault continues under the overlay that dims the future.
    let width = if span.to.is_none() {
        diagram.width + 9.0
    } else {
        end
    } - start;
    let glyph = html! {
        <>
            <rect class="fault" x="0" y="-8" width={svg_number(width.max(3.0))} height="16" rx="3" />
            if let Some((x, label)) = label {
                <text x={svg_number(x - start)} y="4" data-inside={(x > start && x < end).to_string()}>{ label }</text>
            }
        </>
    };
    render_mark(Mark {
        kind: "fault",
        position: Point::new(start, y),
        time: span.from,
        name: full_name,
        target: MarkTarget::None,
        followed: false,
        tab_stop: false,
        glyph,
    })
}

/// Renders the timeline's Faults row, if it is visible.
pub fn render_faults_row(diagram: &TimelineDiagram<'_>) -> Html {
    let Some(y) = diagram.lane_center_y(Lane::Faults) else {
        return html! {};
    };
    let end = |span: &FaultSpan| span.to.unwrap_or(diagram.view.end);
    let spans = diagram.view.faults.iter();
    let shown: Vec<_> = spans
        .filter(|span| span.from <= diagram.lens.end() && diagram.lens.start <= end(span))
        .collect();
    let bar = |span: &&FaultSpan| (diagram.time_to_x(span.from), diagram.time_to_x(end(span)));
    let bars: Vec<Bar> = shown.iter().map(bar).collect();
    let labels = fault_labels(diagram, &shown, &bars).into_iter().zip(bars);
    let marks = shown.iter().zip(labels);
    let marks = marks.map(|(span, label)| render_fault_mark(diagram, span, y, label));
    render_row_of_marks(diagram.strings.timeline().faults, marks)
}
