//! Evaluates a challenge from the cluster's state and history, regardless of which commands
//! produced them. Goals for the cluster are conditions of the lesson format, which `play` evaluates.
//! This module describes the unmet ones, and checks what depends on the challenge's generated plan.

use super::{
    Harm, START_TIME, Task, TaskKind, Text, UnmetGoal,
    lost_keys::find_lost_keys,
    plan::{Plan, member_name},
    to_bilingual_text,
};
use crate::{Session, analysis::newest_state, kubelet::Kubelet, play, view::FaultEvent};
use etcd::State;
use lesson::{Expect, StateCondition};
use sim::{Delay, MachineFault, MembershipState, Node, Power};
use units::{Micros, NodeId};

/// The result of a challenge at one point in time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskResult {
    /// Whether all goals are met.
    pub solved: bool,
    /// Descriptions of the goals that are not met yet.
    pub open: Vec<Text>,
    /// The avoidable damage that the user caused, whether or not the challenge is solved.
    pub harm: Vec<Harm>,
    /// The virtual time elapsed since the challenge started.
    pub taken: Micros,
    /// Whether the elapsed time is within the challenge's exam time limit.
    pub in_time: bool,
}

impl TaskResult {
    pub(super) fn evaluate(session: &Session, task: Task) -> Self {
        let (open, harm) = match Evaluator::new(session, Plan::generate(task)) {
            Some(evaluator) => {
                let harm = evaluator.avoidable_damage();
                (evaluator.unmet_goals(&harm), harm)
            }
            None => (vec![UnmetGoal::NoStart], Vec::new()),
        };
        let taken = session.now().since(START_TIME);
        Self {
            solved: open.is_empty(),
            open: open.iter().map(to_bilingual_text).collect(),
            harm,
            taken,
            in_time: taken <= Micros::from_secs(60 * task.time_limit_minutes()),
        }
    }
}

/// Checks a session against the plan of its challenge.
struct Evaluator<'a> {
    session: &'a Session,
    plan: Plan,
    /// The newest state of any member when the challenge started.
    initial: State,
}

/// Returns whether the cluster is broken as planned. It is not if the user rewound into the setup.
fn is_set_up(start: &Session, plan: &Plan) -> bool {
    let node = |index: &usize| start.world().node(*index);
    let is_broken = |node: &Node| match plan.task.kind {
        TaskKind::Slow => is_slow(node),
        TaskKind::Damaged => node.disk().is_damaged(),
        _ => node.disk().is_wiped(),
    };
    let is_down = |node: &Node| node.power() == Power::Down;
    let Some(state) = newest_state(&start.scene) else {
        return false;
    };
    let has_key = |key: &str| state.store.get(key.as_bytes()).is_some();
    (plan.broken_members.iter()).all(|index| node(index).is_some_and(is_broken))
        && (plan.stopped.iter()).all(|index| node(index).is_some_and(is_down))
        && plan.key_values.iter().all(|(key, _)| has_key(key))
        && (plan.task.kind != TaskKind::Full || start.health().alarm.is_some())
        && (plan.task.kind != TaskKind::Backup || !has_key(plan.backup.object.1))
}

fn is_slow(node: &Node) -> bool {
    node.disk().extra_delay() != Delay::default()
}

impl<'a> Evaluator<'a> {
    /// Returns `None` unless the challenge's start is in the session's past.
    fn new(session: &'a Session, plan: Plan) -> Option<Self> {
        let start = session.just_before(START_TIME)?;
        let initial = newest_state(&start.scene)?.clone();
        (session.now() >= START_TIME && is_set_up(&start, &plan)).then_some(Self {
            session,
            plan,
            initial,
        })
    }

    fn holds(&self, condition: StateCondition) -> bool {
        play::has_happened(self.session, &Expect::State(condition))
    }

    fn leader(&self) -> Option<&Node> {
        let world = self.session.world();
        world.node(world.leader()?)
    }

    fn kubelet(&self) -> Option<&Kubelet> {
        self.session.scene.kubelet.as_deref()
    }

    /// Returns the leader's applied state, or `None` if there is no leader.
    fn leader_state(&self) -> Option<&State> {
        self.leader().map(Node::state)
    }

    fn unmet_goals(&self, harm: &[Harm]) -> Vec<UnmetGoal> {
        let (Some(leader), true) = (self.leader(), self.holds(StateCondition::Quorum)) else {
            let mut unmet = vec![UnmetGoal::NoLeader];
            unmet.extend(self.kubelet().map(Kubelet::problems).unwrap_or_default());
            return unmet;
        };
        let state = leader.state();
        let mut unmet = Vec::new();
        if !self.holds(StateCondition::Healthy) {
            unmet.extend(self.unmet_member_health_goals());
        }
        let target = self.plan.target_members;
        let has_too_many = self.plan.task.kind != TaskKind::Alone
            && self.holds(StateCondition::Voters(target + 1));
        if has_too_many || !self.holds(StateCondition::Voters(target)) {
            unmet.push(UnmetGoal::Members(
                state.configuration().voters().len(),
                target,
            ));
        }
        if self.holds(StateCondition::Alarm) {
            unmet.push(UnmetGoal::Alarm);
        }
        if state.auth.enabled {
            unmet.push(UnmetGoal::AuthEnabled);
        }
        let nodes = self.session.world().nodes();
        let full = nodes.filter(|node| node.is_member() && node.disk().is_full());
        unmet.extend(full.map(|node| UnmetGoal::FullDisk(node.member().name.clone())));
        if harm.iter().any(|harm| matches!(harm, Harm::Keys(..))) {
            unmet.push(UnmetGoal::LostKeys);
        }
        let mut faults = self.session.faults_since(Micros::ZERO);
        if faults.any(|(_, fault)| matches!(fault, FaultEvent::Rule { .. })) {
            unmet.push(UnmetGoal::RuleDisabled);
        }
        match self.plan.task.kind {
            TaskKind::Backup => {
                unmet.extend(
                    self.plan
                        .backup
                        .unmet_goals(self.session, &self.initial, state),
                );
            }
            TaskKind::Full if self.holds(StateCondition::DatabaseAbove(self.plan.quota.0 / 2)) => {
                unmet.extend(self.unmet_database_size_goals());
            }
            TaskKind::Slow => unmet.extend(self.unmet_latency_goals(leader)),
            TaskKind::Full | TaskKind::Replace | TaskKind::Alone | TaskKind::Damaged => {}
        }
        unmet
    }

    /// Returns an unmet goal for each member that is down, frozen, disconnected, not started or
    /// lagging.
    fn unmet_member_health_goals(&self) -> Vec<UnmetGoal> {
        let problems = self.session.health().troubles.into_iter();
        let unmet = problems.filter_map(|problem| {
            let node = self.session.world().node(problem.member)?;
            Some(UnmetGoal::Ails(node.member().name.clone(), problem.what))
        });
        unmet.collect()
    }

    /// Returns an unmet goal for each member whose database file is larger than half of the quota.
    fn unmet_database_size_goals(&self) -> impl Iterator<Item = UnmetGoal> {
        let max_bytes = self.plan.quota.0 / 2;
        let nodes = self.session.world().nodes();
        let nodes = nodes.filter(|node| node.membership() == MembershipState::Member);
        nodes.filter_map(move |node| {
            let size = node.state().file_bytes();
            let large =
                || UnmetGoal::Large(node.member().name.clone(), size / 1_000, max_bytes / 1_000);
            (size > max_bytes).then(large)
        })
    }

    fn unmet_latency_goals(&self, leader: &Node) -> Vec<UnmetGoal> {
        let world = self.session.world();
        let mut unmet = Vec::new();
        for &index in &self.plan.broken_members {
            let name = member_name(index);
            let is_in_use = |node: &Node| node.is_member() && is_slow(node);
            if self.was_sped_up(&name) {
                unmet.push(UnmetGoal::Mended(name));
            } else if !world.node(index).is_some_and(is_in_use) {
                unmet.push(UnmetGoal::ReplacedDisk(name));
            }
        }
        if is_slow(leader) {
            unmet.push(UnmetGoal::SlowLeader(leader.member().name.clone()));
        } else if !self.has_fast_quorum(leader) {
            unmet.push(UnmetGoal::SlowQuorum);
        }
        unmet
    }

    fn was_sped_up(&self, name: &str) -> bool {
        let mut faults = self.session.faults_since(START_TIME);
        faults.any(|(_, fault)| match fault {
            FaultEvent::EverythingHealed => true,
            FaultEvent::Machine(member, MachineFault::Heal) => member == name,
            FaultEvent::Machine(member, MachineFault::SlowDisk(delay)) => {
                member == name && delay.base < Micros::from_ms(self.plan.slow_ms)
            }
            _ => false,
        })
    }

    /// Returns whether the leader can commit without waiting for a slow disk or a slow link.
    fn has_fast_quorum(&self, leader: &Node) -> bool {
        let world = self.session.world();
        let leader_index = world.member_index(leader.identity().id);
        let has_slow_link = |index: usize| {
            world.links().any(|(from, to, link)| {
                [(from, to), (to, from)].contains(&(index, leader_index.unwrap_or(index)))
                    && (link.delay != Delay::default() || link.loss_ppm > 0)
            })
        };
        let voters = leader.state().configuration().voters();
        let indexes = voters.iter().filter_map(|id| world.member_index(*id));
        let fast = indexes
            .filter(|&index| !has_slow_link(index) && !world.node(index).is_none_or(is_slow));
        fast.count() > voters.len() / 2
    }

    fn avoidable_damage(&self) -> Vec<Harm> {
        let (keys, removed) = (
            self.harm_from_lost_keys(),
            self.harm_from_needless_removals(),
        );
        let leaderless = self.leaderless_time().as_secs();
        let leaderless =
            (leaderless > self.allowed_leaderless_seconds()).then_some(Harm::Silent(leaderless));
        let empty = self.kubelet().filter(|kubelet| kubelet.started_empty());
        let empty = empty.map(|_| Harm::StartedEmpty);
        let all = keys.into_iter().chain(removed).chain(empty);
        all.chain(leaderless).collect()
    }

    fn harm_from_lost_keys(&self) -> Option<Harm> {
        let (kind, state) = (self.plan.task.kind, self.leader_state()?);
        // Until the restore, the backup challenge's store may well be empty.
        if kind == TaskKind::Backup && !self.plan.backup.is_restored(&self.initial, state) {
            return None;
        }
        let lost = find_lost_keys(self.session, &self.plan, &self.initial, state);
        Some(Harm::Keys(lost.len(), lost.first()?.clone()))
    }

    /// Returns a `Harm` for each member that the user removed although its data was intact.
    /// Removals do not count if the challenge requires `--force-new-cluster`.
    fn harm_from_needless_removals(&self) -> Vec<Harm> {
        let Some(state) = self.leader_state() else {
            return Vec::new();
        };
        let removal_expected =
            self.plan.task.kind == TaskKind::Alone && self.plan.stopped.is_empty();
        let is_good =
            |index: &usize| !removal_expected && !self.plan.broken_members.contains(index);
        let ids: Vec<NodeId> = self.session.world().config().member_ids();
        let indexes = (0..ids.len()).filter(is_good);
        let removed = indexes.filter(|index| state.removed.contains(&ids[*index]));
        removed
            .map(|index| Harm::Removed(member_name(index)))
            .collect()
    }

    /// Returns the total time without a leader since the challenge started, excluding an outage
    /// that began before the start.
    fn leaderless_time(&self) -> Micros {
        let now = self.session.position();
        let branch = &self.session.branches[self.session.current_branch];
        let elections = branch.chronicle.elections.iter();
        let (mut since, mut leaderless) = (None, Micros::ZERO);
        for change in elections.take_while(|change| change.at <= now) {
            let at = change.at.stamp.time;
            if change.leader_term_and_index.is_none() {
                since = since.or(Some(at));
            } else if let Some(since) = since.take().filter(|since| *since >= START_TIME) {
                leaderless = leaderless + at.since(since);
            }
        }
        let ongoing_since = since.filter(|since| *since >= START_TIME);
        leaderless + ongoing_since.map_or(Micros::ZERO, |since| self.session.now().since(since))
    }

    /// Returns the number of seconds without a leader that do not count as damage. This allows for
    /// an election, or for starting a member whose vote is needed.
    const fn allowed_leaderless_seconds(&self) -> u64 {
        match self.plan.task.kind {
            // Restoring the snapshot takes the only member down.
            TaskKind::Backup => 120,
            TaskKind::Alone => 60,
            TaskKind::Replace | TaskKind::Full | TaskKind::Damaged | TaskKind::Slow => 5,
        }
    }
}
