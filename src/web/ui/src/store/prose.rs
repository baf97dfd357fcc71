//! The text around the store picture: the sentence about the latest change, the selected value in
//! full, and a table for screen readers.

use yew::prelude::*;

use super::Picture;
use crate::{
    figures,
    geometry::text::shorten,
    icon::{Glyph, icon},
    revisions::restore::word,
};
use session::view::{EntryAction, KeyVersion, StoreRow};
use units::LeaseId;

/// The most that is shown of a selected value. `etcdctl get` prints all of it.
const DETAIL_BYTES_MAX: usize = 64 * 1024;

impl Picture<'_> {
    /// Describes the latest change. Empty if there was none.
    pub fn sentence(&self) -> String {
        let (Some(latest), words) = (&self.view.latest, self.words) else {
            return String::new();
        };
        let (revision, count) = (latest.revision.unwrap_or(0), latest.changed);
        let name = |key: &[u8]| shorten(&figures::key(key), 40);
        match &latest.action {
            EntryAction::Put { key, value } => (words.was_put)(
                revision,
                &name(key),
                &shorten(&figures::excerpt(value, 200).0, 32),
            ),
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

    /// The command that reads what the read line crosses: the selected or only key, or all keys.
    pub fn read_command(&self) -> Option<String> {
        let only = match &self.view.rows[..] {
            [row] if row.prefix.is_none() => Some(row),
            _ => self.selected_value().map(|(row, _)| row),
        };
        let revision = self.read?;
        Some(match only {
            Some(row) if row.key.starts_with(b"-") => {
                format!("etcdctl get --rev={revision} -- {}", word(&row.key))
            }
            Some(row) => format!("etcdctl get {} --rev={revision}", word(&row.key)),
            None => format!("etcdctl get '' --prefix --rev={revision}"),
        })
    }

    pub(super) fn selected_value(&self) -> Option<(&StoreRow, &KeyVersion)> {
        let (key, revision) = self.selected?;
        let row = self
            .view
            .rows
            .iter()
            .find(|row| row.key == key && row.prefix.is_none())?;
        Some((
            row,
            row.values
                .iter()
                .find(|value| value.mod_revision == *revision)?,
        ))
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
        summary.unwrap_or_default()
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
