//! The commands by name: how many words each takes, and whether it writes. What a command does
//! stands elsewhere.

use super::{Call, ends, hashes, keys, lists, sets, sorted, strings};
use crate::reply::Outcome;

/// Who carries a command out.
#[derive(Clone, Copy)]
pub(crate) enum Run {
    /// The keys alone.
    Data(fn(&mut Call<'_>) -> Outcome),
    /// The server, which knows it by this.
    Server(Service),
}

/// The commands that need more than the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Service {
    BgSave,
    Config,
    Echo,
    Info,
    LastSave,
    Ping,
    Publish,
    ReplicaOf,
    Role,
    Save,
    Subscribe,
    Unsubscribe,
    Wait,
}

/// One command.
#[derive(Clone, Copy)]
pub(crate) struct Command {
    pub(crate) name: &'static str,
    /// Words with the name: exactly, or at least where negative.
    arity: i32,
    pub(crate) writes: bool,
    pub(crate) run: Run,
}

impl Command {
    /// Whether it can have so many words.
    pub(crate) fn takes(&self, words: usize) -> bool {
        let wanted = self.arity.unsigned_abs() as usize;
        if self.arity < 0 {
            words >= wanted
        } else {
            words == wanted
        }
    }
}

const fn reads(name: &'static str, arity: i32, run: fn(&mut Call<'_>) -> Outcome) -> Command {
    let (writes, run) = (false, Run::Data(run));
    Command {
        name,
        arity,
        writes,
        run,
    }
}

const fn writes(name: &'static str, arity: i32, run: fn(&mut Call<'_>) -> Outcome) -> Command {
    let (writes, run) = (true, Run::Data(run));
    Command {
        name,
        arity,
        writes,
        run,
    }
}

const fn serves(name: &'static str, arity: i32, service: Service) -> Command {
    let (writes, run) = (false, Run::Server(service));
    Command {
        name,
        arity,
        writes,
        run,
    }
}

const COMMANDS: &[Command] = &[
    serves("bgsave", -1, Service::BgSave),
    serves("config", -2, Service::Config),
    reads("dbsize", 1, keys::dbsize),
    writes("del", -2, keys::del),
    serves("echo", 2, Service::Echo),
    reads("exists", -2, keys::exists),
    writes("expire", -3, ends::expire),
    writes("flushall", -1, keys::flushall),
    reads("get", 2, strings::get),
    writes("hdel", -3, hashes::hdel),
    reads("hget", 3, hashes::hget),
    reads("hgetall", 2, hashes::hgetall),
    writes("hset", -4, hashes::hset),
    writes("incr", 2, strings::incr),
    serves("info", -1, Service::Info),
    reads("keys", 2, keys::keys),
    serves("lastsave", 1, Service::LastSave),
    reads("llen", 2, lists::llen),
    writes("lpop", -2, lists::lpop),
    writes("lpush", -3, lists::lpush),
    reads("lrange", 4, lists::lrange),
    writes("persist", 2, ends::persist),
    writes("pexpire", -3, ends::pexpire),
    writes("pexpireat", -3, ends::pexpireat),
    serves("ping", -1, Service::Ping),
    reads("pttl", 2, ends::pttl),
    serves("publish", 3, Service::Publish),
    serves("replicaof", 3, Service::ReplicaOf),
    serves("role", 1, Service::Role),
    writes("rpop", -2, lists::rpop),
    writes("rpush", -3, lists::rpush),
    writes("sadd", -3, sets::sadd),
    serves("save", 1, Service::Save),
    writes("set", -3, strings::set),
    reads("sismember", 3, sets::sismember),
    serves("slaveof", 3, Service::ReplicaOf),
    reads("smembers", 2, sets::smembers),
    writes("srem", -3, sets::srem),
    serves("subscribe", -2, Service::Subscribe),
    reads("ttl", 2, ends::ttl),
    reads("type", 2, keys::kind),
    serves("unsubscribe", -1, Service::Unsubscribe),
    serves("wait", 3, Service::Wait),
    writes("zadd", -4, sorted::zadd),
    reads("zrange", -4, sorted::zrange),
    reads("zscore", 3, sorted::zscore),
];

/// A command by its name, in letters of any size.
pub(crate) fn find(name: &[u8]) -> Option<&'static Command> {
    let name = name.to_ascii_lowercase();
    let at = COMMANDS.binary_search_by(|command| command.name.as_bytes().cmp(&name));
    at.ok().map(|at| &COMMANDS[at])
}

#[test]
fn every_command_is_found() {
    for command in COMMANDS {
        let found = find(command.name.to_uppercase().as_bytes());
        assert_eq!(found.map(|command| command.name), Some(command.name));
    }
}
