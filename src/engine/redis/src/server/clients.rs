//! The clients of a server: whom they listen to. They must not know keys.

use std::collections::VecDeque;

use bytes::Bytes;

use super::{ClientKey, Output, Server, waits::Wait};
use crate::Reply;
use units::{Micros, Set};

/// One connection.
#[derive(Clone, Debug, Default)]
pub(super) struct Client {
    pub(super) channels: Set<Bytes>,
    /// The stream's length after its last command: what a `WAIT` is about.
    pub(super) seen: u64,
    pub(super) wait: Option<Wait>,
    /// What it sent while it waited.
    pub(super) later: VecDeque<Vec<Bytes>>,
}

impl Client {
    pub(super) const fn waits(&self) -> bool {
        self.wait.is_some()
    }

    /// When its waiting ends at the latest.
    pub(super) fn until(&self) -> Option<Micros> {
        self.wait.as_ref()?.until
    }
}

fn event(kind: &'static str, channel: Option<&Bytes>, count: usize) -> Reply {
    let channel = Reply::maybe(channel.cloned());
    Reply::Array(vec![Reply::text(kind), channel, Reply::count(count)])
}

impl Server {
    pub(super) fn subscribe(&mut self, client: ClientKey, channels: &[Bytes]) {
        for channel in channels {
            let known = self.clients.or_default(client);
            known.channels.insert(channel.clone());
            let reply = event("subscribe", Some(channel), known.channels.len());
            self.outputs.push(Output::Reply(client, reply));
        }
    }

    pub(super) fn unsubscribe(&mut self, client: ClientKey, channels: &[Bytes]) {
        let known = self.clients.or_default(client);
        let channels = if channels.is_empty() {
            known.channels.iter().cloned().collect()
        } else {
            channels.to_vec()
        };
        if channels.is_empty() {
            self.outputs
                .push(Output::Reply(client, event("unsubscribe", None, 0)));
        }
        for channel in &channels {
            let known = self.clients.or_default(client);
            known.channels.remove(channel);
            let reply = event("unsubscribe", Some(channel), known.channels.len());
            self.outputs.push(Output::Reply(client, reply));
        }
    }

    /// Tells those who listen here, and says how many they are.
    pub(super) fn publish(&mut self, channel: &Bytes, message: &Bytes) -> usize {
        let all = self.clients.iter();
        let listeners = all.filter(|(_, client)| client.channels.contains(channel));
        let listeners: Vec<_> = listeners.map(|(client, _)| *client).collect();
        let words = [
            Bytes::from_static(b"message"),
            channel.clone(),
            message.clone(),
        ];
        for client in &listeners {
            let reply = Reply::list(words.clone());
            self.outputs.push(Output::Reply(*client, reply));
        }
        listeners.len()
    }
}
