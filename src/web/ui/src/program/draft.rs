//! The text that is edited: whose it is, what Go says against it, and how it is kept.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{files::set_aside, go};
use crate::{
    browser,
    host::{Host, PROGRAM},
    i18n::{Language, Words},
};
use session::{Session, view::GoRun};

/// The id of the field.
pub(super) const TEXT_ID: &str = "program-text";

/// A program as it is written now.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Draft {
    pub(super) name: AttrValue,
    pub(super) text: AttrValue,
    /// What the compiler says, by lines.
    pub(super) mistakes: Vec<(u32, String)>,
}

impl Draft {
    pub(super) fn new(name: &str, text: &str) -> Self {
        Self {
            name: name.to_owned().into(),
            text: text.to_owned().into(),
            mistakes: Vec::new(),
        }
    }

    /// The program that is to be seen first: the one that was edited, that runs, that a link
    /// brought; else the tutorial's.
    fn first(host: &Host) -> Self {
        let kept = host.drafts().borrow().get(PROGRAM).cloned();
        let runs = host.read(Session::go_runs).pop();
        let name = kept
            .or_else(|| runs.map(|run| run.file.0))
            .or_else(|| own(host).pop());
        let first = || go::samples().into_iter().next().map(|sample| sample.0);
        name.or_else(first)
            .map_or_else(Self::default, |name| Self::of(host, &name))
    }

    /// The program of a name, as it was written last.
    pub(super) fn of(host: &Host, name: &str) -> Self {
        let kept = host
            .drafts()
            .borrow()
            .get(&format!("{PROGRAM}{name}"))
            .cloned();
        let kept = kept.filter(|text| !text.is_empty());
        let text = kept.or_else(|| original(host, name)).unwrap_or_default();
        Self::new(name, &text)
    }

    /// Whether this is what runs, or ran last.
    pub(super) fn is_run_by(&self, run: &GoRun) -> bool {
        *run.file.0 == *self.name && *run.file.1 == *self.text
    }

    /// Whether it stands as it came.
    pub(super) fn is_original(&self, host: &Host) -> bool {
        match host.file(&self.name) {
            Some(text) => *text == *self.text,
            None => self.is_sample(),
        }
    }

    /// The same in a language, where it is an untouched example. The page's own may still change.
    fn said_in(self, host: &Host, language: Language) -> Self {
        if host.file(&self.name).is_some() || !self.is_sample() {
            return self;
        }
        let mut samples = go::samples_in(language).into_iter();
        let found = samples.find(|(name, _)| *name == *self.name);
        found.map_or(self, |(name, text)| Self::new(&name, &text))
    }

    /// Whether it is a program to begin with, in any language.
    pub(super) fn is_sample(&self) -> bool {
        let mut samples = [Language::En, Language::Zh]
            .into_iter()
            .flat_map(go::samples_in);
        samples.any(|(name, text)| *name == *self.name && *text == *self.text)
    }

    /// The same with a `main`, and with what Go says against it.
    pub(super) fn to_run(&self, host: &Host) -> Self {
        let whole = go::with_main(&self.text);
        let text = whole.map_or_else(|| self.text.clone(), AttrValue::from);
        let release = host.read(|session| session.world().config().flags.release);
        let says = go::mistakes(release, &self.name, &text);
        let mistakes = says.lines().filter_map(|line| {
            let (place, why) = line.split_once(": ")?;
            let mut place = place.trim_start_matches("./").split(':').skip(1);
            Some((place.next()?.parse().ok()?, why.to_owned()))
        });
        Self {
            name: self.name.clone(),
            text,
            mistakes: mistakes.collect(),
        }
    }

    /// Keeps what differs from what can be had again.
    fn keep(&self, host: &Host) {
        let edited = !self.is_original(host);
        let drafts = host.drafts();
        let mut drafts = drafts.borrow_mut();
        let text = if edited {
            self.text.to_string()
        } else {
            String::new()
        };
        *drafts.entry(&format!("{PROGRAM}{}", self.name)) = text;
        *drafts.entry(PROGRAM) = self.name.to_string();
    }
}

/// Lets a program be the one that is seen first.
pub(crate) fn choose(host: &Host, name: &str) {
    *host.drafts().borrow_mut().entry(PROGRAM) = name.to_owned();
}

/// The visit's own programs.
pub(super) fn own(host: &Host) -> Vec<String> {
    let names = host
        .read(|session| session.files().list(b"."))
        .unwrap_or_default();
    let names = names
        .iter()
        .map(|name| String::from_utf8_lossy(name).into_owned());
    names.filter(|name| name.ends_with(".go")).collect()
}

/// A program of the visit, or one to begin with.
fn original(host: &Host, name: &str) -> Option<String> {
    host.file(name).or_else(|| sample(name))
}

fn sample(name: &str) -> Option<String> {
    let mut samples = go::samples().into_iter();
    samples
        .find(|sample| sample.0 == name)
        .map(|sample| sample.1)
}

/// The text, and the way to change it.
#[hook]
pub(super) fn use_draft(host: &Host, language: Language) -> (Draft, Callback<Draft>) {
    let draft = use_state_eq(|| Draft::first(host));
    let change = {
        let (draft, host) = (draft.setter(), host.clone());
        Callback::from(move |next: Draft| {
            next.keep(&host);
            draft.set(next);
        })
    };
    {
        let (draft, host) = (draft.clone(), host.clone());
        // A lesson may have chosen another one, a shell may have written its file, and an untouched
        // example speaks the page's language.
        let chosen = host.drafts().borrow().get(PROGRAM).cloned();
        let file = host.file(&draft.name);
        use_effect_with((host.visit(), chosen, file, language), move |_| {
            let next = Draft::first(&host).said_in(&host, language);
            // What is wrong with it is still to be read.
            if (&next.name, &next.text) != (&draft.name, &draft.text) {
                draft.set(next);
            }
        });
    }
    ((*draft).clone(), change)
}

/// The way back to the text of a program to begin with; what stood there is kept beside it.
pub(super) fn again(host: &Host, words: &'static Words, draft: &Draft) -> Option<Html> {
    let text = sample(&draft.name).filter(|text| *text != *draft.text)?;
    let (host, draft) = (host.clone(), draft.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        set_aside(&host, &draft);
        let text = text.clone();
        // The button goes with what it does.
        spawn_local(async move { browser::type_in(TEXT_ID, &text) });
    });
    Some(html! {
        <button type="button" class="button" data-kind="quiet" {onclick}
            title={words.program.again_how}>{ words.program.again }</button>
    })
}
