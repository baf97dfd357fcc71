//! What a member tells about itself: members, status, hashes.

use super::{
    CallKey, Output, Server,
    api::{Error, Response},
    backend::Buckets,
    store::Store,
    waiter::ReadWaiter,
};
use units::NodeId;

/// Hashes that a member remembers (`hashStorageMaxSize`).
const HASHES_MAX: usize = 10;

impl Server {
    pub(super) fn member_list(
        &mut self,
        call: CallKey,
        list: api::MemberListRequest,
        out: &mut Vec<Output>,
    ) {
        if list.linearizable {
            return self.read(ReadWaiter::Members(call), out);
        }
        let response = api::MemberListResponse {
            header: Some(self.header(0)),
            members: self.state.members.values().cloned().collect(),
        };
        out.push(Output::Answer(call, Ok(Response::MemberList(response))));
    }

    /// The version whose layout the backend has, where the backend says so.
    pub(super) fn storage_version(&self) -> String {
        match self.manner().tells_storage {
            true => self.cluster_version().to_owned(),
            false => String::new(),
        }
    }

    /// What a member says of itself; `/metrics` is told more.
    pub(super) fn status(&self, call: CallKey, counts: bool, out: &mut Vec<Output>) {
        let status = self.vitals();
        let response = if counts {
            Response::Metrics(Box::new(api::Metrics {
                status,
                log_syncs: self.log_syncs.clone(),
            }))
        } else {
            Response::Status(status)
        };
        out.push(Output::Answer(call, Ok(response)));
    }

    fn vitals(&self) -> api::StatusResponse {
        let leader = self.raft.leader();
        let lost = (leader == NodeId::NONE).then(|| Error::NoLeader.to_string());
        let trims = self.manner().trims_messages;
        let alarms = self.state.alarms.iter().map(|alarm| alarm.to_text(trims));
        let errors = lost.into_iter().chain(alarms).collect();
        let tells = self.manner().tells_storage;
        api::StatusResponse {
            header: Some(self.header_now()),
            version: self.flags.release.version().to_owned(),
            db_size: self.state.file_bytes().cast_signed(),
            leader: leader.0,
            raft_index: self.raft.log().committed().0,
            raft_term: self.state.term.0,
            raft_applied_index: self.state.applied.0,
            errors,
            db_size_in_use: self.state.pages.in_use().cast_signed(),
            is_learner: self.is_learner(),
            storage_version: self.storage_version(),
            db_size_quota: if tells {
                self.flags.quota().cast_signed()
            } else {
                0
            },
            downgrade_info: tells.then(|| api::DowngradeInfo {
                enabled: self.state.is_downgrading(),
                target_version: self.state.downgrade.clone().unwrap_or_default(),
            }),
        }
    }

    /// Rewrites the backend without free pages; the applied state is the same after it. A 3.5
    /// server answers without a header.
    pub(super) fn defragment(&mut self, call: CallKey, out: &mut Vec<Output>) {
        self.state.pack(0);
        out.push(Output::Commit);
        let response = api::DefragmentResponse { header: None };
        out.push(Output::Answer(call, Ok(Response::Defragment(response))));
    }

    /// Hashes the whole backend.
    pub(super) fn hash_all(&self, call: CallKey, out: &mut Vec<Output>) {
        let response = api::HashResponse {
            header: Some(self.header_now()),
            hash: Buckets::of(&self.state).hash_of_contents(),
        };
        out.push(Output::Answer(call, Ok(Response::Hash(response))));
    }

    /// Keeps the hash of what the compaction just done has found.
    pub(super) fn remember_hash(&mut self, before: &Store) {
        let revision = self.state.store.compacted();
        self.hashes.push_back(api::HashKvResponse {
            header: None,
            hash: before.hash_at(revision),
            compact_revision: before.compacted(),
            hash_revision: revision,
        });
        if self.hashes.len() > HASHES_MAX {
            self.hashes.pop_front();
        }
    }

    /// The hashes that it can answer with. All releases keep them, for a cluster may go on as
    /// another one.
    pub(super) fn known_hashes(&self) -> impl Iterator<Item = &api::HashKvResponse> {
        let knows = self.manner().remembers_hashes;
        self.hashes.iter().filter(move |_| knows)
    }

    /// Hashes the keys up to a revision (0: all). A hash that is remembered for it is taken, even
    /// where 0 is the revision of a compaction, or a later one has passed.
    pub(super) fn hash_kv(&self, call: CallKey, revision: i64, out: &mut Vec<Output>) {
        if let Some(known) = self
            .known_hashes()
            .find(|hash| hash.hash_revision == revision)
        {
            let header = Some(self.header_now());
            let known = api::HashKvResponse { header, ..*known };
            return out.push(Output::Answer(call, Ok(Response::HashKv(known))));
        }
        let hash = self.state.store.hash_kv(revision);
        let answer = hash.map(|hash| {
            Response::HashKv(api::HashKvResponse {
                header: Some(self.header_now()),
                hash,
                compact_revision: self.state.store.compacted(),
                hash_revision: if self.manner().tells_hash_revision {
                    let now = self.state.store.revision().cast_signed();
                    if revision == 0 { now } else { revision }
                } else {
                    0
                },
            })
        });
        out.push(Output::Answer(call, answer));
    }
}
