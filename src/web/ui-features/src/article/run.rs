//! Runs an article's commands in the visible session, and tracks which of them are running.

use std::{cell::RefCell, ops::Range, rc::Rc};

use wasm_bindgen_futures::spawn_local;

use ::article::{Article, Mode, Runner};
use session::view::ShellKind;
use ui_base::platform::browser;
use ui_host::host::{Host, Session};

/// The interval between checks of whether the commands have finished.
const POLL_INTERVAL_MS: i32 = 60;

/// The indexes of the commands that the user started, until they have finished.
pub(super) type RunningSteps = Rc<RefCell<Option<Range<usize>>>>;

fn runs_article(runner: &Runner) -> bool {
    runner.mode() == Mode::Article
}

pub(super) fn stop(host: &Host) {
    host.stop_runners(runs_article);
}

/// Runs the commands in the terminal. Calls `on_finish` once they have finished or were stopped.
pub(super) fn run_commands(
    running: &RunningSteps,
    host: Host,
    article: &Article,
    steps: Range<usize>,
    on_finish: impl Fn() + 'static,
) {
    stop(&host);
    let mut shells = host.read(Session::shells).into_iter();
    let shell = shells.find(|shell| shell.kind == ShellKind::Etcdctl);
    let shell = shell.map_or_else(|| host.read(Session::free_shell_name), |shell| shell.name);
    running.replace(Some(steps.clone()));
    let runner = Runner::new(article, &shell, Mode::Article).with_steps(steps);
    host.start_runner(runner);
    host.set_clock(|clock| clock.playing = true);
    let running = running.clone();
    spawn_local(async move {
        while host.has_runner(runs_article) {
            browser::sleep_ms(POLL_INTERVAL_MS).await;
        }
        running.take();
        on_finish();
    });
}
