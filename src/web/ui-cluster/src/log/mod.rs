//! The members' Raft logs on a shared index axis, so that replication lag shows as a gap.
//!
//! Lessons and puzzles show the `table` alone. With *Messages*, the playground adds the details in `protocol`,
//! which make each entry a button.

pub mod detail;
pub mod labels;
pub mod protocol;
mod table;

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use protocol::use_protocol;
use session::{PaneData, play::LOG_ENTRIES_SHOWN};
use table::Table;
use ui_base::{
    command::PanelId,
    components::{Button, Variant},
    drawing::{
        geometry::Size,
        glossary::{FieldTerm, render_glossary_term},
        icon::{Glyph, icon},
        measure::use_picture_size,
        spotlight::use_spotlight,
    },
};
use ui_host::{PanelProps, render_close_side_button, render_maximize_button, use_panel_updates};

/// Bootstrap entries have term 1, so the first election is for term 2.
pub(crate) const FIRST_LEADER_TERM: u64 = 2;
/// The size assumed for the table until it has been measured.
const DEFAULT_SIZE: Size = Size::new(860.0, 300.0);
/// The number of entries that the playground reads up to the end of its page, which fills any window.
const PAGE_ENTRIES_MAX: u64 = 60;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LogPlace {
    #[default]
    Lesson,
    /// A panel beside the cluster, without internal entries.
    Playground,
    /// The same panel with every entry, and their details.
    Protocol,
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    #[prop_or_default]
    pub place: LogPlace,
}

/// The page that the user has turned to.
#[derive(Clone, Copy, PartialEq)]
struct Page {
    end: u64,
    /// The last and the highlighted index at that time. In a lesson, the choice lasts until either changes.
    chosen_for: (u64, Option<u64>),
}

#[component]
pub fn Log(props: &Props) -> Html {
    let pane = &use_panel_updates(&props.pane, PaneData::Log);
    let (host, strings, scroller) = (&pane.host, pane.words.log(), use_node_ref());
    let (size, _) = use_picture_size(&scroller, DEFAULT_SIZE);
    let chosen = use_state_eq(|| None::<Page>);
    let shows_protocol = props.place == LogPlace::Protocol;
    ui_host::host::use_host_value(host, |host| host.ui().layout().maximized);
    let count = match props.place != LogPlace::Lesson {
        true => {
            let last = host.read(|session| session.log(1)).last.0;
            PAGE_ENTRIES_MAX + chosen.map_or(0, |page| last.saturating_sub(page.end))
        }
        false => LOG_ENTRIES_SHOWN,
    };
    let (cluster, logs) = (
        host.cluster(),
        host.read(|session| session.log_tails(count)),
    );
    let spotlight = use_spotlight();
    let mut table = Table {
        pane,
        cluster: &cluster,
        logs: &logs,
        spotlight: &spotlight,
        size,
        protocol: None,
        hides_internal: props.place == LogPlace::Playground,
    };
    let (last, highlighted) = (table.last_index(), table.first_highlighted_index());
    let turn_to = {
        let chosen = chosen.setter();
        Callback::from(move |end: Option<u64>| {
            chosen.set(end.map(|end| Page {
                end,
                chosen_for: (last, highlighted),
            }));
        })
    };
    let protocol = use_protocol(shows_protocol.then_some(count), pane, &scroller, &turn_to);
    table.protocol = protocol.as_ref();
    let page = chosen.filter(|page| match shows_protocol {
        true => page.end < last,
        false => page.chosen_for == (last, highlighted),
    });
    // Only the protocol turns back to the entries of the cluster's startup.
    let first = if shows_protocol {
        1
    } else {
        table.first_relevant_index()
    };
    let columns = match page {
        Some(page) => table.page_ending_at(first, page.end),
        None => table.page_ending_at(
            table.first_relevant_index(),
            highlighted.map_or(last, |index| table.page_end(index)),
        ),
    };
    let (start, end) = (*columns.start(), *columns.end());
    let page_button = |page: usize, glyph: Glyph, end: u64| {
        let label = strings.pages[page];
        html! {
            <button type="button" class="button button--quiet button--small store-page" data-page={page.to_string()} aria-label={label} title={label} aria-description=""
                onclick={turn_to.reform(move |_| Some(end))}>{ icon(glyph) }</button>
        }
    };
    let pager = [
        (start > first && table.shown_columns(&(first..=start - 1)).next().is_some())
            .then(|| page_button(0, Glyph::Left, start - 1)),
        (end < last).then(|| page_button(1, Glyph::Right, table.page_end(end + 1))),
    ]
    .map(Option::unwrap_or_default);
    table
        .protocol
        .inspect(|protocol| protocol.choose_tab_stop(&columns));
    let picture = html! {
        <div class="log-picture" ref={scroller} data-compact={table.is_compact().to_string()} data-low={table.is_low().to_string()}
            tabindex={table.protocol.is_none().then_some("0")} role="group" aria-label={table.protocol.is_none().then_some(strings.raft_log)}
            onkeydown={table.protocol.map(|protocol| protocol.onkeydown.clone())}>
            { table.render(&columns) }
        </div>
    };
    if props.place == LogPlace::Lesson {
        return html! { <>{ picture }{ table.render_legend(&columns) }{ for pager }</> };
    }
    let onpointerleave = table
        .protocol
        .map(|protocol| protocol.on_inspect.reform(|_| None));
    html! {
        <section class="panel log" data-density="compact" data-rows={logs.len().to_string()} aria-label={strings.title} {onpointerleave}>
            <header class="panel__head">
                <h2 class="panel__title">{ render_glossary_term(FieldTerm::Log, strings.title) }</h2>
                <span class="grow" />
                if end < last && shows_protocol { <Button variant={Variant::Quiet} onclick={turn_to.reform(|_| None)}>{ strings.newest }</Button> }
                <>{ for pager }</>
                if shows_protocol { { render_maximize_button(pane, PanelId::Log, strings.title) } }
                { render_close_side_button(pane, strings.title) }
            </header>
            { picture }
            if let Some(protocol) = table.protocol {
                { protocol.render_detail(&cluster) }
            } else if table.shown_columns(&columns).next().is_none() {
                <p class="log-empty">{ strings.no_writes }</p>
            } else {
                { table.render_legend(&columns) }
            }
        </section>
    }
}
