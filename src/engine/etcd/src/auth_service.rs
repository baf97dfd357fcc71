//! Logins, and requests about users and roles: what a member does about them before they are
//! proposed, and once they are applied (`v3_server.go`, `apply_auth.go`, `v3rpc/maintenance.go`).

use super::{
    CallKey, Output, Server, State,
    api::{AuthRequest, AuthResponse, Error, Request, Response},
    auth::{self, AuthInfo, token},
    record::{Act, Login},
    waiter::{Asker, Caller, ReadWaiter},
};
use units::{Index, LeaseId, StateHash};

impl Server {
    /// Who holds a token.
    ///
    /// # Errors
    /// [`Error::InvalidAuthToken`].
    pub(super) fn holder(&mut self, token: &str) -> Result<AuthInfo, Error> {
        let idle = !self.state.auth.enabled && self.manner().forgets_idle_tokens;
        if token.is_empty() || idle {
            return Ok(AuthInfo::default());
        }
        let token = match self.manner().knows_bearers {
            true => token.strip_prefix("Bearer ").unwrap_or(token),
            false => token,
        };
        let known = token::index(token).and_then(|_| self.tokens.user(token, self.now));
        Ok(AuthInfo {
            name: known.ok_or(Error::InvalidAuthToken)?,
            revision: self.state.auth.revision,
        })
    }

    /// In whose name something is proposed: a client's, by its token, or that of the member itself,
    /// for which leases that ran out are root's affair.
    pub(super) fn speaker(&mut self, asker: Asker, token: &str) -> Result<AuthInfo, Error> {
        match asker {
            Asker::Call(_) | Asker::NoSpace(_) | Asker::Change(_) => self.holder(token),
            Asker::Lessor(_) if self.state.auth.enabled => Ok(self.state.auth.root()),
            Asker::Lessor(_) | Asker::Publish | Asker::Version | Asker::Full => {
                Ok(AuthInfo::default())
            }
        }
    }

    /// Whether root makes a call.
    ///
    /// # Errors
    /// [`Error::InvalidAuthToken`] or what [`auth::Auth::may_manage`] says.
    pub(super) fn check_manager(&mut self, caller: &Caller) -> Result<(), Error> {
        let who = self.holder(&caller.token)?;
        self.state.auth.may_manage(&who)
    }

    /// Whether somebody makes a call.
    fn check_login(&mut self, caller: &Caller) -> Result<AuthInfo, Error> {
        let who = self.holder(&caller.token)?;
        match self.state.auth.enabled && caller.token.is_empty() {
            true => Err(Error::UserEmpty),
            false => Ok(who),
        }
    }

    /// What etcd 3.7 wants of calls that 3.5 lets everybody make (`v3rpc/maintenance.go`,
    /// `v3rpc/key.go`, `v3_server.go`).
    fn check_guarded(&mut self, caller: &Caller, request: &Request) -> Result<(), Error> {
        match request {
            Request::Alarm(ask) if ask.action() == api::AlarmAction::Get => {
                self.check_login(caller).map(drop)
            }
            Request::Compact(_)
            | Request::MoveLeader(_)
            | Request::Downgrade(_)
            | Request::Alarm(_) => self.check_manager(caller),
            Request::LeaseTimeToLive(ask) if ask.keys => {
                let who = self.check_login(caller)?;
                let State { auth, lessor, .. } = &self.state;
                auth.may_read_all(&who, [LeaseId(ask.id)], lessor)
            }
            Request::LeaseLeases(_) => {
                let who = self.check_login(caller)?;
                let State { auth, lessor, .. } = &self.state;
                auth.may_read_all(&who, lessor.iter().map(|(id, _)| id), lessor)
            }
            Request::LeaseKeepAlive(ask) => {
                let who = self.check_login(caller)?;
                let State { auth, lessor, .. } = &self.state;
                auth.may_write_all(&who, ask.id, lessor)
            }
            Request::LeaseGrant(_)
            | Request::LeaseRevoke(_)
            | Request::LeaseTimeToLive(_)
            | Request::Status(_)
            | Request::MemberList(_) => self.check_login(caller).map(drop),
            _ => Ok(()),
        }
    }

    /// Whether a call may be served that is root's affair and takes no entry of its own.
    pub(super) fn check_call(&mut self, caller: &Caller, request: &Request) -> Result<(), Error> {
        if self.manner().guards_all_calls {
            self.check_guarded(caller, request)?;
        }
        match request {
            Request::MemberPromote(_) => self.check_manager(caller),
            Request::Defragment(_)
            | Request::Hash(_)
            | Request::HashKv(_)
            | Request::Snapshot(_) => self.check_maintainer(caller),
            _ => Ok(()),
        }
    }

    /// The same where etcd forgets to translate the refusal (`authMaintenanceServer`).
    fn check_maintainer(&mut self, caller: &Caller) -> Result<(), Error> {
        let translates = self.manner().translates_refusals;
        self.check_manager(caller).map_err(|error| {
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

    /// A request about users and roles.
    pub(super) fn auth(&mut self, caller: &Caller, request: AuthRequest, out: &mut Vec<Output>) {
        let request = match request {
            AuthRequest::Authenticate(ask) => {
                return self.read(ReadWaiter::Login(caller.call, ask), out);
            }
            AuthRequest::UserAdd(mut ask) => {
                if !ask.options.is_some_and(|options| options.no_password) {
                    ask.hashed_password = auth::hashed(&ask.password, &mut self.rng);
                    ask.password = String::new();
                }
                AuthRequest::UserAdd(ask)
            }
            AuthRequest::UserChangePassword(mut ask) => {
                if !ask.password.is_empty() {
                    ask.hashed_password = auth::hashed(&ask.password, &mut self.rng);
                    ask.password = String::new();
                }
                AuthRequest::UserChangePassword(ask)
            }
            request => request,
        };
        self.admit(caller, Ok(()), Act::Auth(request), out);
    }

    /// Checks a password and proposes the login. Members that apply it note the token.
    pub(super) fn log_in(
        &mut self,
        call: CallKey,
        ask: api::AuthenticateRequest,
        out: &mut Vec<Output>,
    ) {
        let revision = match self.state.auth.check_password(&ask) {
            Ok(revision) => revision,
            Err(error) => return out.push(Output::Answer(call, Err(error))),
        };
        let login = Login {
            name: ask.name.clone(),
            simple_token: token::letters(&mut self.rng),
        };
        self.logins.insert(call, (ask, revision));
        // Whatever token came with it: a login is nobody's yet.
        let token = String::new();
        self.admit(&Caller { call, token }, Ok(()), Act::Login(login), out);
    }

    /// Answers a call whose entry is applied. A login whose password was checked before users
    /// changed is checked again.
    pub(super) fn answer_call(
        &mut self,
        call: CallKey,
        answer: Result<Response, Error>,
        out: &mut Vec<Output>,
    ) {
        if let Some((ask, revision)) = self.logins.remove(&call)
            && answer.is_ok()
            && revision != self.state.auth.revision
        {
            return self.log_in(call, ask, out);
        }
        out.push(Output::Answer(call, answer));
    }

    /// A login takes effect: the token's letters and the entry's index are the token.
    pub(super) fn apply_login(&mut self, login: Login, at: Index) -> Result<Response, Error> {
        self.state.auth.check_login(&login.name)?;
        let token = format!("{}.{}", login.simple_token, at.0);
        self.tokens.assign(token.clone(), login.name, self.now);
        let header = Some(self.header_now());
        let response = api::AuthenticateResponse { header, token };
        Ok(Response::Auth(AuthResponse::Authenticate(response)))
    }

    /// Reads or changes users and roles.
    pub(super) fn apply_auth(&mut self, request: AuthRequest) -> Result<Response, Error> {
        let header = Some(self.header_now());
        let names = |names: Vec<String>| api::AuthNamesResponse { header, names };
        let checks = self.manner().checks_granted_ranges;
        let auth = &mut self.state.auth;
        match request {
            AuthRequest::Enable => {
                let was = auth.enabled;
                auth.enable()?;
                if !was {
                    self.tokens.note_logins(true);
                }
            }
            AuthRequest::Disable => {
                if auth.enabled {
                    self.tokens.note_logins(false);
                }
                auth.disable();
            }
            AuthRequest::Status => return Ok(self.auth_status()),
            // Logins have an entry of their own.
            AuthRequest::Authenticate(_) => return Err(Error::AuthFailed),
            AuthRequest::UserAdd(ask) => auth.user_add(ask)?,
            AuthRequest::UserGet(ask) => {
                let roles = auth.user(&ask.name)?.roles.clone();
                return Ok(Response::Auth(AuthResponse::UserGet(names(roles))));
            }
            AuthRequest::UserList => {
                let users = auth.users.keys().cloned().collect();
                return Ok(Response::Auth(AuthResponse::UserList(names(users))));
            }
            AuthRequest::UserDelete(ask) => {
                auth.user_delete(&ask.name)?;
                self.tokens.forget(&ask.name);
            }
            AuthRequest::UserChangePassword(ask) => {
                auth.change_password(&ask)?;
                self.tokens.forget(&ask.name);
            }
            AuthRequest::UserGrantRole(ask) => auth.grant_role(ask)?,
            AuthRequest::UserRevokeRole(ask) => auth.revoke_role(&ask)?,
            AuthRequest::RoleAdd(ask) => auth.role_add(ask.role)?,
            AuthRequest::RoleGet(ask) => {
                let perm = self.permissions(&ask.role)?;
                let response = api::AuthRoleGetResponse { header, perm };
                return Ok(Response::Auth(AuthResponse::RoleGet(response)));
            }
            AuthRequest::RoleList => {
                let roles = auth.roles.keys().cloned().collect();
                return Ok(Response::Auth(AuthResponse::RoleList(names(roles))));
            }
            AuthRequest::RoleDelete(ask) => auth.role_delete(&ask.role)?,
            AuthRequest::RoleGrantPermission(ask) => {
                if checks && !ask.perm.as_ref().is_none_or(auth::holds_something) {
                    return Err(Error::InvalidAuthManagement);
                }
                auth.grant_permission(ask)?;
            }
            AuthRequest::RoleRevokePermission(ask) => auth.revoke_permission(&ask)?,
        }
        let done = AuthResponse::Done(api::AuthDoneResponse { header });
        Ok(Response::Auth(done))
    }

    /// Whether rights are checked, and how often users and roles changed.
    fn auth_status(&self) -> Response {
        let auth = &self.state.auth;
        Response::Auth(AuthResponse::Status(api::AuthStatusResponse {
            header: Some(self.header_now()),
            enabled: auth.enabled,
            auth_revision: auth.revision,
        }))
    }

    /// What a role may do.
    fn permissions(&self, role: &str) -> Result<Vec<api::Permission>, Error> {
        let known = self.state.auth.role(role)?;
        if role == auth::ROOT && self.manner().tells_root_rights {
            return Ok(vec![auth::everything()]);
        }
        Ok(known.key_permission.clone())
    }

    /// Folds in what logins leave in a member's process.
    pub(super) fn fold_logins(&self, hash: &mut StateHash) {
        if self.state.auth.is_untouched() && self.early.is_empty() {
            return;
        }
        self.tokens.fold(hash);
        hash.u64(self.rng.state()).len(self.early.len());
        for (call, (_, revision)) in &self.logins {
            hash.u64(call.0).u64(*revision);
        }
    }
}
