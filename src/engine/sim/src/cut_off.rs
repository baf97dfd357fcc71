//! A job whose machine is cut off from the members: what either side sends waits until the network
//! is back, as TCP sends it again then.

use super::{Owner, World, agenda::Event};
use etcd::StreamKey;

impl World {
    /// Cuts a job off; says whether it wasn't.
    pub fn cut_off(&mut self, owner: Owner) -> bool {
        let known = self.cut_off.contains_key(&owner);
        !known && self.cut_off.insert(owner, Vec::new()).is_none()
    }

    /// Whether a job is cut off.
    pub fn is_cut_off(&self, owner: Owner) -> bool {
        self.cut_off.contains_key(&owner)
    }

    /// Connects it again; says whether it was cut off.
    pub fn reconnect(&mut self, owner: Owner) -> bool {
        let Some(waiting) = self.cut_off.remove(&owner) else {
            return false;
        };
        let at = self.now + self.config.delays.client_link.draw(&mut self.rng);
        let mut agenda = std::mem::take(&mut self.agenda);
        let sent = agenda.take_all(|event| self.client_of(event) == Some(owner));
        self.agenda = agenda;
        // What was sent later, or will be, comes behind what waited.
        let waiting = waiting.into_iter().map(|event| (at, event));
        for (then, event) in waiting.chain(sent) {
            self.agenda.plan(then.max(at), event);
        }
        let streams = self.streams.iter();
        let own = streams.filter(|(_, stream)| stream.owner == owner);
        let own: Vec<StreamKey> = own.map(|(key, _)| *key).collect();
        for key in own {
            if let Some(stream) = self.streams.get_mut(&key) {
                stream.last_up = stream.last_up.max(at);
                stream.last_down = stream.last_down.max(at);
            }
        }
        true
    }

    pub(super) fn reconnect_all(&mut self) {
        let cut: Vec<Owner> = self.cut_off.keys().copied().collect();
        for owner in cut {
            self.reconnect(owner);
        }
    }

    /// The job that an event goes to or comes from, over the network.
    fn client_of(&self, event: &Event) -> Option<Owner> {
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

    /// Keeps back what can't get through; gives back what can.
    pub(super) fn gets_through(&mut self, event: Event) -> Option<Event> {
        if self.cut_off.is_empty() {
            return Some(event);
        }
        let client = self.client_of(&event);
        let Some(waiting) = client.and_then(|client| self.cut_off.get_mut(&client)) else {
            return Some(event);
        };
        waiting.push(event);
        None
    }
}
