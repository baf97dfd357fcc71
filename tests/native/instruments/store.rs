//! The store picture, drawn from fixed views, and how keys change its state.

use bytes::Bytes;
use etcdscope::session::view::{Ending, KeyVersion, StoreRow, StoreView};
use ui::{
    geometry::Size,
    i18n::Words,
    store::{Picture, layout::Layout, state::State},
};

use super::{chinese, count, english, show};

/// A value, its revision and sub-revision, and its end.
type Version = (&'static str, u64, u32, Option<(u64, Ending)>);

fn row(key: &'static str, values: &[Version]) -> StoreRow {
    let version = |&(value, mod_revision, sub, end): &Version| KeyVersion {
        value: Bytes::from(value),
        mod_revision,
        sub_revision: sub,
        end,
        end_sub_revision: sub,
        ..KeyVersion::default()
    };
    StoreRow {
        key: Bytes::from(key),
        values: values.iter().map(version).collect(),
        ..StoreRow::default()
    }
}

/// A transaction writes `a` and `b` in revision 2, and both expire in 5. `hello` is written twice.
fn history() -> StoreView {
    let expired = Some((5, Ending::Expired));
    StoreView {
        revision: 5,
        oldest: 1,
        window: (1, 5),
        rows: vec![
            row("a", &[("1", 2, 0, expired)]),
            row("b", &[("2", 2, 1, expired)]),
            row(
                "hello",
                &[
                    ("world", 3, 0, Some((4, Ending::Overwritten))),
                    ("etcd", 4, 0, None),
                ],
            ),
        ],
        ..StoreView::default()
    }
}

fn draw(view: &StoreView, state: &State, words: &'static Words) -> String {
    let picture = Picture {
        view,
        layout: &Layout::new(view, Size::new(860.0, 300.0), false),
        words: &words.store,
        read: state.read,
        selected: state.selected.as_ref(),
        is_filtered: false,
        presentation: None,
        followed: None,
        internals: None,
    };
    show(picture.body()) + &show(picture.caption())
}

#[test]
fn every_change_has_its_released_test_id() {
    let html = draw(&history(), &State::default(), english());
    for id in ["2-0", "2-1", "3-0", "4-0", "5-0", "5-1"] {
        assert_eq!(
            count(&html, &format!("data-testid=\"rev-{id}\"")),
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
fn a_line_joins_a_transaction_and_a_capsule_only_its_deletions() {
    let html = draw(&history(), &State::default(), english());
    assert_eq!(
        (count(&html, "store-joint"), count(&html, "store-capsule")),
        (2, 1)
    );
}

#[test]
fn the_caption_gives_the_result_of_the_read() {
    let selected = |key: &'static str, revision| Some((Bytes::from(key), revision));
    for (read, selected, words, expected) in [
        (
            3,
            selected("hello", 4),
            english(),
            "At revision 3, hello was “world”.",
        ),
        (
            2,
            selected("hello", 4),
            english(),
            "At revision 2, hello did not exist yet.",
        ),
        (
            5,
            selected("a", 2),
            english(),
            "At revision 5, a did not exist.",
        ),
        (2, None, english(), "At revision 2, the store had 2 keys."),
        (2, None, english(), "--prefix --rev=2"),
        (
            2,
            selected("hello", 4),
            chinese(),
            "在 revision 2，hello 还不存在。",
        ),
    ] {
        let state = State {
            read: Some(read),
            selected,
            ..State::default()
        };
        let html = draw(&history(), &state, words);
        assert!(html.contains(expected), "{expected}: {html}");
    }
}

#[test]
fn arrows_walk_through_puts_and_deletions_and_are_unused_at_an_edge() {
    let (view, mut state) = (history(), State::default());
    for (key, is_used, name, revision) in [
        ("ArrowDown", true, "a", 5),
        ("ArrowLeft", true, "a", 2),
        ("ArrowLeft", false, "a", 2),
        ("ArrowUp", false, "a", 2),
        ("ArrowDown", true, "b", 2),
        ("ArrowRight", true, "b", 5),
        ("ArrowDown", true, "hello", 4),
    ] {
        assert_eq!(state.lanes_key(key, &view), is_used, "{key} to {name}");
        assert_eq!(state.selected, Some((Bytes::from(name), revision)));
    }
}

#[test]
fn the_window_moves_only_when_the_read_line_leaves_it() {
    let view = StoreView {
        revision: 100,
        oldest: 10,
        window: (47, 50),
        ..StoreView::default()
    };
    let mut state = State::default();
    for (revision, end) in [(47, 50), (50, 50), (46, 49), (51, 51), (1, 13)] {
        state.read_at(revision, &view);
        assert_eq!(state.window_end(4, 100), Some(end), "read at {revision}");
    }
    // A lesson step sets only the read line.
    let state = State {
        read: Some(2),
        ..State::default()
    };
    assert_eq!(
        (state.window_end(4, 9), state.window_end(4, 5)),
        (Some(5), None)
    );
}
