//! The shapes that show a member's role. They can be told apart without color.

use yew::prelude::*;

use raft::Role;
use session::view::{Member, Power};
use sim::MembershipState;
use ui_base::drawing::geometry;

/// Returns `"removed"`, `"waiting"` or `"learner"` if the member needs a special shape, or `None`
/// if it uses the shape of its role.
pub fn membership_state(member: &Member) -> Option<&'static str> {
    match (member.standing, member.power, member.role) {
        _ if member.is_removed_and_down() => Some("removed"),
        (MembershipState::Waiting, ..) => Some("waiting"),
        (_, Power::Up | Power::Frozen, Role::Follower) if member.learner => Some("learner"),
        _ => None,
    }
}

/// Renders the shape for a state returned by [`membership_state`]: a double circle for a learner, a
/// dashed circle for a member that has not started yet, and a square with a minus sign for a
/// removed member.
pub fn render_membership_glyph(membership: &'static str, radius: f64) -> Html {
    let (class, number) = (classes!("role", membership), geometry::svg_number);
    match membership {
        "removed" => {
            let half = radius * 0.86;
            let (corner, side) = (number(-half), number(half * 2.0));
            let arm = radius * 0.42;
            html! {
                <g {class}>
                    <rect x={corner.clone()} y={corner} width={side.clone()} height={side} />
                    <path class="cross" d={format!("M{} 0H{}", number(-arm), number(arm))} />
                </g>
            }
        }
        "learner" => html! {
            <g {class}>
                <circle r={number(radius)} />
                <circle r={number(radius * 0.8)} />
            </g>
        },
        _ => html! { <circle {class} r={number(radius)} /> },
    }
}

/// Returns `"down"` or the identifier of the member's Raft role, which markup, CSS and tests rely
/// on.
pub fn role_state_name(role: Role, power: Power) -> &'static str {
    match (power, role) {
        (Power::Down, _) => "down",
        (_, Role::Leader) => "leader",
        (_, Role::Follower) => "follower",
        (_, Role::Candidate) => "candidate",
        (_, Role::PreCandidate) => "pre-candidate",
    }
}

/// Renders a member's shape, centered on the origin: a hexagon for a leader, a circle for a
/// follower, a diamond for a candidate or pre-candidate, and a crossed square if it is down.
pub fn render_role_glyph(role: Role, power: Power, radius: f64) -> Html {
    let class = classes!("role", role_state_name(role, power));
    let number = geometry::svg_number;
    if power == Power::Down {
        let half = radius * 0.86;
        let arm = radius * 0.42;
        let side = number(half * 2.0);
        let (a, b) = (number(-arm), number(arm));
        return html! {
            <g {class}>
                <rect x={number(-half)} y={number(-half)} width={side.clone()} height={side} />
                <path class="cross" d={format!("M{a} {a}L{b} {b}M{b} {a}L{a} {b}")} />
            </g>
        };
    }
    match role {
        Role::Leader => {
            html! { <polygon {class} points={geometry::polygon_points(6, radius * 1.1)} /> }
        }
        Role::Follower => html! { <circle {class} r={number(radius)} /> },
        Role::Candidate | Role::PreCandidate => {
            html! { <polygon {class} points={geometry::polygon_points(4, radius * 1.2)} /> }
        }
    }
}
