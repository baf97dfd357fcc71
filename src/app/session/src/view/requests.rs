//! View models that show a command's requests in several representations, such as etcdctl, Go and
//! gRPC. See [`super`].

pub use forms::{FieldRow, FormResult, RequestForms, Segment, SegmentedForms, Unrepresentable};

use super::WriteOutcome;
use units::Index;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestDetail {
    /// The key that identifies this request when its explanation is requested.
    pub key: RequestKey,
    pub forms: RequestForms,
    /// The request's representations in `forms` (etcdctl, Go, gRPC and so on), each split into
    /// segments that correspond to the fields of the request message.
    pub pieces: SegmentedForms,
    /// A description of how the request's `clientv3.Op` was built: first its initial fields, then
    /// each option (such as `WithPrefix`) with the field that the option sets.
    pub op: Vec<(String, String)>,
    /// The fields of the key-value pair that a put stored. Empty for other requests.
    pub stored: Vec<FieldRow>,
    /// The fields of the response. Empty if the response is pending, is an error, or has been
    /// discarded.
    pub rows: Vec<FieldRow>,
    /// etcd's error message if the request failed.
    pub refused: Option<String>,
    /// The outcome of the write, if the client received no response to it.
    pub fate: Option<WriteOutcome>,
}

/// Identifies the request that an explanation follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKey {
    /// A call made by a command: the ID of the command's run, and the call's number within that
    /// run.
    Call(u64, u32),
    /// A watch event: the run ID and call number of the watch, and the event's revision.
    Event(u64, u32, u64),
    /// A request that is known only from the Raft log, identified by its entry's index.
    Entry(Index),
}
