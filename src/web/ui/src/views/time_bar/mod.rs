//! The time bar at the foot of the playground and the Workbench (`style/time-bar.css`).

mod jumps;
mod playground;
mod slider;
mod speed;
mod transport;
mod undo;
mod workbench;

pub(super) use playground::PlaygroundTimeBar;
pub(super) use undo::describe_undo;
pub(super) use workbench::WorkbenchTimeBar;

use yew::prelude::*;

use ui_base::{
    components::{Button, Variant},
    drawing::icon::Glyph,
    i18n::Strings,
};
use ui_features::{i18n::FeatureStrings as _, time_label::TimeLabel};
use ui_host::{
    host::{Goal, Host, Seek, Session},
    i18n::HostStrings as _,
};
use units::Micros;

const SKIP_DURATION: Micros = Micros::from_secs(5);

fn on_click(host: &Host, act: fn(&Host)) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| act(&host))
}

/// Renders the time label, *Skip* and the speed menu.
fn render_clock(host: &Host, words: &'static Strings, is_precise: bool) -> Html {
    let fixed_reason = host
        .clock()
        .has_external_clients
        .then_some(words.external_clients().fixed_speed);
    let skip = |host: &Host| match host.read(Session::is_in_past) {
        true => host.seek(Seek::To(host.now() + SKIP_DURATION)),
        false => host.fast_forward_to(Goal::Time, SKIP_DURATION),
    };
    html! {
        <>
            <span class="time-bar__clock" data-testid="clock"><TimeLabel host={host.clone()} {words} {is_precise} /></span>
            <span class="time-bar__skip">
                <Button variant={Variant::Quiet} icon={Glyph::FastForward} act="skip-time" disabled={fixed_reason.is_some()}
                    title={fixed_reason} onclick={on_click(host, skip)}><span>{ words.course().skip }</span></Button>
            </span>
            { speed::render_speed_menu(host, fixed_reason, words) }
        </>
    }
}
