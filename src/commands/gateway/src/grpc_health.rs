//! The standard gRPC health service. etcd registers only the empty service name, which stands for
//! the whole server, and always reports it as serving (`v3rpc/health.go`).

use prost::Message as _;

use super::grpc::Status;
use ctl::context::JobContext;
use units::Release;

pub(super) const SERVICE: &str = "grpc.health.v1.Health";

/// Encoded `HealthCheckResponse` messages.
const SERVING: &[u8] = &[8, 1];
const SERVICE_UNKNOWN: &[u8] = &[8, 3];

/// An encoded `HealthListResponse` that maps the empty name to [`SERVING`].
const ALL_SERVING: &[u8] = &[10, 6, 10, 0, 18, 2, 8, 1];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum HealthMethod {
    Check,
    Watch,
    List,
}

impl HealthMethod {
    pub(super) fn from_name(context: &JobContext, name: &str) -> Option<Self> {
        match name {
            "Check" => Some(Self::Check),
            "Watch" => Some(Self::Watch),
            "List" if context.release == Release::V3_7 => Some(Self::List),
            _ => None,
        }
    }

    /// Returns the encoded response to an encoded request.
    pub(super) fn respond(self, request: &[u8]) -> Result<&'static [u8], Status> {
        // A request's only field is the service name, which is how prost encodes a string.
        let is_known = String::decode(request).is_ok_and(|service| service.is_empty());
        match self {
            Self::List => Ok(ALL_SERVING),
            Self::Check | Self::Watch if is_known => Ok(SERVING),
            Self::Check => Err(Status::new(5, "unknown service")),
            Self::Watch => Ok(SERVICE_UNKNOWN),
        }
    }
}
