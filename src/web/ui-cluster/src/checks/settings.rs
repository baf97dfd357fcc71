//! The form that shows the current cluster's settings and starts a new cluster with different ones.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::script;
use ui_base::{
    components::{Button, Field, Target, Variant},
    i18n::Strings,
};
use ui_host::host::Host;

/// A cluster setting, as a tuple of its name in scripts, its possible values (default first), and
/// whether real etcd exposes it. Settings that etcd doesn't expose are options of the Raft library.
type Setting = (&'static str, &'static [&'static str], bool);

/// The cluster settings that the user can change.
pub const SETTINGS: &[Setting] = &[
    ("members", &["3", "1", "5", "7"], true),
    ("release", &["3.7", "3.5"], true),
    ("raft", &["etcd", "paper"], false),
    ("pre-vote", &["true", "false"], true),
    ("read-only", &["safe", "lease"], false),
    ("async-storage", &["false", "true"], false),
    ("forward-proposals", &["true", "false"], false),
    ("step-down-on-removal", &["false", "true"], false),
    (
        "snapshot-count",
        &["0", "100000", "10000", "100", "10"],
        true,
    ),
    ("kept", &["5000", "100", "10"], true),
    ("auto-compaction-retention", &["0", "1h", "5m", "30s"], true),
];

/// The number of settings that are not folded.
const COMMON_SETTINGS: usize = 2;

/// Returns the current cluster's settings as name-value pairs.
fn current_settings(host: &Host) -> Vec<(String, String)> {
    let text = host.read(|session| script::format_config(session.world().config(), false));
    let pairs = text
        .split_whitespace()
        .filter_map(|token| token.split_once('='));
    pairs
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

/// Returns the last value given for the setting `name`.
fn setting_value<'a>(pairs: &'a [(String, String)], name: &str) -> Option<&'a str> {
    let mut found = pairs.iter().rev().filter(|(key, _)| key == name);
    found.next().map(|(_, value)| value.as_str())
}

fn render_setting(
    (name, values, can_be_set): Setting,
    chosen: &UseStateHandle<Vec<(String, String)>>,
    current: &[(String, String)],
    strings: &'static Strings,
) -> Html {
    let selected_value = setting_value(chosen, name)
        .or_else(|| setting_value(current, name))
        .unwrap_or(values[0])
        .to_owned();
    let chosen = chosen.clone();
    let onchange = Callback::from(move |event: Event| {
        let target = event.target();
        let select = target.and_then(|target| target.dyn_into::<web_sys::HtmlSelectElement>().ok());
        if let Some(select) = select {
            let mut next = (*chosen).clone();
            next.push((name.to_owned(), select.value()));
            chosen.set(next);
        }
    });
    let mut all: Vec<&str> = values.to_vec();
    if !all.contains(&selected_value.as_str()) {
        all.push(&selected_value);
    }
    let option = |value: &str| {
        let label = if value == "0" {
            strings.rules().version_default
        } else {
            value
        };
        html! { <option value={value.to_owned()} selected={value == selected_value}>{ label }</option> }
    };
    html! {
        <li key={name}>
            <label for={format!("setting-{name}")}>{ (strings.rules().setting_label)(name) }</label>
            if !can_be_set {
                <small>{ (strings.rules().library_only_note)(name) }</small>
            }
            <Field>
                <select id={format!("setting-{name}")} {onchange}>
                    { for all.into_iter().map(option) }
                </select>
            </Field>
        </li>
    }
}

/// Starts a new cluster with the current settings, overridden by those in `chosen`.
fn open_new_cluster(host: &Host, chosen: &[(String, String)]) {
    let mut all = current_settings(host);
    // A new cluster's cuts follow from its kind of Raft.
    all.retain(|(name, _)| setting_value(chosen, name).is_none() && name != "cuts");
    for (name, _, _) in SETTINGS {
        let value = setting_value(chosen, name);
        all.extend(value.map(|value| ((*name).to_owned(), value.to_owned())));
    }
    let assignments: Vec<String> = all
        .iter()
        .map(|(name, value)| format!("{name}={value}"))
        .collect();
    let config = script::parse_config(&assignments.join(" "));
    let config = config.expect("the current and selectable settings are all valid");
    host.reset_cluster(config);
}

/// Renders the cluster settings and the button that starts a new cluster with them.
pub(super) fn render_settings_form(
    host: &Host,
    strings: &'static Strings,
    chosen: &UseStateHandle<Vec<(String, String)>>,
) -> Html {
    let current = current_settings(host);
    let (click_host, changes) = (host.clone(), chosen.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        open_new_cluster(&click_host, &changes);
        changes.set(Vec::new());
    });
    let (common, others) = SETTINGS.split_at(COMMON_SETTINGS);
    let list = |settings: &[Setting]| {
        html! { <ul class="setting-list">{ for settings.iter().map(|known| render_setting(*known, chosen, &current, strings)) }</ul> }
    };
    html! {
        <>
            <p>{ strings.rules().settings_intro }</p>
            { list(common) }
            <details><summary>{ strings.rules().more_settings }</summary>{ list(others) }</details>
            <Button variant={Variant::Primary} act="open-new"
                target={Target::Close(super::SETTINGS_DIALOG_ID)} {onclick}>
                { strings.rules().open_new }
            </Button>
        </>
    }
}
