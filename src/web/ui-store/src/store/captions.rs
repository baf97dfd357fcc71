//! The text that accompanies the store diagram: a sentence about the latest change, and a
//! table for screen readers.

use yew::prelude::*;

use super::StoreDiagram;
use forms::quoting::shell_quote;
use playground_logic::{Command, Subject};
use session::{
    model::{Renewal, Row},
    view::{EntryAction, EventDelivery, KeyVersion, ReadResult, RequestOutcome, WatchStatus},
};
use ui_base::{
    command::UiCommand,
    drawing::{formatting, geometry::text::elide_middle},
    labels,
    platform::announce::{Announcement, AnnouncementKind},
};
use ui_host::host::Host;

pub(super) fn short_key(key: &[u8]) -> String {
    elide_middle(&formatting::escape_key(key), 40)
}

/// Returns what screen readers get instead of the diagram. While that shows a previewed store, they keep
/// the description of the real one. The last write of a newly opened session is not announced, because it has not
/// just happened.
#[hook]
pub(super) fn use_descriptions(diagram: &StoreDiagram<'_>, session_id: u32, is_real: bool) -> Html {
    let descriptions = use_mut_ref(Html::default);
    if is_real {
        // A console announces an expiry itself.
        let mut latest = diagram.view.latest.iter().filter(|_| diagram.has_console);
        let change = match latest.any(|latest| matches!(latest.action, EntryAction::Expire { .. }))
        {
            true => String::new(),
            false => diagram.describe_latest_change(),
        };
        *descriptions.borrow_mut() = html! {
            <>
                { diagram.render_accessible_table() }
                if !diagram.has_console { <Announcement key={session_id} text={change} cause={AnnouncementKind::Event} /> }
                <Announcement text={diagram.selection_summary()} />
            </>
        };
    }
    descriptions.borrow().clone()
}

impl StoreDiagram<'_> {
    fn short_value(&self, value: &[u8]) -> String {
        formatting::elide_value(value, if self.layout.size.w < 800.0 { 32 } else { 56 })
    }

    fn is_lock_key(&self, key: &[u8]) -> bool {
        let mut rows = self.view.rows.iter();
        rows.any(|row| row.key == key && !row.lock_requests.is_empty())
    }

    /// Returns a value as text for screen readers.
    fn spoken_value(&self, row: &Row, value: &KeyVersion) -> String {
        match value.value.is_empty() {
            true => self.describe_empty_value(row, value).swap_remove(0),
            false => formatting::truncate_and_escape_bytes(&value.value, 200).0,
        }
    }

    /// Returns a sentence about the latest change to the store, or an empty string if there was
    /// none.
    pub fn describe_latest_change(&self) -> String {
        let (Some(latest), strings) = (&self.view.latest, self.strings) else {
            return String::new();
        };
        let (revision, count) = (latest.revision.unwrap_or(0), latest.changed);
        match &latest.action {
            EntryAction::Put { key, value } if value.is_empty() && self.is_lock_key(key) => {
                (strings.lock_requested)(revision, &short_key(key))
            }
            EntryAction::Put { key, value } => {
                (strings.was_put)(revision, &short_key(key), &self.short_value(value))
            }
            EntryAction::Delete { .. } => (strings.were_deleted)(revision, count),
            EntryAction::Grant { letter, id, ttl } => {
                (strings.was_granted)(letter, &id.to_string(), ttl.as_secs())
            }
            EntryAction::Expire { letter } => (strings.has_expired)(letter, revision, count),
            EntryAction::Revoke { letter } => (strings.was_revoked)(letter, revision, count),
            EntryAction::Compact { revision } => (strings.was_compacted)(*revision),
            _ => (strings.were_changed)(revision, count),
        }
    }

    /// Returns the `data-kind` and the sentence for a write that was not simply applied.
    fn describe_outcome(&self) -> Option<(&'static str, String)> {
        let (outcome, strings) = (self.activity.outcome.as_ref()?, self.strings);
        let (kind, summary) = labels::describe_outcome(outcome, strings.labels)?;
        let changed = match outcome {
            RequestOutcome::Rejected(Some(error)) | RequestOutcome::AppliedWithError(error) => {
                return Some((kind, (strings.with_error)(summary, &error.short_message())));
            }
            RequestOutcome::Rejected(None) => {
                return Some((kind, (strings.with_error)(summary, "")));
            }
            RequestOutcome::Branch {
                has_changes: true, ..
            } => self.view.latest.as_ref()?.changed,
            _ => 0,
        };
        Some((
            kind,
            self.else_reason.clone().unwrap_or_default()
                + &(strings.with_changes)(summary, self.view.revision, changed),
        ))
    }

    /// Returns the `data-kind` and the sentence for a watch that was canceled or caught up at the
    /// newest revision.
    fn describe_watches(&self) -> Option<(&'static str, String)> {
        let newest = self.view.revision;
        self.activity.watches.iter().find_map(|lane| {
            lane.connections
                .last()
                .filter(|(opened, _)| *opened == newest)?;
            if let WatchStatus::Compacted { wanted, oldest } = lane.status {
                return Some(("canceled", (self.strings.watch_canceled)(wanted, oldest)));
            }
            // A lease grant or a compaction creates no revision, and may be more recent.
            self.view.latest.as_ref()?.revision?;
            let event = lane
                .events
                .last()
                .filter(|event| event.revision == newest)?;
            match event.delivery {
                EventDelivery::Replayed if lane.has_resumed_at_its_start => {
                    Some(("write", (self.strings.watch_resumed_at_start)(newest)))
                }
                EventDelivery::Replayed => Some(("write", (self.strings.watch_replayed)(newest))),
                EventDelivery::Missed => Some(("missed", (self.strings.watch_missed)(newest))),
                _ => None,
            }
        })
    }

    /// Returns the `data-kind` and the sentence for the latest read, write outcome or watch.
    fn describe_activity(&self) -> Option<(&'static str, String)> {
        self.latest_read()
            .map(|read| ("returned", (self.strings.read_returned)(read.count)))
            .or_else(|| self.describe_outcome())
            .filter(|_| !self.has_console)
            .or_else(|| self.describe_watches())
            .or_else(|| {
                Some((
                    "lease",
                    (self.strings.leases_restarted)(self.view.leases_restarted_by.as_ref()?),
                ))
            })
    }

    /// Returns the result of the latest `etcdctl get`.
    pub(super) fn latest_read(&self) -> Option<&ReadResult> {
        self.activity
            .read
            .as_ref()
            .filter(|_| self.preview.is_none())
    }

    /// Whether the latest `etcdctl get` returned a key with this prefix.
    pub(super) fn has_read_from(&self, prefix: &[u8]) -> bool {
        self.latest_read()
            .is_some_and(|read| read.versions.iter().any(|(key, _)| key.starts_with(prefix)))
    }

    /// Returns the row of the latest `etcdctl get`, if it returned just one old value, and the handle is at that value.
    pub(super) fn row_of_latest_read(&self) -> Option<&Row> {
        let ([(key, written)], read) = (&self.latest_read()?.versions[..], self.read?) else {
            return None;
        };
        let row = self
            .view
            .rows
            .iter()
            .find(|row| row.key == key && row.group.is_none())?;
        row.value_at(read)
            .is_some_and(|value| value.mod_revision == *written && value.end.is_some())
            .then_some(row)
    }

    /// Returns the sentence about a lease that will expire although a job is renewing it.
    fn describe_stalled_renewal(&self) -> Option<(&'static str, String)> {
        let mut leases = self
            .view
            .leases
            .iter()
            .filter(|_| self.presentation.is_none());
        let lease =
            leases.find(|lease| lease.renewal == Renewal::Stalled && lease.expires.is_some())?;
        Some(("warning", (self.strings.renewal_stalled)(&lease.letter)))
    }

    /// Returns the sentence about a watch that the store has left behind. A lesson says that itself.
    fn describe_stuck_watch(&self) -> Option<(&'static str, String)> {
        let mut lanes = self
            .activity
            .watches
            .iter()
            .filter(|_| self.presentation.is_none());
        lanes.find_map(|lane| {
            let keys = elide_middle(&labels::watch_key_label(&lane.watch), 40);
            Some((
                "warning",
                (self.strings.watch_stuck)(&keys, lane.stuck_at?, self.view.revision),
            ))
        })
    }

    /// Returns the row of the key that the caption describes when reading at a past revision. This
    /// is the only row, or else the selected one, or that of the latest read, or the one that the
    /// lesson's first label points at. Returns `None` if there is no such row, or if it is a prefix row.
    fn row_to_read(&self) -> Option<&Row> {
        let row = match &self.view.rows[..] {
            [row] => Some(row),
            rows => self
                .selected_row()
                .map(|(row, _)| row)
                .or_else(|| self.row_of_latest_read())
                .or_else(|| {
                    let callout = self.presentation?.callouts.first()?;
                    rows.iter().find(|row| row.key == callout.key)
                }),
        };
        row.filter(|row| row.group.is_none())
    }

    /// Returns a sentence that describes the result of a read at `revision`.
    fn describe_read(&self, revision: u64) -> String {
        let (view, strings) = (self.view, self.strings);
        let Some(row) = self.row_to_read() else {
            let count = view.key_count_at(revision).filter(|_| !self.is_filtered);
            return count.map_or_else(
                || (strings.reading)(revision),
                |count| (strings.read_count)(revision, count),
            );
        };
        let key = short_key(&row.key);
        // Say "not yet created" only if the whole history is visible. Otherwise the key may have
        // been deleted earlier.
        let is_new = view.window.0 == 1 && row.changes().all(|change| change.main > revision);
        match row.value_at(revision) {
            Some(value) => (strings.read_value)(revision, &key, &self.short_value(&value.value)),
            None if is_new => (strings.read_not_yet)(revision, &key),
            None => (strings.read_absent)(revision, &key),
        }
    }

    /// Returns the `etcdctl get` command that reads the key being described, or else all keys, at
    /// `revision`.
    fn get_command_at_revision(&self, revision: u64) -> String {
        match self
            .row_to_read()
            .and_then(|row| Some((row.key.starts_with(b"-"), shell_quote(&row.key).ok()?)))
        {
            Some((true, key)) => format!("etcdctl get --rev={revision} -- {key}"),
            Some((false, key)) => format!("etcdctl get {key} --rev={revision}"),
            None => format!("etcdctl get '' --prefix --rev={revision}"),
        }
    }

    /// Returns the screen reader text for the value of the slider that picks the revision to read
    /// at.
    pub(super) fn read_slider_value_text(&self) -> String {
        if let Some(future) = self.future {
            return self.describe_future(future);
        }
        match self.read_revision() {
            revision if revision == self.view.revision && !self.is_past => {
                (self.strings.reading_now)(revision)
            }
            revision => self.describe_read(revision),
        }
    }

    /// Returns the `data-kind` and the sentence of the caption. While reading at a past revision, it
    /// gives the result. Otherwise it describes the selected deletion, or else the latest activity or
    /// change, unless a console shows that.
    pub fn caption(&self) -> (&'static str, String) {
        let latest = self.view.latest.as_ref().filter(|_| !self.has_console);
        let latest = latest.map(|latest| &latest.action);
        let member = self.view.awaits_replay_on.as_deref();
        let activity = member
            .map(|member| ("warning", (self.strings.awaits_replay)(member)))
            .or_else(|| self.describe_stalled_renewal())
            .or_else(|| self.describe_stuck_watch())
            .or_else(|| self.describe_activity());
        let other_time = match self.future {
            Some(future) => Some(("future", self.describe_future(future))),
            None => self.shows_past_window().then(|| {
                (
                    "past",
                    (self.strings.showing_past)(self.view.window.1, self.view.revision),
                )
            }),
        };
        match (self.read, self.describe_selected_deletion(), latest) {
            (Some(revision), ..) => ("read", self.describe_read(revision)),
            _ if other_time.is_some() => other_time.unwrap_or_default(),
            (_, Some(text), _) => ("delete", text),
            _ if activity.is_some() => activity.unwrap_or_default(),
            (
                ..,
                Some(
                    EntryAction::Grant { .. }
                    | EntryAction::Revoke { .. }
                    | EntryAction::Expire { .. },
                ),
            ) => ("lease", self.describe_latest_change()),
            (.., Some(EntryAction::Delete { .. } | EntryAction::Compact { .. })) => {
                ("delete", self.describe_latest_change())
            }
            (.., Some(_)) => ("write", self.describe_latest_change()),
            (.., None) => ("none", String::new()),
        }
    }

    /// Renders the caption below the diagram, with the command that reads at a past revision.
    pub fn render_caption(&self, host: &Host) -> Html {
        let (kind, text) = self.caption();
        let command = self.read.map(|revision| {
            let command = self.get_command_at_revision(revision);
            let onclick = host.on_click(UiCommand::ProposeCommand(Command::new(command.clone())));
            html! {
                <button type="button" class="chip store-command" title={self.strings.insert_command} {onclick}>
                    <code>{ command }</code>
                </button>
            }
        });
        html! {
            <div class="store-caption" data-kind={kind}>
                <p class="store-sentence" data-testid="store-sentence">{ text }</p>
                { command.unwrap_or_default() }
            </div>
        }
    }

    /// Returns a sentence about the selected deletion, or `None` if the selection is not a
    /// deletion.
    fn describe_selected_deletion(&self) -> Option<String> {
        let (row, revision) = self.selected_row()?;
        let mut deletions = row.values.iter().filter_map(KeyVersion::deletion);
        let deletion = deletions.find(|deletion| Some(deletion.main) == revision)?;
        // The latest change has its own caption, which also says whether a lease expired.
        (deletion.main < self.view.revision)
            .then(|| (self.strings.deletion_summary)(&short_key(&row.key), deletion.main))
    }

    /// Returns the text that screen readers announce for the selection.
    pub(super) fn selection_summary(&self) -> String {
        let strings = self.strings;
        let Some((row, revision)) = self.selected_row() else {
            let lease = self
                .view
                .leases
                .iter()
                .find(|lease| self.selected == Some(&Subject::Lease(lease.id)));
            let watch = self
                .activity
                .watches
                .iter()
                .find(|lane| self.selected == Some(&Subject::of_watch(lane)));
            let lease = lease.map(|lease| {
                format!(
                    "{}, {}",
                    (strings.labels.lease)(&lease.letter),
                    (strings.labels.keys)(lease.key_count)
                )
            });
            let watch = watch.map(|lane| {
                format!(
                    "{}, {}",
                    labels::watch_key_label(&lane.watch),
                    super::watches::describe_status(lane, strings).1
                )
            });
            return lease.or(watch).unwrap_or_default();
        };
        let key = formatting::escape_key(&row.key);
        match (
            &row.group,
            row.values
                .iter()
                .find(|value| Some(value.mod_revision) == revision),
        ) {
            (Some(group), _) => (strings.prefix_summary)(&key, group.keys),
            (_, Some(value)) => {
                (strings.value_summary)(&key, &self.spoken_value(row, value), value.mod_revision)
            }
            _ => (strings.deletion_summary)(&key, revision.unwrap_or_default()),
        }
    }

    /// Renders a table of the values at the read revision, which is visible only to screen readers.
    pub(super) fn render_accessible_table(&self) -> Html {
        let revision = self.read_revision();
        let row = |row: &Row| {
            if let Some(group) = row.group.as_ref().filter(|group| !group.is_open) {
                let count = (self.strings.labels.keys)(group.keys_at(revision));
                return Some(
                    html! { <tr><th scope="row">{ formatting::escape_key(&row.key) }</th><td colspan="3">{ count }</td></tr> },
                );
            }
            let value = row.value_at(revision)?;
            let lease = self
                .view
                .leases
                .iter()
                .find(|lease| lease.id == value.lease);
            Some(html! {
                <tr>
                    <th scope="row">{ formatting::escape_key(&row.key) }</th>
                    <td>{ self.spoken_value(row, value) }</td>
                    <td>{ value.mod_revision }</td>
                    <td>{ lease.map_or_else(String::new, |lease| lease.letter.clone()) }</td>
                </tr>
            })
        };
        let rows: Vec<Html> = self.view.rows.iter().filter_map(row).collect();
        let heading = |text: &'static str| html! { <th scope="col">{ text }</th> };
        html! {
            if !rows.is_empty() {
                <div class="unseen">
                    <table>
                        <caption>{ (self.strings.table_caption)(revision) }</caption>
                        <thead><tr>{ for self.strings.columns.map(heading) }</tr></thead>
                        <tbody>{ for rows }</tbody>
                    </table>
                </div>
            }
        }
    }
}
