//! Renders the diff between two versions of a key's value.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use session::view::{DiffKind, HistoryRow, KeyDetail, diff};
use ui_base::{drawing::formatting::escape_bytes, i18n::Strings};
use units::Revision;

/// The maximum number of leading bytes of each value that are compared.
const MAX_DIFF_BYTES: usize = 4_000;

/// Returns the key's other versions that still have a value, excluding tombstones and compacted
/// revisions.
fn comparable_versions(detail: &KeyDetail) -> impl DoubleEndedIterator<Item = &HistoryRow> + Clone {
    let is_comparable =
        move |row: &&HistoryRow| !row.tombstone && !row.compacted && row.revision != detail.at;
    detail.history.iter().filter(is_comparable)
}

/// Returns the version to compare with: `chosen` if it is available, or else the latest older
/// version that has a value.
pub fn version_to_compare_with(
    detail: &KeyDetail,
    chosen: Option<Revision>,
) -> Option<&HistoryRow> {
    let is_chosen = |row: &&HistoryRow| Some(row.revision) == chosen;
    let is_older = |row: &&HistoryRow| row.revision < detail.at;
    let mut all = comparable_versions(detail);
    let base = all.clone().find(is_chosen);
    base.or_else(|| all.rfind(is_older))
}

fn render_diff_segment((change, segment): (DiffKind, &[u8])) -> Html {
    let text = escape_bytes(segment);
    match change {
        DiffKind::Same => html! { <span>{ text }</span> },
        DiffKind::Gone => html! { <del>{ text }</del> },
        DiffKind::New => html! { <ins>{ text }</ins> },
    }
}

/// Renders the drop-down list for choosing the version to compare with.
fn render_comparison_version_picker(
    detail: &KeyDetail,
    base: Revision,
    strings: &'static Strings,
    on_select: &SelectBaseCallback,
) -> Html {
    let all: Vec<Revision> = comparable_versions(detail)
        .map(|row| row.revision)
        .collect();
    let option = |row: &HistoryRow| {
        html! {
            <option selected={row.revision == base}>
                { format!("{} v{}", row.revision, row.version) }
            </option>
        }
    };
    let onchange = on_select.reform(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        let index = usize::try_from(select.selected_index()).unwrap_or(0);
        all.get(index).copied()
    });
    html! {
        <label class="store-of">
            <span>{ strings.keys.compared }</span>
            <select {onchange}>{ for comparable_versions(detail).map(option) }</select>
        </label>
    }
}

/// The callback that selects the version to compare with.
pub type SelectBaseCallback = Callback<Option<Revision>>;

/// Renders the diff between this version and another one, or nothing if there is no version to
/// compare with.
pub fn render_value_diff(
    detail: &KeyDetail,
    chosen: Option<Revision>,
    strings: &'static Strings,
    on_select: &SelectBaseCallback,
) -> Html {
    let Some(base) = version_to_compare_with(detail, chosen).filter(|_| !detail.tombstone) else {
        return html! {};
    };
    let truncate = |value: &[u8]| value[..value.len().min(MAX_DIFF_BYTES)].to_vec();
    // Always diff from the older version to the newer one.
    let (mut old, mut new) = (truncate(&base.value), truncate(&detail.value));
    if base.revision > detail.at {
        std::mem::swap(&mut old, &mut new);
    }
    html! {
        <section class="changes" aria-label={strings.keys.changes}>
            <header>
                <h3>{ strings.keys.changes }</h3>
                { render_comparison_version_picker(detail, base.revision, strings, on_select) }
            </header>
            if old == new {
                <p class="hint">{ strings.keys.same }</p>
            } else {
                <code>{ for diff(&old, &new).into_iter().map(render_diff_segment) }</code>
            }
        </section>
    }
}
