//! Serves the member list, status, defragment and hash requests.

use super::{
    CallKey, Output, Server,
    api::{Error, Response},
    backend::Buckets,
    store::Store,
    waiter::ReadWaiter,
};
use units::NodeId;

/// The maximum number of KV hashes that a member retains, each recorded at one compaction (etcd's
/// `hashStorageMaxSize`).
const MAX_COMPACTION_HASHES: usize = 10;

impl Server {
    pub(super) fn handle_member_list(
        &mut self,
        call: CallKey,
        list: api::MemberListRequest,
        out: &mut Vec<Output>,
    ) {
        if list.linearizable {
            return self.start_linearizable_read(ReadWaiter::Members(call), out);
        }
        let response = api::MemberListResponse {
            header: Some(self.response_header_at_revision(0)),
            members: self.state.members.values().cloned().collect(),
        };
        out.push(Output::Answer(call, Ok(Response::MemberList(response))));
    }

    /// Returns the storage schema version, or an empty string if this release does not report one.
    pub(super) fn storage_version(&self) -> String {
        match self.quirks().tells_storage {
            true => self.cluster_version().to_owned(),
            false => String::new(),
        }
    }

    /// Responds with the member's status, or with its metrics, which include the status.
    pub(super) fn handle_status(&self, call: CallKey, with_metrics: bool, out: &mut Vec<Output>) {
        let status = self.status_response();
        let response = if with_metrics {
            Response::Metrics(Box::new(api::Metrics {
                status,
                log_syncs: self.log_syncs.clone(),
                counters: self.counters,
                pending_proposals: self.waiters.len() as u64,
                quota_bytes: self.flags.quota(),
                keys: self.state.store.alive() as u64,
                compact_revision: self.state.store.compacted(),
                watch_streams: self.hub.streams().len() as u64,
                watchers: self.hub.len() as u64,
                slow_watchers: (self.hub.unsynced() + self.hub.victims()) as u64,
            }))
        } else {
            Response::Status(status)
        };
        out.push(Output::Answer(call, Ok(response)));
    }

    fn status_response(&self) -> api::StatusResponse {
        let leader = self.raft.leader();
        let no_leader_error = (leader == NodeId::NONE).then(|| Error::NoLeader.to_string());
        let trims = self.quirks().trims_messages;
        let alarms = self.state.alarms.iter().map(|alarm| alarm.to_text(trims));
        let errors = no_leader_error.into_iter().chain(alarms).collect();
        let reports_storage = self.quirks().tells_storage;
        api::StatusResponse {
            header: Some(self.current_header()),
            version: self.flags.release.version().to_owned(),
            db_size: self.state.file_bytes().cast_signed(),
            leader: leader.0,
            raft_index: self.raft.log().committed().0,
            raft_term: self.state.term.0,
            raft_applied_index: self.state.applied.0,
            errors,
            db_size_in_use: self.state.pages.bytes_in_use().cast_signed(),
            is_learner: self.is_learner(),
            storage_version: self.storage_version(),
            db_size_quota: if reports_storage {
                self.flags.quota().cast_signed()
            } else {
                0
            },
            downgrade_info: reports_storage.then(|| api::DowngradeInfo {
                enabled: self.state.is_downgrading(),
                target_version: self.state.downgrade.clone().unwrap_or_default(),
            }),
        }
    }

    /// Rewrites the backend without free pages. The applied state does not change. As in etcd 3.5,
    /// the response has no header.
    pub(super) fn handle_defragment(&mut self, call: CallKey, out: &mut Vec<Output>) {
        self.state.rewrite_backend(0);
        out.push(Output::Commit);
        let response = api::DefragmentResponse { header: None };
        out.push(Output::Answer(call, Ok(Response::Defragment(response))));
    }

    /// Responds with a hash of the whole backend.
    pub(super) fn handle_hash(&self, call: CallKey, out: &mut Vec<Output>) {
        let response = api::HashResponse {
            header: Some(self.current_header()),
            hash: Buckets::from_state(&self.state).hash_of_contents(),
        };
        out.push(Output::Answer(call, Ok(Response::Hash(response))));
    }

    /// Records the KV hash at the revision that was just compacted. `before` is the store before
    /// the compaction.
    pub(super) fn record_compaction_hash(&mut self, before: &Store) {
        let revision = self.state.store.compacted();
        self.hashes.push_back(api::HashKvResponse {
            header: None,
            hash: before.kv_hash_at_revision_unchecked(revision),
            compact_revision: before.compacted(),
            hash_revision: revision,
        });
        if self.hashes.len() > MAX_COMPACTION_HASHES {
            self.hashes.pop_front();
        }
    }

    /// Returns the KV hashes recorded at recent compactions, or nothing if the simulated release
    /// lacks this feature. The hashes are recorded regardless of the release, because a running
    /// simulation can switch releases.
    pub(super) fn compaction_hashes(&self) -> impl Iterator<Item = &api::HashKvResponse> {
        let is_supported = self.quirks().remembers_hashes;
        self.hashes.iter().filter(move |_| is_supported)
    }

    /// Responds to `HashKV` with the hash of the keys up to `revision`, where 0 means the current
    /// revision. If a compaction recorded a hash for exactly `revision`, that hash is returned
    /// instead, even when `revision` is 0 or is no longer available.
    pub(super) fn handle_hash_kv(&self, call: CallKey, revision: i64, out: &mut Vec<Output>) {
        if let Some(stored) = self
            .compaction_hashes()
            .find(|hash| hash.hash_revision == revision)
        {
            let header = Some(self.current_header());
            let stored = api::HashKvResponse { header, ..*stored };
            return out.push(Output::Answer(call, Ok(Response::HashKv(stored))));
        }
        let hash = self.state.store.hash_kv(revision);
        let result = hash.map(|hash| {
            Response::HashKv(api::HashKvResponse {
                header: Some(self.current_header()),
                hash,
                compact_revision: self.state.store.compacted(),
                hash_revision: if self.quirks().tells_hash_revision {
                    let now = self.state.store.revision().cast_signed();
                    if revision == 0 { now } else { revision }
                } else {
                    0
                },
            })
        });
        out.push(Output::Answer(call, result));
    }
}
