//! The `make-mirror DESTINATION` command, which copies the keys under a prefix and then replicates
//! their changes until it is interrupted. It must not check whether the destination is a different
//! cluster. As with the real etcdctl, mirroring a cluster into itself loops forever, limited only
//! by network latency.

use bytes::Bytes;

use crate::client::{cancel_reason, prefix_end};
use crate::concurrency::{Error, response_to};
use crate::globals::duration_to_micros;
use crate::login::parse_password;
use etcd::api::{self, request_op};
use units::{List, Micros};

use super::lock::general_error;
use super::{CommandState, Event, Failure, Invocation, JobContext, NextState};

/// The interval at which the number of mirrored changes is printed.
const PROGRESS_INTERVAL: Micros = Micros::from_secs(30);

/// The maximum number of keys per range request (`batchLimit` in `clientv3/mirror`).
const BATCH_LIMIT: i64 = 1000;

/// An arbitrary key that is read to learn the current revision.
const PROBE_KEY: &[u8] = b"foo";

/// The state of a running `make-mirror` command.
#[derive(Clone, Debug, PartialEq)]
pub struct Mirror {
    /// The parsed command line, kept for creating the source cluster's client once the login at the
    /// destination cluster has completed.
    invocation: Invocation,
    destination: Vec<String>,
    /// The user name and password for the destination.
    dest_credentials: (String, String),
    /// The auth token for the destination.
    token: String,
    prefix: Vec<u8>,
    /// The prefix that replaces `prefix` in keys written to the destination.
    dest_prefix: Vec<u8>,
    /// Whether both `--dest-prefix` and `--no-dest-prefix` are set, which is an error.
    prefix_flags_conflict: bool,
    /// The number of changes mirrored so far.
    total: u64,
    /// The ID of the timer for the next progress report.
    progress_timer: u32,
    stage: MirrorStage,
    /// The requests still to send to the destination, in order.
    queue: List<api::Request>,
    /// The call to the destination that is in flight, as its call ID and the number to add to
    /// `total` when the call succeeds.
    sending: Option<(u32, u64)>,
    /// The failure to exit with once the queue is empty.
    pending_failure: Option<Failure>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MirrorStage {
    /// Waiting for the user to type the destination's password.
    ReadPassword,
    /// Waiting for the login at the destination, which has this call ID.
    Login(u32),
    Revision(u32),
    /// Reading a page of the source's keys at `revision`.
    Page {
        call: u32,
        revision: i64,
    },
    /// All keys at `revision` have been read, and are still being copied.
    ScanDone {
        revision: i64,
    },
    Watch(u32),
}

/// Starts `make-mirror DESTINATION`.
pub(super) fn start_mirror(invocation: Invocation, context: &mut JobContext) -> NextState {
    let [destination] = invocation.args() else {
        let text = "make-mirror takes one destination argument";
        return Err(Failure::new(Failure::BAD_ARGS, text));
    };
    let destination = vec![String::from_utf8_lossy(destination).into_owned()];
    let _dialed_plainly = invocation.load_tls_files(&context.files, "dest-")?;
    let text = |name| invocation.flags.get_text(name).to_vec();
    let (prefix, requested_prefix) = (text("prefix"), text("dest-prefix"));
    let no_dest_prefix = invocation.flags.get_bool("no-dest-prefix");
    let prefix_flags_conflict = no_dest_prefix && !requested_prefix.is_empty();
    let dest_prefix = if no_dest_prefix || !requested_prefix.is_empty() {
        requested_prefix
    } else {
        prefix.clone()
    };
    let mut mirror = Mirror {
        destination,
        dest_credentials: dest_credentials(&invocation),
        token: String::new(),
        prefix,
        dest_prefix,
        prefix_flags_conflict,
        total: 0,
        progress_timer: 0,
        stage: MirrorStage::ReadPassword,
        queue: List::new(),
        sending: None,
        pending_failure: None,
        invocation,
    };
    let dest_user = mirror.invocation.flags.get_text("dest-user");
    if mirror.dest_credentials.1.is_empty() && !dest_user.is_empty() && !dest_user.contains(&b':') {
        context.print_password_prompt("Destination Password: ");
        context.request_stdin();
    } else {
        mirror.log_in_at_destination(context)?;
    }
    Ok(CommandState::Mirror(Box::new(mirror)))
}

/// Returns the user name and password for the destination, from `--dest-user` and
/// `--dest-password`.
fn dest_credentials(invocation: &Invocation) -> (String, String) {
    let text = |name| String::from_utf8_lossy(invocation.flags.get_text(name)).into_owned();
    let (user, password) = (text("dest-user"), text("dest-password"));
    match user.split_once(':') {
        Some((name, secret)) if password.is_empty() => (name.to_owned(), secret.to_owned()),
        _ => (user, password),
    }
}

impl Mirror {
    /// Returns whether the command is waiting for the destination's password.
    pub(super) const fn awaits_password(&self) -> bool {
        matches!(self.stage, MirrorStage::ReadPassword)
    }

    /// Logs in at the destination if credentials were given. Otherwise connects to the source
    /// immediately.
    fn log_in_at_destination(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        let (name, password) = self.dest_credentials.clone();
        if name.is_empty() || password.is_empty() {
            return self.connect_source(context);
        }
        let timeout = duration_to_micros(self.invocation.flags.get_duration("dial-timeout"));
        let auth_request = api::AuthenticateRequest { name, password };
        let request = api::Request::Auth(api::AuthRequest::Authenticate(auth_request));
        let call = context.call_at_endpoints(self.destination.clone(), request, timeout);
        self.stage = MirrorStage::Login(call);
        Ok(())
    }

    /// Creates the source client, starts the progress timer and requests the revision to start
    /// from.
    fn connect_source(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.invocation.connect(context)?;
        self.progress_timer = context.start_timer(PROGRESS_INTERVAL);
        let range = api::RangeRequest {
            key: PROBE_KEY.into(),
            ..api::RangeRequest::default()
        };
        let call = context.call(api::Request::Range(range), Micros::MAX);
        self.stage = MirrorStage::Revision(call);
        Ok(())
    }

    /// Returns whether the initial copy is done and the command is watching for changes, which
    /// occupies its shell indefinitely.
    pub(super) const fn blocks_shell(&self) -> bool {
        matches!(self.stage, MirrorStage::Watch(_))
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: &Event) -> NextState {
        if matches!(event, Event::Timer { timer } if *timer == self.progress_timer) {
            context.write_stdout(format!("{}\n", self.total));
            self.progress_timer = context.start_timer(PROGRESS_INTERVAL);
        }
        if let Some((call, changes)) = self.sending
            && response_to(event, call).map_err(general_error)?.is_some()
        {
            self.total += changes;
            self.sending = None;
        }
        self.advance_stage(context, event)?;
        if self.sending.is_none() {
            self.send_next_request(context)?;
        }
        Ok(CommandState::Mirror(Box::new(self)))
    }

    /// Handles an event for the current stage: the password, the destination's login response, or
    /// data from the source.
    fn advance_stage(&mut self, context: &mut JobContext, event: &Event) -> Result<(), Failure> {
        match self.stage {
            MirrorStage::ReadPassword => {
                if let Event::Line(text) | Event::EndOfInput { rest: text } = event {
                    self.dest_credentials.1 = parse_password(text);
                    context.write_stdout("\n");
                    self.log_in_at_destination(context)?;
                }
            }
            MirrorStage::Login(call) => {
                match response_to(event, call) {
                    Ok(None) => return Ok(()),
                    Ok(Some(api::Response::Auth(api::AuthResponse::Authenticate(login)))) => {
                        self.token.clone_from(&login.token);
                    }
                    Ok(Some(_)) | Err(Error::Refused(api::Error::AuthNotEnabled)) => {}
                    Err(error) => return Err(Failure::new(Failure::BAD_CONNECTION, error)),
                }
                self.connect_source(context)?;
            }
            MirrorStage::Revision(call) => {
                let response = response_to(event, call);
                if self.prefix_flags_conflict && !matches!(response, Ok(None)) {
                    let text = "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same \
                                time, choose one";
                    return Err(Failure::new(Failure::BAD_ARGS, text));
                }
                if let Some(response) = response.map_err(general_error)? {
                    let revision = response.header().unwrap_or_default().revision;
                    let first = if self.prefix.is_empty() {
                        Bytes::from_static(b"\0")
                    } else {
                        self.prefix.clone().into()
                    };
                    self.request_page(context, revision, first);
                }
            }
            MirrorStage::Page { call, revision } => match response_to(event, call) {
                Ok(Some(api::Response::Range(found))) => self.handle_page(context, revision, found),
                Ok(_) => {}
                Err(error) => self.fail_once_queue_is_sent(error),
            },
            MirrorStage::ScanDone { .. } => {}
            MirrorStage::Watch(watch) => match event {
                Event::Message {
                    stream,
                    message: api::StreamResponse::Watch(response),
                } if *stream == watch => self.handle_watch_response(response),
                Event::Closed { stream, error } if *stream == watch => {
                    context.mark_stream_closed(watch);
                    self.fail_once_queue_is_sent(error);
                }
                _ => {}
            },
        }
        Ok(())
    }

    /// Records an error from the source. The command exits with it once the queued requests have
    /// been sent.
    fn fail_once_queue_is_sent(&mut self, error: impl std::fmt::Display) {
        self.pending_failure.get_or_insert(general_error(error));
    }

    /// Requests a page of keys from the source, starting at `key`.
    fn request_page(&mut self, context: &mut JobContext, revision: i64, key: Bytes) {
        let range = api::RangeRequest {
            key,
            range_end: prefix_end(&self.prefix),
            limit: BATCH_LIMIT,
            revision,
            ..api::RangeRequest::default()
        };
        let call = context.call(api::Request::Range(range), Micros::MAX);
        self.stage = MirrorStage::Page { call, revision };
    }

    /// Queues a put for each key in a page, and requests the next page if there is one.
    fn handle_page(&mut self, context: &mut JobContext, revision: i64, found: &api::RangeResponse) {
        for kv in &found.kvs {
            let put = self.build_put_request(kv);
            self.queue.push_back(api::Request::Put(put));
        }
        match found.kvs.last() {
            Some(last) if found.more => {
                let next = [&last.key[..], b"\0"].concat();
                self.request_page(context, revision, next.into());
            }
            _ => self.stage = MirrorStage::ScanDone { revision },
        }
    }

    /// Returns the key to write at the destination, with the source prefix replaced by the
    /// destination prefix.
    fn destination_key(&self, key: &[u8]) -> Bytes {
        let rest = key.strip_prefix(&self.prefix[..]).unwrap_or(key);
        [&self.dest_prefix[..], rest].concat().into()
    }

    fn build_put_request(&self, kv: &api::KeyValue) -> api::PutRequest {
        api::PutRequest {
            key: self.destination_key(&kv.key),
            value: kv.value.clone(),
            ..api::PutRequest::default()
        }
    }

    /// Queues the events of a watch response as one transaction per revision.
    fn handle_watch_response(&mut self, response: &api::WatchResponse) {
        if response.canceled {
            // clientv3 closes the watch channel without an error, unless the revision was
            // compacted.
            let reason = if response.compact_revision == 0 {
                "<nil>".to_owned()
            } else {
                cancel_reason(response)
            };
            return self.fail_once_queue_is_sent(reason);
        }
        let mut last_revision = 0;
        let mut success = Vec::new();
        for event in &response.events {
            let kv = event.kv.clone().unwrap_or_default();
            if kv.mod_revision > last_revision {
                self.enqueue_txn(&mut success);
            }
            last_revision = kv.mod_revision;
            let request = match event.r#type() {
                api::EventType::Put => request_op::Request::Put(self.build_put_request(&kv)),
                api::EventType::Delete => {
                    let key = self.destination_key(&kv.key);
                    let delete = api::DeleteRangeRequest {
                        key,
                        ..api::DeleteRangeRequest::default()
                    };
                    request_op::Request::DeleteRange(delete)
                }
            };
            success.push(api::RequestOp {
                request: Some(request),
            });
        }
        self.enqueue_txn(&mut success);
    }

    fn enqueue_txn(&mut self, success: &mut Vec<api::RequestOp>) {
        if !success.is_empty() {
            let success = std::mem::take(success);
            self.queue.push_back(api::Request::Txn(api::TxnRequest {
                success,
                ..api::TxnRequest::default()
            }));
        }
    }

    /// Sends the next queued request to the destination. If the queue is empty, returns the pending
    /// failure, or starts the watch once the initial copy is done.
    fn send_next_request(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        let Some(request) = self.queue.pop_front() else {
            if let Some(end) = self.pending_failure.take() {
                return Err(end);
            }
            if let MirrorStage::ScanDone { revision } = self.stage {
                self.start_watch(context, revision + 1);
            }
            return Ok(());
        };
        // A put of the initial copy is counted when it succeeds, but a watched change is counted
        // when it is sent.
        let count_on_success = match &request {
            api::Request::Txn(txn) => {
                self.total += txn.success.len() as u64;
                0
            }
            _ => 1,
        };
        let source_token = std::mem::replace(&mut context.token, self.token.clone());
        let call = context.call_at_endpoints(self.destination.clone(), request, Micros::MAX);
        context.token = source_token;
        self.sending = Some((call, count_on_success));
        Ok(())
    }

    fn start_watch(&mut self, context: &mut JobContext, start_revision: i64) {
        let everything = || Bytes::from_static(b"\0");
        let (key, range_end) = if self.prefix.is_empty() {
            (everything(), everything())
        } else {
            (self.prefix.clone().into(), prefix_end(&self.prefix))
        };
        let request = api::WatchCreateRequest {
            key,
            range_end,
            start_revision,
            ..api::WatchCreateRequest::default()
        };
        self.stage = MirrorStage::Watch(context.open_internal_watch(request));
    }
}
