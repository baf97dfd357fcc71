//! Carries out a Go program's requests through the same `JobContext` that other jobs use.

use std::collections::VecDeque;

use prost::Message as _;

use super::{GoProgram, HostRequest, ProgramInput, files, fragments::SharedFragments};
use ctl::context::JobContext;
use etcd::api::{LeaseKeepAliveRequest, Request, StreamRequest, WatchCreateRequest};
use gateway::method_at_path;
use units::Micros;

/// The state of standard input: the buffered lines, whether it has ended, and the reads that are
/// waiting for a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct StdinState {
    pub(super) lines: VecDeque<Vec<u8>>,
    pub(super) is_reading: bool,
    pub(super) ended: bool,
    pub(super) pending_reads: VecDeque<u32>,
}

/// Decodes a message for a stream: a watch creation if `method` is a watch, and otherwise a lease
/// keep-alive.
fn decode_stream_request(method: &str, message: &[u8]) -> StreamRequest {
    if method.starts_with("watch") {
        StreamRequest::WatchCreate(WatchCreateRequest::decode(message).unwrap_or_default())
    } else {
        let renewal = LeaseKeepAliveRequest::decode(message);
        StreamRequest::LeaseKeepAlive(renewal.unwrap_or_default())
    }
}

fn decode_request(method: &str, message: &[u8]) -> Option<Request> {
    Request::decode(method_at_path(method)?.rpc, message)
}

impl GoProgram {
    /// Carries out one request from the program, such as printing, sleeping or calling etcd.
    pub(super) fn handle_request(&mut self, context: &mut JobContext, host_request: HostRequest) {
        match host_request {
            HostRequest::Print(is_stderr, text) if is_stderr => context.write_stderr(text),
            HostRequest::Print(_, text) => context.write_stdout(text),
            HostRequest::Sleep(ask, duration) => {
                self.pending_requests
                    .insert(context.start_timer(duration), ask);
            }
            HostRequest::Call {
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
                if let Some(request) = decode_request(&method, &message) {
                    let call = context.call_at_endpoints(endpoints, request, patience);
                    context.record_source_line(call, line);
                    self.pending_requests.insert(call, ask);
                } else {
                    let timer = context.start_timer(Micros::from_ms(1));
                    self.undecodable_calls.insert(timer, ask);
                }
            }
            HostRequest::Open {
                ask,
                endpoints,
                message,
                token,
                mut client,
                line,
                method,
            } => {
                // clientv3 requires a leader on every keep-alive stream (`NewLeaseFromLeaseClient`).
                client.requires_leader = method == "lease/keepalive";
                (context.token, context.client) = (token, Some(client));
                context.endpoints = endpoints;
                context.lone = method == "watch";
                let stream = context.open_stream(decode_stream_request(&method, &message));
                context.record_source_line(stream, line);
                self.streams.insert(stream, ask);
            }
            HostRequest::Send(ask, message) => {
                if let Some(stream) = self.job_stream_id(ask) {
                    // An empty message stands for a watch progress request.
                    let request = match message.as_slice() {
                        [] => StreamRequest::WatchProgress,
                        renewal => decode_stream_request("lease/keepalive", renewal),
                    };
                    context.send_on_stream(stream, request);
                }
            }
            HostRequest::Close(ask) => {
                if let Some(stream) = self.job_stream_id(ask) {
                    self.streams.remove(&stream);
                    context.close_stream(stream);
                }
            }
            HostRequest::File {
                ask,
                does,
                path,
                bytes,
                number,
            } => {
                let answer =
                    files::run_file_operation(&mut context.files, &does, &path, &bytes, number);
                self.input_queue.push_back(ProgramInput::Answered {
                    ask,
                    answer,
                    is_stream: false,
                });
            }
            HostRequest::Read(ask) => {
                self.input.pending_reads.push_back(ask);
                if !std::mem::replace(&mut self.input.is_reading, true) {
                    context.request_stdin();
                }
                self.deliver_stdin();
            }
            HostRequest::Catch(ask, signals) => self.catches = (ask, signals),
            HostRequest::Wake(fragment) => {
                SharedFragments::update(&mut context.files, |shared| shared.wake(fragment));
            }
            HostRequest::Background => self.is_in_background = true,
        }
    }

    fn job_stream_id(&self, request_id: u32) -> Option<u32> {
        let mut streams = self.streams.iter();
        let found = streams.find(|(_, id)| **id == request_id);
        found.map(|(stream, _)| *stream)
    }

    /// Completes pending reads with buffered lines of standard input, or with an empty line at the
    /// end of the input.
    pub(super) fn deliver_stdin(&mut self) {
        while let Some(ask) = self.input.pending_reads.front().copied() {
            let answer = match self.input.lines.pop_front() {
                Some(line) => Ok(line),
                None if self.input.ended => Ok(Vec::new()),
                None => return,
            };
            self.input.pending_reads.pop_front();
            self.input_queue.push_back(ProgramInput::Answered {
                ask,
                answer,
                is_stream: false,
            });
        }
    }
}
