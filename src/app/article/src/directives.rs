//! Adds to an article the commands that its options, its blocks of Go and its `^C` marks stand for.

use crate::{
    Article, Block, BlockSpan, SpanKind,
    go_blocks::{self, GoFile},
    options::{self, BlockOptions},
    plan::PlannedCommand,
};
use paste::{Command, ParsedText, Parser, PieceKind};

fn count_runnable(parsed: &ParsedText) -> usize {
    let is_runnable =
        |part: &PieceKind| matches!(part, PieceKind::Command(command) if command.needs.is_none());
    parsed
        .pieces
        .iter()
        .filter(|piece| is_runnable(&piece.part))
        .count()
}

impl Article {
    /// Appends a command that is not among the block's rows, and returns its span, which has no rows.
    fn add_implied_command(
        &mut self,
        block: &Block,
        from: usize,
        command: Command,
        complete: impl FnOnce(&mut PlannedCommand),
    ) -> BlockSpan {
        let line = block
            .rows
            .get(from)
            .or(block.rows.last())
            .map_or(0, |row| row.0);
        let index = self.add_command(&[(line, command.line.clone())], command);
        complete(&mut self.steps[index]);
        BlockSpan {
            from,
            count: 0,
            what: SpanKind::Command(index),
        }
    }

    /// Records a block's mistakes and cluster settings. Returns the span of its `wait`, if it has one.
    pub(super) fn apply_options(
        &mut self,
        block: &Block,
        options: &BlockOptions,
    ) -> Vec<BlockSpan> {
        let line = block
            .rows
            .get(options.row.unwrap_or(0))
            .map_or(0, |row| row.0);
        self.advice.extend(
            options
                .problems
                .iter()
                .map(|problem| (line, problem.clone())),
        );
        if options.is_off {
            return Vec::new();
        }
        if self.steps.is_empty() && !options.settings.is_empty() {
            self.settings = Some((line, options.settings.join(" ")));
        }
        let wait = options.wait.map(|seconds| {
            let command = Command {
                line: format!("sleep {seconds}"),
                ..Command::default()
            };

            self.add_implied_command(block, 0, command, |step| step.wait = Some(seconds))
        });
        wait.into_iter().collect()
    }

    /// Appends the commands of the `run` option, which come before the row `from`.
    pub(super) fn add_hidden_commands(
        &mut self,
        block: &Block,
        options: &BlockOptions,
        from: usize,
        parser: &Parser,
    ) -> Vec<BlockSpan> {
        let mut spans = Vec::new();
        for piece in options
            .run
            .iter()
            .flat_map(|text| parser.parse_paste(text).pieces)
        {
            if let PieceKind::Command(command) = piece.part {
                spans.push(
                    self.add_implied_command(block, from, command, |step| step.is_hidden = true),
                );
            }
        }
        spans
    }

    /// Parses a block that is known to be runnable.
    pub(super) fn parse_chosen_block(
        &mut self,
        block: &Block,
        options: &BlockOptions,
        parser: &Parser,
    ) -> Vec<BlockSpan> {
        let mut head = block.clone();
        if let Some(row) = options.row {
            // `#` could be taken for a prompt.
            head.rows[row].1.clear();
        }
        if options.run.is_none() {
            return self.add_rows(&head, 0, parser);
        }
        let at = options::find_server_command(&head).unwrap_or(0);
        let mut tail = Block {
            kind: head.kind.clone(),
            rows: head.rows.split_off(at),
        };
        for (_, row) in &mut tail.rows {
            options::disarm_container_command(row);
        }
        let mut spans = self.add_rows(&head, 0, parser);
        spans.extend(self.add_hidden_commands(block, options, at, parser));
        spans.extend(self.add_rows(&tail, at, parser));
        spans
    }

    /// Appends the commands in `part`, which starts at the row `offset` of its block.
    fn add_rows(&mut self, part: &Block, offset: usize, parser: &Parser) -> Vec<BlockSpan> {
        let text = part.text();
        let (as_code, as_paste) = (parser.parse_code_block(&text), parser.parse_paste(&text));
        // A paste may leave out the word `etcdctl`.
        let is_paste = count_runnable(&as_paste) > count_runnable(&as_code);
        let mut spans = self.add_pieces(part, if is_paste { as_paste } else { as_code });
        for span in &mut spans {
            span.from += offset;
        }
        spans
    }

    /// Returns the span of a block of Go. With a file, the block becomes a `go run` command.
    pub(super) fn add_go_block(&mut self, block: &Block, file: Option<GoFile>) -> BlockSpan {
        let count = block.rows.len();
        let Some(file) = file else {
            return BlockSpan {
                from: 0,
                count,
                what: SpanKind::Aside,
            };
        };
        let command = Command {
            line: format!("go run {}", file.name),
            ..Command::default()
        };

        BlockSpan {
            count,
            ..self.add_implied_command(block, 0, command, |step| step.go_file = Some(file))
        }
    }

    /// Gives each `go run` command from `first_step` on the program that the article shows for it.
    pub(super) fn attach_go_files(&mut self, blocks: &[Block], first_step: usize) {
        for step in self.steps.iter_mut().skip(first_step) {
            let line = &mut step.command.line;
            if let Some(target) = go_blocks::run_target(line)
                && let Some(file) = go_blocks::file_for_command(blocks, step.block, target)
            {
                *line = line.replacen(
                    &format!("go run {target}"),
                    &format!("go run {}", file.name),
                    1,
                );
                step.command.needs = None;
                step.go_file = Some(file);
            }
        }
    }

    /// Marks the commands that a `^C` follows. A watch stays, because the writes that it shows usually
    /// come later in the article.
    pub(super) fn find_interruptions(&mut self, block: &Block, spans: &[BlockSpan]) {
        let mut current = None;
        for span in spans {
            if let SpanKind::Output(step) = span.what {
                current = Some(step);
            }
            let mut rows = block.rows.iter().skip(span.from).take(span.count);
            if let Some(step) = current
                && rows.any(|row| row.1.starts_with("^C"))
            {
                let step = &mut self.steps[step];
                step.is_stopped_watch = step.command.line.contains(" watch ");
                step.is_interrupted = !step.is_stopped_watch;
            }
            // A `^C` before this command's prompt has ended the previous one.
            if let SpanKind::Command(step) = span.what {
                current = Some(step);
            }
        }
    }
}
