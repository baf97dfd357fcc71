//! The root component: it holds the user's preferences, and the hooks that every screen needs.

use yew::prelude::*;

use crate::views::{
    cluster_events::ClusterEventAnnouncer,
    effects::use_app_effects,
    embedded,
    learn::{Learn, use_saved_layout},
    router::use_router,
    shortcuts::use_shortcuts,
};
use ui_base::{
    platform::{announce, browser},
    prefs::Prefs,
};
use ui_features::{
    link_notice::render_link_notice, outside, restore_notice::render_restore_notice, screens,
};
use ui_host::{
    PanelProps,
    follow::use_shared_selection,
    host::{Host, use_host_value},
    render_live,
};

/// The properties of the root component.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    /// The user's preferences at startup.
    pub prefs: Prefs,
}

/// The root component of the web app. The simulation's events don't render it: each panel subscribes
/// to those that it shows.
#[component]
pub fn App(props: &Props) -> Html {
    let host = use_host_value(&props.host, Host::screen_handle);
    use_effect_with(props.host.clone(), Host::request_frame);
    let prefs = use_state(|| props.prefs);
    use_effect_with(*prefs, |prefs| prefs.apply_to_document());
    let choose = {
        let prefs = prefs.clone();
        Callback::from(move |next: Prefs| {
            next.store();
            prefs.set(next);
        })
    };
    use_app_effects(&host);
    use_host_value(&host, |host| host.ui().layout());
    use_saved_layout(&host);
    use_router(&host, *prefs);
    let follow = use_shared_selection(&host);
    use_shortcuts(&host, !prefs.shortcuts_disabled);
    use_focus_fork_and_run_button(&host);
    embedded::use_manual_clock(&host);
    embedded::use_view_changes();
    let strings = prefs.language.strings();
    let pane = |host: &Host| PanelProps {
        host: host.clone(),
        words: strings,
        follow: follow.clone(),
    };
    let (pane, stable_pane) = (pane(&host), pane(&props.host));
    let (notices, services) = (
        render_notices(&host, &stable_pane),
        render_services(&host, &stable_pane),
    );
    if let Some(pictures) =
        embedded::render_pictures(&stable_pane).filter(|_| host.chosen_options().has_one_endpoint)
    {
        return pictures;
    }
    html! { <Learn {pane} {stable_pane} prefs={*prefs} on_prefs={choose} {notices}>{ services }</Learn> }
}

/// Renders the ARIA live regions, and the components that work without showing anything.
fn render_services(host: &Host, stable_pane: &PanelProps) -> Html {
    let (stable_host, strings) = (&stable_pane.host, stable_pane.words);
    html! {
        <>
            <ui_host::host::EffectProbe host={stable_host.clone()} />
            <ClusterEventAnnouncer host={stable_host.clone()} words={strings} />
            { announce::render_aria_live_regions() }
            <screens::Openers host={ui_host::host::StableHost(stable_host.clone())} words={strings} is_startup_complete={host.is_startup_complete()} />
        </>
    }
}

/// Renders the notices about shared links, stored sessions and external clients, which are real programs
/// connected through etcdscope-serve.
fn render_notices(host: &Host, stable_pane: &PanelProps) -> Html {
    html! {
        <>
            { render_link_notice(host, stable_pane.words) }
            { render_restore_notice(host, stable_pane.words) }
            if host.may_have_external_client_notice() {
                { render_live(stable_pane, |pane| outside::render_external_clients_notice(&pane.host, pane.words)) }
            }
        </>
    }
}

/// Focuses the "fork and run" button when it appears, which happens when the user attempts an
/// action while viewing the past.
#[hook]
fn use_focus_fork_and_run_button(host: &Host) {
    use_effect_with(host.deferred_action().is_some(), |offered| {
        if *offered {
            browser::focus_by_id("offer");
        }
    });
}
