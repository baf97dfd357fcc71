//! What *Messages* adds to the cluster picture: every Raft message, each member's timer, and a legend.

pub mod animation;
pub mod in_flight;
pub mod legend;
mod legend_marks;
pub mod message;
pub mod ring;
