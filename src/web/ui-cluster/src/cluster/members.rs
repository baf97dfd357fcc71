//! Makes members and links clickable, and annotates them with faults and writes.

use raft::Role;
use yew::prelude::*;

use super::{
    ClusterRenderer,
    messages::{Drawing, is_write},
};
use crate::diagram::{
    link::{render_cut_mark, render_scissors, render_wire},
    link_faults::is_cut_between,
    member::{render_member_body, render_menu_mark, render_term},
    overlay::{Overlay, StageAction},
};
use crate::{i18n::ClusterStrings as _, log::FIRST_LEADER_TERM};
use lesson::{Target, puzzle::Move};
use session::model::ParsedCommand;
use session::view::{DroppedEntry, EntryAction, LogEntry, Member, Power, RequestOutcome};
use sim::Delay;
use ui_base::{
    command::UiCommand,
    drawing::{
        geometry::{
            Point, Rect, Size, circle_dash_array,
            links::{Segment, message_path_between},
            overview, svg_number,
            text::{elide_middle, mono_width, sans_width},
        },
        svg::{self, centered_rect},
    },
    platform::{browser, keys::key_name},
};
use ui_host::{PanelProps, follow::Subject};
use units::Index;

/// Outside a lesson, a dropped entry is shown until this many later ones are committed.
const DROPPED_SHOWN_FOR: u64 = 4;

/// The distances from its link at which a fault's label may stand, in order of preference.
const FAULT_LABEL_OFFSETS: [f64; 7] = [0.0, 8.0, -8.0, 16.0, -16.0, 24.0, -24.0];

pub(super) fn last_dropped_entry(
    pane: &PanelProps,
    member: usize,
    is_lesson: bool,
) -> Option<DroppedEntry> {
    pane.host.read(|session| {
        let first = if is_lesson {
            0
        } else {
            session.commit_index().0.saturating_sub(DROPPED_SHOWN_FOR)
        };
        session.dropped_entries(member, Index(first)).pop()
    })
}

/// A follower that hears heartbeats resets its timer every tick or two.
pub(super) fn is_timer_drawn(member: &Member) -> bool {
    member.role != Role::Leader && member.election_elapsed > 1 && member.election_timeout > 0
}

fn press_with_keys(on_press: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if matches!(key_name(&event).as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            on_press.emit(());
        }
    })
}

impl ClusterRenderer<'_> {
    /// A term means nothing to a newcomer until there has been an election to see.
    fn shows_terms(&self) -> bool {
        browser::is_presenting()
            || self
                .cluster
                .members
                .iter()
                .any(|member| member.term.0 > FIRST_LEADER_TERM)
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
        if let Some(index) = member.filter(|_| is_selected) {
            let (at, radius) = (self.layout.members[index], self.layout.ring_radius());
            children.insert(0, svg::circle("learn-spot", at, radius));
        } else if let Some(index) = member.filter(|_| highlight.is_some()) {
            let (at, half) = (self.layout.members[index], self.layout.ring_radius() + 3.0);
            children.insert(
                0,
                svg::rect(
                    "learn-spot",
                    centered_rect(at.x - half, at.x + half, at.y, 2.0 * half),
                    12.0,
                ),
            );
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

    /// Wraps the SVG of a client in a button that opens its job's menu.
    pub(super) fn render_job_button(
        &self,
        (class, label): (&'static str, &super::clients::ClientLabel),
        run: u64,
        parts: Vec<Html>,
    ) -> Html {
        let open = self
            .on_act
            .reform(move |()| StageAction::Open(Overlay::Client(run)));
        html! {
            <g {class} data-client={label.color} data-job={run.to_string()} role="button" tabindex="0" aria-haspopup="menu"
                aria-label={label.text.replace('\n', " ")} onclick={open.reform(|_| ())} onkeydown={press_with_keys(open)}>{ for parts }</g>
        }
    }

    /// Returns a label for the link between two members if it loses or delays messages in either
    /// direction, and the place where the label covers no other text.
    pub(super) fn link_fault_label(&self, a: usize, b: usize) -> Option<(&'static str, Rect)> {
        let links = || {
            self.cluster
                .links
                .iter()
                .filter(|link| [[a, b], [b, a]].contains(&[link.from, link.to]))
        };
        let is_lossy = links().any(|link| link.loss_ppm > 0);
        let is_slow = links().any(|link| link.delay != Delay::default());
        let label = is_lossy
            .then_some(self.words.lossy)
            .or(is_slow.then_some(self.words.slow))?;
        let (link, size) = (
            message_path_between(self.layout, a, b),
            Size::new(sans_width(label, 13.0), 14.0),
        );
        let mut texts = self.text_areas(&[]);
        let font = self.layout.font_size;
        texts.extend((0..self.layout.members.len()).filter_map(|member| {
            let (_, text, at) = self.dropped_entry_label(member)?;
            Some(Rect::centered(
                at,
                Size::new(mono_width(&text, font), font * 1.3),
            ))
        }));
        let body = Size::new(self.layout.radius * 2.0, self.layout.radius * 2.0);
        let members = self.layout.members.iter();
        let obstacles: Vec<Rect> = members
            .map(|at| Rect::centered(*at, body))
            .chain(texts.clone())
            .collect();
        // If the link is too short for the label, the label moves sideways until it clears both members.
        let direction = link.start.direction_to(link.end);
        let beside = |offset: f64| {
            let shift =
                |point: Point| point.translated(direction.y * offset, -direction.x * offset);
            let parallel = Segment {
                start: shift(link.start),
                end: shift(link.end),
            };
            parallel.longest_clear_part(size, &obstacles)
        };
        let clear = FAULT_LABEL_OFFSETS
            .into_iter()
            .find_map(beside)
            .or_else(|| link.longest_clear_part(size, &texts))
            .unwrap_or(link);
        Some((label, Rect::centered(clear.point_at(0.5), size)))
    }

    /// Returns a place for a label that no member covers. A larger cluster's other labels leave only one choice.
    fn place_beside_cut_mark(&self, mark: Point, label: &str) -> Option<Point> {
        let (layout, gap) = (self.layout, self.layout.font_size * 0.75 + 9.0);
        let half_width = sans_width(label, 12.0) / 2.0;
        let is_clear = |at: &Point| {
            layout.members.iter().all(|member| {
                let (across, down) = (
                    (member.x - at.x).abs() - half_width,
                    (member.y - at.y).abs() - 8.0,
                );
                // The playground has up to two labels below a member.
                let is_on_label = self.is_playground
                    && at.y > member.y
                    && across < layout.font_size * 2.5
                    && down < layout.ring_radius() + layout.font_size * 4.0;
                across.max(down) > layout.ring_radius() && !is_on_label
            })
        };
        let offsets = [
            (0.0, gap),
            (0.0, -gap),
            (-gap - half_width, 0.0),
            (gap + half_width, 0.0),
        ];
        let choices = offsets.into_iter().take(if layout.members.len() > 3 {
            1
        } else {
            offsets.len()
        });
        choices.map(|(x, y)| mark.translated(x, y)).find(is_clear)
    }

    fn has_move_for(&self, members: &[usize]) -> bool {
        self.moves()
            .is_some_and(|moves| moves.iter().any(|offered| offered.members() == members))
    }

    pub(super) fn render_link(&self, a: usize, b: usize) -> Html {
        let (cluster, is_cut) = (self.cluster, is_cut_between(self.cluster, a, b));
        let (from, to) = (self.layout.members[a], self.layout.members[b]);
        let middle = from.lerp(to, 0.5);
        let mut parts = vec![
            render_wire(cluster, self.layout, (a, b)),
            svg::circle("learn-link-target", middle, 13.0),
        ];
        if is_cut {
            parts.push(render_cut_mark(middle, self.layout.font_size * 0.75));
        } else if self.has_move_for(&[a, b]) {
            parts.push(render_scissors(middle));
        }
        let fault = self.link_fault_label(a, b).filter(|_| !is_cut);
        if let Some((fault, area)) = fault {
            let middle = Point::new(area.x + area.w / 2.0, area.y + area.h / 2.0);
            parts.push(svg::text("learn-fault middle", middle, 12.0, fault));
        }
        let mut label = (self.words.link)(cluster.member_name(a), cluster.member_name(b), is_cut);
        label.extend(fault.map(|(fault, _)| format!(", {fault}")));
        if let Some((_, count)) = self
            .stalled
            .iter()
            .find(|link| link.0 == (a.min(b), a.max(b)))
        {
            let text = (self.words.stalled)(*count);
            label += &format!(", {text}");
            parts.extend(
                self.place_beside_cut_mark(middle, &text)
                    .map(|at| svg::text("wall-note middle", at, 12.0, text)),
            );
        }
        self.render_menu_button(
            classes!("learn-link"),
            Some(label),
            Overlay::Link(a, b),
            parts,
        )
    }

    pub(super) fn render_member(&self, index: usize, member: &Member) -> Html {
        let (layout, strings) = (self.layout, self.words);
        let (at, radius) = (layout.members[index], layout.radius);
        let mut others = (0..self.cluster.members.len())
            .filter(|other| *other != index)
            .peekable();
        let is_isolated = others.peek().is_some()
            && others.all(|other| is_cut_between(self.cluster, index, other));
        let (class, role) = match (member.power, member.role) {
            (Power::Down, _) => ("down", strings.labels.down),
            (Power::Frozen, _) => ("down", strings.labels.frozen),
            (_, Role::Leader) => ("leader", strings.labels.leader),
            (_, Role::Candidate) => ("candidate", strings.labels.candidate),
            (_, Role::PreCandidate) => ("follower", strings.labels.pre_vote),
            _ if member.learner => ("follower", strings.labels.learner),
            _ => ("follower", strings.labels.follower),
        };
        // A puzzle's timers fire only during a wait.
        let is_puzzle = self.moves().is_some();
        let transform = format!("translate({})", at.to_svg_coords());
        let mut parts = Vec::from_iter(
            is_isolated.then(|| svg::circle("learn-wall", at, (radius + 13.0).min(at.y - 1.0))),
        );
        parts.extend(render_member_body(layout, at, class, &member.name, role));
        if self.is_playground && self.shows_terms() {
            parts.push(render_term(
                layout,
                at,
                &(self.pane.words.log().term)(member.term.0),
            ));
        }
        if class == "follower" && !is_puzzle && !is_isolated && is_timer_drawn(member) {
            let waited = f64::from(member.election_elapsed) / f64::from(member.election_timeout);
            parts.push(html! {
                <circle class="learn-timer" r={svg_number(layout.ring_radius())} stroke-dasharray={circle_dash_array(layout.ring_radius(), waited)}
                    transform={format!("{transform} rotate(-90)")} />
            });
        }
        if self.has_move_for(&[index]) {
            parts.push(render_menu_mark(layout, at));
        }
        if let Some(area) = self.slow_disk_label_area(index) {
            parts.push(svg::text(
                "learn-fault",
                Point::new(area.x, area.y + area.h / 2.0),
                12.0,
                strings.slow_disk,
            ));
        }
        self.render_menu_button(
            classes!("learn-member", class),
            None,
            Overlay::Member(index),
            parts,
        )
    }

    pub(super) fn slow_disk_label_area(&self, member: usize) -> Option<Rect> {
        let (radius, width) = (self.layout.radius, sans_width(self.words.slow_disk, 12.5));
        let at = self.layout.members[member].translated(radius * 0.8, -radius * 0.85);
        let left = at.x.min(self.layout.size.w - width);
        (self.cluster.members[member].disk.slow != Delay::default())
            .then(|| centered_rect(left, left + width, at.y, 14.0))
    }

    pub(super) fn is_committed(&self, member: usize, entry: &LogEntry) -> bool {
        let is_down = self.cluster.members[member].power == Power::Down;
        entry.is_drawn_committed(is_down, &self.logs)
    }

    /// Returns the latest write in the member's log. Returns `None` if that write is already
    /// committed, is not a put, and was simply applied.
    pub(super) fn last_write_to_display(&self, member: usize) -> Option<&LogEntry> {
        let log = self.logs.iter().find(|log| log.member == member)?;
        let is_worth_showing = |entry: &&LogEntry| {
            let is_put = matches!(entry.action, EntryAction::Put { .. });
            !self.is_committed(member, entry) || is_put || self.entry_outcome(entry).is_some()
        };
        let last = log.entries.iter().rfind(|entry| is_write(entry));
        last.filter(is_worth_showing)
    }

    /// The playground leaves the branch of a transaction to its console.
    pub(super) fn entry_outcome(&self, entry: &LogEntry) -> Option<RequestOutcome> {
        let outcome = self.pane.host.read(|session| session.entry_outcome(entry));
        outcome.filter(|outcome| {
            !(self.is_playground && matches!(outcome, RequestOutcome::Branch { .. }))
        })
    }

    /// Renders the label under a member: its latest write or, in a challenge, its condition. The playground has `reads`.
    pub(super) fn render_member_label(&self, member: usize) -> Option<Drawing> {
        if let Some(task) = self.pane.host.read(session::Session::task) {
            return self.render_condition(task.kind, member);
        }
        if self.is_playground {
            return self.render_read(member);
        }
        let entry = self.last_write_to_display(member)?;
        let (label, at) = (
            self.entry_label_and_tint(entry),
            self.layout.label_center(member),
        );
        Some(self.render_boxed_label(label, at, self.is_committed(member, entry)))
    }

    /// Returns the last entry that a member dropped, its text and its center, if there is room to show it.
    fn dropped_entry_label(&self, member: usize) -> Option<(DroppedEntry, String, Point)> {
        let (layout, is_lesson) = (self.layout, self.staging.is_some());
        let entry = last_dropped_entry(self.pane, member, is_lesson)?;
        let parsed = ParsedCommand::new(&entry.asked);
        let command = parsed.short_name();
        if self.is_playground {
            let text = elide_middle(command, overview::label_columns(layout));
            let at = overview::label_center(layout, member, 1, &text)?;
            return Some((entry, text, at));
        }
        let text = if is_lesson {
            command.to_owned()
        } else {
            elide_middle(command, 16)
        };
        let at = layout.log_row_center(member);
        (at.y + layout.font_size / 2.0 <= layout.size.h).then_some((entry, text, at))
    }

    /// Renders the area under a member: its latest write, and the last entry that it dropped.
    pub(super) fn render_member_log(&self, index: usize, member: &Member) -> Html {
        let font = self.layout.font_size;
        let mut parts = Vec::from_iter(self.render_member_label(index).map(|(label, _)| label));
        // In a lesson, the log's own picture has the test IDs.
        let test_id = |kind: &str, entry: Index| {
            self.staging
                .is_none()
                .then(|| format!("{kind}-{}-{}", member.name, entry.0))
        };
        if let Some(pending) = self.render_uncommitted_write(index) {
            parts.push(pending);
        } else if let Some((entry, command, row)) = self.dropped_entry_label(index) {
            parts.push(html! {
                <g data-testid={test_id("dropped", entry.index)}>
                    <title>{ (self.words.dropped)(&entry.asked) }</title>{ svg::text("learn-dropped middle", row, font, command) }
                </g>
            });
        }
        let entry = self
            .last_write_to_display(index)
            .and_then(|entry| test_id("entry", entry.index));
        html! { <g class="learn-below" data-testid={entry}>{ for parts }</g> }
    }
}
