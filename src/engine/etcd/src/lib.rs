//! One member's server: what Raft agrees on, and what clients are told.
//!
//! It is told the time and never asks for it; it must not know other members' insides, the network
//! or who watches. A [`Server`] takes an [`Input`] and adds to a list of [`Output`]s.

mod alarm;
mod apply;
pub mod auth;
mod auth_service;
pub mod backend;
mod check;
mod decision;
mod downgrade;
mod flags;
mod ids;
pub mod lease;
mod lease_service;
mod maintenance;
mod manner;
mod members;
mod pages;
mod propose;
mod read;
pub mod record;
mod serve;
mod server;
mod state;
pub mod store;
pub mod tls;
mod trace;
mod txn;
mod waiter;
pub mod watch;
mod watch_service;

/// What clients ask and are told; the only part of this room that `ctl` may name.
pub use ::api;
pub use decision::Decision;
pub use flags::Flags;
pub use ids::{RequestIds, added_member_id, cluster_id, member_id};
pub use lease_service::{PeerMessage, PeerRequest};
pub use manner::Manner;
pub use members::STOP_AFTER;
pub use pages::PageKind;
pub use read::ReadStage;
pub use server::{CallKey, Identity, Input, Output, Server, Start, StreamKey};
pub use state::{Origin, State};
pub use trace::TraceEvent;
