//! A Go shell keeps its variables from line to line.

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

#[test]
fn value_that_cannot_be_kept_is_named() {
    let mut session = ready_session();
    open_go_shell(&mut session);
    let printed = evaluate(&mut session, &["c := 1", "c := make(chan int)"]);
    assert!(
        printed.contains("c is not kept for the next line"),
        "{printed}"
    );
    assert_eq!(evaluate(&mut session, &["c"]), "undefined: c");
}

#[test]
fn variables_end_with_their_shell() {
    let mut session = ready_session();
    open_go_shell(&mut session);
    assert_eq!(evaluate(&mut session, &["n := 1", "n"]), "1");
    let name = GO_SHELL.to_owned();
    session
        .apply_input(Input::CloseShell { name })
        .expect("the shell is open");
    open_go_shell(&mut session);
    assert_eq!(evaluate(&mut session, &["n"]), "undefined: n");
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
