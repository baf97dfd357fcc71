//! Every text of the viewer, in English and Chinese.

use units::sentences;

sentences! {
    /// What stands on the screens.
    #[derive(Clone, Debug, PartialEq)]
    pub enum Word;

    Title "A real etcd database", "真实的 etcd 数据库";
    Close "Close", "关闭";
    OpenFile "Open a file…", "打开文件……";
    OpenFolder "Open a folder…", "打开目录……";
    Another "Compare with another…", "与另一个文件比较……";
    Copy "Copy", "复制";
    Copied "Copied", "已复制";
    NotCopied "Couldn't copy", "复制失败";
    More(left: String) "Show more, {left} left", "显示更多，还有 {left} 个";
    Nothing "Nothing fits.", "没有符合的内容。";
    /// The promise of the first screen.
    Stays
        "The file is read here, in this browser. Nothing of it is sent anywhere.",
        "文件只在这个浏览器里读取，内容不会发送到任何地方。";
    Opening "Opening the file…", "正在打开文件……";

    Unpacks(done: String) "Unpacking the archive: {done}", "正在解压：{done}";
    StopUnpacking "Stop", "停止";

    // What can't be shown.
    Unpacked
        "Unpacking was stopped. Open the file again to begin anew.",
        "已停止解压。重新打开文件即可再次开始。";
    FileGone
        "The file can't be read any more: it was moved or changed since it was \
         opened. Open it again.",
        "文件已无法读取：打开之后它被移动或修改了。请重新打开。";
    NotEtcd
        "This is no etcd database. Open what `etcdctl snapshot save` wrote, or the `db` in a \
         member's folder `member/snap`.",
        "这不是 etcd 数据库。请打开 `etcdctl snapshot save` 保存的文件，或成员目录 `member/snap` 中的 `db`。";

    // The empty place.
    Drop
        "Drop an etcd snapshot anywhere on this page: you see what fills it, who writes, and what \
         each object said. A member's `db`, its whole data folder, `.gz`, `.zip` and `.tar.gz` do \
         as well.",
        "把 etcd 快照拖到页面任意位置，就能看到什么占用了空间、谁在写入，以及每个对象的内容。\
         成员的 `db` 文件、整个数据目录、`.gz`、`.zip` 和 `.tar.gz` 也可以。";
    Example "Look at an example", "看一个示例";
    NoExample
        "It could not be fetched: check the connection, and try again.",
        "没有取到示例：请检查网络后重试。";
    HowTo "How to get one", "如何得到快照";
    Plain "etcd by itself", "单独运行的 etcd";
    LiesIn(place: &'static str) "It then lies in `{place}`.", "文件在 `{place}`。";

    // The bar.
    Adds(size: String) "Where the {size} of the file are", "文件的 {size} 用在哪里";
    Live "live values", "当前值";
    LiveAbout "the last value of each key that is there", "每个现有 key 的最新值";
    History "history", "历史版本";
    HistoryAbout "earlier values and deletions, until a compaction", "旧值和删除标记，压缩后释放";
    Waste "page waste", "页内浪费";
    WasteAbout "unused space inside pages, until a defragmentation", "数据页中未用满的部分，碎片整理后释放";
    Free "free pages", "空闲页";
    FreeAbout "used again by new writes; given back by a defragmentation", "新的写入会重用，碎片整理后归还给磁盘";
    LeasesPart "leases", "租约";
    RolesPart "roles", "角色";
    UsersPart "users", "用户";
    InTotal(count: String) "{count} in total", "共 {count} 个";
    Rest "the rest", "其余";
    RestAbout "the tree itself and etcd's own records", "树结构和 etcd 自己的记录";
    Reads(done: String) "An estimate: {done} read", "估算值：已读取 {done}";
    Stop "Stop reading", "停止读取";
    Stopped(done: String)
        "Reading was stopped after {done}: sizes and counts are an estimate.",
        "读取到 {done} 时停止：大小和数量是估算值。";

    // What is known of the file.
    Facts "The file", "文件信息";
    Alarms "Alarm", "警报";
    AlarmAt(alarm: String, member: String) "{alarm} on member {member}", "{alarm}，成员 {member}";
    Revision "Revision", "Revision（版本号）";
    Compacted(revision: u64) "compacted at {revision}", "已压缩到 {revision}";
    NeverCompacted "never compacted", "从未压缩";
    Release "Release", "版本";
    Saved "Last write", "最后写入";
    Ago(time: String) "{time} ago", "{time}前";
    Days(count: u64) "{count} {count|days|day|days}", "{count} 天";
    Hours(count: u64) "{count} {count|hours|hour|hours}", "{count} 小时";
    Minutes(count: u64) "{count} {count|minutes|minute|minutes}", "{count} 分钟";
    Checksum "Checksum", "校验和";
    DigestNone
        "no SHA-256 at its end: a member's own file has none",
        "末尾没有 SHA-256：成员自己的文件不带校验值";
    DigestUnchecked "its SHA-256 was not checked", "未核对 SHA-256";
    DigestChecking "its SHA-256 is not checked yet", "尚未核对 SHA-256";
    DigestRight "its SHA-256 is correct", "SHA-256 正确";
    DigestWrong
        "its SHA-256 is wrong, so `etcdutl snapshot restore` refuses it",
        "SHA-256 不正确，`etcdutl snapshot restore` 会拒绝它";
    Keys "Keys", "Key";
    Counts(keys: String, revisions: String)
        "{keys}, in {revisions} revisions",
        "{keys} 个，共 {revisions} 个 revision";
    Damage "Damage", "损坏情况";

    // What helps.
    Advice "What helps", "怎么处理";
    Play "Play on a copy", "在副本上试一试";
    PlayAbout
        "Simulated members start with this content: try out there what you would do in earnest.",
        "用这些内容启动模拟集群：真正操作之前，可以先在那里试。";
    PlayBegins "The members are starting…", "成员正在启动……";
    PlayPart(most: String)
        "Simulated members take up to {most}: choose a part, as it is now, without its history.",
        "模拟集群最多能装入 {most}：请选择一部分 key，只装入当前值，不含历史版本。";
    PlayWaits
        "A part can be chosen once the whole file is read.",
        "读完整个文件后才能选择一部分。";
    Part "Path or kind", "路径或类型";
    PartLike "all keys", "全部 key";
    PartHolds(prefix: String, keys: u64, size: String)
        "{prefix}: {keys} {keys|keys|key|keys}, {size}",
        "{prefix}：{keys} 个 key，{size}";
    PartNone(prefix: String)
        "No key begins with {prefix}. Type a path as `/registry/pods/`, or a kind as `pods`.",
        "没有以 {prefix} 开头的 key。请输入路径，例如 `/registry/pods/`，或类型，例如 `pods`。";
    PartLarge(prefix: String, size: String, most: String)
        "{prefix} has {size}, more than {most}: choose less, such as one namespace.",
        "{prefix} 有 {size}，超过 {most}：请缩小范围，例如只选一个命名空间。";
    PartReads "Reading that part…", "正在读取这一部分……";
    SavePart "Save this part", "保存这一部分";
    SavePartAbout
        "After a reload the page asks for this part: save it to go on then.",
        "刷新页面后需要重新提供这一部分：想以后继续，请先保存。";
    Report "Copy this report", "复制这份报告";
    ReportAbout "Sizes and names, no values.", "只有大小和名称，没有值。";

    // Who, what, when.
    Lists "What is in it", "内容";
    Names "Names", "名称";
    Busiest "Most written", "写入最多";
    Latest "Last writes", "最近写入";
    Leases "Leases", "租约";
    Filter "Find by path, kind or name", "按路径、类型或名称查找";
    FilterLike "pods -n shop, deploy/web, /registry/…", "pods -n shop、deploy/web、/registry/……";
    Order "Order", "排序";
    ByBytes "by size", "按大小";
    ByRevisions "by revisions", "按 revision 数";
    ByWrites "by total writes", "按累计写入次数";
    ByPace "by writes per hour", "按每小时写入次数";
    ByName "by name", "按名称";
    Everything "all keys", "全部 key";
    Name "Name", "名称";
    Size "Size", "大小";
    Revisions "Revisions kept", "保留的 revision";
    TotalWrites "Total writes", "累计写入";
    Pace "Writes per hour", "每小时写入";
    When "When, UTC", "时间（UTC）";
    Deleted "deleted", "已删除";
    InLog "from the member's log", "来自成员日志";
    Unconfirmed
        "from the member's log; the cluster may not have agreed on it",
        "来自成员日志，集群可能尚未确认";
    Id "ID", "ID";
    Ends "Ends, UTC", "到期（UTC）";
    Ttl "TTL", "TTL";
    Seconds(count: i64) "{count} s", "{count} 秒";
    FirstLeases(listed: String, all: String)
        "The first {listed} of {all} leases.",
        "共 {all} 个租约，这里列出前 {listed} 个。";
    NoLeases "No key is bound to a lease.", "没有租约。";

    // Writes by manager.
    Writers "Writers", "写入者";
    Manager "Manager", "管理者（manager）";
    WritesKept "Writes kept", "保留的写入";
    Objects "Objects", "对象数";
    MostWritten(name: String, writes: String) "most often {name} ({writes})", "写入最多：{name}（{writes}）";
    WritersAbout(unattributed: String)
        "Each write in the file counts for the latest manager in the object's `managedFields`. \
         Writes that name no manager: {unattributed}.",
        "文件中的每次写入都计入对象 `managedFields` 里时间最新的管理者。没有记录管理者的写入：{unattributed} 次。";
    WritersLoading "Reading every value in the file…", "正在读取文件中的所有值……";
    NeedsWholeFile
        "This list is available once the whole file has been read.",
        "读完整个文件后才能显示这个列表。";

    // Deleted objects.
    DeletedTab "Deleted", "已删除";
    DeletedAt "Deleted, UTC", "删除时间（UTC）";
    NoneDeleted
        "No deleted keys found. The file only knows deletions since its last compaction.",
        "没有找到已删除的 key。文件只记录上次压缩之后的删除。";
    ValueCompacted "value compacted", "值已被压缩";
    CopyAll(objects: String) "Copy all as YAML ({objects})", "全部复制为 YAML（{objects}）";
    IncludeSecrets "Include secret values", "包含机密内容";
    ReviewFirst
        "Review the YAML before you apply it. It includes objects that controllers recreate by \
         themselves, such as the Pods of a Deployment.",
        "apply 之前请先检查 YAML：其中也包含控制器会自行重建的对象，例如 Deployment 的 Pod。";
    Warnings(count: String) "Skipped or incomplete: {count}", "已跳过或不完整：{count} 个";
    TooManyToCopy
        "That is too much to copy at once. Narrow the search, or run \
         `etcdscope db FILE --deleted --apply`.",
        "内容太多，无法一次复制。请缩小查找范围，或运行 `etcdscope db FILE --deleted --apply`。";

    // Two files.
    Compared "What changed", "变化";
    Changes(old: String, new: String, appeared: String, vanished: String, written: String)
        "From {old} to {new}: {appeared} keys appeared, {vanished} vanished, \
         {written} were written.",
        "从 {old} 到 {new}：新增 {appeared} 个 key，消失 {vanished} 个，改写 {written} 个。";
    SameKeys(old: String, new: String)
        "{old} and {new} hold the same keys, last written at the same revisions.",
        "{old} 和 {new} 的 key 相同，最后写入的 revision 也相同。";
    ByResource "What grew", "占用变化";
    ByKey "Keys", "Key";
    Before "Before", "之前";
    After "After", "之后";
    Difference "Difference", "差异";
    Appeared "appeared", "新增";
    Vanished "vanished", "消失";
    Written "written", "改写";

    // One object.
    Object "The object", "对象";
    Choose
        "Choose a key: here you read what it said, at each revision that is kept.",
        "选择一个 key，就能在这里读到它在每个保留版本中的内容。";
    Version "Revision", "Revision";
    Earlier "Earlier", "更早";
    Later "Later", "更晚";
    AsWhole "Whole", "全文";
    AsChange "What changed", "改动";
    First "The first revision that is kept: nothing to compare with.", "这是保留的第一个版本，没有可比较的内容。";
    Same "Nothing changed.", "没有改动。";
    Covered "Secret values are covered.", "机密内容已遮住。";
    Uncover "Show them", "显示";
    Cover "Cover them again", "重新遮住";
    Decoded "Decoded values", "解码后的值";
    Binary "binary, shown with escapes", "二进制内容，以转义形式显示";
    CopyApply "Copy for kubectl apply", "复制用于 kubectl apply";
    Folded(lines: usize) "managedFields, {lines} lines", "managedFields，{lines} 行";
    Gone(revision: u64)
        "Deleted at revision {revision}. Its last value:",
        "在 revision {revision} 被删除。最后的内容：";
}
