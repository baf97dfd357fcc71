//! Commands that are one call and its answer. It must not know which flags asked for it.

use crate::client::too_large;
use crate::flags::Value;
use crate::note::Note;
use crate::print::{Format, auth::Said};
use etcd::api;
use units::{Micros, golang::quote};

use super::{Event, Failure, Invocation, JobContext, Machine, Next, over};

/// What the answer is for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    Get { count_only: bool, values_only: bool },
    Put,
    Del,
    Txn { writes: bool },
    Compaction { revision: i64 },
    Grant,
    Revoke { lease: i64 },
    TimeToLive { keys: bool },
    Leases,
    KeepAliveOnce { lease: i64 },
    MemberList,
    MemberRemove { id: u64 },
    MemberUpdate { id: u64 },
    MemberPromote { id: u64 },
    Auth(Said),
    Alarms,
    Downgrade { action: i32 },
}

/// A call under way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unary {
    asked: Purpose,
    call: u32,
    /// The pause before `keep-alive --once` asks again.
    pause: Option<u32>,
}

/// How long `keep-alive --once` waits before it asks again. etcdctl does not wait at all; under
/// virtual time a loop without a wait would stop the world.
const RETRY: Micros = Micros::from_ms(100);

/// Makes the call.
pub(super) fn call(
    context: &mut JobContext,
    request: api::Request,
    timeout: Micros,
    asked: Purpose,
) -> Next {
    if let Some(error) = too_large(&request) {
        return Err(Failure::new(Failure::ERROR, error));
    }
    let call = context.call(request, timeout);
    Ok(Machine::Unary(Unary {
        asked,
        call,
        pause: None,
    }))
}

/// What `--consistency` asks for.
pub(super) fn is_serializable(consistency: &[u8]) -> Result<bool, Failure> {
    match consistency {
        b"s" => Ok(true),
        b"l" => Ok(false),
        other => {
            let text = format!("unknown consistency flag {}", quote(other));
            Err(Failure::new(Failure::BAD_FEATURE, text))
        }
    }
}

/// `member list`.
pub(super) fn member_list(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let timeout = invocation.timeout();
    let linearizable = match invocation.flags.value("consistency") {
        Some(Value::Text(text)) => !is_serializable(text)?,
        _ => true,
    };
    invocation.connect(context)?;
    let request = api::Request::MemberList(api::MemberListRequest { linearizable });
    call(context, request, timeout, Purpose::MemberList)
}

impl Unary {
    pub(super) fn step(mut self, context: &mut JobContext, event: Event) -> Next {
        match event {
            Event::Response { call, result, .. } if call == self.call => match result {
                Ok(answer) => match self.asked.show(context, answer) {
                    Ok(()) => Ok(over(context)),
                    Err(failure) => {
                        if failure.code != Failure::BAD_CONNECTION {
                            context.remark(Note::DoneThenRefused);
                        }
                        Err(failure)
                    }
                },
                Err(error) => self.refused(context, &error),
            },
            Event::Timer { timer } if self.pause == Some(timer) => {
                self.pause = None;
                if let Purpose::KeepAliveOnce { lease: id } = self.asked {
                    let request = api::Request::LeaseKeepAlive(api::LeaseKeepAliveRequest { id });
                    self.call = context.call(request, Micros::MAX);
                }
                Ok(Machine::Unary(self))
            }
            _ => Ok(Machine::Unary(self)),
        }
    }

    fn refused(mut self, context: &mut JobContext, error: &api::Error) -> Next {
        if *error == api::Error::NoSpace && context.is_restricted() {
            context.remark(Note::AlarmRights);
        }
        let unread = [api::Error::Compacted, api::Error::FutureRevision];
        if matches!(self.asked, Purpose::Txn { writes: true }) && unread.contains(error) {
            context.remark(Note::RefusedHere);
        }
        let failure = match &self.asked {
            // Only a broken connection; what a member says is an answer.
            Purpose::KeepAliveOnce { .. } if matches!(error, api::Error::Unavailable(_)) => {
                self.pause = Some(context.timer(RETRY));
                return Ok(Machine::Unary(self));
            }
            Purpose::KeepAliveOnce { .. } | Purpose::TimeToLive { .. } | Purpose::Leases => {
                Failure::new(Failure::BAD_CONNECTION, error)
            }
            Purpose::Grant => {
                Failure::new(Failure::ERROR, format!("failed to grant lease ({error})"))
            }
            Purpose::Revoke { .. } => {
                Failure::new(Failure::ERROR, format!("failed to revoke lease ({error})"))
            }
            Purpose::Get { .. }
            | Purpose::Put
            | Purpose::Del
            | Purpose::Txn { .. }
            | Purpose::Compaction { .. }
            | Purpose::MemberList
            | Purpose::MemberRemove { .. }
            | Purpose::MemberUpdate { .. }
            | Purpose::MemberPromote { .. }
            | Purpose::Auth(_)
            | Purpose::Downgrade { .. }
            | Purpose::Alarms => Failure::new(Failure::ERROR, error),
        };
        Err(failure)
    }
}

impl Purpose {
    /// Prints an answer. An answer of another kind than asked for prints nothing.
    fn show(&self, context: &mut JobContext, answer: api::Response) -> Result<(), Failure> {
        let printer = context.printer;
        let text = match (self, &answer) {
            (
                Self::Get {
                    count_only,
                    values_only,
                },
                api::Response::Range(answer),
            ) => {
                super::kv::check_format(printer.format, *count_only, *values_only)?;
                printer.get(answer, *values_only)?
            }
            (Self::Put, api::Response::Put(answer)) => printer.put(answer)?,
            (Self::Del, api::Response::DeleteRange(answer)) => printer.del(answer)?,
            (Self::Txn { .. }, api::Response::Txn(answer)) => printer.txn(answer)?,
            (Self::Compaction { revision }, _) => {
                format!("compacted revision {revision}\n").into_bytes()
            }
            (Self::Grant, api::Response::LeaseGrant(answer)) => printer.grant(answer)?,
            (Self::Revoke { lease }, api::Response::LeaseRevoke(answer)) => {
                printer.revoke(*lease, answer)?
            }
            (Self::TimeToLive { keys }, api::Response::LeaseTimeToLive(answer)) => {
                printer.time_to_live(answer, *keys)?
            }
            (Self::Leases, api::Response::LeaseLeases(answer)) => printer.leases(answer)?,
            (Self::KeepAliveOnce { .. }, api::Response::LeaseKeepAlive(answer)) => {
                if answer.ttl <= 0 {
                    let error = api::Error::LeaseNotFound;
                    return Err(Failure::new(Failure::BAD_CONNECTION, error));
                }
                printer.keep_alive(answer)?
            }
            (Self::MemberList, api::Response::MemberList(answer)) => {
                let odd = !context.manner().hex_members;
                if odd && printer.hex && printer.format == Format::Json {
                    context.remark(Note::HexMembers);
                }
                printer.member_list(answer)?
            }
            (Self::MemberRemove { id }, api::Response::MemberRemove(answer)) => {
                printer.member_changed(*id, "removed from", answer)?
            }
            (Self::MemberUpdate { id }, api::Response::MemberUpdate(answer)) => {
                printer.member_changed(*id, "updated in", answer)?
            }
            (Self::MemberPromote { id }, api::Response::MemberPromote(answer)) => {
                printer.member_promoted(*id, answer)?
            }
            (Self::Alarms, api::Response::Alarm(answer)) => printer.alarms(answer)?,
            (Self::Downgrade { action }, api::Response::Downgrade(answer)) => {
                printer.downgrade(*action, answer)?
            }
            (Self::Auth(said), api::Response::Auth(answer)) => printer.auth(said, answer)?,
            _ => Vec::new(),
        };
        context.out(text);
        Ok(())
    }
}
