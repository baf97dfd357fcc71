//! A published text about etcd, held against etcd.
//!
//! In comes a text as it is published, or about to be. [`Article`] has its blocks and the commands
//! in them, [`Doctor`] runs these in order in a world of their own, a slice at a time, and a
//! [`Verdict`] says of each whether etcd prints what the text says. What belongs to the author's
//! cluster alone, such as ids or a constant number of earlier revisions, is no difference. This
//! room must not know files, nor how its findings are shown.

mod carry;
mod comments;
mod compare;
mod doctor;
mod foreign;
mod given;
mod marks;
mod others;
mod overlooked;
mod plan;
mod text;
mod verdict;

pub use carry::Carried;
pub use comments::CommentStyle;
pub use compare::{Own, Part};
pub use doctor::{Doctor, FILE};
pub use given::Given;
pub use plan::{Article, Item, PlannedCommand, Shown, What};
pub use text::{Block, BlockKind, Row};
pub use verdict::{Summary, Typed, Verdict, Why};
