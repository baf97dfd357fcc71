//! Tests for the cluster status: its text in both languages, and whether it predicts the cluster's
//! behavior.

use session::{
    script,
    task::Task,
    view::{ElectionOutlook, Health, MemberCondition},
};
use ui::i18n::LayoutStrings as _;
use ui_base::i18n::Language;

use super::*;

/// Returns the cluster's status text in English and in Chinese.
fn status_in_both_languages(session: &Session) -> [String; 2] {
    let (cluster, health) = (session.cluster(), session.health());
    let name = |index: usize| cluster.members[index].name.clone();
    [Language::En, Language::Zh]
        .map(|language| (language.strings().status().cluster)(&health, &name))
}

/// Submits `lines` to a cluster led by infra1, advances time by `span`, and returns the session.
fn session_after_commands(lines: &str, span: Micros) -> Session {
    let mut session = ready_session();
    let leader = session.cluster().leader.expect("the cluster has a leader");
    assert_eq!(session.cluster().members[leader].name, "infra1");
    submit(&mut session, SHELL, lines);
    advance(&mut session, span);
    session
}

#[test]
fn status_text_describes_the_cluster_state() {
    let soon = Micros::from_ms(50);
    let late = Micros::from_secs(5);
    for (lines, span, english, chinese) in [
        (
            "",
            soon,
            "infra1 is leader, all connected",
            "infra1 是 Leader，全部连通",
        ),
        (
            "sim isolate infra3",
            soon,
            "infra3 cut off",
            "infra3 已断开",
        ),
        (
            "sim isolate infra3\nput a 1\nput b 2",
            soon,
            "infra3 cut off, log behind by 2\u{2007}",
            "infra3 已断开，日志落后 2 条\u{2007}",
        ),
        (
            "sim cut infra3 > infra1",
            soon,
            "infra3 cut off",
            "infra3 已断开",
        ),
        (
            "sim cut infra2 infra3",
            soon,
            "infra1 is leader, all connected",
            "infra1 是 Leader，全部连通",
        ),
        (
            "sim kill infra2\nsim freeze infra3",
            soon,
            "no quorum: infra2 down; infra3 frozen",
            "没有多数派：infra2 已停止；infra3 已冻结",
        ),
        (
            "sim isolate infra1",
            soon,
            "infra1 has lost quorum, waiting for an election",
            "infra1 已失去多数派，即将选举",
        ),
        (
            "sim kill infra1",
            soon,
            "no leader, waiting for an election",
            "没有 Leader，即将选举",
        ),
        (
            "sim isolate infra1",
            late,
            "infra1 cut off, log behind by 1\u{2007}",
            "infra1 已断开，日志落后 1 条\u{2007}",
        ),
        (
            "sim kill infra2\nsim kill infra3",
            late,
            "no quorum: infra2, infra3 down",
            "没有多数派：infra2、infra3 已停止",
        ),
    ] {
        assert_eq!(
            status_in_both_languages(&session_after_commands(lines, span)),
            [english, chinese],
            "{lines}"
        );
    }
}

#[test]
fn pending_request_and_its_log_entry_are_counted_once() {
    let mut session = session_after_commands("put a 1", Micros::from_secs(1));
    assert_eq!(session.health().pending, 0);
    for member in ["infra2", "infra3"] {
        submit(&mut session, SHELL, &format!("sim kill {member}"));
    }
    submit(&mut session, SHELL, "put a 2");
    advance(&mut session, Micros::from_ms(100));
    assert_eq!(
        session.cluster().members[0].last_index,
        session.cluster().members[0].commit.next()
    );
    assert_eq!(
        session.health().pending,
        1,
        "a request and its entry are one"
    );
    advance(&mut session, Micros::from_secs(10));
    assert_eq!(
        session.health().pending,
        0,
        "it was given up, and nobody leads"
    );
}

#[test]
fn term_and_revision_are_still_shown_when_all_members_are_down() {
    let mut session = session_after_commands("put a 1", Micros::from_secs(1));
    let then = session.cluster();
    for member in &then.members {
        submit(&mut session, SHELL, &format!("sim kill {}", member.name));
    }
    let now = session.cluster();
    assert_eq!((now.term, now.revision), (then.term, then.revision));
    // A watch keeps trying to connect, so it counts as pending although it has no request.
    submit(&mut session, SHELL, "watch a");
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(session.health().pending, 1, "it waits");
}

#[test]
fn nospace_status_explains_how_to_clear_the_alarm() {
    let config = script::parse_config("quota-bytes=1200000").expect("the settings parse");
    let mut session = Session::with_ready_cluster(config);
    for _ in 0..6 {
        submit(
            &mut session,
            SHELL,
            "dd if=/dev/zero of=big bs=1000 count=300",
        );
        submit(&mut session, SHELL, "etcdctl put page < big");
        advance(&mut session, Micros::from_secs(1));
    }
    assert_eq!(
        status_in_both_languages(&session),
        [
            "NOSPACE, no puts (fix: compact, defrag, disarm)",
            "NOSPACE 不可写：compact、defrag、alarm disarm"
        ]
    );
    for line in ["compaction 4", "defrag --cluster", "alarm disarm"] {
        submit(&mut session, SHELL, line);
        advance(&mut session, Micros::from_secs(1));
    }
    assert_eq!(
        status_in_both_languages(&session)[0],
        "infra1 is leader, all connected"
    );
}

#[test]
fn nospace_status_hides_the_solution_in_a_challenge() {
    let task = Task::from_name("full-1").expect("the challenge exists");
    let session = task.open(None).expect("the challenge needs no database");
    let [english, chinese] = status_in_both_languages(&session);
    assert!(english.starts_with("NOSPACE, no puts"), "{english}");
    assert!(
        !english.contains("defrag") && !chinese.contains("defrag"),
        "{chinese}"
    );
}

#[test]
fn conflicting_entry_does_not_reduce_a_members_lag() {
    let mut session =
        session_after_commands("sim isolate infra1\nput lost 1", Micros::from_secs(8));
    let majority_endpoints = "--endpoints=127.0.0.1:22379,127.0.0.1:32379";
    submit(
        &mut session,
        SHELL,
        &format!("{majority_endpoints} put kept 1"),
    );
    advance(&mut session, Micros::from_secs(1));
    let problem = session.health().troubles[0];
    assert_eq!((problem.member, problem.what), (0, MemberCondition::CutOff));
    assert_eq!(
        problem.behind, 2,
        "the new leader's first entry and the put"
    );
    assert_eq!(session.cluster().members[0].behind, 2);
}

/// Injects one random process or network fault.
fn inject_random_fault(session: &mut Session, rng: &mut Rng) {
    let count = session.cluster().members.len() as u64;
    let mut member = || format!("infra{}", 1 + rng.below(count));
    let (one, other) = (member(), member());
    let line = match rng.below(6) {
        0 => format!("sim kill {one}"),
        1 => format!("sim freeze {one}"),
        2 => format!("sim isolate {one}"),
        3 => format!("sim cut {one} > {other}"),
        4 => format!("sim loss {one} {other} 100%"),
        _ => format!("sim cut {one} {other}"),
    };
    submit(session, SHELL, &line);
}

/// Sends a put to every member, and returns whether any entry is committed within 30 seconds.
fn can_commit_a_write(session: &mut Session) -> bool {
    let commit = |session: &Session| {
        session
            .cluster()
            .members
            .iter()
            .map(|member| member.commit)
            .max()
    };
    let before = commit(session);
    for client in session
        .cluster()
        .members
        .iter()
        .map(|member| member.client.clone())
    {
        let line = format!("--endpoints={client} put k v");
        session
            .exec(&client, &line, None)
            .expect("a shell is opened");
    }
    advance(session, Micros::from_secs(30));
    commit(session) > before
}

/// Under random faults that are never healed, writes must commit exactly when the status reports a
/// leader with a quorum or an upcoming election.
#[test]
fn status_predicts_whether_writes_commit() {
    let mut seen = [0; 3];
    for seed in 0..150 {
        let mut rng = Rng::new(seed);
        let members = [3, 3, 5, 7][seed as usize % 4];
        let mut session = Session::with_ready_cluster(Config::with_member_count(members));
        for _ in 0..=rng.below(members as u64) {
            inject_random_fault(&mut session, &mut rng);
            advance(&mut session, Micros::from_ms(rng.below(1_500)));
        }
        let Health {
            quorum,
            election,
            leader,
            ..
        } = session.health();
        let kind = match (leader, quorum, election) {
            (Some(_), true, _) => 0,
            (_, _, ElectionOutlook::None) => 1,
            _ => 2,
        };
        seen[kind] += 1;
        assert_eq!(
            can_commit_a_write(&mut session),
            kind != 1,
            "seed {seed}: {:?}",
            session.health()
        );
        let then = session.health();
        assert_eq!(
            then.quorum && then.leader.is_some(),
            kind != 1,
            "seed {seed}: {then:?}"
        );
    }
    assert!(seen.iter().all(|times| *times > 10), "{seen:?}");
}

#[test]
fn next_lease_expiry_ignores_a_lease_that_already_expired() {
    let mut session = ready_session();
    stdout_of(
        &mut session,
        "etcdctl lease grant 5; etcdctl lease grant 200",
    );
    while session.lease_count() == 2 {
        advance(&mut session, Micros::from_ms(10));
    }
    let leases = session.leases();
    let [retry, living] = leases.heap[..] else {
        panic!("the expired lease is still the root: {leases:?}");
    };
    assert!(leases.is_revoke_retry_entry(&retry) && !leases.is_revoke_retry_entry(&living));
    assert_eq!(leases.next_expiry(), Some(living));
    assert_eq!(session.health().expires, Some(living.expires));
}
