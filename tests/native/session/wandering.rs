//! A reader who leaves the script at random, in the tour and in every lesson.

use std::{
    num::NonZero,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};

use super::player::{all_lessons, load_lesson};
use lesson::{Lesson, TOUR, parse, stored::FORMAT_LINE};
use session::{
    Input, Navigation, Seek, Session,
    play::{self, Difference, Player, Standing},
    view::ShellState,
};
use units::{Micros, Rng};

use crate::tier::{by_matrices, by_tier, sample};

/// `KEY` stands for a key in the store, and `REVISION` for the store's revision.
const UNRELATED: [&str; 8] = [
    "get KEY",
    "get KEY --count-only -w fields",
    "watch KEY",
    "sleep 2",
    "put mine 1",
    "put mine 2; del mine",
    "lease grant 900",
    "gte KEY",
];
const DISRUPTIVE: [&str; 7] = [
    "put KEY changed",
    "del KEY",
    "del '' --from-key",
    "compaction REVISION",
    "sim kill infra1",
    "sim kill infra3",
    "sim isolate infra2",
];

#[derive(Clone)]
struct Reader {
    player: Player,
    session: Session,
}

impl Reader {
    fn open(lesson: &Lesson, step: usize) -> Self {
        let mut session = match lesson.has_stages() {
            true => ui_host::host::initial_session::new_session(),
            false => play::open_at_step(lesson, step).expect("the lesson opens"),
        };
        for (name, text) in &lesson.programs {
            session
                .apply_input(Input::File {
                    path: name.clone(),
                    bytes: text.clone().into(),
                })
                .expect("the program is small");
        }
        let mut player = Player::new(Arc::new(lesson.clone()), &session);
        player.show_step(step);
        player.progress(&session);
        Self { player, session }
    }

    fn store(&self) -> &etcd::store::Store {
        let node = self
            .session
            .world()
            .node(self.session.best_informed_member());
        &node.expect("the member exists").state().store
    }

    fn enter(&mut self, line: &str) -> Standing {
        let idle = self
            .session
            .shells()
            .into_iter()
            .find(|shell| shell.state == ShellState::Idle && shell.name.starts_with("shell"));
        let shell = idle.map_or_else(|| self.session.free_shell_name(), |shell| shell.name);
        let line = lesson::LessonLine {
            shell: Some(shell),
            text: line.to_owned(),
            ..Default::default()
        };
        for action in play::inputs_for_command(&line, &self.session) {
            self.session
                .apply_input(action)
                .expect("the shell accepts the line");
        }
        play::wait_until_met(&mut self.session, &[]);
        self.standing()
    }

    fn standing(&mut self) -> Standing {
        self.player.progress(&self.session).standing
    }

    fn is_step_finished(&mut self) -> bool {
        !self.player.lesson().has_stages() && self.player.progress(&self.session).is_finished()
    }

    fn is_done(&mut self) -> bool {
        self.player.is_at_end() && (self.player.lesson().has_stages() || self.is_step_finished())
    }

    /// Presses the main button, and waits for the result.
    fn press(&mut self) {
        let (is_finished, next) = (self.is_step_finished(), self.player.index() + 1);
        let Self { player, session } = self;
        if !is_finished {
            player.press(session).expect("the button works");
            player.skip(session).expect("the playback works");
        } else if player.prepare_press(session).expect("the button works")
            && !player.go_to_step(session, next).expect("the step opens")
        {
            assert!(player.lesson().steps[next].after.is_some());
            *self = Self::open(&player.lesson().renumbered(&|_, number| number), next);
        }
    }

    fn finish(&mut self) {
        for _ in 0..200 {
            if self.is_done() {
                return;
            }
            self.press();
        }
        panic!("stuck at caption {}", self.player.index());
    }

    /// Returns the caption's text and commands, in both languages.
    fn caption(&self) -> String {
        let step = &self.player.lesson().steps[self.player.step()];
        match step.stages.is_empty() {
            true => format!("{:?} {:?} {:?}", step.says, step.lines, step.then),
            false => format!("{:?}", self.player.stage().says),
        }
    }

    fn numbers_after(&self, prefix: &str) -> Vec<u64> {
        let number = |rest: &str| {
            rest.split(|ch: char| !ch.is_ascii_digit())
                .next()?
                .parse()
                .ok()
        };
        self.caption()
            .split(prefix)
            .skip(1)
            .filter_map(number)
            .collect()
    }

    fn change_at(&self, revision: u64) -> Option<(Vec<u8>, usize)> {
        let change = self
            .store()
            .changes_in_revision_range(revision..=revision)
            .next()?;
        // The keys of locks end in a lease ID.
        Some((
            change.key().iter().take(4).copied().collect(),
            change.to_key_version().value.len(),
        ))
    }

    /// Checks that each revision in the caption is the same change as for a reader who never wandered.
    fn has_true_numbers(&self, obedient: &Self) -> bool {
        let source = self.player.lesson().source.clone().unwrap_or_default();
        ["evision ", "--rev=", "compaction "].iter().all(|prefix| {
            obedient
                .numbers_after(prefix)
                .into_iter()
                .zip(self.numbers_after(prefix))
                .all(|(written, shown)| {
                    let is_relative = |offset: &i64| {
                        source.contains(&format!(
                            "{{r{}{:+}}}",
                            written.saturating_add_signed(*offset),
                            -offset
                        ))
                    };
                    let offset = [1, -1].into_iter().find(is_relative).unwrap_or(0);
                    let expected = obedient.change_at(written.saturating_add_signed(offset));
                    expected.is_none()
                        || self.change_at(shown.saturating_add_signed(offset)) == expected
                })
        })
    }

    fn shows_result(&mut self) -> bool {
        self.player.lesson().has_stages() || self.is_step_finished()
    }
}

/// The states of a reader who has only pressed the button.
#[derive(Default)]
struct Script {
    /// The reader after each number of presses.
    after_presses: Vec<Reader>,
    /// The reader at the result of each caption.
    results: Vec<Reader>,
}

/// The caption at which a detour was made, its command, and its effect.
type Detour = (usize, String, Standing);

fn follow_script(lesson: &Lesson) -> Script {
    let (mut reader, mut script) = (Reader::open(lesson, 0), Script::default());
    loop {
        assert_eq!(reader.standing(), Standing::Following, "{}", lesson.name);
        script.after_presses.push(reader.clone());
        if reader.shows_result() {
            script.results.push(reader.clone());
        }
        if reader.is_done() {
            return script;
        }
        reader.press();
    }
}

/// Plays the lesson with three detours. With an even seed, all are unrelated to the lesson.
/// `log` receives each detour and its effect.
fn wander(
    lesson: &Lesson,
    script: &Script,
    seed: u64,
    log: &mut Vec<Detour>,
) -> Result<(), &'static str> {
    let mut rng =
        Rng::new(seed ^ (lesson.title.en.len() * 1000 + lesson.about.en.len() * 100_000) as u64);
    let is_gentle = seed.is_multiple_of(2);
    let presses: usize = lesson
        .steps
        .iter()
        .map(|step| step.stages.len().max(step.lines.len() + 1))
        .sum();
    let detours_at = [(); 3].map(|()| rng.below(presses as u64) as usize);
    let lines = if is_gentle {
        UNRELATED.to_vec()
    } else {
        [&UNRELATED[..], &DISRUPTIVE, &DISRUPTIVE, &["rewind"; 3]].concat()
    };
    // Until the first detour, the reader is the one that `follow_script` has checked.
    let first_press = detours_at
        .into_iter()
        .fold(script.after_presses.len() - 1, usize::min);
    let mut reader = script.after_presses[first_press].clone();
    for press in first_press..4 * presses {
        if reader.standing().needs_return() {
            return Err("the lesson broke later than the detour");
        }
        if reader.shows_result() && !reader.has_true_numbers(&script.results[reader.player.index()])
        {
            return Err("a caption cites the wrong revision");
        }
        if reader.is_done() {
            return Ok(());
        }
        for _ in detours_at.iter().filter(|at| **at == press) {
            let key = reader
                .store()
                .keys(b"")
                .nth(rng.below(3) as usize % reader.store().total_keys_written().max(1));
            let key = key.map_or("none".into(), |key| String::from_utf8_lossy(key));
            let line = lines[rng.below(lines.len() as u64) as usize]
                .replace("KEY", &key)
                .replace("REVISION", &reader.store().revision().to_string());
            if line == "rewind" {
                let Reader { player, session } = &mut reader;
                match lesson.has_stages() {
                    true => player.back(session),
                    false => player
                        .go_to_step(session, player.index().saturating_sub(1))
                        .map(drop),
                }
                .expect("the player rewinds");
            } else {
                reader.enter(&line);
            }
            log.push((reader.player.index(), line, reader.standing()));
            if is_gentle && matches!(reader.standing(), Standing::OffScript(..)) {
                return Err("an unrelated command needs the way back");
            }
        }
        let left_behind = reader.standing().needs_return().then(|| {
            (
                reader.session.branch_name().to_owned(),
                reader.session.hash(),
            )
        });
        if !reader.is_done() {
            reader.press();
        }
        if let Some((branch, hash)) = left_behind
            && lesson.steps[reader.player.step()].after.is_none()
        {
            let mut experiment = reader.session.clone();
            experiment
                .navigate(Navigation::Switch { name: branch })
                .expect("the branch exists");
            assert_eq!(experiment.hash(), hash, "the experiment is kept");
        }
    }
    Err("the lesson does not end")
}

/// Wanders through the lessons that no other thread has taken. Returns the failures and the
/// unrelated detours.
fn wander_through(lessons: &[Lesson], next: &AtomicUsize) -> (Vec<String>, Vec<Detour>) {
    let (mut failures, mut detours) = (Vec::new(), Vec::new());
    loop {
        let index = next.fetch_add(1, Ordering::Relaxed);
        let Some(lesson) = lessons.get(index) else {
            return (failures, detours);
        };
        let script = follow_script(lesson);
        // Even and odd seeds make different detours, so the lessons take turns.
        let turn = index as u64 % 2;
        for seed in by_matrices(turn..turn + 1, 0..10) {
            let mut log = Vec::new();
            if let Err(error) = wander(lesson, &script, seed, &mut log) {
                failures.push(format!(
                    "{} seed {seed}: {error}, after {log:?}",
                    lesson.name
                ));
            }
            detours.extend(log.into_iter().filter(|_| seed.is_multiple_of(2)));
        }
    }
}

/// This is one test with its own threads, because the last assertion is about all lessons together.
#[test]
fn wandering_reader_sees_true_captions_and_finishes_every_lesson() {
    let mut lessons = Vec::from_iter(sample(all_lessons()));
    lessons.push(parse("tour", TOUR).expect("the tour parses"));
    let (mut failures, mut detours, next) = (Vec::new(), Vec::new(), AtomicUsize::new(0));
    thread::scope(|scope| {
        let threads: Vec<_> = (0..thread::available_parallelism().map_or(1, NonZero::get))
            .map(|_| scope.spawn(|| wander_through(&lessons, &next)))
            .collect();
        for thread in threads {
            let (failed, made) = thread.join().expect("no lesson panics");
            failures.extend(failed);
            detours.extend(made);
        }
    });
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    // Undoing every detour would pass the checks above.
    let undone = detours
        .iter()
        .filter(|(.., standing)| *standing == Standing::Drifted)
        .count();
    println!(
        "{undone} of {} unrelated detours needed a rewind",
        detours.len()
    );
    assert!(undone * 5 < detours.len());
}

#[test]
fn own_write_returns_after_a_step_that_had_to_rewind() {
    let mut rewinds = 0;
    for name in sample([
        "one-put",
        "catchup",
        "repair",
        "outage-frozen",
        "paper-matching",
        "partition",
    ]) {
        let mut obedient = Reader::open(&load_lesson(&format!("{name}.story")), 0);
        for presses in 0..4 {
            let mut reader = obedient.clone();
            obedient.press();
            if reader.enter("put mine 1") != Standing::Drifted {
                continue;
            }
            rewinds += 1;
            reader.press();
            while reader.store().get(b"mine").is_none() {
                assert!(
                    !reader.is_done(),
                    "{name} lost a write after {presses} presses"
                );
                reader.press();
            }
            assert!(!reader.standing().needs_return(), "{name}");
            reader.finish();
        }
    }
    assert!(rewinds > by_tier(1, 5), "{rewinds}");
}

fn colors() -> Lesson {
    parse("colors", include_str!("../../data/colors.story")).expect("a valid lesson")
}

#[test]
fn own_write_shifts_the_revisions_in_texts_commands_and_grades() {
    let mut reader = Reader::open(&colors(), 1);
    assert_eq!(reader.enter("put mine 1"), Standing::Adapted);
    reader.finish();
    let caption = reader.caption();
    assert!(
        caption.contains("get color --rev=7") && caption.contains("created revision 9"),
        "{caption}"
    );
    assert_eq!(
        (
            reader.store().revision(),
            reader.session.branch_names().len()
        ),
        (9, 1)
    );

    let text = "title T\nstep\ntitle S\n$ put a 1 -w json\nexpect printed '*\"revision\":{r2}*'";
    let lesson = parse("numbered", text).expect("a valid lesson");
    let mut reader = Reader::open(&lesson, 0);
    reader.enter("put mine 1");
    reader.finish();
    assert_eq!(play::progress(&reader.session, &lesson), [false]);
    assert_eq!(
        play::progress_with_own_numbers(&reader.session, &lesson),
        [true]
    );
}

#[test]
fn way_back_names_the_step_and_undoes_only_what_broke_it() {
    let mut reader = Reader::open(&colors(), 1);
    reader.enter("put mine 1");
    assert_eq!(
        reader.enter("compaction 3"),
        Standing::OffScript(2, Difference::Compaction)
    );
    reader.enter("put later 1");
    reader.press();
    assert!(reader.player.has_rewound());
    assert_eq!(
        (
            reader.standing(),
            reader.player.index(),
            reader.store().revision()
        ),
        (Standing::Adapted, 1, 3)
    );
}

#[test]
fn changed_value_is_never_restored_as_the_old_one() {
    let mut reader = Reader::open(&colors(), 3);
    assert_eq!(
        reader.enter("put color purple"),
        Standing::OffScript(4, Difference::Key("color".to_owned()))
    );
}

/// Returns what each of a few detours after the first step breaks in a variant of `format-9.story`.
fn broken_by_detours(text: &str) -> [Option<Difference>; 5] {
    let lesson = parse("drinks", text).expect("a valid lesson");
    let detours = [
        "put menu/tea green",
        "del size",
        "del note",
        "sim kill infra3",
        "sim stop infra1; sleep 5; sim restart infra1; sleep 5",
    ];
    detours.map(|line| match Reader::open(&lesson, 1).enter(line) {
        Standing::OffScript(_, difference) => Some(difference),
        _ => None,
    })
}

const FORMAT_9: &str = include_str!("../../data/format-9.story");

fn differences_that_the_drinks_lesson_notices() -> [Option<Difference>; 5] {
    let key = |name: &str| Some(Difference::Key(name.to_owned()));
    [
        key("menu/tea"),
        key("size"),
        None,
        Some(Difference::Members),
        Some(Difference::Leader),
    ]
}

#[test]
fn older_lesson_depends_on_what_its_text_mentions() {
    assert_eq!(
        broken_by_detours(FORMAT_9),
        differences_that_the_drinks_lesson_notices()
    );
    let current = parse("drinks", FORMAT_9).expect("a valid lesson");
    assert!(
        current.steps[1]
            .dependencies
            .output
            .contains(&"OK".to_owned())
    );
    for head in (1..=8)
        .map(|format| format!("format {format}"))
        .chain([String::new()])
    {
        let older = parse("drinks", &FORMAT_9.replace("format 9", &head)).expect("a valid lesson");
        assert_eq!(older.steps, current.steps, "{head}");
    }
}

#[test]
fn only_declarations_decide_what_a_step_depends_on() {
    let undeclared = FORMAT_9.replace("format 9", FORMAT_LINE);
    assert_eq!(broken_by_detours(&undeclared), [const { None }; 5]);
    let declared = undeclared
        .replace(
            "title Pay",
            "title Pay\ndepends keys menu/tea size\ndepends values 'earl grey'",
        )
        .replace("show store", "show store\ndepends members leader term");
    let reworded = declared
        .replace(
            "The `menu/tea` is `earl grey`, and the size is large.",
            "Never mind the `note`.",
        )
        .replace(
            "The leader is infra1, in term 2.",
            "The first server still decides.",
        );
    for text in [declared, reworded] {
        assert_eq!(
            broken_by_detours(&text),
            differences_that_the_drinks_lesson_notices(),
            "{text}"
        );
    }
}

#[test]
fn invalid_declaration_is_reported_at_its_line() {
    for line in [
        "depends",
        "depends keys",
        "depends leader tea",
        "depends output \"OK",
    ] {
        let text = format!("title T\nstep\ntitle S\n{line}\n$ put a 1\nexpect put a");
        assert_eq!(parse("a", &text).expect_err(line).line, 4, "{line}");
    }
}

#[test]
fn goal_reached_another_way_is_recognized() {
    let mut reader = Reader::open(&colors(), 3);
    assert_eq!(reader.enter("del col --prefix"), Standing::OwnWay);
    assert!(reader.is_step_finished());

    let mut reader = Reader::open(&parse("tour", TOUR).expect("the tour parses"), 0);
    (0..2).for_each(|_| reader.press());
    assert_eq!(reader.enter("put hello etcd"), Standing::Adapted);
    assert_eq!(reader.enter("put city paris"), Standing::OwnWay);
    reader.press();
    assert_eq!((reader.player.index(), reader.store().revision()), (3, 4));
}

#[test]
fn read_typed_ahead_of_its_write_runs_again() {
    let mut reader = Reader::open(&colors(), 0);
    assert_eq!(reader.enter("etcdctl get color"), Standing::Adapted);
    (0..2).for_each(|_| reader.press());
    assert!(reader.is_step_finished());
}

/// Only the full tier makes enough detours to reach the limit.
#[test]
fn detours_beyond_the_branch_limit_replace_the_oldest() {
    let mut reader = Reader::open(&colors(), 4);
    let (detours, branches) = by_tier((20, 21), (300, 256));
    for detour in 0..detours {
        if detour % 20 == 0 {
            reader.enter("put mine 1");
        }
        assert!(reader.enter("compaction 7").needs_return());
        reader.press();
    }
    reader.finish();
    assert_eq!(reader.session.branch_names().len(), branches);
    let mut reopened = Session::from_script(&reader.session.script()).expect("the script replays");
    assert_eq!(
        (reopened.hash(), reopened.format_branches()),
        (reader.session.hash(), reader.session.format_branches())
    );
    reopened
        .seek(Seek::To(Micros::ZERO))
        .expect("the history is whole");
}

#[test]
fn tour_recovers_from_time_that_passed_without_a_command() {
    let mut reader = Reader::open(&parse("tour", TOUR).expect("the tour parses"), 0);
    while reader.player.stage().title.en != "Attach two keys" {
        reader.press();
    }
    reader.session.advance(Micros::from_secs(20));
    assert_eq!(reader.enter("put mine 1"), Standing::Drifted);
    reader.press();
    assert_eq!(reader.player.stage().title.en, "Five seconds left");
}
