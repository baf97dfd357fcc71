//! A model of Redis replication: `redis-server`, `redis-sentinel`, and the input and output formats
//! of `redis-cli`.
//!
//! It exists for comparison with etcd: the same script writes to both systems, and a fault shows
//! which one retains its acknowledged writes. The crate performs no I/O and must not depend on a
//! network, a clock or any project crate other than `units`. [`DIFFERENCES`] lists where it differs
//! from real Redis.
//!
//! A [`Process`] is a [`Server`] or a [`Sentinel`]. It handles one input at a time and appends to a
//! list of outputs. The caller must:
//!
//! 1. Pass [`Input::Timer`] when [`Process::next_timer`] is reached, and other inputs as they
//!    arrive.
//! 2. Execute the outputs in order. Messages between two processes may be lost, but must not be
//!    reordered.
//! 3. Notify all other processes when one ends, because its connections end too. Its replacement
//!    starts from the same [`Disk`].

pub mod cli;
mod commands;
mod data;
mod differences;
mod disk;
mod message;
mod process;
mod reply;
mod sentinel;
mod server;
mod settings;

pub use commands::{CommandArgs, WrittenKeys, written_keys};
pub use data::{Data, Entry, HashValue, ListValue, Score, UnixMs, Value};
pub use differences::{DIFFERENCES, Difference};
pub use disk::{AppendOnlyFile, Disk, Snapshot, Write};
pub use message::{Address, Hello, Id, Message, ServerInfo};
pub use process::{ClientKey, Input, Output, Process, Start};
pub use reply::{RedisError, Reply};
pub use sentinel::{FailoverStage, Sentinel, SentinelConfig};
pub use server::{ReplicationLinkState, Server};
pub use settings::{Fsync, Settings};
