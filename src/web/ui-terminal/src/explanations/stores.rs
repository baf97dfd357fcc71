//! Shows the stores of a comparison, the original's above the replay's, if a key differs. The panel crates do not depend on
//! each other, so the caller passes in the function that draws a store.

use yew::prelude::*;

use super::slices::Running;
use crate::i18n::TerminalStrings as _;
use ui_host::{ComparedRun, PanelProps, follow::SharedSelection};
use what_if::Replay;

pub(super) type RenderStore = Callback<ComparedRun, Html>;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub pane: PanelProps,
    /// It has finished.
    pub replay: Running<Replay>,
    pub render_store: RenderStore,
}

#[component]
pub(super) fn Stores(props: &Props) -> Html {
    let (words, replay) = (props.pane.words, props.replay.borrow());
    let (strings, sessions) = (words.what_if(), [replay.original(), replay.session()]);
    let hosts = use_memo(props.replay.clone(), |_| {
        sessions.map(|session| props.pane.host.for_display(session.clone()))
    });
    let Some(comparison) = replay.comparison() else {
        return Html::default();
    };
    let keys = &comparison.keys;
    if keys.count == 0 {
        return Html::default();
    }
    let store = |(side, title): (usize, &'static str)| {
        props.render_store.emit(ComparedRun {
            pane: PanelProps {
                host: hosts[side].clone(),
                words,
                follow: SharedSelection::default(),
            },
            title,
            keys: keys.shown[side].clone(),
            is_whole: keys.are_all_drawn,
            first_difference: keys.first_revisions[side],
        })
    };
    html! {
        <div class="comparison__stores">
            { for [strings.original, strings.replay].into_iter().enumerate().map(store) }
            if !keys.are_all_drawn { <small>{ (strings.shown_keys)(keys.shown_count(), keys.count) }</small> }
        </div>
    }
}
