//! What is done in each sheet's world, and what is read from it.
//!
//! Lines are typed as a visitor types them. Whatever changes here changes the hash of sheets that
//! were handed in.

use crate::{Action, Session, Ticket, exec::Status, script};
use sim::{Config, Power, address};
use units::{Micros, Rng};

use super::Sheet;

/// Reads of a run.
pub(super) const READS: u64 = 20;

/// Writes of a run on each side.
pub(super) const WRITES: u64 = 10;

/// Writes of a run until the fire, at most.
pub(super) const KEYS: u64 = 20;

/// The release is named: a later one must not change what was handed in.
const WORLD: &str = "release=3.7";

/// Longer than any command here takes.
const PATIENCE: Micros = Micros::from_secs(30);

/// A world, and the chance that decides when things are done in it.
struct Bench {
    session: Session,
    chance: Rng,
}

/// The values that a run measures, and the hash of where it ended.
pub(super) fn run(sheet: Sheet, seed: u64) -> (Vec<u64>, u64) {
    let members = if sheet == Sheet::Alone {
        " members=5"
    } else {
        ""
    };
    let config = script::config(&format!("{WORLD} seed={seed}{members}"));
    let mut bench = Bench {
        session: Session::ready(config.unwrap_or_else(|_| Config::tutorial())),
        chance: Rng::new(seed),
    };
    let values = match sheet {
        Sheet::Leader => vec![bench.leaderless()],
        Sheet::Stale => vec![bench.stale()],
        Sheet::Partition => bench.partition(),
        Sheet::Alone => vec![bench.alone()],
        // Whoever solves it makes its world.
        Sheet::Task(..) => Vec::new(),
    };
    (values, bench.session.hash())
}

impl Bench {
    /// Kills the leader at a moment of chance; milliseconds until the world has one again.
    fn leaderless(&mut self) -> u64 {
        self.wait(1_000);
        let (leader, _) = self.roles();
        self.line("admin", &format!("sim kill {leader}"), None);
        let killed = self.session.now();
        let until = killed + PATIENCE;
        while self.session.world().leader().is_none() && self.session.now() < until {
            self.step();
        }
        let branch = &self.session.branches[self.session.looked];
        let mut elections = branch.chronicle.elections.iter().rev();
        let elected = elections
            .next()
            .map_or(until, |election| election.at.stamp.time);
        let lost = elections
            .next()
            .map_or(killed, |election| election.at.stamp.time);
        elected.since(lost).as_ms()
    }

    /// Writes at the leader and reads soon after at a member behind a slow link; the reads that
    /// gave an older value than was acknowledged.
    fn stale(&mut self) -> u64 {
        let (leader, others) = self.roles();
        let slow = &others[usize::from(self.chance.chance(500_000))];
        self.line("admin", &format!("sim delay {leader} > {slow} 50ms"), None);
        let mut stale = 0;
        for value in 1..=READS {
            self.line("writer", &format!("put stock {value}"), Some(&leader));
            self.wait(100);
            let read = "get stock --consistency=s --print-value-only";
            let told = self.line("reader", read, Some(slow));
            let seen: u64 = told.trim().parse().unwrap_or(0);
            stale += u64::from(seen < value);
            self.pass(Micros::from_ms(100));
        }
        stale
    }

    /// Cuts the leader off from the others while clients write on both sides, once a second, and
    /// heals the links. The writes that are not in the store at the end: those at the leader, those
    /// at the others, and those of both that were answered `OK`.
    fn partition(&mut self) -> Vec<u64> {
        self.wait(1_000);
        let (leader, others) = self.roles();
        let cut = format!("sim partition {leader} / {}", others.join(" "));
        self.line("admin", &cut, None);
        let sides = [("alone", &leader), ("together", &others[0])];
        let mut told = Vec::new();
        for number in 0..WRITES {
            for (side, member) in sides {
                let key = format!("{side}-{number}");
                let line = format!("put {key} 1 --command-timeout=900ms");
                let ticket = self.typed(side, &line, Some(member));
                told.push((side, key, ticket));
            }
            self.pass(Micros::from_secs(1));
        }
        self.line("admin", "sim heal", None);
        self.pass(Micros::from_secs(3));
        let there = self.line("admin", "get '' --prefix --keys-only", Some(&others[0]));
        let mut lost = vec![0; 3];
        for (side, key, ticket) in told {
            let ok = ticket.is_some_and(|ticket| self.session.exec_poll(&ticket).exit == Some(0));
            if !there.lines().any(|line| line == key) {
                lost[usize::from(side != sides[0].0)] += 1;
                lost[2] += u64::from(ok);
            }
        }
        lost
    }

    /// Writes one key after another. Half way two of five members are cut off, up to half a second
    /// before the others burn down; of the two the better goes on alone. Keys that were answered
    /// `OK` and are gone.
    fn alone(&mut self) -> u64 {
        let (leader, mut near) = self.roles();
        let far = near.split_off(2).join(" ");
        near.push(leader.clone());
        self.wait(1_000);
        let mut written = self.write_keys(&leader, 0, Micros::MAX);
        let cut = format!("sim partition {} / {far}", near.join(" "));
        self.line("admin", &cut, None);
        let fire = self.session.now() + Micros(self.chance.below(Micros::from_ms(500).0));
        written += self.write_keys(&leader, KEYS / 2, fire);
        let kill: Vec<String> = near.iter().map(|name| format!("sim kill {name}")).collect();
        self.line("admin", &kill.join("; "), None);
        let nodes = self.session.world().nodes();
        let left = nodes.filter(|node| node.power() == Power::Up);
        let best = left.max_by_key(|node| node.state().consistent_index());
        let best = best.map_or_else(String::new, |node| node.member().name.clone());
        let forced = format!("sim restart {best} --force-new-cluster");
        self.line("admin", &forced, None);
        self.pass(Micros::from_secs(4));
        let there = self.line("admin", "get key --prefix --keys-only", Some(&best));
        let there = there.lines().filter(|line| !line.is_empty());
        written.saturating_sub(there.count() as u64)
    }

    /// Writes half of the keys, or as many as there is time for; those that were answered `OK`.
    fn write_keys(&mut self, member: &str, from: u64, until: Micros) -> u64 {
        let mut written = 0;
        for number in from..from + KEYS / 2 {
            if self.session.now() >= until {
                break;
            }
            let told = self.line("writer", &format!("put key-{number} 1"), Some(member));
            written += u64::from(told.trim() == "OK");
            self.wait(50);
        }
        written
    }

    /// The leader's name and those of the others.
    fn roles(&self) -> (String, Vec<String>) {
        let leader = self.session.world().leader().unwrap_or(0);
        let mut names = self.session.scene.member_names();
        (names.remove(leader), names)
    }

    fn pass(&mut self, span: Micros) {
        // Time is never refused.
        let _passed = self.session.apply(Action::Advance(span));
    }

    /// To the next event; without one, time passes all the same.
    fn step(&mut self) {
        if self.session.apply(Action::Step).is_err() {
            self.pass(Micros::from_secs(1));
        }
    }

    /// Lets time pass, up to so many milliseconds.
    fn wait(&mut self, most_ms: u64) {
        let span = self.chance.below(Micros::from_ms(most_ms).0);
        self.pass(Micros(span));
    }

    /// Types a line into a shell, which asks the member of that name.
    fn typed(&mut self, shell: &str, line: &str, member: Option<&str>) -> Option<Ticket> {
        let members = &self.session.world().config().members;
        let member = members
            .iter()
            .find(|config| Some(config.name.as_str()) == member);
        let endpoint = member.map(|member| address(&member.client_url));
        self.session.exec(shell, line, endpoint.as_deref()).ok()
    }

    /// The same, and waits for its end; what it printed.
    fn line(&mut self, shell: &str, line: &str, member: Option<&str>) -> String {
        let Some(ticket) = self.typed(shell, line, member) else {
            return String::new();
        };
        let until = self.session.now() + PATIENCE;
        loop {
            let report = self.session.exec_poll(&ticket);
            if report.status != Status::Running || self.session.now() > until {
                return String::from_utf8_lossy(&report.stdout).into_owned();
            }
            self.step();
        }
    }
}
