//! Commands that `docker exec`, `kubectl exec` or `ssh` run where a member runs.
//!
//! All members share the shell's machine and its files. So the only effects are that such a command
//! reaches this member by default and as `localhost:2379`, and cannot start in a stopped container.

use std::sync::Arc;

use super::{
    Interpreter, ShellNotice,
    builtins::to_string_lossy,
    process::Process,
    resolve::{StartError, StartFailure},
    shared::SharedState,
};
use crate::{known, wrapper};
use ctl::job::Launch;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberPower {
    Up,
    Down,
    Frozen,
}

/// What the shell knows about one of the cluster's members.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub name: String,
    pub client_url: String,
    pub power: MemberPower,
}

impl Interpreter {
    pub fn members(&self) -> &[Member] {
        &self.shared.members
    }

    pub fn set_members(&mut self, members: Vec<Member>) {
        self.shared.members = members;
    }
}

impl SharedState {
    fn member_on(&self, host: &str) -> Option<&Member> {
        let names: Vec<&str> = self.members.iter().map(|member| &*member.name).collect();
        self.members.get(wrapper::find_member(host, &names)?)
    }
}

/// Replaces an address that is only the default port on the local machine with `address`.
fn redirect_local_address(text: &str, address: &str) -> Option<String> {
    let start = text.find("://").map_or(0, |at| at + 3);
    let end = text[start..].find('/').map_or(text.len(), |at| start + at);
    wrapper::is_default_local_address(&text[start..end])
        .then(|| [&text[..start], address, &text[end..]].concat())
}

impl Process {
    /// Returns the container, pod or host in which the current command runs.
    pub(super) fn host(&self) -> Option<&Arc<str>> {
        (self.command.host.as_ref()).or(self.memory.state.host.as_ref())
    }

    /// Moves the current command to the container, pod or host that a launcher's words name, if any.
    pub(super) fn enter_host(
        &mut self,
        launcher: &[Vec<u8>],
        shared: &SharedState,
    ) -> Result<(), StartFailure> {
        let words: Vec<String> = launcher.iter().map(|word| to_string_lossy(word)).collect();
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let Some(host) = wrapper::find_host(&words) else {
            return Ok(());
        };
        // In `ssh node2 docker exec etcd …`, the outer name identifies the member.
        let outer = self.host().and_then(|outer| shared.member_on(outer));
        let member = shared.member_on(host);
        if member.is_some() || outer.is_none() {
            self.command.host = Some(host.into());
        }
        let error = match member.or(outer).map(|member| member.power) {
            // A machine outlives its etcd process.
            _ if words[0] == "ssh" => return Ok(()),
            Some(MemberPower::Down) => StartError::ContainerStopped,
            Some(MemberPower::Frozen) if !wrapper::is_kubernetes_client(words[0]) => {
                StartError::ContainerPaused
            }
            _ => return Ok(()),
        };
        Err(StartFailure {
            launcher: words[0].to_owned(),
            name: host.to_owned(),
            error,
        })
    }

    /// Points a client at the member on whose host it runs. If the host is no member's, says which
    /// member the client uses instead.
    pub(super) fn use_member_of_host(&self, launch: &mut Launch, shared: &mut SharedState) {
        let Some(host) = self.host() else {
            return;
        };
        let program = to_string_lossy(&launch.words[0]);
        let is_etcdctl = program == "etcdctl" || known::is_etcdctl_command(&program);
        if !is_etcdctl && !matches!(program.as_str(), "curl" | "go") {
            return;
        }
        let address_of = |url: &str| url.rsplit("://").next().unwrap_or(url).to_owned();
        let own = shared.member_on(host);
        let default = address_of(launch.single_default_endpoint());
        let is_default = |member: &&Member| address_of(&member.client_url) == default;
        let Some(member) = own.or_else(|| shared.members.iter().find(is_default)) else {
            return;
        };
        let address = address_of(&member.client_url);
        let (mut has_address, mut has_local_address) = (false, false);
        let mut redirect = |text: &str| {
            let redirected = redirect_local_address(text, &address);
            (has_address, has_local_address) = (true, has_local_address || redirected.is_some());
            redirected
        };
        for index in 1..launch.words.len() {
            let word = to_string_lossy(&launch.words[index]);
            let redirected = match word.strip_prefix("--endpoints=") {
                Some(value) => redirect(value).map(|value| format!("--endpoints={value}")),
                None if program == "curl" || launch.words[index - 1] == b"--endpoints" => {
                    redirect(&word)
                }
                None => None,
            };
            if let Some(word) = redirected {
                launch.words[index] = word.into_bytes();
            }
        }
        for (name, value) in &mut launch.environment {
            if name == "ETCDCTL_ENDPOINTS"
                && let Some(redirected) = redirect(value)
            {
                *value = redirected;
            }
        }
        (launch.default_endpoint, launch.single_endpoint) = (address, None);
        if own.is_none() && shared.members.len() > 1 && (has_local_address || !has_address) {
            let (host, member) = (host.to_string(), member.name.clone());
            shared.notify(ShellNotice::UnknownHost { host, member });
        }
    }
}
