//! The narrated log, as the puzzles and the playground show it.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use session::play::narration::{Event, narrate};
use ui_base::{
    components::IconButton,
    drawing::{icon::Glyph, prose::render_prose},
    i18n::Strings,
};
use ui_host::PanelProps;
use units::{Micros, Say as _};

const MAX_EVENTS_SHOWN: usize = 40;

pub(crate) fn render_event(event: &Event, strings: &Strings) -> Html {
    html! { <p class="narrated" data-tone={event.tone()}>{ render_prose(&event.say(strings.language.speech())) }</p> }
}

/// Renders the playground's log, up to the playhead. `faults` describes the faults, which are not
/// events because a puzzle lists them as moves.
pub fn render_recent_events(
    pane: &PanelProps,
    faults: &[(Micros, String)],
    on_close: Callback<MouseEvent>,
) -> Html {
    let (events, title) = (
        pane.host.read(|session| narrate(session, Micros::ZERO)),
        pane.words.learn().narration,
    );
    let mut faults = faults
        .iter()
        .filter(|(time, _)| *time <= pane.host.now())
        .peekable();
    let fault =
        |(_, text): &(Micros, String)| html! { <p class="narrated" data-tone="bad">{ text }</p> };
    let mut lines = Vec::new();
    for (time, event) in &events[events.len().saturating_sub(MAX_EVENTS_SHOWN)..] {
        lines.extend(std::iter::from_fn(|| faults.next_if(|(at, _)| at <= time)).map(fault));
        lines.push(render_event(event, pane.words));
    }
    lines.extend(faults.map(fault));
    let recent = lines.split_off(lines.len().saturating_sub(MAX_EVENTS_SHOWN));
    html! {
        <div class="narration" data-testid="narration">
            <h2>{ title }<IconButton icon={Glyph::Cross} label={pane.words.puzzle().close} onclick={on_close} /></h2>
            <div role="group" aria-label={title} tabindex="0"><div>{ for recent }</div></div>
        </div>
    }
}
