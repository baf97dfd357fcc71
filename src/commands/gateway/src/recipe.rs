//! The services for locks and elections (`v3lock/lock.go`, `v3election/election.go`): a member
//! does them with a client of its own. It must not know HTTP.

use prost::Message as _;

use ctl::concurrency::{self, Election, Error, Mutex, NO_LEADER, NOT_LEADER, Observer, answer};
use ctl::context::JobContext;
use ctl::job::Event;
use etcd::api::{
    self, CampaignRequest, CampaignResponse, LeaderKey, LeaderRequest, LeaderResponse, LockRequest,
    LockResponse, ProclaimRequest, Request, ResignRequest, ResignResponse, Response, Rpc,
    UnlockRequest,
};
use units::Micros;

/// The lease of a session that was given none, in seconds.
const TTL: i64 = 60;

/// What a call about a leader without one is refused with.
const MISSING_LEADER: &str = "\"leader\" field must be provided";

/// What one of these services is asked.
#[derive(Clone, Debug, PartialEq)]
pub enum Recipe {
    Lock(LockRequest),
    Unlock(UnlockRequest),
    Campaign(CampaignRequest),
    Proclaim(ProclaimRequest),
    Leader(LeaderRequest),
    Observe(LeaderRequest),
    Resign(ResignRequest),
}

impl Recipe {
    /// What a call's message asks; none if the call is another service's.
    pub(super) fn decode(rpc: Rpc, wire: &[u8]) -> Option<Self> {
        match rpc {
            Rpc::Lock => LockRequest::decode(wire).ok().map(Self::Lock),
            Rpc::Unlock => UnlockRequest::decode(wire).ok().map(Self::Unlock),
            Rpc::Campaign => CampaignRequest::decode(wire).ok().map(Self::Campaign),
            Rpc::Proclaim => ProclaimRequest::decode(wire).ok().map(Self::Proclaim),
            Rpc::Leader => LeaderRequest::decode(wire).ok().map(Self::Leader),
            Rpc::Observe => LeaderRequest::decode(wire).ok().map(Self::Observe),
            Rpc::Resign => ResignRequest::decode(wire).ok().map(Self::Resign),
            _ => None,
        }
    }

    /// The lease of the session that it needs; an error if it says of no leader whose.
    fn lease(&mut self) -> Result<Option<&mut i64>, &'static str> {
        let leader = match self {
            Self::Lock(ask) => return Ok(Some(&mut ask.lease)),
            Self::Campaign(ask) => return Ok(Some(&mut ask.lease)),
            Self::Proclaim(ask) => &mut ask.leader,
            Self::Resign(ask) => &mut ask.leader,
            Self::Unlock(_) | Self::Leader(_) | Self::Observe(_) => return Ok(None),
        };
        let lease = leader.as_mut().map(|leader| &mut leader.lease);
        lease.map(Some).ok_or(MISSING_LEADER)
    }
}

/// A call of these services under way.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Service {
    recipe: Recipe,
    at: At,
}

#[derive(Clone, Debug, PartialEq)]
enum At {
    /// A lease of one's own is granted.
    Grant(u32),
    Lock(Mutex),
    Campaign(Election),
    Call(u32),
    Observe(Observer),
    /// There was nothing to do.
    Failed(&'static str),
}

/// What came of a step.
pub(super) enum Came {
    /// Nothing yet, or news of a stream, as protobuf.
    News(Vec<Vec<u8>>),
    /// The answer, as protobuf.
    Answer(Vec<u8>),
    /// The end of a stream.
    End,
    Failed(Error),
}

impl Service {
    pub(super) fn begin(context: &mut JobContext, mut recipe: Recipe) -> Self {
        let at = match recipe.lease() {
            Err(why) => At::Failed(why),
            Ok(Some(0)) => {
                let grant = api::LeaseGrantRequest { ttl: TTL, id: 0 };
                At::Grant(context.call(Request::LeaseGrant(grant), Micros::MAX))
            }
            Ok(_) => go(context, &recipe),
        };
        Self { recipe, at }
    }

    /// Why it cannot even begin.
    pub(super) const fn refused(&self) -> Option<&'static str> {
        match self.at {
            At::Failed(why) => Some(why),
            _ => None,
        }
    }

    /// Whether it goes on until its client leaves.
    pub(super) const fn streams(&self) -> bool {
        matches!(self.at, At::Observe(_))
    }

    /// The client left; whether something must still be undone.
    pub(super) fn cancel(&mut self, context: &mut JobContext) -> bool {
        let step = match &mut self.at {
            At::Lock(mutex) if mutex.waits() => mutex.cancel(context),
            At::Campaign(election) if election.waits() => election.cancel(context),
            _ => return false,
        };
        step == Ok(None)
    }

    /// Takes an event.
    pub(super) fn step(&mut self, context: &mut JobContext, event: &Event) -> Came {
        self.take(context, event).unwrap_or_else(Came::Failed)
    }

    fn take(&mut self, context: &mut JobContext, event: &Event) -> Result<Came, Error> {
        let nothing = Came::News(Vec::new());
        match &mut self.at {
            At::Grant(call) => {
                if let Some(Response::LeaseGrant(granted)) = answer(event, *call)? {
                    if let Ok(Some(lease)) = self.recipe.lease() {
                        *lease = granted.id;
                    }
                    self.at = go(context, &self.recipe);
                }
            }
            At::Lock(mutex) => {
                if let Some(header) = mutex.step(context, event)? {
                    let held = LockResponse {
                        header: Some(header),
                        key: mutex.key().clone(),
                    };
                    return Ok(Came::Answer(held.encode_to_vec()));
                }
            }
            At::Campaign(election) => {
                if let (Some(header), Recipe::Campaign(ask)) =
                    (election.step(context, event)?, &self.recipe)
                {
                    let leader = LeaderKey {
                        name: ask.name.clone(),
                        key: election.key().clone(),
                        rev: election.revision(),
                        lease: ask.lease,
                    };
                    let won = CampaignResponse {
                        header: Some(header),
                        leader: Some(leader),
                    };
                    return Ok(Came::Answer(won.encode_to_vec()));
                }
            }
            At::Call(call) => {
                if let Some(answer) = answer(event, *call)? {
                    return called(&self.recipe, answer);
                }
            }
            At::Observe(observer) => {
                return Ok(match observer.step(context, event) {
                    Ok(news) => Came::News(news.iter().map(found).collect()),
                    Err(_) => Came::End,
                });
            }
            At::Failed(_) => {}
        }
        Ok(nothing)
    }
}

/// What is done once there is a lease, or none is needed.
fn go(context: &mut JobContext, recipe: &Recipe) -> At {
    let request = match recipe {
        Recipe::Lock(ask) => return At::Lock(Mutex::lock(context, &ask.name, ask.lease)),
        Recipe::Campaign(ask) => {
            let value = ask.value.clone();
            return At::Campaign(Election::campaign(context, &ask.name, ask.lease, value));
        }
        Recipe::Observe(ask) => return At::Observe(Observer::begin(context, &ask.name)),
        Recipe::Unlock(ask) => Request::DeleteRange(concurrency::delete(&ask.key)),
        Recipe::Leader(ask) => Request::Range(concurrency::leader(&ask.name)),
        Recipe::Proclaim(ProclaimRequest { leader, value }) => {
            let leader = leader.clone().unwrap_or_default();
            concurrency::proclaim(&leader.key, leader.rev, value, leader.lease)
        }
        Recipe::Resign(ResignRequest { leader }) => {
            let leader = leader.clone().unwrap_or_default();
            concurrency::resign(&leader.key, leader.rev)
        }
    };
    At::Call(context.call(request, Micros::MAX))
}

/// What the answer to the one call of a recipe means.
fn called(recipe: &Recipe, answer: &Response) -> Result<Came, Error> {
    match answer {
        Response::Range(range) if range.kvs.is_empty() => Err(NO_LEADER.into()),
        Response::Range(range) => Ok(Came::Answer(found(range))),
        Response::Txn(txn) if matches!(recipe, Recipe::Proclaim(_)) && !txn.succeeded => {
            Err(NOT_LEADER.into())
        }
        answer => {
            let header = Some(answer.header().unwrap_or_default());
            Ok(Came::Answer(ResignResponse { header }.encode_to_vec()))
        }
    }
}

/// What a look found of the leader.
fn found(range: &api::RangeResponse) -> Vec<u8> {
    let found = LeaderResponse {
        header: Some(range.header.unwrap_or_default()),
        kv: range.kvs.first().cloned(),
    };
    found.encode_to_vec()
}
