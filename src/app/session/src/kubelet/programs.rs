//! Simulates the node's `crictl`, `systemctl` and `journalctl`, imitating the output of the real
//! programs.

use programs::calendar::strftime;

use super::{ContainerRun, Kubelet, MANIFEST_DIR, NodeCommandError, Pod, manifest::ContainerSpec};
use crate::{commands::Instead, scene::Scene};
use etcd::tls::NODE;
use units::{Arrange, Micros, Release, StateHash};

/// The number of hex digits in a displayed container, image or Pod ID.
const SHORT_ID_LEN: usize = 13;

/// Returns a deterministic hex ID derived from a name and a number.
fn short_id(name: &str, number: u64) -> String {
    let mut hash = StateHash::new();
    hash.bytes(name.as_bytes()).u64(number);
    format!("{:016x}", hash.finish())[..SHORT_ID_LEN].to_owned()
}

/// Formats an age such as "5 minutes ago", like Docker's `units.HumanDuration`.
fn format_age(age: Micros) -> String {
    let (seconds, minutes) = (age.as_secs(), age.as_secs() / 60);
    let hours = (seconds + 1_800) / 3_600;
    let text = match (seconds, minutes, hours) {
        (0, ..) => "Less than a second".to_owned(),
        (1, ..) => "1 second".to_owned(),
        (..60, ..) => format!("{seconds} seconds"),
        (_, 1, _) => "About a minute".to_owned(),
        (_, ..60, _) => format!("{minutes} minutes"),
        (.., ..=1) => "About an hour".to_owned(),
        (.., ..48) => format!("{hours} hours"),
        _ => format!("{} days", hours / 24),
    };
    format!("{text} ago")
}

/// Aligns rows in columns. Each column is three spaces wider than its widest cell, and at least
/// `min_width` wide.
pub(super) fn format_columns(rows: &[Vec<String>], min_width: usize) -> String {
    let width = |index: usize| {
        let cells = rows.iter().filter_map(|row| row.get(index));
        let widest = cells.map(|cell| cell.chars().count()).max().unwrap_or(0);
        min_width.max(widest + 3)
    };
    let count = rows.iter().map(Vec::len).max().unwrap_or(0);
    let widths: Vec<usize> = (0..count).map(width).collect();
    let line = |row: &Vec<String>| {
        let last = row.len().saturating_sub(1);
        let cells = row.iter().enumerate().map(|(index, cell)| {
            let padded_width = if index == last { 0 } else { widths[index] };
            format!("{cell:<padded_width$}")
        });
        cells.collect::<String>() + "\n"
    };
    rows.iter().map(line).collect()
}

/// The `systemctl` options that are accepted but have no effect, separated by spaces. A trailing
/// `=` marks an option that takes a value.
const IGNORED_SYSTEMCTL_OPTIONS: &str = " l full a all q quiet f force now no-pager no-block no-ask-password no-legend \
    no-reload wait system plain n= lines= o= output= p= property= t= type= state= job-mode= ";

/// The real `systemctl` options that are not simulated, such as those for other hosts, users and
/// units.
const UNSUPPORTED_SYSTEMCTL_OPTIONS: &str = " H host M machine user global root image runtime h help version s signal \
    i T P r failed reverse with-dependencies show-transaction show-types value check-inhibitors \
    kill-whom what dry-run no-wall legend preset-mode firmware-setup boot-loader-menu \
    boot-loader-entry timestamp read-only mkdir marked recursive after before ";

/// Returns the positional arguments of a `systemctl` command. Fails on an unknown or unsupported
/// option.
fn systemctl_positional_args(args: &[String]) -> Result<Vec<&str>, NodeCommandError> {
    let (mut positional, mut args) = (Vec::new(), args.iter().map(String::as_str));
    while let Some(arg) = args.next() {
        let takes_next = if let Some(long) = arg.strip_prefix("--") {
            let (name, value) = long
                .split_once('=')
                .map_or((long, false), |(name, _)| (name, true));
            systemctl_option_takes_value(name, || format!("unrecognized option '{arg}'"))? && !value
        } else if let Some(short_flags) = arg.strip_prefix('-') {
            let mut last = false;
            for (at, ch) in short_flags.char_indices() {
                let name = &short_flags[at..at + ch.len_utf8()];
                last =
                    systemctl_option_takes_value(name, || format!("invalid option -- '{name}'"))?;
                if last {
                    // The rest of the argument, if any, is the option's value.
                    last = at + 1 == short_flags.len();
                    break;
                }
            }
            last
        } else {
            positional.push(arg);
            false
        };
        if takes_next {
            args.next();
        }
    }
    Ok(positional)
}

/// Returns whether a `systemctl` option takes a value. Fails if the option is unknown or not
/// simulated.
fn systemctl_option_takes_value(
    name: &str,
    error_message: impl Fn() -> String,
) -> Result<bool, NodeCommandError> {
    let has = |list: &str, name: &str| list.split_whitespace().any(|option| option == name);
    if has(IGNORED_SYSTEMCTL_OPTIONS, name) {
        Ok(false)
    } else if has(IGNORED_SYSTEMCTL_OPTIONS, &format!("{name}=")) {
        Ok(true)
    } else if has(UNSUPPORTED_SYSTEMCTL_OPTIONS, name) {
        let dashes = if name.len() == 1 { "-" } else { "--" };
        let option = format!("{dashes}{name}");
        Err(NodeCommandError::not_simulated(
            "systemctl",
            &option,
            Instead::Systemctl,
        ))
    } else {
        Err(NodeCommandError::Message(format!(
            "systemctl: {}\n",
            error_message()
        )))
    }
}

impl Scene {
    /// Runs `kubectl`, `crictl`, `systemctl` or `journalctl`, and returns its output.
    pub(crate) fn run_node_command(&mut self, args: &[String]) -> Result<String, NodeCommandError> {
        let (program, rest) = args
            .split_first()
            .map_or(("", &[][..]), |(first, rest)| (first.as_str(), rest));
        match program {
            "kubectl" | "k" => self.kubectl(rest),
            "crictl" => self.crictl(rest),
            "systemctl" | "service" => self.systemctl(rest),
            _ => Ok(self.kubelet_journal()),
        }
    }

    /// Returns the log of the last container run that the predicate selects by container name and
    /// ID, or an empty string if none matches.
    pub(super) fn container_log(&self, matching: impl Fn(&str, &str) -> bool) -> String {
        let pods = self.kubelet.iter().flat_map(|kubelet| &kubelet.pods);
        let containers = pods.flat_map(|pod| pod.manifest.containers.iter().zip(&pod.containers));
        let runs = containers
            .flat_map(|(program, container)| container.runs.iter().map(move |run| (program, run)));
        let matching = runs
            .filter(|(program, run)| matching(&program.name, &short_id("container", run.number)));
        matching
            .last()
            .map_or_else(String::new, |(_, run)| run.log.clone())
    }

    fn crictl(&self, args: &[String]) -> Result<String, NodeCommandError> {
        let unsupported = |part| NodeCommandError::not_simulated("crictl", part, Instead::Crictl);
        let (mut verb, mut all, mut quiet, mut name) = ("", false, false, "");
        let mut container_id = "";
        let mut args = args.iter().map(String::as_str);
        while let Some(arg) = args.next() {
            match arg {
                "-a" | "--all" => all = true,
                "-q" | "--quiet" => quiet = true,
                "-aq" | "-qa" => (all, quiet) = (true, true),
                "--name" => name = args.next().unwrap_or_default(),
                "-r" | "--runtime-endpoint" => drop(args.next()),
                _ if arg.starts_with("--name=") => name = &arg[7..],
                _ if arg.starts_with("--runtime-endpoint=") => {}
                _ if arg.starts_with('-') => return Err(unsupported(arg)),
                _ if verb.is_empty() => verb = arg,
                _ => container_id = arg,
            }
        }
        let kubelet = self.kubelet.as_deref().ok_or_else(|| unsupported(verb))?;
        match verb {
            "ps" => Ok(self.crictl_ps(kubelet, name, all, quiet)),
            "logs" if !container_id.is_empty() => {
                Ok(self.container_log(|_, id| id.starts_with(container_id)))
            }
            _ => Err(unsupported(verb)),
        }
    }

    /// Returns the output of `crictl ps`, with the newest container first.
    fn crictl_ps(&self, kubelet: &Kubelet, name: &str, all: bool, quiet: bool) -> String {
        let mut runs: Vec<(&Pod, &ContainerSpec, &ContainerRun)> = Vec::new();
        for pod in &kubelet.pods {
            for (program, container) in pod.manifest.containers.iter().zip(&pod.containers) {
                let shown = container
                    .runs
                    .iter()
                    .filter(|run| all || run.exit.is_none());
                let named =
                    shown.filter(|_| name.split('|').any(|part| program.name.contains(part)));
                runs.extend(named.map(|run| (pod, program, run)));
            }
        }
        runs.arrange_by_key(|(.., run)| std::cmp::Reverse(run.number));
        if quiet {
            let ids = runs
                .iter()
                .map(|(.., run)| short_id("container", run.number) + "\n");
            return ids.collect();
        }
        let now = self.world.now();
        let extra_columns = usize::from(self.release() == Release::V3_7);
        let heading = "CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE".split(',');
        let heading = heading.take(8 + extra_columns);
        let mut rows = vec![heading.map(str::to_owned).collect()];
        rows.extend(runs.into_iter().map(|(pod, program, run)| {
            let state = if run.exit.is_none() {
                "Running"
            } else {
                "Exited"
            };
            let mut row = vec![
                short_id("container", run.number),
                short_id(&program.image, 0),
                format_age(now.since(run.started_at)),
                state.to_owned(),
                program.name.clone(),
                run.attempt.to_string(),
                short_id(&pod.file, pod.created_at.0),
                format!("{}-{NODE}", pod.manifest.name),
                pod.manifest.namespace.clone(),
            ];
            row.truncate(8 + extra_columns);
            row
        }));
        format_columns(&rows, 20)
    }

    fn systemctl(&mut self, args: &[String]) -> Result<String, NodeCommandError> {
        let args = systemctl_positional_args(args)?;
        let named = |arg: &&str| ["kubelet", "kubelet.service"].contains(arg);
        let unit = args.iter().any(named);
        let verb = args.iter().copied().find(|arg| !named(arg));
        match verb {
            Some("daemon-reload") => Ok(String::new()),
            Some("restart" | "start" | "stop") if unit => {
                self.set_kubelet_running(verb != Some("stop"));
                Ok(String::new())
            }
            Some("enable") if unit => Ok(String::new()),
            Some("status") if unit => Ok(self.kubelet_unit_status()),
            Some("is-active") if unit => Ok(format!("{}\n", self.kubelet_active_state())),
            _ => Err(NodeCommandError::not_simulated(
                "systemctl",
                &args.join(" "),
                Instead::Systemctl,
            )),
        }
    }

    fn kubelet_active_state(&self) -> &'static str {
        let kubelet = self.kubelet.as_deref();
        if kubelet.is_some_and(|kubelet| kubelet.stopped) {
            "inactive"
        } else {
            "active"
        }
    }

    /// Returns the output of `systemctl status kubelet`.
    fn kubelet_unit_status(&self) -> String {
        let changed_at = self
            .kubelet
            .as_ref()
            .map_or(Micros::ZERO, |kubelet| kubelet.state_changed_at);
        let at = (self.world.config().unix + changed_at)
            .as_secs()
            .cast_signed();
        let since = strftime("%a %4Y-%m-%d %H:%M:%S UTC", at, 0);
        let ago = format_age(self.world.now().since(changed_at));
        let running = if self.kubelet_active_state() == "active" {
            "active (running)"
        } else {
            "inactive (dead)"
        };
        format!(
            "● kubelet.service - kubelet: The Kubernetes Node Agent\n     Loaded: loaded \
             (/lib/systemd/system/kubelet.service; enabled; preset: enabled)\n    Drop-In: \
             /usr/lib/systemd/system/kubelet.service.d\n             └─10-kubeadm.conf\n     \
             Active: {running} since {since}; {ago}\n\n{}",
            self.kubelet_journal()
        )
    }

    /// Returns the kubelet's log, which has one line for each invalid manifest.
    fn kubelet_journal(&self) -> String {
        let now = self.world.config().unix + self.world.now();
        let at = strftime("%b %d %H:%M:%S", now.as_secs().cast_signed(), 0);
        let invalid = self
            .kubelet
            .iter()
            .flat_map(|kubelet| &kubelet.invalid_manifests);
        let line = |(file, error): &(String, String)| {
            format!(
                "{at} {NODE} kubelet[812]: \"Could not process manifest file\" \
                 err=\"{MANIFEST_DIR}/{file}: {error}, please check config file\"\n"
            )
        };
        invalid.map(line).collect()
    }
}
