//! Checks an article's commands in time slices, and holds the results so far.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::functional::UseForceUpdateHandle;

use ::article::{ArticleChecker, Summary, Verdict};
use ui_base::{go, platform::browser};
use ui_host::host::links::REPLAY_SLICE_MS;
use units::Release;

/// The number of checker steps between checks of the wall clock.
const STEPS_PER_CLOCK_CHECK: u32 = 20;

/// The interval at which results are re-rendered while the check is running.
const REDRAW_INTERVAL_MS: f64 = 400.0;

/// The running check of an article and its results so far.
#[derive(Default)]
pub(super) struct CheckState {
    pub(super) checker: Option<ArticleChecker>,
    pub(super) verdicts: Vec<Verdict>,
    pub(super) summary: Summary,
}

impl CheckState {
    fn refresh_results(&mut self) {
        if let Some(checker) = &self.checker {
            let steps = checker.article().steps.len();
            self.verdicts = (0..steps).map(|step| checker.verdict(step)).collect();
            self.summary = Summary::from_verdicts(&self.verdicts);
            if checker.is_finished() {
                self.summary.elsewhere += checker.article().unrun_etcd_lines().len();
            }
        }
    }
}

/// Spawns a task that checks an article until it finishes or `is_mounted` becomes `false`.
pub(super) fn spawn_article_check(
    text: String,
    release: Release,
    check: Rc<RefCell<CheckState>>,
    is_mounted: Rc<RefCell<bool>>,
    redraw: UseForceUpdateHandle,
) {
    spawn_local(async move {
        // Yield, so that the article's panel renders first.
        browser::sleep_ms(0).await;
        let checker = ArticleChecker::new(&text, release);
        let mut lines = checker
            .article()
            .steps
            .iter()
            .map(|step| &step.command.line);
        if lines.any(|line| go::needs_loading_for(line)) {
            go::load_runner().await;
        }
        *check.borrow_mut() = CheckState {
            checker: Some(checker),
            ..CheckState::default()
        };
        check.borrow_mut().refresh_results();
        redraw.force_update();
        let mut next_redraw = browser::wall_ms() + REDRAW_INTERVAL_MS;
        loop {
            browser::sleep_ms(0).await;
            if !*is_mounted.borrow() {
                return;
            }
            let (slice_start, mut has_more) = (browser::wall_ms(), true);
            while has_more && browser::wall_ms() - slice_start < REPLAY_SLICE_MS {
                let mut check = check.borrow_mut();
                has_more = check
                    .checker
                    .as_mut()
                    .is_some_and(|checker| checker.run_steps(STEPS_PER_CLOCK_CHECK));
            }
            if !has_more || browser::wall_ms() > next_redraw {
                let start = browser::wall_ms();
                check.borrow_mut().refresh_results();
                redraw.force_update();
                browser::sleep_ms(0).await;
                // A long article is redrawn less often, so that most of the time goes to the check.
                let end = browser::wall_ms();
                next_redraw = end + REDRAW_INTERVAL_MS.max(4.0 * (end - start));
            }
            if !has_more {
                return;
            }
        }
    });
}
