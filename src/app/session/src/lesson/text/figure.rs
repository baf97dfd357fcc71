//! What a lesson shows of the Raft paper: where it stands there, the rule that it is about, and
//! where etcd keeps that.

use super::Text;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figure {
    /// Its place in the paper.
    pub place: Text,
    /// The rule that it stands for.
    pub rule: Text,
    /// The switch that leaves it out; none where lines without it are written out.
    pub switch: Option<String>,
    /// Files of etcd's source with the function that keeps the rule.
    pub sources: Vec<String>,
    /// Where etcd does otherwise than the paper.
    pub differs: Vec<Text>,
}

impl Figure {
    /// Where a keyword's text belongs: a new place, or the one that was filled last.
    pub(super) fn slot(&mut self, keyword: &str, new: bool) -> Option<&mut Text> {
        match keyword {
            "paper" => Some(&mut self.place),
            "rule" => Some(&mut self.rule),
            _ => {
                if new {
                    self.differs.push(Text::default());
                }
                self.differs.last_mut()
            }
        }
    }
}
