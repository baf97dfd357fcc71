//! Tests for the store diagram: rendering from fixed views, and keyboard navigation.

use bytes::Bytes;
use playground_logic::Subject;
use session::{
    model::{LeaseModel, Row, StoreModel},
    view::{Ending, KeyVersion},
};
use ui_base::{drawing::geometry::Size, i18n::Strings};
use ui_host::host::{Host, initial_session};
use ui_store::{
    i18n::StoreStrings as _,
    store::{
        StoreDiagram,
        layout::{LayoutOptions, RowSize, StoreLayout},
        state::DiagramState,
    },
};
use units::LeaseId;

use super::{chinese_strings, count_matches, english_strings, render_html};

/// One version of a key: its value, revision and sub-revision, and when and how it ended, if it
/// did.
type VersionSpec = (&'static str, u64, u32, Option<(u64, Ending)>);

fn store_row(key: &'static str, values: &[VersionSpec]) -> Row {
    let version = |&(value, mod_revision, sub, end): &VersionSpec| KeyVersion {
        value: Bytes::from(value),
        mod_revision,
        sub_revision: sub,
        end,
        end_sub_revision: sub,
        ..KeyVersion::default()
    };
    let mut row = Row::default();
    (row.key, row.values) = (Bytes::from(key), values.iter().map(version).collect());
    row
}

/// Returns a store without keys, whose window spans `columns`.
fn empty_store(oldest: u64, revision: u64, columns: &[u64]) -> StoreModel {
    let mut store = StoreModel::default();
    (store.oldest, store.revision) = (oldest, revision);
    store.window = (columns[0], columns[columns.len() - 1]);
    store.columns = columns.to_vec();
    store
}

/// Returns a store in which a transaction writes `a` and `b` in revision 2, both expire in revision
/// 5, and `hello` is written twice.
fn sample_store() -> StoreModel {
    let expired = Some((5, Ending::Expired));
    let mut store = empty_store(1, 5, &[1, 2, 3, 4, 5]);
    store.rows = vec![
        store_row("a", &[("1", 2, 0, expired)]),
        store_row("b", &[("2", 2, 1, expired)]),
        store_row(
            "hello",
            &[
                ("world", 3, 0, Some((4, Ending::Overwritten))),
                ("etcd", 4, 0, None),
            ],
        ),
    ];
    store
}

fn version_of(key: &'static str, revision: u64) -> Option<Subject> {
    Some(Subject::Key {
        key: Bytes::from(key),
        revision: Some(revision),
    })
}

pub(crate) fn render_store_diagram(
    view: &StoreModel,
    state: &DiagramState,
    strings: &'static Strings,
) -> String {
    render(view, state.read, None, false, strings)
}

/// Renders the diagram as the playground does, beside a console.
pub(crate) fn render_playground_store(view: &StoreModel, read: Option<u64>) -> String {
    render(view, read, None, true, english_strings())
}

/// Lays out the playground's diagram, with this much height for its rows.
pub(crate) fn playground_layout(view: &StoreModel, height: f64) -> StoreLayout {
    let options = LayoutOptions {
        row_size: RowSize::Compact,
        has_elastic_rows: true,
        ..LayoutOptions::default()
    };
    StoreLayout::new(
        view,
        english_strings().store(),
        Size::new(880.0, height),
        options,
    )
}

/// The room for the playground's rows in a window of 1366×650.
pub(crate) const ROWS_HEIGHT: f64 = 188.0;

fn render(
    view: &StoreModel,
    read: Option<u64>,
    selected: Option<&Subject>,
    has_console: bool,
    strings: &'static Strings,
) -> String {
    let layout = match has_console {
        true => playground_layout(view, ROWS_HEIGHT),
        false => StoreLayout::new(
            view,
            strings.store(),
            Size::new(860.0, 300.0),
            LayoutOptions::default(),
        ),
    };
    let picture = StoreDiagram {
        view,
        activity: &view.activity,
        is_past: false,
        layout: &layout,
        strings: strings.store(),
        read,
        can_look_ahead: false,
        future: None,
        else_reason: None,
        preview: None,
        selected,
        has_console,
        is_filtered: false,
        presentation: None,
    };
    let host = Host::new(initial_session::new_session());
    render_html(picture.render_body()) + &render_html(picture.render_caption(&host))
}

#[test]
fn every_key_change_in_the_store_diagram_keeps_its_stable_test_id() {
    let html = render_store_diagram(&sample_store(), &DiagramState::default(), english_strings());
    for id in ["2-0", "2-1", "3-0", "4-0", "5-0", "5-1"] {
        assert_eq!(
            count_matches(&html, &format!("data-testid=\"rev-{id}\"")),
            1,
            "{id}: {html}"
        );
    }
    assert!(
        html.contains("data-key=\"hello\"") && html.contains(">world<"),
        "{html}"
    );
}

#[test]
fn store_diagram_connects_changes_of_one_revision_and_outlines_only_deletions() {
    let html = render_store_diagram(&sample_store(), &DiagramState::default(), english_strings());
    assert_eq!(
        (
            count_matches(&html, "store-joint"),
            count_matches(&html, "store-capsule")
        ),
        (2, 1)
    );
}

#[test]
fn store_diagram_caption_describes_the_data_at_the_chosen_revision() {
    let selected = version_of;
    for (read, selected, strings, expected) in [
        (
            3,
            selected("hello", 4),
            english_strings(),
            "At revision 3, hello was “world”.",
        ),
        (
            2,
            selected("hello", 4),
            english_strings(),
            "At revision 2, hello did not exist yet.",
        ),
        (
            5,
            selected("a", 2),
            english_strings(),
            "At revision 5, a did not exist.",
        ),
        (
            2,
            None,
            english_strings(),
            "At revision 2, the store had 2 keys.",
        ),
        (2, None, english_strings(), "--prefix --rev=2"),
        (
            2,
            selected("hello", 4),
            chinese_strings(),
            "在 revision 2，hello 还不存在。",
        ),
    ] {
        let html = render(
            &sample_store(),
            Some(read),
            selected.as_ref(),
            false,
            strings,
        );
        assert!(html.contains(expected), "{expected}: {html}");
    }
}

#[test]
fn arrow_keys_move_the_store_diagram_selection_and_stop_at_its_edges() {
    let (view, mut state, mut selected) = (sample_store(), DiagramState::default(), None);
    for (key, is_used, name, revision) in [
        ("ArrowDown", true, "a", 5),
        ("ArrowLeft", true, "a", 2),
        ("ArrowLeft", false, "a", 2),
        ("ArrowUp", false, "a", 2),
        ("ArrowDown", true, "b", 2),
        ("ArrowRight", true, "b", 5),
        ("ArrowDown", true, "hello", 4),
    ] {
        assert_eq!(
            state.handle_key_press_on_rows(key, &mut selected, &view),
            is_used,
            "{key} to {name}"
        );
        assert_eq!(selected, version_of(name, revision));
    }
}

#[test]
fn diagram_scrolls_only_when_the_read_revision_leaves_the_window() {
    let view = empty_store(10, 100, &[47, 48, 49, 50]);
    let mut state = DiagramState::default();
    for (revision, end) in [(47, 50), (50, 50), (46, 49), (51, 51), (1, 13)] {
        state.set_read_revision(revision, &view);
        assert_eq!(state.until, Some(end), "read at {revision}");
    }
}

#[test]
fn arrow_keys_lead_from_a_key_to_its_lease_and_back() {
    let (mut view, lease) = (sample_store(), LeaseId(7));
    view.rows[2].lease = Some(lease);
    view.leases.push(LeaseModel::default());
    view.leases[0].id = lease;
    let (mut state, mut selected) = (DiagramState::default(), version_of("hello", 4));
    state.handle_key_press_on_rows("ArrowRight", &mut selected, &view);
    assert_eq!(selected, Some(Subject::Lease(lease)));
    state.handle_key_press_on_rows("ArrowLeft", &mut selected, &view);
    assert_eq!(selected, version_of("hello", 4));
}

#[test]
fn the_handle_steps_by_column_and_continues_into_the_future() {
    let view = empty_store(1, 45, &[1, 2, 44, 45]);
    let mut state = DiagramState::default();
    for (key, read, ahead) in [
        ("ArrowLeft", Some(44), None),
        ("ArrowLeft", Some(2), None),
        ("End", None, None),
        ("ArrowRight", None, Some(600)),
        ("PageUp", None, Some(3_600)),
        ("ArrowLeft", None, Some(3_000)),
        ("Escape", None, None),
    ] {
        assert!(state.handle_slider_key(key, &view, Some(600)));
        assert_eq!(
            (state.read, state.ahead, state.until),
            (read, ahead, None),
            "{key}"
        );
    }
}
