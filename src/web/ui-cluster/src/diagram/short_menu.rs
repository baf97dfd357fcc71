//! The short context menus for a member and a link. They list only the faults and repairs that
//! currently apply.

use yew::prelude::*;

use super::{
    link_faults::is_cut_between,
    menu::{MenuItem, render_menu, render_menu_item},
    node_menu::{MemberAction, MemberState},
    overlay::{MenuContext, Overlay, StageAction},
};
use crate::i18n::ClusterStrings as _;
use lesson::puzzle::Move;
use session::view::Cluster;

/// Renders a puzzle's moves for one member.
pub fn render_move_menu(
    context: &MenuContext<'_>,
    cluster: &Cluster,
    member: usize,
    moves: &[Move],
) -> Html {
    let item = |offered: &Move| {
        let item = MenuItem {
            label: context.strings.moves().describe_move(offered),
            ..MenuItem::default()
        };
        let action = StageAction::RunCommands(vec![offered.to_string()]);
        html! { <div role="none" data-move={offered.to_string()}>{ render_menu_item(context, item, action) }</div> }
    };
    let items = moves
        .iter()
        .filter(|offered| offered.members() == [member])
        .map(item);
    render_menu(
        context,
        (context.strings.stage().actions)(cluster.member_name(member)),
        items.collect(),
    )
}

/// With `offers_more`, a link's menu leads to its other faults and to the partition dialog.
pub fn render_fault_menu(context: &MenuContext<'_>, cluster: &Cluster, offers_more: bool) -> Html {
    let strings = context.strings.picture();
    let entry = |deed: &'static str, label: &str, act| {
        render_menu_item(
            context,
            MenuItem {
                action_id: deed,
                label: label.to_owned(),
                ..MenuItem::default()
            },
            act,
        )
    };
    match context.open {
        Overlay::Member(index) => {
            let state = MemberState::from_view(cluster, index);
            let actions = [
                MemberAction::Kill,
                MemberAction::Restart,
                MemberAction::Freeze,
                MemberAction::Thaw,
                MemberAction::Isolate,
                MemberAction::Heal,
            ];
            let all = actions.into_iter().zip(strings.member_actions);
            let possible =
                all.filter(|(deed, _)| deed.disabled_reason(state, context.strings).is_none());
            let items = possible.map(|(deed, label)| {
                entry(deed.keyword(), label, deed.to_stage_action(cluster, index))
            });
            render_menu(
                context,
                (context.strings.stage().actions)(cluster.member_name(index)),
                items.collect(),
            )
        }
        Overlay::Link(a, b) => {
            let more = [
                ("more", strings.link_faults, Overlay::LinkFaults(a, b)),
                ("split", strings.partition, Overlay::PartitionDialog(0)),
            ];
            let more = (more.into_iter().filter(|_| offers_more))
                .map(|(deed, label, next)| entry(deed, label, StageAction::Open(next)));
            let (is_cut, a, b) = (
                is_cut_between(cluster, a, b),
                cluster.member_name(a),
                cluster.member_name(b),
            );
            let (verb, label) = if is_cut {
                ("heal", strings.repair_link)
            } else {
                ("cut", strings.cut_link)
            };
            let item = entry(
                verb,
                label,
                StageAction::RunCommands(vec![format!("sim {verb} {a} {b}")]),
            );
            render_menu(
                context,
                (strings.link)(a, b, is_cut),
                [item].into_iter().chain(more).collect(),
            )
        }
        _ => Html::default(),
    }
}
