//! `etcdscope repl`: a shell, and the directives of the case format between its lines.

use std::{
    io::{self, IsTerminal, Write},
    process::ExitCode,
};

use super::text::Lines;
use crate::{
    proof::recorded::{
        Action, CaseRun, CaseStep, Directive, Outcome, Parser, Player, Runner, Shape, StepOutcome,
    },
    session::Refusal,
    shell::grammar::{is_open, lines},
    units::{Micros, uncoloured},
};
use ctl::job::Output;

const HELP: &str = "\
COMMAND         run it, as in the page's shells: etcdctl, sim, goreman, curl, pipes, files, export
& NAME COMMAND  start it in the background
@sleep SECONDS  let virtual time pass; without such a line only commands move it
@lines NAME N   wait for lines of a background command; @int NAME ends it and shows all it printed
@send NAME TEXT, @eof NAME, @term NAME, @kill NAME, @wait NAME
@node-kill N, @node-stop N, @node-start N, @node-pause N, @node-resume N
@leader N, @await-leader
@set NAME=VALUE, @capture NAME REGEX, @env NAME=VALUE
@cluster N      start over with 1 or 3 members; @world WORDS: the world of a counterexample
a line may have <<EOF: the lines up to EOF are its input
";

/// etcd rejects `member add` until its peers have been connected for five seconds.
const WARM_UP: Micros = Micros::from_secs(6);

/// The exit code for input that cannot be run, as for a syntax error in bash.
const INVALID_INPUT: u8 = 2;

/// Reads lines until the end of input. A piped script ends at the first line that cannot run to its
/// end, because the lines after it may depend on it.
pub(super) fn main(members: usize) -> ExitCode {
    let shape = Shape {
        members,
        ..Shape::default()
    };
    let prompts = io::stdin().is_terminal();
    let mut runner = match start(&shape, prompts) {
        Ok(runner) => runner,
        Err(error) => {
            eprintln!("etcdscope: {error}");
            return ExitCode::FAILURE;
        }
    };
    let (mut parser, mut typed) = (Parser::default(), String::new());
    let mut status = 0;
    prompt(prompts, false);
    let mut lines = Lines::of(io::stdin().lock());
    for line in &mut lines {
        let line = match line {
            // The body of a here-document stays as it is.
            Ok(line) if !is_text(&typed) => uncoloured(&line).into_owned(),
            Ok(line) => line,
            Err(what) => {
                eprintln!("etcdscope: {what}");
                return ExitCode::from(INVALID_INPUT);
            }
        };
        let directs = line.starts_with(['&', '@']) && typed.is_empty();
        if directs || parser.waits_for().is_some() {
            if let Err(error) = obey(&line, &mut parser, &mut runner, prompts) {
                eprintln!("{error}");
                if !prompts {
                    return ExitCode::from(INVALID_INPUT);
                }
            }
        } else if line.trim() == "help" && typed.is_empty() {
            print!("{HELP}");
        } else {
            typed.push_str(&line);
            if is_open(&typed) {
                typed.push('\n');
                prompt(prompts, true);
                continue;
            }
            match runner.type_line(&typed) {
                // More of it is to come.
                Err(Refusal::OpenHereDocument) => typed.push('\n'),
                Err(refusal) => {
                    typed.clear();
                    eprintln!("{refusal}");
                    if !prompts {
                        return ExitCode::from(INVALID_INPUT);
                    }
                }
                Ok(outcome) => {
                    typed.clear();
                    show(&outcome, prompts);
                    status = outcome.exit;
                    if runner.has_quit() || (was_cut_short(&runner) && !prompts) {
                        break;
                    }
                }
            }
        }
        prompt(prompts, parser.waits_for().is_some() || !typed.is_empty());
    }
    if !prompts {
        lines.tell_if_empty();
    }
    if !typed.is_empty() || parser.waits_for().is_some() {
        eprintln!("{}", Refusal::OpenHereDocument);
        status = INVALID_INPUT.into();
    } else if !prompts {
        status = end(&mut runner).unwrap_or(status);
    }
    // A script's own status is the tool's, as it is bash's.
    ExitCode::from((status & 0xff) as u8)
}

/// Whether the latest line was rejected or killed, so that its guards did not run.
fn was_cut_short(runner: &Runner<CaseRun>) -> bool {
    runner.has_refused() || runner.player().has_timed_out()
}

/// A script ends: what it trapped for that has its turn.
fn end(runner: &mut Runner<CaseRun>) -> Option<i32> {
    if runner.has_quit() || was_cut_short(runner) {
        return None;
    }
    let mut outcome = runner.type_line("exit").ok()?;
    // Nobody typed that line, so `set -x` has nothing to show.
    if let Some((Output::Err, text)) = outcome.output.order.first_mut()
        && let Some(rest) = text.strip_prefix(b"+ exit\n")
    {
        *text = rest.to_vec();
    }
    show(&outcome, false);
    Some(outcome.exit)
}

/// Whether a here-document is being typed.
fn is_text(typed: &str) -> bool {
    lines(typed).1.is_some_and(|rest| rest.until.is_some())
}

fn start(shape: &Shape, interactive: bool) -> Result<Runner<CaseRun>, String> {
    let mut cluster = CaseRun::new(shape)?;
    if shape.members > 1 {
        cluster.advance(WARM_UP);
    }
    if !interactive {
        cluster.use_script_shell();
    }
    Ok(Runner::new(cluster, shape))
}

/// The cluster that a line asks for, if it asks for another one.
fn shape_of(step: &CaseStep) -> Option<Shape> {
    let Action::Direct(directive) = &step.action else {
        return None;
    };
    let shape = |members, world| Shape {
        members,
        world,
        ..Shape::default()
    };
    match directive {
        Directive::Cluster(members) => Some(shape(*members, None)),
        Directive::World(words) => Some(shape(1, Some(words.clone()))),
        _ => None,
    }
}

fn prompt(wanted: bool, goes_on: bool) {
    if wanted {
        print!("{}", if goes_on { "> " } else { "$ " });
        // A closed terminal ends the loop at its next read.
        drop(io::stdout().flush());
    }
}

/// Runs one line of a directive.
fn obey(
    line: &str,
    parser: &mut Parser,
    runner: &mut Runner<CaseRun>,
    interactive: bool,
) -> Result<(), String> {
    let Some(step) = parser.push(line).map_err(|problem| problem.text)? else {
        return Ok(());
    };
    if let Some(shape) = shape_of(&step) {
        *runner = start(&shape, interactive)?;
        return Ok(());
    }
    let done = runner.step(&step).map_err(|problem| problem.text)?;
    if let Some(outcome) = done.as_ref().and_then(outcome) {
        show(outcome, true);
    }
    Ok(())
}

const fn outcome(done: &StepOutcome) -> Option<&Outcome> {
    done.outcome.as_ref()
}

/// Prints what the command printed, byte for byte, and for a reader its exit code if it failed.
fn show(outcome: &Outcome, tells: bool) {
    // Where the reader is gone, there is nobody to tell.
    for (stream, text) in &outcome.output.order {
        match stream {
            Output::Out => {
                drop(io::stdout().write_all(text));
                drop(io::stdout().flush());
            }
            Output::Err => drop(io::stderr().write_all(text)),
        }
    }
    if outcome.exit != 0 && tells {
        println!("[exit {}]", outcome.exit);
    }
}
