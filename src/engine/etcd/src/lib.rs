//! The etcd server of one member. It serves client requests, proposes them to Raft and applies the
//! committed entries.
//!
//! A [`Server`] does no I/O: it takes an [`Input`] and appends to a list of [`Output`]s. `State`
//! holds the replicated state. The caller supplies the current time. This crate must not depend on
//! a clock, the network, other members' internal state or the code that observes the simulation.
//!
//! # Example
//!
//! A single member elects itself and serves a put. The loop stands in for the disk.
//!
//! ```
//! use std::{collections::VecDeque, sync::Arc};
//!
//! use etcd::api::{PutRequest, Request};
//! use etcd::{CallKey, Flags, Identity, Input, Output, Server, Start, State};
//! use raft::{Configuration, Recovered};
//! use units::{Micros, NodeId};
//!
//! let (id, flags) = (NodeId(1), Flags::default());
//! let configuration = Configuration::from_voters([id]);
//! let mut server = Server::start(Start {
//!     identity: Arc::new(Identity { id, cluster: 1, name: "infra1".into(), client_urls: vec![] }),
//!     flags,
//!     now: Micros::ZERO,
//!     unix: Micros::ZERO,
//!     seed: 1,
//!     state: State::new(configuration.clone(), flags.minimum_ttl()),
//!     recovered: Recovered { configuration, ..Recovered::default() },
//! });
//!
//! let put = PutRequest { key: "hello".into(), value: "world".into(), ..PutRequest::default() };
//! let call = Input::Call(CallKey(1), Request::Put(put), String::new());
//! let mut inputs = VecDeque::from([Input::TimeOut, call]);
//! while let Some(input) = inputs.pop_front() {
//!     let mut outputs = Vec::new();
//!     server.step(Micros::ZERO, input, &mut outputs);
//!     for output in outputs {
//!         match output {
//!             Output::Write(write) if write.must_sync => inputs.push_back(Input::Synced),
//!             Output::Apply(_) => inputs.push_back(Input::ApplyNext),
//!             Output::Answer(_, result) => assert!(result.is_ok()),
//!             _ => {}
//!         }
//!     }
//! }
//! assert_eq!(server.state().store.revision(), 2);
//! ```

mod alarm;
mod apply;
pub mod auth;
mod auth_service;
pub mod backend;
mod check;
mod compactor;
mod decision;
mod downgrade;
mod flags;
mod forward;
mod ids;
pub mod lease;
mod lease_service;
mod maintenance;
mod members;
mod pages;
mod propose;
mod quirks;
mod read;
mod ready_loop;
pub mod record;
mod server;
mod state;
pub mod store;
pub mod tls;
mod trace;
mod txn;
mod waiter;
pub mod watch;
mod watch_service;

pub use ::api;
pub use compactor::AutoCompaction;
pub use decision::Decision;
pub use flags::Flags;
pub use ids::{RequestIds, added_member_id, cluster_id, member_id};
pub use lease_service::{PeerMessage, PeerRequest};
pub use members::STOP_AFTER;
pub use pages::PageKind;
pub use quirks::Quirks;
pub use read::ReadStage;
pub use server::{CallKey, Identity, Input, Output, Server, Start, StreamKey};
pub use state::{Origin, State};
pub use trace::TraceEvent;
