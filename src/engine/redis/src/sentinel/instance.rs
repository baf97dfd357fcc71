//! What a sentinel knows of one server that it watches. It must not know the others.

use std::sync::Arc;

use crate::{Address, ServerInfo};
use units::Micros;

/// How often a server is asked for its `INFO`, and how often while it matters.
pub(super) const INFO_PERIOD: Micros = Micros::from_secs(10);
const HURRIED_PERIOD: Micros = Micros::from_secs(1);
/// How often sentinels greet each other.
pub(super) const HELLO_PERIOD: Micros = Micros::from_secs(2);

/// How far a replica is with following the new primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reconfiguration {
    NotYet,
    /// It was told, at this time.
    Sent(Micros),
    /// It says that it follows the new one, but has not its data yet.
    UnderWay,
    Done,
}

/// One watched server.
#[derive(Clone, Debug)]
pub(super) struct Instance {
    pub(super) address: Address,
    pub(super) connected: bool,
    /// The first ping without an answer.
    pub(super) waiting: Option<Micros>,
    pub(super) pinged: Option<Micros>,
    pub(super) ponged: Micros,
    pub(super) greeted: Micros,
    pub(super) asked: Option<Micros>,
    /// What it said last, and when.
    pub(super) info: Option<(Micros, Arc<ServerInfo>)>,
    /// Whether it is the one that should be the primary.
    is_primary: bool,
    /// What it says it is, and since when.
    pub(super) says_primary: bool,
    pub(super) says_since: Micros,
    /// Since when it has followed whom it follows.
    pub(super) follows_since: Micros,
    pub(super) down: bool,
    /// When it went down last.
    pub(super) down_since: Option<Micros>,
    pub(super) turn: Reconfiguration,
}

impl Instance {
    pub(super) const fn new(address: Address, is_primary: bool, now: Micros) -> Self {
        Self {
            address,
            connected: true,
            waiting: Some(now),
            pinged: None,
            ponged: now,
            greeted: now,
            asked: None,
            info: None,
            is_primary,
            says_primary: is_primary,
            says_since: now,
            follows_since: now,
            down: false,
            down_since: None,
            turn: Reconfiguration::NotYet,
        }
    }

    pub(super) fn wants_info(&self, now: Micros, hurried: bool) -> bool {
        let parted = self
            .info
            .as_ref()
            .is_some_and(|(_, info)| info.link_down_ms > 0);
        let hurried = !self.is_primary && (hurried || parted);
        let period = if hurried { HURRIED_PERIOD } else { INFO_PERIOD };
        // Without an answer so far, it is asked with each ping.
        let period = if self.info.is_none() {
            HURRIED_PERIOD
        } else {
            period
        };
        self.asked.is_none_or(|time| now.since(time) > period)
    }

    pub(super) fn wants_ping(&self, now: Micros, period: Micros) -> bool {
        let half = Micros(period.0 / 2);
        self.pinged
            .is_none_or(|pinged| now.since(self.ponged) > period && now.since(pinged) > half)
    }

    pub(super) fn wants_hello(&self, now: Micros) -> bool {
        now.since(self.greeted) > HELLO_PERIOD
    }

    pub(super) fn is_silent(&self, now: Micros, patience: Micros) -> bool {
        let since = match self.waiting {
            Some(ping) => ping,
            None if !self.connected => self.ponged,
            None => return false,
        };
        now.since(since) > patience
    }

    /// A primary that says it is a replica is none.
    pub(super) fn has_wrong_role(&self, now: Micros, patience: Micros) -> bool {
        let grace = patience + INFO_PERIOD + INFO_PERIOD;
        self.is_primary && !self.says_primary && now.since(self.says_since) > grace
    }

    pub(super) fn was_up_for(&self, now: Micros, span: Micros) -> bool {
        self.down_since
            .is_none_or(|down_since| now.since(down_since) > span)
    }

    /// Whether a primary is what it should be, and was lately.
    pub(super) fn looks_sane(&self, now: Micros) -> bool {
        let fresh = |pair: &(Micros, _)| now.since(pair.0) < INFO_PERIOD + INFO_PERIOD;
        self.says_primary && !self.down && self.info.as_ref().is_some_and(fresh)
    }
}
