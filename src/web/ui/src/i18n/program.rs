//! The words of the Go program beside the terminal.

texts! {
    /// Texts of the program.
    pub struct Program;

    /// The instrument.
    title: &'static str = "Program", "程序";

    comes: &'static str =
        "What compiles and runs Go is on its way, about 300 kB.",
        "正在获取编译和运行 Go 的部分，约 300 kB。";

    programs: &'static str = "Program", "程序";

    text: &'static str = "The program's text", "程序文本";

    /// A new program.
    new: &'static str = "New", "新建";

    file_name: &'static str = "File name", "文件名";

    /// The words behind the file's name.
    arguments: &'static str = "arguments", "参数";

    /// The same program, several times.
    instances: &'static str = "Running", "正在运行";

    /// A pasted text was a program.
    brought: fn(&str) -> String =
        |name| format!("A Go program: it stands in the editor as {name}, and runs with Run."),
        |name| format!("这是一个 Go 程序：已作为 {name} 在编辑器中打开，按“运行”执行。");

    /// What a program to begin with is about.
    about: fn(&str) -> &'static str =
        |name| about(name).0,
        |name| about(name).1;

    /// Above a `main` that a listing lacked.
    added: &'static str = "Added: a program begins at main.", "补上的：程序从 main 开始执行。";

    again: &'static str = "Original", "还原示例";

    again_how: &'static str = "Back to the text as it came; yours is kept beside it",
        "恢复为最初的文本，当前文本另存一份";

    /// The program as files.
    home: &'static str = "Export", "导出";

    home_how: &'static str =
        "main.go, go.mod and go.sum, packed: go run . runs it with an etcd on 127.0.0.1:2379",
        "打包 main.go、go.mod 和 go.sum：执行 go run . 即可连接 127.0.0.1:2379 上的 etcd";

    /// Above the address in a program that goes home; the addresses of other members follow.
    asked: &'static str = "One etcd on its own listens here. In the page this was ",
        "单独启动的 etcd 监听此地址。在网页中，这里是 ";

    run: &'static str = "Run", "运行";

    run_how: &'static str = "go run, in a shell of the terminal (Ctrl+Enter)",
        "在终端里执行 go run（Ctrl+Enter）";

    go_on: &'static str = "Continue", "继续";

    go_on_how: &'static str = "Let time flow: the program goes on", "让时间继续：程序接着运行";

    /// The first thing that Go says against the program.
    wrong: fn(u32, &str) -> String =
        |line, why| format!("line {line}: {why}"),
        |line, why| format!("第 {line} 行：{why}");

    stop: &'static str = "Stop", "停止";

    /// Gives the editor more room.
    larger: &'static str = "Larger", "放大";

    larger_how: &'static str =
        "The editor takes the place of the cluster, which moves above the terminal",
        "编辑器移到中间，集群移到终端上方";

    variables: &'static str = "Variables", "变量";

    /// What can happen to the program.
    faults: &'static str = "Faults", "故障";

    freeze: &'static str = "Freeze", "冻结";

    freeze_how: &'static str = "It stands still, as in a long pause of its GC; the cluster goes on",
        "程序停住不动，就像一次很长的 GC 停顿；集群照常运行";

    thaw: &'static str = "Thaw", "恢复运行";

    thaw_how: &'static str = "It goes on, and its timers ring late", "程序继续运行，计时器都晚了";

    cut: &'static str = "Cut its network", "断网";

    cut_how: &'static str = "Nothing gets from it to the members, or back",
        "程序与所有成员之间都不通";

    heal: &'static str = "Connect it", "恢复网络";

    heal_how: &'static str = "It reaches the members again", "程序又能连到成员";

    steps: &'static str = "Steps", "单步";

    over: &'static str = "Line", "逐行";

    over_how: &'static str = "To the next line; calls run through",
        "到下一行，不进入所调用的函数";

    into: &'static str = "Into", "进入";

    into_how: &'static str = "To the next line, also within a function that is called",
        "到下一行，进入所调用的函数";

    event: &'static str = "Event", "事件";

    event_how: &'static str = "To the next thing that the cluster does",
        "到集群的下一个事件";

    /// Another program than the one that shows runs.
    other: fn(&str) -> String =
        |name| format!("{name} runs, with another text than this."),
        |name| format!("正在运行的是 {name}，文本与这里不同。");

    show: &'static str = "Show it", "显示它";

    routines: &'static str = "Goroutines", "Goroutine";

    routine: fn(u32, u32) -> String =
        |number, line| format!("goroutine {number}, line {line}"),
        |number, line| format!("goroutine {number}，第 {line} 行");

    calls: &'static str = "Calls to the cluster", "对集群的调用";

    no_calls: &'static str = "It has asked the cluster nothing yet.", "它还没有向集群发出请求。";

    waits: &'static str = "no answer yet", "尚无响应";

    failed: &'static str = "failed", "失败";

    /// A read that was old.
    stale: fn(u64) -> String =
        |from| format!("stale, from r{from}"),
        |from| format!("旧数据，来自 r{from}");

    old: &'static str = "Stale", "旧数据";

    /// Why a read was old: where it was answered from, and what there was.
    why_stale: fn(u64, u64) -> String =
        |from, newest| {
            format!(
                "r{newest} was committed before this was asked; the member answered from r{from}, \
                 the last that it had applied"
            )
        },
        |from, newest| {
            format!("发出请求之前 r{newest} 已经提交；该成员只应用到 r{from}，并据此响应")
        };

    interface: &'static str = "Interface", "接口";

    op: &'static str = "Op", "Op";

    endpoint: &'static str = "Endpoint", "端点";

    /// How often the client asked.
    tries: fn(u32) -> String =
        |tries| format!("asked {tries} times"),
        |tries| format!("请求了 {tries} 次");

    message: &'static str = "gRPC", "gRPC";

    entry: &'static str = "Log entry", "日志条目";

    revision: &'static str = "Revision", "Revision";

    answer: &'static str = "Answer, %+v", "响应，%+v";
}

/// What each of the programs is about, in both languages.
fn about(name: &str) -> (&'static str, &'static str) {
    match name {
        "tutorial.go" => (
            "put, lease, get, delete, watch",
            "put、租约、get、delete、watch",
        ),
        "stale.go" => ("stale reads", "读到旧数据"),
        "discovery.go" => ("service discovery", "服务发现"),
        "config.go" => ("publish and subscribe", "发布与订阅"),
        "lock.go" => ("a distributed lock", "分布式锁"),
        "fencing.go" => ("a lock that ran out", "锁过期之后"),
        "election.go" => ("leader election", "Leader 选举"),
        "queue.go" => ("a distributed queue", "分布式队列"),
        "balance.go" => ("load balancing", "负载均衡"),
        _ => ("", ""),
    }
}
