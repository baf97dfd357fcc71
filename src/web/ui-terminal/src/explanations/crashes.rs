//! The column that says what a crash of the leader after each step of a write would mean.

use yew::prelude::*;

use super::sequence::Column;
use crate::i18n::TerminalStrings as _;
use sim::CrashStep;
use ui_base::i18n::Strings;
use units::Say as _;
use what_if::{Change, Crash, Crashes, Heard, Survival};

const SURVIVALS: [(Survival, &str); 4] = [
    (Survival::Lost, "bad"),
    (Survival::Possible, "caution"),
    (Survival::Certain, "good"),
    (Survival::CommittedLater, "caution"),
];

fn render_cell(
    crashes: &Crashes,
    (index, crash): (usize, &Crash),
    words: &Strings,
    on_choose: &Callback<usize>,
) -> Option<(usize, Html)> {
    let (result, strings, speech) = (
        crash.result.as_ref()?,
        words.what_if(),
        words.language.speech(),
    );
    let shares_row = crashes
        .crashes()
        .iter()
        .filter(|other| other.row == crash.row)
        .count()
        > 1;
    let when = shares_row.then_some(if crash.step == CrashStep::Appended {
        strings.before_sending
    } else {
        strings.after_sending
    });
    let heard = match result.heard {
        Heard::Error(_) => strings.error,
        Heard::Nothing => strings.no_reply,
        _ => strings.ok,
    };
    let tone = SURVIVALS
        .iter()
        .find(|(survival, _)| *survival == result.survival)
        .map(|(_, tone)| *tone);
    let change = Change::Crash(crashes.leader().claim, crash.step)
        .say(crashes.leader().names.speech(speech));
    let cell = html! {
        <button type="button" class="crash" data-tone={tone} title={change} onclick={on_choose.reform(move |_| index)}>
            if let Some(when) = when { <small>{ when }</small>{ " " } }
            <span><b>{ heard }</b>{ " · " }{ result.survival.say(speech) }</span>
        </button>
    };
    Some((crash.row, cell))
}

pub(super) fn crash_column(
    crashes: &Crashes,
    words: &Strings,
    on_choose: &Callback<usize>,
) -> Column {
    let (strings, all) = (words.what_if(), crashes.crashes().iter().enumerate());
    let leader = crashes.leader().to_string();
    Column {
        answer: (strings.crash_summary)(&leader),
        heading: (strings.crash_column)(&leader),
        cells: all
            .filter_map(|crash| render_cell(crashes, crash, words, on_choose))
            .collect(),
    }
}

/// Defines the verdicts that the column has.
pub(super) fn render_crash_notes(crashes: &Crashes, words: &Strings) -> Html {
    let is_used = |survival| {
        crashes
            .crashes()
            .iter()
            .filter_map(|crash| crash.result.as_ref())
            .any(|result| result.survival == survival)
    };
    let notes = SURVIVALS
        .into_iter()
        .zip(words.what_if().survival_notes)
        .filter(|((survival, _), _)| is_used(*survival));
    html! {
        <dl class="crash-notes">
            for ((survival, tone), note) in notes { <dt data-tone={tone}>{ survival.say(words.language.speech()) }</dt><dd>{ note }</dd> }
        </dl>
    }
}
