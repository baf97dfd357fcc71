//! The text of the preview of pasted commands.

use paste::ClusterValueKind;

ui_base::texts! {
    pub struct Paste;

    /// The button that runs the pasted text without any corrections.
    run_unmodified: &'static str = "Run unmodified", "按原样运行";

    /// Labels collapsed output. Takes the number of lines.
    output: fn(usize) -> String =
        |lines| match lines {
            1 => "1 line of output".to_owned(),
            _ => format!("{lines} lines of output"),
        },
        |lines| format!("{lines} 行输出");

    /// Labels collapsed text that is neither a command nor output.
    other_text: fn(usize) -> String =
        |lines| match lines {
            1 => "1 non-command line".to_owned(),
            _ => format!("{lines} non-command lines"),
        },
        |lines| format!("{lines} 行非命令文本");

    /// Formats the label of the checkbox that runs the remaining pasted commands in another shell,
    /// because an earlier one blocks. Takes the number of remaining commands and that shell's name.
    run_rest_in_other_shell: fn(usize, &str) -> String =
        |lines, shell| {
            let lines = if lines == 1 { "last command" } else { "remaining commands" };
            format!("Run the {lines} in {shell}, because an earlier command blocks until Ctrl-C")
        },
        |_, shell| format!("有一条命令会阻塞到按下 Ctrl-C，因此在 {shell} 运行其后的命令");

    command_is_reading: &'static str =
        "The current command is reading input. The pasted commands will run after it exits.",
        "当前命令正在读取输入。粘贴的命令会在它结束后运行。";

    /// Returns the text shown between a pasted value that belongs to another cluster, such as a
    /// lease ID, and the list of possible replacements.
    foreign_value: fn(ClusterValueKind) -> &'static str =
        |of| match of {
            ClusterValueKind::Lease => "is a lease from the author's cluster. Replace with:",
            ClusterValueKind::Member => "is a member from the author's cluster. Replace with:",
            ClusterValueKind::Revision => "is a revision from the author's cluster. Replace with:",
            ClusterValueKind::Address => "points to the author's cluster. Replace with:",
            ClusterValueKind::Key => "is a key from the author's cluster. Replace with:",
        },
        |of| match of {
            ClusterValueKind::Lease => "是原文集群的租约。替换为：",
            ClusterValueKind::Member => "是原文集群的成员。替换为：",
            ClusterValueKind::Revision => "是原文集群的 revision。替换为：",
            ClusterValueKind::Address => "是原文集群的地址。替换为：",
            ClusterValueKind::Key => "是原文集群的 key。替换为：",
        };

    /// Returns the text shown between a placeholder in a pasted command and the list of possible
    /// replacements.
    placeholder: fn(ClusterValueKind) -> &'static str =
        |of| match of {
            ClusterValueKind::Lease => "is a placeholder for a lease. Replace with:",
            ClusterValueKind::Member => "is a placeholder for a member. Replace with:",
            ClusterValueKind::Revision => "is a placeholder for a revision. Replace with:",
            ClusterValueKind::Address => "is a placeholder for an address. Replace with:",
            ClusterValueKind::Key => "is a placeholder for a key. Replace with:",
        },
        |of| match of {
            ClusterValueKind::Lease => "是租约的占位符。替换为：",
            ClusterValueKind::Member => "是成员的占位符。替换为：",
            ClusterValueKind::Revision => "是 revision 的占位符。替换为：",
            ClusterValueKind::Address => "是地址的占位符。替换为：",
            ClusterValueKind::Key => "是 key 的占位符。替换为：",
        };

    /// The option that keeps the original value.
    keep_original: &'static str = "don't replace", "不替换";

    /// Introduces the lines that could be commands but will not run. Takes their number.
    skipped: fn(usize) -> String =
        |lines| match lines {
            1 => "This line looks like a command, but will not run:".to_owned(),
            _ => format!("These {lines} lines look like commands, but will not run:"),
        },
        |lines| format!("以下 {lines} 行看起来像命令，但不会运行：");

    /// The option for a value that an earlier pasted command will print.
    from_above: &'static str = "the matching result from above", "上面的命令刚创建的 ID";

    /// The option for a lease that has to be granted before the command runs.
    grants: &'static str = "grant a new lease first", "先创建一个新租约";

    /// Warns that a pasted revision comes from another cluster. Takes that revision and this
    /// cluster's current revision.
    revision: fn(u64, u64) -> String =
        |printed, newest| {
            format!(
                "Revision {printed} refers to the author's cluster. Your cluster is at revision \
                 {newest}, so the results may differ."
            )
        },
        |printed, newest| {
            format!(
                "revision {printed} 来自原文的集群。你的集群当前是 revision {newest}，\
                 结果可能不同。"
            )
        };

    /// The button that runs the pasted commands in a new cluster.
    fresh: &'static str = "Run in a fresh cluster", "在新集群中运行";
}
