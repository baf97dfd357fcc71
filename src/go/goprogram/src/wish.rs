//! What a program wants of the world, done as other jobs have it done.

use std::collections::VecDeque;

use prost::Message as _;

use super::{GoProgram, Heard, Wish, files};
use ctl::context::JobContext;
use etcd::api::{LeaseKeepAliveRequest, Request, StreamRequest, WatchCreateRequest};
use gateway::find;
use units::Micros;

/// Standard input: what came, whether it has ended, and who waits for it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Input {
    pub(super) lines: VecDeque<Vec<u8>>,
    pub(super) begun: bool,
    pub(super) ended: bool,
    pub(super) asks: VecDeque<u32>,
}

/// A message that goes up a stream.
fn up_stream(method: &str, message: &[u8]) -> StreamRequest {
    if method.starts_with("watch") {
        StreamRequest::WatchCreate(WatchCreateRequest::decode(message).unwrap_or_default())
    } else {
        let renewal = LeaseKeepAliveRequest::decode(message);
        StreamRequest::LeaseKeepAlive(renewal.unwrap_or_default())
    }
}

fn request(method: &str, message: &[u8]) -> Option<Request> {
    Request::decode(find(method)?.rpc, message)
}

impl GoProgram {
    /// Does what the program wants of the world.
    pub(super) fn wish(&mut self, context: &mut JobContext, wish: Wish) {
        match wish {
            Wish::Print(errors, text) if errors => context.err(text),
            Wish::Print(_, text) => context.out(text),
            Wish::Sleep(ask, after) => {
                self.asks.insert(context.timer(after), ask);
            }
            Wish::Call {
                ask,
                method,
                endpoints,
                message,
                patience,
                token,
                client,
                line,
            } => {
                (context.token, context.client) = (token, Some(client));
                if let Some(request) = request(&method, &message) {
                    let call = context.call_at(endpoints, request, patience);
                    context.asked_at(call, line);
                    self.asks.insert(call, ask);
                } else {
                    let answer = context.timer(Micros::from_ms(1));
                    self.unreadable.insert(answer, ask);
                }
            }
            Wish::Open {
                ask,
                endpoints,
                message,
                token,
                client,
                line,
                method,
            } => {
                (context.token, context.client) = (token, Some(client));
                context.endpoints = endpoints;
                context.lone = method == "watch";
                let stream = context.open(up_stream(&method, &message));
                context.asked_at(stream, line);
                self.streams.insert(stream, ask);
            }
            Wish::Send(ask, message) => {
                if let Some(stream) = self.stream_of(ask) {
                    // Whoever says nothing on a watch asks how far it is.
                    let request = match message.as_slice() {
                        [] => StreamRequest::WatchProgress,
                        renewal => up_stream("lease/keepalive", renewal),
                    };
                    context.send(stream, request);
                }
            }
            Wish::Close(ask) => {
                if let Some(stream) = self.stream_of(ask) {
                    self.streams.remove(&stream);
                    context.close(stream);
                }
            }
            wish => self.wish_beside(context, wish),
        }
    }

    fn stream_of(&self, ask: u32) -> Option<u32> {
        let mut streams = self.streams.iter();
        let found = streams.find(|(_, known)| **known == ask);
        found.map(|(stream, _)| *stream)
    }

    /// Does what has nothing to do with the cluster.
    fn wish_beside(&mut self, context: &mut JobContext, wish: Wish) {
        match wish {
            Wish::File {
                ask,
                does,
                path,
                bytes,
                number,
            } => {
                let answer = files::serve(&mut context.files, &does, &path, &bytes, number);
                self.queue.push_back(Heard::Answered {
                    ask,
                    answer,
                    is_stream: false,
                });
            }
            Wish::Read(ask) => {
                self.input.asks.push_back(ask);
                if !std::mem::replace(&mut self.input.begun, true) {
                    context.read();
                }
                self.read();
            }
            Wish::Catch(ask, signals) => self.catches = (ask, signals),
            _ => {}
        }
    }

    /// Hands on what came from standard input to who waits for it.
    pub(super) fn read(&mut self) {
        while let Some(ask) = self.input.asks.front().copied() {
            let answer = match self.input.lines.pop_front() {
                Some(line) => Ok(line),
                None if self.input.ended => Ok(Vec::new()),
                None => return,
            };
            self.input.asks.pop_front();
            self.queue.push_back(Heard::Answered {
                ask,
                answer,
                is_stream: false,
            });
        }
    }
}
