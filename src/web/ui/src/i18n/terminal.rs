//! The words of the terminal. Commands and etcd's own output are never translated.

texts! {
    /// Texts of the terminal.
    pub struct Terminal;

    region: &'static str = "Terminal", "终端";

    /// The tabs.
    shells: &'static str = "Shells", "终端列表";

    /// A shell's name on the page, from its number.
    shell: fn(&str) -> String = |number| format!("shell {number}"), |number| format!("终端 {number}");

    /// Events in a tab that doesn't show.
    new_events: fn(usize) -> String =
        |count| format!("{count} new"),
        |count| format!("{count} 条新事件");

    /// Opens another shell.
    new_shell: &'static str = "New shell", "新建终端";

    /// Opens a shell for lines of Go.
    new_go_shell: &'static str =
        "New Go shell: lines of Go with clientv3",
        "新建 Go 终端：逐行运行 Go，可用 clientv3";

    /// Closes a shell.
    close: fn(&str) -> String = |shell| format!("Close {shell}"), |shell| format!("关闭 {shell}");

    /// The endpoint's picker.
    endpoint: &'static str = "Endpoint", "端点（endpoint）";

    /// The way to the prompt from the top of the page.
    to_prompt: &'static str = "To the command line", "跳到命令行";

    /// For those who hear the page: lines of one output that are there and not read aloud.
    more_output: fn(usize) -> String =
        |lines| format!("{lines} more lines"),
        |lines| format!("还有 {lines} 行");

    /// How a file is saved.
    editor_keys: &'static str =
        "Ctrl+S saves and closes.",
        "按 Ctrl+S 保存并关闭。";

    /// In vi, while keys are commands.
    editor_commands: &'static str =
        "i or a tap begins to type; :wq saves and closes, :q! discards.",
        "按 i 或轻触文字开始输入；:wq 保存并关闭，:q! 放弃修改。";

    /// In vi, while keys are text; the first part is vi's own.
    editor_insert: &'static str =
        "-- INSERT -- Esc ends typing, then :wq saves.",
        "-- INSERT -- 按 Esc 结束输入，再用 :wq 保存。";

    editor_unknown: fn(&str) -> String =
        |keys| format!("{keys} is no command of this vi: i begins to type."),
        |keys| format!("这里的 vi 没有命令 {keys}：按 i 开始输入。");

    /// Where vi's own lines are typed.
    editor_line: &'static str = "vi command line", "vi 命令行";

    editor_save: &'static str = "Save", "保存";
    editor_close: &'static str = "Discard", "放弃修改";

    /// Help that a program printed behind an error.
    usage: fn(usize) -> String =
        |lines| format!("Its help, {lines} lines"),
        |lines| format!("它的帮助，共 {lines} 行");

    /// The transcript of a shell.
    output: fn(&str) -> String = |shell| format!("{shell} output"), |shell| format!("{shell} 输出");

    /// The prompt.
    command: &'static str = "Command", "命令";

    /// The sentence of the first visit: how many members, and their leader.
    welcome: fn(usize, &str) -> String =
        |count, leader| match count {
            1 => format!("{leader} is a cluster of its own. Write a key and see what it does."),
            _ => format!(
                "The {count} members have elected {leader} and agree. \
                 Write a key and follow it through all of them."
            ),
        },
        |count, leader| match count {
            1 => format!("集群只有 {leader} 一个成员。写入一个 key，看看会发生什么。"),
            _ => format!(
                "{count} 个成员已选出 Leader：{leader}。写入一个 key，看它怎样复制到每个成员。"
            ),
        };

    /// The sentence of the first visit while there is no leader.
    welcome_node: &'static str =
        "This is the node of a Kubernetes control plane, as kubeadm makes it. etcd runs in a \
         static Pod.",
        "这是 kubeadm 部署的 Kubernetes 控制平面节点，etcd 运行在静态 Pod 里。";
    welcome_alone: fn(usize) -> String =
        |count| match count {
            1 => "The cluster's only member is starting. Write a key and see what it does."
                .to_owned(),
            _ => format!("The {count} members are electing a leader. Write a key and follow it."),
        },
        |count| match count {
            1 => "集群唯一的成员正在启动。写入一个 key，看看会发生什么。".to_owned(),
            _ => format!("{count} 个成员正在选举 Leader。写入一个 key，看它怎样复制到每个成员。"),
        };

    /// For those who hear the page, with its first prompt: the line that Enter runs.
    first_words: fn(&str) -> String =
        |line| format!(
            "A whole etcd cluster runs in this page. Enter runs {line}. F6 moves between the parts \
             of the page; its Menu has the keyboard shortcuts."
        ),
        |line| format!(
            "这个网页里运行着一个完整的 etcd 集群。按 Enter 运行 {line}。\
             按 F6 在页面各部分之间移动；键盘快捷键见菜单。"
        );

    /// The button of the first visit.
    run: &'static str = "Run", "运行";

    /// Its accessible name.
    run_line: fn(&str) -> String = |line| format!("Run {line}"), |line| format!("运行 {line}");

    /// What else one can do.
    own: &'static str =
        "Or type a command of your own; help explains all. ↑ recalls.",
        "也可以输入自己的命令；help 有全部说明，按 ↑ 取回历史。";

    /// In a Go shell: the way to the program beside.
    whole_program: &'static str = "Open a whole program", "打开完整的程序";

    interrupt: &'static str = "Ctrl-C: interrupt", "Ctrl-C：中断";

    /// What Ctrl-C does to a waiting command.
    stops_waiting: &'static str = "stops waiting", "停止等待";

    /// What Ctrl-C does to a holding command.
    stops_holding: &'static str = "ends it", "结束它";

    /// Opens a shell beside one that is held.
    type_beside: &'static str = "Type beside it", "在旁边输入";

    end_input: &'static str = "Ctrl-D ends the input.", "Ctrl-D 结束输入。";

    /// What `help` about this topic prints here; `None` if the session's own text will do.
    help: fn(&str) -> Option<&'static str> = |_| None, zh_help;

    /// The button that writes a line at the prompt.
    take_line: fn(&str) -> String =
        |line| format!("Write at the prompt: {line}"),
        |line| format!("写到提示符：{line}");

    /// A read found nothing, so nothing was printed.
    nothing_found: &'static str =
        "Nothing found: etcdctl prints nothing for a key that isn't there.",
        "没有找到：key 不存在时，etcdctl 什么也不输出。";

    /// Beside "requested lease not found".
    lease_ended: &'static str =
        "There is no such lease, or it has ended: lease grant 60 makes one, and $LEASE names it.",
        "没有这个租约，或者它已经结束：lease grant 60 会申请一个，$LEASE 就指向它。";

    /// Offers no next line any more.
    next_off: &'static str = "No more suggestions", "不再提示";

    /// Reads its standard input.
    reading: &'static str = "It reads its input line by line.", "正在逐行读取输入。";

    /// Lines typed ahead.
    queued: fn(usize) -> String =
        |lines| {
            if lines == 1 {
                "1 line waits for its turn; Ctrl-C drops it, ↑ brings it back.".to_owned()
            } else {
                format!("{lines} lines wait for their turn; Ctrl-C drops them, ↑ brings them back.")
            }
        },
        |lines| format!("还有 {lines} 行在排队；Ctrl-C 会丢弃，按 ↑ 可取回。");

    /// Jumps to the next election.
    jump_leader: &'static str = "Jump to the election", "跳到选举";

    jump_expiry: &'static str = "Jump to the next lease expiry", "跳到下一次租约到期";

    /// Jumps to the command's end.
    jump_answer: &'static str = "Jump to the answer", "跳到返回结果";

    /// Below what is looked at.
    new_output: &'static str = "New output", "新输出";

    /// Scrolls to the end of a long output that is shown from its top.
    rest_of_output: &'static str = "More output", "更多输出";

    earlier: &'static str = "Show earlier lines", "显示更早的内容";

    /// Shows the rest of a long line: how many characters.
    rest: fn(usize) -> String =
        |characters| format!("Show {characters} more characters"),
        |characters| format!("再显示 {characters} 个字符");

    /// A revision's mark.
    made_revision: fn(&str) -> String =
        |revision| format!("made revision {revision}"),
        |revision| format!("产生 revision {revision}");

    /// A watch event's mark.
    tells_revision: fn(&str) -> String =
        |revision| format!("event of revision {revision}"),
        |revision| format!("revision {revision} 的事件");

    /// An entry's mark.
    made_entry: fn(&str) -> String =
        |entry| format!("made entry {entry}"),
        |entry| format!("产生日志条目 {entry}");

    /// The mark of an answer that another release gives otherwise.
    other_release: fn(&str) -> String =
        |version| format!("etcd {version} answers otherwise"),
        |version| format!("etcd {version} 的输出不同");

    /// Above what that one prints, if it prints anything.
    other_prints: fn(&str, bool) -> String =
        |version, nothing| if nothing {
            format!("etcd {version} prints nothing.")
        } else {
            format!("etcd {version} prints:")
        },
        |version, nothing| if nothing {
            format!("etcd {version} 没有输出。")
        } else {
            format!("etcd {version} 的输出：")
        };

    /// The list of completions.
    completions: &'static str = "Completions", "补全";

    /// What Tab does in it.
    accept: &'static str = "accept", "采用";

    /// What the arrow keys do in it.
    choose: &'static str = "choose", "选择";

    /// What Esc does in it.
    dismiss: &'static str = "close", "关闭";

    /// Shown when Tab has nothing to complete, because Tab does not leave a non-empty prompt.
    no_completions: &'static str =
        "No completions. Shift+Tab or F6 leaves the prompt.",
        "没有可补全的内容。按 Shift+Tab 或 F6 离开命令行。";

    /// What a program beside etcdctl's commands is.
    program: fn(&str) -> &'static str =
        |name| match name {
            "etcdctl" => "etcd's command line client",
            "sim" => "faults, status and clock of the simulated cluster",
            "goreman" => "the tutorial's process manager",
            "help" => "what there is",
            "clear" => "empties the screen",
            "etcdutl" => "etcd's tool for files",
            "curl" => "asks the JSON gateway",
            "go" => "runs a program: go run FILE.go",
            "unset" => "forgets a variable",
            "export" => "sets a variable: export NAME=VALUE",
            _ => programs::sentence(name, false),
        },
        |name| match name {
            "etcdctl" => "etcd 的命令行客户端",
            "sim" => "模拟集群的故障、状态和时钟",
            "goreman" => "教程里的进程管理器",
            "help" => "这里有什么",
            "clear" => "清屏",
            "etcdutl" => "etcd 的文件工具",
            "curl" => "请求 JSON 网关",
            "go" => "运行程序：go run FILE.go",
            "unset" => "删除变量",
            "export" => "设置变量：export NAME=VALUE",
            _ => programs::sentence(name, true),
        };

    /// A lease: seconds left, if anyone counts them, and keys.
    lease_note: fn(Option<u64>, usize) -> String =
        |left, keys| {
            let keys = format!("{keys} {}", if keys == 1 { "key" } else { "keys" });
            left.map_or_else(|| keys.clone(), |left| format!("{left} s left, {keys}"))
        },
        |left, keys| {
            let left = left.map(|left| format!("剩余 {left} 秒，"));
            format!("{}{keys} 个 key", left.unwrap_or_default())
        };

    /// Puts a lease's id at the prompt.
    insert_lease: fn(&str) -> String = |id| format!("Insert lease {id}"), |id| format!("插入 $LEASE {id}");

    /// Runs pasted lines.
    run_lines: fn(usize) -> String =
        |lines| match lines {
            1 => "Run 1 line".to_owned(),
            _ => format!("Run {lines} lines"),
        },
        |lines| format!("运行 {lines} 行");

    /// Pasted lines that aren't shown.
    more_lines: fn(usize) -> String =
        |lines| format!("and {lines} more"),
        |lines| format!("还有 {lines} 行");

    /// Puts pasted lines to the prompt.
    edit: &'static str = "Edit", "编辑";

    /// Forgets pasted lines.
    cancel: &'static str = "Cancel", "取消";

    /// Shows two shells, or one again.
    split: &'static str = "Split", "分屏";

    enlarge: &'static str = "Enlarge the terminal", "放大终端";

    /// Takes a half of the terminal away; the shell stays.
    hide: fn(&str) -> String = |shell| format!("Hide {shell}"), |shell| format!("收起 {shell}");

    /// The search.
    find: &'static str = "Find in the output", "在输出中查找";

    /// The match before.
    find_older: &'static str = "Previous match", "上一处";

    /// The match after.
    find_newer: &'static str = "Next match", "下一处";

    /// Ends the search.
    find_close: &'static str = "Close the search", "关闭查找";

    copy_output: &'static str = "Copy output of this shell", "复制此终端的输出";

    /// Copies the visit as lines to type.
    copy_script: &'static str = "Copy as script", "复制为脚本";

    /// It is on the clipboard.
    copied: &'static str = "Copied", "已复制";

    not_copied: &'static str = "The browser refused", "浏览器拒绝了复制";

    /// In the past: the moment.
    you_are_here: fn(&str) -> String =
        |at| format!("You are here, t = {at}. Nothing below has happened yet."),
        |at| format!("你在这里，t = {at}。以下尚未发生。");

    /// The same in a lesson, which asks what happens next.
    here: fn(&str) -> String =
        |at| format!("You are here, t = {at}."),
        |at| format!("你在这里，t = {at}。");

    /// The lines that have not happened yet.
    future: &'static str = "What happens later", "之后发生的事";

    /// What Enter does in the past.
    fork_and_run: &'static str = "Fork here and run", "从这里新建分支并运行";
}

fn zh_help(topic: &str) -> Option<&'static str> {
    match topic {
        "" => Some(include_str!("help-zh.txt")),
        "sim" => Some(include_str!("help-sim-zh.txt")),
        "goreman" => Some(include_str!("help-goreman-zh.txt")),
        _ => None,
    }
}
