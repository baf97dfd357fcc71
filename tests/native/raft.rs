//! Tests for the Raft core without the simulator. Messages arrive immediately unless a test
//! isolates a member.

use std::collections::{BTreeMap, BTreeSet};

use raft::{
    Body, Config, Configuration, Entry, EntryKind, HardState, Input, Log, Message, Proposal, Raft,
    ReadContext, ReadState, Recovered, Role, Rules,
};
use units::{Index, NodeId, Term};

/// A group of Raft members for tests. Disk writes complete immediately, and messages arrive
/// immediately unless the sender or receiver is isolated (listed in `cut_off`).
struct RaftGroup {
    members: BTreeMap<u64, Raft>,
    cut_off: BTreeSet<u64>,
    reads: Vec<ReadState>,
}

fn empty_entry(index: u64, term: u64) -> Entry {
    Entry {
        term: Term(term),
        index: Index(index),
        ..Entry::default()
    }
}

/// Returns a member whose log has one entry for each of `terms`. Its current term is the last of
/// them.
fn member_with_log(id: u64, cluster_size: u64, terms: &[u64], rules: Rules) -> Raft {
    let entries = (1..)
        .zip(terms)
        .map(|(index, term)| empty_entry(index, *term))
        .collect();
    let log = Log::restore((Index(0), Term(0)), entries, Index(0), Index(0));
    let term = Term(terms.last().copied().unwrap_or(0));
    let hard_state = HardState {
        term,
        ..HardState::default()
    };
    let config = Config {
        rules,
        ..Config::default()
    };
    let recovered = Recovered {
        hard_state,
        log,
        configuration: Configuration::from_voters((1..=cluster_size).map(NodeId)),
    };
    Raft::new(NodeId(id), config, id, recovered)
}

impl RaftGroup {
    fn new(logs: &[&[u64]]) -> Self {
        Self::with_rules(logs, Rules::default())
    }

    fn with_rules(logs: &[&[u64]], rules: Rules) -> Self {
        let cluster_size = logs.len() as u64;
        let members = (1..=cluster_size)
            .zip(logs)
            .map(|(id, log)| (id, member_with_log(id, cluster_size, log, rules)));
        Self {
            members: members.collect(),
            cut_off: BTreeSet::new(),
            reads: Vec::new(),
        }
    }

    fn step(&mut self, id: u64, input: Input) {
        let accepted = self
            .members
            .get_mut(&id)
            .expect("the member exists")
            .step(input);
        accepted.expect("these tests propose to leaders");
        self.run_until_idle();
    }

    /// Completes disk writes, applies entries and delivers messages until no work is left.
    fn run_until_idle(&mut self) {
        loop {
            let mut outbox: Vec<Message> = Vec::new();
            for raft in self.members.values_mut() {
                while let Some(ready) = raft.ready() {
                    outbox.extend(ready.messages);
                    outbox.extend(ready.after_write);
                    self.reads.extend(ready.reads);
                    if raft.awaits_disk() {
                        raft.step(Input::Persisted)
                            .expect("a completed write is accepted");
                    }
                    if let Some(last) = ready.committed.last() {
                        raft.step(Input::Applied(last.index))
                            .expect("an applied index is accepted");
                    }
                }
            }
            if outbox.is_empty() {
                return;
            }
            for message in outbox {
                let (from, to) = (message.from.0, message.to.0);
                if !self.cut_off.contains(&from) && !self.cut_off.contains(&to) {
                    let raft = self.members.get_mut(&to).expect("the member exists");
                    raft.step(Input::Message(message))
                        .expect("messages are always accepted");
                }
            }
        }
    }

    fn tick(&mut self, id: u64, ticks: u32) {
        (0..ticks).for_each(|_| self.step(id, Input::Tick));
    }

    fn propose(&mut self, id: u64) {
        let proposal = Proposal {
            kind: EntryKind::Normal,
            data: "x".into(),
        };
        self.step(id, Input::Propose(vec![proposal]));
    }

    fn member(&self, id: u64) -> &Raft {
        &self.members[&id]
    }

    fn log_terms(&self, id: u64) -> Vec<u64> {
        let log = self.member(id).log();
        log.slice(Index(1), log.last_index(), usize::MAX)
            .iter()
            .map(|e| e.term.0)
            .collect()
    }
}

#[test]
fn only_a_member_with_the_newest_log_is_elected() {
    // Raft paper §5.4.1: the later last term wins. If the last terms are equal, the longer log
    // wins.
    for (candidate, others, wins) in [
        (&[1, 1][..], &[1][..], true),
        (&[1], &[1, 1], false),
        (&[1, 2], &[1, 1, 1], true),
        (&[1, 1, 1], &[1, 2], false),
        (&[1, 2], &[1, 2], true),
    ] {
        let mut group = RaftGroup::new(&[candidate, others, others]);
        group.step(1, Input::Campaign);
        let elected = group.member(1).role() == Role::Leader;
        assert_eq!(elected, wins, "{candidate:?} against {others:?}");
    }
}

#[test]
fn leader_repairs_every_follower_log_from_raft_paper_figure_7() {
    let leader = &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6][..];
    for follower in [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6][..],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ] {
        // The third member votes for the leader, so the follower's vote is not needed.
        let mut group = RaftGroup::new(&[leader, follower, &[1, 1, 1]]);
        for _ in 0..3 {
            group.step(1, Input::Campaign);
        }
        assert_eq!(group.member(1).role(), Role::Leader, "against {follower:?}");
        group.propose(1);
        assert_eq!(group.log_terms(2), group.log_terms(1), "from {follower:?}");
        assert_eq!(group.member(2).log().hash(), group.member(1).log().hash());
    }
}

#[test]
fn pre_vote_keeps_an_isolated_member_from_disrupting_the_leader() {
    let mut group = RaftGroup::new(&[&[1], &[1], &[1]]);
    group.step(1, Input::Campaign);
    let term = group.member(1).term();
    group.cut_off.insert(3);
    group.tick(3, 100);
    assert_eq!(group.member(3).term(), term, "pre-vote asks first");
    group.cut_off.clear();
    group.tick(3, 30);
    assert_eq!(
        (group.member(1).role(), group.member(1).term()),
        (Role::Leader, term)
    );
}

#[test]
fn leader_without_a_quorum_steps_down_and_serves_no_reads() {
    let mut group = RaftGroup::new(&[&[1], &[1], &[1]]);
    group.step(1, Input::Campaign);
    group.step(1, Input::Read(ReadContext(7)));
    assert_eq!(group.reads.len(), 1, "a quorum confirms");
    group.cut_off.extend([2, 3]);
    group.step(1, Input::Read(ReadContext(8)));
    group.tick(1, 25);
    assert_eq!(group.member(1).role(), Role::Follower);
    assert_eq!(group.reads.len(), 1, "nobody confirmed");
}

#[test]
fn entry_from_an_older_term_is_not_committed_by_counting_replicas() {
    // Raft paper, figure 8: member 1 becomes leader again and replicates an entry from term 2 to a
    // majority.
    for (rules, committed) in [
        (Rules::default(), 1),
        (
            Rules {
                commit_own_term_only: false,
                ..Rules::default()
            },
            2,
        ),
    ] {
        let mut raft = member_with_log(1, 3, &[1, 2], rules);
        raft.step(Input::Message(vote_request(1, 3)))
            .expect("messages are always accepted");
        raft.step(Input::Campaign)
            .expect("a campaign input is accepted");
        drain_ready(&mut raft);
        for pre in [true, false] {
            let body = Body::VoteAnswer { pre, reject: false };
            let term = if pre { raft.term().next() } else { raft.term() };
            let response = Message {
                from: NodeId(2),
                to: NodeId(1),
                term,
                body,
            };
            raft.step(Input::Message(response))
                .expect("messages are always accepted");
            drain_ready(&mut raft);
        }
        assert_eq!(raft.role(), Role::Leader);
        let body = Body::Appended { index: Index(2) };
        let (from, to, term) = (NodeId(2), NodeId(1), raft.term());
        raft.step(Input::Message(Message {
            from,
            to,
            term,
            body,
        }))
        .expect("messages are always accepted");
        let expected = if committed == 2 { Index(2) } else { Index(0) };
        assert_eq!(raft.log().committed(), expected, "{rules:?}");
    }
}

fn vote_request(to: u64, term: u64) -> Message {
    let body = Body::Vote {
        pre: false,
        last_index: Index(0),
        last_term: Term(0),
        transfer: false,
    };
    Message {
        from: NodeId(3),
        to: NodeId(to),
        term: Term(term),
        body,
    }
}

fn drain_ready(raft: &mut Raft) {
    while raft.ready().is_some() {
        if raft.awaits_disk() {
            raft.step(Input::Persisted)
                .expect("a completed write is accepted");
        }
    }
}

#[test]
fn member_votes_once_per_term_even_after_a_restart() {
    for (durable, second_granted) in [(true, false), (false, true)] {
        let rules = Rules {
            vote_is_durable: durable,
            ..Rules::default()
        };
        let hard_state = HardState {
            term: Term(5),
            vote: NodeId(2),
            commit: Index(0),
        };
        let config = Config {
            rules,
            ..Config::default()
        };
        let recovered = Recovered {
            hard_state,
            configuration: Configuration::from_voters((1..=3).map(NodeId)),
            ..Recovered::default()
        };
        let mut raft = Raft::new(NodeId(1), config, 1, recovered);
        raft.step(Input::Message(vote_request(1, 5)))
            .expect("messages are always accepted");
        let ready = raft.ready().expect("the member responds");
        let granted = ready
            .after_write
            .iter()
            .any(|m| matches!(m.body, Body::VoteAnswer { reject: false, .. }));
        assert_eq!(granted, second_granted, "vote durable: {durable}");
    }
}

#[test]
fn leadership_transfer_elects_the_target() {
    let mut group = RaftGroup::new(&[&[1], &[1], &[1]]);
    group.step(1, Input::Campaign);
    group.step(1, Input::Transfer(NodeId(3)));
    assert_eq!(group.member(3).role(), Role::Leader);
    assert_eq!(group.member(1).role(), Role::Follower);
    group.propose(3);
    assert_eq!(
        group.member(1).log().committed(),
        group.member(3).log().last_index()
    );
}

#[test]
fn election_timeouts_are_determined_by_the_seed() {
    let timeouts = |seed: u64| -> Vec<u32> {
        let recovered = Recovered {
            configuration: Configuration::from_voters((1..=3).map(NodeId)),
            ..Recovered::default()
        };
        let mut raft = Raft::new(NodeId(1), Config::default(), seed, recovered);
        let mut values = Vec::new();
        for term in 1..20 {
            raft.step(Input::Message(vote_request(1, term)))
                .expect("messages are always accepted");
            values.push(raft.election_timeout());
        }
        values
    };
    assert_eq!(timeouts(1), timeouts(1));
    assert_ne!(timeouts(1), timeouts(2));
    assert!(timeouts(3).iter().all(|timeout| (10..20).contains(timeout)));
}
