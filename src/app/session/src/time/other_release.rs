//! Computes what another etcd release would have printed for the same command at the same moment.

use super::{Branch, BranchReplay, Replay, ReplayTarget};
use crate::{
    Session,
    model::{ParsedCommand, Program},
    scene::Scene,
    terminal::shell::Shell,
    view::{Line, LineKind},
};
use units::{Micros, Release};

/// The maximum number of events to simulate on the other release before giving up. The web app
/// blocks while they run.
const EVENTS_MAX: u64 = 1_000;

/// The lowest exit code that indicates termination by a signal. Such commands are not compared,
/// because nothing would send the signal on the other release.
const SIGNAL_EXIT_CODE_MIN: i32 = 128;

impl Session {
    /// Returns the output that the command on a transcript line would have had on `release`.
    /// Returns `None` if the output is the same or cannot be determined.
    pub fn output_on_other_release(
        &self,
        shell: &str,
        line: u64,
        release: Release,
    ) -> Option<Vec<Line>> {
        let here = self.scene.shell(shell)?;
        let typed = here.transcript.lines_from(line).next()?;
        // Output from Redis and from the node's programs does not depend on etcd's release.
        let command = ParsedCommand::new(crate::commands::strip_prompt(&typed.text));
        let is_node_program = command.runs(Program::NodeProgram)
            && !command.runs(Program::Etcdctl)
            && !command.runs(Program::Etcdutl);
        if is_node_program || command.runs(Program::RedisCli) {
            return None;
        }
        let time = typed.time;
        let ours = finished_command_output(here, line)?;
        let branch = &self.branches[self.current_branch];
        let mut scene = replay_input_on_release(branch, shell, (line, time), release)?;
        let event_limit = scene.world.event_count() + EVENTS_MAX;
        loop {
            if let Some(theirs) = finished_command_output(scene.shell(shell)?, line) {
                let text = |line: &Line| (line.kind, line.text.clone());
                let same = ours.iter().map(text).eq(theirs.iter().map(text));
                return (!same).then_some(theirs);
            }
            if scene.world.event_count() >= event_limit || scene.world.next_event_at().is_none() {
                return None;
            }
            scene.step();
        }
    }
}

/// Returns the stdout and stderr lines of the command on a transcript line. Returns `None` if the
/// command is still running or was ended by a signal.
fn finished_command_output(shell: &Shell, line: u64) -> Option<Vec<Line>> {
    let mut later = shell.transcript.lines_from(line + 1);
    let idle = shell.running.is_none();
    if !idle && !later.any(|line| line.kind == LineKind::Command) {
        return None;
    }
    let mut lines = shell.transcript.lines_from(line);
    let command = lines.next().filter(|candidate| candidate.id == line)?;
    command
        .did
        .as_ref()?
        .exit
        .filter(|number| *number < SIGNAL_EXIT_CODE_MIN)?;
    let own = lines.take_while(|line| line.kind != LineKind::Command);
    let printed = own.filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err));
    Some(printed.cloned().collect())
}

/// Replays history up to the input that started a transcript line, switches the cluster to
/// `release`, and applies that input. Returns the resulting state.
fn replay_input_on_release(
    branch: &Branch,
    shell: &str,
    (line, time): (u64, Micros),
    release: Release,
) -> Option<Scene> {
    let earlier = Micros(time.0.saturating_sub(1));
    let mut scene = branch
        .keyframes
        .at_or_before_time(earlier)
        .scene
        .as_ref()
        .clone();
    let mut replay = BranchReplay::new(&mut scene, branch, ReplayTarget::Time(time));
    loop {
        let entry = replay.next_entry()?;
        if entry.stamp.time == time && !replay.is_event_next() {
            let mut other = replay.scene.clone();
            other.world.advance_clock_to(time);
            other.world.switch_to_release(release);
            let began = |shell: &Shell| shell.transcript.next_id() > line;
            if other.dispatch_input(&entry.input).is_ok() && other.shell(shell).is_some_and(began) {
                return Some(other);
            }
        }
        replay.step();
    }
}
