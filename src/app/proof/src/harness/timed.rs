//! Timed scripts: commands that run at given simulated times against the web app's default cluster.
//! This module must not depend on the code that compares the results.
//!
//! Each line has the form `at MS COMMAND`, and `at MS end` marks the end time. Lines that start
//! with `#` are comments. Running the same script line by line in the web app must produce the same
//! state hash.

use session::Session;
use sim::Config;
use units::{Micros, strip_ansi_escapes};

/// The shell that timed scripts run in. It is also the default shell of the embedding API.
const SHELL: &str = "api";

/// A command in a timed script and the simulated time at which it runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at: Micros,
    /// The command line to run. The special command `end` does nothing.
    pub command: String,
}

/// Parses a timed script.
///
/// # Errors
/// Returns a message that quotes the first invalid line.
pub fn parse(text: &str) -> Result<Vec<Line>, String> {
    let plain = strip_ansi_escapes(text);
    let lines = plain.lines().map(trim_unescaped_whitespace);
    let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines
        .map(|line| {
            let timed = split_first_word(line).filter(|(first, _)| *first == "at");
            let timed = timed.and_then(|(_, rest)| split_first_word(rest));
            match timed.map(|(ms, command)| (ms.parse(), command)) {
                Some((Ok(ms), command)) => Ok(Line {
                    at: Micros::from_ms(ms),
                    command: command.to_owned(),
                }),
                _ => Err(format!(
                    "invalid line in timed script: {line} (expected: at MS COMMAND)"
                )),
            }
        })
        .collect()
}

/// Splits `text` into its first word and the rest, without the whitespace between them. Returns
/// `None` if it has no space or tab.
fn split_first_word(text: &str) -> Option<(&str, &str)> {
    let (word, rest) = text.split_once([' ', '\t'])?;
    Some((word, rest.trim_start()))
}

/// Trims the whitespace around `line`, but keeps a trailing space that is escaped with a backslash.
fn trim_unescaped_whitespace(line: &str) -> &str {
    let line = line.trim_start();
    let end = line.trim_end().len();
    let escaped = line[..end].ends_with('\\');
    &line[..line.len().min(end + usize::from(escaped))]
}

/// Runs a timed script on a new cluster with the web app's default configuration. `advance` must
/// move the session to exactly the given time, in steps of any size.
///
/// # Errors
/// Returns a message if a line's time has already passed, or if the session rejects its command.
pub fn run_script(
    lines: &[Line],
    advance: impl Fn(&mut Session, Micros),
) -> Result<Session, String> {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    for line in lines {
        if line.at < session.now() {
            return Err(format!(
                "the simulation is already at {} µs, past the time given for: {}",
                session.now().0,
                line.command
            ));
        }
        advance(&mut session, line.at);
        if line.command != "end" {
            let result = session.exec(SHELL, &line.command, None);
            result.map_err(|error| format!("{}: {error}", line.command))?;
        }
    }
    Ok(session)
}

/// Advances the session to the time `to` with a single action.
pub fn advance_in_one_step(session: &mut Session, to: Micros) {
    let span = to.since(session.now());
    session.advance(span);
}
