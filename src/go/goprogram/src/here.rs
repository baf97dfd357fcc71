//! Programs that are compiled and run here.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
};

use super::{Heard, Program, ProgramOutput, Start};
use gocompiler::{compile, library};
use gomachine::{Look, Machine, Until, code::Code};
use units::Release;

/// Programs remembered; the first one goes when there are more.
const BUILT_MAX: usize = 64;

type Built = Result<Arc<Code>, String>;

/// Time travel starts programs again and again; what a text compiles to never changes.
static BUILT: Mutex<BTreeMap<(usize, String, String), Built>> = Mutex::new(BTreeMap::new());

/// The code of a program with a release's client, or what `go run` prints against it.
pub(super) fn build(release: Release, name: &str, text: &str) -> Built {
    let place = (release.place(), name.to_owned(), text.to_owned());
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = built.get(&place) {
        return known.clone();
    }
    let done = compile(name, text, library(release)).map(Arc::new);
    if built.len() == BUILT_MAX {
        built.pop_first();
    }
    built.insert(place, done.clone());
    done
}

/// What `go run` prints against a program before it runs; empty if nothing.
#[must_use]
pub fn mistakes(release: Release, name: &str, text: &str) -> String {
    build(release, name, text).err().unwrap_or_default()
}

/// A machine at a program's start.
///
/// # Errors
/// What `go run` prints against the program.
pub fn machine(start: &Start) -> Result<Machine, String> {
    let code = if start.is_line() {
        super::line::code(start)?
    } else {
        build(start.release, &start.name, &start.text)?
    };
    let mut machine = Machine::new(code, start.words.clone(), start.clock, start.chance);
    machine.environment.clone_from(&start.environment);
    Ok(machine)
}

/// Starts a program here.
#[must_use]
pub fn start(start: &Start) -> Option<Result<Arc<dyn Program>, String>> {
    Some(machine(start).map(|machine| Arc::new(machine) as Arc<dyn Program>))
}

impl Program for Machine {
    fn copy(&self) -> Arc<dyn Program> {
        Arc::new(self.clone())
    }

    fn go_on(&mut self, clock: i64, heard: Option<&Heard>) -> ProgramOutput {
        hear(self, clock, heard);
        let stretch = Self::go_on(self);
        let exit = self.exit();
        ProgramOutput { stretch, exit }
    }

    fn look(&self, clock: i64, heard: Option<&Heard>, until: Until) -> Look {
        let mut copy = self.clone();
        hear(&mut copy, clock, heard);
        Self::look(copy, until)
    }
}

fn hear(machine: &mut Machine, clock: i64, heard: Option<&Heard>) {
    machine.clock = clock;
    match heard {
        None => {}
        Some(Heard::Slept(ask)) => machine.slept(*ask),
        Some(Heard::Answered {
            ask,
            answer,
            is_stream,
        }) => machine.answered(*ask, answer.clone(), *is_stream),
    }
}
