//! Tests for how long the clock runs after each press in a lecture's demonstration.

use session::{Input, Session, play::Demonstration};
use units::Micros;

use super::user::{SHELL, User};

fn revisions(session: &Session) -> Vec<u64> {
    let nodes = session.world().nodes();
    nodes.map(|node| node.state().store.revision()).collect()
}

#[test]
fn write_reaches_every_member_however_soon_the_next_command_was_recorded() {
    let user = User::in_playground();
    let mut recorded = user.read(Session::clone);
    // As in a paste, each command begins as soon as the one before it has responded.
    for (line, old_revision) in [("put tea green", 1), ("put milk white", 2)] {
        let (shell, line) = (SHELL.to_owned(), format!("etcdctl {line}"));
        let submitted = recorded.apply_input(Input::Submit { shell, line });
        submitted.expect("the shell is free");
        while recorded.is_any_shell_busy() {
            recorded.advance(Micros(100));
        }
        assert!(revisions(&recorded).contains(&old_revision));
    }
    let demonstration = Demonstration::new(&recorded);
    user.open_prepared_cluster(demonstration.start());
    for revision in [2, 3] {
        assert!(user.continue_demonstration(&demonstration));
        user.wait_for_clock_to_stop();
        assert_eq!(user.read(revisions), [revision; 3]);
    }
    assert_eq!(user.read(|session| session.branch_names().len()), 1);
}
