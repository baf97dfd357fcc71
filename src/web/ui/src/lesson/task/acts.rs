//! What a visitor does with a task, and what comes of it.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use crate::{
    address, fetched,
    host::{PageClock, Session},
    lesson::{
        SHOWN,
        acts::{Hands, show_panel},
        panel::Look,
    },
    share,
};
use session::{
    Seek,
    sheet::Sheet,
    task::{Kind, OPENS, SEEDS, Task},
};

/// What the browser keeps of a kind once one was solved.
pub(super) fn mark(kind: Kind) -> String {
    format!("task-{}", kind.name())
}

/// What can be done with tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum TaskAct {
    /// Opens one of a kind that nobody has seen.
    Draw(Kind),
    Open(Task),
    /// The same, in the sheet that holds it.
    Solve(Sheet, Task),
    HandIn,
    /// Shows one way, which then counts as help.
    GiveUp,
    /// Begins it anew, in a branch of its own.
    Again,
    /// Copies a link to the task alone.
    ShareTask,
    /// Copies a link to all that was done.
    ShareResult,
}

impl Hands {
    pub(in super::super) fn act_on_task(&self, act: TaskAct) {
        let host = &self.pane.host;
        match act {
            TaskAct::Draw(kind) => {
                // A whole number that fits.
                let seed = (js_sys::Math::random() * SEEDS as f64) as u64;
                self.open_task(Task { kind, seed }, Look::World);
            }
            TaskAct::Open(task) => self.open_task(task, Look::World),
            TaskAct::Solve(sheet, task) => self.open_task(task, Look::Sheet(sheet)),
            TaskAct::HandIn => {
                self.judge();
                let mut state = self.state.borrow_mut();
                let solved = state.handed.as_ref().is_some_and(|verdict| verdict.solved);
                let alone = solved && !state.gave_up;
                if let Some(task) = host.read(Session::task).filter(|_| alone) {
                    Rc::make_mut(&mut state.done).note(&mark(task.kind), 1);
                }
                state.goes = Some(".lesson .judged h3");
            }
            TaskAct::GiveUp => self.state.borrow_mut().gave_up = true,
            TaskAct::Again => {
                host.seek(Seek::To(OPENS));
                host.fork();
                host.clear_own_lines();
                host.set_clock(PageClock::play);
                self.state.borrow_mut().handed = None;
            }
            TaskAct::ShareTask => {
                let address = address::shared();
                let page = address
                    .as_deref()
                    .and_then(|address| address.split('?').next());
                let task = host.read(Session::task);
                let link = page
                    .zip(task)
                    .map(|(page, task)| format!("{page}?task={task}"));
                self.copy(async move { link });
            }
            TaskAct::ShareResult => {
                let result = self.state.borrow().result.clone();
                self.copy(share::address_of(result));
            }
        }
    }

    /// Judges the task as it stands now, which a link to the result shows again.
    fn judge(&self) {
        let host = &self.pane.host;
        let mut state = self.state.borrow_mut();
        (state.handed, state.copied) = (host.read(Session::verdict).map(Rc::new), None);
        state.result = state.handed.as_ref().and_then(|_| share::payload(host));
    }

    /// A link to a task's visit shows how that stands. What was said of another visit is over.
    pub(in super::super) fn judge_arrived(&self) {
        if self.pane.host.has_just_come() {
            self.judge();
            if self.state.borrow().handed.is_some() {
                show_panel();
            }
        } else if self.state.borrow_mut().handed.take().is_none() {
            return;
        }
        self.redraw.force_update();
    }

    /// Shows a task's cluster; that of another task is done with.
    fn open_task(&self, task: Task, look: Look) {
        let hands = self.clone();
        spawn_local(async move {
            let database = match task.database() {
                Some(name) => fetched::database(name).await,
                None => None,
            };
            let opened = task.open(database.map(Into::into));
            let host = &hands.pane.host;
            let mut trouble = None;
            match opened {
                Ok(session) if host.read(Session::task).is_some() => {
                    hands.forget();
                    host.replace(session);
                }
                Ok(session) => hands.change(|_| false, || Some(session)),
                Err(refusal) => trouble = Some(hands.pane.words.language.say(&refusal)),
            }
            let mut state = hands.state.borrow_mut();
            (state.trouble, state.goes, state.look) = (trouble, Some(SHOWN), look);
            drop(state);
            hands.redraw.force_update();
        });
    }

    /// Copies a link, and says whether it did.
    fn copy(&self, link: impl Future<Output = Option<String>> + 'static) {
        let hands = self.clone();
        spawn_local(async move {
            let copied = match link.await {
                Some(link) => share::copy(&link).await,
                None => false,
            };
            hands.state.borrow_mut().copied = Some(copied);
            hands.redraw.force_update();
        });
    }
}
