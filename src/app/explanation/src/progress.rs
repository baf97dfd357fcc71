//! Follows a call through its replay, and notes what the facts alone do not show.

use etcd::{
    ReadStage,
    api::{RangeRequest, RangeResponse, Request, Response},
};
use session::{FactReplay, Session, model::Comparison, view::WriteStatus};
use sim::{
    World,
    facts::{ClientFact, ClientMessage, Fact, Reply},
};
use units::{MemberIndex, Micros};

use crate::{
    Answer,
    call::is_last,
    read::ReadRound,
    recording::{Connection, client_fact},
};

pub(crate) struct Progress {
    connection: Connection,
    ends_stream: bool,
    has_begun: bool,
    pub(crate) message: Option<ClientMessage>,
    /// The moment in which the client got its result, and that result.
    pub(crate) end: Option<(usize, Reply)>,
    /// The moment in which the client got its result, or stopped waiting for one.
    pub(crate) last_moment: Option<usize>,
    /// The member and the request ID of each attempt that was proposed.
    pub(crate) requests: Vec<(usize, u64)>,
    pub(crate) read_rounds: Vec<ReadRound>,
    pub(crate) comparisons: Vec<Comparison>,
    /// For a serializable read, how its result compared with the newest data.
    pub(crate) freshness: Option<Answer>,
}

/// Compares a member's response with what the member with the newest data would have returned.
fn judge_freshness(
    world: &World,
    member: usize,
    request: &RangeRequest,
    response: &RangeResponse,
) -> Option<Answer> {
    let stores = world
        .nodes()
        .filter(|node| node.is_member())
        .map(|node| &node.state().store);
    let (newest, who) = (
        stores.max_by_key(|store| store.revision())?,
        MemberIndex(member),
    );
    let (own, latest) = (response.header?.revision.unsigned_abs(), newest.revision());
    let contents = |response: &RangeResponse| {
        let pairs = response
            .kvs
            .iter()
            .map(|pair| (pair.key.clone(), pair.value.clone()));
        (response.count, pairs.collect::<Vec<_>>())
    };
    Some(match newest.range(request) {
        _ if own >= latest => Answer::ReadOwnCopy(who, own),
        Ok(fresh) if contents(&fresh) != contents(response) => Answer::ReadStale(who, own, latest),
        Ok(_) => Answer::ReadBehind(who, own, latest),
        Err(_) => Answer::AnsweredAlone(who),
    })
}

impl Progress {
    pub(crate) const fn new(connection: Connection, ends_stream: bool) -> Self {
        Self {
            connection,
            ends_stream,
            has_begun: false,
            message: None,
            end: None,
            last_moment: None,
            requests: Vec::new(),
            read_rounds: Vec::new(),
            comparisons: Vec::new(),
            freshness: None,
        }
    }

    /// Reads one step. Returns whether the client has its result, or has stopped waiting.
    pub(crate) fn follow(&mut self, replay: &FactReplay<'_>, moment: usize) -> bool {
        for fact in &replay.facts {
            match fact {
                Fact::Named {
                    member,
                    owner,
                    call,
                    request,
                } if (*owner, *call) == self.connection => self.requests.push((*member, *request)),
                _ if let Some((member, what)) =
                    client_fact(fact, self.connection).filter(|_| self.end.is_none()) =>
                {
                    self.has_begun = true;
                    self.end = self
                        .read_client_fact(replay, member, what)
                        .map(|reply| (moment, reply));
                }
                _ => {}
            }
        }
        self.follow_read_round(replay.world(), moment);
        let (world, (owner, number)) = (replay.world(), self.connection);
        let is_open = world.is_call_pending(owner, number)
            || world
                .streams_of(owner)
                .any(|stream| stream.number == number);
        let is_over = self.end.is_some() || self.has_begun && !is_open;
        self.last_moment = is_over.then_some(moment);
        is_over
    }

    /// Returns the client's result, if this fact is it.
    fn read_client_fact(
        &mut self,
        replay: &FactReplay<'_>,
        member: Option<usize>,
        what: &ClientFact,
    ) -> Option<Reply> {
        match (what, &self.message) {
            (ClientFact::Sent(message), None) => self.message = Some(*message.clone()),
            (ClientFact::Replied(reply), Some(ClientMessage::Call(Request::Range(request))))
                if request.serializable =>
            {
                if let Reply::Call(Response::Range(response)) = reply.as_ref() {
                    self.freshness = judge_freshness(replay.world(), member?, request, response);
                }
            }
            (ClientFact::Returned(result), message) => {
                if let (
                    Some(ClientMessage::Call(Request::Txn(request))),
                    Ok(Response::Txn(response)),
                ) = (message, result.as_ref())
                {
                    self.comparisons = replay.comparisons(request, response);
                }
                return Some(result.clone().map_or_else(Reply::Error, Reply::Call));
            }
            (ClientFact::Heard(reply), _) if self.ends_stream => {
                return is_last(reply).then(|| *reply.clone());
            }
            (ClientFact::Heard(reply), Some(ClientMessage::Stream(_))) => {
                return Some(*reply.clone());
            }
            _ => {}
        }
        None
    }

    fn follow_read_round(&mut self, world: &World, moment: usize) {
        let (owner, number) = self.connection;
        let call = world
            .pending_calls_of(owner)
            .find(|call| call.number == number);
        let asked = call.and_then(|call| {
            match world
                .node(call.member?)?
                .server()?
                .linearizable_read_progress(call.key)?
            {
                ReadStage::Asked(context) => Some((call.member?, context)),
                ReadStage::NextRound | ReadStage::Applies(_) => None,
            }
        });
        let open = self
            .read_rounds
            .last_mut()
            .filter(|round| round.end.is_none());
        if open.as_ref().map(|round| (round.member, round.context)) != asked {
            open.into_iter().for_each(|round| round.end = Some(moment));
            self.read_rounds
                .extend(asked.map(|(member, context)| ReadRound {
                    member,
                    context,
                    start: moment,
                    end: None,
                }));
        }
    }

    /// Returns when the last of the call's writes had its outcome. For one that has none, that is the playhead.
    pub(crate) fn time_of_outcome(&self, session: &Session) -> Micros {
        let times = self.requests.iter().filter_map(|(_, request)| {
            let time = match session.outcome_of_request(*request)?.outcome {
                WriteStatus::Committed { .. } => session.world().trail(*request)?.applied,
                WriteStatus::Replaced { at, .. } => at,
                WriteStatus::Lost { at } => Some(at),
                WriteStatus::Open | WriteStatus::Waits { .. } => None,
                WriteStatus::NeverProposed { .. } | WriteStatus::InNoLog => return None,
            };
            Some(time.unwrap_or(session.now()))
        });
        times.max().unwrap_or_default()
    }
}
