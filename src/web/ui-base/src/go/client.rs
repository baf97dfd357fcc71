//! Loads the Go runner's WebAssembly module on demand and sends requests to it.

use std::sync::Arc;

use js_sys::{Function, Promise, Reflect, Uint8Array};
use prost::Message as _;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::{i18n::Language, platform::browser};
use goprogram::{
    Breakpoint, DebugSnapshot, Fragment, Program, ProgramInput, ProgramOutput, ProgramSpec,
    set_program_starter, translate_unsupported_error,
};
use gorun::{GLOBAL_FUNCTION_NAME, GoRequest, GoResponse, What};
use units::Release;

/// The name of the global function, defined by `boot.js`, that loads the Go runner.
const LOADER_FUNCTION_NAME: &str = "etcdscopeFetchGo";

/// A handle to a program in the Go runner, by ID. Dropping it frees the program.
#[derive(Debug)]
struct RemoteProgram(u32);

/// Creates a request of this kind for the program with this ID.
fn program_request(kind: What, program: u32) -> GoRequest {
    GoRequest {
        what: kind.into(),
        program,
        ..GoRequest::default()
    }
}

impl Program for RemoteProgram {
    fn copy(&self) -> Arc<dyn Program> {
        let copy = call_runner(&program_request(What::Copy, self.0));
        Arc::new(Self(copy.unwrap_or_default().program))
    }

    fn start_fragment(&self, spec: &ProgramSpec) -> Result<Arc<dyn Program>, String> {
        start_program(spec, self.0).unwrap_or_else(|| Err(String::new()))
    }

    fn select_fragment(&self, fragment: u32, stopped: &[u32]) -> Arc<dyn Program> {
        let copy = call_runner(&GoRequest {
            ask: fragment,
            stopped: stopped.to_vec(),
            ..program_request(What::SelectFragment, self.0)
        });
        Arc::new(Self(copy.unwrap_or_default().program))
    }

    fn go_on(&mut self, clock: i64, input: Option<&ProgramInput>) -> ProgramOutput {
        // Treat a program that the runner doesn't know as having exited.
        let ended = || ProgramOutput {
            exit: Some(2),
            ..ProgramOutput::default()
        };
        call_runner(&GoRequest::resume(self.0, clock, input)).map_or_else(ended, Into::into)
    }

    fn look(&self, clock: i64, input: Option<&ProgramInput>, until: Breakpoint) -> DebugSnapshot {
        let request = GoRequest::resume(self.0, clock, input).with_inspect_point(until);
        call_runner(&request).map(Into::into).unwrap_or_default()
    }

    fn lines_until(
        &self,
        clock: i64,
        input: Option<&ProgramInput>,
        skipped: u32,
        source_lines: &[u32],
    ) -> Option<u32> {
        let request = GoRequest::resume(self.0, clock, input).with_inspect_point(Breakpoint {
            lines: skipped,
            at: None,
        });
        let response = call_runner(&GoRequest {
            source_lines: source_lines.to_vec(),
            ..request
        })?;
        response.holds.then_some(response.lines)
    }
}

impl Drop for RemoteProgram {
    fn drop(&mut self) {
        drop(call_runner(&program_request(What::Forget, self.0)));
    }
}

/// Makes the simulation start all Go programs in the Go runner.
pub fn register_runner() {
    set_program_starter(|spec| start_program(spec, 0));
}

/// `earlier` is the ID of the program that has run the earlier fragments, or 0.
fn start_program(spec: &ProgramSpec, earlier: u32) -> Option<Result<Arc<dyn Program>, String>> {
    let response = call_runner(&GoRequest {
        program: earlier,
        ..GoRequest::start(spec)
    })?;
    if response.program == 0 {
        return Some(Err(response.why));
    }
    Some(Ok(Arc::new(RemoteProgram(response.program))))
}

fn global_function(name: &str) -> Option<Function> {
    let found = Reflect::get(&js_sys::global(), &name.into()).ok()?;
    found.dyn_into().ok()
}

fn call_runner(request: &GoRequest) -> Option<GoResponse> {
    let request = Uint8Array::from(request.encode_to_vec().as_slice());
    let response = global_function(GLOBAL_FUNCTION_NAME)?
        .call1(&JsValue::NULL, &request)
        .ok()?;
    let response: Uint8Array = response.dyn_into().ok()?;
    GoResponse::decode(response.to_vec().as_slice()).ok()
}

/// Sends a code editor request to the Go runner. Returns an empty response if the runner isn't
/// loaded.
fn send_editor_query(kind: What, texts: &[&str]) -> GoResponse {
    call_runner_if_loaded(text_request(kind, texts))
}

fn text_request(kind: What, texts: &[&str]) -> GoRequest {
    GoRequest {
        texts: texts.iter().map(|text| (*text).to_owned()).collect(),
        ..program_request(kind, 0)
    }
}

fn call_runner_if_loaded(request: GoRequest) -> GoResponse {
    let response = is_loaded().then(|| call_runner(&request));
    response.flatten().unwrap_or_default()
}

/// Whether the Go runner has been loaded.
pub fn is_loaded() -> bool {
    browser::window().is_some() && global_function(GLOBAL_FUNCTION_NAME).is_some()
}

/// Groups the strings of a response into pairs of a name and a text.
fn into_string_pairs(response: GoResponse) -> Vec<(String, String)> {
    let mut texts = response.texts.into_iter();
    std::iter::from_fn(|| Some((texts.next()?, texts.next()?))).collect()
}

/// Returns the app's current language, from the root element's `lang` attribute.
fn ui_language() -> Language {
    let tag = browser::root_attribute("lang");
    tag.and_then(|tag| Language::from_tag(&tag))
        .unwrap_or_default()
}

/// Returns the names and sources of the sample programs, in the app's current language.
pub fn sample_programs() -> Vec<(String, String)> {
    sample_programs_in(ui_language())
}

/// Returns the names and sources of the sample programs in the given language.
pub fn sample_programs_in(language: Language) -> Vec<(String, String)> {
    let chinese: &[&str] = match language {
        Language::En => &[],
        Language::Zh => &["zh"],
    };
    into_string_pairs(send_editor_query(What::Samples, chinese))
}

/// Returns the completions of a partial Go name, each with its declaration.
pub fn completions(prefix: &str) -> Vec<(String, String)> {
    into_string_pairs(send_editor_query(What::Names, &[prefix]))
}

/// Returns the name and the type of each member that can follow the dot which ends at the byte `offset`.
pub fn complete_member(release: Release, text: &str, offset: usize) -> Vec<(String, String)> {
    into_string_pairs(call_runner_if_loaded(GoRequest {
        release: release.name().to_owned(),
        number: i64::try_from(offset).unwrap_or_default(),
        ..text_request(What::Members, &[text])
    }))
}

/// Returns the syntax highlighting of Go source: the end offset and color of each span.
pub fn syntax_highlight_spans(text: &str) -> Vec<(usize, u32)> {
    let numbers = send_editor_query(What::Colours, &[text]).numbers;
    let pairs = numbers.as_chunks().0.iter();
    pairs.map(|&[end, color]| (end as usize, color)).collect()
}

/// Returns a program's compile errors, worded as by Go's compiler, or an empty string. Messages
/// about features that the simulator lacks are in the app's language.
pub fn compile_errors(release: Release, name: &str, text: &str, earlier: &[Fragment]) -> String {
    let response = call_runner_if_loaded(GoRequest {
        fragments: earlier.to_vec(),
        release: release.name().to_owned(),
        ..text_request(What::Mistakes, &[name, text])
    });
    let response = response.texts.into_iter().next_back().unwrap_or_default();
    if ui_language() == Language::En {
        return response;
    }
    let lines = response.lines();
    let lines =
        lines.map(|line| translate_unsupported_error(line).unwrap_or_else(|| line.to_owned()));
    lines.collect::<Vec<_>>().join("\n")
}

/// Returns a zip file for running the program against a real etcd. `members` are the endpoints of
/// the simulated cluster. The result is empty if the Go runner isn't loaded.
pub fn export_zip(release: Release, text: &str, members: &[String]) -> Vec<u8> {
    let comments = &ui_language().strings().go_comments;
    let members = members.iter().map(String::as_str);
    let texts: Vec<&str> = [comments.endpoint_comment, comments.added_main_comment]
        .into_iter()
        .chain(members)
        .chain([text])
        .collect();
    let response = call_runner_if_loaded(GoRequest {
        release: release.name().to_owned(),
        ..text_request(What::Home, &texts)
    });
    response.bytes
}

/// Whether the Go runner has yet to be loaded. Always `false` outside a browser.
pub fn needs_loading() -> bool {
    browser::window().is_some() && global_function(GLOBAL_FUNCTION_NAME).is_none()
}

/// Whether the Go runner must be loaded before running `lines`, which are shell commands or a
/// recorded session. This is `true` if the runner isn't loaded yet and the text might start a Go
/// program.
pub fn needs_loading_for(lines: &str) -> bool {
    let may_run_go = lines.contains("go") && (lines.contains("run") || lines.contains("open-go"));
    (may_run_go || goprogram::may_have_go_statement(lines)) && needs_loading()
}

/// Loads the Go runner. A failure is ignored here, and reported when a program is run.
pub async fn load_runner() {
    let result = global_function(LOADER_FUNCTION_NAME)
        .and_then(|function| function.call0(&JsValue::NULL).ok());
    if let Some(promise) = result.and_then(|fetch| fetch.dyn_into::<Promise>().ok()) {
        drop(JsFuture::from(promise).await);
    }
}
