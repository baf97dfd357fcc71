//! Tests for `sim rule`, which disables or enables a Raft rule on all members at once and is
//! recorded like any other input.

use etcd::Server;
use raft::Rules;
use session::{Seek, script::Playback, script::Style};

use super::*;

/// Returns, for each running member, whether the rule called `name` is enabled.
fn rule_enabled_per_member(session: &Session, name: &str) -> Vec<bool> {
    let (_, rule) = Rules::ALL
        .iter()
        .find(|(known, _)| *known == name)
        .expect("the rule exists");
    let rafts = session.world().nodes().filter_map(|node| node.server());
    rafts
        .map(Server::raft)
        .map(|raft| *rule(&mut raft.config().rules.clone()))
        .collect()
}

#[test]
fn every_raft_rule_can_be_disabled_and_enabled_again() {
    let mut session = ready_session();
    for (name, _) in Rules::ALL {
        assert_eq!(rule_enabled_per_member(&session, name), [true; 3], "{name}");
        assert_eq!(session.cluster().rules_off, [""; 0], "{name}");
        assert_eq!(stdout_of(&mut session, &format!("sim rule {name} off")), "");
        assert_eq!(
            rule_enabled_per_member(&session, name),
            [false; 3],
            "{name}"
        );
        assert_eq!(session.cluster().rules_off, [*name]);
        let listed = stdout_of(&mut session, "sim rules");
        let state = |line: &str| line.starts_with(name) && line.ends_with("off");
        assert_eq!(
            listed.lines().filter(|line| state(line)).count(),
            1,
            "{listed}"
        );
        assert_eq!(listed.matches("off").count(), 1, "{listed}");
        assert_eq!(stdout_of(&mut session, &format!("sim rule {name} on")), "");
    }
}

#[test]
fn invalid_sim_rule_commands_print_an_error() {
    let mut session = ready_session();
    for (line, expected) in [
        (
            "sim rule check-log-match on",
            "check-log-match is already enabled",
        ),
        (
            "sim rule gravity off",
            "there is no rule gravity. Run sim rules",
        ),
        ("sim rule check-log-match", "usage: sim rule"),
    ] {
        let error = stderr_of(&mut session, line);
        assert!(error.contains(expected), "{line}: {error}");
    }
    let unknown_rule = Input::Fault(Fault::Rule {
        rule: Rules::ALL.len(),
        on: false,
    });
    assert!(session.apply_input(unknown_rule).is_err());
}

#[test]
fn disabled_rule_survives_a_restart_and_is_undone_by_a_rewind() {
    let mut session = ready_session();
    advance(&mut session, Micros::from_ms(300));
    let (before, hash) = (session.now(), session.hash());
    advance(&mut session, Micros::from_ms(300));
    stdout_of(&mut session, "sim rule commit-own-term-only off");
    stdout_of(&mut session, "sim kill infra2");
    assert_eq!(
        rule_enabled_per_member(&session, "commit-own-term-only"),
        [false; 2]
    );
    stdout_of(&mut session, "sim restart infra2");
    assert_eq!(
        rule_enabled_per_member(&session, "commit-own-term-only"),
        [false; 3]
    );
    session
        .seek(Seek::To(before))
        .expect("the earlier time is in the history");
    assert_eq!(
        rule_enabled_per_member(&session, "commit-own-term-only"),
        [true; 3]
    );
    assert_eq!(
        (session.cluster().rules_off.len(), session.hash()),
        (0, hash)
    );
    session
        .seek(Seek::Now)
        .expect("seeking to the present succeeds");
    assert_eq!(session.cluster().rules_off, ["commit-own-term-only"]);
}

#[test]
fn disabled_rule_is_replayed_from_journal_and_script() {
    let mut session = ready_session();
    stdout_of(&mut session, "sim rule confirm-reads off");
    stdout_of(&mut session, "put a 1");
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
    assert_eq!(replayed.cluster().rules_off, ["confirm-reads"]);
    for style in [Style::Readable, Style::Short] {
        let text = session
            .to_script()
            .expect("the session has its full history")
            .to_text(style);
        assert!(text.contains("sim rule confirm-reads off"), "{text}");
        let mut playback = Playback::new(&text).expect("the script parses");
        while !playback
            .play_next_events(10_000)
            .expect("the script replays")
        {}
        assert!(!playback.has_hash_mismatch());
        assert_eq!(playback.into_session().hash(), session.hash());
    }
    let mut config = Config::tutorial();
    config.flags.rules.confirm_reads = false;
    let session = Session::with_ready_cluster(config);
    assert_eq!(session.cluster().rules_off, ["confirm-reads"]);
}

#[test]
fn disabling_each_rule_gives_a_distinct_state_hash() {
    let mut session = ready_session();
    let mut hashes = vec![session.hash()];
    for rule in 0..Rules::ALL.len() {
        let mut world = session.world().clone();
        world
            .fault(&Fault::Rule { rule, on: false })
            .expect("the rule is enabled");
        hashes.push(world.hash());
    }
    let count = hashes.len();
    hashes.sort_unstable();
    hashes.dedup();
    assert_eq!(hashes.len(), count);
    advance(&mut session, Micros(1));
}
