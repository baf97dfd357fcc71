//! A sheet that holds a task: the student's name draws it, its cluster shows, and what was done
//! there is judged again beside the page once it is handed in.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    form::{Act, Form},
    open::View,
    title,
};
use crate::{
    article::Still,
    fetched,
    i18n::Words,
    lesson::prose::prose,
    voice::Aloud,
    work::{Order, Worker, WorkerMessage},
};
use session::{
    sheet::{Attempt, Experiment, Outcome, Sheet},
    task::{Task, Verdict},
};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) sheet: Sheet,
    pub(crate) words: &'static Words,
    pub(crate) host: Still,
    /// The task whose world shows, and how it stood when it was handed in.
    pub(crate) task: Option<Task>,
    pub(crate) handed: Option<Rc<Verdict>>,
    /// What is told of that task, and what stands at the panel's foot.
    pub(crate) told: Html,
    pub(crate) foot: Html,
    /// Opens a task's world.
    pub(crate) open: Callback<Task>,
}

/// The order that measures a sheet, with the file that its task needs.
pub(super) async fn order(sheet: Sheet, student: &str, attempt: &str) -> Order {
    let task = Experiment::new(sheet, student).task();
    let database = match task.and_then(Task::database) {
        Some(name) => fetched::database(name).await,
        None => None,
    };
    let attempt = Attempt {
        script: attempt.to_owned(),
        database: database.map(Into::into),
    };
    Order::Measure(sheet, student.to_owned(), attempt)
}

/// An outcome in words: the verdict, the time, and what else there was to count.
pub(super) fn result(words: &Words, sheet: Sheet, outcome: &Outcome) -> String {
    let labels = words.sheet.paper(sheet).labels.iter();
    let counts = labels.zip(outcome.measured.iter().flatten());
    let solved = outcome.measured.iter().flatten().next() == Some(&0);
    // How long it took is told in any case.
    let told = counts
        .enumerate()
        .filter(|(at, (_, count))| *at == 1 || **count > 0);
    let told = told.map(|(_, (label, count))| format!("{label}: {count}"));
    let first = (words.task.solved)(solved).to_owned();
    [first]
        .into_iter()
        .chain(told)
        .collect::<Vec<_>>()
        .join(" · ")
}

/// Judges what was done, whenever it is handed in.
#[hook]
fn use_judging(props: &Props, form: &UseReducerHandle<Form>, begun: bool) {
    let worker = use_mut_ref(|| None::<Worker>);
    let (sheet, host, form) = (props.sheet, props.host.clone(), form.clone());
    let handed = props.handed.clone().filter(|_| begun);
    use_effect_with(handed, move |handed| {
        if handed.is_none() {
            return;
        }
        let Still(host) = host;
        let attempt = host.read(Attempt::script);
        form.dispatch(Act::HandIn(attempt.clone()));
        let Some(attempt) = attempt else {
            return;
        };
        spawn_local(async move {
            let order = order(sheet, form.name.trim(), &attempt).await;
            let hears = form.dispatcher();
            let told = Callback::from(move |message| hears.dispatch(Act::Hear(message)));
            let started = Worker::start(&order, told);
            if started.is_none() {
                form.dispatch(Act::Hear(WorkerMessage::Failed(String::new())));
            }
            worker.replace(started);
        });
    });
}

#[component]
pub(crate) fn Exercise(props: &Props) -> Html {
    let (sheet, words) = (props.sheet, props.words);
    let form = use_reducer(|| Form::find(sheet));
    let task = Experiment::new(sheet, &form.name).task();
    let begun = props.task.is_some() && props.task == task;
    use_judging(props, &form, begun);
    let onsubmit = {
        let (form, open) = (form.clone(), props.open.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            form.keep_name();
            task.into_iter().for_each(|task| open.emit(task));
        })
    };
    let view = View { words, form: &form };
    let paper = words.sheet.paper(sheet);
    let trouble = match (form.failed, form.attempt.is_empty()) {
        (false, _) => String::new(),
        (true, true) => words.sheet.too_long.to_owned(),
        (true, false) => words.sheet.no_worker.to_owned(),
    };
    html! {
        <>
            <div class="lesson-body sheet task" data-testid="sheet">
                <h2 tabindex="-1">{ title(words, sheet) }</h2>
                <p class="claim">{ prose(paper.claim) }</p>
                <form {onsubmit}>
                    { view.student(begun || form.outcome.is_some()) }
                    if !begun && form.outcome.is_none() {
                        <div class="act">
                            <button class="button" data-kind="main">{ words.sheet.begin }</button>
                        </div>
                    }
                </form>
                if begun { { props.told.clone() } }
                <p role="status" aria-live="off">{ &trouble }<Aloud text={trouble.clone()} /></p>
                if let Some(outcome) = &form.outcome {
                    <p class="measured">{ result(words, sheet, outcome) }</p>
                    { view.explain() }
                }
            </div>
            if begun { { props.foot.clone() } }
        </>
    }
}
