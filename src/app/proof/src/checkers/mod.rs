//! Checks the invariants that must hold after every event of a simulation, by inspecting the
//! members from the outside.
//!
//! The checker remembers what it has observed: the leader of each term, the entry committed at each
//! index, the votes on each disk, and when each lease expires. Each [`Invariant`] has a name and a
//! source. A check costs almost nothing when nothing has changed. The checker must not depend on
//! how members reach their decisions, or on which faults were injected.

mod conf_changes;
mod elections;
mod invariant;
mod leases;
mod ledger;
mod liveness;
mod member;
mod quorum;
mod reads;
mod violation_detail;
mod watch;

pub(super) use invariant::ensure;
pub use invariant::{CheckResult, Invariant, Violation};
pub use violation_detail::{
    ClientViolation, DeliveredEvent, LogViolation, MonotonicCounter, ViolationDetail,
};
pub(super) use watch::WatchChecker;

use self::{
    elections::ElectionChecker,
    leases::LeaseChecker,
    ledger::Ledger,
    liveness::LivenessChecker,
    member::{CheckContext, MemberChecker},
    reads::FreshnessChecker,
};
use sim::{Node, ProtocolEvent, ProtocolEventKind, World};

/// The invariant checker for one simulation. It can start observing at the beginning or at any
/// later time.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    elections: ElectionChecker,
    ledger: Ledger,
    leases: LeaseChecker,
    reads: FreshnessChecker,
    liveness: LivenessChecker,
    members: Vec<MemberChecker>,
    last_departure: u64,
    require_no_disruption: bool,
}

impl Checker {
    /// Enforces [`Invariant::NoDisruption`] even if the members run with `--pre-vote=false`.
    #[must_use]
    pub fn require_no_disruption(mut self) -> Self {
        self.require_no_disruption = true;
        self
    }

    /// Checks the invariants on every member. Call this after each event, or at least after each
    /// event whose result is [`Something`](sim::Happened::Something).
    ///
    /// # Errors
    /// Returns the first invariant violation.
    pub fn check(&mut self, world: &World) -> CheckResult {
        self.members
            .resize_with(world.nodes().len(), MemberChecker::default);
        for departure in world.protocol_events() {
            if departure.number > self.last_departure {
                self.last_departure = departure.number;
                self.check_protocol_event(departure, world)?;
            }
        }
        for (member_index, node) in world.nodes().enumerate() {
            if self.members[member_index].touched != node.change_stamp() {
                self.check_member(member_index, node, world)?;
            }
        }
        self.reads.check(world)?;
        if world.now() >= self.leases.next_deadline() {
            self.leases
                .check_no_overdue_revocations(world.now(), |member_index| {
                    let node = world.node(member_index)?;
                    Some((node.identity().name.as_str(), node.server()?))
                })?;
        }
        if world.now() >= self.liveness.next_deadline() {
            self.liveness.check(world)?;
        }
        Ok(())
    }

    /// Notes that all faults are healed: every member is running and every link works. This starts
    /// the deadlines for [`Invariant::Liveness`] and [`Invariant::Convergence`].
    pub fn on_faults_healed(&mut self, world: &World) {
        self.liveness
            .start_deadlines(world, self.ledger.last_committed());
    }

    /// Notes that a fault is active again, which cancels the liveness and convergence deadlines.
    pub fn on_fault_injected(&mut self) {
        self.liveness = LivenessChecker::default();
    }

    /// Returns the number of terms that have had a leader so far.
    pub fn terms_with_leader(&self) -> usize {
        self.elections.terms_with_leader()
    }

    fn check_member(&mut self, member_index: usize, node: &Node, world: &World) -> CheckResult {
        let member = &mut self.members[member_index];
        member.touched = node.change_stamp();
        let mut context = CheckContext {
            world,
            ledger: &mut self.ledger,
            elections: &mut self.elections,
            no_disruption: self.require_no_disruption || world.config().flags.uses_pre_vote(),
        };
        member.check(node, &mut context)?;
        if let Some(server) = node.server() {
            self.reads
                .record_applied_revision(server.state().store.revision());
        }
        self.leases.observe_member(member_index, node, world);
        Ok(())
    }

    fn check_protocol_event(&mut self, departure: &ProtocolEvent, world: &World) -> CheckResult {
        let Some(node) = world.node(departure.from) else {
            return Ok(());
        };
        let identity = node.identity();
        let (id, name) = (identity.id, identity.name.as_str());
        match departure.what {
            ProtocolEventKind::Vote {
                to,
                term,
                pre: false,
                on_disk,
            } => self
                .elections
                .check_outgoing_vote(id, name, term, to, on_disk),
            ProtocolEventKind::Vote { to, term, .. } => self
                .elections
                .record_and_check_outgoing_pre_vote(id, name, term, to),
            ProtocolEventKind::Asked {
                candidate,
                term,
                may_grant,
            } => {
                if may_grant {
                    self.elections
                        .record_grantable_vote_request(id, term, candidate);
                }
                Ok(())
            }
            ProtocolEventKind::Appended {
                index,
                term,
                term_on_disk,
                held,
            } => ElectionChecker::check_outgoing_append_ack(name, index, term, term_on_disk, held),
            ProtocolEventKind::TimeoutNow { to, term } => {
                self.elections.record_timeout_now(to, term);
                Ok(())
            }
            ProtocolEventKind::Renewed { lease, .. } => {
                self.leases
                    .record_renewal(departure.from, lease, world.now());
                Ok(())
            }
            ProtocolEventKind::Revokes { lease } => node.server().map_or(Ok(()), |server| {
                let now = world.now();
                self.leases
                    .check_revocation(departure.from, name, lease, server, now)
            }),
        }
    }
}
