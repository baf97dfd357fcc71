//! What follows from a server's `INFO`: replicas are found, the best one is chosen, and who has the
//! wrong role is put right. It must not know how a failover is begun.

use std::{cmp::Reverse, sync::Arc};

use super::{
    Sentinel,
    failover::FailoverStage,
    instance::{HELLO_PERIOD, INFO_PERIOD, Instance, Reconfiguration},
};
use crate::{Address, Message, Output, ServerInfo};
use units::Micros;

impl Sentinel {
    /// A watched server says what it is.
    pub(super) fn learn(&mut self, from: &Address, info: Arc<ServerInfo>) {
        let now = self.now;
        let Some(instance) = self.instance(from) else {
            return;
        };
        let follows = |info: &ServerInfo| info.primary.clone();
        let before = instance.info.as_ref().map(|(_, info)| follows(info));
        if before.is_some_and(|address| address != follows(&info)) {
            instance.follows_since = now;
        }
        let says_primary = info.primary.is_none();
        if says_primary != instance.says_primary {
            instance.says_primary = says_primary;
            instance.says_since = now;
        }
        instance.info = Some((now, info.clone()));
        if *from == self.primary.address {
            for replica in &info.replicas {
                self.discover(replica);
            }
            return;
        }
        match &info.primary {
            None => self.is_primary(from),
            Some(primary) => self.is_replica(from, primary, info.link_down_ms == 0),
        }
    }

    fn discover(&mut self, address: &Address) {
        if self.replicas.contains_key(address) {
            return;
        }
        let replica = Instance::new(address.clone(), false, self.now);
        self.replicas.insert(address.clone(), replica);
        self.watch.replicas.insert(address.clone());
        self.unsaved = true;
        self.report("+slave", address);
    }

    /// One that should be a replica says it is a primary: the chosen one, or one that was away.
    fn is_primary(&mut self, address: &Address) {
        if let Some(failover) = &self.failover
            && failover.chosen.as_ref() == Some(address)
        {
            if failover.stage == FailoverStage::Promotion {
                self.watch.config_epoch = failover.epoch;
                self.unsaved = true;
                self.report("+promoted-slave", address);
                let primary = self.primary.address.clone();
                // Should this process end now, its file has the new one.
                self.watch.primary = address.clone();
                self.watch.replicas.remove(address);
                self.watch.replicas.insert(primary.clone());
                self.report("+failover-state-reconf-slaves", &primary);
                self.enter_stage(FailoverStage::Replicas);
                self.greet_soon();
            }
            return;
        }
        // News of another primary may be on its way.
        let grace = Micros(HELLO_PERIOD.0 * 4);
        let known = self.replicas.get(address);
        if known.is_some_and(|instance| self.now.since(instance.says_since) > grace) {
            self.put_right(address, grace, "+convert-to-slave");
        }
    }

    fn is_replica(&mut self, address: &Address, primary: &Address, linked: bool) {
        let now = self.now;
        let chosen = self
            .failover
            .as_ref()
            .and_then(|failover| failover.chosen.clone());
        let Some(replica) = self.replicas.get_mut(address) else {
            return;
        };
        if matches!(replica.turn, Reconfiguration::Sent(_)) && chosen.as_ref() == Some(primary) {
            replica.turn = Reconfiguration::UnderWay;
            self.report("+slave-reconf-inprog", address);
        }
        let Some(replica) = self.replicas.get_mut(address) else {
            return;
        };
        if matches!(replica.turn, Reconfiguration::UnderWay) && linked {
            replica.turn = Reconfiguration::Done;
            self.report("+slave-reconf-done", address);
            return;
        }
        let (grace, since) = (self.watch.failover_timeout, replica.follows_since);
        if *primary != self.primary.address && now.since(since) > grace {
            self.put_right(address, grace, "+fix-slave-config");
        }
    }

    /// Makes one a replica of the primary, if both have been well for a while.
    fn put_right(&mut self, address: &Address, grace: Micros, kind: &str) {
        let now = self.now;
        let sane = self.primary.looks_sane(now) && !self.agreed_down;
        let well = self
            .replicas
            .get(address)
            .is_some_and(|replica| replica.was_up_for(now, grace));
        if sane && well {
            let primary = self.primary.address.clone();
            self.send(address.clone(), Message::Reconfigure(Some(primary)));
            self.report(kind, address);
        }
    }

    /// The replica that takes over: least priority, then most data, then the least run id.
    pub(super) fn choose(&self) -> Option<Address> {
        let now = self.now;
        let period = self.watch.ping_period();
        // A replica may have been without its primary for as long as that is down, and some more.
        let down = self.primary.down_since.filter(|_| self.primary.down);
        let longest = Micros(self.watch.down_after.0.saturating_mul(10));
        let longest = longest + down.map_or(Micros::ZERO, |down| now.since(down));
        let age = if self.primary.down {
            Micros(period.0 * 5)
        } else {
            Micros(INFO_PERIOD.0 * 3)
        };
        let good = self.replicas.iter().filter_map(|(address, instance)| {
            let (heard, info) = instance.info.as_ref()?;
            let reachable = !instance.down
                && instance.connected
                && now.since(instance.ponged) <= Micros::from_secs(5);
            let fresh = now.since(*heard) <= age;
            let close = Micros::from_ms(info.link_down_ms) <= longest;
            let wanted = info.priority > 0;
            let rank = (info.priority, Reverse(info.offset), info.run_id);
            (reachable && fresh && close && wanted).then_some((rank, address))
        });
        let best = good.min_by_key(|(rank, _)| *rank);
        best.map(|(_, address)| address.clone())
    }

    /// Watches another primary from now on; the old one is one of its replicas.
    pub(super) fn switch_to(&mut self, address: Address) {
        let (now, name) = (self.now, self.name());
        let old =
            std::mem::replace(&mut self.primary, Instance::new(address.clone(), true, now)).address;
        let text = format!(
            "+switch-master {name} {} {}",
            old.spaced(),
            address.spaced()
        );
        self.outputs.push(Output::Event(text));
        let known = std::mem::take(&mut self.replicas);
        let others = known
            .iter()
            .map(|(address, _)| address)
            .filter(|other| **other != address);
        self.watch.replicas = units::Set::new();
        for replica in others.chain([&old]) {
            self.discover(replica);
        }
        self.watch.primary = address;
        self.unsaved = true;
        (self.failover, self.tried, self.agreed_down) = (None, None, false);
        for id in self.peers.iter().map(|(id, _)| *id).collect::<Vec<_>>() {
            if let Some(peer) = self.peers.get_mut(&id) {
                peer.reset();
            }
        }
    }
}
