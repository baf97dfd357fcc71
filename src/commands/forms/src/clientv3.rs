//! Describes clientv3's internals for a call: the Go interface that declares the method, and the
//! `Op` that its options build.

use super::{ClientRequest, go};
use etcd::api::Request;
use units::golang::quote;

/// A tab-separated table of clientv3 methods: name, interface, parameters after the context, and
/// result type.
const INTERFACES: &str = include_str!("interfaces.txt");

/// Looks up the method of a Go call such as `cli.Put(…)`, and returns the name of the clientv3
/// interface that declares the method, and the method's signature. For an unknown method, both are
/// empty, except that `Auth…`, `User…` and `Role…` methods still get the interface `Auth`.
pub fn method_declaration(call: &str) -> (&'static str, String) {
    let name = call.strip_prefix("cli.").unwrap_or(call);
    let name = name.split('(').next().unwrap_or_default();
    let found = INTERFACES.lines().find_map(|line| {
        let mut parts = line.split('\t');
        (parts.next()? == name).then(|| (parts.next(), parts.next(), parts.next()))
    });
    let Some((Some(interface), Some(parameters), Some(result))) = found else {
        let auth = ["Auth", "User", "Role"]
            .iter()
            .any(|prefix| name.starts_with(prefix));
        return (if auth { "Auth" } else { "" }, String::new());
    };
    let comma = if parameters.is_empty() { "" } else { ", " };
    let results = match name {
        "Txn" | "Watch" => result.to_owned(),
        _ => format!("({result}, error)"),
    };
    let signature = format!("{name}(ctx context.Context{comma}{parameters}) {results}");
    (interface, signature)
}

/// Returns the help text of the Go shell, the prompt at which users type clientv3 calls. The text
/// lists the client's methods.
pub fn go_help() -> String {
    let calls = INTERFACES
        .lines()
        .filter_map(|line| line.split('\t').next());
    let calls: String = calls
        .map(|call| format!("  cli.{}\n", method_declaration(call).1))
        .collect();
    format!(
        "Type a Go call to run it. The result is printed with %+v.\n\
         cli is a clientv3 client, and ctx is context.Background().\n\
         Each line continues the earlier ones, and can use their variables.\n\
         leaseResp.ID is the last lease granted in this shell.\n\
         Press Ctrl-C to stop a Watch or KeepAlive.\n\
         To run a full program, use the Program tab or go run FILE.go.\n\n\
         {calls}"
    )
}

/// Describes how a request's options fill in clientv3's `Op` struct, as pairs of an option's source
/// text and the field that the option sets. The first pair has no option and holds the initial
/// fields. Returns an empty list if the request doesn't use an `Op`.
pub fn describe_op_fields(client_request: &ClientRequest) -> Vec<(String, String)> {
    let (kind, arguments, end) = match client_request {
        ClientRequest::Call(Request::Put(put)) => ("tPut", Ok(go::go_args_for_put(put)), &b""[..]),
        ClientRequest::Call(Request::Range(range) | Request::Health(range)) => {
            ("tRange", go::go_args_for_get(range), &range.range_end[..])
        }
        ClientRequest::Call(Request::DeleteRange(delete)) => (
            "tDeleteRange",
            go::go_args_for_delete(delete),
            &delete.range_end[..],
        ),
        ClientRequest::Watch(watch) => ("tRange", go::watch_args(watch), &watch.range_end[..]),
        _ => return Vec::new(),
    };
    let arguments = arguments.unwrap_or_default();
    let options = arguments
        .iter()
        .position(|argument| argument.starts_with("clientv3."));
    let (positional, options) = arguments.split_at(options.unwrap_or(arguments.len()));
    let names = ["key", "val"].iter().zip(positional);
    let positional: Vec<String> = names
        .map(|(name, value)| format!(" {name}: {value}"))
        .collect();
    let mut fields = vec![(String::new(), format!("t: {kind}{}", positional.join("")))];
    fields.extend(
        options
            .iter()
            .map(|option| (option.clone(), format_option_effect(option, end))),
    );
    fields
}

/// Returns the `Op` field that a clientv3 option sets, formatted as `name: value`.
fn format_option_effect(option: &str, end: &[u8]) -> String {
    let (name, value) = option.split_once('(').unwrap_or((option, ")"));
    let value = &value[..value.len().saturating_sub(1)];
    let name = name.trim_start_matches("clientv3.With");
    match name {
        "Lease" => format!("leaseID: {value}"),
        "Prefix" | "FromKey" | "Range" => format!("end: {}", quote(end)),
        "Sort" => {
            let (target, order) = value.split_once(", ").unwrap_or((value, ""));
            format!("sort: &{{Target: {target} Order: {order}}}")
        }
        "PrevKV" => "prevKV: true".to_owned(),
        _ => {
            let mut chars = name.chars();
            let first = chars.next().map(|c| c.to_ascii_lowercase());
            let value = if value.is_empty() { "true" } else { value };
            let field: String = first.into_iter().chain(chars).collect();
            format!("{field}: {value}")
        }
    }
}
