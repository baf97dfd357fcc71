//! The *Skip* button. In the playground, it goes to the next thing that will happen, and says which. In the
//! past, it goes to the present.

use yew::prelude::*;

use super::fixed_speed_reason;
use crate::i18n::LayoutStrings as _;
use playground_logic::upcoming::{Upcoming, upcoming};
use ui_base::{
    components::{Button, Variant},
    drawing::icon::Glyph,
    i18n::Strings,
    platform::focus,
};
use ui_features::i18n::FeatureStrings as _;
use ui_host::{
    active_shell::active_shell_name,
    host::{Goal, Host, Seek, Session},
};
use units::Micros;

const SKIP_DURATION: Micros = Micros::from_secs(5);
/// The virtual time after which a skip stops waiting for an election or a command.
const MAX_WAIT: Micros = Micros::from_secs(60);

/// Returns the event that the playground's button skips to, if there is one.
pub fn find_skip_target(host: &Host) -> Option<Upcoming> {
    // A command that is shown in slow motion ends in a moment, and would only make the label flicker.
    let clock = host.clock();
    let is_shown = clock.slowed_for.is_some() && clock.is_advancing();
    let shell = (!is_shown).then(|| active_shell_name(host));
    host.read(|session| upcoming(session, shell.as_deref()).filter(|_| !session.is_in_past()))
}

/// Skips to just after `target`. If there is none, it skips to the present, or from there by five seconds.
pub fn skip_to(host: &Host, target: Option<Upcoming>) {
    let now = host.now();
    match target {
        None if host.read(Session::is_in_past) => {
            host.seek(Seek::Now);
            focus::focus_prompt();
        }
        None => host.fast_forward_to(Goal::Time, SKIP_DURATION),
        Some(Upcoming::Leader) => host.fast_forward_past(Goal::Leader, now, MAX_WAIT),
        Some(Upcoming::Response | Upcoming::Timeout) => {
            host.fast_forward_past(Goal::Response(active_shell_name(host)), now, MAX_WAIT);
        }
        Some(Upcoming::Expiry(lease, at)) => {
            host.fast_forward_past(Goal::LeaseGone(lease), at, SKIP_DURATION);
        }
    }
}

pub(super) fn render_skip_button(
    host: &Host,
    target: Option<Upcoming>,
    words: &'static Strings,
) -> Html {
    let (strings, owned) = (words.skip(), |[long, short]: [&str; 2]| {
        (long.to_owned(), short.to_owned())
    });
    let is_past = host.read(Session::is_in_past);
    let (label, short) = match target {
        None if is_past => owned([words.player().back_to_now, words.player().now]),
        None => owned([words.course().skip, strings.seconds]),
        Some(Upcoming::Leader) => owned(strings.leader),
        Some(Upcoming::Response) => owned(strings.response),
        Some(Upcoming::Timeout) => owned(strings.timeout),
        Some(Upcoming::Expiry(lease, _)) => {
            let letter = host.read(|session| session.lease_letter(lease));
            owned([&(strings.expiry)(&letter), strings.short_expiry])
        }
    };
    let (title, host) = (
        fixed_speed_reason(host, words).filter(|_| !is_past),
        host.clone(),
    );
    let variant = if is_past {
        Variant::Normal
    } else {
        Variant::Quiet
    };
    html! {
        <span class="time-bar__skip">
            <Button {variant} icon={Glyph::FastForward} act="skip-time" disabled={title.is_some()} {title}
                onclick={move |_| skip_to(&host, target)}><span>{ label }</span><small aria-hidden="true">{ short }</small></Button>
        </span>
    }
}
