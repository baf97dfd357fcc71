//! Shows client operations as bars from request to response. If the history is linearizable, they
//! are numbered in a valid order. If it isn't, the conflicting operations are marked.

use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use proof::{
    clients::{ClientLinearizability, check_linearizability},
    linearizability::Op,
};
use session::view::{Operation, Operations};
use ui_base::{
    drawing::{
        formatting::{format_seconds, short_command_label},
        pieces::render_empty_state,
    },
    platform::announce::Announcement,
};
use ui_host::{PanelProps, follow::Subject, host::Session};
use units::{Arrange, Micros};

/// The maximum number of operations shown. The newest ones are kept.
const MAX_SHOWN_OPERATIONS: usize = 20;

#[component]
pub(super) fn ClientOperations(pane: &PanelProps) -> Html {
    let strings = pane.words.checks();
    let operations = pane.host.read(Session::operations);
    let analysis = use_memo(operations, |operations| {
        (operations.clone(), check_linearizability(operations))
    });
    let (operations, explained) = analysis.as_ref();
    let shown: Vec<usize> = (0..operations.all.len())
        .filter(|index| Op::from_request(&operations.all[*index].request).is_some())
        .collect();
    let shown = &shown[shown.len().saturating_sub(MAX_SHOWN_OPERATIONS)..];
    if shown.is_empty() {
        let line = "etcdctl put hello world";
        return render_empty_state(
            strings.empty_state[0],
            strings.empty_state[1],
            line,
            &pane.host.make_run_line_callback(),
        );
    }
    let message = match explained {
        ClientLinearizability::By(_) => strings.linearizable.to_owned(),
        ClientLinearizability::Never(_, why) => (strings.not_linearizable)(why),
        ClientLinearizability::Unknown => strings.unknown.to_owned(),
    };
    let is_violated = matches!(explained, ClientLinearizability::Never(..));
    let axis = EventAxis::new(operations, shown);
    let columns = strings.columns.iter();
    let columns = columns.map(|column| html! { <th scope="col">{ *column }</th> });
    html! {
        <>
            <p class="verdict" data-broken={is_violated.to_string()} role="status" aria-live="off">
                { &message }
                // Announce only violations to screen readers.
                <Announcement first={true} text={if is_violated { message } else { String::new() }} />
            </p>
            <table class="dense-table operations">
                <thead>
                    <tr>{ for columns }</tr>
                </thead>
                <tbody>
                    { for shown.iter().map(|at| render_operation_row(pane, operations, explained, *at, &axis)) }
                </tbody>
            </table>
        </>
    }
}

/// The sorted times of the displayed operations' requests and responses. They are drawn evenly
/// spaced, because only their order matters.
struct EventAxis(Vec<Micros>);

impl EventAxis {
    fn new(operations: &Operations, shown: &[usize]) -> Self {
        let all = shown.iter().map(|index| &operations.all[*index]);
        let mut times: Vec<Micros> = all
            .flat_map(|operation| std::iter::once(operation.asked).chain(operation.answered))
            .collect();
        times.arrange();
        times.dedup();
        Self(times)
    }

    fn position(&self, at: Micros) -> usize {
        self.0.partition_point(|time| *time < at)
    }

    /// Renders a bar from an operation's request to its response, or to the end of the axis if it
    /// has no response.
    fn render_bar(&self, operation: &Operation, title: String) -> Html {
        let (from, end) = (self.position(operation.asked), self.0.len());
        // A request that timed out may still take effect later.
        let is_unknown =
            matches!(&operation.answer, Some(Err(error)) if error.code().is_outcome_unknown());
        let answered = operation.answered.filter(|_| !is_unknown);
        let to = answered.map_or(end, |at| self.position(at));
        html! {
            <svg role="img" viewBox={format!("0 0 {end} 1")}
                preserveAspectRatio="none">
                <title>{ title }</title>
                <rect x={from.to_string()} y="0" width={(to - from).max(1).to_string()} height="1"
                    data-open={answered.is_none().to_string()} />
            </svg>
        }
    }
}

fn render_operation_row(
    pane: &PanelProps,
    operations: &Operations,
    explained: &ClientLinearizability,
    index: usize,
    axis: &EventAxis,
) -> Html {
    let strings = pane.words.checks();
    let operation = &operations.all[index];
    let order = match explained {
        ClientLinearizability::By(order) => order.iter().position(|nth| *nth == index),
        ClientLinearizability::Never(..) | ClientLinearizability::Unknown => None,
    };
    let is_conflicting =
        matches!(explained, ClientLinearizability::Never(ops, _) if ops.contains(&index));
    let outcome = match &operation.answer {
        None => strings.no_response.to_owned(),
        Some(Err(error)) if error.code().is_outcome_unknown() => strings.no_response.to_owned(),
        Some(Err(_)) => strings.rejected.to_owned(),
        Some(Ok(answer)) => answer
            .header()
            .map_or_else(String::new, |header| format!("rev {}", header.revision)),
    };
    let sent_at = format_seconds(operation.asked);
    let answered_at = operation.answered.map(format_seconds);
    let title = (strings.span)(&sent_at, answered_at.as_deref());
    let selection = Subject::Line {
        shell: operation.shell.clone(),
        line: operation.line,
    };
    let followed = pane.follow.is_traced(&selection);
    let onclick = pane
        .follow
        .toggle_callback()
        .reform(move |_: MouseEvent| selection.clone());
    html! {
        <tr key={index} data-marked={is_conflicting.to_string()} data-followed={followed.to_string()}>
            <td>{ order.map_or_else(|| "–".to_owned(), |order| (order + 1).to_string()) }</td>
            <td>{ pane.words.shell_name(&operation.shell) }</td>
            <td>
                <button type="button" aria-pressed={followed.to_string()}
                    title={operation.text.clone()}
                    {onclick}><code>{ short_command_label(&operation.text) }</code></button>
            </td>
            <td>{ axis.render_bar(operation, title) }</td>
            <td>{ outcome }</td>
        </tr>
    }
}
