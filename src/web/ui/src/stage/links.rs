//! The links between the members, one lane a direction: each opens its menu and says what is in
//! force on it.

use yew::prelude::*;

use super::{
    in_force::{effects, faulty, slow_or_lossy},
    open::{Act, Open},
    scene::Backdrop,
};
use crate::geometry::{labels::beside_lanes, number, stage::lane};
use session::view::{Link, Member};

/// What slows or thins a link, beside it.
fn label(link: &Link, backdrop: &Backdrop) -> Option<Html> {
    let faulty = faulty(&backdrop.view);
    let nth = faulty.iter().position(|pair| *pair == (link.from, link.to));
    let (at, side) = *beside_lanes(&backdrop.layout, &faulty).get(nth?)?;
    let anchor = side.anchor();
    Some(html! {
        <text class="link-label" x={number(at.x)} y={number(at.y)} text-anchor={anchor}>
            { effects(link, backdrop.words) }
        </text>
    })
}

/// One direction.
fn link(link: &Link, backdrop: &Backdrop) -> Html {
    let lane = lane(&backdrop.layout, link.from, link.to);
    let (middle, path) = (lane.at(0.5), lane.path());
    let menu = Open::Link(link.from, link.to);
    let name = |place: usize| backdrop.view.name(place);
    let onclick = backdrop
        .on_act
        .0
        .reform(move |_: MouseEvent| Act::Open(menu));
    let slow = slow_or_lossy(link);
    html! {
        <g class="link" role="button" tabindex="-1" aria-haspopup="menu"
            aria-expanded={(backdrop.open == menu).to_string()}
            aria-label={(backdrop.words.stage.link)(name(link.from), name(link.to))}
            data-link={format!("{}-{}", link.from, link.to)} {onclick}>
            <path class="lane-hit" d={path.clone()} />
            <path class="lane" data-cut={link.cut_since.is_some().to_string()}
                data-faulty={slow.to_string()} d={path} />
            <circle class="knob" cx={number(middle.x)} cy={number(middle.y)} r="7" />
            if slow {
                { label(link, backdrop) }
            }
        </g>
    }
}

pub fn links(backdrop: &Backdrop) -> Html {
    // Nothing passes between a member and who is gone.
    let gone = |place: usize| {
        let member = backdrop.view.members.get(place);
        member.is_some_and(Member::is_gone)
    };
    let links = backdrop.view.links.iter();
    let links = links.filter(|link| !gone(link.from) && !gone(link.to));
    html! { <g class="links">{ for links.map(|shown| link(shown, backdrop)) }</g> }
}
