//! Finds the parts of a command that address etcd members, whether they are literal or use
//! variables, and chooses the simulated member for an author's address.

use std::ops::Range;

use super::{
    calls::parse_invocations,
    classify::{may_be_member_url, referenced_variables},
};
use units::Arrange;

const FLAG: &str = "--endpoints";

/// Returns the one of `members` that stands for the `index`th of an author's addresses. That is the member
/// with the same port, unless the port is etcd's default.
pub fn member_for_address<'a>(
    members: &'a [String],
    port: &str,
    index: usize,
) -> Option<&'a String> {
    let has_port = |member: &&String| port != "2379" && member.rsplit(':').next() == Some(port);
    members
        .iter()
        .find(has_port)
        .or_else(|| members.get(index.checked_rem(members.len())?))
}

/// Returns the byte ranges of the member addresses in a command, without surrounding quotes. A range
/// may hold a comma-separated list.
pub fn find_addresses(command: &str) -> Vec<Range<usize>> {
    let lowercase = command.to_ascii_lowercase();
    if !lowercase.contains("endpoint") && !lowercase.contains("curl") {
        return Vec::new();
    }
    let mut found = Vec::new();
    for call in parse_invocations(command) {
        let defines = ["export", "alias", "readonly", "declare"].contains(&call.program());
        for word in call.assignments.iter().chain(&call.words) {
            let text = &lowercase[word.clone()];
            let is_definition = defines || call.assignments.contains(word);
            if let Some(at) = text.find(FLAG).filter(|at| *at == 0 || is_definition) {
                found.push(value_at(command, word.start + at + FLAG.len()));
            } else if is_definition && let Some((name, value)) = text.split_once('=') {
                if name.contains("endpoint")
                    && (name.contains("etcd") || value.contains("79"))
                    && !value.is_empty()
                {
                    found.push(value_at(command, word.start + name.len()));
                }
            } else if call.program() == "curl" {
                found.extend(url_authority(command, word));
            }
        }
    }
    found.extend(addresses_in_written_file(command, &lowercase));
    let variables = found
        .iter()
        .flat_map(|range| referenced_variables(&command[range.clone()]));
    let listed: Vec<_> = variables
        .flat_map(|name| loop_items(command, &name))
        .collect();
    found.extend(listed);
    found.retain(|range| !range.is_empty());
    found.arrange_by_key(|range| range.start);
    found.dedup();
    found
}

/// Returns the ranges of the addresses in a script or a file of variables that the command writes.
fn addresses_in_written_file(command: &str, lowercase: &str) -> Vec<Range<usize>> {
    let first_line = command.lines().next().unwrap_or_default();
    let program = first_line.split_whitespace().next().unwrap_or_default();
    let writes_file = first_line.contains('>') || first_line.contains("tee ");
    if !(writes_file && ["echo", "printf", "cat", "tee"].contains(&program)) {
        return Vec::new();
    }
    let names = lowercase
        .match_indices("endpoints=")
        .chain(lowercase.match_indices("--endpoints "));
    let values = names.map(|(at, name)| {
        let value = value_at(command, at + name.len());
        // printf's `\n` ends the value.
        value.start
            ..command[value.clone()]
                .find('\\')
                .map_or(value.end, |at| value.start + at)
    });
    values
        .filter(|value| {
            command[value.clone()].contains("79") && !command[value.clone()].contains('$')
        })
        .collect()
}

/// Returns the range of the value after the flag or name that ends at `from`. The range is empty if
/// only a part of the value is quoted.
fn value_at(command: &str, from: usize) -> Range<usize> {
    let rest = command[from..].trim_start_matches(['=', ' ', '\\', '\n', '\t', '"', '\'']);
    let length = rest.find(|ch: char| ch.is_whitespace() || ";|&)".contains(ch));
    let value = rest[..length.unwrap_or(rest.len())].trim_end_matches(['"', '\'', '\\']);
    let start = command.len() - rest.len();
    start
        ..start
            + if value.contains(['"', '\'']) {
                0
            } else {
                value.len()
            }
}

/// Returns the range of the host and port, if an argument of curl is a member's URL.
fn url_authority(command: &str, word: &Range<usize>) -> Option<Range<usize>> {
    let url = command[word.clone()].trim_start_matches(['"', '\'']);
    let rest = url
        .trim_start_matches("http://")
        .trim_start_matches("https://");
    let (authority, _) = rest.split_once('/')?;
    let has_client_port = authority.contains(':') && authority.ends_with("79");
    let is_member = has_client_port || (authority.starts_with('$') && may_be_member_url(url));
    let start = word.end - rest.len();
    (is_member && !authority.contains(['"', '\'', ' '])).then_some(start..start + authority.len())
}

/// Returns the ranges of the words in `for NAME in WORDS`.
fn loop_items(command: &str, name: &str) -> Vec<Range<usize>> {
    let Some((_, rest)) = command.split_once(&format!("for {name} in ")) else {
        return Vec::new();
    };
    let list = rest.split([';', '\n']).next().unwrap_or_default();
    if list.contains(['(', '`', '"', '\'']) {
        return Vec::new();
    }
    let mut start = command.len() - rest.len();
    let ranges = list.split(' ').map(|item| {
        let range = start..start + item.len();
        start = range.end + 1;
        range
    });
    ranges
        .filter(|range| command[range.clone()].contains(['.', ':', '$']))
        .collect()
}
