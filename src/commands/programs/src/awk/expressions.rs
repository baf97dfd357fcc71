//! Turns the values of an awk program into steps, and finds out what its names stand for.

use super::{
    compile::{AwkResult, Compiler, GLOBAL_ARRAYS},
    instructions::{ArrayPlace, Instruction, Variable},
    tree::{Expr, Function, Source, To},
    value::Value,
};
use crate::numbers::Double;

impl Compiler<'_> {
    fn function(&self) -> Option<&Function> {
        self.script.functions.get(self.function?)
    }

    /// The place of a name among what its function was given.
    fn parameter(&self, name: &str) -> Option<usize> {
        self.function()?
            .parameters
            .iter()
            .position(|value| value == name)
    }

    /// A name that stands for an array.
    pub(super) fn array(&mut self, name: &str) -> ArrayPlace {
        if let (Some(place), Some(function)) = (self.parameter(name), self.function) {
            self.array_parameters.insert((function, place));
            return ArrayPlace::Parameter(place);
        }
        self.arrays.insert(name.to_owned());
        if let Some(place) = GLOBAL_ARRAYS.iter().position(|known| *known == name) {
            return ArrayPlace::Global(place);
        }
        let others = self
            .arrays
            .iter()
            .filter(|array| !GLOBAL_ARRAYS.contains(&array.as_str()));
        let place = others.take_while(|array| *array != name).count();
        ArrayPlace::Global(GLOBAL_ARRAYS.len() + place)
    }

    /// Whether a name stands for an array, as far as is known.
    pub(super) fn is_array(&self, name: &str) -> bool {
        match (self.parameter(name), self.function) {
            (Some(place), Some(function)) => self.array_parameters.contains(&(function, place)),
            _ => self.arrays.contains(name),
        }
    }

    /// Where something can be put; what is needed to find it is left behind.
    pub(super) fn place(&mut self, target: &Expr) -> AwkResult<Variable> {
        Ok(match target {
            Expr::Name(name) if self.is_array(name) => {
                return Err(format!(
                    "fatal: attempt to use array `{name}' in a scalar context"
                ));
            }
            Expr::Name(name) => match self.parameter(name) {
                Some(place) => Variable::Local(place),
                None => {
                    let count = self.values.len();
                    Variable::Global(*self.values.entry(name.clone()).or_insert(count))
                }
            },
            Expr::Field(number) => {
                self.value(number)?;
                Variable::Field
            }
            Expr::Element(name, keys) => {
                self.keys(keys)?;
                Variable::Element(self.array(name))
            }
            _ => return Err("syntax error".to_owned()),
        })
    }

    /// One key; several are one, with `SUBSEP` between.
    pub(super) fn keys(&mut self, keys: &[Expr]) -> AwkResult<()> {
        for key in keys {
            self.value(key)?;
        }
        if keys.len() > 1 {
            self.push(Instruction::Keys(keys.len()));
        }
        Ok(())
    }

    /// A value that may be a pattern.
    pub(super) fn pattern(&mut self, value: &Expr) -> AwkResult<()> {
        if let Expr::Regex(regex) = value {
            self.push(Instruction::Push(Value::Pattern(regex.clone())));
            return Ok(());
        }
        self.value(value)
    }

    pub(super) fn value(&mut self, value: &Expr) -> AwkResult<()> {
        match value {
            Expr::Number(number) => drop(self.push(Instruction::Push(Value::Number(*number)))),
            Expr::Text(text) => drop(self.push(Instruction::Push(Value::Text(text.clone())))),
            Expr::Regex(regex) => {
                self.push(Instruction::Push(Value::Number(Double::ZERO)));
                self.push(Instruction::Get(Variable::Field));
                self.push(Instruction::Push(Value::Pattern(regex.clone())));
                self.push(Instruction::Matches(true));
            }
            Expr::Name(_) | Expr::Field(_) | Expr::Element(..) => {
                let place = self.place(value)?;
                self.push(Instruction::Get(place));
            }
            Expr::Assign(target, sign, value) => {
                let place = self.place(target)?;
                self.value(value)?;
                self.push(match sign {
                    Some(sign) => Instruction::AssignWith(place, sign),
                    None => Instruction::Set(place),
                });
            }
            Expr::Increment(target, up, before) => {
                let place = self.place(target)?;
                self.push(Instruction::Increment(place, *up, *before));
            }
            Expr::Binary(sign @ ("&&" | "||"), left, right) => {
                return self.logical(*sign == "&&", left, right);
            }
            Expr::Binary(sign @ ("~" | "!~"), left, right) => {
                self.value(left)?;
                self.pattern(right)?;
                self.push(Instruction::Matches(*sign == "~"));
            }
            Expr::Binary(sign, left, right) => {
                self.value(left)?;
                self.value(right)?;
                self.push(Instruction::Binary(sign));
            }
            Expr::Unary(sign, value) => {
                self.value(value)?;
                self.push(Instruction::Unary(*sign));
            }
            Expr::Conditional(parts) => {
                let [question, yes, no] = &**parts;
                self.value(question)?;
                let other = self.push(Instruction::JumpUnless(0));
                self.value(yes)?;
                let end = self.push(Instruction::Jump(0));
                self.land(other);
                self.value(no)?;
                self.land(end);
            }
            Expr::In(keys, name) => {
                self.keys(keys)?;
                let array = self.array(name);
                self.push(Instruction::In(array));
            }
            Expr::Builtin(..) | Expr::Call(..) | Expr::Getline(..) => self.call(value)?,
        }
        Ok(())
    }

    /// `&&` and `||`: the second value is only asked for if it matters.
    fn logical(&mut self, and: bool, left: &Expr, right: &Expr) -> AwkResult<()> {
        self.value(left)?;
        self.push(Instruction::Truth);
        self.push(Instruction::Duplicate);
        let end = self.push(if and {
            Instruction::JumpUnless(0)
        } else {
            Instruction::JumpIf(0)
        });
        self.push(Instruction::Pop);
        self.value(right)?;
        self.push(Instruction::Truth);
        self.land(end);
        Ok(())
    }

    fn call(&mut self, value: &Expr) -> AwkResult<()> {
        match value {
            Expr::Builtin(name, values) => return self.builtin_call(name, values),
            Expr::Call(name, values) => {
                let functions = self.script.functions.iter();
                let found = functions
                    .enumerate()
                    .find(|function| function.1.name == *name);
                let Some((place, function)) = found else {
                    return Err(format!("fatal: function `{name}' not defined"));
                };
                if values.len() > function.parameters.len() {
                    return Err(format!(
                        "fatal: function `{name}' called with more arguments than declared"
                    ));
                }
                for (at, value) in values.iter().enumerate() {
                    match value {
                        Expr::Name(own)
                            if self.array_parameters.contains(&(place, at))
                                || self.is_array(own) =>
                        {
                            let array = self.array(own);
                            self.array_parameters.insert((place, at));
                            self.push(Instruction::PushArray(array));
                        }
                        value => self.value(value)?,
                    }
                }
                self.push(Instruction::Call(place, values.len()));
            }
            Expr::Getline(source, target) => {
                let from = match source {
                    Source::Input => To::Output,
                    Source::File(name) => {
                        self.value(name)?;
                        To::File
                    }
                    Source::Command(name) => {
                        self.value(name)?;
                        To::Command
                    }
                };
                let place = target
                    .as_ref()
                    .map(|target| self.place(target))
                    .transpose()?;
                self.push(Instruction::Getline(from, place));
            }
            _ => {}
        }
        Ok(())
    }

    /// A call of a function that awk has.
    fn builtin_call(&mut self, name: &'static str, values: &[Expr]) -> AwkResult<()> {
        let line = Expr::Field(Box::new(Expr::Number(Double::ZERO)));
        let as_array = |expr: Option<&Expr>| match expr {
            Some(Expr::Name(name)) => Ok(name.clone()),
            _ => Err(format!("fatal: {name}: argument is not an array")),
        };
        match (name, values) {
            ("sub" | "gsub", [pattern, by, rest @ ..]) => {
                self.pattern(pattern)?;
                self.value(by)?;
                let target = rest.first().unwrap_or(&line);
                let place = match self.place(target) {
                    Ok(place) => place,
                    // Not to be changed, but the matches are counted.
                    Err(_) => {
                        self.value(target)?;
                        Variable::None
                    }
                };
                self.push(Instruction::Substitute(name == "gsub", place));
            }
            ("split", [text, array, rest @ ..]) => {
                self.value(text)?;
                if let Some(sign) = rest.first() {
                    self.pattern(sign)?;
                }
                let array = self.array(&as_array(Some(array))?);
                let between = match rest.get(1) {
                    Some(name) => Some(self.array(&as_array(Some(name))?)),
                    None => None,
                };
                self.push(Instruction::Split(array, !rest.is_empty(), between));
            }
            ("match", [text, pattern, rest @ ..]) => {
                self.value(text)?;
                self.pattern(pattern)?;
                let array = match rest.first() {
                    Some(name) => Some(self.array(&as_array(Some(name))?)),
                    None => None,
                };
                self.push(Instruction::Match(array));
            }
            ("asort" | "asorti", [from, rest @ ..]) => {
                let from = self.array(&as_array(Some(from))?);
                let to = match rest.first() {
                    Some(to) => self.array(&as_array(Some(to))?),
                    None => from,
                };
                self.push(Instruction::Sort(from, to, name == "asorti"));
            }
            ("length" | "isarray" | "typeof", [Expr::Name(own)]) if self.is_array(own) => {
                let array = self.array(own);
                self.push(Instruction::Length(array, name));
            }
            ("length", []) => return self.builtin_call(name, &[line]),
            _ => {
                for (place, value) in values.iter().enumerate() {
                    if name == "gensub" && place == 0 {
                        self.pattern(value)?;
                    } else {
                        self.value(value)?;
                    }
                }
                self.push(Instruction::Builtin(name, values.len()));
            }
        }
        Ok(())
    }
}
