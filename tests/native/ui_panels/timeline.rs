//! Tests for the timeline: term bands, marks, label collisions, scheduled events and branches.

use session::view::{
    BranchSummary, Cluster, CommandMark, CommitMark, FaultEvent, FaultSpan, LeaseSpan, Member,
    RecordKind, Scheduled, ScheduledKind, TermSpan, Timeline,
};
use ui_base::{
    drawing::geometry::time::{Lane, TimeWindow, visible_lanes},
    i18n::Strings,
};
use ui_cluster::timeline::{
    diagram::{TimelineDiagram, render_diagram},
    playhead::slider_value_text,
};
use ui_host::follow::RequestTrace;
use units::{Index, LeaseId, Micros, Term};

use super::{chinese_strings, count_matches, english_strings, render_html};

const WIDTH: f64 = 1_000.0;

fn secs(seconds: u64) -> Micros {
    Micros::from_secs(seconds)
}

fn three_members() -> Vec<Member> {
    let member = |nth: u32| Member {
        name: format!("infra{nth}"),
        ..Member::default()
    };
    (1..=3).map(member).collect()
}

fn commit_mark(time: Micros, index: u64, revision: Option<u64>) -> CommitMark {
    CommitMark {
        time,
        index: Index(index),
        term: Term(2),
        kind: RecordKind::Put,
        revision,
        count: 1,
    }
}

/// Returns a short timeline with a leader change, a fault, commits, commands, a lease and a branch.
fn sample_timeline() -> Timeline {
    let term = |term, leader: &str, from, to| TermSpan {
        term: Term(term),
        leader: leader.to_owned(),
        from,
        to,
    };
    let branch = |name: &str, parent, end| BranchSummary {
        name: name.to_owned(),
        parent,
        end,
        inputs: 3,
    };
    Timeline {
        at: secs(27),
        end: secs(27),
        terms: vec![
            term(2, "infra1", secs(1), Some(secs(14))),
            term(3, "infra2", secs(16), None),
        ],
        faults: vec![FaultSpan {
            what: FaultEvent::Killed("infra1".to_owned()),
            from: secs(14),
            to: Some(secs(19)),
        }],
        commits: vec![
            commit_mark(secs(3), 9, Some(2)),
            commit_mark(secs(4), 10, Some(3)),
            commit_mark(secs(20), 11, None),
            commit_mark(secs(26), 28, Some(14)),
        ],
        commands: vec![
            CommandMark {
                time: secs(3),
                shell: "shell 1".to_owned(),
                text: "etcdctl put hello world".to_owned(),
                entry: Some((Index(9), Term(2))),
                count: 1,
                ..CommandMark::default()
            },
            CommandMark {
                time: secs(21),
                text: "etcdctl get hello".to_owned(),
                count: 3,
                ..CommandMark::default()
            },
        ],
        leases: vec![LeaseSpan {
            lease: LeaseId(0x3269_78ba_c682_3905),
            from: secs(24),
            to: None,
            expired: false,
        }],
        scheduled: vec![
            Scheduled {
                time: secs(28),
                what: ScheduledKind::Timeout(2),
            },
            Scheduled {
                time: secs(38),
                what: ScheduledKind::Expiry(LeaseId(0x3269_78ba_c682_3905)),
            },
        ],
        branches: vec![
            branch("main", None, secs(27)),
            branch("fork A", Some((0, Micros(20_300_000))), secs(25)),
        ],
        ..Timeline::default()
    }
}

fn render_timeline(view: &Timeline, trace: &RequestTrace, strings: &'static Strings) -> String {
    render_timeline_with_height(view, trace, strings, 168.0)
}

fn render_timeline_with_height(
    view: &Timeline,
    trace: &RequestTrace,
    strings: &'static Strings,
    height: f64,
) -> String {
    let lens = TimeWindow {
        len: secs(40),
        ..TimeWindow::default()
    };
    let shown = TimelineDiagram {
        lease_letter: &|_| "A".to_owned(),
        view,
        members: &three_members(),
        lens,
        width: WIDTH,
        lanes: &visible_lanes(height, &[Lane::Faults, Lane::Leases]),
        trace,
        strings,
    };
    render_html(render_diagram(&shown))
}

#[test]
fn timeline_rows_show_each_event_with_its_time() {
    let html = render_timeline(
        &sample_timeline(),
        &RequestTrace::default(),
        english_strings(),
    );
    assert!(
        html.contains("term 2 · infra1") && html.contains("term 3 · infra2"),
        "{html}"
    );
    assert!(html.contains("<title>t3, infra2 elected, 16.000 s</title>"));
    // A term's band extends into the shaded future while its leader is in office. The hatched
    // background shows through a gap between terms.
    assert!(html.contains("x=\"25\" y=\"27\" width=\"325\""), "{html}");
    assert!(html.contains("x=\"400\" y=\"27\" width=\"600\""), "{html}");
    assert!(html.contains("<title>infra1 killed until 19.000, 14.000 s</title>"));
    assert!(html.contains("<title>#28, put, rev 14, 26.000 s</title>"));
    assert!(html.contains("<title>etcdctl put hello world, shell 1, 3.000 s</title>"));
    assert!(html.contains("etcdctl get hello and 2 more"));
    assert!(
        html.contains("data-made=\"false\" d=\"M-3-5.5"),
        "a read is hollow"
    );
    assert!(html.contains("<title>lease A, 24.000 s</title>"));
    assert!(html.contains("<title>fork A, forked at 20.300</title>"));
    assert_eq!(
        count_matches(&html, "aria-pressed=\"true\""),
        1,
        "one branch is looked at"
    );
    for lane in [
        "Terms", "Faults", "Commits", "Commands", "Leases", "Branches",
    ] {
        assert!(
            html.contains(&format!("role=\"group\" aria-label=\"{lane}\"")),
            "{lane}"
        );
    }
    let zh = render_timeline(
        &sample_timeline(),
        &RequestTrace::default(),
        chinese_strings(),
    );
    assert!(zh.contains("infra1 被杀掉，至 19.000") && zh.contains("fork A，分叉于 20.300"));
}

#[test]
fn timeline_labels_ongoing_faults_and_counts_those_whose_labels_do_not_fit() {
    let killed = |nth: u64, from: Micros| FaultSpan {
        what: FaultEvent::Killed(format!("infra{nth}")),
        from,
        to: None,
    };
    let render_faults = |from: Micros, count: u64, strings| {
        let each = |nth: u64| killed(nth, from + Micros::from_ms(200 * nth));
        let view = Timeline {
            faults: (1..=count).map(each).collect(),
            ..sample_timeline()
        };
        render_timeline(&view, &RequestTrace::default(), strings)
    };
    // Both members were just killed, so the label fits to the left of the faults.
    let html = render_faults(secs(26), 2, english_strings());
    assert!(html.contains(">infra1 killed, infra2 killed<"), "{html}");
    let html = render_faults(secs(26), 2, chinese_strings());
    assert!(html.contains(">infra1 被杀掉，infra2 被杀掉<"), "{html}");
    // Faults whose names do not fit are counted instead.
    let html = render_faults(secs(25), 9, english_strings());
    assert!(html.contains(">infra1 killed +8<"), "{html}");
    // A fault with enough space keeps its own label.
    let html = render_faults(secs(2), 1, english_strings());
    assert!(html.contains(">infra1 killed<"), "{html}");
}

#[test]
fn future_is_shaded_and_shows_scheduled_events() {
    let html = render_timeline(
        &sample_timeline(),
        &RequestTrace::default(),
        english_strings(),
    );
    assert!(html.contains("Lease A expires at 38.000"), "{html}");
    assert!(html.contains("infra3 times out at 28.000"));
    let veil = html.find("veil-future").expect("the future is shaded");
    let plans = html
        .find("class=\"plans\"")
        .expect("scheduled events are drawn");
    assert!(veil < plans, "plans stand on the veil");
    assert!(html.find("class=\"term\"").is_some_and(|at| at < veil));
    assert_eq!(
        count_matches(&html, "class=\"now\""),
        0,
        "the playhead is now"
    );
    // An event beyond the visible range is labeled at the right edge.
    let mut later = sample_timeline();
    later.scheduled[1].time = secs(90);
    let html = render_timeline(&later, &RequestTrace::default(), english_strings());
    assert!(html.contains("Lease A expires at 90.000 →"), "{html}");
    let past = Timeline {
        at: secs(15),
        past: true,
        ..sample_timeline()
    };
    let html = render_timeline(&past, &RequestTrace::default(), english_strings());
    assert!(html.contains(">now 27.000<"), "{html}");
    assert!(html.contains(">15.000<"));
}

#[test]
fn commit_labels_never_overlap() {
    let mut view = sample_timeline();
    // 100 ms is 2.5 px, so only the last commit has space for a label.
    let every = |nth: u64| commit_mark(Micros::from_ms(2_000 + 100 * nth), 9 + nth, Some(2 + nth));
    view.commits = (0..50).map(every).collect();
    let html = render_timeline(&view, &RequestTrace::default(), english_strings());
    assert_eq!(count_matches(&html, "data-kind=\"commit\""), 50);
    assert_eq!(count_matches(&html, ">r"), 1, "{html}");
    assert!(html.contains(">rev 51<"));
    let dense = CommitMark {
        count: 64,
        ..commit_mark(secs(9), 80, Some(70))
    };
    view.commits = vec![dense];
    let html = render_timeline(&view, &RequestTrace::default(), english_strings());
    assert!(html.contains("64 entries, up to #80"), "{html}");
    assert!(
        html.contains("x=\"-2\" y=\"-4.9\" width=\"4\" height=\"12.9\""),
        "{html}"
    );
}

#[test]
fn selected_log_entry_or_lease_is_highlighted_on_the_timeline() {
    let followed = |trace: RequestTrace| {
        let html = render_timeline(&sample_timeline(), &trace, english_strings());
        count_matches(&html, "followed=\"true\"")
    };
    let entry = |index| RequestTrace {
        entry: Some((Index(index), Term(2))),
        ..RequestTrace::default()
    };
    assert_eq!(followed(RequestTrace::default()), 0);
    assert_eq!(followed(entry(9)), 2, "the commit and its command");
    assert_eq!(followed(entry(28)), 1);
    let lease = Some(LeaseId(0x3269_78ba_c682_3905));
    assert_eq!(
        followed(RequestTrace {
            lease,
            ..RequestTrace::default()
        }),
        1
    );
}

#[test]
fn short_panel_hides_branches_but_shows_faults_and_commits() {
    let html = render_timeline_with_height(
        &sample_timeline(),
        &RequestTrace::default(),
        english_strings(),
        120.0,
    );
    assert!(!html.contains("fork A") && html.contains("infra1 killed"));
    assert!(html.contains("#28, put, rev 14") && html.contains("expires at"));
}

#[test]
fn dense_timeline_draws_fewer_than_500_marks() {
    let mut view = sample_timeline();
    let every = |nth: u64| commit_mark(Micros::from_ms(280 * nth), nth, Some(nth));
    view.commits = (0..142).map(every).collect();
    view.commands = (0..142_u64)
        .map(|nth| CommandMark {
            time: Micros::from_ms(280 * nth),
            count: 1,
            ..CommandMark::default()
        })
        .collect();
    let html = render_timeline(&view, &RequestTrace::default(), english_strings());
    assert!(count_matches(&html, "class=\"mark\"") < 500);
}

#[test]
fn slider_text_gives_time_term_and_revision() {
    let cluster = Cluster {
        term: Term(3),
        revision: 9,
        ..Cluster::default()
    };
    let (at, end) = (Micros(15_699_500), Micros(27_218_000));
    assert_eq!(
        slider_value_text(at, end, &cluster, english_strings()),
        "15.699 s of 27.218 s, term 3, revision 9"
    );
    assert_eq!(
        slider_value_text(at, end, &cluster, chinese_strings()),
        "第 15.699 秒，共 27.218 秒，任期 3，revision 9"
    );
}
