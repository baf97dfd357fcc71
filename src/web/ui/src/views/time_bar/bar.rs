//! The playground's time bar: playback, the time label, the rewind slider and *Skip*, in one row.

use yew::prelude::*;

use super::{
    facts::Facts,
    on_click,
    playback::{render_play_button, render_step_buttons},
    skip::{find_skip_target, render_skip_button},
    slider::{Slider, describe_moment},
};
use crate::{
    i18n::LayoutStrings as _,
    views::marks::{Mark, find_command_marks},
};
use playground_logic::upcoming::Upcoming;
use session::{PaneData, view::Health};
use ui_base::{
    components::{Button, Field, Size},
    platform::focus,
};
use ui_features::{i18n::FeatureStrings as _, time_label::TimeLabel};
use ui_host::{
    PanelProps,
    host::{Host, PlaybackClock, Session, Speed, StableHost, use_host_value},
};
use units::Micros;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) pane: PanelProps,
}

/// What the bar shows. It renders only when this changes, which a heartbeat does not cause.
#[derive(Clone, PartialEq)]
struct Shown {
    logs: Host,
    progress: u64,
    health: Health,
    clock: PlaybackClock,
    /// The playhead, if it is in the past.
    past: Option<Micros>,
    skip_target: Option<Upcoming>,
}

impl Shown {
    fn new(host: &Host) -> Self {
        Self {
            logs: host.handle_for(PaneData::Log),
            progress: host.read(Session::progress_digest),
            health: host.read(Session::health),
            clock: host.clock(),
            past: host.read(Session::is_in_past).then(|| host.now()),
            skip_target: find_skip_target(host),
        }
    }
}

#[component]
pub(crate) fn TimeBar(props: &Props) -> Html {
    let shown = use_host_value(&props.pane.host, Shown::new);
    let pane = &PanelProps {
        host: props.pane.host.handle_for(PaneData::Whole),
        ..props.pane.clone()
    };
    let (host, words) = (&pane.host, pane.words);
    let clock_host = host.clone();
    let is_precise = use_host_value(host, |host| !host.waits_for_typing());
    // The other tabs have no speed menu.
    use_effect_with((), |()| {
        move || clock_host.set_clock(|clock| clock.speed = Speed::REAL_TIME)
    });
    let marks = use_memo(
        (
            shown.logs.clone(),
            shown.progress,
            host.navigation_count(),
            words.player().now,
        ),
        |_| find_command_marks(host, words),
    );
    let (cluster, health, is_past) = (host.cluster(), shown.health, shown.past.is_some());
    let summary = (words.status().cluster)(&health, &|index| cluster.member_name(index).to_owned());
    html! {
        <div class="time-bar" role="region" aria-label={words.bar.time} data-testid="status"
            data-past={is_past.to_string()}>
            { render_play_button(host, words) }
            { render_step_buttons(host, words) }
            if is_past { { render_moment(pane, &marks) } } else {
                <span class="time-bar__clock" data-testid="clock"><TimeLabel host={host.clone()} {words} {is_precise} /></span>
            }
            <Slider pane={pane.clone()} marks={marks.clone()} />
            { render_timeline_switch(pane) }
            <div class="time-bar__state">
                <div class="time-bar__aside">
                    if is_past { { render_fork_button(pane) } }
                    // No picture shows an alarm, which stops all writes.
                    <p class={if health.alarm.is_some() && !is_past { "time-bar__alarm" } else { "unseen" }} data-testid="health-summary">{ summary }</p>
                </div>
                { render_skip_button(host, shown.skip_target, words) }
            </div>
            <div class="unseen"><Facts host={StableHost(host.clone())} {words} /></div>
        </div>
    }
}

fn render_moment(pane: &PanelProps, marks: &[Mark]) -> Html {
    let (when, mark) = describe_moment(pane, marks);
    let [.., state] = pane.words.player().time_states;
    html! { <span class="time-bar__moment" title={mark.map(str::to_owned)}><b>{ state }</b>{ " " }<span>{ mark.unwrap_or(&when) }</span></span> }
}

fn render_fork_button(pane: &PanelProps) -> Html {
    let strings = pane.words.player();
    // The button vanishes, so the prompt gets the focus.
    let onclick = on_click(&pane.host, |host| {
        host.fork();
        host.set_clock(PlaybackClock::play);
        focus::focus_prompt();
    });
    html! { <Button size={Size::Small} title={strings.later_is_kept} {onclick}>{ strings.continue_from_here }</Button> }
}

/// Renders the list of timelines, if a command in the past or a kept comparison has added one.
fn render_timeline_switch(pane: &PanelProps) -> Option<Html> {
    let (host, strings) = (pane.host.clone(), pane.words.player());
    let (names, current) = host.read(|session| {
        let names: Vec<String> = session.branch_names().map(str::to_owned).collect();
        (names.len() > 1).then(|| (names, session.branch_name().to_owned()))
    })?;
    let onchange = move |event: Event| {
        host.switch_branch(
            &event
                .target_unchecked_into::<web_sys::HtmlSelectElement>()
                .value(),
        );
    };
    let option = |(index, name): (usize, &String)| {
        let label = if index == 0 && name == "main" {
            strings.first_timeline
        } else {
            name
        };
        html! { <option value={name.clone()} selected={*name == current}>{ label }</option> }
    };
    Some(html! {
        <span class="time-bar__switch">
            <Field><select key={names.len()} aria-label={strings.timeline_choice} title={strings.later_is_kept} {onchange}>{ for names.iter().enumerate().map(option) }</select></Field>
        </span>
    })
}
