//! Checks the flags with which an added member is started, as etcd does before it joins a cluster
//! (`ServerConfig.VerifyJoinExisting`, `membership.ValidateClusterAndAssignIDs`).

use super::{EtcdFlags, SimCommand};
use crate::view::JoinError;
use sim::{Fault, MembershipState, Node, ProcessFault, World};

/// etcd's default for `--initial-advertise-peer-urls`.
const DEFAULT_PEER_URL: &str = "http://localhost:2380";

/// Checks the cluster flags of a command that starts a newly added member. `line` is the command's
/// text and `command` is the parsed form. All other commands pass, and so does `sim start`, which
/// implies the right flags.
pub(crate) fn check_join_flags(
    line: &str,
    command: &SimCommand,
    world: &World,
) -> Result<(), JoinError> {
    let args: Vec<&str> = line.split_whitespace().collect();
    let Some(name) =
        joining_member_name(command, world).filter(|_| !args.starts_with(&["sim", "start"]))
    else {
        return Ok(());
    };
    // `sim restart` and goreman reuse the flags that the machine had before.
    let flags = EtcdFlags::from_line(line);
    let value = |flag| flags.as_ref()?.value(flag);
    if value("initial-cluster-state") != Some("existing") {
        return Err(JoinError::NewCluster(name));
    }
    let peer = value("initial-advertise-peer-urls").unwrap_or(DEFAULT_PEER_URL);
    let default_cluster = format!("{name}={peer}");
    let cluster = value("initial-cluster").unwrap_or(&default_cluster);
    initial_cluster_error(&name, peer, cluster, world)
        .map_or(Ok(()), |error| Err(JoinError::Rejected(name, error)))
}

/// Returns the name of the newly added member that `command` starts for the first time, if any.
#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "no other command starts a member"
)]
fn joining_member_name(command: &SimCommand, world: &World) -> Option<String> {
    let is_waiting = |node: &&Node| node.membership() == MembershipState::Waiting;
    let member_index = match command {
        SimCommand::Start(member_index) | SimCommand::Restart(member_index) => *member_index,
        SimCommand::Faults(faults) => match faults.first()? {
            Fault::Process(member_index, ProcessFault::Restart | ProcessFault::StopAndStart) => {
                *member_index
            }
            Fault::Start { name, .. } => {
                return world.nodes().find(is_waiting).map(|_| name.clone());
            }
            _ => return None,
        },
        _ => return None,
    };
    // A machine that never ran has no previous flags. The simulation rejects that start itself.
    let member = world.node(member_index).filter(is_waiting)?.member();
    (!member.client_url.is_empty()).then(|| member.name.clone())
}

/// Returns the error that etcd prints if `--initial-cluster` does not describe the running cluster.
fn initial_cluster_error(name: &str, peer: &str, cluster: &str, world: &World) -> Option<String> {
    let initial_members: Vec<(&str, &str)> = cluster
        .split(',')
        .filter_map(|entry| entry.split_once('='))
        .collect();
    let Some((_, own_url)) = initial_members.iter().find(|(member, _)| *member == name) else {
        return Some(format!(
            "couldn't find local name \"{name}\" in the initial cluster configuration"
        ));
    };
    if !is_same_url(own_url, peer) {
        return Some(format!(
            "--initial-cluster has {name}={own_url} but missing from --initial-advertise-peer-urls={peer}"
        ));
    }
    let members = world
        .nodes()
        .filter(|node| node.membership() != MembershipState::Removed);
    let members: Vec<&Node> = members.collect();
    if members.len() != initial_members.len() {
        return Some("error validating peerURLs: member count is unequal".to_owned());
    }
    let is_listed = |node: &Node| {
        initial_members
            .iter()
            .any(|(_, url)| is_same_url(url, &node.member().peer_url))
    };
    let missing = members.into_iter().find(|node| !is_listed(node))?;
    Some(format!(
        "error validating peerURLs: PeerURLs: no match found for existing member ({}, [{}])",
        missing.identity().id,
        missing.member().peer_url
    ))
}

/// Compares two URLs, treating `localhost` as `127.0.0.1`, because etcd resolves host names before
/// it compares them.
fn is_same_url(one: &str, other: &str) -> bool {
    let resolve = |url: &str| url.replace("//localhost:", "//127.0.0.1:");
    resolve(one) == resolve(other)
}
