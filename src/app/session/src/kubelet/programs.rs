//! The node's own programs: `crictl`, `systemctl`, `journalctl`. What they print is what theirs do.

use programs::calendar::written;

use super::{Kubelet, MANIFESTS, NodeRefusal, Pod, Run, manifest::Program};
use crate::{commands::Instead, scene::Scene};
use etcd::tls::NODE;
use units::{Micros, Release, StateHash};

/// Letters of an id that are shown.
const ID_LETTERS: usize = 13;

/// An id of so many letters, the same one for the same thing.
fn id(of: &str, number: u64) -> String {
    let mut hash = StateHash::new();
    hash.bytes(of.as_bytes()).u64(number);
    format!("{:016x}", hash.finish())[..ID_LETTERS].to_owned()
}

/// How long ago something was (`units.HumanDuration`).
fn ago(span: Micros) -> String {
    let (seconds, minutes) = (span.as_secs(), span.as_secs() / 60);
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

/// Rows in columns: each as wide as what it holds and three blanks, and at least so wide.
pub(super) fn columns(rows: &[Vec<String>], least: usize) -> String {
    let width = |nth: usize| {
        let cells = rows.iter().filter_map(|row| row.get(nth));
        let widest = cells.map(|cell| cell.chars().count()).max().unwrap_or(0);
        least.max(widest + 3)
    };
    let count = rows.iter().map(Vec::len).max().unwrap_or(0);
    let widths: Vec<usize> = (0..count).map(width).collect();
    let line = |row: &Vec<String>| {
        let last = row.len().saturating_sub(1);
        let cells = row.iter().enumerate().map(|(nth, cell)| {
            let wide = if nth == last { 0 } else { widths[nth] };
            format!("{cell:<wide$}")
        });
        cells.collect::<String>() + "\n"
    };
    rows.iter().map(line).collect()
}

/// Options of systemctl that change nothing of what is shown here: `=` stands behind one that takes
/// a value.
const PLAIN: &str = " l full a all q quiet f force now no-pager no-block no-ask-password no-legend \
    no-reload wait system plain n= lines= o= output= p= property= t= type= state= job-mode= ";

/// Those for other machines, users and units, which are not here.
const ELSEWHERE: &str = " H host M machine user global root image runtime h help version s signal \
    i T P r failed reverse with-dependencies show-transaction show-types value check-inhibitors \
    kill-whom what dry-run no-wall legend preset-mode firmware-setup boot-loader-menu \
    boot-loader-entry timestamp read-only mkdir marked recursive after before ";

/// The words of a line of systemctl that are no options; what it doesn't know it refuses.
fn without_options(words: &[String]) -> Result<Vec<&str>, NodeRefusal> {
    let (mut rest, mut words) = (Vec::new(), words.iter().map(String::as_str));
    while let Some(word) = words.next() {
        let takes_next = if let Some(long) = word.strip_prefix("--") {
            let (name, value) = long
                .split_once('=')
                .map_or((long, false), |(name, _)| (name, true));
            takes_value(name, || format!("unrecognized option '{word}'"))? && !value
        } else if let Some(letters) = word.strip_prefix('-') {
            let mut last = false;
            for (at, letter) in letters.char_indices() {
                let name = &letters[at..at + letter.len_utf8()];
                last = takes_value(name, || format!("invalid option -- '{name}'"))?;
                if last {
                    // What follows in the word is its value.
                    last = at + 1 == letters.len();
                    break;
                }
            }
            last
        } else {
            rest.push(word);
            false
        };
        if takes_next {
            words.next();
        }
    }
    Ok(rest)
}

/// Whether an option of systemctl takes a value.
fn takes_value(name: &str, complaint: impl Fn() -> String) -> Result<bool, NodeRefusal> {
    let has = |list: &str, name: &str| list.split_whitespace().any(|own| own == name);
    if has(PLAIN, name) {
        Ok(false)
    } else if has(PLAIN, &format!("{name}=")) {
        Ok(true)
    } else if has(ELSEWHERE, name) {
        let dashes = if name.len() == 1 { "-" } else { "--" };
        let option = format!("{dashes}{name}");
        Err(NodeRefusal::not_simulated(
            "systemctl",
            &option,
            Instead::Systemctl,
        ))
    } else {
        Err(NodeRefusal::Said(format!("systemctl: {}\n", complaint())))
    }
}

impl Scene {
    /// Does what a line asks of one of the node's programs.
    pub(crate) fn node_program(&mut self, words: &[String]) -> Result<String, NodeRefusal> {
        let (program, rest) = words
            .split_first()
            .map_or(("", &[][..]), |(first, rest)| (first.as_str(), rest));
        match program {
            "kubectl" | "k" => self.kubectl(rest),
            "crictl" => self.crictl(rest),
            "systemctl" | "service" => self.systemctl(rest),
            _ => Ok(self.journal()),
        }
    }

    /// What containers said last that are meant, by their program's name and their id.
    pub(super) fn said_by(&self, meant: impl Fn(&str, &str) -> bool) -> String {
        let pods = self.kubelet.iter().flat_map(|kubelet| &kubelet.pods);
        let containers = pods.flat_map(|pod| pod.manifest.containers.iter().zip(&pod.containers));
        let runs = containers
            .flat_map(|(program, container)| container.runs.iter().map(move |run| (program, run)));
        let meant =
            runs.filter(|(program, run)| meant(&program.name, &id("container", run.number)));
        meant
            .last()
            .map_or_else(String::new, |(_, run)| run.said.clone())
    }

    fn crictl(&self, words: &[String]) -> Result<String, NodeRefusal> {
        let absent = |part| NodeRefusal::not_simulated("crictl", part, Instead::Crictl);
        let (mut verb, mut all, mut quiet, mut name) = ("", false, false, "");
        let mut other = "";
        let mut words = words.iter().map(String::as_str);
        while let Some(word) = words.next() {
            match word {
                "-a" | "--all" => all = true,
                "-q" | "--quiet" => quiet = true,
                "-aq" | "-qa" => (all, quiet) = (true, true),
                "--name" => name = words.next().unwrap_or_default(),
                "-r" | "--runtime-endpoint" => drop(words.next()),
                _ if word.starts_with("--name=") => name = &word[7..],
                _ if word.starts_with("--runtime-endpoint=") => {}
                _ if word.starts_with('-') => return Err(absent(word)),
                _ if verb.is_empty() => verb = word,
                _ => other = word,
            }
        }
        let kubelet = self.kubelet.as_deref().ok_or_else(|| absent(verb))?;
        match verb {
            "ps" => Ok(self.containers(kubelet, name, all, quiet)),
            "logs" if !other.is_empty() => Ok(self.said_by(|_, id| id.starts_with(other))),
            _ => Err(absent(verb)),
        }
    }

    /// `crictl ps`: the newest first.
    fn containers(&self, kubelet: &Kubelet, name: &str, all: bool, quiet: bool) -> String {
        let mut runs: Vec<(&Pod, &Program, &Run)> = Vec::new();
        for pod in &kubelet.pods {
            for (program, container) in pod.manifest.containers.iter().zip(&pod.containers) {
                let shown = container
                    .runs
                    .iter()
                    .filter(|run| all || run.ended.is_none());
                let named =
                    shown.filter(|_| name.split('|').any(|part| program.name.contains(part)));
                runs.extend(named.map(|run| (pod, program, run)));
            }
        }
        runs.sort_by_key(|(.., run)| std::cmp::Reverse(run.number));
        if quiet {
            let ids = runs
                .iter()
                .map(|(.., run)| id("container", run.number) + "\n");
            return ids.collect();
        }
        let now = self.world.now();
        let newer = usize::from(self.release() == Release::V3_7);
        let heading = "CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE".split(',');
        let heading = heading.take(8 + newer);
        let mut rows = vec![heading.map(str::to_owned).collect()];
        rows.extend(runs.into_iter().map(|(pod, program, run)| {
            let state = if run.ended.is_none() {
                "Running"
            } else {
                "Exited"
            };
            let mut row = vec![
                id("container", run.number),
                id(&program.image, 0),
                ago(now.since(run.began)),
                state.to_owned(),
                program.name.clone(),
                run.attempt.to_string(),
                id(&pod.file, pod.began.0),
                format!("{}-{NODE}", pod.manifest.name),
                pod.manifest.namespace.clone(),
            ];
            row.truncate(8 + newer);
            row
        }));
        columns(&rows, 20)
    }

    fn systemctl(&mut self, words: &[String]) -> Result<String, NodeRefusal> {
        let words = without_options(words)?;
        let named = |word: &&str| ["kubelet", "kubelet.service"].contains(word);
        let unit = words.iter().any(named);
        let verb = words.iter().copied().find(|word| !named(word));
        match verb {
            Some("daemon-reload") => Ok(String::new()),
            Some("restart" | "start" | "stop") if unit => {
                self.restart_kubelet(verb != Some("stop"));
                Ok(String::new())
            }
            Some("enable") if unit => Ok(String::new()),
            Some("status") if unit => Ok(self.unit()),
            Some("is-active") if unit => Ok(format!("{}\n", self.activity())),
            _ => Err(NodeRefusal::not_simulated(
                "systemctl",
                &words.join(" "),
                Instead::Systemctl,
            )),
        }
    }

    fn activity(&self) -> &'static str {
        let kubelet = self.kubelet.as_deref();
        if kubelet.is_some_and(|kubelet| kubelet.stopped) {
            "inactive"
        } else {
            "active"
        }
    }

    /// `systemctl status kubelet`.
    fn unit(&self) -> String {
        let began = self
            .kubelet
            .as_ref()
            .map_or(Micros::ZERO, |kubelet| kubelet.began);
        let at = (self.world.config().unix + began).as_secs().cast_signed();
        let since = written("%a %4Y-%m-%d %H:%M:%S UTC", at, 0);
        let ago = ago(self.world.now().since(began));
        let running = if self.activity() == "active" {
            "active (running)"
        } else {
            "inactive (dead)"
        };
        format!(
            "● kubelet.service - kubelet: The Kubernetes Node Agent\n     Loaded: loaded \
             (/lib/systemd/system/kubelet.service; enabled; preset: enabled)\n    Drop-In: \
             /usr/lib/systemd/system/kubelet.service.d\n             └─10-kubeadm.conf\n     \
             Active: {running} since {since}; {ago}\n\n{}",
            self.journal()
        )
    }

    /// What the kubelet says of manifests that it can't take.
    fn journal(&self) -> String {
        let now = self.world.config().unix + self.world.now();
        let at = written("%b %d %H:%M:%S", now.as_secs().cast_signed(), 0);
        let refused = self.kubelet.iter().flat_map(|kubelet| &kubelet.refused);
        let line = |(file, why): &(String, String)| {
            format!(
                "{at} {NODE} kubelet[812]: \"Could not process manifest file\" \
                 err=\"{MANIFESTS}/{file}: {why}, please check config file\"\n"
            )
        };
        refused.map(line).collect()
    }
}
