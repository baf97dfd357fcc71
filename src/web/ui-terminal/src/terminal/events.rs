//! The prompt's keyboard and input event handlers.
//!
//! Pressing Enter to confirm an input method (IME) composition does not run the command.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    assist::{CompletionPopup, HistorySearch, PromptAssist},
    completion::{complete_go_name, complete_line},
    field::{PromptField, is_typing_command},
    memory::PromptMemory,
    pasting::LONG_LINE_BYTES,
    prompt::Props,
    retry,
    welcome::suggested_first_command,
};
use crate::i18n::TerminalStrings as _;
use session::Caption;
use session::view::{ShellKind, ShellState};
use shell::grammar;
use ui_base::{
    command::UiCommand,
    platform::{
        browser,
        keys::{IME_KEY, key_name},
    },
};
use ui_host::host::Input;

/// The prompt state that its event handlers share.
#[derive(Clone)]
pub(super) struct PromptEvents {
    pub(super) props: Props,
    pub(super) field: PromptField,
    pub(super) aid: Rc<RefCell<PromptAssist>>,
    pub(super) redraw: UseForceUpdateHandle,
}

impl PromptEvents {
    pub(super) fn callback<E: 'static>(&self, handler: fn(&Self, E)) -> Callback<E> {
        let events = self.clone();
        Callback::from(move |event: E| {
            handler(&events, event);
            events.report_typing();
        })
    }

    /// Updates everything that follows the prompt's text: the clock, the repair, the preview and the choices.
    pub(super) fn report_typing(&self) {
        self.props.host.set_typing(is_typing_command());
        let (parts, mut repair) = (self.field.text_around_selection(), None);
        if !browser::is_partly_loaded() {
            let text = match self.aid.borrow().search {
                None => self.field.text(),
                Some(_) => String::new(),
            };
            repair = self.find_repair(&text);
            let text = repair.clone().map_or(text, |repair| repair.text);
            let is_command = self.props.kind == ShellKind::Etcdctl;
            let draft = if is_command { text } else { String::new() };
            self.props.host.dispatch(UiCommand::PreviewDraft(draft));
        }
        let mut aid = self.aid.borrow_mut();
        let has_changed = aid.repair != repair || aid.reported_text != parts;
        aid.popup.take_if(|_| repair.is_some());
        (aid.reported_text, aid.repair) = (parts, repair);
        drop(aid);
        if has_changed {
            self.redraw.force_update();
        }
    }

    pub(super) fn on_keydown(&self, event: KeyboardEvent) {
        let key = key_name(&event);
        if key == IME_KEY {
            return;
        }
        let bare = !event.ctrl_key() && !event.alt_key() && !event.meta_key();
        let control = event.ctrl_key() && !event.alt_key() && !event.meta_key();
        let plain = bare && !event.shift_key();
        if key != "Tab" && key != "Shift" {
            self.hide_no_completions_notice();
        }
        let intercepted = if plain {
            self.handle_popup_or_search_key(&key)
        } else {
            control && self.handle_search_shortcut(&key)
        };
        let handled = intercepted
            || match key.as_str() {
                // Phones have no Shift-Enter.
                "Enter" if self.is_inside_here_document() => false,
                "Enter" if bare => self.submit(),
                "Tab" if plain => self.handle_tab_completion(),
                "ArrowUp" if plain => self.recall_history(PromptMemory::recall_older),
                "ArrowDown" if plain => self.recall_history(PromptMemory::recall_newer),
                "c" | "C" if control && !event.shift_key() => self.interrupt(),
                "l" | "L" if control => self.clear_screen(),
                "d" | "D" if control => self.send_end_of_input(),
                _ => false,
            };
        if handled {
            event.prevent_default();
        }
        // An Esc that closes the popup or the search must not also close something else.
        if intercepted {
            event.stop_propagation();
        }
    }

    /// Lets the history search or the completion popup handle a key before the prompt does. Returns
    /// whether the key was consumed.
    fn handle_popup_or_search_key(&self, key: &str) -> bool {
        if self.aid.borrow().search.is_some() {
            return match key {
                "Enter" => self.run_search_result(),
                "Escape" => self.leave_history_search(false),
                "Tab" | "ArrowRight" | "ArrowLeft" | "End" => self.leave_history_search(true),
                "ArrowUp" => self.find_older_history_match(),
                _ => false,
            };
        }
        let mut aid = self.aid.borrow_mut();
        let Some(popup) = &mut aid.popup else {
            return false;
        };
        match key {
            "ArrowUp" | "ArrowDown" => popup.select_adjacent(key == "ArrowDown"),
            "ArrowRight" if popup.ghost_text().is_empty() => return false,
            "Tab" | "ArrowRight" => {
                drop(aid);
                self.accept_completion(None);
                return true;
            }
            "Escape" => aid.popup = None,
            _ => return false,
        }
        drop(aid);
        self.redraw.force_update();
        true
    }

    /// Handles the history search shortcuts: Ctrl-R starts or continues a search, and Ctrl-G or
    /// Ctrl-C cancels it. Returns whether the key was consumed.
    fn handle_search_shortcut(&self, key: &str) -> bool {
        let is_searching = self.aid.borrow().search.is_some();
        match key {
            "r" | "R" if is_searching => self.find_older_history_match(),
            "r" | "R" => self.begin_history_search(),
            "g" | "G" | "c" | "C" if is_searching => self.leave_history_search(false),
            _ => false,
        }
    }

    fn begin_history_search(&self) -> bool {
        {
            let mut aid = self.aid.borrow_mut();
            (aid.popup, aid.search) = (None, Some(HistorySearch::new()));
        }
        self.field.set_text("", "");
        self.redraw.force_update();
        true
    }

    fn find_older_history_match(&self) -> bool {
        if let Some(search) = &mut self.aid.borrow_mut().search {
            search.move_to_older_match(&self.props.memory.borrow().history);
        }
        self.redraw.force_update();
        true
    }

    fn take_search_result(&self) -> Option<String> {
        let search = self.aid.borrow_mut().search.take()?;
        let memory = self.props.memory.borrow();
        search.matched_command(&memory.history).map(str::to_owned)
    }

    /// Ends the history search. The prompt shows the matched command if `with_line` is set, and
    /// otherwise the previous draft.
    fn leave_history_search(&self, with_line: bool) -> bool {
        let found = self.take_search_result().filter(|_| with_line);
        let mut memory = self.props.memory.borrow_mut();
        if let Some(line) = found {
            memory.set_draft(&self.props.shell, line);
        }
        self.field.set_text(&memory.draft(&self.props.shell), "");
        drop(memory);
        self.redraw.force_update();
        true
    }

    fn run_search_result(&self) -> bool {
        match self.take_search_result() {
            Some(line) => {
                self.run_text(&line);
                self.field.set_text("", "");
                self.redraw.force_update();
            }
            None => return self.leave_history_search(false),
        }
        true
    }

    pub(super) fn on_input(&self, event: InputEvent) {
        self.props.host.dispatch(UiCommand::LeaveFuture);
        if !event.is_composing() {
            self.on_text_changed();
        }
        self.field.fit_to_content();
    }

    pub(super) fn on_composition_end(&self) {
        self.on_text_changed();
        self.field.fit_to_content();
    }

    /// Saves the draft and refreshes the completions. During a history search, updates the search
    /// term instead.
    pub(super) fn on_text_changed(&self) {
        let text = self.field.text();
        let mut aid = self.aid.borrow_mut();
        if let Some(search) = &mut aid.search {
            search.set_query(text, &self.props.memory.borrow().history);
            drop(aid);
            self.redraw.force_update();
            return;
        }
        let had_notice = std::mem::take(&mut aid.unanswered_tabs) > 0;
        let shown = aid.popup.is_some() || had_notice;
        aid.popup = None;
        let (before, after) = self.field.text_around_selection();
        let may_complete = (1..LONG_LINE_BYTES).contains(&text.len())
            && !browser::is_partly_loaded()
            && self.opens_completions();
        if may_complete && !before.ends_with(char::is_whitespace) {
            aid.popup = self.completion_popup(&before, &after);
        }
        let redraw = shown || aid.popup.is_some();
        drop(aid);
        let mut memory = self.props.memory.borrow_mut();
        memory.set_draft(&self.props.shell, text);
        drop(memory);
        if redraw {
            self.redraw.force_update();
        }
    }

    pub(super) fn completion_popup(&self, before: &str, after: &str) -> Option<CompletionPopup> {
        if self.props.state == ShellState::Reading || before.contains('\n') {
            return None;
        }
        let Props {
            host,
            words: strings,
            lease,
            ..
        } = &self.props;
        let found = match self.props.kind {
            ShellKind::Go => complete_go_name(before),
            ShellKind::Etcdctl => complete_line(host, strings, lease.as_deref(), before),
        };
        CompletionPopup::open(before, after, found)
    }

    /// Handles Tab: accepts the only completion, or lists several. Returns `false`, which lets the
    /// focus move on, only at an empty prompt or to reach the buttons of a repair.
    fn handle_tab_completion(&self) -> bool {
        if self.field.text().is_empty() || self.aid.borrow().repair.is_some() {
            return false;
        }
        let (before, after) = self.field.text_around_selection();
        let Some(popup) = self.completion_popup(&before, &after) else {
            self.aid.borrow_mut().unanswered_tabs += 1;
            self.redraw.force_update();
            return true;
        };
        let only = popup.items.len() == 1 && !popup.typed_word().is_empty();
        self.aid.borrow_mut().popup = Some(popup);
        if only {
            self.accept_completion(None);
        } else {
            self.redraw.force_update();
        }
        true
    }

    /// Inserts the completion with the given index into the command line, or the highlighted one if
    /// the index is `None`.
    pub(super) fn accept_completion(&self, index: Option<usize>) {
        let Some(mut popup) = self.aid.borrow_mut().popup.take() else {
            return;
        };
        popup.selected = index.unwrap_or(popup.selected);
        let (before, after) = popup.completed_line();
        let continues = popup.items[popup.selected].open;
        self.set_text(&before, &after);
        let popup = continues.then(|| self.completion_popup(&before, &after));
        self.aid.borrow_mut().popup = popup.flatten();
        self.redraw.force_update();
    }

    /// Replaces the prompt's text and the saved draft, placing the caret between `before` and
    /// `after`.
    pub(super) fn set_text(&self, before: &str, after: &str) {
        let text = format!("{before}{after}");
        let mut memory = self.props.memory.borrow_mut();
        memory.set_draft(&self.props.shell, text);
        self.field.set_text(before, after);
    }

    /// Puts a command at the prompt of a shell that can run it, with the caret between its two
    /// parts. What the user had typed there moves to the history.
    pub(super) fn propose(&self, (before, after): (&str, &str)) {
        let shell = self.props.host.shell_for_proposal(&self.props.shell);
        self.props
            .memory
            .borrow_mut()
            .set_proposed_draft(&shell, format!("{before}{after}"));
        if shell == self.props.shell {
            self.aid.borrow_mut().close();
            self.field.set_text(before, after);
            self.field.focus();
            self.report_typing();
            self.redraw.force_update();
        } else {
            browser::reveal_when_rendered("#command".to_owned());
        }
        browser::scroll_into_view("#command");
    }

    /// Returns whether the caret is in the body of a here-document, where Enter adds a line. An action's
    /// transaction is complete, so Enter runs it.
    fn is_inside_here_document(&self) -> bool {
        let (before, after) = self.field.text_around_selection();
        before.contains("<<")
            && self.transaction().is_none()
            && before.contains('\n')
            && after.trim_end().contains('\n')
            && !self
                .props
                .memory
                .borrow_mut()
                .is_proposed_transaction(&self.props.shell, &before)
    }

    fn hide_no_completions_notice(&self) {
        if std::mem::take(&mut self.aid.borrow_mut().unanswered_tabs) > 0 {
            self.redraw.force_update();
        }
    }

    pub(super) fn on_blur(&self, _: FocusEvent) {
        self.hide_no_completions_notice();
        if self.aid.borrow_mut().popup.take().is_some() {
            self.redraw.force_update();
        }
    }

    /// Handles Enter by running the command line, or its repair. At an empty prompt,
    /// it runs the suggested first
    /// command, retries the last command on another member, or resumes a paused simulation until
    /// the pending command completes.
    pub(super) fn submit(&self) -> bool {
        // Enter can arrive before the focus has moved to the preview's Run button.
        let confirms_paste = (self.props.memory.borrow()).is_paste_latest_input(&self.props.shell);
        if confirms_paste {
            self.run_paste();
            return true;
        }
        let text = self.field.text();
        let is_in_form = browser::element_exists(".txn :focus");
        // The props can be a frame behind a command that has just begun to read.
        let reading = self
            .props
            .host
            .read(|session| session.shell_state(&self.props.shell))
            == Some(ShellState::Reading);
        if text.trim().is_empty() && !reading {
            let (host, shell) = (&self.props.host, &self.props.shell);
            if self.props.first_visit {
                self.run_text(suggested_first_command(
                    &self.props.host,
                    self.props.kind == ShellKind::Go,
                ));
            } else if let Some(elsewhere) = retry::suggest_retry(host, shell) {
                retry::retry_on_other_member(host, shell, &elsewhere);
            } else if !self.props.past && self.props.host.is_blocked_by_pause(&self.props.shell) {
                self.props.host.run_until_response(&self.props.shell);
            }
            return true;
        }
        self.field.set_text("", "");
        if self.is_command_instead_of_input(&text) {
            self.run_instead_of_reader(&text);
        } else {
            self.run_text(&self.find_repair(&text).map_or(text, |repair| repair.text));
        }
        // The fields are about to go, and a phone's keyboard would close with them.
        if is_in_form {
            self.field.take_focus();
        }
        true
    }

    /// Puts input that failed to parse back at an empty prompt. A single line
    /// is selected so that typing replaces it.
    pub(super) fn restore_rejected_input(&self) {
        let Props { host, shell, .. } = &self.props;
        let text = host.read(|session| {
            session
                .last_rejected_command(shell)
                .map(|pair| pair.1.to_owned())
        });
        let is_prompt_free = !self.props.past && self.field.text().is_empty();
        if let Some(text) = text.filter(|_| is_prompt_free)
            && self.props.memory.borrow_mut().take_can_restore_input(shell)
        {
            self.set_text(&text, "");
            if !text.contains('\n') {
                self.field.select_all();
            }
        }
    }

    /// Empties the prompt. A transaction takes long to write, so it stays in the history.
    pub(super) fn clear(&self) {
        if self.transaction().is_some() {
            self.props
                .memory
                .borrow_mut()
                .set_proposed_draft(&self.props.shell, String::new());
        }
        self.aid.borrow_mut().close();
        self.set_text("", "");
        self.field.focus();
    }

    /// Handles a click on the Run button, which acts like Enter.
    pub(super) fn on_run_click(&self, _: MouseEvent) {
        self.submit();
    }

    /// Adds the text to the history and sends it to the shell. Empty lines are dropped, unless they
    /// are in a here-document or quotes, or a program is reading input.
    pub(super) fn run_text(&self, text: &str) {
        if self.aid.borrow_mut().close() {
            self.redraw.force_update();
        }
        let lines: Vec<String> = if self.props.state == ShellState::Reading {
            text.split('\n').map(str::to_owned).collect()
        } else {
            split_commands(text)
                .into_iter()
                .map(str::to_owned)
                .collect()
        };
        let host = &self.props.host;
        let is_command = self.props.state == ShellState::Reading || !host.allows_captions();
        if !is_command && Caption::text_in(text).is_some() {
            return self.add_caption(&lines);
        }
        let asks_first = !self.props.past && host.read(session::Session::is_in_past);
        let shell = match lines.is_empty() || asks_first {
            true => self.props.shell.clone(),
            false => self.choose_shell(),
        };
        let mut memory = self.props.memory.borrow_mut();
        memory.set_draft(&self.props.shell, String::new());
        let is_password = host.read(|session| session.is_reading_password(&shell));
        memory.record_submission(&shell, if is_password { &[] } else { &lines });
        drop(memory);
        if !lines.is_empty() {
            host.mark_as_work();
        }
        self.props.on_enter.emit(());
        match self.localized_help(&shell, &lines) {
            _ if lines.is_empty() => {}
            Some((line, text)) => host.print_local_response(&shell, line, text),
            None if asks_first => host.run_or_defer(&shell, lines),
            None => host.type_lines(&shell, lines),
        }
    }

    fn add_caption(&self, lines: &[String]) {
        let Props {
            host,
            shell,
            memory,
            ..
        } = &self.props;
        memory.borrow_mut().set_draft(shell, String::new());
        memory.borrow_mut().record_submission(shell, lines);
        self.props.on_enter.emit(());
        host.type_caption(shell, &lines.concat());
    }

    /// Returns the shell that will run the next command. If that is another shell, the focus follows.
    pub(super) fn choose_shell(&self) -> String {
        let shell = self.props.host.shell_for_typed_input(&self.props.shell);
        if shell != self.props.shell {
            browser::reveal_when_rendered("#command:not(:focus)".to_owned());
        }
        shell
    }

    /// If the input is a single help request, such as `help sim` or `sim help`, returns that
    /// command and its translated help text. Returns `None` if there is no translation.
    fn localized_help<'a>(
        &self,
        shell: &str,
        lines: &'a [String],
    ) -> Option<(&'a str, &'static str)> {
        let [line] = lines else { return None };
        let args: Vec<&str> = line.split_whitespace().collect();
        let topic = match &args[..] {
            ["help", topic @ ..] => topic.join(" "),
            [program, "help"] => (*program).to_owned(),
            _ => return None,
        };
        let state = self.props.host.read(|session| session.shell_state(shell));
        let idle = state == Some(ShellState::Idle)
            && !self.props.host.is_display_only()
            && self.props.kind != ShellKind::Go;
        let text = (self.props.words.terminal().help)(&topic).filter(|_| idle)?;
        Some((line, text))
    }

    pub(super) fn recall_history(
        &self,
        step: fn(&mut PromptMemory, &str) -> Option<String>,
    ) -> bool {
        // In several lines, the arrows move the caret, unless it is still where a recall left it.
        let is_at_end =
            || self.field.text_around_selection().1.is_empty() || self.transaction().is_some();
        let is_browsing = (self.props.memory.borrow()).is_browsing_history(&self.props.shell);
        if self.field.text().contains('\n') && !(is_browsing && is_at_end()) {
            return false;
        }
        let recalled = step(&mut self.props.memory.borrow_mut(), &self.props.shell);
        if let Some(line) = recalled {
            self.field.set_text(&line, "");
        }
        true
    }

    /// Handles Ctrl-C by interrupting the shell. Returns `false` if text is selected, so that the
    /// browser copies it.
    fn interrupt(&self) -> bool {
        if self.field.has_selection() || browser::has_text_selection() {
            return false;
        }
        if self.aid.borrow_mut().close() {
            self.redraw.force_update();
        }
        self.set_text("", "");
        self.props.on_enter.emit(());
        self.props.host.interrupt(&self.props.interrupted_shell);
        true
    }

    fn clear_screen(&self) -> bool {
        self.props.memory.borrow_mut().cleared_before = self.props.next_entry;
        self.props.on_clear.emit(());
        true
    }

    fn send_end_of_input(&self) -> bool {
        if !self.field.text().is_empty() {
            return false;
        }
        if self.props.state == ShellState::Reading {
            self.props.host.apply(Input::EndOfInput {
                shell: self.props.shell.clone(),
            });
        }
        true
    }
}

/// Splits shell input into commands. Empty lines are kept only in here-documents and inside quotes.
pub(super) fn split_commands(text: &str) -> Vec<&str> {
    let (lines, rest) = grammar::split_logical_lines(text);
    let lines = lines.iter().map(|line| &text[line.from..line.to]);
    let all = lines.chain(rest.map(|rest| &text[rest.from..]));
    all.filter(|text| !text.trim().is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::split_commands;

    #[test]
    fn empty_lines_are_kept_only_in_heredocs_and_quotes() {
        let text = "put a 1\n\ncat > f <<'EOF'\na\n\nb\nEOF\n\ncat <<< x\n\nput a 'b\n\nc'\n";
        let expected = [
            "put a 1",
            "cat > f <<'EOF'\na\n\nb\nEOF",
            "cat <<< x",
            "put a 'b\n\nc'",
        ];
        assert_eq!(split_commands(text), expected);
    }
}
