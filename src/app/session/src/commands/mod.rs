//! The line language around etcdctl: world words, goreman's, the clock's, and help.
//!
//! It turns text into values and values into text; it must not change a scene. World words are
//! split at blanks alone, so that `sim cut infra1 > infra2` needs no quotes.

#![warn(clippy::wildcard_enum_match_arm)]

mod asks;
mod clock;
mod edited;
mod etcd_line;
mod gather;
mod instead;
mod join;
mod link;
mod machine;
mod mistake;
mod redis;
mod repeat;
mod spell;
mod suggest;
mod tell;
mod usage;

pub use asks::reads_keys;
pub(super) use asks::watch_from;
pub(super) use clock::decimal;
pub use clock::{ClockCommand, parse_clock};
pub use edited::edited;
pub(super) use gather::{Gathered, Gathering, gather, gather_go};
pub use instead::Instead;
pub(super) use instead::sought;
pub(super) use join::check_join;
pub use mistake::Mistake;
pub use redis::is_redis;
pub(super) use redis::{Known, to_etcd};
pub(super) use repeat::repeated;
pub use spell::{longer, moment, offset, percent, rate, span, spelled};
pub use suggest::suggest;
pub(super) use tell::{did_not_start, exited, messages, names, processes, rules, status, told};
pub use usage::Usage;

use super::program_fault::ProgramFault;
use raft::Rules;
use sim::{Fault, Handling, MachineFault, PLACES_MAX, ProcessFault};

/// What `help` prints.
const HELP: &str = include_str!("help.txt");
/// What `help sim` prints.
const HELP_SIM: &str = include_str!("help-sim.txt");
/// What `help goreman` prints.
const HELP_GOREMAN: &str = include_str!("help-goreman.txt");

/// The help about `sim` or `goreman`, which is also the table that their words are completed from.
pub fn help(topic: &str) -> Option<&'static str> {
    match topic {
        "sim" => Some(HELP_SIM),
        "goreman" => Some(HELP_GOREMAN),
        _ => None,
    }
}

/// A line that no program runs for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Word {
    /// An empty line, a comment, `clear`.
    Nothing,
    /// Faults or repairs, all at once.
    Faults(Vec<Fault>),
    /// The same to a Go program, by its file and words that it was started with.
    Program(ProgramFault, Vec<String>),
    /// `sim elect`.
    Elect(usize),
    /// `goreman run start`.
    Start(usize),
    /// `goreman run stop`.
    Stop(usize),
    /// `goreman run restart`.
    Restart(usize),
    /// `sim status`.
    Status,
    /// `sim messages`.
    Messages,
    /// `sim rules`.
    Rules,
    /// `sim boot`, with the data directories.
    Boot(Vec<String>),
    /// `sim restore`, with the snapshot.
    Restore(String),
    /// `goreman run status`.
    Processes,
    /// One of the programs of a control plane's node.
    Node(Vec<String>),
    /// Help.
    Text(String),
}

/// What a word waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Awaited {
    /// A process that was asked to end.
    End(usize),
    /// A member that is to lead.
    Lead(usize),
}

impl Word {
    /// What it waits for.
    pub(super) const fn awaits(&self) -> Option<Awaited> {
        match self {
            Self::Stop(member) | Self::Restart(member) => Some(Awaited::End(*member)),
            Self::Elect(member) => Some(Awaited::Lead(*member)),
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

/// A line without the prompt that was copied with it.
pub(super) fn bare(line: &str) -> &str {
    let line = line.trim();
    line.strip_prefix("$ ").map_or(line, str::trim_start)
}

/// Whether a program is a word for the world around the shell, and the line no more than that.
pub(super) fn is_word(program: &str, line: &str) -> bool {
    let word = ["sim", "goreman", "help", "clear", "etcd"].contains(&program);
    word && !line.starts_with("sim fill") && !line.contains([';', '&', '|', '\n'])
}

/// Reads a line as a world word; `None` is a program's line.
pub(super) fn parse(line: &str, names: &[String]) -> Result<Option<Word>, Mistake> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let word = match words.as_slice() {
        [] | ["clear"] => Word::Nothing,
        [first, ..] if first.starts_with('#') => Word::Nothing,
        ["help" | "?"] => Word::Text(HELP.to_owned()),
        ["help", topic] if let Some(text) = help(topic) => Word::Text(text.to_owned()),
        ["etcd", rest @ ..] => etcd_line::parse(rest, names)?,
        ["sim", "fill", rest @ ..] if fills(rest) => return Ok(None),
        ["sim", rest @ ..] => sim(rest, names)?,
        ["goreman", rest @ ..] => goreman(rest, names)?,
        [program, ..] if ::shell::is_nodes(program) => {
            Word::Node(words.iter().map(|word| (*word).to_owned()).collect())
        }
        _ => return Ok(None),
    };
    Ok(Some(word))
}

/// Whether this says how much to fill in, whatever becomes of the output.
fn fills(words: &[&str]) -> bool {
    let turns = |word: &&str| word.contains(['|', '<', '>']);
    let end = words.iter().position(turns).unwrap_or(words.len());
    ::shell::fills(&words[..end])
}

/// The faults that a line asks for, even those that a prompt would call a slip: a partition into
/// one group heals all links.
///
/// A script knows the names of the members that its world begins with; others go by their number.
pub(super) fn faults(line: &str, names: &[String]) -> Result<Vec<Fault>, Mistake> {
    let numbers = (names.len()..PLACES_MAX).map(|place| (place + 1).to_string());
    let names = &names.iter().cloned().chain(numbers).collect::<Vec<_>>();
    match parse(line, names) {
        Ok(Some(Word::Faults(faults))) => Ok(faults),
        Ok(_) => Err(Mistake::Usage(Usage::Fault)),
        Err(mistake) => match line.strip_prefix("sim partition") {
            Some(rest) => Ok(vec![Fault::Partition(groups(rest, names)?)]),
            None => Err(mistake),
        },
    }
}

fn sim(words: &[&str], names: &[String]) -> Result<Word, Mistake> {
    let one = |name: &&str| member(name, names);
    let faults = match words {
        [] | ["help" | "--help" | "-h"] => return Ok(Word::Text(HELP_SIM.to_owned())),
        [word, name, rest @ ..] if name.ends_with(".go") => return program(word, name, rest),
        ["status"] => return Ok(Word::Status),
        ["messages"] => return Ok(Word::Messages),
        ["rules"] => return Ok(Word::Rules),
        ["boot", folders @ ..] if !folders.is_empty() => {
            return Ok(Word::Boot(
                folders.iter().map(|folder| (*folder).to_owned()).collect(),
            ));
        }
        ["restore", file] => return Ok(Word::Restore((*file).to_owned())),
        ["kill", name] => vec![Fault::Process(one(name)?, ProcessFault::Kill)],
        ["kill", name, "--power"] | ["kill", "--power", name] => {
            vec![Fault::Process(one(name)?, ProcessFault::LoseTail)]
        }
        ["stop", name] => vec![Fault::Process(one(name)?, ProcessFault::Stop)],
        ["stop", name, "--restart"] | ["stop", "--restart", name] => {
            vec![Fault::Process(one(name)?, ProcessFault::StopAndStart)]
        }
        ["restart", name] => vec![Fault::Process(one(name)?, ProcessFault::Restart)],
        ["restart", name, "--force-new-cluster"] | ["restart", "--force-new-cluster", name] => {
            vec![Fault::Process(one(name)?, ProcessFault::ForceNewCluster)]
        }
        ["start", name] if let Ok(member) = one(name) => {
            vec![Fault::Process(member, ProcessFault::Restart)]
        }
        ["start", name, rest @ ..] => vec![start(name, rest)?],
        ["freeze", name] => vec![Fault::Process(one(name)?, ProcessFault::Freeze)],
        ["thaw", name] => vec![Fault::Process(one(name)?, ProcessFault::Thaw)],
        ["isolate", name] => vec![Fault::Isolate(one(name)?)],
        ["elect", name] => return one(name).map(Word::Elect),
        ["timeout", name] => vec![Fault::Process(one(name)?, ProcessFault::TimeoutNow)],
        ["skew" | "drift" | "disk", ..] => vec![machine::parse(words, names)?],
        ["heal"] => vec![Fault::HealAll],
        ["heal", name] => vec![Fault::Machine(one(name)?, MachineFault::Heal)],
        ["rule", name, state @ ("on" | "off")] => vec![rule(name, *state == "on")?],
        [
            "drop" | "delay" | "duplicate" | "deliver" | "hold" | "release",
            id,
        ]
        | ["delay", id, _] => vec![message(words, id)?],
        [
            word @ ("cut" | "heal" | "loss" | "delay" | "duplicate" | "reorder"),
            link @ ..,
        ] => link::parse(word, link, names)?,
        ["partition", groups @ ..] => vec![Fault::Partition(partition(groups, names)?)],
        [word, ..] => return Err(sim_mistake(word, words)),
    };
    Ok(Word::Faults(faults))
}

/// Something happens to a Go program.
fn program(word: &str, name: &str, rest: &[&str]) -> Result<Word, Mistake> {
    let fault = ProgramFault::named(word);
    let fault = fault.ok_or(Mistake::Usage(Usage::Line("sim freeze lock.go")))?;
    let words = [name].into_iter().chain(rest.iter().copied());
    Ok(Word::Program(fault, words.map(str::to_owned).collect()))
}

/// The first start of a member that was added.
fn start(name: &str, rest: &[&str]) -> Result<Fault, Mistake> {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    let (peer, client) = match rest {
        [] => ("", ""),
        [peer] => (*peer, ""),
        [peer, client] => (*peer, *client),
        _ => return Err(Mistake::Usage(Usage::Start)),
    };
    let is_url = |text: &str| text.is_empty() || (text.contains(':') && text.len() <= 100);
    // A number is a place, not a name.
    let is_name = name.len() <= 32 && name.bytes().all(plain) && name.parse::<u64>().is_err();
    if !is_name || !is_url(peer) || !is_url(client) {
        return Err(Mistake::Usage(Usage::Start));
    }
    let [name, peer, client] = [name, peer, client].map(str::to_owned);
    Ok(Fault::Start { name, peer, client })
}

/// A rule by its name.
fn rule(name: &str, on: bool) -> Result<Fault, Mistake> {
    let place = Rules::ALL.iter().position(|(known, _)| *known == name);
    let rule = place.ok_or_else(|| Mistake::Rule(name.to_owned()))?;
    Ok(Fault::Rule { rule, on })
}

fn sim_mistake(word: &str, words: &[&str]) -> Mistake {
    if clock::WORDS.contains(&word) {
        let line = format!("sim {}", words.join(" "));
        return if parse_clock(&line).is_some() {
            Mistake::NoClock
        } else {
            Mistake::Clock
        };
    }
    Usage::of(word).map_or_else(|| Mistake::SimWord(word.to_owned()), Mistake::Usage)
}

/// A word about one message: `sim delay m12 200ms`.
fn message(words: &[&str], id: &str) -> Result<Fault, Mistake> {
    let usage = || sim_mistake(words[0], words);
    let number = id.strip_prefix('m').unwrap_or(id);
    let id = number.parse().map_err(|_| usage())?;
    let act = match words {
        ["drop", _] => Handling::Drop,
        ["duplicate", _] => Handling::Duplicate,
        ["deliver", _] => Handling::Deliver,
        ["hold", _] => Handling::Hold,
        ["release", _] => Handling::Release,
        ["delay", _, span] => Handling::Delay(link::delay(span).ok_or_else(usage)?),
        _ => return Err(usage()),
    };
    Ok(Fault::Message { id, act })
}

/// `infra1 / infra2 infra3`: groups between strokes; commas count as blanks.
fn partition(words: &[&str], names: &[String]) -> Result<Vec<Vec<usize>>, Mistake> {
    let groups = groups(&words.join(" "), names)?;
    let seen = groups.iter().map(Vec::len).sum::<usize>();
    let parted = groups.len() > 1 || seen < names.len();
    if groups.iter().any(Vec::is_empty) || !parted {
        return Err(Mistake::Usage(Usage::Line(
            "sim partition infra1 / infra2 infra3",
        )));
    }
    Ok(groups)
}

fn groups(text: &str, names: &[String]) -> Result<Vec<Vec<usize>>, Mistake> {
    let text = text.replace(['/', '|'], " / ").replace(',', " ");
    let mut groups = vec![Vec::new()];
    let mut seen = Vec::new();
    for word in text.split_whitespace() {
        if word == "/" {
            groups.push(Vec::new());
            continue;
        }
        let member = member(word, names)?;
        if seen.contains(&member) {
            return Err(Mistake::Twice(word.to_owned()));
        }
        seen.push(member);
        groups
            .last_mut()
            .expect("it begins with one group")
            .push(member);
    }
    Ok(groups)
}

/// A member by its name or its number.
fn member(word: &str, names: &[String]) -> Result<usize, Mistake> {
    let by_name = names.iter().position(|name| name == word);
    let by_number = || {
        let number: usize = word.parse().ok()?;
        (1..=names.len()).contains(&number).then(|| number - 1)
    };
    by_name
        .or_else(by_number)
        .ok_or_else(|| Mistake::Member(word.to_owned(), names.to_vec()))
}

/// A process as a Procfile names it: the member's name, or `etcd2`.
fn process(word: &str, names: &[String]) -> Result<usize, Mistake> {
    member(word, names).or_else(|mistake| {
        word.strip_prefix("etcd")
            .map_or(Err(mistake), |rest| member(rest, names))
    })
}

fn goreman(words: &[&str], names: &[String]) -> Result<Word, Mistake> {
    match words {
        [] | ["help" | "--help" | "-h"] => Ok(Word::Text(HELP_GOREMAN.to_owned())),
        ["run", "start", name] => process(name, names).map(Word::Start),
        ["run", "stop", name] => process(name, names).map(Word::Stop),
        ["run", "restart", name] => process(name, names).map(Word::Restart),
        ["run", "status"] => Ok(Word::Processes),
        ["run", "status", name] => process(name, names).map(|_| Word::Processes),
        ["run", "list"] => Ok(Word::Text(
            names.iter().map(|name| format!("{name}\n")).collect(),
        )),
        ["start" | "-f", ..] => Err(Mistake::Started),
        _ => Err(Mistake::Usage(Usage::Line(
            "goreman run start|stop|restart|status infra2",
        ))),
    }
}

/// The error for a program that does not exist, with a hint if there is one.
pub(super) fn missing(program: &str) -> Mistake {
    let file_name = program.rsplit('/').next().unwrap_or_default();
    if let Some(instead) = Instead::of(file_name) {
        return Mistake::Absent(program.to_owned(), instead);
    }
    unknown(program).unwrap_or_else(|| Mistake::Program(program.to_owned(), None))
}

/// What is wrong with a program's name, if anything is.
pub(super) fn unknown(word: &str) -> Option<Mistake> {
    if ::shell::is_known(word) {
        return None;
    }
    if word.contains(['\u{3000}', '\u{a0}']) {
        return Some(Mistake::WideSpace);
    }
    // Every word of the world is in its help.
    let world = HELP_SIM
        .split_whitespace()
        .zip(HELP_SIM.split_whitespace().skip(1));
    let names = |text: &str| text.trim_end_matches(',') == word;
    if world
        .into_iter()
        .any(|(sim, text)| sim == "sim" && names(text))
    {
        return Some(Mistake::NeedsSim(word.to_owned()));
    }
    if let Some(instead) = Instead::of(word) {
        return Some(Mistake::Absent(word.to_owned(), instead));
    }
    let near = ctl::commands().find(|command| is_near(command, word));
    Some(Mistake::Program(word.to_owned(), near))
}

/// Whether one letter too many, too few, or two letters swapped lie between two words, or the rest
/// of the command.
fn is_near(command: &str, typed: &str) -> bool {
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
