//! A lesson's notes on the Raft paper: the part that it covers, the rule that it demonstrates, and
//! where etcd implements that rule.

use super::Text;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figure {
    /// The figure or section of the Raft paper that the lesson covers.
    pub place: Text,
    /// The Raft rule that the lesson demonstrates.
    pub rule: Text,
    /// The name of the setting that disables the rule. `None` if the lesson gives alternative
    /// commands instead.
    pub switch: Option<String>,
    /// The etcd source files and functions that implement the rule.
    pub sources: Vec<String>,
    /// Paragraphs on how etcd differs from the paper.
    pub differs: Vec<Text>,
}

impl Figure {
    /// Returns the text field that a `paper`, `rule` or `differs` line sets. For `differs`, this is
    /// a new paragraph if `append` is set, or else the last paragraph.
    pub(super) fn text_field_for_keyword(
        &mut self,
        keyword: &str,
        append: bool,
    ) -> Option<&mut Text> {
        match keyword {
            "paper" => Some(&mut self.place),
            "rule" => Some(&mut self.rule),
            _ => {
                if append {
                    self.differs.push(Text::default());
                }
                self.differs.last_mut()
            }
        }
    }
}
