//! Time travel through the page's door.

use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;

use super::{Host, put2, reply};
use session::{Action, Position, Seek, Session, Stamp};
use units::Micros;

/// Puts the calls into the door.
pub(super) fn put(door: &Object, host: &Host) {
    put2(door, "seek", host, |host, place, _| {
        let seek = seek_of(&place);
        act(host, Action::Seek(seek))
    });
    put2(door, "fork", host, |host, name, _| {
        let name = name.as_string();
        act(host, Action::Fork { name })
    });
    put2(door, "switchTo", host, |host, name, _| {
        let name = name.as_string().unwrap_or_default();
        act(host, Action::Switch { name })
    });
    put2(door, "branches", host, |host, _, _| {
        host.read(Session::branches_text).into()
    });
    put2(door, "position", host, |host, _, _| position(host));
}

/// Does it and says where the playhead stands then; throws nothing, returns the error.
fn act(host: &Host, action: Action) -> JsValue {
    match host.try_travel(action) {
        Ok(()) => position(host),
        Err(refusal) => reply::error(&refusal.to_string()),
    }
}

/// Where to: a time in µs, `{time, events, inputs}`, `"back"`, `"forward"`, or nothing: now.
fn seek_of(place: &JsValue) -> Seek {
    if let Some(time) = place.as_f64() {
        return Seek::To(Micros(whole(time)));
    }
    match place.as_string().as_deref() {
        Some("back") => return Seek::Back,
        Some("forward") => return Seek::Forward,
        _ => {}
    }
    let field = |name: &str| Reflect::get(place, &name.into()).ok()?.as_f64().map(whole);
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

/// A number of JavaScript's as a count; what is none is 0.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "clamped to what a float holds exactly"
)]
fn whole(number: f64) -> u64 {
    number.clamp(0.0, 9_007_199_254_740_991.0) as u64
}

/// `{time, events, inputs, end, past, branch}`.
#[allow(clippy::cast_precision_loss, reason = "far below 2^53")]
fn position(host: &Host) -> JsValue {
    let (at, end, past, branch) = host.read(|session| {
        (
            session.position(),
            session.end(),
            session.past(),
            session.branch().to_owned(),
        )
    });
    let object = Object::new();
    let number = |value: u64| JsValue::from_f64(value as f64);
    super::set(&object, "time", &number(at.stamp.time.0));
    super::set(&object, "events", &number(at.stamp.events));
    super::set(&object, "inputs", &number(at.inputs as u64));
    super::set(&object, "end", &number(end.0));
    super::set(&object, "past", &past.into());
    super::set(&object, "branch", &branch.into());
    object.into()
}
