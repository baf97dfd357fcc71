//! Finds a `// comment` after a command. Articles write them, although a shell passes them on as arguments.

use super::{
    calls::parse_invocations,
    words::{strip_comment, unquoted_chars},
};

/// Splits one line of a command into the command and its `//` comment.
pub(super) fn split_slash_comment(line: &str) -> Option<(&str, &str)> {
    /// Each candidate costs a parse of the line. No command has this many arguments that start with `//`.
    const MAX_CANDIDATES: usize = 8;
    unquoted_chars(strip_comment(line))
        .map(|(at, _)| line.split_at(at))
        .filter(|(command, rest)| rest.starts_with("//") && command.ends_with(char::is_whitespace))
        .take(MAX_CANDIDATES)
        .find(|(command, rest)| is_comment(command, rest.trim_end()))
        .map(|(command, comment)| (command.trim_end(), comment))
}

/// Whether `text`, which starts with `//`, cannot be meant as the next argument of `command`.
fn is_comment(command: &str, text: &str) -> bool {
    let body = text.trim_start_matches('/');
    let is_detached = body.starts_with(char::is_whitespace)
        && body.trim_start().starts_with(char::is_alphanumeric);
    let reads_as_comment = is_detached || body.starts_with(|ch: char| !ch.is_ascii());
    let calls = parse_invocations(&command[command.rfind("etcdctl ").unwrap_or(0)..]);
    let Some(call) = calls.last() else {
        return false;
    };
    let Some((subcommand, _)) = &call.command else {
        return reads_as_comment && !["echo", "printf", "grep"].contains(&call.program());
    };
    let Some(operands) = call.operands() else {
        // Either a flag is unknown, or the last one still needs its value.
        return is_detached;
    };
    let required = subcommand
        .arg_placeholders()
        .filter(|name| name.starts_with('<'));
    match (subcommand.path, &operands[..]) {
        ("get" | "del" | "watch" | "put", []) => false,
        // The end of a range sorts after its start.
        ("get" | "del" | "watch", [key]) if key.trim_matches(['"', '\'']) < text => {
            is_detached
                || command.contains(" --prefix")
                || (reads_as_comment && !key.contains("//"))
        }
        ("put", [_]) => is_detached || command.contains(['|', '<']),
        ("put", _) => true,
        ("role grant-permission" | "role revoke-permission", [.., key])
            if key.starts_with("//") =>
        {
            is_detached
        }
        _ if operands.len() < required.count() => false,
        // These may run a program, which has its own arguments.
        ("lock" | "elect" | "watch", [_, _, ..]) => reads_as_comment,
        _ => true,
    }
}
