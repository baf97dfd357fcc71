//! Lists what a shared session holds besides the commands on the sender's screen.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use session::{ExternalAction, Input, Session, script::Script};
use ui_base::i18n::Strings;

/// Returns a sentence about the files that a script contains, and one about those that it only names.
pub(crate) fn describe_files(script: &Script, words: &Strings) -> Vec<String> {
    let strings = words.share();
    let (mut versions, mut borrowed) = (Vec::<(&str, usize)>::new(), Vec::new());
    for input in script.inputs() {
        match input {
            Input::File { path, .. } => {
                match versions.iter_mut().find(|(known, _)| known == path) {
                    Some((_, count)) => *count += 1,
                    None => versions.push((path, 1)),
                }
            }
            Input::Borrow(file) if !borrowed.contains(&file.path) => {
                borrowed.push(file.path.clone());
            }
            _ => {}
        }
    }
    let name = |(path, count): (&str, usize)| match count {
        1 => path.to_owned(),
        _ => (strings.file_versions)(path, count),
    };
    let contained: Vec<String> = versions.into_iter().map(name).collect();
    [
        (contained, strings.has_files),
        (borrowed, strings.names_files),
    ]
    .into_iter()
    .filter(|(names, _)| !names.is_empty())
    .map(|(names, sentence)| sentence(&names))
    .collect()
}

/// Returns a sentence for each thing in `script`, which is that of `shared`. `hidden` has the passwords
/// that the session had before they were replaced.
pub(super) fn describe_session(
    shared: &Session,
    script: &Script,
    hidden: &[String],
    words: &Strings,
) -> Vec<String> {
    let strings = words.share();
    let mut lines = describe_files(script, words);
    let later = shared.inputs().skip(shared.position().inputs);
    let later = later.filter(|input| input.is_command()).count();
    let is_request = |input: &&Input| {
        matches!(
            input,
            Input::External {
                action: ExternalAction::Call(_),
                ..
            }
        )
    };
    let requests = script.inputs().filter(is_request).count();
    let left = shared.hidden_passwords();
    let kept = hidden.iter().filter(|text| left.contains(text)).count();
    lines.extend((later > 0).then(|| (strings.has_later_commands)(later)));
    lines.extend((requests > 0).then(|| (strings.has_requests)(requests)));
    lines.extend((kept < hidden.len()).then(|| strings.has_stand_ins.to_owned()));
    lines.extend((kept > 0).then(|| strings.has_password.to_owned()));
    lines.extend(
        shared
            .has_recording_ended()
            .then(|| strings.has_beginning.to_owned()),
    );
    lines
}

pub(crate) fn render_contents(lines: &[String], words: &Strings) -> Html {
    html! {
        if !lines.is_empty() {
            <ul class="share-contents text-caption" aria-label={words.share().contents}>
                { for lines.iter().map(|line| html! { <li>{ line }</li> }) }
            </ul>
        }
    }
}
