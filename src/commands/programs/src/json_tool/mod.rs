//! `python3 -m json.tool`, as in Python 3.11. Unlike jq, it prints 64-bit IDs exactly.

mod parser;

use crate::{Work, lossy_text, strerror};
use parser::{Json, Text};
use units::Arrange;

/// The name under which this program runs. Python itself is not simulated.
pub const JSON_TOOL: &str = "python3 -m json.tool";

const MAX_INDENT: usize = 100;

#[derive(Default)]
struct Args {
    /// The indentation of one level, or `None` to print a single line.
    indent: Option<String>,
    compact: bool,
    sort_keys: bool,
    keep_unicode: bool,
    json_lines: bool,
    /// The input file and the output file.
    paths: Vec<String>,
}

pub(super) fn json_tool(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    Args::parse(args)
        .and_then(|args| args.run(work))
        .unwrap_or_else(|message| {
            work.print_error("python -m json.tool: error", &message);
            2
        })
}

/// Decodes UTF-8, or returns Python's error message.
fn decode(input: &[u8]) -> Result<&str, String> {
    str::from_utf8(input).map_err(|error| {
        let at = error.valid_up_to();
        let (length, reason) = match (error.error_len(), input[at]) {
            (None, _) => (input.len() - at, "unexpected end of data"),
            (Some(length), 0xc2..=0xf4) => (length, "invalid continuation byte"),
            (Some(length), _) => (length, "invalid start byte"),
        };
        let bytes = match length {
            1 => format!("byte {:#x} in position {at}", input[at]),
            _ => format!("bytes in position {at}-{}", at + length - 1),
        };
        format!("'utf-8' codec can't decode {bytes}: {reason}")
    })
}

impl Args {
    fn parse(words: &[Vec<u8>]) -> Result<Self, String> {
        let mut args = Self {
            indent: Some(" ".repeat(4)),
            ..Self::default()
        };
        let (mut words, mut layout) = (words.iter().map(|word| lossy_text(word)), None);
        while let Some(word) = words.next() {
            let value = word.strip_prefix("--indent=").map(str::to_owned);
            let name = if value.is_some() { "--indent" } else { &word };
            if ["--indent", "--tab", "--no-indent", "--compact"].contains(&name)
                && let Some(other) = layout
                    .replace(name.to_owned())
                    .filter(|other| other != name)
            {
                return Err(format!(
                    "argument {name}: not allowed with argument {other}"
                ));
            }
            match name {
                "--sort-keys" => args.sort_keys = true,
                "--no-ensure-ascii" => args.keep_unicode = true,
                "--json-lines" => args.json_lines = true,
                "--tab" => args.indent = Some("\t".to_owned()),
                "--no-indent" => args.indent = None,
                "--compact" => (args.indent, args.compact) = (None, true),
                "--indent" => match value
                    .or_else(|| words.next())
                    .and_then(|value| value.parse().ok())
                {
                    Some(width @ 0..=MAX_INDENT) => args.indent = Some(" ".repeat(width)),
                    _ => return Err(format!("argument --indent: expected 0 to {MAX_INDENT}")),
                },
                _ if args.paths.len() < 2 && (name == "-" || !name.starts_with('-')) => {
                    args.paths.push(word);
                }
                _ => return Err(format!("unrecognized arguments: {word}")),
            }
        }
        Ok(args)
    }

    /// Returns the exit status, or an error about a file argument.
    fn run(&self, work: &mut Work<'_>) -> Result<u8, String> {
        let file_error = |path: &str, error| format!("can't open '{path}': {}", strerror(error));
        let path = self.paths.first().map_or("-", String::as_str);
        let input = work
            .read_file(path.as_bytes())
            .map_err(|error| file_error(path, error))?;
        let mut out = String::new();
        let result = decode(&input).and_then(|text| {
            let documents = if self.json_lines {
                text.split_inclusive('\n').collect()
            } else {
                vec![text]
            };
            for document in documents {
                self.write_value(&parser::parse(document)?, 0, &mut out);
                out.push('\n');
            }
            Ok(())
        });
        if let Some(path) = self.paths.get(1).filter(|_| !out.is_empty()) {
            work.files
                .write(path.as_bytes(), out)
                .map_err(|error| file_error(path, error))?;
        } else {
            work.out.extend(out.bytes());
        }
        if let Err(message) = &result {
            work.err.extend(format!("{message}\n").bytes());
        }
        Ok(result.is_err().into())
    }

    fn write_value(&self, value: &Json, depth: usize, out: &mut String) {
        let (open, close, items): (_, _, Vec<(Option<&Text>, &Json)>) = match value {
            Json::Literal(text) => return out.push_str(text),
            Json::Text(text) => return self.write_string(text, out),
            Json::Array(items) => ('[', ']', items.iter().map(|item| (None, item)).collect()),
            Json::Object(members) => {
                let mut members: Vec<_> = members
                    .iter()
                    .map(|(key, item)| (Some(key), item))
                    .collect();
                if self.sort_keys {
                    members.arrange_by_key(|(key, _)| *key);
                }
                ('{', '}', members)
            }
        };
        let line_break = |depth| {
            self.indent
                .as_ref()
                .map(|indent| format!("\n{}", indent.repeat(depth)))
        };
        out.push(open);
        for (index, (key, item)) in items.iter().enumerate() {
            if index > 0 {
                out.push_str(if self.compact || self.indent.is_some() {
                    ","
                } else {
                    ", "
                });
            }
            out.extend(line_break(depth + 1));
            if let Some(key) = key {
                self.write_string(key, out);
                out.push_str(if self.compact { ":" } else { ": " });
            }
            self.write_value(item, depth + 1, out);
        }
        out.extend(line_break(depth).filter(|_| !items.is_empty()));
        out.push(close);
    }

    fn write_string(&self, text: &[u32], out: &mut String) {
        out.push('"');
        for code in text {
            match char::from_u32(*code) {
                Some(ch @ ('"' | '\\' | '\n' | '\r' | '\t')) => out.extend(ch.escape_default()),
                Some('\x08') => out.push_str("\\b"),
                Some('\x0c') => out.push_str("\\f"),
                Some(ch @ ' '..) if ch <= '~' || self.keep_unicode => out.push(ch),
                Some(ch) => out.extend(
                    ch.encode_utf16(&mut [0; 2])
                        .iter()
                        .map(|unit| format!("\\u{unit:04x}")),
                ),
                None => out.push_str(&format!("\\u{code:04x}")),
            }
        }
        out.push('"');
    }
}
