//! Tests that each scene opens without errors, and that its thing to try works as its text says.

use super::*;
use playground_logic::scene::PlaygroundScene;
use session::{model::JobKind, script::parse_config};

fn open(scene: PlaygroundScene) -> Session {
    scene
        .build(Config::tutorial(), &[])
        .expect("the scene's inputs are accepted")
}

#[test]
fn every_scene_runs_without_errors_on_clusters_of_any_size() {
    for (scene, members) in PlaygroundScene::ALL
        .into_iter()
        .flat_map(|scene| [1, 3, 5].map(|members| (scene, members)))
    {
        let session = scene
            .build(
                parse_config(&format!("members={members}")).expect("the settings are valid"),
                &[],
            )
            .expect("the scene opens");
        let lines = session
            .shells()
            .into_iter()
            .flat_map(|shell| session.shell_lines_from(&shell.name, 0));
        let errors: Vec<String> = lines
            .filter(|line| line.kind == LineKind::Err)
            .map(|line| line.text)
            .collect();
        assert!(
            errors.is_empty() && !session.is_any_shell_busy() && !keys_at(&session, 0).is_empty(),
            "{scene:?}: {errors:?}"
        );
        assert_eq!(PlaygroundScene::from_name(scene.name()), Some(scene));
    }
}

#[test]
fn one_server_drops_out_of_service_discovery() {
    let mut session = open(PlaygroundScene::Discovery);
    advance(&mut session, Micros::from_secs(90));
    assert_eq!(
        Vec::from_iter(keys_at(&session, 0).into_keys()),
        ["/services/web/1", "/services/web/3"]
    );
}

#[test]
fn the_next_in_line_takes_over_a_lock_or_an_election() {
    let lock = |letter: &str| JobKind::Lock {
        letter: letter.into(),
        is_waiting: false,
    };
    let election = |letter: &str| JobKind::Election {
        letter: letter.into(),
        is_waiting: false,
    };
    for (scene, first, next) in [
        (PlaygroundScene::Lock, lock("A"), lock("B")),
        (PlaygroundScene::Election, election("A"), election("B")),
    ] {
        let mut session = open(scene);
        let lease = Subject::Lease(session.jobs()[0].leases[0]);
        act(&mut session, &lease, &ActionKind::Stop(first));
        assert_eq!(session.jobs()[0].kind, next);
    }
}

#[test]
fn the_queue_is_in_creation_order_and_loads_sort_as_text() {
    let mut queue = open(PlaygroundScene::Queue);
    assert!(terminal_text(&queue).ends_with("/queue/7f3a\nresize-photo\n"));
    assert_eq!(
        stdout_of(&mut queue, "del /queue/7f3a; del /queue/7f3a"),
        "1\n0\n"
    );
    let mut loads = open(PlaygroundScene::Balancing);
    assert!(terminal_text(&loads).ends_with("/load/web-2\n015\n"));
    stdout_of(&mut loads, "put /load/web-2 9");
    assert_eq!(first_key_of_scene_query(&mut loads), "/load/web-1");
}

/// Repeats the scene's `get`, and returns the key that it prints.
fn first_key_of_scene_query(session: &mut Session) -> String {
    let terminal = terminal_text(session);
    let query = terminal.lines().find(|line| line.contains("etcdctl get "));
    let printed = stdout_of(session, query.expect("the scene has a query"));
    printed.lines().next().expect("a key is printed").to_owned()
}

/// Without `--order`, etcd sorts only the first few keys by name.
#[test]
fn scene_queries_find_a_key_that_is_not_first_by_name() {
    for (scene, prefix) in [
        (PlaygroundScene::Lock, "/report/"),
        (PlaygroundScene::Election, "/scheduler/"),
        (PlaygroundScene::Queue, "/queue/"),
        (PlaygroundScene::Balancing, "/load/"),
    ] {
        let mut session = open(scene);
        let expected = first_key_of_scene_query(&mut session);
        let newer_and_larger = format!("for i in 1 2 3; do etcdctl put {prefix}-$i 999; done");
        stdout_of(&mut session, &newer_and_larger);
        assert_eq!(
            first_key_of_scene_query(&mut session),
            expected,
            "{scene:?}"
        );
    }
}

#[test]
fn the_tutorials_scene_has_its_revisions() {
    let mut session = open(PlaygroundScene::Tutorial);
    let read = "get hello --rev=20 --print-value-only; get hello --rev=21 --print-value-only; get hello --rev=19";
    assert_eq!(stdout_of(&mut session, read), "one\ntwo\n");
}
