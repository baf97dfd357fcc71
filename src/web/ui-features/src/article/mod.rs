//! Shows an article about etcd, and compares each output with what the simulated etcd prints. Its
//! commands can also be run in the terminal, which then appears beside it.
//!
//! The article is stored in its session. It is checked in a separate simulation, in time slices, so
//! that a long article doesn't block the UI and the user's actions don't affect the results.

mod body;
mod check;
mod findings;
pub mod open_dialog;
mod run;

use std::{cell::RefCell, rc::Rc};

use bytes::Bytes;
use yew::prelude::*;

use check::CheckState;
use ui_base::{i18n::Strings, platform::browser};
use ui_host::host::StableHost;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub words: &'static Strings,
    /// The article's text, as stored in the session.
    pub text: Bytes,
    pub host: StableHost,
    /// Whether the cluster and the console are beside the article.
    pub shows_terminal: UseStateHandle<bool>,
    /// Closes the article and returns to the user's own session.
    pub leave: Callback<MouseEvent>,
}

/// Renders the article, together with the results of comparing its documented command output with
/// the simulator's output.
#[component]
pub(crate) fn Article(props: &Props) -> Html {
    let redraw = use_force_update();
    let check = use_mut_ref(CheckState::default);
    let runner = use_mut_ref(|| None);
    {
        let (check, host, redraw) = (check.clone(), props.host.0.clone(), redraw.clone());
        use_effect_with(props.text.clone(), move |text| {
            let is_mounted = Rc::new(RefCell::new(true));
            if browser::window().is_some() {
                let release = host.read(|session| session.world().config().flags.release);
                let text = String::from_utf8_lossy(text).into_owned();
                check::spawn_article_check(text, release, check, is_mounted.clone(), redraw);
            }
            move || *is_mounted.borrow_mut() = false
        });
    }
    {
        let host = props.host.0.clone();
        use_effect_with((), move |()| move || run::stop(&host));
    }
    let view = body::ArticleView {
        props,
        check: &check.borrow(),
        shared_check: &check,
        runner: &runner,
        redraw,
    };
    view.render()
}
