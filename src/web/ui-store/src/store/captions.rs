//! The text that accompanies the store diagram: a sentence about the latest change, the details of
//! the selected value, and a table for screen readers.

use yew::prelude::*;

use super::StoreDiagram;
use session::view::{
    EntryAction, EventDelivery, KeyVersion, RequestOutcome, StoreRow, WatchStatus,
};
use ui_base::{
    drawing::{
        formatting::{self, shell_quote},
        geometry::text::elide_middle,
        icon::{Glyph, icon},
    },
    labels,
    platform::browser,
};
use units::LeaseId;

/// The maximum number of bytes shown of a selected value. `etcdctl get` prints the whole value.
const MAX_DETAIL_BYTES: usize = 64 * 1024;

fn short_key(key: &[u8]) -> String {
    elide_middle(&formatting::escape_key(key), 40)
}

fn short_value(value: &[u8]) -> String {
    elide_middle(&formatting::truncate_and_escape_bytes(value, 200).0, 32)
}

impl StoreDiagram<'_> {
    /// Returns a sentence about the latest change to the store, or an empty string if there was
    /// none.
    pub fn describe_latest_change(&self) -> String {
        let (Some(latest), strings) = (&self.view.latest, self.strings) else {
            return String::new();
        };
        let (revision, count) = (latest.revision.unwrap_or(0), latest.changed);
        match &latest.action {
            EntryAction::Put { key, value } => {
                (strings.was_put)(revision, &short_key(key), &short_value(value))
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
        let (kind, summary) = labels::describe_outcome(outcome, strings)?;
        let changed = match outcome {
            RequestOutcome::Rejected(error) | RequestOutcome::AppliedWithError(error) => {
                return Some((
                    kind,
                    (strings.with_error)(summary, error.trim_start_matches("etcdserver: ")),
                ));
            }
            RequestOutcome::Branch {
                has_changes: true, ..
            } => self.view.latest.as_ref()?.changed,
            _ => 0,
        };
        Some((
            kind,
            (strings.with_changes)(summary, self.view.revision, changed),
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
                EventDelivery::Replayed => Some(("write", (self.strings.watch_replayed)(newest))),
                EventDelivery::Missed => Some(("missed", (self.strings.watch_missed)(newest))),
                _ => None,
            }
        })
    }

    /// Returns the `data-kind` and the sentence for the latest read, write outcome or watch.
    fn describe_activity(&self) -> Option<(&'static str, String)> {
        let read = self.activity.read.as_ref();
        read.map(|read| ("returned", (self.strings.read_returned)(read.count)))
            .or_else(|| self.describe_outcome())
            .or_else(|| self.describe_watches())
    }

    /// Returns the row of the key that the caption describes when reading at a past revision. This
    /// is the only row, or else the selected one, or else the one that the lesson's first label
    /// points at. Returns `None` if there is no such row, or if it is a prefix row.
    fn row_to_read(&self) -> Option<&StoreRow> {
        let row = match &self.view.rows[..] {
            [row] => Some(row),
            rows => self.selected_row().or_else(|| {
                let callout = self.presentation?.callouts.first()?;
                rows.iter().find(|row| row.key == callout.key)
            }),
        };
        row.filter(|row| row.prefix.is_none())
    }

    /// Returns a sentence that describes the result of a read at `revision`.
    fn describe_read(&self, revision: u64) -> String {
        let (view, strings) = (self.view, self.strings);
        let Some(row) = self.row_to_read() else {
            if view.is_folded || self.is_filtered {
                return (strings.reading)(revision);
            }
            let values = view.rows.iter().filter_map(|row| row.value_at(revision));
            return (strings.read_count)(revision, values.count());
        };
        let key = short_key(&row.key);
        // Say "not yet created" only if the whole history is visible. Otherwise the key may have
        // been deleted earlier.
        let is_new = view.window.0 == 1 && row.changes().all(|change| change.main > revision);
        match row.value_at(revision) {
            Some(value) => (strings.read_value)(revision, &key, &short_value(&value.value)),
            None if is_new => (strings.read_not_yet)(revision, &key),
            None => (strings.read_absent)(revision, &key),
        }
    }

    /// Returns the `etcdctl get` command that reads the key being described, or else all keys, at
    /// `revision`.
    fn get_command_at_revision(&self, revision: u64) -> String {
        match self.row_to_read() {
            Some(row) if row.key.starts_with(b"-") => {
                format!("etcdctl get --rev={revision} -- {}", shell_quote(&row.key))
            }
            Some(row) => format!("etcdctl get {} --rev={revision}", shell_quote(&row.key)),
            None => format!("etcdctl get '' --prefix --rev={revision}"),
        }
    }

    /// Returns the screen reader text for the value of the slider that picks the revision to read
    /// at.
    pub(super) fn read_slider_value_text(&self) -> String {
        match self.read_revision() {
            revision if revision == self.view.revision && !self.is_past => {
                (self.strings.reading_now)(revision)
            }
            revision => self.describe_read(revision),
        }
    }

    /// Renders the caption below the diagram. While reading at a past revision, it shows the result
    /// and the matching command. Otherwise it describes the selected deletion, or else the latest
    /// activity or change.
    pub fn render_caption(&self) -> Html {
        let latest = self.view.latest.as_ref().map(|latest| &latest.action);
        let activity = self.describe_activity();
        let (kind, text) = match (self.read, self.describe_selected_deletion(), latest) {
            (Some(revision), ..) => ("read", self.describe_read(revision)),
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
        };
        let command = self.read.map(|revision| {
            let command = self.get_command_at_revision(revision);
            let command_text = command.clone();
            let onclick = move |_| browser::replace_field_text("command", &command_text);
            html! {
                <button type="button" class="store-command" title={self.strings.insert_command} {onclick}>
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

    fn selected_row(&self) -> Option<&StoreRow> {
        let (key, _) = self.selected?;
        let mut rows = self.view.rows.iter();
        rows.find(|row| row.key == key && row.prefix.is_none())
    }

    /// Returns a sentence about the selected deletion, or `None` if the selection is not a
    /// deletion.
    fn describe_selected_deletion(&self) -> Option<String> {
        let (row, (key, revision)) = (self.selected_row()?, self.selected?);
        let mut deletions = row.values.iter().filter_map(KeyVersion::deletion);
        let is_deletion = deletions.any(|deletion| deletion.main == *revision);
        is_deletion.then(|| (self.strings.deletion_summary)(&short_key(key), *revision))
    }

    fn selected_value(&self) -> Option<(&StoreRow, &KeyVersion)> {
        let (row, (_, revision)) = (self.selected_row()?, self.selected?);
        let mut values = row.values.iter();
        Some((row, values.find(|value| value.mod_revision == *revision)?))
    }

    /// Returns the text that screen readers announce for the selected value, prefix or deletion.
    pub(super) fn selection_summary(&self) -> String {
        if let Some((row, value)) = self.selected_value() {
            let text = formatting::truncate_and_escape_bytes(&value.value, 200).0;
            return (self.strings.value_summary)(
                &formatting::escape_key(&row.key),
                &text,
                value.mod_revision,
            );
        }
        let row = self.view.rows.iter().find(|row| self.is_selected(row, 0));
        let summary = row.and_then(|row| {
            Some((self.strings.prefix_summary)(
                &formatting::escape_key(&row.key),
                row.prefix.as_ref()?.keys,
            ))
        });
        summary
            .or_else(|| self.describe_selected_deletion())
            .unwrap_or_default()
    }

    pub(super) fn render_value_details(&self, on_close: Callback<MouseEvent>) -> Option<Html> {
        let ((row, value), strings) = (self.selected_value()?, self.strings);
        let (text, omitted) = formatting::truncate_and_escape_bytes(&value.value, MAX_DETAIL_BYTES);
        let lease = (value.lease != LeaseId::NONE)
            .then(|| (strings.attached_to, "lease", value.lease.to_string()));
        let fields = [
            (
                strings.created_in,
                "create_revision",
                value.create_revision.to_string(),
            ),
            (
                strings.written_in,
                "mod_revision",
                value.mod_revision.to_string(),
            ),
            (strings.write_number, "version", value.version.to_string()),
        ];
        let field = |(label, name, value): (&'static str, &'static str, String)| {
            html! { <div data-field={name}><dt>{ label }{ " " }<code>{ name }</code></dt><dd>{ value }</dd></div> }
        };
        // Show the details over the half of the diagram that does not contain the selected row.
        let index = self
            .view
            .rows
            .iter()
            .position(|other| other.key == row.key)?;
        let side = if self.layout.rows[index] > self.layout.size.h / 2.0 + 1.0 {
            "top"
        } else {
            "bottom"
        };
        Some(html! {
            <div class="store-detail" data-side={side} data-testid="store-detail">
                <h3><code>{ formatting::escape_key(&row.key) }</code></h3>
                <button type="button" class="legacy-button" data-kind="quiet" data-shape="square"
                    aria-label={strings.close} onclick={on_close}>{ icon(Glyph::Cross) }</button>
                <pre tabindex="0">{ text }{ if omitted > 0 { (strings.more_bytes)(omitted) } else { String::new() } }</pre>
                <dl>{ for fields.into_iter().chain(lease).map(field) }</dl>
            </div>
        })
    }

    /// Renders a table of the values at the read revision, which is visible only to screen readers.
    pub(super) fn render_accessible_table(&self) -> Html {
        let revision = self.read_revision();
        let row = |row: &StoreRow| {
            let value = row.value_at(revision)?;
            let lease = self
                .view
                .leases
                .iter()
                .find(|lease| lease.id == value.lease);
            Some(html! {
                <tr>
                    <th scope="row">{ formatting::escape_key(&row.key) }</th>
                    <td>{ formatting::truncate_and_escape_bytes(&value.value, 200).0 }</td>
                    <td>{ value.mod_revision }</td>
                    <td>{ lease.map_or_else(String::new, |lease| lease.letter.clone()) }</td>
                </tr>
            })
        };
        let rows: Vec<Html> = self.view.rows.iter().filter_map(row).collect();
        let heading = |text: &'static str| html! { <th scope="col">{ text }</th> };
        html! {
            if !rows.is_empty() {
                <div class="heard">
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
