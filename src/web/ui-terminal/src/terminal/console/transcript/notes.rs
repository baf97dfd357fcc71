//! The lines about clients, and the pre-votes that the playground's console leaves out.

use yew::prelude::*;

use session::{
    model::{ConsoleEntry, Event},
    view::ClientNote,
};
use ui_base::{
    drawing::{formatting::format_minutes_seconds, prose::render_prose},
    i18n::Strings,
};

pub(super) fn render_client_note(note: &ClientNote, index: usize, words: &Strings) -> Html {
    let is_end = note.event.claim.is_end();
    html! {
        <div key={format!("client {index}")} class="entry" data-entry="client" data-tone={if is_end { "caution" } else { "fault" }}
            aria-live={(!is_end).then_some("off")}>
            <p class="entry__event">
                <span>{ render_prose(&words.language.localize(&*note.event)) }</span>
                <span class="entry__margin">{ format_minutes_seconds(note.at.stamp.time) }</span>
            </p>
        </div>
    }
}

/// Returns the IDs among which failed pre-votes are shown while the entry `explained` has its *Why?* open. If
/// that is a cluster event, they are those between the election before it and its own.
pub(super) fn unfolded_pre_votes(
    entries: &[ConsoleEntry],
    explained: Option<u64>,
) -> std::ops::Range<u64> {
    let is_explained =
        |entry: &ConsoleEntry| Some(entry.id) == explained && entry.content.event().is_some();
    let Some(index) = entries.iter().position(is_explained) else {
        return 0..0;
    };
    let is_election =
        |entry: &&ConsoleEntry| matches!(entry.content.event(), Some(Event::Elected(..)));
    let (earlier, later) = entries.split_at(index);
    let start = earlier
        .iter()
        .rfind(is_election)
        .map_or(0, |entry| entry.id);
    start
        ..later
            .iter()
            .find(is_election)
            .map_or(u64::MAX, |entry| entry.id)
}
