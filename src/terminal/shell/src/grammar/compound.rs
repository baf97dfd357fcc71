//! Parses compound commands: loops, conditionals, groups and function definitions.

use super::{Op, ParseError, Quoting, commands::ListEnd, parser::Parser};

impl Parser<'_> {
    /// Parses a compound command that starts with `word`, and its redirections. Returns whether
    /// `set -e` applies to its exit status.
    pub(super) fn parse_compound_command(&mut self, word: &str) -> Result<bool, ParseError> {
        let start = self.emit(Op::Jump(0))?;
        let checks_errexit =
            self.parse_nested(|parser| parser.parse_compound_without_redirections(word))?;
        let end = self.emit(Op::Jump(0))?;
        self.skip_spaces();
        let mut has_redirections = false;
        while self.parse_redirection()? {
            has_redirections = true;
            self.skip_spaces();
        }
        if !has_redirections {
            self.ops.truncate(end);
            self.ops[start] = Op::Jump(start + 1);
            return Ok(checks_errexit);
        }
        // The redirections follow the command in the source but must run first, so jump to them and
        // back.
        let save_streams = self.emit(Op::SaveStreams(0))?;
        self.emit(Op::Jump(start + 1))?;
        self.ops[start] = Op::Jump(end + 1);
        self.patch_jump(Some(end));
        self.emit(Op::RestoreStreams)?;
        self.ops[save_streams] = Op::SaveStreams(self.ops.len());
        Ok(checks_errexit)
    }

    fn parse_compound_without_redirections(&mut self, word: &str) -> Result<bool, ParseError> {
        self.cursor += word.len();
        match word {
            "if" => self.parse_if()?,
            "while" => self.parse_while_loop(true)?,
            "until" => self.parse_while_loop(false)?,
            "for" => self.parse_for_loop(false)?,
            "select" => {
                self.uses_newer_syntax = true;
                self.parse_for_loop(true)?;
            }
            "case" => self.parse_case()?,
            "[[" => {
                // Extended patterns are always enabled inside `[[ … ]]`.
                let extended = std::mem::replace(&mut self.extglob, true);
                self.parse_tests_joined_by_or()?;
                self.extglob = extended;
                self.expect_keyword("]]")?;
                return Ok(true);
            }
            "{" => {
                self.parse_body(ListEnd::Keywords(&["}"]))?;
                self.expect_keyword("}")?;
            }
            _ if self.rest().starts_with(b"((") && self.is_at_arithmetic() => {
                self.cursor += 2;
                self.parse_arithmetic_command(b"))")?;
                return Ok(true);
            }
            _ => {
                self.cursor += 1;
                let start = self.emit(Op::Subshell(0))?;
                self.parse_body(ListEnd::CloseParen)?;
                self.cursor += 1;
                self.emit(Op::Exit)?;
                self.ops[start] = Op::Subshell(self.ops.len());
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Parses the condition of an `if`, `while` or `until`, in which failures don't trigger
    /// `set -e`.
    fn parse_condition(&mut self, end: &'static [&'static str]) -> Result<(), ParseError> {
        self.emit(Op::IgnoreErrexit(true))?;
        self.parse_body(ListEnd::Keywords(end))?;
        self.emit(Op::IgnoreErrexit(false))?;
        Ok(())
    }

    /// Parses an `if` command after its keyword.
    fn parse_if(&mut self) -> Result<(), ParseError> {
        let mut ends = Vec::new();
        loop {
            self.parse_condition(&["then"])?;
            self.expect_keyword("then")?;
            let next = self.emit(Op::JumpIfFailed(0))?;
            self.parse_body(ListEnd::Keywords(&["elif", "else", "fi"]))?;
            ends.push(self.emit(Op::Jump(0))?);
            self.patch_jump(Some(next));
            if self.eat_keyword("elif") {
                continue;
            }
            if self.eat_keyword("else") {
                self.parse_body(ListEnd::Keywords(&["fi"]))?;
            } else {
                self.emit(Op::Status(0))?;
            }
            break;
        }
        self.expect_keyword("fi")?;
        for end in ends {
            self.patch_jump(Some(end));
        }
        Ok(())
    }

    /// Parses a loop after its keyword, which is `while` if `is_while` is true and `until`
    /// otherwise.
    fn parse_while_loop(&mut self, is_while: bool) -> Result<(), ParseError> {
        let start = self.emit(Op::Loop(0, 0))?;
        self.parse_condition(&["do"])?;
        let exit_jump = self.emit(if is_while {
            Op::JumpIfFailed(0)
        } else {
            Op::JumpIfOk(0)
        })?;
        self.parse_loop_body()?;
        self.emit(Op::NextTurn)?;
        self.patch_jump(Some(exit_jump));
        self.ops[start] = Op::Loop(start + 1, self.ops.len());
        self.emit(Op::EndLoop)?;
        Ok(())
    }

    fn parse_loop_body(&mut self) -> Result<(), ParseError> {
        self.skip_spaces_and_newlines()?;
        if self.eat_keyword("{") {
            self.uses_newer_syntax = true;
            self.parse_body(ListEnd::Keywords(&["}"]))?;
            return self.expect_keyword("}");
        }
        self.expect_keyword("do")?;
        self.parse_body(ListEnd::Keywords(&["done"]))?;
        self.expect_keyword("done")
    }

    /// Parses a loop after its keyword, which is `select` if `is_select` is true and `for`
    /// otherwise.
    fn parse_for_loop(&mut self, is_select: bool) -> Result<(), ParseError> {
        self.skip_spaces();
        if !is_select && self.eat("((") {
            return self.parse_arithmetic_for_loop();
        }
        let length = self.peek_name_len();
        if length == 0 {
            return self.unexpected_token();
        }
        let name = self.take_string(length);
        self.emit(Op::BeginWords)?;
        self.skip_spaces_and_newlines()?;
        let (from, line) = self.xtrace_source_start();
        let words = if self.eat_keyword("in") {
            self.parse_loop_words()?;
            self.xtrace_source_text(from, &line)
        } else {
            self.emit(Op::Value("@".to_owned(), Quoting::Quoted))?;
            self.emit(Op::NextWord)?;
            "in \"$@\"".to_owned()
        };
        let word = if is_select { "select" } else { "for" };
        let words: Vec<&str> = words.trim_end_matches('\\').split_whitespace().collect();
        let trace = Op::Show(format!("{word} {name} {}", words.join(" ")));
        self.skip_spaces();
        self.eat(";");
        let start = self.emit(Op::ForEach(0))?;
        if is_select {
            self.emit(trace)?;
            self.emit(Op::SelectMenu)?;
            self.emit(Op::SelectChoice(name))?;
        } else {
            self.emit(Op::Next(name))?;
            self.emit(trace)?;
        }
        self.parse_loop_body()?;
        self.emit(Op::NextTurn)?;
        self.ops[start] = Op::ForEach(self.ops.len());
        self.emit(Op::EndLoop)?;
        Ok(())
    }

    /// Parses the words after `in`, up to a `;` or newline.
    fn parse_loop_words(&mut self) -> Result<(), ParseError> {
        loop {
            self.skip_spaces();
            if self.is_at_word_end() {
                return match self.peek(0) {
                    None => Err(ParseError::More),
                    Some(b';' | b'\n') => Ok(()),
                    Some(_) => self.unexpected_token(),
                };
            }
            self.expand_braces()?;
            self.parse_word(Quoting::Split)?;
            self.emit(Op::NextWord)?;
        }
    }

    /// Parses a loop such as `for ((i = 0; i < 3; i++))`, after the `((`.
    fn parse_arithmetic_for_loop(&mut self) -> Result<(), ParseError> {
        self.skip_spaces();
        self.parse_arithmetic_command(b";")?;
        let start = self.emit(Op::Loop(0, 0))?;
        let (remaining, before) = (self.rest().trim_ascii_start(), self.ops.len());
        let is_condition_empty = remaining.starts_with(b";");
        self.skip_spaces();
        self.parse_arithmetic_command(b";")?;
        if is_condition_empty {
            self.ops.truncate(before);
            self.emit(Op::Status(0))?;
        }
        let exit_jump = self.emit(Op::JumpIfFailed(0))?;
        // The update expression is emitted before the body but runs after it, so jump over it.
        let skip_update = self.emit(Op::Jump(0))?;
        self.skip_spaces();
        self.parse_arithmetic_command(b"))")?;
        self.emit(Op::Jump(start + 1))?;
        self.patch_jump(Some(skip_update));
        self.skip_spaces();
        self.eat(";");
        self.parse_loop_body()?;
        self.emit(Op::NextTurn)?;
        self.patch_jump(Some(exit_jump));
        self.ops[start] = Op::Loop(skip_update + 1, self.ops.len());
        self.emit(Op::EndLoop)?;
        Ok(())
    }

    /// Parses a `case` command after its keyword.
    fn parse_case(&mut self) -> Result<(), ParseError> {
        self.skip_spaces();
        let (from, line) = self.xtrace_source_start();
        self.emit(Op::BeginWords)?;
        self.parse_word(Quoting::Whole)?;
        let word = self.xtrace_source_text(from, &line);
        self.emit(Op::Show(format!("case {word} in")))?;
        self.emit(Op::CaseSubject)?;
        self.expect_keyword("in")?;
        let (mut ends, mut fallthrough_jump) = (Vec::new(), None);
        loop {
            self.skip_spaces_and_newlines()?;
            if self.eat_keyword("esac") {
                break;
            }
            self.eat("(");
            let mut match_jumps = Vec::new();
            loop {
                self.skip_spaces();
                if self.is_at_word_end() {
                    return self.unexpected_token();
                }
                self.emit(Op::BeginWords)?;
                self.parse_word(Quoting::Whole)?;
                match_jumps.push(self.emit(Op::JumpIfMatches(0))?);
                self.skip_spaces();
                if !self.eat("|") {
                    break;
                }
            }
            if !self.eat(")") {
                return self.unexpected_token_or_end_error();
            }
            let next = self.emit(Op::Jump(0))?;
            for index in match_jumps {
                self.ops[index] = Op::JumpIfMatches(self.ops.len());
            }
            self.emit(Op::Status(0))?;
            let body = self.ops.len();
            if let Some(Op::Jump(target)) = fallthrough_jump
                .take()
                .and_then(|fall| self.ops.get_mut(fall))
            {
                *target = body;
            }
            self.parse_nested(|parser| parser.parse_list(ListEnd::CaseBranch))?;
            self.skip_spaces_and_newlines()?;
            // `;&` falls through to the next branch, and `;;&` goes on to test the next pattern.
            let (falls_through, tests_next) = (self.eat(";&"), self.eat(";;&"));
            self.uses_newer_syntax |= falls_through || tests_next;
            let end = self.emit(Op::Jump(0))?;
            self.patch_jump(Some(next));
            if falls_through {
                fallthrough_jump = Some(end);
            } else if tests_next {
                self.patch_jump(Some(end));
            } else {
                ends.push(end);
            }
            if !falls_through && !tests_next && !self.eat(";;") && self.peek_bare_word() != "esac" {
                return self.unexpected_token();
            }
        }
        self.emit(Op::Status(0))?;
        for end in ends.into_iter().chain(fallthrough_jump) {
            self.patch_jump(Some(end));
        }
        self.emit(Op::EndCase)?;
        Ok(())
    }

    /// Parses tests joined by `||` inside `[[ … ]]`.
    fn parse_tests_joined_by_or(&mut self) -> Result<(), ParseError> {
        self.parse_short_circuit_chain("||", Op::JumpIfOk, Self::parse_tests_joined_by_and)
    }

    fn parse_tests_joined_by_and(&mut self) -> Result<(), ParseError> {
        self.parse_short_circuit_chain("&&", Op::JumpIfFailed, Self::parse_test)
    }

    /// Parses operands separated by the operator `operator`. `make_jump` creates the jump that
    /// short-circuits the next operand.
    fn parse_short_circuit_chain(
        &mut self,
        operator: &str,
        make_jump: fn(usize) -> Op,
        parse_operand: fn(&mut Self) -> Result<(), ParseError>,
    ) -> Result<(), ParseError> {
        parse_operand(self)?;
        loop {
            self.skip_spaces_and_newlines()?;
            if !self.eat(operator) {
                return Ok(());
            }
            let jump = self.emit(make_jump(0))?;
            parse_operand(self)?;
            self.patch_jump(Some(jump));
        }
    }

    fn parse_test(&mut self) -> Result<(), ParseError> {
        self.skip_spaces_and_newlines()?;
        if self.eat_keyword("!") {
            self.parse_nested(Self::parse_test)?;
            self.emit(Op::Not)?;
            return Ok(());
        }
        if self.eat("(") {
            self.parse_nested(Self::parse_tests_joined_by_or)?;
            return if self.eat(")") {
                Ok(())
            } else {
                self.unexpected_token()
            };
        }
        self.emit(Op::BeginWords)?;
        let (mut words, mut tokens) = (0, [String::new(), String::new()]);
        loop {
            self.skip_spaces();
            if let Some(token) = tokens.get_mut(words) {
                self.peek_bare_word().clone_into(token);
            }
            let expects_regex = words == 2 && tokens[1] == "=~";
            let token = self.rest().first().filter(|byte| b"<>".contains(byte));
            if let Some(token) = token.copied().filter(|_| words == 1) {
                self.cursor += 1;
                tokens[1] = char::from(token).to_string();
                self.emit(Op::Text(vec![token], true))?;
            } else if self.peek_bare_word() == "]]"
                || (self.is_at_word_end() && !(expects_regex && self.is_at_open_paren()))
            {
                break;
            } else if expects_regex {
                self.parse_regex()?;
            } else {
                // An expansion that is empty still counts as an operand here.
                self.emit(Op::Text(Vec::new(), true))?;
                self.parse_word(Quoting::Whole)?;
            }
            self.emit(Op::NextWord)?;
            words += 1;
        }
        let [first, second] = &tokens;
        let is_unary = first.len() == 2 && first.starts_with('-');
        let is_binary =
            second.starts_with('-') || ["=", "==", "!=", "=~", "<", ">"].contains(&second.as_str());
        let is_valid = match words {
            1 => !is_unary,
            2 => is_unary,
            3 => is_binary,
            _ => false,
        };
        if !is_valid {
            return self.unexpected_token_or_end_error();
        }
        self.emit(Op::Test)?;
        Ok(())
    }

    fn is_at_open_paren(&self) -> bool {
        self.peek(0) == Some(b'(')
    }

    /// Parses the regular expression after `=~`. Parentheses, and any spaces between them, count as
    /// part of the expression.
    fn parse_regex(&mut self) -> Result<(), ParseError> {
        self.emit(Op::Pattern)?;
        self.emit(Op::Text(Vec::new(), true))?;
        let (mut literal, mut depth) = (Vec::new(), 0_usize);
        loop {
            match self.peek(0) {
                None => return Err(ParseError::More),
                Some(b'(') => depth += 1,
                Some(b')' | b' ' | b'\t' | b'\n') if depth == 0 => break,
                Some(b')') => depth -= 1,
                Some(b'\n') => return self.unexpected_token(),
                _ => {}
            }
            match self.peek(0) {
                Some(byte) if b"()|<>&; ".contains(&byte) => {
                    self.uses_newer_syntax |= byte != b' ';
                    literal.push(byte);
                    self.cursor += 1;
                }
                _ => self.parse_word_part(Quoting::Whole, &mut literal)?,
            }
        }
        self.flush_literal(&mut literal, false)
    }

    /// Parses `coproc [NAME] …`, which runs a command in the background with pipes to and from the
    /// shell.
    pub(super) fn parse_coproc(&mut self) -> Result<bool, ParseError> {
        self.uses_newer_syntax = true;
        self.eat_keyword("coproc");
        self.skip_spaces();
        let length = self.peek_name_len();
        let rest = self
            .rest()
            .get(length..)
            .unwrap_or_default()
            .trim_ascii_start();
        let name = if length > 0 && rest.starts_with(b"{") {
            self.take_string(length)
        } else {
            "COPROC".to_owned()
        };
        self.skip_spaces();
        let start = self.emit(Op::Jump(0))?;
        self.parse_command()?;
        self.emit(Op::Exit)?;
        self.ops[start] = Op::Coproc(name, self.ops.len());
        Ok(false)
    }

    /// Consumes the header of a function definition, `NAME()` or `function NAME`, and returns the
    /// name. Returns `None` and consumes nothing if there is no such header.
    pub(super) fn parse_function_header(&mut self, word: &str) -> Option<String> {
        let from = self.cursor;
        let has_keyword = word == "function";
        if has_keyword {
            self.cursor += word.len();
            self.skip_spaces();
        }
        let name = self.peek_bare_word().to_owned();
        if !name.is_empty() && !name.contains('=') {
            self.cursor += name.len();
            self.skip_spaces();
            let has_parens = self.eat("(") && {
                self.skip_spaces();
                self.eat(")")
            };
            if has_parens || has_keyword {
                return Some(name);
            }
        }
        self.cursor = from;
        None
    }

    pub(super) fn parse_function_body(&mut self, name: String) -> Result<bool, ParseError> {
        self.skip_spaces_and_newlines()?;
        let word = self.peek_bare_word().to_owned();
        let bodies = ["{", "if", "for", "while", "until", "case", "select", "[["];
        if self.peek(0) != Some(b'(') && !bodies.contains(&word.as_str()) {
            return self.unexpected_token();
        }
        self.functions.push(name.clone());
        let start = self.emit(Op::Status(0))?;
        self.parse_compound_command(&word)?;
        self.emit(Op::Return)?;
        self.ops[start] = Op::DefineFunction(name, self.ops.len());
        Ok(false)
    }
}
