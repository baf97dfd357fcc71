//! Tests of how a Go program's client retries, reconnects and logs in again, as clientv3 does.

use super::*;
use session::script::parse_config;

const ENABLE_AUTH: &str =
    "etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable";
const WITH_PASSWORD: &str = r#"Endpoints: []string{":32379"}, Username: "root", Password: "pw""#;

/// Runs `setup`, starts a program with a client `cli` and this body, and runs `meanwhile`. Returns what the
/// program has printed after two minutes.
fn output_of(settings: &str, setup: &str, (config, body): (&str, &str), meanwhile: &str) -> String {
    let mut session =
        Session::with_ready_cluster(parse_config(settings).expect("the settings are valid"));
    stdout_of(&mut session, setup);
    let source = format!(
        "package main\nimport (\n\"context\"\n\"fmt\"\n\"time\"\nclientv3 \"go.etcd.io/etcd/client/v3\"\n)\n\
         func main() {{\ncli, _ := clientv3.New(clientv3.Config{{{config}}})\n\
         ctx, start := context.Background(), time.Now()\n_ = start\n{body}\n}}\n"
    );
    let (path, bytes) = ("main.go".to_owned(), source.into());
    session
        .apply_input(Input::File { path, bytes })
        .expect("the file can be written");
    submit(
        &mut session,
        SHELL,
        &format!("go run main.go >out 2>&1 & {meanwhile}"),
    );
    advance(&mut session, Micros::from_secs(120));
    stdout_of(&mut session, "cat out")
}

/// gRPC dials 1, 2.6, 5.2, 9.3, 15.8, 26.3 and 43.1 s after the connection broke. Six real clients
/// recovered 8 to 13 s after an outage of 32 s.
#[test]
fn client_waits_for_its_backoff_after_a_restart() {
    let body = r#"cli.Put(ctx, "a", "1")
        time.Sleep(2 * time.Second)
        for {
            short, cancel := context.WithTimeout(ctx, time.Second)
            _, err := cli.Put(short, "a", "1")
            cancel()
            if err == nil {
                break
            }
        }
        fmt.Println(int(time.Since(start).Seconds()))"#;
    let outage = "sleep 1; sim kill infra3; sleep 32; sim restart infra3";
    assert_eq!(
        output_of(
            "",
            "true",
            (r#"Endpoints: []string{":32379"}"#, body),
            outage
        ),
        "44\n"
    );
}

/// With three endpoints, clientv3 pauses before every second attempt. A real call failed after 1.4 s.
#[test]
fn read_that_requires_a_leader_fails_before_its_deadline() {
    let body = r#"short, cancel := context.WithTimeout(clientv3.WithRequireLeader(ctx), 2*time.Second)
        defer cancel()
        _, err := cli.Get(short, "a")
        fmt.Println(err)"#;
    let config = r#"Endpoints: []string{":2379", ":22379", ":32379"}"#;
    let setup = "sim kill infra2; sim kill infra3; sleep 5";
    assert_eq!(
        output_of("", setup, (config, body), "true"),
        "etcdserver: no leader\n"
    );
}

#[test]
fn keep_alive_once_returns_a_members_error() {
    let body = r#"lease, _ := cli.Grant(ctx, 90)
        time.Sleep(6 * time.Second)
        for _, ctx := range []context.Context{clientv3.WithRequireLeader(ctx), ctx} {
            start = time.Now()
            _, err := cli.KeepAliveOnce(ctx, lease.ID)
            fmt.Println(err, time.Since(start) > time.Second)
        }"#;
    assert_eq!(
        output_of(
            "",
            "true",
            (r#"Endpoints: []string{":2379"}"#, body),
            "sleep 1; sim kill infra2; sim kill infra3"
        ),
        "etcdserver: no leader false\netcdserver: no leader true\n"
    );
}

#[test]
fn learner_refuses_at_once_in_3_7_and_is_retried_in_3_5() {
    let setup = "sleep 6; etcdctl member add infra4 --learner --peer-urls=http://127.0.0.1:42380; sim start infra4; sleep 3";
    let body = r#"short, cancel := context.WithTimeout(ctx, time.Second)
        defer cancel()
        _, err := cli.Get(short, "a")
        fmt.Println(err)"#;
    for (settings, error) in [
        ("", "etcdserver: rpc not supported for learner\n"),
        ("release=3.5", "context deadline exceeded\n"),
    ] {
        assert_eq!(
            output_of(
                settings,
                setup,
                (r#"Endpoints: []string{":42379"}"#, body),
                "true"
            ),
            error
        );
    }
}

#[test]
fn watch_with_a_password_resumes_after_a_restart_without_a_gap() {
    let body = r#"for response := range cli.Watch(ctx, "a") {
            for _, event := range response.Events {
                fmt.Println(string(event.Kv.Value))
            }
        }
        fmt.Println("closed")"#;
    let put = "etcdctl --user root:pw put a";
    let meanwhile = format!(
        "sleep 1; {put} 1; sleep 1; sim kill infra3; {put} 2; sim restart infra3; sleep 5; {put} 3"
    );
    for settings in ["", "release=3.5"] {
        assert_eq!(
            output_of(settings, ENABLE_AUTH, (WITH_PASSWORD, body), &meanwhile),
            "1\n2\n3\n",
            "{settings}"
        );
    }
}

#[test]
fn new_watch_and_renewals_get_a_token_that_the_restarted_member_knows() {
    let body = r#"lease, _ := cli.Grant(ctx, 10)
        cli.Put(ctx, "a", "kept", clientv3.WithLease(lease.ID))
        cli.KeepAlive(ctx, lease.ID)
        other, _ := clientv3.New(clientv3.Config{Endpoints: cli.Endpoints(), Username: "root", Password: "pw"})
        time.Sleep(30 * time.Second)
        response := <-other.Watch(ctx, "a", clientv3.WithRev(1))
        fmt.Println(len(response.Events), response.Err())"#;
    assert_eq!(
        output_of(
            "",
            ENABLE_AUTH,
            (WITH_PASSWORD, body),
            "sleep 2; sim restart infra3"
        ),
        "1 <nil>\n"
    );
}
