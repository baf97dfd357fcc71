//! Renders the whole cluster diagram at one moment, as a pure function of the cluster view and the
//! layout.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    clients::render_clients,
    cut_gesture::{PointerEvents, plan_link_cuts_for_dragged_line, render_cut_preview},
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

/// All inputs for rendering the cluster diagram.
#[derive(Default)]
pub struct Scene {
    pub view: Rc<Cluster>,
    /// The shell and the name of each foreground job.
    pub jobs: Vec<(String, String)>,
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
    /// The handlers for keyboard input and for the drag gesture that cuts links.
    pub pointer: PointerEvents,
    /// The SVG root element, which the animation updates between renders.
    pub drawing: NodeRef,
    /// The SVG group that contains the messages, which the animation updates between renders.
    pub messages: NodeRef,
}

fn render_memoized_member(scene: &Scene, member_index: usize, member: &Member) -> Html {
    let view = &scene.view;
    let input = MemberNode {
        member: without_animated_fields(member, scene.is_fast),
        index: member_index,
        layout: scene.layout.clone(),
        latest_term: view.term,
        quorum_size: view.voters / 2 + 1,
        voted_for: member
            .vote
            .filter(|index| *index != member_index)
            .map(|index| view.member_name(index).to_owned()),
        next_heartbeat_ms: ms_until_heartbeat(member, view.now, scene.is_fast),
        strings: scene.strings,
        is_tab_stop: scene.tab_stop == member_index,
        is_menu_open: scene.open == Overlay::Member(member_index),
        on_action: AlwaysEqual(scene.on_action.clone()),
        on_focus: AlwaysEqual(scene.on_focus.clone()),
    };
    render_memoized(input, render_member_node)
}

/// The inputs for the layer behind the members: partition groups, links, clients and cuts.
#[derive(PartialEq)]
pub struct Backdrop {
    /// The cluster view without its frequently changing fields, so that this layer is rarely
    /// re-rendered.
    pub view: Cluster,
    pub jobs: Vec<(String, String)>,
    pub layout: Rc<Layout>,
    pub groups: Vec<Vec<usize>>,
    pub strings: &'static Strings,
    pub open: Overlay,
    pub on_action: AlwaysEqual<StageAction>,
}

impl Backdrop {
    fn from_scene(scene: &Scene) -> Self {
        let view = &scene.view;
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
            clients: view.clients.clone(),
            ..Cluster::default()
        };
        Self {
            view,
            jobs: scene.jobs.clone(),
            layout: scene.layout.clone(),
            groups: partition_groups_to_draw(scene),
            strings: scene.strings,
            open: scene.open,
            on_action: AlwaysEqual(scene.on_action.clone()),
        }
    }

    fn render(&self) -> Html {
        html! {
            <>
                { render_partition_groups(&self.view, &self.layout, &self.groups) }
                { render_clients(self) }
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
fn render_crowded_link_count(scene: &Scene, (from, to, count): (usize, usize, usize)) -> Html {
    let at = message_path_between(&scene.layout, from, to).point_at(0.5);
    let name = |index: usize| scene.view.member_name(index);
    let label = (scene.strings.stage().grouped)(count, name(from), name(to));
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
fn partition_groups_to_draw(scene: &Scene) -> Vec<Vec<usize>> {
    match scene.open {
        Overlay::CutLine(a, b) => {
            plan_link_cuts_for_dragged_line(&scene.view, &scene.layout, a, b).groups
        }
        Overlay::PartitionDialog(selected)
            if split_members_by_selection(&scene.view, selected).len() > 1 =>
        {
            split_members_by_selection(&scene.view, selected)
        }
        _ => connected_groups(&scene.view, &[]),
    }
}

/// Renders the cluster diagram as an SVG element.
pub fn render_scene(scene: &Scene) -> Html {
    let (view, layout, strings) = (&*scene.view, &*scene.layout, scene.strings);
    let size = layout.size;
    let (w, h) = (svg_number(size.w), svg_number(size.h));
    let (individual, crowded) = in_flight::separate_messages_from_crowded_links(view);
    let labels = in_flight::place_message_labels(
        layout,
        &individual,
        &degraded_link_directions(view),
        view.now,
        false,
    );
    let pointer = &scene.pointer;
    html! {
        <svg class="scene" ref={scene.drawing.clone()} role="group" tabindex="-1"
            aria-label={strings.stage().topology} viewBox={format!("0 0 {w} {h}")}
            onpointerdown={&pointer.down} onpointermove={&pointer.moved}
            onpointerup={&pointer.up} onpointercancel={&pointer.cancel} onkeydown={&pointer.key}>
            { render_memoized(Backdrop::from_scene(scene), Backdrop::render) }
            { for view.members.iter().enumerate().map(|(index, member_view)| render_memoized_member(scene, index, member_view)) }
            <g class="messages" ref={scene.messages.clone()}>
                { for individual.iter().zip(&labels)
                    .map(|(message, label)| render_message(scene, message, label.as_ref())) }
            </g>
            { for crowded.into_iter().map(|lane| render_crowded_link_count(scene, lane)) }
            if let Overlay::CutLine(a, b) = scene.open {
                { render_cut_preview(view, layout, (a, b), strings) }
            }
        </svg>
    }
}
