//! The Revisions tab: the store diagram of one member, and the inspector.

use yew::prelude::*;

use crate::store::{Store, inspector::Inspector, workbench::WorkbenchOptions};
use inspect::Subject;
use ui_base::drawing::pieces::render_empty_state;
use ui_host::PanelProps;

pub mod picker;
pub mod stale_notice;

/// Renders the inspector for the selection, or else for the last change. A key is shown as it was at
/// the revision being read, if there is one.
fn render_inspector(pane: &PanelProps, read: Option<u64>, head: u64) -> Option<Html> {
    let (member, read) = (pane.follow.member, read.filter(|main| *main < head));
    let last_change = || {
        Some(Subject::latest(
            pane.host
                .read(|session| session.last_change(member, read.unwrap_or(head)))?
                .0,
        ))
    };
    let subject = match pane.follow.subject.clone().or_else(last_change)? {
        Subject::Key { key, revision } => Subject::Key {
            key,
            revision: read.or(revision),
        },
        other => other,
    };
    Some(html! {
        <Inspector pane={pane.clone()} {subject} on_select={&pane.follow.inspect} has_actions=true can_close={pane.follow.subject.is_some()} />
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
                    { render_inspector(pane, *read, head) }
                }
            </div>
        </>
    }
}
