//! Checks that reject a parsed line before any of it runs.
//!
//! An interactive shell rejects a few single commands that are almost certainly mistakes. It never
//! rejects a line with `||`, `&&` or `if`, because the guard has to run. Inputs from script formats
//! 1 to 4 keep the broader checks of their time.

use super::{
    SCRIPT_SHELL,
    commands::{self, Mistake},
    scene::Scene,
    view::Objection,
};
use ::shell::{Memory, grammar::Code, wrapper};

impl Scene {
    /// Returns the reason not to run a line, if there is one.
    pub(super) fn precheck(&self, place: usize, code: &Code, text: &str) -> Result<(), Objection> {
        let shell = &self.shells[place];
        let memory = &shell.memory;
        if self.legacy_input {
            self.precheck_legacy(memory, code, text)?;
        } else if shell.name == SCRIPT_SHELL {
            return Ok(());
        } else if let [program] = code.programs.as_slice()
            && code.is_pipeline()
            && !memory.state.knows(program)
            && (self.kills_member(program, text) || is_redis_set(program, text))
        {
            return Err(commands::missing(program).into());
        }
        // Under `set -u`, an unset variable is a runtime error.
        let nounset = memory.state.nounset && !self.legacy_input;
        let doubt = code.doubt(|name| nounset || memory.has_value(name));
        doubt.map_or(Ok(()), |doubt| Err(Objection::Doubt(doubt)))
    }

    /// Whether a command is `kill MEMBER`, which was meant as `sim kill MEMBER`.
    fn kills_member(&self, program: &str, text: &str) -> bool {
        let mut words = text.split_whitespace().skip_while(|word| *word != program);
        let is_member = |target| self.member_names().iter().any(|name| name == target);
        program == "kill" && words.nth(1).is_some_and(is_member)
    }

    /// Formats 1 to 4 rejected a whole line if it named a missing program anywhere.
    fn precheck_legacy(&self, memory: &Memory, code: &Code, text: &str) -> Result<(), Mistake> {
        let own = code.programs.iter().any(|program| memory.knows(program));
        if !own && let Some(mistake) = commands::sought(text, &self.names_down()) {
            return Err(mistake);
        }
        for program in &code.programs {
            let redis_set = program == "set" && commands::is_redis(text) && !text.contains(" -");
            let known = memory.knows(program) || wrapper::may_wrap(program, text);
            let known = known && !redis_set && !self.kills_member(program, text);
            let known = known || (self.kubelet.is_some() && ::shell::is_nodes(program));
            if let Some(mistake) = commands::unknown(program).filter(|_| !known) {
                return Err(mistake);
            }
            // A line may write the script that it runs.
            let once = program.contains('/') && text.matches(program.as_str()).count() == 1;
            if once && !memory.finds(program, &self.files) {
                return Err(Mistake::Program(program.clone(), None));
            }
        }
        Ok(())
    }
}

/// Whether a command is Redis's `SET KEY VALUE`, and not `set` with options or variables.
fn is_redis_set(program: &str, text: &str) -> bool {
    let first_arg = text.split_whitespace().nth(1).unwrap_or_default();
    program == "set" && commands::is_redis(text) && !first_arg.starts_with(['-', '+', '$'])
}
