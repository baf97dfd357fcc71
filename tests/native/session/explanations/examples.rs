//! One example for each kind of entry.

use explanation::{Advice, Failure, Loss, LossReason, Subject, latest_outcome, main_subject};

use super::*;

/// Types each line, and lets its milliseconds pass.
fn play(settings: &str, lines: &[(&str, u64)]) -> Session {
    let mut session = cluster(settings);
    for (line, ms) in lines {
        enter(&mut session, line, *ms);
    }
    session
}

/// Explains the latest entry that contains `text`, as its *Why?* button does.
fn why(session: &Session, text: &str) -> Explanation {
    let entry = entries(session)
        .into_iter()
        .rfind(|entry| explanation::is_explainable(entry) && entry_text(entry).contains(text));
    let all = subjects(
        session,
        entry.unwrap_or_else(|| panic!("no entry has {text}")).id,
    );
    explain(session, &all[main_subject(&all)])
}

#[track_caller]
fn assert_lines_in_order(explanation: &Explanation, expected: &[&str]) {
    let text = render(explanation);
    let mut lines = text.lines();
    for part in expected {
        assert!(
            lines.any(|line| line.contains(part)),
            "no further line has {part:?} in:\n{text}"
        );
    }
}

const TO_INFRA1: &str = "--endpoints=127.0.0.1:2379";
const TO_INFRA2: &str = "--endpoints=127.0.0.1:22379";

#[test]
fn write_is_forwarded_copied_committed_and_told_to_a_watch() {
    let session = play(
        "",
        &[
            (&format!("watch a {TO_INFRA2}"), 100),
            (&format!("put a 1 {TO_INFRA2}"), 100),
        ],
    );
    assert_lines_in_order(
        &why(&session, "put a 1"),
        &[
            "infra1 committed it once 2 of 3",
            "[client>2 Delivered]",
            "infra2 forwarded the request to infra1",
            "entry #9 of term 2, and sent copies. [1>2 Delivered] [1>3 Delivered]",
            "saved the entry on disk, and confirmed it",
            "infra1 committed entry #9",
            "infra1 told infra2 that the entry was committed",
            "infra2 applied the entry, which made revision 2",
            "told a watch. [2>client Delivered]",
            "infra2 replied to the client",
        ],
    );
    assert_eq!(
        why(&session, "watch a").answer,
        Answer::WatchEvent(INFRA2, 2, true)
    );
}

#[test]
fn write_fits_in_ten_rows_in_every_cluster_size() {
    for members in 1..=7 {
        let explanation = why(
            &play(&format!("members={members}"), &[("put a 1", 100)]),
            "put a 1",
        );
        let Answer::Committed(_, confirmed, voters) = explanation.answer else {
            panic!("{}", render(&explanation));
        };
        assert_eq!((confirmed.len(), voters), (members / 2 + 1, members));
        assert!(
            explanation.rows.iter().filter(|row| !row.is_detail).count() <= 10,
            "{}",
            render(&explanation)
        );
    }
}

#[test]
fn write_on_a_cut_off_leader_is_undecided_until_it_is_overwritten() {
    let mut session = play(
        "",
        &[(
            &format!("sim isolate infra1; etcdctl put a 1 {TO_INFRA1}"),
            500,
        )],
    );
    assert_lines_in_order(
        &why(&session, "put a 1"),
        &[
            "undecided",
            "infra1 was cut off",
            "The client sent",
            "[1>2 Stalled] [1>3 Stalled]",
        ],
    );
    session.advance(Micros::from_secs(6));
    enter(&mut session, "sim heal", 2_000);
    let explanation = why(&session, "discarded");
    assert_eq!(
        (&explanation.answer, explanation.advice),
        (
            &Answer::Replaced(Term(3)),
            Some(Advice::CheckBeforeRetrying)
        )
    );
    assert_lines_in_order(
        &explanation,
        &[
            "[1>2 Outdated] [1>3 Outdated]",
            "infra1 stepped down",
            "infra2 did not have the request, and committed another entry as number #9",
            "gave up after 5 s",
            "healed",
            "infra1 discarded the entry",
        ],
    );
}

#[test]
fn timed_out_write_is_committed_with_the_next_leaders_own_entry() {
    let session = play(
        "",
        &[
            ("sim kill infra2; sim kill infra3", 1),
            ("put a 1", 6_000),
            ("sim restart infra2", 5_000),
        ],
    );
    assert_lines_in_order(
        &why(&session, "deadline exceeded"),
        &[
            "committed although its client got an error",
            "[1>2 Lost] [1>3 Lost]",
            "gave up after 5 s",
            "infra1 became the leader of term 3",
            "infra1 appended an empty entry",
            "infra2 confirmed to the new leader infra1",
            "committed an entry of its own term, and with it the older entry #9",
        ],
    );
}

#[test]
fn transaction_names_the_comparison_that_decided_it() {
    let txn = |value| format!("printf 'value(\"a\") = \"{value}\"\\n\\n\\n\\n' | etcdctl txn");
    let session = play(
        "",
        &[("put a '`1'", 100), (&txn("2"), 100), (&txn("`1"), 100)],
    );
    assert_eq!(
        heading(&why(&session, "FAILURE")),
        r#"The transaction took its failure branch, because `value("a") = "2"` was false: etcd found `\x601`."#
    );
    assert_eq!(
        heading(&why(&session, "SUCCESS")),
        r#"The transaction took its success branch, because `value("a") = "\x601"` was true."#
    );
}

#[test]
fn lock_names_the_key_that_it_waits_for() {
    let session = play("", &[("etcdctl lock m", 500), ("lock m --ttl=20", 500)]);
    let Answer::WasFirstInLine(holder) = why(&session, "etcdctl lock m").answer else {
        panic!("the first client holds the lock");
    };
    assert_eq!(
        why(&session, "--ttl=20").answer,
        Answer::WaitsBehind(holder)
    );
}

#[test]
fn read_is_confirmed_stale_or_impossible() {
    let session = play(
        "",
        &[
            (&format!("get first {TO_INFRA2}"), 100),
            ("sim isolate infra1", 3_000),
            (&format!("put a 1 {TO_INFRA2}"), 100),
            (&format!("get a --consistency=s {TO_INFRA1}"), 100),
            (&format!("get last {TO_INFRA1}"), 6_000),
        ],
    );
    assert_lines_in_order(
        &why(&session, "get first"),
        &[
            "2 of 3",
            "infra2 asked infra1",
            "infra1 sent heartbeats",
            "allowed the read",
            "infra1 told infra2",
            "infra2 replied",
        ],
    );
    assert_eq!(
        why(&session, "--consistency=s").answer,
        Answer::ReadStale(INFRA1, 1, 2)
    );
    let failed = why(&session, "get last");
    assert_eq!(failed.answer, Answer::NoMajority(INFRA1, members([2, 3])));
    // The cut began before the request.
    assert!(failed.rows[0].members[0].is_cut_from(1));
}

#[test]
fn step_down_shows_the_time_with_two_leaders() {
    let session = play(
        "",
        &[("sim freeze infra1", 3_000), ("sim thaw infra1", 500)],
    );
    assert_lines_in_order(
        &why(&session, "stepped down"),
        &[
            "had the newer term 3",
            "infra1 in term 2, and infra2 in term 3",
            "could not commit a write",
            "infra1 resumed",
        ],
    );
}

#[test]
fn expiry_links_to_the_election_that_restarted_its_countdown() {
    let session = play(
        "",
        &[
            ("lease grant 5; put a 1 --lease=$LEASE", 1_000),
            ("lease keep-alive --once $LEASE", 2_000),
            ("sim kill infra1", 12_000),
        ],
    );
    let explanation = why(&session, "expired");
    assert!(
        heading(&explanation).contains("TTL of 5 s, lasting 9.5 s from its last renewal"),
        "{}",
        heading(&explanation)
    );
    assert_lines_in_order(
        &explanation,
        &[
            "started a countdown of 5 s",
            "last renewal",
            "infra1 went down",
            "grace period of 1 s. That left 6 s",
            "overdue",
            "revision 3",
        ],
    );
    let cause = explanation
        .rows
        .iter()
        .find_map(|row| row.cause.as_ref())
        .expect("a row has a cause");
    assert_eq!(
        heading(&explain(&session, cause)),
        "infra2 won term 3, because its random timer ran out first, and it reached a majority, 2 of 3 votes."
    );
    assert_eq!(
        latest_outcome(&session).map(|subject| explain(&session, &subject)),
        Some(explanation)
    );
}

#[test]
fn expiry_shows_the_renewal_that_got_no_reply() {
    let session = play(
        "",
        &[
            ("lease grant 5; put a 1 --lease=$LEASE", 100),
            (&format!("lease keep-alive $LEASE {TO_INFRA2}"), 100),
            ("sim isolate infra2", 9_000),
        ],
    );
    let explanation = why(&session, "so etcd deleted");
    let row = explanation
        .rows
        .iter()
        .find(|row| row.step == Step::RenewalUnanswered(INFRA2));
    let cause = row
        .and_then(|row| row.cause.as_ref())
        .unwrap_or_else(|| panic!("{}", render(&explanation)));
    assert_eq!(
        explain(&session, cause).answer,
        Answer::NoMajority(INFRA2, members([1, 3]))
    );
}

#[test]
fn canceled_watch_names_its_member_and_what_that_could_not_reach() {
    let session = play(
        "",
        &[
            (&format!("watch a {TO_INFRA2}"), 100),
            ("sim isolate infra2", 9_000),
        ],
    );
    assert_eq!(
        why(&session, "watch was canceled").answer,
        Answer::NoMajority(INFRA2, members([1, 3]))
    );
}

#[test]
fn curl_and_each_call_of_a_go_program_are_explained() {
    let mut session = play(
        "",
        &[(
            "curl -s 127.0.0.1:2379/v3/kv/put -d '{\"key\":\"YQ==\"}'",
            100,
        )],
    );
    assert!(matches!(
        why(&session, "curl").answer,
        Answer::Committed(INFRA1, _, 3)
    ));
    let program = r#"cat >main.go <<'END'
package main
import (
    "context"
    clientv3 "go.etcd.io/etcd/client/v3"
)
func main() {
    cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:22379"}})
    cli.Put(context.TODO(), "a", "1")
    cli.Get(context.TODO(), "a")
    cli.Revoke(context.TODO(), 7)
}
END"#;
    enter(&mut session, program, 10);
    enter(&mut session, "go run main.go", 1_000);
    let calls = subjects(
        &session,
        entries(&session).last().expect("the program ran").id,
    );
    let answer = |call: &Subject| explain(&session, call).answer;
    assert!(matches!(
        calls.iter().map(answer).collect::<Vec<_>>()[..],
        [
            Answer::Committed(INFRA1, _, 3),
            Answer::ReadConfirmed(INFRA1, 2, 3),
            Answer::FailedWhenApplied(Failure::Error(etcd::api::Error::LeaseNotFound)),
        ]
    ));
}

#[test]
fn explanation_in_the_past_knows_nothing_of_the_future() {
    let mut session = play(
        "",
        &[
            (
                &format!("sim isolate infra1; etcdctl put a 1 {TO_INFRA1}"),
                6_000,
            ),
            ("sim heal", 2_000),
        ],
    );
    assert_eq!(
        session.seek(session::Seek::To(Micros::from_ms(1_500))),
        Ok(())
    );
    assert_eq!(
        why(&session, "put a 1").answer,
        Answer::UndecidedWithoutMajority(members([1]), INFRA1, members([2, 3]))
    );
}

#[test]
fn election_shows_the_refusal_of_a_stale_log() {
    let session = play(
        "seed=2",
        &[
            ("sim kill infra3", 0),
            ("put a 1", 20),
            ("sim kill infra1", 0),
            ("sim restart infra3", 5_000),
        ],
    );
    let explanation = why(&session, "is the leader");
    assert!(
        matches!(explanation.answer, Answer::WonOverStaleLog(win, INFRA3) if win.member == INFRA2),
        "{}",
        render(&explanation)
    );
    assert_lines_in_order(
        &explanation,
        &[
            "timer of infra3 ran out, so it asked for pre-votes. [3>1 Lost] [3>2 Refused]",
            "ended at entry #8 of term 2, which is behind entry #9 of term 2",
            "timer of infra2 ran out",
            "infra3 gave infra2 a vote",
            "infra2 has every committed write",
        ],
    );
}

#[test]
fn ignored_vote_request_shows_the_stalled_heartbeat_that_caused_it() {
    let session = play(
        "",
        &[
            ("sim isolate infra3", 500),
            ("sim kill infra1", 3_000),
            ("sim heal", 50),
            ("sim timeout infra2", 300),
        ],
    );
    assert_lines_in_order(
        &why(&session, "ignored"),
        &[
            "healed",
            "old message from infra1, which had been stalled on its link, reached infra3",
            "infra3 ignored infra2",
        ],
    );
}

#[test]
fn lost_election_blames_the_partition_if_no_refusal_mattered() {
    let session = play(
        "members=5",
        &[("sim partition infra1 infra2 / infra3 infra4 infra5", 6_000)],
    );
    let lost = entries(&session)
        .into_iter()
        .flat_map(|entry| subjects(&session, entry.id));
    let is_minority = |subject: &Subject| matches!(subject, Subject::Election { candidate, .. } if *candidate < INFRA3);
    let answers: Vec<_> = lost
        .filter(is_minority)
        .map(|subject| explain(&session, &subject).answer)
        .collect();
    assert!(!answers.is_empty());
    for answer in answers {
        assert!(
            matches!(&answer, Answer::Lost(Loss { reasons, .. }) if reasons[..] == [LossReason::Silent(members([3, 4, 5]))]),
            "{answer:?}"
        );
    }
}

#[test]
fn single_voters_timer_runs_out_once() {
    let session = play("members=1", &[("sim restart infra1", 3_000)]);
    assert_eq!(
        render(&why(&session, "is the leader"))
            .matches("timer of infra1 ran out")
            .count(),
        1
    );
}

#[test]
fn request_on_its_way_has_not_failed() {
    let session = play(
        "",
        &[
            ("sim isolate infra1", 4_000),
            (&format!("get a --consistency=s {TO_INFRA1}"), 0),
        ],
    );
    assert_eq!(why(&session, "get a").answer, Answer::NoReplyYet(INFRA1));
}

#[test]
fn repair_by_the_next_command_is_no_part_of_a_timeout() {
    let session = play(
        "",
        &[
            ("sim isolate infra1", 4_000),
            (&format!("get a {TO_INFRA1}; sim heal"), 6_000),
        ],
    );
    let explanation = why(&session, "deadline exceeded");
    assert_eq!(
        explanation.answer,
        Answer::NoMajority(INFRA1, members([2, 3]))
    );
    assert!(
        explanation
            .rows
            .iter()
            .all(|row| row.members[0].is_cut_from(1))
    );
}

#[test]
fn advice_without_a_running_majority_is_to_start_one() {
    let mut session = play(
        "",
        &[
            ("sim kill infra1", 10),
            (&format!("get a {TO_INFRA1}"), 6_000),
        ],
    );
    assert_eq!(
        why(&session, "deadline exceeded").advice,
        Some(Advice::UseAllEndpoints)
    );
    enter(
        &mut session,
        "sim kill infra2; sim kill infra3; get b",
        6_000,
    );
    assert_eq!(
        why(&session, "deadline exceeded").advice,
        Some(Advice::StartMajority)
    );
}

#[test]
fn forced_new_cluster_has_no_common_majority() {
    let session = play(
        "",
        &[
            ("sim kill infra3", 100),
            ("sim kill infra1", 100),
            ("sim restart infra3 --force-new-cluster", 3_000),
        ],
    );
    assert_eq!(
        why(&session, "Quorum regained").answer,
        Answer::MembershipDisputed
    );
}

#[test]
fn one_way_cut_and_slow_link_are_named() {
    let session = play(
        "",
        &[("sim cut infra2 > infra1; sim cut infra3 > infra1", 3_000)],
    );
    assert_lines_in_order(
        &why(&session, "stepped down"),
        &["cut: infra2→infra1, infra3→infra1"],
    );
    let session = play(
        "",
        &[
            ("sim delay infra1 > infra2 800ms", 10),
            (&format!("get a {TO_INFRA2}"), 2_000),
        ],
    );
    let explanation = why(&session, "get a");
    let slowest = explanation
        .rows
        .iter()
        .flat_map(|row| &row.arrows)
        .filter_map(|arrow| arrow.took)
        .next_back();
    assert_eq!(slowest.map(|took| took.0.as_ms() / 100), Some(8));
}

#[test]
fn contended_lock_says_whose_key_it_waited_for() {
    let session = play("", &[("lock m sleep 2", 500), ("lock m echo next", 3_000)]);
    let entry = entries(&session)
        .into_iter()
        .find(|entry| entry_text(entry).contains("echo next"));
    let all = subjects(&session, entry.expect("the command ran").id);
    let answer = explain(&session, &all[main_subject(&all)]).answer;
    assert!(
        matches!(&answer, Answer::WaitEnded(key, 4) if key.0.starts_with(b"m/")),
        "{answer:?}"
    );
}

#[test]
fn slow_round_is_not_reported_as_lost() {
    let session = play(
        "",
        &[
            ("sim delay infra2 > infra3 250ms", 0),
            ("sim kill infra1", 5_000),
        ],
    );
    let events: Vec<String> = entries(&session)
        .iter()
        .filter(|entry| entry.content.event().is_some())
        .map(entry_text)
        .collect();
    // Its vote request shows that infra2 won the pre-vote.
    let has = |text| events.iter().any(|event| event.contains(text));
    assert!(
        has("infra2’s vote request") && !has("infra2 got 1 of the 2 pre-votes"),
        "{events:#?}"
    );
}

#[test]
fn leader_that_waits_for_its_disk_sends_no_heartbeats() {
    let session = play("", &[("sim disk infra1 slow 3s", 0), ("put a 1", 8_000)]);
    let explanation = why(&session, "stepped down");
    assert_eq!(
        explanation.answer,
        Answer::LostQuorum(INFRA1, members([2, 3]), true)
    );
    assert_lines_in_order(
        &explanation,
        &["infra1 was waiting for its slow disk", "became a follower"],
    );
    assert!(!render(&explanation).contains("kept sending"));
    assert_lines_in_order(
        &why(&session, "put a 1"),
        &[
            "infra1 appended",
            "infra1 was waiting for its slow disk, which needed another 3 s",
        ],
    );
}

#[test]
fn lock_that_is_acquired_after_other_entries_says_whose_key_it_waited_for() {
    let session = play(
        "",
        &[
            (&format!("lock m --ttl=5 {TO_INFRA2}"), 1_000),
            (&format!("lock m --ttl=5 {TO_INFRA1}"), 1_000),
            ("sim isolate infra2", 12_000),
        ],
    );
    let is_turn = |entry: &session::model::ConsoleEntry| {
        entry.content.event().is_none()
            && entry_text(entry).contains("m/")
            && !entry_text(entry).contains("22379")
    };
    let entry = entries(&session)
        .into_iter()
        .rfind(is_turn)
        .expect("the second client has the lock");
    let all = subjects(&session, entry.id);
    let answer = explain(&session, &all[main_subject(&all)]).answer;
    assert!(matches!(answer, Answer::WaitEnded(_, 4)), "{answer:?}");
}

#[test]
fn read_that_times_out_just_after_an_election_names_it() {
    let answer = |ms: u64| {
        let read = format!("get a --command-timeout={ms}ms {TO_INFRA2}");
        let session = play(
            "",
            &[
                ("sim delay infra2 infra3 150ms; sim freeze infra1", 0),
                (&read, 5_000),
            ],
        );
        why(&session, "get a").answer
    };
    let answers = Vec::from_iter((1_500..4_500).step_by(250).map(answer));
    assert!(
        answers
            .iter()
            .any(|answer| matches!(answer, Answer::TimedOutOverElection(INFRA2, ..))),
        "{answers:?}"
    );
}

#[test]
fn round_on_cut_links_is_open_until_its_candidate_asks_again() {
    let mut session = play(
        "",
        &[("sim isolate infra3", 0), ("sim timeout infra3", 100)],
    );
    let entry = "has 1 of the 2 pre-votes that it needs to start an election, and is waiting for infra1, infra2";
    assert!(matches!(why(&session, entry).answer, Answer::StillOpen(..)));
    session.advance(Micros::from_secs(3));
    assert_eq!(
        heading(&why(&session, entry)),
        "infra3 did not win this pre-vote: it got no answer from infra1, infra2."
    );
}

#[test]
fn expiry_that_waited_for_a_majority_shows_the_faults() {
    let session = play(
        "",
        &[
            ("lease grant 3; put a 1 --lease=$LEASE", 2_300),
            ("sim kill infra2; sim kill infra3", 10_000),
            ("sim restart infra2", 4_000),
        ],
    );
    assert_lines_in_order(
        &why(&session, "so etcd deleted"),
        &[
            "infra1 had no majority without infra2, infra3",
            "infra2, infra3 went down",
            "proposed to revoke it",
            "infra1 stepped down",
            "infra2 started",
            "became the leader of term 3",
            "revision 3",
        ],
    );
}

#[test]
fn read_from_a_member_that_is_behind_is_stale_only_if_its_result_differs() {
    let mut session = play(
        "",
        &[
            ("put a 1", 100),
            ("put b 1", 100),
            ("sim isolate infra2", 0),
            ("put a 2", 100),
        ],
    );
    for (read, expected) in [
        ("get a --rev=2", Answer::ReadBehind(INFRA2, 3, 4)),
        ("get b", Answer::ReadBehind(INFRA2, 3, 4)),
        ("get a", Answer::ReadStale(INFRA2, 3, 4)),
    ] {
        enter(
            &mut session,
            &format!("{read} --consistency=s {TO_INFRA2}"),
            100,
        );
        assert_eq!(why(&session, "--consistency=s").answer, expected, "{read}");
    }
}

#[test]
fn election_ignores_a_refusal_from_before_the_winner_lost_its_leader() {
    for pause in (2_000..2_600).step_by(100) {
        let session = play(
            "cuts=drop",
            &[
                ("sim isolate infra3", 0),
                ("put a 1", pause),
                ("sim heal; sim timeout infra3", 2_000),
                ("sim kill infra1", 4_000),
            ],
        );
        let explanation = why(&session, "is the leader");
        assert!(
            !render(&explanation).contains("refused"),
            "{}",
            render(&explanation)
        );
    }
}

#[test]
fn lease_whose_revoke_was_proposed_twice_expires_once() {
    let session = play(
        "",
        &[
            ("lease grant 2; put a 1 --lease=$LEASE", 100),
            ("sim disk infra2 slow 5s; sim disk infra3 slow 5s", 8_000),
            ("sim heal", 20_000),
        ],
    );
    let expiries = entries(&session)
        .into_iter()
        .filter(|entry| entry_text(entry).contains("expired"));
    assert_eq!(expiries.count(), 1);
}
