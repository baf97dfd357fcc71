//! The recommended cleanup stops where it could harm a cluster. `scripts/procedures` checks the
//! same against real etcd.

use playground_logic::rehearsal::Rehearsal;
use session::Session;

use super::{run, stderr_of, stdout_of};

fn cluster(release: &str) -> Session {
    let script = format!("etcdscope 8 members=3 release={release}\nend 5s\n");
    Session::from_script(&script).expect("the script is valid")
}

fn assert_defragmentation_stops(session: &mut Session, reason: &str) {
    let report = run(session, &Rehearsal::commands()[1]);
    let stderr = String::from_utf8_lossy(&report.stderr);
    assert!(stderr.contains(reason), "{stderr}");
    assert_eq!((report.exit, report.stdout.len()), (Some(1), 0));
}

#[test]
fn defragmentation_stops_on_an_unsafe_release() {
    assert_defragmentation_stops(&mut cluster("3.5"), "3.5.0 to 3.5.5");
}

#[test]
fn defragmentation_stops_until_a_lagging_member_has_caught_up() {
    let mut session = cluster("3.7");
    stdout_of(&mut session, "sim isolate infra3");
    stdout_of(&mut session, "sleep 5; etcdctl put a 1");
    assert_defragmentation_stops(&mut session, "lagging");
    stdout_of(&mut session, "sim heal");
    stdout_of(&mut session, "sleep 5");
    let output = stdout_of(&mut session, &Rehearsal::commands()[1]);
    assert_eq!(output.matches("Finished defragmenting").count(), 3);
}

#[test]
fn defragmentation_stops_while_a_voter_has_not_started() {
    let mut session = cluster("3.7");
    stdout_of(
        &mut session,
        "sleep 6; etcdctl member add infra4 --peer-urls=http://127.0.0.1:42380",
    );
    assert_defragmentation_stops(&mut session, "has not started");
}

#[test]
fn cleanup_keeps_a_corrupt_alarm() {
    let mut session = cluster("3.7");
    stdout_of(
        &mut session,
        r#"curl -s 127.0.0.1:2379/v3/maintenance/alarm -d '{"action":1,"alarm":2,"memberID":7}'"#,
    );
    assert_defragmentation_stops(&mut session, "CORRUPT");
    assert!(stderr_of(&mut session, &Rehearsal::commands()[2]).contains("Not disarmed"));
    assert!(stdout_of(&mut session, "etcdctl alarm list").contains("CORRUPT"));
}
