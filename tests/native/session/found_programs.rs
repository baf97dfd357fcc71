//! Go programs and commands that were written for someone else's cluster.

use super::*;

const CLIENT: &str = r#"clientv3 "go.etcd.io/etcd/client/v3""#;

/// Returns a program that puts a key through the endpoints in its arguments, and then runs `statement`.
fn program(imports: &str, statement: &str) -> String {
    format!(
        r#"package main; import ("context"; "fmt"; "os"; "time"; {imports})
func main() {{
    cli, _ := clientv3.NewFromURLs(os.Args[1:])
    ctx, _ := context.WithTimeout(context.Background(), 3*time.Second)
    _, err := cli.Put(ctx, "bus", "12")
    fmt.Println(err)
    {statement}
}}"#
    )
}

fn replay(program: &str, line: &str) -> Session {
    let script = format!("etcdscope 10 release=3.7\n5s file a.go {program:?}\n$ {line}\nend 20s\n");
    Session::from_script(&script).expect("the script replays")
}

fn has_written(session: &Session) -> bool {
    session
        .world()
        .nodes()
        .any(|node| node.state().store.revision() > 1)
}

#[test]
fn authors_address_leads_to_a_member_with_one_notice() {
    let program = program(
        CLIENT,
        r#"fmt.Println("events:", len((<-cli.Watch(ctx, "bus", clientv3.WithRev(1))).Events))"#,
    );
    for (address, port) in [
        ("198.51.100.7:2379", 2379),
        ("http://etcd.depot.svc:2379/", 2379),
        ("https://db:22379", 22379),
        ("localhost:12379", 2379),
        ("127.0.0.1:23791", 2379),
        ("[::1]:32379", 32379),
        ("localhost:32771", 2379),
        ("0.0.0.0:49153", 2379),
        ("127.0.0.1:20002", 2379),
    ] {
        let session = replay(&program, &format!("go run a.go '{address}' &"));
        let output = session.shell_lines_from("shell 1", 0);
        let notice = format!(
            "note: \"{address}\" is not in this cluster, so the program connects to the member at \"127.0.0.1:{port}\""
        );
        let count = |text: &str| output.iter().filter(|line| line.text == text).count();
        assert_eq!((count(&notice), count("events: 1")), (1, 1), "{output:?}");
    }
}

#[test]
fn stopped_members_and_unrelated_ports_still_fail() {
    for (line, succeeds) in [
        ("go run a.go localhost:6379", false),
        ("go run a.go 127.0.0.1:8080", false),
        ("go run a.go 127.0.0.1:22380", false),
        ("go run a.go localhost:12345", false),
        (
            "sim stop infra3; sleep 5; go run a.go localhost:32379",
            false,
        ),
        ("go run a.go a:2379,b:2379", false),
        (
            "sim stop infra1; sleep 5; go run a.go localhost:2379",
            false,
        ),
        ("sim stop infra1; sleep 5; go run a.go a:2379", false),
        ("sim stop infra1; sleep 5; go run a.go a:2379 b:2379", true),
    ] {
        assert_eq!(
            has_written(&replay(&program(CLIENT, ""), line)),
            succeeds,
            "{line}"
        );
    }
}

#[test]
fn programs_with_other_addresses_and_import_paths_run() {
    let local = "go run a.go localhost:2379";
    let same_types = "var _ *mvccpb.KeyValue = (&clientv3.Event{}).Kv";
    for (imports, statement, line) in [
        (CLIENT, "", "go run a.go db:2379"),
        (CLIENT, "", "go run a.go localhost:32771"),
        (CLIENT, "", "etcd --version && etcdctl put bus 12"),
        (r#""github.com/etcd-io/etcd/clientv3""#, "", local),
        (r#""go.etcd.io/etcd/v3/clientv3""#, "", local),
        (
            r#""go.etcd.io/etcd/clientv3"; old "golang.org/x/net/context""#,
            "var _ old.Context = ctx",
            local,
        ),
        (
            r#""go.etcd.io/etcd/clientv3"; "github.com/coreos/etcd/mvcc/mvccpb""#,
            same_types,
            local,
        ),
        (
            r#""github.com/coreos/etcd/clientv3"; "go.etcd.io/etcd/contrib/recipes""#,
            r#"recipe.NewQueue(cli, "q").Enqueue("a")"#,
            local,
        ),
        (
            &format!(r#"{CLIENT}; _ "go.etcd.io/etcd/client/v3/naming/endpoints""#),
            "",
            local,
        ),
    ] {
        let session = replay(&program(imports, statement), line);
        assert!(has_written(&session), "{imports}: {line}");
    }
}

#[test]
fn unsupported_etcd_package_is_named_with_its_line() {
    let mut session = replay(
        &program("\n\n\"github.com/etcd-io/etcd/embed\"", ""),
        "true",
    );
    assert_eq!(
        stderr_of(&mut session, "go run a.go"),
        "a.go:3:1: package github.com/etcd-io/etcd/embed is not yet supported by etcdscope\n"
    );
}

#[test]
fn typed_docker_command_names_its_equivalent() {
    let error = stderr_of(
        &mut ready_session(),
        "cd /; sudo docker compose kill etcd-2",
    );
    assert!(
        error.ends_with("Run \"sim kill infra2\" instead\n"),
        "{error}"
    );
}

#[test]
fn locks_are_fair_and_a_failed_unlock_is_not_repeated() {
    let program = r#"package main
import ("context"; "fmt"; "sync"; "time"; v3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"; recipe "go.etcd.io/etcd/client/v3/experimental/recipes")
type broken struct{ v3.KV }
func (broken) Delete(context.Context, string, ...v3.OpOption) (*v3.DeleteResponse, error) { return nil, context.Canceled }
func main() {
	cli, _ := v3.NewFromURL("127.0.0.1:2379")
	for _, lock := range []sync.Locker{new(sync.Mutex), new(sync.RWMutex)} {
		go func() { for range 5 { lock.Lock(); cli.Put(cli.Ctx(), "worker", ""); lock.Unlock() } }()
		time.Sleep(time.Microsecond)
		lock.Lock()
		resp, _ := cli.Put(cli.Ctx(), "waiter", "")
		lock.Unlock()
		fmt.Println("waiter wrote at", resp.Header.Revision)
		time.Sleep(time.Second)
	}
	session, _ := concurrency.NewSession(cli)
	lock := recipe.NewRWMutex(session, "doc")
	lock.Lock()
	cli.KV = broken{cli.KV}
	fmt.Println(lock.Unlock(), lock.Unlock())
}"#;
    let printed = terminal_text(&replay(program, "go run a.go"));
    assert!(
        printed.ends_with("waiter wrote at 4\nwaiter wrote at 10\ncontext canceled <nil>\n"),
        "{printed}"
    );
}

#[test]
fn etcd_prints_its_version() {
    let mut session = replay("", "true");
    assert_eq!(
        stdout_of(&mut session, "etcd -version | grep etcd"),
        "etcd Version: 3.7.4\n"
    );
}

/// The expected lines are those of Go 1.26, with each address that is not nil replaced by `P`.
#[test]
fn println_shows_capacities_and_the_two_words_of_an_interface() {
    let program = r#"package main; import "errors"
func main() {
    s, none := make([]int, 2, 5), []string(nil)
    var e error
    var p *int
    defer println(any(5), s)
    println(s[1:], s[:1:2], none, 5)
    println(e, any(s), any(p), errors.New("x"))
}"#;
    let mut session = replay(program, "true");
    let printed = stdout_of(&mut session, "go run a.go 2>&1");
    let address = regex_lite::Regex::new("0x[1-9a-f][0-9a-f]*").expect("the pattern is valid");
    assert_eq!(
        address.replace_all(&printed, "P"),
        "[1/4]P [1/2]P [0/0]0x0 5\n(0x0,0x0) (P,P) (P,0x0) (P,P)\n(P,P) [2/5]P\n"
    );
}

#[test]
fn source_in_another_encoding_is_rejected_with_the_reason() {
    let mut session = replay("", "true");
    let source = |text: &[u8]| [b"package main; func main() { print(\"", text, b"\") }"].concat();
    let utf16 = source(b"a").into_iter().flat_map(|byte| [byte, 0]);
    for bytes in [
        [0xff, 0xfe].into_iter().chain(utf16).collect(),
        source(b"\xcf\xdf\xc2\xb7\xb3\xb5\xd5\xbe"),
    ] {
        let (path, bytes) = ("a.go".to_owned(), bytes.into());
        session
            .apply_input(Input::File { path, bytes })
            .expect("the file is small");
        let error = stderr_of(&mut session, "go run a.go");
        assert!(error.contains("a.go: this is not text in UTF-8"), "{error}");
    }
}
