//! Strings for the list of decisions, which are the steps that members take in the Raft protocol,
//! such as granting or refusing a vote.

ui_base::texts! {
    pub struct DecisionStrings;

    /// The title of the list of members' recent Raft decisions, such as granting or refusing a
    /// vote.
    decisions: &'static str = "Decisions", "决策";

    /// The placeholder shown when the list of members' Raft decisions (such as votes) is empty.
    none: &'static str = "No recent decisions.", "最近没有决策。";

    /// Formats the label of the button that jumps to the moment of a member's Raft decision. Takes
    /// that moment's time.
    jump_to: fn(&str) -> String =
        |at| format!("Jump to {at}"),
        |at| format!("跳到 {at}");

    /// Formats the heading above the sender's reason for sending a Raft message. Takes the sender's
    /// name.
    when_sent: fn(&str) -> String =
        |member| format!("{member} decided:"),
        |member| format!("{member} 的决策：");

    /// Formats the heading above the prediction of how a Raft message will be handled on arrival.
    /// Takes the receiver's name.
    when_arrived: fn(&str) -> String =
        |member| format!("What {member} will do when this message arrives: "),
        |member| format!("消息到达时 {member} 的处理：");

    /// The text shown after the `when_arrived` heading if the receiver will simply accept the
    /// message.
    no_decision: &'static str = "accept it. No decision is needed.", "直接接收，无需决策。";
}
