//! The inspector's actions. A press puts the command at the prompt, and a second one runs it. A fault
//! acts at once. In Go mode, a press shows the request as a clientv3 program instead.

use yew::prelude::*;

use super::InspectorProps;
use crate::i18n::StoreStrings as _;
use playground_logic::{Action, ActionKind, Step};
use ui_base::{
    command::UiCommand,
    components::{Button, Segmented, Size},
    platform::announce::Announcement,
};
use ui_host::{active_shell::active_shell_name, host::Host};

/// The parts that the actions add to the inspector.
#[derive(Default)]
pub(super) struct ActionParts {
    /// The switch between etcdctl and Go.
    pub(super) notation: Option<Html>,
    /// The Go code of the pressed action, which takes the place of the details.
    pub(super) program: Option<Html>,
    pub(super) buttons: Option<Html>,
}

/// Whether the command writes the current value, which is of use only after the user has edited it.
const fn needs_editing(kind: &ActionKind) -> bool {
    matches!(kind, ActionKind::Change)
}

fn perform(host: &Host, action: &Action, is_second_press: bool) {
    match &action.step {
        Ok(Step::Type(command)) if action.kind.acts_at_once() => host.run_line(&command.text),
        Ok(Step::Type(command)) => {
            host.dispatch(match is_second_press && !needs_editing(&action.kind) {
                true => UiCommand::RunProposedCommand(command.clone()),
                false => UiCommand::ProposeCommand(command.clone()),
            });
        }
        Ok(Step::Interrupt(shell)) => host.interrupt(shell),
        Err(_) => {}
    }
}

/// Returns the clientv3 call in a program, without the code around it. Each part of a transaction
/// starts a line.
fn call_in(program: &str) -> String {
    let body = program
        .split_once("defer cli.Close()")
        .map_or(program, |(_, body)| body);
    let call = &body[body.find("cli.").unwrap_or(0)..];
    let end = [" {\n", "\n\tif err"]
        .into_iter()
        .filter_map(|after| call.find(after))
        .min();
    let mut call = call[..end.unwrap_or(call.len())].to_owned();
    for method in ["If", "Then", "Else", "Commit"] {
        let link = format!(").{method}(");
        // Another match would be inside a key or a value.
        if call.starts_with("cli.Txn(") && call.matches(&link).count() == 1 {
            call = call.replace(&link, &format!(").\n\t{method}("));
        }
    }
    call
}

/// Returns the actions for a subject in the store of `member`, or none unless `are_offered`. `stamp`
/// changes whenever the actions may have.
#[hook]
pub(super) fn use_actions(
    props: &InspectorProps,
    member: usize,
    stamp: (u64, u32, usize),
    are_offered: bool,
) -> ActionParts {
    let (host, strings) = (&props.pane.host, props.pane.words.inspector());
    let is_go = use_state_eq(|| false);
    // The action that was pressed last. It is forgotten with the next input or selection.
    let pressed = use_state_eq(|| None);
    let moment = (props.subject.clone(), host.input_count());
    let shell = are_offered.then(|| active_shell_name(host));
    let actions = use_memo(
        (props.subject.clone(), member, stamp, shell),
        |(subject, .., shell)| {
            shell.as_ref().map_or_else(Vec::new, |shell| {
                host.read(|session| playground_logic::actions(session, member, shell, subject))
            })
        },
    );
    if actions.is_empty() {
        return ActionParts::default();
    }
    let has_requests = actions.iter().any(Action::is_request);
    let shows_go = *is_go && has_requests;
    let chosen = (*pressed).as_ref().filter(|(at, _)| *at == moment);
    let chosen = chosen.and_then(|(_, (index, kind)): &(_, (usize, ActionKind))| {
        Some((
            *index,
            actions.get(*index).filter(|action| action.kind == *kind)?,
        ))
    });

    let button = |(index, action): (usize, &Action)| {
        let is_chosen = chosen.is_some_and(|(chosen, _)| chosen == index);
        let is_program = shows_go && action.is_request();
        let title = match &action.step {
            Ok(Step::Type(command)) if !is_program => Some(command.text.clone()),
            _ => None,
        };
        let (host, pressed, moment, own) = (
            host.clone(),
            pressed.setter(),
            moment.clone(),
            action.clone(),
        );
        let onclick = move |event: MouseEvent| {
            if own.kind.acts_at_once() {
                // The second click of a double click would land on the button that reverses the first.
                if event.detail() <= 1 {
                    perform(&host, &own, false);
                }
                return;
            }
            pressed.set(Some((moment.clone(), (index, own.kind.clone()))));
            if !is_program {
                // The second click of a double click can arrive before the first one is rendered.
                perform(&host, &own, is_chosen || event.detail() > 1);
            }
        };
        html! {
            <Button size={Size::Small} is_pressed={is_chosen.then_some(true)} is_unavailable={action.step.is_err() && !is_program} {title} {onclick}>
                { (strings.action)(&action.kind) }
            </Button>
        }
    };
    let program = chosen
        .filter(|_| shows_go)
        .and_then(|(_, action)| host.read(|session| action.go_program(session)));
    let idle_note = if shows_go && chosen.is_none() {
        strings.choose_for_go
    } else {
        ""
    };
    let note = chosen
        .filter(|_| program.is_none())
        .map_or(idle_note, |(_, action)| match action.step {
            Ok(Step::Type(_)) if needs_editing(&action.kind) => strings.edit_and_run,
            Ok(Step::Type(_)) => strings.press_again,
            Ok(Step::Interrupt(_)) => "",
            Err(reason) => (strings.unavailable)(reason),
        });
    let on_notation = {
        let (is_go, pressed) = (is_go.setter(), pressed.setter());
        Callback::from(move |index| {
            is_go.set(index == 1);
            if index == 0 {
                pressed.set(None);
            }
        })
    };
    let options = vec!["etcdctl".to_owned(), "Go".to_owned()];
    ActionParts {
        notation: has_requests.then(|| html! {
            <Segmented label={strings.notation} {options} selected={usize::from(shows_go)} onselect={on_notation} />
        }),
        program: program.map(|program| html! {
            <>
                <pre class="subject__code" tabindex="0">{ call_in(&program) }</pre>
                <Button size={Size::Small} onclick={host.on_click(UiCommand::OpenGoProgram(program.clone()))}>{ strings.open_in_editor }</Button>
            </>
        }),
        buttons: Some(html! {
            <div class="subject__actions" role="group" aria-label={strings.actions}>
                if !note.is_empty() { <p class="subject__note">{ note }</p> }
                <>{ for actions.iter().enumerate().map(button) }</>
                <Announcement text={note.to_owned()} />
            </div>
        }),
    }
}
