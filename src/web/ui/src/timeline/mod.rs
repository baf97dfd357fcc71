//! The time axis below everything: what happened when, the playhead, what is planned.
//!
//! [`picture::picture`] is the drawing as a pure function; [`Timeline`] measures, keeps the span
//! that shows and the pointer's state. It is not drawn with every change of the session: its mover
//! decides, see [`look`].

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use yew::prelude::*;

use super::{
    Pane, browser,
    geometry::{
        Size,
        time::{Lane, lanes},
    },
    host::Session,
    i18n::Words,
    measure::use_size,
    motion::use_motion,
};
use session::view;

pub mod advance;
pub mod branches;
pub mod commands;
pub mod commits;
pub mod events;
pub mod faults;
pub mod leases;
pub mod list;
pub mod look;
pub mod mark;
pub mod picture;
pub mod plans;
pub mod playhead;
pub mod ruler;
pub mod terms;
pub mod tools;

use events::{AxisEvents, Drag};
use look::{Look, Refreshed, Shared};
use picture::{Picture, picture};

/// What is drawn before the panel is measured, and in tests.
pub const SIZE: Size = Size::new(1_200.0, 168.0);

/// A pane that compares equal whatever has happened to the session.
#[derive(Clone, Properties)]
pub struct Props {
    pub pane: Pane,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.pane.words == other.pane.words && self.pane.follow == other.pane.follow
    }
}

/// The lanes that hold something besides what every visit has.
fn used(view: &view::Timeline) -> Vec<Lane> {
    let all = [
        (Lane::Faults, !view.faults.is_empty()),
        (Lane::Leases, !view.leases.is_empty()),
        (Lane::Branches, view.branches.len() > 1),
    ];
    let used = all.into_iter().filter(|(_, holds)| *holds);
    used.map(|(lane, _)| lane).collect()
}

/// Tells the slider's value to those who listen. While time runs there are no numbers: each would
/// be news, and a screen reader that gets too much of it drops answers.
fn tell(slider: &NodeRef, look: &Look, runs: bool, words: &'static Words) {
    let Some(slider) = slider.cast::<web_sys::Element>() else {
        return;
    };
    let view = &look.view;
    if runs {
        let (term, revision) = (look.cluster.term.0.to_string(), look.cluster.revision);
        let spoken = (words.timeline.value_runs)(&term, revision);
        return browser::put_attribute(&slider, "aria-valuetext", &spoken);
    }
    let spoken = playhead::spoken(view.at, view.end, &look.cluster, words);
    drop(slider.set_attribute("aria-valuemin", &view.kept_from.as_ms().to_string()));
    drop(slider.set_attribute("aria-valuenow", &view.at.as_ms().to_string()));
    drop(slider.set_attribute("aria-valuemax", &view.end.as_ms().to_string()));
    drop(slider.set_attribute("aria-valuetext", &spoken));
}

/// The strip that scrubs: a slider over the ruler.
fn slider(events: &AxisEvents, slider: &NodeRef, words: &'static Words) -> Html {
    let (press, drag, key) = (events.clone(), events.clone(), events.clone());
    let release = events.drag.clone();
    html! {
        <div class="scrubber" ref={slider} role="slider" tabindex="0"
            aria-label={words.timeline.playhead} aria-valuemin="0" aria-valuenow="0"
            aria-valuemax="0" data-testid="playhead"
            onpointerdown={move |event: PointerEvent| press.press_ruler(&event)}
            onpointermove={move |event: PointerEvent| drag.drag(&event)}
            onlostpointercapture={move |_: PointerEvent| release.set(None)}
            onkeydown={move |event: KeyboardEvent| { key.key_on_slider(&event); }} />
    }
}

/// The lanes, to be panned, zoomed, clicked and walked.
fn axis(events: &AxisEvents, body: &NodeRef, drawn: Html, slider: Html) -> Html {
    let drawing = &events.drawing;
    let (press, drag) = (events.clone(), events.clone());
    let (wheel, click, key) = (events.clone(), events.clone(), events.clone());
    html! {
        // A click anywhere on it gives it the focus, and with that the wheel.
        <div class="axis-body" ref={body} tabindex="-1"
            onwheel={move |event: WheelEvent| wheel.wheel(&event)}>
            <div class="axis-layers" ref={drawing}
                onpointerdown={move |event: PointerEvent| press.press_lanes(&event)}
                onpointermove={move |event: PointerEvent| drag.drag(&event)}
                onclick={move |event: MouseEvent| { click.choose(event.target()); }}
                onkeydown={move |event: KeyboardEvent| key.key_on_mark(&event)}>
                { drawn }
            </div>
            { slider }
        </div>
    }
}

/// The time axis.
#[component]
pub fn Timeline(props: &Props) -> Html {
    let Pane {
        host,
        words,
        follow,
        ..
    } = &props.pane;
    let (body, drawing, strip) = (use_node_ref(), use_node_ref(), use_node_ref());
    let size = use_size(&body, SIZE);
    let look: Shared = (*use_memo((), |()| Shared::default())).clone();
    let drag = (*use_memo((), |()| Rc::<Cell<Option<Drag>>>::default())).clone();
    let anew = use_force_update();
    // Whether time ran when the slider told its value last.
    let told = use_mut_ref(|| false);
    let width = size.w;
    {
        let (host, look, words) = (host.clone(), look.clone(), *words);
        let (drawing, strip, anew) = (drawing.clone(), strip.clone(), anew.clone());
        // What was drawn anew stands at the edge.
        let placed = RefCell::new(None);
        use_motion(&props.pane.host, move |frame| {
            let found = look.borrow_mut().refresh(&host, width, frame);
            let look = look.borrow();
            let runs = host.clock().flows();
            if told.replace(runs) != runs || found != Refreshed::Nothing {
                tell(&strip, &look, runs, words);
            }
            if found == Refreshed::Marks {
                anew.force_update();
            }
            let end = host.read(Session::end);
            let placed = &mut placed.borrow_mut();
            advance::advance(&drawing, &look, frame, end, width, placed);
        });
    }
    let renaming = use_state_eq(|| None::<usize>);
    list::use_renaming(*renaming);
    let rename = renaming.setter();
    let events = AxisEvents {
        host: host.clone(),
        look: look.clone(),
        follow: follow.clone(),
        drag,
        drawing: drawing.clone(),
        width,
        rename: Callback::from(move |branch| rename.set(branch)),
        redraw: Callback::from(move |()| anew.force_update()),
    };
    let look = look.borrow();
    let lanes = lanes(size.h, &used(&look.view));
    let shown = Picture {
        view: &look.view,
        members: &look.cluster.members,
        lens: look.lens,
        width,
        lanes: &lanes,
        thread: &follow.thread,
        words,
    };
    html! {
        <section class="panel timeline" aria-label={words.timeline.region}
            data-testid="timeline">
            <h2 class="heard">{ words.timeline.region }</h2>
            { tools::column(&events, &lanes, words) }
            { axis(&events, &body, picture(&shown), slider(&events, &strip, words)) }
            { list::list(&events, *renaming, words) }
        </section>
    }
}
