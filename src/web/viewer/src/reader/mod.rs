//! The web worker half of the viewer, which reads files in place and answers queries about them.

mod open;
mod scan;
mod serve;
mod source;
mod stream;
mod unpack;

pub(crate) use serve::serve_requests;
