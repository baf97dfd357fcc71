//! Hints for membership commands and `snapshot restore`: a name used as an ID, steps in the wrong
//! order, and how to use a restored data directory.

use super::invocation::{Invocation, display_bytes, make_hint};
use crate::view::{Hint, HintKind};
use ctl::flags::Value;
use etcd::{
    Quirks,
    api::{self, Error, Request, Response},
};
use sim::{Config, MembershipState, Node, Power, normalized_host_port};
use units::NodeId;

/// How many of etcd's tutorial members (`infra1`, `infra2`, …) are tried when looking for an unused
/// peer URL to suggest.
const CANDIDATE_MEMBER_COUNT: u32 = 5;

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    match invocation.subcommand_path() {
        "snapshot restore" => return restored_snapshot_hint(invocation),
        "move-leader" if invocation.stderr.contains("no leader endpoint given") => {
            return leader_endpoint_hint(invocation);
        }
        _ => {}
    }
    if invocation.stderr.contains("parsing \"") && invocation.request().is_none() {
        return member_name_hint(invocation);
    }
    if invocation.subcommand_path() != "member add" {
        return None;
    }
    if invocation.stderr.contains("member peer urls not provided") {
        return missing_peer_url_hint(invocation);
    }
    match invocation.last_error() {
        Some(Error::Unhealthy) => hint_to_remove_dead_member(invocation),
        Some(_) => None,
        None => unstarted_member_hint(invocation),
    }
}

/// Returns a hint if none of the `--endpoints` belongs to this cluster, as in a command copied from
/// elsewhere.
pub(super) fn foreign_endpoints_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let Value::List(endpoints) = invocation.flags.as_ref()?.value("endpoints")? else {
        return None;
    };
    let strip_scheme = |bytes: &Vec<u8>| {
        let text = String::from_utf8_lossy(bytes).into_owned();
        let (_, address) = text.split_once("://").unwrap_or(("", &text));
        address.to_owned()
    };
    let endpoints: Vec<String> = endpoints.iter().map(strip_scheme).collect();
    let world = invocation.scene.world();
    let is_known = |text: &String| text.is_empty() || world.member_at(text).is_some();
    let argv = without_endpoints(invocation.argv).filter(|_| !endpoints.iter().any(is_known))?;
    make_hint(
        HintKind::Foreign(endpoints.join(", ")),
        invocation.format_line(&argv),
    )
}

/// Returns the arguments without `--endpoints` and its value, or `None` if the flag is absent.
pub(super) fn without_endpoints(argv: &[Vec<u8>]) -> Option<Vec<Vec<u8>>> {
    let mut argv = argv.to_vec();
    let index = argv
        .iter()
        .position(|arg| arg.starts_with(b"--endpoints"))?;
    let has_separate_value = argv[index] == b"--endpoints";
    argv.drain(index..=index + usize::from(has_separate_value && index + 1 < argv.len()));
    Some(argv)
}

/// Returns a hint if a member name was given where a member ID is required.
fn member_name_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let id_subcommands = [
        "member remove",
        "member update",
        "member promote",
        "move-leader",
    ];
    let typed = invocation
        .arg(0)
        .filter(|_| id_subcommands.contains(&invocation.subcommand_path()))?;
    let mut members = invocation.state.members.iter();
    let (id, _) = members.find(|(_, member)| member.name == typed)?;
    let argv = invocation.argv_with_positional_replaced(0, Some(id.to_string().as_bytes()))?;
    make_hint(HintKind::MemberName(typed), invocation.format_line(&argv))
}

/// Returns a hint that names the leader and reruns the command against its client address.
fn leader_endpoint_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let world = invocation.scene.world();
    let leader = world.node(world.leader()?)?.member();
    let mut argv = without_endpoints(invocation.argv).unwrap_or_else(|| invocation.argv.to_vec());
    // A flag may be appended, and a member ID never starts with a dash.
    argv.retain(|arg| arg != b"--");
    let (session, endpoint) = (invocation.session, normalized_host_port(&leader.client_url));
    let line = invocation.format_line(&argv);
    make_hint(
        HintKind::AskLeader(leader.name.clone()),
        line.map(|line| session.command_with_endpoints(&invocation.shell.name, &line, &endpoint)),
    )
}

/// Returns a hint that adds `--peer-urls` with the first unused peer URL of the tutorial cluster.
fn missing_peer_url_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let used = |url: &String| {
        let mut all = invocation.state.members.iter();
        all.any(|(_, member)| member.peer_urls.contains(url))
    };
    let mut series =
        (1..=CANDIDATE_MEMBER_COUNT).map(|number| Config::tutorial_member(number).peer_url);
    let free = series.find(|series| !used(series))?;
    make_hint(
        HintKind::PeerUrl,
        invocation.line_with_flag(&format!("--peer-urls={free}")),
    )
}

fn member_name(node: &Node) -> String {
    node.member().name.clone()
}

/// Returns a hint if `member add` failed because a dead member still counts as a voter and must be
/// removed first.
fn hint_to_remove_dead_member(invocation: &Invocation<'_>) -> Option<Hint> {
    let world = invocation.scene.world();
    let voters = &invocation.state.configuration().voters.incoming;
    let is_voter = |node: &&Node| voters.contains(&node.identity().id);
    let up = |node: &&Node| node.power() == Power::Up;
    let up = world.nodes().filter(is_voter).filter(up).count();
    let dead =
        |node: &&Node| node.power() == Power::Down && node.membership() != MembershipState::Waiting;
    let mut dead = world.nodes().filter(is_voter).filter(dead);
    let (node, None) = (dead.next()?, dead.next()) else {
        return None;
    };
    let (up, voters) = (u32::try_from(up).ok()?, u32::try_from(voters.len()).ok()?);
    let can_add = |voters| {
        up >= Quirks::for_release(invocation.scene.release()).healthy_voters_needed_to_add(voters)
    };
    // A removal needs a quorum too.
    if can_add(voters) || !can_add(voters - 1) || up <= voters / 2 {
        return None;
    }
    let line = format!("etcdctl member remove {}", node.identity().id);
    make_hint(HintKind::DeadFirst(member_name(node)), Some(line))
}

/// Returns a hint to start a newly added member, with a warning if the cluster has no quorum until
/// then.
fn unstarted_member_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let (Request::MemberAdd(request), Response::MemberAdd(response)) =
        (invocation.request()?, invocation.response()?)
    else {
        return None;
    };
    let name = invocation.arg(0)?;
    let member = response.member.as_ref()?;
    let world = invocation.scene.world();
    let started = world
        .member_index(NodeId(member.id))
        .and_then(|member_index| world.node(member_index));
    if started.is_none_or(|started| started.membership() != MembershipState::Waiting) {
        return None;
    }
    let up = |member: &api::Member| {
        let node = world
            .member_index(NodeId(member.id))
            .and_then(|member_index| world.node(member_index));
        node.is_some_and(|node| {
            node.power() == Power::Up && node.membership() == MembershipState::Member
        })
    };
    let voters = response.members.iter().filter(|member| !member.is_learner);
    let (voter_count, up) = (
        voters.clone().count(),
        voters.filter(|voter| up(voter)).count(),
    );
    let quorum = voter_count / 2 + 1;
    let is_waiting = |node: &&Node| node.membership() == MembershipState::Waiting;
    // If several members are waiting to start, the peer URL selects this one.
    let url = member.peer_urls.first();
    let url = url.filter(|_| world.nodes().filter(is_waiting).count() > 1);
    let url = url.map_or_else(String::new, |url| format!(" {url}"));
    let stale = started.filter(|node| node.has_stale_data());
    let wipe = stale.map(|node| format!("sim disk {} wipe && ", member_name(node)));
    let line = Some(format!("{}sim start {name}{url}", wipe.unwrap_or_default()));
    if up < quorum && !request.is_learner {
        return make_hint(HintKind::Unstarted(name, quorum, up), line);
    }
    make_hint(HintKind::FirstStart(name), line)
}

/// Returns a hint for starting etcd from a data directory that `snapshot restore` has just created.
fn restored_snapshot_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let value = |flag: &str| {
        let value = invocation.flags.as_ref()?.value(flag)?;
        Some(value.to_string()).filter(|text| !text.is_empty())
    };
    let directory = value("data-dir").or_else(|| Some(format!("{}.etcd", value("name")?)))?;
    let is_single_member = value("initial-cluster").is_none_or(|text| !text.contains(','))
        && value("wal-dir").is_none();
    let exists = invocation.scene.files.is_dir(directory.as_bytes());
    let line =
        invocation.format_line(&["sim", "boot", &directory].map(|text| text.as_bytes().to_vec()));
    let succeeded = invocation.exit_code == Some(0)
        && invocation.args().len() == 1
        && !invocation.is_flag_set("help");
    let fresh = exists && is_single_member && succeeded;
    if let Some(kubelet) = invocation.scene.kubelet.as_ref().filter(|_| fresh) {
        let directory = invocation
            .session
            .resolve_path(&invocation.shell.name, &directory);
        let (current_directory, manifest) = kubelet.etcd_data_dir_and_manifest()?;
        let line = format!("sed -i 's#path: {current_directory}$#path: {directory}#' {manifest}");
        return (current_directory != directory)
            .then(|| make_hint(HintKind::Manifest(directory), Some(line)))?;
    }
    fresh.then(|| {
        make_hint(
            HintKind::Restored(display_bytes(directory.as_bytes())),
            line,
        )
    })?
}
