//! Executes a fuzzer plan. Simulation events and the planned faults and requests run in time order,
//! and the invariants are checked after each.

use std::collections::VecDeque;

use super::{
    action::{FuzzAction, PerformedAction},
    clients::Clients,
    plan::{DEFAULT_TIMEOUT, FINAL_REQUESTS_TIME, Plan, RECOVERY_TIME, to_index},
    recovery,
};
use crate::{
    checkers::{CheckResult, Checker, ClientViolation, Invariant, Violation},
    linearizability,
};
use sim::{Fault, Happened, MembershipState, Node, PacketAction, World};
use units::Micros;

/// The maximum number of search steps that the linearizability checker may take in one run.
const LINEARIZABILITY_STEP_LIMIT: u64 = 10_000;

/// Statistics for a run that ended without a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorldSummary {
    /// The number of simulation events processed.
    pub events: u64,
    /// The number of terms that had a leader.
    pub terms: usize,
    /// The number of acknowledged puts and single-key deletes.
    pub writes: usize,
    /// The number of operations in the client history.
    pub operations: usize,
    /// Whether the client history was shown to be linearizable. `false` means that the checker
    /// reached its step limit first.
    pub linearizable: bool,
    /// The hash of the final simulation state.
    pub hash: u64,
}

/// The result of a run: its statistics, or the first violation found.
pub type Ending = Result<WorldSummary, Violation>;

/// One execution of a plan, with its simulated cluster, invariant checker and clients.
#[derive(Debug)]
pub struct Run {
    world: World,
    checker: Checker,
    clients: Clients,
    acts: VecDeque<(Micros, FuzzAction)>,
    end: Micros,
    /// The time of the most recently performed fault or request.
    last_act_time: Option<Micros>,
    /// The time of the last fault, repair, membership change or leadership transfer.
    last_disruption: Micros,
    /// The node counts at the last check: current members, nodes waiting to join, and nodes
    /// shutting down.
    node_counts: (usize, usize, usize),
    done: Vec<PerformedAction>,
}

impl Run {
    /// Creates a run of `plan` that has not processed any events yet.
    #[must_use]
    pub fn new(plan: Plan) -> Self {
        Self {
            world: World::new(plan.config),
            checker: Checker::default().require_no_disruption(),
            clients: Clients::default(),
            acts: plan.acts.into(),
            end: plan.end,
            last_act_time: None,
            last_disruption: Micros::ZERO,
            node_counts: (0, 0, 0),
            done: Vec::new(),
        }
    }

    /// Processes at most `events` simulation events and subtracts the number processed. Returns the
    /// result once the run has ended, or `None` if the budget ran out first.
    pub fn advance(&mut self, events: &mut u64) -> Option<Ending> {
        match self.run_within_budget(events) {
            Ok(false) => None,
            Ok(true) => Some(self.run_final_checks()),
            Err(violation) => Some(Err(violation)),
        }
    }

    /// Runs the rest of the plan.
    ///
    /// # Errors
    /// Returns the first invariant violation.
    pub fn run_to_end(&mut self) -> Ending {
        loop {
            if let Some(ending) = self.advance(&mut u64::MAX.clone()) {
                return ending;
            }
        }
    }

    fn run_within_budget(&mut self, events: &mut u64) -> Result<bool, Violation> {
        loop {
            let to = self.acts.front().map_or(self.end, |(at, _)| *at);
            // Acts scheduled for the same time run back to back, with no simulation events between
            // them.
            if self.last_act_time != Some(to) && !self.advance_to(to, events)? {
                return Ok(false);
            }
            let Some((at, act)) = self.acts.pop_front() else {
                return Ok(true);
            };
            self.last_act_time = Some(at);
            self.perform_action(act);
            self.check_invariants()?;
        }
    }

    fn advance_to(&mut self, to: Micros, events: &mut u64) -> Result<bool, Violation> {
        while self.world.next_event_at().is_some_and(|at| at <= to) {
            if *events == 0 {
                return Ok(false);
            }
            *events -= 1;
            if self.world.step() == Happened::Something {
                self.check_invariants()?;
            }
        }
        self.world.advance_clock_to(to);
        Ok(true)
    }

    fn check_invariants(&mut self) -> CheckResult {
        let count = |standing| {
            let has_standing = |node: &&Node| node.membership() == standing;
            self.world.nodes().filter(has_standing).count()
        };
        let (members, waiting) = (
            count(MembershipState::Member),
            count(MembershipState::Waiting),
        );
        let node_counts = (
            members,
            waiting,
            recovery::count_stopping_members(&self.world),
        );
        if self.node_counts != node_counts {
            self.node_counts = node_counts;
            self.restart_recovery_period();
        }
        self.checker.check(&self.world)?;
        self.clients.process_notices(&mut self.world)?;
        if self.clients.take_transfer_requested() {
            // During a transfer the leader drops proposals, and an election follows.
            self.restart_recovery_period();
        }
        Ok(())
    }

    /// Restarts the recovery period after a disruption. Requests in flight may still fail. If the
    /// cluster is healthy, its liveness deadlines are measured from this moment.
    fn restart_recovery_period(&mut self) {
        self.last_disruption = self.world.now();
        self.clients.allow_running_commands_to_fail();
        self.checker.on_fault_injected();
        if recovery::is_healthy(&self.world) {
            self.checker.on_faults_healed(&self.world);
        }
    }

    fn perform_action(&mut self, act: FuzzAction) {
        let now = self.world.now();
        let recovered =
            now >= self.last_disruption + RECOVERY_TIME && recovery::is_healthy(&self.world);
        match act {
            FuzzAction::Fault(fault) => self.inject_fault(fault),
            FuzzAction::Handle { pick, act } => self.inject_message_fault(pick, act),
            FuzzAction::Repair => recovery::actions_to_repair_cluster(&self.world)
                .into_iter()
                .for_each(|fault| self.inject_fault(fault)),
            FuzzAction::Ask {
                ask,
                members,
                timeout,
            } => {
                let is_voter = |member: &usize| recovery::is_voter(&self.world, *member);
                let must_complete =
                    recovered && timeout >= DEFAULT_TIMEOUT && members.iter().all(is_voter);
                let clients = &mut self.clients;
                let line =
                    clients.send_request(&mut self.world, &ask, &members, timeout, must_complete);
                if let Some((shell, text)) = line {
                    let act = FuzzAction::Line { shell, text };
                    self.done.push(PerformedAction { at: now, act });
                }
            }
            FuzzAction::Line { shell, text } => {
                let default_timeout = !text.contains("--command-timeout");
                let must_complete = recovered && default_timeout && self.targets_only_voters(&text);
                self.clients
                    .queue_command_line(&mut self.world, shell, &text, must_complete);
                let act = FuzzAction::Line { shell, text };
                self.done.push(PerformedAction { at: now, act });
            }
        }
    }

    /// Returns whether every member that the command line `text` contacts is a voting member.
    fn targets_only_voters(&self, text: &str) -> bool {
        let flag_value = text.split_once("--endpoints=").map(|(_, rest)| rest);
        let flag_value = flag_value.and_then(|flag_value| flag_value.split_whitespace().next());
        let is_voter = |endpoint: &str| {
            let index = self.world.member_at(endpoint);
            index.is_some_and(|index| recovery::is_voter(&self.world, index))
        };
        match flag_value {
            Some(endpoints) => endpoints.split(',').all(is_voter),
            None => recovery::is_voter(&self.world, 0),
        }
    }

    fn inject_message_fault(&mut self, pick: u64, act: PacketAction) {
        let in_flight = self.world.packets_in_flight();
        let count = (in_flight.len() as u64).max(1);
        let Some(packet) = in_flight.get(to_index(pick % count)) else {
            return;
        };
        if act != PacketAction::Duplicate || packet.is_safe_to_duplicate() {
            let id = packet.id;
            self.inject_fault(Fault::Message { id, act });
        }
    }

    /// Injects a fault and records it. A fault that the simulation rejects is left out of the
    /// counterexample.
    fn inject_fault(&mut self, fault: Fault) {
        if self.world.fault(&fault).is_ok() {
            self.restart_recovery_period();
            let act = FuzzAction::Fault(fault);
            self.done.push(PerformedAction {
                at: self.last_disruption,
                act,
            });
        }
    }

    /// Runs the end-of-run checks and returns the statistics. The client history must always be
    /// linearizable. If the cluster has been healthy for long enough, the members must also agree
    /// with each other and with the responses that clients received.
    fn run_final_checks(&self) -> Ending {
        let recovered =
            self.world.now() >= self.last_disruption + RECOVERY_TIME + FINAL_REQUESTS_TIME;
        if recovered && recovery::is_healthy(&self.world) {
            recovery::check_recovered(&self.world, &self.clients)?;
        }
        let history = self.clients.history();
        let linearizable = match history.check(LINEARIZABILITY_STEP_LIMIT) {
            linearizability::LinearizabilityResult::Linearizable => true,
            linearizability::LinearizabilityResult::Unknown => false,
            linearizability::LinearizabilityResult::Violation(explanation) => {
                return Err(Violation {
                    property: Invariant::Linearizability,
                    says: Box::new(ClientViolation::NoOrder(explanation).into()),
                });
            }
        };
        Ok(WorldSummary {
            events: self.world.event_count(),
            terms: self.checker.terms_with_leader(),
            writes: self.clients.acknowledged_write_count(),
            operations: history.len(),
            linearizable,
            hash: self.world.hash(),
        })
    }

    /// Returns the simulation in its current state.
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// Returns the actions performed so far, as faults and command lines that can be replayed.
    pub fn performed_actions(&self) -> &[PerformedAction] {
        &self.done
    }

    /// Returns the number of planned actions that have not been performed yet.
    pub(super) fn remaining_action_count(&self) -> usize {
        self.acts.len()
    }
}
