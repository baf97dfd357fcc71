//! Makes members and links clickable, and marks their roles and faults.

use raft::Role;
use yew::prelude::*;

use super::ClusterRenderer;
use crate::diagram::{
    link::{linked_pairs, render_cut_mark, render_scissors, render_wire},
    link_faults::{describe_degradation, is_cut_between},
    machine_faults::{describe_machine_faults, render_machine_badges},
    member::{
        MENU_MARK_RADIUS, member_state_name, menu_mark_center, render_member_body, render_menu_mark,
    },
    menu::press_with_keys,
    overlay::{Overlay, StageAction},
};
use crate::{i18n::ClusterStrings as _, log::FIRST_LEADER_TERM, protocol::ring};
use lesson::{Target, puzzle::Move};
use session::view::{Member, Power};
use sim::{Delay, MembershipState};
use ui_base::{
    command::UiCommand,
    drawing::{
        geometry::{
            Rect, Size, circle_dash_array, members::MIN_FONT, svg_number, text::sans_width,
        },
        svg,
    },
    platform::browser,
};
use ui_host::{faults::is_degraded, follow::Subject};

/// The positions along its link, and the distances from it, that are tried for a fault's label.
const FAULT_LABEL_FRACTIONS: [f64; 5] = [0.5, 0.38, 0.62, 0.28, 0.72];
const FAULT_LABEL_OFFSETS: [f64; 5] = [0.0, 14.0, -14.0, 26.0, -26.0];
/// The radius from which a member has room for a third line of text.
const TERM_RADIUS: f64 = 30.0;
/// The radius in which the mark of a link or a menu can be clicked.
const TARGET_RADIUS: f64 = 16.0;

/// A follower that hears heartbeats resets its timer every tick or two.
pub(super) fn is_timer_drawn(member: &Member) -> bool {
    member.role != Role::Leader && member.election_elapsed > 1 && member.election_timeout > 0
}

impl ClusterRenderer<'_> {
    /// A term means nothing to a newcomer until there has been an election to see.
    pub(super) fn shows_terms(&self) -> bool {
        let mut members = self.cluster.members.iter();
        self.staging.is_none()
            && (self.shows_protocol
                || browser::is_presenting()
                || members.any(|member| member.term.0 > FIRST_LEADER_TERM))
    }

    pub(super) fn has_term_inside(&self) -> bool {
        self.layout.radius >= TERM_RADIUS && !self.layout.captions.is_empty()
    }

    pub(super) fn moves(&self) -> Option<&[Move]> {
        self.staging?.moves.as_deref()
    }

    /// Wraps the SVG of a member or link in a button that opens its fault menu.
    fn render_menu_button(
        &self,
        class: Classes,
        label: Option<String>,
        open: Overlay,
        mut children: Vec<Html>,
    ) -> Html {
        let (member, link) = match open {
            Overlay::Link(from, to) => (None, Some(format!("{from}-{to}"))),
            Overlay::Member(index) => (Some(index), None),
            _ => (None, None),
        };
        let is_leader = member.is_some() && member == self.cluster.leader;
        let continues = is_leader && self.staging.is_some_and(|staging| staging.leader_continues);
        let offered = self.moves().map(|moves| {
            moves.iter().find(|offered| match open {
                Overlay::Link(from, to) => offered.members() == [from, to],
                _ => offered.members() == member.as_slice(),
            })
        });
        // A puzzle has only one move for a link, so that needs no menu.
        let action = match offered.flatten().filter(|_| link.is_some()) {
            Some(only) => StageAction::RunCommands(vec![only.to_string()]),
            None => StageAction::Open(open),
        };
        let subject = member.filter(|_| self.is_playground).map(Subject::Member);
        let has_menu = !continues && subject.is_none() && matches!(action, StageAction::Open(_));
        let is_selected = subject.is_some() && subject == self.pane.follow.subject;
        let on_press = {
            let host = self.pane.host.clone();
            let (on_act, select) = (self.on_act.clone(), self.pane.follow.select.clone());
            Callback::from(move |()| match &subject {
                _ if continues => host.dispatch(UiCommand::Continue),
                Some(subject) => {
                    select.emit(Some(subject.clone()));
                    browser::reveal_when_rendered(".subject".to_owned());
                }
                None => on_act.emit(action.clone()),
            })
        };
        let onclick = on_press.reform(|_| ());
        let onkeydown = press_with_keys(on_press);
        let name = |index| self.cluster.member_name(index);
        let highlight = self
            .spotlight
            .data_spot_value(|target| match (target, open) {
                (Target::Leader, _) => is_leader,
                (Target::Member(member_name), Overlay::Member(index)) => member_name == name(index),
                (Target::Link(one, other), Overlay::Link(from, to)) => [from, to]
                    .iter()
                    .all(|end| one == name(*end) || other == name(*end)),
                _ => false,
            });
        if let Some(index) = member.filter(|_| is_selected || highlight.is_some()) {
            let (at, radius) = (self.layout.members[index], self.layout.ring_radius());
            children.insert(0, svg::circle("learn-spot", at, radius));
        }
        let is_button = !matches!(offered, Some(None))
            && self.staging.is_none_or(|staging| staging.is_interactive);
        html! {
            <g {class} role={is_button.then_some("button")} tabindex={is_button.then_some("0")}
                aria-haspopup={(is_button && has_menu).then_some("menu")}
                aria-label={label.filter(|_| is_button)}
                data-member={member.map(|index| index.to_string())} data-link={link} data-spot={highlight}
                data-testid={member.map(|index| format!("node-{}", self.cluster.member_name(index)))}
                onclick={is_button.then_some(onclick)} {onkeydown}>
                { for children }
            </g>
        }
    }

    /// Describes a link that is degraded in either direction and is not cut: exactly, and in one word.
    fn link_fault(&self, a: usize, b: usize) -> Option<[String; 2]> {
        let mut links = self.cluster.links.iter();
        let link = links
            .find(|link| is_degraded(link) && [[a, b], [b, a]].contains(&[link.from, link.to]))?;
        let word = match link.loss_ppm == 0 && link.delay != Delay::default() {
            true => self.words.slow,
            false => self.words.lossy,
        };
        let exact = match self.is_playground {
            true => describe_degradation(link, self.pane.words),
            false => word.to_owned(),
        };
        (!is_cut_between(self.cluster, a, b)).then(|| [exact, word.to_owned()])
    }

    /// Returns the labels of degraded links that have found a place.
    pub(super) fn link_fault_labels(&self) -> Vec<(String, Rect)> {
        let (layout, mut placer) = (self.layout, self.layout.placer());
        let cut = layout
            .pairs()
            .filter(|(a, b)| is_cut_between(self.cluster, *a, *b));
        (placer.discs).extend(cut.map(|(a, b)| (layout.mark(a, b), layout.mark_radius())));
        let wires = (0..self.clients.len()).filter_map(|row| self.wire(row));
        placer.lines.extend(wires.map(|wire| wire.straight));
        if self.is_playground {
            let marks = layout
                .members
                .iter()
                .map(|at| menu_mark_center(layout, *at));
            placer.discs.extend(marks.map(|at| (at, MENU_MARK_RADIUS)));
        }
        let place = |(a, b)| {
            let link = layout.link(a, b);
            let direction = link.start.direction_to(link.end);
            self.link_fault(a, b)?.into_iter().find_map(|text| {
                let size = Size::new(sans_width(&text, MIN_FONT), 14.0);
                let areas = FAULT_LABEL_OFFSETS.into_iter().flat_map(|offset| {
                    FAULT_LABEL_FRACTIONS.map(|fraction| {
                        let at = link.point_at(fraction);
                        Rect::centered(
                            at.translated(direction.y * offset, -direction.x * offset),
                            size,
                        )
                    })
                });
                Some((text, placer.place(areas)?))
            })
        };
        linked_pairs(self.cluster, layout)
            .filter_map(place)
            .collect()
    }

    fn has_move_for(&self, members: &[usize]) -> bool {
        self.moves()
            .is_some_and(|moves| moves.iter().any(|offered| offered.members() == members))
    }

    pub(super) fn render_links(&self) -> Html {
        let labels = self.link_fault_labels().into_iter();
        let labels = labels.map(|(text, area)| {
            svg::text(
                "learn-fault link-label middle",
                area.center(),
                MIN_FONT,
                text,
            )
        });
        let pairs = linked_pairs(self.cluster, self.layout);
        html! { <><g>{ for pairs.map(|(a, b)| self.render_link(a, b)) }</g><g aria-hidden="true">{ for labels }</g></> }
    }

    fn render_link(&self, a: usize, b: usize) -> Html {
        let (cluster, is_cut) = (self.cluster, is_cut_between(self.cluster, a, b));
        let mark = self.layout.mark(a, b);
        let mut parts = vec![
            render_wire(cluster, self.layout, (a, b)),
            svg::line(
                "learn-link-line",
                self.layout.members[a],
                self.layout.members[b],
            ),
            svg::circle("learn-link-target", mark, TARGET_RADIUS),
        ];
        if is_cut {
            parts.push(render_cut_mark(mark, self.layout.mark_radius()));
        } else if self.has_move_for(&[a, b]) {
            parts.push(render_scissors(mark));
        }
        let mut label = (self.words.link)(cluster.member_name(a), cluster.member_name(b), is_cut);
        label.extend(self.link_fault(a, b).map(|[fault, _]| format!(", {fault}")));
        if let Some((_, count)) = self.stalled.iter().find(|link| link.0 == (a, b)) {
            parts.push(html! { <title>{ (self.words.stalled)(*count) }</title> });
        }
        self.render_menu_button(
            classes!("learn-link"),
            Some(label),
            Overlay::Link(a, b),
            parts,
        )
    }

    pub(super) fn render_member(&self, index: usize, member: &Member) -> Html {
        let layout = self.layout;
        let at = layout.members[index];
        let mut others = (0..self.cluster.members.len())
            .filter(|other| *other != index)
            .peekable();
        let is_isolated = others.peek().is_some()
            && others.all(|other| is_cut_between(self.cluster, index, other));
        let (class, role) = (member_state_name(member), self.role_name(member));
        let is_following = matches!(class, "follower" | "learner" | "pre-candidate");
        // A puzzle's timers fire only during a wait.
        let is_puzzle = self.moves().is_some();
        let transform = format!("translate({})", at.to_svg_coords());
        let mut parts = Vec::from_iter(
            is_isolated.then(|| svg::circle("learn-wall", at, layout.ring_radius())),
        );
        // Without captions, the revision takes the place of a role that the shape shows anyway.
        let shows_revision = layout.captions.is_empty()
            && (is_following || class == "leader")
            && self.pane.host.read(session::Session::task).is_none();
        let mut details = vec![match shows_revision {
            true if self.is_behind(index) => {
                ("learn-role behind middle", self.revision_text(index))
            }
            true => ("learn-role middle", self.revision_text(index)),
            false => ("learn-role middle", role.to_owned()),
        }];
        if self.shows_terms() && self.has_term_inside() {
            details.push((
                "learn-term middle",
                (self.pane.words.log().term)(member.term.0),
            ));
        }
        parts.extend(render_member_body(
            layout,
            at,
            class,
            &member.name,
            &details,
        ));
        if self.shows_protocol {
            let timeout = (member.role != Role::Leader).then_some(member.election_timeout);
            let ring = ring::timer_progress_in_whole_ticks(member)
                .map(|progress| ring::render_timer_ring(layout.ring_radius(), progress, timeout));
            parts.push(html! { <g transform={transform.clone()}>{ ring }</g> });
        } else if is_following && !is_puzzle && !is_isolated && is_timer_drawn(member) {
            let waited = f64::from(member.election_elapsed) / f64::from(member.election_timeout);
            parts.push(html! {
                <circle class="learn-timer" r={svg_number(layout.ring_radius())} stroke-dasharray={circle_dash_array(layout.ring_radius(), waited)}
                    transform={format!("{transform} rotate(-90)")} />
            });
        }
        if self.has_move_for(&[index]) {
            parts.push(render_menu_mark(layout, at));
        }
        let badges = render_machine_badges(member, layout.ring_radius() * 0.72, self.pane.words);
        parts.push(html! { <g {transform}>{ badges }</g> });
        let stage = self.pane.words.stage();
        let mut label = vec![(stage.member)(&member.name, role, member.term.0)];
        label.extend(describe_machine_faults(member, self.pane.words));
        let label = self.is_playground.then(|| label.join(stage.comma));
        let button = self.render_menu_button(
            classes!("learn-member", class),
            label,
            Overlay::Member(index),
            parts,
        );
        html! { <>{ button }if self.is_playground { { self.render_member_menu_button(index) } }</> }
    }

    fn role_name(&self, member: &Member) -> &'static str {
        let labels = self.words.labels;
        match (member.power, member.role) {
            _ if member.standing == MembershipState::Waiting => self.pane.words.stage().waiting,
            (Power::Down, _) => labels.down,
            (Power::Frozen, _) => labels.frozen,
            (_, Role::Leader) => labels.leader,
            (_, Role::Candidate) => labels.candidate,
            (_, Role::PreCandidate) => self.words.leaderless,
            _ if member.learner => labels.learner,
            _ => labels.follower,
        }
    }

    /// In the playground, a member opens the inspector, and this button the menu with every fault. The
    /// keyboard has a shortcut instead.
    fn render_member_menu_button(&self, index: usize) -> Html {
        let is_shown =
            self.shows_protocol || self.pane.follow.subject == Some(Subject::Member(index));
        let label = (self.pane.words.stage().actions)(self.cluster.member_name(index));
        let open = self
            .on_act
            .reform(move |()| StageAction::Open(Overlay::Member(index)));
        html! {
            <g class="member-menu" role="button" tabindex="-1" aria-haspopup="menu" aria-label={label} aria-keyshortcuts="M"
                data-shown={is_shown.then_some("true")} onclick={open.reform(|_| ())} onkeydown={press_with_keys(open)}>
                { svg::circle("learn-link-target", menu_mark_center(self.layout, self.layout.members[index]), TARGET_RADIUS) }
                { render_menu_mark(self.layout, self.layout.members[index]) }
            </g>
        }
    }
}
