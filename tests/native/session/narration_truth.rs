//! Checks what the app says about Raft against the members' states, in seeded random sessions.

use super::*;
use raft::Role;
use session::script::parse_config;
use session::{
    play::narration::{Event, narrate},
    view::WriteStatus,
};
use units::NodeId;

/// One member's role, term, vote and leader.
type MemberState = Option<(Role, u64, NodeId, NodeId)>;

/// A session with random faults and writes, and its members' states after every event.
struct RandomRun {
    session: Session,
    states: Vec<(Micros, Vec<MemberState>)>,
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
            states: Vec::new(),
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
        let states = session.world().nodes().map(|node| {
            let raft = node.server()?.raft();
            Some((raft.role(), raft.term().0, raft.vote(), raft.leader()))
        });
        self.states.push((session.now(), states.collect()));
        let Some(put @ (shell, line)) = self.puts.last() else {
            return;
        };
        let writes = session.command_failure_details(shell, *line).writes;
        let open = writes
            .iter()
            .filter(|write| write.outcome == WriteStatus::Open);
        let mut entries = open.filter_map(|write| write.entry);
        if entries.any(|entry| session.is_entry_in_every_electable_log(entry))
            && !self.safe_writes.contains(put)
        {
            self.safe_writes.push(put.clone());
        }
    }

    fn index_of(&self, name: &str) -> usize {
        let mut nodes = self.session.world().nodes();
        nodes
            .position(|node| node.identity().name == name)
            .expect("the member exists")
    }

    fn id_of(&self, name: &str) -> NodeId {
        self.session.world().config().member_ids()[self.index_of(name)]
    }

    /// Whether the member's state passed `test` in the round that ended at `at`.
    fn was(
        &self,
        name: &str,
        at: Micros,
        test: impl Fn((Role, u64, NodeId, NodeId)) -> bool,
    ) -> bool {
        let (member, since) = (self.index_of(name), at.since(Micros::from_ms(350)));
        let mut recent = self
            .states
            .iter()
            .filter(|(time, _)| (since..=at).contains(time));
        recent.any(|(_, states)| states[member].is_some_and(&test))
    }

    fn is_true(&self, at: Micros, event: &Event) -> bool {
        let had_role = |name: &str, role| self.was(name, at, |state| state.0 == role);
        let follow = |voters: &str, leader: &str| {
            let mut voters = voters.split(", ");
            voters.all(|voter| self.was(voter, at, |state| state.3 == self.id_of(leader)))
        };
        match event {
            Event::Elected(member, term, voters) => {
                let has_voted =
                    |state: (_, u64, NodeId, _)| (state.1, state.2) == (*term, self.id_of(member));
                let mut earlier = self.states.iter().filter(|(time, _)| *time <= at);
                let mut voters = voters.split(", ").map(|voter| self.index_of(voter));
                self.was(member, at, |state| {
                    (state.0, state.1) == (Role::Leader, *term)
                }) && voters.all(|voter| {
                    earlier
                        .clone()
                        .any(|(_, all)| all[voter].is_some_and(has_voted))
                }) && earlier.next().is_some()
            }
            Event::LeaderAlive(voters, member, leader) => {
                had_role(member, Role::Candidate) && follow(voters, leader)
            }
            Event::PreVoteLeaderAlive(voters, member, leader) => {
                had_role(member, Role::PreCandidate) && follow(voters, leader)
            }
            Event::NotElected(member, ..)
            | Event::Unanswered(member, ..)
            | Event::LogBehind(_, member)
            | Event::LogOlder(_, member, _)
            | Event::AlreadyVoted(_, member, ..)
            | Event::HasLeader(_, member, ..)
            | Event::OldTerm(_, member, _) => had_role(member, Role::Candidate),
            Event::PreVoteLost(member, ..)
            | Event::PreVoteUnanswered(member, ..)
            | Event::PreVoteLogBehind(_, member)
            | Event::PreVoteLogOlder(_, member, _)
            | Event::PreVoteTermTaken(_, member, _) => had_role(member, Role::PreCandidate),
            _ => true,
        }
    }
}

fn random_runs() -> impl Iterator<Item = (u64, RandomRun)> {
    (0..crate::tier::by_tier(12, 100)).map(|seed| (seed, RandomRun::new(seed)))
}

#[test]
fn sentences_about_elections_agree_with_the_members() {
    let mut pre_votes = 0;
    for (seed, run) in random_runs() {
        let mut won_at = None;
        for (at, event) in narrate(&run.session, run.states[0].0) {
            assert!(run.is_true(at, &event), "seed {seed}, {at:?}: {event}");
            pre_votes += usize::from(event.to_string().contains("pre-vote"));
            // A rival's round is reported before the election that ended it.
            let is_late = matches!((&event, won_at), (Event::AlreadyVoted(_, _, term, _), Some((time, won)))
                if *term <= won && at.since(time) < Micros::from_ms(300));
            assert!(!is_late, "seed {seed}, {at:?}: {event}");
            if let Event::Elected(_, term, _) = event {
                won_at = Some((at, term));
            }
        }
    }
    assert!(pre_votes > 10, "{pre_votes}");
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
