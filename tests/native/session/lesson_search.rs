//! The catalog's search finds the lesson or the short answer for the questions that people ask
//! most.

use lesson::{ANSWERS, Hit, errors, lesson_summaries, parse_answers, search, search_index};

/// Common search queries. Each line has the acceptable lessons and answers, then the question in
/// English and in Chinese.
const QUESTIONS: &str = include_str!("lesson_search.txt");

fn build_search_fn() -> impl Fn(&str) -> Vec<Hit> {
    let answers = parse_answers(ANSWERS).expect("the answers are valid");
    let index = search_index(&super::player::all_lessons(), &answers);
    let errors = errors::read(errors::TABLE).expect("the error catalog is valid");
    move |query| search(&index, &errors, query)
}

#[test]
fn common_questions_find_their_lesson_among_the_first_three_results() {
    let search = build_search_fn();
    let lines = QUESTIONS.lines().filter(|line| !line.starts_with('#'));
    let (mut question_count, mut missed) = (0, Vec::new());
    for (expected, questions) in lines.filter_map(|line| line.split_once(" | ")) {
        for question in questions.split(" | ") {
            let hits = search(question);
            let is_expected = |hit: &Hit| match hit {
                Hit::Lesson(name) | Hit::Answer(name) => {
                    expected.split(' ').any(|expected| expected == name)
                }
                Hit::Error(_) => false,
            };
            question_count += 1;
            if !hits.iter().take(3).any(is_expected) {
                missed.push(format!("{question}: {hits:?}"));
            }
        }
    }
    assert!(
        question_count >= 50 && missed.is_empty(),
        "{question_count} asked, missed:\n{}",
        missed.join("\n")
    );
}

#[test]
fn beginners_questions_find_their_lesson_first() {
    let search = build_search_fn();
    for (query, name) in [
        ("why 2 of 3", "core-elections"),
        ("应用场景", "use-cases"),
        ("Leader 选举", "leader"),
    ] {
        assert_eq!(search(query)[0], Hit::Lesson(name.to_owned()), "{query}");
    }
}

#[test]
fn every_title_finds_its_lesson_first() {
    let search = build_search_fn();
    for head in lesson_summaries() {
        for title in [&head.title.en, &head.title.zh] {
            let first = search(title)
                .into_iter()
                .find(|hit| !matches!(hit, Hit::Error(_)));
            assert_eq!(first, Some(Hit::Lesson(head.name.clone())), "{title}");
        }
    }
}

#[test]
fn a_pasted_log_finds_its_error_and_the_lesson_about_it() {
    let log = r#"{"level":"warn","ts":"2026-02-03T02:14:07.1Z","msg":"served a response","error":"etcdserver: mvcc: database space exceeded"}"#;
    let expected = [
        Hit::Error("no-space".to_owned()),
        Hit::Lesson("space".to_owned()),
    ];
    assert_eq!(build_search_fn()(log), expected);
}

#[test]
fn only_an_error_that_the_catalog_lacks_is_unknown() {
    let catalog = errors::read(errors::TABLE).expect("the error catalog is valid");
    for (text, is_unknown) in [
        ("etcdserver: key is not provided", true),
        ("etcdserver: lease already exists", true),
        ("Error: the moon is full", true),
        (r#"{"level":"warn","msg":"the moon is full"}"#, true),
        ("Error: etcdserver: mvcc: database space exceeded", false),
        ("why is my watch silent?", false),
    ] {
        assert_eq!(
            errors::is_unknown_error(&catalog, text),
            is_unknown,
            "{text}"
        );
    }
}

#[test]
fn every_answer_has_both_languages_and_an_existing_lesson() {
    let answers = parse_answers(ANSWERS).expect("the answers are valid");
    assert!(!answers.is_empty());
    for answer in answers {
        let mut texts = answer.says.iter().chain([&answer.title]);
        assert!(
            texts.all(|text| !text.en.is_empty() && !text.zh.is_ascii()),
            "{}",
            answer.name
        );
        assert!(
            lesson_summaries()
                .iter()
                .any(|head| head.name == answer.lesson),
            "{}",
            answer.name
        );
    }
    assert_eq!(parse_answers("answer a\n\nsay zh 没有英文"), Err(3));
}
