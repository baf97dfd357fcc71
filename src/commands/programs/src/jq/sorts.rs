//! jq's functions that put a list in order: each of its values has a key.

use super::{
    json::Json,
    parts::{JqResult, shown},
};
use crate::order::places;

/// `sort`, `group`, `min` and `max` of a list, by the keys of its values.
pub(super) fn by(name: &str, whole: &Json, keys: &Json) -> JqResult<Json> {
    let (Json::Array(values, _), Json::Array(keys, _)) = (whole, keys) else {
        let both = || format!("{} and {}", shown(whole), shown(keys));
        return Err(match name {
            "min" | "max" => format!("{} cannot be iterated over", both()),
            _ if whole == keys => {
                format!("{} cannot be sorted, as it is not an array", shown(whole))
            }
            _ => format!("{} cannot be sorted, as they are not both arrays", both()),
        });
    };
    let count = keys.len().min(values.len());
    let places = places(count, &|left, right| keys[left].order(&keys[right]));
    let pairs = places
        .into_iter()
        .map(|place| (&keys[place], &values[place]));
    let pairs: Vec<(&Json, &Json)> = pairs.collect();
    let value =
        |pair: Option<&(&Json, &Json)>| pair.map_or(Json::Null, |(_, value)| (*value).clone());
    Ok(match name {
        "min" => value(pairs.first()),
        "max" => value(pairs.last()),
        "sort" => Json::list(pairs.into_iter().map(|(_, value)| value.clone()).collect()),
        _ => {
            let groups = pairs.chunk_by(|left, right| left.0.order(right.0).is_eq());
            let values = |group: &[(&Json, &Json)]| {
                group.iter().map(|(_, value)| (*value).clone()).collect()
            };
            Json::list(groups.map(|group| Json::list(values(group))).collect())
        }
    })
}
