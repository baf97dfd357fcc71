//! Tests for automatic compaction. The schedules are derived from `server/etcdserver/api/v3compactor`,
//! and the conformance cases `auto-compaction-*` have recordings of the shorter ones.

use super::*;
use etcd::record::RecordKind;
use session::script::{SettingProblem, parse_config, usable_settings};

const REVISION_MODE: &str = "auto-compaction-mode=revision auto-compaction-retention=10";

fn session_with(settings: &str) -> Session {
    let settings = parse_config(&format!("release=3.7 {settings}"));
    Session::with_ready_cluster(settings.expect("the settings are valid"))
}

fn put_times(session: &mut Session, count: usize) {
    stdout_of(
        session,
        &format!("for i in $(seq {count}); do etcdctl put k $i; done"),
    );
}

/// Advances to `seconds` after the cluster started, and returns the leader's compacted revision.
fn compacted_at(session: &mut Session, seconds: u64) -> i64 {
    advance(session, Micros::from_secs(seconds).since(session.now()));
    let world = session.world();
    let leader = world.node(world.leader().expect("there is a leader"));
    leader.expect("it exists").state().store.compacted().max(0)
}

fn compaction_entries(session: &Session) -> usize {
    let server = session.world().nodes().find_map(|node| node.server());
    let log = server.expect("a member runs").raft().log();
    let entries = (1..=log.last_index().0).filter_map(|index| log.entry(units::Index(index)));
    entries
        .filter(|entry| RecordKind::of(entry) == RecordKind::Compaction)
        .count()
}

#[test]
fn nothing_is_compacted_by_default() {
    let mut session = session_with("");
    put_times(&mut session, 25);
    assert_eq!(compacted_at(&mut session, 601), 0);
}

#[test]
fn revision_mode_keeps_the_retention_and_runs_every_five_minutes() {
    let mut session = session_with(REVISION_MODE);
    put_times(&mut session, 9);
    // `rev <= 0`: the store is at revision 10.
    assert_eq!(compacted_at(&mut session, 301), 0);
    put_times(&mut session, 16);
    assert_eq!(compacted_at(&mut session, 599), 0);
    assert_eq!(compacted_at(&mut session, 601), 16);
    // `rev == prev`: without a write, nothing is proposed.
    assert_eq!(compacted_at(&mut session, 902), 16);
    assert_eq!(compaction_entries(&session), 1);
    put_times(&mut session, 1);
    assert_eq!(compacted_at(&mut session, 1_202), 17);
}

#[test]
fn a_retention_above_one_hour_compacts_every_hour() {
    let mut session = session_with("members=1 auto-compaction-retention=2");
    // These writes make revision 4 before the second sample, which is taken after six minutes.
    put_times(&mut session, 3);
    assert_eq!(compacted_at(&mut session, 3_000), 0);
    put_times(&mut session, 2);
    assert_eq!(compacted_at(&mut session, 7_199), 0);
    assert_eq!(compacted_at(&mut session, 7_201), 1);
    assert_eq!(compacted_at(&mut session, 10_799), 1);
    // The oldest of 21 samples is now 126 minutes old, so it was taken at 3,240 s.
    assert_eq!(compacted_at(&mut session, 10_801), 6);
}

#[test]
fn only_release_3_5_repeats_a_compaction() {
    for (release, entries) in [("3.7", 1), ("3.5", 4)] {
        let mut session = session_with(&format!("release={release} auto-compaction-retention=10s"));
        assert_eq!(compacted_at(&mut session, 45), 1);
        assert_eq!(compaction_entries(&session), entries, "{release}");
    }
}

#[test]
fn a_member_with_the_flag_compacts_only_while_it_leads() {
    let mut session = session_with("");
    put_times(&mut session, 3);
    let start = "sim kill infra2; etcd --name infra2 --auto-compaction-retention 10s";
    stdout_of(&mut session, start);
    assert_eq!(compacted_at(&mut session, 60), 0);
    let id = session.world().config().member_ids()[1];
    let lead = format!("etcdctl move-leader {:x}", id.0);
    stdout_of(&mut session, &lead);
    // It has sampled the revision as a follower, so it does not wait for another period.
    assert_eq!(compacted_at(&mut session, 62), 4);
}

#[test]
fn sim_restart_keeps_the_flags_and_etcd_replaces_them() {
    for (restart, compacted) in [("sim restart infra1", 4), ("etcd --name infra1", 0)] {
        let mut session = session_with("members=1");
        put_times(&mut session, 3);
        let start = "sim kill infra1; etcd --name infra1 --auto-compaction-retention=10s";
        stdout_of(
            &mut session,
            &format!("{start}; sim kill infra1; {restart}"),
        );
        assert_eq!(compacted_at(&mut session, 60), compacted, "{restart}");
    }
}

#[test]
fn compaction_goes_on_after_its_proposal_times_out() {
    let mut session = session_with("auto-compaction-retention=10s");
    let span = Micros::from_ms(9_900).since(session.now());
    advance(&mut session, span);
    stdout_of(&mut session, "sim kill infra2; sim kill infra3; sleep 20");
    stdout_of(&mut session, "sim restart infra2; sleep 5");
    stdout_of(&mut session, "etcdctl put k v");
    assert_eq!(session.world().leader(), Some(0));
    assert_eq!(compacted_at(&mut session, 70), 2);
}

#[test]
fn scripts_carry_the_setting() {
    let mut session = session_with(REVISION_MODE);
    for puts in [0, 20] {
        put_times(&mut session, puts);
        let script = session.script();
        assert!(script.contains(REVISION_MODE), "{script}");
        let replayed = Session::from_script(&script).expect("the script replays");
        assert_eq!(replayed.hash(), session.hash());
    }
}

#[test]
fn an_unusable_setting_is_named_and_never_dropped_silently() {
    let (usable, problems) = usable_settings("auto-compaction-retention=1d members=5");
    assert_eq!(usable, "members=5");
    assert_eq!(
        problems,
        [SettingProblem::Invalid(
            "auto-compaction-retention=1d".to_owned()
        )]
    );
}
