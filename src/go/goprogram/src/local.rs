//! Compiles and runs Go programs in the current process.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
};

use super::{Program, ProgramInput, ProgramOutput, ProgramSpec};
use gocompiler::{compile, package_loader};
use gomachine::{Breakpoint, DebugSnapshot, Machine, code::Code};
use units::Release;

/// The capacity of the compile cache. When the cache is full, the entry with the smallest key is
/// evicted.
const MAX_CACHED_PROGRAMS: usize = 64;

type CacheKey = (usize, String, String);
type CompileResult = Result<Arc<Code>, String>;

/// Compile results by release, file name and source. Time travel restarts programs often, and the same
/// source always compiles to the same code.
static COMPILE_CACHE: Mutex<BTreeMap<CacheKey, CompileResult>> = Mutex::new(BTreeMap::new());

/// Compiles a program against the etcd client of `release`, or returns the cached result. The error
/// is the compiler output that `go run` would print.
pub(super) fn compile_cached(release: Release, name: &str, text: &str) -> CompileResult {
    let cache_key = (release.index(), name.to_owned(), text.to_owned());
    let mut cache = COMPILE_CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(cached) = cache.get(&cache_key) {
        return cached.clone();
    }
    let result = compile(name, text, package_loader(release)).map(Arc::new);
    if cache.len() == MAX_CACHED_PROGRAMS {
        cache.pop_first();
    }
    cache.insert(cache_key, result.clone());
    result
}

/// Returns the compile errors that `go run` would print for a program, or an empty string if it
/// compiles.
#[must_use]
pub fn compile_errors(release: Release, name: &str, text: &str) -> String {
    compile_cached(release, name, text)
        .err()
        .unwrap_or_default()
}

/// Compiles a program and creates a machine that is ready to run it.
///
/// # Errors
/// Returns the compile errors as `go run` would print them.
pub fn create_machine(spec: &ProgramSpec) -> Result<Machine, String> {
    let code = if spec.is_shell_line() {
        super::shell_line::compile_shell_line(spec)?
    } else {
        compile_cached(spec.release, &spec.name, &spec.text)?
    };
    let mut machine = Machine::new(code, spec.words.clone(), spec.clock, spec.chance);
    machine.environment.clone_from(&spec.environment);
    Ok(machine)
}

/// Compiles and starts a program in the current process. This is the default `ProgramStarter`, and
/// it never returns `None`.
#[must_use]
pub fn start_in_process(spec: &ProgramSpec) -> Option<Result<Arc<dyn Program>, String>> {
    Some(create_machine(spec).map(|machine| Arc::new(machine) as Arc<dyn Program>))
}

impl Program for Machine {
    fn copy(&self) -> Arc<dyn Program> {
        Arc::new(self.clone())
    }

    fn go_on(&mut self, clock: i64, heard: Option<&ProgramInput>) -> ProgramOutput {
        deliver_input(self, clock, heard);
        let stretch = Self::run_batch(self);
        let exit = self.exit_code();
        ProgramOutput { stretch, exit }
    }

    fn look(&self, clock: i64, heard: Option<&ProgramInput>, until: Breakpoint) -> DebugSnapshot {
        let mut copy = self.clone();
        deliver_input(&mut copy, clock, heard);
        Self::inspect_at(copy, until)
    }

    fn lines_until(
        &self,
        clock: i64,
        heard: Option<&ProgramInput>,
        skipped: u32,
        source_lines: &[u32],
    ) -> Option<u32> {
        let mut copy = self.clone();
        copy.pause_only_at(source_lines);
        let snapshot = Program::look(
            &copy,
            clock,
            heard,
            Breakpoint {
                lines: skipped,
                at: None,
            },
        );
        snapshot.reached.then_some(snapshot.lines)
    }
}

fn deliver_input(machine: &mut Machine, clock: i64, input: Option<&ProgramInput>) {
    machine.clock = clock;
    match input {
        None => {}
        Some(ProgramInput::Slept(ask)) => machine.on_timer_expired(*ask),
        Some(ProgramInput::Answered {
            ask,
            answer,
            is_stream,
        }) => machine.on_response(*ask, answer.clone(), *is_stream),
    }
}
