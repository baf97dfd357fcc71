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
use ui_host::host::{Host, Input, Session};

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
    /// What a link plays from the start, if the session can be a demonstration. While one plays, this is all of it.
    pub(super) playable: Option<Rc<Session>>,
    pub(super) is_from_start: bool,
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
        let recorded = host
            .demonstration()
            .map(|recording| Rc::new(recording.recorded().clone()));
        let has_steps =
            |session: &Rc<Session>| !session.is_guided() && session.inputs().any(Input::is_command);
        let playable = Some(recorded.unwrap_or_else(|| own.clone()))
            .filter(|session| matches!(view, SharedView::Playground(_)) && has_steps(session));
        // An open explanation and the viewer's own commands are what the user means to share.
        let is_about_now = host.ui().explanation().is_some()
            || host
                .demonstration_status()
                .is_some_and(|status| status.is_away);
        let is_demo = host.has_demonstration() || !own.captions().is_empty();
        let whole = Self {
            is_from_start: playable.is_some() && is_demo && !is_about_now,
            playable,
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

    pub(super) fn with_start(&self, is_from_start: bool) -> Self {
        let chosen = Self {
            is_from_start,
            ..self.clone()
        };
        chosen.with_all_branches(false)
    }

    fn chosen(&self) -> &Session {
        self.playable
            .as_ref()
            .filter(|_| self.is_from_start)
            .unwrap_or(&self.own)
    }

    /// Returns what a saved page has, which includes the comparisons that the user has kept.
    pub(super) fn for_page(&self) -> Self {
        let included = self.chosen().with_only_comparisons();
        Self {
            included: Rc::new(included.without_passwords().into_owned()),
            ..self.clone()
        }
    }

    /// Branches are dropped before passwords are replaced, because a password stays if a shared command
    /// depends on its spelling.
    pub(super) fn with_all_branches(&self, has_all_branches: bool) -> Self {
        let chosen = match has_all_branches {
            true => self.chosen().clone(),
            false => self.chosen().without_other_branches(),
        };
        Self {
            included: Rc::new(chosen.without_passwords().into_owned()),
            hidden_passwords: chosen.hidden_passwords().into(),
            has_all_branches,
            ..self.clone()
        }
    }

    pub(super) fn other_branch_count(&self) -> usize {
        match self.is_from_start {
            true => 0,
            false => self.own.branch_names().len() - 1,
        }
    }

    /// Returns the link, or `None` if there can be none.
    pub(super) async fn link(&self, host: &Host) -> Option<String> {
        let url = self.view.url(self.is_from_start)?;
        if let SharedView::Lecture(lecture) = &self.view {
            return (lecture.create_link)(host.clone(), lecture.route()).await;
        }
        if self.view.is_page() {
            return Some(url);
        }
        let script = self.script()?.to_text(Style::Short);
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
