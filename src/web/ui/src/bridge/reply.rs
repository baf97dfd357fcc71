//! Converts reports, session state and errors into JavaScript values for API callers.

use js_sys::{Error, JSON, Object};
use wasm_bindgen::JsValue;

use super::{Host, set_property};
use session::{Refusal, Report, Status};

/// Converts a command's report into the object `{stdout, stderr, exitCode, status}`.
pub(super) fn report_to_js(report: &Report) -> JsValue {
    let object = Object::new();
    set_property(&object, "stdout", &bytes_to_js_string(&report.stdout));
    set_property(&object, "stderr", &bytes_to_js_string(&report.stderr));
    set_property(
        &object,
        "exitCode",
        &report.exit.map_or(JsValue::NULL, Into::into),
    );
    set_property(&object, "status", &status_name(report.status).into());
    object.into()
}

fn bytes_to_js_string(bytes: &[u8]) -> JsValue {
    String::from_utf8_lossy(bytes).as_ref().into()
}

fn status_name(status: Status) -> &'static str {
    match status {
        Status::Running => "running",
        Status::Done => "done",
        Status::Holding => "holding",
        Status::Reading => "reading",
    }
}

/// Returns the session's state as a plain JavaScript object.
pub(super) fn state_to_js(host: &Host) -> JsValue {
    let json = serde_json::to_string(&host.read(|session| session.state()));
    let json = json.expect("the state contains only numbers, strings and lists");
    JSON::parse(&json).expect("serde_json writes valid JSON")
}

/// Creates a JavaScript `Error` with this message.
pub(super) fn js_error(message: &str) -> JsValue {
    Error::new(message).into()
}

/// The exit code reported for a rejected command line. bash uses the same code for syntax errors.
const REJECTED_EXIT_CODE: i32 = 2;

/// Converts the rejection of a command into a failed report.
pub(super) fn rejection(refusal: &Refusal) -> JsValue {
    report_to_js(&Report {
        stderr: format!("{refusal}\n").into_bytes(),
        exit: Some(REJECTED_EXIT_CODE),
        status: Status::Done,
        ..Report::default()
    })
}
