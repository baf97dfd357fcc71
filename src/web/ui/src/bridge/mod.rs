//! `window.etcdscope`: the page's door for embedders and tests, described in `docs/embedding.md`.
//!
//! It moves virtual time itself, even while the clock stands, in slices so short that the page
//! stays alive. It must do nothing that a visitor couldn't do.

mod call;
mod reply;
mod run;
mod travel;

use js_sys::{Object, Promise, Reflect};
use wasm_bindgen::{JsValue, closure::Closure};

use super::{browser, host::Host};
use session::Action;
use units::plain_lines;

/// The shell that lines run in where none is named.
const SHELL: &str = "api";

/// Puts the door into the window.
pub(super) fn open(host: &Host) {
    let Some(window) = browser::window() else {
        return;
    };
    let door = Object::new();
    put2(&door, "exec", host, |host, line, options| {
        call::exec(host, &line, &options)
    });
    put2(&door, "output", host, |host, shell, _| {
        output(host, &name_of(&shell))
    });
    put2(&door, "interrupt", host, |host, shell, _| {
        host.interrupt(&name_of(&shell));
        JsValue::UNDEFINED
    });
    put2(&door, "input", host, |host, shell, text| {
        input(host, name_of(&shell), &text)
    });
    put2(&door, "type", host, |host, shell, text| {
        let lines = plain_lines(&text.as_string().unwrap_or_default());
        host.type_lines(&name_of(&shell), lines.lines().map(str::to_owned));
        JsValue::UNDEFINED
    });
    put2(&door, "advance", host, |host, ms, _| {
        call::advance(host, ms.as_f64().unwrap_or(0.0))
    });
    put2(&door, "run", host, |host, text, options| {
        run::run(host, &text, &options)
    });
    put2(&door, "reset", host, |host, world, _| {
        call::reset(host, &world)
    });
    put2(&door, "play", host, |host, file, name| {
        call::play(host, file, &name)
    });
    put2(&door, "state", host, |host, _, _| reply::state(host));
    put2(&door, "hash", host, |host, _, _| {
        format!("{:016x}", host.read(|session| session.hash())).into()
    });
    travel::put(&door, host);
    call::put_links(&door, host);
    set(&window, "etcdscope", &door);
}

/// Sets a property; on plain objects of our own that cannot fail.
fn set(object: &JsValue, name: &str, value: &JsValue) {
    let done = Reflect::set(object, &name.into(), value);
    debug_assert!(done.is_ok(), "our own objects take properties");
}

/// Puts a function of two arguments into the door. It lives as long as the page.
fn put2(
    door: &JsValue,
    name: &str,
    host: &Host,
    function: impl Fn(&Host, JsValue, JsValue) -> JsValue + 'static,
) {
    let host = host.clone();
    let function: Closure<dyn Fn(JsValue, JsValue) -> JsValue> =
        Closure::new(move |first, second| function(&host, first, second));
    set(door, name, &function.into_js_value());
}

/// The name of a shell, as given or the default.
fn name_of(shell: &JsValue) -> String {
    shell
        .as_string()
        .filter(|text| !text.is_empty())
        .unwrap_or_else(|| SHELL.to_owned())
}

/// What the command that runs in a shell, or ran last, has printed.
fn output(host: &Host, shell: &str) -> JsValue {
    host.read(|session| session.output(shell))
        .map_or(JsValue::NULL, |report| reply::report(&report))
}

/// A line of standard input, or its end.
fn input(host: &Host, shell: String, text: &JsValue) -> JsValue {
    let action = match text.as_string() {
        Some(text) if text.ends_with('\n') => Action::Input { shell, text },
        Some(text) => Action::Input {
            shell,
            text: format!("{text}\n"),
        },
        None => Action::EndOfInput { shell },
    };
    match host.try_apply(action) {
        Ok(()) => Promise::resolve(&JsValue::UNDEFINED).into(),
        Err(refusal) => Promise::reject(&reply::error(&refusal.to_string())).into(),
    }
}
