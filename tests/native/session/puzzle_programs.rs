//! The puzzles' Go programs print what they print with real Go against real etcd, both undisturbed and
//! under attack. `tests/data/puzzle-programs/README.md` says how to record that.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::puzzles::open;
use lesson::puzzle::{LEVELS, client_name};
use session::play::puzzle::{Game, Variant, client_output, program_source};

/// Returns each version of each program, after its attacks, and after each job whose own moves have no
/// faults. A right patch also gets the jobs with disturbances.
fn played_games() -> Vec<(String, Vec<String>, Game)> {
    let mut games = Vec::new();
    for level in LEVELS {
        let original = open(level.name, Variant::Original);
        let puzzle = original.puzzle();
        let patches = puzzle
            .patches
            .iter()
            .map(|patch| (patch.title.en.as_str(), &patch.code, &patch.attack));
        for (title, code, attack) in [("Original", &puzzle.code, &original.step().lines)]
            .into_iter()
            .chain(patches)
            .filter(|_| !puzzle.clients.is_empty())
        {
            let game = open(level.name, Variant::Code(code.text.clone()));
            let attacks = if attack.is_empty() {
                game.stored_attacks()
            } else {
                vec![puzzle.moves_of(attack)]
            };
            let jobs = puzzle
                .jobs
                .iter()
                .filter(|job| job.lines.iter().all(|line| line.text.starts_with("step")))
                .filter(|job| job.despite.is_empty() || attack.is_empty());
            let played = jobs
                .flat_map(|job| game.job_runs(job).map(|run| (job.given.clone(), run)))
                .chain(
                    attacks
                        .iter()
                        .map(|attack| (Vec::new(), game.run_attack(attack).game)),
                );
            games.extend(
                played.map(|(given, game)| (format!("{}: {title}", level.name), given, game)),
            );
        }
    }
    // On real etcd, a write that times out during an outage is sometimes committed and sometimes lost.
    let is_outage = |played: &String| played.starts_with("isolate") || played.starts_with("freeze");
    games.retain(|(.., game)| !moves_of(game).iter().any(is_outage));
    games
}

fn moves_of(game: &Game) -> Vec<String> {
    game.turns()
        .iter()
        .filter(|turn| !turn.is_skipped())
        .map(|turn| turn.played.to_string())
        .collect()
}

fn case_for_recorder((title, given, game): &(String, Vec<String>, Game)) -> Value {
    json!({
        "title": title,
        "source": program_source(game.puzzle(), game.code()),
        "setup": game.step().task.iter().flat_map(|task| &task.setup).map(|line| &line.text).chain(given).collect::<Vec<_>>(),
        "members": game.puzzle().clients.iter().map(|client| client.member).collect::<Vec<_>>(),
        "moves": moves_of(game),
    })
}

#[test]
fn programs_print_what_they_print_against_real_etcd() {
    let (games, mut text) = (played_games(), String::new());
    if let Ok(path) = std::env::var("PUZZLE_CASES") {
        std::fs::write(
            path,
            games
                .iter()
                .map(case_for_recorder)
                .collect::<Value>()
                .to_string(),
        )
        .expect("the path is writable");
    }
    for (title, _, game) in &games {
        _ = writeln!(text, "# {title}: {}", moves_of(game).join(", "));
        for name in (0..game.puzzle().clients.len()).map(client_name) {
            for line in client_output(game.session(), name) {
                _ = writeln!(text, "{name} {}", line.text);
            }
        }
    }
    let random_id = regex_lite::Regex::new("[0-9a-f]{16}").expect("it is valid");
    let text = random_id.replace_all(&text, "ID");
    let recorded = std::fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/data/puzzle-programs/output.golden"
    ))
    .expect("there is a recording");
    let different: Vec<_> = text
        .split("# ")
        .zip(recorded.split("# "))
        .filter(|(ours, real)| ours != real)
        .collect();
    assert!(text == recorded, "{different:#?}");
}
