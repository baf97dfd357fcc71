//! A model of Redis' replication: one `redis-server`, one `redis-sentinel`, and `redis-cli`'s text.
//!
//! It is here to stand beside etcd: the same script writes to both, and a fault shows which of them
//! keeps what it acknowledged. It must not know the network, the clock or other rooms. What it
//! leaves out or does otherwise stands in [`DIFFERENCES`].
//!
//! A [`Process`] is a [`Server`] or a [`Sentinel`]; it takes one input at a time and adds to a list
//! of outputs:
//!
//! 1. Give [`Input::Timer`] when [`Process::next_timer`] is reached, and everything else when it
//!    arrives.
//! 2. Do the outputs in their order. A message of one pair of processes stays behind the one before
//!    it, or gets lost.
//! 3. When a process ends, tell every other one that it is gone: its connections end too. The next
//!    process starts from its [`Disk`].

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

pub use commands::{Touched, Words, touched};
pub use data::{Data, Entry, Fields, Items, Score, UnixMs, Value};
pub use differences::{DIFFERENCES, Difference};
pub use disk::{Disk, Log, Snapshot, Write};
pub use message::{Address, Hello, Id, Message, ServerInfo};
pub use process::{ClientKey, Input, Output, Process, Start};
pub use reply::{Refusal, Reply};
pub use sentinel::{FailoverStage, Sentinel, Watch};
pub use server::{Link, Server};
pub use settings::{Fsync, Settings};
