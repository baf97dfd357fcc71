//! Runs the commands of an article about etcd in a simulated cluster, and checks their output.
//!
//! The input is a blog post or documentation page in Markdown, HTML or plain text. [`Article`]
//! holds its blocks and the commands in them. [`ArticleChecker`] runs those commands in order in a
//! fresh simulation, in bounded increments, and gives each a [`Verdict`]: whether etcd prints what
//! the article shows. Values specific to the author's cluster, such as IDs or a constant revision
//! offset, don't count as differences.
//!
//! The checker, the terminal's paste and embedded code blocks all run commands through one
//! [`Runner`], which asks an [`Adapter`] to rewrite each command for the simulated cluster.
//!
//! This crate must not access the host's file system or depend on how its results are displayed.

mod access;
mod adapter;
mod application;
mod checker;
mod comments;
mod compare;
mod contradictions;
mod dependencies;
mod directives;
mod doubts;
mod evaluate;
mod go_blocks;
mod inline_commands;
mod key_changes;
mod linger;
mod options;
mod other_terminal;
mod outages;
mod output_block;
mod output_forms;
mod output_markers;
mod overlooked;
mod page;
mod passwords;
mod pause;
mod plan;
mod preconditions;
mod requirements;
mod runner;
mod text;
mod trials;
mod uncertain_keys;
mod unchecked_blocks;
mod usage_lines;
mod v2_api;
mod verdict;

pub use adapter::{Adapter, Preview, Proposal, Substitution};
pub use checker::{ARTICLE_FILE, ArticleChecker};
pub use comments::CommentStyle;
pub use compare::{ClusterValueKind, Difference};
pub use inline_commands::InlineCommand;
pub use page::{Attributes, BlockOutline, redirect_job};
pub use plan::{Article, BlockSpan, OutputPlacement, PlannedCommand, SpanKind};
pub use preconditions::PreexistingKey;
pub use runner::{Mode, Outcome, Runner, RunnerRequest};
pub use text::{Block, BlockKind, Row};
pub use unchecked_blocks::UncheckedReason;
pub use verdict::{Advice, CannotRunReason, SkipReason, Summary, Verdict};
