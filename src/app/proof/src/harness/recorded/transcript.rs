//! Parses and formats transcripts, which list the output of each step in the format of the
//! recordings. It must not depend on how the steps were run.

use std::fmt;

/// The transcript of one step of a test case.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// The header line: `N $ COMMAND`, `N & NAME COMMAND` or `N @int NAME`.
    pub head: String,
    /// The command's result, or `None` if the step only started a background command.
    pub result: Option<CommandResult>,
    /// Whether the output lines are sorted when formatted, because their order is undefined.
    pub sorted: bool,
}

/// The input, exit code and output of a finished command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommandResult {
    /// The `stdin:` line and the lines below it. Empty if the step had no input.
    pub stdin: Vec<String>,
    /// The command's exit code.
    pub exit: i32,
    /// The HTTP status code, if the command is curl.
    pub http: Option<String>,
    /// The command's standard output.
    pub stdout: PrintedText,
    /// The command's standard error.
    pub stderr: PrintedText,
}

/// The text of one output stream, split into lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PrintedText {
    /// The lines, without their newlines.
    pub lines: Vec<String>,
    /// Whether the last line has no trailing newline.
    pub open: bool,
}

impl PrintedText {
    /// Splits raw output into lines. Invalid UTF-8, and ASCII control characters other than newline
    /// and tab, are escaped as `<0xHH>`.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Self {
        let mut text = String::new();
        for chunk in bytes.utf8_chunks() {
            for c in chunk.valid().chars() {
                if c == '\x7f' || (c < ' ' && c != '\n' && c != '\t') {
                    text.push_str(&format!("<0x{:02x}>", u32::from(c)));
                } else {
                    text.push(c);
                }
            }
            for byte in chunk.invalid() {
                text.push_str(&format!("<0x{byte:02x}>"));
            }
        }
        let unterminated = !text.is_empty() && !text.ends_with('\n');
        let lines = text.split_terminator('\n').map(str::to_owned).collect();
        Self {
            lines,
            open: unterminated,
        }
    }

    /// Formats the lines for a transcript. Each starts with `|`, or with `:` if it has no trailing
    /// newline.
    pub fn to_transcript_lines(&self) -> Vec<String> {
        let last = self.lines.len().wrapping_sub(1);
        let mark = |index| if self.open && index == last { ':' } else { '|' };
        let write = |(index, line): (usize, &String)| match line.as_str() {
            "" => mark(index).to_string(),
            line => format!("{} {line}", mark(index)),
        };
        self.lines.iter().enumerate().map(write).collect()
    }

    fn parse_line(line: &str) -> Option<(String, bool)> {
        let unterminated = line.starts_with(':');
        let rest = line.strip_prefix(['|', ':'])?;
        Some((
            rest.strip_prefix(' ').unwrap_or(rest).to_owned(),
            unterminated,
        ))
    }
}

impl Block {
    /// Formats the block as transcript lines, without the empty line that follows it.
    pub fn to_transcript_lines(&self) -> Vec<String> {
        let mut lines = vec![format!("=== {}", self.head)];
        let Some(result) = &self.result else {
            return lines;
        };
        lines.extend(result.stdin.iter().cloned());
        lines.push(format!("exit: {}", result.exit));
        lines.extend(result.http.iter().map(|code| format!("http: {code}")));
        for (name, printed) in [("stdout:", &result.stdout), ("stderr:", &result.stderr)] {
            let mut formatted = printed.to_transcript_lines();
            if self.sorted {
                formatted.sort();
            }
            lines.push(name.to_owned());
            lines.extend(formatted);
        }
        lines
    }

    /// Parses a block from its transcript lines. Returns `None` if it is malformed.
    fn parse_lines(lines: &[&str]) -> Option<Self> {
        let header = lines.first()?.strip_prefix("=== ")?.to_owned();
        if lines.len() == 1 {
            return Some(Self {
                head: header,
                result: None,
                sorted: false,
            });
        }
        let mut result = CommandResult::default();
        let mut section = 0;
        for line in &lines[1..] {
            match *line {
                line if line.starts_with("stdin:") => result.stdin.push(line.to_owned()),
                "stdout:" => section = 1,
                "stderr:" => section = 2,
                line if section == 0 => {
                    if let Some(code) = line.strip_prefix("exit: ") {
                        result.exit = code.parse().ok()?;
                    } else if let Some(code) = line.strip_prefix("http: ") {
                        result.http = Some(code.to_owned());
                    } else {
                        result.stdin.push(line.to_owned());
                    }
                }
                line => {
                    let (text, unterminated) = PrintedText::parse_line(line)?;
                    let to = if section == 1 {
                        &mut result.stdout
                    } else {
                        &mut result.stderr
                    };
                    to.lines.push(text);
                    to.open |= unterminated;
                }
            }
        }
        Some(Self {
            head: header,
            result: Some(result),
            sorted: false,
        })
    }
}

/// Parses a whole transcript.
///
/// # Errors
/// Returns a message that names the first malformed block.
pub fn parse(text: &str) -> Result<Vec<Block>, String> {
    let lines: Vec<&str> = text.lines().collect();
    lines
        .split(|line| line.is_empty())
        .filter(|block| !block.is_empty())
        .map(|block| {
            Block::parse_lines(block)
                .ok_or_else(|| format!("invalid transcript block: {:?}", block[0]))
        })
        .collect()
}

impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.to_transcript_lines()
            .iter()
            .try_for_each(|line| writeln!(f, "{line}"))?;
        writeln!(f)
    }
}

#[cfg(test)]
mod tests {
    use super::{PrintedText, parse};

    #[test]
    fn output_bytes_are_escaped_and_split_into_lines() {
        let formatted = |bytes: &[u8]| PrintedText::from_bytes(bytes).to_transcript_lines();
        assert_eq!(formatted(b""), [""; 0]);
        assert_eq!(formatted(b"a\n\nb\n"), ["| a", "|", "| b"]);
        assert_eq!(formatted(b"a\nb"), ["| a", ": b"]);
        assert_eq!(formatted(b"\x01\x7f\xff\t\n"), ["| <0x01><0x7f><0xff>\t"]);
        assert_eq!(
            formatted("\u{e9}\u{4e2d}\n".as_bytes()),
            ["| \u{e9}\u{4e2d}"]
        );
        assert_eq!(formatted(b"\xe4\xb8\n"), ["| <0xe4><0xb8>"]);
    }

    #[test]
    fn transcript_round_trips_through_parse_and_display() {
        let text = "=== 1 $ etcdctl put k\nstdin:\n| v\n: w\nexit: 0\nstdout:\n| OK\n|\n: x\n\
                    stderr:\n\n=== 2 & W etcdctl watch k\n\n=== 3 $ curl /\nexit: 0\nhttp: 200\n\
                    stdout:\nstderr:\n| e\n\n";
        let blocks = parse(text).expect("the transcript parses");
        assert_eq!(blocks.len(), 3);
        assert_eq!(
            blocks.iter().map(ToString::to_string).collect::<String>(),
            text
        );
    }
}
