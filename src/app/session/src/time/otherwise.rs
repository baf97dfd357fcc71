//! What another release of etcd would have answered: the same line, typed at the same moment.

use super::{Branch, travel::take};
use crate::{
    Session,
    scene::Scene,
    shell::Shell,
    view::{Line, LineKind},
};
use units::{Micros, Release};

/// Events that the other release may take; beyond, nothing is said about it. The page waits for
/// them.
const EVENTS_MAX: u64 = 1_000;

/// From here on exit codes are those of signals: somebody ended the command, and nobody would end
/// the other one.
const SIGNALLED: i32 = 128;

impl Session {
    /// What `release` prints for the command on a line of a shell, where that is something else.
    pub fn otherwise(&self, shell: &str, line: u64, release: Release) -> Option<Vec<Line>> {
        let here = self.scene.shell(shell)?;
        let typed = here.transcript.from(line).next()?;
        // Output from Redis and from the node's programs does not depend on etcd's release.
        let program = typed.text.split_whitespace().find(|word| *word != "sudo");
        let is_nodes = program.is_some_and(::shell::is_nodes) && !typed.text.contains("etcdctl");
        if is_nodes || typed.text.contains("redis-cli") {
            return None;
        }
        let time = typed.time;
        let ours = answer(here, line)?;
        let branch = &self.branches[self.looked];
        let mut scene = before(branch, shell, (line, time), release)?;
        let last = scene.world.events() + EVENTS_MAX;
        loop {
            if let Some(theirs) = answer(scene.shell(shell)?, line) {
                let text = |line: &Line| (line.kind, line.text.clone());
                let same = ours.iter().map(text).eq(theirs.iter().map(text));
                return (!same).then_some(theirs);
            }
            if scene.world.events() >= last || scene.world.next().is_none() {
                return None;
            }
            scene.step();
        }
    }
}

/// What the commands on a line printed, once all have ended by themselves.
fn answer(shell: &Shell, line: u64) -> Option<Vec<Line>> {
    let mut later = shell.transcript.from(line + 1);
    let idle = shell.running.is_none();
    if !idle && !later.any(|line| line.kind == LineKind::Command) {
        return None;
    }
    let mut lines = shell.transcript.from(line);
    let command = lines.next().filter(|candidate| candidate.id == line)?;
    command
        .did
        .as_ref()?
        .exit
        .filter(|number| *number < SIGNALLED)?;
    let own = lines.take_while(|line| line.kind != LineKind::Command);
    let printed = own.filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err));
    Some(printed.cloned().collect())
}

/// The scene in which `release` has just been given the input that began this line.
fn before(
    branch: &Branch,
    shell: &str,
    (line, time): (u64, Micros),
    release: Release,
) -> Option<Scene> {
    let earlier = Micros(time.0.saturating_sub(1));
    let mut scene = branch.keyframes.at_time(earlier).scene.as_ref().clone();
    loop {
        let entry = branch
            .entry(scene.inputs)
            .filter(|entry| entry.stamp.time <= time)?;
        scene.go_to(entry.stamp);
        if entry.stamp.time == time {
            let mut other = scene.clone();
            other.world.run_as(release);
            let taken = other.input(&entry.action, entry.legacy).is_ok();
            let began = |shell: &Shell| shell.transcript.next() > line;
            if taken && other.shell(shell).is_some_and(began) {
                return Some(other);
            }
        }
        take(&mut scene, entry);
    }
}
