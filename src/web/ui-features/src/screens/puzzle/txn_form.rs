//! The form that writes an `etcdctl txn` command with its here-document.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::state::PuzzleAction;
use ui_base::{
    components::{Button, Variant},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{announce::Announcement, browser},
};

const PLACEHOLDERS: [&str; 3] = [
    "value(\"KEY\") = \"VALUE\"\nmod(\"KEY\") = \"REVISION\"",
    "put KEY VALUE\ndel KEY",
    "",
];

/// Returns the comparisons, the success requests and the failure requests of a command.
fn split(command: &str) -> [String; 3] {
    let mut lines: Vec<_> = command.lines().skip(1).collect();
    lines.pop();
    let mut parts = lines.split(|line| line.trim().is_empty());
    [(); 3].map(|()| parts.next().unwrap_or_default().join("\n"))
}

/// Puts the spaces around the operator that etcdctl requires.
fn tidy_comparison(line: &str) -> String {
    let tidied = line.split_once("\")").and_then(|(target, rest)| {
        let (operator, value) = rest.split_once('"')?;
        Some(format!(
            "{target}\") {} \"{value}",
            operator.trim().replace("==", "=")
        ))
    });
    tidied.unwrap_or_else(|| line.to_owned())
}

fn join(parts: &[String; 3]) -> String {
    let mut text = "txn <<EOF\n".to_owned();
    for (index, part) in parts.iter().enumerate() {
        // A phone's keyboard types curly quotes, and a Chinese one wide parentheses.
        let part = part
            .replace(['“', '”'], "\"")
            .replace('（', "(")
            .replace('）', ")");
        for line in part
            .lines()
            .map(|line| line.trim().trim_start_matches("etcdctl "))
            .filter(|line| !line.is_empty())
        {
            text += &if index == 0 {
                tidy_comparison(line)
            } else {
                line.to_owned()
            };
            text.push('\n');
        }
        text.push('\n');
    }
    text + "EOF"
}

/// Abbreviates a transaction for the list of moves. Other text is returned as it is.
pub(super) fn on_one_line(command: &str) -> String {
    if !command.contains('\n') {
        return command.to_owned();
    }
    let parts = ["if", "then", "else"]
        .into_iter()
        .zip(split(command))
        .filter(|(_, part)| !part.is_empty());
    parts.fold("txn".to_owned(), |text, (keyword, part)| {
        format!("{text} {keyword} {}", part.replace('\n', ", "))
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) words: &'static Strings,
    pub(super) initial: String,
    /// Comparisons that hold now, which a tap adds.
    pub(super) comparisons: Vec<String>,
    pub(super) act: Callback<PuzzleAction>,
}

#[component]
pub(super) fn TxnForm(props: &Props) -> Html {
    let (parts, lacks_quotes, strings) = (
        use_state(|| split(&props.initial)),
        use_state(|| false),
        &props.words.puzzle,
    );
    use_effect_with((), |()| browser::focus_by_id("txn-1"));
    let run = {
        let (command, act, lacks_quotes) = (join(&parts), props.act.clone(), lacks_quotes.setter());
        Callback::from(move |()| {
            let is_quoted = split(&command)[0]
                .lines()
                .all(|line| line.matches('"').count() >= 4);
            lacks_quotes.set(!is_quoted);
            if is_quoted {
                act.emit(PuzzleAction::Play(command.clone()));
            }
        })
    };
    let (cancel, onclick) = (props.act.clone(), run.reform(drop));
    let onkeydown = move |event: KeyboardEvent| match event.key().as_str() {
        "Enter" if event.ctrl_key() || event.meta_key() => run.emit(()),
        "Escape" if !event.is_composing() => cancel.emit(PuzzleAction::Cancel),
        _ => {}
    };
    let field = |index: usize| {
        let (value, parts) = (parts[index].clone(), parts.clone());
        let oninput = move |event: InputEvent| {
            let mut changed = (*parts).clone();
            changed[index] = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            parts.set(changed);
        };
        html! {
            <label>{ strings.txn_parts[index] }
                <textarea id={format!("txn-{index}")} rows={["2", "3", "2"][index]} placeholder={PLACEHOLDERS[index]} {value} {oninput}
                    autocapitalize="off" autocomplete="off" spellcheck="false" />
            </label>
        }
    };
    let chip = |comparison: &String| {
        let (setter, mut changed) = (parts.setter(), (*parts).clone());
        changed[0] = format!("{}\n{comparison}", changed[0].trim())
            .trim()
            .to_owned();
        html! { <button type="button" onclick={move |_| setter.set(changed.clone())}>{ comparison }</button> }
    };
    html! {
        <div class="puzzle-card puzzle-txn" role="group" aria-label="txn" {onkeydown}>
            { field(0) }
            <div class="puzzle-commands">{ for props.comparisons.iter().map(chip) }</div>
            { for (1..3).map(field) }
            if *lacks_quotes { <p class="narrated" data-tone="bad">{ render_prose(strings.needs_quotes) }<Announcement text={strings.needs_quotes.to_owned()} /></p> }
            <div class="puzzle-actions">
                <Button variant={Variant::Primary} title="Ctrl+Enter" {onclick}>{ props.words.learn.run }</Button>
                <Button onclick={props.act.reform(|_| PuzzleAction::Cancel)}>{ strings.cancel }</Button>
            </div>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::{join, on_one_line};

    #[test]
    fn comparison_from_a_phone_keyboard_is_tidied() {
        let command = join(&["value（“a”）=“1”", "put a 2\n\ndel b", ""].map(str::to_owned));
        assert_eq!(
            on_one_line(&command),
            "txn if value(\"a\") = \"1\" then put a 2, del b"
        );
    }
}
