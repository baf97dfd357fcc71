//! Draws a member: a hexagon for a leader and a circle otherwise, with its name and role inside.

use yew::prelude::*;

use raft::Role;
use session::view::{Member, Power};
use sim::MembershipState;
use ui_base::{
    drawing::{
        geometry::{
            Point,
            members::{Detail, Layout, ROLE_RADIUS},
            polygon_points, text,
        },
        glossary::FieldTerm,
        svg,
    },
    labels,
};

/// Returns the identifier of a member's state, such as `"leader"` or `"removed"`, which markup, CSS
/// and tests rely on.
pub fn member_state_name(member: &Member) -> &'static str {
    match (member.standing, member.power, member.role) {
        _ if member.is_removed_and_down() => "removed",
        (MembershipState::Waiting, ..) => "waiting",
        (_, Power::Up | Power::Frozen, Role::Follower) if member.learner => "learner",
        _ => role_state_name(member.role, member.power),
    }
}

fn role_state_name(role: Role, power: Power) -> &'static str {
    match (power, role) {
        (Power::Down, _) => "down",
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

/// Renders a member's shape with two lines of text. The caller's group must have the classes
/// `learn-member` and `state`.
pub fn render_member_body(
    layout: &Layout,
    at: Point,
    state: &str,
    name: &str,
    subtitle: &str,
) -> [Html; 3] {
    let (width, font) = (2.0 * layout.radius, layout.font_size);
    // Even the smallest member has room for a default name, such as `infra1`.
    let name = labels::shorten_name_to_fit(name, (width - 4.0).max(font * 3.9), font);
    let (name_font, subtitle_font) = if layout.radius < ROLE_RADIUS {
        let fitting = font * width / text::sans_width(subtitle, font);
        (font, fitting.clamp(font - 2.0, font))
    } else {
        (font + 1.0, font)
    };
    let subtitle_font = match layout.detail {
        Detail::Protocol => subtitle_font,
        _ => layout.role_font_size(subtitle),
    };
    [
        render_shape(state, at, layout.radius),
        svg::text(
            "learn-name member-name middle",
            at.translated(0.0, -font * 0.6),
            name_font,
            format!("{name} "),
        ),
        svg::text(
            "learn-role middle",
            at.translated(0.0, font * 0.65),
            subtitle_font,
            subtitle.to_owned(),
        ),
    ]
}

/// Renders a member's term on its upper edge.
pub fn render_term(layout: &Layout, center: Point, term: &str) -> Html {
    let (font, top) = (11.0, (center.y - layout.radius + 2.0).max(8.0));
    let (at, half) = (
        Point::new(center.x, top),
        text::sans_width(term, font) / 2.0 + 5.0,
    );
    html! {
        <g class="learn-term" data-explains={FieldTerm::Term.name()}>
            { svg::rect("", svg::centered_rect(at.x - half, at.x + half, at.y, 14.0), 7.0) }
            { svg::text("middle", at, font, format!(" {term}")) }
        </g>
    }
}

/// Renders the shape of a member in this state as an icon, centered on the origin.
pub fn render_state_glyph(state: &'static str, radius: f64) -> Html {
    html! { <g class={classes!("learn-member", state)}>{ render_shape(state, Point::default(), radius) }</g> }
}

/// Renders the icon of a voting member.
pub fn render_role_glyph(role: Role, power: Power, radius: f64) -> Html {
    render_state_glyph(role_state_name(role, power), radius)
}

/// Renders three dots in a circle, for a member that has a menu of a puzzle's moves.
pub fn render_menu_mark(layout: &Layout, center: Point) -> Html {
    let at = center.translated(layout.radius * 0.7 + 4.0, -layout.radius * 0.7 - 2.0);
    html! {
        <g class="move-mark" transform={format!("translate({})", at.to_svg_coords())}>
            <circle r="10" />
            <path d="M-4.5 0h.01M0 0h.01M4.5 0h.01" stroke-width="2.4" />
        </g>
    }
}
