//! The labels below the playground's members. The first line is always what a serializable read of the latest key
//! would return there. A write that the member does not know to be committed stands apart, on the second.

use yew::prelude::*;

use super::{
    ClusterRenderer,
    messages::{Drawing, is_write},
};
use session::{
    Session,
    view::{EntryAction, LogEntry, Power},
};
use ui_base::{
    drawing::{
        formatting::{elide_value, escape_key, shorten_key},
        geometry::overview::{label_center, label_columns},
    },
    labels,
};
use ui_host::PanelProps;

/// Whether a fault may keep a write uncommitted, so that the labels need their second line. Otherwise, every
/// write would move the members.
pub(super) fn has_stuck_write(pane: &PanelProps) -> bool {
    let health = pane.host.read(Session::health);
    let is_hurt = health.reachable_voter_count() < health.voters.len();
    is_hurt
        && pane
            .host
            .read(|session| session.log_tails(1))
            .iter()
            .any(|log| {
                let commit = pane.host.cluster().members[log.member].commit;
                log.entries
                    .iter()
                    .any(|entry| is_write(entry) && entry.index > commit)
            })
}

impl ClusterRenderer<'_> {
    fn uncommitted_write(&self, member: usize) -> Option<&LogEntry> {
        let log = self.logs.iter().find(|log| log.member == member)?;
        let write = log.entries.iter().rfind(|entry| is_write(entry))?;
        (!self.is_committed(member, write)).then_some(write)
    }

    /// Returns the key of an uncommitted write, or else the one that was changed last.
    fn latest_key(&self) -> Option<Vec<u8>> {
        let running = |member: &usize| self.cluster.members[*member].power != Power::Down;
        let writes = (0..self.cluster.members.len())
            .filter(running)
            .filter_map(|member| self.uncommitted_write(member));
        match writes
            .max_by_key(|entry| (entry.term, entry.index))
            .map(|entry| &entry.action)
        {
            Some(EntryAction::Put { key, .. } | EntryAction::Delete { key }) => Some(key.to_vec()),
            _ => self.pane.host.read(|session| {
                Some(
                    session
                        .last_change(session.best_informed_member(), u64::MAX)?
                        .0
                        .to_vec(),
                )
            }),
        }
    }

    /// Returns `None` for a member that is down, because it answers no read.
    pub(super) fn render_read(&self, member: usize) -> Option<Drawing> {
        let key = self
            .latest_key()
            .filter(|_| self.cluster.members[member].power != Power::Down)?;
        let pair = self
            .pane
            .host
            .read(|session| Some(session.world().node(member)?.state().store.get(&key)))?;
        let columns = label_columns(self.layout);
        let label = match pair {
            Some(pair) => {
                // The value matters most, so the key and the spaces give way first.
                let value = elide_value(
                    &pair.value,
                    columns
                        .saturating_sub(if columns > 14 { 8 } else { 3 })
                        .max(2),
                );
                let room = columns.saturating_sub(value.chars().count());
                let sign = if room >= key.len().min(4) + 3 {
                    " = "
                } else {
                    "="
                };
                let name = shorten_key(&key, room.saturating_sub(sign.len()).max(2));
                (format!("{name}{sign}{value}"), labels::tint_class(&key))
            }
            None => (
                (self.words.no_key)(&shorten_key(&key, columns.saturating_sub(5).max(2))),
                "tint-none",
            ),
        };
        let at = label_center(self.layout, member, 0, &label.0)?;
        let (drawing, area) = self.render_boxed_label(label, at, true);
        let title = (self.words.local_read)(self.cluster.member_name(member), &escape_key(&key));
        Some((
            html! { <g data-read={self.cluster.member_name(member).to_owned()}><title>{ title }</title>{ drawing }</g> },
            area,
        ))
    }

    /// A healthy cluster reserves no second line for the moment that a commit takes.
    pub(super) fn render_uncommitted_write(&self, member: usize) -> Option<Html> {
        let label = self.entry_label_and_tint(
            self.uncommitted_write(member)
                .filter(|_| self.is_playground)?,
        );
        let at = label_center(self.layout, member, 1, &label.0).or_else(|| {
            Some(
                label_center(self.layout, member, 0, &label.0)?
                    .translated(0.0, self.layout.font_size + 5.0),
            )
        })?;
        Some(self.render_boxed_label(label, at, false).0)
    }
}
