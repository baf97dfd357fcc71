//! The Rules tab: switches that turn off Raft safety rules, the invariants and whether they hold, the
//! linearizability of client operations, and the search for counterexamples. Also the dialog for a new cluster.
//!
//! While a rule is off, a notice above the console says so. The checker and the search
//! run in a web worker ([`ui_base::platform::work`]).

mod checker;
mod clients;
mod panel;
mod result;
mod search;
mod search_form;
mod settings;
mod switches;

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use checker::use_checker;
pub use panel::render_checks_panel;
use result::{CheckResult, render_check_result};
pub use search::{Search, use_search};
use session::PaneData;
pub use settings::SETTINGS;
use settings::render_settings_form;
use ui_base::{
    command::{LayoutCommand, PictureTab},
    components::{Button, Dialog, Size},
    i18n::Strings,
    platform::{announce::Announcement, browser},
};
use ui_host::{
    PanelProps,
    host::{Host, use_host_value},
    use_panel_updates,
};

/// The element ID of the cluster settings dialog, which buttons use as their `popovertarget`.
pub const SETTINGS_DIALOG_ID: &str = "new-cluster";

/// Returns a click handler that opens the Rules tab and brings its rule switches into view.
fn rule_switches_handler(host: &Host) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| {
        host.dispatch(LayoutCommand::SelectTab(PictureTab::Rules));
        browser::reveal_when_rendered("#checks-rules .switch".to_owned());
    })
}

/// Renders the banner that lists the Raft rules that are turned off, with the checker's result.
fn render_disabled_rules_banner(
    host: &Host,
    strings: &'static Strings,
    disabled_rules: &[&str],
    result: &CheckResult,
) -> Html {
    let message = match disabled_rules {
        [] => String::new(),
        rules => (strings.rules().not_etcd)(&rules.join(", ")),
    };
    html! {
        <div class="notice-bar not-etcd" data-shown={(!disabled_rules.is_empty()).to_string()}>
            <Announcement first={true} text={message.clone()} />
            if !disabled_rules.is_empty() {
                <p role="status" aria-live="off">{ &message }</p>
                { render_check_result(result, host, strings) }
                <Button size={Size::Small} onclick={rule_switches_handler(host)}>
                    { strings.rules().title[0] }
                </Button>
            }
        </div>
    }
}

#[component]
pub fn RulesNotice(pane: &PanelProps) -> Html {
    let pane = use_panel_updates(pane, PaneData::Log);
    let (host, result) = (&pane.host, use_state_eq(CheckResult::default));
    let _checker = use_checker(host, &result);
    render_disabled_rules_banner(host, pane.words, &host.cluster().rules_off, &result)
}

#[component]
pub fn NewClusterDialog(pane: &PanelProps) -> Html {
    let (host, words, chosen) = (&pane.host, pane.words, use_state_eq(Vec::new));
    // The form starts from the current cluster's settings.
    use_host_value(host, Host::session_id);
    html! {
        <Dialog id={SETTINGS_DIALOG_ID} title={words.rules().settings} {words}>
            { render_settings_form(host, words, &chosen) }
        </Dialog>
    }
}
