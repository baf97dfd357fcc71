//! Generates calls with sample arguments for the functions of a file that has no `main`.

use super::syntax::{Declaration, File, Function, StatementKind};

/// Returns the statements that call the file's functions. Those that never return come first, as
/// goroutines.
pub(super) fn sample_calls(file: &File) -> Vec<String> {
    let functions = file
        .declarations
        .iter()
        .filter_map(|declaration| match declaration {
            Declaration::Func(function) if function.receiver.is_none() => Some(function),
            _ => None,
        });
    let calls =
        functions.filter_map(|function| Some((is_endless(function), sample_call(function)?)));
    let (mut endless, mut returning): (Vec<_>, Vec<_>) = calls.partition(|call| call.0);
    if returning.is_empty() {
        // If every call were a goroutine, the program would exit at once.
        returning.extend(endless.pop());
    }
    let goroutines = endless.into_iter().map(|call| format!("go {}", call.1));
    goroutines
        .chain(returning.into_iter().map(|call| call.1))
        .collect()
}

/// Whether a function ends in a loop without a condition, or in a loop over a watch.
fn is_endless(function: &Function) -> bool {
    let last = function
        .body
        .as_ref()
        .and_then(|body| body.statements.last());
    last.is_some_and(|statement| match &statement.kind {
        StatementKind::For(endless) => endless.condition.is_none(),
        StatementKind::Range(range) => {
            let names = format!("{} {}", function.name.text, range.operand);
            names.to_lowercase().contains("watch")
        }
        _ => false,
    })
}

/// Returns `None` if there is no sample for one of the parameters.
fn sample_call(function: &Function) -> Option<String> {
    if function.name.text == "init"
        || function.signature.variadic
        || !function.type_parameters.is_empty()
    {
        return None;
    }
    let arguments = function.signature.parameters.iter().map(|parameter| {
        let name = parameter.name.as_ref()?.text.to_lowercase();
        let is_address = ["endpoint", "addr", "host"]
            .iter()
            .any(|part| name.contains(part));
        Some(match parameter.ty.to_string().as_str() {
            "string" if is_address => "\"127.0.0.1:2379\"",
            "[]string" if is_address => "[]string{\"127.0.0.1:2379\"}",
            "string" if name.contains("val") => "\"world\"",
            "string" => "\"hello\"",
            "int" | "int64" if name.contains("ttl") => "200",
            "int" | "int64" => "2",
            "bool" => "true",
            "context.Context" => "context.Background()",
            "*clientv3.Client" | "clientv3.KV" => "cli",
            _ => return None,
        })
    });
    let arguments: Vec<&str> = arguments.collect::<Option<_>>()?;
    Some(format!("{}({})", function.name.text, arguments.join(", ")))
}
