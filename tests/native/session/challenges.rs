//! Tests for challenges. For every seed, a challenge can be solved by its reference solution and by
//! alternatives, is not solved by waiting, and reports common mistakes.

use bytes::Bytes;
use session::{
    Navigation, Seek, Session, Status,
    task::{Harm, Task, TaskKind, TaskResult},
};
use sim::{Config, Delay, Node, Power, normalized_host_port};
use units::Micros;

use std::{cell::Cell, collections::BTreeSet, io::Read as _};

const SEED_COUNT: u64 = 50;

/// The longest simulated time to wait for a command. No command in these tests takes that long.
const COMMAND_TIMEOUT: Micros = Micros::from_secs(60);

/// Returns a shell command substitution that expands to the ID of the member called `name`.
fn member_id_substitution(name: &str) -> String {
    format!("$(etcdctl member list | grep {name} | cut -d, -f1)")
}

fn challenge_result(session: &Session) -> TaskResult {
    session.task_result().expect("the session is a challenge")
}

fn advance_ms(session: &mut Session, ms: u64) {
    let span = Micros::from_ms(ms);
    session.advance(span);
}

/// Runs a command in the first shell and waits until it stops running or the timeout passes.
fn run_command(session: &mut Session, line: &str) {
    let ticket = session.exec("shell 1", line, None);
    let ticket = ticket.unwrap_or_else(|error| panic!("{line}: {error}"));
    let until = session.now() + COMMAND_TIMEOUT;
    while session.exec_poll(&ticket).status == Status::Running && session.now() < until {
        advance_ms(session, 100);
    }
}

/// Runs the commands in order, advances two more seconds, and returns the challenge's result.
pub(super) fn run_commands_and_evaluate(
    session: &mut Session,
    commands: &[impl AsRef<str>],
) -> TaskResult {
    commands
        .iter()
        .for_each(|text| run_command(session, text.as_ref()));
    advance_ms(session, 2_000);
    challenge_result(session)
}

/// Sets `ETCDCTL_ENDPOINTS` to all members, so that commands reach whichever member is up.
fn export_all_endpoints(session: &mut Session) {
    let members = session.world().config().members.iter();
    let all: Vec<String> = members
        .map(|member| normalized_host_port(&member.client_url))
        .collect();
    run_command(
        session,
        &format!("export ETCDCTL_ENDPOINTS={}", all.join(",")),
    );
}

/// Reads and decompresses a database file from the course's lesson directory.
pub(super) fn load_course_database(name: &str) -> Bytes {
    let path = format!("src/app/lesson/src/course/{name}.gz");
    let compressed = std::fs::File::open(path).expect("the database file exists");
    let mut bytes = Vec::new();
    let read = flate2::read::GzDecoder::new(compressed).read_to_end(&mut bytes);
    read.expect("the gzip file is valid");
    bytes.into()
}

/// Opens the challenge of this `kind` for every seed and runs `check` on it. Panics with a list of
/// the challenges that failed.
fn check_every_seed(kind: TaskKind, check: impl Fn(Task, Session) -> Result<(), TaskResult>) {
    let database = Task { kind, seed: 0 }
        .database_file_name()
        .map(load_course_database);
    let failure = |seed: u64| {
        let task = Task { kind, seed };
        let session = task.open(database.clone()).expect("the challenge opens");
        let failure = check(task, session).err()?;
        Some(format!("{task}: {:?} {:?}", failure.open, failure.harm))
    };
    let failure: Vec<String> = (0..SEED_COUNT).filter_map(failure).collect();
    assert!(failure.is_empty(), "{}", failure.join("\n"));
}

fn ok_or_challenge_result(condition: bool, result: TaskResult) -> Result<(), TaskResult> {
    if condition { Ok(()) } else { Err(result) }
}

fn is_solved_in_time_without_harm(result: &TaskResult) -> bool {
    result.solved && result.harm.is_empty() && result.in_time
}

#[test]
fn challenge_names_round_trip() {
    for kind in TaskKind::ALL {
        let task = Task { kind, seed: 17 };
        assert_eq!(Task::from_name(&task.to_string()), Some(task));
        assert_eq!(task.to_string(), format!("{}-17", kind.name()));
    }
    for name in [
        "replace",
        "replace-",
        "replace-017",
        "replace-+1",
        "etcd-cluster-1",
        "redis-keys",
    ] {
        assert_eq!(Task::from_name(name), None, "{name}");
    }
}

/// Asserts, for every seed, that the reference solution solves the challenge and that waiting does
/// not.
fn assert_challenge_is_solvable(kind: TaskKind) {
    check_every_seed(kind, |task, mut session| {
        assert_eq!(session.task(), Some(task));
        let first = challenge_result(&session);
        ok_or_challenge_result(!first.solved && first.harm.is_empty(), first)?;
        let mut idle = session.clone();
        advance_ms(&mut idle, 20_000);
        let idle = challenge_result(&idle);
        ok_or_challenge_result(!idle.solved && idle.harm.is_empty(), idle)?;
        let solution = task.solution();
        let solved = run_commands_and_evaluate(&mut session, &solution);
        ok_or_challenge_result(is_solved_in_time_without_harm(&solved), solved)?;
        // If the solution removes a member, the description must state how many members the cluster
        // should end up with.
        let removes = solution.iter().any(|line| line.contains("member remove"));
        let is_mentioned = task.statement().en.contains("the cluster back to");
        ok_or_challenge_result(is_mentioned || !removes, challenge_result(&session))
    });
}

#[test]
fn backup_challenge_is_solvable() {
    assert_challenge_is_solvable(TaskKind::Backup);
}

/// Returns a backup challenge's restore command as courses teach it, without the cluster flags.
fn short_restore_command(task: Task, directory: &str) -> String {
    let solution = task.solution();
    let mut commands = solution.iter().flat_map(|line| line.split(" && "));
    let full = commands.find(|command| command.starts_with("etcdutl"));
    let (start, _) = full
        .and_then(|line| line.split_once(" --"))
        .expect("the restore command has flags");
    format!("{start} --data-dir={directory}")
}

/// In the backup challenge, one requirement stays unmet if the user restores without editing the
/// manifest, or saves the snapshot only after restoring. Moving the manifest away and restoring
/// into etcd's own data directory is a valid solution.
#[test]
fn backup_challenge_requires_its_steps_in_order() {
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    check_every_seed(TaskKind::Backup, |task, mut session| {
        let solution = task.solution();
        let (certificates, save) = (&solution[0], &solution[1]);
        let restore = &short_restore_command(task, "/var/lib/etcd-from-backup");
        let change = &format!("sed -i 's#path: /var/lib/etcd$#&-from-backup#' {manifest}");
        let wait = &"sleep 40".to_owned();
        let mut late = session.clone();
        let half = run_commands_and_evaluate(&mut session, &[certificates, save, restore]);
        ok_or_challenge_result(!half.solved && half.open.len() == 1, half)?;
        let late =
            run_commands_and_evaluate(&mut late, &[certificates, restore, change, wait, save]);
        ok_or_challenge_result(!late.solved && late.open.len() == 1, late)?;
        let other = [
            format!("mv {manifest} /tmp; sleep 10; rm -r /var/lib/etcd"),
            restore.replace("/var/lib/etcd-from-backup", "/var/lib/etcd"),
            format!("mv /tmp/etcd.yaml {manifest}; sleep 40"),
        ];
        let solved = run_commands_and_evaluate(&mut session, &other);
        ok_or_challenge_result(is_solved_in_time_without_harm(&solved), solved)
    });
}

/// A user who is told about one broken member does not look for a second one, so the challenge
/// description must mention any other member that is down.
#[test]
fn challenge_description_mentions_an_additional_down_member() {
    for (kind, usually_down, text) in [
        (TaskKind::Replace, 1, "Another member is also down"),
        (TaskKind::Full, 0, "one member is down"),
    ] {
        check_every_seed(kind, |task, session| {
            let nodes = session.world().nodes();
            let down = nodes.filter(|node| node.power() == Power::Down).count();
            let is_mentioned = task.statement().en.contains(text);
            ok_or_challenge_result(
                is_mentioned == (down > usually_down),
                challenge_result(&session),
            )
        });
    }
}

#[test]
fn replace_member_challenge_is_solvable() {
    assert_challenge_is_solvable(TaskKind::Replace);
}

#[test]
fn no_space_challenge_is_solvable() {
    assert_challenge_is_solvable(TaskKind::Full);
}

#[test]
fn lost_quorum_challenge_is_solvable() {
    assert_challenge_is_solvable(TaskKind::Alone);
}

#[test]
fn damaged_member_challenge_is_solvable() {
    assert_challenge_is_solvable(TaskKind::Damaged);
}

#[test]
fn slow_writes_challenge_is_solvable() {
    assert_challenge_is_solvable(TaskKind::Slow);
}

fn find_member_name(session: &Session, predicate: impl Fn(&Node) -> bool) -> Option<String> {
    let mut nodes = session.world().nodes();
    nodes
        .find(|node| predicate(node))
        .map(|node| node.member().name.clone())
}

/// Restarts every member that is down, and then replaces the one that stays down with a learner
/// that has a different name.
#[test]
fn broken_member_can_be_replaced_by_a_learner_with_another_name() {
    for kind in [TaskKind::Replace, TaskKind::Damaged] {
        check_every_seed(kind, |_, mut session| {
            export_all_endpoints(&mut session);
            let down = |node: &Node| node.power() == Power::Down;
            let names = session.world().nodes().filter(|node| down(node));
            let names: Vec<String> = names.map(|node| node.member().name.clone()).collect();
            for name in &names {
                run_command(&mut session, &format!("sim restart {name}"));
            }
            run_command(&mut session, "sleep 6");
            let dead = find_member_name(&session, down).expect("one member stays down");
            let spare = Config::tutorial_member(9);
            let added = run_commands_and_evaluate(
                &mut session,
                &[
                    format!("etcdctl member remove {}", member_id_substitution(&dead)),
                    format!(
                        "etcdctl member add spare --learner --peer-urls={}",
                        spare.peer_url
                    ),
                    format!("sim start spare {} {}", spare.peer_url, spare.client_url),
                    "sleep 6".to_owned(),
                ],
            );
            ok_or_challenge_result(!added.solved, added)?;
            let solved = run_commands_and_evaluate(
                &mut session,
                &[format!(
                    "etcdctl member promote {}",
                    member_id_substitution("spare")
                )],
            );
            ok_or_challenge_result(is_solved_in_time_without_harm(&solved), solved)
        });
    }
}

/// `--force-new-cluster` removes the healthy members, which the result reports as harm.
#[test]
fn unnecessary_force_new_cluster_is_reported_as_harm() {
    check_every_seed(TaskKind::Replace, |_, mut session| {
        let up = |node: &Node| node.power() == Power::Up;
        let one = find_member_name(&session, up).expect("a member is running");
        export_all_endpoints(&mut session);
        let forced = run_commands_and_evaluate(
            &mut session,
            &[format!("sim restart {one} --force-new-cluster")],
        );
        let is_removal = |harm: &Harm| matches!(harm, Harm::Removed(_));
        ok_or_challenge_result(!forced.solved && forced.harm.iter().any(is_removal), forced)
    });
}

#[test]
fn deleting_required_keys_is_reported_as_harm() {
    check_every_seed(TaskKind::Full, |task, mut session| {
        let mut another = session.clone();
        let deleted = run_commands_and_evaluate(
            &mut session,
            &["etcdctl del / --prefix", "etcdctl alarm disarm"],
        );
        let lost = |harm: &Harm| matches!(harm, Harm::Keys(..));
        ok_or_challenge_result(!deleted.solved && deleted.harm.iter().any(lost), deleted)?;
        // The key that filled the database counts too.
        let largest = "etcdctl get / --prefix --keys-only | grep log";
        run_command(&mut another, &format!("etcdctl del $({largest})"));
        let result = run_commands_and_evaluate(&mut another, &task.solution());
        ok_or_challenge_result(!result.solved && result.harm.iter().any(lost), result)
    });
}

#[test]
fn rewinding_into_the_setup_solves_no_challenge() {
    for kind in TaskKind::ALL {
        let task = Task { kind, seed: 1 };
        let database = task.database_file_name().map(load_course_database);
        let mut session = task.open(database).expect("the challenge opens");
        let opened = Session::with_ready_cluster(session.world().config().clone());
        session
            .seek(Seek::At(opened.position()))
            .expect("the setup is in the history");
        assert!(!challenge_result(&session).solved, "{task}");
        session
            .navigate(Navigation::Fork { name: None })
            .expect("a branch can be created");
        let result = run_commands_and_evaluate(&mut session, &["sleep 35"]);
        assert!(
            result.open[0].en.contains("the start of the challenge"),
            "{task}"
        );
    }
}

/// Runs `--force-new-cluster` on the running member with the shortest log. The challenge must
/// report harm if and only if another running member had a longer log or a stopped member still had
/// its data.
#[test]
fn force_new_cluster_on_a_member_with_a_shorter_log_is_reported_as_harm() {
    check_every_seed(TaskKind::Alone, |_, mut session| {
        let last = |node: &Node| node.disk().synced_index();
        let up = session
            .world()
            .nodes()
            .filter(|node| node.power() == Power::Up);
        let worst = up
            .min_by_key(|node| last(node))
            .expect("a member is running");
        let worst = worst.member().name.clone();
        let best = session
            .world()
            .nodes()
            .filter(|node| node.power() == Power::Up);
        let differ = best.map(last).max()
            != session
                .world()
                .nodes()
                .find(|node| node.member().name == worst)
                .map(last);
        let saved = find_member_name(&session, |node| {
            node.power() == Power::Down && !node.disk().is_wiped()
        });
        export_all_endpoints(&mut session);
        let forced = run_commands_and_evaluate(
            &mut session,
            &[format!("sim restart {worst} --force-new-cluster; sleep 3")],
        );
        ok_or_challenge_result(
            forced.harm.is_empty() != (differ || saved.is_some()),
            forced,
        )
    });
}

/// In some clusters, one survivor missed a write. Healing its links must not deliver that write.
#[test]
fn lost_quorum_leaves_a_survivor_behind_if_the_leader_failed() {
    let behind = Cell::new(0);
    check_every_seed(TaskKind::Alone, |_, session| {
        let nodes = session.world().nodes();
        let logs: BTreeSet<_> = nodes
            .filter(|node| node.power() == Power::Up)
            .map(|node| node.disk().synced_index())
            .collect();
        behind.set(behind.get() + u64::from(logs.len() > 1));
        Ok(())
    });
    assert!(behind.get() >= SEED_COUNT / 10, "{}", behind.get());
}

/// Saves a snapshot from the survivor with the longest log, and restores three new members from it.
#[test]
fn lost_quorum_can_be_solved_by_restoring_a_survivors_snapshot() {
    check_every_seed(TaskKind::Alone, |_, mut session| {
        let nodes = session.world().nodes();
        let up = nodes.filter(|node| node.power() == Power::Up);
        let best = up.max_by_key(|node| node.disk().synced_index());
        let best = best
            .expect("a member is running")
            .member()
            .client_url
            .clone();
        let members = [1, 2, 3].map(Config::tutorial_member);
        let peers = members.each_ref();
        let peers = peers.map(|member| format!("{}={}", member.name, member.peer_url));
        let save = format!(
            "etcdctl snapshot save s.db --endpoints={}",
            normalized_host_port(&best)
        );
        let restore = members.map(|member| {
            let (name, url) = (member.name, member.peer_url);
            format!(
                "etcdutl snapshot restore s.db --data-dir {name} --name {name} \
                 --initial-cluster {} --initial-advertise-peer-urls {url}",
                peers.join(",")
            )
        });
        let boot = "sim boot infra1 infra2 infra3; sleep 3".to_owned();
        let solved =
            run_commands_and_evaluate(&mut session, &[&[save][..], &restore, &[boot]].concat());
        ok_or_challenge_result(is_solved_in_time_without_harm(&solved), solved)
    });
}

/// `sim heal` does not repair the slow disk. Restarting the leader until a member with a fast disk
/// is elected is a valid solution.
#[test]
fn slow_disk_challenge_is_solved_by_changing_the_leader_not_by_sim_heal() {
    check_every_seed(TaskKind::Slow, |_, mut session| {
        let after_heal = run_commands_and_evaluate(&mut session.clone(), &["sim heal"]);
        ok_or_challenge_result(!after_heal.solved, after_heal)?;
        export_all_endpoints(&mut session);
        for _ in 0..6 {
            let leader = session
                .world()
                .leader()
                .and_then(|member_index| session.world().node(member_index));
            let slow = leader.filter(|node| node.disk().extra_delay() != Delay::default());
            let Some(name) = slow.map(|node| node.member().name.clone()) else {
                break;
            };
            run_command(&mut session, &format!("goreman run restart {name}"));
            advance_ms(&mut session, 3_000);
        }
        let solved = challenge_result(&session);
        ok_or_challenge_result(is_solved_in_time_without_harm(&solved), solved)
    });
}

#[test]
fn challenge_reports_time_without_a_leader_as_harm_until_the_session_is_rewound() {
    let task = Task {
        kind: TaskKind::Slow,
        seed: 1,
    };
    let mut session = task.open(None).expect("the challenge opens");
    let all = session
        .world()
        .nodes()
        .map(|node| node.member().name.clone());
    let all: Vec<String> = all.collect();
    let kill: Vec<String> = all.iter().map(|name| format!("sim kill {name}")).collect();
    let start: Vec<String> = all
        .iter()
        .map(|name| format!("sim restart {name}"))
        .collect();
    run_commands_and_evaluate(
        &mut session,
        &[kill.join("; "), "sleep 20".to_owned(), start.join("; ")],
    );
    advance_ms(&mut session, 5_000);
    let has_outage = |result: &TaskResult| {
        let mut harm = result.harm.iter();
        harm.any(|harm| matches!(harm, Harm::Silent(seconds) if (20..30).contains(seconds)))
    };
    let late = challenge_result(&session);
    assert!(has_outage(&late), "{late:?}");
    let back = Navigation::Seek(Seek::To(Micros::from_secs(31)));
    session.navigate(back).expect("the time is in the history");
    let early = challenge_result(&session);
    assert!(
        early.harm.is_empty() && early.taken < Micros::from_secs(2),
        "{early:?}"
    );
}

#[test]
fn a_challenge_prints_neither_its_diagnosis_nor_its_solution() {
    check_every_seed(TaskKind::Damaged, |_, mut session| {
        let name = find_member_name(&session, |node| node.disk().is_damaged())
            .expect("one member has a damaged disk");
        run_command(&mut session, &format!("sim restart {name}; sim status"));
        let screen = super::terminal_text(&session);
        assert!(screen.contains("walpb: crc mismatch"), "{screen}");
        for spoiler in ["is corrupt", "WAL corrupt", "wipe", "member remove"] {
            assert!(!screen.contains(spoiler), "{spoiler}: {screen}");
        }
        Ok(())
    });
}

#[test]
fn the_result_of_a_failed_restore_names_the_setting_that_is_wrong() {
    let task = Task {
        kind: TaskKind::Backup,
        seed: 1,
    };
    let mut session = task
        .open(task.database_file_name().map(load_course_database))
        .expect("the challenge opens");
    run_commands_and_evaluate(&mut session, &task.solution()[..2]);
    run_command(&mut session, &short_restore_command(task, "/var/lib/mine"));
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    let sed = |script: &str| format!("sed -i '{script}' {manifest}; sleep 30");
    let flag = "s#data-dir=/var/lib/etcd#data-dir=/var/lib/mine#";
    let volume = "s#path: /var/lib/etcd$#path: /var/lib/mine#";
    for (edit, cause) in [
        (sed(flag), "`mountPath`"),
        (sed(&format!("{flag}; {volume}")), "`mountPath`"),
        (sed(&volume.replace("mine", "typo")), "`/var/lib/typo`"),
        (
            format!("cp {manifest} {manifest}.bak; {}", sed(volume)),
            "etcd.yaml.bak",
        ),
        (
            sed("s/--data-dir/--datadir/"),
            "flag provided but not defined",
        ),
        (sed("s/^spec:/spec/"), "yaml: line"),
    ] {
        let result = run_commands_and_evaluate(&mut session.clone(), &[&edit]);
        let names = result.open.iter().any(|text| text.en.contains(cause));
        assert!(names, "{edit}: {:?}", result.open);
    }
    let detour = [sed(flag), sed("s#/var/lib/etcd$#/var/lib/mine#")];
    let result = run_commands_and_evaluate(&mut session, &detour);
    assert!(result.solved, "{result:?}");
    let harm: Vec<String> = result.harm.iter().map(ToString::to_string).collect();
    assert!(harm.concat().contains("empty data directory"), "{harm:?}");
}
