//! Lists, pipelines and plain commands.

use super::{Op, Quoting, Snag, marks::Mark, parser::Parser};

/// Where a list of commands ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// With the text.
    Text,
    /// At one of these words of the language, which stays.
    Words(&'static [&'static str]),
    /// At a `)`, which stays.
    Bracket,
    /// At `;;`, or at the `esac` behind the last one.
    Case,
}

/// The words that open what others close.
pub(super) const OPENERS: [&str; 10] = [
    "if", "while", "until", "for", "case", "function", "select", "coproc", "do", "then",
];

/// Words that only stand behind others.
pub(super) const CLOSERS: [&str; 10] = [
    "then", "do", "done", "fi", "elif", "else", "esac", "}", "in", "]]",
];

/// Programs of the shell whose `NAME=VALUE` is no text to split.
const DECLARERS: [&str; 6] = ["export", "local", "declare", "readonly", "typeset", "alias"];

/// Words of `sim` that name links between members.
const LINKS: [&str; 7] = [
    "cut",
    "heal",
    "loss",
    "delay",
    "duplicate",
    "reorder",
    "partition",
];

/// What a command was: whether `set -e` looks at its status.
type Looked = bool;

impl Parser<'_> {
    /// Commands up to an end.
    pub(super) fn list(&mut self, end: End) -> Result<(), Snag> {
        loop {
            self.gap()?;
            let over = match end {
                End::Text => self.rest().is_empty(),
                End::Words(words) => words.contains(&self.bare()),
                End::Bracket => self.peek(0) == Some(b')'),
                End::Case => {
                    let ends = matches!(self.rest(), [b';', b';' | b'&', ..]);
                    ends || self.bare() == "esac"
                }
            };
            if over {
                return Ok(());
            }
            if self.rest().is_empty() {
                return Err(Snag::More);
            }
            if end == End::Text && self.begins_line() {
                self.lines.push(self.ops.len());
            }
            self.item()?;
        }
    }

    /// Whether nothing stands before this on its line.
    fn begins_line(&self) -> bool {
        let before = self.text[..self.at].iter().rev();
        before
            .copied()
            .find(|byte| !b" \t".contains(byte))
            .is_none_or(|byte| byte == b'\n')
    }

    /// A body that must hold something.
    pub(super) fn body(&mut self, end: End) -> Result<(), Snag> {
        let before = self.ops.len();
        self.within(|parser| parser.list(end))?;
        if self.ops.len() == before {
            return self.stray();
        }
        Ok(())
    }

    /// Commands joined by `&&` and `||`, and what stands behind them.
    pub(super) fn item(&mut self) -> Result<(), Snag> {
        let (begun, from) = (self.emit(Op::Jump(0))?, self.at);
        let mut open: Option<usize> = None;
        loop {
            let looked = self.pipeline()?;
            self.blanks();
            let joint = match self.rest() {
                [b'&', b'&', ..] => Some(Op::JumpIfFailed(0)),
                [b'|', b'|', ..] => Some(Op::JumpIfOk(0)),
                _ => None,
            };
            if joint.is_none() && looked {
                self.emit(Op::CheckErrexit)?;
            }
            self.close(open.take());
            let Some(joint) = joint else { break };
            self.calm_from(begun);
            self.at += 2;
            open = Some(self.emit(joint)?);
            self.gap()?;
        }
        if self.peek(0) == Some(b'&') {
            self.emit(Op::Exit)?;
            self.close(Some(begun));
            let text = self.text.get(from..self.at).unwrap_or_default();
            let text = String::from_utf8_lossy(text).trim().to_owned();
            self.emit(Op::Background(begun + 1, text))?;
        } else {
            self.ops[begun] = Op::Jump(begun + 1);
        }
        match self.rest() {
            [] | [b'\n' | b')', ..] | [b';', b';' | b'&', ..] => Ok(()),
            [b';' | b'&', ..] => {
                self.at += 1;
                Ok(())
            }
            _ => self.stray(),
        }
    }

    /// What a group says is an answer from this step on: `set -e` does not look at it.
    fn calm_from(&mut self, begun: usize) {
        for (place, op) in self.ops.iter_mut().enumerate().skip(begun) {
            if *op == Op::CheckErrexit {
                *op = Op::Jump(place + 1);
            }
        }
    }

    /// The step that was left open goes to the end of what there is.
    pub(super) fn close(&mut self, open: Option<usize>) {
        let end = self.ops.len();
        if let Some(Op::Jump(to) | Op::JumpIfFailed(to) | Op::JumpIfOk(to)) =
            open.and_then(|open| self.ops.get_mut(open))
        {
            *to = end;
        }
    }

    fn pipeline(&mut self) -> Result<Looked, Snag> {
        let timed = self.timed()?;
        let mut turned = false;
        while self.keyword("!") {
            turned = !turned;
            self.blanks();
        }
        let begun = self.emit(Op::Jump(0))?;
        let (mut from, mut parts) = (self.ops.len(), Vec::new());
        let mut looked = self.command()?;
        loop {
            self.blanks();
            let both = match self.rest() {
                [b'|', b'|', ..] => break,
                [b'|', b'&', ..] => true,
                [b'|', ..] => false,
                _ => break,
            };
            self.at += 1 + usize::from(both);
            self.emit(Op::Exit)?;
            parts.push((from, both));
            self.gap()?;
            (from, self.piped) = (self.ops.len(), true);
            self.command()?;
            looked = true;
        }
        if parts.is_empty() {
            self.ops[begun] = Op::Jump(begun + 1);
        } else {
            self.emit(Op::Exit)?;
            parts.push((from, false));
            self.close(Some(begun));
            self.emit(Op::Pipeline(parts))?;
        }
        if turned {
            self.calm_from(begun);
            self.emit(Op::Not)?;
        }
        if let Some(op) = timed {
            self.emit(op)?;
        }
        Ok(looked && !turned)
    }

    /// `time [-p]`; what says how long it took.
    fn timed(&mut self) -> Result<Option<Op>, Snag> {
        if !self.keyword("time") {
            return Ok(None);
        }
        self.is_newer = true;
        self.blanks();
        let brief = self.keyword("-p");
        self.blanks();
        self.emit(Op::StartTimer)?;
        Ok(Some(Op::PrintTimes(brief)))
    }

    pub(super) fn command(&mut self) -> Result<Looked, Snag> {
        let piped = std::mem::take(&mut self.piped);
        self.marks.push(Mark::Command(self.place(), piped));
        self.expand_alias();
        let word = self.bare().to_owned();
        if CLOSERS.contains(&word.as_str()) {
            return self.stray();
        }
        let compound = self.peek(0) == Some(b'(')
            || matches!(
                word.as_str(),
                "if" | "while" | "until" | "for" | "select" | "case" | "{" | "[["
            );
        if compound {
            return self.compound(&word);
        }
        if word == "coproc" {
            return self.within(Self::coproc);
        }
        if let Some(name) = self.function_name(&word) {
            return self.within(|parser| parser.function(name));
        }
        self.plain()?;
        Ok(true)
    }

    /// Writes out an alias that stands here, once.
    fn expand_alias(&mut self) {
        loop {
            let left = self.text.len() - self.at;
            self.grown.retain(|(_, end)| *end < left);
            let word = self.bare();
            let Some(text) = self.aliases.get(word) else {
                return;
            };
            if self.grown.iter().any(|(name, _)| name == word) {
                return;
            }
            let (name, text) = (word.to_owned(), text.clone());
            self.grown.push((name.clone(), left - name.len()));
            self.splice(name.len(), text.as_bytes());
            self.blanks();
        }
    }

    /// A program with its words, variables and redirections.
    fn plain(&mut self) -> Result<(), Snag> {
        let (first, mut words, mut begun, mut declares) = (self.ops.len(), 0, false, false);
        let (mut program, mut links, mut braced) = (String::new(), false, 0..0);
        loop {
            self.blanks();
            if links && self.link_sign()? {
                continue;
            }
            if self.redirection()? {
                begun = true;
                continue;
            }
            if self.ends_word() {
                break;
            }
            begun = true;
            links |= words == 1 && program == "sim" && LINKS.contains(&self.bare());
            let from = self.place();
            if words == 0 && self.assignment()? {
                self.marks.push(Mark::Assigned(from..self.place()));
                continue;
            }
            if words == 0 {
                program = self.bare().to_owned();
                declares = DECLARERS.contains(&program.as_str());
                if !program.is_empty() {
                    self.programs.push(program.clone());
                }
                self.emit(Op::BeginWords)?;
            }
            words += 1;
            if self.place() >= braced.end {
                let from = self.place();
                braced = from..self.expand_braces();
            }
            self.program_word(declares)?;
            // Braces may have made several words of one.
            if self.place() >= braced.end {
                self.marks.push(Mark::Word(braced.start..self.place()));
            }
            self.emit(Op::NextWord)?;
        }
        if !begun {
            return self.stray();
        }
        if words == 0 {
            self.assign_at_once(first);
            self.emit(Op::BeginWords)?;
        }
        self.emit(Op::Run)?;
        let sinks = |op: &Op| matches!(op, Op::ProcessSubstitution(_, [false, true]));
        if self.ops[first..].iter().any(sinks) {
            self.emit(Op::Drain)?;
        }
        match self.peek(0) {
            Some(b'(') => self.stray(),
            _ => Ok(()),
        }
    }

    /// A word of a program, which may declare variables by it.
    fn program_word(&mut self, declares: bool) -> Result<(), Snag> {
        let name = self.name();
        match self.rest().get(name..).unwrap_or_default() {
            _ if name == 0 => self.word(Quoting::Split),
            [b'=', b'(', ..] if declares => self.declared_array(name, false),
            [b'+', b'=', b'(', ..] if declares => self.declared_array(name, true),
            [b'=', ..] if declares => {
                let text = self.take(name + 1).into_bytes();
                self.emit(Op::Text(text, false))?;
                self.value_word()
            }
            [b'=', b'~', ..] => {
                let text = self.take(name + 1).into_bytes();
                self.emit(Op::Text(text, false))?;
                self.word(Quoting::Split)
            }
            _ => self.word(Quoting::Split),
        }
    }

    /// `declare x=(…)`: the name is a word, and gets its list once it is declared.
    fn declared_array(&mut self, name: usize, behind: bool) -> Result<(), Snag> {
        let name = self.take(name);
        self.at += 1 + usize::from(behind);
        self.emit(Op::Text(name.clone().into_bytes(), true))?;
        self.array_value(name, [behind, true])
    }

    /// Variables without a program behind them are the shell's, each before the next is read.
    fn assign_at_once(&mut self, first: usize) {
        let mut at = first;
        while let Some(op) = self.ops.get_mut(at) {
            match op {
                // What lies in a command of its own has been looked at.
                Op::CommandSubstitution(end, _) | Op::ProcessSubstitution(end, _) => {
                    at = *end;
                    continue;
                }
                Op::Set(name, behind) => *op = Op::Assign(std::mem::take(name), *behind),
                _ => {}
            }
            at += 1;
        }
    }

    /// `infra1 > infra2` is a link and no file, `infra1 | infra2` no pipe.
    fn link_sign(&mut self) -> Result<bool, Snag> {
        let sign = match self.rest() {
            [sign @ (b'<' | b'>'), ..] => *sign,
            [b'|', after @ ..] if !after.starts_with(b"|") => {
                let word = String::from_utf8_lossy(after.get(..40).unwrap_or(after));
                let word = word.split_whitespace().next().unwrap_or_default();
                if programs::readers().any(|reader| reader == word) {
                    return Ok(false);
                }
                b'|'
            }
            _ => return Ok(false),
        };
        self.at += 1;
        self.emit(Op::Text(vec![sign], true))?;
        self.emit(Op::NextWord)?;
        Ok(true)
    }

    /// Whether no word goes on here.
    pub(super) fn ends_word(&self) -> bool {
        match self.rest() {
            [] => true,
            // A file that a command writes, or reads.
            [b'<' | b'>', b'(', ..] => false,
            [byte, ..] => b" \t\r\n;&|()<>".contains(byte),
        }
    }

    /// `{1..3}` and `{a,b}` in the word that stands here are written out; where it ends.
    pub(super) fn expand_braces(&mut self) -> usize {
        let length = word_length(self.rest());
        let (word, end) = (&self.rest()[..length], self.place() + length);
        if !word.contains(&b'{') {
            return end;
        }
        let word = String::from_utf8_lossy(word).into_owned();
        let words = super::fields::braces(&word);
        if words.len() > 1 || words.first().is_some_and(|first| *first != word) {
            self.splice(length, words.join(" ").as_bytes());
        }
        end
    }
}

/// The length of the word that a text begins with, quotes and values included.
fn word_length(text: &[u8]) -> usize {
    let mut at = 0;
    while let Some(byte) = text.get(at) {
        if b" \t\r\n;&|()<>".contains(byte) {
            break;
        }
        at += super::fields::opaque(&text[at..]).max(1);
    }
    at.min(text.len())
}
