//! `alarm list` and `alarm disarm`. It must not know how answers look.

use crate::print::Format;
use etcd::api::{self, AlarmAction, AlarmMember, AlarmRequest};
use units::Micros;

use super::unary::{self, Purpose};
use super::{Event, Failure, Invocation, JobContext, Machine, Next, over};

/// What Go says where it finds nothing.
const NIL_POINTER: &str = "runtime error: invalid memory address or nil pointer dereference";

/// An `alarm disarm`: alarms are listed, then lowered one by one, all within one timeout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disarm {
    left: Micros,
    call: u32,
    /// Alarms to lower, the next one last; `None` until they are known.
    on: Option<Vec<AlarmMember>>,
    lowered: Vec<AlarmMember>,
}

/// Connects for a command without arguments.
fn connect(
    invocation: &mut Invocation,
    context: &mut JobContext,
    word: &str,
) -> Result<Micros, Failure> {
    if !invocation.flags.args.is_empty() {
        let text = format!("alarm {word} command accepts no arguments");
        return Err(Failure::new(Failure::BAD_ARGS, text));
    }
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    Ok(timeout)
}

/// `alarm list`.
pub(super) fn list(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let timeout = connect(&mut invocation, context, "list")?;
    let request = api::Request::Alarm(AlarmRequest::default());
    unary::call(context, request, timeout, Purpose::Alarms)
}

/// `alarm disarm`.
pub(super) fn disarm(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let left = connect(&mut invocation, context, "disarm")?;
    Ok(Machine::Disarm(Disarm {
        left,
        call: context.call(api::Request::Alarm(AlarmRequest::default()), left),
        on: None,
        lowered: Vec::new(),
    }))
}

impl Disarm {
    pub(super) fn step(mut self, context: &mut JobContext, event: Event) -> Next {
        let (result, took) = match event {
            Event::Response { call, result, took } if call == self.call => (result, took),
            _ => return Ok(Machine::Disarm(self)),
        };
        self.left = self.left.since(took);
        let answer = result.map_err(|error| Failure::new(Failure::ERROR, error))?;
        if let api::Response::Alarm(mut answer) = answer {
            match &self.on {
                Some(_) => self.lowered.append(&mut answer.alarms),
                None => {
                    answer.alarms.reverse();
                    self.on = Some(answer.alarms);
                }
            }
        }
        if let Some(alarm) = self.on.as_mut().and_then(Vec::pop) {
            let request = api::Request::Alarm(AlarmRequest {
                action: AlarmAction::Deactivate.into(),
                member_id: alarm.member_id,
                alarm: alarm.alarm,
            });
            self.call = context.call(request, self.left);
            return Ok(Machine::Disarm(self));
        }
        // What the client puts together of all answers has no header, and one format wants it.
        if context.printer.format == Format::Fields && context.manner().needs_header {
            return Err(Failure::panic(NIL_POINTER));
        }
        let answer = api::AlarmResponse {
            header: None,
            alarms: self.lowered,
        };
        context.out(context.printer.alarms(&answer)?);
        Ok(over(context))
    }
}
