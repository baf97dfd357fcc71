//! Handles the parts of a pasted command that only serve to reach a real etcd: wrappers such as
//! `sudo`, `docker exec` and `kubectl exec … --`, and TLS certificate options.

use etcd::tls;
use units::Files;

/// The argument syntax of a program that runs another command, such as `sudo`, `ssh` or
/// `docker exec`.
struct Wrapper {
    /// The names of the programs that use this syntax, separated by spaces.
    names: &'static str,
    /// The subcommand that runs a command, such as `exec`. Empty if none is needed.
    subcommand: &'static str,
    /// The options that take the next argument as their value, separated by spaces.
    value_options: &'static str,
    /// The number of operands before the command, such as a container or host name.
    target_operands: usize,
}

const KUBERNETES_CLIENTS: &str = "kubectl oc k k3s microk8s minikube";

/// The number of members in the default cluster.
pub const DEFAULT_MEMBERS: usize = 3;

const WRAPPERS: [Wrapper; 6] = [
    Wrapper {
        names: "sudo doas",
        subcommand: "",
        value_options: "-u --user -g --group -h --host -p --prompt -C -D",
        target_operands: 0,
    },
    Wrapper {
        names: "time nohup winpty command nice ionice stdbuf",
        subcommand: "",
        value_options: "-n -c",
        target_operands: 0,
    },
    Wrapper {
        names: "docker podman nerdctl docker-compose podman-compose",
        subcommand: "exec",
        value_options: "-e --env --env-file -u --user -w --workdir --index --detach-keys -f --file \
                -p --project-name -n --namespace -H --host --context",
        target_operands: 1,
    },
    Wrapper {
        names: "crictl",
        subcommand: "exec",
        value_options: "--timeout -r --runtime-endpoint -i --image-endpoint -c --config",
        target_operands: 1,
    },
    Wrapper {
        names: KUBERNETES_CLIENTS,
        subcommand: "exec",
        value_options: "-n --namespace -c --container --context --kubeconfig --cluster --user -s --server \
                -p --pod --pod-running-timeout",
        target_operands: 1,
    },
    Wrapper {
        names: "ssh",
        subcommand: "",
        value_options: "-p -i -l -o -F -J -L -R -D -b -c -E -e -I -m -O -Q -S -W -w",
        target_operands: 1,
    },
];

fn is_one_of(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|known| known == word)
}

/// Whether `word` names a wrapper program and `line` contains the subcommand that the wrapper
/// needs, if any (`exec`).
pub fn may_be_wrapper(word: &str, line: &str) -> bool {
    let wrapper = WRAPPERS
        .iter()
        .find(|wrapper| is_one_of(word, wrapper.names));
    wrapper
        .is_some_and(|wrapper| wrapper.subcommand.is_empty() || line.contains(wrapper.subcommand))
}

/// Returns the index in `words` at which the wrapped command starts, and the `NAME=VALUE` variables
/// passed to it with `-e`.
///
/// The index is `words.len()` if no command follows, as when the wrapper only opens a shell.
/// Returns `None` if `words` is not a wrapper invocation.
pub fn find_wrapped_command(words: &[&str]) -> Option<(usize, Vec<String>)> {
    parse_wrapper(words, &mut None)
}

/// Returns the container, pod or host in which a wrapper runs its command.
pub fn find_host<'a>(words: &[&'a str]) -> Option<&'a str> {
    let mut host = None;
    parse_wrapper(words, &mut host).and(host)
}

pub fn is_kubernetes_client(program: &str) -> bool {
    is_one_of(program, KUBERNETES_CLIENTS)
}

/// Returns the number, from 1, of the member in a container such as `etcd2` or `demo-etcd-node2-1`.
pub fn member_number(container: &str) -> Option<usize> {
    let (_, rest) = ["etcd", "node", "infra"]
        .iter()
        .find_map(|name| container.split_once(name))?;
    let digits = rest
        .split(|ch: char| !ch.is_ascii_digit())
        .find(|digits| !digits.is_empty())?;
    let starts_with_digit = |text: &str| text.starts_with(|ch: char| ch.is_ascii_digit());
    match digits.parse().ok()? {
        // This is a version, as in `etcd-v3.5`.
        _ if rest.contains("v3") || rest.split("3.").skip(1).any(starts_with_digit) => None,
        // In a cluster of `etcd0` to `etcd2`, the third member is the one that is left.
        0 => Some(DEFAULT_MEMBERS),
        number => Some(number),
    }
}

/// Returns the index among `names` of the member that runs in a container, pod or host.
pub fn find_member(host: &str, names: &[&str]) -> Option<usize> {
    let host = host.rsplit(['@', '/']).next().unwrap_or(host);
    let is_named = |name: &&str| *name == host || host.strip_prefix("etcd-") == Some(name);
    let numbered = || Some(member_number(host)? - 1).filter(|index| *index < names.len());
    names.iter().position(is_named).or_else(numbered)
}

/// Whether `HOST:PORT` is etcd's default port on the client's own machine.
pub fn is_default_local_address(address: &str) -> bool {
    let host = address.strip_suffix(":2379");
    host.is_some_and(|host| ["127.0.0.1", "localhost", "0.0.0.0", "[::1]", ""].contains(&host))
}

/// Does the work of [`find_wrapped_command`], and stores the wrapper's operand in `host`.
fn parse_wrapper<'a>(
    words: &[&'a str],
    host: &mut Option<&'a str>,
) -> Option<(usize, Vec<String>)> {
    let wrapper = (WRAPPERS.iter()).find(|wrapper| is_one_of(words[0], wrapper.names))?;
    let (mut index, mut operands_left, mut assignments) = (1, wrapper.target_operands, Vec::new());
    let mut subcommand = wrapper.subcommand;
    while let Some(word) = words.get(index) {
        // crictl's `-i` takes a value before `exec`, but not after it.
        let after_subcommand = subcommand.is_empty() && !wrapper.subcommand.is_empty();
        let is_interactive_flag = is_one_of(word, "-i") && after_subcommand;
        if *word == "--" {
            return subcommand.is_empty().then_some((index + 1, assignments));
        } else if word.starts_with('-') && word.len() > 1 {
            let value = words.get(index + 1);
            if is_one_of(word, "-e --env") && wrapper.subcommand == "exec" {
                assignments.extend(value.map(|value| (*value).to_owned()));
            }
            index += usize::from(is_one_of(word, wrapper.value_options) && !is_interactive_flag);
        } else if !subcommand.is_empty() {
            if *word == subcommand {
                subcommand = "";
            }
        } else if operands_left == 0 {
            return Some((index, assignments));
        } else {
            operands_left -= 1;
            *host = Some(word);
        }
        index += 1;
    }
    subcommand.is_empty().then_some((words.len(), assignments))
}

/// Strips all leading wrappers and returns the command that finally runs.
pub fn innermost_command<'a, 'b>(mut words: &'b [&'a str]) -> &'b [&'a str] {
    while let Some((start, _)) = words.first().and_then(|_| find_wrapped_command(words))
        && start < words.len()
    {
        words = &words[start..];
    }
    words
}

/// The etcdctl and curl flags, and the etcdctl environment variables, that name a certificate or
/// key file.
const CERTIFICATE_OPTIONS: &str = "--cacert --cert --key --ca-file --cert-file --key-file \
     --trusted-ca-file ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY";

/// Removes certificate options that point to a directory missing from the simulated machine. If any
/// was removed, also rewrites `https://` endpoints to `http://`, because the simulated members
/// serve plaintext.
///
/// Returns the first path that was removed. Does nothing on a Kubernetes control plane node, where the members use TLS.
pub(crate) fn strip_unavailable_tls(
    words: &mut Vec<Vec<u8>>,
    environment: &mut Vec<(String, String)>,
    files: &Files,
) -> Option<String> {
    if files.is_dir(tls::PKI.as_bytes()) {
        return None;
    }
    let mut removed = None;
    let mut is_unavailable = |name: &str, path: &str| {
        let directory = path.rsplit_once('/').map_or("", |(directory, _)| directory);
        let is_local = !path.starts_with('/') || files.is_dir(directory.as_bytes());
        let is_unavailable = is_one_of(name, CERTIFICATE_OPTIONS) && !is_local;
        if is_unavailable {
            removed.get_or_insert_with(|| path.to_owned());
        }
        is_unavailable
    };
    let text = |bytes: Option<&Vec<u8>>| {
        String::from_utf8_lossy(bytes.map_or(&[], |bytes| bytes)).into_owned()
    };
    let mut index = 1;
    environment.retain(|(name, value)| !is_unavailable(name, value));
    while index < words.len() && words[index] != b"--" {
        let (word, next) = (text(words.get(index)), text(words.get(index + 1)));
        match word.split_once('=') {
            Some((name, value)) if is_unavailable(name, value) => drop(words.remove(index)),
            None if is_unavailable(&word, &next) => drop(words.drain(index..index + 2)),
            _ => index += 1,
        }
    }
    let removed = removed?;
    let to_http = |address: &str| address.replace("https://", "http://");
    for (name, value) in environment {
        if name == "ETCDCTL_ENDPOINTS" {
            *value = to_http(value);
        }
    }
    let is_curl = words[0] == b"curl";
    for index in 1..words.len() {
        let word = text(words.get(index));
        let address = word.starts_with("--endpoints=") || words[index - 1] == b"--endpoints";
        if address || (is_curl && word.starts_with("https://")) {
            words[index] = to_http(&word).into_bytes();
        }
    }
    Some(removed)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Strips TLS options from a command line on an empty file system. Returns the resulting line
    /// and the values of the remaining environment variables.
    fn strip_tls_from_line(line: &str, variables: &[(&str, &str)]) -> (String, Vec<String>) {
        let mut words = line.split(' ').map(|part| part.into()).collect();
        let to_owned_pair = |pair: &(&str, &str)| (pair.0.to_owned(), pair.1.to_owned());
        let mut environment = variables.iter().map(to_owned_pair).collect();
        strip_unavailable_tls(&mut words, &mut environment, &Files::default());
        let line = String::from_utf8_lossy(&words.join(&b' ')).into_owned();
        (
            line,
            environment.into_iter().map(|(_, value)| value).collect(),
        )
    }

    #[test]
    fn missing_certificates_are_dropped_and_only_endpoints_switch_to_http() {
        for (line, expected) in [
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
            assert_eq!(strip_tls_from_line(line, &[]).0, expected);
        }
        let variables = [
            ("ETCDCTL_CERT", "/pki/a"),
            ("ETCDCTL_ENDPOINTS", "https://a"),
            ("X", "https://a"),
        ];
        assert_eq!(
            strip_tls_from_line("etcdctl get k", &variables).1,
            ["http://a", "https://a"]
        );
    }
}
