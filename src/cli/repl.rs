//! `etcdscope repl`: a shell on a simulated cluster. It also accepts the directives of the
//! conformance case format.

use std::{
    io::{self, IsTerminal},
    process::ExitCode,
};

use anyhow::{Result, anyhow};
use clap::builder::{PossibleValuesParser, TypedValueParser as _};

use super::{
    USAGE_ERROR, failure, invalid_input,
    output::{self, errln, outln},
    text::TextLines,
};
use ctl::job::Output;
use proof::harness::recorded::{
    Action, CaseRun, CaseSetup, CaseStep, Directive, Outcome, Parser, Player, Runner, StepOutcome,
};
use session::Refusal;
use shell::grammar::{is_incomplete_script, split_logical_lines};
use units::{Micros, strip_ansi_escapes};

const HELP: &str = "\
Type a command such as etcdctl, sim, goreman or curl. Pipes, files, variables and here-documents
work too. `sim help` lists the faults that you can inject.

Time:
  @sleep SECONDS        Advance simulated time, which otherwise passes only while a command runs
Background commands:
  & NAME COMMAND        Start a command in the background
  @lines NAME N         Wait until the command has printed N lines
  @send NAME TEXT       Write a line to its standard input
  @eof NAME             Close its standard input
  @int NAME             Send it SIGINT and show its output (@term and @kill send other signals)
  @wait NAME            Wait until it exits and show its output
Members, numbered from 1:
  @node-kill N          Kill a member (@node-stop shuts it down gracefully)
  @node-start N         Start a member again
  @node-pause N         Freeze a member (@node-resume resumes it)
  @leader N             Make a member the leader
  @await-leader         Wait until the cluster has a leader
  @isolate N            Cut all links of a member (@cut A B cuts one link)
  @heal                 Heal all links (@await-rejoin then waits for the members to catch up)
Variables:
  @set NAME=VALUE       Set a variable
  @capture NAME REGEX   Set a variable from the previous command's output
  @env NAME=VALUE       Set an environment variable
New cluster:
  @cluster N            Start over with 1 or 3 members
  @world SETTINGS       Start over with these cluster settings, such as members=5
";

/// etcd rejects `member add` until its peers have been connected for five seconds.
const WARM_UP: Micros = Micros::from_secs(6);

/// Open a terminal on a simulated cluster
///
/// The members are named node1 to node3, or `default` if there is only one. In `sim` commands, you
/// can also call them infra1 to infra3. Simulated time passes only while a command runs. To skip
/// ahead 10 seconds, type `@sleep 10`. Type `help` to list the other `@` directives. The `sim`
/// commands for time and branches are not available here.
///
/// If you pipe or redirect a shell script to standard input, etcdscope runs the script and returns
/// its exit code. Each line may run for a simulated day or over a million commands, and a whole
/// loop counts as one line. A watch or keep-alive may run for 90 simulated seconds. If a line takes
/// longer, the script ends with exit code 124.
#[derive(clap::Args)]
#[command(after_help = "\
Examples:
  # Start an interactive shell
  etcdscope repl
  # Run a script against a single member
  etcdscope repl 1 < script.sh")]
pub(super) struct Args {
    /// The number of members
    #[arg(default_value = "3")]
    #[arg(value_parser = PossibleValuesParser::new(["1", "3"]).try_map(|n| n.parse::<usize>()))]
    members: usize,
}

/// Reads lines until the end of input. A piped script ends at the first line that cannot run to its
/// end, because the lines after it may depend on it.
pub(super) fn run(&Args { members }: &Args) -> ExitCode {
    let shape = CaseSetup {
        members,
        ..CaseSetup::default()
    };
    let interactive = io::stdin().is_terminal();
    let mut runner = match start(&shape, interactive) {
        Ok(runner) => runner,
        Err(error) => return failure(error),
    };
    let (mut parser, mut typed) = (Parser::default(), String::new());
    let mut status = 0;
    prompt(interactive, false);
    let mut lines = TextLines::new(io::stdin().lock());
    for line in &mut lines {
        let line = match line {
            Ok(line) => clean_line(&line, &typed),
            Err(error) => return invalid_input(error),
        };
        let is_directive = line.starts_with(['&', '@']) && typed.is_empty();
        if is_directive || parser.pending_delimiter().is_some() {
            if let Err(error) = run_directive(&line, &mut parser, &mut runner, interactive) {
                errln!("{error:#}");
                if !interactive {
                    return ExitCode::from(USAGE_ERROR);
                }
            }
        } else if line.trim() == "help" && typed.is_empty() {
            output::stdout(HELP);
        } else {
            typed.push_str(&line);
            if is_incomplete_script(&typed) {
                typed.push('\n');
                prompt(interactive, true);
                continue;
            }
            match runner.run_typed_line(&typed) {
                // The here-document continues on the next line.
                Err(Refusal::OpenHereDocument) => typed.push('\n'),
                Err(refusal) => {
                    typed.clear();
                    errln!("{refusal}");
                    if !interactive {
                        return ExitCode::from(USAGE_ERROR);
                    }
                }
                Ok(outcome) => {
                    typed.clear();
                    show(&outcome, interactive);
                    status = outcome.exit;
                    if runner.has_quit() || (was_cut_short(&runner) && !interactive) {
                        break;
                    }
                }
            }
        }
        prompt(
            interactive,
            parser.pending_delimiter().is_some() || !typed.is_empty(),
        );
    }
    if !interactive {
        lines.warn_if_empty();
    }
    if !typed.is_empty() || parser.pending_delimiter().is_some() {
        errln!("{}", Refusal::OpenHereDocument);
        status = USAGE_ERROR.into();
    } else if !interactive {
        status = end(&mut runner).unwrap_or(status);
    }
    // Like bash, return the script's exit status.
    ExitCode::from((status & 0xff) as u8)
}

/// Whether the latest line was rejected or killed, so that its guards did not run.
fn was_cut_short(runner: &Runner<CaseRun>) -> bool {
    runner.has_parse_error() || runner.player().has_timed_out()
}

/// Runs the EXIT trap at the end of a script, and returns the exit code.
fn end(runner: &mut Runner<CaseRun>) -> Option<i32> {
    if runner.has_quit() || was_cut_short(runner) {
        return None;
    }
    let mut outcome = runner.run_typed_line("exit").ok()?;
    // Nobody typed that line, so `set -x` has nothing to show.
    if let Some((Output::Err, text)) = outcome.output.order.first_mut()
        && let Some(rest) = text.strip_prefix(b"+ exit\n")
    {
        *text = rest.to_vec();
    }
    show(&outcome, false);
    Some(outcome.exit)
}

/// Removes ANSI escapes from the line that follows the incomplete command `typed`, unless the line
/// belongs to a here-document.
pub(super) fn clean_line(line: &str, typed: &str) -> String {
    match split_logical_lines(typed).1.and_then(|rest| rest.until) {
        Some(_) => line.to_owned(),
        None => strip_ansi_escapes(line).into_owned(),
    }
}

fn start(shape: &CaseSetup, interactive: bool) -> Result<Runner<CaseRun>> {
    let mut cluster = CaseRun::new(shape).map_err(anyhow::Error::msg)?;
    if shape.members > 1 {
        cluster.advance(WARM_UP);
    }
    if !interactive {
        cluster.use_script_shell();
    }
    Ok(Runner::new(cluster, shape))
}

/// Returns the new cluster if the step is `@cluster` or `@world`.
fn shape_of(step: &CaseStep) -> Option<CaseSetup> {
    let Action::Direct(directive) = &step.action else {
        return None;
    };
    let shape = |members, world| CaseSetup {
        members,
        world,
        ..CaseSetup::default()
    };
    match directive {
        Directive::Cluster(members) => Some(shape(*members, None)),
        Directive::World(words) => Some(shape(1, Some(words.clone()))),
        _ => None,
    }
}

fn prompt(interactive: bool, is_continuation: bool) {
    if interactive {
        output::stdout(if is_continuation { "> " } else { "$ " });
    }
}

/// Runs one line of a directive.
fn run_directive(
    line: &str,
    parser: &mut Parser,
    runner: &mut Runner<CaseRun>,
    interactive: bool,
) -> Result<()> {
    let Some(step) = parser
        .parse_line(line)
        .map_err(|problem| anyhow!(problem.text))?
    else {
        return Ok(());
    };
    if let Some(shape) = shape_of(&step) {
        *runner = start(&shape, interactive)?;
        return Ok(());
    }
    let done = runner
        .step(&step)
        .map_err(|problem| anyhow!(problem.text))?;
    if let Some(outcome) = done.as_ref().and_then(outcome) {
        show(outcome, true);
    }
    Ok(())
}

const fn outcome(done: &StepOutcome) -> Option<&Outcome> {
    done.outcome.as_ref()
}

/// Prints a command's output byte for byte, and optionally a nonzero exit code.
fn show(outcome: &Outcome, shows_exit_code: bool) {
    for (stream, text) in &outcome.output.order {
        match stream {
            Output::Out => output::stdout(text),
            Output::Err => output::stderr(text),
        }
    }
    if outcome.exit != 0 && shows_exit_code {
        outln!("[exit {}]", outcome.exit);
    }
}
