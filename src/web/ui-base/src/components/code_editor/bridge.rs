//! Calls `src/web/ui/src/editor/index.js`, which wraps CodeMirror.

use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::JsFuture;
use web_sys::Element;

use super::{CodeEditorProps, EditorEvent, EditorKind, LineMark, SaveRequest};
use crate::{i18n::Language, platform::browser};

/// The global function, defined by `boot.js`, that imports the editor's module.
const LOADER_FUNCTION_NAME: &str = "etcdscopeFetchEditor";

fn function_of(object: &JsValue, name: &str) -> Option<Function> {
    Reflect::get(object, &name.into()).ok()?.dyn_into().ok()
}

/// Returns `None` if the download fails.
pub(super) async fn load_module() -> Option<JsValue> {
    let promise = function_of(&js_sys::global(), LOADER_FUNCTION_NAME)?
        .call0(&JsValue::NULL)
        .ok()?;
    JsFuture::from(promise.dyn_into::<Promise>().ok()?)
        .await
        .ok()
}

/// Leaves out the fields that are undefined.
fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields.iter().filter(|(_, value)| !value.is_undefined()) {
        // Setting a property of a plain object cannot fail.
        drop(Reflect::set(&object, &(*name).into(), value));
    }
    object.into()
}

fn array(items: impl Iterator<Item = JsValue>) -> JsValue {
    items.collect::<Array>().into()
}

fn encode_line(mark: &LineMark) -> JsValue {
    let attributes = object(&[
        ("data-at", mark.at.into()),
        ("data-spot", mark.is_spot.then_some("true").into()),
    ]);
    let notes = mark.notes.iter().map(|note| {
        object(&[
            ("className", note.class.into()),
            ("kind", note.kind.into()),
            ("text", note.text.as_str().into()),
            ("action", note.action.into()),
        ])
    });
    object(&[
        ("line", mark.line.into()),
        ("attributes", attributes),
        ("notes", array(notes)),
    ])
}

fn encode_props(props: &CodeEditorProps) -> JsValue {
    let kind = match props.kind {
        EditorKind::Go => "go",
        EditorKind::Lesson => "lesson",
        EditorKind::File => "file",
        EditorKind::Vi => "vi",
    };
    let errors = props.errors.iter().map(|error| {
        object(&[
            ("line", error.line.into()),
            ("column", error.column.into()),
            ("message", error.message.as_str().into()),
        ])
    });
    let reveal = props.reveal.map(|place| {
        object(&[
            ("line", place.line.into()),
            ("column", place.column.into()),
            ("takesFocus", place.takes_focus.into()),
            ("count", place.count.into()),
        ])
    });
    object(&[
        ("kind", kind.into()),
        ("label", props.label.as_str().into()),
        ("isChinese", (props.words.language == Language::Zh).into()),
        ("text", props.text.as_str().into()),
        ("lines", array(props.lines.iter().map(encode_line))),
        ("errors", array(errors)),
        (
            "breakpoints",
            props
                .breakpoints
                .as_ref()
                .map(|lines| array(lines.iter().map(|line| (*line).into())))
                .into(),
        ),
        ("reveal", reveal.into()),
    ])
}

fn handle_report(props: &CodeEditorProps, kind: &str, text: String, number: u32) -> JsValue {
    let event = match kind {
        "change" => EditorEvent::Changed(text.into()),
        "run" => EditorEvent::Run,
        "breakpoints" => EditorEvent::BreakpointsChanged(
            text.split(',')
                .filter_map(|line| line.parse().ok())
                .collect(),
        ),
        "note" => EditorEvent::NoteClicked(number),
        "mode" => EditorEvent::ModeChanged(number == 1),
        "close" => EditorEvent::Close,
        "complete" => {
            let members = props
                .complete
                .iter()
                .flat_map(|complete| complete.emit((text.clone(), number as usize)));
            return array(members.flat_map(|(name, detail)| [name.into(), detail.into()]));
        }
        _ => {
            let request = SaveRequest {
                text,
                closes: kind == "save-and-close",
            };
            return props
                .on_save
                .as_ref()
                .is_some_and(|save| save.emit(request))
                .into();
        }
    };
    props.on_event.emit(event);
    JsValue::UNDEFINED
}

/// What the user did while the editor was loading.
#[derive(Default)]
pub(super) struct EarlyInput {
    pub keys: Vec<String>,
    /// Where the listing was clicked.
    pub point: Option<(i32, i32)>,
}

/// A mounted editor. Dropping it removes the editor.
pub(super) struct Handle(JsValue);

impl Handle {
    /// `props` returns the component's latest properties.
    pub(super) fn create(
        module: &JsValue,
        host: &Element,
        props: impl Fn() -> CodeEditorProps + 'static,
        early: &EarlyInput,
    ) -> Option<Self> {
        let initial = encode_props(&props());
        let report = move |kind: String, text: Option<String>, number: Option<u32>| {
            handle_report(
                &props(),
                &kind,
                text.unwrap_or_default(),
                number.unwrap_or_default(),
            )
        };
        // The editor can outlive this handle by a timer, so the garbage collector frees the closure.
        let report = Closure::<dyn Fn(_, _, _) -> JsValue>::new(report).into_js_value();
        let early = object(&[
            ("keys", array(early.keys.iter().map(JsValue::from))),
            (
                "point",
                early
                    .point
                    .map(|(x, y)| array([x.into(), y.into()].into_iter()))
                    .into(),
            ),
        ]);
        let arguments = Array::of4(host, &initial, &report, &early);
        function_of(module, "createEditor")?
            .apply(&JsValue::NULL, &arguments)
            .ok()
            .map(Self)
    }

    pub(super) fn update(&self, props: &CodeEditorProps) {
        browser::call_method(&self.0, "update", &encode_props(props));
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        browser::call_method(&self.0, "destroy", &JsValue::UNDEFINED);
    }
}
