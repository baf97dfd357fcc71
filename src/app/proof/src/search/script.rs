//! Converts between fuzzer plans and session scripts, so that the web app can open a counterexample
//! and the checker can replay it. This module must not depend on why an action was generated.

use super::{
    action::{FuzzAction, PerformedAction},
    plan::Plan,
};
use etcd::AutoCompaction;
use session::{
    Action,
    script::{Branch, Dialect, Input, Recording, SavedSession, ScriptTime, Style},
};
use sim::{Config, Settings};
use units::Micros;

/// Returns the web app's name for the shell with this zero-based index, such as `shell 1`.
fn shell_name(shell: usize) -> String {
    format!("shell {}", shell + 1)
}

/// Formats the performed actions in `done` as a session script that ends at time `end`. Each of
/// `notes` becomes a comment line at the top.
pub fn write(config: &Config, done: &[PerformedAction], end: Micros, notes: &[String]) -> String {
    write_with_settings(&config.clone().into(), done, end, notes)
}

/// Like [`write()`], but with all settings.
pub fn write_with_settings(
    settings: &Settings,
    done: &[PerformedAction],
    end: Micros,
    notes: &[String],
) -> String {
    let mut open = vec![0];
    let mut inputs = Vec::new();
    for PerformedAction { at, act } in done {
        let position = ScriptTime {
            time: *at,
            events: None,
        };
        let mut add = |action| {
            inputs.push(Input {
                place: position,
                action,
                legacy: false,
            });
        };
        match act {
            FuzzAction::Fault(fault) => add(Action::Fault(fault.clone())),
            FuzzAction::Line { shell, text } => {
                let name = shell_name(*shell);
                if !open.contains(shell) {
                    open.push(*shell);
                    add(Action::OpenShell { name: name.clone() });
                }
                add(Action::Submit {
                    shell: name,
                    line: text.clone(),
                });
            }
            // Performed acts are always recorded as faults or command lines.
            FuzzAction::Handle { .. } | FuzzAction::Ask { .. } | FuzzAction::Repair => {}
        }
    }
    let recording = Recording {
        dialect: Dialect::default(),
        config: settings.config.clone(),
        branches: vec![Branch {
            name: "main".to_owned(),
            fork: None,
            inputs,
            end: ScriptTime {
                time: end,
                events: None,
            },
        }],
        looks: None,
        selection: String::new(),
        hash: None,
    };
    let notes: String = notes.iter().map(|note| format!("# {note}\n")).collect();
    notes + &SavedSession::with_settings(recording, settings.clone()).to_script(Style::Readable)
}

/// Parses a session script into a plan.
///
/// # Errors
/// Fails like [`read_with_auto_compaction`], or if the script turns on automatic compaction.
pub fn read(text: &str) -> Result<Plan, String> {
    match read_with_auto_compaction(text)? {
        (plan, AutoCompaction::Off) => Ok(plan),
        _ => {
            Err("a Plan cannot hold automatic compaction: use read_with_auto_compaction".to_owned())
        }
    }
}

/// Parses a session script into a plan and its cluster's automatic compaction.
///
/// # Errors
/// Returns a message if the script is invalid, has stalling cuts, or uses a feature that the checker
/// does not support.
pub fn read_with_auto_compaction(text: &str) -> Result<(Plan, AutoCompaction), String> {
    let (plan, saved) = parse(text)?;
    match saved.settings().cuts_stall {
        true => Err("a Plan cannot hold cuts=stall: use parse".to_owned()),
        false => Ok((plan, saved.auto_compaction())),
    }
}

/// Parses a session script into a plan. The saved session has the settings that a plan cannot hold.
///
/// # Errors
/// Returns a message if the script is invalid or uses a feature that the checker does not support.
pub fn parse(text: &str) -> Result<(Plan, SavedSession), String> {
    let saved = SavedSession::parse(text).map_err(|error| error.to_string())?;
    let recording = saved.recording();
    let [branch] = recording.branches.as_slice() else {
        return Err("cannot check a script that has multiple branches".to_owned());
    };
    let mut shells = vec![shell_name(0)];
    let mut acts = Vec::new();
    for input in &branch.inputs {
        if input.place.events.is_some() {
            return Err(
                "cannot check a script whose inputs are positioned by event count".to_owned(),
            );
        }
        let act = match &input.action {
            Action::Fault(fault) => FuzzAction::Fault(fault.clone()),
            Action::OpenShell { name } if !shells.contains(name) => {
                shells.push(name.clone());
                continue;
            }
            Action::Submit { shell, line } => {
                let shell = shells.iter().position(|known| known == shell);
                FuzzAction::Line {
                    shell: shell.ok_or("the script uses a shell before opening it")?,
                    text: line.clone(),
                }
            }
            other => {
                let keyword = session::script::Keyword::for_action(other);
                return Err(format!(
                    "the checker does not support `{}` lines. To replay the script, open it in the \
                     app or run `etcdscope hash`",
                    keyword.map_or("such", |keyword| keyword.word())
                ));
            }
        };
        acts.push((input.place.time, act));
    }
    let plan = Plan {
        config: recording.config.clone(),
        acts,
        end: branch.end.time,
    };
    Ok((plan, saved))
}
