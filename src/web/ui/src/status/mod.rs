//! The status: how time is, how the cluster is and what waits, in one sentence; its figures; and
//! in the past the ways on and back.
//!
//! The line stands in every window and keeps its height. What waits is left out where it doesn't
//! fit; a press shows all. It is read out when its meaning changes, not with each figure.

mod facts;

use yew::prelude::*;

use super::{
    banner::ways,
    figures::{countdown, milliseconds},
    host::{Host, Session},
    i18n::{Words, status::Time},
};
use facts::facts;
use units::Micros;

/// How time is.
fn time(host: &Host) -> Time {
    let (at, end) = host.span();
    if host.read(Session::past) {
        Time::Past(span(end.since(at)), host.clock().flows())
    } else if host.clock().flows() {
        Time::Live
    } else {
        Time::Paused(countdown(at))
    }
}

/// Steps from message to message are milliseconds apart.
fn span(span: Micros) -> String {
    if span.as_secs() == 0 {
        return format!("{} ms", milliseconds(span));
    }
    format!("{} s", countdown(span))
}

/// The line.
pub fn status(host: &Host, words: &'static Words) -> Html {
    let (cluster, health) = (host.cluster(), host.read(Session::health));
    let time = time(host);
    let past = matches!(time, Time::Past(..));
    let said = &words.status;
    let state = if health.leader.is_some() && health.quorum && health.alarm.is_none() {
        if health.troubles.is_empty() {
            "well"
        } else {
            "hurt"
        }
    } else {
        "stuck"
    };
    let (how, when) = (said.time)(&time);
    let cluster_now = (said.cluster)(&health, &|place| cluster.name(place).to_owned());
    html! {
        <div class="banner" data-past={past.to_string()} data-state={state} data-testid="status">
            <details class="sentence">
                <summary>
                    <span class="state">
                        <b>{ how }<span class="when">{ when }</span></b><i>{ "·" }</i>
                        <span class="how">{ cluster_now }</span>
                    </span>
                    <span class="waits">
                        <i>{ "·" }</i>
                        <span class="pending" data-some={(health.pending > 0).to_string()}>
                            <span>{ (said.pending)(health.pending.max(1)) }</span>
                            <span>{ said.nothing }</span>
                        </span>
                    </span>
                </summary>
                <p>{ (said.reached)(&health) }</p>
            </details>
            { facts(&cluster, &health, host.span().0, words) }
            if past {
                { ways(host, words) }
            }
        </div>
    }
}
