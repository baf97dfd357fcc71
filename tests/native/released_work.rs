//! Tests that the scripts, links, lessons, homework and lab sheets of each release open as they did
//! in that release. `tests/browser/released-work.spec.mjs` opens the other files of
//! `tests/data/saved-work`.

use std::{
    collections::BTreeSet,
    fmt::Write as _,
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use miniz_oxide::inflate::decompress_to_vec;
use proof::validator;
use serde_json::Value;
use session::{Navigation, Seek, Session, link, script::Script, stored};

fn file_names(directory: impl AsRef<Path>) -> BTreeSet<String> {
    let entries = fs::read_dir(directory).expect("the directory exists");
    let names = entries.flatten().map(|entry| entry.file_name());
    names.map(|name| name.display().to_string()).collect()
}

/// Returns the file with this name of each release that has one.
fn saved(name: &str) -> Vec<PathBuf> {
    let root = Path::new("tests/data/saved-work");
    let releases = file_names(root).into_iter();
    let mut files: Vec<_> = releases.map(|dir| root.join(dir).join(name)).collect();
    files.retain(|file| file.exists());
    assert!(!files.is_empty(), "no release has {name}");
    files
}

fn read(path: impl AsRef<Path>) -> String {
    fs::read_to_string(path).expect("the file is readable")
}

/// Reads a script, or the script of a share link.
fn read_script(file: &Path) -> String {
    let text = read(file);
    let packed = link::packed(text.lines().next().unwrap_or_default());
    let Some(packed) = packed.ok().flatten() else {
        return text;
    };
    let script = decompress_to_vec(&packed).expect("the link decompresses");
    link::validate_script(script).expect("the link is complete")
}

/// Describes the playhead and the cluster there, like `outcomeOf` in `tests/browser/recordings.mjs`.
fn outcome(session: &Session) -> String {
    let (state, position) = (session.state(), session.position());
    let quoted = |text: &str| Value::from(text).to_string();
    let mut lines = vec![format!(
        "playhead {} inputs={} time={}us",
        quoted(session.branch_name()),
        position.inputs,
        position.stamp.time.0
    )];
    let compacted = state.revisions.compacted.filter(|revision| *revision > 0);
    let compacted = compacted.map_or_default(|revision| format!(" compacted={revision}"));
    lines.push(format!("revision {}{compacted}", state.revisions.current));
    lines.extend(state.revisions.keys.iter().map(|key| {
        let value = match key.value_size {
            size @ 101.. => format!("({size} bytes)"),
            _ => quoted(&key.value),
        };
        format!(
            "key {} {value} create={} mod={} version={}{}",
            quoted(&key.key),
            key.create_revision,
            key.mod_revision,
            key.version,
            (key.lease.as_ref()).map_or_default(|lease| format!(" lease={lease}"))
        )
    }));
    for lease in &state.leases.leases {
        lines.push(format!("lease {} ttl={}", lease.id, lease.ttl));
    }
    for member in &state.members {
        let (name, id, power) = (&member.name, &member.id, member.power);
        lines.push(format!("member {name} {id} {power}"));
    }
    lines.join("\n")
}

/// Returns the outcome at the playhead, and then at the end of each branch.
fn outcome_of_every_branch(mut session: Session) -> String {
    let mut text = format!("{}\n", outcome(&session));
    for name in Vec::from_iter(session.branch_names().map(str::to_owned)) {
        let switch = Navigation::Switch { name };
        session.navigate(switch).expect("the branch exists");
        session.seek(Seek::Now).expect("the history is whole");
        writeln!(text, "\n{}", outcome(&session)).expect("a String accepts any text");
    }
    text
}

/// Opens a script, and checks that every input is kept or listed, and that saving and reopening is stable.
fn open_whole(file: &Path) -> Session {
    let script = read_script(file);
    let upgraded = stored::script::upgrade(&script).unwrap_or_else(|| script.clone());
    assert_eq!(stored::script::upgrade(&upgraded), None, "{file:?}");
    let opened = Session::from_script(&script).expect("the script replays");
    let saved = opened.script();
    let count = |text: &str| {
        Script::parse(text)
            .expect("the script parses")
            .inputs()
            .count()
    };
    let skipped = opened
        .earlier_release()
        .map_or(0, |earlier| earlier.skipped.len());
    assert_eq!(count(&saved) + skipped, count(&script), "{file:?}");
    let reopened = Session::from_script(&saved).expect("the saved script replays");
    assert_eq!(reopened.script(), saved, "{file:?}");
    opened
}

#[test]
fn released_scripts_and_links_keep_their_branches_and_playhead() {
    for file in [saved("session.script"), saved("session.link")].concat() {
        let expected = read(file.with_extension("outcome"));
        assert_eq!(
            outcome_of_every_branch(open_whole(&file)),
            expected,
            "{file:?}"
        );
    }
}

#[test]
fn released_links_keep_their_question() {
    for file in saved("session.link") {
        let script = Script::parse(&read_script(&file)).expect("the script parses");
        let mut session = open_whole(&file);
        session::stored::question::add_as_caption(&mut session, &script.selection);
        let captions = session
            .captions()
            .iter()
            .map(|caption| (&*caption.text, caption.at));
        assert_eq!(
            Vec::from_iter(captions),
            [("Why 3?", session.position())],
            "{file:?}"
        );
    }
}

/// Lists a session's skipped inputs, the lines of `recorded` that its outcome lacks, and those that it adds.
fn differences(session: &Session, recorded: &str) -> String {
    let (outcome, mut text) = (outcome(session), String::new());
    for skipped in session
        .earlier_release()
        .iter()
        .flat_map(|earlier| &earlier.skipped)
    {
        writeln!(text, "skipped input {}: {}", skipped.index, skipped.reason)
            .expect("a String accepts any text");
    }
    for (sign, own, other) in [('-', recorded, &*outcome), ('+', &outcome, recorded)] {
        for line in own
            .lines()
            .filter(|line| !other.lines().any(|known| known == *line))
        {
            writeln!(text, "{sign} {line}").expect("a String accepts any text");
        }
    }
    text
}

/// Returns the lines below the heading `# FILE …`.
fn section<'a>(text: &'a str, file: &str) -> Option<&'a str> {
    let mut sections = text.trim_end().split("\n\n");
    let (_, lines) = sections.find_map(|section| {
        section
            .strip_prefix(&format!("# {file} "))?
            .split_once('\n')
    })?;
    Some(lines)
}

#[test]
fn early_scripts_and_links_keep_their_keys_leases_and_members_except_as_reviewed() {
    let root = Path::new("tests/scripts");
    let (outcomes, reviewed) = (
        read(root.join("outcomes.txt")),
        read(root.join("differences.txt")),
    );
    let mut unreviewed = String::new();
    for directory in ["links", "released", "lines", "version-8"] {
        for name in file_names(root.join(directory)) {
            let file = format!("{directory}/{name}");
            let recorded = section(&outcomes, &file).expect("outcomes.txt has every file");
            let found = differences(&open_whole(&root.join(&file)), recorded);
            if found.trim_end() != section(&reviewed, &file).unwrap_or_default() {
                writeln!(unreviewed, "# {file} (REASON)\n{found}")
                    .expect("a String accepts any text");
            }
        }
    }
    assert!(
        unreviewed.is_empty(),
        "Find the reason for each change, and add it to differences.txt:\n\n{unreviewed}"
    );
}

#[test]
fn lessons_in_released_links_can_be_finished() {
    for file in [saved("practice.link"), saved("assignment.link")].concat() {
        let link = read(&file);
        let (_, packed) = link.split_once("#lesson-v1,").expect("a lesson link");
        let packed = URL_SAFE_NO_PAD.decode(packed.trim_end()).expect("base64");
        let text = String::from_utf8(decompress_to_vec(&packed).expect("deflate")).expect("UTF-8");
        let lesson = lesson::parse("lesson", &text).expect("the lesson parses");
        assert_eq!(lesson.steps.len(), 2, "{file:?}");
        validator::check_main_solution(&lesson).expect("the lesson can be finished");
    }
}

/// Leaves out the columns that only say that a result was not checked again.
fn csv_cells(file: &[u8]) -> Vec<Vec<String>> {
    let reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .from_reader(file);
    let rows: Result<Vec<_>, _> = reader.into_records().collect();
    let rows = rows.expect("the file is CSV");
    let cells = |row: &csv::StringRecord| {
        let kept = row
            .iter()
            .zip(&rows[0])
            .filter(|(_, heading)| !heading.contains("not re-checked"));
        kept.map(|(cell, _)| cell.to_owned()).collect()
    };
    rows.iter().map(cells).collect()
}

/// Not every release could save `grades.csv`. For the others, this checks that every file counts.
#[test]
fn released_homework_and_sheets_get_the_same_grades() {
    for details in saved("details.csv") {
        let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        command.args(["sheet", "--grades"]).args(details.parent());
        let output = command.output().expect("the binary starts");
        assert_eq!(String::from_utf8_lossy(&output.stderr), "", "{details:?}");
        assert!(output.status.success(), "{details:?}");
        let grades = details.with_file_name("grades.csv");
        if grades.exists() {
            assert_eq!(
                csv_cells(&output.stdout),
                csv_cells(read(grades).as_bytes())
            );
        }
    }
}

#[test]
fn every_release_has_saved_work_and_browser_storage() {
    let releases = |directory: &str| -> BTreeSet<String> {
        let names = file_names(format!("tests/data/{directory}")).into_iter();
        let stems = names.filter_map(|name| Some(name.split(['.', '-']).next()?.to_owned()));
        stems.filter(|stem| stem != "record").collect()
    };
    let all = releases("saved-work");
    assert_eq!(releases("browser-storage"), all);
    assert!(releases("homework").is_subset(&all) && releases("puzzle-records").is_subset(&all));
    for release in all {
        let tabs = format!("tests/data/browser-storage/{release}-tabs.json");
        assert!(Path::new(&tabs).exists(), "{tabs} is missing");
    }
}
