//! The default endpoints of a shell that uses every member. Such a shell follows membership changes,
//! which a list of addresses would not.
//!
//! Real etcdctl picks one of its endpoints at random. To be predictable, these shells all ask the same
//! member until a request fails there.

use crate::{
    Session, analysis::reachability::can_serve_requests, scene::Scene, terminal::shell::Shell,
};
use ctl::job::{Effect, Launch};
use sim::{MemberFailure, Node, Power, normalized_host_port};

/// The endpoint that makes a shell use every member.
pub const ALL_MEMBERS: &str = "all";

fn address(node: &Node) -> String {
    normalized_host_port(&node.member().client_url)
}

impl Scene {
    /// Returns the voters' addresses, separated by commas. Learners are left out, because they reject
    /// most requests.
    pub(crate) fn voter_endpoints(&self) -> String {
        let known = self.world.node(crate::analysis::best_informed_member(self));
        let voters = known
            .map(|node| node.state().configuration().voters())
            .unwrap_or_default();
        let is_voter = |node: &&Node| voters.is_empty() || voters.contains(&node.identity().id);
        let members = self
            .world
            .nodes()
            .filter(|node| node.is_member())
            .filter(is_voter);
        members.map(address).collect::<Vec<_>>().join(",")
    }

    /// Lists the current members in the endpoint of a shell that uses all of them.
    pub(crate) fn refresh_endpoints(&mut self, shell_index: usize) {
        if !self.shells[shell_index].uses_all_members {
            return;
        }
        let list = self.voter_endpoints();
        if !list.is_empty() {
            self.shell_mut(shell_index).endpoint = list;
        }
    }

    /// Gives `launch` the default endpoints of a shell.
    pub(crate) fn set_default_endpoints(&self, shell_index: usize, launch: &mut Launch) {
        let shell = &self.shells[shell_index];
        launch.default_endpoint.clone_from(&shell.endpoint);
        if !shell.uses_all_members {
            return;
        }
        let is_serving = |endpoint: &&str| {
            let member = self.world.member_at(endpoint);
            member.is_some_and(|member| can_serve_requests(&self.world, member))
        };
        let mut endpoints = shell.endpoint.split(',');
        let single = endpoints
            .clone()
            .find(is_serving)
            .or_else(|| endpoints.next());
        launch.single_endpoint = Some(single.unwrap_or_default().to_owned());
    }

    /// Returns the members of a list of endpoints, beginning with the current member or else the next.
    pub(crate) fn members_in_turn<'a>(
        &self,
        endpoints: impl Iterator<Item = &'a str>,
    ) -> Vec<usize> {
        let members = endpoints.filter_map(|endpoint| self.world.member_at(endpoint));
        let (mut later, earlier): (Vec<_>, Vec<_>) =
            members.partition(|member| *member >= self.current_member);
        later.extend(earlier);
        later
    }

    /// Sends a request of the shell's foreground command to the current member, if it uses all members.
    pub(crate) fn route_to_current_member(&mut self, shell_index: usize, effect: &mut Effect) {
        let (Effect::Call {
            call: number,
            endpoints,
            ..
        }
        | Effect::Open {
            stream: number,
            endpoints,
            ..
        }) = effect
        else {
            return;
        };
        let running = self.shells[shell_index].running.as_ref();
        if endpoints.len() < 2 || !running.is_some_and(|run| run.program.uses_all_members(*number))
        {
            return;
        }
        let members = self.members_in_turn(endpoints.iter().map(String::as_str));
        let is_up = |member: &usize| self.world.node(*member).map(Node::power) == Some(Power::Up);
        self.current_member = members
            .into_iter()
            .find(is_up)
            .unwrap_or(self.current_member);
        let is_current = |each: &String| self.world.member_at(each) == Some(self.current_member);
        let first = endpoints.iter().position(is_current);
        endpoints.rotate_left(first.unwrap_or_default());
    }

    /// Moves on from the current member if a request to all members has failed there. A member that can
    /// serve requests is preferred.
    pub(crate) fn leave_member_after_failure(&mut self, failure: MemberFailure) {
        let uses_all_members = |shell: &Shell| {
            let mut commands = shell.running.iter().chain(&shell.background);
            commands.any(|command| {
                command.run == failure.owner.0 && command.program.uses_all_members(failure.number)
            })
        };
        if failure.member != self.current_member || !self.shells().any(uses_all_members) {
            return;
        }
        let mut others = self.members_in_turn(self.voter_endpoints().split(','));
        others.retain(|member| *member != self.current_member);
        let mut candidates = others.iter();
        let serving = candidates.find(|member| can_serve_requests(&self.world, **member));
        self.current_member = *serving.or(others.first()).unwrap_or(&self.current_member);
    }
}

impl Session {
    /// Returns whether the endpoint of `shell` is [`ALL_MEMBERS`].
    pub fn uses_all_members(&self, shell: &str) -> bool {
        self.scene
            .shell(shell)
            .is_some_and(|shell| shell.uses_all_members)
    }
}
