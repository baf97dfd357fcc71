//! The interpreter loop, and the instructions for variables, arithmetic, jumps and calls.

use std::sync::Arc;

use super::{
    Machine, StopReason,
    code::{Instruction, Math, Opcode, Order, TypeKind},
    math,
    memory::{HeapObject, MAX_LIVE_VALUES},
    native::to_interface_value,
    value::{Closure, Pointer, Value},
};

/// The number of instructions after which a goroutine is preempted at its next line of user code.
const PREEMPT_AFTER_INSTRUCTIONS: u64 = 50_000;
/// The number of instructions after which a goroutine is preempted even in the middle of a line.
const FORCE_PREEMPT_AFTER_INSTRUCTIONS: u64 = 5_000_000;

/// The maximum nesting depth of interface values and closures within one value.
const MAX_NESTING_DEPTH: u32 = 1_000;

const NIL_PANIC_MESSAGE: &str = "panic called with nil argument";

pub(super) const NIL_DEREFERENCE_MESSAGE: &str =
    "runtime error: invalid memory address or nil pointer dereference";

impl Machine {
    /// Runs the current goroutine until it stops, and subtracts the executed instructions from
    /// `budget`. Returns `None` if the goroutine was preempted.
    pub(super) fn run_current_goroutine(&mut self, budget: &mut u64) -> Option<StopReason> {
        if std::mem::take(&mut self.current.must_exit) {
            if let Some(stop) = self.raise_panics(Err(StopReason::Panic(Value::Nil))) {
                return Some(stop);
            }
        } else if std::mem::take(&mut self.current.send_channel_closed) {
            let error = StopReason::RuntimeError("send on closed channel".to_owned());
            if let Some(stop) = self.raise_panics(Err(error)) {
                return Some(stop);
            }
        }
        for executed in 0_u64.. {
            let frame = self
                .current
                .frames
                .last_mut()
                .expect("a running goroutine has a frame");
            let function = &self.code.functions[frame.function as usize];
            let op = function.steps[frame.next_instruction as usize];
            // Prefer to preempt between lines of user code, so that library calls appear atomic.
            if executed >= PREEMPT_AFTER_INSTRUCTIONS
                && (op.what == Opcode::Line || executed >= FORCE_PREEMPT_AFTER_INSTRUCTIONS)
            {
                return None;
            }
            *budget = budget.saturating_sub(1);
            frame.next_instruction += 1;
            let result = self.exec_instruction(op);
            if result.is_err()
                && let Some(stop) = self.raise_panics(result)
            {
                return Some(stop);
            }
        }
        None
    }

    /// Turns a panic or runtime error in `result` into a Go panic in the current goroutine. Returns
    /// any other stop reason, or `None` if the goroutine can keep running.
    fn raise_panics(&mut self, mut result: Result<(), StopReason>) -> Option<StopReason> {
        while let Err(stop) = result {
            result = match stop {
                StopReason::Panic(value) => self.start_panic(value),
                StopReason::RuntimeError(message) => {
                    self.start_panic(to_interface_value(self.code.fault, Value::text(&message)))
                }
                stop => return Some(stop),
            };
        }
        None
    }

    /// Starts a line of user code and advances the virtual clock, or pauses if the breakpoint is
    /// here.
    fn begin_line(&mut self) -> Result<(), StopReason> {
        if self.is_at_breakpoint() {
            let frame = self
                .current
                .frames
                .last_mut()
                .expect("a line executes inside a frame");
            frame.next_instruction -= 1;
            return Err(StopReason::Breakpoint);
        }
        self.batch.lines += 1;
        self.clock += super::NANOS_PER_LINE;
        Ok(())
    }

    fn frame_base(&self) -> usize {
        self.current.frames.last().map_or(0, |frame| frame.base)
    }

    /// Executes one instruction. The function is inlined because it is the interpreter's hot path.
    /// The most common opcodes are handled in place, and the others in methods.
    #[inline(always)]
    fn exec_instruction(&mut self, op: Instruction) -> Result<(), StopReason> {
        let Instruction { what, a, b } = op;
        match what {
            Opcode::Line => return self.begin_line(),
            Opcode::Constant => self.push(self.code.constants[a as usize].clone()),
            Opcode::Local => {
                let value = self.current.stack[self.frame_base() + a as usize].clone();
                self.push(value);
            }
            Opcode::Set => {
                let (value, slot) = (self.pop(), self.frame_base() + a as usize);
                self.current.stack[slot] = value;
            }
            Opcode::Drop => drop(self.pop()),
            Opcode::Twice => {
                let value = self.current.stack.last().cloned().unwrap_or_default();
                self.push(value);
            }
            Opcode::Jump => self.jump(a),
            Opcode::JumpIf => {
                if self.pop().is_true() {
                    self.jump(a);
                }
            }
            Opcode::JumpUnless => {
                if !self.pop().is_true() {
                    self.jump(a);
                }
            }
            Opcode::Math => {
                let (right, left) = (self.pop(), self.pop());
                let (math, kind) = (Math::ALL[a as usize], TypeKind::ALL[b as usize]);
                let value = math::apply_binary_op(math, kind, &left, &right)?;
                if let Value::Text(text) = &value {
                    self.memory.record_allocation(text.len() / 16);
                    self.collect_garbage_if_needed()?;
                }
                self.push(value);
            }
            Opcode::Compare => {
                let (right, left) = (self.pop(), self.pop());
                let (order, kind) = (Order::ALL[a as usize], TypeKind::ALL[b as usize]);
                self.push(Value::Bool(math::compare(order, kind, &left, &right)));
            }
            Opcode::Same => {
                let (right, left) = (self.pop(), self.pop());
                let same = self.values_equal(&left, &right)?;
                self.push(Value::Bool(same));
            }
            Opcode::Not => {
                let value = !self.pop().is_true();
                self.push(Value::Bool(value));
            }
            Opcode::Number => {
                let value = math::convert_number(
                    TypeKind::ALL[a as usize],
                    TypeKind::ALL[b as usize],
                    &self.pop(),
                );
                self.push(value);
            }

            // Allocation, loads and stores.
            Opcode::New => return self.exec_new(),
            Opcode::Global => self.push(Value::Pointer(Pointer::to_slot(self.globals[a as usize]))),
            Opcode::Load => return self.exec_load(),
            Opcode::Store => return self.exec_store(),
            Opcode::Assign => return self.exec_assign(a as usize),
            Opcode::Group => self.exec_composite_literal(a as usize),
            Opcode::List => return self.exec_slice_literal(a as usize),
            Opcode::MakeMap => return self.exec_make_map(0),
            Opcode::Table => return self.exec_make_map(a as usize),
            Opcode::SetKey => return self.exec_map_insert(),

            // Composite values: see `composite.rs`.
            Opcode::Field => return self.exec_field(a as usize),
            Opcode::FieldAt => return self.exec_field_pointer(a),
            Opcode::Element => return self.exec_element(),
            Opcode::ElementAt => return self.exec_element_pointer(),
            Opcode::Part => return self.exec_slice_expression(a),
            Opcode::Length => self.exec_len(),
            Opcode::Capacity => self.exec_cap(),
            Opcode::ToText => self.exec_to_string(a == 1),
            Opcode::ToArray => return self.exec_to_array(a as usize),
            Opcode::FromText => return self.exec_from_string(a == 0, b == 1),
            Opcode::Wrap => return self.exec_to_interface(a),
            Opcode::Lookup => return self.exec_map_lookup(a as usize, b == 1),
            Opcode::Delete => return self.exec_delete(),
            Opcode::Clear => self.exec_clear(a as usize),
            Opcode::MakeSlice => return self.make_slice(a, b == 1),
            Opcode::Append => return self.exec_append(a as usize, b),
            Opcode::AppendAll => return self.exec_append_all(b),
            Opcode::CopyInto => self.exec_copy(),
            Opcode::Unwrap | Opcode::Fits => return self.exec_type_assertion(what, a, b),

            // `range` loops: see `range_loop.rs`.
            Opcode::Each => self.exec_range_start(),
            Opcode::Next => return self.exec_range_next(a, b as usize),

            // Closures, calls, returns and panics.
            Opcode::Function => self.exec_function_value(a),
            Opcode::Closure => return self.exec_closure(a, b as usize),
            Opcode::Method => return self.exec_method_value(a),
            Opcode::CallKnown => return self.exec_direct_call(a),
            Opcode::Call => return self.exec_call(a as usize),
            Opcode::CallMethod => return self.exec_method_call(a, b as usize),
            Opcode::Native => return self.native(a, b as usize),
            Opcode::Go | Opcode::Defer => return self.exec_go_or_defer(what, a),
            Opcode::Undefer => self.exec_cancel_defer(a as usize),
            Opcode::Return => return self.exec_return(),
            Opcode::Panic => return self.exec_panic(),
            Opcode::Recover => self.exec_recover(),

            // Channels: see `channel.rs`.
            Opcode::MakeChan => return self.exec_make_channel(a as usize),
            Opcode::Close => return self.exec_close(),
            Opcode::Send => return self.exec_send(),
            Opcode::Receive => return self.exec_receive(a == 1),
            Opcode::Select => return self.exec_select(a as usize, b == 1),
        }
        Ok(())
    }

    fn jump(&mut self, step: u32) {
        if let Some(frame) = self.current.frames.last_mut() {
            frame.next_instruction = step;
        }
    }

    fn exec_new(&mut self) -> Result<(), StopReason> {
        self.collect_garbage_if_needed()?;
        let value = self.pop();
        let pointer = self.memory.alloc_value(value);
        self.push(Value::Pointer(pointer));
        Ok(())
    }

    fn exec_load(&mut self) -> Result<(), StopReason> {
        let Value::Pointer(pointer) = self.pop() else {
            return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned()));
        };
        let value = self.memory.get(&pointer).clone();
        self.push(value);
        Ok(())
    }

    fn exec_store(&mut self) -> Result<(), StopReason> {
        let (value, target) = (self.pop(), self.pop());
        self.store_to_target(&target, value)
    }

    fn exec_assign(&mut self, count: usize) -> Result<(), StopReason> {
        let values = self.pop_many(count);
        let targets = self.pop_many(count);
        for (target, value) in targets.iter().zip(values) {
            self.store_to_target(target, value)?;
        }
        Ok(())
    }

    /// Pops `count` values and pushes a struct or array that contains them.
    fn exec_composite_literal(&mut self, count: usize) {
        let values = self.pop_many(count);
        self.push(Value::Group(Arc::new(values)));
    }

    fn exec_slice_literal(&mut self, count: usize) -> Result<(), StopReason> {
        self.collect_garbage_if_needed()?;
        let values = self.pop_many(count);
        let slice = self
            .memory
            .alloc_partial_slice(values, count as u32, self.new_certainty());
        self.push(Value::Slice(slice));
        Ok(())
    }

    /// Pops `entry_count` key-value pairs and pushes a new map that contains them.
    fn exec_make_map(&mut self, entry_count: usize) -> Result<(), StopReason> {
        self.collect_garbage_if_needed()?;
        let values = self.pop_many(entry_count * 2);
        let map = self
            .memory
            .alloc_object(HeapObject::Map(std::collections::BTreeMap::new()));
        for pair in values.chunks(2) {
            self.set_map_entry(&Value::Map(map), pair[0].clone(), pair[1].clone())?;
        }
        self.push(Value::Map(map));
        Ok(())
    }

    fn exec_map_insert(&mut self) -> Result<(), StopReason> {
        let (value, key, map) = (self.pop(), self.pop(), self.pop());
        self.set_map_entry(&map, key, value)
    }

    /// Stores a value in an assignment target. `place` encodes the target as one of: a pointer, a
    /// (map, key) pair, a local variable's index, or a bool, which means the blank identifier `_`.
    fn store_to_target(&mut self, place: &Value, value: Value) -> Result<(), StopReason> {
        match place {
            Value::Pointer(pointer) => *self.memory.get_mut(pointer) = value,
            Value::Group(pair) => return self.set_map_entry(&pair[0], pair[1].clone(), value),
            Value::Int(variable) => {
                let place = self.frame_base() + *variable as usize;
                self.current.stack[place] = value;
            }
            Value::Bool(_) => {}
            _ => return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned())),
        }
        Ok(())
    }

    fn set_map_entry(&mut self, map: &Value, key: Value, value: Value) -> Result<(), StopReason> {
        let Value::Map(map) = map else {
            return Err(StopReason::RuntimeError(
                "assignment to entry in nil map".to_owned(),
            ));
        };
        let key = self.normalize_map_key(key)?;
        self.memory.map_mut(*map).insert(key, value);
        Ok(())
    }

    /// Runs the garbage collector if enough has been allocated. Fails with a fatal error if the
    /// program still holds too many values.
    pub(super) fn collect_garbage_if_needed(&mut self) -> Result<(), StopReason> {
        if !self.memory.needs_gc() {
            return Ok(());
        }
        let globals = self.globals.as_slice();
        let (current, goroutines, parked) = (&self.current, &self.goroutines, &self.parked);
        let fits = self.memory.collect_garbage(|visit| {
            for global in globals {
                visit(&Value::Pointer(Pointer::to_slot(*global)));
            }
            for goroutine in goroutines.values().map(AsRef::as_ref).chain([current]) {
                goroutine.stack.iter().for_each(&mut *visit);
                goroutine
                    .panics
                    .iter()
                    .for_each(|panic| visit(&panic.value));
                for (closure, arguments) in
                    goroutine.frames.iter().flat_map(|frame| &frame.deferred)
                {
                    closure
                        .captured
                        .iter()
                        .chain(arguments)
                        .for_each(&mut *visit);
                }
            }
            parked.keys().for_each(&mut *visit);
        });
        if fits {
            return Ok(());
        }
        let millions = MAX_LIVE_VALUES / 1_000_000;
        let message = format!("out of memory: more than {millions} million live values");
        Err(StopReason::Fatal(message))
    }

    fn exec_function_value(&mut self, function: u32) {
        let closure = Closure::new(function, Vec::new());
        self.push(Value::Func(Arc::new(closure)));
    }

    fn exec_closure(&mut self, function: u32, capture_count: usize) -> Result<(), StopReason> {
        let captured = self.pop_many(capture_count);
        self.push_with_nesting_check(Value::Func(Arc::new(Closure::new(function, captured))))
    }

    fn exec_method_value(&mut self, name: u32) -> Result<(), StopReason> {
        let receiver = self.pop();
        let (function, value) = self.resolve_method(&receiver, name)?;
        let closure = Closure::new(function, vec![value]);
        self.push_with_nesting_check(Value::Func(Arc::new(closure)))
    }

    fn exec_direct_call(&mut self, function: u32) -> Result<(), StopReason> {
        let count = self.code.functions[function as usize].parameters;
        self.enter_function(function, count as usize)
    }

    fn exec_call(&mut self, argument_count: usize) -> Result<(), StopReason> {
        let slot = self.current.stack.len() - 1 - argument_count;
        let Value::Func(function) = self.current.stack.remove(slot) else {
            return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned()));
        };
        self.enter_closure(&function, argument_count)
    }

    fn exec_method_call(&mut self, name: u32, argument_count: usize) -> Result<(), StopReason> {
        let slot = self.current.stack.len() - 1 - argument_count;
        let receiver = std::mem::take(&mut self.current.stack[slot]);
        let (function, value) = self.resolve_method(&receiver, name)?;
        self.current.stack[slot] = value;
        self.enter_function(function, argument_count + 1)
    }

    fn exec_cancel_defer(&mut self, variable: usize) {
        let Value::Func(function) = &self.current.stack[self.frame_base() + variable] else {
            return;
        };
        let frame = self
            .current
            .frames
            .last_mut()
            .expect("`defer` executes inside a frame");
        let last = frame
            .deferred
            .iter()
            .rposition(|deferred_call| Arc::ptr_eq(&deferred_call.0, function));
        last.map(|last| frame.deferred.remove(last));
    }

    fn exec_return(&mut self) -> Result<(), StopReason> {
        if let Some(frame) = self.current.frames.last_mut() {
            frame.exit_state = super::goroutine::FrameExit::Returning;
        }
        self.leave_function()
    }

    fn exec_panic(&mut self) -> Result<(), StopReason> {
        Err(match self.pop() {
            Value::Nil => StopReason::RuntimeError(NIL_PANIC_MESSAGE.to_owned()),
            value => StopReason::Panic(value),
        })
    }

    fn exec_recover(&mut self) {
        let value = self.recover();
        self.push(value);
    }

    /// Executes a `go` or `defer` statement whose function value and `count` arguments are on the
    /// stack.
    fn exec_go_or_defer(&mut self, what: Opcode, count: u32) -> Result<(), StopReason> {
        let arguments = self.pop_many(count as usize);
        let Value::Func(function) = self.pop() else {
            let message = if what == Opcode::Go {
                "go of nil func value"
            } else {
                NIL_DEREFERENCE_MESSAGE
            };
            return Err(StopReason::RuntimeError(message.to_owned()));
        };
        if what == Opcode::Defer {
            let frame = self
                .current
                .frames
                .last_mut()
                .expect("`defer` executes inside a frame");
            frame.deferred.push((function, arguments));
            return Ok(());
        }
        if self.goroutines.len() >= super::MAX_GOROUTINES {
            let limit = super::MAX_GOROUTINES;
            return Err(StopReason::Fatal(format!(
                "more than {limit} goroutines at once"
            )));
        }
        self.spawn(&function, arguments);
        Ok(())
    }

    /// Pushes a value that contains other values. Fails with a fatal error if it is nested too
    /// deeply.
    pub(super) fn push_with_nesting_check(&mut self, value: Value) -> Result<(), StopReason> {
        if value.nesting_depth() > MAX_NESTING_DEPTH {
            let message = format!("value is nested more than {MAX_NESTING_DEPTH} levels deep");
            return Err(StopReason::Fatal(message));
        }
        self.push(value);
        Ok(())
    }

    /// Looks up a method of an interface value. Returns the index of the function and the unwrapped
    /// receiver.
    fn resolve_method(&self, receiver: &Value, name: u32) -> Result<(u32, Value), StopReason> {
        let Value::Any(any) = receiver else {
            return Err(StopReason::RuntimeError(NIL_DEREFERENCE_MESSAGE.to_owned()));
        };
        let methods = &self.code.types[any.0 as usize].methods;
        let found = methods.iter().find(|method| method.0 == name);
        let function = found
            .expect("the type checker verified that the type has this method")
            .1;
        Ok((function, any.1.clone()))
    }
}
