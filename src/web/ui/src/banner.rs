//! What the status says and offers while the page shows the past.

use yew::prelude::*;

use super::{
    figures::moment,
    host::{Action, Host, Offer, Session},
    i18n::Words,
    icon::{Glyph, icon},
};
use session::{Seek, commands::spelled};
use units::Micros;

/// A moment to a tenth of a millisecond: `15.6995`.
pub(super) fn fine(at: Micros) -> String {
    format!("{}{}", moment(at), at.0 / 100 % 10)
}

/// How long ago the moment shown is, and what acting there does.
pub(super) fn told(span: Micros, branch: &str, words: &'static Words) -> String {
    (words.banner.before_now)(&fine(span), branch)
}

/// What was asked for, in the words that do it.
fn offered(host: &Host, offer: &Offer) -> String {
    match offer {
        Offer::Lines { lines, .. } => lines.join("; "),
        Offer::Act(Action::Fault(fault)) => {
            let members = host.read(Session::cluster).members;
            let names: Vec<String> = members.into_iter().map(|member| member.name).collect();
            spelled(fault, &names)
        }
        Offer::Act(Action::Submit { line, .. }) => line.clone(),
        Offer::Act(_) => String::new(),
    }
}

/// The way on: what was asked for here, or a bare fork.
fn fork(host: &Host, words: &'static Words) -> Html {
    let words = &words.banner;
    let forks = host.clone();
    if let Some(offer) = host.offer() {
        let take = Callback::from(move |_: MouseEvent| forks.take_offer());
        return html! {
            <button type="button" class="button" data-kind="main" key="offer"
                id="offer" onclick={take}>
                { icon(Glyph::Fork) }{ (words.fork_and_run)(&offered(host, &offer)) }
                <kbd aria-hidden="true">{ "Enter" }</kbd>
            </button>
        };
    }
    let fork = Callback::from(move |_: MouseEvent| forks.fork());
    html! {
        <button type="button" class="button" data-kind="main" key="fork" onclick={fork}>
            { icon(Glyph::Fork) }{ words.fork }
        </button>
    }
}

/// The ways on and back.
pub(super) fn ways(host: &Host, words: &'static Words) -> Html {
    let back = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.seek(Seek::Now))
    };
    html! {
        <>
            { fork(host, words) }
            <button type="button" class="button" key="back" onclick={back}>
                { words.banner.back }<kbd aria-hidden="true">{ "Esc" }</kbd>
            </button>
        </>
    }
}
