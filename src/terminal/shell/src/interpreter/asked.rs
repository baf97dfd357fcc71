//! What others may ask a script about itself.

use super::{
    Interpreter, Memory,
    hub::{Source, Target},
    process::{Doing, Process},
};
use crate::Job;
use ctl::job::Output;
use goprogram::GoProgram;

impl Interpreter {
    /// The programs that the prompt waits for.
    fn jobs(&self) -> impl Iterator<Item = &Job> {
        let processes = self.processes.iter().filter(|process| !process.background);
        processes.filter_map(Process::runs)
    }

    /// Whether something waits for what is typed.
    pub fn reads(&self) -> bool {
        self.processes.iter().any(|process| match &process.doing {
            Doing::Job(work) => work.reads && work.streams.input == Source::Screen,
            Doing::Read(reading) => reading.from == Source::Screen,
            Doing::Gather(gathering) => gathering.streams.input == Source::Screen,
            _ => false,
        })
    }

    /// What its line leaves to those after it, once it has ended.
    pub const fn left(&self) -> Option<&Memory> {
        self.left.as_ref()
    }

    /// Whether it ended the shell, not only its line.
    pub const fn quits(&self) -> bool {
        self.quits
    }

    /// Whether a terminal would be gone with it.
    pub const fn exits(&self) -> bool {
        self.quits && !self.mistaken
    }

    /// Whether nothing of it runs any more.
    pub const fn is_over(&self) -> bool {
        self.processes.is_empty()
    }

    /// What it wants done to the world, and whether the screen shows what is said against it.
    pub fn wish(&self) -> Option<(String, bool)> {
        self.processes
            .iter()
            .find_map(|process| match &process.doing {
                Doing::World(line, streams) => {
                    let shown = streams.to[1] == Target::Screen(Output::Err);
                    Some((line.clone(), shown))
                }
                _ => None,
            })
    }

    /// The program that holds its shell, as its words say it.
    pub fn title(&self) -> Option<&str> {
        self.jobs().find(|job| job.holds()).map(Job::title)
    }

    /// The Go program that runs among its own, also one that the prompt doesn't wait for.
    pub fn go_program(&self) -> Option<&GoProgram> {
        let all = self.processes.iter().filter_map(Process::runs);
        self.jobs().chain(all).find_map(Job::program)
    }

    /// Whether it waits for a password, which no terminal shows.
    pub fn hides(&self) -> bool {
        self.jobs().any(Job::hides)
    }

    /// Whether it holds its shell until it is interrupted.
    pub fn holds(&self) -> bool {
        self.jobs().any(Job::holds)
    }

    /// How programs ended that it began with `&`, as `$!` showed them.
    pub fn ended(&self) -> impl Iterator<Item = (u64, i32)> {
        let ended = self.hub.ended.iter();
        ended.map(|(process, status)| (self.hub.shown(*process), *status))
    }

    /// Whether it waits for programs that were begun with `&`.
    pub fn waits(&self) -> bool {
        let waits = |process: &Process| matches!(process.doing, Doing::Wait(_));
        self.processes.iter().any(waits)
    }
}
