//! Channels: who sends, who receives, who waits.

use std::{collections::VecDeque, sync::Arc};

use super::{
    Machine, Stop,
    code::{Do, Op},
    memory::{Chan, ROOM_MAX, Thing, Waiter},
    value::Value,
};

impl Machine {
    pub(super) fn channel_step(&mut self, op: Op) -> Result<(), Stop> {
        let Op { what, a, b } = op;
        match what {
            Do::MakeChan => {
                let size = self.pop().int();
                if size < 0 || size as usize > ROOM_MAX {
                    return Err(Stop::Fault("makechan: size out of range".to_owned()));
                }
                self.make_room()?;
                let zero = self.code.constants[a as usize].clone();
                let chan = Chan {
                    size: size as usize,
                    zero,
                    ..Chan::default()
                };
                let chan = self.memory.add(Thing::Chan(chan));
                self.push(Value::Chan(chan));
                Ok(())
            }
            Do::Close => {
                let Value::Chan(chan) = self.pop() else {
                    return Err(Stop::Fault("close of nil channel".to_owned()));
                };
                self.close(chan)
            }
            Do::Send => {
                let (value, chan) = (self.pop(), self.pop());
                self.select(vec![(chan, Some(value))], false, Wanted::Nothing)
            }
            Do::Receive => {
                let chan = self.pop();
                let wanted = if a == 1 { Wanted::Both } else { Wanted::Value };
                self.select(vec![(chan, None)], false, wanted)
            }
            Do::Select => {
                let cases = self.take(a as usize * 3);
                let case = |values: &[Value]| {
                    (
                        values[0].clone(),
                        values[2].truth().then(|| values[1].clone()),
                    )
                };
                let cases = cases.chunks(3).map(case).collect();
                self.select(cases, b == 1, Wanted::All)
            }
            _ => unreachable!("{what:?} is done elsewhere"),
        }
    }

    /// Does the first case that can be done, or waits for one.
    fn select(
        &mut self,
        cases: Vec<(Value, Option<Value>)>,
        has_default: bool,
        wanted: Wanted,
    ) -> Result<(), Stop> {
        let count = cases.len() as u64;
        // Where several can, any may be the one.
        let first = if count > 1 { self.random() % count } else { 0 };
        for nth in 0..count {
            let case = (first + nth) % count;
            let (chan, sent) = &cases[case as usize];
            let Value::Chan(chan) = chan else {
                continue;
            };
            let done = match sent {
                Some(value) => self.send(*chan, value)?.then_some((Value::Nil, false)),
                None => self.receive(*chan),
            };
            if let Some(given) = done {
                self.give(wanted, given, case as u32);
                return Ok(());
            }
        }
        if has_default {
            self.give(wanted, (Value::Nil, false), count as u32);
            return Ok(());
        }
        self.now.waits += 1;
        let single = count == 1 && !matches!(wanted, Wanted::All);
        self.now.waiting = Some(match &cases[..] {
            [] => "select (no cases)",
            [(Value::Chan(_), Some(_))] if single => "chan send",
            [(Value::Chan(_), None)] if single => "chan receive",
            [(_, Some(_))] if single => "chan send (nil chan)",
            [(_, None)] if single => "chan receive (nil chan)",
            _ => "select",
        });
        for (case, (chan, sent)) in cases.into_iter().enumerate() {
            let Value::Chan(chan) = chan else {
                continue;
            };
            let sends = sent.is_some();
            let waiter = Waiter {
                routine: self.now.number,
                wait: self.now.waits,
                case: case as u32,
                value: sent.unwrap_or(Value::Int(wanted as i64)),
            };
            let chan = self.memory.chan(chan);
            if sends {
                chan.senders.push_back(waiter);
            } else {
                chan.receivers.push_back(waiter);
            }
        }
        self.now.wanted = wanted as u8;
        Err(Stop::Waits)
    }

    fn give(&mut self, wanted: Wanted, (value, there): (Value, bool), case: u32) {
        let stack = &mut self.now.stack;
        wanted.push(stack, value, there, case);
    }

    /// The next one in a row that still waits.
    fn waiter(&mut self, waiters: &mut VecDeque<Waiter>) -> Option<Waiter> {
        while let Some(waiter) = waiters.pop_front() {
            let waits = self.routines.get(&waiter.routine);
            if waits
                .is_some_and(|routine| routine.waits == waiter.wait && routine.waiting.is_some())
            {
                return Some(waiter);
            }
        }
        None
    }

    /// Ends a wait at a channel.
    fn answer(&mut self, waiter: &Waiter, value: Value, there: bool) {
        if let Some(routine) = self.routines.get_mut(&waiter.routine) {
            let routine = Arc::make_mut(routine);
            let wanted = Wanted::ALL[routine.wanted as usize];
            wanted.push(&mut routine.stack, value, there, waiter.case);
        }
        self.wake(waiter.routine);
    }

    fn send(&mut self, chan: u32, value: &Value) -> Result<bool, Stop> {
        if self.memory.chan(chan).closed {
            return Err(Stop::Fault("send on closed channel".to_owned()));
        }
        let mut receivers = std::mem::take(&mut self.memory.chan(chan).receivers);
        let waiter = self.waiter(&mut receivers);
        self.memory.chan(chan).receivers = receivers;
        if let Some(waiter) = waiter {
            self.answer(&waiter, value.clone(), true);
            return Ok(true);
        }
        let memory = self.memory.chan(chan);
        let room = memory.held.len() < memory.size;
        if room {
            memory.held.push_back(value.clone());
        }
        Ok(room)
    }

    fn receive(&mut self, chan: u32) -> Option<(Value, bool)> {
        let mut senders = std::mem::take(&mut self.memory.chan(chan).senders);
        let held = self.memory.chan(chan).held.pop_front();
        let waiter = self.waiter(&mut senders);
        self.memory.chan(chan).senders = senders;
        let mut found = held;
        if let Some(waiter) = waiter {
            let value = waiter.value.clone();
            if found.is_some() {
                self.memory.chan(chan).held.push_back(value);
            } else {
                found = Some(value);
            }
            self.answer(&waiter, Value::Nil, false);
        }
        if let Some(value) = found {
            return Some((value, true));
        }
        let memory = self.memory.chan(chan);
        memory.closed.then(|| (memory.zero.clone(), false))
    }

    fn close(&mut self, chan: u32) -> Result<(), Stop> {
        let memory = self.memory.chan(chan);
        if std::mem::replace(&mut memory.closed, true) {
            return Err(Stop::Fault("close of closed channel".to_owned()));
        }
        let zero = memory.zero.clone();
        let mut receivers = std::mem::take(&mut memory.receivers);
        let mut senders = std::mem::take(&mut memory.senders);
        while let Some(waiter) = self.waiter(&mut receivers) {
            self.answer(&waiter, zero.clone(), false);
        }
        while let Some(waiter) = self.waiter(&mut senders) {
            // It panics once it goes on.
            if let Some(routine) = self.routines.get_mut(&waiter.routine) {
                Arc::make_mut(routine).broken = true;
            }
            self.wake(waiter.routine);
        }
        Ok(())
    }
}

/// What is left on the stack after a channel was used.
#[derive(Clone, Copy, Debug)]
enum Wanted {
    Nothing,
    Value,
    Both,
    All,
}

impl Wanted {
    const ALL: [Self; 4] = [Self::Nothing, Self::Value, Self::Both, Self::All];

    fn push(self, stack: &mut Vec<Value>, value: Value, there: bool, case: u32) {
        if !matches!(self, Self::Nothing) {
            stack.push(value);
        }
        if matches!(self, Self::Both | Self::All) {
            stack.push(Value::Bool(there));
        }
        if matches!(self, Self::All) {
            stack.push(Value::Int(case.into()));
        }
    }
}
