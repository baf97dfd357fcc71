//! Runs a script in the simulated shell and formats its output like the recordings of real bash.

use session::{FIRST_SHELL, Refusal, Session};
use shell::grammar::is_incomplete_script;
use units::Micros;

/// Runs one command and waits up to 3 seconds of virtual time for it. Returns its stdout and exit
/// status.
fn exec_and_wait(
    session: &mut Session,
    shell: &str,
    text: &str,
) -> Result<(Vec<u8>, i32), Refusal> {
    let ticket = session.exec(shell, text, None)?;
    for _ in 0..300 {
        let report = session.exec_poll(&ticket);
        if let Some(code) = report.exit {
            return Ok((report.stdout, code));
        }
        session.advance(Micros::from_ms(10));
    }
    let report = session.exec_poll(&ticket);
    let output = [report.stdout, b"it does not end\n".to_vec()];
    Ok((output.concat(), 1))
}

/// Runs a script line by line in the first shell. Returns its stdout, followed by `= STATUS` if the
/// exit status is nonzero.
pub(crate) fn run_script(session: &mut Session, script: &str) -> String {
    run_script_in_shell(session, FIRST_SHELL, script)
}

/// Like [`run_script`], in the named shell.
pub(crate) fn run_script_in_shell(session: &mut Session, shell: &str, script: &str) -> String {
    let (mut pending, mut output, mut status) = (String::new(), Vec::new(), 0);
    for line in script.lines() {
        pending.push_str(line);
        if is_incomplete_script(&pending) {
            pending.push('\n');
            continue;
        }
        let done = exec_and_wait(session, shell, &pending);
        let (out, code) = done.unwrap_or_else(|error| panic!("{pending}: {error}"));
        output.extend(out);
        status = code;
        pending.clear();
        if session.has_shell_exited(shell) {
            break;
        }
    }
    if !session.has_shell_exited(shell)
        && let Ok((out, code)) = exec_and_wait(session, shell, "exit")
    {
        // Exiting at the end of the script runs any `EXIT` trap.
        output.extend(out);
        status = code;
    }
    let mut output = String::from_utf8_lossy(&output).into_owned();
    if status != 0 {
        output.push_str(&format!("= {status}\n"));
    }
    output
}
