//! Reads and writes awk's variables, fields and array elements, and evaluates binary operators.

use bytes::Bytes;

use super::{
    instructions::{ArrayRef, Variable},
    machine::{AwkResult, CONVFMT, FILENAME, FNR, FS, Machine, NF, NR, OFS, RS, SUBSEP},
    records::Separator,
    value::{Array, Key, Value},
};
use crate::numbers::Double;

/// The maximum number of fields that a record can grow to when the program assigns to `NF` or to a
/// field past the end.
const FIELDS_MAX: i64 = 100_000;

impl Machine {
    /// Returns the global array or array parameter that `array_ref` refers to.
    pub(super) fn array_mut(&mut self, array_ref: ArrayRef) -> &mut Array {
        let index = match array_ref {
            ArrayRef::Global(index) => index,
            ArrayRef::Parameter(index) => match self.local_mut(index) {
                Some(Value::Array(index)) => *index,
                _ => 0,
            },
        };
        &mut self.heap[index]
    }

    /// Pops `count` keys and pushes them joined with `SUBSEP`.
    pub(super) fn join_keys(&mut self, count: usize) {
        let keys = self.stack.split_off(self.stack.len().saturating_sub(count));
        let keys: Vec<Bytes> = keys.iter().map(|key| self.to_text(key)).collect();
        let separator = self.to_text(&self.globals[SUBSEP]);
        self.stack.push(Value::from_text(keys.join(&separator[..])));
    }

    /// Pushes a reference to an array, to pass it to a function.
    pub(super) fn push_array(&mut self, array: ArrayRef) {
        let target = match array {
            ArrayRef::Global(target) => Value::Array(target),
            ArrayRef::Parameter(target) => self.local_mut(target).cloned().unwrap_or_default(),
        };
        self.stack.push(target);
    }

    /// Pushes the result of `length`, `typeof` or `isarray` for an array.
    pub(super) fn call_builtin_on_array(&mut self, array: ArrayRef, name: &str) {
        let count = self.array_mut(array).len();
        self.stack.push(match name {
            "typeof" => Value::from_text("array"),
            "isarray" => Value::from_bool(true),
            _ => Value::from_count(count),
        });
    }

    /// Pops the field number, array key or temporary value that `target` needs. Pops nothing for a
    /// plain variable.
    pub(super) fn pop_field_number_or_key(&mut self, target: Variable) -> Value {
        match target {
            Variable::Field | Variable::Element(_) | Variable::Temporary => self.pop(),
            Variable::Global(_) | Variable::Local(_) => Value::Uninitialized,
        }
    }

    pub(super) fn load(&mut self, target: Variable) -> AwkResult<Value> {
        let key = self.pop_field_number_or_key(target);
        self.load_with_key(target, &key)
    }

    pub(super) fn load_with_key(&mut self, target: Variable, key: &Value) -> AwkResult<Value> {
        Ok(match target {
            Variable::Global(NF) => Value::from_count(self.fields().len()),
            Variable::Global(target) => self.globals[target].clone(),
            Variable::Local(target) => self.local_mut(target).cloned().unwrap_or_default(),
            Variable::Temporary => key.clone(),
            Variable::Field => match key.to_number().truncate_to_i64() {
                0 => Value::StrNum(self.current_record()),
                target => {
                    let target = usize::try_from(target - 1);
                    let target = target.map_err(|_| {
                        format!(
                            "fatal: attempt to access field {}",
                            key.to_number().truncate_to_i64()
                        )
                    })?;
                    let field = self.fields().get(target).cloned();
                    field.unwrap_or(Value::StrNum(Bytes::new()))
                }
            },
            Variable::Element(array) => {
                let key = Key::from_text(self.to_text(key));
                self.array_mut(array).entry(key).or_default().clone()
            }
        })
    }

    /// Assigns `value` to `target`, popping the field number or array key if it needs one.
    pub(super) fn store(&mut self, target: Variable, value: Value) -> AwkResult<()> {
        let key = self.pop_field_number_or_key(target);
        self.store_with_key(target, key, value)
    }

    pub(super) fn store_with_key(
        &mut self,
        target: Variable,
        key: Value,
        value: Value,
    ) -> AwkResult<()> {
        match target {
            Variable::Global(NF) => {
                let count = value.to_number().truncate_to_i64();
                if count > FIELDS_MAX {
                    self.reached_limit = Some(crate::Limit::Fields);
                }
                let count = count.clamp(0, FIELDS_MAX) as usize;
                self.fields().resize(count, Value::Text(Bytes::new()));
                self.record = None;
            }
            Variable::Global(target) => self.globals[target] = value,
            Variable::Local(target) => {
                if let Some(local) = self.local_mut(target) {
                    *local = value;
                }
            }
            Variable::Temporary => {}
            Variable::Element(array) => {
                let key = Key::from_text(self.to_text(&key));
                self.array_mut(array).insert(key, value);
            }
            Variable::Field => match key.to_number().truncate_to_i64() {
                0 => {
                    let text = self.to_text(&value);
                    self.set_record(text);
                }
                target @ 1..=FIELDS_MAX => {
                    // An assigned field keeps the type of the assigned value, whether string or
                    // number.
                    let target = target as usize;
                    let fields = self.fields();
                    if fields.len() < target {
                        fields.resize(target, Value::Text(Bytes::new()));
                    }
                    fields[target - 1] = value;
                    self.record = None;
                }
                target => return Err(format!("fatal: attempt to access field {target}")),
            },
        }
        Ok(())
    }

    /// Increments `NR` and `FNR` after a record has been read.
    pub(super) fn increment_record_counts(&mut self) {
        for slot in [NR, FNR] {
            let count = self.globals[slot].to_number().plus(Double::ONE);
            self.globals[slot] = Value::Number(count);
        }
    }

    /// Formats `(FILENAME=... FNR=...) ` for an error message. Returns an empty string if `FNR` is
    /// 0.
    pub(super) fn format_input_location(&self) -> String {
        let count = self.to_text(&self.globals[FNR]);
        if self.globals[FNR].to_number().is_zero() {
            return String::new();
        }
        let name = self.to_text(&self.globals[FILENAME]);
        let name = if name.is_empty() { "-".into() } else { name };
        let (name, count) = (crate::lossy_text(&name), crate::lossy_text(&count));
        format!("(FILENAME={name} FNR={count}) ")
    }

    /// Sets `$0`. The record is split into fields on first use.
    pub(super) fn set_record(&mut self, text: Bytes) {
        let (fs, rs) = (
            self.to_text(&self.globals[FS]),
            self.to_text(&self.globals[RS]),
        );
        let fpat = self.to_text(&self.globals[super::machine::FPAT]);
        self.field_separator.update(&fs, rs.is_empty(), &fpat);
        (self.record, self.fields) = (Some(text), None);
    }

    pub(super) fn fields(&mut self) -> &mut Vec<Value> {
        let (line, separator) = (&self.record, &self.field_separator);
        self.fields.get_or_insert_with(|| {
            let line = line.clone().unwrap_or_default();
            separator
                .split(&line)
                .into_iter()
                .map(Value::StrNum)
                .collect()
        })
    }

    /// Returns `$0`, rebuilding it from the fields if one of them has changed.
    pub(super) fn current_record(&mut self) -> Bytes {
        if let Some(line) = &self.record {
            return line.clone();
        }
        let (separator, convfmt) = (self.to_text(&self.globals[OFS]), self.convfmt());
        let texts: Vec<Bytes> = self
            .fields()
            .iter()
            .map(|field| field.to_text(&convfmt))
            .collect();
        let line: Bytes = texts.join(&separator[..]).into();
        self.record = Some(line.clone());
        line
    }

    pub(super) fn apply_binary(
        &mut self,
        operator: &str,
        left: &Value,
        right: &Value,
    ) -> AwkResult<Value> {
        if operator == " " {
            let text = [self.to_text(left), self.to_text(right)].concat();
            self.charge_steps_for_bytes(text.len())?;
            return Ok(Value::Text(text.into()));
        }
        if matches!(operator, "<" | "<=" | ">" | ">=" | "==" | "!=") {
            let order = left.compare(right, &self.globals[CONVFMT].to_text(b"%.6g"));
            return Ok(Value::from_bool(match (operator, order) {
                ("!=", order) => order.is_none_or(|order| order.is_ne()),
                (_, None) => false,
                ("<", Some(order)) => order.is_lt(),
                ("<=", Some(order)) => order.is_le(),
                (">", Some(order)) => order.is_gt(),
                (">=", Some(order)) => order.is_ge(),
                (_, Some(order)) => order.is_eq(),
            }));
        }
        let (left, right) = (left.to_number(), right.to_number());
        Ok(Value::Number(match operator {
            "+" => left.plus(right),
            "-" => left.minus(right),
            "*" => left.times(right),
            "/" if right.is_zero() => return Err("fatal: division by zero attempted".to_owned()),
            "%" if right.is_zero() => {
                return Err("fatal: division by zero attempted in `%'".to_owned());
            }
            "/" => left.divided_by(right),
            "%" => left.remainder(right),
            _ => {
                let value = left.checked_pow(right);
                value.ok_or("fatal: only integer exponents and 0.5 are supported")?
            }
        }))
    }
}

/// Returns a separator built from `FS`, which `split` uses when it has no separator argument.
pub(super) fn separator_from_fs(machine: &Machine) -> Separator {
    let mut separator = Separator::default();
    let fs = machine.to_text(&machine.globals[FS]);
    separator.update(&fs, false, b"");
    separator
}
