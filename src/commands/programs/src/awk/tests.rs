//! Tests that awk's error messages match gawk 5.2, and that runaway programs are stopped.

use units::Files;

use crate::run_with_input;

fn status_and_stderr(program: &str) -> (i32, String) {
    let argv = ["awk", program].map(|arg| arg.as_bytes().to_vec());
    let outcome = run_with_input(&mut Files::default(), &argv, &[], b"a b\n");
    (
        outcome.status,
        String::from_utf8_lossy(&outcome.err).into_owned(),
    )
}

/// Invalid programs, each with its expected exit status and standard error.
const ERROR_CASES: &[(&str, i32, &str)] = &[
    (
        "BEGIN{print 1+}",
        1,
        "awk: cmd. line:1: BEGIN{print 1+}\n\
             awk: cmd. line:1:               ^ syntax error\n",
    ),
    (
        "BEGIN{x=0; print 1/x}",
        2,
        "awk: cmd. line:1: fatal: division by zero attempted\n",
    ),
    (
        "BEGIN{f(1)}",
        2,
        "awk: cmd. line:1: fatal: function `f' not defined\n",
    ),
    (
        "BEGIN{printf \"%s %s\", 1}",
        2,
        "awk: cmd. line:1: fatal: not enough arguments to satisfy format string\n\t`%s \
             %s'\n\t    ^ ran out for this one\n",
    ),
    (
        "{",
        1,
        "awk: cmd. line:1: {\nawk: cmd. line:1:  ^ unexpected newline or end of \
             string\n",
    ),
    (
        "}",
        1,
        "awk: cmd. line:1: }\nawk: cmd. line:1: ^ syntax error\n",
    ),
    (
        "BEGIN{x[1]=1; x=2}",
        2,
        "awk: cmd. line:1: fatal: attempt to use array `x' in a scalar context\n",
    ),
    (
        "BEGIN{next}",
        1,
        "awk: cmd. line:1: error: `next' used in BEGIN action\n",
    ),
    (
        "BEGIN{print $-1}",
        2,
        "awk: cmd. line:1: fatal: attempt to access field -1\n",
    ),
    (
        "BEGIN{print \"a\" ~ \"(\"}",
        2,
        "awk: cmd. line:1: fatal: invalid regexp: Unmatched ( or \\(: /(/\n",
    ),
    (
        "BEGIN{substr(\"a\")}",
        1,
        "awk: cmd. line:1: BEGIN{substr(\"a\")}\n\
             awk: cmd. line:1:                 ^ 1 is invalid as number of arguments \
             for substr\n",
    ),
];

#[test]
fn error_messages_match_gawk() {
    for (program, status, text) in ERROR_CASES {
        assert_eq!(
            status_and_stderr(program),
            (*status, (*text).to_owned()),
            "{program}"
        );
    }
}

/// Without limits, each of these programs would run forever or exhaust memory.
#[test]
fn runaway_programs_stop_with_a_fatal_error() {
    for (program, why) in [
        (
            "BEGIN { while (1) x++ }",
            "execution limit exceeded (possible infinite loop): the limit is 5,000,000 steps",
        ),
        (
            "BEGIN { x = \"a\"; while (1) x = x x }",
            "string is too long (the limit is 32 MiB)",
        ),
        (
            "function f(n) { return f(n + 1) } BEGIN { f(1) }",
            "function calls are nested too deeply (the limit is 10,000)",
        ),
    ] {
        let text = format!("awk: cmd. line:1: fatal: {why}\n");
        assert_eq!(status_and_stderr(program), (2, text), "{program}");
    }
}

/// Sorting relies on a total order, which must hold even for NaN and for a mix of strings and
/// numbers.
#[test]
fn sorting_handles_mixed_numbers_strings_and_nan() {
    let fill = "for (i = 0; i < 90; i++) a[i] = i % 3 ? (i % 3 > 1 ? i : \"x\" i) : \"+nan\" + 0";
    for order in ["@val_type_asc", "@val_num_desc", "@ind_str_asc"] {
        let iterate = format!("PROCINFO[\"sorted_in\"] = \"{order}\"; for (k in a) n++");
        let program = format!("BEGIN {{ {fill}; {iterate}; if (n + asort(a) != 180) exit 1 }}");
        assert_eq!(status_and_stderr(&program), (0, String::new()), "{order}");
    }
}
