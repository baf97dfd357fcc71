//! Tests for Go programs that are frozen, killed or disconnected from the members while the cluster
//! keeps running.

use super::{time_travel::seek, *};
use crate::tier::by_tier;
use session::{Seek, view::CallStatus};

/// The body of a Go program that puts a key every 50 ms, while a second goroutine prints a line
/// every 50 ms.
const WRITER_PROGRAM: &str = "
	go func() {
		for {
			fmt.Println(\"runs\")
			time.Sleep(50 * time.Millisecond)
		}
	}()
	for {
		cli.Put(context.Background(), \"a\", \"1\")
		time.Sleep(50 * time.Millisecond)
	}
";

/// The body of a Go program that watches key `a` and prints the revision of each event.
const WATCHER_PROGRAM: &str = "
	for resp := range cli.Watch(context.Background(), \"a\") {
		for _, event := range resp.Events {
			fmt.Println(event.Kv.ModRevision)
		}
	}
	time.Sleep(time.Second)
";

/// The body of a Go program in which 20 goroutines write concurrently.
const CONCURRENT_WRITERS_PROGRAM: &str = "
	for range 20 {
		go func() {
			for {
				cli.Put(context.Background(), \"a\", \"1\")
			}
		}()
	}
	time.Sleep(time.Hour)
";

/// The body of a Go program that keeps a leased key alive, and grants a new lease whenever the
/// current one expires.
const KEEP_ALIVE_PROGRAM: &str = "
	for {
		grant, _ := cli.Grant(context.Background(), 2)
		cli.Put(context.Background(), \"a\", \"1\", clientv3.WithLease(grant.ID))
		kept, _ := cli.KeepAlive(context.Background(), grant.ID)
		for range kept {
		}
		fmt.Println(\"lost\")
		time.Sleep(time.Second)
	}
";

/// Writes a Go program to `path` in the session's files. Its `main` creates the etcd client `cli`
/// and then runs `body`.
fn write_go_program(session: &mut Session, path: &str, body: &str) {
    let text = format!(
        "package main\n\nimport (\n\t\"context\"\n\t\"fmt\"\n\t\"time\"\n\n\tclientv3 \
         \"go.etcd.io/etcd/client/v3\"\n)\n\nfunc main() {{\n\tcli, err := clientv3.New(\
         clientv3.Config{{Endpoints: []string{{\"127.0.0.1:2379\"}}}})\n\tif err != nil {{\n\t\t\
         fmt.Println(err)\n\t}}\n{body}}}\n"
    );
    let (path, bytes) = (path.to_owned(), text.into_bytes().into());
    let file = session.apply_input(Input::File { path, bytes });
    file.expect("the file fits");
}

/// Returns the highest revision among the running members.
fn latest_revision(session: &Session) -> u64 {
    let servers = session.world().nodes().filter_map(|node| node.server());
    let revisions = servers.map(|server| server.state().store.revision());
    revisions.max().expect("a member runs")
}

#[test]
fn disconnected_or_frozen_program_writes_nothing_until_the_fault_ends() {
    for (fault, repair) in [("cut", "heal"), ("freeze", "thaw")] {
        let mut session = ready_session();
        write_go_program(&mut session, "main.go", WRITER_PROGRAM);
        let program = session.exec(SHELL, "go run main.go", None);
        let program = program.expect("the shell is idle");
        let output_len = |session: &mut Session| session.exec_poll(&program).stdout.len();
        advance(&mut session, Micros::from_secs(1));
        stdout_of(&mut session, &format!("sim {fault} main.go"));
        // Let any write that already reached a member commit.
        advance(&mut session, Micros::from_ms(50));
        let at_fault = (session.now(), session.hash());
        let (written, before) = (latest_revision(&session), output_len(&mut session));
        advance(&mut session, Micros::from_secs(5));
        assert_eq!(latest_revision(&session), written, "{fault}");
        assert_eq!(output_len(&mut session) > before, fault == "cut");
        stdout_of(&mut session, &format!("sim {repair} main.go"));
        advance(&mut session, Micros::from_secs(1));
        assert!(latest_revision(&session) > written + 5, "{repair}");
        let now = (session.now(), session.hash());
        seek(&mut session, Seek::To(at_fault.0));
        assert_eq!(session.hash(), at_fault.1, "{fault}");
        seek(&mut session, Seek::Now);
        assert_eq!((session.now(), session.hash()), now, "{repair}");
    }
}

#[test]
fn watch_events_stay_in_order_across_disconnects() {
    let mut session = ready_session();
    write_go_program(&mut session, "watch.go", WATCHER_PROGRAM);
    write_go_program(&mut session, "crowd.go", CONCURRENT_WRITERS_PROGRAM);
    let watch = session.exec(SHELL, "go run watch.go", None);
    let watch = watch.expect("the shell is idle");
    advance(&mut session, Micros::from_ms(100));
    let crowd = session.exec("crowd", "go run crowd.go", None);
    crowd.expect("the new shell is idle");
    for _ in 0..5 {
        advance(&mut session, Micros::from_ms(100));
        stdout_of(&mut session, "sim cut watch.go");
        advance(&mut session, Micros::from_ms(100));
        stdout_of(&mut session, "sim heal watch.go");
    }
    advance(&mut session, Micros::from_ms(100));
    let output = String::from_utf8(session.exec_poll(&watch).stdout).expect("the output is UTF-8");
    let revisions: Vec<u64> = output
        .lines()
        .map(|line| line.parse().expect(line))
        .collect();
    assert!(revisions.len() > 100, "{}", revisions.len());
    assert!(
        revisions.windows(2).all(|pair| pair[0] + 1 == pair[1]),
        "{revisions:?}"
    );
}

/// Starts the writer program as a background job and lets it run for one second.
fn start_background_writer(session: &mut Session) {
    write_go_program(session, "main.go", WRITER_PROGRAM);
    submit(session, SHELL, "go run main.go &");
    advance(session, Micros::from_secs(1));
}

#[test]
fn background_program_can_be_frozen_thawed_and_killed() {
    let mut session = ready_session();
    start_background_writer(&mut session);
    let runs = session.go_runs();
    assert!(matches!(runs.as_slice(), [run] if run.beside && run.runs));
    stdout_of(
        &mut session,
        "sim freeze main.go; (sleep 1; sim thaw main.go) &",
    );
    let written = latest_revision(&session);
    advance(&mut session, Micros::from_ms(900));
    assert_eq!(latest_revision(&session), written);
    advance(&mut session, Micros::from_secs(1));
    assert!(latest_revision(&session) > written + 5);
    stdout_of(&mut session, "sim kill main.go");
    assert!(session.go_runs().iter().all(|run| !run.runs));
}

#[test]
fn killed_program_exits_with_137_and_the_next_command_runs() {
    let mut session = ready_session();
    write_go_program(&mut session, "main.go", WRITER_PROGRAM);
    let line = "go run main.go >/dev/null; echo after $?";
    let ticket = session.exec(SHELL, line, None);
    let ticket = ticket.expect("the shell is idle");
    advance(&mut session, Micros::from_secs(1));
    stdout_of(&mut session, "sim kill main.go");
    let report = wait_for_command(&mut session, &ticket);
    assert_eq!(String::from_utf8_lossy(&report.stdout), "after 137\n");
}

#[test]
fn time_advances_during_an_endless_loop_of_sim_commands() {
    let mut session = ready_session();
    write_go_program(&mut session, "main.go", WRITER_PROGRAM);
    let duration = Micros::from_ms(by_tier(1, 5));
    for line in [
        "while true; do sim status >/dev/null; done",
        "while true; do go run main.go & sim kill main.go; wait; done",
    ] {
        submit(&mut session, SHELL, line);
        let began = session.now();
        advance(&mut session, duration);
        assert_eq!(session.now(), began + duration, "{line}");
        let shell = SHELL.to_owned();
        let stopped = session.apply_input(Input::Interrupt { shell });
        stopped.expect("the loop is running");
    }
}

#[test]
fn each_lease_keep_alive_is_listed_as_a_separate_call() {
    let mut session = ready_session();
    write_go_program(&mut session, "main.go", KEEP_ALIVE_PROGRAM);
    submit(&mut session, SHELL, "go run main.go");
    advance(&mut session, Micros::from_secs(3));
    let renewals = |session: &Session| -> Vec<(String, CallStatus)> {
        let runs = session.go_runs();
        let calls = runs.iter().flat_map(|run| run.calls.clone());
        let renewals = calls.filter(|call| call.text.contains("KeepAlive"));
        renewals.map(|call| (call.text, call.end)).collect()
    };
    let before = renewals(&session);
    assert!(
        matches!(&before[..], [(_, CallStatus::Answered)]),
        "{before:?}"
    );
    stdout_of(&mut session, "sim freeze main.go");
    advance(&mut session, Micros::from_secs(6));
    stdout_of(&mut session, "sim thaw main.go");
    advance(&mut session, Micros::from_secs(4));
    let after = renewals(&session);
    assert_eq!(after.len(), 2, "{after:?}");
    assert_ne!(after[0].0, after[1].0);
    assert_eq!(after[1].1, CallStatus::Answered);
    let runs = session.go_runs();
    let last = runs[0].calls.last().expect("the program made a call");
    assert_eq!(last.text, after[1].0, "the calls are not in their order");
}

#[test]
fn long_running_program_shows_its_title_and_health_in_its_shell_tab() {
    let mut session = ready_session();
    write_go_program(&mut session, "main.go", KEEP_ALIVE_PROGRAM);
    for (shell, line) in [
        (SHELL, "go run main.go -id=a"),
        ("two", "go run main.go -id=b -x"),
    ] {
        session.exec(shell, line, None).expect("the shell is idle");
    }
    let tabs = |session: &Session| -> Vec<(String, bool)> {
        let shells = session.shells().into_iter().take(2);
        shells.map(|shell| (shell.title, shell.serves)).collect()
    };
    let tab = |title: &str, serves| (title.to_owned(), serves);
    advance(&mut session, Micros::from_ms(100));
    assert_eq!(tabs(&session), [tab(SHELL, false), tab("two", false)]);
    advance(&mut session, Micros::from_secs(2));
    assert_eq!(tabs(&session), [tab("a", true), tab("b -x", true)]);
    // With all members down, the programs get no responses.
    for member in ["infra1", "infra2", "infra3"] {
        stdout_of(&mut session, &format!("sim kill {member}"));
    }
    advance(&mut session, Micros::from_secs(5));
    assert!(tabs(&session).iter().all(|tab| !tab.1));
    session
        .apply_input(Input::CloseShell {
            name: "two".to_owned(),
        })
        .expect("the shell exists");
    for member in ["infra1", "infra2", "infra3"] {
        stdout_of(&mut session, &format!("sim start {member}"));
    }
    advance(&mut session, Micros::from_secs(9));
    assert_eq!(tabs(&session)[0], tab("main.go a", true));
}
