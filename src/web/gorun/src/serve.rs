//! Handles the web app's requests to start, step and analyze Go programs.

use std::{cell::RefCell, collections::BTreeMap};

use js_sys::{Reflect, Uint8Array};
use prost::Message as _;
use wasm_bindgen::{JsValue, closure::Closure};

use super::{GLOBAL_FUNCTION_NAME, GoRequest, GoResponse, What};
use goprogram::{
    Machine, Program, built_in_programs, complete_member, completions, highlight,
    translate_sample_to_chinese, with_generated_main,
};

/// The Go programs that the web app has started, by ID.
#[derive(Default)]
struct ProgramRegistry {
    machines: BTreeMap<u32, Machine>,
    last_id: u32,
}

impl ProgramRegistry {
    fn register(&mut self, machine: Machine) -> GoResponse {
        self.last_id += 1;
        self.machines.insert(self.last_id, machine);
        GoResponse {
            program: self.last_id,
            ..GoResponse::default()
        }
    }

    /// Handles one request. Returns `None` if it refers to an unknown program or lacks an argument.
    fn handle_request(&mut self, request: GoRequest) -> Option<GoResponse> {
        let program = request.program;
        match request.what() {
            What::Start => Some(
                match goprogram::create_machine(
                    &request.into_program_spec(),
                    self.machines.get(&program),
                ) {
                    Ok(machine) => self.register(machine),
                    Err(error) => GoResponse {
                        why: error,
                        ..GoResponse::default()
                    },
                },
            ),
            What::Copy => {
                let copy = self.machines.get(&program)?.clone();
                Some(self.register(copy))
            }
            What::SelectFragment => {
                let mut copy = self.machines.get(&program)?.clone();
                copy.switch_to_fragment(request.ask, &request.stopped);
                Some(self.register(copy))
            }
            What::Forget => self
                .machines
                .remove(&program)
                .map(|_| GoResponse::default()),
            What::Samples
            | What::Colours
            | What::Mistakes
            | What::Names
            | What::Members
            | What::Home => handle_editor_request(&request),
            _ => {
                let machine = self.machines.get_mut(&program)?;
                let (clock, until) = (request.clock, request.inspect_point());
                let source_lines = request.source_lines.clone();
                let input = request.into_input();
                Some(match until {
                    Some(until) if !source_lines.is_empty() => {
                        let lines =
                            machine.lines_until(clock, input.as_ref(), until.lines, &source_lines);
                        GoResponse {
                            holds: lines.is_some(),
                            lines: lines.unwrap_or_default(),
                            ..GoResponse::default()
                        }
                    }
                    Some(until) => Program::look(machine, clock, input.as_ref(), until).into(),
                    None => Program::go_on(machine, clock, input.as_ref()).into(),
                })
            }
        }
    }
}

/// Handles a request from the code editor, such as for sample programs, syntax highlighting or
/// compile errors.
fn handle_editor_request(request: &GoRequest) -> Option<GoResponse> {
    let text = request.texts.last().map_or("", String::as_str);
    let texts = match request.what() {
        What::Samples => {
            let localize = |text: &str| match request.texts.last() {
                Some(_) => translate_sample_to_chinese(text),
                None => text.to_owned(),
            };
            let all = built_in_programs();
            all.flat_map(|(name, text)| [(*name).to_owned(), localize(text)])
                .collect()
        }
        What::Mistakes => vec![goprogram::compile_errors(
            request.release(),
            request.texts.first()?,
            text,
            &request.fragments,
        )],
        What::Members => complete_member(
            request.release(),
            text,
            usize::try_from(request.number).ok()?,
        )
        .into_iter()
        .flat_map(<[_; 2]>::from)
        .collect(),
        What::Names => completions(text)
            .into_iter()
            .flat_map(|name| [name.0, name.1])
            .collect(),
        _ => Vec::new(),
    };
    let numbers = match request.what() {
        What::Colours => {
            let all = highlight(text).into_iter();
            all.flat_map(|(length, color)| [length as u32, color as u32])
                .collect()
        }
        _ => Vec::new(),
    };
    let bytes = match request.what() {
        What::Home => {
            let [note, main_comment, members @ .., _] = request.texts.as_slice() else {
                return None;
            };
            let program = with_generated_main(text, main_comment);
            write_zip(&goprogram::export_files(
                request.release(),
                program.as_deref().unwrap_or(text),
                members,
                note,
            ))
            .ok()?
        }
        _ => Vec::new(),
    };
    Some(GoResponse {
        texts,
        numbers,
        bytes,
        ..GoResponse::default()
    })
}

/// Installs the global JavaScript function through which the web app runs Go programs.
pub fn serve() {
    let programs = RefCell::new(ProgramRegistry::default());
    let handler: Closure<dyn Fn(Uint8Array) -> JsValue> =
        Closure::new(move |request: Uint8Array| {
            let request = GoRequest::decode(request.to_vec().as_slice()).ok();
            let response =
                request.and_then(|request| programs.borrow_mut().handle_request(request));
            response.map_or(JsValue::UNDEFINED, |response| {
                Uint8Array::from(response.encode_to_vec().as_slice()).into()
            })
        });
    // Setting a property on the global object doesn't fail.
    let _result = Reflect::set(
        &js_sys::global(),
        &GLOBAL_FUNCTION_NAME.into(),
        &handler.into_js_value(),
    );
}

/// Builds an archive from pairs of a file name and its contents. The files are small, so they are not compressed.
fn write_zip(files: &[(&str, String)]) -> zip::result::ZipResult<Vec<u8>> {
    use std::io::{Cursor, Write as _};
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        archive.start_file(name, zip::write::SimpleFileOptions::default())?;
        archive.write_all(text.as_bytes())?;
    }
    Ok(archive.finish()?.into_inner())
}
