//! The counterexample search's form, progress and result. The search itself runs in a web worker.

use crate::i18n::{ClusterStrings as _, rules::Rules};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use raft::Rules as Known;
use ui_base::{
    components::{Button, Variant},
    i18n::Strings,
    platform::{
        announce::Announcement,
        browser,
        work::{Counterexample, Progress, WorkerMessage, WorkerRequest},
    },
};
use ui_host::host::{Host, OpenStatus, links};

/// The sets of faults that the user can choose from, in the syntax of `fuzz --faults`.
const FAULT_PRESETS: &[&str] = &[
    "all",
    "none",
    "kill,kill-all",
    "isolate,partition,cut",
    "loss,delay",
    "freeze",
    "message",
];

/// The user's options for a counterexample search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SearchOptions {
    rule: String,
    members: u32,
    faults: String,
}

impl Default for SearchOptions {
    fn default() -> Self {
        Self {
            rule: "check-log-match".to_owned(),
            members: 3,
            faults: "all".to_owned(),
        }
    }
}

impl SearchOptions {
    /// Builds the worker request for a search with these options that starts at `first_seed`.
    pub(super) fn to_request(&self, first_seed: u64) -> WorkerRequest {
        WorkerRequest::Search {
            first_seed,
            members: self.members,
            disabled_rule: self.rule.clone(),
            faults: self.faults.clone(),
        }
    }
}

/// The progress and result of a counterexample search.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct SearchState {
    /// The wall-clock time at which the search started, or `None` if no search is running.
    pub(super) started_at_ms: Option<f64>,
    /// The latest progress report, and the rate in events per second.
    pub(super) progress: (Progress, u64),
    /// The worker's final message, once the search has ended.
    pub(super) result: Option<WorkerMessage>,
}

impl SearchState {
    /// Returns the state of a search that starts now.
    #[must_use]
    pub(super) fn started() -> Self {
        Self {
            started_at_ms: Some(browser::wall_ms()),
            ..Self::default()
        }
    }

    /// Returns the state after a message from the worker.
    #[must_use]
    #[allow(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        clippy::cast_precision_loss,
        reason = "the rate is only displayed"
    )]
    pub(super) fn updated_with_worker_message(&self, message: WorkerMessage) -> Self {
        let mut next = self.clone();
        if let WorkerMessage::InProgress(progress) | WorkerMessage::NotFound(progress) = message {
            let since = self.started_at_ms.unwrap_or_default();
            let seconds = ((browser::wall_ms() - since) / 1_000.0).max(0.1);
            let rate = (progress.events as f64 / seconds) as u64;
            // Keep the last rate while a counterexample is shrunk, because no new seeds are
            // searched then.
            let rate = progress.remaining_actions.map_or(rate, |_| self.progress.1);
            next.progress = (progress, rate);
        }
        if !matches!(message, WorkerMessage::InProgress(_)) {
            next.started_at_ms = None;
            next.result = Some(message);
        }
        next
    }
}

/// Renders a labeled `<select>` from pairs of a value and its display text.
fn render_select(
    id: &'static str,
    label: &'static str,
    values: Vec<(String, String)>,
    current: &str,
    on_select: Callback<String>,
) -> Html {
    let onchange = on_select.reform(|event: Event| {
        let target = event.target();
        let select = target.and_then(|target| target.dyn_into::<web_sys::HtmlSelectElement>().ok());
        select.map_or_else(String::new, |select| select.value())
    });
    let option = |(value, text): (String, String)| {
        let selected = value == current;
        html! { <option {value} {selected}>{ text }</option> }
    };
    html! {
        <li>
            <label for={id}>{ label }</label>
            <select {id} {onchange}>{ for values.into_iter().map(option) }</select>
        </li>
    }
}

fn render_search_options(options: &UseStateHandle<SearchOptions>, strings: &Rules) -> Html {
    let change = |set: fn(&mut SearchOptions, String)| {
        let options = options.clone();
        Callback::from(move |value: String| {
            let mut next = (*options).clone();
            set(&mut next, value);
            options.set(next);
        })
    };
    let as_option = |text: &str| (text.to_owned(), text.to_owned());
    let mut rules = vec![(String::new(), strings.no_rule.to_owned())];
    rules.extend(Known::ALL.iter().map(|(name, _)| as_option(name)));
    let members = ["3", "5", "7"].map(as_option).to_vec();
    let faults = FAULT_PRESETS.iter().map(|text| match *text {
        "all" => ((*text).to_owned(), strings.all_faults.to_owned()),
        "none" => ((*text).to_owned(), strings.no_faults.to_owned()),
        text => (text.to_owned(), text.replace(',', ", ")),
    });
    let set_rule = change(|options, value| options.rule = value);
    let set_members = change(|options, value| options.members = value.parse().unwrap_or(3));
    let set_faults = change(|options, value| options.faults = value);
    html! {
        <ul class="setting-list">
            { render_select("find-rule", strings.rule_to_disable, rules, &options.rule, set_rule) }
            { render_select("find-members", strings.members, members, &options.members.to_string(), set_members) }
            { render_select("find-faults", strings.faults, faults.collect(), &options.faults, set_faults) }
        </ul>
    }
}

/// Returns the sentence that describes the search's progress or result.
fn status_text(state: &SearchState, strings: &Rules) -> String {
    let (progress, rate) = &state.progress;
    match &state.result {
        Some(WorkerMessage::Found(found)) => (strings.found)(found.seed, found.lines),
        Some(WorkerMessage::NotFound(_)) => strings.none_found.to_owned(),
        Some(WorkerMessage::Failed(reason)) => (strings.failed)(reason),
        Some(_) => String::new(),
        None if state.started_at_ms.is_none() => String::new(),
        None => match progress.remaining_actions {
            Some(remaining) => (strings.minimizing)(remaining),
            None => (strings.progress)(progress.seeds, progress.events, *rate),
        },
    }
}

/// Opens a counterexample script as a separate session. The user's own session is kept so that they
/// can return to it.
pub(super) async fn open_counterexample(host: &Host, script: &str) {
    if matches!(links::open_link(host, script).await, Ok(true)) {
        host.set_open_status(OpenStatus::Counterexample);
    }
}

/// Renders a counterexample: the violated invariant, the script and a button that opens it.
fn render_counterexample(host: &Host, found: &Counterexample, strings: &Rules) -> Html {
    let (invariant, description) = (
        (strings.invariant_statement)(&found.invariant),
        (strings.violation_details)(found),
    );
    let notes = (strings.script_header)(&found.invariant, invariant, description);
    let (host, script) = (host.clone(), found.script.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (host, script) = (host.clone(), script.clone());
        spawn_local(async move { open_counterexample(&host, &script).await });
    });
    html! {
        <>
            <p><b>{ invariant }</b></p>
            <p>{ description }</p>
            <pre class="found" tabindex="0" aria-label={strings.counterexample}>
                { notes }{ &found.script }
            </pre>
            <Button variant={Variant::Primary} act="open-story" {onclick}>
                { strings.open }
            </Button>
        </>
    }
}

/// Renders the search's options, start or stop button, status and result.
pub(super) fn render_search_panel(
    host: &Host,
    options: &UseStateHandle<SearchOptions>,
    state: &SearchState,
    on_start: Callback<MouseEvent>,
    strings: &'static Strings,
) -> Html {
    let strings = strings.rules();
    let is_running = state.started_at_ms.is_some();
    html! {
        <>
            <p>{ strings.find_intro }</p>
            { render_search_options(options, strings) }
            <div class="find-row">
                <Button variant={Variant::Primary} act="search" onclick={on_start}>
                    { if is_running { strings.stop } else { strings.start } }
                </Button>
                <p role="status" aria-live="off" data-testid="hunt">
                    { status_text(state, strings) }
                    // Announce only the result to screen readers, not each progress update.
                    <Announcement text={if is_running { String::new() } else { status_text(state, strings) }} />
                </p>
            </div>
            if let Some(WorkerMessage::Found(counterexample)) = &state.result {
                { render_counterexample(host, counterexample, strings) }
            }
        </>
    }
}
