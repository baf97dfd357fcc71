//! jq's dates: lists such as `[2024, 0, 31, …]`, whose months count from 0.

use super::{json::Json, parts::JqResult};
use crate::{
    calendar::{Moment, days, read, written},
    numbers::Double,
};

/// The parts of a moment; the seconds may have some of their own.
fn broken_down(number: Double) -> Json {
    let moment = Moment::at(number.floor().truncated());
    let part = number.minus(number.floor());
    let parts = [
        moment.year,
        moment.month - 1,
        moment.day,
        moment.hour,
        moment.minute,
        moment.second,
        moment.weekday,
        moment.day_of_year,
    ];
    let mut parts = parts.map(Double::whole);
    parts[5] = parts[5].plus(part);
    Json::list(parts.map(Json::Number).to_vec())
}

/// The moment that a list means, if it is one.
fn moment(value: &Json) -> Option<Moment> {
    let Json::Array(parts, _) = value else {
        return None;
    };
    let parts = parts.iter().map(|part| match part {
        Json::Number(double) => Some(double.truncated().clamp(-999_999_999, 999_999_999)),
        _ => None,
    });
    let parts: Vec<i64> = parts.collect::<Option<_>>()?;
    let [year, month, day, hour, minute, second, ..] = parts[..] else {
        return None;
    };
    Some(Moment::of([year, month + 1, day, hour, minute, second]))
}

/// `gmtime`, `localtime` and `mktime`.
pub(super) fn plain(name: &str, value: &Json) -> JqResult<Json> {
    if name != "mktime" {
        return match value {
            Json::Number(number) => Ok(broken_down(*number)),
            _ => Err(format!("{name}() requires numeric inputs")),
        };
    }
    if value.kind() != "array" {
        return Err("mktime requires array inputs".to_owned());
    }
    let moment = moment(value).ok_or("mktime requires parsed datetime inputs")?;
    Ok(Json::Number(Double::whole(moment.seconds())))
}

/// `strftime(FORMAT)` and `strptime(FORMAT)`.
pub(super) fn with(name: &str, value: &Json, format: &Json) -> JqResult<Json> {
    if name == "strptime" {
        let (Json::String(text), Json::String(format)) = (value, format) else {
            return Err("strptime/1 requires string inputs and arguments".to_owned());
        };
        let moment = read(text, format);
        let mut moment =
            moment.ok_or_else(|| format!("date \"{text}\" does not match format \"{format}\""))?;
        if format.contains("%j") && moment.day == 0 {
            moment.day = moment.day_of_year + 1;
        }
        let first = days(moment.year, moment.month, moment.day);
        let whole = Moment::at(first * crate::calendar::DAY);
        let clock = moment.seconds() - whole.seconds();
        return Ok(broken_down(Double::whole(whole.seconds() + clock)));
    }
    let parsed = match value {
        Json::Number(number) => moment(&broken_down(*number)),
        other => moment(other),
    };
    let parsed = parsed.ok_or_else(|| format!("{name}/1 requires parsed datetime inputs"))?;
    let Json::String(format) = format else {
        return Err(format!("{name}/1 requires a string format"));
    };
    Ok(Json::text(written(format, parsed.seconds(), 0)))
}
