//! The screen of one level. It connects the [`LevelState`] to the pictures, storage and the focus.

use std::{cell::RefCell, rc::Rc};
use ui_cluster::log::Log;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    Levels,
    classroom::Purpose,
    links::linked_text,
    record::Record,
    state::{LevelState, Notice, PuzzleAction, View},
};
use crate::i18n::FeatureStrings as _;
use lesson::{Picture, Text, puzzle::Chapter};
use session::play::puzzle::{Game, MoveError};
use ui_base::{
    command::{
        UiCommand,
        frame::{Activity, Board, Place},
    },
    components::{Shown, frame::GuidedFrame},
    drawing::prose::render_prose,
    i18n::Strings,
    platform::{browser, route::Param, storage::Key},
};
use ui_cluster::cluster::{ClusterPicture, LessonOptions};
use ui_host::{
    PanelProps,
    follow::SharedSelection,
    host::{GuideControls, Host, StableHost, use_host_value},
};

/// The time for which a playback shows each move.
const PLAYBACK_INTERVAL_MS: i32 = 650;

#[derive(Clone, Properties)]
pub(super) struct Props {
    pub(super) app: StableHost,
    pub(super) words: &'static Strings,
    pub(super) levels: Levels,
    pub(super) start: Game,
    pub(super) purpose: Purpose,
}

/// The component is keyed by its level, so only the language can change.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.words == other.words
    }
}

struct Controller {
    state: RefCell<LevelState>,
    purpose: Purpose,
    /// The hosts of the game's pictures and of the goal picture.
    hosts: [Host; 2],
    selection: SharedSelection,
    redraw: UseForceUpdateHandle,
}

/// Everything that the parts of the screen are rendered from.
pub(super) struct LevelScreen<'a> {
    pub(super) app: &'a Host,
    pub(super) words: &'static Strings,
    pub(super) levels: &'a Levels,
    pub(super) state: &'a LevelState,
    /// The game at the moment that is shown.
    pub(super) game: Game,
    pub(super) can_move: bool,
    pub(super) purpose: Purpose,
    pub(super) pane: PanelProps,
    pub(super) goal_pane: PanelProps,
    pub(super) act: Callback<PuzzleAction>,
}

impl Controller {
    fn new(app: &Host, start: &Game, purpose: Purpose, redraw: UseForceUpdateHandle) -> Self {
        let name = &start.lesson().name;
        let replay = linked_text(name, Param::Moves);
        let mut state = LevelState::new(
            start,
            Record::load(&purpose.record_name(start)),
            replay.as_deref(),
        );
        if let Some(code) = linked_text(name, Param::Fix) {
            state.open_shared_fix(code);
        } else if let Some((record, screen)) = Key::PuzzleScreen.text().rsplit_once(' ')
            && record == purpose.record_name(start)
            && replay.is_none()
        {
            state.reopen_fix_screen(screen);
        }
        let hosts = [
            state.game().session(),
            start.goal().unwrap_or(start.session()),
        ]
        .map(|session| app.for_display(session.clone()));
        Self {
            state: RefCell::new(state),
            hosts,
            purpose,
            selection: SharedSelection::default(),
            redraw,
        }
    }

    fn dispatch(&self, action: &PuzzleAction) {
        let mut state = self.state.borrow_mut();
        let before = state.shown_game();
        state.update(action.clone());
        let (game, host) = (state.shown_game(), &self.hosts[0]);
        let record = self.purpose.record_name(&game);
        state.record.save(&record);
        Key::PuzzleScreen.set(&format!("{record} {}", state.fix_screen_name()));
        let is_look = matches!(
            state.notice,
            Some(Notice::Rejected(MoveError::ChangesNothing))
        );
        let prompt = match action {
            PuzzleAction::Play(text) if super::state::opens_transaction(text) => {
                Some("txn <<EOF\n\n\n\nEOF".to_owned())
            }
            // A rejected transaction stays at the prompt, to be corrected.
            PuzzleAction::Play(text)
                if text.contains('\n') && matches!(state.notice, Some(Notice::Rejected(_))) =>
            {
                Some(text.clone())
            }
            PuzzleAction::Edit(_) => state.replaced_command(),
            _ => None,
        };
        // The hosts notify components, which may read the state.
        drop(state);
        match (action, game.turns().last()) {
            // A look's output stays until the next move, but its time does not count.
            (PuzzleAction::Play(text), _) if is_look => {
                host.display(Game::look(game.session(), text).as_slice());
            }
            _ if std::ptr::eq(before.session(), game.session()) => {}
            (PuzzleAction::Play(_) | PuzzleAction::Tick, Some(turn)) if !turn.is_skipped() => {
                host.display(&turn.frames);
            }
            _ => host.display(std::slice::from_ref(game.session())),
        }
        self.redraw.force_update();
        if let Some(text) = prompt {
            host.dispatch(UiCommand::FillPrompt(text));
        }
    }
}

#[hook]
fn use_playback(act: &Callback<PuzzleAction>, playback: Option<usize>) {
    let act = Rc::new(act.clone());
    use_effect_with(playback, move |playback| {
        let while_current = Rc::downgrade(&act);
        if playback.is_some() {
            spawn_local(async move {
                browser::sleep_ms(PLAYBACK_INTERVAL_MS).await;
                if let Some(act) = while_current.upgrade() {
                    act.emit(PuzzleAction::Tick);
                }
            });
        }
        move || drop(act)
    });
}

/// Moves the focus to a result, and gives it a place when the focused control has disappeared.
#[hook]
fn use_focus(screen: &LevelScreen<'_>) {
    let can_move = screen.can_move;
    use_effect_with(std::mem::discriminant(&screen.state.view), |_| {
        browser::scroll_page_to_edge(false);
    });
    use_effect_with(
        (
            can_move,
            screen.state.playback.is_some(),
            std::mem::discriminant(&screen.state.view),
        ),
        move |_| {
            if !can_move {
                browser::focus_by_id("puzzle-message");
            }
        },
    );
    use_effect_with(screen.state.edit, |edit| {
        if edit.is_some() {
            browser::scroll_into_view("[data-place=guide] + .place");
        }
    });
    use_effect_with(screen.state.record.hints, |_| {
        browser::scroll_into_view(".puzzle .task-hints li:last-child");
    });
    use_effect(move || {
        if browser::nothing_has_focus() && browser::matches_media("(pointer: fine)") {
            browser::focus_by_id(if can_move && browser::element_exists("#command") {
                "command"
            } else {
                "puzzle-message"
            });
        }
    });
}

/// Prepares the level's record, and then shows the level. Preparing may write to storage, so it is an effect.
#[component]
pub(super) fn Level(props: &Props) -> Html {
    let is_prepared = use_state(|| false);
    let (start, purpose, on_prepared) = (props.start.clone(), props.purpose, is_prepared.setter());
    use_effect_with((), move |()| {
        purpose.open_record(&start);
        on_prepared.set(true);
    });
    match *is_prepared {
        true => html! { <PreparedLevel ..props.clone() /> },
        false => GuideControls::next_slide_only(Callback::noop()).render(&props.app.0),
    }
}

#[component]
fn PreparedLevel(props: &Props) -> Html {
    let redraw = use_force_update();
    let controller = use_memo((), |()| {
        Controller::new(&props.app.0, &props.start, props.purpose, redraw)
    });
    // Only a reload returns to a fix. From anywhere else, the level opens on its board.
    use_effect_with((), |()| || Key::PuzzleScreen.remove());
    // The hosts hold this callback, so it must not keep the controller alive.
    let weak = Rc::downgrade(&controller);
    let act = Callback::from(move |action| {
        if let Some(controller) = weak.upgrade() {
            controller.dispatch(&action);
        }
    });
    controller.hosts[0].send_commands_to(act.reform(PuzzleAction::Play));
    let (state, words) = (controller.state.borrow(), props.words);
    let [pane, goal_pane] = controller.hosts.clone().map(|host| PanelProps {
        host,
        words,
        follow: controller.selection.clone(),
    });
    let game = state.shown_game();
    let (chapter, can_move) = (
        game.puzzle().chapter(),
        state.is_editable() && !game.is_won(),
    );
    let screen = LevelScreen {
        app: &props.app.0,
        words,
        levels: &props.levels,
        state: &state,
        game,
        can_move,
        pane,
        goal_pane,
        purpose: props.purpose,
        act,
    };
    use_playback(&screen.act, state.playback);
    use_focus(&screen);
    use_host_value(&screen.pane.host, |host| host.ui().layout());
    let text = |kind, content| {
        (
            kind,
            (
                Board::Text,
                vec![(
                    Place::Program,
                    html! { <div key={kind} class="puzzle-board">{ content }</div> },
                )],
            ),
        )
    };
    let (kind, (board, mut panels)): (&'static str, BoardPanels) = match (&state.view, chapter) {
        (View::Patches { .. }, _) => text("patches", screen.render_patches()),
        (View::Share { is_fix }, _) => text("share", screen.render_share_card(*is_fix)),
        (View::Editor(output), _) => text("editor", screen.render_editor(output)),
        (_, Chapter::History) => ("history", screen.render_history_board()),
        (_, Chapter::Client) => ("client", screen.render_client_board()),
        (_, Chapter::Cluster) => ("cluster", screen.render_cluster_board()),
    };
    let damage = screen
        .game
        .step()
        .lost
        .first()
        .filter(|_| screen.game.is_won() && board != Board::Text);
    let guide = html! {
        <>
            { screen.render_guide() }
            if let Some(damage) = damage { <p class="puzzle-damage">{ screen.prose(damage) }</p> }
            { screen.render_footer() }
        </>
    };
    panels.insert(0, (Place::Guide, guide));
    html! {
        <div class="puzzle" data-testid="puzzle" data-board={kind} data-has-cluster={matches!(board, Board::Client { has_cluster: true, .. } | Board::Cluster { .. }).then_some("true")}
            data-can-move={can_move.to_string()} data-won={screen.game.is_won().to_string()}>
            <Shown name="puzzle" />
            <GuidedFrame guided={screen.pane.host.guided(Activity::Puzzle(board))} {panels} />
        </div>
    }
}

/// A board, and the panels for its places.
pub(super) type BoardPanels = (Board, Vec<(Place, Html)>);

impl LevelScreen<'_> {
    pub(super) fn prose(&self, text: &Text) -> Html {
        render_prose((self.words.labels.text)(text))
    }

    pub(super) fn on_click(&self, action: PuzzleAction) -> Callback<MouseEvent> {
        self.act.reform(move |_| action.clone())
    }

    pub(super) fn render_cluster(&self) -> Html {
        let mut moves = self.game.offered_moves();
        moves.retain(|offered| self.can_move && self.game.is_possible(offered));
        let staging = LessonOptions {
            moves: Some(moves),
            ..LessonOptions::with_clients(&[], self.words)
        };
        html! { <div class="panel picture puzzle-cluster"><h2>{ (self.words.pictures().title)(Picture::Cluster) }</h2><ClusterPicture pane={self.pane.clone()} {staging} /></div> }
    }

    fn render_cluster_board(&self) -> BoardPanels {
        let logs = html! {
            <div class="panel picture puzzle-raft">
                <h2>{ (self.words.pictures().title)(Picture::Log) }</h2>
                <p class="puzzle-raft__help">{ render_prose(self.words.puzzle().log_help) }</p>
                <Log pane={self.pane.clone()} />
            </div>
        };
        let has_many_members = self.game.session().world().config().members.len() > 3;
        (
            Board::Cluster { has_many_members },
            vec![
                (Place::Members, self.render_cluster()),
                (Place::Logs, logs),
                (Place::Moves, self.render_move_list()),
            ],
        )
    }
}
