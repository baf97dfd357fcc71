//! The "Deleted" tab: deleted keys by namespace and kind, and a button that copies them as YAML.

use database::{Answer, Ask, DeletedRow, Note, figures};
use ui::{i18n::Language, lesson::prose::prose};
use yew::prelude::*;

use super::{
    desk::{Desk, use_answer, use_current_answer},
    names::name,
    object::use_open,
    pieces::{CopyButton, ROWS, filter_field, heads, more},
};
use crate::words::Word;

/// Limits on what can be copied at once. The YAML is prepared before the click, because browsers
/// allow copying only during one.
const COPY_OBJECTS: u64 = 2_000;
const COPY_BYTES: u64 = 16 << 20;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    pub(super) chosen: Option<String>,
    /// Shows a key.
    pub(super) choose: Callback<String>,
}

#[component]
pub(super) fn Deleted(props: &Props) -> Html {
    let language = props.language;
    let filter = use_state(String::new);
    let most = use_state(|| ROWS);
    let ask = Ask::Deleted {
        filter: (*filter).clone(),
        most: COPY_OBJECTS.max(*most as u64),
    };
    let answer = use_answer(&props.desk, Some(ask));
    let show_more = {
        let (most, next) = (most.setter(), *most * 3);
        Callback::from(move |_: MouseEvent| most.set(next))
    };
    let list = match answer.as_deref() {
        Some(Answer::Deleted { all: 0, .. }) => {
            html! { <p class="aside">{ language.say(&Word::NoneDeleted) }</p> }
        }
        Some(Answer::Deleted { rows, all }) => {
            let bytes: u64 = rows.iter().map(|row| row.bytes).sum();
            let shown = &rows[..rows.len().min(*most)];
            html! {
                <>
                    if *all > COPY_OBJECTS || bytes > COPY_BYTES {
                        <p class="aside">{ prose(&language.say(&Word::TooManyToCopy)) }</p>
                    } else {
                        <CopyAll {language} desk={props.desk.clone()} rows={rows.clone()} />
                    }
                    <table>
                        { heads(language, &[Word::Name, Word::DeletedAt, Word::Version]) }
                        <tbody>{ for shown.iter().map(|each| row(props, each)) }</tbody>
                    </table>
                    { more(language, all - shown.len() as u64, show_more) }
                </>
            }
        }
        _ => Html::default(),
    };
    html! {
        <div data-testid="deleted">
            <div class="controls">{ filter_field(language, &filter) }</div>
            { list }
        </div>
    }
}

fn row(props: &Props, row: &DeletedRow) -> Html {
    let key = row.key.clone();
    let current = props.chosen.as_ref() == Some(&key);
    let onclick = props.choose.reform(move |_: MouseEvent| key.clone());
    html! {
        <tr key={row.key.clone()}>
            <th scope="row">
                <button type="button" aria-current={current.then_some("true")} {onclick}>
                    { name(&row.key, row.named.as_ref()) }
                    if row.last_revision.is_none() {
                        <em>{ props.language.say(&Word::ValueCompacted) }</em>
                    }
                </button>
            </th>
            <td class="date">{ row.at.map(figures::moment) }</td>
            <td>{ row.revision }</td>
        </tr>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyAllProps {
    language: Language,
    desk: Desk,
    rows: Vec<DeletedRow>,
}

/// The copy button, and the list of what the copy leaves out.
#[component]
fn CopyAll(props: &CopyAllProps) -> Html {
    let language = props.language;
    let frame = use_node_ref();
    let open = use_open(&frame);
    let ask = Ask::Manifests {
        rows: props.rows.clone(),
        open: *open,
    };
    // The previous answer may hold other objects, or secrets that are no longer wanted.
    let answer = use_current_answer(&props.desk, ask);
    let (text, objects, warnings) = match answer.as_deref() {
        Some(Answer::Manifests {
            text,
            objects,
            warnings,
        }) => (text.as_str(), Some(*objects), warnings.as_slice()),
        _ => ("", None, &[][..]),
    };
    // Comments alone are not worth copying.
    let text = if objects == Some(0) { "" } else { text };
    let label = Word::CopyAll(objects.map_or_else(|| "…".to_owned(), figures::count));
    let onchange = {
        let (set, next) = (open.setter(), !*open);
        Callback::from(move |_: Event| set.set(next))
    };
    let warning = |(key, note): &(String, Note)| {
        html! { <li><span class="etcd-key">{ key }</span>{ " " }{ prose(&language.say(note)) }</li> }
    };
    let summary = Word::Warnings(figures::count(warnings.len() as u64));
    html! {
        <div class="copy-all" ref={frame}>
            <div class="openers">
                <CopyButton {language} label={language.say(&label)} text={text.to_owned()} />
                <label>
                    <input type="checkbox" checked={*open} {onchange} />
                    { language.say(&Word::IncludeSecrets) }
                </label>
            </div>
            <p class="aside">{ language.say(&Word::ReviewFirst) }</p>
            if !warnings.is_empty() {
                <details>
                    <summary>{ language.say(&summary) }</summary>
                    <ul class="aside">{ for warnings.iter().map(warning) }</ul>
                </details>
            }
        </div>
    }
}
