//! Renders challenges, which the user solves without help: the instructions, the timer, and the
//! result after submitting.

mod actions;
mod clock;

pub(super) use actions::ChallengeAction;

use yew::prelude::*;

use super::{actions::LessonAction, panel::Props};
use crate::sheet::Exercise;
use clock::{ChallengeTimer, format_minutes_seconds};
use session::lesson::Released;
use session::{
    sheet::Sheet,
    task::{Task, TaskKind, TaskResult},
};
use ui_base::{
    drawing::{
        icon::{Glyph, icon},
        memo::AlwaysEqual,
        prose::render_prose,
    },
    platform::announce::Announcement,
};
use ui_host::host::StableHost;

/// Renders a button for each kind of challenge. Clicking one starts a random challenge of that
/// kind.
pub(super) fn render_challenge_list(props: &Props) -> Html {
    let strings = &props.words.task;
    let row = |kind: TaskKind| {
        let minutes = Task { kind, seed: 0 }.time_limit_minutes();
        let solved = props
            .done
            .stored_step_count(&actions::solved_progress_key(kind))
            > 0;
        html! {
            <li key={kind.name()}>
                <button data-state={solved.then_some("done")}
                    data-testid={format!("task-{}", kind.name())}
                    onclick={props.on_click(LessonAction::Challenge(ChallengeAction::OpenRandom(kind)))}>
                    if solved {
                        <i class="mark" role="img" aria-label={props.words.lesson.done}>
                            { icon(Glyph::Check) }
                        </i>
                    } else {
                        { icon(Glyph::Clock) }
                    }
                    <span>{ (props.words.lesson.text)(&kind.title().to_model()) }</span>
                    <small>{ (strings.minutes)(minutes) }</small>
                </button>
            </li>
        }
    };
    html! { <ul>{ for TaskKind::ALL.map(row) }</ul> }
}

/// Renders a button that starts the challenge on a lesson's topic, or returns `None` if there is no
/// such challenge.
pub(super) fn render_related_challenge_link(props: &Props, lesson: &str) -> Option<Html> {
    let mut kinds = TaskKind::ALL.into_iter();
    let kind = kinds.find(|kind| kind.lesson_name() == lesson)?;
    Some(html! {
        <p class="besides">
            <button type="button" class="button" data-testid="without-help"
                onclick={props.on_click(LessonAction::Challenge(ChallengeAction::OpenRandom(kind)))}>
                { icon(Glyph::Clock) }{ props.words.task.heading }
            </button>
        </p>
    })
}

/// Renders the current challenge: its title, instructions, result if submitted, and footer.
pub(super) fn render_challenge(props: &Props, task: Task) -> Html {
    html! {
        <>
            <div class="lesson-body task" data-testid="task">
                <h2 tabindex="-1">{ (props.words.lesson.text)(&task.kind.title().to_model()) }</h2>
                { render_instructions(props, task) }
                if let Some(result) = &props.handed {
                    { render_result(props, task, result, render_result_actions(props, task)) }
                }
            </div>
            { render_footer(props, task) }
        </>
    }
}

/// Renders a lab sheet (a student assignment) that contains a challenge. Unlike a standalone
/// challenge, it does not offer the solution.
pub(super) fn render_challenge_in_sheet(props: &Props, sheet: Sheet) -> Html {
    let (told, foot) = props.task.map_or_else(Default::default, |task| {
        let again = html! {
            <p class="besides">{ render_action_button(props, props.words.task.try_again, ChallengeAction::Retry) }</p>
        };
        let result = props.handed.as_ref();
        let result = result.map(|submitted| render_result(props, task, submitted, again));
        (
            html! { <>{ render_instructions(props, task) }{ for result }</> },
            render_footer(props, task),
        )
    });
    let AlwaysEqual(act) = &props.act;
    let open = act.reform(move |task: Task| {
        LessonAction::Challenge(ChallengeAction::OpenInSheet(sheet, task))
    });
    html! {
        <Exercise key={sheet.name()} {sheet} words={props.words} host={props.host.clone()}
            task={props.task} handed={props.handed.clone()} {told} {foot} {open} />
    }
}

/// Renders the goal of a challenge and the rules by which it is graded.
fn render_instructions(props: &Props, task: Task) -> Html {
    html! {
        <>
            <p class="wanted">{ render_prose((props.words.lesson.text)(&task.statement().to_model())) }</p>
            <p class="aside">{ props.words.task.rules }</p>
        </>
    }
}

/// Renders the challenge's footer: the leave button, the timer and the submit button.
fn render_footer(props: &Props, task: Task) -> Html {
    let strings = &props.words.task;
    let StableHost(host) = &props.host;
    html! {
        <div class="lesson-foot">
            <button class="button leave" data-kind="quiet" onclick={props.on_click(LessonAction::Leave)}>
                { strings.leave }
            </button>
            // Hide the timer once the challenge is solved, since only the time in the result
            // counts.
            if props.handed.as_ref().is_none_or(|verdict| !verdict.solved) {
                <ChallengeTimer host={host.clone()} name={strings.time}
                    most={(strings.minutes)(task.time_limit_minutes())} />
            }
            <button class="button after" data-kind="main"
                onclick={props.on_click(LessonAction::Challenge(ChallengeAction::Submit))}>{ strings.submit }</button>
        </div>
    }
}

/// Renders the result of a submitted challenge: whether it is solved, the time taken, unmet goals
/// and damage done, followed by `actions`.
fn render_result(props: &Props, task: Task, verdict: &TaskResult, actions: Html) -> Html {
    let strings = &props.words.task;
    let solved = (strings.solved)(verdict.solved);
    let took = (strings.took)(
        &format_minutes_seconds(verdict.taken),
        task.time_limit_minutes(),
        verdict.in_time,
    );
    let unmet_goals: Vec<String> = verdict
        .open
        .iter()
        .map(|text| (props.words.lesson.text)(&text.to_model()).to_owned())
        .collect();
    let harm = verdict.harm.iter();
    let harm: Vec<String> = harm
        .map(|harm| props.words.language.localize(harm))
        .collect();
    let list = |title: &'static str, rows: &[String]| {
        let row = |row: &String| html! { <li>{ render_prose(row) }</li> };
        (!rows.is_empty()).then(|| {
            html! { <><h4>{ title }</h4><ul>{ for rows.iter().map(row) }</ul></> }
        })
    };
    let announcement = [&[solved.to_owned(), took.clone()][..], &unmet_goals, &harm].concat();
    let announcement = announcement
        .join(props.words.voice.full_stop)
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
            if verdict.solved && props.gave_up { <p>{ strings.solution_viewed }</p> }
            if verdict.solved && harm.is_empty() { <p>{ strings.no_damage }</p> }
            { actions }
        </section>
    }
}

fn render_action_button(props: &Props, label: &'static str, action: ChallengeAction) -> Html {
    html! {
        <button type="button" class="button" data-kind="small"
            onclick={props.on_click(LessonAction::Challenge(action))}>{ label }</button>
    }
}

/// Renders the buttons below a challenge result, such as retry, share and show the solution.
fn render_result_actions(props: &Props, task: Task) -> Html {
    let strings = &props.words.task;
    let button =
        |label: &'static str, action: ChallengeAction| render_action_button(props, label, action);
    let lesson = task.kind.lesson_name();
    let head = props.heads.iter().find(|head| head.name == lesson);
    html! {
        <>
            <p class="besides">
                { button(strings.try_again, ChallengeAction::Retry) }
                { button(strings.new_variant, ChallengeAction::OpenRandom(task.kind)) }
                { button(strings.share_task, ChallengeAction::ShareChallenge) }
                { button(strings.share_result, ChallengeAction::ShareResult) }
                if let Some(head) = head {
                    <button type="button" class="button" data-kind="small"
                        onclick={props.on_click(LessonAction::OpenLesson(lesson.to_owned()))}>
                        { icon(Glyph::Book) }{ (props.words.lesson.text)(&head.title) }
                    </button>
                }
            </p>
            <p class="aside" role="status" aria-live="off">{ render_copy_status(props) }</p>
            if props.gave_up || props.handed.as_ref().is_some_and(|verdict| verdict.solved) {
                <details open={props.gave_up}>
                    <summary>{ strings.solution }</summary>
                    <pre lang="en">{ task.solution().join("\n") }</pre>
                </details>
            } else {
                { button(strings.give_up, ChallengeAction::GiveUp) }
            }
        </>
    }
}

/// Renders whether copying a link succeeded. Empty until the user has tried.
fn render_copy_status(props: &Props) -> Html {
    let text = props.copied.map(|copied| match copied {
        true => (props.words.share.copied)(false),
        false => props.words.task.not_copied,
    });
    ui_base::platform::announce::render_text_and_read_aloud(text.unwrap_or_default())
}

/// Returns each kind of challenge with a random seed, and whether that kind has been solved.
pub(crate) fn random_challenges() -> impl Iterator<Item = (Task, bool)> {
    let progress = super::saved_progress::SavedProgress::load();
    TaskKind::ALL.into_iter().map(move |kind| {
        (
            actions::with_random_seed(kind),
            progress.stored_step_count(&actions::solved_progress_key(kind)) > 0,
        )
    })
}
