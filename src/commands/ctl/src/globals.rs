//! etcdctl's global flags, their `ETCDCTL_` environment variables, and the client configuration
//! derived from both. This module must not depend on any specific command.

use units::{Micros, Release};

use super::balancer::Balancer;
use super::context::{Failure, JobContext};
use super::flags::{Flag, Flags, Value};
use super::job::{Output, OutputRole};
use super::login::Credentials;
use super::note::Note;
use super::print::{Format, Printer};
use super::quirks::Quirks;
use units::golang::Nanos;

/// A fully parsed command line that has not been run yet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Invocation {
    pub(crate) release: Release,
    pub(crate) flags: Flags,
    /// The flags inherited from parent commands, including the global flags, sorted by name.
    pub(crate) inherited: &'static [Flag],
    /// All arguments of the command line, unparsed. `watch` needs them because it looks for `--`
    /// itself.
    pub(crate) raw_args: Vec<Vec<u8>>,
    /// The environment variables. `ETCDCTL_API` is left out for etcdctl releases that read that
    /// variable at startup.
    pub(crate) environment: Vec<(String, String)>,
    /// The comma-separated endpoints to use if neither a flag nor an environment variable sets any.
    pub(crate) default_endpoint: String,
    /// See [`Launch::single_endpoint`](crate::job::Launch::single_endpoint).
    pub(crate) single_endpoint: Option<String>,
}

/// Converts a duration flag's value to simulated time. A negative duration becomes zero.
pub fn duration_to_micros(duration: Nanos) -> Micros {
    Micros(u64::try_from(duration.0 / 1_000).unwrap_or(0))
}

impl Invocation {
    /// Returns the current value of `--command-timeout`. Most commands call this before the
    /// `ETCDCTL_` environment variables are applied to the flags, so those variables do not affect
    /// their timeout.
    pub(crate) fn timeout(&self) -> Micros {
        duration_to_micros(self.flags.get_duration("command-timeout"))
    }

    /// Returns the positional arguments.
    pub(crate) fn args(&self) -> &[Vec<u8>] {
        &self.flags.args
    }

    /// Returns the value of an environment variable, or an empty string if it is not set.
    pub(crate) fn env_var(&self, name: &str) -> &str {
        let found = self
            .environment
            .iter()
            .find(|(variable, _)| variable == name);
        found.map_or("", |(_, value)| value)
    }

    /// Sets inherited flags from their `ETCDCTL_` environment variables. If a flag and its variable
    /// are both set, prints a fatal log line, fails and shows `note`.
    fn apply_env_vars(&mut self, context: &mut JobContext, note: Note) -> Result<(), Failure> {
        for flag in self.inherited {
            let mut variables = self.environment.iter();
            let Some((name, value)) =
                variables.find(|(name, _)| name.chars().eq(env_var_name(flag.long)))
            else {
                continue;
            };
            if self.flags.changed(flag.long) {
                context.note_on_exit(note);
                let line = format!(
                    "{{\"level\":\"fatal\",\"msg\":\"conflicting environment variable is shadowed by \
                     corresponding command-line flag (either unset environment variable or disable \
                     flag))\",\"environment-variable\":\"{name}\"}}\n"
                );
                context.write(Output::Err, OutputRole::ClientLog, line);
                return Err(Failure::silent(Failure::ERROR));
            }
            if !value.is_empty() {
                self.flags.set_from_env_var(flag, value.as_bytes());
            }
        }
        Ok(())
    }

    /// Creates the client: applies environment variables, sets up the endpoints, printer and TLS,
    /// and starts the login, in the same order as etcdctl.
    pub(crate) fn connect(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.build_client(context, None, false)
    }

    /// Like `connect`, but the client logs in on its first call, and a failed login is reported as
    /// that call's error.
    pub(crate) fn connect_lazily(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.build_client(context, None, true)
    }

    /// Creates an additional client for a single endpoint. As in etcdctl, this fails if an
    /// `ETCDCTL_` variable sets a global flag: the first client already copied the variable into
    /// the flag, so the two now appear to conflict.
    pub(crate) fn connect_to_endpoint(
        &mut self,
        context: &mut JobContext,
        endpoint: &str,
    ) -> Result<(), Failure> {
        self.build_client(context, Some(endpoint), false)
    }

    fn build_client(
        &mut self,
        context: &mut JobContext,
        only_endpoint: Option<&str>,
        lazy: bool,
    ) -> Result<(), Failure> {
        let note = match only_endpoint {
            None => Note::FatalLog,
            Some(_) => Note::SecondClient,
        };
        self.resolve_endpoints(context, note)?;
        if let Some(endpoint) = only_endpoint {
            context.endpoints = vec![endpoint.to_owned()];
        }
        let credentials = self.credentials(lazy);
        let prompts = self.needs_password_prompt();
        if prompts {
            context.log_in(credentials.clone(), true);
        }
        context.printer = self.printer()?;
        self.configure_tls(context)?;
        if context.endpoints.is_empty() {
            let text = "etcdclient: no available endpoints";
            return Err(Failure::new(Failure::BAD_CONNECTION, text));
        }
        if !prompts {
            context.log_in(credentials, false);
        }
        Ok(())
    }

    /// Applies environment variables, prints the `--debug` output, determines the endpoints and
    /// checks the certificate flags.
    fn resolve_endpoints(&mut self, context: &mut JobContext, note: Note) -> Result<(), Failure> {
        context.has_endpoints_flag = self.flags.changed("endpoints");
        self.apply_env_vars(context, note)?;
        if self.flags.get_bool("debug") {
            context.write_stderr(self.format_debug_output());
        }
        context.endpoints = self.discover_endpoints()?;
        context.balancer = self.balancer(context);
        self.reject_empty_tls_flags()
    }

    fn balancer(&self, context: &JobContext) -> Balancer {
        if !self.flags.changed("endpoints") && self.single_endpoint.is_some() {
            Balancer::AllMembers
        } else {
            Balancer::Shuffled(context.chance.state())
        }
    }

    /// Returns whether a user was given without a password, so that etcdctl must prompt for one.
    pub(crate) fn needs_password_prompt(&self) -> bool {
        let user = self.flags.get_text("user");
        let lacks_password = !user.is_empty() && self.flags.get_text("password").is_empty();
        lacks_password && !user.contains(&b':')
    }

    /// Returns whether etcdctl first logs in to fetch the member list for `--cluster`.
    fn logs_in_for_member_list(&self) -> bool {
        let cluster = self.flags.value("cluster") == Some(&Value::Bool(true));
        cluster && Quirks::for_release(self.release).uniform_endpoint_clients
    }

    /// Returns the login credentials given by the flags (etcdctl's `authCfgFromCmd`).
    fn credentials(&self, lazy: bool) -> Credentials {
        let text = |name| String::from_utf8_lossy(self.flags.get_text(name)).into_owned();
        let (mut name, mut password) = (text("user"), text("password"));
        if password.is_empty()
            && let Some((user, secret)) = name.split_once(':')
        {
            (name, password) = (user.to_owned(), secret.to_owned());
        }
        Credentials {
            name,
            password,
            timeout: duration_to_micros(self.flags.get_duration("dial-timeout")),
            lazy,
            // A separate client fetches the member list, and its failure has a different exit code.
            failure_code: if self.logs_in_for_member_list() {
                Failure::ERROR
            } else {
                Failure::BAD_CONNECTION
            },
        }
    }

    /// Loads the configuration for clients that are created later, one per endpoint. Logs in only
    /// if the member list must be fetched first.
    pub(crate) fn load_client_config(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.resolve_endpoints(context, Note::FatalLog)?;
        context.printer = self.printer()?;
        self.configure_tls(context)?;
        if self.logs_in_for_member_list() {
            context.log_in(self.credentials(false), false);
        }
        Ok(())
    }

    /// Points the context at a single endpoint and logs in there.
    pub(crate) fn log_in_at_endpoint(&self, context: &mut JobContext, endpoint: &str) {
        context.endpoints = vec![endpoint.to_owned()];
        let mut credentials = self.credentials(false);
        credentials.failure_code = Failure::BAD_CONNECTION;
        context.log_in(credentials, false);
    }

    /// The variant of `connect` for `endpoint health`, which creates one client per endpoint later.
    pub(crate) fn configure_health_clients(
        &mut self,
        context: &mut JobContext,
    ) -> Result<(), Failure> {
        if context.quirks().uniform_endpoint_clients {
            self.resolve_endpoints(context, Note::FatalLog)?;
            context.printer = self.printer()?;
        } else {
            self.apply_env_vars(context, Note::FatalLog)?;
            context.printer = self.printer()?;
            self.reject_empty_tls_flags()?;
        }
        self.configure_tls(context)?;
        context.log_in(
            self.credentials(!self.logs_in_for_member_list()),
            self.needs_password_prompt(),
        );
        Ok(())
    }

    /// Returns the endpoints to dial, with surrounding whitespace trimmed. `--discovery-srv` always
    /// fails because the simulator has no DNS.
    pub(crate) fn discover_endpoints(&self) -> Result<Vec<String>, Failure> {
        let domain = String::from_utf8_lossy(self.flags.get_text("discovery-srv"));
        if domain.is_empty() {
            let endpoints = self.endpoints();
            return Ok(endpoints
                .iter()
                .map(|text| text.trim().to_owned())
                .collect());
        }
        let name = String::from_utf8_lossy(self.flags.get_text("discovery-srv-name"));
        let dash = if name.is_empty() { "" } else { "-" };
        let lookup = |service| format!("lookup _{service}{dash}{name}._tcp.{domain}: no such host");
        let (secure, plain) = (lookup("etcd-client-ssl"), lookup("etcd-client"));
        let text = format!("dns lookup errors: {secure} and {plain}");
        Err(Failure::new(Failure::ERROR, text))
    }

    /// Returns the printer selected by `--write-out` and `--hex`.
    pub(crate) fn printer(&self) -> Result<Printer, Failure> {
        let format = Format::from_name(self.flags.get_text("write-out"));
        let unknown = || Failure::new(Failure::BAD_FEATURE, "unsupported output format");
        Ok(Printer {
            release: self.release,
            format: format.ok_or_else(unknown)?,
            // etcdutl has no `--hex` flag.
            hex: self.flags.value("hex") == Some(&Value::Bool(true)),
        })
    }

    /// Returns the output of `--debug`: one `ETCDCTL_NAME=value` line per inherited flag.
    fn format_debug_output(&self) -> String {
        let value = |name| {
            self.flags
                .value(name)
                .map_or_else(String::new, Value::to_string)
        };
        let line = |flag: &Flag| {
            let name: String = env_var_name(flag.long).collect();
            format!("{name}={}\n", value(flag.long))
        };
        self.inherited.iter().map(line).collect()
    }

    /// Returns the configured endpoints without trimming whitespace.
    pub(crate) fn endpoints(&self) -> Vec<String> {
        if !self.flags.changed("endpoints") && !self.default_endpoint.is_empty() {
            return self
                .default_endpoint
                .split(',')
                .map(str::to_owned)
                .collect();
        }
        let text = |bytes: &Vec<u8>| String::from_utf8_lossy(bytes).into_owned();
        self.flags.get_list("endpoints").iter().map(text).collect()
    }

    /// Replaces a default of all members with its single substitute. A list that the user gave stays.
    pub(crate) fn prefer_single_default_endpoint(&mut self) {
        if let Some(single) = self.single_endpoint.take() {
            self.default_endpoint = single;
        }
    }
}

/// Returns the characters of a flag's environment variable name, such as `ETCDCTL_DIAL_TIMEOUT`.
/// Returning an iterator avoids an allocation for every flag of every command.
fn env_var_name(flag: &str) -> impl Iterator<Item = char> {
    let to_env_char = |c: char| match c {
        '-' => '_',
        _ => c.to_ascii_uppercase(),
    };
    "ETCDCTL_".chars().chain(flag.chars().map(to_env_char))
}
