//! Go programs: resource limits, stepping and time travel. `tests/recorded` compares their output
//! with compiled Go.

use goprogram::SAMPLES;
use session::{
    Seek, Session,
    view::{GoRun, NextLine},
};
use units::{Micros, Release};

use crate::common::go::{advance_time_ms, read_fixture, run_program, start_program};

#[test]
fn runaway_programs_end_with_an_error_message() {
    let assert_fails_with = |body: &str, message: &str| {
        let output = run_program(&format!("package main\n{body}\n"), Release::V3_7);
        assert!(output.contains(message), "{output}");
    };
    assert_fails_with(
        "type p[T any] struct{ a, b []T }
func f[T any](x T) { f(p[T]{}) }
func main() { f(1) }",
        "instantiation cycle",
    );
    assert_fails_with(
        "func main() { select {} }",
        "all goroutines are asleep - deadlock!",
    );
    assert_fails_with(
        "func f() { f() }\nfunc main() { f() }",
        "stack overflow: more than 10000 nested calls",
    );
    for make in ["[]byte, 1<<30", "[]byte, 0, 1<<30", "chan int, 1<<30"] {
        assert_fails_with(
            &format!("func main() {{ println(len(make({make}))) }}"),
            "the limit is 16 million values",
        );
    }
    assert_fails_with(
        "func main() { for { go func() { select {} }() } }",
        "goroutines at once",
    );
    assert_fails_with(
        "func main() { var a [][]int; for { a = append(a, make([]int, 1000000)) } }",
        "out of memory",
    );
}

#[test]
fn many_short_goroutines_finish_without_hitting_the_goroutine_limit() {
    let text = "package main
import \"sync\"
func main() {
	var all sync.WaitGroup
	for i := 0; i < 30000; i++ {
		all.Add(1)
		go func() { all.Done() }()
	}
	all.Wait()
	println(\"done\")
}
";
    let output = run_program(text, Release::V3_7);
    assert_eq!(output, "! done\n");
}

#[test]
fn extreme_programs_do_not_crash_the_interpreter() {
    let client = "import (\"context\"; clientv3 \"go.etcd.io/etcd/client/v3\")";
    for (declarations, body, expected) in [
        ("func f()", "f()", "2:6: missing function body"),
        (
            "import \"etcdscope/wire\"",
            "wire.Marshal(1)",
            "package etcdscope/wire is not in std",
        ),
        (
            "var a [1 << 40]int",
            "println(a[1])",
            "larger than address space",
        ),
        ("", "println([]int{1 << 40: 1}[0])", "too large"),
        (
            "",
            "println(make(chan int, 1<<60))",
            "makechan: size out of range",
        ),
        (
            "type n struct{ v any }",
            "var x any; for { x = n{x} }",
            "value is nested more than",
        ),
        // Each value refers to the previous one twice, so a naive traversal takes exponential time.
        (
            "type n struct{ a, b any }",
            "var x any; for i := 0; i < 64; i++ { x = n{x, x} }\n\
             for i := 0; i < 50000; i++ { _ = new(int) }; println(\"walked\")",
            "walked",
        ),
        // The appended pointers are only reachable through the slice.
        (
            "type n struct{ i int }",
            "var all []*n; sum := 0; for i := 0; i < 50000; i++ { all = append(all, &n{i}) }\n\
             for _, it := range all { sum += it.i }; println(sum)",
            "1249975000",
        ),
        (
            "import (\"fmt\"; \"strconv\")",
            "println(len(strconv.FormatFloat(0.5, 'f', 99999, 64)), \
             fmt.Sprintf(\"%9999999d\", 1))",
            "100001 %!(NOVERB)%!(EXTRA int=1)",
        ),
        (
            client,
            "c, _ := clientv3.New(clientv3.Config{Endpoints: []string{\"127.0.0.1:2379\"}})\n\
             _, err := c.RoleAdd(context.TODO(), \"\\xff\"); println(err.Error())",
            "rpc error: code = Internal",
        ),
    ] {
        let text = format!("package main\n{declarations}\nfunc main() {{ {body} }}\n");
        let output = run_program(&text, Release::V3_7);
        assert!(output.contains(expected), "{body}\n{output}");
    }
}

#[test]
fn seeking_in_time_restores_a_running_program() {
    let (mut session, mut poll) = start_program(&read_fixture("watch.go"), Release::V3_7);
    advance_time_ms(&mut session, 300);
    let (then, hash) = (session.now(), session.hash());
    advance_time_ms(&mut session, 3_000);
    let ended = (session.hash(), poll(&mut session));
    assert_eq!(ended.1.exit, Some(0));
    let seek = |session: &mut Session, to| {
        let done = session.seek(to);
        done.expect("the time is within the session's history");
    };
    seek(&mut session, Seek::To(then));
    assert_eq!(session.hash(), hash);
    seek(&mut session, Seek::Now);
    assert_eq!(session.hash(), ended.0);
}

/// Returns the state of the Go program in the session. Panics unless the session has exactly one
/// program run.
fn expect_single_go_run(session: &Session) -> GoRun {
    let mut runs = session.go_runs();
    assert_eq!(runs.len(), 1);
    runs.remove(0)
}

/// Returns the current line number of the first goroutine and the value of its variable `name`. The
/// value is empty if there is no such variable.
fn current_line_and_variable(session: &Session, name: &str) -> (u32, String) {
    let run = expect_single_go_run(session);
    let first = run.routines.first().expect("the program has a goroutine");
    let value = first.values.iter().find(|variable| variable.name == name);
    let value = value.map_or_else(String::new, |value| value.text.clone());
    (first.places[0].1, value)
}

/// Advances time until the first goroutine reaches its next line at a call depth of at most
/// `depth`.
fn step_to_next_line(session: &mut Session, depth: u32) {
    let (since, run) = (session.now(), expect_single_go_run(session).run);
    loop {
        let span = match session.predict_next_line(run, (1, depth), since) {
            NextLine::At(moment) => {
                let span = moment.since(session.now());
                return session.advance(span);
            }
            NextLine::After(moment) => moment.since(session.now()),
            NextLine::Waits => session
                .next_event_time()
                .expect("an event is scheduled")
                .since(session.now()),
            NextLine::Over => panic!("it has ended"),
        };
        session.advance(span);
    }
}

#[test]
fn program_can_be_stepped_line_by_line_and_rewound() {
    let (mut session, _) = start_program(
        "package main

import (
	\"context\"
	\"fmt\"

	clientv3 \"go.etcd.io/etcd/client/v3\"
)

func twice(n int) int {
	sum := n
	sum += n
	return sum
}

func main() {
	cli, _ := clientv3.New(clientv3.Config{Endpoints: []string{\"127.0.0.1:2379\"}})
	for i := 0; i < 2; i++ {
		n := twice(i + 1)
		resp, err := cli.Put(context.TODO(), \"n\", fmt.Sprint(n))
		fmt.Println(resp.Header.Revision, err)
	}
}
",
        Release::V3_7,
    );
    assert_eq!(current_line_and_variable(&session, "i").0, 17);
    let depth = expect_single_go_run(&session).routines[0].depth;
    step_to_next_line(&mut session, depth);
    step_to_next_line(&mut session, depth);
    assert_eq!(
        current_line_and_variable(&session, "i"),
        (19, "0".to_owned())
    );
    let before = (session.now(), session.hash());
    // Step into the function and through it.
    step_to_next_line(&mut session, u32::MAX);
    assert_eq!(
        current_line_and_variable(&session, "n"),
        (11, "1".to_owned())
    );
    step_to_next_line(&mut session, u32::MAX);
    step_to_next_line(&mut session, u32::MAX);
    assert_eq!(
        current_line_and_variable(&session, "sum"),
        (13, "2".to_owned())
    );
    step_to_next_line(&mut session, u32::MAX);
    assert_eq!(
        current_line_and_variable(&session, "n"),
        (20, "2".to_owned())
    );
    // An etcd call takes as much virtual time as the cluster needs to respond.
    let call_start = session.now();
    step_to_next_line(&mut session, depth);
    assert_eq!(
        current_line_and_variable(&session, "err"),
        (21, "nil".to_owned())
    );
    assert!(session.now().since(call_start) > Micros::from_ms(1));
    let call = &expect_single_go_run(&session).calls[0];
    assert_eq!((call.line, call.revision), (20, Some(2)));
    assert_eq!(call.text, "cli.Put(ctx, \"n\", \"2\")");
    // Rewind to the earlier line.
    let back = session.seek(Seek::To(before.0));
    back.expect("the time is within the session's history");
    assert_eq!(
        current_line_and_variable(&session, "i"),
        (19, "0".to_owned())
    );
    assert_eq!(session.hash(), before.1);
}

#[test]
fn only_serializable_reads_are_marked_as_stale() {
    let stale = SAMPLES.iter().find(|(name, _)| *name == "stale.go");
    let (mut session, mut poll) =
        start_program(stale.expect("stale.go is a sample").1, Release::V3_7);
    while poll(&mut session).exit.is_none() {
        advance_time_ms(&mut session, 10);
    }
    let calls = expect_single_go_run(&session).calls;
    let is_stale: Vec<bool> = calls.iter().map(|call| call.stale.is_some()).collect();
    assert!(is_stale.contains(&true));
    for call in &calls {
        let is_serializable = call.text.contains("WithSerializable");
        assert!(is_serializable || call.stale.is_none(), "{call:?}");
    }
}

#[test]
fn append_zeroes_spare_capacity_and_make_evaluates_a_map_size() {
    let program = r#"package main
import "fmt"
type member struct { name string; id int }
func main() {
	names := append([]string{"a", "b"}, []string{"c"}...)
	members := append([]member{{"x", 1}, {"y", 2}}, member{"z", 3})
	sizes := make(chan int, 1)
	sizes <- 4
	index := make(map[int]int, <-sizes)
	fmt.Printf("%q %v %d %d\n", names[:4], members[3:4], len(index), len(sizes))
}"#;
    let output = run_program(program, Release::V3_7);
    assert!(
        output.contains(r#"["a" "b" "c" ""] [{ 0}] 0 0"#),
        "{output}"
    );
}

#[test]
fn len_and_cap_of_an_array_evaluate_calls_in_their_argument() {
    let program = r#"package main
import "fmt"
func rows() *[3]int { fmt.Print("called "); return nil }
func main() {
	const fixed = len([2]int{len("a"), int(1)})
	fmt.Println(len(rows()), cap([1]any{rows()}), fixed)
}"#;
    let output = run_program(program, Release::V3_7);
    assert!(output.contains("called called 3 1 2"), "{output}");
}

/// For each capacity with a warning, Go 1.27 prints another number unless the slice escapes.
#[test]
fn cap_warns_once_if_real_go_might_report_another_capacity() {
    for (statements, is_certain) in [
        ("s := make([]int, 1, 3)[1:]", true),
        ("s := append([]int{1, 2}, 3, 4, 5)", true),
        ("var s []int; for i := range 9 { s = append(s, i) }", true),
        (r#"s := []byte("ab")[:1:1]"#, true),
        ("var s []int; s = append(s, 1)", false),
        (
            "var s []int; s = append(s, 1, 2, 3); s = append(s, 4, 5)",
            false,
        ),
        (r#"s := []byte("ab"); s[0] = 0"#, false),
    ] {
        let text =
            format!("package main\nfunc main() {{\n{statements}\nprintln(cap(s), cap(s))\n}}");
        let (mut session, mut poll) = start_program(&text, Release::V3_7);
        advance_time_ms(&mut session, 100);
        let report = poll(&mut session);
        assert_eq!(report.exit, Some(0), "{statements}");
        let stderr = String::from_utf8_lossy(&report.stderr).into_owned();
        let warnings = stderr
            .matches(".go:4: predicting the exact capacity")
            .count();
        assert_eq!(warnings, usize::from(!is_certain), "{statements}: {stderr}");
    }
}
