//! The playground's layout and the dragged edges.

use playground_logic::Subject;
use session::Session;
use ui_base::command::{
    EdgePositions, InspectorTab, LayoutCommand, PanelId, PhonePicture, SidePanel, Splitter,
    UiCommand,
};
use units::{Index, Term};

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
        assert_eq!(host.ui().layout().picture(), expected, "{command:?}");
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
fn every_released_view_names_the_panel_that_it_needs() {
    for (view, panel, tab) in [
        ("cluster", PanelId::Cluster, None),
        ("log", PanelId::Log, None),
        ("terminal", PanelId::Terminal, None),
        ("program", PanelId::Editor, None),
        ("time", PanelId::Details, Some(InspectorTab::Timeline)),
        ("redis", PanelId::Details, Some(InspectorTab::Redis)),
    ] {
        let host = host_after(&[]);
        host.dispatch(LayoutCommand::ShowView(view.to_owned()));
        let layout = host.ui().layout();
        assert_eq!((layout.maximized, layout.tab), (Some(panel), tab), "{view}");
    }
}

#[test]
fn asking_for_the_heap_removes_what_would_cover_it() {
    let host = host_after(&[]);
    host.dispatch(UiCommand::Select(Some(Subject::Member(1))));
    host.dispatch(LayoutCommand::SelectTab(InspectorTab::Storage));
    host.dispatch(LayoutCommand::ToggleMaximized(PanelId::Details));
    host.dispatch(LayoutCommand::ShowSide(SidePanel::Heap));
    let ui = host.ui();
    assert_eq!(
        (ui.details(), ui.layout().tab, ui.layout().maximized),
        (None, None, None)
    );
    assert_eq!(
        ui.playground_layout_name(false),
        "playground cluster details"
    );
}

#[test]
fn moved_edges_join_the_stored_ones() {
    let host = host_after(&[]);
    let stored = EdgePositions::from_storage_string(
        "--playground-editor=420 damaged --playground-store=300",
    );
    for command in [
        UiCommand::SetEdges(stored),
        UiCommand::MoveEdge(Splitter::Console, Some(400)),
        UiCommand::MoveEdge(Splitter::Store, None),
    ] {
        assert!(host.try_dispatch(command));
    }
    assert_eq!(
        host.ui().edges().to_storage_string(),
        "--playground-console=400 --playground-editor=420"
    );
}
