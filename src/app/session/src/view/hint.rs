//! Hints that explain why a command failed or had an unintended result. See [`super`].

use units::{Micros, sentences};

/// An explanation shown under a command, with a corrected command if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub why: HintKind,
    /// The suggested command, if there is one. It can span several lines if it has a here-document.
    pub line: Option<String>,
}

sentences! {
    /// Explains that a command used a lease's label from the pictures in place of its ID.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum LeaseLabelHint;

    Live(label: String, id: String)
        "`{label}` is only this lease's label in the picture. etcd knows it by its ID, `{id}`.",
        "`{label}` 只是这个租约在图里的标签，etcd 只认它的 ID：`{id}`。";
    Ended(label: String, id: String)
        "`{label}` is only the picture's label for lease `{id}`, which has expired or was revoked.",
        "`{label}` 只是租约 `{id}` 在图里的标签，而且这个租约已经到期或被吊销。";
}

sentences! {
    /// Explains why a client can't connect to a member that uses TLS. Real etcdctl reports the reason
    /// only in a log line before its error.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum TlsHint;

    /// The client connected without TLS.
    PlainHttp
        "This member uses HTTPS, but the command connected without TLS. The endpoint needs \
         `https://`.",
        "这个成员使用 HTTPS，但命令连接时没有使用 TLS。endpoint 要以 `https://` 开头。";
    /// The client has no CA that signed the member's certificate.
    UntrustedServer
        "etcdctl does not trust the member's certificate. `--cacert` must name the CA that signed \
         it. Real etcdctl logs `x509: certificate signed by unknown authority`.",
        "etcdctl 不信任成员的证书。`--cacert` 必须指向签发该证书的 CA。真实的 etcdctl 会在日志中输出 \
         `x509: certificate signed by unknown authority`。";
    /// The member's certificate is for other hosts than the endpoint's.
    WrongHost
        "The member's certificate is not valid for the host name in this endpoint.",
        "成员的证书不适用于这个 endpoint 中的主机名。";
    NoClientCertificate
        "This member requires a client certificate. Pass one with `--cert` and `--key`.",
        "这个成员要求客户端证书。请用 `--cert` 和 `--key` 指定。";
    UntrustedClient
        "The member rejects the certificate in `--cert`. It must be a client certificate signed by \
         the CA in the member's `--trusted-ca-file`.",
        "成员拒绝了 `--cert` 指定的证书。它必须是由成员的 `--trusted-ca-file` 中的 CA 签发的客户端证书。";
}

sentences! {
    /// The kind of mistake that a hint explains. `Display` writes the hint, in which text between
    /// backticks is rendered as code.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum HintKind;

    TxnEnd
        "The input ended too early. Each of a transaction's three sections must end with an empty \
         line. With no else commands, that makes two empty lines at the end.",
        "输入提前结束了。事务的三个部分都必须以空行结束，第三部分没有命令时，末尾要空两行。";
    TxnHeading(line: String)
        "`{line}` is a prompt that etcdctl prints. Don't include it in the input.",
        "`{line}` 是 etcdctl 自己打印的提示，不要输入。";
    TxnLate(line: String)
        "Move `{line}` above the first empty line. An empty line ends the transaction's list of \
         comparisons.",
        "第一个空行表示比较部分结束，所以 `{line}` 要写在它前面。";
    TxnCompare(line: String)
        "`{line}` is not a valid comparison. Use the form `value(\"key\") = \"text\"`: quote both \
         the key and the value, and put spaces around the operator.",
        "`{line}` 不是合法的比较。请写成 `value(\"key\") = \"text\"`：key 和值都要加英文引号，\
         运算符两侧留空格。";
    TxnRequest(line: String)
        "`{line}` is not a valid request. A transaction accepts only `put`, `get` and `del`, with \
         their usual arguments.",
        "`{line}` 不是合法的请求：事务里只能用 `put`、`get` 和 `del`，写法与平时相同。";
    /// A transaction compared the value of a key that does not exist.
    TxnMissing(key: String)
        "`{key}` does not exist, so every comparison of its value fails, even `!=`. To test for a \
         missing key, check whether its version is 0.",
        "`{key}` 不存在，所以对它的值做任何比较都不成立，`!=` 也一样。要判断 key 是否不存在，\
         请比较 version 是否为 0。";

    /// The wrong word of the `lease grant` output was used as the ID.
    LeaseWord(word: String) [word, awk = "awk '{print $2}'"]
        "`{word}` is not a valid lease ID. The ID is the second word of the `lease grant` output. \
         Extract it with `{awk}`.",
        "`{word}` 不是合法的租约 ID。`lease grant` 输出的第二个词才是 ID，可以用 `{awk}` 取出。";
    LeaseHex "Write the lease ID without the `0x` prefix.", "租约 ID 前面不写 `0x`。";
    /// A decimal ID was copied from JSON output. `id` is the same ID in hex.
    LeaseDecimal(id: String)
        "JSON and `-w fields` output show lease IDs in decimal, but etcdctl expects hexadecimal. Use `{id}`.",
        "JSON 输出中的租约 ID 是十进制，而 etcdctl 需要十六进制。请改用 `{id}`。";
    LeaseSeconds(word: String)
        "`--lease` takes a lease ID, not a number of seconds. There is no lease with ID `{word}`.",
        "`--lease` 后面是租约 ID，不是秒数：没有 ID 为 `{word}` 的租约。";
    LeaseEnded(id: String, expired: bool, ago: Micros) [id, expired, ago = format_elapsed(*ago)]
        "Lease `{id}` {expired|was revoked|expired} {ago} before this command ran.",
        "租约 `{id}` 在这条命令运行前 {ago} {expired|已被吊销|已经到期}。";
    LeaseNever(id: String)
        "Lease `{id}` never existed on this cluster. A lease ID is valid only on the cluster that \
         granted it.",
        "这个集群上从未有过租约 `{id}`。租约 ID 只在创建它的集群上有效。";
    LeaseUnit(word: String)
        "`{word}` is not a valid TTL. Use a whole number of seconds, without a unit.",
        "`{word}` 不是合法的 TTL。请写整数秒数，不带单位。";

    Older(old: String, new: String)
        "`{old}` is an etcd v2 command. In v3, use `{new}`.",
        "`{old}` 是 etcd v2 的命令，现在用 `{new}`。";
    Folders
        "etcd v3 has no directories. `/` is an ordinary character in a key. Use `--prefix` to \
         match all keys under a path.",
        "etcd v3 没有目录，`/` 只是 key 里的普通字符。要匹配某个路径下的所有 key，请用 \
         `--prefix`。";
    Word(typed: String, new: String)
        "etcdctl has no `{typed}` command. Use `{new}`.",
        "etcdctl 没有 `{typed}`，对应的命令是 `{new}`。";
    Flag(old: String, new: String)
        "`{old}` is a flag from a different etcdctl version. Use `{new}` instead.",
        "`{old}` 是其他版本的选项，这里用 `{new}`。";
    FlagGone(old: String)
        "`{old}` is a flag from a different etcdctl version and is no longer needed.",
        "`{old}` 是其他版本的选项，现在不再需要。";
    /// The command has moved to etcdutl.
    Moved(what: String)
        "`{what}` works on local files, not on a cluster. Since etcd 3.6, use `etcdutl` for this.",
        "`{what}` 只处理文件，不访问集群：从 3.6 起只有 `etcdutl` 提供。";
    Dash(word: String)
        "`{word}` starts with a dash, so it was parsed as a flag. Put `--` before it to pass it as \
         an argument.",
        "`{word}` 以短横线开头，被当成了选项。在它前面加上 `--`，就会按普通参数处理。";
    OddDash(word: String)
        "`{word}` starts with a typographic dash, so it isn't recognized as a flag. Type two \
         hyphens (`--`) instead.",
        "`{word}` 以排版用的长横线开头，不会被识别为选项。请改用两个半角短横线（`--`）。";
    PowerShell
        "`--%` is PowerShell syntax. Remove it in other shells.",
        "`--%` 只在 PowerShell 里有用，其他 shell 不需要。";
    /// Only the first word of an unquoted value was stored, and the remaining arguments were
    /// ignored.
    Cut(stored: String)
        "Only `{stored}` was stored. Put quotes around a value that contains spaces.",
        "只存入了 `{stored}`：带空格的值要加引号。";

    Star
        "etcd treats `*` as an ordinary character, not a wildcard. Use `--prefix` to match keys by \
         prefix.",
        "etcd 把 `*` 当作普通字符，而不是通配符。要按前缀匹配 key，请用 `--prefix`。";
    /// A missing key was read without `--prefix`. `count` keys start with `key`.
    Folder(key: String, count: u64) [key, count, one = *count == 1]
        "This key does not exist, but {one|{count} keys start|1 key starts} with `{key}`. Use \
         `--prefix` to get {one|them|it}.",
        "这个 key 不存在，但有 {count} 个 key 以 `{key}` 开头。请用 `--prefix` 查找。";
    Near(key: String)
        "This key does not exist. Did you mean `{key}`?",
        "这个 key 不存在。你要找的是不是 `{key}`？";
    Unseen(key: String)
        "This key does not exist, but a similar key ends with an invisible character: `{key}`.",
        "这个 key 不存在，但有一个相似的 key，末尾带有不可见字符：`{key}`。";
    GitBash(key: String)
        "Git Bash converted `{key}` to a Windows path. To prevent this, run `export \
         MSYS_NO_PATHCONV=1` in Git Bash.",
        "Git Bash 把 `{key}` 转换成了 Windows 路径。在 Git Bash 中执行 `export MSYS_NO_PATHCONV=1` \
         即可避免。";
    Gone(revision: u64, by_lease: bool)
        "The key was deleted at revision {revision}{by_lease|. You can still read its previous \
         value|, when its lease expired}.",
        "这个 key 在 revision {revision} {by_lease|被删除，之前的值仍可读取|因租约到期被删除}。";
    Later(revision: u64)
        "The key did not exist at the requested revision. It was created at revision {revision}.",
        "在请求的 revision，这个 key 还不存在，它是在 revision {revision} 创建的。";
    Backwards(key: String, end: String)
        "The range is empty because its end, `{end}`, does not sort after its start, `{key}`. The \
         end is exclusive.",
        "范围为空：终点 `{end}` 没有排在起点 `{key}` 之后。范围不包含终点。";
    /// A numbered key was left out because it sorts after the end of the range.
    Numbers(key: String, end: String)
        "`{key}` is outside this range. Keys are sorted as text, not as numbers, so it comes after \
         `{end}`.",
        "`{key}` 不在这个范围内。key 按文本而不是数值排序，所以它排在 `{end}` 后面。";

    OneKey
        "`--prefix` and `--from-key` both set the end of the range. Use only one of them, with a \
         single key.",
        "`--prefix` 和 `--from-key` 都会决定范围的终点。请只用其中一个，并且只写一个 key。";
    NoKey
        "A key is required. To get all keys, use `\"\"` with `--prefix`.",
        "缺少 key；`\"\"` 加上 `--prefix` 表示所有 key。";
    ManyKeys(verb: String)
        "`{verb}` takes one key, or the start and end of a range. For several keys, use a loop.",
        "`{verb}` 只接受一个 key，或者范围的两端：多个 key 要用循环。";
    Compacted(oldest: u64)
        "The history before revision {oldest} has been compacted. The oldest revision you can read \
         is {oldest}.",
        "revision {oldest} 之前的历史已被压缩，现在最早能读到 {oldest}。";
    /// A watch was canceled because the events from its start revision were compacted.
    WatchCompacted(oldest: u64)
        "The changes before revision {oldest} have been compacted, so no watch can report them. Read \
         the keys again, and replace your copy with the result. Then watch from the revision after \
         that read.",
        "revision {oldest} 之前的修改已被压缩，任何监听都收不到了。请重新读取这些 key，用结果整体替换\
         本地副本，再从这次读取的下一个 revision 开始监听。";
    /// A question was typed instead of a command.
    Question
        "The prompt takes only commands. Click “Why?” beside a command or an event, or type your question into the search box of Lessons.",
        "命令行只接受命令。请点击命令或事件旁的“为什么？”，或者把问题输入“课程”页的搜索框。";
    /// A Redis command was typed. The suggested command has the same effect.
    Redis "In etcd, you can use this command instead.", "在 etcd 中可以改用这条命令。";
    Future(newest: u64)
        "The newest revision is {newest}.",
        "目前最新的 revision 是 {newest}。";
    LimitFirst
        "Without `--order`, etcd sorts only the first few keys, so these are not the first of all \
         keys in sort order.",
        "不加 `--order` 时，etcd 只对开头的几个 key 排序，所以这些并不是全部 key 排序后最靠前的。";
    Base64
        "Keys and values are base64-encoded in JSON, because they can contain any bytes.",
        "key 和值可以包含任意字节，所以在 JSON 中使用 base64 编码。";
    PrevKv
        "Nothing was deleted, because this key no longer exists. `--prev-kv` prints deleted \
         values, but does not remove old revisions. To remove those, run a compaction.",
        "这个 key 已不存在，所以没有删除任何内容。`--prev-kv` 只显示被删除的值，不会清除旧的 \
         revision。要清除它们，请执行压缩。";

    RootName
        "Before you can enable authentication, you must create a user named `root`.",
        "必须先有名为 `root` 的用户才能开启认证，这个名字是固定的。";
    NeedsUser
        "Authentication is enabled, so every request needs credentials. Pass them with `--user`.",
        "认证已开启，每个请求都需要凭据。请用 `--user` 提供。";
    Denied(denied: Denied) "{denied}";
    DeniedRoot(user: String)
        "This requires the `root` role, which `{user}` does not have.",
        "这个操作需要 `root` 角色，而 `{user}` 没有该角色。";
    MemberName(name: String)
        "This command takes a member ID, not a name such as `{name}`.",
        "这里要用成员的 ID，不是名字 `{name}`。";
    DeadFirst(name: String)
        "`{name}` is down but still counts toward quorum. Before you add a member, restart it and \
         wait 5 seconds, or remove it if it is gone for good.",
        "`{name}` 已停止，但仍计入多数派。添加成员前，请重启它并等待 5 秒；如果它无法恢复，就移除它。";
    /// Adding a member that is not running yet caused the cluster to lose its quorum. `needed` is
    /// the quorum size.
    Unstarted(name: String, needed: usize, up: usize)
        "`{name}` now counts toward quorum, so the cluster needs {needed} running members but has \
         only {up}. Writes will fail until you start `{name}`.",
        "`{name}` 现在已计入多数派，写入需要 {needed} 个成员在运行（目前 {up} 个）。启动它之前，\
         写入都会失败。";
    /// A member was added but is not running yet.
    FirstStart(name: String)
        "`{name}` was added to the member list, but you still need to start it.",
        "`{name}` 已加入成员列表，但还需要启动它。";
    PeerUrl
        "`--peer-urls` is required. It tells the other members how to reach the new one.",
        "必须指定 `--peer-urls`，其他成员要通过它连接新成员。";
    AskLeader(name: String)
        "Only the leader can transfer leadership. Send this command to `{name}`.",
        "只有 Leader 能移交领导权。请把这条命令发给 `{name}`。";
    /// The command uses TLS or a certificate, but the cluster uses plain HTTP.
    Tls
        "This cluster uses plain HTTP and needs no certificates.",
        "这个集群使用明文 HTTP，不需要证书。";
    /// The member requires a client certificate, and the command has no valid one.
    Certificates
        "This member uses HTTPS and requires a client certificate signed by the cluster's etcd CA.",
        "这个成员使用 HTTPS，要求客户端出示由集群的 etcd CA 签发的证书。";
    Brackets
        "etcdctl cannot connect because the endpoint contains square brackets. Remove them: they \
         are only for IPv6 addresses.",
        "endpoint 中含有方括号，etcdctl 无法连接。请去掉方括号：它只用于 IPv6 地址。";
    Foreign(endpoints: String)
        "No member of this cluster listens on `{endpoints}`. Remove `--endpoints` to use the \
         default endpoint.",
        "这个集群没有成员监听 `{endpoints}`。去掉 `--endpoints` 即可使用默认的 endpoint。";
    Restored(folder: String)
        "The snapshot was restored to `{folder}`. The running members are unchanged. You can start \
         a single-member cluster from that directory.",
        "快照已恢复到 `{folder}`，正在运行的成员不受影响。可以用这个目录启动一个单成员集群。";
    /// A snapshot was restored, but etcd's static Pod manifest still points to the old data
    /// directory.
    Manifest(folder: String)
        "etcd is still using its old data, because its static Pod manifest does not point to \
         `{folder}`.",
        "etcd 仍在使用原来的数据，因为它的静态 Pod 清单还没有指向 `{folder}`。";
    /// Writes fail because the storage quota is exhausted.
    NoSpace
        "While the `NOSPACE` alarm is active, etcd rejects writes that add data. To recover, \
         compact the history (this cannot be undone), defragment one member at a time with the \
         leader last, then disarm the alarm.",
        "`NOSPACE` 告警期间无法写入新数据。先压缩（历史将永久丢弃），再逐个成员整理碎片（Leader 放在最后），最后解除告警。";
}

/// A request that was denied for lack of permission, together with the permissions that its user
/// has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Denied {
    pub user: String,
    /// Whether the request was a write.
    pub write: bool,
    pub asked: KeyBounds,
    /// The ranges that the user's roles grant for this kind of access.
    pub granted: Vec<KeyBounds>,
}

sentences! {
    /// A key or a key range. The end is exclusive.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum KeyBounds;

    Key(key: String) "`{key}`";
    /// All keys with this prefix.
    Prefix(key: String) [key, some = !key.is_empty()]
        "{some|all keys|keys starting with `{key}`}",
        "{some|所有 key|以 `{key}` 开头的 key}";
    Range(from: String, to: String)
        "keys from `{from}` up to but not including `{to}`",
        "从 `{from}` 到 `{to}`（不含）";
    From(from: String) "all keys from `{from}` onward", "从 `{from}` 起的所有 key";
}

impl Denied {
    /// Detects a request for a single key that was denied because keys sort as text: the key sorts
    /// after the end of a granted range although its numeric suffix is smaller. Returns the key and
    /// the range end.
    pub fn key_sorting_past_range_end(&self) -> Option<(&str, &str)> {
        let KeyBounds::Key(key) = &self.asked else {
            return None;
        };
        let (prefix, number) = split_numeric_suffix(key)?;
        let ends = self.granted.iter().filter_map(|bounds| match bounds {
            KeyBounds::Range(from, to) => (from < key && to <= key).then_some(to),
            KeyBounds::Key(_) | KeyBounds::Prefix(_) | KeyBounds::From(_) => None,
        });
        let is_numerically_greater = |to: &&String| {
            split_numeric_suffix(to).is_some_and(|pair| pair.0 == prefix && pair.1 > number)
        };
        let mut ends = ends.filter(is_numerically_greater);
        ends.next().map(|to| (key.as_str(), to.as_str()))
    }
}

/// Splits a key such as `item20` into its prefix and its trailing number. Returns `None` if it does
/// not end in a number.
fn split_numeric_suffix(key: &str) -> Option<(&str, u64)> {
    let prefix = key.trim_end_matches(|ch: char| ch.is_ascii_digit());
    Some((prefix, key[prefix.len()..].parse().ok()?))
}

sentences! { Denied:
    Self { user, write, granted, .. } if granted.is_empty() => [user, write]
        "`{user}` has no role with {write|read|write} permission.",
        "`{user}` 的角色没有任何{write|读|写}权限。";
    denied @ Self { user, write, asked, granted } =>
        [user, write, granted, asked, end = DeniedSuffix(denied.key_sorting_past_range_end(), asked)]
        "`{user}` can only {write|read|write} {granted}, but the request was for {asked}{end}",
        "`{user}` 的{write|读|写}权限只包括 {granted}，而请求的是 {asked}{end}";
}

/// The last part of a permission-denied hint. It explains text ordering or range permissions if
/// they are relevant.
struct DeniedSuffix<'a>(Option<(&'a str, &'a str)>, &'a KeyBounds);

sentences! { DeniedSuffix<'_>:
    Self(Some((key, end)), _) => [key, end]
        ". Keys are sorted as text, not as numbers, so `{key}` comes after `{end}`.",
        "：key 按文本排序，`{key}` 排在 `{end}` 后面。";
    Self(None, KeyBounds::Key(_)) => ".", "。";
    Self(None, _) =>
        ". A range request needs permission for the entire range.",
        "；范围里只要有一部分没有权限，整个请求就会被拒绝。";
}

/// Formats a duration in seconds, truncated to one decimal, such as `2.1 s`.
pub fn format_elapsed(time: Micros) -> String {
    format!("{}.{} s", time.as_secs(), time.as_ms() % 1_000 / 100)
}
