//! What the app shows in a blog post: the pictures alone, on a clock that can wait for
//! the reader.

use gloo::events::EventListener;
use yew::prelude::*;

use super::learn::player::Player;
use ui_base::platform::{
    announce, browser,
    route::{Param, Route, Screen},
};
use ui_cluster::cluster::{ClusterPicture, LessonOptions};
use ui_features::link_notice::render_link_notice;
use ui_host::{
    PanelProps,
    host::{Host, OpenStatus, PlaybackClock},
};
use ui_store::store::Store;

/// Pauses every session's clock if the URL has `clock=manual`, and at the start of a presentation.
#[hook]
pub(super) fn use_manual_clock(host: &Host) {
    let [host, presented] = [host.clone(), host.clone()];
    use_effect_with(host.session_id(), move |_| {
        if host.has_manual_clock() {
            host.set_clock(PlaybackClock::wait_for_reader);
        }
    });
    use_effect_with(
        (presented.session_id(), browser::is_presenting()),
        move |(_, is_presenting)| {
            if *is_presenting {
                presented.pause_for_presentation();
            }
        },
    );
}

/// Renders again when the embedding page changes `?view`, even if the clock stands still.
#[hook]
pub(super) fn use_view_changes() {
    let redraw = use_force_update();
    use_effect_with((), |()| {
        let listener = browser::window()
            .filter(|_| browser::is_in_iframe())
            .map(|window| EventListener::new(&window, "popstate", move |_| redraw.force_update()));
        move || drop(listener)
    });
}

/// Renders the pictures that `?view` names. Returns `None` if the URL needs the whole app.
pub(super) fn render_pictures(pane: &PanelProps) -> Option<Html> {
    let route = Route::current();
    let (has_cluster, has_store) = match route.get(Param::View)?.as_str() {
        // A block without a picture uses only the API.
        "none" if browser::is_in_iframe() => return Some(Html::default()),
        // These need their own screens.
        _ if route.screen() != Screen::Start || route.has(Param::Article) => return None,
        "store" => (false, true),
        "members" => (true, false),
        "both" => (true, true),
        _ => return None,
    };
    let has_failed = matches!(pane.host.open_status(), OpenStatus::Failed(..));
    let pictures = html! {
        <main class="pictures-only" data-failed={has_failed.then_some("true")}>
            { announce::render_aria_live_regions() }
            if has_failed { { render_link_notice(&pane.host, pane.words) } }
            if has_cluster { <ClusterPicture pane={pane.clone()} staging={None::<LessonOptions>} /> }
            if has_store { <Store pane={pane.clone()} /> }
        </main>
    };
    Some(match pane.host.has_demonstration() {
        true => {
            html! { <div class="demonstration-frame">{ pictures }<div><Player ..pane.clone() /></div></div> }
        }
        false => pictures,
    })
}
