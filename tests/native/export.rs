//! Tests that a session exported as a shell script or Go program reproduces the session's store.
//! `scripts/check-exports` checks the same against real etcd.

use export::{Page, PageLanguage, Strings};
use goprogram::format_source;
use proof::{harness::visits::check, validator};
use session::{Input, Session, view::ExportError};
use sim::Config;
use units::Micros;

use crate::tier::by_tier;

const SCRIPT_HEADER: &str = "etcdscope 1 shell=bash\n";

/// The number of random sessions to export.
const SEEDS: u64 = 12;

fn session_from_inputs(text: &str) -> Session {
    Session::from_script(&format!("{SCRIPT_HEADER}{text}")).expect("the script is valid")
}

/// Returns the store's revision and one line per key. Lease IDs are normalized, so that stores from
/// different runs can be compared.
fn describe_store(session: &Session) -> Vec<String> {
    let states = session.world().nodes().map(|node| node.state());
    let state = states.max_by_key(|state| state.consistent_index());
    let store = &state.expect("there is a member").store;
    let mut pairs: Vec<_> = store.pairs(b"\0", b"\0").collect();
    pairs.sort_by_key(|pair| pair.create_revision);
    let mut leases: Vec<i64> = Vec::new();
    let mut lines = vec![format!("revision {}", store.revision())];
    for pair in &pairs {
        if pair.lease != 0 && !leases.contains(&pair.lease) {
            leases.push(pair.lease);
        }
    }
    for pair in pairs {
        let lease = leases.iter().position(|lease| *lease == pair.lease);
        let mask_lease_ids = |text: &[u8]| {
            let text = String::from_utf8_lossy(text).into_owned();
            leases.iter().fold(text, |text, number| {
                text.replace(&format!("{number:x}"), "LEASE")
            })
        };
        lines.push(format!(
            "{} {} {} {} {} {lease:?}",
            mask_lease_ids(&pair.key),
            mask_lease_ids(&pair.value),
            pair.create_revision,
            pair.mod_revision,
            pair.version
        ));
    }
    lines
}

/// Writes `text` to `path`, runs the command `command` against a new single-member cluster, and
/// returns a description of the resulting store.
fn run_file_and_describe_store(path: &str, text: &str, command: &str) -> Vec<String> {
    let mut session = Session::with_ready_cluster(Config::single());
    let (exit, stderr) = run_file(&mut session, path, text, command);
    assert!(exit == 0 || command.starts_with("bash"), "{stderr}\n{text}");
    describe_store(&session)
}

/// Writes `text` to `path`, and returns the exit code and standard error of `command`.
fn run_file(session: &mut Session, path: &str, text: &str, command: &str) -> (i32, String) {
    let (path, bytes) = (path.to_owned(), text.as_bytes().to_vec().into());
    session
        .apply_input(Input::File { path, bytes })
        .expect("the file fits");
    let ticket = session
        .exec("shell 1", command, None)
        .expect("the command starts");
    for _ in 0..60_000 {
        let report = session.exec_poll(&ticket);
        if let Some(exit) = report.exit {
            return (exit, String::from_utf8_lossy(&report.stderr).into_owned());
        }
        session.advance(Micros::from_ms(10));
    }
    panic!("it does not end:\n{text}");
}

/// Asserts that the exported shell script and Go program both reproduce the session's store, and
/// that the program is formatted as gofmt would.
fn assert_exports_reproduce_store(name: &str, session: &Session) {
    let expected = describe_store(session);
    let script =
        export::script(session, &Strings::ENGLISH).expect("the session is short enough to export");
    assert_eq!(
        run_file_and_describe_store("visit.sh", &script, "bash visit.sh"),
        expected,
        "{name}\n{script}"
    );
    let program = export::export_go_program(session, &Strings::ENGLISH)
        .expect("the session is short enough to export");
    assert_eq!(
        run_file_and_describe_store("main.go", &program, "go run main.go"),
        expected,
        "{name}\n{program}"
    );
    assert_eq!(format_source(&program), Some(program), "gofmt: {name}");
}

#[test]
fn exported_lessons_reproduce_the_store() {
    for name in [
        "article",
        "leases",
        "lock",
        "core-transactions",
        "partition",
        "queue",
    ] {
        let path = format!(
            "{}/src/app/lesson/src/course/{name}.story",
            env!("CARGO_MANIFEST_DIR")
        );
        let text = std::fs::read_to_string(path).expect("the lesson file exists");
        let lesson = lesson::parse(name, &text).expect("the lesson parses");
        assert_exports_reproduce_store(
            name,
            &validator::check_main_solution(&lesson).expect("the reference solution passes"),
        );
    }
}

#[test]
fn exported_random_sessions_reproduce_the_store() {
    for seed in 0..by_tier(SEEDS / 3, SEEDS) {
        let generated = check(seed, None).expect("the random session passes its checks");
        let session = Session::from_script(&generated.text).expect("the script replays");
        assert_exports_reproduce_store(&format!("seed {seed}"), &session);
    }
}

#[test]
fn export_of_read_only_go_client_calls_leaves_the_store_unchanged() {
    let session = session_from_inputs(
        "+6000 $ cli.Get(ctx, \"a\")\n+100 $ # grant(cli, 5) fmt.Sprintf(\nend +1000\n",
    );
    assert_exports_reproduce_store("a read", &session);
}

/// Commands are exported as typed, and are only rewritten or skipped where real etcd would behave
/// differently.
#[test]
fn exported_script_preserves_the_typed_commands() {
    let session = session_from_inputs(
        "+6000 $ put a 1; get a | head -n 1\n+100 $ L=$(lease grant 60 | cut -d' ' -f2)\n\
         +100 $ put b 'x y' --lease=$L\n+10 open two\n+10 \"two\" $ watch a\n\
         +100 sim kill infra1\n+100 \"shell 1\" $ put c 1\n+9000 $ put c 2 \
         --endpoints=127.0.0.1:22379\n+100 \"two\" ^C\nend +1000\n",
    );
    let script =
        export::script(&session, &Strings::ENGLISH).expect("the session is short enough to export");
    let (_, typed) = script.split_once("\n\n").expect("the script has a header");
    assert_eq!(
        typed,
        "etcdctl put a 1; etcdctl get a | head -n 1\n\
         L=$(etcdctl lease grant 60 | cut -d' ' -f2)\nlease_1=$L\n\
         etcdctl put b 'x y' --lease=$L\n\n# two\netcdctl watch a &\nheld_1=$!\nsleep 1\n\
         # infra1 killed\n\n# shell 1\n\
         # skipped because it wrote nothing or only applies to the simulated cluster:\n\
         #   put c 1\n\
         etcdctl put c 2\n\
         kill \"$held_1\"; wait \"$held_1\" 2>/dev/null\n"
    );
}

#[test]
fn exports_refuse_a_cluster_that_is_not_empty() {
    let session = session_from_inputs("+6000 $ put a 1\nend +100\n");
    let script = export::script(&session, &Strings::ENGLISH);
    let program = export::export_go_program(&session, &Strings::ENGLISH);
    for (path, text, command) in [
        ("replay.sh", script, "bash replay.sh"),
        ("main.go", program, "go run main.go"),
    ] {
        let text = text.expect("the session is short enough to export");
        let mut target = Session::with_ready_cluster(Config::single());
        let command = format!("etcdctl put mine 1 && {command}");
        let (exit, stderr) = run_file(&mut target, path, &text, &command);
        assert!(stderr.contains("Nothing was changed"), "{stderr}");
        assert_eq!(exit, 1);
        assert_eq!(describe_store(&target), ["revision 2", "mine 1 2 2 1 None"]);
    }
}

#[test]
fn exported_script_ignores_the_users_etcdctl_variables() {
    let session = session_from_inputs("+6000 $ put a 1\nend +100\n");
    let script = export::script(&session, &Strings::ENGLISH).expect("the session is short");
    let command = "ETCDCTL_ENDPOINTS=example.com:2379 ETCDCTL_WRITE_OUT=json bash replay.sh";
    assert_eq!(
        run_file_and_describe_store("replay.sh", &script, command),
        describe_store(&session)
    );
}

#[test]
fn exported_script_comments_out_what_reaches_outside_and_keeps_its_writes() {
    let session = Session::from_script(
        "etcdscope 8 release=3.7\n5s file /tmp/outside.txt \"a\\n\"\n\
         6s $ rm -rf /tmp/outside\n7s $ cd /tmp\n8s $ put a 1 >/tmp/outside.log\n\
         9s $ user add 'root:a $(rm outside)'; user grant-role root root; auth enable\n\
         12s $ sudo etcdctl --user 'root:a $(rm outside)' put b 2\nend 14s\n",
    );
    let session = session.expect("the script is valid");
    let script = export::script(&session, &Strings::ENGLISH).expect("the session is short");
    let (_, body) = script.split_once("\n\n").expect("the script has a header");
    let commands: Vec<&str> = body.lines().filter(|line| !line.starts_with('#')).collect();
    assert_eq!(
        commands,
        [
            "etcdctl put a 1",
            "etcdctl user add 'root:a $(rm outside)'; etcdctl user grant-role root root; etcdctl auth enable",
            "etcdctl --user='root:a $(rm outside)' put b 2",
        ]
    );
    assert_exports_reproduce_store("outside", &session);
}

/// An export must not contain requests that etcd would reject. Here, that is a compaction at a
/// future revision.
#[test]
fn rejected_commands_are_not_exported() {
    let session =
        session_from_inputs("+6000 $ compaction 3\n+100 $ put a 1\n+100 $ put b 2\nend +100\n");
    let program = export::export_go_program(&session, &Strings::ENGLISH)
        .expect("the session is short enough to export");
    assert!(!program.contains("Compact"), "{program}");
    assert_exports_reproduce_store("refused", &session);
}

#[test]
fn exported_go_program_gives_up_when_etcd_does_not_respond() {
    for command in ["put a 1", "lease grant 60"] {
        let session = session_from_inputs(&format!("+6000 $ {command}\nend +100\n"));
        let program = export::export_go_program(&session, &Strings::ENGLISH)
            .expect("the session is short enough to export");
        let stopped = Session::from_script(&format!(
            "etcdscope 8 release=3.7\n5s file main.go {program:?}\n$ sim kill infra1; go run main.go\nend 11s\n"
        ));
        let report = stopped.expect("the script is valid").output("shell 1");
        let report = report.expect("the command has started");
        let printed = String::from_utf8_lossy(&report.stderr);
        assert!(
            printed.contains("deadline exceeded"),
            "{command}: {printed}"
        );
        assert_eq!(report.exit, Some(1), "{command}");
    }
}

fn page_of(session: &Session) -> Page {
    Page::new(&session.with_only_comparisons(), PageLanguage::ENGLISH)
}

#[test]
fn page_escapes_everything_that_comes_from_the_user() {
    let session = session_from_inputs(
        "+6000 file <i>.go \"<script>\"\n$ put '<b>&' '<script>'\nend +100\ncaption-at 0 6s </title><script> `<u>`\n",
    );
    let page = page_of(&session).to_html(&[], Some("https://example.com/?a=\"><script>"));
    assert!(
        page.contains("<td>&lt;b&gt;&amp;</td><td>&lt;script&gt;</td><td>2</td>"),
        "{page}"
    );
    assert!(
        page.contains("<h3>&lt;i&gt;.go</h3><pre>&lt;script&gt;</pre>"),
        "{page}"
    );
    assert!(!page.contains("<script") && !page.contains("<u>"), "{page}");
}

#[test]
fn page_has_everything_in_order_with_kept_comparisons_and_without_rewound_commands() {
    let session = session_from_inputs(
        "6s $ lease grant 2\n7s $ put a 1 --lease=$LEASE\nend 12s\ncaption-at 1 6.5s When?\ncaption-at 2 12s Gone\n\
         branch rewound main 1 6.5s\n7s $ put secret 1\nend 8s\n\
         branch \"no lease\" main 1 6.5s\n7s $ put a 1\nend 12s\ncompared-as \"It stays.\"\n",
    );
    let page = page_of(&session);
    let pictures = Vec::from_iter(
        (0..page.picture_count())
            .map(|index| format!("[r{}]", page.moment(index).cluster().revision)),
    );
    let html = page.to_html(&pictures, None);
    let mut rest = html.split_once("<main").expect("it has a body").1;
    for part in [
        "grant 2",
        "[r1]",
        "When?",
        "--lease",
        "OK",
        "expired",
        "[r3]",
        "Gone",
        "What if: no lease",
        "It stays.",
        "$ put a 1<",
        "[r2]",
    ] {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("{part} in {html}"))
            .1;
    }
    assert!(
        !html.contains("secret") && html.matches("grant 2").count() == 1,
        "{html}"
    );
}

#[test]
fn no_export_contains_writes_that_a_restore_discarded() {
    for restore in [
        "sim restore start.db",
        "etcdutl snapshot restore start.db --data-dir one; sim boot one",
    ] {
        let session = Session::from_script(&format!(
            "etcdscope 5 members=3\n5s $ etcdctl snapshot save start.db\n\
             6s $ for i in 1 2 3; do put undone $i; done\n8s $ {restore}\n\
             15s $ put current 1\nend 17s\n"
        ))
        .expect("the script is valid");
        for export in [export::script, export::export_go_program] {
            assert_eq!(
                export(&session, &Strings::ENGLISH),
                Err(ExportError::Restored)
            );
        }
        let snapshot = export::export_snapshot(&session);
        let snapshot = String::from_utf8_lossy(&snapshot);
        assert!(
            snapshot.contains("current") && !snapshot.contains("undone"),
            "{restore}"
        );
    }
}
