//! `WAIT`: a client that wants to know how many replicas have its writes.

use super::{ClientKey, Input, Output, Server};
use crate::{
    commands::Words,
    reply::{Refusal, Reply, UNBLOCKED, WAIT_ON_REPLICA, integer},
};
use units::Micros;

/// What a client waits for.
#[derive(Clone, Debug)]
pub(super) struct Wait {
    replicas: i64,
    /// What they have to have.
    offset: u64,
    /// None waits for ever.
    pub(super) until: Option<Micros>,
}

impl Server {
    pub(super) fn wait(
        &mut self,
        client: ClientKey,
        words: &Words,
    ) -> Result<Option<Reply>, Refusal> {
        if self.following.is_some() {
            return Err(WAIT_ON_REPLICA.into());
        }
        let replicas = integer(&words[1])?;
        let number = integer(&words[2]);
        let span = number.map_err(|_| "ERR timeout is not an integer or out of range")?;
        let span = u64::try_from(span).map_err(|_| "ERR timeout is negative")?;
        let known = self.clients.or_default(client);
        let offset = known.seen;
        let until = (span > 0).then(|| self.now + Micros(span.saturating_mul(1_000)));
        let have = self.have(offset);
        if have >= replicas {
            return Ok(Some(Reply::Integer(have)));
        }
        let wait = Wait {
            replicas,
            offset,
            until,
        };
        self.clients.or_default(client).wait = Some(wait);
        self.ask_replicas = true;
        Ok(None)
    }

    /// How many replicas have the stream up to here.
    fn have(&self, offset: u64) -> i64 {
        let have = self
            .replicas
            .values()
            .filter(|replica| replica.online && replica.acked >= offset);
        have.count() as i64
    }

    /// Answers those who have waited enough, and goes on with what they sent since.
    pub(super) fn settle_waits(&mut self) {
        let now = self.now;
        let done = self.clients.iter().filter_map(|(client, each)| {
            let wait = each.wait.as_ref()?;
            let have = self.have(wait.offset);
            let over = wait.until.is_some_and(|until| until <= now);
            (have >= wait.replicas || over).then_some((*client, have))
        });
        for (client, have) in done.collect::<Vec<_>>() {
            self.outputs
                .push(Output::Reply(client, Reply::Integer(have)));
            let known = self.clients.or_default(client);
            known.wait = None;
            for words in std::mem::take(&mut known.later).into_iter().rev() {
                self.queue.push_front(Input::Request(client, words));
            }
        }
    }

    /// A primary that becomes a replica waits for nobody.
    pub(super) fn unblock_all(&mut self) {
        let waiting = self.clients.iter().filter(|(_, client)| client.waits());
        for client in waiting.map(|(client, _)| *client).collect::<Vec<_>>() {
            let reply = Reply::Error(UNBLOCKED.to_owned());
            self.outputs.push(Output::Reply(client, reply));
            self.outputs.push(Output::Close(client));
            self.clients.remove(&client);
        }
    }
}
