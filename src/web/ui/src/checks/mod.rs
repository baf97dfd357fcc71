//! Checks: what must hold and whether it does, what clients were told, and what if etcd forgot a
//! rule: the switches, the judge, the settings, and the search for counterexamples.
//!
//! A world with a rule off says so in a strip over the page, wherever one looks. The judge and the
//! search work in [`super::work`], beside the page.

mod clients;
mod find;
mod judge;
mod panel;
mod search;
mod settings;
mod switches;
mod verdict;

use yew::prelude::*;

use super::{Pane, browser, host::Host, i18n::Words, use_pane, voice::Aloud};
use judge::use_judge;
pub use panel::checks;
pub use search::{Search, use_search};
use session::PaneData;
pub use settings::SETTINGS;
use settings::settings;
use verdict::{Verdict, verdict};

/// The id that opens the dialog of settings.
pub const ID: &str = "rules";

/// Shows the rules among the other checks.
pub fn show_rules() {
    browser::press("[data-place=inspector][aria-pressed=false]");
    browser::press_and_show("#tab-checks", "#checks-rules .switch".to_owned());
}

/// The strip that says what was forgotten, and what came of it.
fn strip(host: &Host, words: &'static Words, off: &[&str], said: &Verdict) -> Html {
    let says = match off {
        [] => String::new(),
        some => (words.rules.not_etcd)(&some.join(", ")),
    };
    html! {
        <div class="not-etcd" data-shown={(!off.is_empty()).to_string()}>
            <Aloud first={true} text={says.clone()} />
            if !off.is_empty() {
                <p role="status" aria-live="off">{ &says }</p>
                { verdict(said, host, words) }
                <button type="button" class="button" data-kind="small"
                    onclick={|_: MouseEvent| show_rules()}>
                    { words.rules.title[0] }
                </button>
            }
        </div>
    }
}

/// The strip, and the dialog of settings.
#[component]
pub fn Rules(pane: &Pane) -> Html {
    let pane = use_pane(pane, PaneData::Log);
    let (host, words) = (&pane.host, pane.words);
    let off = host.cluster().rules_off.clone();
    let said = use_state_eq(Verdict::default);
    let _judge = use_judge(host, &said);
    let chosen = use_state_eq(Vec::new);
    html! {
        <>
            { strip(host, words, &off, &said) }
            <div class="map rules" id={ID} popover="auto" role="dialog"
                aria-label={words.rules.settings}>
                <div class="map-head">
                    <h2>{ words.rules.settings }</h2>
                    <button type="button" class="button" popovertarget={ID}
                        popovertargetaction="hide">{ words.menu.close }</button>
                </div>
                { settings(host, words, &chosen) }
            </div>
        </>
    }
}
