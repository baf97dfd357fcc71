//! Checks that reject a parsed line before any of it runs.
//!
//! An interactive shell rejects a few single commands that are almost certainly mistakes. These
//! checks skip lines with `||`, `&&` or `if`, whose conditions have to run. In any other line, the
//! interpreter stops a range deletion that uses an unset variable: see `Interpreter::start_guarded`.

use crate::{SCRIPT_SHELL, commands, scene::Scene, view::Diagnostic};
use ::shell::grammar::Code;

impl Scene {
    /// Checks a parsed command line before it runs, and returns the reason to reject it as the
    /// error.
    pub(crate) fn precheck(
        &self,
        shell_index: usize,
        code: &Code,
        text: &str,
    ) -> Result<(), Diagnostic> {
        let shell = &self.shells[shell_index];
        let memory = &shell.memory;
        if shell.name == SCRIPT_SHELL {
            return Ok(());
        } else if let [program] = code.programs.as_slice()
            && code.is_pipeline()
            && !memory.state.has_function_or_alias(program)
            && (self.is_kill_of_member(program, text) || is_redis_set(program, text))
        {
            return Err(commands::command_not_found_error(program).into());
        }
        // Under `set -u`, an unset variable is a runtime error.
        let nounset = memory.state.nounset;
        let warning = code.find_warning(|name| nounset || memory.has_value(name));
        warning.map_or(Ok(()), |warning| Err(Diagnostic::Doubt(warning)))
    }

    /// Whether a command is `kill MEMBER`, which was meant as `sim kill MEMBER`.
    fn is_kill_of_member(&self, program: &str, text: &str) -> bool {
        let mut args = text.split_whitespace().skip_while(|arg| *arg != program);
        let is_member = |target| self.member_names().iter().any(|name| name == target);
        program == "kill" && args.nth(1).is_some_and(is_member)
    }
}

/// Whether a command is Redis's `SET KEY VALUE`, and not `set` with options or variables.
fn is_redis_set(program: &str, text: &str) -> bool {
    let first_arg = text.split_whitespace().nth(1).unwrap_or_default();
    program == "set"
        && commands::is_translatable_redis_command(text)
        && !first_arg.starts_with(['-', '+', '$'])
}
