//! Find a counterexample: a search beside the page, its progress, and what it found.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{
    browser,
    host::{Arrival, Host},
    i18n::{Words, rules::Rules},
    share,
    voice::Aloud,
    work::{Found, Order, Progress, WorkerMessage},
};
use raft::Rules as Known;

/// The faults that can be chosen besides all and none, as `fuzz --faults` names them.
const FAULTS: &[&str] = &[
    "all",
    "none",
    "kill,kill-all",
    "isolate,partition,cut",
    "loss,delay",
    "freeze",
    "message",
];

/// What was chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Choice {
    rule: String,
    members: u32,
    faults: String,
}

impl Default for Choice {
    fn default() -> Self {
        Self {
            rule: "check-log-match".to_owned(),
            members: 3,
            faults: "all".to_owned(),
        }
    }
}

impl Choice {
    /// The order; each search begins with other worlds.
    pub(super) fn order(&self, first: u64) -> Order {
        Order::Search {
            first,
            members: self.members,
            rule: self.rule.clone(),
            faults: self.faults.clone(),
        }
    }
}

/// What is known of a search.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Hunt {
    /// Wall time when it began; none while none is under way.
    pub(super) since: Option<f64>,
    /// How far it is, and its events a second.
    pub(super) progress: (Progress, u64),
    /// How it ended.
    pub(super) end: Option<WorkerMessage>,
}

impl Hunt {
    /// A search that begins now.
    #[must_use]
    pub(super) fn begun() -> Self {
        Self {
            since: Some(browser::wall_ms()),
            ..Self::default()
        }
    }

    /// The same after what the worker told.
    #[must_use]
    #[allow(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        clippy::cast_precision_loss,
        reason = "a rate to be read"
    )]
    pub(super) fn heard(&self, told: WorkerMessage) -> Self {
        let mut next = self.clone();
        if let WorkerMessage::At(progress) | WorkerMessage::Nothing(progress) = told {
            let since = self.since.unwrap_or_default();
            let seconds = ((browser::wall_ms() - since) / 1_000.0).max(0.1);
            let rate = (progress.events as f64 / seconds) as u64;
            // While a counterexample is shortened no new worlds are looked at.
            let rate = progress.left.map_or(rate, |_| self.progress.1);
            next.progress = (progress, rate);
        }
        if !matches!(told, WorkerMessage::At(_)) {
            next.since = None;
            next.end = Some(told);
        }
        next
    }
}

/// A choice among values.
fn select(
    id: &'static str,
    label: &'static str,
    values: Vec<(String, String)>,
    now: &str,
    choose: Callback<String>,
) -> Html {
    let onchange = choose.reform(|event: Event| {
        let target = event.target();
        let select = target.and_then(|target| target.dyn_into::<web_sys::HtmlSelectElement>().ok());
        select.map_or_else(String::new, |select| select.value())
    });
    let option = |(value, shown): (String, String)| {
        let selected = value == now;
        html! { <option {value} {selected}>{ shown }</option> }
    };
    html! {
        <li>
            <label for={id}>{ label }</label>
            <select {id} {onchange}>{ for values.into_iter().map(option) }</select>
        </li>
    }
}

fn choices(choice: &UseStateHandle<Choice>, words: &Rules) -> Html {
    let change = |set: fn(&mut Choice, String)| {
        let choice = choice.clone();
        Callback::from(move |value: String| {
            let mut next = (*choice).clone();
            set(&mut next, value);
            choice.set(next);
        })
    };
    let same = |text: &str| (text.to_owned(), text.to_owned());
    let mut rules = vec![(String::new(), words.no_rule.to_owned())];
    rules.extend(Known::ALL.iter().map(|(name, _)| same(name)));
    let members = ["3", "5", "7"].map(same).to_vec();
    let faults = FAULTS.iter().map(|text| match *text {
        "all" => ((*text).to_owned(), words.all_faults.to_owned()),
        "none" => ((*text).to_owned(), words.no_faults.to_owned()),
        text => (text.to_owned(), text.replace(',', ", ")),
    });
    let rule = change(|choice, value| choice.rule = value);
    let count = change(|choice, value| choice.members = value.parse().unwrap_or(3));
    let thrown = change(|choice, value| choice.faults = value);
    html! {
        <ul class="setting-list">
            { select("find-rule", words.forget, rules, &choice.rule, rule) }
            { select("find-members", words.members, members, &choice.members.to_string(), count) }
            { select("find-faults", words.faults, faults.collect(), &choice.faults, thrown) }
        </ul>
    }
}

/// The sentence about the search.
fn status(hunt: &Hunt, words: &Rules) -> String {
    let (progress, rate) = &hunt.progress;
    match &hunt.end {
        Some(WorkerMessage::Found(found)) => (words.found)(found.seed, found.lines),
        Some(WorkerMessage::Nothing(_)) => words.nothing.to_owned(),
        Some(WorkerMessage::Failed(why)) => (words.failed)(why),
        Some(_) => String::new(),
        None if hunt.since.is_none() => String::new(),
        None => match progress.left {
            Some(left) => (words.shortening)(left),
            None => (words.progress)(progress.seeds, progress.events, *rate),
        },
    }
}

/// Shows a counterexample beside the visitor's own visit.
pub(super) async fn open(host: &Host, script: &str) {
    if matches!(share::open(host, script).await, Ok(true)) {
        host.arrive(Arrival::Found);
    }
}

/// What was found.
fn found(host: &Host, found: &Found, words: &Rules) -> Html {
    let (property, says) = ((words.property)(&found.property), (words.says)(found));
    let notes = (words.notes)(&found.property, property, says);
    let (host, script) = (host.clone(), found.script.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (host, script) = (host.clone(), script.clone());
        spawn_local(async move { open(&host, &script).await });
    });
    html! {
        <>
            <p><b>{ property }</b></p>
            <p>{ says }</p>
            <pre class="found" tabindex="0" aria-label={words.counterexample}>
                { notes }{ &found.script }
            </pre>
            <button type="button" class="button" data-kind="main" data-act="open-story"
                {onclick}>
                { words.open }
            </button>
        </>
    }
}

/// The panel.
pub(super) fn find(
    host: &Host,
    choice: &UseStateHandle<Choice>,
    hunt: &Hunt,
    on_start: Callback<MouseEvent>,
    words: &'static Words,
) -> Html {
    let words = &words.rules;
    let runs = hunt.since.is_some();
    html! {
        <>
            <p>{ words.find_intro }</p>
            { choices(choice, words) }
            <div class="find-row">
                <button type="button" class="button" data-kind="main" data-act="search"
                    onclick={on_start}>
                    { if runs { words.stop } else { words.start } }
                </button>
                <p role="status" aria-live="off" data-testid="hunt">
                    { status(hunt, words) }
                    // How far it is, one sees.
                    <Aloud text={if runs { String::new() } else { status(hunt, words) }} />
                </p>
            </div>
            if let Some(WorkerMessage::Found(end)) = &hunt.end {
                { found(host, end, words) }
            }
        </>
    }
}
