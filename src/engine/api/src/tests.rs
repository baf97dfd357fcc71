//! The description against what etcd's own module was recorded to describe.

use std::collections::BTreeSet;

use super::METHODS;
use super::schema::{FieldKind, MESSAGES, Message, Names};

/// What `tests/messages/record.go` wrote.
const RECORDED: &str = include_str!("../../../../tests/messages/etcd-3.7.4.txt");

/// How the recording ends a line about what a release brought; older ones than 3.6 tell nothing.
fn since(release: Option<&str>) -> String {
    release.map_or_else(String::new, |release| format!(" since {release}"))
}

fn recorded() -> BTreeSet<String> {
    let lines = RECORDED
        .lines()
        .map(|line| match line.split_once(" since ") {
            Some((line, "3.1" | "3.2" | "3.3" | "3.4" | "3.5")) => line,
            _ => line,
        });
    lines.map(str::to_owned).collect()
}

fn values(names: &Names, lines: &mut BTreeSet<String>) {
    for (number, value) in names.values.iter().enumerate() {
        lines.insert(format!("value {}.{value} = {number}", names.name));
    }
}

fn message(message: &Message, lines: &mut BTreeSet<String>) {
    let name = message.name;
    lines.insert(format!("message {name}{}", since(message.since)));
    for field in message.fields {
        let kind = match field.kind {
            FieldKind::Bool => "bool",
            FieldKind::Int => "int64",
            FieldKind::Uint => "uint64",
            FieldKind::Small => "uint32",
            FieldKind::Text => "string",
            FieldKind::Bytes => "bytes",
            FieldKind::Message(inner) => inner.name,
            FieldKind::Names(names) => {
                values(names, lines);
                names.name
            }
        };
        let many = if field.many { "repeated " } else { "" };
        let choice = field.choice.and_then(|choice| choice.rsplit('.').next());
        let choice = choice.map_or_else(String::new, |choice| format!(" oneof {choice}"));
        let (own, tag, since) = (field.name, field.tag, since(field.since));
        lines.insert(format!(
            "field {name}.{own} {many}{kind} = {tag}{choice}{since}"
        ));
    }
}

/// Goal: a client of 3.7.4 can say and hear everything, under its own name and number.
#[test]
fn the_description_is_that_of_etcds_own_module() {
    let mut described = BTreeSet::new();
    for table in MESSAGES {
        message(table, &mut described);
    }
    for method in METHODS {
        let [up, down] = method.streams.map(|many| if many { "stream " } else { "" });
        let name = method.name.replace('/', ".");
        let (request, response) = (method.request.name, method.response.name);
        let paths = method.paths.iter().map(|path| format!(" /v3/{path}"));
        let paths: String = paths.collect();
        described.insert(format!(
            "rpc {name}({up}{request}) returns ({down}{response}){paths}"
        ));
    }
    let recorded = recorded();
    let only_here: Vec<_> = described.difference(&recorded).collect();
    let only_there: Vec<_> = recorded.difference(&described).collect();
    assert!(
        only_here.is_empty() && only_there.is_empty(),
        "{only_here:#?}{only_there:#?}"
    );
}
