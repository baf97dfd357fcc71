//! The list of subcommands, the top-level help, and value parsers that several subcommands share.

use std::fmt::Write as _;

use clap::{
    Subcommand,
    builder::{PossibleValuesParser, RangedI64ValueParser, Styles, TypedValueParser},
    value_parser,
};

use super::{
    bench, check, db, export, faithful, fuzz, go, hash, lesson, linear, play, record, repl, replay,
    run, scenarios, serve, sessions, sheet, visits,
};
use sim::MEMBERS_MAX;
use units::Release;

const ABOUT: &str = "Simulate an etcd v3 cluster, and inspect real etcd snapshots";

const EXAMPLES: &str = "\
Examples:
  # Run etcdctl commands against a simulated three-member cluster
  etcdscope repl
  # Find out what takes up space in a real snapshot
  etcdscope db snapshot.db
  # Show the options and examples of a subcommand
  etcdscope db --help";

#[derive(Subcommand)]
pub(super) enum Command {
    #[command(flatten)]
    User(UserCommand),
    #[command(flatten)]
    Maintainer(MaintainerCommand),
}

#[derive(Subcommand)]
pub(super) enum UserCommand {
    Repl(repl::Args),
    Serve(Box<serve::Args>),
    Db(db::Args),
    Check(check::Args),
    #[command(subcommand)]
    Go(go::Command),
    Export(export::Args),
    Lesson(lesson::Args),
    Sheet(sheet::Args),
    Run(run::Args),
    /// Print a shell completion script
    #[command(after_help = "\
Examples:
  # Enable completions in the current bash session
  source <(etcdscope completions bash)")]
    Completions {
        /// The shell to generate the script for
        shell: clap_complete::Shell,
    },
}

#[derive(Subcommand)]
pub(super) enum MaintainerCommand {
    Replay(replay::Args),
    Record(record::Args),
    // `record` starts this in a new network namespace for each worker.
    #[command(name = record::SANDBOX_SUBCOMMAND, hide = true)]
    RecordInside {
        programs: String,
        directory: String,
    },
    Sessions(sessions::Args),
    Compatibility(faithful::Args),
    RaftScenarios(scenarios::Args),
    Fuzz(fuzz::Args),
    Play(play::Args),
    Hash(hash::Args),
    TimeTravel(visits::Args),
    Linearizability(linear::Args),
    Bench(bench::Args),
}

/// Returns the definition of the command line, from which help, completions and the CLI reference
/// are generated.
pub fn command() -> clap::Command {
    let command = Command::augment_subcommands(clap::Command::new("etcdscope"));
    let template = help_template(&command);
    command
        .about(ABOUT)
        .long_about(None)
        .version(env!("CARGO_PKG_VERSION"))
        .subcommand_required(true)
        .arg_required_else_help(true)
        .args_override_self(true)
        .max_term_width(100)
        .help_template(template)
        .after_help(EXAMPLES)
}

/// Builds the top-level help. clap cannot list subcommands under two headings by itself.
fn help_template(command: &clap::Command) -> String {
    let styles = Styles::default();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let visible = || command.get_subcommands().filter(|sub| !sub.is_hide_set());
    let width = visible().map(|sub| sub.get_name().len()).max().unwrap_or(0);
    let mut template = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    for (heading, for_users) in [("Commands", true), ("Maintainer commands", false)] {
        template += &format!("\n{header}{heading}:{header:#}\n");
        for sub in visible().filter(|sub| UserCommand::has_subcommand(sub.get_name()) == for_users)
        {
            let (name, about) = (sub.get_name(), sub.get_about().cloned().unwrap_or_default());
            let _infallible = writeln!(template, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    template + &format!("\n{header}Options:{header:#}\n{{options}}{{after-help}}")
}

/// Parses an etcd release such as `3.7`.
pub(super) fn release_parser() -> impl TypedValueParser<Value = Release> {
    PossibleValuesParser::new(Release::ALL.map(Release::name))
        .try_map(|name| Release::from_name(&name).ok_or("unknown release"))
}

/// Parses a cluster size that the simulator supports.
pub(super) fn members_parser() -> RangedI64ValueParser<u32> {
    value_parser!(u32).range(1..=i64::from(MEMBERS_MAX))
}
