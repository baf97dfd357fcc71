//! From pasted text to commands: what belongs together is one.

use ::shell::grammar::lines;

/// What was typed of a command that goes on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Gathering {
    text: String,
    /// The line that a here-document waits for; tabs may stand before it.
    until: Option<(Vec<u8>, bool)>,
}

/// One command of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Gathered {
    pub(crate) text: String,
    /// Bytes of it before its here-documents.
    pub(crate) head: usize,
}

impl Gathered {
    /// One without a here-document.
    pub(crate) const fn whole(text: String) -> Self {
        let head = text.len();
        Self { text, head }
    }
}

/// What closes something that was begun on a line before.
const CLOSERS: [&str; 11] = [
    "done", "fi", "esac", "}", ")", "`", "]]", "'", "\"", "\\", "<<",
];

/// The calls of a text for a Go shell: a call goes on while a bracket or a raw string is open, or
/// a line ends with a dot or a comma.
pub(crate) fn gather_go(text: &str) -> Vec<Gathered> {
    let mut calls: Vec<Gathered> = Vec::new();
    let mut open = false;
    for line in text.lines() {
        match calls.last_mut().filter(|_| open) {
            Some(call) => {
                call.text.push('\n');
                call.text.push_str(line);
            }
            None => calls.push(Gathered::whole(line.to_owned())),
        }
        open = calls.last().is_some_and(|call| goes_on(&call.text));
    }
    if calls.is_empty() {
        calls.push(Gathered::whole(String::new()));
    }
    calls
}

/// Whether more of a call must come.
fn goes_on(text: &str) -> bool {
    let (mut depth, mut quote, mut lines) = (0i32, None, 0);
    let mut letters = text.chars();
    while let Some(letter) = letters.next() {
        lines += i32::from(letter == '\n');
        match (quote, letter) {
            (None, '"' | '`') => quote = Some(letter),
            (None, '(' | '{' | '[') => depth += 1,
            (None, ')' | '}' | ']') => depth -= 1,
            (Some('"'), '\\') => drop(letters.next()),
            // A string in plain quotes ends with its line.
            (Some('"'), '"' | '\n') | (Some('`'), '`') => quote = None,
            _ => {}
        }
    }
    let open = depth > 0 || quote == Some('`') || text.trim_end().ends_with(['.', ',']);
    open && lines < 1_000
}

/// Takes typed text apart, going on with what an earlier text began.
pub(crate) fn gather(open: Option<Gathering>, text: &str) -> (Vec<Gathered>, Option<Gathering>) {
    let typed = text.replace("\r\n", "\n");
    let mut typed = typed.strip_suffix('\r').unwrap_or(&typed);
    let whole;
    if let Some(mut open) = open {
        if !open.may_end(typed) {
            open.text.push('\n');
            open.text.push_str(typed);
            return (Vec::new(), Some(open));
        }
        whole = open.text + "\n" + typed;
        typed = &whole;
    }
    let (found, rest) = lines(typed);
    let command = |extent: ::shell::grammar::Extent| Gathered {
        text: typed[extent.from..extent.to].to_owned(),
        head: extent.head - extent.from,
    };
    let rest = rest.map(|rest| Gathering {
        text: typed[rest.from..].to_owned(),
        until: rest.until,
    });
    (found.into_iter().map(command).collect(), rest)
}

impl Gathering {
    /// Whether these lines may be its end: a long text is not read again for each of them.
    fn may_end(&self, typed: &str) -> bool {
        match &self.until {
            Some((end, tabs)) => typed.lines().any(|line| {
                let line = if *tabs {
                    line.trim_start_matches('\t')
                } else {
                    line
                };
                line.as_bytes() == end
            }),
            None => {
                let joined = self.text.trim_end().ends_with(['|', '&', '\\']);
                joined || typed.contains('\n') || CLOSERS.iter().any(|text| typed.contains(text))
            }
        }
    }

    /// Whether it is a here-document whose variables are filled in.
    pub(crate) fn is_document(&self) -> bool {
        let quoted = |text: &str| text.trim_start().starts_with(['\'', '"', '\\']);
        let mark = self.text.split_once("<<").map(|pair| pair.1);
        self.until.is_some() && mark.is_some_and(|mark| !quoted(mark))
    }

    /// It ends here.
    pub(crate) fn close(mut self) -> Gathered {
        let Some((end, _)) = self.until else {
            return Gathered::whole(self.text);
        };
        let head = self.text.find('\n').unwrap_or(self.text.len());
        self.text.push('\n');
        self.text.push_str(&String::from_utf8_lossy(&end));
        let text = self.text;
        Gathered { text, head }
    }

    /// What was typed so far.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &str> {
        self.text.lines()
    }
}
