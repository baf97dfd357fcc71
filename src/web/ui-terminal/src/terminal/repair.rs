//! Offers the repair of a mistyped command at the prompt. The session sees only what then runs.

use yew::prelude::*;

use super::{events::PromptEvents, pasting::LONG_LINE_BYTES};
use crate::i18n::TerminalStrings as _;
use paste::{Repair, RepairKind};
use session::model::ParsedCommand;
use session::view::{LineKind, ShellKind, ShellState};
use ui_base::{
    components::{Button, Size, Variant},
    platform::announce::Announcement,
};

impl PromptEvents {
    pub(super) fn find_repair(&self, text: &str) -> Option<Repair> {
        // An ordinary first command must not wait for code that the partial modules lack.
        let is_plain = text.is_ascii()
            && !text.contains(['{', '[', '('])
            && !ParsedCommand::new(text)
                .short_name()
                .starts_with(|ch: char| ch.is_ascii_uppercase());
        if is_plain || text.len() >= LONG_LINE_BYTES {
            return None;
        }
        if self.props.kind == ShellKind::Go {
            return paste::repair_go(text).filter(|_| self.props.state == ShellState::Idle);
        }
        self.props.host.read(|session| {
            if session.shell_state(&self.props.shell) != Some(ShellState::Reading) {
                return paste::repair_command(text);
            }
            let lines = session.shell_lines_from(&self.props.shell, 0);
            let command = lines.iter().rfind(|line| line.kind == LineKind::Command)?;
            ParsedCommand::new(&command.text)
                .runs_etcdctl("txn")
                .then_some(())?;
            paste::repair_transaction_line(text)
        })
    }

    pub(super) fn render_repair(&self) -> Option<Html> {
        let (repair, strings) = (
            self.aid.borrow().repair.clone()?,
            self.props.words.composer(),
        );
        let reason = match repair.kind {
            RepairKind::CapitalizedCommand => strings.capitalized,
            RepairKind::UnquotedJson => strings.unquoted_json,
            RepairKind::Comparison => strings.comparison,
            _ => strings.punctuation,
        };
        let run = self.callback(|events, _| {
            let text = events.field.text();
            events.field.set_text("", "");
            events.run_text(&text);
            events.field.focus();
        });
        Some(html! {
            <div class="repair" data-testid="repair" onmousedown={|event: MouseEvent| event.prevent_default()}>
                <p>{ reason }<Announcement text={reason} /></p>
                <Button size={Size::Small} shortcut="Enter" title={repair.text} onclick={self.callback(|events, _| _ = events.submit())}>
                    { strings.repair_and_run }<kbd aria-hidden="true">{ "Enter" }</kbd>
                </Button>
                <Button size={Size::Small} variant={Variant::Quiet} onclick={run}>{ strings.run_as_typed }</Button>
            </div>
        })
    }
}
