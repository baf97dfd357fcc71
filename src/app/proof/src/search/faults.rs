//! The faults of a random world, and their repairs on the way.

use super::{
    act::Act,
    kind::{ActKind, Weights},
    plan::{BOOTED, place},
};
use sim::{Delay, Fault, LinkFault, MachineFault, Power, ProcessFault};
use units::{Micros, Rng};

/// What was done so far.
struct Drawn<'a> {
    rng: &'a mut Rng,
    power: Vec<Power>,
    /// Whether a link is not as it should be.
    hurt: bool,
}

/// Draws faults up to `end`.
pub(super) fn draw(
    members: usize,
    end: Micros,
    weights: &Weights,
    rng: &mut Rng,
    acts: &mut Vec<(Micros, Act)>,
) {
    // From a few faults in all to bursts of them.
    let pace = [20_000, 200_000, 800_000, 3_000_000][place(rng.below(4))];
    let mends = [150_000, 350_000, 550_000][place(rng.below(3))];
    let mut drawn = Drawn {
        rng,
        power: vec![Power::Up; members],
        hurt: false,
    };
    let mut now = BOOTED;
    loop {
        now = now + drawn.gap(pace);
        if now >= end {
            return;
        }
        let faults = if drawn.rng.chance(mends) {
            drawn.repair().into_iter().collect()
        } else {
            let kind = weights.pick(drawn.rng);
            kind.map_or_else(Vec::new, |kind| drawn.fault(kind))
        };
        acts.extend(faults.into_iter().map(|fault| (now, Act::Fault(fault))));
    }
}

impl Drawn<'_> {
    /// The next gap between two faults: sometimes next to nothing.
    fn gap(&mut self, pace: u64) -> Micros {
        match self.rng.below(5) {
            0 => Micros(self.rng.below(8_000)),
            1 => Micros::from_ms(self.rng.below(150)),
            _ => Micros(self.rng.below(2 * pace)),
        }
    }

    fn any(&mut self) -> usize {
        place(self.rng.below(self.power.len() as u64))
    }

    /// One of the members whose process is so.
    fn one(&mut self, wanted: Power) -> Option<usize> {
        let all = self.power.iter().enumerate();
        let places: Vec<usize> = all
            .filter(|(_, power)| **power == wanted)
            .map(|(place, _)| place)
            .collect();
        let at = place(self.rng.below(places.len() as u64));
        places.get(at).copied()
    }

    fn repair(&mut self) -> Option<Fault> {
        let (down, frozen) = (self.one(Power::Down), self.one(Power::Frozen));
        let heals = self.hurt && self.rng.below(3) == 0;
        if heals {
            self.hurt = false;
            return Some(Fault::HealAll);
        }
        let thaws = down.is_none() || self.rng.below(2) == 0;
        match (down, frozen) {
            (_, Some(member)) if thaws => {
                self.up(member, Fault::Process(member, ProcessFault::Thaw))
            }
            (Some(member), _) => self.up(member, Fault::Process(member, ProcessFault::Restart)),
            (None, _) => {
                self.hurt = false;
                Some(Fault::HealAll)
            }
        }
    }

    fn up(&mut self, member: usize, fault: Fault) -> Option<Fault> {
        self.power[member] = Power::Up;
        Some(fault)
    }

    fn fault(&mut self, kind: ActKind) -> Vec<Fault> {
        match kind {
            ActKind::Blackout => {
                let all: Vec<usize> = (0..self.power.len()).collect();
                let alive = all
                    .into_iter()
                    .filter(|place| self.power[*place] != Power::Down);
                let faults = alive
                    .map(|alive| Fault::Process(alive, ProcessFault::LoseTail))
                    .collect();
                self.power.fill(Power::Down);
                faults
            }
            ActKind::Kill
            | ActKind::Power
            | ActKind::Freeze
            | ActKind::Timeout
            | ActKind::Tear
            | ActKind::Wipe => self.on_process(kind).into_iter().collect(),
            ActKind::Skew | ActKind::Drift | ActKind::SlowDisk | ActKind::FullDisk => {
                self.hurt = true;
                self.on_machine(kind).into_iter().collect()
            }
            _ => self.on_links(kind).into_iter().collect(),
        }
    }

    fn on_process(&mut self, kind: ActKind) -> Option<Fault> {
        let dead = matches!(kind, ActKind::Tear | ActKind::Wipe);
        let member = self.one(if dead { Power::Down } else { Power::Up })?;
        match kind {
            ActKind::Tear => return Some(Fault::Machine(member, MachineFault::TearRecord)),
            ActKind::Wipe => return Some(Fault::Machine(member, MachineFault::WipeDisk)),
            ActKind::Timeout => return Some(Fault::Process(member, ProcessFault::TimeoutNow)),
            ActKind::Freeze => {
                self.power[member] = Power::Frozen;
                return Some(Fault::Process(member, ProcessFault::Freeze));
            }
            // Some come back at once, as a supervisor would have it.
            _ if self.rng.below(4) == 0 => {
                let again = match kind {
                    ActKind::Kill => ProcessFault::StopAndStart,
                    _ => ProcessFault::Restart,
                };
                return Some(Fault::Process(member, again));
            }
            _ => {}
        }
        self.power[member] = Power::Down;
        Some(if kind == ActKind::Kill {
            Fault::Process(member, ProcessFault::Kill)
        } else {
            Fault::Process(member, ProcessFault::LoseTail)
        })
    }

    fn on_machine(&mut self, kind: ActKind) -> Option<Fault> {
        let member = self.any();
        Some(match kind {
            ActKind::Skew => Fault::Machine(
                member,
                MachineFault::Skew(self.rng.below(20_000_000).cast_signed() - 10_000_000),
            ),
            ActKind::Drift => Fault::Machine(
                member,
                MachineFault::Drift(
                    [-500_000, -200_000, -50_000, 50_000, 300_000, 1_000_000]
                        [place(self.rng.below(6))],
                ),
            ),
            ActKind::SlowDisk => {
                let base = Micros::from_ms(self.rng.below(300));
                let spread = Micros::from_ms(self.rng.below(100));
                let delay = Delay { base, spread };
                Fault::Machine(member, MachineFault::SlowDisk(delay))
            }
            _ => Fault::Machine(member, MachineFault::FullDisk(true)),
        })
    }

    fn often(&mut self) -> u32 {
        [50_000, 200_000, 500_000][place(self.rng.below(3))]
    }

    fn on_links(&mut self, kind: ActKind) -> Option<Fault> {
        let (from, to) = (self.any(), self.any());
        self.hurt = true;
        let fault = match kind {
            ActKind::Isolate => return Some(Fault::Isolate(from)),
            ActKind::Partition => {
                let members = self.power.len();
                let side: Vec<usize> = (0..members).filter(|_| self.rng.below(2) == 0).collect();
                let splits = (1..members).contains(&side.len());
                return splits.then_some(Fault::Partition(vec![side]));
            }
            ActKind::Cut => Fault::Link {
                from,
                to,
                what: LinkFault::Cut,
            },
            ActKind::Loss => Fault::Link {
                from,
                to,
                what: LinkFault::Loss(self.often()),
            },
            ActKind::Duplication => Fault::Link {
                from,
                to,
                what: LinkFault::Duplication(self.often()),
            },
            ActKind::Reordering => Fault::Link {
                from,
                to,
                what: LinkFault::Reordering(self.often()),
            },
            ActKind::Delay => {
                let base = Micros::from_ms(self.rng.below(400));
                let spread = Micros::from_ms(self.rng.below(base.as_ms() + 1));
                let delay = Delay { base, spread };
                Fault::Link {
                    from,
                    to,
                    what: LinkFault::Delay(delay),
                }
            }
            _ => return None,
        };
        (from != to).then_some(fault)
    }
}
