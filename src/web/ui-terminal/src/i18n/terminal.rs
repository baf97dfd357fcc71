//! Strings for the terminal panel. Commands and etcd's own output are never translated.

ui_base::texts! {
    /// Terminal strings.
    pub struct Terminal;

    /// The button that opens another shell.
    new_shell: &'static str = "New shell", "新建终端";

    /// The button that opens a shell that runs Go one line at a time.
    new_go_shell: &'static str =
        "New Go shell: run clientv3 calls one line at a time",
        "新建 Go 终端：逐行运行 clientv3 调用";

    /// The button that closes the named shell.
    close: fn(&str) -> String = |shell| format!("Close {shell}"), |shell| format!("关闭 {shell}");

    /// Label of the endpoint picker.
    endpoint: &'static str = "Endpoint", "端点（endpoint）";

    endpoint_help: &'static str = "The members that your commands connect to", "你的命令会连接到哪些成员";

    /// The endpoint picker's choice that lists every member.
    all_endpoints: &'static str = "all members", "全部成员";

    /// Skip link at the top of the page.
    to_prompt: &'static str = "Skip to the command line", "跳到命令行";

    /// Tells screen reader users how many output lines are not read aloud.
    more_output: fn(usize) -> String =
        |lines| format!("{lines} more lines"),
        |lines| format!("还有 {lines} 行");

    /// Hint in the file editor.
    editor_keys: &'static str =
        "Ctrl+S saves and closes.",
        "按 Ctrl+S 保存并关闭。";

    /// vi status line in normal mode.
    editor_commands: &'static str =
        "Press i or tap to edit. :wq saves and closes; :q! discards changes.",
        "按 i 或轻触文字开始输入；:wq 保存并关闭，:q! 放弃修改。";

    /// vi status line in insert mode. `-- INSERT --` imitates vi.
    editor_insert: &'static str =
        "-- INSERT -- Press Esc, then type :wq to save.",
        "-- INSERT -- 按 Esc 退出插入模式，再输入 :wq 保存。";

    revision_placeholder: &'static str = "`?` stands for a revision. Replace it with a number, such as `--rev=2`.", "`?` 只是占位符，请换成一个 revision，例如 `--rev=2`。";

    editor_save: &'static str = "Save", "保存";
    editor_close: &'static str = "Discard", "放弃修改";

    /// Summary of the collapsed usage text that follows an error. Takes its line count.
    usage: fn(usize) -> String =
        |lines| format!("Usage help ({lines} lines)"),
        |lines| format!("用法说明（{lines} 行）");

    /// Accessible name of the prompt.
    command: &'static str = "Command", "命令";

    /// Welcome message. Takes the member count and the leader's name.
    welcome: fn(usize, &str) -> String =
        |count, leader| match count {
            1 => format!("{leader} is a single-member cluster. Write a key to see what happens."),
            _ => format!(
                "The {count} members have elected {leader} as their leader. \
                 Write a key and watch it replicate."
            ),
        },
        |count, leader| match count {
            1 => format!("集群只有 {leader} 一个成员。写入一个 key，看看会发生什么。"),
            _ => format!(
                "{count} 个成员已选出 Leader：{leader}。写入一个 key，看它怎样复制到每个成员。"
            ),
        };

    /// Welcome message on a kubeadm node.
    welcome_node: &'static str =
        "This is a Kubernetes control plane node set up by kubeadm. etcd runs in a static Pod.",
        "这是 kubeadm 部署的 Kubernetes 控制平面节点，etcd 运行在静态 Pod 里。";
    /// Welcome message while there is no leader. Takes the member count.
    welcome_no_leader: fn(usize) -> String =
        |count| match count {
            1 => "The cluster's only member is starting. Write a key to see what happens."
                .to_owned(),
            _ => format!(
                "The {count} members are electing a leader. Write a key and watch it replicate."
            ),
        },
        |count| match count {
            1 => "集群唯一的成员正在启动。写入一个 key，看看会发生什么。".to_owned(),
            _ => format!("{count} 个成员正在选举 Leader。写入一个 key，看它怎样复制到每个成员。"),
        };

    /// Welcome message for screen readers. Takes the command that Enter runs.
    welcome_announcement: fn(&str) -> String =
        |line| format!(
            "A simulated etcd cluster is running in your browser. Press Enter to run {line}. \
             Press F6 to move between panels. Keyboard shortcuts are listed in the Menu."
        ),
        |line| format!(
            "浏览器中正在运行一个模拟的 etcd 集群。按 Enter 运行 {line}。\
             按 F6 切换面板；键盘快捷键见菜单。"
        );

    /// Button that runs the suggested first command.
    run: &'static str = "Run", "运行";

    /// The accessible name of the button that runs the suggested first command. Takes the command.
    run_line: fn(&str) -> String = |line| format!("Run {line}"), |line| format!("运行 {line}");

    /// Button in a Go shell that opens the Program tab.
    open_go_editor: &'static str = "Open the Go editor", "打开 Go 编辑器";

    interrupt: &'static str = "Ctrl-C: interrupt", "Ctrl-C：中断";

    end_input: &'static str = "Ctrl-D ends the input.", "Ctrl-D 结束输入。";

    /// Translated `help` output for a topic. `None` keeps the session's English text.
    help: fn(&str) -> Option<&'static str> = |_| None, chinese_help_text;

    /// Accessible name of a button that inserts a command at the prompt.
    insert_command: fn(&str) -> String =
        |line| format!("Insert command: {line}"),
        |line| format!("填入命令：{line}");

    /// Note after a read that printed nothing.
    nothing_found: &'static str =
        "No keys found. etcdctl prints nothing when a key doesn't exist.",
        "未找到 key。key 不存在时，etcdctl 没有任何输出。";

    /// Note after "requested lease not found".
    lease_ended: &'static str =
        "This lease has expired, was revoked or never existed. To create a new lease, run \
         “lease grant 60”. The new ID is saved in $LEASE.",
        "租约不存在、已到期或已吊销。运行 lease grant 60 可创建新租约，其 ID 会保存在 $LEASE 中。";

    /// The button that closes the on-screen keyboard.
    done_typing: &'static str = "Done", "完成";

    /// Shown while a command reads standard input.
    reading: &'static str = "The command is waiting for input.", "命令正在等待输入。";

    /// Formats the notice about commands that are queued behind the running command. Takes the
    /// number of queued commands.
    queued: fn(usize) -> String =
        |lines| {
            if lines == 1 {
                "1 command is queued. Ctrl-C discards it; ↑ recalls it.".to_owned()
            } else {
                format!("{lines} commands are queued. Ctrl-C discards them; ↑ recalls them.")
            }
        },
        |lines| format!("有 {lines} 条命令在排队。按 Ctrl-C 丢弃，按 ↑ 可找回。");

    /// The button that scrolls to output that arrived below the visible area.
    new_output: &'static str = "New output", "新输出";

    /// The button that scrolls to the end of a long output that is shown from its top.
    rest_of_output: &'static str = "More output", "更多输出";

    /// The button that expands a truncated line. Takes the number of hidden characters.
    show_more_characters: fn(usize) -> String =
        |characters| format!("Show {characters} more characters"),
        |characters| format!("再显示 {characters} 个字符");

    /// Tooltip of the revision badge next to a command.
    made_revision: fn(u64) -> String =
        |revision| format!("created revision {revision}"),
        |revision| format!("产生 revision {revision}");

    /// Tooltip of the revision badge next to a watch event.
    event_revision: fn(u64) -> String =
        |revision| format!("event at revision {revision}"),
        |revision| format!("revision {revision} 的事件");

    /// The badge next to a command that created a log entry but no revision, and its tooltip.
    entry: fn(u64) -> String = |index| format!("entry {index}"), |index| format!("条目 {index}");
    made_entry: fn(u64) -> String =
        |index| format!("created log entry {index}"),
        |index| format!("产生日志条目 {index}");

    /// Tooltip of the badge on output that differs in another etcd version.
    other_release: fn(&str) -> String =
        |version| format!("Output differs in etcd {version}"),
        |version| format!("etcd {version} 的输出不同");

    /// The heading above another etcd version's output. Takes the version and whether the output is
    /// empty.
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

    /// The accessible name of the list of completions.
    completions: &'static str = "Completions", "补全";

    /// The notice shown when Tab finds no completions. It names the keys that move focus away,
    /// because Tab does not leave a prompt that contains text.
    no_completions: &'static str =
        "No completions. Press Shift+Tab or F6 to leave the prompt.",
        "没有可补全的内容。按 Shift+Tab 或 F6 离开命令行。";

    /// Description of a program in the completion list. Takes its name.
    program: fn(&str) -> &'static str =
        |name| match name {
            "etcdctl" => "etcd's command line client",
            "sim" => "injects faults, shows status and controls simulated time",
            "goreman" => "starts and stops member processes",
            "help" => "lists the available commands",
            "clear" => "clears the screen",
            "etcdutl" => "etcd's tool for snapshots and data directories",
            "curl" => "sends HTTP requests to etcd's JSON gateway",
            "go" => "runs a Go program: go run FILE.go",
            "unset" => "removes a variable",
            "export" => "sets a variable: export NAME=VALUE",
            _ => programs::short_description(name, false),
        },
        |name| match name {
            "etcdctl" => "etcd 的命令行客户端",
            "sim" => "注入故障、查看状态、控制模拟时间",
            "goreman" => "启动和停止成员进程",
            "help" => "列出可用命令",
            "clear" => "清屏",
            "etcdutl" => "etcd 的快照和数据目录工具",
            "curl" => "向 etcd 的 JSON 网关发送 HTTP 请求",
            "go" => "运行 Go 程序：go run FILE.go",
            "unset" => "删除变量",
            "export" => "设置变量：export NAME=VALUE",
            _ => programs::short_description(name, true),
        };

    /// Description of a lease. Takes the seconds left, if known, and the key count.
    lease_note: fn(Option<u64>, usize) -> String =
        |left, keys| {
            let keys = format!("{keys} {}", if keys == 1 { "key" } else { "keys" });
            left.map_or_else(|| keys.clone(), |left| format!("{left} s left, {keys}"))
        },
        |left, keys| {
            let left = left.map(|left| format!("剩余 {left} 秒，"));
            format!("{}{keys} 个 key", left.unwrap_or_default())
        };

    /// The button that runs pasted lines. Takes their number.
    run_lines: fn(usize) -> String =
        |lines| match lines {
            1 => "Run 1 line".to_owned(),
            _ => format!("Run {lines} lines"),
        },
        |lines| format!("运行 {lines} 行");

    /// Ends a truncated paste preview. Takes the number of hidden lines.
    more_lines: fn(usize) -> String =
        |lines| format!("and {lines} more"),
        |lines| format!("还有 {lines} 行");

    /// The button that moves pasted lines to the prompt for editing.
    edit: &'static str = "Edit", "编辑";

    /// The button that discards pasted lines.
    cancel: &'static str = "Cancel", "取消";

    enlarge: &'static str = "Enlarge the console", "放大控制台";

    /// Label of the search field.
    find: &'static str = "Find in the output", "在输出中查找";

    find_older: &'static str = "Previous match", "上一处";

    find_newer: &'static str = "Next match", "下一处";

    find_close: &'static str = "Close the search", "关闭查找";

    /// Status after a successful copy.
    copied: &'static str = "Copied", "已复制";

    not_copied: &'static str = "Couldn't copy to the clipboard", "无法复制到剪贴板";

    /// Marks the current time in the transcript, in a lesson that asks what happens next.
    here: fn(&str) -> String =
        |at| format!("You are here, t = {at}."),
        |at| format!("当前位置：t = {at}。");

    /// Describes what Enter does after a rewind.
    fork_and_run: &'static str = "Fork here and run", "从这里新建分支并运行";
}

fn chinese_help_text(topic: &str) -> Option<&'static str> {
    match topic {
        "" => Some(include_str!("help-zh.txt")),
        "sim" => Some(include_str!("help-sim-zh.txt")),
        "goreman" => Some(include_str!("help-goreman-zh.txt")),
        _ => None,
    }
}
