//! The simulated terminals: shells, their transcripts, and the lifecycle of a command.

pub(crate) mod all_members;
pub(crate) mod background;
pub(crate) mod command_end;
pub(crate) mod command_output;
pub(crate) mod command_runner;
pub(crate) mod elect;
pub(crate) mod etcd_start;
pub(crate) mod exec;
pub(crate) mod go_endpoints;
mod go_fragments;
pub(crate) mod hints;
pub(crate) mod line_budget;
pub(crate) mod notices;
pub(crate) mod precheck;
pub(crate) mod printing;
pub(crate) mod script_context;
pub(crate) mod shell;
pub(crate) mod shell_copy;
pub(crate) mod shell_kinds;
pub(crate) mod transcript;
