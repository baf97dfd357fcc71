//! The row of choices below the prompt, with which a command can be tapped together.
//!
//! The choices are the prompt's completions, and depend only on the text around the caret. So tapping,
//! typing and pasting mix.

use yew::prelude::*;

use super::{
    assist::CompletionPopup, completion_notes::localize_note, events::PromptEvents, listbox,
    memory::PromptMemory, pasting::LONG_LINE_BYTES,
};
use crate::{i18n::TerminalStrings as _, keyboard::is_touch_screen};
use session::view::{ShellKind, ShellState};
use shell::grammar::simple_command_words;
use ui_base::platform::browser;
use units::{Arrange as _, LeaseId};

const VERBS: [&str; 8] = [
    "put",
    "get",
    "del",
    "watch",
    "lease",
    "txn",
    "compaction",
    "sim",
];
/// These come first, in this order.
const EVERYDAY_FLAGS: [&str; 5] = ["--prefix", "--rev=", "--lease=", "--keys-only", "--prev-kv"];

/// Returns the finished words other than `etcdctl` and its endpoints, or nothing in the middle of a word.
fn finished_words(before: &str) -> Vec<&str> {
    let mut words = simple_command_words(before)
        .filter(|_| before.ends_with(' '))
        .unwrap_or_default();
    words.retain(|word| !word.starts_with("--endpoints="));
    words.strip_prefix(&["etcdctl"]).unwrap_or(&words).to_vec()
}

/// A longer note would push the next chip out of view, so it is only the tooltip.
const NOTE_BYTES_MAX: usize = 32;

pub(super) fn render_chip(text: &str, note: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="chip" title={note.to_owned()} {onclick}>
            <span>{ text }</span>if (1..=NOTE_BYTES_MAX).contains(&note.len()) { { " " }<small>{ note }</small> }
        </button>
    }
}

impl PromptEvents {
    pub(super) fn on_choice(&self, choose: impl Fn(&Self) + 'static) -> Callback<MouseEvent> {
        let events = self.clone();
        Callback::from(move |_| {
            choose(&events);
            // A put always needs typing, so it opens a phone's keyboard.
            if events.field.text() == "etcdctl put " {
                events.field.take_focus();
            } else {
                events.field.focus();
            }
            events.report_typing();
        })
    }

    /// Returns the flag with which a watch or keep-alive outlives its member, if the command lacks it.
    fn endpoints_flag(&self, before: &str) -> Option<String> {
        self.props.host.read(|session| {
            // etcdctl rejects the flag if the variable is set too. A lesson or puzzle chooses its own members.
            let is_wanted = matches!(
                finished_words(before)[..],
                ["watch", ..] | ["lease", "keep-alive", ..]
            ) && !before.contains("--endpoints")
                && session
                    .variable(&self.props.shell, "ETCDCTL_ENDPOINTS")
                    .is_none()
                && !self.props.host.will_use_all_members(&self.props.shell)
                && !session.is_guided()
                && !self.props.host.is_display_only();
            is_wanted.then(|| {
                format!(
                    "--endpoints={}",
                    playground_logic::all_endpoints(session).join(",")
                )
            })
        })
    }

    /// Adds every endpoint to a watch or keep-alive that has just been chosen.
    fn with_all_endpoints(&self, before: &str) -> String {
        let is_stream = before.ends_with("watch ") || before.ends_with("keep-alive ");
        let flag = is_stream.then(|| self.endpoints_flag(before)).flatten();
        flag.map_or_else(|| before.to_owned(), |flag| format!("{before}{flag} "))
    }

    fn render_insertion(&self, text: &str, note: &str, (before, after): (String, String)) -> Html {
        render_chip(
            text,
            note,
            self.on_choice(move |events| {
                events.set_text(&events.with_all_endpoints(&before), &after);
            }),
        )
    }

    fn render_verbs(&self) -> Html {
        let strings = self.props.words.composer();
        let verb = |(verb, note): (&str, &str)| {
            if verb == "txn" {
                return self.render_transaction_opener(note);
            }
            let program = if verb == "sim" { "" } else { "etcdctl " };
            self.render_insertion(verb, note, (format!("{program}{verb} "), String::new()))
        };
        let recall = self.on_choice(|events| _ = events.recall_history(PromptMemory::recall_older));
        html! {
            <>
                <button type="button" class="chip composer__previous" aria-label={strings.previous} onclick={recall}
                    disabled={self.props.memory.borrow().history.end_number() == 0}>{ "↑" }</button>
                { for VERBS.into_iter().zip(strings.verbs).map(verb) }
            </>
        }
    }

    fn render_transaction_opener(&self, note: &str) -> Html {
        let (start, end) = playground_logic::transaction::EMPTY;
        self.render_insertion("txn", note, (start.to_owned(), end.to_owned()))
    }

    /// Returns the completions that make sense next. Flags wait until the arguments are there.
    fn next_choices(
        &self,
        (before, after): (&str, &str),
        words: &[&str],
        lacks_argument: bool,
    ) -> Option<CompletionPopup> {
        let mut popup = self.completion_popup(before, after)?;
        popup.items.retain(|item| {
            item.text != "--help" && !(lacks_argument && item.text.starts_with('-'))
        });
        // A second key would be the end of a range, which a tap should not add by accident.
        if matches!(words, ["get" | "del" | "watch", key, ..] if !key.starts_with('-')) {
            popup.items.retain(|item| item.text.starts_with('-'));
        }
        popup.items.arrange_by_key(|item| {
            let rank = EVERYDAY_FLAGS.iter().position(|flag| *flag == item.text);
            item.text
                .starts_with('-')
                .then(|| rank.unwrap_or(usize::MAX))
        });
        Some(popup)
    }

    /// Returns the name that the pictures use for the lease whose ID a choice inserts.
    fn lease_name(&self, choice: &str) -> Option<String> {
        let digits =
            Some(choice.trim_start_matches("--lease=")).filter(|digits| digits.len() == 16)?;
        let id = LeaseId(i64::from_str_radix(digits, 16).ok()?);
        self.props.host.read(|session| {
            session
                .world()
                .node(session.best_informed_member())?
                .state()
                .lessor
                .get(id)?;
            Some((self.props.words.labels.lease)(&session.lease_letter(id)))
        })
    }

    fn render_next_words(&self, before: &str, after: &str) -> Html {
        let (words, strings) = (finished_words(before), self.props.words.composer());
        let request = match words[..] {
            ["txn"] if after.is_empty() => return self.render_transaction_opener("if, then, else"),
            ["put" | "get" | "del" | "watch"] => Some(strings.type_key),
            ["put", _] => Some(strings.type_value),
            _ => None,
        };
        let mut popup = self.next_choices((before, after), &words, request.is_some());
        // After a whole word, a tap saves typing the space.
        if popup.is_none()
            && after.is_empty()
            && !before.ends_with([' ', '='])
            && !finished_words(&format!("{before} ")).is_empty()
        {
            return self.render_next_words(&format!("{before} "), "");
        }
        let mut chips = Vec::from_iter(request.map(|request| {
            let (line, rest) = (before.to_owned(), after.to_owned());
            html! { <label class="composer__request" for="command" onclick={self.on_choice(move |events| events.set_text(&line, &rest))}>{ request }</label> }
        }));
        if let Some(popup) = &mut popup {
            for index in 0..popup.items.len() {
                popup.selected = index;
                let item = &popup.items[index];
                chips.push(
                    self.render_insertion(
                        &self
                            .lease_name(&item.text)
                            .unwrap_or_else(|| item.text.clone()),
                        &localize_note(&item.note, self.props.words.language),
                        popup.completed_line(),
                    ),
                );
            }
        }
        if let Some(flag) = self.endpoints_flag(before) {
            let line = (format!("{before}{flag} "), after.to_owned());
            chips.insert(
                chips.len().min(1),
                self.render_insertion("--endpoints=…", strings.all_members, line),
            );
        }
        chips.into_iter().collect()
    }

    /// Renders the row. While a word is typed on a keyboard, it is the list that Tab and the arrow keys work on.
    pub(super) fn render_choices(&self, on_accept: &Callback<usize>) -> Html {
        let aid = self.aid.borrow();
        let (before, after) = &aid.reported_text;
        let takes_command = self.props.kind == ShellKind::Etcdctl
            && self.props.state != ShellState::Reading
            && aid.search.is_none();
        let choices = match &aid.popup {
            Some(popup) => listbox::render_options(popup, self.props.words, on_accept),
            None if !takes_command => Html::default(),
            None if let Some(transaction) = self.transaction() => {
                self.render_transaction_choices(&transaction, before.len())
            }
            None if before.is_empty() && !self.props.offers_verbs => Html::default(),
            None if before.is_empty() && after.is_empty() => self.render_verbs(),
            None if browser::is_partly_loaded() || before.len() >= LONG_LINE_BYTES => {
                Html::default()
            }
            None if after.starts_with(|ch| ch != ' ') => Html::default(),
            None => self.render_next_words(before, after),
        };
        // A new key resets the scroll position. The prompt keeps the focus, and with it a phone's keyboard.
        html! {
            <div key={before.len()} class="composer__choices" role="group" aria-label={self.props.words.composer().choices}
                onmousedown={|event: MouseEvent| event.prevent_default()}>{ choices }</div>
        }
    }

    /// Whether completions open by themselves. On a touch screen, the composer shows them anyway.
    pub(super) fn opens_completions(&self) -> bool {
        !(self.props.kind == ShellKind::Etcdctl && is_touch_screen())
    }
}
