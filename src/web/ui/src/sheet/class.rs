//! The teacher's table: what a class handed in, each sheet measured again under its student's name.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{class_file::save, class_picture::Guesses, class_table::table, exercise::order};
use crate::{
    address, brought, browser,
    i18n::Words,
    share, voice,
    work::{Worker, WorkerMessage},
};
use session::sheet::{Handed, Mistake, Outcome};
use units::{NoText, saved_text, uncoloured};

/// The dialog's id.
pub(super) const ID: &str = "class";

/// What stands before a link's packed sheet.
const MARK: &str = "#sheet-";

/// What was handed in by one file or link.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// The file's name, or how the link begins.
    pub(super) file: String,
    pub(super) read: Result<Handed, Unread>,
    pub(super) again: Again,
}

/// Why a file or link is no sheet.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Unread {
    /// It is too long, or not whole.
    Nothing,
    Text(NoText),
    Sheet(Mistake),
}

/// What came out when it was measured again.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Again {
    #[default]
    Waits,
    Found(Outcome),
    Failed,
}

impl Row {
    fn new(file: String, text: Result<String, Unread>) -> Self {
        let read = text.and_then(|text| Handed::read(&uncoloured(&text)).map_err(Unread::Sheet));
        let again = Again::default();
        Self { file, read, again }
    }

    /// Whether it holds, once that is known.
    pub(super) fn holds(&self) -> Option<bool> {
        match (&self.read, &self.again) {
            (Err(_), _) => Some(false),
            (Ok(handed), Again::Found(found)) => Some(handed.outcome == *found),
            (Ok(_), _) => None,
        }
    }
}

/// All that was opened.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Rows(pub(super) Vec<Row>);

pub(super) enum Act {
    Add(Row),
    Hear(WorkerMessage),
}

impl Rows {
    /// The place of the next to measure.
    fn next(&self) -> Option<usize> {
        let waits = |row: &Row| row.read.is_ok() && row.again == Again::Waits;
        self.0.iter().position(waits)
    }
}

impl Reducible for Rows {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = (*self).clone();
        match act {
            // The same file chosen twice is one sheet.
            Act::Add(row)
                if row.read.is_ok()
                    && next.0.iter().any(|candidate| candidate.read == row.read) => {}
            Act::Add(row) => next.0.push(row),
            Act::Hear(WorkerMessage::At(_)) => return self,
            Act::Hear(WorkerMessage::Measured(found)) => {
                if let Some(place) = next.next() {
                    next.0[place].again = Again::Found(found);
                }
            }
            Act::Hear(_) => {
                while let Some(place) = next.next() {
                    next.0[place].again = Again::Failed;
                }
            }
        }
        Rc::new(next)
    }
}

/// The link that hands in a text.
pub(super) async fn link(text: &str) -> Option<String> {
    let packed = share::packed_text(text.as_bytes()).await?;
    Some(format!("{}{MARK}{packed}", address::shared()?))
}

/// Adds the sheets of all links in a text; false if it has none.
fn add_links(rows: &UseReducerDispatcher<Rows>, text: &str) -> bool {
    let links = text
        .split_whitespace()
        .filter_map(|word| word.split_once(MARK));
    let links: Vec<String> = links.map(|link| link.1.to_owned()).collect();
    let any = !links.is_empty();
    let rows = rows.clone();
    spawn_local(async move {
        for link in links {
            let text = share::unpacked_text(&link).await;
            let name = format!("{MARK}{}…", link.chars().take(9).collect::<String>());
            rows.dispatch(Act::Add(Row::new(name, text.ok_or(Unread::Nothing))));
        }
    });
    any
}

/// Adds the files that were chosen; of a folder only what may be a sheet.
async fn add_files(rows: UseReducerDispatcher<Rows>, input: HtmlInputElement) {
    let folder = input.has_attribute("webkitdirectory");
    let files = brought::chosen_files(&input, 2 * Handed::BYTES_MAX).await;
    // The same files can be chosen again once they are mended.
    input.set_value("");
    for (name, bytes) in files {
        let ends = |text: &str| name.to_ascii_lowercase().ends_with(text);
        if !folder || ends(".sheet") || ends(".txt") {
            let text = bytes.ok_or(Unread::Nothing);
            let text = text.and_then(|text| saved_text(&text).map_err(Unread::Text));
            rows.dispatch(Act::Add(Row::new(name, text)));
        }
    }
}

/// Opens what the page's address hands in, now and whenever it changes.
#[hook]
fn use_address(rows: &UseReducerHandle<Rows>) {
    let rows = rows.dispatcher();
    use_effect_with((), move |()| {
        let look = move || {
            let address = browser::fragment().unwrap_or_default();
            if address.starts_with(MARK) && add_links(&rows, &address) {
                let dialog =
                    browser::document().and_then(|document| document.get_element_by_id(ID));
                // One that shows already stays.
                dialog
                    .and_then(|dialog| browser::call(&dialog, "showPopover", &JsValue::UNDEFINED));
            }
        };
        look();
        let listens = browser::window()
            .map(|window| EventListener::new(&window, "hashchange", move |_| look()));
        move || drop(listens)
    });
}

/// Measures one sheet after another, all in one worker.
#[hook]
fn use_measuring(rows: &UseReducerHandle<Rows>) {
    let worker = use_mut_ref(|| None::<Worker>);
    let rows = rows.clone();
    use_effect_with(rows.next(), move |next| {
        let row = next.and_then(|place| rows.0[place].read.as_ref().ok());
        let Some(handed) = row else {
            worker.replace(None);
            return;
        };
        let (handed, rows) = (handed.clone(), rows.dispatcher());
        spawn_local(async move {
            let order = order(handed.sheet, &handed.name, &handed.attempt).await;
            if let Some(worker) = &*worker.borrow() {
                return worker.order(&order);
            }
            let hears = rows.clone();
            let told = Callback::from(move |message| hears.dispatch(Act::Hear(message)));
            let started = Worker::start(&order, told);
            if started.is_none() {
                rows.dispatch(Act::Hear(WorkerMessage::Failed(String::new())));
            }
            worker.replace(started);
        });
    });
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
}

/// The dialog.
#[component]
pub(crate) fn Class(props: &Props) -> Html {
    let words = &props.words.sheet;
    let rows = use_reducer(Rows::default);
    use_address(&rows);
    use_measuring(&rows);
    let done = rows.0.iter().filter(|row| row.holds().is_some()).count();
    let wrong = rows
        .0
        .iter()
        .filter(|row| row.holds() == Some(false))
        .count();
    html! {
        <div class="map class" id={ID} popover="auto" role="dialog" aria-labelledby="class-title">
            <div class="map-head">
                <h2 id="class-title">{ words.class_title }</h2>
                <button type="button" class="button" popovertarget={ID}
                    popovertargetaction="hide">{ props.words.menu.close }</button>
            </div>
            <p>{ words.class_about }</p>
            { ways(&rows, props.words) }
            if !rows.0.is_empty() {
                <div class="act">
                    <p role="status" aria-live="off">
                        { voice::heard((words.count)(rows.0.len(), done, wrong)) }
                    </p>
                    { save(&rows, props.words) }
                </div>
                <Guesses rows={(*rows).clone()} words={props.words} />
                { table(&rows, props.words) }
            }
        </div>
    }
}

/// The ways in: files, a folder, links.
fn ways(rows: &UseReducerHandle<Rows>, words: &'static Words) -> Html {
    let onchange = {
        let rows = rows.dispatcher();
        Callback::from(move |event: Event| {
            let input = event.target().and_then(|target| target.dyn_into().ok());
            if let Some(input) = input {
                spawn_local(add_files(rows.clone(), input));
            }
        })
    };
    let oninput = {
        let rows = rows.dispatcher();
        Callback::from(move |event: InputEvent| {
            let input = event
                .target()
                .and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            if let Some(input) = input.filter(|element| add_links(&rows, &element.value())) {
                input.set_value("");
            }
        })
    };
    let words = &words.sheet;
    html! {
        <div class="act">
            <label class="button">
                <input type="file" multiple={true} accept=".sheet,.txt" class="unseen"
                    onchange={onchange.clone()} />
                { words.files }
            </label>
            <label class="button">
                <input type="file" webkitdirectory={true} class="unseen" {onchange} />
                { words.folder }
            </label>
            <input type="text" class="links" aria-label={words.links} placeholder={words.links}
                {oninput} />
        </div>
    }
}
