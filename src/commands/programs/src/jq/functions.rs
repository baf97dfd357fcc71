//! jq's operators, and the builtins that depend only on their input and arguments.

use std::sync::Arc;

use super::{
    dates,
    indexing::{self, JqResult, describe_value, index_value},
    json::{Json, Pair},
    json_parser, sorting, strings,
};
use crate::{numbers::Double, order::sorted_copy};

/// The maximum size of a string built with `+` or `*`.
const STRING_BYTES_MAX: usize = 32 << 20;

/// Calls the builtin or operator `name` with the given input and evaluated arguments.
pub(super) fn call_builtin(name: &str, input: Json, mut args: Vec<Json>) -> JqResult<Json> {
    match (args.pop(), args.pop()) {
        (None, _) => call_builtin_without_arguments(name, input),
        (Some(arg), None) => call_builtin_with_one_argument(name, input, arg),
        (Some(second), Some(first)) => match name {
            "setpath" => match &first {
                Json::Array(path, _) => indexing::set_path(input, path, second),
                _ => Err("Path must be specified as an array".to_owned()),
            },
            "pow" => {
                let (base, power) = (expect_number(&first)?, expect_number(&second)?);
                let value = base.checked_pow(power);
                Ok(Json::Number(
                    value.ok_or("pow supports only integer exponents and 0.5")?,
                ))
            }
            "_match" => strings::build_match_objects(&input, &first, &second),
            "_cut" => strings::split_at_matches(&input, &first, &second),
            operator => apply_operator(operator, first, second),
        },
    }
}

fn expect_number(value: &Json) -> JqResult<Double> {
    match value {
        Json::Number(number) => Ok(*number),
        other => Err(format!("{} number required", describe_value(other))),
    }
}

/// Returns the elements of an array or the values of an object, as `.[]` does.
pub(super) fn iterate_values(value: &Json) -> JqResult<Vec<Json>> {
    match value {
        Json::Array(values, _) => Ok(values.to_vec()),
        Json::Object(pairs, _) => Ok(pairs.iter().map(|(_, value)| value.clone()).collect()),
        other => Err(format!("Cannot iterate over {}", describe_value(other))),
    }
}

fn call_builtin_without_arguments(name: &str, input: Json) -> JqResult<Json> {
    Ok(match (name, &input) {
        ("not", value) => Json::Bool(!value.is_truthy()),
        ("type", value) => Json::string(value.type_name()),
        ("length", Json::Null) => Json::from_usize(0),
        ("length", Json::String(text)) => Json::from_usize(text.chars().count()),
        ("length", Json::Array(values, _)) => Json::from_usize(values.len()),
        ("length", Json::Object(pairs, _)) => Json::from_usize(pairs.len()),
        ("length", Json::Number(number)) => Json::Number(number.abs()),
        ("length", Json::Bool(_)) => {
            return Err(format!("{} has no length", describe_value(&input)));
        }
        ("keys" | "keys_unsorted", Json::Object(pairs, _)) => {
            let pairs: Vec<&Pair> = if name == "keys" {
                Json::sort_pairs_by_key(pairs)
            } else {
                pairs.iter().collect()
            };
            let keys = pairs.into_iter().map(|(key, _)| Json::String(key.clone()));
            Json::array(keys.collect())
        }
        ("keys" | "keys_unsorted", Json::Array(values, _)) => {
            Json::array((0..values.len()).map(Json::from_usize).collect())
        }
        ("keys" | "keys_unsorted" | "to_entries", value) if value.type_name() != "object" => {
            if let ("to_entries", Json::Array(values, _)) = (name, value) {
                let values = values.iter().enumerate();
                let entries =
                    values.map(|(at, value)| key_value_entry(Json::from_usize(at), value));
                return Ok(Json::array(entries.collect()));
            }
            return Err(format!("{} has no keys", describe_value(value)));
        }
        ("to_entries", Json::Object(pairs, _)) => {
            let pairs = pairs.iter();
            let entries =
                pairs.map(|(key, value)| key_value_entry(Json::String(key.clone()), value));
            Json::array(entries.collect())
        }
        ("from_entries", value) => from_entries(&iterate_values(value)?)?,
        ("add", value) => {
            let mut values = iterate_values(value)?.into_iter();
            let first = values.next().unwrap_or_default();
            values.try_fold(first, |sum, json| apply_operator("+", sum, json))?
        }
        ("reverse", Json::Array(values, _)) => Json::array(values.iter().rev().cloned().collect()),
        ("reverse", Json::Null) => Json::array(Vec::new()),
        ("reverse", Json::String(text)) if text.is_empty() => Json::array(Vec::new()),
        ("reverse", Json::Object(pairs, _)) if pairs.is_empty() => Json::array(Vec::new()),
        ("reverse", value) => {
            return Err(format!("Cannot index {} with number", value.type_name()));
        }
        ("tostring", _) => Json::String(input.to_raw_string()),
        ("tojson", _) => Json::string(input.to_compact_json()),
        ("tonumber", Json::Number(_)) => input,
        ("tonumber" | "fromjson", value) => parse_json_string(name, value)?,
        ("infinite", _) => Json::Number(Double::INFINITE),
        ("nan", _) => Json::Number(Double::NAN),
        ("sort" | "min" | "max", _) => sorting::call_sorting_builtin(name, &input, &input)?,
        ("gmtime" | "localtime" | "mktime", _) => {
            dates::call_time_conversion_builtin(name, &input)?
        }
        ("_negate", Json::Number(number)) => Json::Number(number.negated()),
        ("_negate", value) => return Err(format!("{} cannot be negated", describe_value(value))),
        _ => match strings::call_string_builtin_without_arguments(name, &input)? {
            Some(value) => value,
            None => call_math_builtin(name, expect_number(&input)?),
        },
    })
}

fn call_math_builtin(name: &str, number: Double) -> Json {
    Json::Number(match name {
        "floor" => number.floor(),
        "ceil" => number.ceil(),
        "round" => number.round(),
        "trunc" => number.trunc(),
        "fabs" => number.abs(),
        "sqrt" => number.sqrt(),
        "isnan" => return Json::Bool(number.is_nan()),
        "isinfinite" => return Json::Bool(number.is_infinite()),
        _ => {
            let is_abnormal = number.is_nan() || number.is_infinite() || number.is_zero();
            return Json::Bool(!is_abnormal);
        }
    })
}

fn parse_json_string(name: &str, value: &Json) -> JqResult<Json> {
    let Json::String(text) = value else {
        return Err(if name == "tonumber" {
            format!("{} cannot be parsed as a number", describe_value(value))
        } else {
            format!("{} only strings can be parsed", describe_value(value))
        });
    };
    let error_message = |problem: &str| format!("{problem} (while parsing '{text}')");
    let mut values = json_parser::parse_values(text).map_err(|problem| error_message(&problem))?;
    match (values.len(), values.pop()) {
        (1, Some(value)) => Ok(value),
        (0, _) => Err(error_message("Expected JSON value")),
        _ => Err(error_message("Unexpected extra JSON values")),
    }
}

fn key_value_entry(key: Json, value: &Json) -> Json {
    let name = |name: &str| Arc::new(name.to_owned());
    Json::object(vec![(name("key"), key), (name("value"), value.clone())])
}

fn from_entries(entries: &[Json]) -> JqResult<Json> {
    let mut object = Json::object(Vec::new());
    for entry in entries {
        let part = |name: &str| index_value(entry, &Json::string(name));
        let mut key = Json::Null;
        for name in ["key", "Key", "name", "Name"] {
            if !key.is_truthy() {
                key = part(name)?;
            }
        }
        let value = match entry.get("value") {
            Some(value) => value.clone(),
            None => part("Value")?,
        };
        match key {
            Json::String(key) => object.insert(&key, value),
            key => return Err(format!("Cannot use {} as object key", describe_value(&key))),
        }
    }
    Ok(object)
}

/// Implements jq's `contains`: returns whether `part` is recursively contained in `whole`.
fn contains(whole: &Json, part: &Json) -> JqResult<bool> {
    Ok(match (whole, part) {
        (Json::String(whole), Json::String(part)) => whole.contains(part.as_str()),
        (Json::Array(whole, _), Json::Array(parts, _)) => {
            let is_contained =
                |part: &Json| whole.iter().any(|json| contains(json, part) == Ok(true));
            parts.iter().all(is_contained)
        }
        (Json::Object(..), Json::Object(parts, _)) => parts.iter().all(|(key, part)| {
            let field = whole.get(key);
            field.is_some_and(|json| contains(json, part) == Ok(true))
        }),
        (whole, part) if whole.type_name() == part.type_name() => whole.compare(part).is_eq(),
        (whole, part) => {
            let (whole, part) = (describe_value(whole), describe_value(part));
            let why = "cannot have their containment checked";
            return Err(format!("{whole} and {part} {why}"));
        }
    })
}

fn call_builtin_with_one_argument(name: &str, input: Json, arg: Json) -> JqResult<Json> {
    Ok(match (name, &input, &arg) {
        ("_negate", ..) => return call_builtin_without_arguments(name, arg),
        ("has", Json::Object(..), Json::String(key)) => Json::Bool(input.get(key).is_some()),
        ("has", Json::Array(values, _), Json::Number(at)) => {
            let inside = at.to_index().is_some_and(|index| index < values.len());
            Json::Bool(inside && !at.is_sign_negative())
        }
        ("has", Json::Null, _) => Json::Bool(false),
        ("has", ..) => {
            let (input, key) = (input.type_name(), arg.type_name());
            return Err(format!("Cannot check whether {input} has a {key} key"));
        }
        ("contains", input, part) => Json::Bool(contains(input, part)?),
        ("_flatten", value, Json::Number(levels)) => {
            let mut flat = Vec::new();
            flatten(&iterate_values(value)?, levels.truncate_to_i64(), &mut flat);
            Json::array(flat)
        }
        ("delpaths", _, Json::Array(paths, _)) => {
            let paths = sorted_copy(paths, &Json::compare);
            let mut input = input;
            // Delete the last paths first, so that the remaining array indices stay valid.
            for path in paths.iter().rev() {
                let Json::Array(path, _) = path else {
                    let kind = path.type_name();
                    return Err(format!("Path must be specified as array, not {kind}"));
                };
                input = indexing::delete_path(input, path)?;
            }
            input
        }
        ("delpaths", ..) => return Err("Paths must be specified as an array".to_owned()),
        ("_sort" | "_group" | "_min" | "_max", input, keys) => {
            sorting::call_sorting_builtin(&name[1..], input, keys)?
        }
        ("strftime" | "strflocaltime" | "strptime", ..) => {
            dates::format_or_parse_time(name, &input, &arg)?
        }
        _ => return strings::call_string_builtin_with_one_argument(name, &input, &arg),
    })
}

fn flatten(values: &[Json], levels: i64, flat: &mut Vec<Json>) {
    for value in values {
        match value {
            Json::Array(values, _) if levels != 0 => flatten(values, levels - 1, flat),
            other => flat.push(other.clone()),
        }
    }
}

/// Applies a binary comparison or arithmetic operator. To avoid a copy, `+` appends to the left
/// operand in place when no other value shares that operand's storage.
pub(super) fn apply_operator(operator: &str, left: Json, right: Json) -> JqResult<Json> {
    let order = || left.compare(&right);
    let is_nan = |json: &Json| matches!(json, Json::Number(double) if double.is_nan());
    let comparison = match operator {
        "==" => Some(order().is_eq() && !is_nan(&left)),
        "!=" => Some(order().is_ne() || is_nan(&left)),
        "<" => Some(order().is_lt() || is_nan(&left) && right.type_name() == "number"),
        "<=" => Some(order().is_le()),
        ">" => Some(order().is_gt()),
        ">=" => Some(order().is_ge() && !(is_nan(&left) && is_nan(&right))),
        _ => None,
    };
    if let Some(comparison) = comparison {
        return Ok(Json::Bool(comparison));
    }
    Ok(match (operator, left, right) {
        ("+", Json::Null, other) | ("+", other, Json::Null) => other,
        ("+", Json::String(mut left), Json::String(right)) => {
            if left.len() + right.len() > STRING_BYTES_MAX {
                return Err("string is too long: the limit is 32 MiB".to_owned());
            }
            Arc::make_mut(&mut left).push_str(&right);
            Json::String(left)
        }
        ("+", Json::Array(mut left, depth), Json::Array(right, more)) => {
            Arc::make_mut(&mut left).extend(right.iter().cloned());
            Json::Array(left, depth.max(more))
        }
        ("+", mut left @ Json::Object(..), Json::Object(right, _)) => {
            for (key, value) in right.iter() {
                left.insert(key, value.clone());
            }
            left
        }
        ("-", Json::Array(left, _), Json::Array(right, _)) => {
            let is_removed = |json: &&Json| right.iter().any(|other| json.compare(other).is_eq());
            Json::array(
                left.iter()
                    .filter(|json| !is_removed(json))
                    .cloned()
                    .collect(),
            )
        }
        ("*", left @ Json::Object(..), right @ Json::Object(..)) => merge_recursively(left, &right),
        ("*", Json::String(text), Json::Number(times))
        | ("*", Json::Number(times), Json::String(text)) => {
            let times = times.ceil().truncate_to_i64();
            match usize::try_from(times) {
                Ok(0) | Err(_) => Json::Null,
                Ok(times) if times.saturating_mul(text.len()) > STRING_BYTES_MAX => {
                    return Err("string is too long: the limit is 32 MiB".to_owned());
                }
                Ok(times) => Json::string(text.repeat(times)),
            }
        }
        ("/", Json::String(left), Json::String(right)) => strings::split_string(&left, &right),
        (operator, Json::Number(one), Json::Number(other)) => {
            Json::Number(apply_arithmetic(operator, one, other)?)
        }
        (operator, left, right) => {
            let verb = match operator {
                "+" => "added",
                "-" => "subtracted",
                "*" => "multiplied",
                "/" => "divided",
                _ => "divided (remainder)",
            };
            let (left, right) = (describe_value(&left), describe_value(&right));
            return Err(format!("{left} and {right} cannot be {verb}"));
        }
    })
}

fn apply_arithmetic(operator: &str, left: Double, right: Double) -> JqResult<Double> {
    let division_error = |how: &str| {
        let (left, right) = (Json::Number(left), Json::Number(right));
        let (left, right) = (describe_value(&left), describe_value(&right));
        format!("{left} and {right} cannot be divided{how} because the divisor is zero")
    };
    Ok(match operator {
        "+" => left.plus(right),
        "-" => left.minus(right),
        "*" => left.times(right),
        "/" if right.is_zero() => return Err(division_error("")),
        "/" => left.divided_by(right),
        _ if right.truncate_to_i64() == 0 => return Err(division_error(" (remainder)")),
        _ => {
            let remainder = left
                .truncate_to_i64()
                .wrapping_rem(right.truncate_to_i64().wrapping_abs());
            Double::from_integer(remainder)
        }
    })
}

/// Merges two objects and any objects nested under the same key, as `{…} * {…}` does.
fn merge_recursively(mut left: Json, right: &Json) -> Json {
    if let Json::Object(pairs, _) = right {
        for (key, value) in pairs.iter() {
            let old = left
                .get(key)
                .filter(|json| json.type_name() == "object")
                .cloned();
            let value = match (old, value) {
                (Some(old), Json::Object(..)) => merge_recursively(old, value),
                (_, value) => value.clone(),
            };
            left.insert(key, value);
        }
    }
    left
}
