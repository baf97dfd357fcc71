//! Shells: what their tabs say, their transcripts, and what a waiting command waits for.

use super::{
    go_run::{serves, title},
    informed,
    waits::waiting,
};
use crate::{
    Session,
    commands::Gathering,
    scene::Scene,
    shell::{LEASE, Shell},
    view::{self, Line, LineKind},
};
use units::LeaseId;

impl Session {
    /// The shells in the order of their opening, without their lines.
    pub fn shells(&self) -> Vec<view::Shell> {
        self.scene
            .shells()
            .map(|shell| head(&self.scene, shell))
            .collect()
    }

    /// One shell with its transcript.
    pub fn shell(&self, name: &str) -> Option<view::Shell> {
        let scene = &self.scene;
        let shell = scene.shell(name)?;
        let lines = all_lines(scene, shell, 0);
        Some(view::Shell {
            lines,
            ..head(scene, shell)
        })
    }

    /// The lines of a shell from the one with id `from` on, oldest first.
    pub fn lines(&self, name: &str, from: u64) -> Vec<Line> {
        let shell = self.scene.shell(name);
        shell.map_or_else(Vec::new, |shell| all_lines(&self.scene, shell, from))
    }

    /// What the branch looked at holds beyond the playhead in a shell's transcript, oldest first.
    pub fn future_lines(&self, name: &str) -> Vec<Line> {
        let shells = self.scene.shell(name).zip(self.tip().shell(name));
        let shells = shells.filter(|_| self.past());
        shells.map_or_else(Vec::new, |(now, end)| {
            all_lines(self.tip(), end, now.transcript.next())
        })
    }

    /// What a shell is doing.
    pub fn shell_state(&self, name: &str) -> Option<view::ShellState> {
        self.scene.shell(name).map(Shell::state)
    }

    /// The variables that programs see which start in a shell, by name.
    pub fn environment(&self, shell: &str) -> Vec<(String, String)> {
        let shell = self.scene.shell(shell);
        shell.map_or_else(Vec::new, |shell| shell.memory.environment(Vec::new()))
    }

    /// How many commands wait for their turn in a shell.
    pub fn in_line(&self, name: &str) -> usize {
        self.scene
            .shell(name)
            .map_or(0, |shell| shell.pending.len())
    }

    /// The value of a shell's variable.
    pub fn variable(&self, shell: &str, name: &str) -> Option<String> {
        let shell = self.scene.shell(shell)?;
        shell.memory.get(name).map(str::to_owned)
    }

    /// All variables of a shell with their values, and whether programs see them.
    pub fn variables(&self, shell: &str) -> Vec<(String, String, bool)> {
        let shell = self.scene.shell(shell);
        let all = shell
            .into_iter()
            .flat_map(|shell| shell.memory.variables.iter());
        all.map(|(name, variable)| (name.clone(), variable.shown(), variable.exported))
            .collect()
    }
}

/// The lines, with what is known so far of the command that runs.
fn all_lines(scene: &Scene, shell: &Shell, from: u64) -> Vec<Line> {
    let mut lines: Vec<Line> = shell.transcript.from(from).cloned().collect();
    for line in &mut lines {
        update(scene, shell, line);
    }
    lines.extend(gathering(scene, shell));
    lines
}

/// One line, with what is known so far of its command.
pub(super) fn line(scene: &Scene, shell: &str, id: u64) -> Option<Line> {
    let shell = scene.shell(shell)?;
    let line = shell.transcript.from(id).next();
    let mut line = line.filter(|line| line.id == id)?.clone();
    update(scene, shell, &mut line);
    Some(line)
}

/// A here-document that is being typed; its lines get these numbers for good once it ends.
fn gathering(scene: &Scene, shell: &Shell) -> impl Iterator<Item = Line> {
    let (time, next) = (scene.world().now(), shell.transcript.next());
    let typed = shell.gathering.iter().flat_map(Gathering::lines);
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

/// Says what the command that runs did so far. One that gave up may have been done all the same:
/// then its line says so.
fn update(scene: &Scene, shell: &Shell, line: &mut Line) {
    if line.kind != LineKind::Command {
        return;
    }
    if let Some(running) = shell
        .running
        .as_ref()
        .filter(|running| running.line == line.id)
    {
        line.did = Some(Box::new(scene.did(running.run, running.began)));
        return;
    }
    let run = shell.unsettled.iter().find(|pair| pair.1 == line.id);
    if let (Some((run, _)), Some(did)) = (run, line.did.as_mut()) {
        let since = scene.did(*run, scene.world().now());
        (did.term, did.index, did.revision) = (since.term, since.index, since.revision);
    }
}

fn head(scene: &Scene, shell: &Shell) -> view::Shell {
    view::Shell {
        name: shell.name.clone(),
        kind: shell.kind,
        title: title(scene, shell).join(" "),
        endpoint: shell.endpoint.clone(),
        state: shell.state(),
        lines: Vec::new(),
        queued: shell.pending.len(),
        since: shell.running.as_ref().map(|running| running.began),
        lease: lease(scene, shell),
        waiting: waiting(scene, shell),
        serves: serves(scene, shell),
    }
}

/// What `$LEASE` holds, while that lease lives.
fn lease(scene: &Scene, shell: &Shell) -> Option<String> {
    let text = shell.value(LEASE)?;
    let id = LeaseId(i64::from_str_radix(text, 16).ok()?);
    let node = scene.world().node(informed(scene))?;
    node.state().lessor.get(id)?;
    Some(text.to_owned())
}
