//! What a visitor can do, and the refusals one can meet.

use bytes::Bytes;

use super::{
    borrowed::Borrowed,
    commands::moment,
    outside::Outside,
    play::PLAY_BYTES_MAX,
    time::{Seek, seconds},
    view::Landmark,
};
use ctl::job::Signal;
use etcd::backend::BadBackend;
use raft::Rules;
use sim::{Fault, FaultRefusal};
use units::{FileError, Micros, sentences};

/// What changes a session. All are inputs and enter the journal, but for those that move time or
/// choose what is looked at: `Advance`, `Step` and what follows it.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// A line, or several, typed into a shell: run at the prompt, waiting in line if a command
    /// runs, or read by it if it reads.
    Submit {
        shell: String,
        /// The text; each line of it is a command, but for here-documents.
        line: String,
    },
    /// A command whose words are split already.
    Run { shell: String, command: Command },
    /// Ctrl-C: interrupts what runs and drops what waits in line.
    Interrupt { shell: String },
    /// A signal to what runs.
    Signal { shell: String, signal: Signal },
    /// Text on standard input of what runs.
    Input {
        shell: String,
        /// The text; a line counts once its newline is there.
        text: String,
    },
    /// Ctrl-D: the end of standard input.
    EndOfInput { shell: String },
    /// Another shell.
    OpenShell { name: String },
    /// Another shell, whose lines are calls of clientv3.
    OpenGoShell { name: String },
    /// One shell less; what runs in it is killed.
    CloseShell { name: String },
    /// Another default endpoint for the commands to come.
    Endpoint {
        shell: String,
        /// Host and port, e.g. `127.0.0.1:22379`.
        endpoint: String,
    },
    /// A file of the visit's own is written, with the folders on the way to it.
    File {
        path: String,
        /// What it holds from now on.
        bytes: Bytes,
    },
    /// A file that the visit names without holding it is written.
    Borrow(Borrowed),
    /// A program outside does something with its call of this number.
    Outside { call: u64, does: Outside },
    /// A fault, or its repair.
    Fault(Fault),
    /// Virtual time passes.
    Advance(Micros),
    /// Virtual time passes up to the next event that isn't a bare tick.
    Step,
    /// The playhead goes elsewhere.
    Seek(Seek),
    /// Another branch begins at the playhead and is the one looked at.
    Fork {
        /// Its name; without one, the next free letter.
        name: Option<String>,
    },
    /// Another branch is looked at, at its end.
    Switch { name: String },
    /// A branch gets another name.
    RenameBranch {
        /// The name it has.
        from: String,
        /// The name it gets.
        to: String,
    },
}

/// A command ready to run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// The line as the transcript shows it.
    pub text: String,
    /// Its words as raw bytes.
    pub words: Vec<Vec<u8>>,
    /// Variables beside the shell's own.
    pub environment: Vec<(String, String)>,
    /// All of its standard input; `None` leaves it open.
    pub stdin: Option<Vec<u8>>,
}

sentences! {
    /// Why an action does nothing.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Refusal;

    NoSuchShell(name: String) [name, tab = tab(name)]
        "there is no shell {name}: open it first",
        "没有终端 {tab}：请先新建";
    ShellExists(name: String) [name, tab = tab(name)]
        "there is a shell {name} already: choose another name",
        "已经有终端 {tab}：请换一个名字";
    EmptyName "a name cannot be empty: give one", "名字不能为空：请起一个";
    TooManyShells(most: usize)
        "there are {most} shells already: close one first",
        "已经有 {most} 个终端：请先关闭一个";
    TooManyLines(most: usize)
        "{most} lines wait here already: let them run, or drop them with Ctrl-C",
        "已经有 {most} 行在排队：请等它们运行，或按 Ctrl-C 丢弃";
    CallExists(number: u64)
        "there is a call {number} from outside already: give each a number of its own",
        "已经有编号为 {number} 的外部调用：请给每个调用不同的编号";
    /// No command runs there to take input or a signal.
    NothingRuns(name: String) [name, tab = tab(name)]
        "no command runs in {name}: start one first",
        "终端 {tab} 没有命令在运行：请先运行一条";
    EmptyEndpoint
        "an endpoint needs host and port: 127.0.0.1:2379, for example",
        "端点要写主机和端口，例如 127.0.0.1:2379";
    /// The file cannot be written.
    File(path: String, why: FileError) "{path}: {why}", "{path}：{why}";
    /// The visit names a file that nobody handed in.
    Absent(file: Box<Borrowed>)
        [path = &file.path, size = file.size, digest = file.digest()]
        "this visit plays with {path} and does not hold it: hand in the file of {size} bytes whose \
         SHA-256 is {digest}",
        "这个实验要用 {path}，但不包含它的内容：请提供这个 {size} 字节的文件，其 SHA-256 为 {digest}";
    /// A snapshot has more bytes than members can play with.
    Large(path: String, size: u64) [path, size, most = PLAY_BYTES_MAX >> 20]
        "{path} has {size} bytes, and members can play with {most} MiB: choose the keys below a \
         prefix",
        "{path} 有 {size} 字节，这里最多只能试用 {most} MiB：请按前缀选取一部分 key";
    /// No members begin with this file.
    Snapshot(path: String, why: BadBackend) "{path}: {why}", "{path}：{why}";
    /// The fault makes no sense now; what it names, by its name.
    Fault(why: FaultRefusal, name: String) [why = Refused(*why, name)] "{why}";
    /// No Go program of this file runs, or none with these words.
    NoProgram(name: String)
        "{name} does not run: go run {name} starts it",
        "{name} 没有在运行：go run {name} 启动它";
    SeveralPrograms(name: String)
        "{name} runs several times: add a word that it was started with, as in sim freeze {name} a",
        "{name} 同时运行着几个：请加上启动它时用的一个参数，例如 sim freeze {name} a";
    /// It is frozen, or not, or has its network.
    ProgramIsSo(name: String)
        "{name} is like that already: sim freeze, thaw, cut and heal change it",
        "{name} 已经是这样：sim freeze、thaw、cut 和 heal 可以改变它";
    /// Nothing is planned: no process runs.
    NothingPlanned
        "nothing will happen any more: start a member with sim restart",
        "之后不会再发生任何事：请用 sim restart 启动一个成员";
    /// One call runs one command.
    ManyCommands "these are several commands: run one at a time", "这里有多条命令：请一次运行一条";
    /// A here-document, a block or a line that goes on has no end.
    OpenHereDocument
        "this command never ends: add what closes it, such as done, fi or the word behind <<",
        "这条命令没有写完：请补上结尾，例如 <<EOF 的结束词、done 或 fi";
    /// The playhead stands in the past, so long before the branch's end.
    Past(span: Micros) [exact = seconds(*span), moment = moment(*span)]
        "this moment is {exact} before now: sim fork begins a branch here, sim now goes back",
        "这一刻比现在早 {moment} 秒：sim fork 从这里新建分支，sim now 回到现在";
    /// Nothing of the kind lies on that side of the playhead.
    NoSuchMoment(which: Landmark, forward: bool)
        "there is no {which} {forward|before|after} this moment: sim seek 15.7s goes to a time",
        "这一刻{forward|之前|之后}没有{which}：sim seek 15.7s 可跳到某一时刻";
    NoSuchBranch(name: String)
        "there is no branch {name}: sim branch lists them",
        "没有分支 {name}：输入 sim branch 查看全部";
    BranchExists(name: String)
        "there is a branch {name} already: choose another name",
        "已经有分支 {name}：请换一个名字";
    TooManyBranches(most: usize)
        "there are {most} branches already: sim branch lists them, choose one",
        "已经有 {most} 个分支：输入 sim branch 查看，选用其中一个";
}

impl std::error::Error for Refusal {}

/// A shell by the name that its tab has in Chinese, less the word for it.
fn tab(name: &str) -> &str {
    name.strip_prefix("shell ").unwrap_or(name)
}

/// A fault that makes no sense now, and the name of what it names.
struct Refused<'a>(FaultRefusal, &'a str);

sentences! { Refused<'_>:
    Self(FaultRefusal::NoSuchMember(place), _) => [number = place + 1]
        "there is no member {number}: sim status lists them",
        "没有成员 {number}：输入 sim status 查看全部";
    Self(FaultRefusal::Down(_), name) => [name]
        "{name} is down: type sim restart {name} first",
        "{name} 没有运行：请先输入 sim restart {name}";
    Self(FaultRefusal::NeverStarted(_), name) => [name]
        "{name} was added and has no process yet: sim start NAME, with the name that it was added \
         by",
        "{name} 已加入集群，但还没有进程：输入 sim start NAME，用加入时的名字";
    Self(FaultRefusal::NobodyWaits, _) =>
        "no added member waits for its process: etcdctl member add NAME --peer-urls=URL comes \
         first, then sim start NAME; sim start NAME URL if the name does not tell the address",
        "没有成员等待首次启动：先输入 etcdctl member add NAME --peer-urls=URL，再输入 sim start NAME；\
         从名字看不出地址时，输入 sim start NAME URL";
    Self(FaultRefusal::SeveralWait, _) =>
        "several added members wait for their processes: name one by its address: sim start NAME \
         PEER-URL",
        "有几个成员等待首次启动：请用地址指明一个，sim start NAME PEER-URL";
    Self(FaultRefusal::NameTaken(_), name) => [name]
        "there is a member {name}: choose another name",
        "已经有成员 {name}：请换一个名字";
    Self(FaultRefusal::Stopping(_), name) => [name]
        "{name} is about to end: wait, or type sim kill {name}",
        "{name} 正在停止：等它退出，或者用 sim kill {name} 强制结束";
    Self(FaultRefusal::Frozen(_), name) => [name]
        "{name} is frozen already: sim thaw {name} lets it go on",
        "{name} 已经冻结：sim thaw {name} 让它继续运行";
    Self(FaultRefusal::NotFrozen(_), name) => [name]
        "{name} is not frozen: sim freeze {name} would stop it",
        "{name} 没有冻结：sim freeze {name} 会冻结它";
    Self(FaultRefusal::Running(_), name) => [name]
        "{name} runs, and its disks are its own: type sim kill {name} first",
        "{name} 正在运行，磁盘由它使用：请先输入 sim kill {name}";
    Self(FaultRefusal::NoRecord(_), name) => [name]
        "{name} has written no record since its disks were formatted: there is none to tear",
        "{name} 的磁盘上还没有记录，没有可损坏的";
    Self(FaultRefusal::Torn(_), name) => [name]
        "the last record of {name} is torn already: sim restart {name} cuts it off",
        "{name} 的最后一条记录已经残缺：sim restart {name} 会把它截掉";
    Self(FaultRefusal::Wiped(_), name) => [name]
        "{name} has no data left: sim restart {name} tries to start it so",
        "{name} 已经没有数据：sim restart {name} 会尝试这样启动";
    Self(FaultRefusal::Leads(_), name) => [name]
        "{name} leads already: name a follower",
        "{name} 已经是 Leader：请换一个 Follower";
    Self(FaultRefusal::NoVoter(_), name) => [name]
        "{name} is a learner and never campaigns: name a voter",
        "{name} 是 Learner，从不发起选举：请换一个投票成员";
    Self(FaultRefusal::Unchanged(_), name) => [name]
        "{name} is like that already: sim status says how its clock and disks are",
        "{name} 已经是这样：输入 sim status 查看它的时钟和磁盘";
    Self(FaultRefusal::SameMember(_), name) => [name]
        "{name} has no link to itself: name two members",
        "{name} 没有到自己的链路：请写两个成员";
    Self(FaultRefusal::NoSuchMessage(_), name) => [name]
        "{name} is not under way, or not any more: sim messages lists those that are",
        "{name} 不在路上，或已不在路上：输入 sim messages 查看在路上的消息";
    Self(FaultRefusal::Held(_), name) => [name]
        "{name} is held up: sim release {name} lets it go on",
        "{name} 已被拦下：sim release {name} 放行";
    Self(FaultRefusal::NotHeld(_), name) => [name]
        "{name} is not held up: sim hold {name} would hold it",
        "{name} 没有被拦下：sim hold {name} 会拦下它";
    Self(FaultRefusal::CutLink { .. }, name) => [name]
        "{name} is cut and nothing arrives over it: type sim heal {name} first",
        "{name} 已切断，消息无法送达：请先输入 sim heal {name}";
    Self(FaultRefusal::NoSuchRule(place), _) => [number = place + 1]
        "there is no rule {number}: sim rules lists them",
        "没有规则 {number}：输入 sim rules 查看全部";
    Self(FaultRefusal::Rule { rule, on }, _) =>
        [name = Rules::ALL.get(*rule).map_or("it", |(name, _)| name), on]
        "{name} is {on|off|on} already: sim rules lists them",
        "{name} 已经{on|关闭|开启}：输入 sim rules 查看全部";
}
