//! The menu of a member. It shows the member's log indexes and revision, the actions on the member,
//! and a row for its link to each other member.

use yew::prelude::*;

use super::{
    link_faults::{has_fault_between, is_cut, links_of_member},
    menu::{MenuItem, render_menu, render_menu_fields, render_menu_item, render_menu_row},
    overlay::{MenuContext, Overlay, StageAction},
};
use crate::i18n::ClusterStrings as _;
use raft::Role;
use session::view::{Cluster, Member, Power};
use ui_base::i18n::Strings;
use ui_host::faults::has_fault;

/// An action that the user can perform on a member from its menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberAction {
    /// Shuts the member down gracefully (SIGINT).
    Stop,
    /// Kills the member's process (SIGKILL).
    Kill,
    /// Cuts the power of the member's machine.
    PowerFailure,
    /// Makes the member's election timer expire.
    TimeOut,
    /// Restarts the member from the data on its disk.
    Restart,
    /// Suspends the member's process (SIGSTOP).
    Freeze,
    /// Resumes a suspended member (SIGCONT).
    Thaw,
    /// Cuts all of the member's links.
    Isolate,
    /// Removes the faults from all of the member's links.
    Heal,
    /// Opens a shell that uses the member as its endpoint.
    OpenShell,
}

/// All member actions, in menu order.
const MEMBER_ACTIONS: [MemberAction; 10] = [
    MemberAction::Isolate,
    MemberAction::Heal,
    MemberAction::TimeOut,
    MemberAction::Freeze,
    MemberAction::Thaw,
    MemberAction::Stop,
    MemberAction::Kill,
    MemberAction::PowerFailure,
    MemberAction::Restart,
    MemberAction::OpenShell,
];

impl MemberAction {
    /// Returns the action's identifier in the markup. For most actions, it is also the `sim`
    /// subcommand.
    #[must_use]
    pub fn keyword(self) -> &'static str {
        match self {
            Self::Stop => "stop",
            Self::Kill => "kill",
            Self::PowerFailure => "power",
            Self::TimeOut => "timeout",
            Self::Restart => "restart",
            Self::Freeze => "freeze",
            Self::Thaw => "thaw",
            Self::Isolate => "isolate",
            Self::Heal => "heal",
            Self::OpenShell => "shell",
        }
    }

    /// Returns the key that performs the action on the focused member, or an empty string if there
    /// is none.
    fn shortcut(self) -> &'static str {
        match self {
            Self::Kill => "K",
            Self::Freeze => "F",
            Self::Isolate => "I",
            Self::OpenShell => "N",
            Self::Stop
            | Self::Restart
            | Self::Thaw
            | Self::Heal
            | Self::PowerFailure
            | Self::TimeOut => "",
        }
    }

    fn label(self, strings: &'static Strings) -> &'static str {
        match self {
            Self::Stop => strings.stage().stop,
            Self::Kill => strings.stage().kill,
            Self::PowerFailure => strings.machine().power,
            Self::TimeOut => strings.machine().time_out,
            Self::Restart => strings.stage().restart,
            Self::Freeze => strings.stage().freeze,
            Self::Thaw => strings.stage().thaw,
            Self::Isolate => strings.stage().isolate,
            Self::Heal => strings.stage().heal,
            Self::OpenShell => strings.stage().connect_here,
        }
    }

    /// Returns the action whose shortcut is `key`, ignoring case.
    #[must_use]
    pub fn from_shortcut(key: &str) -> Option<Self> {
        let is_match = |action: &Self| {
            !action.shortcut().is_empty() && action.shortcut().eq_ignore_ascii_case(key)
        };
        MEMBER_ACTIONS.into_iter().find(is_match)
    }

    /// Converts this menu action into the `StageAction` that performs it on the given member.
    #[must_use]
    pub fn to_stage_action(self, view: &Cluster, member_index: usize) -> StageAction {
        match self {
            Self::OpenShell => StageAction::OpenShell(member_index),
            _ => StageAction::RunCommands(self.sim_commands(view, member_index)),
        }
    }

    /// Returns the `sim` commands that perform this action on the given member. Opening a shell
    /// needs none.
    #[must_use]
    pub fn sim_commands(self, view: &Cluster, member_index: usize) -> Vec<String> {
        let name = |index: usize| view.member_name(index);
        match self {
            Self::Heal => {}
            Self::OpenShell => return Vec::new(),
            Self::PowerFailure => return vec![format!("sim kill {} --power", name(member_index))],
            _ => return vec![format!("sim {} {}", self.keyword(), name(member_index))],
        }
        let others = (0..view.members.len()).filter(|other| {
            *other != member_index && has_fault_between(view, member_index, *other)
        });
        others
            .map(|other| format!("sim heal {} {}", name(member_index), name(other)))
            .collect()
    }

    /// Returns the reason why the action is unavailable, or `None` if it is available.
    #[must_use]
    pub fn disabled_reason(
        self,
        state: MemberState,
        strings: &'static Strings,
    ) -> Option<&'static str> {
        let (strings, machine) = (strings.stage(), strings.machine());
        let disable_if = |is_disabled: bool, reason: &'static str| is_disabled.then_some(reason);
        match self {
            Self::Stop | Self::Kill | Self::PowerFailure => {
                disable_if(state.power == Power::Down, strings.not_running)
            }
            Self::TimeOut => match state.power {
                Power::Up => disable_if(state.is_leader, machine.already_leader),
                Power::Down => Some(strings.not_running),
                Power::Frozen => Some(strings.is_frozen),
            },
            Self::Restart => disable_if(state.power != Power::Down, strings.is_running),
            Self::Freeze => match state.power {
                Power::Up => None,
                Power::Down => Some(strings.not_running),
                Power::Frozen => Some(strings.is_frozen),
            },
            Self::Thaw => disable_if(state.power != Power::Frozen, strings.not_frozen),
            Self::Isolate => disable_if(state.link_count == state.cut_count, strings.is_isolated),
            Self::Heal => disable_if(state.faulty_count == 0, strings.not_cut),
            Self::OpenShell => None,
        }
    }
}

/// The facts about a member that determine which of its menu items are enabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberState {
    /// Whether the member is up, down or frozen.
    pub power: Power,
    pub is_leader: bool,
    /// The number of directed links to and from the member.
    pub link_count: usize,
    /// The number of the member's links that are cut.
    pub cut_count: usize,
    /// The number of the member's links that are cut or degraded.
    pub faulty_count: usize,
}

impl MemberState {
    /// Reads a member's state from the cluster view.
    #[must_use]
    pub fn from_view(view: &Cluster, member_index: usize) -> Self {
        let member_links = links_of_member(view, member_index);
        Self {
            power: view
                .members
                .get(member_index)
                .map(|member| member.power)
                .unwrap_or_default(),
            is_leader: view
                .members
                .get(member_index)
                .is_some_and(|member| member.role == Role::Leader),
            link_count: member_links.len(),
            cut_count: member_links
                .iter()
                .filter(|link| link.cut_since.is_some())
                .count(),
            faulty_count: member_links.iter().filter(|link| has_fault(link)).count(),
        }
    }
}

/// Renders the menu row for the link to member `other`, with an item that cuts or heals it and one
/// that opens the link menu.
fn render_link_row(
    menu: &MenuContext<'_>,
    view: &Cluster,
    member_index: usize,
    other: usize,
) -> Html {
    let strings = menu.strings.stage();
    let name = |index: usize| view.member_name(index);
    let label = (strings.link_to)(name(other));
    let cut = is_cut(view, member_index, other) && is_cut(view, other, member_index);
    let (action_id, text) = if cut {
        ("heal", strings.heal_link)
    } else {
        ("cut", strings.cut_link)
    };
    let command = format!("sim {action_id} {} {}", name(member_index), name(other));
    let compact_item = |action_id, text: &str, action| {
        let compact_item = MenuItem {
            action_id,
            label: text.to_owned(),
            aria_label: Some(format!("{label}{}{text}", strings.colon)),
            ..MenuItem::default()
        };
        render_menu_item(menu, compact_item, action)
    };
    let cut = compact_item(action_id, text, StageAction::RunCommands(vec![command]));
    let more = compact_item(
        "more",
        strings.more,
        StageAction::Open(Overlay::LinkFaults(member_index, other)),
    );
    render_menu_row(&label, vec![cut, more])
}

/// Renders the menu of one member.
///
/// `decisions` is the rendered list of the member's recent decisions.
pub fn render_member_menu(
    context: &MenuContext<'_>,
    view: &Cluster,
    (member_index, member): (usize, &Member),
    decisions: Html,
) -> Html {
    let strings = context.strings.stage();
    let state = MemberState::from_view(view, member_index);
    let action = |action: MemberAction| {
        let menu_item = MenuItem {
            action_id: action.keyword(),
            label: action.label(context.strings).to_owned(),
            shortcut: action.shortcut(),
            disabled_reason: action.disabled_reason(state, context.strings),
            ..MenuItem::default()
        };
        render_menu_item(
            context,
            menu_item,
            action.to_stage_action(view, member_index),
        )
    };
    let others = (0..view.members.len()).filter(|other| *other != member_index);
    let mut fields = vec![
        (strings.fact_log, member.last_index.to_string()),
        (strings.fact_commit, member.commit.to_string()),
        (strings.fact_applied, member.applied.to_string()),
        (strings.fact_revision, member.revision.to_string()),
    ];
    if let Some(queues) = member.queues {
        let [append, apply] = context.strings.machine().queues;
        fields.push((append, queues.append.to_string()));
        fields.push((apply, queues.apply.to_string()));
    }
    let machine = MenuItem {
        action_id: "machine",
        label: context.strings.machine().open.to_owned(),
        ..MenuItem::default()
    };
    let children = html! {
        <>
            <p class="menu-title">
                <strong>{ &member.name }</strong><code>{ member.id.to_string() }</code>
            </p>
            { render_menu_fields(fields, false) }
            if let Some(exit) = member.exit.filter(|exit| exit.is_self_initiated()) {
                <p class="menu-note menu-exit">
                    <code>{ exit.to_string() }</code>
                    if !context.in_challenge { { (context.strings.machine().remedy)(exit) } }
                </p>
            }
            { decisions }
            <hr />
            { for MEMBER_ACTIONS.into_iter().map(action) }
            { render_menu_item(context, machine, StageAction::Open(Overlay::Machine(member_index))) }
            <hr />
            { for others.map(|other| render_link_row(context, view, member_index, other)) }
        </>
    };
    render_menu(context, (strings.actions)(&member.name), children)
}
