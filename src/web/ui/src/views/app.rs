//! The root component: it holds the user's preferences and shows the Learn view or the Workbench.

use std::rc::Rc;

use yew::prelude::*;

use crate::views::{
    cluster_events::ClusterEventAnnouncer, embedded, learn::Learn, mode::use_mode,
    router::use_router, shortcuts::use_shortcuts, workbench::Workbench,
};
use session::PaneData;
use ui_base::{
    components::{Size, Variant},
    i18n::Strings,
    platform::{announce, browser, route::Mode},
    prefs::Prefs,
};
use ui_features::{link_notice::render_link_notice, outside, persistence, screens};
use ui_host::{
    PanelProps,
    follow::{
        SelectionAction, SelectionHistory, SharedSelection, Subject, TraceTarget, item_of_subject,
        subject_of_item,
    },
    host::{Host, Session, use_host_updates},
};

/// The properties of the root component.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    /// The user's preferences at startup.
    pub prefs: Prefs,
}

/// The root component of the web app.
#[component]
pub fn App(props: &Props) -> Html {
    let host = use_host_updates(&props.host, PaneData::Whole);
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
    use_mode(&host);
    use_router(&host, *prefs);
    let follow = use_shared_selection(&host);
    use_shortcuts(&host, &follow, !prefs.shortcuts_disabled);
    use_focus_fork_and_run_button(&host);
    embedded::use_manual_clock(&host);
    embedded::use_view_changes();
    let strings = prefs.language.strings();
    let switch = |to: Mode| {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            super::mode::save_as_default(to);
            host.set_mode(to);
        })
    };
    let pane = |host: &Host| PanelProps {
        host: host.clone(),
        words: strings,
        follow: follow.clone(),
    };
    let (pane, stable_pane) = (pane(&host), pane(&props.host));
    let notices = render_notices(&host, &props.host, strings);
    if host.mode() == Mode::Workbench {
        if let Some(pictures) = embedded::render_pictures(&stable_pane) {
            return pictures;
        }
        let on_learn = (!browser::is_in_iframe()).then(|| switch(Mode::Learn));
        return html! {
            <Workbench {pane} {stable_pane} prefs={*prefs} on_prefs={choose} {on_learn}>
                { notices }
            </Workbench>
        };
    }
    html! {
        <Learn {pane} {stable_pane} prefs={*prefs} on_prefs={choose}
            on_workbench={switch(Mode::Workbench)}>
            { notices }
        </Learn>
    }
}

/// Renders the ARIA live regions and the notices about shared links, stored sessions and external
/// clients, which are real programs connected through etcdscope-serve.
fn render_notices(host: &Host, stable_host: &Host, strings: &'static Strings) -> Html {
    html! {
        <>
            <ui_host::host::EffectProbe host={stable_host.clone()} />
            <ClusterEventAnnouncer host={stable_host.clone()} words={strings} />
            { announce::render_aria_live_regions() }
            { render_link_notice(host, strings) }
            { persistence::render_restore_notice(host, strings, || screens::render_export_button(host, strings, Variant::Normal, Size::Medium)) }
            if host.may_have_external_client_notice() { { outside::render_external_clients_notice(host, strings) } }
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

/// Holds the selection that all panels share, with its history, and returns it with the callbacks
/// that change it.
#[hook]
fn use_shared_selection(host: &Host) -> SharedSelection {
    let trail = use_reducer_eq(SelectionHistory::default);
    let member = use_state_eq(|| None::<usize>);
    let subject = use_state_eq(|| None::<Subject>);
    // Any other change of the selection decides what the inspector shows.
    let walk = {
        let (trail, subject) = (trail.dispatcher(), subject.setter());
        use_callback((), move |action: SelectionAction, ()| {
            subject.set(None);
            trail.dispatch(action);
        })
    };
    let choose = use_callback(walk.clone(), |next: TraceTarget, walk| {
        walk.emit(SelectionAction::Select(next));
    });
    let inspect = {
        let (host, trail, subject) = (host.clone(), trail.dispatcher(), subject.setter());
        use_callback(*member, move |next: Option<Subject>, member| {
            // Only the Workbench has other panels that follow the selection.
            let followed = next.as_ref().filter(|_| host.mode() == Mode::Workbench);
            let item = host.read(|session| {
                item_of_subject(
                    session,
                    member.unwrap_or_else(|| session.best_informed_member()),
                    followed,
                )
            });
            trail.dispatch(SelectionAction::Select(item));
            subject.set(next);
        })
    };
    let clear = choose.clone();
    // A selection means nothing in another session.
    use_effect_with(host.session_id(), move |_| {
        move || clear.emit(TraceTarget::Nothing)
    });
    let thing = trail.current();
    let look_at = {
        let member = member.setter();
        use_callback((), move |next: Option<usize>, ()| member.set(next))
    };
    let thread = Rc::new(host.read(|session| session.request_trace(&thing)));
    let mut follow = SharedSelection {
        back: trail.peek(&SelectionAction::Back),
        forward: trail.peek(&SelectionAction::Forward),
        navigate: walk,
        selected: thing,
        trace: thread,
        member: member.unwrap_or_else(|| host.read(Session::best_informed_member)),
        select: choose,
        select_member: look_at,
        subject: (*subject).clone(),
        inspect,
    };
    if follow.subject.is_none() && host.mode() == Mode::Workbench {
        follow.subject = subject_of_item(&follow);
    }
    follow
}
