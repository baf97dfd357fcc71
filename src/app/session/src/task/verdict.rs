//! How a task stands: read from the cluster and its history, whoever did what in them.

use super::{Harm, Kind, Lack, OPENS, Task, plan::Plan, text};
use crate::{Session, kubelet::Kubelet, lesson::Text};
use etcd::State;
use sim::{Delay, Node, Standing};
use units::{Micros, NodeId};

/// How a task stands at a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Nothing is missing.
    pub solved: bool,
    /// What is still missing.
    pub open: Vec<Text>,
    /// What harm was done, whether it is solved or not.
    pub harm: Vec<Harm>,
    /// Since the task opened.
    pub taken: Micros,
    /// Whether an exam would still count it.
    pub in_time: bool,
}

impl Verdict {
    pub(super) fn of(session: &Session, task: Task) -> Self {
        let case = Case {
            session,
            plan: Plan::of(task),
        };
        let open = case.lacks();
        let taken = session.now().since(OPENS);
        Self {
            solved: open.is_empty(),
            open: open.iter().map(text).collect(),
            harm: case.harm(),
            taken,
            in_time: taken <= Micros::from_secs(60 * task.minutes()),
        }
    }
}

/// A visit, and what it is about.
struct Case<'a> {
    session: &'a Session,
    plan: Plan,
}

impl Case<'_> {
    fn leader(&self) -> Option<&Node> {
        let world = self.session.world();
        world.node(world.leader()?)
    }

    fn kubelet(&self) -> Option<&Kubelet> {
        self.session.scene.kubelet.as_deref()
    }

    /// What the cluster agrees on, if it can.
    fn state(&self) -> Option<&State> {
        self.leader().map(Node::state)
    }

    fn lacks(&self) -> Vec<Lack> {
        let health = self.session.health();
        let (Some(leader), true) = (self.leader(), health.quorum) else {
            let mut lacks = vec![Lack::NoLeader];
            lacks.extend(self.kubelet().map(Kubelet::problems).unwrap_or_default());
            return lacks;
        };
        let state = leader.state();
        let mut lacks = self.ailing();
        let voters = state.configuration().voters().len();
        let more_will_do = self.plan.task.kind == Kind::Alone && voters > self.plan.goal;
        if voters != self.plan.goal && !more_will_do {
            lacks.push(Lack::Members(voters, self.plan.goal));
        }
        if health.alarm.is_some() {
            lacks.push(Lack::Alarm);
        }
        match self.plan.task.kind {
            Kind::Backup => {
                let files = self.session.files();
                lacks.extend(self.plan.saved.lacks(files, state, self.kubelet()));
            }
            Kind::Full => lacks.extend(self.large()),
            Kind::Slow => lacks.extend(self.slow(leader)),
            Kind::Replace | Kind::Alone | Kind::Damaged => {}
        }
        lacks
    }

    /// Members that don't take part.
    fn ailing(&self) -> Vec<Lack> {
        let troubles = self.session.health().troubles.into_iter();
        let ails = troubles.filter_map(|trouble| {
            let node = self.session.world().node(trouble.member)?;
            Some(Lack::Ails(node.member().name.clone(), trouble.what))
        });
        ails.collect()
    }

    /// Members whose file leaves less than half of the quota.
    fn large(&self) -> impl Iterator<Item = Lack> {
        let most = self.plan.quota.0 / 2;
        let nodes = self.session.world().nodes();
        let nodes = nodes.filter(|node| node.standing() == Standing::Member);
        nodes.filter_map(move |node| {
            let size = node.state().file_bytes();
            let large = || Lack::Large(node.member().name.clone(), size / 1_000, most / 1_000);
            (size > most).then(large)
        })
    }

    fn slow(&self, leader: &Node) -> Vec<Lack> {
        let is_slow = |node: &Node| node.disk().slow() != Delay::default();
        let first = self.session.world().config().member_ids();
        let broken = self.plan.broken.iter();
        let broken = broken.filter_map(|place| self.session.world().node(*place));
        let mended = broken.filter(|node| !is_slow(node) && first.contains(&node.identity().id));
        let mut lacks: Vec<Lack> = mended
            .map(|node| Lack::Mended(node.member().name.clone()))
            .collect();
        if is_slow(leader) {
            lacks.push(Lack::SlowLeader(leader.member().name.clone()));
        }
        lacks
    }

    fn harm(&self) -> Vec<Harm> {
        let (keys, removed) = (self.lost(), self.removed());
        let silent = self.silent().as_secs();
        let silent = (silent > self.patience()).then_some(Harm::Silent(silent));
        let empty = self.kubelet().filter(|kubelet| kubelet.started_empty());
        let empty = empty.map(|_| Harm::StartedEmpty);
        let all = keys.into_iter().chain(removed).chain(empty);
        all.chain(silent).collect()
    }

    /// Keys that were there, and are not any more.
    fn lost(&self) -> Option<Harm> {
        let store = &self.state()?.store;
        let pairs = self.plan.pairs.iter();
        let mut lost = pairs.filter(|(key, _)| store.get(key.as_bytes()).is_none());
        let (first, _) = lost.next()?;
        Some(Harm::Keys(1 + lost.count(), first.clone()))
    }

    /// Members that were thrown out with good data; where only one can go on, others have to go.
    fn removed(&self) -> Vec<Harm> {
        let Some(state) = self.state() else {
            return Vec::new();
        };
        let spared = self.plan.task.kind == Kind::Alone && self.plan.stopped.is_empty();
        let is_good = |place: &usize| !spared && !self.plan.broken.contains(place);
        let ids: Vec<NodeId> = self.session.world().config().member_ids();
        let places = (0..ids.len()).filter(is_good);
        let removed = places.filter(|place| state.removed.contains(&ids[*place]));
        removed
            .map(|place| Harm::Removed(super::plan::name(place)))
            .collect()
    }

    /// How long nobody led since the task opened, but for what it began with.
    fn silent(&self) -> Micros {
        let now = self.session.position();
        let branch = &self.session.branches[self.session.looked];
        let elections = branch.chronicle.elections.iter();
        let (mut since, mut silent) = (None, Micros::ZERO);
        for led in elections.take_while(|led| led.at <= now) {
            let at = led.at.stamp.time;
            if led.leader.is_none() {
                since = since.or(Some(at));
            } else if let Some(since) = since.take().filter(|since| *since >= OPENS) {
                silent = silent + at.since(since);
            }
        }
        let goes_on = since.filter(|since| *since >= OPENS);
        silent + goes_on.map_or(Micros::ZERO, |since| self.session.now().since(since))
    }

    /// Seconds without a leader that are nobody's fault: an election, or a member that starts while
    /// its vote is needed.
    const fn patience(&self) -> u64 {
        match self.plan.task.kind {
            // Its only member is replaced.
            Kind::Backup => 120,
            Kind::Alone => 60,
            Kind::Replace | Kind::Full | Kind::Damaged | Kind::Slow => 5,
        }
    }
}
