//! What stands in a report, in English and Chinese.

use units::sentences;

sentences! {
    /// Headings, names of columns, and facts.
    #[derive(Clone, Debug, PartialEq)]
    pub enum Word;

    Full(size: String) "Full at {size}: it takes no writes.", "已满（{size}），不再接受写入。";
    Holds(size: String) "{size}, without an alarm.", "{size}，没有警报。";
    Fills(name: String, share: String, is_history: bool)
        "`{name}` takes {share} of it{is_history||, most of that earlier values}.",
        "`{name}` 占 {share}{is_history||，其中大部分是旧值}。";
    LeasesFill(leases: String, share: String)
        "{leases} leases take {share} of it.",
        "{leases} 个租约占 {share}。";
    LeasesLeak(leases: String)
        "{leases} of them have no keys: look for a client that grants leases and never revokes them.",
        "其中 {leases} 个没有关联任何 key：请查找只申请租约却不撤销的客户端。";
    RolesFill(roles: String, is_one: bool, share: String)
        "{roles} {is_one|roles take|role takes} {share} of it.",
        "{roles} 个角色占 {share}。";
    UsersFill(users: String, is_one: bool, share: String)
        "{users} {is_one|users take|user takes} {share} of it.",
        "{users} 个用户占 {share}。";
    Damaged(size: String)
        "This file ({size}) is damaged: don't rely on it as a backup.",
        "这个文件（{size}）已损坏：不要把它当作可靠的备份。";
    CorruptAlarm
        "A member has the CORRUPT alarm: its data differs from that of the others.",
        "有成员触发了 CORRUPT 警报：它的数据与其他成员不一致。";
    Written(name: String, times: String)
        "`{name}` alone was written {times} times.",
        "仅 `{name}` 就写入了 {times} 次。";
    StillKept(revisions: String)
        "The file still holds {revisions} revisions of it.",
        "文件中仍保留着它的 {revisions} 个 revision。";
    WrittenBy(name: String, times: String, writer: String, is_full: bool)
        "`{name}` alone was written {times} times, last by `{writer}`{is_full||: stop that first}.",
        "仅 `{name}` 就写入了 {times} 次，最后由 `{writer}` 写入{is_full||：请先停掉它}。";

    InUse(name: String, share: String, objects: String)
        "Of what is there now, {share} is `{name}`. The largest: {objects}.",
        "现有数据中 `{name}` 占 {share}。最大的是 {objects}。";

    Release(release: String) "etcd {release}", "etcd {release}";
    Revision(revision: u64) "revision {revision}", "revision {revision}";
    Compacted(revision: u64) "compacted at {revision}", "已压缩到 {revision}";
    Counts(keys: String, revisions: String)
        "{keys} keys in {revisions} revisions",
        "{keys} 个 key，共 {revisions} 个 revision";
    Saved(date: String) "last write {date} UTC", "最后写入 {date} UTC";
    Unchecked "SHA-256 not checked", "未核对 SHA-256";
    Checking "SHA-256 not checked yet", "尚未核对 SHA-256";
    Right "SHA-256 right", "SHA-256 正确";
    Wrong
        "SHA-256 WRONG: `etcdutl snapshot restore` refuses it",
        "SHA-256 错误：`etcdutl snapshot restore` 会拒绝它";
    Estimate(share: String) "An estimate: {share} of the file is read.", "估算值：已读取文件的 {share}。";

    Space "Where its bytes are", "空间用在哪里";
    Live "live values", "当前值";
    History "history", "历史版本";
    Waste "page waste", "页内浪费";
    Free "free pages", "空闲页";
    Leases "leases", "租约";
    Roles "roles", "角色";
    Users "users", "用户";
    Rest "the rest", "其余";
    All "the file", "整个文件";

    Advice "What to type, in this order", "按顺序执行";
    Smaller "What would make it smaller, in this order", "按顺序执行可以缩小它";
    Leaves(does: String, size: String, used: String)
        "{does}: {size} are left, {used} in use",
        "{does}：之后 {size}，其中使用 {used}";
    Connection(line: &'static str)
        "on a kubeadm control plane, type this first: `{line}`",
        "如果是 kubeadm 控制平面，请先执行：`{line}`";

    Groups "What fills it", "什么占用了空间";
    Busiest "Keys with the most revisions", "revision 最多的 key";
    Bytes "bytes", "字节";
    LiveBytes "live bytes", "当前值字节";
    Revisions "revisions kept", "保留的 revision";
    Keys "keys", "key 数";
    Writes "total writes", "累计写入";
    Unknown "unknown", "未知";
    RatePeriod(period: String)
        "Writes per hour is the average over the history in this file: the last {period}.",
        "每小时写入次数是文件所保留历史（最后 {period}）内的平均值。";
    Seconds(count: u64) "{count} seconds", "{count} 秒";
    Minutes(count: u64) "{count} minutes", "{count} 分钟";
    Hours(count: String) "{count} hours", "{count} 小时";
    Damage "Damage", "损坏情况";

    Same
        "Both hold the same keys, each last written at the same revision.",
        "两个文件的 key 相同，每个 key 最后写入的 revision 也相同。";
    Changed(appeared: String, vanished: String, written: String)
        "{appeared} keys appeared, {vanished} vanished, {written} were written again.",
        "新增 {appeared} 个 key，消失 {vanished} 个，{written} 个被重新写入。";
    Grown "What grew and shrank", "增减";
    BytesBefore "bytes before", "之前字节";
    BytesAfter "bytes after", "之后字节";
    KeysBefore "keys before", "之前 key 数";
    KeysAfter "keys after", "之后 key 数";
    Objects "The largest changes", "最大的变化";
    Appeared "appeared", "新增";
    Vanished "vanished", "消失";
    Rewritten "written", "写入";
}
