//! The text around the store picture: the sentence about the latest change, the selected value in
//! full, and a table for screen readers.

use yew::prelude::*;

use super::Picture;
use crate::{
    browser, figures,
    geometry::text::shorten,
    icon::{Glyph, icon},
    revisions::restore::word,
};
use session::view::{EntryAction, KeyVersion, StoreRow};
use units::LeaseId;

/// The most that is shown of a selected value. `etcdctl get` prints all of it.
const DETAIL_BYTES_MAX: usize = 64 * 1024;

fn short_key(key: &[u8]) -> String {
    shorten(&figures::key(key), 40)
}

fn short_value(value: &[u8]) -> String {
    shorten(&figures::excerpt(value, 200).0, 32)
}

impl Picture<'_> {
    /// Describes the latest change. Empty if there was none.
    pub fn sentence(&self) -> String {
        let (Some(latest), words) = (&self.view.latest, self.words) else {
            return String::new();
        };
        let (revision, count) = (latest.revision.unwrap_or(0), latest.changed);
        match &latest.action {
            EntryAction::Put { key, value } => {
                (words.was_put)(revision, &short_key(key), &short_value(value))
            }
            EntryAction::Delete { .. } => (words.were_deleted)(revision, count),
            EntryAction::Grant { letter, id, ttl } => {
                (words.was_granted)(letter, &id.to_string(), ttl.as_secs())
            }
            EntryAction::Expire { letter } => (words.has_expired)(letter, revision, count),
            EntryAction::Revoke { letter } => (words.was_revoked)(letter, revision, count),
            EntryAction::Compact { revision } => (words.was_compacted)(*revision),
            _ => (words.were_changed)(revision, count),
        }
    }

    /// The key that the read line reports on: the selected one, or the only one.
    fn read_row(&self) -> Option<&StoreRow> {
        let row = match &self.view.rows[..] {
            [row] => Some(row),
            rows => self.selected_row().or_else(|| {
                let callout = self.presentation?.callouts.first()?;
                rows.iter().find(|row| row.key == callout.key)
            }),
        };
        row.filter(|row| row.prefix.is_none())
    }

    /// What a read at this revision returns.
    fn read_result(&self, revision: u64) -> String {
        let (view, words) = (self.view, self.words);
        let Some(row) = self.read_row() else {
            if view.is_folded || self.is_filtered {
                return (words.reading)(revision);
            }
            let values = view.rows.iter().filter_map(|row| row.value_at(revision));
            return (words.read_count)(revision, values.count());
        };
        let key = short_key(&row.key);
        // The key may have been deleted before the window.
        let is_new = view.window.0 == 1 && row.changes().all(|change| change.main > revision);
        match row.value_at(revision) {
            Some(value) => (words.read_value)(revision, &key, &short_value(&value.value)),
            None if is_new => (words.read_not_yet)(revision, &key),
            None => (words.read_absent)(revision, &key),
        }
    }

    /// The command that reads what the read line crosses.
    fn read_command(&self, revision: u64) -> String {
        match self.read_row() {
            Some(row) if row.key.starts_with(b"-") => {
                format!("etcdctl get --rev={revision} -- {}", word(&row.key))
            }
            Some(row) => format!("etcdctl get {} --rev={revision}", word(&row.key)),
            None => format!("etcdctl get '' --prefix --rev={revision}"),
        }
    }

    /// The read line's value for screen readers.
    pub(super) fn read_summary(&self) -> String {
        match self.read_revision() {
            revision if revision == self.view.revision => (self.words.reading_now)(revision),
            revision => self.read_result(revision),
        }
    }

    /// The read line's result and command, or else a sentence about the latest change.
    pub fn caption(&self) -> Html {
        let latest = self.view.latest.as_ref().map(|latest| &latest.action);
        let (kind, text) = match (self.read, self.selected_deletion(), latest) {
            (Some(revision), ..) => ("read", self.read_result(revision)),
            (_, Some(text), _) => ("delete", text),
            (
                ..,
                Some(
                    EntryAction::Grant { .. }
                    | EntryAction::Revoke { .. }
                    | EntryAction::Expire { .. },
                ),
            ) => ("lease", self.sentence()),
            (.., Some(EntryAction::Delete { .. } | EntryAction::Compact { .. })) => {
                ("delete", self.sentence())
            }
            (.., Some(_)) => ("write", self.sentence()),
            (.., None) => ("none", String::new()),
        };
        let command = self.read.map(|revision| {
            let command = self.read_command(revision);
            let line = command.clone();
            let onclick = move |_| browser::type_in("command", &line);
            html! {
                <button type="button" class="store-command" title={self.words.insert_command} {onclick}>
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

    /// A sentence about the selection, if that is a deletion.
    fn selected_deletion(&self) -> Option<String> {
        let (row, (key, revision)) = (self.selected_row()?, self.selected?);
        let mut deletions = row.values.iter().filter_map(KeyVersion::deletion);
        let is_deletion = deletions.any(|deletion| deletion.main == *revision);
        is_deletion.then(|| (self.words.deletion_summary)(&short_key(key), *revision))
    }

    fn selected_value(&self) -> Option<(&StoreRow, &KeyVersion)> {
        let (row, (_, revision)) = (self.selected_row()?, self.selected?);
        let mut values = row.values.iter();
        Some((row, values.find(|value| value.mod_revision == *revision)?))
    }

    /// What a screen reader says about the selection.
    pub(super) fn selection_summary(&self) -> String {
        if let Some((row, value)) = self.selected_value() {
            let text = figures::excerpt(&value.value, 200).0;
            return (self.words.value_summary)(&figures::key(&row.key), &text, value.mod_revision);
        }
        let row = self.view.rows.iter().find(|row| self.is_selected(row, 0));
        let summary = row.and_then(|row| {
            Some((self.words.prefix_summary)(
                &figures::key(&row.key),
                row.prefix.as_ref()?.keys,
            ))
        });
        summary
            .or_else(|| self.selected_deletion())
            .unwrap_or_default()
    }

    pub(super) fn detail(&self, on_close: Callback<MouseEvent>) -> Option<Html> {
        let ((row, value), words) = (self.selected_value()?, self.words);
        let (text, omitted) = figures::excerpt(&value.value, DETAIL_BYTES_MAX);
        let lease = (value.lease != LeaseId::NONE)
            .then(|| (words.attached_to, "lease", value.lease.to_string()));
        let fields = [
            (
                words.created_in,
                "create_revision",
                value.create_revision.to_string(),
            ),
            (
                words.written_in,
                "mod_revision",
                value.mod_revision.to_string(),
            ),
            (words.write_number, "version", value.version.to_string()),
        ];
        let field = |(label, name, value): (&'static str, &'static str, String)| {
            html! { <div data-field={name}><dt>{ label }{ " " }<code>{ name }</code></dt><dd>{ value }</dd></div> }
        };
        // It covers the half of the picture that the selected lane is not in.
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
                <h3><code>{ figures::key(&row.key) }</code></h3>
                <button type="button" class="button" data-kind="quiet" data-shape="square"
                    aria-label={words.close} onclick={on_close}>{ icon(Glyph::Cross) }</button>
                <pre tabindex="0">{ text }{ if omitted > 0 { (words.more_bytes)(omitted) } else { String::new() } }</pre>
                <dl>{ for fields.into_iter().chain(lease).map(field) }</dl>
            </div>
        })
    }

    /// The values at the read revision, for those who cannot see the lanes.
    pub(super) fn table(&self) -> Html {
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
                    <th scope="row">{ figures::key(&row.key) }</th>
                    <td>{ figures::excerpt(&value.value, 200).0 }</td>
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
                        <caption>{ (self.words.table_caption)(revision) }</caption>
                        <thead><tr>{ for self.words.columns.map(heading) }</tr></thead>
                        <tbody>{ for rows }</tbody>
                    </table>
                </div>
            }
        }
    }
}
