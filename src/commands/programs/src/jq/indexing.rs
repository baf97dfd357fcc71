//! Reads, updates and deletes parts of JSON values by key, index, slice or path.

use std::sync::Arc;

use super::json::Json;
use crate::numbers::Double;

pub(super) type JqResult<T> = Result<T, String>;

/// The maximum length to which assigning to an index can extend an array.
const ARRAY_GROWTH_MAX: usize = 1_000_000;

/// Describes a value for an error message, such as `number (1)`. Long values are truncated.
pub(super) fn describe_value(value: &Json) -> String {
    let text = value.to_compact_json();
    let kind = value.type_name();
    if text.len() > 11 {
        let prefix: String = text.chars().take(10).collect();
        return format!("{kind} ({prefix}...)");
    }
    format!("{kind} ({text})")
}

/// Converts a number to an array index. A negative number counts from the end. Returns `None` if
/// that falls before the first element.
fn resolve_index(number: Double, len: usize) -> Option<usize> {
    let at = number.floor().truncate_to_i64();
    let at = if at < 0 {
        at.saturating_add(len as i64)
    } else {
        at
    };
    usize::try_from(at).ok()
}

/// Converts a slice key such as `{"start": 1, "end": 2}` to a range, clamped to the given length.
/// Returns `None` if a bound is neither a number nor `null`.
fn resolve_slice(key: &Json, len: usize) -> Option<std::ops::Range<usize>> {
    let end = |name: &str, default: usize| match key.get(name).unwrap_or(&Json::Null) {
        Json::Null => Some(default),
        // A fractional end is rounded up.
        Json::Number(double) if name == "end" => {
            Some(resolve_index(double.ceil(), len).unwrap_or(0))
        }
        Json::Number(double) => Some(resolve_index(*double, len).unwrap_or(0)),
        _ => None,
    };
    let from = end("start", 0)?.min(len);
    Some(from..end("end", len)?.clamp(from, len))
}

fn cannot_index_error(value: &Json, key: &Json) -> String {
    match key {
        Json::String(key) => format!("Cannot index {} with string \"{key}\"", value.type_name()),
        key => format!(
            "Cannot index {} with {}",
            value.type_name(),
            key.type_name()
        ),
    }
}

const INVALID_SLICE_BOUNDS: &str = "Start and end indices of an array slice must be numbers";

pub(super) fn index_value(value: &Json, key: &Json) -> JqResult<Json> {
    match (value, key) {
        (Json::Null, Json::String(_) | Json::Number(_) | Json::Object(..)) => Ok(Json::Null),
        (Json::Object(..), Json::String(key)) => Ok(value.get(key).cloned().unwrap_or_default()),
        (Json::Array(values, _), Json::Number(number)) => {
            let is_integer = number.floor() == *number;
            let found = resolve_index(*number, values.len()).filter(|_| is_integer);
            let found = found.and_then(|index| values.get(index));
            Ok(found.cloned().unwrap_or_default())
        }
        (Json::Array(values, _), Json::Object(..)) => {
            let range = resolve_slice(key, values.len()).ok_or(INVALID_SLICE_BOUNDS)?;
            Ok(Json::array(values[range].to_vec()))
        }
        (Json::String(text), Json::Object(..)) => {
            let chars: Vec<char> = text.chars().collect();
            let range = resolve_slice(key, chars.len()).ok_or(INVALID_SLICE_BOUNDS)?;
            Ok(Json::string(chars[range].iter().collect::<String>()))
        }
        (Json::Array(values, _), Json::Array(part, _)) => {
            Ok(Json::array(subarray_indices(values, part)))
        }
        _ => Err(cannot_index_error(value, key)),
    }
}

/// Returns every index at which the array `part` occurs in `values`.
fn subarray_indices(values: &[Json], part: &[Json]) -> Vec<Json> {
    let same = |from: usize| {
        let pairs = values[from..].iter().zip(part);
        pairs.clone().count() == part.len()
            && pairs
                .clone()
                .all(|(value, part)| value.compare(part).is_eq())
    };
    let all = 0..values.len();
    all.filter(|at| !part.is_empty() && same(*at))
        .map(Json::from_usize)
        .collect()
}

/// Replaces the part of `value` that `key` selects with the result of the callback. A `null` value
/// is first turned into an empty object or array.
fn update_at_key(
    value: Json,
    key: &Json,
    update: impl FnOnce(Json) -> JqResult<Json>,
) -> JqResult<Json> {
    let value = match (value, key) {
        (Json::Null, Json::String(_)) => Json::object(Vec::new()),
        (Json::Null, Json::Number(_) | Json::Object(..)) => Json::array(Vec::new()),
        (value, _) => value,
    };
    match (value, key) {
        (Json::Object(mut pairs, depth), Json::String(name)) => {
            // Move the old value out so that it can be modified without a copy.
            let old = Arc::make_mut(&mut pairs).get_mut(name).map(std::mem::take);
            let new = update(old.unwrap_or_default())?;
            let mut value = Json::Object(pairs, depth);
            value.insert(name, new);
            Ok(value)
        }
        (Json::Array(mut values, depth), Json::Number(number)) => {
            let at =
                resolve_index(*number, values.len()).ok_or("Out of bounds negative array index")?;
            if at >= ARRAY_GROWTH_MAX.max(values.len()) {
                return Err("Array index too large: the limit is 1,000,000 elements".to_owned());
            }
            let elements = Arc::make_mut(&mut values);
            elements.resize(elements.len().max(at + 1), Json::Null);
            let new = update(std::mem::take(&mut elements[at]))?;
            let depth = depth.max(1 + new.depth());
            elements[at] = new;
            Ok(Json::Array(values, depth))
        }
        (Json::Array(mut values, _), Json::Object(..)) => {
            let range = resolve_slice(key, values.len()).ok_or(INVALID_SLICE_BOUNDS)?;
            let old = Json::array(values[range.clone()].to_vec());
            let Json::Array(new, _) = update(old)? else {
                return Err("A slice of an array can only be assigned another array".to_owned());
            };
            let elements = Arc::make_mut(&mut values);
            elements.splice(range, new.iter().cloned());
            Ok(Json::array(std::mem::take(elements)))
        }
        (value @ (Json::String(_) | Json::Number(_) | Json::Bool(_)), Json::Object(..)) => {
            let kind = value.type_name();
            Err(format!("Cannot update field at object index of {kind}"))
        }
        (value, key) => Err(cannot_index_error(&value, key)),
    }
}

/// Implements `setpath(PATH; VALUE)`.
pub(super) fn set_path(value: Json, path: &[Json], new: Json) -> JqResult<Json> {
    match path.split_first() {
        None => Ok(new),
        Some((key, rest)) if rest.len() < usize::from(super::json::DEPTH_MAX) => {
            update_at_key(value, key, |old| set_path(old, rest, new))
        }
        Some(_) => Err("this path is too long: the limit is 256 keys".to_owned()),
    }
}

/// Returns `value` without the part at `path`.
pub(super) fn delete_path(value: Json, path: &[Json]) -> JqResult<Json> {
    let Some((key, rest)) = path.split_first() else {
        return Ok(Json::Null);
    };
    if value == Json::Null {
        return Ok(value);
    }
    if !rest.is_empty() {
        let old = index_value(&value, key)?;
        if old == Json::Null {
            return Ok(value);
        }
        drop(old);
        return update_at_key(value, key, |old| delete_path(old, rest));
    }
    match (value, key) {
        (Json::Object(mut pairs, depth), Json::String(key)) => {
            Arc::make_mut(&mut pairs).remove(key);
            Ok(Json::Object(pairs, depth))
        }
        (Json::Array(mut values, depth), Json::Number(number)) => {
            let at = resolve_index(*number, values.len()).filter(|at| *at < values.len());
            if let Some(at) = at {
                Arc::make_mut(&mut values).remove(at);
            }
            Ok(Json::Array(values, depth))
        }
        (Json::Array(mut values, depth), Json::Object(..)) => {
            let range = resolve_slice(key, values.len()).ok_or(INVALID_SLICE_BOUNDS)?;
            Arc::make_mut(&mut values).drain(range);
            Ok(Json::Array(values, depth))
        }
        (Json::Object(..), key) => {
            Err(format!("Cannot delete {} field of object", key.type_name()))
        }
        (Json::Array(..), key) => Err(format!(
            "Cannot delete {} element of array",
            key.type_name()
        )),
        (value, _) => Err(format!("Cannot delete fields from {}", value.type_name())),
    }
}
