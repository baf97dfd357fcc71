//! Checks invariants with a web worker, which replays the session and tests every invariant after
//! every event.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::result::{CheckResult, render_check_result};
use crate::i18n::ClusterStrings as _;
use ui_base::{
    components::{Button, Size},
    platform::{
        browser,
        work::{Worker, WorkerRequest},
    },
};
use ui_host::{
    PanelProps,
    host::{Host, Session},
};

/// The wall-clock interval at which the app tests whether an automatic check is due.
const POLL_INTERVAL_MS: i32 = 1_500;

/// Controls the worker that checks invariants, and tracks the session version that it last checked.
#[derive(Clone)]
pub(super) struct CheckerHandle {
    worker: Rc<std::cell::RefCell<Option<Worker>>>,
    set_result: UseStateSetter<CheckResult>,
    checked_version: Rc<Cell<Option<u64>>>,
    is_running: Rc<Cell<bool>>,
}

impl CheckerHandle {
    /// Starts checking the viewed branch, unless a check is running or the session hasn't changed
    /// since the last one.
    fn check_invariants_if_session_changed(&self, host: &Host) {
        let version = host.read(|session| (session.version() << 1) ^ u64::from(host.session_id()));
        if self.is_running.get() || self.checked_version.get() == Some(version) {
            return;
        }
        self.checked_version.set(Some(version));
        let Some(script) = host.read(Session::branch_script) else {
            return self.set_result.set(CheckResult::HistoryDiscarded);
        };
        let (verdict, is_running) = (self.set_result.clone(), self.is_running.clone());
        let on_message = Callback::from(move |on_message| {
            let next = CheckResult::from_message(on_message);
            if next != CheckResult::Checking {
                is_running.set(false);
                verdict.set(next);
            }
        });
        self.is_running.set(true);
        let worker = Worker::start(&WorkerRequest::Check(script), on_message);
        if worker.is_none() {
            self.is_running.set(false);
            self.set_result.set(CheckResult::Failed(String::new()));
        }
        self.worker.replace(worker);
    }
}

/// Creates the invariant checker. While a Raft rule is turned off, it rechecks the session
/// automatically.
#[hook]
pub(super) fn use_checker(host: &Host, verdict: &UseStateHandle<CheckResult>) -> CheckerHandle {
    let worker = use_mut_ref(|| None);
    let checked_version = use_memo((), |()| Cell::new(None));
    let is_running = use_memo((), |()| Cell::new(false));
    let checker = CheckerHandle {
        worker,
        set_result: verdict.setter(),
        checked_version,
        is_running,
    };
    let to_reset = checker.clone();
    // Discard the result when the session is replaced.
    use_effect_with(host.session_id(), move |_| {
        to_reset.worker.replace(None);
        to_reset.is_running.set(false);
        to_reset.checked_version.set(None);
        to_reset.set_result.set(CheckResult::NotChecked);
    });
    let (poller, host) = (checker.clone(), host.clone());
    use_effect_with((), move |()| {
        let mounted = Rc::new(Cell::new(true));
        let is_mounted = mounted.clone();
        if browser::window().is_some() {
            spawn_local(async move {
                while is_mounted.get() {
                    if !host.read(|session| session.cluster().rules_off).is_empty() {
                        poller.check_invariants_if_session_changed(&host);
                    }
                    browser::sleep_ms(POLL_INTERVAL_MS).await;
                }
            });
        }
        move || mounted.set(false)
    });
    checker
}

/// Shows the result of an invariant check. The check runs on mount, for each new session, and when
/// the user clicks the button.
#[component]
pub fn InvariantCheck(pane: &PanelProps) -> Html {
    let (host, strings) = (&pane.host, pane.words);
    let result = use_state_eq(CheckResult::default);
    let checker = use_checker(host, &result);
    let run_check = {
        let (checker, host) = (checker, host.clone());
        Callback::from(move |()| {
            checker.set_result.set(CheckResult::Checking);
            checker.checked_version.set(None);
            checker.check_invariants_if_session_changed(&host);
        })
    };
    let run_on_new_session = run_check.clone();
    use_effect_with(host.session_id(), move |_| run_on_new_session.emit(()));
    let onclick = run_check.reform(|_: MouseEvent| ());
    html! {
        <div class="judge">
            { render_check_result(&result, host, strings) }
            <Button size={Size::Small} act="judge" title={strings.rules().check_intro} {onclick}>{ strings.rules().check_session }</Button>
        </div>
    }
}
