//! The playground's console, with the scene's task and remarks on the present.

use yew::prelude::*;

use super::scenes::render_setup_button;
use crate::views::time_bar::describe_undo;
use ui_base::{
    components::{Button, Size, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::announce::Announcement,
};
use ui_features::{i18n::FeatureStrings as _, presentation};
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
    let has_started_over = || {
        host.last_setup_time().is_none() && !presentation::is_on() && host.has_just_started_over()
    };
    let event = host
        .screen_error()
        .or_else(|| describe_undo(host, words))
        .or_else(|| has_started_over().then(|| words.scenes().started_over.to_owned()));
    let watchers = host.read(Session::watchers);
    let future_watch = watchers
        .all
        .iter()
        .find(|watcher| watcher.first > watchers.head + 1);
    // While all members are down, the store lacks the writes that are only in their logs.
    let future_watch = future_watch.filter(|_| host.cluster().leader.is_some());
    let warning =
        future_watch.map(|watcher| (words.learn().future_watch)(watcher.first, watchers.head));
    event
        .into_iter()
        .chain(warning)
        .collect::<Vec<_>>()
        .join(words.voice.sentence_separator)
}

fn render_detour_notice(pane: &PanelProps, branch: String) -> Html {
    let (host, strings) = (pane.host.clone(), pane.words.demonstration());
    html! {
        <p class="console__notice" data-testid="playground-note">
            { strings.detour_kept }
            <Button variant={Variant::Quiet} size={Size::Small} onclick={move |_| host.switch_branch(&branch)}>{ strings.show_detour }</Button>
        </p>
    }
}

#[component]
pub(super) fn PlaygroundConsole(pane: &PanelProps) -> Html {
    let (host, words, strings) = (&pane.host, pane.words, pane.words.learn());
    // The notice is computed again below, because the language may have changed.
    let (session_id, scene, _) = use_host_value(host, move |host| {
        let notice = describe_present(host, words);
        (host.session_id(), host.scene(), notice)
    });
    let has_named_shells = use_host_value(host, |host| {
        host.has_named_shells() || host.read(Session::is_guided)
    });
    let detour = use_host_value(host, Host::left_detour);
    let usage = if has_named_shells {
        Usage::NamedShells
    } else {
        Usage::Playground
    };
    let (scene, notice) = (
        scene.map(words.scenes().scene),
        describe_present(host, words),
    );
    let introduction = scene.zip(host.last_setup_time()).map(|([title, task], time)| {
        let text = html! { <div data-testid="scene-task"><b>{ title }</b><p>{ render_prose(task) }</p>{ render_setup_button(pane) }</div> };
        (time + SCENE_SETTLE_TIME, text)
    });
    let announcement = Some(notice.clone())
        .filter(|notice| !notice.is_empty())
        .or(scene.map(|[_, task]| task.replace('`', "")));
    let notice = html! { if !notice.is_empty() { <p class="console__notice" data-testid="playground-note">{ notice }</p> } else { { detour.map(|name| render_detour_notice(pane, name)) } } };
    html! {
        <>
            <h1 key="title" class="unseen">{ scene.map_or(strings.playground, |[title, _]| title) }</h1>
            <Console key={session_id} pane={pane.clone()} {usage} {introduction} {notice} />
            <Announcement key="announcement" text={announcement.unwrap_or_default()} />
        </>
    }
}
