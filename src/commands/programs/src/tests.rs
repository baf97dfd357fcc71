//! Tests that the utilities' output matches GNU coreutils 9.1 exactly.

use super::*;

fn to_byte_args(args: &[&str]) -> Vec<Vec<u8>> {
    args.iter().map(|arg| arg.as_bytes().to_vec()).collect()
}

fn capture_output(files: &mut Files, args: &[&str]) -> (i32, String, String) {
    let environment = [
        ("A".to_owned(), "1".to_owned()),
        ("B".to_owned(), "2".to_owned()),
    ];
    let outcome = run(files, &to_byte_args(args), &environment);
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (outcome.status, text(&outcome.out), text(&outcome.err))
}

/// Returns a file system with the files `f`, `g` and `d/x`.
fn sample_files() -> Files {
    let mut files = Files::default();
    files.create_dir(b"d").expect("the path is free");
    for (path, text) in [("f", "hi\n"), ("g", "ho\n"), ("d/x", "x\n")] {
        files
            .write(path.as_bytes(), text)
            .expect("the file system has space");
    }
    files
}

type TestCase = (&'static [&'static str], i32, &'static str, &'static str);

fn assert_commands_give_expected_output(table: &[TestCase]) {
    for (args, status, out, err) in table {
        let actual = capture_output(&mut sample_files(), args);
        let expected = (*status, (*out).to_owned(), (*err).to_owned());
        assert_eq!(actual, expected, "{args:?}");
    }
}

#[test]
fn basic_programs_return_expected_output_and_status() {
    assert_commands_give_expected_output(&[
        (&["true"], 0, "", ""),
        (&["false", "x"], 1, "", ""),
        (&["echo", "a", "b"], 0, "a b\n", ""),
        (&["echo", "-n", "a"], 0, "a", ""),
        (
            &["echo", "-e", "a\\tb\\n\\x41\\0101\\q"],
            0,
            "a\tb\nAA\\q\n",
            "",
        ),
        (&["echo", "-x", "a"], 0, "-x a\n", ""),
        (&["printenv", "A", "C"], 1, "1\n", ""),
        (&["printenv"], 0, "A=1\nB=2\n", ""),
        (&["sh", "-c", "exit 7"], 7, "", ""),
        (&["sh", "-c", "exit 300"], 44, "", ""),
        (&["sh", "-c", "exit"], 0, "", ""),
        (
            &["sh", "-c", "exit x"],
            2,
            "",
            "sh: 1: exit: Illegal number: x\n",
        ),
        (&["sh", "-c"], 2, "", "sh: 0: -c requires an argument\n"),
        (
            &["sh", "-c", "ls"],
            2,
            "",
            "sh: only 'exit NUMBER' is supported\n",
        ),
    ]);
    for (arg, text) in [
        (
            "nosuch",
            "exec: \"nosuch\": executable file not found in $PATH",
        ),
        ("a/b", "fork/exec a/b: no such file or directory"),
        ("", "fork/exec : no such file or directory"),
    ] {
        let outcome = run(&mut Files::default(), &to_byte_args(&[arg]), &[]);
        assert_eq!((outcome.status, outcome.end), (1, Err(text.to_owned())));
    }
    let outcome = run(&mut Files::default(), &to_byte_args(&["false"]), &[]);
    assert_eq!(outcome.end, Err("exit status 1".to_owned()));
    for (size, end) in [
        (131_069, Ok(())),
        (
            131_070,
            Err("fork/exec /usr/bin/true: argument list too long".to_owned()),
        ),
    ] {
        let environment = [("V".to_owned(), "x".repeat(size))];
        let outcome = run(
            &mut Files::default(),
            &to_byte_args(&["true"]),
            &environment,
        );
        assert_eq!(outcome.end, end, "{size} bytes");
    }
}

#[test]
fn cat_and_ls_match_gnu_output() {
    assert_commands_give_expected_output(&[
        (
            &["cat", "f", "nope", "g"],
            1,
            "hi\nho\n",
            "cat: nope: No such file or directory\n",
        ),
        (&["cat", "d"], 1, "", "cat: d: Is a directory\n"),
        (&["cat", "f/x"], 1, "", "cat: f/x: Not a directory\n"),
        (
            &["cat", "-z"],
            1,
            "",
            "cat: invalid option -- 'z'\nTry 'cat --help' for more information.\n",
        ),
        (&["ls"], 0, "d\nf\ng\n", ""),
        (&["ls", "-a"], 0, ".\n..\nd\nf\ng\n", ""),
        (&["ls", "f", "d", "g"], 0, "f\ng\n\nd:\nx\n", ""),
        (&["ls", "d/"], 0, "x\n", ""),
        (&["ls", "-d", "d"], 0, "d\n", ""),
        (&["ls", "-R"], 0, ".:\nd\nf\ng\n\n./d:\nx\n", ""),
        (
            &["ls", "d", "nope", "f"],
            2,
            "f\n\nd:\nx\n",
            "ls: cannot access 'nope': No such file or directory\n",
        ),
        (
            &["ls", "f/"],
            2,
            "",
            "ls: cannot access 'f/': Not a directory\n",
        ),
        (
            &["ls", "it's"],
            2,
            "",
            "ls: cannot access \"it's\": No such file or directory\n",
        ),
    ]);
}

#[test]
fn truncate_and_dd_resize_and_patch_files() {
    let mut files = sample_files();
    let size = |files: &Files| files.read(b"f").expect("the file exists").len();
    for (args, expected) in [
        (&["truncate", "-s", "10", "f"][..], 10),
        (&["truncate", "-s1K", "f"], 1_024),
        (&["truncate", "--size=-24", "f"], 1_000),
        (&["truncate", "--size", "+1", "f"], 1_001),
        (&["dd", "if=g", "of=f", "status=none"], 3),
        (
            &[
                "dd",
                "if=/dev/zero",
                "of=f",
                "bs=4",
                "count=2",
                "status=none",
            ],
            8,
        ),
        (
            &[
                "dd",
                "if=g",
                "of=f",
                "bs=1",
                "seek=2",
                "conv=notrunc",
                "status=none",
            ],
            8,
        ),
    ] {
        assert_eq!(
            capture_output(&mut files, args),
            (0, String::new(), String::new()),
            "{args:?}"
        );
        assert_eq!(size(&files), expected, "{args:?}");
    }
    assert_eq!(
        files.read(b"f").expect("the file exists").as_ref(),
        b"\0\0ho\n\0\0\0"
    );
}

#[test]
fn truncate_and_dd_report_invalid_arguments() {
    let mut files = sample_files();
    let try_help = "Try 'truncate --help' for more information.\n";
    let (_, _, text) = capture_output(&mut files, &["truncate", "f"]);
    let expected = "truncate: you must specify either ‘--size’ or ‘--reference’\n";
    assert_eq!(text, format!("{expected}{try_help}"));
    assert_commands_give_expected_output(&[
        (
            &["truncate", "-s", "x", "f"],
            1,
            "",
            "truncate: Invalid number: ‘x’\n",
        ),
        (
            &["truncate", "-s", "5", "nod/f"],
            1,
            "",
            "truncate: cannot open 'nod/f' for writing: No such file or directory\n",
        ),
        (&["truncate", "-c", "-s", "5", "zz"], 0, "", ""),
        (
            &["dd", "if=nope"],
            1,
            "",
            "dd: failed to open 'nope': No such file or directory\n",
        ),
        (&["dd", "bs=0"], 1, "", "dd: invalid number: ‘0’\n"),
        (
            &["dd", "bogus"],
            1,
            "",
            "dd: unrecognized operand ‘bogus’\nTry 'dd --help' for more information.\n",
        ),
    ]);
}

#[test]
fn text_processing_programs_produce_expected_output() {
    assert_commands_give_expected_output(&[
        (&["cut", "-c", "2-", "f", "g"], 0, "i\no\n", ""),
        (&["sed", "s/h/H/;s/$/!/", "f"], 0, "Hi!\n", ""),
        (&["sed", "-n", "$p", "f", "g"], 0, "ho\n", ""),
        (
            &["awk", "{print NR, $1, NF}", "f", "g"],
            0,
            "1 hi 1\n2 ho 1\n",
            "",
        ),
        (&["awk", "BEGIN {print 7/2, 1e3}"], 0, "3.5 1000\n", ""),
        (
            &["awk", "{", "f"],
            1,
            "",
            "awk: cmd. line:1: {\nawk: cmd. line:1:  ^ unexpected newline or end of string\n",
        ),
        (&["base64", "f"], 0, "aGkK\n", ""),
        (&["seq", "-s", " ", "3"], 0, "1 2 3\n", ""),
        (&["printf", "%03d|%s\\n", "7", "a"], 0, "007|a\n", ""),
        (
            &["printf", "%d\\n", "x"],
            1,
            "0\n",
            "printf: x: invalid number\n",
        ),
        (&["jq", "-n", "[1, 2.50] | add"], 0, "3.5\n", ""),
        (
            &["jq", ".", "f"],
            4,
            "",
            "parse error: Invalid numeric literal at line 2, column 0\n",
        ),
    ]);
}

/// An endless awk loop is stopped, and random scripts do not make any interpreter panic.
#[test]
fn endless_or_random_scripts_do_not_hang_or_panic() {
    let actual = capture_output(&mut sample_files(), &["awk", "BEGIN {while (1) x++}"]);
    assert_eq!(
        actual.2,
        "awk: cmd. line:1: fatal: execution limit exceeded (possible infinite loop): the limit is 5,000,000 steps\n"
    );
    let tokens = [
        "{", "}", "(", ")", "[", "]", "$", "/", "\"", "'", "\\", "a", "1", ".", "|", ",", ";", "=",
        "!", "~", "s", "p", "print", "if", "for", "in", "-", "+", "@base64", " as $x", "é", "\n",
        " ",
    ];
    let mut rng = Rng::new(1);
    for _ in 0..5_000 {
        let count = rng.below(10);
        let pick = |_| tokens[rng.below(tokens.len() as u64) as usize];
        let text: String = (0..count).map(pick).collect();
        for program in ["awk", "jq", "sed", "printf", "tr"] {
            capture_output(&mut sample_files(), &[program, &text, "f"]);
        }
    }
}

#[test]
fn random_arguments_do_not_panic_any_program() {
    // The leading space makes the first entry an empty argument.
    let texts = " - -- . .. / // f g d d/ d/x nope no/pe /dev/null /dev/urandom * [ ] ( ) ! : \
                 = + {} ; é\u{1f600} \\ \\c a\\(b*\\) 0 1 -1 7 99 18446744073709551616 \
                 -9223372036854775808 1.5 1e99 2K +1M % %s %*d %.99999f %(%c)T %5 u+x 755 \
                 -rwx a,b 1,2 2- -exec -name -o -size -mtime -delete -printf -newermt \
                 2024-02-30 @99999999999999 --a --help -f if=f of=g bs=99999999999 count=1 \
                 skip=5";
    let texts: Vec<&str> = texts.split(' ').chain(["next week", "1 day ago"]).collect();
    let programs: Vec<&str> = program_names().collect();
    let mut rng = Rng::new(7);
    let mut pick = |bound: usize| rng.below(bound as u64) as usize;
    for _ in 0..20_000 {
        let mut args = vec![programs[pick(programs.len())].to_owned()];
        for _ in 0..pick(6) {
            args.push(match pick(3) {
                0 => format!("-{}", char::from(b'0' + pick(75) as u8)),
                1 => format!(
                    "-{}{}",
                    char::from(b'A' + pick(58) as u8),
                    texts[pick(texts.len())]
                ),
                _ => texts[pick(texts.len())].to_owned(),
            });
        }
        let args: Vec<Vec<u8>> = args.into_iter().map(String::into_bytes).collect();
        let mut files = sample_files();
        let input = texts[pick(texts.len())].repeat(pick(3));
        run_with_input(&mut files, &args, &[], input.as_bytes());
    }
}

/// The table is sorted by name, every program has an English and a Chinese description, and
/// `--help` prints the usage.
#[test]
fn program_table_is_sorted_and_has_descriptions() {
    let all: Vec<&str> = program_names().collect();
    assert!(all.is_sorted(), "{all:?}");
    for name in all {
        for chinese in [false, true] {
            let text = short_description(name, chinese);
            assert_eq!(text.is_ascii(), !chinese, "{name}: {text}");
            assert!((3..50).contains(&text.len()), "{name}: {text}");
        }
    }
    assert_eq!(short_description("nosuch", true), "");
    assert_commands_give_expected_output(&[(
        &["wc", "--help"],
        0,
        "Usage: wc [-Lclmw] [FILE]...\ncounts lines, words and bytes.\n",
        "",
    )]);
}

/// Permission errors match Debian's. The file `r` is unreadable and `w` is read-only. The directory
/// `d` is read-only and `l` is unreadable.
#[test]
fn file_permissions_are_enforced() {
    for (line, status, err) in [
        ("cat r", 1, "cat: r: Permission denied"),
        (
            "cp r n",
            1,
            "cp: cannot open 'r' for reading: Permission denied",
        ),
        (
            "mv d/x n",
            1,
            "mv: cannot move 'd/x' to 'n': Permission denied",
        ),
        ("rm -f d/x", 1, "rm: cannot remove 'd/x': Permission denied"),
        ("rm -rf d", 1, "rm: cannot remove 'd/x': Permission denied"),
        (
            "cp w d/g",
            1,
            "cp: cannot create regular file 'd/g': Permission denied",
        ),
        (
            "touch d/g",
            1,
            "touch: cannot touch 'd/g': Permission denied",
        ),
        (
            "mkdir -p d/y/z",
            1,
            "mkdir: cannot create directory ‘d/y’: Permission denied",
        ),
        (
            "ls l",
            2,
            "ls: cannot open directory 'l': Permission denied",
        ),
        ("grep x r", 2, "grep: r: Permission denied"),
        (
            "mktemp d/XXX",
            1,
            "mktemp: failed to create file via template ‘d/XXX’: Permission denied",
        ),
        (
            "find d -name x -delete",
            1,
            "find: cannot delete ‘d/x’: Permission denied",
        ),
        ("cp -f g w", 0, ""),
        ("touch w", 0, ""),
        ("mv d e", 0, ""),
    ] {
        let mut files = sample_files();
        for (path, mode) in [("r", 0), ("w", 0o444), ("d", 0o555), ("l", 0o311)] {
            if path == "l" {
                files.create_dir(b"l").expect("the path is free");
            } else if path != "d" {
                files
                    .write(path.as_bytes(), "x\n")
                    .expect("the file system has space");
            }
            let set = files.set_mode(path.as_bytes(), mode);
            set.expect("the file exists");
        }
        let args: Vec<&str> = line.split(' ').collect();
        let (actual_status, _, text) = capture_output(&mut files, &args);
        assert_eq!((actual_status, text.trim_end()), (status, err), "{line}");
    }
}

/// `find -exec` cannot run external commands such as `etcdctl` itself, so it returns them, in
/// order, for the shell to run.
#[test]
fn find_defers_external_commands_to_the_shell() {
    let find = |line: &str| {
        let mut files = sample_files();
        let args: Vec<&str> = line.split(' ').collect();
        let outcome = run(&mut files, &to_byte_args(&args), &[]);
        let commands = outcome.commands.iter().map(|command| {
            let args = String::from_utf8_lossy(&command.words.join(&b' ')).into_owned();
            format!(
                "{}{}:{args}",
                if command.counts { "+" } else { "" },
                command.at
            )
        });
        let out = String::from_utf8_lossy(&outcome.out).into_owned();
        let deleted = !files.exists(b"f");
        (out, commands.collect::<Vec<_>>().join(" "), deleted)
    };
    for (line, out, commands, deleted) in [
        // Programs in this crate run immediately, so later actions can depend on their exit status.
        (
            "find . -type f -exec grep -q i {} ; -print",
            "./f\n",
            "",
            false,
        ),
        ("find f -exec rm {} ;", "", "", true),
        (
            "find f -exec etcdctl put k {} ; -print",
            "",
            "0:etcdctl put k f 0:printf %s f\n",
            false,
        ),
        ("find f -print -exec sh x {} +", "f\n", "+2:sh x f", false),
        // A file must not be deleted before an earlier, deferred command has run.
        (
            "find f -exec sh x {} ; -delete",
            "",
            "0:sh x f 0:rm -d f",
            false,
        ),
        (
            "find f -exec sh x {} ; -exec rm {} ;",
            "",
            "0:sh x f 0:rm f",
            false,
        ),
    ] {
        let expected = (out.to_owned(), commands.to_owned(), deleted);
        assert_eq!(find(line), expected, "{line}");
    }
}
