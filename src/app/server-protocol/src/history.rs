//! Bounds the memory that a session's history uses while external clients keep sending requests.

use session::{ExternalAction, Session, script::INPUTS_MAX};

use crate::PortRequest;

/// An amount of history.
#[derive(Clone, Copy, Debug)]
struct Size {
    inputs: usize,
    message_bytes: usize,
}

/// How much more history a session may keep before all of it is discarded.
///
/// Freeing compacted revisions changes the state hash, so no earlier moment can be replayed into
/// the present afterward. That is why the history is discarded whole. The session's script
/// keeps what had been recorded by the first discard.
#[derive(Clone, Copy, Debug)]
pub struct HistoryBudget {
    left: Size,
    /// The budget after each discard.
    refill: Size,
}

impl HistoryBudget {
    /// The budget of a headless server. Once its recording is cut, the history is of no use.
    pub const HEADLESS: Self = Self {
        left: Size {
            inputs: INPUTS_MAX,
            message_bytes: 128 << 20,
        },
        refill: Size {
            inputs: 5_000,
            message_bytes: 8 << 20,
        },
    };

    /// The budget of a browser tab, which also stores keyframes for rewinding, and never returns
    /// wasm memory to the system.
    pub const BROWSER: Self = {
        let size = Size {
            inputs: 50_000,
            message_bytes: 16 << 20,
        };
        Self {
            left: size,
            refill: size,
        }
    };

    /// Accounts for a request that is about to be applied. If it does not fit, discards the
    /// session's history.
    pub fn spend(&mut self, session: &mut Session, request: &PortRequest) {
        let Some(bytes) = recorded_bytes(request).filter(|_| !session.is_in_past()) else {
            return;
        };
        if self.left.inputs == 0 || self.left.message_bytes < bytes {
            session.discard_history();
            self.left = self.refill;
        }
        self.left.inputs -= 1;
        self.left.message_bytes = self.left.message_bytes.saturating_sub(bytes);
    }
}

/// Returns the size of a request's payload, or `None` if the session does not record the request.
fn recorded_bytes(request: &PortRequest) -> Option<usize> {
    match request {
        PortRequest::Does(_, ExternalAction::Call(call)) => {
            Some(call.message.as_ref().map_or(0, |message| message.len()))
        }
        PortRequest::Does(_, ExternalAction::Message(message)) => Some(message.len()),
        PortRequest::Does(..) => Some(0),
        PortRequest::Line(_, line) => Some(line.len()),
        PortRequest::Beat
        | PortRequest::Connected(_)
        | PortRequest::Visit(_)
        | PortRequest::Abandon(_) => None,
    }
}
