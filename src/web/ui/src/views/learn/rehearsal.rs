//! The panel above the console that keeps a rehearsal's plan and the database's size in view.

use yew::prelude::*;

use playground_logic::rehearsal::Rehearsal;
use ui_base::components::{Button, Size};
use ui_features::i18n::FeatureStrings as _;
use ui_host::{PanelProps, host::use_host_value};
use units::golang::format_size;

/// The index of the step that disarms the alarm.
const DISARM_STEP: usize = 2;

#[component]
pub(super) fn RehearsalPlan(pane: &PanelProps) -> Html {
    let Some(rehearsal) = use_host_value(&pane.host, |host| host.read(Rehearsal::of)) else {
        return Html::default();
    };
    let strings = pane.words.database_copy();
    let step = |(index, (label, command)): (usize, (&str, String))| {
        let host = pane.host.clone();
        html! {
            <Button size={Size::Small} disabled={index == DISARM_STEP && !rehearsal.is_full} onclick={move |_| host.run_line(&command)}>
                { format!("{}. {label}", index + 1) }
            </Button>
        }
    };
    let [now, before] = [rehearsal.bytes, rehearsal.snapshot_bytes].map(format_size);
    html! {
        <section class="panel rehearsal" data-testid="rehearsal" aria-label={strings.rehearsal}>
            <p>
                <b>{ (strings.size)(&now) }</b>{ " " }<span class="muted">{ (strings.size_before)(&before) }</span><br />
                { (strings.history)(rehearsal.history_revisions) }{ " · " }{ strings.alarm_states[usize::from(rehearsal.is_full)] }
            </p>
            <p class="inline inline--wrap">{ for strings.cleanup_steps.into_iter().zip(Rehearsal::commands()).enumerate().map(step) }</p>
        </section>
    }
}
