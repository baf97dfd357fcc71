//! The words beside pasted lines: what was changed in them, left out, or belongs to another world.

use paste::Thing;

texts! {
    /// Texts of the look at pasted lines.
    pub struct Paste;

    /// Runs pasted lines without any change.
    as_copied: &'static str = "Run as copied", "按原样运行";

    /// Folded output.
    output: fn(usize) -> String =
        |lines| match lines {
            1 => "1 line of output".to_owned(),
            _ => format!("{lines} lines of output"),
        },
        |lines| format!("{lines} 行输出");

    /// Folded text.
    aside: fn(usize) -> String =
        |lines| match lines {
            1 => "1 line that runs nothing".to_owned(),
            _ => format!("{lines} lines that run nothing"),
        },
        |lines| format!("{lines} 行不是命令");

    /// A command that never ends, the lines behind it, and the shell that they go to.
    holds: fn(usize, &str) -> String =
        |lines, shell| {
            let lines = if lines == 1 { "the last line runs" } else { "the rest runs" };
            format!("A command here holds its shell until Ctrl-C: {lines} in {shell}")
        },
        |_, shell| format!("有一条命令会一直占用终端，直到 Ctrl-C：后面的行在 {shell} 运行");

    /// The lines wait while a program reads.
    reads: &'static str =
        "A program reads its input here: these lines wait until it has ended.",
        "这里有程序正在读取输入：这些行会等它结束后再运行。";

    /// What the author's text names, and what there is here instead.
    foreign: fn(Thing) -> &'static str =
        |of| match of {
            Thing::Lease => "is the author's lease. Here:",
            Thing::Member => "is the author's member. Here:",
            Thing::Revision => "is the author's revision. Here:",
            Thing::Address => "are the author's addresses. Here:",
            Thing::Key => "is the author's key. Here:",
        },
        |of| match of {
            Thing::Lease => "是原文作者的租约。这里用：",
            Thing::Member => "是原文作者的成员。这里用：",
            Thing::Revision => "是原文作者的 revision。这里用：",
            Thing::Address => "是原文作者的地址。这里用：",
            Thing::Key => "是原文作者的 key。这里用：",
        };

    /// A gap that someone is meant to fill.
    gap: fn(Thing) -> &'static str =
        |of| match of {
            Thing::Lease => "stands for a lease:",
            Thing::Member => "stands for a member:",
            Thing::Revision => "stands for a revision:",
            Thing::Address => "stands for an address:",
            Thing::Key => "stands for a key:",
        },
        |of| match of {
            Thing::Lease => "代表一个租约：",
            Thing::Member => "代表一个成员：",
            Thing::Revision => "代表一个 revision：",
            Thing::Address => "代表一个地址：",
            Thing::Key => "代表一个 key：",
        };

    /// Leaves a figure as it is.
    stays: &'static str = "leave it", "不替换";

    /// The lease that a line above grants.
    granted: &'static str = "granted by these lines", "上面的命令申请的租约";

    /// A lease that is granted before these lines.
    grants: &'static str = "a new one, granted first", "先申请一个新的";

    /// A revision of the text, and the newest one here.
    revision: fn(u64, u64) -> String =
        |printed, newest| format!(
            "Revision {printed} counts the writes of the author's cluster. \
             Yours stands at {newest}, so it means something else here."
        ),
        |printed, newest| format!(
            "revision {printed} 是按作者集群的写入次数计的。你的集群已经到 {newest}，含义不同。"
        );

    /// Opens a new cluster for the pasted lines.
    fresh: &'static str = "Run in a fresh cluster", "在新集群中运行";
}
