//! Decides which shells count as clients, and what the console calls them.

use yew::AttrValue;

use super::Usage;
use crate::i18n::TerminalStrings as _;
use session::{FIRST_SHELL, view::Shell};
use ui_host::{PanelProps, active_shell::has_opened_shell};

/// A client that a lesson names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonClient {
    pub shell: String,
    /// Its name in the user's language.
    pub name: String,
    /// Whether the user can type as this client before its shell has been opened.
    pub is_offered: bool,
}

pub(super) struct Clients<'a> {
    pane: &'a PanelProps,
    usage: Usage,
    named: &'a [LessonClient],
    /// The shells in which the user can choose to type. It is empty unless there is a choice.
    pub choices: Vec<String>,
}

impl<'a> Clients<'a> {
    pub(super) fn new(
        pane: &'a PanelProps,
        usage: Usage,
        named: &'a [LessonClient],
        shells: &[Shell],
    ) -> Self {
        let mut clients = Self {
            pane,
            usage,
            named,
            choices: Vec::new(),
        };
        let is_left = |name: &String| pane.host.read(|session| session.was_shell_left(name));
        let open = shells.iter().map(|shell| &shell.name);
        let offered = named
            .iter()
            .filter(|client| client.is_offered)
            .map(|client| &client.shell);
        for name in open.filter(|name| !is_left(name)).chain(offered) {
            if !clients.choices.contains(name) {
                clients.choices.push(name.clone());
            }
        }
        // The user's own shell comes first, also when it is a later copy.
        if let Some(index) = clients.choices.iter().position(|name| clients.is_own(name)) {
            clients.choices[..=index].rotate_right(1);
        }
        if clients.has_single_prompt() || clients.choices.len() < 2 {
            clients.choices.clear();
        }
        clients
    }

    fn has_single_prompt(&self) -> bool {
        self.usage == Usage::Playground && !has_opened_shell(&self.pane.host)
    }

    /// Whether the console calls the shell "you".
    fn is_own(&self, shell: &str) -> bool {
        match self.usage {
            Usage::NamedShells => false,
            Usage::Playground if self.has_single_prompt() => session::is_numbered_shell(shell),
            Usage::Playground | Usage::Following | Usage::Solving => {
                self.pane.host.read(|session| {
                    [FIRST_SHELL, session.prompt_shell()].contains(&shell)
                        || session.was_shell_left(shell)
                })
            }
        }
    }

    pub(super) fn name(&self, shell: &str) -> String {
        match self.named.iter().find(|client| client.shell == shell) {
            _ if self.is_own(shell) => self.pane.words.console().you.to_owned(),
            Some(client) => client.name.clone(),
            None => self.pane.words.shell_name(shell),
        }
    }

    /// Returns the name to show with a shell's entries. The user's own go without one unless there
    /// are several clients.
    pub(super) fn label(&self, shell: &str) -> Option<AttrValue> {
        (!self.choices.is_empty() || !session::is_numbered_shell(shell))
            .then(|| self.name(shell).into())
    }
}
