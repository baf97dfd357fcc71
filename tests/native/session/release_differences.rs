//! Tests for showing what a command would have printed on the other etcd release.

use super::*;
use units::Release;

/// Runs each command line on `release`. For each, returns the output on the other release, or
/// `None` if it is the same.
fn output_on_other_release(release: Release, lines: &[&str]) -> Vec<Option<Vec<String>>> {
    let mut config = Config::tutorial();
    config.flags.release = release;
    let mut session = Session::with_ready_cluster(config);
    let other = Release::ALL.into_iter().find(|other| *other != release);
    let other = other.expect("there are two releases");
    let mut outputs = Vec::new();
    for line in lines {
        submit(&mut session, "shell 1", line);
        advance(&mut session, Micros::from_secs(1));
        let mut commands = session.shell_lines_from("shell 1", 0).into_iter();
        let command = commands.rfind(|command| command.kind == LineKind::Command);
        let command = command.expect("a line was typed");
        let before = session.hash();
        let lines = session.output_on_other_release("shell 1", command.id, other);
        assert_eq!(session.hash(), before, "looking changes nothing");
        outputs.push(lines.map(|lines| lines.into_iter().map(|line| line.text).collect()));
    }
    outputs
}

#[test]
fn common_commands_have_the_same_output_in_both_releases() {
    let lines = [
        "etcdctl put a 1",
        "etcdctl get a",
        "etcdctl get a -w json",
        "etcdctl get nothing",
        "etcdctl lease grant 60",
        "etcdctl put b 2 --lease=$LEASE",
        "etcdctl endpoint health",
        "etcdctl member list",
        "etcdctl get a b c",
        "etcdctl del a",
        "etcdctl put c 3 && etcdctl get c; etcdctl get c --rev=1",
    ];
    for release in Release::ALL {
        for (line, other) in lines.iter().zip(output_on_other_release(release, &lines)) {
            assert_eq!(other, None, "{line} at {release:?}");
        }
    }
}

#[test]
fn output_on_the_other_etcd_release_is_reported_when_it_differs() {
    let newer = &output_on_other_release(Release::V3_5, &["etcdctl version", "etcdctl put a 1"]);
    let version = ["etcdctl version: 3.7.4", "API version: 3.7"].map(str::to_owned);
    assert_eq!(newer[..], [Some(version.to_vec()), None]);
    let lines = ["etcdctl put a 1", "etcdctl endpoint status"];
    let older = &output_on_other_release(Release::V3_7, &lines);
    assert_eq!(older[0], None);
    let status = older[1].as_ref().expect("3.7 has more columns");
    assert!(status[0].contains(", 3.5.1, "), "{status:?}");
}
