//! Switches a running cluster to another etcd release. The members keep their data and only their
//! behavior changes.

use std::sync::Arc;

use super::World;
use units::Release;

impl World {
    /// Makes all members behave as `release` from now on, without restarting them.
    pub fn switch_to_release(&mut self, release: Release) {
        Arc::make_mut(&mut self.config).flags.release = release;
        for member in 0..self.nodes.len() {
            if let Some(server) = &mut self.node_mut(member).server {
                server.set_release(release);
            }
        }
    }
}
