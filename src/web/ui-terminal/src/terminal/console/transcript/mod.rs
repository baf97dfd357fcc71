//! Lays out a window of the console's entries, with the app's own lines between them.

mod notes;

use std::rc::Rc;

use yew::prelude::*;

use super::{
    Change, Usage, View,
    caption::{CaptionEditor, render_caption},
    clients::Clients,
    entry::{Entry, Shared, row_key},
    footer::render_playhead,
    what_if_editor::Editable,
    why_button::Why,
};
use crate::{i18n::TerminalStrings as _, terminal::row::Row};
use explanation::is_explainable;
use notes::{render_client_note, unfolded_pre_votes};
use session::{
    Caption, Position,
    model::{
        CommandOutput, Console, ConsoleEntry, ConsoleQuery, EntryContent, Job, JobKind, OutputRow,
    },
    view::{Line, LineKind, Shell},
};
use ui_base::{
    components::{Button, Size, Variant},
    i18n::Strings,
    platform::{announce, browser, keys::key_name},
};
use ui_host::{
    PanelProps,
    host::{CaptionTarget, Host, LocalLine, Session, StableHost},
};
use units::Micros;

/// The number of a job's entries after each command that a screen reader announces.
const ANNOUNCED_JOB_ENTRIES: usize = 3;

pub(super) struct TranscriptView<'a> {
    pub pane: &'a PanelProps,
    pub shared: &'a Rc<Shared>,
    pub console: &'a Console,
    pub view: &'a View,
    pub shells: &'a [Shell],
    pub jobs: &'a [(Job, String)],
    /// The search term, and the row key of the current match.
    pub find: (AttrValue, Option<String>),
    pub clients: &'a Clients<'a>,
    /// Whether the entries after the playhead are shown.
    pub shows_later: bool,
    /// Whether entries have a *Why?* button.
    pub offers_why: bool,
    pub offers_what_if: bool,
    pub offers_captions: bool,
    pub local_lines: Vec<LocalLine>,
    pub introduction: Option<&'a (Micros, Html)>,
    /// Whether the entries were already there, so that screen readers should not announce them.
    pub just_appeared: bool,
}

fn output_of(entry: &ConsoleEntry) -> Option<&CommandOutput> {
    match &entry.content {
        EntryContent::Output(output) => Some(output),
        _ => None,
    }
}

fn is_command(entry: &ConsoleEntry) -> bool {
    output_of(entry).is_some_and(|output| output.is_start)
}

/// A command that printed nothing here has its button where its output is. A job's own entry explains its start.
fn has_why_button(entry: &ConsoleEntry) -> bool {
    let is_continued = |output: &CommandOutput| {
        output.is_start
            && output.rows.is_empty()
            && output.command.did.is_none()
            && output.client.is_none()
    };
    is_explainable(entry) && !output_of(entry).is_some_and(is_continued)
}

/// Returns the key of each row in the whole console that contains the lowercase `term`.
pub(super) fn find_matches(host: &Host, words: &Strings, term: &str) -> Vec<String> {
    let mut query = ConsoleQuery::latest(usize::MAX);
    query.is_exact = true;
    let (mut keys, is_match) = (Vec::new(), |text: &str| {
        text.to_ascii_lowercase().contains(term)
    });
    for entry in host.read(|session| session.console(&query)).entries {
        let output = output_of(&entry);
        let command = output
            .filter(|output| output.is_start)
            .map(|output| output.command.text.clone());
        keys.extend(
            command
                .or_else(|| words.language.sentence_of(&entry.content))
                .filter(|text| is_match(text))
                .map(|_| row_key(entry.id, 0)),
        );
        for (index, row) in output
            .into_iter()
            .flat_map(|output| &output.rows)
            .enumerate()
        {
            if matches!(row, OutputRow::Line(line) if is_match(words.language.localize_line(line, "").as_deref().unwrap_or(&line.text)))
            {
                keys.push(row_key(entry.id, index + 1));
            }
        }
    }
    keys
}

/// On ↑ or ↓, moves the focus to the previous or next button in the transcript's margin.
fn move_focus_with_arrows(event: KeyboardEvent) {
    let back = match key_name(&event).as_str() {
        "ArrowUp" => true,
        "ArrowDown" => false,
        _ => return,
    };
    if browser::focus_adjacent(
        &event,
        "button.entry__margin, .entry__what-if:not([data-quiet]), .entry__why, button.tag[data-line]",
        back,
    ) {
        event.prevent_default();
    }
}

impl TranscriptView<'_> {
    pub(super) fn render(&self) -> Html {
        let (strings, all) = (self.pane.words.console(), &self.console.entries);
        let is_clear = |entry: &ConsoleEntry| {
            !entry.is_later
                && output_of(entry).is_some_and(|output| {
                    let command = output
                        .parsed
                        .simple()
                        .filter(|command| command.operands.is_empty());
                    command.and_then(|command| output.parsed.program_name(command)) == Some("clear")
                })
        };
        let cleared = all
            .iter()
            .rposition(is_clear)
            .filter(|_| self.view.earlier_pages == 0 && self.find.1.is_none());
        let entries = &all[cleared.map_or(0, |index| index + 1)..];
        let has_earlier = self.console.has_earlier || cleared.is_some();
        let first_id = if has_earlier {
            entries
                .first()
                .map_or(self.console.next_id, |entry| entry.id)
        } else {
            0
        };
        let local_lines = self
            .local_lines
            .iter()
            .filter(|local| local.next_entry >= first_id);
        let (mut local_lines, mut introduction) = (local_lines.peekable(), self.introduction);
        let tab_stop = entries
            .iter()
            .rfind(|entry| is_command(entry) && !entry.is_later)
            .or_else(|| entries.iter().find(|entry| is_command(entry)));
        let latest_why = entries.iter().rfind(|entry| has_why_button(entry));
        let explained = self.pane.host.ui().explanation().map(|path| path.entry);
        let (mut rows, mut job_entries) = (Vec::new(), 0);
        let render_introduction = |(_, html): &(Micros, Html)| html! { <div key="introduction" class="entry" data-entry="introduction">{ html.clone() }</div> };
        let has_named_shells = self.shared.usage == Usage::NamedShells;
        // The tour never says what a pre-vote is.
        let folds_pre_votes =
            self.shared.usage == Usage::Playground || self.pane.host.staged_player().is_some();
        let pre_votes = unfolded_pre_votes(entries, explained);
        let found = self.find.1.as_deref().and_then(super::entry::id_in_key);
        // A lesson's own text says what happens to its clients.
        let notes = self
            .console
            .client_notes
            .iter()
            .enumerate()
            .filter(|(_, note)| {
                self.shows_later
                    && entries
                        .first()
                        .is_some_and(|first| note.next_entry > first.id)
            });
        let mut notes = notes.peekable();
        let render_note = |(index, note)| render_client_note(note, index, self.pane.words);
        let is_marked =
            self.shared.usage != Usage::Playground && self.pane.host.read(Session::is_in_past);
        let mut playhead =
            is_marked.then(|| render_playhead(self.pane, has_named_shells && self.shows_later));
        let first_position = entries
            .first()
            .filter(|_| has_earlier)
            .map(|entry| entry.at);
        let mut captions = self.captions(first_position).into_iter().peekable();
        for entry in entries
            .iter()
            .filter(|entry| self.shows_later || !entry.is_later)
        {
            while let Some(note) = notes.next_if(|(_, note)| note.next_entry <= entry.id) {
                rows.push(render_note(note));
            }
            rows.extend(playhead.take_if(|_| entry.is_later));
            let due = introduction.take_if(|(time, _)| entry.at.stamp.time >= *time);
            rows.extend(
                due.filter(|_| !has_earlier || !rows.is_empty())
                    .map(render_introduction),
            );
            while let Some(local) = local_lines.next_if(|local| local.next_entry <= entry.id) {
                rows.push(self.render_local_line(&local.line));
            }
            while let Some((_, caption)) = captions.next_if(|(at, _)| *at < entry.at) {
                rows.push(caption);
            }
            let target = CaptionTarget::Entry(entry.id);
            rows.extend(
                (self.view.written_caption == Some(target))
                    .then(|| self.render_caption_editor(target, "")),
            );
            let is_renewal = output_of(entry)
                .is_some_and(|output| matches!(output.client, Some(JobKind::Renewing { .. })));
            // Routine renewals are shown when the user selects their job.
            if output_of(entry).is_some_and(|output| output.renewals > 0 && !output.is_start)
                && self.shared.usage == Usage::Playground
            {
                continue;
            }
            if folds_pre_votes
                && entry.content.is_failed_pre_vote()
                && !pre_votes.contains(&entry.id)
                && found != Some(entry.id)
            {
                continue;
            }
            job_entries = if is_command(entry) {
                0
            } else {
                job_entries + usize::from(!is_renewal)
            };
            let is_announced = !is_renewal && job_entries <= ANNOUNCED_JOB_ENTRIES;
            let why = (self.offers_why && has_why_button(entry)).then(|| Why {
                is_latest: latest_why.is_some_and(|latest| latest.id == entry.id),
                is_open: explained == Some(entry.id),
            });
            let command = (self.offers_what_if
                && (is_command(entry) || matches!(entry.content, EntryContent::Fault(_))))
            .then(|| {
                self.pane
                    .host
                    .read(|session| session.editable_entry(entry.id))
            });
            let editable = command.flatten().map(|command| Editable {
                command,
                is_latest: tab_stop.is_none_or(|stop| stop.id <= command),
                is_open: self.view.edited_entry == Some(command),
            });
            rows.push(self.render_entry(
                entry,
                (why, editable),
                is_announced,
                tab_stop.is_some_and(|stop| stop.id == entry.id),
            ));
        }
        rows.extend(notes.map(render_note));
        rows.extend(introduction.map(render_introduction));
        rows.extend(local_lines.map(|local| self.render_local_line(&local.line)));
        let is_complete = entries.last().is_none_or(|last| {
            !last.is_later
                || self
                    .pane
                    .host
                    .read(|session| session.console_entry_with_id(last.id + 1).is_none())
        });
        rows.extend(captions.filter(|_| is_complete).map(|(_, caption)| caption));
        rows.extend(playhead);
        let show_earlier = self.shared.on_change.reform(|_| Change::ShowEarlier);
        html! {
            <>
                if has_earlier {
                    <p class="console__earlier"><Button variant={Variant::Quiet} size={Size::Small} onclick={show_earlier}>{ strings.earlier }</Button></p>
                } else if self.console.has_dropped {
                    <p class="console__earlier">{ strings.dropped }</p>
                }
                <div role="log" aria-label={strings.transcript} aria-live={announce::transcript_aria_live(self.just_appeared)}
                    onkeydown={move_focus_with_arrows}>
                    { for rows }
                </div>
            </>
        }
    }

    /// Returns the captions that follow the first entry of the window, if earlier entries are left out.
    fn captions(&self, first: Option<Position>) -> Vec<(Position, Html)> {
        let (all, here) = self
            .pane
            .host
            .read(|session| (session.captions().to_vec(), session.position()));
        let is_shown = |(_, caption): &(usize, &Caption)| {
            self.view.job.is_none() && first.is_none_or(|first| caption.at >= first)
        };
        let render = |(index, caption): (usize, &Caption)| {
            let (target, on_change) = (
                CaptionTarget::Existing(index),
                self.offers_captions.then_some(&self.shared.on_change),
            );
            let html = match self.view.written_caption == Some(target) {
                true => self.render_caption_editor(target, &caption.text),
                false => render_caption(
                    index,
                    caption,
                    caption.at > here,
                    on_change,
                    self.pane.words,
                ),
            };
            (caption.at, html)
        };
        all.iter()
            .enumerate()
            .filter(is_shown)
            .map(render)
            .collect()
    }

    fn render_caption_editor(&self, target: CaptionTarget, text: &str) -> Html {
        html! {
            <CaptionEditor key={format!("{target:?}")} host={StableHost(self.pane.host.clone())} words={self.pane.words} {target} text={text.to_owned()}
                on_change={self.shared.on_change.clone()} />
        }
    }

    fn render_entry(
        &self,
        entry: &ConsoleEntry,
        (why, editable): (Option<Why>, Option<Editable>),
        is_announced: bool,
        is_tab_stop: bool,
    ) -> Html {
        let output = output_of(entry);
        let job = output.and_then(|output| self.jobs.iter().find(|(job, _)| job.run == output.run));
        let summary = output.and_then(|output| output.command.did.as_deref());
        let is_running = summary.is_some_and(|summary| summary.exit.is_none());
        let shell = output
            .filter(|_| is_running)
            .and_then(|output| self.shells.iter().find(|shell| shell.name == output.shell));
        // The explanation of a failure follows the cluster, as when a write commits after all.
        let is_live = summary.is_some_and(|summary| summary.exit != Some(0));
        let found = self
            .find
            .1
            .clone()
            .filter(|key| super::entry::id_in_key(key) == Some(entry.id));
        html! {
            <Entry key={entry.id} entry={entry.clone()} shared={self.shared.clone()} words={self.pane.words}
                host={StableHost(self.pane.host.clone())} live_host={is_live.then(|| self.pane.host.clone())}
                client={output.and_then(|output| self.clients.label(&output.shell))}
                follow={(self.shared.usage == Usage::NamedShells).then(|| self.pane.follow.clone())}
                job={job.map(|(job, name)| (job.kind.clone(), name.clone()))} running_shell={shell.cloned()} find={(self.find.0.clone(), found)}
                is_expanded={self.view.expanded.contains(&entry.id)} is_open={self.view.open_entry == Some(entry.id)} {is_announced} {is_tab_stop} {why} {editable}
                takes_caption={self.offers_captions} />
        }
    }

    fn render_local_line(&self, line: &Line) -> Html {
        let words = self.pane.words;
        let text = words
            .language
            .localize_line(line, "")
            .unwrap_or_else(|| line.text.clone());
        html! {
            <div key={format!("own {}", line.id)} class="entry" data-entry={if line.kind == LineKind::Command { "command" } else { "own" }}>
                <Row line={line.clone()} {words} shell="" find={self.find.0.clone()} told={AttrValue::from(text)} />
            </div>
        }
    }
}
