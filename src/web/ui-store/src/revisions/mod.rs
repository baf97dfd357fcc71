//! The Revisions tab: the store diagram of one member, and a card with the selected `KeyValue`, its
//! history and its differences from other versions.

use std::rc::Rc;

use yew::prelude::*;

use crate::store::{Store, workbench::WorkbenchOptions};
use ui_base::{
    drawing::{formatting, pieces::render_empty_state},
    platform::browser,
};
use ui_host::{
    PanelProps,
    follow::{TraceTarget, selected_revision},
};
use units::Revision;

pub mod card;
pub mod diff;
pub mod explanations;
pub mod history;
pub mod picker;
pub mod shell_commands;
pub mod stale_notice;

use card::KeyValueCard;

/// Returns the name of the inspected member if it is behind the cluster and can't reach a quorum to
/// catch up.
fn stale_member_name(pane: &PanelProps) -> Option<AttrValue> {
    let cluster = pane.host.cluster();
    let member_index = pane.follow.member;
    let stale = stale_notice::is_member_stale(pane, &cluster, member_index);
    stale.then(|| cluster.members[member_index].name.clone().into())
}

/// Renders the card for the selected revision, or else for the last change at or before the
/// revision being read. `read` is `None` when reading at `head`.
#[hook]
fn use_key_value_card(pane: &PanelProps, read: Option<u64>, head: u64) -> Html {
    let (base, copied) = (use_state_eq(|| None), use_state_eq(|| None));
    let (member, read) = (pane.follow.member, read.filter(|main| *main < head));
    let last_change = || {
        pane.host
            .read(|session| session.last_change(member, read.unwrap_or(head)))
    };
    let Some((key, at)) = selected_revision(&pane.follow).or_else(last_change) else {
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
        let text =
            (pane.words.store.read_not_yet)(read.unwrap_or(head), &formatting::escape_key(&key));
        return html! { <p class="hint">{ text }</p> };
    };
    card::render_key_value_card(&KeyValueCard {
        words: pane.words,
        followed: pane.follow.trace.revision == Some(detail.at.main),
        detail: Rc::new(detail),
        read_revision: read,
        head_revision: head,
        now: pane.host.now(),
        stale_member: stale_member_name(pane),
        branch: pane
            .host
            .read(|session| session.branch_name().to_owned())
            .into(),
        diff_base: *base,
        copied_command: (*copied).clone(),
        on_select_diff_base: Callback::from(move |revision| base.set(revision)),
        on_insert: Callback::from(|command: String| {
            browser::replace_field_text("command", &command);
        }),
        on_copy: Callback::from(move |command: String| {
            browser::copy_to_clipboard(&command);
            copied.set(Some(command));
        }),
        on_select_revision: pane
            .follow
            .select
            .reform(|(key, at)| TraceTarget::Revision(key, at)),
        on_select_lease: pane.follow.select.reform(TraceTarget::Lease),
    })
}

#[component]
pub fn Revisions(pane: &PanelProps) -> Html {
    let read = use_state_eq(|| None);
    let on_read = use_callback(read.setter(), |revision, read| read.set(revision));
    let (cluster, member, strings) = (pane.host.cluster(), pane.follow.member, pane.words);
    let head = cluster
        .members
        .get(member)
        .map_or(0, |member| member.revision);
    let card = use_key_value_card(pane, *read, head);
    let names: Vec<AttrValue> = cluster
        .members
        .iter()
        .map(|member| member.name.clone().into())
        .collect();
    let look_at = pane.follow.select_member.reform(Some);
    let picker =
        (names.len() > 1).then(|| picker::render_member_picker(strings, &names, member, &look_at));
    let is_empty = cluster.revision.max(head) < 2;
    let workbench = WorkbenchOptions {
        member,
        tools: (!is_empty).then(|| picker.unwrap_or_default()),
        shows_internals: false,
        on_read,
    };
    html! {
        <>
            { stale_notice::render_stale_data_notice(pane, member) }
            <div class="store-tab revisions" data-empty={is_empty.to_string()}>
                <Store pane={pane.clone()} {workbench} />
                if is_empty {
                    { render_empty_state(strings.revisions.empty_state, strings.revisions.run_this,
                        "etcdctl put hello world", &pane.host.make_run_line_callback()) }
                } else {
                    { card }
                }
            </div>
        </>
    }
}
