//! The main thread's client for the web worker that reads database files.

use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    rc::Rc,
};

use database::{Query, QueryResult};
use js_sys::{Array, Function, Reflect};
use ui_base::platform::browser;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use yew::prelude::*;

use crate::wire::{ReaderMessage, ReaderRequest};

/// The name of the global function, defined by `view.js`, that starts a worker.
const START_WORKER_FUNCTION: &str = "etcdscopeReader";

/// The closure that handles the worker's messages.
type MessageHandler = Closure<dyn Fn(JsValue)>;

/// A web worker and its pending requests. Dropping it terminates the worker immediately, even in
/// the middle of a job.
#[derive(Default)]
struct Worker {
    object: RefCell<JsValue>,
    handler: RefCell<Option<MessageHandler>>,
    /// The requests queued until the worker is ready. `None` once it is ready.
    queued_requests: RefCell<Option<Vec<JsValue>>>,
    next_request_id: Cell<u32>,
    answer_callbacks: RefCell<BTreeMap<u32, Callback<QueryResult>>>,
    /// The callbacks waiting for an excerpt file, by request ID.
    excerpt_callbacks: RefCell<BTreeMap<u32, Callback<JsValue>>>,
    /// The file of each open database, by database index.
    database_files: RefCell<BTreeMap<usize, JsValue>>,
}

impl Worker {
    fn post(&self, request: JsValue) {
        match &mut *self.queued_requests.borrow_mut() {
            Some(queued) => queued.push(request),
            // Posting to a terminated worker has no effect.
            None => drop(browser::call_method(
                &self.object.borrow(),
                "postMessage",
                &request,
            )),
        }
    }

    /// Handles the worker's replies and bookkeeping messages. Returns any other message for the UI
    /// to handle.
    fn route_message(&self, message: ReaderMessage, attachment: JsValue) -> Option<ReaderMessage> {
        match message {
            ReaderMessage::Ready => {
                let queued = self.queued_requests.take();
                queued
                    .into_iter()
                    .flatten()
                    .for_each(|request| self.post(request));
            }
            ReaderMessage::Holds { database } => {
                self.database_files
                    .borrow_mut()
                    .insert(database, attachment);
            }
            ReaderMessage::Answer { id, answer } => {
                if let Some(callback) = self.answer_callbacks.borrow_mut().remove(&id) {
                    callback.emit(answer);
                }
            }
            ReaderMessage::Excerpt { id } => {
                if let Some(callback) = self.excerpt_callbacks.borrow_mut().remove(&id) {
                    callback.emit(attachment);
                }
            }
            message => return Some(message),
        }
        None
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        drop(browser::call_method(
            &self.object.borrow(),
            "terminate",
            &JsValue::UNDEFINED,
        ));
    }
}

/// A handle for querying one database in the reader worker.
#[derive(Clone, Default)]
pub(crate) struct WorkerClient {
    worker: Rc<Worker>,
    /// The index of the database that queries refer to.
    pub(crate) database: usize,
    /// A version number. Changing it makes the query hooks send their queries again.
    generation: u64,
}

impl PartialEq for WorkerClient {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.worker, &other.worker)
            && (self.database, self.generation) == (other.database, other.generation)
    }
}

impl WorkerClient {
    /// Starts a reader worker. `on_message` receives its progress, report, comparison and error
    /// messages. Returns `None` if the worker cannot be created.
    pub(crate) fn start(on_message: Callback<ReaderMessage>) -> Option<Self> {
        browser::window()?;
        let start_worker: Function = Reflect::get(&js_sys::global(), &START_WORKER_FUNCTION.into())
            .ok()?
            .dyn_into()
            .ok()?;
        let object = start_worker.call0(&JsValue::NULL).ok()?;
        let worker = Rc::<Worker>::default();
        worker.queued_requests.replace(Some(Vec::new()));
        let weak_worker = Rc::downgrade(&worker);
        let handler: MessageHandler = Closure::new(move |event: JsValue| {
            let data = Array::from(&Reflect::get(&event, &"data".into()).unwrap_or_default());
            let text = data.get(0).as_string();
            let message = text.and_then(|text| serde_json::from_str(&text).ok());
            if let Some(worker) = weak_worker.upgrade()
                && let Some(unhandled) =
                    message.and_then(|message| worker.route_message(message, data.get(1)))
            {
                on_message.emit(unhandled);
            }
        });
        Reflect::set(&object, &"onmessage".into(), handler.as_ref()).ok()?;
        worker.handler.replace(Some(handler));
        worker.object.replace(object);
        Some(Self {
            worker,
            ..Self::default()
        })
    }

    /// Returns a client for the same worker with the given database index and generation.
    pub(crate) fn for_database(&self, database: usize, generation: u64) -> Self {
        let worker = self.worker.clone();
        Self {
            worker,
            database,
            generation,
        }
    }

    /// Returns the database's file as a `Blob`, or `undefined` if the worker has not sent it yet.
    pub(crate) fn database_file(&self) -> JsValue {
        let files = self.worker.database_files.borrow();
        files.get(&self.database).cloned().unwrap_or_default()
    }

    /// Tells the worker to stop extracting or reading this database.
    pub(crate) fn stop(&self) {
        let database = self.database;
        self.send(&ReaderRequest::Stop { database }, &Array::new());
    }

    /// Sends a request to the worker, with files attached.
    pub(crate) fn send(&self, request: &ReaderRequest, files: &Array) {
        if let Ok(text) = serde_json::to_string(request) {
            self.worker.post(Array::of2(&text.into(), files).into());
        }
    }

    fn next_id(&self) -> u32 {
        let id = self.worker.next_request_id.get();
        self.worker.next_request_id.set(id + 1);
        id
    }

    /// Requests the keys under a prefix as a snapshot file. The callback receives `null` if they
    /// cannot be read.
    pub(crate) fn request_excerpt(&self, prefix: String, on_file: Callback<JsValue>) {
        let (id, database) = (self.next_id(), self.database);
        self.worker
            .excerpt_callbacks
            .borrow_mut()
            .insert(id, on_file);
        let request = ReaderRequest::Excerpt {
            id,
            database,
            prefix,
        };
        self.send(&request, &Array::new());
    }

    /// Sends a query. The callback is called with the answer later, or never if the file cannot be
    /// read.
    pub(crate) fn query(&self, query: Query, on_answer: Callback<QueryResult>) {
        let id = self.next_id();
        self.worker
            .answer_callbacks
            .borrow_mut()
            .insert(id, on_answer);
        let database = self.database;
        self.send(
            &ReaderRequest::Ask {
                id,
                database,
                ask: query,
            },
            &Array::new(),
        );
    }
}

/// Sends a query whenever it changes. Returns the latest answer together with its query.
#[hook]
fn use_last_answer(
    client: &WorkerClient,
    query: Option<Query>,
) -> UseStateHandle<Option<(Query, Rc<QueryResult>)>> {
    let answer = use_state(|| None::<(Query, Rc<QueryResult>)>);
    let latest = use_mut_ref(|| None::<Query>);
    {
        let answer = answer.setter();
        use_effect_with((client.clone(), query), move |(client, query)| {
            latest.replace(query.clone());
            if let Some(query) = query.clone() {
                let sent_query = query.clone();
                client.query(
                    query,
                    Callback::from(move |result| {
                        // Ignore the answer to a superseded query.
                        if latest.borrow().as_ref() == Some(&sent_query) {
                            answer.set(Some((sent_query.clone(), Rc::new(result))));
                        }
                    }),
                );
            }
        });
    }
    answer
}

/// Returns the answer to exactly this query, or `None` while it is pending.
#[hook]
pub(crate) fn use_current_answer(client: &WorkerClient, query: Query) -> Option<Rc<QueryResult>> {
    let answer = use_last_answer(client, Some(query.clone()));
    let current = answer
        .as_ref()
        .filter(|(sent_query, _)| *sent_query == query);
    current.map(|(_, answer)| answer.clone())
}

/// Returns the answer to a query, which is sent again whenever it changes. Until the new answer
/// arrives, returns the previous one.
#[hook]
pub(crate) fn use_query_answer(
    client: &WorkerClient,
    query: Option<Query>,
) -> Option<Rc<QueryResult>> {
    let answer = use_last_answer(client, query.clone());
    // Do not return a previous answer to a different kind of query.
    let is_same_kind = |(before, _): &&(Query, Rc<QueryResult>)| {
        let now = query.as_ref().map(std::mem::discriminant);
        now == Some(std::mem::discriminant(before))
    };
    answer
        .as_ref()
        .filter(is_same_kind)
        .map(|(_, answer)| answer.clone())
}
