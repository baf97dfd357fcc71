//! Tests that every count, value, deletion and lease in the store diagram agrees with the engine.

use super::*;
use crate::ui_panels::{english_strings, store::render_store_diagram};
use session::model::Row;
use ui_store::store::state::DiagramState;

fn assert_row_matches(
    session: &Session,
    view: &StoreModel,
    row: &Row,
    states: &[BTreeMap<Bytes, KeyValue>],
    context: &str,
) {
    let store = &session
        .world()
        .node(session.best_informed_member())
        .expect("the member exists")
        .state()
        .store;
    let count = |state: &BTreeMap<Bytes, KeyValue>| {
        state.keys().filter(|key| key.starts_with(&row.key)).count()
    };
    for (index, (&column, state)) in view.columns.iter().zip(states).enumerate() {
        let Some(group) = &row.group else {
            let drawn = row
                .value_at(column)
                .map(|value| (&value.value, value.mod_revision.cast_signed()));
            assert_eq!(
                drawn,
                state
                    .get(&row.key)
                    .map(|pair| (&pair.value, pair.mod_revision)),
                "{context} at {column}"
            );
            continue;
        };
        if group.is_open || index == 0 {
            assert_eq!(group.keys, count(&states[states.len() - 1]), "{context}");
        }
        if !group.is_open {
            assert_eq!(group.keys_at(column), count(state), "{context} at {column}");
        }
        if !group.is_open && index > 0 {
            let changes = store.changes_in_revision_range(view.columns[index - 1] + 1..=column);
            let deletions = changes
                .filter(|change| change.is_tombstone() && change.key().starts_with(&row.key));
            let step = group.steps.iter().find(|step| step.revision == column);
            assert_eq!(
                step.map_or(0, |step| step.deletions),
                deletions.count(),
                "{context} at {column}"
            );
        }
    }
    let mut changes = row
        .changes()
        .map(|change| change.main)
        .filter(|main| (view.window.0..=view.window.1).contains(main));
    assert!(
        changes.all(|main| view.columns.contains(&main)),
        "{context}: a change has no column"
    );
}

fn assert_leases_match(session: &Session, view: &StoreModel, context: &str) {
    let now = keys_at(session, 0);
    assert_eq!(view.lease_count, lease_ids(session).len(), "{context}");
    for lease in &view.leases {
        assert_eq!(
            lease.key_count,
            now.values().filter(|pair| pair.lease == lease.id.0).count(),
            "{context}"
        );
    }
    for row in view
        .rows
        .iter()
        .filter(|row| row.group.as_ref().is_none_or(|group| !group.is_open))
    {
        let covered = now.values().filter(|pair| {
            if row.group.is_some() {
                pair.key.starts_with(&row.key)
            } else {
                pair.key == row.key
            }
        });
        let leases: std::collections::BTreeSet<i64> = covered
            .map(|pair| pair.lease)
            .filter(|lease| *lease != 0)
            .collect();
        let drawn = row
            .group
            .as_ref()
            .map_or(usize::from(row.lease.is_some()), |group| group.leases.len());
        assert_eq!(drawn, leases.len(), "{context}: {row:?}");
        assert!(
            row.lease.is_none_or(
                |id| leases.contains(&id.0) && view.leases.iter().any(|bar| bar.id == id)
            ),
            "{context}: {row:?}"
        );
    }
}

#[test]
fn every_count_value_deletion_and_lease_agrees_with_the_engine() {
    let (mut collapsed, mut squeezed) = (0, 0);
    for seed in 0..16 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        for round in 0..12 {
            work(&mut session, &mut rng, 3);
            let prefixes = model(&session, 20)
                .rows
                .into_iter()
                .filter(|row| row.group.is_some())
                .map(|row| row.key);
            let mut query = ModelQuery::new(session.best_informed_member(), 2 + rng.below(25));
            query.until = (round % 3 == 2).then(|| 1 + rng.below(session.cluster().revision));
            query.toggled = prefixes.filter(|_| rng.below(4) == 0).collect();
            let (view, context) = (
                session.store_model(&query),
                format!("seed {seed}, round {round}"),
            );
            let states: Vec<_> = view
                .columns
                .iter()
                .map(|column| keys_at(&session, *column))
                .collect();
            assert_eq!(
                (view.key_count, view.omitted_keys),
                (states[states.len() - 1].len(), 0),
                "{context}"
            );
            for (column, state) in view.columns.iter().zip(&states) {
                assert_eq!(
                    view.key_count_at(*column),
                    Some(state.len()),
                    "{context} at {column}"
                );
            }
            for row in &view.rows {
                assert_row_matches(
                    &session,
                    &view,
                    row,
                    &states,
                    &format!("{context}, {:?}", row.key),
                );
            }
            if query.until.is_none() {
                assert_leases_match(&session, &view, &context);
            }
            collapsed += view
                .rows
                .iter()
                .filter(|row| {
                    row.group
                        .as_ref()
                        .is_some_and(|group| !group.steps.is_empty())
                })
                .count();
            squeezed += view
                .columns
                .windows(2)
                .filter(|pair| pair[0] + 1 < pair[1])
                .count();
            render_store_diagram(&view, &DiagramState::default(), english_strings());
        }
    }
    assert!(
        collapsed > 100 && squeezed > 100,
        "{collapsed} collapsed groups, {squeezed} squeezed runs"
    );
}

#[test]
fn a_deleted_prefix_is_drawn_as_deleted_and_is_not_counted() {
    let mut session = ready_session();
    stdout_of(&mut session, "put /shop/config v");
    for name in ["api-1", "api-2"] {
        let lease = grant(&mut session, 60);
        stdout_of(
            &mut session,
            &format!("put /shop/instances/{name} up --lease={lease}"),
        );
    }
    stdout_of(
        &mut session,
        "for i in {1..40}; do put /shop/orders/$i x; done; del /shop/orders/ --prefix",
    );
    let view = model(&session, 20);
    assert_eq!(
        (view.key_count, view.leases.len(), &view.columns[..]),
        (3, 2, &[1, 2, 3, 4, 44, 45][..])
    );
    let html = render_store_diagram(&view, &DiagramState::default(), english_strings());
    for text in [">40 keys<", ">40 deleted<", "Revision 45 deleted 40 keys."] {
        assert!(html.contains(text), "{text}: {html}");
    }
}

#[test]
fn the_latest_write_has_a_row_among_thousands_of_keys() {
    let mut session = ready_session();
    stdout_of(&mut session, "sim fill 5000 keys 5000 revisions seed 7");
    for key in ["zzz", "/a/b/c"] {
        stdout_of(&mut session, &format!("put {key} mine"));
        let view = model(&session, 20);
        assert!(view.rows.len() <= 30, "{} rows", view.rows.len());
        assert!(
            view.rows
                .iter()
                .any(|row| row.key == key && row.is_changed_in(view.revision)),
            "{key}"
        );
        assert_eq!(view.key_count, keys_at(&session, 0).len());
    }
}

#[test]
fn a_filter_leaves_out_the_revisions_of_other_keys() {
    let mut session = ready_session();
    stdout_of(
        &mut session,
        "put config 1; put config 2; for i in {1..40}; do put /orders/$i x; done",
    );
    let mut query = ModelQuery::new(0, 10);
    query.filter = "config".to_owned();
    let view = session.store_model(&query);
    assert_eq!(view.columns, [1, 2, 3, 43]);
}

#[test]
fn the_window_moves_back_only_to_reach_the_revision_being_read() {
    let mut session = ready_session();
    stdout_of(&mut session, "for i in {2..9}; do put k $i; done");
    let window = |read| {
        let mut query = ModelQuery::new(0, 4);
        query.pinned_revision = Some(read);
        session.store_model(&query).window
    };
    assert_eq!([window(2), window(6)], [(2, 5), (6, 9)]);
}

#[test]
fn the_caption_explains_why_leases_gain_time_after_an_election() {
    let mut session = ready_session();
    grant(&mut session, 20);
    assert_eq!(model(&session, 5).leases_restarted_by, None);
    stdout_of(&mut session, "sim kill infra1; sleep 5");
    let cluster = session.cluster();
    let leader = cluster.member_name(cluster.leader.expect("a leader was elected"));
    let html = render_store_diagram(
        &model(&session, 5),
        &DiagramState::default(),
        english_strings(),
    );
    assert!(
        html.contains(&format!("{leader} is the new leader")),
        "{html}"
    );
    stdout_of(&mut session, &format!("put k v {ALL_ENDPOINTS}"));
    assert_eq!(model(&session, 5).leases_restarted_by, None);
}

#[test]
fn a_read_is_stale_only_if_its_own_key_was_changed() {
    let mut session = ready_session();
    stdout_of(
        &mut session,
        "put price 10; put size 1; sleep 0.2; sim isolate infra1; sleep 4",
    );
    stdout_of(
        &mut session,
        "put price 20 --endpoints=127.0.0.1:22379; get size --consistency=s",
    );
    assert_eq!(session.stale_read(), None);
    stdout_of(&mut session, "get price --consistency=s");
    let (.., text) = ui_cluster::cluster::status_line::status_line(
        &session,
        &session.cluster(),
        &[],
        english_strings(),
        true,
    );
    assert_eq!(text, "infra1 returned the stale value 10");
}
