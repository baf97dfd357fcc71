//! Tests that the view model of the store diagram agrees with etcdctl's output.

use super::*;
use session::{
    model::{ModelQuery, Row, StoreModel},
    view::{Ending, EntryAction},
};
use units::LeaseId;

const KEYS: [&str; 6] = ["a", "a/1", "a/2", "b", "web/addr", "web/state"];

fn query_store_view(session: &Session, until: Option<u64>, span: u64) -> StoreModel {
    session.store_model(&ModelQuery {
        until,
        ..ModelQuery::new(session.best_informed_member(), span)
    })
}

fn random_command(session: &Session, rng: &mut Rng, number: u64) -> String {
    let mut key = || KEYS[rng.below(KEYS.len() as u64) as usize];
    let (key, other) = (key(), key());
    let leases = session.leases().leases;
    let lease = leases.get(rng.below(leases.len().max(1) as u64) as usize);
    let revision = session.cluster().revision;
    match (rng.below(14), lease.map(|lease| lease.id)) {
        (0, _) => format!("del {key}"),
        (1, _) => format!("del {key} --prefix"),
        (2, _) => format!("printf '\\nput {key} t{number}\\ndel {other}\\n\\n\\n' | etcdctl txn"),
        (3, _) => format!("compaction {}", revision - rng.below(revision.min(8))),
        (4, _) => format!("sleep {}", 1 + rng.below(4)),
        (5 | 6, _) => format!("lease grant {}", 3 + rng.below(20)),
        (7, Some(id)) => format!("lease revoke {id}"),
        (8, Some(id)) => format!("lease keep-alive --once {id}"),
        (9..=11, Some(id)) => format!("put {key} v{number} --lease={id}"),
        _ => format!("put {key} v{number}"),
    }
}

/// Formats the view's rows at `revision` in the same way as `etcdctl get` followed by
/// [`KEY_FIELDS_PIPELINE`].
fn format_rows_at(view: &StoreModel, revision: u64) -> String {
    let line = |row: &Row| {
        let value = row.value_at(revision)?;
        let [key, text] = [&row.key, &value.value].map(|bytes| String::from_utf8_lossy(bytes));
        let (create, modified) = (value.create_revision, value.mod_revision);
        Some(format!(
            "{key} {create} {modified} {} {text}\n",
            value.version
        ))
    };
    view.rows.iter().filter_map(line).collect()
}

const KEY_FIELDS_PIPELINE: &str = r#"-w json | jq -r '.kvs[]? | "\(.key | @base64d) \(.create_revision) \(.mod_revision) \(.version) \(.value | @base64d)"'"#;

fn assert_values_match_etcdctl(session: &Session, until: Option<u64>, span: u64, seed: u64) {
    let view = query_store_view(session, until, span);
    let mut reader = session.clone();
    for revision in view.window.0..=view.window.1 {
        let line = format!("etcdctl get '' --prefix --rev={revision} {KEY_FIELDS_PIPELINE}");
        let printed = stdout_of(&mut reader, &line);
        assert_eq!(
            format_rows_at(&view, revision),
            printed,
            "seed {seed}, revision {revision}"
        );
    }
    if view.oldest > 1 {
        let error = stderr_of(&mut reader, &format!("get a --rev={}", view.oldest - 1));
        assert!(error.contains("compacted"), "seed {seed}: {error}");
    }
}

/// Asserts that each unexpired lease in the store diagram, where it is drawn as a bar, matches the
/// output of `lease timetolive`. Returns the number of leases compared.
fn assert_lease_bars_match_etcdctl(session: &Session, seed: u64) -> usize {
    let view = query_store_view(session, None, 50);
    for lease in session.leases().leases {
        let has_bar = view.leases.iter().any(|bar| bar.id == lease.id);
        assert!(has_bar || lease.keys.is_empty(), "seed {seed}: {lease:?}");
    }
    let mut compared = 0;
    for bar in &view.leases {
        let mut reader = session.clone();
        let printed = stdout_of(&mut reader, &format!("lease timetolive {} --keys", bar.id));
        let expires = bar.expires.expect("there is a leader");
        if expires <= reader.now() {
            continue;
        }
        let attached = view.rows.iter().filter(|row| row.lease == Some(bar.id));
        let keys: Vec<_> = attached
            .map(|row| String::from_utf8_lossy(&row.key))
            .collect();
        assert_eq!(keys.len(), bar.key_count);
        // The leader responded at some point between the start and the end of the command.
        let expected = [session.now(), reader.now()].map(|now| {
            format!(
                "lease {} granted with TTL({}s), remaining({}s), attached keys([{}])\n",
                bar.id,
                bar.ttl.as_secs(),
                expires.since(now).as_secs(),
                keys.join(" ")
            )
        });
        let (start, listed) = printed
            .split_once('[')
            .expect("the output lists the attached keys");
        let mut listed: Vec<&str> = listed
            .trim_end_matches(['\n', ')', ']'])
            .split(' ')
            .collect();
        listed.sort_unstable();
        let printed = format!("{start}[{}])\n", listed.join(" "));
        assert!(
            expected.contains(&printed),
            "seed {seed}: {printed}{expected:?}"
        );
        compared += 1;
    }
    compared
}

#[test]
fn store_diagram_shows_the_same_values_and_leases_as_etcdctl() {
    let mut bars = 0;
    for seed in 0..12 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        for number in 1..=40 {
            let line = random_command(&session, &mut rng, number);
            // Some commands fail, such as a put with a lease that has just expired.
            run(&mut session, &line);
            if number % 10 == 0 {
                let until = 1 + rng.below(session.cluster().revision);
                assert_values_match_etcdctl(&session, Some(until), 1 + rng.below(6), seed);
                bars += assert_lease_bars_match_etcdctl(&session, seed);
            }
        }
        assert_values_match_etcdctl(&session, None, 50, seed);
    }
    assert!(bars > 20, "only {bars} bars were compared");
}

#[test]
fn expired_lease_deletes_its_keys_in_one_revision() {
    let mut session = ready_session();
    stdout_of(&mut session, "lease grant 60");
    stdout_of(&mut session, "id=$(etcdctl lease grant 3 | cut -d' ' -f2)");
    stdout_of(
        &mut session,
        "put a 1 --lease=$id; put b 1 --lease=$id; put c 1; del c",
    );
    stdout_of(&mut session, "sleep 5");
    let view = query_store_view(&session, None, 50);
    let ends: Vec<_> = view.rows.iter().map(|row| row.values[0].end).collect();
    let expired = Some((6, Ending::Expired));
    assert_eq!(ends, [expired, expired, Some((5, Ending::Deleted))]);
    let latest = view.latest.expect("something happened");
    let letter = "B".to_owned();
    assert_eq!(
        (latest.action, latest.changed),
        (EntryAction::Expire { letter }, 2)
    );
    let letters: Vec<&str> = view.leases.iter().map(|bar| bar.letter.as_str()).collect();
    assert_eq!(letters, ["A"], "an ended lease has no bar");
}

#[test]
fn store_diagram_collapses_many_keys_into_one_summary_row_per_prefix() {
    let mut session = ready_session();
    stdout_of(
        &mut session,
        "for i in $(seq 9); do put /p/a/$i x; put /p/b/$i x; done",
    );
    let grant = |ttl| format!("$(etcdctl lease grant {ttl} | cut -d' ' -f2)");
    stdout_of(&mut session, &format!("put /p/b/1 y --lease={}", grant(90)));
    stdout_of(&mut session, &format!("put /p/b/2 y --lease={}", grant(30)));
    let view = query_store_view(&session, None, 4);
    let groups = view
        .rows
        .iter()
        .filter_map(|row| Some((row, row.group.as_ref()?)));
    let (rows, groups): (Vec<_>, Vec<_>) = groups.unzip();
    let summaries: Vec<_> = rows
        .iter()
        .zip(groups)
        .map(|(row, group)| (&row.key[..], group.keys, group.is_open))
        .collect();
    assert_eq!(summaries, [(&b"/p/a/"[..], 9, false), (b"/p/b/", 9, false)]);
    assert!(rows[1].is_changed_in(21) && !rows[0].is_changed_in(21));
    let single_keys = view.rows.iter().filter(|row| row.group.is_none());
    let single_keys: Vec<_> = single_keys.map(|row| &row.key[..]).collect();
    assert_eq!(
        single_keys,
        [b"/p/b/2"],
        "only the newest key has its own row"
    );
    let bars: Vec<(Option<LeaseId>, u64)> = view
        .leases
        .iter()
        .map(|bar| (Some(bar.id), bar.ttl.as_secs()))
        .collect();
    assert_eq!(bars, [(rows[1].lease, 30)]);
}

#[test]
fn a_watch_row_marks_only_the_events_that_its_client_received() {
    let mut session = ready_session();
    stdout_of(&mut session, "put a 0; sleep 0.2");
    submit(
        &mut session,
        SHELL,
        "etcdctl watch a --endpoints=127.0.0.1:32379",
    );
    stdout_of(
        &mut session,
        "sleep 0.1; put a 1; put b 1; sleep 0.1; sim isolate infra3; put a 2",
    );
    let watch = &query_store_view(&session, None, 50).activity.watches[0].watch;
    assert_eq!((watch.start, &watch.received[..]), (3, &[3][..]));
}
