//! What members decided, and what one will decide about a message under way.

use crate::{Session, scene::Scene};
use sim::{DecisionRecord, Packet, Power};

/// Events looked ahead for one message.
const AHEAD_MAX: u64 = 5_000;

impl Session {
    /// What members decided lately, or one of them, newest first; `most` at most.
    pub fn decisions(&self, member: Option<usize>, most: usize) -> Vec<DecisionRecord> {
        let all = self.scene.world().all_decisions().into_iter();
        let asked = all.filter(|record| member.is_none_or(|member| record.member == member));
        asked.take(most).copied().collect()
    }

    /// What the sender of a message under way decided at the moment when it sent it.
    pub fn decided_when_sent(&self, message: u64) -> Vec<DecisionRecord> {
        let Some(packet) = packet(&self.scene, message) else {
            return Vec::new();
        };
        let (from, sent) = (packet.from, packet.sent);
        of(&self.scene, |record| {
            record.member == from && record.at == sent
        })
    }

    /// What the receiver of a message under way decides when it arrives, if nothing comes between;
    /// `None` if it doesn't arrive, or not soon.
    pub fn decided_when_arrived(&self, message: u64) -> Option<Vec<DecisionRecord>> {
        let packet = packet(&self.scene, message)?;
        if packet.lost.is_some() || packet.held.is_some() {
            return None;
        }
        let (to, arrives) = (packet.to, packet.arrives);
        let mut ahead = self.scene.clone();
        let end = ahead.world.events() + AHEAD_MAX;
        while ahead.world.next().is_some_and(|at| at <= arrives) {
            if ahead.world.events() >= end {
                return None;
            }
            ahead.world.step();
        }
        let is_lost = |packet: &&Packet| packet.id == message && packet.lost.is_some();
        let sleeps = ahead.world.node(to)?.power() != Power::Up;
        if sleeps || ahead.world.packets().iter().any(is_lost) {
            return None;
        }
        Some(of(&ahead, |record| record.packet == Some(message)))
    }
}

fn packet(scene: &Scene, message: u64) -> Option<&Packet> {
    let packets = scene.world().packets().into_iter();
    packets.into_iter().find(|packet| packet.id == message)
}

/// Decisions in the order in which they were made.
fn of(scene: &Scene, wanted: impl Fn(&DecisionRecord) -> bool) -> Vec<DecisionRecord> {
    let all = scene.world().all_decisions().into_iter().rev();
    all.filter(|record| wanted(record)).copied().collect()
}
