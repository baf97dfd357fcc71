//! vi's command line, as in `:wq`, `:%s/old/new/g` and `/text`. Error messages match vim's.

use super::{Buffer, Effect, Status, Vi, motions};
use units::Files;

/// The `:set` options that are accepted and ignored. They affect only appearance, or settings that
/// are fixed here: Tab always inserts two spaces.
const IGNORED_OPTIONS: &str = " number nu relativenumber rnu ruler ru list hlsearch hls incsearch is wrap \
     cursorline cul showmode smd showcmd sc showmatch sm laststatus ls paste expandtab et tabstop \
     ts shiftwidth sw softtabstop sts background bg mouse syntax ";

const NO_PREVIOUS_PATTERN: &str = "E35: No previous regular expression";

/// The commands that affect only appearance, which are accepted and ignored.
const IGNORED_COMMANDS: &str = " syntax syn nohlsearch noh nohl colorscheme colo ";

fn is_one_of(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

impl Vi {
    /// Runs a command line, including its leading `:` or `/`. Errors are shown in the status line.
    pub(in super::super) fn run_command_line(&mut self, line: &str, buffer: &mut Buffer) -> Effect {
        self.status = Status::Normal;
        let result = match line.strip_prefix('/') {
            Some(pattern) => self.search_forward(pattern, buffer),
            None => self.run_ex_command(line.trim_start_matches([':', ' ']).trim_end(), buffer),
        };
        buffer.cursor = motions::clamp_cursor(&buffer.text, buffer.cursor);
        self.last_buffer.clone_from(buffer);
        self.preferred_column = None;
        result.unwrap_or_else(|error| {
            self.status = Status::Message(error);
            Effect::Continue
        })
    }

    fn search_forward(&mut self, pattern: &str, buffer: &mut Buffer) -> Result<Effect, String> {
        if !pattern.is_empty() {
            self.search_pattern = pattern.replace("\\/", "/").chars().collect();
        }
        if self.search_pattern.is_empty() {
            return Err(NO_PREVIOUS_PATTERN.to_owned());
        }
        let found = motions::find_forward(&buffer.text, &self.search_pattern, buffer.cursor);
        buffer.cursor = found.ok_or_else(|| format!("E486: Pattern not found: {pattern}"))?;
        Ok(Effect::Continue)
    }

    fn run_ex_command(&mut self, text: &str, buffer: &mut Buffer) -> Result<Effect, String> {
        let unknown = || format!("E492: Not an editor command: {text}");
        let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
        match text {
            "" => return Ok(Effect::Continue),
            "w" | "w!" | "write" => return Ok(Effect::Write),
            "wq" | "wq!" | "x" | "x!" | "xit" | "exit" => return Ok(Effect::WriteAndQuit),
            "q!" | "quit!" => return Ok(Effect::Quit),
            "q" | "quit" if buffer.text == self.saved => return Ok(Effect::Quit),
            "q" | "quit" => {
                let message = "E37: No write since last change (add ! to override)";
                return Err(message.to_owned());
            }
            _ if is_one_of(word, "set se") => return check_set_options(rest),
            _ if is_one_of(word, IGNORED_COMMANDS) => return Ok(Effect::Continue),
            _ => {}
        }
        let end = text.find(|ch: char| !ch.is_ascii_digit() && !"%.,$".contains(ch));
        let (lines, command) = text.split_at(end.unwrap_or(text.len()));
        let current_line = motions::line_index(&buffer.text, buffer.cursor) + 1;
        let lines = to_sed_range(lines, current_line).ok_or("E16: Invalid range")?;
        match command.trim_start() {
            "" => {
                let last = lines.rsplit(',').next().unwrap_or_default();
                let line_number: usize = last.parse().unwrap_or(usize::MAX);
                buffer.cursor = motions::first_non_blank(
                    &buffer.text,
                    motions::nth_line_start(&buffer.text, line_number - 1),
                );
            }
            "d" | "delete" => self.apply_sed_script(&format!("{lines}d"), buffer)?,
            command => {
                let parts = to_sed_substitution(command).ok_or_else(unknown)??;
                let old = buffer.text.clone();
                self.apply_sed_script(&format!("{lines}{parts}"), buffer)?;
                if buffer.text == old {
                    return Err(format!(
                        "E486: Pattern not found: {}",
                        substitution_pattern(&parts)
                    ));
                }
            }
        }
        Ok(Effect::Continue)
    }

    /// Runs a sed script on the buffer, since sed shares vi's pattern syntax. Moves the cursor to
    /// the last changed line.
    fn apply_sed_script(&mut self, script: &str, buffer: &mut Buffer) -> Result<(), String> {
        let text: String = buffer.text.iter().collect();
        let args = [b"sed".to_vec(), script.as_bytes().to_vec()];
        let output = programs::run_with_input(&mut Files::default(), &args, &[], text.as_bytes());
        if output.status != 0 {
            return Err(String::from_utf8_lossy(&output.err).trim_end().to_owned());
        }
        let new: Vec<char> = String::from_utf8_lossy(&output.out).chars().collect();
        if new != buffer.text {
            self.push_undo(buffer.clone());
            let (ends, old_ends) = (new.iter().rev(), buffer.text.iter().rev());
            let same = ends.zip(old_ends).take_while(|(new, old)| new == old);
            let last = new.len() - same.count();
            buffer.cursor = motions::line_start(&new, last);
            buffer.text = new;
        }
        Ok(())
    }
}

/// Handles `:set`. Known options have no effect, and any other option is an error.
fn check_set_options(options: &str) -> Result<Effect, String> {
    for option in options.split_whitespace() {
        let name = option
            .split(['=', '!', '?', '&'])
            .next()
            .unwrap_or_default();
        let plain = name.strip_prefix("no").unwrap_or(name);
        if !is_one_of(name, IGNORED_OPTIONS) && !is_one_of(plain, IGNORED_OPTIONS) {
            return Err(format!("E518: Unknown option: {option}"));
        }
    }
    Ok(Effect::Continue)
}

/// Converts a vi line range to a sed address. Returns `None` if the range is invalid.
fn to_sed_range(text: &str, current_line: usize) -> Option<String> {
    let part = |part: &str| match part {
        "" | "." => Some(current_line.to_string()),
        "%" => Some("1,$".to_owned()),
        "$" => Some("$".to_owned()),
        digits => digits
            .parse()
            .ok()
            .map(|line_number: usize| line_number.max(1).to_string()),
    };
    let parts: Option<Vec<String>> = text.split(',').map(part).collect();
    let range = parts?.join(",");
    (range.matches(',').count() < 2).then_some(range)
}

/// Converts a `:s` command to sed syntax, adding any omitted delimiters. Returns `None` if it is
/// not a substitution, or vim's error message if it is malformed.
fn to_sed_substitution(command: &str) -> Option<Result<String, String>> {
    let rest = command.strip_prefix('s')?;
    let delimiter = rest.chars().next().filter(char::is_ascii_punctuation)?;
    if "\\\"|".contains(delimiter) {
        return None;
    }
    let (mut parts, mut escaped) = (vec![String::new()], false);
    for ch in rest.chars().skip(1) {
        if ch == delimiter && !escaped && parts.len() < 3 {
            parts.push(String::new());
        } else if let Some(part) = parts.last_mut() {
            part.push(ch);
        }
        escaped = ch == '\\' && !escaped;
    }
    parts.resize(3, String::new());
    if parts[0].is_empty() {
        return Some(Err(NO_PREVIOUS_PATTERN.to_owned()));
    }
    let flags = parts[2].trim();
    if !flags.chars().all(|flag| "gi".contains(flag)) {
        return Some(Err(format!("E488: Trailing characters: {flags}")));
    }
    let flags = flags.replace('i', "I");
    Some(Ok(format!(
        "s{delimiter}{}{delimiter}{}{delimiter}{flags}",
        parts[0], parts[1]
    )))
}

/// Returns the search pattern of a sed `s` command.
fn substitution_pattern(script: &str) -> &str {
    let delimiter = script.chars().nth(1).unwrap_or_default();
    script.split(delimiter).nth(1).unwrap_or_default()
}
