//! The inspector: one instrument at a time, chosen by tabs.

#![warn(clippy::wildcard_enum_match_arm)]

use yew::prelude::*;

use super::{
    Pane, browser,
    checks::{Search, checks, use_search},
    host::{Host, Session},
    i18n::Words,
    icon::{Glyph, icon},
    leases::Leases,
    program::Program,
    redis::RedisPanel,
    requests::Requests,
    revisions::Revisions,
    storage::Storage,
    thread::thread,
    use_pane,
    watchers::Watchers,
    why::Decisions,
};
use session::PaneData;

/// By this name its tab is remembered.
const PANEL: &str = "inspector";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Instrument {
    /// The store picture, and a key's history.
    Revisions,
    /// The store picture with the lease heap, and a table of leases.
    Leases,
    /// Watchers over the revision axis.
    Watchers,
    /// A member's memory and disk.
    Storage,
    /// What members decided.
    Decisions,
    /// What must hold, and what clients were told.
    Checks,
    /// A request in five forms.
    Request,
    /// A Go program.
    Program,
    /// etcd and a Redis, in worlds that have one.
    Redis,
}

impl Instrument {
    const ALL: [Self; 9] = [
        Self::Redis,
        Self::Revisions,
        Self::Leases,
        Self::Watchers,
        Self::Storage,
        Self::Decisions,
        Self::Request,
        Self::Checks,
        Self::Program,
    ];

    /// Those that have something to show in this world.
    fn of(pane: &Pane) -> &'static [Self] {
        let redis = pane.host.read(Session::has_redis);
        &Self::ALL[usize::from(!redis)..]
    }

    /// The one that the page's address asks for: `?view=leases`.
    fn asked() -> Option<Self> {
        let id = format!("tab-{}", browser::parameter("view")?);
        Self::ALL
            .into_iter()
            .find(|instrument| instrument.id() == id)
    }

    /// The one that was looked at when the visit was left.
    fn kept(host: &Host) -> Option<Self> {
        let id = host.looked_at(PANEL);
        Self::ALL
            .into_iter()
            .find(|instrument| instrument.id() == id)
    }

    fn title(self, words: &Words) -> &'static str {
        match self {
            Self::Revisions => words.app.revisions,
            Self::Leases => words.app.leases,
            Self::Watchers => words.watchers.title,
            Self::Storage => words.storage.title,
            Self::Decisions => words.why.decisions,
            Self::Checks => words.checks.title,
            Self::Request => words.requests.request,
            Self::Program => words.program.title,
            Self::Redis => words.redis.title,
        }
    }

    fn id(self) -> &'static str {
        match self {
            Self::Revisions => "tab-revisions",
            Self::Leases => "tab-leases",
            Self::Watchers => "tab-watchers",
            Self::Storage => "tab-storage",
            Self::Decisions => "tab-decisions",
            Self::Checks => "tab-checks",
            Self::Request => "tab-request",
            Self::Program => "tab-program",
            // As released addresses name it.
            Self::Redis => "tab-sides",
        }
    }

    /// The tab after it, or before it, in a circle.
    fn beside(self, back: bool, all: &[Self]) -> Self {
        let place = all
            .iter()
            .position(|instrument| *instrument == self)
            .unwrap_or_default();
        all[(place + if back { all.len() - 1 } else { 1 }) % all.len()]
    }
}

/// The instrument that was chosen: by the address, or before the visit was left.
#[hook]
fn use_chosen(pane: &Pane, first: Instrument) -> UseStateHandle<Option<Instrument>> {
    let chosen = use_state(|| None);
    {
        // What a world with a Redis is for is chosen there, and only there.
        let chosen = chosen.clone();
        use_effect_with(first, move |_| chosen.set(Instrument::asked()));
    }
    {
        let (chosen, host) = (chosen.clone(), pane.host.clone());
        use_effect_with(pane.host.visit(), move |_| {
            if let (None, Some(kept)) = (Instrument::asked(), Instrument::kept(&host)) {
                chosen.set(Some(kept));
            }
        });
    }
    chosen
}

/// The inspector's panel.
#[component]
pub fn Inspector(pane: &Pane) -> Html {
    let pane = &use_pane(pane, PaneData::Store);
    let all = Instrument::of(pane);
    let first = all[0];
    let chosen = use_chosen(pane, first);
    // It goes on while another instrument is looked at.
    let search = use_search();
    let choose = Callback::from({
        let (chosen, host) = (chosen.clone(), pane.host.clone());
        move |instrument: Instrument| {
            host.look_at(PANEL, instrument.id().to_owned());
            chosen.set(Some(instrument));
        }
    });
    let chosen = chosen
        .filter(|instrument| all.contains(instrument))
        .unwrap_or(first);
    // A narrow window shows only some of the tabs.
    use_effect_with(chosen.id(), |id| browser::reveal(id));
    let walk = {
        let choose = choose.clone();
        Callback::from(move |event: KeyboardEvent| {
            // From where the focus is: a second key may come before the first one is drawn.
            let id = event
                .target_dyn_into::<web_sys::Element>()
                .map(|element| element.id());
            let from = all
                .iter()
                .find(|instrument| id.as_deref() == Some(instrument.id()))
                .unwrap_or(&chosen);
            let next = match event.key().as_str() {
                "ArrowLeft" => from.beside(true, all),
                "ArrowRight" => from.beside(false, all),
                "Home" => all[0],
                "End" => all[all.len() - 1],
                _ => return,
            };
            event.prevent_default();
            choose.emit(next);
            browser::focus_id(next.id());
        })
    };
    html! {
        <section class="panel inspector" aria-label={pane.words.app.inspector}
            data-testid="inspector">
            <div class="panel-head">
                <h2 class="heard">{ pane.words.app.inspector }</h2>
                <div class="tabs" role="tablist" aria-label={pane.words.app.instruments}
                    onkeydown={walk}>
                    { for all.iter().map(|instrument| tab(pane, *instrument, chosen, &choose)) }
                </div>
                <span class="grow" />
                <button type="button" class="button smaller" data-kind="quiet" data-shape="square"
                    data-act="middle" aria-label={pane.words.app.smaller}
                    title={pane.words.app.smaller_how}>{ icon(Glyph::Cross) }</button>
            </div>
            <div class="instrument" role="tabpanel" id="instrument"
                aria-labelledby={chosen.id()}>
                { instrument(pane, chosen, &search) }
            </div>
            // Below, so that what was pressed stays where it is.
            { thread(pane) }
        </section>
    }
}

fn tab(
    pane: &Pane,
    instrument: Instrument,
    chosen: Instrument,
    choose: &Callback<Instrument>,
) -> Html {
    let selected = instrument == chosen;
    let choose = choose.reform(move |_: MouseEvent| instrument);
    html! {
        <button class="tab" role="tab" id={instrument.id()} aria-selected={selected.to_string()}
            aria-controls="instrument" tabindex={if selected { "0" } else { "-1" }}
            onclick={choose}>
            { instrument.title(pane.words) }
            if let Some(count) = count(pane, instrument) {
                <span class="count">{ count }</span>
            }
        </button>
    }
}

/// The number beside a tab's title.
fn count(pane: &Pane, instrument: Instrument) -> Option<usize> {
    match instrument {
        Instrument::Revisions
        | Instrument::Storage
        | Instrument::Decisions
        | Instrument::Checks
        | Instrument::Request
        | Instrument::Program
        | Instrument::Redis => None,
        Instrument::Watchers => {
            let watchers = pane.host.read(Session::watching);
            (watchers > 0).then_some(watchers)
        }
        Instrument::Leases => {
            let leases = pane.host.read(Session::lease_count);
            (leases > 0).then_some(leases)
        }
    }
}

fn instrument(pane: &Pane, instrument: Instrument, search: &Search) -> Html {
    match instrument {
        Instrument::Checks => checks(pane, search),
        Instrument::Revisions => html! { <Revisions ..pane.clone() /> },
        Instrument::Leases => html! { <Leases ..pane.clone() /> },
        Instrument::Watchers => html! { <Watchers ..pane.clone() /> },
        Instrument::Storage => html! { <Storage ..pane.clone() /> },
        Instrument::Decisions => html! { <Decisions ..pane.clone() /> },
        Instrument::Request => html! { <Requests ..pane.clone() /> },
        Instrument::Redis => html! { <RedisPanel ..pane.clone() /> },
        Instrument::Program => html! { <Program key={pane.host.visit()} ..pane.clone() /> },
    }
}
