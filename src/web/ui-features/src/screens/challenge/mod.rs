//! Renders challenges, in which the user repairs a cluster against the clock: the instructions, the
//! help, the timer, and the result after submitting.

mod actions;
mod attempt;

use yew::prelude::*;

use super::{
    frame::{Context, Frame},
    library, navigation,
    saved_progress::SavedProgress,
};
use crate::{
    guide::{Foot, render_tool},
    i18n::FeatureStrings as _,
    sheet::Exercise,
    time_label::TimeLabel,
};
use actions::{Attempt, ChallengeAction, Controller, use_controller};
pub(super) use actions::{is_from_puzzles, prepare};
use session::{
    sheet::Sheet,
    task::{START_TIME, Task, TaskKind, TaskResult},
};
use ui_base::{
    command::frame::GuideKind,
    components::{Button, GoalState, ListRow, Notice, Shown, Size, Variant, goal_mark},
    drawing::{
        formatting::format_minutes_seconds,
        icon::{Glyph, icon},
        prose::{render_prose, strip_markup},
    },
    i18n::Strings,
    platform::{announce::Announcement, route::Screen},
};
use ui_host::host::{Session, StableHost};

/// Renders a button for each kind of challenge. Clicking one starts a random challenge of that
/// kind.
pub(super) fn render_challenge_list(context: &Context, done: &SavedProgress) -> Html {
    let strings = context.words.task();
    let row = |kind: TaskKind| {
        let minutes = Task { kind, seed: 0 }.time_limit_minutes();
        let solved = done.stored_step_count(&actions::solved_progress_key(kind)) > 0;
        html! {
            <ListRow key={kind.name()} test_id={format!("task-{}", kind.name())} onclick={opens_random(context, kind)}
                lead={goal_mark(if solved { GoalState::Met } else { GoalState::Open })} note={(strings.minutes)(minutes)}>
                { (context.words.labels.text)(&kind.title().to_model()) }
                if solved { <span class="unseen">{ context.words.lesson().done }</span> }
            </ListRow>
        }
    };
    html! { <ul class="list">{ for TaskKind::ALL.map(row) }</ul> }
}

/// Renders a button that starts the challenge on a lesson's topic, or returns `None` if there is no
/// such challenge.
pub(super) fn render_related_challenge_link(context: &Context, lesson: &str) -> Option<Html> {
    let mut kinds = TaskKind::ALL.into_iter();
    let kind = kinds.find(|kind| kind.lesson_name() == lesson)?;
    Some(html! {
        <p class="besides">
            <Button test_id="without-help" onclick={opens_random(context, kind)}>
                { icon(Glyph::Clock) }{ context.words.task().heading }
            </Button>
        </p>
    })
}

pub(super) fn random_screen(kind: TaskKind) -> Screen {
    Screen::Challenge(actions::with_random_seed(kind).to_string())
}

fn opens_random(context: &Context, kind: TaskKind) -> Callback<MouseEvent> {
    let host = context.host.0.clone();
    Callback::from(move |_| {
        navigation::open(&host, random_screen(kind));
    })
}

/// Everything that the parts of a challenge are rendered from.
struct Challenge<'a> {
    context: &'a Context,
    words: &'static Strings,
    attempt: Attempt,
    controller: Controller,
}

impl<'a> Challenge<'a> {
    fn new(context: &'a Context, controller: Controller) -> Self {
        Self {
            context,
            words: context.words,
            attempt: controller.attempt(),
            controller,
        }
    }
}

/// The active session's challenge: its title, instructions, result if submitted, and footer.
#[component]
pub(super) fn ChallengeScreen(context: &Context) -> Html {
    let view = &Challenge::new(context, use_controller(context));
    let Some(task) = context.host.0.read(Session::task) else {
        return Html::default();
    };
    let frame = Frame {
        title: view.words.catalog().challenges,
        beside_cluster: Some(GuideKind::Challenge),
        ..Frame::default()
    };
    frame.render(context, html! {
        <>
            <div class="lesson-body guide__body task" data-testid="task">
                <Shown name="challenge" />
                <h2 class="text-title" tabindex="-1">{ (view.words.labels.text)(&task.kind.title().to_model()) }</h2>
                { render_instructions(view, task) }
                { render_help(view, task) }
                if let Some(result) = &view.attempt.result {
                    { render_result(view, task, result, render_result_actions(view, task)) }
                }
            </div>
            { render_footer(view, task) }
        </>
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct SheetProps {
    pub context: Context,
    pub sheet: Sheet,
}

/// A lab sheet that contains a challenge. Unlike a standalone challenge, it offers no help and no solution.
#[component]
pub(super) fn ChallengeInSheet(SheetProps { context, sheet }: &SheetProps) -> Html {
    let view = &Challenge::new(context, use_controller(context));
    let (host, sheet) = (context.host.0.clone(), *sheet);
    let task = host.read(Session::task);
    let (told, foot) = task.map_or_else(Default::default, |task| {
        let again = html! {
            <p class="besides">{ render_action_button(view, view.words.task().try_again, ChallengeAction::Retry) }</p>
        };
        let result = view.attempt.result.as_ref().map(|result| render_result(view, task, result, again));
        (html! { <>{ render_instructions(view, task) }{ for result }</> }, render_footer(view, task))
    });
    let open = move |task: Task| {
        let session_host = host.clone();
        navigation::spawn_opening(
            &host,
            true,
            Box::pin(async move {
                actions::open_session(&session_host, task).await?;
                Ok(Some(Screen::Sheet(sheet.name().to_string())))
            }),
        );
    };
    html! {
        <Exercise key={sheet.name()} next_student={super::NEXT_STUDENT} {sheet} words={view.words} host={context.host.clone()}
            {task} handed={view.attempt.result.as_ref().and(view.controller.new_result.borrow().clone())} {told} {foot} {open} />
    }
}

/// Renders the goal of a challenge and the rules by which it is graded.
fn render_instructions(view: &Challenge<'_>, task: Task) -> Html {
    html! {
        <>
            <p class="wanted">{ render_prose((view.words.labels.text)(&task.statement().to_model())) }</p>
            <p class="aside text-caption">{ view.words.task().rules }</p>
        </>
    }
}

/// Renders the hint and the link to the related lesson.
fn render_help(view: &Challenge<'_>, task: Task) -> Option<Html> {
    let lesson = library::summary(task.kind.lesson_name())?;
    let (words, shows_hint) = (view.words, view.attempt.panel.shows_hint);
    let hint = (words.task().hint)(task.kind);
    let title = (words.task().related_lesson)((words.labels.text)(&lesson.title));
    let screen = Screen::lesson(&lesson.name, None);
    Some(html! {
        <div class="stack challenge-help">
            <p class="inline">
                <Button size={Size::Small} icon={Glyph::Hint} is_expanded={shows_hint}
                    onclick={view.controller.on_click(ChallengeAction::ToggleHint)}>{ words.lesson().hint }</Button>
                { navigation::render_link(&view.context.host.0, screen, "accent", title.into()) }
            </p>
            if shows_hint { <Notice>{ render_prose(hint) }<Announcement first={true} text={strip_markup(hint)} /></Notice> }
        </div>
    })
}

/// Renders the challenge's footer: the leave button, the timer and the submit button.
fn render_footer(view: &Challenge<'_>, task: Task) -> Html {
    let strings = view.words.task();
    let StableHost(host) = &view.context.host;
    // Once the challenge is solved, only the time in the result counts.
    let is_open = view
        .attempt
        .result
        .as_ref()
        .is_none_or(|verdict| !verdict.solved);
    let foot = Foot {
        main: html! {
            <Button variant={Variant::Primary} size={Size::Large} onclick={view.controller.on_click(ChallengeAction::Submit)}>{ strings.submit }</Button>
        },
        tools: render_tool(strings.leave, Some(view.context.leaves_activity())),
        time: html! {
            if is_open {
                <span class="challenge-timer" role="timer" aria-label={strings.time}>
                    <TimeLabel host={host.clone()} words={view.words} start={START_TIME} />
                    <small class="text-caption">{ (strings.limit)(task.time_limit_minutes()) }</small>
                </span>
            }
        },
        ..Foot::default()
    };
    html! { <div class="guide__bar challenge-foot">{ foot.render() }</div> }
}

/// Renders the result of a submitted challenge: whether it is solved, the time taken, unmet goals
/// and damage done, followed by `actions`.
fn render_result(view: &Challenge<'_>, task: Task, verdict: &TaskResult, actions: Html) -> Html {
    let strings = view.words.task();
    let solved = (strings.solved)(verdict.solved);
    let took = (strings.took)(
        &format_minutes_seconds(verdict.taken),
        task.time_limit_minutes(),
        verdict.in_time,
    );
    let unmet_goals: Vec<String> = verdict
        .open
        .iter()
        .map(|text| (view.words.labels.text)(&text.to_model()).to_owned())
        .collect();
    let harm = verdict.harm.iter();
    let harm: Vec<String> = harm
        .map(|harm| view.words.language.localize(harm))
        .collect();
    let list = |title: &'static str, rows: &[String]| {
        let row = |row: &String| html! { <li>{ render_prose(row) }</li> };
        (!rows.is_empty()).then(|| {
            html! { <><h4>{ title }</h4><ul>{ for rows.iter().map(row) }</ul></> }
        })
    };
    let announcement = [&[solved.to_owned(), took.clone()][..], &unmet_goals, &harm].concat();
    let announcement = announcement
        .join(view.words.voice.full_stop)
        .replace('`', "");
    html! {
        <section class="judged" data-solved={verdict.solved.to_string()} data-testid="verdict">
            <Announcement first={true} text={announcement} />
            <h3 tabindex="-1">
                if verdict.solved { { icon(Glyph::Check) } }
                { solved }
            </h3>
            <p>{ took }</p>
            { for list(strings.remaining_problems, &unmet_goals) }
            { for list(strings.damage, &harm) }
            if verdict.solved && view.attempt.gave_up { <p>{ strings.solution_viewed }</p> }
            if verdict.solved && harm.is_empty() { <p>{ strings.no_damage }</p> }
            { actions }
        </section>
    }
}

fn render_action_button(
    view: &Challenge<'_>,
    label: &'static str,
    action: ChallengeAction,
) -> Html {
    html! { <Button size={Size::Small} onclick={view.controller.on_click(action)}>{ label }</Button> }
}

/// Renders the buttons below a challenge result, such as retry, share and show the solution.
fn render_result_actions(view: &Challenge<'_>, task: Task) -> Html {
    let strings = view.words.task();
    let button =
        |label: &'static str, action: ChallengeAction| render_action_button(view, label, action);
    html! {
        <>
            <p class="besides">
                { button(strings.try_again, ChallengeAction::Retry) }
                <Button size={Size::Small} onclick={opens_random(view.context, task.kind)}>{ strings.new_variant }</Button>
                { button(strings.share_task, ChallengeAction::ShareChallenge) }
                { button(strings.share_result, ChallengeAction::ShareResult) }
            </p>
            <p class="aside" role="status" aria-live="off">{ render_copy_status(view) }</p>
            if view.attempt.gave_up || view.attempt.result.as_ref().is_some_and(|verdict| verdict.solved) {
                <details open={view.attempt.gave_up}>
                    <summary>{ strings.solution }</summary>
                    if task.kind == TaskKind::Backup { <p class="text-caption">{ strings.exam_shortcut }</p> }
                    <pre lang="en" tabindex="-1">{ for task.solution().iter().map(|line| html! { <code>{ line }{ "\n" }</code> }) }</pre>
                </details>
            } else {
                { button(strings.give_up, ChallengeAction::GiveUp) }
            }
        </>
    }
}

/// Renders whether copying a link succeeded. Empty until the user has tried.
fn render_copy_status(view: &Challenge<'_>) -> Html {
    let text = view
        .attempt
        .panel
        .is_link_copied
        .map(|copied| match copied {
            true => (view.words.share().copied)(false),
            false => view.words.task().not_copied,
        });
    ui_base::platform::announce::render_text_and_read_aloud(text.unwrap_or_default())
}

/// Returns each kind of challenge with a random seed, and whether that kind has been solved.
pub(crate) fn random_challenges() -> impl Iterator<Item = (Task, bool)> {
    let progress = SavedProgress::load();
    TaskKind::ALL.into_iter().map(move |kind| {
        (
            actions::with_random_seed(kind),
            progress.stored_step_count(&actions::solved_progress_key(kind)) > 0,
        )
    })
}
