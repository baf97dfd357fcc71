//! Decides which entries the console shows, and how its view follows them.

use super::{Usage, view::View};
use crate::terminal::scroll::ScrollInput;
use session::{
    model::{Console, ConsoleEntry, ConsoleQuery, EntryContent, Job},
    view::{Shell, ShellState},
};
use ui_base::i18n::Strings;
use ui_host::{
    active_shell::active_shell_name,
    host::{Host, LocalLine, Session},
    jobs::named_jobs,
};

/// The number of entries that are rendered at first, and that *Show earlier entries* adds.
pub(super) const WINDOW_ENTRIES: usize = 80;

/// The number of entries on each side of the playhead in the past, where every seek replaces them all.
pub(super) const PAST_WINDOW_ENTRIES: usize = 16;

/// The user's [`View`], applied to the session as it is now.
pub(super) struct Scope<'a> {
    pub host: &'a Host,
    pub usage: Usage,
    pub view: &'a View,
    pub shells: Vec<Shell>,
    pub jobs: Vec<(Job, String)>,
    /// The shell in which the user runs commands.
    pub own_shell: String,
    /// The shell that is shown alone.
    pub alone: Option<&'a String>,
    pub is_past: bool,
    /// A lesson asks what happens next, and its text may refer to any line of the output.
    pub is_guided: bool,
}

impl<'a> Scope<'a> {
    pub(super) fn new(host: &'a Host, words: &Strings, usage: Usage, view: &'a View) -> Self {
        let own_shell = active_shell_name(host);
        let is_left = |shell| host.read(|session| session.was_shell_left(shell));
        Self {
            host,
            usage,
            view,
            shells: host.read(Session::shells),
            jobs: named_jobs(host, words),
            alone: view
                .alone
                .as_ref()
                .filter(|shell| **shell == own_shell || is_left(shell)),
            own_shell,
            is_past: host.read(Session::is_in_past),
            is_guided: usage.is_guided()
                || (usage == Usage::NamedShells && host.read(Session::is_guided)),
        }
    }

    /// Returns the job that the transcript is filtered to, and its name, unless it has ended.
    pub(super) fn job(&self) -> Option<&(Job, String)> {
        self.jobs
            .iter()
            .find(|(job, _)| Some(job.run) == self.view.job)
    }

    /// Whether a command's summary can change without a new entry: while it runs, or during a replay.
    pub(super) fn is_busy(&self) -> bool {
        let is_running = |shell: &Shell| shell.state == ShellState::Running;
        self.is_past || self.shells.iter().any(is_running)
    }

    /// `found` is the entry with a search's current match, which no filter hides. Ctrl-L has cleared the
    /// entries before `cleared`.
    pub(super) fn query(&self, found: Option<u64>, cleared: u64) -> ConsoleQuery {
        let first_page = match self.is_past && found.is_none() {
            true => PAST_WINDOW_ENTRIES,
            false => WINDOW_ENTRIES,
        };
        let mut query = ConsoleQuery::latest(first_page + WINDOW_ENTRIES * self.view.earlier_pages);
        (query.expanded, query.folds_less) = (self.view.expanded.clone(), self.is_guided);
        if let Some(id) = found {
            query.end_id = id + WINDOW_ENTRIES as u64 / 2;
            query.expanded.push(id);
            return query;
        }
        (query.run, query.shell) = (self.job().map(|(job, _)| job.run), self.alone.cloned());
        if self.view.earlier_pages == 0 && cleared <= self.host.read(Session::next_entry_id) {
            query.first_id = cleared;
        }
        query
    }

    /// Returns the app's own lines that pass the filter.
    pub(super) fn local_lines(&self) -> Vec<LocalLine> {
        let mut lines = self.host.local_lines();
        lines.retain(|local| {
            self.job().is_none() && self.alone.is_none_or(|shell| *shell == local.shell)
        });
        lines
    }

    /// Whether there is nothing to show, and no job's filter is the reason.
    pub(super) fn is_empty(&self, console: &Console) -> bool {
        console.entries.is_empty()
            && !console.has_earlier
            && self.job().is_none()
            && self.local_lines().is_empty()
    }

    /// The view follows the user's own commands, and in a lesson those of every client.
    pub(super) fn scroll_input(&self, console: &Console, has_match: bool) -> ScrollInput {
        let is_followed = |entry: &&ConsoleEntry| match &entry.content {
            EntryContent::Output(output) if output.is_start && !entry.is_later => {
                self.is_guided || output.shell == self.own_shell
            }
            _ => false,
        };
        let last_command = console.entries.iter().rfind(is_followed);
        let shows_long_welcome = console.entries.is_empty()
            && self.usage == Usage::NamedShells
            && self.host.local_lines().is_empty();
        ScrollInput {
            command: last_command.map(|entry| (entry.id.to_string(), entry.id)),
            first_key: console.entries.first().map(|entry| entry.id.to_string()),
            next_id: match self.is_past {
                true => console.next_id,
                false => self.host.read(Session::console_version),
            },
            // Elsewhere a long output is folded, so the console always follows the end.
            is_idle: self.is_guided && !self.is_busy(),
            is_past: self.is_past,
            is_held: has_match || shows_long_welcome,
        }
    }
}
