//! A paste awaiting confirmation: which commands run, and in which shells. It also tracks
//! replacements for values, such as lease IDs, that belong to the cluster that the text was copied
//! from.

use article::{Article, Mode, Preview, Runner, SpanKind};
use paste::{Command, Piece, PieceKind};
use ui_host::host::{Host, Input};

use super::{
    super::{completion::CompletionContext, events::split_commands},
    substitutions::{self, Substitution},
};

/// The size of the largest paste that is parsed, in bytes. Larger text runs verbatim.
const MAX_PARSED_BYTES: usize = 1_000_000;

/// The number of values for which the preview offers a choice. The others get the proposal.
const MAX_SUBSTITUTIONS: usize = 30;

/// Pasted text that the user has not confirmed yet.
#[derive(Debug, Default)]
pub(in super::super) struct PendingPaste {
    /// The text as it was copied.
    pub(super) text: String,
    /// The text split into commands, output and prose. Empty if the text runs verbatim.
    pub(super) pieces: Vec<Piece>,
    /// The placeholders and foreign values, such as another cluster's lease IDs, that need a
    /// replacement.
    pub(super) substitutions: Vec<Substitution>,
    pub(super) article: Article,
    pub(super) preview: Preview,
    /// A revision in the text that means something else in this cluster, paired with this cluster's
    /// latest revision.
    pub(super) revision_mismatch: Option<(u64, u64)>,
    /// Whether the commands after a blocking command, such as `watch`, run in another shell.
    pub(super) split_shells: bool,
    /// Whether the commands must wait because a program in this shell is reading input.
    pub(super) is_deferred: bool,
}

impl PendingPaste {
    /// Parses copied text, and looks up replacement values in the current cluster.
    pub(in super::super) fn parse(
        text: String,
        shell: &str,
        context: &CompletionContext<'_>,
    ) -> Self {
        if text.len() > MAX_PARSED_BYTES {
            return Self::raw(text);
        }
        let (article, preview) = context.host.read_adapter(|adapter, session| {
            let article = adapter.parse(&text, session);
            let preview = adapter.preview(&article, session, shell);
            (article, preview)
        });
        if article.steps.is_empty() {
            return Self::raw(text);
        }
        let proposals = preview.proposals.iter().take(MAX_SUBSTITUTIONS);
        let offers = proposals.map(|(value, proposal)| Substitution::new(value, proposal, context));
        let newest = context.revision();
        let revision = substitutions::find_foreign_revision(&article, &preview, newest);
        Self {
            text,
            pieces: pieces_of(&article),
            substitutions: offers
                .filter(|offer| !offer.choices.is_empty() || !offer.is_placeholder)
                .collect(),
            revision_mismatch: revision.map(|revision| (revision, newest)),
            article,
            preview,
            split_shells: true,
            is_deferred: false,
        }
    }

    /// Wraps text that runs verbatim, without being parsed as shell commands.
    pub(in super::super) fn raw(text: String) -> Self {
        Self {
            text,
            ..Self::default()
        }
    }

    /// Marks the paste to run only after the program that is reading input has exited.
    pub(in super::super) fn deferred(self) -> Self {
        Self {
            is_deferred: true,
            ..self
        }
    }

    pub(super) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.article.steps.iter().map(|step| &step.command)
    }

    /// Whether the commands to run may differ from the copied text, because of rewrites, skipped
    /// lines or substitutions.
    pub(in super::super) fn differs_from_copied_text(&self) -> bool {
        let changed = |command: &Command| !command.changes.is_empty() || !command.typed.is_empty();
        let is_skipped = |piece: &Piece| {
            let comment = piece
                .text
                .lines()
                .all(|line| line.trim().is_empty() || line.trim().starts_with('#'));
            piece.part == PieceKind::Output || (piece.part == PieceKind::Aside && !comment)
        };
        self.commands().any(changed)
            || self.pieces.iter().any(is_skipped)
            || !self.substitutions.is_empty()
            || !self.preview.setup.is_empty()
    }

    /// Returns a command's text with the chosen substitutions applied.
    pub(super) fn substituted_command(&self, index: usize, command: &Command) -> String {
        let edits = self.preview.values[index].iter().filter_map(|value| {
            let offer = self
                .substitutions
                .iter()
                .find(|offer| offer.text == value.text)?;
            Some((value.range.clone(), offer.replacement()))
        });
        let host_edits = self.preview.host_edits[index].iter();
        let edits = edits.chain(host_edits.map(|(range, text)| (range.clone(), text.as_str())));
        paste::replace_ranges(&command.line, &edits.collect::<Vec<_>>())
    }

    /// Runs the commands, starting in `shell`.
    pub(in super::super) fn run(&self, host: &Host, shell: &str) {
        let uses_second_shell = self.split_shells && self.lines_after_blocking_command() > 0;
        let must_wait = self.is_deferred || host.has_runner(|runner| runner.shell() == shell);
        // Lines that are typed ahead are one input in the journal, which keeps share links short.
        if self.pieces.is_empty() || (self.preview.is_plain && !uses_second_shell && !must_wait) {
            return host.type_lines(shell, self.lines());
        }
        let mode = if self.split_shells {
            Mode::Paste
        } else {
            Mode::PasteInOneShell
        };
        let mut runner = Runner::new(&self.article, shell, mode);
        for offer in self
            .substitutions
            .iter()
            .filter(|offer| !offer.follows_proposal())
        {
            runner.choose(&offer.text, offer.replacement());
        }
        let name = host.next_available_shell(shell);
        host.start_runner(runner);
        if uses_second_shell && host.read(|session| session.shell_state(&name)).is_none() {
            host.apply(Input::OpenShell { name });
        }
    }

    /// Returns all lines to run, in order, with the replacements that are known so far.
    pub(in super::super) fn lines(&self) -> Vec<String> {
        let commands = self.whole_commands();
        if self.pieces.is_empty() {
            return commands;
        }
        let lines = commands.iter().flat_map(|command| command.split('\n'));
        lines.map(str::to_owned).collect()
    }

    /// Like [`Self::lines`], but keeps the lines of a loop or a here-document together.
    pub(in super::super) fn whole_commands(&self) -> Vec<String> {
        if self.pieces.is_empty() {
            return split_commands(&self.text)
                .into_iter()
                .map(str::to_owned)
                .collect();
        }
        let mut lines = self.preview.setup.clone();
        for (index, command) in self.commands().enumerate() {
            lines.push(self.substituted_command(index, command));
            lines.extend(command.typed.iter().cloned());
        }
        lines
    }

    /// Returns the text as it was copied.
    pub(in super::super) fn text(&self) -> &str {
        &self.text
    }

    /// Returns the number of command lines after the first blocking command.
    pub(super) fn lines_after_blocking_command(&self) -> usize {
        let commands = self.commands().skip_while(|command| !command.holds);
        let commands = commands.skip(1);
        commands.map(|command| command.line.lines().count()).sum()
    }

    /// Selects the replacement for one substitution. `None` keeps the original text.
    pub(in super::super) fn choose_replacement(&mut self, tie: usize, choice: Option<usize>) {
        if let Some(tie) = self.substitutions.get_mut(tie) {
            tie.chosen = choice;
        }
    }

    pub(in super::super) fn set_split_shells(&mut self, split_shells: bool) {
        self.split_shells = split_shells;
    }
}

/// Returns the commands, output and other text of a paste, in order.
fn pieces_of(article: &Article) -> Vec<Piece> {
    let spans = article
        .blocks
        .iter()
        .flat_map(|(block, spans)| spans.iter().map(move |span| (block, span)));
    spans
        .map(|(block, span)| {
            let rows = block.rows.iter().skip(span.from).take(span.count);
            Piece {
                line: span.from,
                lines: span.count,
                text: rows
                    .map(|(_, row)| row.as_str())
                    .collect::<Vec<_>>()
                    .join("\n"),
                part: match span.what {
                    SpanKind::Command(index) => {
                        PieceKind::Command(article.steps[index].command.clone())
                    }
                    SpanKind::Output(_) => PieceKind::Output,
                    SpanKind::Aside => PieceKind::Aside,
                },
            }
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::Session;
    use sim::Config;
    use ui_base::i18n::Language;

    fn parse(text: &str) -> PendingPaste {
        let host = Host::new(Session::with_ready_cluster(Config::tutorial()));
        let context = CompletionContext {
            host: &host,
            strings: Language::En.strings(),
            lease: None,
        };
        PendingPaste::parse(text.to_owned(), "shell 1", &context)
    }

    #[test]
    fn the_preview_shows_the_addresses_that_will_be_used() {
        let mut pasted = parse("etcdctl --endpoints=10.0.0.1:2379,10.0.0.2:2379 get a");
        assert_eq!(
            pasted.lines(),
            ["etcdctl --endpoints=127.0.0.1:2379,127.0.0.1:22379 get a"]
        );
        pasted.choose_replacement(0, None);
        assert_eq!(pasted.lines(), [pasted.text()]);
        assert_eq!(
            parse("etcdctl --endpoints=$URL get a").lines()[0],
            "URL=127.0.0.1:2379"
        );
        assert!(!parse("etcdctl --endpoints=localhost:22379 get a").differs_from_copied_text());
    }

    #[test]
    fn a_revision_that_this_cluster_lacks_is_pointed_out() {
        assert_eq!(
            parse("etcdctl get a --rev=41").revision_mismatch,
            Some((41, 1))
        );
        assert_eq!(
            parse("etcdctl put a 1\netcdctl get a --rev=2").revision_mismatch,
            None
        );
    }
}
