//! Tests for Redis running on the same machines as etcd: both get the same network partition, and
//! the tests compare which acknowledged writes each one retains.

use session::{
    Session, script,
    view::{LineKind, System},
};
use sim::Config;
use units::{Micros, Release};

use super::{advance, submit};

const SHELL: &str = "shell 1";

fn session_with_redis(seed: u64) -> Session {
    let config = script::parse_config(&format!("release=3.7 redis=true seed={seed}"));
    Session::with_ready_cluster(config.expect("the cluster settings are valid"))
}

/// Runs a command in the first shell, waits up to 40 simulated seconds for it to finish, and
/// returns its output lines.
fn run_for_output_lines(session: &mut Session, line: &str) -> Vec<String> {
    let before = session
        .shell_lines_from(SHELL, 0)
        .last()
        .map_or(0, |line| line.id + 1);
    submit(session, SHELL, line);
    for _ in 0..40_000 {
        if !session.is_any_shell_busy() {
            break;
        }
        advance(session, Micros::from_ms(1));
    }
    let lines = session.shell_lines_from(SHELL, before).into_iter().skip(1);
    lines.map(|line| line.text).collect()
}

#[test]
fn partition_loses_an_acknowledged_write_in_redis_but_not_in_etcd() {
    for seed in 1..=100 {
        let mut session = session_with_redis(seed);
        // After 15 seconds, the sentinels have discovered the replicas and each other.
        advance(&mut session, Micros::from_secs(15));
        assert_eq!(
            run_for_output_lines(&mut session, "redis-cli SET price 10"),
            ["OK"]
        );
        assert_eq!(
            run_for_output_lines(&mut session, "etcdctl put price 10"),
            ["OK"]
        );
        advance(&mut session, Micros::from_secs(1));
        run_for_output_lines(&mut session, "sim isolate infra1");
        assert_eq!(
            run_for_output_lines(&mut session, "redis-cli SET price 11"),
            ["OK"],
            "{seed}"
        );
        advance(&mut session, Micros::from_secs(12));
        run_for_output_lines(&mut session, "sim heal");
        advance(&mut session, Micros::from_secs(15));
        assert_eq!(
            run_for_output_lines(&mut session, "redis-cli GET price"),
            ["\"10\""],
            "{seed}"
        );
        assert_eq!(
            run_for_output_lines(&mut session, "etcdctl get price"),
            ["price", "10"]
        );
        let systems = session
            .etcd_redis_comparison()
            .expect("the simulation runs both etcd and Redis");
        let first_write = |system: &System| {
            let promises = &system.promises[0];
            (promises.value.clone(), promises.is_lost())
        };
        assert_eq!(
            first_write(&systems.redis),
            (Some("11".into()), true),
            "{seed}"
        );
        assert_eq!(
            first_write(&systems.etcd),
            (Some("10".into()), false),
            "{seed}"
        );
        if seed <= 10 {
            let replayed =
                Session::from_script(&session.script()).expect("the session's own script replays");
            let same = replayed.hash() == session.hash();
            assert!(same, "{seed}: a replay comes out otherwise");
        }
    }
}

#[test]
fn expired_or_flushed_keys_do_not_count_as_lost_writes() {
    let mut session = session_with_redis(1);
    advance(&mut session, Micros::from_secs(3));
    assert_eq!(
        run_for_output_lines(&mut session, "redis-cli SET a 1 EX 2"),
        ["OK"]
    );
    assert_eq!(
        run_for_output_lines(&mut session, "redis-cli SET b 1"),
        ["OK"]
    );
    assert_eq!(
        run_for_output_lines(&mut session, "redis-cli FLUSHALL"),
        ["OK"]
    );
    assert_eq!(
        run_for_output_lines(&mut session, "redis-cli SET a 1 EX 2"),
        ["OK"]
    );
    advance(&mut session, Micros::from_secs(4));
    let systems = session
        .etcd_redis_comparison()
        .expect("the simulation runs both etcd and Redis");
    let lost = systems
        .redis
        .promises
        .iter()
        .filter(|promise| promise.is_lost());
    assert_eq!((systems.redis.promises.len(), lost.count()), (2, 0));
    assert!(run_for_output_lines(&mut session, "redis-cli KEYS *")[0].starts_with("(empty"));
}

#[test]
fn redis_cli_cannot_connect_when_redis_is_disabled() {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    let output = run_for_output_lines(&mut session, "redis-cli GET a");
    assert_eq!(
        output,
        ["Could not connect to Redis at 127.0.0.1:6379: Connection refused"]
    );
}

/// Redis output must never be reported as a difference between etcd releases. The test uses a
/// lesson's command whose output depends on the seed.
#[test]
fn redis_output_is_not_compared_with_another_etcd_release() {
    for seed in 1..=5 {
        let mut session = session_with_redis(seed);
        advance(&mut session, Micros::from_secs(15));
        run_for_output_lines(&mut session, "sim isolate infra1; sleep 5");
        let line = "sleep 8; redis-cli -p 26380 SENTINEL get-master-addr-by-name mymaster";
        assert!(!run_for_output_lines(&mut session, line).is_empty());
        let mut typed = session.shell_lines_from(SHELL, 0).into_iter();
        let typed = typed.rfind(|typed| typed.kind == LineKind::Command);
        let typed = typed.expect("a line was typed").id;
        assert_eq!(
            session.output_on_other_release(SHELL, typed, Release::V3_5),
            None
        );
    }
}

/// `WAIT` only covers writes made on the same connection, and each `redis-cli` process has its own
/// connection.
#[test]
fn redis_wait_command_covers_only_writes_on_its_own_connection() {
    let mut session = session_with_redis(1);
    advance(&mut session, Micros::from_secs(15));
    run_for_output_lines(&mut session, "sim isolate infra1; redis-cli SET price 11");
    let separate_connection = run_for_output_lines(&mut session, "redis-cli WAIT 1 100");
    assert_eq!(separate_connection, ["(integer) 2"]);
    let lines = "printf 'SET price 11\\nnonsense\\n\\nWAIT 1 100\\nGET price' | redis-cli";
    let output = run_for_output_lines(&mut session, lines);
    assert_eq!((output.len(), output[0].as_str()), (4, "OK"));
    assert_eq!(output[2..], ["(integer) 0", "\"11\""]);
}

/// A machine fault affects both etcd and Redis. A fault in the etcd process leaves Redis running.
#[test]
fn redis_survives_etcd_process_faults_but_not_power_loss() {
    let mut session = session_with_redis(1);
    for fault in ["kill 1", "restart 1; sim freeze 1", "thaw 1; sim stop 1"] {
        let output = run_for_output_lines(&mut session, &format!("sim {fault}; redis-cli PING"));
        assert_eq!(output.last().map(String::as_str), Some("PONG"), "{fault}");
    }
    let output = run_for_output_lines(
        &mut session,
        "sim restart 1; sim kill 1 --power; redis-cli PING",
    );
    let refused = output.last().expect("the command prints a line");
    assert!(refused.ends_with("Connection refused"), "{refused}");
}
