//! What a seed draws: who is broken, how, and what stands in the store.

use super::{Kind, Task, control_plane::Saved, said::Wanted};
use units::{Rng, StateHash};

/// Folders of keys that a task's store has.
const FOLDERS: [&str; 6] = [
    "/shop/orders/",
    "/bank/accounts/",
    "/library/loans/",
    "/clinic/visits/",
    "/post/parcels/",
    "/school/marks/",
];

/// Values of such keys.
const VALUES: [&str; 5] = ["open", "paid", "sent", "late", "done"];

/// What a task is made of. Members are places in the configuration.
#[derive(Clone, Debug)]
pub(super) struct Plan {
    pub(super) task: Task,
    /// Members that the cluster began with.
    pub(super) members: usize,
    /// How many there are to be in the end.
    pub(super) goal: usize,
    /// Those whose disks are gone, damaged or slow.
    pub(super) broken: Vec<usize>,
    /// Those that are only down.
    pub(super) stopped: Vec<usize>,
    /// One that lacks the last key.
    pub(super) behind: Option<usize>,
    /// Keys and values that are there.
    pub(super) pairs: Vec<(String, String)>,
    /// Bytes that a member's file may have, and of the value that fills it.
    pub(super) quota: (u64, u64),
    /// What is to be saved and brought back.
    pub(super) saved: Saved,
    /// What a slow disk takes longer, in milliseconds.
    pub(super) slow_ms: u64,
}

impl Plan {
    pub(super) fn of(task: Task) -> Self {
        let mut hash = StateHash::new();
        hash.bytes(task.kind.name().as_bytes()).u64(task.seed);
        let mut rng = Rng::new(hash.finish());
        let members = if rng.chance(500_000) { 5 } else { 3 };
        let plan = Self {
            task,
            members,
            goal: members,
            broken: Vec::new(),
            stopped: Vec::new(),
            behind: None,
            pairs: pairs(&mut rng),
            quota: (0, 0),
            saved: Saved::default(),
            slow_ms: 0,
        };
        plan.broken(&mut rng)
    }

    /// Draws what is wrong.
    fn broken(mut self, rng: &mut Rng) -> Self {
        let mut places: Vec<usize> = (0..self.members).collect();
        let mut one = |rng: &mut Rng| places.remove(below(rng, places.len()));
        match self.task.kind {
            Kind::Backup => {
                (self.members, self.goal) = (1, 1);
                self.pairs.clear();
                self.saved = Saved::draw(rng);
            }
            Kind::Replace => {
                self.broken.push(one(rng));
                if rng.chance(330_000) {
                    self.stopped.push(one(rng));
                }
            }
            Kind::Damaged => {
                self.broken.push(one(rng));
                if self.members == 5 || rng.chance(500_000) {
                    self.stopped.push(one(rng));
                }
            }
            Kind::Alone => {
                self.goal = 3;
                let quorum = self.members / 2 + 1;
                self.broken.extend((0..quorum).map(|_| one(rng)));
                if rng.chance(330_000) {
                    self.stopped.extend(self.broken.pop());
                } else if self.members == 5 {
                    self.behind = Some(one(rng));
                }
            }
            Kind::Slow => {
                // With as many as that a quorum is still fast.
                let most = self.members / 2;
                self.broken.extend((0..most).map(|_| one(rng)));
                self.slow_ms = 200 + 50 * rng.below(5);
            }
            Kind::Full => {
                (self.members, self.goal) = (3, 3);
                let value = 40_000 + 1_000 * rng.below(30);
                self.quota = (value * (6 + rng.below(3)), value);
                if rng.chance(330_000) {
                    self.stopped.push(1 + below(rng, 2));
                }
            }
        }
        self
    }

    /// The place of a member that runs and lacks nothing.
    pub(super) fn sound(&self) -> usize {
        let is_sound = |place: &usize| {
            !self.broken.contains(place)
                && !self.stopped.contains(place)
                && self.behind != Some(*place)
        };
        (0..self.members).find(is_sound).unwrap_or(0)
    }

    pub(super) fn wanted(&self) -> Wanted {
        let (members, goal) = (self.members, self.goal);
        let down = !self.stopped.is_empty();
        match self.task.kind {
            Kind::Backup => {
                let Saved { old, new, object } = self.saved;
                Wanted::Backup(new, old, object.0)
            }
            Kind::Replace => Wanted::Replace(name(self.broken[0]), members, down),
            Kind::Full => Wanted::Full(down),
            Kind::Alone => Wanted::Alone(members / 2 + 1, members, goal),
            Kind::Damaged => Wanted::Damaged(members),
            Kind::Slow => Wanted::Slow(self.slow_ms, members, self.broken.len() > 1),
        }
    }
}

/// The name of the member at a place of the tutorial's series.
pub(super) fn name(place: usize) -> String {
    format!("infra{}", place + 1)
}

pub(super) fn below(rng: &mut Rng, count: usize) -> usize {
    usize::try_from(rng.below(count as u64)).unwrap_or(0)
}

fn pairs(rng: &mut Rng) -> Vec<(String, String)> {
    let folder = FOLDERS[below(rng, FOLDERS.len())];
    let first = 100 + rng.below(800);
    let count = 3 + rng.below(3);
    let mut pair = |number: u64| {
        let value = VALUES[below(rng, VALUES.len())];
        (format!("{folder}{}", first + number), value.to_owned())
    };
    (0..count).map(&mut pair).collect()
}
