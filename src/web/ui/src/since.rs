//! *What changed since?*: what is another now than at the moment looked at, a sentence each.

use yew::prelude::*;

use super::{
    figures::moment,
    host::{Host, Session},
    i18n::Words,
    voice::{self, Cause},
};

/// The id that opens it.
const ID: &str = "since";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub host: Host,
    pub words: &'static Words,
}

/// The sentences, from the moment that shows to the branch's end.
fn sentences(host: &Host, words: &Words) -> Vec<String> {
    let (at, end) = host.span();
    let changed = host.read(|session: &Session| session.changed(at, end));
    if changed.is_empty() {
        return vec![words.banner.nothing_changed.to_owned()];
    }
    changed.iter().map(|one| words.language.say(one)).collect()
}

/// The button, and what it tells.
#[component]
pub(crate) fn Since(props: &Props) -> Html {
    let told = use_state(|| (String::new(), Vec::<String>::new()));
    let words = props.words;
    let onclick = {
        let (host, told) = (props.host.clone(), told.setter());
        Callback::from(move |_: MouseEvent| {
            let title = (words.banner.since)(&moment(host.now()));
            let all = sentences(&host, words);
            let spoken = format!("{title}{}{}", words.voice.gap, all.join(words.voice.gap));
            voice::say(Cause::Asked, &spoken);
            told.set((title, all));
        })
    };
    html! {
        <>
            <button type="button" class="button since" data-kind="small" aria-haspopup="dialog"
                popovertarget={ID} {onclick}>{ words.banner.what_changed }</button>
            <div class="map" id={ID} popover="auto" role="dialog" aria-labelledby="since-title">
                <div class="map-head">
                    <h2 id="since-title">{ &told.0 }</h2>
                    <button type="button" class="button" popovertarget={ID}
                        popovertargetaction="hide">{ words.menu.close }</button>
                </div>
                <ul>{ for told.1.iter().map(|text| html! { <li>{ text }</li> }) }</ul>
            </div>
        </>
    }
}
