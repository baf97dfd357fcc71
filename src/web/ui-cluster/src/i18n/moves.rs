//! The names of a puzzle's moves.

use lesson::puzzle::{Move, client_name};

ui_base::texts! {
    pub struct Moves;

    wait: &'static str = "Wait 16 s", "等待 16 秒";
    /// The fault and the repair of each `MoveKind` from `Step` to `Elect`.
    verbs: [[&'static str; 2]; 8] =
        [["Step", ""], ["Pause", "Resume"], ["Cut", "Heal"], ["Isolate", "Heal"], ["Power off", "Restart"], ["Freeze", "Thaw"], ["Write to", ""], ["Nominate", ""]],
        [["单步", ""], ["暂停", "继续"], ["切断", "恢复"], ["隔离", "恢复"], ["断电", "重启"], ["冻结", "解冻"], ["写入", ""], ["提名", ""]];
}

impl Moves {
    /// Returns the names of a move's fault and repair.
    fn verbs_of(&self, played: &Move) -> [&'static str; 2] {
        self.verbs
            .get((played.kind() as usize).wrapping_sub(1))
            .copied()
            .unwrap_or([self.wait; 2])
    }

    pub fn describe_move(&self, played: &Move) -> String {
        let members: Vec<_> = played
            .members()
            .iter()
            .map(|member| format!("infra{}", member + 1))
            .collect();
        let verb = self.verbs_of(played)[usize::from(played.is_repair())];
        match played {
            Move::Command(text) => text.clone(),
            Move::Wait => verb.to_owned(),
            _ => format!(
                "{verb} {}{}",
                played.client().map_or("", client_name),
                members.join("–")
            ),
        }
    }
}
