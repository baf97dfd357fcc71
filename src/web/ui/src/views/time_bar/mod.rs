//! The time bar at the foot of the playground (`style/time-bar.css`).

mod bar;
mod facts;
mod jumps;
mod playback;
mod skip;
mod slider;
mod undo;

pub(super) use bar::TimeBar;
pub(super) use facts::Facts;
pub(super) use jumps::render_jump_buttons;
pub use skip::{find_skip_target, skip_to};
pub(crate) use undo::{describe_undo, render_undo_buttons};

use yew::prelude::*;

use ui_base::i18n::Strings;
use ui_host::{host::Host, i18n::HostStrings as _};

fn on_click(host: &Host, act: fn(&Host)) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| act(&host))
}

/// Returns why the user can neither skip nor change the speed, if that is so.
fn fixed_speed_reason(host: &Host, words: &Strings) -> Option<&'static str> {
    let is_fixed = host.clock().has_external_clients;
    is_fixed.then_some(words.external_clients().fixed_speed)
}
