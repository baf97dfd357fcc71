//! Groups pasted lines into pieces: it finds where each command starts and ends, and classifies the
//! remaining lines as output or other text.

use std::cell::Cell;

use super::{
    Command, ParsedText, Parser, Piece, PieceKind, calls,
    change::{Change, record_change},
    classify::{
        LineClass, LineClassifier, has_command_syntax, is_prose, missing_dependency, sets_errexit,
        starts_with_ambiguous_name,
    },
    cluster_values::mask_placeholders,
    diagrams::starts_with_diagram_line,
    interactive_input,
    lines::{self, Line, strip_continuation_prompt},
    logs::is_log_line,
    normalize::normalize_punctuation,
    prompt::PromptKind,
    rewrite::rewrite_for_simulator,
    slash_comments::split_slash_comment,
    words::{is_usage_synopsis, strip_comment},
};
use shell::grammar::{is_assignment, is_incomplete_script};

/// The maximum number of lines searched for the end of an open quote or a similar construct. A
/// loop, an `if`, a function or the value of a put may be longer.
const MAX_CONTINUATION_LINES: usize = 300;
/// The total number of bytes that may be parsed to find where multi-line commands end, so that many
/// unclosed constructs can't freeze the web app.
const MAX_PARSED_BYTES: usize = 4_000_000;
/// The command that replaces the rest of the text after `MAX_PARSED_BYTES`. Splitting it at line ends
/// would run the body of a loop on its own.
const LIMIT_COMMAND: &str = "echo 'stopped: finding the ends of multi-line commands may take at most \
    4 MB of parsing. Run the rest in smaller parts' >&2; false";

/// The programs that exist only on a control-plane node.
const NODE_PROGRAMS: [&str; 6] = ["cd", "crictl", "journalctl", "k", "kubectl", "systemctl"];

pub(super) struct PasteReader<'a> {
    lines: Vec<Line<'a>>,
    /// Whether the text is a code block from an article, and so contains no prose.
    is_code_block: bool,
    has_prompts: bool,
    /// Whether the most recent prompt was followed by no command, or by a skipped one.
    after_skipped_prompt: bool,
    classifier: LineClassifier,
    pieces: Vec<Piece>,
    /// Whether the shell is on a control-plane node, where the members require certificates.
    on_node: bool,
    /// The number of bytes parsed so far to check whether commands are complete.
    read: Cell<usize>,
}

impl<'a> PasteReader<'a> {
    pub(super) fn new(text: &'a str, is_code_block: bool, parser: &Parser) -> Self {
        let (lines, mut classifier) = lines::split_lines(text);
        classifier
            .defined_names
            .extend(parser.defined_names.iter().cloned());
        if parser.on_node {
            classifier
                .defined_names
                .extend(NODE_PROGRAMS.map(str::to_owned));
        }
        let has_prompts = lines.iter().any(Line::has_prompt);
        Self {
            lines,
            is_code_block,
            has_prompts,
            after_skipped_prompt: false,
            classifier,
            pieces: Vec::new(),
            on_node: parser.on_node,
            read: Cell::new(0),
        }
    }

    pub(super) fn split_into_pieces(mut self) -> ParsedText {
        let mut skipped = Vec::new();
        let mut index = 0;
        while index < self.lines.len() {
            if self.lines[index].is_in_help {
                let follows_command = self
                    .pieces
                    .last()
                    .is_some_and(|piece| piece.part != PieceKind::Aside);
                let part = if follows_command {
                    PieceKind::Output
                } else {
                    PieceKind::Aside
                };
                self.push_piece(index, 1, part);
                index += 1;
                continue;
            }
            let parsed = self.parse_command(index);
            if parsed.is_some() && self.read.get() >= MAX_PARSED_BYTES {
                let command = Command {
                    line: LIMIT_COMMAND.to_owned(),
                    ..Command::default()
                };
                self.push_piece(index, self.lines.len() - index, PieceKind::Command(command));
                break;
            }
            if let Some((command, lines)) = parsed {
                let output_lines = self.count_get_output_lines(&command.line, index + lines);
                self.classifier
                    .defined_names
                    .extend(defined_names(&command.line).map(str::to_owned));
                // In an article, a command that cannot run here is reported instead.
                self.classifier.errexit |= !self.is_code_block && sets_errexit(&command.line);
                self.after_skipped_prompt = false;
                self.push_piece(index, lines, PieceKind::Command(command));
                index += lines;
                if output_lines > 0 {
                    self.push_piece(index, output_lines, PieceKind::Output);
                    index += output_lines;
                }
                continue;
            }
            self.after_skipped_prompt |= self.lines[index].prompt.is_some();
            if self.could_be_command(index) {
                skipped.push(index);
                // A command that has no purpose in the simulator is skipped whole.
                if self.starts_command(index) || self.lines[index].text.ends_with('\\') {
                    let (_, lines) = self.join_command_lines(index);
                    self.push_piece(index, lines, PieceKind::Aside);
                    index += lines;
                    continue;
                }
            }
            let part = if self.is_code_block {
                self.classify_non_command_in_block(index)
            } else {
                self.classify_non_command(index)
            };
            self.push_piece(index, 1, part);
            index += 1;
        }
        ParsedText {
            pieces: self.pieces,
            skipped,
        }
    }

    /// Appends a piece. Lines that aren't a command are merged into the previous piece if it is of
    /// the same kind.
    fn push_piece(&mut self, line: usize, lines: usize, part: PieceKind) {
        let raw = self.lines[line..line + lines].iter().map(|line| line.raw);
        let can_merge = !matches!(part, PieceKind::Command(_));
        if let Some(last) = self
            .pieces
            .last_mut()
            .filter(|piece| can_merge && piece.part == part)
        {
            last.lines += lines;
            raw.for_each(|text| {
                last.text.push('\n');
                last.text.push_str(text);
            });
            return;
        }
        let text = raw.collect::<Vec<_>>().join("\n");
        self.pieces.push(Piece {
            line,
            lines,
            text,
            part,
        });
    }

    /// Returns whether a command starts on line `index`.
    fn starts_command(&self, index: usize) -> bool {
        let line = &self.lines[index];
        if line.is_in_log {
            return false;
        }
        let rest =
            normalize_punctuation(without_slash_comment(line.after_prompt()), &mut Vec::new())
                .into_owned();
        if rest.trim().is_empty() || rest.trim_start().starts_with('#') {
            return false;
        }
        let mut class = self.classifier.classify(&rest);
        // The words that identify the command, as in `docker exec etcd \`, may be on a later line.
        if class == LineClass::HostCommand && rest.trim_end().ends_with('\\') {
            class = class.max(self.classifier.classify(&self.join_command_lines(index).0));
        }
        if self.is_in_diagram(index, class) {
            return false;
        }
        let has_no_prompt = line.prompt.is_none();
        if class == LineClass::HostCommand {
            // A line without a prompt may be output that happens to start with a program name.
            let is_intended =
                !has_no_prompt || !(self.has_prompts || starts_with_ambiguous_name(&rest));
            return self.is_code_block && is_intended && missing_dependency(&rest).is_some();
        }
        match class {
            _ if !has_no_prompt => true,
            _ if line.requires_prompt => {
                class == LineClass::Command
                    && (self.follows_idle_prompt(index) || self.has_lost_its_prompt(&rest))
            }
            _ if self.has_prompts => class == LineClass::Command,
            // Code blocks in articles never omit the `etcdctl` program name.
            LineClass::LikelyCommand => {
                !(self.is_code_block && self.classifier.starts_with_etcdctl_command(&rest))
            }
            _ => class == LineClass::Command || self.is_separate_assignment(index),
        }
    }

    fn is_in_diagram(&self, index: usize, class: LineClass) -> bool {
        self.is_code_block && starts_with_diagram_line(&self.lines[index..], class)
    }

    /// Whether the previous line is a prompt with only a comment after it, which prints nothing.
    fn follows_idle_prompt(&self, index: usize) -> bool {
        let previous = self.lines[..index].last();
        previous.is_some_and(|line| line.has_prompt() && line.after_prompt().starts_with('#'))
    }

    /// Whether a line among prompted ones is an etcdctl command that the command above cannot have printed.
    fn has_lost_its_prompt(&self, text: &str) -> bool {
        let previous = self
            .pieces
            .iter()
            .rev()
            .find_map(|piece| match &piece.part {
                PieceKind::Command(command) => Some(command.line.as_str()),
                _ => None,
            });
        let prints_no_commands = |line: &str| {
            let mut words = line.split_whitespace();
            words.next() == Some("etcdctl")
                && !line.contains('|')
                && !words.any(|word| ["help", "--help", "-h"].contains(&word))
        };
        let calls = calls::parse_invocations(text);
        text.starts_with("etcdctl ")
            && calls.first().is_some_and(|call| call.command.is_some())
            && !is_usage_synopsis(text)
            && !self.after_skipped_prompt
            && previous.is_none_or(prints_no_commands)
    }

    /// Returns the rewritten command that starts on line `index` and the number of lines it spans,
    /// or `None` if no command starts there.
    fn parse_command(&self, index: usize) -> Option<(Command, usize)> {
        if !self.starts_command(index) {
            return None;
        }
        let line = &self.lines[index];
        let mut changes = line.changes.clone();
        match line.prompt {
            Some(prompt) if prompt.kind == PromptKind::LineNumber => {
                record_change(&mut changes, Change::Number);
            }
            Some(prompt) => {
                let prompt_text = line.text[..prompt.length].trim().to_owned();
                record_change(&mut changes, Change::Prompt(prompt_text));
            }
            None => {}
        }
        let (text, mut lines) = self.join_command_lines(index);
        // The last line of a command that is continued with backslashes can have a comment too.
        let is_one_command = !text.replace("\\\n", "").contains('\n');
        let last_comment = split_slash_comment(&text).filter(|_| is_one_command);
        let comment = split_slash_comment(line.after_prompt()).or(last_comment);
        let normalized = normalize_punctuation(
            last_comment.map_or(&text, |(command, _)| command),
            &mut changes,
        );
        if self.classifier.classify(&normalized) == LineClass::HostCommand {
            let command = Command {
                needs: missing_dependency(&normalized),
                line: normalized.trim().to_owned(),
                changes,
                ..Command::default()
            };
            return Some((command, lines));
        }
        let mut line = rewrite_for_simulator(normalized.trim(), &mut changes, self.on_node);
        if line.trim().is_empty() {
            return None;
        }
        changes.extend(comment.map(|(_, comment)| Change::Wrapper(comment.to_owned())));
        if let Some(unmarked) = interactive_input::strip_txn_headings(&line) {
            line = unmarked;
            record_change(&mut changes, Change::Headings);
        }
        if let Some(closed) = interactive_input::add_missing_txn_terminator(&line) {
            line = closed;
            record_change(&mut changes, Change::ClosingLine);
        }
        let mut lines_typed = Vec::new();
        match interactive_input::command_awaiting_input(&line) {
            Some(interactive_input::InputProgram::Txn) => {
                if let Some((text, taken)) = self.transaction_input(index + lines) {
                    line = interactive_input::with_heredoc(
                        &line,
                        &normalize_punctuation(&text, &mut changes),
                    );
                    record_change(&mut changes, Change::Typed);
                    lines += taken;
                }
            }
            Some(interactive_input::InputProgram::Watch) => {
                lines_typed = self.watch_input(index + lines);
                lines += lines_typed.len();
            }
            None => {}
        }
        let holds = calls::runs_until_interrupted(&line);
        let typed = lines_typed;
        Some((
            Command {
                line,
                changes,
                holds,
                typed,
                needs: None,
            },
            lines,
        ))
    }

    fn transaction_input(&self, from: usize) -> Option<(String, usize)> {
        let rest = self.lines[from..].iter();
        let mut unprompted = rest.take_while(|line| !line.has_prompt());
        // Collecting all the remaining lines for every transaction would take quadratic time.
        let mut lines: Vec<&str> = Vec::new();
        loop {
            let wanted = (lines.len() * 2).max(400);
            let more = unprompted.by_ref().take(wanted - lines.len());
            lines.extend(more.map(|line| line.text.as_ref()));
            let (input, count) = interactive_input::parse_txn_input(&lines)?;
            if lines.len() < wanted || count < wanted / 2 {
                return Some((input, count));
            }
        }
    }

    /// Returns the input lines for `watch -i`, starting at line `from`, without any prompts that
    /// the page shows.
    fn watch_input(&self, from: usize) -> Vec<String> {
        let lines = self.lines[from..].iter().map(Line::after_prompt);
        let is_watch_request = |text: &&str| {
            let word = text.split_whitespace().next();
            matches!(word, Some("watch" | "progress"))
        };
        lines
            .take_while(is_watch_request)
            .map(|line| normalize_punctuation(line, &mut Vec::new()).into_owned())
            .collect()
    }

    /// Returns the full text of the command that starts on line `index`, including continuation
    /// lines and here-documents, and its line count.
    fn join_command_lines(&self, index: usize) -> (String, usize) {
        let mut text =
            trim_after_backslash(without_slash_comment(self.lines[index].after_prompt()));
        let mut count = 1 + self.append_heredoc(index, &mut text);
        count += self.append_long_quote(index + count, &mut text);
        // If the command is never completed, keep only the lines joined by a trailing `\`, `|` or
        // `&`.
        let mut fallback = (text.len(), count);
        let last = index + count + MAX_CONTINUATION_LINES;
        let first_word = text.split_whitespace().next().unwrap_or_default();
        let is_block = matches!(first_word, "for" | "while" | "until" | "if" | "case")
            || text.trim_end().ends_with('{');
        // Parsing a long block again after each line would use up `MAX_PARSED_BYTES`.
        let may_end = |text: &str, count: usize| {
            let line = text.rsplit('\n').next().unwrap_or_default();
            index + count <= last
                || ["done", "fi", "esac", "}"]
                    .iter()
                    .any(|end| line.contains(end))
        };
        while !may_end(&text, count) || self.is_incomplete(&text) {
            let continues = text.trim_end().ends_with(['\\', '|', '&']);
            let next = self
                .lines
                .get(index + count)
                .filter(|line| !line.has_prompt());
            let Some(next) = next.filter(|line| {
                (is_block || index + count < last) && !(continues && line.is_blank())
            }) else {
                text.truncate(fallback.0);
                count = fallback.1;
                break;
            };
            text.push('\n');
            text.push_str(&trim_after_backslash(strip_continuation_prompt(&next.text)));
            count += 1 + self.append_heredoc(index + count, &mut text);
            if continues {
                fallback = (text.len(), count);
            }
        }
        if text.ends_with('\\') {
            text.pop();
        }
        (text, count)
    }

    /// If a put ends inside quotes that span more than `MAX_CONTINUATION_LINES` lines,
    /// such as a JSON value, appends the lines from `from` up to the closing quote. Returns the number
    /// of lines appended.
    fn append_long_quote(&self, from: usize, text: &mut String) -> usize {
        let rest = &self.lines[from..];
        let find_end = |quote: char| {
            let closes = |line: &Line<'_>| match quote {
                '"' => line.text.replace("\\\"", "").contains(quote),
                _ => line.text.contains(quote),
            };
            let end = rest
                .iter()
                .position(|line| line.has_prompt() || closes(line))?;
            (end >= MAX_CONTINUATION_LINES
                && !rest[end].has_prompt()
                && self.is_incomplete(text)
                && !self.is_incomplete(&format!("{text}{quote}")))
            .then_some(end)
        };
        let may_be_open = |quote: &char| text.contains("put ") && text.contains(*quote);
        let Some(end) = ['\'', '"']
            .into_iter()
            .filter(may_be_open)
            .find_map(find_end)
        else {
            return 0;
        };
        for line in &rest[..=end] {
            text.push('\n');
            text.push_str(strip_continuation_prompt(&line.text));
        }
        end + 1
    }

    /// Appends the here-document that line `index` starts, if any, to `text`. Returns the number of
    /// lines appended.
    fn append_heredoc(&self, index: usize, text: &mut String) -> usize {
        let lines = &self.lines[index + 1..=index + self.lines[index].heredoc_lines];
        // The body may have been copied with its continuation prompts.
        let has_prompts = lines
            .first()
            .is_some_and(|line| strip_continuation_prompt(&line.text).len() < line.text.len());
        for line in lines {
            text.push('\n');
            text.push_str(if has_prompts {
                strip_continuation_prompt(&line.text)
            } else {
                &line.text
            });
        }
        lines.len()
    }

    /// Returns whether `text` is an incomplete command that continues on the next line. Always
    /// returns `false` once `MAX_PARSED_BYTES` bytes have been parsed.
    fn is_incomplete(&self, text: &str) -> bool {
        // A command's first line is parsed only once.
        let cost = text.rfind('\n').unwrap_or(0);
        self.read.set(self.read.get() + cost);
        self.read.get() < MAX_PARSED_BYTES
            && is_incomplete_script(&mask_placeholders(&normalize_punctuation(
                text,
                &mut Vec::new(),
            )))
    }

    /// Returns the number of lines, starting at `from`, that look like the keys and values printed
    /// by a `get` command.
    fn count_get_output_lines(&self, command: &str, from: usize) -> usize {
        if !command.contains("get") || command.contains(['|', '>', '\n']) {
            return 0;
        }
        let calls = calls::parse_invocations(command);
        let Some(call) = calls.first().filter(|call| call.command_path() == "get") else {
            return 0;
        };
        let key = call.positional_arguments().next().unwrap_or_default();
        let key = String::from_utf8_lossy(key).into_owned();
        let key = key.trim_matches(['\'', '"']);
        let is_prefix_query = command.contains("--prefix") && !key.is_empty();
        let is_key = |line: &Line<'_>| {
            line.text == key
                || is_prefix_query && line.text.starts_with(key) && !line.text.contains(' ')
        };
        let mut count = 0;
        while let Some(line) = self.lines.get(from + count) {
            let value = self.lines.get(from + count + 1);
            if line.prompt.is_some() || !is_key(line) || (count > 0 && !is_prefix_query) {
                break;
            }
            let has_no_value =
                value.is_none_or(|line| line.is_blank() || line.prompt.is_some() || is_key(line));
            count += if has_no_value || command.contains("-only") {
                1
            } else {
                2
            };
        }
        count
    }

    /// Decides whether a non-command line is program output or text to ignore.
    fn classify_non_command(&self, index: usize) -> PieceKind {
        let line = &self.lines[index];
        let text = line.text.trim();
        let is_metrics_comment = text.starts_with("# HELP") || text.starts_with("# TYPE");
        let is_markup = (text.starts_with('#') && !is_metrics_comment) || text.starts_with("```");
        if text.is_empty() || line.prompt.is_some() || is_markup {
            return PieceKind::Aside;
        }
        let strict = self.lines[index].requires_prompt || is_etcdctl_message(text);
        if !strict && (is_prose(text) || self.classifier.classify(text) > LineClass::Text) {
            return PieceKind::Aside;
        }
        let mut before = self.pieces.iter().rev();
        let last =
            before.find(|piece| piece.part != PieceKind::Aside || !piece.text.trim().is_empty());
        let after_blank_line = index > 0 && self.lines[index - 1].is_blank();
        let starts_like_output = looks_like_output(text);
        let is_output = match last.map(|piece| &piece.part) {
            Some(PieceKind::Command(_)) => {
                !after_blank_line || starts_like_output || self.has_prompts
            }
            Some(PieceKind::Output) => true,
            Some(PieceKind::Aside) | None => false,
        };
        if is_output {
            PieceKind::Output
        } else {
            PieceKind::Aside
        }
    }

    /// Decides whether a non-command line in an article's code block is program output or text to
    /// ignore.
    fn classify_non_command_in_block(&self, index: usize) -> PieceKind {
        let line = &self.lines[index];
        let text = line.text.trim();
        let is_metrics_comment = text.starts_with("# HELP") || text.starts_with("# TYPE");
        let is_comment = text.starts_with('#') && !is_metrics_comment || text.starts_with("//");
        let after_blank_line = index > 0 && self.lines[index - 1].is_blank();
        let introduces_command =
            || after_blank_line && index + 1 < self.lines.len() && self.starts_command(index + 1);
        let is_lead_in = without_slash_comment(strip_comment(text)).ends_with(['：', '。'])
            || text.ends_with(':') && (is_prose(text) && !self.has_prompts || introduces_command());
        if text.is_empty()
            || line.prompt.is_some()
            || is_comment
            || is_lead_in
            || self.after_skipped_prompt
        {
            return PieceKind::Aside;
        }
        match self
            .pieces
            .iter()
            .rfind(|piece| !piece.text.trim().is_empty())
        {
            Some(piece) if self.has_prompts || !after_blank_line => match piece.part {
                PieceKind::Command(_) | PieceKind::Output => PieceKind::Output,
                // In a block with prompts, a line without one is output even after a comment.
                PieceKind::Aside if self.has_prompts => PieceKind::Output,
                PieceKind::Aside => PieceKind::Aside,
            },
            Some(piece) if piece.part == PieceKind::Output || looks_like_output(text) => {
                PieceKind::Output
            }
            _ => PieceKind::Aside,
        }
    }

    /// Whether a line that was not taken as a command might have been meant as one.
    fn could_be_command(&self, index: usize) -> bool {
        let line = &self.lines[index];
        let text = line.after_prompt().trim();
        if text.is_empty() || text.starts_with('#') || is_log_line(text) {
            return false;
        }
        let class = self.classifier.classify(text);
        if self.is_in_diagram(index, class) {
            return false;
        }
        if line.requires_prompt {
            return line.prompt.is_some() || class == LineClass::Command;
        }
        class > LineClass::Text || has_command_syntax(text)
    }

    /// Whether line `index` is an assignment that cannot be the output of the command above it. A
    /// later code block may use the variable.
    fn is_separate_assignment(&self, index: usize) -> bool {
        let text = strip_comment(&self.lines[index].text).trim();
        let is_one_word = !text.contains(' ') || text.ends_with(['"', '\'']);
        let may_be_output = self.pieces.last().is_some_and(|piece| match &piece.part {
            PieceKind::Command(command) => {
                !is_assignment(command.line.as_bytes()) && !command.line.contains("put ")
            }
            PieceKind::Output => true,
            PieceKind::Aside => false,
        });
        is_assignment(text.as_bytes()) && is_one_word && !may_be_output
    }
}

/// Returns the names of the functions and aliases that a command defines.
pub fn defined_names(command: &str) -> impl Iterator<Item = &str> {
    command.lines().filter_map(|line| {
        let line = line.trim_start();
        let declared = line
            .strip_prefix("alias ")
            .or(line.strip_prefix("function "));
        let function = line.split_once("()").map(|(name, _)| name.trim_end());
        let function = function.filter(|name| !name.contains([' ', '=']));
        declared.or(function)?.split(['=', '(', ' ']).next()
    })
}

/// Whether a line that reads like a sentence is one of etcdctl's: an error, or a message with an ID.
fn is_etcdctl_message(text: &str) -> bool {
    let is_id = |word: &str| word.len() >= 12 && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    text.starts_with("Error") || text.split_whitespace().any(is_id)
}

/// Returns whether `text` starts like typical etcdctl output, such as JSON, a table or `OK`.
fn looks_like_output(text: &str) -> bool {
    let prefixes = [
        "{", "[", "+-", "|", "OK", "PUT", "DELETE", "SUCCESS", "FAILURE",
    ];
    prefixes.iter().any(|prefix| text.starts_with(prefix))
}

fn without_slash_comment(line: &str) -> &str {
    split_slash_comment(line).map_or(line, |(command, _)| command)
}

/// Removes whitespace after a line's trailing backslash, so that the backslash still continues the
/// line.
fn trim_after_backslash(text: &str) -> String {
    let end = text.trim_end();
    let continues = end.ends_with('\\') && !end.ends_with("\\\\");
    if continues {
        end.to_owned()
    } else {
        text.to_owned()
    }
}
