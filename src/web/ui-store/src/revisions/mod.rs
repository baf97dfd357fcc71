//! The Revisions tab: the store diagram of one member, and the inspector.

use yew::prelude::*;

use crate::{
    i18n::StoreStrings as _,
    store::{Store, inspector::Inspector, tab::TabOptions},
};
use playground_logic::Subject;
use session::PaneData;
use ui_base::drawing::pieces::render_empty_state;
use ui_host::{PanelProps, use_panel_updates};

pub mod picker;
pub mod stale_notice;

#[derive(Clone, PartialEq, Properties)]
struct SelectionProps {
    pane: PanelProps,
    /// The revision that the store picture reads at, or `None` for the current one.
    read: Option<u64>,
}

/// The inspector for the selection, or else for the last change. A key is shown as it was at the
/// revision being read, if there is one.
#[component]
fn SelectionInspector(props: &SelectionProps) -> Html {
    let pane = &use_panel_updates(&props.pane, PaneData::Store);
    let (member, head) = (pane.follow.member, head_revision(pane));
    let read = props.read.filter(|main| *main < head);
    let last_change = || {
        let (key, _) = pane
            .host
            .read(|session| session.last_change(member, read.unwrap_or(head)))?;
        Some(Subject::latest(key))
    };
    let subject = match pane.follow.subject.clone().or_else(last_change) {
        Some(Subject::Key { key, revision }) => Subject::Key {
            key,
            revision: read.or(revision),
        },
        Some(other) => other,
        None => return Html::default(),
    };
    html! {
        <Inspector pane={pane.clone()} {subject} on_select={&pane.follow.select} has_actions=true can_close={pane.follow.subject.is_some()} />
    }
}

/// Returns the revision of the member whose store is shown.
fn head_revision(pane: &PanelProps) -> u64 {
    let cluster = pane.host.cluster();
    let member = cluster.members.get(pane.follow.member);
    member.map_or(0, |member| member.revision)
}

#[component]
pub fn Revisions(pane: &PanelProps) -> Html {
    let read = use_state_eq(|| None);
    let on_read = use_callback(read.setter(), |revision, read| read.set(revision));
    let (cluster, member, strings) = (pane.host.cluster(), pane.follow.member, pane.words);
    let names: Vec<AttrValue> = cluster
        .members
        .iter()
        .map(|member| member.name.clone().into())
        .collect();
    let look_at = pane.follow.select_member.reform(Some);
    let picker =
        (names.len() > 1).then(|| picker::render_member_picker(strings, &names, member, &look_at));
    let is_empty = cluster.revision.max(head_revision(pane)) < 2;
    let tab = TabOptions {
        member,
        tools: (!is_empty).then(|| picker.unwrap_or_default()),
        on_read,
    };
    html! {
        <>
            { stale_notice::render_stale_data_notice(pane, member) }
            <div class="store-tab revisions" data-empty={is_empty.to_string()}>
                <Store pane={pane.clone()} {tab} />
                if is_empty {
                    { render_empty_state(strings.revisions().empty_state, strings.revisions().run_this,
                        "etcdctl put hello world", &pane.host.make_run_line_callback()) }
                } else {
                    <SelectionInspector pane={pane.clone()} read={*read} />
                }
            </div>
        </>
    }
}
