//! A published text beside the terminal: readable, its commands runnable where they stand, each
//! output marked with what etcd prints.
//!
//! The text travels in its visit. What is true of it is found anew in a world of its own, a slice
//! at a time, so that neither a long text nor what the visitor does in between changes it.

mod body;
mod check;
pub(super) mod door;
mod run;

use std::{cell::RefCell, rc::Rc};

use bytes::Bytes;
use yew::prelude::*;

use super::{browser, host::Host, i18n::Words};
use check::Check;
use run::Runner;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) words: &'static Words,
    /// The text that the visit holds.
    pub(super) text: Bytes,
    pub(super) host: Still,
    /// Goes back to the visitor's own visit.
    pub(super) leave: Callback<MouseEvent>,
}

/// The page's host, which is no reason to draw.
#[derive(Clone)]
pub(super) struct Still(pub(super) Host);

impl PartialEq for Still {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// The article, from its summary to its last line.
#[component]
pub(super) fn Article(props: &Props) -> Html {
    let redraw = use_force_update();
    let check = use_mut_ref(Check::default);
    let runner = use_mut_ref(Runner::default);
    {
        let (check, host, redraw) = (check.clone(), props.host.0.clone(), redraw.clone());
        use_effect_with(props.text.clone(), move |text| {
            let live = Rc::new(RefCell::new(true));
            if browser::window().is_some() {
                let release = host.read(|session| session.world().config().flags.release);
                let text = String::from_utf8_lossy(text).into_owned();
                check::begin(text, release, check, live.clone(), redraw);
            }
            move || *live.borrow_mut() = false
        });
    }
    {
        let runner = runner.clone();
        use_effect_with((), move |()| move || runner.borrow_mut().stop());
    }
    let view = body::View {
        props,
        check: &check.borrow(),
        cell: &check,
        runner: &runner,
        redraw,
    };
    view.draw()
}
