//! The caption beside each member. Its label is the member's revision. It is a value instead while a key
//! is selected, and the latest write in a lesson. A write that is stuck or was dropped stands apart.

use yew::prelude::*;

use super::{ClusterRenderer, messages::is_write};
use crate::{
    diagram::machine_faults::describe_machine_faults, i18n::ClusterStrings as _,
    protocol::ring::describe_timer,
};
use session::{
    Session,
    model::ParsedCommand,
    view::{EntryAction, LogEntry, Power, RequestOutcome},
};
use ui_base::{
    drawing::{
        formatting::{elide_value, escape_key},
        geometry::{
            Rect,
            members::Caption,
            text::{elide_middle, mono_width, sans_width},
        },
        svg,
    },
    labels,
};
use ui_host::follow::Subject;
use units::Index;

/// Outside a lesson, a dropped entry is shown until this many later ones are committed.
const DROPPED_SHOWN_FOR: u64 = 4;
/// The space between a label's text and the sides of its box, added up.
pub(super) const LABEL_PADDING: f64 = 10.0;
/// The space between two parts of a caption's line.
const GAP: f64 = 6.0;

/// One part of a caption: its width, and how to draw it in an area of that width.
pub(super) struct Part<'a>(pub f64, pub Box<dyn FnOnce(Rect) -> Html + 'a>);

impl ClusterRenderer<'_> {
    /// Returns the number of characters that fit in a member's label.
    pub(super) fn label_columns(&self) -> usize {
        let width = (self.layout.captions.first()).map_or(0.0, |caption| caption.bounds.w);
        ((width - LABEL_PADDING) / mono_width("0", self.layout.font_size) + 0.01) as usize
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

    fn boxed(&self, label: (String, &'static str), is_committed: bool) -> Part<'_> {
        let width = mono_width(&label.0, self.layout.font_size) + LABEL_PADDING;
        let draw = move |area: Rect| {
            self.render_boxed_label(label, area.center(), is_committed)
                .0
        };
        Part(width, Box::new(draw))
    }

    fn plain(&self, class: &'static str, text: String) -> Part<'_> {
        let font = self.layout.font_size;
        let width = sans_width(&text, font);
        Part(
            width,
            Box::new(move |area| svg::text(class, area.center(), font, text)),
        )
    }

    pub(super) fn is_behind(&self, member: usize) -> bool {
        self.cluster.members[member].revision < self.cluster.revision
    }

    pub(super) fn revision_text(&self, member: usize) -> String {
        let revision = self.cluster.members[member].revision;
        let text = format!("rev {revision}");
        match self.layout.captions.is_empty() || text.len() <= self.label_columns() {
            true => text,
            false => revision.to_string(),
        }
    }

    /// Returns what a serializable read of the selected key returns at a running member.
    fn selected_value(&self, member: usize) -> Option<((String, &'static str), String)> {
        let Some(Subject::Key { key, .. }) = &self.pane.follow.subject else {
            return None;
        };
        let pair = self.pane.host.read(|session| {
            let node = session.world().node(member)?;
            (node.power() != Power::Down).then(|| node.state().store.get(key))
        })?;
        let label = match pair {
            Some(pair) if elide_value(&pair.value, self.label_columns()).contains('…') => (
                (self.words.value_of)(pair.mod_revision),
                labels::tint_class(key),
            ),
            Some(pair) => (
                self.label_for_put(key, &pair.value, self.label_columns()),
                labels::tint_class(key),
            ),
            None => (self.words.absent.to_owned(), "tint-none"),
        };
        let title = (self.words.local_read)(self.cluster.member_name(member), &escape_key(key));
        Some((label, title))
    }

    fn main_label(&self, member: usize) -> Option<Part<'_>> {
        // In a challenge, a revision would tell which member is behind.
        if let Some(task) = self.pane.host.read(Session::task) {
            return self.condition(task.kind, member);
        }
        let write = self.last_write_to_display(member);
        if let Some(entry) = write.filter(|_| self.staging.is_some()) {
            let label = self.entry_label_and_tint(entry, self.label_columns());
            return Some(self.boxed(label, self.is_committed(member, entry)));
        }
        if self.cluster.members[member].disk.wiped {
            return Some(self.plain("learn-fault middle", self.words.empty_disk.to_owned()));
        }
        // The database file of a member that is down lags its log, which would look like a lost write. Beside a
        // guide, a revision says nothing before the first write.
        if self.cluster.members[member].power == Power::Down
            || (self.staging.is_some() && self.cluster.revision <= 1)
        {
            return None;
        }
        let (name, is_behind) = (self.cluster.member_name(member), self.is_behind(member));
        let ((text, tint), title) = self.selected_value(member).unwrap_or_else(|| {
            let title = (self.words.applied)(
                name,
                self.cluster.members[member].revision,
                self.cluster.revision,
            );
            ((self.revision_text(member), "member-revision"), title)
        });
        let Part(width, draw) = self.boxed((text, tint), true);
        let draw = move |area| {
            html! {
                <g data-read={name.to_owned()} data-behind={is_behind.then_some("true")}><title>{ title }</title>{ draw(area) }</g>
            }
        };
        Some(Part(width, Box::new(draw)))
    }

    /// Returns a write that a fault keeps uncommitted. In a healthy cluster, it would only flicker.
    fn stuck_write(&self, member: usize) -> Option<Part<'_>> {
        let is_stuck = |entry: &&LogEntry| {
            self.staging.is_none()
                && !self.is_committed(member, entry)
                && (self.cluster.members[member].leader != self.cluster.leader
                    || !self.pane.host.read(Session::health).quorum)
        };
        let entry = self.last_write_to_display(member).filter(is_stuck)?;
        Some(self.boxed(
            self.entry_label_and_tint(entry, self.label_columns()),
            false,
        ))
    }

    fn dropped_entry(&self, member: usize) -> Option<Part<'_>> {
        let entry = self.pane.host.read(|session| {
            let first = match self.staging {
                Some(_) => 0,
                None => session.commit_index().0.saturating_sub(DROPPED_SHOWN_FOR),
            };
            session.dropped_entries(member, Index(first)).pop()
        })?;
        let font = self.layout.font_size;
        let text = elide_middle(
            ParsedCommand::new(&entry.asked).short_name(),
            self.label_columns() + 1,
        );
        let width = mono_width(&text, font);
        let draw = move |area: Rect| {
            html! {
                <g data-testid={self.entry_test_id("dropped", member, entry.index)}>
                    <title>{ (self.words.dropped)(&entry.asked) }</title>{ svg::text("learn-dropped middle", area.center(), font, text) }
                </g>
            }
        };
        Some(Part(width, Box::new(draw)))
    }

    /// In a lesson and below the Raft logs, the log's own picture has the test IDs.
    fn entry_test_id(&self, kind: &str, member: usize, index: Index) -> Option<String> {
        let name = self.cluster.member_name(member);
        (self.staging.is_none() && !self.is_log_shown).then(|| format!("{kind}-{name}-{}", index.0))
    }

    /// Returns the parts that follow the label where there is room, most important first.
    fn further_parts(&self, member: usize) -> impl Iterator<Item = Part<'_>> {
        let state = &self.cluster.members[member];
        let is_challenge = self.pane.host.read(Session::task).is_some();
        let faults = describe_machine_faults(state, self.pane.words).into_iter();
        let exit = state.exit.filter(|exit| exit.is_self_initiated());
        let exit = exit.map(|exit| (self.pane.words.machine().exit)(exit).to_owned());
        let faults =
            (exit.into_iter().chain(faults)).filter(move |_| !is_challenge && !state.disk.wiped);
        let timer =
            describe_timer(self.cluster, member, self.pane.words).filter(|_| self.shows_protocol);
        let term = (self.shows_terms() && !self.has_term_inside()).then(|| {
            self.plain(
                "learn-term middle",
                (self.pane.words.log().term)(state.term.0),
            )
        });
        (self.dropped_entry(member).into_iter())
            .chain(faults.map(|fault| self.plain("learn-fault middle", fault)))
            .chain(timer.map(|timer| self.plain("learn-term middle", timer)))
            .chain(term)
    }

    pub(super) fn render_caption(&self, member: usize, caption: &Caption) -> Html {
        let width_of = |line: &[Part<'_>]| line.iter().map(|part| part.0 + GAP).sum::<f64>();
        let mut lines = Vec::from_iter((0..caption.lines).map(|_| Vec::new()));
        lines[0].extend(self.main_label(member));
        if let Some(write) = self.stuck_write(member) {
            // It matters more than the label, if only one of them fits.
            let last = &mut lines[caption.lines - 1];
            if width_of(last) + write.0 > caption.bounds.w {
                last.clear();
            }
            last.push(write);
        }
        // The last line is filled first, so that the label stays in its place.
        for part in self.further_parts(member) {
            let mut candidates = lines.iter_mut().rev();
            if let Some(line) = candidates.find(|line| width_of(line) + part.0 <= caption.bounds.w)
            {
                line.push(part);
            }
        }
        let mut parts = Vec::new();
        for (index, line) in lines.into_iter().enumerate() {
            let mut area = caption.line(index, width_of(&line) - GAP);
            for Part(w, draw) in line {
                parts.push(draw(Rect { w, ..area }));
                area.x += w + GAP;
            }
        }
        let write = self.last_write_to_display(member);
        let test_id = write.and_then(|entry| self.entry_test_id("entry", member, entry.index));
        html! { <g class="learn-below" data-testid={test_id}>{ for parts }</g> }
    }
}
