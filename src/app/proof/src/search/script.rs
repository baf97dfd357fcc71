//! Converts between fuzzer plans and session scripts, so that the web app can open a counterexample
//! and the checker can replay it. This module must not depend on why an action was generated.

use super::{
    action::{FuzzAction, PerformedAction},
    plan::Plan,
};
use session::{
    Input,
    script::{InputKeyword, Script, ScriptTime, Style},
};
use sim::Config;
use units::Micros;

/// Returns the web app's name for the shell with this zero-based index, such as `shell 1`.
fn shell_name(shell: usize) -> String {
    format!("shell {}", shell + 1)
}

/// Formats the performed actions in `done` as a session script that ends at time `end`. Each of
/// `notes` becomes a comment line at the top.
pub fn write(config: &Config, done: &[PerformedAction], end: Micros, notes: &[String]) -> String {
    let mut open = vec![0];
    let mut inputs = Vec::new();
    for PerformedAction { at, act } in done {
        let position = ScriptTime {
            time: *at,
            events: None,
        };
        let mut add = |input| inputs.push((position, input));
        match act {
            FuzzAction::Fault(fault) => add(Input::Fault(fault.clone())),
            FuzzAction::Line { shell, text } => {
                let name = shell_name(*shell);
                if !open.contains(shell) {
                    open.push(*shell);
                    add(Input::OpenShell { name: name.clone() });
                }
                add(Input::Submit {
                    shell: name,
                    line: text.clone(),
                });
            }
            // Performed acts are always recorded as faults or command lines.
            FuzzAction::Handle { .. } | FuzzAction::Ask { .. } | FuzzAction::Repair => {}
        }
    }
    let end = ScriptTime {
        time: end,
        events: None,
    };
    let notes: String = notes.iter().map(|note| format!("# {note}\n")).collect();
    notes + &Script::new(config.clone(), inputs, end).to_text(Style::Readable)
}

/// Parses a session script into a plan.
///
/// # Errors
/// Returns a message if the script is invalid or uses a feature that the checker does not support.
pub fn parse(text: &str) -> Result<Plan, String> {
    let script = Script::parse(text).map_err(|error| error.to_string())?;
    let [branch] = script.branches.as_slice() else {
        return Err("cannot check a script that has multiple branches".to_owned());
    };
    let mut shells = vec![shell_name(0)];
    let mut acts = Vec::new();
    for recorded in &branch.inputs {
        if recorded.place.events.is_some() {
            return Err(
                "cannot check a script whose inputs are positioned by event count".to_owned(),
            );
        }
        let act = match &recorded.input {
            Input::Fault(fault) => FuzzAction::Fault(fault.clone()),
            Input::OpenShell { name } if !shells.contains(name) => {
                shells.push(name.clone());
                continue;
            }
            Input::Submit { shell, line } => {
                let shell = shells.iter().position(|known| known == shell);
                FuzzAction::Line {
                    shell: shell.ok_or("the script uses a shell before opening it")?,
                    text: line.clone(),
                }
            }
            other => {
                return Err(format!(
                    "the checker does not support `{}` lines. To replay the script, open it in the \
                     app or run `etcdscope hash`",
                    InputKeyword::for_input(other).word()
                ));
            }
        };
        acts.push((recorded.place.time, act));
    }
    Ok(Plan {
        config: script.config.clone(),
        acts,
        end: branch.end.time,
    })
}
