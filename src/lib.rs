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
//! to make a change. The API is not stable.

pub use ::{
    article, ctl, database, etcd, export, forms, gateway, gocompiler, gomachine, goprogram,
    kubernetes, paste, programs, proof, raft, redis, session, shell, sim, units,
};

#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
