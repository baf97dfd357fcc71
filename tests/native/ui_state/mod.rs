//! Tests of the web app's mode, selection and layout, and of what a change renders again.

mod frame;
mod layout;
mod rendering;
mod selection;
mod shortcuts;

use session::{Input, Session};
use sim::Config;
use ui_host::host::Host;
use units::Micros;

/// Returns a host in whose session each line was submitted and given 500 ms to run.
fn host_after(lines: &[&str]) -> Host {
    let host = Host::new(Session::with_ready_cluster(Config::tutorial()));
    for line in lines {
        host.apply(Input::Submit {
            shell: "shell 1".to_owned(),
            line: (*line).to_owned(),
        });
        host.advance(Micros::from_ms(500));
    }
    host
}
