//! Switches a running cluster to another etcd release or script version. The members keep their data
//! and only their behavior changes.

use std::sync::Arc;

use super::World;
use units::{InputFormat, Release};

impl World {
    /// Makes the cluster behave as it did in this script version, so that old sessions replay
    /// unchanged. A new cluster has the latest behavior.
    pub fn set_input_format(&mut self, format: InputFormat) {
        if std::mem::replace(&mut self.input_format, format) != format {
            for member in 0..self.nodes.len() {
                self.node_mut(member).set_input_format(format);
            }
        }
    }

    /// Returns the script version whose behavior the cluster has.
    pub const fn input_format(&self) -> InputFormat {
        self.input_format
    }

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
