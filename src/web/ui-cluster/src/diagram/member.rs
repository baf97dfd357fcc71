//! Draws a member: a hexagon for a leader and a circle otherwise, with its name and role inside.

use yew::prelude::*;

use raft::Role;
use session::view::{Member, Power};
use sim::MembershipState;
use ui_base::{
    drawing::{
        geometry::{
            Point,
            members::{Layout, MIN_FONT},
            polygon_points, svg_number, text,
        },
        svg,
    },
    labels,
};

/// Returns the identifier of a member's state, such as `"leader"` or `"down"`, which markup, CSS
/// and tests rely on.
pub fn member_state_name(member: &Member) -> &'static str {
    match (member.standing, member.power, member.role) {
        (MembershipState::Waiting, ..) => "waiting",
        (_, Power::Up, Role::Follower) if member.learner => "learner",
        _ => role_state_name(member.role, member.power),
    }
}

fn role_state_name(role: Role, power: Power) -> &'static str {
    match (power, role) {
        (Power::Down | Power::Frozen, _) => "down",
        (_, Role::Leader) => "leader",
        (_, Role::Follower) => "follower",
        (_, Role::Candidate) => "candidate",
        (_, Role::PreCandidate) => "pre-candidate",
    }
}

fn render_shape(state: &str, at: Point, radius: f64) -> Html {
    match state {
        "leader" => html! {
            <polygon class="learn-shape" points={polygon_points(6, radius + (radius * 0.15).min(4.0))}
                transform={format!("translate({})", at.to_svg_coords())} />
        },
        "learner" => svg::group(
            "",
            vec![
                svg::circle("learn-shape", at, radius + 1.5),
                svg::circle("learn-shape", at, radius - 1.0),
            ],
        ),
        _ => svg::circle("learn-shape", at, radius),
    }
}

/// Renders a member's shape with its name inside, and below that the `details`, each with its class. A
/// detail that does not fit is left out. The caller's group must have the classes `learn-member` and `state`.
pub fn render_member_body(
    layout: &Layout,
    at: Point,
    state: &str,
    name: &str,
    details: &[(&'static str, String)],
) -> Vec<Html> {
    let (font, pitch) = (layout.font_size, layout.font_size * 1.16);
    let offset = |line: usize, details: usize| (line as f64 - details as f64 / 2.0) * pitch;
    let fitting_size = |line: usize, text: &str| {
        let size = layout.inner_width(offset(line, details.len())) / text::sans_width(text, 1.0);
        (size >= MIN_FONT).then_some(size.min(font))
    };
    let shown = (1..).zip(details);
    let shown: Vec<_> = shown
        .filter_map(|(line, (class, text))| Some((*class, fitting_size(line, text)?, text)))
        .collect();
    // Even the smallest member has room for a default name, such as `infra1`.
    let top = offset(0, shown.len());
    let name = labels::shorten_name_to_fit(name, layout.inner_width(top).max(font * 3.9), font);
    let mut parts = vec![
        render_shape(state, at, layout.radius),
        svg::text(
            "learn-name member-name middle",
            at.translated(0.0, top),
            font,
            name,
        ),
    ];
    parts.extend((1..).zip(&shown).map(|(line, (class, size, text))| {
        svg::text(
            class,
            at.translated(0.0, offset(line, shown.len())),
            *size,
            format!(" {text}"),
        )
    }));
    parts
}

/// Renders the shape of a member in this state as an icon, centered on the origin.
pub fn render_state_glyph(state: &'static str, radius: f64) -> Html {
    html! { <g class={classes!("learn-member", state)}>{ render_shape(state, Point::default(), radius) }</g> }
}

/// Renders the icon of a voting member.
pub fn render_role_glyph(role: Role, power: Power, radius: f64) -> Html {
    render_state_glyph(role_state_name(role, power), radius)
}

pub const MENU_MARK_RADIUS: f64 = 10.0;

pub fn menu_mark_center(layout: &Layout, member: Point) -> Point {
    // The mark keeps clear of the name.
    let offset = (layout.radius * 0.7 + 3.0).max(19.0);
    member.translated(offset + 4.0, -offset - 2.0)
}

/// Renders three dots in a circle, for a member that has a menu.
pub fn render_menu_mark(layout: &Layout, center: Point) -> Html {
    let at = menu_mark_center(layout, center);
    html! {
        <g class="move-mark" transform={format!("translate({})", at.to_svg_coords())}>
            <circle r={svg_number(MENU_MARK_RADIUS)} />
            <path d="M-4.5 0h.01M0 0h.01M4.5 0h.01" stroke-width="2.4" />
        </g>
    }
}
