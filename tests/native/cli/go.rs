//! `etcdscope go run` passes standard input on, and does not wait silently.

use super::workspace::Workspace;

#[test]
fn program_receives_standard_input_and_its_end() {
    let workspace = Workspace::new();
    let program =
        r#"package main; import ("io"; "os"); func main() { io.Copy(os.Stdout, os.Stdin) }"#;
    for input in ["", "a\r\n\n线路 12", "\u{feff}a"] {
        let output = workspace.run(&format!(
            "echo '{program}' >a.go; printf '{input}' | etcdscope go run a.go"
        ));
        assert_eq!(
            (output.code, output.stdout.as_str()),
            (0, input),
            "{output:?}"
        );
    }
}

#[test]
fn silent_program_is_explained() {
    let workspace = Workspace::new();
    let program = r#"package main; import ("os"; "time"; "go.etcd.io/etcd/clientv3")
func main() {
    cli, _ := clientv3.NewFromURL(os.Args[1])
    time.AfterFunc(3*time.Minute, func() { os.Exit(0) })
    cli.Get(cli.Ctx(), "bus")
    <-cli.Watch(cli.Ctx(), "bus")
}"#;
    for (address, explanation) in [
        (
            "localhost:9000",
            "is waiting. No response from localhost:9000.",
        ),
        ("localhost:2379", "this cluster's only client"),
    ] {
        let output = workspace.run(&format!(
            "echo '{program}' >a.go; etcdscope go run a.go {address}"
        ));
        assert!(
            output.stdout.is_empty() && output.stderr.contains(explanation),
            "{output:?}"
        );
    }
}

#[test]
fn input_in_another_encoding_is_rejected_with_the_reason() {
    let workspace = Workspace::new();
    let program =
        r#"package main; import ("io"; "os"); func main() { io.Copy(os.Stdout, os.Stdin) }"#;
    // UTF-16 and GBK.
    for input in [
        r"\xff\xfea\0\n\0",
        r"ok\n\xcf\xdf\xc2\xb7\xb3\xb5\xd5\xbe\n",
    ] {
        let output = workspace.run(&format!(
            "echo '{program}' >a.go; printf '{input}' | etcdscope go run a.go"
        ));
        let is_explained = output
            .stderr
            .contains("standard input: this is not text in UTF-8");
        assert!(output.code == 2 && is_explained, "{output:?}");
    }
}
