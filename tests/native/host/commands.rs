//! Tests for the handlers of `UiCommand`: when each applies, what it changes, and its effects. The
//! commands that change only the `UiState` are tested in `tests/native/ui_state`.

use std::{cell::RefCell, rc::Rc};

use playground_logic::Command;
use session::view::Landmark;
use ui_base::command::{LayoutCommand, PictureTab, Splitter, UiCommand};
use ui_host::{
    active_shell::active_shell_name,
    effect::{
        AppEffect, ClusterEffect, Effect, GuideAction, Owner, PlaygroundEffect, PromptEffect,
        StoreEffect,
    },
    host::{GuideControls, Ownership, Session},
};
use units::Micros;
use yew::Callback;

use super::user::User;

/// Opens a paused Workbench. It counts as rendered until the second value is dropped.
fn workbench() -> (User, Rc<Ownership>) {
    let user = User::paused_with_all_options();
    let ownership = user.claim(Owner::Playground);
    (user, ownership)
}

#[track_caller]
fn effects_of(user: &User, command: impl Into<UiCommand>) -> Vec<Effect> {
    user.handle(command.into()).expect("the command applies")
}

/// Returns a callback, and the list of the values that it has received.
fn recorder<T: 'static>() -> (Callback<T>, Rc<RefCell<Vec<T>>>) {
    let received = Rc::new(RefCell::new(Vec::new()));
    let list = received.clone();
    let callback = Callback::from(move |value| list.borrow_mut().push(value));
    (callback, received)
}

#[test]
fn command_for_a_component_applies_only_while_that_is_shown() {
    let (text, get) = (|| "get a".to_owned(), || Command::new("get a".to_owned()));
    let user = User::paused_with_all_options();
    user.enter("sim isolate infra2");
    for (command, effect) in [
        (
            UiCommand::FillPrompt(text()),
            Effect::Prompt(PromptEffect::Fill(text())),
        ),
        (
            UiCommand::ProposeCommand(get()),
            Effect::Prompt(PromptEffect::Propose(get())),
        ),
        (
            UiCommand::RunProposedCommand(get()),
            Effect::Prompt(PromptEffect::RunOrPropose(get())),
        ),
        (
            UiCommand::PreviewDraft(text()),
            Effect::Store(StoreEffect::Preview(text())),
        ),
        (UiCommand::ShowCompileErrors, Effect::MarkCompileErrors),
        (
            UiCommand::ShowShortcuts,
            Effect::Playground(PlaygroundEffect::ToggleShortcutsDialog),
        ),
        (
            UiCommand::CutLinks,
            Effect::Cluster(ClusterEffect::OpenPartitionDialog),
        ),
        (UiCommand::Heal, Effect::Cluster(ClusterEffect::Heal)),
    ] {
        let (perform, received) = recorder();
        let ownership = user.claim(effect.owner());
        ownership.perform.replace(perform);
        assert!(user.try_dispatch(command.clone()), "{command:?}");
        assert_eq!(*received.borrow(), [effect]);
        drop(ownership);
        assert_eq!(user.handle(command), None);
    }
}

#[test]
fn effect_reaches_only_its_owner_whichever_was_mounted_last() {
    for owners in [[Owner::Prompt, Owner::Store], [Owner::Store, Owner::Prompt]] {
        let (user, (perform, received)) = (User::in_playground(), recorder());
        let _shown = owners.map(|owner| {
            let ownership = user.claim(owner);
            ownership.perform.replace(perform.reform(move |_| owner));
            ownership
        });
        user.dispatch(UiCommand::FillPrompt(String::new()));
        assert_eq!(*received.borrow(), [Owner::Prompt]);
    }
}

#[test]
fn host_that_only_displays_reaches_the_prompt_of_its_page() {
    let user = User::in_playground();
    let _prompt = user.claim(Owner::Prompt);
    let display = user.for_display(user.read(Session::clone));
    assert!(display.try_dispatch(UiCommand::FillPrompt(String::new())));
}

#[test]
fn guide_commands_apply_only_if_the_screen_has_a_callback_for_them() {
    let user = User::on_tour();
    let commands = [
        (UiCommand::Continue, GuideAction::Continue),
        (UiCommand::NextSlide, GuideAction::NextSlide),
        (UiCommand::PreviousSlide, GuideAction::PreviousSlide),
        (UiCommand::StayInTour, GuideAction::Stay),
    ];
    let send_all = || {
        commands
            .clone()
            .map(|(command, _)| user.try_dispatch(command))
    };
    assert_eq!(send_all(), [false; 4]);

    let guide = user.claim(Owner::Guide);
    guide
        .controls
        .replace(GuideControls::next_slide_only(Callback::noop()));
    assert_eq!(send_all(), [false, true, false, false]);

    let (record, received) = recorder();
    let on = |action: GuideAction| Some(record.reform(move |()| action));
    guide.controls.replace(GuideControls {
        on_continue: on(GuideAction::Continue),
        on_next_slide: on(GuideAction::NextSlide),
        on_previous_slide: on(GuideAction::PreviousSlide),
        on_stay: on(GuideAction::Stay),
    });
    assert_eq!(send_all(), [true; 4]);
    assert_eq!(*received.borrow(), commands.map(|(_, action)| action));
}

#[test]
fn playground_shortcuts_do_not_apply_elsewhere() {
    // An embedded app that shows only pictures has no playground, whatever its mode.
    for user in [User::on_tour(), User::with_all_options()] {
        for command in [
            UiCommand::TogglePlayback,
            UiCommand::StepForward,
            UiCommand::StepBack,
            UiCommand::JumpToNext(Landmark::Commit),
            UiCommand::JumpToPrevious(Landmark::Commit),
            UiCommand::SelectTabAt(0),
            UiCommand::OpenLessons,
        ] {
            assert_eq!(user.handle(command.clone()), None, "{command:?}");
        }
    }
}

#[test]
fn moved_edges_are_saved() {
    let user = User::in_playground();
    let effects = effects_of(&user, UiCommand::MoveEdge(Splitter::Store, Some(400)));
    assert_eq!(
        effects,
        [Effect::App(AppEffect::SaveEdges(user.ui().edges().clone()))]
    );
}

#[test]
fn focusing_the_prompt_first_reveals_the_console() {
    let user = User::in_playground();
    user.dispatch(LayoutCommand::ShowView("cluster".to_owned()));
    assert_eq!(
        effects_of(&user, UiCommand::FocusPrompt),
        [Effect::App(AppEffect::FocusPrompt)]
    );
    assert_eq!(user.ui().layout().alone, None);
}

#[test]
fn digit_selects_and_focuses_one_of_the_available_tabs() {
    let (user, _workbench) = workbench();
    let focus = Effect::Playground(PlaygroundEffect::FocusTab(PictureTab::Logs));
    assert_eq!(
        effects_of(&user, UiCommand::SelectTabAt(1)).last(),
        Some(&focus)
    );
    assert_eq!(user.ui().layout().tab, PictureTab::Logs);
    assert_eq!(
        effects_of(&user, UiCommand::SelectTabAt(7)),
        [Effect::Playground(PlaygroundEffect::OpenEditor)]
    );
    // Only a cluster with Redis has a seventh tab.
    assert_eq!(user.handle(UiCommand::SelectTabAt(6)), None);
}

#[test]
fn go_program_opens_in_the_playground() {
    let source = || "package main".to_owned();
    let effects = effects_of(&User::on_tour(), UiCommand::OpenGoProgram(source()));
    assert_eq!(
        effects,
        [Effect::App(AppEffect::OpenInPlayground(source()))]
    );
}

#[test]
fn go_editor_is_open_after_a_reload_and_keeps_its_stored_form() {
    let mut user = User::in_playground();
    user.enter("etcdctl put a 1");
    user.dispatch(UiCommand::ShowEditor(true));
    user.reload();
    assert!(user.is_editor_open());
    assert_eq!(user.panel_state("go-editor"), "open");
}

#[test]
fn shown_shell_is_opened_and_only_a_named_one_is_shown_alone() {
    let worker = || Some("worker".to_owned());
    for (user, alone) in [
        (User::with_all_options(), worker()),
        (User::on_tour(), None),
    ] {
        let effects = effects_of(&user, UiCommand::ShowShell(worker()));
        assert_eq!(effects, [Effect::FilterConsole(alone)]);
        assert_eq!(active_shell_name(&user), "worker");
    }
}

#[test]
fn leaving_the_future_applies_only_while_looking_ahead() {
    let user = User::in_playground();
    assert_eq!(user.handle(UiCommand::LeaveFuture), None);
    user.set_looking_ahead(true);
    assert_eq!(
        effects_of(&user, UiCommand::LeaveFuture),
        [Effect::Store(StoreEffect::LeaveFuture)]
    );
}

#[test]
fn healing_needs_a_fault_and_cutting_needs_two_members() {
    let user = User::paused_with_all_options();
    let _cluster = user.claim(Owner::Cluster);
    assert_eq!(user.handle(UiCommand::Heal), None);
    user.replace_session(Session::with_ready_cluster(sim::Config::single()));
    assert_eq!(user.handle(UiCommand::CutLinks), None);
}

#[test]
fn playback_toggles_and_the_speed_moves_by_stops() {
    let (user, _workbench) = workbench();
    for is_running in [true, false] {
        user.dispatch(UiCommand::TogglePlayback);
        assert_eq!(user.clock().is_running(), is_running);
    }
    let stop = user.clock().speed.preset_index();
    user.dispatch(UiCommand::ChangeSpeed(-1));
    assert_eq!(user.clock().speed.preset_index(), stop - 1);
}

#[test]
fn steps_move_through_the_history_and_a_fork_continues_from_there() {
    let (user, _workbench) = workbench();
    user.enter("etcdctl put a 1");
    let position = || user.read(Session::position);
    let start = position();
    user.dispatch(UiCommand::StepForward);
    assert!(position() != start && !user.is_in_past());
    user.dispatch(UiCommand::StepBack);
    user.dispatch(UiCommand::StepBack);
    assert!(user.is_in_past());
    user.dispatch(UiCommand::Fork);
    assert_eq!(user.read(|session| session.branch_names().len()), 2);
}

#[test]
fn jump_fast_forwards_in_the_present_and_seeks_in_the_past() {
    let (user, _workbench) = workbench();
    user.enter("etcdctl lease grant 10");
    let start = user.now();
    user.dispatch(UiCommand::JumpToNext(Landmark::Expiry));
    user.wait_for_clock_to_stop();
    assert!(user.now().since(start) > Micros::from_secs(9));
    user.enter("etcdctl put a 1");
    user.enter("etcdctl put a 2");

    user.dispatch(UiCommand::JumpToPrevious(Landmark::Expiry));
    assert!(user.is_in_past());
    let expiry = user.now();
    user.dispatch(UiCommand::JumpToNext(Landmark::Commit));
    assert!(user.now() > expiry && user.is_in_past());
}
