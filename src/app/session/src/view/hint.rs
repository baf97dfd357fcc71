//! Why a command failed, or did something other than its writer meant. Plain values; see [`super`].

use units::{Micros, sentences};

/// One sentence under a command, and the line that does what was meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub why: Slip,
    /// The line to take over; it may be a here-document of several.
    pub line: Option<String>,
}

sentences! {
    /// What went wrong; what stands between backquotes is code.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Slip;

    TxnEnd
        "Each of a transaction's three parts ends with an empty line, the last one too: the input \
         ended before.",
        "事务的三个部分各以一个空行结束，最后一部分也是：输入在那之前就结束了。";
    TxnHeading(line: String)
        "`{line}` is what etcdctl prints by itself: leave it out.",
        "`{line}` 是 etcdctl 自己打印的提示，不要输入。";
    TxnLate(line: String)
        "The first empty line ends the comparisons, and `{line}` stands behind it.",
        "第一个空行结束了比较部分，而 `{line}` 在它后面。";
    TxnCompare(line: String)
        "`{line}` is no comparison: its form is `value(\"key\") = \"text\"`, with quotes on both \
         sides and blanks around the sign.",
        "`{line}` 不是合法的比较：写法是 `value(\"key\") = \"text\"`，两边都加引号，符号两侧留空格。";
    TxnRequest(line: String)
        "`{line}` is no request: a transaction takes `put`, `get` and `del`, as one would type \
         them.",
        "`{line}` 不是合法的请求：事务里只能用 `put`、`get` 和 `del`，写法与平时相同。";
    /// The value of a key that is not there was compared.
    TxnMissing(key: String)
        "`{key}` does not exist, and then every comparison of its value fails, `!=` too: ask \
         whether its version is 0.",
        "`{key}` 不存在，这时对它的值做任何比较都不成立，`!=` 也一样：应当比较 version 是否为 0。";

    /// Another word of the answer to `lease grant` was taken for the id.
    LeaseWord(word: String) [word, awk = "awk '{print $2}'"]
        "`{word}` is no lease id: `lease grant` answers with a sentence, whose second word is the \
         id. `{awk}` cuts it out.",
        "`{word}` 不是租约 ID：`lease grant` 输出一句话，第二个词才是 ID，用 `{awk}` 取出。";
    LeaseHex "A lease id is written without `0x`.", "租约 ID 前面不写 `0x`。";
    /// An id as JSON writes it; as etcdctl reads it.
    LeaseDecimal(id: String)
        "JSON writes lease ids as decimals; etcdctl reads them in hex: `{id}`.",
        "JSON 里的租约 ID 是十进制，etcdctl 按十六进制读取：`{id}`。";
    LeaseSeconds(word: String)
        "`--lease` takes the id of a lease, not seconds: `{word}` is none.",
        "`--lease` 后面是租约 ID，不是秒数：没有 ID 为 `{word}` 的租约。";
    LeaseEnded(id: String, expired: bool, ago: Micros) [id, expired, ago = span(*ago)]
        "Lease `{id}` {expired|was revoked|ran out} {ago} before.",
        "租约 `{id}` 在 {ago} 前{expired|已被撤销|已经到期}。";
    LeaseNever(id: String)
        "There never was a lease `{id}` here: ids are true only on the cluster that made them.",
        "这里从来没有租约 `{id}`：ID 只在产生它的集群上有效。";
    LeaseUnit(word: String)
        "A lease is granted for seconds, without a unit: `{word}` is no number.",
        "租约时长以秒计，不带单位：`{word}` 不是数字。";

    Older(old: String, new: String)
        "`{old}` is a word of etcd's version 2; today it is `{new}`.",
        "`{old}` 是 etcd v2 的命令，现在用 `{new}`。";
    Folders
        "etcd 3 has no folders to make or remove: `/` is a letter of the key, and `--prefix` finds \
         all that begins alike.",
        "etcd 3 没有目录，不用创建也不用删除：`/` 只是 key 里的一个字符，`--prefix` 能找出开头相同的 key。";
    Word(typed: String, new: String)
        "etcdctl has no `{typed}`; the word is `{new}`.",
        "etcdctl 没有 `{typed}`，对应的命令是 `{new}`。";
    Flag(old: String, new: String)
        "`{old}` is of another release; here it is `{new}`.",
        "`{old}` 是其他版本的选项，这里用 `{new}`。";
    FlagGone(old: String)
        "`{old}` is of another release, and nothing needs it any more.",
        "`{old}` 是其他版本的选项，现在不再需要。";
    /// What etcdutl does now.
    Moved(what: String)
        "`{what}` works on files, without a cluster: since 3.6 `etcdutl` alone has it.",
        "`{what}` 只处理文件，不访问集群：从 3.6 起只有 `etcdutl` 提供。";
    Dash(word: String)
        "`{word}` begins with a dash and was read as a flag; behind `--` everything is text.",
        "`{word}` 以短横线开头，被当成了选项；`--` 后面的内容都按文本处理。";
    OddDash(word: String)
        "`{word}` begins with a typographic dash, so it is no flag: type two plain ones.",
        "`{word}` 开头是排版用的长横线，不是选项：要输入两个普通短横线。";
    PowerShell
        "`--%` is for PowerShell alone; no other shell needs it.",
        "`--%` 只在 PowerShell 里有用，其他 shell 不需要。";
    /// Words behind the value were left out.
    Cut(stored: String)
        "Only `{stored}` was stored: a value with blanks stands between quotes.",
        "只存入了 `{stored}`：带空格的值要加引号。";

    Star
        "To etcd `*` is a letter like any other; `--prefix` finds all keys that begin alike.",
        "对 etcd 来说 `*` 只是普通字符；用 `--prefix` 查找开头相同的所有 key。";
    /// A key was read alone; so many begin with this.
    Folder(key: String, count: u64) [key, count, one = *count == 1]
        "No key has this name, but {one|{count} begin|one begins} with `{key}`: `--prefix` finds \
         {one|them|it}.",
        "没有叫这个名字的 key，但有 {count} 个 key 以 `{key}` 开头：用 `--prefix` 查找。";
    Near(key: String)
        "No key has this name, but `{key}` is there.",
        "没有叫这个名字的 key，但有 `{key}`。";
    Unseen(key: String)
        "The key's name ends with a character that nobody sees: `{key}`.",
        "这个 key 末尾有一个看不见的字符：`{key}`。";
    GitBash(key: String)
        "Git Bash made a Windows path of `{key}`; `export MSYS_NO_PATHCONV=1` there keeps keys as \
         typed.",
        "Git Bash 把 `{key}` 改成了 Windows 路径；在那里先执行 `export MSYS_NO_PATHCONV=1`，key 就会保持原样。";
    Gone(revision: u64, by_lease: bool)
        "It was deleted at revision {revision}{by_lease|; what it was before is still there|, when \
         its lease ended}.",
        "它在 revision {revision} {by_lease|被删除；之前的内容仍可读取|随租约结束被删除}。";
    Later(revision: u64)
        "It was not there yet: revision {revision} wrote it first.",
        "那时它还不存在：revision {revision} 才第一次写入。";
    Backwards(key: String, end: String)
        "A range goes up to its end, which is no part of it, and `{end}` does not sort behind \
         `{key}`.",
        "范围不包含终点，而 `{end}` 并不排在 `{key}` 后面。";
    /// Numbers in keys are sorted as text: one that was left out, and the end.
    Numbers(key: String, end: String)
        "`{key}` is not among them: keys are sorted as text, and it stands behind `{end}`.",
        "`{key}` 不在结果里：key 按文本排序，它排在 `{end}` 后面。";

    OneKey
        "`--prefix` and `--from-key` each say where the range ends: one of them, and one key.",
        "`--prefix` 和 `--from-key` 都已说明范围到哪里为止：只用其中一个，并且只写一个 key。";
    NoKey
        "A key is missing; `\"\"` with `--prefix` means all keys.",
        "缺少 key；`\"\"` 加上 `--prefix` 表示所有 key。";
    ManyKeys(verb: String)
        "`{verb}` takes one key, or both ends of a range: several keys need a loop.",
        "`{verb}` 只接受一个 key，或者范围的两端：多个 key 要用循环。";
    Compacted(oldest: u64)
        "What was before revision {oldest} has been compacted away; {oldest} is the oldest left.",
        "revision {oldest} 之前的历史已被压缩，现在最早能读到 {oldest}。";
    Future(newest: u64)
        "The newest revision is {newest}.",
        "目前最新的 revision 是 {newest}。";
    LimitFirst
        "Without `--order` the limit cuts first and what is left is sorted: others belong in \
         front.",
        "没有 `--order` 时先按数量截取，再对剩下的排序：排在最前面的本来是别的 key。";
    Base64
        "JSON carries keys and values in base64, for they may be any bytes.",
        "key 和 value 可以是任意字节，所以 JSON 用 base64 表示它们。";
    PrevKv
        "`--prev-kv` shows what is deleted, and there was nothing; old revisions go with a \
         compaction.",
        "`--prev-kv` 只显示被删除的内容，而这次没有删除任何 key；旧的 revision 要靠压缩清除。";

    RootName
        "Users count only once there is one named `root`: the name is fixed.",
        "必须先有名为 `root` 的用户才能开启认证，这个名字是固定的。";
    NeedsUser
        "Authentication is on: every request needs a user.",
        "认证已开启：每个请求都要带上用户。";
    Denied(denied: Denied) "{denied}";
    DeniedRoot(user: String)
        "Only users with the role `root` may do this, and `{user}` is none.",
        "只有具有 `root` 角色的用户才能这样做，`{user}` 没有。";
    MemberName(name: String)
        "Members go by their ids here, not by names such as `{name}`.",
        "这里要用成员的 ID，不是名字 `{name}`。";
    DeadFirst(name: String)
        "`{name}` is down and still counts: remove it first, then add another.",
        "`{name}` 已停止，但仍算作成员：先移除它，再添加新成员。";
    /// A member that was added counts from then on: votes needed, members that run.
    Unstarted(name: String, needed: usize, up: usize)
        "`{name}` counts from now on, and writes need {needed} running members (now {up}): start \
         it, or nothing is written any more.",
        "`{name}` 从现在起就算作成员，写入需要 {needed} 个成员在运行（现在 {up} 个）：不启动它就无法再写入。";
    /// A member that was added and does not run yet.
    FirstStart(name: String)
        "`{name}` is on the members' list now; its process is still to be started.",
        "`{name}` 已加入成员名单，但进程还没有启动。";
    PeerUrl
        "The others must know where the new member listens.",
        "其他成员需要知道新成员的监听地址。";
    AskLeader(name: String)
        "Only the leader hands its place over, and that is `{name}`.",
        "只有 Leader 能移交领导权，现在的 Leader 是 `{name}`。";
    /// TLS was asked for, or a certificate named, where neither is needed.
    Tls
        "The members here speak http and ask for no certificates.",
        "这里的成员使用 http，不需要证书。";
    /// The member asks for certificates, and the line names none that it takes.
    Certificates
        "This member uses https and requires a client certificate signed by its own CA.",
        "这里的成员使用 https，客户端要出示由同一个 CA 签发的证书。";
    Brackets
        "Leave out the square brackets: they are only for IPv6 addresses, and etcdctl cannot \
         connect to this endpoint.",
        "请去掉方括号：它只用于 IPv6 地址，etcdctl 无法连接这样的端点。";
    Foreign(endpoints: String)
        "No member of this cluster listens at `{endpoints}`: without `--endpoints` etcdctl asks \
         one that does.",
        "这个集群没有成员监听 `{endpoints}`：去掉 `--endpoints`，etcdctl 就会访问这里的成员。";
    Restored(folder: String)
        "The running members have not changed. `{folder}` now holds the snapshot as a single-node \
         cluster, which you can start.",
        "正在运行的成员没有任何变化：快照已恢复到目录 `{folder}`，可以用它启动一个单节点集群。";
    /// The same where a manifest names the folder.
    Manifest(folder: String)
        "etcd runs as before: its manifest names another folder than `{folder}`.",
        "etcd 没有任何变化：它的清单（manifest）里写的还不是 `{folder}`。";
    /// The quota is reached.
    NoSpace
        "Writes fail while the `NOSPACE` alarm is raised. Compact (this discards the history for \
         good), defragment one member at a time with the leader last, then disarm the alarm.",
        "`NOSPACE` 告警期间无法写入。先压缩（历史将永久丢弃），再逐个成员整理碎片（Leader 放在最后），最后解除告警。";
}

/// Who may do what, and what was asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Denied {
    pub user: String,
    /// Whether something was to be written.
    pub write: bool,
    pub asked: Bounds,
    /// What the user's roles allow of the kind.
    pub granted: Vec<Bounds>,
}

sentences! {
    /// A key, or a range with its bounds; the end is not part of it.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Bounds;

    Key(key: String) "`{key}`";
    /// All that begins with this.
    Prefix(key: String) [key, some = !key.is_empty()]
        "{some|all keys|what begins with `{key}`}",
        "{some|所有 key|以 `{key}` 开头的 key}";
    Range(from: String, to: String) "`{from}` up to `{to}`", "从 `{from}` 到 `{to}`（不含）";
    From(from: String) "all from `{from}` on", "从 `{from}` 起的所有 key";
}

impl Denied {
    /// A single key that was asked for, and the end of a granted range that it sorts behind though
    /// its number is smaller.
    pub fn behind(&self) -> Option<(&str, &str)> {
        let Bounds::Key(key) = &self.asked else {
            return None;
        };
        let (head, number) = numbered(key)?;
        let ends = self.granted.iter().filter_map(|bounds| match bounds {
            Bounds::Range(from, to) => (from < key && to <= key).then_some(to),
            Bounds::Key(_) | Bounds::Prefix(_) | Bounds::From(_) => None,
        });
        let behind =
            |to: &&String| numbered(to).is_some_and(|pair| pair.0 == head && pair.1 > number);
        let mut ends = ends.filter(behind);
        ends.next().map(|to| (key.as_str(), to.as_str()))
    }
}

/// `item` and `20`.
fn numbered(key: &str) -> Option<(&str, u64)> {
    let head = key.trim_end_matches(|letter: char| letter.is_ascii_digit());
    Some((head, key[head.len()..].parse().ok()?))
}

sentences! { Denied:
    Self { user, write, granted, .. } if granted.is_empty() => [user, write]
        "`{user}` has no role that allows to {write|read|write} anything.",
        "`{user}` 的角色没有任何{write|读|写}权限。";
    denied @ Self { user, write, asked, granted } =>
        [user, write, granted, asked, end = End(denied.behind(), asked)]
        "`{user}` may {write|read|write} {granted}; asked was {asked}{end}",
        "`{user}` 能{write|读|写}的是{granted}，请求的是 {asked}{end}";
}

/// How a sentence ends: with a key and the end that it sorts behind, or with what was asked.
struct End<'a>(Option<(&'a str, &'a str)>, &'a Bounds);

sentences! { End<'_>:
    Self(Some((key, end)), _) => [key, end]
        ". `{key}` sorts behind `{end}`: keys are text, not numbers.",
        "：key 按文本排序，`{key}` 排在 `{end}` 后面。";
    Self(None, Bounds::Key(_)) => ".", "。";
    Self(None, _) =>
        ", and a range is refused whole.",
        "；范围里只要有一部分没有权限，整个请求就会被拒绝。";
}

/// `2.1 s`
pub fn span(time: Micros) -> String {
    format!("{}.{} s", time.as_secs(), time.as_ms() % 1_000 / 100)
}
