//! jq's string and regular expression builtins.

use std::sync::Arc;

use super::{
    functions::iterate_values,
    indexing::{JqResult, describe_value, index_value},
    json::Json,
};
use crate::{numbers::Double, text::Regex};

/// Calls a string builtin that takes no arguments. Returns `Ok(None)` if `name` is not such a
/// builtin.
pub(super) fn call_string_builtin_without_arguments(
    name: &str,
    input: &Json,
) -> JqResult<Option<Json>> {
    let explodes = matches!(name, "explode" | "ascii_downcase" | "ascii_upcase");
    if let ("implode", Json::Array(codes, _)) = (name, input) {
        let ch = |json: &Json| match json {
            Json::Number(code) => u32::try_from(code.truncate_to_i64())
                .ok()
                .and_then(char::from_u32),
            _ => None,
        };
        let chars: Option<String> = codes.iter().map(ch).collect();
        return match chars {
            Some(chars) => Ok(Some(Json::string(chars))),
            None => Err("Unicode codepoint must be numeric".to_owned()),
        };
    }
    let Json::String(text) = input else {
        return match name {
            _ if explodes => Err("explode input must be a string".to_owned()),
            "implode" => Err("implode input must be an array".to_owned()),
            "utf8bytelength" => Err(format!(
                "{} only strings have UTF-8 byte length",
                describe_value(input)
            )),
            "trim" | "ltrim" | "rtrim" => {
                Err(format!("{} cannot be trimmed", describe_value(input)))
            }
            _ => Ok(None),
        };
    };
    Ok(Some(match name {
        "explode" => {
            let codes = text
                .chars()
                .map(|ch| Double::from_integer(i64::from(u32::from(ch))));
            Json::array(codes.map(Json::Number).collect())
        }
        "ascii_downcase" => Json::string(text.to_ascii_lowercase()),
        "ascii_upcase" => Json::string(text.to_ascii_uppercase()),
        "utf8bytelength" => Json::from_usize(text.len()),
        "trim" => Json::string(text.trim()),
        "ltrim" => Json::string(text.trim_start()),
        "rtrim" => Json::string(text.trim_end()),
        "implode" => return Err("implode input must be an array".to_owned()),
        _ => return Ok(None),
    }))
}

/// Calls a string builtin that takes one argument.
pub(super) fn call_string_builtin_with_one_argument(
    name: &str,
    input: &Json,
    arg: &Json,
) -> JqResult<Json> {
    Ok(match (name, input, arg) {
        ("startswith", Json::String(text), Json::String(part)) => {
            Json::Bool(text.starts_with(part.as_str()))
        }
        ("endswith", Json::String(text), Json::String(part)) => {
            Json::Bool(text.ends_with(part.as_str()))
        }
        ("startswith" | "endswith", ..) => {
            return Err(format!("{name}() requires string inputs"));
        }
        ("ltrimstr", Json::String(text), Json::String(part)) => {
            Json::string(text.strip_prefix(part.as_str()).unwrap_or(text))
        }
        ("rtrimstr", Json::String(text), Json::String(part)) => {
            Json::string(text.strip_suffix(part.as_str()).unwrap_or(text))
        }
        ("ltrimstr" | "rtrimstr", input, _) => input.clone(),
        ("split", Json::String(text), Json::String(separator)) => split_string(text, separator),
        ("split", ..) => return Err("split input and separator must be strings".to_owned()),
        ("join", input, separator) => join_values(&iterate_values(input)?, separator)?,
        ("indices", Json::String(text), Json::String(part)) => {
            let all = text.char_indices().enumerate();
            let found = all.filter(|(_, (at, _))| text[*at..].starts_with(part.as_str()));
            let none = part.is_empty();
            Json::array(
                found
                    .filter(|_| !none)
                    .map(|(at, _)| Json::from_usize(at))
                    .collect(),
            )
        }
        ("indices", Json::Array(..), Json::Array(..)) => index_value(input, arg)?,
        ("indices", Json::Array(..), _) => index_value(input, &Json::array(vec![arg.clone()]))?,
        ("indices", ..) => index_value(input, arg)?,
        _ => return Err(format!("{name}/1 is not defined")),
    })
}

fn join_values(values: &[Json], separator: &Json) -> JqResult<Json> {
    let mut text = Json::string("");
    for (index, value) in values.iter().enumerate() {
        let value = match value {
            Json::Null => Json::string(""),
            Json::Bool(_) | Json::Number(_) => Json::String(value.to_raw_string()),
            other => other.clone(),
        };
        if index > 0 {
            text = super::functions::apply_operator("+", text, separator.clone())?;
        }
        text = super::functions::apply_operator("+", text, value)?;
    }
    Ok(text)
}

pub(super) fn split_string(text: &str, separator: &str) -> Json {
    let parts: Vec<Json> = if text.is_empty() {
        Vec::new()
    } else if separator.is_empty() {
        text.chars().map(Json::string).collect()
    } else {
        text.split(separator).map(Json::string).collect()
    };
    Json::array(parts)
}

/// The maximum number of regex matches in one call.
const MATCHES_MAX: usize = 100_000;

/// The byte ranges of one match: the whole match, then each capture group. `None` is a group that
/// did not participate.
type MatchGroups = Vec<Option<std::ops::Range<usize>>>;

/// Compiles `pattern`, and returns the regex with its first match in the input, or with all matches
/// if the flags include `g`.
fn find_matches(input: &Json, pattern: &Json, flags: &Json) -> JqResult<(Regex, Vec<MatchGroups>)> {
    let not_a_string = |json: &Json| {
        format!(
            "{} cannot be matched, as it is not a string",
            describe_value(json)
        )
    };
    let Json::String(text) = input else {
        return Err(not_a_string(input));
    };
    let Json::String(pattern) = pattern else {
        return Err(not_a_string(pattern));
    };
    let flags = match flags {
        Json::Null => Arc::default(),
        Json::String(flags) => Arc::clone(flags),
        other => return Err(format!("{} is not a string", describe_value(other))),
    };
    if !flags.chars().all(|flag| "gimnpslx".contains(flag)) {
        return Err(format!("{flags} is not a valid modifier string"));
    }
    let regex = Regex::perl(pattern, &flags).map_err(|error| format!("Regex failure: {error}"))?;
    let (mut found, mut at) = (Vec::new(), 0);
    while let Some(span) = regex.find(text.as_bytes(), at) {
        let groups = regex.capture_groups(text.as_bytes(), span);
        let end = groups[0].clone().map_or(span.1, |group| group.end);
        found.push(groups);
        if found.len() > MATCHES_MAX {
            return Err("regular expression has too many matches: the limit is 100,000".to_owned());
        }
        let next = text[end..].chars().next().map_or(1, char::len_utf8);
        at = if end > span.0 { end } else { end + next };
        if at >= text.len() || !flags.contains('g') {
            break;
        }
    }
    Ok((regex, found))
}

/// Returns the array of match objects for jq's `match`. Offsets and lengths count characters, not
/// bytes.
pub(super) fn build_match_objects(whole: &Json, pattern: &Json, flags: &Json) -> JqResult<Json> {
    let (regex, found) = find_matches(whole, pattern, flags)?;
    let text = whole.to_raw_string();
    // Keep a running character count, so that the text is not rescanned for every match.
    let (mut counted, mut char_offset) = (0, 0);
    let mut all = Vec::new();
    for groups in found {
        let start = groups[0].clone().map_or(0, |group| group.start);
        char_offset += text[counted..start].chars().count();
        counted = start;
        let part = |range: Option<std::ops::Range<usize>>| match range {
            Some(range) => {
                let own = &text[range.clone()];
                let before = text[start..range.start].chars().count();
                let length = ("length", Json::from_usize(own.chars().count()));
                let offset = ("offset", Json::from_usize(char_offset + before));
                vec![offset, length, ("string", Json::string(own))]
            }
            None => vec![
                ("offset", Json::Number(Double::from_integer(-1))),
                ("string", Json::Null),
                ("length", Json::from_usize(0)),
            ],
        };
        let object = |pairs: Vec<(&str, Json)>| {
            let pairs = pairs.into_iter();
            Json::object(pairs.map(|(key, value)| (Arc::new(key.to_owned()), value)))
        };
        let mut groups = groups.into_iter();
        let mut whole = part(groups.next().flatten());
        let captures = groups.zip(regex.group_names()).map(|(range, name)| {
            let mut own = part(range);
            let name = name
                .as_ref()
                .map_or(Json::Null, |name| Json::string(name.as_str()));
            own.push(("name", name));
            object(own)
        });
        whole.push(("captures", Json::array(captures.collect())));
        all.push(object(whole));
    }
    Ok(Json::array(all))
}

/// Splits the input at each regex match. Returns an array that alternates between a piece of
/// unmatched text and an object holding the next match's named captures.
pub(super) fn split_at_matches(input: &Json, pattern: &Json, flags: &Json) -> JqResult<Json> {
    let (regex, found) = find_matches(input, pattern, flags)?;
    let (text, mut at, mut pieces) = (input.to_raw_string(), 0, Vec::new());
    for groups in found {
        let span = groups[0].clone().unwrap_or_default();
        pieces.push(Json::string(&text[at..span.start]));
        at = span.end;
        let named = groups.into_iter().skip(1).zip(regex.group_names());
        pieces.push(Json::object(named.filter_map(|(range, name)| {
            let value = range.map_or(Json::Null, |range| Json::string(&text[range]));
            Some((Arc::new(name.clone()?), value))
        })));
    }
    pieces.push(Json::string(&text[at..]));
    Ok(Json::array(pieces))
}
