//! The page's frame: it listens to the host and lays out the panes.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    Pane,
    bar::Bar,
    browser,
    checks::Rules,
    follow::{Follow, FollowStep, Thing, Trail},
    frame::use_frame,
    host::{Host, Session, use_part},
    i18n::Words,
    inspector::Inspector,
    kept,
    learn::Learn,
    lesson::LessonPanel,
    log::Log,
    outside,
    places::{Place, places},
    prefs::Prefs,
    seams::{Seam, seam},
    share::{Offline, notice},
    shortcuts::use_shortcuts,
    stage::Stage,
    status::status,
    terminal::Terminal,
    thread::thread,
    timeline::Timeline,
    voice,
};
use session::PaneData;

/// What the page is given.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub host: Host,
    /// The choices it opens with.
    pub prefs: Prefs,
}

/// The whole page.
#[component]
pub fn App(props: &Props) -> Html {
    let host = use_part(&props.host, PaneData::Whole);
    use_effect_with(props.host.clone(), Host::wake);
    let prefs = use_state(|| props.prefs);
    use_effect_with(*prefs, |prefs| prefs.show());
    let choose = {
        let prefs = prefs.clone();
        Callback::from(move |next: Prefs| {
            next.store();
            prefs.set(next);
        })
    };
    let is_learn = use_state_eq(|| browser::parameter("mode").as_deref() == Some("learn"));
    let follow = use_follow(&host);
    use_shortcuts(&host, &follow, !prefs.keys_off);
    use_offer(&host);
    let words = prefs.language.words();
    let frame = use_frame(words);
    let shown = frame.panels.shown(frame.shape);
    let list: Vec<&str> = shown.iter().map(|place| place.word()).collect();
    let large = frame.panels.chosen.filter(|_| frame.panels.large);
    let [covers, lecture] = [large.is_some(), frame.panels.lecture].map(|yes| yes.to_string());
    let pane = |host: &Host| Pane {
        host: host.clone(),
        words,
        follow: follow.clone(),
        room: frame.panels.lecture,
    };
    // The others hear for themselves when there is something new to draw.
    let (pane, own) = (pane(&host), pane(&props.host));
    if *is_learn {
        let learn = Learn {
            pane: &pane,
            stable_pane: &own,
            prefs: *prefs,
            on_prefs: choose,
            on_workbench: Callback::from(move |_| {
                browser::change_parameter("mode", "workbench");
                is_learn.set(false);
            }),
            notices: notices(&host, &props.host, words),
        };
        return learn.playground();
    }
    html! {
        <div class="app" data-shape={frame.shape.word()} data-shown={list.join(" ")}
            data-large={covers} data-lecture={lecture} onclick={frame.reveal.clone()}>
            <Bar host={props.host.clone()} {words} prefs={*prefs} {choose} />
            { status(&host, words) }{ notices(&host, &props.host, words) }
            if host.whole() { <Rules ..own.clone() /><Offline {words} /> }
            <main ondblclick={frame.enlarge.clone()}>
                <LessonPanel ..pane.clone() />
                if shown.contains(&Place::Lesson) { { seam(&frame.seams, Seam::Lesson) } }
                <section class="panel cluster" aria-label={words.app.cluster}
                    data-testid="stage">
                    <Stage ..own.clone() />
                    <Log ..own.clone() />
                </section>
                { seam(&frame.seams, Seam::Side) }
                <div class="side">
                    <Terminal key={host.visit()} ..own.clone() />
                    { seam(&frame.seams, Seam::Split) }
                    if host.whole() {
                        <Inspector ..own.clone() />
                    } else {
                        <section class="panel inspector" />
                    }
                    if !shown.contains(&Place::Inspector) { { thread(&pane) } }
                </div>
            </main>
            { seam(&frame.seams, Seam::Axis) }
            if host.whole() {
                <Timeline {pane} />
            } else {
                <section class="panel timeline" />
            }
            <div class="foot">
                { places(&shown, large, &frame.choose, words) }
                <footer>{ words.app.footer }</footer>
            </div>
        </div>
    }
}

/// The live regions, and notices about stored sessions and external clients.
fn notices(host: &Host, own: &Host, words: &'static Words) -> Html {
    html! {
        <>
            { voice::voice(own, words) }
            { notice(host, words) }{ kept::notice(host, words) }
            if host.speaks_of_programs() { { outside::notice(host, words) } }
        </>
    }
}

/// An offer gets the focus when it comes.
#[hook]
fn use_offer(host: &Host) {
    use_effect_with(host.offer().is_some(), |offered| {
        if *offered {
            browser::focus_id("offer");
        }
    });
}

/// What is followed, and the ways to change it.
#[hook]
fn use_follow(host: &Host) -> Follow {
    let trail = use_reducer_eq(Trail::default);
    let member = use_state_eq(|| None::<usize>);
    let (choose, walk) = {
        let (chosen, walked) = (trail.dispatcher(), trail.dispatcher());
        let choose = use_callback((), move |next: Thing, ()| {
            chosen.dispatch(FollowStep::To(next));
        });
        (
            choose,
            use_callback((), move |step: FollowStep, ()| walked.dispatch(step)),
        )
    };
    let thing = trail.thing();
    let look_at = {
        let member = member.setter();
        use_callback((), move |next: Option<usize>, ()| member.set(next))
    };
    let thread = Rc::new(host.read(|session| session.thread(&thing)));
    Follow {
        back: trail.beside(&FollowStep::Back),
        forward: trail.beside(&FollowStep::Forward),
        walk,
        thing,
        thread,
        member: member.unwrap_or_else(|| host.read(Session::informed)),
        choose,
        look_at,
    }
}
