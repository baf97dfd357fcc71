//! The diagram of the pages in one member's database file, colored by what they hold.

use yew::prelude::*;

use super::storage;
use crate::i18n::FeatureStrings as _;
use etcd::PageKind;
use ui_host::PanelProps;

const PAGE_BYTES: u64 = 4096;

/// Returns the index of the legend entry for a kind of page.
const fn legend_index(kind: PageKind) -> usize {
    match kind {
        PageKind::Key => 0,
        PageKind::Other => 1,
        PageKind::Left | PageKind::Free => 2,
    }
}

pub(super) fn render_pages_picture(pane: &PanelProps) -> Html {
    let (strings, (member, storage)) = (pane.words.pictures(), storage::read_member_storage(pane));
    let file = &storage.file;
    let square = |index: usize| html! { <i data-use={index.to_string()} /> };
    let legend = |(index, name): (usize, &'static str)| {
        let uses = file
            .uses
            .iter()
            .filter(|(kind, _)| legend_index(*kind) == index);
        html! { <span>{ square(index) }{ format!("{name} {}", uses.map(|(_, count)| count).sum::<u64>()) }</span> }
    };
    let summary = (strings.file)(
        pane.host.cluster().member_name(member),
        file.pages * PAGE_BYTES / 1000,
        file.each,
    );
    html! {
        <>
            <p class="picture-of">{ summary }</p>
            <div class="pages-picture" data-few={(file.cells.len() < 40).to_string()} aria-hidden="true">
                { for file.cells.iter().map(|kind| square(legend_index(*kind))) }
            </div>
            <p class="picture-legend">{ for strings.page_uses.into_iter().enumerate().map(legend) }</p>
        </>
    }
}
