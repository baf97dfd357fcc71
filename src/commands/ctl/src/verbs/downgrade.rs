//! `downgrade validate|enable|cancel`. It must not know how answers look.

use etcd::api;

use super::unary::{self, Purpose};
use super::{Failure, Invocation, JobContext, Next};

/// Asks for a step of a downgrade: 0 whether it is possible, 1 its beginning, 2 its end.
pub(super) fn begin(mut invocation: Invocation, context: &mut JobContext, action: i32) -> Next {
    let bad = |text| Err(Failure::new(Failure::BAD_ARGS, text));
    let version = match invocation.args() {
        _ if action == 2 => String::new(),
        [] => return bad("TARGET_VERSION not provided"),
        [version] if version.is_empty() => return bad("target version not provided"),
        [version] => String::from_utf8_lossy(version).into_owned(),
        _ => return bad("too many arguments"),
    };
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let request = api::Request::Downgrade(api::DowngradeRequest { action, version });
    unary::call(context, request, timeout, Purpose::Downgrade { action })
}
