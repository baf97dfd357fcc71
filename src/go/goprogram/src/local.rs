//! Compiles and runs Go programs in the current process.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
};

use super::{Program, ProgramInput, ProgramOutput, ProgramSpec, is_complete_program};
use gocompiler::{Fragment, FragmentCompiler, compile, package_loader};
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
fn compile_cached(release: Release, name: &str, text: &str) -> CompileResult {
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

/// The compiler's state after a list of fragments.
type CompiledFragments = (Release, Vec<Fragment>, Arc<FragmentCompiler>);

const MAX_CACHED_COMPILERS: usize = 8;

/// The most recently used come last. The states are too large to keep in a session's history.
static COMPILER_CACHE: Mutex<Vec<CompiledFragments>> = Mutex::new(Vec::new());

/// Returns the cached state after the most of the `earlier` fragments, and their number.
fn cached_compiler(
    release: Release,
    earlier: &[Fragment],
) -> Option<(usize, Arc<FragmentCompiler>)> {
    let mut cache = COMPILER_CACHE
        .lock()
        .unwrap_or_else(PoisonError::into_inner);
    let usable =
        (0..cache.len()).filter(|at| cache[*at].0 == release && earlier.starts_with(&cache[*at].1));
    let best = usable.max_by_key(|at| cache[*at].1.len())?;
    cache[best..].rotate_left(1);
    cache
        .last()
        .map(|(_, done, compiler)| (done.len(), compiler.clone()))
}

/// Compiles a list of fragments into code whose entry point runs only the last one.
fn compile_fragments(release: Release, fragments: &[Fragment]) -> CompileResult {
    let cached = cached_compiler(release, &fragments[..fragments.len().saturating_sub(1)]);
    let (done, mut compiler) =
        cached.unwrap_or_else(|| (0, Arc::new(FragmentCompiler::new(release))));
    let mut code = Code::default();
    for index in done..fragments.len() {
        let next = compiler.compile(&fragments[index])?;
        (compiler, code) = (Arc::new(next.0), next.1);
        if index + 2 >= fragments.len() {
            let mut cache = COMPILER_CACHE
                .lock()
                .unwrap_or_else(PoisonError::into_inner);
            if cache.len() == MAX_CACHED_COMPILERS {
                cache.remove(0);
            }
            cache.push((release, fragments[..=index].to_vec(), compiler.clone()));
        }
    }
    Ok(Arc::new(code))
}

/// Returns the compile errors that `go run` would print for a file after the `earlier` fragments, or an
/// empty string if it compiles.
#[must_use]
pub fn compile_errors(release: Release, name: &str, text: &str, earlier: &[Fragment]) -> String {
    let compiled = if is_complete_program(text) {
        compile_cached(release, name, text)
    } else {
        let fragment = Fragment {
            name: name.to_owned(),
            text: text.to_owned(),
            ..Fragment::default()
        };
        compile_fragments(release, &[earlier, &[fragment]].concat())
    };
    compiled.err().unwrap_or_default()
}

/// Compiles a program or fragment, and creates a machine that is ready to run it. `earlier` has run the
/// earlier fragments.
///
/// # Errors
/// Returns the compile errors as `go run` would print them.
pub fn create_machine(spec: &ProgramSpec, earlier: Option<&Machine>) -> Result<Machine, String> {
    let mut machine = if spec.fragments.is_empty() {
        let code = compile_cached(spec.release, &spec.name, &spec.text)?;
        Machine::new(code, spec.words.clone(), spec.clock, spec.chance)
    } else {
        let code = compile_fragments(spec.release, &spec.fragments)?;
        let mut machine = earlier
            .cloned()
            .unwrap_or_else(|| Machine::without_code(spec.chance));
        machine.load_fragment(code, spec.words.clone());
        machine
    };
    machine.environment.clone_from(&spec.environment);
    Ok(machine)
}

/// Compiles and starts a program in the current process. This is the default `ProgramStarter`, and
/// it never returns `None`.
#[must_use]
pub fn start_in_process(spec: &ProgramSpec) -> Option<Result<Arc<dyn Program>, String>> {
    Some(create_machine(spec, None).map(|machine| Arc::new(machine) as Arc<dyn Program>))
}

impl Program for Machine {
    fn copy(&self) -> Arc<dyn Program> {
        Arc::new(self.clone())
    }

    fn start_fragment(&self, spec: &ProgramSpec) -> Result<Arc<dyn Program>, String> {
        Ok(Arc::new(create_machine(spec, Some(self))?))
    }

    fn select_fragment(&self, fragment: u32, stopped: &[u32]) -> Arc<dyn Program> {
        let mut copy = self.clone();
        copy.switch_to_fragment(fragment, stopped);
        Arc::new(copy)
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
