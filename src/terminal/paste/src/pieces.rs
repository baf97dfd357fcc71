//! Lines to pieces: where a command begins, which lines belong to it, and what the others are.

use std::cell::Cell;

use super::{
    Command, Part, Piece, calls,
    change::{Change, note},
    figures::masked,
    lines::{self, Line, continued},
    look::{Known, Look, is_prose, is_word, program, sets_errexit},
    peel::peel,
    plain::plainly,
    prompt::PromptKind,
    typed,
};
use shell::grammar::is_open;

/// Lines that something opened may run on for.
const OPEN_LINES_MAX: usize = 300;
/// What is opened again and again and never closed must not hold up the page: from so many bytes on
/// a line ends where it ends.
const READ_MAX: usize = 4_000_000;

pub(super) struct PasteReader<'a> {
    lines: Vec<Line<'a>>,
    /// Whether the text is a block of code: no prose stands in it.
    block: bool,
    prompted: bool,
    /// Whether the last prompt had no program behind it that prints.
    silent: bool,
    known: Known,
    pieces: Vec<Piece>,
    /// Whether the members ask for certificates.
    node: bool,
    /// Bytes that were read to see whether something is closed.
    read: Cell<usize>,
}

impl<'a> PasteReader<'a> {
    pub(super) fn new(text: &'a str, block: bool) -> Self {
        let (lines, known) = lines::read(text);
        let prompted = lines.iter().any(Line::has_prompt);
        Self {
            lines,
            block,
            prompted,
            silent: false,
            known,
            pieces: Vec::new(),
            node: false,
            read: Cell::new(0),
        }
    }

    /// For a control plane's node, with its programs.
    pub(super) fn at_node(mut self) -> Self {
        let programs = ["cd", "crictl", "journalctl", "k", "kubectl", "systemctl"];
        self.known.own.extend(programs.map(str::to_owned));
        self.node = true;
        self
    }

    pub(super) fn read(mut self) -> Vec<Piece> {
        let mut at = 0;
        while at < self.lines.len() {
            if let Some((command, lines)) = self.command(at) {
                let printed = self.answers(&command.line, at + lines);
                self.define(&command.line);
                // In an article, a command that cannot run here is reported instead.
                self.known.errexit |= !self.block && sets_errexit(&command.line);
                self.silent = false;
                self.push(at, lines, Part::Command(command));
                at += lines;
                if printed > 0 {
                    self.push(at, printed, Part::Output);
                    at += printed;
                }
                continue;
            }
            self.silent |= self.lines[at].prompt.is_some();
            let part = if self.block {
                self.other_in_block(at)
            } else {
                self.other(at)
            };
            self.push(at, 1, part);
            at += 1;
        }
        self.pieces
    }

    /// Adds a piece, or some lines to the last one.
    fn push(&mut self, line: usize, lines: usize, part: Part) {
        let raw = self.lines[line..line + lines].iter().map(|line| line.raw);
        let joins = !matches!(part, Part::Command(_));
        if let Some(last) = self
            .pieces
            .last_mut()
            .filter(|piece| joins && piece.part == part)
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

    /// Whether a command begins on a line.
    fn begins(&self, at: usize) -> bool {
        let line = &self.lines[at];
        let rest = plainly(line.rest(), &mut Vec::new()).into_owned();
        if rest.trim().is_empty() || rest.trim_start().starts_with('#') {
            return false;
        }
        let look = self.known.look(&rest);
        let bare = line.prompt.is_none();
        if look == Look::Elsewhere {
            // Without a prompt a line of a block may be printed that begins with such a word.
            let meant = !bare || !(self.prompted || is_word(&rest));
            return self.block && meant && program(&rest).is_some();
        }
        match look {
            _ if !bare => true,
            _ if line.strict => false,
            _ if self.prompted => look == Look::Command,
            // In a page's code nobody types etcdctl's words without its name.
            Look::Likely => !(self.block && self.known.is_verb(&rest)),
            _ => look == Look::Command,
        }
    }

    /// The command that begins on a line, and how many lines it takes.
    fn command(&self, at: usize) -> Option<(Command, usize)> {
        if !self.begins(at) {
            return None;
        }
        let line = &self.lines[at];
        let mut changes = line.changes.clone();
        match line.prompt {
            Some(prompt) if prompt.kind == PromptKind::Number => note(&mut changes, Change::Number),
            Some(prompt) => {
                let sign = line.text[..prompt.length].trim().to_owned();
                note(&mut changes, Change::Prompt(sign));
            }
            None => {}
        }
        let (text, mut lines) = self.whole(at);
        let plain = plainly(&text, &mut changes);
        if self.known.look(&plain) == Look::Elsewhere {
            let command = Command {
                needs: program(&plain),
                line: plain.trim().to_owned(),
                changes,
                ..Command::default()
            };
            return Some((command, lines));
        }
        let mut line = peel(plain.trim(), &mut changes, self.node);
        if line.trim().is_empty() {
            return None;
        }
        if let Some(unmarked) = typed::unmarked(&line) {
            line = unmarked;
            note(&mut changes, Change::Headings);
        }
        if let Some(closed) = typed::closed(&line) {
            line = closed;
            note(&mut changes, Change::ClosingLine);
        }
        let mut lines_typed = Vec::new();
        match typed::reader(&line) {
            Some(typed::InputProgram::Txn) => {
                if let Some((text, taken)) = self.transaction(at + lines) {
                    line = typed::handed(&line, &plainly(&text, &mut changes));
                    note(&mut changes, Change::Typed);
                    lines += taken;
                }
            }
            Some(typed::InputProgram::Watch) => {
                lines_typed = self.watches(at + lines);
                lines += lines_typed.len();
            }
            None => {}
        }
        let holds = calls::holds(&line);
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

    fn transaction(&self, from: usize) -> Option<(String, usize)> {
        let rest = self.lines[from..].iter();
        let own = rest.take_while(|line| !line.has_prompt());
        let lines: Vec<&str> = own
            .take(typed::LINES_MAX)
            .map(|line| line.text.as_ref())
            .collect();
        typed::transaction(&lines)
    }

    /// The lines that `watch -i` reads, with the prompts that pages show there.
    fn watches(&self, from: usize) -> Vec<String> {
        let lines = self.lines[from..].iter().map(Line::rest);
        let meant = |text: &&str| {
            let word = text.split_whitespace().next();
            matches!(word, Some("watch" | "progress"))
        };
        lines
            .take_while(meant)
            .map(|line| plainly(line, &mut Vec::new()).into_owned())
            .collect()
    }

    /// All lines of the command that begins on a line.
    fn whole(&self, at: usize) -> (String, usize) {
        let mut text = joinable(self.lines[at].rest());
        let mut count = 1 + self.document(at, &mut text);
        // What counts where nothing closes the rest: lines that a sign at their end joins.
        let mut sure = (text.len(), count);
        let last = at + count + OPEN_LINES_MAX;
        while self.opens(&text) {
            let joins = text.trim_end().ends_with(['\\', '|', '&']);
            let next = self.lines.get(at + count).filter(|line| !line.has_prompt());
            let Some(next) = next.filter(|line| at + count < last && !(joins && line.is_blank()))
            else {
                text.truncate(sure.0);
                count = sure.1;
                break;
            };
            text.push('\n');
            text.push_str(&joinable(continued(&next.text)));
            count += 1 + self.document(at + count, &mut text);
            if joins {
                sure = (text.len(), count);
            }
        }
        if text.ends_with('\\') {
            text.pop();
        }
        (text, count)
    }

    /// Adds the here-document that a line begins; how many lines it has.
    fn document(&self, at: usize, text: &mut String) -> usize {
        let lines = &self.lines[at + 1..=at + self.lines[at].document];
        // Whether prompts were copied along with it.
        let shown = lines
            .first()
            .is_some_and(|line| continued(&line.text).len() < line.text.len());
        for line in lines {
            text.push('\n');
            text.push_str(if shown {
                continued(&line.text)
            } else {
                &line.text
            });
        }
        lines.len()
    }

    /// Whether more lines belong to a text.
    fn opens(&self, text: &str) -> bool {
        self.read.set(self.read.get() + text.len());
        self.read.get() < READ_MAX && is_open(&masked(&plainly(text, &mut Vec::new())))
    }

    /// How many of the next lines are keys and values that this command printed.
    fn answers(&self, command: &str, from: usize) -> usize {
        if !command.contains("get") || command.contains(['|', '>', '\n']) {
            return 0;
        }
        let calls = calls::calls(command);
        let Some(call) = calls.first().filter(|call| call.path() == "get") else {
            return 0;
        };
        let key = call.arguments().next().unwrap_or_default();
        let key = String::from_utf8_lossy(key).into_owned();
        let key = key.trim_matches(['\'', '"']);
        let many = command.contains("--prefix") && !key.is_empty();
        let is_key = |line: &Line<'_>| {
            line.text == key || many && line.text.starts_with(key) && !line.text.contains(' ')
        };
        let mut count = 0;
        while let Some(line) = self.lines.get(from + count) {
            let value = self.lines.get(from + count + 1);
            if line.prompt.is_some() || !is_key(line) || (count > 0 && !many) {
                break;
            }
            let bare =
                value.is_none_or(|line| line.is_blank() || line.prompt.is_some() || is_key(line));
            count += if bare || command.contains("-only") {
                1
            } else {
                2
            };
        }
        count
    }

    /// What a line is that no command begins on.
    fn other(&self, at: usize) -> Part {
        let line = &self.lines[at];
        let text = line.text.trim();
        let metric = text.starts_with("# HELP") || text.starts_with("# TYPE");
        let marked = (text.starts_with('#') && !metric) || text.starts_with("```");
        if text.is_empty() || line.prompt.is_some() || marked {
            return Part::Aside;
        }
        let strict = self.lines[at].strict;
        if !strict && (is_prose(text) || self.known.look(text) > Look::Text) {
            return Part::Aside;
        }
        let mut before = self.pieces.iter().rev();
        let last = before.find(|piece| piece.part != Part::Aside || !piece.text.trim().is_empty());
        let apart = at > 0 && self.lines[at - 1].is_blank();
        let begins = begins_output(text);
        let printed = match last.map(|piece| &piece.part) {
            Some(Part::Command(_)) => !apart || begins || self.prompted,
            Some(Part::Output) => true,
            Some(Part::Aside) | None => false,
        };
        if printed { Part::Output } else { Part::Aside }
    }

    /// What a line of a block is that no command begins on.
    fn other_in_block(&self, at: usize) -> Part {
        let line = &self.lines[at];
        let text = line.text.trim();
        let metric = text.starts_with("# HELP") || text.starts_with("# TYPE");
        let remark = text.starts_with('#') && !metric || text.starts_with("//");
        let leads_over =
            text.ends_with(['：', '。']) || text.ends_with(':') && is_prose(text) && !self.prompted;
        if text.is_empty() || line.prompt.is_some() || remark || leads_over || self.silent {
            return Part::Aside;
        }
        let apart = at > 0 && self.lines[at - 1].is_blank();
        match self
            .pieces
            .iter()
            .rfind(|piece| !piece.text.trim().is_empty())
        {
            Some(piece) if self.prompted || !apart => match piece.part {
                Part::Command(_) | Part::Output => Part::Output,
                // What stands behind a remark was printed if somebody showed where they typed.
                Part::Aside if self.prompted => Part::Output,
                Part::Aside => Part::Aside,
            },
            Some(piece) if piece.part == Part::Output || begins_output(text) => Part::Output,
            _ => Part::Aside,
        }
    }

    /// Remembers the functions and short names that a command defines.
    fn define(&mut self, command: &str) {
        let name = |text: &str| {
            text.split(['=', '(', ' '])
                .next()
                .unwrap_or_default()
                .to_owned()
        };
        for line in command.lines() {
            let line = line.trim_start();
            if let Some(rest) = line
                .strip_prefix("alias ")
                .or(line.strip_prefix("function "))
            {
                self.known.own.push(name(rest));
            } else if line
                .split('(')
                .nth(1)
                .is_some_and(|text| text.starts_with(')'))
            {
                self.known.own.push(name(line));
            }
        }
    }
}

/// Whether programs of etcd begin what they print so.
fn begins_output(text: &str) -> bool {
    let begins = [
        "{", "[", "+-", "|", "OK", "PUT", "DELETE", "SUCCESS", "FAILURE",
    ];
    begins.iter().any(|word| text.starts_with(word))
}

/// A line whose last backslash joins the next one, though blanks were copied behind it.
fn joinable(text: &str) -> String {
    let end = text.trim_end();
    let joins = end.ends_with('\\') && !end.ends_with("\\\\");
    if joins {
        end.to_owned()
    } else {
        text.to_owned()
    }
}
