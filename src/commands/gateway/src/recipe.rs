//! etcd's lock and election services (`v3lock/lock.go`, `v3election/election.go`), which a member
//! implements with an in-process client. This module must not depend on HTTP.

use prost::Message as _;

use super::quirks::Quirks;
use ctl::concurrency::{
    self, Election, Error, Mutex, NO_LEADER, NOT_LEADER, Observer, response_to,
};
use ctl::context::JobContext;
use ctl::job::Event;
use etcd::api::{
    self, CampaignRequest, CampaignResponse, LeaderKey, LeaderRequest, LeaderResponse, LockRequest,
    LockResponse, ProclaimRequest, Request, ResignRequest, ResignResponse, Response, Rpc,
    UnlockRequest,
};
use units::Micros;

/// The TTL in seconds of the lease that is granted when a request doesn't name one.
const DEFAULT_SESSION_TTL: i64 = 60;

/// The error for a `Proclaim` or `Resign` request without a leader key.
const MISSING_LEADER: &str = "\"leader\" field must be provided";

/// A request to the lock service or the election service.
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
    /// Decodes a lock or election request. Returns `None` if `rpc` belongs to another service or
    /// the message is invalid.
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

    /// Returns the request's lease ID, or `None` if the request needs no lease. Fails if a required
    /// leader key is missing.
    fn lease_mut(&mut self) -> Result<Option<&mut i64>, &'static str> {
        let leader = match self {
            Self::Lock(args) => return Ok(Some(&mut args.lease)),
            Self::Campaign(args) => return Ok(Some(&mut args.lease)),
            Self::Proclaim(args) => &mut args.leader,
            Self::Resign(args) => &mut args.leader,
            Self::Unlock(_) | Self::Leader(_) | Self::Observe(_) => return Ok(None),
        };
        let lease = leader.as_mut().map(|leader| &mut leader.lease);
        lease.map(Some).ok_or(MISSING_LEADER)
    }
}

/// A call to the lock service or the election service that is in progress.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct RecipeCall {
    recipe: Recipe,
    state: RecipeState,
}

#[derive(Clone, Debug, PartialEq)]
enum RecipeState {
    /// Waiting for a new lease, because the request didn't name one.
    Grant(u32),
    Lock(Mutex),
    Campaign(Election),
    Call(u32),
    Observe(Observer),
    /// The request was rejected with this error before any work started.
    Failed(&'static str),
}

/// The result of passing one event to a lock or election call.
pub(super) enum RecipeOutput {
    /// Encoded stream messages. The list is empty if the call has nothing to report yet.
    Messages(Vec<Vec<u8>>),
    /// The final response, encoded as protobuf.
    Response(Vec<u8>),
    /// The `Observe` stream has ended.
    End,
    Failed(Error),
}

impl RecipeCall {
    pub(super) fn begin(context: &mut JobContext, mut recipe: Recipe) -> Self {
        let state = match recipe.lease_mut() {
            Err(why) => RecipeState::Failed(why),
            Ok(Some(0)) => {
                let grant = api::LeaseGrantRequest {
                    ttl: DEFAULT_SESSION_TTL,
                    id: 0,
                };
                RecipeState::Grant(context.call(Request::LeaseGrant(grant), Micros::MAX))
            }
            Ok(_) => start_lock_or_election_operation(context, &recipe),
        };
        Self { recipe, state }
    }

    /// Returns the error message if the request was rejected before it started.
    pub(super) const fn rejection_reason(&self) -> Option<&'static str> {
        match self.state {
            RecipeState::Failed(why) => Some(why),
            _ => None,
        }
    }

    /// Whether this is an `Observe` call, which streams until the client disconnects.
    pub(super) const fn is_streaming(&self) -> bool {
        matches!(self.state, RecipeState::Observe(_))
    }

    /// Handles a client disconnect. Returns `true` if a pending lock or campaign still has to be
    /// cleaned up.
    pub(super) fn cancel(&mut self, context: &mut JobContext) -> bool {
        let step = match &mut self.state {
            RecipeState::Lock(mutex) if mutex.is_waiting() => mutex.cancel(context),
            RecipeState::Campaign(election) if election.is_waiting() => election.cancel(context),
            _ => return false,
        };
        step == Ok(None)
    }

    /// Advances the call with an event and returns its output.
    pub(super) fn step(&mut self, context: &mut JobContext, event: &Event) -> RecipeOutput {
        self.try_step(context, event)
            .unwrap_or_else(RecipeOutput::Failed)
    }

    fn try_step(&mut self, context: &mut JobContext, event: &Event) -> Result<RecipeOutput, Error> {
        let pending = RecipeOutput::Messages(Vec::new());
        match &mut self.state {
            RecipeState::Grant(call) => {
                if let Some(Response::LeaseGrant(granted)) = response_to(event, *call)? {
                    if let Ok(Some(lease)) = self.recipe.lease_mut() {
                        *lease = granted.id;
                    }
                    self.state = start_lock_or_election_operation(context, &self.recipe);
                }
            }
            RecipeState::Lock(mutex) => {
                if let Some(header) = mutex.step(context, event)? {
                    let acquired = LockResponse {
                        header: Some(header),
                        key: mutex.key().clone(),
                    };
                    return Ok(RecipeOutput::Response(acquired.encode_to_vec()));
                }
            }
            RecipeState::Campaign(election) => {
                if let (Some(header), Recipe::Campaign(args)) =
                    (election.step(context, event)?, &self.recipe)
                {
                    let leader = LeaderKey {
                        name: args.name.clone(),
                        key: election.key().clone(),
                        rev: election.revision(),
                        lease: args.lease,
                    };
                    let won = CampaignResponse {
                        header: Some(header),
                        leader: Some(leader),
                    };
                    return Ok(RecipeOutput::Response(won.encode_to_vec()));
                }
            }
            RecipeState::Call(call) => {
                if let Some(answer) = response_to(event, *call)? {
                    return kv_response_to_service_response(&self.recipe, answer);
                }
            }
            RecipeState::Observe(observer) => {
                return Ok(match observer.step(context, event) {
                    Ok(ranges) => {
                        RecipeOutput::Messages(ranges.iter().map(encode_leader_response).collect())
                    }
                    Err(_) => RecipeOutput::End,
                });
            }
            RecipeState::Failed(_) => {}
        }
        Ok(pending)
    }
}

/// Starts the requested lock or election operation and returns the call's new state. If the
/// operation needs a lease, the request must already have one.
fn start_lock_or_election_operation(context: &mut JobContext, recipe: &Recipe) -> RecipeState {
    let request = match recipe {
        Recipe::Lock(args) => {
            return RecipeState::Lock(Mutex::lock(context, &args.name, args.lease));
        }
        Recipe::Campaign(args) => {
            let value = args.value.clone();
            return RecipeState::Campaign(Election::campaign(
                context, &args.name, args.lease, value,
            ));
        }
        Recipe::Observe(args) => return RecipeState::Observe(Observer::begin(context, &args.name)),
        Recipe::Unlock(args) => Request::DeleteRange(concurrency::delete_request(&args.key)),
        Recipe::Leader(args) => Request::Range(concurrency::election_leader_request(&args.name)),
        Recipe::Proclaim(ProclaimRequest { leader, value }) => {
            let leader = leader.clone().unwrap_or_default();
            concurrency::proclaim_request(&leader.key, leader.rev, value, leader.lease)
        }
        Recipe::Resign(ResignRequest { leader }) => {
            let leader = leader.clone().unwrap_or_default();
            concurrency::resign_request(&leader.key, leader.rev)
        }
    };
    RecipeState::Call(context.call(request, Micros::MAX))
}

/// Converts the result of the single KV request behind `Unlock`, `Leader`, `Proclaim` or `Resign`
/// to that method's response.
fn kv_response_to_service_response(
    recipe: &Recipe,
    answer: &Response,
) -> Result<RecipeOutput, Error> {
    match answer {
        Response::Range(range) if range.kvs.is_empty() => Err(NO_LEADER.into()),
        Response::Range(range) => Ok(RecipeOutput::Response(encode_leader_response(range))),
        Response::Txn(txn) if matches!(recipe, Recipe::Proclaim(_)) && !txn.succeeded => {
            Err(NOT_LEADER.into())
        }
        answer => {
            let header = Some(answer.header().unwrap_or_default());
            Ok(RecipeOutput::Response(
                ResignResponse { header }.encode_to_vec(),
            ))
        }
    }
}

/// Encodes a `LeaderResponse` from the range response that looked up the leader key.
fn encode_leader_response(range: &api::RangeResponse) -> Vec<u8> {
    let response = LeaderResponse {
        header: Some(range.header.unwrap_or_default()),
        kv: range.kvs.first().cloned(),
    };
    response.encode_to_vec()
}

/// Returns the gRPC code with which a lock or election call reports an error of its in-process
/// client. That client drops the code, which makes it `Unknown`, but newer releases of gRPC recognize
/// Go's own deadline error.
pub(super) fn status_code(quirks: &Quirks, error: &api::Error) -> u32 {
    match error {
        api::Error::DeadlineExceeded if quirks.keeps_deadline_code => 4,
        _ => 2,
    }
}
