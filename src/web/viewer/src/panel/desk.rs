//! The page's end of the worker that reads.

use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    rc::Rc,
};

use database::{Answer, Ask};
use js_sys::{Array, Function, Reflect};
use ui::browser;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use yew::prelude::*;

use crate::wire::{Order, Told};

/// What starts a worker: a function that `view.js` sets.
const STARTS: &str = "etcdscopeReader";

/// What the worker calls while it lives.
type Hears = Closure<dyn Fn(JsValue)>;

/// A worker and who waits for it. Dropped, it ends at once, whatever it is at.
#[derive(Default)]
struct Worker {
    object: RefCell<JsValue>,
    hears: RefCell<Option<Hears>>,
    /// Orders from before it took any.
    early: RefCell<Option<Vec<JsValue>>>,
    asked: Cell<u32>,
    waits: RefCell<BTreeMap<u32, Callback<Answer>>>,
    /// Who waits for a part of a database, as a file.
    wants: RefCell<BTreeMap<u32, Callback<JsValue>>>,
    /// The databases as files.
    held: RefCell<BTreeMap<usize, JsValue>>,
}

impl Worker {
    fn post(&self, order: JsValue) {
        match &mut *self.early.borrow_mut() {
            Some(early) => early.push(order),
            // A worker that has ended hears nothing.
            None => drop(browser::call(&self.object.borrow(), "postMessage", &order)),
        }
    }

    /// Takes what belongs to an order, and gives back the rest.
    fn hear(&self, told: Told, beside: JsValue) -> Option<Told> {
        match told {
            Told::Ready => {
                let early = self.early.take();
                early
                    .into_iter()
                    .flatten()
                    .for_each(|order| self.post(order));
            }
            Told::Holds { database } => {
                self.held.borrow_mut().insert(database, beside);
            }
            Told::Answer { id, answer } => {
                if let Some(waits) = self.waits.borrow_mut().remove(&id) {
                    waits.emit(answer);
                }
            }
            Told::Excerpt { id } => {
                if let Some(wants) = self.wants.borrow_mut().remove(&id) {
                    wants.emit(beside);
                }
            }
            told => return Some(told),
        }
        None
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        drop(browser::call(
            &self.object.borrow(),
            "terminate",
            &JsValue::UNDEFINED,
        ));
    }
}

/// Where a database is asked.
#[derive(Clone, Default)]
pub(crate) struct Desk {
    worker: Rc<Worker>,
    /// Which of the databases.
    pub(crate) database: usize,
    /// What was asked before this is asked anew.
    stamp: u64,
}

impl PartialEq for Desk {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.worker, &other.worker)
            && (self.database, self.stamp) == (other.database, other.stamp)
    }
}

impl Desk {
    /// A worker that tells all but answers to `told`.
    pub(crate) fn start(told: Callback<Told>) -> Option<Self> {
        browser::window()?;
        let starts: Function = Reflect::get(&js_sys::global(), &STARTS.into())
            .ok()?
            .dyn_into()
            .ok()?;
        let object = starts.call0(&JsValue::NULL).ok()?;
        let worker = Rc::<Worker>::default();
        worker.early.replace(Some(Vec::new()));
        let own = Rc::downgrade(&worker);
        let hears: Hears = Closure::new(move |event: JsValue| {
            let data = Array::from(&Reflect::get(&event, &"data".into()).unwrap_or_default());
            let text = data.get(0).as_string();
            let heard = text.and_then(|text| serde_json::from_str(&text).ok());
            if let Some(worker) = own.upgrade()
                && let Some(rest) = heard.and_then(|heard| worker.hear(heard, data.get(1)))
            {
                told.emit(rest);
            }
        });
        Reflect::set(&object, &"onmessage".into(), hears.as_ref()).ok()?;
        worker.hears.replace(Some(hears));
        worker.object.replace(object);
        Some(Self {
            worker,
            ..Self::default()
        })
    }

    /// The same worker, asked about one of its databases at one stamp.
    pub(crate) fn of(&self, database: usize, stamp: u64) -> Self {
        let worker = self.worker.clone();
        Self {
            worker,
            database,
            stamp,
        }
    }

    /// The database as a file.
    pub(crate) fn held(&self) -> JsValue {
        let held = self.worker.held.borrow();
        held.get(&self.database).cloned().unwrap_or_default()
    }

    /// No more is unpacked or read.
    pub(crate) fn stop(&self) {
        let database = self.database;
        self.order(&Order::Stop { database }, &Array::new());
    }

    /// Gives an order, with files beside it.
    pub(crate) fn order(&self, order: &Order, files: &Array) {
        if let Ok(text) = serde_json::to_string(order) {
            self.worker.post(Array::of2(&text.into(), files).into());
        }
    }

    fn next_id(&self) -> u32 {
        let id = self.worker.asked.get();
        self.worker.asked.set(id + 1);
        id
    }

    /// Asks for the part below a prefix as a file; nothing comes where it can't be read.
    pub(crate) fn excerpt(&self, prefix: String, file: Callback<JsValue>) {
        let (id, database) = (self.next_id(), self.database);
        self.worker.wants.borrow_mut().insert(id, file);
        let order = Order::Excerpt {
            id,
            database,
            prefix,
        };
        self.order(&order, &Array::new());
    }

    /// Asks; the answer comes later, if it comes.
    pub(crate) fn ask(&self, ask: Ask, answer: Callback<Answer>) {
        let id = self.next_id();
        self.worker.waits.borrow_mut().insert(id, answer);
        let database = self.database;
        self.order(&Order::Ask { id, database, ask }, &Array::new());
    }
}

/// Sends a question whenever it changes. Returns the last answer, with the question it belongs to.
#[hook]
fn use_last_answer(desk: &Desk, ask: Option<Ask>) -> UseStateHandle<Option<(Ask, Rc<Answer>)>> {
    let answer = use_state(|| None::<(Ask, Rc<Answer>)>);
    let latest = use_mut_ref(|| None::<Ask>);
    {
        let answer = answer.setter();
        use_effect_with((desk.clone(), ask), move |(desk, ask)| {
            latest.replace(ask.clone());
            if let Some(ask) = ask.clone() {
                let asked = ask.clone();
                desk.ask(
                    ask,
                    Callback::from(move |told| {
                        // One that was overtaken tells nothing.
                        if latest.borrow().as_ref() == Some(&asked) {
                            answer.set(Some((asked.clone(), Rc::new(told))));
                        }
                    }),
                );
            }
        });
    }
    answer
}

/// Returns the answer to exactly this question, or `None` while it is pending.
#[hook]
pub(crate) fn use_current_answer(desk: &Desk, ask: Ask) -> Option<Rc<Answer>> {
    let answer = use_last_answer(desk, Some(ask.clone()));
    let current = answer.as_ref().filter(|(asked, _)| *asked == ask);
    current.map(|(_, answer)| answer.clone())
}

/// The answer to a question, asked anew whenever that changes; until then the one before.
#[hook]
pub(crate) fn use_answer(desk: &Desk, ask: Option<Ask>) -> Option<Rc<Answer>> {
    let answer = use_last_answer(desk, ask.clone());
    // An answer of another kind fits no question of this one.
    let fits = |(before, _): &&(Ask, Rc<Answer>)| {
        let now = ask.as_ref().map(std::mem::discriminant);
        now == Some(std::mem::discriminant(before))
    };
    answer
        .as_ref()
        .filter(fits)
        .map(|(_, answer)| answer.clone())
}
