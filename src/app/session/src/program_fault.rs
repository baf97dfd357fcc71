//! What happens to a Go program that runs in a shell, while the cluster goes on: it is stopped, as
//! by a long pause of its garbage collector, killed, or cut off from all members.

use super::{
    Refusal,
    scene::Scene,
    view::{Happening, Objection},
};
use ctl::job::{Event, Signal};
use sim::{Notice, Owner};
use units::StateHash;

/// What can happen to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgramFault {
    /// SIGSTOP: its goroutines stand still, and its timers ring when it goes on.
    Freeze,
    /// SIGCONT.
    Thaw,
    Kill,
    /// Nothing gets from it to members, or back, until that is healed.
    Cut,
    Heal,
}

impl ProgramFault {
    /// The fault that a word of `sim` names.
    pub(super) fn named(word: &str) -> Option<Self> {
        Some(match word {
            "freeze" => Self::Freeze,
            "thaw" => Self::Thaw,
            "kill" => Self::Kill,
            "cut" => Self::Cut,
            "heal" => Self::Heal,
            _ => return None,
        })
    }
}

/// The last part of a path.
fn file(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

impl Scene {
    /// The Go programs that run, each with the words that it was started with, its file first.
    pub(super) fn go_programs(&self) -> impl Iterator<Item = (u64, &[String])> {
        let lines = self
            .shells()
            .flat_map(|shell| shell.running.iter().chain(&shell.background));
        lines.filter_map(|running| {
            let start = running.program.go_program()?.start();
            (!start.is_line()).then_some((running.run, start.words.as_slice()))
        })
    }

    /// The program of a file; of several, the one that was started with these words too.
    fn program_of(&self, words: &[String]) -> Result<u64, Refusal> {
        let name = words.first().map_or("", String::as_str);
        let fits = |started: &[String]| {
            let own = started.first().is_some_and(|own| file(own) == file(name));
            own && words.iter().skip(1).all(|word| started.contains(word))
        };
        let mut found: Vec<_> = self.go_programs().filter(|(_, own)| fits(own)).collect();
        found.sort_unstable();
        match found.as_slice() {
            [] => Err(Refusal::NoProgram(words.join(" "))),
            [(run, first), others @ ..] if others.iter().all(|(_, own)| own == first) => Ok(*run),
            _ => Err(Refusal::SeveralPrograms(name.to_owned())),
        }
    }

    /// Breaks or repairs a program.
    pub(super) fn program_fault(
        &mut self,
        what: ProgramFault,
        words: &[String],
    ) -> Result<String, Objection> {
        let refused = |why| Objection::Refused(Some("sim"), why);
        let run = self.program_of(words).map_err(refused)?;
        let is_new = match what {
            ProgramFault::Freeze if self.frozen.contains_key(&run) => false,
            ProgramFault::Freeze => self.frozen.insert(run, Vec::new()).is_none(),
            ProgramFault::Thaw => match self.frozen.remove(&run) {
                Some(mut slept) => {
                    // Go looks at its timers before it looks at the network.
                    slept.sort_by_key(|notice| !matches!(notice, Notice::Timer { .. }));
                    let events = slept.into_iter().map(super::event_of);
                    self.due.extend(events.map(|event| (run, event)));
                    true
                }
                None => false,
            },
            ProgramFault::Kill => {
                self.frozen.remove(&run);
                self.due.push((run, Event::Signal(Signal::Kill)));
                true
            }
            ProgramFault::Cut => self.world.cut_off(Owner(run)),
            ProgramFault::Heal => self.world.reconnect(Owner(run)),
        };
        if !is_new {
            return Err(refused(Refusal::ProgramIsSo(words.join(" "))));
        }
        self.rule(Happening::Program(words.join(" "), what));
        Ok(String::new())
    }

    /// Keeps what a stopped program would hear; says whether it did.
    pub(super) fn sleeps_through(&mut self, notice: &Notice) -> bool {
        let slept = self.frozen.get_mut(&notice.owner().0);
        slept.map(|slept| slept.push(notice.clone())).is_some()
    }

    /// Gives programs what is due once the line has done what it wants.
    pub(super) fn hand_over_due(&mut self) {
        for (run, event) in std::mem::take(&mut self.due) {
            self.note_answer(run, &event);
            if let Some(place) = self.place_of_run(run) {
                self.tell(place, event);
            } else if let Some((place, nth)) = self.background(run) {
                self.tell_background(place, nth, event);
            }
        }
    }

    pub(super) fn fold_programs(&self, hash: &mut StateHash) {
        for (run, slept) in &self.frozen {
            hash.u64(*run).len(slept.len());
        }
    }
}
