//! `lock NAME [PROGRAM …]`: holds a lock until it is interrupted, or while a program runs. It must
//! not know how a lock is taken.

use crate::concurrency::{self, Mutex, Session, SessionEvent, StepResult};
use crate::globals::micros;
use crate::job::Signal;
use etcd::api;
use units::Micros;

use super::{Event, Failure, Invocation, JobContext, Machine, Next, over};

/// A lock asked for or held.
#[derive(Clone, Debug, PartialEq)]
pub struct Lock {
    session: Session,
    /// The session's lease is gone.
    lost: bool,
    name: Vec<u8>,
    /// The program to run while the lock is held, with its arguments.
    program: Vec<Vec<u8>>,
    /// The variables for the program.
    environment: Vec<(String, String)>,
    stage: LockStage,
}

#[derive(Clone, Debug, PartialEq)]
enum LockStage {
    /// The session begins.
    Begin,
    Ask(Mutex),
    /// The key is read, to be shown.
    Show(Mutex, u32),
    Hold(Mutex),
    /// The program runs.
    Run(Mutex),
    /// The lock is given back, and then the command ends so.
    Unlock(u32, Result<(), Failure>),
}

pub(super) fn failed(error: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::ERROR, error)
}

/// A session on a lease of `ttl` seconds.
pub(super) fn session(invocation: &Invocation, context: &mut JobContext, ttl: i64) -> Session {
    Session::begin(context, ttl, micros(invocation.flags.span("dial-timeout")))
}

/// `lock NAME [PROGRAM …]`.
pub(super) fn begin(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let Some((name, program)) = invocation.args().split_first() else {
        let text = "lock takes a lock name argument and an optional command to execute";
        return Err(Failure::new(Failure::BAD_ARGS, text));
    };
    let (name, program) = (name.clone(), program.to_vec());
    invocation.connect(context)?;
    let ttl = invocation.flags.int("ttl");
    let lock = Lock {
        session: session(&invocation, context, ttl),
        lost: false,
        name,
        program,
        environment: invocation.environment,
        stage: LockStage::Begin,
    };
    Ok(Machine::Lock(Box::new(lock)))
}

impl Lock {
    /// Whether it holds its shell: it has the lock, or waits for others.
    pub(super) const fn holds(&self) -> bool {
        match &self.stage {
            LockStage::Ask(mutex) => mutex.waits(),
            LockStage::Hold(_) => true,
            LockStage::Begin | LockStage::Show(..) | LockStage::Run(_) | LockStage::Unlock(..) => {
                false
            }
        }
    }

    pub(super) fn step(mut self, context: &mut JobContext, event: &Event) -> Next {
        match self.session.step(context, event).map_err(failed)? {
            Some(SessionEvent::Began(lease)) => {
                self.stage = LockStage::Ask(Mutex::lock(context, &self.name, lease));
                return Ok(Machine::Lock(Box::new(self)));
            }
            Some(SessionEvent::Lost) => self.lost = true,
            None => {}
        }
        match &mut self.stage {
            LockStage::Ask(mutex) => {
                let step = mutex.step(context, event);
                self.asked(context, step)?;
            }
            LockStage::Show(mutex, call) => {
                let answer = concurrency::answer(event, *call).map_err(failed)?;
                if let Some(api::Response::Range(answer)) = answer {
                    if answer.kvs.is_empty() {
                        return Err(failed("lock lost on init"));
                    }
                    context.out(context.printer.get(answer, false)?);
                    self.stage = LockStage::Hold(mutex.clone());
                }
            }
            LockStage::Begin | LockStage::Hold(_) => {}
            LockStage::Run(mutex) => {
                if let Event::Ended { status, end } = event {
                    let end = end.clone().map_err(|text| Failure::new(*status, text));
                    self.stage = LockStage::Unlock(mutex.unlock(context), end);
                }
            }
            LockStage::Unlock(call, end) => match concurrency::answer(event, *call) {
                Ok(None) => {}
                Ok(Some(_)) => return end.clone().map(|()| over(context)),
                Err(error) => return Err(end.clone().err().unwrap_or_else(|| failed(error))),
            },
        }
        if self.lost && matches!(self.stage, LockStage::Hold(_)) {
            return Err(failed("session expired"));
        }
        Ok(Machine::Lock(Box::new(self)))
    }

    /// SIGINT or SIGTERM: whatever it has it gives back.
    pub(super) fn signal(mut self, context: &mut JobContext, signal: Signal) -> Next {
        match &mut self.stage {
            // Its handler is not there yet.
            LockStage::Begin => return Err(Failure::silent(signal.exit_code())),
            LockStage::Ask(mutex) => {
                mutex.cancel(context).map_err(failed)?;
            }
            LockStage::Show(..) => return Err(failed(concurrency::CANCELED)),
            LockStage::Hold(mutex) => self.stage = LockStage::Unlock(mutex.unlock(context), Ok(())),
            // Its program hears of it too, and ends.
            LockStage::Run(_) | LockStage::Unlock(..) => {}
        }
        Ok(Machine::Lock(Box::new(self)))
    }

    /// A step towards the lock: once it is there, the program runs or the key is shown.
    fn asked(
        &mut self,
        context: &mut JobContext,
        step: StepResult<api::ResponseHeader>,
    ) -> Result<(), Failure> {
        let (Some(header), LockStage::Ask(mutex)) = (step.map_err(failed)?, &self.stage) else {
            return Ok(());
        };
        if self.program.is_empty() {
            let range = api::RangeRequest {
                key: mutex.key().clone(),
                ..api::RangeRequest::default()
            };
            let call = context.call(api::Request::Range(range), Micros::MAX);
            self.stage = LockStage::Show(mutex.clone(), call);
            return Ok(());
        }
        let key = String::from_utf8_lossy(mutex.key()).into_owned();
        let revision = header.revision.to_string();
        let own = [("ETCD_LOCK_KEY", key), ("ETCD_LOCK_REV", revision)];
        let mut environment: Vec<_> = own.map(|(name, value)| (name.to_owned(), value)).into();
        environment.append(&mut self.environment);
        self.stage = match context.run(&self.program, &environment) {
            Some((status, end)) => {
                let end = end.map_err(|text| Failure::new(status, text));
                LockStage::Unlock(mutex.unlock(context), end)
            }
            None => LockStage::Run(mutex.clone()),
        };
        Ok(())
    }
}
