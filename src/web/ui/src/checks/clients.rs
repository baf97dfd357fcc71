//! What clients asked and were told: a bar from each question to its answer, in the order that
//! explains them, or with those marked that no order explains.

use yew::prelude::*;

use crate::{
    Pane, figures::moment, follow::Thing, host::Session, pieces::empty, thread::command,
    voice::Aloud,
};
use proof::{
    clients::{Explained, explain},
    linear::Op,
};
use session::view::{Operation, Operations};
use units::{Arrange, Micros};

/// The newest operations are shown, so many.
const SHOWN_MAX: usize = 20;

#[component]
pub(super) fn Clients(pane: &Pane) -> Html {
    let words = &pane.words.checks;
    let operations = pane.host.read(Session::operations);
    let found = use_memo(operations, |operations| {
        (operations.clone(), explain(operations))
    });
    let (operations, explained) = found.as_ref();
    let shown: Vec<usize> = (0..operations.all.len())
        .filter(|place| Op::of(&operations.all[*place].request).is_some())
        .collect();
    let shown = &shown[shown.len().saturating_sub(SHOWN_MAX)..];
    if shown.is_empty() {
        let line = "etcdctl put hello world";
        return empty(
            words.nothing[0],
            words.nothing[1],
            line,
            &pane.host.runner(),
        );
    }
    let says = match explained {
        Explained::By(_) => words.explained.to_owned(),
        Explained::Never(_, why) => (words.never)(why),
        Explained::Unknown => words.unknown.to_owned(),
    };
    let broken = matches!(explained, Explained::Never(..));
    let axis = Axis::of(operations, shown);
    let columns = words.columns.iter();
    let columns = columns.map(|column| html! { <th scope="col">{ *column }</th> });
    html! {
        <>
            <p class="verdict" data-broken={broken.to_string()} role="status" aria-live="off">
                { &says }
                // That all is well, is no news.
                <Aloud first={true} text={if broken { says } else { String::new() }} />
            </p>
            <table class="operations">
                <thead>
                    <tr>{ for columns }</tr>
                </thead>
                <tbody>
                    { for shown.iter().map(|at| row(pane, operations, explained, *at, &axis)) }
                </tbody>
            </table>
        </>
    }
}

/// All moments at which something was asked or answered, at equal distances: what matters is what
/// came before what.
struct Axis(Vec<Micros>);

impl Axis {
    fn of(operations: &Operations, shown: &[usize]) -> Self {
        let all = shown.iter().map(|place| &operations.all[*place]);
        let mut moments: Vec<Micros> = all
            .flat_map(|operation| std::iter::once(operation.asked).chain(operation.answered))
            .collect();
        moments.arrange();
        moments.dedup();
        Self(moments)
    }

    fn place(&self, at: Micros) -> usize {
        self.0.partition_point(|time| *time < at)
    }

    /// A bar from the question to the answer; one without an answer goes on to the end.
    fn bar(&self, operation: &Operation, says: String) -> Html {
        let (from, end) = (self.place(operation.asked), self.0.len());
        let to = operation.answered.map_or(end, |at| self.place(at));
        html! {
            <svg role="img" viewBox={format!("0 0 {end} 1")}
                preserveAspectRatio="none">
                <title>{ says }</title>
                <rect x={from.to_string()} y="0" width={(to - from).max(1).to_string()} height="1"
                    data-open={operation.answered.is_none().to_string()} />
            </svg>
        }
    }
}

fn row(
    pane: &Pane,
    operations: &Operations,
    explained: &Explained,
    place: usize,
    axis: &Axis,
) -> Html {
    let words = &pane.words.checks;
    let operation = &operations.all[place];
    let order = match explained {
        Explained::By(order) => order.iter().position(|nth| *nth == place),
        Explained::Never(..) | Explained::Unknown => None,
    };
    let marked = matches!(explained, Explained::Never(ops, _) if ops.contains(&place));
    let end = match &operation.answer {
        None => words.open.to_owned(),
        Some(Err(error)) if error.code().leaves_open() => words.open.to_owned(),
        Some(Err(_)) => words.refused.to_owned(),
        Some(Ok(answer)) => answer
            .header()
            .map_or_else(String::new, |header| format!("r{}", header.revision)),
    };
    let asked = moment(operation.asked);
    let answered = operation.answered.map(moment);
    let says = (words.span)(&asked, answered.as_deref());
    let thing = Thing::Line {
        shell: operation.shell.clone(),
        line: operation.line,
    };
    let followed = pane.follow.thing == thing;
    let onclick = pane
        .follow
        .toggle()
        .reform(move |_: MouseEvent| thing.clone());
    html! {
        <tr key={place} data-marked={marked.to_string()} data-followed={followed.to_string()}>
            <td>{ order.map_or_else(|| "–".to_owned(), |order| (order + 1).to_string()) }</td>
            <td>{ pane.words.shell_name(&operation.shell) }</td>
            <td>
                <button type="button" aria-pressed={followed.to_string()}
                    title={operation.text.clone()}
                    {onclick}><code>{ command(&operation.text) }</code></button>
            </td>
            <td>{ axis.bar(operation, says) }</td>
            <td>{ end }</td>
        </tr>
    }
}
