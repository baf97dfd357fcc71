//! Tests for `Session` through its public API: they apply inputs, and check the resulting views
//! and command reports.

mod attempts;
mod auto_compaction;
mod bash_scripts;
mod challenges;
mod cluster_from_snapshot;
mod cluster_settings;
mod commands;
mod conditions;
mod console;
mod control_plane;
mod counterfactuals;
mod delete_guard;
mod demonstrations;
mod drawn_outcomes;
mod earlier_releases;
mod elections;
mod error_catalog;
mod etcd_command;
mod exercises;
mod explanations;
mod external_clients;
mod found_programs;
mod go_client_recovery;
mod go_fragments;
mod goshell;
mod graceful_shutdown;
mod health;
mod hints;
mod homework;
mod journal;
mod key_history;
mod lab_sheets;
mod lecture_demos;
mod lesson_drafts;
mod lesson_programs;
mod lesson_search;
mod lessons;
mod limits;
mod linearizability;
mod locks;
mod machine_faults;
mod member_rejoin;
mod members;
mod missing_programs;
mod own_exercises;
mod partitions;
mod passwords;
mod pipes;
mod player;
mod playground;
mod program_faults;
mod puzzle_programs;
mod puzzle_records;
mod puzzles;
mod raft_rules;
mod random_input;
mod recaps;
mod reclaim_space;
mod redis;
mod release_differences;
mod released_homework;
mod request_trace;
mod safe_writes;
mod script;
mod script_limits;
mod script_round_trip;
mod server_ports;
mod share_links;
mod sheet_challenges;
mod shell_notices;
mod shell_wrappers;
mod shells;
mod sim_fill;
mod snapshot_restore;
mod storage_view;
mod store_view;
mod suggestions;
mod syntax_errors;
mod tasks;
mod time_travel;
mod tour;
mod typing;
mod undo;
mod view_models;
mod wait_reasons;
mod wandering;
mod watchers_view;
mod write_outcomes;

use ctl::job::Signal;
use session::{
    Input, Navigation, Refusal, Report, Session, Status, Ticket,
    view::{EntryState, LineKind, ShellState, Wait, Waiting},
};
use sim::{Config, Fault, LinkFault, MachineFault, ProcessFault};
use units::{Index, Micros, Revision, Rng};

const SHELL: &str = "shell 1";

fn ready_session() -> Session {
    Session::with_ready_cluster(Config::tutorial())
}

/// Replays the inputs of the session's current branch on a new cluster.
fn replay_branch(session: &Session) -> Session {
    let script = session.branch_script().expect("the history is whole");
    Session::from_script(&script).expect("the script replays")
}

fn submit(session: &mut Session, shell: &str, line: &str) {
    let (shell, line) = (shell.to_owned(), line.to_owned());
    session
        .apply_input(Input::Submit { shell, line })
        .expect("the shell exists");
}

fn advance(session: &mut Session, span: Micros) {
    session.advance(span);
}

/// Advances time until the command finishes, blocks its shell or waits for input, and returns its
/// report. Panics after one virtual minute.
fn wait_for_command(session: &mut Session, ticket: &Ticket) -> Report {
    for _ in 0..60_000 {
        let report = session.exec_poll(ticket);
        if report.status != Status::Running {
            return report;
        }
        advance(session, Micros::from_ms(1));
    }
    panic!("a minute was not enough")
}

fn run(session: &mut Session, line: &str) -> Report {
    let ticket = session.exec("api", line, None).expect("a shell is opened");
    wait_for_command(session, &ticket)
}

/// Returns all text in the first shell's terminal.
fn terminal_text(session: &Session) -> String {
    let lines = session.shell_lines_from(SHELL, 0);
    lines.iter().flat_map(|line| [&line.text, "\n"]).collect()
}

fn stdout_of(session: &mut Session, line: &str) -> String {
    let report = run(session, line);
    assert_eq!(
        report.exit,
        Some(0),
        "{line}: {}",
        String::from_utf8_lossy(&report.stderr)
    );
    String::from_utf8(report.stdout).expect("the output is UTF-8")
}

fn stderr_of(session: &mut Session, line: &str) -> String {
    let report = run(session, line);
    assert_ne!(report.exit, Some(0), "{line}");
    String::from_utf8(report.stderr).expect("the output is UTF-8")
}

/// Whether [`run`] has printed `text` as a notice, which the app translates.
fn is_notice(session: &Session, text: &str) -> bool {
    let lines = session.shell_lines_from("api", 0);
    lines
        .iter()
        .any(|line| line.notice.is_some() && line.text == text)
}
