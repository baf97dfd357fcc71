//! The time travel methods of the JavaScript API.

use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;

use super::{Host, define_method, reply};
use session::{Navigation, Position, Seek, Session, Stamp};
use units::Micros;

/// Defines `seek`, `fork`, `switchTo`, `branches` and `position` on the API object.
pub(super) fn define_time_travel_methods(api: &Object, host: &Host) {
    define_method(api, "seek", host, |host, target, _| {
        let seek = parse_seek_target(&target);
        apply_and_report_position(host, Navigation::Seek(seek))
    });
    define_method(api, "fork", host, |host, name, _| {
        let name = name.as_string();
        apply_and_report_position(host, Navigation::Fork { name })
    });
    define_method(api, "switchTo", host, |host, name, _| {
        let name = name.as_string().unwrap_or_default();
        apply_and_report_position(host, Navigation::Switch { name })
    });
    define_method(api, "branches", host, |host, _, _| {
        host.read(Session::format_branches).into()
    });
    define_method(api, "position", host, |host, _, _| position_to_js(host));
}

/// Applies a time travel action and returns the new playhead position. On failure it returns an
/// `Error` rather than throwing it.
fn apply_and_report_position(host: &Host, navigation: Navigation) -> JsValue {
    match host.try_navigate(navigation) {
        Ok(()) => position_to_js(host),
        Err(error) => reply::js_error(&error.to_string()),
    }
}

/// Parses the argument of `seek`: a time in microseconds, `{time, events, inputs}`, `"back"` or
/// `"forward"`. Anything else means the present.
fn parse_seek_target(target: &JsValue) -> Seek {
    if let Some(time) = target.as_f64() {
        return Seek::To(Micros(js_number_to_u64(time)));
    }
    match target.as_string().as_deref() {
        Some("back") => return Seek::Back,
        Some("forward") => return Seek::Forward,
        _ => {}
    }
    let field = |name: &str| {
        Reflect::get(target, &name.into())
            .ok()?
            .as_f64()
            .map(js_number_to_u64)
    };
    let (Some(time), Some(events)) = (field("time"), field("events")) else {
        return Seek::Now;
    };
    let inputs = usize::try_from(field("inputs").unwrap_or_default()).unwrap_or(usize::MAX);
    let time = Micros(time);
    Seek::At(Position {
        stamp: Stamp { time, events },
        inputs,
    })
}

/// Converts a JavaScript number to an integer. NaN and negative values become 0.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the value is clamped to the integers that an f64 represents exactly"
)]
fn js_number_to_u64(number: f64) -> u64 {
    number.clamp(0.0, 9_007_199_254_740_991.0) as u64
}

/// Returns the playhead position as the object `{time, events, inputs, end, past, branch}`.
#[allow(clippy::cast_precision_loss, reason = "far below 2^53")]
fn position_to_js(host: &Host) -> JsValue {
    let (at, end, past, branch) = host.read(|session| {
        (
            session.position(),
            session.end_time(),
            session.is_in_past(),
            session.branch_name().to_owned(),
        )
    });
    let object = Object::new();
    let number = |value: u64| JsValue::from_f64(value as f64);
    super::set_property(&object, "time", &number(at.stamp.time.0));
    super::set_property(&object, "events", &number(at.stamp.events));
    super::set_property(&object, "inputs", &number(at.inputs as u64));
    super::set_property(&object, "end", &number(end.0));
    super::set_property(&object, "past", &past.into());
    super::set_property(&object, "branch", &branch.into());
    object.into()
}
