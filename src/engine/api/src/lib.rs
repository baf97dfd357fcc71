//! etcd's client API as plain values: requests (`Request`), responses (`Response`), stream messages
//! and errors (`Error`).
//!
//! The `.proto` files in `proto` define etcd's gRPC interface. The build script generates a struct
//! for each message, the tables in [`schema`], and the list of RPCs ([`Rpc`]) from them. This crate
//! must not depend on the server or the simulator.

mod calls;
mod durations;
mod error;
pub mod schema;
#[cfg(test)]
mod tests;
mod urls;

pub use calls::*;
pub use durations::Durations;
pub use error::{Code, Error};
pub use urls::check_urls;

use bytes::Bytes;

include!(concat!(env!("OUT_DIR"), "/structures.rs"));

impl RequestOp {
    /// Returns whether this operation is a range read.
    pub const fn is_range(&self) -> bool {
        matches!(self.request, Some(request_op::Request::Range(_)))
    }
}

impl TxnRequest {
    /// Returns whether both branches contain only range reads. Such a transaction needs no Raft log
    /// entry.
    pub fn is_read_only(&self) -> bool {
        self.success
            .iter()
            .chain(&self.failure)
            .all(RequestOp::is_range)
    }
}

impl AlarmType {
    /// Returns the alarm type's protobuf name, such as `NOSPACE`.
    #[must_use]
    pub fn name(self) -> &'static str {
        schema::ALARM_TYPE.values[self as usize]
    }
}

impl AlarmMember {
    /// Formats the alarm in protobuf text format, as Go does: zero fields are omitted and each
    /// field is followed by a space. Set `trim_end` to drop the final space, as newer Go libraries
    /// do.
    pub fn to_text(&self, trim_end: bool) -> String {
        let mut text = String::new();
        if self.member_id != 0 {
            text.push_str(&format!("memberID:{} ", self.member_id));
        }
        if self.alarm != 0 {
            text.push_str(&format!("alarm:{} ", self.alarm().name()));
        }
        if trim_end {
            text.truncate(text.trim_end().len());
        }
        text
    }
}
