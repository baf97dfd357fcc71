//! Strings for the Program tab: the Go editor and debugger.

ui_base::texts! {
    /// Program tab strings.
    pub struct Program;

    /// Tab title.
    title: &'static str = "Program", "程序";

    loading: &'static str =
        "Loading the Go compiler (about 500 kB)…",
        "正在加载 Go 编译器（约 500 kB）…";

    load_failed: &'static str = "Couldn’t load the Go compiler. Your programs are unchanged.", "Go 编译器加载失败，你的程序没有改动。";
    retry: &'static str = "Try again", "重试";

    errors: &'static str = "Compile errors", "编译错误";

    /// A line that explains one of the compiler's messages, which are always in English. It may be empty.
    error_hint: fn(&str) -> &'static str = |_| "", chinese_error_hint;

    programs: &'static str = "Program", "程序";

    /// The groups in the list of programs.
    examples: &'static str = "Examples", "示例";
    from_lessons: &'static str = "From the lessons", "课程里的程序";

    /// Accessible name of the editor.
    text: &'static str = "Source code", "源代码";

    /// The button that creates a new program.
    new: &'static str = "New", "新建";

    edit: &'static str = "Edit", "编辑";

    output: &'static str = "Output", "输出";

    run_again: &'static str = "Run again", "再次运行";

    /// The button that shows the Go equivalent of a lesson's commands, and the label of that code.
    compare: &'static str = "Compare with Go", "对照 Go 写法";
    comparison: &'static str = "The same in Go, for comparison only", "对应的 Go 写法，仅供对照，不会运行";

    name_invalid: fn(&str) -> String =
        |name| format!("Can't rename it to “{name}”. Start with a letter or digit, and use only letters, digits, _ and -."),
        |name| format!("无法重命名为“{name}”。请以字母或数字开头，并且只使用字母、数字、_ 和 -。");

    name_taken: fn(&str) -> String =
        |name| format!("You already have a program called “{name}”."),
        |name| format!("你已经有一个名为“{name}”的程序。");

    file_name: &'static str = "File name", "文件名";

    /// Label of the field for command-line arguments.
    arguments: &'static str = "arguments", "参数";

    /// Accessible name of the list of a program's running instances.
    instances: &'static str = "Running", "正在运行";

    /// Topic of an example program. Takes its file name.
    topic: fn(&str) -> &'static str =
        |name| example_topic(name).0,
        |name| example_topic(name).1;

    reset: &'static str = "Reset example", "还原示例";

    reset_help: &'static str =
        "Restore the original example. Your version is kept as a separate file.",
        "恢复原始示例，你修改的版本会另存为一个文件";

    /// The button that downloads the program as a Go module.
    export: &'static str = "Export", "导出";

    export_help: &'static str =
        "Download main.go, go.mod and go.sum as a zip file. Use 'go run .' to run the program \
         against etcd on 127.0.0.1:2379.",
        "将 main.go、go.mod 和 go.sum 下载为 zip 文件。执行 go run . 即可连接 127.0.0.1:2379 上的 etcd";

    run: &'static str = "Run", "运行";

    run_help: &'static str =
        "Run the program in the console with go run (Ctrl+Enter)",
        "在控制台里执行 go run（Ctrl+Enter）";

    resume: &'static str = "Continue", "继续";

    resume_help: &'static str = "Resume the simulation and the program", "继续运行模拟和程序";

    /// Prefixes a compiler error or a call's outcome with its line number.
    at_line: fn(u32, &str) -> String =
        |line, why| format!("line {line}: {why}"),
        |line, why| format!("第 {line} 行：{why}");

    stop: &'static str = "Stop", "停止";

    variables: &'static str = "Variables", "变量";

    /// Accessible name of the fault injection buttons.
    faults: &'static str = "Faults", "故障";

    freeze: &'static str = "Freeze", "冻结";

    freeze_help: &'static str =
        "Suspend the program, like a long GC pause. The cluster keeps running.",
        "挂起程序，模拟一次长时间的 GC 停顿；集群照常运行";

    thaw: &'static str = "Thaw", "解冻";

    thaw_help: &'static str =
        "Resume the program. Timers that expired during the freeze fire immediately.",
        "恢复程序运行，冻结期间到期的定时器会立即触发";

    cut: &'static str = "Disconnect", "断网";

    cut_help: &'static str =
        "Block all traffic between the program and the cluster",
        "阻断程序与集群之间的所有流量";

    heal: &'static str = "Reconnect", "恢复网络";

    heal_help: &'static str =
        "Restore the program's connection to the cluster",
        "恢复程序与集群之间的连接";

    step_over: &'static str = "Step over", "逐行";

    step_over_help: &'static str =
        "Run to the next line without entering function calls. Click a line number to set a breakpoint.",
        "运行到下一行，不进入函数。点击行号可以设置断点。";

    step_into: &'static str = "Step into", "进入函数";

    step_into_help: &'static str =
        "Step into: run to the next line, entering function calls",
        "单步进入：运行到下一行，遇到函数调用则进入";

    /// Shown when the running code differs from the editor's. Takes the running file's name.
    running_differs: fn(&str) -> String =
        |name| format!("The running program, {name}, differs from the code shown here."),
        |name| format!("正在运行的 {name} 与此处显示的代码不同。");

    show: &'static str = "Show running code", "查看运行中的代码";

    goroutines: &'static str = "Goroutines", "Goroutine";

    goroutine: fn(u32, u32) -> String =
        |number, line| format!("goroutine {number}, line {line}"),
        |number, line| format!("goroutine {number}，第 {line} 行");

    calls: &'static str = "Calls to etcd", "etcd 调用";

    no_response_yet: &'static str = "no response yet", "尚无响应";

    failed: &'static str = "failed", "失败";

    /// Badge on a stale read. Takes the revision that was read.
    stale: fn(u64) -> String =
        |from| format!("stale, from rev {from}"),
        |from| format!("过时数据，来自 rev {from}");

    stale_label: &'static str = "Stale", "过时数据";

    /// Explains a stale read. Takes the revision that was read and the latest committed revision.
    why_stale: fn(u64, u64) -> String =
        |from, newest| {
            format!(
                "Revision {newest} was committed before this request was sent. The responding \
                 member had only applied up to revision {from}, so it returned older data."
            )
        },
        |from, newest| {
            format!("请求发出前 revision {newest} 已提交，但响应的成员只应用到 revision {from}，因此返回了过时数据。")
        };

    interface: &'static str = "Interface", "接口";

    op: &'static str = "Op", "Op";

    endpoint: &'static str = "Endpoint", "端点";

    /// Shown when the client retried a request. Takes the number of attempts.
    attempts: fn(u32) -> String =
        |tries| format!("{tries} attempts"),
        |tries| format!("尝试了 {tries} 次");

    message: &'static str = "gRPC", "gRPC";

    entry: &'static str = "Log entry", "日志条目";

    revision: &'static str = "Revision", "Revision";

    response: &'static str = "Response (%+v)", "响应（%+v）";

    call_waits: &'static str = "waiting for etcd", "等待 etcd";
    call_unanswered: &'static str = "never answered", "没有得到响应";
    call_failed_but_wrote: fn(&str, u64) -> String =
        |error, revision| format!("{error}, but created revision {revision}"),
        |error, revision| format!("{error}，但产生了 revision {revision}");
    /// The annotation on a call that granted a lease. Takes the letter that identifies the lease in
    /// the UI, and whether the lease still exists.
    call_granted: fn(&str, bool) -> String =
        |letter, exists| format!("Lease {letter}{}", if exists { "" } else { ": gone" }),
        |letter, exists| format!("租约 {letter}{}", if exists { "" } else { "：已结束" });
    call_wrote: fn(u64) -> String =
        |revision| format!("created revision {revision}"),
        |revision| format!("产生了 revision {revision}");
    call_read: fn(u64) -> String =
        |revision| format!("answered at revision {revision}"),
        |revision| format!("在 revision {revision} 得到响应");
    call_answered: &'static str = "etcd responded", "etcd 已返回";
    call_found: fn(&str) -> String = |value| format!("read {value}"), |value| format!("读到 {value}");
    call_counted: fn(i64) -> String = |count| format!("found {count} keys"), |count| format!("读到 {count} 个 key");
    frozen_here: &'static str = "← frozen here", "← 冻结在这里";
}

/// Returns the topic of an example program in English and Chinese.
fn example_topic(name: &str) -> (&'static str, &'static str) {
    match name {
        "tutorial.go" => (
            "put, lease, get, delete, watch",
            "put、租约、get、delete、watch",
        ),
        "client-tutorial.go" => ("old revisions, and an expiry", "历史版本与租约到期"),
        "stale.go" => ("stale reads", "读到过时数据"),
        "discovery.go" => ("service discovery", "服务发现"),
        "config.go" => ("publish and subscribe", "发布与订阅"),
        "lock.go" => ("a distributed lock", "分布式锁"),
        "fencing.go" => ("an expired lock", "锁到期之后"),
        "election.go" => ("leader election", "Leader 选举"),
        "queue.go" => ("a distributed queue", "分布式队列"),
        "balance.go" => ("load balancing", "负载均衡"),
        _ => ("", ""),
    }
}

fn chinese_error_hint(message: &str) -> &'static str {
    let hints = [
        ("cannot use ", "类型不匹配：这里需要另一种类型的值。"),
        ("mismatched types", "运算符两边的类型不同，需要先转换。"),
        (
            "has no field or method",
            "这个类型没有这个字段或方法，请检查拼写和大小写。",
        ),
        ("undefined: ", "这个名字没有声明，或者对应的包没有导入。"),
        (
            "declared and not used",
            "变量声明了却没有使用。请用上它、删掉它，或者改成 _。",
        ),
        (" and not used", "导入的包没有使用，请删掉这行 import。"),
        ("assignment mismatch", "等号两边值的个数不同。"),
        ("not enough ", "参数或返回值太少。"),
        ("too many arguments", "参数太多。"),
        ("missing return", "函数末尾缺少 return。"),
        ("no new variables", ":= 左边没有新变量，请改用 =。"),
        ("syntax error", "语法错误，请检查这附近的括号、逗号和引号。"),
    ];
    hints
        .into_iter()
        .find(|(part, _)| message.contains(part))
        .map_or("", |(_, hint)| hint)
}
