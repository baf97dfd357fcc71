//! Inspects a program between two source lines, like a debugger: the position of each goroutine and
//! the values of its variables. Inspection consumes a copy of the machine, so the real program is
//! unaffected.

use super::{
    Machine, StopReason,
    code::{Function, Opcode, Type, TypeKind},
    goroutine::{Frame, Goroutine},
    value::Value,
};

/// The point at which the debugger pauses a Go program. Execution pauses once the current
/// `run_batch` call has executed `lines` source lines. If `at` is set, execution continues from
/// there to the first line that satisfies `at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Breakpoint {
    pub lines: u32,
    /// An optional (goroutine ID, maximum call depth). If set, execution pauses only while that
    /// goroutine is running at or below that call depth. Once the goroutine has exited, execution
    /// may pause anywhere.
    pub at: Option<(u32, u32)>,
}

/// The state of a program's goroutines at a breakpoint.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DebugSnapshot {
    /// The number of source lines that the `run_batch` call had executed when the snapshot was
    /// taken.
    pub lines: u32,
    /// Whether the breakpoint was reached. If not, the snapshot shows the state at the end of the
    /// `run_batch` call.
    pub reached: bool,
    pub routines: Vec<GoroutineSnapshot>,
}

/// The state of a goroutine that has user code on its call stack.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GoroutineSnapshot {
    pub number: u32,
    /// The wait reason as Go prints it, such as `chan receive`. It is empty if the goroutine is
    /// runnable.
    pub waits: String,
    /// The depth of the call stack, including library functions.
    pub depth: u32,
    /// The name and current line of each user function on the call stack, innermost first.
    pub places: Vec<(String, u32)>,
    /// The variables in scope in the innermost user function.
    pub values: Vec<VariableSnapshot>,
}

/// A variable with its formatted value and the line that declares it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VariableSnapshot {
    pub line: u32,
    pub name: String,
    pub text: String,
}

/// The maximum number of goroutines in a snapshot.
const MAX_SNAPSHOT_GOROUTINES: usize = 50;
/// The maximum length of a formatted value, in characters.
const MAX_VALUE_CHARS: usize = 1_000;
/// The number of nesting levels of a value that are formatted. Deeper levels appear as an ellipsis.
const MAX_VALUE_DEPTH: u32 = 5;

/// Returns the source line of the instruction just before index `step`. For a frame's next
/// instruction index, this is the line that the frame last executed. Returns `None` for library
/// functions, which have no line table.
pub(super) fn source_line_before_instruction(function: &Function, step: u32) -> Option<u32> {
    let entries_before = function.lines.partition_point(|(begin, _)| *begin < step);
    let entry = function.lines.get(entries_before.saturating_sub(1))?;
    Some(entry.1)
}

impl Machine {
    /// Returns whether execution should pause before the line that is about to start.
    pub(super) fn is_at_breakpoint(&self) -> bool {
        let Some(breakpoint) = self
            .breakpoint
            .filter(|breakpoint| self.batch.lines >= breakpoint.lines)
        else {
            return false;
        };
        if !self
            .current
            .frames
            .last()
            .is_some_and(|frame| self.is_shown(frame))
        {
            return false;
        }
        if !self.breakpoint_lines.is_empty()
            && !self.breakpoint_lines.contains(&self.current_user_line())
        {
            return false;
        }
        breakpoint.at.is_none_or(|(goroutine_id, depth)| {
            let is_alive =
                self.current.id == goroutine_id || self.goroutines.contains_key(&goroutine_id);
            let is_match =
                self.current.id == goroutine_id && self.current.frames.len() <= depth as usize;
            is_match || !is_alive
        })
    }

    /// Runs the next batch up to the breakpoint, and returns a snapshot of the goroutines there.
    pub fn inspect_at(mut self, breakpoint: Breakpoint) -> DebugSnapshot {
        self.breakpoint = Some(breakpoint);
        let lines = self.run_batch().lines;
        let snapshots = self
            .goroutines
            .values()
            .filter_map(|goroutine| self.snapshot_goroutine(goroutine));
        DebugSnapshot {
            lines,
            reached: self.breakpoint.is_none(),
            routines: snapshots.take(MAX_SNAPSHOT_GOROUTINES).collect(),
        }
    }

    /// Restricts the next [`Self::inspect_at`] to these source lines.
    pub fn pause_only_at(&mut self, source_lines: &[u32]) {
        self.breakpoint_lines = source_lines.to_vec();
    }

    /// Returns the current line of the innermost user function. If there is none, returns the user
    /// line that started this goroutine, or 0.
    pub(super) fn current_user_line(&self) -> u32 {
        let mut frames = self
            .current
            .frames
            .iter()
            .rev()
            .filter(|frame| self.is_shown(frame));
        let line = frames.find_map(|frame| {
            source_line_before_instruction(self.frame_function(frame), frame.next_instruction)
        });
        line.unwrap_or(self.current.spawn_line)
    }

    /// Implements `func caller(n) (function, line)`: returns the name and current line of the nth
    /// user function on the call stack, innermost first. The line is 0 if there is no such
    /// function.
    pub(super) fn native_caller(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let user_frame = |frame: &Frame| {
            let function = self.frame_function(frame);
            Some((
                function.name.clone(),
                source_line_before_instruction(function, frame.next_instruction)?,
            ))
        };
        let mut frames = self.current.frames.iter().rev().filter_map(user_frame);
        let found = frames
            .nth(arguments[0].as_int() as usize)
            .unwrap_or_default();
        self.push(Value::text(&found.0));
        self.push(Value::Int(found.1.into()));
        Ok(())
    }

    /// Captures the state of a goroutine. Returns `None` if it has no user code on its call stack.
    fn snapshot_goroutine(&self, goroutine: &Goroutine) -> Option<GoroutineSnapshot> {
        let is_user_frame = |frame: &&Frame| self.is_shown(frame);
        let frames: Vec<&Frame> = goroutine
            .frames
            .iter()
            .rev()
            .filter(is_user_frame)
            .collect();
        let innermost = *frames.first()?;
        let location = |frame: &&Frame| {
            let function = self.frame_function(frame);
            // A runnable goroutine's top frame may be about to start a new line, so show that line.
            // Callers stay on the line of their call.
            let starts_line = function.steps.get(frame.next_instruction as usize);
            let starts_line = starts_line.is_some_and(|op| op.what == Opcode::Line);
            let is_top = std::ptr::eq(*frame, goroutine.frames.last().unwrap_or(frame));
            let ahead = u32::from(is_top && starts_line && goroutine.wait_reason.is_none());
            Some((
                function.name.clone(),
                source_line_before_instruction(function, frame.next_instruction + ahead)?,
            ))
        };
        Some(GoroutineSnapshot {
            number: goroutine.id,
            waits: goroutine.wait_reason.unwrap_or_default().to_owned(),
            depth: goroutine.frames.len() as u32,
            places: frames.iter().filter_map(location).collect(),
            values: self.variables_in_scope(goroutine, innermost),
        })
    }

    /// Whether the running function is the user's, and not the library's.
    pub(super) fn is_in_user_code(&self) -> bool {
        let frame = self.current.frames.last();
        frame.is_some_and(|frame| !self.frame_function(frame).lines.is_empty())
    }

    /// Whether a frame's lines are those of the program or fragment that is running.
    fn is_shown(&self, frame: &Frame) -> bool {
        let function = self.frame_function(frame);
        !function.lines.is_empty() && function.source == self.fragment.max(1)
    }

    pub(super) fn frame_function(&self, frame: &Frame) -> &Function {
        &self.code.functions[frame.function as usize]
    }

    /// Returns the variables in scope at the frame's current instruction, with their formatted
    /// values.
    fn variables_in_scope(&self, goroutine: &Goroutine, frame: &Frame) -> Vec<VariableSnapshot> {
        let all = self.frame_function(frame).named.iter();
        // A caller is still at its call, which may be the last instruction of a block.
        let is_caller = goroutine
            .frames
            .last()
            .is_some_and(|top| !std::ptr::eq(top, frame));
        let step = frame.next_instruction.saturating_sub(is_caller.into());
        let in_scope = all.filter(|variable| (variable.steps.0..variable.steps.1).contains(&step));
        let snapshots = in_scope.filter_map(|variable| {
            let mut value = goroutine.stack.get(frame.base + variable.slot as usize)?;
            if variable.apart {
                let Value::Pointer(pointer) = value else {
                    return None;
                };
                value = self.memory.get(pointer);
            }
            let mut text = String::new();
            self.write_value(variable.ty, value, MAX_VALUE_DEPTH, &mut text);
            if text.chars().count() > MAX_VALUE_CHARS {
                text = text
                    .chars()
                    .take(MAX_VALUE_CHARS - 1)
                    .chain(['…'])
                    .collect();
            }
            Some(VariableSnapshot {
                line: variable.line,
                name: variable.name.clone(),
                text,
            })
        });
        snapshots.collect()
    }

    /// Writes a value much as `%+v` does, but omits struct fields that have their zero value.
    fn write_value(&self, ty: u32, value: &Value, depth: u32, out: &mut String) {
        let ty = &self.code.types[ty as usize];
        if out.len() > MAX_VALUE_CHARS * 4 || depth == 0 {
            return out.push('…');
        }
        match value {
            Value::Nil => out.push_str("nil"),
            Value::Any(any) => match self.guess_go_error_message(&any.1, any.0) {
                Some(text) => out.push_str(&format!("{text:?}")),
                None => self.write_value(any.0, &any.1, depth, out),
            },
            Value::Int(value) if ty.name == "time.Duration" => {
                out.push_str(&format_duration(*value));
            }
            Value::Int(value) if ty.shape.width_and_signedness() == (64, false) => {
                out.push_str(&value.cast_unsigned().to_string());
            }
            Value::Int(value) => out.push_str(&value.to_string()),
            Value::Bool(value) => out.push_str(&value.to_string()),
            Value::Float(_) => out.push_str(&value.as_float().to_string()),
            Value::Text(text) => out.push_str(&format!("{:?}", String::from_utf8_lossy(text))),
            Value::Func(_) => out.push_str("func"),
            Value::Chan(_) => out.push_str(&ty.name),
            Value::Pointer(pointer) => {
                out.push('&');
                self.write_value(ty.element, self.memory.get(pointer), depth, out);
            }
            Value::Slice(slice)
                if self.code.types[ty.element as usize].shape == TypeKind::Uint8 =>
            {
                let text = self.slice_to_bytes(slice);
                out.push_str(&format!("{:?}", String::from_utf8_lossy(&text)));
            }
            Value::Slice(slice) => {
                let all = self
                    .memory
                    .elements(slice)
                    .iter()
                    .map(|element| (None, element));
                self.write_elements(ty.element, all, depth, out);
            }
            Value::Map(map) => {
                out.push_str("map");
                let all = self.memory.map(*map).iter();
                let all = all.map(|(key, value)| (Some((ty.key, key)), value));
                self.write_elements(ty.element, all, depth, out);
            }
            Value::Group(all) if ty.shape == TypeKind::Struct => {
                self.write_struct(ty, all, depth, out);
            }
            Value::Group(all) => {
                self.write_elements(
                    ty.element,
                    all.iter().map(|value| (None, value)),
                    depth,
                    out,
                );
            }
        }
    }

    fn write_elements<'a>(
        &self,
        element: u32,
        entries: impl Iterator<Item = (Option<(u32, &'a Value)>, &'a Value)>,
        depth: u32,
        out: &mut String,
    ) {
        out.push('[');
        for (index, (key, value)) in entries.enumerate() {
            if index > 0 {
                out.push(' ');
            }
            if out.len() > MAX_VALUE_CHARS * 4 {
                out.push('…');
                break;
            }
            if let Some((ty, key)) = key {
                self.write_value(ty, key, depth - 1, out);
                out.push(':');
            }
            self.write_value(element, value, depth - 1, out);
        }
        out.push(']');
    }

    fn write_struct(&self, ty: &Type, fields: &[Value], depth: u32, out: &mut String) {
        let is_internal = |field: &super::code::Field| {
            let shape = self.code.types[field.ty as usize].shape;
            matches!(shape, TypeKind::Func | TypeKind::Chan)
                || (field.embedded && shape == TypeKind::Interface)
        };
        // The internals of library types such as clients and contexts aren't useful, so show only
        // the type name.
        if !ty.name.starts_with("main.") && ty.fields.iter().any(is_internal) {
            return out.push_str(&ty.name);
        }
        out.push('{');
        let mut first = true;
        let is_library = !ty.name.starts_with("main.") && ty.name.contains('.');
        let has_exported = ty
            .fields
            .iter()
            .any(|field| field.name.starts_with(char::is_uppercase));
        let mut fields: Vec<_> = ty.fields.iter().zip(fields).collect();
        // What a response is about comes before its header, and the header's revision before its IDs.
        fields.sort_by_key(|(field, _)| {
            is_library
                && (field.name.ends_with("Header")
                    || ["ClusterId", "MemberId"].contains(&field.name.as_str()))
        });
        for (field, value) in fields {
            let zero = self.code.types[field.ty as usize].zero;
            let is_hidden =
                is_library && has_exported && !field.name.starts_with(char::is_uppercase);
            if *value == self.code.constants[zero as usize]
                || field.name.starts_with("XXX")
                || is_hidden
            {
                continue;
            }
            if !std::mem::take(&mut first) {
                out.push(' ');
            }
            out.push_str(&field.name);
            out.push(':');
            self.write_value(field.ty, value, depth - 1, out);
        }
        out.push('}');
    }

    /// Guesses the message of a Go error value without calling its `Error` method. Uses the value
    /// itself if it is a string, or else its first string field. Returns `None` if the type is not
    /// an error or has no such string.
    fn guess_go_error_message(&self, value: &Value, ty: u32) -> Option<String> {
        let names = &self.code.names;
        let mut methods = self.code.types[ty as usize].methods.iter();
        if !methods.any(|method| names[method.0 as usize].starts_with("Error(")) {
            return None;
        }
        let value = match value {
            Value::Pointer(pointer) => self.memory.get(pointer),
            value => value,
        };
        let text = match value {
            Value::Text(text) => Some(text),
            Value::Group(all) => all.iter().find_map(|value| match value {
                Value::Text(text) => Some(text),
                _ => None,
            }),
            _ => None,
        };
        text.map(|bytes| String::from_utf8_lossy(bytes).into_owned())
    }
}

/// Formats nanoseconds in the largest unit, up to seconds, that gives a whole number.
fn format_duration(nanos: i64) -> String {
    let units = [(1_000_000_000, "s"), (1_000_000, "ms"), (1_000, "µs")];
    let unit = units.iter().find(|unit| nanos % unit.0 == 0 && nanos != 0);
    let (size, name) = unit
        .copied()
        .unwrap_or((1, if nanos == 0 { "s" } else { "ns" }));
    format!("{}{name}", nanos / size)
}
