//! The `etcd` command rejects what real etcd rejects, and its advice is true.

use super::*;

fn session_without(members: &str) -> Session {
    let mut session = ready_session();
    for member in members.split(' ') {
        run(&mut session, &format!("sim kill {member}"));
    }
    session
}

#[test]
fn invalid_flags_do_not_start_the_member() {
    let mut session = session_without("infra2");
    for (line, error) in [
        (
            "etcd --listen-client-urls http://127.0.0.1:22379",
            "--advertise-client-urls is required",
        ),
        (
            "etcd --advertise-client-urls 127.0.0.1:22379",
            "cannot contain colon",
        ),
        (
            "etcd --listen-peer-urls http://127.0.0.1",
            "does not have the form",
        ),
        (
            "etcd --listen-peer-urls http://host:22380",
            "expected IP in URL",
        ),
        (
            "etcd --initial-cluster-state=foo",
            "-initial-cluster-state: invalid value",
        ),
        ("ETCD_INITIAL_CLUSTER_STATE=foo etcd", "invalid value"),
        ("etcd --force-new-cluster=maybe", "invalid boolean value"),
        ("ETCD_NAME=infra2 etcd", "conflicting environment variable"),
        (
            "etcd --advertise-client-urls http://127.0.0.1:9",
            "cannot change a member's client URL",
        ),
    ] {
        let stderr = stderr_of(&mut session, &format!("{line} --name infra2"));
        assert!(stderr.contains(error), "{line}: {stderr}");
    }
    let line = "export ETCD_VER='v3 7'; etcd --version && ETCD_NAME=infra2 etcd";
    let report = run(&mut session, line);
    assert_eq!(report.exit, Some(0), "{report:?}");
    assert!(String::from_utf8_lossy(&report.stderr).contains("ETCD_VER"));
}

#[test]
fn an_added_member_without_the_cluster_state_is_told_the_flag() {
    let mut session = ready_session();
    advance(&mut session, Micros::from_secs(6));
    stdout_of(
        &mut session,
        "member add spare --peer-urls=http://127.0.0.1:42380",
    );
    for flags in ["", "--initial-cluster-state=new"] {
        let stderr = stderr_of(&mut session, &format!("etcd --name spare {flags}"));
        assert!(
            stderr.contains("without --initial-cluster-state=existing"),
            "{stderr}"
        );
    }
}

#[test]
fn force_new_cluster_restores_the_quorum() {
    let mut session = session_without("infra1 infra2 infra3");
    stdout_of(
        &mut session,
        "etcd --name infra1 --data-dir infra1.etcd --force-new-cluster",
    );
    advance(&mut session, Micros::from_secs(3));
    assert_eq!(
        stdout_of(&mut session, "put a 1; member list | wc -l"),
        "OK\n1\n"
    );
}

#[test]
fn a_member_without_data_is_not_suggested_for_a_restart() {
    let mut session = session_without("infra1");
    run(&mut session, "sim disk infra1 wipe");
    let stderr = stderr_of(&mut session, "systemctl restart etcd");
    assert!(stderr.contains("that still has its data"), "{stderr}");
}
