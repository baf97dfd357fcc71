//! The explanation of the latest cluster event or failed command.

use std::rc::Rc;

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use explanation::{explain, latest_outcome};
use lesson::Picture;
use ui_host::{PanelProps, host::Session};
use ui_terminal::explanations::Sequence;

#[component]
pub(super) fn WhyPicture(pane: &PanelProps) -> Html {
    let (host, strings) = (&pane.host, pane.words.pictures());
    let key = (host.read(Session::console_version), host.navigation_count());
    let explanation = use_memo(key, |_| {
        host.read(|session| Some(Rc::new(explain(session, &latest_outcome(session)?))))
    });
    let Some(explanation) = (*explanation).clone() else {
        return html! { <p class="picture-empty">{ strings.no_event }</p> };
    };
    html! {
        <div class="request-picture" tabindex="0" role="group" aria-label={(strings.title)(Picture::Why)}>
            <Sequence {explanation} words={pane.words} />
        </div>
    }
}
