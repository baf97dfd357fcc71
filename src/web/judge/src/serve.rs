//! The worker's end: the program without a page. It takes orders and works in short pieces.

use std::cell::RefCell;

use js_sys::{Date, Function, Reflect};
use qrcodegen::{QrCode, QrCodeEcc};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};

use super::{Broken, Found, Order, Progress, WorkerMessage};
use proof::{
    lessons,
    search::{self, Faults, Mutant, Options, Search},
    trial::{Ending, Trial},
};
use session::{
    lesson,
    script::{ScriptError, Why},
    sheet::Experiment,
};
use units::{Say, Speech};

/// Wall time of a piece of work: so often the page hears of it.
const PIECE_MS: f64 = 150.0;

/// Events between two looks at the clock.
const EVENTS: u64 = 2_000;

/// Worlds that a search looks at before it gives up.
const SEEDS: u64 = 1_000_000;

/// What the worker is at.
enum Work {
    Nothing,
    Search(Box<Search>),
    Judge(Box<Trial>),
    Measure(Experiment),
}

/// Takes orders from now on, and says so.
pub fn serve() {
    let work = RefCell::new(Work::Nothing);
    let takes: Closure<dyn Fn(JsValue)> = Closure::new(move |event: JsValue| {
        let data = Reflect::get(&event, &"data".into()).ok();
        let order = data.and_then(|data| data.as_string());
        if let Some(order) = order.as_deref().and_then(Order::read) {
            tell(&piece(&mut work.borrow_mut(), order));
        }
    });
    // A worker's global object takes its own properties.
    let _set = Reflect::set(
        &js_sys::global(),
        &"onmessage".into(),
        &takes.into_js_value(),
    );
    tell(&WorkerMessage::Ready);
}

fn tell(told: &WorkerMessage) {
    let posts = Reflect::get(&js_sys::global(), &"postMessage".into()).ok();
    if let Some(posts) = posts.and_then(|posts| posts.dyn_into::<Function>().ok()) {
        // The page hears, or is gone.
        drop(posts.call1(&js_sys::global(), &told.write().into()));
    }
}

/// Takes an order and works for a while.
fn piece(work: &mut Work, order: Order) -> WorkerMessage {
    match begun(order) {
        Ok(Some(new)) => *work = new,
        Ok(None) => {}
        Err(told) => return told,
    }
    let end = Date::now() + PIECE_MS;
    loop {
        let told = go_on(work, EVENTS);
        if !matches!(told, WorkerMessage::At(_)) {
            *work = Work::Nothing;
            return told;
        }
        if Date::now() >= end {
            return told;
        }
    }
}

/// The work that an order begins; none if it goes on.
fn begun(order: Order) -> Result<Option<Work>, WorkerMessage> {
    match order {
        Order::GoOn => Ok(None),
        Order::Draw(link) => Err(drawn(&link)),
        Order::Prove(text, database) => Err(proven(&text, database)),
        Order::Measure(sheet, student, attempt) => {
            let experiment = Experiment::new(sheet, &student).of(attempt);
            Ok(Some(Work::Measure(experiment)))
        }
        Order::Judge(script) => {
            let trial = Trial::new(&script).map_err(|error| refused(&error))?;
            Ok(Some(Work::Judge(Box::new(trial))))
        }
        Order::Search {
            first,
            members,
            rule,
            faults,
        } => {
            let mutant = (!rule.is_empty())
                .then(|| Mutant::named(&rule))
                .transpose()
                .map_err(WorkerMessage::Failed)?;
            let options = Options {
                first,
                seeds: SEEDS,
                nodes: Some(members),
                faults: Faults::read(&faults).map_err(WorkerMessage::Failed)?,
                mutant,
                favours: mutant.map_or(&[], |mutant| mutant.favours),
                ..Options::default()
            };
            Ok(Some(Work::Search(Box::new(Search::new(options)))))
        }
    }
}

/// A link as a QR code.
fn drawn(link: &str) -> WorkerMessage {
    let Ok(code) = QrCode::encode_text(link, QrCodeEcc::Low) else {
        return WorkerMessage::TooLong;
    };
    let side = code.size();
    let dark = (0..side).flat_map(|y| (0..side).map(move |x| (x, y)));
    let dark = dark.filter(|(x, y)| code.get_module(*x, *y));
    let path = dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect();
    WorkerMessage::Drawn(u64::from(side.unsigned_abs()), path)
}

/// A lesson's text, held against what `etcdscope lesson` holds it against.
pub fn proven(text: &str, database: Vec<u8>) -> WorkerMessage {
    let lesson = lesson::parse("lesson", text).map(|mut lesson| {
        if let Some(named) = &mut lesson.database {
            named.bytes = database;
        }
        lesson
    });
    let (line, says): (_, Box<dyn Say>) = match lesson.and_then(|lesson| lessons::prove(&lesson)) {
        Ok(proven) => (0, Box::new(proven)),
        Err(mistake) => (mistake.line as u64, Box::new(mistake.wrong)),
    };
    let both = [false, true].map(|chinese| {
        let speech = Speech {
            chinese,
            ..Speech::ENGLISH
        };
        says.say(speech).replace('\n', " ")
    });
    WorkerMessage::Proven(line, both)
}

/// Why a visit cannot be judged.
fn refused(error: &ScriptError) -> WorkerMessage {
    match error.why {
        Why::TooLong => WorkerMessage::TooLong,
        _ => WorkerMessage::Failed(error.to_string()),
    }
}

fn go_on(work: &mut Work, events: u64) -> WorkerMessage {
    match work {
        Work::Nothing => WorkerMessage::Failed(String::new()),
        Work::Search(search) => {
            let over = search.step(events);
            of_search(search.progress(), over)
        }
        Work::Measure(experiment) => match experiment.run() {
            Some(outcome) => WorkerMessage::Measured(outcome),
            None => WorkerMessage::At(Progress {
                seeds: experiment.runs() as u64,
                ..Progress::default()
            }),
        },
        Work::Judge(trial) => match trial.step(events) {
            Err(error) => refused(&error),
            Ok(None) => WorkerMessage::At(Progress {
                seeds: 0,
                events: trial.events(),
                left: None,
            }),
            Ok(Some(Ending::Kept { time })) => WorkerMessage::Kept {
                time,
                events: trial.events(),
            },
            Ok(Some(Ending::Broken { time, violation })) => WorkerMessage::Broken(Broken {
                time,
                property: violation.property.name().to_owned(),
            }),
        },
    }
}

pub fn of_search(progress: &search::Progress, over: bool) -> WorkerMessage {
    if let Some(found) = &progress.found {
        // The page writes the notes, in its own language.
        let lines = found.script.split_inclusive('\n');
        let script = lines.skip_while(|line| line.starts_with('#'));
        return WorkerMessage::Found(Found {
            seed: found.seed,
            lines: found.lines as u64,
            property: found.violation.property.name().to_owned(),
            english: found.violation.says.to_string().replace('\n', " "),
            chinese: found.violation.says.chinese().replace('\n', " "),
            script: script.collect(),
        });
    }
    let progress = Progress {
        seeds: progress.seeds,
        events: progress.events,
        left: progress.shrinking.map(|(_, left)| left as u64),
    };
    if over {
        WorkerMessage::Nothing(progress)
    } else {
        WorkerMessage::At(progress)
    }
}
