//! Compiles one line typed at the interactive Go prompt by wrapping it in a complete program. The
//! results of an expression are printed with `%+v`.

use std::sync::Arc;

use super::{
    ProgramSpec,
    local::compile_cached,
    shell_variables::{KEEP_VARIABLES_IMPORTS, KEEP_VARIABLES_SOURCE, build_body},
};
use gocompiler::{infer_imports, is_valid_statement, trim_statement};
use gomachine::code::Code;
use units::golang::quote;

const PRELUDE: &str = include_str!("print_values.go");
const TUTORIAL_SOURCE: &str = include_str!("tutorial.go");
const TUTORIAL_FUNCTIONS: [&str; 6] = [
    "PutKey(",
    "PutKeyLease(",
    "GetKey(",
    "GetKeyByVersion(",
    "DeleteKey(",
    "WatchKey(",
];

/// Variable names other than `cli` that blog posts use for the etcd client or its sub-clients. Each
/// name can be declared as an alias of `cli`, because the client embeds the KV, lease and watcher
/// interfaces.
const CLIENT_ALIASES: [&str; 4] = ["client", "kv", "lease", "watcher"];

/// Removes a leading `go ` and `src.` from a line, so that a call copied from the tutorial, such as
/// `go src.WatchKey(…)`, works at the Go prompt.
fn strip_tutorial_prefixes(line: &str) -> &str {
    let line = line.trim();
    let line = line.strip_prefix("go ").unwrap_or(line).trim_start();
    line.strip_prefix("src.").unwrap_or(line)
}

/// Like [`gocompiler::with_generated_main`]. Lines that call the tutorial's functions also get those.
pub fn complete_program(text: &str, comment: &str) -> Option<String> {
    let is_call = |line: &str| {
        TUTORIAL_FUNCTIONS
            .iter()
            .any(|name| strip_tutorial_prefixes(line).starts_with(name))
    };
    if text
        .lines()
        .any(|line| line.starts_with("func ") || line.starts_with("package "))
        || !text.lines().any(is_call)
    {
        return gocompiler::with_generated_main(text, comment);
    }
    let mut body: String = text
        .lines()
        .flat_map(|line| {
            [
                "\t".to_owned(),
                line.trim().replacen("src.", "", usize::from(is_call(line))),
                "\n".to_owned(),
            ]
        })
        .collect();
    if text
        .trim_end()
        .lines()
        .last()
        .is_some_and(|line| line.trim().starts_with("go "))
    {
        body.push_str("\tselect {}\n");
    }
    gocompiler::with_generated_main(
        &format!("func main() {{\n{body}}}\n{TUTORIAL_SOURCE}"),
        comment,
    )
}

/// Returns the right-hand side of an assignment such as `resp, err := …`. Any other line is
/// returned unchanged.
fn strip_assignment(line: &str) -> &str {
    let Some((names, value)) = line.split_once('=') else {
        return line;
    };
    let names = names.strip_suffix(':').unwrap_or(names);
    let names = names.strip_prefix("var ").unwrap_or(names);
    let is_name_char = |character: char| character.is_alphanumeric() || "_, ".contains(character);
    let names = !names.trim().is_empty() && names.chars().all(is_name_char);
    if names && !value.starts_with('=') {
        value
    } else {
        line
    }
}

/// Returns the source of a complete program that creates an etcd client and runs `statement`, which saves
/// these `variables`.
fn wrap_in_program(spec: &ProgramSpec, statement: &str, variables: &[String]) -> String {
    let lease = spec
        .environment
        .iter()
        .find_map(|line| line.strip_prefix("LEASE="));
    let lease = lease.and_then(|lease| u64::from_str_radix(lease, 16).ok());
    let lease = lease.unwrap_or_default().cast_signed();
    let endpoint = spec.words.first().map_or("", String::as_str);
    let endpoint = quote(endpoint.as_bytes());
    let aliases = CLIENT_ALIASES
        .iter()
        .filter(|package| statement.contains(&format!("{package}.")));
    let aliases: String = aliases
        .map(|alias| format!("var {alias} = cli\n"))
        .collect();
    let uses_tutorial = TUTORIAL_FUNCTIONS
        .iter()
        .any(|function| statement.contains(function));
    let mut packages = vec!["context", "fmt", "os", "clientv3"];
    let mut helpers = if uses_tutorial { TUTORIAL_SOURCE } else { "" }.to_owned();
    if !variables.is_empty() {
        packages.extend(KEEP_VARIABLES_IMPORTS);
        helpers.push_str(KEEP_VARIABLES_SOURCE);
    }
    let mut imports = infer_imports(statement, &packages);
    // `status.Leader` may be a field of a variable.
    imports.retain(|path| {
        let name = path.rsplit('/').next().unwrap_or(path);
        packages.contains(&name) || variables.iter().all(|variable| variable != name)
    });
    let imports: String = imports
        .iter()
        .map(|import| format!("import {import:?}\n"))
        .collect();
    format!(
        "package main\n{imports}{PRELUDE}{helpers}\n\
         var leaseResp = granted{{clientv3.LeaseID({lease})}}\n\
         var cli, _ = clientv3.New(clientv3.Config{{Endpoints: []string{{{endpoint}}}, \
         DialTimeout: 5000000000}})\n\
         {aliases}func main() {{\n{statement}\n}}\n"
    )
}

/// Compiles a line typed at the interactive Go prompt, or returns the compiler's error messages.
pub(super) fn compile_shell_line(spec: &ProgramSpec) -> Result<Arc<Code>, String> {
    let line = trim_statement(strip_tutorial_prefixes(&spec.text));
    let value = strip_assignment(line);
    let print_call = format!("said({value})");
    let is_expression = is_valid_statement(&print_call);
    // A shell that keeps variables also passes its file and the saved declarations.
    let saved = spec.words.get(2);
    let compile = |prints_result: bool| {
        let source = match saved.and_then(|saved| build_body(saved, line, prints_result)) {
            Some(body) => wrap_in_program(spec, &body.text, &body.names),
            None if !is_expression => wrap_in_program(spec, line, &[]),
            None => wrap_in_program(spec, if prints_result { &print_call } else { value }, &[]),
        };
        compile_cached(spec.release, "", &source)
    };
    let result = match compile(true) {
        // The call has no results to print.
        Err(error) if error.contains("used as value") => compile(false),
        result => result,
    };
    result.map_err(|error| strip_error_positions(&error, saved.is_some()))
}

/// Removes source positions from compiler errors, because they refer to a generated program that
/// the user never sees.
fn strip_error_positions(errors: &str, keeps_variables: bool) -> String {
    let lines = errors.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.map(|line| {
        let position = line
            .strip_prefix("./:")
            .and_then(|rest| rest.split_once(": "));
        position.map_or(line, |position| position.1)
    });
    let message = lines.collect::<Vec<_>>().join("\n");
    if message.starts_with("undefined: ") && !keeps_variables {
        return format!("{message} (each line runs as a separate program)");
    }
    message
}
