//! What a server says of itself: `INFO`, `ROLE`, and what sentinels read of both.

use bytes::Bytes;

use super::Server;
use crate::{Id, Reply, message::ServerInfo};

/// The sections of `INFO` that the model has, in Redis' order.
const SECTIONS: [&str; 4] = ["server", "persistence", "replication", "keyspace"];

impl Server {
    /// `INFO`, whole or of some sections.
    pub(super) fn info(&self, wanted: &[Bytes]) -> Reply {
        let wanted = |section: &str| {
            let all = ["all", "default", "everything"];
            let names = |bytes: &Bytes| {
                let name = String::from_utf8_lossy(bytes).to_ascii_lowercase();
                name == section || all.contains(&name.as_str())
            };
            wanted.is_empty() || wanted.iter().any(names)
        };
        let sections = SECTIONS.into_iter().filter(|section| wanted(section));
        let texts = sections.map(|section| match section {
            "server" => self.info_server(),
            "persistence" => self.info_persistence(),
            "replication" => self.info_replication(),
            _ => self.info_keyspace(),
        });
        Reply::text(texts.collect::<Vec<_>>().join("\r\n"))
    }

    fn info_server(&self) -> String {
        lines(&[
            ("# Server", String::new()),
            ("redis_version", "7.0.15".to_owned()),
            ("redis_mode", "standalone".to_owned()),
            ("run_id", self.run_id.to_string()),
            ("tcp_port", self.address.port.to_string()),
            (
                "uptime_in_seconds",
                self.now.since(self.started).as_secs().to_string(),
            ),
        ])
    }

    fn info_persistence(&self) -> String {
        let saving = &self.saving;
        let number = |on: bool| u8::from(on).to_string();
        lines(&[
            ("# Persistence", String::new()),
            ("loading", "0".to_owned()),
            ("rdb_changes_since_last_save", saving.changes.to_string()),
            ("rdb_bgsave_in_progress", number(saving.under_way.is_some())),
            ("rdb_last_save_time", saving.last.to_string()),
            ("rdb_last_bgsave_status", "ok".to_owned()),
            ("rdb_saves", saving.saves.to_string()),
            ("aof_enabled", number(self.settings.append_only)),
            ("aof_last_write_status", "ok".to_owned()),
        ])
    }

    fn info_keyspace(&self) -> String {
        let mut text = lines(&[("# Keyspace", String::new())]);
        let (keys, ending) = (self.data.len(), self.data.ending());
        if keys > 0 {
            let now = self.unix_ms();
            let ends = self.data.iter().filter_map(|(_, entry)| entry.until);
            let rest: u64 = ends
                .map(|end| end.saturating_sub(now))
                .fold(0, u64::saturating_add);
            let mean = rest.checked_div(ending as u64).unwrap_or(0);
            let counts = format!("keys={keys},expires={ending},avg_ttl={mean}");
            text += &lines(&[("db0", counts)]);
        }
        text
    }

    fn info_replication(&self) -> String {
        let history = &self.history;
        let mut text = match self.following {
            Some(_) => self.info_replica(),
            None => lines(&[
                ("# Replication", String::new()),
                ("role", "master".to_owned()),
            ]),
        };
        let online: Vec<_> = self
            .replicas
            .iter()
            .filter(|(_, replica)| replica.online)
            .collect();
        let mut more = vec![(
            "connected_slaves".to_owned(),
            self.replicas.len().to_string(),
        )];
        if self.settings.min_replicas > 0 && self.settings.max_lag > 0 {
            let good = self.good_replicas().to_string();
            more.push(("min_slaves_good_slaves".to_owned(), good));
        }
        for (at, (address, replica)) in online.into_iter().enumerate() {
            let host = String::from_utf8_lossy(&address.host);
            let lag = self
                .now
                .as_secs()
                .saturating_sub(replica.acked_at.as_secs());
            let (port, acked) = (address.port, replica.acked);
            let line = format!("ip={host},port={port},state=online,offset={acked},lag={lag}");
            more.push((format!("slave{at}"), line));
        }
        for (name, value) in &more {
            text += &lines(&[(name, value.clone())]);
        }
        let (older, second) = match history.older {
            Some((id, end)) => (id, (end + 1).to_string()),
            None => (Id::NONE, "-1".to_owned()),
        };
        let start = history.start();
        text + &lines(&[
            ("master_failover_state", "no-failover".to_owned()),
            ("master_replid", history.id.to_string()),
            ("master_replid2", older.to_string()),
            ("master_repl_offset", history.end.to_string()),
            ("second_repl_offset", second),
            ("repl_backlog_active", u8::from(start.is_some()).to_string()),
            ("repl_backlog_size", self.settings.backlog_size.to_string()),
            (
                "repl_backlog_first_byte_offset",
                start.map_or(0, |start| start + 1).to_string(),
            ),
            (
                "repl_backlog_histlen",
                start.map_or(0, |start| history.end - start).to_string(),
            ),
        ])
    }

    fn info_replica(&self) -> String {
        let Some(following) = &self.following else {
            return String::new();
        };
        let (up, end) = (following.is_connected(), self.history.end);
        let heard = self.now.since(following.heard).as_secs().to_string();
        let mut text = lines(&[
            ("# Replication", String::new()),
            ("role", "slave".to_owned()),
            (
                "master_host",
                String::from_utf8_lossy(&following.primary.host).into_owned(),
            ),
            ("master_port", following.primary.port.to_string()),
            (
                "master_link_status",
                if up { "up" } else { "down" }.to_owned(),
            ),
            (
                "master_last_io_seconds_ago",
                if up { heard } else { "-1".to_owned() },
            ),
            ("master_sync_in_progress", "0".to_owned()),
            ("slave_read_repl_offset", end.to_string()),
            ("slave_repl_offset", end.to_string()),
        ]);
        if !up {
            let since = following
                .down_since
                .map(|down_since| self.now.since(down_since).as_secs());
            let since = since.map_or("-1".to_owned(), |since| since.to_string());
            text += &lines(&[("master_link_down_since_seconds", since)]);
        }
        text + &lines(&[
            ("slave_priority", self.settings.priority.to_string()),
            ("slave_read_only", "1".to_owned()),
            ("replica_announced", "1".to_owned()),
        ])
    }

    pub(super) fn role(&self) -> Reply {
        let end = self.history.end.cast_signed();
        if let Some(following) = &self.following {
            return Reply::Array(vec![
                Reply::text("slave"),
                Reply::Bulk(following.primary.host.clone()),
                Reply::Integer(following.primary.port.into()),
                Reply::text(following.link.name()),
                Reply::Integer(if following.is_connected() { end } else { -1 }),
            ]);
        }
        let online = self.replicas.iter().filter(|(_, replica)| replica.online);
        let replicas = online.map(|(address, replica)| {
            let port = Reply::text(address.port.to_string());
            let acked = Reply::text(replica.acked.to_string());
            Reply::Array(vec![Reply::Bulk(address.host.clone()), port, acked])
        });
        let replicas = Reply::Array(replicas.collect());
        Reply::Array(vec![Reply::text("master"), Reply::Integer(end), replicas])
    }

    pub(super) fn sentinel_info(&self) -> ServerInfo {
        let following = self.following.as_ref();
        let down = following.filter(|following| !following.is_connected());
        let down_ms = down.map_or(0, |down| {
            let since = down.down_since.unwrap_or(self.started);
            self.now.since(since).as_ms().max(1)
        });
        ServerInfo {
            run_id: self.run_id,
            primary: following.map(|following| following.primary.clone()),
            link_down_ms: down_ms,
            offset: self.history.end,
            priority: self.settings.priority,
            replicas: self
                .replicas
                .iter()
                .map(|(address, _)| address.clone())
                .collect(),
        }
    }
}

/// `name:value` lines; what has no value is a headline.
fn lines(pairs: &[(&str, String)]) -> String {
    let mut text = String::new();
    for (name, value) in pairs {
        let colon = if value.is_empty() { "" } else { ":" };
        text += &format!("{name}{colon}{value}\r\n");
    }
    text
}
