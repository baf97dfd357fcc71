//! Tests for lessons: each one parses, can be completed and has both languages. An invalid lesson
//! is reported with its line number, and the article lesson reproduces the article's numbers.

use etcdscope::cli::lesson::load;
use lesson::{
    Door, FILES, Lesson, LessonError, LessonErrorKind, Picture, Text, Track, lesson_for_rule,
    lesson_summaries, parse,
};
use proof::validator;
use raft::Rules;
use session::{
    Session,
    model::ModelQuery,
    play::{self, LessonSource},
    script::Playback,
};
use units::Micros;

use super::{SHELL, advance, replay_branch, run, stdout_of, submit};
use crate::tier::{by_tier, sample};

fn article_lesson() -> Lesson {
    let found = FILES.iter().find(|(file, _)| *file == "article.story");
    let (file, text) = found.expect("the lesson is in the course");
    parse(file, text).unwrap_or_else(|error| panic!("{error}"))
}

pub(super) fn all_lessons() -> Vec<Lesson> {
    let read = |(file, _): &(&str, &str)| {
        let path = format!(
            "{}/src/app/lesson/src/course/{file}",
            env!("CARGO_MANIFEST_DIR")
        );
        load(&path).unwrap_or_else(|error| panic!("{error}"))
    };
    FILES.iter().map(read).collect()
}

/// Runs `check` on every lesson, and fails with the name and error of each lesson that does not
/// pass.
fn assert_every_lesson_passes(check: impl Fn(&Lesson) -> Result<(), LessonError>) {
    let failures = |lesson: &Lesson| Some(format!("{}: {}", lesson.name, check(lesson).err()?));
    let failures: Vec<String> = all_lessons().iter().filter_map(failures).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn catalog_lists_every_lesson_file_with_matching_metadata() {
    let (heads, lessons) = (lesson::lesson_summaries(), super::player::all_lessons());
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/src/app/lesson/src/course");
    let files = std::fs::read_dir(directory)
        .expect("the directory exists")
        .flatten();
    let files = files.filter(|file| {
        file.path()
            .extension()
            .is_some_and(|extension| extension == "story")
    });
    assert_eq!(
        files.count(),
        heads.len(),
        "a file is missing from course.rs"
    );
    assert_eq!(heads.len(), lessons.len());
    for (head, lesson) in heads.iter().zip(&lessons) {
        assert_eq!((&head.name, &head.title), (&lesson.name, &lesson.title));
        assert_eq!(
            (&head.about, head.steps),
            (&lesson.about, lesson.steps.len())
        );
    }
}

/// Next to each Raft rule, the web app links to the lesson that disables it.
#[test]
fn each_raft_rule_links_to_the_lesson_that_disables_it() {
    let lessons = all_lessons();
    for (rule, _) in Rules::ALL {
        let disables_rule = |lesson: &&Lesson| {
            let figure = lesson.figure.as_ref();
            figure.is_some_and(|figure| figure.switch.as_deref() == Some(rule))
        };
        let lesson = lessons.iter().find(disables_rule);
        assert_eq!(
            lesson_for_rule(rule),
            lesson.map(|lesson| lesson.name.as_str()),
            "{rule}"
        );
    }
}

#[test]
fn each_user_goal_in_the_url_selects_one_lesson_track_and_no_track_is_empty() {
    for door in Door::ALL {
        assert_eq!(
            Track::ALL
                .iter()
                .filter(|track| track.door() == Some(door))
                .count(),
            1,
            "{door:?}"
        );
    }
    for track in Track::ALL {
        assert!(
            lesson_summaries().iter().any(|head| head.track == track),
            "{track:?}"
        );
    }
}

/// The number of steps that each lesson had in an earlier release (commit `474a7b4b`), as
/// `name=count` pairs.
const RELEASED_STEPS: &str = "alone=4 article=14 backup=3 catchup=3 damaged=3 \
    discovery=4 disk=4 election=4 full=5 kubernetes=4 leader=3 leases=6 lock=6 members=3 \
    paper-client=3 paper-commit=5 paper-compaction=3 paper-disk=2 paper-election=3 paper-lease=2 \
    paper-matching=2 paper-members=3 paper-read=3 paper-split=3 partition=4 pods=5 queue=3 \
    redis-disk=3 redis-keys=4 replace=4 roles=3 \
    space=3 watch=5";

#[test]
fn lesson_step_numbers_from_an_earlier_release_map_to_current_steps() {
    let heads = lesson_summaries();
    for (name, steps) in RELEASED_STEPS
        .split(' ')
        .filter_map(|pair| pair.split_once('='))
    {
        let head = heads.iter().find(|head| head.name == name).expect(name);
        let steps: usize = steps.parse().expect("the step count is a number");
        let indexes: Vec<usize> = (0..steps).map(|step| head.current_index(step)).collect();
        assert!(
            indexes.is_sorted() && indexes[steps - 1] < head.steps,
            "{name}: {indexes:?}"
        );
    }
    let election = all_lessons()
        .into_iter()
        .find(|lesson| lesson.name == "election")
        .expect("the lesson exists");
    let head = heads
        .iter()
        .find(|head| head.name == "election")
        .expect("the lesson exists");
    let old_leader_returns = &election.steps[head.current_index(2)];
    assert!(old_leader_returns.lines[0].text.starts_with("sim restart"));
    // A reader who finished the four steps of `core-watches` has still finished it.
    let heads = ::lesson::lesson_summaries();
    let head = heads.iter().find(|head| head.name == "core-watches");
    let head = head.expect("the lesson exists");
    assert_eq!([3, 4].map(|done| head.current_index(done)), [4, head.steps]);
}

/// Each lesson step may highlight at most one diagram, because a phone shows only one diagram at a
/// time above the terminal.
#[test]
fn every_step_lists_its_diagrams_and_highlights_at_most_one() {
    for lesson in all_lessons() {
        assert!(
            lesson.title.en.contains('?') && !lesson.keywords.is_empty(),
            "{}",
            lesson.name
        );
        for (number, step) in (1..).zip(&lesson.steps) {
            let pictures = step
                .highlights
                .iter()
                .map(|highlight| highlight.target.picture());
            let mut pictures: Vec<Picture> = pictures
                .filter(|picture| *picture != Picture::Terminal)
                .collect();
            pictures.dedup();
            assert!(
                !step.shown.is_empty() && pictures.len() <= 1,
                "{} step {number}",
                lesson.name
            );
            assert!(
                step.question.is_none() || !step.then.is_empty(),
                "{} step {number} explains nothing",
                lesson.name
            );
        }
    }
}

#[test]
fn every_lesson_text_exists_in_both_languages() {
    let is_chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    for lesson in all_lessons() {
        let steps = lesson.steps.iter().flat_map(|step| {
            let question = step.question.iter().flat_map(|question| {
                let choices = question.choices.iter().map(|choice| &choice.text);
                [&question.text].into_iter().chain(choices)
            });
            let texts = step.says.iter().chain(&step.hints).chain(&step.then);
            let texts = texts.chain(&step.lost);
            [&step.title].into_iter().chain(texts).chain(question)
        });
        let head = [&lesson.title, &lesson.about];
        let figure = lesson.figure.iter().flat_map(|figure| {
            let differs = figure.differs.iter();
            differs.chain([&figure.rule])
        });
        for Text { en, zh } in steps.chain(head).chain(figure) {
            assert!(!en.contains(is_chinese), "{}: {en}", lesson.name);
            // A text that starts with a command or a number may be the same in both languages.
            let code = en.starts_with('`') || en.starts_with(|c: char| c.is_ascii_digit());
            assert!(zh.contains(is_chinese) || code, "{}: {zh}", lesson.name);
        }
    }
}

#[test]
fn every_lesson_passes_with_its_reference_solution() {
    assert_every_lesson_passes(|lesson| validator::check_main_solution(lesson).map(drop));
}

/// Checks that `figure-8.story` is a valid lesson, because a test of the lesson clock steps through
/// it slowly.
#[test]
fn timing_sensitive_lesson_passes_with_its_reference_solution() {
    let text = include_str!("../../data/figure-8.story");
    let lesson = parse("figure-8.story", text).expect("the text parses");
    assert_eq!(validator::check_main_solution(&lesson).map(drop), Ok(()));
}

/// The web app marks the lesson commands that the user has run. This must also work for
/// here-documents and for commands that contain a lease ID.
#[test]
fn lesson_commands_are_marked_once_they_have_run() {
    let txn = all_lessons()
        .into_iter()
        .find(|lesson| lesson.name == "core-transactions")
        .expect("the lesson exists");
    let queue = all_lessons()
        .into_iter()
        .find(|lesson| lesson.name == "queue")
        .expect("the lesson exists");
    for mut lesson in [txn, queue] {
        lesson.steps.truncate(lesson.guided_steps().len());
        let fresh = play::open(&lesson).expect("the lesson's prelude runs");
        let completed =
            validator::check_main_solution(&lesson).unwrap_or_else(|error| panic!("{error}"));
        for step in lesson.guided_steps() {
            let ran = |session: &Session| play::executed_commands(session, step, Micros::ZERO);
            assert!(ran(&fresh).iter().all(Option::is_none), "{}", step.title.en);
            assert!(
                ran(&completed).iter().all(Option::is_some),
                "{}",
                step.title.en
            );
        }
    }
}

/// Two identical commands in a step are marked separately, one for each run.
#[test]
fn repeated_lesson_command_must_be_run_twice() {
    let mut all = all_lessons().into_iter();
    let lesson = all
        .find(|lesson| lesson.name == "space")
        .expect("the lesson exists");
    let mut session = play::open(&lesson).expect("the lesson's prelude runs");
    let step = &lesson.steps[0];
    assert_eq!(step.lines[1], step.lines[2]);
    for known in [[false, false], [true, false], [true, true]] {
        let ran = play::executed_commands(&session, step, Micros::ZERO);
        assert_eq!([1, 2].map(|index| ran[index].is_some()), known);
        for input in play::inputs_for_command(&step.lines[1], &session) {
            session.apply_input(input).expect("the input is accepted");
        }
        advance(&mut session, Micros::from_secs(5));
    }
}

/// Whether one of the lesson's tasks has an `another way`, or a `wrong way`. The tests in `tasks` play them.
fn has_task_attempt(lesson: &Lesson, should_pass: bool) -> bool {
    let tasks = lesson.steps.iter().flat_map(|step| &step.task);
    tasks
        .flat_map(|task| &task.attempts)
        .any(|attempt| attempt.should_pass == should_pass)
}

#[test]
fn every_lesson_passes_with_its_alternative_solution() {
    assert_every_lesson_passes(|lesson| {
        if lesson.another_way.is_empty() {
            assert!(
                has_task_attempt(lesson, true),
                "{} has no other way",
                lesson.name
            );
            return Ok(());
        }
        validator::check_alternative_solution(lesson).map(drop)
    });
}

#[test]
fn no_lesson_step_completes_without_input() {
    // Each check simulates an hour.
    for lesson in all_lessons().iter().step_by(by_tier(32, 1)) {
        assert_eq!(
            validator::check_idling_completes_nothing(lesson),
            Ok(()),
            "{}",
            lesson.name
        );
    }
}

#[test]
fn no_lesson_passes_with_its_wrong_solution() {
    for lesson in sample(&all_lessons()) {
        // The article lesson only demonstrates, so it has no wrong solution.
        assert_eq!(
            lesson.wrong_way.is_empty() && !has_task_attempt(lesson, false),
            lesson.name == "article",
            "{}",
            lesson.name
        );
        assert_eq!(
            validator::check_wrong_solution(lesson),
            Ok(()),
            "{}",
            lesson.name
        );
    }
}

#[test]
fn completed_lesson_replays_from_its_journal() {
    let session =
        validator::check_main_solution(&article_lesson()).unwrap_or_else(|error| panic!("{error}"));
    let replayed = replay_branch(&session);
    assert_eq!(
        replayed.hash(),
        session.hash(),
        "the prelude is in the journal"
    );
    assert_eq!(
        play::progress(&replayed, &article_lesson()),
        play::progress(&session, &article_lesson())
    );
}

/// A lesson can start from a database file. The saved session's script references that file without
/// containing it, so whoever replays the script must supply the file.
#[test]
fn lesson_can_start_from_a_database_file() {
    let mut all = all_lessons().into_iter();
    let lesson = all
        .find(|lesson| lesson.name == "full")
        .expect("the lesson exists");
    let database = lesson.database.clone().expect("the lesson has a database");
    let mut session = play::open(&lesson).expect("the lesson opens with its database");
    let start = session.now();
    assert_eq!(
        stdout_of(&mut session, "get compact_rev_key"),
        "compact_rev_key\n639\n"
    );
    let elapsed = session.now().since(start);
    assert!(
        elapsed < Micros::from_ms(50),
        "its members agreed before: {elapsed:?}"
    );

    let text = session.script();
    assert!(
        text.contains("borrow shop.db ") && text.len() < 500,
        "{text}"
    );
    let mut playback = Playback::new(&text).expect("the text parses");
    assert!(playback.supply_file(&database.bytes.into()));
    while !playback
        .play_next_events(u64::MAX)
        .expect("the script replays")
    {}
    let replayed = playback.into_session();
    assert_eq!(replayed.hash(), session.hash());
    assert_eq!(
        replayed.lesson(),
        Some(LessonSource::Course("full".to_owned()))
    );

    let empty = parse(
        "a.story",
        &VALID_LESSON.replace("title en A", "database a.db\ntitle en A"),
    );
    let refused = play::open(&empty.expect("the text parses")).map(drop);
    assert!(refused.is_err_and(|why| why.to_string().starts_with("a.db: no such file")));
}

/// A saved session identifies its lesson. For a custom lesson, it contains the lesson's text.
#[test]
fn session_remembers_its_lesson_when_saved_as_a_script() {
    let lock = all_lessons()
        .into_iter()
        .find(|lesson| lesson.name == "lock")
        .expect("the lesson exists");
    let own = parse("mine.story", VALID_LESSON).expect("the lesson is valid");
    for (session, expected) in [
        (play::open(&lock), LessonSource::Course("lock".to_owned())),
        (
            play::open(&article_lesson()),
            LessonSource::Course("article".to_owned()),
        ),
        (
            play::open_custom(&own, VALID_LESSON),
            LessonSource::Own(VALID_LESSON.to_owned()),
        ),
    ] {
        let session = session.expect("the lesson's prelude runs");
        assert_eq!(session.lesson().as_ref(), Some(&expected));
        let replayed =
            Session::from_script(&session.script()).expect("the session's own script replays");
        assert_eq!(replayed.lesson(), Some(expected));
    }
    assert_eq!(super::ready_session().lesson(), None);
}

#[test]
fn article_lesson_reproduces_the_articles_revisions_and_lease_prefix() {
    let mut session = play::open(&article_lesson()).expect("the lesson's prelude runs");
    assert_eq!(session.cluster().revision, 21);
    assert_eq!(session.shells().len(), 1, "the author's shell is closed");
    assert!(session.shell_lines_from("shell 1", 0).is_empty());
    assert_eq!(
        stdout_of(&mut session, "get hello --rev=20"),
        "hello\none\n"
    );
    assert_eq!(
        stdout_of(&mut session, "get hello --rev=21"),
        "hello\ntwo\n"
    );
    let lease = stdout_of(&mut session, "lease grant 200");
    assert!(lease.starts_with("lease 326978bac638"), "{lease}");
}

/// Running the lesson's commands in order gives the first lease exactly the ID that the article
/// shows.
#[test]
fn article_lesson_grants_the_lease_id_shown_in_the_article() {
    let session =
        validator::check_main_solution(&article_lesson()).unwrap_or_else(|error| panic!("{error}"));
    let lines = session.shell_lines_from("shell 1", 0);
    let granted: Vec<&str> = lines
        .iter()
        .filter_map(|line| line.text.strip_prefix("lease ")?.split_once(" granted"))
        .map(|(id, _)| id)
        .collect();
    assert_eq!(granted.len(), 4, "{granted:?}");
    assert_eq!(granted[0], "326978bac638650a");
    assert!(
        granted
            .iter()
            .all(|text| text.starts_with("326978bac63865")),
        "{granted:?}"
    );
}

#[test]
fn closing_a_shell_keeps_lesson_progress() {
    let mut session = play::open(&article_lesson()).expect("the lesson's prelude runs");
    run(&mut session, "get /services/ --prefix");
    let before = play::progress(&session, &article_lesson());
    assert!(before[0]);
    let name = "api".to_owned();
    session
        .apply_input(session::Input::CloseShell { name })
        .expect("the shell exists");
    advance(&mut session, Micros::from_ms(1));
    assert_eq!(play::progress(&session, &article_lesson()), before);
}

/// A small valid lesson file.
const VALID_LESSON: &str = "world members=3
title en A
title zh 甲

step
title en B
title zh 乙
say en C `d`
say zh 丙
$ put a b
expect put a

another way
$ put a c
";

/// The CLI and the web app must report a lesson error with the same line number and message. Each
/// file in `tests/lessons` has the expected report in its first line.
#[test]
fn invalid_lesson_is_rejected_with_its_line_number() {
    let dir = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lessons");
    let files = std::fs::read_dir(dir).expect("the directory exists");
    let mut paths: Vec<_> = files.map(|file| file.expect("a file").path()).collect();
    paths.sort();
    assert!(paths.len() >= 20, "{paths:?}");
    let mut failures = Vec::new();
    for path in paths {
        let text = std::fs::read_to_string(&path).expect("the lesson file is UTF-8");
        let expected = text.lines().next().and_then(|line| line.strip_prefix("# "));
        let lesson = parse("it.story", &text);
        let cli_message = lesson.and_then(|lesson| validator::validate(&lesson));
        let cli_message =
            cli_message.map_or_else(|error| error.to_string(), |validated| validated.to_string());
        let web_message = match check_worker::validate_lesson(&text, Vec::new()) {
            check_worker::WorkerMessage::LessonValidated(line, [english, _]) => {
                format!("{line}: {english}")
            }
            other => format!("{other:?}"),
        };
        if Some(&*cli_message) != expected || web_message != cli_message {
            failures.push(format!(
                "{}: {cli_message}\n  in the page: {web_message}",
                path.display()
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn valid_lesson_passes_validation() {
    for (text, expected) in [
        (
            VALID_LESSON.to_owned(),
            "1 step: the main solution passes, the alternative solution passes",
        ),
        // With a running clock, the expectations must not depend on how long the user pauses.
        (
            VALID_LESSON.replace("title en A", "time flows\ntitle en A"),
            "1 step: the main solution passes, the alternative solution passes",
        ),
        // A question may test only understanding, and a step needs no more than a title.
        (
            VALID_LESSON.replace(
                "say en C `d`\nsay zh 丙",
                "ask en D?\nchoice en E\nchoice en F",
            ),
            "1 step: the main solution passes, the alternative solution passes",
        ),
    ] {
        let lesson = parse("it.story", &text).unwrap_or_else(|error| panic!("{error}"));
        let validated = validator::validate(&lesson).map(|validated| validated.to_string());
        assert_eq!(validated.as_deref(), Ok(expected));
    }
}

/// With a running clock, a lease can expire during a long pause between steps.
#[test]
fn lesson_with_a_running_clock_must_tolerate_long_pauses() {
    let text = "title A\nstep\ntitle B\n$ lease grant 30\n$ put a b --lease=$LEASE\n\
                expect put a\nstep\ntitle C\n$ put c d --lease=$LEASE\nexpect put c\n";
    let validated =
        |text: &str| validator::validate(&parse("it.story", text).expect("the text parses"));
    assert!(validated(text).is_ok());
    let error = validated(&format!("time flows\n{text}")).expect_err("the lease has expired");
    assert_eq!((error.line, error.wrong), (10, LessonErrorKind::Lease));
}

/// A custom lesson may be written in one language, whose text is then used for both.
#[test]
fn lesson_text_in_one_language_is_used_for_both() {
    let text = "title Leases\nstep\ntitle zh 一\nsay Two\n$ put a b\nexpect put a\n";
    let lesson = parse("it.story", text).unwrap_or_else(|error| panic!("{error}"));
    let step = &lesson.steps[0];
    for (text, expected) in [
        (&lesson.title, "Leases"),
        (&step.title, "一"),
        (&step.says[0], "Two"),
    ] {
        assert_eq!((text.en.as_str(), text.zh.as_str()), (expected, expected));
    }
}

/// The `space` and `full` lessons teach how to fix a full database step by step, so no hint may
/// offer the whole fix beforehand.
#[test]
fn hints_do_not_reveal_the_solution_during_a_lesson() {
    let lessons = all_lessons();
    for name in ["space", "full"] {
        let lesson = lessons.iter().find(|lesson| lesson.name == name);
        let mut session = play::open(lesson.expect("the lesson exists")).expect("the lesson opens");
        let fill = "for i in 1 2 3 4 5; do head -c 300000 /dev/zero | etcdctl put page; done";
        for line in [fill, "sleep 1", "etcdctl put page 1"] {
            submit(&mut session, SHELL, line);
            advance(&mut session, Micros::from_secs(5));
        }
        let lines = session.shell_lines_from(SHELL, 0);
        let refused = lines
            .iter()
            .any(|line| line.text.contains("space exceeded"));
        assert!(refused, "{name}: {lines:?}");
        let typed = lines.iter().rfind(|line| line.text == "etcdctl put page 1");
        let hint = session.hint(SHELL, typed.expect("the command is in the terminal").id);
        assert_eq!(hint, None, "{name}");
    }
}

/// A command that exited with an error is not marked as successful.
#[test]
fn failed_lesson_command_is_marked_as_failed() {
    let lesson = all_lessons()
        .into_iter()
        .find(|lesson| lesson.name == "core-elections");
    let lesson = lesson.expect("the lesson exists");
    let mut session = play::open(&lesson).expect("the lesson opens");
    let step = &lesson.steps[0];
    let text = step.lines[0].text.clone();
    run(&mut session, &text);
    let failed = |session: &Session, step: &lesson::Step| {
        let ran = play::executed_commands(session, step, Micros::ZERO);
        ran[0].as_ref().map(|ran| ran.failed)
    };
    assert_eq!(failed(&session, step), Some(false));
    let mut other = step.clone();
    other.lines[0].text = "etcdctl get --frob".to_owned();
    run(&mut session, "etcdctl get --frob");
    assert_eq!(failed(&session, &other), Some(true));
}

#[test]
fn the_backup_lesson_accepts_any_file_names() {
    let lesson = all_lessons()
        .into_iter()
        .find(|lesson| lesson.name == "backup");
    let lesson = lesson.expect("the lesson is in the course");
    let mut session = play::open(&lesson).expect("the lesson opens");
    for line in [
        "cd /etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=ca.crt",
        "export ETCDCTL_CERT=server.crt ETCDCTL_KEY=server.key",
        "etcdctl snapshot save /opt/snapshot-pre-boot.db",
        "etcdctl del /registry/deployments/shop/web",
        "etcdutl snapshot restore /opt/snapshot-pre-boot.db --data-dir /var/lib/mine",
        "sed -i 's#/var/lib/etcd#/var/lib/mine#' /etc/kubernetes/manifests/etcd.yaml",
        "sleep 30; kubectl get deployments -n shop",
    ] {
        stdout_of(&mut session, line);
    }
    assert_eq!(play::progress(&session, &lesson)[..3], [true; 3]);
}

/// Returns a session at the start of step `number`, counted from 1, of the named lesson.
fn open_lesson_at_step(name: &str, number: usize) -> Session {
    let lesson = all_lessons().into_iter().find(|lesson| lesson.name == name);
    play::open_at_step(&lesson.expect("the lesson is in the course"), number - 1)
        .expect("the earlier steps run")
}

#[test]
fn a_watch_that_is_ahead_of_a_restored_store_is_drawn_without_events() {
    let received = |step| {
        let model = open_lesson_at_step("go-restore", step).store_model(&ModelQuery::new(0, 12));
        model.activity.watches[0].watch.received.clone()
    };
    assert_eq!(received(2), [3, 4]);
    assert_eq!(received(3), [0_u64; 0]);
}

#[test]
fn a_client_is_drawn_at_the_member_that_its_last_command_named() {
    let mut session = super::ready_session();
    let mut member_after = |command: &str| {
        submit(&mut session, SHELL, command);
        advance(&mut session, Micros::from_secs(2));
        session.client_actors()[0].member
    };
    assert_eq!(
        member_after("etcdctl put a 1 --endpoints=127.0.0.1:32379"),
        Some(2)
    );
    assert_eq!(member_after("sleep 1"), Some(2));
    assert_eq!(member_after("etcdctl get a"), Some(0));
}

#[test]
fn lesson_expectations_still_match_the_old_wording_of_fault_notices() {
    for (commands, notice) in [
        ("sim stop infra2", "infra2 stopped in order"),
        ("sim stop infra2 --restart", "infra2 restarted in order"),
        ("sim elect infra2", "infra2's election timer ran out"),
        (
            "sim delay infra1 infra2 200ms",
            "infra1 – infra2 takes 200ms longer",
        ),
        (
            "sim disk infra2 full; sim disk infra2 free",
            "infra2's disk has room again",
        ),
    ] {
        let text = format!("title A\nstep\ntitle B\n$ {commands}\nexpect happened \"{notice}\"\n");
        let lesson = parse("old.story", &text).expect("the lesson is valid");
        assert_eq!(
            validator::check_main_solution(&lesson).err(),
            None,
            "{notice}"
        );
    }
}

#[test]
fn command_from_the_previous_lesson_step_is_not_marked_as_run_in_the_current_step() {
    let lesson = parse(
        "it.story",
        "title A\nstep\ntitle B\n$ sim status\nexpect printed \"*leader*\"\n",
    )
    .expect("the lesson is valid");
    let (step, mut session) = (
        &lesson.steps[0],
        play::open(&lesson).expect("the lesson opens"),
    );
    play::play_step(&mut session, step).expect("the step runs");
    let (now, typed) = (
        session.now(),
        play::times_typed(&session, step, session.now()),
    );
    assert_eq!(
        (
            &typed[..],
            play::executed_commands_after(&session, step, now, &typed)
        ),
        (&[1][..], vec![None])
    );
    play::play_step(&mut session, step).expect("the step runs again");
    assert!(play::executed_commands_after(&session, step, now, &typed)[0].is_some());
}
