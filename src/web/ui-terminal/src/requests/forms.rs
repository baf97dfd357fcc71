//! Shows a request as an etcdctl command, Go code, a gRPC message and a curl command. Pointing at a
//! field highlights it in each notation, for example `--lease`, `WithLease` and `PutRequest.lease`.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::response::render_field_name;
use crate::i18n::TerminalStrings as _;
use forms::{canonical_field_name, field_set_by_option};
use session::view::{FieldRow, FormResult, RequestDetail, Segment};
use ui_base::{
    components::IconButton,
    drawing::{geometry::text::elide_middle, icon::Glyph},
    i18n::Strings,
    platform::{
        announce::{self, Announcement},
        clipboard,
    },
};

/// The maximum number of characters shown for each step in the line that follows a request field
/// from etcdctl to the store.
const MAX_TRACE_STEP_CHARS: usize = 40;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub call: RequestDetail,
    pub words: &'static Strings,
}

/// The highlighted request field, and whether it was pinned by a click or is only hovered.
#[derive(Clone, Copy, Default, PartialEq)]
struct FieldHighlight {
    field: &'static str,
    is_pinned: bool,
}

/// Returns the name of the request field that an event's target belongs to, or an empty string if
/// there is none.
fn request_field_at_event_target(event: &Event) -> &'static str {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let marked = target.and_then(|target| target.closest("[data-field]").ok()?);
    let name = marked.and_then(|marked| marked.get_attribute("data-field"));
    name.map_or("", |name| canonical_field_name(&name))
}

/// The highlighted field, and the event handlers that change it. Hover and focus highlight a field
/// temporarily. A click pins the field until the user clicks it again or clicks another field.
struct HighlightHandlers {
    highlight: UseStateHandle<FieldHighlight>,
    on_hover: Callback<PointerEvent>,
    on_focus: Callback<FocusEvent>,
    on_click: Callback<MouseEvent>,
}

#[hook]
fn use_field_highlight() -> HighlightHandlers {
    let highlight = use_state_eq(FieldHighlight::default);
    let hover = Callback::from({
        let highlight = highlight.clone();
        move |field: &'static str| {
            if !highlight.is_pinned {
                let is_pinned = false;
                highlight.set(FieldHighlight { field, is_pinned });
            }
        }
    });
    let on_click = Callback::from({
        let highlight = highlight.clone();
        move |event: MouseEvent| {
            let field = request_field_at_event_target(&event);
            let is_pinned = *highlight
                != (FieldHighlight {
                    field,
                    is_pinned: true,
                });
            if !field.is_empty() {
                highlight.set(FieldHighlight { field, is_pinned });
            }
        }
    });
    HighlightHandlers {
        highlight,
        on_hover: hover.reform(|event: PointerEvent| request_field_at_event_target(&event)),
        on_focus: hover.reform(|event: FocusEvent| request_field_at_event_target(&event)),
        on_click,
    }
}

#[component]
pub(super) fn RequestForms(props: &Props) -> Html {
    let (call, strings) = (&props.call, props.words);
    let copy_status = use_state_eq(|| "");
    let handlers = use_field_highlight();
    let highlight = *handlers.highlight;
    let texts = strings.requests();
    let forms = &call.forms;
    let pieces = &call.pieces;
    let head = format!("{} ", forms.method);
    let message = Ok(format!("{head}{}", forms.message));
    let mut grpc = vec![Segment {
        text: head,
        field: "",
    }];
    grpc.extend(pieces.message.iter().cloned());
    let single_piece = |text: &FormResult| {
        vec![Segment {
            text: text.clone().unwrap_or_default(),
            field: "",
        }]
    };
    let section = |id, title, text: &FormResult, pieces: &[Segment], more: Html| {
        let copy_button = render_copy_button(title, text, &copy_status, strings);
        let shown = text
            .as_ref()
            .map(|_| render_highlightable_text(pieces, highlight.field))
            .map_err(|why| *why);
        render_form_section(id, title, shown, copy_button, more, strings)
    };
    let steps = if call.op.len() > 1 {
        render_clientv3_op(&call.op, highlight.field)
    } else {
        Html::default()
    };
    html! {
        <div class="tongues" data-lit={highlight.field} onpointerover={handlers.on_hover}
            onfocusin={handlers.on_focus} onclick={handlers.on_click}>
            { render_field_trace(call, highlight, strings) }
            <span class="said" role="status" aria-live="off">{ announce::render_text_and_read_aloud(*copy_status) }</span>
            { section("etcdctl", "etcdctl", &forms.etcdctl, &pieces.etcdctl, Html::default()) }
            { section("go", texts.go, &forms.go, &pieces.go, steps) }
            { section("grpc", texts.message, &message, &grpc, Html::default()) }
            { render_stored_key_value(&call.stored, highlight.field, strings) }
            { section("curl", texts.curl, &forms.curl, &single_piece(&forms.curl), Html::default()) }
        </div>
    }
}

/// Renders the text of a request, wrapping each piece that belongs to a field so that it can be
/// highlighted. `lit` names the highlighted field.
fn render_highlightable_text(pieces: &[Segment], lit: &str) -> Html {
    let piece = |piece: &Segment| {
        if piece.field.is_empty() {
            return html! { { &piece.text } };
        }
        let lit = (piece.field == lit).to_string();
        html! { <span data-field={piece.field} data-lit={lit}>{ &piece.text }</span> }
    };
    pieces.iter().map(piece).collect()
}

/// Renders a button for each field that appears in the gRPC message, and a trace of the highlighted
/// field from etcdctl to the store.
fn render_field_trace(
    call: &RequestDetail,
    highlight: FieldHighlight,
    strings: &'static Strings,
) -> Html {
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
        let pressed = highlight.is_pinned && highlight.field == *field;
        html! {
            <button type="button" class="tag" data-field={*field}
                aria-pressed={pressed.to_string()} data-lit={(highlight.field == *field).to_string()}>
                { *field }
            </button>
        }
    };
    let is_highlighted = fields.contains(&highlight.field);
    let steps = if is_highlighted {
        field_spelling_at_each_layer(call, highlight.field).join(" → ")
    } else {
        strings.requests().field_hint.to_owned()
    };
    let lang = is_highlighted.then_some("en");
    // Announce only a pinned field. The hint about hovering and the fields that the pointer passes
    // are noise to a screen reader user.
    let announcement = if highlight.is_pinned && is_highlighted {
        steps.clone()
    } else {
        String::new()
    };
    html! {
        <div class="field-way" role="group" aria-label={strings.requests().fields}>
            <span class="muted">{ strings.requests().fields }</span>
            { for fields.iter().map(button) }
            <p {lang} data-testid="field-way">{ steps }<Announcement text={announcement} /></p>
        </div>
    }
}

/// Returns how a field is spelled at each layer, from the etcdctl command to the stored `KeyValue`.
fn field_spelling_at_each_layer(call: &RequestDetail, field: &str) -> Vec<String> {
    let pieces = &call.pieces;
    let snippets = |pieces: &[Segment]| -> Vec<String> {
        let matching = pieces.iter().filter(|piece| piece.field == field);
        matching
            .map(|piece| elide_middle(&piece.text, MAX_TRACE_STEP_CHARS))
            .collect()
    };
    let mut steps = snippets(&pieces.etcdctl);
    steps.extend(snippets(&pieces.go));
    let op = call
        .op
        .iter()
        .filter(|(option, _)| field_set_by_option(option) == field);
    steps
        .extend(op.map(|(_, fields)| format!("Op.{}", elide_middle(fields, MAX_TRACE_STEP_CHARS))));
    steps.push(format!("{}.{field}", pieces.request));
    let stored_row = call.stored.iter().find(|row| row.name == field);
    steps.extend(stored_row.map(|row| {
        format!(
            "KeyValue.{field}: {}",
            elide_middle(&row.value, MAX_TRACE_STEP_CHARS)
        )
    }));
    steps
}

/// Renders the fields of the `KeyValue` that the request stored, or nothing if `rows` is empty.
fn render_stored_key_value(rows: &[FieldRow], lit: &str, strings: &'static Strings) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    let row = |row: &FieldRow| {
        let field = Some(canonical_field_name(row.name)).filter(|text| !text.is_empty());
        let lit = (row.name == lit).to_string();
        html! {
            <tr data-unset={row.unset.then_some("true")} data-field={field} data-lit={lit}>
                <th scope="row" lang="en">{ render_field_name(row) }</th>
                <td lang="en">{ &row.value }</td>
                <td>{ (strings.requests().field)(row.within, row.name) }</td>
            </tr>
        }
    };
    let table = html! { <table class="dense-table fields"><tbody>{ for rows.iter().map(row) }</tbody></table> };
    html! {
        <section class="tongue" data-testid="tongue-stored" aria-label={strings.requests().stored}>
            <h3>{ strings.requests().stored }</h3>
            { table }
        </section>
    }
}

/// Renders a section that shows the request in one notation, such as Go or curl. If that notation
/// can't express the request, shows the reason instead.
fn render_form_section(
    id: &'static str,
    title: &'static str,
    content: Result<Html, session::view::Unrepresentable>,
    copy_button: Html,
    extra: Html,
    strings: &'static Strings,
) -> Html {
    html! {
        <section class="tongue" data-testid={format!("tongue-{id}")} aria-label={title}>
            <h3>{ title }</h3>
            { copy_button }
            { match content {
                Ok(text) => html! { <pre lang="en" tabindex="0"><code>{ text }</code></pre> },
                Err(reason) => html! { <p class="muted">{ (strings.requests().unsupported_reason)(reason) }</p> },
            } }
            { extra }
        </section>
    }
}

/// Renders the button that copies the request to the clipboard in one notation, such as Go or curl.
fn render_copy_button(
    title: &'static str,
    text: &FormResult,
    copy_status: &UseStateHandle<&'static str>,
    strings: &'static Strings,
) -> Html {
    let Ok(text) = text else {
        return Html::default();
    };
    let name = (strings.requests().copy)(title);
    let (copy_status, texts) = (copy_status.setter(), strings.terminal());
    let onclick = clipboard::copy_handler(text.clone(), move |done| {
        copy_status.set(if done { texts.copied } else { texts.not_copied });
    });
    html! {
        <IconButton icon={Glyph::Copy} label={name} {onclick} />
    }
}

/// Renders the clientv3 `Op` for a call: its initial fields, then each option with the fields that
/// it sets. `lit` names the highlighted field.
pub fn render_clientv3_op(op: &[(String, String)], lit: &str) -> Html {
    let line = |(option, fields): &(String, String)| {
        let field = Some(field_set_by_option(option)).filter(|text| !text.is_empty());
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
