//! etcdscope is an etcd v3 cluster simulator.
//!
//! Raft, the MVCC store, leases, watches, the network and the disks are one cloneable value that
//! runs under virtual time. The same seed and inputs give the same state hash, natively and in
//! WebAssembly. This package re-exports the workspace's library crates. It also builds the web app
//! and the `etcdscope` command-line tool.
//!
//! | To do this | Start at |
//! |---|---|
//! | Run commands in a simulated cluster, inject faults and rewind time | [`session::Session`] |
//! | Drive a cluster without a shell | [`sim::World`] |
//! | Drive one etcd member | [`etcd::Server`] |
//! | Use the Raft core alone | [`raft::Raft`] |
//! | Check invariants or fuzz | [`proof`] |
//! | Analyze a real etcd snapshot | [`database`] |
//!
//! `docs/architecture.md` describes the layers, follows one `put` through the code, and lists where
//! to make a change.
//!
//! # Upgrading from commit `474a7b4b`
//!
//! A program that compiles against commit `2926b7da` or a later release keeps compiling. Between
//! `474a7b4b` and `2926b7da`, the types below gained fields or variants. Add the new fields to your
//! struct literals, `..` to your struct patterns, and a `_` arm to your matches. The table uses the
//! old names, which remain as deprecated aliases where a type was renamed.
//!
//! | Crate | Structs with new fields | Enums with new variants |
//! |---|---|---|
//! | `article` | `PlannedCommand` | |
//! | `ctl` | `Launch` | `Effect` |
//! | `database` | `KeyRow`, `Members`, `Report` | `Answer`, `Ask`, `Sort` |
//! | `etcd` | `Flags`, `api::Metrics` | `Input` |
//! | `proof` | | `Ask`, `Property` |
//! | `session` | `Entry`, `Head`, `Input`, `Lesson`, `Step` | `Expect`, `Happening`, `Objection`, `Outside`, `Wrong` |
//! | `units` | `ClientConn` | |

pub use ::{
    article, ctl, database, etcd, export, forms, gateway, gocompiler, gomachine, goprogram,
    kubernetes, paste, programs, proof, raft, redis, session, shell, sim, units,
};

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
