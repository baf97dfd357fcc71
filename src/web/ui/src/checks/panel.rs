//! The panel of all checks.

use yew::prelude::*;

use super::{clients::Clients, judge::Judged, search::Search, switches::switches};
use crate::{Pane, i18n::Words, pieces::Pieces};
use proof::judges::Property;

/// The panel; the search goes on without it.
pub fn checks(pane: &Pane, search: &Search) -> Html {
    let (host, words) = (&pane.host, pane.words);
    let off = host.cluster().rules_off.clone();
    html! {
        <div class="checks" data-testid="checks">
            // What comes behind a section may not take its place: one looks at the rules.
            <Pieces>
                <section key="hold">
                    <h3>{ (words.checks.hold)(Property::ALL.len()) }</h3>
                    // While a rule is off the strip above the page says it.
                    if off.is_empty() { <Judged ..pane.clone() /> }
                    { properties(words) }
                </section>
                <section key="told">
                    <h3>{ words.checks.told }</h3>
                    <Clients ..pane.clone() />
                </section>
                <section key="rules" id="checks-rules">
                    <h3>{ words.rules.title[1] }</h3>
                    <button type="button" class="button" data-kind="small"
                        popovertarget={super::ID}>
                        { words.checks.settings }
                    </button>
                    { switches(host, words, &off) }
                </section>
                <section key="find">
                    <h3>{ words.rules.find }</h3>
                    { search.panel(host, words) }
                </section>
            </Pieces>
        </div>
    }
}

/// Every property, what it says, and what one would see if it broke.
fn properties(words: &'static Words) -> Html {
    let row = |property: &Property| {
        let name = property.name();
        html! {
            <li key={name}>
                <b title={property.source()}>{ (words.rules.property)(name) }</b>
                <span>{ (words.checks.broken)(name) }</span>
            </li>
        }
    };
    html! {
        <details>
            <summary>{ words.checks.all }</summary>
            <ul class="property-list">{ for Property::ALL.iter().map(row) }</ul>
        </details>
    }
}
