//! An opened sheet: the claim, the prediction, the measurements, and the explanation.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    class,
    form::{Act, Form},
    picture,
};
use crate::{
    browser,
    i18n::Words,
    lesson::prose::prose,
    share,
    voice::{self, Aloud},
    work::{Order, Worker, WorkerMessage},
};
use session::sheet::{Attempt, Handed, Measure, Outcome, RUNS, Sheet};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) sheet: Sheet,
    pub(crate) words: &'static Words,
}

/// What the parts are drawn from.
pub(super) struct View<'a> {
    pub(super) words: &'static Words,
    pub(super) form: &'a UseReducerHandle<Form>,
}

/// A sheet to fill in. What is under way ends when another one shows.
#[component]
pub(crate) fn Open(props: &Props) -> Html {
    let (sheet, words) = (props.sheet, props.words);
    let form = use_reducer(|| Form::find(sheet));
    let worker = use_mut_ref(|| None::<Worker>);
    let onsubmit = {
        let form = form.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if form.runs.is_some() {
                worker.replace(None);
                return form.dispatch(Act::Stop);
            }
            form.dispatch(Act::Begin);
            let hears = form.dispatcher();
            let told = Callback::from(move |message| hears.dispatch(Act::Hear(message)));
            let order = Order::Measure(sheet, form.name.trim().to_owned(), Attempt::default());
            let started = Worker::start(&order, told);
            if started.is_none() {
                let none = WorkerMessage::Failed(String::new());
                form.dispatch(Act::Hear(none));
            }
            worker.replace(started);
        })
    };
    let view = View { words, form: &form };
    let paper = words.sheet.paper(sheet);
    html! {
        <div class="lesson-body sheet" data-testid="sheet">
            <h2 tabindex="-1">{ paper.title }</h2>
            <p class="claim">{ prose(paper.claim) }</p>
            <form {onsubmit}>{ view.predict() }{ view.run() }</form>
            if let Some(outcome) = &form.outcome {
                { view.observe(outcome) }
                { view.explain() }
            }
        </div>
    }
}

/// What stands in the field that an event comes from.
fn typed(event: &InputEvent) -> String {
    let value = event
        .target()
        .map(|target| js_sys::Reflect::get(&target, &"value".into()));
    let value = value.and_then(|value| value.ok()?.as_string());
    value.unwrap_or_default()
}

impl View<'_> {
    fn types(&self, act: impl Fn(String) -> Act + 'static) -> Callback<InputEvent> {
        let form = self.form.dispatcher();
        Callback::from(move |event: InputEvent| form.dispatch(act(typed(&event))))
    }

    /// Whether it is too late to change a prediction. Its field can still have the focus.
    fn fixed(&self) -> bool {
        self.form.runs.is_some() || self.form.outcome.is_some()
    }

    fn predict(&self) -> Html {
        let (words, form) = (&self.words.sheet, self.form);
        let labels = words.paper(form.sheet).labels.iter();
        let asked = form.sheet.asked().zip(labels).enumerate();
        html! {
            <fieldset>
                <h3>{ words.predict }</h3>
                <p class="aside">{ words.honest }</p>
                { for asked.map(|(place, (measure, label))| self.number(place, measure, label)) }
                { self.student(self.fixed()) }
            </fieldset>
        }
    }

    /// The student's name, which can't be changed once something came of it.
    pub(super) fn student(&self, fixed: bool) -> Html {
        html! {
            <label>
                <span>{ self.words.sheet.student }</span>
                <input type="text" required={true} readonly={fixed} pattern=".*\\S.*"
                    maxlength={Handed::NAME_MAX.to_string()} autocomplete="name"
                    value={self.form.name.clone()} oninput={self.types(Act::Name)} />
            </label>
        }
    }

    fn number(&self, place: usize, measure: &Measure, label: &str) -> Html {
        html! {
            <label key={place}>
                <span>{ label }</span>
                <span class="amount">
                    <input type="number" required={true} readonly={self.fixed()} min="0" step="1"
                        max={measure.limit().to_string()}
                        value={self.form.predicted[place].clone()}
                        oninput={self.types(move |text| Act::Predict(place, text))} />
                    if measure.most.is_none() {
                        { " ms" }
                    }
                </span>
            </label>
        }
    }

    /// What is done, and the button that does it.
    fn run(&self) -> Html {
        let (words, form) = (&self.words.sheet, self.form);
        let status = match form.runs {
            Some(done) => (words.progress)(done, RUNS),
            None if form.failed => words.no_worker.to_owned(),
            None => String::new(),
        };
        // How far it is, one sees; that it has begun is enough to hear.
        let said = match form.runs {
            Some(_) => (words.progress)(0, RUNS),
            None => status.clone(),
        };
        html! {
            <>
                <h3>{ words.run }</h3>
                <p>{ prose(words.paper(form.sheet).deed) }</p>
                <p class="aside">{ (words.runs)(RUNS) }</p>
                if form.outcome.is_none() {
                    <div class="act">
                        <button class="button" data-kind="main">
                            { if form.runs.is_some() { words.stop } else { words.run } }
                        </button>
                        <p role="status" aria-live="off">{ status }<Aloud text={said} /></p>
                    </div>
                }
            </>
        }
    }

    /// A picture for each measure; one that nobody was asked about is only told.
    fn observe(&self, outcome: &Outcome) -> Html {
        let (words, form) = (&self.words.sheet, self.form);
        let labels = words.paper(form.sheet).labels;
        let measures = form
            .sheet
            .measures()
            .iter()
            .zip(&outcome.measured)
            .enumerate();
        let part = |(place, (measure, values)): (usize, (&Measure, &Vec<u64>))| {
            let predicted = form
                .predicted
                .get(place)
                .and_then(|text| text.trim().parse().ok());
            let label = labels.get(place).copied().unwrap_or_default();
            html! {
                <figure key={place}>
                    <figcaption>{ label }</figcaption>
                    if measure.asked {
                        { picture::picture(self.words, measure, values, predicted) }
                    }
                    <p>{ picture::told(self.words, measure, values) }</p>
                </figure>
            }
        };
        html! {
            <>
                <h3>{ words.observe }</h3>
                { for measures.map(part) }
            </>
        }
    }

    /// The explanation, and the ways to hand it all in.
    pub(super) fn explain(&self) -> Html {
        let (words, form) = (&self.words.sheet, self.form);
        let anew = form.dispatcher();
        let anew = Callback::from(move |_: MouseEvent| anew.dispatch(Act::Anew));
        let status = form.copied.map(|copied| {
            if copied {
                words.copied
            } else {
                words.not_copied
            }
        });
        html! {
            <>
                <h3>{ words.explain }</h3>
                <p>{ prose(words.paper(form.sheet).why) }</p>
                <textarea rows="5" aria-label={words.explanation}
                    maxlength={Handed::TEXT_MAX.to_string()} value={form.explanation.clone()}
                    oninput={self.types(Act::Explain)} />
                if let Some(handed) = form.handed() {
                    { self.hand_in(&handed) }
                }
                <div class="act">
                    <button type="button" class="button" data-kind="quiet" onclick={anew}>
                        { words.anew }
                    </button>
                    <p role="status" aria-live="off">
                        { voice::heard(status.unwrap_or_default()) }
                    </p>
                </div>
            </>
        }
    }

    fn hand_in(&self, handed: &Handed) -> Html {
        let words = &self.words.sheet;
        let text = handed.to_string();
        let copy = {
            let (form, text) = (self.form.dispatcher(), text.clone());
            Callback::from(move |_: MouseEvent| {
                let (form, text) = (form.clone(), text.clone());
                spawn_local(async move {
                    let copied = match class::link(&text).await {
                        Some(link) => share::copy(&link).await,
                        None => false,
                    };
                    form.dispatch(Act::Copied(copied));
                });
            })
        };
        let save = Callback::from(move |event: MouseEvent| browser::save_text(&event, &text));
        // Letters that some systems take in no file's name.
        let name = handed
            .name
            .replace(['/', '\\', ':', '*', '?', '"', '<', '>', '|', '.'], " ");
        html! {
            <div class="act">
                <a class="button" data-kind="main" href="#" onclick={save}
                    download={format!("{name} {}.sheet", handed.sheet.name())}>{ words.save }</a>
                <button type="button" class="button" onclick={copy}>{ words.copy }</button>
            </div>
        }
    }
}
