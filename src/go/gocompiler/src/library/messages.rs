//! The packages of etcd's messages as Go: a type for each message and enumeration.

use api::schema::{Field, FieldKind, MESSAGES, Message, Names, go_name};

/// The text of a package, as 3.5 has it or as 3.7; none if it has no messages.
pub(super) fn package(package: &str, newer: bool) -> Option<String> {
    let own = |message: &&&Message| {
        parts(message.name).0 == package && (newer || message.since.is_none())
    };
    let mut types = String::new();
    let mut others = vec!["etcdscope/wire".to_owned()];
    let mut enums: Vec<&str> = Vec::new();
    for message in MESSAGES.iter().filter(own) {
        for field in message.fields {
            let of = match field.kind {
                FieldKind::Message(inner) => parts(inner.name).0,
                FieldKind::Names(names) => {
                    if !enums.contains(&names.name) {
                        enums.push(names.name);
                        types += &enumeration(names, newer);
                    }
                    parts(names.name).0
                }
                _ => package,
            };
            let path = format!("go.etcd.io/etcd/api/v3/{of}");
            if of != package && !others.contains(&path) {
                others.push(path);
            }
        }
        types += &structure(message, package, newer);
    }
    if types.is_empty() {
        return None;
    }
    let imports = others.iter().map(|path| format!("\t\"{path}\"\n"));
    let imports: String = imports.collect();
    Some(format!(
        "package {package}\n\nimport (\n{imports})\n{types}"
    ))
}

/// The package of a message, and what Go calls it there.
fn parts(name: &str) -> (&str, String) {
    let (package, own) = name.split_once('.').unwrap_or(("", name));
    (package, own.replace('.', "_"))
}

/// What an enumeration stands in is named before a value; the small packages of 3.5 left it out,
/// and those of 3.7 have both.
fn enumeration(names: &Names, newer: bool) -> String {
    let (package, name) = parts(names.name);
    let around = match name.rsplit_once('_') {
        Some((message, _)) => &format!("{message}_"),
        None => &format!("{name}_"),
    };
    let small = package != "etcdserverpb";
    let prefixes = [(newer || !small, around.as_str()), (small, "")];
    let prefixes = prefixes.iter().filter(|(there, _)| *there);
    let mut numbers = String::new();
    for (_, around) in prefixes {
        for (number, value) in names.values.iter().enumerate() {
            numbers += &format!("\t{around}{value} {name} = {number}\n");
        }
    }
    let values = names.values.join("\", \"");
    format!(
        "\ntype {name} int32\n\nconst (\n{numbers})\n\n\
         func (x {name}) String() string {{ return []string{{\"{values}\"}}[x] }}\n"
    )
}

/// `pb` has a field's number; `STATE` and `XXX` stand for what generated code adds.
fn structure(message: &Message, package: &str, newer: bool) -> String {
    let name = parts(message.name).1;
    let (mut fields, mut choices, mut last) = (String::new(), String::new(), None);
    let mut getters = String::new();
    let there = message.fields.iter();
    for field in there.filter(|field| newer || field.since.is_none()) {
        let (own, kind) = (go_name(field.name), kind(field, package));
        let (tag, sent) = (field.tag, field.name);
        let Some(choice) = field.choice else {
            fields += &format!("\t{own} {kind} `pb:\"{tag}\" json:\"{sent},omitempty\"`\n");
            getters += &getter(&name, &own, &kind);
            continue;
        };
        let union = go_name(choice.rsplit('.').next().unwrap_or(choice));
        if last.replace(choice) != Some(choice) {
            fields += &format!("\t{union} is{name}_{union}\n");
            choices += &format!("\ntype is{name}_{union} any\n");
            getters += &getter(&name, &union, &format!("is{name}_{union}"));
        }
        let only = format!("\t{own} {kind} `pb:\"{tag} {sent}\"`\n");
        choices += &format!("\ntype {name}_{own} struct {{\n{only}}}\n");
        getters += &format!(
            "func (m *{name}) Get{own}() (v {kind}) {{ if x, ok := m.Get{union}().(*{name}_{own}); \
             ok {{ v = x.{own} }}; return }}\n"
        );
    }
    if package != "etcdserverpb" && !newer {
        getters.clear();
    }
    let text = if newer { "Format" } else { "Text" };
    format!(
        "\ntype {name} struct {{\n\tSTATE\n{fields}\tXXX\n}}\n\n\
         func (m *{name}) String() string {{ return wire.{text}(m) }}\n{getters}{choices}"
    )
}

/// What reads a field, of nobody too.
fn getter(message: &str, field: &str, kind: &str) -> String {
    format!(
        "func (m *{message}) Get{field}() (v {kind}) {{ if m != nil {{ v = m.{field} }}; \
         return }}\n"
    )
}

/// The type of a field, seen from a package.
fn kind(field: &Field, package: &str) -> String {
    let of_package = |name| match parts(name) {
        (of, name) if of == package => name,
        (of, name) => format!("{of}.{name}"),
    };
    let kind = match field.kind {
        FieldKind::Bool => "bool".to_owned(),
        FieldKind::Int => "int64".to_owned(),
        FieldKind::Uint => "uint64".to_owned(),
        FieldKind::Small => "uint32".to_owned(),
        FieldKind::Text => "string".to_owned(),
        FieldKind::Bytes => "[]byte".to_owned(),
        FieldKind::Names(names) => of_package(names.name),
        FieldKind::Message(message) => format!("*{}", of_package(message.name)),
    };
    if field.many {
        format!("[]{kind}")
    } else {
        kind
    }
}
