//! Checks, in seeded random sessions, that a write which is said to be safe is committed in the end.

use super::*;
use session::{script::parse_config, view::WriteStatus};

/// A session with random faults and writes.
struct RandomRun {
    session: Session,
    /// The shell and line of each put that was said to be safe from being overwritten.
    safe_writes: Vec<(String, u64)>,
    puts: Vec<(String, u64)>,
}

impl RandomRun {
    fn new(seed: u64) -> Self {
        let (members, has_pre_vote) = (3 + seed % 2 * 2, !seed.is_multiple_of(3));
        let cuts = ["stall", "drop"][usize::from(seed.is_multiple_of(5))];
        let settings = format!("seed={seed} members={members} pre-vote={has_pre_vote} cuts={cuts}");
        let settings = parse_config(&settings).expect("the settings are valid");
        let mut run = Self {
            session: Session::with_ready_cluster(settings),
            safe_writes: Vec::new(),
            puts: Vec::new(),
        };
        let mut rng = Rng::new(seed);
        for round in 0..10 {
            let (one, other) = (1 + rng.below(members), 1 + rng.below(members));
            let leader = run
                .session
                .world()
                .leader()
                .map_or(one, |index| index as u64 + 1);
            let port = ["", "2", "3", "4", "5"][other as usize - 1];
            run.put(
                round,
                &format!("etcdctl put k {round} --endpoints=:{port}2379 --command-timeout=2s"),
            );
            run.pass(Micros(rng.below(16_000)));
            let fault = match rng.below(7) {
                0 | 1 => format!("sim kill {leader}"),
                2 => format!("sim isolate {leader}"),
                3 => format!("sim cut {one} '>' {other}"),
                4 => format!("sim isolate {one}"),
                _ => "sim heal; for m in $(sim status | awk '/ down/ {print $1}'); do sim restart $m; done".to_owned(),
            };
            submit(&mut run.session, SHELL, &fault);
            run.pass(Micros::from_ms(100 + rng.below(3_000)));
        }
        let restarts = format!("sim heal; for m in $(seq {members}); do sim restart $m; done");
        submit(&mut run.session, SHELL, &restarts);
        run.pass(Micros::from_secs(10));
        run
    }

    fn put(&mut self, round: u64, line: &str) {
        let shell = format!("put {round}");
        self.session
            .exec(&shell, line, None)
            .expect("a shell is opened");
        let id = self.session.shell_lines_from(&shell, 0)[0].id;
        self.puts.push((shell, id));
    }

    fn pass(&mut self, span: Micros) {
        let end = self.session.now() + span;
        loop {
            self.observe();
            let next = self.session.next_event_time().map_or(end, |at| at.min(end));
            if self.session.now() >= end {
                return;
            }
            let step = next.since(self.session.now());
            advance(&mut self.session, step);
        }
    }

    fn observe(&mut self) {
        let session = &self.session;
        let Some(put @ (shell, line)) = self.puts.last() else {
            return;
        };
        let writes = session.command_failure_details(shell, *line).writes;
        if writes.iter().any(|write| write.is_safe) && !self.safe_writes.contains(put) {
            self.safe_writes.push(put.clone());
        }
    }
}

fn random_runs() -> impl Iterator<Item = (u64, RandomRun)> {
    (0..crate::tier::by_tier(12, 100)).map(|seed| (seed, RandomRun::new(seed)))
}

#[test]
fn entry_that_is_said_to_be_safe_is_committed() {
    let mut safe_writes = 0;
    for (seed, run) in random_runs() {
        for (shell, line) in &run.safe_writes {
            let writes = run.session.command_failure_details(shell, *line).writes;
            let is_committed =
                |outcome: &WriteStatus| matches!(outcome, WriteStatus::Committed { .. });
            assert!(
                writes.iter().all(|write| is_committed(&write.outcome)),
                "seed {seed}, {shell}: {writes:?}"
            );
            safe_writes += 1;
        }
    }
    assert!(safe_writes > 10, "{safe_writes}");
}
