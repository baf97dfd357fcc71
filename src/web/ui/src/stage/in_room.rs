//! What a room reads in a member's shape: what it is, its name, its term.

use yew::prelude::*;

use super::node::{Node, role};
use crate::geometry::text::{sans, shorten};
use raft::Role;
use session::view::Power;

/// Size of a name, as in `style/lecture.css`.
const NAME: f64 = 12.0;

/// Letters of a name that have room above another.
const VOTE: usize = 7;

/// What a member is, where its plain shape doesn't say it: who asks for votes has so many of them,
/// who gave one shows whom.
fn what(node: &Node) -> Option<String> {
    let member = &node.member;
    match (member.power, member.role) {
        (Power::Up, Role::Follower) if !member.learner => vote(node),
        _ => votes(node).or_else(|| Some(role(member, node.words).to_owned())),
    }
}

/// How many votes it has of those that it needs, if it asks for some.
pub fn votes(node: &Node) -> Option<String> {
    let member = &node.member;
    let asks = matches!(member.role, Role::Candidate | Role::PreCandidate);
    let asks = asks && member.power == Power::Up;
    asks.then(|| format!("{}/{}", member.votes.len(), node.needed))
}

/// Whom a follower gave its vote.
pub fn vote(node: &Node) -> Option<String> {
    let follows = (node.member.power, node.member.role) == (Power::Up, Role::Follower);
    let name = node.vote.as_ref().filter(|_| follows)?;
    Some(format!("→ {}", shorten(name, VOTE)))
}

pub fn texts(node: &Node) -> Html {
    let member = &node.member;
    // The room is a small positive number.
    let letters = (2.0 * node.layout.radius / sans("n", NAME)) as usize;
    html! {
        <g class="in-room">
            if let Some(what) = what(node) {
                <text class="member-log" y="-10">{ what }</text>
            }
            <text class="member-name" y="4">{ shorten(&member.name, letters) }</text>
            <text class="member-index" y="19">{ member.term.to_string() }</text>
        </g>
    }
}
