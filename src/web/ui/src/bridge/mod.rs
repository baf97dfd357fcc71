//! The methods beneath the JavaScript API, which `docs/javascript-api.md` describes. `async-api.js`
//! turns their results into promises, and a returned `Error` into a rejection.
//!
//! API calls advance virtual time themselves, even while the clock is paused, in slices short
//! enough to keep the UI responsive. The API must not do anything that a user couldn't do.

mod call;
mod moments;
mod post;
mod reply;
mod run;
mod travel;

use js_sys::{Object, Promise, Reflect};
use wasm_bindgen::{JsValue, closure::Closure};

use session::{Input, Refusal, commands::parse_clock_command};
use ui_base::platform::browser;
use ui_host::host::{Host, OpenStatus, RestoreStatus};
use units::normalize_text;

/// The shell that commands run in if the caller names none.
const DEFAULT_SHELL: &str = "api";

/// Leaves the methods on the window, from where `async-api.js` takes them.
pub(crate) fn install_api(host: &Host) {
    let Some(window) = browser::window() else {
        return;
    };
    let api = Object::new();
    define_method(&api, "exec", host, |host, line, options| {
        call::exec(host, &line, &options)
    });
    define_method(&api, "output", host, |host, shell, _| {
        shell_output(host, &shell_name_or_default(&shell))
    });
    define_method(&api, "interrupt", host, |host, shell, _| {
        host.interrupt(&shell_name_or_default(&shell));
        JsValue::UNDEFINED
    });
    define_method(&api, "input", host, |host, shell, text| {
        send_input(host, shell_name_or_default(&shell), &text)
    });
    define_method(&api, "type", host, |host, shell, text| {
        type_text(host, shell_name_or_default(&shell), &text)
    });
    define_method(&api, "advance", host, |host, ms, _| {
        call::advance(host, ms.as_f64().unwrap_or(0.0))
    });
    define_method(&api, "run", host, |host, text, options| {
        run::run_pasted_text(host, &text, &options)
    });
    define_method(&api, "reset", host, |host, world, _| {
        call::reset(host, &world)
    });
    define_method(&api, "play", host, |host, file, name| {
        call::load_snapshot(host, file, &name)
    });
    define_method(&api, "state", host, |host, _, _| reply::state_to_js(host));
    define_method(&api, "hash", host, |host, _, _| {
        format!("{:016x}", host.read(|session| session.hash())).into()
    });
    travel::define_time_travel_methods(&api, host);
    call::define_link_methods(&api, host);
    set_property(&window, "etcdscopeBridge", &api);
    // Only the app's own scripts call these, so they are not part of the API object.
    define_method(&window, "etcdscopeMoments", host, |host, _, _| {
        moments::list_moments(host)
    });
    define_method(&window, "etcdscopeRunBlock", host, |host, request, _| {
        post::run_block(host, request)
    });
    define_method(&window, "etcdscopeJobOutput", host, |host, path, _| {
        post::read_job_output(host, &path)
    });
    define_method(&window, "etcdscopeIsRestoring", host, |host, _, _| {
        let is_opening_link = matches!(host.open_status(), OpenStatus::Opening(_));
        (is_opening_link || matches!(host.restore_status(), RestoreStatus::Restoring { .. })).into()
    });
}

/// Sets a property of a JavaScript object. This can't fail on the plain objects that this module
/// creates.
fn set_property(object: &JsValue, name: &str, value: &JsValue) {
    let result = Reflect::set(object, &name.into(), value);
    debug_assert!(result.is_ok(), "our own objects take properties");
}

/// Adds a method with up to two arguments to the API object. The closure is never freed.
fn define_method(
    api: &JsValue,
    name: &str,
    host: &Host,
    function: impl Fn(&Host, JsValue, JsValue) -> JsValue + 'static,
) {
    let host = host.clone();
    let function: Closure<dyn Fn(JsValue, JsValue) -> JsValue> =
        Closure::new(move |first, second| function(&host, first, second));
    set_property(api, name, &function.into_js_value());
}

/// Returns the given shell name, or the default if it is empty or not a string.
fn shell_name_or_default(shell: &JsValue) -> String {
    shell
        .as_string()
        .filter(|text| !text.is_empty())
        .unwrap_or_else(|| DEFAULT_SHELL.to_owned())
}

/// Returns the output, exit code and status of a shell's current or last command as a JavaScript
/// object, or `null` if there is no command.
fn shell_output(host: &Host, shell: &str) -> JsValue {
    host.read(|session| session.output(shell))
        .map_or(JsValue::NULL, |report| reply::report_to_js(&report))
}

/// Implements `etcdscope.type`. Returns an `Error` if the text needs a shell that is not open. Clock
/// commands need none.
fn type_text(host: &Host, shell: String, text: &JsValue) -> JsValue {
    let text = normalize_text(&text.as_string().unwrap_or_default());
    let needs_shell = text.lines().any(|line| parse_clock_command(line).is_none());
    if needs_shell && host.read(|session| session.shell_state(&shell).is_none()) {
        return reply::js_error(&Refusal::NoSuchShell(shell).to_string());
    }
    host.type_lines(&shell, text.lines().map(str::to_owned));
    JsValue::UNDEFINED
}

/// Sends a line to the standard input of a shell's command, or ends that input if `text` is not a
/// string. Returns a promise.
fn send_input(host: &Host, shell: String, text: &JsValue) -> JsValue {
    let action = match text.as_string() {
        Some(text) if text.ends_with('\n') => Input::Stdin { shell, text },
        Some(text) => Input::Stdin {
            shell,
            text: format!("{text}\n"),
        },
        None => Input::EndOfInput { shell },
    };
    match host.try_apply(action) {
        Ok(()) => Promise::resolve(&JsValue::UNDEFINED).into(),
        Err(error) => Promise::reject(&reply::js_error(&error.to_string())).into(),
    }
}
