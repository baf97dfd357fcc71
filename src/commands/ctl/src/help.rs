//! Help texts, made from the tables as the programs make them: etcdctl 3.5 in columns of tabs, all
//! others as cobra does by itself. It must not know what a command does.

use super::flags::{Flag, FlagKind};
use super::manner::Manner;
use super::table::{Command, HELP, Program};
use units::Arrange;

/// Whether a program sets its help in columns of its own, on standard output even beside an error.
pub(crate) fn is_in_columns(program: &Program) -> bool {
    program.is_ctl() && Manner::of(program.release).help_in_columns
}

/// The usage of a command; without `--help` where cobra has not added it yet.
pub(crate) fn usage(command: Command, help: bool) -> String {
    if is_in_columns(command.program) {
        ctl(command, help)
    } else {
        plain(command, help)
    }
}

/// What `--help` shows: the usage, below what etcdctl has to say of the command.
pub(crate) fn help(command: Command) -> String {
    let usage = usage(command, true);
    if !command.program.is_ctl() || is_in_columns(command.program) {
        return usage;
    }
    let mut lines: Vec<&str> = command.description().collect();
    if lines.is_empty() {
        lines.push(command.about);
    }
    let about = lines.join("\n");
    format!(
        "{}\n\n{usage}Use \"etcdctl options\" for a list of global command-line options \
         (applies to all commands).\n",
        about.trim_end()
    )
}

/// What `etcdctl options` shows.
pub(crate) fn options_of_all(program: &'static Program) -> String {
    let mut text = "The following options can be passed to any command:\n\n".to_owned();
    plain_options(&mut text, &program.root().flags(), program.root());
    text
}

/// The usage of a command inside a transaction, where no program stands before it.
pub(crate) fn inside(command: Command) -> String {
    let Command { path, usage, .. } = command;
    let mut text = format!("Usage:\n   {path} {usage} [flags]\n\nFlags:\n");
    plain_options(&mut text, &own_flags(command, true), command);
    text
}

/// A command's flags by name, `--help` among them.
fn own_flags(command: Command, help: bool) -> Vec<Flag> {
    let mut flags = command.flags();
    if help {
        flags.push(HELP);
    }
    flags.arrange_by_key(|flag| flag.long);
    flags
}

/// What a flag does; `--help` is of a command.
fn about(flag: &Flag, command: Command) -> String {
    if flag.long == HELP.long {
        return format!("help for {}", command.name());
    }
    flag.about.to_owned()
}

fn letter(flag: &Flag) -> String {
    match flag.short {
        Some(short) => format!("  -{}, ", char::from(short)),
        None => "      ".to_owned(),
    }
}

type Rows = Vec<(String, String)>;

fn children(command: Command) -> Vec<Command> {
    let mut children: Vec<Command> = match command.path {
        "" if is_in_columns(command.program) => {
            let all = command
                .program
                .commands()
                .filter(|command| !command.path.is_empty());
            all.filter(|command| !command.is_group()).collect()
        }
        _ => command.shown().collect(),
    };
    children.arrange_by_key(|child| child.path);
    children
}

fn ctl(command: Command, help: bool) -> String {
    let Command {
        path,
        about,
        program,
        ..
    } = command;
    let blank = if path.is_empty() { "" } else { " " };
    let name = if path.is_empty() { "etcdctl" } else { path };
    let more = if command.usage.is_empty() { "" } else { " " };
    let usage = command.usage;
    let mut text = format!(
        "NAME:\n\t{name} - {about}\n\nUSAGE:\n\tetcdctl{blank}{path}{more}{usage} [flags]\n\n"
    );
    if path.is_empty() {
        text.push_str(&format!("VERSION:\n\t{}\n\n", program.release.version()));
    }
    let children = children(command);
    if !children.is_empty() {
        let api = program.release.name();
        text.push_str(&format!("API VERSION:\n\t{api}\n\n\nCOMMANDS:\n"));
        let below = if path.is_empty() { 0 } else { path.len() + 1 };
        let row = |command: &Command| {
            (
                format!("\t{}", &command.path[below..]),
                command.about.to_owned(),
            )
        };
        tabbed(&mut text, children.iter().map(row).collect());
    }
    let mut title = "DESCRIPTION:\n";
    for line in command.description() {
        text.push_str(title);
        text.push_str(&format!("\t{line}\n"));
        title = "";
    }
    if title.is_empty() {
        text.push('\n');
    }
    text.push_str("OPTIONS:\n");
    options(&mut text, &own_flags(command, help), command);
    let global = command.inherited();
    if !global.is_empty() {
        text.push_str("GLOBAL OPTIONS:\n");
        options(&mut text, &global, command);
    }
    text
}

fn options(text: &mut String, flags: &[Flag], command: Command) {
    let row = |flag: &Flag| {
        let head = format!("{}--{}", letter(flag), flag.shown);
        (head, about(flag, command))
    };
    tabbed(text, flags.iter().map(row).collect());
}

/// Rows in two columns, as Go's tabwriter sets them with tabs, and an empty line.
fn tabbed(text: &mut String, rows: Rows) {
    // A tab in front is a column of its own.
    let width = |head: &str| head.trim_start_matches('\t').len();
    let widest = rows.iter().map(|(head, _)| width(head)).max().unwrap_or(0);
    let column = (widest / 8 + 1) * 8;
    for (head, about) in rows {
        let tabs = (column - width(&head)).div_ceil(8);
        text.push_str(&head);
        text.push_str(&"\t".repeat(tabs));
        text.push_str(&about);
        text.push('\n');
    }
    text.push('\n');
}

/// Cobra's own usage.
fn plain(command: Command, help: bool) -> String {
    let Command {
        path,
        usage,
        program,
        ..
    } = command;
    let name = program.name;
    let children = children(command);
    let blank = if path.is_empty() { "" } else { " " };
    let more = if usage.is_empty() { "" } else { " " };
    // What only holds other commands can't be run with a line of its own.
    let line = match command.deprecated() {
        Some(_) => format!("{more}{usage}"),
        None if children.is_empty() && path == "completion" => format!("{more}{usage}"),
        None if children.is_empty() => format!("{more}{usage} [flags]"),
        None => " [command]".to_owned(),
    };
    let mut text = format!("Usage:\n  {name}{blank}{path}{line}\n");
    let examples = command.examples();
    if !examples.is_empty() {
        text.push_str(&format!("\nExamples:\n{}\n", examples.join("\n")));
    }
    plain_children(&mut text, &children);
    let (own, global) = plain_flags(command, help);
    for (title, flags) in [("Flags", own), ("Global Flags", global)] {
        if !flags.is_empty() {
            text.push_str(&format!("\n{title}:\n"));
            plain_options(&mut text, &flags, command);
        }
    }
    if !children.is_empty() {
        text.push_str(&format!(
            "\nUse \"{name}{blank}{path} [command] --help\" for more information about a command.\n"
        ));
    }
    text
}

/// The flags that cobra shows, own and inherited: etcdctl hides those of all commands.
fn plain_flags(command: Command, help: bool) -> (Vec<Flag>, Vec<Flag>) {
    let (mut own, mut inherited) = (own_flags(command, help), command.inherited());
    if command.program.is_ctl() {
        let hidden = command.program.root().flags();
        let is_shown = |flag: &Flag| hidden.iter().all(|hidden| hidden.long != flag.long);
        inherited.retain(is_shown);
        own.retain(|flag| !command.path.is_empty() && is_shown(flag));
    }
    (own, inherited)
}

/// The commands below one, under the titles of their groups if they have any.
fn plain_children(text: &mut String, children: &[Command]) {
    let root = children.first().map(|child| child.program.root());
    let titles = root.map_or_else(Vec::new, Command::groups);
    let shown = |title: &&str| children.iter().any(|child| child.groups().contains(title));
    let titles: Vec<&str> = titles.into_iter().filter(shown).collect();
    let widest = children
        .iter()
        .map(|child| child.name().len())
        .max()
        .unwrap_or(0);
    let width = widest.max(11);
    let mut list = |title: &str, group: Option<&str>| {
        text.push_str(&format!("\n{title}\n"));
        for child in children
            .iter()
            .filter(|child| child.groups().first().copied() == group)
        {
            text.push_str(&format!("  {:width$} {}\n", child.name(), child.about));
        }
    };
    match titles.as_slice() {
        [] if children.is_empty() => {}
        [] => list("Available Commands:", None),
        titles => titles.iter().for_each(|title| list(title, Some(title))),
    }
}

/// Flags as pflag shows them.
fn plain_options(text: &mut String, flags: &[Flag], command: Command) {
    let row = |flag: &Flag| {
        let (kind, default) = match (flag.kind, flag.default) {
            (FlagKind::Bool, "false") => ("", String::new()),
            (FlagKind::Bool, default) => ("", format!(" (default {default})")),
            (FlagKind::Int | FlagKind::Count | FlagKind::Span, default) => {
                let kind = match flag.kind {
                    FlagKind::Count => " uint",
                    FlagKind::Span => " duration",
                    _ => " int",
                };
                let shown = Some(default).filter(|text| *text != "0");
                (
                    kind,
                    shown.map_or_else(String::new, |text| format!(" (default {text})")),
                )
            }
            (FlagKind::List, default) => (" strings", format!(" (default [{default}])")),
            (_, "") => (" string", String::new()),
            (_, default) => (" string", format!(" (default \"{default}\")")),
        };
        let head = format!("{}--{}{kind}", letter(flag), flag.long);
        (head, format!("{}{default}", about(flag, command)))
    };
    let rows: Rows = flags.iter().map(row).collect();
    let widest = rows.iter().map(|(head, _)| head.len()).max().unwrap_or(0);
    for (head, about) in rows {
        text.push_str(&format!("{head:widest$}   {about}\n"));
    }
}
