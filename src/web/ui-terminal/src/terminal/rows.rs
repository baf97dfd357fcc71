//! Renders the rows of one console entry, with the hints and explanations below them.

use std::cell::RefCell;

use yew::prelude::*;

use super::{
    error_cause,
    hint::render_hint,
    lines::{KeyedLine, unannounced_counts},
    memory::PromptMemory,
    row::{Row, render_trace_tag},
    usage,
    write_outcome::{OutcomeContext, render_command_outcome_rows},
};
use crate::i18n::TerminalStrings as _;
use etcd::api::Code;
use session::{
    model::ParsedCommand,
    view::{CommandOutcome, LineKind},
};
use ui_base::{i18n::Strings, platform::announce::Announcement};
use ui_host::{
    follow::SharedSelection,
    host::{Host, Session},
};

pub(super) struct EntryRows<'a> {
    pub host: &'a Host,
    /// The selection. Only `Usage::NamedShells` traces a command through the panels.
    pub follow: Option<&'a SharedSelection>,
    pub strings: &'static Strings,
    pub shell: &'a str,
    /// The name to show before the command, if there are several clients.
    pub client: Option<AttrValue>,
    pub parsed: &'a ParsedCommand,
    /// Whether the shell takes Go statements.
    pub is_go: bool,
    /// The command, and then its output.
    pub rows: &'a [KeyedLine],
    /// The search term, and the row key of the current match.
    pub find: &'a (AttrValue, Option<String>),
    pub memory: &'a RefCell<PromptMemory>,
    pub shows_command: bool,
    /// Whether hints and explanations follow the output.
    pub is_annotated: bool,
    /// The margins, by row index.
    pub margins: Vec<(usize, Html)>,
    /// Other rows, each with the index of the row that it follows.
    pub insertions: Vec<(usize, Html)>,
}

impl EntryRows<'_> {
    pub(super) fn render(&self) -> Vec<Html> {
        let hint = self.is_annotated.then(|| render_hint(self)).flatten();
        let has_notes = self.is_annotated && hint.is_none();
        let quiet = unannounced_counts(self.rows).map(|count| count > 0);
        let rendered = quiet.enumerate().map(|(index, is_quiet)| {
            let note = has_notes.then(|| self.render_note(index)).flatten();
            let inserted = self.insertions.iter().filter(|(row, _)| *row == index);
            let below = note.into_iter().chain(inserted.map(|(_, row)| row.clone()));
            (self.render_row(index, is_quiet), below.collect())
        });
        let mut rows = usage::fold_usage_rows(self, rendered);
        rows.extend(hint);
        // A hint already explains the failure.
        if has_notes {
            let context = OutcomeContext {
                host: self.host,
                strings: self.strings,
                shell: self.shell,
                choose: self.follow.map(|follow| &follow.select),
            };
            rows.extend(render_command_outcome_rows(context, &self.rows[0].1));
        }
        // Challenges do not link to explanations.
        if self.is_annotated && self.host.read(Session::task).is_none() {
            rows.extend(error_cause::render_explain_button(self.strings, self.rows));
        }
        rows
    }

    fn render_row(&self, index: usize, quiet: bool) -> Html {
        let (key, line) = &self.rows[index];
        if index == 0 && !self.shows_command {
            return html! { <key={key.clone()}></> };
        }
        let typed = match index {
            1 if !self.is_go => self.rows[0].1.text.as_str(),
            _ => "",
        };
        let told = self.strings.language.localize_line(line, typed);
        let followed = self
            .follow
            .is_some_and(|follow| line.did.is_some() && follow.trace.has_line(self.shell, line.id));
        let tag = self
            .follow
            .and_then(|follow| render_trace_tag(line, self.shell, follow, self.strings));
        let margin = self.margins.iter().find(|(row, _)| *row == index);
        html! {
            <Row key={key.clone()} line={line.clone()} words={self.strings} shell={self.shell.to_owned()}
                client={self.client.clone().filter(|_| index == 0)} {followed} find={self.find.0.clone()} go={self.is_go}
                told={told.map(AttrValue::from)} {quiet} found={self.find.1.as_ref() == Some(key)} later={line.time > self.host.now()}
                margin={html! { <>{ tag.unwrap_or_default() }{ margin.map(|(_, margin)| margin.clone()).unwrap_or_default() }</> }} />
        }
    }

    /// Renders a screen reader notice with the number of lines at the end that were not announced.
    pub(super) fn render_unannounced_count(&self) -> Option<Html> {
        let lines = unannounced_counts(self.rows)
            .last()
            .filter(|count| *count > 0)?;
        let text = AttrValue::from((self.strings.terminal().more_output)(lines));
        Some(html! { <span>{ &text }<Announcement first={true} {text} /></span> })
    }

    /// Whether the command failed because it wrote with, or renewed, a lease that does not exist.
    fn has_used_missing_lease(&self) -> bool {
        let outcome = self.rows[0].1.did.as_ref().and_then(|did| did.outcome);
        outcome == Some(CommandOutcome::RequestFailed(Code::NotFound))
            && ["put", "txn", "lease keep-alive"]
                .iter()
                .any(|verb| self.parsed.runs_etcdctl(verb))
    }

    /// Renders a note for two results that often confuse users: a successful read that printed nothing,
    /// and a "lease not found" error.
    fn render_note(&self, index: usize) -> Option<Html> {
        let ((key, line), strings) = (&self.rows[index], self.strings.terminal());
        let succeeded = line.did.as_ref().is_some_and(|did| did.exit == Some(0));
        let printed_nothing = self
            .rows
            .get(1)
            .is_none_or(|(_, next)| next.kind == LineKind::Note);
        let note = if index == 0
            && self.shows_command
            && succeeded
            && printed_nothing
            && self
                .parsed
                .simple()
                .is_some_and(|command| command.is_etcdctl("get"))
        {
            strings.nothing_found
        } else if line.kind == LineKind::Err
            && index + 1 == self.rows.len()
            && self.has_used_missing_lease()
        {
            strings.lease_ended
        } else {
            return None;
        };
        Some(html! {
            <div class="row" data-kind="note" key={format!("{key} aside")}>
                <span class="text">{ note }</span>
            </div>
        })
    }
}
