//! Builds the client actors of the cluster diagram, and reports which messages are in flight.

use super::cluster::{member_at_endpoints, shell_client_view};
use crate::{
    Session,
    analysis::{
        MemberLog, leader_index, message::message_view, raft, write_outcome::entries_dropped_by,
    },
    terminal::shell::Shell,
    view::{
        ClientActor, ClientContent, ClientMessage, CommandOutcome, DroppedEntry, MessageKind,
        Traffic,
    },
};
use ctl::job::Signal;
use etcd::api::{EventType, Request, StreamRequest, StreamResponse};
use sim::{ClientPacket, ClientPayload, Owner, Packet, Power};
use units::Index;

/// The number of recent commands searched for a shell's last request.
const COMMANDS_SEARCHED: usize = 20;

impl Session {
    pub fn client_actors(&self) -> Vec<ClientActor> {
        let world = self.scene.world();
        let actor = |shell: &Shell| {
            let is_own = |packet: &ClientPacket<'_>| {
                let mut jobs = shell.running.iter().chain(&shell.background);
                jobs.any(|job| Owner(job.run) == packet.owner)
            };
            let messages = world
                .client_packets()
                .filter(is_own)
                .map(|packet| ClientMessage {
                    arrives: packet.arrives,
                    content: client_content(packet.payload),
                });
            let client = shell_client_view(&self.scene, shell);
            ClientActor {
                shell: shell.name.clone(),
                member: self
                    .member_of_last_explicit_endpoint(shell)
                    .or(client.member),
                is_busy: client.busy,
                is_interrupted: !client.busy
                    && shell.last_exit_code() == Signal::Interrupt.exit_code(),
                has_timed_out: !client.busy && shell.last_outcome == Some(CommandOutcome::TimedOut),
                messages: messages.collect(),
            }
        };
        self.scene.shells().map(actor).collect()
    }

    /// Returns the member that the next command in `shell` would be sent to.
    pub fn member_for_next_command(&self, shell: &str) -> Option<usize> {
        member_at_endpoints(&self.scene, self.scene.shell(shell)?, None)
    }

    /// Returns the member that received a shell's last request. Returns `None` unless the command
    /// specified its own endpoints and the shell has no open connection.
    fn member_of_last_explicit_endpoint(&self, shell: &Shell) -> Option<usize> {
        let (scene, world) = (&self.scene, self.scene.world());
        let is_connected = |run| {
            world
                .pending_calls_of(run)
                .any(|call| call.member.is_some())
                || world.streams_of(run).next().is_some()
        };
        if shell
            .running
            .as_ref()
            .is_some_and(|running| is_connected(Owner(running.run)))
        {
            return None;
        }
        let typed = scene.command_records.iter().rev().take(COMMANDS_SEARCHED);
        let exchange = typed
            .filter(|typed| typed.shell == shell.name)
            .find_map(|typed| {
                let ((run, _), exchange) = scene.exchanges.iter_from(&(typed.run, 0)).next()?;
                (*run == typed.run).then_some(exchange)
            })?;
        let members = || {
            exchange
                .endpoints
                .iter()
                .filter_map(|endpoint| world.member_at(endpoint))
        };
        let is_up = |member: &usize| {
            world
                .node(*member)
                .is_some_and(|node| node.power() == Power::Up)
        };
        members()
            .find(is_up)
            .or(members().next())
            .filter(|_| exchange.sender.has_endpoints_flag || exchange.sender.is_go_program)
    }

    pub fn traffic(&self) -> Traffic {
        let world = self.scene.world();
        let is_notable = |packet: &&Packet| {
            let is_routine = matches!(
                message_view(packet).kind,
                MessageKind::Heartbeat
                    | MessageKind::HeartbeatResponse
                    | MessageKind::PreVote
                    | MessageKind::PreVoteResponse
            );
            packet.held.is_none() && packet.lost.is_none() && !is_routine
        };
        let mut nodes = world.nodes().zip(world.member_schedules());
        if world.client_packets().next().is_some() {
            Traffic::Clients
        } else if nodes.any(|(node, planned)| node.power() == Power::Up && planned.sync.is_some())
            || world.packets().iter().any(is_notable)
        {
            Traffic::Members
        } else {
            Traffic::Quiet
        }
    }

    /// Returns each pair of members that has stalled messages, with their number in both directions. The
    /// lower index comes first.
    pub fn stalled_links(&self) -> Vec<((usize, usize), usize)> {
        let world = self.scene.world();
        let pairs = world.links().filter(|(from, to, _)| from < to);
        let counts = pairs.map(|(a, b, _)| {
            let count = world.stalled_message_count(a, b) + world.stalled_message_count(b, a);
            ((a, b), count)
        });
        counts.filter(|(_, count)| *count > 0).collect()
    }

    /// Returns the number of voters that the leader knows to have the entry at `index` on disk.
    pub fn count_voters_with_entry(&self, index: Index) -> usize {
        let node = leader_index(&self.scene).and_then(|leader| self.scene.world().node(leader));
        node.and_then(raft).map_or(0, |raft| {
            let voters = raft.configuration().voters().into_iter();
            let progress = voters.filter_map(|id| raft.progress(id));
            progress
                .filter(|progress| progress.matched >= index)
                .count()
        })
    }

    /// Returns the uncommitted entries from index `first` on that a member has dropped.
    pub fn dropped_entries(&self, member: usize, first: Index) -> Vec<DroppedEntry> {
        entries_dropped_by(&self.scene, member, first)
    }

    /// Returns the highest commit index of any member.
    pub fn commit_index(&self) -> Index {
        let commits = self
            .scene
            .world()
            .nodes()
            .map(|node| MemberLog::new(node).commit_index());
        commits.max().unwrap_or_default()
    }
}

fn client_content(payload: ClientPayload<'_>) -> ClientContent {
    match payload {
        ClientPayload::Request(Request::Put(put)) => ClientContent::Put {
            key: put.key.clone(),
            value: put.value.clone(),
        },
        ClientPayload::Request(request) => ClientContent::Request(match request {
            Request::Range(_) => Some("get"),
            Request::DeleteRange(_) => Some("del"),
            Request::Txn(_) => Some("txn"),
            Request::LeaseGrant(_) => Some("lease grant"),
            Request::LeaseKeepAlive(_) => Some("keep-alive"),
            _ => None,
        }),
        ClientPayload::StreamRequest(request) => ClientContent::Request(Some(match request {
            StreamRequest::LeaseKeepAlive(_) => "keep-alive",
            _ => "watch",
        })),
        ClientPayload::Response { is_error } => ClientContent::Response { is_error },
        ClientPayload::StreamResponse(StreamResponse::Watch(watch)) if !watch.events.is_empty() => {
            let first = &watch.events[0];
            ClientContent::Events {
                key: first
                    .kv
                    .as_ref()
                    .map(|kv| kv.key.clone())
                    .unwrap_or_default(),
                is_delete: first.r#type == EventType::Delete as i32,
                count: watch.events.len(),
            }
        }
        ClientPayload::StreamResponse(_) => ClientContent::Response { is_error: false },
    }
}
