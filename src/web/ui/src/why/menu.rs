//! Decisions in the stage's menus: a member's last ones, and those about a message.

use yew::prelude::*;

use super::line::{said, seek_on_press};
use crate::{Pane, figures::moment};
use session::view::Cluster;
use sim::DecisionRecord;

/// Decisions in one menu.
const MOST: usize = 3;

/// Decisions, with their moments or all of one; those that are made already lead there.
fn list(pane: &Pane, view: &Cluster, decisions: &[DecisionRecord], times: bool) -> Html {
    let words = &pane.words.why;
    let row = |record: &DecisionRecord| {
        let made = record.at <= view.now;
        html! {
            <p class="menu-why" title={made.then(|| (words.look)(&moment(record.at)))}
                onclick={made.then(|| seek_on_press(record, &pane.host))}>
                if times {
                    <small>{ moment(record.at) }</small>
                }
                { said(record, view, pane.words) }
            </p>
        }
    };
    html! { { for decisions.iter().take(MOST).map(row) } }
}

/// What the member at place `nth` decided lately, newest first.
pub fn lately(pane: &Pane, view: &Cluster, nth: usize) -> Html {
    let decisions = pane.host.read(|session| session.decisions(Some(nth), MOST));
    list(pane, view, &decisions, true)
}

/// What the sender of a message decided when it sent it, and what its receiver will decide.
pub fn about(pane: &Pane, view: &Cluster, message: u64) -> Html {
    let words = &pane.words.why;
    let Some(found) = view
        .messages
        .iter()
        .find(|candidate| candidate.id == message)
    else {
        return Html::default();
    };
    let name = |place: usize| view.name(place);
    let before = pane.host.read(|session| session.decided_when_sent(message));
    let after = pane
        .host
        .read(|session| session.decided_when_arrived(message));
    html! {
        <>
            if !before.is_empty() {
                <p class="menu-note">{ (words.when_sent)(name(found.from)) }</p>
                { list(pane, view, &before, false) }
            }
            if let Some(after) = after {
                <p class="menu-note">
                    { (words.when_arrived)(name(found.to)) }
                    if after.is_empty() {
                        { words.takes_it }
                    }
                </p>
                { list(pane, view, &after, false) }
            }
        </>
    }
}
