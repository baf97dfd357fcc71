//! Answers that the other release of etcd gives otherwise: a mark beside the command, and how that
//! one says it, for whoever asks. Nothing moves by itself: the mark stands where tags stand.

use std::{cell::RefCell, collections::VecDeque, rc::Rc};

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{lines::Lines, memory::PromptMemory};
use crate::{
    browser,
    host::{Host, Session},
    i18n::Words,
};
use session::view::{Line, LineKind};
use units::Release;

/// So long the page leaves a new answer alone: the visitor reads, and more may come.
const PAUSE_MS: i32 = 400;

/// Commands whose other answer is remembered; the newest.
const OTHERS_MAX: usize = 500;

/// A shell, and the release that its cluster doesn't run: one script can be opened in either.
type ShellAndRelease = (String, Release);

/// A command, and what the other release prints for it.
#[derive(Debug)]
pub(super) struct Other {
    place: ShellAndRelease,
    command: Line,
    printed: Vec<Line>,
    /// Whether that is shown.
    open: bool,
}

/// The marks of a transcript.
pub(super) struct Others {
    memory: Rc<RefCell<PromptMemory>>,
    place: ShellAndRelease,
    redraw: UseForceUpdateHandle,
}

/// The release that a cluster doesn't run.
fn other(host: &Host) -> Release {
    let own = host.read(|session| session.world().config().flags.release.place());
    let mut all = Release::ALL.into_iter();
    all.find(|release| release.place() != own)
        .unwrap_or_default()
}

fn remember(others: &mut VecDeque<Other>, other: Other) {
    others.push_back(other);
    if others.len() > OTHERS_MAX {
        others.pop_front();
    }
}

/// Looks at each new answer, and says what is known.
#[hook]
pub(super) fn use_others(
    host: &Host,
    shell: &str,
    lines: &Lines,
    memory: &Rc<RefCell<PromptMemory>>,
) -> Others {
    let (redraw, place) = (use_force_update(), (shell.to_owned(), other(host)));
    let ended = |line: &&Line| {
        line.kind == LineKind::Command && line.did.as_ref().is_some_and(|did| did.exit.is_some())
    };
    let mut rows = lines.rows.iter().rev().map(|(_, line)| line);
    let newest = rows.find(ended).filter(|_| !lines.rushes).cloned();
    let others = Others {
        memory: memory.clone(),
        place: place.clone(),
        redraw: redraw.clone(),
    };
    let helps = host.read(Session::task).is_none();
    let newest = newest.filter(|line| helps && others.mark(line).is_none());
    let (host, memory) = (host.clone(), memory.clone());
    use_effect_with(newest.clone(), move |_| {
        let Some(command) = newest else { return };
        spawn_local(async move {
            browser::pause(PAUSE_MS).await;
            let (shell, release) = &place;
            if let Some(printed) =
                host.read(|session| session.otherwise(shell, command.id, *release))
            {
                let other = Other {
                    place,
                    command,
                    printed,
                    open: false,
                };
                remember(&mut memory.borrow_mut().others, other);
                redraw.force_update();
            }
        });
    });
    others
}

impl Others {
    /// Whether this is what the other release prints for a command.
    fn is_of(&self, other: &Other, command: &Line) -> bool {
        other.place == self.place && other.command == *command
    }

    /// The other release where it answers a command otherwise, and whether that is shown.
    pub(super) fn mark(&self, command: &Line) -> Option<(Release, bool)> {
        let memory = self.memory.borrow();
        let mut others = memory.others.iter();
        let other = others.find(|other| self.is_of(other, command))?;
        Some((self.place.1, other.open))
    }

    /// Opens and closes what a mark stands for.
    pub(super) fn toggle(&self) -> Callback<MouseEvent> {
        let (memory, redraw) = (self.memory.clone(), self.redraw.clone());
        let place = self.place.clone();
        Callback::from(move |event: MouseEvent| {
            let target = event.target();
            let target = target.and_then(|target| target.dyn_into::<web_sys::Element>().ok());
            let mark = target.and_then(|target| target.closest("[data-other]").ok()?);
            let typed = mark.and_then(|mark| mark.get_attribute("data-other")?.parse().ok());
            let mut memory = memory.borrow_mut();
            let mut others = memory.others.iter_mut();
            let wanted =
                |other: &&mut Other| other.place == place && Some(other.command.time.0) == typed;
            if let Some(other) = others.find(wanted) {
                other.open = !other.open;
                redraw.force_update();
            }
        })
    }

    /// What the other release prints, under a command whose mark is open.
    pub(super) fn below(&self, words: &'static Words, command: &Line) -> Option<Html> {
        let memory = self.memory.borrow();
        let mut others = memory.others.iter().filter(|other| other.open);
        let printed = &others.find(|other| self.is_of(other, command))?.printed;
        let line = |line: &Line| {
            let is_error = line.kind == LineKind::Err;
            html! {
                <span data-kind={if is_error { "err" } else { "out" }}>{ &line.text }{ "\n" }</span>
            }
        };
        let head = (words.terminal.other_prints)(self.place.1.version(), printed.is_empty());
        Some(html! {
            <div class="row" data-kind="otherwise" key={format!("{} otherwise", command.id)}>
                <span class="text">
                    <b lang={words.language.tag()}>{ head }</b>
                    <pre tabindex="0">{ for printed.iter().map(line) }</pre>
                </span>
            </div>
        })
    }
}
