//! The Revisions tab: the store picture of one member, and a card with the chosen KeyValue, its
//! history and its differences to other versions.

use std::rc::Rc;

use bytes::Bytes;
use yew::prelude::*;

use super::{
    Pane, browser, figures,
    follow::{Follow, Thing},
    pieces::empty,
    store::{Store, workbench::Workbench},
};
use units::Revision;

pub mod card;
pub mod changes;
pub mod data_of;
pub mod history;
pub mod picker;
pub mod restore;
pub mod why;

use card::Card;

/// A revision of a key.
pub type Chosen = (Bytes, Revision);

/// The revision that is followed: the one picked, or the first that the thread made.
pub fn followed(follow: &Follow) -> Option<Chosen> {
    match &follow.thing {
        Thing::Revision(key, revision) => Some((key.clone(), *revision)),
        Thing::Nothing | Thing::Line { .. } | Thing::Entry(..) | Thing::Lease(_) => {
            follow.thread.changes.first().cloned()
        }
    }
}

/// The name of the member looked at, if its data is not the cluster's newest.
fn stale(pane: &Pane) -> Option<AttrValue> {
    let cluster = pane.host.cluster();
    let place = pane.follow.member;
    let stale = data_of::is_stale(pane, &cluster, place);
    stale.then(|| cluster.members[place].name.clone().into())
}

/// The card of the followed revision, or else of the last change up to the read line.
#[hook]
fn use_card(pane: &Pane, read: Option<u64>, head: u64) -> Html {
    let (base, copied) = (use_state_eq(|| None), use_state_eq(|| None));
    let (member, read) = (pane.follow.member, read.filter(|main| *main < head));
    let last_change = || {
        pane.host
            .read(|session| session.last_change(member, read.unwrap_or(head)))
    };
    let Some((key, at)) = followed(&pane.follow).or_else(last_change) else {
        return Html::default();
    };
    let at = read.map_or(at, |main| Revision {
        main,
        sub: u32::MAX,
    });
    let Some(detail) = pane
        .host
        .read(|session| session.key_detail(member, &key, at))
    else {
        let text = (pane.words.store.read_not_yet)(read.unwrap_or(head), &figures::key(&key));
        return html! { <p class="hint">{ text }</p> };
    };
    card::card(&Card {
        words: pane.words,
        followed: pane.follow.thread.revision == Some(detail.at.main),
        detail: Rc::new(detail),
        read,
        head,
        now: pane.host.now(),
        stale: stale(pane),
        branch: pane.host.read(|session| session.branch().to_owned()).into(),
        base: *base,
        copied: (*copied).clone(),
        on_base: Callback::from(move |revision| base.set(revision)),
        on_insert: Callback::from(|line: String| browser::type_in("command", &line)),
        on_copy: Callback::from(move |line: String| {
            browser::copy(&line);
            copied.set(Some(line));
        }),
        on_choose: pane
            .follow
            .choose
            .reform(|(key, at)| Thing::Revision(key, at)),
        on_lease: pane.follow.choose.reform(Thing::Lease),
    })
}

#[component]
pub fn Revisions(pane: &Pane) -> Html {
    let read = use_state_eq(|| None);
    let on_read = use_callback(read.setter(), |revision, read| read.set(revision));
    let (cluster, member, words) = (pane.host.cluster(), pane.follow.member, pane.words);
    let head = cluster
        .members
        .get(member)
        .map_or(0, |member| member.revision);
    let card = use_card(pane, *read, head);
    let names: Vec<AttrValue> = cluster
        .members
        .iter()
        .map(|member| member.name.clone().into())
        .collect();
    let look_at = pane.follow.look_at.reform(Some);
    let picker = (names.len() > 1).then(|| picker::picker(words, &names, member, &look_at));
    let is_empty = cluster.revision.max(head) < 2;
    let workbench = Workbench {
        member,
        tools: (!is_empty).then(|| picker.unwrap_or_default()),
        shows_internals: false,
        on_read,
    };
    html! {
        <>
            { data_of::data_of(pane, member) }
            <div class="store-tab revisions" data-empty={is_empty.to_string()}>
                <Store pane={pane.clone()} {workbench} />
                if is_empty {
                    { empty(words.revisions.nothing, words.revisions.run_this,
                        "etcdctl put hello world", &pane.host.runner()) }
                } else {
                    { card }
                }
            </div>
        </>
    }
}
