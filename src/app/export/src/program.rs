//! Exports a session as a Go program that uses clientv3. Each write appears in order, below a
//! comment with the command that caused it.

use super::{
    Strings, exported_session::ExportedSession, format_comment, leases::is_client_chosen_id,
};
use etcd::api::{AuthRequest, LeaseGrantRequest, Request};
use forms::{ClientRequest, Unrepresentable};
use session::{
    Session,
    view::{ExportError, ExportStep, Write},
};

/// The Go source that opens `main`, before the writes.
const MAIN_PROLOGUE: &str = r#"
const requestTimeout = 5 * time.Second

func main() {
	cli := connect("", "")
	requireEmpty(cli)
"#;

/// The Go source that closes `main` and defines the helper functions. `NOT_EMPTY` is a placeholder.
const HELPER_FUNCTIONS: &str = r#"}

func connect(user, password string) *clientv3.Client {
	cli, err := clientv3.New(clientv3.Config{
		Endpoints:   []string{"127.0.0.1:2379"},
		DialTimeout: 5 * time.Second,
		Username:    user,
		Password:    password,
	})
	if err != nil {
		log.Fatal(err)
	}
	return cli
}

func requireEmpty(cli *clientv3.Client) {
	answer, err := cli.Get(withTimeout(), "a")
	done(answer, err)
	if answer.Header.Revision != 1 {
		log.Fatal("NOT_EMPTY")
	}
}

func withTimeout() context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	context.AfterFunc(ctx, cancel)
	return ctx
}

func done(answer interface{}, err error) {
	if err != nil {
		log.Fatal(err)
	}
}
"#;

/// The start of the raw gRPC call that grants a lease with a client-chosen ID.
const GRANT_WITH_ID_CALL: &str =
    "pb.NewLeaseClient(cli.ActiveConnection()).LeaseGrant(withTimeout(), &pb.LeaseGrantRequest";

const GRANT_FUNCTION: &str = r#"
func grant(cli *clientv3.Client, ttl int64) clientv3.LeaseID {
	answer, err := cli.Grant(withTimeout(), ttl)
	if err != nil {
		log.Fatal(err)
	}
	return answer.ID
}
"#;

/// Returns the source of a Go program that replays the session's writes, on the current timeline
/// branch and up to the moment being viewed.
///
/// # Errors
/// Fails if the session can't be exported, for example because it has too many writes.
pub fn export_go_program(session: &Session, strings: &Strings) -> Result<String, ExportError> {
    let exported = ExportedSession::from_session(session)?;
    let mut writer = GoWriter {
        exported: &exported,
        strings,
        root_password: String::new(),
        body: String::new(),
    };
    let mut emitted = 0;
    for step in &exported.steps {
        writer.emit_writes_until(&mut emitted, step.writes_before);
        let description = match &step.action {
            ExportStep::Line(line) if line.text.trim().is_empty() => continue,
            ExportStep::Line(line) => format!("$ {}", line.text),
            ExportStep::Fault(fault) => (strings.happening)(fault),
            _ => continue,
        };
        writer.body.push_str(&format_comment("\t//", &description));
    }
    writer.emit_writes_until(&mut emitted, exported.writes.len());
    Ok(writer.full_source())
}

struct GoWriter<'a> {
    exported: &'a ExportedSession,
    strings: &'a Strings,
    /// The root user's current password, used to log in once auth is enabled.
    root_password: String,
    body: String,
}

impl GoWriter<'_> {
    fn full_source(&self) -> String {
        // Skip comments: they quote the typed commands, which may be Go code too.
        let calls = |needle: &str| {
            let mut lines = self.body.lines();
            lines.any(|line| line.contains(needle) && !line.starts_with("\t//"))
        };
        let uses_grant = calls("grant(cli, ");
        let uses_fmt = calls("fmt.Sprintf(");
        let mut text = format_comment("//", self.strings.program);
        text.push_str("package main\n\nimport (\n\t\"context\"\n");
        text.push_str(if uses_fmt { "\t\"fmt\"\n" } else { "" });
        text.push_str("\t\"log\"\n\t\"time\"\n\n");
        if calls(GRANT_WITH_ID_CALL) {
            text.push_str("\tpb \"go.etcd.io/etcd/api/v3/etcdserverpb\"\n");
        }
        text.push_str("\tclientv3 \"go.etcd.io/etcd/client/v3\"\n)\n");
        text.push_str(MAIN_PROLOGUE);
        if uses_grant {
            text.push_str("\tlease := map[int]clientv3.LeaseID{}\n");
        }
        text.push_str(&self.body);
        text.push_str(&HELPER_FUNCTIONS.replace("NOT_EMPTY", self.strings.not_empty));
        text.push_str(if uses_grant { GRANT_FUNCTION } else { "" });
        text
    }

    fn emit_writes_until(&mut self, emitted: &mut usize, end: usize) {
        while *emitted < end {
            self.emit_write(&self.exported.writes[*emitted]);
            *emitted += 1;
        }
    }

    fn emit_write(&mut self, write: &Write) {
        let Some(request) = &write.request else {
            return;
        };
        let line = match request {
            Request::LeaseGrant(LeaseGrantRequest { id, ttl }) if is_client_chosen_id(*id) => {
                format!("done({GRANT_WITH_ID_CALL}{{ID: {id}, TTL: {ttl}}}))")
            }
            Request::LeaseGrant(LeaseGrantRequest { id, ttl }) => {
                let lease = self.exported.leases.number_of(*id).unwrap_or_default();
                format!("lease[{lease}] = grant(cli, {ttl})")
            }
            request => match format_clientv3_call(request) {
                Ok(call) => {
                    let call = call.replacen("(ctx", "(withTimeout()", 1);
                    format!("done({})", self.replace_lease_ids(&call))
                }
                Err(_) => format_comment(
                    "//",
                    &forms::message_text(&ClientRequest::Call(request.clone())),
                ),
            },
        };
        let is_expiry = write.run.is_none() && matches!(request, Request::LeaseRevoke(_));
        if is_expiry {
            self.body
                .push_str(&format_comment("\t//", self.strings.ran_out));
        }
        self.body.push_str(&format!("\t{}\n", line.trim_end()));
        self.track_root_login(request);
    }

    /// Tracks root's password, and emits a reconnect as root when `request` enables auth.
    fn track_root_login(&mut self, request: &Request) {
        match request {
            Request::Auth(AuthRequest::UserAdd(user)) if user.name == "root" => {
                self.root_password.clone_from(&user.password);
            }
            Request::Auth(AuthRequest::UserChangePassword(user)) if user.name == "root" => {
                self.root_password.clone_from(&user.password);
            }
            Request::Auth(AuthRequest::Enable) => {
                let password = units::golang::quote(self.root_password.as_bytes());
                let line = format!("\tcli = connect(\"root\", {password})\n");
                self.body.push_str(&line);
            }
            _ => {}
        }
    }

    /// Replaces the lease IDs in a Go call with the program's `lease[N]` entries, both in code and
    /// in string literals.
    fn replace_lease_ids(&self, call: &str) -> String {
        let (mut out, mut rest) = (String::new(), call);
        while let Some(start) = rest.find('"') {
            let (before, text) = rest.split_at(start);
            let mut quotes = text.match_indices('"').skip(1).map(|(at, _)| at);
            let backslashes = |at: usize| at - text[..at].trim_end_matches('\\').len();
            let end = quotes.find(|at| backslashes(*at) % 2 == 0);
            let (text, after) = text.split_at(end.map_or(text.len(), |end| end + 1));
            out.push_str(&self.replace_ids_in_code(before));
            out.push_str(&self.replace_ids_in_literal(text));
            rest = after;
        }
        out + &self.replace_ids_in_code(rest)
    }

    /// Replaces the lease IDs in Go code outside string literals with `lease[N]`.
    fn replace_ids_in_code(&self, code: &str) -> String {
        let lease = |_: &str, number: usize| format!("lease[{number}]");
        let code = self.exported.leases.replace_ids(code, lease);
        code.replace("0xlease[", "lease[")
    }

    /// Converts a Go string literal that contains lease IDs into a `fmt.Sprintf` call. Other
    /// literals are returned unchanged.
    fn replace_ids_in_literal(&self, literal: &str) -> String {
        let leases = &self.exported.leases;
        let ids = leases.find_ids(literal);
        if ids.is_empty() {
            return literal.to_owned();
        }
        let verb = |word: &str, number: usize| {
            let is_hex = leases
                .id_of(number)
                .is_some_and(|id| format!("{id:x}") == word);
            if is_hex { "%x" } else { "%d" }.to_owned()
        };
        let arguments = ids.iter().map(|(_, number)| format!(", lease[{number}]"));
        let format = leases.replace_ids(&literal.replace('%', "%%"), verb);
        format!("fmt.Sprintf({format}{})", arguments.collect::<String>())
    }
}

/// Formats `request` as a clientv3 call. If a transaction has a sort order that clientv3 can't
/// express, its reads are left out.
fn format_clientv3_call(request: &Request) -> forms::FormResult {
    let call = forms::go_call(&ClientRequest::Call(request.clone()), "");
    match (&call, request) {
        (Err(Unrepresentable::Order), Request::Txn(txn)) => {
            let txn = Request::Txn(super::script::without_reads(txn));
            forms::go_call(&ClientRequest::Call(txn), "")
        }
        _ => call,
    }
}
