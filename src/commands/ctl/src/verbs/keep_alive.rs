//! The `lease keep-alive` command, which renews a lease until it expires or is revoked. This module
//! must not depend on how leases expire or when they need renewal.

use crate::concurrency::{KeepAliveOutcome, LeaseKeepAlive};
use crate::globals::duration_to_micros;
use crate::job::{Output, OutputRole};
use crate::print::Format;
use etcd::api;
use units::{LeaseId, Micros};

use super::lease::{parse_lease_id, require_one_arg};
use super::unary::{self, CommandKind};
use super::{CommandState, Event, Invocation, JobContext, NextState, exit_success};

/// The state of a running `lease keep-alive` command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeepAlive {
    lease: i64,
    renewals: LeaseKeepAlive,
    /// Whether at least one renewal has been printed.
    has_renewed: bool,
}

/// Starts `lease keep-alive ID`.
pub(super) fn start_keep_alive(mut invocation: Invocation, context: &mut JobContext) -> NextState {
    let usage_error = "lease keep-alive command needs lease ID as argument";
    let id = parse_lease_id(require_one_arg(&invocation, usage_error)?)?;
    invocation.connect(context)?;
    if invocation.flags.get_bool("once") {
        let request = api::Request::LeaseKeepAlive(api::LeaseKeepAliveRequest { id });
        return unary::call(
            context,
            request,
            Micros::MAX,
            CommandKind::KeepAliveOnce { lease: id },
        );
    }
    let dial_timeout = duration_to_micros(invocation.flags.get_duration("dial-timeout"));
    Ok(CommandState::KeepAlive(KeepAlive {
        lease: id,
        renewals: LeaseKeepAlive::begin(context, id, dial_timeout),
        has_renewed: false,
    }))
}

impl KeepAlive {
    pub(super) const fn blocks_shell(&self) -> bool {
        self.has_renewed
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: &Event) -> NextState {
        match self.renewals.step(context, event) {
            KeepAliveOutcome::Renewed(response) => {
                let text = context.printer.format_keep_alive(response)?;
                context.write(Output::Out, OutputRole::Renewal, text);
                self.has_renewed = true;
            }
            KeepAliveOutcome::LeaseLost => {
                if context.printer.format == Format::Simple {
                    let lease = LeaseId(self.lease);
                    context.write_stdout(format!("lease {lease} expired or revoked.\n"));
                }
                return Ok(exit_success(context));
            }
            KeepAliveOutcome::Nothing => {}
        }
        Ok(CommandState::KeepAlive(self))
    }
}
