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
    Written(name: String, times: u64)
        "`{name}` alone was written {times} times.",
        "仅 `{name}` 就写入了 {times} 次。";
    WrittenBy(name: String, times: u64, writer: String, is_full: bool)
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
    Busiest "Most written keys", "写入最多的 key";
    Bytes "bytes", "字节";
    LiveBytes "live bytes", "当前值字节";
    Revisions "revisions", "revision 数";
    Keys "keys", "key 数";
    Writes "writes ever", "累计写入";
    Damage "What can't be read", "无法读取的部分";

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
