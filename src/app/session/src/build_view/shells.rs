//! Builds the view models of shells: their tab titles, their transcripts and the reason a command
//! is waiting.

use super::go_run::shell_title;
use crate::model::ParsedCommand;
use crate::{
    Session,
    analysis::{best_informed_member, waits::command_wait_reason},
    commands::PartialCommand,
    scene::Scene,
    terminal::shell::{LEASE, Shell},
    view::{self, Line, LineKind},
};
use units::LeaseId;

impl Session {
    /// Returns the shells in the order in which they were opened, without their transcripts.
    pub fn shells(&self) -> Vec<view::Shell> {
        self.scene
            .shells()
            .map(|shell| shell_summary(&self.scene, shell))
            .collect()
    }

    /// Returns the shell named `name` with its transcript, or `None` if there is no such shell.
    pub fn shell(&self, name: &str) -> Option<view::Shell> {
        let scene = &self.scene;
        let shell = scene.shell(name)?;
        let lines = transcript_lines(scene, shell, 0);
        Some(view::Shell {
            lines,
            ..shell_summary(scene, shell)
        })
    }

    /// Returns a shell's transcript lines starting at line ID `from`, oldest first.
    pub fn shell_lines_from(&self, name: &str, from: u64) -> Vec<Line> {
        let shell = self.scene.shell(name);
        shell.map_or_else(Vec::new, |shell| transcript_lines(&self.scene, shell, from))
    }

    /// Returns a shell's transcript lines after the playhead on the current branch, oldest first.
    pub fn shell_lines_after_playhead(&self, name: &str) -> Vec<Line> {
        let shells = self
            .scene
            .shell(name)
            .zip(self.scene_at_branch_end().shell(name));
        let shells = shells.filter(|_| self.is_in_past());
        shells.map_or_else(Vec::new, |(now, end)| {
            transcript_lines(self.scene_at_branch_end(), end, now.transcript.next_id())
        })
    }

    /// Returns the state of the shell named `name`, or `None` if there is no such shell.
    pub fn shell_state(&self, name: &str) -> Option<view::ShellState> {
        self.scene.shell(name).map(Shell::state)
    }

    /// Returns the endpoints that a shell's commands use unless they name others.
    pub fn default_endpoint(&self, shell: &str) -> Option<&str> {
        Some(&self.scene.shell(shell)?.endpoint)
    }

    /// Returns the start of the command line that runs in the foreground of `shell`, if any.
    pub fn running_title(&self, shell: &str) -> Option<String> {
        Some(self.scene.shell(shell)?.running.as_ref()?.title.clone())
    }

    /// Returns the command line that runs in the foreground of `shell`, if any.
    pub fn running_command(&self, shell: &str) -> Option<&ParsedCommand> {
        Some(&self.scene.shell(shell)?.running.as_ref()?.record.parsed)
    }

    /// Returns the environment variables that programs started in `shell` receive.
    pub fn environment(&self, shell: &str) -> Vec<(String, String)> {
        let shell = self.scene.shell(shell);
        shell.map_or_else(Vec::new, |shell| shell.memory.environment(Vec::new()))
    }

    /// Makes a single etcdctl command connect to `endpoints` when it is typed in `shell`.
    ///
    /// etcdctl rejects `--endpoints` while `ETCDCTL_ENDPOINTS` is exported, so the command then
    /// overrides the variable.
    pub fn command_with_endpoints(&self, shell: &str, command: &str, endpoints: &str) -> String {
        let environment = self.environment(shell);
        let with_flag = format!("{command} --endpoints={endpoints}");
        if !environment
            .iter()
            .any(|(name, _)| name == "ETCDCTL_ENDPOINTS")
        {
            with_flag
        } else if self.scene.release() != units::Release::V3_7
            && ParsedCommand::new(command).runs_etcdctl("move-leader")
        {
            // In 3.5.1, this subcommand rejects the variable even without the flag.
            format!("(unset ETCDCTL_ENDPOINTS; {with_flag})")
        } else {
            format!("ETCDCTL_ENDPOINTS={endpoints} {command}")
        }
    }

    /// Returns the number of commands queued in a shell.
    pub fn queued_command_count(&self, name: &str) -> usize {
        self.scene
            .shell(name)
            .map_or(0, |shell| shell.pending.len())
    }

    /// Returns the value of a shell variable, or `None` if it is not set.
    pub fn variable(&self, shell: &str, name: &str) -> Option<String> {
        let shell = self.scene.shell(shell)?;
        shell.memory.get(name).map(str::to_owned)
    }

    /// Returns the name and value of each variable in a shell, and whether it is exported.
    pub fn variables(&self, shell: &str) -> Vec<(String, String, bool)> {
        let shell = self.scene.shell(shell);
        let all = shell
            .into_iter()
            .flat_map(|shell| shell.memory.variables.iter());
        all.map(|(name, variable)| (name.clone(), variable.joined_values(), variable.exported))
            .collect()
    }
}

/// Returns the transcript lines starting at line ID `from`, with up-to-date command status and any
/// incomplete command being typed.
fn transcript_lines(scene: &Scene, shell: &Shell, from: u64) -> Vec<Line> {
    let mut lines: Vec<Line> = shell.transcript.lines_from(from).cloned().collect();
    for line in &mut lines {
        update_command_status(scene, shell, line);
    }
    lines.extend(incomplete_command_lines(scene, shell));
    lines
}

/// Returns the transcript line with the given ID, with the up-to-date status of its command.
pub(super) fn transcript_line(scene: &Scene, shell: &str, id: u64) -> Option<Line> {
    let shell = scene.shell(shell)?;
    let line = shell.transcript.lines_from(id).next();
    let mut line = line.filter(|line| line.id == id)?.clone();
    update_command_status(scene, shell, &mut line);
    Some(line)
}

/// Returns the lines typed so far of an incomplete command, such as a here-document. Each line
/// already has the ID that it will get in the transcript.
fn incomplete_command_lines(scene: &Scene, shell: &Shell) -> impl Iterator<Item = Line> {
    let (time, next) = (scene.world().now(), shell.transcript.next_id());
    let typed = shell.gathering.iter().flat_map(PartialCommand::lines);
    typed.zip(next..).map(move |(text, id)| Line {
        id,
        time,
        kind: if id == next {
            LineKind::Command
        } else {
            LineKind::Input
        },
        text: text.to_owned(),
        ..Line::default()
    })
}

/// Updates a command's transcript line with its effects so far. This includes a command that timed
/// out but whose write was applied anyway.
fn update_command_status(scene: &Scene, shell: &Shell, line: &mut Line) {
    if line.kind != LineKind::Command {
        return;
    }
    if let Some(running) = shell
        .running
        .as_ref()
        .filter(|running| running.line == line.id)
    {
        line.did = Some(Box::new(
            scene.summarize_command_effects(running.run, running.started_at),
        ));
        return;
    }
    let run = shell.unsettled.iter().find(|pair| pair.1 == line.id);
    if let (Some((run, _)), Some(did)) = (run, line.did.as_mut()) {
        let since = scene.summarize_command_effects(*run, scene.world().now());
        (did.term, did.index, did.revision) = (since.term, since.index, since.revision);
    }
}

fn shell_summary(scene: &Scene, shell: &Shell) -> view::Shell {
    view::Shell {
        name: shell.name.clone(),
        kind: shell.kind,
        title: shell_title(scene, shell).join(" "),
        endpoint: shell.endpoint.clone(),
        state: shell.state(),
        lines: Vec::new(),
        queued: shell.pending.len(),
        since: shell.running.as_ref().map(|running| running.started_at),
        lease: live_lease_variable(scene, shell),
        waiting: command_wait_reason(scene, shell),
        serves: crate::analysis::is_running_healthy_go_program(scene, shell),
    }
}

/// Returns the value of `$LEASE` if it names a lease that still exists.
fn live_lease_variable(scene: &Scene, shell: &Shell) -> Option<String> {
    let text = shell.variable(LEASE)?;
    let id = LeaseId(i64::from_str_radix(text, 16).ok()?);
    let node = scene.world().node(best_informed_member(scene))?;
    node.state().lessor.get(id)?;
    Some(text.to_owned())
}
