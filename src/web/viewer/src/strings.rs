//! All strings of the snapshot viewer, in English and Chinese.

use units::sentences;

sentences! {
    /// The viewer's labels and messages.
    #[derive(Clone, Debug, PartialEq)]
    pub enum ViewerText;

    Title "Snapshot viewer", "快照查看器";
    Close "Close", "关闭";
    Help "Help", "帮助";
    HelpUrl "./manual/snapshots.en.html", "./manual/snapshots.zh.html";
    OpenFile "Open a file…", "打开文件……";
    OpenFolder "Open a directory…", "打开目录……";
    CompareWithAnother "Compare with another file…", "与另一个文件比较……";
    Copy "Copy", "复制";
    Copied "Copied", "已复制";
    NotCopied "Couldn't copy", "复制失败";
    ShowMore(left: String) "Show more ({left} remaining)", "显示更多，还有 {left} 个";
    NoMatches "No matches.", "没有匹配项。";
    /// The privacy notice on the start screen.
    PrivacyNotice
        "The file is read locally in your browser and is never uploaded.",
        "文件只在浏览器本地读取，不会上传。";
    Opening "Opening the file…", "正在打开文件……";

    Extracting(done: String) "Extracting the archive: {done}", "正在解压：{done}";
    StopExtracting "Stop", "停止";

    // Errors when opening a file.
    ExtractionCanceled
        "Extraction was canceled. Open the file again to retry.",
        "已取消解压。重新打开文件即可重试。";
    TooManyFiles
        "The limit is 20,000 files. Choose the snapshot or the member's data directory itself.",
        "最多只能打开 20,000 个文件。请直接选择快照或成员的数据目录。";
    FileGone
        "Couldn't read the file because it was moved or modified after you opened it. Open it \
         again.",
        "无法读取文件：文件在打开后被移动或修改。请重新打开。";
    NotEtcd
        "This file is not an etcd database. Open a snapshot created by `etcdctl snapshot save`, \
         or `member/snap/db` from a member's data directory.",
        "这个文件不是 etcd 数据库。请打开 `etcdctl snapshot save` 保存的快照，或成员数据目录中的 \
         `member/snap/db`。";

    // The start screen, before a file is open.
    DropPrompt
        "Drop an etcd snapshot anywhere on this page to see what takes up space, which clients \
         write the most and how each object changed. You can also drop a member's `db` file, a \
         whole data directory, or a `.gz`, `.zip` or `.tar.gz` archive.",
        "把 etcd 快照拖到页面任意位置，即可查看空间占用、主要写入者和每个对象的历史。也支持成员的 \
         `db` 文件、整个数据目录，以及 `.gz`、`.zip` 或 `.tar.gz` 压缩包。";
    Example "Open an example", "打开示例";
    NoExample
        "Couldn't download the example. Check your connection and try again.",
        "无法下载示例。请检查网络后重试。";
    HowTo "How to save a snapshot", "如何保存快照";
    Standalone "Standalone etcd", "独立部署的 etcd";
    SavedIn(place: &'static str) "The snapshot is saved in `{place}`.", "快照保存在 `{place}`。";

    // The space usage bar.
    SpaceUsage(size: String) "Space usage ({size} total)", "空间占用（共 {size}）";
    Live "live values", "当前值";
    LiveAbout "the current value of each key", "每个 key 的当前值";
    History "history", "历史版本";
    HistoryAbout "old values and tombstones; freed by compaction", "旧值和墓碑，压缩后释放";
    Waste "page waste", "页内浪费";
    WasteAbout
        "unused space inside pages; freed by a cleanup",
        "数据页中未用满的部分，清理后释放";
    Free "free pages", "空闲页";
    FreeAbout
        "reused by new writes; released by defragmentation",
        "可供新的写入重用，碎片整理后释放";
    LeasesPart "leases", "租约";
    RolesPart "roles", "角色";
    UsersPart "users", "用户";
    InTotal(count: String) "{count} in total", "共 {count} 个";
    Rest "other", "其他";
    RestAbout "B+tree overhead and etcd metadata", "B+ 树开销和 etcd 元数据";
    ReadingFile(done: String)
        "Reading the file ({done}). Sizes are estimates.",
        "正在读取文件（{done}），当前大小为估算值。";
    Stop "Stop reading", "停止读取";
    Stopped(done: String)
        "Reading stopped at {done}. Sizes and counts are estimates.",
        "已在 {done} 处停止读取，大小和数量为估算值。";

    // File details.
    FileDetails "File details", "文件信息";
    Alarms "Alarm", "告警";
    AlarmAt(alarm: String, member: String) "{alarm} on member {member}", "{alarm}，成员 {member}";
    Revision "Revision", "Revision";
    Compacted(revision: u64) "compacted at {revision}", "已压缩到 {revision}";
    NeverCompacted "never compacted", "从未压缩";
    Release "Version", "版本";
    LastWrite "Last write", "最后写入";
    Ago(time: String) "{time} ago", "{time}前";
    Days(count: u64) "{count} {count|days|day|days}", "{count} 天";
    Hours(count: u64) "{count} {count|hours|hour|hours}", "{count} 小时";
    Minutes(count: u64) "{count} {count|minutes|minute|minutes}", "{count} 分钟";
    Checksum "Checksum", "校验和";
    DigestNone
        "no SHA-256 (normal for a `db` file copied from a data directory, but `etcdutl \
         snapshot restore` rejects a snapshot without one)",
        "没有 SHA-256（从数据目录复制的 `db` 文件本就没有，但 `etcdutl snapshot restore` 会拒绝这样的快照）";
    DigestUnchecked "SHA-256 not verified", "SHA-256 未校验";
    DigestChecking "SHA-256 not verified yet", "SHA-256 尚未校验";
    DigestRight "SHA-256 verified", "SHA-256 校验通过";
    DigestWrong
        "SHA-256 mismatch: `etcdutl snapshot restore` will reject this file",
        "SHA-256 不匹配：`etcdutl snapshot restore` 会拒绝这个文件";
    Keys "Keys", "Key";
    Counts(keys: String, revisions: String)
        "{keys} ({revisions} revisions)",
        "{keys} 个，共 {revisions} 个 revision";
    Damage "File damage", "损坏情况";

    // Cleanup commands, and loading the data into the simulator.
    LargestGroups "Largest key groups", "占用最多的 key 分组";
    SizeWithHistory "Size, with history", "大小（含历史）";
    OnKubeadm "on a kubeadm control plane, run this first", "如果是 kubeadm 控制平面，请先执行这条命令";
    Advice "Recommended cleanup", "清理建议";
    Rehearse "Rehearse on a copy", "在副本上演练";
    RehearseAbout
        "Start a simulated cluster with this data and try your commands before you run them in \
         production.",
        "用这些数据启动模拟集群，先试运行命令，再到生产环境执行。";
    StartingCluster "Starting the cluster…", "正在启动集群……";
    ChooseKeysToLoad(most: String)
        "The simulator can load up to {most}. Choose which keys to load. Only their current \
         values are loaded, without history.",
        "模拟集群最多能加载 {most}。请选择要加载的 key；只加载当前值，不含历史版本。";
    ChooseKeysLater
        "You can choose which keys to load once the whole file has been read.",
        "读完整个文件后才能选择要加载的 key。";
    Part "Key prefix or kind", "key 前缀或资源类型";
    PartPlaceholder "all keys", "全部 key";
    PartSummary(prefix: String, keys: u64, size: String)
        "{prefix}: {keys} {keys|keys|key|keys}, {size}",
        "{prefix}：{keys} 个 key，{size}";
    PartNone(prefix: String)
        "No keys match {prefix}. Enter a key prefix such as `/registry/pods/`, or a kind such as \
         `pods`.",
        "没有与 {prefix} 匹配的 key。请输入 key 前缀（如 `/registry/pods/`）或资源类型（如 \
         `pods`）。";
    PartLarge(prefix: String, size: String, most: String)
        "{prefix}: {size} exceeds the {most} limit. Select fewer keys, such as a single namespace.",
        "{prefix}：{size}，超过 {most} 的上限。请缩小范围，例如只选一个命名空间。";
    ReadingPart "Reading the selected keys…", "正在读取所选的 key……";
    SavePart "Save selected keys", "保存所选的 key";
    SavePartAbout
        "After a page reload, the simulated cluster needs these keys again. Save them to a file \
         now, and open that file when prompted.",
        "刷新页面后，模拟集群需要重新加载这些 key。请先把它们保存为文件，届时按提示打开该文件。";
    Report "Copy this report", "复制这份报告";
    ReportAbout
        "The report contains key names and sizes, but no values.",
        "报告只包含 key 的名称和大小，不包含值。";

    // The lists of keys, writes and leases.
    Lists "Database contents", "数据库内容";
    Names "Names", "名称";
    Busiest "Most written", "写入最多";
    Latest "Recent writes", "最近写入";
    Leases "Leases", "租约";
    Filter "Find by path, kind or name", "按路径、类型或名称查找";
    FilterPlaceholder "pods -n shop, deploy/web, /registry/…", "pods -n shop、deploy/web、/registry/……";
    Order "Sort order", "排序";
    ByBytes "by size", "按大小";
    ByRevisions "by revisions", "按 revision 数";
    ByWrites "by total writes", "按累计写入次数";
    ByWriteRate "by writes per hour", "按每小时写入次数";
    ByName "by name", "按名称";
    Everything "all keys", "全部 key";
    Name "Name", "名称";
    Size "Size", "大小";
    Revisions "Revisions kept", "保留的 revision";
    TotalWrites "Total writes", "累计写入";
    WriteRate "Writes per hour", "每小时写入";
    When "Time (UTC)", "时间（UTC）";
    Deleted "deleted", "已删除";
    FromWal "from the WAL", "来自 WAL";
    Unconfirmed "from the WAL; may not be committed", "来自 WAL，可能尚未提交";
    Id "ID", "ID";
    Expires "Expires (UTC)", "到期（UTC）";
    Ttl "TTL", "TTL";
    Seconds(count: i64) "{count} s", "{count} 秒";
    FirstLeases(listed: String, all: String)
        "Showing the first {listed} of {all} leases.",
        "共 {all} 个租约，这里列出前 {listed} 个。";
    NoLeases "No leases found.", "没有租约。";

    // Writes by manager.
    Writers "Writers", "写入者";
    Manager "Manager", "管理者（manager）";
    WritesKept "Writes kept", "保留的写入";
    Objects "Objects", "对象数";
    MostWritten(name: String, writes: String)
        "most written: {name} ({writes})",
        "写入最多：{name}（{writes}）";
    WritersAbout(unattributed: String)
        "Each write is attributed to the most recent field manager in the Kubernetes object's \
         `managedFields`. Writes without a manager: {unattributed}.",
        "文件中的每次写入都计入对象 `managedFields` 里时间最新的管理者。没有记录管理者的写入：\
         {unattributed} 次。";
    WritersLoading "Reading every value in the file…", "正在读取文件中的所有值……";
    NeedsWholeFile
        "This list is available once the whole file has been read.",
        "读完整个文件后才能显示这个列表。";

    // Deleted objects.
    DeletedTab "Deleted", "已删除";
    DeletedAt "Deleted (UTC)", "删除时间（UTC）";
    NoneDeleted
        "No deleted keys found. The file only contains deletions made since the last compaction.",
        "没有找到已删除的 key。文件只记录上次压缩之后的删除。";
    ValueCompacted "value compacted", "值已被压缩";
    CopyAll(objects: String) "Copy all as YAML ({objects})", "全部复制为 YAML（{objects}）";
    IncludeSecrets "Include secret values", "包含机密内容";
    ReviewFirst
        "Review the YAML before you apply it. It may include objects that Kubernetes recreates \
         automatically, such as the Pods of a Deployment.",
        "apply 之前请先检查 YAML：其中可能包含控制器会自动重建的对象，例如 Deployment 的 Pod。";
    Warnings(count: String) "Skipped or incomplete: {count}", "已跳过或不完整：{count} 个";
    TooManyToCopy
        "Too much data to copy at once. Narrow the search, or run `etcdscope db FILE --deleted \
         --apply`.",
        "内容太多，无法一次复制。请缩小查找范围，或运行 `etcdscope db FILE --deleted --apply`。";

    // Comparing two files.
    Compared "What changed", "变化";
    Changes(old: String, new: String, appeared: String, vanished: String, written: String)
        "Changes to keys between {old} and {new}: {appeared} added, {vanished} removed, {written} \
         modified.",
        "从 {old} 到 {new}：新增 {appeared} 个 key，删除 {vanished} 个，修改 {written} 个。";
    SameKeys(old: String, new: String)
        "No differences: {old} and {new} contain the same keys at the same revisions.",
        "没有差异：{old} 和 {new} 的 key 及其 revision 都相同。";
    ByResource "Size changes", "占用变化";
    ByKey "Keys", "Key";
    Before "Before", "之前";
    After "After", "之后";
    Difference "Difference", "差异";
    Appeared "added", "新增";
    Vanished "removed", "删除";
    Written "modified", "修改";

    // The selected object.
    Object "Selected object", "所选对象";
    Choose
        "Select a key to see its value at each stored revision.",
        "选择一个 key，查看它在各个 revision 的值。";
    Version "Revision", "Revision";
    Earlier "Earlier", "更早";
    Later "Later", "更晚";
    FullValue "Full value", "完整内容";
    Diff "Diff", "差异";
    OldestRevision
        "This is the oldest stored revision, so there is nothing to compare it with.",
        "这是文件中保留的最早的 revision，没有可比较的内容。";
    NothingChanged "Nothing changed.", "没有改动。";
    Redacted "Secret values are redacted.", "机密内容已隐藏。";
    ShowSecrets "Show secrets", "显示机密内容";
    HideSecrets "Hide secrets", "隐藏机密内容";
    Decoded "Decoded values", "解码后的值";
    Binary "binary data, shown with escape sequences", "二进制内容，以转义形式显示";
    CopyApply "Copy for kubectl apply", "复制用于 kubectl apply";
    ManagedFieldsSummary(lines: usize) "managedFields, {lines} lines", "managedFields，{lines} 行";
    DeletedAtRevision(revision: u64)
        "Deleted at revision {revision}. Its last value:",
        "已在 revision {revision} 删除。删除前的值：";
}
