//! The forms of a request, and one field lit in all of them: `--lease`, `WithLease`, `leaseID`,
//! `PutRequest.lease`, `KeyValue.lease`.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::answer::name;
use crate::{
    geometry::text::shorten,
    i18n::Words,
    icon::{Glyph, icon},
    share::copy,
    voice::{self, Aloud},
};
use forms::{named, set_by};
use session::view::{Piece, RequestDetail, Row, Said};

/// Characters of one form in the way of a field.
const SAYS_MAX: usize = 40;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub call: RequestDetail,
    pub words: &'static Words,
}

/// The field that is lit, and whether it was chosen or is only pointed at.
#[derive(Clone, Copy, Default, PartialEq)]
struct Lit {
    field: &'static str,
    stays: bool,
}

/// The field that an event is about.
fn field_of(event: &Event) -> &'static str {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let marked = target.and_then(|target| target.closest("[data-field]").ok()?);
    let name = marked.and_then(|marked| marked.get_attribute("data-field"));
    name.map_or("", |name| named(&name))
}

/// What lights a field: to point at it does so for as long, a press until the next one.
struct Lights {
    lit: UseStateHandle<Lit>,
    points: Callback<PointerEvent>,
    focuses: Callback<FocusEvent>,
    presses: Callback<MouseEvent>,
}

#[hook]
fn use_lights() -> Lights {
    let lit = use_state_eq(Lit::default);
    let point = Callback::from({
        let lit = lit.clone();
        move |field: &'static str| {
            if !lit.stays {
                let stays = false;
                lit.set(Lit { field, stays });
            }
        }
    });
    let presses = Callback::from({
        let lit = lit.clone();
        move |event: MouseEvent| {
            let field = field_of(&event);
            let stays = *lit != (Lit { field, stays: true });
            if !field.is_empty() {
                lit.set(Lit { field, stays });
            }
        }
    });
    Lights {
        lit,
        points: point.reform(|event: PointerEvent| field_of(&event)),
        focuses: point.reform(|event: FocusEvent| field_of(&event)),
        presses,
    }
}

#[component]
pub(super) fn Forms(props: &Props) -> Html {
    let (call, words) = (&props.call, props.words);
    let said = use_state_eq(|| "");
    let lights = use_lights();
    let lit = *lights.lit;
    let texts = &words.requests;
    let all = &call.forms;
    let pieces = &call.pieces;
    let head = format!("{} ", all.method);
    let message = Ok(format!("{head}{}", all.message));
    let mut grpc = vec![Piece {
        text: head,
        field: "",
    }];
    grpc.extend(pieces.message.iter().cloned());
    let whole = |text: &Said| {
        vec![Piece {
            text: text.clone().unwrap_or_default(),
            field: "",
        }]
    };
    let one = |id, title, text: &Said, pieces: &[Piece], more: Html| {
        let copies = copies(title, text, &said, words);
        let shown = text
            .as_ref()
            .map(|_| marked(pieces, lit.field))
            .map_err(|why| *why);
        form(id, title, shown, copies, more, words)
    };
    let steps = if call.op.len() > 1 {
        op(&call.op, lit.field)
    } else {
        Html::default()
    };
    html! {
        <div class="tongues" data-lit={lit.field} onpointerover={lights.points}
            onfocusin={lights.focuses} onclick={lights.presses}>
            { way(call, lit, words) }
            <span class="said" role="status" aria-live="off">{ voice::heard(*said) }</span>
            { one("etcdctl", "etcdctl", &all.etcdctl, &pieces.etcdctl, Html::default()) }
            { one("go", texts.go, &all.go, &pieces.go, steps) }
            { one("grpc", texts.message, &message, &grpc, Html::default()) }
            { stored(&call.stored, lit.field, words) }
            { one("curl", texts.curl, &all.curl, &whole(&all.curl), Html::default()) }
        </div>
    }
}

/// A form's text with its fields marked.
fn marked(pieces: &[Piece], lit: &str) -> Html {
    let piece = |piece: &Piece| {
        if piece.field.is_empty() {
            return html! { { &piece.text } };
        }
        let lit = (piece.field == lit).to_string();
        html! { <span data-field={piece.field} data-lit={lit}>{ &piece.text }</span> }
    };
    pieces.iter().map(piece).collect()
}

/// The fields of the message as buttons, and the way of the lit one through the forms.
fn way(call: &RequestDetail, lit: Lit, words: &'static Words) -> Html {
    let pieces = &call.pieces;
    let mut fields: Vec<&'static str> = Vec::new();
    for piece in &pieces.message {
        if !piece.field.is_empty() && !fields.contains(&piece.field) {
            fields.push(piece.field);
        }
    }
    if fields.is_empty() {
        return Html::default();
    }
    let button = |field: &&'static str| {
        let pressed = lit.stays && lit.field == *field;
        html! {
            <button type="button" class="tag" data-field={*field}
                aria-pressed={pressed.to_string()} data-lit={(lit.field == *field).to_string()}>
                { *field }
            </button>
        }
    };
    let is_lit = fields.contains(&lit.field);
    let steps = if is_lit {
        steps(call, lit.field).join(" → ")
    } else {
        words.requests.field_way.to_owned()
    };
    let lang = is_lit.then_some("en");
    // How to point at a field is of no use to who can't see one, nor is what the pointer passes.
    let said = if lit.stays && is_lit {
        steps.clone()
    } else {
        String::new()
    };
    html! {
        <div class="field-way" role="group" aria-label={words.requests.fields}>
            <span class="dim">{ words.requests.fields }</span>
            { for fields.iter().map(button) }
            <p {lang} data-testid="field-way">{ steps }<Aloud text={said} /></p>
        </div>
    }
}

/// What says a field, from the line of etcdctl to the pair in the store.
fn steps(call: &RequestDetail, field: &str) -> Vec<String> {
    let pieces = &call.pieces;
    let says = |pieces: &[Piece]| -> Vec<String> {
        let its = pieces.iter().filter(|piece| piece.field == field);
        its.map(|piece| shorten(&piece.text, SAYS_MAX)).collect()
    };
    let mut steps = says(&pieces.etcdctl);
    steps.extend(says(&pieces.go));
    let op = call.op.iter().filter(|(option, _)| set_by(option) == field);
    steps.extend(op.map(|(_, fields)| format!("Op.{}", shorten(fields, SAYS_MAX))));
    steps.push(format!("{}.{field}", pieces.request));
    let kept = call.stored.iter().find(|row| row.name == field);
    steps.extend(kept.map(|row| format!("KeyValue.{field}: {}", shorten(&row.value, SAYS_MAX))));
    steps
}

/// The pair in the store.
fn stored(rows: &[Row], lit: &str, words: &'static Words) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let row = |row: &Row| {
        let field = Some(named(row.name)).filter(|text| !text.is_empty());
        let lit = (row.name == lit).to_string();
        html! {
            <tr data-unset={row.unset.then_some("true")} data-field={field} data-lit={lit}>
                <th scope="row" lang="en">{ name(row) }</th>
                <td lang="en">{ &row.value }</td>
                <td>{ (words.requests.field)(row.within, row.name) }</td>
            </tr>
        }
    };
    let table = html! { <table class="fields"><tbody>{ for rows.iter().map(row) }</tbody></table> };
    html! {
        <section class="tongue" data-testid="tongue-stored" aria-label={words.requests.stored}>
            <h3>{ words.requests.stored }</h3>
            { table }
        </section>
    }
}

/// One form.
fn form(
    id: &'static str,
    title: &'static str,
    shown: Result<Html, session::view::NoForm>,
    copies: Html,
    more: Html,
    words: &'static Words,
) -> Html {
    html! {
        <section class="tongue" data-testid={format!("tongue-{id}")} aria-label={title}>
            <h3>{ title }</h3>
            { copies }
            { match shown {
                Ok(text) => html! { <pre lang="en" tabindex="0"><code>{ text }</code></pre> },
                Err(why) => html! { <p class="dim">{ (words.requests.unsaid)(why) }</p> },
            } }
            { more }
        </section>
    }
}

/// The button that copies a form.
fn copies(
    title: &'static str,
    text: &Said,
    said: &UseStateHandle<&'static str>,
    words: &'static Words,
) -> Html {
    let Ok(text) = text else {
        return Html::default();
    };
    let name = (words.requests.copy)(title);
    let (text, said) = (text.clone(), said.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (text, said) = (text.clone(), said.clone());
        spawn_local(async move {
            let done = copy(&text).await;
            let texts = &words.terminal;
            said.set(if done { texts.copied } else { texts.not_copied });
        });
    });
    html! {
        <button class="button" data-kind="quiet" data-shape="square"
            aria-label={name.clone()} title={name}
            aria-description="" {onclick}>{ icon(Glyph::Copy) }</button>
    }
}

/// What clientv3 makes of a call before it is sent: the `Op` as it begins, then each option with
/// the field that it sets; one may be lit.
pub fn op(op: &[(String, String)], lit: &str) -> Html {
    let line = |(option, fields): &(String, String)| {
        let field = Some(set_by(option)).filter(|text| !text.is_empty());
        let lit = field.map(|field| (field == lit).to_string());
        html! {
            <li data-field={field} data-lit={lit}>
                if option.is_empty() {
                    <code>{ format!("Op{{{fields}}}") }</code>
                } else {
                    <code>{ option }</code>{ " → " }<code>{ fields }</code>
                }
            </li>
        }
    };
    html! { <ul class="op">{ for op.iter().map(line) }</ul> }
}
