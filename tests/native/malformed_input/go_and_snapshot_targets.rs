//! Fuzz targets for the Go shell and the snapshot file parser.

use std::fs;

use session::Input;

use super::targets::{FuzzTarget, populated_session, run_command, run_command_in_shell};

const SHELL: &str = "Go 1";

pub(super) const GO_SHELL_TARGET: FuzzTarget = FuzzTarget {
    name: "go",
    tokens: &[
        "cli.",
        "Put(",
        "Get(",
        "Delete(",
        "Watch(",
        "Grant(",
        "Txn(ctx)",
        ".If(",
        ".Then(",
        ".Else(",
        ".Commit()",
        "ctx",
        "context.TODO()",
        "clientv3.",
        "WithLease(",
        "WithRev(",
        "WithPrefix()",
        "WithRange(\"c\")",
        "Compare(",
        "Value(\"a\")",
        "OpPut(",
        "\"a\"",
        "`raw",
        "'x'",
        "\\x00",
        "0x7f",
        "1_000",
        "resp, err := ",
        "PutKey()",
        "WatchKey(",
        "nil",
    ],
    examples: &[
        "cli.Put(ctx, \"hello\", \"wor\\x6cd\", clientv3.WithLease(0x7b), clientv3.WithPrevKV())",
        "resp, err := cli.Get(ctx, `a`, clientv3.WithRange(\"c\"), clientv3.WithLimit(1))",
        "cli.Txn(ctx).If(clientv3.Compare(clientv3.Value(\"a\"), \"=\", \"3\")).\
         Then(clientv3.OpPut(\"a\", \"4\")).Else(clientv3.OpGet(\"a\")).Commit()",
        "GetKeyByVersion(\"hello\", 2)",
        "cli.KeepAliveOnce(ctx, 1)",
    ],
    run: |input| {
        let mut session = populated_session();
        let name = SHELL.to_owned();
        session
            .apply_input(Input::OpenGoShell { name })
            .expect("the session is within its limits");
        run_command_in_shell(&mut session, SHELL, &String::from_utf8_lossy(input));
    },
};

/// Fuzzes the snapshot parser by editing a real file. Each four bytes of input are one edit: a
/// three-byte offset and the value to write there. The value 7 at an odd offset truncates the file
/// instead.
pub(super) const SNAPSHOT_FILE_TARGET: FuzzTarget = FuzzTarget {
    name: "file",
    tokens: &[
        "\0\0\u{10}\0",
        "\0 \0\u{1}",
        "\0@\u{8}\u{4}",
        "\0\u{50}\0\u{7f}",
    ],
    examples: &["\0\u{10}\u{10}\u{2}\0\u{20}\u{4}\u{40}", "\0\0\u{18}\u{1}"],
    run: |input| {
        let path = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/tests/data/snapshots/etcd-3.5.1.db"
        );
        let mut bytes = fs::read(path).expect("a real snapshot");
        for change in input.as_chunks::<4>().0 {
            let place = usize::from(change[0]) << 16 | usize::from(change[1]) << 8;
            let place = (place | usize::from(change[2])) % bytes.len().max(1);
            if place % 2 == 1 && change[3] == 7 {
                bytes.truncate(place);
            } else if let Some(byte) = bytes.get_mut(place) {
                *byte = change[3];
            }
        }
        let mut session = populated_session();
        let path = "f.db".to_owned();
        let bytes = bytes.into();
        session
            .apply_input(Input::File { path, bytes })
            .expect("the session is within its limits");
        run_command(&mut session, "etcdutl snapshot status f.db -w json");
        run_command(
            &mut session,
            "etcdutl snapshot restore f.db --data-dir d --skip-hash-check",
        );
        run_command(&mut session, "sim boot d");
    },
};
