//! `lease keep-alive`: renews a lease until it ends. It must not know how a lease expires, nor
//! when it must be renewed.

use crate::concurrency::{Heard, Renewals};
use crate::globals::micros;
use crate::print::Format;
use etcd::api;
use units::{LeaseId, Micros};

use super::lease::{lease_id, only_argument};
use super::unary::{self, Purpose};
use super::{Event, Invocation, JobContext, Machine, Next, over};

/// A stream of renewals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeepAlive {
    lease: i64,
    renewals: Renewals,
    /// Whether a line was printed.
    answered: bool,
}

/// `lease keep-alive ID`.
pub(super) fn begin(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let otherwise = "lease keep-alive command needs lease ID as argument";
    let id = lease_id(only_argument(&invocation, otherwise)?)?;
    invocation.connect(context)?;
    if invocation.flags.bool("once") {
        let request = api::Request::LeaseKeepAlive(api::LeaseKeepAliveRequest { id });
        return unary::call(
            context,
            request,
            Micros::MAX,
            Purpose::KeepAliveOnce { lease: id },
        );
    }
    let dial = micros(invocation.flags.span("dial-timeout"));
    Ok(Machine::KeepAlive(KeepAlive {
        lease: id,
        renewals: Renewals::begin(context, id, dial),
        answered: false,
    }))
}

impl KeepAlive {
    pub(super) const fn holds(&self) -> bool {
        self.answered
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: &Event) -> Next {
        match self.renewals.step(context, event) {
            Heard::Renewed(answer) => {
                context.out(context.printer.keep_alive(answer)?);
                self.answered = true;
            }
            Heard::Gone => {
                if context.printer.format == Format::Simple {
                    let lease = LeaseId(self.lease);
                    context.out(format!("lease {lease} expired or revoked.\n"));
                }
                return Ok(over(context));
            }
            Heard::Nothing => {}
        }
        Ok(Machine::KeepAlive(self))
    }
}
