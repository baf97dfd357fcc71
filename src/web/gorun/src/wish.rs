//! Wishes of a program on their way to the page.

use prost::Message;

use goprogram::Wish;
use units::{ClientConn, Micros, Pings};

/// A wish.
#[derive(Clone, PartialEq, Message)]
pub struct Flat {
    #[prost(uint32, tag = "1")]
    kind: u32,
    #[prost(uint32, tag = "2")]
    ask: u32,
    /// In µs.
    #[prost(uint64, tag = "3")]
    time: u64,
    #[prost(string, repeated, tag = "4")]
    texts: Vec<String>,
    #[prost(bytes = "vec", tag = "5")]
    bytes: Vec<u8>,
    /// After how many lines it is wished, and which line asks.
    #[prost(uint32, tag = "6")]
    pub after: u32,
    #[prost(uint32, tag = "7")]
    line: u32,
    #[prost(bytes = "vec", tag = "10")]
    path: Vec<u8>,
    #[prost(int64, tag = "11")]
    number: i64,
    /// Which client asks, and how; times in µs.
    #[prost(uint64, repeated, tag = "8")]
    client: Vec<u64>,
}

fn flat(client: ClientConn) -> Vec<u64> {
    let ClientConn {
        number,
        pings,
        always,
        tries,
        pause,
    } = client;
    vec![
        number.into(),
        pings.after.0,
        pings.patience.0,
        tries.into(),
        pause.0,
        always.into(),
    ]
}

fn client(flat: &[u64]) -> ClientConn {
    let value = |place: usize| flat.get(place).copied().unwrap_or_default();
    ClientConn {
        number: value(0) as u32,
        pings: Pings {
            after: Micros(value(1)),
            patience: Micros(value(2)),
        },
        always: value(5) > 0,
        tries: value(3) as u32,
        pause: Micros(value(4)),
    }
}

const OUT: u32 = 0;
const ERR: u32 = 1;
const SLEEP: u32 = 2;
const CALL: u32 = 3;
const OPEN: u32 = 4;
const CLOSE: u32 = 5;
const SEND: u32 = 6;
const FILE: u32 = 7;
const READ: u32 = 8;
const CATCH: u32 = 9;

fn plain(kind: u32, ask: u32) -> Flat {
    Flat {
        kind,
        ask,
        ..Flat::default()
    }
}

/// A wish that has nothing to do with the cluster.
fn beside(wish: Wish) -> Flat {
    match wish {
        Wish::File {
            ask,
            does,
            path,
            bytes,
            number,
        } => Flat {
            texts: vec![does],
            path,
            bytes,
            number,
            ..plain(FILE, ask)
        },
        Wish::Read(ask) => plain(READ, ask),
        Wish::Catch(ask, signals) => Flat {
            number: signals.into(),
            ..plain(CATCH, ask)
        },
        _ => Flat::default(),
    }
}

impl From<Wish> for Flat {
    fn from(wish: Wish) -> Self {
        match wish {
            Wish::Print(errors, bytes) => Self {
                bytes,
                ..plain(if errors { ERR } else { OUT }, 0)
            },
            Wish::Sleep(ask, after) => Self {
                time: after.0,
                ..plain(SLEEP, ask)
            },
            Wish::Call {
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
                    client: flat(client),
                    time,
                    texts,
                    bytes,
                    ..plain(CALL, ask)
                }
            }
            Wish::Open {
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
                    client: flat(client),
                    texts,
                    bytes,
                    ..plain(OPEN, ask)
                }
            }
            Wish::Send(ask, bytes) => Self {
                bytes,
                ..plain(SEND, ask)
            },
            Wish::Close(ask) => plain(CLOSE, ask),
            wish => beside(wish),
        }
    }
}

impl From<Flat> for Wish {
    fn from(mut flat: Flat) -> Self {
        let (ask, mut text) = (flat.ask, || flat.texts.pop().unwrap_or_default());
        let client = client(&flat.client);
        match flat.kind {
            OUT | ERR => Self::Print(flat.kind == ERR, flat.bytes),
            SLEEP => Self::Sleep(ask, Micros(flat.time)),
            CALL => Self::Call {
                ask,
                method: text(),
                token: text(),
                endpoints: flat.texts,
                message: flat.bytes,
                patience: Micros(flat.time),
                client,
                line: flat.line,
            },
            OPEN => Self::Open {
                ask,
                token: text(),
                method: text(),
                endpoints: flat.texts,
                message: flat.bytes,
                client,
                line: flat.line,
            },
            SEND => Self::Send(ask, flat.bytes),
            FILE => Self::File {
                ask,
                does: text(),
                path: flat.path,
                bytes: flat.bytes,
                number: flat.number,
            },
            READ => Self::Read(ask),
            CATCH => Self::Catch(ask, flat.number as u32),
            _ => Self::Close(ask),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(all: &[&str]) -> Vec<String> {
        all.iter().map(|text| (*text).to_owned()).collect()
    }

    #[test]
    fn each_wish_comes_as_it_was() {
        for wish in [
            Wish::Print(false, b"out".to_vec()),
            Wish::Print(true, b"\xff".to_vec()),
            Wish::Sleep(7, Micros(8)),
            Wish::Call {
                ask: 1,
                method: "kv/put".to_owned(),
                endpoints: texts(&["a", "b"]),
                message: vec![1, 2],
                patience: Micros::MAX,
                token: String::new(),
                client: ClientConn::told(&[3, 0, 0, 7, 9_000, 1]),
                line: 12,
            },
            Wish::Open {
                ask: 2,
                endpoints: Vec::new(),
                message: vec![3],
                token: "t".to_owned(),
                method: "watch".to_owned(),
                client: ClientConn::told(&[]),
                line: 0,
            },
            Wish::Send(2, vec![4]),
            Wish::Close(9),
            Wish::File {
                ask: 3,
                does: "write".to_owned(),
                path: b"a".to_vec(),
                bytes: vec![5],
                number: -1,
            },
            Wish::Read(4),
            Wish::Catch(5, 3),
        ] {
            assert_eq!(Wish::from(Flat::from(wish.clone())), wish);
        }
    }
}
