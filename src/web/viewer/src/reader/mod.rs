//! The worker's end: reads the files where they lie, and answers.

mod open;
mod serve;
mod source;
mod unpack;
mod walk;

pub(crate) use serve::serve;
