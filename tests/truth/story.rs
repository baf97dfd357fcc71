//! What the record has about one subject: its client's messages, its requests and their entries.

use etcd::api::{Request, Response, StreamResponse};
use explanation::{Explanation, Failure, Subject};
use session::view::RequestKey;
use sim::{
    Owner,
    facts::{ClientFact, ClientMessage, Fact, Reply},
};
use units::{LeaseId, Say as _, Speech};

use crate::{
    Check,
    record::{EntryId, Record},
};

pub(crate) struct Story<'a> {
    pub(crate) record: &'a Record,
    pub(crate) subject: Subject,
    /// The tick and the member of each step of the subject's call or stream.
    pub(crate) client: Vec<(usize, Option<usize>, &'a ClientFact)>,
    pub(crate) requests: Vec<u64>,
    pub(crate) entries: Vec<EntryId>,
}

/// Whether a reply has this error.
pub(crate) fn has_failure(reply: &Reply, failure: &Failure) -> bool {
    match (reply, failure) {
        (Reply::Error(error), Failure::Error(claimed)) => error == claimed,
        (Reply::Stream(StreamResponse::Watch(watch)), Failure::Error(claimed)) => {
            watch.compact_revision > 0 && *claimed == etcd::api::Error::Compacted
        }
        (Reply::Stream(StreamResponse::Watch(watch)), Failure::Canceled(reason)) => {
            watch.cancel_reason == *reason
        }
        _ => false,
    }
}

/// Whether a reply ends a stream, or the watch or the renewals on it.
fn is_last(reply: &Reply) -> bool {
    match reply {
        Reply::Stream(StreamResponse::Watch(watch)) => watch.canceled,
        Reply::Stream(StreamResponse::LeaseKeepAlive(renewal)) => renewal.ttl <= 0,
        _ => true,
    }
}

impl<'a> Story<'a> {
    pub(crate) fn new(record: &'a Record, subject: Subject) -> Self {
        let (mut client, mut requests) = (Vec::new(), Vec::new());
        if let Subject::Request(request) = subject {
            let connection = match request.key {
                RequestKey::Call(run, number) | RequestKey::Event(run, number, _) => {
                    Some((Owner(run), number))
                }
                RequestKey::Entry(_) => None,
            };
            for (tick, fact) in record.facts() {
                let is_current = record.ticks[tick].time() >= request.since;
                match (fact, request.key) {
                    (
                        Fact::Client {
                            owner,
                            number,
                            member,
                            what,
                        },
                        _,
                    ) if Some((*owner, *number)) == connection
                        && (is_current || request.ends_stream) =>
                    {
                        client.push((tick, *member, what));
                    }
                    (
                        Fact::Named {
                            owner,
                            call,
                            request,
                            ..
                        },
                        RequestKey::Call(..),
                    ) if Some((*owner, *call)) == connection => requests.push(*request),
                    (
                        Fact::Applied {
                            request, revision, ..
                        },
                        RequestKey::Event(.., own),
                    ) if *revision == Some(own) => requests.push(*request),
                    (Fact::Applied { request, index, .. }, RequestKey::Entry(own))
                        if *index == own && is_current =>
                    {
                        requests.push(*request);
                    }
                    _ => {}
                }
            }
        }
        requests.dedup();
        let entries = requests
            .iter()
            .filter_map(|request| record.entries.get(request))
            .flatten()
            .copied()
            .collect();
        Self {
            record,
            subject,
            client,
            requests,
            entries,
        }
    }

    pub(crate) fn check(&self, explanation: &Explanation) -> Check {
        require!(
            !explanation
                .answer
                .say(explanation.names.speech(Speech {
                    chinese: true,
                    names: None
                }))
                .contains(['{', '#'])
        );
        self.check_answer(&explanation.answer)
            .map_err(|error| format!("{error}: {:?}", explanation.answer))?;
        self.check_rows(explanation)
    }

    pub(crate) fn request(&self) -> Option<&'a Request> {
        self.client.iter().find_map(|fact| match fact.2 {
            ClientFact::Sent(message) if let ClientMessage::Call(request) = message.as_ref() => {
                Some(request)
            }
            _ => None,
        })
    }

    /// Returns the tick in which the client got its result, and that result.
    pub(crate) fn result(&self) -> Option<(usize, Reply)> {
        let returned = self.client.iter().find_map(|(tick, _, what)| match what {
            ClientFact::Returned(result) => {
                Some((*tick, result.clone().map_or_else(Reply::Error, Reply::Call)))
            }
            _ => None,
        });
        let Subject::Request(request) = self.subject else {
            return None;
        };
        let mut heard = self.client.iter().filter_map(|(tick, _, what)| match what {
            ClientFact::Heard(reply) if self.request().is_none() => Some((*tick, *reply.clone())),
            _ => None,
        });
        returned.or_else(|| match request.ends_stream {
            true => heard.find(|(tick, reply)| {
                self.record.ticks[*tick].time() >= request.since && is_last(reply)
            }),
            false => heard.next(),
        })
    }

    pub(crate) fn response(&self) -> Option<Response> {
        match self.result()?.1 {
            Reply::Call(response) => Some(response),
            Reply::Stream(StreamResponse::LeaseKeepAlive(renewal)) => {
                Some(Response::LeaseKeepAlive(renewal))
            }
            _ => None,
        }
    }

    pub(crate) fn has_failed(&self) -> bool {
        matches!(self.result(), Some((_, Reply::Error(_))))
    }

    /// Returns the tick and the member of the last reply before the client's result.
    pub(crate) fn reply(&self) -> Option<(usize, usize)> {
        let end = self.result()?.0;
        let reply = self
            .client
            .iter()
            .rfind(|fact| fact.0 <= end && matches!(fact.2, ClientFact::Replied(_)))?;
        Some((reply.0, reply.1?))
    }

    /// Returns the tick in which one of the subject's entries was first committed, and that entry.
    pub(crate) fn commit(&self) -> Option<(usize, EntryId)> {
        self.entries
            .iter()
            .filter_map(|entry| Some((*self.record.commits.get(entry)?, *entry)))
            .min()
    }

    /// Returns the tick in which one of the subject's requests was first applied.
    pub(crate) fn applied(&self) -> Option<usize> {
        self.requests
            .iter()
            .filter_map(|request| Some(self.record.applications(*request).next()?.0))
            .min()
    }

    /// Returns the tick in which a leader proposed the subject as a revoke, with that leader and the lease.
    pub(crate) fn revoke(&self) -> Option<(usize, usize, LeaseId)> {
        self.record.facts().find_map(|(tick, fact)| match fact {
            Fact::Revoking {
                member,
                request,
                lease,
            } if self.requests.contains(request) => Some((tick, *member, *lease)),
            _ => None,
        })
    }

    /// Whether the ticks so far show that `leader` committed an entry in `tick` on exactly these confirmations.
    pub(crate) fn check_commit(
        &self,
        (tick, entry): (usize, EntryId),
        leader: usize,
        confirmed: units::MemberSet,
        voters: usize,
    ) -> Check {
        let (record, before) = (self.record, self.record.before(tick));
        let has_confirmed = |member: usize| {
            let is_confirmation = |(from, message): (usize, &raft::Message)| {
                from == member
                    && message.term == entry.1
                    && matches!(message.body, raft::Body::Appended { index } if index >= entry.0)
            };
            record.ticks[..=tick]
                .iter()
                .any(|earlier| earlier.read_by(leader).any(is_confirmation))
        };
        let has_stored = |member: usize| {
            record.ticks[..=tick]
                .iter()
                .any(|earlier| earlier.has_on_disk(member, entry))
        };
        // A change of the members can lower the majority in the same step.
        let all = if record.stops(tick, leader) {
            before
        } else {
            &record.ticks[tick]
        }
        .voters(leader);
        require!(
            before.is(leader, raft::Role::Leader, entry.1),
            voters == all.len(),
            2 * confirmed.len() > voters,
            record.is_damaged || confirmed.iter().all(has_stored),
            all.iter()
                .all(|member| member == leader
                    || confirmed.contains(member) == has_confirmed(member)),
        );
        Ok(())
    }
}
