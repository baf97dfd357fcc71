//! Explains every entry of random sessions, and checks each row against a separate record.

use explanation::{Arrow, Row, Subject};
use raft::{Body, Role};
use session::view::RequestKey;
use sim::{Owner, Power};

use super::{network::Network, *};
use crate::tier::by_tier;

const COMMANDS: [&str; 14] = [
    "put a 1",
    "put b 2 --endpoints=127.0.0.1:22379 --command-timeout=1s",
    "put c 3 --endpoints=127.0.0.1:2379 & put d 4 --endpoints=127.0.0.1:32379",
    "get a",
    "get a --endpoints=127.0.0.1:32379 --command-timeout=1s & get b --endpoints=127.0.0.1:32379",
    "get a --consistency=s --endpoints=127.0.0.1:2379",
    "del a",
    "watch a --prefix",
    "lease grant 3; put a 5 --lease=$LEASE",
    "lease grant 2; timeout 3 etcdctl lease keep-alive $LEASE --endpoints=127.0.0.1:22379",
    "printf 'value(\"a\") = \"1\"\\n\\nput a 2\\n\\n\\n' | etcdctl txn",
    "lock m -- sleep 1",
    "curl -s 127.0.0.1:2379/v3/kv/put -d '{\"key\":\"YQ==\",\"value\":\"Ng==\"}'",
    "put e 1 --lease=1234",
];

const FAULTS: [&str; 11] = [
    "sim kill infra#",
    "sim restart infra#",
    "sim restart infra#",
    "sim isolate infra#",
    "sim heal",
    "sim heal",
    "sim freeze infra#",
    "sim thaw infra#",
    "sim cut infra1 infra#",
    "sim elect infra#",
    "sim loss 1 2 20%",
];

fn random_session(seed: u64) -> (Session, Network) {
    let mut network = Network::default();
    let mut rng = Rng::new(seed);
    let mut pick = |count: usize| usize::try_from(rng.below(count as u64)).expect("it is small");
    let members = [3, 3, 5][pick(3)];
    let (release, cuts) = (["3.7", "3.5"][pick(2)], ["stall", "drop"][pick(2)]);
    let mut session = cluster(&format!(
        "seed={seed} members={members} release={release} cuts={cuts}"
    ));
    // The record has to begin before any heartbeat that an explanation can show.
    network.enter(&mut session, "true", 300);
    for _ in 0..22 {
        let line = match pick(5) {
            0 | 1 => FAULTS[pick(FAULTS.len())].replace('#', &(1 + pick(members)).to_string()),
            _ => COMMANDS[pick(COMMANDS.len())].to_owned(),
        };
        network.enter(
            &mut session,
            &line,
            [0, 1, 4, 12, 300, 1_500, 3_000][pick(7)],
        );
    }
    (session, network)
}

/// Checks one explanation against the session's end and its separate record.
struct Check<'a> {
    session: &'a Session,
    network: &'a Network,
    subject: &'a Subject,
}

impl Check<'_> {
    /// Returns whether the request with this ID is the one that the subject is about.
    fn is_own_request(&self, request: u64) -> bool {
        let (Some(trail), Subject::Request { request, .. }) =
            (self.session.world().trail(request), self.subject)
        else {
            return false;
        };
        match request.key {
            RequestKey::Call(run, call) => (trail.owner, trail.call) == (Owner(run), call),
            RequestKey::Event(_, _, revision) => trail.revision == Some(revision),
            RequestKey::Entry(index) => trail.entry.is_some_and(|entry| entry.1 == index),
        }
    }

    fn check_client_arrow(&self, arrow: &Arrow) -> Result<(), &'static str> {
        let message = match (arrow.from, arrow.to) {
            (Lane::Client(run), Lane::Member(_)) => (run, true),
            (Lane::Member(_), Lane::Client(run)) => (run, false),
            _ => return Err("an arrow between members has no packet"),
        };
        // The end of a stream is seen only when it arrives.
        let mut later = self
            .network
            .client_messages
            .range((message.0, arrow.sent, false)..);
        let is_seen = later.any(|seen| {
            (seen.0, seen.2) == message && seen.1.since(arrow.sent) < Micros::from_ms(100)
        });
        (is_seen || arrow.fate != Fate::Delivered)
            .then_some(())
            .ok_or("the client had no such message")
    }

    fn check_arrow(&self, row: &Row, arrow: &Arrow) -> Result<(), &'static str> {
        let Some(id) = arrow.packet else {
            return self.check_client_arrow(arrow);
        };
        let seen = self
            .network
            .packets
            .get(&id)
            .ok_or("there was no such packet")?;
        let packet = &seen.packet;
        if (arrow.from, arrow.to, arrow.sent)
            != (
                Lane::Member(packet.from),
                Lane::Member(packet.to),
                packet.sent,
            )
        {
            return Err("the packet had other ends or another time");
        }
        let has_fate = match arrow.fate {
            Fate::Delivered => !seen.was_lost && !seen.was_stalled,
            Fate::Late => !seen.was_lost && seen.was_stalled,
            Fate::Refused | Fate::Ignored => !seen.was_lost,
            Fate::Outdated => {
                let newest = self
                    .session
                    .world()
                    .nodes()
                    .map(|node| node.disk().hard_state().term)
                    .max();
                !seen.was_lost && seen.bodies().iter().any(|(term, _)| Some(*term) < newest)
            }
            // A closed connection discards its stalled packets without a trace.
            Fate::Lost => seen.was_lost || seen.last_seen.1,
            Fate::Stalled => seen.was_stalled,
            Fate::Pending => {
                let to_frozen = || {
                    self.network
                        .members_at(packet.arrives)
                        .any(|members| members[packet.to].0 == Power::Frozen)
                };
                packet.arrives > row.at || to_frozen()
            }
        };
        let own = || {
            seen.requests()
                .into_iter()
                .filter(|(request, _)| self.is_own_request(*request))
        };
        let has_body = |is_wanted: &dyn Fn(u64, &Body) -> bool| {
            seen.bodies()
                .iter()
                .any(|(term, body)| is_wanted(term.0, body))
        };
        let belongs = match &row.step {
            Step::Forwarded(..) if arrow.name == "HTTP" => true,
            Step::Forwarded(..) | Step::SentCopy(..) => own().next().is_some(),
            Step::Appended(_, index, term, _) => {
                own().any(|(_, entry)| entry == Some((*term, *index)))
            }
            Step::Campaigned(_, term, _) | Step::TimedOutAndCampaigned(_, term) => {
                has_body(&|own, body| own == *term && matches!(body, Body::Vote { pre: false, .. }))
            }
            Step::Voted(_, pre, ..) => has_body(&|_, body| {
                *body
                    == Body::VoteAnswer {
                        pre: *pre,
                        reject: false,
                    }
            }),
            Step::RefusedLog(..) | Step::RefusedVoted(..) => {
                has_body(&|_, body| matches!(body, Body::VoteAnswer { reject: true, .. }))
            }
            Step::SentNewerTerm(_, term) => has_body(&|own, _| own == *term),
            Step::ToldReadIndex(_, _, told) => has_body(
                &|_, body| matches!(body, Body::ReadIndexAnswer { index, .. } if index.0 == *told),
            ),
            _ => true,
        };
        match (seen.names().contains(&arrow.name), has_fate, belongs) {
            (false, ..) => Err("the packet had no such message"),
            (_, false, _) => Err("the packet had another fate"),
            (.., false) => Err("the packet does not belong to this step"),
            _ => Ok(()),
        }
    }

    fn check_row(&self, row: &Row) -> Result<(), &'static str> {
        for (member, state) in row.members.iter().enumerate() {
            let claimed = (state.power, state.role.map(|role| (role, state.term)));
            if !self
                .network
                .members_at(row.at)
                .any(|members| members.get(member) == Some(&claimed))
            {
                return Err("a lane has the wrong state");
            }
            let is_actor = row.actors.contains(&Lane::Member(member));
            if is_actor && state.power != Power::Up {
                return Err("a member acts while it is not running");
            }
            let is_true = match row.step {
                Step::Elected(_, term, ..) | Step::Appended(_, _, term, _) => {
                    state.term.0 == term && state.role == Some(Role::Leader)
                }
                Step::Committed(_, _, confirmed, voters) => 2 * confirmed > voters,
                _ => true,
            };
            if is_actor && !is_true {
                return Err("a step has the wrong term or count");
            }
        }
        let trail = || {
            self.session
                .world()
                .trails()
                .filter(|trail| self.is_own_request(trail.request))
        };
        let is_true = match row.step {
            Step::MadeRevision(_, revision) => {
                trail().any(|trail| trail.revision == Some(revision))
            }
            Step::Committed(_, index, ..)
            | Step::CommittedOlder(_, index, _)
            | Step::CommittedWithOwn(_, index, _) => {
                trail().any(|trail| trail.entry.is_none_or(|entry| entry.1.0 == index))
            }
            Step::CommittedAnother(..) => trail().any(|trail| trail.applied.is_none()),
            Step::RestartedCountdown(_, ttl, grace, left) => ttl.0 + grace.0 == left.0,
            _ => true,
        };
        is_true.then_some(()).ok_or("a step has a wrong number")?;
        row.arrows
            .iter()
            .try_for_each(|arrow| self.check_arrow(row, arrow))
    }

    fn check(&self, explanation: &Explanation) -> Result<(), String> {
        for row in &explanation.rows {
            self.check_row(row)
                .map_err(|error| format!("{error}: {row:?}"))?;
        }
        let time_of = |is_wanted: fn(&Step) -> Option<Micros>| {
            explanation
                .rows
                .iter()
                .rev()
                .find_map(|row| Some((row.at, is_wanted(&row.step)?)))
        };
        let deadline = time_of(|step| match step {
            Step::Granted(_, span)
            | Step::LastRenewal(_, span)
            | Step::RestartedCountdown(.., span) => Some(span.0),
            _ => None,
        });
        let found = time_of(|step| match step {
            Step::FoundExpired(_, overdue) => Some(overdue.0),
            _ => None,
        });
        match (deadline, found) {
            (Some((set, left)), Some((at, overdue))) if set + left + overdue != at => {
                Err("the countdown does not add up".to_owned())
            }
            _ if explanation.answer == Answer::Unknown => Err("the cause is unknown".to_owned()),
            _ => Ok(()),
        }
    }
}

#[test]
fn every_entry_of_a_random_session_is_explained_truly() {
    let (mut failures, mut kinds) = (Vec::new(), std::collections::BTreeSet::new());
    for seed in 0..by_tier(8, 150) {
        let (session, network) = random_session(seed);
        let hash = session.hash();
        for entry in entries(&session) {
            for subject in subjects(&session, entry.id).iter() {
                let explanation = explain(&session, subject);
                kinds.insert(format!("{:?}", std::mem::discriminant(&explanation.answer)));
                assert!(!explanation.answer.chinese().contains('{'));
                if let Err(error) = (Check {
                    session: &session,
                    network: &network,
                    subject,
                })
                .check(&explanation)
                {
                    let (text, rendered) = (entry_text(&entry), render(&explanation));
                    failures.push(format!(
                        "seed {seed}: {error}\n{text:.150}\n{subject:?}\n{rendered}"
                    ));
                }
            }
        }
        assert_eq!(session.hash(), hash, "seed {seed}");
    }
    assert!(
        failures.is_empty(),
        "{} failures:\n\n{}",
        failures.len(),
        failures.join("\n\n")
    );
    assert!(kinds.len() > 15, "only {} kinds of answer", kinds.len());
}

#[test]
fn a_planted_wrong_arrow_is_found() {
    let mut session = cluster("");
    let mut network = Network::default();
    network.enter(&mut session, "put a 1", 100);
    network.enter(&mut session, "put b 2", 100);
    let [first, second] =
        [0, 1].map(|index| subjects(&session, entries(&session)[index].id).remove(0));
    let check = Check {
        session: &session,
        network: &network,
        subject: &first,
    };
    let (right, other) = (explain(&session, &first), explain(&session, &second));
    assert_eq!(check.check(&right), Ok(()));
    let row = right
        .rows
        .iter()
        .position(|row| matches!(row.step, Step::Appended(..)))
        .expect("the put is appended");
    let arrow = right.rows[row].arrows[0];
    for planted in [
        other.rows[row].arrows[0],
        Arrow {
            fate: Fate::Lost,
            ..arrow
        },
        Arrow {
            to: arrow.from,
            ..arrow
        },
    ] {
        let mut wrong = right.clone();
        wrong.rows[row].arrows[0] = planted;
        assert!(check.check(&wrong).is_err(), "{planted:?}");
    }
}
