//! `grep`, which prints the lines that match a pattern.

use std::collections::VecDeque;

use super::{
    InputEvent, ProgramState, StartedProgram,
    cat_head_tail::owned_operands,
    pattern::{Pattern, PatternOptions},
};
use crate::{
    Work, glob, lossy_text,
    options::{self, Options},
    paths::{WalkedPath, last_component, walk_tree},
    strerror,
};
use bytes::Bytes;
use units::Files;

/// The options and state of a running `grep`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Grep {
    pattern: Pattern,
    output_mode: OutputMode,
    /// Whether the lines that do not match are selected (`-v`).
    invert_match: bool,
    /// Whether each output line is prefixed with its file name.
    print_file_names: bool,
    print_line_numbers: bool,
    /// Whether input with NUL bytes is treated as text (`-a`).
    binary_as_text: bool,
    /// Whether errors about unreadable files are suppressed (`-s`).
    pub(super) suppress_errors: bool,
    max_count: usize,
    /// Whether `--` is printed between groups of lines that are not adjacent.
    print_separators: bool,
    /// The number of context lines to print before each selected line (`-B`).
    before_context: usize,
    after_context: usize,

    input_name: String,
    /// The number of the last line read.
    line: usize,
    /// The number of lines selected in the current input.
    selected_count: usize,
    /// The most recent unprinted lines, kept as leading context for the next selected line.
    context_lines: VecDeque<Vec<u8>>,
    /// The number of trailing context lines still to print.
    after_context_left: usize,
    /// The number of the last line printed from the current input.
    last_printed_line: Option<usize>,
    /// Whether any group of lines has been printed.
    printed_any: bool,
    /// Whether the current input contains a NUL byte and is therefore treated as binary.
    has_nul: bool,
    found: bool,
}

/// The kind of output that `grep` prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum OutputMode {
    #[default]
    Lines,
    /// Only the matching parts of each line (`-o`).
    Matches,
    /// The number of selected lines in each file (`-c`).
    Count,
    /// Only file names. `true` lists the files that have a selected line (`-l`), and `false` lists
    /// the files that have none (`-L`).
    FileNames(bool),
    /// No output, only the exit status (`-q`).
    Quiet,
}

const GREP_OPTIONS: &str = "P=perl-regexp E=extended-regexp F=fixed-strings i=ignore-case y= \
                     v=invert-match w=word-regexp x=line-regexp c=count o=only-matching q=quiet \
                     q=silent n=line-number h=no-filename H=with-filename s=no-messages a=text \
                     l=files-with-matches L=files-without-match e:regexp A:after-context \
                     B:before-context C:context m:max-count #= r=recursive \
                     R=dereference-recursive f:file ~:include ^:exclude %:exclude-dir \
                     | .?color .?colour .=line-buffered G=basic-regexp";

pub(crate) fn start_grep(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    const USAGE: &str = "Usage: grep [OPTION]... PATTERNS [FILE]...\n";
    let before = work.err.len();
    let Some(mut options) = options::parse_options(work, "grep", GREP_OPTIONS, args) else {
        // Unlike other utilities, grep prints its usage between the error and the `--help` hint.
        let first = work.err[before..].iter().position(|byte| *byte == b'\n');
        let at = before + first.map_or(0, |at| at + 1);
        drop(work.err.splice(at..at, USAGE.bytes()));
        return None;
    };
    let mut pattern_files = Vec::new();
    for path in options.values(b'f') {
        match work.files.read(path) {
            Ok(text) => pattern_files.push(text),
            Err(error) => {
                work.print_error(
                    "grep",
                    &format!("{}: {}", lossy_text(path), strerror(error)),
                );
                return None;
            }
        }
    }
    if !options.has_any("ef") {
        if options.operands.is_empty() {
            let text = format!("{USAGE}Try 'grep --help' for more information.\n");
            work.err.extend_from_slice(text.as_bytes());
            return None;
        }
        let pattern = options.operands.remove(0);
        options.given.push((b'e', pattern));
    }
    let mut warnings = Vec::new();
    let result = build_grep(&options, &pattern_files, &mut warnings);
    for operator in warnings {
        work.print_error(
            "grep",
            &format!("warning: {operator} at start of expression"),
        );
    }
    match result {
        Ok(mut grep) if options.has_any("rR") => {
            let (paths, needs_names) = collect_recursive_inputs(work.files, &options);
            grep.print_file_names |= needs_names && !options.has_any("h");
            if paths.is_empty() {
                // With no files to search, report no match instead of reading standard input.
                grep.output_mode = OutputMode::Quiet;
                return Some((
                    ProgramState::Grep(Box::new(grep)),
                    vec![b"/dev/null".to_vec()],
                ));
            }
            Some((ProgramState::Grep(Box::new(grep)), paths))
        }
        Ok(grep) => Some((ProgramState::Grep(Box::new(grep)), owned_operands(&options))),
        Err(text) => {
            work.print_error("grep", &text);
            None
        }
    }
}

pub(crate) fn egrep(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    start_grep(work, &[&[b"-E".to_vec()], args].concat())
}

pub(crate) fn fgrep(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    start_grep(work, &[&[b"-F".to_vec()], args].concat())
}

/// Returns the files that `grep -r` searches, and whether to print file names by default. File
/// names are printed if an operand is a directory or there are several operands.
fn collect_recursive_inputs(files: &Files, options: &Options<'_>) -> (Vec<Vec<u8>>, bool) {
    let globs = |letter: u8| options.values(letter);
    let is_included = |entry: &WalkedPath| {
        let name = last_component(&entry.path);
        let included =
            globs(b'~').count() == 0 || globs(b'~').any(|bytes| glob::matches_glob(bytes, name));
        let excluded = globs(b'^').any(|bytes| glob::matches_glob(bytes, name));
        let directories = entry.path.split(|byte| *byte == b'/').rev().skip(1);
        let mut directories = directories.take(entry.depth.saturating_sub(1));
        let in_excluded_directory = directories
            .any(|directory| globs(b'%').any(|bytes| glob::matches_glob(bytes, directory)));
        included && !excluded && !in_excluded_directory
    };
    let here = [&b"."[..]];
    let operands = if options.operands.is_empty() {
        &here
    } else {
        options.operands.as_slice()
    };
    let (mut paths, mut needs_names) = (Vec::new(), options.operands.len() > 1);
    for operand in operands {
        if !files.is_dir(operand) {
            paths.push(operand.to_vec());
            continue;
        }
        needs_names = true;
        let entries = walk_tree(files, operand).into_iter();
        let found = entries
            .filter(|entry| !entry.is_directory && is_included(entry))
            .map(|entry| entry.path);
        // Without operands, paths are printed without the leading `./`.
        let strip_dot = |path: Vec<u8>| match path.strip_prefix(b"./") {
            Some(rest) if options.operands.is_empty() => rest.to_vec(),
            _ => path,
        };
        paths.extend(found.map(strip_dot));
    }
    (paths, needs_names)
}

fn build_grep(
    options: &Options<'_>,
    pattern_files: &[Bytes],
    warnings: &mut Vec<&'static str>,
) -> Result<Grep, String> {
    let pattern_files = pattern_files.iter().filter(|bytes| !bytes.is_empty());
    let pattern_files = pattern_files
        .map(|pattern_files| pattern_files.strip_suffix(b"\n").unwrap_or(pattern_files));
    let patterns = options.values(b'e').chain(pattern_files);
    let patterns = patterns.flat_map(|text| text.split(|byte| *byte == b'\n'));
    let mode = options.last_of("EFGP");
    let style = PatternOptions {
        extended: mode == Some(b'E'),
        perl: mode == Some(b'P'),
        fixed: mode == Some(b'F'),
        ignore_case: options.has_any("iy"),
        whole_words: options.has_any("w"),
        whole_lines: options.has_any("x"),
    };
    let pattern = Pattern::new(&patterns.collect::<Vec<_>>(), style, warnings)?;
    let number = |letter| {
        let value = options.value(letter)?;
        let digits = lossy_text(value);
        let is_numeric = !value.is_empty() && value.iter().all(u8::is_ascii_digit);
        Some(
            is_numeric
                .then(|| digits.parse().unwrap_or(usize::MAX))
                .ok_or(digits),
        )
    };
    let context = |letters: [u8; 2]| match letters.into_iter().find_map(number) {
        Some(Err(text)) => Err(format!("{text}: invalid context length argument")),
        Some(Ok(lines)) => Ok(Some(lines)),
        None => Ok(None),
    };
    let both = context(*b"C#")?;
    let around = [context(*b"BB")?.or(both), context(*b"AA")?.or(both)];
    let max_count = number(b'm').transpose().map_err(|_| "invalid max count")?;
    let names = |letter: &str| options.has_any(letter);
    let show = match () {
        () if options.has_any("q") || max_count == Some(0) => OutputMode::Quiet,
        () if names("lL") => OutputMode::FileNames(names("l")),
        () if options.has_any("c") => OutputMode::Count,
        () if options.has_any("o") => OutputMode::Matches,
        () => OutputMode::Lines,
    };
    Ok(Grep {
        pattern,
        output_mode: show,
        invert_match: options.has_any("v"),
        print_file_names: options
            .last_of("hH")
            .map_or(options.operands.len() > 1, |byte| byte == b'H'),
        print_line_numbers: options.has_any("n"),
        binary_as_text: options.has_any("a"),
        suppress_errors: options.has_any("s"),
        max_count: max_count.unwrap_or(usize::MAX),
        print_separators: around != [None; 2],
        before_context: around[0].unwrap_or(0),
        after_context: around[1].unwrap_or(0),
        ..Grep::default()
    })
}

impl Grep {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        match event {
            InputEvent::Begin(name) => {
                self.input_name = if name == b"-" {
                    "(standard input)".to_owned()
                } else {
                    lossy_text(name)
                };
                (
                    self.line,
                    self.selected_count,
                    self.after_context_left,
                    self.last_printed_line,
                ) = (0, 0, 0, None);
                self.has_nul = false;
                self.context_lines.clear();
                self.max_count > 0
            }
            InputEvent::Text(text) => {
                self.has_nul |= !self.binary_as_text && text.contains(&0);
                let mut lines = text.split_inclusive(|byte| *byte == b'\n');
                lines.all(|line| self.line(work, line.strip_suffix(b"\n").unwrap_or(line)))
            }
            InputEvent::End => {
                self.print_file_match_count_or_name(work);
                !(self.output_mode == OutputMode::Quiet && self.found)
            }
        }
    }

    /// Processes one input line. Returns `false` if the rest of this input can be skipped.
    fn line(&mut self, work: &mut Work<'_>, line: &[u8]) -> bool {
        self.line += 1;
        if self.selected_count == self.max_count {
            return self.handle_context_line(work, line);
        }
        self.pattern.check_step_limit(line, work);
        if self.pattern.find(line, 0).is_some() == self.invert_match {
            return self.handle_context_line(work, line);
        }
        self.selected_count += 1;
        self.found |= !matches!(self.output_mode, OutputMode::FileNames(false));
        match self.output_mode {
            OutputMode::Quiet | OutputMode::FileNames(_) => return false,
            OutputMode::Count => {}
            OutputMode::Lines | OutputMode::Matches if self.has_nul => {
                let text = format!("{}: binary file matches", self.input_name);
                work.print_error("grep", &text);
                return false;
            }
            OutputMode::Lines | OutputMode::Matches => {
                let context_lines = std::mem::take(&mut self.context_lines);
                let first = self.line - context_lines.len();
                self.print_group_separator(work, first);
                for (index, line) in context_lines.iter().enumerate() {
                    self.print_line(work, b'-', first + index, line);
                }
                self.print_line(work, b':', self.line, line);
                self.after_context_left = self.after_context;
            }
        }
        self.selected_count < self.max_count || self.after_context_left > 0
    }

    /// Prints an unselected line as trailing context, or saves it as leading context. Returns
    /// `false` if the rest of this input can be skipped.
    fn handle_context_line(&mut self, work: &mut Work<'_>, line: &[u8]) -> bool {
        if self.after_context_left > 0 {
            self.after_context_left -= 1;
            self.print_line(work, b'-', self.line, line);
        } else if self.before_context > 0 {
            if self.context_lines.len() == self.before_context {
                self.context_lines.pop_front();
            }
            self.context_lines.push_back(line.to_vec());
        }
        self.selected_count < self.max_count || self.after_context_left > 0
    }

    /// Prints `--` before the group that starts at line `next`, if context is enabled and the group
    /// is not adjacent to the previous one.
    fn print_group_separator(&mut self, work: &mut Work<'_>, next: usize) {
        let apart = self.last_printed_line.is_none_or(|last| last + 1 < next);
        if self.printed_any && apart && self.print_separators {
            work.out.extend_from_slice(b"--\n");
        }
        self.printed_any = true;
    }

    fn print_matches(&self, work: &mut Work<'_>, line: &[u8]) {
        let mut from = 0;
        while let Some((start, end)) = self.pattern.find_match(line, from) {
            if start < end {
                self.print_file_name_and_line_number(work, b':', self.line);
                work.out.extend_from_slice(&line[start..end]);
                work.out.push(b'\n');
            }
            from = end.max(start + 1);
            if from > line.len() {
                break;
            }
        }
    }

    fn print_line(&mut self, work: &mut Work<'_>, separator: u8, number: usize, line: &[u8]) {
        self.last_printed_line = Some(number);
        if self.output_mode == OutputMode::Matches {
            if separator == b':' && !self.invert_match {
                self.print_matches(work, line);
            }
            return;
        }
        self.print_file_name_and_line_number(work, separator, number);
        work.out.extend_from_slice(line);
        work.out.push(b'\n');
    }

    fn print_file_name_and_line_number(&self, work: &mut Work<'_>, separator: u8, number: usize) {
        if self.print_file_names {
            work.out.extend_from_slice(self.input_name.as_bytes());
            work.out.push(separator);
        }
        if self.print_line_numbers {
            work.out.extend_from_slice(number.to_string().as_bytes());
            work.out.push(separator);
        }
    }

    fn print_file_match_count_or_name(&mut self, work: &mut Work<'_>) {
        match self.output_mode {
            OutputMode::Count => {
                let name = if self.print_file_names {
                    format!("{}:", self.input_name)
                } else {
                    String::new()
                };
                work.out
                    .extend_from_slice(format!("{name}{}\n", self.selected_count).as_bytes());
            }
            OutputMode::FileNames(with) if (self.selected_count > 0) == with => {
                self.found = true;
                work.out
                    .extend_from_slice(format!("{}\n", self.input_name).as_bytes());
            }
            _ => {}
        }
    }

    /// Returns the exit status: 0 if a line was selected, 1 if none was, and 2 after an error. With
    /// `-q`, a selected line takes precedence over an error.
    pub(super) const fn exit_status(&self, error_status: u8) -> u8 {
        match (self.found, error_status) {
            (true, _) if matches!(self.output_mode, OutputMode::Quiet) => 0,
            (found, 0) => !found as u8,
            (_, error_status) => error_status,
        }
    }
}
