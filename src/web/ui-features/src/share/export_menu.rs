//! The Share dialog's *Export* menu. Each file is generated when its item is clicked.

use yew::prelude::*;

use super::shared_session::SharedSession;
use crate::{i18n::FeatureStrings as _, share_url};
use lesson::base_lesson_name;
use session::{Session, view::ExportError};
use ui_base::{
    components::{Button, Menu, MenuItem, Target, anchor_menu},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{browser, clipboard, route::Screen},
};

const MENU_ID: &str = "export-menu";

/// A file format that a session can be exported to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ExportFormat {
    Script,
    Program,
    Snapshot,
}

impl ExportFormat {
    const ALL: [(Self, &'static str); 3] = [
        (Self::Script, "session.sh"),
        (Self::Program, "main.go"),
        (Self::Snapshot, "snapshot.db"),
    ];

    fn label(self, strings: &Strings) -> &'static str {
        match self {
            Self::Script => strings.share().shell_script,
            Self::Program => strings.share().go_program,
            Self::Snapshot => strings.share().snapshot,
        }
    }

    fn generate(self, session: &Session, strings: &Strings) -> Result<Vec<u8>, ExportError> {
        Ok(match self {
            Self::Script => export::script(session, &strings.share().export)?.into(),
            Self::Program => export::export_go_program(session, &strings.share().export)?.into(),
            Self::Snapshot => export::export_snapshot(session).into(),
        })
    }
}

/// What the menu exports, and where it reports.
pub(super) struct ExportMenu<'a> {
    pub shared: &'a SharedSession,
    pub screen: Screen,
    pub words: &'static Strings,
    /// Receives the dialog's new status message, which is empty after a download.
    pub on_status: Callback<String>,
    pub on_make_lesson: Callback<MouseEvent>,
    pub on_save_page: Callback<MouseEvent>,
}

impl ExportMenu<'_> {
    pub(super) fn render(&self) -> Html {
        let (strings, to_save) = (self.words.share(), self.shared.clone());
        let save = move |event: MouseEvent| {
            browser::download_text_on_click(&event, &to_save.readable_script());
        };
        let console_text = |shared: &SharedSession| shared.included.console_text();
        html! {
            <span class="share__export">
                <Button target={Target::Menu(MENU_ID)} onclick={anchor_menu}>{ strings.export_menu }{ icon(Glyph::Down) }</Button>
                <Menu id={MENU_ID} label={strings.export_menu}>
                    <MenuItem note={strings.page_note} onclick={self.on_save_page.clone()}>{ strings.page }</MenuItem>
                    <MenuItem onclick={self.copy(console_text, strings.console_copied)}>{ strings.copy_console }</MenuItem>
                    <MenuItem onclick={self.copy(SharedSession::readable_script, strings.script_copied)}>{ strings.script }</MenuItem>
                    <MenuItem target={Target::generated_file("etcdscope.txt")} note={strings.script_note} onclick={save}>{ strings.save }</MenuItem>
                    <hr />
                    { for ExportFormat::ALL.map(|(format, name)| self.render_download(format, name)) }
                    { self.render_lesson_items() }
                </Menu>
            </span>
        }
    }

    fn copy(
        &self,
        text: fn(&SharedSession) -> String,
        success: &'static str,
    ) -> Callback<MouseEvent> {
        let (shared, on_status, words) = (self.shared.clone(), self.on_status.clone(), self.words);
        Callback::from(move |_| {
            let on_status = on_status.clone();
            clipboard::copy(text(&shared), move |is_copied| {
                on_status.emit(super::panel::report_copy(is_copied, success, words));
            });
        })
    }

    fn render_download(&self, format: ExportFormat, file_name: &str) -> Html {
        let (shared, on_status, words) = (self.shared.clone(), self.on_status.clone(), self.words);
        let onclick = move |event: MouseEvent| match format.generate(&shared.included, words) {
            Ok(bytes) => {
                browser::download_bytes_on_click(&event, &bytes);
                on_status.emit(String::new());
            }
            Err(error) => {
                event.prevent_default();
                browser::toggle_popover(MENU_ID);
                on_status.emit(words.language.localize(&error));
            }
        };
        let note = words.share().for_real_etcd;
        html! { <MenuItem target={Target::generated_file(file_name)} {note} {onclick}>{ format.label(words) }</MenuItem> }
    }

    /// A lesson of the course has links to itself, and the playground's commands can become a lesson.
    fn render_lesson_items(&self) -> Option<Html> {
        let words = self.words;
        let Screen::Lesson { name, step } = self.screen.clone() else {
            let has_commands = self.shared.included.inputs().len() > 0;
            return (self.screen == Screen::Playground && has_commands).then(|| html! {
                <><hr /><MenuItem target={Target::Close(super::panel::ID)} onclick={self.on_make_lesson.clone()}>{ words.editor().from_session }</MenuItem></>
            });
        };
        let article = format!(
            "./lessons/{}.{}",
            base_lesson_name(&name),
            words.errors.file_suffix
        );
        let step = step.filter(|step| *step > 0);
        let on_copy = share_url::screen_url(&Screen::Lesson { name, step }).map(|link| {
            let on_status = self.on_status.clone();
            // Without access to the clipboard, the link is shown for copying by hand.
            clipboard::copy_handler(link.clone(), move |is_copied| {
                on_status.emit(if is_copied {
                    words.sheet().copied.to_owned()
                } else {
                    link.clone()
                });
            })
        });
        Some(html! {
            <>
                <hr />
                if let Some(onclick) = on_copy { <MenuItem {onclick}>{ words.player().copy_link }</MenuItem> }
                <MenuItem target={Target::NewTab(article)}>{ words.player().read_article }</MenuItem>
            </>
        })
    }
}
