//! Property tests of the playground over realistic stores: its picture, its actions, its look
//! into the future, and its previews and repairs of commands.

mod actions;
mod future;
mod jobs;
mod picture;
mod preview;
mod repairs;
mod scenes;
mod store;

use std::collections::BTreeMap;

use bytes::Bytes;

use super::*;
use etcd::api::KeyValue;
use playground_logic::{ActionKind, Step, Subject};
use session::model::{ModelQuery, StoreModel};
use units::LeaseId;

const PREFIXES: [&str; 7] = [
    "/shop/orders/",
    "/shop/instances/api-",
    "/registry/pods/default/web-",
    "服务/订单/",
    "user:",
    "job",
    "/shop/",
];
const ALL_ENDPOINTS: &str = "--endpoints=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

fn pick<T: Clone>(rng: &mut Rng, all: &[T]) -> T {
    all[rng.below(all.len() as u64) as usize].clone()
}

/// Returns a command of a user who works with JSON, loops, prefixes and leases.
fn realistic_command(session: &Session, rng: &mut Rng) -> String {
    let prefix = pick(rng, &PREFIXES);
    let key = format!("{prefix}{}", rng.below(12));
    let value = format!(
        r#"'{{"db":"pg-{}","pool":{}}}'"#,
        rng.below(2),
        rng.below(3)
    );
    let leases: Vec<LeaseId> = session
        .leases()
        .leases
        .iter()
        .map(|lease| lease.id)
        .collect();
    let lease = (!leases.is_empty()).then(|| pick(rng, &leases));
    let revision = session.cluster().revision;
    match (rng.below(16), lease) {
        (0 | 1, _) => format!(
            "for i in $(seq {}); do etcdctl put {prefix}$i x; done",
            3 + rng.below(18)
        ),
        (2, _) => format!("etcdctl del {prefix} --prefix"),
        (3, _) => format!("etcdctl del {key}"),
        (4, _) => format!("for i in $(seq 6); do etcdctl del {prefix}$i; done"),
        (5, _) if rng.below(3) == 0 => format!(
            "etcdctl compaction {}",
            revision - rng.below(revision.min(30))
        ),
        (6, _) => format!("sleep {}", 1 + rng.below(3)),
        (7 | 8, _) => format!("etcdctl lease grant {}", 3 + rng.below(40)),
        (9..=12, Some(id)) => format!("etcdctl put {key} {value} --lease={id}"),
        _ => format!("etcdctl put {key} {value}"),
    }
}

/// Runs some realistic commands. A few fail, such as a put with a lease that has just expired.
fn work(session: &mut Session, rng: &mut Rng, commands: usize) {
    for _ in 0..commands {
        let line = realistic_command(session, rng);
        run(session, &line);
    }
}

fn model(session: &Session, span: u64) -> StoreModel {
    session.store_model(&ModelQuery::new(session.best_informed_member(), span))
}

/// Returns the engine's keys at a revision, or at the newest for 0.
fn keys_at(session: &Session, revision: u64) -> BTreeMap<Bytes, KeyValue> {
    let store = &session
        .world()
        .node(session.best_informed_member())
        .expect("the member exists")
        .state()
        .store;
    let read = |key: &Bytes| {
        Some((
            key.clone(),
            store
                .get_at(key, revision.cast_signed())
                .expect("the revision is readable")?,
        ))
    };
    store.keys(b"").filter_map(read).collect()
}

fn lease_ids(session: &Session) -> Vec<LeaseId> {
    session
        .leases()
        .leases
        .iter()
        .map(|lease| lease.id)
        .collect()
}

fn grant(session: &mut Session, ttl: u64) -> LeaseId {
    let printed = stdout_of(session, &format!("etcdctl lease grant {ttl}"));
    LeaseId(
        i64::from_str_radix(printed.split(' ').nth(1).expect("an ID is printed"), 16)
            .expect("the ID is in hex"),
    )
}

fn actions_of(session: &Session, subject: &Subject) -> Vec<playground_logic::Action> {
    playground_logic::actions(session, session.best_informed_member(), SHELL, subject)
}

fn find_action(
    session: &Session,
    subject: &Subject,
    kind: &ActionKind,
) -> playground_logic::Action {
    let actions = actions_of(session, subject);
    let found = actions.iter().find(|action| action.kind == *kind);
    found
        .unwrap_or_else(|| panic!("no {kind:?} in {actions:?}"))
        .clone()
}

/// Enters a line in a new shell, and returns what it has printed after 300 ms.
fn enter(session: &mut Session, line: &str) -> String {
    let name = session.free_shell_name();
    session
        .apply_input(Input::OpenShell { name: name.clone() })
        .expect("a shell can be opened");
    submit(session, &name, line);
    advance(session, Micros::from_ms(300));
    let report = session.output(&name).expect("the command has started");
    assert_eq!(String::from_utf8_lossy(&report.stderr), "", "{line}");
    String::from_utf8_lossy(&report.stdout).into_owned()
}

/// Performs an action as the inspector does, and returns its output.
fn perform(session: &mut Session, action: &playground_logic::Action) -> String {
    match action.step.clone().expect("the action is available") {
        Step::Type(command) => enter(session, &command.text),
        Step::Interrupt(shell) => {
            session
                .apply_input(Input::Interrupt { shell })
                .expect("the shell exists");
            advance(session, Micros::from_ms(300));
            String::new()
        }
    }
}

fn act(session: &mut Session, subject: &Subject, kind: &ActionKind) -> String {
    let action = find_action(session, subject, kind);
    perform(session, &action)
}
