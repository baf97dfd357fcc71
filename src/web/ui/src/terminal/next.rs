//! The next line to try, at an empty prompt: → writes it there, and Enter runs it. A press runs it
//! at once, unless it stands for a line of Redis; typing hides it, and a cross ends it for good.
//! What comes next is the session's to say.

use yew::prelude::*;

use super::{
    events::PromptEvents,
    tabs::tab_id,
    wrap::{Keep, unbroken},
};
use crate::{
    browser,
    icon::{Glyph, icon},
};
use session::lesson::{LessonLine, Reason};

/// Where it is stored that nobody wants it any more.
const KEY: &str = "etcdscope.next";

/// Whether it was sent away, here or on an earlier visit.
pub(super) fn dismissed() -> bool {
    browser::stored(KEY).is_some()
}

/// The offer behind the prompt; the style sheet hides it while something is typed.
pub(super) fn next(events: &PromptEvents) -> Html {
    let Some(next) = &events.props.next else {
        return Html::default();
    };
    let words = &events.props.words.terminal;
    // What stands for a line of Redis is only written: one reads it first.
    let runs = !matches!(next.reason, Reason::Redis(_));
    let glyph = if runs { Glyph::Play } else { Glyph::Pen };
    let off = Callback::from({
        let events = events.clone();
        move |_: MouseEvent| {
            browser::store(KEY, "off");
            events.props.memory.borrow_mut().next_off = true;
            events.props.on_clear.emit(());
            events.field.focus();
        }
    });
    html! {
        <span class="next" data-testid="next">
            <button type="button" class="button" data-kind="small"
                onclick={events.on(PromptEvents::press_next)}
                aria-label={runs.then(|| (words.run_line)(&next.line))}
                aria-keyshortcuts="ArrowRight">
                { icon(glyph) }<code>{ unbroken(&next.line, Keep::Words) }</code>
                <kbd aria-hidden="true">{ "→" }</kbd>
            </button>
            <span class="why">{ events.props.words.language.say(&next.reason) }</span>
            <button type="button" class="button" data-kind="quiet" data-shape="square"
                aria-label={words.next_off} title={words.next_off}
                aria-description="" onclick={off}>
                { icon(Glyph::Cross) }
            </button>
        </span>
    }
}

impl PromptEvents {
    /// → at an empty prompt: who feels with it whether the line is empty has run nothing.
    pub(super) fn take_next(&self) -> bool {
        let offered = self.props.next.as_ref();
        let Some(next) = offered.filter(|_| self.field.text().is_empty()) else {
            return false;
        };
        self.rewrite(&next.line, "");
        self.aid.borrow_mut().took_next = true;
        self.redraw.force_update();
        true
    }

    /// Enter on a line that → wrote: one that would hold this shell runs beside it.
    pub(super) fn run_taken(&self) -> bool {
        let next = self.props.next.as_ref();
        let beside = next.is_some_and(|next| next.beside.is_some());
        let runs = beside && std::mem::take(&mut self.aid.borrow_mut().took_next);
        if runs {
            self.rewrite("", "");
            self.run_next();
        }
        runs
    }

    pub(super) fn press_next(&self, event: MouseEvent) {
        // The second press of a double click would run what has come into the line's place.
        if event.detail() > 1 {
            return;
        }
        if let Some(Reason::Redis(_)) = self.props.next.as_ref().map(|next| &next.reason) {
            // One reads first what one's own words have become.
            self.take_next();
            return self.field.focus();
        }
        self.run_next();
        // On a phone the focus would bring the keyboard up.
        if browser::media("(pointer: fine)") {
            self.field.focus();
        }
    }

    fn run_next(&self) {
        let Some(next) = &self.props.next else { return };
        let (host, here) = (&self.props.host, self.props.shell.as_str());
        self.props.on_enter.emit(());
        let line = LessonLine {
            shell: Some(next.beside.as_deref().unwrap_or(here).to_owned()),
            text: next.line.clone(),
            ..LessonLine::default()
        };
        self.props
            .memory
            .borrow_mut()
            .history
            .push(std::slice::from_ref(&next.line));
        host.run_lesson_line(&line);
        // A phone has no room for two.
        if next.beside.is_some() && browser::media("(min-width: 641px)") {
            show_beside(here);
        }
    }
}

/// Shows another shell beside this one, once it is drawn.
fn show_beside(here: &str) {
    let chosen = browser::selector("id", &tab_id(here));
    browser::press_each(vec![
        chosen,
        ".terminal .tools [aria-pressed=\"false\"]".to_owned(),
    ]);
}
