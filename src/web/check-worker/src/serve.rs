//! The worker's message loop. It receives requests from the web app and works on them in short time
//! slices.

use std::cell::RefCell;

use js_sys::{Date, Function, Reflect, Uint8Array};
use qrcodegen::{QrCode, QrCodeEcc};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};

use super::{
    Counterexample, InvariantViolation, Progress, WorkerMessage, WorkerRequest,
    lessons::{grade_homework, preview_lesson, validate_lesson},
};
use proof::{
    search::{self, Faults, Mutant, Options, Search},
    trial::{Ending, Trial},
};
use session::{
    script::{ScriptError, ScriptErrorKind},
    sheet::Experiment,
};
use units::Say as _;

/// The wall-clock duration of one slice of work, after which progress is reported to the app.
const SLICE_MS: f64 = 150.0;

/// The number of simulation events between checks of the wall clock.
const EVENTS_PER_CLOCK_CHECK: u64 = 2_000;

/// The number of seeds that a search tries before it gives up.
const MAX_SEEDS: u64 = 1_000_000;

/// The long-running job that the worker is currently doing.
enum Job {
    Idle,
    Search(Box<Search>),
    Check(Box<Trial>),
    Measure(Experiment),
}

/// Installs the worker's message handler and reports that the worker is ready.
pub fn serve() {
    let job = RefCell::new(Job::Idle);
    let on_message: Closure<dyn Fn(JsValue)> = Closure::new(move |event: JsValue| {
        let data = Reflect::get(&event, &"data".into()).ok();
        let request = data.and_then(|data| data.dyn_into::<Uint8Array>().ok());
        if let Some(request) = request.and_then(|bytes| WorkerRequest::decode(&bytes.to_vec())) {
            post_message(&work_for_one_time_slice(&mut job.borrow_mut(), request));
        }
    });
    // Setting a property on the worker's global object doesn't fail.
    let _result = Reflect::set(
        &js_sys::global(),
        &"onmessage".into(),
        &on_message.into_js_value(),
    );
    post_message(&WorkerMessage::Ready);
}

fn post_message(message: &WorkerMessage) {
    let post = Reflect::get(&js_sys::global(), &"postMessage".into()).ok();
    if let Some(post) = post.and_then(|post| post.dyn_into::<Function>().ok()) {
        // If posting fails, there is nobody left to report to.
        drop(post.call1(&js_sys::global(), &Uint8Array::from(&message.encode()[..])));
    }
}

/// Handles a request and works for at most one time slice. Returns the progress or the final
/// result.
fn work_for_one_time_slice(job: &mut Job, request: WorkerRequest) -> WorkerMessage {
    match start_job(request) {
        Ok(Some(started)) => *job = started,
        Ok(None) => {}
        Err(message) => return message,
    }
    let deadline = Date::now() + SLICE_MS;
    loop {
        let message = step_job(job, EVENTS_PER_CLOCK_CHECK);
        if !matches!(message, WorkerMessage::InProgress(_)) {
            *job = Job::Idle;
            return message;
        }
        if Date::now() >= deadline {
            return message;
        }
    }
}

/// Returns the job that a request starts, or `None` if it continues the current job. `Err` holds an
/// immediate reply, which may be a successful result.
fn start_job(request: WorkerRequest) -> Result<Option<Job>, WorkerMessage> {
    match request {
        WorkerRequest::Continue => Ok(None),
        WorkerRequest::DrawQrCode(link) => Err(draw_qr_code(&link)),
        WorkerRequest::ValidateLesson(text, database) => Err(validate_lesson(&text, database)),
        WorkerRequest::PreviewLesson(text, database) => Err(preview_lesson(&text, database)),
        WorkerRequest::GradeHomework {
            submission,
            lesson,
            database,
        } => Err(grade_homework(&submission, &lesson, database)),
        WorkerRequest::Measure(sheet, student, attempt) => {
            let experiment = Experiment::new(sheet, &student).with_attempt(attempt);
            Ok(Some(Job::Measure(experiment)))
        }
        WorkerRequest::Check(script) => {
            let trial = Trial::new(&script).map_err(|error| script_error_message(&error))?;
            Ok(Some(Job::Check(Box::new(trial))))
        }
        WorkerRequest::Search {
            first_seed: first,
            members,
            disabled_rule: rule,
            faults,
        } => {
            let mutant = (!rule.is_empty())
                .then(|| Mutant::find_by_name(&rule))
                .transpose()
                .map_err(WorkerMessage::Failed)?;
            let options = Options {
                first,
                seeds: MAX_SEEDS,
                nodes: Some(members),
                faults: Faults::parse(&faults).map_err(WorkerMessage::Failed)?,
                mutant,
                favours: mutant.map_or(&[], |mutant| mutant.favours),
                ..Options::default()
            };
            Ok(Some(Job::Search(Box::new(Search::new(options)))))
        }
    }
}

/// Encodes a link as a QR code and returns it as an SVG path.
fn draw_qr_code(link: &str) -> WorkerMessage {
    let Ok(code) = QrCode::encode_text(link, QrCodeEcc::Low) else {
        return WorkerMessage::TooLong;
    };
    let side = code.size();
    let dark = (0..side).flat_map(|y| (0..side).map(move |x| (x, y)));
    let dark = dark.filter(|(x, y)| code.get_module(*x, *y));
    let path = dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect();
    WorkerMessage::QrCode(u64::from(side.unsigned_abs()), path)
}

/// Converts the error from replaying a session's script into a message for the app.
fn script_error_message(error: &ScriptError) -> WorkerMessage {
    match error.why {
        ScriptErrorKind::TooLong => WorkerMessage::TooLong,
        _ => WorkerMessage::Failed(error.to_string()),
    }
}

fn step_job(job: &mut Job, events: u64) -> WorkerMessage {
    match job {
        Job::Idle => WorkerMessage::Failed(String::new()),
        Job::Search(search) => {
            let is_finished = search.step(events);
            search_progress_message(search.progress(), is_finished)
        }
        Job::Measure(experiment) => match experiment.run_next() {
            Some(outcome) => WorkerMessage::Measured(outcome),
            None => WorkerMessage::InProgress(Progress {
                seeds: experiment.completed_runs() as u64,
                ..Progress::default()
            }),
        },
        Job::Check(trial) => match trial.step(events) {
            Err(error) => script_error_message(&error),
            Ok(None) => WorkerMessage::InProgress(Progress {
                seeds: 0,
                events: trial.events(),
                remaining_actions: None,
            }),
            Ok(Some(Ending::Kept { time })) => WorkerMessage::Passed {
                time,
                events: trial.events(),
            },
            Ok(Some(Ending::Broken { time, violation })) => {
                WorkerMessage::Violated(InvariantViolation {
                    time,
                    invariant: violation.property.name().to_owned(),
                })
            }
        },
    }
}

pub fn search_progress_message(progress: &search::Progress, is_finished: bool) -> WorkerMessage {
    if let Some(found) = &progress.found {
        // Drop the leading comments. The app writes its own, in the user's language.
        let lines = found.script.split_inclusive('\n');
        let script = lines.skip_while(|line| line.starts_with('#'));
        return WorkerMessage::Found(Counterexample {
            seed: found.seed,
            lines: found.lines as u64,
            invariant: found.violation.property.name().to_owned(),
            english: found.violation.says.to_string().replace('\n', " "),
            chinese: found.violation.says.chinese().replace('\n', " "),
            script: script.collect(),
        });
    }
    let progress = Progress {
        seeds: progress.seeds,
        events: progress.events,
        remaining_actions: progress.shrinking.map(|(_, left)| left as u64),
    };
    if is_finished {
        WorkerMessage::NotFound(progress)
    } else {
        WorkerMessage::InProgress(progress)
    }
}
