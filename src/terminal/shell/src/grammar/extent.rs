//! Where a text ends that cannot be read: what it begins, and what closes that.
//!
//! The rest of the grammar stops at the first thing that is wrong or not here. Whoever must know
//! which lines belong together still asks, and nothing here refuses. In doubt something stays open,
//! for what seems to stand behind a block would run.

/// Something begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Open {
    /// This word closes it; whether its `then` or `do` has come.
    Block(&'static str, bool),
    /// `case`, up to its `in`.
    Subject,
    /// `case`, where a pattern stands.
    Pattern,
    /// `case`, behind a pattern.
    Branch,
    /// Commands in round brackets.
    Commands,
    /// Anything else in round brackets: lists, sums, patterns.
    Words,
    /// A bracket where none can stand: it ends with its line.
    Stray,
    /// `[[`
    Question,
    /// `${`, and whether it stands in quotes.
    Value(bool),
    /// `"`
    Quote,
}

/// Things within each other: what is deeper cannot be read anyway.
const OPEN_MAX: usize = 1_000;

struct Skimmer<'a> {
    text: &'a [u8],
    at: usize,
    /// What was begun, and whether a command may begin behind it.
    open: Vec<(Open, bool)>,
    /// Whether a command, or a pattern, may begin here.
    begins: bool,
    /// The ends of the here-documents of this line, and whether tabs may stand before them.
    ends: Vec<(Vec<u8>, bool)>,
}

/// The end of what begins a text, whatever is wrong with it: that of its line, or of the line that
/// closes a block which began there. None where a block stays open.
pub(super) fn end(text: &[u8]) -> Option<usize> {
    let mut skimmer = Skimmer {
        text,
        at: 0,
        open: Vec::new(),
        begins: true,
        ends: Vec::new(),
    };
    let mut closed = true;
    while closed && skimmer.at < text.len() {
        let ends = text[skimmer.at] == b'\n';
        closed = skimmer.step().is_some();
        if skimmer.open.len() > OPEN_MAX {
            return None;
        }
        if closed && ends && skimmer.open.is_empty() {
            return Some(skimmer.at - 1);
        }
    }
    skimmer.open.retain(|(open, _)| *open != Open::Stray);
    if closed && skimmer.open.is_empty() {
        return Some(text.len());
    }
    // A quote alone ends with its line.
    let line = text.iter().position(|byte| *byte == b'\n');
    let quotes = skimmer.open.iter().all(|(open, _)| *open == Open::Quote);
    quotes.then(|| line.unwrap_or(text.len()))
}

impl Skimmer<'_> {
    fn rest(&self) -> &[u8] {
        &self.text[self.at.min(self.text.len())..]
    }

    fn top(&self) -> Option<Open> {
        self.open.last().map(|(open, _)| *open)
    }

    fn push(&mut self, open: Open, behind: bool) {
        self.open.push((open, behind));
        self.begins = open == Open::Commands;
    }

    fn pop(&mut self) {
        self.begins = self.open.pop().is_some_and(|(_, begins)| begins);
    }

    /// Goes behind the next such byte; none if the text ends before.
    fn skip_to(&mut self, end: u8, escapes: bool) -> Option<()> {
        while let Some(byte) = self.text.get(self.at) {
            self.at += 1 + usize::from(escapes && *byte == b'\\');
            if *byte == end {
                return Some(());
            }
        }
        None
    }

    /// Whether a word begins here.
    fn at_word(&self) -> bool {
        let before = self.at.checked_sub(1).map(|left| self.text[left]);
        before.is_none_or(|byte| b" \t\r\n;&|()<>".contains(&byte))
    }

    fn word(&self) -> &[u8] {
        let rest = self.rest();
        let end = |byte: &u8| b" \t\r\n;&|()<>".contains(byte);
        &rest[..rest.iter().position(end).unwrap_or(rest.len())]
    }

    /// Takes the next piece; none if the text ends within a quote.
    fn step(&mut self) -> Option<()> {
        let (byte, top) = (self.text[self.at], self.top());
        let quoted = matches!(top, Some(Open::Quote | Open::Value(true)));
        match byte {
            b'\\' => self.at += 2,
            b'"' if top == Some(Open::Quote) => {
                self.at += 1;
                self.pop();
            }
            b'"' => {
                self.at += 1;
                self.push(Open::Quote, false);
            }
            b'$' => return self.dollar(quoted),
            b'`' => {
                (self.at, self.begins) = (self.at + 1, false);
                return self.skip_to(b'`', true);
            }
            b'}' if matches!(top, Some(Open::Value(_))) => {
                self.at += 1;
                self.pop();
            }
            b'\'' if !quoted => {
                (self.at, self.begins) = (self.at + 1, false);
                return self.skip_to(b'\'', false);
            }
            _ if matches!(top, Some(Open::Quote | Open::Value(_))) => self.at += 1,
            b'#' if self.at_word() => {
                let line = self.rest().iter().position(|byte| *byte == b'\n');
                self.at += line.unwrap_or(self.rest().len());
            }
            b'\n' => return self.line_ends(),
            b'(' | b')' => self.bracket(byte == b'('),
            _ if matches!(top, Some(Open::Words | Open::Stray)) => self.at += 1,
            b' ' | b'\t' | b'\r' => self.at += 1,
            b'<' | b'>' => self.turn(),
            b';' | b'&' | b'|' => self.sign(),
            _ => self.letter(),
        }
        Some(())
    }

    fn dollar(&mut self, quoted: bool) -> Option<()> {
        self.begins = false;
        let length = match self.rest() {
            [b'$', b'\'', ..] if !quoted => {
                self.at += 2;
                return self.skip_to(b'\'', true);
            }
            [b'$', b'(', b'(', ..] => {
                self.push(Open::Words, false);
                2
            }
            [b'$', b'(', ..] => {
                self.push(Open::Commands, false);
                2
            }
            [b'$', b'{', ..] => {
                self.push(Open::Value(quoted), false);
                // `${#X}`
                2 + usize::from(self.text.get(self.at + 2) == Some(&b'#'))
            }
            [b'$', sign, ..] if b"#?!$@*-".contains(sign) => 2,
            _ => 1,
        };
        self.at += length;
        Some(())
    }

    /// The texts of here-documents begin behind the end of their line.
    fn line_ends(&mut self) -> Option<()> {
        self.at += 1;
        while self.top() == Some(Open::Stray) {
            self.pop();
        }
        while let Some((end, tabs)) = self.ends.first().cloned() {
            loop {
                let rest = self.rest();
                if rest.is_empty() {
                    return None;
                }
                let length = rest
                    .iter()
                    .position(|byte| *byte == b'\n')
                    .unwrap_or(rest.len());
                let mut line = &rest[..length];
                while tabs && line.first() == Some(&b'\t') {
                    line = &line[1..];
                }
                let ends = line == end;
                self.at += length + 1;
                if ends {
                    break;
                }
            }
            self.ends.remove(0);
        }
        if self.top() == Some(Open::Pattern) && !self.begins {
            // No pattern ends with its line: these were commands.
            self.turn_case(Open::Branch);
        }
        self.begins = !matches!(
            self.top(),
            Some(Open::Words | Open::Question | Open::Subject)
        );
        Some(())
    }

    fn bracket(&mut self, opens: bool) {
        let before = self.at.checked_sub(1).map_or(b' ', |left| self.text[left]);
        let top = self.top();
        let next = self.text.get(self.at + 1).copied();
        self.at += 1;
        if !opens {
            return match top {
                Some(Open::Pattern) => self.turn_case(Open::Branch),
                _ => self.close(|open| matches!(open, Open::Commands | Open::Words | Open::Stray)),
            };
        }
        let loops = matches!(top, Some(Open::Block("done", false)));
        match top {
            Some(Open::Words | Open::Question) => self.push(Open::Words, false),
            _ if b"=@?*+!".contains(&before) => self.push(Open::Words, false),
            Some(Open::Pattern) => {}
            _ if next == Some(b'(') && (self.begins || loops) => self.push(Open::Words, false),
            _ if self.begins => self.push(Open::Commands, true),
            // A function.
            _ if self.rest().trim_ascii_start().starts_with(b")") => {
                self.begins = self.skip_to(b')', false).is_some();
            }
            _ => self.push(Open::Stray, false),
        }
    }

    /// `<(`, `<<EOF`, and what turns a stream elsewhere.
    fn turn(&mut self) {
        match self.rest() {
            [_, b'(', ..] if self.top() != Some(Open::Question) => {
                self.at += 2;
                self.push(Open::Commands, false);
            }
            [b'<', b'<', b'<', ..] => self.at += 3,
            [b'<', b'<', ..] if self.top() != Some(Open::Question) => {
                self.at += 2;
                let tabs = self.rest().first() == Some(&b'-');
                self.at += usize::from(tabs);
                while matches!(self.rest().first(), Some(b' ' | b'\t')) {
                    self.at += 1;
                }
                let word = self.word();
                let (length, quote) = match word.first() {
                    Some(quote @ (b'"' | b'\'')) => {
                        let rest = &self.rest()[1..];
                        let close = rest.iter().position(|byte| byte == quote);
                        (close.map_or(word.len(), |close| close + 2), true)
                    }
                    _ => (word.len(), false),
                };
                let word = &self.rest()[..length];
                let end = if quote {
                    &word[1..length.max(2) - 1]
                } else {
                    word
                };
                let end = end.iter().copied().filter(|byte| quote || *byte != b'\\');
                let end: Vec<u8> = end.collect();
                self.at += length;
                if length > 0 {
                    self.ends.push((end, tabs));
                }
            }
            _ => self.at += 1,
        }
    }

    /// What stands between commands.
    fn sign(&mut self) {
        let signs: [&[u8]; 3] = [b";;&", b";;", b";&"];
        let next = signs.into_iter().find(|sign| self.rest().starts_with(sign));
        self.at += next.map_or(1, <[u8]>::len);
        match self.top() {
            Some(Open::Branch) if next.is_some() => self.turn_case(Open::Pattern),
            Some(Open::Question | Open::Pattern | Open::Subject) => {}
            _ => self.begins = true,
        }
    }

    fn turn_case(&mut self, to: Open) {
        if let Some(last) = self.open.last_mut() {
            last.0 = to;
        }
        self.begins = true;
    }

    /// A letter: where a word begins, it may be one of the language.
    fn letter(&mut self) {
        if !self.at_word() {
            self.at += 1;
            self.begins = false;
            return;
        }
        let (top, word) = (self.top(), self.word().to_vec());
        match (top, word.as_slice()) {
            (Some(Open::Question), b"]]") => {
                self.at += 2;
                return self.pop();
            }
            (Some(Open::Subject), b"in") => {
                self.at += 2;
                return self.turn_case(Open::Pattern);
            }
            _ => {}
        }
        let pattern = top == Some(Open::Pattern) && word != b"esac";
        if !self.begins || pattern || !self.keyword(&word) {
            self.at += 1;
            self.begins = false;
        }
    }

    /// Does what a word of the language means; false if it is none.
    fn keyword(&mut self, word: &[u8]) -> bool {
        self.at += word.len();
        match word {
            b"if" => self.open.push((Open::Block("fi", false), true)),
            b"while" | b"until" => self.open.push((Open::Block("done", false), true)),
            b"for" | b"select" => self.push(Open::Block("done", false), true),
            b"case" => self.push(Open::Subject, true),
            b"[[" => self.push(Open::Question, false),
            b"{" => self.open.push((Open::Block("}", true), true)),
            b"then" => self.goes_in("fi"),
            b"do" => self.goes_in("done"),
            b"fi" => self.close(|open| matches!(open, Open::Block("fi", _))),
            b"done" => self.close(|open| matches!(open, Open::Block("done", _))),
            b"}" => self.close(|open| matches!(open, Open::Block("}", _))),
            b"esac" => self.close(|open| matches!(open, Open::Pattern | Open::Branch)),
            b"elif" | b"else" | b"!" | b"time" => {}
            // A name stands before what they begin.
            b"function" | b"coproc" => {
                let blanks = self.rest().iter().take_while(|byte| b" \t".contains(byte));
                self.at += blanks.count();
                if self.word() != b"{" {
                    self.at += self.word().len();
                }
            }
            _ => {
                self.at -= word.len();
                return false;
            }
        }
        true
    }

    /// The innermost thing of this kind, if only others without their `then` or `do` lie in it:
    /// they may be pieces of the line that failed.
    fn nearest(&self, fits: impl Fn(Open) -> bool) -> Option<usize> {
        let head = |open| matches!(open, Open::Block(_, false) | Open::Subject);
        let mut open = self.open.iter();
        let place = open.rposition(|(open, _)| fits(*open) || !head(*open));
        place.filter(|place| fits(self.open[*place].0))
    }

    /// Closes something of this kind; a closer that fits nothing closes nothing.
    fn close(&mut self, fits: impl Fn(Open) -> bool) {
        if let Some(place) = self.nearest(fits) {
            self.open.truncate(place + 1);
            self.pop();
        }
    }

    /// `then` or `do`.
    fn goes_in(&mut self, end: &'static str) {
        if let Some(place) = self.nearest(|open| open == Open::Block(end, false)) {
            self.open.truncate(place + 1);
            self.open[place].0 = Open::Block(end, true);
        }
        self.begins = true;
    }
}
