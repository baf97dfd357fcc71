//! Tests that scripts of earlier releases are upgraded when they are read, and replay on today's behavior.

use super::*;
use session::{
    provenance::RELEASE,
    script::{Playback, Script},
    stored::script::upgrade,
};
use units::{Release, Say as _, Speech};

fn open(script: &str) -> Session {
    Session::from_script(script).expect("the script replays")
}

fn keys(session: &Session) -> Vec<String> {
    let keys = session.state().revisions.keys.into_iter();
    keys.map(|key| key.key).collect()
}

fn notice(session: &Session) -> Option<String> {
    Some(session.earlier_release()?.say(Speech::ENGLISH))
}

/// Returns a session's script as an earlier release would have saved it, if `setting` had been its behavior.
fn saved_by_earlier_release(session: &Session, setting: &str) -> String {
    let script = session
        .script()
        .replace(&format!(" {RELEASE}\n"), " 0.1.9\n");
    script.replacen('\n', &format!(" {setting}\n"), 1)
}

#[test]
fn upgrade_spells_out_the_old_defaults_and_keeps_line_numbers() {
    for (stored, upgraded) in [
        (
            "etcdscope 1 shell=bash election=1500000\n5s $ get a\nhash 00ff\n",
            "etcdscope 10 release=3.5 cuts=drop election=1500000us\n5s $ get a\n\n",
        ),
        (
            "# note\r\netcdscope 8 release=legacy unix=5\r\ninput-format 4\r\nend 1s\r\n",
            "# note\r\netcdscope 10 release=3.5 cuts=drop unix=5\n\nend 1s\r\n",
        ),
        (
            "etcdscope 9 release=3.7 cuts=stall\n$ cat <<E\n|hash 1\n|E\nhash 00ff 12ab\n",
            "etcdscope 10 release=3.7 cuts=stall\n$ cat <<E\n|hash 1\n|E\n\n",
        ),
        (
            "+5000 $ get a\nhash 00ff 12ab\n",
            "etcdscope 10 release=3.5 cuts=drop\n+5000 $ get a\n\n",
        ),
    ] {
        assert_eq!(upgrade(stored).as_deref(), Some(upgraded));
        assert_eq!(upgrade(upgraded), None, "a second upgrade changes nothing");
    }
}

#[test]
fn script_without_a_header_gets_the_defaults_of_a_new_cluster() {
    let session = open("5s $ etcdctl put a 1\nend 6s\n");
    let config = session.world().config();
    assert_eq!(
        (config.flags.release, config.cuts_stall),
        (Release::V3_7, true)
    );
    assert_eq!(notice(&session), None);
}

#[test]
fn only_a_stored_header_may_leave_out_the_unit_of_a_duration() {
    let election = |version| {
        let script = Script::parse(&format!("etcdscope {version} release=3.7 election=1500\n"));
        script
            .map(|script| script.config.flags.election)
            .map_err(|error| error.to_string())
    };
    assert_eq!(election(9), Ok(Micros(1_500)));
    assert!(election(10).is_err_and(|error| error.ends_with("as in election=1500ms")));
}

const WITH_REJECTED_FAULT: &str = "release=3.7\n5s $ put a 1\n6s sim thaw infra2\n7s $ put b 1\n7s $ put c 1\nend 9s\n\
     branch other main 3 7s/0\n8s $ put d 1\nend 9s\n";

#[test]
fn input_that_no_longer_applies_is_listed_and_skipped() {
    let session = open(&format!("etcdscope 9 {WITH_REJECTED_FAULT}"));
    // The fork still lies between the two puts of its instant.
    assert_eq!(keys(&session), ["a", "b", "d"]);
    let notice = notice(&session).expect("the session has a notice");
    assert!(
        notice.contains("plays differently now. \"sim thaw infra2\" at 6 s was skipped: "),
        "{notice}"
    );
    assert_eq!(open(&session.script()).hash(), session.hash());
}

#[test]
fn rejected_input_in_a_current_script_is_an_error() {
    let error = Session::from_script(&format!("etcdscope 10 {WITH_REJECTED_FAULT}"));
    assert_eq!(error.map(drop).map_err(|error| error.line), Err(3));
}

#[test]
fn event_count_of_another_release_does_not_move_an_input_or_a_fork() {
    for count in [1, 1_000_000] {
        let session = open(&format!(
            "etcdscope 9 release=3.7\n5s/{count} $ put a 1\n7s $ put b 1\nend 9s\nbranch other main 1 6s/{count}\nend 6s\n"
        ));
        assert_eq!(
            Vec::from_iter(session.input_times()),
            [Micros::from_secs(5)]
        );
        assert_eq!(
            (session.now(), keys(&session)),
            (Micros::from_secs(6), vec!["a".to_owned()])
        );
    }
}

#[test]
fn link_names_the_first_command_whose_result_changed() {
    let mut session = ready_session();
    for line in [
        "etcdctl put a 1",
        "etcdctl member list",
        "etcdctl member list -w json",
    ] {
        run(&mut session, line);
    }
    let changed = open(&saved_by_earlier_release(&session, "members=5"));
    let earlier = changed.earlier_release().expect("the results differ");
    assert_eq!(
        earlier.first_changed_command.as_deref(),
        Some("etcdctl member list")
    );
    assert_eq!(notice(&open(&saved_by_earlier_release(&session, ""))), None);
}

#[test]
fn typed_lease_id_follows_the_command_that_returned_it() {
    let mut session = ready_session();
    run(
        &mut session,
        "etcdctl lease grant 600; etcdctl lease grant 700",
    );
    let leases = session.state().leases.leases;
    let second = leases
        .iter()
        .find(|lease| lease.ttl == 700)
        .expect("the lease exists");
    run(
        &mut session,
        &format!("etcdctl put a 1 --lease={}", second.id),
    );
    // Another start time changes every lease ID.
    let leases = open(&saved_by_earlier_release(&session, "unix=1800000000s"))
        .state()
        .leases
        .leases;
    assert!(leases.iter().all(|lease| lease.id != second.id));
    let with_keys = leases.iter().filter(|lease| !lease.keys.is_empty());
    assert_eq!(Vec::from_iter(with_keys.map(|lease| lease.ttl)), [700]);
}

#[test]
fn unknown_lease_id_in_an_old_script_stands_for_the_only_unnamed_lease() {
    let grant = "etcdscope 9 release=3.7\n5s $ lease grant 600\n";
    let granted = open(&format!("{grant}end 6s\n"))
        .state()
        .leases
        .leases
        .remove(0)
        .id;
    let other = u64::from_str_radix(&granted, 16).expect("the ID is in hex") + 9;
    let keys_after = |more: &str, id: u64| {
        keys(&open(&format!(
            "{grant}{more}7s $ put a 1 --lease={id:x}\nend 8s\n"
        )))
    };
    assert_eq!(keys_after("", other), ["a"]);
    let corrected = format!("6s $ lease timetolive {granted}\n");
    assert!(keys_after(&corrected, other).is_empty(), "the ID is a typo");
    assert!(
        keys_after("6s $ lease grant 700\n", other).is_empty(),
        "either lease may be meant"
    );
    assert!(
        keys_after("", 0x694d_77aa_9e38_260f).is_empty(),
        "the ID is from another cluster"
    );
}

#[test]
fn old_script_still_asks_for_a_file_that_it_needs() {
    let script = format!("etcdscope 3\n0s borrow a.db 3 {}\nend 1s\n", "0".repeat(64));
    let mut playback = Playback::new(&script).expect("the script parses");
    assert!(playback.play_next_events(u64::MAX).is_err());
}
