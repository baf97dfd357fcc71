//! A deterministic discrete-event simulation of an etcd cluster and its clients.
//!
//! `World` holds the whole simulation in one cloneable value: the clocks, network, disks, members,
//! clients and random number generator. Each step takes the earliest event from the event queue and
//! handles it. `Config` describes the cluster, `Fault` is an injected failure, and `Notice`
//! delivers responses and timers to client jobs.
//!
//! This crate must not depend on anything that drives or displays the simulation, such as etcdctl
//! commands, sessions or the web app.
//!
//! # Example
//!
//! A three-member cluster elects a leader, and then a client puts a key.
//!
//! ```
//! use etcd::api::{PutRequest, Request};
//! use sim::{Config, Notice, Owner, World};
//! use units::Micros;
//!
//! let mut world = World::new(Config::tutorial());
//! world.advance_to(Micros::from_secs(4));
//!
//! let put = PutRequest { key: "hello".into(), value: "world".into(), ..PutRequest::default() };
//! let endpoints = vec!["127.0.0.1:2379".to_owned()];
//! world.call((Owner(1), 1), endpoints, Request::Put(put), Micros::from_secs(5));
//! world.advance_to(Micros::from_secs(9));
//!
//! let mut notices = world.take_notices().into_iter();
//! assert!(notices.any(|notice| matches!(notice, Notice::Response { result: Ok(_), .. })));
//! ```

mod acknowledged;
mod backoff;
mod client;
mod client_conn;
mod client_messages;
mod clock;
mod compactor;
mod config;
mod cut_off;
mod disk;
mod dropped_entries;
mod election;
mod endpoints;
mod event_queue;
mod exit;
mod external_calls;
pub mod facts;
mod failover;
mod fault;
mod force_new_cluster;
mod full_disk;
mod hash;
mod inspect;
mod keepalive;
mod lessor;
mod machine;
mod members;
mod message_fault;
mod network;
mod node;
mod output;
pub mod paper;
mod planned_crash;
mod protocol_event;
mod redis_processes;
mod require_leader;
mod reseed;
mod restore;
mod shutdown;
mod slow_disk;
mod stall;
mod startup;
mod stream;
mod switch_release;
mod trail;
mod unread;
mod watch_history;
mod world;

pub use acknowledged::{Acknowledged, RedisServerView, TRACKED_REDIS_KEYS};
pub use client::{Notice, Owner};
pub use client_conn::Caller;
pub use client_messages::{ClientPacket, ClientPayload};
pub use clock::{Clock, DRIFT_RANGE, SKEW_MAX};
pub use config::{Config, Delay, Delays, MEMBERS_MAX, MemberConfig, normalized_host_port};
pub use disk::Disk;
pub use dropped_entries::{DroppedLogEntry, Overwrite};
pub use event_queue::Happened;
pub use exit::Exit;
pub use failover::MemberFailure;
pub use fault::{DELAY_MAX, Fault, FaultError, LinkFault, MachineFault, ProcessFault};
pub use inspect::{MemberSchedule, PendingCallInfo};
pub use members::MACHINES_MAX;
pub use message_fault::PacketAction;
pub use network::{DirectedLink, Packet, Payload};
pub use node::{Limits, MembershipState, Node, Power};
pub use planned_crash::CrashStep;
pub use protocol_event::{ProtocolEvent, ProtocolEventKind};
pub use restore::BootRefusal;
pub use stream::OpenStreamInfo;
pub use trail::{Decision, DecisionId, DecisionRecord, Trail};
pub use unread::UnreadMessage;
pub use watch_history::{ClientWatcher, ReceivedWatchMessage, WatchMessageKind, WatchTotals};
pub use world::World;
