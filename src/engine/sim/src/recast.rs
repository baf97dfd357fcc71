//! The same cluster with another etcd: what its members hold stays, what they do differs.

use std::sync::Arc;

use super::World;
use units::Release;

impl World {
    /// Lets all members go on as members of another release.
    pub fn run_as(&mut self, release: Release) {
        Arc::make_mut(&mut self.config).flags.release = release;
        for member in 0..self.nodes.len() {
            if let Some(server) = &mut self.node_mut(member).server {
                server.run_as(release);
            }
        }
    }
}
