//! The hint for a Redis command that the shell has rejected.

use crate::{
    Session,
    analysis::newest_state,
    commands::{KeyState, redis_to_etcdctl, strip_prompt},
    terminal::shell::Shell,
    view::{Hint, HintKind, LineKind},
};
use units::LeaseId;

/// Returns the etcdctl equivalent of the command on `line`, for the current contents of the store.
pub(super) fn hint(session: &Session, shell: &Shell, line: u64) -> Option<Hint> {
    let mut lines = shell.transcript.lines_from(line);
    let typed = lines.next().filter(|typed| typed.id == line)?;
    let mut output = lines.take_while(|line| line.kind != LineKind::Command);
    if session.task().is_some() || !output.any(|line| line.objection.is_some()) {
        return None;
    }
    let lookup = |key: &str| {
        let pair = newest_state(&session.scene).and_then(|state| state.store.get(key.as_bytes()));
        pair.map_or_else(KeyState::default, |pair| KeyState {
            value: Some(String::from_utf8_lossy(&pair.value).into_owned()),
            lease: (pair.lease != 0).then(|| LeaseId(pair.lease).to_string()),
        })
    };
    Some(Hint {
        why: HintKind::Redis,
        line: Some(redis_to_etcdctl(strip_prompt(&typed.text), &lookup)?),
    })
}
