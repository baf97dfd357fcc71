//! The choice of where a share link opens: at the start, as a demonstration, or at this moment.

use yew::prelude::*;

use super::shared_session::SharedSession;
use crate::{i18n::FeatureStrings as _, tab::Tab};
use ui_base::{
    components::{Button, Segmented, Target},
    drawing::{icon::Glyph, prose::render_prose},
    i18n::Strings,
};
use ui_host::host::Host;

pub(super) fn render_start_choice(
    host: &Host,
    shared: &SharedSession,
    regenerate: &Callback<SharedSession>,
    words: &'static Strings,
) -> Option<Html> {
    let (strings, recorded) = (words.share(), shared.playable.clone()?);
    let (current, preview_host) = (shared.clone(), host.clone());
    let onselect = regenerate.reform(move |index| current.with_start(index == 0));
    let preview = move |_| {
        preview_host.open_demonstration(&recorded, false);
        Tab::Playground.select(&preview_host);
    };
    let is_author = host.allows_captions();
    Some(html! {
        <>
            <div class="inline inline--wrap">
                <Segmented label={strings.opens} options={strings.starts.map(str::to_owned).to_vec()} selected={usize::from(!shared.is_from_start)} {onselect} />
                if shared.is_from_start && is_author {
                    <Button icon={Glyph::Play} act="preview" target={Target::Close(super::panel::ID)} onclick={preview}>{ strings.preview }</Button>
                }
            </div>
            if shared.is_from_start && is_author { <p class="text-caption">{ render_prose(strings.caption_help) }</p> }
        </>
    })
}
