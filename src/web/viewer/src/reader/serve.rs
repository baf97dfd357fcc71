//! Takes orders and works in short pieces, so that none waits long.

use std::{cell::RefCell, mem, rc::Rc};

use database::{Reading, compare};
use gloo::timers::callback::Timeout;
use js_sys::{Array, Date, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};

use super::{
    open::{Begun, Opened, Why, both, open},
    unpack::{Unpacking, keep},
    walk::{NEWS_MS, Walk},
};
use crate::{
    wire::{Order, Told},
    words::Word,
};

/// Wall time of a piece of work.
const PIECE_MS: f64 = 60.0;

/// What became of something that was brought.
enum Place {
    /// It wasn't a database.
    Nothing,
    Unpacks {
        unpacking: Box<Unpacking>,
        /// When the page heard last how far it is.
        told: f64,
    },
    Walks(Box<Walk>),
}

impl Place {
    const fn walk(&mut self) -> Option<&mut Walk> {
        match self {
            Self::Walks(walk) => Some(walk),
            _ => None,
        }
    }
}

/// All databases of this worker, from 0.
#[derive(Default)]
struct Bench {
    all: Vec<Place>,
    /// A next piece of work is planned.
    works: bool,
    /// Those that were compared last.
    compared: Option<[usize; 2]>,
}

impl Bench {
    fn take(&mut self, order: Order, files: &Array) {
        match order {
            Order::Open { paths } => {
                let database = self.all.len();
                self.all.push(match open(&paths, files) {
                    Ok(Begun::Database(opened)) => holds(database, opened),
                    Ok(Begun::Archive(unpacking)) => Place::Unpacks {
                        unpacking,
                        told: 0.0,
                    },
                    Err(why) => refuse(database, why),
                });
            }
            Order::Ask { id, database, ask } => {
                let walk = self.all.get_mut(database).and_then(Place::walk);
                if let Some(answer) = walk.and_then(|walk| walk.answer(&ask)) {
                    tell(&Told::Answer { id, answer }, &JsValue::NULL);
                }
            }
            Order::Excerpt {
                id,
                database,
                prefix,
            } => {
                let walk = self.all.get_mut(database).and_then(Place::walk);
                let excerpt = walk.and_then(|walk| walk.excerpt(&prefix).ok());
                let excerpt = excerpt.map_or(JsValue::NULL, |bytes| keep(&bytes));
                tell(&Told::Excerpt { id }, &excerpt);
            }
            Order::Stop { database } => match self.all.get_mut(database) {
                Some(Place::Walks(walk)) => {
                    walk.stop();
                    report(database, walk);
                }
                Some(place @ Place::Unpacks { .. }) => {
                    *place = refuse(database, both(&Word::Unpacked));
                }
                Some(Place::Nothing) | None => {}
            },
        }
    }

    /// Compares the last two databases, once.
    fn compare(&mut self) {
        let all = self.all.iter().enumerate();
        let read = all.filter_map(|(database, place)| match place {
            Place::Walks(walk) => Some((database, walk.read()?)),
            _ => None,
        });
        let read: Vec<(usize, &Reading)> = read.collect();
        let [.., one, other] = &read[..] else {
            return;
        };
        // The older one is what was before, in whatever order they were brought.
        let is_older = one.1.report().revision <= other.1.report().revision;
        let (old, new) = if is_older { (one, other) } else { (other, one) };
        let databases = [old.0, new.0];
        if self.compared == Some(databases) {
            return;
        }
        let comparison = Box::new(compare(old.1, new.1));
        self.compared = Some(databases);
        let told = Told::Compared {
            databases,
            comparison,
        };
        tell(&told, &JsValue::NULL);
    }

    /// Unpacks for a moment; false where there is nothing to unpack.
    fn unpack(&mut self) -> bool {
        let mut all = self.all.iter_mut().enumerate();
        let unpacks = |place: &Place| matches!(place, Place::Unpacks { .. });
        let Some((database, place)) = all.find(|(_, place)| unpacks(place)) else {
            return false;
        };
        let Place::Unpacks { unpacking, told } = place else {
            return false;
        };
        let until = Date::now() + PIECE_MS;
        let mut step = Ok(false);
        while step == Ok(false) && Date::now() < until {
            step = unpacking.step();
        }
        match step {
            Ok(true) => {
                if let Place::Unpacks { unpacking, .. } = mem::replace(place, Place::Nothing) {
                    *place = match unpacking.end() {
                        Ok(unpacked) => {
                            if let Some(why) = unpacked.damage {
                                tell(&Told::Damaged { database, why }, &JsValue::NULL);
                            }
                            holds(database, unpacked.opened)
                        }
                        Err(why) => refuse(database, why),
                    };
                }
            }
            Ok(false) if *told + NEWS_MS < until => {
                *told = until;
                let (read, of) = unpacking.place();
                let news = Told::Unpacks { database, read, of };
                tell(&news, &JsValue::NULL);
            }
            Ok(false) => {}
            Err(why) => *place = refuse(database, why),
        }
        true
    }

    /// Works for a moment, and tells what came of it; false once there is nothing to do.
    fn work(&mut self) -> bool {
        if self.unpack() {
            return true;
        }
        let next = self.all.iter_mut().enumerate();
        let mut next = next.filter_map(|(database, place)| Some((database, place.walk()?)));
        let Some((database, walk)) = next.find(|(_, walk)| walk.goes_on()) else {
            self.compare();
            return false;
        };
        let until = Date::now() + PIECE_MS;
        while walk.goes_on() && !walk.step() && Date::now() < until {}
        report(database, walk);
        true
    }
}

/// Tells what is known of a database, if the page should hear of it.
fn report(database: usize, walk: &mut Walk) {
    if let Some(report) = walk.news(Date::now()) {
        let report = Box::new(report);
        tell(&Told::Report { database, report }, &JsValue::NULL);
    }
}

/// Begins to read a database.
fn holds(database: usize, opened: Opened) -> Place {
    tell(&Told::Holds { database }, opened.source.blob());
    Place::Walks(Box::new(Walk::new(opened)))
}

/// Says why there is none.
fn refuse(database: usize, why: Why) -> Place {
    tell(&Told::Refused { database, why }, &JsValue::NULL);
    Place::Nothing
}

/// Works on until nothing is left to do; orders come in between.
fn go_on(bench: Rc<RefCell<Bench>>) {
    if mem::replace(&mut bench.borrow_mut().works, true) {
        return;
    }
    Timeout::new(0, move || {
        let works = bench.borrow_mut().work();
        bench.borrow_mut().works = false;
        if works {
            go_on(bench);
        }
    })
    .forget();
}

/// Takes orders from now on, and says so.
pub(crate) fn serve() {
    let bench = Rc::<RefCell<Bench>>::default();
    let takes: Closure<dyn Fn(JsValue)> = Closure::new(move |event: JsValue| {
        let data = Array::from(&Reflect::get(&event, &"data".into()).unwrap_or_default());
        let order = data.get(0).as_string();
        let order = order.and_then(|text| serde_json::from_str(&text).ok());
        if let Some(order) = order {
            bench.borrow_mut().take(order, &Array::from(&data.get(1)));
            go_on(bench.clone());
        }
    });
    // A worker's global object takes its own properties.
    drop(Reflect::set(
        &js_sys::global(),
        &"onmessage".into(),
        &takes.into_js_value(),
    ));
    tell(&Told::Ready, &JsValue::NULL);
}

/// Tells the page something, with a file beside it.
fn tell(told: &Told, beside: &JsValue) {
    let global = js_sys::global();
    let post = Reflect::get(&global, &"postMessage".into()).ok();
    let post = post.and_then(|post| post.dyn_into::<Function>().ok());
    if let (Some(post), Ok(text)) = (post, serde_json::to_string(told)) {
        // Nobody is there any more to hear it.
        drop(post.call1(&global, &Array::of2(&text.into(), beside)));
    }
}
