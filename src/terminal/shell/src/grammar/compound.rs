//! Loops, conditions, groups and functions.

use super::{Op, Quoting, Snag, commands::End, parser::Parser};

impl Parser<'_> {
    /// A command made of others, and what its streams are turned to; whether `set -e` looks at it.
    pub(super) fn compound(&mut self, word: &str) -> Result<bool, Snag> {
        let begun = self.emit(Op::Jump(0))?;
        let looked = self.within(|parser| parser.one_compound(word))?;
        let end = self.emit(Op::Jump(0))?;
        self.blanks();
        let mut turned = false;
        while self.redirection()? {
            turned = true;
            self.blanks();
        }
        if !turned {
            self.ops.truncate(end);
            self.ops[begun] = Op::Jump(begun + 1);
            return Ok(looked);
        }
        // They stand behind, and come first.
        let enters = self.emit(Op::SaveStreams(0))?;
        self.emit(Op::Jump(begun + 1))?;
        self.ops[begun] = Op::Jump(end + 1);
        self.close(Some(end));
        self.emit(Op::RestoreStreams)?;
        self.ops[enters] = Op::SaveStreams(self.ops.len());
        Ok(looked)
    }

    fn one_compound(&mut self, word: &str) -> Result<bool, Snag> {
        self.at += word.len();
        match word {
            "if" => self.if_clause()?,
            "while" => self.while_loop(true)?,
            "until" => self.while_loop(false)?,
            "for" => self.for_in(false)?,
            "select" => {
                self.is_newer = true;
                self.for_in(true)?;
            }
            "case" => self.case()?,
            "[[" => {
                // Patterns have brackets there, whatever was asked for.
                let extended = std::mem::replace(&mut self.extended, true);
                self.or()?;
                self.extended = extended;
                self.expect("]]")?;
                return Ok(true);
            }
            "{" => {
                self.body(End::Words(&["}"]))?;
                self.expect("}")?;
            }
            _ if self.rest().starts_with(b"((") && self.is_sum() => {
                self.at += 2;
                self.sum(b"))")?;
                return Ok(true);
            }
            _ => {
                self.at += 1;
                let begun = self.emit(Op::Subshell(0))?;
                self.body(End::Bracket)?;
                self.at += 1;
                self.emit(Op::Exit)?;
                self.ops[begun] = Op::Subshell(self.ops.len());
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// A list whose failure is an answer.
    fn condition(&mut self, end: &'static [&'static str]) -> Result<(), Snag> {
        self.emit(Op::IgnoreErrexit(true))?;
        self.body(End::Words(end))?;
        self.emit(Op::IgnoreErrexit(false))?;
        Ok(())
    }

    /// What stands behind `if`.
    fn if_clause(&mut self) -> Result<(), Snag> {
        let mut ends = Vec::new();
        loop {
            self.condition(&["then"])?;
            self.expect("then")?;
            let next = self.emit(Op::JumpIfFailed(0))?;
            self.body(End::Words(&["elif", "else", "fi"]))?;
            ends.push(self.emit(Op::Jump(0))?);
            self.close(Some(next));
            if self.keyword("elif") {
                continue;
            }
            if self.keyword("else") {
                self.body(End::Words(&["fi"]))?;
            } else {
                self.emit(Op::Status(0))?;
            }
            break;
        }
        self.expect("fi")?;
        for end in ends {
            self.close(Some(end));
        }
        Ok(())
    }

    /// What stands behind `while` or `until`.
    fn while_loop(&mut self, goes_on: bool) -> Result<(), Snag> {
        let begun = self.emit(Op::Loop(0, 0))?;
        self.condition(&["do"])?;
        let leaves = self.emit(if goes_on {
            Op::JumpIfFailed(0)
        } else {
            Op::JumpIfOk(0)
        })?;
        self.do_done()?;
        self.emit(Op::NextTurn)?;
        self.close(Some(leaves));
        self.ops[begun] = Op::Loop(begun + 1, self.ops.len());
        self.emit(Op::EndLoop)?;
        Ok(())
    }

    fn do_done(&mut self) -> Result<(), Snag> {
        self.gap()?;
        if self.keyword("{") {
            self.is_newer = true;
            self.body(End::Words(&["}"]))?;
            return self.expect("}");
        }
        self.expect("do")?;
        self.body(End::Words(&["done"]))?;
        self.expect("done")
    }

    /// What stands behind `for`, or `select`, which asks for one of the words.
    fn for_in(&mut self, asks: bool) -> Result<(), Snag> {
        self.blanks();
        if !asks && self.eat("((") {
            return self.for_arithmetic();
        }
        let length = self.name();
        if length == 0 {
            return self.stray();
        }
        let name = self.take(length);
        self.emit(Op::BeginWords)?;
        self.gap()?;
        let (from, line) = self.header();
        let words = if self.keyword("in") {
            self.words()?;
            self.shown(from, &line)
        } else {
            self.emit(Op::Value("@".to_owned(), Quoting::Quoted))?;
            self.emit(Op::NextWord)?;
            "in \"$@\"".to_owned()
        };
        let word = if asks { "select" } else { "for" };
        let words: Vec<&str> = words.trim_end_matches('\\').split_whitespace().collect();
        let shown = Op::Show(format!("{word} {name} {}", words.join(" ")));
        self.blanks();
        self.eat(";");
        let begun = self.emit(Op::ForEach(0))?;
        if asks {
            self.emit(shown)?;
            self.emit(Op::SelectMenu)?;
            self.emit(Op::SelectChoice(name))?;
        } else {
            self.emit(Op::Next(name))?;
            self.emit(shown)?;
        }
        self.do_done()?;
        self.emit(Op::NextTurn)?;
        self.ops[begun] = Op::ForEach(self.ops.len());
        self.emit(Op::EndLoop)?;
        Ok(())
    }

    /// Words up to the end of the command.
    fn words(&mut self) -> Result<(), Snag> {
        loop {
            self.blanks();
            if self.ends_word() {
                return match self.peek(0) {
                    None => Err(Snag::More),
                    Some(b';' | b'\n') => Ok(()),
                    Some(_) => self.stray(),
                };
            }
            self.expand_braces();
            self.word(Quoting::Split)?;
            self.emit(Op::NextWord)?;
        }
    }

    /// `for ((i = 0; i < 3; i++))`
    fn for_arithmetic(&mut self) -> Result<(), Snag> {
        self.blanks();
        self.sum(b";")?;
        let begun = self.emit(Op::Loop(0, 0))?;
        let (blank, before) = (self.rest().trim_ascii_start(), self.ops.len());
        let always = blank.starts_with(b";");
        self.blanks();
        self.sum(b";")?;
        if always {
            self.ops.truncate(before);
            self.emit(Op::Status(0))?;
        }
        let leaves = self.emit(Op::JumpIfFailed(0))?;
        // The step stands before the body, and has its turn behind it.
        let first = self.emit(Op::Jump(0))?;
        self.blanks();
        self.sum(b"))")?;
        self.emit(Op::Jump(begun + 1))?;
        self.close(Some(first));
        self.blanks();
        self.eat(";");
        self.do_done()?;
        self.emit(Op::NextTurn)?;
        self.close(Some(leaves));
        self.ops[begun] = Op::Loop(first + 1, self.ops.len());
        self.emit(Op::EndLoop)?;
        Ok(())
    }

    /// What stands behind `case`.
    fn case(&mut self) -> Result<(), Snag> {
        self.blanks();
        let (from, line) = self.header();
        self.emit(Op::BeginWords)?;
        self.word(Quoting::Whole)?;
        let word = self.shown(from, &line);
        self.emit(Op::Show(format!("case {word} in")))?;
        self.emit(Op::CaseSubject)?;
        self.expect("in")?;
        let (mut ends, mut falls) = (Vec::new(), None);
        loop {
            self.gap()?;
            if self.keyword("esac") {
                break;
            }
            self.eat("(");
            let mut fits = Vec::new();
            loop {
                self.blanks();
                if self.ends_word() {
                    return self.stray();
                }
                self.emit(Op::BeginWords)?;
                self.word(Quoting::Whole)?;
                fits.push(self.emit(Op::JumpIfMatches(0))?);
                self.blanks();
                if !self.eat("|") {
                    break;
                }
            }
            if !self.eat(")") {
                return self.refuse();
            }
            let next = self.emit(Op::Jump(0))?;
            for place in fits {
                self.ops[place] = Op::JumpIfMatches(self.ops.len());
            }
            self.emit(Op::Status(0))?;
            let body = self.ops.len();
            if let Some(Op::Jump(to)) = falls.take().and_then(|fall| self.ops.get_mut(fall)) {
                *to = body;
            }
            self.within(|parser| parser.list(End::Case))?;
            self.gap()?;
            // `;&` goes on with the next branch, `;;&` with the next pattern.
            let (through, further) = (self.eat(";&"), self.eat(";;&"));
            self.is_newer |= through || further;
            let end = self.emit(Op::Jump(0))?;
            self.close(Some(next));
            if through {
                falls = Some(end);
            } else if further {
                self.close(Some(end));
            } else {
                ends.push(end);
            }
            if !through && !further && !self.eat(";;") && self.bare() != "esac" {
                return self.stray();
            }
        }
        self.emit(Op::Status(0))?;
        for end in ends.into_iter().chain(falls) {
            self.close(Some(end));
        }
        self.emit(Op::EndCase)?;
        Ok(())
    }

    /// Questions within `[[ … ]]` joined by `||`.
    fn or(&mut self) -> Result<(), Snag> {
        self.joined("||", Op::JumpIfOk, Self::and)
    }

    fn and(&mut self) -> Result<(), Snag> {
        self.joined("&&", Op::JumpIfFailed, Self::test)
    }

    /// Parts with a sign between them; `skips` leaves out those that no longer matter.
    fn joined(
        &mut self,
        sign: &str,
        skips: fn(usize) -> Op,
        part: fn(&mut Self) -> Result<(), Snag>,
    ) -> Result<(), Snag> {
        part(self)?;
        loop {
            self.gap()?;
            if !self.eat(sign) {
                return Ok(());
            }
            let open = self.emit(skips(0))?;
            part(self)?;
            self.close(Some(open));
        }
    }

    fn test(&mut self) -> Result<(), Snag> {
        self.gap()?;
        if self.keyword("!") {
            self.within(Self::test)?;
            self.emit(Op::Not)?;
            return Ok(());
        }
        if self.eat("(") {
            self.within(Self::or)?;
            return if self.eat(")") { Ok(()) } else { self.stray() };
        }
        self.emit(Op::BeginWords)?;
        let (mut words, mut signs) = (0, [String::new(), String::new()]);
        loop {
            self.blanks();
            if let Some(sign) = signs.get_mut(words) {
                self.bare().clone_into(sign);
            }
            let matches = words == 2 && signs[1] == "=~";
            let sign = self.rest().first().filter(|byte| b"<>".contains(byte));
            if let Some(sign) = sign.copied().filter(|_| words == 1) {
                self.at += 1;
                signs[1] = char::from(sign).to_string();
                self.emit(Op::Text(vec![sign], true))?;
            } else if self.bare() == "]]" || (self.ends_word() && !(matches && self.opens())) {
                break;
            } else if matches {
                self.pattern()?;
            } else {
                // An empty value is a word here.
                self.emit(Op::Text(Vec::new(), true))?;
                self.word(Quoting::Whole)?;
            }
            self.emit(Op::NextWord)?;
            words += 1;
        }
        let [first, second] = &signs;
        let about = first.len() == 2 && first.starts_with('-');
        let between =
            second.starts_with('-') || ["=", "==", "!=", "=~", "<", ">"].contains(&second.as_str());
        let whole = match words {
            1 => !about,
            2 => about,
            3 => between,
            _ => false,
        };
        if !whole {
            return self.refuse();
        }
        self.emit(Op::Test)?;
        Ok(())
    }

    fn opens(&self) -> bool {
        self.peek(0) == Some(b'(')
    }

    /// What stands behind `=~`: brackets belong to it, and blanks within them.
    fn pattern(&mut self) -> Result<(), Snag> {
        self.emit(Op::Pattern)?;
        self.emit(Op::Text(Vec::new(), true))?;
        let (mut plain, mut depth) = (Vec::new(), 0_usize);
        loop {
            match self.peek(0) {
                None => return Err(Snag::More),
                Some(b'(') => depth += 1,
                Some(b')' | b' ' | b'\t' | b'\n') if depth == 0 => break,
                Some(b')') => depth -= 1,
                Some(b'\n') => return self.stray(),
                _ => {}
            }
            match self.peek(0) {
                Some(sign) if b"()|<>&; ".contains(&sign) => {
                    self.is_newer |= sign != b' ';
                    plain.push(sign);
                    self.at += 1;
                }
                _ => self.piece(Quoting::Whole, &mut plain)?,
            }
        }
        self.plain_text(&mut plain, false)
    }

    /// `coproc [NAME] …`: a command beside the shell, with a stream to it and one from it.
    pub(super) fn coproc(&mut self) -> Result<bool, Snag> {
        self.is_newer = true;
        self.keyword("coproc");
        self.blanks();
        let length = self.name();
        let rest = self
            .rest()
            .get(length..)
            .unwrap_or_default()
            .trim_ascii_start();
        let name = if length > 0 && rest.starts_with(b"{") {
            self.take(length)
        } else {
            "COPROC".to_owned()
        };
        self.blanks();
        let begun = self.emit(Op::Jump(0))?;
        self.command()?;
        self.emit(Op::Exit)?;
        self.ops[begun] = Op::Coproc(name, self.ops.len());
        Ok(false)
    }

    /// The name of a function that is written here.
    pub(super) fn function_name(&mut self, word: &str) -> Option<String> {
        let from = self.at;
        let named = word == "function";
        if named {
            self.at += word.len();
            self.blanks();
        }
        let name = self.bare().to_owned();
        if !name.is_empty() && !name.contains('=') {
            self.at += name.len();
            self.blanks();
            let brackets = self.eat("(") && {
                self.blanks();
                self.eat(")")
            };
            if brackets || named {
                return Some(name);
            }
        }
        self.at = from;
        None
    }

    pub(super) fn function(&mut self, name: String) -> Result<bool, Snag> {
        self.gap()?;
        let word = self.bare().to_owned();
        let bodies = ["{", "if", "for", "while", "until", "case", "select", "[["];
        if self.peek(0) != Some(b'(') && !bodies.contains(&word.as_str()) {
            return self.stray();
        }
        self.functions.push(name.clone());
        let begun = self.emit(Op::Status(0))?;
        self.compound(&word)?;
        self.emit(Op::Return)?;
        self.ops[begun] = Op::DefineFunction(name, self.ops.len());
        Ok(false)
    }
}
