//! Keeps a `put` or `txn` that is reading its input from swallowing the next command.

use yew::prelude::*;

use super::events::PromptEvents;
use crate::i18n::TerminalStrings as _;
use session::{Session, model::Program, view::ShellState};
use ui_base::{
    components::{Button, Size, Variant},
    platform::announce::Announcement,
};

/// The words that start a command, and no line of a transaction.
const COMMAND_WORDS: [&str; 9] = [
    "etcdctl",
    "sim",
    "lease",
    "watch",
    "txn",
    "compaction",
    "member",
    "endpoint",
    "lock",
];
const REQUEST_WORDS: [&str; 3] = ["put", "get", "del"];

/// An etcdctl command that reads standard input if it is incomplete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reader {
    Put,
    Transaction,
}

impl Reader {
    /// Returns the command that is reading in `shell`, if it is one of these.
    pub(super) fn in_shell(session: &Session, shell: &str) -> Option<Self> {
        let command = session
            .running_command(shell)
            .filter(|_| session.shell_state(shell) == Some(ShellState::Reading))?;
        let etcdctl = command
            .simple()
            .filter(|each| each.program == Program::Etcdctl)?;
        match etcdctl.verb.as_deref()? {
            "put" => Some(Self::Put),
            "txn" => Some(Self::Transaction),
            _ => None,
        }
    }

    fn would_swallow(self, text: &str) -> bool {
        let (first, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        (COMMAND_WORDS.contains(&first) && (!rest.is_empty() || first == "txn"))
            || (self == Self::Put && REQUEST_WORDS.contains(&first) && !rest.is_empty())
    }
}

impl PromptEvents {
    pub(super) fn is_command_instead_of_input(&self, text: &str) -> bool {
        let reader = self
            .props
            .host
            .read(|session| Reader::in_shell(session, &self.props.shell));
        reader.is_some_and(|reader| reader.would_swallow(text))
    }

    /// Cancels the reading command, and runs `text` as a command.
    pub(super) fn run_instead_of_reader(&self, text: &str) {
        self.props.host.interrupt(&self.props.shell);
        let mut idle = self.clone();
        idle.props.state = ShellState::Idle;
        idle.run_text(text);
    }

    /// Says what Enter will do with a command that is typed as input, and offers the other meaning.
    pub(super) fn render_swallow_warning(&self) -> Option<Html> {
        let strings = self.props.words.composer();
        let send = self.callback(|events, _| {
            let text = events.field.text();
            events.field.set_text("", "");
            events.run_text(&text);
            events.field.focus();
        });
        self.is_command_instead_of_input(&self.aid.borrow().reported_text.0).then(|| html! {
            <div class="repair" data-testid="swallow-warning" onmousedown={|event: MouseEvent| event.prevent_default()}>
                <p>{ strings.looks_like_command }<Announcement text={strings.looks_like_command} /></p>
                <Button size={Size::Small} shortcut="Enter" onclick={self.callback(|events, _| _ = events.submit())}>
                    { strings.cancel_and_run }<kbd aria-hidden="true">{ "Enter" }</kbd>
                </Button>
                <Button size={Size::Small} variant={Variant::Quiet} onclick={send}>{ strings.send_as_input }</Button>
            </div>
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_is_told_apart_from_a_value_or_a_line_of_a_transaction() {
        for (text, as_value, in_transaction) in [
            ("put a 1 --lease=$LEASE", true, false),
            ("etcdctl put a 1", true, true),
            ("sim kill infra1", true, true),
            ("txn", true, true),
            ("value(\"a\") = \"1\"", false, false),
            ("lock", false, false),
            ("hello world", false, false),
        ] {
            assert_eq!(Reader::Put.would_swallow(text), as_value, "{text}");
            assert_eq!(
                Reader::Transaction.would_swallow(text),
                in_transaction,
                "{text}"
            );
        }
    }
}
