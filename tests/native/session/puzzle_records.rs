//! Tests that the puzzle records of each release keep their meaning. Puzzles have no editions, so a
//! stored attack is replayed against today's level. The files in `tests/data/puzzle-records` must
//! never change.

use std::{collections::BTreeMap, fs};

use lesson::puzzle::{LEVELS, Move};
use serde_json::Value;
use session::play::puzzle::Variant;

use super::puzzles::open;

/// Returns the name of the level and the record, for every record of every release.
fn released_records() -> Vec<(String, Value)> {
    let mut records = Vec::new();
    for entry in fs::read_dir("tests/data/puzzle-records").expect("the directory exists") {
        let path = entry.expect("the directory can be read").path();
        if path.extension() != Some("json".as_ref()) {
            continue;
        }
        let text = fs::read_to_string(&path).expect("the file is readable");
        let storage: BTreeMap<String, String> = serde_json::from_str(&text).expect("valid JSON");
        records.extend(storage.iter().map(|(key, record)| {
            let name = key.trim_start_matches("etcdscope.puzzle.").to_owned();
            (name, serde_json::from_str(record).expect("a valid record"))
        }));
    }
    assert!(!records.is_empty());
    records
}

#[test]
fn released_attacks_still_win_at_par() {
    for (name, record) in released_records() {
        assert!(LEVELS.iter().any(|level| level.name == name), "{name}");
        let game = open(&name, Variant::Original);
        let attack = record["attack"].as_str().expect("the level was won");
        let moves: Vec<Move> = attack
            .split_terminator('\t')
            .map(|text| game.puzzle().parse_move(text).expect(text))
            .collect();
        let game = game.with_moves(&moves);
        assert!(game.is_won() && game.move_count() <= game.par(), "{name}");
    }
}

#[test]
fn released_fixes_still_compile_and_their_picks_are_still_right() {
    let mut records = released_records();
    records.retain(|(_, record)| record["patchStar"] == true);
    assert!(!records.is_empty());
    for (name, record) in records {
        let code = record["code"].as_str().expect("the user typed a fix");
        let game = open(&name, Variant::Code(code.to_owned()));
        let right = game
            .puzzle()
            .patches
            .iter()
            .position(|patch| patch.is_right());
        assert_eq!(record["firstPick"], Value::from(right), "{name}");
    }
}
