//! The conventions of the command line: help, usage errors, color, pipes and progress bars.

mod go;
mod limits;
mod overwriting;
pub(crate) mod workspace;

use etcdscope::cli;
use workspace::Workspace;

const ESCAPE: char = '\u{1b}';

#[test]
fn the_definition_is_consistent() {
    cli::command().debug_assert();
}

#[test]
fn version_prints_the_package_version() {
    let output = Workspace::new().run("etcdscope --version");
    assert_eq!(
        output.stdout,
        format!("etcdscope {}\n", env!("CARGO_PKG_VERSION"))
    );
}

#[test]
fn help_lists_user_commands_before_maintainer_commands() {
    let help = Workspace::new().run("etcdscope --help").stdout;
    let (users, maintainers) = help.split_once("Maintainer commands:").expect(&help);
    for name in [
        "repl", "serve", "db", "check", "go", "export", "lesson", "sheet",
    ] {
        assert!(users.contains(&format!("\n  {name} ")), "{name}: {help}");
    }
    assert!(maintainers.contains("\n  fuzz "), "{help}");
}

#[test]
fn every_subcommand_has_examples() {
    let workspace = Workspace::new();
    for command in cli::command()
        .get_subcommands()
        .filter(|sub| !sub.is_hide_set())
    {
        let name = command.get_name();
        let output = workspace.run(&format!("etcdscope {name} --help"));
        let (_, examples) = output.stdout.split_once("Examples:").expect(name);
        assert!(
            examples.contains(&format!("etcdscope {name}")),
            "{output:?}"
        );
        assert_eq!(output.code, 0);
    }
}

#[test]
fn usage_errors_are_short_and_name_the_mistake() {
    let workspace = Workspace::new();
    for (arguments, mistake, suggestion) in [
        ("chekc post.md", "'chekc'", "'check'"),
        ("fuzz --seeds 1 --member 3", "'--member'", "'--members'"),
        ("fuzz --seeds 1 --members 8", "'8'", "1..=7"),
        ("check --release 3.6 post.md", "'3.6'", "3.5, 3.7"),
        ("repl 2", "'2'", "1, 3"),
        ("db", "<FILE>", "--help"),
        ("serve --hedless", "'--hedless'", "'--headless'"),
    ] {
        let output = workspace.run(&format!("etcdscope {arguments}"));
        let error = &output.stderr;
        assert!(
            error.contains(mistake) && error.contains(suggestion),
            "{error}"
        );
        assert!(error.lines().count() <= 8, "{error}");
        assert_eq!(output.code, 2, "{arguments}");
    }
}

#[test]
fn bash_completes_subcommands_and_flags() {
    let output = Workspace::new().run(
        "source <(etcdscope completions bash)
         COMP_WORDS=(etcdscope db --li) COMP_CWORD=2
         _etcdscope etcdscope --li db
         echo ${COMPREPLY[@]}",
    );
    assert_eq!(output.stdout, "--limit\n", "{output:?}");
}

#[test]
fn arguments_after_a_go_file_belong_to_the_program() {
    let output = Workspace::new().run("etcdscope go run main.go --help -- -x");
    assert_eq!(output.stdout, "[--help -- -x]\n", "{output:?}");
}

#[test]
fn run_copies_files_back_when_a_command_times_out() {
    let workspace = Workspace::new();
    let output =
        workspace.run(r"printf 'echo saved > result.txt\netcdctl watch a\n' | etcdscope run data");
    assert_eq!(
        output.stderr,
        "etcdscope: `etcdctl watch a` did not finish within 90 simulated seconds\n"
    );
    assert_eq!(output.code, 2);
    assert_eq!(workspace.run("cat data/result.txt").stdout, "saved\n");
}

#[test]
fn a_closed_pipe_ends_quietly() {
    let workspace = Workspace::new();
    for (arguments, code) in [
        ("--help", 0),
        ("completions zsh", 0),
        ("db snapshot.db --keys --limit 1000", 0),
        ("export html session.txt", 0),
        ("lesson --show my-lesson.story", 0),
        ("repl < script.sh", 0),
        ("go run endless.go", 141),
    ] {
        // The FIFO's only reader is closed before the command starts.
        let output = workspace.run(&format!(
            "rm -f pipe; mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; etcdscope {arguments} >&4"
        ));
        assert_eq!(
            (output.stderr.as_str(), output.code),
            ("", code),
            "{arguments}"
        );
    }
}

#[cfg(target_os = "linux")]
#[test]
fn output_that_cannot_be_written_is_an_error() {
    let output = Workspace::new().run("etcdscope db snapshot.db > /dev/full");
    assert!(
        output.stderr.contains("cannot write to standard output"),
        "{output:?}"
    );
    assert_eq!(output.code, 1);
}

/// Returns what a command prints on a terminal. This needs util-linux's `script`.
#[cfg(target_os = "linux")]
fn on_terminal(workspace: &Workspace, command: &str) -> String {
    let command = format!("TERM=xterm script -qec 'stty cols 80 rows 24; {command}' /dev/null");
    workspace.run(&command).stdout
}

#[cfg(target_os = "linux")]
#[test]
fn color_needs_a_terminal_and_respects_no_color() {
    let workspace = Workspace::new();
    for command in [
        "etcdscope --help",
        "etcdscope chekc",
        "etcdscope hash missing.txt",
    ] {
        assert!(
            on_terminal(&workspace, command).contains(ESCAPE),
            "{command}"
        );
        let plain = on_terminal(&workspace, &format!("NO_COLOR=1 {command}"));
        assert!(
            plain.contains("etcdscope") && !plain.contains(ESCAPE),
            "{plain}"
        );
        let piped = workspace.run(command);
        assert!(
            !(piped.stdout + &piped.stderr).contains(ESCAPE),
            "{command}"
        );
    }
}

#[cfg(target_os = "linux")]
#[test]
fn long_work_shows_a_progress_bar_only_on_a_terminal() {
    let workspace = Workspace::new();
    for (command, bar) in [
        ("etcdscope db snapshot.db", "Reading █"),
        ("etcdscope fuzz --seeds 2 --steps 5 --seconds 1", "/2 seeds"),
        (
            "etcdscope replay $REPO/tests/conformance/alarm-disarm.case",
            "/1 cases",
        ),
    ] {
        let screen = on_terminal(&workspace, command).replace('░', "█");
        assert!(screen.contains(bar), "{command}: {screen}");
        assert_eq!(workspace.run(command).stderr, "", "{command}");
    }
}

#[test]
fn repl_accepts_the_member_names_of_the_manual() {
    let output =
        Workspace::new().run("echo 'sim kill infra2; sim kill node3; sim status' | etcdscope repl");
    assert_eq!(
        output.stdout.matches(" down ").count(),
        2,
        "{}",
        output.stdout
    );
}
