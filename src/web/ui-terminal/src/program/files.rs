//! Manages a session's Go programs as files: selecting, creating, renaming, importing and exporting
//! them, and their command-line arguments.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::{
    draft::{Draft, session_go_files},
    go,
};
use crate::i18n::TerminalStrings as _;
use forms::quoting::shell_quote;
use session::Session;
use ui_base::{
    components::{Button, Field, Variant},
    i18n::Strings,
    platform::{browser, keys::key_name},
};
use ui_host::host::{ARGUMENTS_DRAFT_PREFIX, Host, Input, PROGRAM_DRAFT_PREFIX};
use units::Arrange;

/// The key under which `Host::drafts` stores the text of the file name field while the user is
/// renaming a program.
const RENAME_DRAFT_KEY: &str = "naming";

/// The initial source of a new program.
pub const NEW_PROGRAM_TEMPLATE: &str = include_str!("new.go");

/// The state and callbacks needed to render the program picker and the `go run` fields.
pub(super) struct FileControls<'a> {
    pub host: &'a Host,
    pub words: &'static Strings,
    pub draft: &'a Draft,
    pub on_change: &'a Callback<Draft>,
    /// Runs the current program.
    pub on_run: &'a Callback<()>,
}

/// Returns the command-line arguments that the user entered for the named program.
pub(super) fn program_arguments(host: &Host, name: &str) -> String {
    let drafts = host.drafts();
    let args = drafts
        .borrow()
        .get(&format!("{ARGUMENTS_DRAFT_PREFIX}{name}"))
        .cloned();
    args.unwrap_or_default().trim().to_owned()
}

/// The file name given to a program that is created or imported without one.
pub const DEFAULT_FILE_NAME: &str = "main.go";

/// Returns whether none of the user's programs has this name. An unmodified sample or template gives its name
/// up, and the editor's reset button brings the sample back.
fn is_name_free(host: &Host, name: &str) -> bool {
    let existing = Draft::load(host, name);
    existing.text.is_empty() || existing.text == NEW_PROGRAM_TEMPLATE || existing.is_sample()
}

/// Returns `preferred` if that name is free, or else the first free numbered variant, such as
/// `main2.go`.
fn unused_file_name(host: &Host, preferred: &str) -> String {
    let stem = preferred.strip_suffix(".go").unwrap_or(preferred);
    let mut names = (1..).map(|number| match number {
        1 => format!("{stem}.go"),
        _ => format!("{stem}{number}.go"),
    });
    names
        .find(|name| is_name_free(host, name))
        .unwrap_or_default()
}

/// Saves a copy of a draft under an unused name, such as `main2.go`, before the draft is
/// overwritten. Unmodified samples are skipped.
pub(super) fn back_up_draft(host: &Host, draft: &Draft) {
    if !draft.is_sample() {
        let name = unused_file_name(host, &draft.name);
        let drafts = host.drafts();
        *drafts
            .borrow_mut()
            .entry(&format!("{PROGRAM_DRAFT_PREFIX}{name}")) = draft.text.to_string();
    }
}

/// Returns the file name from a leading comment that shows how to run the program, such as
/// `// go run discovery.go -id=a`.
fn file_name_from_comment(text: &str) -> Option<&str> {
    let mut lines = text.lines().take_while(|line| line.starts_with("//"));
    let name = lines.find_map(|line| line.split_once("go run ")?.1.split_whitespace().next())?;
    (parse_file_name(name)? == name).then_some(name)
}

/// Adds an imported program, selects it, and returns its file name. If `preferred` is the default
/// name, a free name from a leading `go run` comment is used instead. Otherwise, if the session
/// already has a file with the same text, that file's name is reused.
pub fn import_program(host: &Host, preferred: &str, text: &str) -> String {
    let commented_name = file_name_from_comment(text)
        .filter(|name| preferred == DEFAULT_FILE_NAME && is_name_free(host, name));
    if let Some(name) = commented_name {
        return save_and_select_program(host, name, text);
    }
    let mut known = session_go_files(host)
        .into_iter()
        .chain([preferred.to_owned()]);
    let known = known.find(|name| *Draft::load(host, name).text == *text);
    save_and_select_program(
        host,
        &known.unwrap_or_else(|| unused_file_name(host, preferred)),
        text,
    )
}

fn save_and_select_program(host: &Host, name: &str, text: &str) -> String {
    host.list_program(name, "", (text != NEW_PROGRAM_TEMPLATE).then_some(text));
    let drafts = host.drafts();
    let mut drafts = drafts.borrow_mut();
    *drafts.entry(&format!("{PROGRAM_DRAFT_PREFIX}{name}")) = text.to_owned();
    *drafts.entry(PROGRAM_DRAFT_PREFIX) = name.to_owned();
    name.to_owned()
}

impl FileControls<'_> {
    /// Renders the drop-down list of programs, and the button that creates a new one.
    pub(super) fn render_program_picker(&self) -> Html {
        let Self {
            host,
            words: strings,
            draft,
            ..
        } = self;
        let samples: Vec<String> = go::sample_programs()
            .into_iter()
            .map(|sample| sample.0)
            .collect();
        let mut others = session_go_files(host);
        others.extend(host.edited_programs().into_iter().map(|program| program.0));
        others.push(draft.name.to_string());
        others.retain(|name| !samples.contains(name));
        others.arrange();
        others.dedup();
        let (examples, from_lessons): (Vec<&String>, Vec<&String>) = samples
            .iter()
            .partition(|name| !(strings.program().topic)(name).is_empty());
        let option = |name: &String| {
            let about = (strings.program().topic)(name);
            let dash = if about.is_empty() { "" } else { " · " };
            html! {
                <option key={name.clone()} value={name.clone()} selected={*name == *draft.name}>
                    { format!("{name}{dash}{about}") }
                </option>
            }
        };
        let onchange = {
            let (host, change) = ((*host).clone(), self.on_change.clone());
            Callback::from(move |event: Event| {
                let name = event.target_unchecked_into::<HtmlSelectElement>().value();
                change.emit(Draft::load(&host, &name));
            })
        };
        let new = {
            let (host, change) = ((*host).clone(), self.on_change.clone());
            Callback::from(move |_: MouseEvent| {
                change.emit(Draft::new(
                    &unused_file_name(&host, DEFAULT_FILE_NAME),
                    NEW_PROGRAM_TEMPLATE,
                ));
            })
        };
        html! {
            <>
                <Field><select class="program-name" aria-label={strings.program().programs} {onchange}>
                    { for others.iter().map(option) }
                    <optgroup label={strings.program().examples}>{ for examples.into_iter().map(option) }</optgroup>
                    <optgroup label={strings.program().from_lessons}>{ for from_lessons.into_iter().map(option) }</optgroup>
                </select></Field>
                <Button variant={Variant::Quiet} is_unavailable={draft.text == NEW_PROGRAM_TEMPLATE} onclick={new}>
                    { strings.program().new }
                </Button>
            </>
        }
    }

    /// Renders the `go run` line, with editable fields for the file name and the arguments.
    pub(super) fn render_command_fields(&self) -> Html {
        let strings = self.words.program();
        let name = self.draft.name.to_string();
        let rename = {
            let (host, draft, change) = (
                self.host.clone(),
                self.draft.clone(),
                self.on_change.clone(),
            );
            Callback::from(move |event: Event| {
                let field: HtmlInputElement = event.target_unchecked_into();
                *host.drafts().borrow_mut().entry(RENAME_DRAFT_KEY) = String::new();
                match parse_file_name(&field.value()) {
                    Some(name) if name == *draft.name => field.set_value(&name),
                    Some(name) if is_name_free(&host, &name) => {
                        rename_program(&host, &draft, &change, &name);
                    }
                    name => {
                        field.set_custom_validity(&match name {
                            Some(name) => (strings.name_taken)(&name),
                            None => (strings.name_invalid)(field.value().trim()),
                        });
                        field.set_value(&draft.name);
                        field.report_validity();
                    }
                }
            })
        };
        let on_arguments_input = {
            let (host, name) = (self.host.clone(), name.clone());
            Callback::from(move |event: InputEvent| {
                let text = event.target_unchecked_into::<HtmlInputElement>().value();
                let drafts = host.drafts();
                *drafts
                    .borrow_mut()
                    .entry(&format!("{ARGUMENTS_DRAFT_PREFIX}{name}")) = text;
            })
        };
        let run = self.on_run.clone();
        let enter = Callback::from(move |event: KeyboardEvent| {
            if key_name(&event) == "Enter" {
                run.emit(());
            }
        });
        // Store the partly typed name, so that it survives rerenders caused by program output.
        let on_name_input = {
            let host = self.host.clone();
            Callback::from(move |event: InputEvent| {
                let field: HtmlInputElement = event.target_unchecked_into();
                field.set_custom_validity("");
                *host.drafts().borrow_mut().entry(RENAME_DRAFT_KEY) = field.value();
            })
        };
        let partial_name = self.host.drafts().borrow().get(RENAME_DRAFT_KEY).cloned();
        let shown = partial_name.filter(|partial_name| !partial_name.is_empty());
        let shown = shown.unwrap_or_else(|| name.clone());
        html! {
            <div class="program-file" key={name.clone()} lang="en">
                <code>{ "go run" }</code>
                <Field><input type="text" aria-label={strings.file_name} spellcheck="false"
                    autocapitalize="off" autocorrect="off" autocomplete="off" value={shown}
                    oninput={on_name_input} onchange={rename} /></Field>
                <Field><input type="text" aria-label={strings.arguments} spellcheck="false"
                    autocapitalize="off" autocorrect="off" autocomplete="off" placeholder={strings.arguments}
                    value={program_arguments(self.host, &name)} oninput={on_arguments_input} onkeydown={enter} /></Field>
            </div>
        }
    }
}

/// Renders a link that downloads the program as a zip file, with what it needs to run against a
/// real etcd.
pub(super) fn render_export_link(host: &Host, strings: &'static Strings, draft: &Draft) -> Html {
    let stem = draft.name.strip_suffix(".go").unwrap_or(&draft.name);
    let file = format!("{stem}.zip");
    let (host, text) = (host.clone(), draft.text.clone());
    let onclick = Callback::from(move |event: MouseEvent| {
        let release = host.read(|session| session.world().config().flags.release);
        let members = host.read(Session::cluster).members.into_iter();
        let members: Vec<String> = members.map(|member| member.client).collect();
        browser::download_bytes_on_click(&event, &go::export_zip(release, &text, &members));
    });
    html! {
        <a class="button" href="#" download={file} title={strings.program().export_help} {onclick}>
            { strings.program().export }
        </a>
    }
}

/// Returns the file name that the user typed, with `.go` added if it is missing, or `None` if it is
/// invalid.
fn parse_file_name(typed: &str) -> Option<String> {
    let stem = typed.trim();
    let stem = stem.strip_suffix(".go").unwrap_or(stem);
    let is_allowed = |character: char| character.is_alphanumeric() || "_-.".contains(character);
    let is_valid =
        !stem.is_empty() && !stem.starts_with(['-', '.']) && stem.chars().all(is_allowed);
    is_valid.then(|| format!("{stem}.go"))
}

/// Renames a program, including its file in the session if it has one.
fn rename_program(host: &Host, draft: &Draft, change: &Callback<Draft>, name: &str) {
    let args = program_arguments(host, &draft.name);
    let drafts = host.drafts();
    drafts
        .borrow_mut()
        .remove(&format!("{PROGRAM_DRAFT_PREFIX}{}", draft.name));
    *drafts
        .borrow_mut()
        .entry(&format!("{ARGUMENTS_DRAFT_PREFIX}{name}")) = args;
    let is_file = host.read_text_file(&draft.name).is_some();
    if is_file {
        let (path, bytes) = (name.to_owned(), draft.text.as_bytes().to_vec().into());
        host.apply(Input::File { path, bytes });
    }
    change.emit(Draft::new(name, &draft.text));
    if is_file {
        let old = shell_quote(draft.name.as_bytes()).unwrap_or_default();
        host.run_lines(vec![format!("rm {old}")]);
    }
    browser::focus_by_id(super::draft::EDITOR_ID);
}

#[cfg(test)]
mod tests {
    use super::file_name_from_comment;

    #[test]
    fn file_name_is_taken_from_a_leading_go_run_comment() {
        let table = [
            (
                "// Finds services:\n//\n//\tgo run find.go -id=a\npackage main",
                Some("find.go"),
            ),
            ("// go run .\npackage main", None),
            ("// go run ../x.go\npackage main", None),
            ("package main\n// go run late.go", None),
        ];
        for (text, expected) in table {
            assert_eq!(file_name_from_comment(text), expected, "{text}");
        }
    }
}
