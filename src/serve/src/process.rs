//! Finds the name of the process that opened a TCP connection, using Linux's `/proc`. This only
//! works for processes that the current user may inspect.

use std::{collections::BTreeMap, fs, path::PathBuf, time::Duration};

use tokio::{
    sync::Mutex,
    task::spawn_blocking,
    time::{Instant, sleep_until},
};

/// The time of the last scan of `/proc`, and its result: the process name for each socket.
static SOCKET_OWNERS: Mutex<(Option<Instant>, BTreeMap<PathBuf, String>)> =
    Mutex::const_new((None, BTreeMap::new()));

/// The minimum time between scans of `/proc`, so that one scan serves all the connections that a
/// client opens at once.
const MIN_SCAN_INTERVAL: Duration = Duration::from_millis(50);

/// Returns the name of the process at the other end of the connection, or `None` if the system
/// doesn't reveal it.
pub(crate) async fn peer_process_name(local_port: u16, peer_port: u16) -> Option<String> {
    let socket = spawn_blocking(move || peer_socket_link(local_port, peer_port))
        .await
        .ok()??;
    let mut cache = SOCKET_OWNERS.lock().await;
    if !cache.1.contains_key(&socket) {
        if let Some(last_scan) = cache.0 {
            sleep_until(last_scan + MIN_SCAN_INTERVAL).await;
        }
        *cache = (
            Some(Instant::now()),
            spawn_blocking(scan_socket_owners).await.ok()?,
        );
    }
    cache.1.get(&socket).cloned()
}

/// Returns the peer's socket as it appears in `/proc/PID/fd` links: `socket:[INODE]`.
fn peer_socket_link(local_port: u16, peer_port: u16) -> Option<PathBuf> {
    let tables = ["/proc/net/tcp", "/proc/net/tcp6"].map(fs::read_to_string);
    let mut tables = tables.iter().flatten();
    let inode = tables.find_map(|table| find_socket_inode(table, peer_port, local_port))?;
    Some(PathBuf::from(format!("socket:[{inode}]")))
}

/// Maps each socket to the name of its process, for all processes that this user may inspect.
fn scan_socket_owners() -> BTreeMap<PathBuf, String> {
    let mut owners = BTreeMap::new();
    for process in fs::read_dir("/proc").into_iter().flatten().flatten() {
        let Ok(program) = fs::read_link(process.path().join("exe")) else {
            continue;
        };
        let name = program.file_name().unwrap_or_default().to_string_lossy();
        // Linux adds this suffix if the executable was rebuilt while the process was running.
        let name = name.trim_end_matches(" (deleted)");
        let files = fs::read_dir(process.path().join("fd"));
        let files = files.into_iter().flatten().flatten();
        let links = files.filter_map(|file| fs::read_link(file.path()).ok());
        let sockets = links.filter(|link| link.to_string_lossy().starts_with("socket:"));
        owners.extend(sockets.map(|socket| (socket, name.to_owned())));
    }
    owners
}

/// Returns the inode of the socket with these local and remote ports, given the text of
/// `/proc/net/tcp` or `/proc/net/tcp6`.
fn find_socket_inode(table: &str, local_port: u16, remote_port: u16) -> Option<&str> {
    let has_port = |address: &str, port: u16| address.ends_with(&format!(":{port:04X}"));
    table.lines().find_map(|line| {
        let columns: Vec<&str> = line.split_whitespace().collect();
        let [_, local, peer, ..] = columns[..] else {
            return None;
        };
        (has_port(local, local_port) && has_port(peer, remote_port))
            .then(|| columns.get(9).copied())?
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_socket_inode_by_ports_in_proc_net_tcp() {
        let table = "\
  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:094B 0100007F:C350 01 00000000:00000000 00:00000000 00000000     0        0 71 1
   1: 0100007F:C350 0100007F:094B 01 00000000:00000000 00:00000000 00000000     0        0 72 1
";
        assert_eq!(find_socket_inode(table, 50_000, 2379), Some("72"));
        assert_eq!(find_socket_inode(table, 50_001, 2379), None);
    }
}
