//! Shows a transaction at the prompt as if, then and else fields.
//!
//! The prompt's own field is hidden meanwhile, but its text and caret stay the only state. Each edit is
//! written there, and each render reads it back.

use yew::prelude::*;

use super::{
    composer::render_chip, events::PromptEvents, field::PromptField, memory::PromptMemory,
};
use crate::i18n::TerminalStrings as _;
use playground_logic::transaction::{Transaction, clean_section};
use ui_base::platform::keys::key_name;
use units::{Arrange as _, golang::quote};

const KEYWORDS: [&str; 3] = ["if", "then", "else"];
const PLACEHOLDERS: [&str; 3] = ["mod(\"KEY\") = \"REVISION\"", "put KEY VALUE", "get KEY"];
const KEYS_MAX: usize = 20;
const SEARCHED_KEYS_MAX: usize = 1_000;
/// A longer value is not offered in a comparison.
const VALUE_BYTES_MAX: usize = 24;

/// Returns the keys that start with `prefix`, each with its `mod_revision`, latest first.
fn recent_keys(session: &session::Session, prefix: &str) -> Vec<(bytes::Bytes, u64)> {
    let mut keys = session.keys(prefix.as_bytes(), SEARCHED_KEYS_MAX);
    keys.arrange_by_key(|(_, revision)| u64::MAX - revision);
    keys.truncate(KEYS_MAX);
    keys
}

/// Returns the fields, if the prompt holds a transaction.
#[hook]
pub(super) fn use_transaction_form(events: &PromptEvents) -> Option<Html> {
    let fields = use_memo((), |()| <[PromptField; 3]>::default());
    let (form, effect_events) = (fields.clone(), events.clone());
    use_effect(move || _ = effect_events.update_fields(&form));
    let transaction = events.transaction()?;
    let row = |section: usize| {
        let (field, edited) = (fields[section].clone(), events.clone());
        let store = Callback::from(move |()| {
            edited.set_section(
                section,
                &field.text(),
                clean_section(&field.text_around_selection().0).len(),
            );
            field.fit_to_content();
            edited.report_typing();
        });
        let (aid, keyed, form) = (events.aid.clone(), events.clone(), fields.clone());
        let oninput = store.reform(move |_| aid.borrow_mut().is_editing_transaction = true);
        let onkeydown = move |event| {
            keyed.on_form_keydown(&event, &form, section);
            keyed.report_typing();
        };
        html! {
            <label>
                <b>{ KEYWORDS[section] }</b>
                <textarea ref={fields[section].0.clone()} rows="1" placeholder={PLACEHOLDERS[section]} aria-describedby="preview"
                    autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                    {oninput} onkeyup={store.reform(drop)} onclick={store.reform(drop)} {onkeydown} />
            </label>
        }
    };
    let command = transaction
        .head
        .split("<<")
        .next()
        .unwrap_or_default()
        .trim();
    Some(html! {
        <div class="txn" role="group" aria-label="txn" lang="en">
            if !matches!(command, "txn" | "etcdctl txn") { <p>{ command }</p> }
            { for (0..3).map(row) }
        </div>
    })
}

impl PromptEvents {
    pub(super) fn transaction(&self) -> Option<Transaction> {
        let text = self.field.text();
        Transaction::parse(&text)
    }

    /// Copies the prompt's text to the fields, and passes on the focus.
    fn update_fields(&self, fields: &[PromptField; 3]) -> Option<()> {
        let transaction = self.transaction()?;
        let (active, caret) = transaction.locate(self.field.text_around_selection().0.len());
        let has_focus = self.field.has_focus();
        for (section, (field, text)) in fields.iter().zip(&transaction.sections).enumerate() {
            if has_focus || clean_section(&field.text()) != *text {
                let (before, after) =
                    text.split_at(if section == active { caret } else { text.len() });
                field.set_text(before, after);
            }
        }
        has_focus.then(|| fields[active].take_focus())
    }

    fn set_section(&self, section: usize, text: &str, caret: usize) {
        if let Some(mut transaction) = self.transaction() {
            let is_edit = transaction.sections[section] != clean_section(text);
            transaction.sections[section] = clean_section(text);
            let caret = transaction.text_before(section).len()
                + transaction.sections[section].floor_char_boundary(caret);
            let command = transaction.text();
            let (before, after) = command.split_at(caret);
            // Saving a draft would end the browsing of the history.
            match is_edit {
                true => self.set_text(before, after),
                false => self.field.set_text(before, after),
            }
        }
    }

    /// While the user writes a transaction, Enter adds a line, and an empty line ends the section, as in
    /// `txn -i`. A transaction from an action or the history is complete, so Enter runs it.
    fn on_form_keydown(&self, event: &KeyboardEvent, fields: &[PromptField; 3], section: usize) {
        let is_writing = (section == 0 || self.aid.borrow().is_editing_transaction)
            && !self
                .props
                .memory
                .borrow_mut()
                .is_proposed_transaction(&self.props.shell, &self.field.text());
        let (before, after) = fields[section].text_around_selection();
        let ends_section = after.is_empty() && (before.is_empty() || before.ends_with('\n'));
        match key_name(event).as_str() {
            "Enter" if event.ctrl_key() || event.meta_key() => _ = self.submit(),
            "Enter" if event.shift_key() || (is_writing && !ends_section) => return,
            "Enter" if is_writing && section == 0 => {
                fields[0].set_text(before.trim_end(), "");
                fields[1].take_focus();
                return event.prevent_default();
            }
            "Enter" => _ = self.submit(),
            "Escape" => self.clear(),
            "ArrowUp" if after.is_empty() && self.recall_history(PromptMemory::recall_older) => {}
            "ArrowDown" if after.is_empty() && self.recall_history(PromptMemory::recall_newer) => {}
            _ => return,
        }
        event.prevent_default();
        self.field.focus();
    }

    /// Returns the comparisons that hold now for the keys that start with `prefix`, each with its description.
    fn true_comparisons(&self, prefix: &str) -> Vec<(String, &'static str)> {
        let (strings, mut comparisons) = (self.props.words.composer(), Vec::new());
        self.props.host.read(|session| {
            let keys = recent_keys(session, prefix);
            for (key, revision) in &keys {
                comparisons.push((
                    format!("mod({}) = \"{revision}\"", quote(key)),
                    strings.unchanged,
                ));
                let pair = session
                    .world()
                    .node(session.best_informed_member())
                    .and_then(|node| node.state().store.get(key));
                let short = pair.filter(|pair| pair.value.len() <= VALUE_BYTES_MAX);
                comparisons.extend(short.map(|pair| {
                    (
                        format!("value({}) = {}", quote(key), quote(&pair.value)),
                        "",
                    )
                }));
            }
            if !keys.iter().any(|(key, _)| key == prefix.as_bytes()) {
                comparisons.push((
                    format!("create({}) = \"0\"", quote(prefix.as_bytes())),
                    strings.missing,
                ));
            }
        });
        comparisons
    }

    /// Renders the choices for the section that has the caret. Each completes its last line, or adds one.
    pub(super) fn render_transaction_choices(
        &self,
        transaction: &Transaction,
        caret: usize,
    ) -> Html {
        let (section, _) = transaction.locate(caret);
        let text = &transaction.sections[section];
        let (earlier, line) = text.rsplit_once('\n').unwrap_or(("", text));
        let chip = |label: &str, note: &str, kept: &str, line: &str| {
            let text = clean_section(&format!("{kept}\n{line}"));
            let caret = text.len() - line.len()
                + line.find("(\"\")").map_or(line.len(), |offset| offset + 2);
            render_chip(
                label,
                note,
                self.on_choice(move |events| events.set_section(section, &text, caret)),
            )
        };
        if section == 0 {
            let (kept, prefix) = if line.contains('(') {
                (text.as_str(), "")
            } else {
                (earlier, line.trim())
            };
            return self
                .true_comparisons(prefix)
                .iter()
                .map(|(line, note)| chip(line, note, kept, line))
                .collect();
        }
        let mut chips = Vec::new();
        if let Some((verb, prefix)) = line.split_once(' ') {
            // The compared keys are the likeliest, and may not exist yet.
            let compared = transaction.sections[0]
                .lines()
                .filter_map(|line| Some(line.split_once('(')?.1.split_once(") ")?.0.to_owned()));
            let (keys, mut seen) = (
                self.props.host.read(|session| recent_keys(session, prefix)),
                Vec::new(),
            );
            for key in compared
                .filter(|_| prefix.is_empty())
                .chain(keys.iter().map(|(key, _)| quote(key)))
            {
                let word = if key.contains([' ', '\\', '\'']) {
                    &key
                } else {
                    key.trim_matches('"')
                };
                if word != prefix && !seen.contains(&key) {
                    chips.push(chip(word, "", earlier, &format!("{verb} {word} ")));
                    seen.push(key);
                }
            }
        }
        if chips.is_empty() {
            let kept = if line.trim().contains(' ') {
                text
            } else {
                earlier
            };
            let verbs = ["put", "get", "del"]
                .into_iter()
                .zip(self.props.words.composer().verbs);
            chips.extend(verbs.map(|(verb, note)| chip(verb, note, kept, &format!("{verb} "))));
        }
        chips.into_iter().collect()
    }
}
