//! Lists what the user can do with a subject, and the request behind each action.

use bytes::Bytes;

use crate::{Command, Subject, Unavailable, command::Writer, facts};
use ctl::client::prefix_end;
use etcd::api::{
    CompactionRequest, Compare, CompareResult, CompareTarget, DeleteRangeRequest,
    LeaseKeepAliveRequest, LeaseRevokeRequest, PutRequest, RangeRequest, Request, RequestOp,
    TxnRequest, WatchCreateRequest, compare::TargetUnion, request_op,
};
use forms::ClientRequest;
use session::{
    Session,
    model::{Job, JobKind},
    view::{KeyDetail, Power, WatchStatus},
};
use units::LeaseId;

/// The number of a lease's clients that its inspector offers to stop, so that it has at most four buttons.
const OFFERED_STOPS_MAX: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionKind {
    /// Puts the current value, for the user to edit. The key keeps its lease.
    Change,
    /// Puts an old value, unless the key has changed meanwhile. The key keeps its current lease.
    /// `loses_lease` says that the old value had a lease, and the restored one will have none.
    Restore {
        loses_lease: bool,
    },
    Delete,
    Read,
    ReadAt(u64),
    Watch,
    WatchFrom(u64),
    Compact(u64),
    Renew,
    KeepRenewing,
    /// Like `KeepRenewing`, for a lease whose job has lost its only member.
    RenewOnAllEndpoints,
    /// Like `WatchFrom`, for a watch that has lost its only member.
    WatchOnAllEndpoints,
    Revoke,
    Stop(JobKind),
    Kill,
    Restart,
    CutOff,
    Reconnect,
    Freeze,
    Thaw,
    MakeLeader,
}

impl ActionKind {
    /// Whether the command runs without a stop at the prompt. These have nothing to edit, and the
    /// user can undo them.
    pub const fn acts_at_once(&self) -> bool {
        matches!(
            self,
            Self::Kill
                | Self::Restart
                | Self::CutOff
                | Self::Reconnect
                | Self::Freeze
                | Self::Thaw
                | Self::MakeLeader
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Type(Command),
    /// Presses Ctrl-C in this shell.
    Interrupt(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Action {
    pub kind: ActionKind,
    pub step: Result<Step, Unavailable>,
    request: Option<ClientRequest>,
}

impl Action {
    /// Returns a Go program that does the same, if the action is a request to etcd.
    pub fn go_program(&self, session: &Session) -> Option<String> {
        Writer { session, shell: "" }.go_program(self.request.as_ref()?)
    }

    pub const fn is_request(&self) -> bool {
        self.request.is_some()
    }
}

/// Returns the actions for a subject in the store of `member`, as commands for `shell`.
pub fn actions(session: &Session, member: usize, shell: &str, subject: &Subject) -> Vec<Action> {
    let mut list = List {
        writer: Writer { session, shell },
        member,
        actions: Vec::new(),
    };
    match subject {
        Subject::Key { key, revision } => _ = list.add_for_key(key, *revision),
        Subject::Revision(revision) => list.add_for_revision(*revision),
        Subject::Prefix(prefix) => list.add_for_prefix(prefix),
        Subject::Lease(lease) => list.add_for_lease(*lease),
        Subject::Watch { .. } => _ = list.add_for_watch(subject),
        Subject::Member(index) => _ = list.add_for_member(*index),
        Subject::Line { .. } | Subject::Entry(..) => {}
    }
    list.actions
}

struct List<'a> {
    writer: Writer<'a>,
    member: usize,
    actions: Vec<Action>,
}

/// A key and the end of its range, which is empty for a single key.
type Keys = (Bytes, Bytes);

fn read((key, range_end): Keys, revision: u64) -> RangeRequest {
    RangeRequest {
        key,
        range_end,
        revision: revision.cast_signed(),
        ..RangeRequest::default()
    }
}

fn delete((key, range_end): Keys) -> Request {
    Request::DeleteRange(DeleteRangeRequest {
        key,
        range_end,
        ..DeleteRangeRequest::default()
    })
}

/// Returns a put that keeps the key's lease. A plain put would detach it.
fn put(latest: &KeyDetail, value: &Bytes) -> PutRequest {
    PutRequest {
        key: latest.key.clone(),
        value: value.clone(),
        ignore_lease: has_lease(latest),
        ..PutRequest::default()
    }
}

fn has_lease(detail: &KeyDetail) -> bool {
    !detail.tombstone && detail.lease != LeaseId::NONE
}

/// Returns a transaction that puts a value if the key is still as in `latest`, and otherwise reads it.
fn put_if_unchanged(latest: &KeyDetail, value: &Bytes) -> Request {
    // A key that does not exist has the mod revision 0.
    let expected = if latest.tombstone {
        0
    } else {
        latest.modified.cast_signed()
    };
    let operation = |request| {
        vec![RequestOp {
            request: Some(request),
        }]
    };
    Request::Txn(TxnRequest {
        compare: vec![Compare {
            result: CompareResult::Equal.into(),
            target: CompareTarget::Mod.into(),
            key: latest.key.clone(),
            target_union: Some(TargetUnion::ModRevision(expected)),
            range_end: Bytes::new(),
        }],
        success: operation(request_op::Request::Put(put(latest, value))),
        failure: operation(request_op::Request::Range(read(
            (latest.key.clone(), Bytes::new()),
            0,
        ))),
    })
}

impl List<'_> {
    fn add_request(&mut self, kind: ActionKind, request: ClientRequest) {
        let step = self.writer.command(&request).map(Step::Type);
        self.actions.push(Action {
            kind,
            step,
            request: Some(request),
        });
    }

    fn add_call(&mut self, kind: ActionKind, request: Request) {
        self.add_request(kind, ClientRequest::Call(request));
    }

    /// Adds a watch that starts at `revision`, or else with the next change.
    fn add_watch(&mut self, (key, range_end): Keys, revision: Option<u64>) {
        let start_revision = revision.unwrap_or(0).cast_signed();
        let request = WatchCreateRequest {
            key,
            range_end,
            start_revision,
            ..WatchCreateRequest::default()
        };
        self.add_request(
            revision.map_or(ActionKind::Watch, ActionKind::WatchFrom),
            ClientRequest::Watch(request),
        );
    }

    fn add_stop(&mut self, job: Job) {
        let step = Ok(match job.stop {
            session::Input::Submit { line, .. } => Step::Type(Command::new(line)),
            _ => Step::Interrupt(job.shell),
        });
        self.actions.push(Action {
            kind: ActionKind::Stop(job.kind),
            step,
            request: None,
        });
    }

    fn add_for_key(&mut self, key: &Bytes, revision: Option<u64>) -> Option<()> {
        let (session, keys) = (self.writer.session, (key.clone(), Bytes::new()));
        let latest = facts::key_at(session, self.member, key, None)?;
        let shown = facts::key_at(session, self.member, key, revision)?;
        if shown.at == latest.at && !latest.tombstone {
            self.add_for_current_value(&latest);
            return Some(());
        }
        // For a deletion, the value to bring back is the one that it deleted.
        let old = match shown.tombstone {
            true => facts::key_at(session, self.member, key, Some(shown.at.main - 1)),
            false => Some(shown),
        };
        let oldest = facts::readable_revisions(session, self.member).0;
        // A value can be read at the compacted revision, even if it was written before that.
        let is_readable = |old: &KeyDetail| {
            let at_oldest =
                || facts::key_at(session, self.member, key, Some(oldest)).map(|detail| detail.at);
            !old.tombstone && (old.modified >= oldest || at_oldest() == Some(old.at))
        };
        let Some(old) = old.filter(is_readable) else {
            self.add_watch(keys, None);
            return Some(());
        };
        if latest.tombstone || latest.value != old.value {
            let loses_lease = has_lease(&old) && !has_lease(&latest);
            self.add_call(
                ActionKind::Restore { loses_lease },
                put_if_unchanged(&latest, &old.value),
            );
        }
        let revision = old.modified.max(oldest);
        self.add_call(
            ActionKind::ReadAt(revision),
            Request::Range(read(keys.clone(), revision)),
        );
        self.add_watch(keys, Some(revision));
        Some(())
    }

    fn add_for_current_value(&mut self, latest: &KeyDetail) {
        let keys = (latest.key.clone(), Bytes::new());
        self.add_call(ActionKind::Change, Request::Put(put(latest, &latest.value)));
        self.add_watch(keys.clone(), None);
        self.add_call(ActionKind::Delete, delete(keys));
    }

    fn add_for_revision(&mut self, revision: u64) {
        let (oldest, newest) = facts::readable_revisions(self.writer.session, self.member);
        if !(oldest..=newest).contains(&revision) {
            return;
        }
        let all_keys = (Bytes::from_static(b"\0"), Bytes::from_static(b"\0"));
        self.add_call(
            ActionKind::ReadAt(revision),
            Request::Range(read(all_keys.clone(), revision)),
        );
        self.add_watch(all_keys, Some(revision));
        if revision > oldest {
            let request = CompactionRequest {
                revision: revision.cast_signed(),
                physical: false,
            };
            self.add_call(ActionKind::Compact(revision), Request::Compact(request));
        }
    }

    fn add_for_prefix(&mut self, prefix: &Bytes) {
        let keys = (prefix.clone(), prefix_end(prefix));
        self.add_call(ActionKind::Read, Request::Range(read(keys.clone(), 0)));
        self.add_watch(keys.clone(), None);
        self.add_call(ActionKind::Delete, delete(keys));
    }

    fn add_for_lease(&mut self, lease: LeaseId) {
        let (session, id) = (self.writer.session, lease.0);
        if session.lease_models_of(&[lease]).is_empty() {
            return;
        }
        let jobs = facts::jobs_renewing(session, lease);
        if jobs.is_empty() {
            self.add_call(
                ActionKind::Renew,
                Request::LeaseKeepAlive(LeaseKeepAliveRequest { id }),
            );
            self.add_request(ActionKind::KeepRenewing, ClientRequest::KeepAlive(id));
        } else if session.health().quorum
            && jobs
                .iter()
                .all(|job| job.is_stalled && job.has_one_endpoint)
        {
            self.add_request(
                ActionKind::RenewOnAllEndpoints,
                ClientRequest::KeepAlive(id),
            );
        }
        for job in jobs.into_iter().take(OFFERED_STOPS_MAX) {
            self.add_stop(job);
        }
        self.add_call(
            ActionKind::Revoke,
            Request::LeaseRevoke(LeaseRevokeRequest { id }),
        );
    }

    fn add_for_watch(&mut self, watch: &Subject) -> Option<()> {
        let session = self.writer.session;
        let lane = facts::watch_lane(session, self.member, watch)?;
        let keys = (lane.watch.key.clone(), lane.watch.range_end.clone());
        let (oldest, newest) = facts::readable_revisions(session, self.member);
        let resume_revision = lane.resume_revision.filter(|revision| *revision >= oldest);
        match lane.status {
            WatchStatus::Connected | WatchStatus::Connecting => {
                let job = session.jobs().into_iter().find(|job| lane.is_of(job))?;
                if let Some((_, Some(_))) = lane.connections.last()
                    && job.has_one_endpoint
                    && resume_revision.is_some()
                {
                    self.add_watch(keys, resume_revision);
                    self.actions.last_mut()?.kind = ActionKind::WatchOnAllEndpoints;
                }
                self.add_stop(job);
            }
            WatchStatus::Ended if resume_revision.is_some() => {
                self.add_watch(keys, resume_revision);
            }
            // With these revisions, no change can fall between the read and the watch.
            _ => {
                self.add_call(
                    ActionKind::ReadAt(newest),
                    Request::Range(read(keys.clone(), newest)),
                );
                self.add_watch(keys, Some(newest + 1));
            }
        }
        Some(())
    }

    fn add_for_member(&mut self, index: usize) -> Option<()> {
        let cluster = self.writer.session.cluster();
        let member = cluster
            .members
            .get(index)
            .filter(|member| !member.is_removed_and_down())?;
        let sim = |verb: &str| format!("sim {verb} {}", member.name);
        let is_cut = |other: &usize| {
            let mut links = cluster.links.iter().filter(|link| link.cut_since.is_some());
            links.any(|link| [[index, *other], [*other, index]].contains(&[link.from, link.to]))
        };
        let heals: Vec<String> = (0..cluster.members.len())
            .filter(is_cut)
            .map(|other| format!("{} {}", sim("heal"), cluster.member_name(other)))
            .collect();
        let is_running = member.power != Power::Down;
        // Only the leader accepts a transfer.
        let leader = cluster
            .leader
            .and_then(|leader| cluster.members.get(leader));
        let can_lead = member.power == Power::Up && !member.learner && heals.is_empty();
        let transfer = leader
            .filter(|leader| can_lead && leader.id != member.id)
            .map(|leader| {
                let command = format!("etcdctl move-leader {}", member.id);
                self.writer.with_endpoints(&command, &leader.client)
            });
        for (kind, applies, text) in [
            (ActionKind::Kill, is_running, sim("kill")),
            (ActionKind::Restart, !is_running, sim("restart")),
            (
                ActionKind::CutOff,
                heals.len() + 1 < cluster.members.len(),
                sim("isolate"),
            ),
            (ActionKind::Reconnect, !heals.is_empty(), heals.join("; ")),
            (ActionKind::Freeze, member.power == Power::Up, sim("freeze")),
            (ActionKind::Thaw, member.power == Power::Frozen, sim("thaw")),
            (
                ActionKind::MakeLeader,
                transfer.is_some(),
                transfer.unwrap_or_default(),
            ),
        ] {
            if applies {
                self.actions.push(Action {
                    kind,
                    step: Ok(Step::Type(Command::new(text))),
                    request: None,
                });
            }
        }
        Some(())
    }
}
