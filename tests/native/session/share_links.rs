//! Tests that share links are short enough to paste anywhere, restore their session, and detect
//! damage.

use super::*;
use session::{
    link::{LinkError, fragment, packed, validate_script},
    script::Playback,
};

/// The deflate level that browsers use.
const COMPRESSION_LEVEL: u8 = 6;

/// The maximum length of the link for 200 commands, excluding the web app's URL.
const LINK_CHARS_MAX: usize = 2_500;

fn encode_link(session: &Session) -> String {
    let payload = session
        .link_payload()
        .expect("the session has its full history");
    fragment(&miniz_oxide::deflate::compress_to_vec(
        &payload,
        COMPRESSION_LEVEL,
    ))
}

fn decode_link(link: &str) -> Result<String, LinkError> {
    let packed = packed(link)?.expect("the text is a share link");
    let text = miniz_oxide::inflate::decompress_to_vec(&packed).map_err(|_| LinkError::Packing)?;
    validate_script(text)
}

fn replay_link(link: &str) -> Result<Playback, LinkError> {
    let mut playback = Playback::new(&decode_link(link)?).map_err(LinkError::Script)?;
    while !playback
        .play_next_events(1_000)
        .map_err(LinkError::Script)?
    {}
    Ok(playback)
}

/// Returns a random session like a teacher's demonstration, with two shells, prefixed keys, leases,
/// watches and faults.
fn random_classroom_session(seed: u64, commands: usize) -> Session {
    let mut rng = Rng::new(seed);
    let mut session = ready_session();
    let mut shell = SHELL;
    let open = Input::OpenShell {
        name: "shell 2".to_owned(),
    };
    session.apply_input(open).expect("the shell name is unused");
    for _ in 0..commands {
        if rng.chance(120_000) {
            shell = if shell == SHELL { "shell 2" } else { SHELL };
        }
        if session.shell_state(shell) != Some(ShellState::Idle) {
            let shell = shell.to_owned();
            session
                .apply_input(Input::Interrupt { shell })
                .expect("the shell exists");
        }
        submit(&mut session, shell, &random_classroom_command(&mut rng));
        // Pause for a few seconds between commands, in whole milliseconds as the web app does.
        advance(&mut session, Micros::from_ms(700 + rng.below(12_000)));
    }
    session
}

fn random_classroom_command(rng: &mut Rng) -> String {
    let mut choose = |options: &[&str]| {
        let index = rng.below(options.len() as u64);
        options[usize::try_from(index).expect("the index fits in usize")].to_owned()
    };
    let key = choose(&[
        "/app/config/port",
        "/app/config/host",
        "/app/users/7",
        "/app/users/12",
        "/services/web/1",
        "/services/web/2",
        "/lock/job",
        "hello",
        "counter",
    ]);
    let value = choose(&[
        "8080",
        "9090",
        "localhost",
        "example.org",
        "world",
        "hello again",
        "1",
        "2",
        "{\"name\":\"ada\"}",
        "on",
        "off",
        "v2",
    ]);
    let member = choose(&["infra1", "infra2", "infra3"]);
    match choose(&[
        "put", "put", "put", "put", "put", "get", "get", "get", "get", "prefix", "del", "watch",
        "rev", "grant", "status", "json", "members", "kill", "restart", "cut", "heal", "txn",
    ])
    .as_str()
    {
        "put" if value.contains([' ', '"']) => format!("etcdctl put {key} '{value}'"),
        "put" => format!("etcdctl put {key} {value}"),
        "get" => format!("etcdctl get {key}"),
        "prefix" => "etcdctl get /app --prefix".to_owned(),
        "del" => format!("etcdctl del {key}"),
        "watch" => "etcdctl watch /app --prefix".to_owned(),
        "rev" => format!("etcdctl get {key} --rev={}", choose(&["2", "5", "9", "14"])),
        "grant" => format!("etcdctl lease grant {}", choose(&["5", "10", "30", "60"])),
        "status" => "etcdctl endpoint status --cluster -w table".to_owned(),
        "json" => format!("etcdctl get {key} -w json"),
        "members" => "etcdctl member list".to_owned(),
        "kill" => format!("sim kill {member}"),
        "restart" => format!("sim restart {member}"),
        "cut" => format!("sim isolate {member}"),
        "heal" => "sim heal".to_owned(),
        _ => format!(
            "etcdctl txn <<EOF\nvalue(\"{key}\") = \"{value}\"\n\nput {key} new\n\nget {key}\nEOF"
        ),
    }
}

#[test]
fn link_with_200_commands_is_under_2500_characters() {
    for seed in 0..3 {
        let session = random_classroom_session(seed, 200);
        let link = encode_link(&session);
        println!("200 commands, seed {seed}: {} characters", link.len());
        assert!(
            link.len() < LINK_CHARS_MAX,
            "seed {seed}: {} characters",
            link.len()
        );
        let opened = replay_link(&link).expect("the link opens");
        assert!(!opened.has_hash_mismatch());
        assert_eq!(opened.into_session().hash(), session.hash());
    }
}

#[test]
fn damaged_links_are_detected() {
    let session = random_classroom_session(5, 30);
    let link = encode_link(&session);
    let damaged = |link: &str| replay_link(link).map(|playback| playback.has_hash_mismatch());
    assert_eq!(damaged(&link), Ok(false));
    let newer = link.replacen("v1", "v9", 1);
    assert_eq!(damaged(&newer), Err(LinkError::Version("9".to_owned())));
    let mut rng = Rng::new(3);
    for _ in 0..100 {
        let index = 3 + rng.below(link.len() as u64 - 3);
        let index = usize::try_from(index).expect("the index fits in usize");
        let short = &link[..index];
        assert_ne!(damaged(short), Ok(false), "{index} of {}", link.len());
        let mut bytes = link.clone().into_bytes();
        bytes[index] = if bytes[index] == b'A' { b'B' } else { b'A' };
        let changed = String::from_utf8(bytes).expect("the link is ASCII");
        // Some bits only affect the encoding, or the checksums that a later release compares.
        let same = replay_link(&changed)
            .is_ok_and(|playback| playback.into_session().hash() == session.hash());
        assert!(same || damaged(&changed) != Ok(false), "letter {index}");
    }
}

/// Editing and rerunning a Go program must not make the session's share link long. The test runs
/// ten versions of a program, and each may add only a little to the link.
#[test]
fn each_edit_of_a_program_adds_little_to_the_link() {
    let mut session = ready_session();
    let mut text = include_str!("../../data/goprograms/structures.go").to_owned();
    let mut lengths = Vec::new();
    for version in 0..10 {
        let (path, bytes) = ("main.go".to_owned(), text.clone().into_bytes().into());
        let file = session.apply_input(Input::File { path, bytes });
        file.expect("the file fits");
        submit(&mut session, SHELL, "go run main.go");
        advance(&mut session, Micros::from_secs(2));
        lengths.push(encode_link(&session).len());
        let mut offsets = text.match_indices("\n\t");
        let index = offsets
            .nth(5 * version + 9)
            .expect("the program has enough lines")
            .0;
        text.insert_str(index, &format!("\n\t// Version {version}."));
    }
    let max_growth = lengths.windows(2).map(|pair| pair[1] - pair[0]).max();
    assert!(lengths[0] > 1_000 && max_growth < Some(160), "{lengths:?}");
}
