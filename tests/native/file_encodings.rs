//! Tests that every CLI command that reads a text file gives the same result for all common
//! encodings and line endings, or explains what is wrong with the file.

use std::{
    env, fs,
    path::PathBuf,
    process::{Command, Stdio},
};

/// The CLI commands that read a file, each with a file name and sample contents. In a command, `@`
/// stands for the file's path, and `<` passes the file on standard input.
const FILE_READING_COMMANDS: &[(&str, &str, &str)] = &[
    ("hash @", "story.txt", TIMED_SCRIPT),
    ("play @", "script.txt", SESSION_SCRIPT),
    ("repl <", "lines.sh", SHELL_SCRIPT),
    (
        "run FOLDER <",
        "lines.sh",
        "etcdctl put 键 \"1 2\"\n\nsleep 1\netcdctl get 键\n",
    ),
    ("go run @", "it.go", GO_PROGRAM),
    ("lesson --show @", "own.story", LESSON),
    ("sheet @", "ada.sheet", SHEET),
    (
        "replay @",
        "it.case",
        "# 一个例子\ncluster 1\n$ etcdctl put a 1\n\n$ etcdctl get a\n",
    ),
];

const TIMED_SCRIPT: &str =
    "# 故事\n\nat 1000 etcdctl put 键 \"1 2\"\nat 1500 sim kill infra1\nat 2000 end\n";
const SESSION_SCRIPT: &str =
    "etcdscope 1 seed=1 members=3\n1.5s $ put 键 1\n\n2.5s sim kill infra1\nend 9s\n";
const SHELL_SCRIPT: &str = "\
# 脚本
for n in 1 2; do
  etcdctl put 键/$n \"$n x\"
done

etcdctl get --prefix 键
exit 3
";
const GO_PROGRAM: &str = "\
// 程序
package main

import \"fmt\"

func main() {
\tfmt.Printf(\"%q\\n\", `一 二`)
}
";
const LESSON: &str = "\
title en A lesson
title zh 一课

step
title en Write
title zh 写入
say en Write it.
say zh 写入它。
$ etcdctl put a 一
expect put a = 一
";
const SHEET: &str = "\
etcdscope sheet 1
sheet leader
name Ada 王
predicted leaderless-ms 100
measured leaderless-ms 1 2 3 4 5 6 7 8 9 10 11 12
hash 0123456789abcdef
explanation They wait.
| 等待。
";

fn encode_utf16(text: &str, bom: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    let text = format!("{bom}{text}");
    text.encode_utf16().flat_map(bytes).collect()
}

/// Returns named variants of `text` that must be read identically: with a BOM, other line endings,
/// UTF-16, color codes or trailing whitespace.
fn encoding_variants(text: &str) -> Vec<(&'static str, Vec<u8>)> {
    let windows = text.replace('\n', "\r\n");
    let wrap_lines = |before: &str, after: &str| -> String {
        let line = |text: &str| format!("{before}{text}{after}\n");
        text.lines().map(line).collect()
    };
    vec![
        ("a mark", format!("\u{feff}{text}").into_bytes()),
        ("Windows' ends", windows.clone().into_bytes()),
        ("old ends", text.replace('\n', "\r").into_bytes()),
        (
            "UTF-16",
            encode_utf16(&windows, "\u{feff}", u16::to_le_bytes),
        ),
        (
            "UTF-16, big",
            encode_utf16(text, "\u{feff}", u16::to_be_bytes),
        ),
        (
            "colours",
            wrap_lines("\u{1b}[32m", "\u{1b}[0m").into_bytes(),
        ),
        ("blanks", wrap_lines("", " \t").into_bytes()),
    ]
}

struct TempDir(PathBuf);

impl TempDir {
    fn new(name: &str) -> Self {
        let dir = format!("etcdscope-{name}-{}", std::process::id());
        let dir = env::temp_dir().join(dir);
        fs::create_dir_all(dir.join("files")).expect("the directory can be created");
        Self(dir)
    }

    /// Writes `bytes` to the file `name` and runs the CLI command `line` on it. Returns stdout,
    /// stderr and the exit code.
    fn run_cli_on_file(
        &self,
        line: &str,
        name: &str,
        bytes: &[u8],
    ) -> (String, String, Option<i32>) {
        let file = self.0.join(name);
        fs::write(&file, bytes).expect("the file is writable");
        let mut cli = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        cli.stdin(Stdio::null());
        for arg in line.split(' ') {
            match arg {
                "<" => drop(cli.stdin(fs::File::open(&file).expect("the file exists"))),
                "@" => drop(cli.arg(&file)),
                "FOLDER" => drop(cli.arg(self.0.join("files"))),
                arg => drop(cli.arg(arg)),
            }
        }
        let output = cli.output().expect("the CLI starts");
        let [out, err] = [output.stdout, output.stderr].map(|bytes| {
            let text = String::from_utf8(bytes).expect("the text is UTF-8");
            text.replace(file.to_str().expect("the text is UTF-8"), "FILE")
        });
        (out, err, output.status.code())
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        drop(fs::remove_dir_all(&self.0));
    }
}

#[test]
fn every_command_handles_common_encodings_and_line_endings() {
    let dir = TempDir::new("saved");
    let golden = "# 一个例子\ncluster 1\n$ etcdctl put a 1\nOK\n\n$ etcdctl get a\na\n1\n";
    for (line, name, text) in FILE_READING_COMMANDS {
        fs::write(dir.0.join("it.golden"), golden).expect("the file is writable");
        let clean = dir.run_cli_on_file(line, name, text.as_bytes());
        assert!(!clean.0.is_empty(), "{line}: {clean:?}");
        for (variant, bytes) in encoding_variants(text) {
            assert_eq!(
                dir.run_cli_on_file(line, name, &bytes),
                clean,
                "{line}: {variant}"
            );
        }
        let unmarked_utf16 = encode_utf16(text, "", u16::to_le_bytes);
        // The first is the Chinese word for "text" in GB18030.
        for bytes in [&b"# \xce\xc4\xb1\xbe\n"[..], &unmarked_utf16] {
            let (out, err, code) = dir.run_cli_on_file(line, name, bytes);
            let source = if line.ends_with('<') {
                "standard input"
            } else {
                "FILE"
            };
            let message = out + &err;
            assert!(
                message.contains(&format!("{source}: this is not text"))
                    && message.contains("encoding UTF-8"),
                "{line}: {message}"
            );
            assert_ne!(code, Some(0), "{line}");
        }
        let (out, err, _) = dir.run_cli_on_file(line, name, b"");
        let message = out + &err;
        assert!(message.contains("empty"), "{line}: {message}");
    }
}

#[test]
fn here_document_body_keeps_its_whitespace_and_escape_codes() {
    let dir = TempDir::new("here");
    let text = "cat <<EOF\r\n a \t\u{1b}[1m\r\n\r\nEOF\r\necho \u{1b}[1mb\u{1b}[0m\r\n";
    let (out, ..) = dir.run_cli_on_file("repl <", "lines.sh", text.as_bytes());
    assert_eq!(out, " a \t\u{1b}[1m\n\nb\n");
}
