//! What lines leave: variables and the like to those after them, and programs beside the prompt.

use std::sync::Arc;

use super::{scene::Scene, shell::Running};
use ::shell::Interpreter;
use ctl::{
    Note,
    job::{Effect, Event, Signal},
};
use sim::Owner;

impl Scene {
    /// A program leaves the prompt: a script's variables stay, and what it began with `&` runs on.
    pub(super) fn leave(&mut self, place: usize, mut running: Running, code: i32) {
        let (mut stays, mut kills) = (false, Vec::new());
        let now = self.world.now();
        let script = &mut running.program;
        if let Some(memory) = script.left().cloned() {
            stays = !script.is_over();
            let (quits, exits) = (script.quits(), script.exits());
            kills = script.take_kills();
            let ended: Vec<(u64, i32)> = script.ended().collect();
            let shell = self.shell_mut(place);
            shell.memory = memory;
            for (number, status) in ended {
                shell.memory.state.note_end(number, status);
            }
            shell.quit = quits;
            if exits {
                shell.memory.state.errexit = false;
                shell.cancellations += 1;
                shell.transcript.note(now, Note::ShellExit);
                self.drop_pending(place, code);
            } else if quits && shell.memory.state.nounset {
                self.cancel_queued_lines(place, code);
            }
        }
        if stays {
            self.shell_mut(place).background.push(running);
        } else {
            self.frozen.remove(&running.run);
            self.world.forget(Owner(running.run));
        }
        self.strike(place, kills);
    }

    /// Where a line runs beside the prompt.
    pub(super) fn background(&self, run: u64) -> Option<(usize, usize)> {
        let mut shells = self.shells.iter().enumerate();
        shells.find_map(|(place, shell)| {
            let nth = shell
                .background
                .iter()
                .position(|running| running.run == run)?;
            Some((place, nth))
        })
    }

    /// Gives an event to a line that runs beside the prompt.
    pub(super) fn tell_background(&mut self, place: usize, nth: usize, event: Event) {
        let unix = self.world.config().unix + self.world.now();
        let mut running = self.shell_mut(place).background.remove(nth);
        running.program.set_clock(unix);
        running.note(&event);
        let effects = running.program.step(event, &mut self.files);
        self.carry_out_background((place, nth), running, effects);
        self.hand_over_due();
    }

    fn carry_out_background(
        &mut self,
        (place, nth): (usize, usize),
        running: Running,
        effects: Vec<Effect>,
    ) {
        let front = self.shell_mut(place).running.replace(running);
        self.do_effects(place, effects);
        let shell = self.shell_mut(place);
        let Some(mut running) = std::mem::replace(&mut shell.running, front) else {
            return;
        };
        let printed = std::mem::take(&mut running.printed);
        match &mut shell.running {
            Some(front) => front.printed.join(printed),
            None => shell.loose.join(printed),
        }
        let over = running.program.is_over();
        let mut ended: Vec<(u64, i32)> = running.program.ended().collect();
        ended.retain(|(number, status)| shell.memory.state.note_end(*number, *status));
        if over {
            self.frozen.remove(&running.run);
            self.world.forget(Owner(running.run));
        } else {
            shell.background.insert(nth, running);
        }
        // The prompt may wait for it.
        let shell = Arc::make_mut(&mut self.shells[place]);
        let others = !shell.background.is_empty();
        let front = shell.running.as_mut().map(|running| &mut running.program);
        let told =
            |interpreter: &&mut Interpreter| over || (!ended.is_empty() && interpreter.waits());
        if let Some(script) = front.filter(told) {
            let effects = script.set_others(others, &ended, &mut self.files);
            self.serve_line(place, effects);
            self.next_turn(place);
        }
    }

    /// Hands on what `kill` named in lines beside the prompt.
    pub(super) fn pass_kills(&mut self, place: usize) {
        let running = self.shell_mut(place).running.as_mut();
        let kills = running.map_or_else(Vec::new, |running| running.program.take_kills());
        self.strike(place, kills);
    }

    fn strike(&mut self, place: usize, kills: Vec<(u64, Signal)>) {
        for (number, signal) in kills {
            let count = self.shells[place].background.len();
            for nth in (0..count).rev() {
                let mut running = self.shell_mut(place).background.remove(nth);
                let effects = running
                    .program
                    .strike_shown(number, signal, &mut self.files);
                self.carry_out_background((place, nth), running, effects);
            }
        }
    }
}
