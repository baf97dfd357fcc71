//! Simulates a network partition between a client job, such as a running command, and the whole
//! cluster. Traffic in both directions is held until the job is reconnected and is delivered then,
//! as TCP retransmission would do.

use super::{Owner, World, event_queue::Event};
use etcd::StreamKey;

impl World {
    /// Partitions a client job from all members, so that its traffic is held until it reconnects.
    /// Returns `false` if the job was already partitioned.
    pub fn cut_off(&mut self, owner: Owner) -> bool {
        let already_cut_off = self.cut_off.contains_key(&owner);
        !already_cut_off && self.cut_off.insert(owner, Vec::new()).is_none()
    }

    /// Whether a network partition separates the client job from all members.
    pub fn is_client_partitioned(&self, owner: Owner) -> bool {
        self.cut_off.contains_key(&owner)
    }

    /// Ends a client job's network partition and delivers the traffic that was held. Returns
    /// `false` if the job was not partitioned.
    pub fn reconnect_client_job(&mut self, owner: Owner) -> bool {
        let Some(held) = self.cut_off.remove(&owner) else {
            return false;
        };
        let at = self.now + self.config.delays.client_link.sample(&mut self.rng);
        let mut agenda = std::mem::take(&mut self.event_queue);
        let in_flight =
            agenda.remove_matching(|event| self.job_of_network_event(event) == Some(owner));
        self.event_queue = agenda;
        // Preserve order: held events must arrive before anything that is in flight or sent later.
        let held = held.into_iter().map(|event| (at, event));
        for (due, event) in held.chain(in_flight) {
            self.event_queue.schedule(due.max(at), event);
        }
        let streams = self.streams.iter();
        let job_streams = streams.filter(|(_, stream)| stream.owner == owner);
        let job_streams: Vec<StreamKey> = job_streams.map(|(key, _)| *key).collect();
        for key in job_streams {
            if let Some(stream) = self.streams.get_mut(&key) {
                stream.last_request_arrival = stream.last_request_arrival.max(at);
                stream.last_response_arrival = stream.last_response_arrival.max(at);
            }
        }
        true
    }

    pub(super) fn reconnect_all_jobs(&mut self) {
        let cut: Vec<Owner> = self.cut_off.keys().copied().collect();
        for owner in cut {
            self.reconnect_client_job(owner);
        }
    }

    /// Returns the number of client jobs that are cut off from the cluster.
    pub fn disconnected_job_count(&self) -> usize {
        self.cut_off.len()
    }

    /// Returns the client job that sends or receives this event, or `None` if the event is not
    /// traffic of an open call or stream.
    fn job_of_network_event(&self, event: &Event) -> Option<Owner> {
        match event {
            Event::CallArrives { call, .. } | Event::AnswerArrives { call, .. } => {
                self.calls.get(call).map(|call| call.owner)
            }
            Event::StreamUp { stream, .. }
            | Event::StreamDown { stream, .. }
            | Event::StreamClosed { stream, .. } => {
                self.streams.get(stream).map(|stream| stream.owner)
            }
            _ => None,
        }
    }

    /// Holds back an event and returns `None` if the event is traffic of a client job that is
    /// partitioned from the cluster. Otherwise returns the event.
    pub(super) fn hold_event_if_client_partitioned(&mut self, event: Event) -> Option<Event> {
        if self.cut_off.is_empty() {
            return Some(event);
        }
        let client = self.job_of_network_event(&event);
        let Some(waiting) = client.and_then(|client| self.cut_off.get_mut(&client)) else {
            return Some(event);
        };
        waiting.push(event);
        None
    }
}
