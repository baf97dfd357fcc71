//! The protobuf encoding of the I/O requests that a Go program sends to the web app.

use prost::Message;

use goprogram::HostRequest;
use units::{ClientConn, Micros, Pings};

/// One I/O request of a Go program, flattened into a protobuf message. `kind` determines which
/// other fields are used.
#[derive(Clone, PartialEq, Message)]
pub struct WireIoRequest {
    #[prost(uint32, tag = "1")]
    kind: u32,
    #[prost(uint32, tag = "2")]
    ask: u32,
    /// The sleep duration or call timeout, in microseconds.
    #[prost(uint64, tag = "3")]
    time: u64,
    #[prost(string, repeated, tag = "4")]
    texts: Vec<String>,
    #[prost(bytes = "vec", tag = "5")]
    bytes: Vec<u8>,
    /// The number of lines that the program executed before this request. The `line` field holds
    /// the number of the source line that made the request.
    #[prost(uint32, tag = "6")]
    pub after: u32,
    #[prost(uint32, tag = "7")]
    line: u32,
    #[prost(bytes = "vec", tag = "10")]
    path: Vec<u8>,
    #[prost(int64, tag = "11")]
    number: i64,
    /// The client's ID and its keepalive and retry settings, as written by
    /// `encode_client_settings`. Durations are in microseconds.
    #[prost(uint64, repeated, tag = "8")]
    client: Vec<u64>,
}

fn encode_client_settings(client: ClientConn) -> Vec<u64> {
    let ClientConn {
        number,
        pings,
        always,
        tries,
        pause,
        requires_leader,
    } = client;
    vec![
        number.into(),
        pings.after.0,
        pings.patience.0,
        tries.into(),
        pause.0,
        always.into(),
        requires_leader.into(),
    ]
}

fn decode_client_settings(numbers: &[u64]) -> ClientConn {
    let value = |index: usize| numbers.get(index).copied().unwrap_or_default();
    ClientConn {
        number: value(0) as u32,
        pings: Pings {
            after: Micros(value(1)),
            patience: Micros(value(2)),
        },
        always: value(5) > 0,
        tries: value(3) as u32,
        pause: Micros(value(4)),
        requires_leader: value(6) > 0,
    }
}

const KIND_STDOUT: u32 = 0;
const KIND_STDERR: u32 = 1;
const KIND_SLEEP: u32 = 2;
const KIND_CALL: u32 = 3;
const KIND_OPEN: u32 = 4;
const KIND_CLOSE: u32 = 5;
const KIND_SEND: u32 = 6;
const KIND_FILE: u32 = 7;
const KIND_READ: u32 = 8;
const KIND_CATCH: u32 = 9;
const KIND_WAKE: u32 = 10;
const KIND_BACKGROUND: u32 = 11;

fn request_without_payload(kind: u32, ask: u32) -> WireIoRequest {
    WireIoRequest {
        kind,
        ask,
        ..WireIoRequest::default()
    }
}

impl From<HostRequest> for WireIoRequest {
    fn from(request: HostRequest) -> Self {
        match request {
            HostRequest::Print(is_stderr, bytes) => Self {
                bytes,
                ..request_without_payload(if is_stderr { KIND_STDERR } else { KIND_STDOUT }, 0)
            },
            HostRequest::Sleep(ask, after) => Self {
                time: after.0,
                ..request_without_payload(KIND_SLEEP, ask)
            },
            HostRequest::Call {
                ask,
                method,
                endpoints: mut texts,
                message: bytes,
                patience: Micros(time),
                token,
                client,
                line,
            } => {
                texts.extend([token, method]);
                Self {
                    line,
                    client: encode_client_settings(client),
                    time,
                    texts,
                    bytes,
                    ..request_without_payload(KIND_CALL, ask)
                }
            }
            HostRequest::Open {
                ask,
                endpoints: mut texts,
                message: bytes,
                token,
                client,
                line,
                method,
            } => {
                texts.extend([method, token]);
                Self {
                    line,
                    client: encode_client_settings(client),
                    texts,
                    bytes,
                    ..request_without_payload(KIND_OPEN, ask)
                }
            }
            HostRequest::Send(ask, bytes) => Self {
                bytes,
                ..request_without_payload(KIND_SEND, ask)
            },
            HostRequest::Close(ask) => request_without_payload(KIND_CLOSE, ask),
            HostRequest::File {
                ask,
                does,
                path,
                bytes,
                number,
            } => Self {
                texts: vec![does],
                path,
                bytes,
                number,
                ..request_without_payload(KIND_FILE, ask)
            },
            HostRequest::Read(ask) => request_without_payload(KIND_READ, ask),
            HostRequest::Wake(fragment) => request_without_payload(KIND_WAKE, fragment),
            HostRequest::Background => request_without_payload(KIND_BACKGROUND, 0),
            HostRequest::Catch(ask, signals) => Self {
                number: signals.into(),
                ..request_without_payload(KIND_CATCH, ask)
            },
        }
    }
}

impl From<WireIoRequest> for HostRequest {
    fn from(mut flat: WireIoRequest) -> Self {
        let (ask, mut text) = (flat.ask, || flat.texts.pop().unwrap_or_default());
        let client = decode_client_settings(&flat.client);
        match flat.kind {
            KIND_STDOUT | KIND_STDERR => Self::Print(flat.kind == KIND_STDERR, flat.bytes),
            KIND_SLEEP => Self::Sleep(ask, Micros(flat.time)),
            KIND_CALL => Self::Call {
                ask,
                method: text(),
                token: text(),
                endpoints: flat.texts,
                message: flat.bytes,
                patience: Micros(flat.time),
                client,
                line: flat.line,
            },
            KIND_OPEN => Self::Open {
                ask,
                token: text(),
                method: text(),
                endpoints: flat.texts,
                message: flat.bytes,
                client,
                line: flat.line,
            },
            KIND_SEND => Self::Send(ask, flat.bytes),
            KIND_FILE => Self::File {
                ask,
                does: text(),
                path: flat.path,
                bytes: flat.bytes,
                number: flat.number,
            },
            KIND_READ => Self::Read(ask),
            KIND_CATCH => Self::Catch(ask, flat.number as u32),
            KIND_WAKE => Self::Wake(ask),
            KIND_BACKGROUND => Self::Background,
            _ => Self::Close(ask),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn to_strings(all: &[&str]) -> Vec<String> {
        all.iter().map(|text| (*text).to_owned()).collect()
    }

    #[test]
    fn io_requests_round_trip_through_wire_format() {
        for request in [
            HostRequest::Print(false, b"out".to_vec()),
            HostRequest::Print(true, b"\xff".to_vec()),
            HostRequest::Sleep(7, Micros(8)),
            HostRequest::Call {
                ask: 1,
                method: "kv/put".to_owned(),
                endpoints: to_strings(&["a", "b"]),
                message: vec![1, 2],
                patience: Micros::MAX,
                token: String::new(),
                client: ClientConn::from_config_values(&[3, 0, 0, 7, 9_000, 1]),
                line: 12,
            },
            HostRequest::Open {
                ask: 2,
                endpoints: Vec::new(),
                message: vec![3],
                token: "t".to_owned(),
                method: "watch".to_owned(),
                client: ClientConn::from_config_values(&[]),
                line: 0,
            },
            HostRequest::Send(2, vec![4]),
            HostRequest::Close(9),
            HostRequest::File {
                ask: 3,
                does: "write".to_owned(),
                path: b"a".to_vec(),
                bytes: vec![5],
                number: -1,
            },
            HostRequest::Read(4),
            HostRequest::Catch(5, 3),
            HostRequest::Wake(2),
            HostRequest::Background,
        ] {
            assert_eq!(
                HostRequest::from(WireIoRequest::from(request.clone())),
                request
            );
        }
    }
}
