//! A member that is added again on its old machine needs an empty data directory and the flags that
//! `member add` printed. `scripts/procedures/check.mjs` shows the same for real etcd.

use super::*;

const PEER: &str = "--initial-advertise-peer-urls=http://127.0.0.1:32380";
const CLUSTER: &str = "infra1=http://127.0.0.1:12380,infra2=http://127.0.0.1:22380,\
                       infra3=http://127.0.0.1:32380";

/// A cluster in which infra3 failed in the given way, and was then removed and added again.
fn added_again(failure: &str) -> Session {
    let mut session = ready();
    stdout(&mut session, "etcdctl put order 17; sleep 6");
    stdout(&mut session, failure);
    stdout(
        &mut session,
        "etcdctl member remove $(etcdctl member list | grep infra3 | cut -d, -f1) && \
         etcdctl member add infra3 --peer-urls=http://127.0.0.1:32380 > added",
    );
    session
}

fn has_joined(session: &mut Session) -> bool {
    let read = "sleep 2; etcdctl get order --print-value-only --endpoints=127.0.0.1:32379";
    run(session, read).stdout == b"17\n"
}

#[test]
fn the_old_data_directory_keeps_the_member_out_until_it_is_wiped() {
    for (failure, error) in [
        ("sim kill infra3; sim disk infra3 damage", "crc mismatch"),
        ("sim kill infra3", "permanently removed"),
    ] {
        let mut session = added_again(failure);
        let printed = stderr(&mut session, "sim start infra3");
        assert!(printed.contains(error), "{printed}");
        assert!(!has_joined(&mut session), "{failure}");
        stdout(&mut session, "sim disk infra3 wipe && sim start infra3");
        assert!(has_joined(&mut session), "{failure}");
    }
}

#[test]
fn the_member_joins_only_with_the_flags_of_the_existing_cluster() {
    let session = added_again("sim kill infra3; sim disk infra3 wipe");
    let existing = "etcd --name infra3 --initial-cluster-state existing";
    let alone = "infra3=http://127.0.0.1:32380";
    let wrong_port = CLUSTER.replace("22380", "22381");
    for (line, error) in [
        ("etcd --name infra3".to_owned(), "--initial-cluster-state"),
        ("sim restart infra3".to_owned(), "--initial-cluster-state"),
        (
            "goreman run start infra3".to_owned(),
            "--initial-cluster-state",
        ),
        (
            format!("etcd --name infra3 {PEER} --initial-cluster {CLUSTER}"),
            "--initial-cluster-state",
        ),
        (format!("{existing} {PEER}"), "member count is unequal"),
        (
            format!("{existing} {PEER} --initial-cluster {alone}"),
            "member count is unequal",
        ),
        (
            format!("{existing} {PEER} --initial-cluster {wrong_port}"),
            "no match found for existing member",
        ),
        (
            format!("{existing} --initial-cluster {CLUSTER}"),
            "missing from --initial-advertise-peer-urls",
        ),
    ] {
        let mut session = session.clone();
        let printed = stderr(&mut session, &line);
        assert!(printed.contains(error), "{line}: {printed}");
        assert!(!has_joined(&mut session), "{line}");
    }
    let export = "export $(grep ^ETCD_ added | tr -d '\"')";
    for lines in [
        vec![format!("{existing} {PEER} --initial-cluster {CLUSTER}")],
        vec![export.to_owned(), "etcd".to_owned()],
        vec![format!("{export}; etcd")],
    ] {
        let mut session = session.clone();
        for line in &lines {
            stdout(&mut session, line);
        }
        assert!(has_joined(&mut session), "{lines:?}");
    }
}
