//! The playground's time bar: undo, playback, the rewind slider and the time label. On a phone, it also
//! chooses which picture is shown.

use yew::prelude::*;

use super::{
    on_click, render_clock,
    slider::{Slider, describe_moment},
    undo::render_undo_buttons,
};
use crate::{
    i18n::LayoutStrings as _,
    views::{
        marks::{Kind, Mark, find_command_marks},
        status::render_unseen_facts,
    },
};
use lesson::Picture;
use ui_base::{
    components::{Button, Segmented, Size, Variant},
    drawing::icon::Glyph,
    platform::route::Mode,
};
use ui_features::i18n::FeatureStrings as _;
use ui_host::{
    PanelProps,
    host::{Host, PlaybackClock, Seek, Session, Speed},
};

const PICTURES: [Picture; 2] = [Picture::Store, Picture::Cluster];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) pane: PanelProps,
    /// Opens the Workbench. `None` in presentation mode, which has no Workbench.
    pub(crate) on_workbench: Option<Callback<MouseEvent>>,
}

#[component]
pub(crate) fn PlaygroundTimeBar(Props { pane, on_workbench }: &Props) -> Html {
    let (host, words) = (&pane.host, pane.words);
    let clock_host = host.clone();
    use_effect_with((), move |()| {
        clock_host.set_pauses_for_typing(true);
        move || {
            clock_host.set_pauses_for_typing(false);
            // The other tabs have no speed menu.
            if clock_host.mode() == Mode::Learn {
                clock_host.set_clock(|clock| clock.speed = Speed::REAL_TIME);
            }
        }
    });
    let marks = use_memo(
        (
            host.session_id(),
            host.read(Session::progress_digest),
            host.navigation_count(),
            words.player().now,
        ),
        |_| find_command_marks(host, words),
    );
    let (picture, on_picture) = use_phone_picture(host, &marks);
    let (cluster, health) = (host.cluster(), host.read(Session::health));
    let is_past = host.read(Session::is_in_past);
    let summary = (words.status().cluster)(&health, &|index| cluster.member_name(index).to_owned());
    html! {
        <div class="time-bar time-bar--playground" role="region" aria-label={words.bar.time} data-testid="status"
            data-past={is_past.to_string()} data-shows={PICTURES[picture].as_str()}>
            <span class="phone-only">
                <Segmented label={words.pictures().tabs} selected={picture} onselect={on_picture}
                    options={Vec::from(PICTURES.map(|picture| (words.pictures().title)(picture).to_owned()))} />
            </span>
            { render_undo_buttons(host, words) }
            if let Some(onclick) = on_workbench.clone() {
                <span class="time-bar__view"><Button act="workbench" title={words.learn().workbench_help} {onclick}>{ words.learn().workbench }</Button></span>
            }
            <span class="time-bar__play">{ render_play_button(pane) }</span>
            <Slider pane={pane.clone()} marks={marks.clone()} />
            { render_timeline_switch(pane) }
            <div class="time-bar__state">
                if is_past { { render_past(pane, &marks) } } else { { render_clock(host, words, false) } }
                <p class="unseen">{ summary }</p>
                { render_unseen_facts(&cluster, &health, words) }
            </div>
        </div>
    }
}

/// Returns the index in `PICTURES` of the one that a phone shows, and a callback that chooses another until
/// the next input. Otherwise, the picture follows the latest write or fault.
#[hook]
fn use_phone_picture(host: &Host, marks: &[Mark]) -> (usize, Callback<usize>) {
    let chosen = use_state_eq(|| None);
    let moment = (host.session_id(), host.input_count());
    let latest = marks
        .iter()
        .rfind(|mark| mark.time <= host.now() && mark.kind != Kind::Election);
    let picture = match *chosen {
        Some((at, picture)) if at == moment => picture,
        _ => usize::from(latest.is_some_and(|mark| mark.kind == Kind::Fault)),
    };
    let on_choose = Callback::from(move |picture| chosen.set(Some((moment, picture))));
    (picture, on_choose)
}

fn render_play_button(pane: &PanelProps) -> Html {
    let (host, strings) = (&pane.host, pane.words.learn());
    let (label, icon, onclick) = match host.clock().playing {
        true => (
            strings.pause,
            Glyph::Pause,
            on_click(host, |host| host.set_clock(PlaybackClock::pause)),
        ),
        false => (
            strings.play,
            Glyph::Play,
            on_click(host, |host| host.set_clock(PlaybackClock::play)),
        ),
    };
    html! { <Button variant={Variant::Quiet} {icon} {onclick}><span>{ label }</span></Button> }
}

fn render_past(pane: &PanelProps, marks: &[Mark]) -> Html {
    let (host, strings) = (&pane.host, pane.words.player());
    let fork = on_click(host, |host| {
        host.fork();
        host.set_clock(PlaybackClock::play);
    });
    html! {
        <>
            <b class="time-bar__moment">{ describe_moment(pane, marks) }</b>
            <Button size={Size::Small} title={strings.later_is_kept} onclick={fork}>{ strings.continue_from_here }</Button>
            <Button size={Size::Small} variant={Variant::Primary} onclick={on_click(host, |host| host.seek(Seek::Now))}>
                { strings.back_to_now }
            </Button>
        </>
    }
}

/// Renders the button that leads to the history that a command in the past has replaced.
fn render_timeline_switch(pane: &PanelProps) -> Option<Html> {
    let (host, strings) = (pane.host.clone(), pane.words.player());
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
        <span class="time-bar__switch">
            <Button variant={Variant::Quiet} title={strings.later_is_kept} onclick={move |_| host.switch_branch(&previous)}>{ label }</Button>
        </span>
    })
}
