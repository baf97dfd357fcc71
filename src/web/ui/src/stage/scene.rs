//! The whole drawing of the cluster at one moment: a pure function of the view and a size.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    clients::clients,
    draw::{PointerEvents, cutting, drawn},
    flight,
    in_force::{faulty, groups, keeps_quorum},
    links::links,
    message::flying,
    node::{Node, node},
    open::{Act, Open},
    seen::{heartbeat, still_member},
    split::sides,
    walls::walls,
};
use crate::{
    geometry::{
        number,
        stage::{Layout, hull, lane},
    },
    i18n::Words,
    still::{Latest, still},
};
use session::view::{Cluster, Member};
use units::{Index, Term};

/// The drawing.
#[derive(Default)]
pub struct Scene {
    pub view: Rc<Cluster>,
    /// Whether time flows so fast that nobody could follow timers.
    pub fast: bool,
    /// Where everything goes.
    pub layout: Rc<Layout>,
    pub words: &'static Words,
    /// The member that Tab comes to.
    pub tab_stop: usize,
    /// The entry that is followed.
    pub followed: Option<(Index, Term)>,
    pub open: Open,
    /// Does what is pressed.
    pub on_act: Callback<Act>,
    /// A member or a message got the focus.
    pub on_focus: Callback<Open>,
    /// Draws lines across the links.
    pub pointer: PointerEvents,
    /// The drawing, for the mover.
    pub drawing: NodeRef,
    /// The group of messages, for the mover.
    pub messages: NodeRef,
}

fn member(scene: &Scene, nth: usize, member: &Member) -> Html {
    let view = &scene.view;
    let shows = Node {
        member: still_member(member, scene.fast),
        nth,
        layout: scene.layout.clone(),
        newest: view.term,
        needed: view.voters / 2 + 1,
        vote: member
            .vote
            .filter(|place| *place != nth)
            .map(|place| view.name(place).to_owned()),
        heartbeat: heartbeat(member, view.now, scene.fast),
        words: scene.words,
        tab_stop: scene.tab_stop == nth,
        open: scene.open == Open::Member(nth),
        on_act: Latest(scene.on_act.clone()),
        on_focus: Latest(scene.on_focus.clone()),
    };
    still(shows, node)
}

/// What lies under the members: groups, links, shells and cuts.
#[derive(PartialEq)]
pub struct Backdrop {
    /// The cluster without what changes by itself.
    pub view: Cluster,
    pub layout: Rc<Layout>,
    pub parts: Vec<Vec<usize>>,
    pub words: &'static Words,
    pub open: Open,
    pub on_act: Latest<Act>,
}

impl Backdrop {
    fn of(scene: &Scene) -> Self {
        let view = &scene.view;
        let member = |member: &Member| Member {
            name: member.name.clone(),
            power: member.power,
            standing: member.standing,
            ..Member::default()
        };
        let view = Cluster {
            voters: view.voters,
            members: view.members.iter().map(member).collect(),
            links: view.links.clone(),
            clients: view.clients.clone(),
            ..Cluster::default()
        };
        Self {
            view,
            layout: scene.layout.clone(),
            parts: parts(scene),
            words: scene.words,
            open: scene.open,
            on_act: Latest(scene.on_act.clone()),
        }
    }

    fn draw(&self) -> Html {
        html! {
            <>
                { ground(&self.view, &self.layout, &self.parts) }
                { links(self) }
                { clients(self) }
                { walls(self) }
            </>
        }
    }
}

/// The tint of one group.
fn tint(group: &[usize], view: &Cluster, layout: &Layout) -> Html {
    html! {
        <path class="group" data-quorum={keeps_quorum(view, group).to_string()}
            d={hull(layout, group)} stroke-width={number(2.0 * (layout.ring + 7.0))} />
    }
}

/// The groups of a partition, as they are or will be.
fn ground(view: &Cluster, layout: &Layout, groups: &[Vec<usize>]) -> Html {
    html! {
        <g class="ground" aria-hidden="true">
            if groups.len() > 1 {
                { for groups.iter().map(|group| tint(group, view, layout)) }
            }
        </g>
    }
}

/// A full lane as one glyph with its number.
fn crowd(scene: &Scene, (from, to, count): (usize, usize, usize)) -> Html {
    let at = lane(&scene.layout, from, to).at(0.5);
    let name = |place: usize| scene.view.name(place);
    let label = (scene.words.stage.grouped)(count, name(from), name(to));
    html! {
        <g class="crowd" role="img" aria-label={label}
            transform={format!("translate({})", at.words())}>
            <circle r="10" />
            <text y="4" text-anchor="middle">{ count }</text>
        </g>
    }
}

/// The groups that members are in, or will be when what is being chosen is done.
fn parts(scene: &Scene) -> Vec<Vec<usize>> {
    match scene.open {
        Open::Line(a, b) => cutting(&scene.view, &scene.layout, a, b).groups,
        Open::Split(chosen) if sides(&scene.view, chosen).len() > 1 => sides(&scene.view, chosen),
        _ => groups(&scene.view, &[]),
    }
}

/// The drawing.
pub fn scene(scene: &Scene) -> Html {
    let (view, layout, words) = (&*scene.view, &*scene.layout, scene.words);
    let size = layout.size;
    let (w, h) = (number(size.w), number(size.h));
    let (single, full) = flight::sorted(view);
    let labels = flight::labels(layout, &single, &faulty(view), view.now, false);
    let pointer = &scene.pointer;
    html! {
        <svg class="scene" ref={scene.drawing.clone()} role="group" tabindex="-1"
            aria-label={words.stage.topology} viewBox={format!("0 0 {w} {h}")}
            onpointerdown={&pointer.down} onpointermove={&pointer.moved}
            onpointerup={&pointer.up} onpointercancel={&pointer.cancel} onkeydown={&pointer.key}>
            { still(Backdrop::of(scene), Backdrop::draw) }
            { for view.members.iter().enumerate().map(|(nth, shown)| member(scene, nth, shown)) }
            <g class="messages" ref={scene.messages.clone()}>
                { for single.iter().zip(&labels)
                    .map(|(message, label)| flying(scene, message, label.as_ref())) }
            </g>
            { for full.into_iter().map(|lane| crowd(scene, lane)) }
            if let Open::Line(a, b) = scene.open {
                { drawn(view, layout, (a, b), words) }
            }
        </svg>
    }
}
