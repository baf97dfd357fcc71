//! A preview says what etcdctl then prints, and changes nothing.

use std::collections::BTreeSet;

use super::*;
use playground_logic::preview::{Effect, Preview, SETTLE_SECS};

fn previewed_command(session: &Session, rng: &mut Rng) -> String {
    let (prefix, revision) = (
        pick(rng, &PREFIXES),
        1 + rng.below(session.cluster().revision + 1),
    );
    let mut keys: Vec<_> = keys_at(session, 0)
        .into_values()
        .map(|pair| {
            (
                String::from_utf8_lossy(&pair.key).into_owned(),
                pair.mod_revision,
            )
        })
        .collect();
    keys.push((format!("{prefix}new"), 0));
    let (key, written) = pick(rng, &keys);
    let lease = pick(rng, &[lease_ids(session), vec![LeaseId(7)]].concat());
    let member = 1 + rng.below(3);
    match rng.below(14) {
        0 => format!("etcdctl get {prefix} --prefix --keys-only --rev={revision}"),
        1 => format!(
            "get '' --prefix --keys-only --consistency=s --limit={}",
            rng.below(9)
        ),
        2 => format!("etcdctl del {prefix} --prefix"),
        3 => format!("put {key} 1"),
        4 | 5 => format!("etcdctl put {key} 2 --lease={lease}"),
        6 => format!("etcdctl lease revoke {lease}"),
        7 => "etcdctl lease grant 90".to_owned(),
        8 => format!("etcdctl compaction {revision}"),
        9 | 10 => format!(
            "etcdctl txn <<EOF\nmod(\"{key}\") = \"{}\"\n\nput {key} 3\n\ndel {key}\n\nEOF",
            written + rng.below(2).cast_signed()
        ),
        11 => format!("sim isolate infra{member}"),
        _ => "sim heal".to_owned(),
    }
}

/// Runs the command, compares its output and the store with the preview, and names the kind of effect.
fn check(session: &mut Session, line: &str, preview: &Preview) -> &'static str {
    let (before, revision) = (keys_at(session, 0), model(session, 1).revision);
    let report = run(session, line);
    let (stdout, after) = (String::from_utf8_lossy(&report.stdout), keys_at(session, 0));
    let kind = match &preview.effect {
        Effect::Error(error) => {
            let forms = [
                format!("Error: {error}\n"),
                format!("Error: failed to grant lease ({error})\n"),
                format!("Error: failed to revoke lease ({error})\n"),
            ];
            let stderr = String::from_utf8_lossy(&report.stderr);
            assert!(forms.iter().any(|form| stderr.contains(form)), "{line}");
            return "error";
        }
        Effect::Fault { has_quorum, .. } => {
            advance(session, Micros::from_secs(SETTLE_SECS));
            let is_readable = [2379, 22379, 32379].iter().any(|port| {
                run(
                    session,
                    &format!("etcdctl get a --endpoints=127.0.0.1:{port}"),
                )
                .exit
                    == Some(0)
            });
            assert_eq!(is_readable, *has_quorum, "{line}");
            return if *has_quorum { "quorum" } else { "no quorum" };
        }
        Effect::Read(versions) => {
            assert!(
                stdout
                    .split_whitespace()
                    .map(str::as_bytes)
                    .eq(versions.iter().map(|(key, _)| &key[..])),
                "{line}"
            );
            "read"
        }
        Effect::Put {
            key,
            is_new,
            lease,
            detached,
        } => {
            let (old, new) = (
                before.get(key).map_or(0, |pair| pair.lease),
                after[key].lease,
            );
            assert_eq!(
                (*is_new, lease.map_or(0, |lease| lease.0)),
                (after[key].version == 1, new),
                "{line}"
            );
            assert_eq!(
                *detached,
                (old != 0 && old != new).then_some(LeaseId(old)),
                "{line}"
            );
            detached.map_or("put", |_| "detach")
        }
        Effect::Delete => {
            assert_eq!(stdout, format!("{}\n", preview.deleted.len()), "{line}");
            "delete"
        }
        Effect::Transaction {
            comparisons,
            succeeded,
        } => {
            let found = before
                .get(&comparisons[0].key)
                .map_or(0, |pair| pair.mod_revision)
                .to_string();
            assert_eq!(
                comparisons[0].found.as_deref(),
                Some(found.as_bytes()),
                "{line}"
            );
            assert_eq!(
                [
                    stdout.starts_with("SUCCESS"),
                    comparisons[0].expected == found
                ],
                [*succeeded; 2],
                "{line}"
            );
            assert_eq!(session.last_comparisons().as_ref(), Some(comparisons));
            if *succeeded { "then" } else { "else" }
        }
        Effect::Compact(revision) => {
            assert_eq!(stdout, format!("compacted revision {revision}\n"));
            "compact"
        }
        Effect::Grant { lease, ttl } => {
            assert_eq!(stdout, format!("lease {lease} granted with TTL({ttl}s)\n"));
            "grant"
        }
        Effect::Revoke(lease) => {
            assert_eq!(stdout, format!("lease {lease} revoked\n"));
            "revoke"
        }
        Effect::Count(_) => panic!("{line} does not count"),
    };
    assert!(
        before
            .keys()
            .filter(|key| !after.contains_key(*key))
            .eq(&preview.deleted),
        "{line}"
    );
    assert!(
        after
            .keys()
            .filter(|key| before.get(*key) != after.get(*key))
            .eq(&preview.written),
        "{line}"
    );
    assert_eq!(
        preview.revision.unwrap_or(revision),
        model(session, 1).revision,
        "{line}"
    );
    kind
}

#[test]
fn preview_agrees_with_running_the_command_and_changes_nothing() {
    let (mut kinds, mut missing) = (BTreeSet::new(), Vec::new());
    for seed in 0..10 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        work(&mut session, &mut rng, 20);
        for _ in 0..40 {
            let (line, state) = (
                previewed_command(&session, &mut rng),
                (session.hash(), session.script()),
            );
            let preview = Preview::new(&session, SHELL, &line);
            assert_eq!((session.hash(), session.script()), state);
            match preview {
                Some(preview) => _ = kinds.insert(check(&mut session, &line, &preview)),
                // A transaction has no timeout, so it waits for its member forever.
                None if line.contains("txn") && !session.can_serve_requests(0) => {}
                None => missing.push(line),
            }
        }
    }
    // A lease can expire while the command runs.
    assert!(missing.len() <= 4, "{missing:?}");
    assert_eq!(
        Vec::from_iter(kinds),
        [
            "compact",
            "delete",
            "detach",
            "else",
            "error",
            "grant",
            "no quorum",
            "put",
            "quorum",
            "read",
            "revoke",
            "then"
        ]
    );
}

#[test]
fn preview_counts_every_key_of_a_long_response() {
    let mut session = ready_session();
    run(&mut session, "for i in {1..250}; do put k$i v; done");
    let preview = Preview::new(&session, SHELL, "get k --prefix").expect("a read has a preview");
    assert!(matches!(preview.effect, Effect::Read(versions) if versions.len() == 250));
}

#[test]
fn only_one_complete_request_is_previewed() {
    let mut session = ready_session();
    submit(
        &mut session,
        SHELL,
        "del() { etcdctl put a 1; }; alias e=etcdctl",
    );
    for line in [
        "put a",
        "put a 'b",
        "get a --prefx",
        "get a | cat",
        "get a >file",
        "get a; put a 1",
        "put a 1 &",
        "put a $(date)",
        "for i in 1; do put a 1; done",
        "watch a",
        "lock a -- put a 1",
        "check perf",
        "del a",
        "sim rewind 1s",
        "g a",
    ] {
        assert!(Preview::new(&session, SHELL, line).is_none(), "{line}");
    }
    for line in ["e put a 1", "ETCDCTL_API=3 etcdctl -w json get a"] {
        assert!(Preview::new(&session, SHELL, line).is_some(), "{line}");
    }
}
