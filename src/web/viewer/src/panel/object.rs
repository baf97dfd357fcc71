//! One key: what it said at a revision, as a whole or by what changed.

use std::rc::Rc;

use database::{Answer, Ask, Note, Version, figures};
use gloo::events::EventListener;
use kubernetes::{Change, Hunk, Line};
use ui::{browser, i18n::Language, lesson::prose::prose};
use web_sys::Element;
use yew::prelude::*;

use super::{
    decoded::Decoded,
    desk::{Desk, use_answer},
    pieces::{CopyButton, written},
};
use crate::words::Word;

/// Where the style sheet has room for one column.
const NARROW: &str = "(max-width: 56rem)";

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    pub(super) of: String,
    /// The revision to begin with; without one the last.
    pub(super) at: Option<u64>,
}

/// The parts of a YAML text before, of and behind its `managedFields`.
fn folded(text: &str) -> Option<(&str, &str, &str)> {
    let start = text.find("\n  managedFields:")? + 1;
    let within = &text[start..];
    let mut end = 0;
    for (nth, line) in within.split_inclusive('\n').enumerate() {
        if nth > 0 && !line.starts_with("   ") && !line.starts_with("  -") {
            break;
        }
        end += line.len();
    }
    Some((&text[..start], &within[..end], &within[end..]))
}

/// A value's text; what the API server noted of its writers is folded.
fn text(text: &str, language: Language) -> Html {
    let Some((before, managed, behind)) = folded(text) else {
        return html! { <pre>{ text.to_owned() }</pre> };
    };
    let lines = managed.lines().count();
    html! {
        <div class="yaml">
            <pre>{ before.to_owned() }</pre>
            <details>
                <summary>{ language.say(&Word::Folded(lines)) }</summary>
                <pre>{ managed.to_owned() }</pre>
            </details>
            <pre>{ behind.to_owned() }</pre>
        </div>
    }
}

/// A list of all revisions that are kept, with the ways to the ones beside.
fn revisions(rows: &[Version], at: usize, language: Language, go: &Callback<u64>) -> Html {
    let step = |to: Option<usize>, word: Word| {
        let to = to.and_then(|to| rows.get(to)).map(|row| row.revision);
        let go = go.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(revision) = to {
                go.emit(revision);
            }
        });
        html! {
            <button type="button" class="button" data-kind="small" disabled={to.is_none()}
                {onclick}>
                { language.say(&word) }
            </button>
        }
    };
    let option = |(nth, row): (usize, &Version)| {
        let date = row.at.map(|at| format!(" · {}", figures::moment(at)));
        let size = match row.is_deletion {
            true => language.say(&Word::Deleted),
            false => figures::size(row.bytes),
        };
        html! {
            <option value={row.revision.to_string()} selected={nth == at}>
                { format!("{}{} · {size}", row.revision, date.unwrap_or_default()) }
            </option>
        }
    };
    let onchange = {
        let go = go.clone();
        Callback::from(move |event: Event| {
            if let Some(revision) = written(&event).and_then(|text| text.parse().ok()) {
                go.emit(revision);
            }
        })
    };
    html! {
        <div class="controls">
            { step(Some(at + 1), Word::Earlier) }
            <select aria-label={language.say(&Word::Version)} {onchange}>
                { for rows.iter().enumerate().map(option) }
            </select>
            { step(at.checked_sub(1), Word::Later) }
        </div>
    }
}

/// A value, as the worker told of it.
#[derive(Clone, Copy)]
struct Value<'a> {
    text: &'a str,
    is_object: bool,
    covered: bool,
    note: Option<&'a Note>,
}

fn value_of(answer: Option<&Rc<Answer>>) -> Option<Value<'_>> {
    match answer?.as_ref() {
        Answer::Value {
            text,
            is_object,
            covered,
            note,
        } => Some(Value {
            text,
            is_object: *is_object,
            covered: *covered,
            note: note.as_ref(),
        }),
        _ => None,
    }
}

/// The revisions of an answer.
fn rows_of(answer: Option<&Rc<Answer>>) -> &[Version] {
    match answer.map(Rc::as_ref) {
        Some(Answer::History { rows }) => rows,
        _ => &[],
    }
}

/// Shows an element from its beginning whenever something else stands in it: in one column it lies
/// above the list that one pressed in, else in a frame beside it.
#[hook]
fn use_beginning<T: PartialEq + 'static>(frame: &NodeRef, stands: T) {
    let here = frame.clone();
    use_effect_with(stands, move |_| {
        let Some(here) = here.cast::<Element>() else {
            return;
        };
        if browser::media(NARROW) {
            here.scroll_into_view();
        } else if let Some(around) = here.parent_element() {
            around.set_scroll_top(0);
        }
    });
}

/// Whether secrets may be seen: until the dialog around an element is closed.
#[hook]
pub(super) fn use_open(frame: &NodeRef) -> UseStateHandle<bool> {
    let open = use_state(|| false);
    let (here, set) = (frame.clone(), open.setter());
    use_effect_with((), move |()| {
        let dialog = here.cast::<Element>();
        let dialog = dialog.and_then(|here| here.closest("dialog").ok()?);
        let listens =
            dialog.map(|dialog| EventListener::new(&dialog, "close", move |_| set.set(false)));
        move || drop(listens)
    });
    open
}

#[component]
pub(super) fn Object(props: &Props) -> Html {
    let say = |word: &Word| props.language.say(word);
    let frame = use_node_ref();
    let open = use_open(&frame);
    let (at, compares) = (use_state(|| props.at), use_state(|| false));
    let key = || props.of.clone();
    let history = use_answer(&props.desk, Some(Ask::History { key: key() }));
    let rows = rows_of(history.as_ref());
    let place = rows.iter().position(|row| Some(row.revision) == *at);
    let place = place.unwrap_or_default();
    // A deletion has no value: what it took away stands in the one before.
    let gone = rows.get(place).filter(|row| row.is_deletion);
    let mut values = rows.iter().skip(place).filter(|row| !row.is_deletion);
    let (to, from) = (values.next(), values.next());
    let open_now = *open;
    let whole = to.map(|row| Ask::Value {
        key: key(),
        revision: row.revision,
        open: open_now,
    });
    let apply = to.map(|row| Ask::Applicable {
        key: key(),
        revision: row.revision,
        open: open_now,
    });
    let changed = to
        .zip(from)
        .filter(|_| *compares)
        .map(|(to, from)| Ask::Changes {
            key: key(),
            from: from.revision,
            to: to.revision,
            open: open_now,
        });
    let whole = use_answer(&props.desk, whole);
    let apply = use_answer(&props.desk, apply);
    let changed = use_answer(&props.desk, changed);
    use_beginning(&frame, (*compares, whole.is_some()));
    let go = {
        let at = at.setter();
        Callback::from(move |revision: u64| at.set(Some(revision)))
    };
    html! {
        <div class="object" data-testid="object" ref={frame}>
            <h3 class="etcd-key">{ &props.of }</h3>
            { revisions(rows, place, props.language, &go) }
            if gone.is_some() && to.is_none() {
                <p class="aside">{ props.language.say(&Note::Compacted) }</p>
            }
            if let Some(value) = value_of(whole.as_ref()) {
                { ways(props, value, value_of(apply.as_ref()), &compares) }
                { cover(props.language, value, &open) }
                if let Some(gone) = gone {
                    <p class="gone">{ say(&Word::Gone(gone.revision)) }</p>
                }
                if let Some(note) = value.note {
                    <p class={if value.is_object { "alarm" } else { "aside" }}>
                        { prose(&props.language.say(note)) }
                    </p>
                }
                if let Some(row) = to.filter(|_| open_now && !*compares) {
                    <Decoded key={row.revision} language={props.language} desk={props.desk.clone()}
                        of={key()} revision={row.revision} />
                }
                if !*compares {
                    { text(value.text, props.language) }
                } else if from.is_none() {
                    <p class="aside">{ say(&Word::First) }</p>
                } else if let Some(Answer::Changes { hunks }) = changed.as_deref() {
                    { differences(hunks, props.language) }
                }
            }
        </div>
    }
}

/// Lines that went and came, with some around them.
fn differences(hunks: &[Hunk], language: Language) -> Html {
    if hunks.is_empty() {
        return html! { <p class="aside">{ language.say(&Word::Same) }</p> };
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

/// The ways to read and to copy a value.
fn ways(
    props: &Props,
    value: Value<'_>,
    apply: Option<Value<'_>>,
    compares: &UseStateHandle<bool>,
) -> Html {
    let language = props.language;
    let way = |word: &Word, yes: bool| {
        let set = compares.setter();
        let onclick = Callback::from(move |_: MouseEvent| set.set(yes));
        html! {
            <button type="button" class="button" data-kind="small"
                aria-pressed={(**compares == yes).to_string()} {onclick}>
                { language.say(word) }
            </button>
        }
    };
    // What is covered can't be applied.
    let apply = apply.filter(|apply| apply.is_object && !apply.covered);
    html! {
        <div class="controls">
            { way(&Word::AsWhole, false) }
            { way(&Word::AsChange, true) }
            <CopyButton {language} label={language.say(&Word::Copy)} text={value.text.to_owned()} />
            if let Some(apply) = apply {
                <CopyButton {language} label={language.say(&Word::CopyApply)}
                    text={apply.text.to_owned()} />
            }
        </div>
    }
}

/// Says that secrets are covered, and lets them be seen.
fn cover(language: Language, value: Value<'_>, open: &UseStateHandle<bool>) -> Html {
    if !value.covered && !**open {
        return Html::default();
    }
    let onclick = {
        let (set, yes) = (open.setter(), !**open);
        Callback::from(move |_: MouseEvent| set.set(yes))
    };
    let word = if **open { Word::Cover } else { Word::Uncover };
    html! {
        <p class="covered">
            if value.covered { { language.say(&Word::Covered) } }
            <button type="button" class="button" data-kind="small" {onclick}>
                { language.say(&word) }
            </button>
        </p>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn managed_fields_are_folded_and_nothing_else() {
        let text = "kind: Pod\nmetadata:\n  labels:\n    a: b\n  managedFields:\n  \
                    - apiVersion: v1\n    manager: x\n  name: web\nspec: {}\n";
        let (before, managed, behind) = folded(text).unwrap_or_default();
        assert_eq!(format!("{before}{managed}{behind}"), text);
        assert!(managed.starts_with("  managedFields:") && managed.ends_with("manager: x\n"));
        assert!(behind.starts_with("  name: web"));
        assert_eq!(folded("data:\n  a: b\n"), None);
    }
}
