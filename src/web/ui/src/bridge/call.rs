//! The asynchronous API methods. They return promises, and those that take virtual time advance it
//! themselves, in slices.

use std::pin::Pin;

use js_sys::{Reflect, Uint8Array};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::future_to_promise;

use super::{DEFAULT_SHELL, Host, define_method, reply};
use session::{
    MAX_SNAPSHOT_BYTES, Refusal, Report, Session, Status, Ticket,
    commands::{self, ClockCommand},
    link::packed,
    script::{SettingProblem, usable_settings},
};
use ui_base::{
    go,
    platform::{browser, file_upload, route::Screen},
    prefs::Prefs,
};
use ui_features::{persistence::database_copy, share};
use ui_host::host::{FRAME_BUDGET_MS, links, navigation_action, run_benchmark};
use units::Micros;

/// The virtual time between checks of whether a command has finished.
const POLL_STEP: Micros = Micros::from_ms(1);
/// The virtual time after which `exec` stops fast-forwarding and lets the normal clock run, because
/// the command may be waiting for the user.
const MAX_FAST_FORWARD: Micros = Micros::from_secs(600);
/// The wall-clock interval between checks of a command that is no longer fast-forwarded.
const IDLE_POLL_MS: i32 = 50;
/// How long a command waits for a lesson to download.
const MAX_OPENING_MS: f64 = 15_000.0;

/// Implements `etcdscope.exec`: runs a command in a shell and returns a promise of the command's
/// output, exit code and status.
pub(super) fn exec(host: &Host, line: &JsValue, options: &JsValue) -> JsValue {
    let line = line.as_string().unwrap_or_default();
    let option = |name: &str| {
        let value = Reflect::get(options, &name.into())
            .ok()
            .and_then(|value| value.as_string());
        value.filter(|text| !text.is_empty())
    };
    let shell = option("shell").unwrap_or_else(|| DEFAULT_SHELL.to_owned());
    let endpoint = option("endpoint");
    if let Some(command) = commands::parse_clock_command(&line) {
        return exec_clock_command(host, &shell, command);
    }
    let host = host.clone();
    to_promise(async move { exec_line(&host, &shell, &line, endpoint.as_deref()).await })
}

async fn exec_line(
    host: &Host,
    shell: &str,
    line: &str,
    endpoint: Option<&str>,
) -> Result<JsValue, JsValue> {
    wait_for_requested_session(host).await;
    if host.needs_go_download(shell, line) {
        go::load_runner().await;
    }
    match host.exec(shell, line, endpoint) {
        Ok(ticket) => Ok(reply::report_to_js(
            &advance_until_command_result(host, &ticket).await,
        )),
        Err(error) => Err(reply::js_error(&error.to_string())),
    }
}

/// Waits while the URL's lesson or challenge is opening, because it will replace the session.
pub(super) async fn wait_for_requested_session(host: &Host) {
    let deadline = browser::wall_ms() + MAX_OPENING_MS;
    let is_opening = || {
        matches!(
            host.screen_request(),
            Some(Screen::Lesson { .. } | Screen::Homework(_) | Screen::Challenge(_))
        )
    };
    while is_opening() && browser::wall_ms() < deadline {
        browser::sleep_ms(IDLE_POLL_MS).await;
    }
}

/// Converts a future into a JavaScript promise. The future is boxed so that all callers share one
/// instance of the generic code.
pub(super) fn to_promise(
    future: impl Future<Output = Result<JsValue, JsValue>> + 'static,
) -> JsValue {
    let future: Pin<Box<dyn Future<Output = Result<JsValue, JsValue>>>> = Box::pin(future);
    future_to_promise(future).into()
}

/// Runs a command that controls the clock, such as `sim run`, without adding it to a transcript.
/// The returned promise resolves when the command is done.
pub(super) fn exec_clock_command(host: &Host, shell: &str, command: ClockCommand) -> JsValue {
    let success_report = |stdout: String| {
        let (stdout, exit, status) = (stdout.into_bytes(), Some(0), Status::Done);
        reply::report_to_js(&Report {
            stdout,
            exit,
            status,
            ..Report::default()
        })
    };
    if let ClockCommand::Bench { puts, in_flight } = command {
        let future = async move {
            Ok(success_report(format!(
                "{}\n",
                run_benchmark(puts, in_flight).await
            )))
        };
        return to_promise(future);
    }
    if let ClockCommand::Run(span) = command {
        let host = host.clone();
        return to_promise(async move {
            let result = host.advance_async(span).await;
            result.map_err(|refusal| reply::js_error(&refusal.to_string()))?;
            Ok(success_report(String::new()))
        });
    }
    let report = match navigation_action(&command) {
        Some(action) => match host.try_navigate(action) {
            Ok(()) => success_report(String::new()),
            Err(refusal) => reply::rejection(&refusal),
        },
        None if command == ClockCommand::Branches => {
            success_report(host.read(Session::format_branches))
        }
        None => {
            host.run_clock_command(shell, command);
            success_report(String::new())
        }
    };
    js_sys::Promise::resolve(&report).into()
}

/// Advances virtual time until the command identified by `ticket` exits, waits for input, or starts
/// running indefinitely, as a watch does. Returns the command's output and status. If the clock is
/// paused when fast-forwarding stops, the command cannot go on, and is reported as still running.
async fn advance_until_command_result(host: &Host, ticket: &Ticket) -> Report {
    let poll = |is_stalled: bool| {
        host.exec_result(ticket)
            .or_else(|| is_stalled.then(|| host.exec_poll(ticket)))
    };
    advance_until(host, poll).await
}

/// Advances virtual time until `poll` returns a value. Its argument says whether time has stopped,
/// because fast-forwarding has ended and the clock is paused, or because another session was opened.
pub(super) async fn advance_until<T>(host: &Host, mut poll: impl FnMut(bool) -> Option<T>) -> T {
    let until = host.now() + MAX_FAST_FORWARD;
    let session = host.session_id();
    let passing = host.mark_time_as_advancing();
    loop {
        let deadline = browser::wall_ms() + FRAME_BUDGET_MS;
        while browser::wall_ms() < deadline {
            let is_stalled = host.session_id() != session
                || host.is_clock_at_limit()
                || (host.now() >= until && !host.clock().playing);
            if let Some(result) = poll(is_stalled) {
                drop(passing);
                // During startup, return the result first and leave rendering for later.
                if host.is_startup_complete() {
                    host.show_frame(false);
                }
                return result;
            }
            if host.now() < until {
                host.advance(POLL_STEP);
            } else {
                break;
            }
        }
        // Leave rendering to the next animation frame, because rendering after each slice would
        // take longer than the slice.
        host.request_frame();
        let pause = if host.now() < until { 0 } else { IDLE_POLL_MS };
        browser::sleep_ms(pause).await;
    }
}

/// Defines `etcdscope.link`, which creates a share link, and `etcdscope.open`, which opens one.
pub(super) fn define_link_methods(api: &JsValue, host: &Host) {
    define_method(api, "link", host, |host, options, _| {
        let has_all_branches =
            Reflect::get(&options, &"branches".into()).is_ok_and(|value| value.is_truthy());
        let host = host.clone();
        let link_error = || reply::js_error("could not create a link for this session");
        to_promise(async move {
            let link = share::session_link(&host, has_all_branches).await;
            // A link that is too long couldn't be opened.
            let link = link.filter(|text| packed(text).is_ok());
            link.map(Into::into).ok_or_else(link_error)
        })
    });
    define_method(api, "open", host, |host, url, _| {
        let (host, url) = (host.clone(), url.as_string().unwrap_or_default());
        to_promise(async move {
            let opened = links::open_link(&host, &url).await;
            let opened = opened.map_err(|error| reply::js_error(&error.to_string()))?;
            match opened {
                true => Ok(JsValue::UNDEFINED),
                false => Err(reply::js_error("this URL does not contain a session")),
            }
        })
    });
}

/// Implements `etcdscope.play`: starts a cluster with the data of a snapshot, given as a `File` or
/// as bytes and a name.
pub(super) fn load_snapshot(host: &Host, file: JsValue, name: &JsValue) -> JsValue {
    let (host, name) = (host.clone(), name.as_string());
    to_promise(async move {
        let language = Prefs::load().language;
        let to_js_error = |error: Refusal| reply::js_error(&language.localize(&error));
        let field = |name: &str| Reflect::get(&file, &name.into()).unwrap_or_default();
        let name = name.or_else(|| field("name").as_string());
        let name = name.unwrap_or_default();
        // Reject an oversized file without reading it. An `f64` is exact far beyond the limit.
        let size = field("size")
            .as_f64()
            .or_else(|| field("byteLength").as_f64());
        let size = size.unwrap_or_default() as u64;
        if size > MAX_SNAPSHOT_BYTES {
            return Err(to_js_error(Refusal::Large(name, size)));
        }
        let bytes = match file_upload::read_file(&file, usize::MAX).await {
            Some((_, bytes)) => bytes,
            None => Uint8Array::new(&file).to_vec(),
        };
        database_copy::start_from_snapshot(&host, &name, bytes.into()).map_err(to_js_error)?;
        Ok(JsValue::UNDEFINED)
    })
}

/// Implements `etcdscope.reset`: starts a new cluster, and keeps the current session so that the
/// user can return to it. `world` is an optional string of settings, such as `members=5`. Without
/// it, the settings come from the URL.
pub(super) fn reset(host: &Host, world: &JsValue) -> JsValue {
    let session = match world.as_string() {
        Some(settings) => parse_reset_settings(&settings).map(Session::with_ready_cluster),
        None => Ok(ui_host::host::initial_session::new_session()),
    };
    let host = host.clone();
    to_promise(async move {
        let session = session.map_err(|error| reply::js_error(&error.to_string()))?;
        host.switch_session(|_| false, || Some(session));
        Ok(JsValue::UNDEFINED)
    })
}

/// Rejects a member count that is out of range, which the parser would clamp.
fn parse_reset_settings(settings: &str) -> Result<sim::Config, String> {
    let (_, problems) = usable_settings(settings);
    let mut problems = problems.iter();
    match problems.find(|problem| matches!(problem, SettingProblem::MemberCount(_))) {
        Some(problem) => Err(problem.to_string()),
        None => session::script::parse_config(settings),
    }
}

/// Implements `etcdscope.advance`: advances virtual time by `ms` milliseconds and resolves to the
/// new time in microseconds.
pub(super) fn advance(host: &Host, ms: f64) -> JsValue {
    let host = host.clone();
    let span = Micros(ms_to_micros(ms));
    to_promise(async move {
        let result = host.advance_async(span).await;
        result.map_err(|refusal| reply::js_error(&refusal.to_string()))?;
        Ok(time_to_js(host.now()))
    })
}

/// Converts milliseconds to whole microseconds, capped at one year. NaN and negative values become
/// 0.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the value is clamped to a year, which fits in a u64"
)]
fn ms_to_micros(ms: f64) -> u64 {
    const YEAR_MS: f64 = 366.0 * 86_400_000.0;
    if ms.is_nan() {
        0
    } else {
        (ms.clamp(0.0, YEAR_MS) * 1_000.0).round() as u64
    }
}

/// Converts a time to a JavaScript number of microseconds, which is exact for centuries.
#[allow(clippy::cast_precision_loss, reason = "2^53 µs are 285 years")]
pub(super) fn time_to_js(time: Micros) -> JsValue {
    JsValue::from_f64(time.0 as f64)
}
