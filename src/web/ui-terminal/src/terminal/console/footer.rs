//! What the console shows between its last entry and its prompt.

use yew::prelude::*;

use crate::{i18n::TerminalStrings as _, terminal::awaited_input::Reader};
use session::view::{Shell, ShellState};
use ui_base::{
    command::UiCommand,
    components::{Button, Size, Variant},
    drawing::{
        formatting::format_precise_time,
        icon::{Glyph, icon},
    },
    platform::{announce::Announcement, focus},
};
use ui_host::{
    PanelProps,
    changes_since::ChangesSinceButton,
    host::{DeferredAction, Host, Input, Seek},
};

/// Marks the moment that the user has rewound to, where the later entries are hidden or can be compared.
pub(super) fn render_playhead(pane: &PanelProps, offers_changes: bool) -> Html {
    let (host, words) = (&pane.host, pane.words);
    html! {
        <div key="here" class="row here" aria-live="off">
            { icon(Glyph::Clock) }
            <span>{ (words.terminal().here)(&format_precise_time(host.now())) }</span>
            if offers_changes { <ChangesSinceButton host={host.clone()} {words} /> }
        </div>
    }
}

/// Renders the lines so far of a command that is not complete, such as a loop without its `done`.
pub(super) fn render_unfinished_command(pane: &PanelProps, shell: &Shell) -> Html {
    let lines = match shell.state {
        ShellState::Reading => pane.host.read(|session| {
            session.shell_lines_from(&shell.name, session.next_line_number(&shell.name))
        }),
        _ => Vec::new(),
    };
    let row = |(index, line): (usize, &session::view::Line)| {
        html! { <div class="row" data-kind="input"><span class="text"><i class="prompt-sign">{ if index == 0 { "$ " } else { "> " } }</i>{ &line.text }</span></div> }
    };
    html! { <div class="entry" data-entry="unfinished">{ for lines.iter().enumerate().map(row) }</div> }
}

/// Says that a program reads what is typed, with the two ways to end that.
pub(super) fn render_reading_label(pane: &PanelProps, shell: &Shell) -> Html {
    if shell.state != ShellState::Reading {
        return Html::default();
    }
    let (strings, terminal) = (pane.words.console(), pane.words.terminal());
    let on_click = |act: fn(&Host, &str)| {
        let (host, shell) = (pane.host.clone(), shell.name.clone());
        Callback::from(move |_: MouseEvent| {
            act(&host, &shell);
            focus::focus_prompt();
        })
    };
    let title = pane.host.read(|session| session.running_title(&shell.name));
    let reader = pane
        .host
        .read(|session| Reader::in_shell(session, &shell.name));
    let text = match (reader, title) {
        (Some(Reader::Put), _) => strings.put_reads.to_owned(),
        (Some(Reader::Transaction), _) => strings.txn_reads.to_owned(),
        (None, Some(title)) => (strings.reading)(&title),
        (None, None) => terminal.reading.to_owned(),
    };
    let open_form = on_click(|host, shell| {
        let (start, end) = playground_logic::transaction::EMPTY;
        host.interrupt(shell);
        host.dispatch(UiCommand::FillPrompt(format!("{start}{end}")));
    });
    html! {
        <p class="console__reading" data-wraps={reader.map(|_| "true")}>
            <span>{ text }</span>
            if reader == Some(Reader::Transaction) { <Button size={Size::Small} onclick={open_form}>{ strings.use_form }</Button> }
            <Button size={Size::Small} shortcut="Control+D" onclick={on_click(|host, shell| host.apply(Input::EndOfInput { shell: shell.to_owned() }))}>
                { strings.end_input }<kbd aria-hidden="true">{ "Ctrl-D" }</kbd>
            </Button>
            <Button size={Size::Small} label={terminal.interrupt} onclick={on_click(Host::interrupt)}><span aria-hidden="true">{ "Ctrl-C" }</span></Button>
        </p>
    }
}

/// Asks whether to run, on a new branch, what the user has attempted in the past.
pub(super) fn render_past_question(pane: &PanelProps) -> Html {
    let Some(deferred) = pane.host.deferred_action() else {
        return Html::default();
    };
    let strings = pane.words.console();
    let on_click = |act: fn(&Host, DeferredAction)| {
        let (host, deferred) = (pane.host.clone(), deferred.clone());
        Callback::from(move |_: MouseEvent| {
            act(&host, deferred.clone());
            if !focus::last_input_was_touch() {
                focus::focus_prompt();
            }
        })
    };
    let run_now = on_click(|host, deferred| {
        host.seek(Seek::Now);
        match deferred {
            DeferredAction::Input(input) => host.apply(input),
            DeferredAction::Lines { lines, .. } => host.run_lines(lines),
        }
    });
    let cancel = on_click(|host, deferred| {
        host.discard_deferred_action();
        if let DeferredAction::Lines { lines, .. } = deferred {
            host.dispatch(UiCommand::FillPrompt(lines.join("\n")));
        }
    });
    html! {
        <div class="console__question" role="group" aria-label={strings.past_question}>
            <p>{ strings.past_question }</p>
            if let DeferredAction::Lines { lines, .. } = &deferred { <code>{ lines.join("; ") }</code> }
            <button type="button" class="button button--primary button--small" id="offer" onclick={on_click(|host, _| host.fork_and_run_deferred())}>{ strings.continue_here }</button>
            <Button size={Size::Small} onclick={run_now}>{ strings.run_now }</Button>
            <Button variant={Variant::Quiet} size={Size::Small} onclick={cancel}>{ strings.cancel }</Button>
            <Announcement first={true} text={strings.past_question} />
        </div>
    }
}
