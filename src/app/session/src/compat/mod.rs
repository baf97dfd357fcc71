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

pub(crate) mod actions;
pub mod errors;
pub mod lesson;
mod methods;
pub(crate) mod recording;

/// Holds the conversion to which `Playback::recording` returns a reference.
#[expect(
    clippy::disallowed_types,
    reason = "the value depends only on the script"
)]
pub(crate) type RecordingCache = std::sync::OnceLock<recording::Recording>;

pub(crate) mod root {
    #[deprecated(note = "renamed to `ExternalAction`")]
    pub use crate::ExternalAction as Outside;

    #[deprecated(note = "renamed to `ExternalCall`")]
    pub type OutsideCall = crate::ExternalCall;

    #[deprecated(note = "renamed to `MAX_SNAPSHOT_BYTES`")]
    pub const PLAY_BYTES_MAX: u64 = crate::MAX_SNAPSHOT_BYTES;

    #[deprecated(note = "renamed to `notice_to_event`")]
    pub fn event_of(notice: sim::Notice) -> ctl::job::Event {
        crate::notice_to_event(notice)
    }

    #[deprecated(note = "renamed to `replace_control_chars`")]
    pub fn visible(text: &str) -> String {
        crate::replace_control_chars(text)
    }
}

pub(crate) mod commands {
    #[deprecated(note = "renamed to `is_get_command`")]
    pub fn reads_keys(line: &str) -> bool {
        crate::commands::is_get_command(line)
    }

    #[deprecated(note = "renamed to `parse_clock_command`")]
    pub fn parse_clock(line: &str) -> Option<crate::commands::ClockCommand> {
        crate::commands::parse_clock_command(line)
    }

    #[deprecated(note = "renamed to `parse_editor_command`")]
    pub fn edited(line: &str) -> Option<(String, String)> {
        crate::commands::parse_editor_command(line)
    }

    #[deprecated(note = "renamed to `CommandError`")]
    pub use crate::commands::CommandError as Mistake;

    #[deprecated(note = "renamed to `is_translatable_redis_command`")]
    pub fn is_redis(line: &str) -> bool {
        crate::commands::is_translatable_redis_command(line)
    }

    #[deprecated(note = "renamed to `format_delay`")]
    pub fn longer(delay: sim::Delay) -> String {
        crate::commands::format_delay(delay)
    }

    #[deprecated(note = "renamed to `format_time`")]
    pub fn moment(at: units::Micros) -> String {
        crate::commands::format_time(at)
    }

    #[deprecated(note = "renamed to `format_clock_offset`")]
    pub fn offset(micros: i64) -> String {
        crate::commands::format_clock_offset(micros)
    }

    #[deprecated(note = "renamed to `format_percent`")]
    pub fn percent(ppm: u32) -> String {
        crate::commands::format_percent(ppm)
    }

    #[deprecated(note = "renamed to `format_drift`")]
    pub fn rate(ppm: i32) -> String {
        crate::commands::format_drift(ppm)
    }

    #[deprecated(note = "renamed to `format_duration`")]
    pub fn span(duration: units::Micros) -> String {
        crate::commands::format_duration(duration)
    }

    #[deprecated(note = "renamed to `format_fault`")]
    pub fn spelled(fault: &sim::Fault, names: &[String]) -> String {
        crate::commands::format_fault(fault, names)
    }
}

pub(crate) mod link {
    #[deprecated(note = "renamed to `validate_script`")]
    pub fn script(decompressed: Vec<u8>) -> Result<String, crate::link::LinkError> {
        crate::link::validate_script(decompressed)
    }
}

pub(crate) mod script {
    #[deprecated(note = "renamed to `parse_config`")]
    pub fn config(text: &str) -> Result<sim::Config, String> {
        crate::script::parse_config(text)
    }

    #[deprecated(note = "renamed to `format_config`")]
    pub fn world(config: &sim::Config, verbose: bool) -> String {
        crate::script::format_config(config, verbose)
    }

    #[deprecated(note = "renamed to `ExternalCallKeyword`")]
    pub use crate::script::ExternalCallKeyword as OutsideWord;

    #[deprecated(note = "renamed to `Directive`")]
    pub use crate::script::Directive as Part;

    #[deprecated(note = "renamed to `Recording`")]
    pub type Visit = crate::script::Recording;

    #[deprecated(note = "renamed to `RecordedHash`")]
    pub type Hash = crate::script::RecordedHash;

    #[deprecated(note = "renamed to `Playhead`")]
    pub type Look = crate::script::Playhead;

    #[deprecated(note = "renamed to `BranchPosition`")]
    pub type Point = crate::script::BranchPosition;

    #[deprecated(note = "renamed to `ScriptTime`")]
    pub type AxisPlace = crate::script::ScriptTime;

    #[deprecated(note = "renamed to `ScriptErrorKind`")]
    pub use crate::script::ScriptErrorKind as Why;
}

pub(crate) mod sheet {
    #[deprecated(note = "renamed to `RUNS_PER_EXPERIMENT`")]
    pub const RUNS: usize = crate::sheet::RUNS_PER_EXPERIMENT;

    #[deprecated(note = "renamed to `median`")]
    pub fn middle(values: &[u64]) -> u64 {
        crate::sheet::median(values)
    }

    #[deprecated(note = "renamed to `Submission`")]
    pub type Handed = crate::sheet::Submission;

    #[deprecated(note = "renamed to `SubmissionErrorKind`")]
    pub use crate::sheet::SubmissionErrorKind as Wrong;
}

pub(crate) mod task {
    #[deprecated(note = "renamed to `UnmetGoal`")]
    pub use crate::task::UnmetGoal as Lack;

    #[deprecated(note = "renamed to `TaskResult`")]
    pub type Verdict = crate::task::TaskResult;

    #[deprecated(note = "renamed to `START_TIME`")]
    pub const OPENS: units::Micros = crate::task::START_TIME;

    #[deprecated(note = "renamed to `SEED_COUNT`")]
    pub const SEEDS: u64 = crate::task::SEED_COUNT;

    #[deprecated(note = "renamed to `TaskKind`")]
    pub use crate::task::TaskKind as Kind;
}

pub(crate) mod view {
    #[deprecated(note = "renamed to `StateChange`")]
    pub use crate::view::StateChange as Changed;

    #[deprecated(note = "renamed to `DiffKind`")]
    pub use crate::view::DiffKind as Change;

    #[deprecated(note = "renamed to `FaultEvent`")]
    pub use crate::view::FaultEvent as Happening;

    #[deprecated(note = "renamed to `DataDirError`")]
    pub use crate::view::DataDirError as BadFolder;

    #[deprecated(note = "renamed to `SnapshotFileError`")]
    pub use crate::view::SnapshotFileError as BadSnapshot;

    #[deprecated(note = "renamed to `Diagnostic`")]
    pub use crate::view::Diagnostic as Objection;

    #[deprecated(note = "renamed to `WatchMessageKind`")]
    pub use crate::view::WatchMessageKind as Brought;

    #[deprecated(note = "renamed to `WatchTotals`")]
    pub type Got = crate::view::WatchTotals;

    #[deprecated(note = "renamed to `ReceivedWatchMessage`")]
    pub type Heard = crate::view::ReceivedWatchMessage;

    #[deprecated(note = "renamed to `ExportStep`")]
    pub use crate::view::ExportStep as Deed;

    #[deprecated(note = "renamed to `ExportedCommand`")]
    pub type TypedText = crate::view::ExportedCommand;

    #[deprecated(note = "renamed to `ExportCursor`")]
    pub type ReadSoFar = crate::view::ExportCursor;

    #[deprecated(note = "renamed to `ExportError`")]
    pub use crate::view::ExportError as Untold;

    #[deprecated(note = "renamed to `FailureDetails`")]
    pub type Aftermath = crate::view::FailureDetails;

    #[deprecated(note = "renamed to `AlternativeMember`")]
    pub type Other = crate::view::AlternativeMember;

    #[deprecated(note = "renamed to `RetrySuggestion`")]
    pub type Again = crate::view::RetrySuggestion;

    #[deprecated(note = "renamed to `WriteOutcome`")]
    pub type Fate = crate::view::WriteOutcome;

    #[deprecated(note = "renamed to `WriteStatus`")]
    pub use crate::view::WriteStatus as Outcome;

    #[deprecated(note = "renamed to `VariableSnapshot`")]
    pub type Shown = crate::view::VariableSnapshot;

    #[deprecated(note = "renamed to `GoroutineSnapshot`")]
    pub type Stand = crate::view::GoroutineSnapshot;

    #[deprecated(note = "renamed to `CallStatus`")]
    pub use crate::view::CallStatus as CallEnd;

    #[deprecated(note = "renamed to `GoCallDetail`")]
    pub type Beneath = crate::view::GoCallDetail;

    #[deprecated(note = "renamed to `ElectionOutlook`")]
    pub use crate::view::ElectionOutlook as Election;

    #[deprecated(note = "renamed to `MemberProblem`")]
    pub type Trouble = crate::view::MemberProblem;

    #[deprecated(note = "renamed to `MemberCondition`")]
    pub use crate::view::MemberCondition as Ailment;

    #[deprecated(note = "renamed to `HintKind`")]
    pub use crate::view::HintKind as Slip;

    #[deprecated(note = "renamed to `KeyBounds`")]
    pub use crate::view::KeyBounds as Bounds;

    #[deprecated(note = "renamed to `format_elapsed`")]
    pub fn span(time: units::Micros) -> String {
        crate::view::format_elapsed(time)
    }

    #[deprecated(note = "renamed to `ExpiredKeys`")]
    pub type Ended = crate::view::ExpiredKeys;

    #[deprecated(note = "renamed to `RenewalHistory`")]
    pub use crate::view::RenewalHistory as Renewals;

    #[deprecated(note = "renamed to `LastRenewal`")]
    pub type Renewed = crate::view::LastRenewal;

    #[deprecated(note = "renamed to `Unrepresentable`")]
    pub use crate::view::Unrepresentable as NoForm;

    #[deprecated(note = "renamed to `Segment`")]
    pub type Piece = crate::view::Segment;

    #[deprecated(note = "renamed to `SegmentedForms`")]
    pub type Pieces = crate::view::SegmentedForms;

    #[deprecated(note = "renamed to `FieldRow`")]
    pub type Row = crate::view::FieldRow;

    #[deprecated(note = "renamed to `FormResult`")]
    pub type Said = crate::view::FormResult;

    #[deprecated(note = "renamed to `RevisionsQuery`")]
    pub type Sight = crate::view::RevisionsQuery;

    #[deprecated(note = "renamed to `RevisionDot`")]
    pub type Dot = crate::view::RevisionDot;

    #[deprecated(note = "renamed to `RevisionOrigin`")]
    pub type Origin = crate::view::RevisionOrigin;

    #[deprecated(note = "renamed to `CommandSummary`")]
    pub type Did = crate::view::CommandSummary;

    #[deprecated(note = "renamed to `StorageQuery`")]
    pub type StorageSight = crate::view::StorageQuery;

    #[deprecated(note = "renamed to `StorageProgress`")]
    pub type Reach = crate::view::StorageProgress;

    #[deprecated(note = "renamed to `ServerRole`")]
    pub use crate::view::ServerRole as Duty;

    #[deprecated(note = "renamed to `AcknowledgedWrite`")]
    pub type Promise = crate::view::AcknowledgedWrite;

    #[deprecated(note = "renamed to `ReplicaValue`")]
    pub type Holding = crate::view::ReplicaValue;

    #[deprecated(note = "renamed to `TraceTarget`")]
    pub use crate::view::TraceTarget as Thing;

    #[deprecated(note = "renamed to `RequestTrace`")]
    pub type Thread = crate::view::RequestTrace;

    #[deprecated(note = "renamed to `ScheduledKind`")]
    pub use crate::view::ScheduledKind as Plan;

    #[deprecated(note = "renamed to `BranchSummary`")]
    pub type BranchLine = crate::view::BranchSummary;

    #[deprecated(note = "renamed to `WatcherSyncState`")]
    pub use crate::view::WatcherSyncState as Pace;

    #[deprecated(note = "renamed to `WaterfallSubject`")]
    pub use crate::view::WaterfallSubject as About;

    #[deprecated(note = "renamed to `WaterfallOutcome`")]
    pub use crate::view::WaterfallOutcome as WayEnd;

    #[deprecated(note = "renamed to `AwaitedEvent`")]
    pub type Awaited = crate::view::AwaitedEvent;

    #[deprecated(note = "renamed to `WaterfallSpan`")]
    pub type Part = crate::view::WaterfallSpan;

    #[deprecated(note = "renamed to `SpanKind`")]
    pub use crate::view::SpanKind as PartKind;
}

#[doc(hidden)]
impl crate::Borrowed {
    #[deprecated(note = "renamed to `attach_content`")]
    pub fn take(&mut self, file: &bytes::Bytes) -> Result<(), crate::AnotherFile> {
        self.attach_content(file)
    }

    #[deprecated(note = "renamed to `sha256_hex`")]
    pub fn digest(&self) -> String {
        self.sha256_hex()
    }
}

#[doc(hidden)]
impl crate::Report {
    #[deprecated(note = "renamed to `output_chunks`")]
    pub fn in_order(&self) -> Vec<(ctl::job::Output, &[u8])> {
        self.output_chunks()
    }
}

#[doc(hidden)]
impl crate::Session {
    #[deprecated(note = "renamed to `changes_between`")]
    pub fn changed(&self, from: units::Micros, to: units::Micros) -> Vec<crate::view::StateChange> {
        self.changes_between(from, to)
    }

    #[deprecated(note = "renamed to `sender_decisions_for_message`")]
    pub fn decided_when_sent(&self, message: u64) -> Vec<sim::DecisionRecord> {
        self.sender_decisions_for_message(message)
    }

    #[deprecated(note = "renamed to `predict_receiver_decisions`")]
    pub fn decided_when_arrived(&self, message: u64) -> Option<Vec<sim::DecisionRecord>> {
        self.predict_receiver_decisions(message)
    }

    #[deprecated(note = "renamed to `export_steps`")]
    pub fn deeds(&self) -> Result<Vec<crate::view::ExportStep>, crate::view::ExportError> {
        self.export_steps()
    }

    #[deprecated(note = "renamed to `writes_since`")]
    pub fn writes(
        &self,
        cursor: &mut crate::view::ExportCursor,
    ) -> Result<Vec<(units::Index, crate::view::Write)>, crate::view::ExportError> {
        self.writes_since(cursor)
    }

    #[deprecated(note = "renamed to `command_failure_details`")]
    pub fn aftermath(&self, shell: &str, line: u64) -> crate::view::FailureDetails {
        self.command_failure_details(shell, line)
    }

    #[deprecated(note = "renamed to `command_failure_details_at_branch_end`")]
    pub fn aftermath_later(&self, shell: &str, line: u64) -> Option<crate::view::FailureDetails> {
        self.command_failure_details_at_branch_end(shell, line)
    }

    #[deprecated(note = "renamed to `retry_suggestion`")]
    pub fn again(&self, shell: &str) -> Option<crate::view::RetrySuggestion> {
        self.retry_suggestion(shell)
    }

    #[deprecated(note = "renamed to `running_go_file_names`")]
    pub fn go_files(&self) -> Vec<String> {
        self.running_go_file_names()
    }

    #[deprecated(note = "renamed to `go_call_details`")]
    pub fn beneath(&self, run: u64, call: u32) -> Option<crate::view::GoCallDetail> {
        self.go_call_details(run, call)
    }

    #[deprecated(note = "renamed to `predict_next_line`")]
    pub fn comes_to_line(
        &self,
        run: u64,
        at: (u32, u32),
        since: units::Micros,
    ) -> crate::view::NextLine {
        self.predict_next_line(run, at, since)
    }

    #[deprecated(note = "renamed to `event_at_playhead`")]
    pub fn event(&self) -> Option<crate::view::Event> {
        self.event_at_playhead()
    }

    #[deprecated(note = "renamed to `leases_expired_since`")]
    pub fn expired_since(&self, since: units::Micros) -> crate::view::Expired {
        self.leases_expired_since(since)
    }

    #[deprecated(note = "renamed to `best_informed_member`")]
    pub fn informed(&self) -> usize {
        self.best_informed_member()
    }

    #[deprecated(note = "renamed to `can_serve_requests`")]
    pub fn answers(&self, member: usize) -> bool {
        self.can_serve_requests(member)
    }

    #[deprecated(note = "renamed to `fallback_for_new_shell`")]
    pub fn elsewhere(&self) -> Option<crate::view::AlternativeMember> {
        self.fallback_for_new_shell()
    }

    #[deprecated(note = "renamed to `revision_lanes`")]
    pub fn lanes(&self, query: &crate::view::RevisionsQuery) -> crate::view::Revisions {
        self.revision_lanes(query)
    }

    #[deprecated(note = "renamed to `shell_lines_from`")]
    pub fn lines(&self, name: &str, from: u64) -> Vec<crate::view::Line> {
        self.shell_lines_from(name, from)
    }

    #[deprecated(note = "renamed to `shell_lines_after_playhead`")]
    pub fn future_lines(&self, name: &str) -> Vec<crate::view::Line> {
        self.shell_lines_after_playhead(name)
    }

    #[deprecated(note = "renamed to `queued_command_count`")]
    pub fn in_line(&self, name: &str) -> usize {
        self.queued_command_count(name)
    }

    #[deprecated(note = "renamed to `etcd_redis_comparison`")]
    pub fn systems(&self) -> Option<crate::view::Systems> {
        self.etcd_redis_comparison()
    }

    #[deprecated(note = "renamed to `request_trace`")]
    pub fn thread(&self, selection: &crate::view::TraceTarget) -> crate::view::RequestTrace {
        self.request_trace(selection)
    }

    #[deprecated(note = "renamed to `watcher_count`")]
    pub fn watching(&self) -> usize {
        self.watcher_count()
    }

    #[deprecated(note = "renamed to `panel_state_hash`")]
    pub fn digest(&self, part: crate::PaneData) -> u64 {
        self.panel_state_hash(part)
    }

    #[deprecated(note = "renamed to `cluster_view_digest`")]
    pub fn picture(&self) -> u64 {
        self.cluster_view_digest()
    }

    #[deprecated(note = "renamed to `take_background_output`")]
    pub fn take_loose(&mut self, shell: &str) -> crate::Report {
        self.take_background_output(shell)
    }

    #[deprecated(note = "renamed to `has_shell_exited`")]
    pub fn has_quit(&self, shell: &str) -> bool {
        self.has_shell_exited(shell)
    }

    #[deprecated(note = "renamed to `last_rejected_command`")]
    pub fn refused(&self, shell: &str) -> Option<(u64, &str)> {
        self.last_rejected_command(shell)
    }

    #[deprecated(note = "renamed to `correct_choice`")]
    pub fn answer(&self, question: &crate::lesson::Question) -> Option<usize> {
        self.correct_choice(question)
    }

    #[deprecated(note = "renamed to `suggest_next_command`")]
    pub fn next_line(&self, shell: &str) -> Option<crate::lesson::SuggestedCommand> {
        self.suggest_next_command(shell)
    }

    #[deprecated(note = "renamed to `translate_redis_command`")]
    pub fn from_redis(&self, line: &str) -> Option<String> {
        self.translate_redis_command(line)
    }

    #[deprecated(note = "renamed to `has_no_typed_commands`")]
    pub fn untyped(&self) -> bool {
        self.has_no_typed_commands()
    }

    #[deprecated(note = "renamed to `step_start_position`")]
    pub fn began(&self, step: &crate::lesson::Step) -> Option<crate::Position> {
        self.step_start_position(step)
    }

    #[deprecated(note = "renamed to `violation_observed_at`")]
    pub fn lost_at(&self, lesson: &crate::lesson::Lesson) -> Option<units::Micros> {
        self.violation_observed_at(lesson)
    }

    #[deprecated(note = "renamed to `find_rejected_command`")]
    pub fn refused_line(
        &self,
        step: Option<&crate::lesson::Step>,
        since: units::Micros,
    ) -> Option<(String, String)> {
        self.find_rejected_command(step, since)
    }

    #[deprecated(note = "renamed to `fault_names_since`")]
    pub fn happened_since(&self, since: units::Micros) -> Vec<String> {
        self.fault_names_since(since)
    }

    #[deprecated(note = "renamed to `executed_commands`")]
    pub fn ran(
        &self,
        step: &crate::lesson::Step,
        since: units::Micros,
    ) -> Vec<Option<crate::lesson::ExecutedCommand>> {
        self.executed_commands(step, since)
    }

    #[deprecated(note = "renamed to `lease_for_step`")]
    pub fn lease_of(
        &self,
        step: &crate::lesson::Step,
        since: units::Micros,
    ) -> Option<units::LeaseId> {
        self.lease_for_step(step, since)
    }

    #[deprecated(note = "renamed to `progress_digest`")]
    pub fn progress_stamp(&self) -> u64 {
        self.progress_digest()
    }

    #[deprecated(note = "renamed to `is_raft_paper_lesson`")]
    pub fn is_figure(&self) -> bool {
        self.is_raft_paper_lesson()
    }

    #[deprecated(note = "renamed to `link_payload`")]
    pub fn payload(&self, selection: &str) -> Option<Vec<u8>> {
        self.link_payload(selection)
    }

    #[deprecated(note = "renamed to `take_external_responses`")]
    pub fn take_told(&mut self) -> Vec<(u64, gateway::grpc::ResponsePart)> {
        self.take_external_responses()
    }

    #[deprecated(note = "renamed to `active_external_calls`")]
    pub fn calls_outside(&self) -> Vec<u64> {
        self.active_external_calls()
    }

    #[deprecated(note = "renamed to `pending_external_call_count`")]
    pub fn awaited_outside(&self) -> usize {
        self.pending_external_call_count()
    }

    #[deprecated(note = "renamed to `from_snapshot`")]
    pub fn play(
        config: sim::Config,
        name: &str,
        file: bytes::Bytes,
    ) -> Result<Self, crate::Refusal> {
        Self::from_snapshot(config, name, file)
    }

    #[deprecated(note = "renamed to `to_recording`")]
    pub fn visit(&self) -> Option<crate::script::Recording> {
        self.to_recording()
    }

    #[deprecated(note = "renamed to `task_result`")]
    pub fn verdict(&self) -> Option<crate::task::TaskResult> {
        self.task_result()
    }

    #[deprecated(note = "renamed to `output_on_other_release`")]
    pub fn otherwise(
        &self,
        shell: &str,
        line: u64,
        release: units::Release,
    ) -> Option<Vec<crate::view::Line>> {
        self.output_on_other_release(shell, line, release)
    }

    #[deprecated(note = "renamed to `waterfall_target`")]
    pub fn waterfall_aim(
        &self,
        key: crate::view::RequestKey,
    ) -> Option<(crate::view::WaterfallSubject, units::Micros, bool)> {
        self.waterfall_target(key)
    }

    #[deprecated(note = "renamed to `is_in_past`")]
    pub fn past(&self) -> bool {
        self.is_in_past()
    }

    #[deprecated(note = "renamed to `end_time`")]
    pub fn end(&self) -> units::Micros {
        self.end_time()
    }

    #[deprecated(note = "renamed to `branch_name`")]
    pub fn branch(&self) -> &str {
        self.branch_name()
    }

    #[deprecated(note = "renamed to `format_branches`")]
    pub fn branches_text(&self) -> String {
        self.format_branches()
    }

    #[deprecated(note = "renamed to `with_ready_cluster`")]
    pub fn ready(config: sim::Config) -> Self {
        Self::with_ready_cluster(config)
    }

    #[deprecated(note = "renamed to `next_event_time`")]
    pub fn next(&self) -> Option<units::Micros> {
        self.next_event_time()
    }

    #[deprecated(note = "renamed to `resolve_path`")]
    pub fn path_in(&self, shell: &str, path: &str) -> String {
        self.resolve_path(shell, path)
    }

    #[deprecated(note = "renamed to `is_any_shell_busy`")]
    pub fn busy(&self) -> bool {
        self.is_any_shell_busy()
    }

    #[deprecated(note = "renamed to `has_work_in_progress`")]
    pub fn is_under_way(&self) -> bool {
        self.has_work_in_progress()
    }

    #[deprecated(note = "renamed to `last_request_is_answered_put`")]
    pub fn has_put(&self) -> bool {
        self.last_request_is_answered_put()
    }

    #[deprecated(note = "renamed to `parse_faults`")]
    pub fn faults_of(&self, line: &str) -> Option<Vec<sim::Fault>> {
        self.parse_faults(line)
    }
}

#[doc(hidden)]
impl crate::lesson::Door {
    #[deprecated(note = "renamed to `as_str`")]
    pub const fn word(self) -> &'static str {
        self.as_str()
    }

    #[deprecated(note = "renamed to `from_name`")]
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }
}

#[doc(hidden)]
impl crate::lesson::Lesson {
    #[deprecated(note = "renamed to `prerequisite_steps`")]
    pub fn before(&self, step_index: usize) -> Vec<usize> {
        self.prerequisite_steps(step_index)
    }

    #[deprecated(note = "renamed to `is_at_step`")]
    pub fn is_at(&self, session: &crate::Session, step_index: usize) -> bool {
        self.is_at_step(session, step_index)
    }

    #[deprecated(note = "renamed to `open_at_step`")]
    pub fn open_at(&self, step_index: usize) -> Result<crate::Session, crate::Refusal> {
        self.open_at_step(step_index)
    }

    #[deprecated(note = "renamed to `open_custom_at_step`")]
    pub fn open_own_at(
        &self,
        text: &str,
        step_index: usize,
    ) -> Result<crate::Session, crate::Refusal> {
        self.open_custom_at_step(text, step_index)
    }

    #[deprecated(note = "renamed to `open_custom`")]
    pub fn open_own(&self, text: &str) -> Result<crate::Session, crate::Refusal> {
        self.open_custom(text)
    }

    #[deprecated(note = "renamed to `is_rule_disabled`")]
    pub fn is_without(&self) -> bool {
        self.is_rule_disabled()
    }

    #[deprecated(note = "renamed to `disabled_rule_variant_name`")]
    pub fn name_without(&self) -> Option<String> {
        self.disabled_rule_variant_name()
    }

    #[deprecated(note = "renamed to `with_rule_disabled`")]
    pub fn without(&self) -> Self {
        self.with_rule_disabled()
    }
}

#[doc(hidden)]
impl crate::lesson::LessonLine {
    #[deprecated(note = "renamed to `text_with_lease`")]
    pub fn filled(&self, session: &crate::Session) -> Option<String> {
        self.text_with_lease(session)
    }
}

#[doc(hidden)]
impl crate::lesson::Question {
    #[deprecated(note = "renamed to `is_conceptual`")]
    pub fn is_thought(&self) -> bool {
        self.is_conceptual()
    }

    #[deprecated(note = "renamed to `shuffled_choices`")]
    pub fn mixed(&self) -> impl Iterator<Item = (usize, &crate::lesson::Choice)> {
        self.shuffled_choices()
    }
}

#[doc(hidden)]
impl crate::script::Keyword {
    #[deprecated(note = "renamed to `for_action`")]
    pub fn of(action: &crate::Action) -> Option<Self> {
        Self::for_action(action)
    }
}

#[doc(hidden)]
impl crate::script::Playback {
    #[deprecated(note = "renamed to `new_stopping_at_first_error`")]
    pub fn up_to_error(text: &str) -> Self {
        Self::new_stopping_at_first_error(text)
    }

    #[deprecated(note = "renamed to `error`")]
    pub fn wrong(&self) -> Option<&crate::script::ScriptError> {
        self.error()
    }

    #[deprecated(note = "renamed to `supply_file`")]
    pub fn lend(&mut self, file: &bytes::Bytes) -> bool {
        self.supply_file(file)
    }

    #[deprecated(note = "renamed to `recording`")]
    pub fn visit(&self) -> &crate::script::Recording {
        self.recording()
    }

    #[deprecated(note = "renamed to `current_session`")]
    pub fn shown(&self) -> &crate::Session {
        self.current_session()
    }

    #[deprecated(note = "renamed to `play_next_events`")]
    pub fn go_on(&mut self, event_budget: u64) -> Result<bool, crate::script::ScriptError> {
        self.play_next_events(event_budget)
    }

    #[deprecated(note = "renamed to `has_hash_mismatch`")]
    pub fn differs(&self) -> bool {
        self.has_hash_mismatch()
    }

    #[deprecated(note = "renamed to `into_session`")]
    pub fn session(self) -> crate::Session {
        self.into_session()
    }
}

#[doc(hidden)]
impl crate::script::Recording {
    #[deprecated(note = "renamed to `borrowed_files`")]
    pub fn borrowed(&self) -> impl Iterator<Item = &crate::Borrowed> {
        self.borrowed_files()
    }

    #[deprecated(note = "renamed to `supply_file`")]
    pub fn lend(&mut self, file: &bytes::Bytes) -> bool {
        self.supply_file(file)
    }

    #[deprecated(note = "renamed to `with_files_inlined`")]
    pub fn holding_all(self) -> Self {
        self.with_files_inlined()
    }

    #[deprecated(note = "renamed to `to_script`")]
    pub fn write(&self, style: crate::script::Style) -> String {
        self.to_script(style)
    }

    #[deprecated(note = "renamed to `parse`")]
    pub fn read(text: &str) -> Result<Self, crate::script::ScriptError> {
        Self::parse(text)
    }

    #[deprecated(note = "renamed to `command_count`")]
    pub fn commands(&self) -> usize {
        self.command_count()
    }

    #[deprecated(note = "renamed to `playhead_time`")]
    pub fn now(&self) -> units::Micros {
        self.playhead_time()
    }
}

#[doc(hidden)]
impl crate::sheet::Attempt {
    #[deprecated(note = "renamed to `script_for_submission`")]
    pub fn script(session: &crate::Session) -> Option<String> {
        Self::script_for_submission(session)
    }
}

#[doc(hidden)]
impl crate::sheet::Experiment {
    #[deprecated(note = "renamed to `with_attempt`")]
    pub fn of(self, attempt: crate::sheet::Attempt) -> Self {
        self.with_attempt(attempt)
    }

    #[deprecated(note = "renamed to `completed_runs`")]
    pub fn runs(&self) -> usize {
        self.completed_runs()
    }

    #[deprecated(note = "renamed to `run_next`")]
    pub fn run(&mut self) -> Option<crate::sheet::Outcome> {
        self.run_next()
    }

    #[deprecated(note = "renamed to `run_all`")]
    pub fn outcome(self) -> crate::sheet::Outcome {
        self.run_all()
    }
}

#[doc(hidden)]
impl crate::sheet::Measure {
    #[deprecated(note = "renamed to `max_value`")]
    pub fn limit(&self) -> u64 {
        self.max_value()
    }
}

#[doc(hidden)]
impl crate::sheet::Sheet {
    #[deprecated(note = "renamed to `from_name`")]
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }

    #[deprecated(note = "renamed to `run_count`")]
    pub const fn runs(self) -> usize {
        self.run_count()
    }

    #[deprecated(note = "renamed to `predicted_measures`")]
    pub fn asked(self) -> impl Iterator<Item = &'static crate::sheet::Measure> {
        self.predicted_measures()
    }
}

#[doc(hidden)]
impl crate::sheet::Submission {
    #[deprecated(note = "renamed to `parse`")]
    pub fn read(text: &str) -> Result<Self, crate::sheet::Mistake> {
        Self::parse(text)
    }
}

#[doc(hidden)]
impl crate::task::Task {
    #[deprecated(note = "renamed to `from_name`")]
    pub fn named(name: &str) -> Option<Self> {
        Self::from_name(name)
    }

    #[deprecated(note = "renamed to `statement`")]
    pub fn wanted(self) -> crate::lesson::Text {
        self.statement()
    }

    #[deprecated(note = "renamed to `time_limit_minutes`")]
    pub fn minutes(self) -> u64 {
        self.time_limit_minutes()
    }

    #[deprecated(note = "renamed to `database_file_name`")]
    pub fn database(self) -> Option<&'static str> {
        self.database_file_name()
    }

    #[deprecated(note = "renamed to `solution`")]
    pub fn way(self) -> Vec<String> {
        self.solution()
    }
}

#[doc(hidden)]
impl crate::task::TaskKind {
    #[deprecated(note = "renamed to `lesson_name`")]
    pub const fn lesson(self) -> &'static str {
        self.lesson_name()
    }
}

#[doc(hidden)]
impl crate::view::Cluster {
    #[deprecated(note = "renamed to `member_name`")]
    pub fn name(&self, index: usize) -> &str {
        self.member_name(index)
    }
}

#[doc(hidden)]
impl crate::view::Denied {
    #[deprecated(note = "renamed to `key_sorting_past_range_end`")]
    pub fn behind(&self) -> Option<(&str, &str)> {
        self.key_sorting_past_range_end()
    }
}

#[doc(hidden)]
impl crate::view::Health {
    #[deprecated(note = "renamed to `reachable_voter_count`")]
    pub fn reached(&self) -> usize {
        self.reachable_voter_count()
    }

    #[deprecated(note = "renamed to `quorum_size`")]
    pub fn needed(&self) -> usize {
        self.quorum_size()
    }

    #[deprecated(note = "renamed to `without_transient_details`")]
    pub fn meaning(&self) -> Self {
        self.without_transient_details()
    }
}

#[doc(hidden)]
impl crate::view::Member {
    #[deprecated(note = "renamed to `is_removed_and_down`")]
    pub fn is_gone(&self) -> bool {
        self.is_removed_and_down()
    }
}

#[doc(hidden)]
impl crate::view::Message {
    #[deprecated(note = "renamed to `carries_entry`")]
    pub fn carries(&self, argument1: (units::Index, units::Term)) -> bool {
        self.carries_entry(argument1)
    }
}

#[doc(hidden)]
impl crate::view::Waiting {
    #[deprecated(note = "renamed to `hash_into`")]
    pub fn fold(&self, hash: &mut units::StateHash) {
        self.hash_into(hash);
    }
}

#[doc(hidden)]
impl crate::view::Waterfall {
    #[deprecated(note = "renamed to `span_duration`")]
    pub fn took(&self, index: usize) -> units::Micros {
        self.span_duration(index)
    }

    #[deprecated(note = "renamed to `longest_critical_span`")]
    pub fn longest(&self) -> Option<usize> {
        self.longest_critical_span()
    }
}

#[doc(hidden)]
impl crate::view::WriteStatus {
    #[deprecated(note = "renamed to `is_undecided`")]
    pub const fn is_open(&self) -> bool {
        self.is_undecided()
    }
}
