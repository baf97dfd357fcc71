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
        geometry::{
            overview::{label_center, label_columns},
            text::mono_width,
        },
        svg,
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

    /// A member that is down answers no read, but no label at all would look like lost data.
    fn render_disk_state(&self, member: usize) -> Option<Drawing> {
        let disk = self.cluster.members[member].disk;
        let choices = match () {
            () if disk.wiped => [self.words.empty_disk; 2],
            () if disk.damaged => [self.words.damaged_log; 2],
            () => self.words.kept_on_disk,
        };
        let fits = |text: &&str| text.chars().count() <= label_columns(self.layout);
        let text = choices.into_iter().find(fits)?;
        let at = label_center(self.layout, member, 0, text)?;
        Some((
            svg::text("learn-disk middle", at, self.layout.font_size, text),
            None,
        ))
    }

    pub(super) fn render_read(&self, member: usize) -> Option<Drawing> {
        let key = self.latest_key()?;
        if self.cluster.members[member].power == Power::Down {
            return self.render_disk_state(member);
        }
        let (pair, store_revision) = self.pane.host.read(|session| {
            let store = &session.world().node(member)?.state().store;
            Some((store.get(&key), store.revision()))
        })?;
        let columns = label_columns(self.layout);
        let name = escape_key(&key);
        // The whole key, then ever fewer of its last segments
        let names = || {
            let slashes = name
                .match_indices('/')
                .filter(|(slash, _)| *slash > 0 && name.len() - slash <= columns);
            std::iter::once(name.clone())
                .chain(slashes.map(|(slash, _)| format!("…{}", &name[slash..])))
        };
        // A value's label is never cut in the middle, because that looks like damaged data.
        let mut choices: Vec<String> = Vec::new();
        if self.pane.host.read(|session| session.is_claim_key(&key)) {
            // The newest candidate is last in line, so its value would name the wrong leader.
            choices.push(format!("rev {store_revision}"));
        } else if let Some(pair) = &pair {
            let (value, revision) = (
                elide_value(&pair.value, 2 * columns + 8),
                format!("rev {}", pair.mod_revision),
            );
            if !value.is_empty() {
                choices.extend(
                    names()
                        .flat_map(|name| [format!("{name} = {value}"), format!("{name}={value}")]),
                );
                choices.push(format!("= {value}"));
            }
            choices.push(revision);
        } else {
            choices.extend(names().map(|name| (self.words.no_key)(&name)));
            choices.push((self.words.no_key)(&shorten_key(
                &key,
                columns.saturating_sub(5).max(2),
            )));
        }
        let is_fitting =
            |text: &String| mono_width(text, 1.0) <= mono_width("0", 1.0) * columns as f64 + 0.01;
        let index = choices
            .iter()
            .position(is_fitting)
            .unwrap_or(choices.len() - 1);
        let label = (
            choices.swap_remove(index),
            pair.map_or("tint-none", |_| labels::tint_class(&key)),
        );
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
            .filter(|at| at.y + self.layout.font_size * 0.7 <= self.layout.size.h)
        })?;
        Some(self.render_boxed_label(label, at, false).0)
    }
}
