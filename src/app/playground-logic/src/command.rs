//! Writes a request as a command for the prompt, and as a Go program.

use std::fmt::Write as _;

use etcd::api::{PutRequest, Request};
use forms::{ClientRequest, Unrepresentable};
use session::Session;

/// The length of the longest command that a user can be expected to review before running it.
const COMMAND_BYTES_MAX: usize = 8_000;

/// The text to put at the prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub text: String,
    /// The byte offset of the caret. In a write, it is at the end of the value, for editing.
    pub caret: usize,
}

/// Why an action has no command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unavailable {
    /// A command-line argument cannot contain a NUL byte.
    NulInKey,
    /// `etcdctl watch` takes everything after `--` for a program to run.
    DashInWatchedKey,
    TooLong,
}

impl Command {
    pub const fn new(text: String) -> Self {
        Self {
            caret: text.len(),
            text,
        }
    }
}

/// Returns the client address of every member.
pub fn all_endpoints(session: &Session) -> Vec<String> {
    let members = session.world().nodes().filter(|node| node.is_member());
    members
        .map(|node| sim::normalized_host_port(&node.member().client_url))
        .collect()
}

/// Writes requests for one shell.
pub(crate) struct Writer<'a> {
    pub(crate) session: &'a Session,
    pub(crate) shell: &'a str,
}

impl Writer<'_> {
    /// Whether the shell's commands can connect to every member without a flag.
    fn uses_all_members(&self) -> bool {
        let mut environment = self.session.environment(self.shell).into_iter();
        let exported = environment.find(|(name, _)| name == "ETCDCTL_ENDPOINTS");
        let endpoints = exported.map(|(_, value)| value).or_else(|| {
            let mut shells = self.session.shells().into_iter();
            Some(shells.find(|shell| shell.name == self.shell)?.endpoint)
        });
        let own: Vec<String> = endpoints
            .iter()
            .flat_map(|list| list.split(','))
            .map(sim::normalized_host_port)
            .collect();
        all_endpoints(self.session)
            .iter()
            .all(|endpoint| own.contains(endpoint))
    }

    /// A stream uses every endpoint, so that it reconnects if its member is killed.
    pub(crate) fn command(&self, request: &ClientRequest) -> Result<Command, Unavailable> {
        let text = match request {
            // No form of the command is shorter than the value.
            ClientRequest::Call(Request::Put(put)) if put.value.len() > COMMAND_BYTES_MAX => {
                return Err(Unavailable::TooLong);
            }
            ClientRequest::Call(Request::Put(put)) if put.value.contains(&0) => {
                self.put_from_stdin(put)?
            }
            ClientRequest::Call(_) => self.etcdctl(request)?,
            _ if self.uses_all_members() => self.etcdctl(request)?,
            ClientRequest::Watch(_) | ClientRequest::KeepAlive(_) => {
                let endpoints = all_endpoints(self.session).join(",");
                self.with_endpoints(&self.etcdctl(request)?, &endpoints)
            }
        };
        if text.len() > COMMAND_BYTES_MAX {
            return Err(Unavailable::TooLong);
        }
        let caret = match request {
            ClientRequest::Call(Request::Put(put))
                if !put.ignore_value && !put.value.contains(&0) =>
            {
                end_of_value(&text, '\'')
            }
            ClientRequest::Call(Request::Txn(_)) => text
                .rfind("\n\nget ")
                .map_or(text.len(), |end| end_of_value(&text[..end], '"')),
            _ => text.len(),
        };
        Ok(Command { text, caret })
    }

    fn etcdctl(&self, request: &ClientRequest) -> Result<String, Unavailable> {
        forms::etcdctl(request, self.session.world().config().flags.release).map_err(|error| {
            match error {
                Unrepresentable::Nul => Unavailable::NulInKey,
                _ => Unavailable::DashInWatchedKey,
            }
        })
    }

    pub(crate) fn with_endpoints(&self, command: &str, endpoints: &str) -> String {
        self.session
            .command_with_endpoints(self.shell, command, endpoints)
    }

    fn put_from_stdin(&self, put: &PutRequest) -> Result<String, Unavailable> {
        let mut format = String::new();
        for byte in &put.value {
            match byte.is_ascii_alphanumeric() || b" .,:/=_{}[]\"".contains(byte) {
                true => format.push(char::from(*byte)),
                false => write!(format, "\\{byte:03o}").expect("writing to a String cannot fail"),
            }
        }
        let key = forms::quoting::shell_quote(&put.key).map_err(|_| Unavailable::NulInKey)?;
        let flag = if put.ignore_lease {
            " --ignore-lease"
        } else {
            ""
        };
        let separator = if put.key.starts_with(b"-") { " --" } else { "" };
        Ok(format!(
            "printf '{format}' | etcdctl put{flag}{separator} {key}"
        ))
    }

    /// Returns a complete program that sends the request with clientv3, and prints the result.
    pub(crate) fn go_program(&self, request: &ClientRequest) -> Option<String> {
        let call = forms::go_call(request, "").ok()?;
        let checked = |print: &str| {
            format!("resp, err := {call}\n\tif err != nil {{\n\t\tlog.Fatal(err)\n\t}}\n\t{print}")
        };
        let body = match request {
            ClientRequest::Watch(_) => format!(
                "for resp := range {call} {{\n\t\tif resp.Err() != nil {{\n\t\t\tlog.Fatal(resp.Err())\n\t\t}}\n\t\t\
                 for _, ev := range resp.Events {{\n\t\t\tfmt.Printf(\"%s %s %s\\n\", ev.Type, ev.Kv.Key, ev.Kv.Value)\n\t\t}}\n\t}}"
            ),
            ClientRequest::KeepAlive(_) => {
                checked("for renewal := range resp {\n\t\tfmt.Println(\"TTL\", renewal.TTL)\n\t}")
            }
            ClientRequest::Call(request) => checked(match request {
                Request::Range(_) => {
                    "for _, kv := range resp.Kvs {\n\t\tfmt.Printf(\"%s = %s\\n\", kv.Key, kv.Value)\n\t}"
                }
                Request::DeleteRange(_) => "fmt.Println(\"deleted\", resp.Deleted)",
                Request::Txn(_) => "fmt.Println(\"succeeded\", resp.Succeeded)",
                Request::LeaseGrant(_) => "fmt.Printf(\"lease %x\\n\", resp.ID)",
                Request::LeaseKeepAlive(_) => "fmt.Println(\"TTL\", resp.TTL)",
                _ => "fmt.Println(\"revision\", resp.Header.Revision)",
            }),
        };
        // Like etcdctl, the program fails instead of hanging when the cluster has no quorum.
        let context = match request {
            ClientRequest::Call(_) => {
                "ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)\n\tdefer cancel()"
            }
            ClientRequest::Watch(_) => "ctx := clientv3.WithRequireLeader(context.Background())",
            // The client closes the channel once the lease can have expired.
            ClientRequest::KeepAlive(_) => "ctx := context.Background()",
        };
        let endpoints = all_endpoints(self.session).join("\", \"");
        Some(
            include_str!("program.go.txt")
                .replace("ENDPOINTS", &endpoints)
                .replace("BODY", &format!("{context}\n\t{body}")),
        )
    }
}

/// Returns the offset in a put command that is at the end of the value, inside any quotes.
fn end_of_value(command: &str, quote: char) -> usize {
    let arguments = command.strip_suffix(" --ignore-lease").unwrap_or(command);
    arguments.strip_suffix(quote).unwrap_or(arguments).len()
}
