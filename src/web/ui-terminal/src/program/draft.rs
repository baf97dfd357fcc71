//! The draft of a Go program in the editor: where its text comes from, its compile errors, and how
//! edits are saved.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::{
    files::{NEW_PROGRAM_TEMPLATE, back_up_draft},
    go,
};
use crate::i18n::TerminalStrings as _;
use session::{Session, view::GoRun};
use ui_base::{
    components::code_editor::Diagnostic,
    i18n::{Language, Strings},
};
use ui_host::host::{Host, PROGRAM_DRAFT_PREFIX};

/// The pause in typing after which the text is compiled.
const CHECK_DELAY_MS: u32 = 700;

/// The element ID of the editor.
pub(super) const EDITOR_ID: &str = "program-text";

/// The name, source text and compile errors of the Go program in the editor, including unsaved
/// edits.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Draft {
    pub(super) name: AttrValue,
    pub(super) text: AttrValue,
    pub(super) compile_errors: Vec<Diagnostic>,
    /// How often the user has tried to run this text although it does not compile.
    pub(super) failed_runs: u32,
}

impl Draft {
    pub(super) fn new(name: &str, text: &str) -> Self {
        Self {
            name: name.to_owned().into(),
            text: text.to_owned().into(),
            ..Self::default()
        }
    }

    /// Returns the program that the editor opens with: the selected one, or else the one run last,
    /// a Go file in the session, or the first sample.
    pub(super) fn initial(host: &Host) -> Self {
        let selected = host.drafts().borrow().get(PROGRAM_DRAFT_PREFIX).cloned();
        let last_run = host.read(Session::go_runs).pop();
        let name = selected
            .or_else(|| last_run.map(|run| run.file.0))
            .or_else(|| session_go_files(host).pop());
        let first_sample = || {
            go::sample_programs()
                .into_iter()
                .next()
                .map(|sample| sample.0)
        };
        name.or_else(first_sample)
            .map_or_else(Self::default, |name| Self::load(host, &name))
    }

    /// Loads the program called `name`. Uses the user's edited text if there is any, or else the
    /// session's file of that name, or else the sample program of that name.
    pub(super) fn load(host: &Host, name: &str) -> Self {
        let edited = host
            .drafts()
            .borrow()
            .get(&format!("{PROGRAM_DRAFT_PREFIX}{name}"))
            .cloned();
        let edited = edited.filter(|text| !text.is_empty());
        let text = edited
            .or_else(|| original_source(host, name))
            .unwrap_or_default();
        Self::new(name, &text)
    }

    /// Whether `run` was started from a file with exactly this name and text.
    pub(super) fn is_source_of(&self, run: &GoRun) -> bool {
        *run.file.0 == *self.name && *run.file.1 == *self.text
    }

    /// Whether the text matches the session's file or, if there is no such file, a sample.
    pub(super) fn is_unmodified(&self, host: &Host) -> bool {
        match host.read_text_file(&self.name) {
            Some(text) => *text == *self.text,
            None => self.is_sample(),
        }
    }

    /// Returns the version in `language` if this is an unmodified sample that hasn't been saved as
    /// a file in the session. Otherwise, returns the draft itself. The language is a parameter
    /// because the app's global one may not have been updated yet.
    fn translate_sample(self, host: &Host, language: Language) -> Self {
        if host.read_text_file(&self.name).is_some() || !self.is_sample() {
            return self;
        }
        let mut samples = go::sample_programs_in(language).into_iter();
        let found = samples.find(|(name, _)| *name == *self.name);
        found.map_or(self, |(name, text)| Self::new(&name, &text))
    }

    /// Whether this is an unmodified sample program, in any language.
    pub(super) fn is_sample(&self) -> bool {
        let mut samples = [Language::En, Language::Zh]
            .into_iter()
            .flat_map(go::sample_programs_in);
        samples.any(|(name, text)| *name == *self.name && *text == *self.text)
    }

    /// Returns a copy with its compile errors filled in.
    pub(super) fn prepare_to_run(&self, host: &Host) -> Self {
        let compile_errors = self.check(host);
        let failed_runs = if compile_errors.is_empty() {
            0
        } else {
            self.failed_runs + 1
        };
        Self {
            name: self.name.clone(),
            text: self.text.clone(),
            compile_errors,
            failed_runs,
        }
    }

    /// Returns the compile errors that running the text now would give.
    fn check(&self, host: &Host) -> Vec<Diagnostic> {
        let output = host.read(|session| {
            let release = session.world().config().flags.release;
            go::compile_errors(
                release,
                &self.name,
                &self.text,
                go::earlier_fragments(session.files()),
            )
        });
        super::snippet::parse_compile_errors(&output)
    }

    /// Makes this the selected program, and saves its text if that differs from the session's file
    /// or the sample.
    fn save(&self, host: &Host) {
        let old = Self::load(host, &self.name).text;
        let is_own = old != self.text && !self.is_sample() && self.text != NEW_PROGRAM_TEMPLATE;
        host.list_program(&self.name, &old, is_own.then_some(&self.text));
        let edited = !self.is_unmodified(host);
        let drafts = host.drafts();
        let mut drafts = drafts.borrow_mut();
        let text = if edited {
            self.text.to_string()
        } else {
            String::new()
        };
        *drafts.entry(&format!("{PROGRAM_DRAFT_PREFIX}{}", self.name)) = text;
        *drafts.entry(PROGRAM_DRAFT_PREFIX) = self.name.to_string();
    }
}

/// Selects the program that the editor shows.
pub fn select_program(host: &Host, name: &str) {
    *host.drafts().borrow_mut().entry(PROGRAM_DRAFT_PREFIX) = name.to_owned();
}

/// Returns the names of the `.go` files in the session's working directory.
pub(super) fn session_go_files(host: &Host) -> Vec<String> {
    let names = host
        .read(|session| session.files().list(b"."))
        .unwrap_or_default();
    let names = names
        .iter()
        .map(|name| String::from_utf8_lossy(name).into_owned());
    names.filter(|name| name.ends_with(".go")).collect()
}

/// Returns the unedited text of a program: the session's file, or else the sample with that name.
fn original_source(host: &Host, name: &str) -> Option<String> {
    // Rewinding to before the file was saved must not empty the editor.
    let latest = || {
        let mut session = host.read(|session| session.is_in_past().then(|| session.clone()))?;
        session.seek(session::Seek::Now).ok()?;
        Some(String::from_utf8_lossy(&session.files().read(name.as_bytes()).ok()?).into_owned())
    };
    host.read_text_file(name)
        .or_else(|| sample_source(name))
        .or_else(latest)
}

fn sample_source(name: &str) -> Option<String> {
    let mut samples = go::sample_programs().into_iter();
    samples
        .find(|sample| sample.0 == name)
        .map(|sample| sample.1)
}

/// Returns the current draft, and a callback that replaces and saves it.
#[hook]
pub(super) fn use_draft(host: &Host, language: Language) -> (Draft, Callback<Draft>) {
    let draft = use_state_eq(|| Draft::initial(host));
    let on_change = {
        let (draft, host) = (draft.setter(), host.clone());
        Callback::from(move |next: Draft| {
            next.save(&host);
            draft.set(next);
        })
    };
    {
        let (draft, host) = (draft.clone(), host.clone());
        // Reload the draft when a lesson selects another program, a shell overwrites its file, or
        // the language changes, which affects unmodified samples.
        let chosen = host.drafts().borrow().get(PROGRAM_DRAFT_PREFIX).cloned();
        let file = host.read_text_file(&draft.name);
        use_effect_with((host.session_id(), chosen, file, language), move |_| {
            let next = Draft::initial(&host).translate_sample(&host, language);
            // Don't replace an unchanged draft, since that would clear its compile errors.
            if (&next.name, &next.text) != (&draft.name, &draft.text) {
                draft.set(next);
            }
        });
    }
    // The errors of the previous text stay until the next check, so that the layout does not jump with each key.
    let (checked, host) = (
        use_state_eq(|| (AttrValue::default(), Vec::new())),
        host.clone(),
    );
    let mut shown = (*draft).clone();
    if shown.failed_runs == 0 && checked.0 == shown.name {
        shown.compile_errors.clone_from(&checked.1);
    }
    let opened = use_memo(draft.name.clone(), |_| draft.text.clone());
    use_effect_with((*draft).clone(), move |draft| {
        let (draft, is_edited) = (
            draft.clone(),
            draft.text != *opened || !checked.1.is_empty(),
        );
        let timer = is_edited.then(|| {
            Timeout::new(CHECK_DELAY_MS, move || {
                checked.set((draft.name.clone(), draft.check(&host)));
            })
        });
        move || drop(timer)
    });
    (shown, on_change)
}

/// Renders a button that resets an edited sample and saves the edits under another name. Returns
/// `None` unless the draft is an edited sample.
pub(super) fn render_reset_sample_button(
    host: &Host,
    strings: &'static Strings,
    draft: &Draft,
    on_change: &Callback<Draft>,
) -> Option<Html> {
    let text = sample_source(&draft.name).filter(|text| *text != *draft.text)?;
    let (host, draft) = (host.clone(), draft.clone());
    let onclick = on_change.reform(move |_: MouseEvent| {
        back_up_draft(&host, &draft);
        Draft::new(&draft.name, &text)
    });
    Some(html! {
        <button class="button button--quiet program-reset" type="button" {onclick} title={strings.program().reset_help}>{ strings.program().reset }</button>
    })
}
