//! Sessions saved in script formats 1 to 4 keep their results, and can be continued with today's
//! shell.

use super::*;
use etcdscope::session::Seek;

/// Each of these lines behaves differently in format 5.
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

fn open(version: u32) -> Session {
    let script = format!("etcdscope {version} release=3.7\n{INPUTS}");
    Session::from_script(&script).expect("the script is valid")
}

fn transcript(session: &Session) -> String {
    let lines =
        session
            .lines(SHELL, 0)
            .into_iter()
            .map(|line| match line.did.and_then(|did| did.exit) {
                Some(exit) => format!("$ {} [exit {exit}]\n", line.text),
                None => format!("{}\n", line.text),
            });
    lines.collect()
}

/// The snapshot was taken with the last release that wrote format 4. Never update it.
#[test]
fn old_formats_keep_their_output() {
    let expected = transcript(&open(4));
    insta::assert_snapshot!("format_4_transcript", expected);
    for version in [2, 3] {
        assert_eq!(transcript(&open(version)), expected);
    }
}

#[test]
fn format_5_runs_the_same_lines_as_bash_does() {
    let output = transcript(&open(5));
    let start = "$ put a 1; logger saved [exit 0]\nOK\n";
    assert!(output.starts_with(start), "{output}");
}

#[test]
fn an_old_session_continues_with_the_current_shell_and_is_saved_exactly() {
    let mut session = open(2);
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
    let rewind = Action::Seek(Seek::To(Micros::from_secs(7)));
    session.apply(rewind).expect("that moment is kept");
    assert_eq!(transcript(&session), old);
    let fork = Action::Fork { name: None };
    session.apply(fork).expect("a second branch fits");
    continue_session(&mut session);

    let script = session.script();
    let reopened = Session::from_script(&script).expect("the script is valid");
    assert_eq!(reopened.hash(), session.hash(), "{script}");
    assert_eq!(reopened.script(), script);
    let replayed = Session::replay(session.world().config().clone(), &session.journal());
    assert_eq!(replayed.hash(), session.hash());
}

/// Each script ends with a write that succeeds only under the rules of its time.
#[test]
fn old_sessions_keep_the_old_rules_for_rejoining_and_for_manifests() {
    for (name, key) in [
        ("rejoin-without-wipe", "joined"),
        ("manifest-copy", "anonymous"),
    ] {
        let old = std::fs::read_to_string(format!("tests/scripts/released/{name}.txt"));
        let old = old.expect("it is in the repository");
        let current = old.replacen("etcdscope 2", "etcdscope 5", 1);
        let has_key = |script: &str| {
            let mut playback =
                etcdscope::session::script::Playback::new(script).expect("it parses");
            while !playback.go_on(u64::MAX).expect("it replays") {}
            let keys = playback.session().state().revisions.keys;
            keys.iter()
                .any(|known| format!("{:?}", known.key).contains(key))
        };
        assert_eq!([has_key(&old), has_key(&current)], [true, false], "{name}");
    }
}
