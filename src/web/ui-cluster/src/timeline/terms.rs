//! The timeline's Terms row: a band for each leader's term, a diamond at its election, and hatching
//! where there is no leader.

use yew::prelude::*;

use super::{
    diagram::{TimelineDiagram, render_row_of_marks},
    mark::{Mark, MarkTarget, render_mark},
};
use crate::i18n::ClusterStrings as _;
use session::view::TermSpan;
use ui_base::drawing::geometry::{Point, svg_number, text, time::Lane};

/// Renders a term's band up to its end, or to the right edge if the term has not ended.
fn render_term_band(diagram: &TimelineDiagram<'_>, span: &TermSpan, y: f64) -> Html {
    let start = diagram.time_to_x(span.from);
    let end = span.to.map_or(diagram.width, |to| diagram.time_to_x(to));
    let parity = if span.term.0 % 2 == 1 { "odd" } else { "even" };
    html! {
        <rect class="term" data-term={parity} x={svg_number(start)} y={svg_number(y - 9.0)}
            width={svg_number((end - start).max(0.0))} height="18" />
    }
}

/// Renders the label on a term's band: the term and leader if both fit, otherwise only the term, or
/// nothing.
fn render_term_label(diagram: &TimelineDiagram<'_>, span: &TermSpan, y: f64) -> Html {
    let start = diagram.time_to_x(span.from).max(-4.0);
    let end = diagram.time_to_x(span.to.unwrap_or(diagram.view.end));
    let available_width = end - start - 16.0;
    let term = (diagram.strings.log().term)(span.term.0);
    let full_label = format!("{term} · {}", span.leader);
    let fits = |label: &String| text::sans_width(label, 11.5) <= available_width;
    let label = [full_label, term, span.term.0.to_string()]
        .into_iter()
        .find(fits)
        .unwrap_or_default();
    html! {
        <text class="term-name" x={svg_number(start + 14.0)} y={svg_number(y + 4.0)}>{ label }</text>
    }
}

/// Renders the diamond for the election that started a term.
fn render_election_mark(diagram: &TimelineDiagram<'_>, span: &TermSpan, y: f64) -> Html {
    render_mark(Mark {
        kind: "election",
        position: Point::new(diagram.time_to_x(span.from), y),
        time: span.from,
        name: (diagram.strings.timeline().elected)(&span.term.to_string(), &span.leader),
        target: MarkTarget::None,
        followed: false,
        tab_stop: false,
        glyph: html! { <path d="M0-6.5L6.5 0 0 6.5-6.5 0z" /> },
    })
}

/// Renders the timeline's Terms row, if it is visible.
pub fn render_terms_row(diagram: &TimelineDiagram<'_>) -> Html {
    let Some(y) = diagram.lane_center_y(Lane::Terms) else {
        return html! {};
    };
    let shown = || {
        let spans = diagram.view.terms.iter();
        spans.filter(|span| {
            span.from <= diagram.lens.end() && span.to.is_none_or(|to| diagram.lens.start < to)
        })
    };
    let elections = shown().filter(|span| diagram.lens.contains(span.from));
    html! {
        <>
            <rect class="leaderless" y={svg_number(y - 9.0)}
                width={svg_number(diagram.width)} height="18" />
            { for shown().map(|span| render_term_band(diagram, span, y)) }
            { for shown().map(|span| render_term_label(diagram, span, y)) }
            { render_row_of_marks(diagram.strings.timeline().terms, elections.map(|span| render_election_mark(diagram, span, y))) }
        </>
    }
}
