//! Clients leave a member that has stopped to answer: gRPC asks for a sign of life when nothing
//! came for a while, and gives the connection up if none comes (`http2_client.go`, `keepalive`).

use super::{
    Caller, Owner, World,
    agenda::{Event, Process},
    client_conn::ClientKey,
    node::Power,
};
use etcd::{CallKey, StreamKey, api::Error};
use units::{Micros, Pings};

/// What waits at a silent member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Waiting {
    Stream(StreamKey),
    Call(CallKey),
    /// All that is on a connection which outlasts a call.
    Client(ClientKey),
}

impl World {
    /// A process was stopped: whoever waits for it leaves in time. The last sign of life was the
    /// last answer, or the answer to the last question after it.
    pub(super) fn plan_silence(&mut self, process: Process) {
        if self.config.flags.manner().waits_for_frozen {
            return;
        }
        self.stick(process);
        let now = self.now;
        let alone = |owner: Owner, caller: &Caller| caller.keeps(owner).is_none();
        let streams = self.streams.iter();
        let streams = streams
            .filter(|(_, stream)| stream.waits_at(process) && alone(stream.owner, &stream.caller));
        let streams = streams.map(|(key, stream)| {
            (
                Waiting::Stream(*key),
                stream.last_down,
                stream.caller.pings(),
            )
        });
        let calls = self.calls.iter();
        let calls = calls.filter(|(_, call)| call.at == Some(process) && !call.caller.plain);
        let calls = calls.filter(|(_, call)| alone(call.owner, &call.caller));
        let calls = calls.map(|(key, call)| (Waiting::Call(*key), call.since, call.caller.pings()));
        let mut waiting: Vec<(Waiting, Micros, Pings)> = streams.chain(calls).collect();
        waiting.retain(|(.., pings)| pings.after != Micros::MAX);
        for (waiting, last, Pings { after, patience }) in waiting {
            let quiet = now.since(last).0 % after.0;
            let at = Micros(now.0 - quiet) + after + patience;
            let frozen = now;
            self.agenda.plan(
                at,
                Event::Silence {
                    process,
                    frozen,
                    waiting,
                },
            );
        }
    }

    /// Patience is over, if the process is stopped still.
    pub(super) fn silence(&mut self, process: Process, frozen: Micros, waiting: Waiting) {
        let node = &self.nodes[process.member];
        if !node.is(process) || node.power != Power::Frozen || node.frozen != frozen {
            return;
        }
        match waiting {
            Waiting::Client(client) => self.leave_stuck(client, process),
            Waiting::Stream(stream) => self.leave_silent(stream, process),
            Waiting::Call(call) => {
                if self
                    .calls
                    .get(&call)
                    .is_some_and(|call| call.at == Some(process))
                {
                    self.answer_leaves(call, Err(Error::BROKEN));
                }
            }
        }
    }
    /// A stream leaves a stopped process, which hears of this when it goes on, and of whoever comes
    /// back only then.
    pub(super) fn leave_silent(&mut self, stream: StreamKey, process: Process) {
        self.break_stream(stream, process, &Error::BROKEN);
        let gone = Event::StreamGone {
            stream,
            to: process,
        };
        self.agenda.plan(self.now, gone);
    }
}
