//! Shows what the command at the prompt will do.
//!
//! A read, a deletion or a compaction is marked on the present store. A command that adds something is
//! drawn from the copy that ran it, with the additions dashed.

use std::rc::Rc;

use bytes::Bytes;
use yew::prelude::*;

use super::{StoreContentProps, StoreDiagram, captions::short_key};
use crate::i18n::StoreStrings as _;
use playground_logic::preview::{Effect, Preview, SETTLE_SECS};
use session::view::{KeyVersion, RequestOutcome};
use ui_base::{
    components::{Caption, Tone},
    i18n::Strings,
    labels::describe_comparison,
};
use ui_host::{PanelProps, active_shell::active_shell_name};
use units::LeaseId;

/// Returns the preview of `draft`, which is the text at the active prompt.
#[hook]
pub(super) fn use_preview(
    props: &StoreContentProps,
    draft: &str,
    is_offered: bool,
) -> Option<Rc<Preview>> {
    let host = &props.store.pane.host;
    let command =
        (is_offered && !draft.is_empty()).then(|| (active_shell_name(host), draft.to_owned()));
    let preview = use_memo(
        (
            command,
            props.store_stamp,
            props.log_stamp,
            props.inputs,
            props.is_busy,
        ),
        |(command, ..)| {
            let (shell, line) = command
                .as_ref()
                .filter(|_| !host.serves_external_clients())?;
            host.read(|session| {
                Preview::new(session, shell, line)
                    .filter(|_| props.member == session.best_informed_member())
                    .map(Rc::new)
            })
        },
    );
    (*preview).clone()
}

/// Whether the preview has rows or columns that the present store lacks.
pub(super) fn adds_to_store(preview: &Preview) -> bool {
    !preview.written.is_empty() || matches!(preview.effect, Effect::Grant { .. })
}

/// Returns the comparisons of the latest write, if it is a transaction that ran its else branch.
pub(super) fn explain_failed_transaction(
    pane: &PanelProps,
    outcome: Option<&RequestOutcome>,
) -> Option<String> {
    matches!(
        outcome?,
        RequestOutcome::Branch {
            succeeded: false,
            ..
        }
    )
    .then_some(())?;
    let comparisons = pane.host.read(session::Session::last_comparisons)?;
    Some(
        comparisons
            .iter()
            .map(|comparison| {
                describe_comparison(comparison, pane.words) + pane.words.voice.sentence_separator
            })
            .collect(),
    )
}

fn describe(preview: &Preview, words: &Strings) -> Vec<String> {
    let (strings, revision) = (words.preview(), preview.revision.unwrap_or_default());
    let letter = |lease: LeaseId| preview.after.lease_letter(lease);
    let changes = (strings.changes)(preview.written.len(), preview.deleted.len(), revision);
    match &preview.effect {
        Effect::Read(versions) => vec![(strings.reads)(versions.len())],
        Effect::Count(count) => vec![(strings.counts)(*count as usize)],
        Effect::Put {
            key,
            is_new,
            lease,
            detached,
        } => {
            let mut sentences = vec![(strings.puts)(&short_key(key), *is_new, revision)];
            sentences.extend(detached.map(|lease| (strings.detaches)(&letter(lease))));
            sentences.extend(lease.map(|lease| (strings.attaches)(&letter(lease))));
            sentences
        }
        Effect::Delete => vec![changes],
        Effect::Transaction {
            comparisons,
            succeeded,
        } => {
            let comparisons = comparisons
                .iter()
                .map(|comparison| describe_comparison(comparison, words));
            comparisons
                .chain([
                    strings.branches[usize::from(*succeeded)].to_owned(),
                    changes,
                ])
                .collect()
        }
        Effect::Compact(revision) => vec![(strings.compacts)(*revision)],
        Effect::Grant { lease, ttl } => vec![(strings.grants)(&letter(*lease), *ttl)],
        Effect::Revoke(lease) => vec![(strings.revokes)(&letter(*lease)), changes],
        Effect::Fault {
            connected,
            voters,
            has_quorum,
        } => vec![(strings.fault)(
            SETTLE_SECS,
            *connected,
            *voters,
            *has_quorum,
        )],
        Effect::Error(error) => vec![(strings.fails)(&error.short_message())],
    }
}

/// Renders the preview's sentence. It is the prompt's description, and is not read aloud at each keystroke.
pub(super) fn render_caption(preview: &Preview, words: &Strings) -> Html {
    let tone = match preview.effect {
        Effect::Error(_)
        | Effect::Fault {
            has_quorum: false, ..
        } => Tone::Danger,
        Effect::Compact(_)
        | Effect::Put {
            detached: Some(_), ..
        }
        | Effect::Transaction {
            succeeded: false, ..
        } => Tone::Caution,
        _ if preview.deleted.is_empty() => Tone::Hint,
        _ => Tone::Caution,
    };
    html! {
        <Caption {tone} tag={words.preview().tag}>
            <p id="preview" data-testid="preview">{ describe(preview, words).join(words.voice.sentence_separator) }</p>
        </Caption>
    }
}

impl StoreDiagram<'_> {
    pub(super) fn previewed_effect(&self) -> Option<&Effect> {
        self.preview.map(|preview| &preview.effect)
    }

    pub(super) fn is_previewed_revision(&self, revision: u64) -> bool {
        self.preview
            .is_some_and(|preview| preview.revision == Some(revision))
    }

    pub(super) fn is_previewed_lease(&self, id: LeaseId) -> bool {
        matches!(self.previewed_effect(), Some(Effect::Grant { lease, .. }) if *lease == id)
    }

    /// Returns the class of a value that the previewed command reads or compacts.
    pub(super) fn previewed_class(&self, key: &Bytes, value: &KeyVersion) -> Option<&'static str> {
        match self.previewed_effect()? {
            Effect::Read(versions) => versions
                .binary_search(&(key.clone(), value.mod_revision))
                .is_ok()
                .then_some("will-read"),
            Effect::Compact(revision) => (value.end?.0 <= *revision).then_some("doomed"),
            _ => None,
        }
    }

    pub(super) fn will_read_from(&self, prefix: &Bytes) -> bool {
        let Some(Effect::Read(versions)) = self.previewed_effect() else {
            return false;
        };
        versions
            .get(versions.partition_point(|(key, _)| key < prefix))
            .is_some_and(|(key, _)| key.starts_with(prefix))
    }

    /// Returns the y coordinate of the first row that the previewed command affects.
    pub(super) fn previewed_row_y(&self) -> Option<f64> {
        let preview = self.preview?;
        let key = match &preview.effect {
            Effect::Grant { lease, .. } | Effect::Revoke(lease) => {
                return Some(
                    self.layout.leases[self.view.leases.iter().position(|bar| bar.id == *lease)?],
                );
            }
            Effect::Read(versions) => &versions.first()?.0,
            _ => preview.written.first().or(preview.deleted.first())?,
        };
        let index = self.view.rows.iter().rposition(|row| {
            row.key == key || (row.group.is_some() && key.starts_with(&row.key))
        })?;
        Some(self.layout.rows[index])
    }
}
