//! Connects the web app's panels with the open session, and has the controls that they share.
//!
//! **Rules for a panel**:
//!
//! * Its component takes [`PanelProps`], which has a [`Host`] and the [`ui_base::i18n::Strings`] of the
//!   chosen language. `Host` is a pointer with a change stamp. A panel subscribes to its part of
//!   the session with [`use_panel_updates`]. Panels take turns to be notified
//!   (`src/web/ui-host/src/host/notifications.rs`), and each re-renders only when its part has changed.
//! * It reads through `host.read(|session| session.cluster())` and keeps the returned view model.
//!   It renders with plain functions from parts of that model to `Html`, one per file. A component
//!   costs kilobytes of generic code, so use one only to hold state or hooks.
//! * Only a component has `Props`. A plain function takes arguments, or a struct named after what
//!   it renders.
//! * It changes the session through `Host`, by applying an action or running a command such as
//!   `sim kill infra1`, and never inside `read`.
//! * To show another panel, tab or shell, it passes a [`ui_base::command::UiCommand`] to [`Host::dispatch`].
//! * A view that changes often memoizes its static parts with [`ui_base::drawing::memo::render_memoized`].
//! * Anything that moves with virtual time between two changes (messages, timer rings, countdowns)
//!   registers a [`host::motion::use_animation`] callback. The callback gets the virtual time of
//!   each animation frame, and sets SVG attributes or `transform` through the CSSOM on its
//!   `NodeRef`s. Don't use `style=` in `html!`.
//! * The selection and the layout live in [`Host::ui`]. A panel gets the selection as a
//!   [`follow::SharedSelection`], and highlights its own part of the request trace.
//! * To suggest a command, put it at the prompt with [`ui_base::command::UiCommand::ProposeCommand`]. No
//!   panel runs a command that changes the cluster without a user action.
//! * Only [`ui_base::platform::focus`] decides where the keyboard focus goes after an action. Buttons don't
//!   move the focus themselves.
//! * Compute message times in integer microseconds. Floats belong in `geometry`.

pub mod changes_since;
pub mod effect;
pub mod errors;
pub mod faults;
pub mod follow;
pub mod host;
pub mod i18n;
pub mod jobs;
pub mod snapshot_viewer;

pub use host::active_shell;

use follow::SharedSelection;
use host::Host;
use ui_base::i18n::Strings;
use yew::prelude::*;

/// The properties that every panel of the web app receives.
#[derive(Clone, PartialEq, Properties)]
pub struct PanelProps {
    /// The handle to the session. It carries a version number, so the properties compare unequal
    /// when the session has changed.
    pub host: Host,
    /// The UI strings in the chosen language.
    pub words: &'static Strings,
    /// The selection that all panels share.
    pub follow: SharedSelection,
}

/// One run of a *What if…* comparison. `ui-terminal` computes it, and `ui-store` draws its store.
#[derive(Clone, PartialEq)]
pub struct ComparedRun {
    /// Its host only displays the run.
    pub pane: PanelProps,
    pub title: &'static str,
    /// The keys that differ. Each gets a row, even if this run never had it.
    pub keys: Vec<bytes::Bytes>,
    /// Whether the other keys are drawn too.
    pub is_whole: bool,
    /// The first revision in which those keys differ from the other run's.
    pub first_difference: Option<u64>,
}

/// Returns the panel's properties with the latest host handle for `part`, and rerenders the
/// component whenever that handle changes.
#[hook]
pub fn use_panel_updates(pane: &PanelProps, part: session::PaneData) -> PanelProps {
    PanelProps {
        host: host::use_host_updates(&pane.host, part),
        ..pane.clone()
    }
}

#[derive(PartialEq, Properties)]
struct LiveProps {
    pane: PanelProps,
    render: Callback<PanelProps, Html>,
}

#[component]
fn Live(props: &LiveProps) -> Html {
    let pane = use_panel_updates(&props.pane, session::PaneData::Whole);
    props.render.emit(pane)
}

/// Returns a node that calls `render` after every change of the session, so that its parent need not
/// render again.
pub fn render_live(pane: &PanelProps, render: impl Fn(PanelProps) -> Html + 'static) -> Html {
    let render = Callback::from(render);
    html! { <Live pane={pane.clone()} {render} /> }
}
