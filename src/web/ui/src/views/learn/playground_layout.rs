//! Puts the playground's panels into the places that `ui_state::frame` gives them.

use yew::prelude::*;

use super::{
    go_editor,
    pictures::{Picture, use_tabs},
    player::Player,
    playground::PlaygroundConsole,
    rehearsal::RehearsalPlan,
    sheet,
    splitters::{render_splitter, use_splitters},
    toolbar::{Toolbar, render_show_all_button},
};
use crate::views::{effects::use_playground_effects, time_bar::TimeBar};
use playground_logic::Subject;
use ui_base::{
    command::{
        Alone, PictureTab, Splitter,
        frame::{Contents, Place, Screen, arrange},
    },
    components::frame::{use_frame, use_window_size},
};
use ui_cluster::{
    checks::{NewClusterDialog, RulesNotice},
    cluster::{ClusterPicture, LessonOptions},
    decisions::Decisions,
};
use ui_features::presentation;
use ui_host::{
    PanelProps,
    host::{Host, Session, SessionOrigin, use_host_value},
};
use ui_store::store::inspector::Inspector;
use ui_terminal::explanations::ExplanationPanel;

fn read_contents(host: &Host) -> Contents {
    let mut layout = host.ui().layout();
    if layout.tab == PictureTab::Redis && !host.read(Session::has_redis) {
        layout.tab = PictureTab::Store;
    }
    Contents {
        layout,
        has_editor: layout
            .alone
            .map_or(host.is_editor_open(), |alone| alone == Alone::Editor),
        has_inspector: false,
        is_inspector_long: false,
        has_explanation: host.ui().explanation().is_some(),
        has_player: host.has_demonstration(),
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    /// Its host must be one that never changes, because each panel subscribes by itself.
    pub pane: PanelProps,
    pub notices: Html,
}

#[component]
pub(super) fn Playground(Props { pane, notices }: &Props) -> Html {
    let (contents, is_presenting, is_complete, is_rehearsal) = use_host_value(&pane.host, |host| {
        (
            read_contents(host),
            presentation::is_on(),
            host.is_startup_complete(),
            host.origin() == SessionOrigin::DatabaseCopy,
        )
    });
    let (subject, layout) = (pane.follow.subject.clone(), contents.layout);
    let contents = Contents {
        has_inspector: subject.is_some(),
        is_inspector_long: matches!(subject, Some(Subject::Key { .. } | Subject::Member(_))),
        ..contents
    };
    let frame = arrange(Screen::Playground(contents), use_window_size(is_presenting));
    use_playground_effects(&pane.host);
    let splitters = use_splitters(&pane.host, pane.words);
    let seam = |splitter| (Place::Seam(splitter), render_splitter(&splitters, splitter));
    let tabs = use_tabs(pane, frame.tab, frame.has_cluster_tab);
    // What is shown alone needs no picture behind it.
    let has_pictures = !matches!(layout.alone, Some(Alone::Console | Alone::Editor));
    // Notices take the console's older part, so that they move no place.
    let notices =
        html! { <>{ notices.clone() }if is_complete { <RulesNotice ..pane.clone() /> }</> };
    let (above_console, above_frame) = match layout.alone {
        None => (notices, Html::default()),
        Some(_) => (Html::default(), notices),
    };
    let panels = vec![
        (
            Place::Toolbar,
            html! { if !contents.has_player { <Toolbar pane={pane.clone()} is_code_in_view={frame.shows(Place::Editor)} /> } },
        ),
        (
            Place::Editor,
            html! { if contents.has_editor { { go_editor::render(pane.clone()) } } },
        ),
        (
            Place::Inspector,
            subject
                .map(|subject| render_inspector(pane, subject))
                .unwrap_or_default(),
        ),
        (
            Place::Console,
            html! { <>{ above_console }if is_rehearsal { <RehearsalPlan ..pane.clone() /> }<PlaygroundConsole ..pane.clone() /></> },
        ),
        seam(if contents.has_editor {
            Splitter::Editor
        } else {
            Splitter::Console
        }),
        (
            Place::Tabs,
            html! { <>{ tabs }if layout.alone.is_some() && has_pictures { { render_show_all_button(pane) } }</> },
        ),
        (
            Place::Picture,
            html! { if has_pictures { <Picture pane={pane.clone()} tab={frame.tab} /> } },
        ),
        seam(Splitter::Store),
        (
            Place::Cluster,
            html! {
                if has_pictures {
                    <ClusterPicture pane={pane.clone()} staging={None::<LessonOptions>} is_playground=true shows_protocol={layout.shows_messages}
                    is_log_shown={frame.tab == PictureTab::Logs} />
                }
            },
        ),
        (
            Place::TimeBar,
            html! { if !contents.has_player { <TimeBar pane={pane.clone()} /> } },
        ),
        (
            Place::Player,
            html! { if contents.has_player { <Player ..pane.clone() /> } },
        ),
        (
            Place::Explanation,
            html! { <ExplanationPanel pane={pane.clone()} render_store={Callback::from(ui_store::store::render_compared_run)} /> },
        ),
    ];
    let handle = sheet::use_handle(pane, frame.sheet);
    let frame = use_frame(&frame, panels, &handle);
    html! {
        <>
            if is_complete { <NewClusterDialog ..pane.clone() /> }
            { above_frame }
            { frame }
        </>
    }
}

fn render_inspector(pane: &PanelProps, subject: Subject) -> Html {
    let decisions = match subject {
        Subject::Member(member) => html! { <Decisions pane={pane.clone()} {member} /> },
        _ => Html::default(),
    };
    html! {
        <div class="panel">
            <Inspector pane={pane.clone()} {subject} on_select={&pane.follow.select} has_actions=true>{ decisions }</Inspector>
        </div>
    }
}
