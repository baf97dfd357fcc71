//! Authentication with `--user` and `--password`. The client logs in before a command's first call,
//! and again when a member no longer accepts its token (`getToken` in `clientv3/client.go`;
//! `retry_interceptor.go`).
//!
//! This module must not depend on any specific command. Effects that a command requests during the
//! initial login are deferred until it completes.

use etcd::api::{
    self, AuthRequest, AuthResponse, Error, Request, Response, StreamRequest, StreamResponse,
    WatchResponse,
};
use units::{Map, Micros};

use super::context::{Failure, JobContext};
use super::job::{Effect, Event};

/// The maximum number of times a call is retried with a new token (clientv3's
/// `defaultUnaryMaxRetries`).
const TOKEN_RETRIES_MAX: u32 = 100;

/// The error that `stty` prints when a password is read without a terminal. It appears twice: for
/// turning echo off and for turning it back on.
const STTY_ERROR: &str = "stty: 'standard input': Inappropriate ioctl for device\n";

/// The user name, password and options for a login.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Credentials {
    pub(crate) name: String,
    pub(crate) password: String,
    /// The login timeout, from `--dial-timeout`.
    pub(crate) timeout: Micros,
    /// Whether the login is postponed until a call is made, so that a failed login is reported as
    /// that call's error. `endpoint health` needs this because it has one client per endpoint, and
    /// `snapshot save` because it reports connection errors in its own way.
    pub(crate) lazy: bool,
    /// The exit code if the login fails.
    pub(crate) failure_code: i32,
}

impl Credentials {
    /// Returns whether both a name and a password are set. Otherwise the client doesn't log in.
    const fn is_complete(&self) -> bool {
        !self.name.is_empty() && !self.password.is_empty()
    }
}

/// The authentication state of a command.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Login {
    credentials: Credentials,
    stage: LoginStage,
    /// The effects that are waiting for the initial login to complete.
    deferred_effects: Vec<Effect>,
    /// The calls in flight, by ID, each with the number of times it has been retried.
    calls: Map<u32, (Effect, u32)>,
    /// Maps the ID of each in-flight token renewal to the ID of the call or stream that is waiting
    /// for it.
    renewals: Map<u32, u32>,
    /// The open watches, by stream ID.
    watches: Map<u32, WatchState>,
    /// The lines of stdin that arrived while the command was not reading.
    buffered_lines: Vec<Vec<u8>>,
    stdin_ended: bool,
}

/// The state needed to reopen a watch with a new token.
#[derive(Clone, Debug, PartialEq)]
struct WatchState {
    /// The `Effect::Open` that originally opened the watch.
    effect: Effect,
    /// The revision to resume the watch from.
    next_revision: i64,
    /// Whether a member has confirmed the watch's creation.
    created: bool,
    /// Whether the watch has been reopened. If so, its new creation response is hidden from the
    /// command.
    is_reopened: bool,
}

impl WatchState {
    /// Updates the resume revision and the creation state from a watch response.
    fn record_progress(&mut self, response: &WatchResponse) {
        let revision = response.header.unwrap_or_default().revision;
        let last = response.events.last().and_then(|event| event.kv.as_ref());
        if response.created {
            self.created = true;
            self.next_revision = self.next_revision.max(revision);
        } else {
            self.next_revision = last.map_or(revision, |kv| kv.mod_revision) + 1;
        }
    }

    /// Marks the watch as reopened, and returns the effect that resumes it with `token`.
    fn reopen_with_token(&mut self, token: String) -> Effect {
        let mut effect = self.effect.clone();
        if let Effect::Open {
            request: StreamRequest::WatchCreate(create),
            token: effect_token,
            ..
        } = &mut effect
        {
            *effect_token = token;
            create.start_revision = self.next_revision;
        }
        (self.created, self.is_reopened) = (false, true);
        effect
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum LoginStage {
    /// Waiting for the user to type the password.
    ReadingPassword,
    /// The initial login is in flight, with this call ID.
    Authenticating(u32),
    /// The login is complete or not needed.
    #[default]
    Ready,
}

/// The result of passing an event through the login logic before the command sees it.
pub enum FilteredEvent {
    Event(Event),
    Nothing,
    /// The login has completed, and stdin ended before the command started reading. The command
    /// still has to be told about the end of input.
    Ended,
    /// The login failed, so the client could not be created.
    Failure(Failure),
}

impl Login {
    /// Returns whether the initial login is still in progress, so that the command's effects must
    /// wait.
    pub fn is_pending(&self) -> bool {
        self.stage != LoginStage::Ready
    }

    /// Returns whether the login is waiting for the user to type a password.
    pub fn awaits_password(&self) -> bool {
        self.stage == LoginStage::ReadingPassword
    }

    /// Defers `effect` and returns `None` while the initial login is in progress. Otherwise returns
    /// the effect, tracking it for retries if credentials are set.
    pub(crate) fn defer_if_pending(&mut self, effect: Effect) -> Option<Effect> {
        if self.is_pending() {
            self.deferred_effects.push(effect);
            return None;
        }
        if self.credentials.is_complete() {
            self.track_for_retry(&effect);
        }
        Some(effect)
    }

    /// Tracks calls and open watches so that they can be retried with a new token.
    fn track_for_retry(&mut self, effect: &Effect) {
        match effect {
            Effect::Call { call, .. } => {
                self.calls.insert(*call, (effect.clone(), 0));
            }
            Effect::Open {
                stream,
                request: StreamRequest::WatchCreate(create),
                ..
            } => {
                let watch_state = WatchState {
                    effect: effect.clone(),
                    next_revision: create.start_revision,
                    created: false,
                    is_reopened: false,
                };
                self.watches.insert(*stream, watch_state);
            }
            Effect::Close { stream } => {
                self.watches.remove(stream);
            }
            _ => {}
        }
    }
}

impl JobContext {
    /// Returns whether the command is logged in as a user other than `root`.
    pub(crate) fn is_non_root_user(&self) -> bool {
        !self.token.is_empty() && self.login.credentials.name != "root"
    }

    /// Stores the credentials and starts a login that must complete before other effects run. If
    /// requested, prompts for the password first. No login starts here if the credentials are lazy
    /// or incomplete.
    pub(crate) fn log_in(&mut self, credentials: Credentials, prompt_for_password: bool) {
        *self.login = Login {
            credentials,
            buffered_lines: std::mem::take(&mut self.login.buffered_lines),
            stdin_ended: self.login.stdin_ended,
            ..Login::default()
        };
        if !prompt_for_password {
            return self.start_initial_login();
        }
        self.print_password_prompt("Password: ");
        if !self.login.buffered_lines.is_empty() {
            let line = self.login.buffered_lines.remove(0);
            // No effects have been deferred yet, so there is no event to forward.
            let _outcome = self.handle_password(&line);
            return;
        }
        if self.login.stdin_ended {
            // The command has already consumed all of stdin, so there is no password to read.
            return self.write_stdout("\n");
        }
        self.request_stdin();
        self.login.stage = LoginStage::ReadingPassword;
    }

    /// Prints a password prompt, plus `stty`'s errors if stdin is not a terminal.
    pub(crate) fn print_password_prompt(&mut self, prompt: &str) {
        self.write_stdout(prompt);
        if !self.terminal {
            self.write_stderr(STTY_ERROR.repeat(2));
        }
    }

    fn start_initial_login(&mut self) {
        let Credentials { timeout, lazy, .. } = self.login.credentials;
        if !lazy && self.login.credentials.is_complete() {
            let call = self.authenticate(self.balanced_endpoints(), timeout);
            self.login.stage = LoginStage::Authenticating(call);
        }
    }

    fn authenticate(&mut self, endpoints: Vec<String>, timeout: Micros) -> u32 {
        let Credentials { name, password, .. } = self.login.credentials.clone();
        let auth_request = api::AuthenticateRequest { name, password };
        let request = Request::Auth(AuthRequest::Authenticate(auth_request));
        let (call, endpoints) = (self.next_id(), self.apply_tls_scheme(endpoints));
        self.effects.push(Effect::Call {
            call,
            endpoints,
            request,
            timeout: if timeout == Micros::ZERO {
                Micros::MAX
            } else {
                timeout
            },
            token: String::new(),
            plain: false,
            tls: self.tls.clone(),
            client: None,
        });
        call
    }

    /// Returns `effect` if it can run immediately, or `None` if it was deferred until a login
    /// completes. Starts a dedicated login for calls that need their own.
    pub(crate) fn defer_until_logged_in(&mut self, effect: Effect) -> Option<Effect> {
        let effect = self.login.defer_if_pending(effect)?;
        let Credentials { timeout, lazy, .. } = self.login.credentials;
        match effect {
            Effect::Call {
                call,
                endpoints,
                request,
                token,
                plain: false,
                ..
            } if self.login.credentials.is_complete()
                && (uses_own_connection(&request)
                    || lazy && token.is_empty() && !is_member_list(&request)) =>
            {
                let endpoints = if lazy {
                    endpoints
                } else {
                    self.balanced_endpoints()
                };
                self.renew_token(call, endpoints, timeout);
                None
            }
            effect => Some(effect),
        }
    }

    /// Requests a new token for the call or stream with ID `call`.
    fn renew_token(&mut self, call: u32, endpoints: Vec<String>, timeout: Micros) {
        let login = self.authenticate(endpoints, timeout);
        self.login.renewals.insert(login, call);
    }

    /// Lets the login logic handle an event before the command does, and returns what the command
    /// should see.
    pub fn filter_event_through_login(
        &mut self,
        event: Event,
        is_reading_stdin: bool,
    ) -> FilteredEvent {
        match event {
            // A signal abandons the login and discards the deferred effects.
            Event::Signal(_) if self.login.is_pending() => *self.login = Login::default(),
            Event::Line(line) if self.login.awaits_password() => {
                return self.handle_password(&line);
            }
            Event::EndOfInput { rest } if self.login.awaits_password() => {
                self.login.stdin_ended = true;
                return self.handle_password(&rest);
            }
            Event::Line(ref line) if !is_reading_stdin => {
                self.login.buffered_lines.push(line.clone());
            }
            Event::EndOfInput { ref rest } => {
                if !is_reading_stdin && !rest.is_empty() {
                    self.login.buffered_lines.push(rest.clone());
                }
                self.login.stdin_ended = true;
            }
            Event::Message {
                stream,
                message: StreamResponse::Watch(response),
            } => return self.handle_watch_response(stream, response),
            Event::Response { call, result, took } => {
                return self.handle_response(call, result, took);
            }
            _ => {}
        }
        FilteredEvent::Event(event)
    }

    fn handle_password(&mut self, line: &[u8]) -> FilteredEvent {
        self.login.credentials.password = parse_password(line);
        self.login.stage = LoginStage::Ready;
        self.write_stdout("\n");
        if !self.ended {
            self.start_initial_login();
        }
        if self.login.is_pending() {
            return FilteredEvent::Nothing;
        }
        self.flush_deferred_effects()
    }

    fn handle_response(
        &mut self,
        call: u32,
        result: Result<Response, Error>,
        took: Micros,
    ) -> FilteredEvent {
        if self.login.stage == LoginStage::Authenticating(call) {
            return match extract_token(result) {
                Ok(token) => {
                    self.token = token;
                    self.flush_deferred_effects()
                }
                Err(error) => {
                    let code = self.login.credentials.failure_code;
                    *self.login = Login::default();
                    FilteredEvent::Failure(Failure::new(code, error))
                }
            };
        }
        if let Some(waiting_id) = self.login.renewals.remove(&call) {
            if self.login.watches.contains_key(&waiting_id) {
                // If auth is disabled, the client keeps sending the old token.
                let token = match result {
                    Err(Error::AuthNotEnabled) => Ok(self.token.clone()),
                    result => extract_token(result),
                };
                return self.reopen_watch(waiting_id, token);
            }
            return self.resend_call(waiting_id, extract_token(result));
        }
        if let Some((effect, tries)) = self.login.calls.remove(&call)
            && matches!(result, Err(Error::InvalidAuthToken))
            && tries < TOKEN_RETRIES_MAX
            && let Effect::Call {
                endpoints, timeout, ..
            } = &effect
        {
            let (endpoints, timeout) = (endpoints.clone(), *timeout);
            self.login.calls.insert(call, (effect, tries + 1));
            self.renew_token(call, endpoints, timeout);
            return FilteredEvent::Nothing;
        }
        FilteredEvent::Event(Event::Response { call, result, took })
    }

    /// Records a watch's progress. If a resumed watch is rejected, as happens on a member that
    /// doesn't know the auth token, requests a new token. This matches clientv3, which logs in
    /// whenever it opens a stream.
    fn handle_watch_response(&mut self, stream: u32, response: WatchResponse) -> FilteredEvent {
        let mut suppress = false;
        if let Some(watch_state) = self.login.watches.get_mut(&stream) {
            if !response.canceled {
                suppress = watch_state.is_reopened && response.created;
                watch_state.record_progress(&response);
            } else if response.created && watch_state.created {
                let timeout = self.login.credentials.timeout;
                self.renew_token(stream, self.balanced_endpoints(), timeout);
                return FilteredEvent::Nothing;
            }
        }
        if suppress {
            return FilteredEvent::Nothing;
        }
        let message = StreamResponse::Watch(response);
        FilteredEvent::Event(Event::Message { stream, message })
    }

    /// Handles the result of a watch's token renewal: reopens the watch, or reports it as closed if
    /// the login failed.
    fn reopen_watch(&mut self, stream: u32, token: Result<String, Error>) -> FilteredEvent {
        self.effects.push(Effect::Close { stream });
        match token {
            Ok(token) => {
                let watch_state = self.login.watches.get_mut(&stream);
                self.effects
                    .extend(watch_state.map(|watch_state| watch_state.reopen_with_token(token)));
                FilteredEvent::Nothing
            }
            Err(error) => FilteredEvent::Event(Event::Closed { stream, error }),
        }
    }

    /// Handles the result of a call's token renewal: sends the call with the new token, or fails it
    /// with zero elapsed time if the login failed.
    fn resend_call(&mut self, call: u32, token: Result<String, Error>) -> FilteredEvent {
        let pending = self.login.calls.get_mut(&call);
        let Some((
            Effect::Call {
                token: effect_token,
                ..
            },
            _,
        )) = pending
        else {
            return FilteredEvent::Nothing;
        };
        match token {
            Ok(token) => {
                effect_token.clone_from(&token);
                self.token = token;
                let effect = self
                    .login
                    .calls
                    .get(&call)
                    .map(|(effect, _)| effect.clone());
                self.effects.extend(effect);
                FilteredEvent::Nothing
            }
            Err(error) => {
                self.login.calls.remove(&call);
                let result = Err(error);
                let took = Micros::ZERO;
                FilteredEvent::Event(Event::Response { call, result, took })
            }
        }
    }

    /// Marks the login as complete and emits the deferred effects with the current token.
    fn flush_deferred_effects(&mut self) -> FilteredEvent {
        self.login.stage = LoginStage::Ready;
        let mut outcome = FilteredEvent::Nothing;
        for mut effect in std::mem::take(&mut self.login.deferred_effects) {
            if let Effect::Call { token, .. } | Effect::Open { token, .. } = &mut effect {
                token.clone_from(&self.token);
            }
            if self.login.stdin_ended && effect == Effect::Read {
                outcome = FilteredEvent::Ended;
            }
            self.push_effect(effect);
        }
        outcome
    }
}

/// Returns whether clientv3 sends this request over a dedicated connection with its own login
/// (`maintenance.dial`).
const fn uses_own_connection(request: &Request) -> bool {
    matches!(
        request,
        Request::Status(_) | Request::HashKv(_) | Request::Defragment(_)
    )
}

/// Returns whether this is the member list request that `--cluster` sends first, which needs no
/// login.
const fn is_member_list(request: &Request) -> bool {
    matches!(request, Request::MemberList(_))
}

/// Returns the token from an `Authenticate` result, or an empty string if auth is disabled.
fn extract_token(result: Result<Response, Error>) -> Result<String, Error> {
    match result {
        Ok(Response::Auth(AuthResponse::Authenticate(response))) => Ok(response.token),
        Ok(_) | Err(Error::AuthNotEnabled) => Ok(String::new()),
        Err(error) => Err(error),
    }
}

/// Converts a typed line to a password, dropping a trailing carriage return.
pub(crate) fn parse_password(line: &[u8]) -> String {
    let line = line.strip_suffix(b"\r").unwrap_or(line);
    String::from_utf8_lossy(line).into_owned()
}
