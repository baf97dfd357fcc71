//! Tests for the console's rules: what it shows, what its view follows, and where its prompt types.

use super::{
    Usage,
    prompt_target::PromptTarget,
    scope::{PAST_WINDOW_ENTRIES, Scope, WINDOW_ENTRIES},
    view::View,
};
use session::{
    FIRST_SHELL, Seek,
    model::{Console, ConsoleQuery},
    view::{LineKind, ShellState},
};
use ui_base::i18n::Language;
use ui_host::host::{Host, Input, Session};
use units::Micros;

const OTHER: &str = "other";

/// Returns a host with two shells, in which each line was submitted and given 500 ms to run.
fn host_after(lines: &[(&str, &str)]) -> Host {
    let host = Host::new(Session::with_ready_cluster(sim::Config::tutorial()));
    host.apply(Input::OpenShell {
        name: OTHER.to_owned(),
    });
    for (shell, line) in lines {
        host.type_lines(shell, [(*line).to_owned()]);
        host.advance(Micros::from_ms(500));
    }
    host
}

fn scope<'a>(host: &'a Host, usage: Usage, view: &'a View) -> Scope<'a> {
    Scope::new(host, Language::En.strings(), usage, view)
}

fn entries(scope: &Scope<'_>) -> Console {
    let query = scope.query(None, 0);
    scope.host.read(|session| session.console(&query))
}

fn alone(shell: &str) -> View {
    View {
        alone: Some(shell.to_owned()),
        ..View::default()
    }
}

fn first_job(host: &Host) -> View {
    View {
        job: Some(host.read(Session::jobs)[0].run),
        ..View::default()
    }
}

#[test]
fn shell_is_shown_alone_only_while_the_prompt_types_into_it() {
    let host = host_after(&[]);
    host.print_line(OTHER, LineKind::Out, "a note");
    for (shell, filter, line_count) in [(FIRST_SHELL, Some(FIRST_SHELL), 0), (OTHER, None, 1)] {
        let view = alone(shell);
        let scope = scope(&host, Usage::NamedShells, &view);
        assert_eq!(scope.query(None, 0).shell.as_deref(), filter);
        assert_eq!(scope.local_lines().len(), line_count);
    }
}

#[test]
fn match_of_a_search_is_shown_despite_a_filter_and_a_cleared_screen() {
    let host = host_after(&[(OTHER, "etcdctl watch a")]);
    let view = first_job(&host);
    let scope = scope(&host, Usage::NamedShells, &view);
    let query = scope.query(None, 1);
    assert_eq!((query.run, query.first_id), (view.job, 1));
    let query = scope.query(Some(0), 1);
    assert_eq!(
        (query.run, query.first_id, query.expanded),
        (None, 0, vec![0])
    );
}

#[test]
fn window_is_smaller_in_the_past_and_grows_with_each_earlier_page() {
    let host = host_after(&[(FIRST_SHELL, "etcdctl put a 1")]);
    let query = |earlier_pages, cleared| {
        let view = View {
            earlier_pages,
            ..View::default()
        };
        scope(&host, Usage::Playground, &view).query(None, cleared)
    };
    assert_eq!(query(1, 1), ConsoleQuery::latest(2 * WINDOW_ENTRIES));
    host.seek(Seek::To(host.now().since(Micros::from_ms(100))));
    assert_eq!(query(0, 0), ConsoleQuery::latest(PAST_WINDOW_ENTRIES));
}

#[test]
fn view_follows_the_commands_of_other_clients_only_in_a_lesson() {
    let (host, view) = (host_after(&[(OTHER, "etcdctl put a 1")]), View::default());
    for (usage, follows) in [(Usage::NamedShells, false), (Usage::Following, true)] {
        let scope = scope(&host, usage, &view);
        let input = scope.scroll_input(&entries(&scope), false);
        assert_eq!((input.command.is_some(), input.is_idle), (follows, follows));
    }
}

#[test]
fn view_is_held_at_the_workbenchs_welcome_and_at_a_match() {
    let (host, view) = (host_after(&[]), View::default());
    let is_held = |usage, has_match| {
        let scope = scope(&host, usage, &view);
        let console = entries(&scope);
        assert!(scope.is_empty(&console));
        scope.scroll_input(&console, has_match).is_held
    };
    assert!(is_held(Usage::NamedShells, false));
    assert!(!is_held(Usage::Playground, false));
    assert!(is_held(Usage::Playground, true));
}

#[test]
fn selected_job_gets_the_prompt_only_if_it_reads_input() {
    let interactive = [(OTHER, "etcdctl watch -i"), (OTHER, "watch a")];
    for (lines, shell) in [
        (&interactive[..], OTHER),
        (&[(OTHER, "etcdctl watch a")], FIRST_SHELL),
    ] {
        let host = host_after(lines);
        let target = PromptTarget::new(&scope(&host, Usage::NamedShells, &first_job(&host)));
        assert_eq!(target.shell.name, shell);
        assert_eq!(target.interrupted_shell, OTHER);
        assert_eq!(target.keeps_filter, shell == OTHER);
    }
}

#[test]
fn job_leaves_the_prompt_free_and_the_next_command_ends_the_filter() {
    let view = alone(FIRST_SHELL);
    for (line, has_job) in [("etcdctl get a", false), ("etcdctl watch a", true)] {
        let host = host_after(&[(FIRST_SHELL, line)]);
        let target = PromptTarget::new(&scope(&host, Usage::NamedShells, &view));
        assert_eq!(target.state, ShellState::Idle);
        assert_eq!((target.has_chip, target.keeps_filter), (has_job, !has_job));
    }
}
