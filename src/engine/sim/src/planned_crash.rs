//! Finds the moment at which one write reaches a given step, so that its leader can be killed there.
//!
//! One simulation event can contain two steps, such as appending an entry and sending it. For a crash between
//! them, the messages of that event are discarded, and its WAL write is kept.

use super::{Owner, Power, World};
use etcd::{Output, record::request_id_of};
use raft::{Body, Role};
use units::{Index, StateHash, Term};

/// A step of a write, just after which the leader crashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CrashStep {
    /// The client has sent the request.
    Sent,
    /// A follower has forwarded it.
    Forwarded,
    /// The leader has appended the entry, and has sent no copy.
    Appended,
    Copied,
    /// The leader has synced the entry to its disk.
    Synced,
    /// This many followers have synced the entry.
    Confirmed(u8),
    /// The leader has committed the entry, but has not announced that.
    Committed,
    /// The leader has sent the new commit index to the client's member, or to any if it is that member.
    Announced,
    /// The client's member has applied the entry. If it is the leader, it has sent no response.
    Applied,
    Replied,
}

const NAMES: [(CrashStep, &str); 9] = [
    (CrashStep::Sent, "sent"),
    (CrashStep::Forwarded, "forwarded"),
    (CrashStep::Appended, "appended"),
    (CrashStep::Copied, "copied"),
    (CrashStep::Synced, "synced"),
    (CrashStep::Committed, "committed"),
    (CrashStep::Announced, "announced"),
    (CrashStep::Applied, "applied"),
    (CrashStep::Replied, "replied"),
];

impl CrashStep {
    /// Returns the step's name in scripts.
    pub fn name(self) -> String {
        match (self, NAMES.iter().find(|(step, _)| *step == self)) {
            (Self::Confirmed(count), _) => format!("confirmed-{count}"),
            (_, named) => named.map_or("", |(_, name)| name).to_owned(),
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        match name.strip_prefix("confirmed-") {
            Some(count) => count
                .parse()
                .ok()
                .filter(|count| *count > 0)
                .map(Self::Confirmed),
            None => NAMES
                .iter()
                .find(|known| known.1 == name)
                .map(|known| known.0),
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct PlannedCrash {
    owner: Owner,
    call: u32,
    step: CrashStep,
    /// The member that the client has sent the request to.
    server: Option<usize>,
    /// The leader that appended the request, with the entry's index and term.
    entry: Option<(usize, Index, Term)>,
    is_due: bool,
}

impl PlannedCrash {
    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        hash.u64(self.owner.0)
            .u64(self.call.into())
            .bytes(self.step.name().as_bytes());
    }
}

impl World {
    /// Makes [`Self::take_due_crash`] report when a call reaches `step`. This replaces an earlier plan.
    pub const fn plan_leader_crash(&mut self, (owner, call): (Owner, u32), step: CrashStep) {
        self.planned_crash = Some(PlannedCrash {
            owner,
            call,
            step,
            server: None,
            entry: None,
            is_due: false,
        });
    }

    pub const fn has_planned_crash(&self) -> bool {
        self.planned_crash.is_some()
    }

    /// Returns the leader if it must be killed now. Call it after each event and input. The plan ends with
    /// its call.
    pub fn take_due_crash(&mut self) -> Option<usize> {
        let mut plan = self.planned_crash.take()?;
        let call = self
            .pending_calls_of(plan.owner)
            .find(|call| call.number == plan.call);
        if call.is_none() && plan.server.is_some() {
            return None;
        }
        let member = call.and_then(|call| call.member);
        plan.server = member.or(plan.server);
        plan.is_due |= match plan.step {
            CrashStep::Sent => member.is_some(),
            CrashStep::Replied => member.is_none() && plan.entry.is_some(),
            _ => false,
        };
        if !plan.is_due {
            self.planned_crash = Some(plan);
            return None;
        }
        let known = || self.member_index(self.nodes[plan.server?].server()?.raft().leader());
        let leader = plan.entry.map(|(leader, ..)| leader).or_else(known);
        leader.filter(|leader| self.nodes[*leader].power != Power::Down)
    }

    /// Removes the responses from a member's outputs, if it crashes between applying and replying.
    pub(super) fn check_crash_before_outputs(&mut self, member: usize, outputs: &mut Vec<Output>) {
        if let Some(plan) = &mut self.planned_crash
            && let (CrashStep::Applied, Some((leader, index, _))) = (plan.step, plan.entry)
            && plan.server == Some(member)
            && self.nodes[member].state().consistent_index() >= index
        {
            plan.is_due = true;
            outputs.retain(|output| {
                member != leader || !matches!(output, Output::Answer(..) | Output::Message(..))
            });
        }
    }

    /// Checks the steps of replication. The outbox has the Raft messages that `member` is about to send.
    pub(super) fn check_crash_before_sending(&mut self, member: usize) {
        let Some(mut plan) = self.planned_crash else {
            return;
        };
        let Some(request) = self
            .request_trail_of_call(plan.owner, plan.call)
            .map(|trail| trail.request)
        else {
            return;
        };
        plan.entry = plan.entry.or_else(|| self.appended_entry(member, request));
        if self.has_reached_step(&plan, request) {
            plan.is_due = true;
            let is_leader = plan.entry.is_some_and(|(leader, ..)| leader == member);
            if is_leader
                && matches!(
                    plan.step,
                    CrashStep::Appended | CrashStep::Synced | CrashStep::Committed
                )
            {
                self.outbox.clear();
            }
        }
        self.planned_crash = Some(plan);
    }

    fn appended_entry(&self, member: usize, request: u64) -> Option<(usize, Index, Term)> {
        let raft = self.nodes[member].server()?.raft();
        let log = (raft.role() == Role::Leader).then(|| raft.log())?;
        let entry = (log.committed().0..=log.last_index().0)
            .rev()
            .filter_map(|index| log.entry(Index(index)))
            .find(|entry| request_id_of(entry.kind, &entry.data) == request)?;
        Some((member, entry.index, entry.term))
    }

    fn has_reached_step(&self, plan: &PlannedCrash, request: u64) -> bool {
        let mut messages = self
            .outbox
            .iter()
            .flat_map(|(_, messages)| messages)
            .map(|(message, _)| message);
        let mut sent = messages.clone().map(|message| &message.body);
        let Some((leader, index, term)) = plan.entry else {
            return plan.step == CrashStep::Forwarded
                && sent.any(|body| matches!(body, Body::Propose(all) if all.iter().any(|one| request_id_of(one.kind, &one.data) == request)));
        };
        let has_synced = |member: &usize| self.nodes[*member].disk.has_synced(index, term);
        match plan.step {
            CrashStep::Appended => true,
            CrashStep::Copied => sent.any(|body| {
                matches!(body, Body::Append { entries, .. } if entries.iter().any(|entry| (entry.index, entry.term) == (index, term)))
            }),
            CrashStep::Synced => has_synced(&leader),
            CrashStep::Confirmed(count) => {
                let followers = (0..self.nodes.len()).filter(|member| *member != leader);
                followers.filter(has_synced).count() >= count.into()
            }
            // A leader that waits for its disk commits long before it can say so.
            CrashStep::Announced => {
                let follower = plan.server.filter(|server| *server != leader);
                messages.any(|message| {
                    follower.is_none_or(|follower| self.member_index(message.to) == Some(follower))
                        && message.term == term
                        && matches!(message.body, Body::Append { commit, .. } | Body::Heartbeat { commit, .. } if commit >= index)
                })
            }
            CrashStep::Committed => {
                self.nodes[leader].server().is_some_and(|server| server.raft().log().committed() >= index)
            }
            CrashStep::Sent | CrashStep::Forwarded | CrashStep::Applied | CrashStep::Replied => false,
        }
    }
}
