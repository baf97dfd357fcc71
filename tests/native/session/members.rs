//! Tests for membership changes and interactive transactions, entered as shell commands.

use super::*;
use session::{
    script::{Script, Style},
    view::{Cluster, FaultEvent, Span},
};
use sim::{MembershipState, Power};

fn cluster_view(session: &Session) -> Cluster {
    session.cluster()
}

/// Returns a session in which a fourth member joins, is isolated and killed, and is then removed.
fn session_with_temporary_fourth_member() -> Session {
    let mut session = ready_session();
    advance(&mut session, Micros::from_secs(8));
    let add = "member add infra4 --learner --peer-urls=http://127.0.0.1:42380";
    let output = stdout_of(&mut session, add);
    let id = output
        .split_whitespace()
        .nth(1)
        .expect("Member ID")
        .to_owned();
    assert!(output.contains("ETCD_NAME=\"infra4\"\n"), "{output}");
    stdout_of(&mut session, "sim start infra4");
    advance(&mut session, Micros::from_secs(2));
    let promoted = stdout_of(&mut session, &format!("member promote {id}"));
    assert!(promoted.starts_with(&format!("Member {id} promoted in cluster ")));
    stdout_of(&mut session, "sim isolate infra4");
    stdout_of(&mut session, "sim cut 4 > 1");
    stdout_of(&mut session, "sim kill infra4");
    advance(&mut session, Micros::from_secs(1));
    stdout_of(&mut session, &format!("member remove {id}"));
    stdout_of(&mut session, "put a 1");
    session
}

#[test]
fn member_can_be_added_started_promoted_and_removed() {
    let mut session = ready_session();
    advance(&mut session, Micros::from_secs(8));
    let add = "member add infra4 --learner --peer-urls=http://127.0.0.1:42380";
    stdout_of(&mut session, add);
    let fourth = |session: &Session| cluster_view(session).members[3].clone();
    let member = fourth(&session);
    assert_eq!(
        (member.name.as_str(), member.standing),
        ("127.0.0.1:42380", MembershipState::Waiting)
    );
    assert!(member.learner);
    assert!(stdout_of(&mut session, "sim status").contains("127.0.0.1:42380  added"));
    assert_eq!(
        stderr_of(&mut session, "sim restart 4"),
        "sim: 127.0.0.1:42380 was added but has never been started. Run sim start NAME, where \
         NAME is the name you passed to etcdctl member add\n"
    );
    stdout_of(&mut session, "sim start infra4");
    advance(&mut session, Micros::from_secs(2));
    let member = fourth(&session);
    assert_eq!(
        (member.name.as_str(), member.standing),
        ("infra4", MembershipState::Member)
    );
    assert!(member.learner && cluster_view(&session).voters == 3);
    assert!(stdout_of(&mut session, "sim status").contains("infra4  learner"));
    let list = stdout_of(&mut session, "member list");
    let row = format!(
        "{}, started, infra4, http://127.0.0.1:42380, http://127.0.0.1:42379, true\n",
        member.id
    );
    assert!(list.contains(&row), "{list}");
    let refused = stderr_of(&mut session, "--endpoints=127.0.0.1:42379 put a 1");
    assert_eq!(
        refused,
        "Error: etcdserver: rpc not supported for learner\n"
    );
    let status = stdout_of(&mut session, "--endpoints=127.0.0.1:42379 endpoint status");
    assert!(status.contains(", false, true, "), "{status}");
    stdout_of(&mut session, &format!("member promote {}", member.id));
    assert_eq!(cluster_view(&session).voters, 4);
    stdout_of(&mut session, &format!("member remove {}", member.id));
    advance(&mut session, Micros::from_secs(2));
    let member = fourth(&session);
    assert_eq!(
        (member.standing, cluster_view(&session).voters),
        (MembershipState::Removed, 3)
    );
    assert!(
        stdout_of(&mut session, "sim status")
            .contains("exit: infra4 the member has been permanently removed from the cluster")
    );
    assert_eq!(
        stderr_of(&mut session, "sim start infra5"),
        "sim: no newly added member is waiting to start. Run etcdctl member add NAME \
         --peer-urls=URL first, then sim start NAME. For a custom peer URL, use sim start NAME \
         URL\n"
    );
}

#[test]
fn move_leader_transfers_leadership() {
    let mut session = ready_session();
    advance(&mut session, Micros::from_secs(8));
    let members = cluster_view(&session).members;
    let all: Vec<&str> = members
        .iter()
        .map(|member| member.client.as_str())
        .collect();
    let (old, new) = (members[0].id, members[2].id);
    let line = format!("--endpoints={} move-leader {new}", all.join(","));
    let output = stdout_of(&mut session, &line);
    assert_eq!(
        output,
        format!("Leadership transferred from {old} to {new}\n")
    );
    assert_eq!(cluster_view(&session).leader, Some(2));
}

#[test]
fn session_with_membership_changes_round_trips_through_its_script() {
    let session = session_with_temporary_fourth_member();
    assert_eq!(cluster_view(&session).members.len(), 4);
    let recording = session
        .to_script()
        .expect("the session has its full history");
    for style in [Style::Readable, Style::Short] {
        let text = recording.to_text(style);
        let read = Script::parse(&text).unwrap_or_else(|error| panic!("{error} in\n{text}"));
        assert_eq!(read, recording, "{text}");
    }
    let replayed =
        Session::from_script(&session.script()).expect("the session's own script replays");
    assert_eq!(replayed.hash(), session.hash(), "{}", session.script());
    assert!(session.script().contains("sim start infra4"));
}

#[test]
fn seeking_across_membership_changes_returns_to_the_same_state() {
    let mut session = session_with_temporary_fourth_member();
    let end = session.hash();
    let now = session.now();
    for seconds in [9, 4, 12] {
        let to = session::Seek::To(Micros::from_secs(seconds));
        drop(session.seek(to));
    }
    drop(session.seek(session::Seek::Now));
    assert_eq!((session.now(), session.hash()), (now, end));
}

#[test]
fn interactive_txn_reads_its_input_line_by_line() {
    let mut session = ready_session();
    let ticket = session
        .exec("api", "etcdctl txn -i", None)
        .expect("a shell");
    assert_eq!(
        wait_for_command(&mut session, &ticket).status,
        Status::Reading
    );
    for line in ["create(\"a\") = \"0\"", "", "put a 1", "get a", "", ""] {
        submit(&mut session, "api", line);
        advance(&mut session, Micros::from_ms(100));
    }
    let report = wait_for_command(&mut session, &ticket);
    assert_eq!(report.exit, Some(0));
    assert_eq!(
        String::from_utf8_lossy(&report.stdout),
        "compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\n\
         SUCCESS\n\nOK\n\na\n1\n"
    );
    let output = stdout_of(
        &mut session,
        "txn <<EOF\nvalue(\"a\") = \"2\"\n\n\nget a\n\nEOF",
    );
    assert_eq!(output, "FAILURE\n\na\n1\n");
}

#[test]
fn etcd_command_starts_a_member_from_flags_or_environment_variables() {
    let mut session = ready_session();
    advance(&mut session, Micros::from_secs(8));
    stdout_of(&mut session, "sim kill infra2");
    stdout_of(&mut session, "etcd --name infra2 --data-dir infra2.etcd &");
    assert_eq!(cluster_view(&session).members[1].power, Power::Up);
    advance(&mut session, Micros::from_secs(8));
    for (name, start) in [
        (
            "infra4",
            "etcd --name=infra4 -initial-cluster-state existing -initial-cluster $cluster \
             --initial-advertise-peer-urls=$peer",
        ),
        (
            "infra5",
            "ETCD_NAME=infra5 ETCD_INITIAL_CLUSTER_STATE=existing ETCD_INITIAL_CLUSTER=$cluster \
             ETCD_INITIAL_ADVERTISE_PEER_URLS=$peer etcd",
        ),
    ] {
        let port = if name == "infra4" { 42380 } else { 52380 };
        let add = format!(
            "peer=http://127.0.0.1:{port}; cluster=$(etcdctl member add {name} --peer-urls=$peer \
             | grep CLUSTER= | cut -d'\"' -f2)"
        );
        stdout_of(&mut session, &add);
        assert_eq!(stdout_of(&mut session, start), "", "{start}");
        advance(&mut session, Micros::from_secs(8));
        let list = stdout_of(&mut session, "member list");
        assert!(list.contains(&format!(", started, {name}, ")), "{list}");
    }
    // An invocation that cannot be simulated is rejected, so that no flag is silently ignored.
    for (refused, error) in [
        ("etcd", "sim start infra4"),
        ("etcd --name infra9", "sim start infra4"),
        (
            "etcd --enable-pprof --name infra2 --heartbeat-interval 500",
            "does not support \"--enable-pprof --heartbeat-interval\"",
        ),
        (
            "etcd --config-file etcd.yaml",
            "does not support \"--config-file\"",
        ),
        (
            "etcd grpc-proxy start",
            "\"etcd grpc-proxy\" is not simulated",
        ),
        ("etcd gateway start", "\"etcd gateway\" is not simulated"),
        (
            "etcd --name infra2 --colour=red",
            "flag provided but not defined: -colour",
        ),
        (
            "etcd --name infra2 --auto-compaction-retention 1d",
            "unknown unit \"d\"",
        ),
    ] {
        let message = stderr_of(&mut session, refused);
        assert!(message.contains(error), "{refused}: {message}");
    }
}

#[test]
fn removed_member_leaves_the_log_view_but_keeps_its_name_in_the_timeline() {
    let mut session = ready_session();
    stdout_of(&mut session, "put a 1");
    stdout_of(&mut session, "sim kill infra3");
    let id = cluster_view(&session).members[2].id;
    advance(&mut session, Micros::from_secs(8));
    assert_eq!(session.log(20).rows.len(), 3);
    stdout_of(&mut session, &format!("member remove {id}"));
    assert_eq!(session.log(20).rows.len(), 2);
    let all = Span {
        from: Micros::ZERO,
        to: Micros::from_secs(60),
        columns: 100,
    };
    let killed = |session: &Session| session.timeline(all).faults[0].clone();
    assert_eq!(
        killed(&session).what,
        FaultEvent::Killed("infra3".to_owned())
    );
    assert!(
        killed(&session).to.is_some(),
        "nobody waits for it any more"
    );
    stdout_of(&mut session, "snapshot save b.db");
    stdout_of(&mut session, "etcdutl snapshot restore b.db --data-dir d");
    stdout_of(&mut session, "sim boot d");
    advance(&mut session, Micros::from_secs(3));
    let term_leaders = session.timeline(all).terms;
    let term_leaders: Vec<&str> = term_leaders
        .iter()
        .map(|span| span.leader.as_str())
        .collect();
    assert_eq!(term_leaders, ["infra1", "default"]);
    let log = session.log(20);
    assert_eq!(log.rows.len(), 1);
    let leaders: Vec<_> = log
        .terms
        .iter()
        .filter_map(|band| band.leader.as_deref())
        .collect();
    assert_eq!(leaders, ["default"]);
}
