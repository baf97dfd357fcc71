//! Round trips of routes and screens.

use super::{Param, PlaygroundOptions, Route, Screen};
use units::Rng;

fn random_text(rng: &mut Rng) -> String {
    let parts = [
        "a", "7", " ", "+", "&", "=", "#", "?", "%", "%41", "/", "\n", "租约",
    ];
    (0..rng.below(6))
        .map(|_| parts[rng.below(parts.len() as u64) as usize])
        .chain(["z"])
        .collect()
}

#[test]
fn every_screen_survives_printing_and_parsing_and_keeps_the_settings() {
    let mut rng = Rng::new(1);
    let mut route = Route::parse("https://example.org/app/?utm=%zz&door=go&run=x#v1,abc");
    for _ in 0..2_000 {
        let (name, number, world) = (
            random_text(&mut rng),
            rng.below(40) as usize,
            random_text(&mut rng),
        );
        let screen = match rng.below(16) {
            0 => Screen::Start,
            1 => Screen::Tour { stage: number },
            2 => Screen::Playground,
            3 => Screen::Catalog,
            4 => Screen::Lesson {
                name,
                step: number.checked_sub(10),
            },
            5 => Screen::Custom,
            6 => Screen::Homework(name),
            7 => Screen::Challenge(name),
            8 => Screen::Sheet(name),
            9 => Screen::Error(name),
            10 => Screen::Figures,
            11 => Screen::Puzzle(name),
            12 => Screen::Plan(name),
            13 => Screen::GradeBook,
            14 => Screen::MyWork,
            _ => Screen::Editor {
                from_session: number < 20,
            },
        };
        route = route.with(Param::World, &world).with_screen(&screen);
        let url = route.to_string();
        let parsed = Route::parse(&url);
        assert_eq!(
            (&parsed, parsed.screen(), parsed.get(Param::World)),
            (&route, screen, Some(world)),
            "{url}"
        );
        assert!(
            url.starts_with("?utm=%zz&") && !parsed.has(Param::Run) && !parsed.has_session(),
            "{url}"
        );
    }
}

#[test]
fn a_lesson_link_needs_no_query_but_homework_takes_precedence() {
    let screen = |url| Route::parse(url).screen();
    assert_eq!(screen("#lesson-v1,abc"), Screen::Custom);
    assert_eq!(screen("?mode=playground#lesson-v1,abc"), Screen::Custom);
    assert_eq!(
        screen("?homework=custom#lesson-v1,abc"),
        Screen::Homework("custom".to_owned())
    );
}

#[test]
fn punctuation_after_a_link_changes_nothing() {
    for link in [
        "?lesson=core-keys",
        "?lesson=partition&goto=3",
        "?homework=partition.1.4&answers=hidden",
        "?puzzle=kingmaker&assigned=1",
        "?puzzle=kingmaker&moves=d2FpdA-_",
        "?lecture=1_text.2.%E7%A7%9F%E7%BA%A6%E3%80%82_end",
        "?task=slow-3",
        "?puzzle=",
    ] {
        for after in [").", ",", "。", "）！", "%29.", "%E3%80%82", "%22%3E"] {
            let route = Route::parse(&format!("{link}{after}"));
            assert_eq!(route, Route::parse(link), "{link}{after}");
        }
    }
    assert!(Route::parse("?lesson=partition&present).").has(Param::Present));
    let commands = Route::parse("?run=echo+$(date)").get(Param::Run);
    assert_eq!(commands.as_deref(), Some("echo $(date)"));
}

#[test]
fn every_combination_of_options_survives_a_url() {
    for bits in 0..8 {
        let [shows_messages, has_one_endpoint, has_steady_clock] =
            [1, 2, 4].map(|bit| bits & bit != 0);
        let options = PlaygroundOptions {
            shows_messages,
            has_one_endpoint,
            has_steady_clock,
        };
        let url = Route::default().with_playground(options).to_string();
        assert_eq!(
            Route::parse(&url).options().unwrap_or_default(),
            options,
            "{url}"
        );
    }
    assert_eq!(
        Route::parse("?mode=workbench").options(),
        Some(PlaygroundOptions::ALL)
    );
    assert_eq!(Route::parse("?mode=playground").options(), None);
}
