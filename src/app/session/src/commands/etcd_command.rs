//! Parses `etcd --name infra4 …`, which starts a new member or restarts an existing one.
//! [`super::join`] checks the cluster flags of a first start.

use super::{CommandError, Notice, SimCommand, Usage, parse_member, parse_start};
use etcd::AutoCompaction;
use sim::{Fault, ProcessFault, World, normalized_host_port};
use units::{Release, sentences};

sentences! {
    /// Says that a member was started without the effect of some flags.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum IgnoredFlags;

    DataDir
        "note: --data-dir has no effect here: a simulated member always uses its own disk",
        "提示：--data-dir 在这里不起作用：模拟的成员总是使用自己的磁盘";
    Listen
        "note: --listen-client-urls and --listen-peer-urls have no effect here: a simulated member listens on the URLs that it advertises",
        "提示：--listen-client-urls 和 --listen-peer-urls 在这里不起作用：模拟的成员总是监听它对外公布的 URL";
}

impl IgnoredFlags {
    pub const ALL: [Self; 2] = [Self::DataDir, Self::Listen];
}

/// Returns a notice for each flag of an `etcd` command that asks for something other than what the
/// started member has.
pub(crate) fn ignored_flags_notices(
    line: &str,
    world: &World,
    used_data_dir: bool,
) -> Vec<IgnoredFlags> {
    let flags = EtcdFlags::from_line(line);
    let value = |flag| flags.as_ref()?.value(flag);
    // A restored member may have the name of one that it replaced.
    let members = world
        .nodes()
        .filter(|node| node.is_member() || !used_data_dir);
    let mut members = members.map(sim::Node::member);
    let Some(member) = members.find(|member| value("name") == Some(&member.name)) else {
        return Vec::new();
    };
    let has_other_directory = value("data-dir").is_some_and(|directory| {
        directory.trim_start_matches("./") != format!("{}.etcd", member.name)
    });
    let listens_elsewhere = |flag, own: &str| {
        let is_own = |url| normalized_host_port(url) == normalized_host_port(own);
        value(flag).is_some_and(|urls| !urls.split(',').all(is_own))
    };
    let has_other_urls = listens_elsewhere("listen-client-urls", &member.client_url)
        || listens_elsewhere("listen-peer-urls", &member.peer_url);
    let notices = IgnoredFlags::ALL
        .into_iter()
        .zip([has_other_directory && !used_data_dir, has_other_urls]);
    notices
        .filter_map(|(notice, applies)| applies.then_some(notice))
        .collect()
}

/// Returns the output of `line` if it is `etcd --version`.
pub(crate) fn version_output(line: &str, release: Release) -> Option<String> {
    let args: Vec<&str> = line.split_whitespace().collect();
    matches!(args[..], ["etcd", "--version" | "-version"]).then(|| {
        format!(
            "etcd Version: {}\nGit SHA: Not provided (use ./build instead of go build)\n\
             Go Version: go1.26.8\nGo OS/Arch: linux/amd64\n",
            release.version()
        )
    })
}

/// Returns a notice if `line` runs one of etcd's proxies, which are not simulated.
pub(crate) fn proxy_notice(line: &str) -> Option<Notice> {
    match line.split_whitespace().collect::<Vec<_>>()[..] {
        ["etcd", proxy @ ("grpc-proxy" | "gateway"), ..] => {
            Some(Notice::ProxyNotSimulated(format!("etcd {proxy}")))
        }
        _ => None,
    }
}

/// The `etcd` flags that are accepted besides those for automatic compaction. They give the member's
/// name, data directory and URLs, and the initial cluster configuration.
const SUPPORTED_FLAGS: [&str; 9] = [
    "name",
    "data-dir",
    "initial-advertise-peer-urls",
    "listen-peer-urls",
    "advertise-client-urls",
    "listen-client-urls",
    "initial-cluster",
    "initial-cluster-state",
    "initial-cluster-token",
];

/// Parses an `etcd` command without running it, so only `SUPPORTED_FLAGS` are accepted.
pub(super) fn parse(args: &[&str], names: &[String]) -> Result<SimCommand, CommandError> {
    let flags = EtcdFlags::from_args(args).filter(|flags| {
        flags.are_complete
            && flags
                .pairs
                .iter()
                .all(|(name, _)| SUPPORTED_FLAGS.contains(name))
    });
    let flags = flags.ok_or(CommandError::Usage(Usage::Etcd))?;
    flags.start_faults(names).map(SimCommand::Faults)
}

pub(crate) const FORCE_NEW_CLUSTER: &str = "force-new-cluster";

/// The flags of an `etcd` command.
#[derive(Clone)]
pub(crate) struct EtcdFlags<'a> {
    pairs: Vec<(&'a str, &'a str)>,
    /// Whether each flag that needs a value has one.
    are_complete: bool,
}

impl<'a> EtcdFlags<'a> {
    /// Returns `None` unless `line` is an `etcd` command that starts a member, and whose arguments are
    /// flags and their values.
    pub(crate) fn from_line(line: &'a str) -> Option<Self> {
        let args: Vec<&str> = line.split_whitespace().collect();
        let flags = Self::from_args(args.strip_prefix(&["etcd"])?)?;
        (flags.are_complete && flags.value("help").or(flags.value("h")).is_none()).then_some(flags)
    }

    fn from_args(args: &[&'a str]) -> Option<Self> {
        let mut args = args.iter().peekable();
        let (mut pairs, mut are_complete) = (Vec::new(), true);
        while let Some(arg) = args.next() {
            let flag = arg.strip_prefix('-')?;
            let flag = flag.strip_prefix('-').unwrap_or(flag);
            pairs.push(flag.split_once('=').unwrap_or_else(|| {
                // Some unsupported flags are Boolean.
                let value = args.next_if(|next| is_supported(flag) || !next.starts_with('-'));
                are_complete &= value.is_some() || !is_supported(flag);
                (flag, value.copied().unwrap_or_default())
            }));
        }
        Some(Self {
            pairs,
            are_complete,
        })
    }

    /// Returns the value of the flag `name`. If the flag is repeated, the last value wins.
    pub(crate) fn value(&self, name: &str) -> Option<&'a str> {
        let found = self.pairs.iter().rfind(|(flag, _)| *flag == name);
        found.map(|(_, value)| *value)
    }

    /// Returns these flags together with those from the environment.
    pub(crate) fn with_environment(mut self, pairs: &'a [(String, String)]) -> Self {
        let pairs = pairs
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()));
        self.pairs.extend(pairs);
        self
    }

    /// Returns a command line that has these flags.
    pub(crate) fn to_line(&self) -> String {
        let flags = self
            .pairs
            .iter()
            .map(|(name, value)| format!(" --{name}={value}"));
        flags.fold("etcd".to_owned(), |line, flag| line + &flag)
    }

    /// Returns the value of `--force-new-cluster`, or etcd's message if it is not a Boolean.
    pub(crate) fn forces_new_cluster(&self) -> Result<bool, String> {
        match self.value(FORCE_NEW_CLUSTER) {
            Some("" | "1" | "t" | "T" | "true" | "TRUE" | "True") => Ok(true),
            None | Some("0" | "f" | "F" | "false" | "FALSE" | "False") => Ok(false),
            Some(value) => Err(format!(
                "invalid boolean value \"{value}\" for -{FORCE_NEW_CLUSTER}: parse error"
            )),
        }
    }

    pub(crate) fn name(&self) -> &'a str {
        self.value("name").unwrap_or("default")
    }

    pub(crate) fn data_dir(&self) -> String {
        self.value("data-dir")
            .map_or_else(|| format!("{}.etcd", self.name()), str::to_owned)
    }

    /// Returns the names of the flags that are not simulated.
    pub(crate) fn unsupported(&self) -> impl Iterator<Item = &'a str> {
        self.pairs
            .iter()
            .map(|(name, _)| *name)
            .filter(|name| !is_supported(name))
    }

    /// Returns the faults that start the member from its own disk, given the members' `names`.
    pub(crate) fn start_faults(&self, names: &[String]) -> Result<Vec<Fault>, CommandError> {
        let usage = || CommandError::Usage(Usage::Etcd);
        let name = self.value("name").ok_or_else(usage)?;
        let fault = match parse_member(name, names) {
            Ok(member) => Fault::Process(member, ProcessFault::Restart),
            Err(_) if self.value("initial-cluster-state") == Some("existing") => {
                let peer = self.value("initial-advertise-peer-urls");
                let client = self.value("advertise-client-urls");
                let urls: Vec<&str> = match (peer, client) {
                    (Some(peer), client) => [peer].into_iter().chain(client).collect(),
                    (None, _) => Vec::new(),
                };
                parse_start(name, &urls)?
            }
            Err(_) => return Err(usage()),
        };
        Ok(vec![fault])
    }
}

fn is_supported(flag: &str) -> bool {
    SUPPORTED_FLAGS.contains(&flag) || AutoCompaction::FLAGS.contains(&flag)
}
