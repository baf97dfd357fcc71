//! The arrangements of a puzzle's boards.

use super::{
    Area, Guided, Place,
    arranger::{Arranger, height_of, width_of},
    geometry::Divider,
    guided::Shape,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Board {
    /// The goal, the user's store and the console.
    History {
        has_many_rows: bool,
        takes_commands: bool,
    },
    /// The clients' code and the store.
    Client {
        has_cluster: bool,
        has_several_keys: bool,
    },
    /// The cluster and its logs.
    Cluster { has_many_members: bool },
    /// The patches, the editor or the card to share.
    Text,
}

impl Arranger<Guided> {
    pub(super) fn puzzle(&mut self, board: Board, shape: Shape) {
        let rest = match shape {
            Shape::Laptop => self.guide_on_left(258, [328, 400]),
            Shape::Projector => self.guide_on_left(300, [240, 640]),
            Shape::Sideways | Shape::Upright => return self.narrow_puzzle(board),
        };
        let columns = |share| {
            let [left, _, right] =
                rest.divide_columns(Divider::fixed(share, [width_of(Place::Store); 2]));
            [left, right]
        };
        match board {
            Board::History { .. } => {
                let [left, right] = columns(702);
                self.stack(&left, 495, Place::Goal, Place::Store);
                self.stack(&right, 295, Place::Moves, Place::Transcript);
            }
            Board::Client { has_cluster, .. } => {
                let [left, right] = columns(595);
                let share = if has_cluster { 600 } else { 495 };
                self.stack(&left, share, Place::Store, Place::Moves);
                match has_cluster {
                    true => self.stack(&right, share, Place::Program, Place::Members),
                    false => self.put(Place::Program, right),
                }
            }
            Board::Cluster { .. } if shape == Shape::Projector => {
                let [left, right] = columns(720);
                self.stack(&left, 680, Place::Members, Place::Logs);
                self.put(Place::Moves, right);
            }
            Board::Cluster { .. } => {
                let [left, right] = columns(588);
                self.logs_above_moves(&left);
                self.put(Place::Members, right);
            }
            Board::Text => self.put(Place::Program, rest),
        }
    }

    fn logs_above_moves(&mut self, area: &Area) {
        let room = [Place::Logs, Place::Moves].map(height_of);
        let [logs, _, moves] = area.divide_rows(Divider::fixed(700, room).at_most_before(288));
        self.put(Place::Logs, logs);
        self.put(Place::Moves, moves);
    }

    /// What the user acts on comes first.
    fn narrow_puzzle(&mut self, board: Board) {
        let store_height = |is_high| Some(if is_high { 240 } else { 192 });
        let rows = match board {
            Board::History {
                has_many_rows,
                takes_commands,
            } => vec![
                Some((Place::Goal, store_height(has_many_rows))),
                takes_commands.then_some((Place::Transcript, None)),
                Some((Place::Store, store_height(has_many_rows))),
                Some((Place::Moves, None)),
            ],
            Board::Client {
                has_cluster,
                has_several_keys,
            } => {
                let store = (Place::Store, store_height(has_several_keys));
                vec![
                    Some((Place::Program, None)),
                    has_several_keys.then_some(store),
                    has_cluster.then_some((Place::Members, Some(240))),
                    (!has_several_keys).then_some(store),
                    Some((Place::Moves, None)),
                ]
            }
            Board::Cluster { has_many_members } => {
                let [members, logs] = match has_many_members {
                    true => [320, 280],
                    // The cluster fills the first screen, so that the buttons do not cut the logs below it.
                    false => [(self.size.height - 306).clamp(240, 352), 200],
                };
                vec![
                    Some((Place::Members, Some(members))),
                    Some((Place::Logs, Some(logs))),
                    Some((Place::Moves, None)),
                ]
            }
            Board::Text => vec![Some((Place::Program, None))],
        };
        self.add_row(Place::Guide, None, 0);
        for (place, height) in rows.into_iter().flatten() {
            self.add_row(place, height, 0);
        }
    }
}
