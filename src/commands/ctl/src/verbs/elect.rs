//! `elect NAME PROPOSAL` and `elect -l NAME`: takes part in an election, or looks on. It must not
//! know how an election is won.

use crate::concurrency::{self, Election, Observer, Session, SessionEvent};
use crate::job::Signal;
use etcd::api;
use units::Micros;

use super::lock::{failed, session};
use super::{Event, Failure, Invocation, JobContext, Machine, Next, over};

/// The TTL of its session: the client library's own.
const TTL: i64 = 60;

/// A candidate or an observer.
#[derive(Clone, Debug, PartialEq)]
pub struct Elect {
    session: Session,
    /// The session's lease is gone.
    lost: bool,
    name: Vec<u8>,
    /// What a candidate proposes; an observer proposes nothing.
    proposal: Option<Vec<u8>>,
    stage: ElectStage,
}

#[derive(Clone, Debug, PartialEq)]
enum ElectStage {
    /// The session begins.
    Begin,
    Observe(Observer),
    Campaign(Election),
    /// The key is read, to be shown.
    Show(Election, u32),
    Lead(Election),
    /// Leadership is given back.
    Resign(u32),
}

/// `elect NAME [PROPOSAL]`.
pub(super) fn begin(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let bad_args = |text: &str| Err(Failure::new(Failure::BAD_ARGS, text));
    let (name, proposal) = match invocation.args() {
        [name] => (name.clone(), None),
        [name, proposal] => (name.clone(), Some(proposal.clone())),
        _ => {
            let text = "elect takes one election name argument and an optional proposal argument";
            return bad_args(text);
        }
    };
    invocation.connect(context)?;
    match (invocation.flags.bool("listen"), &proposal) {
        (false, None) => return bad_args("no proposal argument but -l not set"),
        (true, Some(_)) => return bad_args("proposal given but -l is set"),
        _ => {}
    }
    let elect = Elect {
        session: session(&invocation, context, TTL),
        lost: false,
        name,
        proposal,
        stage: ElectStage::Begin,
    };
    Ok(Machine::Elect(Box::new(elect)))
}

impl Elect {
    /// Whether it holds its shell: it leads, or waits for others.
    pub(super) const fn holds(&self) -> bool {
        match &self.stage {
            ElectStage::Observe(observer) => observer.watches(),
            ElectStage::Campaign(election) => election.waits(),
            ElectStage::Lead(_) => true,
            ElectStage::Begin | ElectStage::Show(..) | ElectStage::Resign(_) => false,
        }
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: &Event) -> Next {
        match self.session.step(context, event).map_err(failed)? {
            Some(SessionEvent::Began(lease)) => {
                self.stage = match self.proposal.take() {
                    None => ElectStage::Observe(Observer::begin(context, &self.name)),
                    Some(proposal) => {
                        let election =
                            Election::campaign(context, &self.name, lease, proposal.into());
                        ElectStage::Campaign(election)
                    }
                };
                return Ok(Machine::Elect(Box::new(self)));
            }
            Some(SessionEvent::Lost) => self.lost = true,
            None => {}
        }
        match &mut self.stage {
            ElectStage::Observe(observer) => {
                let news = observer.step(context, event);
                let news = news.map_err(|_| failed("elect: observer lost"))?;
                for answer in &news {
                    context.out(context.printer.get(answer, false)?);
                }
            }
            ElectStage::Campaign(election) => {
                if election.step(context, event).map_err(failed)?.is_some() {
                    let range = api::RangeRequest {
                        key: election.key().clone(),
                        ..api::RangeRequest::default()
                    };
                    let call = context.call(api::Request::Range(range), Micros::MAX);
                    self.stage = ElectStage::Show(election.clone(), call);
                }
            }
            ElectStage::Show(election, call) => {
                let answer = concurrency::answer(event, *call).map_err(failed)?;
                if let Some(api::Response::Range(answer)) = answer {
                    context.out(context.printer.get(answer, false)?);
                    self.stage = ElectStage::Lead(election.clone());
                }
            }
            ElectStage::Resign(call) => {
                if concurrency::answer(event, *call).map_err(failed)?.is_some() {
                    return Ok(over(context));
                }
            }
            ElectStage::Begin | ElectStage::Lead(_) => {}
        }
        if self.lost && matches!(self.stage, ElectStage::Lead(_)) {
            return Err(failed("elect: session expired"));
        }
        Ok(Machine::Elect(Box::new(self)))
    }

    /// SIGINT or SIGTERM: whatever it has it gives back.
    pub(super) fn signal(mut self, context: &mut JobContext, signal: Signal) -> Next {
        match &mut self.stage {
            // Its handler is not there yet.
            ElectStage::Begin => return Err(Failure::silent(signal.exit_code())),
            ElectStage::Observe(_) => return Ok(over(context)),
            ElectStage::Campaign(election) => {
                election.cancel(context).map_err(failed)?;
            }
            ElectStage::Show(..) => return Err(failed(concurrency::CANCELED)),
            ElectStage::Lead(election) => self.stage = ElectStage::Resign(election.resign(context)),
            ElectStage::Resign(_) => {}
        }
        Ok(Machine::Elect(Box::new(self)))
    }
}
