//! What exists only for the released API: aliases for names that were renamed, and frozen types that
//! convert to and from the current ones. Nothing else in `src` may use it.
//!
//! Each module below is re-exported by the public module that the old names were in.

#![allow(
    deprecated,
    clippy::all,
    clippy::use_self,
    reason = "released names and signatures cannot change"
)]

pub mod lessons;

pub(crate) mod root {
    #[deprecated(note = "moved to `harness::compatibility`")]
    pub use crate::harness::compatibility as faithful;

    #[deprecated(note = "renamed to `checkers`")]
    pub use crate::checkers as judges;

    #[deprecated(note = "renamed to `linearizability`")]
    pub use crate::linearizability as linear;

    #[deprecated(note = "moved to `harness::recorded`")]
    pub use crate::harness::recorded;

    #[deprecated(note = "moved to `harness::scenarios`")]
    pub use crate::harness::scenarios;

    #[deprecated(note = "moved to `harness::sessions`")]
    pub use crate::harness::sessions;

    #[deprecated(note = "moved to `harness::timed`")]
    pub use crate::harness::timed;

    #[deprecated(note = "moved to `harness::visits`")]
    pub use crate::harness::visits;
}

pub(crate) mod bench {
    #[deprecated(note = "renamed to `IdleBench`")]
    pub type Idle = crate::bench::IdleBench;

    #[deprecated(note = "renamed to `RangeBench`")]
    pub type Ranges = crate::bench::RangeBench;
}

pub(crate) mod checkers {
    #[deprecated(note = "renamed to `ViolationDetail`")]
    pub use crate::checkers::ViolationDetail as Breach;

    #[deprecated(note = "renamed to `LogViolation`")]
    pub use crate::checkers::LogViolation as LogBreach;

    #[deprecated(note = "renamed to `MonotonicCounter`")]
    pub use crate::checkers::MonotonicCounter as Rising;

    #[deprecated(note = "renamed to `DeliveredEvent`")]
    pub use crate::checkers::DeliveredEvent as Told;

    #[deprecated(note = "renamed to `ClientViolation`")]
    pub use crate::checkers::ClientViolation as Untruth;

    #[deprecated(note = "renamed to `Invariant`")]
    pub use crate::checkers::Invariant as Property;

    #[deprecated(note = "renamed to `CheckResult`")]
    pub type Verdict = crate::checkers::CheckResult;

    #[deprecated(note = "renamed to `Checker`")]
    pub type Judge = crate::checkers::Checker;
}

pub(crate) mod clients {
    #[deprecated(note = "renamed to `ClientLinearizability`")]
    pub use crate::clients::ClientLinearizability as Explained;

    #[deprecated(note = "renamed to `check_linearizability`")]
    pub fn explain(
        operations: &session::view::Operations,
    ) -> crate::clients::ClientLinearizability {
        crate::clients::check_linearizability(operations)
    }
}

pub(crate) mod harness_recorded {
    #[deprecated(note = "renamed to `CaseError`")]
    pub type Problem = crate::harness::recorded::CaseError;

    #[deprecated(note = "renamed to `CaseSetup`")]
    pub type Shape = crate::harness::recorded::CaseSetup;

    #[deprecated(note = "renamed to `diff_transcripts`")]
    pub fn difference(
        expected: &[crate::harness::recorded::transcript::Block],
        actual: &[crate::harness::recorded::transcript::Block],
    ) -> Option<String> {
        crate::harness::recorded::diff_transcripts(expected, actual)
    }

    #[deprecated(note = "renamed to `GRACEFUL_STOP_TIMEOUT`")]
    pub const STOPPING: units::Micros = crate::harness::recorded::GRACEFUL_STOP_TIMEOUT;

    #[deprecated(note = "renamed to `STEP_TIMEOUT`")]
    pub const PATIENCE: units::Micros = crate::harness::recorded::STEP_TIMEOUT;

    #[deprecated(note = "renamed to `ROOT_USER_FLAG`")]
    pub const ROOT: &str = crate::harness::recorded::ROOT_USER_FLAG;

    #[deprecated(note = "renamed to `BACKGROUND_OUTPUT_WAIT`")]
    pub const SETTLING: units::Micros = crate::harness::recorded::BACKGROUND_OUTPUT_WAIT;

    #[deprecated(note = "renamed to `run_case_to_session`")]
    pub fn visit(case: &str) -> Result<session::Session, String> {
        crate::harness::recorded::run_case_to_session(case)
    }
}

pub(crate) mod harness_recorded_transcript {
    #[deprecated(note = "renamed to `CommandResult`")]
    pub type Finished = crate::harness::recorded::transcript::CommandResult;

    #[deprecated(note = "renamed to `PrintedText`")]
    pub type Printed = crate::harness::recorded::transcript::PrintedText;
}

pub(crate) mod harness_scenarios {
    #[deprecated(note = "renamed to `MemberSetup`")]
    pub type Boot = crate::harness::scenarios::MemberSetup;

    #[deprecated(note = "renamed to `PendingMessage`")]
    pub use crate::harness::scenarios::PendingMessage as Mail;

    #[deprecated(note = "renamed to `parse_blocks`")]
    pub fn blocks(text: &str) -> Vec<crate::harness::scenarios::Block> {
        crate::harness::scenarios::parse_blocks(text)
    }
}

pub(crate) mod harness_scenarios_scenario {
    #[deprecated(note = "renamed to `run_scenario`")]
    pub fn tell(text: &str) -> crate::harness::scenarios::scenario::ScenarioOutcome {
        crate::harness::scenarios::scenario::run_scenario(text)
    }
}

pub(crate) mod harness_timed {
    #[deprecated(note = "renamed to `run_script`")]
    pub fn tell(
        lines: &[crate::harness::timed::Line],
        advance: impl Fn(&mut session::Session, units::Micros),
    ) -> Result<session::Session, String> {
        crate::harness::timed::run_script(lines, advance)
    }

    #[deprecated(note = "renamed to `advance_in_one_step`")]
    pub fn at_once(session: &mut session::Session, to: units::Micros) {
        crate::harness::timed::advance_in_one_step(session, to);
    }
}

pub(crate) mod harness_visits {
    #[deprecated(note = "renamed to `CheckedSession`")]
    pub type ComparedVisit = crate::harness::visits::CheckedSession;

    #[deprecated(note = "renamed to `check_determinism_with_script_transform`")]
    pub fn check_told(
        seed: u64,
        nodes: Option<u32>,
        transform: impl FnOnce(String) -> String,
    ) -> Result<crate::harness::visits::CheckedSession, String> {
        crate::harness::visits::check_determinism_with_script_transform(seed, nodes, transform)
    }
}

pub(crate) mod linearizability {
    #[deprecated(note = "renamed to `Inconsistency`")]
    pub use crate::linearizability::Inconsistency as Misfit;

    #[deprecated(note = "renamed to `LinearizabilityResult`")]
    pub use crate::linearizability::LinearizabilityResult as Verdict;

    #[deprecated(note = "renamed to `OpResponse`")]
    pub type Answer = crate::linearizability::OpResponse;

    #[deprecated(note = "renamed to `CompareTarget`")]
    pub use crate::linearizability::CompareTarget as Expect;

    #[deprecated(note = "renamed to `random_long_history`")]
    pub fn long(
        seed: u64,
        ops: usize,
        unknown_ppm: u32,
        revisions: bool,
    ) -> crate::linearizability::History {
        crate::linearizability::random_long_history(seed, ops, unknown_ppm, revisions)
    }

    #[deprecated(note = "renamed to `random_short_history`")]
    pub fn short(seed: u64) -> crate::linearizability::History {
        crate::linearizability::random_short_history(seed)
    }
}

pub(crate) mod script {
    #[deprecated(note = "renamed to `parse_config`")]
    pub use crate::script::parse_config as config;

    #[deprecated(note = "renamed to `fault_command`")]
    pub fn words(config: &sim::Config, fault: &sim::Fault) -> String {
        crate::script::fault_command(config, fault)
    }
}

pub(crate) mod search_script {
    use crate::search::{Plan, script::parse};
    use etcd::AutoCompaction;
    use session::script::Script;

    /// Parses a session script into a plan.
    ///
    /// # Errors
    /// Fails like [`read_with_auto_compaction`], or if the script turns on automatic compaction.
    pub fn read(text: &str) -> Result<Plan, String> {
        match read_with_auto_compaction(text)? {
            (plan, AutoCompaction::Off) => Ok(plan),
            _ => Err(
                "a Plan cannot hold automatic compaction: use read_with_auto_compaction".to_owned(),
            ),
        }
    }

    /// Parses a session script into a plan and its cluster's automatic compaction.
    ///
    /// # Errors
    /// Returns a message if the script is invalid, has stalling cuts, or uses a feature that the checker
    /// does not support.
    pub fn read_with_auto_compaction(text: &str) -> Result<(Plan, AutoCompaction), String> {
        let (plan, Script { settings, .. }) = parse(text)?;
        match settings.cuts_stall {
            true => Err("a Plan cannot hold cuts=stall: use parse".to_owned()),
            false => Ok((plan, settings.auto_compaction)),
        }
    }
}

pub(crate) mod search {
    #[deprecated(note = "renamed to `FuzzAction`")]
    pub use crate::search::FuzzAction as Act;

    #[deprecated(note = "renamed to `ClientRequest`")]
    pub use crate::search::ClientRequest as Ask;

    #[deprecated(note = "renamed to `TxnCondition`")]
    pub use crate::search::TxnCondition as Compare;

    #[deprecated(note = "renamed to `PerformedAction`")]
    pub type DoneAct = crate::search::PerformedAction;

    #[deprecated(note = "renamed to `Counterexample`")]
    pub type Found = crate::search::Counterexample;
}

#[doc(hidden)]
impl crate::bench::Bench {
    #[deprecated(note = "renamed to `answered_put_count`")]
    pub const fn answered(&self) -> u64 {
        self.answered_put_count()
    }

    #[deprecated(note = "renamed to `failed_put_count`")]
    pub const fn refused(&self) -> u64 {
        self.failed_put_count()
    }

    #[deprecated(note = "renamed to `simulated_time`")]
    pub fn simulated(&self) -> units::Micros {
        self.simulated_time()
    }
}

#[doc(hidden)]
impl crate::bench::IdleBench {
    #[deprecated(note = "renamed to `simulated_time`")]
    pub const fn simulated(&self) -> units::Micros {
        self.simulated_time()
    }

    #[deprecated(note = "renamed to `event_count`")]
    pub const fn events(&self) -> u64 {
        self.event_count()
    }
}

#[doc(hidden)]
impl crate::bench::RangeBench {
    #[deprecated(note = "renamed to `run_ranges`")]
    pub fn ask(&self, iterations: u64, width: u64) -> u64 {
        self.run_ranges(iterations, width)
    }
}

#[doc(hidden)]
impl crate::checkers::Checker {
    #[deprecated(note = "renamed to `require_no_disruption`")]
    pub fn undisrupted(self) -> Self {
        self.require_no_disruption()
    }

    #[deprecated(note = "renamed to `on_faults_healed`")]
    pub fn repaired(&mut self, world: &sim::World) {
        self.on_faults_healed(world);
    }

    #[deprecated(note = "renamed to `on_fault_injected`")]
    pub fn disturbed(&mut self) {
        self.on_fault_injected();
    }

    #[deprecated(note = "renamed to `terms_with_leader`")]
    pub fn terms_led(&self) -> usize {
        self.terms_with_leader()
    }

    #[deprecated(note = "renamed to `highest_committed_index`")]
    pub fn committed(&self) -> units::Index {
        self.highest_committed_index()
    }
}

#[doc(hidden)]
impl crate::harness::compatibility::Report {
    #[deprecated(note = "renamed to `readme_summary`")]
    pub fn line(&self) -> String {
        self.readme_summary()
    }

    #[deprecated(note = "renamed to `render_page`")]
    pub fn page(&self, template: &str) -> String {
        self.render_page(template)
    }
}

#[doc(hidden)]
impl crate::harness::recorded::Case {
    #[deprecated(note = "renamed to `applies_to`")]
    pub fn is_of(&self, release: units::Release) -> bool {
        self.applies_to(release)
    }

    #[deprecated(note = "renamed to `setup`")]
    pub fn shape(&self) -> crate::harness::recorded::CaseSetup {
        self.setup()
    }
}

#[doc(hidden)]
impl crate::harness::recorded::Parser {
    #[deprecated(note = "renamed to `parse_line`")]
    pub fn push(
        &mut self,
        line: &str,
    ) -> Result<Option<crate::harness::recorded::CaseStep>, crate::harness::recorded::CaseError>
    {
        self.parse_line(line)
    }

    #[deprecated(note = "renamed to `pending_delimiter`")]
    pub fn waits_for(&self) -> Option<&str> {
        self.pending_delimiter()
    }
}

#[doc(hidden)]
impl crate::harness::recorded::Rules {
    #[deprecated(note = "renamed to `disable_masking_of`")]
    pub fn keep(&mut self, kinds: &[crate::harness::recorded::Keep]) {
        self.disable_masking_of(kinds);
    }

    #[deprecated(note = "renamed to `add_mask_pattern`")]
    pub fn mask(&mut self, pattern: regex_lite::Regex) {
        self.add_mask_pattern(pattern);
    }
}

#[doc(hidden)]
impl crate::harness::recorded::Runner<crate::harness::recorded::CaseRun> {
    #[deprecated(note = "renamed to `has_parse_error`")]
    pub fn has_refused(&self) -> bool {
        self.has_parse_error()
    }

    #[deprecated(note = "renamed to `run_typed_line`")]
    pub fn type_line(
        &mut self,
        text: &str,
    ) -> Result<crate::harness::recorded::Outcome, session::Refusal> {
        self.run_typed_line(text)
    }
}

#[doc(hidden)]
impl crate::harness::recorded::transcript::Block {
    #[deprecated(note = "renamed to `to_transcript_lines`")]
    pub fn written(&self) -> Vec<String> {
        self.to_transcript_lines()
    }
}

#[doc(hidden)]
impl crate::harness::recorded::transcript::PrintedText {
    #[deprecated(note = "renamed to `from_bytes`")]
    pub fn of(bytes: &[u8]) -> Self {
        Self::from_bytes(bytes)
    }

    #[deprecated(note = "renamed to `to_transcript_lines`")]
    pub fn written(&self) -> Vec<String> {
        self.to_transcript_lines()
    }
}

#[doc(hidden)]
impl crate::harness::scenarios::Block {
    #[deprecated(note = "renamed to `is_flag_set`")]
    pub fn flag(&self, key: &str) -> bool {
        self.is_flag_set(key)
    }
}

#[doc(hidden)]
impl crate::harness::scenarios::ScenarioCluster {
    #[deprecated(note = "renamed to `clear_step_records`")]
    pub fn begin(&mut self) {
        self.clear_step_records();
    }

    #[deprecated(note = "renamed to `add_member`")]
    pub fn add(&mut self, setup: &crate::harness::scenarios::MemberSetup) {
        self.add_member(setup);
    }

    #[deprecated(note = "renamed to `pin_election_timeout`")]
    pub fn pin(&mut self, id: u64, ticks: u32) {
        self.pin_election_timeout(id, ticks);
    }

    #[deprecated(note = "renamed to `process_ready`")]
    pub fn ready(&mut self, id: u64) {
        self.process_ready(id);
    }

    #[deprecated(note = "renamed to `process_append_job`")]
    pub fn written(&mut self, id: u64) {
        self.process_append_job(id);
    }

    #[deprecated(note = "renamed to `process_apply_batch`")]
    pub fn applied(&mut self, id: u64) {
        self.process_apply_batch(id);
    }

    #[deprecated(note = "renamed to `stabilize`")]
    pub fn settle(&mut self, ids: &[u64]) {
        self.stabilize(ids);
    }
}

#[doc(hidden)]
impl crate::harness::visits::Inputs {
    #[deprecated(note = "renamed to `random_config`")]
    pub fn world(&mut self, seed: u64) -> sim::Config {
        self.random_config(seed)
    }

    #[deprecated(note = "renamed to `random_input`")]
    pub fn input(
        &mut self,
        keyword: session::script::Keyword,
        session: &session::Session,
    ) -> session::Action {
        self.random_input(keyword, session)
    }
}

impl crate::harness::visits::Inputs {
    #[deprecated(note = "it omits the kinds of input that `Action` omits")]
    pub fn random_input(
        &mut self,
        keyword: session::script::Keyword,
        session: &session::Session,
    ) -> session::Action {
        let keyword = session::script::InputKeyword::named(keyword.word());
        let input = keyword.map(|keyword| self.generate_input(keyword, session));
        input
            .and_then(session::Action::from_input)
            .expect("a released keyword has a released action")
    }
}

#[doc(hidden)]
impl crate::linearizability::History {
    #[deprecated(note = "renamed to `record_request`")]
    pub fn invoke(
        &mut self,
        client: u64,
        op: crate::linearizability::Op,
        at: units::Micros,
    ) -> crate::linearizability::OpId {
        self.record_request(client, op, at)
    }

    #[deprecated(note = "renamed to `record_response`")]
    pub fn complete(
        &mut self,
        id: crate::linearizability::OpId,
        response: crate::linearizability::OpResponse,
        at: units::Micros,
    ) {
        self.record_response(id, response, at);
    }

    #[deprecated(note = "renamed to `record_rejection`")]
    pub fn refuse(&mut self, id: crate::linearizability::OpId) {
        self.record_rejection(id);
    }

    #[deprecated(note = "renamed to `record_watch_event`")]
    pub fn witness(
        &mut self,
        revision: i64,
        key: bytes::Bytes,
        put: Option<crate::linearizability::Pair>,
    ) {
        self.record_watch_event(revision, key, put);
    }

    #[deprecated(note = "renamed to `check`")]
    pub fn verdict(&self, budget: u64) -> crate::linearizability::LinearizabilityResult {
        self.check(budget)
    }

    #[deprecated(note = "renamed to `check_with_step_count`")]
    pub fn verdict_in(&self, budget: u64) -> (crate::linearizability::LinearizabilityResult, u64) {
        self.check_with_step_count(budget)
    }

    #[deprecated(note = "renamed to `ops_in_revision_order`")]
    pub fn order(&self) -> Vec<crate::linearizability::OpId> {
        self.ops_in_revision_order()
    }
}

#[doc(hidden)]
impl crate::linearizability::Op {
    #[deprecated(note = "renamed to `from_request`")]
    pub fn of(request: &etcd::api::Request) -> Option<Self> {
        Self::from_request(request)
    }

    #[deprecated(note = "renamed to `from_txn_request`")]
    pub fn of_txn(txn: &etcd::api::TxnRequest) -> Option<Self> {
        Self::from_txn_request(txn)
    }
}

#[doc(hidden)]
impl crate::linearizability::OpResponse {
    #[deprecated(note = "renamed to `from_response`")]
    pub fn of(op: &crate::linearizability::Op, response: &etcd::api::Response) -> Self {
        Self::from_response(op, response)
    }

    #[deprecated(note = "renamed to `from_txn_response`")]
    pub fn of_txn(
        request: &crate::linearizability::Txn,
        response: &etcd::api::TxnResponse,
    ) -> Self {
        Self::from_txn_response(request, response)
    }
}

#[doc(hidden)]
impl crate::linearizability::Pair {
    #[deprecated(note = "renamed to `from_key_value`")]
    pub fn of(kv: &etcd::api::KeyValue) -> Self {
        Self::from_key_value(kv)
    }
}

#[doc(hidden)]
impl crate::search::ActKind {
    #[deprecated(note = "renamed to `REQUESTS`")]
    pub const ASKS: &[Self] = Self::REQUESTS;
}

#[doc(hidden)]
impl crate::search::Faults {
    #[deprecated(note = "renamed to `parse`")]
    pub fn read(text: &str) -> Result<Self, String> {
        Self::parse(text)
    }
}

#[doc(hidden)]
impl crate::search::Mutant {
    #[deprecated(note = "renamed to `find_by_name`")]
    pub fn named(name: &str) -> Result<&'static Self, String> {
        Self::find_by_name(name)
    }

    #[deprecated(note = "renamed to `set_rule_disabled`")]
    pub fn set(&self, config: &mut sim::Config, disabled: bool) {
        self.set_rule_disabled(config, disabled);
    }
}

#[doc(hidden)]
impl crate::search::Run {
    #[deprecated(note = "renamed to `advance`")]
    pub fn go_on(&mut self, events: &mut u64) -> Option<crate::search::Ending> {
        self.advance(events)
    }

    #[deprecated(note = "renamed to `run_to_end`")]
    pub fn whole(&mut self) -> crate::search::Ending {
        self.run_to_end()
    }

    #[deprecated(note = "renamed to `performed_actions`")]
    pub fn done(&self) -> &[crate::search::PerformedAction] {
        self.performed_actions()
    }
}

#[doc(hidden)]
impl crate::search::Search {
    #[deprecated(note = "renamed to `skip_current_seed`")]
    pub fn skip(&mut self) {
        self.skip_current_seed();
    }
}

#[doc(hidden)]
impl crate::search::Shrink {
    #[deprecated(note = "renamed to `advance`")]
    pub fn go_on(&mut self, events: &mut u64) -> bool {
        self.advance(events)
    }
}
