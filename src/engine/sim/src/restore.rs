//! Restarts the cluster from restored data directories. The machines are reused, but their members
//! are replaced.

use std::sync::Arc;

use super::{
    Config, Exit, Limits, MACHINES_MAX, MemberConfig, MembershipState, Node, PacketAction, Power,
    World, normalized_host_port,
};
use etcd::{backend::Boot, tls};
use units::sentences;

sentences! {
    /// The reason why a cluster cannot start from a set of data directories.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum BootRefusal;

    Clusters
        "these data directories belong to different clusters: restore all of them with the same \
         --initial-cluster and --initial-cluster-token",
        "这些数据目录属于不同的集群：恢复时请用相同的 --initial-cluster 和 --initial-cluster-token";
    Twice
        "two of these data directories belong to the same member: use a different --name for each \
         restore",
        "有两个数据目录属于同一个成员：每次恢复请使用不同的 --name";
    TooMany [most = MACHINES_MAX]
        "the simulator supports at most {most} members",
        "模拟器最多支持 {most} 个成员";
}

impl World {
    /// Kills all processes and starts one member from each of `boots`, assigned to machines in
    /// order. Clients are retained. Machines that get no member are marked as removed.
    ///
    /// # Errors
    /// Returns a [`BootRefusal`] if the data directories cannot form a cluster. The simulation is
    /// unchanged in that case.
    pub fn restart_cluster_from_data_dirs(&mut self, boots: Vec<Boot>) -> Result<(), BootRefusal> {
        if boots.len() > MACHINES_MAX {
            return Err(BootRefusal::TooMany);
        }
        for (index, boot) in boots.iter().enumerate() {
            let before = &boots[..index];
            if before.iter().any(|other| other.cluster != boot.cluster) {
                return Err(BootRefusal::Clusters);
            }
            if before.iter().any(|other| other.id == boot.id) {
                return Err(BootRefusal::Twice);
            }
        }
        self.remove_all_members();
        let mut members = Vec::new();
        for (index, boot) in boots.iter().enumerate() {
            members.push(self.restored_member_config(boot, index, &members));
        }
        let count = boots.len();
        for (index, (boot, member)) in boots.into_iter().zip(members).enumerate() {
            self.install_restored_member(index, boot, member);
        }
        self.refresh_addresses();
        (0..count).for_each(|index| self.boot_member(index));
        Ok(())
    }

    /// Starts one member of a restored cluster, and returns its index. Unless the cluster
    /// [awaits](Self::awaits_restored_member) that member, all others are killed and removed first.
    /// Without `client_url`, the member gets a free one.
    ///
    /// # Errors
    /// Fails if no machine is free. The simulation is unchanged in that case.
    pub fn start_restored_member(
        &mut self,
        boot: Boot,
        client_url: Option<&str>,
    ) -> Result<usize, BootRefusal> {
        if !self.awaits_restored_member(&boot) {
            self.remove_all_members();
        }
        let find = |fits: &dyn Fn(&Node) -> bool| {
            let is_free = |node: &Node| {
                node.membership == MembershipState::Removed && node.power == Power::Down
            };
            self.nodes().position(|node| is_free(node) && fits(node))
        };
        // Packets are routed by member ID, so no two machines may have the same one.
        let index = find(&|node| node.identity.id == boot.id)
            .or_else(|| find(&|node| node.member.name == boot.member.name))
            .or_else(|| find(&|_| true))
            .or((self.nodes.len() < MACHINES_MAX).then_some(self.nodes.len()))
            .ok_or(BootRefusal::TooMany)?;
        let others = self.nodes().filter(|node| node.is_member());
        let others: Vec<_> = others.map(|node| node.member().clone()).collect();
        let mut member = self.restored_member_config(&boot, index, &others);
        if let Some(url) = client_url {
            url.clone_into(&mut member.client_url);
        }
        self.install_restored_member(index, boot, member);
        self.refresh_addresses();
        self.boot_member(index);
        Ok(index)
    }

    /// Whether the cluster was restored, and `boot` is one of its members that has not started yet.
    pub fn awaits_restored_member(&self, boot: &Boot) -> bool {
        let members = || self.nodes().filter(|node| node.is_member());
        let knows = |node: &Node| {
            node.identity.cluster == boot.cluster && node.state().members.contains_key(&boot.id)
        };
        self.restore_count > 0
            && members().any(knows)
            && members().all(|node| node.identity.id != boot.id)
    }

    /// Returns the number of times that a restored cluster has replaced the members.
    pub const fn restore_count(&self) -> u64 {
        self.restore_count
    }

    fn remove_all_members(&mut self) {
        self.restore_count += 1;
        for index in 0..self.nodes.len() {
            if self.nodes[index].power != Power::Down {
                self.end_process(index, Exit::Killed);
            }
            self.node_mut(index).membership = MembershipState::Removed;
            self.discard_stalled_packets_of(index);
        }
        // The old processes' connections are gone, so the packets on them are lost.
        let in_flight: Vec<u64> = self
            .packets_in_flight()
            .iter()
            .map(|packet| packet.id)
            .collect();
        for id in in_flight {
            let _lost = self.apply_packet_action(id, PacketAction::Drop);
        }
    }

    /// Sets the TLS configuration that a member listens with. `None` disables TLS.
    pub fn set_tls_listener(&mut self, index: usize, tls: Option<Arc<tls::Listener>>) {
        self.node_mut(index).tls = tls;
    }

    /// Sets the limits that a member's next process starts with.
    pub fn set_limits(&mut self, index: usize, limits: Limits) {
        self.node_mut(index).limits = Some(limits);
    }

    /// Returns the name and URLs of a restored member. The client URL is taken from the machine with
    /// the same name, or else from the machine at `index`. If that URL is missing or one of `others`
    /// has it, the first free client URL of the default members `infra1`, `infra2` and so on is used.
    fn restored_member_config(
        &self,
        boot: &Boot,
        index: usize,
        others: &[MemberConfig],
    ) -> MemberConfig {
        let named = self.nodes.iter();
        let mut named = named.filter(|node| node.member.name == boot.member.name);
        let machine = named.next().or_else(|| self.nodes.get(index));
        let tutorial_members = (1..=99).map(Config::tutorial_member);
        let urls = machine
            .into_iter()
            .map(|node| node.member.client_url.clone());
        let mut urls = urls.chain(tutorial_members.map(|member| member.client_url));
        let free = |url: &String| {
            let taken = |config: &MemberConfig| {
                normalized_host_port(&config.client_url) == normalized_host_port(url)
            };
            !url.is_empty() && !others.iter().any(taken)
        };
        MemberConfig {
            name: boot.member.name.clone(),
            peer_url: boot.member.peer_urls.first().cloned().unwrap_or_default(),
            client_url: urls.find(free).unwrap_or_default(),
        }
    }

    /// Puts a restored member and its data on the machine at `index`, adding the machine if
    /// necessary.
    fn install_restored_member(&mut self, index: usize, boot: Boot, member: MemberConfig) {
        let identity = etcd::Identity {
            id: boot.id,
            cluster: boot.cluster,
            name: member.name.clone(),
            client_urls: vec![member.client_url.clone()],
        };
        let mut node = Node::new_restored_member(identity, member, boot);
        if index == self.nodes.len() {
            self.nodes.push(Arc::new(node));
            self.network.grow(index + 1);
        } else {
            // Continue the epoch count, so that events scheduled for the previous process are
            // ignored.
            node.epoch = self.nodes[index].epoch;
            node.clock = self.nodes[index].clock;
            node.limits = self.nodes[index].limits;
            node.auto_compaction = self.nodes[index].auto_compaction;
            node.tls.clone_from(&self.nodes[index].tls);
            *self.node_mut(index) = node;
            self.network.reset_links_of(index);
        }
        // Called only to update the node's change stamp.
        self.node_mut(index);
    }
}
