//! The view models that only the web app uses. Unlike those in [`crate::view`], they are not
//! released API, so they can change with the pictures. The `etcdscope` library re-exports this
//! crate, so each type is `#[non_exhaustive]`.

mod console;
mod jobs;
mod marks;
mod store;

pub use crate::analysis::comparisons::has_written;
pub use console::{
    CommandOutput, Comparison, Console, ConsoleEntry, ConsoleQuery, EntryContent, EntryRequest,
    OutputRow,
};
pub use jobs::{Job, JobKind, Renewal};
pub use marks::{ClusterNews, Mark, MarkKind};
pub use store::{
    Group, GroupStep, LeaseModel, LockRequest, ModelQuery, Row, StaleRead, StoreModel,
};
