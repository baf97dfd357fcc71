//! The playground's layout and the dragged edges.

use session::Session;
use ui_base::command::{Alone, EdgePositions, LayoutCommand, PictureTab, Splitter, UiCommand};

use super::host_after;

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
fn every_released_view_names_the_place_that_has_its_job() {
    for (view, alone, tab) in [
        ("cluster", Alone::Pictures, PictureTab::Cluster),
        ("log", Alone::Picture, PictureTab::Logs),
        ("terminal", Alone::Console, PictureTab::Store),
        ("program", Alone::Editor, PictureTab::Store),
        ("revisions", Alone::Picture, PictureTab::Store),
        ("leases", Alone::Picture, PictureTab::Store),
        ("watchers", Alone::Picture, PictureTab::Store),
        ("storage", Alone::Picture, PictureTab::Storage),
        ("decisions", Alone::Picture, PictureTab::Cluster),
        ("request", Alone::Console, PictureTab::Store),
        ("checks", Alone::Picture, PictureTab::Rules),
        ("time", Alone::Picture, PictureTab::Timeline),
        ("redis", Alone::Picture, PictureTab::Redis),
    ] {
        let host = host_after(&[]);
        host.dispatch(LayoutCommand::ShowView(view.to_owned()));
        let layout = host.ui().layout();
        assert_eq!((layout.alone, layout.tab), (Some(alone), tab), "{view}");
    }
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
