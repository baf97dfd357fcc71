//! The strings of the snapshot report, in English and Chinese.

use units::sentences;

sentences! {
    /// Summary sentences, headings and column names.
    #[derive(Clone, Debug, PartialEq)]
    pub enum ReportString;

    Full(size: String)
        "The database is full ({size}) and rejects writes.",
        "数据库已满（{size}），拒绝写入。";
    AlarmOnly(size: String)
        "The NOSPACE alarm is raised, so the cluster rejects writes. The database is {size}.",
        "NOSPACE 告警已触发，集群拒绝写入。数据库大小为 {size}。";
    NearQuota
        "The file does not record the quota. The default is 2 GiB, and etcd rejects writes beyond it, \
         so check `--quota-backend-bytes`.",
        "文件里没有记录配额。默认配额是 2 GiB，超出后 etcd 会拒绝写入，请检查 `--quota-backend-bytes`。";
    UnreadRecords
        "At most 131,072 pages of leases, roles or users are read, and this file has more. Their count is \
         therefore too low, the rest were not checked for damage, and the savings of a cleanup are unknown.",
        "租约、角色或用户最多只读取 131,072 页，而这个文件超出了上限。因此它们的数量偏低，其余的页没有检查是否损坏，\
         也无法估算清理能释放多少空间。";
    Shrinks(size: String)
        "Compaction and defragmentation would shrink the file to {size}.",
        "压缩和碎片整理可将文件缩小到 {size}。";
    OfflineDefrag
        "the script stops on etcd 3.5.0 to 3.5.5, where a crash during `etcdctl defrag` can corrupt the member. There, take one \
         member at a time: once it logs `finished scheduled compaction`, stop it, run `etcdutl defrag --data-dir` \
         as the user that owns the data, start it, and wait until it has rejoined",
        "在 etcd 3.5.0 到 3.5.5 上，`etcdctl defrag` 期间崩溃可能损坏成员的数据，所以脚本会停止。对这些版本，请逐个处理成员：\
         等它的日志出现 `finished scheduled compaction`，停止它，以数据属主的身份执行 `etcdutl defrag --data-dir`，\
         再启动它，并等它重新加入集群";
    Holds(size: String)
        "The database is {size} and has no alarms.",
        "数据库大小为 {size}，没有告警。";
    Fills(name: String, share: String, is_history: bool)
        "`{name}` uses {share} of the file{is_history||, mostly for old revisions}.",
        "`{name}` 占 {share}{is_history||，其中大部分是旧值}。";
    LeasesFill(leases: String, share: String)
        "{leases} leases use {share} of the file.",
        "{leases} 个租约占 {share}。";
    LeasesLeak(leases: String)
        "{leases} leases have no keys attached. Look for a client that creates leases and never \
         revokes them.",
        "其中 {leases} 个租约没有关联任何 key：请查找只申请租约却不撤销的客户端。";
    RolesFill(roles: String, is_one: bool, share: String)
        "{roles} {is_one|roles take|role takes} up {share} of the file.",
        "{roles} 个角色占 {share}。";
    UsersFill(users: String, is_one: bool, share: String)
        "{users} {is_one|users take|user takes} up {share} of the file.",
        "{users} 个用户占 {share}。";
    Damaged(size: String)
        "This file ({size}) is damaged: don't rely on it as a backup.",
        "这个文件（{size}）已损坏：不要把它当作可靠的备份。";
    CorruptAlarm
        "The CORRUPT alarm is raised: the members' data differs. The alarm may name a healthy member, so \
         compare hashes, and replace the member that differs from the majority. Do that before any cleanup, because `etcdctl alarm disarm` clears this alarm too.",
        "CORRUPT 告警已触发：各成员的数据不一致。告警指出的可能是健康的成员，所以请比较哈希，\
         替换与多数成员不同的那一个。请先完成这一步再做清理，因为 \
         `etcdctl alarm disarm` 也会清除这个告警。";
    Written(name: String, times: String)
        "The key `{name}` was written {times} times.",
        "key `{name}` 被写入了 {times} 次。";
    StillKept(revisions: String)
        "The file still contains {revisions} revisions of that key.",
        "文件中仍保留着这个 key 的 {revisions} 个 revision。";
    GrowsBack
        "If its client keeps writing this often, that history returns after a cleanup.",
        "如果它的客户端继续这样频繁写入，清理之后历史版本还会再涨回来。";
    WrittenBy(name: String, times: String, writer: String, is_full: bool)
        "The key `{name}` was written {times} times, most recently by `{writer}`{is_full||. Stop \
         that client before you free space}.",
        "key `{name}` 被写入了 {times} 次，最近一次来自 \
         `{writer}`{is_full||。释放空间之前，请先停止这个客户端}。";

    InUse(name: String, share: String, objects: String)
        "`{name}` accounts for {share} of the live data. Largest objects: {objects}.",
        "`{name}` 占现有数据的 {share}。最大的对象：{objects}。";

    Release(release: String) "etcd {release}", "etcd {release}";
    Revision(revision: u64) "revision {revision}", "revision {revision}";
    Compacted(revision: u64) "compacted at {revision}", "已压缩到 {revision}";
    Counts(keys: String, revisions: String)
        "{keys} keys ({revisions} revisions)",
        "{keys} 个 key，共 {revisions} 个 revision";
    Saved(date: String) "last write {date} UTC", "最后写入 {date} UTC";
    NoChecksum
        "no checksum (normal for a member's `db` file, but `etcdutl snapshot restore` rejects a snapshot without one)",
        "没有校验和（成员的 `db` 文件本就没有，但 `etcdutl snapshot restore` 会拒绝没有校验和的快照）";
    Unchecked "SHA-256 not verified", "SHA-256 未校验";
    Checking "SHA-256 not verified yet", "SHA-256 尚未校验";
    Right "SHA-256 verified", "SHA-256 校验通过";
    Wrong
        "SHA-256 MISMATCH: `etcdutl snapshot restore` will reject this file",
        "SHA-256 不匹配：`etcdutl snapshot restore` 会拒绝这个文件";
    Estimate(share: String)
        "These figures are estimates: only {share} of the file has been read.",
        "这些数字是估算值：目前只读取了文件的 {share}。";

    Space "Space usage in bytes", "空间占用（字节）";
    Live "live values", "当前值";
    History "history", "历史版本";
    Waste "page waste", "页内浪费";
    Free "free pages", "空闲页";
    Leases "leases", "租约";
    Roles "roles", "角色";
    Users "users", "用户";
    Rest "other", "其他";
    All "total", "合计";

    Advice "To free space, run these commands in order", "按顺序执行以下命令以释放空间";
    Smaller
        "Optional: to shrink the file, run these commands in order",
        "可选：按顺序执行以下命令可缩小文件";
    Leaves(does: String, size: String, used: String)
        "{does} (size afterward: {size}, {used} in use)",
        "{does}（执行后大小为 {size}，实际使用 {used}）";
    Connection(line: &'static str)
        "on a kubeadm control plane, run this first: `{line}`",
        "如果是 kubeadm 控制平面，请先执行：`{line}`";

    Groups "Largest key groups", "占用最多的 key 分组";
    Busiest "Keys with the most revisions", "revision 最多的 key";
    Bytes "bytes", "字节";
    LiveBytes "live bytes", "当前值字节";
    Revisions "revisions kept", "保留的 revision";
    Keys "keys", "key 数";
    Writes "total writes", "累计写入";
    Unknown "unknown", "未知";
    RatePeriod(period: String)
        "Write rates are averaged over the {period} of history in this file.",
        "每小时写入次数是文件所保留历史（最后 {period}）内的平均值。";
    Seconds(count: u64) "{count} seconds", "{count} 秒";
    Minutes(count: u64) "{count} minutes", "{count} 分钟";
    Hours(count: String) "{count} hours", "{count} 小时";
    Damage "File damage", "损坏情况";

    Same
        "No differences: both files contain the same keys, with the same values and revisions.",
        "没有差异：两个文件的 key、值和 revision 都相同。";
    Changed(appeared: String, vanished: String, written: String)
        "Keys: {appeared} added, {vanished} removed, {written} modified.",
        "新增 {appeared} 个 key，删除 {vanished} 个，修改 {written} 个。";
    Grown "Size changes", "占用变化";
    BytesBefore "bytes before", "之前字节";
    BytesAfter "bytes after", "之后字节";
    KeysBefore "keys before", "之前 key 数";
    KeysAfter "keys after", "之后 key 数";
    Objects "Largest changes", "变化最大的 key";
    Appeared "added", "新增";
    Vanished "removed", "删除";
    Rewritten "modified", "修改";
}
