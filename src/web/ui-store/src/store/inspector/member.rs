//! The inspector's details of a member.

use raft::Role;
use yew::prelude::*;

use super::{Context, Details};
use crate::i18n::StoreStrings as _;
use session::view::Power;

pub(super) fn details(context: &Context<'_>, index: usize) -> Details {
    let (cluster, strings) = (context.session.cluster(), &context.words.labels);
    let body = cluster.members.get(index).map(|member| {
        let role = match (member.power, member.role) {
            (Power::Down, _) => strings.down,
            (Power::Frozen, _) => strings.frozen,
            (_, Role::Leader) => strings.leader,
            (_, Role::Candidate) => strings.candidate,
            _ if member.learner => strings.learner,
            _ => strings.follower,
        };
        let values = [role.to_owned(), member.client.clone(), member.term.0.to_string(), member.revision.to_string(), member.last_index.0.to_string()];
        let facts = context.words.inspector().member_facts.into_iter().zip(values);
        html! { <dl>{ for facts.map(|(label, value)| html! { <div><dt>{ label }</dt><dd>{ value }</dd></div> }) }</dl> }
    });
    Details {
        name: cluster.member_name(index).to_owned(),
        label: None,
        body: body.unwrap_or_default(),
    }
}
