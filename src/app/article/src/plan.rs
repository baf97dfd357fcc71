//! Parses an article into its commands, in order, each with the output that the article shows for
//! it.

use std::collections::{BTreeMap, BTreeSet};

use super::{
    Advice,
    comments::{self, CommentStyle},
    go_blocks::{self, GoFile},
    options::BlockOptions,
    other_terminal::command_in_comment,
    output_forms::is_txn_result,
    output_markers::strip_output_markers,
    overlooked::{find_command_in_prose, first_command_like_line},
    pause::{Pause, find_pauses},
    preconditions::{PreexistingKey, parse_key_listing},
    text::{self, Block, BlockKind, Row},
    v2_api::mark_v2_commands,
};
use paste::{Change, Command, ParsedText, Parser, Piece, PieceKind, is_usage_synopsis};

/// A parsed article: its blocks and the commands that they contain.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Article {
    pub blocks: Vec<(Block, Vec<BlockSpan>)>,
    pub steps: Vec<PlannedCommand>,
    /// The zero-based numbers of lines that look like commands, in blocks where no command was
    /// recognized.
    pub overlooked: Vec<usize>,
    /// The keys that the article has listed as existing, to be attached to the next command.
    pending_keys: Vec<PreexistingKey>,
    /// Whether the article's commands are meant for a Kubernetes control plane node.
    pub(super) targets_control_plane: bool,
    skipped: Vec<Row>,
    /// The indexes of the commands whose separate block of output is introduced as output.
    pub(super) labeled_outputs: BTreeSet<usize>,
    /// The pauses that the text describes, by the index of the command that they precede.
    pub(super) pauses: BTreeMap<usize, Pause>,
    /// The cluster's settings, and the number of the line that has them.
    pub(super) settings: Option<(usize, String)>,
    pub(super) advice: Vec<(usize, Advice)>,
}

/// The directory of kubeadm's certificates and manifests. An article that mentions it may target a
/// control plane node.
const KUBEADM_DIRECTORY: &str = "/etc/kubernetes/";

/// The etcdctl commands that don't contact a server.
const OFFLINE_COMMANDS: [&str; 3] = ["snapshot restore", "snapshot status", "etcdctl version"];

/// A run of consecutive rows in a block that have the same role: command, output or other text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockSpan {
    pub from: usize,
    pub count: usize,
    pub what: SpanKind,
}

/// The role of a run of rows in a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
    /// Text that is only displayed, such as prose or comments.
    Aside,
    /// A command, with its index in `Article::steps`.
    Command(usize),
    /// The output of the command with this index in `Article::steps`.
    Output(usize),
}

/// A command found in an article, with its expected output and preconditions.
#[derive(Clone, Debug, PartialEq)]
pub struct PlannedCommand {
    /// The index of the block that contains the command.
    pub block: usize,
    /// The zero-based number of the command's first line in the file.
    pub line: usize,
    /// The command exactly as written in the article.
    pub text: String,
    pub command: Command,
    /// The output that the article shows for the command, with the line number of each row.
    pub printed: Vec<Row>,
    pub shown: OutputPlacement,
    /// The style of the comment, if the output is written as a comment.
    pub comment: CommentStyle,
    /// The keys that the article says exist before the command runs.
    pub given: Vec<PreexistingKey>,
    /// The commands that the surrounding prose says to run in another terminal while this one
    /// blocks.
    pub meanwhile: Vec<String>,
    /// Whether the command comes from the `run` option.
    pub(super) is_hidden: bool,
    /// The seconds of the `wait` option, if the command comes from there.
    pub(super) wait: Option<u64>,
    /// Whether the author ended the command with `^C`.
    pub(super) is_interrupted: bool,
    /// Whether the command is a watch with a `^C`. The writes that it shows may come later in the article.
    pub(super) is_stopped_watch: bool,
    pub(super) go_file: Option<GoFile>,
}

/// The place where the article shows a command's expected output. It determines how confidently the
/// checker treats that text as output.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OutputPlacement {
    /// The output is directly below the command, in the same block.
    #[default]
    Beneath,
    /// The output is in a later block of its own, or could be mistaken for a command. It counts
    /// only if it resembles the actual output.
    Apart,
    /// The output is written as a comment.
    Remark,
}

/// The code block languages that may hold shell commands or their output.
const SHELL_LANGUAGES: &str = " sh bash shell zsh fish console shellsession shsession bashsession \
    terminal text txt plain plaintext output powershell bat cmd ps1 none nohighlight ";

impl Article {
    /// Parses an article written in Markdown, HTML or plain text.
    pub fn parse(text: &str) -> Self {
        let on_node = text
            .contains(KUBEADM_DIRECTORY)
            .then(|| Self::parse_for_target(text, true));
        let on_node = on_node.filter(Self::all_commands_use_client_cert);
        on_node.unwrap_or_else(|| Self::parse_for_target(text, false))
    }

    /// Parses pasted text as an article with one code block.
    pub(super) fn from_paste(text: &str, parser: &Parser) -> Self {
        let block = Block {
            kind: BlockKind::Code(String::new()),
            rows: text.lines().map(str::to_owned).enumerate().collect(),
        };
        let mut article = Self::default();
        let spans = article.add_pieces(&block, parser.parse_paste(text));
        article.find_interruptions(&block, &spans);
        article.blocks.push((block, spans));
        strip_output_markers(&mut article.steps);
        article.pauses = find_pauses(&article);
        article
    }

    /// Returns the lines that could be commands but are not among the steps, in order. Tell the user
    /// about them.
    pub fn skipped_lines(&self) -> &[Row] {
        &self.skipped
    }

    /// Whether every etcdctl command that contacts a server passes a client certificate, as a
    /// control plane's etcd requires.
    fn all_commands_use_client_cert(&self) -> bool {
        let mut cert_in_environment = false;
        self.steps.iter().all(|step| {
            let line = &step.command.line;
            cert_in_environment |= line.contains("ETCDCTL_CERT=");
            let contacts_server = line.contains("etcdctl ")
                && !OFFLINE_COMMANDS.iter().any(|verb| line.contains(verb));
            !contacts_server || cert_in_environment || line.contains("--cert")
        })
    }

    fn parse_for_target(text: &str, targets_control_plane: bool) -> Self {
        let blocks = text::parse_blocks(text);
        let parse_options = |block: &Block| match block.kind {
            BlockKind::Code(_) => BlockOptions::parse(block),
            BlockKind::Text | BlockKind::Title => BlockOptions::default(),
        };
        let options: Vec<_> = blocks.iter().map(parse_options).collect();
        Self::from_blocks(&blocks, &options, targets_control_plane)
    }

    /// `options` has an element for each block.
    pub(super) fn from_blocks(
        blocks: &[Block],
        options: &[BlockOptions],
        targets_control_plane: bool,
    ) -> Self {
        let mut article = Self {
            targets_control_plane,
            ..Self::default()
        };
        let mut parser = Parser::new(targets_control_plane);
        let mut rows = blocks.iter().flat_map(|block| &block.rows);
        let uses_go_client = rows.any(|row| go_blocks::mentions_client(&row.1));
        for (index, block) in blocks.iter().enumerate() {
            let (first_step, own) = (article.steps.len(), &options[index]);
            let mut spans = article.apply_options(block, own);
            if !own.is_off && (uses_go_client || own.is_chosen) && go_blocks::is_source(block) {
                spans.extend(article.add_hidden_commands(block, own, 0, &parser));
                let is_run_later = go_blocks::is_run_later(blocks, index, |at| options[at].is_off);
                let file = (!is_run_later).then(|| go_blocks::file_for_block(blocks, index));
                spans.push(article.add_go_block(block, file));
            } else {
                spans.extend(article.parse_block(block, own, &parser));
                article.attach_go_files(blocks, first_step);
            }
            for step in &article.steps[first_step..] {
                parser.add_definitions(&step.command.line);
            }
            article.find_interruptions(block, &spans);
            article.blocks.push((block.clone(), spans));
        }
        strip_output_markers(&mut article.steps);
        mark_v2_commands(&mut article.steps);
        article.mark_containers_of_other_clusters();
        article.find_concurrent_commands();
        article.pauses = find_pauses(&article);
        if article.steps.is_empty() && article.overlooked.is_empty() {
            article.overlooked = find_command_in_prose(&article.blocks);
        }
        article
    }

    pub(super) fn prose_mentions(&self, phrase: &str) -> bool {
        let texts = self
            .blocks
            .iter()
            .filter(|(block, _)| block.kind == BlockKind::Text);
        texts
            .flat_map(|(block, _)| &block.rows)
            .any(|(_, row)| row.contains(phrase))
    }

    /// Whether a line of prose contains both this number and a word for "revision".
    pub(super) fn prose_mentions_revision(&self, revision: &str) -> bool {
        let texts = self
            .blocks
            .iter()
            .filter(|block| block.0.kind == BlockKind::Text);
        let mut rows = texts.flat_map(|texts| &texts.0.rows);
        let mentions_revision = |row: &str| {
            ["revision", "版本", "修订"]
                .iter()
                .any(|word| row.to_lowercase().contains(word))
        };
        let has_number = |row: &str| {
            row.split(|ch: char| !ch.is_ascii_digit())
                .any(|part| part == revision)
        };
        rows.any(|row| mentions_revision(&row.1) && has_number(&row.1))
    }

    /// Splits a block into spans, and appends the commands that it contains to `steps`.
    fn parse_block(
        &mut self,
        block: &Block,
        options: &BlockOptions,
        parser: &Parser,
    ) -> Vec<BlockSpan> {
        let whole = |what| BlockSpan {
            from: 0,
            count: block.rows.len(),
            what,
        };
        let is_output = self.is_labeled_output(block);
        let is_json = matches!(&block.kind, BlockKind::Code(language) if language == "json");
        if options.is_chosen && !options.is_off {
            return self.parse_chosen_block(block, options, parser);
        }
        if options.is_embed
            || !(may_contain_commands(block) || is_json && is_output)
            || self.take_key_listing(block)
            || paste::is_diagram(&block.text())
        {
            return vec![whole(SpanKind::Aside)];
        }
        let parsed = parser.parse_code_block(&block.text());
        // `mode=fast` below "Output:" is a value.
        let follows_prose = self
            .blocks
            .last()
            .is_some_and(|(previous, _)| previous.kind == BlockKind::Text);
        let is_shell = matches!(&block.kind, BlockKind::Code(language) if language.contains("sh"));
        let is_value = |line: &str| {
            is_output && follows_prose && !is_shell && line.contains('=') && !line.contains(' ')
        };
        let mut parts = parsed.pieces.iter().map(|piece| &piece.part);
        if !parts
            .any(|part| matches!(part, PieceKind::Command(command) if !is_value(&command.line)))
        {
            let has_skipped_command = !parsed.skipped.is_empty() && (is_shell || !follows_prose);
            if !has_skipped_command && let Some(step) = self.attach_output_block(block) {
                return vec![whole(SpanKind::Output(step))];
            }
            if !options.is_off {
                self.overlooked.extend(first_command_like_line(block));
            }
        }
        if options.is_off {
            return vec![whole(SpanKind::Aside)];
        }
        self.add_pieces(block, parsed)
    }

    /// Appends the commands of a parsed block to `steps`, and returns the block's spans.
    pub(super) fn add_pieces(&mut self, block: &Block, parsed: ParsedText) -> Vec<BlockSpan> {
        let (pieces, mut skipped) = (parsed.pieces, BTreeSet::from_iter(parsed.skipped));
        let prompted = pieces.iter().any(|piece| has_prompt(&piece.part));
        // `last_step` is the index of the command that any following output belongs to.
        let (mut items, mut last_step) = (Vec::new(), None);
        let mut blank_rows: &[Row] = &[];
        for piece in pieces {
            let end = (piece.line + piece.lines).min(block.rows.len());
            let rows = &block.rows[piece.line.min(end)..end];
            let what = match (piece.part, last_step) {
                (PieceKind::Command(command), _) if is_usage_synopsis(&command.line) => {
                    skipped.insert(piece.line);
                    last_step = None;
                    SpanKind::Aside
                }
                (PieceKind::Command(command), _) => {
                    last_step = Some(self.add_command(rows, command));
                    SpanKind::Command(self.steps.len() - 1)
                }
                (PieceKind::Output, Some(step)) => {
                    // After a comment such as `# terminal 2`, events are a watch's output.
                    let follows_comment = items
                        .last()
                        .is_some_and(|span: &BlockSpan| span.what == SpanKind::Aside);
                    let step = self
                        .find_watch_for_events(rows)
                        .filter(|_| follows_comment)
                        .unwrap_or(step);
                    self.steps[step].add_expected_output(blank_rows, rows);
                    if !prompted && starts_with_subcommand(rows) {
                        self.steps[step].shown = OutputPlacement::Apart;
                    }
                    SpanKind::Output(step)
                }
                (_, last_step) => {
                    items.extend(self.parse_comment_rows(piece.line, rows, last_step));
                    let has_command = skipped
                        .range(piece.line..piece.line + piece.lines)
                        .next()
                        .is_some();
                    if let Some(step) = last_step.filter(|_| !has_command) {
                        self.steps[step].add_detached_output(rows);
                    }
                    blank_rows = if is_blank(rows) { rows } else { &[] };
                    continue;
                }
            };
            blank_rows = &[];
            items.push(BlockSpan {
                from: piece.line,
                count: piece.lines,
                what,
            });
        }
        self.skipped.extend(
            skipped
                .iter()
                .filter_map(|row| block.rows.get(*row))
                .cloned(),
        );
        items
    }

    /// Appends a command to `steps` and returns its index.
    pub(super) fn add_command(&mut self, rows: &[Row], command: Command) -> usize {
        let text: Vec<&str> = rows.iter().map(|row| row.1.as_str()).collect();
        let line = rows.first().map_or(0, |row| row.0);
        if let Some(previous) = self.steps.last_mut() {
            let last_row = previous.printed.last();
            previous.comment.above_command = last_row.is_some_and(|row| row.0 + 1 == line);
        }
        let mut step = PlannedCommand {
            block: self.blocks.len(),
            line,
            text: text.join("\n"),
            command,
            printed: Vec::new(),
            shown: OutputPlacement::Beneath,
            comment: CommentStyle::default(),
            given: std::mem::take(&mut self.pending_keys),
            meanwhile: Vec::new(),
            is_hidden: false,
            wait: None,
            is_interrupted: false,
            is_stopped_watch: false,
            go_file: None,
        };
        if let [(line, text)] = rows
            && let Some((output, marked)) = comments::inline_output(text, &self.steps)
        {
            step.printed.push((*line, output.to_owned()));
            (step.shown, step.comment.marked) = (OutputPlacement::Remark, marked);
        }
        self.steps.push(step);
        self.steps.len() - 1
    }

    /// Handles rows that are neither commands nor output. Comments below a command become that
    /// command's expected output. Below a blocking command, comments that contain an etcdctl
    /// command become commands to run in another terminal.
    fn parse_comment_rows(
        &mut self,
        from: usize,
        rows: &[Row],
        last_step: Option<usize>,
    ) -> Vec<BlockSpan> {
        let is_blocking = last_step.is_some_and(|index| self.steps[index].command.holds);
        let concurrent_command = |row: &Row| command_in_comment(&row.1).filter(|_| is_blocking);
        if !rows.iter().any(|row| concurrent_command(row).is_some()) {
            if let Some(step) = last_step {
                self.steps[step].add_comment_output(rows);
            }
            return vec![BlockSpan {
                from,
                count: rows.len(),
                what: SpanKind::Aside,
            }];
        }
        let item = |(at, row): (usize, &Row)| BlockSpan {
            from: from + at,
            count: 1,
            what: match concurrent_command(row) {
                Some(command) => {
                    SpanKind::Command(self.add_command(std::slice::from_ref(row), command))
                }
                None => SpanKind::Aside,
            },
        };
        rows.iter().enumerate().map(item).collect()
    }

    /// If a block lists existing keys as `key = value` lines, saves them for the next command and
    /// returns `true`.
    fn take_key_listing(&mut self, block: &Block) -> bool {
        let keys = parse_key_listing(block);
        let is_listing = keys.is_some();
        self.pending_keys.extend(keys.into_iter().flatten());
        is_listing
    }
}

fn has_prompt(part: &PieceKind) -> bool {
    let PieceKind::Command(command) = part else {
        return false;
    };
    let mut changes = command.changes.iter();
    changes.any(|change| matches!(change, Change::Prompt(_)))
}

/// Whether the rows start with an etcdctl subcommand. In a block without prompts, such rows may be
/// a command rather than output.
fn starts_with_subcommand(rows: &[Row]) -> bool {
    let word = rows.first().and_then(|row| row.1.split_whitespace().next());
    word.is_some_and(ctl::is_bare_command)
}

fn is_blank(rows: &[Row]) -> bool {
    rows.iter().all(|row| row.1.trim().is_empty())
}

impl PlannedCommand {
    /// Returns the first line of the command as written, without the prompt or a trailing
    /// backslash.
    pub fn title(&self) -> &str {
        let line = self.text.lines().next().unwrap_or_default().trim();
        let prompt = self.command.changes.iter().find_map(|change| match change {
            Change::Prompt(prompt_text) => line.strip_prefix(prompt_text.as_str()),
            _ => None,
        });
        prompt.unwrap_or(line).trim_end_matches('\\').trim()
    }

    /// Appends rows to the expected output, replacing any output taken from comments. The blank
    /// rows before them are kept only in the middle of the output or after the result of a `txn`.
    fn add_expected_output(&mut self, blank_rows: &[Row], rows: &[Row]) {
        if self.shown == OutputPlacement::Remark {
            (self.printed, self.shown) = (Vec::new(), OutputPlacement::Beneath);
        }
        let starts_result = rows.first().is_some_and(|(_, row)| is_txn_result(row));
        if !self.printed.is_empty() || (self.command.line.contains("txn") && !starts_result) {
            self.printed.extend(blank_rows.iter().cloned());
        }
        for row in rows {
            // Further watches may be typed between the events.
            if row.1.starts_with("watch ") && self.is_interactive_watch() {
                self.command.typed.push(row.1.trim().to_owned());
            } else {
                self.printed.push(row.clone());
            }
        }
    }

    pub(super) fn is_interactive_watch(&self) -> bool {
        let mut words = self
            .command
            .line
            .split_whitespace()
            .skip_while(|word| *word != "watch");
        self.command.holds && words.any(|word| word == "-i" || word.starts_with("--interactive"))
    }

    /// Uses the comment lines at the start of `rows` as the expected output, unless the command
    /// already has some.
    fn add_comment_output(&mut self, rows: &[Row]) {
        if !self.printed.is_empty() {
            return;
        }
        // A blank line ends the input of a `txn`.
        let is_result = |(_, row): &Row| {
            comments::parse_comment(row).is_some_and(|(text, _)| is_txn_result(text))
        };
        let start = rows
            .iter()
            .position(|row| !row.1.trim().is_empty())
            .filter(|at| is_result(&rows[*at]));
        let lines = rows[start.unwrap_or(0)..]
            .iter()
            .map_while(|(at, row)| Some((*at, comments::parse_comment(row)?)));
        for (at, (text, marked)) in lines {
            self.comment.marked |= marked;
            // `# Output:` may be on a line of its own.
            if !(marked && text.is_empty()) {
                self.printed.push((at, text.to_owned()));
            }
        }
        self.shown = OutputPlacement::Remark;
    }
}

/// Whether a block is a code block that may contain shell commands. A block in a non-shell language
/// qualifies if one of its lines starts with `etcdctl` or `etcdutl`, after any prompt.
pub(super) fn may_contain_commands(block: &Block) -> bool {
    let BlockKind::Code(language) = &block.kind else {
        return false;
    };
    let is_etcd_command = |row: &Row| {
        let row = row.1.trim_start_matches(['$', ' ', '.', '/']);
        row.starts_with("etcdctl ") || row.starts_with("etcdutl ")
    };
    // Markup source that is shown as an example isn't meant to be run.
    if ["markdown", "md", "html", "xml"].contains(&language.as_str()) {
        return false;
    }
    // Highlighters disagree on spelling: `shell-session` or `shellsession`.
    let name = language.replace(['-', '_'], "");
    name.is_empty()
        || SHELL_LANGUAGES.split_whitespace().any(|word| word == name)
        || block.rows.iter().any(is_etcd_command)
        || has_prompted_etcd_command(block)
}

/// Whether a block has an etcd command after a prompt or in its first row. Elsewhere in source code, `#`
/// starts a comment.
fn has_prompted_etcd_command(block: &Block) -> bool {
    let names_tool = |text: &str| text.contains("etcdctl ") || text.contains("etcdutl ");
    let is_command = |piece: &Piece| {
        let PieceKind::Command(command) = &piece.part else {
            return false;
        };
        let is_prompt = |change: &Change| matches!(change, Change::Prompt(text) if text != "#");
        names_tool(&command.line) && (piece.line == 0 || command.changes.iter().any(is_prompt))
    };
    block.rows.iter().any(|row| names_tool(&row.1))
        && paste::parse_code_block(&block.text(), false)
            .iter()
            .any(is_command)
}
