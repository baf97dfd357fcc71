//! Runs commands of an article in the visit that shows, one after another.

use std::{
    cell::{Cell, RefCell},
    ops::Range,
    rc::Rc,
};

use wasm_bindgen_futures::spawn_local;

use crate::{
    browser,
    host::{Host, Session},
};
use ::article::Typed;
use session::{lesson::LessonLine, view::ShellState};

/// Between two looks at whether a command has ended.
const LOOK_MS: i32 = 60;

/// What runs now, if anything does.
#[derive(Default)]
pub(super) struct Runner {
    pub(super) runs: Option<Range<usize>>,
    live: Rc<Cell<bool>>,
}

impl Runner {
    pub(super) fn stop(&mut self) {
        self.runs = None;
        self.live.set(false);
    }
}

/// Types these commands as soon as the ones before have ended; `ended` is told once.
pub(super) fn run(
    runner: &Rc<RefCell<Runner>>,
    host: Host,
    steps: Range<usize>,
    lines: Vec<Typed>,
    ended: impl Fn() + 'static,
) {
    let live = Rc::new(Cell::new(true));
    {
        let mut runner = runner.borrow_mut();
        runner.stop();
        runner.runs = Some(steps);
        runner.live = live.clone();
    }
    host.set_clock(|clock| clock.playing = true);
    let runner = runner.clone();
    spawn_local(async move {
        for (place, line) in lines.into_iter().enumerate() {
            let lesson_line = LessonLine {
                shell: line.holds.then(|| format!("article {}", place + 1)),
                text: line.text,
                ..LessonLine::default()
            };
            let shell = host.run_lesson_line(&lesson_line);
            loop {
                browser::pause(LOOK_MS).await;
                if !live.get() {
                    return;
                }
                let Some(shell) = &shell else { break };
                match host.read(|session: &Session| session.shell_state(shell)) {
                    Some(ShellState::Running) => {}
                    Some(ShellState::Reading) if !line.answers.is_empty() => {
                        host.type_lines(shell, line.answers.clone());
                    }
                    _ => break,
                }
            }
        }
        runner.borrow_mut().stop();
        ended();
    });
}
