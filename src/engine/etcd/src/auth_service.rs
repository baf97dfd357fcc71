//! Handles logins and requests about users and roles, both before they are proposed and when they
//! are applied (`v3_server.go`, `apply_auth.go`, `v3rpc/maintenance.go`).

use super::{
    CallKey, Output, Server, State,
    api::{AuthRequest, AuthResponse, Error, Request, Response},
    auth::{self, AuthInfo, token},
    record::{Act, Login},
    waiter::{Caller, Proposer, ReadWaiter},
};
use units::{Index, LeaseId, StateHash};

impl Server {
    /// Returns the identity that `token` authenticates. An empty token gives the unauthenticated
    /// identity.
    ///
    /// # Errors
    /// Returns [`Error::InvalidAuthToken`] if the token is unknown or expired.
    pub(super) fn auth_info_from_token(&mut self, token: &str) -> Result<AuthInfo, Error> {
        let ignore_token = !self.state.auth.enabled && self.quirks().forgets_idle_tokens;
        if token.is_empty() || ignore_token {
            return Ok(AuthInfo::default());
        }
        let token = match self.quirks().knows_bearers {
            true => token.strip_prefix("Bearer ").unwrap_or(token),
            false => token,
        };
        let user =
            token::parse_login_index(token).and_then(|_| self.tokens.authenticate(token, self.now));
        Ok(AuthInfo {
            name: user.ok_or(Error::InvalidAuthToken)?,
            revision: self.state.auth.revision,
        })
    }

    /// Returns the identity to attach to a proposal. A client's identity comes from its token.
    /// Expired leases are revoked as root if authentication is enabled, and the member's other
    /// proposals have no user.
    pub(super) fn proposer_auth_info(
        &mut self,
        asker: Proposer,
        token: &str,
    ) -> Result<AuthInfo, Error> {
        match asker {
            Proposer::Call(_) | Proposer::NoSpace(_) | Proposer::ConfChange(_) => {
                self.auth_info_from_token(token)
            }
            Proposer::Lessor(_) if self.state.auth.enabled => Ok(self.state.auth.root_auth_info()),
            Proposer::Lessor(_)
            | Proposer::Publish
            | Proposer::ClusterVersion
            | Proposer::Compactor
            | Proposer::NoSpaceAlarm => Ok(AuthInfo::default()),
        }
    }

    /// Checks that the caller has the root role, if authentication is enabled.
    ///
    /// # Errors
    /// Returns [`Error::InvalidAuthToken`], or the error from `Auth::check_admin`.
    pub(super) fn require_admin(&mut self, caller: &Caller) -> Result<(), Error> {
        let auth_info = self.auth_info_from_token(&caller.token)?;
        self.state.auth.check_admin(&auth_info)
    }

    /// Returns the caller's identity. Fails if the token is invalid, or if it is missing while
    /// authentication is enabled.
    fn require_login(&mut self, caller: &Caller) -> Result<AuthInfo, Error> {
        let auth_info = self.auth_info_from_token(&caller.token)?;
        match self.state.auth.enabled && caller.token.is_empty() {
            true => Err(Error::UserEmpty),
            false => Ok(auth_info),
        }
    }

    /// Runs the auth checks that etcd 3.7 has but 3.5 lacks, such as requiring root for compaction
    /// and a login for lease calls.
    fn check_auth_added_in_3_7(&mut self, caller: &Caller, request: &Request) -> Result<(), Error> {
        match request {
            Request::Alarm(args) if args.action() == api::AlarmAction::Get => {
                self.require_login(caller).map(drop)
            }
            Request::Compact(_)
            | Request::MoveLeader(_)
            | Request::Downgrade(_)
            | Request::Alarm(_) => self.require_admin(caller),
            Request::LeaseTimeToLive(args) if args.keys => {
                let auth_info = self.require_login(caller)?;
                let State { auth, lessor, .. } = &self.state;
                auth.check_lease_keys_readable(&auth_info, [LeaseId(args.id)], lessor)
            }
            Request::LeaseLeases(_) => {
                let auth_info = self.require_login(caller)?;
                let State { auth, lessor, .. } = &self.state;
                auth.check_lease_keys_readable(&auth_info, lessor.iter().map(|(id, _)| id), lessor)
            }
            Request::LeaseKeepAlive(args) => {
                let auth_info = self.require_login(caller)?;
                let State { auth, lessor, .. } = &self.state;
                auth.check_lease_keys_writable(&auth_info, args.id, lessor)
            }
            Request::LeaseGrant(_)
            | Request::LeaseRevoke(_)
            | Request::LeaseTimeToLive(_)
            | Request::Status(_)
            | Request::MemberList(_) => self.require_login(caller).map(drop),
            _ => Ok(()),
        }
    }

    /// Runs the auth checks that happen before a call is served rather than when its log entry is
    /// applied, such as requiring root for maintenance calls.
    pub(super) fn authorize_call(
        &mut self,
        caller: &Caller,
        request: &Request,
    ) -> Result<(), Error> {
        if self.quirks().guards_all_calls {
            self.check_auth_added_in_3_7(caller, request)?;
        }
        match request {
            Request::MemberPromote(_) => self.require_admin(caller),
            Request::Defragment(_)
            | Request::Hash(_)
            | Request::HashKv(_)
            | Request::Snapshot(_) => self.require_admin_for_maintenance(caller),
            _ => Ok(()),
        }
    }

    /// Checks that the caller of a maintenance RPC has the root role (`authMaintenanceServer`).
    /// etcd 3.5 doesn't convert these errors to gRPC codes, so clients see the raw `auth:`
    /// messages.
    fn require_admin_for_maintenance(&mut self, caller: &Caller) -> Result<(), Error> {
        let translates = self.quirks().translates_refusals;
        self.require_admin(caller).map_err(|error| {
            if translates {
                return error;
            }
            Error::Unmapped(match error {
                Error::InvalidAuthToken => "auth: invalid auth token",
                Error::UserEmpty => "auth: user name is empty",
                Error::UserNotFound => "auth: user not found",
                _ => "auth: permission denied",
            })
        })
    }

    /// Handles a request to the Auth service. A login first waits for a read index. Any other
    /// request is proposed, with its password replaced by a hash.
    pub(super) fn handle_auth_request(
        &mut self,
        caller: &Caller,
        request: AuthRequest,
        out: &mut Vec<Output>,
    ) {
        let request = match request {
            AuthRequest::Authenticate(args) => {
                return self.start_linearizable_read(ReadWaiter::Login(caller.call, args), out);
            }
            AuthRequest::UserAdd(mut args) => {
                if !args.options.is_some_and(|options| options.no_password) {
                    args.hashed_password = auth::hash_password(&args.password, &mut self.rng);
                    args.password = String::new();
                }
                AuthRequest::UserAdd(args)
            }
            AuthRequest::UserChangePassword(mut args) => {
                if !args.password.is_empty() {
                    args.hashed_password = auth::hash_password(&args.password, &mut self.rng);
                    args.password = String::new();
                }
                AuthRequest::UserChangePassword(args)
            }
            request => request,
        };
        self.propose_for_client(caller, Ok(()), Act::Auth(request), out);
    }

    /// Verifies the password and proposes the login. Each member records the token when it applies
    /// the entry.
    pub(super) fn log_in(
        &mut self,
        call: CallKey,
        request: api::AuthenticateRequest,
        out: &mut Vec<Output>,
    ) {
        let revision = match self.state.auth.check_password(&request) {
            Ok(revision) => revision,
            Err(error) => return out.push(Output::Answer(call, Err(error))),
        };
        let login = Login {
            name: request.name.clone(),
            simple_token: token::random_prefix(&mut self.rng),
        };
        self.logins.insert(call, (request, revision));
        // Ignore any token sent with the request: a login is proposed without a user.
        let token = String::new();
        self.propose_for_client(&Caller { call, token }, Ok(()), Act::Login(login), out);
    }

    /// Sends a call's result or error to its client. If the call is a login and the auth
    /// revision changed after its password was verified, the login is retried instead.
    pub(super) fn respond_to_call(
        &mut self,
        call: CallKey,
        result: Result<Response, Error>,
        out: &mut Vec<Output>,
    ) {
        if let Some((request, revision)) = self.logins.remove(&call)
            && result.is_ok()
            && revision != self.state.auth.revision
        {
            return self.log_in(call, request, out);
        }
        out.push(Output::Answer(call, result));
    }

    /// Applies a login and returns its token, which consists of the random prefix and the entry's
    /// index.
    pub(super) fn apply_login(&mut self, login: Login, index: Index) -> Result<Response, Error> {
        self.state.auth.check_login(&login.name)?;
        let token = format!("{}.{}", login.simple_token, index.0);
        self.tokens.assign(token.clone(), login.name, self.now);
        let header = Some(self.current_header());
        let response = api::AuthenticateResponse { header, token };
        Ok(Response::Auth(AuthResponse::Authenticate(response)))
    }

    /// Applies a request that reads or changes the auth store.
    pub(super) fn apply_auth(&mut self, request: AuthRequest) -> Result<Response, Error> {
        let header = Some(self.current_header());
        let names = |names: Vec<String>| api::AuthNamesResponse { header, names };
        let validates_ranges = self.quirks().checks_granted_ranges;
        let auth = &mut self.state.auth;
        match request {
            AuthRequest::Enable => {
                let was_enabled = auth.enabled;
                auth.enable()?;
                if !was_enabled {
                    self.tokens.reset(true);
                }
            }
            AuthRequest::Disable => {
                if auth.enabled {
                    self.tokens.reset(false);
                }
                auth.disable();
            }
            AuthRequest::Status => return Ok(self.auth_status_response()),
            // Logins use their own kind of log entry, `Act::Login`.
            AuthRequest::Authenticate(_) => return Err(Error::AuthFailed),
            AuthRequest::UserAdd(args) => auth.user_add(args)?,
            AuthRequest::UserGet(args) => {
                let roles = auth.user(&args.name)?.roles.clone();
                return Ok(Response::Auth(AuthResponse::UserGet(names(roles))));
            }
            AuthRequest::UserList => {
                let users = auth.users.keys().cloned().collect();
                return Ok(Response::Auth(AuthResponse::UserList(names(users))));
            }
            AuthRequest::UserDelete(args) => {
                auth.user_delete(&args.name)?;
                self.tokens.invalidate_user(&args.name);
            }
            AuthRequest::UserChangePassword(args) => {
                auth.change_password(&args)?;
                self.tokens.invalidate_user(&args.name);
            }
            AuthRequest::UserGrantRole(args) => auth.grant_role(args)?,
            AuthRequest::UserRevokeRole(args) => auth.revoke_role(&args)?,
            AuthRequest::RoleAdd(args) => auth.role_add(args.role)?,
            AuthRequest::RoleGet(args) => {
                let perm = self.role_permissions(&args.role)?;
                let response = api::AuthRoleGetResponse { header, perm };
                return Ok(Response::Auth(AuthResponse::RoleGet(response)));
            }
            AuthRequest::RoleList => {
                let roles = auth.roles.keys().cloned().collect();
                return Ok(Response::Auth(AuthResponse::RoleList(names(roles))));
            }
            AuthRequest::RoleDelete(args) => auth.role_delete(&args.role)?,
            AuthRequest::RoleGrantPermission(args) => {
                if validates_ranges
                    && !args
                        .perm
                        .as_ref()
                        .is_none_or(auth::is_valid_permission_range)
                {
                    return Err(Error::InvalidAuthManagement);
                }
                auth.grant_permission(args)?;
            }
            AuthRequest::RoleRevokePermission(args) => auth.revoke_permission(&args)?,
        }
        let done = AuthResponse::Done(api::AuthDoneResponse { header });
        Ok(Response::Auth(done))
    }

    /// Builds the response to `AuthStatus`: whether authentication is enabled, and the auth
    /// revision.
    fn auth_status_response(&self) -> Response {
        let auth = &self.state.auth;
        Response::Auth(AuthResponse::Status(api::AuthStatusResponse {
            header: Some(self.current_header()),
            enabled: auth.enabled,
            auth_revision: auth.revision,
        }))
    }

    /// Returns the permissions of `role`. Newer releases report the root role as having access to
    /// all keys.
    fn role_permissions(&self, role: &str) -> Result<Vec<api::Permission>, Error> {
        let stored = self.state.auth.role(role)?;
        if role == auth::ROOT && self.quirks().tells_root_rights {
            return Ok(vec![auth::root_permission()]);
        }
        Ok(stored.key_permission.clone())
    }

    /// Adds the member's unreplicated auth state to `hash`: tokens, the RNG, the number of deferred
    /// requests and the logins in progress.
    pub(super) fn hash_unreplicated_auth_state(&self, hash: &mut StateHash) {
        if self.state.auth.is_untouched() && self.deferred.is_empty() {
            return;
        }
        self.tokens.hash_into(hash);
        hash.u64(self.rng.state()).len(self.deferred.len());
        for (call, (_, revision)) in &self.logins {
            hash.u64(call.0).u64(*revision);
        }
    }
}
