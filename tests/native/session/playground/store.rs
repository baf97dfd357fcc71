//! Tests what the playground's store diagram and lease heap show for a small service.

use super::*;
use crate::ui_panels::english_strings;
use crate::ui_panels::store::{
    ROWS_HEIGHT, playground_layout, render_playground_store, render_store_diagram,
};
use session::{model::Renewal, view::EventDelivery};
use ui_store::store::{heap::Pile, state::DiagramState};

/// Returns a session with seven keys under three prefixes, three leases and a watch.
fn small_service() -> Session {
    let mut session = ready_session();
    enter(&mut session, "etcdctl watch /services/ --prefix");
    for name in ["a", "b", "c"] {
        let lease = grant(&mut session, 60);
        stdout_of(
            &mut session,
            &format!("put /services/{name} up --lease={lease}"),
        );
    }
    stdout_of(
        &mut session,
        "put /config/db pg; put /config/pool 5; put /jobs/1 x; put /jobs/2 y",
    );
    session
}

fn deliveries(view: &StoreModel) -> Vec<EventDelivery> {
    let events = view.activity.watches[0].events.iter();
    events.map(|event| event.delivery).collect()
}

#[test]
fn a_small_service_fits_without_scrolling() {
    let view = model(&small_service(), 20);
    assert_eq!((view.rows.len(), view.activity.watches.len()), (7, 1));
    let layout = playground_layout(&view, ROWS_HEIGHT);
    assert!(layout.size.h <= ROWS_HEIGHT, "{layout:?}");
    assert_eq!(layout.count_hidden_rows(0.0, ROWS_HEIGHT), (0, 0));
}

#[test]
fn rows_that_scroll_are_counted_and_show_their_prefix_above_a_pinned_watch() {
    let mut session = ready_session();
    enter(&mut session, "etcdctl watch /k/1");
    stdout_of(&mut session, "for i in {1..25}; do put /k/$i v; done");
    let (view, height) = (model(&session, 20), 200.0);
    let layout = playground_layout(&view, height);
    let top = layout.pinned_top.expect("the watch is pinned");
    assert!(layout.rows.iter().all(|y| *y < top) && layout.watches[0] > top);
    let (at_start, in_middle) = (
        layout.count_hidden_rows(0.0, height),
        layout.count_hidden_rows(5.0 * layout.pitch, height),
    );
    assert_eq!((at_start.0, in_middle), (0, (5, at_start.1 - 5)));
    assert_eq!(
        layout.count_hidden_rows(layout.size.h - height, height).1,
        0
    );
    let html = render_playground_store(&view, None);
    assert!(html.contains("<tspan>/k/</tspan>19"), "{html}");
}

#[test]
fn a_label_names_what_its_own_revision_changed_wherever_the_window_starts() {
    let mut session = ready_session();
    let padding = "x".repeat(150);
    for (db, pool) in [(1, 20), (1, 50), (2, 50), (2, 70), (3, 70)] {
        stdout_of(
            &mut session,
            &format!(r#"put config '{{"note":"{padding}","db":{db},"pool":{pool}}}'"#),
        );
    }
    let changes = [
        (3, "pool: 20 → 50<"),
        (4, "db: 1 → 2<"),
        (5, "pool: 50 → 70<"),
        (6, "db: 2 → 3<"),
    ];
    for until in 3..=6 {
        let mut query = ModelQuery::new(session.best_informed_member(), 2);
        query.until = Some(until);
        let html = render_playground_store(&session.store_model(&query), None);
        for (revision, label) in changes {
            let is_shown = (until - 1..=until).contains(&revision);
            assert_eq!(
                html.contains(label),
                is_shown,
                "{label} until {until}: {html}"
            );
        }
        assert!(
            !html.contains("+ pool"),
            "revision 2 changed no field: {html}"
        );
    }
}

#[test]
fn a_stalled_watch_waits_for_its_events_and_says_where_it_is() {
    for (fault, repair, status) in [
        ("kill", "restart infra3", "still at rev 2"),
        ("freeze", "thaw infra3", "still at rev 2"),
        ("isolate", "heal", " at rev 2"),
    ] {
        let mut session = ready_session();
        enter(&mut session, "etcdctl watch k --endpoints=127.0.0.1:32379");
        stdout_of(
            &mut session,
            &format!("put k one; sleep 0.2; sim {fault} infra3; put k two; sleep 0.2"),
        );
        let view = model(&session, 20);
        let lane = &view.activity.watches[0];
        assert_eq!(
            (lane.stuck_at, lane.is_stalled),
            (Some(2), session.jobs()[0].is_stalled),
            "{fault}"
        );
        assert_eq!(
            deliveries(&view),
            [EventDelivery::Live, EventDelivery::Pending],
            "{fault}"
        );
        let html = render_playground_store(&view, None);
        assert!(
            html.contains(status) && html.contains("The store has moved on to 3."),
            "{fault}: {html}"
        );

        stdout_of(&mut session, &format!("sim {repair}"));
        for _ in 0..100 {
            advance(&mut session, Micros::from_ms(100));
            let view = model(&session, 20);
            assert_eq!(
                view.activity.watches[0].is_stalled,
                session.jobs()[0].is_stalled,
                "{fault}"
            );
            assert!(
                !deliveries(&view).contains(&EventDelivery::Missed),
                "{fault}"
            );
        }
        let html = render_playground_store(&model(&session, 20), None);
        assert!(
            html.contains(">watching<") && !html.contains("moved on"),
            "{fault}: {html}"
        );
    }
}

#[test]
fn a_stopped_watch_misses_events_without_being_stalled() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "etcdctl watch k");
    advance(&mut session, Micros::from_ms(300));
    let shell = SHELL.to_owned();
    session
        .apply_input(Input::Interrupt { shell })
        .expect("the shell exists");
    stdout_of(&mut session, "put k one");
    let view = model(&session, 20);
    assert_eq!(deliveries(&view), [EventDelivery::Missed]);
    let html = render_playground_store(&view, None);
    assert!(
        html.contains(">stopped<") && html.contains(r#"data-kind="none""#),
        "{html}"
    );
}

#[test]
fn lock_keys_say_who_holds_and_who_waits() {
    let mut session = ready_session();
    enter(&mut session, "etcdctl lock job");
    enter(&mut session, "etcdctl lock job");
    let html = render_store_diagram(
        &model(&session, 20),
        &DiagramState::default(),
        english_strings(),
    );
    for (text, is_shown) in [
        (">holds", true),
        (">waits", true),
        ("asked for the lock", true),
        ("(empty)", false),
        ("ransaction", false),
    ] {
        assert_eq!(html.contains(text), is_shown, "{text}: {html}");
    }
    let shell = session.jobs()[0].shell.clone();
    session
        .apply_input(Input::Interrupt { shell })
        .expect("the shell exists");
    advance(&mut session, Micros::from_ms(300));
    let [now, earlier] =
        [None, Some(3)].map(|read| render_playground_store(&model(&session, 20), read));
    assert!(
        now.contains(">held")
            && now.contains(">holds the lock from rev 4<")
            && !now.contains(">waits"),
        "{now}"
    );
    assert!(
        earlier.contains(">holds") && earlier.contains(">waits"),
        "{earlier}"
    );
}

#[test]
fn the_caption_neither_repeats_the_console_nor_outlives_an_election() {
    let mut session = ready_session();
    grant(&mut session, 100);
    let is_silent = |session: &Session| {
        render_playground_store(&model(session, 20), None).contains(r#"data-kind="none""#)
    };
    for line in [
        "put a 1",
        "get a",
        "put a 2 --lease=1",
        "del a",
        "lease grant 2; sleep 4",
    ] {
        run(&mut session, line);
        assert!(is_silent(&session), "{line}");
    }
    stdout_of(&mut session, "sim kill infra1; sleep 5");
    assert!(!is_silent(&session), "the countdowns started again");
    stdout_of(&mut session, "sleep 10");
    assert!(is_silent(&session));
}

#[test]
fn the_heap_appears_with_two_leases_and_a_renewal_reorders_it() {
    let mut session = ready_session();
    let first = grant(&mut session, 30);
    assert_eq!(Pile::of(&session), None);
    grant(&mut session, 31);
    let bricks = |session: &Session| -> Vec<(String, Option<Renewal>)> {
        let bricks = Pile::of(session)
            .expect("there are two leases")
            .bricks
            .into_iter();
        bricks
            .map(|brick| (brick.letter, brick.lease.map(|lease| lease.renewal)))
            .collect()
    };
    let brick = |letter: &str, renewal| (letter.to_owned(), Some(renewal));
    assert_eq!(
        bricks(&session),
        [brick("A", Renewal::None), brick("B", Renewal::None)]
    );
    advance(&mut session, Micros::from_secs(5));
    enter(&mut session, &format!("etcdctl lease keep-alive {first}"));
    assert_eq!(
        bricks(&session),
        [brick("B", Renewal::None), brick("A", Renewal::Active)]
    );
}

#[test]
fn an_updated_model_equals_a_new_one_while_the_rows_fingerprint_stays() {
    let (mut session, mut rng) = (small_service(), Rng::new(1));
    let (mut kept, mut updates) = (None, 0);
    for _ in 0..120 {
        match (rng.below(3), lease_ids(&session)) {
            (0, leases) if !leases.is_empty() => drop(run(
                &mut session,
                &format!("lease keep-alive --once {}", pick(&mut rng, &leases)),
            )),
            (1, _) => drop(run(&mut session, "get /config/db; sleep 0.3")),
            _ => work(&mut session, &mut rng, 1),
        }
        let member = session.best_informed_member();
        let (stamp, new) = (session.store_rows_fingerprint(member), model(&session, 20));
        if let Some((_, mut old)) = kept.take().filter(|(old, _)| *old == stamp) {
            session.update_store_model(member, &mut old);
            assert_eq!(old, new);
            updates += 1;
        }
        kept = Some((stamp, new));
    }
    assert!(updates > 30, "{updates}");
}

#[test]
fn a_watch_command_lists_the_endpoints_only_if_its_shell_lacks_one() {
    let mut session = ready_session();
    let command = |session: &Session| {
        let action = find_action(session, &Subject::Prefix("/a/".into()), &ActionKind::Watch);
        let Ok(Step::Type(command)) = action.step else {
            panic!("{action:?}");
        };
        command.text
    };
    assert!(command(&session).ends_with(ALL_ENDPOINTS));
    let (shell, endpoint) = (
        SHELL.to_owned(),
        playground_logic::all_endpoints(&session).join(","),
    );
    session
        .apply_input(Input::Endpoint { shell, endpoint })
        .expect("the shell exists");
    assert!(
        !command(&session).contains("ndpoints"),
        "{}",
        command(&session)
    );
}

#[test]
fn a_watch_that_reconnects_before_its_first_event_explains_the_earlier_write() {
    for (flag, is_explained) in [("", true), ("--rev=2", false)] {
        let mut session = ready_session();
        stdout_of(&mut session, "put a 1");
        // A follower that had not applied the write yet would send it as a live event.
        advance(&mut session, Micros::from_secs(1));
        let endpoints = "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";
        enter(&mut session, &format!("etcdctl watch a {flag} {endpoints}"));
        let member = session.jobs()[0].member.expect("the watch is connected");
        stdout_of(&mut session, &format!("sim kill infra{}", member + 1));
        advance(&mut session, Micros::from_secs(4));
        let html = render_playground_store(&model(&session, 20), None);
        assert_eq!(
            html.contains("It resumed at revision 2"),
            is_explained,
            "{flag}: {html}"
        );
    }
}
