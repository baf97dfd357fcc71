//! The switches that turn Raft safety rules on and off. Like the menus, a switch works by running a
//! command: `sim rule NAME off`.

use crate::i18n::{ClusterStrings as _, rules::rule_source};
use yew::prelude::*;

use lesson::lesson_for_rule;
use raft::Rules as Known;
use ui_base::i18n::Strings;
use ui_host::host::Host;

fn render_rule_switch(
    host: &Host,
    strings: &'static Strings,
    name: &'static str,
    on: bool,
) -> Html {
    let host = host.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        host.run_line(&format!(
            "sim rule {name} {}",
            if on { "off" } else { "on" }
        ));
    });
    html! {
        <li key={name}>
            <button type="button" role="switch" class="switch" aria-checked={on.to_string()}
                aria-label={name} data-rule={name} {onclick} />
            <div>
                <code>{ name }</code>
                <p>{ (strings.rules().rule_description)(name) }</p>
                <small>{ rule_source(name) }</small>
                // The lesson panel handles clicks on this button.
                if let Some(lesson) = lesson_for_rule(name) {
                    <button type="button" class="button button--small" data-story={name}
                        data-loss={lesson}
                        aria-label={format!("{}: {name}", strings.rules().without)}>
                        { strings.rules().without }
                    </button>
                } else {
                    <p>{ (strings.rules().harmless)(name) }</p>
                }
            </div>
        </li>
    }
}

/// Renders a switch for each Raft safety rule. The rules in `disabled_rules` are shown as off.
pub(super) fn render_rule_switches(
    host: &Host,
    strings: &'static Strings,
    disabled_rules: &[&'static str],
) -> Html {
    let rules = Known::ALL.iter();
    let rules = rules
        .map(|(name, _)| render_rule_switch(host, strings, name, !disabled_rules.contains(name)));
    html! {
        <>
            <p>{ strings.rules().intro }</p>
            <ul class="rule-list">{ for rules }</ul>
        </>
    }
}
