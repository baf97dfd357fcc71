//! How a client asks for signs of life on a silent connection (gRPC's `keepalive`).

use super::Micros;

/// After how long a silence it asks, and how long the answer may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pings {
    /// `Micros::MAX`: it never asks.
    pub after: Micros,
    pub patience: Micros,
}

impl Pings {
    /// gRPC asks no sooner (`KeepaliveMinPingTime`).
    const SOONEST: Micros = Micros::from_secs(10);

    /// What clientv3's `DialKeepAliveTime` and `DialKeepAliveTimeout` come to.
    pub fn of(after: Micros, patience: Micros) -> Self {
        if after == Micros::ZERO {
            return Self {
                after: Micros::MAX,
                patience,
            };
        }
        let is_set = patience != Micros::ZERO;
        Self {
            after: after.max(Self::SOONEST),
            patience: if is_set {
                patience
            } else {
                Micros::from_secs(20)
            },
        }
    }
}

impl Default for Pings {
    /// etcdctl's: 2 s and 6 s (`--keepalive-time`, `--keepalive-timeout`).
    fn default() -> Self {
        Self::of(Micros::from_secs(2), Micros::from_secs(6))
    }
}

/// A client that keeps its connections from call to call, as a program's does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientConn {
    /// Its number in its program; 0 has a connection for one call alone.
    pub number: u32,
    pub pings: Pings,
    /// It pings where nothing is under way too (`PermitWithoutStream`).
    pub always: bool,
    /// How often a read is asked.
    pub tries: u32,
    /// The pause before it is asked again.
    pub pause: Micros,
}

impl ClientConn {
    /// How often clientv3 asks unless it is told (`defaultUnaryMaxRetries`).
    pub const TRIES: u32 = 100;

    /// Its pause then (`defaultBackoffWaitBetween`).
    pub const PAUSE: Micros = Micros::from_ms(25);

    /// What a program says of its client, times in nanoseconds; 0 is the default.
    pub fn told(values: &[i64]) -> Self {
        let value = |place: usize| values.get(place).map_or(0, |value| (*value).max(0)) as u64;
        let time = |place| Micros(value(place) / 1_000);
        let or = |value: u64, otherwise: u64| if value == 0 { otherwise } else { value };
        Self {
            number: value(0) as u32,
            pings: Pings::of(time(1), time(2)),
            always: value(5) > 0,
            tries: or(value(3), Self::TRIES.into()).min(u32::MAX.into()) as u32,
            pause: Micros(or(time(4).0, Self::PAUSE.0)),
        }
    }
}
