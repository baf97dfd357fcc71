//! Jumps to the next commit, election, lease expiry: in the past to the recorded one, at the end
//! time runs ahead to it.

use yew::prelude::*;

use crate::{
    host::{Goal, Host, Session},
    i18n::Words,
    icon::{Glyph, icon},
};
use session::{
    Seek,
    view::{Cluster, HeapNode, Landmark},
};
use units::Micros;

/// A jump gives up after so much virtual time.
const JUMP_MAX: Micros = Micros::from_secs(60);
/// After a lease ran out: the leader's look every 500 ms, a proposal, an election at worst.
const AFTER_EXPIRY: Micros = Micros::from_secs(5);

/// What the jumps look at, read once for all of them.
struct Ahead<'a> {
    host: &'a Host,
    cluster: &'a Cluster,
    past: bool,
    /// Whether the leader has its quorum.
    quorum: bool,
    /// The lease that runs out first, while time can run ahead to it.
    first: Option<HeapNode>,
}

/// What time can run ahead to, and for how long at most; none if nothing of the kind is coming.
fn goal(ahead: &Ahead<'_>, which: Landmark) -> Option<(Goal, Micros)> {
    let span = |node: HeapNode| node.expires.since(ahead.cluster.now) + AFTER_EXPIRY;
    match which {
        Landmark::Commit => {
            let busy = ahead.host.read(Session::busy).then_some(JUMP_MAX);
            let span = busy.or_else(|| ahead.first.map(span))?;
            let commits = ahead.cluster.members.iter().map(|member| member.commit);
            Some((Goal::Commit(commits.max()?), span))
        }
        Landmark::Election => {
            let goal = ahead.host.next_election()?;
            Some((goal, JUMP_MAX))
        }
        Landmark::Expiry => {
            let first = ahead.first?;
            Some((Goal::Gone(first.lease), span(first)))
        }
        Landmark::Fault | Landmark::Command => None,
    }
}

/// One button.
fn jump(ahead: &Ahead<'_>, words: &'static Words, which: Landmark) -> Html {
    let words = &words.bar;
    let (short, name, why, key, glyph) = match which {
        Landmark::Commit => (
            words.commit,
            words.next_commit,
            words.no_commit,
            "C",
            Glyph::Check,
        ),
        Landmark::Election => (
            words.election,
            words.next_election,
            if ahead.quorum {
                words.no_election
            } else {
                words.no_quorum
            },
            "E",
            Glyph::Diamond,
        ),
        Landmark::Expiry | Landmark::Fault | Landmark::Command => (
            words.expiry,
            words.next_expiry,
            words.no_expiry,
            "L",
            Glyph::Clock,
        ),
    };
    let past = ahead.past;
    let goal = if past { None } else { goal(ahead, which) };
    let nothing = !past && goal.is_none();
    let title = match &goal {
        Some((Goal::Vote, _)) => words.before_vote,
        Some((Goal::Leader, _)) => words.after_vote,
        None if nothing => why,
        _ => name,
    };
    let coming = matches!(goal, Some((Goal::Vote | Goal::Leader, _)));
    let host = ahead.host.clone();
    let onclick = Callback::from(move |_: MouseEvent| match goal.clone() {
        Some((goal, span)) => host.jump(goal, span),
        None if past => host.seek(Seek::Landmark {
            which,
            forward: true,
        }),
        None => {}
    });
    html! {
        // The title names it, unless it tells more.
        <button type="button" class="button" aria-label={(title != name).then_some(name)}
            aria-keyshortcuts={key} {title} aria-disabled={nothing.to_string()}
            data-coming={coming.then_some("true")} {onclick}>
            { icon(glyph) }<span aria-hidden="true">{ short }</span>
        </button>
    }
}

/// The group.
pub(super) fn jumps(host: &Host, cluster: &Cluster, words: &'static Words) -> Html {
    let past = host.read(Session::past);
    let first = || host.read(Session::leases).next_expiry();
    let ahead = Ahead {
        host,
        cluster,
        past,
        quorum: host.read(Session::health).quorum,
        first: if past { None } else { first() },
    };
    let all = [Landmark::Commit, Landmark::Election, Landmark::Expiry];
    html! {
        <div class="group jumps" role="group" aria-label={words.bar.jump}>
            { for all.into_iter().map(|landmark| jump(&ahead, words, landmark)) }
        </div>
    }
}
