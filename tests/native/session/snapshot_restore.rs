//! Tests for a session's files: saving snapshots, booting a cluster from restored data, and
//! preserving files across replay and time travel.

use super::*;
use session::{Seek, view};

const RESTORE_COMMAND: &str = "etcdutl snapshot restore s.db --name m1 --data-dir d1 \
                       --initial-cluster m1=http://127.0.0.1:12380,m2=http://127.0.0.1:22380 \
                       --initial-advertise-peer-urls http://127.0.0.1:12380";

/// Returns a session in which a snapshot was saved, a key was overwritten, and a two-member cluster
/// was then booted from the snapshot.
fn restored_session() -> Session {
    let mut session = ready_session();
    let session_mut = &mut session;
    assert_eq!(stdout_of(session_mut, "etcdctl put a kept"), "OK\n");
    stdout_of(session_mut, "etcdctl lease grant 1000");
    stdout_of(session_mut, "etcdctl snapshot save s.db");
    stdout_of(session_mut, "etcdctl put a lost");
    stdout_of(session_mut, RESTORE_COMMAND);
    let second = RESTORE_COMMAND.replace("--name m1 --data-dir d1", "--name m2 --data-dir d2");
    let second = second.replace("urls http://127.0.0.1:12380", "urls http://127.0.0.1:22380");
    stdout_of(session_mut, &second);
    stdout_of(session_mut, "sim boot d1 d2");
    advance(session_mut, Micros::from_secs(5));
    session
}

#[test]
fn a_cluster_starts_from_restored_data() {
    let mut session = restored_session();
    assert_eq!(stdout_of(&mut session, "etcdctl get a"), "a\nkept\n");
    let members = stdout_of(&mut session, "etcdctl member list -w simple");
    let names: Vec<&str> = members
        .lines()
        .filter_map(|line| line.split(", ").nth(2))
        .collect();
    assert_eq!(names, ["m2", "m1"], "{members}");
    assert_eq!(stdout_of(&mut session, "etcdctl put a new"), "OK\n");
    let leases = stdout_of(&mut session, "etcdctl lease list");
    assert!(leases.starts_with("found 1 leases\n"), "{leases}");
    submit(&mut session, SHELL, "sim kill 1");
    submit(&mut session, SHELL, "sim restart 1");
    advance(&mut session, Micros::from_secs(5));
    assert_eq!(stdout_of(&mut session, "etcdctl get a"), "a\nnew\n");
}

/// Restores a snapshot with `a=kept` for each member, as etcd's recovery guide does, and starts them
/// in the given order.
fn restore_with_etcd_commands(session: &mut Session, token: &str, members: [(&str, u32); 3]) {
    let peer = |number| format!("http://127.0.0.1:{number}2380");
    let cluster = members
        .map(|(name, number)| format!("{name}={}", peer(number)))
        .join(",");
    stdout_of(
        session,
        "etcdctl put a kept; etcdctl snapshot save s.db; etcdctl put a lost",
    );
    stdout_of(session, "sim kill 1; sim kill 2; sim kill 3");
    for (name, number) in members {
        stdout_of(
            session,
            &format!(
                "etcdutl snapshot restore s.db --name {name} --initial-cluster {cluster} \
                 --initial-cluster-token {token} --initial-advertise-peer-urls {}",
                peer(number)
            ),
        );
    }
    for (name, number) in members {
        let url = Config::tutorial_member(number).client_url;
        stdout_of(
            session,
            &format!("etcd --name {name} --advertise-client-urls {url} &"),
        );
        advance(session, Micros::from_secs(3));
    }
}

#[test]
fn etcd_starts_each_member_from_its_restored_data_dir() {
    // With the old token and URLs, the restored members also have the old IDs.
    for (token, members) in [
        (
            "etcd-cluster-1",
            [("infra3", 3), ("infra1", 1), ("infra2", 2)],
        ),
        ("restored", [("m2", 2), ("m1", 1), ("m3", 3)]),
    ] {
        let mut session = ready_session();
        restore_with_etcd_commands(&mut session, token, members);
        assert_eq!(stdout_of(&mut session, "etcdctl get a"), "a\nkept\n");
        let health = stdout_of(&mut session, "etcdctl endpoint health --cluster 2>&1");
        assert_eq!(health.matches("is healthy").count(), 3, "{health}");
        assert!(!terminal_text(&session).contains("no effect"));
    }
}

#[test]
fn etcd_keeps_later_writes_when_it_restarts_from_a_restored_data_dir() {
    let mut session = restored_session();
    stdout_of(&mut session, "etcdctl put a new; sim kill m1; sim kill m2");
    let start = "etcd --name m1 --data-dir d1; etcd --name m2 --data-dir d2; sleep 5";
    stdout_of(&mut session, start);
    assert_eq!(stdout_of(&mut session, "etcdctl get a"), "a\nnew\n");

    // Restoring the same snapshot again does go back.
    let second = RESTORE_COMMAND.replace("--name m1 --data-dir d1", "--name m2 --data-dir d2");
    let second = second.replace("urls http://127.0.0.1:12380", "urls http://127.0.0.1:22380");
    for line in [
        "sim kill m1; sim kill m2; rm -r d1 d2",
        RESTORE_COMMAND,
        &second,
        start,
    ] {
        stdout_of(&mut session, line);
    }
    assert_eq!(stdout_of(&mut session, "etcdctl get a"), "a\nkept\n");
}

#[test]
fn views_show_the_restored_cluster() {
    let session = restored_session();
    let cluster = session.cluster();
    let names: Vec<&str> = cluster.members.iter().map(|member| &*member.name).collect();
    // The restored members take over the first two machines. The third is not in the new cluster.
    assert_eq!(names, ["m1", "m2", "infra3"]);
    assert_eq!(cluster.voters, 2);
    // The snapshot was taken after one put.
    assert_eq!((cluster.voters_up, cluster.revision), (2, 2));
    assert_eq!(session.leases().count, 1);
    assert!(session.shells().iter().any(|shell| shell.name == SHELL));
    let keys = session.state().revisions.keys;
    assert_eq!(
        keys.iter().map(|key| key.mod_revision).collect::<Vec<_>>(),
        [2]
    );
    assert_ne!(session.log(40), view::Log::default());
    // Member 2 is left over from the old cluster and member 3 does not exist; neither may panic.
    for member in 0..4 {
        let has_keys = session.revisions(member) != view::Revisions::default();
        let has_decisions = !session.decisions(Some(member), 9).is_empty();
        assert!(
            member >= 2 || (has_keys && has_decisions),
            "member {member}"
        );
    }
    assert_eq!(session.timeline(view::Span::default()).at, session.now());
}

#[test]
fn files_survive_journal_replay_script_replay_and_seeking() {
    let mut session = restored_session();
    let (path, bytes) = ("in/x".to_owned(), vec![0, 255, b'"', b'\n'].into());
    let file = Input::File { path, bytes };
    session.apply_input(file).expect("the file fits");
    let size = stdout_of(&mut session, "dd if=in/x status=none of=y");
    assert_eq!(size, "");
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
    let end = session.now();
    session
        .seek(Seek::To(Micros::from_secs(2)))
        .expect("the time is within the session's history");
    assert!(!session.files().exists(b"y"));
    session
        .seek(Seek::To(end))
        .expect("the time is within the session's history");
    assert_eq!(session.hash(), replayed.hash());
    assert!(session.files().exists(b"y"));
    let played = Session::from_script(&session.script()).expect("the session's own script replays");
    assert_eq!(played.hash(), session.hash());
}

#[test]
fn failed_sim_boot_explains_the_error_and_changes_nothing() {
    let mut session = ready_session();
    stdout_of(&mut session, "etcdctl snapshot save s.db");
    let (_, hash) = (
        stdout_of(&mut session, RESTORE_COMMAND),
        session.world().hash(),
    );
    for (line, text) in [
        (
            "sim boot s.db",
            "sim boot: s.db: cannot read the write-ahead log (WAL)\n",
        ),
        (
            "sim boot d1 d1",
            "sim boot: two of these data directories belong to the same member",
        ),
        ("sim boot", "usage: sim boot DIR"),
        ("etcd --data-dir missing", "usage: sim boot DIR"),
        (
            "etcd --data-dir d1",
            "etcd was not started, because the simulator runs one cluster",
        ),
    ] {
        let message = stderr_of(&mut session, line);
        assert!(message.starts_with(text), "{line}: {message}");
    }
    assert_eq!(session.world().hash(), hash, "nothing changed");
}

#[test]
fn input_redirection_reads_a_file() {
    let mut session = ready_session();
    stdout_of(
        &mut session,
        "dd if=/dev/zero of=zeros bs=3 count=1 status=none",
    );
    assert_eq!(stdout_of(&mut session, "etcdctl put k < zeros"), "OK\n");
    assert_eq!(stdout_of(&mut session, "etcdctl get k"), "k\n\0\0\0\n");
    assert_eq!(
        stderr_of(&mut session, "cat < nope"),
        "bash: nope: No such file or directory\n"
    );
    assert_eq!(stdout_of(&mut session, "echo 'a < zeros'"), "a < zeros\n");
}
