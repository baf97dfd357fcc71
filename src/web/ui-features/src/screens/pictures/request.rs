//! The explanation of the last request. If the step highlights the call, it
//! is also shown as Go code and as a gRPC message.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use lesson::{Picture, Target};
use ui_base::drawing::spotlight::use_spotlight;
use ui_host::{PanelProps, host::Session};
use ui_terminal::explanations::RequestExplanation;

#[component]
pub(super) fn RequestPicture(pane: &PanelProps) -> Html {
    let (strings, highlight) = (
        pane.words,
        use_spotlight().data_spot_value(|target| *target == Target::Call),
    );
    let Some(call) = pane.host.read(Session::last_request) else {
        return html! { <p class="picture-empty">{ strings.pictures().no_request }</p> };
    };
    let forms = &call.forms;
    html! {
        <div class="request-picture" tabindex="0" role="group" aria-label={(strings.pictures().title)(Picture::Request)}>
            if highlight.is_some() {
                <dl data-spot={highlight}>
                    <dt>{ "clientv3" }</dt>
                    <dd><code>{ forms.go.clone().unwrap_or_default() }</code></dd>
                    <dt>{ "gRPC" }</dt>
                    <dd><code>{ format!("{} {}", forms.method, forms.message) }</code></dd>
                </dl>
            }
            <RequestExplanation host={pane.host.clone()} of={call.key} words={strings} />
        </div>
    }
}
