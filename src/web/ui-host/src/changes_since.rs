//! The "What changed since?" dialog, which lists the differences between the moment being viewed
//! and the present, one sentence each.

use yew::prelude::*;

use crate::host::{Host, Session};
use ui_base::{
    components::Dialog,
    drawing::formatting::format_seconds,
    i18n::Strings,
    platform::announce::{self, AnnouncementKind},
};

/// The DOM ID of the dialog, which its button uses as the `popovertarget`.
const ID: &str = "since";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    pub words: &'static Strings,
}

/// Returns one sentence for each change between the moment being viewed and the end of the branch,
/// or a single sentence saying that nothing changed.
fn describe_changes(host: &Host, strings: &Strings) -> Vec<String> {
    let (at, end) = host.playhead_and_branch_end();
    let changed = host.read(|session: &Session| session.changes_between(at, end));
    if changed.is_empty() {
        return vec![strings.banner.nothing_changed.to_owned()];
    }
    changed
        .iter()
        .map(|change| strings.language.localize(change))
        .collect()
}

/// The "What changed since?" button, together with the dialog that lists the changes.
#[component]
pub fn ChangesSinceButton(props: &Props) -> Html {
    let content = use_state(|| (String::new(), Vec::<String>::new()));
    let strings = props.words;
    let onclick = {
        let (host, content) = (props.host.clone(), content.setter());
        Callback::from(move |_: MouseEvent| {
            let title = (strings.banner.since)(&format_seconds(host.now()));
            let changes = describe_changes(&host, strings);
            let announcement = format!(
                "{title}{}{}",
                strings.voice.sentence_separator,
                changes.join(strings.voice.sentence_separator)
            );
            announce::announce_message(AnnouncementKind::Response, &announcement);
            content.set((title, changes));
        })
    };
    html! {
        <>
            <button type="button" class="button button--small since" aria-haspopup="dialog"
                popovertarget={ID} {onclick}>{ strings.banner.what_changed }</button>
            <Dialog id={ID} title={content.0.clone()} words={strings}>
                <ul>{ for content.1.iter().map(|text| html! { <li>{ text }</li> }) }</ul>
            </Dialog>
        </>
    }
}
