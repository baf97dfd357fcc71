//! UI strings for challenges. A challenge's description and unmet goals come from `session::task`.

use session::task::TaskKind;

ui_base::texts! {
    pub struct Tasks;

    /// The link from the end of a lesson to the challenge on its topic.
    heading: &'static str = "Try it as a timed challenge", "试试限时挑战";

    /// Formats the time limit, given in minutes.
    minutes: fn(u64) -> String =
        |minutes| format!("{minutes} min"),
        |minutes| format!("{minutes} 分钟");

    limit: fn(u64) -> String =
        |minutes| format!("Limit: {minutes} min"),
        |minutes| format!("限时 {minutes} 分钟");

    /// Says where to look, without naming the repair.
    hint: fn(TaskKind) -> &'static str =
        |kind| match kind {
            TaskKind::Backup => "Read etcd's manifest in `/etc/kubernetes/manifests`. It names the certificate files, and the directory that holds the data.",
            TaskKind::Replace => "A dead member still counts toward the cluster's size until it is removed, so the order of your steps matters.",
            TaskKind::Full => "The current values are much smaller than the database. What else does etcd keep?",
            TaskKind::Alone => "Check whether any failed member still has its data, before you do anything that cannot be undone.",
            TaskKind::Damaged => "Find out why each member is down. First start any whose data shows no sign of damage.",
            TaskKind::Slow => "One slow disk does not always slow the cluster down. What is the role of the member that has it?",
        },
        |kind| match kind {
            TaskKind::Backup => "先看看 `/etc/kubernetes/manifests` 下 etcd 的清单文件，里面有证书文件和数据目录的路径。",
            TaskKind::Replace => "成员即使已经宕机，在被移除之前也仍然计入成员总数，所以操作顺序很重要。",
            TaskKind::Full => "当前所有值加起来，也远小于数据库的大小。etcd 还保存了什么？",
            TaskKind::Alone => "在执行不可逆的操作之前，先确认是否还有故障成员的数据是完好的。",
            TaskKind::Damaged => "先弄清每个成员为什么停止，优先启动没有数据损坏迹象的成员。",
            TaskKind::Slow => "一块慢盘不一定会拖慢整个集群。慢盘所在的成员是什么角色？",
        };

    /// Takes the title of the lesson on the challenge's topic.
    related_lesson: fn(&str) -> String =
        |title| format!("Lesson: {title}"),
        |title| format!("相关课程：{title}");

    /// The note on grading that is shown below the challenge's description.
    rules: &'static str =
        "Any working solution counts. The app checks the cluster, not the commands you type.",
        "只检查集群，不检查你输入的命令，任何可行的解法都算通过。";

    /// The accessible name of the clock.
    time: &'static str = "Time taken", "用时";

    submit: &'static str = "Submit", "提交";

    /// The heading of the result.
    solved: fn(bool) -> &'static str =
        |solved| if solved { "Solved" } else { "Not solved yet" },
        |solved| if solved { "已解决" } else { "尚未解决" };

    /// Reports the time taken. Takes that time, the limit in minutes and whether the limit was met.
    took: fn(&str, u64, bool) -> String =
        |taken, minutes, in_time| match in_time {
            true => format!("Time taken: {taken} (limit: {minutes} minutes)."),
            false => format!("Time taken: {taken}, over the {minutes}-minute limit."),
        },
        |taken, minutes, in_time| match in_time {
            true => format!("用时 {taken}，限时 {minutes} 分钟。"),
            false => format!("用时 {taken}，超过了 {minutes} 分钟的时限。"),
        };

    /// Heads the list of unmet goals.
    remaining_problems: &'static str = "Remaining problems", "尚未解决的问题";

    /// The heading above the list of avoidable damage that the user caused during the challenge.
    damage: &'static str = "Damage caused", "操作造成的损失";

    no_damage: &'static str = "You caused no lasting damage.", "操作没有留下额外损失。";

    /// The label of the button that restarts the same challenge on a new branch of the simulation's
    /// timeline.
    try_again: &'static str = "Try again", "再试一次";

    /// The button that opens a challenge of the same kind with a new seed.
    new_variant: &'static str = "Try a new variant", "换一道同类题";

    share_task: &'static str = "Copy a link to the challenge", "复制挑战链接";

    share_result: &'static str = "Copy a link to your result", "复制结果链接";

    not_copied: &'static str =
        "Couldn't copy to the clipboard. Use the Share button above instead.",
        "无法复制到剪贴板，请改用上方的“分享”。";

    /// The button that reveals the example solution.
    give_up: &'static str = "Give up and show a solution", "放弃并查看解法";

    /// Shown if the user solved the challenge after giving up.
    solution_viewed: &'static str =
        "You viewed the solution before solving this challenge.",
        "你在解决之前查看过参考解法。";

    /// Heads the commands that solve the challenge.
    solution: &'static str = "Example solution", "参考解法";
    exam_shortcut: &'static str =
        "This is the exam's short route, for one control plane node. For production, follow the lesson's last step.",
        "这是考试用的简便做法，只适用于单个控制平面节点。生产环境请按课程的最后一步操作。";

    leave: &'static str = "Leave the challenge", "退出挑战";
}
