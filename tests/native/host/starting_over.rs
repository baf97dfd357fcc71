//! Tests for a new cluster and scenes, and for undoing them.

use playground_logic::scene::PlaygroundScene;
use session::script::parse_config;

use super::user::User;

fn settings(members: usize) -> sim::Config {
    parse_config(&format!("members={members}")).expect("the settings are valid")
}

fn playground_with_a_key() -> User {
    let user = User::in_playground();
    user.enter("put mine kept");
    user
}

#[test]
fn starting_over_can_be_undone_and_redone_after_a_reload() {
    let mut user = playground_with_a_key();
    let shown = |user: &User| (user.cluster().voters, user.revision());
    user.reset_cluster(settings(5));
    assert_eq!(shown(&user), (5, 1));
    assert_eq!(user.saved_work().len(), 1);

    user.reload();
    assert!(user.undo());
    assert_eq!(shown(&user), (3, 2));
    assert!(user.redo());
    assert_eq!(shown(&user), (5, 1));
    assert!(!user.can_redo());
}

#[test]
fn command_after_the_undo_ends_the_chance_to_redo() {
    let user = playground_with_a_key();
    user.reset_cluster(settings(3));
    assert!(user.undo() && user.can_redo());
    assert_eq!(user.output_of("get mine"), "mine\nkept\n");
    assert!(!user.redo());
}

#[test]
fn undo_takes_back_own_commands_and_then_the_whole_scene() {
    let user = playground_with_a_key();
    user.open_scene(PlaygroundScene::Config, settings(3));
    user.assert_time_stands_still();
    let revision = user.revision();
    user.enter("put extra 1");

    assert!(user.undo());
    assert_eq!(
        (user.scene(), user.revision()),
        (Some(PlaygroundScene::Config), revision)
    );
    assert!(user.undo());
    assert_eq!(user.scene(), None);
    assert_eq!(user.output_of("get mine"), "mine\nkept\n");
}
