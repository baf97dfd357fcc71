//! Parses the commands that control the simulation instead of running a program: `sim`, `goreman`,
//! `etcd`, the clock commands and `help`.
//!
//! This module only converts between text and values, and must not modify the session state. These
//! commands are split on whitespace only, so `sim cut infra1 > infra2` needs no quotes.

#![warn(clippy::wildcard_enum_match_arm)]

mod clock;
mod editor;
mod error;
mod etcd_command;
mod etcd_validation;
mod etcdctl_line;
mod instead;
mod join;
mod link;
mod machine;
mod notice;
mod redis;
mod repeat;
mod report;
mod spell;
mod split;
mod suggest;
mod usage;

pub(super) use clock::parse_scaled_decimal;
pub use clock::{ClockCommand, parse_clock_command};
pub use editor::parse_editor_command;
pub use error::CommandError;
pub use etcd_command::IgnoredFlags;
pub(super) use etcd_command::{
    EtcdFlags, FORCE_NEW_CLUSTER, ignored_flags_notices, proxy_notice, version_output,
};
pub(super) use etcd_validation::{EnvironmentFlags, validate_flags};
pub(super) use etcdctl_line::watch_with_start_revision;
pub use instead::Instead;
pub(super) use instead::{may_start_member, member_down_error};
pub(super) use join::check_join_flags;
pub use notice::Notice;
pub use redis::is_translatable_redis_command;
pub(super) use redis::{KeyState, redis_to_etcdctl};
pub(super) use repeat::watch_loop_script;
pub(super) use report::{
    exit_event, fault_event, format_messages, format_processes, format_rules, format_status,
    member_names, start_failure_diagnostic,
};
pub use spell::{
    format_clock_offset, format_delay, format_drift, format_duration, format_fault, format_percent,
    format_time,
};
pub(super) use split::{CompleteCommand, PartialCommand, split_commands, split_go_calls};
pub use suggest::suggest;
pub use usage::Usage;

use crate::inputs::program_fault::ProgramFault;
use raft::Rules;
use sim::{Fault, MACHINES_MAX, MachineFault, PacketAction, ProcessFault};

/// The output of `help`.
const HELP: &str = include_str!("help.txt");
/// The output of `help sim`.
const HELP_SIM: &str = include_str!("help-sim.txt");
/// The output of `help goreman`.
const HELP_GOREMAN: &str = include_str!("help-goreman.txt");

/// Returns the help text for `sim` or `goreman`, or `None` for any other topic. Completion also
/// reads its subcommands from this text.
pub fn help(topic: &str) -> Option<&'static str> {
    match topic {
        "sim" => Some(HELP_SIM),
        "goreman" => Some(HELP_GOREMAN),
        _ => None,
    }
}

/// A parsed command that the session handles itself, without running a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SimCommand {
    /// An empty line, a comment or `clear`.
    Nothing,
    /// Faults or repairs to apply together.
    Faults(Vec<Fault>),
    /// A fault or repair for the Go program that was started with this file name and these
    /// arguments.
    Program(ProgramFault, Vec<String>),
    /// `sim elect`, with the index of the member to make leader.
    Elect(usize),
    /// `goreman run start`, with the member's index.
    Start(usize),
    /// `goreman run stop`, with the member's index.
    Stop(usize),
    /// `goreman run restart`, with the member's index.
    Restart(usize),
    /// `sim status`, which lists the members.
    Status,
    /// `sim messages`, which lists the messages in flight.
    Messages,
    /// `sim rules`, which lists the safety rules.
    Rules,
    /// `sim boot`, with the data directories.
    Boot(Vec<String>),
    /// `sim restore`, with the path of the snapshot file.
    Restore(String),
    /// `goreman run status`, which lists the member processes.
    Processes,
    /// A command line that runs one of the programs found on a Kubernetes control plane node, such
    /// as `kubectl`. It holds the program name and arguments.
    Node(Vec<String>),
    /// Fixed text to print, such as help.
    Text(String),
}

/// The condition that a command waits for before it returns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WaitCondition {
    /// The process of the member with this index has exited.
    ProcessExit(usize),
    /// The member with this index has become the leader.
    Leadership(usize),
}

impl SimCommand {
    /// Returns the condition that this command waits for, or `None` if it returns immediately.
    pub(super) const fn wait_condition(&self) -> Option<WaitCondition> {
        match self {
            Self::Stop(member) | Self::Restart(member) => Some(WaitCondition::ProcessExit(*member)),
            Self::Elect(member) => Some(WaitCondition::Leadership(*member)),
            Self::Nothing
            | Self::Faults(_)
            | Self::Program(..)
            | Self::Start(_)
            | Self::Status
            | Self::Messages
            | Self::Rules
            | Self::Boot(_)
            | Self::Restore(_)
            | Self::Processes
            | Self::Node(_)
            | Self::Text(_) => None,
        }
    }
}

/// Trims a command line and removes a leading `$ ` prompt that was pasted with it.
pub(super) fn strip_prompt(line: &str) -> &str {
    let line = line.trim();
    line.strip_prefix("$ ").map_or(line, str::trim_start)
}

/// Returns whether `line` is a single command that the session handles itself, such as `sim` or
/// `goreman`. `program` is the line's first program name.
pub(super) fn is_sim_command(program: &str, line: &str) -> bool {
    let is_builtin = ["sim", "goreman", "help", "clear", "etcd"].contains(&program);
    is_builtin && !line.starts_with("sim fill") && !line.contains([';', '&', '|', '\n'])
}

/// Parses `line` as a simulator command, given the member `names`. Returns `Ok(None)` if the line
/// should run in the shell instead.
pub(super) fn parse(line: &str, names: &[String]) -> Result<Option<SimCommand>, CommandError> {
    let args: Vec<&str> = line.split_whitespace().collect();
    let word = match args.as_slice() {
        [] | ["clear"] => SimCommand::Nothing,
        [first, ..] if first.starts_with('#') => SimCommand::Nothing,
        ["help" | "?"] => SimCommand::Text(HELP.to_owned()),
        ["help", topic] if let Some(text) = help(topic) => SimCommand::Text(text.to_owned()),
        ["etcd", rest @ ..] => etcd_command::parse(rest, names)?,
        ["sim", "fill", rest @ ..] if is_valid_fill(rest) => return Ok(None),
        ["sim", rest @ ..] => parse_sim(rest, names)?,
        ["goreman", rest @ ..] => parse_goreman(rest, names)?,
        [program, ..] if ::shell::is_kubernetes_node_program(program) => {
            SimCommand::Node(args.iter().map(|word| (*word).to_owned()).collect())
        }
        _ => return Ok(None),
    };
    Ok(Some(word))
}

/// Returns whether `args` are valid arguments for `sim fill`, ignoring any pipe or redirection.
fn is_valid_fill(args: &[&str]) -> bool {
    let is_redirection = |arg: &&str| arg.contains(['|', '<', '>']);
    let end = args.iter().position(is_redirection).unwrap_or(args.len());
    ::shell::is_valid_fill_args(&args[..end])
}

/// Parses a fault command in a recorded script. Unlike the prompt, this accepts a partition with a
/// single group, which heals all links.
///
/// A script knows only the names of the initial members, so it refers to later members by number.
pub(super) fn parse_script_faults(
    line: &str,
    names: &[String],
) -> Result<Vec<Fault>, CommandError> {
    let numbers = (names.len()..MACHINES_MAX).map(|index| (index + 1).to_string());
    let names = &names.iter().cloned().chain(numbers).collect::<Vec<_>>();
    match parse(line, names) {
        Ok(Some(SimCommand::Faults(faults))) => Ok(faults),
        Ok(_) => Err(CommandError::Usage(Usage::Fault)),
        Err(error) => match line.strip_prefix("sim partition") {
            Some(rest) => Ok(vec![Fault::Partition(parse_groups(rest, names)?)]),
            None => Err(error),
        },
    }
}

fn parse_sim(args: &[&str], names: &[String]) -> Result<SimCommand, CommandError> {
    let member_index = |name: &&str| parse_member(name, names);
    let faults = match args {
        [] | ["help" | "--help" | "-h"] => return Ok(SimCommand::Text(HELP_SIM.to_owned())),
        [subcommand, name, rest @ ..] if name.ends_with(".go") => {
            return parse_program_fault(subcommand, name, rest);
        }
        ["status"] => return Ok(SimCommand::Status),
        ["messages"] => return Ok(SimCommand::Messages),
        ["rules"] => return Ok(SimCommand::Rules),
        ["boot", directories @ ..] if !directories.is_empty() => {
            return Ok(SimCommand::Boot(
                directories
                    .iter()
                    .map(|directory| (*directory).to_owned())
                    .collect(),
            ));
        }
        ["restore", file] => return Ok(SimCommand::Restore((*file).to_owned())),
        ["kill", name] => vec![Fault::Process(member_index(name)?, ProcessFault::Kill)],
        ["kill", name, "--power"] | ["kill", "--power", name] => {
            vec![Fault::Process(member_index(name)?, ProcessFault::LoseTail)]
        }
        ["stop", name] => vec![Fault::Process(member_index(name)?, ProcessFault::Stop)],
        ["stop", name, "--restart"] | ["stop", "--restart", name] => {
            vec![Fault::Process(
                member_index(name)?,
                ProcessFault::StopAndStart,
            )]
        }
        ["restart", name] => vec![Fault::Process(member_index(name)?, ProcessFault::Restart)],
        ["restart", name, "--force-new-cluster"] | ["restart", "--force-new-cluster", name] => {
            vec![Fault::Process(
                member_index(name)?,
                ProcessFault::ForceNewCluster,
            )]
        }
        ["start", name] if let Ok(member) = member_index(name) => {
            vec![Fault::Process(member, ProcessFault::Restart)]
        }
        ["start", name, rest @ ..] => vec![parse_start(name, rest)?],
        ["freeze", name] => vec![Fault::Process(member_index(name)?, ProcessFault::Freeze)],
        ["thaw", name] => vec![Fault::Process(member_index(name)?, ProcessFault::Thaw)],
        ["isolate", name] => vec![Fault::Isolate(member_index(name)?)],
        ["elect", name] => return member_index(name).map(SimCommand::Elect),
        ["timeout", name] => vec![Fault::Process(
            member_index(name)?,
            ProcessFault::TimeoutNow,
        )],
        ["skew" | "drift" | "disk", ..] => vec![machine::parse(args, names)?],
        ["heal"] => vec![Fault::HealAll],
        ["heal", name] => vec![Fault::Machine(member_index(name)?, MachineFault::Heal)],
        ["rule", name, state @ ("on" | "off")] => vec![parse_rule(name, *state == "on")?],
        [
            "drop" | "delay" | "duplicate" | "deliver" | "hold" | "release",
            id,
        ]
        | ["delay", id, _] => vec![parse_message_fault(args, id)?],
        [
            subcommand @ ("cut" | "heal" | "loss" | "delay" | "duplicate" | "reorder"),
            link @ ..,
        ] => link::parse(subcommand, link, names)?,
        ["partition", groups @ ..] => vec![Fault::Partition(parse_partition(groups, names)?)],
        [subcommand, ..] => return Err(sim_usage_error(subcommand, args)),
    };
    Ok(SimCommand::Faults(faults))
}

/// Parses a fault or repair that targets a Go program, such as `sim freeze lock.go`.
fn parse_program_fault(
    subcommand: &str,
    name: &str,
    rest: &[&str],
) -> Result<SimCommand, CommandError> {
    let fault = ProgramFault::from_keyword(subcommand);
    let fault = fault.ok_or(CommandError::Usage(Usage::Line("sim freeze lock.go")))?;
    let args = [name].into_iter().chain(rest.iter().copied());
    Ok(SimCommand::Program(
        fault,
        args.map(str::to_owned).collect(),
    ))
}

/// Parses `sim start NAME [PEER-URL [CLIENT-URL]]`, the first start of a newly added member.
fn parse_start(name: &str, rest: &[&str]) -> Result<Fault, CommandError> {
    let is_name_byte = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    let (peer, client) = match rest {
        [] => ("", ""),
        [peer] => (*peer, ""),
        [peer, client] => (*peer, *client),
        _ => return Err(CommandError::Usage(Usage::Start)),
    };
    let is_url = |text: &str| text.is_empty() || (text.contains(':') && text.len() <= 100);
    // A number would refer to an existing member, so it can't be a name.
    let is_name =
        name.len() <= 32 && name.bytes().all(is_name_byte) && name.parse::<u64>().is_err();
    if !is_name || !is_url(peer) || !is_url(client) {
        return Err(CommandError::Usage(Usage::Start));
    }
    let [name, peer, client] = [name, peer, client].map(str::to_owned);
    Ok(Fault::Start { name, peer, client })
}

/// Builds the fault that turns the named safety rule on or off.
fn parse_rule(name: &str, on: bool) -> Result<Fault, CommandError> {
    let index = Rules::ALL.iter().position(|(known, _)| *known == name);
    let rule = index.ok_or_else(|| CommandError::Rule(name.to_owned()))?;
    Ok(Fault::Rule { rule, on })
}

fn sim_usage_error(subcommand: &str, args: &[&str]) -> CommandError {
    if clock::SUBCOMMANDS.contains(&subcommand) {
        let line = format!("sim {}", args.join(" "));
        return if parse_clock_command(&line).is_some() {
            CommandError::NoClock
        } else {
            CommandError::Clock
        };
    }
    Usage::for_subcommand(subcommand).map_or_else(
        || CommandError::SimWord(subcommand.to_owned()),
        CommandError::Usage,
    )
}

/// Parses a command that targets one message, such as `sim delay m12 200ms`.
fn parse_message_fault(args: &[&str], id: &str) -> Result<Fault, CommandError> {
    let usage = || sim_usage_error(args[0], args);
    let number = id.strip_prefix('m').unwrap_or(id);
    let id = number.parse().map_err(|_| usage())?;
    let act = match args {
        ["drop", _] => PacketAction::Drop,
        ["duplicate", _] => PacketAction::Duplicate,
        ["deliver", _] => PacketAction::Deliver,
        ["hold", _] => PacketAction::Hold,
        ["release", _] => PacketAction::Release,
        ["delay", _, span] => PacketAction::Delay(link::parse_delay(span).ok_or_else(usage)?),
        _ => return Err(usage()),
    };
    Ok(Fault::Message { id, act })
}

/// Parses partition groups such as `infra1 / infra2 infra3`. Slashes separate the groups, and
/// spaces or commas separate the members.
fn parse_partition(args: &[&str], names: &[String]) -> Result<Vec<Vec<usize>>, CommandError> {
    let groups = parse_groups(&args.join(" "), names)?;
    let listed_count = groups.iter().map(Vec::len).sum::<usize>();
    let is_split = groups.len() > 1 || listed_count < names.len();
    if groups.iter().any(Vec::is_empty) || !is_split {
        return Err(CommandError::Usage(Usage::Line(
            "sim partition infra1 / infra2 infra3",
        )));
    }
    Ok(groups)
}

fn parse_groups(text: &str, names: &[String]) -> Result<Vec<Vec<usize>>, CommandError> {
    let text = text.replace(['/', '|'], " / ").replace(',', " ");
    let mut groups = vec![Vec::new()];
    let mut seen = Vec::new();
    for word in text.split_whitespace() {
        if word == "/" {
            groups.push(Vec::new());
            continue;
        }
        let member = parse_member(word, names)?;
        if seen.contains(&member) {
            return Err(CommandError::Twice(word.to_owned()));
        }
        seen.push(member);
        groups
            .last_mut()
            .expect("the list starts with one group")
            .push(member);
    }
    Ok(groups)
}

/// Resolves a member's name or one-based number to its index.
fn parse_member(word: &str, names: &[String]) -> Result<usize, CommandError> {
    let by_name = names.iter().position(|name| name == word);
    let by_number = || {
        let number: usize = word.parse().ok()?;
        (1..=names.len()).contains(&number).then(|| number - 1)
    };
    // The REPL's members have the names in the recordings, but the manual's examples must work there too.
    let by_alias = || {
        let alias = format!("node{}", word.strip_prefix("infra")?);
        let is_only_member = names.len() == 1 && word == "infra1" && names[0] == "default";
        names
            .iter()
            .position(|name| *name == alias || is_only_member)
    };
    by_name
        .or_else(by_number)
        .or_else(by_alias)
        .ok_or_else(|| CommandError::Member(word.to_owned(), names.to_vec()))
}

/// Resolves a Procfile process name, which is a member's name or a name such as `etcd2`, to the
/// member's index.
fn parse_process_name(name: &str, names: &[String]) -> Result<usize, CommandError> {
    parse_member(name, names).or_else(|error| {
        name.strip_prefix("etcd")
            .map_or(Err(error), |rest| parse_member(rest, names))
    })
}

fn parse_goreman(args: &[&str], names: &[String]) -> Result<SimCommand, CommandError> {
    match args {
        [] | ["help" | "--help" | "-h"] => Ok(SimCommand::Text(HELP_GOREMAN.to_owned())),
        ["run", "start", name] => parse_process_name(name, names).map(SimCommand::Start),
        ["run", "stop", name] => parse_process_name(name, names).map(SimCommand::Stop),
        ["run", "restart", name] => parse_process_name(name, names).map(SimCommand::Restart),
        ["run", "status"] => Ok(SimCommand::Processes),
        ["run", "status", name] => parse_process_name(name, names).map(|_| SimCommand::Processes),
        ["run", "list"] => Ok(SimCommand::Text(
            names.iter().map(|name| format!("{name}\n")).collect(),
        )),
        ["start" | "-f", ..] => Err(CommandError::Started),
        _ => Err(CommandError::Usage(Usage::Line(
            "goreman run start|stop|restart|status infra2",
        ))),
    }
}

/// Returns the error for a program that does not exist, with a hint if there is one.
pub(super) fn command_not_found_error(program: &str) -> CommandError {
    let file_name = program.rsplit('/').next().unwrap_or_default();
    if let Some(instead) = Instead::for_command(file_name) {
        return CommandError::Absent(program.to_owned(), instead);
    }
    unknown_command_error(program)
        .unwrap_or_else(|| CommandError::Program(program.to_owned(), None))
}

/// Returns the error for an unknown command name, or `None` if the name is known.
pub(super) fn unknown_command_error(name: &str) -> Option<CommandError> {
    if ::shell::is_known_command(name) {
        return None;
    }
    if name.contains(['\u{3000}', '\u{a0}']) {
        return Some(CommandError::WideSpace);
    }
    // The help text lists every `sim` subcommand, so it serves as the lookup table.
    let help_pairs = HELP_SIM
        .split_whitespace()
        .zip(HELP_SIM.split_whitespace().skip(1));
    let is_name = |text: &str| text.trim_end_matches(',') == name;
    if help_pairs
        .into_iter()
        .any(|(sim, text)| sim == "sim" && is_name(text))
    {
        return Some(CommandError::NeedsSim(name.to_owned()));
    }
    if let Some(instead) = Instead::for_command(name) {
        return Some(CommandError::Absent(name.to_owned(), instead));
    }
    let suggestion = ctl::command_names().find(|command| is_likely_typo(command, name));
    Some(CommandError::Program(name.to_owned(), suggestion))
}

/// Returns whether `typed` is a likely typo of `command`: one character is added, missing or wrong,
/// two are swapped, or it is a prefix of at least four characters.
fn is_likely_typo(command: &str, typed: &str) -> bool {
    if typed.len() > 3 && command.starts_with(typed) {
        return true;
    }
    let (a, b): (Vec<char>, Vec<char>) = (command.chars().collect(), typed.chars().collect());
    if a.len().abs_diff(b.len()) > 1 || typed.len() < 2 {
        return false;
    }
    let head = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
    let tail = a
        .iter()
        .rev()
        .zip(b.iter().rev())
        .take_while(|(a, b)| a == b)
        .count();
    let (rest_a, rest_b) = (
        a.len().saturating_sub(head + tail),
        b.len().saturating_sub(head + tail),
    );
    rest_a.max(rest_b) <= 1 || (rest_a == 2 && rest_b == 2 && a[head] == b[head + 1])
}
