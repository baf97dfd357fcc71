//! A visit as a program of clientv3: each write in its order, below the line that asked for it.

use super::{Words, comment, leases::is_chosen, visit::ExportedVisit};
use etcd::api::{AuthRequest, LeaseGrantRequest, Request};
use forms::{Asked, NoForm};
use session::{
    Session,
    view::{Deed, Untold, Write},
};

/// What comes before the writes.
const MAIN: &str = r#"
func main() {
	ctx := context.Background()
	cli := connect("", "")
"#;

/// What stands below them.
const HELPERS: &str = r#"}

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

func done(answer interface{}, err error) {
	if err != nil {
		log.Fatal(err)
	}
}
"#;

/// What grants a lease with an id that a client chose.
const CHOSEN: &str =
    "pb.NewLeaseClient(cli.ActiveConnection()).LeaseGrant(ctx, &pb.LeaseGrantRequest";

const GRANT: &str = r#"
func grant(cli *clientv3.Client, ttl int64) clientv3.LeaseID {
	answer, err := cli.Grant(context.Background(), ttl)
	if err != nil {
		log.Fatal(err)
	}
	return answer.ID
}
"#;

/// The program of the branch looked at, up to the playhead.
///
/// # Errors
/// Why there is none.
pub fn program(session: &Session, words: &Words) -> Result<String, Untold> {
    let tale = ExportedVisit::of(session)?;
    let mut writer = Writer {
        tale: &tale,
        words,
        root: String::new(),
        text: String::new(),
    };
    let mut done = 0;
    for step in &tale.steps {
        writer.writes(&mut done, step.before);
        let said = match &step.deed {
            Deed::Line(line) if line.text.trim().is_empty() => continue,
            Deed::Line(line) => format!("$ {}", line.text),
            Deed::Fault(fault) => (words.happening)(fault),
            _ => continue,
        };
        writer.text.push_str(&comment("\t//", &said));
    }
    writer.writes(&mut done, tale.writes.len());
    Ok(writer.whole())
}

struct Writer<'a> {
    tale: &'a ExportedVisit,
    words: &'a Words,
    /// The password of root.
    root: String,
    text: String,
}

impl Writer<'_> {
    fn whole(&self) -> String {
        // What was typed stands in comments, and may be Go as well.
        let calls = |what: &str| {
            let mut lines = self.text.lines();
            lines.any(|line| line.contains(what) && !line.starts_with("\t//"))
        };
        let grants = calls("grant(cli, ");
        let names = calls("fmt.Sprintf(");
        let mut text = comment("//", self.words.program);
        text.push_str("package main\n\nimport (\n\t\"context\"\n");
        text.push_str(if names { "\t\"fmt\"\n" } else { "" });
        text.push_str("\t\"log\"\n\t\"time\"\n\n");
        if calls(CHOSEN) {
            text.push_str("\tpb \"go.etcd.io/etcd/api/v3/etcdserverpb\"\n");
        }
        text.push_str("\tclientv3 \"go.etcd.io/etcd/client/v3\"\n)\n");
        text.push_str(MAIN);
        if grants {
            text.push_str("\tlease := map[int]clientv3.LeaseID{}\n");
        }
        if !calls("(ctx") {
            text.push_str("\t_, _ = ctx, cli\n");
        }
        text.push_str(&self.text);
        text.push_str(HELPERS);
        text.push_str(if grants { GRANT } else { "" });
        text
    }

    fn writes(&mut self, done: &mut usize, to: usize) {
        while *done < to {
            self.write(&self.tale.writes[*done]);
            *done += 1;
        }
    }

    fn write(&mut self, write: &Write) {
        let Some(request) = &write.request else {
            return;
        };
        let line = match request {
            Request::LeaseGrant(LeaseGrantRequest { id, ttl }) if is_chosen(*id) => {
                format!("done({CHOSEN}{{ID: {id}, TTL: {ttl}}}))")
            }
            Request::LeaseGrant(LeaseGrantRequest { id, ttl }) => {
                let lease = self.tale.leases.number(*id).unwrap_or_default();
                format!("lease[{lease}] = grant(cli, {ttl})")
            }
            request => match call(request) {
                Ok(call) => format!("done({})", self.with_leases(&call)),
                Err(_) => comment("//", &forms::message_text(&Asked::Call(request.clone()))),
            },
        };
        let ran_out = write.run.is_none() && matches!(request, Request::LeaseRevoke(_));
        if ran_out {
            self.text.push_str(&comment("\t//", self.words.ran_out));
        }
        self.text.push_str(&format!("\t{}\n", line.trim_end()));
        self.login(request);
    }

    /// Once users count, root goes on.
    fn login(&mut self, request: &Request) {
        match request {
            Request::Auth(AuthRequest::UserAdd(user)) if user.name == "root" => {
                self.root.clone_from(&user.password);
            }
            Request::Auth(AuthRequest::UserChangePassword(user)) if user.name == "root" => {
                self.root.clone_from(&user.password);
            }
            Request::Auth(AuthRequest::Enable) => {
                let password = units::golang::quote(self.root.as_bytes());
                let line = format!("\tcli = connect(\"root\", {password})\n");
                self.text.push_str(&line);
            }
            _ => {}
        }
    }

    /// A call with the leases of the program in the place of their ids.
    fn with_leases(&self, call: &str) -> String {
        let (mut out, mut rest) = (String::new(), call);
        while let Some(start) = rest.find('"') {
            let (before, text) = rest.split_at(start);
            let mut quotes = text.match_indices('"').skip(1).map(|(at, _)| at);
            let slashes = |at: usize| at - text[..at].trim_end_matches('\\').len();
            let end = quotes.find(|at| slashes(*at) % 2 == 0);
            let (text, behind) = text.split_at(end.map_or(text.len(), |end| end + 1));
            out.push_str(&self.with_numbers(before));
            out.push_str(&self.with_names(text));
            rest = behind;
        }
        out + &self.with_numbers(rest)
    }

    /// Leases that stand as numbers.
    fn with_numbers(&self, code: &str) -> String {
        let lease = |_: &str, number: usize| format!("lease[{number}]");
        let code = self.tale.leases.replaced(code, lease);
        code.replace("0xlease[", "lease[")
    }

    /// A text of the program, written with the leases that it names.
    fn with_names(&self, text: &str) -> String {
        let leases = &self.tale.leases;
        let places = leases.places(text);
        if places.is_empty() {
            return text.to_owned();
        }
        let verb = |word: &str, number: usize| {
            let is_hex = leases
                .id(number)
                .is_some_and(|id| format!("{id:x}") == word);
            if is_hex { "%x" } else { "%d" }.to_owned()
        };
        let names = places
            .iter()
            .map(|(_, number)| format!(", lease[{number}]"));
        let format = leases.replaced(&text.replace('%', "%%"), verb);
        format!("fmt.Sprintf({format}{})", names.collect::<String>())
    }
}

/// The call that asks for it; what a transaction only reads may be left out.
fn call(request: &Request) -> forms::Said {
    let call = forms::go_call(&Asked::Call(request.clone()), "");
    match (&call, request) {
        (Err(NoForm::Order), Request::Txn(txn)) => {
            let txn = Request::Txn(super::script::without_reads(txn));
            forms::go_call(&Asked::Call(txn), "")
        }
        _ => call,
    }
}
