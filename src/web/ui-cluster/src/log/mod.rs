//! The members' Raft logs on a shared index axis, so that replication lag shows as a gap.
//!
//! Lessons and puzzles show the `table` alone. The Workbench adds the details in `protocol`, which make
//! each entry a button.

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
use ui_host::{PanelProps, render_maximize_button, use_panel_updates};

/// The size assumed for the table until it has been measured.
const DEFAULT_SIZE: Size = Size::new(860.0, 300.0);
/// The number of entries that the Workbench reads up to the end of its page, which fills any window.
const PAGE_ENTRIES_MAX: u64 = 60;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    /// Whether this is the Workbench's panel, which has a header and can reach every entry.
    #[prop_or_default]
    pub shows_protocol: bool,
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
    let count = match props.shows_protocol {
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
    let protocol = use_protocol(
        props.shows_protocol.then_some(count),
        pane,
        &scroller,
        &turn_to,
    );
    table.protocol = protocol.as_ref();
    let page = chosen.filter(|page| match props.shows_protocol {
        true => page.end < last,
        false => page.chosen_for == (last, highlighted),
    });
    // Only the Workbench turns back to the entries of the cluster's startup.
    let first = if props.shows_protocol {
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
        (start > first).then(|| page_button(0, Glyph::Left, start - 1)),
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
    let Some(protocol) = table.protocol else {
        return html! { <>{ picture }{ table.render_legend(&columns) }{ for pager }</> };
    };
    html! {
        <div class="panel log" data-rows={logs.len().to_string()} onpointerleave={protocol.on_inspect.reform(|_| None)}>
            <header class="panel__head">
                <h3 class="panel__title">{ render_glossary_term(FieldTerm::Log, strings.title) }</h3>
                <span class="grow" />
                if end < last { <Button variant={Variant::Quiet} onclick={turn_to.reform(|_| None)}>{ strings.newest }</Button> }
                <>{ for pager }</>
                { render_maximize_button(pane, PanelId::Log, strings.title) }
            </header>
            { picture }
            { protocol.render_detail(&cluster) }
        </div>
    }
}
