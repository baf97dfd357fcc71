//! Goroutines: their stacks, and what happens when a function ends or panics.

use std::sync::Arc;

use super::{
    Machine, Stop,
    value::{Closure, Value},
};

/// A function that runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Frame {
    pub(super) function: u32,
    pub(super) step: u32,
    /// Where its variables begin on the stack.
    pub(super) base: usize,
    /// What is left to do when it ends.
    pub(super) deferred: Vec<(Arc<Closure>, Vec<Value>)>,
    pub(super) ends: Ends,
    /// Whether it runs because the one below it ends.
    pub(super) is_deferred: bool,
}

/// How a function ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Ends {
    #[default]
    No,
    Returns,
    Panics,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Panic {
    pub(super) value: Value,
    pub(super) recovered: bool,
    /// The place among the frames of the function that it ends now.
    at: usize,
    /// The functions that ran and their steps, the last one first.
    pub(super) place: Vec<(u32, u32)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Routine {
    pub(super) number: u32,
    /// The visitor's line that it was begun for.
    pub(super) line: u32,
    pub(super) stack: Vec<Value>,
    pub(super) frames: Vec<Frame>,
    pub(super) panics: Vec<Panic>,
    /// How often it has waited: who wakes it says for which wait.
    pub(super) waits: u32,
    /// What it waits for, in Go's words; none if it runs.
    pub(super) waiting: Option<&'static str>,
    /// What it wants left on its stack when the wait ends.
    pub(super) wanted: u8,
    /// Whether its channel was closed while it waited to send.
    pub(super) broken: bool,
}

/// How deep functions may call each other.
const FRAMES_MAX: usize = 10_000;

/// Whether a panic's value stands in the program, or the runtime's own words, and so is the same
/// each time; what has a number in it was made for the occasion.
fn is_written(value: &Value) -> bool {
    match value {
        Value::Text(text) => !text.iter().any(u8::is_ascii_digit),
        _ => false,
    }
}

impl Machine {
    pub(super) fn pop(&mut self) -> Value {
        self.now.stack.pop().unwrap_or_default()
    }

    pub(super) fn push(&mut self, value: Value) {
        self.now.stack.push(value);
    }

    pub(super) fn take(&mut self, count: usize) -> Vec<Value> {
        let from = self.now.stack.len() - count;
        self.now.stack.split_off(from)
    }

    /// Enters a function whose last `count` arguments are on the stack.
    pub(super) fn enter(&mut self, closure: &Closure, count: usize) -> Result<(), Stop> {
        if !closure.given.is_empty() {
            let from = self.now.stack.len() - count;
            self.now
                .stack
                .splice(from..from, closure.given.iter().cloned());
        }
        self.enter_known(closure.function, count + closure.given.len())
    }

    pub(super) fn enter_known(&mut self, function: u32, count: usize) -> Result<(), Stop> {
        if self.now.frames.len() == FRAMES_MAX {
            return Err(Stop::Fatal("stack overflow".to_owned()));
        }
        let variables = self.code.functions[function as usize].variables as usize;
        let base = self.now.stack.len() - count;
        self.now.stack.resize(base + variables, Value::Nil);
        self.now.frames.push(Frame {
            function,
            base,
            ..Frame::default()
        });
        Ok(())
    }

    /// Ends the function on top, or does the next thing that it deferred.
    pub(super) fn leave(&mut self) -> Result<(), Stop> {
        let top = self.now.frames.len() - 1;
        let frame = &mut self.now.frames[top];
        if let Some((closure, arguments)) = frame.deferred.pop() {
            let count = arguments.len();
            self.now.stack.extend(arguments);
            self.enter(&closure, count)?;
            self.now.frames[top + 1].is_deferred = true;
            return Ok(());
        }
        if frame.ends == Ends::Panics {
            return self.unwind();
        }
        let (base, function) = (frame.base, frame.function);
        let is_deferred = frame.is_deferred;
        let results = &self.code.functions[function as usize].results;
        let mut value = |(variable, apart): &(u32, bool)| match std::mem::take(
            &mut self.now.stack[base + *variable as usize],
        ) {
            Value::Pointer(pointer) if *apart => self.memory.get(&pointer).clone(),
            value => value,
        };
        // Most functions have one result, which needs no list.
        let (one, all) = match results.as_slice() {
            [one] => (Some(value(one)), Vec::new()),
            all => (None, all.iter().map(value).collect()),
        };
        self.now.stack.truncate(base);
        self.now.frames.pop();
        if is_deferred {
            // Its results are nobody's; the one below goes on ending.
            return self.go_on_ending();
        }
        if self.now.frames.is_empty() {
            return Err(Stop::Over);
        }
        self.now.stack.extend(one);
        self.now.stack.extend(all);
        Ok(())
    }

    fn go_on_ending(&mut self) -> Result<(), Stop> {
        let recovered = self.now.panics.last().is_some_and(|panic| panic.recovered);
        let frame = self.now.frames.last_mut().expect("something deferred it");
        if frame.ends == Ends::Panics && recovered {
            frame.ends = Ends::Returns;
            // Those that it took the place of are over, too.
            let at = self.now.frames.len() - 1;
            self.now.panics.retain(|panic| panic.at < at);
        }
        self.leave()
    }

    /// Begins to panic.
    pub(super) fn panic(&mut self, value: Value) -> Result<(), Stop> {
        let frames = self.now.frames.iter().rev();
        self.now.panics.push(Panic {
            value,
            recovered: false,
            at: self.now.frames.len() - 1,
            place: frames.map(|frame| (frame.function, frame.step)).collect(),
        });
        let frame = self.now.frames.last_mut().expect("a function panics");
        frame.ends = Ends::Panics;
        self.leave()
    }

    /// Takes a function that panics off the stack; the one below panics now.
    fn unwind(&mut self) -> Result<(), Stop> {
        let gone = self.now.frames.pop().expect("it panics");
        self.now.stack.truncate(gone.base);
        let at = self.now.frames.len();
        let Some(frame) = self.now.frames.last_mut() else {
            return self.crash();
        };
        frame.ends = Ends::Panics;
        if let Some(panic) = self.now.panics.last_mut() {
            panic.at = at - 1;
        }
        self.leave()
    }

    /// Nobody recovered: the program tells it and ends; or only its goroutine does, if that wanted
    /// to.
    fn crash(&mut self) -> Result<(), Stop> {
        let mut panics = std::mem::take(&mut self.now.panics);
        if panics.last().is_none_or(|panic| panic.value == Value::Nil) {
            return Err(self.end_of_routine());
        }
        panics.retain(|panic| panic.value != Value::Nil);
        let place = panics.last().map_or(&[][..], |panic| &panic.place);
        let place = self.place(place);
        // Whether each was recovered from, and whether the next one says the same once more.
        let mark = |(nth, panic): (usize, &Panic)| {
            let again = panics
                .get(nth + 1)
                .is_some_and(|next| match (&panic.value, &next.value) {
                    (Value::Any(one), Value::Any(two)) => {
                        Arc::ptr_eq(one, two) || one == two && is_written(&one.1)
                    }
                    _ => false,
                });
            Value::Int(i64::from(panic.recovered) + 2 * i64::from(again))
        };
        let marks: Vec<Value> = panics.iter().enumerate().map(mark).collect();
        let values = panics.into_iter().map(|panic| panic.value).collect();
        for all in [values, marks] {
            let all = self.memory.slice(all);
            self.push(all);
        }
        self.push(Value::Int(self.now.number.into()));
        self.push(Value::text(&place));
        self.enter_known(self.code.crash, 4)
    }

    /// The first goroutine is the program: that goes on until nobody else can.
    fn end_of_routine(&mut self) -> Stop {
        if self.now.number > 1 {
            return Stop::Over;
        }
        self.now.waiting = Some(super::EXITED);
        Stop::Waits
    }

    /// The program's own functions that ran, with their lines, as Go lists them.
    fn place(&self, frames: &[(u32, u32)]) -> String {
        let one = |(function, step): &(u32, u32)| {
            let function = &self.code.functions[*function as usize];
            let line = super::look::line_at(function, *step)?;
            Some(format!(
                "{}(...)\n\t{}:{line}\n",
                function.name, self.words[0]
            ))
        };
        frames.iter().filter_map(one).collect()
    }

    /// What the panic was given that the function below stopped at; nil if there is none.
    pub(super) fn recover(&mut self) -> Value {
        let [.., below, own] = self.now.frames.as_slice() else {
            return Value::Nil;
        };
        if !own.is_deferred || below.ends != Ends::Panics {
            return Value::Nil;
        }
        match self.now.panics.last_mut() {
            Some(panic) if !panic.recovered && panic.value != Value::Nil => {
                panic.recovered = true;
                panic.value.clone()
            }
            _ => Value::Nil,
        }
    }
}
