//! The playground's layout, the dragged edges, and where layout commands apply.

use etcdscope::{
    session::Session,
    units::{Index, Term},
};
use playground_logic::Subject;
use ui_base::{
    command::{
        EdgePositions, LayoutCommand, PanelId, PhonePicture, Splitter, UiCommand, WindowShape,
    },
    platform::route::Mode,
};
use ui_host::effect::Owner;

use super::host_after;

#[test]
fn playground_layout_names_its_picture_the_editor_and_the_details() {
    let host = host_after(&[]);
    let name = || host.ui().playground_layout_name(host.is_editor_open());
    assert_eq!(name(), "playground store");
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
        assert!(host.try_dispatch(command.clone()));
        assert_eq!(name(), expected);
        assert!(!host.try_dispatch(command), "{expected} changed twice");
    }
}

#[test]
fn chosen_picture_overrides_the_suggested_one_until_it_is_withdrawn() {
    use PhonePicture::{Cluster, Store};
    let host = host_after(&[]);
    for (command, expected) in [
        (UiCommand::SuggestPicture(Cluster), Cluster),
        (UiCommand::ChoosePicture(Some(Store)), Store),
        (UiCommand::SuggestPicture(Cluster), Store),
        (UiCommand::ChoosePicture(None), Cluster),
    ] {
        host.dispatch(command.clone());
        assert_eq!(host.ui().playground().picture(), expected, "{command:?}");
    }
}

#[test]
fn each_session_keeps_whether_its_go_editor_is_open() {
    let host = host_after(&["put a 1"]);
    host.dispatch(UiCommand::ShowEditor(true));
    host.switch_session(|_| false, || Some(host_after(&[]).read(Session::clone)));
    assert!(!host.is_editor_open());
    host.switch_session(|_| true, || None);
    assert!(host.is_editor_open());
}

#[test]
fn layout_commands_apply_only_in_the_workbench() {
    let host = host_after(&[]);
    let tap = || host.try_dispatch(LayoutCommand::TapPanel(PanelId::Cluster).into());
    assert!(!tap(), "the Workbench is not rendered yet");
    let _workbench = host.claim(Owner::Workbench);
    host.dispatch(UiCommand::SetMode(Mode::Learn));
    assert!(!tap());
    host.dispatch(UiCommand::SetMode(Mode::Workbench));
    assert!(tap());
    assert_eq!(
        host.ui().workbench().maximized_panel(),
        Some(PanelId::Cluster)
    );
}

#[test]
fn moved_edges_join_the_stored_ones_and_are_reset_with_the_layout() {
    let host = host_after(&[]);
    let _workbench = host.claim(Owner::Workbench);
    let stored = EdgePositions::from_storage_string("--wide-side=420 damaged --low-axis=300");
    for command in [
        UiCommand::SetEdges(stored),
        UiCommand::MoveEdge(Splitter::Console, WindowShape::Low, Some(400)),
        UiCommand::MoveEdge(Splitter::Axis, WindowShape::Low, None),
    ] {
        assert!(host.try_dispatch(command));
    }
    assert_eq!(
        host.ui().edges().to_storage_string(),
        "--playground-console=400 --wide-side=420"
    );
    host.dispatch(LayoutCommand::Reset);
    assert_eq!(host.ui().edges().to_storage_string(), "");
}
