//! Cuts links between real members with nftables, in the sandbox's network namespace.
//!
//! All members use 127.0.0.1, so a packet's addresses don't identify the member that dialed its
//! connection. Each member therefore runs with its own group ID, and the firewall notes the ports
//! of each connection that the group opens. Connection tracking can't replace that: it forgets a
//! connection after a reset, even if the reset was dropped.
//!
//! Packets are dropped in the input hook. In the output hook, the sender's TCP would notice.

use std::{
    fmt::Write as _,
    fs,
    io::Write as _,
    process::{Command, Stdio},
};

use anyhow::{Context as _, Result, bail};

use proof::harness::recorded::CutLinks;

const TABLE: &str = "ip etcdscope";

/// The group ID of the first member. The groups don't have to exist.
const FIRST_GROUP_ID: u32 = 61_001;

/// The packet filter of one test case. Dropping it heals all links.
pub(super) struct Firewall {
    /// The peer port of each member.
    peer_ports: Vec<u16>,
}

impl Firewall {
    /// Starts noting who dials each peer connection, so call this before the members start.
    pub(super) fn install(peer_ports: Vec<u16>) -> Result<Self> {
        let members = 0..peer_ports.len();
        let mut script = format!("table {TABLE} {{\n");
        for member in members.clone() {
            let set = "type inet_service . inet_service; flags dynamic; size 65535;";
            writeln!(script, "set dialed_by_{member} {{ {set} }}")?;
        }
        script.push_str("chain cuts { type filter hook input priority 0; }\n");
        script.push_str("chain dials { type filter hook output priority 0;\n");
        for member in members.clone() {
            let group = Self::group_id(member);
            write!(script, "tcp flags & (syn | ack) == syn meta skgid {group}")?;
            // Another member may have used the same source port earlier.
            for owner in members.clone() {
                let verb = if owner == member { "add" } else { "delete" };
                write!(
                    script,
                    " {verb} @dialed_by_{owner} {{ tcp sport . tcp dport }}"
                )?;
            }
            script.push('\n');
        }
        script.push_str("}\n}\n");
        run_nft(&script)?;
        Ok(Self { peer_ports })
    }

    /// Returns the group ID that the member with this index must run with.
    pub(super) fn group_id(member: usize) -> u32 {
        (FIRST_GROUP_ID..).nth(member).unwrap_or(FIRST_GROUP_ID)
    }

    /// Atomically replaces the directions in which packets are dropped.
    pub(super) fn apply(&self, cuts: &CutLinks) -> Result<()> {
        let mut script = format!("flush chain {TABLE} cuts\n");
        for (from, to) in cuts.iter() {
            let (from_port, to_port) = (self.peer_ports[from], self.peer_ports[to]);
            // Either member may have dialed the connection.
            for packets in [
                format!("tcp dport {to_port} tcp sport . tcp dport @dialed_by_{from}"),
                format!("tcp sport {from_port} tcp dport . tcp sport @dialed_by_{to}"),
            ] {
                writeln!(script, "add rule {TABLE} cuts {packets} drop")?;
            }
        }
        run_nft(&script)
    }

    /// Returns whether a peer connection is still waiting to retransmit dropped packets.
    pub(super) fn is_retransmitting(&self) -> bool {
        let sockets = fs::read_to_string("/proc/net/tcp").unwrap_or_default();
        let mut ports = sockets.lines().filter_map(retransmitting_ports).flatten();
        ports.any(|port| self.peer_ports.contains(&port))
    }
}

impl Drop for Firewall {
    fn drop(&mut self) {
        // The sandbox's next case uses the same network namespace.
        drop(run_nft(&format!("delete table {TABLE}\n")));
    }
}

/// Parses a line of `/proc/net/tcp`. Returns the socket's local and remote ports if it has data
/// that is still unacknowledged after a retransmission timeout.
fn retransmitting_ports(line: &str) -> Option<[u16; 2]> {
    let fields: Vec<&str> = line.split_whitespace().collect();
    let [_, local, remote, _, _, _, timeouts, ..] = fields[..] else {
        return None;
    };
    let port = |address: &str| u16::from_str_radix(address.split_once(':')?.1, 16).ok();
    let ports = [port(local)?, port(remote)?];
    (u32::from_str_radix(timeouts, 16).ok()? > 0).then_some(ports)
}

fn run_nft(script: &str) -> Result<()> {
    let mut nft = Command::new("nft")
        .args(["-f", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .context("cannot run nft. Install nftables to record a case that cuts links")?;
    let mut stdin = nft.stdin.take().expect("stdin is piped");
    let written = stdin.write_all(script.as_bytes());
    drop(stdin);
    let output = nft.wait_with_output()?;
    if !output.status.success() {
        bail!("nft failed: {}", String::from_utf8_lossy(&output.stderr));
    }
    Ok(written?)
}

#[cfg(test)]
mod tests {
    use super::retransmitting_ports;

    #[test]
    fn only_sockets_with_retransmission_timeouts_are_reported() {
        let header = "sl local_address rem_address st tx_queue rx_queue tr tm->when retrnsmt uid";
        let socket = |timeouts| {
            format!("7: 0100007F:094C 0100007F:C350 01 0000012C:00000000 01:00000140 {timeouts} 0")
        };
        assert_eq!(retransmitting_ports(header), None);
        assert_eq!(retransmitting_ports(&socket("00000000")), None);
        assert_eq!(
            retransmitting_ports(&socket("0000000A")),
            Some([2380, 50000])
        );
    }
}
