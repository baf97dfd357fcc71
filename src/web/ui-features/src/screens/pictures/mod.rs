//! The frame of a lesson's step, a challenge or an error's page, with the diagrams and the console beside its guide.
//! A narrow window shows one diagram at a time, with tabs.

mod arrangement;
mod majorities;
mod pages;
mod request;
mod storage;
mod votes;
mod why;

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{homework::Answers, i18n::FeatureStrings as _};
use lesson::{Highlight, Lesson, Picture, Step, Target};
use session::{PaneData, play::Progress};
use ui_base::{
    command::{
        UiCommand,
        frame::{self, Activity, ConsoleSize, GuideKind, Guided, Place},
    },
    components::{Segmented, frame::GuidedFrame},
    drawing::spotlight::Spotlight,
    i18n::Strings,
    platform::browser,
};
use ui_cluster::{
    cluster::{ClusterPicture, LessonOptions},
    log::Log,
    redis::RedisPanel,
};
use ui_host::{PanelProps, host::use_host_value, use_panel_updates};
use ui_store::store::{Store, callouts::LessonPresentation, heap::LeaseHeap};
use ui_terminal::{
    explanations::ExplanationPanel,
    program::Program,
    terminal::{Console, LessonClient, Usage},
};

/// The time to wait for the diagrams to redraw before scrolling to a highlight.
const SCROLL_DELAY_MS: i32 = 120;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    /// Panel props that don't change on every simulation event.
    pub(super) pane: PanelProps,
    /// The ID of the current session.
    pub(super) visit: u32,
    pub(super) lesson: Option<Rc<Lesson>>,
    pub(super) seen: Rc<Progress>,
    pub(super) is_presenting: bool,
    pub(super) kind: GuideKind,
    pub(super) guide: Html,
}

impl Props {
    fn current_step(&self) -> Option<&Step> {
        self.lesson.as_ref()?.steps.get(self.seen.current_step)
    }

    fn is_task(&self) -> bool {
        self.kind == GuideKind::Task
    }

    /// Whether the step is a task that is not homework, so that previews may help.
    fn is_practice(&self) -> bool {
        self.is_task() && !self.is_homework()
    }

    /// Whether the step is neither a task nor part of homework, where an explanation could give away an answer.
    fn offers_why(&self) -> bool {
        self.current_step().is_some_and(|step| step.task.is_none()) && !self.is_homework()
    }

    fn is_homework(&self) -> bool {
        Answers::of_session(&self.pane.host).is_some()
    }

    fn cluster_options(&self) -> LessonOptions {
        let clients = self
            .lesson
            .as_ref()
            .map_or(&[][..], |lesson| &lesson.clients);
        LessonOptions::with_clients(clients, self.pane.words)
    }

    /// Returns the current step's highlights. Those that point at a result are left out until the
    /// step is finished.
    fn active_highlights(&self) -> Vec<Highlight> {
        let all = self
            .current_step()
            .into_iter()
            .flat_map(|step| &step.highlights);
        all.filter(|highlight| !highlight.is_result || self.seen.is_finished())
            .cloned()
            .collect()
    }

    fn spotlight(&self) -> Spotlight {
        let targets: Vec<Target> = self
            .active_highlights()
            .into_iter()
            .map(|highlight| highlight.target)
            .collect();
        let has_output = targets
            .iter()
            .any(|target| target.is_drawn_in(Picture::Terminal));
        Spotlight {
            targets: Rc::new(targets),
            output: self.seen.highlighted_output.clone().filter(|_| has_output),
        }
    }

    fn store_presentation(&self) -> Option<LessonPresentation> {
        let (step, translate) = (self.current_step()?, self.pane.words.labels.text);
        Some(LessonPresentation {
            has_handle: true,
            step: self.seen.current_step,
            highlighted: self.spotlight().targets.to_vec(),
            filter: step.filter.clone(),
            ..LessonPresentation::from_highlights(&self.active_highlights(), &|label| {
                translate(label).to_owned()
            })
        })
    }

    fn contents(&self, pictures: &[Picture]) -> frame::Lesson {
        let members = self
            .pane
            .host
            .read(|session| session.world().config().members.len());
        let (console, upright_heights) = match (&self.lesson, self.current_step()) {
            (Some(lesson), Some(step)) => (
                arrangement::console_size(lesson),
                [
                    arrangement::upright_picture_height(lesson, step, pictures, members),
                    arrangement::upright_console_height(lesson, step),
                ],
            ),
            // A challenge's cluster shows what is wrong.
            _ if self.kind == GuideKind::Challenge => (
                ConsoleSize::Half,
                [if members > 3 { 288 } else { 216 }, 120],
            ),
            _ => (ConsoleSize::Large, [0, 0]),
        };
        frame::Lesson {
            kind: self.kind,
            console,
            has_pictures: !pictures.is_empty(),
            upright_heights,
        }
    }

    fn render_picture(&self, picture: Picture) -> Html {
        let pane = self.pane.clone();
        match picture {
            Picture::Store | Picture::Heap => html! {
                <>
                    <Store pane={pane.clone()} is_practice={self.is_practice()} presentation={self.store_presentation()} />
                    if picture == Picture::Heap { <LeaseHeap {pane} leases_min=1 /> }
                </>
            },
            Picture::Cluster => {
                html! { <ClusterPicture {pane} staging={self.cluster_options()} /> }
            }
            Picture::Log => html! { <Log {pane} /> },
            Picture::Majorities => html! { <majorities::Majorities ..pane /> },
            Picture::Program => html! { <Program ..pane /> },
            _ => html! { <LivePicture {pane} {picture} /> },
        }
    }
}

#[component]
pub(super) fn LessonFrame(props: &Props) -> Html {
    let (strings, spotlight) = (props.pane.words, props.spotlight());
    let named = props.current_step().map_or(&[][..], Step::pictures);
    let mut pictures = match (&props.lesson, props.current_step()) {
        (Some(lesson), Some(step)) => {
            arrangement::arrange_pictures(lesson, step, props.seen.is_finished())
        }
        // A manifest needs the room more than a picture of one member does.
        _ if props
            .pane
            .host
            .read(|session| session.world().config().kubeadm) =>
        {
            Vec::new()
        }
        _ => vec![Picture::Cluster],
    };
    let named = named.iter().filter(|picture| pictures.contains(picture));
    let all_highlights = props
        .current_step()
        .map_or(&[][..], |step| &step.highlights);
    let has_highlight = |picture: &&Picture| {
        all_highlights
            .iter()
            .any(|highlight| highlight.target.is_drawn_in(**picture))
    };
    // An explanation needs the whole width, so it shares its place with the other pictures.
    let is_tabbed = pictures.contains(&Picture::Why);
    let explanation = named.clone().next().filter(|first| **first == Picture::Why);
    let main = explanation
        .or(named.clone().find(has_highlight))
        .or(named.clone().next())
        .or(pictures.first())
        .copied();
    let improvisation = props.seen.improvisation.filter(|_| props.is_presenting);
    let main = improvisation
        .filter(|detour| detour.has_faults)
        .map(|_| Picture::Cluster)
        .or(main);
    let step_id = (
        props.visit,
        props.seen.current_step,
        improvisation.is_some(),
        is_tabbed,
    );
    let chosen = use_state_eq(|| None);
    let current = chosen
        .filter(|(chosen_for, _)| *chosen_for == step_id)
        .map(|(_, picture)| picture)
        .or(main);
    let mut choices = pictures.clone();
    if props.is_presenting {
        (pictures, choices) = arrangement::for_projector(&pictures, current);
    }
    use_scroll_to_highlights(props, current);
    let (offers_why, host) = (props.offers_why(), props.pane.host.clone());
    use_effect_with(props.seen.current_step, move |_| {
        move || host.dispatch(UiCommand::Explain(None))
    });

    let card = |picture: &Picture| {
        let title = match (
            picture,
            props
                .current_step()
                .and_then(|step| step.program.as_deref()),
        ) {
            (Picture::Store | Picture::Heap | Picture::Why, _) => None,
            (Picture::Program, name) => name,
            _ => Some((strings.pictures().title)(*picture)),
        };
        html! {
            <div key={picture.as_str()} class="panel picture" data-picture={picture.as_str()}
                data-current={(current == Some(*picture)).to_string()}>
                if let Some(title) = title { <h2>{ title }</h2> }
                { props.render_picture(*picture) }
            </div>
        }
    };
    let titles: Vec<String> = choices
        .iter()
        .map(|picture| (strings.pictures().title)(*picture).to_owned())
        .collect();
    let selected = choices
        .iter()
        .position(|picture| current == Some(*picture))
        .unwrap_or(choices.len());
    let choose = chosen.setter();
    let onselect = move |index: usize| choose.set(Some((step_id, choices[index])));
    let step = props.current_step();
    let usage = match props.is_task() || step.is_none() {
        true => Usage::Solving,
        false => Usage::Following,
    };
    let clients = props
        .lesson
        .as_ref()
        .map(|lesson| lesson_clients(lesson, step, strings));
    let contents = props.contents(&pictures);
    let (_, is_explaining) = use_host_value(&props.pane.host, |host| {
        (host.ui().layout(), host.ui().explanation().is_some())
    });
    let guided = Guided {
        has_explanation: is_explaining && offers_why,
        ..props.pane.host.guided(Activity::Lesson(contents))
    };
    let is_low =
        pictures.len() == 3 || matches!(contents.console, ConsoleSize::Half | ConsoleSize::Large);
    let guide = Some(match step {
        None => "page",
        Some(_) if improvisation.is_some() => "detour",
        Some(step) if step.task.is_some() => "task",
        Some(_) => "step",
    });
    let cards = html! {
        <div class="pictures" data-count={pictures.len().to_string()} data-tabbed={is_tabbed.then_some("true")} data-low={is_low.then_some("true")}>
            <div key={props.visit} class="picture-cards">{ for pictures.iter().map(card) }</div>
            <div key="tabs" class="picture-tabs"><Segmented label={strings.pictures().tabs} options={titles} {selected} {onselect} /></div>
        </div>
    };
    let panels = vec![
        (Place::Guide, props.guide.clone()),
        (Place::Pictures, cards),
        (
            Place::Explanation,
            html! { if offers_why { <ExplanationPanel pane={props.pane.clone()} /> } },
        ),
        (
            Place::Transcript,
            html! { <Console key={props.visit} pane={props.pane.clone()} {usage} {guide} {offers_why} clients={clients.unwrap_or_default()} /> },
        ),
    ];
    html! { <ContextProvider<Spotlight> context={spotlight}><GuidedFrame {guided} {panels} /></ContextProvider<Spotlight>> }
}

/// Returns the clients that a lesson names. If `step` is a task, the user can be those of its solution.
pub fn lesson_clients(lesson: &Lesson, step: Option<&Step>, words: &Strings) -> Vec<LessonClient> {
    let solution = step
        .filter(|step| step.task.is_some())
        .map_or(&[][..], |step| &step.lines);
    let offered: Vec<&String> = solution
        .iter()
        .filter_map(|line| line.shell.as_ref())
        .collect();
    let translated = lesson
        .clients
        .iter()
        .map(|text| (&text.en, (words.labels.text)(text).to_owned()));
    let others = offered
        .iter()
        .map(|shell| (*shell, words.shell_name(shell)));
    let client = |(shell, name): (&String, String)| LessonClient {
        shell: shell.clone(),
        name,
        is_offered: offered.contains(&shell),
    };
    translated.chain(others).map(client).collect()
}

/// Scrolls the lesson step's highlights into view.
#[hook]
fn use_scroll_to_highlights(props: &Props, current: Option<Picture>) {
    let progress = &props.seen;
    let is_finished = progress.is_finished();
    let is_fresh = !is_finished && !progress.has_run_any_command();
    let output = props.spotlight().output.filter(|_| is_finished || is_fresh);
    use_effect_with(
        (progress.current_step, is_finished, output, current),
        move |(.., output, _)| {
            let shows_output = output.is_some();
            spawn_local(async move {
                browser::sleep_ms(SCROLL_DELAY_MS).await;
                browser::scroll_within_panel(".picture :is(td, tr)[data-spot]");
                if shows_output {
                    browser::scroll_within_panel(".terminal [data-spot] mark");
                }
            });
        },
    );
}

#[derive(Clone, PartialEq, Properties)]
struct LivePictureProps {
    pane: PanelProps,
    picture: Picture,
}

/// Wraps a diagram that doesn't subscribe to changes itself, and rerenders it on every simulation
/// event.
#[component]
fn LivePicture(props: &LivePictureProps) -> Html {
    let pane = use_panel_updates(&props.pane, PaneData::Whole);
    match props.picture {
        Picture::Votes => votes::render_votes_picture(&pane),
        Picture::Request => html! { <request::RequestPicture ..pane /> },
        Picture::Why => html! { <why::WhyPicture ..pane /> },
        Picture::Storage => html! { <storage::StoragePicture ..pane /> },
        Picture::Pages => pages::render_pages_picture(&pane),
        _ => html! { <RedisPanel ..pane /> },
    }
}
