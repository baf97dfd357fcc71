//! One student's commands, below their row in the table. Selecting a command shows its output and the
//! cluster after it, on a host of its own, so that the teacher's session is untouched.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{i18n::FeatureStrings as _, share};
use lesson::Lesson;
use session::homework::{Homework, Review};
use ui_base::{assets, drawing::prose::render_prose, go, i18n::Strings, platform::route::Route};
use ui_cluster::cluster::{ClusterPicture, LessonOptions};
use ui_host::{
    PanelProps,
    follow::SharedSelection,
    host::{StableHost, links},
};
use ui_store::store::Store;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub homework: Homework,
}

struct Replayed {
    review: Review,
    lesson: Lesson,
    /// The link to each session, if it has one.
    links: Vec<Option<String>>,
}

async fn replay(Props { host, homework, .. }: Props) -> Option<Replayed> {
    let mut sessions = Vec::new();
    for script in &homework.scripts {
        sessions.push(links::replay_in_background(&host.0, script).await?);
    }
    let text = match homework.lesson_file() {
        Some(file) => assets::fetch_lesson_file(&file).await?,
        None => String::new(),
    };
    let lesson = homework.lesson_of(&sessions, &text)?;
    if lesson
        .puzzle()
        .is_some_and(|puzzle| !puzzle.clients.is_empty())
    {
        go::load_runner().await;
        go::is_loaded().then_some(())?;
    }
    let url = Route::current().settings().without_presentation().url();
    let mut links = Vec::new();
    for script in homework
        .scripts
        .iter()
        .filter(|_| lesson.puzzle().is_none())
    {
        let fragment = share::encode_fragment(script.as_bytes()).await;
        links.push(fragment.map(|fragment| format!("{url}#{fragment}")));
    }
    Some(Replayed {
        review: Review::new(sessions, &lesson),
        lesson,
        links,
    })
}

#[component]
pub(super) fn StudentReview(props: &Props) -> Html {
    let (words, strings) = (props.words, props.words.teaching());
    let (replayed, chosen) = (use_state(|| None), use_state_eq(|| usize::MAX));
    {
        let (props, replayed) = (props.clone(), replayed.setter());
        use_effect_with((), move |()| {
            spawn_local(async move { replayed.set(Some(replay(props).await)) });
        });
    }
    let review = replayed.as_ref().and_then(Option::as_ref);
    let current = review
        .and_then(|replayed| replayed.review.commands.len().checked_sub(1))
        .map(|last| last.min(*chosen));
    let result = use_memo(current, |current| {
        let (session, output) = review?.review.result((*current)?)?;
        Some((
            props.host.0.for_display(session),
            SharedSelection::default(),
            output.join("\n"),
        ))
    });
    let Some(Replayed {
        review,
        lesson,
        links,
    }) = review
    else {
        return html! { <p>{ if replayed.is_some() { strings.check_failed } else { words.sheet().pending } }</p> };
    };
    let Some((host, follow, output)) = (*result).clone() else {
        return html! { <p>{ strings.no_commands }</p> };
    };
    let link = current.and_then(|index| links.get(review.commands[index].session)?.as_ref());
    let row = |index: usize| {
        let (command, chosen) = (&review.commands[index], chosen.setter());
        let new_task = command
            .task
            .filter(|_| index == 0 || review.commands[index - 1].task != command.task);
        html! {
            <li>
                if let Some(step) = new_task.and_then(|step| lesson.steps.get(step)) { <b>{ words.course().your_turn }{ " · " }{ render_prose((words.labels.text)(&step.title)) }</b> }
                if command.follows_undo { <small>{ strings.went_back }</small> }
                <button type="button" lang="en" aria-pressed={(current == Some(index)).to_string()} onclick={move |_| chosen.set(index)}>{ &command.text }</button>
                if current == Some(index) && !output.is_empty() { <pre lang="en">{ &output }</pre> }
            </li>
        }
    };
    let pane = PanelProps {
        host,
        words,
        follow,
    };
    let staging = LessonOptions {
        moves: Some(Vec::new()),
        ..LessonOptions::with_clients(&lesson.clients, words)
    };
    html! {
        <div class="class-review" data-testid="class-review" role="group" aria-label={props.homework.student.clone()}>
            <div key="commands">
                <ol>{ for (0..review.commands.len()).map(row) }</ol>
                if let Some(link) = link { <a href={link.clone()} target="_blank" rel="noopener">{ strings.open_session }</a> }
            </div>
            <div key={current.unwrap_or(0)} class="picture-cards">
                <div class="panel picture"><ClusterPicture pane={pane.clone()} {staging} /></div>
                <div class="panel picture"><Store {pane} /></div>
            </div>
        </div>
    }
}
