//! Goroutines and their call stacks: entering and leaving functions, deferred calls, panics and
//! `recover`.

use std::sync::Arc;

use super::{
    Machine, StopReason,
    value::{Closure, Value},
};

/// The stack frame of one function call.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Frame {
    pub(super) function: u32,
    pub(super) next_instruction: u32,
    /// The index of the frame's first local variable on the value stack.
    pub(super) base: usize,
    /// The deferred calls with their arguments, in the order they were deferred.
    pub(super) deferred: Vec<(Arc<Closure>, Vec<Value>)>,
    pub(super) exit_state: FrameExit,
    /// Whether this frame is a deferred call made by the frame below it.
    pub(super) is_deferred: bool,
}

/// Whether a frame is still running its body, returning, or unwinding from a panic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum FrameExit {
    #[default]
    Running,
    Returning,
    Panicking,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Panic {
    pub(super) value: Value,
    pub(super) recovered: bool,
    /// The index of the frame that this panic is currently unwinding.
    frame_index: usize,
    /// The function and instruction index of each frame when the panic started, innermost first.
    pub(super) stack_trace: Vec<(u32, u32)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Goroutine {
    pub(super) id: u32,
    /// The line of user code that started this goroutine, or 0 if there is none.
    pub(super) spawn_line: u32,
    pub(super) stack: Vec<Value>,
    pub(super) frames: Vec<Frame>,
    pub(super) panics: Vec<Panic>,
    /// The number of times the goroutine has blocked. A wake-up carries this number, so stale
    /// wake-ups can be ignored.
    pub(super) wait_generation: u32,
    /// The wait reason as Go prints it, or `None` if the goroutine is runnable.
    pub(super) wait_reason: Option<&'static str>,
    /// Which values to push onto this goroutine's stack when its blocked channel operation
    /// completes, stored as a `ChannelResults` discriminant.
    pub(super) channel_results: u8,
    /// Whether the channel was closed while the goroutine was blocked sending on it.
    pub(super) send_channel_closed: bool,
    /// The time at which its latest sleep ends, in nanoseconds since the Unix epoch.
    pub(super) wakes_at: i64,
    /// The number of the fragment that it belongs to.
    pub(super) fragment: u32,
    pub(super) is_started_by_user: bool,
    /// Whether it has to unwind its stack, as after `runtime.Goexit`.
    pub(super) must_exit: bool,
}

impl Goroutine {
    pub(super) fn is_sleeping(&self) -> bool {
        self.wait_reason == Some("sleep")
    }
}

/// The maximum depth of a goroutine's call stack.
const MAX_CALL_DEPTH: usize = 10_000;

/// Guesses whether a panic value is a string constant from the program or the runtime. A string
/// that contains a digit is assumed to have been formatted at run time.
fn is_likely_string_constant(value: &Value) -> bool {
    match value {
        Value::Text(text) => !text.iter().any(u8::is_ascii_digit),
        _ => false,
    }
}

impl Machine {
    pub(super) fn pop(&mut self) -> Value {
        self.current.stack.pop().unwrap_or_default()
    }

    pub(super) fn push(&mut self, value: Value) {
        self.current.stack.push(value);
    }

    pub(super) fn pop_many(&mut self, count: usize) -> Vec<Value> {
        let from = self.current.stack.len() - count;
        self.current.stack.split_off(from)
    }

    /// Calls a closure whose `count` arguments are on the stack. Its captured values are inserted
    /// before the arguments.
    pub(super) fn enter_closure(
        &mut self,
        closure: &Closure,
        count: usize,
    ) -> Result<(), StopReason> {
        if !closure.captured.is_empty() {
            let from = self.current.stack.len() - count;
            self.current
                .stack
                .splice(from..from, closure.captured.iter().cloned());
        }
        self.enter_function(closure.function, count + closure.captured.len())
    }

    pub(super) fn enter_function(&mut self, function: u32, count: usize) -> Result<(), StopReason> {
        if self.current.frames.len() == MAX_CALL_DEPTH {
            let message = format!("stack overflow: more than {MAX_CALL_DEPTH} nested calls");
            return Err(StopReason::Fatal(message));
        }
        let variables = self.code.functions[function as usize].variables as usize;
        let base = self.current.stack.len() - count;
        self.current.stack.resize(base + variables, Value::Nil);
        self.current.frames.push(Frame {
            function,
            base,
            ..Frame::default()
        });
        Ok(())
    }

    /// Starts the top frame's next deferred call. If none is left, returns from the frame or
    /// continues unwinding the panic.
    pub(super) fn leave_function(&mut self) -> Result<(), StopReason> {
        let top = self.current.frames.len() - 1;
        let frame = &mut self.current.frames[top];
        if let Some((closure, arguments)) = frame.deferred.pop() {
            let count = arguments.len();
            self.current.stack.extend(arguments);
            self.enter_closure(&closure, count)?;
            self.current.frames[top + 1].is_deferred = true;
            return Ok(());
        }
        if frame.exit_state == FrameExit::Panicking {
            return self.unwind_frame();
        }
        let (base, function) = (frame.base, frame.function);
        let is_deferred = frame.is_deferred;
        let results = &self.code.functions[function as usize].results;
        let mut value = |(variable, is_boxed): &(u32, bool)| match std::mem::take(
            &mut self.current.stack[base + *variable as usize],
        ) {
            Value::Pointer(pointer) if *is_boxed => self.memory.get(&pointer).clone(),
            value => value,
        };
        // Avoid allocating a vector for the common case of one result.
        let (one, all) = match results.as_slice() {
            [one] => (Some(value(one)), Vec::new()),
            all => (None, all.iter().map(value).collect()),
        };
        self.current.stack.truncate(base);
        self.current.frames.pop();
        if is_deferred {
            // The results of a deferred call are discarded, and the frame that deferred it
            // continues to exit.
            return self.resume_after_deferred_call();
        }
        if self.current.frames.is_empty() {
            return Err(StopReason::Finished);
        }
        self.current.stack.extend(one);
        self.current.stack.extend(all);
        Ok(())
    }

    fn resume_after_deferred_call(&mut self) -> Result<(), StopReason> {
        let recovered = self
            .current
            .panics
            .last()
            .is_some_and(|panic| panic.recovered);
        let frame = self
            .current
            .frames
            .last_mut()
            .expect("a deferred call has the deferring frame below it");
        if frame.exit_state == FrameExit::Panicking && recovered {
            frame.exit_state = FrameExit::Returning;
            // Earlier panics that the recovered one superseded end too.
            let top = self.current.frames.len() - 1;
            self.current.panics.retain(|panic| panic.frame_index < top);
        }
        self.leave_function()
    }

    /// Starts a panic in the current frame, beginning with that frame's deferred calls.
    pub(super) fn start_panic(&mut self, value: Value) -> Result<(), StopReason> {
        let frames = self.current.frames.iter().rev();
        self.current.panics.push(Panic {
            value,
            recovered: false,
            frame_index: self.current.frames.len() - 1,
            stack_trace: frames
                .map(|frame| (frame.function, frame.next_instruction))
                .collect(),
        });
        let frame = self
            .current
            .frames
            .last_mut()
            .expect("a panic starts inside a function");
        frame.exit_state = FrameExit::Panicking;
        self.leave_function()
    }

    /// Pops a panicking frame and propagates the panic to its caller.
    fn unwind_frame(&mut self) -> Result<(), StopReason> {
        let unwound = self
            .current
            .frames
            .pop()
            .expect("the panicking frame is on the stack");
        self.current.stack.truncate(unwound.base);
        let depth = self.current.frames.len();
        let Some(frame) = self.current.frames.last_mut() else {
            return self.handle_unrecovered_panic();
        };
        frame.exit_state = FrameExit::Panicking;
        if let Some(panic) = self.current.panics.last_mut() {
            panic.frame_index = depth - 1;
        }
        self.leave_function()
    }

    /// Handles a panic that has unwound the whole stack, by calling the runtime function that
    /// prints the panic and exits the program. If the unwinding came from `runtime.Goexit`, only
    /// the goroutine ends.
    fn handle_unrecovered_panic(&mut self) -> Result<(), StopReason> {
        let mut panics = std::mem::take(&mut self.current.panics);
        if panics.last().is_none_or(|panic| panic.value == Value::Nil) {
            return Err(self.finish_goexit());
        }
        panics.retain(|panic| panic.value != Value::Nil);
        let trace = panics.last().map_or(&[][..], |panic| &panic.stack_trace);
        let trace = self.format_stack_trace(trace);
        // For each panic, bit 0 means it was recovered, and bit 1 means the next panic has the same
        // value.
        let flags_of = |(nth, panic): (usize, &Panic)| {
            let is_repanic =
                panics
                    .get(nth + 1)
                    .is_some_and(|next| match (&panic.value, &next.value) {
                        (Value::Any(current), Value::Any(following)) => {
                            Arc::ptr_eq(current, following)
                                || current == following && is_likely_string_constant(&current.1)
                        }
                        _ => false,
                    });
            Value::Int(i64::from(panic.recovered) + 2 * i64::from(is_repanic))
        };
        let flags: Vec<Value> = panics.iter().enumerate().map(flags_of).collect();
        let values = panics.into_iter().map(|panic| panic.value).collect();
        for all in [values, flags] {
            let all = self.memory.alloc_slice(all);
            self.push(all);
        }
        self.push(Value::Int(self.reported_id(self.current.id).into()));
        self.push(Value::text(&trace));
        self.enter_function(self.code.crash, 4)
    }

    /// Ends the current goroutine after `runtime.Goexit`. The main goroutine blocks forever
    /// instead, so that the other goroutines keep running.
    fn finish_goexit(&mut self) -> StopReason {
        if self.current.id > 1 {
            return StopReason::Finished;
        }
        self.current.wait_reason = Some(super::MAIN_EXITED_WAIT_REASON);
        StopReason::Blocked
    }

    /// Formats the frames that belong to user code as a Go stack trace, with file names and lines.
    fn format_stack_trace(&self, frames: &[(u32, u32)]) -> String {
        let format_frame = |(function, step): &(u32, u32)| {
            let function = &self.code.functions[*function as usize];
            let line = super::inspect::source_line_before_instruction(function, *step)?;
            let file = self
                .code
                .sources
                .get(function.source.checked_sub(1)? as usize)?;
            Some(format!("{}(...)\n\t{file}:{line}\n", function.name))
        };
        frames.iter().filter_map(format_frame).collect()
    }

    /// Implements Go's `recover`: stops the current panic and returns its value. Returns nil unless
    /// the current function is a deferred call of a panicking frame.
    pub(super) fn recover(&mut self) -> Value {
        let [.., below, own] = self.current.frames.as_slice() else {
            return Value::Nil;
        };
        if !own.is_deferred || below.exit_state != FrameExit::Panicking {
            return Value::Nil;
        }
        match self.current.panics.last_mut() {
            Some(panic) if !panic.recovered && panic.value != Value::Nil => {
                panic.recovered = true;
                panic.value.clone()
            }
            _ => Value::Nil,
        }
    }
}
