//! The playground's console, with its controls, the scene's task and remarks on the present.

use yew::prelude::*;

use super::{details_menu::render_details_menu, go_editor, scenes};
use crate::views::{
    header::SessionItems,
    time_bar::{describe_undo, render_undo_buttons},
};
use ui_base::{
    components::{Button, MenuItem, Size, Target, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{announce::Announcement, browser},
};
use ui_features::{
    i18n::FeatureStrings as _,
    presentation,
    screens::lecture::{is_at_demonstration_start, is_at_end_of_lecture},
};
use ui_host::{
    PanelProps,
    host::{Host, Session, use_host_value},
};
use ui_terminal::terminal::{Console, Usage};
use units::Micros;

/// The time within which the last command of a scene has had all its effects.
const SCENE_SETTLE_TIME: Micros = Micros::from_ms(100);

/// Returns what the user should know that is no entry of the session.
fn describe_present(host: &Host, words: &Strings) -> String {
    let has_started_over =
        || host.scene().is_none() && !presentation::is_on() && host.has_just_started_over();
    let event = host
        .screen_error()
        .or_else(|| describe_undo(host, words))
        .or_else(|| is_at_end_of_lecture(host).then(|| words.lecture().end.to_owned()))
        .or_else(|| {
            host.has_returned_to_demonstration()
                .then(|| words.lecture().demo_returned.to_owned())
        })
        .or_else(|| has_started_over().then(|| words.scenes().started_over.to_owned()));
    let watchers = host.read(Session::watchers);
    let future_watch = watchers
        .all
        .iter()
        .find(|watcher| watcher.first > watchers.head + 1);
    let warning =
        future_watch.map(|watcher| (words.learn().future_watch)(watcher.first, watchers.head));
    event
        .into_iter()
        .chain(warning)
        .collect::<Vec<_>>()
        .join(words.voice.sentence_separator)
}

#[component]
pub(super) fn PlaygroundConsole(pane: &PanelProps) -> Html {
    let (host, words, strings) = (&pane.host, pane.words, pane.words.learn());
    // The notice is computed again below, because the language may have changed.
    let (session_id, scene, is_editing, ..) = use_host_value(host, move |host| {
        let history = (host.can_undo(), host.can_redo(), host.is_startup_complete());
        (
            host.session_id(),
            host.scene(),
            host.is_editor_open(),
            history,
            describe_present(host, words),
        )
    });
    let (is_workbench, is_guided) = use_host_value(host, |host| {
        (!host.is_learn_view(), host.read(Session::is_guided))
    });
    let is_demo_start = use_host_value(host, is_at_demonstration_start);
    let usage = if is_workbench || is_guided {
        Usage::Workbench
    } else {
        Usage::Playground
    };
    // An iframe keeps to the cluster of its page.
    let can_replace = !(is_guided || is_workbench && browser::is_in_iframe());
    let (scene, notice) = (
        scene.map(words.scenes().scene),
        describe_present(host, words),
    );
    let introduction = scene.zip(host.last_setup_time()).map(|([title, task], time)| {
        let text = html! { <div data-testid="scene-task"><b>{ title }</b><p>{ render_prose(task) }</p></div> };
        (time + SCENE_SETTLE_TIME, text)
    });
    let introduction = introduction.or_else(|| {
        is_demo_start.then(|| (Micros::ZERO, html! { <div data-testid="demonstration-start">{ words.lecture().demo_start }</div> }))
    });
    let start_over = scenes::reset_handler(host, None);
    let toggle_editor = {
        let host = host.clone();
        Callback::from(move |_| go_editor::set_open(&host, !is_editing))
    };
    let editor_host = host.clone();
    let open_editor = move |_| go_editor::set_open(&editor_host, true);
    let tools = html! {
        <>
            <h1 class="unseen">{ scene.map_or(strings.playground, |[title, _]| title) }</h1>
            if can_replace { { scenes::render_scenes_menu(pane) } }
            { render_details_menu(pane) }
            <span class="grow" />
            <span class="phone-only"><Button variant={Variant::Quiet} size={Size::Small} title={strings.run_go} onclick={open_editor}>{ "Go" }</Button></span>
            <span class="desktop-only">{ render_undo_buttons(host, words) }</span>
            if can_replace { <Button variant={Variant::Quiet} size={Size::Small} onclick={start_over}>{ strings.start_over }</Button> }
            <Announcement text={Some(notice.clone()).filter(|notice| !notice.is_empty()).or(scene.map(|[_, task]| task.replace('`', ""))).unwrap_or_default()} />
        </>
    };
    let last_choice = html! {
        <button type="button" class="chip" data-act="go-editor" title={strings.run_go} aria-expanded={is_editing.to_string()} onclick={&toggle_editor}>
            <span>{ "go" }</span>{ " " }<small>{ strings.go_note }</small>
        </button>
    };
    let menu_items = html! { <MenuItem is_checked={is_editing} target={Target::Close("shell-menu")} onclick={toggle_editor}>{ strings.go_editor }</MenuItem> };
    let last_menu_items = html! { <SessionItems host={host.clone()} {words} /> };
    let notice = html! { if !notice.is_empty() { <p class="console__notice" data-testid="playground-note">{ notice }</p> } };
    html! {
        <Console key={session_id} pane={pane.clone()} {usage} {tools} {menu_items} {last_menu_items} {introduction} {notice} {last_choice} />
    }
}
