//! Tests for a session's shells: pasted lines, binary and large values, stdin, watches, and polling
//! the commands that `exec` starts.

use super::*;

#[test]
fn ten_thousand_pasted_lines_all_run() {
    let mut session = ready_session();
    let lines: Vec<String> = (0..10_000)
        .map(|number| format!("put key{} {number}", number % 7))
        .collect();
    submit(&mut session, SHELL, &lines.join("\n"));
    while session.is_any_shell_busy() {
        advance(&mut session, Micros::from_secs(1));
    }
    assert_eq!(session.cluster().revision, 10_001);
    let shell = session.shell(SHELL).expect("the shell exists");
    assert_eq!(
        shell.lines.last().map(|line| line.text.as_str()),
        Some("OK")
    );
    assert!(shell.lines.iter().all(|line| line.kind != LineKind::Err));
}

#[test]
fn pasted_lines_beyond_the_queue_limit_are_rejected_with_an_error() {
    let mut session = ready_session();
    submit(&mut session, SHELL, &"put a 1\n".repeat(25_000));
    let shell = session.shell(SHELL).expect("the shell exists");
    assert_eq!(shell.queued, 19_999, "one runs, the rest of 20,000 wait");
    let error = shell.lines.iter().find(|line| line.kind == LineKind::Err);
    let text = error.map(|line| line.text.as_str()).expect("a message");
    assert!(text.contains("Ctrl-C"), "{text}");
    session
        .apply_input(Input::Interrupt {
            shell: SHELL.to_owned(),
        })
        .expect("the shell exists");
    assert_eq!(session.shell(SHELL).map(|shell| shell.queued), Some(0));
}

#[test]
fn binary_and_unicode_values_are_stored_and_displayed() {
    let mut session = ready_session();
    assert_eq!(stdout_of(&mut session, "put emoji '👩‍🚀 é'"), "OK\n");
    assert_eq!(stdout_of(&mut session, "get emoji"), "emoji\n👩‍🚀 é\n");
    assert_eq!(stdout_of(&mut session, "put nul $'a\\x00b\\xff'"), "OK\n");
    let report = run(&mut session, "get nul");
    assert_eq!(report.stdout, b"nul\na\0b\xff\n");
    let shell = session.shell("api").expect("the shell exists");
    assert_eq!(
        shell.lines.last().map(|line| line.text.as_str()),
        Some("a␀b\u{fffd}")
    );
}

#[test]
fn two_megabyte_value_is_rejected_and_one_megabyte_is_stored() {
    let mut session = ready_session();
    let value = "x".repeat(2 << 20);
    let text = stderr_of(&mut session, &format!("put big {value}"));
    assert!(
        text.contains("larger than max") || text.contains("too large"),
        "{text}"
    );
    let value = "y".repeat(1 << 20);
    assert_eq!(stdout_of(&mut session, &format!("put big {value}")), "OK\n");
    assert_eq!(
        stdout_of(&mut session, "get big"),
        format!("big\n{value}\n")
    );
    let shell = session.shell("api").expect("the shell exists");
    let longest = shell.lines.iter().map(|line| line.text.len()).max();
    assert!(
        longest < Some(20_000),
        "a transcript shows the beginning of long lines"
    );
}

#[test]
fn watch_keeps_running_until_interrupted() {
    let mut session = ready_session();
    let ticket = session
        .exec("watcher", "watch hello", None)
        .expect("a shell is opened");
    assert_eq!(
        wait_for_command(&mut session, &ticket).status,
        Status::Holding
    );
    assert_eq!(
        session.shell("watcher").map(|shell| shell.title),
        Some("watch hello".to_owned())
    );
    assert_eq!(stdout_of(&mut session, "put hello world"), "OK\n");
    advance(&mut session, Micros::from_ms(50));
    let report = session.output("watcher").expect("the watch is running");
    assert_eq!(report.stdout, b"PUT\nhello\nworld\n");
    assert!(!session.is_any_shell_busy(), "what holds does not count");
    session
        .apply_input(Input::Interrupt {
            shell: "watcher".to_owned(),
        })
        .expect("the shell exists");
    let report = session.exec_poll(&ticket);
    assert_eq!((report.status, report.exit), (Status::Done, Some(130)));
}

#[test]
fn typed_input_goes_to_the_command_reading_stdin() {
    let mut session = ready_session();
    let ticket = session
        .exec("api", "put text", None)
        .expect("a shell is opened");
    assert_eq!(
        wait_for_command(&mut session, &ticket).status,
        Status::Reading
    );
    submit(&mut session, "api", "one");
    let (shell, text) = ("api".to_owned(), "two".to_owned());
    session
        .apply_input(Input::Stdin {
            shell: shell.clone(),
            text,
        })
        .expect("the command is reading stdin");
    session
        .apply_input(Input::EndOfInput { shell })
        .expect("the command is reading stdin");
    assert_eq!(wait_for_command(&mut session, &ticket).exit, Some(0));
    assert_eq!(stdout_of(&mut session, "get text"), "text\none\ntwo\n");
    assert_eq!(
        stdout_of(&mut session, "put text <<~EOF\nthree\nEOF"),
        "OK\n"
    );
    assert_eq!(stdout_of(&mut session, "get text"), "text\nthree\n");
}

#[test]
fn exec_accepts_only_one_complete_command_and_its_result_can_be_polled() {
    let mut session = ready_session();
    let many = session.exec("api", "put a 1\nput b 2", None);
    assert_eq!(many.expect_err("two commands"), Refusal::ManyCommands);
    for text in [
        "put a <<EOF\n1",
        "put a 1 |",
        "false &&",
        "put a \\",
        "if x=(a)",
    ] {
        let open = session.exec("api", text, None);
        assert_eq!(
            open.expect_err("the command is incomplete"),
            Refusal::OpenHereDocument
        );
    }
    let mut tickets = Vec::new();
    for line in ["put a 1", "get a", "nonsense", "get a --keys-only"] {
        tickets.push(
            session
                .exec("api", line, None)
                .expect("the command is queued"),
        );
    }
    advance(&mut session, Micros::from_secs(1));
    let reports: Vec<Report> = tickets
        .iter()
        .map(|ticket| session.exec_poll(ticket))
        .collect();
    assert!(reports.iter().all(|report| report.status == Status::Done));
    let texts: Vec<&[u8]> = reports
        .iter()
        .map(|report| report.stdout.as_slice())
        .collect();
    assert_eq!(texts, [b"OK\n".as_slice(), b"a\n1\n", b"", b"a\n\n"]);
    assert_eq!(reports[2].exit, Some(127));
}

#[test]
fn interrupt_ends_running_and_queued_commands_with_130() {
    let mut session = ready_session();
    let watch = session
        .exec("api", "watch a", None)
        .expect("a shell is opened");
    let queued = session
        .exec("api", "put a 1", None)
        .expect("the command is queued");
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(session.exec_poll(&queued).status, Status::Running);
    session
        .apply_input(Input::Interrupt {
            shell: "api".to_owned(),
        })
        .expect("the shell exists");
    assert_eq!(session.exec_poll(&queued).exit, Some(130));
    assert_eq!(session.exec_poll(&watch).exit, Some(130));
    assert_eq!(session.cluster().revision, 1, "the put never ran");
}

#[test]
fn a_here_document_can_be_typed_line_by_line() {
    let mut session = ready_session();
    submit(&mut session, SHELL, "put poem <<EOF");
    assert_eq!(session.shell_state(SHELL), Some(ShellState::Reading));
    submit(&mut session, SHELL, "one");
    let shown = |session: &Session| {
        let lines = session.shell(SHELL).expect("the shell exists").lines;
        lines
            .into_iter()
            .map(|line| (line.id, line.text))
            .collect::<Vec<_>>()
    };
    let typed = [(0, "put poem <<EOF".to_owned()), (1, "one".to_owned())];
    assert_eq!(shown(&session), typed);
    submit(&mut session, SHELL, "EOF");
    assert_eq!(shown(&session)[..2], typed);
    advance(&mut session, Micros::from_secs(1));
    submit(&mut session, SHELL, "put prose <<EOF\ntwo");
    session
        .apply_input(Input::EndOfInput {
            shell: SHELL.to_owned(),
        })
        .expect("a here-document is open");
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(
        stdout_of(&mut session, "get p --prefix"),
        "poem\none\n\nprose\ntwo\n\n"
    );
}

#[test]
fn lease_grant_sets_the_lease_variable_in_its_own_shell() {
    let mut session = ready_session();
    let error = stderr_of(&mut session, "put early v --lease=$LEASE");
    assert!(error.contains("variable LEASE is not set"), "{error}");
    let granted = stdout_of(&mut session, "lease grant 600");
    let id = granted
        .split(' ')
        .nth(1)
        .expect("lease ID granted")
        .to_owned();
    let before = session.hash();
    assert_eq!(stdout_of(&mut session, "put k v --lease=$LEASE"), "OK\n");
    let output = stdout_of(&mut session, "lease timetolive $LEASE --keys");
    assert!(
        output.starts_with(&format!("lease {id} granted")),
        "{output}"
    );
    assert!(output.contains("attached keys([k])"), "{output}");
    let lease = |session: &Session, name: &str| session.shell(name).and_then(|shell| shell.lease);
    assert_eq!(lease(&session, "api").as_deref(), Some(id.as_str()));
    // `$LEASE` is not set in other shells, and a second grant overwrites it.
    assert_eq!(lease(&session, SHELL), None);
    let second = stdout_of(&mut session, "lease grant 600");
    let second = second.split(' ').nth(1).map(str::to_owned);
    assert_eq!(lease(&session, "api"), second);
    assert_ne!(before, session.hash());
    // A failed grant leaves `$LEASE` unchanged.
    stderr_of(&mut session, "lease grant nonsense");
    assert_eq!(lease(&session, "api"), second);
    let replayed = replay_branch(&session);
    assert_eq!(replayed.hash(), session.hash());
    assert_eq!(lease(&replayed, "api"), second);
}

#[test]
fn lease_variable_is_not_exported_to_child_processes() {
    let mut session = ready_session();
    stdout_of(&mut session, "lease grant 600");
    submit(&mut session, "api", "watch k -- printenv");
    advance(&mut session, Micros::from_secs(1));
    submit(&mut session, SHELL, "put k v");
    advance(&mut session, Micros::from_secs(1));
    let shell = session.shell("api").expect("the shell exists");
    let printed: Vec<&str> = shell.lines.iter().map(|line| line.text.as_str()).collect();
    assert!(
        printed
            .iter()
            .any(|text| text.starts_with("ETCD_WATCH_KEY=")),
        "{printed:?}"
    );
    assert!(
        !printed.iter().any(|text| text.starts_with("LEASE=")),
        "{printed:?}"
    );
}

#[test]
fn exec_result_stops_waiting_for_a_watch_without_a_leader() {
    let mut session = ready_session();
    stdout_of(
        &mut session,
        "for n in 1 2 3; do sim kill infra$n; done; sim restart infra1",
    );
    let ticket = session.exec("w", "sleep 20; etcdctl watch bell | cat", None);
    let ticket = ticket.expect("the command is accepted");
    advance(&mut session, Micros::from_secs(21));
    assert_eq!(session.exec_result(&ticket), None);
    advance(&mut session, Micros::from_secs(10));
    let status = session.exec_result(&ticket).map(|report| report.status);
    assert_eq!(status, Some(Status::Holding));
}
