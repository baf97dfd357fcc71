//! Executes sed commands: address matching, substitution with case conversion, and the commands
//! that do not jump.

use super::{Address, Command, CycleEnd, Sed};
use crate::{
    Work,
    text::regex::{Groups, Regex},
};

/// A parsed `s/REGEX/REPLACEMENT/FLAGS` command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Substitution {
    /// The regex to search for, or `None` to reuse the last regex.
    pub(super) regex: Option<Regex>,
    pub(super) replacement: Vec<ReplacementPart>,
    /// The number of the first match to replace, counted from 1.
    pub(super) nth: usize,
    pub(super) global: bool,
    pub(super) print_count: usize,
    pub(super) file: Option<Vec<u8>>,
}

/// A piece of the replacement text of an `s` command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ReplacementPart {
    Text(Vec<u8>),
    /// A reference to a capture group. `&` is group 0.
    Group(usize),
    /// A case conversion escape: `\U`, `\L`, `\u`, `\l` or `\E`.
    Case(u8),
}

/// The case conversion in effect while a replacement is written.
#[derive(Default)]
struct CaseConversion {
    /// `U` or `L` while a `\U` or `\L` is in effect, and 0 otherwise.
    mode: u8,
    /// `u` or `l` if only the next character is to be converted, and 0 otherwise.
    next_char_mode: u8,
}

impl CaseConversion {
    fn apply_escape(&mut self, letter: u8) {
        match letter {
            b'u' | b'l' => self.next_char_mode = letter,
            b'E' => *self = Self::default(),
            // `\U` and `\L` cancel a pending `\u` or `\l`, so `\l\U` gives only uppercase.
            _ => {
                *self = Self {
                    mode: letter,
                    next_char_mode: 0,
                }
            }
        }
    }

    fn append_converted(&mut self, text: &[u8], output: &mut Vec<u8>) {
        if self.mode == 0 && self.next_char_mode == 0 {
            output.extend_from_slice(text);
            return;
        }
        for ch in String::from_utf8_lossy(text).chars() {
            let case = if self.next_char_mode == 0 {
                self.mode
            } else {
                self.next_char_mode
            };
            self.next_char_mode = 0;
            let text: String = match case {
                b'U' | b'u' => ch.to_uppercase().collect(),
                b'L' | b'l' => ch.to_lowercase().collect(),
                _ => ch.into(),
            };
            output.extend_from_slice(text.as_bytes());
        }
    }
}

impl Substitution {
    /// Returns `line` with the selected matches replaced, or `None` if nothing was replaced.
    fn apply(&self, regex: &Regex, line: &[u8]) -> Option<Vec<u8>> {
        let (mut output, mut at, mut copied) = (Vec::new(), 0, 0);
        let (mut match_count, mut replaced) = (0, false);
        let uses_groups = self
            .replacement
            .iter()
            .any(|part| matches!(part, ReplacementPart::Group(1..)));
        while let Some((start, end)) = regex.find(line, at) {
            // An empty match right after another match does not count.
            let counts = end > start || start != copied || match_count == 0;
            match_count += usize::from(counts);
            if counts && match_count >= self.nth {
                output.extend_from_slice(&line[copied..start]);
                let groups = if uses_groups {
                    regex.capture_groups(line, (start, end))
                } else {
                    vec![Some(start..end)]
                };
                self.append_replacement(line, &groups, &mut output);
                replaced = true;
                copied = end;
                if !self.global {
                    break;
                }
            } else if counts {
                // This match is not replaced, but it still hides an empty match right after it.
                output.extend_from_slice(&line[copied..end]);
                copied = end;
            }
            at = end.max(start + usize::from(end == start));
            if at > line.len() {
                break;
            }
        }
        output.extend_from_slice(&line[copied..]);
        replaced.then_some(output)
    }

    fn append_replacement(&self, line: &[u8], groups: &Groups, output: &mut Vec<u8>) {
        let mut cases = CaseConversion::default();
        for part in &self.replacement {
            match part {
                ReplacementPart::Text(text) => cases.append_converted(text, output),
                ReplacementPart::Case(ch) => cases.apply_escape(*ch),
                ReplacementPart::Group(group) => {
                    if let Some(Some(range)) = groups.get(*group) {
                        cases.append_converted(&line[range.clone()], output);
                    }
                }
            }
        }
    }
}

impl Sed {
    /// Returns `regex` and records it as the last one used. If `regex` is `None`, returns the last
    /// one used.
    fn resolve_regex(&mut self, regex: Option<&Regex>) -> Option<Regex> {
        if let Some(regex) = regex {
            self.last_regex = Some(regex.clone());
        }
        self.last_regex.clone()
    }

    fn address_matches(&mut self, address: &Address, is_last_line: bool) -> bool {
        match address {
            Address::Line(line) => *line == self.line_number,
            Address::Step(first, 0) => *first == self.line_number,
            Address::Step(first, step) => {
                self.line_number >= *first && (self.line_number - first).is_multiple_of(*step)
            }
            Address::Last => is_last_line,
            Address::Regex(regex) => {
                let is_match = regex.find(&self.pattern_space, 0).is_some();
                // Skip the clone unless the script has an empty regex that could refer to this one.
                if self.uses_last_regex {
                    self.last_regex = Some(regex.clone());
                }
                is_match
            }
            Address::LastRegex => {
                let regex = self.resolve_regex(None);
                regex.is_some_and(|regex| regex.find(&self.pattern_space, 0).is_some())
            }
            Address::RelativeLine(_) | Address::Multiple(_) => false,
        }
    }

    /// Returns whether a command's addresses select the current line. For an address range such as
    /// `2,/x/`, also records whether the range is active.
    pub(super) fn command_applies(
        &mut self,
        command: &Command,
        command_index: usize,
        is_last_line: bool,
    ) -> bool {
        let Some(from) = &command.from else {
            return !command.negated;
        };
        let Some(to) = &command.to else {
            return self.address_matches(from, is_last_line) != command.negated;
        };
        let line = self.line_number;
        let is_match = match self.ranges[command_index] {
            // The range's last line has already passed.
            Some(Some(end)) if line > end => {
                self.ranges[command_index] = None;
                matches!(from, Address::Regex(_) | Address::LastRegex)
                    && self.try_start_address_range(from, to, command_index, is_last_line)
            }
            Some(Some(end)) => {
                if line == end {
                    self.ranges[command_index] = None;
                }
                true
            }
            Some(None) => {
                if self.address_matches(to, is_last_line) {
                    self.ranges[command_index] = None;
                }
                true
            }
            None if *from == Address::Line(0) => {
                // A `0,/x/` range can end on the first line.
                let begins = line == 1;
                if begins && !self.address_matches(to, is_last_line) {
                    self.ranges[command_index] = Some(None);
                }
                begins
            }
            None => self.try_start_address_range(from, to, command_index, is_last_line),
        };
        is_match != command.negated
    }

    fn try_start_address_range(
        &mut self,
        from: &Address,
        to: &Address,
        command_index: usize,
        is_last_line: bool,
    ) -> bool {
        let begins = self.address_matches(from, is_last_line);
        if begins {
            let line = self.line_number;
            let end = match to {
                Address::Line(end) => Some(*end),
                Address::RelativeLine(count) => Some(line + count),
                Address::Multiple(0) => Some(line),
                Address::Multiple(step) => Some(line.div_ceil(*step) * step),
                Address::Last if is_last_line => Some(line),
                _ => None,
            };
            self.ranges[command_index] = match end {
                Some(end) if end <= line => None,
                end => Some(end),
            };
        }
        begins
    }

    /// Runs `s`. Does nothing if its regex is empty and no regex has been used yet.
    pub(super) fn substitute(&mut self, work: &mut Work<'_>, substitution: &Substitution) {
        let Some(regex) = self.resolve_regex(substitution.regex.as_ref()) else {
            return;
        };
        regex.check_step_limit(&self.pattern_space, work);
        if let Some(output) = substitution.apply(&regex, &self.pattern_space) {
            (self.pattern_space, self.substituted) = (output, true);
            for _ in 0..substitution.print_count {
                self.print_pattern_space(work);
            }
            if let Some(path) = &substitution.file {
                self.write_pattern_space_to(work, path);
            }
        }
    }

    /// Runs `y`, which replaces the first character of each pair with the second.
    pub(super) fn transliterate(&mut self, pairs: &[(char, char)]) {
        let line = String::from_utf8_lossy(&self.pattern_space);
        let translate = |ch: char| {
            let pair = pairs.iter().find(|(from, _)| *from == ch);
            pair.map_or(ch, |(_, to)| *to)
        };
        self.pattern_space = line.chars().map(translate).collect::<String>().into_bytes();
    }

    /// Runs `R`, which queues the next unread line of a file for output.
    pub(super) fn queue_line_from_file(&mut self, work: &mut Work<'_>, path: &[u8]) {
        let text = work.files.read(path).unwrap_or_default();
        let at = self.lines_read.entry(path.to_vec()).or_default();
        let mut lines = text.split_inclusive(|byte| *byte == b'\n').skip(*at);
        if let Some(line) = lines.next() {
            *at += 1;
            self.append_queue
                .extend_from_slice(line.strip_suffix(b"\n").unwrap_or(line));
            self.append_queue.push(b'\n');
        }
    }

    fn print_pattern_space(&mut self, work: &mut Work<'_>) {
        let text = [&self.pattern_space[..], &[self.end]].concat();
        self.write_output(work, &text);
    }

    pub(super) fn write_pattern_space_to(&mut self, work: &mut Work<'_>, path: &[u8]) {
        let text = [&self.pattern_space[..], &[self.end]].concat();
        match path {
            b"/dev/stdout" => self.write_output(work, &text),
            b"/dev/stderr" => work.err.extend_from_slice(&text),
            _ => self
                .output_files
                .entry(path.to_vec())
                .or_default()
                .extend(text),
        }
    }

    /// Runs a command that has no argument, other than `n` or `N`. Returns `Some` if the command
    /// ends the cycle.
    pub(super) fn run_simple_command(
        &mut self,
        work: &mut Work<'_>,
        letter: u8,
    ) -> Option<CycleEnd> {
        let newline = self.pattern_space.iter().position(|byte| *byte == self.end);
        match letter {
            b'd' => return Some(CycleEnd::Delete),
            b'D' => {
                let Some(at) = newline else {
                    return Some(CycleEnd::Delete);
                };
                self.pattern_space.drain(..=at);
                return Some(CycleEnd::Restart);
            }
            b'p' => self.print_pattern_space(work),
            b'P' => {
                let first = &self.pattern_space[..newline.unwrap_or(self.pattern_space.len())];
                let text = [first, &[self.end]].concat();
                self.write_output(work, &text);
            }
            b'h' => self.hold_space = self.pattern_space.clone(),
            b'H' => {
                self.hold_space.push(self.end);
                self.hold_space.extend_from_slice(&self.pattern_space);
            }
            b'g' => self.pattern_space = self.hold_space.clone(),
            b'G' => {
                self.pattern_space.push(self.end);
                self.pattern_space.extend_from_slice(&self.hold_space);
            }
            b'x' => std::mem::swap(&mut self.pattern_space, &mut self.hold_space),
            b'z' => self.pattern_space.clear(),
            b'=' => {
                let text = format!("{}\n", self.line_number);
                self.write_output(work, text.as_bytes());
            }
            b'F' => {
                let name = if self.path.is_empty() {
                    b"-"
                } else {
                    &self.path[..]
                };
                let text = [name, b"\n"].concat();
                self.write_output(work, &text);
            }
            b'l' => {
                let text = escape_and_wrap_line(&self.pattern_space, 70);
                self.write_output(work, &text);
            }
            _ => {}
        }
        None
    }
}

/// Formats a line for the `l` command: escapes non-printing bytes, wraps at `width` and ends with
/// `$`.
fn escape_and_wrap_line(line: &[u8], width: usize) -> Vec<u8> {
    let (mut text, mut column) = (Vec::new(), 0);
    for byte in line {
        let part = match byte {
            b'\\' => "\\\\".to_owned(),
            7 => "\\a".to_owned(),
            8 => "\\b".to_owned(),
            12 => "\\f".to_owned(),
            b'\n' => "\\n".to_owned(),
            b'\r' => "\\r".to_owned(),
            b'\t' => "\\t".to_owned(),
            11 => "\\v".to_owned(),
            b' '..=b'~' => char::from(*byte).to_string(),
            _ => format!("\\{byte:03o}"),
        };
        if column + part.len() >= width {
            text.extend_from_slice(b"\\\n");
            column = 0;
        }
        column += part.len();
        text.extend_from_slice(part.as_bytes());
    }
    text.extend_from_slice(b"$\n");
    text
}
