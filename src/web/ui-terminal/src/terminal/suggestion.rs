//! The suggested next command at an empty prompt. The session decides what to suggest.
//!
//! → copies the suggestion to the prompt, and Enter then runs it. A click runs it immediately,
//! unless it is the translation of a Redis command. Typing hides the suggestion, and the close
//! button turns suggestions off permanently.

use yew::prelude::*;

use super::{
    events::PromptEvents,
    wrap::{Keep, render_text_keeping_words_whole},
};
use crate::i18n::TerminalStrings as _;
use lesson::LessonLine;
use session::play::Reason;
use ui_base::{
    command::UiCommand,
    components::{Button, IconButton, Size},
    drawing::icon::{Glyph, icon},
    platform::{browser, storage::Key},
};

/// Whether the user turned suggestions off, in this session or an earlier one.
pub(super) fn suggestions_dismissed() -> bool {
    Key::Suggestions.get().is_some()
}

/// Renders the suggested command after the prompt. The style sheet hides it while the prompt
/// contains text.
pub(super) fn render_next_command_suggestion(events: &PromptEvents) -> Html {
    let Some(next) = &events.props.next else {
        return Html::default();
    };
    let strings = events.props.words.terminal();
    // The translation of a Redis command is only copied to the prompt, so that the user reads it
    // first.
    let runs_on_click = !matches!(next.reason, Reason::Redis(_));
    let glyph = if runs_on_click {
        Glyph::Play
    } else {
        Glyph::Pen
    };
    let on_dismiss = Callback::from({
        let events = events.clone();
        move |_: MouseEvent| {
            Key::Suggestions.set("off");
            events.props.memory.borrow_mut().suggestions_dismissed = true;
            events.props.on_clear.emit(());
            events.field.focus();
        }
    });
    html! {
        <span class="next" data-testid="next">
            <Button size={Size::Small} onclick={events.callback(PromptEvents::on_suggestion_click)}
                label={runs_on_click.then(|| (strings.run_line)(&next.line))} shortcut="ArrowRight">
                { icon(glyph) }<code>{ render_text_keeping_words_whole(&next.line, Keep::Words) }</code>
                <kbd aria-hidden="true">{ "→" }</kbd>
            </Button>
            <span class="why">{ events.props.words.language.localize(&next.reason) }</span>
            <IconButton icon={Glyph::Cross} label={strings.suggestions_off} onclick={on_dismiss} />
        </span>
    }
}

impl PromptEvents {
    /// Handles → at an empty prompt by copying the suggestion to the prompt. It does not run the
    /// command, because users also press → to check whether the prompt is empty.
    pub(super) fn accept_suggestion(&self) -> bool {
        let offered = self.props.next.as_ref();
        let Some(next) = offered.filter(|_| self.field.text().is_empty()) else {
            return false;
        };
        self.set_text(&next.line, "");
        self.aid.borrow_mut().accepted_suggestion = true;
        self.redraw.force_update();
        true
    }

    /// Handles Enter on an accepted suggestion that would block this shell, by running it in
    /// another shell. Returns whether it did so.
    pub(super) fn run_blocking_suggestion_in_other_shell(&self) -> bool {
        let next = self.props.next.as_ref();
        let beside = next.is_some_and(|next| next.beside.is_some());
        let runs = beside && std::mem::take(&mut self.aid.borrow_mut().accepted_suggestion);
        if runs {
            self.set_text("", "");
            self.run_suggestion();
        }
        runs
    }

    pub(super) fn on_suggestion_click(&self, event: MouseEvent) {
        // The second click of a double click would run the suggestion that replaced this one.
        if event.detail() > 1 {
            return;
        }
        if let Some(Reason::Redis(_)) = self.props.next.as_ref().map(|next| &next.reason) {
            // Let the user see how their Redis command was translated before it runs.
            self.accept_suggestion();
            return self.field.focus();
        }
        self.run_suggestion();
        // On a phone, focusing the prompt would open the keyboard.
        if browser::matches_media("(pointer: fine)") {
            self.field.focus();
        }
    }

    fn run_suggestion(&self) {
        let Some(next) = &self.props.next else { return };
        let (host, shell_name) = (&self.props.host, self.props.shell.as_str());
        self.props.on_enter.emit(());
        let line = LessonLine {
            shell: Some(next.beside.as_deref().unwrap_or(shell_name).to_owned()),
            text: next.line.clone(),
            ..LessonLine::default()
        };
        self.props
            .memory
            .borrow_mut()
            .history
            .push(std::slice::from_ref(&next.line));
        for action in host.read(|session| session::play::actions(&line, session)) {
            match action {
                session::Action::Submit { shell, line } => host.type_lines(&shell, [line]),
                other => host.apply(other),
            }
        }
        // A phone is too narrow for two shells.
        if next.beside.is_some() && browser::matches_media("(min-width: 641px)") {
            UiCommand::SelectShell(shell_name.to_string()).send();
            UiCommand::SplitTerminal.send();
        }
    }
}
