//! Draws one explanation: the answer, and an ordered list of steps beside their lanes.

use std::rc::Rc;

use yew::prelude::*;

use super::{arrows::Canvas, lanes::Lanes, terms::Terms};
use crate::i18n::{
    TerminalStrings as _,
    explanations::{FateLabel, FateNote},
};
use explanation::{
    Arrow, Explanation, Fate, Lane, MemberState, Row, Span, Step, Subject, WAIT_MIN,
};
use ui_base::{
    drawing::{formatting::format_millis, geometry::Size, measure::use_picture_size},
    i18n::Strings,
};
use units::{Micros, Say as _};

/// The size that is assumed until the element has been measured.
const DEFAULT_SIZE: Size = Size::new(800.0, 500.0);

/// The narrowest and the widest lane beside the sentences, and the width that those need.
const LANE_WIDTH_MIN: f64 = 66.0;
const LANE_WIDTH_MAX: f64 = 100.0;
const TEXT_WIDTH_MIN: f64 = 270.0;

/// The width of a [`Column`] beside the sentences, as in `style/what-if.css`.
const COLUMN_WIDTH: f64 = 182.0;

/// The answer to a further question about each step.
#[derive(PartialEq)]
pub struct Column {
    /// Replaces the explanation's own answer.
    pub answer: String,
    pub heading: String,
    /// Each cell, with the index of its row.
    pub cells: Vec<(usize, Html)>,
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub explanation: Rc<Explanation>,
    pub words: &'static Strings,
    #[prop_or_default]
    pub shows_protocol: bool,
    /// The number of rows that a presenter has revealed. The answer appears with one more.
    #[prop_or(usize::MAX)]
    pub revealed: usize,
    /// Opens the cause of the row with this index.
    #[prop_or_default]
    pub on_cause: Option<Callback<usize>>,
    #[prop_or_default]
    pub column: Option<Rc<Column>>,
}

/// Returns the rows that are drawn, each with its index.
pub(super) fn shown_rows(
    explanation: &Explanation,
    shows_protocol: bool,
) -> impl Iterator<Item = (usize, &Row)> {
    explanation
        .rows
        .iter()
        .enumerate()
        .filter(move |(_, row)| shows_protocol || !row.is_detail)
}

/// Returns the value of `data-tone` for a step that decides the outcome.
const fn tone_of(step: &Step) -> Option<&'static str> {
    match step {
        Step::Committed(..)
        | Step::CommittedOlder(..)
        | Step::CommittedWithOwn(..)
        | Step::ConfirmedLeadership(..)
        | Step::Elected(..) => Some("good"),
        Step::Refused(.., why) if !why.is_ignored() => Some("bad"),
        Step::RepliedWithError(..)
        | Step::GaveUp(_)
        | Step::Overwritten(..)
        | Step::LostFromLog(..)
        | Step::LostQuorum(..)
        | Step::FollowedNewerTerm(..)
        | Step::FoundExpired(..) => Some("bad"),
        Step::TwoLeaders(..) | Step::RestartedCountdown(..) | Step::RenewalUnanswered(_) => {
            Some("caution")
        }
        _ => None,
    }
}

struct RowWriter<'a> {
    props: &'a Props,
    canvas: Canvas<'a>,
    terms: Terms,
    /// The time of the first row.
    start: Micros,
}

impl RowWriter<'_> {
    fn render_gap(&self, earlier: Option<&Row>, index: usize) -> Option<Html> {
        let (strings, rows) = (
            self.props.words.explanations(),
            &self.props.explanation.rows,
        );
        let (earlier, row) = (earlier?, &rows[index]);
        let wait = Some(row.at.since(earlier.at)).filter(|wait| *wait >= WAIT_MIN);
        let wait =
            wait.map(|wait| (strings.later)(&Span(wait).say(self.props.words.language.speech())));
        let skipped = (row.skipped > 0).then(|| (strings.skipped)(row.skipped));
        let text = wait
            .into_iter()
            .chain(skipped)
            .reduce(|wait, skipped| format!("{wait} · {skipped}"))?;
        Some(html! {
            <div class="sequence__gap">
                <div class="sequence__lanes" aria-hidden="true">{ self.canvas.lanes.render_lines(&earlier.members) }{ self.canvas.render_spacer() }</div>
                <p>{ text }</p>
            </div>
        })
    }

    /// Says for screen readers what only the lanes show.
    fn describe_lanes(&self, earlier: &[MemberState], row: &Row) -> String {
        let (lanes, strings) = (self.canvas.lanes, self.props.words.explanations());
        let mut text = lanes.describe_changes(earlier, &row.members);
        for arrow in &row.arrows {
            let fate = FateLabel(arrow.fate).say(self.props.words.language.speech());
            if !fate.is_empty() {
                text = format!("{text} {}", (strings.fate_of)(lanes.name(arrow.to), &fate));
            }
        }
        text
    }

    fn render(
        &mut self,
        number: usize,
        earlier: Option<&Row>,
        (index, row): (usize, &Row),
    ) -> Html {
        let (props, canvas) = (self.props, self.canvas);
        let states = earlier.map_or(&[][..], |earlier| &earlier.members);
        let strings = props.words.explanations();
        let cause_label = if matches!(row.cause, Some(Subject::Election { .. })) {
            strings.see_election
        } else {
            strings.why
        };
        let on_cause = props.on_cause.as_ref().filter(|_| row.cause.is_some());
        html! {
            <li data-hidden={(number > props.revealed).then_some("true")} data-newest={(number == props.revealed).then_some("true")}>
                { self.render_gap(earlier, index) }
                <div class="sequence__row" data-tone={tone_of(&row.step)}>
                    <div class="sequence__lanes" aria-hidden="true">
                        { canvas.lanes.render_lines(&row.members) }
                        { canvas.lanes.render_tags(states, row, props.shows_protocol) }
                        { canvas.render_arrows(row) }
                    </div>
                    <p>
                        <span class="sequence__number" aria-hidden="true">{ number }</span>
                        <span>
                            { self.terms.render(&row.step.say(props.explanation.names.speech(props.words.language.speech()))) }
                            if row.times > 1 { { " " }<b>{ (props.words.console().repeat)(1, row.times as u64) }</b> }
                            if props.shows_protocol { { " " }<small>{ format!("+{}\u{a0}ms", format_millis(row.at.since(self.start))) }</small> }
                            <span class="unseen">{ self.describe_lanes(states, row) }</span>
                            if let Some(on_cause) = on_cause {
                                { " " }<button type="button" class="sequence__cause" onclick={on_cause.reform(move |_| index)}>{ cause_label }</button>
                            }
                        </span>
                    </p>
                    if let Some(column) = &props.column {
                        <div class="sequence__column">{ for column.cells.iter().filter(|cell| cell.0 == index).map(|cell| cell.1.clone()) }</div>
                    }
                </div>
            </li>
        }
    }
}

/// Returns a definition of each unusual fate in the revealed rows.
fn define_fates(props: &Props) -> Vec<String> {
    let mut notes = Vec::new();
    for (_, row) in shown_rows(&props.explanation, props.shows_protocol).take(props.revealed) {
        for arrow in &row.arrows {
            let one_way = is_stalled_by_reverse_cut(row, arrow)
                .then(|| props.words.explanations().one_way_note.to_owned());
            for note in [FateNote(arrow.fate).say(props.words.language.speech())]
                .into_iter()
                .chain(one_way)
            {
                if !note.is_empty() && !notes.contains(&note) {
                    notes.push(note);
                }
            }
        }
    }
    notes
}

fn is_stalled_by_reverse_cut(row: &Row, arrow: &Arrow) -> bool {
    let (Lane::Member(from), Lane::Member(to), Fate::Stalled) = (arrow.from, arrow.to, arrow.fate)
    else {
        return false;
    };
    row.members
        .get(from)
        .is_some_and(|state| state.is_cut_from(to) && !state.outgoing_cuts.contains(to))
}

#[component]
pub fn Sequence(props: &Props) -> Html {
    let (explanation, strings, root) = (
        &*props.explanation,
        props.words.explanations(),
        use_node_ref(),
    );
    let (size, scale) = use_picture_size(&root, DEFAULT_SIZE);
    let lanes = &Lanes::new(explanation, props.words);
    let count = lanes.len() as f64;
    let room = size.w - props.column.as_ref().map_or(0.0, |_| COLUMN_WIDTH);
    let is_stacked = room < count * LANE_WIDTH_MIN + TEXT_WIDTH_MIN;
    let width = match is_stacked {
        true => size.w,
        false => (room * 0.44).clamp(count * LANE_WIDTH_MIN, count * LANE_WIDTH_MAX),
    };
    // Without room for both, the column takes the place of the lanes.
    let is_table = is_stacked && props.column.is_some();
    let speech = explanation.names.speech(props.words.language.speech());
    let canvas = Canvas {
        lanes,
        width,
        scale,
        words: props.words,
        shows_protocol: props.shows_protocol,
    };
    let start = explanation
        .rows
        .first()
        .map(|row| row.at)
        .unwrap_or_default();
    let mut writer = RowWriter {
        props,
        canvas,
        terms: Terms::new(strings),
        start,
    };
    let answer = props.column.as_ref().map_or_else(
        || explanation.answer.say(speech),
        |column| column.answer.clone(),
    );
    let answer = writer.terms.render(&answer);
    let advice = explanation
        .advice
        .filter(|_| props.column.is_none())
        .map(|advice| writer.terms.render(&advice.say(speech)));
    let (mut rows, mut earlier) = (Vec::new(), None);
    for shown in shown_rows(explanation, props.shows_protocol) {
        rows.push(writer.render(rows.len() + 1, earlier.replace(shown.1), shown));
    }
    let is_answer_hidden = props.revealed <= rows.len();
    html! {
        <div class="sequence" ref={root} role="group" aria-label={strings.region} data-testid="explanation" data-stacked={(is_stacked && !is_table).then_some("true")} data-table={is_table.then_some("true")}
            data-dense={(width < count * LANE_WIDTH_MIN).then_some("true")}>
            <div class="sequence__answer" data-hidden={is_answer_hidden.then_some("true")}>
                <h3>{ answer }</h3>
                if let Some(advice) = advice { <p><b>{ strings.what_to_do }</b>{ " " }{ advice }</p> }
            </div>
            if !rows.is_empty() {
                <div class="sequence__names" aria-hidden="true">
                    <div class="sequence__lanes">{ lanes.render_names() }{ canvas.render_spacer() }</div>
                    if let Some(column) = &props.column { <b class="sequence__column">{ &column.heading }</b> }
                </div>
                <ol>{ for rows }</ol>
            }
            if let Some(took) = explanation.took.filter(|_| !is_answer_hidden && props.column.is_none()) {
                <p class="sequence__note">{ (strings.took)(&took.say(speech)) }</p>
            }
            { for define_fates(props).into_iter().map(|note| html! { <p class="sequence__note">{ note }</p> }) }
            if explanation.is_cut_short { <p class="sequence__note">{ strings.cut_short }</p> }
        </div>
    }
}
