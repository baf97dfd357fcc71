//! The awk built-in functions that take only scalar arguments.

use units::{Micros, Rng};

use super::{
    machine::{AwkResult, Machine},
    string_functions::char_count,
    value::Value,
};
use crate::{
    calendar::{Moment, strftime},
    lossy_text,
    numbers::Double,
};

impl Machine {
    pub(super) fn call_builtin(
        &mut self,
        name: &str,
        args: Vec<Value>,
        now: Micros,
    ) -> AwkResult<Value> {
        let number = |index: usize| args.get(index).map(Value::to_number).unwrap_or_default();
        let seconds = Double::from_integer((now.0 / 1_000_000) as i64);
        Ok(match name {
            "gensub" => self.gensub(&args)?,
            "int" => Value::Number(number(0).trunc()),
            "sqrt" => Value::Number(number(0).sqrt()),
            "exp" | "log" => {
                return Err(format!(
                    "fatal: {name}() is not supported because its result is platform-dependent"
                ));
            }
            "rand" => {
                let part = Double::from_integer((self.rng.next_u64() >> 11) as i64);
                let whole = Double::from_integer(1 << 53);
                Value::Number(part.divided_by(whole))
            }
            "srand" => {
                let seed = args.first().map_or(seconds, Value::to_number);
                self.rng = Rng::new(seed.truncate_to_i64().cast_unsigned());
                Value::Number(std::mem::replace(&mut self.seed, seed))
            }
            "systime" => Value::Number(seconds),
            "strftime" => {
                let format = args.first().map(|value| lossy_text(&self.to_text(value)));
                let format = format.unwrap_or_else(|| "%a %b %e %H:%M:%S %Z %Y".to_owned());
                let at = args.get(1).map_or(seconds, Value::to_number);
                let limit = crate::Limit::exceeded_by_format(format.as_bytes());
                self.reached_limit = self.reached_limit.or(limit);
                Value::from_text(strftime(&format, at.truncate_to_i64(), 0))
            }
            "mktime" => Value::Number(mktime(&lossy_text(&self.to_text(&args[0])))),
            "and" | "or" | "xor" => {
                let bits = args.iter().map(|value| value.to_number().truncate_to_i64());
                let joined = bits.reduce(|left, right| match name {
                    "and" => left & right,
                    "or" => left | right,
                    _ => left ^ right,
                });
                Value::Number(Double::from_integer(joined.unwrap_or_default()))
            }
            "lshift" | "rshift" => {
                let (bits, shift) = (
                    number(0).truncate_to_i64(),
                    number(1).truncate_to_i64().clamp(0, 63),
                );
                let shifted = if name == "lshift" {
                    bits << shift
                } else {
                    bits >> shift
                };
                Value::Number(Double::from_integer(shifted))
            }
            "compl" => Value::Number(Double::from_integer(
                (1 << 53) - 1 - number(0).truncate_to_i64(),
            )),
            "strtonum" => Value::Number(strtonum(&args[0], &lossy_text(&self.to_text(&args[0])))),
            "typeof" => Value::from_text(args[0].type_name()),
            "isarray" => Value::from_bool(false),
            "sprintf" => {
                let (format, convfmt) = (self.to_text(&args[0]), self.convfmt());
                let text =
                    super::printf::sprintf(&format, &args[1..], &convfmt, &mut self.reached_limit)?;
                self.charge_steps_for_bytes(text.len())?;
                Value::from_text(text)
            }
            _ => self.call_string_builtin(name, &args)?,
        })
    }

    fn call_string_builtin(&mut self, name: &str, args: &[Value]) -> AwkResult<Value> {
        let text = args
            .first()
            .map(|value| self.to_text(value))
            .unwrap_or_default();
        self.charge_steps_for_bytes(text.len())?;
        Ok(match name {
            "length" => Value::from_count(char_count(&text)),
            "toupper" => Value::from_text(lossy_text(&text).to_uppercase()),
            "tolower" => Value::from_text(lossy_text(&text).to_lowercase()),
            "index" => {
                let (text, needle) = (lossy_text(&text), lossy_text(&self.to_text(&args[1])));
                let at = text.find(&needle);
                Value::from_count(at.map_or(0, |at| char_count(&text.as_bytes()[..at]) + 1))
            }
            "substr" => {
                // A start position below 1 is treated as 1, without shortening the length.
                let from = args[1].to_number().truncate_to_i64().max(1);
                let length = args
                    .get(2)
                    .map_or(i64::MAX, |value| value.to_number().truncate_to_i64());
                let end = from.saturating_add(length.max(0));
                if text.is_ascii() {
                    let from = from.clamp(1, text.len() as i64 + 1) as usize - 1;
                    let end = end.clamp(from as i64 + 1, text.len() as i64 + 1) as usize - 1;
                    return Ok(Value::Text(text.slice(from..end)));
                }
                let text = lossy_text(&text);
                let chars = text.chars().zip(1i64..);
                let selected = chars.filter(|(_, at)| (from..end).contains(at));
                Value::from_text(selected.map(|(character, _)| character).collect::<String>())
            }
            _ => return Err(format!("fatal: function `{name}' not defined")),
        })
    }
}

/// Implements awk's `mktime`: converts `YYYY MM DD HH MM SS` to Unix seconds, or to -1 if the text
/// is invalid.
fn mktime(text: &str) -> Double {
    let parts: Option<Vec<i64>> = text
        .split_whitespace()
        .map(|field| {
            field
                .parse()
                .ok()
                .filter(|number: &i64| number.abs() < 1_000_000_000)
        })
        .collect();
    let parts = parts.unwrap_or_default();
    let [year, month, day, hour, minute, second, ..] = parts[..] else {
        return Double::from_integer(-1);
    };
    let moment = Moment::from_parts([year, month, day, hour, minute, second]);
    Double::from_integer(moment.unix_seconds())
}

/// Implements awk's `strtonum`, which also accepts hexadecimal (`0x1f`) and octal (`017`).
fn strtonum(value: &Value, text: &str) -> Double {
    if matches!(value, Value::Number(_)) {
        return value.to_number();
    }
    let text = text.trim();
    let digits = text.strip_prefix("0x").or(text.strip_prefix("0X"));
    let parsed = match digits {
        Some(digits) => i64::from_str_radix(digits, 16).ok(),
        None if text.starts_with('0') => i64::from_str_radix(text, 8).ok(),
        None => None,
    };
    parsed.map_or_else(|| value.to_number(), Double::from_integer)
}
