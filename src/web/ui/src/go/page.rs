//! The page's end: fetches what runs programs, and calls it.

use std::sync::Arc;

use js_sys::{Function, Promise, Reflect, Uint8Array};
use prost::Message as _;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::{browser, i18n::Language};
use goprogram::{Heard, Look, Program, ProgramOutput, Start, Until, missing_in_chinese, starts};
use gorun::{Answer, Order, RUNS, What};
use units::Release;

/// What fetches it: a function that `boot.js` sets.
const FETCHES: &str = "etcdscopeFetchGo";

/// A program that runs over there.
#[derive(Debug)]
struct Remote(u32);

/// An order about a program.
fn about(what: What, program: u32) -> Order {
    Order {
        what: what.into(),
        program,
        ..Order::default()
    }
}

impl Program for Remote {
    fn copy(&self) -> Arc<dyn Program> {
        let copy = call(&about(What::Copy, self.0));
        Arc::new(Self(copy.unwrap_or_default().program))
    }

    fn go_on(&mut self, clock: i64, heard: Option<&Heard>) -> ProgramOutput {
        // A program that is not there has ended.
        let ended = || ProgramOutput {
            exit: Some(2),
            ..ProgramOutput::default()
        };
        call(&Order::go_on(self.0, clock, heard)).map_or_else(ended, Into::into)
    }

    fn look(&self, clock: i64, heard: Option<&Heard>, until: Until) -> Look {
        let order = Order::go_on(self.0, clock, heard).that_looks(until);
        call(&order).map(Into::into).unwrap_or_default()
    }
}

impl Drop for Remote {
    fn drop(&mut self) {
        drop(call(&about(What::Forget, self.0)));
    }
}

/// Runs programs over there from now on.
pub fn start() {
    starts(|start: &Start| {
        let told = call(&Order::start(start))?;
        if told.program == 0 {
            return Some(Err(told.why));
        }
        Some(Ok(Arc::new(Remote(told.program))))
    });
}

fn function(name: &str) -> Option<Function> {
    let found = Reflect::get(&js_sys::global(), &name.into()).ok()?;
    found.dyn_into().ok()
}

fn call(order: &Order) -> Option<Answer> {
    let order = Uint8Array::from(order.encode_to_vec().as_slice());
    let told = function(RUNS)?.call1(&JsValue::NULL, &order).ok()?;
    let told: Uint8Array = told.dyn_into().ok()?;
    Answer::decode(told.to_vec().as_slice()).ok()
}

/// What an editor asks; nothing while nobody is there to answer.
fn edits(what: What, texts: &[&str]) -> Answer {
    ask(about_texts(what, texts))
}

fn about_texts(what: What, texts: &[&str]) -> Order {
    Order {
        texts: texts.iter().map(|text| (*text).to_owned()).collect(),
        ..about(what, 0)
    }
}

fn ask(order: Order) -> Answer {
    let there = is_here().then(|| call(&order));
    there.flatten().unwrap_or_default()
}

/// Whether what runs programs is there.
pub fn is_here() -> bool {
    browser::window().is_some() && function(RUNS).is_some()
}

/// An answer that is names with their texts.
fn pairs(answer: Answer) -> Vec<(String, String)> {
    let mut texts = answer.texts.into_iter();
    std::iter::from_fn(|| Some((texts.next()?, texts.next()?))).collect()
}

/// The page's language.
fn language() -> Language {
    let tag = browser::root("lang");
    tag.and_then(|tag| Language::from_tag(&tag))
        .unwrap_or_default()
}

/// Programs to begin with: their names and texts.
pub fn samples() -> Vec<(String, String)> {
    samples_in(language())
}

/// The same in a language.
pub fn samples_in(language: Language) -> Vec<(String, String)> {
    let chinese: &[&str] = match language {
        Language::En => &[],
        Language::Zh => &["zh"],
    };
    pairs(edits(What::Samples, chinese))
}

/// What a name of Go can go on to be, each with how it is declared.
pub fn names(start: &str) -> Vec<(String, String)> {
    pairs(edits(What::Names, &[start]))
}

/// A text's colours: where each piece ends, and which it has.
pub fn colours(text: &str) -> Vec<(usize, u32)> {
    let numbers = edits(What::Colours, &[text]).numbers;
    let pairs = numbers.chunks_exact(2);
    pairs.map(|pairs| (pairs[0] as usize, pairs[1])).collect()
}

/// What is wrong with a program before it runs, in the words of Go's compiler; what this page
/// lacks, in those of the page.
pub fn mistakes(release: Release, name: &str, text: &str) -> String {
    let told = ask(Order {
        release: release.name().to_owned(),
        ..about_texts(What::Mistakes, &[name, text])
    });
    let told = told.texts.into_iter().next_back().unwrap_or_default();
    if language() == Language::En {
        return told;
    }
    let lines = told.lines();
    let lines = lines.map(|line| missing_in_chinese(line).unwrap_or_else(|| line.to_owned()));
    lines.collect::<Vec<_>>().join("\n")
}

/// A text with a `main`, if it lacks one.
pub fn with_main(text: &str) -> Option<String> {
    let says = language().words().program.added;
    edits(What::WithMain, &[says, text]).texts.pop()
}

/// A program packed to be run at a real etcd, where it asked `members` here; none while nobody is
/// there to pack it.
pub fn home(release: Release, text: &str, members: &[String]) -> Vec<u8> {
    let says = language().words().program.asked;
    let members = members.iter().map(String::as_str);
    let texts: Vec<&str> = [says].into_iter().chain(members).chain([text]).collect();
    let told = ask(Order {
        release: release.name().to_owned(),
        ..about_texts(What::Home, &texts)
    });
    told.bytes
}

/// Whether what runs programs is still to be fetched.
pub fn is_missing() -> bool {
    browser::window().is_some() && function(RUNS).is_none()
}

/// Whether lines, or what was kept of a visit, may start a program while there is nothing that runs
/// it.
pub fn is_wanted(lines: &str) -> bool {
    let runs = lines.contains("go") && (lines.contains("run") || lines.contains("open-go"));
    runs && is_missing()
}

/// Fetches it; where that fails, the program says so.
pub async fn fetched() {
    let fetches = function(FETCHES).and_then(|function| function.call0(&JsValue::NULL).ok());
    if let Some(promise) = fetches.and_then(|fetch| fetch.dyn_into::<Promise>().ok()) {
        drop(JsFuture::from(promise).await);
    }
}
