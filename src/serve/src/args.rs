//! The server's command line. `etcdscope serve` compiles this file too, so it depends only on clap.

use std::path::PathBuf;

/// Serve a simulated cluster to real etcd clients
///
/// The members listen on 127.0.0.1, on etcd's usual ports. By default, the cluster runs in a
/// browser tab, where you can watch your client's requests and inject faults. With `--headless`, it
/// runs in this process, for tests. The server prints its URLs, and then `ready`. The examples have
/// the `control` URL, which contains an access key, in `$CONTROL`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  # Start a cluster for tests
  etcdscope serve --headless --fast
  # Kill its leader through the control API
  curl -d 'sim kill leader' $CONTROL
  # Fast-forward the simulation by ten minutes
  curl -d 'sim run 10m' $CONTROL
  # Replace the cluster with an empty, healthy one
  curl -d 'sim reset' $CONTROL
  # Save a recording of the session, which you can open in the web app
  curl $CONTROL/recording > session.txt")]
pub(crate) struct Args {
    /// Run the cluster in this process, without a browser
    #[arg(long, conflicts_with_all = ["app_port", "app_dir", "public_url"])]
    pub(crate) headless: bool,
    /// Remove the simulated network and disk delays
    #[arg(long)]
    pub(crate) fast: bool,
    /// The number of members, from 1 to 7. The default is 3
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=7))]
    pub(crate) members: Option<u32>,
    /// Cluster settings, separated by spaces, such as 'release=3.5 pre-vote=false'
    #[arg(long)]
    pub(crate) settings: Option<String>,
    /// The random seed, which determines network delays and the first leader
    #[arg(long, value_name = "N")]
    pub(crate) seed: Option<u64>,
    /// One client port per member, separated by commas. 0 picks a free port. The default is
    /// 2379,22379,32379
    #[arg(long, value_name = "PORTS", value_delimiter = ',', value_parser = port)]
    #[arg(action = clap::ArgAction::Set)]
    pub(crate) ports: Vec<u16>,
    /// The port of the control API, which runs commands such as `sim kill infra1`. 0 picks a free
    /// port
    #[arg(long, value_name = "PORT", default_value_t = 2378)]
    pub(crate) control_port: u16,
    /// On SIGINT or SIGTERM, save a recording of the session to this file. The web app can open it.
    /// An existing file is replaced only if it is a recording
    #[arg(long, value_name = "FILE")]
    pub(crate) record: Option<PathBuf>,

    /// The port on which the web app is served
    #[arg(long, value_name = "PORT", default_value_t = 2377)]
    #[arg(help_heading = "Browser mode")]
    pub(crate) app_port: u16,
    /// The directory with the built web app. By default, the server looks for `./dist`, then for
    /// the app that was installed with it
    #[arg(long, value_name = "DIR", help_heading = "Browser mode")]
    pub(crate) app_dir: Option<PathBuf>,
    /// The public URL of the web app, used as the base URL of share links
    #[arg(long, value_name = "URL", help_heading = "Browser mode")]
    pub(crate) public_url: Option<String>,

    #[command(flatten)]
    pub(crate) etcd: EtcdFlags,
}

// The flags that have the same names, units and defaults as in etcd. They override `--settings`.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "etcd's flags")]
pub(crate) struct EtcdFlags {
    /// The time after which an unused auth token expires. The default is 300
    #[arg(long, value_name = "SECONDS")]
    pub(crate) auth_token_ttl: Option<u32>,
    /// Whether the retention is a time (`periodic`) or a number of revisions (`revision`). The default is
    /// `periodic`
    #[arg(long, value_name = "MODE")]
    pub(crate) auto_compaction_mode: Option<String>,
    /// The history that automatic compaction keeps: a duration of at least 1s, or a number of hours or
    /// revisions. The default is 0, which turns it off
    #[arg(long, value_name = "RETENTION")]
    pub(crate) auto_compaction_retention: Option<String>,
    /// The election timeout. The default is 1000
    #[arg(long, value_name = "MS")]
    pub(crate) election_timeout: Option<u32>,
    /// The minimum time between a client's pings. The default is 5s
    #[arg(long, value_name = "DURATION")]
    pub(crate) grpc_keepalive_min_time: Option<String>,
    /// The time between the leader's heartbeats. The default is 100
    #[arg(long, value_name = "MS")]
    pub(crate) heartbeat_interval: Option<u32>,
    /// The cluster token, from which the cluster and member IDs are derived
    #[arg(long, value_name = "TOKEN")]
    pub(crate) initial_cluster_token: Option<String>,
    /// Whether a starting member shortens its first election timeout. The default is true
    #[arg(long, value_name = "BOOL", num_args = 0..=1, default_missing_value = "true")]
    pub(crate) initial_election_tick_advance: Option<bool>,
    /// The maximum size of a request. The default is 1572864
    #[arg(long, value_name = "BYTES")]
    pub(crate) max_request_bytes: Option<u32>,
    /// The maximum number of operations in a transaction. The default is 128
    #[arg(long, value_name = "N")]
    pub(crate) max_txn_ops: Option<u32>,
    /// Whether members run a pre-vote before an election. The default is true
    #[arg(long, value_name = "BOOL", num_args = 0..=1, default_missing_value = "true")]
    pub(crate) pre_vote: Option<bool>,
    /// The database size that raises the NOSPACE alarm. 0 is the default of 2 GiB, and a negative
    /// value disables the quota
    #[arg(long, value_name = "BYTES", allow_negative_numbers = true)]
    pub(crate) quota_backend_bytes: Option<i64>,
    /// The number of log entries that are kept for slow followers. The default is 5000
    #[arg(
        long,
        alias = "experimental-snapshot-catchup-entries",
        value_name = "N"
    )]
    pub(crate) snapshot_catchup_entries: Option<u64>,
    /// The number of applied entries between snapshots. The default is 10000
    #[arg(long, value_name = "N")]
    pub(crate) snapshot_count: Option<u64>,
    /// The time between progress notifications to idle watchers. The default is 10m
    #[arg(
        long,
        alias = "experimental-watch-progress-notify-interval",
        value_name = "DURATION"
    )]
    pub(crate) watch_progress_notify_interval: Option<String>,
}

fn port(text: &str) -> Result<u16, &'static str> {
    let port = text.trim().parse();
    port.map_err(|_| "expected ports from 0 to 65535, such as 2379,22379,32379")
}
