//! The timeline's Faults row, with a bar for the duration of each injected fault.

use yew::prelude::*;

use super::{
    diagram::{TimelineDiagram, render_row_of_marks},
    mark::{Mark, MarkTarget, render_mark},
};
use crate::i18n::ClusterStrings as _;
use session::view::FaultSpan;
use ui_base::drawing::geometry::{Point, svg_number, text, time::Lane};

/// The font size of a fault's label, in pixels.
const LABEL_FONT_SIZE: f64 = 11.5;

/// The x range of a fault's bar, and the free range around it, from the end of the earlier faults
/// to the start of the next one.
#[derive(Clone, Copy)]
struct LabelSpace {
    start: f64,
    end: f64,
    free: (f64, f64),
}

impl LabelSpace {
    fn for_fault(diagram: &TimelineDiagram<'_>, shown: &[&FaultSpan], index: usize) -> Self {
        let end = |span: &&FaultSpan| diagram.time_to_x(span.to.unwrap_or(diagram.view.end));
        let before = shown[..index].iter().map(|span| end(span) + 4.0);
        let next = shown
            .get(index + 1)
            .map_or(diagram.view.end, |next| next.from);
        Self {
            start: diagram.time_to_x(shown[index].from),
            end: end(&shown[index]),
            free: (before.fold(0.0, f64::max), diagram.time_to_x(next)),
        }
    }
}

/// Returns the x and text anchor for a fault's label. It tries inside the bar, then before it, then
/// after it, and returns `None` if the label fits nowhere.
fn place_label(
    name: &str,
    LabelSpace { start, end, free }: LabelSpace,
) -> Option<(f64, &'static str)> {
    let width = text::sans_width(name, LABEL_FONT_SIZE);
    if width + 12.0 <= end.min(free.1) - start.max(0.0) {
        Some((start.max(0.0) + 6.0, "start"))
    } else if start - width - 8.0 >= free.0 {
        Some((start - 5.0, "end"))
    } else if end + width + 8.0 <= free.1 {
        Some((end + 5.0, "start"))
    } else {
        None
    }
}

/// Returns the label text of each fault. Ongoing faults overlap, so those without space for a label
/// are listed, or at least counted, in the label of another ongoing fault.
fn fault_labels(
    diagram: &TimelineDiagram<'_>,
    shown: &[&FaultSpan],
    spaces: &[LabelSpace],
) -> Vec<String> {
    let names = shown.iter();
    let names = names.map(|span| diagram.strings.language.localize(&span.what));
    let mut names: Vec<String> = names.collect();
    let ongoing = (0..shown.len()).filter(|index| shown[*index].to.is_none());
    let (labeled, unlabeled): (Vec<usize>, Vec<usize>) =
        ongoing.partition(|index| place_label(&names[*index], spaces[*index]).is_some());
    if unlabeled.is_empty() {
        return names;
    }
    let combined_label = |carrier: usize, brevity: usize| {
        let others = unlabeled.iter().filter(|index| **index != carrier);
        let all: Vec<&str> = std::iter::once(&carrier)
            .chain(others)
            .map(|index| names[*index].as_str())
            .collect();
        let text = match brevity {
            0 => all.join(diagram.strings.stage().comma),
            1 => format!("{} +{}", names[carrier], all.len() - 1),
            _ => all.len().to_string(),
        };
        place_label(&text, spaces[carrier]).map(|_| (carrier, text))
    };
    let carriers = || labeled.iter().rev().chain(&unlabeled);
    let found =
        (0..3).find_map(|brevity| carriers().find_map(|carrier| combined_label(*carrier, brevity)));
    if let Some((carrier, text)) = found {
        names[carrier] = text;
    }
    names
}

fn render_fault_mark(
    diagram: &TimelineDiagram<'_>,
    span: &FaultSpan,
    y: f64,
    (label, space): (String, LabelSpace),
) -> Html {
    let LabelSpace { start, end, .. } = space;
    let name = diagram.strings.language.localize(&span.what);
    let full_name = match span.to {
        Some(to) if to > span.from => (diagram.strings.timeline().until)(&name, to),
        Some(_) | None => name,
    };
    let position = place_label(&label, space);
    // An ongoing fault continues under the overlay that dims the future.
    let width = if span.to.is_none() {
        diagram.width + 9.0
    } else {
        end
    } - start;
    let glyph = html! {
        <>
            <rect class="fault" x="0" y="-8" width={svg_number(width.max(3.0))} height="16" rx="3" />
            if let Some((x, anchor)) = position {
                <text x={svg_number(x - start)} y="4" text-anchor={anchor}
                    data-inside={(x > start && x < end).to_string()}>{ label }</text>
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
    let spaces: Vec<LabelSpace> = (0..shown.len())
        .map(|index| LabelSpace::for_fault(diagram, &shown, index))
        .collect();
    let labels = fault_labels(diagram, &shown, &spaces)
        .into_iter()
        .zip(spaces);
    let marks = shown.iter().zip(labels);
    let marks = marks.map(|(span, label)| render_fault_mark(diagram, span, y, label));
    render_row_of_marks(diagram.strings.timeline().faults, marks)
}
