//! `sed`, the stream editor, as in GNU sed 4.9.

mod execute;
mod parser;
mod substitute;
#[cfg(test)]
mod tests;

use std::{collections::BTreeMap, sync::Arc};

use super::{
    InputEvent, ProgramState, StartedProgram, cat_head_tail::owned_operands, regex::Regex,
};
use crate::{Work, lossy_text, options, strerror};
use execute::Substitution;

/// The step limit for one input line, which stops infinite loops. Each command costs one step, and
/// `s` and `y` cost more on long lines.
const STEPS_MAX: usize = 2_000_000;

/// The maximum combined size of the pattern space and the hold space.
const BUFFER_BYTES_MAX: usize = 32 << 20;

#[derive(Clone, Debug, PartialEq, Eq)]
enum Address {
    Line(usize),
    /// `FIRST~STEP`: every `STEP`th line, starting at line `FIRST`.
    Step(usize, usize),
    Last,
    Regex(Regex),
    /// The empty regex `//`, which reuses the most recently used regex.
    LastRegex,
    /// `+N`: ends a range `N` lines after its start.
    RelativeLine(usize),
    Multiple(usize),
}

/// The operation of a sed command, without its addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Action {
    Substitute(Box<Substitution>),
    Transliterate(Vec<(char, char)>),
    /// An `i`, `a` or `c` command: its letter and its text.
    Text(u8, Vec<u8>),
    /// A `{` block, with the number of commands to skip if its address does not match.
    Block(usize),
    /// A `b`, `t` or `T` command: its letter, its label, and the index of the target command
    /// once labels are resolved.
    Jump(u8, Vec<u8>, usize),
    /// An `r`, `R` or `w` command: its letter and its file path.
    File(u8, Vec<u8>),
    /// A `q` or `Q` command: its letter and the exit status.
    Quit(u8, u8),
    /// Any other command, identified by its letter.
    Simple(u8),
    NoOp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Command {
    from: Option<Address>,
    to: Option<Address>,
    negated: bool,
    action: Action,
}

/// The state of a command's address range: `None` if inactive, `Some(Some(n))` if it ends at line
/// `n`, and `Some(None)` if it ends when its second address matches.
type RangeState = Option<Option<usize>>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sed {
    commands: Arc<Vec<Command>>,
    ranges: Vec<RangeState>,
    quiet: bool,
    /// Whether each file has its own line numbers and its own last line (`-s` or `-i`).
    separate: bool,
    /// Whether files are edited in place (`-i`).
    in_place: bool,
    /// The suffix of the backup file for `-i`. No backup is made if it is empty.
    backup_suffix: Vec<u8>,
    path: Vec<u8>,
    in_place_output: Vec<u8>,
    /// The line terminator: a newline, or NUL with `-z`.
    end: u8,
    line_number: usize,
    /// The input lines that have not been processed yet, newest first. The newest line may be held
    /// here until sed knows whether more input follows.
    pending_lines: Vec<Vec<u8>>,
    /// The start of an input line whose terminator has not arrived yet.
    partial_line: Vec<u8>,
    /// The pattern space: the text being edited, without its line terminator.
    pattern_space: Vec<u8>,
    had_terminator: bool,
    hold_space: Vec<u8>,
    resume_at: Option<usize>,
    /// Whether a substitution has succeeded since the last line was read or the last `t` or `T`
    /// ran.
    substituted: bool,
    last_regex: Option<Regex>,
    /// Whether the script contains an empty regex, which refers to the last regex used.
    uses_last_regex: bool,
    /// Whether no more input follows the pending lines.
    at_end_of_input: bool,
    /// Whether the script uses `$`, `n` or `N`, and so must know whether a line is the last.
    needs_lookahead: bool,
    /// The text that `a`, `r` and `R` have queued for output after the current line.
    append_queue: Vec<u8>,
    /// The output of `w` commands, by path. It is written to the files when sed finishes.
    output_files: BTreeMap<Vec<u8>, Vec<u8>>,
    lines_read: BTreeMap<Vec<u8>, usize>,
    finished: bool,
    pub(super) status: u8,
}

/// Returns the sed script fragments given with `-e` and `-f`. Without those options, removes the
/// first operand from `paths` and returns it as the script. On failure, prints an error and returns
/// `None`.
fn collect_script(
    work: &mut Work<'_>,
    options: &options::Options<'_>,
    paths: &mut Vec<Vec<u8>>,
) -> Option<Vec<Vec<u8>>> {
    let mut script: Vec<Vec<u8>> = Vec::new();
    for (letter, value) in &options.given {
        match letter {
            b'e' => script.push(value.to_vec()),
            b'f' => match work.files.read(value) {
                Ok(text) => script.push(text.strip_suffix(b"\n").unwrap_or(&text).to_vec()),
                Err(error) => {
                    let text = format!(
                        "couldn't open file {}: {}",
                        lossy_text(value),
                        strerror(error)
                    );
                    work.print_error("sed", &text);
                    return None;
                }
            },
            _ => {}
        }
    }
    if script.is_empty() {
        if paths.is_empty() {
            work.print_usage_error("sed", "no script specified");
            return None;
        }
        script.push(paths.remove(0));
    }
    Some(script)
}

pub(super) fn start_sed(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let table = "n=quiet E=regexp-extended r=regexp-extended e:expression f:file i*in-place \
                 s=separate z=null-data | u=unbuffered";
    let options = options::parse_options(work, "sed", table, args)?;
    let mut paths = owned_operands(&options);
    let script = collect_script(work, &options, &mut paths)?.join(&b'\n');
    let quiet = script.starts_with(b"#n\n") || script == b"#n";
    let commands = match parser::parse_script(&script, options.has_any("Er")) {
        Ok(commands) => commands,
        Err((0, text)) if !text.starts_with("unmatched") => {
            work.print_error("sed", &text);
            return None;
        }
        Err((at, text)) => {
            work.print_error("sed", &format!("-e expression #1, char {at}: {text}"));
            return None;
        }
    };
    let mut sed = Sed {
        ranges: vec![None; commands.len()],
        commands: Arc::new(commands),
        quiet: options.has_any("n") || quiet,
        separate: options.has_any("is"),
        in_place: options.has_any("i"),
        backup_suffix: options.value(b'i').unwrap_or_default().to_vec(),
        path: Vec::new(),
        in_place_output: Vec::new(),
        end: if options.has_any("z") { 0 } else { b'\n' },
        line_number: 0,
        pending_lines: Vec::new(),
        partial_line: Vec::new(),
        pattern_space: Vec::new(),
        had_terminator: true,
        hold_space: Vec::new(),
        resume_at: None,
        substituted: false,
        last_regex: None,
        uses_last_regex: false,
        at_end_of_input: false,
        needs_lookahead: false,
        append_queue: Vec::new(),
        output_files: BTreeMap::new(),
        lines_read: BTreeMap::new(),
        finished: false,
        status: 0,
    };
    // Looking ahead delays output by one line, so do it only if the script needs to detect the last
    // line.
    sed.needs_lookahead = sed.commands.iter().any(|command| {
        let last = command.from == Some(Address::Last) || command.to == Some(Address::Last);
        last || matches!(command.action, Action::Simple(b'n' | b'N'))
    });
    sed.uses_last_regex = sed.commands.iter().any(|command| {
        let empty_regex = Some(Address::LastRegex);
        let substitutes_empty_regex =
            matches!(&command.action, Action::Substitute(with) if with.regex.is_none());
        substitutes_empty_regex || command.from == empty_regex || command.to == empty_regex
    });
    Some((ProgramState::Sed(Box::new(sed)), paths))
}

/// The outcome of a sed cycle, which is one run of the script on an input line.
enum CycleEnd {
    /// The pattern space is printed, unless `-n` is set.
    Print,
    Delete,
    /// `D` restarts the script on the rest of the pattern space.
    Restart,
    /// `n` or `N` is waiting for the next input line.
    NeedsLine,
}

impl Sed {
    pub(super) fn feed(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        match event {
            InputEvent::Begin(path) => {
                self.path = path.to_vec();
                self.line_number = if self.separate { 0 } else { self.line_number };
            }
            InputEvent::Text(text) => {
                let end = self.end;
                for part in text.split_inclusive(|byte| *byte == end) {
                    self.partial_line.extend_from_slice(part);
                    if part.ends_with(&[end]) {
                        let line = std::mem::take(&mut self.partial_line);
                        self.pending_lines.insert(0, line);
                        self.run_script_on_ready_lines(work);
                    }
                    if self.finished {
                        return false;
                    }
                }
            }
            InputEvent::End => {
                if !self.partial_line.is_empty() {
                    let line = std::mem::take(&mut self.partial_line);
                    self.pending_lines.insert(0, line);
                    self.run_script_on_ready_lines(work);
                }
                if self.separate {
                    self.process_final_lines(work);
                }
                if self.in_place {
                    self.write_in_place_edit_to_file(work);
                }
            }
        }
        !self.finished
    }

    fn write_in_place_edit_to_file(&mut self, work: &mut Work<'_>) {
        let text = std::mem::take(&mut self.in_place_output);
        let backup = match work.files.read(&self.path) {
            Ok(old) if !self.backup_suffix.is_empty() => {
                // A `*` in the suffix is replaced with the file name.
                let name = if self.backup_suffix.contains(&b'*') {
                    let parts = self.backup_suffix.split(|byte| *byte == b'*');
                    parts.collect::<Vec<_>>().join(&self.path[..])
                } else {
                    [&self.path[..], &self.backup_suffix].concat()
                };
                work.files.write(&name, old)
            }
            _ => Ok(()),
        };
        if let Err(error) = backup.and_then(|()| work.files.write(&self.path, text)) {
            let text = format!(
                "couldn't open {}: {}",
                lossy_text(&self.path),
                strerror(error)
            );
            work.print_error("sed", &text);
            self.status = 4;
        }
    }

    /// Processes the remaining lines at the end of input, and writes the files of `w` commands.
    pub(super) fn end(&mut self, work: &mut Work<'_>) {
        self.process_final_lines(work);
        for (path, text) in std::mem::take(&mut self.output_files) {
            if let Err(error) = work.files.write(&path, text) {
                let text = format!(
                    "couldn't open file {}: {}",
                    lossy_text(&path),
                    strerror(error)
                );
                work.print_error("sed", &text);
                self.status = 4;
            }
        }
    }

    /// Processes the pending lines as the last lines of the input.
    fn process_final_lines(&mut self, work: &mut Work<'_>) {
        self.at_end_of_input = true;
        if !self.finished {
            self.run_script_on_ready_lines(work);
        }
        (self.resume_at, self.at_end_of_input) = (None, false);
        self.pending_lines.clear();
    }

    /// Returns whether a pending line is ready to process. If the script must detect the last line
    /// (`$`, `n` or `N`), the newest line is not ready until more input arrives or the input ends.
    fn has_line_ready_to_process(&self) -> bool {
        self.pending_lines.len() > usize::from(!self.at_end_of_input && self.needs_lookahead)
    }

    /// Runs the script on each pending line that is ready.
    fn run_script_on_ready_lines(&mut self, work: &mut Work<'_>) {
        while !self.finished {
            if self.resume_at.is_none() {
                if !self.has_line_ready_to_process() {
                    return;
                }
                self.load_next_line();
                self.resume_at = Some(0);
            }
            match self.run_commands(work) {
                CycleEnd::NeedsLine if !self.at_end_of_input => return,
                CycleEnd::NeedsLine | CycleEnd::Print => self.finish_cycle(work, true),
                CycleEnd::Delete => self.finish_cycle(work, false),
                CycleEnd::Restart => {
                    self.finish_cycle(work, false);
                    self.resume_at = Some(0);
                }
            }
        }
    }

    /// Moves the next pending line into the pattern space. Returns `false` if there is none.
    fn load_next_line(&mut self) -> bool {
        let Some(line) = self.pending_lines.pop() else {
            return false;
        };
        (self.line_number, self.substituted) = (self.line_number + 1, false);
        let stripped = line.strip_suffix(&[self.end]);
        (self.had_terminator, self.pattern_space) =
            (stripped.is_some(), stripped.unwrap_or(&line).to_vec());
        true
    }

    fn write_output(&mut self, work: &mut Work<'_>, text: &[u8]) {
        if self.in_place {
            self.in_place_output.extend_from_slice(text);
        } else {
            work.out.extend_from_slice(text);
        }
    }

    /// Finishes processing the current line. Prints the pattern space if `should_print` is set and
    /// `-n` is off, then prints the text queued by `a`, `r` and `R` commands.
    fn finish_cycle(&mut self, work: &mut Work<'_>, should_print: bool) {
        self.resume_at = None;
        if should_print && !self.quiet {
            let mut text = self.pattern_space.clone();
            text.extend(self.had_terminator.then_some(self.end));
            self.write_output(work, &text);
        }
        self.flush_append_queue(work);
    }

    fn flush_append_queue(&mut self, work: &mut Work<'_>) {
        let queued = std::mem::take(&mut self.append_queue);
        if !queued.is_empty() && !self.had_terminator {
            self.write_output(work, b"\n");
            self.had_terminator = true;
        }
        self.write_output(work, &queued);
    }

    /// Runs `n`, which replaces the pattern space with the next line, or `N`, which appends that
    /// line.
    fn run_next_line_command(&mut self, work: &mut Work<'_>, letter: u8) {
        let mut previous = std::mem::take(&mut self.pattern_space);
        if letter == b'n' && !self.quiet {
            let text = [&previous[..], &[self.end]].concat();
            self.write_output(work, &text);
        }
        self.flush_append_queue(work);
        self.load_next_line();
        if letter == b'N' {
            previous.push(self.end);
            previous.extend_from_slice(&self.pattern_space);
            self.pattern_space = previous;
        }
    }

    /// Runs the script from the saved command index until the cycle ends or needs another line.
    fn run_commands(&mut self, work: &mut Work<'_>) -> CycleEnd {
        let commands = Arc::clone(&self.commands);
        let mut at = self.resume_at.unwrap_or(0);
        let mut steps = 0;
        while let Some(command) = commands.get(at) {
            let scans_line = matches!(
                command.action,
                Action::Substitute(_) | Action::Transliterate(_)
            );
            steps += 1 + if scans_line {
                self.pattern_space.len() / 16
            } else {
                0
            };
            if steps > STEPS_MAX
                || self.pattern_space.len() + self.hold_space.len() > BUFFER_BYTES_MAX
            {
                work.print_error("sed", "execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps or 32 MiB per line");
                (self.finished, self.status) = (true, 4);
                return CycleEnd::Delete;
            }
            for address in [&command.from, &command.to] {
                if let Some(Address::Regex(regex)) = address {
                    regex.check_step_limit(&self.pattern_space, work);
                }
            }
            let command_index = at;
            at += 1;
            let is_last_line = self.at_end_of_input && self.pending_lines.is_empty();
            if !self.command_applies(command, command_index, is_last_line) {
                at += if let Action::Block(block_len) = command.action {
                    block_len
                } else {
                    0
                };
                continue;
            }
            match &command.action {
                Action::Simple(letter @ (b'n' | b'N')) => {
                    // Wait for the next line. If none follows, the pattern space is printed as
                    // usual, as in GNU sed.
                    if !self.has_line_ready_to_process() {
                        self.resume_at = Some(command_index);
                        self.finished = self.at_end_of_input && !self.separate;
                        return CycleEnd::NeedsLine;
                    }
                    self.run_next_line_command(work, *letter);
                }
                Action::Jump(letter, _, to) => {
                    let replaced = self.substituted;
                    // `t` and `T` reset the substitution flag.
                    self.substituted &= *letter == b'b';
                    if *letter == b'b' || replaced == (*letter == b't') {
                        at = *to;
                    }
                }
                Action::Quit(letter, status) => {
                    (self.finished, self.status) = (true, *status);
                    return if *letter == b'q' {
                        CycleEnd::Print
                    } else {
                        CycleEnd::Delete
                    };
                }
                Action::Substitute(substitution) => self.substitute(work, substitution),
                Action::Transliterate(pairs) => self.transliterate(pairs),
                Action::Text(b'a', text) => self.append_queue.extend_from_slice(text),
                Action::Text(b'i', text) => self.write_output(work, text),
                Action::Text(_, text) => {
                    // `c` replaces a whole range, so it prints its text only on the range's last
                    // line.
                    if command.to.is_none()
                        || command.negated
                        || self.ranges[command_index].is_none()
                    {
                        self.write_output(work, text);
                    }
                    return CycleEnd::Delete;
                }
                Action::File(b'w', path) => self.write_pattern_space_to(work, path),
                Action::File(b'r', path) => {
                    let text = work.files.read(path).unwrap_or_default();
                    self.append_queue.extend_from_slice(&text);
                }
                Action::File(_, path) => self.queue_line_from_file(work, path),
                Action::Simple(letter) => {
                    if let Some(end) = self.run_simple_command(work, *letter) {
                        return end;
                    }
                }
                Action::Block(_) | Action::NoOp => {}
            }
        }
        CycleEnd::Print
    }
}
