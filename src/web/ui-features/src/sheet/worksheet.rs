//! The view of an open lab sheet: the claim to test, the student's predictions, the measurements
//! and the explanation.

use yew::prelude::*;

use super::{
    dot_plot,
    form::{FormAction, SheetForm},
};
use crate::{
    discard_button::DiscardButton,
    guide::Foot,
    i18n::FeatureStrings as _,
    next_student_slot::NextStudentSlot,
    send_buttons::{SendButtons, file_name_for},
};
use session::sheet::{Attempt, Measure, Outcome, RUNS_PER_EXPERIMENT, Sheet, Submission};
use ui_base::{
    components::{Field, Shown},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{
        announce::Announcement,
        route::SHEET_PREFIX,
        work::{Worker, WorkerMessage, WorkerRequest},
    },
};
use ui_host::host::StableHost;

pub(super) const FORM_ID: &str = "sheet-form";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub sheet: Sheet,
    pub words: &'static Strings,
    pub host: StableHost,
    pub next_student: NextStudentSlot,
}

/// The form state and UI strings from which the sections of a lab sheet are rendered.
pub(super) struct SheetView<'a> {
    pub(super) strings: &'static Strings,
    pub(super) form: &'a UseReducerHandle<SheetForm>,
}

/// A lab sheet for a student to fill in. Switching to another sheet cancels a measurement in
/// progress.
#[component]
pub(crate) fn Worksheet(props: &Props) -> Html {
    let (sheet, strings) = (props.sheet, props.words);
    let form = use_reducer(|| SheetForm::load(sheet));
    let worker = use_mut_ref(|| None::<Worker>);
    let onsubmit = {
        let form = form.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if form.completed_runs.is_some() {
                worker.replace(None);
                return form.dispatch(FormAction::Stop);
            }
            form.dispatch(FormAction::Begin);
            let dispatcher = form.dispatcher();
            let on_message = Callback::from(move |message| {
                dispatcher.dispatch(FormAction::WorkerEvent(message));
            });
            let request =
                WorkerRequest::Measure(sheet, form.name.trim().to_owned(), Attempt::default());
            let started = Worker::start(&request, on_message);
            if started.is_none() {
                let failure = WorkerMessage::Failed(String::new());
                form.dispatch(FormAction::WorkerEvent(failure));
            }
            worker.replace(started);
        })
    };
    let view = SheetView {
        strings,
        form: &form,
    };
    let paper = strings.sheet().text_for(sheet);
    html! {
        <>
            <div class="lesson-body guide__body task sheet" data-testid="sheet">
                <Shown name="challenge" />
                <h2 class="text-title" tabindex="-1">{ super::sheet_title(strings, sheet) }</h2>
                <p class="claim">{ render_prose(paper.claim) }</p>
                <form id={FORM_ID} {onsubmit}>{ view.render_predictions() }{ view.render_run_section() }</form>
                if let Some(outcome) = &form.outcome {
                    { view.render_measurements(outcome) }
                    { view.render_explanation() }
                }
                { (props.next_student.0)(&props.host, strings, form.name.trim()) }
            </div>
            if form.outcome.is_none() { { view.render_run_foot() } }
        </>
    }
}

/// Renders the guide's foot, whose main button submits the sheet's form.
pub(super) fn render_submit_foot(label: &str, lead: Html) -> Html {
    let main = html! { <button form={FORM_ID} class="button button--primary button--large">{ label }</button> };
    html! { <div class="challenge-foot">{ Foot { lead, main, ..Foot::default() }.render() }</div> }
}

/// Returns the value of the field that fired an input event.
fn input_text(event: &InputEvent) -> String {
    let value = event
        .target()
        .map(|target| js_sys::Reflect::get(&target, &"value".into()));
    let value = value.and_then(|value| value.ok()?.as_string());
    value.unwrap_or_default()
}

impl SheetView<'_> {
    fn input_callback(
        &self,
        to_action: impl Fn(String) -> FormAction + 'static,
    ) -> Callback<InputEvent> {
        let form = self.form.dispatcher();
        Callback::from(move |event: InputEvent| form.dispatch(to_action(input_text(&event))))
    }

    /// Returns whether the predictions are read-only, which they are once measuring has started. A
    /// read-only field can still have the focus.
    fn is_prediction_locked(&self) -> bool {
        self.form.completed_runs.is_some() || self.form.outcome.is_some()
    }

    fn render_predictions(&self) -> Html {
        let (strings, form) = (self.strings.sheet(), self.form);
        let labels = strings.text_for(form.sheet).labels.iter();
        let measures = form.sheet.predicted_measures().zip(labels).enumerate();
        html! {
            <fieldset>
                <h3>{ strings.predict }</h3>
                <p class="aside">{ strings.prediction_note }</p>
                { for measures.map(|(index, (measure, label))| self.render_prediction_field(index, measure, label)) }
                { self.render_name_field(self.is_prediction_locked()) }
            </fieldset>
        }
    }

    /// Renders the field for the student's name. `is_locked` makes it read-only, for use once
    /// results depend on the name.
    pub(super) fn render_name_field(&self, is_locked: bool) -> Html {
        html! {
            <label>
                <span>{ self.strings.sheet().student }</span>
                <Field><input type="text" required={true} readonly={is_locked} pattern=".*\\S.*"
                    maxlength={Submission::NAME_MAX.to_string()} autocomplete="name"
                    value={self.form.name.clone()} oninput={self.input_callback(FormAction::Name)} /></Field>
            </label>
        }
    }

    fn render_prediction_field(&self, index: usize, measure: &Measure, label: &str) -> Html {
        html! {
            <label key={index}>
                <span>{ label }</span>
                <span class="amount">
                    <Field><input type="number" required={true} readonly={self.is_prediction_locked()} min="0" step="1"
                        max={measure.max_value().to_string()}
                        value={self.form.predicted[index].clone()}
                        oninput={self.input_callback(move |text| FormAction::Predict(index, text))} /></Field>
                    if measure.most.is_none() {
                        { " ms" }
                    }
                </span>
            </label>
        }
    }

    fn render_run_section(&self) -> Html {
        let strings = self.strings.sheet();
        html! {
            <>
                <h3>{ strings.run }</h3>
                <p>{ render_prose(strings.text_for(self.form.sheet).procedure) }</p>
                <p class="aside">{ (strings.runs)(RUNS_PER_EXPERIMENT) }</p>
            </>
        }
    }

    /// Renders the button that starts or stops the experiment, and its progress.
    fn render_run_foot(&self) -> Html {
        let (strings, form) = (self.strings.sheet(), self.form);
        let status = match form.completed_runs {
            Some(done) => (strings.progress)(done, RUNS_PER_EXPERIMENT),
            None if form.failed => strings.no_worker.to_owned(),
            None => String::new(),
        };
        // Announce only the start to screen readers, not the progress of every run.
        let announcement = match form.completed_runs {
            Some(_) => (strings.progress)(0, RUNS_PER_EXPERIMENT),
            None => status.clone(),
        };
        render_submit_foot(
            if form.completed_runs.is_some() {
                strings.stop
            } else {
                strings.run
            },
            html! { <p role="status" aria-live="off">{ status }<Announcement text={announcement} /></p> },
        )
    }

    /// Renders the results of each measure: a summary sentence, and a dot plot if the student had
    /// to predict the measure.
    fn render_measurements(&self, outcome: &Outcome) -> Html {
        let (strings, form) = (self.strings.sheet(), self.form);
        let labels = strings.text_for(form.sheet).labels;
        let measures = form
            .sheet
            .measures()
            .iter()
            .zip(&outcome.measured)
            .enumerate();
        let part = |(index, (measure, values)): (usize, (&Measure, &Vec<u64>))| {
            let predicted = form
                .predicted
                .get(index)
                .and_then(|text| text.trim().parse().ok());
            let label = labels.get(index).copied().unwrap_or_default();
            html! {
                <figure key={index}>
                    <figcaption>{ label }</figcaption>
                    if measure.asked {
                        { dot_plot::render_dot_plot(self.strings, measure, values, predicted) }
                    }
                    <p>{ dot_plot::summarize_values(self.strings, measure, values) }</p>
                </figure>
            }
        };
        html! {
            <>
                <h3>{ strings.observe }</h3>
                { for measures.map(part) }
            </>
        }
    }

    /// Renders the explanation field and the buttons that submit or reset the sheet.
    pub(super) fn render_explanation(&self) -> Html {
        let (strings, form) = (self.strings.sheet(), self.form);
        let reset = form.dispatcher();
        let on_confirm = Callback::from(move |_: MouseEvent| reset.dispatch(FormAction::Reset));
        html! {
            <>
                <h3>{ strings.explain }</h3>
                <p>{ render_prose(strings.text_for(form.sheet).question) }</p>
                <Field><textarea rows="5" aria-label={strings.explanation}
                    maxlength={Submission::TEXT_MAX.to_string()} value={form.explanation.clone()}
                    oninput={self.input_callback(FormAction::Explain)} /></Field>
                <label>
                    <span>{ self.strings.teaching().student_id }</span>
                    <Field><input type="text" autocomplete="off" maxlength={Submission::NAME_MAX.to_string()}
                        value={form.student_id.clone()} oninput={self.input_callback(FormAction::StudentId)} /></Field>
                </label>
                if let Some(submission) = form.to_submission() {
                    <SendButtons words={self.strings} text={submission.to_string()} link_prefix={SHEET_PREFIX}
                        file_name={file_name_for(&submission.name, &submission.sheet.name(), "sheet")} />
                }
                <div class="stack">
                    <DiscardButton label={strings.start_over} about={strings.start_over_about}
                        confirm={strings.confirm_start_over} cancel={strings.keep_sheet} {on_confirm} />
                </div>
            </>
        }
    }
}
