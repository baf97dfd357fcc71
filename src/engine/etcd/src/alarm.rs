//! Alarms: raised and lowered through the log, kept with the applied state, and what a member does
//! not apply while one is on (`api/v3alarm/alarms.go`, `apply.go`, `quota.go`).

use super::{
    Decision, Manner, Output, Server, State, TraceEvent,
    api::{AlarmAction, AlarmMember, AlarmType, Error, Request, Response, TxnRequest, request_op},
    record::Act,
    waiter::{Asker, Caller, Waiter},
};

/// What a key costs beside its bytes (`kvOverhead`).
const KEY_COST: u64 = 256;
/// What a lease costs (`leaseOverhead`).
const LEASE_COST: u64 = 64;

/// What stands before the applied state (`applyV3`).
///
/// An alarm puts an applier in the place of the usual one that looks at neither rights nor quota
/// (a defect of 3.5.1); a process that starts with the alarm puts it before the usual one. The
/// last alarm of its kind takes away whatever is there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Applier {
    pub(super) alarm: Option<AlarmType>,
    /// Whether it looks at neither rights nor quota.
    pub(super) bare: bool,
}

impl Applier {
    /// The applier of a process that starts from this state (`restoreAlarms`).
    pub(super) fn of(state: &State) -> Self {
        let kinds = [AlarmType::Corrupt, AlarmType::Nospace];
        let on = |kind: &AlarmType| !state.alarms_of(*kind).is_empty();
        Self {
            alarm: kinds.into_iter().find(on),
            bare: false,
        }
    }

    /// Whether it lets an entry take effect.
    pub(super) fn admit(self, act: &Act, manner: &Manner) -> Result<(), Error> {
        match (self.alarm, act) {
            (Some(AlarmType::Nospace), Act::Put(_) | Act::LeaseGrant(_)) => Err(Error::NoSpace),
            (Some(AlarmType::Nospace), Act::Txn(txn)) if txn_cost(txn, manner) > 0 => {
                Err(Error::NoSpace)
            }
            (
                Some(AlarmType::Corrupt),
                Act::Put(_)
                | Act::DeleteRange(_)
                | Act::Txn(_)
                | Act::Compaction(_)
                | Act::LeaseGrant(_)
                | Act::LeaseRevoke(_),
            ) => Err(Error::Corrupt),
            _ => Ok(()),
        }
    }
}

impl State {
    /// Adds an alarm behind those of its kind: etcd has a map of maps of them, and Go tells few
    /// things mostly in the order in which they came.
    pub(super) fn note_alarm(&mut self, alarm: AlarmMember) {
        let last = self
            .alarms
            .iter()
            .rposition(|member| member.alarm == alarm.alarm);
        let place = last.map_or(self.alarms.len(), |place| place + 1);
        self.alarms.insert(place, alarm);
    }

    /// The alarms of a kind, or all.
    pub fn alarms_of(&self, kind: AlarmType) -> Vec<AlarmMember> {
        let all = self.alarms.iter().copied();
        all.filter(|member| kind == AlarmType::None || member.alarm() == kind)
            .collect()
    }
}

fn put_cost(put: &api::PutRequest) -> u64 {
    KEY_COST + (put.key.len() + put.value.len()) as u64
}

/// The larger branch counts; whether transactions within it do is the release's.
fn txn_cost(txn: &TxnRequest, manner: &Manner) -> u64 {
    let cost = |ops: &[api::RequestOp]| {
        let costs = ops.iter().map(|op| match &op.request {
            Some(request_op::Request::Put(put)) => put_cost(put),
            Some(request_op::Request::Txn(txn)) if manner.charges_writes_alone => {
                txn_cost(txn, manner)
            }
            _ => 0,
        });
        costs.sum::<u64>()
    };
    cost(&txn.success).max(cost(&txn.failure))
}

/// What a request is charged with; `None` if nobody asks for room.
fn cost(request: &Request, manner: &Manner) -> Option<u64> {
    let cost = match request {
        Request::Put(put) => Some(put_cost(put)),
        Request::Txn(txn) => Some(txn_cost(txn, manner)),
        Request::LeaseGrant(_) => Some(LEASE_COST),
        _ => None,
    };
    cost.filter(|number| *number > 0 || !manner.charges_writes_alone)
}

impl Server {
    /// Whether the backend has room for so much (`backendQuota.Available`).
    fn has_room(&self, cost: u64) -> bool {
        self.state.file_bytes() + cost < self.flags.quota()
    }

    /// Whether an entry would still be let in, now that it is applied. One that isn't takes effect
    /// all the same, and its client is told otherwise.
    pub(super) fn fits(&self, act: &Act) -> bool {
        let cost = match act {
            Act::Put(put) => put_cost(put),
            Act::Txn(txn) => txn_cost(txn, self.manner()),
            Act::LeaseGrant(_) => LEASE_COST,
            _ => return true,
        };
        let is_free = cost == 0 && self.manner().charges_writes_alone;
        self.applier.bare || is_free || self.has_room(cost)
    }

    /// Refuses a call for which the backend has no room, and raises the alarm first. Says whether
    /// it did.
    pub(super) fn refuse_for_space(
        &mut self,
        caller: &Caller,
        request: &Request,
        out: &mut Vec<Output>,
    ) -> bool {
        let Some(cost) = cost(request, self.manner()).filter(|cost| !self.has_room(*cost)) else {
            return false;
        };
        out.push(Output::Trace(TraceEvent::Server(Decision::NoSpace {
            size: self.state.file_bytes(),
            cost,
            quota: self.flags.quota(),
        })));
        let (call, alarm) = (caller.call, self.full());
        let submitted = self.propose(Asker::NoSpace(call), &caller.token, alarm);
        if submitted.is_err() {
            out.push(Output::Answer(call, Err(Error::NoSpace)));
        }
        true
    }

    /// The alarm of this member for its full backend.
    fn full(&self) -> Act {
        Act::Alarm(api::AlarmRequest {
            action: AlarmAction::Activate.into(),
            member_id: self.identity.id.0,
            alarm: AlarmType::Nospace.into(),
        })
    }

    /// An entry took effect for which this member had no room: it raises its alarm, be it the one
    /// that was asked or not, and a client that waits hears of it after that (`applyEntryNormal`).
    pub(super) fn raise_full(&mut self, id: u64) {
        let waits = |waiter: &Waiter| match waiter.asker {
            Asker::Call(call) => Some(call),
            _ => None,
        };
        let call = self.waiters.get(&id).and_then(waits);
        if call.is_some() {
            self.waiters.remove(&id);
        }
        let (asker, alarm) = (call.map_or(Asker::Full, Asker::NoSpace), self.full());
        let submitted = self.propose(asker, "", alarm);
        debug_assert!(submitted.is_ok(), "an alarm is small");
    }

    /// Reads, raises or lowers alarms. What was on before, or was not on, is left as it is.
    pub(super) fn apply_alarm(&mut self, ask: api::AlarmRequest) -> Response {
        let kind = ask.alarm();
        let alarm = AlarmMember {
            member_id: ask.member_id,
            alarm: kind.into(),
        };
        let place = self.state.alarms.iter().position(|member| *member == alarm);
        let alarms = match (ask.action(), place) {
            (AlarmAction::Get, _) => self.state.alarms_of(kind),
            (AlarmAction::Activate, _) if kind == AlarmType::None => Vec::new(),
            (AlarmAction::Activate, None) => {
                self.state.note_alarm(alarm);
                if self.state.alarms_of(kind).len() == 1 {
                    self.applier = Applier {
                        alarm: Some(kind),
                        bare: true,
                    };
                }
                vec![alarm]
            }
            (AlarmAction::Deactivate, Some(place)) => {
                self.state.alarms.remove(place);
                if self.state.alarms_of(kind).is_empty() {
                    self.applier = Applier::default();
                }
                vec![alarm]
            }
            (AlarmAction::Activate, Some(_)) => vec![alarm],
            (AlarmAction::Deactivate, None) => Vec::new(),
        };
        if self.manner().alarms_keep_rights {
            self.applier = Applier::of(&self.state);
        }
        let header = Some(self.header_now());
        Response::Alarm(api::AlarmResponse { header, alarms })
    }
}
