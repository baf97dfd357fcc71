//! A level's title, instructions, checklist and hints, and the buttons below them.

use yew::prelude::*;

use super::{
    classroom::Purpose,
    level::LevelScreen,
    level_label,
    links::{CopyButton, render_link, share_url},
    map::render_stars,
    position_in_chapter,
    state::{PuzzleAction, View},
    trial::Fix,
};
use crate::{
    guide::{Foot, Top, render_goal, render_hints, render_tool},
    i18n::FeatureStrings as _,
    narration::render_event,
};
use lesson::puzzle::{LEVELS, Move};
use ui_base::{
    components::progress_bar,
    drawing::{
        icon::{Glyph, icon},
        prose::strip_markup,
    },
    platform::{announce::Announcement, route::Screen},
};
use units::Say as _;

impl LevelScreen<'_> {
    pub(super) fn render_guide(&self) -> Html {
        let (strings, lesson, step) = (self.words.puzzle(), self.game.lesson(), self.game.step());
        let hints = match self.state.view {
            View::Board if self.can_move => {
                &step.hints[..self.state.record.hints.min(step.hints.len())]
            }
            View::Patches { shows_hint: true } => {
                std::slice::from_ref(&self.game.puzzle().patch_hint)
            }
            _ => &[],
        };
        // The explanation of the bug defines the terms that the patches use.
        let is_fixing = matches!(self.state.view, View::Patches { .. } | View::Editor(_));
        let paragraphs = if is_fixing { &step.then } else { &step.says };
        let fix_title = self.state.trial().map(|trial| match trial.fix {
            Fix::Patch(index) => (self.words.labels.text)(&self.game.puzzle().patches[index].title),
            Fix::Own => strings.your_fix,
            Fix::Shared => strings.shared_fix,
            Fix::Rule => strings.rule_is_on,
        });
        let related = LEVELS
            .iter()
            .find(|level| level.name == lesson.name)
            .map(|level| Screen::Lesson {
                name: level.lesson.to_owned(),
                step: None,
            });
        let back = html! { <>{ icon(Glyph::Left) }{ strings.all_puzzles }</> };
        let top = Top {
            label: render_link(self.app, Screen::Puzzle(String::new()), "guide__back", back),
            position: html! {
                <>
                    if related.is_none() {
                        <CopyButton words={self.words} label={strings.copy_level} text={share_url(&lesson.name, None)} />
                    }
                    { render_stars(self.state.record.stars(), self.words) }
                </>
            },
            progress: position_in_chapter(self.levels, lesson)
                .map(|(index, count)| progress_bar(index + 1, count))
                .unwrap_or_default(),
        };
        let paragraph = |(index, text)| {
            html! {
                <p>
                    { self.prose(text) }
                    if let Some(screen) = related.clone().filter(|_| index + 1 == paragraphs.len()) {
                        { " " }{ render_link(self.app, screen, "puzzle-lesson", html! { strings.lesson }) }
                    }
                </p>
            }
        };
        let body = html! {
            <div class="guide__body" tabindex="0" role="group" aria-labelledby="puzzle-title">
                <h1 id="puzzle-title" class="text-title"><span class="muted">{ level_label(self.levels, lesson) }</span>{ " " }{ self.prose(&lesson.title) }</h1>
                if let Some(title) = fix_title {
                    <p><strong>{ title }</strong></p><p>{ strings.attack_needs }</p>
                } else {
                    { for paragraphs.iter().enumerate().map(paragraph) }
                }
                if !is_fixing { <ul class="task-goals stack" aria-label={self.words.course().goals}>{ for self.render_goals() }</ul> }
                { render_hints(hints.iter().map(self.words.labels.text)) }
                <Announcement text={hints.last().map(self.words.labels.text).map(strip_markup).unwrap_or_default()} />
            </div>
        };
        html! { <div class="guide">{ self.render_classroom_controls() }{ top.render() }{ body }</div> }
    }

    fn render_goals(&self) -> Vec<Html> {
        let (strings, status) = (self.words.puzzle(), self.game.status());
        let texts = self.game.step().task.iter().flat_map(|task| &task.goals);
        let mut goals: Vec<_> = texts
            .zip(&status.goals)
            .filter(|(text, _)| !text.en.is_empty())
            .map(|(text, is_met)| {
                (
                    (self.words.labels.text)(text).to_owned(),
                    *is_met && !status.is_broken,
                )
            })
            .collect();
        if let Some(comparison) = self.game.comparison() {
            let given = self.game.rewound(0).session().cluster().revision;
            let own = comparison
                .revisions
                .iter()
                .filter(|(revision, _)| *revision > given);
            goals.extend(
                own.map(|(revision, is_met)| (format!("{} {revision}", strings.revision), *is_met)),
            );
            goals.extend(
                comparison
                    .compaction
                    .map(|is_met| (strings.compaction.to_owned(), is_met)),
            );
            goals.extend(
                comparison
                    .watches
                    .map(|is_met| (strings.watch.to_owned(), is_met)),
            );
        }
        goals
            .iter()
            .map(|(text, is_met)| render_goal(text, *is_met, self.words))
            .collect()
    }

    pub(super) fn render_footer(&self) -> Html {
        let (state, strings, course) = (self.state, self.words.puzzle(), self.words.course());
        let button = |label: &str, is_enabled: bool, action| {
            render_tool(label, is_enabled.then(|| self.on_click(action)))
        };
        let (shown, hints) = (state.record.hints, self.game.step().hints.len());
        let help = match state.view {
            View::Board if shown < hints => Some(button(
                &(course.hint)(shown + 1, hints),
                self.can_move,
                PuzzleAction::Hint,
            )),
            View::Board if !matches!(self.purpose, Purpose::Homework(_)) => Some(button(
                course.show_solution,
                true,
                PuzzleAction::ShowSolution,
            )),
            View::Patches { shows_hint } => Some(button(
                self.words.lesson().hint,
                !shows_hint && !self.game.puzzle().patch_hint.en.is_empty(),
                PuzzleAction::Hint,
            )),
            _ => None,
        };
        let stopped_at = state
            .trial()
            .and_then(super::trial::Trial::stopped_at)
            .filter(|_| state.playback.is_none());
        let events = stopped_at
            .or(self.game.turns().len().checked_sub(1))
            .map(|turn| self.game.events(turn))
            .unwrap_or_default();
        let spoken: Vec<_> = events
            .iter()
            .map(|event| strip_markup(&event.say(self.words.language.speech())))
            .collect();
        let is_playing = matches!(state.view, View::Board) && self.can_move;
        let can_wait = is_playing && self.game.offered_moves().contains(&Move::Wait);
        let main = html! { if can_wait { { self.render_move_button(&Move::Wait) } } };
        let lead = html! {
            <>
                // A phone has the store and the list of moves out of sight.
                <div class="puzzle-latest" aria-hidden="true">{ self.render_current_values() }{ for events[events.len().saturating_sub(3)..].iter().map(|event| render_event(event, self.words)) }</div>
                <Announcement text={spoken.join(" ")} />
                { self.render_message() }
                if is_playing { { self.render_move_rules() } }
            </>
        };
        let tools = html! {
            <>
                if !matches!(state.view, View::Board) {
                    { button(strings.back_to_board, true, PuzzleAction::ShowBoard) }
                }
                if state.is_editable() {
                    { button(course.undo, state.can_undo(), PuzzleAction::Undo) }
                    { button(strings.reset, !state.game().turns().is_empty(), PuzzleAction::Reset) }
                }
                { help }
            </>
        };
        let time = html! {
            if let View::Board = state.view {
                <span class="time-label" data-testid="move-count">{ (strings.move_count)(state.game().move_count(), self.game.par()) }</span>
            }
        };
        html! { <div class="guide__bar puzzle-footer">{ Foot { lead, main, tools, time }.render() }</div> }
    }
}
