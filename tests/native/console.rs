//! Tests for the I/O of Go programs apart from etcd: reading stdin, handling signals, and sharing
//! the session's files with the shell.

use session::{Input, Report, Seek, Session};
use sim::Config;
use units::Micros;

/// Creates a session with the given program in `main.go`.
fn session_with_program(program: &str) -> Session {
    let mut session = Session::with_ready_cluster(Config::tutorial());
    let bytes = program.as_bytes().to_vec().into();
    let path = "main.go".to_owned();
    let file = session.apply_input(Input::File { path, bytes });
    file.expect("the file fits in the session");
    session
}

/// Runs a command to completion. `while_running` is called once the command has run for 500 ms of
/// virtual time.
fn run_command(
    session: &mut Session,
    line: &str,
    while_running: impl FnOnce(&mut Session),
) -> Report {
    let ticket = session.exec("shell 1", line, None);
    let ticket = ticket.expect("the shell is idle");
    advance_time_ms(session, 500);
    while_running(session);
    for _ in 0..1_000 {
        let report = session.exec_poll(&ticket);
        if report.exit.is_some() {
            return report;
        }
        advance_time_ms(session, 10);
    }
    panic!("{line} does not end");
}

fn advance_time_ms(session: &mut Session, ms: u64) {
    session.advance(Micros::from_ms(ms));
}

fn output_and_exit_code(report: &Report) -> (String, i32) {
    let text = [&report.stdout[..], &report.stderr].concat();
    let code = report.exit.unwrap_or_default();
    (String::from_utf8_lossy(&text).into_owned(), code)
}

const SUM_PROGRAM: &str = "package main

import (
	\"bufio\"
	\"fmt\"
	\"os\"
)

func main() {
	sum, lines := 0, bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var n int
		if _, err := fmt.Sscan(lines.Text(), &n); err != nil {
			fmt.Println(lines.Text(), err)
		}
		sum += n
	}
	fmt.Println(sum)
}
";

#[test]
fn go_program_reads_stdin_from_a_pipe_or_the_terminal() {
    let mut session = session_with_program(SUM_PROGRAM);
    let piped = run_command(&mut session, "printf '3\\nx\\n4' | go run main.go", |_| {});
    assert_eq!(
        output_and_exit_code(&piped),
        ("x expected integer\n7\n".to_owned(), 0)
    );
    let typed = run_command(&mut session, "go run main.go", |session| {
        let shell = "shell 1".to_owned();
        let text = "5\n6\n".to_owned();
        let input = Input::Stdin { shell, text };
        session
            .apply_input(input)
            .expect("the program is reading input");
        advance_time_ms(session, 100);
        let shell = "shell 1".to_owned();
        let end = session.apply_input(Input::EndOfInput { shell });
        end.expect("the program is reading input");
    });
    let (text, code) = output_and_exit_code(&typed);
    assert!(text.ends_with("11\n") && code == 0, "{text}");
}

const SIGNAL_PROGRAM: &str = "package main

import (
	\"context\"
	\"fmt\"
	\"os\"
	\"os/signal\"
	\"syscall\"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	<-ctx.Done()
	fmt.Println(\"tidied up:\", context.Cause(ctx))
}
";

#[test]
fn go_program_that_handles_sigint_exits_cleanly() {
    let interrupt = |session: &mut Session| {
        let shell = "shell 1".to_owned();
        let done = session.apply_input(Input::Interrupt { shell });
        done.expect("the program is running");
    };
    let mut session = session_with_program(SIGNAL_PROGRAM);
    let result = output_and_exit_code(&run_command(&mut session, "go run main.go", interrupt));
    let caught = "tidied up: interrupt signal received\n";
    assert_eq!(result, (caught.to_owned(), 0));
    let mut session = session_with_program("package main\n\nfunc main() { select {} }\n");
    let result = output_and_exit_code(&run_command(&mut session, "go run main.go", interrupt));
    assert!(result.1 != 0, "{result:?}");
}

const COPY_FILE_PROGRAM: &str = "package main

import (
	\"fmt\"
	\"os\"
)

func main() {
	text, err := os.ReadFile(\"in.txt\")
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	fmt.Println(os.WriteFile(\"out.txt\", append(text, \"and more\\n\"...), 0o644))
}
";

#[test]
fn go_program_shares_files_with_the_shell_and_replays_identically() {
    let mut session = session_with_program(COPY_FILE_PROGRAM);
    let result = output_and_exit_code(&run_command(&mut session, "go run main.go", |_| {}));
    let missing = "open in.txt: no such file or directory\nexit status 1\n";
    assert_eq!(result, (missing.to_owned(), 1));
    let then = session.now();
    let line = "echo hello > in.txt; go run main.go && cat out.txt";
    let result = output_and_exit_code(&run_command(&mut session, line, |_| {}));
    assert_eq!(result, ("<nil>\nhello\nand more\n".to_owned(), 0));
    let after = (session.now(), session.hash());
    for moment in [then, after.0] {
        let seek = session.seek(Seek::To(moment));
        seek.expect("the time is within the retained history");
    }
    assert_eq!(session.hash(), after.1);
}
