//! The board of "Break the client": the code with each process's place, the processes, and the pictures.

use yew::prelude::*;

use super::{
    fixes::changed_lines,
    level::{BoardPanels, LevelScreen},
};
use crate::i18n::FeatureStrings as _;
use lesson::puzzle::client_name;
use session::play::puzzle::ClientView;
use ui_base::{
    command::frame::{Board, Place},
    drawing::{formatting::escape_bytes, prose::render_prose},
};
use ui_store::store::{Store, callouts::LessonPresentation};
use ui_terminal::program::snippet::render_lines;

const MAX_VALUES_SHOWN: usize = 4;

fn render_badge(client: usize) -> Html {
    html! { <i class="puzzle-badge" data-client={client_name(client)}>{ client_name(client) }</i> }
}

impl LevelScreen<'_> {
    pub(super) fn render_client_board(&self) -> BoardPanels {
        let (clients, puzzle) = (self.game.clients(), self.game.puzzle());
        let has_cluster = self
            .game
            .offered_moves()
            .iter()
            .any(|offered| offered.client().is_none());
        let has_several_keys = self
            .game
            .rewound(0)
            .session()
            .world()
            .nodes()
            .any(|node| node.state().store.keys(b"").count() > 1);
        let changes = changed_lines(&puzzle.code.text, self.game.code());
        let line = |(index, code): (usize, Html)| {
            let here =
                (0..clients.len()).filter(|client| clients[*client].line == Some(index as u32 + 1));
            html! { <div data-change={changes.contains(&("+", index)).then_some("+")}><span>{ for here.map(render_badge) }</span><code>{ code }</code></div> }
        };
        let program = html! {
            <div class="panel puzzle-program">
                <div class="puzzle-source" role="group" aria-label={self.words.puzzle().code} tabindex="0">
                    <div class="puzzle-code">{ for render_lines(&self.game.shown_code()).into_iter().enumerate().map(line) }</div>
                    { self.render_helpers() }
                </div>
                <div class="puzzle-clients">{ for clients.iter().enumerate().map(|(index, client)| self.render_client(index, client)) }</div>
            </div>
        };
        let store = html! { <div class="panel picture puzzle-store"><Store pane={self.pane.clone()} presentation={LessonPresentation::default()} /></div> };
        let panels = vec![
            (Place::Program, program),
            (Place::Store, store),
            (
                Place::Members,
                html! { if has_cluster { { self.render_cluster() } } },
            ),
            (Place::Moves, self.render_move_list()),
        ];
        (
            Board::Client {
                has_cluster,
                has_several_keys,
            },
            panels,
        )
    }

    pub(super) fn render_current_values(&self) -> Option<Html> {
        let session = (!self.game.puzzle().clients.is_empty()).then(|| self.game.session())?;
        let store = &session
            .world()
            .node(session.best_informed_member())?
            .state()
            .store;
        let pairs = store
            .keys(b"")
            .filter_map(|key| store.get(key))
            .take(MAX_VALUES_SHOWN);
        Some(
            html! { <p class="puzzle-values">{ for pairs.map(|pair| html! { <code>{ escape_bytes(&pair.key) }{ " = " }{ escape_bytes(&pair.value) }</code> }) }</p> },
        )
    }

    pub(super) fn render_helpers(&self) -> Html {
        let (strings, lines) = (
            self.words.puzzle(),
            render_lines(self.game.puzzle().hidden_code.text.trim_end()),
        );
        html! {
            <details class="puzzle-helpers">
                <summary>{ strings.helpers }</summary>
                <p>{ render_prose(strings.common_helpers) }</p>
                <div class="puzzle-code">{ for lines.into_iter().map(|line| html! { <div><code>{ line }</code></div> }) }</div>
            </details>
        }
    }

    fn render_client(&self, index: usize, client: &ClientView) -> Html {
        let (process, moves) = (
            &self.game.puzzle().clients[index],
            self.game.offered_moves(),
        );
        html! {
            <div>
                <p>
                    { render_badge(index) }<b>{ &process.function }</b>
                    <small>{ format!("infra{} · {}", process.member + 1, self.words.puzzle().client_states[client.state as usize]) }</small>
                </p>
                <div class="puzzle-actions">
                    { for moves.iter().filter(|offered| offered.client() == Some(index)).map(|offered| self.render_move_button(offered)) }
                    <code>{ client.reports.join(", ") }</code>
                </div>
            </div>
        }
    }
}
