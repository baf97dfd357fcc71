//! Client connection settings: gRPC keepalive pings and retries.

use crate::Micros;

/// The gRPC keepalive settings of a client: the idle time before it sends a ping, and the timeout
/// for the reply (`patience`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pings {
    /// The idle time after which the client sends a ping. `Micros::MAX` disables pings.
    pub after: Micros,
    pub patience: Micros,
}

impl Pings {
    /// The shortest keepalive interval that gRPC allows (`KeepaliveMinPingTime`).
    const MIN_INTERVAL: Micros = Micros::from_secs(10);

    /// Returns the effective settings for clientv3's `DialKeepAliveTime` and
    /// `DialKeepAliveTimeout`. A zero interval disables pings. Otherwise the interval is at least
    /// 10 s, and a zero timeout means 20 s.
    pub fn new(interval: Micros, timeout: Micros) -> Self {
        if interval == Micros::ZERO {
            return Self {
                after: Micros::MAX,
                patience: timeout,
            };
        }
        let is_set = timeout != Micros::ZERO;
        Self {
            after: interval.max(Self::MIN_INTERVAL),
            patience: if is_set {
                timeout
            } else {
                Micros::from_secs(20)
            },
        }
    }
}

impl Default for Pings {
    /// Returns etcdctl's defaults: `--keepalive-time=2s`, which gRPC raises to 10 s, and
    /// `--keepalive-timeout=6s`.
    fn default() -> Self {
        Self::new(Micros::from_secs(2), Micros::from_secs(6))
    }
}

/// The settings of a client that reuses its connections across calls, as a Go program's client
/// does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientConn {
    /// The number that identifies the client within its program. Zero means that each call gets its
    /// own connection.
    pub number: u32,
    pub pings: Pings,
    /// Whether the client sends pings even when no call or stream is active
    /// (`PermitWithoutStream`).
    pub always: bool,
    /// The maximum number of attempts for a retryable request.
    pub tries: u32,
    /// The delay between attempts.
    pub pause: Micros,
    /// Whether the call or stream fails at a member that has no leader (`WithRequireLeader`).
    pub requires_leader: bool,
}

impl ClientConn {
    /// The default number of attempts in clientv3 (`defaultUnaryMaxRetries`).
    pub const DEFAULT_MAX_ATTEMPTS: u32 = 100;

    /// The default delay between attempts in clientv3 (`defaultBackoffWaitBetween`).
    pub const DEFAULT_BACKOFF: Micros = Micros::from_ms(25);

    /// Builds the settings from the values that a Go program passes: client number, keepalive time,
    /// keepalive timeout, maximum attempts, retry delay, `PermitWithoutStream` and
    /// `WithRequireLeader`, in that order. Durations are in nanoseconds. A zero or missing value
    /// selects the default.
    pub fn from_config_values(values: &[i64]) -> Self {
        let value = |index: usize| values.get(index).map_or(0, |value| (*value).max(0)) as u64;
        let time = |index| Micros(value(index) / 1_000);
        let or = |value: u64, fallback: u64| if value == 0 { fallback } else { value };
        Self {
            number: value(0) as u32,
            pings: Pings::new(time(1), time(2)),
            always: value(5) > 0,
            tries: or(value(3), Self::DEFAULT_MAX_ATTEMPTS.into()).min(u32::MAX.into()) as u32,
            pause: Micros(or(time(4).0, Self::DEFAULT_BACKOFF.0)),
            requires_leader: value(6) > 0,
        }
    }
}
