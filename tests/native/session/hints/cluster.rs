//! Tests for hints about leases, transactions, authentication, membership and maintenance.

use session::view::HintKind;
use units::Release;

use super::*;

#[test]
fn invalid_lease_id_gets_an_explanation_and_a_fix() {
    let new = "put k v --lease=$(etcdctl lease grant 60 | awk '{print $2}')";
    let mut session = ready_session();
    let (granted, _) = run_and_get_hint(&mut session, "lease grant 300");
    let id = granted
        .split(' ')
        .nth(1)
        .expect("the output has a lease ID")
        .to_owned();
    let corrected = Some(format!("put k v --lease={id}"));
    run_and_get_hint(&mut session, "X=$(etcdctl lease grant 400)");
    let last = session.shell_lines_from(SHELL, 0);
    assert!(!last.is_empty());
    for wrong in [
        format!("put k v --lease=0x{id}"),
        format!("put k v --lease='{granted}'"),
        format!(
            "put k v --lease={}",
            i64::from_str_radix(&id, 16).expect("hex")
        ),
    ] {
        let (output, hint) = run_and_get_hint(&mut session, &wrong);
        let hint = hint.unwrap_or_else(|| panic!("{wrong}: {output}"));
        assert_eq!(hint.line, corrected, "{wrong}: {hint:?}");
    }
    for wrong in [
        "put k v --lease=$X",
        "put k v --lease=\"$X\"",
        "put --lease=$X k v",
    ] {
        let (output, hint) = run_and_get_hint(&mut session, wrong);
        let hint = hint.unwrap_or_else(|| panic!("{wrong}: {output}"));
        let line = hint.line.expect("the hint suggests a command");
        assert_eq!(
            run_and_get_hint(&mut session, &line).0,
            "OK",
            "{wrong}: {line}"
        );
        let (output, _) = run_and_get_hint(&mut session, "get k --print-value-only");
        assert_eq!(output, "v", "{wrong}: {line}");
    }
    let (_, hint) = run_and_get_hint(&mut session, "put k v --lease=1234abcd");
    let hint = hint.expect("an unknown lease gets a hint");
    assert!(matches!(hint.why, HintKind::LeaseNever(_)), "{hint:?}");
    let (newest, _) = run_and_get_hint(&mut session, "echo $X | cut -d' ' -f2");
    assert_eq!(hint.line, Some(format!("put k v --lease={newest}")));
    let (_, without_leases) = run_and_get_hint(&mut ready_session(), "put k v --lease=1234abcd");
    assert_eq!(
        without_leases.and_then(|hint| hint.line).as_deref(),
        Some(new)
    );
    assert_eq!(run_and_get_hint(&mut session, new), ("OK".to_owned(), None));
    let (_, hint) = run_and_get_hint(&mut session, "put k v --lease=30");
    let hint = hint.expect("a TTL used as a lease ID gets a hint");
    assert!(matches!(hint.why, HintKind::LeaseSeconds(_)), "{hint:?}");
}

#[test]
fn hint_for_an_expired_lease_says_when_it_expired() {
    let mut session = ready_session();
    let (granted, _) = run_and_get_hint(&mut session, "lease grant 10");
    let id = granted
        .split(' ')
        .nth(1)
        .expect("the output has a lease ID")
        .to_owned();
    let put = format!("put k v --lease={id}");
    assert_eq!(run_and_get_hint(&mut session, &put).1, None);
    advance(&mut session, Micros::from_secs(14));
    let Some(Hint { why, line }) = run_and_get_hint(&mut session, &put).1 else {
        panic!("it ended");
    };
    let HintKind::LeaseEnded(ended, true, ago) = why else {
        panic!("{why:?}");
    };
    assert_eq!(ended, id);
    assert!(
        ago > Micros::from_secs(2) && ago < Micros::from_secs(5),
        "{ago:?}"
    );
    assert_eq!(
        run_and_get_hint(&mut session, &line.expect("the hint suggests a new lease")).0,
        "OK"
    );
    // Reading a key that was deleted with its lease also gets a hint.
    run_and_get_hint(&mut session, "del k");
    let (granted, _) = run_and_get_hint(&mut session, "lease grant 10");
    let id = granted
        .split(' ')
        .nth(1)
        .expect("the output has a lease ID");
    run_and_get_hint(&mut session, &format!("put gone v --lease={id}"));
    advance(&mut session, Micros::from_secs(14));
    let hint = run_and_get_hint(&mut session, "get gone")
        .1
        .expect("the expired key gets a hint");
    assert!(matches!(hint.why, HintKind::Gone(_, true)), "{hint:?}");
}

#[test]
fn malformed_txn_gets_a_corrected_version() {
    let corrected = "etcdctl txn <<'EOF'\nvalue(\"n\") = \"0\"\n\nput n 1\n\nget n\n\nEOF";
    let wrong = [
        // The final blank line is missing.
        "etcdctl txn <<'EOF'\nvalue(\"n\") = \"0\"\n\nput n 1\n\nget n\nEOF",
        // A leading blank line ends the comparisons before the first one.
        "etcdctl txn <<'EOF'\n\nvalue(\"n\") = \"0\"\n\nput n 1\n\nget n\n\nEOF",
        // The interactive prompts were pasted as input.
        "etcdctl txn <<'EOF'\ncompares:\nvalue(\"n\") = \"0\"\n\nsuccess requests (get, put, \
         del):\nput n 1\n\nfailure requests (get, put, del):\nget n\n\nEOF",
        // These comparisons have invalid syntax.
        "etcdctl txn <<'EOF'\nvalue(n) = 0\n\nput n 1\n\nget n\n\nEOF",
        "etcdctl txn <<'EOF'\nvalue(\"n\")=\"0\"\n\nput n 1\n\nget n\n\nEOF",
        "etcdctl txn <<'EOF'\nn == 0\n\nset n 1\n\nget n\n\nEOF",
        "etcdctl txn <<'EOF'\nvalue(\"n\") == \"0\"\n\nput n 1\n\nget n\n\nEOF",
    ];
    for wrong in wrong {
        let mut session = ready_session();
        run_and_get_hint(&mut session, "put n 0");
        let (output, hint) = run_and_get_hint(&mut session, wrong);
        let hint = hint.unwrap_or_else(|| panic!("{wrong}: {output}"));
        assert_eq!(hint.line.as_deref(), Some(corrected), "{wrong}: {hint:?}");
        let (output, unexpected_hint) = run_and_get_hint(&mut session, corrected);
        assert!(
            output.starts_with("SUCCESS") && unexpected_hint.is_none(),
            "{output} {unexpected_hint:?}"
        );
    }
    let mut session = ready_session();
    run_and_get_hint(&mut session, "put n 0");
    let piped = "printf 'value(\"n\") = \"0\"\\n\\nput n 1\\n' | etcdctl txn";
    let (output, hint) = run_and_get_hint(&mut session, piped);
    let line = hint.unwrap_or_else(|| panic!("{output}")).line;
    let (output, _) = run_and_get_hint(&mut session, &line.expect("the hint suggests a command"));
    assert!(output.starts_with("SUCCESS"), "{output}");
}

#[test]
fn value_comparison_on_a_missing_key_suggests_comparing_the_version() {
    let mut session = ready_session();
    let text = |compare: &str| format!("etcdctl txn <<'EOF'\n{compare}\n\nput g 1\n\n\nEOF");
    let (output, hint) = run_and_get_hint(&mut session, &text("value(\"g\") != \"x\""));
    assert!(output.starts_with("FAILURE"), "{output}");
    let hint = hint.expect("the failed comparison gets a hint");
    assert_eq!(hint.line, Some(text("version(\"g\") = \"0\"")));
    let (output, _) = run_and_get_hint(
        &mut session,
        &hint.line.expect("the hint suggests a command"),
    );
    assert!(output.starts_with("SUCCESS"), "{output}");
    // The key exists and equals the value, so this failure needs no hint.
    let (output, hint) = run_and_get_hint(&mut session, &text("value(\"g\") != \"1\""));
    assert!(output.starts_with("FAILURE") && hint.is_none(), "{hint:?}");
}

#[test]
fn auth_hints_explain_the_permitted_key_ranges() {
    let mut session = ready_session();
    for line in [
        "put item20 x",
        "put /app/a 1",
        "role add reader",
        "role grant-permission reader read item0 item100",
        "role grant-permission reader read /app/ --prefix",
        "user add kim:pw",
        "user grant-role kim reader",
    ] {
        assert_eq!(run_and_get_hint(&mut session, line).1, None, "{line}");
    }
    let (_, hint) = run_and_get_hint(&mut session, "etcdctl auth enable");
    let line = hint
        .expect("root is missing")
        .line
        .expect("the hint suggests a command");
    assert_eq!(line, "etcdctl user add root:root && etcdctl auth enable");
    let (output, _) = run_and_get_hint(&mut session, &line);
    assert!(output.ends_with("Authentication Enabled"), "{output}");

    let (_, hint) = run_and_get_hint(&mut session, "get item20");
    let hint = hint.expect("a user is missing");
    assert_eq!(hint.line.as_deref(), Some("get item20 --user=root"));

    let (_, hint) = run_and_get_hint(&mut session, "get item20 --user=kim:pw");
    let hint = hint.expect("the denied request gets a hint");
    assert_eq!(
        hint.why.to_string(),
        "`kim` can only read keys starting with `/app/`, keys from `item0` up to but not including \
         `item100`, but the request was for `item20`. Keys are sorted as text, not as numbers, so \
         `item20` comes after `item100`."
    );
    let grant = "etcdctl role grant-permission reader read item20 --user=root";
    assert_eq!(hint.line.as_deref(), Some(grant));
    run_and_get_hint(&mut session, &format!("{grant}:root"));
    assert_eq!(
        run_and_get_hint(&mut session, "get item20 --user=kim:pw"),
        ("item20\nx".to_owned(), None)
    );

    let (_, hint) = run_and_get_hint(&mut session, "get '' --prefix --user=kim:pw");
    let line = hint.expect("the partly permitted range gets a hint").line;
    assert_eq!(line.as_deref(), Some("get /app/ --user=kim:pw --prefix"));
    assert_eq!(
        run_and_get_hint(&mut session, &line.expect("the hint suggests a command")),
        ("/app/a\n1".to_owned(), None)
    );
}

#[test]
fn membership_hints_give_the_member_id_and_the_next_step() {
    let mut session = ready_session();
    let id = session.cluster().members[2].id;
    let (_, hint) = run_and_get_hint(&mut session, "member remove infra3");
    let line = hint.expect("a member name used as an ID gets a hint").line;
    assert_eq!(line, Some(format!("member remove {id}")));
    let (_, hint) = run_and_get_hint(&mut session, "member remove infra9");
    assert_eq!(hint, None);
    let (_, hint) = run_and_get_hint(&mut session, "member add infra4");
    let line = hint
        .expect("the missing peer URL gets a hint")
        .line
        .expect("the hint suggests a command");
    assert_eq!(line, "member add infra4 --peer-urls=http://127.0.0.1:42380");

    run_and_get_hint(&mut session, "sim kill infra3");
    advance(&mut session, Micros::from_secs(8));
    let (output, hint) = run_and_get_hint(&mut session, &line);
    let first = hint.unwrap_or_else(|| panic!("{output}")).line;
    assert_eq!(first, Some(format!("etcdctl member remove {id}")));
    let (output, _) = run_and_get_hint(&mut session, &first.expect("the hint suggests a command"));
    assert!(output.contains("removed from cluster"), "{output}");
    let (output, hint) = run_and_get_hint(&mut session, &line);
    assert!(output.contains("added to cluster"), "{output}");
    // Two of three members are running, which is a quorum, but the new member still has to be
    // started.
    let hint = hint.expect("the unstarted member gets a hint");
    assert_eq!(hint.why, HintKind::FirstStart("infra4".to_owned()));
    assert_eq!(hint.line.as_deref(), Some("sim start infra4"));
}

#[test]
fn adding_a_second_member_suggests_starting_it() {
    let mut session = Session::with_ready_cluster(Config::single());
    let add = "member add infra2 --peer-urls=http://127.0.0.1:22380";
    let (output, hint) = run_and_get_hint(&mut session, add);
    let hint = hint.unwrap_or_else(|| panic!("{output}"));
    assert_eq!(hint.line.as_deref(), Some("sim start infra2"));
    run_and_get_hint(&mut session, "sim start infra2");
    advance(&mut session, Micros::from_secs(5));
    assert_eq!(
        run_and_get_hint(&mut session, "put a 1"),
        ("OK".to_owned(), None)
    );
}

/// The hint "remove the down member first" appears only when that member makes `member add` fail.
#[test]
fn hint_suggests_removing_a_down_member_only_if_it_blocks_the_add() {
    for (members, release, blocks_add) in [
        (3, Release::V3_7, true),
        (5, Release::V3_7, false),
        (5, Release::V3_5, true),
    ] {
        let mut config = Config::with_member_count(members);
        config.flags.release = release;
        let mut session = Session::with_ready_cluster(config);
        run_and_get_hint(&mut session, "sleep 6; sim kill infra3");
        let add = "etcdctl member add infra7 --peer-urls=http://127.0.0.1:2480";
        let (output, hint) = run_and_get_hint(&mut session, add);
        assert_eq!(output.contains("unhealthy"), blocks_add, "{output}");
        let hint = hint.filter(|hint| matches!(hint.why, HintKind::DeadFirst(_)));
        assert_eq!(hint.is_some(), blocks_add, "{members} {release:?}");
        if let Some(line) = hint.and_then(|hint| hint.line) {
            run_and_get_hint(&mut session, &line);
            let (output, _) = run_and_get_hint(&mut session, add);
            assert!(output.contains("added to cluster"), "{output}");
        }
    }
}

#[test]
fn snapshot_restore_suggests_booting_the_restored_directory() {
    let mut session = Session::with_ready_cluster(Config::single());
    run_and_get_hint(&mut session, "put a 1");
    run_and_get_hint(&mut session, "snapshot save s.db");
    run_and_get_hint(&mut session, "put a 2");
    let (output, hint) =
        run_and_get_hint(&mut session, "etcdutl snapshot restore s.db --data-dir d");
    let line = hint.unwrap_or_else(|| panic!("{output}")).line;
    assert_eq!(line.as_deref(), Some("sim boot d"));
    run_and_get_hint(&mut session, "sim boot d");
    advance(&mut session, Micros::from_secs(5));
    assert_eq!(run_and_get_hint(&mut session, "get a").0, "a\n1");
}

#[test]
fn command_suggested_for_a_full_database_frees_space() {
    let mut config = Config::single();
    config.flags.quota_bytes = 2 << 20;
    let mut session = Session::with_ready_cluster(config);
    let fill =
        "for i in 1 2 3 4 5 6; do head -c 600000 /dev/urandom | etcdctl put blob; sleep 1; done";
    let (output, hint) = run_and_get_hint(&mut session, fill);
    let line = hint
        .unwrap_or_else(|| panic!("{output}"))
        .line
        .expect("the hint suggests a command");
    let (output, _) = run_and_get_hint(&mut session, &line);
    assert!(output.contains("Finished defragmenting"), "{output}");
    assert_eq!(
        run_and_get_hint(&mut session, "put after 1"),
        ("OK".to_owned(), None)
    );
}

#[test]
fn etcdctl_3_5_snapshot_restore_gets_the_restored_directory_hint() {
    let mut config = Config::tutorial();
    config.flags.release = Release::V3_5;
    let mut session = Session::with_ready_cluster(config);
    run_and_get_hint(&mut session, "snapshot save a.db");
    let (output, hint) = run_and_get_hint(&mut session, "etcdctl snapshot restore a.db");
    let hint = hint.unwrap_or_else(|| panic!("{output}"));
    assert!(
        matches!(&hint.why, HintKind::Restored(text) if text == "default.etcd"),
        "{hint:?}"
    );
}

#[test]
fn move_leader_hint_overrides_exported_endpoints() {
    let mut session = ready_session();
    run_and_get_hint(&mut session, "export ETCDCTL_ENDPOINTS=127.0.0.1:22379");
    let line = format!("etcdctl move-leader {}", session.cluster().members[2].id);
    let (output, hint) = run_and_get_hint(&mut session, &line);
    let suggested = hint.and_then(|hint| hint.line).expect(&output);
    let (output, _) = run_and_get_hint(&mut session, &suggested);
    assert_eq!(session.cluster().leader, Some(2), "{suggested}: {output}");
}
