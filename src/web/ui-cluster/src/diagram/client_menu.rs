//! The menu of a client that runs a job, such as a watch or a lock.

use yew::prelude::*;

use super::{
    menu::{MenuItem, render_menu, render_menu_item},
    overlay::{MenuContext, StageAction},
};
use crate::i18n::ClusterStrings as _;
use ui_host::{PanelProps, jobs::named_jobs};

/// Returns `None` if the job has ended.
pub(super) fn render_client_menu(
    context: &MenuContext<'_>,
    pane: &PanelProps,
    run: u64,
) -> Option<Html> {
    let (_, name) = named_jobs(&pane.host, pane.words)
        .into_iter()
        .find(|(job, _)| job.run == run)?;
    let strings = pane.words.picture();
    let item = |action_id, label: &str, is_crash| {
        let item = MenuItem {
            action_id,
            label: label.to_owned(),
            ..MenuItem::default()
        };
        render_menu_item(context, item, StageAction::EndJob { run, is_crash })
    };
    let items = html! { <>{ item("stop", strings.stop_client, false) }{ item("crash", strings.crash_client, true) }</> };
    Some(render_menu(
        context,
        (pane.words.stage().actions)(&name),
        items,
    ))
}
