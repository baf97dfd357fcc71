//! Verifies the table's submissions one at a time, in a single web worker.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    row::{Row, Work},
    rows::{Rows, RowsAction},
};
use crate::sheet::build_measure_request;
use lesson::{is_in_course, stored::current_name};
use ui_base::{
    assets,
    platform::work::{Worker, WorkerMessage, WorkerRequest},
};

/// Fetches what the worker needs to check a submission. Returns `None` if a download fails.
async fn build_request(row: &Row) -> Option<WorkerRequest> {
    match &*row.work {
        Work::Sheet(sheet) => {
            Some(build_measure_request(sheet.sheet, &sheet.name, &sheet.attempt).await)
        }
        Work::Homework(homework) => Some(WorkerRequest::GradeHomework {
            submission: row.input.content.clone().ok()?,
            lesson: match homework.lesson.as_deref().zip(homework.lesson_file()) {
                Some((name, file)) if is_in_course(current_name(name)) => {
                    assets::fetch_lesson_file(&file).await?
                }
                _ => String::new(),
            },
            database: match assets::referenced_database(homework.scripts.first()?) {
                Some(name) => assets::fetch_lesson_database(&name).await?,
                None => Vec::new(),
            },
        }),
        Work::Unreadable(_) => None,
    }
}

/// The worker, and the generation of the rows that it serves.
#[derive(Default)]
struct Checker {
    generation: u64,
    worker: Option<Worker>,
}

#[hook]
pub(super) fn use_checks(rows: &UseReducerHandle<Rows>) {
    let checker: Rc<RefCell<Checker>> = use_mut_ref(Checker::default);
    let rows = rows.clone();
    use_effect_with(
        (rows.generation, rows.next_pending_index()),
        move |&(generation, next)| {
            if next.is_none() || checker.borrow().generation != generation {
                checker.replace(Checker {
                    generation,
                    worker: None,
                });
            }
            let Some(row) = next.map(|index| rows.all[index].clone()) else {
                return;
            };
            let rows = rows.dispatcher();
            let on_message = Callback::from(move |message| {
                rows.dispatch(RowsAction::Checked(generation, message));
            });
            spawn_local(async move {
                let request = build_request(&row).await;
                let mut checker = checker.borrow_mut();
                if checker.generation != generation {
                    return;
                }
                match (&request, &checker.worker) {
                    (Some(request), Some(worker)) => worker.send(request),
                    (Some(request), None) => {
                        checker.worker = Worker::start(request, on_message.clone());
                    }
                    (None, _) => checker.worker = None,
                }
                let has_failed = checker.worker.is_none();
                drop(checker);
                if has_failed {
                    on_message.emit(WorkerMessage::Failed(String::new()));
                }
            });
        },
    );
}
