//! The words around what members decided.

texts! {
    /// Texts about decisions.
    pub struct Why;

    /// When an entry was first applied.
    applied: fn(&str) -> String =
        |at| format!("Committed, and first applied at {at}."),
        |at| format!("已提交，最早于 {at} 应用。");

    /// The list of a member's, or all members', last decisions.
    decisions: &'static str = "Decisions", "决策";

    /// There is none yet.
    none: &'static str = "Nothing was decided lately.", "最近没有决策。";

    /// Opens all of them.
    all: &'static str = "All decisions", "查看全部决策";

    /// Shows all members' decisions.
    everyone: &'static str = "all members", "所有成员";

    /// Whose decisions are listed.
    whose: &'static str = "Whose decisions", "谁的决策";

    /// Looks at the moment of a decision.
    look: fn(&str) -> String = |at| format!("Look at {at}"), |at| format!("查看 {at}");

    /// What a message's sender decided when it sent it.
    when_sent: fn(&str) -> String =
        |member| format!("{member} decided:"),
        |member| format!("{member} 的决策：");

    /// What a message's receiver will decide if nothing comes between.
    when_arrived: fn(&str) -> String =
        |member| format!("When it arrives, {member} decides: "),
        |member| format!("到达时 {member} 将决定：");

    /// A receiver that takes a message without a decision.
    takes_it: &'static str = "it takes it, with nothing to decide.", "直接接收，无需决策。";
}
