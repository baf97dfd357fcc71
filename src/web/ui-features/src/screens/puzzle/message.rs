//! A level's one message box: what just went wrong, or the result and the ways to go on.

use yew::prelude::*;

use super::{
    classroom::Purpose,
    level::LevelScreen,
    map::render_stars,
    state::{Notice, PuzzleAction, View},
    trial::{Attacker, Fix, Phase, Trial},
};
use crate::{
    homework::HAND_IN_DIALOG_ID,
    i18n::FeatureStrings as _,
    presentation::Direction,
    screens::{lecture::Place, navigation::link_to},
};
use lesson::puzzle::Chapter;
use session::play::puzzle::MoveError;
use ui_base::{
    components::{Button, Target, Variant},
    drawing::prose::{render_prose, strip_markup},
    platform::{announce::Announcement, route::Screen},
};
use ui_terminal::{i18n::TerminalStrings as _, program::snippet::parse_compile_errors};
use units::Say as _;

struct Action {
    label: String,
    target: Target,
    onclick: Option<Callback<MouseEvent>>,
}

#[derive(Default)]
struct Message {
    /// `"good"` or `"bad"`.
    tone: Option<&'static str>,
    stars: Option<usize>,
    title: &'static str,
    text: String,
    details: Html,
    /// The first is the main one.
    buttons: Vec<Action>,
}

impl Message {
    fn new(title: &'static str, text: &str, buttons: Vec<Action>) -> Self {
        Self {
            title,
            text: text.to_owned(),
            buttons,
            ..Self::default()
        }
    }

    fn bad_if(self, is_bad: bool) -> Self {
        Self {
            tone: is_bad.then_some("bad"),
            ..self
        }
    }

    fn good(self, stars: usize) -> Self {
        Self {
            tone: Some("good"),
            stars: Some(stars),
            ..self
        }
    }
}

impl LevelScreen<'_> {
    pub(super) fn render_message(&self) -> Html {
        let Message {
            tone,
            stars,
            title,
            text,
            details,
            buttons,
        } = self.message();
        // The patches are the main choice, so their message has none.
        let has_main = !matches!(self.state.view, View::Patches { .. });
        let button = |(
            index,
            Action {
                label,
                target,
                onclick,
            },
        ): (usize, Action)| {
            let variant = if index == 0 && has_main {
                Variant::Primary
            } else {
                Variant::Normal
            };
            html! { <Button {variant} {target} {onclick}>{ label }</Button> }
        };
        html! {
            <div id="puzzle-message" class="puzzle-message" tabindex="-1" data-tone={tone}>
                if !title.is_empty() { <h2>{ stars.map(|stars| render_stars(stars, self.words)) }{ title }</h2> }
                if !text.is_empty() { <p>{ render_prose(&text) }</p> }
                { details }
                if !buttons.is_empty() { <div key={title} class="puzzle-actions">{ for buttons.into_iter().enumerate().map(button) }</div> }
                <Announcement text={strip_markup(format!("{title} {text}").trim())} />
            </div>
        }
    }

    fn message(&self) -> Message {
        let (state, strings) = (self.state, self.words.puzzle());
        let cancel = Vec::from_iter(
            state
                .edit
                .map(|_| self.button(strings.cancel, PuzzleAction::Cancel)),
        );
        let try_it = || self.button(strings.try_first, PuzzleAction::ShowBoard);
        match (&state.notice, &state.view) {
            (Some(Notice::Rejected(MoveError::ChangesNothing)), _)
                if cancel.is_empty() && self.progress_message().tone.is_some() =>
            {
                self.progress_message()
            }
            (Some(Notice::Rejected(error)), _) if self.can_move => {
                Message::new("", &error.say(self.words.language.speech()), cancel)
                    .bad_if(*error != MoveError::ChangesNothing)
            }
            (Some(Notice::Help), _) => Message::new("", strings.help, cancel),
            (Some(Notice::Replay(game)), _) if game.is_won() => Message::new(
                "",
                &(strings.shared)(game.move_count()),
                vec![
                    try_it(),
                    self.button(strings.watch_replay, PuzzleAction::WatchReplay),
                ],
            ),
            (Some(Notice::Replay(_)), _) => {
                Message::new("", strings.bad_replay, Vec::new()).bad_if(true)
            }
            _ if state.playback.is_some() => {
                let title = state
                    .trial()
                    .and_then(|trial| trial.shown_run)
                    .map_or("", |run| self.attack_name(run));
                Message::new(
                    title,
                    strings.playing,
                    vec![self.button(strings.skip, PuzzleAction::SkipPlayback)],
                )
            }
            _ if state.edit.is_some() => {
                Message::new("", &(strings.editing)(self.game.turns().len() + 1), cancel)
            }
            (_, View::Board) if self.can_move => self.progress_message(),
            (_, View::Board) => self.win_message(),
            (_, View::Free(_)) => Message::new("", strings.free_play, vec![self.next_link()]),
            (_, View::Share { .. }) => {
                Message::new("", strings.share_about, vec![self.next_link()])
            }
            (_, View::Demo(_)) => Message::new("", strings.demo_over, vec![try_it()]),
            (_, View::Patches { .. }) => Message::new(
                strings.choose_fix,
                strings.choose_about,
                vec![self.button(strings.own_fix, PuzzleAction::WriteFix)],
            ),
            (_, View::Editor(output)) => self.editor_message(output),
            (_, View::Trial(trial)) => self.trial_message(trial),
        }
    }

    fn progress_message(&self) -> Message {
        let has_patches =
            !self.state.record.attack.is_empty() && !self.game.puzzle().patches.is_empty();
        let buttons = Vec::from_iter(
            has_patches
                .then(|| self.button(self.words.puzzle().choose_fix, PuzzleAction::ChooseFix)),
        );
        match (
            self.game.status().feedback,
            self.game
                .comparison()
                .and_then(|comparison| comparison.first),
        ) {
            (Some(feedback), _) => {
                Message::new("", (self.words.labels.text)(&feedback), buttons).bad_if(true)
            }
            (_, Some((_, difference))) => Message::new(
                "",
                &(difference.say(self.words.language.speech())
                    + if difference.is_mistake() {
                        self.words.puzzle().fix_mistake
                    } else {
                        ""
                    }),
                buttons,
            )
            .bad_if(difference.is_mistake()),
            _ => Message::new("", "", buttons),
        }
    }

    fn win_message(&self) -> Message {
        let (strings, game) = (self.words.puzzle(), &self.game);
        let title = match game.move_count().cmp(&game.par()) {
            std::cmp::Ordering::Less => strings.beat_par,
            std::cmp::Ordering::Equal => strings.solved_at_par,
            std::cmp::Ordering::Greater => strings.solved,
        };
        let has_patches = !game.puzzle().patches.is_empty();
        let buttons = [
            has_patches.then(|| self.button(strings.choose_fix, PuzzleAction::ChooseFix)),
            has_patches.then(|| self.button(strings.own_fix, PuzzleAction::WriteFix)),
            (game.has_disabled_rule() && !has_patches)
                .then(|| self.button(strings.restore_rule, PuzzleAction::Apply(Fix::Rule))),
            Some(self.next_link()),
            (game.move_count() > game.par())
                .then(|| self.button(&(strings.try_par)(game.par()), PuzzleAction::Reset)),
            (self.purpose == Purpose::Practice).then(|| self.share_button()),
            (game.puzzle().chapter() == Chapter::Cluster)
                .then(|| self.button(strings.keep_playing, PuzzleAction::KeepPlaying)),
        ];
        let text: Vec<_> = game
            .step()
            .then
            .iter()
            .map(self.words.labels.text)
            .collect();
        Message::new(
            title,
            &(text.join(" ")
                + if has_patches && !self.state.record.has_patch_star {
                    strings.star_for_fix
                } else {
                    ""
                }),
            buttons.into_iter().flatten().collect(),
        )
        .good(self.state.win_stars() + usize::from(self.state.record.has_patch_star))
    }

    fn button(&self, label: &str, action: PuzzleAction) -> Action {
        Action {
            label: label.to_owned(),
            target: Target::None,
            onclick: Some(self.on_click(action)),
        }
    }

    fn share_button(&self) -> Action {
        self.button(self.words.puzzle().share, PuzzleAction::Share)
    }

    fn next_link(&self) -> Action {
        if matches!(self.purpose, Purpose::Homework(_)) {
            return Action {
                label: self.words.teaching().hand_in.to_owned(),
                target: Target::Dialog(HAND_IN_DIALOG_ID),
                onclick: None,
            };
        }
        if let Some(place) = Place::current() {
            let (app, label) = (
                self.app.clone(),
                if place.is_last() {
                    self.words.lecture().end
                } else {
                    self.words.lecture().next_part
                },
            );
            let onclick = Callback::from(move |_| place.clone().leave(&app, Direction::Forward));
            return Action {
                label: label.to_owned(),
                target: Target::None,
                onclick: Some(onclick),
            };
        }
        let next = self
            .levels
            .iter()
            .skip_while(|level| level.name != self.game.lesson().name)
            .nth(1);
        let (name, label) = next.map_or(("", self.words.puzzle().all_puzzles), |level| {
            (&level.name, self.words.puzzle().next)
        });
        let (target, onclick) = link_to(self.app, Screen::Puzzle(name.to_owned()));
        Action {
            label: label.to_owned(),
            target,
            onclick: Some(onclick),
        }
    }

    fn editor_message(&self, output: &str) -> Message {
        let strings = self.words.puzzle();
        let buttons = vec![
            self.button(strings.run_attacks, PuzzleAction::Apply(Fix::Own)),
            self.button(
                strings.restore_code,
                PuzzleAction::SetCode(self.game.code().to_owned()),
            ),
            self.button(strings.choose_another, PuzzleAction::ChooseFix),
        ];
        if output.is_empty() {
            return Message::new(strings.own_fix, strings.own_about, buttons);
        }
        let first = parse_compile_errors(output)
            .first()
            .map(|error| (self.words.program().at_line)(error.line, &error.message));
        Message::new(
            strings.does_not_compile,
            first.as_deref().unwrap_or(output),
            buttons,
        )
        .bad_if(true)
    }

    fn attack_name(&self, run: usize) -> &'static str {
        if run == 0 {
            self.words.puzzle().your_attack
        } else {
            self.words.puzzle().our_attack
        }
    }

    fn trial_message(&self, trial: &Trial) -> Message {
        let (strings, text) = (self.words.puzzle(), self.words.labels.text);
        let by_hand = self.button(strings.by_hand, PuzzleAction::AttackByHand);
        let run_ours = self.button(strings.run_ours, PuzzleAction::RunStoredAttacks);
        let (why, other) = match trial.fix {
            Fix::Patch(index) => (
                text(&self.game.puzzle().patches[index].feedback),
                self.button(strings.choose_another, PuzzleAction::ChooseFix),
            ),
            Fix::Own => ("", self.button(strings.edit_again, PuzzleAction::WriteFix)),
            Fix::Shared => ("", self.next_link()),
            Fix::Rule => ("", self.share_button()),
        };
        let stars = self.state.record.stars();
        match (&trial.phase, trial.fix) {
            (Phase::FailsJob(feedback), _) => {
                Message::new(strings.job_failed, text(feedback), vec![other]).bad_if(true)
            }
            (Phase::Survived, _) => Message::new(
                strings.survived,
                strings.survived_about,
                vec![run_ours, by_hand],
            ),
            (Phase::ByHand, Fix::Shared) => Message::new("", strings.attack_shared_fix, Vec::new()),
            (Phase::ByHand, _) => Message::new("", strings.by_hand_about, vec![run_ours, other]),
            (Phase::Broken(by @ Attacker::ByHand), _) => {
                Message::new(strings.broken[*by as usize], why, vec![other]).good(stars)
            }
            (Phase::Broken(by), _) => {
                Message::new(strings.broken[*by as usize], why, vec![other]).bad_if(true)
            }
            (Phase::Holds, Fix::Rule) => Message::new(
                strings.holds,
                strings.rule_holds,
                vec![self.next_link(), other],
            )
            .good(stars),
            (Phase::Holds, fix) => {
                let message = match fix {
                    Fix::Own => Message::new(
                        strings.own_holds,
                        strings.not_a_proof,
                        vec![self.next_link(), self.share_button(), by_hand, other],
                    ),
                    _ if self.state.record.has_patch_star => Message::new(
                        strings.holds,
                        why,
                        vec![
                            self.next_link(),
                            self.button(strings.break_others, PuzzleAction::ChooseFix),
                            self.share_button(),
                        ],
                    ),
                    _ => Message::new(
                        strings.holds,
                        &[why, strings.missing_star].concat(),
                        vec![
                            self.next_link(),
                            self.button(strings.own_fix, PuzzleAction::WriteFix),
                            other,
                        ],
                    ),
                };
                Message {
                    details: self.render_runs(trial),
                    ..message.good(stars)
                }
            }
        }
    }

    /// Lists the attacks that were tried. Each can be watched.
    fn render_runs(&self, trial: &Trial) -> Html {
        let button = |run: usize| {
            html! {
                <button type="button" class="button button--quiet button--small" aria-pressed={(trial.shown_run == Some(run)).to_string()} onclick={self.on_click(PuzzleAction::ShowRun(run))}>
                    { self.attack_name(run) }if run > 0 { { format!(" {run}") } }
                </button>
            }
        };
        html! { <div class="puzzle-runs">{ for (0..trial.runs.len()).map(button) }</div> }
    }
}
