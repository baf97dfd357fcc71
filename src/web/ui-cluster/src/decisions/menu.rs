//! Renders what members decided and why, such as rejecting a vote, in the cluster diagram's menus.
//! A member's menu shows its latest decisions, and a message's menu shows those of the sender and
//! the receiver.

use yew::prelude::*;

use super::entry::{render_decision_with_etcd_source, seek_to_decision_click_handler};
use crate::i18n::ClusterStrings as _;
use session::view::Cluster;
use sim::DecisionRecord;
use ui_base::drawing::formatting::format_seconds;
use ui_host::PanelProps;

/// The maximum number of decisions in one list of a menu.
const MAX_MENU_DECISIONS: usize = 3;

/// Renders up to `MAX_MENU_DECISIONS` decisions, with timestamps if `show_times` is set. Clicking a
/// decision that has already been made seeks to it.
fn render_decision_list(
    pane: &PanelProps,
    view: &Cluster,
    decisions: &[DecisionRecord],
    show_times: bool,
) -> Html {
    let strings = pane.words.decisions();
    let row = |record: &DecisionRecord| {
        let has_happened = record.at <= view.now;
        html! {
            <p class="menu-why" title={has_happened.then(|| (strings.jump_to)(&format_seconds(record.at)))}
                onclick={has_happened.then(|| seek_to_decision_click_handler(record, &pane.host))}>
                if show_times {
                    <small>{ format_seconds(record.at) }</small>
                }
                { render_decision_with_etcd_source(record, view, pane.words) }
            </p>
        }
    };
    html! { { for decisions.iter().take(MAX_MENU_DECISIONS).map(row) } }
}

/// Renders a member's most recent decisions, newest first.
pub fn render_recent_member_decisions(
    pane: &PanelProps,
    view: &Cluster,
    member_index: usize,
) -> Html {
    let decisions = pane
        .host
        .read(|session| session.decisions(Some(member_index), MAX_MENU_DECISIONS));
    render_decision_list(pane, view, &decisions, true)
}

/// Renders the decisions that a message's sender made when sending it, and those that its receiver
/// will make on arrival.
pub fn render_sender_and_receiver_decisions(
    pane: &PanelProps,
    view: &Cluster,
    message: u64,
) -> Html {
    let strings = pane.words.decisions();
    let Some(found) = view
        .messages
        .iter()
        .find(|candidate| candidate.id == message)
    else {
        return Html::default();
    };
    let name = |index: usize| view.member_name(index);
    let before = pane
        .host
        .read(|session| session.sender_decisions_for_message(message));
    let after = pane
        .host
        .read(|session| session.predict_receiver_decisions(message));
    html! {
        <>
            if !before.is_empty() {
                <p class="menu-note">{ (strings.when_sent)(name(found.from)) }</p>
                { render_decision_list(pane, view, &before, false) }
            }
            if let Some(after) = after {
                <p class="menu-note">
                    { (strings.when_arrived)(name(found.to)) }
                    if after.is_empty() {
                        { strings.no_decision }
                    }
                </p>
                { render_decision_list(pane, view, &after, false) }
            }
        </>
    }
}
