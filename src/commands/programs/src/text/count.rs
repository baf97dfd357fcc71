//! `wc`, which counts lines, words and bytes, and `uniq`, which collapses repeated lines.

use super::{InputEvent, ProgramState, StartedProgram, cat_head_tail::owned_operands};
use crate::{Work, lossy_text, options};

/// The state of a running `wc [-lwcmL]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Wc {
    /// Whether each of the five counts is printed, in the order of `COUNT_OPTIONS`.
    enabled_counts: [bool; 5],
    /// The minimum width of each printed count.
    min_width: usize,
    /// The number of file operands. If it is 0, no name is printed after the counts.
    operand_count: usize,
    name: Vec<u8>,
    counts: [usize; 5],
    total: [usize; 5],
    /// The display width of the current line so far.
    line_width: usize,
    in_word: bool,
}

/// The option for each count, in output order: lines, words, characters, bytes and maximum line
/// length.
const COUNT_OPTIONS: [&str; 5] = ["l", "w", "m", "c", "L"];

pub(crate) fn wc(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let table = "l=lines w=words m=chars c=bytes L=max-line-length";
    let options = options::parse_options(work, "wc", table, args)?;
    let columns = if options.given.is_empty() {
        [true, true, false, true, false]
    } else {
        COUNT_OPTIONS.map(|letter| options.has_any(letter))
    };
    let enabled = columns.iter().filter(|column| **column).count();
    let mut wc = Wc {
        enabled_counts: columns,
        min_width: 1,
        operand_count: options.operands.len(),
        ..Wc::default()
    };
    // The total file size determines the column width. The size of a pipe is unknown, so it gets at
    // least 7 digits.
    if enabled > 1 || wc.operand_count > 1 {
        let size = |path: &&[u8]| work.files.read(path).map_or(0, |bytes| bytes.len());
        let total: usize = options.operands.iter().map(size).sum();
        let total = total + work.input_size.unwrap_or(0);
        let reads_stdin =
            wc.operand_count == 0 || options.operands.iter().any(|operand| *operand == b"-");
        let piped = reads_stdin && work.input_size.is_none();
        let has_directory = options.operands.iter().any(|path| work.files.is_dir(path));
        let min_width = if piped || has_directory { 7 } else { 1 };
        wc.min_width = total.to_string().len().max(min_width);
    }
    Some((ProgramState::Wc(wc), owned_operands(&options)))
}

impl Wc {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        match event {
            InputEvent::Begin(name) => {
                self.name = name.to_vec();
                self.counts = [0; 5];
                (self.line_width, self.in_word) = (0, false);
            }
            InputEvent::Text(text) => self.add_to_counts(text),
            InputEvent::End => {
                self.counts[4] = self.counts[4].max(self.line_width);
                self.counts[1] += usize::from(self.in_word);
                for (total, count) in self.total.iter_mut().zip(self.counts).take(4) {
                    *total += count;
                }
                self.total[4] = self.total[4].max(self.counts[4]);
                let name = if self.operand_count == 0 {
                    Vec::new()
                } else {
                    self.name.clone()
                };
                self.print_counts(work, self.counts, &name);
            }
        }
        true
    }

    fn add_to_counts(&mut self, text: &[u8]) {
        self.counts[2] += text.len();
        self.counts[3] += text.len();
        for byte in text {
            let ends_word = match byte {
                b'\n' | b'\r' | 12 => {
                    self.counts[0] += usize::from(*byte == b'\n');
                    self.counts[4] = self.counts[4].max(self.line_width);
                    self.line_width = 0;
                    true
                }
                b'\t' => {
                    self.line_width = (self.line_width / 8 + 1) * 8;
                    true
                }
                b' ' => {
                    self.line_width += 1;
                    true
                }
                11 => true,
                // Bytes that are not printable in the C locale neither start nor end a word.
                b'!'..=b'~' => {
                    self.line_width += 1;
                    self.in_word = true;
                    false
                }
                _ => false,
            };
            if ends_word {
                self.counts[1] += usize::from(std::mem::take(&mut self.in_word));
            }
        }
    }

    fn print_counts(&self, work: &mut Work<'_>, counts: [usize; 5], name: &[u8]) {
        let enabled = counts
            .iter()
            .zip(self.enabled_counts)
            .filter(|(_, enabled)| *enabled);
        let numbers = enabled.map(|(count, _)| format!("{count:width$}", width = self.min_width));
        let mut line = numbers.collect::<Vec<_>>().join(" ");
        if !name.is_empty() {
            line = format!("{line} {}", lossy_text(name));
        }
        work.out.extend_from_slice(line.as_bytes());
        work.out.push(b'\n');
    }

    /// Prints the `total` line if more than one file was given.
    pub(super) fn total(&self, work: &mut Work<'_>) {
        if self.operand_count > 1 {
            self.print_counts(work, self.total, b"total");
        }
    }
}

/// The state of a running `uniq [-cdiu]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Uniq {
    print_counts: bool,
    only_repeated: bool,
    only_unique: bool,
    ignore_case: bool,
    /// The output file, or `None` for standard output.
    output_path: Option<Vec<u8>>,
    file_output: Vec<u8>,
    /// The most recent line, which is printed once its run of duplicates ends.
    previous_line: Vec<u8>,
    repeat_count: usize,
}

pub(crate) fn uniq(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let table = "c=count d=repeated i=ignore-case u=unique";
    let options = options::parse_options(work, "uniq", table, args)?;
    let mut paths = owned_operands(&options);
    if paths.len() > 2 {
        work.print_usage_error(
            "uniq",
            &format!("extra operand ‘{}’", lossy_text(&paths[2])),
        );
        return None;
    }
    let output_path = (paths.len() == 2).then(|| paths.pop()).flatten();
    let uniq = Uniq {
        print_counts: options.has_any("c"),
        only_repeated: options.has_any("d"),
        only_unique: options.has_any("u"),
        ignore_case: options.has_any("i"),
        output_path: output_path.filter(|bytes| bytes != b"-"),
        ..Uniq::default()
    };
    Some((ProgramState::Uniq(uniq), paths))
}

impl Uniq {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        if let InputEvent::Text(text) = event {
            for line in text.split_inclusive(|byte| *byte == b'\n') {
                let line = line.strip_suffix(b"\n").unwrap_or(line);
                let same = if self.ignore_case {
                    line.eq_ignore_ascii_case(&self.previous_line)
                } else {
                    line == self.previous_line
                };
                if self.repeat_count > 0 && same {
                    self.repeat_count += 1;
                } else {
                    self.print_previous_line(work);
                    self.previous_line = line.to_vec();
                    self.repeat_count = 1;
                }
            }
        }
        true
    }

    /// Prints the most recent line, unless `-d` or `-u` filters it out.
    fn print_previous_line(&mut self, work: &mut Work<'_>) {
        let hidden = (self.only_repeated && self.repeat_count < 2)
            || (self.only_unique && self.repeat_count > 1);
        if self.repeat_count == 0 || hidden {
            return;
        }
        let out = if self.output_path.is_some() {
            &mut self.file_output
        } else {
            &mut work.out
        };
        if self.print_counts {
            out.extend_from_slice(format!("{:7} ", self.repeat_count).as_bytes());
        }
        out.extend_from_slice(&self.previous_line);
        out.push(b'\n');
    }

    /// Returns the exit status.
    pub(super) fn finish(&mut self, work: &mut Work<'_>) -> u8 {
        self.print_previous_line(work);
        if let Some(path) = &self.output_path
            && let Err(error) = work
                .files
                .write(path, std::mem::take(&mut self.file_output))
        {
            let why = crate::strerror(error);
            work.print_error("uniq", &format!("{}: {why}", lossy_text(path)));
            return 1;
        }
        0
    }
}
