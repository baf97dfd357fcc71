//! The world: clock, network, disks, members, clients and chance, all of it one value.
//!
//! It takes the earliest event from an agenda and lets its owner handle it. It must not know who
//! watches: no words of etcdctl, no visit, no page.

mod acknowledged;
mod agenda;
mod client;
mod client_conn;
mod client_messages;
mod clock;
mod config;
mod cut_off;
mod departure;
mod disk;
mod dropped;
mod election;
mod exit;
mod fault;
mod forced;
mod hash;
mod heard;
mod lessor;
mod look;
mod machine;
mod members;
mod message_fault;
mod network;
mod node;
mod output;
pub mod paper;
mod reach;
mod recast;
mod redis_processes;
mod restored;
mod silence;
mod stop;
mod stream;
mod trail;
mod trip;
mod world;

pub use acknowledged::{Acknowledged, Seat};
pub use agenda::Happened;
pub use client::{Notice, Owner};
pub use client_conn::Caller;
pub use client_messages::{ClientPacket, ClientPayload};
pub use clock::{Clock, DRIFT_RANGE, SKEW_MAX};
pub use config::{Config, Delay, Delays, MEMBERS_MAX, MemberConfig, address};
pub use departure::{Departed, Departure};
pub use disk::Disk;
pub use dropped::{Dropped, Overwrite};
pub use exit::Exit;
pub use fault::{DELAY_MAX, Fault, FaultRefusal, LinkFault, MachineFault, ProcessFault};
pub use heard::{Brought, Got, Heard, Watching};
pub use look::{CallPlace, Planned};
pub use members::PLACES_MAX;
pub use message_fault::Handling;
pub use network::{Direction, Packet, Payload};
pub use node::{Limits, Node, Power, Standing};
pub use restored::BootRefusal;
pub use stream::StreamPlace;
pub use trail::{Decision, DecisionRecord, Trail};
pub use trip::{Trip, TripKind};
pub use world::World;
