//! The commands of a copied text, one after another.

use js_sys::{Array, Promise, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use super::{
    Host, SHELL,
    call::{clock_word, exec_line, promise},
    reply, set,
};
use paste::Part;
use session::{Report, Session, Status, commands, view::ShellState};

/// Exit code of a line that bash would not take.
const REFUSED: i32 = 2;

/// Runs the commands of a copied text and resolves to their reports, each with its line and shell.
pub(super) fn run(host: &Host, text: &JsValue, options: &JsValue) -> JsValue {
    let text = text.as_string().unwrap_or_default();
    let first = Reflect::get(options, &"shell".into()).ok();
    let first = first.and_then(|value| value.as_string());
    let first = first.unwrap_or_else(|| SHELL.to_owned());
    let host = host.clone();
    promise(async move {
        let reports = Array::new();
        let node = host.read(|session| session.world().config().kubeadm);
        for piece in paste::read_at(&text, node) {
            if let Part::Command(command) = piece.part {
                let shell = at_prompt(&host, &first, &command.line).await;
                let report = run_line(&host, &shell, &command.line).await;
                set(&report, "line", &command.line.into());
                set(&report, "shell", &shell.into());
                reports.push(&report);
            }
        }
        Ok(reports.into())
    })
}

/// What is refused is reported as a shell does it: the lines behind it run.
async fn run_line(host: &Host, shell: &str, line: &str) -> JsValue {
    let done = match commands::parse_clock(line) {
        Some(word) => JsFuture::from(Promise::from(clock_word(host, shell, word))).await,
        None => exec_line(host, shell, line, None).await,
    };
    done.unwrap_or_else(|error| {
        let said = Reflect::get(&error, &"message".into()).ok();
        let said = said.and_then(|value| value.as_string()).unwrap_or_default();
        reply::report(&Report {
            stderr: format!("{said}\n").into_bytes(),
            exit: Some(REFUSED),
            status: Status::Done,
            ..Report::default()
        })
    })
}

/// The shell of that name, or the next one beside it that no command holds. That one is told the
/// variables of the line that it doesn't know.
async fn at_prompt(host: &Host, first: &str, line: &str) -> String {
    let mut shell = first.to_owned();
    for number in 2.. {
        let state = host.read(Session::shells).into_iter();
        let state = state
            .filter(|candidate| candidate.name == shell)
            .map(|state| state.state)
            .next();
        if state.is_none_or(|state| state == ShellState::Idle) {
            break;
        }
        let next = beside(first, number);
        for (name, value) in host.read(|session| unknown(session, line, &shell, &next)) {
            let value = value.replace('\'', r"'\''");
            drop(exec_line(host, &next, &format!("{name}='{value}'"), None).await);
        }
        shell = next;
    }
    shell
}

/// `shell 2` beside `shell 1`, and `api 2` beside `api`.
fn beside(first: &str, number: u32) -> String {
    let name = first.strip_suffix(" 1").unwrap_or(first);
    format!("{name} {number}")
}

/// What a line asks for that one shell knows and another doesn't.
fn unknown(session: &Session, line: &str, known: &str, other: &str) -> Vec<(String, String)> {
    let names = paste::variables(line).into_iter();
    let names = names.filter(|name| session.variable(other, name).is_none());
    names
        .filter_map(|name| session.variable(known, &name).map(|text| (name, text)))
        .collect()
}
