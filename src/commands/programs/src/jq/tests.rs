//! Tests that error messages match Debian's jq 1.6, and that every filter terminates.

use units::Files;

use crate::run_with_input;

fn run_jq(filter: &str) -> (i32, String) {
    let args = ["jq", "-n", filter].map(|word| word.as_bytes().to_vec());
    let outcome = run_with_input(&mut Files::default(), &args, &[], b"");
    (
        outcome.status,
        String::from_utf8_lossy(&outcome.err).into_owned(),
    )
}

/// Test cases as (filter, expected exit status, expected standard error).
const ERROR_CASES: &[(&str, i32, &str)] = &[
    (
        "1|f",
        3,
        "jq: error: f/0 is not defined at <top-level>, line 1:\n\
             1|f  \njq: 1 compile error\n",
    ),
    (
        "1 +",
        3,
        "jq: error: syntax error, unexpected $end (Unix shell quoting issues?) \
             at <top-level>, line 1:\n1 +  \n\
             jq: 1 compile error\n",
    ),
    (
        "[1]|.a",
        5,
        "jq: error (at <unknown>): Cannot index array with string \"a\"\n",
    ),
    (
        "{a:1}|.[0]",
        5,
        "jq: error (at <unknown>): Cannot index object with number\n",
    ),
    (
        "1|.[]",
        5,
        "jq: error (at <unknown>): Cannot iterate over number (1)\n",
    ),
    (
        "true|length",
        5,
        "jq: error (at <unknown>): boolean (true) has no length\n",
    ),
    (
        "[1,2]-1",
        5,
        "jq: error (at <unknown>): array ([1,2]) and number (1) cannot be subtracted\n",
    ),
    ("1%0 as $x|1", 0, ""),
    (
        "1/0",
        3,
        "jq: error: Division by zero? at <top-level>, line 1:\n\
             1/0\njq: 1 compile error\n",
    ),
    (
        "path(1)",
        5,
        "jq: error (at <unknown>): Invalid path expression with result 1\n",
    ),
    (
        "[1]|.[0]=1|path(1|.a)",
        5,
        "jq: error (at <unknown>): Invalid path expression near attempt to access \
             element \"a\" of 1\n",
    ),
    (
        "{a:1}|error",
        5,
        "jq: error (at <unknown>) (not a string): {\"a\":1}\n",
    ),
    ("error(\"x\")", 5, "jq: error (at <unknown>): x\n"),
    (
        "try error(\"x\") catch error(.+\"y\")",
        5,
        "jq: error (at <unknown>): xy\n",
    ),
    (
        "\"x\"|todate",
        5,
        "jq: error (at <unknown>): strftime/1 requires parsed datetime inputs\n",
    ),
    (
        "\"x\"|fromdate",
        5,
        "jq: error (at <unknown>): date \"x\" does not match format \"%Y-%m-%dT%H:%M:%SZ\"\n",
    ),
    (
        "[[1]]|@csv",
        5,
        "jq: error (at <unknown>): array ([1]) is not valid in a csv row\n",
    ),
    (
        "{a:1}|@sh",
        5,
        "jq: error (at <unknown>): object ({\"a\":1}) can not be escaped for shell\n",
    ),
    (
        "\"a\"|@base64d",
        5,
        "jq: error (at <unknown>): string (\"a\") trailing base64 byte found\n",
    ),
    (
        "1|@foo",
        5,
        "jq: error (at <unknown>): foo is not a valid format\n",
    ),
    (
        "break $x",
        3,
        "jq: error: $*label-x is not defined at <top-level>, line 1:\n\
             break $x\njq: 1 compile error\n",
    ),
    (
        "1<2<3",
        3,
        "jq: error: syntax error, unexpected '<' (Unix shell quoting issues?) at \
             <top-level>, line 1:\n1<2<3   \n\
             jq: 1 compile error\n",
    ),
    (
        "\"a\"|test(\"(\")",
        5,
        "jq: error (at <unknown>): Regex failure: end pattern with unmatched parenthesis\n",
    ),
    (
        "\"a\"|test(\"a\";\"q\")",
        5,
        "jq: error (at <unknown>): q is not a valid modifier string\n",
    ),
    (
        "1|join(\",\")",
        5,
        "jq: error (at <unknown>): Cannot iterate over number (1)\n",
    ),
    (
        "[{\"key\":null}]|from_entries",
        5,
        "jq: error (at <unknown>): Cannot use null (null) as object key\n",
    ),
    (
        "[]|flatten(-1)",
        5,
        "jq: error (at <unknown>): flatten depth must not be negative\n",
    ),
    (
        "\"a\"*{}",
        5,
        "jq: error (at <unknown>): string (\"a\") and object ({}) cannot be multiplied\n",
    ),
    (
        "\"abc\"|fromjson",
        5,
        "jq: error (at <unknown>): Invalid numeric literal at EOF at line 1, column \
             3 (while parsing 'abc')\n",
    ),
    (
        "\"1 2\"|fromjson",
        5,
        "jq: error (at <unknown>): Unexpected extra JSON values (while parsing \
             '1 2')\n",
    ),
    ("input", 5, "jq: error (at <stdin>:0): break\n"),
    (
        "[1]|has(\"a\")",
        5,
        "jq: error (at <unknown>): Cannot check whether array has a string key\n",
    ),
    (
        "\"a\"|contains(1)",
        5,
        "jq: error (at <unknown>): string (\"a\") and number (1) cannot have their \
             containment checked\n",
    ),
    ("\"bye\"|halt_error(3)", 3, "bye"),
];

#[test]
fn error_messages_and_statuses_match_jq() {
    for (filter, status, text) in ERROR_CASES {
        assert_eq!(run_jq(filter), (*status, (*text).to_owned()), "{filter}");
    }
}

/// Without resource limits, each of these filters would run forever or use excessive memory or
/// stack.
#[test]
fn runaway_filters_stop_at_a_resource_limit() {
    for (filter, message) in [
        (
            "def f: f; f",
            "execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps",
        ),
        (
            "def f: [f]; f",
            "execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps",
        ),
        (
            "def f(g): f(g + 1); f(1)",
            "execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps",
        ),
        (
            "last(range(1e12))",
            "execution limit exceeded (possible infinite loop): the limit is 2,000,000 steps",
        ),
        (
            "def f: . + . | f; \"aaaaaaaaaaaaaaaa\" | f",
            "string is too long: the limit is 32 MiB",
        ),
        ("\"a\" * 1e9", "string is too long: the limit is 32 MiB"),
        (
            "reduce range(300) as $i (0; [.])",
            "value is nested too deeply: the limit is 256 levels",
        ),
        (
            ".[1e9] = 1",
            "Array index too large: the limit is 1,000,000 elements",
        ),
        (
            "\"a\" * 200000 | gsub(\"a\"; \"b\")",
            "regular expression has too many matches: the limit is 100,000",
        ),
    ] {
        let text = format!("jq: error (at <unknown>): {message}\n");
        assert_eq!(run_jq(filter), (5, text), "{filter}");
    }
}
