//! What happens at the prompt: keys, letters, pastes.
//!
//! The Enter that ends an input method's composition runs nothing.

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    again,
    aid::{Aid, Popup, Search},
    completing::{completions, go_names},
    field::Field,
    memory::PromptMemory,
    pasting::LONG_LINE,
    prompt::Props,
    welcome::first_line,
};
use crate::{browser, host::Action};
use session::view::{ShellKind, ShellState};
use shell::grammar;

/// The key code of every key press that an input method handles itself.
const KEY_OF_INPUT_METHOD: u32 = 229;

/// The prompt's parts, as its event handlers need them.
#[derive(Clone)]
pub(super) struct PromptEvents {
    pub(super) props: Props,
    pub(super) field: Field,
    pub(super) aid: Rc<RefCell<Aid>>,
    pub(super) redraw: UseForceUpdateHandle,
}

impl PromptEvents {
    pub(super) fn on<E: 'static>(&self, act: fn(&Self, E)) -> Callback<E> {
        let events = self.clone();
        Callback::from(move |event: E| act(&events, event))
    }

    pub(super) fn key(&self, event: KeyboardEvent) {
        if event.is_composing() || event.key_code() == KEY_OF_INPUT_METHOD {
            return;
        }
        let bare = !event.ctrl_key() && !event.alt_key() && !event.meta_key();
        let control = event.ctrl_key() && !event.alt_key() && !event.meta_key();
        let key = event.key();
        let plain = bare && !event.shift_key();
        if key != "Tab" && key != "Shift" {
            self.hide_tab_notice();
        }
        let helped = if plain {
            self.helped(&key)
        } else {
            control && self.search_key(&key)
        };
        let taken = helped
            || match key.as_str() {
                "Enter" if bare => self.enter(),
                "Tab" if plain => self.complete(),
                "ArrowRight" if plain => self.take_next(),
                "ArrowUp" if plain => self.recall(PromptMemory::older),
                "ArrowDown" if plain => self.recall(PromptMemory::newer),
                "c" | "C" if control && !event.shift_key() => self.interrupt(),
                "l" | "L" if control => self.clear(),
                "d" | "D" if control => self.end_of_input(),
                _ => false,
            };
        if taken {
            event.prevent_default();
        }
        // An Esc that closes something here closes nothing else.
        if helped {
            event.stop_propagation();
        }
    }

    /// A key that a list or a search takes before the prompt does.
    fn helped(&self, key: &str) -> bool {
        if self.aid.borrow().search.is_some() {
            return match key {
                "Enter" => self.run_found(),
                "Escape" => self.leave_search(false),
                "Tab" | "ArrowRight" | "ArrowLeft" | "End" => self.leave_search(true),
                "ArrowUp" => self.search_older(),
                _ => false,
            };
        }
        let mut aid = self.aid.borrow_mut();
        let Some(popup) = &mut aid.popup else {
            return false;
        };
        match key {
            "ArrowUp" | "ArrowDown" => popup.walk(key == "ArrowDown"),
            "ArrowRight" if popup.ghost().is_empty() => return false,
            "Tab" | "ArrowRight" => {
                drop(aid);
                self.take_pick(None);
                return true;
            }
            "Escape" => aid.popup = None,
            _ => return false,
        }
        drop(aid);
        self.redraw.force_update();
        true
    }

    /// Ctrl-R begins a search and goes on with it; Ctrl-G and Ctrl-C leave it.
    fn search_key(&self, key: &str) -> bool {
        let searches = self.aid.borrow().search.is_some();
        match key {
            "r" | "R" if searches => self.search_older(),
            "r" | "R" => self.begin_search(),
            "g" | "G" | "c" | "C" if searches => self.leave_search(false),
            _ => false,
        }
    }

    fn begin_search(&self) -> bool {
        {
            let mut aid = self.aid.borrow_mut();
            (aid.popup, aid.search) = (None, Some(Search::new()));
        }
        self.field.write("", "");
        self.redraw.force_update();
        true
    }

    fn search_older(&self) -> bool {
        if let Some(search) = &mut self.aid.borrow_mut().search {
            search.older(&self.props.memory.borrow().history);
        }
        self.redraw.force_update();
        true
    }

    fn found(&self) -> Option<String> {
        let search = self.aid.borrow_mut().search.take()?;
        let memory = self.props.memory.borrow();
        search.line(&memory.history).map(str::to_owned)
    }

    /// Back to the prompt: with the line found, or with the draft that was there.
    fn leave_search(&self, with_line: bool) -> bool {
        let found = self.found().filter(|_| with_line);
        let mut memory = self.props.memory.borrow_mut();
        if let Some(line) = found {
            memory.set_draft(&self.props.shell, line);
        }
        self.field.write(&memory.draft(&self.props.shell), "");
        drop(memory);
        self.redraw.force_update();
        true
    }

    fn run_found(&self) -> bool {
        match self.found() {
            Some(line) => {
                self.run_text(&line);
                self.field.write("", "");
                self.redraw.force_update();
            }
            None => return self.leave_search(false),
        }
        true
    }

    pub(super) fn input(&self, event: InputEvent) {
        if !event.is_composing() {
            self.typed();
        }
        self.field.grow();
    }

    pub(super) fn composed(&self) {
        self.typed();
        self.field.grow();
    }

    /// Keeps the draft and offers what may follow.
    pub(super) fn typed(&self) {
        let text = self.field.text();
        let mut aid = self.aid.borrow_mut();
        if let Some(search) = &mut aid.search {
            search.look_for(text, &self.props.memory.borrow().history);
            drop(aid);
            self.redraw.force_update();
            return;
        }
        let had_notice = std::mem::take(&mut aid.unanswered_tabs) > 0;
        let shown = std::mem::take(&mut aid.took_next) || aid.popup.is_some() || had_notice;
        aid.popup = None;
        let (before, after) = self.field.around_selection();
        let begun = text.len() < LONG_LINE && !before.ends_with(char::is_whitespace);
        if begun && !text.is_empty() {
            aid.popup = self.offer(&before, &after);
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

    fn offer(&self, before: &str, after: &str) -> Option<Popup> {
        if self.props.state == ShellState::Reading || before.contains('\n') {
            return None;
        }
        let Props {
            host, words, lease, ..
        } = &self.props;
        let found = match self.props.kind {
            ShellKind::Go => go_names(before),
            ShellKind::Etcdctl => completions(host, words, lease.as_deref(), before),
        };
        Popup::open(before, after, found)
    }

    /// Handles Tab: takes the only completion, or lists several. Returns `false`, which lets the
    /// focus move on, only at an empty prompt.
    fn complete(&self) -> bool {
        if self.field.text().is_empty() {
            return false;
        }
        let (before, after) = self.field.around_selection();
        let Some(popup) = self.offer(&before, &after) else {
            self.aid.borrow_mut().unanswered_tabs += 1;
            self.redraw.force_update();
            return true;
        };
        let only = popup.picks.len() == 1 && !popup.word().is_empty();
        self.aid.borrow_mut().popup = Some(popup);
        if only {
            self.take_pick(None);
        } else {
            self.redraw.force_update();
        }
        true
    }

    /// Puts a pick into the line: the one with this number, else the chosen one.
    pub(super) fn take_pick(&self, at: Option<usize>) {
        let Some(mut popup) = self.aid.borrow_mut().popup.take() else {
            return;
        };
        popup.at = at.unwrap_or(popup.at);
        let (before, after) = popup.taken();
        let follows = popup.picks[popup.at].open;
        self.rewrite(&before, &after);
        if follows {
            self.aid.borrow_mut().popup = self.offer(&before, &after);
        }
        self.redraw.force_update();
    }

    /// Writes the line as if it had been typed.
    pub(super) fn rewrite(&self, before: &str, after: &str) {
        let text = format!("{before}{after}");
        let mut memory = self.props.memory.borrow_mut();
        memory.set_draft(&self.props.shell, text);
        self.field.write(before, after);
    }

    /// Puts a word in place of the selection.
    pub(super) fn insert(&self, word: &str) {
        let (before, after) = self.field.around_selection();
        let apart = before.is_empty() || before.ends_with([' ', '=']);
        let blank = if apart { "" } else { " " };
        self.rewrite(&format!("{before}{blank}{word}"), &after);
        self.field.focus();
    }

    fn hide_tab_notice(&self) {
        if std::mem::take(&mut self.aid.borrow_mut().unanswered_tabs) > 0 {
            self.redraw.force_update();
        }
    }

    pub(super) fn blur(&self, _: FocusEvent) {
        self.hide_tab_notice();
        if self.aid.borrow_mut().popup.take().is_some() {
            self.redraw.force_update();
        }
    }

    /// Enter: runs the line, or the offered one on the first visit. Where a command waits because
    /// time stands still, an empty line lets time go on to its answer.
    fn enter(&self) -> bool {
        let text = self.field.text();
        let reading = self.props.state == ShellState::Reading;
        if text.trim().is_empty() && !reading {
            let (host, shell) = (&self.props.host, &self.props.shell);
            if self.props.first_visit {
                self.run_text(first_line(
                    &self.props.host,
                    self.props.kind == ShellKind::Go,
                ));
            } else if let Some(elsewhere) = again::offer(host, shell) {
                again::ask(host, shell, &elsewhere);
            } else if !self.props.past && self.props.host.is_stopped(&self.props.shell) {
                self.props.host.run_to_answer(&self.props.shell);
            }
            return true;
        }
        if !self.run_taken() {
            self.run_text(&text);
            self.field.write("", "");
        }
        true
    }

    /// A text of several lines that could not be read stands at the prompt again, unless something
    /// else does.
    pub(super) fn take_back(&self) {
        let Props { host, shell, .. } = &self.props;
        let text = host.read(|session| session.refused(shell).map(|pair| pair.1.to_owned()));
        let free = !self.props.past && self.field.text().is_empty();
        if let Some(text) = text.filter(|text| free && text.contains('\n'))
            && self.props.memory.borrow_mut().takes_back(shell)
        {
            self.rewrite(&text, "");
        }
    }

    /// The button that does what Enter does.
    pub(super) fn run(&self, _: MouseEvent) {
        self.enter();
    }

    /// At a prompt an empty line means nothing, except in a here-document.
    pub(super) fn run_text(&self, text: &str) {
        if self.aid.take().popup.is_some() {
            self.redraw.force_update();
        }
        let lines: Vec<String> = if self.props.state == ShellState::Reading {
            text.split('\n').map(str::to_owned).collect()
        } else {
            commands(text).into_iter().map(str::to_owned).collect()
        };
        self.props
            .memory
            .borrow_mut()
            .entered(&self.props.shell, &lines);
        self.props.on_enter.emit(());
        if let Some((line, text)) = self.own_help(&lines) {
            self.props.host.answer(&self.props.shell, line, text);
        } else if !lines.is_empty() {
            self.props.host.type_lines(&self.props.shell, lines);
        }
    }

    /// A single line that asks for help at a prompt, such as `help sim` or `sim help`, and its text
    /// where the page has one in its language.
    fn own_help<'a>(&self, lines: &'a [String]) -> Option<(&'a str, &'static str)> {
        let [line] = lines else { return None };
        let words: Vec<&str> = line.split_whitespace().collect();
        let topic = match &words[..] {
            ["help", topic @ ..] => topic.join(" "),
            [program, "help"] => (*program).to_owned(),
            _ => return None,
        };
        let idle = self.props.state == ShellState::Idle && self.props.kind != ShellKind::Go;
        let text = (self.props.words.terminal.help)(&topic).filter(|_| idle)?;
        Some((line, text))
    }

    fn recall(&self, walk: fn(&mut PromptMemory, &str) -> Option<String>) -> bool {
        if self.field.text().contains('\n') {
            return false;
        }
        let recalled = walk(&mut self.props.memory.borrow_mut(), &self.props.shell);
        if let Some(line) = recalled {
            self.field.write(&line, "");
        }
        true
    }

    /// Ctrl-C interrupts when nothing is selected; otherwise it copies.
    fn interrupt(&self) -> bool {
        if self.field.has_selection() || browser::something_selected() {
            return false;
        }
        if self.aid.take().popup.is_some() {
            self.redraw.force_update();
        }
        self.rewrite("", "");
        self.props.on_enter.emit(());
        self.props.host.interrupt(&self.props.shell);
        true
    }

    fn clear(&self) -> bool {
        self.props
            .memory
            .borrow_mut()
            .clear(&self.props.shell, self.props.next_line);
        self.props.on_clear.emit(());
        true
    }

    fn end_of_input(&self) -> bool {
        if !self.field.text().is_empty() {
            return false;
        }
        if self.props.state == ShellState::Reading {
            self.props.host.apply(Action::EndOfInput {
                shell: self.props.shell.clone(),
            });
        }
        true
    }
}

/// The commands of a text that runs as it is. An empty line means something only in a here-document
/// and between quotes.
pub(super) fn commands(text: &str) -> Vec<&str> {
    let (lines, rest) = grammar::lines(text);
    let lines = lines.iter().map(|line| &text[line.from..line.to]);
    let all = lines.chain(rest.map(|rest| &text[rest.from..]));
    all.filter(|text| !text.trim().is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::commands;

    #[test]
    fn empty_lines_stay_where_they_are_text() {
        let text = "put a 1\n\ncat > f <<'EOF'\na\n\nb\nEOF\n\ncat <<< x\n\nput a 'b\n\nc'\n";
        let wanted = [
            "put a 1",
            "cat > f <<'EOF'\na\n\nb\nEOF",
            "cat <<< x",
            "put a 'b\n\nc'",
        ];
        assert_eq!(commands(text), wanted);
    }
}
