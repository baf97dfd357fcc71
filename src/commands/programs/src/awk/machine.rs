//! The stack machine that executes a compiled awk program. It suspends when an instruction needs
//! input that hasn't arrived yet.

use std::sync::Arc;

use bytes::Bytes;

use super::{
    ast::Redirection,
    instructions::{Instruction, Program, Variable},
    records::{RecordReader, Separator},
    streams::Streams,
    value::{Array, Key, Value},
};
use crate::{Work, numbers::Double, text::Regex};

/// The maximum number of instructions executed for one record, `BEGIN` or `END`. This stops
/// infinite loops.
const STEPS_MAX: usize = 5_000_000;

/// The maximum depth of nested function calls.
const CALL_DEPTH_MAX: usize = 10_000;

/// The maximum length of a string in bytes.
const STRING_BYTES_MAX: usize = 32 << 20;

/// The index of awk's `NF` (number of fields) variable in `Machine::globals`. This and the
/// following constants match the order of `GLOBALS`.
pub(super) const NF: usize = 0;
pub(super) const NR: usize = 1;
pub(super) const FNR: usize = 2;
pub(super) const FS: usize = 3;
pub(super) const OFS: usize = 4;
pub(super) const ORS: usize = 5;
pub(super) const RS: usize = 6;
pub(super) const SUBSEP: usize = 7;
pub(super) const CONVFMT: usize = 8;
pub(super) const OFMT: usize = 9;
pub(super) const RSTART: usize = 10;
pub(super) const RLENGTH: usize = 11;
pub(super) const FILENAME: usize = 12;
pub(super) const FPAT: usize = 13;
pub(super) const RT: usize = 14;
pub(super) const ERRNO: usize = 15;

/// The reason that `Machine::run` returned.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum StopReason {
    Done,
    /// `getline` needs input that hasn't arrived yet.
    NeedsInput,
    NextFile,
    Exit(Option<u8>),
}

pub(super) type AwkResult<T> = Result<T, String>;

/// An active function call: its return address and the stack sizes to restore when it returns.
#[derive(Clone, Debug, PartialEq, Eq)]
struct CallFrame {
    return_address: usize,
    locals_len: usize,
    heap_len: usize,
    stack_len: usize,
    iterations_len: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Machine {
    pub(super) pc: usize,
    pub(super) stack: Vec<Value>,
    /// The global scalar variables. Arrays are stored in `heap`, with the global arrays first.
    pub(super) globals: Vec<Value>,
    pub(super) heap: Vec<Array>,
    global_array_count: usize,
    /// The parameters and local variables of all active function calls.
    locals: Vec<Value>,
    calls: Vec<CallFrame>,
    /// The remaining keys of each active `for (key in array)` loop, in reverse order.
    iterations: Vec<Vec<Key>>,
    active_ranges: Vec<bool>,
    /// The text of the current record, `$0`. `None` after a field is assigned, until the text is
    /// rebuilt from `fields`.
    pub(super) record: Option<Bytes>,
    pub(super) fields: Option<Vec<Value>>,
    /// The separator that splits the current record into fields.
    pub(super) field_separator: Separator,
    steps_left: usize,
    /// A limit that has changed a result, until it is passed on to `Work`.
    pub(super) reached_limit: Option<crate::Limit>,
    /// The most recent regexes that were compiled from strings at run time.
    regex_cache: Vec<(Bytes, Arc<Regex>)>,
    pub(super) rng: units::Rng,
    pub(super) seed: Double,
}

impl Machine {
    pub(super) fn new(program: &Program) -> Self {
        Self {
            pc: 0,
            stack: Vec::new(),
            globals: vec![Value::Uninitialized; program.globals.len().max(ERRNO + 1)],
            heap: vec![Array::new(); program.arrays.len().max(3)],
            global_array_count: program.arrays.len().max(3),
            locals: Vec::new(),
            calls: Vec::new(),
            iterations: Vec::new(),
            active_ranges: vec![false; program.range_count],
            record: Some(Bytes::new()),
            fields: Some(Vec::new()),
            field_separator: Separator::default(),
            steps_left: 0,
            reached_limit: None,
            regex_cache: Vec::new(),
            rng: units::Rng::new(0),
            seed: Double::ZERO,
        }
    }

    /// Resets the stacks and the step budget to run the `BEGIN`, main or `END` code at `address`.
    pub(super) fn start_at(&mut self, address: usize) {
        self.pc = address;
        self.stack.clear();
        self.locals.clear();
        self.calls.clear();
        self.iterations.clear();
        self.heap.truncate(self.global_array_count);
        self.steps_left = STEPS_MAX;
    }

    pub(super) fn pop(&mut self) -> Value {
        self.stack.pop().unwrap_or_default()
    }

    pub(super) fn convfmt(&self) -> Bytes {
        self.globals[CONVFMT].to_text(b"%.6g")
    }

    /// Converts a value to a string, formatting numbers with `CONVFMT`.
    pub(super) fn to_text(&self, value: &Value) -> Bytes {
        match value {
            Value::Text(text) | Value::StrNum(text) => text.clone(),
            other => other.to_text(&self.convfmt()),
        }
    }

    pub(super) fn pop_text(&mut self) -> Bytes {
        let value = self.pop();
        self.to_text(&value)
    }

    /// Deducts the cost of processing a string of `bytes` bytes from the instruction budget that
    /// stops infinite loops. Fails if the string exceeds `STRING_BYTES_MAX`.
    pub(super) fn charge_steps_for_bytes(&mut self, bytes: usize) -> AwkResult<()> {
        if bytes > STRING_BYTES_MAX {
            return Err("fatal: string is too long (the limit is 32 MiB)".to_owned());
        }
        self.steps_left = self.steps_left.saturating_sub(bytes / 64);
        Ok(())
    }

    /// Returns the regex for a regex literal, or compiles and caches one from a string.
    pub(super) fn compile_regex_value(&mut self, value: &Value) -> AwkResult<Arc<Regex>> {
        if let Value::Pattern(regex) = value {
            return Ok(Arc::clone(regex));
        }
        let text = self.to_text(value);
        if let Some(known) = self.regex_cache.iter().find(|pattern| pattern.0 == text) {
            return Ok(Arc::clone(&known.1));
        }
        let regex = Arc::new(super::patterns::compile_regex(&text)?);
        if self.regex_cache.len() >= 16 {
            self.regex_cache.remove(0);
        }
        self.regex_cache.push((text, Arc::clone(&regex)));
        Ok(regex)
    }

    pub(super) fn run(
        &mut self,
        program: &Program,
        work: &mut Work<'_>,
        records: &mut RecordReader,
        streams: &mut Streams,
    ) -> AwkResult<StopReason> {
        while let Some(instruction) = program.instructions.get(self.pc) {
            if self.reached_limit.is_some() {
                work.reached_limit = self.reached_limit.take();
            }
            self.pc += 1;
            if self.steps_left == 0 {
                return Err("fatal: execution limit exceeded (possible infinite loop): the limit is 5,000,000 steps".to_owned());
            }
            self.steps_left -= 1;
            match instruction {
                Instruction::Push(value) => self.stack.push(value.clone()),
                Instruction::Pop => drop(self.pop()),
                Instruction::Duplicate => {
                    let last = self.stack.last().cloned();
                    self.stack.extend(last);
                }
                Instruction::Get(variable) => {
                    let value = self.load(*variable)?;
                    self.stack.push(value);
                }
                Instruction::Set(variable) => {
                    let value = self.pop();
                    self.store(*variable, value.clone())?;
                    self.stack.push(value);
                }
                Instruction::AssignWith(variable, operator) => {
                    self.execute_compound_assignment(*variable, operator)?;
                }
                Instruction::Increment(variable, is_increment, is_prefix) => {
                    self.increment(*variable, *is_increment, *is_prefix)?;
                }
                Instruction::Binary(operator) => {
                    let (right, left) = (self.pop(), self.pop());
                    let value = self.apply_binary(operator, &left, &right)?;
                    self.stack.push(value);
                }
                Instruction::Unary(operator) => self.apply_unary(*operator),
                Instruction::ToBool => {
                    let value = self.pop().is_truthy();
                    self.stack.push(Value::from_bool(value));
                }
                Instruction::Matches(should_match) => {
                    let (pattern, text) = (self.pop(), self.pop_text());
                    let is_match = self.compile_regex_value(&pattern)?.find(&text, 0).is_some();
                    self.stack.push(Value::from_bool(is_match == *should_match));
                }
                Instruction::MatchesCase => self.match_case(),
                Instruction::Jump(to) => self.pc = *to,
                Instruction::JumpUnless(to) => {
                    self.pc = if self.pop().is_truthy() { self.pc } else { *to };
                }
                Instruction::JumpIf(to) => {
                    self.pc = if self.pop().is_truthy() { *to } else { self.pc };
                }
                Instruction::InRange(range, to) => {
                    self.pc = if self.active_ranges[*range] {
                        *to
                    } else {
                        self.pc
                    };
                }
                Instruction::SetInRange(range, is_active) => {
                    self.active_ranges[*range] = *is_active;
                }
                Instruction::Call(function, count) => {
                    self.call_function(program, *function, *count)?;
                }
                Instruction::Return => self.return_from_function(),
                Instruction::JoinKeys(count) => self.join_keys(*count),
                Instruction::In(array) => {
                    let key = Key::from_text(self.pop_text());
                    let exists = self.array_mut(*array).contains_key(&key);
                    self.stack.push(Value::from_bool(exists));
                }
                Instruction::Delete(array) => {
                    let key = Key::from_text(self.pop_text());
                    self.array_mut(*array).remove(&key);
                }
                Instruction::Clear(array) => self.array_mut(*array).clear(),
                Instruction::PushArray(array) => self.push_array(*array),
                Instruction::Length(array, name) => self.call_builtin_on_array(*array, name),
                Instruction::ForIn(array) => {
                    let keys = self.iteration_keys(*array);
                    self.iterations.push(keys);
                }
                Instruction::ForInNext(target, end) => {
                    match self.iterations.last_mut().and_then(Vec::pop) {
                        Some(key) => self.store(*target, Value::StrNum(key.to_text()))?,
                        None => self.pc = *end,
                    }
                }
                Instruction::ForInEnd => drop(self.iterations.pop()),
                Instruction::Substitute(replace_all, target) => {
                    self.substitute(*replace_all, *target)?;
                }
                Instruction::Split(array, has_separator, separator) => {
                    self.split_into_array(*array, *has_separator, *separator)?;
                }
                Instruction::Match(array) => self.match_regex(*array)?,
                Instruction::Sort(from, to, by_keys) => self.sort_array(*from, *to, *by_keys),
                Instruction::Print(is_printf, count, to) => {
                    let text = self.format_print(*is_printf, *count, *to)?;
                    if *to == Redirection::Standard {
                        work.out.extend_from_slice(&text.0);
                    } else {
                        streams.write(work, *to, &text.1, &text.0)?;
                    }
                }
                Instruction::Getline(from, variable) => {
                    if *from == Redirection::Standard && records.needs_input(self) {
                        self.pc -= 1;
                        return Ok(StopReason::NeedsInput);
                    }
                    self.getline(work, records, streams, *from, *variable)?;
                }
                Instruction::Builtin(builtin_name, count) => {
                    let args = self
                        .stack
                        .split_off(self.stack.len().saturating_sub(*count));
                    let value = match *builtin_name {
                        "close" | "fflush" | "system" => {
                            let name = args.first().map(|value| self.to_text(value));
                            streams.call_io_builtin(work, builtin_name, name.as_ref())
                        }
                        _ => self.call_builtin(builtin_name, args, work.unix)?,
                    };
                    self.stack.push(value);
                }
                Instruction::NextFile => return Ok(StopReason::NextFile),
                Instruction::Exit(has_status) => {
                    let status = has_status.then(|| self.pop().to_number().truncate_to_i64() as u8);
                    return Ok(StopReason::Exit(status));
                }
                Instruction::Next | Instruction::Done => return Ok(StopReason::Done),
            }
        }
        Ok(StopReason::Done)
    }

    /// Executes a compound assignment such as `+=`, and pushes the new value.
    fn execute_compound_assignment(&mut self, variable: Variable, operator: &str) -> AwkResult<()> {
        let operand = self.pop();
        let key = self.pop_field_number_or_key(variable);
        let old = self.load_with_key(variable, &key)?;
        let new = self.apply_binary(operator, &old, &operand)?;
        self.store_with_key(variable, key, new.clone())?;
        self.stack.push(new);
        Ok(())
    }

    /// Executes `++` or `--`. Pushes the new value for the prefix form, otherwise the old value.
    fn increment(
        &mut self,
        variable: Variable,
        is_increment: bool,
        is_prefix: bool,
    ) -> AwkResult<()> {
        let key = self.pop_field_number_or_key(variable);
        let old = self.load_with_key(variable, &key)?.to_number();
        let new = if is_increment {
            old.plus(Double::ONE)
        } else {
            old.minus(Double::ONE)
        };
        self.store_with_key(variable, key, Value::Number(new))?;
        self.stack
            .push(Value::Number(if is_prefix { new } else { old }));
        Ok(())
    }

    /// Applies `!`, `-` or `+` to the top of the stack.
    fn apply_unary(&mut self, operator: char) {
        let value = self.pop();
        self.stack.push(match operator {
            '!' => Value::from_bool(!value.is_truthy()),
            '-' => Value::Number(value.to_number().negated()),
            _ => Value::Number(value.to_number()),
        });
    }

    /// Pops a `case` label and a `switch` value, and pushes whether they match.
    fn match_case(&mut self) {
        let (case, value) = (self.pop(), self.pop());
        let same = if let Value::Pattern(regex) = &case {
            regex.find(&self.to_text(&value), 0).is_some()
        } else {
            value
                .compare(&case, &self.convfmt())
                .is_some_and(|ordering| ordering.is_eq())
        };
        self.stack.push(Value::from_bool(same));
    }

    fn return_from_function(&mut self) {
        let value = self.pop();
        if let Some(call) = self.calls.pop() {
            self.pc = call.return_address;
            self.locals.truncate(call.locals_len);
            self.heap.truncate(call.heap_len);
            self.stack.truncate(call.stack_len);
            self.iterations.truncate(call.iterations_len);
        }
        self.stack.push(value);
    }

    fn call_function(&mut self, program: &Program, function: usize, count: usize) -> AwkResult<()> {
        if self.calls.len() >= CALL_DEPTH_MAX {
            return Err(
                "fatal: function calls are nested too deeply (the limit is 10,000)".to_owned(),
            );
        }
        let (entry, arrays) = &program.functions[function];
        let args = self.stack.split_off(self.stack.len().saturating_sub(count));
        self.calls.push(CallFrame {
            return_address: self.pc,
            locals_len: self.locals.len(),
            heap_len: self.heap.len(),
            stack_len: self.stack.len(),
            iterations_len: self.iterations.len(),
        });
        let mut args = args.into_iter();
        for is_array in arrays {
            let value = args.next().unwrap_or_default();
            self.locals
                .push(if *is_array && !matches!(value, Value::Array(_)) {
                    self.heap.push(Array::new());
                    Value::Array(self.heap.len() - 1)
                } else {
                    value
                });
        }
        self.pc = *entry;
        Ok(())
    }

    /// Returns the index in `locals` of one of the current function's parameters.
    pub(super) fn local_index(&self, index: usize) -> usize {
        self.calls.last().map_or(0, |call| call.locals_len) + index
    }

    pub(super) fn local_mut(&mut self, index: usize) -> Option<&mut Value> {
        let index = self.local_index(index);
        self.locals.get_mut(index)
    }

    /// Pops the arguments of `print` or `printf`. Returns the formatted output and the name of the
    /// redirection target, which is empty for standard output.
    fn format_print(
        &mut self,
        is_printf: bool,
        count: usize,
        to: Redirection,
    ) -> AwkResult<(Vec<u8>, Bytes)> {
        let name = if to == Redirection::Standard {
            Bytes::new()
        } else {
            self.pop_text()
        };
        let values = self.stack.split_off(self.stack.len().saturating_sub(count));
        let text = if is_printf {
            let Some((format, values)) = values.split_first() else {
                return Ok((Vec::new(), name));
            };
            let (format, convfmt) = (self.to_text(format), self.convfmt());
            super::printf::sprintf(&format, values, &convfmt, &mut self.reached_limit)?
        } else {
            let ofmt = self.globals[OFMT].to_text(b"%.6g");
            let mut text = if values.is_empty() {
                self.current_record().to_vec()
            } else {
                let separator = self.to_text(&self.globals[OFS]);
                let texts: Vec<Bytes> = values.iter().map(|value| value.to_text(&ofmt)).collect();
                texts.join(&separator[..])
            };
            text.extend_from_slice(&self.to_text(&self.globals[ORS]));
            text
        };
        self.charge_steps_for_bytes(text.len())?;
        Ok((text, name))
    }

    fn getline(
        &mut self,
        work: &mut Work<'_>,
        records: &mut RecordReader,
        streams: &mut Streams,
        from: Redirection,
        variable: Option<Variable>,
    ) -> AwkResult<()> {
        let key = variable
            .map(|variable| self.pop_field_number_or_key(variable))
            .unwrap_or_default();
        let record = if from == Redirection::Standard {
            let record = records.next_record(self);
            if record.is_some() {
                self.increment_record_counts();
            }
            Ok(record.map(|record| record.0))
        } else {
            let name = self.pop_text();
            streams.read(work, from, &name, self)
        };
        let status = match record {
            Err(why) => {
                self.globals[ERRNO] = Value::from_text(why);
                Double::ONE.negated()
            }
            Ok(None) => Double::ZERO,
            Ok(Some(record)) => {
                match variable {
                    Some(variable) => self.store_with_key(variable, key, Value::StrNum(record))?,
                    None => self.set_record(record),
                }
                Double::ONE
            }
        };
        self.stack.push(Value::Number(status));
        Ok(())
    }
}
