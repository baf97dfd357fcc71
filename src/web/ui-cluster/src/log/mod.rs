//! The members' Raft logs on a shared index axis, so that replication lag shows as a gap.
//!
//! Lessons and puzzles show the `table` alone. The playground adds the details in `protocol`, which make each
//! entry a button.

pub mod detail;
pub mod labels;
pub mod protocol;
mod table;

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use protocol::use_protocol;
use session::{PaneData, play::LOG_ENTRIES_SHOWN};
use table::Table;
use ui_base::drawing::{
    geometry::Size,
    icon::{Glyph, icon},
    measure::use_picture_size,
    spotlight::use_spotlight,
};
use ui_host::{PanelProps, use_panel_updates};

/// Bootstrap entries have term 1, so the first election is for term 2.
pub(crate) const FIRST_LEADER_TERM: u64 = 2;
/// The size assumed for the table until it has been measured.
const DEFAULT_SIZE: Size = Size::new(860.0, 300.0);
/// The number of entries that the playground reads up to the end of its page, which fills any window.
const PAGE_ENTRIES_MAX: u64 = 60;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    #[prop_or_default]
    pub is_playground: bool,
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
    let shows_protocol = props.is_playground;
    let count = match shows_protocol {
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
        (start > first).then(|| page_button(0, Glyph::Left, start - 1)),
        (end < last).then(|| page_button(1, Glyph::Right, table.page_end(end + 1))),
    ]
    .map(Option::unwrap_or_default);
    table
        .protocol
        .inspect(|protocol| protocol.choose_tab_stop(&columns));
    let picture = html! {
        <div class="log-picture" ref={scroller} data-compact={table.is_compact().to_string()} data-low={table.is_low().to_string()}
            tabindex={table.protocol.is_none().then_some("0")} role="group" aria-label={table.protocol.is_none().then_some(strings.title)}
            onkeydown={table.protocol.map(|protocol| protocol.onkeydown.clone())}>
            { table.render(&columns) }
        </div>
    };
    let picture = html! { <>{ picture }{ table.render_legend(&columns) }{ for pager }</> };
    let Some(protocol) = table.protocol else {
        return picture;
    };
    html! {
        <section class="log" data-density="compact" aria-label={strings.title} onpointerleave={protocol.on_inspect.reform(|_| None)}>
            { protocol.render_detail(&cluster) }
            { picture }
        </section>
    }
}
