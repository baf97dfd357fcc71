//! Channel operations: make, send, receive, close and `select`.

use std::{collections::VecDeque, sync::Arc};

use super::{
    Machine, StopReason,
    memory::{Chan, HeapObject, MAX_LIVE_VALUES, Waiter, size_error},
    value::Value,
};

impl Machine {
    pub(super) fn exec_make_channel(&mut self, zero_constant: usize) -> Result<(), StopReason> {
        let size = self.pop().as_int();
        if size < 0 || size as usize > MAX_LIVE_VALUES {
            return Err(StopReason::RuntimeError(size_error("makechan: size", size)));
        }
        self.collect_garbage_if_needed()?;
        let zero = self.code.constants[zero_constant].clone();
        let chan = Chan {
            capacity: size as usize,
            zero,
            ..Chan::default()
        };
        let chan = self.memory.alloc_object(HeapObject::Chan(chan));
        self.push(Value::Chan(chan));
        Ok(())
    }

    pub(super) fn exec_close(&mut self) -> Result<(), StopReason> {
        let Value::Chan(chan) = self.pop() else {
            return Err(StopReason::RuntimeError("close of nil channel".to_owned()));
        };
        self.close_channel(chan)
    }

    pub(super) fn exec_send(&mut self) -> Result<(), StopReason> {
        let (value, chan) = (self.pop(), self.pop());
        self.select(vec![(chan, Some(value))], false, ChannelResults::Nothing)
    }

    pub(super) fn exec_receive(&mut self, comma_ok: bool) -> Result<(), StopReason> {
        let chan = self.pop();
        let results = if comma_ok {
            ChannelResults::ValueAndOk
        } else {
            ChannelResults::Value
        };
        self.select(vec![(chan, None)], false, results)
    }

    pub(super) fn exec_select(
        &mut self,
        case_count: usize,
        has_default: bool,
    ) -> Result<(), StopReason> {
        let cases = self.pop_many(case_count * 3);
        let case = |values: &[Value]| {
            (
                values[0].clone(),
                values[2].is_true().then(|| values[1].clone()),
            )
        };
        let cases = cases.chunks(3).map(case).collect();
        self.select(cases, has_default, ChannelResults::ValueOkAndCase)
    }

    /// Runs a `select` over channel operations, executing one case that is ready. If no case is
    /// ready, takes the default case or blocks the goroutine. Each case is a channel and the value
    /// to send, or `None` to receive.
    fn select(
        &mut self,
        cases: Vec<(Value, Option<Value>)>,
        has_default: bool,
        results: ChannelResults,
    ) -> Result<(), StopReason> {
        let count = cases.len() as u64;
        // Start at a random case, because Go may pick any case that is ready.
        let first = if count > 1 {
            self.next_random() % count
        } else {
            0
        };
        for nth in 0..count {
            let case = (first + nth) % count;
            let (chan, sent) = &cases[case as usize];
            let Value::Chan(chan) = chan else {
                continue;
            };
            let outcome = match sent {
                Some(value) => self.try_send(*chan, value)?.then_some((Value::Nil, false)),
                None => self.try_receive(*chan),
            };
            if let Some(received) = outcome {
                self.push_channel_result(results, received, case as u32);
                return Ok(());
            }
        }
        if has_default {
            self.push_channel_result(results, (Value::Nil, false), count as u32);
            return Ok(());
        }
        self.current.wait_generation += 1;
        let single = count == 1 && !matches!(results, ChannelResults::ValueOkAndCase);
        self.current.wait_reason = Some(match &cases[..] {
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
                goroutine_id: self.current.id,
                wait_generation: self.current.wait_generation,
                case: case as u32,
                value: sent.unwrap_or(Value::Int(results as i64)),
            };
            let chan = self.memory.chan_mut(chan);
            if sends {
                chan.senders.push_back(waiter);
            } else {
                chan.receivers.push_back(waiter);
            }
        }
        self.current.channel_results = results as u8;
        Err(StopReason::Blocked)
    }

    fn push_channel_result(
        &mut self,
        results: ChannelResults,
        (value, ok): (Value, bool),
        case: u32,
    ) {
        let stack = &mut self.current.stack;
        results.push(stack, value, ok, case);
    }

    /// Removes and returns the first goroutine in a channel's wait queue that is still blocked
    /// there. Earlier entries, whose goroutines have already been woken, are discarded.
    fn pop_live_waiter(&mut self, waiters: &mut VecDeque<Waiter>) -> Option<Waiter> {
        while let Some(waiter) = waiters.pop_front() {
            let goroutine = self.goroutines.get(&waiter.goroutine_id);
            if goroutine.is_some_and(|routine| {
                routine.wait_generation == waiter.wait_generation && routine.wait_reason.is_some()
            }) {
                return Some(waiter);
            }
        }
        None
    }

    /// Pushes the result of a completed channel operation onto the waiting goroutine's stack, and
    /// wakes the goroutine.
    fn resume_waiter(&mut self, waiter: &Waiter, value: Value, ok: bool) {
        if let Some(routine) = self.goroutines.get_mut(&waiter.goroutine_id) {
            let routine = Arc::make_mut(routine);
            let results = ChannelResults::ALL[routine.channel_results as usize];
            results.push(&mut routine.stack, value, ok, waiter.case);
        }
        self.wake(waiter.goroutine_id);
    }

    fn try_send(&mut self, chan: u32, value: &Value) -> Result<bool, StopReason> {
        if self.memory.chan_mut(chan).closed {
            return Err(StopReason::RuntimeError(
                "send on closed channel".to_owned(),
            ));
        }
        let mut receivers = std::mem::take(&mut self.memory.chan_mut(chan).receivers);
        let waiter = self.pop_live_waiter(&mut receivers);
        self.memory.chan_mut(chan).receivers = receivers;
        if let Some(waiter) = waiter {
            self.resume_waiter(&waiter, value.clone(), true);
            return Ok(true);
        }
        let channel = self.memory.chan_mut(chan);
        let has_capacity = channel.buffer.len() < channel.capacity;
        if has_capacity {
            channel.buffer.push_back(value.clone());
        }
        Ok(has_capacity)
    }

    fn try_receive(&mut self, chan: u32) -> Option<(Value, bool)> {
        let mut senders = std::mem::take(&mut self.memory.chan_mut(chan).senders);
        let buffered = self.memory.chan_mut(chan).buffer.pop_front();
        let waiter = self.pop_live_waiter(&mut senders);
        self.memory.chan_mut(chan).senders = senders;
        let mut received = buffered;
        if let Some(waiter) = waiter {
            let value = waiter.value.clone();
            if received.is_some() {
                self.memory.chan_mut(chan).buffer.push_back(value);
            } else {
                received = Some(value);
            }
            self.resume_waiter(&waiter, Value::Nil, false);
        }
        if let Some(value) = received {
            return Some((value, true));
        }
        let channel = self.memory.chan_mut(chan);
        channel.closed.then(|| (channel.zero.clone(), false))
    }

    fn close_channel(&mut self, chan: u32) -> Result<(), StopReason> {
        let channel = self.memory.chan_mut(chan);
        if std::mem::replace(&mut channel.closed, true) {
            return Err(StopReason::RuntimeError(
                "close of closed channel".to_owned(),
            ));
        }
        let zero = channel.zero.clone();
        let mut receivers = std::mem::take(&mut channel.receivers);
        let mut senders = std::mem::take(&mut channel.senders);
        while let Some(waiter) = self.pop_live_waiter(&mut receivers) {
            self.resume_waiter(&waiter, zero.clone(), false);
        }
        while let Some(waiter) = self.pop_live_waiter(&mut senders) {
            // The blocked sender panics when it resumes.
            if let Some(routine) = self.goroutines.get_mut(&waiter.goroutine_id) {
                Arc::make_mut(routine).send_channel_closed = true;
            }
            self.wake(waiter.goroutine_id);
        }
        Ok(())
    }
}

/// The values that a channel operation pushes onto the stack when it completes.
#[derive(Clone, Copy, Debug)]
enum ChannelResults {
    Nothing,
    Value,
    ValueAndOk,
    ValueOkAndCase,
}

impl ChannelResults {
    const ALL: [Self; 4] = [
        Self::Nothing,
        Self::Value,
        Self::ValueAndOk,
        Self::ValueOkAndCase,
    ];

    fn push(self, stack: &mut Vec<Value>, value: Value, ok: bool, case: u32) {
        if !matches!(self, Self::Nothing) {
            stack.push(value);
        }
        if matches!(self, Self::ValueAndOk | Self::ValueOkAndCase) {
            stack.push(Value::Bool(ok));
        }
        if matches!(self, Self::ValueOkAndCase) {
            stack.push(Value::Int(case.into()));
        }
    }
}
