//! A text's commands in order, each with what the text says that it prints.

use super::{
    comments::{self, CommentStyle},
    given::{Given, given},
    marks::unmark,
    others::remarked,
    overlooked::{outside, overlooked},
    text::{self, Block, BlockKind, Row},
};
use paste::{Change, Command, Part};

/// A text that was read: its blocks, and the commands that stand in them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Article {
    pub blocks: Vec<(Block, Vec<Item>)>,
    pub steps: Vec<PlannedCommand>,
    /// Lines that look like commands in blocks where none was found.
    pub overlooked: Vec<usize>,
    /// Keys that are there before the next command.
    given: Vec<Given>,
    /// Whether its commands are for a control plane's node.
    pub(super) node: bool,
}

/// Where kubeadm leaves certificates and manifests: who names it may work on such a node.
const NODE: &str = "/etc/kubernetes/";

/// Commands of etcdctl that ask no member.
const ALONE: [&str; 3] = ["snapshot restore", "snapshot status", "etcdctl version"];

/// What a block holds: so many of its rows from one on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    pub from: usize,
    pub count: usize,
    pub what: What,
}

/// What some rows of a block are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// To be read.
    Aside,
    /// A command, by its place among all.
    Command(usize),
    /// What that one prints.
    Output(usize),
}

/// A command of the text.
#[derive(Clone, Debug, PartialEq)]
pub struct PlannedCommand {
    /// Its block.
    pub block: usize,
    /// Its first line in the file, from 0.
    pub line: usize,
    /// As it stands there.
    pub text: String,
    pub command: Command,
    /// What it prints by the text, each line with its place in the file.
    pub printed: Vec<Row>,
    pub shown: Shown,
    /// How the output is written, if it is a comment.
    pub comment: CommentStyle,
    /// The keys that are there before it, by the text.
    pub given: Vec<Given>,
    /// What somebody types elsewhere while it goes on, by the sentences around it.
    pub meanwhile: Vec<String>,
}

/// How sure it is that lines are what a command prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shown {
    /// They stand beneath it.
    #[default]
    Beneath,
    /// They fill the next block.
    Apart,
    /// They stand behind comment signs.
    Remark,
}

/// Languages whose blocks hold what a shell is told, or what it says.
const SHELLS: &str = " sh bash shell zsh fish console shellsession shsession bashsession \
    terminal text txt plain plaintext output powershell bat cmd ps1 none nohighlight ";

/// Lines of text between a command and the block that shows what it printed.
const BETWEEN_MAX: usize = 3;

impl Article {
    /// Reads a text.
    pub fn read(text: &str) -> Self {
        let on_node = text.contains(NODE).then(|| Self::read_for(text, true));
        let on_node = on_node.filter(Self::shows_certificates);
        on_node.unwrap_or_else(|| Self::read_for(text, false))
    }

    /// Whether a node's etcd would answer each command that asks it.
    fn shows_certificates(&self) -> bool {
        let mut known = false;
        self.steps.iter().all(|step| {
            let line = &step.command.line;
            known |= line.contains("ETCDCTL_CERT=");
            let asks = line.contains("etcdctl ") && !ALONE.iter().any(|verb| line.contains(verb));
            !asks || known || line.contains("--cert")
        })
    }

    fn read_for(text: &str, node: bool) -> Self {
        let mut article = Self {
            node,
            ..Self::default()
        };
        for block in text::blocks(text) {
            let items = article.items(&block);
            article.blocks.push((block, items));
        }
        unmark(&mut article.steps);
        article.find_others();
        if article.steps.is_empty() && article.overlooked.is_empty() {
            article.overlooked = outside(&article.blocks);
        }
        article
    }

    /// Whether the text speaks of this revision outside of its code.
    pub(super) fn tells_revision(&self, revision: &str) -> bool {
        let texts = self
            .blocks
            .iter()
            .filter(|block| block.0.kind == BlockKind::Text);
        let mut rows = texts.flat_map(|texts| &texts.0.rows);
        let counts = |row: &str| {
            ["revision", "版本", "修订"]
                .iter()
                .any(|word| row.to_lowercase().contains(word))
        };
        let numbers = |row: &str| {
            row.split(|letter: char| !letter.is_ascii_digit())
                .any(|part| part == revision)
        };
        rows.any(|row| counts(&row.1) && numbers(&row.1))
    }

    /// What is in a block; its commands join the others.
    fn items(&mut self, block: &Block) -> Vec<Item> {
        let whole = |what| Item {
            from: 0,
            count: block.rows.len(),
            what,
        };
        if !runs(block) || self.takes_keys(block) {
            return vec![whole(What::Aside)];
        }
        let pieces = paste::read_block(&block.text(), self.node);
        if !pieces
            .iter()
            .any(|piece| matches!(piece.part, Part::Command(_)))
        {
            let step = self.shown_apart(block);
            if step.is_none() {
                self.overlooked.extend(overlooked(block));
            }
            return vec![whole(step.map_or(What::Aside, What::Output))];
        }
        let prompted = pieces.iter().any(|piece| has_prompt(&piece.part));
        // The command whose output is shown, if any is.
        let (mut items, mut last) = (Vec::new(), None);
        let mut gap: &[Row] = &[];
        for piece in pieces {
            let end = (piece.line + piece.lines).min(block.rows.len());
            let rows = &block.rows[piece.line.min(end)..end];
            let what = match (piece.part, last) {
                (Part::Command(command), _) if !is_usage(&command.line) => {
                    last = Some(self.step(rows, command));
                    What::Command(self.steps.len() - 1)
                }
                (Part::Output, Some(step)) => {
                    self.steps[step].prints(gap, rows);
                    if !prompted && begins_command(rows) {
                        self.steps[step].shown = Shown::Apart;
                    }
                    What::Output(step)
                }
                (_, last) => {
                    items.extend(self.asides(piece.line, rows, last));
                    gap = if is_blank(rows) { rows } else { &[] };
                    continue;
                }
            };
            gap = &[];
            items.push(Item {
                from: piece.line,
                count: piece.lines,
                what,
            });
        }
        items
    }

    /// Adds a command; its place among all.
    fn step(&mut self, rows: &[Row], command: Command) -> usize {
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
            shown: Shown::Beneath,
            comment: CommentStyle::default(),
            given: std::mem::take(&mut self.given),
            meanwhile: Vec::new(),
        };
        if let [(line, text)] = rows
            && let Some(output) = comments::inline_output(text)
        {
            step.printed.push((*line, output.to_owned()));
            (step.shown, step.comment.marked) = (Shown::Remark, true);
        }
        self.steps.push(step);
        self.steps.len() - 1
    }

    /// What remarks beneath a command are: what it prints, or what somebody types elsewhere while
    /// it goes on.
    fn asides(&mut self, from: usize, rows: &[Row], last: Option<usize>) -> Vec<Item> {
        let holds = last.is_some_and(|place| self.steps[place].command.holds);
        let elsewhere = |row: &Row| remarked(&row.1).filter(|_| holds);
        if !rows.iter().any(|row| elsewhere(row).is_some()) {
            if let Some(step) = last {
                self.steps[step].remarks(rows);
            }
            return vec![Item {
                from,
                count: rows.len(),
                what: What::Aside,
            }];
        }
        let item = |(at, row): (usize, &Row)| Item {
            from: from + at,
            count: 1,
            what: match elsewhere(row) {
                Some(command) => What::Command(self.step(std::slice::from_ref(row), command)),
                None => What::Aside,
            },
        };
        rows.iter().enumerate().map(item).collect()
    }

    /// Whether a block lists keys that are there already.
    fn takes_keys(&mut self, block: &Block) -> bool {
        let keys = given(block);
        let lists = keys.is_some();
        self.given.extend(keys.into_iter().flatten());
        lists
    }

    /// The command whose output fills a block of its own, soon after it.
    fn shown_apart(&mut self, block: &Block) -> Option<usize> {
        let place = self
            .watch_of(block)
            .or_else(|| self.last_without_output())?;
        let step = &mut self.steps[place];
        (step.printed, step.shown) = (block.rows.clone(), Shown::Apart);
        Some(place)
    }

    /// The watch whose events a block tells: what made them stands between.
    fn watch_of(&self, block: &Block) -> Option<usize> {
        let first = block.rows.first()?.1.trim();
        let waits = |step: &PlannedCommand| step.command.holds && step.printed.is_empty();
        let watch = || self.steps.iter().rposition(waits);
        ["PUT", "DELETE"].contains(&first).then(watch)?
    }

    fn last_without_output(&self) -> Option<usize> {
        let place = self.steps.len().checked_sub(1)?;
        let step = &self.steps[place];
        let between = self.blocks.get(step.block + 1..)?;
        let code = |block: &Block| matches!(block.kind, BlockKind::Code(_));
        let lines: usize = between.iter().map(|(block, _)| block.rows.len()).sum();
        let taken = !step.printed.is_empty() && step.shown != Shown::Remark;
        let far = taken || lines > BETWEEN_MAX || between.iter().any(|(block, _)| code(block));
        (!far).then_some(place)
    }
}

/// Whether a command is a pattern, such as `etcdctl del [options] KEY [END_KEY]`.
pub(super) fn is_usage(line: &str) -> bool {
    let name = |letter: char| letter.is_ascii_alphabetic() || "$<-".contains(letter);
    let choice = |word: &str| {
        let inner = word.strip_prefix('[').filter(|word| word.starts_with(name));
        word.starts_with("(-") || inner.is_some_and(|inner| !inner.contains(['*', '?']))
    };
    let mut words = line.split_whitespace();
    words.next() == Some("etcdctl") && !line.contains("[[") && words.any(choice)
}

fn has_prompt(part: &Part) -> bool {
    let Part::Command(command) = part else {
        return false;
    };
    let mut changes = command.changes.iter();
    changes.any(|change| matches!(change, Change::Prompt(_)))
}

/// Whether lines begin like a command of etcdctl without its name: with no prompt it may be one.
fn begins_command(rows: &[Row]) -> bool {
    let word = rows.first().and_then(|row| row.1.split_whitespace().next());
    ctl::commands().any(|command| Some(command) == word)
}

fn is_blank(rows: &[Row]) -> bool {
    rows.iter().all(|row| row.1.trim().is_empty())
}

impl PlannedCommand {
    /// Its first line as the text has it, without the prompt.
    pub fn title(&self) -> &str {
        let line = self.text.lines().next().unwrap_or_default().trim();
        let prompt = self.command.changes.iter().find_map(|change| match change {
            Change::Prompt(sign) => line.strip_prefix(sign.as_str()),
            _ => None,
        });
        prompt.unwrap_or(line).trim_end_matches('\\').trim()
    }

    /// Takes lines that it prints, and the blank ones before them.
    fn prints(&mut self, gap: &[Row], rows: &[Row]) {
        if self.shown == Shown::Remark {
            (self.printed, self.shown) = (Vec::new(), Shown::Beneath);
        }
        if !self.printed.is_empty() || self.command.line.contains("txn") {
            self.printed.extend(gap.iter().cloned());
        }
        self.printed.extend(rows.iter().cloned());
    }

    /// Takes remarks beneath it for what it prints, if nothing else is.
    fn remarks(&mut self, rows: &[Row]) {
        if !self.printed.is_empty() {
            return;
        }
        let lines = rows
            .iter()
            .map_while(|(at, row)| Some((*at, comments::parse(row)?)));
        for (at, (text, marked)) in lines {
            self.comment.marked |= marked;
            // `# Output:` may stand on a line of its own.
            if !(marked && text.is_empty()) {
                self.printed.push((at, text.to_owned()));
            }
        }
        self.shown = Shown::Remark;
    }
}

/// Whether a block can hold commands: one in another language does if it begins with one.
fn runs(block: &Block) -> bool {
    let BlockKind::Code(language) = &block.kind else {
        return false;
    };
    let program = |row: &Row| {
        let row = row.1.trim_start_matches(['$', ' ', '.', '/']);
        row.starts_with("etcdctl ") || row.starts_with("etcdutl ")
    };
    // A page within the page.
    if ["markdown", "md", "html", "xml"].contains(&language.as_str()) {
        return false;
    }
    // One highlighter says `shell-session`, another `shellsession`.
    let name = language.replace(['-', '_'], "");
    name.is_empty()
        || SHELLS.split_whitespace().any(|word| word == name)
        || block.rows.iter().any(program)
}
