//! Opens a lecture's demonstration, and plays it with the clicker.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;

use super::Place;
use crate::{presentation::Direction, tab::Tab};
use lesson::lecture::{Content, OwnPart};
use session::{Seek, Session, play::Demonstration};
use ui_host::host::{Host, links};
use units::StateHash;

/// The panel state with the hash of the script that a session demonstrates.
const SCRIPT_KEY: &str = "demonstration";
/// The panel state with the number of inputs at which a press found the lecture's end.
const ENDED_KEY: &str = "lecture-ended";

thread_local! {
    /// The latest demonstration, with the hash of its script. A reload replays it again.
    static LOADED: RefCell<Option<(String, Rc<Demonstration>)>> = const { RefCell::new(None) };
}

fn hash_of(script: &str) -> String {
    StateHash::new()
        .bytes(script.as_bytes())
        .finish()
        .to_string()
}

async fn load(host: &Host, script: &str) -> Option<Rc<Demonstration>> {
    let hash = hash_of(script);
    if let Some((_, loaded)) = LOADED
        .with_borrow(Clone::clone)
        .filter(|(other, _)| *other == hash)
    {
        return Some(loaded);
    }
    let loaded = Rc::new(Demonstration::new(
        &links::replay_in_background(host, script).await?,
    ));
    LOADED.set(Some((hash, loaded.clone())));
    Some(loaded)
}

/// Opens the demonstration before its first command, or after its last if the clicker came backward.
pub(super) async fn open(
    host: &Host,
    script: &str,
    arrival: Option<Direction>,
    opening: u32,
) -> Option<()> {
    let demonstration = load(host, script).await?;
    host.is_current_opening(opening).then(|| {
        Tab::Playground.select(host);
        host.open_prepared_cluster(match arrival {
            Some(Direction::Backward) => demonstration.end(),
            _ => demonstration.start(),
        });
        host.set_panel_state(SCRIPT_KEY, hash_of(script));
    })
}

/// Whether the active session is a demonstration that has yet to run a command.
pub fn is_at_demonstration_start(host: &Host) -> bool {
    !host.panel_state(SCRIPT_KEY).is_empty()
        && Place::current().is_some()
        && !host.read(session::play::can_undo)
}

/// Whether the clicker has run out of commands in a demonstration that ends its lecture.
pub fn is_at_end_of_lecture(host: &Host) -> bool {
    host.panel_state(ENDED_KEY).parse() == Ok(host.input_count()) && Place::current().is_some()
}

/// Handles a press of the clicker, if the active session is this part's demonstration. Returns whether it does.
pub(super) fn press(host: &Host, place: &Place, direction: Direction) -> bool {
    let is_demo = matches!(place.content(), Content::Own(OwnPart::Demo, _));
    let Some(script) = place
        .own_text()
        .filter(|text| is_demo && host.panel_state(SCRIPT_KEY) == hash_of(text))
    else {
        return false;
    };
    let (host, place) = (host.clone(), place.clone());
    if host.read(Session::is_in_past) {
        host.seek(Seek::Now);
    } else if direction == Direction::Forward {
        spawn_local(async move {
            let session_id = host.session_id();
            let demonstration = load(&host, &script).await;
            let is_current =
                host.session_id() == session_id && Place::current().as_ref() == Some(&place);
            if is_current
                && !demonstration
                    .is_some_and(|demonstration| host.continue_demonstration(&demonstration))
            {
                host.set_panel_state(
                    ENDED_KEY,
                    if place.is_last() {
                        host.input_count().to_string()
                    } else {
                        String::new()
                    },
                );
                host.notify_changed();
                place.leave(&host, direction);
            }
        });
    } else if !host.step_back_in_demonstration() {
        place.leave(&host, direction);
    }
    true
}
