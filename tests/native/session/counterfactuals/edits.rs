//! What an edit does to the later inputs, and how the result is compared.

use session::{ExternalAction, Rebase, RebaseError};
use what_if::suggestions;

use super::*;

fn service() -> Session {
    played(
        "",
        &[
            ("watch /svc --prefix", 500),
            ("lease grant 10", 500),
            ("put /svc/a 1 --lease=$LEASE", 12_000),
            ("get /svc/a", 500),
        ],
    )
}

#[test]
fn a_key_without_its_lease_survives() {
    let replay = edited(&service(), "put /svc/a", "put /svc/a 1");
    assert_eq!(
        summary(&replay),
        [
            "`get /svc/a` now prints `/svc/a`.",
            "At this point, `/svc/a` exists, with the value `1`.",
            "put /svc/a 1 --lease=$LEASE | OK => put /svc/a 1 | OK (your change)",
            "Lease A expired, so etcd deleted `/svc/a`. => Lease A expired. It had no keys.",
            "get /svc/a => get /svc/a | /svc/a | 1",
            "watch /svc --prefix | PUT | /svc/a | 1 | DELETE | /svc/a |  => watch /svc --prefix | PUT | /svc/a | 1",
        ]
    );
    assert_eq!(replay.change().to_string(), "without `--lease=$LEASE`");
    let keys = &replay.comparison().expect("it has finished").keys;
    assert_eq!(keys.shown, [["/svc/a"], ["/svc/a"]]);
    assert_eq!(keys.first_revisions, [Some(2), Some(2)]);
    assert!(keys.are_all_drawn);
}

#[test]
fn without_a_failover_a_lease_expires_earlier() {
    let session = played(
        "",
        &[
            ("lease grant 10", 100),
            ("put a 1 --lease=$LEASE", 6_000),
            ("sim kill infra1", 16_000),
        ],
    );
    let replay = edited(&session, "sim kill", "");
    let lines = summary(&replay);
    assert!(
        lines[0].starts_with("Lease A expires 8") && lines[0].ends_with("s earlier."),
        "{lines:#?}"
    );
    assert_eq!(replay.change().to_string(), "without `sim kill infra1`");
    assert_eq!(replay.comparison().map(|found| found.keys.count), Some(0));
}

#[test]
fn a_typed_lease_id_follows_its_grant() {
    let mut session = played("", &[("put first 1", 100), ("lease grant 60", 100)]);
    let id = session
        .console_text()
        .split_whitespace()
        .find(|word| word.len() == 16)
        .expect("a lease was granted")
        .to_owned();
    enter(&mut session, &format!("put a 1 --lease={id}"), 100);
    let replay = edited(&session, "put first", "");
    assert!(
        !replay.session().console_text().contains(&id),
        "the ID has changed"
    );
    assert_eq!(
        summary(&replay)[1..],
        ["put first 1 | OK => - (your change)"]
    );
    let without_grant = summary(&edited(&session, "lease grant", ""));
    assert!(without_grant[0].ends_with("can no longer run."));
    assert!(
        without_grant.last().is_some_and(
            |line| line.ends_with("(skipped: no command has returned the ID that it uses)")
        ),
        "{without_grant:#?}"
    );
}

#[test]
fn a_typed_member_id_follows_its_member_add() {
    let mut session = played(
        "",
        &[
            ("sleep 1", 7_000),
            (
                "member add new --learner --peer-urls=http://127.0.0.1:42380",
                500,
            ),
        ],
    );
    let text = session.console_text();
    let id = text
        .split("Member ")
        .nth(1)
        .and_then(|rest| rest.split_whitespace().next())
        .expect("a member was added");
    enter(&mut session, &format!("member remove {id}"), 500);
    let text = edited(&session, "sleep 1", "sleep 20")
        .session()
        .console_text();
    assert!(
        !text.contains(id) && text.contains("removed from cluster"),
        "{text}"
    );
}

#[test]
fn a_command_that_had_finished_is_waited_for() {
    let session = played("", &[("sleep 1 && put a 1", 1_500), ("get a", 100)]);
    let lines = summary(&edited(&session, "sleep 1", "sleep 30 && put a 1"));
    assert_eq!(
        lines,
        [
            "No other reply changes, and at this point every key has the same value.",
            "sleep 1 && put a 1 | OK => sleep 30 && put a 1 | OK (your change)"
        ]
    );
}

#[test]
fn a_removed_job_takes_its_interrupt_along() {
    let mut session = played("", &[("watch a", 100), ("put a 1", 100)]);
    assert_eq!(
        session.apply_input(Input::Interrupt {
            shell: SHELL.to_owned()
        }),
        Ok(())
    );
    enter(&mut session, "get a", 100);
    let replay = edited(&session, "watch a", "");
    assert!(
        !replay
            .session()
            .inputs()
            .any(|input| matches!(input, Input::Interrupt { .. }))
    );
    assert_eq!(summary(&replay).len(), 2, "{:#?}", summary(&replay));
}

#[test]
fn later_commands_pass_a_command_that_no_longer_ends() {
    let session = played("", &[("get a", 100), ("put a 1", 100)]);
    assert_eq!(
        summary(&edited(&session, "get a", "watch a"))
            .last()
            .map(String::as_str),
        Some("get a => watch a | PUT | a | 1 (your change)")
    );
}

#[test]
fn a_fault_that_no_longer_applies_is_skipped() {
    let session = played("", &[("sim kill infra3", 100), ("sim kill infra2", 100)]);
    let lines = summary(&edited(&session, "sim kill infra3", "sim kill infra2"));
    assert!(
        lines
            .iter()
            .any(|line| line.starts_with("sim kill infra2 => - (skipped: its fault does not apply")),
        "{lines:#?}"
    );
}

#[test]
fn one_command_of_a_paste_is_edited_alone() {
    let session = played("", &[("put a 1\nput b 2\nget b", 500)]);
    assert_eq!(
        session
            .editable_text(entry_with(&session, "put b"))
            .as_deref(),
        Some("put b 2")
    );
    assert_eq!(
        summary(&edited(&session, "put b", ""))[2..],
        ["put b 2 | OK => - (your change)", "get b | b | 2 => get b"]
    );
}

#[test]
fn a_here_document_is_edited_as_a_whole() {
    let mut session = cluster("");
    for line in ["put a <<EOF", "old", "EOF"] {
        submit(&mut session, SHELL, line);
        session.advance(Micros::from_ms(100));
    }
    assert_eq!(
        session
            .editable_text(entry_with(&session, "put a"))
            .as_deref()
            .map(str::trim),
        Some("put a <<EOF\nold\nEOF")
    );
    assert_eq!(
        summary(&edited(&session, "put a", "put a <<EOF\nnew\nEOF"))[0],
        "At this point, `a` is `new\\n` instead of `old\\n`."
    );
}

#[test]
fn another_winner_is_chance_only_if_the_first_could_win() {
    let other_winner = |session: &Session, command, text: &str| {
        summary(&edited(session, command, text))
            .into_iter()
            .find(|line| line.matches("is the leader").count() == 2)
    };
    let mut session = played("", &[("sleep 0.1", 200), ("sim kill infra1", 5_000)]);
    let (winner, loser) = if session.world().leader() == Some(1) {
        ("infra2", "infra3")
    } else {
        ("infra3", "infra2")
    };
    let behind =
        format!("sim kill {winner}; put a 1; sleep 0.1; sim kill infra1; sim restart {winner}");
    let by_rule = other_winner(&session, "sim kill", &behind).expect("the winner differs");
    assert!(
        by_rule.contains(&format!("=> {loser} is")) && !by_rule.contains("chance"),
        "{by_rule}"
    );
    let by_chance = (1..20).find_map(|seed| {
        session = played(
            &format!("seed={seed}"),
            &[
                ("sleep 0.1", 200),
                ("sim kill infra1", 5_000),
                ("sim restart infra1", 100),
            ],
        );
        other_winner(
            &session,
            "sleep",
            "sim restart infra2; sim restart infra3; sleep 0.1",
        )
    });
    assert!(
        by_chance
            .as_ref()
            .is_some_and(|line| line.ends_with("(by chance: either member can win)")),
        "{by_chance:?}"
    );
}

#[test]
fn an_edit_that_cannot_work_is_refused() {
    let mut session = played("", &[("put a 1", 100)]);
    let refusal = |session: &Session, text| {
        Rebase::editing(session, entry_with(session, "put a"), text).err()
    };
    assert_eq!(refusal(&session, "put a '1"), Some(RebaseError::Incomplete));
    assert_eq!(
        refusal(&session, "sim run 5s"),
        Some(RebaseError::ClockCommand)
    );
    assert_eq!(
        session.apply_input(Input::External {
            call: 1,
            action: ExternalAction::Gone
        }),
        Ok(())
    );
    assert_eq!(
        refusal(&session, "put a 2"),
        Some(RebaseError::ExternalClients)
    );
}

#[test]
fn suggestions_change_flags_and_never_values() {
    let texts = |command| {
        suggestions(command, &["a".to_owned(), "b".to_owned()])
            .into_iter()
            .map(|found| found.text)
            .collect::<Vec<_>>()
    };
    assert_eq!(
        texts("etcdctl put k 'x --lease=1' --lease $LEASE"),
        ["etcdctl put k 'x --lease=1'"]
    );
    assert_eq!(texts("lease grant 10"), ["lease grant 5", "lease grant 30"]);
    assert_eq!(
        texts("get 键 --prefix"),
        ["get 键", "get 键 --prefix --consistency=s"]
    );
    assert_eq!(
        texts("etcdctl --endpoints 127.0.0.1:2379 get k"),
        ["etcdctl --endpoints 127.0.0.1:2379 get k --consistency=s"]
    );
    assert_eq!(texts("get -- --rev"), ["get --consistency=s -- --rev"]);
    assert_eq!(texts("sim kill a"), ["sim kill b", "sim isolate a"]);
    assert_eq!(texts("get a | wc -l"), [""; 0]);
}

#[test]
fn a_waiting_client_gets_its_lock_later_if_the_holder_has_a_longer_lease() {
    let session = played(
        "",
        &[
            ("lock job --ttl=5 &", 500),
            ("lock job &", 500),
            ("kill -9 %1", 20_000),
        ],
    );
    let found = summary(&edited(&session, "--ttl=5", "lock job --ttl=15 &"));
    assert!(
        found[0].starts_with("`lock job &` gets its turn 10") && found[0].ends_with("later."),
        "{found:#?}"
    );
    let found = summary(&edited(&session, "--ttl=5", "lock job --ttl=60 &"));
    assert_eq!(found[0], "`lock job &` has not had its turn.", "{found:#?}");
}

#[test]
fn the_heading_shows_where_long_values_differ_and_counts_many_keys() {
    let put = |port: u32| {
        format!(
            "put a '{{\"service\":\"orders\",\"host\":\"orders.internal.example\",\"port\":{port}}}'"
        )
    };
    let session = played(
        "",
        &[
            (&put(80), 100),
            ("put b 1", 100),
            ("put c 1", 100),
            ("del --prefix ''", 100),
        ],
    );
    assert_eq!(
        summary(&edited(&session, "del --prefix", ""))[0],
        "At this point, 3 keys differ, such as `a`."
    );
    assert_eq!(
        summary(&edited(&session, "put a", &put(90)))[0],
        "No other reply changes, but the keys below have another history."
    );
    let session = played("", &[(&put(80), 100)]);
    assert_eq!(
        summary(&edited(&session, "put a", &put(90)))[0],
        "At this point, `a` is `…ple\",\"port\":90}` instead of `…ple\",\"port\":80}`."
    );
}

#[test]
fn elections_after_different_faults_are_not_paired() {
    let session = played("", &[("sim kill infra1", 100), ("sim kill infra1", 5_000)]);
    let found = summary(&edited(&session, "sim kill", ""));
    let elections = found.iter().filter(|line| line.contains("leader of term"));
    assert!(
        elections
            .map(|line| line.matches("leader of term").count())
            .eq([1, 1]),
        "{found:#?}"
    );
    assert!(
        found[1].starts_with("“infra1 killed” now leads to an election"),
        "{found:#?}"
    );
}

#[test]
fn a_restart_of_a_member_that_was_never_killed_is_skipped_or_shown() {
    let session = |restart| {
        played(
            "",
            &[
                ("put a 1", 100),
                ("sim kill infra1", 3_000),
                (restart, 3_000),
                ("put a 2", 100),
            ],
        )
    };
    let found = summary(&edited(&session("sim restart infra1"), "sim kill", ""));
    assert_eq!(found[0], "The election that infra2 won does not happen.");
    assert!(
        found.iter().any(|line| line
            .starts_with("sim restart infra1 => - (skipped: its member is still running")),
        "{found:#?}"
    );
    let found = summary(&edited(
        &session("sleep 0.1; sim restart infra1"),
        "sim kill",
        "",
    ));
    assert!(
        found[0].starts_with("“infra1 started” now leads to an election"),
        "{found:#?}"
    );
    assert!(
        found
            .iter()
            .any(|line| line.ends_with("(now hits infra1 while running)")),
        "{found:#?}"
    );
}

#[test]
fn the_heading_names_a_failed_command_before_another_value() {
    let session = played(
        "",
        &[
            ("put n 1", 100),
            ("put n 2", 100),
            ("get n", 100),
            ("get n --rev=3", 100),
        ],
    );
    let replay = edited(&session, "put n 2", "");
    assert_eq!(
        summary(&replay)[..2],
        [
            "`get n --rev=3` now returns an error.",
            "At this point, `n` is `1` instead of `2`."
        ]
    );
    let failure = replay.comparison().and_then(Comparison::failure);
    assert_eq!(
        failure.map(|(_, entry)| entry),
        Some(entry_with(replay.session(), "--rev=3"))
    );
}

#[test]
fn the_heading_names_a_key_that_expires_early_with_another_lease() {
    let session = played(
        "",
        &[
            ("lease grant 5", 100),
            ("put one 1 --lease=$LEASE", 100),
            ("lease grant 8", 100),
            ("put two 2 --lease=$LEASE", 12_000),
        ],
    );
    let found = summary(&edited(&session, "grant 8", ""));
    assert!(
        found[0].starts_with("`two` is now attached to lease A, and is deleted 3")
            && found[0].ends_with("earlier."),
        "{found:#?}"
    );
    assert!(
        found
            .iter()
            .all(|line| !line.contains("has not expired") && !line.contains("are the same")),
        "{found:#?}"
    );
}

#[test]
fn the_heading_names_a_client_that_ends_before_a_later_expiry() {
    let session = played(
        "",
        &[
            ("lease grant 3; put a 1 --lease=$LEASE", 100),
            ("watch b --endpoints=127.0.0.1:22379", 100),
            ("sim kill infra1", 20_000),
        ],
    );
    let found = summary(&edited(&session, "sim kill", "sim isolate infra2"));
    assert!(
        found[0].starts_with("`watch b") && found[0].contains("has now ended"),
        "{found:#?}"
    );
    assert!(
        found[1].starts_with("Lease A expires") || found[1].contains("election"),
        "{found:#?}"
    );
}

#[test]
fn a_large_store_is_drawn_with_only_the_keys_that_differ() {
    let session = played(
        "",
        &[
            ("put a 0", 1_000),
            ("for i in $(seq 40); do put k$i $i; done", 10_000),
        ],
    );
    let replay = edited(&session, "put a 0", "put a x");
    let keys = &replay.comparison().expect("it has finished").keys;
    assert!(!keys.are_all_drawn);
    let model = replay.session().store_model(&session::model::ModelQuery {
        only_keys: keys.shown[1].clone(),
        ..session::model::ModelQuery::new(0, 4)
    });
    assert_eq!(Vec::from_iter(model.rows.iter().map(|row| &row.key)), ["a"]);
    assert!(model.columns.contains(&2), "{:?}", model.columns);

    let replay = edited(&session, "for i in", "");
    let keys = &replay.comparison().expect("it has finished").keys;
    assert_eq!((keys.shown_count(), keys.count), (4, 40));
    assert_eq!(keys.first_revisions, [Some(3), None]);
}

#[test]
fn the_heading_names_no_lock_key_and_no_lease_that_was_never_granted() {
    let session = played("", &[("lock job --ttl=50 &", 500), ("lock job &", 500)]);
    assert_eq!(
        summary(&edited(&session, "--ttl=50", ""))[..2],
        [
            "`lock job &` now gets its turn.",
            "lock job --ttl=50 & | job/32699b76daa80003 |  => - (your change)"
        ]
    );
    assert_eq!(
        summary(&edited(&service(), "lease grant", ""))[0],
        "`put /svc/a 1 --lease=$LEASE` now returns an error."
    );
}

#[test]
fn an_election_that_a_new_fault_causes_is_new() {
    let session = played("", &[("get a", 15_000), ("sim kill infra1", 5_000)]);
    let found = summary(&edited(&session, "get a", "sim kill infra1"));
    assert!(
        found[0].starts_with("“infra1 killed” now leads to an election"),
        "{found:#?}"
    );
    assert!(
        found.iter().all(|line| !line.ends_with("earlier)")),
        "{found:#?}"
    );
}

#[test]
fn a_later_step_down_is_not_paired_with_one_that_the_edit_causes() {
    let session = played(
        "",
        &[
            ("sim kill infra1", 4_000),
            ("sim restart infra1", 3_000),
            ("sim disk infra2 slow 3s; sim disk infra3 slow 3s", 0),
            ("put a 1", 6_000),
        ],
    );
    let lines = summary(&edited(&session, "sim kill", "sim stop infra1"));
    let step_downs = Vec::from_iter(
        lines
            .iter()
            .filter(|line| line.contains("infra1 stepped down")),
    );
    assert!(
        matches!(step_downs[..], [line] if line.starts_with("- => ") && line.contains("follows from")),
        "{lines:#?}"
    );
}

#[test]
fn a_fault_that_was_repaired_before_an_election_is_not_its_cause() {
    let session = played(
        "",
        &[
            ("sim kill infra3", 100),
            ("sim freeze infra1", 100),
            ("sim restart infra3", 5_000),
            ("sim thaw infra1", 3_000),
            (
                "sim disk infra1 slow 3s; sim disk infra2 slow 3s; sim disk infra3 slow 3s",
                0,
            ),
            ("put a 1", 4_000),
            ("sim heal", 9_000),
        ],
    );
    let lines = summary(&edited(&session, "sim restart", ""));
    let first = lines
        .iter()
        .find(|line| line.contains("is the leader of term 3, with") && !line.starts_with('-'));
    assert!(
        first.is_some_and(|line| line.contains("=> - (follows from “infra3 started”)")),
        "{lines:#?}"
    );
}

#[test]
fn a_lease_with_another_letter_is_named_as_the_same_one() {
    let session = played(
        "",
        &[
            ("etcdctl put k 1; etcdctl lease grant 3", 100),
            ("lease grant 6", 100),
            (
                "etcdctl get k | grep -q 1 && etcdctl put a 1 --lease=$LEASE",
                8_000,
            ),
        ],
    );
    let lines = summary(&edited(&session, "lease grant 3", ""));
    for note in [
        "(this lease is never granted here)",
        "(the original’s lease B is called A here)",
    ] {
        assert!(lines.iter().any(|line| line.ends_with(note)), "{lines:#?}");
    }
}
