//! The programs of a visit as files: which one shows, a new one, another name, and the words that
//! it is run with.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::{
    draft::{Draft, own},
    go,
};
use crate::{
    browser,
    host::{Action, Host, PROGRAM},
    i18n::Words,
};
use forms::words::shell;
use session::Session;

/// Among half-written lines, before the name of a program: the words that it is run with.
const ARGUMENTS: &str = "arguments/";

/// Among them too: another name for the program that shows, half written.
const NAMING: &str = "naming";

/// What a new program begins with.
const NEW: &str = include_str!("new.go");

/// What the rows need.
pub(super) struct Files<'a> {
    pub host: &'a Host,
    pub words: &'static Words,
    pub draft: &'a Draft,
    pub change: &'a Callback<Draft>,
    /// Runs the program.
    pub run: &'a Callback<()>,
}

/// The words that a program is run with.
pub(super) fn arguments(host: &Host, name: &str) -> String {
    let drafts = host.drafts();
    let words = drafts.borrow().get(&format!("{ARGUMENTS}{name}")).cloned();
    words.unwrap_or_default().trim().to_owned()
}

/// What a program is called that came without a name.
pub(crate) const UNNAMED: &str = "main.go";

/// A name that no program has: `main.go`, then `main2.go`.
fn free_name(host: &Host, wanted: &str) -> String {
    let stem = wanted.strip_suffix(".go").unwrap_or(wanted);
    let mut names = (1..).map(|nth| match nth {
        1 => format!("{stem}.go"),
        _ => format!("{stem}{nth}.go"),
    });
    let taken = |name: &String| Draft::of(host, name).text.is_empty();
    names.find(taken).unwrap_or_default()
}

/// Keeps a text that another one takes the place of as a program of its own: `main2.go`.
pub(super) fn set_aside(host: &Host, draft: &Draft) {
    if !draft.is_sample() {
        let name = free_name(host, &draft.name);
        let drafts = host.drafts();
        *drafts.borrow_mut().entry(&format!("{PROGRAM}{name}")) = draft.text.to_string();
    }
}

/// The name by which a program's first lines run it, as in `// go run discovery.go -id=a`.
fn name_within(text: &str) -> Option<&str> {
    let mut lines = text.lines().take_while(|line| line.starts_with("//"));
    let name = lines.find_map(|line| line.split_once("go run ")?.1.split_whitespace().next())?;
    let plain = |letter: char| letter.is_alphanumeric() || "_-.".contains(letter);
    let is_name = name.ends_with(".go") && !name.starts_with(['-', '.']);
    (is_name && name.chars().all(plain)).then_some(name)
}

/// Lets a text that came from elsewhere be the program that shows, and returns its name.
pub(crate) fn bring(host: &Host, wanted: &str, text: &str) -> String {
    // An example that nobody touched gives its name to whoever is called by it.
    let has = |name: &str| {
        let edited = host.edited_programs();
        host.file(name).is_some() || edited.iter().any(|(other, _)| other == name)
    };
    let called = name_within(text).filter(|name| wanted == UNNAMED && !has(name));
    if let Some(name) = called {
        return keep(host, name, text);
    }
    let mut known = own(host).into_iter().chain([wanted.to_owned()]);
    let known = known.find(|name| *Draft::of(host, name).text == *text);
    keep(
        host,
        &known.unwrap_or_else(|| free_name(host, wanted)),
        text,
    )
}

fn keep(host: &Host, name: &str, text: &str) -> String {
    let drafts = host.drafts();
    let mut drafts = drafts.borrow_mut();
    *drafts.entry(&format!("{PROGRAM}{name}")) = text.to_owned();
    *drafts.entry(PROGRAM) = name.to_owned();
    name.to_owned()
}

impl Files<'_> {
    /// The list of programs, and the button for a new one.
    pub(super) fn picker(&self) -> Html {
        let Self {
            host, words, draft, ..
        } = self;
        let samples: Vec<String> = go::samples().into_iter().map(|sample| sample.0).collect();
        let mut others = own(host);
        others.extend(host.edited_programs().into_iter().map(|program| program.0));
        others.push(draft.name.to_string());
        others.retain(|name| !samples.contains(name));
        others.sort_unstable();
        others.dedup();
        let option = |name: &String| {
            let about = (words.program.about)(name);
            let dash = if about.is_empty() { "" } else { " · " };
            html! {
                <option key={name.clone()} value={name.clone()} selected={*name == *draft.name}>
                    { format!("{name}{dash}{about}") }
                </option>
            }
        };
        let onchange = {
            let (host, change) = ((*host).clone(), self.change.clone());
            Callback::from(move |event: Event| {
                let name = event.target_unchecked_into::<HtmlSelectElement>().value();
                change.emit(Draft::of(&host, &name));
            })
        };
        let new = {
            let (host, change) = ((*host).clone(), self.change.clone());
            Callback::from(move |_: MouseEvent| {
                change.emit(Draft::new(&free_name(&host, UNNAMED), NEW));
            })
        };
        html! {
            <>
                <select class="program-name" aria-label={words.program.programs} {onchange}>
                    { for others.iter().chain(&samples).map(option) }
                </select>
                <button type="button" class="button" data-kind="quiet" onclick={new}>
                    { words.program.new }
                </button>
            </>
        }
    }

    /// The file's name, to change it, and the words behind it in the line that runs it.
    pub(super) fn line(&self) -> Html {
        let words = &self.words.program;
        let name = self.draft.name.to_string();
        let rename = {
            let (host, draft, change) =
                (self.host.clone(), self.draft.clone(), self.change.clone());
            Callback::from(move |event: Event| {
                let field: HtmlInputElement = event.target_unchecked_into();
                *host.drafts().borrow_mut().entry(NAMING) = String::new();
                if !rename(&host, &draft, &change, &field.value()) {
                    field.set_value(&draft.name);
                }
            })
        };
        let write = {
            let (host, name) = (self.host.clone(), name.clone());
            Callback::from(move |event: InputEvent| {
                let text = event.target_unchecked_into::<HtmlInputElement>().value();
                let drafts = host.drafts();
                *drafts.borrow_mut().entry(&format!("{ARGUMENTS}{name}")) = text;
            })
        };
        let run = self.run.clone();
        let enter = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                run.emit(());
            }
        });
        // Half a name stays while programs print beside it.
        let naming = {
            let host = self.host.clone();
            Callback::from(move |event: InputEvent| {
                let text = event.target_unchecked_into::<HtmlInputElement>().value();
                *host.drafts().borrow_mut().entry(NAMING) = text;
            })
        };
        let half = self.host.drafts().borrow().get(NAMING).cloned();
        let shown = half.filter(|half| !half.is_empty());
        let shown = shown.unwrap_or_else(|| name.clone());
        html! {
            <div class="program-file" key={name.clone()} lang="en">
                <code>{ "go run" }</code>
                <input type="text" class="field" aria-label={words.file_name} spellcheck="false"
                    autocapitalize="off" autocomplete="off" value={shown}
                    oninput={naming} onchange={rename} />
                <input type="text" class="field" aria-label={words.arguments} spellcheck="false"
                    autocapitalize="off" autocomplete="off" placeholder={words.arguments}
                    value={arguments(self.host, &name)} oninput={write} onkeydown={enter} />
            </div>
        }
    }
}

/// Saves a program with what it needs at a real etcd.
pub(super) fn take_home(host: &Host, words: &'static Words, draft: &Draft) -> Html {
    let stem = draft.name.strip_suffix(".go").unwrap_or(&draft.name);
    let file = format!("{stem}.zip");
    let (host, text) = (host.clone(), draft.text.clone());
    let onclick = Callback::from(move |event: MouseEvent| {
        let release = host.read(|session| session.world().config().flags.release);
        let members = host.read(Session::cluster).members.into_iter();
        let members: Vec<String> = members.map(|member| member.client).collect();
        // A listing goes as the program that runs here.
        let text = go::with_main(&text).unwrap_or_else(|| text.to_string());
        browser::save_bytes(&event, &go::home(release, &text, &members));
    });
    html! {
        <a class="button" href="#" download={file} title={words.program.home_how} {onclick}>
            { words.program.home }
        </a>
    }
}

/// Gives a program another name, also where it is a file; false where that is taken or is none.
fn rename(host: &Host, draft: &Draft, change: &Callback<Draft>, wanted: &str) -> bool {
    let stem = wanted.trim();
    let stem = stem.strip_suffix(".go").unwrap_or(stem);
    let name = format!("{stem}.go");
    let plain = |letter: char| letter.is_alphanumeric() || "_-.".contains(letter);
    let free = || Draft::of(host, &name).text.is_empty();
    if stem.is_empty() || stem.starts_with(['-', '.']) || !stem.chars().all(plain) || !free() {
        return false;
    }
    let words = arguments(host, &draft.name);
    let drafts = host.drafts();
    drafts
        .borrow_mut()
        .remove(&format!("{PROGRAM}{}", draft.name));
    *drafts.borrow_mut().entry(&format!("{ARGUMENTS}{name}")) = words;
    let is_file = host.file(&draft.name).is_some();
    if is_file {
        let (path, bytes) = (name.clone(), draft.text.as_bytes().to_vec().into());
        host.apply(Action::File { path, bytes });
    }
    change.emit(Draft::new(&name, &draft.text));
    if is_file {
        let old = shell(draft.name.as_bytes()).unwrap_or_default();
        host.run_lines(vec![format!("rm {old}")]);
    }
    browser::focus_id(super::draft::TEXT_ID);
    true
}

#[cfg(test)]
mod tests {
    use super::name_within;

    #[test]
    fn a_program_says_what_it_is_called() {
        let table = [
            (
                "// Finds services:\n//\n//\tgo run find.go -id=a\npackage main",
                Some("find.go"),
            ),
            ("// go run .\npackage main", None),
            ("// go run ../x.go\npackage main", None),
            ("package main\n// go run late.go", None),
        ];
        for (text, wanted) in table {
            assert_eq!(name_within(text), wanted, "{text}");
        }
    }
}
