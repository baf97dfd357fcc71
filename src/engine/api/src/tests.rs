//! Compares the generated schema with the descriptors recorded from etcd's Go API module.

use std::collections::BTreeSet;

use super::METHODS;
use super::schema::{FieldKind, MESSAGES, Message, Names};

/// The etcd 3.7.4 API description written by `tests/data/protobuf-messages/record.go`.
const RECORDED: &str = include_str!("../../../../tests/data/protobuf-messages/etcd-3.7.4.txt");

/// Returns the ` since VERSION` suffix for a line of the API description, or an empty string for
/// `None`. Only versions from 3.6 on are compared with the description recorded from etcd.
fn since_suffix(release: Option<&str>) -> String {
    release.map_or_else(String::new, |release| format!(" since {release}"))
}

fn recorded_descriptor_lines() -> BTreeSet<String> {
    let lines = RECORDED
        .lines()
        .map(|line| match line.split_once(" since ") {
            Some((line, "3.1" | "3.2" | "3.3" | "3.4" | "3.5")) => line,
            _ => line,
        });
    lines.map(str::to_owned).collect()
}

fn describe_enum(names: &Names, lines: &mut BTreeSet<String>) {
    for (number, value) in names.values.iter().enumerate() {
        lines.insert(format!("value {}.{value} = {number}", names.name));
    }
}

fn describe_message(message: &Message, lines: &mut BTreeSet<String>) {
    let name = message.name;
    lines.insert(format!("message {name}{}", since_suffix(message.since)));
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
                describe_enum(names, lines);
                names.name
            }
        };
        let many = if field.many { "repeated " } else { "" };
        let choice = field.choice.and_then(|choice| choice.rsplit('.').next());
        let choice = choice.map_or_else(String::new, |choice| format!(" oneof {choice}"));
        let (own, tag, since) = (field.name, field.tag, since_suffix(field.since));
        lines.insert(format!(
            "field {name}.{own} {many}{kind} = {tag}{choice}{since}"
        ));
    }
}

/// Every message, field and RPC of etcd 3.7.4 must exist here with the same name and number, so
/// that real clients work.
#[test]
fn schema_matches_the_descriptors_recorded_from_etcd() {
    let mut described = BTreeSet::new();
    for table in MESSAGES {
        describe_message(table, &mut described);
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
    let recorded = recorded_descriptor_lines();
    let only_generated: Vec<_> = described.difference(&recorded).collect();
    let only_recorded: Vec<_> = recorded.difference(&described).collect();
    assert!(
        only_generated.is_empty() && only_recorded.is_empty(),
        "{only_generated:#?}{only_recorded:#?}"
    );
}
