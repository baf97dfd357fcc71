//! Runs Raft scenarios written in this project's own format: one command per line, followed by
//! expectations about the resulting state.
//!
//! ```text
//! members COUNT [voters 1,2] [learners 3] [index I] [window N] [apply-bytes N] [pre-vote]
//!         [check-quorum] [lease-reads] [two-queues] [step-down] [unchecked]
//!         [window-bytes N] [uncommitted-bytes N] [message-bytes N] [no-forwarding]
//! campaign ID              forget ID                 timeout ID TICKS
//! propose ID TEXT          beat ID                   silence ID
//! change ID [old|implicit|explicit] v2 l3 r4 u5      handover ID TO
//! ready IDS…               written IDS…              applied IDS…
//! deliver IDS… [only NAME] drop IDS… [only NAME]     settle [IDS…]
//! compact ID INDEX         snapshot ID TO            unreachable ID PEER
//! read ID NUMBER           arrived ID PEER           lost ID PEER
//!
//! expect ID saved TERM VOTE COMMIT    the last hard state produced by the last command
//! expect ID config TEXT               the last configuration applied by the last command
//! expect ID is ROLE TERM LEADER       the member's role, term and known leader
//! expect ID peer PEER TEXT            the leader's replication progress for a peer
//! expect ID disk TEXT, TEXT…          the log on the member's disk
//! ```
//!
//! Lines that start with `#` are comments. A role is `follower`, `precandidate`, `candidate` or
//! `leader`, followed by `+` for a voter or `-` for a non-voter.

use super::{
    cluster::{MemberSetup, ScenarioCluster, parse_conf_changes},
    print,
};
use raft::{
    ConfChange, Config, Configuration, EntryKind, Input, ReadContext, ReadOnly, Transition,
};
use units::{Index, NodeId};

/// The result of running a Raft scenario.
#[derive(Clone, Debug, Default)]
pub struct ScenarioOutcome {
    /// The number of expectations that were met.
    pub met: usize,
    /// A message, with its line number, for each unmet expectation and each invalid command.
    pub failures: Vec<String>,
    /// The cluster in its final state.
    pub stage: ScenarioCluster,
}

/// Parses and runs a whole scenario, checking each expectation.
pub fn run_scenario(text: &str) -> ScenarioOutcome {
    let mut outcome = ScenarioOutcome::default();
    for (number, line) in (1..).zip(text.lines()) {
        let args: Vec<&str> = line.split_whitespace().collect();
        match args.as_slice() {
            [] => {}
            [first, ..] if first.starts_with('#') => {}
            ["expect", id, kind, rest @ ..] => {
                let actual = id
                    .parse()
                    .ok()
                    .map(|id| format_actual_member_state(&outcome.stage, id, kind, rest));
                let expected = rest.join(" ");
                if actual.as_ref() == Some(&expected) {
                    outcome.met += 1;
                } else {
                    let actual = actual.unwrap_or_default();
                    outcome
                        .failures
                        .push(format!("line {number}: expected {expected}, got {actual}"));
                }
            }
            [command, rest @ ..] => {
                outcome.stage.clear_step_records();
                if run_command(&mut outcome.stage, command, rest).is_none() {
                    outcome
                        .failures
                        .push(format!("line {number}: invalid command"));
                }
            }
        }
    }
    outcome
}

/// Formats the state of member `id` that an `expect` line of kind `kind` refers to, in the
/// scenario's notation.
fn format_actual_member_state(
    cluster: &ScenarioCluster,
    id: u64,
    kind: &str,
    rest: &[&str],
) -> String {
    let Some(member) = cluster.member(id) else {
        return String::new();
    };
    let raft = &member.raft;
    match kind {
        "saved" => {
            let saved = cluster.saved.iter().rfind(|(member, _)| *member == id);
            saved.map_or_else(String::new, |(_, saved)| {
                format!("{} {} {}", saved.term.0, saved.vote.0, saved.commit.0)
            })
        }
        "config" => {
            let switched = cluster.switched.iter().rfind(|(member, _)| *member == id);
            switched.map_or_else(String::new, |(_, switched)| {
                print::format_configuration(switched)
            })
        }
        "is" => {
            let voter = raft.configuration().is_voter(raft.id());
            let role = format!("{:?}", raft.role()).to_lowercase();
            let voter_suffix = if voter { '+' } else { '-' };
            format!("{role}{voter_suffix} {} {}", raft.term().0, raft.leader().0)
        }
        "peer" => {
            let peer = rest.first().and_then(|id| id.parse().ok()).map(NodeId);
            let progress = peer.and_then(|peer| Some((peer, raft.progress(peer)?)));
            let text =
                progress.map(|(id, progress)| print::format_progress(id, progress, raft.config()));
            text.unwrap_or_default().replacen(": State", " ", 1)
        }
        "disk" if member.disk.is_empty() => format!("nothing after {}", member.floor.0),
        "disk" => {
            let entries: Vec<String> = member.disk.iter().map(print::format_entry).collect();
            entries.join(", ").replace("Entry", "")
        }
        _ => String::new(),
    }
}

fn run_command(cluster: &mut ScenarioCluster, command: &str, args: &[&str]) -> Option<()> {
    let ids = || args.iter().map_while(|arg| arg.parse::<u64>().ok());
    let one = ids().next();
    let two = || Some((one?, ids().nth(1)?));
    let only = args.iter().position(|arg| *arg == "only");
    let only = only.and_then(|index| args.get(index + 1).copied());
    match command {
        "members" => {
            let setup = parse_member_setup(args.get(1..)?)?;
            (0..one?).for_each(|_| cluster.add_member(&setup));
        }
        "campaign" => cluster.step(one?, Input::Campaign),
        "forget" => cluster.step(one?, Input::ForgetLeader),
        "timeout" => cluster.pin_election_timeout(two()?.0, u32::try_from(two()?.1).ok()?),
        "propose" => {
            let data = args.get(1).copied().unwrap_or_default().to_owned();
            cluster.propose(one?, EntryKind::Normal, data.into());
        }
        "change" => propose_conf_change(cluster, one?, args.get(1..)?),
        "beat" => cluster.tick(one?, |config| config.heartbeat_ticks),
        "silence" => cluster.tick(one?, |config| config.election_ticks),
        "handover" => cluster.step(one?, Input::Transfer(NodeId(two()?.1))),
        "ready" => ids().for_each(|id| cluster.process_ready(id)),
        "written" => ids().for_each(|id| cluster.process_append_job(id)),
        "applied" => ids().for_each(|id| cluster.process_apply_batch(id)),
        "deliver" => ids().for_each(|id| cluster.deliver(id, only, false)),
        "drop" => ids().for_each(|id| cluster.deliver(id, only, true)),
        "settle" => cluster.stabilize(&ids().collect::<Vec<_>>()),
        "read" => cluster.step(one?, Input::Read(ReadContext(two()?.1))),
        "arrived" => cluster.step(one?, Input::SnapshotSent(NodeId(two()?.1), true)),
        "lost" => cluster.step(one?, Input::SnapshotSent(NodeId(two()?.1), false)),
        "compact" => cluster.compact(one?, Index(two()?.1)),
        "snapshot" => cluster.send_snapshot(one?, two()?.1),
        "unreachable" => cluster.step(one?, Input::Unreachable(NodeId(two()?.1))),
        _ => return None,
    }
    Some(())
}

fn propose_conf_change(cluster: &mut ScenarioCluster, id: u64, args: &[&str]) {
    let changes = parse_conf_changes(&args.join(" "));
    let transition = match args.first() {
        Some(&"implicit") => Transition::Implicit,
        Some(&"explicit") => Transition::Explicit,
        _ => Transition::Auto,
    };
    let v1_change = changes.first().filter(|_| args.first() == Some(&"old"));
    if let Some(only) = v1_change {
        cluster.propose(id, EntryKind::ConfChange, only.to_bytes());
    } else {
        let change = ConfChange {
            transition,
            changes,
        };
        cluster.propose(id, EntryKind::ConfChangeV2, change.to_bytes());
    }
}

fn parse_member_setup(args: &[&str]) -> Option<MemberSetup> {
    let mut setup = MemberSetup {
        config: Config {
            election_ticks: 3,
            pre_vote: false,
            check_quorum: false,
            message_bytes_max: usize::MAX,
            apply_bytes_max: usize::MAX,
            inflight_max: usize::MAX,
            ..Config::default()
        },
        ..MemberSetup::default()
    };
    let config = &mut setup.config;
    let mut args = args.iter();
    while let Some(arg) = args.next() {
        match *arg {
            "voters" => {
                setup.configuration = Configuration::from_voters(parse_id_list(args.next()?));
            }
            "learners" => setup.configuration.learners = parse_id_list(args.next()?),
            "index" => setup.index = args.next()?.parse().ok()?,
            "window" => config.inflight_max = args.next()?.parse().ok()?,
            "apply-bytes" => config.apply_bytes_max = args.next()?.parse().ok()?,
            "pre-vote" => config.pre_vote = true,
            "check-quorum" => config.check_quorum = true,
            "lease-reads" => config.read_only = ReadOnly::LeaseBased,
            "two-queues" => config.async_storage = true,
            "step-down" => config.step_down_on_removal = true,
            "window-bytes" => config.inflight_bytes_max = args.next()?.parse().ok()?,
            "uncommitted-bytes" => config.uncommitted_bytes_max = args.next()?.parse().ok()?,
            "message-bytes" => config.message_bytes_max = args.next()?.parse().ok()?,
            "no-forwarding" => config.forward_proposals = false,
            "unchecked" => config.validate_changes = false,
            _ => return None,
        }
    }
    Some(setup)
}

fn parse_id_list(text: &str) -> Vec<NodeId> {
    let ids = text.split(',').filter_map(|part| part.parse().ok());
    ids.map(NodeId).collect()
}
