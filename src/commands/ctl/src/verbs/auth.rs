//! `auth enable|disable|status`, and the one call of a command about users and roles. It must not
//! know how answers look.

use crate::print::auth::Said;
use etcd::api::{self, AuthRequest, AuthRoleRequest, AuthUserRoleRequest, Error};
use units::Micros;

use super::unary::{self, Purpose};
use super::{Event, Failure, Invocation, JobContext, Machine, Next, over};

/// User and role of those who may do everything.
const ROOT: &str = "root";

pub(super) fn bad_args(text: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::BAD_ARGS, text)
}

pub(super) fn text(word: &[u8]) -> String {
    String::from_utf8_lossy(word).into_owned()
}

/// Makes the one call of a command. Those about users and roles have no deadline of their own.
pub(super) fn ask(
    mut invocation: Invocation,
    context: &mut JobContext,
    request: AuthRequest,
    said: Said,
) -> Next {
    invocation.connect(context)?;
    send(context, request, said)
}

/// The same with a client that is there.
pub(super) fn send(context: &mut JobContext, request: AuthRequest, said: Said) -> Next {
    let request = api::Request::Auth(request);
    unary::call(context, request, Micros::MAX, Purpose::Auth(said))
}

fn no_arguments(invocation: &Invocation, name: &str) -> Result<(), Failure> {
    if invocation.args().is_empty() {
        return Ok(());
    }
    let text = format!("auth {name} command does not accept any arguments");
    Err(bad_args(text))
}

/// `auth status`.
pub(super) fn status(mut invocation: Invocation, context: &mut JobContext) -> Next {
    no_arguments(&invocation, "status")?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let request = api::Request::Auth(AuthRequest::Status);
    unary::call(context, request, timeout, Purpose::Auth(Said::Names))
}

/// `auth disable`.
pub(super) fn disable(mut invocation: Invocation, context: &mut JobContext) -> Next {
    no_arguments(&invocation, "disable")?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let request = api::Request::Auth(AuthRequest::Disable);
    let said = Said::Always("Authentication Disabled\n");
    unary::call(context, request, timeout, Purpose::Auth(said))
}

/// An `auth enable`, which gives root its role if that is all that is missing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Enable {
    step: AuthStep,
    call: u32,
    /// What is left of the one deadline of all calls.
    timeout: Micros,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AuthStep {
    Enable,
    AddRole,
    GrantRole,
}

/// `auth enable`.
pub(super) fn enable(mut invocation: Invocation, context: &mut JobContext) -> Next {
    no_arguments(&invocation, "enable")?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let enable = Enable {
        step: AuthStep::Enable,
        call: 0,
        timeout,
    };
    Ok(enable.ask(context))
}

impl Enable {
    fn ask(mut self, context: &mut JobContext) -> Machine {
        let request = match self.step {
            AuthStep::Enable => AuthRequest::Enable,
            AuthStep::AddRole => AuthRequest::RoleAdd(AuthRoleRequest {
                role: ROOT.to_owned(),
            }),
            AuthStep::GrantRole => AuthRequest::UserGrantRole(AuthUserRoleRequest {
                user: ROOT.to_owned(),
                role: ROOT.to_owned(),
            }),
        };
        self.call = context.call(api::Request::Auth(request), self.timeout);
        Machine::Enable(self)
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: Event) -> Next {
        let Event::Response { call, result, took } = event else {
            return Ok(Machine::Enable(self));
        };
        if call != self.call {
            return Ok(Machine::Enable(self));
        }
        self.timeout = Micros(self.timeout.0.saturating_sub(took.0));
        self.step = match (self.step, result) {
            (AuthStep::Enable, Ok(_)) => {
                context.out("Authentication Enabled\n");
                return Ok(over(context));
            }
            (AuthStep::Enable, Err(Error::RootRoleNotExist)) => AuthStep::AddRole,
            (AuthStep::AddRole, Ok(_)) => AuthStep::GrantRole,
            (AuthStep::GrantRole, Ok(_)) => AuthStep::Enable,
            (_, Err(error)) => return Err(Failure::new(Failure::ERROR, error)),
        };
        Ok(self.ask(context))
    }
}
