//! Splits typed or pasted text into commands. A command may span several lines.

use ::shell::grammar::split_logical_lines;

/// The text entered so far for a command that needs more lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PartialCommand {
    text: String,
    /// The delimiter line of the open here-document, and whether leading tabs are stripped (`<<-`).
    /// `None` if no here-document is open.
    heredoc_delimiter: Option<(Vec<u8>, bool)>,
}

/// The text of one complete command, including its here-documents.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CompleteCommand {
    pub(crate) text: String,
    /// The length in bytes of the command text before its here-documents.
    pub(crate) head_len: usize,
}

impl CompleteCommand {
    /// Creates a command that has no here-document.
    pub(crate) const fn without_heredoc(text: String) -> Self {
        let head = text.len();
        Self {
            text,
            head_len: head,
        }
    }
}

/// Tokens that may close or continue a construct that was opened on an earlier line.
const CLOSING_TOKENS: [&str; 11] = [
    "done", "fi", "esac", "}", ")", "`", "]]", "'", "\"", "\\", "<<",
];

/// Splits the input of a Go shell into calls. A call continues on the next line while a bracket or
/// raw string is open, or if the line ends with a dot, a comma or an operator.
pub(crate) fn split_go_calls(text: &str) -> Vec<CompleteCommand> {
    let mut calls: Vec<CompleteCommand> = Vec::new();
    let mut is_incomplete = false;
    for line in text.lines() {
        match calls.last_mut().filter(|_| is_incomplete) {
            Some(call) => {
                call.text.push('\n');
                call.text.push_str(line);
            }
            None => calls.push(CompleteCommand::without_heredoc(line.to_owned())),
        }
        is_incomplete = calls
            .last()
            .is_some_and(|call| is_incomplete_go_call(&call.text));
    }
    if calls.is_empty() {
        calls.push(CompleteCommand::without_heredoc(String::new()));
    }
    calls
}

/// Returns whether the Go call in `text` continues on the next line. After 1,000 lines, a call is
/// always treated as complete.
fn is_incomplete_go_call(text: &str) -> bool {
    let (mut depth, mut quote, mut newlines) = (0i32, None, 0);
    let (mut chars, mut ending) = (text.chars().peekable(), [' '; 2]);
    while let Some(ch) = chars.next() {
        if quote.is_none() && ch == '/' && chars.peek() == Some(&'/') {
            while chars.next_if(|ch| *ch != '\n').is_some() {}
            continue;
        }
        if !ch.is_whitespace() {
            ending = [ending[1], ch];
        }
        newlines += i32::from(ch == '\n');
        match (quote, ch) {
            (None, '"' | '`' | '\'') => quote = Some(ch),
            (None, '(' | '{' | '[') => depth += 1,
            (None, ')' | '}' | ']') => depth -= 1,
            (Some('"' | '\''), '\\') => drop(chars.next()),
            // A double-quoted string cannot span lines.
            (Some('"'), '"' | '\n') | (Some('\''), '\'' | '\n') | (Some('`'), '`') => quote = None,
            _ => {}
        }
    }
    let continues = ending != ['+'; 2] && ending != ['.'; 2] && ".,+&|".contains(ending[1]);
    let open = depth > 0 || quote == Some('`') || continues;
    open && newlines < 1_000
}

/// Splits `text` into shell commands, continuing the partial command from earlier input, if any.
/// Returns the complete commands and the incomplete remainder.
pub(crate) fn split_commands(
    partial: Option<PartialCommand>,
    text: &str,
) -> (Vec<CompleteCommand>, Option<PartialCommand>) {
    let typed = text.replace("\r\n", "\n");
    let mut typed = typed.strip_suffix('\r').unwrap_or(&typed);
    let combined;
    if let Some(mut partial) = partial {
        if !partial.may_be_completed_by(typed) {
            partial.text.push('\n');
            partial.text.push_str(typed);
            return (Vec::new(), Some(partial));
        }
        combined = partial.text + "\n" + typed;
        typed = &combined;
    }
    let (extents, rest) = split_logical_lines(typed);
    let command = |extent: ::shell::grammar::LogicalLine| CompleteCommand {
        text: typed[extent.from..extent.to].to_owned(),
        head_len: extent.head - extent.from,
    };
    let rest = rest.map(|rest| PartialCommand {
        text: typed[rest.from..].to_owned(),
        heredoc_delimiter: rest.until,
    });
    (extents.into_iter().map(command).collect(), rest)
}

impl PartialCommand {
    /// Returns whether the new input could complete this command. This cheap check avoids parsing a
    /// long command again for every line.
    fn may_be_completed_by(&self, input: &str) -> bool {
        match &self.heredoc_delimiter {
            Some((delimiter, strip_tabs)) => input.lines().any(|line| {
                let line = if *strip_tabs {
                    line.trim_start_matches('\t')
                } else {
                    line
                };
                line.as_bytes() == delimiter
            }),
            None => {
                let is_continued = self.text.trim_end().ends_with(['|', '&', '\\']);
                is_continued
                    || input.contains('\n')
                    || CLOSING_TOKENS.iter().any(|text| input.contains(text))
            }
        }
    }

    /// Completes the command at the end of input, adding the delimiter of an open here-document.
    pub(crate) fn finish(mut self) -> CompleteCommand {
        let Some((delimiter, _)) = self.heredoc_delimiter else {
            return CompleteCommand::without_heredoc(self.text);
        };
        let head = self.text.find('\n').unwrap_or(self.text.len());
        self.text.push('\n');
        self.text.push_str(&String::from_utf8_lossy(&delimiter));
        let text = self.text;
        CompleteCommand {
            text,
            head_len: head,
        }
    }

    /// Returns the lines entered so far.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &str> {
        self.text.lines()
    }
}
