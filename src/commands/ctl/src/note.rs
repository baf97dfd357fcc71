//! Remarks beside what was printed and no part of it: about defects of etcdctl and etcd, and where
//! a shell would be gone.
//! It must not know where they are shown.

use units::sentences;

sentences! {
    /// What a remark is about.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note;

    SingleQuotes
        "etcdctl 3.5.1 cuts what stands between single quotes to as many letters as the line has \
         words, less two; later releases keep it whole. Double quotes are safe.",
        "etcdctl 3.5.1 会把单引号里的内容截成“这一行的词数减二”个字符；之后的版本会完整保留。\
         用双引号没有这个问题。";
    /// The program broke, as Go programs do.
    Panic
        "Here etcdctl breaks; the real one prints where in its own code, and so does not send \
         anything.",
        "etcdctl 在这里崩溃：真正的程序还会打印出错的代码位置，什么请求也没有发出。";
    /// A transaction compared a lease.
    LeaseCompare
        "etcdctl breaks over every comparison of a lease in text; over JSON it works.",
        "在文本形式里比较租约，etcdctl 总会崩溃；用 JSON 则没有问题。";
    HelpInside
        "etcdctl never comes back from help inside a transaction: Ctrl-C ends it.",
        "事务里的 --help 会让 etcdctl 一直等下去：按 Ctrl-C 结束它。";
    DoneThenRefused
        "The request was carried out before etcdctl found that it cannot print its answer so.",
        "etcdctl 发现不能用这种格式输出之前，请求已经执行了。";
    /// `member list --hex -w json`.
    HexMembers
        "With --hex etcdctl 3.5 writes this JSON by hand: the term in hex without quotes, and \
         clientURLS; 3.6 does neither.",
        "加 --hex 时，etcdctl 3.5 手工拼出这段 JSON：任期是不带引号的十六进制，还写成了 clientURLS；\
         3.6 都改正了。";
    /// Text is missing in a log line that is not shown.
    FatalLog
        "Both the flag and its variable are given: etcdctl does nothing. Drop one of them (unset \
         NAME).",
        "标志和它对应的环境变量同时给出：etcdctl 什么也不做。去掉其中一个（unset 变量名）。";
    SecondClient
        "move-leader of etcdctl 3.5.1 builds a second client and takes what it read from variables \
         for flags that contradict them. Unset the variables and use flags.",
        "etcdctl 3.5.1 的 move-leader 会再建一个客户端，并把从环境变量读到的值当成与变量冲突的标志。\
         请 unset 这些变量，改用标志。";
    /// Somebody watches without an end who may not read everything.
    OpenWatch
        "etcd 3.5.1 forgets that a watch has no end before it looks at rights: whoever may read \
         its first key sees all that follow.",
        "etcd 3.5.1 检查权限时忽略了这个 watch 没有终点：能读起始 key 的人，也会收到后面所有 key 的事件。";
    /// Somebody who may not do everything was refused for want of space.
    AlarmRights
        "While this alarm is raised, etcd 3.5.1 looks at nobody's rights: keys can be deleted even \
         without a login.",
        "这个告警存在期间，etcd 3.5.1 不检查任何人的权限：不登录也能删除 key。";
    /// A transaction that writes was refused for what it reads.
    RefusedHere
        "Only the member that was asked refuses this. All others of etcd 3.5, and this one if it \
         starts again soon, leave out what a transaction reads, and write. Compare their data.",
        "只有收到请求的成员会拒绝它。etcd 3.5 的其他成员，以及很快重启的这个成员，都会略去事务中的读取，\
         照样写入。请比较各成员的数据。";
    /// A watch was denied after another one of the same stream stood.
    FirstWatch
        "This refusal bears the number of the first watch, and etcd 3.5.1 sends that one nothing \
         any more.",
        "这条拒绝用了第一个 watch 的 ID，etcd 3.5.1 从此不再给第一个 watch 发送事件。";
    /// `exit`, or a failure after `set -e`.
    ShellExit
        "Here the shell exits and a terminal closes. This one stays, with its variables; what was \
         pasted behind this line does not run.",
        "shell 在这里退出，真正的终端会关闭。这里的 shell 会保留，变量也还在；\
         和这一行一起粘贴的后续命令不再执行。";
    /// A line was rejected or aborted while more lines were queued.
    RestSkipped
        "The remaining pasted lines did not run, because they may depend on this one.",
        "后面粘贴的命令可能依赖这一行，因此没有执行。";
    /// `sudo -i`.
    RootShell
        "You are still in the same shell. The simulator needs no root shell: every command already \
         has the permissions it needs.",
        "你仍在当前的 shell 中。模拟器里不需要切换到 root：所有命令都已具备所需的权限。";
}
