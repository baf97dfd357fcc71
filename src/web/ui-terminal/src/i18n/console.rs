//! Strings for the console. Commands and etcd's own output are never translated.

ui_base::texts! {
    pub struct Console;

    region: &'static str = "Console", "控制台";
    transcript: &'static str = "Commands, output and events", "命令、输出和事件";
    copy: &'static str = "Copy commands and output", "复制命令和输出";
    welcome: &'static str =
        "Commands, their output and what the cluster does appear here, in order.",
        "命令、输出和集群事件会按顺序显示在这里。";
    earlier: &'static str = "Show earlier entries", "显示更早的记录";
    dropped: &'static str =
        "This session is long, so its oldest entries were dropped.",
        "会话太长，最早的记录已被丢弃。";
    gap: fn(u64) -> String = |lines| format!("Show {lines} more lines"), |lines| format!("展开中间的 {lines} 行");
    /// Takes the number of lines that repeat, and how often they were printed.
    repeat: fn(usize, u64) -> String =
        |lines, times| if lines == 1 { format!("×{times}") } else { format!("{lines} lines ×{times}") },
        |lines, times| if lines == 1 { format!("×{times}") } else { format!("以上 {lines} 行重复 {times} 次") };
    show_repeats: &'static str = "Show every line", "逐行显示";
    fold: &'static str = "Show less", "收起";
    killed: fn(&str) -> String = |job| format!("Killed: {job}"), |job| format!("已强制结束{job}");
    stopped: fn(&str) -> String = |job| format!("Stopped: {job}"), |job| format!("已停止{job}");
    /// Takes the descriptions of the false comparisons.
    else_branch: fn(&str) -> String =
        |comparisons| format!("The else branch ran. {comparisons}"),
        |comparisons| format!("条件不成立，执行了 else 分支。{comparisons}");

    /// The accessible name of a command's margin, which takes the margin's text. It is read with each new command.
    actions: fn(&str) -> String = |margin| format!("{margin}, actions"), |margin| format!("{margin}，操作");
    replay: &'static str = "Replay from here", "从这里重放";
    undo: &'static str = "Undo this and later", "撤销此条及之后";
    undo_paste: &'static str = "Undo the whole paste and later", "撤销整段粘贴及之后";
    caption: &'static str = "Caption", "解说";
    add_caption: &'static str = "Add a caption", "添加解说";
    change_caption: &'static str = "Change this caption", "修改这条解说";
    caption_help: &'static str = "What happens next? End with “?” to ask.", "接下来会发生什么？以问号结尾即为提问。";
    save_caption: &'static str = "Save", "保存";
    remove_caption: &'static str = "Remove", "删除";
    retry: &'static str = "Retry", "重试";

    placeholder: &'static str = "Type any etcdctl command", "输入任意 etcdctl 命令";
    you: &'static str = "you", "你";
    type_as: &'static str = "Type as this client", "以这个客户端的身份输入";
    jobs: &'static str = "Clients and running commands", "客户端和运行中的命令";
    stop: &'static str = "Stop", "停止";
    stop_job: fn(&str) -> String = |job| format!("Stop {job}"), |job| format!("停止 {job}");
    filter: &'static str = "Show only this client", "只看这个客户端";
    filtered: fn(&str) -> String = |job| format!("Only {job}"), |job| format!("只显示：{job}");
    show_all: &'static str = "Show all", "显示全部";
    /// Takes the command that reads what the user types.
    reading: fn(&str) -> String = |command| format!("Input for {command}"), |command| format!("正在为 {command} 输入");
    put_reads: &'static str = "put is waiting for a value. Type it, then end the input.", "put 在等待一个值。请输入，然后结束输入。";
    txn_reads: &'static str =
        "txn is waiting for if, then and else. End each with an empty line.",
        "txn 在等待 if、then、else，每部分以空行结束。";
    use_form: &'static str = "Use the form", "改用表单";
    end_input: &'static str = "End input", "结束输入";

    past_question: &'static str =
        "You are looking at the past. Continue from here? What came later is kept as another timeline.",
        "你正在查看过去。要从这里继续吗？之后发生的事会保留为另一条时间线。";
    continue_here: &'static str = "Continue from here", "从这里继续";
    run_now: &'static str = "Run it now instead", "回到现在再运行";
    cancel: &'static str = "Cancel", "取消";
}
