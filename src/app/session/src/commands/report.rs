//! Reports on the simulation: the events that faults caused, and the output of commands such as
//! `sim status`.

use crate::{
    analysis,
    task::Task,
    view::{Diagnostic, FaultEvent, Remedy},
};
use raft::{Role, Rules};
use sim::{Delay, Exit, Fault, MembershipState, Node, Packet, Power, ProcessFault, World};

use super::{
    format_clock_offset, format_delay, format_drift, format_duration, format_percent, format_time,
};

/// Returns the event that announces the just-applied `faults` in every shell. `had_machine_faults`
/// says whether any machine had a clock or disk fault before they were applied.
pub(crate) fn fault_event(faults: &[Fault], world: &World, had_machine_faults: bool) -> FaultEvent {
    let name = |member_index: &usize| owned_member_name(world, *member_index);
    match faults.first() {
        Some(Fault::HealAll) if had_machine_faults => FaultEvent::EverythingHealed,
        // No machine had a fault, so only links can have been healed.
        None | Some(Fault::HealAll) => FaultEvent::LinksHealed,
        Some(Fault::Process(member, what)) => match what {
            ProcessFault::Kill => FaultEvent::Killed(name(member)),
            ProcessFault::Stop => stop_event(world, name(member), *member),
            ProcessFault::StopAndStart if world.is_stopping(*member) => {
                FaultEvent::Restarted(name(member))
            }
            ProcessFault::LoseTail => FaultEvent::PowerLost(name(member)),
            ProcessFault::Restart | ProcessFault::StopAndStart => {
                start_event(world, name(member), Some(*member))
            }
            ProcessFault::ForceNewCluster => {
                let exit = world.node(*member).and_then(Node::exit);
                let exited = exit.map(|exit| exit_event(world, *member, exit));
                exited.unwrap_or_else(|| FaultEvent::Forced(name(member)))
            }
            ProcessFault::Freeze => FaultEvent::Frozen(name(member)),
            ProcessFault::Thaw => FaultEvent::Resumed(name(member)),
            ProcessFault::TimeoutNow => FaultEvent::TimedOut(name(member)),
        },
        Some(Fault::Machine(member, what)) => FaultEvent::Machine(name(member), *what),
        Some(Fault::Link { from, to, what }) => FaultEvent::Link {
            from: name(from),
            to: name(to),
            both: faults.len() > 1,
            what: *what,
        },
        Some(Fault::Start { name, .. }) => {
            start_event(world, name.clone(), member_index_by_name(world, name))
        }
        Some(Fault::Isolate(member)) => FaultEvent::Isolated(name(member)),
        Some(Fault::Partition(groups)) => {
            let all: Vec<String> = (0..world.nodes().len()).map(|index| name(&index)).collect();
            FaultEvent::Partitioned(partition_group_names(groups, &all))
        }
        Some(Fault::Message { id, act }) => {
            let packet = world.packets().into_iter().find(|packet| packet.id == *id);
            FaultEvent::Message {
                id: *id,
                message: packet.map_or("", analysis::packet_name),
                from: packet.map_or_else(String::new, |packet| name(&packet.from)),
                to: packet.map_or_else(String::new, |packet| name(&packet.to)),
                act: *act,
            }
        }
        Some(Fault::Rule { rule, on }) => FaultEvent::Rule {
            name: Rules::ALL.get(*rule).map_or("", |(name, _)| name),
            on: *on,
        },
    }
}

/// Returns the event for a graceful stop. In sessions recorded by older versions, a stop kills the
/// process instead.
fn stop_event(world: &World, name: String, member_index: usize) -> FaultEvent {
    match world.node(member_index).and_then(Node::exit) {
        Some(Exit::Killed) => FaultEvent::Killed(name),
        _ => FaultEvent::Stopped(name),
    }
}

/// Returns the event for a member start, which is an exit event if the process exited immediately.
fn start_event(world: &World, name: String, member_index: Option<usize>) -> FaultEvent {
    let exit = member_index
        .and_then(|member_index| Some((member_index, world.node(member_index)?.exit()?)));
    match exit {
        Some((member_index, exit)) => exit_event(world, member_index, exit),
        None => FaultEvent::Started(name),
    }
}

/// Returns the event for a member process that exited by itself.
pub(crate) fn exit_event(world: &World, member: usize, exit: Exit) -> FaultEvent {
    let member = owned_member_name(world, member);
    FaultEvent::Exited { member, exit }
}

/// Returns a diagnostic that explains why a member exited right after starting, and how to fix
/// that. Returns `None` unless the first of `faults` started such a member.
#[expect(
    clippy::wildcard_enum_match_arm,
    reason = "no other fault starts a process"
)]
pub(crate) fn start_failure_diagnostic(faults: &[Fault], world: &World) -> Option<Diagnostic> {
    let member = match faults.first()? {
        Fault::Process(
            member,
            ProcessFault::Restart | ProcessFault::StopAndStart | ProcessFault::ForceNewCluster,
        ) => *member,
        Fault::Start { name, .. } => member_index_by_name(world, name)?,
        _ => return None,
    };
    let (name, exit) = (
        owned_member_name(world, member),
        world.node(member)?.exit()?,
    );
    Some(match Task::from_config(world.config()) {
        Some(_) => Diagnostic::ExitedInChallenge(name, exit),
        None if world.node(member)?.has_stale_data() => Diagnostic::StaleData(name, exit),
        None => Diagnostic::Exited(name, exit),
    })
}

/// Returns the index of the member called `name`, skipping removed members that had the same name.
fn member_index_by_name(world: &World, name: &str) -> Option<usize> {
    let mut nodes = world.nodes();
    nodes.position(|node| {
        node.member().name == name && node.membership() != MembershipState::Removed
    })
}

/// Converts the groups of a partition from member indexes to names. Members that are in no group
/// form one more group.
fn partition_group_names(groups: &[Vec<usize>], names: &[String]) -> Vec<Vec<String>> {
    let listed: Vec<usize> = groups.iter().flatten().copied().collect();
    let rest: Vec<usize> = (0..names.len())
        .filter(|member_index| !listed.contains(member_index))
        .collect();
    let group = |indexes: &Vec<usize>| {
        indexes
            .iter()
            .filter_map(|member_index| names.get(*member_index).cloned())
            .collect()
    };
    let groups = groups.iter().chain(Some(&rest));
    groups
        .filter(|group| !group.is_empty())
        .map(group)
        .collect()
}

/// Returns the output of `sim status`: a table of the members, followed by the active link and
/// machine faults.
pub(crate) fn format_status(world: &World) -> String {
    let mut rows =
        vec![["MEMBER", "ROLE", "TERM", "COMMIT", "REVISION", "CLIENTS"].map(String::from)];
    for node in world.nodes() {
        let role = match (
            node.power(),
            node.server().map(|server| server.raft().role()),
        ) {
            (Power::Down, _) if node.membership() == MembershipState::Removed => "removed",
            (Power::Down, _) if node.membership() == MembershipState::Waiting => "added",
            (Power::Down, _) | (Power::Up, None) => "down",
            (Power::Frozen, _) => "frozen",
            (Power::Up, Some(Role::Leader)) => "leader",
            (Power::Up, Some(Role::Follower)) if is_learner(node) => "learner",
            (Power::Up, Some(Role::Follower)) => "follower",
            (Power::Up, Some(Role::Candidate)) => "candidate",
            (Power::Up, Some(Role::PreCandidate)) => "pre-candidate",
        };
        let number =
            |value: Option<u64>| value.map_or_else(|| "-".to_owned(), |value| value.to_string());
        let raft = node.server().map(etcd::Server::raft);
        rows.push([
            node.member().name.clone(),
            role.to_owned(),
            number(raft.map(|raft| raft.term().0)),
            number(raft.map(|raft| raft.log().committed().0)),
            node.state().store.revision().to_string(),
            node.member().client_url.clone(),
        ]);
    }
    let mut text = format_table(&rows);
    for (from, to, link) in world.links() {
        let ends = format!("{} > {}", member_name(world, from), member_name(world, to));
        if let Some(since) = link.cut_since {
            text += &format!("cut: {ends} since {} s\n", format_time(since));
        }
        if link.loss_ppm > 0 {
            text += &format!("loss: {ends} {}\n", format_percent(link.loss_ppm));
        }
        if link.delay != Delay::default() {
            text += &format!("delay: {ends} {}\n", format_delay(link.delay));
        }
        if link.duplicate_ppm > 0 {
            text += &format!("duplicate: {ends} {}\n", format_percent(link.duplicate_ppm));
        }
        if link.reorder_ppm > 0 {
            text += &format!("reorder: {ends} {}\n", format_percent(link.reorder_ppm));
        }
    }
    for (member_index, node) in world.nodes().enumerate() {
        text += &format_machine_faults(member_name(world, member_index), node, world);
    }
    text
}

/// Returns the `sim status` lines for a member's exit reason and its clock and disk faults, one
/// line each.
fn format_machine_faults(name: &str, node: &Node, world: &World) -> String {
    let now = world.now();
    // In a challenge, etcd's own error is the only clue to what is on a disk.
    let shows_hints = Task::from_config(world.config()).is_none();
    let exit = node.exit().filter(|exit| exit.is_self_initiated());
    let (clock, disk) = (node.clock(), node.disk());
    let lines = [
        exit.map(|exit| format!("exit: {name} {exit}")),
        exit.filter(|_| shows_hints && !node.has_stale_data())
            .map(|exit| format!("help: {}", Remedy(name, exit))),
        (shows_hints && node.has_stale_data())
            .then(|| format!("disk: {name} still has the removed member's data")),
        (clock.wall_clock_skew(now) != 0).then(|| {
            format!(
                "clock: {name} {}",
                format_clock_offset(clock.wall_clock_skew(now))
            )
        }),
        (clock.ppm() != 0).then(|| format!("drift: {name} {}", format_drift(clock.ppm()))),
        (disk.extra_delay() != Delay::default()).then(|| {
            format!(
                "disk: {name} fsync takes {} longer",
                format_delay(disk.extra_delay())
            )
        }),
        disk.is_full().then(|| format!("disk: {name} full")),
        disk.is_torn()
            .then(|| format!("disk: {name} last WAL record half-written")),
        (shows_hints && disk.is_damaged()).then(|| format!("disk: {name} WAL corrupt")),
        disk.is_wiped().then(|| format!("disk: {name} no data")),
    ];
    lines
        .into_iter()
        .flatten()
        .map(|line| format!("{line}\n"))
        .collect()
}

fn member_name(world: &World, member_index: usize) -> &str {
    let known = world.node(member_index);
    known.map_or("", |node| node.member().name.as_str())
}

/// Returns the member names by index. A removed member whose name has been reused is listed by its
/// ID.
pub(crate) fn member_names(world: &World) -> Vec<String> {
    let is_removed = |node: &Node| node.membership() == MembershipState::Removed;
    let name = |node: &Node| {
        let name = &node.member().name;
        let mut others = world.nodes().filter(|other| !is_removed(other));
        if is_removed(node) && others.any(|other| other.member().name == *name) {
            return node.identity().id.to_string();
        }
        name.clone()
    };
    world.nodes().map(name).collect()
}

fn is_learner(node: &Node) -> bool {
    node.state().configuration().is_learner(node.identity().id)
}

fn owned_member_name(world: &World, member_index: usize) -> String {
    member_name(world, member_index).to_owned()
}

/// Returns the output of `sim messages`: a table of the messages in flight between members.
pub(crate) fn format_messages(world: &World) -> String {
    let mut rows = vec![["MESSAGE", "TYPE", "FROM", "TO", "ARRIVES"].map(String::from)];
    let row = |packet: &Packet| {
        let arrives = match packet.held {
            Some(since) => format!("held since {} s", format_time(since)),
            None => format!("in {}", format_duration(packet.arrives.since(world.now()))),
        };
        [
            format!("m{}", packet.id),
            analysis::packet_name(packet).to_owned(),
            member_name(world, packet.from).to_owned(),
            member_name(world, packet.to).to_owned(),
            arrives,
        ]
    };
    rows.extend(world.packets_in_flight().into_iter().map(row));
    format_table(&rows)
}

fn format_table<const N: usize>(rows: &[[String; N]]) -> String {
    let width = |column: usize| {
        let widths = rows.iter().map(|row| row[column].chars().count());
        widths.max().unwrap_or_default()
    };
    let widths: Vec<usize> = (0..N).map(width).collect();
    let line = |row: &[String; N]| {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(cell, width)| format!("{cell:width$}"));
        let line = cells.collect::<Vec<_>>().join("  ");
        format!("{}\n", line.trim_end())
    };
    rows.iter().map(line).collect()
}

/// Returns the output of `sim rules`: a table of the Raft rules and whether each is on.
pub(crate) fn format_rules(world: &World) -> String {
    let mut rules = world.rules();
    let mut rows = vec![["RULE", "STATE"].map(String::from)];
    rows.extend(Rules::ALL.iter().map(|(name, rule)| {
        let state = if *rule(&mut rules) { "on" } else { "off" };
        [*name, state].map(String::from)
    }));
    format_table(&rows)
}

/// Returns the output of `goreman run status`: the member names, with a `*` before each running
/// member.
pub(crate) fn format_processes(world: &World) -> String {
    let line = |node: &Node| {
        let star = if node.server().is_some() { '*' } else { ' ' };
        format!("{star}{}\n", node.member().name)
    };
    world.nodes().map(line).collect()
}
