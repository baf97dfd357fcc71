//! The panel of the introductory tour, and the diagram settings for the current stage, which is one
//! screen of the tour.

use std::{rc::Rc, sync::Arc};

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{Tab, preview::render_tour_preview};
use lesson::{Lesson, Picture, Stage, StageAction, Target, Text};
use session::{
    Refusal,
    play::{Player, Standing},
    view::ShellState,
};
use ui_base::{
    command::{UiCommand, frame},
    components::{Button, progress_bar},
    drawing::{
        command::render_command,
        icon::Glyph,
        prose::{render_prose, strip_markup},
    },
    platform::{announce::Announcement, browser, keys::key_name},
};
use ui_cluster::{cluster::LessonOptions, i18n::ClusterStrings as _};
use ui_features::{
    guide::{self, Foot, MainButton, Purpose, Top, render_tool, render_up_next},
    homework::{Answers, HomeworkBar},
    i18n::FeatureStrings as _,
    screens::detour_note,
    tab,
};
use ui_host::{
    PanelProps, active_shell,
    host::{GuideControls, Host, Session, StableHost},
};
use ui_store::store::callouts::LessonPresentation;

pub(super) struct Tour<'a> {
    pub(super) pane: &'a PanelProps,
    pub(super) player: Player,
    pub(super) lesson: Arc<Lesson>,
    pub(super) on_playground: Callback<()>,
    pub(super) on_lessons: Callback<()>,
}

impl Tour<'_> {
    fn stage(&self) -> &Stage {
        self.player.stage()
    }

    /// Returns a lesson text in the user's language, with its variables filled in.
    fn localize(&self, text: &Text) -> String {
        self.player
            .variables()
            .substitute((self.pane.words.labels.text)(text))
    }

    /// Returns the title of the browser's tab, without the app's name.
    pub(super) fn page_title(&self) -> String {
        match self.is_first_screen() && !self.pane.host.read(Session::is_guided) {
            true => String::new(),
            false => strip_markup(&self.localize(&self.stage().title)),
        }
    }

    fn has_highlight(&self, target: &Target) -> bool {
        self.stage()
            .highlights
            .iter()
            .any(|highlight| highlight.target == *target)
    }

    fn is_first_screen(&self) -> bool {
        self.player.index() == 0
    }

    /// Whether this is the tour's first screen, before anything has run.
    fn has_run_no_commands(&self) -> bool {
        self.pane.host.input_count() == 0
    }

    /// Returns the name of the main diagram on the tour's current screen, for the `data-picture`
    /// attribute that the CSS uses.
    pub(super) fn main_picture_name(&self) -> &'static str {
        self.stage().picture.as_str()
    }

    /// Returns the name of the highlighted element, for the `data-highlight` attribute that the CSS
    /// uses.
    pub(super) fn highlighted_element_name(&self) -> &'static str {
        let named = [
            (Target::Handle, "handle"),
            (Target::Cluster, "cluster"),
            (Target::Leader, "leader"),
        ];
        match named
            .into_iter()
            .find(|(target, _)| self.has_highlight(target))
        {
            Some((_, name)) if !self.player.is_playing() => name,
            _ => "none",
        }
    }

    pub(super) fn contents(&self) -> frame::Tour {
        frame::Tour {
            is_about_cluster: self.stage().picture == Picture::Cluster,
            points_at_cluster: self.highlighted_element_name() == "cluster",
            is_untouched: self.has_run_no_commands(),
        }
    }

    pub(super) fn store_presentation(&self) -> LessonPresentation {
        let so_far = self.lesson.stages().take(self.player.index() + 1);
        let mut earlier = so_far.flat_map(|(_, stage)| &stage.highlights);
        LessonPresentation {
            has_handle: earlier
                .any(|highlight| matches!(highlight.target, Target::Handle | Target::Read(_))),
            omits_ended: self.stage().picture == Picture::Cluster,
            step: self.player.index() * 2 + usize::from(self.player.is_playing()),
            ..LessonPresentation::from_highlights(&self.stage().highlights, &|label| {
                self.localize(label)
            })
        }
    }

    pub(super) fn cluster_options(&self) -> LessonOptions {
        LessonOptions {
            is_interactive: !self.has_run_no_commands(),
            // The pictures change their size before the first client appears.
            expects_clients: false,
            leader_continues: self.has_highlight(&Target::Leader) && !self.player.is_playing(),
            ..LessonOptions::with_clients(&self.lesson.clients, self.pane.words)
        }
    }

    /// Returns a callback that calls `action` on the `Player`, which plays the tour. It
    /// starts the tour first if needed.
    fn player_callback(
        &self,
        action: fn(&mut Player, &mut Session) -> Result<(), Refusal>,
    ) -> Callback<()> {
        let (host, lesson) = (self.pane.host.clone(), self.lesson.clone());
        Callback::from(move |()| {
            if host.staged_player().is_none() {
                Tab::Tour.select(&host);
                host.open_player(lesson.clone());
            }
            host.with_player(action);
        })
    }

    fn render_top(&self) -> Html {
        let (strings, steps, step) = (
            self.pane.words.learn(),
            self.lesson.steps.len(),
            self.player.step() + 1,
        );
        Top {
            label: strings.duration.into(),
            position: html! { if !self.is_first_screen() { <span data-testid="tour-progress">{ (strings.progress)(step, steps) }</span> } },
            progress: progress_bar(step, steps),
        }
        .render()
    }

    fn render_tools(&self) -> Html {
        let (strings, back) = (self.pane.words.learn(), self.player_callback(Player::back));
        html! {
            if !self.is_first_screen() {
                { render_tool(strings.back, Some(back.reform(drop))) }
                <span class="tour-replay">{ render_tool(strings.replay, Some(self.player_callback(Player::replay).reform(drop))) }</span>
            }
        }
    }

    /// Renders the commands that the tour's current screen will run, with the client that runs
    /// them. If the screen has no commands and no button label of its own, shows the next screen's
    /// title.
    fn render_upcoming_commands_or_title(&self) -> Html {
        let (strings, mut previous_shell) = (self.pane.words.learn(), None);
        let fill = |text: &str| self.player.variables().substitute(text);
        let client = |shell: &Option<String>| match shell {
            Some(shell) => self.cluster_options().client_name(shell),
            None => self.pane.words.picture().you.to_owned(),
        };
        let line = |action: &StageAction| {
            let (label, line) = match action {
                StageAction::Run(line) => {
                    let is_new = previous_shell
                        .replace(line.shell.clone())
                        .unwrap_or_default()
                        != line.shell;
                    (
                        is_new.then(|| client(&line.shell)),
                        render_command(&fill(&line.text)),
                    )
                }
                StageAction::Connect { shell, member } => {
                    previous_shell = Some(shell.clone());
                    (
                        Some((strings.connects)(&client(shell), &fill(member))),
                        Html::default(),
                    )
                }
                _ => return None,
            };
            Some(html! { <>if let Some(label) = label { <small>{ label }</small> }{ line }</> })
        };
        let lines: Vec<Html> = self.stage().actions.iter().filter_map(line).collect();
        let next = self.lesson.stages().nth(self.player.index() + 1);
        match next {
            _ if !lines.is_empty() && *self.player.standing() != Standing::OwnWay => {
                html! { <div class="command-card">{ for lines }</div> }
            }
            Some((_, next)) if self.stage().button.is_none() => {
                render_up_next(strings.up_next, &strip_markup(&self.localize(&next.title)))
            }
            _ => Html::default(),
        }
    }

    /// `proceed` is what the main button does.
    fn controls(&self, proceed: &Callback<()>) -> GuideControls {
        let host = self.pane.host.clone();
        let has_begun = host.staged_player().is_some();
        GuideControls {
            on_continue: Some(proceed.clone()),
            on_next_slide: (!self.player.is_at_end()).then(|| proceed.clone()),
            on_previous_slide: (!self.is_first_screen())
                .then(|| self.player_callback(Player::back)),
            on_stay: (!has_begun)
                .then(|| Callback::from(move |()| tab::stay_on_first_screen(&host))),
        }
    }

    fn render_foot(&self, note: Option<(&'static str, String)>) -> Html {
        let (strings, stage) = (self.pane.words.learn(), self.stage());
        let has_commands = stage.runs_commands() && *self.player.standing() != Standing::OwnWay;
        let is_off_script =
            matches!(self.player.standing(), Standing::OffScript(..)) && !self.player.is_at_end();
        let (label, glyph, proceed) = match &stage.button {
            _ if self.player.is_at_end() => (
                strings.to_playground.to_owned(),
                Glyph::Right,
                self.on_playground.clone(),
            ),
            _ if self.player.is_playing() => (
                strings.skip.to_owned(),
                Glyph::FastForward,
                self.player_callback(Player::skip),
            ),
            _ if is_off_script => (
                self.pane.words.player().back_to_script.to_owned(),
                Glyph::Replay,
                self.player_callback(Player::press),
            ),
            Some(label) => (
                self.localize(label),
                Glyph::Play,
                self.player_callback(Player::press),
            ),
            None if has_commands => (
                strings.run.to_owned(),
                Glyph::Play,
                self.player_callback(Player::press),
            ),
            None => (
                strings.next.to_owned(),
                Glyph::Right,
                self.player_callback(Player::press),
            ),
        };
        let controls = self.controls(&proceed);
        let main = MainButton {
            label: &label,
            glyph,
            purpose: if self.player.is_playing() {
                Purpose::Skip
            } else {
                Purpose::Advance
            },
            test_id: "tour-button",
            is_finished: false,
            has_clicker: !self.player.is_at_end(),
            on_press: proceed,
        };
        let lead = html! {
            <>
                { controls.render(&self.pane.host) }
                if let Some((kind, text)) = note { { guide::render_note(kind, "tour-note", render_prose(&text)) } }
                if !is_off_script && self.player.is_at_end() {
                    <div class="tour-more">
                        <Button onclick={self.on_lessons.reform(drop)}>{ self.pane.words.course().start }</Button>
                        <Button onclick={self.player_callback(Player::restart).reform(drop)}>{ strings.start_over }</Button>
                    </div>
                } else {
                    { self.render_upcoming_commands_or_title() }
                }
            </>
        };
        Foot {
            lead,
            main: main.render(),
            tools: self.render_tools(),
            ..Foot::default()
        }
        .render()
    }

    /// Renders the student's bar if this is a custom lesson that was assigned as homework.
    pub(super) fn render_homework_bar(&self) -> Option<Html> {
        let answers = Answers::of_session(&self.pane.host)?;
        Some(html! {
            <HomeworkBar next_student={ui_features::screens::NEXT_STUDENT} words={self.pane.words} host={StableHost(self.pane.host.clone())} {answers}
                lesson={Rc::new((*self.lesson).clone())} on_discard={self.player_callback(Player::restart).reform(drop)} />
        })
    }

    pub(super) fn render_panel(&self) -> Html {
        let (strings, stage) = (self.pane.words.learn(), self.stage());
        let title = self.localize(&stage.title);
        let mut paragraphs: Vec<String> =
            stage.says.iter().map(|text| self.localize(text)).collect();
        if tab::has_typed_on_first_screen(&self.pane.host) {
            paragraphs = vec![strings.kept_in_playground.to_owned()];
        }
        let note = detour_note(
            self.pane.words,
            self.player.standing(),
            self.player.has_rewound(),
        )
        .filter(|_| !self.player.is_playing());
        let announcement = strip_markup(&format!(
            "{} {title}. {}",
            note.as_ref().map_or("", |(_, text)| text),
            paragraphs.join(" ")
        ));
        html! {
            <section class="guide tour" aria-label={strings.tour}
                data-stage={self.player.index().to_string()} data-untouched={self.has_run_no_commands().to_string()} data-testid="tour">
                { self.render_top() }
                <div class="guide__body">
                    <h1 class={if self.is_first_screen() { "text-display" } else { "text-title" }}>{ render_prose(&title) }</h1>
                    <div class="tour-text" data-list={(paragraphs.len() > 2).to_string()}>
                        { for paragraphs.iter().map(|text| html! { <p>{ render_prose(text) }</p> }) }
                    </div>
                    if self.has_run_no_commands() { { render_tour_preview(strings) } }
                </div>
                { self.render_foot(note) }
                <Announcement text={announcement} />
            </section>
        }
    }
}

/// Makes Enter at the empty prompt press the main button of the tour or a lesson.
#[hook]
pub(super) fn use_enter_to_continue(host: &Host) {
    let host = host.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions {
            phase: EventListenerPhase::Capture,
            passive: false,
        };
        let listener = browser::window().map(|window| {
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                if is_enter_at_empty_prompt(&host, event.unchecked_ref())
                    && host.try_dispatch(UiCommand::Continue)
                {
                    event.prevent_default();
                    event.stop_propagation();
                }
            })
        });
        move || drop(listener)
    });
}

fn is_enter_at_empty_prompt(host: &Host, event: &KeyboardEvent) -> bool {
    let field = event.target_dyn_into::<HtmlTextAreaElement>();
    let is_empty = field.is_some_and(|field| field.id() == "command" && field.value().is_empty());
    let state = host.read(|session| session.shell_state(&active_shell::active_shell_name(host)));
    key_name(event) == "Enter" && is_empty && state != Some(ShellState::Reading)
}
