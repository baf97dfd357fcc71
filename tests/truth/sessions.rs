//! Plays seeded random sessions, as the playground does.

use session::{
    ALL_MEMBERS, FIRST_SHELL, Input, Session,
    model::{ConsoleEntry, ConsoleQuery},
    script::parse_config,
    view::ShellState,
};
use units::{Micros, Rng};

/// In a line, `#` and `@` stand for two members' numbers, and `%E` for the flag that selects the first of them.
const COMMANDS: &[&str] = &[
    "put a #",
    "put b @ %E",
    "put b # %E --command-timeout=1s",
    "put c 3 %E & put c 4",
    "get a",
    "get a %E --command-timeout=2s & get b %E",
    "get a --consistency=s %E",
    "get b --consistency=s %E",
    "get a --rev=2 --consistency=s %E",
    "del a",
    "watch a --prefix %E",
    "watch b --rev=2",
    "lease grant 3; put a 5 --lease=$LEASE",
    "lease grant #; put d 6 --lease=$LEASE",
    "lease grant 2; timeout 3 etcdctl lease keep-alive $LEASE %E",
    "lease keep-alive --once $LEASE %E",
    "lease timetolive $LEASE %E",
    "printf 'value(\"a\") = \"1\"\\n\\nput a 2\\n\\n\\n' | etcdctl txn",
    "lock m --ttl=3 -- sleep 1",
    "curl -s 127.0.0.1:2379/v3/kv/put -d '{\"key\":\"YQ==\",\"value\":\"Ng==\"}'",
    "put e 1 --lease=1234",
    "compaction 2",
    "endpoint status %E",
    "timeout 0.1 etcdctl get a %E",
];

const FAULTS: &[&str] = &[
    "sim kill infra#",
    "sim kill %L",
    "sim kill %L",
    "sim kill infra# --power",
    "sim stop %L",
    "sim restart infra#",
    "sim restart %D",
    "sim restart %D",
    "sim restart %D",
    "sim isolate infra#",
    "sim isolate %L",
    "sim heal",
    "sim heal",
    "sim heal",
    "sim freeze infra#",
    "sim freeze %L; sleep 2; sim thaw %L",
    "sim thaw infra#",
    "sim cut infra# infra@",
    "sim cut %L > infra@",
    "sim partition %L infra#",
    "sim elect infra#",
    "sim timeout infra#",
    "sim loss infra# infra@ 30%",
    "sim delay infra# > infra@ 250ms",
    "sim delay %L infra@ 500ms",
    "sim disk infra# slow 40ms",
    "sim disk infra# slow 700ms",
];

const RARE_FAULTS: &[&str] = &[
    "sim duplicate infra# infra@ 30%",
    "sim reorder infra# infra@ 30%",
    "sim loss infra# infra@ 100%",
    "sim drift infra# +30%",
    "sim skew infra# +5s",
    "sim disk infra# full",
    "sim disk %D tear",
    "sim disk %D damage",
    "sim disk %D wipe",
    "sim restart infra# --force-new-cluster",
    "sim drop %M",
    "sim hold %M",
    "sim delay %M 900ms",
    "sim rule acknowledge-after-sync off",
    "sim rule commit-own-term-only off",
    "member remove %I",
    "move-leader %I",
];

pub(crate) fn pick<'a, T>(rng: &mut Rng, all: &'a [T]) -> &'a T {
    &all[rng.below(all.len() as u64) as usize]
}

/// Returns a line that may still have placeholders which depend on the cluster's state.
fn random_template(rng: &mut Rng, members: usize) -> String {
    let list = *pick(
        rng,
        &[
            COMMANDS,
            COMMANDS,
            COMMANDS,
            COMMANDS,
            COMMANDS,
            COMMANDS,
            COMMANDS,
            COMMANDS,
            FAULTS,
            FAULTS,
            FAULTS,
            FAULTS,
            FAULTS,
            FAULTS,
            RARE_FAULTS,
        ],
    );
    let [one, other] = [(); 2].map(|()| 1 + rng.below(members as u64));
    let port = if one == 1 {
        "2379".to_owned()
    } else {
        format!("{one}2379")
    };
    let line = pick(rng, list)
        .replace('#', &one.to_string())
        .replace('@', &other.to_string());
    line.replace("%E", &format!("--endpoints=127.0.0.1:{port}"))
}

/// Returns a line for an edit.
pub(crate) fn random_line(rng: &mut Rng, members: usize) -> String {
    let line = random_template(rng, members);
    ["%L", "%D", "%M", "%I"]
        .into_iter()
        .fold(line, |line, placeholder| {
            line.replace(placeholder, "infra1")
        })
}

/// Fills in the leader, a member that is down, a message in flight and a member's ID.
fn fill(line: &str, session: &Session, rng: &mut Rng) -> String {
    let world = session.world();
    let down = world.nodes().position(|node| node.server().is_none());
    let message = world
        .packets_in_flight()
        .first()
        .map_or(1, |packet| packet.id);
    let id = pick(rng, &Vec::from_iter(world.nodes())).identity().id;
    line.replace("%L", &format!("infra{}", world.leader().unwrap_or(0) + 1))
        .replace("%D", &format!("infra{}", down.unwrap_or(0) + 1))
        .replace("%M", &format!("m{message}"))
        .replace("%I", &format!("{:x}", id.0))
}

pub(crate) fn cluster(settings: &str) -> Session {
    let mut session =
        Session::with_ready_cluster(parse_config(settings).expect("the settings are valid"));
    let (shell, endpoint) = (FIRST_SHELL.to_owned(), ALL_MEMBERS.to_owned());
    assert_eq!(
        session.apply_input(Input::Endpoint { shell, endpoint }),
        Ok(())
    );
    session
}

/// Types a line, and lets `ms` pass.
pub(crate) fn enter(session: &mut Session, line: &str, ms: u64) {
    let mut shell = session.prompt_shell().to_owned();
    if session.shell_state(&shell) != Some(ShellState::Idle) {
        let (copy, name) = session.shell_copy(&shell);
        if session.apply_input(copy).is_ok() {
            shell = name;
        }
    }
    let line = line.to_owned();
    assert_eq!(session.apply_input(Input::Submit { shell, line }), Ok(()));
    session.advance(Micros::from_ms(ms));
}

pub(crate) fn entries(session: &Session) -> Vec<ConsoleEntry> {
    session.console(&ConsoleQuery::latest(usize::MAX)).entries
}

/// Returns the session, and the generator for the choices that follow.
pub(crate) fn random_session(seed: u64) -> (Session, Rng) {
    let (mut rng, members) = (
        Rng::new(seed),
        [3, 5, 2, 7, 1, 4, 6, 3, 5, 3][seed as usize % 10],
    );
    let link = pick(
        &mut rng,
        &[
            "1ms+0ms",
            "1ms+4ms",
            "1ms+4ms",
            "20ms+30ms",
            "150ms+100ms",
            "300ms+50ms",
            "400ms+100ms",
        ],
    );
    let sync = pick(&mut rng, &["1ms+2ms", "1ms+2ms", "20ms+60ms"]);
    let (release, cuts) = (
        pick(&mut rng, &["3.7", "3.5"]),
        pick(&mut rng, &["stall", "stall", "drop"]),
    );
    let pre_vote = pick(&mut rng, &[true, true, true, false]);
    let mut session = cluster(&format!(
        "seed={seed} members={members} link={link} sync={sync} release={release} cuts={cuts} pre-vote={pre_vote}"
    ));
    for _ in 0..16 {
        let line = fill(&random_template(&mut rng, members), &session, &mut rng);
        let pause = *pick(&mut rng, &[0, 2, 12, 300, 300, 1_500, 3_000]);
        // A click injects a fault without a command.
        match session
            .parse_faults(&line)
            .filter(|faults| faults.len() == 1 && rng.below(3) == 0)
        {
            Some(mut faults) => {
                drop(session.apply_input(Input::Fault(faults.remove(0))));
                session.advance(Micros::from_ms(pause));
            }
            None => enter(&mut session, &line, pause),
        }
    }
    (session, rng)
}
