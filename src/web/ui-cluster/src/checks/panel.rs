//! The layout of the Rules tab.

use yew::prelude::*;

use super::{
    checker::InvariantCheck, clients::ClientOperations, search::Search,
    switches::render_rule_switches,
};
use crate::i18n::ClusterStrings as _;
use proof::checkers::Invariant;
use ui_base::{drawing::pieces::IncrementalChildren, i18n::Strings};
use ui_host::PanelProps;

/// Renders the Rules tab. The caller owns `search`, so that a search continues while the tab is
/// hidden.
pub fn render_checks_panel(pane: &PanelProps, search: &Search) -> Html {
    let (host, strings) = (&pane.host, pane.words);
    let disabled_rules = host.cluster().rules_off.clone();
    html! {
        <div class="checks" data-testid="checks">
            // Render the sections from the top down, so that content that renders later doesn't
            // displace the rule switches while the user is looking at them.
            <IncrementalChildren>
                <section key="hold">
                    <h3>{ (strings.checks().invariants_heading)(Invariant::ALL.len()) }</h3>
                    // While a rule is off, the notice above the console shows the result instead.
                    if disabled_rules.is_empty() { <InvariantCheck ..pane.clone() /> }
                    { render_invariant_list(strings) }
                </section>
                <section key="rules" id="checks-rules">
                    <h3>{ strings.rules().title[1] }</h3>
                    { render_rule_switches(host, strings, &disabled_rules) }
                </section>
                <section key="find">
                    <h3>{ strings.rules().find }</h3>
                    { search.render(host, strings) }
                </section>
                <section key="told">
                    <h3>{ strings.checks().client_history }</h3>
                    <ClientOperations ..pane.clone() />
                </section>
            </IncrementalChildren>
        </div>
    }
}

/// Renders the list of invariants, each with the symptom of its violation.
fn render_invariant_list(strings: &'static Strings) -> Html {
    let row = |invariant: &Invariant| {
        let name = invariant.name();
        html! {
            <li key={name}>
                <b title={invariant.source()}>{ (strings.rules().invariant_statement)(name) }</b>
                <span>{ (strings.checks().symptom)(name) }</span>
            </li>
        }
    };
    html! {
        <details>
            <summary>{ strings.checks().all }</summary>
            <ul class="property-list">{ for Invariant::ALL.iter().map(row) }</ul>
        </details>
    }
}
