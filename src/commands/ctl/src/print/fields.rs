//! The fields format: `"Name" : value` lines. It must not know the other formats.

use etcd::api::{self, response_op::Response};
use units::LeaseId;
use units::golang::{quote, quote_short};

use super::simple::event_name;
use super::{At, Health, Status};
use crate::manner::Manner;

/// Lines of names and values.
pub(crate) struct Lines {
    text: String,
    manner: &'static Manner,
    hex: bool,
}

impl Lines {
    pub(crate) const fn new(manner: &'static Manner, hex: bool) -> Self {
        Self {
            text: String::new(),
            manner,
            hex: hex && manner.terse_fields,
        }
    }

    /// The same without lines, for an answer within an answer.
    const fn anew(&self) -> Self {
        Self {
            text: String::new(),
            ..*self
        }
    }

    fn field(&mut self, name: &str, value: impl std::fmt::Display) {
        self.text.push_str(&format!("\"{name}\" : {value}\n"));
    }

    fn quoted(&mut self, name: &str, value: &[u8]) {
        let quoted = if self.manner.short_delete {
            quote_short(value)
        } else {
            quote(value)
        };
        self.field(name, quoted);
    }

    /// The id of a member or a cluster.
    fn id(&mut self, name: &str, id: u64) {
        if self.hex {
            self.field(name, format_args!("{id:x}"));
        } else {
            self.field(name, id);
        }
    }

    fn lease(&mut self, name: &str, id: i64) {
        if self.hex {
            self.field(name, LeaseId(id));
        } else {
            self.field(name, id);
        }
    }

    fn end(&mut self) {
        self.text.push('\n');
    }

    fn head(&mut self, header: Option<api::ResponseHeader>) {
        let header = header.unwrap_or_default();
        self.id("ClusterID", header.cluster_id);
        self.id("MemberID", header.member_id);
        if header.revision > 0 || !self.manner.terse_fields {
            self.field("Revision", header.revision);
        }
        self.field("RaftTerm", header.raft_term);
    }

    fn pair(&mut self, prefix: &str, kv: &api::KeyValue) {
        self.quoted(&format!("{prefix}Key"), &kv.key);
        self.field(&format!("{prefix}CreateRevision"), kv.create_revision);
        self.field(&format!("{prefix}ModRevision"), kv.mod_revision);
        self.field(&format!("{prefix}Version"), kv.version);
        self.quoted(&format!("{prefix}Value"), &kv.value);
        self.lease(&format!("{prefix}Lease"), kv.lease);
    }

    pub(crate) fn header(mut self, header: Option<api::ResponseHeader>) -> String {
        self.head(header);
        self.text
    }

    pub(crate) fn put(mut self, answer: &api::PutResponse) -> String {
        self.head(answer.header);
        if let Some(kv) = &answer.prev_kv {
            self.pair("Prev", kv);
        }
        self.text
    }

    pub(crate) fn get(mut self, answer: &api::RangeResponse) -> String {
        self.head(answer.header);
        for kv in &answer.kvs {
            self.pair("", kv);
        }
        self.field("More", answer.more);
        self.field("Count", answer.count);
        self.text
    }

    pub(crate) fn del(mut self, answer: &api::DeleteRangeResponse) -> String {
        self.head(answer.header);
        self.field("Deleted", answer.deleted);
        for kv in &answer.prev_kvs {
            self.pair("Prev", kv);
        }
        self.text
    }

    pub(crate) fn txn(mut self, answer: &api::TxnResponse) -> String {
        self.head(answer.header);
        self.field("Succeeded", answer.succeeded);
        for op in &answer.responses {
            let part = match &op.response {
                Some(Response::Range(answer)) => self.anew().get(answer),
                Some(Response::Put(answer)) => self.anew().put(answer),
                Some(Response::DeleteRange(answer)) => self.anew().del(answer),
                // Nothing that can be typed makes one.
                Some(Response::Txn(_)) | None => String::new(),
            };
            self.text.push_str(&part);
        }
        self.text
    }

    pub(crate) fn watch(mut self, answer: &api::WatchResponse) -> String {
        self.head(answer.header);
        for event in &answer.events {
            self.field("Type", event_name(event));
            if let Some(kv) = &event.prev_kv {
                self.pair("Prev", kv);
            }
            self.pair("", &event.kv.clone().unwrap_or_default());
        }
        self.text
    }

    pub(crate) fn grant(mut self, answer: &api::LeaseGrantResponse) -> String {
        self.head(answer.header);
        self.lease("ID", answer.id);
        self.field("TTL", answer.ttl);
        self.text
    }

    pub(crate) fn keep_alive(mut self, answer: &api::LeaseKeepAliveResponse) -> String {
        self.head(answer.header);
        self.lease("ID", answer.id);
        self.field("TTL", answer.ttl);
        self.text
    }

    pub(crate) fn time_to_live(mut self, answer: &api::LeaseTimeToLiveResponse) -> String {
        self.head(answer.header);
        self.lease("ID", answer.id);
        self.field("TTL", answer.ttl);
        self.field("GrantedTTL", answer.granted_ttl);
        for key in &answer.keys {
            self.quoted("Key", key);
        }
        self.text
    }

    pub(crate) fn alarms(mut self, answer: &api::AlarmResponse) -> String {
        self.head(answer.header);
        for member in &answer.alarms {
            self.id("MemberID", member.member_id);
            self.field("AlarmType", member.alarm().name());
            self.end();
        }
        self.text
    }

    pub(crate) fn leases(mut self, answer: &api::LeaseLeasesResponse) -> String {
        self.head(answer.header);
        for lease in &answer.leases {
            self.lease("ID", lease.id);
        }
        self.text
    }

    pub(crate) fn role(mut self, answer: &api::AuthRoleGetResponse) -> String {
        self.head(answer.header);
        for permission in &answer.perm {
            let kind = match permission.perm_type() {
                api::PermissionType::Read => " READ",
                api::PermissionType::Write => " WRITE",
                api::PermissionType::Readwrite => " READWRITE",
            };
            self.field("PermType", kind);
            self.quoted("Key", &permission.key);
            self.quoted("RangeEnd", &permission.range_end);
        }
        self.text
    }

    pub(crate) fn roles(mut self, answer: &api::AuthNamesResponse) -> String {
        self.head(answer.header);
        self.text.push_str("\"Roles\" :");
        for name in &answer.names {
            self.text.push(' ');
            self.text.push_str(&quote(name.as_bytes()));
        }
        self.end();
        self.text
    }

    pub(crate) fn member_list(mut self, answer: &api::MemberListResponse) -> String {
        self.head(answer.header);
        for member in &answer.members {
            self.id("ID", member.id);
            self.quoted("Name", member.name.as_bytes());
            for url in &member.peer_urls {
                self.quoted("PeerURL", url.as_bytes());
            }
            for url in &member.client_urls {
                self.quoted("ClientURL", url.as_bytes());
            }
            self.field("IsLearner", member.is_learner);
            self.end();
        }
        self.text
    }

    pub(crate) fn health(mut self, rows: &[Health]) -> String {
        for row in rows {
            self.quoted("Endpoint", row.endpoint.as_bytes());
            self.field("Health", row.error.is_empty());
            self.field("Took", &row.took);
            self.field("Error", &row.error);
            self.end();
        }
        self.text
    }

    pub(crate) fn snapshot(mut self, status: &Status) -> String {
        self.field("Hash", status.hash);
        self.field("Revision", status.revision);
        self.field("Keys", status.total_key);
        self.field("Size", status.total_size);
        if self.manner.tells_saved_version {
            self.field("Version", &status.version);
        }
        self.text
    }

    pub(crate) fn hash_kv(mut self, rows: &[At<api::HashKvResponse>]) -> String {
        for At { endpoint, answer } in rows {
            self.head(answer.header);
            self.quoted("Endpoint", endpoint.as_bytes());
            self.field("Hash", answer.hash);
            if self.manner.tells_hash_revision {
                self.field("HashRevision", answer.hash_revision);
            }
            self.end();
        }
        self.text
    }

    pub(crate) fn status(mut self, rows: &[At<api::StatusResponse>]) -> String {
        for At { endpoint, answer } in rows {
            self.head(answer.header);
            let storage = self.manner.tells_storage;
            self.quoted("Version", answer.version.as_bytes());
            if storage {
                self.quoted("StorageVersion", answer.storage_version.as_bytes());
            }
            self.field("DBSize", answer.db_size);
            if storage {
                self.field("DBSizeInUse", answer.db_size_in_use);
                self.field("DBSizeQuota", answer.db_size_quota);
            }
            self.field("Leader", answer.leader);
            self.field("IsLearner", answer.is_learner);
            self.field("RaftIndex", answer.raft_index);
            if !storage {
                self.field("RaftTerm", answer.raft_term);
            }
            self.field("RaftAppliedIndex", answer.raft_applied_index);
            self.field("Errors", format!("[{}]", answer.errors.join(" ")));
            self.quoted("Endpoint", endpoint.as_bytes());
            if storage {
                let downgrade = answer.downgrade_info.clone().unwrap_or_default();
                self.quoted(
                    "DowngradeTargetVersion",
                    downgrade.target_version.as_bytes(),
                );
                self.field("DowngradeEnabled", downgrade.enabled);
            }
            self.end();
        }
        self.text
    }
}

/// A header as Go's protobuf text: what `%v` makes of it.
pub(crate) fn go_header(header: api::ResponseHeader) -> String {
    let fields = [
        ("cluster_id", header.cluster_id.to_string()),
        ("member_id", header.member_id.to_string()),
        ("revision", header.revision.to_string()),
        ("raft_term", header.raft_term.to_string()),
    ];
    let shown = fields.iter().filter(|(_, value)| value != "0");
    shown
        .map(|(name, value)| format!("{name}:{value} "))
        .collect()
}
