//! Tests for the Raft log panel, which draws one row of entries per member: entry states, markers
//! and scrolling.

use std::rc::Rc;

use etcdscope::{
    raft::{ProgressState, Role},
    session::view::{self, EntryState, Power, RecordKind},
    units::{Index, Micros, Term},
};
use ui_base::{
    drawing::geometry::log_grid::{ColumnLayout, RowLayout},
    i18n::Strings,
};
use ui_cluster::log::{
    self, detail,
    grid::{self, LogGrid, RowHeader, Scroll},
};

use super::{chinese_strings, count_matches, english_strings, render_html};

fn log_entry(index: u64, term: u64, kind: RecordKind, state: EntryState) -> view::Entry {
    view::Entry {
        index: Index(index),
        term: Term(term),
        kind,
        state,
        // In a three-member cluster, the first put is entry 9 and creates revision 2.
        revision: if kind == RecordKind::Put && state == EntryState::Committed {
            Some(index - 7)
        } else {
            None
        },
    }
}

/// Returns the committed entries 1 to `last`: eight startup entries, followed by puts.
fn committed_entries(last: u64) -> Vec<view::Entry> {
    let kind = |index| match index {
        1..=3 => RecordKind::ConfChange,
        4 => RecordKind::Empty,
        5..=7 => RecordKind::Publish,
        8 => RecordKind::ClusterVersion,
        _ => RecordKind::Put,
    };
    let term = |index| if index < 4 { 1 } else { 2 };
    let committed_entry = |index| log_entry(index, term(index), kind(index), EntryState::Committed);
    (1..=last).map(committed_entry).collect()
}

/// Returns the logs of three members. The leader has one uncommitted entry, and the third member
/// also lacks the last committed one.
fn sample_log_view() -> view::Log {
    let row = |member: usize, entries: Vec<view::Entry>, commit: u64| view::LogRow {
        member,
        first: Index(1),
        entries,
        commit: Index(commit),
        applied: Index(commit),
        progress: (member != 0).then_some(view::Progress {
            matched: Index(commit),
            next: Index(commit + 1),
            state: ProgressState::Replicate,
        }),
        dropped: Vec::new(),
    };
    let mut leader_log = committed_entries(10);
    leader_log.push(log_entry(11, 2, RecordKind::Put, EntryState::Appended));
    let mut lagging_log = committed_entries(9);
    lagging_log.push(log_entry(10, 2, RecordKind::Put, EntryState::Missing));
    lagging_log.push(log_entry(11, 2, RecordKind::Put, EntryState::Missing));
    view::Log {
        first: Index(1),
        last: Index(11),
        start: Index(8),
        terms: vec![
            view::TermBand {
                term: Term(1),
                first: Index(1),
                last: Index(3),
                leader: None,
            },
            view::TermBand {
                term: Term(2),
                first: Index(4),
                last: Index(11),
                leader: Some("infra1".to_owned()),
            },
        ],
        rows: vec![
            row(0, leader_log, 10),
            row(1, committed_entries(10), 10),
            row(2, lagging_log, 9),
        ],
        seen_by: Some(0),
        waits: Vec::new(),
    }
}

fn row_headers() -> Rc<Vec<RowHeader>> {
    let head = |name: &'static str, role| RowHeader {
        name: name.into(),
        role,
        power: Power::Up,
    };
    Rc::new(vec![
        head("infra1", Role::Leader),
        head("infra2", Role::Follower),
        head("infra3", Role::Follower),
    ])
}

/// Renders the log rows with the startup entries expanded, scrolled `back` columns from the newest
/// entry.
fn render_log_with_startup_entries(
    view: &view::Log,
    width: f64,
    back: u64,
    strings: &'static Strings,
) -> String {
    let scroll = Scroll {
        offset_from_end: back,
        shows_bootstrap: true,
    };
    render_log(view, width, scroll, strings)
}

fn render_log(view: &view::Log, width: f64, scroll: Scroll, strings: &'static Strings) -> String {
    render_html(grid::render_log_grid(&LogGrid {
        view: Rc::new(view.clone()),
        headers: row_headers(),
        width,
        scroll,
        words: strings,
        followed: Some((Index(10), Term(2))),
        ..LogGrid::default()
    }))
}

#[test]
fn log_panel_shows_the_kind_and_state_of_every_entry() {
    let html = render_log_with_startup_entries(&sample_log_view(), 640.0, 0, english_strings());
    assert_eq!(count_matches(&html, "data-testid=\"entry-infra1-"), 11);
    assert_eq!(count_matches(&html, "data-testid=\"entry-infra2-"), 10);
    assert_eq!(count_matches(&html, "data-state=\"missing\""), 2);
    assert_eq!(count_matches(&html, "data-state=\"appended\""), 1);
    for name in [
        "entry 1, term 1, conf change",
        "entry 4, term 2, empty",
        "entry 5, term 2, publish",
        "entry 8, term 2, cluster version",
        "entry 9, term 2, put",
    ] {
        assert!(html.contains(&format!("aria-label=\"{name}\"")), "{name}");
    }
    assert!(html.contains("t2 · infra1"));
    assert!(html.contains("Match #9") && html.contains("Next #10"));
    assert_eq!(
        count_matches(&html, "aria-pressed=\"true\""),
        3,
        "#10 is followed in every row"
    );
    assert_eq!(count_matches(&html, "class=\"commit\""), 3);
    let html = render_log_with_startup_entries(&sample_log_view(), 640.0, 0, chinese_strings());
    assert!(html.contains("aria-label=\"条目 9，任期 2，put\""));
}

#[test]
fn startup_entries_are_collapsed_with_an_explanation() {
    let html = render_log(
        &sample_log_view(),
        640.0,
        Scroll::default(),
        english_strings(),
    );
    assert_eq!(
        count_matches(&html, "class=\"entry\""),
        8,
        "infra2 lacks one of three"
    );
    assert!(html.contains(">startup</text>") && html.contains("#1–8"));
    assert!(html.contains("Show entries 1 to 8, written at cluster startup"));
    let view = view::Log {
        last: Index(8),
        rows: Vec::new(),
        ..sample_log_view()
    };
    let shown = grid::visible_columns(&view, 640.0, RowLayout::default(), 84.0, Scroll::default());
    assert_eq!((shown.first, shown.last), (9, 8), "no column");
    let html = render_log(
        &sample_log_view(),
        640.0,
        Scroll::default(),
        chinese_strings(),
    );
    assert!(html.contains(">启动</text>"));
}

#[test]
fn conflicting_entries_show_their_terms() {
    let mut view = sample_log_view();
    view.rows[1]
        .entries
        .push(log_entry(11, 1, RecordKind::Put, EntryState::Conflict));
    let html = render_log(&view, 640.0, Scroll::default(), english_strings());
    let term = |member: &str| {
        let (_, cell) = html
            .split_once(&format!("data-testid=\"entry-{member}-11\""))
            .expect("the entry is rendered");
        let text = cell
            .split_once("<text")
            .expect("the entry has a text element")
            .1;
        text.split(['>', '<'])
            .nth(1)
            .expect("the text element has content")
            .to_owned()
    };
    assert_eq!((term("infra1"), term("infra2")), ("2".into(), "1".into()));
}

#[test]
fn member_name_is_only_truncated_when_very_long() {
    let render_with_name = |name: &'static str| {
        let head = RowHeader {
            name: name.into(),
            ..RowHeader::default()
        };
        render_html(grid::render_log_grid(&LogGrid {
            view: Rc::new(sample_log_view()),
            headers: Rc::new(vec![head]),
            width: 640.0,
            words: english_strings(),
            ..LogGrid::default()
        }))
    };
    assert!(render_with_name("controlplane").contains(">controlplane</text>"));
    assert!(render_with_name("a-member-of-a-cluster-far-away").contains("…"));
}

#[test]
fn highlight_matches_an_entry_by_both_index_and_term() {
    let mut view = sample_log_view();
    let ours = view.rows[0]
        .entries
        .iter_mut()
        .find(|entry| entry.index == Index(10));
    ours.expect("the entry exists").term = Term(3);
    view.rows[0].dropped = vec![view::DroppedEntry {
        index: Index(10),
        term: Term(2),
        asked: "etcdctl put size big".to_owned(),
        at: Micros::from_ms(19_702),
        by: None,
    }];
    let html = render_log_with_startup_entries(&view, 640.0, 0, english_strings());
    assert_eq!(
        count_matches(&html, "aria-pressed=\"true\""),
        2,
        "those of term 2"
    );
    assert_eq!(count_matches(&html, "data-testid=\"dropped-infra1-10\""), 1);
    let name = "dropped: put size big (#10, term 2), 19.702 s";
    assert!(html.contains(name), "{html}");
    assert!(html.contains("data-index=\"10\" data-of=\"2\" data-followed=\"true\""));
}

#[test]
fn entry_aria_label_describes_its_state_on_that_member() {
    let mut view = sample_log_view();
    view.rows[1].commit = Index(9);
    view.rows[1].entries[9].state = EntryState::Appended;
    view.rows[1]
        .entries
        .push(log_entry(11, 1, RecordKind::Put, EntryState::Conflict));
    view.rows[2].dropped = vec![view::DroppedEntry {
        index: Index(9),
        term: Term(1),
        asked: "etcdctl put ghost boo".to_owned(),
        at: Micros::from_ms(19_702),
        by: None,
    }];
    let html = render_log_with_startup_entries(&view, 640.0, 0, english_strings());
    for (member, name) in [
        ("infra1-10", "entry 10, term 2, put"),
        ("infra1-11", "entry 11, term 2, put, not committed"),
        (
            "infra2-10",
            "entry 10, term 2, put, committed, but infra2 doesn't know yet",
        ),
        (
            "infra2-11",
            "entry 11, term 1, put, about to be overwritten on infra2",
        ),
        (
            "infra3-9",
            "entry 9, term 2, put, overwrote put ghost boo from term 1",
        ),
        ("infra3-10", "entry 10, term 2, put, missing on infra3"),
    ] {
        let (before, _) = html
            .split_once(&format!("data-testid=\"entry-{member}\""))
            .expect("the entry is rendered");
        let label = before
            .rsplit_once("aria-label=\"")
            .expect("the entry has an aria-label")
            .1;
        assert_eq!(label.split('"').next(), Some(name), "{member}");
    }
}

#[test]
fn tab_key_focuses_a_visible_entry() {
    let view = sample_log_view();
    let selected = |index| {
        Some((
            1,
            log_entry(index, 2, RecordKind::Txn, EntryState::Committed),
        ))
    };
    let stop = |selected| log::tab_stop_cell(&view, selected, ColumnLayout::new(84.0, 5, 10));
    assert_eq!(stop(None), Some((0, Index(10))));
    assert_eq!(stop(selected(7)), Some((1, Index(7))));
    assert_eq!(stop(selected(2)), Some((0, Index(10))), "#2 is folded");
}

#[test]
fn long_log_shows_the_newest_entries_and_scrolls_back() {
    let mut view = sample_log_view();
    let row = view::LogRow {
        first: Index(1),
        entries: committed_entries(400),
        commit: Index(400),
        applied: Index(400),
        ..view::LogRow::default()
    };
    view.rows = vec![row];
    view.last = Index(400);
    let html = render_log_with_startup_entries(&view, 640.0, 0, english_strings());
    let drawn = count_matches(&html, "class=\"entry\"");
    assert!((8..=20).contains(&drawn), "{drawn}");
    assert!(html.contains("data-testid=\"entry-infra1-400\""));
    let html = render_log_with_startup_entries(&view, 640.0, 100, english_strings());
    assert!(html.contains("data-testid=\"entry-infra1-300\""));
    assert!(!html.contains("data-testid=\"entry-infra1-301\""));
    let scroll = Scroll {
        offset_from_end: 10_000,
        shows_bootstrap: true,
    };
    let all = grid::visible_columns(&view, 640.0, RowLayout::default(), 84.0, scroll);
    assert_eq!(all.first, 1, "one can't scroll past the first entry");
}

#[test]
fn arrow_keys_move_between_entries_and_the_detail_line_describes_them() {
    let view = sample_log_view();
    assert_eq!(
        log::target_cell_for_navigation_key("ArrowLeft", (0, Index(1)), &view),
        None
    );
    assert_eq!(
        log::target_cell_for_navigation_key("ArrowDown", (1, Index(11)), &view),
        Some((2, Index(11)))
    );
    assert_eq!(
        log::target_cell_for_navigation_key("ArrowDown", (0, Index(11)), &view),
        Some((1, Index(10))),
        "infra2 has no #11"
    );
    let missing = log_entry(10, 2, RecordKind::Put, EntryState::Missing);
    let facts = detail::describe_entry(&view, &row_headers(), (2, missing), english_strings())
        .expect("the entry is in the view")
        .join(" · ");
    assert_eq!(
        facts,
        "#10 · t2 · put · missing on infra3 · committed on 2 of 3 members, applied on 2"
    );
}
