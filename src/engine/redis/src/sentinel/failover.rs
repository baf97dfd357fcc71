//! The failover that this sentinel leads, or wants to: its stages, one after the other. It must not
//! know how votes are given.

use super::{Sentinel, election::DESYNC, instance::Reconfiguration};
use crate::{Address, Message, Output};
use units::Micros;

/// Who is not elected by then gives up.
const ELECTION: Micros = Micros::from_secs(10);
/// A replica that does not follow by then counts as done.
const TURN: Micros = Micros::from_secs(10);

/// What a failover waits for or does next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FailoverStage {
    /// The votes of the others.
    Election,
    /// Which replica takes over.
    Choice,
    /// Telling it.
    Order,
    /// It has to say that it is a primary.
    Promotion,
    /// The other replicas are told, one by one.
    Replicas,
    /// The new primary takes the old one's place in the file.
    End,
}

/// A failover under way.
#[derive(Clone, Debug)]
pub(super) struct Failover {
    pub(super) stage: FailoverStage,
    since: Micros,
    pub(super) epoch: u64,
    pub(super) chosen: Option<Address>,
}

impl Failover {
    /// The new primary, once it is one.
    pub(super) fn successor(&self) -> Option<&Address> {
        self.chosen
            .as_ref()
            .filter(|_| self.stage >= FailoverStage::Replicas)
    }
}

impl Sentinel {
    /// Whether it is time to stand for leader.
    pub(super) fn may_begin(&self) -> bool {
        let pause = Micros(self.watch.failover_timeout.0.saturating_mul(2));
        let rested = self
            .tried
            .is_none_or(|tried| self.now.since(tried) >= pause);
        self.agreed_down && self.failover.is_none() && rested
    }

    pub(super) fn begin_failover(&mut self) {
        self.watch.epoch += 1;
        self.unsaved = true;
        let epoch = self.watch.epoch;
        self.outputs
            .push(Output::Event(format!("+new-epoch {epoch}")));
        let primary = self.primary.address.clone();
        self.report("+try-failover", &primary);
        self.tried = Some(self.now + Micros(self.rng.below(DESYNC)));
        let (stage, since, chosen) = (FailoverStage::Election, self.now, None);
        self.failover = Some(Failover {
            stage,
            since,
            epoch,
            chosen,
        });
    }

    /// Enters a stage.
    pub(super) fn enter_stage(&mut self, stage: FailoverStage) {
        let now = self.now;
        if let Some(failover) = &mut self.failover {
            failover.stage = stage;
            failover.since = now;
        }
    }

    fn abort(&mut self, why: &str) {
        self.failover = None;
        let primary = self.primary.address.clone();
        self.report(why, &primary);
    }

    /// One step of the stage that the failover is in.
    pub(super) fn go_on(&mut self) {
        let Some(failover) = self.failover.clone() else {
            return;
        };
        let late = self.now.since(failover.since) > self.watch.failover_timeout;
        match failover.stage {
            FailoverStage::Election => self.wait_for_votes(failover.epoch),
            FailoverStage::Choice => match self.choose() {
                None => self.abort("-failover-abort-no-good-slave"),
                Some(chosen) => {
                    self.report("+selected-slave", &chosen);
                    self.report("+failover-state-send-slaveof-noone", &chosen);
                    if let Some(failover) = &mut self.failover {
                        failover.chosen = Some(chosen);
                    }
                    self.enter_stage(FailoverStage::Order);
                }
            },
            FailoverStage::Order => self.order(failover.chosen, late),
            FailoverStage::Promotion if late => self.abort("-failover-abort-slave-timeout"),
            FailoverStage::Promotion | FailoverStage::End => {}
            FailoverStage::Replicas => self.turn_replicas(failover.chosen, late),
        }
    }

    fn wait_for_votes(&mut self, epoch: u64) {
        if self.leader(epoch) == Some(self.id) {
            let primary = self.primary.address.clone();
            self.report("+elected-leader", &primary);
            self.report("+failover-state-select-slave", &primary);
            self.enter_stage(FailoverStage::Choice);
            return;
        }
        let patience = ELECTION.min(self.watch.failover_timeout);
        if self
            .tried
            .is_some_and(|tried| self.now.since(tried) > patience)
        {
            self.abort("-failover-abort-not-elected");
        }
    }

    fn order(&mut self, chosen: Option<Address>, late: bool) {
        let Some(chosen) = chosen else {
            return;
        };
        if self
            .replicas
            .get(&chosen)
            .is_some_and(|replica| replica.connected)
        {
            self.send(chosen.clone(), Message::Reconfigure(None));
            self.report("+failover-state-wait-promotion", &chosen);
            self.enter_stage(FailoverStage::Promotion);
        } else if late {
            self.abort("-failover-abort-slave-timeout");
        }
    }

    /// Tells the replicas of their new primary, one at a time (`parallel-syncs 1`).
    fn turn_replicas(&mut self, chosen: Option<Address>, late: bool) {
        let (now, Some(chosen)) = (self.now, chosen) else {
            return;
        };
        let others: Vec<_> = self
            .replicas
            .iter()
            .map(|(address, _)| address.clone())
            .collect();
        let others: Vec<_> = others
            .into_iter()
            .filter(|address| *address != chosen)
            .collect();
        let busy = |turn: &Reconfiguration| {
            matches!(turn, Reconfiguration::Sent(_) | Reconfiguration::UnderWay)
        };
        let mut at_work = self
            .replicas
            .values()
            .filter(|replica| busy(&replica.turn))
            .count();
        let mut left = 0;
        for address in others {
            let Some(replica) = self.replicas.get_mut(&address) else {
                continue;
            };
            match replica.turn {
                Reconfiguration::Sent(since) if now.since(since) > TURN => {
                    replica.turn = Reconfiguration::Done;
                    self.report("-slave-reconf-sent-timeout", &address);
                    continue;
                }
                Reconfiguration::NotYet
                    if replica.connected && !replica.down && (at_work == 0 || late) =>
                {
                    replica.turn = Reconfiguration::Sent(now);
                    at_work += 1;
                    let message = Message::Reconfigure(Some(chosen.clone()));
                    self.send(address.clone(), message);
                    let kind = if late {
                        "+slave-reconf-sent-be"
                    } else {
                        "+slave-reconf-sent"
                    };
                    self.report(kind, &address);
                    left += 1;
                }
                Reconfiguration::Done => {}
                _ => left += usize::from(!replica.down),
            }
        }
        if left == 0 || late {
            let primary = self.primary.address.clone();
            if late {
                self.report("+failover-end-for-timeout", &primary);
            }
            self.report("+failover-end", &primary);
            self.enter_stage(FailoverStage::End);
        }
    }

    /// The chosen replica takes the old primary's place.
    pub(super) fn finish_failover(&mut self) {
        let done = self
            .failover
            .take_if(|failover| failover.stage == FailoverStage::End);
        if let Some(chosen) = done.and_then(|failover| failover.chosen) {
            self.switch_to(chosen);
        }
    }
}
