//! The player of a demonstration (`style/demonstration.css`). It takes the place of the time bar, and shows that
//! only while the viewer is trying something.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::go_editor;
use crate::views::time_bar::{Facts, TimeBar, render_undo_buttons};
use session::{Input, model::EntryContent, play::StepText};
use ui_base::{
    components::{Button, IconButton, Size, Variant},
    drawing::{
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
    i18n::Strings,
    platform::announce::Announcement,
};
use ui_features::{
    i18n::FeatureStrings as _,
    presentation::Direction,
    screens::lecture::{self, turn_page},
};
use ui_host::{
    PanelProps,
    host::{DemonstrationStatus, GuideControls, Host, StableHost, use_host_value},
};

/// Returns the caption, or else what the step does. Code is between backticks.
fn describe(status: &DemonstrationStatus, words: &Strings) -> String {
    let strings = words.demonstration();
    match &status.text {
        StepText::Caption(caption) => caption.text.to_string(),
        StepText::Entry(EntryContent::Output(output)) => {
            let first_line = output.command.text.lines().next().unwrap_or_default();
            format!("`{}`", first_line.replace('`', "'"))
        }
        StepText::Entry(content) => words.language.sentence_of(content).unwrap_or_default(),
        StepText::Stop => strings.stop.to_owned(),
        StepText::None if status.step == 0 => strings.invitation.to_owned(),
        StepText::None => String::new(),
    }
}

/// At either end, a press of the clicker has no handler here, so a lecture goes on to its next part.
fn clicker_controls(host: &Host, status: Option<&DemonstrationStatus>) -> GuideControls {
    let handler = |is_enabled: bool, act: fn(&Host, usize)| {
        let (host, step) = (host.clone(), status.map_or(0, |status| status.step));
        is_enabled.then(|| Callback::from(move |()| act(&host, step)))
    };
    let (on_next_slide, on_previous_slide) = match status {
        None => (Some(Callback::noop()), Some(Callback::noop())),
        Some(status) if status.is_away => (
            handler(true, |host, _| host.next_demonstration_step()),
            handler(true, |host, step| {
                if !(host.undo() && host.can_undo()) {
                    host.show_demonstration_step(step);
                }
            }),
        ),
        Some(status) => (
            handler(
                status.step < status.last_step || status.is_playing,
                |host, _| host.next_demonstration_step(),
            ),
            handler(status.step > 0, |host, step| {
                host.show_demonstration_step(step - 1);
            }),
        ),
    };
    GuideControls {
        on_next_slide,
        on_previous_slide,
        ..GuideControls::default()
    }
}

fn has_go_program(host: &Host) -> bool {
    let is_program = |input: &Input| matches!(input, Input::File { path, .. } if path.rsplit('.').next() == Some("go"));
    (host.demonstration()).is_some_and(|recording| recording.recorded().inputs().any(is_program))
}

/// Renders *Back*, the position and *Next*. The buttons keep their elements, and so the keyboard focus.
fn render_buttons(pane: &PanelProps, status: &DemonstrationStatus) -> Html {
    let (host, strings) = (&pane.host, pane.words.demonstration());
    let press = |direction| {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| _ = turn_page(&host, direction))
    };
    let (has_earlier_part, has_later_part) = lecture::neighbors().unwrap_or_default();
    let is_at_end =
        status.step == status.last_step && !(status.is_away || status.is_playing || has_later_part);
    let (label, onclick) = match status.step {
        _ if status.is_away => (
            strings.resume,
            on_click(host, Host::next_demonstration_step),
        ),
        _ if is_at_end => (
            strings.again,
            on_click(host, |host| host.show_demonstration_step(0)),
        ),
        _ if status.asks && status.step < status.last_step => {
            (strings.find_out, press(Direction::Forward))
        }
        0 => (strings.start, press(Direction::Forward)),
        _ => (strings.next, press(Direction::Forward)),
    };
    let can_go_back = status.step > 0 || has_earlier_part;
    html! {
        <>
            <span class="demonstration__back">
                if status.is_away { { render_undo_buttons(host, pane.words) } } else {
                    <Button icon={Glyph::Left} size={Size::Large} act="demo-back" is_unavailable={!can_go_back}
                        onclick={can_go_back.then(|| press(Direction::Backward))}>{ strings.back }</Button>
                }
            </span>
            <span class="demonstration__position" data-testid="demo-position">{ (strings.position)(status.step, status.last_step) }</span>
            <span class="demonstration__next">
                <Button variant={if is_at_end { Variant::Normal } else { Variant::Primary }} size={Size::Large} act="demo-next" {onclick}>
                    { label }if !(status.is_away || is_at_end) { { icon(Glyph::Right) } }
                </Button>
            </span>
        </>
    }
}

fn on_click(host: &Host, act: fn(&Host)) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| act(&host))
}

#[component]
pub(crate) fn Player(pane: &PanelProps) -> Html {
    let (host, words, strings) = (&pane.host, pane.words, pane.words.demonstration());
    let (session_id, status, ..) = use_host_value(host, |host| {
        (
            host.session_id(),
            host.demonstration_status(),
            host.can_undo(),
            host.can_redo(),
        )
    });
    let has_program = *use_memo((session_id, status.is_some()), |_| has_go_program(host));
    let loading_host = host.clone();
    use_effect_with((session_id, status.is_some()), move |(_, is_loaded)| {
        if !is_loaded && loading_host.has_demonstration() {
            spawn_local(async move { loading_host.load_demonstration().await });
        }
    });
    let text = status.as_ref().map_or_else(
        || strings.loading.to_owned(),
        |status| describe(status, words),
    );
    let is = |test: fn(&DemonstrationStatus) -> bool| {
        status.as_ref().is_some_and(test).then_some("true")
    };
    let announcement = status.as_ref().map(|status| {
        format!(
            "{} {}",
            (strings.position)(status.step, status.last_step),
            strip_markup(&text)
        )
    });
    html! {
        <section class="demonstration" aria-label={strings.region} data-testid="demonstration" data-asks={is(|status| status.asks)}
            data-playing={is(|status| status.is_playing)} data-away={is(|status| status.is_away)}>
            <div class="demonstration__main">
                if is(|status| status.is_away).is_some() {
                    <TimeBar pane={pane.clone()} />
                } else {
                    <p key={text.clone()} class="demonstration__caption" data-testid="demo-caption" tabindex="0"><span>{ render_prose(&text) }</span></p>
                    <div hidden=true><Facts host={StableHost(host.clone())} {words} /></div>
                }
            </div>
            { status.as_ref().map(|status| render_buttons(pane, status)) }
            <span class="demonstration__tools">
                if has_program {
                    <Button variant={Variant::Quiet} act="demo-go" title={words.learn().run_go}
                        onclick={on_click(host, |host| go_editor::set_open(host, !host.is_editor_open()))}>{ "Go" }</Button>
                }
                if lecture::neighbors().is_none() && !ui_base::platform::browser::is_in_iframe() {
                    <span class="demonstration__leave" inert={!host.can_leave_demonstration()}>
                        <IconButton icon={Glyph::Cross} label={strings.leave} act="demo-leave" onclick={on_click(host, Host::leave_demonstration)} />
                    </span>
                }
            </span>
            { clicker_controls(host, status.as_ref()).render(host) }
            <Announcement text={announcement.unwrap_or_default()} />
        </section>
    }
}
