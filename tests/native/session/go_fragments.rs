//! A Go fragment continues the earlier ones, whether it is typed or run from a file.

use super::*;
use units::Release;

const GO_SHELL: &str = "Go 1";

fn open_go_shell(session: &mut Session) {
    let name = GO_SHELL.to_owned();
    session
        .apply_input(Input::OpenGoShell { name })
        .expect("the name is free");
}

/// Runs each line, and returns what the last one printed.
fn evaluate(session: &mut Session, lines: &[&str]) -> String {
    let mut printed = Vec::new();
    for line in lines {
        let ticket = session.exec(GO_SHELL, line, None).expect("the line starts");
        let report = wait_for_command(session, &ticket);
        printed = [report.stdout, report.stderr].concat();
    }
    String::from_utf8_lossy(&printed).trim_end().to_owned()
}

#[test]
fn later_lines_use_earlier_variables() {
    let mut session = ready_session();
    open_go_shell(&mut session);
    for (lines, expected) in [
        (
            &[
                "lease, err := cli.Grant(ctx, 60)",
                r#"cli.Put(ctx, "a", "1\xff", clientv3.WithLease(lease.ID))"#,
                r#"list, _ := cli.Get(ctx, "a")"#,
                r#"fmt.Sprintf("%v %q %v", list.Kvs[0].Lease == int64(lease.ID), list.Kvs[0].Value, err)"#,
            ][..],
            r#"true "1\xff" <nil>"#,
        ),
        (
            &[
                r#"m := map[string][]int{"a": {1}}; n := 2; var d time.Duration"#,
                r#"m["a"] = append(m["a"], n)"#,
                "n++",
                "d = 5",
                "time.Sleep(d)",
                "fmt.Sprintf(\"%v %v %v\", m, n, d)",
            ],
            "map[a:[1 2]] 3 5ns",
        ),
        (&[r#"n := "now text""#, r#"n + "!""#], "now text!"),
        (
            &[
                r#"_, err = cli.Get(ctx, "a", clientv3.WithRev(99))"#,
                "err == rpctypes.ErrFutureRev",
            ],
            "true",
        ),
        (
            &[
                r#"t, err := cli.Txn(ctx).Then(clientv3.OpGet("a")).Commit()"#,
                "t.Responses[0].GetResponseRange().Count",
            ],
            "1",
        ),
        (
            &[
                "start := time.Now()",
                "time.Sleep(time.Second)",
                "int(time.Since(start).Seconds())",
            ],
            "1",
        ),
    ] {
        let printed = evaluate(&mut session, lines);
        assert_eq!(
            printed.lines().next(),
            Some(expected),
            "{lines:?}\n{printed}"
        );
    }
}

/// Starts a fragment as the editor does, in a new shell, and lets one second pass.
fn start_file(session: &mut Session, source: &str) -> (String, Ticket) {
    let (name, path) = (session.free_shell_name(), "main.go".to_owned());
    let bytes = source.as_bytes().to_vec().into();
    for input in [
        Input::OpenShell { name: name.clone() },
        Input::File { path, bytes },
    ] {
        session.apply_input(input).expect("the input is valid");
    }
    let ticket = session
        .exec(&name, "go run main.go", None)
        .expect("the shell is idle");
    advance(session, Micros::from_secs(1));
    (name, ticket)
}

fn output_so_far(session: &mut Session, ticket: &Ticket) -> String {
    let report = session.exec_poll(ticket);
    String::from_utf8_lossy(&[report.stderr, report.stdout].concat()).into_owned()
}

/// Runs each fragment from a file, and returns what the last one printed.
fn run_files(session: &mut Session, sources: &[&str]) -> String {
    let mut printed = String::new();
    for source in sources {
        let (_, ticket) = start_file(session, source);
        printed = output_so_far(session, &ticket);
        assert!(
            source == &sources[sources.len() - 1] || !printed.contains("./main.go:"),
            "{printed}"
        );
    }
    printed
}

const CONNECT: &str = r#"conn, err := clientv3.New(clientv3.Config{Endpoints: []string{"localhost:2379"}})
if err != nil {
	return err
}
defer conn.Close()"#;

#[test]
fn fragments_continue_each_other_without_repeating_effects() {
    let mut session = ready_session();
    open_go_shell(&mut session);
    run_files(
        &mut session,
        &[
            CONNECT,
            "store := clientv3.NewKV(conn)",
            r#"resp, err = store.Put(ctx, "bus", "1")"#,
        ],
    );
    assert_eq!(evaluate(&mut session, &["resp.Header.Revision"]), "2");
    stdout_of(&mut session, r#"_, err := store.Put(ctx, "bus", "2")"#);
    let get =
        r#"if resp, err = store.Get(ctx, "bus"); err == nil { fmt.Println(resp.Kvs[0].Version) }"#;
    assert_eq!(run_files(&mut session, &[get]), "2\n");
    assert_eq!(replay_branch(&session).hash(), session.hash());
}

#[test]
fn fragments_in_the_styles_of_articles_run() {
    for (sources, expected) in [
        (&["unused := 1\nimport \"os\"\nfmt.Println(2)"][..], "2\n"),
        (&["n := 1\nn := \"one\"\nfmt.Println(n)"], "one\n"),
        (
            &[
                "var n = 1",
                "var n = n + 1\nconst k = 3",
                "fmt.Println(n, k)",
            ],
            "2 3\n",
        ),
        (
            &[
                "n := 0\nadd := func() { n++ }",
                "add()\nadd()\nfmt.Println(n)",
            ],
            "2\n",
        ),
        (
            &[
                "defer fmt.Println(2)\n...\nif err := error(nil); err != nil {\n\t...\n}\nfmt.Println(1)",
            ],
            "1\n2\n",
        ),
        (
            &["return nil, errors.New(\"no bus\")\nfmt.Println(1)"],
            "no bus\nexit status 1\n",
        ),
        (&["n := 1\npanic(n)", "fmt.Println(n)"], "1\n"),
        (
            &[
                "c, cancel := context.WithTimeout(ctx, time.Minute)\ndefer cancel()",
                "fmt.Println(c.Err())",
            ],
            "<nil>\n",
        ),
        (
            &[
                "c, _ := context.WithTimeout(ctx, time.Millisecond)",
                "fmt.Println(c.Err())",
            ],
            "context deadline exceeded\n",
        ),
        (
            &[
                "import v3 \"go.etcd.io/etcd/clientv3\"",
                "var op clientv3.Op = v3.OpGet(\"a\")\nfmt.Println(op.IsGet())",
            ],
            "true\n",
        ),
        (
            &[
                "type Bus struct{ line int }",
                "func (b Bus) String() string { return \"old\" }\nfmt.Sprint(Bus{})",
                "func (b Bus) String() string { return strconv.Itoa(b.line) }",
                "fmt.Println(Bus{12})",
            ],
            "12\n",
        ),
        (
            &[
                "func Twice[T any](x T) []T { return []T{x, x} }",
                "fmt.Println(util.Twice(1))",
            ],
            "[1 1]\n",
        ),
        (
            &[
                "var a = flag.Int(\"n\", 1, \"\")",
                "var b = flag.Int(\"n\", 2, \"\")\nflag.Parse()\nfmt.Println(*a, *b)",
            ],
            "1 2\n",
        ),
        (
            &[
                "var n int\nfunc init() { n++ }",
                "func init() { n += 10 }",
                "fmt.Println(n)",
            ],
            "11\n",
        ),
        (
            &["func Stop(name string) {\n\tfmt.Println(name)"],
            "note: this code has no main function, so it runs as: Stop(\"hello\")\nhello\n",
        ),
    ] {
        assert_eq!(
            run_files(&mut ready_session(), sources),
            expected,
            "{sources:?}"
        );
    }
}

#[test]
fn ended_context_is_replaced_with_a_note() {
    let first = "ctx, cancel := context.WithCancel(context.TODO())\ncancel()";
    let printed = run_files(
        &mut ready_session(),
        &[first, "_, err := cli.Get(ctx, \"bus\")\nfmt.Println(err)"],
    );
    assert!(
        printed.ends_with("gets context.Background()\n<nil>\n"),
        "{printed}"
    );
    let printed = run_files(&mut ready_session(), &[first, "fmt.Println(ctx.Err())"]);
    assert_eq!(printed, "context canceled\n");
}

#[test]
fn illustration_says_so_and_changes_nothing() {
    let mut session = ready_session();
    for source in [
        "_, err = cli.Put(ctx, \"bus\", \"1\")\ntype Option func(*Op)",
        "// Starts a goroutine.\n// go app.Follow(\"bus\")",
    ] {
        let printed = run_files(&mut session, &[source]);
        assert!(printed.contains("an illustration"), "{printed}");
    }
    assert_eq!(stdout_of(&mut session, "etcdctl get bus"), "");
}

#[test]
fn complete_program_keeps_the_rules_of_go() {
    let printed = run_files(
        &mut ready_session(),
        &["n := 1", "package main\nfunc main() {\n\tm := n\n}"],
    );
    assert!(printed.contains("undefined: n"), "{printed}");
    let printed = run_files(
        &mut ready_session(),
        &["package main\nfunc main() {\n\tm := 1\n}"],
    );
    assert!(printed.contains("declared and not used: m"), "{printed}");
}

#[test]
fn watch_of_one_fragment_is_read_and_canceled_by_later_ones() {
    let mut session = ready_session();
    let (_, opener) = start_file(
        &mut session,
        "c, cancel := context.WithCancel(ctx)\nevents := cli.Watch(c, \"bus\")",
    );
    stdout_of(&mut session, "etcdctl put bus 1");
    let (_, reader) = start_file(
        &mut session,
        "for r := range events {\n\tfmt.Printf(\"%s\\n\", r.Events[0].Kv.Value)\n}",
    );
    assert_eq!(
        run_files(&mut session, &[r#"cli.Put(ctx, "bus", "2")"#, "cancel()"]),
        ""
    );
    assert_eq!(output_so_far(&mut session, &reader), "1\n2\n");
    assert_eq!(
        [opener, reader].map(|ticket| session.exec_poll(&ticket).exit),
        [Some(0); 2]
    );
    assert_eq!(replay_branch(&session).hash(), session.hash());
}

#[test]
fn goroutine_outlives_its_statements() {
    let mut session = ready_session();
    start_file(
        &mut session,
        "go func() {\n\t<-time.After(2 * time.Second)\n\tcli.Put(ctx, \"bus\", \"late\")\n}()",
    );
    advance(&mut session, Micros::from_secs(2));
    assert_eq!(stdout_of(&mut session, "etcdctl get bus"), "bus\nlate\n");
}

#[test]
fn typed_session_keeps_its_lock_until_the_shell_closes() {
    let mut session = ready_session();
    open_go_shell(&mut session);
    let lines = [
        "s, _ := concurrency.NewSession(cli, concurrency.WithTTL(2))",
        r#"m := concurrency.NewMutex(s, "/bus")"#,
        "m.Lock(ctx)",
    ];
    assert_eq!(evaluate(&mut session, &lines), "<nil>");
    let holders_later = |session: &mut Session| {
        advance(session, Micros::from_secs(5));
        stdout_of(session, "etcdctl get --prefix /bus --keys-only")
            .matches("/bus/")
            .count()
    };
    assert_eq!(holders_later(&mut session), 1);
    let name = GO_SHELL.to_owned();
    session
        .apply_input(Input::CloseShell { name })
        .expect("the shell is open");
    assert_eq!(holders_later(&mut session), 0);
}

#[test]
fn client_renews_leases_again_after_a_fragment_was_stopped() {
    let mut session = ready_session();
    let register = r#"granted, _ := cli.Grant(ctx, 2)
cli.Put(ctx, "bus", "1", clientv3.WithLease(granted.ID))
renewals, _ := cli.KeepAlive(ctx, granted.ID)
for range renewals {
}"#;
    for _ in 0..2 {
        let (shell, _) = start_file(&mut session, register);
        advance(&mut session, Micros::from_secs(4));
        assert_eq!(stdout_of(&mut session, "etcdctl get bus"), "bus\n1\n");
        session
            .apply_input(Input::Interrupt { shell })
            .expect("the shell is open");
        advance(&mut session, Micros::from_secs(4));
        assert_eq!(stdout_of(&mut session, "etcdctl get bus"), "");
    }
}

#[test]
fn debugger_shows_a_fragment_at_its_own_lines() {
    let mut session = ready_session();
    let earlier = "\n\n\n\n\nfunc Pause(d time.Duration) { time.Sleep(d) }";
    run_files(
        &mut session,
        &[
            earlier,
            "n := 7\ncli.Put(ctx, \"bus\", \"1\")\nPause(time.Hour)",
        ],
    );
    let run = session.go_runs().pop().expect("the fragment sleeps");
    assert_eq!(run.routines[0].places, [("main.fragment".to_owned(), 3)]);
    assert_eq!(run.routines[0].values[0].text, "7");
    assert_eq!(run.calls[0].line, 2);
}

/// The client of 3.7 connects with `grpc.NewClient`, which ignores `WithBlock`.
#[test]
fn with_block_waits_for_a_connection_only_before_3_7() {
    let program = r#"package main
import ("fmt"; "os"; "time"; clientv3 "go.etcd.io/etcd/client/v3"; "google.golang.org/grpc"; "google.golang.org/grpc/grpclog")
func main() {
	clientv3.SetLogger(grpclog.NewLoggerV2(os.Stderr, os.Stderr, os.Stderr))
	_, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}, DialTimeout: time.Second,
		DialOptions: []grpc.DialOption{grpc.WithBlock()}})
	fmt.Println(err)
}"#;
    for (release, expected) in [
        (Release::V3_5, "context deadline exceeded"),
        (Release::V3_7, "<nil>"),
    ] {
        let mut config = Config::tutorial();
        config.flags.release = release;
        let mut session = Session::with_ready_cluster(config);
        stdout_of(&mut session, &format!("cat > a.go <<'END'\n{program}\nEND"));
        assert_eq!(stdout_of(&mut session, "go run a.go"), "<nil>\n");
        stdout_of(&mut session, "sim kill infra1");
        assert_eq!(stdout_of(&mut session, "go run a.go").trim_end(), expected);
    }
}
