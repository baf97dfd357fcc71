//! What happens to a text that is pasted or dropped: it goes to the prompt or to the program that
//! reads, or it is looked at first.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{
    completing::Here,
    events::PromptEvents,
    paste::{Acts, Pasted},
    prompt::Props,
};
use crate::{
    browser,
    host::{Arrival, Batch, PageClock, Session},
    node, program,
};
use session::view::{LineKind, ShellKind, ShellState};
use units::plain_lines;

/// A line from so many bytes on is looked at before it comes to the prompt: values may have
/// megabytes.
pub(super) const LONG_LINE: usize = 4_096;

impl PromptEvents {
    /// Several lines put in at once, by dropping or by a tool: the browser would put them in one
    /// by one, which takes minutes for ten thousand.
    pub(super) fn before_input(&self, event: &InputEvent) {
        let dropped = || event.data_transfer()?.get_data("text/plain").ok();
        let Some(text) = event.data().or_else(dropped).filter(|datum| is_much(datum)) else {
            return;
        };
        if !event.is_composing() {
            event.prevent_default();
            self.put_in(&text);
        }
    }

    pub(super) fn paste(&self, event: Event) {
        let event: web_sys::ClipboardEvent = event.unchecked_into();
        let pasted = event
            .clipboard_data()
            .and_then(|transfer| transfer.get_data("text/plain").ok());
        let Some(pasted) = pasted else { return };
        if is_much(&pasted) {
            event.prevent_default();
            self.put_in(&pasted);
        } else if let Some(line) = self.one_line(&pasted) {
            event.prevent_default();
            self.look_at(line);
        }
    }

    /// A single line that doesn't run here as it was copied; it may wait behind another command.
    fn one_line(&self, text: &str) -> Option<Pasted> {
        let alone = self.props.state != ShellState::Reading && self.field.text().trim().is_empty();
        if !alone || self.props.kind == ShellKind::Go {
            return None;
        }
        Some(self.read(text.to_owned())).filter(Pasted::is_changed)
    }

    fn read(&self, text: String) -> Pasted {
        let Props {
            host, words, lease, ..
        } = &self.props;
        Pasted::read(
            text,
            &Here {
                host,
                words,
                lease: lease.as_deref(),
            },
        )
    }

    /// Puts text in place of the selection: one line at once, several after a look at them. What
    /// reads its input gets them without.
    fn put_in(&self, text: &str) {
        let text = plain_lines(text);
        let (before, after) = self.field.around_selection();
        if self.props.state != ShellState::Reading
            && let Some(program) = paste::go_program(&text)
        {
            return self.open_program(&program);
        }
        if self.props.state == ShellState::Reading {
            return self.put_to_reader(&format!("{before}{text}{after}"));
        }
        let line = text.trim_matches('\n');
        let one = if is_much(line) {
            None
        } else {
            self.one_line(line)
        };
        if let Some(pasted) = one {
            return self.look_at(pasted);
        }
        if !is_much(line) {
            self.rewrite(&format!("{before}{line}"), &after);
            return self.typed();
        }
        let whole = format!("{before}{text}{after}");
        self.look_at(match self.props.kind {
            ShellKind::Go => Pasted::raw(whole),
            ShellKind::Etcdctl => self.read(whole),
        });
    }

    /// A program of Go runs from a file: it opens in the editor.
    fn open_program(&self, text: &str) {
        let Props {
            host, words, shell, ..
        } = &self.props;
        let name = program::bring(host, program::UNNAMED, text);
        host.say(shell, LineKind::Out, &(words.program.brought)(&name));
        host.changed();
        program::show_brought(text);
    }

    /// Text for a program that reads. Commands for a shell are none for etcdctl, least of all where
    /// it asks for a password.
    fn put_to_reader(&self, text: &str) {
        let shell = self
            .props
            .host
            .read(|session| session.shell(&self.props.shell));
        let lines = shell.map_or_else(Vec::new, |shell| shell.lines);
        let line = lines
            .iter()
            .rev()
            .find(|line| line.kind == LineKind::Command);
        let asks =
            line.is_some_and(|line| line.text.contains("etcdctl") && !line.text.contains("<<"));
        match paste::input(text) {
            _ if !asks => self.give(text),
            Some(input) => self.give(&input),
            None => self.look_at(self.read(text.to_owned()).waiting()),
        }
    }

    fn look_at(&self, pasted: Pasted) {
        let mut memory = self.props.memory.borrow_mut();
        memory.set_paste(&self.props.shell, pasted);
        drop(memory);
        self.redraw.force_update();
    }

    /// Hands in every complete line; the rest becomes the draft.
    fn give(&self, text: &str) {
        let (lines, rest) = text.rsplit_once('\n').unwrap_or(("", text));
        self.run_text(lines);
        self.rewrite(rest, "");
    }

    /// What the buttons of the look at pasted lines do.
    pub(super) fn paste_acts(&self) -> Acts {
        let on = |act: fn(&Self)| {
            let events = self.clone();
            Callback::from(move |()| act(&events))
        };
        let (chooses, parts) = (self.clone(), self.clone());
        Acts {
            run: on(Self::run_paste),
            copied: on(Self::run_copied),
            fresh: on(Self::run_fresh),
            edit: on(Self::edit_paste),
            cancel: on(|events| drop(events.taken_paste())),
            choose: Callback::from(move |(tie, choice)| {
                chooses.change_paste(|pasted| pasted.choose(tie, choice));
            }),
            apart: Callback::from(move |apart| {
                parts.change_paste(|pasted| pasted.set_apart(apart));
            }),
        }
    }

    fn change_paste(&self, change: impl FnOnce(&mut Pasted)) {
        if let Some(pasted) = self.props.memory.borrow_mut().paste_mut(&self.props.shell) {
            change(pasted);
        }
        self.redraw.force_update();
    }

    fn run_paste(&self) {
        let Some(pasted) = self.taken_paste() else {
            return;
        };
        self.run_batches(&pasted.lines(), pasted.batches(), pasted.waits());
    }

    fn run_batches(&self, lines: &[String], batches: Vec<Batch>, waits: bool) {
        let (host, shell) = (&self.props.host, &self.props.shell);
        self.props.memory.borrow_mut().entered(shell, lines);
        self.props.on_enter.emit(());
        let beside = batches.iter().any(|batch| batch.beside);
        host.run_batches(shell, batches, waits);
        if beside && browser::media("(min-width: 40.01em)") {
            // Both are worth a look: what the one does, the other sees.
            wasm_bindgen_futures::spawn_local(async {
                // The other shell has its tab by then.
                browser::pause(0).await;
                browser::press_then_focus(".terminal .tools [aria-pressed=\"false\"]", "command");
            });
        }
        self.rewrite("", "");
    }

    /// Runs the text as a terminal would take it.
    fn run_copied(&self) {
        let Some(pasted) = self.taken_paste() else {
            return;
        };
        self.run_text(pasted.text());
        self.rewrite("", "");
    }

    /// Runs the lines in a new cluster; the one that showed is laid aside.
    fn run_fresh(&self) {
        let Some(pasted) = self.taken_paste() else {
            return;
        };
        let host = &self.props.host;
        host.show(node::fresh());
        host.arrive(Arrival::Made);
        host.set_clock(PageClock::play);
        let first = host.read(Session::shells).into_iter().next();
        let shell = first.map_or_else(|| self.props.shell.clone(), |shell| shell.name);
        host.run_batches(&shell, pasted.batches(), false);
    }

    fn edit_paste(&self) {
        let Some(pasted) = self.taken_paste() else {
            return;
        };
        self.rewrite(&pasted.lines().join("\n"), "");
    }

    fn taken_paste(&self) -> Option<Pasted> {
        let pasted = self.props.memory.borrow_mut().take_paste(&self.props.shell);
        self.redraw.force_update();
        pasted
    }
}

/// Several lines, or one so long that it is looked at first.
fn is_much(text: &str) -> bool {
    text.contains(['\n', '\r']) || text.len() > LONG_LINE
}
