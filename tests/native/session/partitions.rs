//! Tests of stalled links, of how clients choose members, and of the disk faults of script version 9.
//! The `partition-*` conformance cases compare the same behavior with recordings of real etcd.

use super::*;
use session::{ALL_MEMBERS, script::parse_config};

const ENDPOINTS: [&str; 3] = ["127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379"];

fn new_cluster(settings: &str) -> Session {
    Session::with_ready_cluster(parse_config(settings).expect("the settings are valid"))
}

/// Returns a new cluster whose shells `api` and [`SHELL`] use all members, as the playground's do.
fn new_playground(settings: &str) -> Session {
    let mut session = new_cluster(settings);
    run(&mut session, "true");
    for shell in ["api", SHELL] {
        let (shell, endpoint) = (shell.to_owned(), ALL_MEMBERS.to_owned());
        let applied = session.apply_input(Input::Endpoint { shell, endpoint });
        applied.expect("the shell exists");
    }
    session
}

fn has_key(session: &Session, key: &str) -> bool {
    let keys = session.state().revisions.keys;
    keys.iter()
        .any(|each| format!("{:?}", each.key).contains(key))
}

/// Sends a put that times out to infra3 while it is cut off, runs `meanwhile`, and heals the links.
fn is_timed_out_put_committed(settings: &str, meanwhile: &str) -> bool {
    let mut session = new_cluster(settings);
    let put = "sim isolate infra3; etcdctl put late 1 --endpoints=:32379 --command-timeout=1s";
    assert!(stderr_of(&mut session, put).contains("deadline exceeded"));
    stdout_of(&mut session, &format!("{meanwhile}; sim heal; sleep 3"));
    has_key(&session, "late")
}

#[test]
fn timed_out_write_commits_after_the_heal_only_if_its_connection_survives() {
    for (settings, meanwhile, is_committed) in [
        ("", "sleep 20", true),
        ("cuts=drop", "true", false),
        ("raft=paper", "true", false),
        ("", "sim restart infra3", true),
        ("", "sim restart infra3; sleep 40", true),
        ("", "sim restart infra3; sleep 55", false),
        ("", "sim kill infra3 --power; sim restart infra3", false),
        ("", "sim restart infra1", false),
        ("", "sim restart infra2", true),
        ("release=3.5", "sleep 20", true),
    ] {
        let actual = is_timed_out_put_committed(settings, meanwhile);
        assert_eq!(actual, is_committed, "{settings}: {meanwhile}");
    }
}

/// On etcd 3.7.4, such a write committed after a cut of 130 s, but not after 180 s.
#[test]
fn keep_alive_closes_a_connection_that_is_cut_or_loses_everything() {
    for fault in ["sim isolate infra3", "sim loss infra3 infra1 100%"] {
        for (seconds, is_committed) in [(130, true), (180, false)] {
            let mut session = new_cluster("");
            let put = "etcdctl put late 1 --endpoints=:32379 --command-timeout=1s";
            stderr_of(&mut session, &format!("{fault}; {put}"));
            advance(&mut session, Micros::from_secs(seconds));
            stdout_of(&mut session, "sim heal; sleep 3");
            assert_eq!(
                has_key(&session, "late"),
                is_committed,
                "{fault}: {seconds} s"
            );
        }
    }
}

/// On etcd 3.7.4 with 5% packet loss, all of 100 writes through a follower succeeded.
#[test]
fn light_loss_delays_requests_but_loses_none() {
    let count_successes = |settings: &str| {
        let mut session = new_cluster(settings);
        stdout_of(
            &mut session,
            "sim loss 1 2 5%; sim loss 1 3 5%; sim loss 2 3 5%",
        );
        let requests = "L=$(etcdctl lease grant 600 | cut -d' ' -f2); \
             for i in $(seq 100); do etcdctl put k $i --endpoints=:22379 --command-timeout=2s && \
             timeout 2 etcdctl lease keep-alive --once $L --endpoints=:22379; done >log 2>&1";
        submit(&mut session, SHELL, requests);
        advance(&mut session, Micros::from_secs(120));
        stdout_of(&mut session, "grep -c -e OK -e keepalived log")
    };
    assert_eq!(count_successes(""), "200\n");
    assert_ne!(count_successes("cuts=drop"), "200\n");
}

#[test]
fn next_command_sees_a_write_on_every_healthy_member() {
    for seed in 1..=4 {
        let mut session = new_cluster(&format!("seed={seed}"));
        for endpoint in ENDPOINTS {
            let line = format!(
                "etcdctl put a {endpoint} >log; etcdctl get a --consistency=s --print-value-only --endpoints={endpoint}; \
                 etcdctl put b 1 >log; timeout 1 etcdctl watch b --endpoints={endpoint}; true"
            );
            let ticket = session.exec("api", &line, None).expect("a shell is opened");
            advance(&mut session, Micros::from_secs(2));
            assert_eq!(
                wait_for_command(&mut session, &ticket).stdout.as_slice(),
                format!("{endpoint}\n").as_bytes()
            );
        }
    }
}

#[test]
fn stalled_writes_arrive_in_order() {
    let mut session = new_cluster("");
    let puts =
        "for v in 1 2 3; do etcdctl put k $v --endpoints=:32379 --command-timeout=100ms; done";
    run(&mut session, &format!("sim isolate infra3; {puts}"));
    let reads = "for r in 2 3 4; do etcdctl get k --rev=$r --print-value-only; done";
    let values = stdout_of(&mut session, &format!("sim heal; sleep 1; {reads}"));
    assert_eq!(values, "1\n2\n3\n");
}

#[test]
fn write_that_was_forwarded_to_a_deposed_leader_commits_after_the_heal() {
    let mut session = new_cluster("");
    stderr_of(
        &mut session,
        "sim isolate infra1; etcdctl put late 1 --endpoints=:22379",
    );
    let line = session.shell_lines_from("api", 0)[0].id;
    assert!(session.has_stalled_write("api", line));
    let details = session.command_failure_details("api", line);
    assert!(details.writes[0].outcome.is_undecided(), "{details:?}");
    stdout_of(&mut session, "sim heal; sleep 1");
    assert!(has_key(&session, "late") && !session.has_stalled_write("api", line));
}

#[test]
fn one_way_cut_soon_stalls_the_opposite_direction() {
    let mut session = new_cluster("");
    let read =
        |key: &str| format!("etcdctl get {key} --endpoints=:32379 --consistency=s --keys-only");
    stdout_of(
        &mut session,
        "sim cut infra3 '>' infra1; sleep 1; etcdctl put a 1; sleep 1",
    );
    assert_eq!(stdout_of(&mut session, &read("a")), "");
    assert!(session.world().stalled_message_count(0, 2) > 0);
    stdout_of(&mut session, "sim heal; sleep 1");
    assert_eq!(stdout_of(&mut session, &read("a")), "a\n\n");
}

#[test]
fn long_cut_keeps_a_bounded_queue() {
    let mut session = new_playground("");
    submit(
        &mut session,
        SHELL,
        "L=$(etcdctl lease grant 30 | cut -d' ' -f2); etcdctl put kept 1 --lease=$L; etcdctl lease keep-alive $L",
    );
    stdout_of(&mut session, "sleep 1; sim isolate infra3");
    advance(&mut session, Micros::from_secs(3_600));
    assert_eq!(session.world().stalled_packets().count(), 0);
    stdout_of(&mut session, "sim heal; sleep 1; sim isolate infra3");
    advance(&mut session, Micros::from_secs(160));
    assert!(session.world().stalled_message_count(0, 2) > 1_000);
    stdout_of(&mut session, "sim heal");
    assert!(
        session.world().packets().len() < 100,
        "heartbeats are merged"
    );
    stdout_of(&mut session, "sleep 1; etcdctl get kept --endpoints=:32379");
    assert!(has_key(&session, "kept") && session.stalled_links().is_empty());
}

#[test]
fn renewed_lease_survives_cutting_off_any_member_of_a_playground() {
    for member in 1..=3 {
        for (seed, wait) in [(10, 1), (1, 4), (2, 7), (3, 10), (4, 12)] {
            let mut session = new_playground(&format!("seed={seed}"));
            submit(
                &mut session,
                SHELL,
                "L=$(etcdctl lease grant 30 | cut -d' ' -f2); etcdctl put kept 1 --lease=$L; etcdctl lease keep-alive $L",
            );
            stdout_of(&mut session, &format!("sleep {wait}; sim isolate {member}"));
            advance(&mut session, Micros::from_secs(100));
            assert!(has_key(&session, "kept"), "member {member}, seed {seed}");
        }
    }
}

#[test]
fn playground_keeps_its_member_until_a_request_fails_there() {
    let mut session = new_playground("");
    let member_of_get = |session: &mut Session| {
        let fields = stdout_of(session, "etcdctl get a -w fields | grep MemberID");
        let is_named = |node: &sim::Node| fields.contains(&node.identity().id.0.to_string());
        session.world().nodes().position(is_named)
    };
    assert_eq!([(); 5].map(|()| member_of_get(&mut session)), [Some(0); 5]);
    stdout_of(&mut session, "sim isolate infra1; sleep 4");
    stderr_of(&mut session, "etcdctl put a 1");
    let lines = session.shell_lines_from("api", 0);
    let put = lines.iter().find(|line| line.text == "etcdctl put a 1");
    let named = session.member_of_failure("api", put.expect("the put is echoed").id);
    assert_eq!(named.as_deref(), Some("infra1"));
    assert_eq!(session.member_for_next_command(SHELL), Some(1));
    stdout_of(&mut session, "sim heal; sleep 2");
    assert_eq!([(); 5].map(|()| member_of_get(&mut session)), [Some(1); 5]);
}

/// On etcd 3.7.4, 210 of 300 such puts succeeded.
#[test]
fn explicit_endpoints_share_the_commands() {
    for member in [1, 3] {
        let successes: usize = (0..10)
            .map(|seed| {
                let mut session = new_cluster(&format!("seed={seed}"));
                let line = format!(
                    "sim isolate {member}; sleep 5; puts() {{ for i in $(seq 15); do \
                     etcdctl put k$i 1 --endpoints={} --command-timeout=100ms; done; true; }}",
                    ENDPOINTS.join(",")
                );
                stdout_of(&mut session, &line);
                let successes = stdout_of(&mut session, "puts").matches("OK").count();
                assert!(
                    (1..15).contains(&successes),
                    "seed {seed}: all had one endpoint"
                );
                successes
            })
            .sum();
        assert!((85..=115).contains(&successes), "{successes} of 150");
    }
}

#[test]
fn write_with_several_endpoints_avoids_a_learner() {
    let mut session = new_cluster("");
    let add = "etcdctl member add infra4 --learner --peer-urls=http://127.0.0.1:42380";
    stdout_of(
        &mut session,
        &format!("sleep 6; {add}; sim start infra4; sleep 3"),
    );
    let puts = "for i in $(seq 12); do etcdctl put k $i --endpoints=:42379,:2379; done";
    assert_eq!(stdout_of(&mut session, puts), "OK\n".repeat(12));
}

#[test]
fn renewal_forwarded_across_a_cut_fails_at_the_dial_or_request_timeout() {
    // The leader closes an idle connection after 5 s.
    for (idle_seconds, seconds, exit) in [(1, 7, 2), (6, 2, 0)] {
        let mut session = new_cluster("");
        let renew = "etcdctl lease keep-alive --once $L --endpoints=:22379";
        let grant = "L=$(etcdctl lease grant 100 | cut -d' ' -f2)";
        stdout_of(
            &mut session,
            &format!("{grant}; {renew}; sleep {idle_seconds}"),
        );
        let start = session.now();
        let report = run(&mut session, &format!("sim isolate infra1; {renew}"));
        let took = session.now().since(start).as_secs();
        assert_eq!((took, report.exit), (seconds, Some(exit)));
    }
}

#[test]
fn killed_client_withdraws_its_queued_write() {
    let mut session = new_cluster("");
    let put = "timeout 1 etcdctl put killed 1 --endpoints=:32379";
    stdout_of(
        &mut session,
        &format!("sim isolate infra3; sleep 3; {put}; sim heal; sleep 3"),
    );
    assert!(!has_key(&session, "killed"));
}

#[test]
fn lock_waiter_outlasts_a_member_without_a_leader() {
    let mut session = new_cluster("");
    let line = "etcdctl lock l sleep 8 & sleep 1; etcdctl lock l echo mine --ttl=60 --endpoints=:32379 & \
                sleep 1; sim isolate infra3; sleep 10; sim heal; wait";
    assert_eq!(stdout_of(&mut session, line), "mine\n");
}

#[test]
fn slow_disk_delays_local_reads_during_a_commit() {
    let mut session = new_cluster("");
    stdout_of(
        &mut session,
        "sim disk infra1 slow 300ms; etcdctl put a 1; sleep 0.3",
    );
    let start = session.now();
    stdout_of(&mut session, "etcdctl get a --consistency=s");
    let took = session.now().since(start);
    assert!(
        (Micros::from_ms(350)..Micros::from_ms(450)).contains(&took),
        "{took:?}"
    );
}

#[test]
fn defragmenting_on_a_full_disk_fails_but_the_member_keeps_running() {
    let mut session = new_cluster("");
    let error = stderr_of(&mut session, "sim disk infra1 full; etcdctl defrag");
    assert!(error.contains("no space left on device"), "{error}");
    assert_eq!(stdout_of(&mut session, "etcdctl put a 1"), "OK\n");
}

#[test]
fn script_names_its_cuts_only_if_they_are_not_the_default() {
    for (settings, is_named) in [
        ("", false),
        ("cuts=drop", true),
        ("raft=paper", false),
        ("raft=paper cuts=stall", true),
    ] {
        let mut session = new_cluster(settings);
        stdout_of(&mut session, "sim isolate infra3; sleep 1");
        let script = session.script();
        assert_eq!(script.contains("cuts="), is_named, "{script}");
        let replayed = Session::from_script(&script).expect("the script replays");
        assert_eq!(replayed.hash(), session.hash());
    }
}
