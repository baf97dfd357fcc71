//! Handles pasted and dropped text, which goes to the prompt, to a program that is reading input,
//! or to a preview.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{
    completion::CompletionContext,
    events::PromptEvents,
    paste::{PasteActions, PendingPaste},
    prompt::Props,
};
use session::{
    model::Program,
    view::{ShellKind, ShellState},
};
use ui_base::command::UiCommand;
use ui_host::host::{OpenStatus, PlaybackClock, Session, initial_session};
use units::normalize_text;

/// The length in bytes above which a pasted line is previewed instead of inserted at the prompt.
/// Values can be megabytes long.
pub(super) const LONG_LINE_BYTES: usize = 4_096;

impl PromptEvents {
    /// Intercepts multi-line or long text that is dropped or inserted by a tool. The browser would
    /// insert the lines one by one, which takes minutes for ten thousand.
    pub(super) fn on_before_input(&self, event: &InputEvent) {
        let dropped = || event.data_transfer()?.get_data("text/plain").ok();
        let Some(text) = event
            .data()
            .or_else(dropped)
            .filter(|datum| is_multiline_or_long(datum))
        else {
            return;
        };
        if !event.is_composing() {
            event.prevent_default();
            self.insert_pasted_text(&text);
        }
    }

    pub(super) fn on_paste(&self, event: Event) {
        let event: web_sys::ClipboardEvent = event.unchecked_into();
        let pasted = event
            .clipboard_data()
            .and_then(|transfer| transfer.get_data("text/plain").ok());
        let Some(pasted) = pasted else { return };
        if is_multiline_or_long(&pasted) || self.go_source(&pasted).is_some() {
            event.prevent_default();
            self.insert_pasted_text(&pasted);
        } else if let Some(line) = self.parse_pasted_line_if_it_needs_changes(&pasted) {
            event.prevent_default();
            self.show_paste_preview(line);
        }
    }

    /// Parses a single line pasted at a shell prompt that is empty or all selected. Returns it only
    /// if it needs changes to run here, and so needs a preview.
    fn parse_pasted_line_if_it_needs_changes(&self, text: &str) -> Option<PendingPaste> {
        let (before, after) = self.field.text_around_selection();
        let is_empty_prompt = self.props.state != ShellState::Reading
            && before.trim().is_empty()
            && after.trim().is_empty();
        if !is_empty_prompt || self.props.host.is_display_only() || self.props.kind == ShellKind::Go
        {
            return None;
        }
        Some(self.parse_paste(text.to_owned())).filter(PendingPaste::differs_from_copied_text)
    }

    fn parse_paste(&self, text: String) -> PendingPaste {
        let Props {
            host,
            words: strings,
            lease,
            ..
        } = &self.props;
        PendingPaste::parse(
            text,
            &self.props.shell,
            &CompletionContext {
                host,
                strings,
                lease: lease.as_deref(),
            },
        )
    }

    /// Replaces the selection with pasted text. A simple line is inserted immediately, and anything
    /// else is previewed first. Input for a running program usually skips the preview.
    fn insert_pasted_text(&self, text: &str) {
        let text = normalize_text(text);
        let (before, after) = self.field.text_around_selection();
        if self.props.host.is_display_only() {
            self.set_text(&format!("{before}{}", text.trim_matches('\n')), &after);
            return self.on_text_changed();
        }
        if let Some(program) = self.go_source(&text) {
            return self.open_pasted_go_program(&program);
        }
        if self.props.state == ShellState::Reading {
            return self.paste_into_program(&format!("{before}{text}{after}"));
        }
        let line = text.trim_matches('\n');
        let changed_line = if is_multiline_or_long(line) {
            None
        } else {
            self.parse_pasted_line_if_it_needs_changes(line)
        };
        if let Some(pasted) = changed_line {
            return self.show_paste_preview(pasted);
        }
        if !is_multiline_or_long(line) {
            self.set_text(&format!("{before}{line}"), &after);
            return self.on_text_changed();
        }
        let full_text = format!("{before}{text}{after}");
        self.show_paste_preview(match self.props.kind {
            ShellKind::Go => PendingPaste::raw(full_text),
            ShellKind::Etcdctl => self.parse_paste(full_text),
        });
    }

    /// Returns pasted Go that belongs in the editor. A Go shell runs statements itself.
    fn go_source(&self, text: &str) -> Option<String> {
        match (self.props.state, self.props.kind) {
            (ShellState::Reading, _) => None,
            (_, ShellKind::Go) => paste::extract_go_program(text),
            (_, ShellKind::Etcdctl) => paste::extract_go_source(text),
        }
    }

    /// Opens a pasted Go program in the editor, because programs run from files.
    fn open_pasted_go_program(&self, text: &str) {
        self.props
            .host
            .dispatch(UiCommand::OpenGoProgram(text.to_owned()));
    }

    /// Sends pasted text to the program that is reading input. If the program is etcdctl and the
    /// text looks like shell commands, shows a preview instead, because etcdctl may be prompting
    /// for a password.
    fn paste_into_program(&self, text: &str) {
        let is_etcdctl_reading = self.props.host.read(|session| {
            let command = session.running_command(&self.props.shell);
            command.is_some_and(|command| command.runs(Program::Etcdctl))
        });
        match paste::clean_program_input(text) {
            _ if !is_etcdctl_reading => self.submit_complete_lines(text),
            Some(input) => self.submit_complete_lines(&input),
            None => self.show_paste_preview(self.parse_paste(text.to_owned()).deferred()),
        }
    }

    /// Offers the rest of a paste that a reload interrupted. It does not go on by itself, because the
    /// values that it took from earlier commands are no longer known.
    pub(super) fn offer_interrupted_paste(&self) {
        if let Some(text) = self.props.host.interrupted_input(&self.props.shell) {
            self.show_paste_preview(match self.props.kind {
                ShellKind::Go => PendingPaste::raw(text),
                ShellKind::Etcdctl => self.parse_paste(text),
            });
        }
    }

    fn show_paste_preview(&self, pasted: PendingPaste) {
        let mut memory = self.props.memory.borrow_mut();
        memory.set_paste(&self.props.shell, pasted);
        drop(memory);
        self.redraw.force_update();
    }

    /// Submits every complete line, and leaves the rest at the prompt as the draft.
    fn submit_complete_lines(&self, text: &str) {
        let (lines, rest) = text.rsplit_once('\n').unwrap_or(("", text));
        self.run_text(lines);
        self.set_text(rest, "");
    }

    /// Returns the callbacks for the controls of the paste preview.
    pub(super) fn paste_actions(&self) -> PasteActions {
        let on = |action: fn(&Self)| {
            let events = self.clone();
            Callback::from(move |()| action(&events))
        };
        let (choose_events, split_events) = (self.clone(), self.clone());
        PasteActions {
            run: on(Self::run_paste),
            run_verbatim: on(Self::run_paste_verbatim),
            run_in_new_cluster: on(Self::run_paste_in_new_cluster),
            edit: on(Self::edit_paste),
            cancel: on(|events| drop(events.take_paste())),
            choose: Callback::from(move |(index, choice)| {
                choose_events.update_paste(|pasted| pasted.choose_replacement(index, choice));
            }),
            set_split_shells: Callback::from(move |split_shells| {
                split_events.update_paste(|pasted| pasted.set_split_shells(split_shells));
            }),
        }
    }

    fn update_paste(&self, change: impl FnOnce(&mut PendingPaste)) {
        if let Some(pasted) = self.props.memory.borrow_mut().paste_mut(&self.props.shell) {
            change(pasted);
        }
        self.redraw.force_update();
    }

    pub(super) fn run_paste(&self) {
        let Some(pasted) = self.take_paste() else {
            return;
        };
        let (host, shell) = (&self.props.host, &self.choose_shell());
        self.props
            .memory
            .borrow_mut()
            .record_submission(shell, &pasted.whole_commands());
        host.mark_as_work();
        self.props.on_enter.emit(());
        pasted.run(host, shell);
        self.set_text("", "");
    }

    /// Runs the pasted text unmodified, as a real terminal would.
    fn run_paste_verbatim(&self) {
        let Some(pasted) = self.take_paste() else {
            return;
        };
        self.run_text(pasted.text());
        self.set_text("", "");
    }

    /// Runs the pasted commands in a new cluster. The user's own session is kept so that they can
    /// return to it.
    fn run_paste_in_new_cluster(&self) {
        let Some(pasted) = self.take_paste() else {
            return;
        };
        let host = &self.props.host;
        host.open_foreign_session(initial_session::new_session());
        host.set_open_status(OpenStatus::CustomSettings);
        host.set_clock(PlaybackClock::play);
        let first = host.read(Session::shells).into_iter().next();
        let shell = first.map_or_else(|| self.props.shell.clone(), |shell| shell.name);
        pasted.run(host, &shell);
    }

    fn edit_paste(&self) {
        let Some(pasted) = self.take_paste() else {
            return;
        };
        self.set_text(&pasted.lines().join("\n"), "");
    }

    fn take_paste(&self) -> Option<PendingPaste> {
        let pasted = self.props.memory.borrow_mut().take_paste(&self.props.shell);
        self.props.host.discard_interrupted_input(&self.props.shell);
        self.redraw.force_update();
        pasted
    }
}

/// Whether the text has a line break or is longer than `LONG_LINE_BYTES` bytes.
fn is_multiline_or_long(text: &str) -> bool {
    text.contains(['\n', '\r']) || text.len() > LONG_LINE_BYTES
}
