//! Checks that reject a parsed line before any of it runs.
//!
//! An interactive shell rejects a few single commands that are almost certainly mistakes. These
//! checks skip lines with `||`, `&&` or `if`, whose conditions have to run. Input replayed from
//! sessions saved in older file formats (versions 1 to 4) still gets the broader checks that those
//! versions applied. In any other line, the interpreter stops a range deletion that uses an unset
//! variable: see `Interpreter::start_guarded`.

use crate::{
    SCRIPT_SHELL,
    commands::{self, CommandError},
    scene::Scene,
    view::Diagnostic,
};
use ::shell::{Memory, grammar::Code, wrapper};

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
        if self.input_format.is_legacy() {
            self.precheck_legacy(memory, code, text)?;
        } else if shell.name == SCRIPT_SHELL {
            return Ok(());
        } else if let [program] = code.programs.as_slice()
            && code.is_pipeline()
            && !memory.state.has_function_or_alias(program)
            && (self.is_kill_of_member(program, text) || is_redis_set(program, text))
        {
            return Err(commands::command_not_found_error(program).into());
        }
        // Under `set -u`, an unset variable is a runtime error.
        let nounset = memory.state.nounset && !self.input_format.is_legacy();
        let warning = code.find_warning(|name| nounset || memory.has_value(name));
        warning.map_or(Ok(()), |warning| Err(Diagnostic::Doubt(warning)))
    }

    /// Whether a command is `kill MEMBER`, which was meant as `sim kill MEMBER`.
    fn is_kill_of_member(&self, program: &str, text: &str) -> bool {
        let mut args = text.split_whitespace().skip_while(|arg| *arg != program);
        let is_member = |target| self.member_names().iter().any(|name| name == target);
        program == "kill" && args.nth(1).is_some_and(is_member)
    }

    /// Applies the checks for sessions saved in older file formats (versions 1 to 4): a whole line
    /// is rejected if any program in it does not exist.
    fn precheck_legacy(
        &self,
        memory: &Memory,
        code: &Code,
        text: &str,
    ) -> Result<(), CommandError> {
        let has_known_program = code
            .programs
            .iter()
            .any(|program| memory.is_builtin_or_defined(program));
        if !has_known_program
            && let Some(error) = commands::member_down_error(text, &self.down_member_names())
        {
            return Err(error);
        }
        for program in &code.programs {
            let redis_set = program == "set"
                && commands::is_translatable_redis_command(text)
                && !text.contains(" -");
            let known =
                memory.is_builtin_or_defined(program) || wrapper::may_be_wrapper(program, text);
            let known = known && !redis_set && !self.is_kill_of_member(program, text);
            let known =
                known || (self.kubelet.is_some() && ::shell::is_kubernetes_node_program(program));
            if let Some(error) = commands::unknown_command_error(program).filter(|_| !known) {
                return Err(error);
            }
            // A line may write the script that it runs.
            let is_path_used_once =
                program.contains('/') && text.matches(program.as_str()).count() == 1;
            if is_path_used_once && !memory.legacy_path_exists(program, &self.files) {
                return Err(CommandError::Program(program.clone(), None));
            }
        }
        Ok(())
    }
}

/// Whether a command is Redis's `SET KEY VALUE`, and not `set` with options or variables.
fn is_redis_set(program: &str, text: &str) -> bool {
    let first_arg = text.split_whitespace().nth(1).unwrap_or_default();
    program == "set"
        && commands::is_translatable_redis_command(text)
        && !first_arg.starts_with(['-', '+', '$'])
}
