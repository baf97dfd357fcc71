//! What the page says about a link it was opened with, and the way back to one's own visit.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{class::question, is_carried, open_part};
use crate::{
    host::{Arrival, Host, Kept, Origin, Return, absent},
    i18n::Words,
    play,
    voice::Aloud,
};
use session::{link::LinkError, script::ScriptError};

/// The sentence, and whether it is a complaint.
fn sentence(host: &Host, words: &'static Words) -> Option<(String, bool)> {
    let opened = match host.origin() {
        Origin::Link => words.share.opened,
        Origin::Made => words.rules.made,
        Origin::Found => words.rules.opened,
        Origin::Copy => words.play.copied,
        Origin::Tour => words.learn.new_cluster,
    };
    let (missing, unread) = (words.rules.missing, words.play.unread);
    let words = &words.share;
    let text = match host.arrival() {
        Arrival::Nothing if host.is_hushed() => return None,
        Arrival::Nothing if host.is_foreign() => opened.to_owned(),
        Arrival::Nothing if host.has_aside() => words.own_shown.to_owned(),
        Arrival::Nothing => return None,
        Arrival::Opening(percent) => (words.opening)(percent),
        Arrival::Opened(Return::UpTo(line)) => (words.in_part)(line),
        Arrival::Opened(Return::Otherwise) => return Some((words.differs.to_owned(), true)),
        Arrival::Opened(Return::AsItWas)
        | Arrival::Made
        | Arrival::Found
        | Arrival::Copied
        | Arrival::Tour => opened.to_owned(),
        Arrival::Failed(error, _) => return Some((complaint(words, &error), true)),
        Arrival::Unread => return Some((unread.to_owned(), true)),
        Arrival::Missing => return Some((missing.to_owned(), true)),
    };
    Some((text, false))
}

fn complaint(words: &crate::i18n::share::Share, error: &LinkError) -> String {
    match error {
        LinkError::Version(version) => (words.version)(version),
        LinkError::Letters | LinkError::Packing => words.damaged.to_owned(),
        LinkError::TooLong => words.too_much.to_owned(),
        LinkError::Script(ScriptError { line, .. }) => (words.bad_line)(*line),
    }
}

/// What leads to the visit that is laid aside, if there is one.
pub fn other_visit(host: &Host, words: &'static Words) -> Option<&'static str> {
    let name = match host.origin() {
        _ if host.is_foreign() => words.share.own,
        Origin::Link => words.share.theirs,
        Origin::Made | Origin::Found | Origin::Copy | Origin::Tour => words.rules.other,
    };
    host.has_aside().then_some(name)
}

/// The first line of a link's script that cannot be played, if there is something before it.
fn wrong_line(host: &Host) -> Option<(usize, Rc<str>)> {
    match host.arrival() {
        Arrival::Failed(LinkError::Script(error), address)
            if error.line > 1 && absent(&error).is_none() =>
        {
            Some((error.line, address))
        }
        _ => None,
    }
}

fn opens_part(host: &Host, address: Rc<str>) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| spawn_local(open_part(host.clone(), address.clone())))
}

/// Whether whoever sees the page was asked something by its link, be it one's own.
fn is_asked(host: &Host) -> bool {
    let returned = matches!(host.kept(), Kept::Returned { .. });
    !host.is_hushed() && (host.is_foreign() || (returned && is_carried()))
}

/// The notice; a listener hears of it although it is empty at first.
pub fn notice(host: &Host, words: &'static Words) -> Html {
    let file = play::ask(host, words).filter(|_| host.kept() != Kept::Wants);
    let (asks, choose) = file.unzip();
    let said = asks
        .map(|text| (text, false))
        .or_else(|| sentence(host, words));
    let shown = said.is_some();
    let (text, alarm) = said.unwrap_or_default();
    let button = |label: &'static str, act: fn(&Host)| {
        let host = host.clone();
        let onclick = Callback::from(move |_: MouseEvent| act(&host));
        html! { <button type="button" class="button" {onclick}>{ label }</button> }
    };
    // What the link's author asks whoever opens it.
    let asked = Some(question(host)).filter(|text| is_asked(host) && !text.is_empty());
    let arriving = matches!(host.arrival(), Arrival::Opening(_));
    let shown = shown || asked.is_some();
    // Of what is only said, a class needs the question.
    let calm = !alarm && !arriving && choose.is_none();
    let way = other_visit(host, words);
    let words = &words.share;
    // How far it is, one sees.
    let aloud = if arriving {
        words.plays.to_owned()
    } else {
        text.clone()
    };
    let aloud = asked
        .iter()
        .cloned()
        .chain([aloud])
        .collect::<Vec<_>>()
        .join(" ");
    html! {
        <div class="notice" data-shown={shown.to_string()} data-alarm={alarm.to_string()}
            data-calm={calm.to_string()}>
            <div role="status" aria-live="off">
                <Aloud first={true} text={aloud} />
                if let Some(asked) = asked {
                    <strong class="asked">{ asked }</strong>
                }
                <details class="sentence"><summary><span>{ text }</span></summary></details>
            </div>
            if arriving {
                { button(words.stop, |host| _ = host.begin_arrival()) }
            } else if let Some(way) = way.filter(|_| shown) {
                { button(way, Host::swap) }
            }
            { choose }
            if let Some((line, address)) = wrong_line(host) {
                <button type="button" class="button" onclick={opens_part(host, address)}>
                    { (words.open_up_to)(line) }
                </button>
            }
            if shown && !arriving {
                { button(words.dismiss, Host::dismiss) }
            }
        </div>
    }
}
