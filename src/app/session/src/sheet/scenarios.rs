//! The scenario behind each lab sheet: the commands that it runs and the values that it measures.
//!
//! Commands go through a shell, just as a user's commands do. A submitted lab sheet is verified by
//! the release that measured it, so a change to a scenario needs a new release.

use crate::{Session, Ticket, script, terminal::exec::Status};
use sim::{Config, Power, normalized_host_port};
use units::{Micros, Rng};

use super::Sheet;

/// The number of reads in one run of the stale-read experiment.
pub(super) const READS_PER_RUN: u64 = 20;

/// The number of writes on each side of the partition in one run.
pub(super) const WRITES_PER_SIDE: u64 = 10;

/// The maximum number of keys written in one run of the `--force-new-cluster` experiment, before a
/// majority of the members is killed.
pub(super) const KEYS_PER_RUN: u64 = 20;

/// The cluster settings for all experiments. The etcd release is pinned so that a newer default
/// does not change the results of submitted lab sheets.
const BASE_SETTINGS: &str = "release=3.7";

/// The maximum time to wait for a command or an election. No command in these scenarios takes this
/// long.
const TIMEOUT: Micros = Micros::from_secs(30);

/// The session for one run of an experiment, and the RNG that varies the timing of its steps.
struct ScenarioRunner {
    session: Session,
    rng: Rng,
}

/// Runs a lab sheet's scenario once. Returns the measured values and the hash of the final session
/// state.
pub(super) fn run_scenario(sheet: Sheet, seed: u64) -> (Vec<u64>, u64) {
    let members = if sheet == Sheet::Alone {
        " members=5"
    } else {
        ""
    };
    let config = script::parse_config(&format!("{BASE_SETTINGS} seed={seed}{members}"));
    let mut runner = ScenarioRunner {
        session: Session::with_ready_cluster(config.unwrap_or_else(|_| Config::tutorial())),
        rng: Rng::new(seed),
    };
    let values = match sheet {
        Sheet::Leader => vec![runner.measure_leaderless_ms()],
        Sheet::Stale => vec![runner.measure_stale_reads()],
        Sheet::Partition => runner.measure_partition_losses(),
        Sheet::Alone => vec![runner.measure_forced_recovery_losses()],
        // A challenge has no scenario: it is measured from the student's own session.
        Sheet::Task(..) => Vec::new(),
    };
    (values, runner.session.hash())
}

impl ScenarioRunner {
    /// Kills the leader at a random time. Returns the number of milliseconds until there is a new
    /// leader.
    fn measure_leaderless_ms(&mut self) -> u64 {
        self.wait_randomly(1_000);
        let (leader, _) = self.leader_and_followers();
        self.run_command("admin", &format!("sim kill {leader}"), None);
        let killed = self.session.now();
        let until = killed + TIMEOUT;
        while self.session.world().leader().is_none() && self.session.now() < until {
            self.step();
        }
        let branch = &self.session.branches[self.session.current_branch];
        let mut elections = branch.chronicle.elections.iter().rev();
        let elected = elections
            .next()
            .map_or(until, |election| election.at.stamp.time);
        let lost = elections
            .next()
            .map_or(killed, |election| election.at.stamp.time);
        elected.since(lost).as_ms()
    }

    /// Repeatedly writes through the leader and, shortly afterward, reads from a member behind a
    /// slow link. Returns the number of reads that missed the acknowledged write.
    fn measure_stale_reads(&mut self) -> u64 {
        let (leader, others) = self.leader_and_followers();
        let slow = &others[usize::from(self.rng.chance(500_000))];
        self.run_command("admin", &format!("sim delay {leader} > {slow} 50ms"), None);
        let mut stale = 0;
        for value in 1..=READS_PER_RUN {
            self.run_command("writer", &format!("put stock {value}"), Some(&leader));
            self.wait_randomly(100);
            let read = "get stock --consistency=s --print-value-only";
            let output = self.run_command("reader", read, Some(slow));
            let seen: u64 = output.trim().parse().unwrap_or(0);
            stale += u64::from(seen < value);
            self.advance_time(Micros::from_ms(100));
        }
        stale
    }

    /// Partitions the leader from the followers, writes on both sides once per second, and then
    /// heals the links. Returns three counts of writes that are missing at the end: those sent to
    /// the old leader, those sent to the other side, and those from either side that were
    /// acknowledged. A write that timed out is not missing if a healed link delivered it.
    fn measure_partition_losses(&mut self) -> Vec<u64> {
        self.wait_randomly(1_000);
        let (leader, others) = self.leader_and_followers();
        let cut = format!("sim partition {leader} / {}", others.join(" "));
        self.run_command("admin", &cut, None);
        let sides = [("alone", &leader), ("together", &others[0])];
        let mut writes = Vec::new();
        for number in 0..WRITES_PER_SIDE {
            for (side, member) in sides {
                let key = format!("{side}-{number}");
                let line = format!("put {key} 1 --command-timeout=900ms");
                let ticket = self.start_command(side, &line, Some(member));
                writes.push((side, key, ticket));
            }
            self.advance_time(Micros::from_secs(1));
        }
        self.run_command("admin", "sim heal", None);
        self.advance_time(Micros::from_secs(3));
        let stored_keys =
            self.run_command("admin", "get '' --prefix --keys-only", Some(&others[0]));
        let mut lost = vec![0; 3];
        for (side, key, ticket) in writes {
            let ok = ticket.is_some_and(|ticket| self.session.exec_poll(&ticket).exit == Some(0));
            if !stored_keys.lines().any(|line| line == key) {
                lost[usize::from(side != sides[0].0)] += 1;
                lost[2] += u64::from(ok);
            }
        }
        lost
    }

    /// Writes a series of keys to a five-member cluster. Halfway through, two members are
    /// partitioned off, and up to half a second later the other three are killed. The more
    /// up-to-date survivor is restarted with `--force-new-cluster`. Returns the number of
    /// acknowledged keys that were lost.
    fn measure_forced_recovery_losses(&mut self) -> u64 {
        let (leader, mut majority) = self.leader_and_followers();
        let minority = majority.split_off(2).join(" ");
        majority.push(leader.clone());
        self.wait_randomly(1_000);
        let mut written = self.write_keys(&leader, 0, Micros::MAX);
        let cut = format!("sim partition {} / {minority}", majority.join(" "));
        self.run_command("admin", &cut, None);
        let failure_time = self.session.now() + Micros(self.rng.below(Micros::from_ms(500).0));
        written += self.write_keys(&leader, KEYS_PER_RUN / 2, failure_time);
        let kill: Vec<String> = majority
            .iter()
            .map(|name| format!("sim kill {name}"))
            .collect();
        self.run_command("admin", &kill.join("; "), None);
        let nodes = self.session.world().nodes();
        let survivors = nodes.filter(|node| node.power() == Power::Up);
        let best = survivors.max_by_key(|node| node.state().consistent_index());
        let best = best.map_or_else(String::new, |node| node.member().name.clone());
        let forced = format!("sim restart {best} --force-new-cluster");
        self.run_command("admin", &forced, None);
        self.advance_time(Micros::from_secs(4));
        let stored_keys = self.run_command("admin", "get key --prefix --keys-only", Some(&best));
        let stored_keys = stored_keys.lines().filter(|line| !line.is_empty());
        written.saturating_sub(stored_keys.count() as u64)
    }

    /// Writes `KEYS_PER_RUN / 2` keys through `member`, numbered from `from`. Stops early at time
    /// `until`. Returns the number of acknowledged writes.
    fn write_keys(&mut self, member: &str, from: u64, until: Micros) -> u64 {
        let mut written = 0;
        for number in from..from + KEYS_PER_RUN / 2 {
            if self.session.now() >= until {
                break;
            }
            let output = self.run_command("writer", &format!("put key-{number} 1"), Some(member));
            written += u64::from(output.trim() == "OK");
            self.wait_randomly(50);
        }
        written
    }

    /// Returns the leader's name and the names of the other members.
    fn leader_and_followers(&self) -> (String, Vec<String>) {
        let leader = self.session.world().leader().unwrap_or(0);
        let mut names = self.session.scene.member_names();
        (names.remove(leader), names)
    }

    fn advance_time(&mut self, span: Micros) {
        // Advancing time never fails.
        self.session.advance(span);
    }

    /// Advances to the next event, or by one second if no event is scheduled.
    fn step(&mut self) {
        if self.session.step().is_err() {
            self.advance_time(Micros::from_secs(1));
        }
    }

    /// Advances time by a random duration below `max_ms` milliseconds.
    fn wait_randomly(&mut self, max_ms: u64) {
        let span = self.rng.below(Micros::from_ms(max_ms).0);
        self.advance_time(Micros(span));
    }

    /// Starts a command in a shell without waiting for it. If `member` is given, the command uses
    /// that member's endpoint.
    fn start_command(&mut self, shell: &str, line: &str, member: Option<&str>) -> Option<Ticket> {
        let members = &self.session.world().config().members;
        let member = members
            .iter()
            .find(|config| Some(config.name.as_str()) == member);
        let endpoint = member.map(|member| normalized_host_port(&member.client_url));
        self.session.exec(shell, line, endpoint.as_deref()).ok()
    }

    /// Runs a command until it finishes or times out, and returns its stdout.
    fn run_command(&mut self, shell: &str, line: &str, member: Option<&str>) -> String {
        let Some(ticket) = self.start_command(shell, line, member) else {
            return String::new();
        };
        let until = self.session.now() + TIMEOUT;
        loop {
            let report = self.session.exec_poll(&ticket);
            if report.status != Status::Running || self.session.now() > until {
                return String::from_utf8_lossy(&report.stdout).into_owned();
            }
            self.step();
        }
    }
}
