//! Compares etcd with Redis: which writes were acknowledged to clients, and which servers actually
//! have them.
//!
//! It only renders the view model from `session`.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use lesson::Target;
use session::view::{AcknowledgedWrite, ReplicaValue, ServerRole, System, SystemMachine};
use ui_base::{
    drawing::{
        formatting::{escape_bytes, format_millis},
        geometry::text::elide_middle,
        spotlight::{Spotlight, use_spotlight},
    },
    i18n::Strings,
};
use ui_host::PanelProps;
use ui_host::host::Session;

/// The maximum number of characters shown of a key or value in a table cell.
const MAX_CELL_CHARS: usize = 16;

/// The labels for etcd or Redis: its name, its terms for leader and follower, and a sample write
/// command.
struct SystemLabels {
    name: &'static str,
    role_names: [&'static str; 2],
    write_command: &'static str,
}

/// The panel that compares acknowledged writes in etcd and Redis with what each server holds.
#[component]
pub fn RedisPanel(pane: &PanelProps) -> Html {
    let spotlight = use_spotlight();
    let Some(systems) = pane.host.read(Session::etcd_redis_comparison) else {
        return Html::default();
    };
    let strings = pane.words;
    let run = pane.host.make_run_line_callback();
    let etcd = SystemLabels {
        name: "etcd",
        role_names: [strings.stage().leader, strings.stage().follower],
        write_command: "etcdctl put price 10",
    };
    let redis = SystemLabels {
        name: "Redis",
        role_names: [strings.redis().primary, strings.redis().replica],
        write_command: "redis-cli SET price 10",
    };
    let both = [(&systems.etcd, &etcd), (&systems.redis, &redis)];
    let machines = systems.etcd.machines.iter().enumerate();
    let cluster = pane.host.cluster();
    let cut_off_label = |member: usize| {
        let mut links = cluster
            .links
            .iter()
            .filter(|link| link.from == member)
            .peekable();
        let is_cut_off = links.peek().is_some() && links.all(|link| link.cut_since.is_some());
        is_cut_off.then(
            || html! { <>{ " " }<strong class="side-cut">{ strings.redis().cut_off }</strong></> },
        )
    };
    html! {
        <div class="sides" data-testid="sides">
            <table class="dense-table">
                <caption>{ strings.redis().about }</caption>
                <thead>
                    <tr>
                        <th scope="col">{ strings.redis().key }</th>
                        <th scope="col">{ strings.redis().acknowledged }</th>
                        { for machines.map(|(member, system)| html! { <th scope="col">{ &system.name }{ cut_off_label(member) }</th> }) }
                    </tr>
                </thead>
                { for both.map(|(system, labels)| render_system_rows(system, labels, strings, &run, &spotlight)) }
                <tbody class="side-syncs">
                    { for both.map(|(system, labels)| render_disk_syncs_row(system, labels, strings)) }
                </tbody>
            </table>
            <p class="aside">
                { strings.redis().model }{ " " }
                <a href={strings.redis().differences_url} target="_blank">{ strings.redis().differences_label }</a>
            </p>
        </div>
    }
}

/// Renders the table section for etcd or Redis: the role of each server, then a row for each
/// acknowledged key.
fn render_system_rows(
    system: &System,
    labels: &SystemLabels,
    strings: &'static Strings,
    run: &Callback<&'static str>,
    spotlight: &Spotlight,
) -> Html {
    let duty = |machine: &SystemMachine| {
        let duty = match machine.duty {
            ServerRole::Leads => labels.role_names[0],
            ServerRole::Follows => labels.role_names[1],
            ServerRole::Stands => strings.stage().candidate,
            ServerRole::Down => strings.stage().down,
        };
        // The column headers name the etcd members. A Redis server is identified by its port.
        let port = machine.name.strip_prefix(':').map(|_| &machine.name);
        html! {
            <td data-duty={format!("{:?}", machine.duty)}>
                { duty }
                if let Some(port) = port {
                    { " " }<span class="side-note">{ port }</span>
                }
            </td>
        }
    };
    let command = labels.write_command;
    let onclick = run.reform(move |_: MouseEvent| command);
    html! {
        <tbody data-testid={format!("side-{}", labels.name)}>
            <tr class="side-duties">
                <th scope="rowgroup" colspan="2">{ labels.name }</th>
                { for system.machines.iter().map(duty) }
            </tr>
            { for system.promises.iter().map(|write| render_write_row(write, strings, spotlight)) }
            if system.promises.is_empty() {
                <tr>
                    <td class="side-none" colspan={(system.machines.len() + 2).to_string()}>
                        { strings.redis().empty_state }{ " " }
                        <button type="button" {onclick}><code>{ command }</code></button>
                    </td>
                </tr>
            }
        </tbody>
    }
}

fn render_disk_syncs_row(
    system: &System,
    labels: &SystemLabels,
    strings: &'static Strings,
) -> Html {
    html! {
        <tr>
            <th scope="row" colspan="2">{ (strings.redis().syncs)(labels.name) }</th>
            { for system.machines.iter().map(|machine| html! { <td>{ machine.syncs }</td> }) }
        </tr>
    }
}

fn render_write_row(
    write: &AcknowledgedWrite,
    strings: &'static Strings,
    spotlight: &Spotlight,
) -> Html {
    let key = escape_bytes(&write.key);
    let lost = write.is_lost();
    let highlight = spotlight.data_spot_value(
        |target| matches!(target, Target::Row(target_key) if write.key == *target_key),
    );
    html! {
        <tr key={key.clone()} data-lost={lost.to_string()} data-spot={highlight}>
            <th scope="row"><code title={key.clone()}>{ elide_middle(&key, MAX_CELL_CHARS) }</code></th>
            <td class="side-told">
                { render_value(write.value.as_deref(), strings) }{ " " }
                <span class="side-note">
                    if lost {
                        <strong>{ strings.redis().lost }</strong>
                    } else {
                        { (strings.redis().took)(&format_millis(write.took)) }
                    }
                </span>
            </td>
            { for write.held.iter().map(|holding| render_replica_cell(holding.as_ref(), strings)) }
        </tr>
    }
}

fn render_replica_cell(held: Option<&ReplicaValue>, strings: &'static Strings) -> Html {
    let has = held.map_or(
        "unknown",
        |holding| if holding.has { "true" } else { "false" },
    );
    html! {
        <td data-has={has}>
            if let Some(held) = held {
                { render_value(held.value.as_deref(), strings) }
            } else {
                { strings.redis().unknown }
            }
        </td>
    }
}

fn render_value(value: Option<&[u8]>, strings: &'static Strings) -> Html {
    let Some(value) = value else {
        return html! { <span class="muted">{ strings.redis().no_value }</span> };
    };
    let value = escape_bytes(value);
    html! { <code title={value.clone()}>{ elide_middle(&value, MAX_CELL_CHARS) }</code> }
}
