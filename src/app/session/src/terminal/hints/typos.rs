//! Hints for typing mistakes in arguments: wrong dashes, missing quotes, and PowerShell syntax.

use super::invocation::{Invocation, make_hint};
use crate::view::{Hint, HintKind};
use ctl::{flags::Flags, tree};
use etcd::api::Response;

/// The dash characters that word processors and web pages substitute for `-`.
const UNICODE_DASHES: [char; 4] = ['\u{2013}', '\u{2014}', '\u{2212}', '\u{2010}'];

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    powershell_hint(invocation)
        .or_else(|| unicode_dash_hint(invocation))
        .or_else(|| leading_dash_hint(invocation))
        .or_else(|| unquoted_value_hint(invocation))
}

/// Returns a hint if the command contains PowerShell's stop-parsing token `--%`.
fn powershell_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let mut argv = invocation.argv.to_vec();
    let index = argv.iter().position(|arg| arg == b"--%")?;
    argv.remove(index);
    // After `--%`, PowerShell passes everything verbatim, including quotes.
    let is_empty_quotes = |bytes: &Vec<u8>| bytes == b"\"\"" || bytes == b"`\"`\"";
    for arg in argv.iter_mut().filter(|arg| is_empty_quotes(arg)) {
        arg.clear();
    }
    make_hint(HintKind::PowerShell, invocation.format_line(&argv))
}

/// Returns a hint if a flag starts with a Unicode dash, as in `get / –prefix`.
fn unicode_dash_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let command = invocation.command?;
    let flags = command.all_flags();
    let flag = |arg: &Vec<u8>| {
        let text = std::str::from_utf8(arg).ok()?;
        let name = text.trim_start_matches(|ch| UNICODE_DASHES.contains(&ch) || ch == '-');
        let is_ascii = text.strip_suffix(name)?.chars().all(|ch| ch == '-');
        let long = name.split('=').next()?;
        let known = flags.iter().any(|flag| flag.long == long);
        (!is_ascii && known).then(|| format!("--{name}"))
    };
    let first = invocation.argv.iter().find(|arg| flag(arg).is_some())?;
    let correct = |bytes: &Vec<u8>| flag(bytes).map_or_else(|| bytes.clone(), String::into_bytes);
    let argv: Vec<Vec<u8>> = invocation.argv.iter().map(correct).collect();
    let typed = String::from_utf8_lossy(first).into_owned();
    make_hint(HintKind::OddDash(typed), invocation.format_line(&argv))
}

/// Returns a hint if a key or value that starts with `-` was parsed as a flag, as in `put temp -5`.
fn leading_dash_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let has_flag_error = ["unknown shorthand flag", "bad flag syntax", "unknown flag"];
    let has_flag_error = has_flag_error
        .iter()
        .any(|text| invocation.stderr.contains(text));
    let command = invocation
        .command
        .filter(|_| has_flag_error && invocation.flags.is_none())?;
    let expected_args = match command.path {
        "put" => 1,
        "get" | "del" | "watch" => 0,
        _ => return None,
    };
    let flags = command.all_flags();
    let parse = |argv: &[Vec<u8>]| Flags::parse(flags, argv).ok();
    let text = |bytes: &&Vec<u8>| {
        let digits = bytes
            .get(1)
            .is_some_and(|byte| byte.is_ascii_digit() || *byte == b'.');
        let is_free_text = bytes.contains(&b' ') || bytes.starts_with(b"---");
        bytes.starts_with(b"-") && (digits || is_free_text)
    };
    let arg = invocation.subcommand_args.iter().find(text)?;
    let others: Vec<Vec<u8>> = invocation
        .subcommand_args
        .iter()
        .filter(|bytes| *bytes != arg)
        .cloned()
        .collect();
    let parsed = parse(&others)?;
    if parsed.args.len() != expected_args {
        return None;
    }
    // Keep the flags in front, and move all positional arguments after `--`.
    let is_text = |bytes: &&Vec<u8>| *bytes == arg || parsed.args.contains(bytes);
    let mut argv: Vec<Vec<u8>> = invocation
        .argv
        .iter()
        .filter(|arg| !is_text(arg))
        .cloned()
        .collect();
    argv.push(b"--".to_vec());
    argv.extend(invocation.subcommand_args.iter().filter(is_text).cloned());
    let typed = String::from_utf8_lossy(arg).into_owned();
    make_hint(HintKind::Dash(typed), invocation.format_line(&argv))
}

/// Returns a hint if `put` stored only the first word of an unquoted value, as in
/// `put motto Good Morning`.
fn unquoted_value_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let stored = matches!(invocation.response(), Some(Response::Put(_)));
    let [key, value, extra, ..] = invocation.args() else {
        return None;
    };
    if !stored || invocation.subcommand_path() != "put" || extra.starts_with(b"//") {
        return None;
    }
    let typed = String::from_utf8_lossy(value).into_owned();
    // The shell has removed the quotes of JSON and expanded its braces, so only the typed line has the value.
    if ["{", "[\""]
        .iter()
        .any(|start| invocation.command_line.replace("${", "").contains(start))
    {
        let repair = paste::repair_command(invocation.command_line);
        return make_hint(HintKind::Cut(typed), repair.map(|repair| repair.text));
    }
    let joined = invocation.args()[1..].join(&b' ');
    let first = invocation.argv.iter().rposition(|arg| arg == key)?;
    let mut argv: Vec<Vec<u8>> = invocation.argv[..=first].to_vec();
    argv.push(joined);
    let after_key = invocation.argv[first + 1..].iter();
    argv.extend(
        after_key
            .filter(|bytes| !invocation.args()[1..].contains(bytes))
            .cloned(),
    );
    make_hint(HintKind::Cut(typed), invocation.format_line(&argv))
}

/// Returns whether the arguments name an existing subcommand and have flags that parse.
pub(super) fn is_valid_command(invocation: &Invocation<'_>, argv: &[Vec<u8>]) -> bool {
    let (program, argv) = ctl::resolve_program(invocation.program.release, argv);
    tree::find(program, argv).is_ok_and(|(command, rest)| {
        !command.is_group() && Flags::parse(command.all_flags(), &rest).is_ok()
    })
}
