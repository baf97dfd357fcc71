//! Proof: what shows that the cluster is right, from outside.
//!
//! Recorded cases compare with etcd; a judge looks at random worlds after every event. This room is
//! pure: files, printing and clocks belong to `cli` and `ui`.

pub mod bench;
pub mod clients;
pub mod faithful;
#[cfg(test)]
mod figures;
pub mod judges;
pub mod lessons;
pub mod linear;
pub mod recorded;
pub mod scenarios;
pub mod script;
pub mod search;
pub mod sessions;
pub mod timed;
pub mod trial;
pub mod visits;

use units::Release;

/// Random worlds take turns with the releases.
fn release_of(seed: u64) -> Release {
    Release::ALL[usize::from(seed.is_multiple_of(2))]
}
