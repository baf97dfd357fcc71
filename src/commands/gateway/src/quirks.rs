//! The differences between the HTTP gateways of etcd releases, with one named field for each.
//!
//! etcd 3.7 uses grpc-gateway 2 with `protojson` and a newer Go HTTP server. etcd 3.5 uses
//! grpc-gateway 1 with `jsonpb`.

use etcd::api::Rpc;
use units::Release;

/// The gateway behavior that is specific to one etcd release.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Quirks {
    /// Whether requests and responses are converted with Go's `protojson` rather than `jsonpb`.
    pub(super) uses_protojson: bool,
    /// Whether an error body is a gRPC status with only `code` and `message`. This also applies to
    /// an unknown path or a wrong HTTP method.
    pub(super) errors_as_grpc_status: bool,
    /// Whether an invalid message silently ends a request stream even if it is the first message.
    pub(super) ignores_stream_errors: bool,
    /// Whether grpc-gateway treats the text after a path's last colon as a custom verb, as in
    /// `/v3/kv/put:verb`. A trailing colon with nothing after it is ignored.
    pub(super) parses_path_verbs: bool,
    /// Whether a timeout inside the member is reported as `DeadlineExceeded` rather than `Unknown`.
    pub(super) keeps_deadline_code: bool,
    /// Whether paths are cleaned before percent-decoding rather than after, and the redirect to the
    /// clean path uses status 307 rather than 301.
    pub(super) redirects_temporarily: bool,
    /// Whether the `maintenance/hashkv` endpoint exists.
    pub(super) has_hash_kv: bool,
    /// Whether `/version` includes the storage version.
    pub(super) reports_storage_version: bool,
    /// Whether `/livez` and `/readyz` exist, and `/health` accepts `serializable=true`.
    pub(super) has_probes: bool,
    /// Whether the content type of `/metrics` includes `escaping=underscores`.
    pub(super) reports_metric_escaping: bool,
    /// The HTTP status code for a canceled call.
    pub(super) canceled_status: u16,
}

static V3_5: Quirks = build_quirks(false);
static V3_7: Quirks = build_quirks(true);

const fn build_quirks(is_v3_7: bool) -> Quirks {
    Quirks {
        uses_protojson: is_v3_7,
        errors_as_grpc_status: is_v3_7,
        ignores_stream_errors: is_v3_7,
        parses_path_verbs: !is_v3_7,
        keeps_deadline_code: is_v3_7,
        redirects_temporarily: is_v3_7,
        has_hash_kv: is_v3_7,
        reports_storage_version: is_v3_7,
        has_probes: is_v3_7,
        reports_metric_escaping: is_v3_7,
        canceled_status: if is_v3_7 { 499 } else { 408 },
    }
}

impl Quirks {
    pub(super) const fn for_release(release: Release) -> &'static Self {
        match release {
            Release::V3_5 => &V3_5,
            Release::V3_7 => &V3_7,
        }
    }

    /// Whether the gateway of this release exposes the RPC.
    pub(super) fn supports(&self, rpc: Rpc) -> bool {
        self.has_hash_kv || rpc != Rpc::HashKv
    }
}
