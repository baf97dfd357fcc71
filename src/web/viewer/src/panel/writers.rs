//! The "Writers" tab: the writes in the file, grouped by `managedFields` manager.

use database::{Answer, Ask, WriterRow, figures, text};
use ui::{i18n::Language, lesson::prose::prose};
use yew::prelude::*;

use super::{
    desk::{Desk, use_answer},
    pieces::{ROWS, heads, more},
};
use crate::words::Word;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    /// Shows a key.
    pub(super) choose: Callback<String>,
}

#[component]
pub(super) fn Writers(props: &Props) -> Html {
    let language = props.language;
    let most = use_state(|| ROWS);
    let answer = use_answer(&props.desk, Some(Ask::Writers));
    let Some(Answer::Writers { rows, unattributed }) = answer.as_deref() else {
        return html! { <p class="aside" role="status">{ language.say(&Word::WritersLoading) }</p> };
    };
    let row = |row: &WriterRow| {
        let key = row.top_key.clone();
        let onclick = props.choose.reform(move |_: MouseEvent| key.clone());
        let name = text::key_name(&row.top_key, row.named.as_ref());
        let top = Word::MostWritten(name, figures::count(row.top_key_writes));
        html! {
            <tr>
                <th scope="row">
                    <button type="button" {onclick}>
                        <span>{ &row.manager }</span>
                        <small>{ language.say(&top) }</small>
                    </button>
                </th>
                <td>{ figures::count(row.writes) }</td>
                <td>{ figures::size(row.bytes) }</td>
                <td>{ figures::count(row.objects) }</td>
            </tr>
        }
    };
    let show_more = {
        let (most, next) = (most.setter(), *most * 3);
        Callback::from(move |_: MouseEvent| most.set(next))
    };
    let about = language.say(&Word::WritersAbout(figures::count(*unattributed)));
    html! {
        <div data-testid="writers">
            <p class="aside">{ prose(&about) }</p>
            if !rows.is_empty() {
                <table>
                    { heads(language, &[Word::Manager, Word::WritesKept, Word::Size, Word::Objects]) }
                    <tbody>{ for rows.iter().take(*most).map(row) }</tbody>
                </table>
            }
            { more(language, rows.len().saturating_sub(*most) as u64, show_more) }
        </div>
    }
}
