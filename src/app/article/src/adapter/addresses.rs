//! Points the author's member addresses at the simulated members, and sets the address variables
//! that an article leaves to the reader.

use std::ops::Range;

use super::{Adapter, Context};
use paste::ClusterValue;
use shell::{
    grammar::{is_assignment, simple_command_ranges},
    wrapper,
};
use sim::{MembershipState, Node, Power};

const LOCAL_HOSTS: [&str; 5] = ["127.0.0.1", "localhost", "0.0.0.0", "[::1]", ""];
const DEFAULT_PORT: &str = "2379";

/// Output with which an article shows, on purpose, that nothing listens at an address.
const UNREACHABLE: [&str; 4] = [
    "refused",
    "deadline exceeded",
    "no such host",
    "Failed to connect",
];

const fn is_name_char(ch: char) -> bool {
    ch.is_ascii_alphanumeric() || ch == '_'
}

/// Splits text that starts with `$NAME` or `${NAME}` into the name and the rest.
fn split_variable(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix('$')?;
    let (name, rest) = match text.strip_prefix('{') {
        Some(braced) => braced.split_once('}')?,
        None => text.split_at(text.find(|ch| !is_name_char(ch)).unwrap_or(text.len())),
    };
    let is_name = name.starts_with(char::is_alphabetic) && name.chars().all(is_name_char);
    is_name.then_some((name, rest))
}

/// Returns the variables that a command may set, with an assignment, a loop or `read`.
pub(crate) fn assigned_variables(line: &str) -> impl Iterator<Item = &str> {
    let mut follows_keyword = false;
    line.split([' ', '\t', '\n', ';', '('])
        .filter_map(move |word| {
            let is_keyword = ["for", "read", "-r"].contains(&word);
            let is_target = std::mem::replace(&mut follows_keyword, is_keyword);
            word.split_once('=')
                .map(|(name, _)| name)
                .or(is_target.then_some(word))
        })
}

impl Context<'_> {
    /// Whether a variable's value cannot be known before the command runs.
    fn is_pending(&self, name: &str) -> bool {
        self.pending_variables.contains(name)
            || assigned_variables(self.line()).any(|other| other == name)
    }

    fn needs_one_address(&self) -> bool {
        self.line().contains("snapshot save") || self.line().contains("curl ")
    }

    /// Expands the variables in an address. An unset variable stands for a host of that name, or
    /// for the default port. Returns `None` if only the shell can expand the text.
    fn expand(&self, mut text: &str) -> Option<String> {
        let mut expanded = String::new();
        while let Some(at) = text.find('$') {
            expanded.push_str(&text[..at]);
            let (name, rest) =
                split_variable(&text[at..]).filter(|(name, _)| !self.is_pending(name))?;
            let default = if expanded.ends_with(':') {
                DEFAULT_PORT
            } else {
                name
            };
            expanded.push_str(
                self.session
                    .variable(self.shell, name)
                    .as_deref()
                    .unwrap_or(default),
            );
            text = rest;
        }
        expanded.push_str(text);
        let is_plain = |ch: char| ch.is_alphanumeric() || "._-:/,[]<>".contains(ch);
        expanded.chars().all(is_plain).then_some(expanded)
    }
}

impl Context<'_> {
    /// Returns the member that runs in a container, pod or host.
    fn member_on(&self, host: &str) -> Option<&Node> {
        let world = self.session.world();
        let names: Vec<&str> = world.nodes().map(|node| &*node.member().name).collect();
        let host = host.rsplit('@').next().unwrap_or(host);
        world.node(wrapper::find_member(&self.expand(host)?, &names)?)
    }

    /// Returns the member on whose host the article runs the command.
    fn own_member(&self) -> Option<&Node> {
        self.member_on(self.step.host()?.1)
    }

    /// Returns the member that an address means on a member's host, if its name or port tells.
    fn member_seen_from_host(&self, authority: &str) -> Option<&Node> {
        let own = self.own_member()?;
        if wrapper::is_default_local_address(authority) {
            return Some(own);
        }
        self.member_on(authority.strip_suffix(":2379")?)
    }
}

fn address_of(node: &Node) -> &str {
    let url = &node.member().client_url;
    url.rsplit("://").next().unwrap_or(url)
}

/// Returns the edits that send the commands of `docker exec etcd2 …` to the second member. If its container
/// is stopped, they put `docker exec` back, so that the command fails.
pub(super) fn edits_for_host(context: &Context<'_>) -> Vec<(Range<usize>, String)> {
    let (Some((program, _)), Some(node)) = (context.step.host(), context.own_member()) else {
        return Vec::new();
    };
    let (line, address) = (context.line(), address_of(node));
    let has_variable = (context.session)
        .variable(context.shell, "ETCDCTL_ENDPOINTS")
        .is_some();
    let is_default =
        !has_variable && context.session.default_endpoint(context.shell) == Some(address);
    let edit = |words: Vec<Range<usize>>| {
        let text = &line[words.first()?.start..words.last()?.end];
        let name = words
            .into_iter()
            .find(|word| !is_assignment(line[word.clone()].as_bytes()))?;
        let (at, inserted) = if node.power() != Power::Up && program != "ssh" {
            let is_kubernetes = wrapper::is_kubernetes_client(program);
            let (program, end) = if is_kubernetes {
                ("kubectl", " --")
            } else {
                ("docker", "")
            };
            (
                name.start,
                format!("{program} exec {}{end} ", node.member().name),
            )
        } else if &line[name.clone()] != "etcdctl"
            || is_default
            || !paste::find_addresses(text).is_empty()
        {
            return None;
        } else if has_variable {
            // etcdctl rejects a flag together with its variable.
            (name.start, format!("ETCDCTL_ENDPOINTS={address} "))
        } else {
            (name.end, format!(" --endpoints={address}"))
        };
        Some((at..at, inserted))
    };
    simple_command_ranges(line)
        .into_iter()
        .filter_map(edit)
        .collect()
}

impl Adapter {
    /// Returns an assignment for each unset variable that a command uses as a whole address.
    pub(super) fn supply_address_variables(&mut self, context: &Context<'_>) -> Vec<String> {
        let mut assignments = Vec::new();
        for range in paste::find_addresses(context.line()) {
            let Some((name, "")) = split_variable(&context.line()[range]) else {
                continue;
            };
            if context.is_pending(name) || context.session.variable(context.shell, name).is_some() {
                continue;
            }
            let mut members = context.session.cluster().members;
            members.retain(|member| member.standing == MembershipState::Member);
            let mut addresses: Vec<_> = members.into_iter().map(|member| member.client).collect();
            let is_plural = name.ends_with(['S', 's']) && !name.to_uppercase().ends_with("SS");
            if !is_plural && !addresses.is_empty() {
                let index = self.author.host_index(&format!("{name}:{DEFAULT_PORT}"));
                addresses = vec![addresses.swap_remove(index % addresses.len())];
            }
            self.supplied.insert(name.to_owned());
            assignments.push(format!("{name}={}", addresses.join(",")));
        }
        assignments.dedup();
        assignments
    }

    /// Maps a comma-separated list of addresses. Returns `None` if it needs no change.
    pub(super) fn map_addresses(
        &mut self,
        value: &ClusterValue,
        context: &Context<'_>,
    ) -> Option<String> {
        let members = context.session.cluster().members.into_iter();
        let members: Vec<String> = members
            .map(|member| member.client)
            .filter(|client| !client.is_empty())
            .collect();
        let first = members.first()?;
        if value.gap {
            return Some(first.clone());
        }
        let list = context.expand(&value.text)?;
        let is_supplied =
            split_variable(&value.text).is_some_and(|(name, _)| self.supplied.contains(name));
        let count = if is_supplied && context.needs_one_address() {
            1
        } else {
            usize::MAX
        };
        let mapped = list.split(',').take(count);
        let mapped: Vec<_> = mapped
            .map(|address| self.map_address(address, &members, context))
            .collect();
        Some(mapped.join(",")).filter(|mapped| *mapped != list)
    }

    /// The author's hosts stand for the simulated members in order of first appearance.
    fn map_address(&mut self, address: &str, members: &[String], context: &Context<'_>) -> String {
        let (scheme, authority) = address.split_at(address.find("://").map_or(0, |at| at + 3));
        let uses_tls = context.session.world().config().kubeadm;
        let scheme = if scheme == "https://" && !uses_tls {
            "http://"
        } else {
            scheme
        };
        let (authority, path) = authority.split_at(authority.find('/').unwrap_or(authority.len()));
        let (host, port) = authority.rsplit_once(':').unwrap_or((authority, ""));
        let same_port = members
            .iter()
            .find(|member| member.rsplit(':').next() == Some(port));
        let is_ours = members.iter().any(|member| member == authority)
            || (LOCAL_HOSTS.contains(&host) && (port.is_empty() || same_port.is_some()));
        let is_dead = context.shows(&UNREACHABLE)
            && !context.line().contains(',')
            && !self.author.knows_host(authority);
        // A list with the ports of the simulated members already means those.
        let named = context
            .member_seen_from_host(authority)
            .filter(|_| !context.line().contains(":22379") && !context.line().contains(":32379"));
        let mapped = if let Some(node) = named {
            address_of(node)
        } else if is_ours || is_dead || authority.parse::<u32>().is_ok() {
            authority
        } else if port.is_empty() && context.line().contains("for ") {
            // The body of the loop adds the port.
            LOCAL_HOSTS[0]
        } else {
            let index = self.author.host_index(authority);
            paste::member_for_address(members, port, index).map_or(authority, String::as_str)
        };
        format!("{scheme}{mapped}{path}")
    }
}
