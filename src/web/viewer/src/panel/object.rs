//! The details of one key: its value at a revision, in full or as a diff.

use std::rc::Rc;

use database::{Note, Query, QueryResult, Version, figures};
use gloo::events::EventListener;
use kubernetes::{Change, Hunk, Line};
use ui_base::{
    components::{Button, Field, Segmented, Size},
    drawing::prose::render_prose,
    i18n::Language,
    platform::browser,
};
use web_sys::Element;
use yew::prelude::*;

use super::{
    decoded::DecodedSecret,
    widgets::{CopyButton, input_value},
    worker_client::{WorkerClient, use_query_answer},
};
use crate::strings::ViewerText;

/// The media query under which the style sheet uses a single column.
const SINGLE_COLUMN_QUERY: &str = "(max-width: 999px)";

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    pub(super) of: String,
    /// The revision to show initially, or `None` for the latest.
    pub(super) at: Option<u64>,
}

/// Splits YAML into the text before its `managedFields` block, the block itself, and the text after
/// it. Returns `None` if there is no such block.
fn split_managed_fields(text: &str) -> Option<(&str, &str, &str)> {
    let start = text.find("\n  managedFields:")? + 1;
    let within = &text[start..];
    let mut end = 0;
    for (index, line) in within.split_inclusive('\n').enumerate() {
        if index > 0 && !line.starts_with("   ") && !line.starts_with("  -") {
            break;
        }
        end += line.len();
    }
    Some((&text[..start], &within[..end], &within[end..]))
}

/// Renders a value's text, with any `managedFields` block collapsed.
fn render_value_text(text: &str, language: Language) -> Html {
    let Some((before, managed, after)) = split_managed_fields(text) else {
        return html! { <pre>{ text.to_owned() }</pre> };
    };
    let lines = managed.lines().count();
    html! {
        <div class="yaml">
            <pre>{ before.to_owned() }</pre>
            <details>
                <summary>{ language.localize(&ViewerText::ManagedFieldsSummary(lines)) }</summary>
                <pre>{ managed.to_owned() }</pre>
            </details>
            <pre>{ after.to_owned() }</pre>
        </div>
    }
}

/// Renders a drop-down of the key's stored revisions, with Earlier and Later buttons.
fn revision_picker(
    rows: &[Version],
    selected: usize,
    language: Language,
    on_select: &Callback<u64>,
) -> Html {
    let step = |to: Option<usize>, label: ViewerText| {
        let to = to.and_then(|to| rows.get(to)).map(|row| row.revision);
        let on_select = on_select.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(revision) = to {
                on_select.emit(revision);
            }
        });
        html! {
            <Button size={Size::Small} disabled={to.is_none()}
                {onclick}>
                { language.localize(&label) }
            </Button>
        }
    };
    let option = |(index, row): (usize, &Version)| {
        let date = row
            .at
            .map(|selected| format!(" · {}", figures::moment(selected)));
        let size = match row.is_deletion {
            true => language.localize(&ViewerText::Deleted),
            false => figures::format_size(row.bytes),
        };
        html! {
            <option value={row.revision.to_string()} selected={index == selected}>
                { format!("{}{} · {size}", row.revision, date.unwrap_or_default()) }
            </option>
        }
    };
    let onchange = {
        let on_select = on_select.clone();
        Callback::from(move |event: Event| {
            if let Some(revision) = input_value(&event).and_then(|text| text.parse().ok()) {
                on_select.emit(revision);
            }
        })
    };
    html! {
        <div class="controls">
            { step(Some(selected + 1), ViewerText::Earlier) }
            <Field>
                <select aria-label={language.localize(&ViewerText::Version)} {onchange}>
                    { for rows.iter().enumerate().map(option) }
                </select>
            </Field>
            { step(selected.checked_sub(1), ViewerText::Later) }
        </div>
    }
}

/// A key's value, borrowed from the worker's answer.
#[derive(Clone, Copy)]
struct Value<'a> {
    text: &'a str,
    is_object: bool,
    is_redacted: bool,
    note: Option<&'a Note>,
}

fn value_from_answer(answer: Option<&Rc<QueryResult>>) -> Option<Value<'_>> {
    match answer?.as_ref() {
        QueryResult::Value {
            text,
            is_object,
            covered,
            note,
        } => Some(Value {
            text,
            is_object: *is_object,
            is_redacted: *covered,
            note: note.as_ref(),
        }),
        _ => None,
    }
}

/// Returns the revisions in a `History` answer, or an empty slice for any other answer.
fn history_from_answer(answer: Option<&Rc<QueryResult>>) -> &[Version] {
    match answer.map(Rc::as_ref) {
        Some(QueryResult::History { rows }) => rows,
        _ => &[],
    }
}

/// Scrolls to the top of an element whenever `content_key` changes. In the single-column layout the
/// element is above the list, and otherwise it is in a scrolling panel next to it.
#[hook]
fn use_scroll_to_top<T: PartialEq + 'static>(container: &NodeRef, content_key: T) {
    let element = container.clone();
    use_effect_with(content_key, move |_| {
        let Some(element) = element.cast::<Element>() else {
            return;
        };
        if browser::matches_media(SINGLE_COLUMN_QUERY) {
            element.scroll_into_view();
        } else if let Some(parent) = element.parent_element() {
            parent.set_scroll_top(0);
        }
    });
}

/// Returns the state of whether secrets are revealed. It resets to `false` when the enclosing
/// dialog closes.
#[hook]
pub(super) fn use_reveal_secrets(container: &NodeRef) -> UseStateHandle<bool> {
    let reveal_secrets = use_state(|| false);
    let (element, set) = (container.clone(), reveal_secrets.setter());
    use_effect_with((), move |()| {
        let dialog = element.cast::<Element>();
        let dialog = dialog.and_then(|element| element.closest("dialog").ok()?);
        let listener =
            dialog.map(|dialog| EventListener::new(&dialog, "close", move |_| set.set(false)));
        move || drop(listener)
    });
    reveal_secrets
}

#[component]
pub(super) fn KeyDetails(props: &Props) -> Html {
    let localize = |label: &ViewerText| props.language.localize(label);
    let container = use_node_ref();
    let reveal_secrets = use_reveal_secrets(&container);
    let (at, shows_diff) = (use_state(|| props.at), use_state(|| false));
    let key = || props.of.clone();
    let history = use_query_answer(&props.desk, Some(Query::History { key: key() }));
    let rows = history_from_answer(history.as_ref());
    let index = rows.iter().position(|row| Some(row.revision) == *at);
    let index = index.unwrap_or_default();
    // A deletion has no value, so show the value of the revision before it.
    let deletion = rows.get(index).filter(|row| row.is_deletion);
    let mut values = rows.iter().skip(index).filter(|row| !row.is_deletion);
    let (to, from) = (values.next(), values.next());
    let is_revealed = *reveal_secrets;
    let full_value = to.map(|row| Query::Value {
        key: key(),
        revision: row.revision,
        open: is_revealed,
    });
    let manifest = to.map(|row| Query::Applicable {
        key: key(),
        revision: row.revision,
        open: is_revealed,
    });
    let diff = to
        .zip(from)
        .filter(|_| *shows_diff)
        .map(|(to, from)| Query::Changes {
            key: key(),
            from: from.revision,
            to: to.revision,
            open: is_revealed,
        });
    let full_value = use_query_answer(&props.desk, full_value);
    let manifest = use_query_answer(&props.desk, manifest);
    let diff = use_query_answer(&props.desk, diff);
    use_scroll_to_top(&container, (*shows_diff, full_value.is_some()));
    let on_select = {
        let at = at.setter();
        Callback::from(move |revision: u64| at.set(Some(revision)))
    };
    html! {
        <div class="object" data-testid="object" ref={container}>
            <h3 class="etcd-key">{ &props.of }</h3>
            { revision_picker(rows, index, props.language, &on_select) }
            if deletion.is_some() && to.is_none() {
                <p class="aside">{ props.language.localize(&Note::Compacted) }</p>
            }
            if let Some(value) = value_from_answer(full_value.as_ref()) {
                { render_view_mode_and_copy_buttons(props, value, value_from_answer(manifest.as_ref()), &shows_diff) }
                { secrets_toggle(props.language, value, &reveal_secrets) }
                if let Some(deletion) = deletion {
                    <p class="gone">{ localize(&ViewerText::DeletedAtRevision(deletion.revision)) }</p>
                }
                if let Some(note) = value.note {
                    <p class={if value.is_object { "alarm" } else { "aside" }}>
                        { render_prose(&props.language.localize(note)) }
                    </p>
                }
                if let Some(row) = to.filter(|_| is_revealed && !*shows_diff) {
                    <DecodedSecret key={row.revision} language={props.language} desk={props.desk.clone()}
                        of={key()} revision={row.revision} />
                }
                if !*shows_diff {
                    { render_value_text(value.text, props.language) }
                } else if from.is_none() {
                    <p class="aside">{ localize(&ViewerText::OldestRevision) }</p>
                } else if let Some(QueryResult::Changes { hunks }) = diff.as_deref() {
                    { diff_view(hunks, props.language) }
                }
            }
        </div>
    }
}

/// Renders diff hunks: the removed and added lines with their context.
fn diff_view(hunks: &[Hunk], language: Language) -> Html {
    if hunks.is_empty() {
        return html! { <p class="aside">{ language.localize(&ViewerText::NothingChanged) }</p> };
    }
    let line = |line: &Line| {
        let text = line.text.clone();
        match line.change {
            Change::Stays => html! { <span>{ format!("  {text}\n") }</span> },
            Change::Goes => html! { <del>{ format!("- {text}\n") }</del> },
            Change::Comes => html! { <ins>{ format!("+ {text}\n") }</ins> },
        }
    };
    let hunk = |hunk: &Hunk| html! { <pre class="hunk">{ for hunk.lines.iter().map(line) }</pre> };
    hunks.iter().map(hunk).collect()
}

/// Renders the Full value and Diff buttons, and the buttons that copy the value.
fn render_view_mode_and_copy_buttons(
    props: &Props,
    value: Value<'_>,
    manifest: Option<Value<'_>>,
    shows_diff: &UseStateHandle<bool>,
) -> Html {
    let language = props.language;
    let set_diff = shows_diff.setter();
    let options = [ViewerText::FullValue, ViewerText::Diff]
        .map(|text| language.localize(&text))
        .to_vec();
    // A manifest with redacted values must not be applied.
    let manifest = manifest.filter(|manifest| manifest.is_object && !manifest.is_redacted);
    html! {
        <div class="controls">
            <Segmented label={language.localize(&ViewerText::Object)} {options} selected={usize::from(**shows_diff)}
                onselect={move |index| set_diff.set(index == 1)} />
            <CopyButton {language} label={language.localize(&ViewerText::Copy)} text={value.text.to_owned()} />
            if let Some(manifest) = manifest {
                <CopyButton {language} label={language.localize(&ViewerText::CopyApply)}
                    text={manifest.text.to_owned()} />
            }
        </div>
    }
}

/// Renders the notice that secrets are redacted, and the button that shows or hides them.
fn secrets_toggle(
    language: Language,
    value: Value<'_>,
    reveal_secrets: &UseStateHandle<bool>,
) -> Html {
    if !value.is_redacted && !**reveal_secrets {
        return Html::default();
    }
    let onclick = {
        let (set, next) = (reveal_secrets.setter(), !**reveal_secrets);
        Callback::from(move |_: MouseEvent| set.set(next))
    };
    let label = if **reveal_secrets {
        ViewerText::HideSecrets
    } else {
        ViewerText::ShowSecrets
    };
    html! {
        <p class="covered">
            if value.is_redacted { { language.localize(&ViewerText::Redacted) } }
            <Button size={Size::Small} {onclick}>
                { language.localize(&label) }
            </Button>
        </p>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_managed_fields_block_is_split_out() {
        let text = "kind: Pod\nmetadata:\n  labels:\n    a: b\n  managedFields:\n  \
                    - apiVersion: v1\n    manager: x\n  name: web\nspec: {}\n";
        let (before, managed, after) = split_managed_fields(text).unwrap_or_default();
        assert_eq!(format!("{before}{managed}{after}"), text);
        assert!(managed.starts_with("  managedFields:") && managed.ends_with("manager: x\n"));
        assert!(after.starts_with("  name: web"));
        assert_eq!(split_managed_fields("data:\n  a: b\n"), None);
    }
}
