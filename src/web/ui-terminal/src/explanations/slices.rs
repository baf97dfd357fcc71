//! Runs a replay in slices, so that the page stays responsive and can show its progress.

use std::{
    cell::RefCell,
    ops::Deref,
    rc::{Rc, Weak},
};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use session::RebaseError;
use ui_base::{go, platform::browser};
use ui_host::host::links::REPLAY_SLICE_MS;
use what_if::Task;

/// The number of steps between two looks at the clock.
const STEPS_PER_BATCH: usize = 50;

/// A task that may still be running. It stops when the last clone is dropped.
pub(super) struct Running<T>(Rc<RefCell<T>>);

impl<T> Clone for Running<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for Running<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Running<T> {
    type Target = RefCell<T>;

    fn deref(&self) -> &RefCell<T> {
        &self.0
    }
}

/// Returns whether work remains. Without a browser, it does all of it.
fn run_slice(task: &RefCell<dyn Task>) -> bool {
    let (mut task, deadline) = (
        task.borrow_mut(),
        browser::window().map(|_| browser::wall_ms() + REPLAY_SLICE_MS),
    );
    while (0..STEPS_PER_BATCH).all(|_| task.advance()) {
        if deadline.is_some_and(|deadline| browser::wall_ms() >= deadline) {
            return true;
        }
    }
    false
}

fn run(task: &Rc<RefCell<dyn Task>>, needs_go: bool, redraw: UseForceUpdateHandle) {
    // A short replay needs no progress bar.
    if !needs_go && !run_slice(task) {
        return;
    }
    let task: Weak<_> = Rc::downgrade(task);
    spawn_local(async move {
        if needs_go {
            go::load_runner().await;
        }
        loop {
            browser::sleep_ms(0).await;
            let Some(has_work) = task.upgrade().map(|task| run_slice(&task)) else {
                return;
            };
            redraw.force_update();
            if !has_work {
                return;
            }
        }
    });
}

/// Starts a task whenever `key` changes, and renders again after each slice. `new_commands` are those that
/// the session does not have, and may need the Go toolchain.
#[hook]
pub(super) fn use_task<K, T, F>(
    key: K,
    new_commands: String,
    start: F,
) -> Option<Result<Running<T>, RebaseError>>
where
    K: PartialEq + 'static,
    T: Task + 'static,
    F: FnOnce() -> Option<Result<T, RebaseError>>,
{
    let redraw = use_force_update();
    let task = use_memo(key, |_| {
        let task = start()?.map(|task| Running(Rc::new(RefCell::new(task))));
        if let Ok(Running(task)) = &task {
            run(
                &(Rc::clone(task) as Rc<RefCell<dyn Task>>),
                go::needs_loading_for(&new_commands),
                redraw,
            );
        }
        Some(task)
    });
    task.as_ref().clone()
}
