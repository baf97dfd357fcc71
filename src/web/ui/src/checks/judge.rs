//! The judge: a worker that plays the visit again and looks at every property after every event.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::verdict::{Verdict, verdict};
use crate::{
    Pane, browser,
    host::{Host, Session},
    work::{Order, Worker},
};

/// Wall time between two looks at whether the judge is wanted.
const LOOK_MS: i32 = 1_500;

/// The judge: its worker, its verdict, and the version of the visit that it judges.
#[derive(Clone)]
pub(super) struct Judge {
    worker: Rc<std::cell::RefCell<Option<Worker>>>,
    verdict: UseStateSetter<Verdict>,
    judged: Rc<Cell<Option<u64>>>,
    works: Rc<Cell<bool>>,
}

impl Judge {
    /// Judges the branch that is looked at, unless that was judged as it is.
    fn ask(&self, host: &Host) {
        let version = host.read(|session| (session.version() << 1) ^ u64::from(host.visit()));
        if self.works.get() || self.judged.get() == Some(version) {
            return;
        }
        self.judged.set(Some(version));
        let Some(script) = host.read(Session::branch_script) else {
            return self.verdict.set(Verdict::Forgotten);
        };
        let (verdict, works) = (self.verdict.clone(), self.works.clone());
        let told = Callback::from(move |told| {
            let next = Verdict::of(told);
            if next != Verdict::Judging {
                works.set(false);
                verdict.set(next);
            }
        });
        self.works.set(true);
        let worker = Worker::start(&Order::Judge(script), told);
        if worker.is_none() {
            self.works.set(false);
            self.verdict.set(Verdict::Failed(String::new()));
        }
        self.worker.replace(worker);
    }
}

/// The judge of this page. While a rule is off it is asked again and again by itself.
#[hook]
pub(super) fn use_judge(host: &Host, verdict: &UseStateHandle<Verdict>) -> Judge {
    let worker = use_mut_ref(|| None);
    let judged = use_memo((), |()| Cell::new(None));
    let works = use_memo((), |()| Cell::new(false));
    let judge = Judge {
        worker,
        verdict: verdict.setter(),
        judged,
        works,
    };
    let forgets = judge.clone();
    // Another visit has not been judged.
    use_effect_with(host.visit(), move |_| {
        forgets.worker.replace(None);
        forgets.works.set(false);
        forgets.judged.set(None);
        forgets.verdict.set(Verdict::None);
    });
    let (asked, host) = (judge.clone(), host.clone());
    use_effect_with((), move |()| {
        let mounted = Rc::new(Cell::new(true));
        let still = mounted.clone();
        if browser::window().is_some() {
            spawn_local(async move {
                while still.get() {
                    if !host.read(|session| session.cluster().rules_off).is_empty() {
                        asked.ask(&host);
                    }
                    browser::pause(LOOK_MS).await;
                }
            });
        }
        move || mounted.set(false)
    });
    judge
}

/// What the judge says of the visit as it was when this was opened, or when it was asked last.
#[component]
pub fn Judged(pane: &Pane) -> Html {
    let (host, words) = (&pane.host, pane.words);
    let said = use_state_eq(Verdict::default);
    let judge = use_judge(host, &said);
    let asks = {
        let (judge, host) = (judge, host.clone());
        Callback::from(move |()| {
            judge.verdict.set(Verdict::Judging);
            judge.judged.set(None);
            judge.ask(&host);
        })
    };
    let begins = asks.clone();
    use_effect_with(host.visit(), move |_| begins.emit(()));
    let onclick = asks.reform(|_: MouseEvent| ());
    html! {
        <div class="judge">
            { verdict(&said, host, words) }
            <button type="button" class="button" data-kind="small" data-act="judge"
                title={words.rules.judge_intro} {onclick}>{ words.rules.judge }</button>
        </div>
    }
}
