//! The inspector's details of a revision and of a prefix, which are both lists of keys.

use bytes::Bytes;
use yew::prelude::*;

use super::{Context, Details, key, render_list, render_sentence};
use crate::i18n::StoreStrings as _;
use playground_logic::{
    Subject,
    facts::{self, Listing},
};
use ui_base::{
    drawing::{formatting::escape_key, geometry::text::mono_width},
    labels::shorten_names,
};

/// The room for a key's name, in characters.
const NAME_COLUMNS: f64 = 22.0;
const LEASES_LISTED_MAX: usize = 20;

/// Renders keys without their first `shared` bytes. A press selects one as it was at `revision`.
pub(super) fn render_keys(
    context: &Context<'_>,
    title: &str,
    listing: &Listing,
    shared: usize,
    revision: Option<u64>,
) -> Html {
    let name = |key: &Bytes| {
        (
            escape_key(
                key.get(shared..)
                    .filter(|own| !own.is_empty())
                    .unwrap_or(key),
            ),
            mono_width("0", NAME_COLUMNS),
        )
    };
    let names = shorten_names(
        &Vec::from_iter(listing.first.iter().map(|(key, _)| name(key))),
        1.0,
    );
    let row = |((key, value), name): (&(Bytes, Option<Bytes>), String)| {
        let note = if value.is_none() {
            context.words.revisions().deleted
        } else {
            ""
        };
        let value = value.as_deref().map(key::shorten).unwrap_or_default();
        context.render_row(
            Subject::Key {
                key: key.clone(),
                revision,
            },
            [name, value, note.to_owned()],
            false,
        )
    };
    let more = Some(listing.count - listing.first.len()).filter(|more| *more > 0);
    render_list(
        title,
        listing.first.iter().zip(names).map(row).collect(),
        more.map(context.words.inspector().not_listed),
    )
}

pub(super) fn revision_details(context: &Context<'_>, revision: u64) -> Details {
    let (session, strings) = (context.session, context.words.inspector());
    let (oldest, newest) = facts::readable_revisions(session, context.member);
    let body = if revision > newest {
        render_sentence(Some("caution"), strings.future_revision.to_owned())
    } else if revision < oldest {
        render_sentence(
            Some("caution"),
            context.words.revisions().is_compacted.to_owned(),
        )
    } else if revision == 1 {
        render_sentence(None, strings.first_revision.to_owned())
    } else {
        let changes = facts::changes_in(session, context.member, revision);
        let detail = changes
            .first
            .first()
            .and_then(|(key, _)| facts::key_at(session, context.member, key, Some(revision)));
        html! {
            <>
                if let Some(by) = detail.as_ref().and_then(|detail| detail.by.as_ref()) { <pre tabindex="0">{ &by.line }</pre> }
                { detail.as_ref().map(|detail| render_sentence(None, key::describe_origin(context, detail))) }
                { render_keys(context, &(strings.changed_keys)(changes.count), &changes, 0, Some(revision)) }
            </>
        }
    };
    Details {
        name: revision.to_string(),
        label: None,
        body,
    }
}

pub(super) fn prefix_details(context: &Context<'_>, prefix: &Bytes) -> Details {
    let (keys, leases) = facts::keys_with_prefix(context.session, context.member, prefix);
    let strings = context.words.store();
    let listed = context
        .session
        .lease_models_of(&leases[..leases.len().min(LEASES_LISTED_MAX)]);
    let rows = listed.iter().map(|lease| {
        context.render_row(
            Subject::Lease(lease.id),
            [
                (strings.labels.lease)(&lease.letter),
                lease.id.to_string(),
                (strings.labels.keys)(lease.key_count),
            ],
            false,
        )
    });
    let more = Some(leases.len().saturating_sub(LEASES_LISTED_MAX)).filter(|more| *more > 0);
    let body = html! {
        <>
            if !leases.is_empty() { { render_list(&(strings.lease_count)(leases.len()), rows.collect(), more.map(context.words.inspector().not_listed)) } }
            { render_keys(context, &(strings.labels.keys)(keys.count), &keys, prefix.len(), None) }
        </>
    };
    Details {
        name: escape_key(prefix),
        label: None,
        body,
    }
}
