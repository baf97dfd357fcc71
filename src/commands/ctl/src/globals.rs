//! The global flags, the `ETCDCTL_` variables that stand in for them, and what both come to. It
//! must not know any one command.

use units::{Micros, Release};

use super::context::{Failure, JobContext};
use super::flags::{Flag, Flags, Value};
use super::login::Credentials;
use super::manner::Manner;
use super::note::Note;
use super::print::{Format, Printer};
use units::golang::Nanos;

/// A command line read to its end, before anything is done.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Invocation {
    pub(crate) release: Release,
    pub(crate) flags: Flags,
    /// The flags that come from the commands above, by name, the global ones included.
    pub(crate) inherited: &'static [Flag],
    /// All words of the line, for `watch`, which looks for `--` itself.
    pub(crate) words: Vec<Vec<u8>>,
    /// The environment, without `ETCDCTL_API`.
    pub(crate) environment: Vec<(String, String)>,
    /// Where to go if neither flag nor variable says.
    pub(crate) default_endpoint: String,
}

/// A span of a flag as virtual time; what lies before now is now.
pub fn micros(span: Nanos) -> Micros {
    Micros(u64::try_from(span.0 / 1_000).unwrap_or(0))
}

impl Invocation {
    /// `--command-timeout` as it stands: most commands read it before the variables are.
    pub(crate) fn timeout(&self) -> Micros {
        micros(self.flags.span("command-timeout"))
    }

    /// The words that are no flags.
    pub(crate) fn args(&self) -> &[Vec<u8>] {
        &self.flags.args
    }

    /// The value of an `ETCDCTL_` variable; empty if it is not set.
    pub(crate) fn variable(&self, name: &str) -> &str {
        let found = self
            .environment
            .iter()
            .find(|(variable, _)| variable == name);
        found.map_or("", |(_, value)| value)
    }

    /// Takes over the variables that stand in for inherited flags; `note` is what to say of one
    /// whose flag is given too.
    fn read_environment(&mut self, context: &mut JobContext, note: Note) -> Result<(), Failure> {
        for flag in self.inherited {
            let mut variables = self.environment.iter();
            let Some((name, value)) =
                variables.find(|(name, _)| name.chars().eq(variable_of(flag.long)))
            else {
                continue;
            };
            if self.flags.changed(flag.long) {
                context.remark(note);
                return Err(Failure::fatal(name));
            }
            if !value.is_empty() {
                self.flags.set_or_zero(flag, value.as_bytes());
            }
        }
        Ok(())
    }

    /// Everything that building a client does before the first byte is sent, in etcdctl's order.
    pub(crate) fn connect(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.build(context, None, false)
    }

    /// The same, with a client that logs in as it is first used, and fails as its call does.
    pub(crate) fn connect_late(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.build(context, None, true)
    }

    /// One more client, for one endpoint. By now the variables are flags, and so every one of them
    /// contradicts itself.
    pub(crate) fn connect_to(
        &mut self,
        context: &mut JobContext,
        endpoint: &str,
    ) -> Result<(), Failure> {
        self.build(context, Some(endpoint), false)
    }

    fn build(
        &mut self,
        context: &mut JobContext,
        to: Option<&str>,
        late: bool,
    ) -> Result<(), Failure> {
        let note = match to {
            None => Note::FatalLog,
            Some(_) => Note::SecondClient,
        };
        self.aim(context, note)?;
        if let Some(endpoint) = to {
            context.endpoints = vec![endpoint.to_owned()];
        }
        let credentials = self.credentials(late);
        let asks = self.asks_password();
        if asks {
            context.log_in(credentials.clone(), true);
        }
        context.printer = self.printer()?;
        self.secure(context)?;
        if context.endpoints.is_empty() {
            let text = "etcdclient: no available endpoints";
            return Err(Failure::new(Failure::BAD_CONNECTION, text));
        }
        if !asks {
            context.log_in(credentials, false);
        }
        Ok(())
    }

    /// Reads where a client goes, and with which certificates.
    fn aim(&mut self, context: &mut JobContext, note: Note) -> Result<(), Failure> {
        self.read_environment(context, note)?;
        if self.flags.bool("debug") {
            context.err(self.debug_lines());
        }
        context.endpoints = self.discover()?;
        self.check_certificates()
    }

    /// A user without a password, so that it is asked for.
    pub(crate) fn asks_password(&self) -> bool {
        let user = self.flags.text("user");
        let named = !user.is_empty() && self.flags.text("password").is_empty();
        named && !user.contains(&b':')
    }

    /// Whether etcdctl logs in to ask for the member list first.
    fn lists_first(&self) -> bool {
        let cluster = self.flags.value("cluster") == Some(&Value::Bool(true));
        cluster && Manner::of(self.release).plain_health
    }

    /// Who logs in (`authCfgFromCmd`).
    fn credentials(&self, late: bool) -> Credentials {
        let text = |name| String::from_utf8_lossy(self.flags.text(name)).into_owned();
        let (mut name, mut password) = (text("user"), text("password"));
        if password.is_empty()
            && let Some((user, secret)) = name.split_once(':')
        {
            (name, password) = (user.to_owned(), secret.to_owned());
        }
        Credentials {
            name,
            password,
            timeout: micros(self.flags.span("dial-timeout")),
            late,
            // The member list is asked for by a client of its own.
            code: if self.lists_first() {
                Failure::ERROR
            } else {
                Failure::BAD_CONNECTION
            },
        }
    }

    /// Reads all that building a client needs, for clients that are built later, one for each
    /// endpoint; a member list is asked for before that.
    pub(crate) fn configure(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        self.aim(context, Note::FatalLog)?;
        context.printer = self.printer()?;
        self.secure(context)?;
        if self.lists_first() {
            context.log_in(self.credentials(false), false);
        }
        Ok(())
    }

    /// Logs in at one endpoint.
    pub(crate) fn log_in_at(&self, context: &mut JobContext, endpoint: &str) {
        context.endpoints = vec![endpoint.to_owned()];
        let mut credentials = self.credentials(false);
        credentials.code = Failure::BAD_CONNECTION;
        context.log_in(credentials, false);
    }

    /// What `endpoint health` does instead: it builds one client for each endpoint, later.
    pub(crate) fn connect_each(&mut self, context: &mut JobContext) -> Result<(), Failure> {
        if context.manner().plain_health {
            self.aim(context, Note::FatalLog)?;
            context.printer = self.printer()?;
        } else {
            self.read_environment(context, Note::FatalLog)?;
            context.printer = self.printer()?;
            self.check_certificates()?;
        }
        self.secure(context)?;
        context.log_in(self.credentials(!self.lists_first()), self.asks_password());
        Ok(())
    }

    /// Where the client goes: the addresses as given, without blanks around them. There is no
    /// name service here that could know others.
    pub(crate) fn discover(&self) -> Result<Vec<String>, Failure> {
        let domain = String::from_utf8_lossy(self.flags.text("discovery-srv"));
        if domain.is_empty() {
            let endpoints = self.endpoints();
            return Ok(endpoints
                .iter()
                .map(|text| text.trim().to_owned())
                .collect());
        }
        let name = String::from_utf8_lossy(self.flags.text("discovery-srv-name"));
        let dash = if name.is_empty() { "" } else { "-" };
        let lookup = |service| format!("lookup _{service}{dash}{name}._tcp.{domain}: no such host");
        let (secure, plain) = (lookup("etcd-client-ssl"), lookup("etcd-client"));
        let text = format!("dns lookup errors: {secure} and {plain}");
        Err(Failure::new(Failure::ERROR, text))
    }

    /// How answers are printed.
    pub(crate) fn printer(&self) -> Result<Printer, Failure> {
        let format = Format::named(self.flags.text("write-out"));
        let unknown = || Failure::new(Failure::BAD_FEATURE, "unsupported output format");
        Ok(Printer {
            release: self.release,
            format: format.ok_or_else(unknown)?,
            // etcdutl prints no hex.
            hex: self.flags.value("hex") == Some(&Value::Bool(true)),
        })
    }

    /// The lines that `--debug` prints: each global flag as a variable.
    fn debug_lines(&self) -> String {
        let value = |name| {
            self.flags
                .value(name)
                .map_or_else(String::new, Value::to_string)
        };
        let line = |flag: &Flag| {
            let name: String = variable_of(flag.long).collect();
            format!("{name}={}\n", value(flag.long))
        };
        self.inherited.iter().map(line).collect()
    }

    /// The addresses as given, blanks included.
    pub(crate) fn endpoints(&self) -> Vec<String> {
        if !self.flags.changed("endpoints") && !self.default_endpoint.is_empty() {
            return self
                .default_endpoint
                .split(',')
                .map(str::to_owned)
                .collect();
        }
        let text = |bytes: &Vec<u8>| String::from_utf8_lossy(bytes).into_owned();
        self.flags.list("endpoints").iter().map(text).collect()
    }
}

/// The name of the variable that stands in for a flag: asked of each flag of every line.
fn variable_of(flag: &str) -> impl Iterator<Item = char> {
    let spelt = |letter: char| match letter {
        '-' => '_',
        _ => letter.to_ascii_uppercase(),
    };
    "ETCDCTL_".chars().chain(flag.chars().map(spelt))
}
