//! A handle to a checker web worker. Each job starts its own worker, which ends with the job.

use std::{cell::RefCell, rc::Rc};

use js_sys::{Array, Function, Object, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use yew::Callback;

use super::{WorkerMessage, WorkerRequest};
use crate::platform::browser;

/// A running web worker. Dropping it terminates the worker immediately, even in the middle of a
/// job.
pub struct Worker {
    worker: JsValue,
    /// The message and error handler, which must live as long as the worker.
    _listener: Closure<dyn FnMut(JsValue)>,
}

impl Worker {
    /// Starts a worker and sends it a request once it is ready. `on_message` receives every message
    /// except `Ready`. Returns `None` if the browser cannot create a worker.
    #[must_use]
    pub fn start(request: &WorkerRequest, on_message: Callback<WorkerMessage>) -> Option<Self> {
        browser::window()?;
        let url = Reflect::get(&js_sys::global(), &"etcdscopeWorker".into()).ok()?;
        let class = Reflect::get(&js_sys::global(), &"Worker".into()).ok()?;
        let class: Function = class.dyn_into().ok()?;
        let options = Object::new();
        Reflect::set(&options, &"type".into(), &"module".into()).ok()?;
        let worker = Reflect::construct(&class, &Array::of2(&url, &options)).ok()?;
        let closure = message_listener(worker.clone(), request.clone(), on_message);
        let handler = closure.as_ref().unchecked_ref::<JsValue>();
        Reflect::set(&worker, &"onmessage".into(), handler).ok()?;
        Reflect::set(&worker, &"onerror".into(), handler).ok()?;
        Some(Self {
            worker,
            _listener: closure,
        })
    }

    /// Sends the next request. Call this only after the previous one has finished.
    pub fn send(&self, request: &WorkerRequest) {
        post_message(&self.worker, request);
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        // If terminating fails, the worker has already ended.
        let _ended = browser::call_method(&self.worker, "terminate", &JsValue::UNDEFINED);
    }
}

fn post_message(worker: &JsValue, request: &WorkerRequest) -> Option<JsValue> {
    browser::call_method(
        worker,
        "postMessage",
        &Uint8Array::from(&request.encode()[..]),
    )
}

/// Creates the handler for the worker's messages and errors. It sends the request once the worker
/// is ready, and answers each progress message with `Continue`, so the worker never runs ahead of
/// the app.
fn message_listener(
    worker: JsValue,
    request: WorkerRequest,
    on_message: Callback<WorkerMessage>,
) -> Closure<dyn FnMut(JsValue)> {
    let request = Rc::new(RefCell::new(Some(request)));
    Closure::new(move |event: JsValue| {
        let data = Reflect::get(&event, &"data".into()).ok();
        let bytes = data.and_then(|data| data.dyn_into::<Uint8Array>().ok());
        let parsed = bytes.and_then(|bytes| WorkerMessage::decode(&bytes.to_vec()));
        match parsed {
            Some(WorkerMessage::Ready) => {
                if let Some(request) = request.borrow_mut().take() {
                    post_message(&worker, &request);
                }
            }
            Some(WorkerMessage::InProgress(progress)) => {
                post_message(&worker, &WorkerRequest::Continue);
                on_message.emit(WorkerMessage::InProgress(progress));
            }
            Some(message) => on_message.emit(message),
            None => {
                let error = Reflect::get(&event, &"message".into()).ok();
                let error = error
                    .and_then(|error| error.as_string())
                    .unwrap_or_default();
                on_message.emit(WorkerMessage::Failed(error));
            }
        }
    })
}
