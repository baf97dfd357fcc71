//! The errors for an input or a navigation that the session rejects.

use crate::{
    commands::format_time,
    files::{borrowed::Borrowed, from_snapshot::MAX_SNAPSHOT_BYTES},
    time::format_seconds,
    view::Landmark,
};
use etcd::backend::BadBackend;
use raft::Rules;
use sim::FaultError;
use units::{FileError, Micros, sentences};

sentences! {
    /// Why an input or a navigation was rejected.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Refusal;

    NoSuchShell(name: String) [name, tab = shell_name_without_prefix(name)]
        "there is no shell named {name}. Open it first",
        "没有终端 {tab}：请先新建";
    ShellExists(name: String) [name, tab = shell_name_without_prefix(name)]
        "a terminal named {name} already exists. Choose another name",
        "已经有终端 {tab}：请换一个名字";
    EmptyName "the name cannot be empty", "名称不能为空";
    TooManyShells(most: usize)
        "you can open at most {most} terminals. Close one first",
        "已经有 {most} 个终端：请先关闭一个";
    TooManyLines(most: usize)
        "{most} commands are already queued. Wait for them to run, or press Ctrl-C to discard them",
        "已经有 {most} 条命令在排队：请等它们运行，或按 Ctrl-C 丢弃";
    CallExists(number: u64)
        "external call {number} already exists. Call numbers must be unique",
        "已经有编号为 {number} 的外部调用：请给每个调用不同的编号";
    /// The shell has no running command to receive the input or signal.
    NothingRuns(name: String) [name, tab = shell_name_without_prefix(name)]
        "no command is running in {name}. Start one first",
        "终端 {tab} 没有命令在运行：请先运行一条";
    EmptyEndpoint
        "an endpoint needs a host and port, such as 127.0.0.1:2379",
        "endpoint 要写主机和端口，例如 127.0.0.1:2379";
    /// The file cannot be written.
    File(path: String, why: FileError) "{path}: {why}", "{path}：{why}";
    /// The session references a file that the user has not provided.
    Absent(file: Box<Borrowed>)
        [path = &file.path, size = file.size, digest = file.sha256_hex()]
        "this session uses {path} but does not include its contents. Provide the original file \
         ({size} bytes, SHA-256 {digest})",
        "这个会话用到了 {path}，但不包含它的内容。请提供原文件（{size} 字节，SHA-256 为 {digest}）";
    /// The snapshot is too large to load into the simulated members.
    Large(path: String, size: u64) [path, size, most = MAX_SNAPSHOT_BYTES >> 20]
        "{path} is {size} bytes, but the simulator can load at most {most} MiB. Choose a prefix to \
         load only some of the keys",
        "{path} 有 {size} 字节，而模拟器最多只能加载 {most} MiB。请选择一个前缀，只加载部分 key";
    /// The file is not a usable snapshot.
    Snapshot(path: String, why: BadBackend) "{path}: {why}", "{path}：{why}";
    /// The fault cannot be applied now. `name` is the member, link or message that it targets.
    Fault(why: FaultError, name: String) [why = RejectedFault(*why, name)] "{why}";
    /// No running Go program matches the file name and arguments.
    NoProgram(name: String)
        "{name} is not running. Start it with go run {name}",
        "{name} 没有在运行：go run {name} 启动它";
    SeveralPrograms(name: String)
        "several instances of {name} are running. Select an instance by adding one of its \
         command-line arguments: sim freeze {name} ARG",
        "{name} 有多个实例在运行：请加上它的一个启动参数来指定，例如 sim freeze {name} ARG";
    /// The fault or repair would change nothing, because the Go program is already in the requested
    /// state.
    ProgramIsSo(name: String)
        "{name} is already in that state, so nothing changed",
        "{name} 已处于该状态，没有变化";
    /// The event queue is empty because no process is running.
    NothingPlanned
        "there is no next event to step to, because no member is running. Start a member with sim \
         restart",
        "没有成员在运行，不会再有事件：请用 sim restart 启动一个成员";
    /// The text contains several commands, but only one is allowed.
    ManyCommands
        "the input contains several commands. Run one at a time",
        "这里有多条命令：请一次运行一条";
    /// A here-document, block or continued line is not terminated.
    OpenHereDocument
        "this command is incomplete. Add the missing \"done\", \"fi\" or here-document delimiter",
        "这条命令没有写完：请补上结尾，例如 <<EOF 的结束词、done 或 fi";
    /// The playhead is in the past, `span` before the end of the branch.
    Past(span: Micros) [exact = format_seconds(*span), moment = format_time(*span)]
        "you are viewing the past ({exact} ago). Run sim fork to start a branch here, or sim now \
         to return to the present",
        "你正在查看过去（{moment} 秒前）：用 sim fork 从这里新建分支，或用 sim now 回到现在";
    /// There is no event of the requested kind in the requested direction from the playhead.
    NoSuchMoment(which: Landmark, forward: bool)
        "there is no {which} {forward|before|after} this point. To jump to a time, use sim seek, \
         as in sim seek 15.7s",
        "这一刻{forward|之前|之后}没有{which}：sim seek 15.7s 可跳到某一时刻";
    NoSuchBranch(name: String)
        "there is no branch {name}. Run sim branch to list the branches",
        "没有分支 {name}：输入 sim branch 查看全部";
    BranchExists(name: String)
        "branch {name} already exists. Choose another name",
        "已经有分支 {name}：请换一个名字";
    TooManyBranches(most: usize)
        "you can have at most {most} branches. Run sim branch to list them, and sim branch delete \
         NAME to delete one",
        "最多只能有 {most} 个分支：输入 sim branch 查看，再用 sim branch delete NAME 删除一个";
    BranchInUse(name: String)
        "{name} is the first or the current branch, so it can't be deleted",
        "{name} 是第一个分支或当前分支，不能删除";
    CaptionTooLong(most: usize)
        "a caption can have at most {most} characters. Split it into two",
        "一条解说最多 {most} 个字符：请分成两条";
    TooManyCaptions(most: usize)
        "a timeline can have at most {most} captions. Remove one first",
        "一条时间线最多有 {most} 条解说：请先删除一条";
    TooManyInputs
        "this session is full: it can hold 200,000 inputs. Undo a command, delete a branch, or \
         start over",
        "此会话已满：最多容纳 200,000 条输入。请撤销一条命令、删除一个分支，或重新开始";
    ScriptTooLarge
        "this would make the session too large to save: its inputs can take 120 MiB. Undo a \
         command, delete a branch, or start over",
        "这会使会话大到无法保存：输入最多占 120 MiB。请撤销一条命令、删除一个分支，或重新开始";
    TooManyCommits
        "time has stopped, because a branch can hold 500,000 Raft commits. Continue from an \
         earlier moment, or start over",
        "时间已停止：一个分支最多容纳 500,000 次 Raft 提交。请从较早的时刻继续，或重新开始";
    OutOfTime
        "time has stopped, because a session can last 1,000 simulated years. Continue from an \
         earlier moment, or start over",
        "时间已停止：一个会话最长为 1,000 年模拟时间。请从较早的时刻继续，或重新开始";
}

impl std::error::Error for Refusal {}

/// A shell's name without the "shell " prefix, for use in Chinese messages.
fn shell_name_without_prefix(name: &str) -> &str {
    crate::shell_number(name).unwrap_or(name)
}

/// A rejected fault, and the name of the member, link or message that it targets.
struct RejectedFault<'a>(FaultError, &'a str);

sentences! { RejectedFault<'_>:
    Self(FaultError::NoSuchMember(place), _) => [number = place + 1]
        "there is no member {number}. Run sim status to list the members",
        "没有成员 {number}：输入 sim status 查看全部";
    Self(FaultError::Down(_), name) => [name]
        "{name} is down: type sim restart {name} first",
        "{name} 没有运行：请先输入 sim restart {name}";
    Self(FaultError::NeverStarted(_), name) => [name]
        "{name} was added but has never been started. Run sim start NAME, where NAME is the name \
         you passed to etcdctl member add",
        "{name} 已加入集群，但从未启动。请运行 sim start NAME，NAME 是 member add 时用的名字";
    Self(FaultError::NobodyWaits, _) =>
        "no newly added member is waiting to start. Run etcdctl member add NAME --peer-urls=URL \
         first, then sim start NAME. For a custom peer URL, use sim start NAME URL",
        "没有等待启动的新成员。请先运行 etcdctl member add NAME --peer-urls=URL，再运行 sim start \
         NAME；使用自定义 peer URL 时，请运行 sim start NAME URL";
    Self(FaultError::SeveralWait, _) =>
        "several newly added members are waiting to start. Select one by its peer URL: sim start \
         NAME PEER-URL",
        "有多个新成员等待启动，请用 peer URL 指定一个：sim start NAME PEER-URL";
    Self(FaultError::NameTaken(_), name) => [name]
        "member {name} already exists. Choose another name",
        "已经有成员 {name}：请换一个名字";
    Self(FaultError::Stopping(_), name) => [name]
        "{name} is shutting down. Wait for it to exit, or run sim kill {name}",
        "{name} 正在停止：等它退出，或者用 sim kill {name} 强制结束";
    Self(FaultError::Frozen(_), name) => [name]
        "{name} is already frozen. Resume it with sim thaw {name}",
        "{name} 已经冻结：sim thaw {name} 让它继续运行";
    Self(FaultError::NotFrozen(_), name) => [name]
        "{name} is not frozen. To freeze it, run sim freeze {name}",
        "{name} 没有冻结：sim freeze {name} 会冻结它";
    Self(FaultError::Running(_), name) => [name]
        "{name} is running and its disk is in use. Run sim kill {name} first",
        "{name} 正在运行，磁盘使用中：请先输入 sim kill {name}";
    Self(FaultError::NoRecord(_), name) => [name]
        "{name} has not written a WAL record yet, so there is no record to cut in half",
        "{name} 还没有写入 WAL 记录，没有可截断的记录";
    Self(FaultError::Torn(_), name) => [name]
        "{name}'s last WAL record is already half-written. Run sim restart {name} to discard that \
         record",
        "{name} 的最后一条 WAL 记录已经残缺：sim restart {name} 会丢弃它";
    Self(FaultError::Wiped(_), name) => [name]
        "{name}'s disk has been wiped. To try starting it without data, run sim restart {name}",
        "{name} 的磁盘已清空。要尝试在没有数据的情况下启动，请运行 sim restart {name}";
    Self(FaultError::Leads(_), name) => [name]
        "{name} is already the leader. Choose a follower",
        "{name} 已经是 Leader：请换一个 Follower";
    Self(FaultError::NoVoter(_), name) => [name]
        "{name} is a learner and can't start an election. Choose a voting member",
        "{name} 是 Learner，从不发起选举：请换一个投票成员";
    Self(FaultError::Unchanged(_), name) => [name]
        "{name} is already in that state. Run sim status to see its clock and disk faults",
        "{name} 已处于该状态：输入 sim status 查看它的时钟和磁盘故障";
    Self(FaultError::SameMember(_), name) => [name]
        "{name} has no link to itself. Specify two different members",
        "{name} 没有到自己的链路：请指定两个不同的成员";
    Self(FaultError::NoSuchMessage(_), name) => [name]
        "{name} is not in flight. Run sim messages to list the messages in flight",
        "{name} 不在传输中：输入 sim messages 查看传输中的消息";
    Self(FaultError::Held(_), name) => [name]
        "{name} is on hold. Release it with sim release {name}",
        "{name} 已被拦下：sim release {name} 放行";
    Self(FaultError::NotHeld(_), name) => [name]
        "{name} is not on hold. To hold it, run sim hold {name}",
        "{name} 没有被拦下：sim hold {name} 会拦下它";
    Self(FaultError::CutLink { .. }, name) => [name]
        "the link {name} is cut, so it can't deliver messages. Run sim heal {name} first",
        "{name} 已切断，消息无法送达：请先输入 sim heal {name}";
    Self(FaultError::NoSuchRule(place), _) => [number = place + 1]
        "there is no rule {number}. Run sim rules to list the rules",
        "没有规则 {number}：输入 sim rules 查看全部";
    Self(FaultError::Rule { rule, on }, _) =>
        [name = Rules::ALL.get(*rule).map_or("it", |(name, _)| name), on]
        "{name} is already {on|disabled|enabled}. Run sim rules to list the rules",
        "{name} 已经{on|禁用|启用}：输入 sim rules 查看全部";
}
