//! Parses command lists, pipelines and simple commands.

use super::{Op, ParseError, Quoting, marks::Mark, parser::Parser};

/// The token that ends a list of commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ListEnd {
    /// The list ends at the end of the input.
    EndOfInput,
    /// The list ends at one of these keywords, which isn't consumed.
    Keywords(&'static [&'static str]),
    /// The list ends at a `)`, which isn't consumed.
    CloseParen,
    /// The list ends at `;;`, `;&` or `esac`.
    CaseBranch,
}

/// The keywords that open a compound command or its body.
pub(super) const OPENING_KEYWORDS: [&str; 10] = [
    "if", "while", "until", "for", "case", "function", "select", "coproc", "do", "then",
];

/// The keywords that continue or close a compound command, and so can't start a command.
pub(super) const CLOSING_KEYWORDS: [&str; 10] = [
    "then", "do", "done", "fi", "elif", "else", "esac", "}", "in", "]]",
];

/// The builtins whose `NAME=VALUE` arguments are parsed as assignments, without word splitting.
const DECLARATION_BUILTINS: [&str; 6] =
    ["export", "local", "declare", "readonly", "typeset", "alias"];

/// The `sim` subcommands whose arguments name network links between members.
const SIM_LINK_COMMANDS: [&str; 7] = [
    "cut",
    "heal",
    "loss",
    "delay",
    "duplicate",
    "reorder",
    "partition",
];

/// Whether `set -e` applies to the exit status of the command that was parsed.
type ChecksErrexit = bool;

impl Parser<'_> {
    /// Parses commands until the terminator `end`.
    pub(super) fn parse_list(&mut self, end: ListEnd) -> Result<(), ParseError> {
        loop {
            self.skip_spaces_and_newlines()?;
            let at_end = match end {
                ListEnd::EndOfInput => self.rest().is_empty(),
                ListEnd::Keywords(words) => words.contains(&self.peek_bare_word()),
                ListEnd::CloseParen => self.peek(0) == Some(b')'),
                ListEnd::CaseBranch => {
                    let ends = matches!(self.rest(), [b';', b';' | b'&', ..]);
                    ends || self.peek_bare_word() == "esac"
                }
            };
            if at_end {
                return Ok(());
            }
            if self.rest().is_empty() {
                return Err(ParseError::More);
            }
            if end == ListEnd::EndOfInput && self.is_at_line_start() {
                self.line_starts.push(self.ops.len());
            }
            self.parse_and_or_list()?;
        }
    }

    /// Returns whether only spaces and tabs precede the cursor on its line.
    fn is_at_line_start(&self) -> bool {
        let before = self.text[..self.cursor].iter().rev();
        before
            .copied()
            .find(|byte| !b" \t".contains(byte))
            .is_none_or(|byte| byte == b'\n')
    }

    /// Parses the body of a compound command, which must not be empty.
    pub(super) fn parse_body(&mut self, end: ListEnd) -> Result<(), ParseError> {
        let before = self.ops.len();
        self.parse_nested(|parser| parser.parse_list(end))?;
        if self.ops.len() == before {
            return self.unexpected_token();
        }
        Ok(())
    }

    /// Parses pipelines joined by `&&` and `||`, and a following `;` or `&`.
    pub(super) fn parse_and_or_list(&mut self) -> Result<(), ParseError> {
        let (start, from) = (self.emit(Op::Jump(0))?, self.cursor);
        let mut pending_jump: Option<usize> = None;
        loop {
            let checks_errexit = self.parse_pipeline()?;
            self.skip_spaces();
            let jump = match self.rest() {
                [b'&', b'&', ..] => Some(Op::JumpIfFailed(0)),
                [b'|', b'|', ..] => Some(Op::JumpIfOk(0)),
                _ => None,
            };
            if jump.is_none() && checks_errexit {
                self.emit(Op::CheckErrexit)?;
            }
            self.patch_jump(pending_jump.take());
            let Some(jump) = jump else { break };
            self.disable_errexit_from(start);
            self.cursor += 2;
            pending_jump = Some(self.emit(jump)?);
            self.skip_spaces_and_newlines()?;
        }
        if self.peek(0) == Some(b'&') {
            self.emit(Op::Exit)?;
            self.patch_jump(Some(start));
            let text = self.text.get(from..self.cursor).unwrap_or_default();
            let text = String::from_utf8_lossy(text).trim().to_owned();
            self.emit(Op::Background(start + 1, text))?;
        } else {
            self.ops[start] = Op::Jump(start + 1);
        }
        match self.rest() {
            [] | [b'\n' | b')', ..] | [b';', b';' | b'&', ..] => Ok(()),
            [b';' | b'&', ..] => {
                self.cursor += 1;
                Ok(())
            }
            _ => self.unexpected_token(),
        }
    }

    /// Disables the `set -e` checks in all instructions from index `start` on, because their exit
    /// status is used as a condition.
    fn disable_errexit_from(&mut self, start: usize) {
        for (index, op) in self.ops.iter_mut().enumerate().skip(start) {
            if *op == Op::CheckErrexit {
                *op = Op::Jump(index + 1);
            }
        }
    }

    /// Points the jump instruction at index `jump`, if any, to the next instruction to be emitted.
    pub(super) fn patch_jump(&mut self, jump: Option<usize>) {
        let end = self.ops.len();
        if let Some(Op::Jump(target) | Op::JumpIfFailed(target) | Op::JumpIfOk(target)) =
            jump.and_then(|jump| self.ops.get_mut(jump))
        {
            *target = end;
        }
    }

    fn parse_pipeline(&mut self) -> Result<ChecksErrexit, ParseError> {
        let print_times = self.parse_time_prefix()?;
        let mut negated = false;
        while self.eat_keyword("!") {
            negated = !negated;
            self.skip_spaces();
        }
        let start = self.emit(Op::Jump(0))?;
        let (mut from, mut parts) = (self.ops.len(), Vec::new());
        let mut checks_errexit = self.parse_command()?;
        loop {
            self.skip_spaces();
            let pipes_stderr = match self.rest() {
                [b'|', b'|', ..] => break,
                [b'|', b'&', ..] => true,
                [b'|', ..] => false,
                _ => break,
            };
            self.cursor += 1 + usize::from(pipes_stderr);
            self.emit(Op::Exit)?;
            parts.push((from, pipes_stderr));
            self.skip_spaces_and_newlines()?;
            (from, self.piped) = (self.ops.len(), true);
            self.parse_command()?;
            checks_errexit = true;
        }
        if parts.is_empty() {
            self.ops[start] = Op::Jump(start + 1);
        } else {
            self.emit(Op::Exit)?;
            parts.push((from, false));
            self.patch_jump(Some(start));
            self.emit(Op::Pipeline(parts))?;
        }
        if negated {
            self.disable_errexit_from(start);
            self.emit(Op::Not)?;
        }
        if let Some(op) = print_times {
            self.emit(op)?;
        }
        Ok(checks_errexit && !negated)
    }

    /// Parses an optional `time [-p]` prefix. Returns the instruction that prints the times, to be
    /// emitted after the pipeline.
    fn parse_time_prefix(&mut self) -> Result<Option<Op>, ParseError> {
        if !self.eat_keyword("time") {
            return Ok(None);
        }
        self.uses_newer_syntax = true;
        self.skip_spaces();
        let brief = self.eat_keyword("-p");
        self.skip_spaces();
        self.emit(Op::StartTimer)?;
        Ok(Some(Op::PrintTimes(brief)))
    }

    pub(super) fn parse_command(&mut self) -> Result<ChecksErrexit, ParseError> {
        let piped = std::mem::take(&mut self.piped);
        self.marks.push(Mark::Command(self.source_offset(), piped));
        self.expand_alias();
        let word = self.peek_bare_word().to_owned();
        if CLOSING_KEYWORDS.contains(&word.as_str()) {
            return self.unexpected_token();
        }
        let compound = matches!(
            word.as_str(),
            "if" | "while" | "until" | "for" | "select" | "case" | "{"
        );
        if self.peek(0) == Some(b'(') || word == "[[" {
            return self.with_command_markers(|parser| parser.parse_compound_command(&word));
        }
        if compound {
            return self.parse_compound_command(&word);
        }
        if word == "coproc" {
            return self.parse_nested(Self::parse_coproc);
        }
        if let Some(name) = self.parse_function_header(&word) {
            return self.parse_nested(|parser| parser.parse_function_body(name));
        }
        self.with_command_markers(Self::parse_simple_command)?;
        Ok(true)
    }

    /// Expands the aliases at the cursor. An alias isn't expanded again inside its own expansion.
    fn expand_alias(&mut self) {
        loop {
            let left = self.text.len() - self.cursor;
            self.active_aliases.retain(|(_, end)| *end < left);
            let word = self.peek_bare_word();
            let Some(text) = self.aliases.get(word) else {
                return;
            };
            if self.active_aliases.iter().any(|(name, _)| name == word) {
                return;
            }
            let (name, text) = (word.to_owned(), text.clone());
            self.active_aliases.push((name.clone(), left - name.len()));
            self.replace_input(name.len(), text.as_bytes());
            self.skip_spaces();
        }
    }

    /// Parses a simple command: assignments, a program name, arguments and redirections.
    fn parse_simple_command(&mut self) -> Result<(), ParseError> {
        let (first, mut words, mut has_content, mut declares) = (self.ops.len(), 0, false, false);
        let (mut program, mut takes_links, mut braced) = (String::new(), false, 0..0);
        loop {
            self.skip_spaces();
            if takes_links && self.parse_network_link_operator()? {
                continue;
            }
            if self.parse_redirection()? {
                has_content = true;
                continue;
            }
            if self.is_at_word_end() {
                break;
            }
            has_content = true;
            takes_links |= words == 1
                && program == "sim"
                && SIM_LINK_COMMANDS.contains(&self.peek_bare_word());
            let from = self.source_offset();
            if words == 0 && self.parse_assignment()? {
                self.marks
                    .push(Mark::Assignment(from..self.source_offset()));
                continue;
            }
            if words == 0 {
                program = self.peek_bare_word().to_owned();
                declares = DECLARATION_BUILTINS.contains(&program.as_str());
                if !program.is_empty() {
                    self.programs.push(program.clone());
                }
                self.emit(Op::BeginWords)?;
            }
            words += 1;
            if self.source_offset() >= braced.end {
                let from = self.source_offset();
                braced = from..self.expand_braces()?;
            }
            self.parse_argument(declares)?;
            // Record a brace expansion as one word, after the last of the words it produced.
            if self.source_offset() >= braced.end {
                self.marks
                    .push(Mark::Word(braced.start..self.source_offset()));
            }
            self.emit(Op::NextWord)?;
        }
        if !has_content {
            return self.unexpected_token();
        }
        if words == 0 {
            self.convert_to_shell_assignments(first);
            self.emit(Op::BeginWords)?;
        }
        self.emit(Op::Run)?;
        let is_output_substitution =
            |op: &Op| matches!(op, Op::ProcessSubstitution(_, [false, true]));
        if self.ops[first..].iter().any(is_output_substitution) {
            self.emit(Op::Drain)?;
        }
        match self.peek(0) {
            Some(b'(') => self.unexpected_token(),
            _ => Ok(()),
        }
    }

    /// Parses one word of a simple command. If `declares` is true, the command is a builtin such as
    /// `export`, and `NAME=VALUE` is parsed as an assignment.
    fn parse_argument(&mut self, declares: bool) -> Result<(), ParseError> {
        let name_len = self.peek_name_len();
        match self.rest().get(name_len..).unwrap_or_default() {
            _ if name_len == 0 => self.parse_word(Quoting::Split),
            [b'=', b'(', ..] if declares => self.parse_declared_array(name_len, false),
            [b'+', b'=', b'(', ..] if declares => self.parse_declared_array(name_len, true),
            [b'=', ..] if declares => {
                let text = self.take_string(name_len + 1).into_bytes();
                self.emit(Op::Text(text, false))?;
                self.parse_assignment_value()
            }
            [b'=', b'~', ..] => {
                let text = self.take_string(name_len + 1).into_bytes();
                self.emit(Op::Text(text, false))?;
                self.parse_word(Quoting::Split)
            }
            _ => self.parse_word(Quoting::Split),
        }
    }

    /// Parses the `x=(…)` in `declare x=(…)`. The name becomes an argument, and the array is
    /// assigned after the variable is declared.
    fn parse_declared_array(&mut self, name: usize, append: bool) -> Result<(), ParseError> {
        let name = self.take_string(name);
        self.cursor += 1 + usize::from(append);
        self.emit(Op::Text(name.clone().into_bytes(), true))?;
        self.parse_array_literal(name, [append, true])
    }

    /// Turns the assignments from instruction `first` on into shell variable assignments, for a
    /// command without a program. Each takes effect before the next is expanded.
    fn convert_to_shell_assignments(&mut self, first: usize) {
        let mut index = first;
        while let Some(op) = self.ops.get_mut(index) {
            match op {
                // Skip substitutions, whose own assignments have already been handled.
                Op::CommandSubstitution(end, _) | Op::ProcessSubstitution(end, _) => {
                    index = *end;
                    continue;
                }
                Op::Set(name, append) => *op = Op::Assign(std::mem::take(name), *append),
                _ => {}
            }
            index += 1;
        }
    }

    /// Parses the `<`, `>` or `|` between member names in a `sim` network command, such as
    /// `infra1 > infra2`, as an argument rather than a redirection or pipe. Returns whether an
    /// operator was parsed.
    fn parse_network_link_operator(&mut self) -> Result<bool, ParseError> {
        let operator = match self.rest() {
            [operator @ (b'<' | b'>'), ..] => *operator,
            [b'|', after @ ..] if !after.starts_with(b"|") => {
                let word = String::from_utf8_lossy(after.get(..40).unwrap_or(after));
                let word = word.split_whitespace().next().unwrap_or_default();
                if programs::stdin_reading_program_names().any(|reader| reader == word) {
                    return Ok(false);
                }
                b'|'
            }
            _ => return Ok(false),
        };
        self.cursor += 1;
        self.emit(Op::Text(vec![operator], true))?;
        self.emit(Op::NextWord)?;
        Ok(true)
    }

    /// Returns whether the cursor is at a word delimiter or the end of the input.
    pub(super) fn is_at_word_end(&self) -> bool {
        match self.rest() {
            [] => true,
            // A process substitution is part of a word.
            [b'<' | b'>', b'(', ..] => false,
            [byte, ..] => b" \t\r\n;&|()<>".contains(byte),
        }
    }

    /// Expands `{1..3}` and `{a,b}` in the word at the cursor, rewriting the input. Returns the
    /// offset of the word's end in the original text.
    pub(super) fn expand_braces(&mut self) -> Result<usize, ParseError> {
        let length = word_length(self.rest());
        let (word, end) = (&self.rest()[..length], self.source_offset() + length);
        if self.only_locates_words || !word.contains(&b'{') {
            return Ok(end);
        }
        let word = String::from_utf8_lossy(word).into_owned();
        let (words, has_excess) = super::fields::expand_braces(&word);
        if has_excess {
            return Err(ParseError::TooLong);
        }
        if words.len() > 1 || words.first().is_some_and(|first| *first != word) {
            self.replace_input(length, words.join(" ").as_bytes());
        }
        Ok(end)
    }
}

/// Returns the length of the word at the start of `text`, including quoted parts and expansions.
fn word_length(text: &[u8]) -> usize {
    let mut index = 0;
    while let Some(byte) = text.get(index) {
        if b" \t\r\n;&|()<>".contains(byte) {
            break;
        }
        index += super::fields::quoted_prefix_len(&text[index..]).max(1);
    }
    index.min(text.len())
}
