//! Checks the flags with which an added member is started, as etcd does before it joins a cluster
//! (`ServerConfig.VerifyJoinExisting`, `membership.ValidateClusterAndAssignIDs`).

use super::{Word, etcd_line};
use crate::view::BadJoin;
use sim::{Fault, Node, ProcessFault, Standing, World};

/// What etcd uses without `--initial-advertise-peer-urls`.
const DEFAULT_PEER_URL: &str = "http://localhost:2380";

/// Checks a line that was parsed as `word`. Lines that start no added member pass, and so does
/// `sim start`, which stands for the right flags.
pub(crate) fn check_join(line: &str, word: &Word, world: &World) -> Result<(), BadJoin> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let Some(name) = joining(word, world).filter(|_| !words.starts_with(&["sim", "start"])) else {
        return Ok(());
    };
    // `sim restart` and goreman reuse the flags that the machine had before.
    let flags = words.strip_prefix(&["etcd"]).and_then(etcd_line::flags);
    let value = |flag| etcd_line::value(flags.as_deref()?, flag);
    if value("initial-cluster-state") != Some("existing") {
        return Err(BadJoin::NewCluster(name));
    }
    let peer = value("initial-advertise-peer-urls").unwrap_or(DEFAULT_PEER_URL);
    let alone = format!("{name}={peer}");
    let cluster = value("initial-cluster").unwrap_or(&alone);
    mismatch(&name, peer, cluster, world)
        .map_or(Ok(()), |error| Err(BadJoin::Rejected(name, error)))
}

/// The name of the added member that `word` starts for the first time.
#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "no other word starts a member"
)]
fn joining(word: &Word, world: &World) -> Option<String> {
    let is_waiting = |node: &&Node| node.standing() == Standing::Waiting;
    let place = match word {
        Word::Start(place) | Word::Restart(place) => *place,
        Word::Faults(faults) => match faults.first()? {
            Fault::Process(place, ProcessFault::Restart | ProcessFault::StopAndStart) => *place,
            Fault::Start { name, .. } => {
                return world.nodes().find(is_waiting).map(|_| name.clone());
            }
            _ => return None,
        },
        _ => return None,
    };
    // A machine that never ran has no old flags. The world rejects that start itself.
    let member = world.node(place).filter(is_waiting)?.member();
    (!member.client_url.is_empty()).then(|| member.name.clone())
}

/// etcd's error if `--initial-cluster` does not describe the running cluster.
fn mismatch(name: &str, peer: &str, cluster: &str, world: &World) -> Option<String> {
    let given: Vec<(&str, &str)> = cluster
        .split(',')
        .filter_map(|one| one.split_once('='))
        .collect();
    let Some((_, own)) = given.iter().find(|(member, _)| *member == name) else {
        return Some(format!(
            "couldn't find local name \"{name}\" in the initial cluster configuration"
        ));
    };
    if !is_same_url(own, peer) {
        return Some(format!(
            "--initial-cluster has {name}={own} but missing from --initial-advertise-peer-urls={peer}"
        ));
    }
    let members = world
        .nodes()
        .filter(|node| node.standing() != Standing::Removed);
    let members: Vec<&Node> = members.collect();
    if members.len() != given.len() {
        return Some("error validating peerURLs: member count is unequal".to_owned());
    }
    let is_given = |node: &Node| {
        given
            .iter()
            .any(|(_, url)| is_same_url(url, &node.member().peer_url))
    };
    let missing = members.into_iter().find(|node| !is_given(node))?;
    Some(format!(
        "error validating peerURLs: PeerURLs: no match found for existing member ({}, [{}])",
        missing.identity().id,
        missing.member().peer_url
    ))
}

/// etcd resolves host names before it compares URLs.
fn is_same_url(one: &str, other: &str) -> bool {
    let resolve = |url: &str| url.replace("//localhost:", "//127.0.0.1:");
    resolve(one) == resolve(other)
}
