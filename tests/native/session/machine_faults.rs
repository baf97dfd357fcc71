//! Tests for the `sim` commands that inject clock and disk faults: their effects, notices, errors
//! and replay.

use super::*;
use session::view::{DiskState, Span};

#[test]
fn sim_commands_inject_and_heal_clock_and_disk_faults() {
    let mut session = ready_session();
    for line in [
        "sim skew infra1 +2s",
        "sim drift infra2 -10%",
        "sim disk infra3 slow 50ms +20ms",
        "sim duplicate infra1 > infra2 5%",
        "sim reorder infra1 infra3 0.5%",
        "sim disk 2 full",
    ] {
        assert_eq!(stdout_of(&mut session, line), "", "{line}");
    }
    let status = stdout_of(&mut session, "sim status");
    for line in [
        "clock: infra1 +2s",
        "drift: infra2 -10%",
        "disk: infra2 full",
        "disk: infra3 fsync takes 50ms +20ms longer",
        "duplicate: infra1 > infra2 5%",
        "reorder: infra3 > infra1 0.5%",
    ] {
        assert!(status.contains(line), "{line} is not in {status}");
    }
    let cluster = session.cluster();
    assert_eq!(cluster.members[0].clock_offset, 2_000_000);
    assert_eq!(cluster.members[1].drift_ppm, -100_000);
    assert!(cluster.members[1].disk.full);
    assert_eq!(cluster.members[2].disk.slow.base, Micros::from_ms(50));
    assert_eq!(stdout_of(&mut session, "sim heal infra1"), "");
    assert_eq!(session.cluster().members[0].clock_offset, 0);
    assert_eq!(stdout_of(&mut session, "sim heal"), "");
    for member in session.cluster().members {
        assert_eq!(member.disk, DiskState::default());
        assert_eq!((member.clock_offset, member.drift_ppm), (0, 0));
    }
    let status = stdout_of(&mut session, "sim status");
    assert!(!status.contains("disk:"), "{status}");
    let shell = session.shell(SHELL).expect("the shell exists");
    let has_notice = |text: &str| shell.lines.iter().any(|line| line.text == text);
    for text in [
        "infra1's wall clock is off by +2s",
        "infra2's clocks drift by -10%",
        "infra3's disk takes 50ms +20ms longer",
        "infra2's disk is full",
        "infra1 → infra2 delivers 5% of messages twice",
        "infra1 – infra3 reorders 0.5% of messages",
        "infra1's clocks and disk are back to normal",
        "all links, clocks and disks healed",
    ] {
        assert!(has_notice(text), "{text}");
    }
}

#[test]
fn invalid_faults_are_rejected_with_a_suggestion() {
    let mut session = ready_session();
    for (line, message) in [
        ("sim disk infra1 tear", "Run sim kill infra1 first"),
        ("sim disk infra1 wipe", "Run sim kill infra1 first"),
        ("sim disk infra1 damage", "Run sim kill infra1 first"),
        ("sim disk infra1 free", "Run sim status to see"),
        ("sim restart infra1 --force", "usage: sim restart"),
        ("sim disk infra1 slow 0ms", "Run sim status to see"),
        ("sim skew infra1 0s", "Run sim status to see"),
        ("sim drift infra1 0%", "Run sim status to see"),
        (
            "sim timeout infra1",
            "is already the leader. Choose a follower",
        ),
        ("sim disk infra1", "usage: sim disk"),
        ("sim disk infra1 slow", "usage: sim disk"),
        ("sim disk infra1 slow 1ms 2ms", "usage: sim disk"),
        ("sim disk infra9 full", "Use one of"),
        ("sim skew infra1", "usage: sim skew"),
        ("sim skew infra1 25h", "at most 24h"),
        ("sim skew infra1 soon", "usage: sim skew"),
        ("sim drift infra1 -60%", "-50% to +100%"),
        ("sim drift infra1 +120%", "usage: sim drift"),
        ("sim timeout", "usage: sim timeout"),
        ("sim kill infra1 --force", "usage: sim kill"),
        ("sim reorder infra1", "usage: sim reorder"),
        (
            "sim reorder infra1 infra1 5%",
            "Specify two different members",
        ),
        ("sim duplicate infra1 infra2", "usage: sim duplicate"),
        ("skew infra1 +2s", "type sim skew"),
    ] {
        let hash = session.world().hash();
        let text = stderr_of(&mut session, line);
        assert!(text.contains(message), "{line:?}: {text}");
        assert_eq!(session.world().hash(), hash, "{line} changed something");
    }
    for line in [
        "sim kill infra2",
        "sim timeout infra2",
        "sim disk infra2 wipe",
        "sim disk infra2 tear",
    ] {
        run(&mut session, line);
    }
    for (line, message) in [
        ("sim timeout infra2", "type sim restart infra2 first"),
        ("sim kill infra2 --power", "type sim restart infra2 first"),
        ("sim disk infra2 wipe", "disk has been wiped"),
        ("sim disk infra2 tear", "no record to cut in half"),
    ] {
        let text = stderr_of(&mut session, line);
        assert!(text.contains(message), "{line:?}: {text}");
    }
}

#[test]
fn failed_restart_reports_the_exit_reason_and_the_fix() {
    let mut session = ready_session();
    for line in ["sim kill infra2", "sim disk infra2 wipe"] {
        assert_eq!(stdout_of(&mut session, line), "");
    }
    for line in ["sim restart infra2", "goreman run start infra2"] {
        let text = stderr_of(&mut session, line);
        let expected = "infra2 exited: member 91bc3c398fb3c146 has already been bootstrapped";
        assert!(text.starts_with(expected), "{text}");
        assert!(
            text.contains("etcdctl member remove 91bc3c398fb3c146"),
            "{text}"
        );
        assert!(text.contains("sim start infra2"), "{text}");
    }
}

#[test]
fn member_crash_is_reported_in_other_shells_and_on_the_timeline() {
    let mut session = ready_session();
    assert_eq!(stdout_of(&mut session, "sim disk infra3 full"), "");
    let put = "printf '%0100000d' 0 | etcdctl put a";
    assert_eq!(stdout_of(&mut session, put), "OK\n");
    advance(&mut session, Micros::from_secs(1));
    let message = "infra3 exited: failed to commit tx: no space left on device";
    let shell = session.shell(SHELL).expect("the shell exists");
    let lines = shell.lines.iter();
    assert_eq!(lines.filter(|line| line.text == message).count(), 1);
    let exit = session.cluster().members[2].exit;
    assert!(exit.is_some_and(|exit| message.ends_with(&exit.to_string())));
    for line in [
        "sim disk infra3 free",
        "sim restart infra3",
        "sim timeout 3",
    ] {
        assert_eq!(stdout_of(&mut session, line), "");
    }
    let now = session.now();
    let span = Span {
        from: Micros::ZERO,
        to: now,
        columns: 100,
    };
    let faults = session.timeline(span).faults;
    let open = faults.iter().filter(|fault| fault.to.is_none()).count();
    let names: Vec<String> = faults.iter().map(|fault| fault.what.to_string()).collect();
    let expected = [
        "infra3's disk is full",
        message,
        "infra3's election timer expired",
    ];
    assert_eq!((names, open), (expected.map(str::to_owned).to_vec(), 0));
}

#[test]
fn session_with_every_machine_fault_replays_exactly() {
    let mut session = ready_session();
    for line in [
        "sim skew 1 +2s",
        "sim drift 2 +30%",
        "sim drift 1 -20%",
        "sim disk 3 slow 20ms +10ms",
        "sim duplicate 1 2 40%",
        "sim reorder 2 3 40%",
        "put a 1",
        "lease grant 5",
        "sim timeout 2",
        "sim kill 2 --power",
        "put b 2",
        "sim disk 2 tear",
        "sim restart 2",
        "sim disk 3 full",
        "put c 3",
        "sim heal 3",
        "sim restart 3",
        "sim kill 3",
        "sim disk 3 wipe",
        "sim restart 3",
        "sim heal",
    ] {
        submit(&mut session, SHELL, line);
        advance(&mut session, Micros::from_ms(700));
    }
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
    let from_script =
        Session::from_script(&session.script()).expect("the session's own script replays");
    assert_eq!(from_script.hash(), session.hash());
}

#[test]
fn advice_for_a_corrupt_wal_removes_the_member_before_wiping_it() {
    let mut session = ready_session();
    let advice = stderr_of(
        &mut session,
        "sim kill infra3; sim disk infra3 damage; sim start infra3",
    );
    let steps = ["member remove", "infra3 wipe", "member add"].map(|step| advice.find(step));
    assert!(steps[0].is_some() && steps.is_sorted(), "{advice}");
}
