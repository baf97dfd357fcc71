//! The option to embed a session's external files in the shared link and script. File contents are
//! included only if the user opts in.

use yew::prelude::*;

use super::shared_session::SharedSession;
use crate::i18n::FeatureStrings as _;
use ui_base::i18n::Strings;

/// The maximum total size of embedded files. Larger files must be sent separately from the script.
const MAX_EMBEDDED_BYTES: u64 = 8_000_000;

/// Renders the checkbox that embeds the session's external files. Renders nothing if there are no
/// such files or they are too large.
pub(super) fn render_embed_files_checkbox(
    shared: &SharedSession,
    regenerate: &Callback<SharedSession>,
    strings: &'static Strings,
) -> Html {
    let script = shared.included.to_script();
    let borrowed = script.iter().flat_map(|script| script.borrowed_files());
    let borrowed: Vec<_> = borrowed
        .map(|file| (file.path.clone(), file.size))
        .collect();
    let size: u64 = borrowed.iter().map(|(_, size)| size).sum();
    if borrowed.is_empty() || size > MAX_EMBEDDED_BYTES {
        return Html::default();
    }
    let names: Vec<String> = borrowed.into_iter().map(|(name, _)| name).collect();
    let (current, regenerate) = (shared.clone(), regenerate.clone());
    let onchange = Callback::from(move |_: Event| {
        let mut toggled = current.clone();
        toggled.embeds_files ^= true;
        regenerate.emit(toggled);
    });
    html! {
        <label class="inline">
            <input type="checkbox" checked={shared.embeds_files} {onchange} />
            { (strings.database_copy().embed_file)(&names.join(", ")) }
        </label>
    }
}
