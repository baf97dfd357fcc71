//! Counts the outcomes of replays with other timings.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{drawing::prose::render_prose, i18n::Strings};
use units::Say as _;
use what_if::{Finding, REPLAYS, Tally, Timings};

/// `on_choose` gets the seed of a replay.
pub(super) fn render_timings(
    timings: &Timings,
    words: &Strings,
    on_choose: &Callback<usize>,
) -> Html {
    let (strings, names, (held, varied)) = (words.what_if(), timings.names(), timings.findings());
    let speech = names.speech(words.language.speech());
    let render_tally = |tally: Tally| {
        let seed = tally.example.and_then(|seed| usize::try_from(seed).ok());
        html! {
            <li>
                <button type="button" disabled={seed.is_none()} onclick={seed.map(|seed| on_choose.reform(move |_| seed))}>
                    <span>{ render_prose(&tally.outcome.say(speech)) }</span>{ " " }
                    <progress max={REPLAYS.to_string()} value={tally.count.to_string()} aria-hidden="true" />
                    <b>{ tally.count }</b>
                </button>
            </li>
        }
    };
    let render_findings = |title: &'static str, findings: &[Finding]| {
        html! { <div><dt>{ title }</dt>for finding in findings { <dd>{ render_prose(&finding.say(speech)) }</dd> }</div> }
    };
    html! {
        <div class="timings" data-testid="timings" aria-busy={(timings.count() < REPLAYS).to_string()}>
            <h3>{ (strings.timings_title)(timings.count()) }</h3>
            <ul>{ for timings.tallies().into_iter().map(render_tally) }</ul>
            <dl>
                if !held.is_empty() { { render_findings(strings.held, &held) } }
                if varied.is_empty() { <div><dt>{ strings.varied }</dt><dd>{ strings.nothing_varied }</dd></div> } else { { render_findings(strings.varied, &varied) } }
            </dl>
            <p>{ strings.no_proof }</p>
        </div>
    }
}
