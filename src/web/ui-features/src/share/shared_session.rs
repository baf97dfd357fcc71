//! The copy of a session that the Share dialog and a problem report give to other people.

use std::rc::Rc;

use super::{contents, view::SharedView};
use session::{
    link::fragment,
    script::{Script, Style},
};
use ui_base::{
    i18n::Strings,
    platform::{compression, route::Param},
};
use ui_host::host::{Host, Session};

/// A copy of the session, taken when the dialog opened.
#[derive(Clone, Debug)]
pub(super) struct SharedSession {
    /// The user's own session, which must not leave the browser.
    own: Rc<Session>,
    /// The part that the user chose to share, with stand-ins for its passwords.
    pub(super) included: Rc<Session>,
    /// The passwords of that part before they were replaced.
    hidden_passwords: Rc<[String]>,
    /// Whether the link and the script include the contents of the session's external files.
    pub(super) embeds_files: bool,
    /// Whether they include the other branches, which hold the commands that the user rewound.
    pub(super) has_all_branches: bool,
    pub(super) view: SharedView,
    /// The lines of the script that reopen the comparison with an edited command.
    edit: String,
}

impl PartialEq for SharedSession {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.included, &other.included) && self.embeds_files == other.embeds_files
    }
}

impl SharedSession {
    pub(super) fn new(host: &Host, view: SharedView, edit: String) -> Self {
        let own = Rc::new(host.read(Session::clone));
        let whole = Self {
            included: own.clone(),
            own,
            hidden_passwords: Rc::default(),
            embeds_files: false,
            has_all_branches: true,
            view,
            edit,
        };
        whole.with_all_branches(false)
    }

    /// Branches are dropped before passwords are replaced, because a password stays if a shared command
    /// depends on its spelling.
    pub(super) fn with_all_branches(&self, has_all_branches: bool) -> Self {
        let chosen = match has_all_branches {
            true => Session::clone(&self.own),
            false => self.own.without_other_branches(),
        };
        Self {
            included: Rc::new(chosen.without_passwords().into_owned()),
            hidden_passwords: chosen.hidden_passwords().into(),
            has_all_branches,
            ..self.clone()
        }
    }

    pub(super) fn other_branch_count(&self) -> usize {
        self.own.branch_names().len() - 1
    }

    /// Returns the link, or `None` if there can be none.
    pub(super) async fn link(&self, host: &Host, question: &str) -> Option<String> {
        let url = self.view.url()?;
        if let SharedView::Lecture(lecture) = &self.view {
            return (lecture.create_link)(host.clone(), lecture.route()).await;
        }
        if self.view.is_page() {
            return Some(url);
        }
        let script = self
            .script()?
            .with_selection(question)
            .to_text(Style::Short);
        // A script starts with its version, and ends with its hash.
        let script = script.replacen('\n', &format!("\n{}", self.edit), 1);
        Some(format!(
            "{url}#{}",
            fragment(&compression::deflate(script.as_bytes()).await?)
        ))
    }

    fn script(&self) -> Option<Script> {
        let script = self.included.to_script()?;
        Some(match self.embeds_files {
            true => script.with_files_inlined(),
            false => script,
        })
    }

    pub(super) fn readable_script(&self) -> String {
        let text = self.script().map(|script| script.to_text(Style::Readable));
        text.unwrap_or_default()
    }

    /// Returns a sentence for each thing in the link that the screen may not show.
    pub(super) fn contents(&self, words: &'static Strings) -> Vec<String> {
        if let SharedView::Lecture(lecture) = &self.view {
            let value = lecture.route().get(Param::Lecture).unwrap_or_default();
            return (lecture.describe)(&value, words);
        }
        let script = self.script().filter(|_| !self.view.is_page());
        script.map_or_else(Vec::new, |script| {
            contents::describe_session(&self.included, &script, &self.hidden_passwords, words)
        })
    }
}
