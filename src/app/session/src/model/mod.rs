//! The view models that only the web app uses.

mod console;
mod jobs;
mod marks;
mod store;

pub use crate::analysis::comparisons::has_written;
pub use crate::event_log::{
    Candidacy, CountdownStarts, Event, FaultEffect, Keys, LoggedWrite, Restored, Round, RoundEnd,
    Shortfall, VoteCount, VoteReason, WriteKind,
};
pub use ::shell::{FlagUse, Invocation, ParsedCommand, Program};
pub use console::{
    CommandOutput, Comparison, Console, ConsoleEntry, ConsoleQuery, EntryContent, EntryRequest,
    OutputRow,
};
pub use jobs::{EndedJob, Job, JobKind, Renewal};
pub use marks::{ClusterNews, Mark, MarkKind};
pub use store::{
    Group, GroupStep, LeaseModel, LockRequest, ModelQuery, Row, StaleRead, StoreModel,
};
