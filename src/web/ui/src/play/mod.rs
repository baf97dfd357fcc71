//! "Play on a copy": the members begin with what a snapshot holds. The visit names the file and
//! does not hold it; whoever loads it again, or opens its link, is asked for the file.

mod notice;

pub(crate) use notice::ask;

use std::rc::Rc;

use bytes::Bytes;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;

use crate::{
    brought,
    host::{Arrival, Host, PageClock, Session},
    kept, share,
};
use session::Refusal;

/// Shows members with what a file holds; the visit that showed is laid aside. A visit that waits
/// for just this file goes on instead.
///
/// # Errors
/// The file is no snapshot, or too large.
pub(crate) fn begin(host: &Host, name: &str, file: Bytes) -> Result<(), Refusal> {
    if hand_in(host, &file) {
        return Ok(());
    }
    let session = Session::play(crate::world(), name, file.clone())?;
    host.have(file);
    host.show_own(session);
    host.arrive(Arrival::Copied);
    host.set_clock(PageClock::play);
    Ok(())
}

/// Gives a file to the visit that waits for it, which then goes on; false if none does.
fn hand_in(host: &Host, file: &Bytes) -> bool {
    let link = match host.arrival() {
        Arrival::Failed(_, address) => Some(address),
        _ => None,
    };
    if !host.lend(file) {
        return false;
    }
    match link {
        Some(address) => spawn_local(reopen(host.clone(), address)),
        None => kept::bring(host),
    }
    true
}

async fn reopen(host: Host, address: Rc<str>) {
    // The notice says what is wrong.
    drop(share::open(&host, &address).await);
}

/// Reads a file that was chosen or dropped, and gives it to the visit that waits; false if none
/// does.
pub(crate) async fn take(host: Host, file: JsValue) -> bool {
    if host.wanted().is_none() {
        return false;
    }
    let read = brought::read_file(&file, usize::MAX).await;
    read.is_some_and(|(_, bytes)| hand_in(&host, &bytes.into()))
}
