//! Keeps the frame loop from requesting renders faster than Yew finishes them.
//!
//! Yew yields to the browser after 16 ms of work, and runs effects only when no render is queued. On
//! a slow device, each frame would queue more renders, so effects would wait for as long as time
//! advances. Effects move the focus, update the URL and open screens.

use std::cell::{Cell, RefCell};

use yew::prelude::*;

use super::Host;

#[derive(Default)]
pub(super) struct BackPressure {
    /// Renders the [`EffectProbe`], if one is mounted.
    render_probe: RefCell<Option<Callback<()>>>,
    are_effects_pending: Cell<bool>,
}

impl BackPressure {
    /// Whether the effects of an earlier frame have yet to run.
    pub(super) fn are_effects_pending(&self) -> bool {
        self.are_effects_pending.get()
    }

    /// Marks effects as pending until Yew has finished the renders that are queued now.
    pub(super) fn wait_for_effects(&self) {
        if let Some(render) = &*self.render_probe.borrow() {
            self.are_effects_pending.set(true);
            render.emit(());
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct EffectProbeProps {
    pub host: Host,
}

/// Tells the host when Yew has run its queued effects. It renders nothing.
#[component]
pub fn EffectProbe(props: &EffectProbeProps) -> Html {
    let (update, host) = (use_force_update(), props.host.clone());
    use_effect(move || {
        let render = Callback::from(move |()| update.force_update());
        host.inner.back_pressure.render_probe.replace(Some(render));
        host.inner.back_pressure.are_effects_pending.set(false);
        move || {
            host.inner.back_pressure.render_probe.take();
            host.inner.back_pressure.are_effects_pending.set(false);
        }
    });
    Html::default()
}
