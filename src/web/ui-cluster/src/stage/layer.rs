//! Renders the protocol's links, members and messages at one moment, as a pure function of the cluster view and the
//! layout.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    cut_gesture::{plan_link_cuts_for_dragged_line, render_cut_preview},
    in_flight,
    links::render_links,
    message::render_message,
    node::{MemberNode, render_member_node},
    rendered_view::{ms_until_heartbeat, without_animated_fields},
    walls::render_walls,
};
use crate::{
    diagram::{
        link_faults::{connected_groups, degraded_link_directions, has_quorum},
        overlay::{Overlay, StageAction},
        partition_dialog::split_members_by_selection,
    },
    i18n::ClusterStrings as _,
};
use session::view::{Cluster, Member};
use ui_base::{
    drawing::{
        geometry::{
            links::{group_outline_path, message_path_between},
            members::Layout,
            svg_number,
        },
        memo::{AlwaysEqual, render_memoized},
    },
    i18n::Strings,
};
use units::{Index, Term};

/// All inputs for rendering the layer.
#[derive(Default)]
pub struct ProtocolLayer {
    pub view: Rc<Cluster>,
    /// See [`session::Session::stalled_links`].
    pub stalled: Vec<((usize, usize), usize)>,
    /// The picture's clients' wires.
    pub clients: Html,
    /// Whether the simulation runs too fast for timers to be readable.
    pub is_fast: bool,
    /// The positions of the members and the other parts of the diagram.
    pub layout: Rc<Layout>,
    pub strings: &'static Strings,
    /// The index of the member that gets the focus when the user tabs into the diagram.
    pub tab_stop: usize,
    /// The index and term of the log entry that the user is following. Messages that carry it are
    /// highlighted.
    pub followed: Option<(Index, Term)>,
    pub open: Overlay,
    /// Receives the action of a clicked element.
    pub on_action: Callback<StageAction>,
    /// Called when a member or a message gains the focus.
    pub on_focus: Callback<Overlay>,
    /// The SVG group that contains the messages, which the animation updates between renders.
    pub messages: NodeRef,
}

fn render_memoized_member(layer: &ProtocolLayer, member_index: usize, member: &Member) -> Html {
    let view = &layer.view;
    let input = MemberNode {
        member: without_animated_fields(member, layer.is_fast),
        index: member_index,
        layout: layer.layout.clone(),
        latest_term: view.term,
        quorum_size: view.voters / 2 + 1,
        voted_for: member
            .vote
            .filter(|index| *index != member_index)
            .map(|index| view.member_name(index).to_owned()),
        next_heartbeat_ms: ms_until_heartbeat(member, view.now, layer.is_fast),
        strings: layer.strings,
        is_tab_stop: layer.tab_stop == member_index,
        is_menu_open: layer.open == Overlay::Member(member_index),
        on_action: AlwaysEqual(layer.on_action.clone()),
        on_focus: AlwaysEqual(layer.on_focus.clone()),
    };
    render_memoized(input, render_member_node)
}

/// The inputs for the layer behind the members: partition groups, links and cuts.
#[derive(PartialEq)]
pub struct Backdrop {
    /// The cluster view without its frequently changing fields, so that this layer is rarely
    /// re-rendered.
    pub view: Cluster,
    pub stalled: Vec<((usize, usize), usize)>,
    pub layout: Rc<Layout>,
    pub groups: Vec<Vec<usize>>,
    pub strings: &'static Strings,
    pub open: Overlay,
    pub on_action: AlwaysEqual<StageAction>,
}

impl Backdrop {
    fn from_layer(layer: &ProtocolLayer) -> Self {
        let view = &layer.view;
        let member = |member: &Member| Member {
            name: member.name.clone(),
            power: member.power,
            standing: member.standing,
            ..Member::default()
        };
        let view = Cluster {
            leader: view.leader,
            voters: view.voters,
            members: view.members.iter().map(member).collect(),
            links: view.links.clone(),
            ..Cluster::default()
        };
        Self {
            view,
            stalled: layer.stalled.clone(),
            layout: layer.layout.clone(),
            groups: partition_groups_to_draw(layer),
            strings: layer.strings,
            open: layer.open,
            on_action: AlwaysEqual(layer.on_action.clone()),
        }
    }

    fn render(&self) -> Html {
        html! {
            <>
                { render_partition_groups(&self.view, &self.layout, &self.groups) }
                { render_links(self) }
                { render_walls(self) }
            </>
        }
    }
}

/// Renders the background tint behind one partition group, which shows whether the group has a
/// quorum.
fn render_group_tint(group: &[usize], view: &Cluster, layout: &Layout) -> Html {
    html! {
        <path class="group" data-quorum={has_quorum(view, group).to_string()}
            d={group_outline_path(layout, group)} stroke-width={svg_number(2.0 * (layout.ring_radius() + 3.0))} />
    }
}

/// Renders the tints of all partition groups. Draws no tint if there is only one group.
fn render_partition_groups(view: &Cluster, layout: &Layout, groups: &[Vec<usize>]) -> Html {
    html! {
        <g class="ground" aria-hidden="true">
            if groups.len() > 1 {
                { for groups.iter().map(|group| render_group_tint(group, view, layout)) }
            }
        </g>
    }
}

/// Renders a single symbol with a message count, for a link direction that has too many messages to
/// draw individually.
fn render_crowded_link_count(
    layer: &ProtocolLayer,
    (from, to, count): (usize, usize, usize),
) -> Html {
    let at = message_path_between(&layer.layout, from, to).point_at(0.5);
    let name = |index: usize| layer.view.member_name(index);
    let label = (layer.strings.stage().grouped)(count, name(from), name(to));
    html! {
        <g class="crowd" role="img" aria-label={label}
            transform={format!("translate({})", at.to_svg_coords())}>
            <circle r="10" />
            <text y="4" text-anchor="middle">{ count }</text>
        </g>
    }
}

/// Returns the partition groups to draw: a preview if the user is dragging a cut or choosing a
/// partition, or else the current groups.
fn partition_groups_to_draw(layer: &ProtocolLayer) -> Vec<Vec<usize>> {
    match layer.open {
        Overlay::CutLine(a, b) => {
            plan_link_cuts_for_dragged_line(&layer.view, &layer.layout, a, b).groups
        }
        Overlay::PartitionDialog(selected)
            if split_members_by_selection(&layer.view, selected).len() > 1 =>
        {
            split_members_by_selection(&layer.view, selected)
        }
        _ => connected_groups(&layer.view, &[]),
    }
}

/// Renders the contents of the picture's SVG element.
pub fn render_layer(layer: &ProtocolLayer) -> Html {
    let (view, layout, strings) = (&*layer.view, &*layer.layout, layer.strings);
    let (individual, crowded) = in_flight::separate_messages_from_crowded_links(view);
    let labels = in_flight::place_message_labels(
        layout,
        &individual,
        &degraded_link_directions(view),
        view.now,
        false,
    );
    html! {
        <>
            { render_memoized(Backdrop::from_layer(layer), Backdrop::render) }
            { layer.clients.clone() }
            { for view.members.iter().enumerate().map(|(index, member_view)| render_memoized_member(layer, index, member_view)) }
            <g class="messages" ref={layer.messages.clone()}>
                { for individual.iter().zip(&labels)
                    .map(|(message, label)| render_message(layer, message, label.as_ref())) }
            </g>
            { for crowded.into_iter().map(|lane| render_crowded_link_count(layer, lane)) }
            if let Overlay::CutLine(a, b) = layer.open {
                { render_cut_preview(view, layout, (a, b), strings) }
            }
        </>
    }
}
