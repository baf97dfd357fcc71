//! Runs a script in the simulated shell and formats its output as the recordings of bash have it.

use etcdscope::{
    session::{Action, FIRST_SHELL, Refusal, Session},
    shell::grammar::is_open,
    units::Micros,
};

/// Types one command and waits for its end; what it printed, and its status.
fn typed(session: &mut Session, shell: &str, text: &str) -> Result<(Vec<u8>, i32), Refusal> {
    let ticket = session.exec(shell, text, None)?;
    for _ in 0..300 {
        let report = session.exec_poll(&ticket);
        if let Some(code) = report.exit {
            return Ok((report.stdout, code));
        }
        let step = Action::Advance(Micros::from_ms(10));
        session.apply(step).expect("time is never refused");
    }
    let report = session.exec_poll(&ticket);
    let said = [report.stdout, b"it does not end\n".to_vec()];
    Ok((said.concat(), 1))
}

/// What a script prints line by line, and how it ends, as the recordings have it.
pub(crate) fn run(session: &mut Session, script: &str) -> String {
    run_in(session, FIRST_SHELL, script)
}

/// Like [`run`], in the named shell.
pub(crate) fn run_in(session: &mut Session, shell: &str, script: &str) -> String {
    let (mut open, mut said, mut status) = (String::new(), Vec::new(), 0);
    for line in script.lines() {
        open.push_str(line);
        if is_open(&open) {
            open.push('\n');
            continue;
        }
        let done = typed(session, shell, &open);
        let (out, code) = done.unwrap_or_else(|why| panic!("{open}: {why}"));
        said.extend(out);
        status = code;
        open.clear();
        if session.has_quit(shell) {
            break;
        }
    }
    if !session.has_quit(shell)
        && let Ok((out, code)) = typed(session, shell, "exit")
    {
        // The end of the script: what was trapped for it has its turn.
        said.extend(out);
        status = code;
    }
    let mut said = String::from_utf8_lossy(&said).into_owned();
    if status != 0 {
        said.push_str(&format!("= {status}\n"));
    }
    said
}
