//! etcd's client API as values: requests, responses, stream messages and errors.
//!
//! `proto` describes etcd's gRPC interface once, in the field's own language. From that, `build`
//! makes a structure for each message, the tables of [`schema`], and what each call is ([`Rpc`]).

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
    /// Whether it is a range.
    pub const fn reads(&self) -> bool {
        matches!(self.request, Some(request_op::Request::Range(_)))
    }
}

impl TxnRequest {
    /// Whether all operations of both branches are ranges; then it needs no entry in the log.
    pub fn reads_only(&self) -> bool {
        self.success
            .iter()
            .chain(&self.failure)
            .all(RequestOp::reads)
    }
}

impl AlarmType {
    /// Its name in etcd's messages.
    #[must_use]
    pub fn name(self) -> &'static str {
        schema::ALARM_TYPE.values[self as usize]
    }
}

impl AlarmMember {
    /// As Go prints it: without fields that are zero, and with a blank after each, which its newer
    /// library trims off the end.
    pub fn to_text(&self, trims: bool) -> String {
        let mut text = String::new();
        if self.member_id != 0 {
            text.push_str(&format!("memberID:{} ", self.member_id));
        }
        if self.alarm != 0 {
            text.push_str(&format!("alarm:{} ", self.alarm().name()));
        }
        if trims {
            text.truncate(text.trim_end().len());
        }
        text
    }
}
