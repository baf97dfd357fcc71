//! Turns the command line into the server's configuration.

use std::{env, path::PathBuf, time::Duration};

use anyhow::{Context as _, Result, anyhow, bail};
use clap::{CommandFactory as _, Parser};
use clap_complete::Shell;
use session::script;
use sim::{Config, Delay, Delays, MemberConfig, normalized_host_port};

use crate::args::Args;

const PROGRAM: &str = "etcdscope-serve";

#[derive(Debug, Parser)]
#[command(name = PROGRAM, version, args_override_self = true, max_term_width = 100)]
pub(crate) struct Cli {
    /// Print a shell completion script and exit
    #[arg(long, value_name = "SHELL", exclusive = true)]
    pub(crate) completions: Option<Shell>,
    #[command(flatten)]
    pub(crate) args: Args,
}

/// Returns the text of `--help`.
pub(crate) fn help() -> String {
    Cli::command().render_long_help().to_string()
}

/// Returns the completion script for a shell.
pub(crate) fn completions(shell: Shell) -> Vec<u8> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), PROGRAM, &mut script);
    script
}

/// How the web app is served.
#[derive(Debug)]
pub(crate) struct AppConfig {
    pub(crate) port: u16,
    pub(crate) directory: PathBuf,
    pub(crate) public_url: String,
}

/// The limits that the network code enforces before a request reaches the session.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    pub(crate) message_bytes: usize,
    pub(crate) min_ping_interval: Duration,
}

impl Limits {
    /// Returns the maximum size of a JSON request, which is far larger than the same request in
    /// protobuf.
    pub(crate) const fn body_bytes(&self) -> usize {
        self.message_bytes.saturating_mul(8)
    }
}

#[derive(Debug)]
pub(crate) struct ServerConfig {
    pub(crate) cluster: Config,
    pub(crate) limits: Limits,
    /// One client port per member.
    pub(crate) ports: Vec<u16>,
    pub(crate) control_port: u16,
    /// Where the session is saved at shutdown.
    pub(crate) record: Option<PathBuf>,
    /// `None` in headless mode.
    pub(crate) app: Option<AppConfig>,
    /// Whether the cluster differs from the app's default, so that the URL must describe it.
    pub(crate) is_custom: bool,
}

impl ServerConfig {
    /// Fails if the arguments contradict each other or the app is missing.
    pub(crate) fn new(args: Args) -> Result<Self> {
        let app = match args.headless {
            true => None,
            false => Some(AppConfig {
                port: args.app_port,
                directory: find_app(args.app_dir)?,
                public_url: args.public_url.unwrap_or_default(),
            }),
        };
        let mut settings = args.settings.unwrap_or_default();
        settings.extend(args.members.map(|members| format!(" members={members}")));
        if let Some(problem) = script::usable_settings(&settings).1.first() {
            bail!("--settings: {problem}");
        }
        let cluster = script::parse_config(&settings);
        let mut cluster = cluster.map_err(|error| anyhow!("--settings: {error}"))?;
        if cluster.kubeadm {
            bail!("--settings: kubeadm=true needs TLS, which is not supported");
        }
        let without_flags = cluster.clone();
        cluster.seed = args.seed.unwrap_or(cluster.seed);
        args.etcd.apply_to(&mut cluster)?;
        if args.fast {
            cluster.delays = Delays {
                peer_link: Delay::default(),
                client_link: Delay::default(),
                wal_sync: Delay::default(),
                apply_entry: units::Micros::ZERO,
            };
        }
        let is_custom = !settings.is_empty() || cluster != without_flags || !args.ports.is_empty();
        let ports = match args.ports.is_empty() {
            true => cluster.members.iter().filter_map(default_port).collect(),
            false => args.ports,
        };
        let (given, members) = (ports.len(), cluster.members.len());
        if given != members {
            bail!("--ports needs one port per member, but it lists {given} for {members} members");
        }
        Ok(Self {
            limits: Limits {
                message_bytes: cluster.flags.max_message_bytes(),
                min_ping_interval: args.etcd.min_ping_interval()?,
            },
            cluster,
            ports,
            control_port: args.control_port,
            record: args.record,
            app,
            is_custom,
        })
    }
}

fn default_port(member: &MemberConfig) -> Option<u16> {
    normalized_host_port(&member.client_url)
        .rsplit(':')
        .next()?
        .parse()
        .ok()
}

/// Returns the directory that contains the built app.
fn find_app(given: Option<PathBuf>) -> Result<PathBuf> {
    let program = env::current_exe().ok().filter(|_| given.is_none());
    let directory = program.as_ref().and_then(|program| program.parent());
    // Release archives use the first location, and `scripts/install` the second.
    let installed =
        directory.map(|directory| ["page", "../share/etcdscope"].map(|path| directory.join(path)));
    let first = given.unwrap_or_else(|| PathBuf::from("dist"));
    let mut candidates = [first.clone()]
        .into_iter()
        .chain(installed.into_iter().flatten());
    let found = candidates.find(|directory| directory.join("index.html").exists());
    found.with_context(|| {
        format!(
            "the web app was not found in {}. Build it with `scripts/build`, pass its directory \
             with --app-dir, or use --headless",
            first.display()
        )
    })
}
