//! A sentence of a puzzle's narration.

use yew::prelude::*;

use session::play::narration::Remark;
use ui_base::{drawing::prose::render_prose, i18n::Strings};
use units::{Named, Say as _};

pub(crate) fn render_event(event: &Named<Remark>, strings: &Strings) -> Html {
    html! { <p class="narrated" data-tone={event.claim.tone()}>{ render_prose(&event.say(strings.language.speech())) }</p> }
}
