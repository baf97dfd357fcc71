//! Members by the wrong name or in the wrong order, and what a snapshot is restored to.

use super::case::{Case, and, text, told};
use crate::view::{Hint, Slip};
use ctl::flags::Value;
use etcd::{
    Manner,
    api::{self, Error, Request, Response},
};
use sim::{Config, Node, Power, Standing, address};
use units::NodeId;

/// Members of the tutorial's series whose addresses are ports.
const SERIES: u32 = 5;

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    match case.path() {
        "snapshot restore" => return restored(case),
        "move-leader" if case.complaint.contains("no leader endpoint given") => {
            return ask_leader(case);
        }
        _ => {}
    }
    if case.complaint.contains("parsing \"") && case.request().is_none() {
        return name(case);
    }
    if case.path() != "member add" {
        return None;
    }
    if case.complaint.contains("member peer urls not provided") {
        return peer_url(case);
    }
    match case.refusal() {
        Some(Error::Unhealthy) => dead_first(case),
        Some(_) => None,
        None => unstarted(case),
    }
}

/// Endpoints of another cluster, as a text has them.
pub(super) fn foreign(case: &Case<'_>) -> Option<Hint> {
    let Value::List(typed) = case.flags.as_ref()?.value("endpoints")? else {
        return None;
    };
    let bare = |bytes: &Vec<u8>| {
        let text = String::from_utf8_lossy(bytes).into_owned();
        let (_, address) = text.split_once("://").unwrap_or(("", &text));
        address.to_owned()
    };
    let typed: Vec<String> = typed.iter().map(bare).collect();
    let world = case.scene.world();
    let own = |text: &String| text.is_empty() || world.member_at(text).is_some();
    let words = without_endpoints(case.words).filter(|_| !typed.iter().any(own))?;
    told(Slip::Foreign(typed.join(", ")), case.line(&words))
}

/// The words without the flag that names endpoints; none where there is none.
pub(super) fn without_endpoints(words: &[Vec<u8>]) -> Option<Vec<Vec<u8>>> {
    let mut words = words.to_vec();
    let at = words
        .iter()
        .position(|word| word.starts_with(b"--endpoints"))?;
    let alone = words[at] == b"--endpoints";
    words.drain(at..=at + usize::from(alone && at + 1 < words.len()));
    Some(words)
}

/// A name where an id was wanted.
fn name(case: &Case<'_>) -> Option<Hint> {
    let ids = [
        "member remove",
        "member update",
        "member promote",
        "move-leader",
    ];
    let typed = case.arg(0).filter(|_| ids.contains(&case.path()))?;
    let mut members = case.state.members.iter();
    let (id, _) = members.find(|(_, member)| member.name == typed)?;
    let words = case.with_arg(0, Some(id.to_string().as_bytes()))?;
    told(Slip::MemberName(typed), case.line(&words))
}

/// The leader, by name and client address.
fn ask_leader(case: &Case<'_>) -> Option<Hint> {
    let world = case.scene.world();
    let leader = world.node(world.leader()?)?.member();
    let words = without_endpoints(case.words).unwrap_or_else(|| case.words.to_vec());
    let words = and(
        words,
        &format!("--endpoints={}", address(&leader.client_url)),
    );
    told(Slip::AskLeader(leader.name.clone()), case.line(&words))
}

/// The address of the next member, in the tutorial's series.
fn peer_url(case: &Case<'_>) -> Option<Hint> {
    let used = |url: &String| {
        let mut all = case.state.members.iter();
        all.any(|(_, member)| member.peer_urls.contains(url))
    };
    let mut series = (1..=SERIES).map(|number| Config::tutorial_member(number).peer_url);
    let free = series.find(|series| !used(series))?;
    told(Slip::PeerUrl, case.and(&format!("--peer-urls={free}")))
}

/// The name by which a member can be started or told from others.
fn called(node: &Node) -> String {
    node.member().name.clone()
}

/// A dead member still counts, so that none can be added until it is removed.
fn dead_first(case: &Case<'_>) -> Option<Hint> {
    let world = case.scene.world();
    let voters = &case.state.configuration().voters.incoming;
    let counts = |node: &&Node| voters.contains(&node.identity().id);
    let up = |node: &&Node| node.power() == Power::Up;
    let up = world.nodes().filter(counts).filter(up).count();
    let dead = |node: &&Node| node.power() == Power::Down && node.standing() != Standing::Waiting;
    let mut dead = world.nodes().filter(counts).filter(dead);
    let (node, None) = (dead.next()?, dead.next()) else {
        return None;
    };
    let (up, voters) = (u32::try_from(up).ok()?, u32::try_from(voters.len()).ok()?);
    let enough = |voters| up >= Manner::of(case.scene.release()).healthy_to_add(voters);
    if enough(voters) || !enough(voters - 1) {
        return None;
    }
    let line = format!("etcdctl member remove {}", node.identity().id);
    told(Slip::DeadFirst(called(node)), Some(line))
}

/// A member that was added, and perhaps nothing is written without it.
fn unstarted(case: &Case<'_>) -> Option<Hint> {
    let (Request::MemberAdd(asked), Response::MemberAdd(answer)) =
        (case.request()?, case.response()?)
    else {
        return None;
    };
    let name = case.arg(0)?;
    let member = answer.member.as_ref()?;
    let world = case.scene.world();
    let started = world
        .place_of(NodeId(member.id))
        .and_then(|place| world.node(place));
    if started.is_none_or(|started| started.standing() != Standing::Waiting) {
        return None;
    }
    let up = |member: &api::Member| {
        let node = world
            .place_of(NodeId(member.id))
            .and_then(|place| world.node(place));
        node.is_some_and(|node| node.power() == Power::Up && node.standing() == Standing::Member)
    };
    let voters = answer.members.iter().filter(|member| !member.is_learner);
    let (all, up) = (
        voters.clone().count(),
        voters.filter(|voter| up(voter)).count(),
    );
    let needed = all / 2 + 1;
    let waits = |node: &&Node| node.standing() == Standing::Waiting;
    // Of several, its address tells which one it is.
    let url = member.peer_urls.first();
    let url = url.filter(|_| world.nodes().filter(waits).count() > 1);
    let url = url.map_or_else(String::new, |url| format!(" {url}"));
    let stale = started.filter(|node| node.has_stale_data());
    let wipe = stale.map(|node| format!("sim disk {} wipe && ", called(node)));
    let line = Some(format!("{}sim start {name}{url}", wipe.unwrap_or_default()));
    if up < needed && !asked.is_learner {
        return told(Slip::Unstarted(name, needed, up), line);
    }
    told(Slip::FirstStart(name), line)
}

/// A restored folder, which no member uses yet.
fn restored(case: &Case<'_>) -> Option<Hint> {
    let value = |flag: &str| {
        let value = case.flags.as_ref()?.value(flag)?;
        Some(value.to_string()).filter(|text| !text.is_empty())
    };
    let folder = value("data-dir").or_else(|| Some(format!("{}.etcd", value("name")?)))?;
    let alone = value("initial-cluster").is_none_or(|text| !text.contains(','))
        && value("wal-dir").is_none();
    let there = case.scene.files.is_folder(folder.as_bytes());
    let line = case.line(&["sim", "boot", &folder].map(|text| text.as_bytes().to_vec()));
    let made = case.exit == Some(0) && case.args().len() == 1 && !case.is_set("help");
    let fresh = there && alone && made;
    if let Some(kubelet) = case.scene.kubelet.as_ref().filter(|_| fresh) {
        let folder = case.session.path_in(&case.shell.name, &folder);
        let (old, manifest) = kubelet.etcd_at()?;
        let line = format!("sed -i 's#path: {old}$#path: {folder}#' {manifest}");
        return (old != folder).then(|| told(Slip::Manifest(folder), Some(line)))?;
    }
    fresh.then(|| told(Slip::Restored(text(folder.as_bytes())), line))?
}
