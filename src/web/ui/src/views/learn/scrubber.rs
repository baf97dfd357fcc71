//! The playground's rewind slider. It marks writes, faults and elections, and moving it rewinds the
//! cluster, the store and the terminal.
//!
//! The marks are evenly spaced, and time is interpolated between them. On a linear scale, a few idle
//! minutes would squeeze everything that happened into one spot.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::undo::render_undo_buttons;
use crate::views::{
    marks::{Mark, find_command_marks},
    status::{render_cluster_facts, render_status_bar},
};
use ui_base::drawing::{
    formatting::format_countdown,
    icon::{Glyph, icon},
};
use ui_host::{
    PanelProps,
    host::{Host, PlaybackClock, Seek, Session},
};
use units::Micros;

/// The slider's maximum value, which represents the present.
const SLIDER_MAX: u64 = 1_000;
/// The slider sticks to a mark within this distance.
const SNAP_DISTANCE: u64 = 10;

/// Converts between slider values and times. Holds the start, the time of each mark, and the end.
struct Scale(Vec<Micros>);

impl Scale {
    fn new(marks: &[Mark], end: Micros) -> Self {
        let times = marks.iter().map(|mark| mark.time.min(end));
        Self(
            [Micros::ZERO]
                .into_iter()
                .chain(times)
                .chain([end])
                .collect(),
        )
    }

    fn intervals(&self) -> u64 {
        self.0.len() as u64 - 1
    }

    fn time_at(&self, value: u64) -> Micros {
        let index =
            ((value + SNAP_DISTANCE) * self.intervals() / SLIDER_MAX).min(self.intervals() - 1);
        let (from, to) = (self.0[index as usize], self.0[index as usize + 1]);
        match (value * self.intervals()).saturating_sub(index * SLIDER_MAX) {
            beyond if beyond <= SNAP_DISTANCE * self.intervals() => from,
            beyond => from + Micros(to.since(from).0 * beyond / SLIDER_MAX),
        }
    }

    fn value_at(&self, time: Micros) -> u64 {
        let index = self.0[1..self.0.len() - 1].partition_point(|mark| *mark <= time);
        let (from, to) = (self.0[index], self.0[index + 1]);
        let beyond = (time.since(from).0 * SLIDER_MAX).div_ceil(to.since(from).0.max(1));
        (index as u64 * SLIDER_MAX + beyond) / self.intervals()
    }
}

fn render_past_bar(pane: &PanelProps, moment: String) -> Html {
    let strings = &pane.words.player;
    let on_click = |act: fn(&Host)| {
        let host = pane.host.clone();
        Callback::from(move |_| act(&host))
    };
    html! {
        <div class="rewind-past" data-testid="status" data-past="true">
            <b>{ moment }</b>
            { render_cluster_facts(&pane.host.cluster(), &pane.host.read(Session::health), pane.host.now(), pane.words) }
            <button type="button" class="legacy-button" title={strings.later_is_kept}
                onclick={on_click(|host| { host.fork(); host.set_clock(PlaybackClock::play); })}>{ strings.continue_from_here }</button>
            <button type="button" class="legacy-button" data-kind="main" onclick={on_click(|host| host.seek(Seek::Now))}>{ strings.back_to_now }</button>
        </div>
    }
}

/// Renders the button that leads to the history that a command in the past has replaced.
fn render_timeline_switch(pane: &PanelProps) -> Option<Html> {
    let (host, strings) = (pane.host.clone(), &pane.words.player);
    let (label, previous) = host.read(|session| {
        let count = session.branch_names().len();
        let index = session
            .branch_names()
            .position(|name| name == session.branch_name())
            .filter(|_| count > 1)?;
        Some((
            (strings.switch_timeline)(index + 1, count),
            session
                .branch_names()
                .nth((index + count - 1) % count)?
                .to_owned(),
        ))
    })?;
    Some(html! {
        <button type="button" class="rewind-switch" title={strings.later_is_kept} onclick={move |_| host.switch_branch(&previous)}>{ label }</button>
    })
}

#[component]
pub(super) fn Scrubber(pane: &PanelProps) -> Html {
    let (host, strings) = (&pane.host, &pane.words.player);
    let ((at, end), is_past) = (
        host.playhead_and_branch_end(),
        host.read(Session::is_in_past),
    );
    let marks = use_memo(
        (
            host.session_id(),
            host.read(Session::progress_digest),
            host.navigation_count(),
            strings.now,
        ),
        |_| find_command_marks(host, pane.words),
    );
    let scale = Scale::new(&marks, end);
    let value = if is_past {
        scale.value_at(at)
    } else {
        SLIDER_MAX
    };
    let ago = (strings.ago)(&format_countdown(end.since(at)));
    let moment = match marks.iter().rfind(|mark| mark.time <= at) {
        _ if !is_past => strings.now.to_owned(),
        Some(mark) => format!("{ago} · {}", mark.label),
        None => ago,
    };
    let oninput = {
        let host = host.clone();
        move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            host.seek(match input.and_then(|input| input.value().parse().ok()) {
                Some(value @ ..SLIDER_MAX) => Seek::To(scale.time_at(value)),
                _ => Seek::Now,
            });
        }
    };
    let onkeydown = {
        let (host, marks) = (host.clone(), marks.clone());
        move |event: KeyboardEvent| {
            let mut times = marks.iter().map(|mark| mark.time);
            host.seek(match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => {
                    Seek::To(times.rfind(|time| *time < host.now()).unwrap_or_default())
                }
                "ArrowRight" | "ArrowUp" => times
                    .find(|time| *time > host.now())
                    .map_or(Seek::Now, Seek::To),
                _ => return,
            });
            event.prevent_default();
        }
    };
    let is_running = host.clock().is_running();
    let onclick = {
        let host = host.clone();
        move |_| {
            host.set_clock(if is_running {
                PlaybackClock::pause
            } else {
                PlaybackClock::play
            });
        }
    };
    let (label, glyph) = if is_running {
        (pane.words.learn.pause, Glyph::Pause)
    } else {
        (pane.words.learn.play, Glyph::Play)
    };
    let render_mark =
        |kind: usize| html! { <i data-mark={["write", "fault", "election"][kind]} /> };
    html! {
        <div class="learn-time">
            { render_undo_buttons(pane) }
            <button type="button" aria-label={label} {onclick}>{ icon(glyph) }</button>
            <div class="rewind">
                <p aria-hidden="true">
                    <b>{ strings.rewind }</b>
                    { for strings.marks.iter().enumerate().map(|(kind, name)| html! { <span>{ render_mark(kind) }{ *name }</span> }) }
                </p>
                <div class="rewind-marks">{ for marks.iter().map(|mark| render_mark(mark.kind as usize)) }</div>
                <input type="range" min="0" max={SLIDER_MAX.to_string()} value={value.to_string()} aria-valuetext={moment.clone()}
                    aria-label={pane.words.learn.rewind} data-testid="scrubber" {oninput} {onkeydown} />
            </div>
            { render_timeline_switch(pane) }
            { if is_past { render_past_bar(pane, moment) } else { render_status_bar(host, pane.words) } }
        </div>
    }
}
