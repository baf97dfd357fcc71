//! What stands in front of a command to reach the place where etcd runs: `sudo`, `docker exec`,
//! `kubectl exec … --`, certificates for it.

use etcd::tls;
use units::Files;

/// A program that runs another one elsewhere or otherwise.
struct Wrapper {
    /// Its names.
    names: &'static str,
    /// The words behind its name, up to the one that makes it one.
    verb: &'static str,
    /// Its options that take the next word.
    takes: &'static str,
    /// Words before the command that are no options: the container, the machine.
    places: usize,
}

const WRAPPERS: [Wrapper; 6] = [
    Wrapper {
        names: "sudo doas",
        verb: "",
        takes: "-u --user -g --group -h --host -p --prompt -C -D",
        places: 0,
    },
    Wrapper {
        names: "time nohup winpty command nice ionice stdbuf",
        verb: "",
        takes: "-n -c",
        places: 0,
    },
    Wrapper {
        names: "docker podman nerdctl docker-compose podman-compose",
        verb: "exec",
        takes: "-e --env --env-file -u --user -w --workdir --index --detach-keys -f --file \
                -p --project-name -n --namespace -H --host --context",
        places: 1,
    },
    Wrapper {
        names: "crictl",
        verb: "exec",
        takes: "--timeout -r --runtime-endpoint -i --image-endpoint -c --config",
        places: 1,
    },
    Wrapper {
        names: "kubectl oc k k3s microk8s minikube",
        verb: "exec",
        takes: "-n --namespace -c --container --context --kubeconfig --cluster --user -s --server \
                -p --pod --pod-running-timeout",
        places: 1,
    },
    Wrapper {
        names: "ssh",
        verb: "",
        takes: "-p -i -l -o -F -J -L -R -D -b -c -E -e -I -m -O -Q -S -W -w",
        places: 1,
    },
];

fn is_one_of(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

/// Whether a word may stand before a command; most of these need an `exec` behind them.
pub fn may_wrap(word: &str, line: &str) -> bool {
    let wrapper = WRAPPERS
        .iter()
        .find(|wrapper| is_one_of(word, wrapper.names));
    wrapper.is_some_and(|wrapper| wrapper.verb.is_empty() || line.contains(wrapper.verb))
}

/// Where the command begins that a wrapper runs, and the variables that it sets for it; a length
/// beyond the words where it only opens a shell.
pub fn inside(words: &[&str]) -> Option<(usize, Vec<String>)> {
    let wrapper = (WRAPPERS.iter()).find(|wrapper| is_one_of(words[0], wrapper.names))?;
    let (mut at, mut places, mut assigned) = (1, wrapper.places, Vec::new());
    let mut verb = wrapper.verb;
    while let Some(word) = words.get(at) {
        // crictl's -i means something else before `exec` than behind it.
        let behind_verb = verb.is_empty() && !wrapper.verb.is_empty();
        let flips = is_one_of(word, "-i") && behind_verb;
        if *word == "--" {
            return Some((at + 1, assigned)).filter(|_| verb.is_empty());
        } else if word.starts_with('-') && word.len() > 1 {
            let value = words.get(at + 1);
            if is_one_of(word, "-e --env") && wrapper.verb == "exec" {
                assigned.extend(value.map(|value| (*value).to_owned()));
            }
            at += usize::from(is_one_of(word, wrapper.takes) && !flips);
        } else if !verb.is_empty() {
            if *word == verb {
                verb = "";
            }
        } else if places == 0 {
            return Some((at, assigned));
        } else {
            places -= 1;
        }
        at += 1;
    }
    verb.is_empty().then_some((words.len(), assigned))
}

/// The command that a line runs in the end, wherever it leads first.
pub fn innermost<'a, 'b>(mut words: &'b [&'a str]) -> &'b [&'a str] {
    while let Some((from, _)) = words.first().and_then(|_| inside(words))
        && from < words.len()
    {
        words = &words[from..];
    }
    words
}

/// Flags of etcdctl and curl that name a certificate, and etcdctl's variables.
const CERTIFICATES: &str = "--cacert --cert --key --ca-file --cert-file --key-file \
     --trusted-ca-file ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY";

/// Takes away certificates of a machine that is not here. The members here speak plainly, so their
/// addresses do too then, but on a control plane's node.
pub(crate) fn without_tls(
    words: &mut Vec<Vec<u8>>,
    environment: &mut Vec<(String, String)>,
    files: &Files,
) {
    if files.is_folder(tls::PKI.as_bytes()) {
        return;
    }
    let foreign = |name: &str, path: &str| {
        let folder = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        let here = !path.starts_with('/') || files.is_folder(folder.as_bytes());
        is_one_of(name, CERTIFICATES) && !here
    };
    let text = |bytes: Option<&Vec<u8>>| {
        String::from_utf8_lossy(bytes.map_or(&[], |bytes| bytes)).into_owned()
    };
    let (mut at, before) = (1, words.len() + environment.len());
    environment.retain(|(name, value)| !foreign(name, value));
    while at < words.len() && words[at] != b"--" {
        let (word, next) = (text(words.get(at)), text(words.get(at + 1)));
        match word.split_once('=') {
            Some((name, value)) if foreign(name, value) => drop(words.remove(at)),
            None if foreign(&word, &next) => drop(words.drain(at..at + 2)),
            _ => at += 1,
        }
    }
    if before == words.len() + environment.len() {
        return;
    }
    let plain = |address: &str| address.replace("https://", "http://");
    for (name, value) in environment {
        if name == "ETCDCTL_ENDPOINTS" {
            *value = plain(value);
        }
    }
    let curl = words[0] == b"curl";
    for at in 1..words.len() {
        let word = text(words.get(at));
        let address = word.starts_with("--endpoints=") || words[at - 1] == b"--endpoints";
        if address || (curl && word.starts_with("https://")) {
            words[at] = plain(&word).into_bytes();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The line and the endpoints that are left of a line whose certificates are elsewhere.
    fn plain(line: &str, set: &[(&str, &str)]) -> (String, Vec<String>) {
        let mut words = line.split(' ').map(|part| part.into()).collect();
        let own = |pair: &(&str, &str)| (pair.0.to_owned(), pair.1.to_owned());
        let mut environment = set.iter().map(own).collect();
        without_tls(&mut words, &mut environment, &Files::default());
        let line = String::from_utf8_lossy(&words.join(&b' ')).into_owned();
        (
            line,
            environment.into_iter().map(|(_, value)| value).collect(),
        )
    }

    #[test]
    fn only_addresses_lose_their_tls() {
        for (line, left) in [
            (
                "etcdctl --endpoints https://a --cacert=/pki/a --key /pki/b put k https://a",
                "etcdctl --endpoints http://a put k https://a",
            ),
            ("curl --cacert /pki/a https://a", "curl http://a"),
            ("etcdctl put -- --key /pki/b", "etcdctl put -- --key /pki/b"),
            (
                "etcdctl --endpoints=https://a get k",
                "etcdctl --endpoints=https://a get k",
            ),
        ] {
            assert_eq!(plain(line, &[]).0, left);
        }
        let set = [
            ("ETCDCTL_CERT", "/pki/a"),
            ("ETCDCTL_ENDPOINTS", "https://a"),
            ("X", "https://a"),
        ];
        assert_eq!(plain("etcdctl get k", &set).1, ["http://a", "https://a"]);
    }
}
