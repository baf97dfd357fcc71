//! Whether the content of a borrowed file goes into the link and the script: only if the visitor
//! says so.

use yew::prelude::*;

use super::panel::Shared;
use crate::i18n::Words;

/// Larger files are sent beside the script.
const BYTES_MAX: u64 = 8_000_000;

/// The choice, where the visit borrows a file that can go with it.
pub(super) fn choice(shared: &Shared, remake: &Callback<Shared>, words: &'static Words) -> Html {
    let visit = shared.session.visit();
    let borrowed = visit.iter().flat_map(|visit| visit.borrowed());
    let borrowed: Vec<_> = borrowed
        .map(|file| (file.path.clone(), file.size))
        .collect();
    let size: u64 = borrowed.iter().map(|(_, size)| size).sum();
    if borrowed.is_empty() || size > BYTES_MAX {
        return Html::default();
    }
    let names: Vec<String> = borrowed.into_iter().map(|(name, _)| name).collect();
    let (now, remake) = (shared.clone(), remake.clone());
    let onchange = Callback::from(move |_: Event| {
        remake.emit(Shared {
            holds_files: !now.holds_files,
            ..now.clone()
        });
    });
    html! {
        <label class="share-row">
            <input type="checkbox" checked={shared.holds_files} {onchange} />
            { (words.play.holds)(&names.join(", ")) }
        </label>
    }
}
