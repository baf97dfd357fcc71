//! A lesson of one's own: its text in a field with the line that is wrong, and the proof that it
//! must pass before it opens. That works beside the page, as `etcdscope lesson` does.

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{
    acts::{Act, Hands},
    panel::{Look, Props, Told},
    texts::complete,
};
use crate::{
    browser,
    host::{Host, Session},
    icon::{Glyph, icon},
    still::Latest,
    voice,
    work::{Order, Worker, WorkerMessage},
};
use session::lesson::{Lesson, LessonWorld, parse};
use units::Say as _;

/// The text stands among the visit's half-written lines, under a name that no shell has.
const TEXT: &str = "lesson/text";

/// The id of the line that is wrong.
const WRONG: &str = "lesson-wrong";

/// What is known of the text.
#[derive(Default)]
pub(super) struct Own {
    pub(super) told: Told,
    worker: Option<Worker>,
}

/// The text as it was written last.
pub(super) fn text(host: &Host) -> String {
    let kept = host.drafts().borrow().get(TEXT).cloned();
    kept.unwrap_or_default()
}

fn keep(host: &Host, text: &str) {
    text.clone_into(host.drafts().borrow_mut().entry(TEXT));
}

impl Hands {
    /// Shows the text of the lesson that is open, or the one that was written last; a short one to
    /// begin with if there is none.
    pub(super) fn edit_own(&self) {
        let host = &self.pane.host;
        if text(host).is_empty() {
            match host.read(Session::lesson) {
                Some(LessonWorld::Own(text)) => keep(host, &text),
                _ => keep(host, self.pane.words.lesson.template),
            }
        }
        self.look_at_own(Told::Nothing);
    }

    /// A letter was changed: what was said is about another text.
    pub(super) fn write_own(&self, text: &str) {
        keep(&self.pane.host, text);
        self.state.borrow_mut().own = Own::default();
    }

    fn look_at_own(&self, told: Told) {
        let mut state = self.state.borrow_mut();
        (state.look, state.open, state.trouble) = (Look::Own, true, None);
        state.own = Own { told, worker: None };
    }

    /// Holds a text against the proof. Once it holds, it opens.
    pub(super) fn check_own(&self, text: String) {
        keep(&self.pane.host, &text);
        let mut lesson = match parse("lesson", &text) {
            Ok(lesson) => lesson,
            Err(mistake) => {
                let says = [mistake.wrong.to_string(), mistake.wrong.chinese()];
                return self.look_at_own(Told::Wrong(mistake.line, says));
            }
        };
        self.look_at_own(Told::Looks);
        let hands = self.clone();
        spawn_local(async move {
            // The proof says what did not come.
            let _comes = complete(&mut lesson).await;
            let database = lesson.database.as_ref().map(|file| file.bytes.clone());
            let order = Order::Prove(text.clone(), database.unwrap_or_default());
            let hears = hands.clone();
            let told = Callback::from(move |told| hears.hear(told, &lesson, &text));
            let worker = Worker::start(&order, told.clone());
            if worker.is_none() {
                told.emit(WorkerMessage::Failed(String::new()));
            }
            hands.state.borrow_mut().own.worker = worker;
        });
    }

    /// What the proof says of a text, unless the visitor went on to something else.
    fn hear(&self, told: WorkerMessage, lesson: &Lesson, text: &str) {
        let waits = {
            let state = self.state.borrow();
            state.look == Look::Own && state.own.told == Told::Looks
        };
        if !waits {
            return;
        }
        match told {
            WorkerMessage::Proven(line, says) if line > 0 => {
                self.look_at_own(Told::Wrong(line as usize, says));
            }
            // Where no browser proves it, it opens all the same.
            _ => self.open_own(lesson, text),
        }
        self.redraw.force_update();
    }

    /// Opens the text though something is wrong with it.
    pub(super) fn open_own_unproven(&self) {
        let text = text(&self.pane.host);
        if let Ok(lesson) = parse("lesson", &text) {
            self.open_own(&lesson, &text);
        }
    }

    /// Shows a lesson that is not the course's.
    fn open_own(&self, lesson: &Lesson, text: &str) {
        match lesson.open_own(text) {
            Ok(session) => self.change(|_| false, || Some(session)),
            Err(refusal) => self.state.borrow_mut().trouble = Some(refusal.to_string()),
        }
    }
}

/// The field, what is wrong, and the ways on.
pub(super) fn own(props: &Props) -> Html {
    let words = &props.words.lesson;
    let (wrong, says) = match &props.own.told {
        Told::Wrong(line, says) => (*line, (words.wrong_line)(*line, says)),
        Told::Nothing | Told::Looks => (0, String::new()),
    };
    let save = {
        let text = props.own.text.clone();
        Callback::from(move |event: MouseEvent| browser::save_text(&event, &text))
    };
    html! {
        <div class="lesson-body own">
            <h2>{ words.own_lesson }</h2>
            if wrong > 0 {
                <p class="trouble" role="alert" aria-live="off">{ voice::trouble(says) }</p>
            }
            <p role="status" aria-live="off">
                { voice::heard(if props.own.told == Told::Looks { words.proving } else { "" }) }
            </p>
            <Sheet text={props.own.text.clone()} {wrong} label={words.own_text}
                write={props.act.clone()} />
            <div class="act">
                <button type="button" class="button" data-kind="main"
                    onclick={props.press(Act::Check(props.own.text.to_string()))}>
                    { icon(Glyph::Play) }{ words.prove }
                </button>
                if wrong > 0 {
                    <button type="button" class="button" onclick={props.press(Act::Unproven)}>
                        { words.open_unproven }
                    </button>
                }
                <a class="button" href="#" download="lesson.story" onclick={save}>
                    { words.save_own }
                </a>
            </div>
            <p class="aside">{ words.own_about }</p>
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SheetProps {
    text: AttrValue,
    /// The line that is wrong; 0 if none is known.
    wrong: usize,
    label: &'static str,
    write: Latest<Act>,
}

/// The text, its lines numbered, and the wrong one marked and in sight; a field lies over them.
#[component]
fn Sheet(props: &SheetProps) -> Html {
    let SheetProps { text, wrong, .. } = props;
    use_effect_with(*wrong, |_| browser::scroll_to(WRONG, ".code"));
    let act = props.write.0.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        act.emit(Act::Write(field.value()));
    });
    let count = text.split('\n').count();
    let numbers: String = (1..=count).map(|number| format!("{number}\n")).collect();
    let line = |(nth, text): (usize, &str)| {
        let is_wrong = nth == *wrong;
        html! {
            <div class="code-line" data-at={is_wrong.then_some("wrong")}
                id={is_wrong.then_some(WRONG)}>{ text }{ "\n" }</div>
        }
    };
    html! {
        <div class="code">
            <div class="code-sheet" lang="en">
                <pre aria-hidden="true">{ for (1..).zip(text.split('\n')).map(line) }</pre>
                <div class="code-numbers" aria-hidden="true">{ numbers }</div>
                <textarea aria-label={props.label} autocomplete="off" autocapitalize="off"
                    spellcheck="false" wrap="off" value={text.clone()} {oninput} />
            </div>
        </div>
    }
}
