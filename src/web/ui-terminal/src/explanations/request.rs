//! The explanation of a request that may still be running, for lessons.

use yew::prelude::*;

use super::Sequence;
use explanation::{Subject, explain};
use session::{Session, view::RequestKey};
use ui_base::i18n::Strings;
use ui_host::host::Host;

/// The number of simulation events between two replays while the clock runs.
const REFRESH_INTERVAL_EVENTS: u64 = 64;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub of: RequestKey,
    pub words: &'static Strings,
    #[prop_or_default]
    pub shows_protocol: bool,
}

/// Returns a number that changes when the explanation may have. The fate of a finished request can still
/// change, but then the console gets an entry.
fn refresh_key(host: &Host, key: RequestKey) -> (bool, u64) {
    let is_finished = !host.read(|session| session.is_under_way(key));
    let version = match (host.clock().is_advancing(), is_finished) {
        (false, _) => host.read(Session::version),
        (true, false) => host.read(Session::version) / REFRESH_INTERVAL_EVENTS,
        (true, true) => host.read(Session::console_version),
    };
    (is_finished, version)
}

#[component]
pub fn RequestExplanation(
    Props {
        host,
        of,
        words,
        shows_protocol,
    }: &Props,
) -> Html {
    let exchange = host.read(|session| session.latest_exchange(*of));
    let key = (
        exchange.map(|request| (request.key, request.since)),
        refresh_key(host, *of),
        host.navigation_count(),
    );
    let explanation = use_memo(key, |_| {
        let request = exchange?;
        Some(std::rc::Rc::new(host.read(|session| {
            explain(session, &Subject::Request(request))
        })))
    });
    html! {
        <div data-testid="request-way">
            if let Some(explanation) = explanation.as_ref() {
                <Sequence explanation={explanation.clone()} words={*words} shows_protocol={*shows_protocol} />
            }
        </div>
    }
}
