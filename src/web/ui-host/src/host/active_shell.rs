//! Which shell the prompt types into. The choice is saved with the session.

use wasm_bindgen_futures::spawn_local;

use super::{Host, Input, Session};
use ui_base::go;

/// Its first line is the shell's name. Earlier releases stored a second shell on the next line.
const PANEL_STATE_KEY: &str = "terminal";

/// It is not empty once the user has opened a shell in the playground.
const OPENED_STATE_KEY: &str = "shells";

pub fn has_opened_shell(host: &Host) -> bool {
    !host.panel_state(OPENED_STATE_KEY).is_empty()
}

/// Has the playground offer a choice of shells from now on.
pub fn offer_shells(host: &Host) {
    if host.keeps_prompt_free() {
        host.set_panel_state(OPENED_STATE_KEY, "chosen".to_owned());
    }
}

/// Returns the name of the shell that the user types in. That is their own, unless they have chosen
/// another client. The playground offers no choice until the user opens a shell, and a lesson's client takes no commands while it
/// runs a job.
pub fn active_shell_name(host: &Host) -> String {
    let stored = host.panel_state(PANEL_STATE_KEY);
    host.read(|session| {
        let is_available = |name: &&str| {
            let is_taken = !host.has_named_shells() && session.is_shell_occupied(name);
            let is_open = session.shell_state(name).is_some() && !session.was_shell_left(name);
            is_open && !is_taken && !host.has_single_prompt()
        };
        let chosen = stored.lines().next().filter(is_available);
        chosen.unwrap_or_else(|| session.prompt_shell()).to_owned()
    })
}

/// Makes the prompt type into the shell `name`.
pub fn select_shell(host: &Host, name: &str) {
    if host.panel_state(PANEL_STATE_KEY) != name {
        host.set_panel_state(PANEL_STATE_KEY, name.to_owned());
        host.notify_changed();
    }
}

/// Opens a shell and returns its name. A Go shell runs Go code line by line.
pub fn open_shell(host: &Host, go: bool) -> String {
    if go && go::needs_loading() {
        // Prefetch the Go toolchain, so that the first command does not have to wait for it.
        spawn_local(go::load_runner());
    }
    let name = match go {
        true => host.read(Session::free_go_shell_name),
        false => host.read(Session::free_shell_name),
    };
    let shell_name = name.clone();
    // If the first member cannot respond, connect the new shell to one that can.
    let fallback = host.read(Session::fallback_for_new_shell);
    let fallback = fallback.filter(|_| !host.read(Session::is_in_past));
    host.apply(match go {
        true => Input::OpenGoShell { name },
        false => Input::OpenShell { name },
    });
    if let Some(other) = fallback {
        host.apply(Input::Endpoint {
            shell: shell_name.clone(),
            endpoint: other.endpoint,
        });
    }
    shell_name
}
