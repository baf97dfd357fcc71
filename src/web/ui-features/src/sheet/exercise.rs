//! A lab sheet (student assignment) that contains a challenge to solve on a simulated cluster. The
//! student's name is the challenge's random seed. On submission, a web worker replays and grades
//! the attempt.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    form::{FormAction, SheetForm},
    sheet_title,
    worksheet::{FORM_ID, SheetView, render_submit_foot},
};
use crate::{i18n::FeatureStrings as _, next_student_slot::NextStudentSlot};
use session::{
    sheet::{Attempt, Experiment, Outcome, Sheet},
    task::{Task, TaskResult},
};
use ui_base::{
    assets,
    components::Shown,
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{
        announce::Announcement,
        work::{Worker, WorkerMessage, WorkerRequest},
    },
};
use ui_host::host::StableHost;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub sheet: Sheet,
    pub words: &'static Strings,
    pub host: StableHost,
    pub next_student: NextStudentSlot,
    /// The challenge whose cluster is currently shown, if any.
    pub task: Option<Task>,
    pub handed: Option<Rc<TaskResult>>,
    /// The rendered description of the current challenge.
    pub told: Html,
    pub foot: Html,
    /// A callback that starts the given challenge and shows its cluster.
    pub open: Callback<Task>,
}

/// Builds the worker request that runs a lab sheet for a student. Fetches the database file that
/// the sheet's challenge needs, if any.
pub(crate) async fn build_measure_request(
    sheet: Sheet,
    student: &str,
    attempt: &str,
) -> WorkerRequest {
    let task = Experiment::new(sheet, student).task();
    let database = match task.and_then(Task::database_file_name) {
        Some(name) => assets::fetch_lesson_database(name).await,
        None => None,
    };
    let attempt = Attempt {
        script: attempt.to_owned(),
        database: database.map(Into::into),
    };
    WorkerRequest::Measure(sheet, student.to_owned(), attempt)
}

/// Formats a challenge's outcome on one line: whether it was solved, the time taken, and all other
/// nonzero counts.
pub(crate) fn summarize_outcome(strings: &Strings, sheet: Sheet, outcome: &Outcome) -> String {
    let labels = strings.sheet().text_for(sheet).labels.iter();
    let counts = labels.zip(outcome.measured.iter().flatten());
    let solved = outcome.measured.iter().flatten().next() == Some(&0);
    // Index 1 is the time taken, which is shown even if it is zero.
    let details = counts
        .enumerate()
        .filter(|(index, (_, count))| *index == 1 || **count > 0);
    let details = details.map(|(_, (label, count))| format!("{label}: {count}"));
    let headline = (strings.task().solved)(solved).to_owned();
    [headline]
        .into_iter()
        .chain(details)
        .collect::<Vec<_>>()
        .join(" · ")
}

/// Grades the student's attempt in a web worker each time it is submitted.
#[hook]
fn use_attempt_grading(props: &Props, form: &UseReducerHandle<SheetForm>, has_started: bool) {
    let worker = use_mut_ref(|| None::<Worker>);
    let (sheet, host, form) = (props.sheet, props.host.clone(), form.clone());
    let submitted = props.handed.clone().filter(|_| has_started);
    use_effect_with(submitted, move |submitted| {
        if submitted.is_none() {
            return;
        }
        let StableHost(host) = host;
        let attempt = host.read(Attempt::script_for_submission);
        form.dispatch(FormAction::Submit(attempt.clone()));
        let Some(attempt) = attempt else {
            return;
        };
        spawn_local(async move {
            let order = build_measure_request(sheet, form.name.trim(), &attempt).await;
            let dispatcher = form.dispatcher();
            let on_message = Callback::from(move |message| {
                dispatcher.dispatch(FormAction::WorkerEvent(message));
            });
            let started = Worker::start(&order, on_message);
            if started.is_none() {
                form.dispatch(FormAction::WorkerEvent(
                    WorkerMessage::Failed(String::new()),
                ));
            }
            worker.replace(started);
        });
    });
}

#[component]
pub(crate) fn Exercise(props: &Props) -> Html {
    let (sheet, strings) = (props.sheet, props.words);
    let form = use_reducer(|| SheetForm::load(sheet));
    let task = Experiment::new(sheet, &form.name).task();
    let has_started = props.task.is_some() && props.task == task;
    use_attempt_grading(props, &form, has_started);
    let onsubmit = {
        let (form, open) = (form.clone(), props.open.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            form.save_student_name();
            task.into_iter().for_each(|task| open.emit(task));
        })
    };
    let view = SheetView {
        strings,
        form: &form,
    };
    let paper = strings.sheet().text_for(sheet);
    let error_message = match (form.failed, form.attempt.is_empty()) {
        (false, _) => String::new(),
        (true, true) => strings.sheet().too_long.to_owned(),
        (true, false) => strings.sheet().no_worker.to_owned(),
    };
    html! {
        <>
            <div class="lesson-body guide__body task sheet" data-testid="sheet">
                <Shown name="challenge" />
                <h2 class="text-title" tabindex="-1">{ sheet_title(strings, sheet) }</h2>
                <p class="claim">{ render_prose(paper.claim) }</p>
                <form id={FORM_ID} {onsubmit}>
                    { view.render_name_field(has_started || form.outcome.is_some()) }
                </form>
                if has_started { { props.told.clone() } }
                <p role="status" aria-live="off">{ &error_message }<Announcement text={error_message.clone()} /></p>
                if let Some(outcome) = &form.outcome {
                    <p class="measured">{ summarize_outcome(strings, sheet, outcome) }</p>
                    { view.render_explanation() }
                }
                { (props.next_student.0)(&props.host, strings, form.name.trim()) }
            </div>
            if has_started {
                { props.foot.clone() }
            } else if form.outcome.is_none() {
                { render_submit_foot(strings.sheet().begin, Html::default()) }
            }
        </>
    }
}
