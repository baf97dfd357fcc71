//! The replacements that the paste preview offers for values from another cluster, such as the
//! lease IDs in a blog post. The default is the proposal of [`article::Adapter`].

use super::super::completion::CompletionContext;
use crate::i18n::TerminalStrings as _;
use article::{Article, Preview, Proposal};
use ctl::CompletionKind;
use paste::{ClusterValue, ClusterValueKind};
use shell::CompletionItem;

/// The number of recent revisions that are offered.
const REVISION_CHOICES: usize = 20;

/// A pasted placeholder such as `<lease_id>`, or a pasted value that belongs to another cluster,
/// with its possible replacements.
#[derive(Debug)]
pub(super) struct Substitution {
    /// The value as it appears in the pasted text.
    pub(super) text: String,
    pub(super) kind: ClusterValueKind,
    pub(super) is_placeholder: bool,
    /// The proposal comes first. Its text is empty if it is known only when the command runs.
    pub(super) choices: Vec<CompletionItem>,
    pub(super) chosen: Option<usize>,
    has_proposal: bool,
}

impl Substitution {
    pub(super) fn new(
        value: &ClusterValue,
        proposal: &Proposal,
        context: &CompletionContext<'_>,
    ) -> Self {
        let item = |text: &str, note: &str| CompletionItem {
            text: text.to_owned(),
            note: note.to_owned(),
            open: false,
        };
        let live = |kind| context.completions_from_cluster_state(kind);
        let mut choices = match value.of {
            ClusterValueKind::Lease => live(CompletionKind::Lease),
            ClusterValueKind::Member => live(CompletionKind::Member),
            ClusterValueKind::Address => live(CompletionKind::Endpoint),
            ClusterValueKind::Key => live(CompletionKind::Key),
            ClusterValueKind::Revision => {
                let newest = (1..=context.revision()).rev().take(REVISION_CHOICES);
                newest
                    .map(|revision| item(&revision.to_string(), ""))
                    .collect()
            }
        };
        choices.retain(|choice| choice.text != lesson::LEASE);
        let proposed = match proposal {
            Proposal::Value(text) => {
                let listed = choices.iter().position(|choice| choice.text == *text);
                Some(listed.map_or_else(|| item(text, ""), |index| choices.remove(index)))
            }
            Proposal::FromEarlierCommand => Some(item("", context.strings.paste().from_above)),
            Proposal::NewLease => Some(item("", context.strings.paste().grants)),
            _ => None,
        };
        let has_proposal = proposed.is_some();
        Self {
            text: value.text.clone(),
            kind: value.of,
            is_placeholder: value.gap,
            choices: proposed.into_iter().chain(choices).collect(),
            chosen: has_proposal.then_some(0),
            has_proposal,
        }
    }

    /// Returns the chosen replacement, or the original text if there is none yet.
    pub(super) fn replacement(&self) -> &str {
        let choice = self.chosen.and_then(|index| self.choices.get(index));
        choice
            .filter(|choice| !choice.text.is_empty())
            .map_or(&self.text, |choice| &choice.text)
    }

    /// Whether the user has left the choice to the adapter.
    pub(super) fn follows_proposal(&self) -> bool {
        self.has_proposal && self.chosen == Some(0)
    }
}

/// Returns the first pasted revision that has no replacement, and that means something else in a
/// cluster whose latest revision is `newest`.
pub(super) fn find_foreign_revision(
    article: &Article,
    preview: &Preview,
    newest: u64,
) -> Option<u64> {
    let mut writes = 0;
    article
        .steps
        .iter()
        .zip(&preview.values)
        .find_map(|(step, values)| {
            let foreign = values
                .iter()
                .filter(|value| value.of == ClusterValueKind::Revision)
                .filter(|value| {
                    preview
                        .proposals
                        .iter()
                        .all(|(other, _)| other.text != value.text)
                })
                .filter_map(|value| value.text.parse::<u64>().ok())
                // In a fresh cluster, the first write creates revision 2.
                .find(|revision| *revision > newest + writes || (newest > 1 && writes > 0));
            let is_write = |word: &&str| ["put", "del", "txn"].contains(word);
            writes += step
                .command
                .line
                .split_whitespace()
                .filter(is_write)
                .count() as u64;
            foreign
        })
}
