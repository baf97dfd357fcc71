//! Counts a member's calls for the `grpc_server_*` metrics. As in etcd, requests to the JSON gateway
//! count too, because the gateway turns them into gRPC calls.

use std::{
    collections::BTreeMap,
    fmt::Write as _,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use etcd::api::METHODS;
use gateway::{grpc::ResponsePart, method_at_target};

/// The names of the gRPC status codes, as Go spells them, in numeric order.
#[rustfmt::skip]
const CODES: [&str; 17] = [
    "OK", "Canceled", "Unknown", "InvalidArgument", "DeadlineExceeded", "NotFound", "AlreadyExists",
    "PermissionDenied", "ResourceExhausted", "FailedPrecondition", "Aborted", "OutOfRange",
    "Unimplemented", "Internal", "Unavailable", "DataLoss", "Unauthenticated",
];
const CANCELED: usize = 1;

/// A method's full name, and whether its requests and its responses are streams.
type MethodKey = (&'static str, [bool; 2]);

fn all_methods() -> impl Iterator<Item = MethodKey> {
    let health = [
        ("grpc.health.v1.Health/Check", [false, false]),
        ("grpc.health.v1.Health/Watch", [false, true]),
    ];
    let etcd = METHODS.iter().map(|method| (method.name, method.streams));
    etcd.chain(health)
}

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    started: u64,
    /// The finished calls, by status code.
    handled: [u64; CODES.len()],
}

/// The call counts of one member's process.
#[derive(Clone, Debug, Default)]
pub(crate) struct CallCounts(Arc<Mutex<BTreeMap<MethodKey, Counts>>>);

impl CallCounts {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<MethodKey, Counts>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn clear(&self) {
        self.lock().clear();
    }

    /// Counts the start of a call to a gRPC method, or of a request such as `POST /v3/kv/put`.
    pub(crate) fn start(&self, method: &str) -> CountedCall {
        let behind_gateway = method.strip_prefix("POST ").and_then(method_at_target);
        let name = behind_gateway.map_or(method, |method| method.name);
        let method = all_methods().find(|(known, _)| *known == name);
        if let Some(method) = method {
            self.lock().entry(method).or_default().started += 1;
        }
        CountedCall {
            counts: self.clone(),
            method,
            code: None,
            is_http_error: false,
        }
    }

    /// Returns the metrics in Prometheus's text format. Every series is listed, also if it is 0.
    pub(crate) fn format(&self) -> String {
        let mut handled = header(
            "grpc_server_handled_total",
            "Total number of RPCs completed on the server, regardless of success or failure.",
        );
        let mut started = header(
            "grpc_server_started_total",
            "Total number of RPCs started on the server.",
        );
        let known = self.lock().clone();
        for key @ (name, streams) in all_methods() {
            let counts = known.get(&key).copied().unwrap_or_default();
            let (service, method) = name.split_once('/').unwrap_or_default();
            let kind = match streams {
                [true, _] => "bidi_stream",
                [false, true] => "server_stream",
                [false, false] => "unary",
            };
            let labels =
                format!(r#"grpc_method="{method}",grpc_service="{service}",grpc_type="{kind}""#);
            // Writing to a `String` cannot fail.
            let _ = writeln!(
                started,
                "grpc_server_started_total{{{labels}}} {}",
                counts.started
            );
            for (code, count) in CODES.iter().zip(counts.handled) {
                let _ = writeln!(
                    handled,
                    r#"grpc_server_handled_total{{grpc_code="{code}",{labels}}} {count}"#
                );
            }
        }
        handled + &started
    }
}

fn header(name: &str, help: &str) -> String {
    format!("# HELP {name} {help}\n# TYPE {name} counter\n")
}

/// Counts a call as handled once its status is known, or as canceled if it is dropped before then.
pub(crate) struct CountedCall {
    counts: CallCounts,
    /// `None` if the request is not an RPC.
    method: Option<MethodKey>,
    code: Option<usize>,
    is_http_error: bool,
}

impl CountedCall {
    pub(crate) fn observe(&mut self, part: &ResponsePart) {
        match part {
            ResponsePart::Head(head) if !head.starts_with("HTTP/1.1 200") => {
                self.is_http_error = true;
            }
            // hyper drops a body of known length without reading it to its end.
            ResponsePart::Head(head) if head.contains("Content-Length") => self.code = Some(0),
            ResponsePart::Message(json) if self.is_http_error => {
                self.code = code_in(&String::from_utf8_lossy(json));
            }
            ResponsePart::Head(_) | ResponsePart::Message(_) => {}
            ResponsePart::End(status) => {
                self.code.get_or_insert(status.code as usize);
            }
        }
    }
}

impl Drop for CountedCall {
    fn drop(&mut self) {
        let Some(method) = self.method else { return };
        // The entry is missing if the member has restarted since the call began.
        if let Some(counts) = self.counts.lock().get_mut(&method)
            && let Some(count) = counts.handled.get_mut(self.code.unwrap_or(CANCELED))
        {
            *count += 1;
        }
    }
}

/// Returns the gRPC code in an error of the gateway.
fn code_in(json: &str) -> Option<usize> {
    let (_, rest) = json.split_once("code\":")?;
    rest.split(',').next()?.parse().ok()
}
