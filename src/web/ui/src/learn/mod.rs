//! The Learn view: the store picture, the cluster picture and the terminal, with few controls. Beside
//! them stands either the tour's guide or the playground's buttons.

mod caption;
mod cluster;
mod header;
mod landing;
mod preview;
mod scrubber;
mod suggestions;
mod tour;

use std::sync::Arc;

use yew::prelude::*;

use crate::{
    Pane, browser,
    host::{Arrival, Host, Session},
    node,
    prefs::Prefs,
    store::Store,
    terminal::{Labels, Terminal},
};
use cluster::ClusterPicture;
use header::Header;
use session::lesson::{Guide, Lesson, LessonWorld, OWN, TOUR, parse};
use tour::Tour;

/// The name under which the tab is stored with the session.
const TAB: &str = "learn";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tab {
    Tour,
    Playground,
}

impl Tab {
    fn word(self) -> &'static str {
        match self {
            Self::Tour => "tour",
            Self::Playground => "playground",
        }
    }

    /// The chosen tab. Until one is chosen, any command opens the playground.
    fn of(host: &Host) -> Self {
        let is_asked = browser::parameter("mode").as_deref() == Some(Self::Playground.word());
        match host.looked_at(TAB).as_str() {
            "playground" => Self::Playground,
            "tour" if host.has_started_guide() => Self::Tour,
            _ if host.read(staged_lesson).is_some() => Self::Tour,
            "" if is_asked => Self::Playground,
            _ if can_start_tour(host) => Self::Tour,
            _ => Self::Playground,
        }
    }

    fn choose(self, host: &Host) {
        if self == Self::Playground {
            host.close_guide();
        } else if !host.has_started_guide() && !can_start_tour(host) {
            host.show_own(Session::ready(node::tour_config()));
            host.arrive(Arrival::Tour);
        }
        host.look_at(TAB, self.word().to_owned());
        host.changed();
    }
}

/// The tour needs the default cluster with an empty store.
fn can_start_tour(host: &Host) -> bool {
    host.inputs() == 0 && host.read(|session| *session.world().config() == node::tour_config())
}

/// The user's own lesson that this session belongs to, if it has stages.
pub(crate) fn staged_lesson(session: &Session) -> Option<Lesson> {
    let Some(LessonWorld::Own(text)) = session.lesson() else {
        return None;
    };
    parse(OWN, &text)
        .ok()
        .filter(|lesson| lesson.stages().next().is_some())
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Its host changes with every event.
    pub(crate) pane: Pane,
    /// For components that subscribe to changes themselves.
    pub(crate) stable_pane: Pane,
    pub(crate) prefs: Prefs,
    pub(crate) on_prefs: Callback<Prefs>,
    pub(crate) on_workbench: Callback<MouseEvent>,
    pub(crate) on_lessons: Callback<MouseEvent>,
    /// Live regions and notices.
    pub(crate) children: Html,
}

/// Slows the clock for writes and elections while this view is shown, and resumes a started tour.
#[hook]
fn use_clock(host: &Host, tab: Tab, lesson: &Arc<Lesson>) {
    let own = host.clone();
    use_effect_with((), move |()| {
        own.set_clock(|clock| clock.explains = true);
        move || {
            own.close_guide();
            own.set_clock(|clock| clock.explains = false);
        }
    });
    let (host, lesson) = (host.clone(), lesson.clone());
    use_effect_with((host.visit(), tab), move |_| {
        let has_begun = host.has_started_guide() || host.read(Session::is_guided);
        if tab == Tab::Tour && has_begun && host.guide().is_none() {
            host.open_guide(lesson);
        }
    });
}

#[component]
pub(crate) fn Learn(props: &Props) -> Html {
    let (pane, host) = (&props.pane, &props.pane.host);
    let lesson = use_memo(host.visit(), |_| {
        let tour = || parse("tour", TOUR).expect("a test validates the tour");
        Arc::new(host.read(staged_lesson).unwrap_or_else(tour))
    });
    let tab = Tab::of(host);
    use_clock(host, tab, &lesson);
    let on_tab = {
        let host = host.clone();
        Callback::from(move |tab: Tab| tab.choose(&host))
    };
    let tour = (tab == Tab::Tour).then(|| Tour {
        pane,
        guide: host
            .guide()
            .unwrap_or_else(|| host.read(|session| Guide::new((*lesson).clone(), session))),
        lesson: (*lesson).clone(),
        on_playground: on_tab.reform(|_| Tab::Playground),
        on_lessons: props.on_lessons.clone(),
    });
    tour::use_keys(host, tour.as_ref());
    let header = Header { props, tab, on_tab };
    let stable = || props.stable_pane.clone();
    let tour = tour.as_ref();
    let staging = tour.map(Tour::staging);
    let labels = Labels {
        placeholder: pane.words.learn.placeholder,
        shells: staging
            .clone()
            .map(|staging| staging.client_names)
            .unwrap_or_default(),
    };
    html! {
        <div class="learn" data-testid="learn" data-tab={tab.word()} data-picture={tour.map(Tour::picture)}
            data-highlight={tour.map(Tour::highlight)}>
            { header.render() }
            { props.children.clone() }
            <main>
                { tour.map_or_else(|| suggestions::panel(pane), Tour::panel) }
                <ClusterPicture pane={stable()} {staging} />
                <Store pane={stable()} presentation={tour.map(Tour::presentation)} />
                { tour.filter(|tour| tour.is_untouched()).map(|_| preview::coming_up(&pane.words.learn)).unwrap_or_default() }
                <ContextProvider<Labels> context={labels}>
                    <Terminal key={host.visit()} ..stable() />
                </ContextProvider<Labels>>
                if tour.is_none() { <scrubber::Scrubber ..pane.clone() /> }
            </main>
        </div>
    }
}
