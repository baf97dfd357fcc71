//! The download links that export a session. Each file is generated when its link is clicked.

use yew::prelude::*;

use super::shared_session::SharedSession;
use crate::i18n::FeatureStrings as _;
use session::{Session, view::ExportError};
use ui_base::{
    components::{Button, Target},
    i18n::Strings,
    platform::browser,
};

/// A file format that a session can be exported to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ExportFormat {
    Script,
    Program,
    Page,
    Snapshot,
}

impl ExportFormat {
    const ALL: [(Self, &'static str); 4] = [
        (Self::Script, "session.sh"),
        (Self::Program, "main.go"),
        (Self::Page, "session.html"),
        (Self::Snapshot, "snapshot.db"),
    ];

    fn label(self, strings: &Strings) -> &'static str {
        match self {
            Self::Script => strings.share().shell_script,
            Self::Program => strings.share().go_program,
            Self::Page => strings.share().page,
            Self::Snapshot => strings.share().snapshot,
        }
    }

    fn generate(self, session: &Session, strings: &Strings) -> Result<Vec<u8>, ExportError> {
        Ok(match self {
            Self::Script => export::script(session, &strings.share().export)?.into(),
            Self::Program => export::export_go_program(session, &strings.share().export)?.into(),
            Self::Page => export::export_html_page(session, &strings.share().printed).into(),
            Self::Snapshot => export::export_snapshot(session).into(),
        })
    }
}

/// Renders a download link for each export format. `on_status` receives the error message if an
/// export fails, or an empty string if it succeeds.
pub(super) fn render_export_links(
    shared: &SharedSession,
    strings: &'static Strings,
    on_status: &Callback<String>,
) -> Html {
    let links = ExportFormat::ALL.map(|(export_format, file_name)| {
        let (shared, on_status) = (shared.clone(), on_status.clone());
        let onclick = Callback::from(move |event: MouseEvent| {
            match export_format.generate(&shared.included, strings) {
                Ok(bytes) => {
                    browser::download_bytes_on_click(&event, &bytes);
                    on_status.emit(String::new());
                }
                Err(error) => {
                    event.prevent_default();
                    on_status.emit(strings.language.localize(&error));
                }
            }
        });
        let label = export_format.label(strings);
        html! { <Button target={Target::generated_file(file_name)} {onclick}>{ label }</Button> }
    });
    html! {
        <section class="stack" aria-labelledby="take-away">
            <h3 class="card__title" id="take-away">{ strings.share().export_heading }</h3>
            <p>{ strings.share().export_note }</p>
            <div class="inline inline--wrap">{ for links }</div>
        </section>
    }
}
