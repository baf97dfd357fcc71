//! The playground's layout, the dragged edges, and where layout commands apply.

use etcdscope::{
    session::Session,
    units::{Index, Term},
};
use playground_logic::Subject;
use ui_base::{
    command::{
        EdgePositions, LayoutCommand, PanelId, PhonePicture, Splitter, UiCommand, UiState,
        WindowShape,
    },
    platform::route::Mode,
};

use super::host_after;

#[test]
fn playground_layout_names_its_picture_the_editor_and_the_details() {
    let mut state = UiState::default();
    assert_eq!(state.playground_layout_name(), "playground store");
    for (command, expected) in [
        (UiCommand::ShowEditor(true), "playground store editor"),
        (
            UiCommand::Select(Some(Subject::Member(1))),
            "playground store editor details",
        ),
        (UiCommand::ShowEditor(false), "playground store details"),
        (
            UiCommand::Select(Some(Subject::Entry(Index(9), Term(2)))),
            "playground store",
        ),
    ] {
        assert!(state.apply(&command));
        assert_eq!(state.playground_layout_name(), expected);
        assert!(!state.apply(&command), "{command:?} changed it twice");
    }
}

#[test]
fn chosen_picture_overrides_the_suggested_one_until_it_is_withdrawn() {
    use PhonePicture::{Cluster, Store};
    let mut state = UiState::default();
    for (command, expected) in [
        (UiCommand::SuggestPicture(Cluster), Cluster),
        (UiCommand::ChoosePicture(Some(Store)), Store),
        (UiCommand::SuggestPicture(Cluster), Store),
        (UiCommand::ChoosePicture(None), Cluster),
    ] {
        state.apply(&command);
        assert_eq!(state.playground().picture(), expected, "{command:?}");
    }
}

#[test]
fn each_session_keeps_whether_its_go_editor_is_open() {
    let host = host_after(&["put a 1"]);
    host.dispatch(&UiCommand::ShowEditor(true));
    host.switch_session(|_| false, || Some(host_after(&[]).read(Session::clone)));
    assert!(!host.ui().playground().is_editor_open);
    host.switch_session(|_| true, || None);
    assert!(host.ui().playground().is_editor_open);
}

#[test]
fn layout_commands_apply_only_in_the_workbench() {
    let (mut state, tap) = (
        UiState::default(),
        LayoutCommand::TapPanel(PanelId::Cluster).into(),
    );
    state.apply(&UiCommand::SetMode(Mode::Learn));
    assert!(!state.apply(&tap));
    state.apply(&UiCommand::SetMode(Mode::Workbench));
    assert!(state.apply(&tap));
    assert_eq!(state.workbench().maximized_panel(), Some(PanelId::Cluster));
}

#[test]
fn moved_edges_join_the_stored_ones_and_are_reset_with_the_layout() {
    let mut state = UiState::default();
    let stored = EdgePositions::from_storage_string("--wide-side=420 damaged --low-axis=300");
    for command in [
        UiCommand::SetEdges(stored),
        UiCommand::MoveEdge(Splitter::Console, WindowShape::Low, Some(400)),
        UiCommand::MoveEdge(Splitter::Axis, WindowShape::Low, None),
    ] {
        assert!(state.apply(&command));
    }
    assert_eq!(
        state.edges().to_storage_string(),
        "--playground-console=400 --wide-side=420"
    );
    state.apply(&LayoutCommand::Reset.into());
    assert_eq!(state.edges().to_storage_string(), "");
}
