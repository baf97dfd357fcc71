//! Which program is behind a connection, by what Linux tells of one's own processes.

use std::{collections::BTreeMap, fs, net::SocketAddr, path::PathBuf, time::Duration};

use tokio::{
    net::TcpStream,
    sync::Mutex,
    task::spawn_blocking,
    time::{Instant, sleep_until},
};

/// Which program has which socket, and when that was looked up.
static KNOWN: Mutex<(Option<Instant>, BTreeMap<PathBuf, String>)> =
    Mutex::const_new((None, BTreeMap::new()));

/// So long one look serves all: a service opens many connections at once.
const LOOK: Duration = Duration::from_millis(50);

/// The name of the process at the other end; nothing where the machine doesn't tell.
pub(crate) async fn behind(stream: &TcpStream) -> Option<String> {
    let (own, peer) = (stream.local_addr().ok()?, stream.peer_addr().ok()?);
    let socket = spawn_blocking(move || between(own, peer)).await.ok()??;
    let mut known = KNOWN.lock().await;
    if !known.1.contains_key(&socket) {
        if let Some(at) = known.0 {
            sleep_until(at + LOOK).await;
        }
        *known = (Some(Instant::now()), spawn_blocking(sockets).await.ok()?);
    }
    known.1.get(&socket).cloned()
}

/// The other end's socket, as processes name it.
fn between(own: SocketAddr, peer: SocketAddr) -> Option<PathBuf> {
    let tables = ["/proc/net/tcp", "/proc/net/tcp6"].map(fs::read_to_string);
    let mut tables = tables.iter().flatten();
    let socket = tables.find_map(|table| socket(table, peer.port(), own.port()))?;
    Some(PathBuf::from(format!("socket:[{socket}]")))
}

/// The sockets of all processes that one may look at.
fn sockets() -> BTreeMap<PathBuf, String> {
    let mut all = BTreeMap::new();
    for process in fs::read_dir("/proc").into_iter().flatten().flatten() {
        let Ok(program) = fs::read_link(process.path().join("exe")) else {
            continue;
        };
        let name = program.file_name().unwrap_or_default().to_string_lossy();
        // One that was built anew meanwhile runs on.
        let name = name.trim_end_matches(" (deleted)");
        let files = fs::read_dir(process.path().join("fd"));
        let files = files.into_iter().flatten().flatten();
        let links = files.filter_map(|file| fs::read_link(file.path()).ok());
        let sockets = links.filter(|link| link.to_string_lossy().starts_with("socket:"));
        all.extend(sockets.map(|socket| (socket, name.to_owned())));
    }
    all
}

/// The number of the socket that goes from one port to another, by the system's table.
fn socket(table: &str, from: u16, to: u16) -> Option<&str> {
    let ends = |word: &str, port: u16| word.ends_with(&format!(":{port:04X}"));
    table.lines().find_map(|line| {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [_, own, peer, ..] = words[..] else {
            return None;
        };
        (ends(own, from) && ends(peer, to)).then(|| words.get(9).copied())?
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_connection_is_found_in_the_systems_table() {
        let table = "\
  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:094B 0100007F:C350 01 00000000:00000000 00:00000000 00000000     0        0 71 1
   1: 0100007F:C350 0100007F:094B 01 00000000:00000000 00:00000000 00000000     0        0 72 1
";
        assert_eq!(socket(table, 50_000, 2379), Some("72"));
        assert_eq!(socket(table, 50_001, 2379), None);
    }
}
