//! The part of the transcript that the user has chosen to see.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use ui_base::platform::browser;
use ui_host::{
    effect::{Effect, Owner},
    host::{CaptionTarget, Host, use_effect_owner},
};

/// After this delay, the browser has registered newly shown entries, and screen readers no longer
/// treat them as new output.
const SETTLE_DELAY_MS: i32 = 100;

/// What the user has chosen to see.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct View {
    /// The number of times that earlier entries were requested.
    pub earlier_pages: usize,
    /// The run ID of the job that the transcript is filtered to.
    pub job: Option<u64>,
    /// The shell that is shown alone for as long as the prompt types into it, or has left it to a job.
    pub alone: Option<String>,
    pub expanded: Vec<u64>,
    /// The ID of the entry whose actions are open.
    pub open_entry: Option<u64>,
    /// The ID of the entry whose command the user is changing.
    pub edited_entry: Option<u64>,
    pub written_caption: Option<CaptionTarget>,
    pub is_searching: bool,
}

#[derive(Clone, Debug)]
pub(super) enum Change {
    ShowEarlier,
    Filter(Option<u64>),
    ShowAlone(String),
    ToggleExpanded(u64),
    ToggleActions(u64),
    Edit(Option<u64>),
    WriteCaption(Option<CaptionTarget>),
    Search(bool),
    /// The user has run a command, or has moved in time.
    ShowLatest,
}

impl Reducible for View {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut next = Rc::unwrap_or_clone(self);
        match change {
            Change::ShowEarlier => next.earlier_pages += 1,
            Change::Filter(job) => (next.job, next.alone) = (job, None),
            Change::ShowAlone(shell) => (next.job, next.alone) = (None, Some(shell)),
            Change::ToggleExpanded(id) if next.expanded.contains(&id) => {
                next.expanded.retain(|other| *other != id);
            }
            Change::ToggleExpanded(id) => next.expanded.push(id),
            Change::ToggleActions(id) => {
                next.open_entry = (next.open_entry != Some(id)).then_some(id);
            }
            Change::Edit(id) => (next.edited_entry, next.open_entry) = (id, None),
            Change::WriteCaption(target) => {
                (next.written_caption, next.open_entry) = (target, None);
            }
            Change::Search(is_on) => next.is_searching = is_on,
            Change::ShowLatest => {
                (next.earlier_pages, next.open_entry, next.edited_entry) = (0, None, None);
                next.written_caption = None;
            }
        }
        Rc::new(next)
    }
}

/// Returns the view, and the callback that changes it. Commands can change its filter too.
#[hook]
pub(super) fn use_view(host: &Host) -> (UseReducerHandle<View>, Callback<Change>) {
    let view = use_reducer_eq(View::default);
    let change = use_callback(view.dispatcher(), |change, view| view.dispatch(change));
    let perform = change.reform(|effect| match effect {
        Effect::FilterConsoleToJob(run) => Change::Filter(Some(run)),
        Effect::FilterConsole(Some(shell)) => Change::ShowAlone(shell),
        Effect::SearchConsole => Change::Search(true),
        _ => Change::Filter(None),
    });
    use_effect_owner(host, Some(Owner::Console), perform);
    (view, change)
}

/// Returns `true` for a short time after `view_key` changes. This keeps screen readers from
/// announcing a newly shown transcript as new output.
#[hook]
pub(super) fn use_is_newly_shown(view_key: String) -> bool {
    let settled = use_state(String::new);
    let just_appeared = *settled != view_key;
    use_effect_with(view_key, move |view_key| {
        let view_key = view_key.clone();
        spawn_local(async move {
            browser::sleep_ms(SETTLE_DELAY_MS).await;
            settled.set(view_key);
        });
    });
    just_appeared
}
