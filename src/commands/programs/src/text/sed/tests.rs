//! Tests that script errors match GNU sed 4.9, and that every script terminates.

use units::Files;

use crate::run_with_input;

fn sed_stderr(script: &str) -> String {
    let args = ["sed", script].map(|arg| arg.as_bytes().to_vec());
    let outcome = run_with_input(&mut Files::default(), &args, &[], b"a b\n");
    String::from_utf8_lossy(&outcome.err).into_owned()
}

#[test]
fn script_errors_match_gnu_sed() {
    for (script, text) in [
        ("k", "sed: -e expression #1, char 1: unknown command: `k'\n"),
        (
            "s/a/b",
            "sed: -e expression #1, char 5: unterminated `s' command\n",
        ),
        (
            "s/a/b/x",
            "sed: -e expression #1, char 7: unknown option to `s'\n",
        ),
        (
            "s/(/b/;s/\\(/x/",
            "sed: -e expression #1, char 14: Unmatched ( or \\(\n",
        ),
        ("2,p", "sed: -e expression #1, char 3: unexpected `,'\n"),
        ("{p", "sed: -e expression #1, char 0: unmatched `{'\n"),
        ("p}", "sed: -e expression #1, char 2: unexpected `}'\n"),
        ("b x", "sed: can't find label for jump to `x'\n"),
        (
            "s/a/\\1/",
            "sed: -e expression #1, char 7: invalid reference \\1 on `s' command's RHS\n",
        ),
        (
            "y/ab/c/",
            "sed: -e expression #1, char 7: strings for `y' command are different lengths\n",
        ),
        (
            "0p",
            "sed: -e expression #1, char 2: invalid usage of line address 0\n",
        ),
        (
            "dp",
            "sed: -e expression #1, char 2: extra characters after command\n",
        ),
        (
            "a",
            "sed: -e expression #1, char 1: expected \\ after `a', `c' or `i'\n",
        ),
        (":", "sed: -e expression #1, char 1: \":\" lacks a label\n"),
        (
            "/a",
            "sed: -e expression #1, char 2: unterminated address regex\n",
        ),
        (
            "s/a/b/0",
            "sed: -e expression #1, char 7: number option to `s' command may not be zero\n",
        ),
        (
            "r",
            "sed: -e expression #1, char 1: missing filename in r/R/w/W commands\n",
        ),
    ] {
        assert_eq!(sed_stderr(script), text, "{script}");
    }
}

#[test]
fn infinite_loops_stop_at_the_execution_limit() {
    for script in [":a;ba", ":a;s/$/aaaaaaaaaaaaaaaa/;ba", ":a;G;h;ba"] {
        assert_eq!(
            sed_stderr(script),
            "sed: execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps or 32 MiB per line\n",
            "{script}"
        );
    }
}
