//! What clients asked and were told, for whoever judges it. Plain values; see [`super`].

use etcd::api::{Error, Request, Response};
use units::Micros;

/// What clients did lately.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Operations {
    /// In the order in which they were asked.
    pub all: Vec<Operation>,
    /// Whether nothing older was forgotten.
    pub whole: bool,
}

/// One request and its answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Operation {
    /// The shell that asked; empty where nobody remembers.
    pub shell: String,
    /// Its command, in that shell's transcript.
    pub line: u64,
    pub request: Request,
    /// The same as etcdctl is asked.
    pub text: String,
    /// What it was told. Of a long answer not all keys are kept.
    pub answer: Option<Result<Response, Error>>,
    /// Whether the answer is kept as it came.
    pub entire: bool,
    pub asked: Micros,
    pub answered: Option<Micros>,
}
