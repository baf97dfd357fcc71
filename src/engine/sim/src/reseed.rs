//! Draws the simulation's timings anew from the current moment on. No member changes its role or its log.

use super::{World, event_queue::Event};
use units::{Micros, Rng};

impl World {
    /// Reseeds the delays and each member's generator, and draws the running election timeouts and the
    /// phase of each ticker again. Messages in flight keep their arrival times.
    pub fn reseed(&mut self, seed: u64) {
        self.rng = Rng::new(self.rng.next_u64() ^ Rng::new(seed).next_u64());
        for member in 0..self.nodes.len() {
            let seed = self.rng.next_u64();
            if let Some(server) = &mut self.node_mut(member).server {
                server.reseed(seed);
            }
        }
        let heartbeat = self.config.flags.heartbeat.0.max(1);
        let is_tick = |event: &Event| matches!(event, Event::Tick(_));
        for (_, tick) in self.event_queue.remove_matching(is_tick) {
            let at = self.now + Micros(1 + self.rng.below(heartbeat));
            self.event_queue.schedule(at, tick);
        }
    }
}
