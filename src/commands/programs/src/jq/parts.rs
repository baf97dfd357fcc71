//! Parts of JSON values: what a key, a place or a range names, and how it is changed.

use std::sync::Arc;

use super::json::Json;
use crate::numbers::Double;

pub(super) type JqResult<T> = Result<T, String>;

/// Places that a list may get by naming one of them.
const PLACES_MAX: usize = 1_000_000;

/// What messages call a value.
pub(super) fn shown(value: &Json) -> String {
    let text = value.line();
    let kind = value.kind();
    if text.len() > 11 {
        let kept: String = text.chars().take(10).collect();
        return format!("{kind} ({kept}...)");
    }
    format!("{kind} ({text})")
}

/// The place in a list that a number names; below 0 it counts from the end.
fn place(number: Double, count: usize) -> Option<usize> {
    let at = number.floor().truncated();
    let at = if at < 0 {
        at.saturating_add(count as i64)
    } else {
        at
    };
    usize::try_from(at).ok()
}

/// What `{"start": 1, "end": 2}` means of so many.
fn range(key: &Json, count: usize) -> Option<std::ops::Range<usize>> {
    let end = |name: &str, none: usize| match key.get(name).unwrap_or(&Json::Null) {
        Json::Null => Some(none),
        // The end includes what it only touches.
        Json::Number(double) if name == "end" => Some(place(double.ceil(), count).unwrap_or(0)),
        Json::Number(double) => Some(place(*double, count).unwrap_or(0)),
        _ => None,
    };
    let from = end("start", 0)?.min(count);
    Some(from..end("end", count)?.clamp(from, count))
}

fn refused(value: &Json, key: &Json) -> String {
    match key {
        Json::String(key) => format!("Cannot index {} with string \"{key}\"", value.kind()),
        key => format!("Cannot index {} with {}", value.kind(), key.kind()),
    }
}

const RANGE: &str = "Start and end indices of an array slice must be numbers";

pub(super) fn item(value: &Json, key: &Json) -> JqResult<Json> {
    match (value, key) {
        (Json::Null, Json::String(_) | Json::Number(_) | Json::Object(..)) => Ok(Json::Null),
        (Json::Object(..), Json::String(key)) => Ok(value.get(key).cloned().unwrap_or_default()),
        (Json::Array(values, _), Json::Number(number)) => {
            let whole = number.floor() == *number;
            let found = place(*number, values.len()).filter(|_| whole);
            let found = found.and_then(|place| values.get(place));
            Ok(found.cloned().unwrap_or_default())
        }
        (Json::Array(values, _), Json::Object(..)) => {
            let range = range(key, values.len()).ok_or(RANGE)?;
            Ok(Json::list(values[range].to_vec()))
        }
        (Json::String(text), Json::Object(..)) => {
            let letters: Vec<char> = text.chars().collect();
            let range = range(key, letters.len()).ok_or(RANGE)?;
            Ok(Json::text(letters[range].iter().collect::<String>()))
        }
        (Json::Array(values, _), Json::Array(part, _)) => Ok(Json::list(places(values, part))),
        _ => Err(refused(value, key)),
    }
}

/// Where a list has another one.
fn places(values: &[Json], part: &[Json]) -> Vec<Json> {
    let same = |from: usize| {
        let pairs = values[from..].iter().zip(part);
        pairs.clone().count() == part.len()
            && pairs.clone().all(|(value, part)| value.order(part).is_eq())
    };
    let all = 0..values.len();
    all.filter(|at| !part.is_empty() && same(*at))
        .map(Json::count)
        .collect()
}

/// Changes the part of a value that a key names.
fn put(value: Json, key: &Json, by: impl FnOnce(Json) -> JqResult<Json>) -> JqResult<Json> {
    let value = match (value, key) {
        (Json::Null, Json::String(_)) => Json::object(Vec::new()),
        (Json::Null, Json::Number(_) | Json::Object(..)) => Json::list(Vec::new()),
        (value, _) => value,
    };
    match (value, key) {
        (Json::Object(mut pairs, depth), Json::String(name)) => {
            // What is changed is taken out, so that nothing is copied.
            let old = Arc::make_mut(&mut pairs).get_mut(name).map(std::mem::take);
            let new = by(old.unwrap_or_default())?;
            let mut value = Json::Object(pairs, depth);
            value.put(name, new);
            Ok(value)
        }
        (Json::Array(mut values, depth), Json::Number(number)) => {
            let at = place(*number, values.len()).ok_or("Out of bounds negative array index")?;
            if at >= PLACES_MAX.max(values.len()) {
                return Err("Array index too large".to_owned());
            }
            let own = Arc::make_mut(&mut values);
            own.resize(own.len().max(at + 1), Json::Null);
            let new = by(std::mem::take(&mut own[at]))?;
            let depth = depth.max(1 + new.depth());
            own[at] = new;
            Ok(Json::Array(values, depth))
        }
        (Json::Array(mut values, _), Json::Object(..)) => {
            let range = range(key, values.len()).ok_or(RANGE)?;
            let old = Json::list(values[range.clone()].to_vec());
            let Json::Array(new, _) = by(old)? else {
                return Err("A slice of an array can only be assigned another array".to_owned());
            };
            let own = Arc::make_mut(&mut values);
            own.splice(range, new.iter().cloned());
            Ok(Json::list(std::mem::take(own)))
        }
        (value @ (Json::String(_) | Json::Number(_) | Json::Bool(_)), Json::Object(..)) => {
            let kind = value.kind();
            Err(format!("Cannot update field at object index of {kind}"))
        }
        (value, key) => Err(refused(&value, key)),
    }
}

/// `setpath(WAY; VALUE)`
pub(super) fn set(value: Json, path: &[Json], new: Json) -> JqResult<Json> {
    match path.split_first() {
        None => Ok(new),
        Some((key, rest)) if rest.len() < usize::from(super::json::DEPTH_MAX) => {
            put(value, key, |old| set(old, rest, new))
        }
        Some(_) => Err("this path is too long".to_owned()),
    }
}

/// Takes away what a way names.
pub(super) fn remove(value: Json, path: &[Json]) -> JqResult<Json> {
    let Some((key, rest)) = path.split_first() else {
        return Ok(Json::Null);
    };
    if value == Json::Null {
        return Ok(value);
    }
    if !rest.is_empty() {
        let old = item(&value, key)?;
        if old == Json::Null {
            return Ok(value);
        }
        drop(old);
        return put(value, key, |old| remove(old, rest));
    }
    match (value, key) {
        (Json::Object(mut pairs, depth), Json::String(key)) => {
            Arc::make_mut(&mut pairs).remove(key);
            Ok(Json::Object(pairs, depth))
        }
        (Json::Array(mut values, depth), Json::Number(number)) => {
            let at = place(*number, values.len()).filter(|at| *at < values.len());
            if let Some(at) = at {
                Arc::make_mut(&mut values).remove(at);
            }
            Ok(Json::Array(values, depth))
        }
        (Json::Array(mut values, depth), Json::Object(..)) => {
            let range = range(key, values.len()).ok_or(RANGE)?;
            Arc::make_mut(&mut values).drain(range);
            Ok(Json::Array(values, depth))
        }
        (Json::Object(..), key) => Err(format!("Cannot delete {} field of object", key.kind())),
        (Json::Array(..), key) => Err(format!("Cannot delete {} element of array", key.kind())),
        (value, _) => Err(format!("Cannot delete fields from {}", value.kind())),
    }
}
