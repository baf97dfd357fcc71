//! Tests that sessions saved in versions 1 to 4 of the session script format keep their results,
//! and can be continued with the current shell.

use super::*;
use session::Seek;

/// Shell inputs that behave differently depending on the version in a saved session's header.
/// Version 5 runs them as bash does, and earlier versions keep the old shell's behavior.
const INPUTS: &str = "\
5s $ put a 1; logger saved
$ nosuch || put b 1
$ set +o pipefail
$ /bin/bash -c 'put c 1'
$ /usr/bin/env etcdctl put d 1
$ timeout 5 /bin/echo in time
$ lock gate -- env etcdctl put e 1
$ ./echo relative
$ echo x | xargs nosuch; echo $?
$ command -v /bin/nosuch bash; hash nosuch; echo $?
$ which jq
$ sudo -i
$ cd /tmp; bash -c pwd
$ set -u
$ echo ${#UNSET} $((UNSET + 1))
$ put $UNSET 1
|put f 1
$ echo ${UNSET:?}; echo $?
|put g 1
end 8s
";

fn open_sample_session_with_script_version(version: u32) -> Session {
    let script = format!("etcdscope {version} release=3.7\n{INPUTS}");
    Session::from_script(&script).expect("the script is valid")
}

fn transcript(session: &Session) -> String {
    let lines = session.shell_lines_from(SHELL, 0).into_iter().map(|line| {
        match line.did.and_then(|did| did.exit) {
            Some(exit) => format!("$ {} [exit {exit}]\n", line.text),
            None => format!("{}\n", line.text),
        }
    });
    lines.collect()
}

/// Sessions saved in versions 2 to 4 of the script format must still print the same output. The
/// snapshot was taken with the last release that wrote version 4, so never update it.
#[test]
fn old_script_formats_keep_their_output() {
    let expected = transcript(&open_sample_session_with_script_version(4));
    insta::assert_snapshot!("format_4_transcript", expected);
    for version in [2, 3] {
        assert_eq!(
            transcript(&open_sample_session_with_script_version(version)),
            expected
        );
    }
}

#[test]
fn current_script_version_runs_commands_as_bash_does() {
    let output = transcript(&open_sample_session_with_script_version(5));
    let start = "$ put a 1; logger saved [exit 0]\nOK\n";
    assert!(output.starts_with(start), "{output}");
}

#[test]
fn an_old_session_continues_with_the_current_shell_and_is_saved_exactly() {
    let mut session = open_sample_session_with_script_version(2);
    let old = transcript(&session);
    let reopened = Session::from_script(&session.script()).expect("the script is valid");
    assert_eq!(reopened.hash(), session.hash());

    let continue_session = |session: &mut Session| {
        let revision = session.cluster().revision;
        submit(session, SHELL, "nosuch || put new 1");
        advance(session, Micros::from_secs(1));
        assert_eq!(session.cluster().revision, revision + 1);
    };
    continue_session(&mut session);
    assert!(transcript(&session).starts_with(&old));

    // Rewinding replays the old inputs, and a new branch shares them.
    let rewind = Navigation::Seek(Seek::To(Micros::from_secs(7)));
    session
        .navigate(rewind)
        .expect("the time is within the session's history");
    assert_eq!(transcript(&session), old);
    let fork = Navigation::Fork { name: None };
    session.navigate(fork).expect("a second branch fits");
    continue_session(&mut session);

    let script = session.script();
    let reopened = Session::from_script(&script).expect("the script is valid");
    assert_eq!(reopened.hash(), session.hash(), "{script}");
    assert_eq!(reopened.script(), script);
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
}

/// Replays two old saved sessions. Each ends with a write that succeeds under the simulator rules
/// of the script version it was saved in, but not under the current rules.
#[test]
fn old_sessions_keep_the_old_rules_for_rejoining_and_for_manifests() {
    for (name, key) in [
        ("rejoin-without-wipe", "joined"),
        ("manifest-copy", "anonymous"),
    ] {
        let old = std::fs::read_to_string(format!("tests/scripts/released/{name}.txt"));
        let old = old.expect("the script is in the repository");
        let current = old.replacen("etcdscope 2", "etcdscope 5", 1);
        let has_key = |script: &str| {
            let mut playback = session::script::Playback::new(script).expect("the script parses");
            while !playback
                .play_next_events(u64::MAX)
                .expect("the script replays")
            {}
            let keys = playback.into_session().state().revisions.keys;
            keys.iter()
                .any(|known| format!("{:?}", known.key).contains(key))
        };
        assert_eq!([has_key(&old), has_key(&current)], [true, false], "{name}");
    }
}

/// Commit 474a7b4b recorded this session with a clientv3 program. It has calls and streams that
/// require a leader, puts that time out at a frozen member, a graceful stop and a loss of quorum.
#[test]
fn old_recording_of_external_clients_reaches_its_original_hash() {
    let script = include_str!("external-clients-v4.txt");
    let session = Session::from_script(script).expect("the recording replays");
    assert_eq!(session.hash(), 0xfb3a_625e_235c_65f2);
}
