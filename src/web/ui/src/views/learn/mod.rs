//! The Learn view: the store diagram, the cluster diagram and the terminal, with few controls. Next
//! to them is either the tour's panel or the playground's buttons. The third tab, Lessons, is
//! implemented in `crate::features::lesson`.

pub(crate) mod cluster;
pub(crate) mod command;
mod commit_animation;
mod header;
mod preview;
mod scrubber;
mod suggestions;
mod tour;

use std::{rc::Rc, sync::Arc};

use yew::prelude::*;

use crate::{
    PanelProps,
    drawing::memo::AlwaysEqual,
    features::{
        class,
        glossary::GlossaryPopover,
        homework, initial_session,
        lesson::{EDITOR_PARAMETER, LessonPanel},
        presentation,
    },
    host::{Host, OpenStatus, Session},
    panel::{
        store::Store,
        terminal::{Terminal, TerminalLabels},
    },
    platform::{browser, prefs::Prefs, rest::use_is_fully_loaded},
};
use ::article::ArticleChecker;
use cluster::{ClusterPicture, LessonOptions};
use header::Header;
use session::lesson::{CUSTOM_LESSON_FILE, Guide, Lesson, LessonSource, TOUR, parse};
pub(crate) use tour::MAIN_BUTTON_ID;
use tour::Tour;

/// The key under which the selected tab is saved with the session.
const TAB_STATE_KEY: &str = "learn";

/// The URL parameters that open something in the Lessons tab, or in the Workbench's lesson panel.
pub(crate) const LESSON_PARAMETERS: [&str; 10] = [
    "sheet",
    "task",
    "error",
    "door",
    "lesson",
    "step",
    "goto",
    homework::PARAMETER,
    EDITOR_PARAMETER,
    class::PARAMETER,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tab {
    Tour,
    Playground,
    Lessons,
}

impl Tab {
    fn as_str(self) -> &'static str {
        match self {
            Self::Tour => "tour",
            Self::Playground => "playground",
            Self::Lessons => "lessons",
        }
    }

    /// Returns the tab to show. If the user has not selected a tab, this is the tour until they run
    /// a command, and then the playground.
    fn current(host: &Host) -> Self {
        let is_in_url = |tab: Self| browser::query_param("mode").as_deref() == Some(tab.as_str());
        let is_staged = host.read(custom_tour_style_lesson).is_some();
        if LESSON_PARAMETERS
            .iter()
            .any(|name| browser::query_param(name).is_some())
            && (!is_staged || browser::query_param(homework::PARAMETER).is_some())
        {
            return Self::Lessons;
        }
        match host.panel_state(TAB_STATE_KEY).as_str() {
            "lessons" => Self::Lessons,
            _ if !is_staged && host.read(is_lesson_session) => Self::Lessons,
            "playground" => Self::Playground,
            "tour" if host.has_started_guide() => Self::Tour,
            _ if is_staged => Self::Tour,
            "" if is_in_url(Self::Playground) => Self::Playground,
            "" if is_in_url(Self::Lessons) => Self::Lessons,
            "" if presentation::is_on() && can_start_tour(host) => Self::Lessons,
            _ if can_start_tour(host) => Self::Tour,
            _ => Self::Playground,
        }
    }

    fn select(self, host: &Host) {
        if self != Self::Lessons {
            browser::remove_query_params(&LESSON_PARAMETERS);
            if host.read(custom_tour_style_lesson).is_none() {
                leave_lesson(host);
            }
        }
        if self != Self::Tour {
            host.close_guide();
        } else if !host.has_started_guide() && !can_start_tour(host) {
            host.open_user_created_session(Session::with_ready_cluster(
                initial_session::tour_config(),
            ));
            host.set_open_status(OpenStatus::Tour);
        }
        host.set_panel_state(TAB_STATE_KEY, self.as_str().to_owned());
        host.notify_changed();
    }
}

/// Whether a session belongs to a lesson, a challenge or an article, rather than to the user.
fn is_lesson_session(session: &Session) -> bool {
    session.is_guided() || ArticleChecker::article_text_of(session).is_some()
}

/// Leaves a lesson's session and returns to the user's own. Starts a new session if the user has
/// none, as when a link opened the lesson.
pub(crate) fn leave_lesson(host: &Host) {
    if host.read(is_lesson_session) {
        host.switch_session(
            |session| !is_lesson_session(session),
            || Some(initial_session::new_session()),
        );
    }
}

pub(crate) fn show_lesson_catalog(host: &Host) {
    Tab::Lessons.select(host);
}

/// Whether the session is still the untouched default cluster, which the tour requires.
fn can_start_tour(host: &Host) -> bool {
    host.input_count() == 0
        && host.read(|session| *session.world().config() == initial_session::tour_config())
}

/// Returns the user-written lesson that this session belongs to, but only if the lesson is divided
/// into stages, the step-by-step sections that the built-in tour uses.
pub(crate) fn custom_tour_style_lesson(session: &Session) -> Option<Lesson> {
    let Some(LessonSource::Own(text)) = session.lesson() else {
        return None;
    };
    parse(CUSTOM_LESSON_FILE, &text)
        .ok()
        .filter(|lesson| lesson.stages().next().is_some())
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The panel props. Their host changes on every simulation event, which rerenders the view.
    pub(crate) pane: PanelProps,
    /// Panel props that don't change on every event, for components that subscribe to changes
    /// themselves.
    pub(crate) stable_pane: PanelProps,
    pub(crate) prefs: Prefs,
    pub(crate) on_prefs: Callback<Prefs>,
    pub(crate) on_workbench: Callback<MouseEvent>,
    /// Switches to the Workbench without making it the default.
    pub(crate) on_workbench_once: Callback<()>,
    /// The ARIA live regions and notices to render below the header.
    pub(crate) children: Html,
}

/// Slows the clock for writes and elections while this view is shown, and resumes a started tour.
#[hook]
fn use_learn_clock(host: &Host, tab: Tab, lesson: &Arc<Lesson>) {
    let clock_host = host.clone();
    use_effect_with((), move |()| {
        clock_host.set_clock(|clock| clock.is_learn_view = true);
        move || {
            clock_host.close_guide();
            clock_host.set_clock(|clock| clock.is_learn_view = false);
        }
    });
    let (host, lesson) = (host.clone(), lesson.clone());
    use_effect_with((host.session_id(), tab), move |_| {
        let has_begun = host.has_started_guide() || host.read(Session::is_guided);
        if tab == Tab::Tour && has_begun && host.guide().is_none() {
            host.open_guide(lesson);
        }
    });
}

/// Opens the tour at the stage that the URL names, as in `?stage=3`, by playing the earlier stages.
/// The parameter is then removed, so that a reload keeps the reader's progress.
#[hook]
fn use_tour_stage_from_url(host: &Host, lesson: &Arc<Lesson>) {
    let (host, lesson) = (host.clone(), lesson.clone());
    use_effect_with((), move |()| {
        let Some(stage) = browser::query_param("stage").and_then(|text| text.parse::<usize>().ok())
        else {
            return;
        };
        browser::remove_query_params(&["stage"]);
        let earlier_stages = stage.min(lesson.stages().count()).saturating_sub(1);
        Tab::Tour.select(&host);
        host.open_guide(lesson);
        host.with_guide(|guide, session| {
            guide.restart(session)?;
            (0..earlier_stages).try_for_each(|_| {
                guide.press(session)?;
                guide.skip(session)
            })
        });
    });
}

#[component]
pub(crate) fn Learn(props: &Props) -> Html {
    let (pane, host) = (&props.pane, &props.pane.host);
    let lesson = use_memo(host.session_id(), |_| {
        let tour = || parse("tour", TOUR).expect("a test validates the tour");
        Arc::new(host.read(custom_tour_style_lesson).unwrap_or_else(tour))
    });
    let tab = Tab::current(host);
    use_learn_clock(host, tab, &lesson);
    use_tour_stage_from_url(host, &lesson);
    let on_tab = {
        let host = host.clone();
        Callback::from(move |chosen: Tab| match (tab, chosen) {
            (Tab::Lessons, Tab::Lessons) => browser::click("[data-act=catalog]"),
            _ => chosen.select(&host),
        })
    };
    let tour = (tab == Tab::Tour).then(|| Tour {
        pane,
        guide: host
            .guide()
            .unwrap_or_else(|| host.read(|session| Guide::new((*lesson).clone(), session))),
        lesson: (*lesson).clone(),
        on_playground: on_tab.reform(|_| Tab::Playground),
        on_lessons: on_tab.reform(|_| Tab::Lessons),
    });
    tour::use_tour_terminal(host, tour.as_ref());
    let is_fully_loaded = use_is_fully_loaded();
    let header = Header { props, tab, on_tab };
    let stable = || props.stable_pane.clone();
    let tour = tour.as_ref();
    let staging = tour.map(Tour::cluster_options);
    let labels = LessonOptions::terminal_labels(staging.as_ref(), pane.words);
    html! {
        <div class="learn" data-testid="learn" data-tab={tab.as_str()} data-picture={tour.map(Tour::main_picture_name)}
            data-highlight={tour.map(Tour::highlighted_element_name)}>
            { header.render() }
            { props.children.clone() }
            { tour.and_then(Tour::render_homework_bar) }
            if tab == Tab::Lessons {
                <LessonPanel pane={pane.clone()} learn={(stable(), props.on_workbench_once.clone())} />
            } else {
                <main>
                    { tour.map_or_else(|| suggestions::render_playground_panel(pane), Tour::render_panel) }
                    <ClusterPicture pane={stable()} {staging} />
                    <Store pane={stable()} presentation={tour.map(Tour::store_presentation)} />
                    { tour.filter(|tour| tour.has_run_no_commands()).map(|_| preview::render_tour_preview(&pane.words.learn)).unwrap_or_default() }
                    <ContextProvider<TerminalLabels> context={labels}>
                        <Terminal key={host.session_id()} ..stable() />
                    </ContextProvider<TerminalLabels>>
                    if tour.is_none() { <scrubber::Scrubber ..pane.clone() /> }
                </main>
                // The lesson panel has its own popover, which also links to lessons.
                if is_fully_loaded {
                    <GlossaryPopover words={pane.words} heads={Rc::<Vec<_>>::default()} learn={AlwaysEqual(Callback::noop())} />
                }
            }
        </div>
    }
}
